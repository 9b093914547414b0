//! The last messages of a workspace that is about to be deleted.

use knackmesh_protocol::decision::Decision;

use crate::{
    api::{Error, Exit},
    service::OpenHome,
    store::Progress,
};

impl OpenHome {
    pub(crate) fn close_conversations(&mut self, message: &str) -> Result<Vec<u64>, Error> {
        let all = self.store.inquiries.all(true)?;
        for (number, thread) in &all {
            let closed = match thread.stated_decision() {
                _ if matches!(thread.state, Progress::Ended | Progress::Declined) => continue,
                // A hire remains one.
                Some(_) => self.close_inquiries(&[*number], ""),
                None => self.decide(&[*number], Decision::Closed, message),
            };
            match closed {
                Err(error) if error.exit != Exit::Refused => return Err(error),
                _ => {}
            }
        }
        Ok(all.into_iter().map(|(number, _)| number).collect())
    }
}
