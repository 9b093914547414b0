//! What a home has issued: how each credential stands, and the status lists that say so to others.
//!
//! A status is durable before it is confirmed. It is published by whoever serves or exports the lists.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    credential::{
        Credential, Format, Signer,
        bitstring::Bitstring,
        copy::CopyLists,
        issuing, logged,
        status::{Publication, Purpose, StatusList},
        token_status,
    },
    did::{Document, Documents, method_of, web},
    id::Id,
    key::{Algorithm, Did},
    limits::{
        HOSTED_STATUS_LIST_BYTES_MAX, ISSUED_ROWS_MAX, STATUS_ENTRIES_MIN, STATUS_LIST_TTL_MS,
        STATUS_LIST_VALID_MS, STATUS_REASON_BYTES_MAX,
    },
    text::shown,
    time::Timestamp,
    wire,
};
use serde_json::Value;

use super::issuance::{is_p256_key, random_number, refusal};
use crate::{
    api::{
        Code, Error, Exit, IssuedPage, IssuedRow, PublishedList, Standing, StatusListRow, StatusOrder,
        StatusRow,
        issuer::{copy_purpose, report::StatusChange, roll::RollAction, token_purpose},
        workspace::Concerned,
    },
    clock::{LocalTime, now},
    open_home::OpenHome,
    store::{
        IssuedRecord, Mark, Page, Place,
        events::{EventData, EventKind},
        pickups::Stage,
        records::{self, Key},
    },
};

/// What a credential with a status can be: each has a list of its own.
pub(crate) const PURPOSES: [Purpose; 2] = [Purpose::Revocation, Purpose::Suspension];

#[knackmesh_macros::operations]
impl OpenHome {
    #[operation(name = ListIssued, Computer, role = Issuer)]
    pub(crate) fn issued(&self, from: u64) -> Result<IssuedPage, Error> {
        let records = self.store.issued.records(from, ISSUED_ROWS_MAX)?;
        let full = records.len() == ISSUED_ROWS_MAX;
        let next = records.last().filter(|_| full).map(|(number, _)| number + 1);
        let rows = records.into_iter().map(|(_, record)| self.row(record)).collect::<Result<_, _>>()?;
        Ok(IssuedPage { rows, next })
    }

    /// Credentials that were issued without a pickup, newest first. `next` is the `before` of the following page.
    ///
    /// Reads no more of the register than the page needs.
    #[operation(name = ListIssuedDirectly, Computer, role = Issuer)]
    pub(crate) fn issued_directly(
        &self,
        text: String,
        before: Option<u64>,
        most: usize,
    ) -> Result<IssuedPage, Error> {
        let (most, mut rows) = (most.clamp(1, ISSUED_ROWS_MAX), Vec::new());
        let mut before = before.unwrap_or(u64::MAX);
        loop {
            let records = self.store.pickups().issued_directly(before, most as u64 + 1)?;
            if records.is_empty() {
                return Ok(IssuedPage { rows, next: None });
            }
            for (number, record) in records {
                let about = [
                    Some(record.id.as_str()),
                    record.name.as_deref(),
                    record.subject.as_ref().map(Did::as_str),
                ];
                if record.registered.mentions(about, &text) {
                    if rows.len() == most {
                        return Ok(IssuedPage { rows, next: Some(before) });
                    }
                    let oversight = self.oversight_of_direct(&record)?;
                    rows.push(IssuedRow { oversight, ..self.row(record)? });
                }
                before = number;
            }
        }
    }

