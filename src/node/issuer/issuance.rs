//! A home as an issuer: it signs, remembers what it signed, and says what of it holds no longer.
//!
//! A credential and its place in the status lists are durable before the credential leaves.

mod endorsement;
pub(crate) mod recertification;
#[cfg(test)]
mod tests;

use knackmesh_protocol::{
    credential::{
        Credential, Format, IssuanceError, Signer, issuing, logged,
        open_badge::{AlignedSkill, Issuance, nonce_once},
        status::{Purpose, StatusEntry},
        token_status::Reference,
    },
    key::{Algorithm, Did, SecretKey, SigningKey},
    limits::{ALIGNMENTS_MAX, ISSUE_AT_ONCE_MAX, ISSUED_ID_BYTES_MAX, STATUS_URL_BYTES_MAX},
    skill::SkillId,
    time::{Offsets, Timestamp},
    vocabulary::licence,
};
use serde_json::{Map, Value, json};

use super::register::{PURPOSES, name_of};
use crate::{
    api::{
        Code, Error, Exit, IssueOrder, Issued, SignOrder,
        issuer::{batch::Rejection, token_purpose},
        share::{REFERENCE_TYPE, WorkEvidence},
        workspace::Concerned,
    },
    clock::{LocalTime, now, zone},
    home::{HomeError, IssuerSettings},
    open_home::{OpenHome, random_id},
    settings,
    store::{IssuedRecord, Page, Place, Registered, pickups::PickupRecord},
};

/// Gives the type of work evidence an IRI, which a signature over RDF needs.
const CONTEXT_UNDEFINED_TERMS: &str = "https://www.w3.org/ns/credentials/undefined-terms/v2";

/// What a credential is issued with besides its content.
struct Terms {
    signer: Signer,
    format: Format,
    at: Timestamp,
    place: Option<(Place, Page)>,
}

/// How a credential goes to another's wallet.
pub(super) struct ToWallet {
    /// Its status lists are below this URL instead of the configured one.
    pub status_url: String,
    /// The `kid` of the wallet's key proof.
    pub kid: Option<String>,
}

/// What a pickup adds to an order.
#[derive(Default)]
pub(super) struct Extras {
    /// Its status lists are below this URL instead of the configured one.
    pub status_url: Option<String>,
    /// The first and the last day, if it is an employment reference.
    pub employment: Option<(Timestamp, Option<Timestamp>)>,
    pub hours: Option<f64>,
    pub evidence: Vec<WorkEvidence>,
    /// The end of a check link's document whose certificate has none.
    pub roll_end: Option<LocalTime>,
}

impl Extras {
    pub fn of(record: &PickupRecord, status_url: Option<String>) -> Extras {
        Extras {
            status_url,
            employment: record.employment,
            hours: record.hours(),
            evidence: record
                .evidence
                .iter()
                .map(|(skill, counts, passages)| WorkEvidence::new(skill, counts, passages.clone()))
                .collect(),
            roll_end: None,
        }
    }
}

