//! Copies of a credential for a summary: small SD-JWT VCs that its issuer binds to a key of one pseudonym.
//!
//! A copy states skills, level, month, expiry and status, and nothing that is the same only in the copies of one person.
//!
//! Specification: `spec/copies.md`.

use std::collections::BTreeSet;

use rand_chacha::ChaCha20Rng;
use rand_core::SeedableRng;
use serde_json::{Map, Value, json};

use super::{
    Credential, EVIDENCE_TYPE, Securing, Signer, Verifier, status,
    token_status::{self, Reference},
};
use crate::{
    claim_path::ClaimPath,
    did::{self, Documents, Relationship},
    id::Id,
    jose::{
        Header,
        sd_jwt::{Issuance, vc::SdJwtVc},
    },
    key::{PublicKey, SecretKey, VerifyingKey},
    limits::{COPY_KEYS_MAX, COPY_SKILLS_MAX, STATUS_ENTRIES_MIN},
    skill::{Level, SkillId, Tier},
    time::Timestamp,
};

/// The type of a copy. It is short, since a summary has little room.
pub const VCT: &str = "knack:copy";

/// The `type` of a copy of an endorsement.
pub(super) const ENDORSEMENT_TYPE: &str = "EndorsementCredential";

const DAY_MS: u64 = 24 * 3600 * 1000;

/// A list of copies has [`COPY_KEYS_MAX`] entries for each one of a list of originals.
const ENTRIES: u64 = STATUS_ENTRIES_MIN * COPY_KEYS_MAX as u64;
const LOW_BITS: u32 = ENTRIES.ilog2() / 2;
const _: () = assert!(ENTRIES.is_power_of_two());

/// The key to which the copies of one credential are bound for the pseudonym `view`. A restored home derives it again.
pub fn key(view: &SecretKey, topic: Id) -> SecretKey {
    SecretKey::from_seed(blake3::derive_key("knackmesh/1 copy key", &[view.seed(), topic.0].concat()))
}

/// The Ed25519 key that signed a credential, as far as `known` tells it.
pub fn issuer_key(credential: &Credential, known: &Documents) -> Option<PublicKey> {
    credential.methods().iter().find_map(|method| {
        let is_issuers = did::controller_of(method).ok().as_ref() == credential.issuer_did();
        match did::verification_key(method, Relationship::AssertionMethod, known).ok()?.key {
            VerifyingKey::Ed25519(key) if is_issuers => Some(key),
            _ => None,
        }
    })
}

/// What every copy of a credential states.
#[derive(Clone, Debug)]
pub struct Template {
    /// The claims besides skills, status and key.
    claims: Map<String, Value>,
    skills: Vec<SkillId>,
    /// The URL below which the original's status lists are.
    status_base: Option<String>,
}

impl Template {
    /// `None` if a copy would prove nothing at `now`: the credential states no skill, is its subject's own word, or is not valid
    /// for the rest of the day.
    pub fn of(original: &Credential, now: Timestamp) -> Option<Template> {
        let achieved = original.skills();
        let mut skills: Vec<SkillId> = original.name_claim().into_iter().collect();
        skills.retain(|name| achieved.iter().all(|one| one.skill != *name));
        skills.extend(achieved.iter().map(|one| one.skill.clone()));
        skills.truncate(COPY_SKILLS_MAX);
        let from = original.valid_from().unwrap_or(Timestamp::EPOCH);
        let until = original.valid_until().map(|until| until.unix_ms() / DAY_MS * DAY_MS);
        if skills.is_empty() || now < from || until.is_some_and(|until| until <= now.unix_ms()) {
            return None;
        }
        let mut claims = Map::new();
        claims.insert("iss".into(), json!(original.issuer_did()?));
        claims.insert("vct".into(), json!(VCT));
        match original.tier() {
            Tier::Claimed => return None,
            Tier::Evidence => _ = claims.insert("type".into(), json!(EVIDENCE_TYPE)),
            Tier::Peer => _ = claims.insert("type".into(), json!(ENDORSEMENT_TYPE)),
            _ => {}
        }
        let month: Timestamp =
            format!("{}-01T00:00:00Z", from.to_rfc3339_seconds().get(..7)?).parse().ok()?;
        // Verifiers read no date at or before the epoch.
        if month > Timestamp::EPOCH {
            claims.insert("nbf".into(), json!(month.unix_ms() / 1000));
        }
        claims.extend(until.map(|until| ("exp".to_owned(), json!(until / 1000))));
        let level = achieved.iter().map(|one| one.proven_level()).min().filter(|level| *level > Level::MIN);
        claims.extend(level.map(|level| ("result".to_owned(), json!({"value": level.get()}))));
        let status_base = match original.status() {
            Some(_) => Some(base_of(&status::list_urls(original).next()?)?.to_owned()),
            None => None,
        };
        Some(Template { claims, skills, status_base })
    }

