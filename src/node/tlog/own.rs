//! A home that keeps a log of what it issues.
//!
//! A log that signs two histories is worth nothing any more, and an old copy of a home would sign a second one. So nothing is signed
//! but what continues both the state in `log/head`, which no backup has and which is written before a state leaves, and the state that
//! a quorum of cosigners said to be the newest within the last hour.

pub(crate) mod audit;
pub(crate) mod recovery;
pub(crate) mod witness;

use std::fs;

use knackmesh_protocol::{
    id::Id,
    key::SecretKey,
    limits::{LOG_HEARD_MS, LOG_PADDING, LOG_PAGE},
    log::{
        self, Checkpoint, Frontier, Hash, LogError, Policy, SignedCheckpoint, Signer, VerifierKey,
        copy::Hashes, tree,
    },
    text::counted,
    wire,
};

use crate::{
    api::{Code, Error, Exit, LogState, OpeningRow, tlog::outcome::StartReport},
    backup,
    clock::now,
    home::{HomeError, private_dir, write_new},
    open_home::OpenHome,
    store::{Opening, OwnLog, Placed},
};

/// Files in the folder of the log.
const KEY: &str = "key";
const HEAD: &str = "head";

#[knackmesh_macros::operations]
impl OpenHome {
    #[operation(name = ListLogEntries, Computer)]
    pub(crate) fn log_entries(&self, from: u64) -> Result<Hashes<LOG_PAGE>, Error> {
        let entries = self.store.log.entries(self.own_log()?.number, from, LOG_PAGE)?;
        Ok(Hashes(entries.iter().map(|placed| placed.entry).collect()))
    }

    /// Holders have proofs of the first `size` entries.
    #[operation(Computer)]
    pub(crate) fn note_proven(&mut self, size: u64) -> Result<LogState, Error> {
        let own = self.own_log()?;
        self.store.log.set_own(&OwnLog { proven: size.min(own.size), ..own })?;
        self.log_state()
    }

    /// Forgets whom a credential is of, and returns whether there was anything to erase. The register knows it by `id`.
    #[operation(name = EraseLogEntry, Computer)]
    pub(crate) fn erase_entry(&mut self, credential: &Id, id: &str) -> Result<bool, Error> {
        let erased = self.store.log.erase(credential)? | self.store.issued.forget(id)?;
        self.store.log.erase(&log::revocation(id))?;
        self.store.remove(&crate::issuer::copies::slots_setting(id))?;
        self.store.flush_erased()?;
        Ok(erased)
    }

    fn own_log(&self) -> Result<OwnLog, Error> {
        self.store.log.own()?.ok_or_else(|| {
            Error::new(
                Exit::Failed,
                "this home keeps no log",
                "start one: `knack issuer log start NAME --cosigner VKEY`",
            )
            .with_code(Code::LOG_NONE)
        })
    }

    /// The name and the key of the log that credentials name, if the home keeps one.
    pub(crate) fn named_log(&self) -> Result<Option<VerifierKey>, Error> {
        self.store
            .log
            .own()?
            .filter(|own| !own.is_disavowed)
            .map(|own| own.key.parse().map_err(damaged))
            .transpose()
    }

    /// Adds what was issued to the log, if the home keeps one. The caller makes it durable, with its record.
    pub(crate) fn enter(&self, credential: Id, file: Option<&str>) -> Result<(), Error> {
        self.store.log.own()?.as_ref().map_or(Ok(()), goes_on)?;
        self.append(credential, file, false)
    }

    /// The same of the revocation of the credential with this `id`.
    pub(crate) fn enter_revocation(&self, id: &str) -> Result<(), Error> {
        self.append(log::revocation(id), None, true)
    }

    /// A log that was disavowed takes nothing, and keeps nobody from revoking.
    pub(crate) fn append(
        &self,
        credential: Id,
        file: Option<&str>,
        is_revocation: bool,
    ) -> Result<(), Error> {
        if let Some(own) = self.store.log.own()?.filter(|own| !own.is_disavowed) {
            let opening =
                Opening { salt: random()?, credential, file: file.map(str::to_owned), is_revocation };
            self.store.log.append(own.number, &opening)?;
        }
        Ok(())
    }