/// The title in `credential:TITLE`.
pub(super) fn credential_title(name: &str) -> Option<&str> {
    Some(name.strip_prefix("credential:")?.trim().trim_matches('"'))
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// The output is the credential's text.
    #[operation(name = IssueCredential, tuple, Computer, role = Issuer)]
    pub(crate) fn issue(&mut self, order: &IssueOrder) -> Result<String, Error> {
        self.require_trusted_clock()?;
        let issued = self.issue_one(order, false)?;
        self.store.flush()?;
        Ok(issued.text)
    }

    /// Checks each order, and issues nothing.
    #[operation(Computer, role = Issuer)]
    pub(crate) fn check_badges(
        &mut self,
        orders: &[IssueOrder],
    ) -> Result<Vec<Result<Issued, Rejection>>, Error> {
        let checked = self.issue_each(orders, true)?;
        let rejection = |order: &IssueOrder, error| {
            let of_skill = |name: &String| {
                Some(Rejection { error: self.named_skill(name).err()?, skill: Some(name.clone()) })
            };
            order.skills.iter().find_map(of_skill).unwrap_or(Rejection { error, skill: None })
        };
        Ok(checked
            .into_iter()
            .zip(orders)
            .map(|(one, order)| one.map_err(|error| rejection(order, error)))
            .collect())
    }

    /// Signs at most [`knackmesh_protocol::limits::ISSUE_AT_ONCE_MAX`], or with `dry` only checks them.
    #[operation(name = IssueMany, Computer, role = Issuer)]
    pub(crate) fn issue_each(
        &mut self,
        orders: &[IssueOrder],
        dry: bool,
    ) -> Result<Vec<Result<Issued, Error>>, Error> {
        self.require_trusted_clock()?;
        if orders.len() > ISSUE_AT_ONCE_MAX {
            let message = format!("more than {ISSUE_AT_ONCE_MAX} credentials at once");
            return Err(Error::new(Exit::Usage, message, "ask for them in several commands"));
        }
        let mut issued: Vec<_> = orders.iter().map(|order| self.issue_one(order, dry)).collect();
        if orders.len() > 1 {
            issued.iter_mut().flatten().for_each(|one| one.unsigned = None);
        }
        self.store.flush()?;
        Ok(issued)
    }

    /// Signs an achievement credential and keeps its record, which the caller makes durable.
    pub(super) fn issue_one(&mut self, order: &IssueOrder, dry: bool) -> Result<Issued, Error> {
        let issued = self.issue_checked(order, (dry, true), &Extras::default(), None)?;
        if !dry && !issued.before {
            self.log_as("issued");
            self.concerns(Concerned::Holder(issued.id.clone()));
        }
        Ok(issued)
    }

    /// The same, for a wallet if one is given. A pickup that passed its trial can be collected, whoever may issue its licence now.
    pub(super) fn issue_listed_at(
        &mut self,
        order: &IssueOrder,
        dry: bool,
        extras: &Extras,
        wallet: Option<ToWallet>,
    ) -> Result<Issued, Error> {
        self.issue_checked(order, (dry, dry), extras, wallet)
    }

    fn issue_checked(
        &mut self,
        order: &IssueOrder,
        (dry, is_new): (bool, bool),
        extras: &Extras,
        wallet: Option<ToWallet>,
    ) -> Result<Issued, Error> {
        let mut settings = self.home.config()?.issuer;
        let status_url = wallet.as_ref().map(|wallet| wallet.status_url.clone());
        // A status cannot be added later, so every credential for another gets one where its lists have a place.
        let is_own = order.to == Some(self.identity.root.did());
        let served =
            if order.status || is_own { None } else { self.share_site()?.ok().map(|site| site.status_url) };
        let has_status = order.status || served.is_some() || (!is_own && settings.status_url.is_some());
        settings.status_url = status_url.or(extras.status_url.clone()).or(served).or(settings.status_url);
        let algorithm = order.algorithm.unwrap_or(Algorithm::EdDsa);
        let terms = self.terms(&settings, algorithm, order.format, has_status)?;
        let mut issuance = self.issuance(order, &settings, &terms)?;
        for name in order.known_as.iter().chain(&order.once) {
            issuance.nonce = nonce_once(self.first_root(), name);
            if let Some(record) = self.store.issued.get(&issuance.id())? {
                return self.issued_before(record);
            }
        }
        let credential = self.sign_issuance(order, &issuance, extras, &terms, wallet.as_ref())?;
        if is_new {
            self.require_authority(&credential, extras.employment.is_some())?;
        }
        let id = id_of(&credential);
        if dry {
            let mut unsigned = credential.document().clone();
            unsigned.shift_remove("proof");
            let unsigned = Some(unsigned);
            return Ok(Issued { id, text: String::new(), before: false, revoked: false, unsigned });
        }
        if is_new {
            self.admit_direct_issue(&credential)?;
        }
        self.keep(&credential, &terms, order.once.is_some(), &order.registered)?;
        self.enter(credential.id(), order.file.as_deref())?;
        let text = credential.text().to_owned();
        Ok(Issued { id, text, before: false, revoked: false, unsigned: None })
    }

    fn sign_issuance(
        &self,
        order: &IssueOrder,
        issuance: &Issuance,
        extras: &Extras,
        terms: &Terms,
        wallet: Option<&ToWallet>,
    ) -> Result<Credential, Error> {
        let log = self.named_log()?;
        let address = order.email.as_ref().filter(|_| order.to.is_none());
        let document = address.map(|address| issuance.document_to_address(address));
        let is_document = terms.format != Format::SdJwt && issuance.skills.len() <= ALIGNMENTS_MAX;
        if !is_document && !extras.evidence.is_empty() {
            let message =
                "work evidence is not issued as an SD-JWT, which would pass for an ordinary certificate";
            return Err(Error::new(Exit::Usage, message, "choose an Open Badge"));
        }
        let credential = match document.or_else(|| is_document.then(|| issuance.document())) {
            Some(document) => {
                issuing::sign(self.completed(document, extras)?, terms.format, &terms.signer, terms.at)
            }
            None => {
                let status = terms.place.as_ref().map(|(place, page)| {
                    Reference::new(
                        format!("{}/{}", page.base, name_of(&token_purpose(), place.page, page)),
                        place.index,
                    )
                });
                let (log, status, Terms { signer, format, at, .. }) = (log.as_ref(), status.as_ref(), terms);
                match wallet {
                    Some(wallet) => {
                        issuance.sign_for_wallet(wallet.kid.as_deref(), log, status, signer, *format, *at)
                    }
                    None => issuance.sign_listed(log, status, signer, *format, *at),
                }
            }
        };
        credential.map_err(refusal)
    }

    /// Signs a new version of `old` under the same `id`, which takes its place in the register. With `keeps_status` both have
    /// one status index.
    pub(super) fn issue_version(
        &mut self,
        order: &IssueOrder,
        extras: &Extras,
        old: &IssuedRecord,
        keeps_status: bool,
    ) -> Result<(), Error> {
        let (mut settings, status) = (self.home.config()?.issuer, self.with_page(old.place)?);
        settings.did = old.issuer.parse().ok();
        settings.status_url =
            status.as_ref().map(|(_, page)| self.current_status_url(page.base.clone())).transpose()?;
        let algorithm = order.algorithm.unwrap_or(Algorithm::EdDsa);
        let mut terms = self.terms(&settings, algorithm, old.format, status.is_some() && !keeps_status)?;
        let new_page = terms.place.as_ref().map(|(_, page)| page.clone());
        terms.place = terms.place.or(status);
        let mut issuance = self.issuance(order, &settings, &terms)?;
        issuance.nonce = nonce_once(self.first_root(), order.once.as_deref().unwrap_or_default());
        let credential = self.sign_issuance(order, &issuance, extras, &terms, None)?;
        self.keep_at(&credential, &terms, true, &order.registered, new_page.as_ref())?;
        self.enter(credential.id(), None)?;
        Ok(())
    }

    fn with_page(&self, place: Option<Place>) -> Result<Option<(Place, Page)>, Error> {
        Ok(place.zip(place.map(|place| self.store.issued.page(place.page)).transpose()?.flatten()))
    }

    /// Signs the credential of a check link, which names a person instead of a DID. It has a status, and no record in the register.
    /// It gets the status index `kept`, if that is in a list of the present signer and site.
    pub(super) fn issue_to_name(
        &mut self,
        order: &IssueOrder,
        extras: &Extras,
        number: &str,
        kept: Option<Place>,
    ) -> Result<(String, Place), Error> {
        let settings = IssuerSettings { status_url: extras.status_url.clone(), ..self.home.config()?.issuer };
        let mut terms = self.terms(&settings, Algorithm::EdDsa, Format::Rdfc, true)?;
        let is_present = |(_, page): &(Place, Page)| {
            page.issuer == *terms.signer.controller() && Some(&page.base) == extras.status_url.as_ref()
        };
        terms.place = self.with_page(kept)?.filter(is_present).or(terms.place);
        let order = &IssueOrder { valid_until: order.valid_until.or(extras.roll_end), ..order.clone() };
        let issuance = self.issuance(order, &settings, &terms)?;
        let mut document = self.completed(issuance.document(), extras)?;
        if let Some(Value::Object(subject)) = document.get_mut("credentialSubject") {
            let name = &order.registered.name;
            let identity = json!({"type": "IdentityObject", "hashed": false, "identityHash": name, "identityType": "name"});
            subject.shift_remove("id");
            subject
                .extend([("identifier".into(), json!([identity])), ("licenseNumber".into(), json!(number))]);
        }
        let credential = issuing::sign(document, terms.format, &terms.signer, terms.at).map_err(refusal)?;
        let (place, page) =
            terms.place.ok_or_else(|| Error::new(Exit::Failed, "no status was chosen", "report this"))?;
        if kept != Some(place) {
            self.store.issued.give(place, &page)?;
        }
        self.enter(credential.id(), None)?;
        Ok((credential.text().to_owned(), place))
    }

    /// Adds the issuer's log and website, the period of a reference, the hours, and work evidence.
    fn completed(
        &self,
        mut document: Map<String, Value>,
        extras: &Extras,
    ) -> Result<Map<String, Value>, Error> {
        logged::name(&mut document, self.named_log()?.as_ref());
        let website =
            self.read_organisation(false)?.map(|profile| profile.website).filter(|url| !url.is_empty());
        if let (Some(issuer), Some(website)) = (document.get_mut("issuer"), website) {
            issuer["url"] = json!(website);
        }
        if let (Some(subject), Some((from, until))) =
            (document.get_mut("credentialSubject"), extras.employment)
        {
            subject["achievement"]["achievementType"] = json!(REFERENCE_TYPE);
            subject["role"] = subject["achievement"]["name"].clone();
            subject["activityStartDate"] = json!(from.to_rfc3339_seconds());
            if let Some(until) = until {
                subject["activityEndDate"] = json!(until.to_rfc3339_seconds());
            }
        }
        if let (Some(subject), Some(hours)) = (document.get_mut("credentialSubject"), extras.hours) {
            // Whole hours are written without a fraction.
            subject["creditsEarned"] = hours.to_string().parse().unwrap_or_default();
        }
        if !extras.evidence.is_empty() {
            WorkEvidence::add_all(&extras.evidence, &mut document);
            if let Some(Value::Array(contexts)) = document.get_mut("@context") {
                contexts.push(json!(CONTEXT_UNDEFINED_TERMS));
            }
        }
        Ok(document)
    }

    fn issued_before(&self, record: IssuedRecord) -> Result<Issued, Error> {
        let mark = record.place.map(|place| self.store.issued.mark(&Purpose::Revocation, place));
        let revoked = mark.transpose()?.flatten().is_some();
        let text = record.text.unwrap_or_default();
        Ok(Issued { id: record.id, text, before: true, revoked, unsigned: None })
    }

    /// Signs any document. One that names another issuer is refused.
    #[operation(name = SignDocument, tuple, Computer)]
    pub(crate) fn sign(&mut self, order: SignOrder) -> Result<String, Error> {
        self.sign_document(order, false)
    }

    /// The same; `with_text`, the register keeps the credential too.
    pub(super) fn sign_document(&mut self, order: SignOrder, with_text: bool) -> Result<String, Error> {
        let mut settings = self.home.config()?.issuer;
        let SignOrder { mut document, format, algorithm, status, status_url, registered } = order;
        settings.status_url = status_url.or(settings.status_url);
        let algorithm = match (algorithm, document.get("issuer")) {
            (Some(algorithm), _) => algorithm,
            (None, Some(issuer)) if names_p256_key(issuer) => Algorithm::Es256,
            (None, _) => Algorithm::EdDsa,
        };
        let terms = self.terms(&settings, algorithm, format, status)?;
        if !document.contains_key("issuer") {
            document.insert("issuer".into(), json!(terms.signer.controller()));
        }
        if let Some(id) = document.get("id").and_then(Value::as_str) {
            self.check_id(id)?;
        }
        add_status(&mut document, &terms.entries());
        logged::name(&mut document, self.named_log()?.as_ref());
        let credential = issuing::sign(document, terms.format, &terms.signer, terms.at).map_err(refusal)?;
        self.require_authority(&credential, false)?;
        self.admit_direct_issue(&credential)?;
        self.keep(&credential, &terms, with_text, &registered)?;
        self.enter(credential.id(), None)?;
        self.store.flush()?;
        Ok(credential.text().to_owned())
    }

    /// The skill of this name, if a badge can show a name for it.
    fn named_skill(&self, name: &str) -> Result<SkillId, Error> {
        let id = self.issued_skill(name)?;
        // The last part of a URI is shown where nothing else is known, and a number is no name.
        let is_number =
            |text: &str| text.len() >= 8 && text.chars().all(|c| c.is_ascii_hexdigit() || c == '-');
        if self.vocabulary.get(&id).is_none() && is_number(&self.skill_label(&id, credential_title(name))) {
            let message = format!("the skill `{id}` has no known name");
            return Err(Error::new(Exit::Usage, message, "name a skill of the vocabulary"));
        }
        Ok(id)
    }

    fn skill_label(&self, id: &SkillId, title: Option<&str>) -> String {
        title.map_or_else(|| self.vocabulary.display_name(id).into_owned(), str::to_owned)
    }

    fn issuance(
        &self,
        order: &IssueOrder,
        settings: &IssuerSettings,
        terms: &Terms,
    ) -> Result<Issuance, Error> {
        let skills = order.skills.iter().map(|name| self.named_skill(name));
        let skills = skills.collect::<Result<Vec<SkillId>, _>>()?;
        if order.to.is_none() && order.email.is_none() {
            return Err(Error::new(
                Exit::Usage,
                "no holder was given",
                "name the holder's DID with --to DID",
            ));
        }
        if skills.is_empty() {
            return Err(Error::new(Exit::Usage, "no skill is named", "name one with --skill URI|NAME"));
        }
        let label = |id: &SkillId| {
            let mut written = order.skills.iter().zip(&skills).filter(|(_, skill)| *skill == id);
            self.skill_label(id, written.find_map(|(name, _)| credential_title(name)))
        };
        let name = order.achievement.clone();
        let name = name.unwrap_or_else(|| skills.iter().map(label).collect::<Vec<_>>().join(", "));
        let described =
            order.description.clone().or_else(|| skills.iter().all(licence::is_exact).then(|| name.clone()));
        let from = order.awarded.unwrap_or_else(|| zone().local(terms.at));
        let until = order.valid_until.or_else(|| Some(zone().local(terms.at.plus_ms(order.valid_for_ms?))));
        Ok(Issuance {
            nonce: random_id()?,
            issuer: terms.signer.controller().clone(),
            issuer_name: order.issuer_name.clone().or_else(|| settings.name.clone()),
            // A badge to an address is about whoever has it ([`Issuance::document_to_address`]).
            subject: order.to.clone().unwrap_or_else(|| terms.signer.controller().clone()),
            description: described.unwrap_or_else(|| format!("{name}, level {} of 5", order.level)),
            name,
            criteria: order.criteria.clone(),
            skills: skills
                .iter()
                .map(|id| AlignedSkill {
                    skill: id.clone(),
                    label: label(id),
                    framework: self.vocabulary.get(id).map(|s| s.framework.name().to_owned()),
                })
                .collect(),
            level: order.level,
            valid_from: from.instant,
            valid_until: until.map(|until| until.instant),
            offsets: Offsets {
                from: from.offset,
                until: until.map(|until| until.offset).unwrap_or_default(),
            },
            status: terms.entries(),
        })
    }

    /// Sets or removes the URL of status lists. The first lists exist from then on, so they can be published before anything is issued.
    #[operation(Computer, role = Issuer, logs = "revocation")]
    pub(crate) fn set_status_url(&mut self, url: Option<String>) -> Result<(), Error> {
        const KEY: &str = "issuer.status_url";
        let Some(url) = url else {
            if self.has_open_pickups_with_status()? {
                let message = "certificates that are not collected yet need the status URL";
                return Err(Error::new(Exit::Refused, message, "revoke them first")
                    .with_code(Code::STATUS_URL_NEEDED));
            }
            settings::unset(&self.home, KEY)?;
            let series = self.store.issued.series(|| random_number().map_err(Error::from))?;
            return Ok(self.store.issued.reserve(series.as_deref(), None)?);
        };
        let issuer = IssuerSettings { status_url: Some(url), ..self.home.config()?.issuer };
        let base = status_base(&issuer).map_err(|e| e.with_code(Code::STATUS_URL_INVALID))?;
        if let Some((place, page)) = self.terms(&issuer, Algorithm::EdDsa, Format::Jcs, true)?.place {
            self.store.issued.reserve(page.series.as_deref(), Some((place.page, &page)))?;
        }
        Ok(settings::set(&self.home, KEY, &base)?)
    }

    /// Who signs with what, and where the status will stand.
    fn terms(
        &mut self,
        settings: &IssuerSettings,
        algorithm: Algorithm,
        format: Format,
        status: bool,
    ) -> Result<Terms, Error> {
        crate::profiles::require_main(&self.home, "issue credentials")?;
        let signer = self.signer(settings, None, algorithm)?;
        let place = if status {
            let draw = || random_number().map_err(Error::from);
            let series = self.store.issued.series(draw)?;
            let issuer = signer.controller().clone();
            let base = match &settings.status_url {
                Some(_) => status_base(settings)?,
                None => self.share_site()?.map(|site| site.status_url).or_else(|_| status_base(settings))?,
            };
            let page = Page { base, issuer, algorithm, series };
            let place = self.store.issued.choose(&page, draw)?;
            Some((place, page))
        } else {
            None
        };
        Ok(Terms { signer, format, at: now(), place })
    }

    fn keep(
        &mut self,
        credential: &Credential,
        terms: &Terms,
        with_text: bool,
        registered: &Registered,
    ) -> Result<(), Error> {
        self.keep_at(credential, terms, with_text, registered, terms.place.as_ref().map(|(_, page)| page))
    }

    /// `page` is that of a status index which is not given yet.
    fn keep_at(
        &mut self,
        credential: &Credential,
        terms: &Terms,
        with_text: bool,
        registered: &Registered,
        page: Option<&Page>,
    ) -> Result<(), Error> {
        let record = IssuedRecord {
            id: id_of(credential),
            name: credential.name(),
            subject: credential.subject().cloned(),
            issuer: credential.issuer().to_owned(),
            format: terms.format,
            algorithm: Some(terms.signer.key().public().algorithm()),
            issued: terms.at,
            valid_until: credential.valid_until(),
            until_offset: credential.offsets().until,
            place: terms.place.as_ref().map(|(place, _)| *place),
            text: with_text.then(|| credential.text().to_owned()),
            registered: registered.clone(),
        };
        self.store.issued.put(&record, page)?;
        match record.place {
            Some(place) if terms.format == Format::SdJwt => self.note_token_list(place.page),
            _ => Ok(()),
        }
    }

    /// An `id` is that of one credential, as far as it can be revoked: otherwise it could not be said which.
    fn check_id(&self, id: &str) -> Result<(), Error> {
        if id.len() > ISSUED_ID_BYTES_MAX {
            let message = format!("the credential's `id` is over {ISSUED_ID_BYTES_MAX} bytes");
            return Err(Error::new(Exit::Usage, message, "shorten it, for example to a urn:uuid:"));
        }
        match self.store.issued.get(id)? {
            Some(record) if record.place.is_some() => Err(Error::new(
                Exit::Refused,
                format!("a credential with the id {id} was issued already, and can be revoked by it"),
                "give the new one an id of its own",
            )),
            _ => Ok(()),
        }
    }

    pub(crate) fn signer(
        &self,
        settings: &IssuerSettings,
        issuer: Option<&Did>,
        algorithm: Algorithm,
    ) -> Result<Signer, Error> {
        let former = issuer.or(settings.did.as_ref()).and_then(|did| self.former_root(did));
        signer(former.unwrap_or(&self.identity.root), settings, issuer, algorithm)
    }
}

