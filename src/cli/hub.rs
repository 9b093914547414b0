//! `knack hub`.

pub(super) mod alert;
pub(super) mod association;
pub(super) mod employer;
pub(super) mod feeds;
pub(super) mod jobs;
pub(super) mod keys;
pub(super) mod member;
pub(super) mod moderation;
pub(super) mod operator;
pub(super) mod operator_set_up;
pub(super) mod partners;
pub(super) mod readers;
pub(super) mod recovery;
pub(super) mod replica;
mod roll;
pub(super) mod site;
pub(super) mod statistics;
pub(super) mod trial;
