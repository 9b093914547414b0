//! A home as a holder: it takes in what is about the holder, and says again and again what that is worth.
//!
//! Nobody is asked here. What others publish about a credential is read from what was fetched and kept, with its age.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    credential::{
        Check, CheckName, Checks, Credential, TrustList, Verifier,
        identity::{self, Recipience},
        import::{self, Form},
        open_badge_2::Recipient,
        suggestion, trust_document,
    },
    id::Id,
    limits::CREDENTIALS_MAX,
    text::shown,
    vocabulary::licence,
};

use serde_json::Value;

use crate::{
    api::{
        ChecksRow, Code, CredentialRow, DisclosedCredential, Error, Exit, ImportOrder, ImportedRow, SkillRow,
        SuggestionRow,
        hub::confirmations::{BadgeIssuer, HeldBadge},
    },
    clock::{LocalTime, now},
    fetch::{FetchConfig, Fetcher},
    open_home::{OpenHome, short},
    store::{KeptBadge, KeptCopy, KeptCredential, address_of},
    verify::{Asker, Badge, gather, needs_of},
};

/// Credentials that back no claim and are named in a preview; of more, their number is.
const UNPROVEN_NAMED_MAX: usize = 100;

#[knackmesh_macros::operations]
impl OpenHome {
    /// Keeps what is authentic, not revoked, and about this home's DID, or else about an address that the holder gives. What
    /// has expired, whose status cannot be checked, or that carries its key itself, as badges of some platforms do, is kept and
    /// reported as such, and backs no claim.
    #[operation(name = ImportCredential, tuple)]
    pub(crate) async fn import(&mut self, order: &ImportOrder) -> Result<ImportedRow, Error> {
        let name = &order.name;
        let form = import::form(&order.text).map_err(|e| {
            let hint = "ask its issuer for a W3C Verifiable Credential or an Open Badge 3.0";
            Error::new(Exit::NotVerified, format!("{name}: {e}"), hint)
        })?;
        let imported = match form {
            Form::Credential(credential) => self.import_credential(*credential, order).await?,
            Form::Assertion(_) | Form::SignedAssertion(_) | Form::HostedAt(_) => {
                self.import_badge(&form, order).await?
            }
            Form::Presentation | Form::LearnerRecord(..) | Form::Curriculum(_) => {
                return Err(Error::new(
                    Exit::Usage,
                    format!("{name}: not a single credential"),
                    "use `knack import FILE`, which extracts its contents",
                ));
            }
        };
        self.store.flush()?;
        Ok(imported)
    }

    async fn import_credential(
        &mut self,
        credential: Credential,
        order: &ImportOrder,
    ) -> Result<ImportedRow, Error> {
        check_kind(&credential, &order.name)?;
        let credentials = [credential];
        self.recall(&credentials).await?;
        let [credential] = credentials;
        let checks = credential.verify(&self.verifier());
        let can_be_asked = !credential.needs(&self.verifier()).is_empty();
        check_authentic(&checks, can_be_asked, &order.name)?;
        let mut copy = None;
        match credential.subject() {
            Some(subject) if *subject == self.identity.root.did() || self.is_alias(subject) => {}
            Some(subject) => match self.single_use_index(subject)? {
                Some(index) => copy = Some(KeptCopy { index, used: None }),
                None => return Err(self.of_another(&order.name, subject.as_str())),
            },
            None if crate::verify::is_certificate(&credential) => {
                let message = format!(
                    "{}: refused: this is the copy behind a check link, which is bound to no DID",
                    order.name
                );
                let hint = "import the issuer's e-mail or its collection code instead";
                return Err(Error::new(Exit::NotVerified, message, hint).with_code(Code::SHARE_COPY));
            }
            None => check_recipient(&identity::recipients(&credential), order)?,
        }
        // A copy that was used stays used, however often it is imported.
        let copy = self.store.credential(&credential.id())?.and_then(|before| before.copy).or(copy);
        let text = credential.text().to_owned();
        let kept = KeptCredential { text, imported: now(), badge: None, copy };
        self.store.put_credential(&credential.id(), &kept)?;
        self.store.inquiries.remember_issuer(&credential)?;
        let texts = if credential.skills().is_empty() { suggestion::texts(&credential) } else { Vec::new() };
        Ok(ImportedRow {
            suggestions: self.suggestions(&texts),
            credential: CredentialRow::new(&credential, &checks).of_copy(kept.copy.as_ref()),
        })
    }

