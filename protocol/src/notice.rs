//! Notices: roles and offers that an organisation announces for a time, and withdraws.
//!
//! A notice is a summary with another content: a key of its own signs it, its sequence grows, its lease ends within a week, and
//! the same tombstones withdraw it. It names an organisation and a page, never a person. Every node that wants to keeps all of
//! them, so nobody has to ask for what he lacks.
//!
//! Specification: `spec/notice.md`.

mod outline;

use serde::{Deserialize, Serialize};

pub use self::outline::Outline;
use crate::{
    former::{self, Format2},
    id::Id,
    key::{Did, PublicKey, SecretKey, Signature},
    limits::{CLOCK_SKEW_MAX_MS, DID_URL_BYTES_MAX, GOSSIP_BYTES_MAX, LEASE_MAX_MS, NOTICE_BYTES_MAX},
    message::Frame,
    posting::{Details, IllegalDetails},
    role::{NoticeError, Offer, Role},
    signed::{Kept, Signed, Statement},
    summary::Tombstone,
    time::Timestamp,
    wire::{self, WireError},
};

/// The gossip topic of all notices and their tombstones.
pub const TOPIC: &str = "/knack/2/notice";
/// What an organisation signs before the key of a notice.
const VOUCH: &[u8] = b"knackmesh/1 vouch\0";

/// A role or an offer, announced.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "NoticeDraft", deny_unknown_fields)]
pub struct Notice {
    format: Format2,
    view: PublicKey,
    sequence: u64,
    issued: Timestamp,
    expires: Timestamp,
    by: Did,
    vouch: Vouch,
    content: Announced,
    details: Details,
}

/// All that a notice announces. Its renewals repeat it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Posting {
    /// The job or the course.
    pub content: Announced,
    /// Whose it is, where, and how to apply.
    pub details: Details,
}

impl From<Announced> for Posting {
    fn from(content: Announced) -> Posting {
        Posting { content, details: Details::default() }
    }
}

/// What is announced.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Announced {
    /// A job.
    Role(Box<Role>),
    /// A course or an examination.
    Offer(Box<Offer>),
}

/// The word of an organisation that a notice's key is its own.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Vouch {
    /// The organisation's key, as its DID document names it.
    pub method: String,
    /// Over the notice's key.
    pub signature: Signature,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct NoticeDraft {
    pub format: Format2,
    pub view: PublicKey,
    pub sequence: u64,
    pub issued: Timestamp,
    pub expires: Timestamp,
    pub by: Did,
    pub vouch: Vouch,
    pub content: Announced,
    pub details: Details,
}

impl NoticeDraft {
    fn unchecked(self) -> Notice {
        let NoticeDraft { format, view, sequence, issued, expires, by, vouch, content, details } = self;
        Notice { format, view, sequence, issued, expires, by, vouch, content, details }
    }
}

/// Why something is no notice.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum IllegalNotice {
    /// It ends before it begins, or too late.
    #[error("a lease ends after it begins, and within a week")]
    Lease,
    /// The organisation that it names did not vouch for it.
    #[error("the organisation that is named did not vouch for it")]
    Vouch,
    /// It names neither a page on which people apply or register, nor a contact.
    #[error("a page on which people apply or register is missing")]
    Page,
    /// A detail is out of bounds.
    #[error(transparent)]
    Details(#[from] IllegalDetails),
    /// It is too long.
    #[error("it has more than {NOTICE_BYTES_MAX} bytes")]
    TooLong,
}

impl TryFrom<NoticeDraft> for Notice {
    type Error = IllegalNotice;

