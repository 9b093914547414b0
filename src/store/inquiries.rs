//! Inquiries that wait for people: those that this home sent and those that it received, what was written about each, and what is
//! still to be delivered.

use std::{collections::BTreeSet, sync::Arc};

use knackmesh_protocol::{
    id::{Id, NodeId},
    inquiry::{Disclosure, Inquiry},
    interview::{Agreement, Slot, Step},
    key::PublicKey,
    letter::{Letter, Tidings},
    limits::{INBOX_MAX, INBOX_PER_SEEKER_MAX, INQUIRIES_MAX, LETTERS_MAX},
    matter::Matter,
    request::{Kind, Request},
    signed::Signed,
    summary::{Opening, Summary},
    time::Timestamp,
    wire,
};
use rusqlite::{Connection, OptionalExtension, params};
use serde::{Deserialize, Serialize};

use super::{StoreError, attachments::attachment_item, database::Database, decode, integer, natural};

pub(super) const TABLES: &str = "
    create table inquiries (
        number integer primary key autoincrement, id blob not null unique, sent integer not null, seeker blob not null,
        party integer not null, waits integer not null, news integer not null, at integer not null, value blob not null
    ) strict;
    create table presented (number integer primary key, at integer not null, value blob not null) strict;
    create table parcels (
        number integer primary key autoincrement, receiver blob not null, value blob not null
    ) strict;";

/// After how long an inquiry that came to nothing is forgotten, counted from its last activity.
const KEPT_MS: u64 = 90 * 24 * 3600 * 1000;

/// Inquiries, sent and received.
pub struct Inquiries(pub(super) Arc<Database>);

/// An inquiry, and what became of it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Thread {
    /// What was asked. After an erasure it lacks the skills, once it cannot be answered any more.
    #[serde(with = "knackmesh_protocol::signed::redaction")]
    pub inquiry: Signed<Inquiry>,
    /// Whether this home asked.
    pub sent: bool,
    /// When it was sent, or came.
    pub at: Timestamp,
    /// How it stands.
    pub state: Progress,
    /// The summary that the seeker saw, in the seeker's home.
    pub summary: Option<Box<Signed<Summary>>>,
    /// How the holder's commitments are opened, in the holder's home.
    pub openings: Vec<Opening>,
    /// What was written since, by both.
    pub letters: Vec<Signed<Letter>>,
    /// Whether something came that its owner has not seen.
    pub has_news: bool,
    /// Why it cannot be delivered.
    pub undeliverable: Option<String>,
    /// When the holder ended the consent to what was presented.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recalled: Option<Timestamp>,
}

impl Thread {
    /// A request that has just arrived.
    #[doc(hidden)]
    pub fn received(inquiry: &Signed<Inquiry>, openings: Vec<Opening>, at: Timestamp) -> Thread {
        Thread {
            inquiry: inquiry.clone(),
            sent: false,
            at,
            state: Progress::Delivered,
            summary: None,
            openings,
            letters: Vec::new(),
            has_news: true,
            undeliverable: None,
            recalled: None,
        }
    }

    /// The other party's key.
    #[doc(hidden)]
    pub fn other(&self) -> PublicKey {
        if self.sent { self.inquiry.body().view() } else { self.inquiry.body().seeker() }
    }

    /// The last letter that accepts.
    #[doc(hidden)]
    pub fn acceptance(&self) -> Option<&Signed<Letter>> {
        self.letters.iter().rfind(|letter| matches!(letter.body().tidings(), Tidings::Accepted { .. }))
    }

    /// The letters that state a matter, each with it.
    #[doc(hidden)]
    pub fn matters(&self) -> impl DoubleEndedIterator<Item = (&Signed<Letter>, &Matter)> {
        self.letters.iter().filter_map(|letter| Some((letter, letter.body().matter(self.inquiry.body())?)))
    }

    /// The steps towards interviews, each with whether the employer took it, and when.
    #[doc(hidden)]
    pub fn interview_steps(&self) -> impl Iterator<Item = (bool, Timestamp, Step, &Slot)> {
        self.matters().filter_map(|(letter, matter)| match matter {
            Matter::Interview { step, slot } => {
                Some((self.is_employers(letter), letter.body().written(), *step, slot))
            }
            _ => None,
        })
    }