    async fn import_badge(&mut self, form: &Form, order: &ImportOrder) -> Result<ImportedRow, Error> {
        let badge = self.read_badge(form, &order.text).await?;
        let checks = badge.verify(&self.verifier());
        let can_be_asked = badge.dossier.wanted().is_ok_and(|wanted| !wanted.is_empty());
        check_authentic(&checks, can_be_asked, &order.name)?;
        check_recipient(std::slice::from_ref(&badge.dossier.assertion().recipient), order)?;
        let row = badge.row(&order.text, &checks);
        let class = badge.dossier.badge();
        let skills = class.map(|class| class.skills()).unwrap_or_default();
        let texts = class.filter(|_| skills.is_empty()).map(|class| class.texts()).unwrap_or_default();
        let suggestions = self.suggestions(&texts);
        let about = KeptBadge { name: row.credential.clone(), issuer: row.issuer.clone(), skills };
        let badge_kept = Some(about.clone());
        let kept =
            KeptCredential { text: order.text.clone(), imported: now(), badge: badge_kept, copy: None };
        let id = Id::of(order.text.as_bytes());
        self.store.put_credential(&id, &kept)?;
        self.replace_badge(&id, form)?;
        Ok(ImportedRow { credential: badge_row(&badge, row, &about), suggestions })
    }

    /// Lets go of what is the badge `id` as well: a hosted badge is the one at its address, in whatever file it came.
    fn replace_badge(&self, id: &Id, form: &Form) -> Result<(), Error> {
        let Some(address) = address_of(form) else { return Ok(()) };
        for (other, _) in self.store.badges_at(address)?.iter().filter(|(other, _)| other != id) {
            self.store.remove_credential(other)?;
        }
        Ok(())
    }

    /// Those whose ids begin with `names`; without names, a page of all.
    ///
    /// Credentials and badges kept, with their checks as of now: those named, or else all but the first `skip`, at most `most`.
    #[operation(name = ListCredentials, role = Anyone)]
    pub(crate) async fn credentials(
        &mut self,
        names: &[String],
        skip: usize,
        most: Option<usize>,
    ) -> Result<Vec<CredentialRow>, Error> {
        let chosen = match names {
            [] => self.store.credentials_from(skip, most.unwrap_or(CREDENTIALS_MAX))?,
            names => names.iter().map(|name| self.named(name)).collect::<Result<_, _>>()?,
        };
        let (badges, others): (Vec<_>, Vec<_>) =
            chosen.into_iter().partition(|(_, kept): &(Id, KeptCredential)| kept.badge.is_some());
        let entries = parsed(others)?;
        let credentials: Vec<Credential> = entries.iter().map(|(_, credential)| credential.clone()).collect();
        self.recall(&credentials).await?;
        let row = |(kept, c): &(KeptCredential, Credential)| {
            CredentialRow::new(c, &c.verify(&self.verifier())).of_copy(kept.copy.as_ref())
        };
        let mut rows: Vec<CredentialRow> = entries.iter().map(row).collect();
        for (id, KeptCredential { text, badge, .. }) in badges {
            let Some(about) = badge else { continue };
            let damaged = |e: &dyn std::fmt::Display| {
                let hint = "import the original file again";
                Error::new(Exit::Failed, format!("the badge {} is damaged: {e}", short(id)), hint)
            };
            let form = import::form(&text).map_err(|e| damaged(&e))?;
            rows.push(match self.read_badge(&form, &text).await {
                Ok(badge) => {
                    let row = badge.row(&text, &badge.verify(&self.verifier()));
                    badge_row(&badge, row, &about)
                }
                // Only its address was baked in, and no copy of what is served there is kept any more.
                Err(e) => unread_row(id, &about, &e),
            });
        }
        Ok(rows)
    }

