//! What this home has issued: a record of each credential, and its place in the status lists.
//!
//! Places come in pages. A page has one status list for each purpose, and a credential has the same place in each of
//! them. A place says nothing of when it was given, since it is drawn at random, and is never given again.
//!
//! A record and its place are written together or not at all. Statuses are kept by place, so a list is made of them
//! without any record.

use std::{collections::BTreeMap, sync::Arc};

use knackmesh_protocol::{
    credential::{Format, status::Purpose},
    id::Id,
    key::{Algorithm, Did},
    limits::{ISSUED_MAX, STATUS_ENTRIES_MIN},
    time::{Offset, Timestamp},
    wire,
};
use rusqlite::params;
use serde::{Deserialize, Serialize};

use super::{StoreError, database::Database, integer, natural, records};

/// What was issued.
pub struct Issued {
    database: Arc<Database>,
    /// How many places of a page were given, once that was counted.
    given: BTreeMap<u32, u64>,
}

/// A credential that was issued.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct IssuedRecord {
    /// Its `id`; what identifies its text when it has none.
    pub id: String,
    /// What it is called.
    pub name: Option<String>,
    /// Whom it is about, when that is one DID.
    pub subject: Option<Did>,
    /// Who signed it.
    pub issuer: String,
    /// In which form.
    pub format: Format,
    /// With a key for which algorithm; not known of what earlier versions issued.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub algorithm: Option<Algorithm>,
    /// When it was issued.
    pub issued: Timestamp,
    /// When it ceases to hold.
    pub valid_until: Option<Timestamp>,
    /// The offset in which that is written.
    #[serde(default, skip_serializing_if = "Offset::is_utc")]
    pub until_offset: Offset,
    /// Its place in the status lists, when it has one.
    pub place: Option<Place>,
    /// The credential, where it must be given out again when it is asked for again.
    pub text: Option<String>,
    /// Whom it is about and what it belongs to, as its issuer knows them.
    #[serde(default, skip_serializing_if = "Registered::is_empty")]
    pub registered: Registered,
}

/// What an issuer remembers of a credential besides what it says.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Registered {
    /// The batch that it was issued in.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub batch: Option<String>,
    /// The name of whom it is about.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Their address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
}

impl Registered {
    /// Whether the name, the address or one of `others` contains `text`. Case is ignored.
    #[doc(hidden)]
    pub fn mentions(&self, others: [Option<&str>; 3], text: &str) -> bool {
        let (own, sought) = ([self.name.as_deref(), self.email.as_deref()], text.to_lowercase());
        others.iter().chain(&own).flatten().any(|one| one.to_lowercase().contains(&sought))
    }

    fn is_empty(&self) -> bool {
        *self == Registered::default()
    }
}

/// A place in the status lists of a page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Place {
    /// The page's number, from 1.
    pub page: u32,
    /// The index in each of its lists.
    pub index: u64,
}

/// What the lists of a page have in common.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Page {
    /// The URL below which they are published.
    pub base: String,
    /// Who signs them: the issuer of the credentials.
    pub issuer: Did,
    /// With which of the issuer's keys.
    pub algorithm: Algorithm,
    /// What tells the lists from those of another register: another home with the same URL, or this one before it was restored or
    /// lost. Earlier versions had none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub series: Option<String>,
}

/// A status that is set.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mark {
    /// When it was set.
    pub at: Timestamp,
    /// Why, for the issuer's own memory.
    pub reason: Option<String>,
}

impl Issued {
    pub(super) fn of(database: &Arc<Database>) -> Self {
        Issued { database: database.clone(), given: BTreeMap::new() }
    }

    /// Counts given places anew.
    pub(super) fn recount(&mut self) {
        self.given.clear();
    }

    /// The series of new pages; a home whose pages have none goes on without. `draw` names a new one.
    ///
    /// # Errors
    /// When the disk or `draw` refuses.
    pub fn series<E: From<StoreError>>(
        &self,
        draw: impl FnOnce() -> Result<u64, E>,
    ) -> Result<Option<String>, E> {
        let kept = self.database.setting(records::STATUS_SERIES)?;
        if kept.is_some() || !self.pages()?.is_empty() {
            return Ok(kept);
        }
        let series = name_of_series(draw()?);
        self.database.set(records::STATUS_SERIES, &series)?;
        Ok(Some(series))
    }

