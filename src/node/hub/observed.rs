//! What follows from a member's observations at hubs: the time to sign with, and whether another computer has the same keys.

use knackmesh_protocol::{id::Id, peer::ClockDifference, time::Timestamp};

use crate::{
    api::Error,
    clock::now,
    home::HomeError,
    open_home::OpenHome,
    store::{CHECK_INS, StoreError},
};

/// Tokens of earlier processes that are recognised.
const TOKENS_KEPT: usize = 32;

#[knackmesh_macros::operations]
impl OpenHome {
    /// How far the own clock is from the nearest of the hubs' clocks.
    pub(crate) fn hub_clock(&self) -> Result<Option<ClockDifference>, StoreError> {
        let used = self.memberships()?.into_iter().filter(|one| one.is_used());
        let differences = used.filter_map(|one| Some(one.observed.clocks?.difference()));
        Ok(differences.min_by_key(|clock| clock.ahead_ms.unsigned_abs()))
    }

    /// The token with which this process checks in. It is durable before it leaves.
    ///
    /// Each process has its own token, so that two copies of a folder differ too.
    #[operation(name = GetCheckInToken)]
    pub(crate) fn check_in_token(&mut self) -> Result<Id, Error> {
        let mut tokens = self.check_ins()?;
        if let Some(token) = self.check_in.filter(|token| tokens.iter().any(|(kept, _)| kept == token)) {
            return Ok(token);
        }
        let mut token = Id([0; 32]);
        crate::system::random::fill(&mut token.0).map_err(HomeError::Random)?;
        tokens.insert(0, (token, now()));
        tokens.truncate(TOKENS_KEPT);
        self.store.put(CHECK_INS, &tokens)?;
        self.check_in = Some(token);
        Ok(token)
    }

    /// Whether a token that a hub last saw `at` some time is another computer's.
    ///
    /// A token from before the oldest that is remembered may be this home's own, or from before its restore.
    #[operation]
    pub(crate) fn is_foreign_token(&self, token: Id, at: Timestamp) -> Result<bool, StoreError> {
        let tokens = self.check_ins()?;
        let is_recent = tokens.last().is_some_and(|(_, oldest)| *oldest < at);
        Ok(is_recent && tokens.iter().all(|(own, _)| *own != token))
    }

    /// Newest first, each with the time at which it was made.
    fn check_ins(&self) -> Result<Vec<(Id, Timestamp)>, StoreError> {
        Ok(self.store.get(CHECK_INS)?.unwrap_or_default())
    }
}
