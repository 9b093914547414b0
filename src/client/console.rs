//! What a hub's operator does, in the console or by command: rulings, invitations, members, partners and the site.

pub(crate) mod badges;
mod confirmations;
pub mod feeds;
mod licences;
mod mirror;
pub mod partners;
pub mod readers;
mod referrals;
pub mod roll;
pub(crate) mod site;
pub mod statistics;

use std::{net::IpAddr, time::Duration};

use knackmesh_protocol::{
    hub::{
        cases::{Decision, Outcome},
        directory::{Hires, Kind},
        moderation::{
            Entry, Measure, MemberRecord, Named, Objection, OrganisationRecord, Ruling, Status, Target,
        },
        rules::Hub,
    },
    id::Id,
    key::{Did, PublicKey},
    limits::HEADER_VALUE_BYTES_MAX,
    skill::SkillId,
    text::shown,
    vocabulary::licence,
};
use serde::Serialize;
use serde_json::{Value, json};
use tracing::debug;

pub use self::{
    badges::{BadgeCheck, Obstacle},
    licences::{LicenceFile, Method},
    site::{SiteFault, check_colour},
};
pub use crate::api::hub::console::{Appearance, CaseFile, CaseKind, CaseRow, Desk, PassedPosting, Visit};
use crate::{
    Client,
    api::{
        Code, Error, Exit,
        hub::{
            AddressInvitation, FindMembers, GetCase, GetDesk, GetDirectoryDue, GetInvitedAddress,
            GetPassedPosting, ListPassedPostings, NameInvitation, NoteDomain, OpenVisitorCase, Rule,
            TendDirectory, site::InvitationLink,
        },
        inquiry::details::WebsiteState,
        search::number::person,
    },
    duties::Pass,
    hub_settings::HubSettings,
    language::{Language, Translate},
    mail::Mail,
    random,
};

/// How long a named invitation is valid.
pub const INVITATION_TIME: Duration = Duration::from_secs(30 * 24 * 3600);
/// Websites that one pass checks.
const WEBSITES_AT_ONCE: usize = 8;

/// The hub of this home, as its operator acts on it.
#[derive(Clone, Copy, Debug)]
pub struct Console<'a> {
    client: &'a Client,
    /// Who the log names.
    by: &'a str,
}

/// A ruling that was carried out.
#[derive(Debug, Serialize)]
pub struct Decided {
    #[serde(flatten)]
    pub entry: Entry,
    /// E-mails about it that did not leave.
    pub unsent: usize,
    /// The invitation of an organisation whose request was granted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub link: Option<String>,
}

impl Client {
    #[doc(hidden)]
    pub fn console<'a>(&'a self, by: &'a str) -> Console<'a> {
        Console { client: self, by }
    }
}

/// A decision in sentences: what, why, and how to appeal.
pub fn decision_text(language: Language, decision: &Decision, (hub, contact): (&str, &str)) -> Vec<String> {
    let id = match decision.outcome {
        Outcome::Reversed if !decision.subject.is_empty() => "decision-reversed-named".to_owned(),
        outcome => format!("decision-{}", outcome.name()),
    };
    // A reporter reads what was written to somebody else.
    let why = if decision.outcome == Outcome::Upheld { "decision-reason-given" } else { "decision-reason" };
    let mut lines =
        vec![language.with(&id, [("hub", hub.into()), ("subject", shown(&decision.subject).into())])];
    let reason = knackmesh_protocol::letter::lines(&decision.reason).join(" ");
    lines.extend((!reason.is_empty()).then(|| language.with(why, [("reason", reason.into())])));
    let is_refusal = matches!(decision.outcome, Outcome::Dismissed | Outcome::LicenceDeclined);
    let can_appeal = (decision.outcome.is_adverse() || is_refusal) && !contact.is_empty();
    lines.extend(can_appeal.then(|| language.with("decision-appeal", [("contact", contact.into())])));
    lines
}