    /// Goes on in new pages, since places may have been given in these that are not known here. `draw` names their series.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn begin_series(&self, draw: u64) -> Result<(), StoreError> {
        self.database.set(records::STATUS_SERIES, &name_of_series(draw))
    }

    /// The same, where the marks of these pages may be older than those that were published as well.
    pub(super) fn begin_anew(&self, draw: u64) -> Result<(), StoreError> {
        let pages: Vec<u32> = self.pages()?.into_iter().map(|(number, _)| number).collect();
        self.begin_series(draw)?;
        self.database.set(records::STATUS_OUTDATED, &pages)
    }

    /// Pages whose published marks were not read since the home was restored.
    ///
    /// # Errors
    /// When the entry is damaged.
    pub fn outdated(&self) -> Result<Vec<u32>, StoreError> {
        Ok(self.database.setting(records::STATUS_OUTDATED)?.unwrap_or_default())
    }

    /// The published marks of a page were read.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn caught_up(&self, page: u32) -> Result<(), StoreError> {
        let mut pages = self.outdated()?;
        pages.retain(|number| *number != page);
        self.database.set(records::STATUS_OUTDATED, &pages)
    }

    /// How many credentials were issued.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn count(&self) -> Result<u64, StoreError> {
        let count = self.database.scalar("select count(*) from issued", [])?;
        Ok(natural(count))
    }

    /// A free place in a page that is like `page`; a new page when all such pages are half full, so that finding a free
    /// place takes two draws. `draw` gives uniformly random numbers.
    ///
    /// The place is taken by [`Issued::put`]; whoever chooses again before gets a place that may be the same.
    ///
    /// # Errors
    /// When the disk or `draw` refuses.
    pub fn choose<E: From<StoreError>>(
        &mut self,
        page: &Page,
        mut draw: impl FnMut() -> Result<u64, E>,
    ) -> Result<Place, E> {
        let pages = self.pages()?;
        let number = match pages.iter().rev().find(|(_, own)| own == page) {
            Some((number, _)) if self.given(*number)? < STATUS_ENTRIES_MIN / 2 => *number,
            _ => pages.last().map_or(1, |(number, _)| number + 1),
        };
        loop {
            let place = Place { page: number, index: draw()? % STATUS_ENTRIES_MIN };
            if !self.is_given(place)? {
                return Ok(place);
            }
        }
    }

    /// Keeps a page before any place of it is given, instead of the unused pages of its series. `None` only drops those.
    #[doc(hidden)]
    pub fn reserve(&mut self, series: Option<&str>, page: Option<(u32, &Page)>) -> Result<(), StoreError> {
        let outdated = self.outdated()?;
        for (number, old) in self.pages()? {
            if old.series.as_deref() == series && !outdated.contains(&number) && self.given(number)? == 0 {
                self.database.execute("delete from status_pages where number = ?1", [number])?;
            }
        }
        let Some((number, page)) = page else { return Ok(()) };
        let sql = "insert or replace into status_pages (number, value) values (?1, ?2)";
        self.database.execute(sql, params![number, wire::encode(page)])
    }

    fn is_given(&self, place: Place) -> Result<bool, StoreError> {
        let sql = "select 1 from status_places where page = ?1 and place = ?2";
        self.database.read(|c| c.prepare_cached(sql)?.exists(place.key()))
    }

    /// Keeps a record, with its place and the page of that, in place of an earlier record of the same id.
    ///
    /// # Errors
    /// When there are too many, or the disk refuses.
    pub fn put(&mut self, record: &IssuedRecord, page: Option<&Page>) -> Result<(), StoreError> {
        let last = "select coalesce(max(number), -1) from issued";
        let number: i64 = self.database.scalar(last, [])?;
        let number = number.saturating_add(1);
        if number >= integer(ISSUED_MAX as u64) {
            return Err(StoreError::IssuedFull);
        }
        let (id, value) = (Id::of(record.id.as_bytes()), wire::encode(record));
        let sql = "insert or replace into issued (number, id, value) values (?1, ?2, seal(?3))";
        self.database.execute(sql, params![number, id.0, value])?;
        record.place.zip(page).map_or(Ok(()), |(place, page)| self.give(place, page))
    }

    /// Marks a status entry as given.
    #[doc(hidden)]
    pub fn give(&mut self, place: Place, page: &Page) -> Result<(), StoreError> {
        self.database.write(|c| {
            c.prepare_cached("insert or replace into status_pages (number, value) values (?1, ?2)")?
                .execute(params![place.page, wire::encode(page)])?;
            c.prepare_cached("insert into status_places (page, place) values (?1, ?2)")?.execute(place.key())
        })?;
        if let Some(given) = self.given.get_mut(&place.page) {
            *given += 1;
        }
        Ok(())
    }

    /// Forgets the record of the credential with this id, and says whether there was one. Its place in the status lists stays given.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn forget(&self, id: &str) -> Result<bool, StoreError> {
        let (sql, id) = ("delete from issued where id = ?1", Id::of(id.as_bytes()));
        self.database.write(|c| Ok(c.prepare_cached(sql)?.execute([id.0])? > 0))
    }

    /// The record of the credential with this id.
    ///
    /// # Errors
    /// When the entry is damaged.
    pub fn get(&self, id: &str) -> Result<Option<IssuedRecord>, StoreError> {
        let (sql, id) = ("select unseal(value) from issued where id = ?1", Id::of(id.as_bytes()));
        self.database.record("issued", sql, [id.0])
    }

    /// At most `max` records from number `from` on, in the order in which they were issued, with their numbers.
    ///
    /// # Errors
    /// When an entry is damaged.
    pub fn records(&self, from: u64, max: usize) -> Result<Vec<(u64, IssuedRecord)>, StoreError> {
        let sql = "select number, unseal(value) from issued where number >= ?1 order by number limit ?2";
        self.database.numbered("issued", sql, [integer(from), integer(max as u64)])
    }

    /// A page by its number.
    ///
    /// # Errors
    /// When the entry is damaged.
    pub fn page(&self, number: u32) -> Result<Option<Page>, StoreError> {
        self.database.record("status_pages", "select value from status_pages where number = ?1", [number])
    }

    /// All pages, oldest first.
    ///
    /// # Errors
    /// When an entry is damaged.
    pub fn pages(&self) -> Result<Vec<(u32, Page)>, StoreError> {
        let sql = "select number, value from status_pages order by number";
        self.database.keyed("status_pages", sql, [])
    }

    /// How many places of a page were given.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn given(&mut self, page: u32) -> Result<u64, StoreError> {
        if let Some(given) = self.given.get(&page) {
            return Ok(*given);
        }
        let sql = "select count(*) from status_places where page = ?1";
        let count = self.database.scalar(sql, [page])?;
        self.given.insert(page, natural(count));
        Ok(natural(count))
    }

    /// The status of a place; `None` when it is not set.
    ///
    /// # Errors
    /// When the entry is damaged.
    pub fn mark(&self, purpose: &Purpose, place: Place) -> Result<Option<Mark>, StoreError> {
        let sql = "select unseal(value) from status_marks where purpose = ?1 and page = ?2 and place = ?3";
        self.database.record("status_marks", sql, params![purpose.name(), place.page, integer(place.index)])
    }

    /// Sets or, with `None`, resets the status of a place.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn set_mark(&self, purpose: &Purpose, place: Place, mark: Option<&Mark>) -> Result<(), StoreError> {
        if mark.is_some() {
            self.database.expedite();
        }
        let (name, index) = (purpose.name(), integer(place.index));
        let set =
            "insert or replace into status_marks (purpose, page, place, value) values (?1, ?2, ?3, seal(?4))";
        let clear = "delete from status_marks where purpose = ?1 and page = ?2 and place = ?3";
        match mark {
            Some(mark) => self.database.execute(set, params![name, place.page, index, wire::encode(mark)]),
            None => self.database.execute(clear, params![name, place.page, index]),
        }
    }

    /// The indices of a page at which a status is set.
    ///
    /// # Errors
    /// When an entry is damaged.
    pub fn marked(&self, purpose: &Purpose, page: u32) -> Result<Vec<u64>, StoreError> {
        let sql = "select place from status_marks where purpose = ?1 and page = ?2 order by place";
        let places: Vec<i64> = self.database.column(sql, params![purpose.name(), page])?;
        Ok(places.into_iter().map(natural).collect())
    }
}

