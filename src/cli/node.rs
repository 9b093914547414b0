//! `knack node`.

pub(super) mod autostart;
pub(super) mod backup;
pub(super) mod completions;
pub(super) mod config;
pub(super) mod confirm_clock;
pub(super) mod erase;
pub(super) mod index;
pub(super) mod lookup;
pub(super) mod man;
pub(super) mod peers;
pub(super) mod replace_key;
pub(super) mod restore;
pub(super) mod serve;
pub(super) mod token;