    /// The proposal for an interview that counts.
    #[doc(hidden)]
    pub fn agreement(&self) -> Option<Agreement> {
        Agreement::of(self.interview_steps().map(|(is_employers, _, step, slot)| (is_employers, step, slot)))
    }

    /// The name that the other party states.
    #[doc(hidden)]
    pub fn stated_name(&self) -> Option<String> {
        let name = match self.acceptance().map(|letter| letter.body().tidings()) {
            _ if !self.sent => self.inquiry.body().invitation()?.job.shown().employer,
            Some(Tidings::Accepted { name, .. }) => knackmesh_protocol::text::shown(name),
            _ => return None,
        };
        Some(name).filter(|name| !name.is_empty())
    }
}

/// How an inquiry stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Progress {
    /// It is not delivered yet.
    Underway,
    /// The holder has it, and has said nothing.
    Delivered,
    /// The holder agreed.
    Accepted,
    /// The holder did not.
    Declined,
    /// One of them ended it.
    Ended,
}

/// Something that waits until another node takes it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Parcel {
    /// Which node.
    pub to: NodeId,
    /// An encoded request.
    #[serde(with = "wire::bytes")]
    pub request: Vec<u8>,
    /// About which inquiry.
    pub inquiry: Id,
    /// Until when it is tried.
    pub until: Timestamp,
}

impl Parcel {
    /// The id of the signed statement in it; all parts of a file have one.
    #[doc(hidden)]
    pub fn item(&self) -> Id {
        if Kind::of(&self.request) == Some(Kind::Attachment) {
            return attachment_item(self.inquiry);
        }
        match Request::decode(&self.request) {
            Ok(Request::Letter { letter, .. } | Request::LastMessage(letter)) => letter.id(),
            _ => self.inquiry,
        }
    }
}

/// What becomes of an incoming letter.
enum Intake {
    Store(u64, Box<Thread>),
    Duplicate,
    Refuse,
}

/// Who may ask the owner of this home.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Rules {
    /// Everybody, organisations alone, or nobody.
    pub from: Askers,
    /// How many inquiries a day are taken in; as many as there is room for when absent.
    pub a_day: Option<u32>,
    /// From whom none is.
    pub blocked: BTreeSet<PublicKey>,
    /// The domains that 0.6.0 blocked. They are her hide list until she first changes or confirms that.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub hidden_from: BTreeSet<String>,
}

/// From whom inquiries are taken in.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Askers {
    /// From everybody.
    #[default]
    Anyone,
    /// From those who prove that they act for an organisation that the owner recognises.
    Organisations,
    /// From nobody.
    Nobody,
}

const DAY_MS: u64 = 24 * 3600 * 1000;

impl Inquiries {
    pub(super) fn of(database: &Arc<Database>) -> Self {
        Inquiries(database.clone())
    }

