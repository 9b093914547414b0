//! The node's side of a hub's e-mails: which are due, and the tokens of "Hide me". The client's mail loop sends them.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use knackmesh_protocol::{
    hub::{
        request::{Denial, Response},
        rules::{self, Mail, MailEvent},
    },
    id::Id,
    key::PublicKey,
    limits::{MAIL_CODES_WAITING_MAX, REQUEST_TIMEOUT_MS, SIGN_IN_CODE_TTL_MS},
    time::Timestamp,
};
use tokio::time::Instant;

use super::server::Requester;
use crate::{
    api::{
        Error, Exit,
        hub::operation::{DueMail, HideState, MailKind, MailOutcome},
        method::Sender,
    },
    clock::now,
    home::Home,
    hub_settings::HubSettings,
    mail::{Mailer, Outbox},
    runtime::{Node, NodeError},
};

/// How long a member waits for the relay to take a confirmation code: less than a request may take.
const CONFIRMATION_TIMEOUT: Duration = Duration::from_millis(REQUEST_TIMEOUT_MS - 2000);

/// Notifications in one list: more than are sent at once.
const LISTED_MAX: usize = 10;

/// How long a notification that the relay deferred is put off.
const POSTPONE_MS: u64 = 3_600_000;
/// The same for one that it refused.
const REFUSED_MS: u64 = 24 * POSTPONE_MS;

/// E-mails on their way to the relay, by number.
pub(super) struct Mails {
    confirmations: BTreeMap<u64, Confirmation>,
    /// Those of the last list.
    notifications: BTreeMap<u64, Mail>,
    next_number: u64,
    /// How many codes were queued.
    pub codes: u64,
    /// When the mail loop last asked for a list.
    listed_at: Option<Instant>,
    /// Whether the last attempt did not reach the relay.
    is_unreachable: bool,
    /// Held so that its counters last as long as the node.
    pub outbox: Arc<Outbox>,
}

struct Confirmation {
    /// `None` once it was listed: the outbox retries it.
    mail: Option<DueMail>,
    /// `None` once the member was told that the code is on its way.
    requester: Option<Requester>,
    deadline: Instant,
    is_sign_in: bool,
}

impl Mails {
    pub fn new(home: &Home) -> Self {
        Mails {
            confirmations: BTreeMap::new(),
            notifications: BTreeMap::new(),
            next_number: 0,
            codes: 0,
            listed_at: None,
            is_unreachable: false,
            outbox: Outbox::of(&HubSettings::path(home)),
        }
    }

    pub fn next_deadline(&self) -> Option<Instant> {
        self.confirmations.values().find(|one| one.requester.is_some()).map(|one| one.deadline)
    }

    fn is_full(&self) -> bool {
        self.confirmations.len() >= MAIL_CODES_WAITING_MAX
    }

    fn queue(&mut self, address: String, language: String, kind: MailKind, requester: Option<Requester>) {
        let (number, deadline) = (self.number(), Instant::now() + CONFIRMATION_TIMEOUT);
        let is_sign_in = matches!(kind, MailKind::SignIn { .. });
        let mail = DueMail {
            number,
            address,
            language,
            kind,
            hide_token: String::new(),
            is_for_employer: false,
            expires: Some(now().plus_ms(SIGN_IN_CODE_TTL_MS)),
        };
        self.codes += 1;
        self.confirmations.insert(number, Confirmation { mail: Some(mail), requester, deadline, is_sign_in });
    }

    fn number(&mut self) -> u64 {
        self.next_number += 1;
        self.next_number
    }

    /// A member who has waited long enough. A relay that is merely slow still gets the code.
    fn take_overdue(&mut self) -> Option<(Requester, Response)> {
        let (&number, first) = self.confirmations.iter_mut().find(|(_, one)| one.requester.is_some())?;
        let is_overdue = first.deadline <= Instant::now();
        let requester = first.requester.take_if(|_| is_overdue)?;
        if first.is_sign_in {
            // She is told of an outage, and the outbox goes on trying.
            let is_down = self.outbox.counters().outage.is_some();
            return Some((
                requester,
                if is_down { Response::Denied(Denial::Unreachable) } else { Response::Done },
            ));
        }
        if !self.is_unreachable && self.listed_at.is_some_and(|at| at.elapsed() < CONFIRMATION_TIMEOUT) {
            return Some((requester, Response::Done));
        }
        self.confirmations.remove(&number);
        Some((requester, Response::Denied(Denial::Unreachable)))
    }
}

