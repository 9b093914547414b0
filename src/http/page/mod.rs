//! The page: what a person does with a home, in a browser on the same machine, without a typed command.
//!
//! It is HTML that is made here, and it works without its script. It asks the node what commands ask, and nothing else. What changes
//! something is a POST from a page of its own. No file or address of anybody else is named in it.
//!
//! Invariants: it listens on loopback alone, and whoever opens it has a secret from [`Door`], unless `workspace` serves it; every text goes through the escaping of
//! `maud`.

#[macro_use]
pub(crate) mod routes;

pub(crate) mod access;
pub(crate) mod admin;
#[cfg(not(target_os = "wasi"))]
pub(crate) mod api;
pub mod app;
mod association;
mod chart;
mod columns;
#[cfg(not(target_os = "wasi"))]
mod console;
mod dates;
pub(crate) mod door;
pub(crate) mod form;
mod frame;
#[cfg(not(target_os = "wasi"))]
pub(crate) mod guard;
mod hiring;
pub(crate) mod inquiry;
mod issuer;
pub(crate) mod jobs;
pub(crate) mod labels;
mod lifetimes;
#[cfg(not(target_os = "wasi"))]
mod live;
pub(crate) mod navigation;
mod parts;
pub(crate) mod places;
mod preferences;
mod privacy;
mod profile;
mod profiles;
mod question;
mod revision;
#[cfg_attr(target_os = "wasi", path = "sample/none.rs")]
pub mod sample;
mod seat;
pub(crate) mod sent;
#[cfg(not(target_os = "wasi"))]
mod server;
pub(crate) mod shown;
mod site;
mod staff;
pub(crate) mod submission;
mod suggesting;
pub mod tokens;
pub(crate) mod tools;
#[cfg(not(target_os = "wasi"))]
pub(crate) mod waiting;
mod wallets;
mod ways_in;
#[cfg(not(target_os = "wasi"))]
pub(crate) mod workspace;

pub use self::door::Door;
#[cfg(not(target_os = "wasi"))]
pub use self::server::{Page, PageError};
pub(crate) use self::{frame::asset, jobs::facts::stated_pay};
#[cfg(not(target_os = "wasi"))]
#[doc(hidden)]
pub use crate::client::workspace::uploads::{TRY_UPLOAD, try_upload};
use crate::words;
