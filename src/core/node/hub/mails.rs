//! The node's side of a hub's e-mails: which are due, and the tokens of "Hide me". The client's mail loop sends them.

use std::{collections::BTreeMap, time::Duration};

use knackmesh_protocol::{
    hub::{
        request::{Denial, Response},
        rules::{self, Mail},
    },
    limits::{HUB_OUTGOING_MAX, REQUEST_TIMEOUT_MS},
};
use tokio::time::Instant;

use super::server::Requester;
use crate::{
    api::{
        Error,
        hub::operation::{DueMail, HideState, MailKind, SettleMail},
    },
    clock::now,
    node::Node,
};

/// How long a member waits for the relay to take a confirmation code: less than a request may take.
const CONFIRMATION_TIMEOUT: Duration = Duration::from_millis(REQUEST_TIMEOUT_MS - 2000);

/// Notifications in one list. Few, so that a confirmation code does not wait long behind them.
const NOTIFICATIONS_MAX: usize = 10;

/// How long a notification that the relay refused is put off.
const POSTPONE_MS: u64 = 3_600_000;

/// E-mails on their way to the relay, by number.
#[derive(Default)]
pub(super) struct Mails {
    confirmations: BTreeMap<u64, Confirmation>,
    /// Those of the last list.
    notifications: BTreeMap<u64, Mail>,
    next_number: u64,
}

struct Confirmation {
    mail: DueMail,
    requester: Requester,
    deadline: Instant,
}

impl Mails {
    pub fn next_deadline(&self) -> Option<Instant> {
        self.confirmations.values().next().map(|confirmation| confirmation.deadline)
    }

    fn number(&mut self) -> u64 {
        self.next_number += 1;
        self.next_number
    }

    fn take_overdue(&mut self) -> Option<Requester> {
        let first =
            self.confirmations.first_entry().filter(|first| first.get().deadline <= Instant::now())?;
        Some(first.remove().requester)
    }
}

impl Node {
    pub(super) async fn queue_confirmation(
        &mut self,
        address: String,
        language: String,
        code: String,
        requester: Requester,
    ) {
        let Some(server) = &mut self.hub_server else { return };
        if server.mails.confirmations.len() >= HUB_OUTGOING_MAX {
            return self.respond_as_hub(requester, Response::Denied(Denial::Busy)).await;
        }
        let (number, kind) = (server.mails.number(), MailKind::Confirmation { code });
        let mail = DueMail { number, address, language, kind, hide_token: String::new() };
        let deadline = Instant::now() + CONFIRMATION_TIMEOUT;
        server.mails.confirmations.insert(number, Confirmation { mail, requester, deadline });
    }

    pub(super) async fn give_up_confirmations(&mut self) {
        while let Some(requester) = self.hub_server.as_mut().and_then(|server| server.mails.take_overdue()) {
            self.respond_as_hub(requester, Response::Denied(Denial::Unreachable)).await;
        }
    }

    pub(in crate::node) fn list_due_mails(&mut self) -> Result<Vec<DueMail>, Error> {
        let (server, store) = self.operated_hub()?;
        // What cannot be recorded as sent would be sent again and again.
        let limit = if server.has_disk_error() { 0 } else { NOTIFICATIONS_MAX };
        let mails = &mut server.mails;
        let mut due: Vec<_> = mails.confirmations.values().map(|waiting| waiting.mail.clone()).collect();
        mails.notifications.clear();
        for mail in server.hub.due_mails(&store.mailboxes(), now(), limit)? {
            let number = mails.number();
            due.push(DueMail {
                number,
                address: mail.address.clone(),
                language: mail.language.clone(),
                kind: match mail.kind {
                    rules::MailKind::Waiting | rules::MailKind::Reminder => MailKind::Waiting,
                    rules::MailKind::Ending(at) => MailKind::SeriesEnds { at },
                },
                hide_token: mail.token.clone(),
            });
            mails.notifications.insert(number, mail);
        }
        Ok(due)
    }

    pub(in crate::node) async fn settle_mail(&mut self, params: SettleMail) -> Result<(), Error> {
        let (server, store) = self.operated_hub()?;
        if let Some(mail) = server.mails.notifications.remove(&params.number) {
            server.transact(store, |hub, table| match params.is_sent {
                true => hub.mail_sent(table, now(), &mail),
                false => hub.postpone_mail(table, &mail, now().plus_ms(POSTPONE_MS)),
            })?;
        } else if let Some(confirmation) = server.mails.confirmations.remove(&params.number) {
            let response =
                if params.is_sent { Response::Done } else { Response::Denied(Denial::Unreachable) };
            self.respond_as_hub(confirmation.requester, response).await;
        }
        Ok(())
    }

    pub(in crate::node) fn check_hide_token(&mut self, token: &str) -> Result<HideState, Error> {
        let (server, store) = self.operated_hub()?;
        Ok(match server.hub.check_token(&store.mailboxes(), token)? {
            None => HideState::Unknown,
            Some(hiding) if hiding.is_published => HideState::Findable,
            Some(_) => HideState::Hidden,
        })
    }

    /// A withdrawal, so it takes effect even if the disk refuses.
    pub(in crate::node) fn use_hide_token(&mut self, token: &str) -> Result<HideState, Error> {
        let (server, store) = self.operated_hub()?;
        let Some(effects) = server.decide(store, |hub, table| hub.hide(table, now(), token))?.value else {
            return Ok(HideState::Unknown);
        };
        self.carry_out_effects(effects);
        Ok(HideState::Hidden)
    }
}