/// Eight digits: short in a URL, and no other register has them by chance.
fn name_of_series(drawn: u64) -> String {
    format!("{:08x}", drawn & 0xffff_ffff)
}

impl Place {
    fn key(self) -> [i64; 2] {
        [self.page.into(), integer(self.index)]
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use std::collections::BTreeSet;

    use knackmesh_protocol::key::SecretKey;

    use super::{
        super::{Store, tests::open},
        *,
    };
    use crate::home::Home;

    fn page(base: &str) -> Page {
        let issuer = SecretKey::from_seed([1; 32]).did();
        Page { base: base.into(), issuer, algorithm: Algorithm::EdDsa, series: None }
    }

    fn record(id: &str, place: Option<Place>) -> IssuedRecord {
        IssuedRecord {
            id: id.into(),
            name: Some("Rust".into()),
            subject: None,
            issuer: "did:web:school.example".into(),
            format: Format::Jcs,
            algorithm: None,
            issued: Timestamp::EPOCH,
            valid_until: None,
            until_offset: Offset::UTC,
            place,
            text: None,
            registered: Registered::default(),
        }
    }

    /// Numbers that repeat, so that a free place must be looked for.
    fn draws() -> impl FnMut() -> Result<u64, StoreError> {
        let mut n = 0;
        move || {
            n += 1;
            Ok(n / 2)
        }
    }

    #[test]
    fn a_place_is_given_once_and_survives_reopening() {
        let dir = tempfile::tempdir().unwrap();
        let home = Home::find(Some(dir.path().to_owned())).unwrap();
        let mut given = BTreeSet::new();
        for opened in 0..3 {
            let mut store = Store::open(&home).unwrap();
            let mut draw = draws();
            for n in 0..20 {
                let place = store.issued.choose(&page("https://a"), &mut draw).unwrap();
                assert_eq!(place.page, 1);
                assert!(given.insert(place.index), "{place:?}");
                store
                    .issued
                    .put(&record(&format!("{opened} {n}"), Some(place)), Some(&page("https://a")))
                    .unwrap();
            }
            store.flush().unwrap();
        }
        let mut store = Store::open(&home).unwrap();
        assert_eq!(store.issued.given(1).unwrap(), 60);
        let records = store.issued.records(0, 100).unwrap();
        assert_eq!(records.len(), 60);
        assert_eq!(records[59].1.id, "2 19", "in the order in which they were issued");
        assert_eq!(store.issued.records(58, 100).unwrap().len(), 2);
        assert_eq!(store.issued.get("1 7").unwrap().unwrap().id, "1 7");
    }

    #[test]
    fn another_url_and_a_half_full_page_begin_a_new_page() {
        let (_dir, mut store) = open();
        let next = |store: &mut Store, base: &str| {
            let place = store.issued.choose(&page(base), draws()).unwrap();
            store.issued.put(&record(&format!("{base} {place:?}"), Some(place)), Some(&page(base))).unwrap();
            place.page
        };
        assert_eq!([next(&mut store, "https://a"), next(&mut store, "https://b")], [1, 2]);
        assert_eq!([next(&mut store, "https://a"), next(&mut store, "https://b")], [1, 2]);
        store.issued.given.insert(1, STATUS_ENTRIES_MIN / 2);
        assert_eq!([next(&mut store, "https://a"), next(&mut store, "https://a")], [3, 3]);
        assert_eq!(next(&mut store, "https://b"), 2);
    }

    #[test]
    fn marks_are_of_a_purpose_and_a_place() {
        let (_dir, store) = open();
        let place = |page, index| Place { page, index };
        let mark = Mark { at: Timestamp::EPOCH, reason: Some("left".into()) };
        for (purpose, at) in [
            (Purpose::Revocation, place(1, 5)),
            (Purpose::Revocation, place(1, 131_071)),
            (Purpose::Revocation, place(2, 6)),
            (Purpose::Suspension, place(1, 7)),
        ] {
            store.issued.set_mark(&purpose, at, Some(&mark)).unwrap();
        }
        assert_eq!(store.issued.marked(&Purpose::Revocation, 1).unwrap(), [5, 131_071]);
        assert_eq!(store.issued.marked(&Purpose::Suspension, 1).unwrap(), [7]);
        assert_eq!(store.issued.mark(&Purpose::Revocation, place(1, 5)).unwrap(), Some(mark));
        store.issued.set_mark(&Purpose::Revocation, place(1, 5), None).unwrap();
        assert_eq!(store.issued.marked(&Purpose::Revocation, 1).unwrap(), [131_071]);
    }

    #[test]
    fn a_later_record_of_the_same_id_takes_the_place_of_the_earlier() {
        let (_dir, mut store) = open();
        for name in ["one", "two", "one"] {
            store.issued.put(&record(name, None), None).unwrap();
        }
        let ids: Vec<_> = store.issued.records(0, 9).unwrap().into_iter().map(|(_, r)| r.id).collect();
        assert_eq!(ids, ["two", "one"]);
    }
}
