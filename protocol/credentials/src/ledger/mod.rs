//! Public ledgers, as far as Blockcerts use them: Merkle proofs, the transactions that anchor them, and the senders' addresses.
//!
//! Nothing is fetched here. A [`Transaction`] is what a server said, which is believed: block headers are not verified.
//!
//! Specification: `spec/ledger.md`.

mod address;
mod merkle_proof;
mod transaction;

#[cfg(test)]
mod tests;

use std::{fmt, str::FromStr};

pub use self::transaction::{Transaction, TransactionError};
pub(crate) use self::{
    address::{addresses_of, is_same_address},
    merkle_proof::MerkleProof,
};
use crate::wire::{hex, unhex};

/// A ledger on which anchors can be checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Network {
    /// Bitcoin's main network.
    Bitcoin,
    /// Bitcoin's test network.
    BitcoinTestnet,
    /// A private Bitcoin network.
    BitcoinRegtest,
    /// Ethereum's main network.
    Ethereum,
    /// Ethereum's test network Sepolia.
    Sepolia,
}

impl Network {
    const ALL: [Network; 5] = [
        Network::Bitcoin,
        Network::BitcoinTestnet,
        Network::BitcoinRegtest,
        Network::Ethereum,
        Network::Sepolia,
    ];

    /// Its name in a `blink:` URI, and the numbers of chain and network in a proof. Ethereum's is its chain id.
    const fn identifiers(self) -> (&'static str, i128, i128) {
        match self {
            Network::Bitcoin => ("btc:mainnet", 0, 1),
            Network::BitcoinRegtest => ("btc:regtest", 0, 2),
            Network::BitcoinTestnet => ("btc:testnet", 0, 3),
            Network::Ethereum => ("eth:mainnet", 1, 1),
            Network::Sepolia => ("eth:sepolia", 1, 11_155_111),
        }
    }

    /// Whether it is asked by Ethereum's JSON-RPC, and not by the Esplora API.
    pub const fn is_ethereum(self) -> bool {
        matches!(self, Network::Ethereum | Network::Sepolia)
    }
}

impl fmt::Display for Network {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Network::Bitcoin => "Bitcoin",
            Network::BitcoinTestnet => "the Bitcoin test network",
            Network::BitcoinRegtest => "a private Bitcoin network (regtest)",
            Network::Ethereum => "Ethereum",
            Network::Sepolia => "the Ethereum test network Sepolia",
        })
    }
}

/// A transaction on a ledger, written as a Blockchain Link: `blink:btc:mainnet:TXID`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Anchor {
    network: Network,
    transaction: [u8; 32],
}

/// A text that is not the `blink:` URI of a transaction on a supported ledger.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("not a transaction on a supported ledger")]
pub struct NotAnAnchor;

impl Anchor {
    /// The ledger.
    pub const fn network(&self) -> Network {
        self.network
    }

    /// The transaction's id, as the ledger's API writes it.
    pub fn transaction_id(&self) -> String {
        format!("{}{}", if self.network.is_ethereum() { "0x" } else { "" }, hex(&self.transaction))
    }
}

impl fmt::Display for Anchor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "blink:{}:{}", self.network.identifiers().0, self.transaction_id())
    }
}

impl FromStr for Anchor {
    type Err = NotAnAnchor;

    fn from_str(text: &str) -> Result<Self, NotAnAnchor> {
        let (name, id) =
            text.strip_prefix("blink:").and_then(|rest| rest.rsplit_once(':')).ok_or(NotAnAnchor)?;
        let network = Network::ALL.into_iter().find(|network| network.identifiers().0 == name);
        Ok(Anchor { network: network.ok_or(NotAnAnchor)?, transaction: hash(id).ok_or(NotAnAnchor)? })
    }
}

/// The 32 bytes that 64 hexadecimal digits stand for, with or without `0x`.
fn hash(text: &str) -> Option<[u8; 32]> {
    unhex(text.strip_prefix("0x").unwrap_or(text))?.try_into().ok()
}