    /// Revokes, suspends or reinstates. What is revoked stays so.
    #[operation(tuple, Computer, role = Issuer)]
    pub(crate) fn set_status(&mut self, order: StatusOrder) -> Result<StatusChange, Error> {
        let issued = &self.store.issued;
        let Some(record) = issued.get(&order.id)? else {
            let message = format!("this home has issued no credential with the id {}", order.id);
            return Err(
                Error::new(Exit::Failed, message, "see `knack issuer list`").with_code(Code::NOT_ISSUED)
            );
        };
        let Some(place) = record.place else {
            let message = "it was issued without a status, so nobody would learn of it";
            return Err(Error::new(
                Exit::Refused,
                message,
                "join a hub, or set `issuer.status_url`, before you issue credentials that you may need to revoke",
            )
            .with_code(Code::NO_STATUS));
        };
        if !PURPOSES.contains(&order.purpose) {
            let message = format!("its status does not cover {}", order.purpose);
            return Err(Error::new(Exit::Refused, message, "it can be revoked or suspended"));
        }
        if order.reason.as_ref().is_some_and(|reason| reason.len() > STATUS_REASON_BYTES_MAX) {
            let message = format!("the reason is over {STATUS_REASON_BYTES_MAX} bytes");
            return Err(Error::new(Exit::Usage, message, "shorten it"));
        }
        let revoked = issued.mark(&Purpose::Revocation, place)?;
        if let Some(mark) = revoked.filter(|_| order.purpose != Purpose::Revocation || !order.set) {
            let message =
                format!("it was revoked on {}, and revocation is permanent", mark.at.to_rfc3339_seconds());
            return Err(Error::new(Exit::Refused, message, "issue a new credential"));
        }
        let changed = issued.mark(&order.purpose, place)?.is_some() != order.set;
        let reason = order.reason.as_deref();
        if order.purpose == Purpose::Suspension {
            // Also without a change: a person takes over the roll's suspension.
            let action = if order.set { RollAction::Suspend } else { RollAction::Reinstate };
            self.admit_status_change(&record, action, reason)?;
            self.note_suspension_by_hand(&record.id, order.set)?;
        } else if changed {
            self.admit_status_change(&record, RollAction::Revoke, reason)?;
        }
        if changed {
            let mark = order.set.then(|| Mark { at: now(), reason: order.reason });
            issued.set_mark(&order.purpose, place, mark.as_ref())?;
            if let Some(pickup) = self.store.pickups().of_credential(&record.id)? {
                self.mark_check_links(&pickup, &order.purpose, mark.as_ref())?;
                self.notify_of_mark(&pickup, &order.purpose, order.set)?;
            }
            if order.purpose == Purpose::Revocation {
                self.enter_revocation(&record.id)?;
                self.record_revocation_event(&record.id)?;
                self.store.pickups().credential_revoked(&record.id)?;
            }
            self.status_changed(&record)?;
            self.log_as(match (order.purpose == Purpose::Revocation, order.set) {
                (true, _) => "certificate-revoked",
                (false, true) => "certificate-suspended",
                (false, false) => "certificate-reinstated",
            });
            let pickup = self.store.pickups().of_credential(&record.id)?;
            self.concerns(pickup.map_or_else(
                || Concerned::Holder(record.id.clone()),
                |one| Concerned::Recipient(one.number),
            ));
            self.store.flush()?;
        }
        let row = self.row(record)?;
        let list = row.status.iter().find(|status| status.purpose == order.purpose);
        let list = list.map(|status| status.list.clone()).unwrap_or_default();
        Ok(StatusChange { changed, row, list })
    }

    fn record_revocation_event(&self, id: &str) -> Result<(), Error> {
        let data = match self.store.pickups().of_credential(id)? {
            // `revoke_pickup` has recorded it.
            Some(pickup) if pickup.stage == Stage::Revoked => return Ok(()),
            Some(pickup) => EventData::of_pickup(pickup.number),
            None => EventData { credential: Some(id.to_owned()), ..EventData::default() },
        };
        Ok(self.store.record_event(EventKind::CertificateRevoked, data)?)
    }

    /// The URL of an issued credential's revocation list.
    #[operation(name = GetStatusUrl, Computer)]
    pub(crate) fn status_url_of(&self, id: &str) -> Result<Option<String>, Error> {
        let row = self.store.issued.get(id)?.map(|record| self.row(record)).transpose()?;
        Ok(row.and_then(|row| row.status.into_iter().next()).map(|status| status.list))
    }