/// A home with this root key as `issuer`, or else as its settings have it.
///
/// # Errors
/// When the DID is not the home's.
pub fn signer(
    root: &SecretKey,
    settings: &IssuerSettings,
    issuer: Option<&Did>,
    algorithm: Algorithm,
) -> Result<Signer, Error> {
    let (key, fragment) = match algorithm {
        Algorithm::Es256 => (SigningKey::p256_beside(root), &settings.p256_key),
        _ => (SigningKey::from(root.clone()), &settings.key),
    };
    let own = [root.did(), key.did()];
    match issuer.or(settings.did.as_ref()) {
        None => Ok(Signer::of_key(key)),
        Some(did) if own.contains(did) => Ok(Signer::of_key(key)),
        Some(did) if did.method() == "web" => {
            let fragment = fragment.clone().or_else(|| key.public().multikey()).unwrap_or_default();
            Ok(Signer::of_document(did.clone(), &fragment, key))
        }
        Some(did) => Err(Error::new(
            Exit::Failed,
            format!("config.toml: [issuer] did = \"{did}\" is not this home's"),
            "name a did:web whose document lists this home's keys, or leave `did` out",
        )),
    }
}

impl Terms {
    /// The entries of `credentialStatus`.
    fn entries(&self) -> Vec<StatusEntry> {
        let Some((place, page)) = &self.place else { return Vec::new() };
        let entry = |purpose: Purpose| StatusEntry {
            list: format!("{}/{}", page.base, name_of(&purpose, place.page, page)),
            index: place.index,
            size: 1,
            purpose,
        };
        PURPOSES.map(entry).to_vec()
    }
}

