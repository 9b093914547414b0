//! Sealed messages: a request or a response of the request protocol, signed by its sender, padded, and encrypted to its receiver.

use rand_chacha::ChaCha20Rng;
use rand_core::SeedableRng;
use serde::{Deserialize, Serialize};

use super::HubAddress;
use crate::{
    encryption::{self, OVERHEAD},
    id::{Id, NodeId},
    key::{PublicKey, SecretKey},
    limits::{HUBS_MAX, SEALED_BYTES_MAX},
    signed::{Signed, Statement},
    wire,
};

/// The lengths that a sealed message can have.
pub const SIZE_CLASSES: [usize; 5] = [4 * 1024, 16 * 1024, 64 * 1024, 256 * 1024, SEALED_BYTES_MAX];

const INFO: &[u8] = b"knackmesh/1 mailbox";

/// The first byte of the padding, which zeros follow (ISO/IEC 7816-4).
const PADDING: u8 = 0x80;

/// The key under which a searcher writes and fetches in the conversation of one inquiry. A hub cannot link two of them.
pub fn conversation_key(root: &SecretKey, inquiry: Id) -> SecretKey {
    SecretKey::from_seed(blake3::derive_key(
        "knackmesh/1 conversation key",
        &[root.seed(), inquiry.0].concat(),
    ))
}

/// What a message carries.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Body {
    /// A request, as it would be sent directly.
    Request(#[serde(with = "wire::bytes")] Vec<u8>),
    /// The response to one.
    Response {
        /// The hash of the request's bytes.
        request: Id,
        /// The response, as it would be sent directly.
        #[serde(with = "wire::bytes")]
        bytes: Vec<u8>,
    },
    /// Only in mailboxes of 0.6.0 and before: a request that reached the hub unsealed. The hub signed the message.
    Unsealed {
        /// The node that sent it.
        node: NodeId,
        /// The request.
        #[serde(with = "wire::bytes")]
        bytes: Vec<u8>,
    },
}

/// A message before it is sealed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Message {
    /// Who signs: the view, the searcher's key, or the hub's node.
    pub from: PublicKey,
    /// To whom it is encrypted: the view, or the searcher's key.
    pub to: PublicKey,
    /// The key of the conversation; the hub's own in what the hub signs.
    pub conversation: PublicKey,
    /// The hubs that its sender uses now, if it names any.
    pub hubs: Vec<HubAddress>,
    /// What it carries.
    pub body: Body,
}

impl Statement for Message {
    const DOMAIN: &'static str = "mailbox message";
    /// Leaves room for the signature, the padding and the encryption.
    const BYTES_MAX: usize = SEALED_BYTES_MAX - 256;

    fn signer(&self) -> PublicKey {
        self.from
    }
}

/// A sealed message, of one of the [`SIZE_CLASSES`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Bytes")]
pub struct Sealed(#[serde(serialize_with = "wire::bytes::serialize")] Vec<u8>);

#[derive(Deserialize)]
#[serde(transparent)]
struct Bytes(#[serde(with = "wire::bytes")] Vec<u8>);

/// Why a message cannot be sealed or opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SealError {
    /// It fits no size class.
    #[error("the message does not fit a size class of mailboxes")]
    Size,
    /// Nothing can be encrypted to the receiver's key.
    #[error("the receiver's key is not usable")]
    Key,
    /// It is damaged, forged, or for somebody else.
    #[error("the message is damaged, forged or for somebody else")]
    Unreadable,
}

impl TryFrom<Bytes> for Sealed {
    type Error = SealError;

    fn try_from(Bytes(bytes): Bytes) -> Result<Self, SealError> {
        Sealed::from_bytes(bytes)
    }
}

impl Sealed {
    /// Seals a message. The same message always gives the same bytes, so that a hub recognises a repeat.
    ///
    /// # Errors
    /// When it is too large, or `to` is no usable key.
    pub fn new(
        from: &SecretKey,
        to: PublicKey,
        conversation: PublicKey,
        hubs: Vec<HubAddress>,
        body: Body,
    ) -> Result<Self, SealError> {
        let message = Message { from: from.public(), to, conversation, hubs, body };
        if wire::encode(&message).len() > Message::BYTES_MAX {
            return Err(SealError::Size);
        }
        let message = Signed::sign(message, from);
        let mut text = message.encode();
        text.push(PADDING);
        let class = SIZE_CLASSES.into_iter().find(|class| text.len() + OVERHEAD <= *class);
        text.resize(class.ok_or(SealError::Size)? - OVERHEAD, 0);
        // Secret, and different for each text: an ephemeral key never encrypts two texts.
        let seed =
            blake3::derive_key("knackmesh/1 mailbox ephemeral", &[from.seed(), message.id().0].concat());
        let key = to.agreement().ok_or(SealError::Key)?;
        encryption::seal(&key, INFO, &text, &[], &mut ChaCha20Rng::from_seed(seed))
            .map(Sealed)
            .ok_or(SealError::Key)
    }

    /// A message as it was stored.
    ///
    /// # Errors
    /// When its length is no size class.
    pub fn from_bytes(bytes: Vec<u8>) -> Result<Self, SealError> {
        if SIZE_CLASSES.contains(&bytes.len()) { Ok(Sealed(bytes)) } else { Err(SealError::Size) }
    }

    /// Decrypts the message and verifies its sender's signature.
    ///
    /// # Errors
    /// When it is damaged, forged, or for somebody else.
    pub fn open(&self, key: &SecretKey) -> Result<Message, SealError> {
        let read = || {
            let text = encryption::open(&key.agreement(), INFO, &self.0, &[])?;
            let end = text.iter().rposition(|byte| *byte != 0).filter(|end| text[*end] == PADDING)?;
            Some(Signed::<Message>::decode(&text[..end]).ok()?.body().clone())
        };
        let is_legal = |message: &Message| {
            message.to == key.public()
                && message.hubs.len() <= HUBS_MAX
                && message.hubs.iter().all(HubAddress::is_legal)
        };
        read().filter(is_legal).ok_or(SealError::Unreadable)
    }

    /// The hash of its bytes.
    pub fn id(&self) -> Id {
        Id::of(&self.0)
    }

    /// Its bytes.
    pub fn as_bytes(&self) -> &[u8] {
        &self.0
    }
}
