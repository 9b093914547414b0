//! The ledger addresses of a secp256k1 key.
//!
//! Sources: Bitcoin's Base58Check (P2PKH) and BIP 173 (P2WPKH); the Ethereum Yellow Paper, appendix F.

use bech32::{hrp, segwit};
use ripemd::Ripemd160;
use sha2::{Digest, Sha256};
use sha3::Keccak256;

use super::{Network, hex};
use crate::{base58, key::VerifyingKey};

/// The addresses on `network` that only the holder of `key` can send from; none for keys of other kinds.
pub(crate) fn addresses_of(key: &VerifyingKey, network: Network) -> Vec<String> {
    let VerifyingKey::Secp256k1(key) = key else { return Vec::new() };
    let [compressed, uncompressed] = [true, false].map(|compress| key.to_sec1_point(compress));
    let (version, prefix) = match network {
        Network::Ethereum | Network::Sepolia => {
            return vec![format!("0x{}", hex(&Keccak256::digest(&uncompressed.as_bytes()[1..])[12..]))];
        }
        Network::Bitcoin => (0x00, hrp::BC),
        Network::BitcoinTestnet => (0x6f, hrp::TB),
        Network::BitcoinRegtest => (0x6f, hrp::BCRT),
    };
    let [compressed, uncompressed] =
        [compressed, uncompressed].map(|point| Ripemd160::digest(Sha256::digest(point.as_bytes())).to_vec());
    let p2pkh = |hash: &[u8]| {
        let payload = [&[version], hash].concat();
        base58::encode(&[&payload, &Sha256::digest(Sha256::digest(&payload))[..4]].concat())
    };
    let mut addresses = vec![p2pkh(&compressed), p2pkh(&uncompressed)];
    addresses.extend(segwit::encode_v0(prefix, &compressed).ok());
    addresses
}

/// Whether two texts are one address. The case of an Ethereum address is only a checksum (EIP-55).
pub(crate) fn is_same_address(a: &str, b: &str) -> bool {
    a == b || (a.starts_with("0x") && a.eq_ignore_ascii_case(b))
}