#[knackmesh_macros::operations]
impl Node {
    pub(super) async fn queue_confirmation(
        &mut self,
        address: String,
        language: String,
        code: String,
        requester: Requester,
    ) {
        let Some(server) = &mut self.hub_server else { return };
        if server.mails.is_full() {
            return self.respond_as_hub(requester, Response::Denied(Denial::Busy)).await;
        }
        server.mails.queue(address, language, MailKind::Confirmation { code }, Some(requester));
    }

    pub(super) async fn queue_sign_in(
        &mut self,
        address: String,
        language: String,
        code: String,
        may_wait: bool,
        requester: Requester,
    ) {
        let kind = MailKind::SignIn { code };
        match self.hub_server.as_mut().filter(|server| !server.mails.is_full()) {
            Some(server) if may_wait => return server.mails.queue(address, language, kind, Some(requester)),
            Some(server) => server.mails.queue(address, language, kind, None),
            None if may_wait => return self.respond_as_hub(requester, Response::Denied(Denial::Busy)).await,
            None => {}
        }
        self.respond_as_hub(requester, Response::Done).await;
    }

    pub(super) async fn give_up_confirmations(&mut self) {
        while let Some((requester, response)) =
            self.hub_server.as_mut().and_then(|server| server.mails.take_overdue())
        {
            self.respond_as_hub(requester, response).await;
        }
    }

    #[operation(Computer)]
    pub(crate) fn list_due_mails(&mut self) -> Result<Vec<DueMail>, Error> {
        let (server, store) = self.operated_hub()?;
        // What cannot be recorded as sent would be sent again and again.
        let limit = if server.has_disk_error() { 0 } else { LISTED_MAX };
        let mails = &mut server.mails;
        let notifications = server.hub.due_mails(&store.mailboxes(), now(), limit)?;
        let mut due: Vec<_> =
            mails.confirmations.values_mut().filter_map(|waiting| waiting.mail.take()).collect();
        mails.listed_at = Some(Instant::now());
        let earlier = std::mem::take(&mut mails.notifications);
        for mail in notifications {
            let known = earlier.iter().find(|(_, one)| **one == mail);
            let number = known.map_or_else(|| mails.number(), |(number, _)| *number);
            due.push(DueMail {
                number,
                address: mail.address.clone(),
                language: mail.language.clone(),
                kind: match (&mail.event, mail.kind) {
                    _ if mail.is_about_restore => MailKind::Restored,
                    (Some(event), _) => MailKind::Event(event.clone()),
                    (None, rules::MailKind::Waiting | rules::MailKind::Reminder) => MailKind::Waiting,
                    (None, rules::MailKind::Ending(at)) => MailKind::SeriesEnds { at },
                },
                hide_token: mail.token.clone(),
                is_for_employer: mail.is_for_employer,
                expires: None,
            });
            mails.notifications.insert(number, mail);
        }
        Ok(due)
    }

    /// Earlier releases send `is_sent` alone.
    #[operation(Computer)]
    pub(crate) async fn settle_mail(
        &mut self,
        number: u64,
        is_sent: bool,
        outcome: Option<MailOutcome>,
    ) -> Result<(), Error> {
        let (server, store) = self.operated_hub()?;
        let outcome = outcome.unwrap_or(if is_sent { MailOutcome::Sent } else { MailOutcome::Deferred });
        server.mails.is_unreachable = outcome == MailOutcome::Unreachable;
        if let Some(mail) = server.mails.notifications.remove(&number) {
            server.transact(store, |hub, table| match outcome {
                MailOutcome::Sent => hub.mail_sent(table, now(), &mail),
                MailOutcome::AddressRefused => hub.pause_mail(table, now(), &mail),
                MailOutcome::Refused => hub.postpone_mail(table, &mail, now().plus_ms(REFUSED_MS)),
                MailOutcome::Deferred => hub.postpone_mail(table, &mail, now().plus_ms(POSTPONE_MS)),
                MailOutcome::Unreachable => Ok(()),
            })?;
        } else if let Some(requester) =
            server.mails.confirmations.remove(&number).and_then(|one| one.requester)
        {
            let response = match outcome {
                MailOutcome::Sent => Response::Done,
                MailOutcome::AddressRefused => Response::Denied(Denial::Illegal),
                MailOutcome::Refused => Response::Denied(Denial::Unsupported),
                MailOutcome::Deferred | MailOutcome::Unreachable => Response::Denied(Denial::Unreachable),
            };
            self.respond_as_hub(requester, response).await;
        }
        Ok(())
    }