    /// The one whose id begins with `name`, or whose own `id` property, a URL, is `name`.
    pub(crate) fn named(&self, name: &str) -> Result<(Id, KeptCredential), Error> {
        let refuse = |message: &str| {
            let hint = "`knack credential list` shows the stored credentials and their ids";
            Error::new(Exit::Failed, format!("{}: {message}", shown(name)), hint)
                .with_code(Code::CREDENTIAL_NOT_IN_WALLET)
        };
        let is_url = name.contains(':');
        let mut meant =
            if is_url { self.store.credentials()? } else { self.store.credentials_named(name, 2)? };
        meant.retain(|(_, kept)| {
            !is_url
                || Credential::parse(&kept.text)
                    .is_ok_and(|c| c.statements().get("id").is_some_and(|id| id == name))
        });
        let mut meant = meant.into_iter();
        match (meant.next(), meant.next()) {
            (None, _) => Err(refuse("no credential here has that id")),
            (Some(_), Some(_)) if is_url => Err(refuse("several credentials have that id")),
            (Some(_), Some(_)) => Err(refuse("several ids have this prefix; give a longer one")),
            (Some(one), None) => Ok(one),
        }
    }

    /// Keeps credentials no longer, each named by its id or the beginning of it. All of them, or none where one is not there.
    #[operation(name = ForgetCredentials)]
    pub(crate) fn forget(&mut self, names: &[String]) -> Result<Vec<DisclosedCredential>, Error> {
        let mut chosen: BTreeMap<Id, String> = BTreeMap::new();
        for name in names {
            let (id, kept) = self.named(name)?;
            let title = || Credential::parse(&kept.text).map_or_else(|_| short(id), |c| c.title());
            chosen.insert(id, kept.badge.as_ref().map_or_else(title, |badge| badge.name.clone()));
        }
        self.remember_issuers(|id| chosen.contains_key(id))?;
        for id in chosen.keys() {
            self.store.remove_credential(id)?;
            self.change_copies(*id, |_| {})?;
        }
        self.store.flush()?;
        let row = |(id, name): (Id, String)| DisclosedCredential { id: id.to_string(), name: Some(name) };
        Ok(chosen.into_iter().map(row).collect())
    }

    /// The texts of what is kept, but for the first `skip` of them; at most `most`.
    #[operation(name = ListCredentialTexts)]
    pub(crate) fn texts(&self, skip: usize, most: Option<usize>) -> Result<Vec<String>, Error> {
        let kept = self.store.credentials_from(skip, most.unwrap_or(CREDENTIALS_MAX))?.into_iter();
        Ok(kept.map(|(_, kept)| kept.text).collect())
    }

    /// The verifiable credentials about the holder, as they are kept.
    pub(crate) fn own(&self) -> Result<Vec<(KeptCredential, Credential)>, Error> {
        parsed(self.store.credentials_about(&self.identity.root.did())?)
    }

    /// Those with these ids, which are kept.
    pub(crate) fn read_credentials(
        &self,
        ids: impl IntoIterator<Item = Id>,
    ) -> Result<Vec<(KeptCredential, Credential)>, Error> {
        let read = |id: Id| {
            Ok((id, self.store.credential(&id)?.ok_or(crate::store::StoreError::Entry("credentials"))?))
        };
        parsed(ids.into_iter().map(read).collect::<Result<_, Error>>()?)
    }

    /// The same, and the copies that are published once.
    pub(crate) fn own_and_copies(&self) -> Result<Vec<(KeptCredential, Credential)>, Error> {
        let mut entries = self.own()?;
        entries.extend(parsed(self.store.copies(&self.identity.root.did())?)?);
        entries.sort_by_key(|(_, credential)| credential.id());
        Ok(entries)
    }

