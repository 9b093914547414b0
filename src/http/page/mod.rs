//! The page: what a person does with a home, in a browser on the same machine, without a typed command.
//!
//! It is HTML that is made here, and it works without its script. It asks the node what commands ask, and nothing else. What changes
//! something is a POST from a page of its own. No file or address of anybody else is named in it.
//!
//! Invariants: it listens on loopback alone; whoever opens it has a secret from [`Door`]; every text goes through the escaping of
//! `maud`.

#[macro_use]
mod routes;

mod admin;
#[cfg(not(target_os = "wasi"))]
mod api;
pub mod app;
mod columns;
mod dates;
mod door;
mod form;
mod frame;
#[cfg(not(target_os = "wasi"))]
mod guard;
mod hiring;
mod inquiry;
mod issuer;
mod jobs;
mod labels;
#[cfg(not(target_os = "wasi"))]
mod live;
mod navigation;
mod parts;
mod places;
mod preferences;
mod privacy;
mod profile;
mod profiles;
#[cfg_attr(target_os = "wasi", path = "sample/none.rs")]
pub mod sample;
mod sent;
#[cfg(not(target_os = "wasi"))]
mod server;
mod site;
mod suggesting;
pub mod tokens;
mod tools;
mod wallets;
#[cfg(test)]
mod wording;
mod words;

pub use self::door::Door;
#[cfg(not(target_os = "wasi"))]
pub use self::server::{Page, PageError};
pub(crate) use self::{
    frame::asset,
    jobs::facts::{day_text, pay_text},
    words::Language,
};
