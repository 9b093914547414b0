//! What ends soon, its renewal, and the record of warnings.

use std::collections::BTreeSet;

use knackmesh_protocol::{hub::rules::MailEvent, id::Id, key::PublicKey, time::Timestamp};
use serde::{Deserialize, Serialize};

use crate::api::method::methods;

/// What an owner is warned of.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// The confirmation of the owner's licence or badge.
    Confirmation,
    Portfolio,
    Job,
    Course,
    /// A contract of the owner that is not complete.
    Project,
    /// A job that the operator has posted for an employer.
    OperatorJob,
    /// The retention period of an application.
    Retention,
    /// Status lists whose uploads fail.
    StatusList,
    /// The last status list of the issuer of the owner's certificates.
    DatedStatus,
    CheckLink,
    /// The verification file on the organisation's website.
    Linkage,
    /// A workspace that is paused for its move.
    Move,
    /// A confirmation that the association gave on request.
    IssuedConfirmation,
    /// Entries of the member roll.
    Roll,
    LicenceRequest,
    /// The owner's consent to an employer's staff map.
    StaffConsent,
}

/// Something that ends.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ending {
    pub kind: Kind,
    /// Identifies it within its kind. Those without an id share one warning a week.
    pub id: String,
    pub label: String,
    /// Whom it concerns. No e-mail shows this.
    pub person: Option<String>,
    pub at: Timestamp,
}

impl Ending {
    pub fn new(kind: Kind, id: impl ToString, label: impl ToString, at: Timestamp) -> Ending {
        Ending { kind, id: id.to_string(), label: label.to_string(), person: None, at }
    }
}

methods! {
    /// The ends that the home's own records state, however distant.
    ListEndings "lifetimes.list" {} -> Vec<Ending> => |home, _| home.own_endings();
    RenewPortfolio "lifetimes.renew_portfolio" { id: String } -> Timestamp => |home, p| home.renew_portfolio(&p.id);
    RenewCheckLinks "lifetimes.renew_check_links" {} -> Timestamp where Computer => |home, _| home.extend_check_links();
    ExtendPosting "lifetimes.extend_posting" { key: String } -> Timestamp where Computer, WithoutIndex
        => |node, p| node.extend_posting(&p.key);
    ListOperatorJobEndings "lifetimes.operator_jobs" {} -> Vec<Ending> where Computer, WithoutIndex, Internal
        => |node, _| node.operator_job_endings();
    ExtendOperatorJob "lifetimes.extend_operator_job" { id: String } -> Timestamp where Computer, WithoutIndex
        => |node, p| node.extend_operator_job(&p.id);
    /// Records the domain that has the home's verification file, and the file's expiry.
    SetLinkage "lifetimes.set_linkage" { found: Option<(String, Timestamp)> } -> () where Computer, Internal
        => |home, p| home.set_linkage(p.found);
    /// The digests of the warnings that were sent about what has not ended yet.
    GetWarned "lifetimes.warned" {} -> BTreeSet<Id> where Computer, Internal => |home, _| home.warned();
    SetWarned "lifetimes.set_warned" { digests: BTreeSet<Id> } -> () where Computer, Internal
        => |home, p| home.set_warned(&p.digests);
    /// The shares at this hub that end by `until`: one member's, or everybody's.
    ListEndingShares "lifetimes.ending_shares" { view: Option<PublicKey>, until: Timestamp } -> Vec<(PublicKey, Timestamp)>
        where Computer, WithoutIndex, Internal
        => |node, p| node.moderate(|hub, table| hub.ending_shares(table, p.view, p.until));
    /// Queues an e-mail to a member of this hub, and says whether she has an address.
    WarnMember "lifetimes.warn_member" { view: PublicKey, digest: Id, event: MailEvent } -> bool where Computer, WithoutIndex, Internal
        => |node, p| node.moderate(|hub, table| hub.warn_member(table, crate::clock::now(), &p.view, p.digest, p.event));
}
