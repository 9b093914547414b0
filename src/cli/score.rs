//! `knack score`.

pub(super) mod show;
pub(super) mod verify;
