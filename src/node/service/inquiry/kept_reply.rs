//! The name, contact and CV of the owner's last reply, which the next form offers.

use knackmesh_protocol::limits::KEPT_CV_BYTES_MAX;

use crate::{
    api::{
        Error,
        inquiry::{details::Acceptance, kept_reply::KeptReply},
    },
    service::OpenHome,
};

const SETTING: &str = "kept_reply";

impl OpenHome {
    pub(crate) fn kept_reply(&self) -> Result<KeptReply, Error> {
        Ok(self.store.setting(SETTING)?.unwrap_or_default())
    }

    /// What a reply leaves out stays as it was, and so does the CV if the new one is too large to keep.
    pub(crate) fn keep_reply(&self, reply: Acceptance) -> Result<(), Error> {
        let old = self.kept_reply()?;
        let newer = |new: String, old: &String| if new.is_empty() { old.clone() } else { new };
        let kept = KeptReply {
            name: newer(reply.name, &old.name),
            contact: newer(reply.contact, &old.contact),
            cv: reply.cv.filter(|cv| cv.bytes.len() <= KEPT_CV_BYTES_MAX).or_else(|| old.cv.clone()),
        };
        Ok(if kept == old { Ok(()) } else { self.store.set(SETTING, &kept) }?)
    }

    pub(crate) fn forget_reply(&self) -> Result<(), Error> {
        Ok(self.store.remove(SETTING)?)
    }
}
