//! A new hub is a trial until each safeguard has been shown to work, or its operator has declined it. A trial never resumes.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::{Failure, Hub, Result, require, restoration::kind, tables::Table};
use crate::{
    hub::{
        request::{Caveat, Denial},
        storage::Storage,
    },
    key::PublicKey,
    limits::HUB_TRIAL_ACCOUNTS_MAX,
};

const TEST_MAIL: &[u8] = b"test mail";

/// What a hub needs before people rely on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Safeguard {
    /// A backup, which has been read back.
    Backup,
    /// E-mail, of which one has arrived.
    Mail,
}

impl Safeguard {
    /// Each of them.
    pub const ALL: [Safeguard; 2] = [Safeguard::Backup, Safeguard::Mail];

    /// As it is written in settings and commands.
    pub const fn name(self) -> &'static str {
        match self {
            Safeguard::Backup => "backup",
            Safeguard::Mail => "mail",
        }
    }
}

#[derive(Serialize, Deserialize)]
enum Trial {
    Running { proven: BTreeSet<Safeguard> },
    Over,
}

impl Hub {
    /// Records what has been `proven`, ends the trial if nothing is left, and returns what it still lacks.
    ///
    /// The first call begins the trial, unless the storage is that of an earlier release's hub, which has admitted or invited somebody.
    #[doc(hidden)]
    pub fn settle_trial(
        &self,
        storage: &mut dyn Storage,
        proven: Option<Safeguard>,
    ) -> Result<BTreeSet<Safeguard>> {
        let key = Table::State.key(&[b"trial"]);
        let earlier: BTreeSet<Safeguard> = match storage.read::<Trial>(&key)? {
            Some(Trial::Over) => return Ok(BTreeSet::new()),
            // A restore has brought back a backup from the trial.
            Some(_) if self.recalled(storage, kind::TRIAL, &[])?.is_some() => Safeguard::ALL.into(),
            Some(Trial::Running { proven }) => proven,
            None if is_in_use(storage)? => Safeguard::ALL.into(),
            None => BTreeSet::new(),
        };
        let proven: BTreeSet<Safeguard> = earlier.into_iter().chain(proven).collect();
        let is_lacking = |one: &Safeguard| !proven.contains(one) && !self.settings.declined.contains(one);
        let lacks: BTreeSet<Safeguard> = Safeguard::ALL.into_iter().filter(is_lacking).collect();
        if lacks.is_empty() {
            self.note_lasting(storage, kind::TRIAL, &[], 0)?;
        }
        storage.write(&key, &if lacks.is_empty() { Trial::Over } else { Trial::Running { proven } }, None)?;
        Ok(lacks)
    }

    /// The eight digits in a test e-mail, by which the operator proves that it has arrived.
    #[doc(hidden)]
    pub fn test_mail_code(&self) -> String {
        format!("{:08}", self.keyed_number("test mail", &[]) % 100_000_000)
    }

    /// Records that a test e-mail with the code has been begun.
    #[doc(hidden)]
    pub fn note_test_mail(&self, storage: &mut dyn Storage) -> Result<()> {
        storage.write(&Table::State.key(&[TEST_MAIL]), &true, None)
    }

    /// Whether one has been, as far as the storage remembers.
    #[doc(hidden)]
    pub fn has_sent_test_mail(&self, storage: &dyn Storage) -> Result<bool> {
        Ok(storage.read::<bool>(&Table::State.key(&[TEST_MAIL]))?.is_some())
    }

    /// What people read before they join.
    pub fn caveats(&self) -> BTreeSet<Caveat> {
        let declined = self.settings.declined.iter().map(|one| match one {
            Safeguard::Backup => Caveat::NoBackup,
            Safeguard::Mail => Caveat::NoMail,
        });
        declined.chain((!self.settings.trial_lacks.is_empty()).then_some(Caveat::Trial)).collect()
    }

    /// A mailbox that a restore has lost is no new account.
    pub(super) fn check_trial(&self, storage: &dyn Storage, view: &PublicKey) -> Result<(), Failure> {
        let has_place = self.settings.trial_lacks.is_empty()
            || storage.total(Table::Mailbox)? < HUB_TRIAL_ACCOUNTS_MAX
            || self.had_mailbox(storage, view)?;
        Ok(require(has_place, Denial::Trial)?)
    }
}

fn is_in_use(storage: &dyn Storage) -> Result<bool> {
    let people = storage.total(Table::Mailbox)? + storage.total(Table::Employer)?;
    Ok(people + storage.total(Table::Invitation)? > 0)
}