    /// `name` is the last part of the list's URL.
    #[operation(name = SignStatusList, Computer, role = Staff)]
    pub(crate) fn status_list(&mut self, name: &str, format: Format) -> Result<String, Error> {
        for (number, page, purpose) in self.lists_of_every_kind(|_, _| true)? {
            if name_of(&purpose, number, &page) == name {
                let list = self.sign_list(number, &page, &purpose, format)?;
                return match list.outdated {
                    true => Err(Error::new(
                        Exit::Refused,
                        format!(
                            "{name} may lack revocations made after the backup from which this home was restored"
                        ),
                        "read the published one first: `knack issuer status-list export --out DIR --from DIR|URL`",
                    ).with_code(Code::STATUS_OUTDATED)),
                    false => Ok(list.text),
                };
            }
        }
        Err(Error::new(
            Exit::Failed,
            format!("this home has no status list {}", shown(name)),
            "see `knack issuer status-list export`",
        )
        .with_code(Code::STATUS_LIST_UNKNOWN))
    }

    /// Revocations in `published` that the home does not know of are taken over first.
    ///
    /// Every bitstring list. What is published now is read before.
    #[operation(name = SignStatusLists, Computer, role = Staff)]
    pub(crate) fn all_status_lists(
        &mut self,
        format: Format,
        published: &[PublishedList],
    ) -> Result<Vec<StatusListRow>, Error> {
        self.catch_up(published)?;
        let lists = self.status_lists()?.into_iter();
        let rows = lists.map(|(number, page, purpose)| self.sign_list(number, &page, &purpose, format));
        rows.collect()
    }

    /// Apart from `SignStatusLists`, whose callers read every row as a bitstring list.
    #[operation(name = ListTokenStatusLists, Computer, role = Staff)]
    pub(crate) fn token_status_lists(&mut self) -> Result<Vec<StatusListRow>, Error> {
        let tokens: BTreeSet<u32> = self.store.get(records::TOKEN_PAGES)?.unwrap_or_default();
        let copies: BTreeSet<u32> = self.store.get(records::COPY_PAGES)?.unwrap_or_default();
        let is_named = |page, purpose: &Purpose| {
            if *purpose == copy_purpose() { &copies } else { &tokens }.contains(&page)
        };
        let mut lists = self.lists_of_every_kind(is_named)?;
        lists.retain(|(.., purpose)| !PURPOSES.contains(purpose));
        lists
            .into_iter()
            .map(|(number, page, purpose)| self.sign_list(number, &page, &purpose, Format::Jcs))
            .collect()
    }

    /// The first list in a hub's folder that the hub lacks, signed, with a digest of what it says. Those that cannot be signed
    /// are added to `outdated` by name and URL.
    pub(crate) fn next_hosted_list(
        &mut self,
        folders: &[String],
        is_current: impl Fn(&str, Id) -> bool,
        outdated: &mut Vec<(String, String)>,
    ) -> Result<Option<(Id, StatusListRow)>, Error> {
        let tokens: BTreeSet<u32> = self.store.get(records::TOKEN_PAGES)?.unwrap_or_default();
        // A restored home cannot know which pages have copies.
        let is_hosted = |page, purpose: &Purpose| *purpose == copy_purpose() || tokens.contains(&page);
        for (number, page, purpose) in self.lists_of_every_kind(is_hosted)? {
            if !folders.iter().any(|folder| page.base.ends_with(folder)) {
                continue;
            }
            let (name, issued) = (name_of(&purpose, number, &page), &self.store.issued);
            let marks =
                [issued.marked(&Purpose::Revocation, number)?, issued.marked(&Purpose::Suspension, number)?];
            let digest = Id::of(&wire::encode(&marks));
            if issued.outdated()?.contains(&number) {
                outdated.push((name.clone(), format!("{}/{name}", page.base)));
            } else if !is_current(&name, digest) {
                let valid_ms = self.hosted_list_valid_ms()?;
                let list = self.sign_list_for(valid_ms, (number, &page, &purpose), Format::Rdfc)?;
                // The hub's refusal would hold up every other upload.
                if purpose != copy_purpose() || list.text.len() <= HOSTED_STATUS_LIST_BYTES_MAX {
                    return Ok(Some((digest, list)));
                }
            }
        }
        Ok(None)
    }

