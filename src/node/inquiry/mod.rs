//! Inquiries and their messages: delivery, verification and erasure.

pub mod api;
mod checked_name;
pub mod conversation;
mod decision;
pub(crate) mod delivery;
pub(crate) mod erasure;
pub mod inbox;
pub(crate) mod interview;
pub(crate) mod kept_reply;
pub(crate) mod listing;
pub(crate) mod moves;
pub(crate) mod organisation;
pub(crate) mod presented;
pub(crate) mod reply;
pub(crate) mod request;
mod resend;
pub(crate) mod retention;
pub(crate) mod routing;
pub(crate) mod unreached;
pub(crate) mod unread;
