//! Applicants who may never open their mailbox again. A hosted workspace e-mails them; otherwise the recruiter is told to.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    application::is_of_member,
    decision::Decision,
    letter::Tidings,
    limits::{APPLICANT_MAILS_MAX, UNREACHED_NOTICE_MS},
    matter::Matter,
    text::shown,
    time::Timestamp,
};

use crate::{
    api::{
        Error,
        inquiry::retention::{ApplicantMail, News, SettleApplicantMail, Unreached},
    },
    clock::now,
    hub_settings::HubSettings,
    open_home::OpenHome,
    store::{
        StoreError, Thread,
        records::{self, Key},
    },
};

const SETTING: Key<Vec<(u64, (Timestamp, ApplicantMail))>> = records::UNREACHED_APPLICANTS.of();

fn has_profile(thread: &Thread) -> bool {
    !thread.inquiry.body().skills().is_empty()
}

/// `None` if the applicant wrote last.
fn news(thread: &Thread) -> Option<News> {
    let last = thread.letters.last().filter(|last| last.body().from() != thread.other())?;
    let Tidings::Wrote { .. } = last.body().tidings() else {
        return thread.decision().filter(|one| *one != Decision::Hired).map(News::Decision);
    };
    Some(match last.body().matter(thread.inquiry.body()) {
        Some(Matter::Decision(decision)) => News::Decision(*decision),
        Some(Matter::Interview { step, slot }) => News::Interview(*step, slot.time()?),
        _ => News::Message,
    })
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// By inquiry: when the employer last wrote, and the state of the e-mail about that.
    fn unreached_entries(&self) -> Result<BTreeMap<u64, (Timestamp, ApplicantMail)>, StoreError> {
        let all: Vec<(u64, (Timestamp, ApplicantMail))> = self.store.get(SETTING)?.unwrap_or_default();
        Ok(all.into_iter().filter(|(_, (at, _))| now().since_ms(*at) < UNREACHED_NOTICE_MS).collect())
    }

    fn set_unreached(&self, inquiry: u64, mail: Option<ApplicantMail>) -> Result<(), StoreError> {
        let mut all = self.unreached_entries()?;
        all.remove(&inquiry);
        all.extend(mail.map(|mail| (inquiry, (now(), mail))));
        self.store.put(SETTING, &Vec::from_iter(all))
    }

    /// The owner writes in this conversation.
    pub(super) fn note_unreached(&self, thread: &Thread) -> Result<(), Error> {
        if !thread.summary.as_ref().is_some_and(|summary| is_of_member(summary.body())) {
            return Ok(());
        }
        let Some((number, _)) = self.store.inquiries.of_inquiry(thread.inquiry.id())? else { return Ok(()) };
        let has_mails_left = self.store.inquiries.journal(number)?.mails.unwrap_or(0) < APPLICANT_MAILS_MAX;
        if has_mails_left && HubSettings::of_host(&self.home)?.is_some() {
            self.set_unreached(number, Some(ApplicantMail::Due))?;
        } else if !has_mails_left || !has_profile(thread) {
            self.set_unreached(number, Some(ApplicantMail::Impossible))?;
        }
        Ok(())
    }

    #[operation(name = ListUnreached, Computer)]
    pub(crate) fn unreached(&self) -> Result<Vec<Unreached>, StoreError> {
        let mut all = Vec::new();
        for (inquiry, (_, mail)) in self.unreached_entries()? {
            let Some(thread) = self.store.inquiries.get(inquiry)? else { continue };
            if let Some(Tidings::Accepted { contact, .. }) =
                thread.acceptance().map(|one| one.body().tidings())
                && let Some(news) = news(&thread)
                && !contact.trim().is_empty()
                && self.is_retained(inquiry, &thread)?
            {
                let is_replaced = matches!(news, News::Decision(Decision::Closed))
                    && thread.inquiry.body().seeker() != self.identity.root.public();
                all.push(Unreached {
                    inquiry,
                    view: thread.other(),
                    name: thread.stated_name(),
                    role: super::retention::role_of(&thread),
                    contact: shown(contact),
                    news: if is_replaced { News::KeyReplaced } else { news },
                    letters: thread.letters.len(),
                    has_profile: has_profile(&thread),
                    mail,
                });
            }
        }
        Ok(all)
    }

    #[operation(Computer, Internal)]
    pub(crate) fn settle_applicant_mail(&self, order: &SettleApplicantMail) -> Result<(), StoreError> {
        let SettleApplicantMail { inquiry, letters, mail } = *order;
        let Some(thread) = self.store.inquiries.get(inquiry)? else { return Ok(()) };
        if mail == ApplicantMail::Sent {
            self.store.inquiries.record(inquiry, |journal| *journal.mails.get_or_insert(0) += 1)?;
        }
        // A letter that was written meanwhile needs its own e-mail.
        if thread.letters.len() != letters {
            return Ok(());
        }
        let is_told = mail == ApplicantMail::Sent && matches!(news(&thread), Some(News::Decision(_)));
        self.set_unreached(inquiry, Some(mail).filter(|mail| *mail != ApplicantMail::Needless && !is_told))
    }
}
