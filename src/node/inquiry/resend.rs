//! Messages that an employer lost in a restore: its request for them, and the candidate's answer.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    follow_up::{File, Resend},
    id::Id,
    inquiry::Disclosure,
    key::PublicKey,
    letter::{Letter, Tidings},
    limits::{RESENDS_MAX, RESTORE_NOTICE_MS},
    request::{Request, TypedRequest},
    signed::Signed,
};

use crate::{
    api::{Error, Exit},
    clock::now,
    open_home::OpenHome,
    store::{Parcel, Progress, Thread, attachment_item, records},
};

impl OpenHome {
    /// Once after a restore, asks for lost messages in every open conversation with a hub's member.
    pub(crate) fn ask_to_resend(&mut self) -> Result<(), Error> {
        let Some(restored) = self.store.restored()?.map(|restored| restored.at) else { return Ok(()) };
        if now().since_ms(restored) > RESTORE_NOTICE_MS
            || self.store.get(records::RESEND_ASKED)? == Some(restored)
        {
            return Ok(());
        }
        for (number, thread) in self.store.inquiries.all(true)? {
            let inquiry = thread.inquiry.id();
            let route = self.store.inquiries.searcher_route(inquiry)?;
            let Some(route) = route.filter(|route| route.newest.is_hub && now() < route.open_until) else {
                continue;
            };
            if thread.at < restored {
                let theirs = thread.letters.iter().filter(|letter| letter.body().from() == thread.other());
                let mut asked = Resend::new(inquiry, restored, theirs.map(Signed::id).collect());
                asked.has_file =
                    self.store.inquiries.attachment(number)?.is_some_and(|(file, held)| held == file.size);
                let request = asked.to_request();
                self.post(&Parcel { to: route.newest.node, request, inquiry, until: route.open_until })?;
            }
        }
        Ok(self.store.put(records::RESEND_ASKED, &restored)?)
    }

    /// Queues the owner's delivered messages that the sender of `asked` lacks, while her consent lasts.
    pub(crate) fn resend(&mut self, from: PublicKey, asked: &Resend) -> Result<(), Error> {
        let found = self.store.inquiries.of_inquiry(asked.inquiry)?;
        let Some((number, mut thread)) = found.filter(|(_, thread)| !thread.sent && thread.other() == from)
        else {
            return Ok(());
        };
        let journal = self.store.inquiries.journal(number)?;
        let resends = journal.resends.unwrap_or(0);
        if resends >= RESENDS_MAX
            || thread.deletion(&journal).is_some_and(|end| end <= now())
            || self.vouching().bars(thread.other().did().as_str())
            || self.tracking(number, &thread, &self.outgoing()?)?.details.erasure_requested
        {
            return Ok(());
        }
        // A hub drops the same parts as a repeat, so a lost CV needs a new acceptance.
        let was_delivered =
            journal.arrived.get(&attachment_item(asked.inquiry)).is_some_and(|at| *at < asked.restored);
        let lost_cv = self.store.inquiries.attachment(number)?.filter(|_| was_delivered && !asked.has_file);
        let lacks_cv = |id: Id| lost_cv.as_ref().is_some_and(|(file, _)| file.acceptance == id);
        let is_lost = |letter: &Signed<Letter>| {
            letter.body().from() != from
                && (!asked.held.contains(&letter.id()) || lacks_cv(letter.id()))
                && journal.arrived.get(&letter.id()).is_some_and(|at| *at < asked.restored)
                && (thread.state == Progress::Accepted
                    || matches!(letter.body().tidings(), Tidings::Declined { .. } | Tidings::Ended))
        };
        let lost: Vec<usize> = (0..thread.letters.len()).filter(|at| is_lost(&thread.letters[*at])).collect();
        for at in &lost {
            let old = thread.letters[*at].clone();
            thread.letters[*at] = self.send_again(number, &mut thread, &old)?;
            self.store.inquiries.record(number, |journal| {
                journal.arrived.remove(&old.id());
                journal.at_hub.remove(&old.id());
                journal.resends = Some(resends + 1);
            })?;
        }
        Ok(if lost.is_empty() { Ok(()) } else { self.store.inquiries.put(number, &thread) }?)
    }

    /// Signs a letter under a new number, since a hub drops the same bytes as a repeat, and queues it.
    fn send_again(
        &mut self,
        number: u64,
        thread: &mut Thread,
        old: &Signed<Letter>,
    ) -> Result<Signed<Letter>, Error> {
        let (old_id, old) = (old.id(), old.body());
        let next = crate::system::random::u32().map_err(crate::home::HomeError::Random)?.max(1);
        let letter = Letter::write(&thread.inquiry, old.from(), next, old.written(), old.tidings().clone())
            .map_err(|e| Error::new(Exit::Failed, e.to_string(), "write the message again"))?;
        let letter = Signed::sign(letter, &self.identity.view);
        let is_acceptance = matches!(old.tidings(), Tidings::Accepted { .. });
        let journal = self.store.inquiries.journal(number)?;
        let disclosure = if is_acceptance { self.disclose_again(thread, &journal.presented)? } else { None };
        self.queue(thread, Request::Letter { letter: Box::new(letter.clone()), disclosure }.encode())?;

        if !(is_acceptance && journal.arrived.contains_key(&attachment_item(old.inquiry()))) {
            return Ok(letter);
        }
        if let Some(cv) = self.kept_reply()?.cv.filter(|cv| journal.cv == Some(Id::of(&cv.bytes))) {
            self.queue_cv(number, thread, &letter, &cv)?;
        } else if let Some((sent, _)) = self.store.inquiries.attachment(number)?
            && sent.acceptance == old_id
        {
            // She has replaced it, or it was too large to keep. Both sides then see that it is missing.
            self.queue_file(number, thread, &File::after(&letter, sent.name, sent.size).lost(), &[])?;
            thread.has_news = true;
        }
        Ok(letter)
    }

    /// Presents those credentials of an acceptance that are still valid.
    fn disclose_again(
        &mut self,
        thread: &Thread,
        presented: &BTreeSet<Id>,
    ) -> Result<Option<Box<Disclosure>>, Error> {
        let mut openings = self.current_openings(thread)?;
        openings.retain(|opening| presented.contains(&opening.credential));
        let skills: Vec<String> = openings.iter().map(|opening| opening.skill.to_string()).collect();
        let mut names = self.name_credentials()?;
        names.retain(|_, name| presented.contains(&name.id()));
        Ok(self.disclose(thread, &openings, &skills, &names).ok().map(|(disclosure, _)| Box::new(disclosure)))
    }
}
