//! Inquiries and their messages: delivery, verification and erasure.

pub mod api;
mod checked_name;
pub mod conversation;
mod decision;
pub(crate) mod delivery;
pub(crate) mod erasure;
pub mod inbox;
mod interview;
mod kept_reply;
pub(crate) mod listing;
mod moves;
mod organisation;
pub(crate) mod presented;
mod reply;
mod request;
mod resend;
mod retention;
pub(crate) mod routing;
mod unreached;
mod unread;