    /// Records the URLs of exported status lists, and returns all that were ever exported.
    #[operation(Computer, role = Issuer)]
    pub(crate) fn exported_lists(&self, add: Vec<String>) -> Result<BTreeSet<String>, Error> {
        let mut urls: BTreeSet<String> = self.store.get(records::STATUS_EXPORTED)?.unwrap_or_default();
        if add.iter().any(|url| !urls.contains(url)) {
            urls.extend(add);
            self.store.put(records::STATUS_EXPORTED, &urls)?;
        }
        Ok(urls)
    }

    pub(super) fn note_token_list(&self, page: u32) -> Result<(), Error> {
        self.note_page(records::TOKEN_PAGES, page)
    }

    pub(super) fn note_copy_list(&self, page: u32) -> Result<(), Error> {
        self.note_page(records::COPY_PAGES, page)
    }

    fn note_page(&self, setting: Key<BTreeSet<u32>>, page: u32) -> Result<(), Error> {
        let mut pages: BTreeSet<u32> = self.store.get(setting)?.unwrap_or_default();
        if pages.insert(page) {
            self.store.put(setting, &pages)?;
        }
        Ok(())
    }

    /// The bitstring lists.
    fn status_lists(&self) -> Result<Vec<(u32, Page, Purpose)>, Error> {
        self.lists_of_every_kind(|_, _| false)
    }

    /// The bitstring lists, and the Token Status Lists that are chosen by page and purpose.
    fn lists_of_every_kind(
        &self,
        is_chosen: impl Fn(u32, &Purpose) -> bool,
    ) -> Result<Vec<(u32, Page, Purpose)>, Error> {
        let of_page = |(number, page): (u32, Page)| {
            let tokens = [token_purpose(), copy_purpose()].map(|one| is_chosen(number, &one).then_some(one));
            let purposes = PURPOSES.into_iter().chain(tokens.into_iter().flatten());
            purposes.map(move |purpose| (number, page.clone(), purpose))
        };
        Ok(self.store.issued.pages()?.into_iter().flat_map(of_page).collect())
    }

    /// The list as it is now, signed by the issuer of the credentials in it. An outdated one is not signed.
    fn sign_list(
        &mut self,
        number: u32,
        page: &Page,
        purpose: &Purpose,
        format: Format,
    ) -> Result<StatusListRow, Error> {
        self.sign_list_for(STATUS_LIST_VALID_MS, (number, page, purpose), format)
    }

    fn sign_list_for(
        &mut self,
        valid_ms: u64,
        (number, page, purpose): (u32, &Page, &Purpose),
        format: Format,
    ) -> Result<StatusListRow, Error> {
        let settings = self.home.config()?.issuer;
        let issued = &mut self.store.issued;
        let is_token = !PURPOSES.contains(purpose);
        let (marked, suspended) = match is_token {
            true => {
                (issued.marked(&Purpose::Revocation, number)?, issued.marked(&Purpose::Suspension, number)?)
            }
            false => (issued.marked(purpose, number)?, Vec::new()),
        };
        let credentials = issued.given(number)?;
        let outdated = issued.outdated()?.contains(&number);
        // A list of the future would outrank those of the corrected clock.
        let (name, at) = (name_of(purpose, number, page), now().minus_ms(self.home.hub_clock_ahead_ms()));
        let url = format!("{}/{name}", page.base);
        let text = if outdated {
            String::new()
        } else if is_token {
            let signer = self.signer(&settings, Some(&page.issuer), page.algorithm)?;
            let (lists, period) = (CopyLists::of(self.first_root()), [at, at.plus_ms(valid_ms)]);
            match *purpose == copy_purpose() {
                true => lists.sign(&url, [&marked, &suspended], &signer, period),
                false => token_status::sign(&url, &marked, &suspended, &signer, at),
            }
            .ok_or_else(|| damaged("a status is outside its list"))?
        } else {
            let mut bits = Bitstring::new(STATUS_ENTRIES_MIN, 1).map_err(damaged)?;
            for index in &marked {
                bits.set(*index, 1).map_err(damaged)?;
            }
            let signer = self.signer(&settings, Some(&page.issuer), page.algorithm)?;
            let list = Publication {
                url: &url,
                issuer: &page.issuer,
                purpose,
                bits: &bits,
                valid_from: at,
                valid_until: Some(at.plus_ms(valid_ms)),
                ttl_ms: Some(STATUS_LIST_TTL_MS),
            };
            let mut document = list.document();
            logged::name(&mut document, self.named_log()?.as_ref());
            issuing::sign(document, format, &signer, at).map_err(refusal)?.text().to_owned()
        };
        let set = marked.iter().chain(&suspended).collect::<BTreeSet<_>>().len() as u64;
        Ok(StatusListRow { name, url, purpose: purpose.clone(), credentials, set, text, outdated })
    }