    /// Takes in an inquiry that came, as far as the rules and the room allow. Where there is none left, the party with the most
    /// gives way, so that nobody who sends many keeps out the others. One that came before is the same.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn receive(&self, thread: &Thread, party: u64, rules: &Rules) -> Result<bool, StoreError> {
        let (id, seeker) = (thread.inquiry.id(), thread.inquiry.body().seeker());
        if rules.blocked.contains(&seeker) || rules.from == Askers::Nobody {
            return Ok(false);
        }
        // A number that no party has twice, whatever its highest bit.
        let party = i64::from_ne_bytes(party.to_ne_bytes());
        let is_admitted = self.0.write(|c| {
            let known = "select exists (select 1 from inquiries where id = ?1)";
            let own = "select count(*) from inquiries where seeker = ?1 and waits = 1";
            let is_known: bool = c.query_row(known, [&id.0[..]], |row| row.get(0))?;
            let of_seeker = count(c, own, [&seeker.as_bytes()[..]])?;
            if is_known || of_seeker >= INBOX_PER_SEEKER_MAX {
                return Ok(false);
            }
            let day = integer(thread.at.minus_ms(DAY_MS).unix_ms());
            let today = rules.a_day.map_or(usize::MAX, |most| most as usize);
            Ok(has_room(c, party, 0, INBOX_MAX)? && has_room(c, party, day, today)?)
        })?;
        if is_admitted {
            self.insert(thread, party)?;
        }
        Ok(is_admitted)
    }

    /// Keeps a received inquiry that the owner asked for, and returns its number.
    #[doc(hidden)]
    pub fn adopt(&self, thread: &Thread) -> Result<u64, StoreError> {
        self.insert(thread, 0)
    }

    fn insert(&self, thread: &Thread, party: i64) -> Result<u64, StoreError> {
        let (id, seeker) = (thread.inquiry.id(), thread.inquiry.body().seeker());
        let (at, value) = (integer(thread.at.unix_ms()), wire::encode(thread));
        let sql = "insert into inquiries (id, sent, seeker, party, waits, news, at, value)
            values (?1, ?2, ?3, ?4, not ?2, not ?2, ?5, seal(?6))";
        let number = self.0.write(|c| {
            let row = params![&id.0[..], thread.sent, &seeker.as_bytes()[..], party, at, value];
            c.prepare_cached(sql)?.execute(row).map(|_| natural(c.last_insert_rowid()))
        })?;
        self.index_name(number, thread).map(|()| number)
    }

    /// Keeps an inquiry that this home sends, and returns its number.
    ///
    /// # Errors
    /// When the disk refuses, or there are too many.
    pub fn send(&self, thread: &Thread) -> Result<u64, StoreError> {
        let sent = self.0.read(|c| count(c, "select count(*) from inquiries where sent = 1", []))?;
        if sent >= INQUIRIES_MAX {
            return Err(StoreError::InquiriesFull);
        }
        self.insert(thread, 0)
    }

    /// Those sent or those received, oldest first, with their numbers.
    ///
    /// # Errors
    /// When an entry is damaged.
    pub fn all(&self, sent: bool) -> Result<Vec<(u64, Thread)>, StoreError> {
        let sql = "select number, unseal(value) from inquiries where sent = ?1 order by number";
        self.0.numbered("inquiries", sql, [sent])
    }

    /// Those that were sent in the last `ms`, the latest first. It decodes no earlier one but the last.
    #[doc(hidden)]
    pub fn sent_within(&self, ms: u64, now: Timestamp) -> Result<Vec<(u64, Thread)>, StoreError> {
        let (sql, mut threads) = ("select number from inquiries where sent order by number desc", Vec::new());
        for number in self.0.rows(sql, [], |row| row.get(0).map(super::natural))? {
            let Some(thread) = self.get(number)?.filter(|thread| now.since_ms(thread.at) <= ms) else {
                break;
            };
            threads.push((number, thread));
        }
        Ok(threads)
    }

    /// The numbers of the inquiries for which a presentation is kept.
    #[doc(hidden)]
    pub fn presented_numbers(&self) -> Result<Vec<u64>, StoreError> {
        self.0.rows("select number from presented order by number", [], |row| row.get(0).map(super::natural))
    }

    /// One by its number.
    ///
    /// # Errors
    /// When the entry is damaged.
    pub fn get(&self, number: u64) -> Result<Option<Thread>, StoreError> {
        let sql = "select unseal(value) from inquiries where number = ?1";
        self.one(sql, &integer(number)).map(|found: Option<(i64, Thread)>| found.map(|(_, thread)| thread))
    }

    /// One by the inquiry's id.
    ///
    /// # Errors
    /// When the entry is damaged.
    pub fn of_inquiry(&self, id: Id) -> Result<Option<(u64, Thread)>, StoreError> {
        let sql = "select unseal(value), number from inquiries where id = ?1";
        Ok(self.one(sql, &&id.0[..])?.map(|(number, thread)| (natural(number), thread)))
    }

    fn one(&self, sql: &str, key: &dyn rusqlite::ToSql) -> Result<Option<(i64, Thread)>, StoreError> {
        let row = |row: &rusqlite::Row<'_>| Ok((row.get::<_, Vec<u8>>(0)?, row.get(1).unwrap_or(0)));
        let found = self.0.row(sql, [key], row)?;
        found.map(|(value, number)| Ok((number, decode(&value, "inquiries")?))).transpose()
    }

    /// Keeps how one stands now.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn put(&self, number: u64, thread: &Thread) -> Result<(), StoreError> {
        self.note_milestone(number, thread)?;
        let waits = !thread.sent && thread.state == Progress::Delivered;
        let sql = "update inquiries set value = seal(?2), waits = ?3, news = ?4 where number = ?1";
        self.0.execute(sql, params![integer(number), wire::encode(thread), waits, thread.has_news])?;
        self.retime_shortlisted(number)?;
        self.index_name(number, thread)
    }

    /// Takes in a letter from the other party, once.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn take_letter(
        &self,
        letter: &Signed<Letter>,
        disclosure: Option<&Disclosure>,
        at: Timestamp,
    ) -> Result<bool, StoreError> {
        let Intake::Store(number, mut thread) = self.intake(letter)? else { return Ok(false) };
        self.record_letter_event(&thread, letter.body().tidings(), false)?;
        thread.state = match letter.body().tidings() {
            Tidings::Ended => Progress::Ended,
            Tidings::Accepted { .. } => Progress::Accepted,
            Tidings::Declined { .. } => Progress::Declined,
            Tidings::Wrote { .. } => thread.state,
        };
        let is_answer =
            matches!(letter.body().tidings(), Tidings::Accepted { .. } | Tidings::Declined { .. });
        thread.recalled.take_if(|_| is_answer);
        thread.has_news = true;
        thread.letters.push(letter.clone());
        self.put(number, &thread)?;
        self.record(number, |journal| {
            journal.arrived.insert(letter.id(), at);
            journal.heard = Some(at);
            journal.erased.take_if(|_| is_answer);
        })?;
        disclosure.map_or(Ok(()), |disclosure| self.present(number, disclosure, at))?;
        self.sweep_by(thread.retained_until(at.min(letter.body().written())))?;
        Ok(true)
    }

    /// Takes in an employer's last message, which ends an open inquiry. Anything else is dropped, and nobody is told.
    #[doc(hidden)]
    pub fn take_last_message(&self, letter: &Signed<Letter>, at: Timestamp) -> Result<(), StoreError> {
        let Some((number, mut thread)) = self.of_inquiry(letter.body().inquiry())? else { return Ok(()) };
        let (body, asked) = (letter.body(), thread.inquiry.body());
        let is_open = !thread.sent && matches!(thread.state, Progress::Delivered | Progress::Accepted);
        if !(is_open && matches!(body.tidings(), Tidings::Wrote { .. }) && body.is_for(asked.view(), asked)) {
            return Ok(());
        }
        (thread.state, thread.has_news) = (Progress::Ended, true);
        thread.letters.push(letter.clone());
        self.put(number, &thread)?;
        self.record(number, |journal| journal.heard = Some(at))
    }

    /// Whether the sender must be told that a letter is not stored. An ending is always acknowledged: it is legal before
    /// any answer, so a refusal would reveal that the inquiry was filtered out.
    #[doc(hidden)]
    pub fn refuses(&self, letter: &Signed<Letter>) -> Result<bool, StoreError> {
        Ok(*letter.body().tidings() != Tidings::Ended && matches!(self.intake(letter)?, Intake::Refuse))
    }

    fn intake(&self, letter: &Signed<Letter>) -> Result<Intake, StoreError> {
        let (id, body) = (letter.id(), letter.body());
        let Some((number, thread)) = self.of_inquiry(body.inquiry())? else { return Ok(Intake::Refuse) };
        let (asked, journal) = (thread.inquiry.body(), self.journal(number)?);
        // Not by number: a restored backup may repeat one.
        if journal.arrived.contains_key(&id) || thread.letters.contains(letter) {
            return Ok(Intake::Duplicate);
        }
        let own = if thread.sent { asked.seeker() } else { asked.view() };
        let theirs = thread.letters.iter().filter(|kept| kept.body().from() == body.from()).count();
        let has_room = theirs < LETTERS_MAX && journal.arrived.len() <= 2 * LETTERS_MAX;
        let is_open = match body.tidings() {
            _ if thread.is_hire_undone_by(body) => true,
            _ if thread.state == Progress::Ended => false,
            Tidings::Wrote { .. } if thread.sent => journal.erased.is_none(),
            Tidings::Wrote { .. } => thread.state == Progress::Accepted,
            Tidings::Accepted { .. } => journal.erased.is_none() || thread.summary.is_some(),
            Tidings::Declined { .. } | Tidings::Ended => true,
        };
        Ok(match is_open && has_room && body.is_for(own, asked) {
            true => Intake::Store(number, Box::new(thread)),
            false => Intake::Refuse,
        })
    }

    /// Keeps the presentation in the response to an inquiry. A letter or an erasure request can overtake that response, and
    /// then stands.
    #[doc(hidden)]
    pub fn take_response(
        &self,
        inquiry: Id,
        disclosure: &Disclosure,
        at: Timestamp,
    ) -> Result<(), StoreError> {
        let Some((number, thread)) = self.of_inquiry(inquiry)? else { return Ok(()) };
        if !thread.sent || self.presented(number)?.is_some() || self.journal(number)?.erased.is_some() {
            return Ok(());
        }
        self.sweep_by(thread.retained_until(at))?;
        self.put(number, &Thread { has_news: true, ..thread })?;
        self.record(number, |journal| journal.heard = Some(at))?;
        self.present(number, disclosure, at)
    }

    /// Keeps what a holder presented.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn present(&self, number: u64, disclosure: &Disclosure, at: Timestamp) -> Result<(), StoreError> {
        let sql = "insert or replace into presented (number, at, value) values (?1, ?2, seal(?3))";
        let row = params![integer(number), integer(at.unix_ms()), wire::encode(disclosure)];
        self.0.execute(sql, row)
    }

    /// What a holder presented, if it is kept still, and when it came.
    ///
    /// # Errors
    /// When the entry is damaged.
    pub fn presented(&self, number: u64) -> Result<Option<(Disclosure, Timestamp)>, StoreError> {
        let sql = "select unseal(value), at from presented where number = ?1";
        let found: Option<(Vec<u8>, i64)> = self.0.row(sql, [integer(number)], |row| row.try_into())?;
        let read = |(value, at): (Vec<u8>, i64)| {
            Ok((decode(&value, "presented")?, Timestamp::from_unix_ms(natural(at))))
        };
        found.map(read).transpose()
    }

    /// Forgets all of a seeker.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn forget_seeker(&self, seeker: &PublicKey) -> Result<usize, StoreError> {
        let sql = "delete from inquiries where seeker = ?1 and sent = 0";
        let deleted = self.0.write(|c| c.execute(sql, [&seeker.as_bytes()[..]]))?;
        self.delete_orphans().map(|()| deleted)
    }

    /// How many have news for the owner.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn news(&self) -> Result<usize, StoreError> {
        self.0.read(|c| count(c, "select count(*) from inquiries where news = 1", []))
    }

    /// The received requests among those that wait for an answer.
    pub fn unread_requests(&self) -> Result<Vec<Thread>, StoreError> {
        let query = "select number from inquiries where news = 1 and sent = 0 and waits = 1";
        let numbers: Vec<i64> =
            self.0.read(|c| c.prepare_cached(query)?.query_map([], |row| row.get(0))?.collect())?;
        numbers.into_iter().filter_map(|number| self.get(number.cast_unsigned()).transpose()).collect()
    }

    /// Forgets what came to nothing long ago, and answers whose time is over: the seeker said for how long they are kept.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn tidy(&self, now: Timestamp) -> Result<(), StoreError> {
        for sent in [false, true] {
            for (number, thread) in self.all(sent)? {
                let asked = thread.inquiry.body();
                let is_over = matches!(thread.state, Progress::Ended | Progress::Declined)
                    || (thread.state != Progress::Accepted && now > asked.reply_by());
                match self.retention_end(number, &thread)? {
                    Some(end) if end <= now => self.erase(number, thread, now)?,
                    None if is_over && now > self.last_activity(number, &thread)?.plus_ms(KEPT_MS) => {
                        self.0.execute("delete from inquiries where number = ?1", [integer(number)])?;
                    }
                    None if sent
                        && thread.summary.is_none()
                        && now > asked.reply_by()
                        && !thread.inquiry.is_redacted()
                        && self.journal(number)?.erased.is_some() =>
                    {
                        self.put(number, &Thread { inquiry: thread.inquiry.without_skills(), ..thread })?;
                    }
                    _ => {}
                }
            }
        }
        self.tidy_routes(now)?;
        self.delete_orphaned_applications()?;
        self.delete_orphans()
    }

    /// Keeps something to be delivered.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn post(&self, parcel: &Parcel) -> Result<(), StoreError> {
        let sql = "insert into parcels (receiver, value, inquiry) values (?1, seal(?2), ?3)";
        let row = params![parcel.to.as_bytes(), wire::encode(parcel), &parcel.inquiry.0[..]];
        self.0.execute(sql, row)
    }

    /// Changes a parcel, which keeps its place in the order.
    #[doc(hidden)]
    pub fn replace_parcel(&self, number: u64, parcel: &Parcel) -> Result<(), StoreError> {
        let sql = "update parcels set value = seal(?2) where number = ?1";
        self.0.execute(sql, params![integer(number), wire::encode(parcel)])
    }

    /// What is to be delivered, oldest first: numbers and receivers.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn parcels(&self) -> Result<Vec<(u64, Vec<u8>)>, StoreError> {
        let sql = "select number, receiver from parcels order by number";
        let rows: Vec<(i64, Vec<u8>)> = self.0.rows(sql, [], |row| row.try_into())?;
        Ok(rows.into_iter().map(|(number, to)| (natural(number), to)).collect())
    }

    /// One of them.
    ///
    /// # Errors
    /// When the entry is damaged.
    pub fn parcel(&self, number: u64) -> Result<Option<Parcel>, StoreError> {
        let sql = "select unseal(value) from parcels where number = ?1";
        self.0.record("parcels", sql, [integer(number)])
    }

    /// All of them, oldest first.
    #[doc(hidden)]
    pub fn outbox(&self) -> Result<Vec<(u64, Parcel)>, StoreError> {
        let read = |(number, _)| Some(self.parcel(number).transpose()?.map(|parcel| (number, parcel)));
        self.parcels()?.into_iter().filter_map(read).collect()
    }

    /// Takes a parcel out of the outbox, and records that it was delivered or why it failed.
    #[doc(hidden)]
    pub fn settle(
        &self,
        queued: u64,
        parcel: &Parcel,
        outcome: Result<Timestamp, &str>,
    ) -> Result<(), StoreError> {
        self.drop_parcel(queued)?;
        let Some((number, mut thread)) = self.of_inquiry(parcel.inquiry)? else { return Ok(()) };
        let item = parcel.item();
        match outcome {
            // The conversation goes on without its file.
            _ if item == attachment_item(parcel.inquiry) => self.release_attachment(number)?,
            Ok(_) if thread.state == Progress::Underway => thread.state = Progress::Delivered,
            Ok(_) => {}
            Err(reason) => thread.undeliverable = Some(reason.to_owned()),
        }
        self.put(number, &thread)?;
        self.record(number, |journal| match outcome {
            Ok(at) => journal.arrived.extend([(item, at)]),
            Err(reason) => journal.failed.extend([(item, reason.to_owned())]),
        })
    }

    /// It is delivered, or given up.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn drop_parcel(&self, number: u64) -> Result<(), StoreError> {
        self.0.execute("delete from parcels where number = ?1", [integer(number)])
    }
}

