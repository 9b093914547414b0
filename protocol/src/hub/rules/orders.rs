//! The dispatch of verified orders.

use super::{
    Effect, Errand, Failure, Hub, Next, Outcome, Result,
    deposits::Offer,
    folders, gateway, listing,
    messages::{self, Head, Incoming, Room},
    nodes, organisations,
    reading::Wanted,
    relays, require, staff_maps,
};
use crate::{
    hub::{
        request::{Action, Denial, Order, Response},
        storage::Storage,
    },
    id::NodeId,
    limits::ERASURES_PER_DAY,
    peer::Contact,
    time::Timestamp,
};

impl Hub {
    pub(super) fn carry_out(
        &mut self,
        storage: &mut dyn Storage,
        now: Timestamp,
        from: &Contact,
        order: Order,
    ) -> Result<Outcome, Failure> {
        self.check_pass(storage, now, &order)?;
        self.check_custody(storage, from, &order)?;
        let signer = order.signer;
        let account = self.visit(storage, now, &signer)?;
        let is_member = account.is_some();
        self.check_visitor(storage, account.as_ref(), &order.action)?;
        let account = account.ok_or(Denial::NotMember);
        if !is_member {
            self.readmit_employer(storage, &NodeId::of(&signer))?;
        }
        if let Action::Forward { request, .. } = &order.action
            && is_member
            && let Some(response) = self.answer_from_cache(storage, request)?
        {
            return Ok(response.into());
        }
        // A barred organisation still receives erasure requests, and can revoke.
        if matches!(
            order.action,
            Action::Put { .. } | Action::Search(_) | Action::Send { notifies: true, .. }
        ) {
            for node in [&from.node, &NodeId::of(&signer)] {
                require(!organisations::is_barred(storage, node)?, Denial::NotMember)?;
            }
        }
        let done = |effects| Outcome::new(Response::Done, effects);
        Ok(match order.action {
            Action::Open { code, node } => {
                self.open(storage, now, from, signer, &code, node)?;
                self.note_return(storage, &signer)?;
                Response::Mailbox(self.status(storage, now, &signer)?).into()
            }
            Action::Resume { node } => {
                self.check_resumable(storage, now, &signer)?;
                self.open(storage, now, from, signer, "", node)?;
                Response::Mailbox(self.status(storage, now, &signer)?).into()
            }
            Action::Status => Response::Mailbox(self.status(storage, now, &account?.view)?).into(),
            Action::Close => {
                done(self.close(storage, &signer)?.then_some(Effect::Closed(signer)).into_iter().collect())
            }
            Action::Join { code } => {
                self.join(storage, now, &NodeId::of(&signer), &code)?;
                done(Vec::new())
            }
            Action::MailInvitation { code } => {
                self.mail_invitation(storage, now, &NodeId::of(&signer), &code)?.into()
            }
            Action::MailCode { address, language, code } => {
                self.mail_address_code(storage, now, &signer, (address, language, &code))?.into()
            }
            Action::Admit { code } => {
                self.admit_proven(storage, now, &mut account?, &code)?;
                Response::Mailbox(self.status(storage, now, &signer)?).into()
            }
            Action::Vouch(subject) => self.vouch(storage, &account?, subject)?.into(),
            Action::Guest => {
                self.receive_guest(storage, now, from, &NodeId::of(&signer))?;
                done(Vec::new())
            }
            Action::Search(search) => {
                self.search(now, &gateway::Client::new(from, &signer, account.as_ref().ok()), search)?
            }
            Action::Summaries(views) => {
                let client = gateway::Client::new(from, &signer, account.as_ref().ok());
                self.find_summaries(storage, now, &client, signer, views)?
            }
            Action::Proxy { hub, request } => {
                let client = gateway::Client::new(from, &signer, account.as_ref().ok());
                self.proxy(storage, now, &client, hub, &request)?
            }
            Action::Put { member, message, until } => {
                require(!self.is_from_barred(storage, &signer, &from.node)?, Denial::NotMember)?;
                let incoming = Incoming { member, conversation: signer, message, notifies: true, until };
                done(self.put(storage, now, from, &incoming)?)
            }
            Action::Receipt { member, message, until } => {
                let incoming = Incoming { member, conversation: signer, message, notifies: false, until };
                done(self.put(storage, now, from, &incoming)?)
            }
            Action::Reply { conversation, message, erasure, until } => {
                let room = if erasure { Room::Erasure } else { Room::Reply };
                let head = Head::new(now, message.as_bytes(), room, conversation);
                self.reply(storage, &account?.view, &head, &message, until)?;
                let effects = self.notify_watcher(storage, now, &conversation)?;
                Outcome { recipient: Some(NodeId::of(&conversation)), ..done(effects) }
            }
            Action::Fetch { member } => {
                require(is_member || member != signer, Denial::NotMember)?;
                messages::fetch(storage, now, &member, &signer)?.into()
            }
            Action::Acknowledge { member, ids } => {
                require(is_member || member != signer, Denial::NotMember)?;
                self.acknowledge(storage, now, &member, &signer, &ids)?;
                done(Vec::new())
            }
            Action::Report { conversation, message, due } => {
                self.report(storage, now, &account?.view, &conversation, &message, due)?;
                done(Vec::new())
            }
            Action::CheckIn { token } => self.check_in(storage, now, &account?.view, token)?.into(),
            Action::Scores(search) => {
                self.order_reading(storage, now, signer, Wanted::Scores(Box::new(search)))?
            }
            Action::Outdated(leases) => self.order_reading(storage, now, signer, Wanted::Outdated(leases))?,
            Action::Profiles { search, skip, take } => {
                let wanted =
                    Wanted::Profiles { search: Box::new(search), skip: skip.into(), take: take.into() };
                self.order_reading(storage, now, signer, wanted)?
            }
            Action::Deposit { leases, tombstones, standby_for, standby, partners, hidden, card } => {
                let offer = Offer { leases, tombstones, standby_for, standby, partners, hidden, card };
                let effects = self.deposit(storage, now, account?, offer)?;
                Outcome::new(Response::Mailbox(self.status(storage, now, &signer)?), effects)
            }
            Action::Withdraw(tombstones) => {
                require(tombstones.view() == signer, Denial::Illegal)?;
                self.confirm_withdrawal(storage, now, tombstones, is_member)?
            }
            Action::Host(hosting) => self.host(storage, now, signer, &hosting)?.into(),
            Action::Unhost { posting, tombstone } => {
                self.unhost(storage, now, &signer, &posting, tombstone)?.into()
            }
            Action::Hosted => self.hosted_for(storage, now, &signer)?.into(),
            Action::Postings { region, after } => listing::page(storage, region.as_ref(), after)?.into(),
            Action::Advert(digest) => Response::Advert(self.advert(storage, digest)?).into(),
            Action::Jobs(request) => {
                let client = gateway::Client::new(from, &signer, account.as_ref().ok());
                self.answer_jobs(storage, now, &client, account, request)?
            }
            Action::Upload { folder, uploads } => {
                Outcome { lists: self.upload(storage, now, (&signer, &folder), uploads)?, ..done(Vec::new()) }
            }
            Action::Folder { folder, after } => folders::list(storage, &folder, after)?.into(),
            Action::StatusList { folder, name } => {
                Response::StatusList(self.status_list(storage, &folder.name(), &name)?).into()
            }
            Action::StatusLists(wanted) => self.serve_status_lists(storage, &signer, &wanted)?.into(),
            Action::Notify { address, language } => {
                let account = self.addressee(storage, now, signer)?;
                self.notify(storage, now, from, account, address, language)?
            }
            Action::Confirm { code } => {
                let account = self.addressee(storage, now, signer)?;
                self.confirm(storage, now, account, &code)?;
                done(Vec::new())
            }
            Action::Keep { until } => {
                account?.keep(storage, now, until)?;
                done(Vec::new())
            }
            Action::Remind(ends) => {
                staff_maps::set_reminders(storage, now, &account?.view, &ends)?;
                done(vec![Effect::MailDue])
            }
            Action::Hide(signed) => {
                self.keep_hide_list(storage, now, &account?.view, signed.body())?;
                self.heed_hiding(storage, &signer)?;
                done(vec![Effect::LeasesDue])
            }
            Action::InviteCard { card, posting } => {
                require(posting == signer, Denial::Illegal)?;
                self.invite_card(storage, now, from, &card, &posting)?.into()
            }
            Action::SeenBy => Response::SeenBy(self.seen_by(storage, now, &account?.view)?).into(),
            Action::Outlook { occupation } => {
                self.outlook(storage, now, &account?.view, occupation.as_ref())?.into()
            }
            Action::Tickets(tickets) => self.read_tickets(storage, &signer, &tickets)?.into(),
            Action::Watch { conversations } => {
                self.watch(storage, now, &signer, &conversations)?;
                done(Vec::new())
            }
            Action::Announce => done(self.notify_employer(storage, now, &signer)?),
            Action::Forward { to, request } => {
                account?;
                require(to != self.id && relays::is_forwarded(&request), Denial::Illegal)?;
                Next::Forward { to, request }.into()
            }
            Action::Send { to, topic, message, notifies } => {
                let (recipient, sent) =
                    (Some(to.clone()), nodes::Sent { signer, to, topic, message, notifies });
                Outcome { recipient, ..done(self.keep_request(storage, now, from, &sent)?) }
            }
            Action::Poll { to, topic, id } => self.poll(storage, &signer, &to, topic, id)?.into(),
            Action::Retract { to, topic } => {
                self.retract(storage, &signer, &to, topic)?;
                done(Vec::new())
            }
            Action::Receive { member } => self.receive(storage, now, &NodeId::of(&signer), member)?.into(),
            Action::Respond { id, response } => {
                self.respond(storage, now, &NodeId::of(&signer), id, &response)?;
                done(Vec::new())
            }
            Action::Locate(node) => {
                account?;
                Next::Locate(node).into()
            }
            Action::Vault { token, operation } => self.vault(storage, now, &signer, token, operation)?.into(),
            Action::Issuers => Next::Issuers(account?.view).into(),
            // She repeats it if another hub has not confirmed, by when this mailbox is closed.
            Action::Erase { .. } if !is_member => done(Vec::new()),
            Action::Erase { holder } => {
                let allowance =
                    [self.allowance(now, "erasures", &[signer.as_bytes()], ERASURES_PER_DAY.into())];
                require(storage.spend(&allowance)?, Denial::Busy)?;
                Next::Erase(signer, holder).into()
            }
            Action::Leave => {
                self.note_leaving(storage, now, &account?.view)?;
                done(Vec::new())
            }
            Action::Lock { .. } => return Err(Denial::Illegal.into()),
            Action::Escrow { token, escrow } => self.escrow(storage, now, &signer, token, escrow)?.into(),
            Action::Recover(asked) => self.recover_key(storage, now, from, &signer, asked)?,
            Action::Document { url, kind } => self.errand(now, &account?.view, Errand::Fetch(url, kind))?,
            Action::Dial(node) => self.errand(now, &account?.view, Errand::Dial(node))?,
            Action::Invite => Response::Invitation(self.invite_for(storage, now, &account?.view)?).into(),
            Action::Directory(hub) => self.serve_directory(storage, now, &signer, &hub)?.into(),
            Action::Manifest(hub) => self.serve_manifest(storage, now, &signer, &hub)?.into(),
            Action::Greet(greeting) => {
                Response::Update(self.answer_greeting(storage, now, (from, &signer), greeting)?).into()
            }
            Action::Introduce(introduction) => {
                self.introduce(storage, now, &signer, introduction.body())?;
                self.note_sender(storage, now, from, introduction.body())?;
                done(Vec::new())
            }
            Action::Submit(submission) => {
                self.submit(storage, now, from, &signer, submission)?;
                done(Vec::new())
            }
            Action::Federation { known } => self.serve_federation(storage, now, &signer, known)?.into(),
            Action::Lists { directories, manifests } => {
                self.serve_followed_lists(storage, now, &signer, (&directories, &manifests))?.into()
            }
            Action::Excerpts(prefixes) => self.serve_excerpts(storage, now, &signer, &prefixes)?.into(),
            Action::WithdrawCase(id) => {
                self.withdraw_case(storage, &signer, id)?;
                done(Vec::new())
            }
            Action::Decisions { selective } => {
                self.set_selective(storage, now, &signer, selective && is_member)?;
                Response::Decisions(self.decisions(storage, now, &signer)?).into()
            }
        })
    }
}
