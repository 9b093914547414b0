//! A hub's log of endings in a bucket. Nothing can be appended to an object, so each write is a numbered part.
//!
//! A part whose name ends in [`WHOLE`] holds all that is kept of the earlier ones.

use std::io::{self, Read};

use knackmesh_host::storage::Storage;
use knackmesh_protocol::{hub::endings::EndingLog, limits::ENDINGS_PARTS_MAX, time::Timestamp};
use tracing::info;

use super::{Replica, Target, at};

const WHOLE: &str = "-whole.log";

/// The log that a folder would have as the file `name`, if the storage has parts of it.
pub fn read_endings(storage: &Storage, name: &str) -> io::Result<Option<EndingLog>> {
    let parts = Parts::list(storage, name.strip_suffix(".log").unwrap_or(name))?;
    if parts.names.is_empty() { Ok(None) } else { Ok(Some(EndingLog::parse(&parts.read(storage)?))) }
}

impl Replica {
    /// Appends to the log in the hub's bucket, and drops what is older than `keeps_since`.
    pub fn append_endings(&self, text: &str, keeps_since: Option<Timestamp>) -> io::Result<()> {
        let target = Target::of(&self.root).filter(|target| target.destination.folder().is_none());
        let target = target.ok_or_else(|| io::Error::other("the hub has no bucket"))?;
        // Neither a drill nor a second copy may write into the log of the hub that members reach.
        if self.with_spool(|spool| Ok(spool.is_held()))? || self.progress.borrow().is_overtaken {
            return Err(io::Error::other("this copy of the hub does not replicate"));
        }
        append(&target.destination.open()?, &format!("{}-endings", target.prefix), text, keeps_since)
    }
}

fn append(storage: &Storage, folder: &str, text: &str, keeps_since: Option<Timestamp>) -> io::Result<()> {
    let parts = Parts::list(storage, folder)?;
    let next = format!("{folder}/{:012}", parts.last.saturating_add(1));
    if keeps_since.is_none() && parts.current().len() < ENDINGS_PARTS_MAX {
        return storage.create(&format!("{next}.log"), &mut |to| to.write_all(text.as_bytes()));
    }
    let whole = parts.read(storage)? + text;
    let kept = keeps_since.map_or(whole.as_str(), |time| EndingLog::since(&whole, time));
    storage.create(&format!("{next}{WHOLE}"), &mut |to| to.write_all(kept.as_bytes()))?;
    // The log is written all the same, and the daily backup's check reports a key that may not delete.
    if let Err(error) = storage.remove(&parts.names) {
        info!(%error, "earlier parts of the log of endings stay");
    }
    Ok(())
}

struct Parts {
    names: Vec<String>,
    /// The highest number, or 0.
    last: u64,
}

impl Parts {
    fn list(storage: &Storage, folder: &str) -> io::Result<Self> {
        let mut parts = Parts { names: Vec::new(), last: 0 };
        for name in storage.list(folder)? {
            if let Some(number) = name.get(..12).and_then(|number| number.parse().ok()) {
                parts.names.push(format!("{folder}/{name}"));
                parts.last = number;
            }
        }
        Ok(parts)
    }

    fn current(&self) -> &[String] {
        &self.names[self.names.iter().rposition(|name| name.ends_with(WHOLE)).unwrap_or(0)..]
    }

    fn read(&self, storage: &Storage) -> io::Result<String> {
        let mut bytes = Vec::new();
        for name in self.current() {
            storage.read(name).and_then(|mut part| part.read_to_end(&mut bytes)).map_err(at(name))?;
        }
        Ok(String::from_utf8_lossy(&bytes).into_owned())
    }
}

#[cfg(test)]
mod tests {
    use knackmesh_host::storage::Destination;

    use super::*;

    #[test]
    fn a_log_in_parts_reads_as_one_file_and_stays_few_objects() {
        let dir = tempfile::tempdir().unwrap();
        let storage = Destination::named(dir.path()).unwrap().open().unwrap();
        let read = || read_endings(&storage, "hub-endings.log").unwrap();
        assert_eq!(read(), None);
        let time = |number: usize| Timestamp::EPOCH.plus_ms(1000 * number as u64);
        let mut file = String::new();
        for number in 0..ENDINGS_PARTS_MAX + 2 {
            let (digest, written) = ("07".repeat(16), time(number).to_rfc3339_seconds());
            let text = format!("\n{number} {digest} 0 0 .\n{} {written} .", number + 1);
            append(&storage, "hub-endings", &text, None).unwrap();
            file.push_str(&text);
        }
        assert_eq!(read(), Some(EndingLog::parse(&file)));
        assert_eq!(storage.list("hub-endings").unwrap().len(), 2);

        append(&storage, "hub-endings", "", Some(time(9))).unwrap();
        assert_ne!(read(), Some(EndingLog::parse(&file)));
        assert_eq!(read(), Some(EndingLog::parse(EndingLog::since(&file, time(9)))));
    }
}
