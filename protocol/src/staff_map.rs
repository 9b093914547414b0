//! An employer's live staff map: its link, and an employee's consent to be counted under a [pseudonym].
//!
//! Specification: `spec/staff-map.md`.
//!
//! [pseudonym]: crate::workforce::pseudonym

use rand_chacha::ChaCha20Rng;
use rand_core::SeedableRng;
use serde::{Deserialize, Serialize};

use crate::{
    base58, encryption,
    key::{Did, PublicKey, SecretKey},
    limits::{
        STAFF_CERTIFICATES_MAX, STAFF_CONSENT_MS, STAFF_LINK_BYTES_MAX, STATUS_ENTRIES_MAX,
        STATUS_TICKET_BYTES, SURVEY_CLAIMS_MAX,
    },
    signed::{Signed, Statement},
    time::Timestamp,
    wire,
    workforce::Claim,
};

const DAY_MS: u64 = 86_400_000;
const TICKET_INFO: &[u8] = b"knackmesh/1 status ticket";

/// What an employer's link states.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Invitation {
    /// The key of the employer's DID.
    pub key: PublicKey,
    pub node: PublicKey,
    /// The node key of its hub.
    pub hub: PublicKey,
    pub name: String,
    /// The domain of the hub, if that hosts the employer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub host: Option<String>,
    /// Another DID under which it issues certificates.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub issuer: Option<Did>,
    /// The secret that admits a new pseudonym.
    pub token: Token,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Token(#[serde(with = "wire::bytes")] pub Vec<u8>);

impl Statement for Invitation {
    const DOMAIN: &'static str = "staff link";
    const BYTES_MAX: usize = STAFF_LINK_BYTES_MAX;

    fn signer(&self) -> PublicKey {
        self.key
    }
}

impl Invitation {
    /// The fragment of the link; `None` if it is too long.
    pub fn code(self, root: &SecretKey) -> Option<String> {
        (wire::encode(&self).len() <= STAFF_LINK_BYTES_MAX)
            .then(|| base58::encode(&Signed::sign(self, root).encode()))
    }

    /// Reads and verifies a link or its fragment, which a mail program may have wrapped. Returns the fragment too.
    pub fn read(text: &str) -> Option<(Invitation, String)> {
        let letters = text.rsplit('#').next()?.chars().filter(char::is_ascii_alphanumeric);
        let code: String = letters.take(2 * STAFF_LINK_BYTES_MAX).collect();
        let signed = Signed::<Invitation>::decode(&base58::decode(&code)?).ok()?;
        Some((signed.body().clone(), code))
    }
}

/// All that an employer learns of one employee. The pseudonym is the key that sealed it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StaffConsent {
    pub token: Token,
    /// A greater one replaces a smaller one.
    pub version: u64,
    /// A midnight. Without it, the consent is withdrawn.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Timestamp>,
    pub stated: Vec<Claim>,
    pub certificates: Vec<Certified>,
}

/// The claims of one certificate, without its issuer or id.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Certified {
    pub claims: Vec<Claim>,
    /// The [start of the week](start_of_week) in which it expires.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Timestamp>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ticket: Option<StatusTicket>,
}

impl StaffConsent {
    /// Whether it is within its bounds. The sender's clock may be a day ahead.
    pub fn is_legal(&self, now: Timestamp) -> bool {
        let claims = self.stated.len() + self.certificates.iter().map(|one| one.claims.len()).sum::<usize>();
        let mut tickets = self.certificates.iter().filter_map(|one| one.ticket.as_ref());
        claims <= SURVEY_CLAIMS_MAX
            && self.certificates.len() <= STAFF_CERTIFICATES_MAX
            && tickets.all(|ticket| ticket.0.len() == STATUS_TICKET_BYTES)
            && match self.until {
                Some(until) => until.since_ms(now) <= STAFF_CONSENT_MS + DAY_MS,
                None => self.stated.is_empty() && self.certificates.is_empty(),
            }
    }
}