    /// The badges whose titles the holder claims. A status that is merely out of date ends none.
    #[operation(name = ListHeldBadges, role = Anyone)]
    pub(crate) async fn held_badges(&mut self) -> Result<Vec<HeldBadge>, Error> {
        let mut held = Vec::new();
        for (id, kept) in self.store.unbound(UNPROVEN_NAMED_MAX)?.0 {
            let mut claim = None;
            let issuer;
            let (title, checks, until) = match (import::form(&kept.text), kept.badge) {
                (Ok(Form::Credential(credential)), _)
                    if credential.name_claim().is_some() || credential.is_sealed() =>
                {
                    self.recall(std::slice::from_ref(&*credential)).await?;
                    claim = credential.name_claim();
                    issuer = credential
                        .issuer_name()
                        .map(|name| BadgeIssuer { id: credential.issuer().to_owned(), name });
                    (credential.name(), Some(credential.verify(&self.verifier())), credential.valid_until())
                }
                (Ok(form), Some(about)) => {
                    let badge = self.read_badge(&form, &kept.text).await.ok();
                    let until = badge.as_ref().and_then(|badge| badge.dossier.assertion().expires);
                    let name = badge.as_ref().and_then(|badge| Some(badge.dossier.issuer()?.name.clone()));
                    issuer = name.map(|name| BadgeIssuer { id: about.issuer.clone(), name });
                    (Some(about.name), badge.map(|badge| badge.verify(&self.verifier())), until)
                }
                _ => continue,
            };
            let is_void = checks.is_some_and(|checks| {
                [checks.untampered, checks.unrevoked, checks.unexpired].contains(&Check::Fail)
                    || UNBOUND.iter().any(|code| is_for(&checks, CheckName::Untampered, code))
            });
            let badge = |title: String| {
                Some(HeldBadge {
                    id,
                    claim: claim.or_else(|| licence::credential_id(&title))?,
                    issuer,
                    title,
                    until,
                })
            };
            held.extend(title.filter(|_| !is_void).and_then(badge));
        }
        Ok(held)
    }

    /// What is kept and backs no claim, whatever its checks: why, by its name.
    pub(crate) fn unproven(&self, held: &[HeldBadge]) -> Result<Vec<String>, Error> {
        let (unbound, all) = self.store.unbound(UNPROVEN_NAMED_MAX)?;
        let others = all - unbound.len();
        let name = |(id, kept): (Id, KeptCredential)| match kept.badge {
            Some(badge) => badge.name,
            None => Credential::parse(&kept.text).map_or_else(|_| short(id), |c| c.title()),
        };
        let why = |name| format!("{name}: it is bound to no DID, so holding it cannot be proven");
        let more = (others > 0).then(|| format!("{others} more bound to no DID"));
        Ok(unbound
            .into_iter()
            .filter(|(id, _)| held.iter().all(|one| one.id != *id))
            .map(name)
            .map(why)
            .chain(more)
            .collect())
    }

    /// Makes known what was fetched about `credentials`, now or by an earlier command. What is known already is read again: a
    /// command may have fetched it anew.
    pub(crate) async fn recall(&mut self, credentials: &[Credential]) -> Result<(), Error> {
        let needs = needs_of(credentials);
        let nobody = TrustList::default();
        let verifier = Verifier::new(now(), &nobody);
        if needs(&verifier).is_empty() {
            return Ok(());
        }
        let fetcher = self.offline()?;
        let asker = Asker::new(&fetcher, &|_| {});
        let known = gather(&needs, &verifier, &asker).await;
        self.knowledge.learn(known);
        self.recall_award_lists(credentials)
    }

    /// The same of all that is kept, when the node starts. What cannot be read then, a command will tell.
    pub(crate) async fn recall_kept(&mut self) {
        let recalled = match self.own_and_copies() {
            Ok(entries) => self.recall(&entries.into_iter().map(|(_, c)| c).collect::<Vec<_>>()).await,
            Err(refusal) => Err(refusal),
        };
        let recalled = match self.has_large_wallet() {
            Ok(true) => recalled.and(self.digests().await.map(drop)),
            _ => recalled,
        };
        if let Err(refusal) = recalled {
            tracing::warn!(error = %refusal, "the cached documents of stored credentials could not be read");
        }
    }

