//! A hub's register of workspaces, their endings, and the limits on their e-mails.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    hub::{moderation::Named, request::Denial, succession::Succession},
    id::NodeId,
    limits::{WORKSPACE_MAILS_PER_PICKUP, WORKSPACE_MAILS_REFUSED_MIN},
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::{
    api::{
        Code, Error, Exit,
        key_replacement::KeyRequest,
        workspace::{CountMail, Hosted, HostedChange, MailPermit, PermitMail},
    },
    clock::now,
    hub_settings::{HostingSettings, HubSettings},
    open_home::OpenHome,
    store::records::{self, Prefix},
};

const REGISTER: Prefix<Hosted> = records::HOSTED.of();
/// Under `WORKSPACE/day`.
const MAIL_DAYS: Prefix<MailDay> = records::WORKSPACE_MAILS.of();
/// Under `WORKSPACE/PICKUP`.
const MAIL_COUNTS: Prefix<u64> = records::WORKSPACE_MAILS.of();
const DAY_MS: u64 = 86_400_000;
/// The hexadecimal digits of each half of an unsubscribe token.
const TOKEN_HALF: usize = 24;

/// A workspace's e-mails of one day.
#[derive(Default, Serialize, Deserialize)]
struct MailDay {
    day: u64,
    count: u32,
    refused: u32,
}

#[knackmesh_macros::operations]
impl OpenHome {
    fn hosting_settings(&self) -> Result<HostingSettings, Error> {
        HubSettings::load(&self.home)?.and_then(|hub| hub.workspaces).ok_or_else(|| {
            let hint = "give them a host name: `knack hub set-up DOMAIN --workspaces work.DOMAIN`";
            Error::new(Exit::Usage, "this home hosts no workspaces", hint)
        })
    }

    /// Writes to the log of endings, whose entries a restored hub remembers.
    fn remember(
        &mut self,
        facts: impl IntoIterator<Item = (String, u64)>,
        keep_ms: u64,
    ) -> Result<(), Error> {
        let (hub, mut table) = (self.hub_rules(), self.store.mailboxes());
        for (subject, value) in facts {
            hub.remember(&mut table, now(), subject.as_bytes(), value, keep_ms)?;
        }
        table.commit()?;
        self.tend_log();
        Ok(())
    }

    fn remembered(&self, subject: &str) -> Result<Option<u64>, Error> {
        Ok(self.hub_rules().remembered(&self.store.mailboxes(), subject.as_bytes())?)
    }

    #[operation(name = ListHosted, Computer)]
    pub(crate) fn hosted_workspaces(&self) -> Result<BTreeMap<String, Hosted>, Error> {
        let mut all = BTreeMap::new();
        for (_, mut hosted) in self.store.settings_under(REGISTER)? {
            hosted.is_closed |= self.remembered(&format!("closed {}", hosted.id))?.is_some();
            // A backup does not know of a later move, or that one was called off.
            if let Some(since) = self.remembered(&format!("leaving {}", hosted.id))? {
                hosted.leaving = (since > 0).then(|| Timestamp::from_unix_ms(since));
            }
            let arrived = self.remembered(&format!("arrived {}", hosted.id))?.map(Timestamp::from_unix_ms);
            hosted.arrived = arrived.filter(|at| hosted.leaving.is_some_and(|since| since <= *at));
            all.insert(hosted.id.clone(), hosted);
        }
        Ok(all)
    }

    /// The own server of a paused workspace has called.
    pub(crate) fn note_arrival(&mut self, id: &str) -> Result<(), Error> {
        self.remember([(format!("arrived {id}"), now().unix_ms())], u64::MAX)
    }

    #[operation(Computer, role = Owner)]
    pub(crate) fn set_school_request(&self, id: &str, asks: bool) -> Result<(), Error> {
        let Some(hosted) = self.hosted_workspaces()?.remove(id) else { return Ok(()) };
        Ok(self.store.put(&REGISTER.at(id), &Hosted { asks_as_school: asks, ..hosted })?)
    }

    #[operation(Computer, Internal)]
    pub(crate) fn is_employer_code(&self, code: &str) -> Result<bool, Error> {
        Ok(self.hub_rules().invites_employers(&self.store.mailboxes(), now(), code)?)
    }

    pub(crate) fn add_hosted(
        &mut self,
        hosted: &Hosted,
        code: Option<&str>,
        named: Option<&Named>,
    ) -> Result<(), Error> {
        let most = self.hosting_settings()?.count;
        if !hosted.is_association
            && self.hosted_workspaces()?.values().filter(|one| !one.is_closed && !one.is_association).count()
                >= most
        {
            let (message, hint) = (
                format!("this hub hosts its {most} workspaces"),
                "raise `count` under [workspaces] in hub.toml",
            );
            return Err(Error::new(Exit::Refused, message, hint).with_code(Code::WORKSPACE_FULL));
        }
        let mut table = self.store.mailboxes();
        if !self.hub_rules().admit_hosted(&mut table, now(), &hosted.node, code)? {
            return Err(Error::from(Denial::Code).with_code(Code::INVITATION_ENDED));
        }
        named.map_or(Ok(()), |named| self.hub_rules().expect(&mut table, now(), &hosted.node, named))?;
        self.store.put(&REGISTER.at(&hosted.id), hosted)?;
        Ok(table.commit()?)
    }

