//! The home's part in inviting a card to apply.

use knackmesh_protocol::key::PublicKey;

use crate::{
    api::{Code, Error, Exit},
    clock::now,
    open_home::OpenHome,
};

#[knackmesh_macros::operations]
impl OpenHome {
    /// The number of the key that signs invitations to an open job.
    #[operation(Computer, role = Recruiter, logs = "card-invited")]
    pub(crate) fn begin_card_invitation(&self, posting: PublicKey) -> Result<u32, Error> {
        let own = self.own_notices()?;
        let job = own.notices.iter().find(|own| own.key() == posting && own.is_open(now()));
        job.filter(|own| own.notice.body().content().is_role()).map(|own| own.number).ok_or_else(|| {
            Error::new(Exit::Usage, "no job of yours is posted under this key", "post the job, then invite")
                .with_code(Code::POSTING_NOT_FOUND)
        })
    }
}