/// The employer's answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Receipt {
    Recorded,
    /// The link was replaced, or the consent is illegal.
    Refused,
    /// The employer cannot record it now.
    Unavailable,
}

pub fn start_of_day(at: Timestamp) -> Timestamp {
    at.minus_ms(at.unix_ms() % DAY_MS)
}

/// Monday, 00:00 UTC. The epoch was a Thursday.
pub fn start_of_week(at: Timestamp) -> Timestamp {
    at.minus_ms((at.unix_ms() + 3 * DAY_MS) % (7 * DAY_MS))
}

/// A certificate's status list URLs and indexes, encrypted to a hub. With it, the employer can ask the hub whether the
/// certificate is revoked, and cannot tell which one it is.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub struct StatusTicket(#[serde(with = "wire::bytes")] Vec<u8>);

impl StatusTicket {
    /// `None` if there are no entries, or they do not fit. One pseudonym always makes the same ticket of them.
    pub fn seal(entries: &[(String, u64)], pseudonym: &SecretKey, hub: PublicKey) -> Option<StatusTicket> {
        let (mut text, room) = (wire::encode(&entries), STATUS_TICKET_BYTES - encryption::OVERHEAD);
        if entries.is_empty() || text.len() >= room {
            return None;
        }
        text.push(0x80);
        text.resize(room, 0);
        let context = [pseudonym.seed().as_slice(), hub.as_bytes().as_slice(), text.as_slice()].concat();
        let seed = blake3::derive_key("knackmesh/1 status ticket ephemeral", &context);
        let key = hub.agreement()?;
        encryption::seal(&key, TICKET_INFO, &text, &[], &mut ChaCha20Rng::from_seed(seed)).map(StatusTicket)
    }

    pub(crate) fn open(&self, hub: &SecretKey) -> Option<Vec<(String, u64)>> {
        let text = encryption::open(&hub.agreement(), TICKET_INFO, &self.0, &[])?;
        let end = text.iter().rposition(|byte| *byte != 0)?;
        let entries: Vec<(String, u64)> = wire::decode(&text[..end], STATUS_TICKET_BYTES).ok()?;
        (entries.len() <= STATUS_ENTRIES_MAX).then_some(entries)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn key(seed: u8) -> SecretKey {
        SecretKey::from_seed([seed; 32])
    }

    #[test]
    fn only_the_hub_reads_a_ticket_and_two_employers_cannot_match_theirs() {
        let entries = vec![("https://hub.example/status/a/revocation-1".to_owned(), 0)];
        let seal = |pseudonym| StatusTicket::seal(&entries, &key(pseudonym), key(9).public()).unwrap();
        assert_eq!((seal(1).open(&key(9)), seal(1).open(&key(8))), (Some(entries.clone()), None));
        assert_ne!(seal(1), seal(2));
        assert_eq!(seal(1).0.len(), STATUS_TICKET_BYTES);
    }

    #[test]
    fn a_week_begins_on_monday() {
        let at = |text| Timestamp::nearest(text).unwrap();
        for text in ["2027-01-04T00:00:00Z", "2027-01-10T23:59:59Z"] {
            assert_eq!(start_of_week(at(text)), at("2027-01-04T00:00:00Z"));
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(32))]

        #[test]
        fn a_wrapped_link_is_read_and_a_changed_one_is_not(name in ".{0,40}", at in 0..250_usize) {
            let [employer, node, hub] = [1, 2, 3].map(|seed| key(seed).public());
            let token = Token(vec![7; 16]);
            let invitation = Invitation { key: employer, node, hub, name, host: None, issuer: None, token };
            let code = invitation.clone().code(&key(1)).unwrap();
            let (start, rest) = code.split_at(at);
            let (wrapped, changed) = (format!("<https://hub.example/#{start}\r\n> {rest}>"), format!("{start}x{rest}"));
            prop_assert_eq!(Invitation::read(&wrapped), Some((invitation, code.clone())));
            prop_assert_eq!((Invitation::read(&changed), Invitation::read(start)), (None, None));
        }
    }
}
