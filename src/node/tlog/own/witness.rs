//! A home that cosigns the logs of others, and keeps copies of them.

use knackmesh_protocol::{
    id::{Id, NodeId},
    key::SecretKey,
    limits::{LOG_COPY_ENTRIES_MAX, LOGS_TOLD_MAX},
    log::{
        Fork, LogError, SignedCheckpoint, Signer, VerifierKey,
        call::{Answer, Call},
        copy::{Hashes, Piece},
        cosigning::{NotCosigned, Submission},
        rumour::{Rumour, Told},
    },
    text::shown,
    wire,
};

use super::{OpenHome, damaged, now, random, usage};
use crate::{
    api::{Error, Exit},
    home::{HomeError, private_dir},
    store::Cosigned,
    tlog::split_view::Source,
};

/// The file with its key and its name, in the folder of the log.
const COSIGNER: &str = "cosigner";

#[knackmesh_macros::operations]
impl OpenHome {
    /// Witnesses `log` from now on, if there is one. Returns this home's key as a witness, and its node.
    #[operation(name = WitnessLog, Computer)]
    pub(crate) fn cosign_from_now(
        &mut self,
        log: Option<&str>,
        name: Option<&str>,
        copy: bool,
    ) -> Result<(String, NodeId), Error> {
        let cosigner = self.cosigner(name)?.key().to_string();
        log.map_or(Ok(()), |log| self.take_on(log, copy))?;
        Ok((cosigner, self.identity.node_id.clone()))
    }

    fn take_on(&mut self, log: &str, copy: bool) -> Result<(), Error> {
        let log: VerifierKey = log.parse().map_err(|e| usage(&e))?;
        if log.is_cosigner() {
            return Err(usage(&LogError::Malformed("this is a witness key, not a log's key")));
        }
        let known = self.store.log.cosigned(log.name())?;
        if known.as_ref().is_some_and(|known| known.key != log.to_string()) {
            let message = format!("another log called {} is cosigned here", shown(log.name()));
            return Err(Error::new(Exit::Refused, message, "ask its owner which key is the right one"));
        }
        if known.is_none() {
            self.store.log.set_cosigned(log.name(), &Cosigned { key: log.to_string(), state: None })?;
        }
        if copy {
            self.store.log.begin_copy(&log.to_string())?;
        }
        Ok(())
    }

    /// This home as a cosigner: its name and its key are made when it first cosigns, and are in no backup. One that was restored has
    /// forgotten what it signed, and needs another key.
    fn cosigner(&self, name: Option<&str>) -> Result<Signer, Error> {
        let path = self.home.log().join(COSIGNER);
        match self.home.read_secret_text(&path) {
            Ok(kept) => {
                let (digits, kept) = kept.trim().split_once(' ').ok_or_else(|| damaged("its witness key"))?;
                if name.is_some_and(|name| name != kept) {
                    let message = format!("this home cosigns as {kept} already");
                    return Err(Error::new(Exit::Refused, message, "omit --name"));
                }
                let seed: Id = digits.parse().map_err(damaged)?;
                Signer::cosigner(kept, SecretKey::from_seed(seed.0)).map_err(damaged)
            }
            Err(e) if e.kind() == std::io::ErrorKind::NotFound => {
                let secret = SecretKey::from_seed(random()?);
                let own = format!("knackmesh/{}", secret.public().multibase());
                let signer = Signer::cosigner(name.unwrap_or(&own), secret.clone()).map_err(|e| usage(&e))?;
                private_dir(&self.home.log())?;
                let kept = format!("{} {}\n", wire::hex(&secret.seed()), signer.key().name());
                self.home.write_secret(&path, kept.as_bytes())?;
                Ok(signer)
            }
            Err(e) => Err(HomeError::Io(path, e).into()),
        }
    }

    /// Answers anybody. All that it tells is public, and all that it keeps was signed by a log.
    #[operation(name = AnswerLog, tuple, Computer)]
    pub(crate) fn answer_call(&mut self, call: Call) -> Result<Answer, Error> {
        Ok(match call {
            Call::Cosign(request) => match self.cosign(&request)? {
                Ok(line) => Answer::Said { status: 200, body: line },
                Err(NotCosigned::OtherSize(size)) => Answer::said(409, size),
                Err(e) => Answer::said(e.status(), e),
            },
            Call::Held(log) => self.held_of(&log)?,
            Call::Keep { log, piece } => self.keep_piece(&log, &piece)?,
            Call::Entries { log, from } => Answer::Entries(Hashes(self.store.log.copy_entries(&log, from)?)),
            Call::Tell(rumours) => {
                for rumour in rumours.iter().take(LOGS_TOLD_MAX) {
                    match Rumour::read(rumour) {
                        Ok(rumour) => self.hear(&rumour)?,
                        Err(e) => return Ok(Answer::said(400, e)),
                    };
                }
                Answer::said(200, "heard")
            }
        })
    }