    fn try_from(d: NoticeDraft) -> Result<Self, IllegalNotice> {
        if d.expires <= d.issued || d.expires.since_ms(d.issued) > LEASE_MAX_MS {
            return Err(IllegalNotice::Lease);
        }
        if d.content.page().is_none() && d.details.contact.is_none() {
            return Err(IllegalNotice::Page);
        }
        d.details.check()?;
        // Of another method the key may be the organisation's or not: who knows its document can tell.
        let is_own = |key: PublicKey| key.verify(&vouched(&d.view), &d.vouch.signature).is_ok();
        let is_named = d.vouch.method.strip_prefix(d.by.as_str()).is_some_and(|rest| rest.starts_with('#'));
        if !is_named || d.vouch.method.len() > DID_URL_BYTES_MAX || !d.by.public_key().is_none_or(is_own) {
            return Err(IllegalNotice::Vouch);
        }
        Ok(d.unchecked())
    }
}

fn vouched(view: &PublicKey) -> Vec<u8> {
    [VOUCH, view.as_bytes()].concat()
}

impl Announced {
    /// What it is called.
    pub fn title(&self) -> &str {
        match self {
            Announced::Role(role) => role.title(),
            Announced::Offer(offer) => offer.title(),
        }
    }

    /// Whether it is a role, and not an offer.
    pub fn is_role(&self) -> bool {
        matches!(self, Announced::Role(_))
    }

    /// Where people apply or register.
    pub fn page(&self) -> Option<&str> {
        match self {
            Announced::Role(role) => role.apply(),
            Announced::Offer(offer) => offer.register(),
        }
    }

    /// The same with another page, or none.
    ///
    /// # Errors
    /// When the URL is illegal or too long.
    pub fn with_page(self, url: Option<String>) -> Result<Announced, NoticeError> {
        Ok(match self {
            Announced::Role(role) => Announced::Role(Box::new(role.with_apply(url)?)),
            Announced::Offer(offer) => Announced::Offer(Box::new(offer.with_register(url)?)),
        })
    }
}

impl Notice {
    /// A notice of the organisation whose `did:key` is `root`, signed with the key `view` that is the notice's own. `sequence` must
    /// exceed every earlier one of that key.
    ///
    /// # Errors
    /// [`IllegalNotice`] says which rule is broken.
    pub fn sign(
        posting: impl Into<Posting>,
        root: &SecretKey,
        view: &SecretKey,
        sequence: u64,
        lease_ms: u64,
        now: Timestamp,
    ) -> Result<Signed<Notice>, IllegalNotice> {
        let by = root.did();
        let method = format!("{by}#{}", root.public().multibase());
        let vouch = Vouch { method, signature: root.sign(&vouched(&view.public())) };
        let (view_key, expires) = (view.public(), now.plus_ms(lease_ms));
        let (format, Posting { content, details }) = (Format2, posting.into());
        let draft = NoticeDraft {
            format,
            view: view_key,
            sequence,
            issued: now,
            expires,
            by,
            vouch,
            content,
            details,
        };
        let notice = Notice::try_from(draft)?;
        if wire::encode(&notice).len() > NOTICE_BYTES_MAX {
            return Err(IllegalNotice::TooLong);
        }
        Ok(Signed::sign(notice, view))
    }

    /// The notice's key.
    pub fn view(&self) -> PublicKey {
        self.view
    }

    /// Grows with each version of the notice.
    pub fn sequence(&self) -> u64 {
        self.sequence
    }

    /// When it was signed.
    pub fn issued(&self) -> Timestamp {
        self.issued
    }

    /// When it ends.
    pub fn expires(&self) -> Timestamp {
        self.expires
    }

    /// Whose it is.
    pub fn by(&self) -> &Did {
        &self.by
    }

    /// Whether it is certain that it is theirs: their DID states the key that vouched.
    pub fn is_vouched(&self) -> bool {
        self.by.public_key().is_some()
    }

    /// What is announced.
    pub fn content(&self) -> &Announced {
        &self.content
    }

    /// What it says besides.
    pub fn details(&self) -> &Details {
        &self.details
    }

    /// A copy of both, to be signed again.
    pub fn posting(&self) -> Posting {
        Posting { content: self.content.clone(), details: self.details.clone() }
    }