/// Whether one more of `party` fits among the `most` that wait since `since`. Where it does not, the newest of the party that has the
/// most makes room, if that is another one.
fn has_room(c: &Connection, party: i64, since: i64, most: usize) -> rusqlite::Result<bool> {
    let waiting = "select count(*) from inquiries where waits = 1 and at >= ?1";
    if count(c, waiting, [since])? < most {
        return Ok(true);
    }
    let largest = "select party, count(*) as many from inquiries where waits = 1 and at >= ?1
        group by party order by many desc, party limit 1";
    let row = |row: &rusqlite::Row<'_>| Ok((row.get::<_, i64>(0)?, row.get::<_, i64>(1)?));
    let found = c.prepare_cached(largest)?.query_row([since], row).optional()?;
    let own = "select count(*) from inquiries where waits = 1 and at >= ?1 and party = ?2";
    let of_own = count(c, own, [since, party])?;
    match found {
        Some((other, many)) if other != party && natural(many) > of_own as u64 + 1 => {
            let newest = "delete from inquiries where number = (
                select max(number) from inquiries where waits = 1 and at >= ?1 and party = ?2)";
            c.prepare_cached(newest)?.execute([since, other])?;
            c.execute_batch("delete from inquiry_names where number not in (select number from inquiries)")?;
            Ok(true)
        }
        _ => Ok(false),
    }
}

fn count(c: &Connection, sql: &str, key: impl rusqlite::Params) -> rusqlite::Result<usize> {
    let count: i64 = c.prepare_cached(sql)?.query_row(key, |row| row.get(0))?;
    Ok(usize::try_from(count).unwrap_or_default())
}

#[cfg(test)]
mod tests;
