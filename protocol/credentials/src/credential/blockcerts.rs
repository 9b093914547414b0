//! Blockcerts v3: credentials that are secured by a Merkle proof and a ledger transaction instead of a signature.
//!
//! The Merkle path can be checked offline, and shows nothing of who made it: anybody can build a tree. Only a transaction from
//! the issuer's address that holds the root does. The proof's own members (`verificationMethod`, `created`) are outside the hash,
//! so they are not read.
//!
//! Specification: `spec/ledger.md`.

use serde_json::{Map, Value, json};
use sha2::{Digest, Sha256};

use super::{
    Check, CheckName, Checks, Credential, Need, Securing,
    data_integrity::{ProofError, Suite, suites::rdfc},
    vcdm::has_type,
};
use crate::{
    did::{self, Documents, IssuerProfile},
    ledger::{Anchor, MerkleProof, Transaction, addresses_of, is_same_address},
    limits::PROOFS_MAX,
    text::shown,
};

const PROOF_TYPE: &str = "MerkleProof2019";

/// The service of a DID document that names the issuer profile.
const PROFILE_SERVICE: &str = "IssuerProfile";

/// An outcome of `untampered` other than a plain pass, with its code and reason.
struct Finding(Check, &'static str, String);

impl From<ProofError> for Finding {
    fn from(e: ProofError) -> Self {
        Finding(if e.is_unsupported() { Check::NotChecked } else { Check::Fail }, e.code(), e.to_string())
    }
}

impl Credential {
    /// Whether it is secured by a MerkleProof2019, and by no signature of a supported suite.
    pub fn is_anchored(&self) -> bool {
        let proofs = self.embedded_proofs();
        let is_signature = |proof: &Value| proof.as_object().is_some_and(|proof| Suite::of(proof).is_ok());
        matches!(self.securing, Securing::DataIntegrity)
            && !self.is_sealed()
            && proofs.iter().any(is_merkle_proof)
            && !proofs.iter().any(is_signature)
    }
}

fn is_merkle_proof(proof: &Value) -> bool {
    proof["type"] == PROOF_TYPE
        || proof["chainedProofType"] == PROOF_TYPE
        || proof["cryptosuite"] == "merkle-proof-2019"
}

/// Makes the check `untampered`. One anchor by the issuer is enough, and every proof must match the document.
pub(super) fn check(credential: &Credential, known: &Documents, checks: &mut Checks) {
    let Finding(outcome, code, text) = match proofs(credential) {
        Err(finding) => finding,
        Ok(proofs) => {
            let anchors =
                proofs.iter().flat_map(|proof| proof.anchors.iter().map(move |anchor| (proof, anchor)));
            let findings = anchors.map(|(proof, anchor)| check_anchor(credential, proof, *anchor, known));
            let rank = |finding: &Finding| {
                [Check::Pass, Check::Fail].iter().position(|check| *check == finding.0).unwrap_or(2)
            };
            findings.min_by_key(rank).unwrap_or_else(|| ProofError::Missing.into())
        }
    };
    checks.state(CheckName::Untampered, outcome, code, text);
}

/// The Merkle proofs, each of which leads from the document to its root.
fn proofs(credential: &Credential) -> Result<Vec<MerkleProof>, Finding> {
    let (all, written) = (credential.embedded_proofs(), credential.document());
    if all.len() > PROOFS_MAX {
        return Err(ProofError::TooMany.into());
    }
    let plain = digest(written, &[])?;
    if credential.frame().is_none() {
        let text = "the statements that it makes cannot be read unambiguously".to_owned();
        return Err(Finding(Check::NotChecked, "rdf-not-plain", text));
    }
    let mut proofs = Vec::new();
    for (place, stated) in all.iter().enumerate().filter(|(_, proof)| is_merkle_proof(proof)) {
        let proof = stated["proofValue"].as_str().and_then(MerkleProof::decode);
        let proof = proof.ok_or(ProofError::Malformed("proofValue"))?;
        // A chained proof covers the proofs before it as well.
        let earlier: Vec<&Value> = all[..place].iter().collect();
        if proof.target != plain && (earlier.is_empty() || proof.target != digest(written, &earlier)?) {
            let text = "its content is not what its Merkle proof was made for".to_owned();
            return Err(Finding(Check::Fail, "merkle-hash", text));
        }
        if !proof.is_consistent() {
            return Err(Finding(
                Check::Fail,
                "merkle-path",
                "its Merkle path does not lead to its root".into(),
            ));
        }
        proofs.push(proof);
    }
    Ok(proofs)
}

fn digest(document: &Map<String, Value>, previous: &[&Value]) -> Result<[u8; 32], ProofError> {
    let mut document = document.clone();
    document.values_mut().for_each(drop_directions);
    Ok(Sha256::digest(rdfc::document_text(&document, previous, crate::rdf::canonical_nquads)?).into())
}

/// Blockcerts canonicalises without `rdfDirection`, so the direction of a text is not in the hash.
fn drop_directions(value: &mut Value) {
    match value {
        Value::Object(text) if text.contains_key("@value") => drop(text.shift_remove("@direction")),
        Value::Object(members) => members.values_mut().for_each(drop_directions),
        Value::Array(items) => items.iter_mut().for_each(drop_directions),
        _ => {}
    }
}

fn check_anchor(
    credential: &Credential,
    proof: &MerkleProof,
    anchor: Result<Anchor, &'static str>,
    known: &Documents,
) -> Finding {
    let unchecked = |code, why: String| {
        Finding(
            Check::NotChecked,
            code,
            format!("its Merkle path holds, but nothing shows who issued it: {why}"),
        )
    };
    let anchor = match anchor {
        Ok(anchor) => anchor,
        Err(ledger) => return unchecked("anchor-unsupported", format!("it is anchored on {ledger}")),
    };
    if let Err(why) = check_resolvable(credential) {
        return unchecked("anchor-unsupported", why);
    }
    let network = anchor.network();
    let Some(transaction) = known.transaction(&anchor) else {
        return unchecked("anchor-unchecked", format!("no confirmed transaction on {network} is known"));
    };
    if !transaction.data.contains(&proof.root) {
        return Finding(
            Check::Fail,
            "anchor-root",
            format!("its transaction on {network} does not hold its Merkle root"),
        );
    }
    let profile = match profile(credential, known) {
        Ok(profile) => profile,
        Err(why) => return unchecked("anchor-unchecked", why),
    };
    // Whoever pays into a joint transaction does not vouch for what the others put into it.
    let time = transaction.time.to_rfc3339_seconds();
    match transaction
        .senders
        .iter()
        .find(|sender| !is_issuers(sender, transaction, credential, profile, known))
    {
        Some(sender) => {
            let text = format!(
                "its transaction was sent from \"{sender}\", which was not its issuer's address at {time}"
            );
            Finding(Check::Fail, "anchor-sender", text)
        }
        None => Finding(Check::Pass, "anchored", format!("its issuer anchored it on {network} at {time}")),
    }
}

/// Whether `sender` was an address of the issuer when the transaction was confirmed. The profile's dates take precedence.
fn is_issuers(
    sender: &str,
    transaction: &Transaction,
    credential: &Credential,
    profile: Option<&IssuerProfile>,
    known: &Documents,
) -> bool {
    profile.and_then(|profile| profile.lists(sender, transaction.time)).unwrap_or_else(|| {
        let keys = did::assertion_keys(credential.issuer(), known).into_iter();
        let valid = keys.filter(|(_, ends)| ends.is_none_or(|ends| transaction.time < ends));
        valid
            .flat_map(|(key, _)| addresses_of(&key, transaction.anchor.network()))
            .any(|own| is_same_address(&own, sender))
    })
}

/// Requires an issuer whose addresses can be found out.
fn check_resolvable(credential: &Credential) -> Result<(), String> {
    match credential.issuer_did() {
        Some(did) if did::is_supported(did) => Ok(()),
        Some(did) => Err(format!("its issuer's DID method \"{}\" is not supported", did.method())),
        None if did::page::url_of(credential.issuer()).is_some() => Ok(()),
        None => Err("its issuer is neither a DID nor an https URL".to_owned()),
    }
}

/// The URL of the issuer profile; `None` when the issuer's DID names none.
///
/// # Errors
/// Why that is not known.
fn profile_url(credential: &Credential, known: &Documents) -> Result<Option<String>, String> {
    check_resolvable(credential)?;
    let url = match credential.issuer_did() {
        None => credential.issuer(),
        Some(did) if !did::is_fetched(did) => return Ok(None),
        Some(did) => {
            let document = &known.get(did).ok_or("its issuer's DID document was not fetched")?.document;
            let named =
                document.services().iter().find(|service| service.types.iter().any(|t| t == PROFILE_SERVICE));
            let Some(url) = named.and_then(|service| service.endpoints.first()) else { return Ok(None) };
            url
        }
    };
    let page = did::page::url_of(url).map(str::to_owned);
    page.map(Some).ok_or_else(|| format!("its issuer profile {} is not at an https URL", shown(url)))
}

fn profile<'k>(credential: &Credential, known: &'k Documents) -> Result<Option<&'k IssuerProfile>, String> {
    let Some(url) = profile_url(credential, known)? else { return Ok(None) };
    let (page, _) =
        known.page(&url).ok_or_else(|| format!("its issuer profile {} was not fetched", shown(&url)))?;
    Ok(Some(page.profile()))
}