    pub(crate) fn change_hosted(&mut self, id: &str, change: HostedChange) -> Result<(), Error> {
        let row = REGISTER.at(id);
        let mut hosted = self.hosted_workspaces()?.remove(id).ok_or_else(|| {
            Error::new(Exit::Usage, "this hub hosts no such workspace", "see `knack hub workspace list`")
        })?;
        if hosted.is_association {
            let (message, hint) =
                ("the association's workspace belongs to its hub", "it moves and ends with the hub");
            return Err(Error::new(Exit::Refused, message, hint).with_code(Code::MODERATION_INVALID));
        }
        match change {
            HostedChange::Leave | HostedChange::Stay => {
                hosted.leaving =
                    matches!(change, HostedChange::Leave).then(|| hosted.leaving.unwrap_or(now()));
                self.remember(
                    [(format!("leaving {id}"), hosted.leaving.map_or(0, Timestamp::unix_ms))],
                    u64::MAX,
                )?;
            }
            HostedChange::BeginClosing => hosted.is_closing = true,
            HostedChange::Close => {
                // After a restore, the log of endings repeats a removal.
                let has_moved = hosted.arrived.is_some() || (hosted.is_closed && hosted.leaving.is_some());
                if !has_moved {
                    let mut table = self.store.mailboxes();
                    self.hub_rules().remove_employer(&mut table, &hosted.node)?;
                    table.commit()?;
                }
                self.remember([(format!("closed {id}"), 1)], u64::MAX)?;
                self.store.remove_between(records::WORKSPACE_MAILS, &format!("{id}/"), &format!("{id}/~"))?;
                (hosted.is_closed, hosted.name, hosted.key_request) = (true, String::new(), None);
            }
        }
        Ok(self.store.put(&row, &hosted)?)
    }

    #[operation(name = ListApprovedKeys, Computer)]
    pub(crate) fn approved_keys(&self) -> Result<Vec<Succession>, Error> {
        Ok(self.hub_rules().successions(&self.store.mailboxes())?)
    }

    #[operation(Computer, role = Owner)]
    pub(crate) fn set_key_request(&self, id: &str, request: Option<KeyRequest>) -> Result<(), Error> {
        let hosted = self.store.get(&REGISTER.at(id))?.ok_or(Denial::NotMember)?;
        // A repeat keeps its time, and so causes no further e-mail.
        let since = hosted.key_request.as_ref().map(|earlier| earlier.at);
        let request = request.map(|new| KeyRequest { at: since.unwrap_or(new.at), ..new });
        Ok(self.store.put(&REGISTER.at(id), &Hosted { key_request: request, ..hosted })?)
    }

    /// Every certificate is e-mailed again, so their counts start over. The day's count stays.
    pub(crate) fn set_hosted_node(&self, id: &str, node: NodeId) -> Result<(), Error> {
        let hosted = self.store.get(&REGISTER.at(id))?.ok_or(Denial::NotMember)?;
        self.store.remove_between(MAIL_COUNTS, &format!("{id}/0"), &format!("{id}/:"))?;
        Ok(self.store.put(&REGISTER.at(id), &Hosted { node, key_request: None, ..hosted })?)
    }

    /// The endings from a number on, and whether those are all.
    ///
    /// This release reports no endings. The log says so from now on, or a later restore would take these for all.
    #[operation(Computer, Internal)]
    pub(crate) fn recall_endings(&mut self, id: &str, from: u64) -> Result<(Vec<u64>, bool), Error> {
        let mut endings = Vec::new();
        while let Some(value) = self.remembered(&format!("ending {id} {}", from + endings.len() as u64))? {
            endings.push(value);
        }
        let unlogged = format!("unlogged {id}");
        let is_complete = self.remembered(&unlogged)?.is_none()
            && self.hub_rules().knows_all_endings(&self.store.mailboxes(), now())?;
        self.remember([(unlogged, 1)], u64::MAX)?;
        Ok((endings, is_complete))
    }

    fn mail_day(&self, id: &str) -> Result<MailDay, Error> {
        let day = now().unix_ms() / DAY_MS;
        let known = self.store.get(&MAIL_DAYS.at(format!("{id}/day")))?;
        Ok(known.filter(|known| known.day == day).unwrap_or(MailDay { day, ..MailDay::default() }))
    }

