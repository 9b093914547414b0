//! What a peer has made durable.

use super::Publication;
use crate::{
    cell::Cell,
    id::{Id, NodeId},
    inquiry::{Disclosure, Inquiry, OrText, Purpose},
    key::PublicKey,
    letter::Letter,
    message::Item,
    recall::Recall,
    signed::Signed,
    team::Exchange,
    time::Timestamp,
    workforce::Survey,
};

/// A change that must outlive the process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    /// Keep and index an item; it replaces what is held of its view.
    Keep(Item),
    /// Forget what is held of a view.
    Forget(PublicKey),
    /// This cell is kept from now on.
    KeepCell(Cell),
    /// It no longer is.
    ForgetCell(Cell),
    /// Our own publication, or that there is none. `last_sequence` and `greatest_expiry` outlive it.
    Publication {
        /// What is published now.
        publication: Option<Box<Publication>>,
        /// The view's last sequence.
        last_sequence: u64,
        /// The greatest expiry the view ever signed.
        greatest_expiry: Timestamp,
    },
    /// An inquiry came that waits for the holder.
    Invited {
        /// What is asked.
        inquiry: Box<Signed<Inquiry>>,
        /// Who brought it: a number for each party.
        party: u64,
        /// When.
        at: Timestamp,
    },
    /// A letter came.
    Letter {
        /// What is written.
        letter: Box<Signed<Letter>>,
        /// The proof that came with it.
        disclosure: Option<Box<Disclosure>>,
        /// When.
        at: Timestamp,
    },
    /// A holder ended the consent to what was presented to us.
    Recalled {
        /// The holder's word.
        recall: Signed<Recall>,
        /// When it came.
        at: Timestamp,
    },
    /// A member of a team brought something, or asked what there is.
    Team {
        /// What.
        exchange: Box<Exchange>,
        /// Whose node.
        from: NodeId,
    },
    /// An employee takes part in a survey of ours, or leaves it.
    Survey {
        /// The consent.
        survey: Box<Signed<Survey>>,
        /// When it came.
        at: Timestamp,
    },
    /// We showed credentials to a seeker.
    Disclosed {
        /// Who asked.
        seeker: PublicKey,
        /// For what.
        purpose: OrText<Purpose>,
        /// Where the seeker answers for the data.
        contact: String,
        /// For how many days the seeker keeps them.
        retention_days: u32,
        /// The node that asked for the seeker.
        node: NodeId,
        /// Which credentials.
        credentials: Vec<Id>,
        /// When.
        at: Timestamp,
    },
}
