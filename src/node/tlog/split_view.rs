//! Logs of others: the states that this home checked, compared with what other nodes know. A log that shows two histories is found by
//! whoever has seen two states of one size, or one that its copy does not hold. The evidence travels, and so do disavowals.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    limits::LOG_RUMOURS_PER_MINUTE,
    log::{
        Fork, SignedCheckpoint, Tree, VerifierKey,
        rumour::{DISAVOWALS_TOPIC, Rumour, TOPIC, Told},
        tree,
    },
    time::Timestamp,
};
use tracing::warn;

use crate::{
    clock::now,
    open_home::OpenHome,
    store::{KnownLog, StoreError},
};

/// What is still to be told to other nodes, and how much was passed on for them.
#[derive(Debug, Default)]
pub(crate) struct Rumours {
    /// Each with its topic.
    pub untold: Vec<(&'static str, String)>,
    /// Since when, and how much of logs that are not known here.
    passed_on: (Timestamp, u32),
}

/// How something that a log signed came here.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Source {
    /// With a credential, or to be cosigned: this home has to do with it.
    Checked,
    /// Somebody told it.
    Hearsay,
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// Takes in something that a log signed, which was verified. Says whether the log has two histories.
    pub(crate) fn compare(&mut self, rumour: &Rumour, source: Source) -> Result<bool, StoreError> {
        let key = rumour.log.to_string();
        let (state, told) = match &rumour.what {
            Told::State(state) => (state, None),
            Told::Fork(fork) => (&fork.newer, Some((**fork).clone())),
            Told::Disavowal(disavowal) => (&disavowal.last, None),
        };
        // Others' lines under it could make evidence too long to travel.
        let mut state = state.clone();
        state.note = state.note.only(&rumour.log);
        let before = self.store.log.known(&key)?;
        let size = state.state().size;
        let mut known = match before.clone() {
            Some(known) if known.size >= size => known,
            older => KnownLog { size, state: state.to_string(), fork: older.and_then(|known| known.fork) },
        };
        if known.fork.is_none()
            && let Some(fork) =
                told.map_or_else(|| self.contradiction(&key, &state), |fork| Ok(Some(fork)))?
        {
            warn!(log = rumour.log.name(), "a log has presented a split view");
            self.rumours.untold.push((TOPIC, format!("{key}\n{fork}")));
            known.fork = Some(fork.to_string());
        }
        if before.as_ref() != Some(&known) {
            self.store.log.set_known(&key, &known)?;
        }
        self.store.log.see(&key, &state, source == Source::Checked)?;
        if let Told::Disavowal(disavowal) = &rumour.what
            && self.store.log.disavow(&key, disavowal)?
        {
            self.rumours.untold.push((DISAVOWALS_TOPIC, rumour.to_string()));
        }
        self.store.flush()?;
        Ok(known.fork.is_some())
    }

    /// Evidence that `state` is of another history than one that was seen here, or than the copy that is kept here.
    fn contradiction(&self, key: &str, state: &SignedCheckpoint) -> Result<Option<Fork>, StoreError> {
        let (log, size) = (&self.store.log, state.state().size);
        if let Some(fork) = log.seen(key)?.iter().find_map(|seen| Fork::of_equals(seen, state)) {
            return Ok(Some(fork));
        }
        let whole = log.copied(key)?.and_then(|copy| SignedCheckpoint::parse(&copy.state?).ok());
        let Some(whole) = whole.filter(|whole| (1..=whole.state().size).contains(&size)) else {
            return Ok(None);
        };
        // An honest state costs one piece at most; the whole tree is made once, for the evidence.
        let mut frontier = log.copy_until(key, size)?;
        if frontier.size() < size {
            for (_, entry) in (frontier.size()..size).zip(log.copy_entries(key, frontier.size())?) {
                frontier.push(tree::leaf(&entry));
            }
        }
        if frontier.root() == state.state().root {
            return Ok(None);
        }
        let mut tree = Tree::default();
        loop {
            let page = log.copy_entries(key, tree.size())?;
            if page.is_empty() {
                return Ok(Fork::find(state.clone(), whole, &tree));
            }
            page.iter().for_each(|entry| tree.push(tree::leaf(entry)));
        }
    }

    /// Takes in a state that came with a credential, and has it told to other nodes. Says whether the log has two histories.
    #[operation(name = NoteCheckpoint, Computer, role = Staff)]
    pub(crate) fn seen(&mut self, log: &str, state: &str) -> Result<bool, StoreError> {
        let Ok(rumour) = Rumour::read(&format!("{log}\n{state}")) else { return Ok(false) };
        if self.store.is_read_only() {
            return self.is_forked(&rumour.log);
        }
        self.rumours.untold.push((rumour.topic(), rumour.to_string()));
        self.compare(&rumour, Source::Checked)
    }

    /// Takes in what another node tells of a log. Says whether there is room to pass it on.
    pub(crate) fn hear(&mut self, rumour: &Rumour) -> Result<bool, StoreError> {
        let key = rumour.log.to_string();
        let known = self.store.log.known(&key)?;
        if known.is_none() && !self.rumours.has_room() {
            return Ok(false);
        }
        if let Told::State(_) = rumour.what {
            // Of logs that nobody here has to do with, only what speaks against them is kept.
            let Some(known) = known else { return Ok(true) };
            // Whoever tells a state of such a log may not know. Gossip sends the same once in some minutes.
            let disavowals =
                self.store.log.disavowals(&key)?.into_iter().map(|text| (DISAVOWALS_TOPIC, text));
            let warnings = disavowals.chain(known.fork.map(|text| (TOPIC, text)));
            self.rumours.untold.extend(warnings.map(|(topic, text)| (topic, format!("{key}\n{text}"))));
        }
        self.compare(rumour, Source::Hearsay)?;
        Ok(true)
    }

    /// The disavowals that are known of the logs that signed `states`. Anybody can give a log the name of another.
    #[operation(name = ListDisavowals, tuple, Computer)]
    pub(crate) fn disavowals_of(&self, states: &[String]) -> Result<Vec<String>, StoreError> {
        let mut keys = BTreeSet::new();
        for state in states.iter().filter_map(|state| SignedCheckpoint::parse(state).ok()) {
            let named = self.store.log.disavowed(&state.state().origin)?.into_iter();
            keys.extend(named.filter(|key| key.parse().is_ok_and(|key| state.check(&key).is_ok())));
        }
        Ok(keys.iter().map(|key| self.store.log.disavowals(key)).collect::<Result<Vec<_>, _>>()?.concat())
    }

    /// Whether the log shows two histories, as far as is known here.
    pub(crate) fn is_forked(&self, log: &VerifierKey) -> Result<bool, StoreError> {
        Ok(self.store.log.known(&log.to_string())?.is_some_and(|known| known.fork.is_some()))
    }
}

impl Rumours {
    /// Whether one more is passed on of logs that are not known here: anybody can make any number of them.
    fn has_room(&mut self) -> bool {
        let (since, count) = self.passed_on;
        self.passed_on = if now().since_ms(since) > 60_000 { (now(), 1) } else { (since, count + 1) };
        self.passed_on.1 <= LOG_RUMOURS_PER_MINUTE
    }
}
