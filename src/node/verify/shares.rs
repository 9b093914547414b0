//! What a check page shows of a certificate or a portfolio. Everything is read from signed statements.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    credential::{
        Check, CheckName, Checks, Credential, Known, Shown, TrustList, Verifier,
        data_integrity::Binding,
        import::{Form, Opened},
        presentation,
        status::{Purpose, StatusList},
    },
    did::Origin,
    key::Did,
    limits::{
        CLAIMS_MAX, COPY_SKILLS_MAX, EVIDENCE_PASSAGE_BYTES_MAX, EVIDENCE_PASSAGES_MAX, NARRATIVE_BYTES_MAX,
        SHARE_STATUS_BYTES_MAX, SHOWN_TEXT_BYTES_MAX,
    },
    share::ShareKey,
    skill::Tier,
    text::shown,
    vocabulary::licence,
};
use serde_json::{Value, json};

use super::{Asker, Examination, gather, needs_of, organisation, signers};
use crate::{
    api::{
        format_of,
        search::proof::mentioned_licences,
        share::{
            Employment, NARRATIVE_TYPE, OWN_CLAIMS, OwnWords, PORTFOLIO_DOMAIN, REFERENCE_TYPE, ShareReport,
            SharedCredential, Validity, WorkEvidence,
        },
    },
    clock::LocalTime,
};

/// Issuers whose domains are asked about.
const ISSUERS_ASKED_MAX: usize = 8;

/// The URLs of a credential's status lists.
pub fn status_urls(credential: &Credential) -> Vec<String> {
    let url = |entry: &Value| {
        entry["statusListCredential"].as_str().or(entry["status_list"]["uri"].as_str()).map(str::to_owned)
    };
    credential.status().map(items).unwrap_or_default().iter().filter_map(url).collect()
}

/// Whether a credential claims to be the certificate behind a check link.
pub(crate) fn is_certificate(credential: &Credential) -> bool {
    let number = subject_of(credential)["licenseNumber"].as_str();
    credential.subject().is_none()
        && recipient(credential).is_some()
        && number.is_some_and(|number| number.parse::<ShareKey>().is_ok())
}

/// An unsigned credential with only the issuer and the status entries of a certificate. It names nobody.
pub(crate) fn status_stub(text: &str) -> Option<String> {
    let certificate = Credential::parse(text).ok().filter(is_certificate)?;
    let stub = json!({
        "@context": ["https://www.w3.org/ns/credentials/v2"],
        "type": ["VerifiableCredential"],
        "issuer": certificate.issuer(),
        "credentialSubject": { "type": "AchievementSubject" },
        "credentialStatus": certificate.status()?,
    });
    // With room for its encryption.
    Some(stub.to_string()).filter(|stub| stub.len() + 128 <= SHARE_STATUS_BYTES_MAX)
}

/// Whether its issuer has revoked or suspended the certificate of such a stub. `served` has the URL and the text of its lists.
#[doc(hidden)]
pub async fn status_of_stub(stub: &str, served: &[(String, String)], asker: &Asker<'_>) -> Option<Validity> {
    let (stub, now, nobody) = (Credential::parse(stub).ok()?, crate::clock::now(), TrustList::default());
    let texts = Vec::from_iter(served.iter().map(|(_, text)| text.clone()));
    let documents = signers(&texts, &Verifier::new(now, &nobody), asker).await;
    let word = |(url, text): &(String, String)| {
        StatusList::verify(text, Some((url, now)), &documents).ok()?.word_on(&stub)?
    };
    let words = Vec::from_iter(served.iter().filter_map(word));
    match words.contains(&Purpose::Revocation) {
        true => Some(Validity::Revoked),
        false => (!words.is_empty()).then_some(Validity::Suspended),
    }
}

fn recipient(credential: &Credential) -> Option<&str> {
    let is_name = |identity: &&Value| identity["identityType"] == "name" && identity["hashed"] == false;
    items(&subject_of(credential)["identifier"]).iter().find(is_name)?["identityHash"].as_str()
}

/// Whether a text is what its link was made for: a portfolio, or the certificate whose number is the link's key.
pub fn belongs_at(key: &ShareKey, text: &str) -> bool {
    match Credential::parse(text) {
        Ok(credential) => {
            let number = subject_of(&credential)["licenseNumber"]
                .as_str()
                .and_then(|number| number.parse::<ShareKey>().ok());
            is_certificate(&credential) && number.is_some_and(|number| number.id() == key.id())
        }
        Err(_) => true,
    }
}

/// The credentials of a text that claims to be such a certificate, or a portfolio.
pub fn shared_in(opened: &Opened) -> Option<Vec<Credential>> {
    match &opened.form {
        Form::Credential(credential) if is_certificate(credential) => Some(vec![(**credential).clone()]),
        Form::Presentation if opened.text.contains(PORTFOLIO_DOMAIN) => {
            presentation::credentials(&opened.text).ok().filter(|all| all.iter().any(is_narrative))
        }
        _ => None,
    }
}