    fn tag(&self, text: &str) -> String {
        let key = blake3::derive_key("knackmesh/1 workspace unsubscribe", &self.identity.node.seed());
        blake3::keyed_hash(&key, text.as_bytes()).to_hex()[..TOKEN_HALF].to_owned()
    }

    #[operation(Computer, Internal)]
    pub(crate) fn permit_mail(
        &self,
        PermitMail { id, pickup, address, is_code }: &PermitMail,
    ) -> Result<MailPermit, Error> {
        let (today, most) = (self.mail_day(id)?, self.hosting_settings()?.mails_per_day);
        let recipient = self.hub_rules().address_tag(address);
        // The links of earlier releases stand for an address and one workspace.
        let earlier = self.tag(&format!("{id} {}", address.to_lowercase()));
        let is_stopped = |tag: &str| self.hub_rules().is_stopped(&self.store.mailboxes(), tag);
        let has_stopped = is_stopped(&recipient)?
            || is_stopped(&earlier)?
            || self.remembered(&format!("unsubscribed {earlier}"))?.is_some();
        let node = self.store.get(&REGISTER.at(id))?.map(|hosted| hosted.node);
        Ok(if node.map_or(Ok(false), |node| self.hub_rules().has_barred(&self.store.mailboxes(), &node))? {
            MailPermit::Later("the hub's operator has barred this organisation".to_owned())
        } else if has_stopped && !is_code {
            MailPermit::Never("the recipient has unsubscribed".to_owned())
        } else if let Some(pickup) = pickup
            && self.store.get(&MAIL_COUNTS.at(format!("{id}/{pickup}")))? >= Some(WORKSPACE_MAILS_PER_PICKUP)
        {
            MailPermit::Never(format!(
                "the hub sends at most {WORKSPACE_MAILS_PER_PICKUP} e-mails for a certificate"
            ))
        } else if today.count >= most {
            MailPermit::Later(format!("the hub sends {most} e-mails a day for you; the rest go out tomorrow"))
        } else if today.refused >= WORKSPACE_MAILS_REFUSED_MIN && today.refused * 10 >= today.count {
            MailPermit::Later(
                "too many of today's addresses were refused; the rest go out tomorrow".to_owned(),
            )
        } else {
            MailPermit::Granted(format!("{recipient}{}", self.tag(&recipient)))
        })
    }

    /// The member's invitation that goes with a pickup, if the workspace is the association's.
    #[operation(Computer, Internal)]
    pub(crate) fn invite_with_pickup(
        &self,
        id: &str,
        pickup: u64,
        until: Timestamp,
        address: &str,
        code: &str,
    ) -> Result<Option<String>, Error> {
        if !self.store.get(&REGISTER.at(id))?.is_some_and(|hosted| hosted.is_association) {
            return Ok(None);
        }
        let mut table = self.store.mailboxes();
        let code = self.hub_rules().invite_personally(
            &mut table,
            format!("{id} {pickup}").as_bytes(),
            until,
            (address, code),
        )?;
        table.commit()?;
        Ok(Some(code))
    }

    /// Ends that invitation.
    #[operation(Computer, Internal)]
    pub(crate) fn end_pickup_invitation(&self, id: &str, pickup: u64) -> Result<(), Error> {
        let mut table = self.store.mailboxes();
        self.hub_rules().end_personal_invitation(&mut table, format!("{id} {pickup}").as_bytes())?;
        Ok(table.commit()?)
    }

    #[operation(Computer, Internal)]
    pub(crate) fn count_mail(&self, CountMail { id, pickup, is_refused }: &CountMail) -> Result<(), Error> {
        let mut today = self.mail_day(id)?;
        (today.count, today.refused) = (today.count + 1, today.refused + u32::from(*is_refused));
        self.store.put(&MAIL_DAYS.at(format!("{id}/day")), &today)?;
        let Some(row) = pickup.map(|pickup| MAIL_COUNTS.at(format!("{id}/{pickup}"))) else { return Ok(()) };
        Ok(self.store.put(&row, &(self.store.get(&row)?.unwrap_or(0) + 1))?)
    }

    /// Whether a token is genuine. With `acts`, its address gets no more e-mails from the hub or its workspaces.
    #[operation(Computer, Internal)]
    pub(crate) fn stop_mails(&mut self, token: &str, acts: bool) -> Result<bool, Error> {
        let digest = |text: &str| blake3::hash(text.as_bytes());
        let halves = token.split_at_checked(TOKEN_HALF);
        let Some((recipient, _)) =
            halves.filter(|(recipient, tag)| digest(&self.tag(recipient)) == digest(tag))
        else {
            return Ok(false);
        };
        if acts {
            let (hub, mut table) = (self.hub_rules(), self.store.mailboxes());
            hub.stop_mails(&mut table, recipient)?;
            table.commit()?;
            self.tend_log();
        }
        Ok(true)
    }
}