    /// With `after`, it takes the place of an earlier log, which ends.
    #[operation(Computer)]
    pub(crate) fn start_log(&mut self, name: &str, policy: &str, after: bool) -> Result<StartReport, Error> {
        let former = self.store.log.own()?;
        match &former {
            Some(own) if !after => {
                let message = format!("this home keeps the log {} already", log_name(own));
                let hint = "add --after to close it and start another: its proofs stay valid";
                return Err(Error::new(Exit::Refused, message, hint));
            }
            Some(own) if log_name(own) == name => {
                let message = format!("the log {name} is the one being closed");
                return Err(Error::new(
                    Exit::Usage,
                    message,
                    "give the new one another name, such as a higher number",
                ));
            }
            _ => {}
        }
        let plain = |b: u8| b.is_ascii_alphanumeric() || b"-._~:/".contains(&b);
        if !name.bytes().all(plain) {
            let message = "a log's name may contain only letters, digits and -._~:/";
            return Err(Error::new(
                Exit::Usage,
                message,
                "name it like a part of your website: school.example/log/1",
            ));
        }
        let policy: Policy = policy.parse().map_err(|e| usage(&e))?;
        let (secret, recovery) = (SecretKey::from_seed(random()?), SecretKey::from_seed(random()?));
        let signer = Signer::log(name, secret.clone()).map_err(|e| usage(&e))?;
        let first = log::first_entry(&recovery.public());
        let mut frontier = Frontier::default();
        frontier.push(tree::leaf(&first));
        let own = OwnLog {
            number: former.map_or(1, |own| own.number + 1),
            key: signer.key().to_string(),
            policy: policy.to_string(),
            size: 1,
            frontier: frontier.hashes().iter().copied().map(Id).collect(),
            proven: 1,
            heard: None,
            is_disavowed: false,
        };
        self.store.log.place(own.number, 0, &[Placed { entry: first, opening: None }])?;
        self.store.log.set_own(&own)?;
        private_dir(&self.home.log())?;
        self.home.write_secret(&self.home.log().join(KEY), wire::hex(&secret.seed()).as_bytes())?;
        write_new(&self.home.log().join(HEAD), self.last_state(&own)?.to_string().as_bytes())?;
        Ok(StartReport { log: own.key, recovery_words: backup::words(&recovery) })
    }

    #[operation(name = GetLogState, Computer)]
    pub(crate) fn log_state(&self) -> Result<LogState, Error> {
        let own = self.own_log()?;
        let (pending, checkpoint) =
            (self.store.log.pending_count(own.number)?, self.last_state(&own)?.to_string());
        let OwnLog { key, policy, size, proven, .. } = own;
        Ok(LogState { key, policy, size, pending, checkpoint, proven })
    }

    /// Gives what is pending its places, with as much padding as hides how much it is, and signs the new state.
    #[operation(name = GrowLog, Computer)]
    pub(crate) fn grow(&mut self) -> Result<LogState, Error> {
        let mut own = self.own_log()?;
        goes_on(&own)?;
        let signer = self.log_signer(&own)?;
        let last = self.last_state(&own)?;
        self.check_head(&own, &signer)?;
        check_heard(&own)?;
        let mut frontier = frontier_of(&own)?;
        let pending = self.store.log.pending(own.number)?;
        // What a killed process gave places to is signed first.
        let is_signed = last.state().size == own.size;
        if is_signed || !pending.is_empty() {
            let mut placed: Vec<Placed> = pending
                .into_iter()
                .map(|opening| Placed {
                    entry: log::entry(&opening.salt, opening.credential),
                    opening: Some(opening),
                })
                .collect();
            let end = (own.size + placed.len() as u64 + 1).next_multiple_of(LOG_PADDING as u64);
            let missing = end - own.size - placed.len() as u64;
            placed.extend(padding(&signer_seed(&self.home)?, own.size, missing));
            // Entries look random, so their own order says nothing of when each was issued, and which of them are padding.
            placed.sort_unstable_by_key(|placed| placed.entry);
            placed.iter().for_each(|placed| frontier.push(tree::leaf(&placed.entry)));
            self.store.log.place(own.number, own.size, &placed)?;
            (own.size, own.frontier) = (frontier.size(), frontier.hashes().iter().copied().map(Id).collect());
            self.store.log.set_own(&own)?;
            // From here on these are the places, whatever is killed.
            self.store.flush()?;
        }
        let state =
            Checkpoint { origin: signer.key().name().to_owned(), size: own.size, root: frontier.root() };
        let signed = SignedCheckpoint::sign(state, &signer).to_string();
        write_new(&self.home.log().join(HEAD), signed.as_bytes())?;
        self.store.log.put_state(own.number, own.size, &signed)?;
        self.store.log.set_own(&OwnLog { heard: None, ..own })?;
        self.log_state()
    }

    /// The newest state that the log is known to have signed; nothing in a home that comes from a backup.
    fn head(&self) -> Result<Option<SignedCheckpoint>, Error> {
        let path = self.home.log().join(HEAD);
        match fs::read_to_string(&path) {
            Ok(head) => SignedCheckpoint::parse(&head).map(Some).map_err(damaged),
            Err(e) if e.kind() == std::io::ErrorKind::NotFound => Ok(None),
            Err(e) => Err(HomeError::Io(path, e).into()),
        }
    }

