//! The `proofValue` of a MerkleProof2019: a hash, its path to a root, and the transactions that hold the root.
//!
//! Source: W3C CCG Merkle Proof Signature Suite 2019, "Compressing and encoding".

use cbor4ii::core::{Value, dec::Decode, utils::SliceReader};
use sha2::{Digest, Sha256};

use super::{Anchor, Network, hash};
use crate::{base58, limits::MERKLE_PROOF_VALUE_BYTES_MAX};

/// The keys of a proof's members.
const ROOT: i128 = 0;
const TARGET: i128 = 1;
const ANCHORS: i128 = 2;
const PATH: i128 = 3;

/// A decoded proof.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct MerkleProof {
    /// The hash of the credential.
    pub target: [u8; 32],
    pub root: [u8; 32],
    /// Each sibling, and whether it is on the left.
    path: Vec<(bool, [u8; 32])>,
    /// The transaction, or what its ledger is called where that cannot be asked.
    pub anchors: Vec<Result<Anchor, &'static str>>,
}

impl MerkleProof {
    /// Reads multibase of CBOR; `None` when it is no proof.
    pub fn decode(text: &str) -> Option<Self> {
        let digits = text.strip_prefix('z').filter(|_| text.len() <= MERKLE_PROOF_VALUE_BYTES_MAX)?;
        let proof = cbor(&base58::decode(digits)?)?;
        let members = pairs(&proof)?;
        let step = |(side, sibling): (i128, &Value)| {
            Some((side == 0, digest(sibling).filter(|_| matches!(side, 0 | 1))?))
        };
        let Value::Array(anchors) = only(&members, ANCHORS)? else { return None };
        Some(MerkleProof {
            target: digest(only(&members, TARGET)?)?,
            root: digest(only(&members, ROOT)?)?,
            path: pairs(only(&members, PATH)?)?.into_iter().map(step).collect::<Option<_>>()?,
            anchors: anchors.iter().map(anchor).collect::<Option<Vec<_>>>().filter(|all| !all.is_empty())?,
        })
    }

    /// Whether the path leads from the target to the root.
    pub fn is_consistent(&self) -> bool {
        let parent = |node: [u8; 32], (is_left, sibling): &(bool, [u8; 32])| -> [u8; 32] {
            Sha256::digest(if *is_left { [*sibling, node] } else { [node, *sibling] }.concat()).into()
        };
        self.path.iter().fold(self.target, parent) == self.root
    }
}

fn anchor(value: &Value) -> Option<Result<Anchor, &'static str>> {
    let parts = pairs(value)?;
    let number = |key| match only(&parts, key) {
        Some(Value::Integer(number)) => Some(*number),
        _ => None,
    };
    let (chain, number) = (number(0)?, number(1));
    let is_meant = |network: &Network| {
        let (_, own_chain, own_number) = network.identifiers();
        own_chain == chain && Some(own_number) == number
    };
    Some(match (Network::ALL.into_iter().find(is_meant), chain, number) {
        (Some(network), ..) => Ok(Anchor { network, transaction: digest(only(&parts, 2)?)? }),
        (None, -1, _) => Err("mocknet, which is no ledger and only for tests"),
        (None, 1, Some(3..=5)) => Err("an Ethereum test network that was shut down"),
        (None, ..) => Err("a ledger that is not supported"),
    })
}

fn cbor(bytes: &[u8]) -> Option<Value> {
    Value::decode(&mut SliceReader::new(bytes)).ok()
}

/// The entries of a list of `[number, value]`, which is how the suite writes maps.
fn pairs(list: &Value) -> Option<Vec<(i128, &Value)>> {
    let Value::Array(entries) = list else { return None };
    let mut pairs = Vec::new();
    for entry in entries {
        let Value::Array(entry) = entry else { return None };
        let [Value::Integer(key), value] = entry.as_slice() else { return None };
        pairs.push((*key, value));
    }
    Some(pairs)
}

fn only<'v>(pairs: &[(i128, &'v Value)], key: i128) -> Option<&'v Value> {
    let mut values = pairs.iter().filter(|(own, _)| *own == key).map(|(_, value)| *value);
    values.next().filter(|_| values.next().is_none())
}

/// A hash: 32 bytes as in the specification, or CBOR of its hexadecimal digits in a byte string, as issuers write it.
fn digest(value: &Value) -> Option<[u8; 32]> {
    let Value::Bytes(bytes) = value else { return None };
    bytes.as_slice().try_into().ok().or_else(|| match cbor(bytes)? {
        Value::Text(digits) => hash(&digits),
        Value::Bytes(bytes) => bytes.try_into().ok(),
        _ => None,
    })
}
