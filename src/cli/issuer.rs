//! `knack issuer`.

pub(super) mod attest;
pub(super) mod did;
pub(super) mod evidence;
pub(super) mod list;
pub(super) mod log;
pub(super) mod mint;
pub(super) mod pickup;
pub(super) mod reference;
pub(super) mod reinstate;
pub(super) mod reissue;
pub(super) mod revoke;
pub(super) mod status_list;
pub(super) mod suspend;
pub(super) mod template;
