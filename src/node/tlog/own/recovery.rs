//! After a loss a home takes over the entries that it lacks; after a theft it ends its log.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    id::Id,
    log::{self, SignedCheckpoint, VerifierKey, copy::Piece, rumour::Rumour},
    text::counted,
    time::Timestamp,
};

use super::{HEAD, OpenHome, damaged, frontier_of, goes_on, now, policy_of, usage};
use crate::{
    api::{Error, Exit},
    home::write_new,
    store::{OwnLog, Placed},
    tlog::split_view::Source,
};

#[knackmesh_macros::operations]
impl OpenHome {
    /// Takes over the next entries of the newest checkpoint, which this home lacks.
    ///
    /// Takes over the next entries of a state that the log signed. What was pending here and is among them has its place again.
    #[operation(name = RecoverLog, Computer)]
    pub(crate) fn recover(&mut self, state: &str, piece: &Piece) -> Result<(), Error> {
        let own = self.own_log()?;
        goes_on(&own)?;
        let key: VerifierKey = own.key.parse().map_err(damaged)?;
        let state = SignedCheckpoint::parse(state).map_err(|e| usage(&e))?;
        state.check(&key).map_err(|e| usage(&e))?;
        let size = state.state().size;
        if let Some(head) = self.head()?
            && head.state().size >= size
            && head.state() != state.state()
        {
            let message = format!(
                "the log signed a checkpoint of {}, which does not match the entries found",
                counted(head.state().size, "entry")
            );
            let hint = "name the folder in which it is published with --from, or close this log: `knack issuer log start NAME --after`";
            return Err(Error::new(Exit::Refused, message, hint));
        }
        let frontier = piece.extend(&frontier_of(&own)?, state.state()).map_err(|e| usage(&e))?;
        // First, so that a home that is killed between two pieces signs nothing.
        write_new(&self.home.log().join(HEAD), state.to_string().as_bytes())?;

        let pending = self.store.log.pending(own.number)?.into_iter();
        let mut pending: BTreeMap<_, _> =
            pending.map(|opening| (log::entry(&opening.salt, opening.credential), opening)).collect();
        let placed =
            piece.entries.0.iter().map(|entry| Placed { entry: *entry, opening: pending.remove(entry) });
        self.store.log.place(own.number, own.size, &placed.collect::<Vec<_>>())?;
        pending.values().try_for_each(|opening| self.store.log.append(own.number, opening))?;
        if frontier.size() == size && own.size < size {
            self.store.log.put_state(own.number, size, &state.to_string())?;
        }
        let (size, frontier) = (frontier.size(), frontier.hashes().iter().copied().map(Id).collect());
        self.store.log.set_own(&OwnLog { size, frontier, heard: None, ..own })?;
        Ok(())
    }

    /// The last state that enough cosigners had signed at an instant.
    #[operation(name = GetCosignedBefore, tuple, Computer)]
    pub(crate) fn cosigned_before(&self, at: Timestamp) -> Result<Option<String>, Error> {
        let own = self.own_log()?;
        let (policy, mut size) = (policy_of(&own)?, own.size + 1);
        while let Some(text) = self.store.log.state_below(own.number, size)? {
            let state = SignedCheckpoint::parse(&text).map_err(damaged)?;
            let judged = policy.judge(&state.note, now());
            if judged.is_enough && judged.by.is_none_or(|by| by < at) {
                return Ok(Some(text));
            }
            size = state.state().size;
        }
        Ok(None)
    }

    /// Ends the log by this disavowal, and tells it to other nodes.
    #[operation(name = DisavowLog, tuple, Computer)]
    pub(crate) fn disavow(&mut self, disavowal: &str) -> Result<(), Error> {
        let own = self.own_log()?;
        let rumour = Rumour::read(&format!("{}\n{disavowal}", own.key)).map_err(|e| usage(&e))?;
        self.store.log.set_own(&OwnLog { is_disavowed: true, ..own })?;
        self.compare(&rumour, Source::Checked)?;
        Ok(())
    }
}