    /// Refuses where `log/head` says that this log signed what this home does not have: the home is an old copy.
    fn check_head(&self, own: &OwnLog, signer: &Signer) -> Result<(), Error> {
        let Some(head) = self.head()? else { return self.check_restored(own) };
        head.check(signer.key()).map_err(damaged)?;
        let Checkpoint { size, root, .. } = head.state();
        if *size > own.size || self.root_of(own, *size)? != *root {
            let message = format!(
                "the log {} signed a checkpoint of {} that this home does not have: the home is an old copy, and would create a split view",
                signer.key().name(),
                counted(size, "entry")
            );
            return Err(Error::new(Exit::Refused, message, LogState::BEHIND));
        }
        Ok(())
    }

    /// Refuses where a home without `log/head` comes from a backup, and nobody cosigns who could say what it signed since.
    fn check_restored(&self, own: &OwnLog) -> Result<(), Error> {
        let is_restored = self.store.restored()?.is_some() || self.last_state(own)?.state().size > 1;
        let has_cosigners = policy_of(own)?.cosigners().next().is_some();
        if !is_restored || has_cosigners {
            return Ok(());
        }
        let name = log_name(own);
        let message = format!(
            "this home was restored, and {name} has no witness that could report its later checkpoints"
        );
        Err(Error::new(Exit::Refused, message, LogState::BEHIND))
    }

    /// The root that the log had with `size` entries, from the entries themselves.
    fn root_of(&self, own: &OwnLog, size: u64) -> Result<Hash, Error> {
        if size == own.size {
            return Ok(frontier_of(own)?.root());
        }
        let mut frontier = Frontier::default();
        while frontier.size() < size {
            let page = self.store.log.entries(own.number, frontier.size(), LOG_PAGE)?;
            if page.is_empty() {
                return Err(damaged("an entry is missing"));
            }
            let left = usize::try_from(size - frontier.size()).unwrap_or(usize::MAX);
            page.iter().take(left).for_each(|placed| frontier.push(tree::leaf(&placed.entry)));
        }
        Ok(frontier.root())
    }

    /// The state that was signed last. A new log has that of its first entry, with which every history begins: so cosigners can be asked
    /// before anything is signed that could contradict them.
    fn last_state(&self, own: &OwnLog) -> Result<SignedCheckpoint, Error> {
        if let Some(state) = self.store.log.state(own.number)? {
            return SignedCheckpoint::parse(&state).map_err(damaged);
        }
        let first = Checkpoint { origin: log_name(own), size: 1, root: self.root_of(own, 1)? };
        Ok(SignedCheckpoint::sign(first, &self.log_signer(own)?))
    }

    /// Takes in signatures of witnesses under the last checkpoint, a line for each.
    ///
    /// Keeps what each cosigner said first, by which the state is dated, and what those said who answered now, by which the log goes on.
    #[operation(Computer)]
    pub(crate) fn take_cosignatures(&mut self, lines: &str) -> Result<LogState, Error> {
        let own = self.own_log()?;
        let mut last = self.last_state(&own)?;
        let log: VerifierKey = own.key.parse().map_err(damaged)?;
        let (mut new, mut heard) = (last.note.only(&log), last.note.only(&log));
        new.add(lines).map_err(|e| usage(&e))?;
        for (cosigner, _) in policy_of(&own)?.cosigners() {
            if !matches!(new.cosigned_by(cosigner), Ok(Some(_))) {
                continue;
            }
            let line = new.lines_of(cosigner);
            heard.add(&line).map_err(|e| usage(&e))?;
            if last.note.lines_of(cosigner).is_empty() {
                last.note.add(&line).map_err(|e| usage(&e))?;
            }
        }
        self.store.log.put_state(own.number, last.state().size, &last.to_string())?;
        self.store.log.set_own(&OwnLog { heard: Some(heard.to_string()), ..own })?;
        self.log_state()
    }

    /// What opens a credential's entry, and the first checkpoint that has it and that enough witnesses signed.
    #[operation(name = FindLogEntry, Computer)]
    pub(crate) fn find_entry(&self, credential: Id) -> Result<Option<(OpeningRow, Option<String>)>, Error> {
        let own = self.own_log()?;
        let Some((_, entry, salt)) = self.store.log.find(&credential)?.filter(|(log, ..)| *log == own.number)
        else {
            return Ok(None);
        };
        let policy = policy_of(&own)?;
        let is_enough = |state: &String| {
            SignedCheckpoint::parse(state).is_ok_and(|state| policy.judge(&state.note, now()).is_enough)
        };
        let checkpoint = self.store.log.states_with(own.number, entry)?.into_iter().find(is_enough);
        Ok(Some((OpeningRow { entry, salt: Id(salt), credential, file: None }, checkpoint)))
    }