    /// A badge, with what was fetched about it.
    async fn read_badge(&self, form: &Form, text: &str) -> Result<Badge, Error> {
        let fetcher = self.offline()?;
        let asker = Asker::new(&fetcher, &|_| {});
        let mut badge = Badge::open(form, text, &asker).await.map_err(|refusal| match form {
            Form::HostedAt(_) => Error::new(refusal.exit, refusal.message, "add --fetch to fetch it")
                .with_code(Code::FETCH_NEEDED),
            _ => refusal,
        })?;
        badge.gather(self.verifier().status_age_max_ms, &asker).await;
        Ok(badge)
    }

    /// Reads what is kept of the web, and asks nobody.
    pub(crate) fn offline(&self) -> Result<Fetcher, Error> {
        self.fetcher(|settings| FetchConfig { offline: true, ..FetchConfig::from(settings) })
    }

    fn suggestions(&self, texts: &[(&'static str, &str)]) -> Vec<SuggestionRow> {
        let suggested = suggestion::suggest(texts, &self.vocabulary).into_iter();
        let row = |s: suggestion::Suggestion| SuggestionRow {
            skill: s.skill,
            label: s.label,
            words: s.words,
            place: s.place.to_owned(),
        };
        suggested.map(row).collect()
    }

    fn of_another(&self, name: &str, subject: &str) -> Error {
        let own = self.identity.root.did();
        Error::new(
            Exit::NotVerified,
            format!("{name}: refused: it is about {}, not about you", shown(subject)),
            format!("ask the issuer to issue it to {own}"),
        )
    }
}

/// Credentials as they are kept, read.
fn parsed(kept: Vec<(Id, KeptCredential)>) -> Result<Vec<(KeptCredential, Credential)>, Error> {
    let parse = |(id, kept): (Id, KeptCredential)| {
        let credential = Credential::parse(&kept.text).map_err(|e| {
            let hint = "import the original file again";
            Error::new(Exit::Failed, format!("the credential {} is damaged: {e}", short(id)), hint)
        })?;
        Ok((kept, credential))
    };
    kept.into_iter().map(parse).collect()
}

/// `can_be_asked` says whether its issuer publishes something that could help.
fn check_authentic(checks: &Checks, can_be_asked: bool, name: &str) -> Result<(), Error> {
    let refuse = |check: CheckName, hint: &str| {
        let reason = checks.reason(check).map_or_else(String::new, |reason| format!(": {}", reason.text));
        let message = format!("{name}: refused: {check} {}{reason}", checks.get(check));
        Err(Error::new(Exit::NotVerified, message, hint))
    };
    match checks.untampered {
        // A suspension may end; a revocation does not.
        _ if checks.unrevoked == Check::Fail && !is_suspended(checks) => {
            refuse(CheckName::Unrevoked, "ask its issuer why, and for a new one")
        }
        Check::Pass => Ok(()),
        // As it was signed, by nobody known: kept with that label, it backs no claim.
        Check::NotChecked if UNBOUND.iter().any(|code| is_for(checks, CheckName::Untampered, code)) => Ok(()),
        Check::NotChecked if can_be_asked => {
            let hint = "add --fetch to ask its issuer, who learns that somebody is verifying";
            refuse(CheckName::Untampered, hint).map_err(|e: Error| e.with_code(Code::FETCH_NEEDED))
        }
        Check::NotChecked if is_for(checks, CheckName::Untampered, "proof-unknown-suite") => refuse(
            CheckName::Untampered,
            "ask its issuer to sign it with a supported suite: eddsa-jcs-2022, eddsa-rdfc-2022, ecdsa-jcs-2019, \
             ecdsa-rdfc-2019 or Ed25519Signature2020; or as a JWT or SD-JWT",
        ),
        Check::NotChecked => refuse(
            CheckName::Untampered,
            "ask its issuer for a supported format: an Open Badge 3.0, a W3C Verifiable Credential or an SD-JWT VC",
        ),
        _ => refuse(
            CheckName::Untampered,
            "ask the issuer for the original file; `knack verify FILE` shows every check",
        )
        .map_err(|e: Error| e.with_code(Code::NOT_AUTHENTIC)),
    }
}

/// Refuses what is a credential by its form, and says nothing of any person.
fn check_kind(credential: &Credential, name: &str) -> Result<(), Error> {
    let types = credential.statements().get("type");
    let is = |kind: &str| match types {
        Some(Value::Array(types)) => types.iter().any(|t| t == kind),
        types => types.is_some_and(|t| t == kind),
    };
    let (what, hint) = match () {
        () if is("BitstringStatusListCredential") || is("StatusList2021Credential") => {
            ("a status list", "`knack verify --status-list FILE` takes it")
        }
        () if is(trust_document::TYPE) => ("a trust list", "`knack trust import FILE` follows it"),
        () if is("DomainLinkageCredential") => {
            ("a domain linkage credential", "import a credential about you")
        }
        () => return Ok(()),
    };
    Err(Error::new(Exit::NotVerified, format!("{name}: refused: it is {what}, and about nobody"), hint)
        .with_code(Code::NOT_PERSONAL))
}

/// What says that a credential is as it was signed, and not by whom.
const UNBOUND: [&str; 3] = ["key-unbound", "proof-key-unbound", "anchor-unchecked"];

fn is_suspended(checks: &Checks) -> bool {
    is_for(checks, CheckName::Unrevoked, "suspended")
}

fn is_for(checks: &Checks, check: CheckName, code: &str) -> bool {
    checks.reason(check).is_some_and(|reason| reason.code == code)
}

/// Requires that what is bound to no DID was awarded to the holder's address, where it says to whom.
fn check_recipient(recipients: &[Recipient], order: &ImportOrder) -> Result<(), Error> {
    let refuse = |message: &str, hint: &str| {
        Err(Error::new(Exit::NotVerified, format!("{}: refused: {message}", order.name), hint))
    };
    match &order.email {
        _ if recipients.is_empty() => Ok(()),
        None => refuse(
            "it is bound to an address, and not to a DID",
            "add --email ADDRESS with the address that it was awarded to: it is compared locally, and not stored",
        )
        .map_err(|e: Error| e.with_code(Code::EMAIL_NEEDED)),
        Some(email) => match identity::compare(recipients, email) {
            Ok(Recipience::Matches | Recipience::Unstated) => Ok(()),
            Ok(Recipience::Differs) => {
                refuse("it was awarded to another address", "try another --email ADDRESS of yours")
                    .map_err(|e: Error| e.with_code(Code::EMAIL_MISMATCH))
            }
            Err(e) => refuse(&e.to_string(), "ask its issuer to issue it to your DID"),
        },
    }
}

fn badge_row(badge: &Badge, mut checks: ChecksRow, about: &KeptBadge) -> CredentialRow {
    if badge.dossier.badge().is_none() {
        checks.credential.clone_from(&about.name);
        checks.issuer.clone_from(&about.issuer);
    }
    let assertion = badge.dossier.assertion();
    CredentialRow {
        checks,
        skills: skills_of(about),
        valid_from: Some(LocalTime::new(assertion.issued_on, assertion.offsets.from)),
        valid_until: assertion.expires.map(|end| LocalTime::new(end, assertion.offsets.until)),
        copy: None,
    }
}

fn unread_row(id: Id, about: &KeptBadge, why: &Error) -> CredentialRow {
    let mut checks = ChecksRow::unread(&id, "incomplete", &why.message);
    checks.credential.clone_from(&about.name);
    checks.issuer.clone_from(&about.issuer);
    CredentialRow { checks, skills: skills_of(about), valid_from: None, valid_until: None, copy: None }
}

/// The skills that a badge is about. It states no levels.
fn skills_of(about: &KeptBadge) -> Vec<SkillRow> {
    let skill = |(skill, label): &(_, String)| SkillRow {
        skill: Clone::clone(skill),
        label: label.clone(),
        level: None,
        evidence: false,
    };
    about.skills.iter().map(skill).collect()
}