impl Examination<'_> {
    /// Verifies a share, and returns what became known with it. `served` has the URL and the text of each status list
    /// that the verifier's own site serves now.
    #[doc(hidden)]
    pub async fn share(
        &self,
        text: &str,
        served: &[(String, String)],
        asker: &Asker<'_>,
    ) -> (ShareReport, Known) {
        let (mut known, _) = self.stapled(asker).await;
        let texts: Vec<String> = served.iter().map(|(_, text)| text.clone()).collect();
        known.documents = signers(&texts, &self.verifier(&known), asker).await;
        for (url, text) in served {
            // A list that is refused leaves the status unknown.
            let list = StatusList::verify(text, Some((url, self.now)), &known.documents);
            _ = list.and_then(|list| known.status_lists.insert(list));
        }
        let (mut report, mut checked, mut holder) = (ShareReport::default(), Vec::new(), None);
        if let Ok(credential) = Credential::parse(text) {
            known = gather(&needs_of(std::slice::from_ref(&credential)), &self.verifier(&known), asker).await;
            let checks = credential.verify(&self.verifier(&known));
            checked.push((credential, checks));
        } else {
            known =
                gather(&|verifier| presentation::needs(text, verifier), &self.verifier(&known), asker).await;
            let binding = Binding::presentation(PORTFOLIO_DOMAIN, PORTFOLIO_DOMAIN);
            if let Ok(verified) = presentation::verify(text, &binding, &self.verifier(&known)) {
                report.own_words = own_words(verified.holder(), verified.credentials());
                holder = Some(verified.holder().clone());
                checked = verified.into_credentials();
            }
            checked.retain(|(one, _)| report.own_words.is_some() && one.issuer_did() != holder.as_ref());
        }
        let mut domains: BTreeMap<String, Option<String>> = BTreeMap::new();
        for (credential, checks) in &checked {
            let validity = validity(credential, checks, holder.as_ref());
            let mut row = read(credential, validity, &known);
            if validity == Validity::Valid {
                let entry = credential.issuer_did().and_then(|did| self.trust.get(did));
                // The title of a reference is a position.
                row.unrecognised_licences = credential.statutory_licences(row.employment.is_none(), None);
                if row.employment.is_none() {
                    row.mentioned_licences =
                        mentioned_licences(&row.title, &row.unrecognised_licences, entry);
                }
                row.unrecognised_licences.retain(|id| entry.is_none_or(|entry| !entry.covers(id)));
            }
            let is_new =
                domains.get(&row.issuer).is_none_or(Option::is_none) && domains.len() < ISSUERS_ASKED_MAX;
            if validity != Validity::NotAuthentic && is_new {
                domains.insert(row.issuer.clone(), self.proven_domain(credential, &known, asker).await);
            }
            row.domain = domains.get(&row.issuer).cloned().flatten();
            if validity == Validity::Valid { &mut report.confirmed } else { &mut report.unconfirmed }
                .push(row);
        }
        (report, known)
    }

    /// A domain that the issuer names, in its DID or in the credential, and that names the issuer in turn.
    async fn proven_domain(
        &self,
        credential: &Credential,
        known: &Known,
        asker: &Asker<'_>,
    ) -> Option<String> {
        let did = credential.issuer_did()?;
        let stated = credential
            .statements()
            .get("issuer")
            .and_then(|issuer| issuer["url"].as_str()?.parse::<Origin>().ok());
        for origin in organisation::origins_of(did, &known.documents).into_iter().chain(stated) {
            let row = organisation(did, &origin, &known.documents, self.now, asker).await;
            if row.linked {
                return Some(row.domain);
            }
        }
        None
    }
}

fn validity(credential: &Credential, checks: &Checks, holder: Option<&Did>) -> Validity {
    let is_suspended = checks.reason(CheckName::Unrevoked).is_some_and(|reason| reason.code == "suspended");
    let is_others =
        holder.is_some() && (credential.subject() != holder || checks.trusted_holder != Check::Pass);
    match checks.unrevoked {
        _ if checks.untampered != Check::Pass => Validity::NotAuthentic,
        Check::Fail if is_suspended => Validity::Suspended,
        Check::Fail if checks.reason(CheckName::Unrevoked).is_some_and(|reason| reason.code == "revoked") => {
            Validity::Revoked
        }
        _ if checks.unexpired == Check::Fail => Validity::Expired,
        _ if is_others || checks.trusted_issuer == Check::Fail => Validity::NotAccepted,
        _ if checks.verdict(Shown::File).verified => Validity::Valid,
        _ => Validity::StatusUnknown,
    }
}

