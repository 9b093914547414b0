//! Knackmesh's protocol: everything that decides, nothing that acts.
//!
//! Time, randomness and bytes are arguments. There is no clock, file, socket, thread or global state here,
//! and no map whose order is random, so that one run can be replayed from its inputs.
//!
//! Modules stand in order of dependency; a blank line is a layer, and code uses only layers above its own.

#[macro_use(limits)]
extern crate knackmesh_base;

#[doc(hidden)]
pub use knackmesh_base::{at_rest, memo};
use knackmesh_base::{base58, percent};
#[doc(inline)]
pub use knackmesh_base::{career, id, key, skill, terms, text, time, wire};
#[doc(inline)]
pub use knackmesh_credentials::{
    claim_path, credential, dcql, did, evidence, jose, json, ledger, log, rdf, x509,
};
#[doc(hidden)]
pub use knackmesh_text::asset;
use knackmesh_text::stems;
#[doc(inline)]
pub use knackmesh_text::{extraction, keywords, linking, place, titles, vocabulary, wording};

mod encryption;
pub mod limits;

pub mod screening;
pub mod signed;
pub mod version;

pub mod money;

pub mod consent;
pub mod summary;

pub mod query;

pub mod cell;
pub mod published;

pub mod decision;
pub mod inquiry;
pub mod interview;
pub mod letter;
pub mod matter;
pub mod ranking;
pub mod recall;
pub mod retention;

pub mod growth;
pub mod job_search;
pub mod posting;

pub mod promise;
pub mod role;
pub mod team;
pub mod workforce;

pub mod message;

pub mod follow_up;

pub mod advert;
pub mod index_hub;
pub mod notice;
pub mod pickup;
pub mod retrieval;
pub mod share;
#[doc(hidden)]
pub mod staff_map;
pub mod vault;

pub mod enrolment;
pub mod forget;
pub mod recovery;

pub mod application;
pub mod copies;
pub mod hub;
pub mod peer;
pub mod reissue;
pub mod request;

pub mod former;
