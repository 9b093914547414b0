//! Inquiries and their messages: delivery, verification and erasure.

pub(crate) mod conversation;
pub(crate) mod delivery;
pub(crate) mod erasure;
pub(crate) mod inbox;
mod interview;
mod organisation;
pub(crate) mod presented;
mod reply;
mod request;
pub(crate) mod routing;