    /// Sends a test e-mail from the node's own process, in the name `from`. Without a recipient, it only logs in.
    ///
    /// The relay may take minutes, so the node does not wait for it.
    #[operation(Computer, role = Owner)]
    pub(crate) fn test_mail(
        &mut self,
        from: String,
        to: Option<String>,
        sender: Sender<()>,
    ) -> Result<(), NodeError> {
        let (outbox, hub) =
            (Outbox::of(&HubSettings::path(&self.own.home)), HubSettings::load(&self.own.home));
        let mailer = hub.map_err(Error::from).and_then(|hub| {
            let hub = hub.unwrap_or_default();
            let unset = || Error::new(Exit::Usage, "e-mail is not set up", "see `knack hub set-up --help`");
            Ok(Mailer::new(outbox, hub.mail.clone().ok_or_else(unset)?, hub.domain()).named(from))
        });
        // Only an e-mail that the running hub has sent proves anything.
        let running = self.hub_server.as_mut().filter(|_| self.network.is_some() && to.is_some());
        let prepared = mailer.and_then(|mailer| {
            Ok((mailer, running.map_or(Ok(None), |server| server.code_to_mail(&self.own.store))?))
        });
        tokio::spawn(async move {
            let tested = match prepared {
                Ok((mailer, code)) => mailer.test(to.as_deref(), code.as_deref()).await.map_err(Error::from),
                Err(error) => Err(error),
            };
            // A client that hung up does not want the answer.
            let _ = sender.send(tested);
        });
        Ok(())
    }

    #[operation(Computer)]
    pub(crate) fn check_hide_token(&mut self, token: &str) -> Result<HideState, Error> {
        let (server, store) = self.operated_hub()?;
        Ok(match server.hub.check_token(&store.mailboxes(), token)? {
            None => HideState::Unknown,
            Some(hiding) if hiding.is_published => HideState::Findable,
            Some(_) => HideState::Hidden,
        })
    }

    #[operation(Computer, Internal)]
    pub(crate) fn has_mail_recovery(&mut self, token: &str) -> Result<bool, Error> {
        let (server, store) = self.operated_hub()?;
        Ok(server.hub.check_token(&store.mailboxes(), token)?.is_some_and(|hiding| hiding.has_mail_recovery))
    }

    /// False for an unknown token.
    #[operation(Computer)]
    pub(crate) fn unsubscribe(&mut self, token: &str) -> Result<bool, Error> {
        let (server, store) = self.operated_hub()?;
        Ok(server.transact(store, |hub, table| hub.unsubscribe(table, token))?)
    }

    /// A withdrawal, so it takes effect even if the disk refuses. It is not confirmed then.
    #[operation(Computer)]
    pub(crate) fn use_hide_token(&mut self, token: &str) -> Result<HideState, Error> {
        let (server, store) = self.operated_hub()?;
        let Some(effects) = server.decide(store, |hub, table| hub.hide(table, now(), token))?.value else {
            return Ok(HideState::Unknown);
        };
        for effect in effects {
            if !self.carry_out_effect(effect) {
                let message = "the hub has hidden the profile, but could not store that";
                return Err(Error::new(Exit::Failed, message, "try again later"));
            }
        }
        Ok(HideState::Hidden)
    }

    /// The shares at this hub that end by `until`: one member's, or everybody's.
    #[operation(Computer, WithoutIndex, Internal)]
    fn list_ending_shares(
        &mut self,
        view: Option<PublicKey>,
        until: Timestamp,
    ) -> Result<Vec<(PublicKey, Timestamp)>, Error> {
        self.moderate(|hub, table| hub.ending_shares(table, view, until))
    }

    /// Queues an e-mail to a member of this hub, and says whether she has an address.
    #[operation(Computer, WithoutIndex, Internal)]
    fn warn_member(&mut self, view: PublicKey, digest: Id, event: MailEvent) -> Result<bool, Error> {
        self.moderate(|hub, table| hub.warn_member(table, crate::clock::now(), &view, digest, event))
    }
}