/// The status entry for the revocation list in the issuer profile, of a Blockcert without a status of its own.
///
/// # Errors
/// Why it is not known whether there is such a list.
pub(super) fn status_entry(credential: &Credential, known: &Documents) -> Result<Option<Value>, String> {
    let profile = if has_profile_status(credential) { profile(credential, known)? } else { None };
    let list = profile.and_then(|profile| profile.revocation_list.as_ref());
    Ok(list.map(|url| json!({"type": "1EdTechRevocationList", "id": url})))
}

/// Blockcerts that are signed, and not only anchored, are revoked in the same way.
fn has_profile_status(credential: &Credential) -> bool {
    let is_signed_one =
        credential.certified.is_none() && has_type(credential.statements(), "BlockcertsCredential");
    (credential.is_anchored() || is_signed_one) && credential.status().is_none()
}

/// The transactions and the issuer's documents that are lacking. Nobody is asked about an anchor that fails offline.
pub(super) fn needs(credential: &Credential, known: &Documents) -> Vec<Need> {
    let is_anchored = credential.is_anchored();
    let proofs = if is_anchored { proofs(credential).unwrap_or_default() } else { Vec::new() };
    let anchors: Vec<Anchor> =
        proofs.iter().flat_map(|proof| proof.anchors.iter().flatten().copied()).collect();
    let is_checkable = if is_anchored { !anchors.is_empty() } else { has_profile_status(credential) };
    if !is_checkable || check_resolvable(credential).is_err() {
        return Vec::new();
    }
    let did = credential.issuer_did().filter(|did| did::is_fetched(did) && known.get(did).is_none());
    let profile = profile_url(credential, known).ok().flatten().filter(|url| known.page(url).is_none());
    let transactions =
        anchors.iter().filter(|anchor| known.transaction(anchor).is_none()).map(Anchor::to_string);
    let pages = profile.into_iter().chain(transactions.take(PROOFS_MAX)).map(Need::KeyPage);
    did.cloned().map(Need::Document).into_iter().chain(pages).collect()
}