    /// Takes over what is published and not known here. A revocation is for good, so one that is published always counts; what else
    /// is published counts for a page that is older than it.
    fn catch_up(&mut self, published: &[PublishedList]) -> Result<(), Error> {
        let (outdated, restored) = (self.store.issued.outdated()?, self.store.restored()?);
        let mut read: BTreeMap<u32, usize> = BTreeMap::new();
        let mut is_behind = false;
        for (number, page, purpose) in self.status_lists()? {
            let url = format!("{}/{}", page.base, name_of(&purpose, number, &page));
            let Some(list) = published.iter().find(|list| list.url == url) else { continue };
            *read.entry(number).or_default() += 1;
            let Some(text) = &list.text else { continue };
            let (bits, signed) = self.own_list(text, &url, &page)?;
            let issued = &self.store.issued;
            let known = issued.marked(&purpose, number)?;
            let is_older = outdated.contains(&number);
            for index in
                (0..bits.entries().min(STATUS_ENTRIES_MIN)).filter(|index| bits.get(*index) == Some(1))
            {
                if known.binary_search(&index).is_err() && (is_older || purpose == Purpose::Revocation) {
                    is_behind |= !is_older;
                    let reason = Some("read from the published list".to_owned());
                    issued.set_mark(
                        &purpose,
                        Place { page: number, index },
                        Some(&Mark { at: now(), reason }),
                    )?;
                }
            }
            for index in known.into_iter().filter(|index| is_older && bits.get(*index) == Some(0)) {
                let place = Place { page: number, index };
                let mark = issued.mark(&purpose, place)?;
                // What was suspended in the backup and reinstated since; not what was suspended after the list was signed
                // or the home restored.
                let is_before = mark
                    .zip(restored)
                    .is_some_and(|(mark, restored)| mark.at < restored.at && Some(mark.at) < signed);
                if is_before && purpose != Purpose::Revocation {
                    issued.set_mark(&purpose, place, None)?;
                }
            }
        }
        for (number, _) in read.into_iter().filter(|(_, lists)| *lists == PURPOSES.len()) {
            self.store.issued.caught_up(number)?;
        }
        if is_behind {
            // A copy of the home was put back by hand, so places may have been given since that it does not know of.
            let draw = random_number()?;
            self.store.issued.begin_series(draw)?;
        }
        if !outdated.is_empty() {
            // Teams could not be told of a revocation while its list was outdated.
            self.conclude_all()?;
        }
        Ok(())
    }