    fn held_of(&self, log: &str) -> Result<Answer, Error> {
        let name = log.split('+').next().unwrap_or_default();
        let Some(known) = self.store.log.cosigned(name)?.filter(|known| known.key == log) else {
            return Ok(Answer::said(404, NotCosigned::UnknownLog(shown(name))));
        };
        let copied = self.store.log.copied(log)?.map(|copy| copy.frontier.size());
        Ok(Answer::Held { state: known.state, copied })
    }

    /// Adds to a copy what leads to the state that was cosigned last.
    fn keep_piece(&mut self, log: &str, piece: &Piece) -> Result<Answer, Error> {
        let (Answer::Held { state: Some(state), .. }, Some(copy)) =
            (self.held_of(log)?, self.store.log.copied(log)?)
        else {
            return Ok(Answer::said(404, "this home has no mirror of this log"));
        };
        if piece.end() > LOG_COPY_ENTRIES_MAX {
            return Ok(Answer::said(413, format!("a mirror has at most {LOG_COPY_ENTRIES_MAX} entries")));
        }
        let last = SignedCheckpoint::parse(&state).map_err(damaged)?;
        let frontier = match piece.extend(&copy.frontier, last.state()) {
            Ok(frontier) if frontier == copy.frontier => return self.held_of(log),
            Ok(frontier) => frontier,
            Err(e) => return Ok(Answer::said(422, e)),
        };
        let whole = (frontier.size() == last.state().size).then_some(state.as_str());
        self.store.log.extend_copy(log, &piece.entries.0, &frontier, whole)?;
        if whole.is_some() {
            // States that were ahead of the copy can be compared with it now.
            let key = log.parse().map_err(damaged)?;
            for seen in self.store.log.seen(log)? {
                self.compare(&Rumour::of_state(&key, &seen), Source::Hearsay)?;
            }
        }
        self.held_of(log)
    }

    /// Signs the state of a log that this home cosigns. The whole signed state is on the disk before.
    fn cosign(&mut self, request: &str) -> Result<Result<String, NotCosigned>, Error> {
        let submission = match Submission::parse(request) {
            Ok(submission) => submission,
            Err(e) => return Ok(Err(e)),
        };
        let name = submission.checkpoint.state().origin.clone();
        let Some(known) = self.store.log.cosigned(&name)? else {
            return Ok(Err(NotCosigned::UnknownLog(shown(&name))));
        };
        let log: VerifierKey = known.key.parse().map_err(damaged)?;
        if self.is_forked(&log)? {
            return Ok(Err(NotCosigned::Inconsistent));
        }
        if !self.store.log.disavowals(&known.key)?.is_empty() {
            return Ok(Err(NotCosigned::Disavowed));
        }
        let last = known.state.map(|state| SignedCheckpoint::parse(&state).map_err(damaged)).transpose()?;
        if let Err(e) = submission.judge(&log, last.as_ref().map(SignedCheckpoint::state)) {
            if !matches!(e, NotCosigned::Unsigned(_)) {
                let mut rumour = Rumour::of_state(&log, &submission.checkpoint);
                // The path that was meant to lead from the last state may show that it leads from another.
                if let (Some(older), Told::State(newer)) = (last, &rumour.what) {
                    let fork = Fork { older, newer: newer.clone(), path: submission.path };
                    if fork.check(&log).is_ok() {
                        rumour.what = Told::Fork(Box::new(fork));
                    }
                }
                self.compare(&rumour, Source::Hearsay)?;
            }
            return Ok(Err(e));
        }
        let cosigner = self.cosigner(None)?;
        let mut state = submission.checkpoint;
        state.note = state.note.only(&log);
        if self.compare(&Rumour::of_state(&log, &state), Source::Checked)? {
            return Ok(Err(NotCosigned::Inconsistent));
        }
        self.store.log.set_cosigned(&name, &Cosigned { key: known.key, state: Some(state.to_string()) })?;
        self.store.flush()?;
        Ok(Ok(state.cosign(&cosigner, now())))
    }

    /// The newest checkpoint of another's log of which the mirror has all entries.
    #[operation(Computer)]
    fn get_mirrored_checkpoint(&mut self, log: String) -> Result<Option<String>, Error> {
        Ok(self.store.log.copied(&log).map(|copy| copy.and_then(|copy| copy.state))?)
    }
}
