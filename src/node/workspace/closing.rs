//! The last messages of a workspace that is about to be deleted.

use knackmesh_protocol::decision::Decision;

use crate::{
    api::{Error, Exit},
    open_home::OpenHome,
    store::Progress,
};

#[knackmesh_macros::operations]
impl OpenHome {
    /// Ends all conversations with candidates, undecided ones with this message. Returns the numbers of all.
    #[operation(Computer, Internal, role = Owner)]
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