    /// The bits of a list that this home signed, and when it did.
    fn own_list(&self, text: &str, url: &str, page: &Page) -> Result<(Bitstring, Option<Timestamp>), Error> {
        let refuse = |why: &str| {
            let hint = "set another `status_url` under [issuer] in config.toml, and export to its folder; that list stays as it is";
            Error::new(Exit::Refused, format!("the list published as {url} is not this home's: {why}"), hint)
        };
        let settings = self.home.config()?.issuer;
        let signer = self.signer(&settings, Some(&page.issuer), page.algorithm)?;
        StatusList::verify(text, None, &own_documents(&signer)?).map_err(|e| refuse(&e.to_string()))?;
        let credential = Credential::parse(text).map_err(|e| refuse(&e.to_string()))?;
        if credential.issuer_did() != Some(&page.issuer) {
            return Err(refuse(&format!("{} signed it", shown(credential.issuer()))));
        }
        let encoded =
            credential.statements().get("credentialSubject").and_then(|subject| subject.get("encodedList"));
        let encoded = encoded.and_then(Value::as_str).ok_or_else(|| refuse("it has no list"))?;
        Ok((Bitstring::decode(encoded, 1).map_err(|e| refuse(&e.to_string()))?, credential.valid_from()))
    }

    pub(super) fn row(&self, record: IssuedRecord) -> Result<IssuedRow, Error> {
        let issued = &self.store.issued;
        let mut status = Vec::new();
        let is_p256 = record.algorithm.is_none() && is_p256_key(&record.issuer);
        let mut algorithm =
            record.algorithm.unwrap_or(if is_p256 { Algorithm::Es256 } else { Algorithm::EdDsa });
        if let Some(place) = record.place {
            let page = issued.page(place.page)?.ok_or_else(no_page)?;
            algorithm = page.algorithm;
            for purpose in PURPOSES {
                let mark = issued.mark(&purpose, place)?;
                status.push(StatusRow {
                    list: format!("{}/{}", page.base, name_of(&purpose, place.page, &page)),
                    index: place.index,
                    set: mark.is_some(),
                    since: mark.as_ref().map(|mark| mark.at),
                    reason: mark.and_then(|mark| mark.reason),
                    purpose,
                });
            }
        }
        let set = |purpose: Purpose| status.iter().any(|s: &StatusRow| s.set && s.purpose == purpose);
        Ok(IssuedRow {
            standing: match () {
                () if status.is_empty() => Standing::NoStatus,
                () if set(Purpose::Revocation) => Standing::Revoked,
                () if set(Purpose::Suspension) => Standing::Suspended,
                () => Standing::Good,
            },
            id: record.id,
            name: record.name,
            subject: record.subject.map(String::from),
            issuer: record.issuer,
            format: record.format.name_with(algorithm).to_owned(),
            issued: record.issued,
            valid_until: record.valid_until.map(|until| LocalTime::new(until, record.until_offset)),
            registered: record.registered,
            oversight: None,
            status,
        })
    }
}

/// What verifies a home's own signatures. A did:web is known by the key with which the home signs for it, and by no other.
pub(super) fn own_documents(signer: &Signer) -> Result<Documents, Error> {
    let (did, key, mut documents) = (signer.controller(), signer.key().public(), Documents::new());
    if let Ok(document) = web::document(did, std::slice::from_ref(&key), &[]) {
        let quoted = |method: &str| Value::from(method).to_string();
        let text = Value::Object(document)
            .to_string()
            .replace(&quoted(&method_of(did, &key)), &quoted(signer.method()));
        let unusable = |why: String| {
            Error::new(Exit::Failed, why, "check `did` and `key` under [issuer] in config.toml")
        };
        let document = Document::read(&text, did).map_err(|e| unusable(e.to_string()))?;
        documents.insert(document, now()).map_err(|e| unusable(e.to_string()))?;
    }
    Ok(documents)
}

/// The name of a page's list, the last part of its URL.
pub(crate) fn name_of(purpose: &Purpose, number: u32, page: &Page) -> String {
    match &page.series {
        Some(series) => format!("{purpose}-{series}-{number}"),
        None => format!("{purpose}-{number}"),
    }
}

fn no_page() -> Error {
    damaged("a page of status lists is missing")
}

fn damaged(what: impl ToString) -> Error {
    Error::new(
        Exit::Failed,
        what.to_string(),
        "restore a backup into another folder: `knack --home DIR node restore FILE`",
    )
}
