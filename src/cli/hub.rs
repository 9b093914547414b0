//! `knack hub`.

pub(super) mod employer;
pub(super) mod jobs;
pub(super) mod member;
pub(super) mod operator;
pub(super) mod operator_set_up;
