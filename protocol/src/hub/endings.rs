//! The log of endings as a file: what a hub's backup cannot know, kept in a second place.
//!
//! Specification: `spec/hub.md`, "Restoring".

use std::{collections::BTreeMap, fmt::Write};

use serde::{Deserialize, Serialize};

use super::{directory::Directory, federation::Manifest};
use crate::{signed::Signed, time::Timestamp, wire};

/// One change that a restore must not undo.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Ending {
    /// A keyed hash of its kind and its subject.
    #[serde(with = "wire::bytes")]
    pub digest: Vec<u8>,
    pub value: u64,
    /// For how long a restored hub remembers it; 0 if it only applies to what the backup holds.
    pub keep_ms: u64,
}

/// A log of endings, as it was read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EndingLog {
    /// When the hub last wrote to it.
    pub written: Timestamp,
    /// The number of the first ending that it lacks.
    pub(super) next: u64,
    entries: BTreeMap<u64, Ending>,
    /// The last signed directory, in hexadecimal.
    directory: String,
    /// The last signed manifest, likewise.
    manifest: String,
}

enum Line {
    Ending(u64, Ending),
    /// The next number, and the time.
    Checkpoint(u64, Timestamp),
}

impl Line {
    /// `None` for a damaged line, and for one that a crash cut short.
    fn parse(text: &str) -> Option<Line> {
        match text.trim_end().strip_suffix(" .")?.split(' ').collect::<Vec<_>>()[..] {
            [next, time] => Some(Line::Checkpoint(next.parse().ok()?, time.parse().ok()?)),
            [number, digest, value, keep_ms] => {
                let digest = wire::unhex(digest).filter(|digest| digest.len() == 16)?;
                let ending = Ending { digest, value: value.parse().ok()?, keep_ms: keep_ms.parse().ok()? };
                Some(Line::Ending(number.parse::<u64>().ok().filter(|number| *number < u64::MAX)?, ending))
            }
            _ => None,
        }
    }
}

/// Endings and a checkpoint, to append. The first line break ends a line that was cut short.
pub(super) fn lines(endings: &[(u64, Ending)], next: u64, now: Timestamp) -> String {
    let mut text = String::new();
    for (number, Ending { digest, value, keep_ms }) in endings {
        _ = write!(text, "\n{number} {} {value} {keep_ms} .", wire::hex(digest));
    }
    format!("{text}\n{next} {} .", now.to_rfc3339_seconds())
}

pub(super) fn directory_line(directory: &Signed<Directory>) -> String {
    format!("\ndirectory {} .", wire::hex(&directory.encode()))
}

pub(super) fn manifest_line(manifest: &Signed<Manifest>) -> String {
    format!("\nmanifest {} .", wire::hex(&manifest.encode()))
}

impl EndingLog {
    pub(super) fn manifest(&self) -> Option<Signed<Manifest>> {
        Signed::decode(&wire::unhex(&self.manifest)?).ok()
    }

    pub(super) fn directory(&self) -> Option<Signed<Directory>> {
        Signed::decode(&wire::unhex(&self.directory)?).ok()
    }

    /// Reads a log. Damaged lines are passed over, and show as gaps.
    pub fn parse(text: &str) -> EndingLog {
        let last = |prefix: &str| {
            let found =
                text.lines().rev().find_map(|line| line.strip_prefix(prefix)?.trim_end().strip_suffix(" ."));
            found.unwrap_or_default().to_owned()
        };
        let mut log = EndingLog {
            written: Timestamp::EPOCH,
            next: 0,
            entries: BTreeMap::new(),
            directory: last("directory "),
            manifest: last("manifest "),
        };
        for line in text.lines().filter_map(Line::parse) {
            match line {
                Line::Checkpoint(next, time) => (log.next, log.written) = (log.next.max(next), time),
                Line::Ending(number, ending) => {
                    log.next = log.next.max(number + 1);
                    log.entries.insert(number, ending);
                }
            }
        }
        log
    }

    /// A log's text from its last checkpoint before `time`.
    pub fn since(text: &str, time: Timestamp) -> &str {
        let (mut start, mut at) = (0, 0);
        for line in text.split_inclusive('\n') {
            match Line::parse(line) {
                Some(Line::Checkpoint(_, written)) if written >= time => break,
                Some(Line::Checkpoint(..)) => start = at,
                _ => {}
            }
            at += line.len();
        }
        &text[start..]
    }

    /// The endings from number `first` on, in order; `None` if one is missing.
    pub(super) fn from(&self, first: u64) -> Option<impl Iterator<Item = &Ending>> {
        let endings = self.entries.range(first..);
        (self.next.checked_sub(first)? == endings.clone().count() as u64).then(|| endings.map(|(_, one)| one))
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(75), ..ProptestConfig::default() })]

        #[test]
        fn a_log_that_is_cut_anywhere_gives_no_wrong_ending(values: Vec<(u64, u64)>, cut: usize, noise in "[0-9 .\n]{0,40}") {
            let ending = |&(value, keep_ms)| Ending { digest: vec![7; 16], value, keep_ms };
            let endings = Vec::from_iter((5..).zip(values.iter().map(ending)));
            let text = lines(&endings, 5 + endings.len() as u64, Timestamp::EPOCH);
            let whole = EndingLog::parse(&format!("{}{text}", &text[..cut % text.len()]));
            prop_assert!(whole.from(5).is_some_and(|read| read.eq(endings.iter().map(|(_, one)| one))));
            prop_assert!(whole.from(4).is_none());
            prop_assert!(noise.ends_with(EndingLog::since(&noise, whole.written)));
        }
    }
}