    /// The copies for `key`: one that shows all skills and is the smallest, and, for several skills, one that can withhold each.
    /// The same arguments give the same texts. `None` if the original has a status and `status` is none, or the reverse.
    pub fn sign(&self, key: PublicKey, status: Option<&Reference>, signer: &Signer) -> Option<Vec<String>> {
        if status.is_some() != self.status_base.is_some() {
            return None;
        }
        // A `did:key` names its own key.
        let kid = (signer.controller().method() != "key").then(|| signer.method().to_owned());
        let mut salts = ChaCha20Rng::from_seed(blake3::derive_key("knackmesh/1 copy salts", key.as_bytes()));
        let sign = |is_selective: bool| {
            let path = |n| ClaimPath::default().member("achievement").member("alignment").element(n);
            let disclosable: BTreeSet<_> =
                (0..self.skills.len()).filter(|_| is_selective).map(path).collect();
            let claims = self.stating(is_selective, status.map(Reference::claim));
            let issuance = Issuance { claims, disclosable, holder: Some(key.into()), ..Issuance::default() };
            let header = Header { kid: kid.clone(), ..Header::default() };
            Some(SdJwtVc::issue(issuance, header, signer.key(), &mut salts).ok()?.sd_jwt().text().to_owned())
        };
        [false, true].into_iter().take(self.skills.len()).map(sign).collect()
    }

    /// The copy in `text`, if its issuer signed it for `key` and it states nothing else. Its holder publishes no other.
    pub fn accept(&self, text: &str, key: PublicKey, verifier: &Verifier<'_>) -> Option<Credential> {
        let copy = Credential::parse(text).ok()?;
        let Securing::SdJwt(vc) = copy.securing() else { return None };
        let mut stated = copy.statements().clone();
        stated.retain(|name, _| name != "_sd_alg");
        let is_bound = stated.shift_remove("cnf")? == json!({"jwk": VerifyingKey::from(key).to_jwk()});
        let status = stated.get("status").and_then(Reference::read);
        let is_listed = status.as_ref().and_then(|one| base_of(one.uri())) == self.status_base.as_deref();
        let status = status.as_ref().map(Reference::claim);
        let is_exact = [false, true].into_iter().any(|form| stated == self.stating(form, status.clone()));
        let header = vc.sd_jwt().token().header();
        let is_plain = header.keys().all(|name| ["alg", "typ", "kid"].contains(&name.as_str()));
        let is_signed = copy.verify(verifier).untampered == super::Check::Pass;
        (is_bound && is_listed && is_exact && is_plain && is_signed).then_some(copy)
    }

    fn stating(&self, is_selective: bool, status: Option<Value>) -> Map<String, Value> {
        let mut claims = self.claims.clone();
        let alignment: Value = self.skills.iter().map(|skill| json!({"url": skill})).collect();
        match is_selective {
            true => claims.insert("achievement".into(), json!({"alignment": alignment})),
            false => claims.insert("alignment".into(), alignment),
        };
        claims.extend(status.map(|status| ("status".to_owned(), status)));
        claims
    }
}

fn base_of(list: &str) -> Option<&str> {
    Some(list.rsplit_once('/')?.0)
}

/// An issuer's status lists of copies. They are a function of the lists of originals, so a revocation ends even the copies that
/// a restored home has forgotten.
pub struct CopyLists {
    key: [u8; 32],
}

impl CopyLists {
    /// Those of the issuer with this root key.
    pub fn of(root: &SecretKey) -> CopyLists {
        CopyLists { key: blake3::derive_key("knackmesh/1 copy status", &root.seed()) }
    }

    /// The entry of the copies in `slot` of the original at `index`. A Feistel network permutes the entries, so that nobody else
    /// can tell which belong together.
    pub fn index(&self, index: u64, slot: usize) -> u64 {
        let plain = (index * COPY_KEYS_MAX as u64 + slot as u64) % ENTRIES;
        let mut halves = [plain >> LOW_BITS, plain % (1 << LOW_BITS)];
        let sizes = [ENTRIES >> LOW_BITS, 1 << LOW_BITS];
        for round in 0..10 {
            let input = (round as u64) << 32 | halves[1 - round % 2];
            let [a, b, ..] = *blake3::keyed_hash(&self.key, &input.to_be_bytes()).as_bytes();
            halves[round % 2] ^= u64::from(u16::from_be_bytes([a, b])) % sizes[round % 2];
        }
        halves[0] << LOW_BITS | halves[1]
    }

    /// The Token Status List at `uri` for the copies of originals with these marks, valid for `period`.
    pub fn sign(
        &self,
        uri: &str,
        [revoked, suspended]: [&[u64]; 2],
        signer: &Signer,
        period: [Timestamp; 2],
    ) -> Option<String> {
        let copies = |originals: &[u64]| -> Vec<u64> {
            originals
                .iter()
                .flat_map(|index| (0..COPY_KEYS_MAX).map(|slot| self.index(*index, slot)))
                .collect()
        };
        token_status::sign_entries(uri, ENTRIES, [&copies(revoked), &copies(suspended)], signer, period)
    }
}