    /// Whether both announce the same, as a lease and its renewal do.
    pub fn announces_same(&self, other: &Notice) -> bool {
        (&self.content, &self.details) == (&other.content, &other.details)
    }
}

impl Statement for Notice {
    const DOMAIN: &'static str = "notice";
    const BYTES_MAX: usize = NOTICE_BYTES_MAX;

    fn signer(&self) -> PublicKey {
        self.view
    }

    fn decode_kept(bytes: &[u8]) -> Result<Self, WireError> {
        wire::decode_kept(bytes).map(NoticeDraft::unchecked)
    }

    fn lift(bytes: &[u8]) -> Option<Self> {
        former::notice::lift(bytes)
    }
}

/// What gossip carries on [`TOPIC`], and nodes fetch from each other.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum NoticeItem {
    /// Something is announced.
    Notice(Signed<Notice>),
    /// It no longer is.
    Tombstone(Signed<Tombstone>),
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum KeptItem {
    Notice(Kept<Notice>),
    Tombstone(Kept<Tombstone>),
}

impl NoticeItem {
    /// Decodes and verifies.
    ///
    /// # Errors
    /// When the bytes are illegal or a signature does not verify.
    pub fn decode(bytes: &[u8]) -> Result<Self, WireError> {
        wire::decode(bytes, GOSSIP_BYTES_MAX)
    }

    /// Decodes what this node verified before it kept it.
    ///
    /// # Errors
    /// When the bytes are damaged.
    pub fn decode_kept(bytes: &[u8]) -> Result<Self, WireError> {
        Ok(match wire::decode_kept(bytes)? {
            KeptItem::Notice(Kept(notice)) => NoticeItem::Notice(notice),
            KeptItem::Tombstone(Kept(tombstone)) => NoticeItem::Tombstone(tombstone),
        })
    }

    /// Canonical bytes.
    pub fn encode(&self) -> Vec<u8> {
        wire::encode(self)
    }

    /// The notice's key.
    pub fn view(&self) -> PublicKey {
        match self {
            NoticeItem::Notice(notice) => notice.body().view(),
            NoticeItem::Tombstone(tombstone) => tombstone.body().view(),
        }
    }

    /// The id of the signed statement.
    pub fn id(&self) -> Id {
        match self {
            NoticeItem::Notice(notice) => notice.id(),
            NoticeItem::Tombstone(tombstone) => tombstone.id(),
        }
    }

    /// Until when it is worth keeping.
    pub fn expires(&self) -> Timestamp {
        match self {
            NoticeItem::Notice(notice) => notice.body().expires(),
            NoticeItem::Tombstone(tombstone) => tombstone.body().kept_until(),
        }
    }

    /// Whether it is alive at `now`, and was not signed too far ahead of it.
    pub fn is_current(&self, now: Timestamp) -> bool {
        match self {
            NoticeItem::Notice(notice) => {
                notice.body().issued() <= now.plus_ms(CLOCK_SKEW_MAX_MS) && now < notice.body().expires()
            }
            NoticeItem::Tombstone(tombstone) => tombstone.body().is_current(now),
        }
    }
}

/// What one node asks another about notices.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum NoticeRequest {
    /// Compare what we hold, as of an instant.
    Reconcile {
        /// Both sides leave out what has expired by then.
        as_of: Timestamp,
        /// The session's next frame.
        frame: Frame,
    },
    /// Send me these.
    Fetch {
        /// Ids of signed statements, at most [`FETCH_IDS_MAX`](crate::limits::FETCH_IDS_MAX).
        ids: Vec<Id>,
    },
}

/// The answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum NoticeResponse {
    /// To `Reconcile`: the session's next frame.
    Reconciled(Frame),
    /// To `Fetch`: those that are held, as many as fit.
    Items(Vec<NoticeItem>),
}