/// The `id` by which a credential is revoked: its own, or what identifies its text.
pub fn id_of(credential: &Credential) -> String {
    let own = credential.statements().get("id").and_then(Value::as_str);
    own.map_or_else(|| credential.id().to_string(), str::to_owned)
}

/// Whether an issuer, as a text or an object, is a P-256 key.
fn names_p256_key(issuer: &Value) -> bool {
    issuer.as_str().or_else(|| issuer.get("id")?.as_str()).is_some_and(is_p256_key)
}

pub(crate) fn is_p256_key(did: &str) -> bool {
    did.starts_with("did:key:zDn")
}

/// The URL below which lists are published, without a slash at its end.
fn status_base(settings: &IssuerSettings) -> Result<String, Error> {
    const HINT: &str = "set `status_url` under [issuer] in the home's config.toml to a URL below which you publish status \
                        lists, such as https://example.org/status";
    let Some(url) = &settings.status_url else {
        return Err(Error::new(Exit::Usage, "no URL is configured for status lists", HINT));
    };
    let base = url.trim_end_matches('/');
    if is_status_url(base) {
        Ok(base.to_owned())
    } else {
        Err(Error::new(Exit::Usage, format!("config.toml: [issuer] status_url = \"{url}\" is invalid"), HINT))
    }
}