    /// Also returns from where to ask for more.
    #[operation(name = ListOpenings, Computer)]
    pub(crate) fn openings(&self, from: u64) -> Result<(Vec<OpeningRow>, Option<u64>), Error> {
        let page = self.store.log.entries(self.own_log()?.number, from, LOG_PAGE)?;
        let next = (page.len() == LOG_PAGE).then_some(from + LOG_PAGE as u64);
        let row = |(entry, placed): (u64, Placed)| {
            let Opening { salt, credential, file, .. } =
                placed.opening.filter(|opening| !opening.is_revocation)?;
            Some(OpeningRow { entry, salt: Id(salt), credential, file: file.map(Into::into) })
        };
        Ok(((from..).zip(page).filter_map(row).collect(), next))
    }

    fn log_signer(&self, own: &OwnLog) -> Result<Signer, Error> {
        let secret = SecretKey::from_seed(signer_seed(&self.home)?);
        let signer = Signer::log(&log_name(own), secret).map_err(damaged)?;
        if signer.key().to_string() != own.key {
            return Err(damaged("its key does not match"));
        }
        Ok(signer)
    }

    /// Adds something else that the home signed, such as a status list. Without a log it does nothing.
    #[operation(Computer, role = Issuer)]
    fn enter_in_log(&mut self, credential: Id, file: String) -> Result<(), Error> {
        self.append(credential, Some(&file), false)
    }

    /// Keeps the proof that a credential of the holder came with.
    #[operation(Computer)]
    fn keep_log_proof(&mut self, credential: Id, proof: String) -> Result<(), Error> {
        Ok(self.store.log.put_proof(&credential, &proof)?)
    }
}

/// Refuses unless a quorum of cosigners said lately that the last state is the newest that they know of.
fn check_heard(own: &OwnLog) -> Result<(), Error> {
    let policy = policy_of(own)?;
    if policy.cosigners().next().is_none() {
        return Ok(());
    }
    let heard = match &own.heard {
        Some(heard) => SignedCheckpoint::parse(heard).map_err(damaged)?.note,
        None => return Err(too_few(0, policy.cosigners().count())),
    };
    let heard = policy.judge_since(&heard, now().minus_ms(LOG_HEARD_MS), now());
    if heard.is_enough { Ok(()) } else { Err(too_few(heard.cosigners, heard.of)) }
}

fn goes_on(own: &OwnLog) -> Result<(), Error> {
    if !own.is_disavowed {
        return Ok(());
    }
    let message = format!(
        "the log {} was closed by a key-compromise notice, and accepts no more entries",
        log_name(own)
    );
    Err(Error::new(Exit::Refused, message, "start another: `knack issuer log start NAME --after`"))
}

fn frontier_of(own: &OwnLog) -> Result<Frontier, Error> {
    Frontier::new(own.size, own.frontier.iter().map(|hash| hash.0).collect())
        .ok_or_else(|| damaged("its frontier"))
}

fn too_few(heard: usize, of: usize) -> Error {
    let message = format!(
        "{heard} of {} confirmed within the last hour that they have no newer checkpoint, which is too few to continue",
        counted(of, "witness")
    );
    let hint =
        "run `knack issuer log publish` again once they can be reached; new entries are kept until then";
    Error::new(Exit::Network, message, hint)
}

fn log_name(own: &OwnLog) -> String {
    own.key.split('+').next().unwrap_or_default().to_owned()
}

fn policy_of(own: &OwnLog) -> Result<Policy, Error> {
    own.policy.parse().map_err(damaged)
}

fn signer_seed(home: &crate::home::Home) -> Result<[u8; 32], Error> {
    let path = home.log().join(KEY);
    let digits = home.read_secret_text(&path).map_err(|e| HomeError::Io(path, e))?;
    Ok(digits.trim().parse::<Id>().map_err(damaged)?.0)
}

/// Entries of nothing, which nobody can tell from others who has not the log's key.
fn padding(seed: &[u8; 32], from: u64, count: u64) -> impl Iterator<Item = Placed> {
    let key = blake3::derive_key("knackmesh/1 log padding", seed);
    (0..count).map(move |n| {
        let entry = blake3::keyed_hash(&key, &[from.to_be_bytes(), n.to_be_bytes()].concat());
        Placed { entry: *entry.as_bytes(), opening: None }
    })
}

fn random() -> Result<[u8; 32], HomeError> {
    let mut bytes = [0; 32];
    crate::system::random::fill(&mut bytes).map_err(HomeError::Random)?;
    Ok(bytes)
}

fn usage(e: &LogError) -> Error {
    Error::new(Exit::Usage, e.to_string(), "see `knack issuer log --help`")
}

fn damaged(what: impl ToString) -> Error {
    Error::new(
        Exit::Failed,
        format!("the log of this home is damaged: {}", what.to_string()),
        "restore a backup into another folder: `knack --home DIR node restore FILE`",
    )
}