/// An organisation's name as the directory takes it.
pub fn named(name: &str, is_school: bool) -> Result<Named, Error> {
    let (name, kind) = (shown(name), if is_school { Kind::School } else { Kind::Employer });
    Ok((1..=HEADER_VALUE_BYTES_MAX)
        .contains(&name.len())
        .then_some(Named::new(name, kind))
        .ok_or(Objection::Illegal)?)
}

/// What a form offers an organisation as.
pub const KINDS: [(&str, Kind, Hires); 4] = [
    ("employer", Kind::Employer, Hires::Itself),
    ("agency", Kind::Employer, Hires::Agency),
    ("school", Kind::School, Hires::No),
    ("hiring-school", Kind::School, Hires::Itself),
];

/// The same with one of [`KINDS`]. None is assumed: an agency that passes for an employer evades members' hide lists.
pub fn named_as(name: &str, kind: &str) -> Result<Named, Error> {
    let (_, kind, hires) = KINDS.into_iter().find(|(known, ..)| *known == kind).ok_or(Objection::Illegal)?;
    Ok(named(name, kind == Kind::School)?.hiring(Some(hires)))
}

#[knackmesh_macros::boxed]
impl Console<'_> {
    pub fn settings(&self) -> Result<HubSettings, Error> {
        let hint = "set one up with `knack hub set-up DOMAIN`";
        HubSettings::load(self.client.home()?)?
            .ok_or_else(|| Error::new(Exit::Usage, "this home runs no hub", hint))
    }

    pub async fn case(&self, number: u64) -> Result<CaseFile, Error> {
        Ok(self.client.call(GetCase { number }).await?.ok_or(Objection::Unknown)?)
    }

    /// All that the hub hosts or passes on. Those that wait for approval come first, then the newest.
    pub async fn postings(&self) -> Result<Vec<PassedPosting>, Error> {
        let (mut all, mut after) = (Vec::new(), None);
        loop {
            let (page, next) = self.client.call(ListPassedPostings { after }).await?;
            all.extend(page);
            after = next;
            if after.is_none() {
                all.sort_by_cached_key(|one| {
                    (!one.awaits_approval, std::cmp::Reverse(one.listing.details.posted))
                });
                return Ok(all);
            }
        }
    }

    /// With its advert.
    pub async fn posting(&self, key: PublicKey) -> Result<(PassedPosting, String), Error> {
        Ok(self.client.call(GetPassedPosting { key }).await?.ok_or(Objection::Unknown)?)
    }

    /// An organisation by its DID, by a key that acts for it, or by a name that only it has.
    pub async fn organisation(&self, query: &str) -> Result<Option<OrganisationRecord>, Error> {
        let (key, mut all) =
            (query.parse::<PublicKey>().ok(), self.client.call(GetDesk {}).await?.organisations);
        all.retain(|one| {
            one.did.as_str() == query
                || key.is_some_and(|key| one.keys.contains(&key))
                || one.name.eq_ignore_ascii_case(query)
        });
        if all.len() > 1 {
            let error = Error::new(
                Exit::Usage,
                "several organisations have that name",
                "name its DID: `knack hub organisation --verbose`",
            );
            return Err(error.with_code(Code::MEMBER_AMBIGUOUS));
        }
        Ok(all.pop())
    }

    /// The same, or any DID.
    pub async fn did_of(&self, query: &str) -> Result<Did, Error> {
        Ok(self
            .organisation(query)
            .await?
            .map(|one| one.did)
            .or_else(|| query.parse().ok())
            .ok_or(Objection::Unknown)?)
    }

    /// A member by her label, pseudonym, address or the reference in an e-mail, and what the log calls her.
    pub async fn member(&self, query: &str) -> Result<(MemberRecord, String), Error> {
        let mut found = self.client.call(FindMembers { query: query.to_owned() }).await?;
        let member = found.pop().ok_or(Objection::Unknown)?;
        if !found.is_empty() {
            let views = Vec::from_iter(found.iter().chain([&member]).map(|one| one.view.to_string()));
            let error = Error::new(
                Exit::Usage,
                "several profiles have that label or address",
                format!("name the pseudonym: {}", views.join(" or ")),
            );
            return Err(error.with_code(Code::MEMBER_AMBIGUOUS));
        }
        // The log must not become a list of who is who.
        let subject = if query.contains('@') { String::new() } else { person(&member.view.to_string()) };
        Ok((member, subject))
    }

    async fn has_member(&self, view: &str) -> Result<bool, Error> {
        Ok(!self.client.call(FindMembers { query: view.to_owned() }).await?.is_empty())
    }

    /// All that the hub holds about a member, for her data request.
    pub async fn export_member(&self, query: &str) -> Result<Value, Error> {
        let (confirmations, roll) = self.issued_to(query).await?;
        let (member, subject) = match self.member(query).await {
            Err(error)
                if error.code == Code::MODERATION_UNKNOWN
                    && !(confirmations.is_empty() && roll.is_empty()) =>
            {
                self.record("export", "").await?;
                return Ok(
                    json!({ "hub": self.settings()?.name, "licence_confirmations": confirmations, "roll": roll }),
                );
            }
            found => found?,
        };
        self.record("export", &subject).await?;
        let for_recovery = member.vault.as_ref().and_then(|vault| vault.recovery_address.as_deref());
        let (confirmations, roll) =
            self.issued_to(member.address.as_deref().or(for_recovery).unwrap_or_default()).await?;
        let phone_app = member.vault.as_ref().map(|vault| {
            json!({
                "encrypted_bytes": vault.bytes,
                "kept_until": vault.until.to_rfc3339_seconds(),
                "moved_to_computer": vault.has_moved,
                "recovery_email": for_recovery,
                "hub_keeps_sign_in_key": for_recovery.is_some(),
                "has_passkey": vault.has_passkey,
            })
        });
        let reviewed = self.reviewed_licences(&member.view).await?;
        let decision = |one: &Decision| json!({ "at": one.at.to_rfc3339_seconds(), "outcome": one.outcome, "subject": one.subject, "reason": one.reason });
        Ok(json!({
            "hub": self.settings()?.name,
            "pseudonym": member.view.to_string(),
            "label": person(&member.view.to_string()),
            "node": member.node,
            "email": member.address,
            "phone_app": phone_app,
            "last_visit": member.seen.to_rfc3339_seconds(),
            "profile_is_renewed": member.is_findable,
            "job_alert": crate::api::jobs::alerts::AlertReport::from(member.job_alert.clone()),
            "sealed_messages_waiting": member.messages,
            "decisions": member.decisions.iter().map(decision).collect::<Vec<_>>(),
            "seen_by": member.seen_by.iter().map(|one| json!({ "organisation": one.name, "did": one.did, "confirmed_by": one.confirmed_by, "day": one.day.to_string() })).collect::<Vec<_>>(),
            "licence_confirmations": confirmations,
            "monitored_licences": reviewed,
            "roll": roll,
            "note": "Messages and the phone app's data are encrypted to the member. She exports them herself, under Privacy, with the list of those whom she hides from.",
        }))
    }

    /// Carries out a measure and tells the parties. One against somebody needs a reason, which they read.
    pub async fn decide(
        &self,
        measure: Measure,
        reason: &str,
        subject: &str,
        case: Option<u64>,
    ) -> Result<Decided, Error> {
        let is_adverse = match &measure {
            Measure::Close(outcome, _) => [Outcome::Declined, Outcome::LicenceDeclined].contains(outcome),
            Measure::Decline(_)
            | Measure::Bar(_)
            | Measure::Warn(_)
            | Measure::TakeDown(_)
            | Measure::EndLink(_)
            | Measure::Hide { .. }
            | Measure::Remove(_) => true,
            _ => false,
        };
        if is_adverse && reason.trim().is_empty() {
            let error = Error::new(
                Exit::Usage,
                "this decision needs a reason, which the party reads",
                "give one with --reason",
            );
            return Err(error.with_code(Code::MODERATION_INVALID));
        }
        self.rule(measure, reason, subject, case, None).await
    }

    /// Names a confirmed organisation for these statutory licences, and no others.
    pub async fn authorise(&self, did: Did, licences: Vec<SkillId>, reason: &str) -> Result<Decided, Error> {
        let invalid = |message: String, hint: &str| {
            Error::new(Exit::Usage, message, hint).with_code(Code::MODERATION_INVALID)
        };
        if let Some(other) = licences.iter().find(|id| !licence::is_statutory(id)) {
            let message = format!("{} is no statutory licence", licence::label(other));
            return Err(invalid(message, "leave it out: it counts from every confirmed school"));
        }
        if self.organisation(did.as_str()).await?.is_none_or(|one| one.status != Status::Confirmed) {
            let message = "that organisation is not confirmed".to_owned();
            return Err(invalid(message, "confirm it first: `knack hub organisation NAME --confirm`"));
        }
        self.decide(Measure::Authorise(did, licences), reason, "", None).await
    }

    /// Answers "no licence" for those of these schools about which the operator has not decided.
    pub async fn authorise_none(&self, schools: &[Did]) -> Result<(), Error> {
        for one in self.client.call(GetDesk {}).await?.organisations {
            if one.awaits_licences() && schools.contains(&one.did) {
                self.decide(Measure::Authorise(one.did, Vec::new()), "", "", None).await?;
            }
        }
        Ok(())
    }

    /// As [`Console::decide`], for the commands of earlier releases, which need no reason.
    pub async fn decide_plainly(
        &self,
        measure: Measure,
        reason: &str,
        subject: &str,
    ) -> Result<Decided, Error> {
        self.rule(measure, reason, subject, None, None).await
    }

    pub(crate) async fn record(&self, action: &str, subject: &str) -> Result<(), Error> {
        self.rule(Measure::Record(action.to_owned()), "", subject, None, None).await.map(drop)
    }

    async fn rule(
        &self,
        measure: Measure,
        reason: &str,
        subject: &str,
        case: Option<u64>,
        link: Option<String>,
    ) -> Result<Decided, Error> {
        let (by, reason) = (self.by.to_owned(), crate::api::inquiry::details::normalised(reason.trim()));
        let mut ruled = self
            .client
            .call(Rule {
                ruling: Ruling { measure: measure.clone(), by, reason, subject: subject.to_owned(), case },
            })
            .await?;
        if let Err(error) = self.client.hosting().readdress(&measure, &mut ruled.letters).await {
            tracing::warn!(%error, "a decision goes to the organisation's stated contact");
        }
        let Some((hub, mailer)) = self.client.hub().mailer()? else {
            return Ok(Decided { entry: ruled.entry, unsent: ruled.letters.len(), link });
        };
        let text = |decision: &Decision| {
            // The hub does not know their language.
            let languages = [Language::English, Language::German].map(|language| {
                let mut lines = decision_text(language, decision, (&hub.name, &hub.contact));
                lines
                    .extend(link.iter().flat_map(|link| [language.say("decision-invitation"), link.clone()]));
                lines.join("\n\n")
            });
            languages.join("\n\n--\n\n") + "\n"
        };
        let subject = Language::English.with("decision-subject", [("hub", hub.name.as_str().into())]);
        let mail = |(to, decision): &(String, Decision)| Mail::plain(to, subject.clone(), text(decision));
        let mails: Vec<Mail> = ruled.letters.iter().map(mail).collect();
        if mails.is_empty() {
            return Ok(Decided { entry: ruled.entry, unsent: 0, link });
        }
        self.client.release().await;
        let sending: Vec<_> = mails.iter().map(|mail| mailer.send(mail)).collect();
        let results = futures::future::join_all(sending).await;
        Ok(Decided {
            entry: ruled.entry,
            unsent: results.iter().filter(|result| result.is_err()).count(),
            link,
        })
    }

    /// What can be done about a report, the mildest first.
    pub async fn measures_for(&self, case: &CaseRow) -> Result<Vec<(&'static str, Measure)>, Error> {
        let mut all = vec![("dismiss", Measure::Close(Outcome::Dismissed, None))];
        match case.target.clone() {
            Some(Target::Organisation(did)) => {
                let known = self.organisation(did.as_str()).await?;
                let can_be_told = known.as_ref().is_some_and(|one| !one.keys.is_empty());
                all.extend(can_be_told.then(|| ("warn", Measure::Warn(Target::Organisation(did.clone())))));
                all.extend(case.posting.map(|key| ("take_down", Measure::TakeDown(key))));
                all.extend(
                    known
                        .is_none_or(|one| one.kind != Kind::Association)
                        .then_some(("bar", Measure::Bar(did))),
                );
            }
            Some(Target::Member(view)) if self.has_member(&view.to_string()).await? => {
                all.extend([
                    ("warn", Measure::Warn(Target::Member(view))),
                    ("remove", Measure::Remove(view)),
                ]);
                if !self.confirmations_held_by(view).await?.is_empty() {
                    all.push(("remove_and_revoke", Measure::Remove(view)));
                }
            }
            Some(Target::Link(key)) => all.push(("end_link", Measure::EndLink(key))),
            _ if case.posting.is_some() => {
                all.extend(case.posting.map(|key| ("take_down", Measure::TakeDown(key))))
            }
            _ => all.push(("resolve", Measure::Close(Outcome::Upheld, None))),
        }
        if !case.passed_to.is_empty() && all.iter().all(|(name, _)| *name != "resolve") {
            all.insert(1, ("resolve", Measure::Close(Outcome::Upheld, None)));
        }
        all.extend(self.measures_beyond(case).await?);
        Ok(all)
    }

    /// Decides a report by one of [`Console::measures_for`]. One that is only passed on stays open.
    pub async fn decide_report(&self, number: u64, action: &str, reason: &str) -> Result<Decided, Error> {
        let case = self.case(number).await?.row;
        let measures = self.measures_for(&case).await?;
        let Some((_, measure)) = measures.iter().find(|(name, _)| case.kind.is_report() && *name == action)
        else {
            let names: Vec<&str> = measures.iter().map(|(name, _)| *name).collect();
            let error = Error::new(
                Exit::Usage,
                "that cannot be done about this report",
                format!("choose one of: {}", names.join(", ")),
            );
            return Err(error.with_code(Code::MODERATION_INVALID));
        };
        let subject = case.stated.as_deref().filter(|_| action == "bar").unwrap_or(&case.title);
        match (action, measure) {
            ("remove_and_revoke", Measure::Remove(view)) => {
                self.remove_and_revoke(*view, reason, subject, Some(number)).await
            }
            _ => self.decide(measure.clone(), reason, subject, (action != "pass_on").then_some(number)).await,
        }
    }

    /// An invitation. With `named`, it works once and confirms the organisation that uses it.
    pub async fn invite(
        &self,
        uses: u32,
        valid_for: Duration,
        for_employers: bool,
        named: Option<Named>,
    ) -> Result<InvitationLink, Error> {
        let link = self.create_invitation((uses, valid_for, for_employers), named.clone()).await?;
        self.record(
            "invite",
            &named.map_or_else(|| Hub::invitation_id(&link.invitation.code), |named| named.name),
        )
        .await?;
        Ok(link)
    }

    async fn create_invitation(
        &self,
        (uses, valid_for, for_employers): (u32, Duration, bool),
        named: Option<Named>,
    ) -> Result<InvitationLink, Error> {
        let uses = if named.is_some() { 1 } else { uses };
        let link =
            self.client.hub().invite_by_link(uses, valid_for, for_employers || named.is_some()).await?;
        if let Some(named) = named {
            self.client.call(NameInvitation { code: link.invitation.code.clone(), named }).await?;
        }
        Ok(link)
    }

    /// Ends an invitation by its id, link or code.
    pub async fn end_invitation(&self, which: &str, reason: &str) -> Result<Decided, Error> {
        let which = which.trim().rsplit('#').next().unwrap_or_default();
        let id = if which.len() == 8 { which.to_lowercase() } else { Hub::invitation_id(which) };
        self.decide(Measure::EndInvitation(id), reason, "", None).await
    }

    /// Fails if a code was sent to another address than this one.
    pub async fn check_invited(&self, code: &str, address: &str) -> Result<(), Error> {
        match self.client.call(GetInvitedAddress { code: code.to_owned() }).await? {
            Some(invited) if !invited.trim().eq_ignore_ascii_case(address.trim()) => {
                Err(knackmesh_protocol::hub::request::Denial::Unproven.into())
            }
            _ => Ok(()),
        }
    }

    /// Grants an organisation's request: its address gets a named invitation, which shows that the address is its own.
    pub async fn grant_request(
        &self,
        number: u64,
        named: Option<Named>,
        reason: &str,
    ) -> Result<Decided, Error> {
        let case = self.case(number).await?.row;
        let named =
            named.or(case.named).filter(|_| case.kind == CaseKind::Request).ok_or(Objection::Unknown)?;
        if case.closed.is_some() {
            return Err(Objection::Settled.into());
        }
        let named = named.known_by(&case.text).known_by(&case.email);
        let InvitationLink { link, invitation, .. } =
            self.create_invitation((1, INVITATION_TIME, true), Some(named)).await?;
        if !case.email.is_empty() {
            self.client.call(AddressInvitation { code: invitation.code, address: case.email }).await?;
        }
        self.rule(Measure::Close(Outcome::Confirmed, None), reason, "", Some(number), Some(link)).await
    }

    pub async fn decline_request(&self, number: u64, reason: &str) -> Result<Decided, Error> {
        let is_request = self.case(number).await?.row.kind == CaseKind::Request;
        is_request.then_some(()).ok_or(Objection::Unknown)?;
        self.decide(Measure::Close(Outcome::Declined, None), reason, "", Some(number)).await
    }

    /// Opens a visitor's case. Returns the secret by which she reads the outcome.
    pub async fn visit(&self, from: IpAddr, visit: Visit, email: &str) -> Result<Id, Error> {
        let token = Id(random()?);
        self.client.call(OpenVisitorCase { from, token, visit, email: email.to_owned() }).await.map(|_| token)
    }

    /// Keeps the directory current: the trust list, and organisations' websites.
    pub(crate) async fn pass(self, pass: &mut Pass<'_>) -> Result<(), Error> {
        if !HubSettings::path(self.client.home()?).exists() {
            return Ok(());
        }
        let (websites, _) = self.client.call(TendDirectory {}).await?;
        for (did, website) in websites.into_iter().take(WEBSITES_AT_ONCE) {
            let check = self
                .client
                .inquiry()
                .check_website(&did, &website)
                .await
                .inspect_err(|error| debug!(%error))
                .ok();
            // A site that is down for a day keeps its mark.
            let domain = match check {
                Some(check) if check.state == WebsiteState::NotChecked => {
                    self.organisation(did.as_str()).await?.and_then(|one| one.domain)
                }
                check => check.and_then(|check| check.verified().map(str::to_owned)),
            };
            self.client.call(NoteDomain { did, domain }).await?;
        }
        let due = self.client.call(GetDirectoryDue {}).await?;
        pass.again_at(due);
        Ok(())
    }
}
