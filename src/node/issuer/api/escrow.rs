//! What an issuer and an assessor ask about promises.

use knackmesh_protocol::{key::Did, time::Timestamp};
use serde::{Deserialize, Serialize};

use crate::api::IssueOrder;

/// A credential to sign now, for an assessor to open.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PromiseOrder {
    /// The credential.
    pub issue: IssueOrder,
    /// What has to be shown for it.
    pub criteria: String,
    /// Who says that it was.
    pub assessor: Did,
    /// Until when.
    pub attest_by: Timestamp,
}

/// An assessor's word on a promise.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct AttestOrder {
    /// The promise, hexadecimal CBOR.
    pub promise: String,
    /// Whether it was earned.
    pub passed: bool,
}