fn read(credential: &Credential, validity: Validity, known: &Known) -> SharedCredential {
    let blank = SharedCredential {
        id: credential.id().to_string(),
        validity,
        title: String::new(),
        recipient: None,
        number: None,
        issuer: String::new(),
        issuer_name: None,
        domain: None,
        awarded: None,
        valid_until: None,
        status_as_of: None,
        employment: None,
        hours: None,
        evidence: Vec::new(),
        skills: Vec::new(),
        format: format_of(credential),
        party: None,
        unrecognised_licences: Vec::new(),
        mentioned_licences: Vec::new(),
    };
    if validity == Validity::NotAuthentic {
        return blank;
    }
    let (subject, title) = (subject_of(credential), credential.title());
    let day = |name: &str| subject[name].as_str()?.parse().ok().map(LocalTime::day);
    let from =
        day("activityStartDate").filter(|_| subject["achievement"]["achievementType"] == REFERENCE_TYPE);
    let signed_at = |url: &String| {
        let list = known.status_lists.get(url, credential.issuer_did())?;
        Some(
            Credential::parse(list.text())
                .ok()
                .and_then(|signed| signed.valid_from())
                .unwrap_or(list.as_of()),
        )
    };
    let skills =
        credential.skills().into_iter().filter(|one| !(licence::is_exact(&one.skill) && one.name == title));
    SharedCredential {
        recipient: recipient(credential).map(shown),
        number: subject["licenseNumber"].as_str().map(shown),
        issuer: shown(credential.issuer()),
        issuer_name: credential.issuer_name(),
        awarded: LocalTime::beginning_of(credential),
        valid_until: LocalTime::end_of(credential),
        status_as_of: status_urls(credential).iter().filter_map(signed_at).min(),
        employment: from.map(|from| Employment::new(from, day("activityEndDate"))),
        skills: skills.map(|one| (one.name, one.level.filter(|_| !licence::is_exact(&one.skill)))).collect(),
        hours: hours(&subject["creditsEarned"]).filter(|_| is_certificate(credential)),
        evidence: evidence(credential),
        title,
        ..blank
    }
}

fn evidence(credential: &Credential) -> Vec<WorkEvidence> {
    let stated = credential.statements().get("evidence").filter(|_| credential.tier() == Tier::Evidence);
    let read = |one: &Value| {
        let lines = one["narrative"].as_str().unwrap_or_default().lines().take(EVIDENCE_PASSAGES_MAX);
        let passages = lines.filter(|line| line.len() <= EVIDENCE_PASSAGE_BYTES_MAX).map(paragraph).collect();
        Some(WorkEvidence::new(shown(one["name"].as_str()?), shown(one["description"].as_str()?), passages))
    };
    stated.into_iter().flat_map(items).take(COPY_SKILLS_MAX).filter_map(read).collect()
}

fn hours(credits: &Value) -> Option<f64> {
    credits.as_f64().or_else(|| credits.as_str()?.parse().ok()).filter(|hours| hours.is_finite())
}

/// The narrative that the holder signed, with the titles of all else that the holder issued.
fn own_words(holder: &Did, all: &[(Credential, Checks)]) -> Option<OwnWords> {
    let own = all
        .iter()
        .filter(|(one, checks)| one.issuer_did() == Some(holder) && checks.untampered == Check::Pass);
    let (narratives, others): (Vec<&Credential>, Vec<&Credential>) =
        own.map(|(one, _)| one).partition(|one| is_narrative(one));
    let subject = subject_of(narratives.first()?);
    let stated = items(&subject[OWN_CLAIMS]).iter().filter_map(Value::as_str).map(shown).take(2 * CLAIMS_MAX);
    let narrative = subject["description"].as_str().filter(|text| text.len() <= NARRATIVE_BYTES_MAX);
    Some(OwnWords {
        name: shown(subject["name"].as_str()?),
        narrative: narrative
            .unwrap_or_default()
            .lines()
            .map(paragraph)
            .filter(|line| !line.is_empty())
            .collect(),
        claims: stated.chain(others.iter().map(|one| one.title())).collect(),
    })
}

/// As [`shown`], at any length.
fn paragraph(line: &str) -> String {
    let word = |word: &str| {
        let letters: Vec<char> = word.chars().collect();
        letters
            .chunks(SHOWN_TEXT_BYTES_MAX / 4)
            .map(|part| shown(&String::from_iter(part)))
            .collect::<String>()
    };
    line.split_whitespace().map(word).collect::<Vec<_>>().join(" ")
}

fn is_narrative(credential: &Credential) -> bool {
    credential
        .statements()
        .get("type")
        .is_some_and(|types| items(types).iter().any(|one| one == NARRATIVE_TYPE))
}

fn subject_of(credential: &Credential) -> &Value {
    credential
        .statements()
        .get("credentialSubject")
        .and_then(|subject| items(subject).first())
        .unwrap_or(&Value::Null)
}

fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice)
}
