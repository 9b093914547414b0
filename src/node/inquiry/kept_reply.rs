//! The name, contact and CV of the owner's last reply, which the next form offers.

use knackmesh_protocol::{
    follow_up::{is_document, safe_name},
    limits::KEPT_CV_BYTES_MAX,
};

use crate::{
    api::{
        Error,
        inquiry::{
            details::{Acceptance, Attachment},
            kept_reply::KeptReply,
        },
    },
    open_home::OpenHome,
    store::records::{self, Key},
};

const SETTING: Key<KeptReply> = records::KEPT_REPLY.of();

#[knackmesh_macros::operations]
impl OpenHome {
    pub(crate) fn kept_reply(&self) -> Result<KeptReply, Error> {
        let mut kept = self.kept_names()?;
        self.load_cv(SETTING.name().as_bytes(), &mut kept.cv)?;
        Ok(kept)
    }

    /// The same without loading the CV's content.
    pub(crate) fn kept_names(&self) -> Result<KeptReply, Error> {
        Ok(self.store.get(SETTING)?.unwrap_or_default())
    }

    /// Moves a CV's content out of the record that `user` names.
    pub(crate) fn store_cv(&self, user: &[u8], cv: &mut Option<Attachment>) -> Result<(), Error> {
        cv.as_mut().map_or(Ok(()), |cv| Ok(self.store.put_own_file(user, &std::mem::take(&mut cv.bytes))?))
    }

    /// Puts it back. A record of an earlier release has it.
    pub(crate) fn load_cv(&self, user: &[u8], cv: &mut Option<Attachment>) -> Result<(), Error> {
        if let Some(cv) = cv.as_mut().filter(|cv| cv.bytes.is_empty()) {
            cv.bytes = self.store.own_file(user)?;
        }
        Ok(())
    }

    /// What a reply leaves out stays as it was, and so does the CV if the new one is too large to keep, or could not be sent.
    #[operation(tuple)]
    pub(crate) fn keep_reply(&self, reply: Acceptance) -> Result<(), Error> {
        let old = self.kept_names()?;
        let cv = reply.cv.filter(|cv| cv.bytes.len() <= KEPT_CV_BYTES_MAX && is_document(&cv.name));
        // A CV that was uploaded for the profile may have any name. The form offers it under the one that would arrive.
        let mut cv = cv.map(|cv| Attachment::new(safe_name(&cv.name), cv.bytes));
        self.store_cv(SETTING.name().as_bytes(), &mut cv)?;
        let newer = |new: String, old: &String| if new.is_empty() { old.clone() } else { new };
        let kept = KeptReply {
            name: newer(reply.name, &old.name),
            contact: newer(reply.contact, &old.contact),
            cv: cv.or_else(|| old.cv.clone()),
        };
        Ok(if kept == old { Ok(()) } else { self.store.put(SETTING, &kept) }?)
    }

    /// Otherwise her next application would give an address that she has left.
    pub(crate) fn replace_kept_contact(&self, old: &str, new: &str) -> Result<(), Error> {
        let kept = self.kept_names()?;
        if kept.contact.trim().eq_ignore_ascii_case(old) {
            self.store.put(SETTING, &KeptReply { contact: new.to_owned(), ..kept })?;
        }
        Ok(())
    }

    #[operation]
    pub(crate) fn forget_reply(&self) -> Result<(), Error> {
        self.store.put_own_file(SETTING.name().as_bytes(), &[])?;
        Ok(self.store.remove(SETTING)?)
    }

    #[operation]
    fn get_kept_reply(&mut self, only_names: Option<bool>) -> Result<KeptReply, Error> {
        if only_names == Some(true) { self.kept_names() } else { self.kept_reply() }
    }
}
