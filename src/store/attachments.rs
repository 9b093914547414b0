//! The file that follows an acceptance: kept by its sender until it is delivered, and by its receiver until erasure.
//!
//! Its receiver keeps the parts as files ([`crate::cv_files`]).

use knackmesh_protocol::{
    follow_up::{File, Part},
    id::Id,
    limits::{ATTACHMENT_PART_BYTES, ATTACHMENTS_BYTES_MAX},
    wire,
};
use rusqlite::params;

use super::{
    Inquiries, LostCv, Progress, StoreError, cv_files::StoredPart, decode, events::EventKind, integer,
    natural,
};

/// `number` is the inquiry's; `held` counts the bytes in `attachment_parts`.
pub(super) const TABLES: &str = "
    create table attachments (number integer primary key, held integer not null, file blob not null) strict;
    create table attachment_parts (
        number integer not null, start integer not null, bytes blob not null, primary key (number, start)
    ) strict;";

/// What was read from a received CV. A file that replaces it starts without one.
pub(super) const READINGS: &str = "alter table attachments add column reading blob;";

/// The id under which the delivery of an inquiry's file is recorded.
pub fn attachment_item(inquiry: Id) -> Id {
    Id::of(&[b"attachment", &inquiry.0[..]].concat())
}

impl Inquiries {
    /// An inquiry's file, and how many of its bytes are held.
    #[doc(hidden)]
    pub fn attachment(&self, number: u64) -> Result<Option<(File, usize)>, StoreError> {
        let sql = "select unseal(file), held from attachments where number = ?1";
        let found: Option<(Vec<u8>, u32)> = self.0.row(sql, [integer(number)], |row| row.try_into())?;
        found.map(|(file, held)| Ok((decode(&file, "attachments")?, held as usize))).transpose()
    }

    /// What was read from an inquiry's file.
    #[doc(hidden)]
    pub fn reading<T: serde::de::DeserializeOwned>(&self, number: u64) -> Result<Option<T>, StoreError> {
        let sql = "select unseal(reading) from attachments where number = ?1 and reading is not null";
        self.0.record("attachments", sql, [integer(number)])
    }

    #[doc(hidden)]
    pub fn put_reading(&self, number: u64, reading: &impl serde::Serialize) -> Result<(), StoreError> {
        let sql = "update attachments set reading = seal(?2) where number = ?1";
        self.0.execute(sql, params![integer(number), wire::encode(reading)])
    }

    /// The bytes of the part at `offset`, of a file that is to be sent.
    #[doc(hidden)]
    pub fn attachment_part(&self, number: u64, offset: usize) -> Result<Option<Vec<u8>>, StoreError> {
        let sql = "select bytes from attachment_parts where number = ?1 and start = ?2";
        self.0.cell(sql, [integer(number), integer(offset as u64)])
    }

    /// The bytes that are held.
    #[doc(hidden)]
    pub fn attachment_bytes(&self, number: u64) -> Result<Result<Vec<u8>, LostCv>, StoreError> {
        let sql = "select bytes, serial, head from attachment_parts where number = ?1 order by start";
        let stored = self
            .0
            .rows(sql, [integer(number)], |row| Ok(StoredPart(row.get(0)?, row.get(1)?, row.get(2)?)))?;
        let mut bytes = Vec::new();
        for part in stored {
            match self.0.load_part(part)? {
                Ok(part) => bytes.extend(part),
                lost => return Ok(lost),
            }
        }
        Ok(Ok(bytes))
    }

    /// Keeps a file that is to be sent.
    #[doc(hidden)]
    pub fn attach(&self, number: u64, file: &File, bytes: &[u8]) -> Result<(), StoreError> {
        self.delete_attachment(number)?;
        for (at, part) in bytes.chunks(ATTACHMENT_PART_BYTES).enumerate() {
            self.append(number, at * ATTACHMENT_PART_BYTES, StoredPart(part.to_vec(), None, None))?;
        }
        self.put_attachment(number, file, bytes.len())
    }

    /// Takes in a part from a candidate whose acceptance is held. False when it is refused; one that came before is not.
    #[doc(hidden)]
    pub fn take_part(&self, part: &Part) -> Result<bool, StoreError> {
        let file = &part.file;
        let Some((number, mut thread)) = self.of_inquiry(file.inquiry)? else { return Ok(false) };
        let is_theirs = thread.sent && file.from == thread.inquiry.body().view();
        // An erasure removes the letters, so a part of an earlier acceptance is never taken again.
        let is_accepted = thread.state == Progress::Accepted
            && thread.acceptance().is_some_and(|letter| letter.id() == file.acceptance);
        if !(is_theirs && is_accepted && part.is_legal()) {
            return Ok(false);
        }
        let held = match self.attachment(number)? {
            Some((kept, held)) if kept == *file => held,
            Some((kept, _)) if kept.acceptance == file.acceptance => return Ok(false),
            _ => 0,
        };
        if part.offset != held {
            return Ok(part.offset < held);
        }
        let sql = "select coalesce(sum(held), 0) from attachments";
        let of_home = natural(self.0.scalar(sql, [])?);
        let has_room = of_home + (file.size - held) as u64 <= ATTACHMENTS_BYTES_MAX as u64;
        if held == 0 || !has_room {
            self.delete_attachment(number)?;
        }
        if has_room {
            if !file.is_lost {
                self.append(number, held, self.0.store_part(&part.bytes)?)?;
            }
            self.put_attachment(number, file, held + part.bytes.len())?;
        }
        if has_room && held + part.bytes.len() == file.size {
            thread.has_news = true;
            self.put(number, &thread)?;
            if !file.is_lost {
                self.record_event(EventKind::CvReceived, number)?;
            }
        }
        Ok(has_room)
    }

    fn append(&self, number: u64, offset: usize, part: StoredPart) -> Result<(), StoreError> {
        let StoredPart(bytes, serial, head) = part;
        let sql =
            "insert into attachment_parts (number, start, bytes, serial, head) values (?1, ?2, ?3, ?4, ?5)";
        self.0.execute(sql, params![integer(number), integer(offset as u64), bytes, serial, head])
    }

    fn put_attachment(&self, number: u64, file: &File, held: usize) -> Result<(), StoreError> {
        let sql = "insert or replace into attachments (number, held, file) values (?1, ?2, seal(?3))";
        self.0.execute(sql, params![integer(number), integer(held as u64), wire::encode(file)])
    }

    /// Deletes the content of a file that has left the outbox. Its name and size stay.
    #[doc(hidden)]
    pub fn release_attachment(&self, number: u64) -> Result<(), StoreError> {
        self.0.write(|c| {
            c.execute("delete from attachment_parts where number = ?1", [integer(number)])?;
            c.execute("update attachments set held = 0 where number = ?1", [integer(number)]).map(drop)
        })
    }

    /// Leaves only the name of a received file of which no whole copy exists.
    pub(super) fn give_up_attachment(&self, number: u64) -> Result<(), StoreError> {
        let Some((file, _)) = self.attachment(number)? else { return Ok(()) };
        self.attach(number, &file.lost(), &[])
    }

    pub(super) fn delete_attachment(&self, number: u64) -> Result<(), StoreError> {
        self.release_attachment(number)?;
        self.0.execute("delete from attachments where number = ?1", [integer(number)])
    }
}