/// Whether lists can be published below a URL.
pub(crate) fn is_status_url(base: &str) -> bool {
    let rest = ["https://", "http://localhost", "http://127.0.0.1", "http://[::1]"];
    let rest = rest.iter().find_map(|scheme| base.strip_prefix(scheme));
    let legal = |b: u8| b.is_ascii_alphanumeric() || b"-._~%:/[]".contains(&b);
    // The name of a list is added to it.
    let fits = base.len() + 64 <= STATUS_URL_BYTES_MAX;
    rest.is_some_and(|rest| rest.bytes().all(legal)) && fits && base != "https:"
}

/// Adds entries to those that a document has.
fn add_status(document: &mut Map<String, Value>, entries: &[StatusEntry]) {
    if entries.is_empty() {
        return;
    }
    let mut all = match document.shift_remove("credentialStatus") {
        None => Vec::new(),
        Some(Value::Array(entries)) => entries,
        Some(entry) => vec![entry],
    };
    all.extend(entries.iter().map(StatusEntry::to_value));
    document.insert("credentialStatus".into(), Value::Array(all));
}

/// A number of eight random bytes.
///
/// # Errors
/// When the system gives none.
pub fn random_number() -> Result<u64, HomeError> {
    let mut bytes = [0; 8];
    crate::system::random::fill(&mut bytes).map_err(HomeError::Random)?;
    Ok(u64::from_be_bytes(bytes))
}

pub(crate) fn refusal(e: IssuanceError) -> Error {
    let hint = match e {
        IssuanceError::NotTheIssuersKey(_) => "name this home's DID as the issuer; `knack whoami` prints it",
        _ => "see `knack issue --help`",
    };
    Error::new(Exit::Usage, e.to_string(), hint)
}
