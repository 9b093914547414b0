//! Credential formats with their proofs, DIDs, status lists and transparency logs.
//!
//! Use it through `knackmesh_protocol`, which re-exports what is stable. It is pure, and layered, in the same way.

use knackmesh_base::{base58, career, id, key, limits, skill, text, time, wire};
use knackmesh_text::{extraction, keywords, stems, titles, vocabulary};

pub mod json;

pub mod ledger;
pub mod x509;

pub mod claim_path;
pub mod dcql;
pub mod did;
pub mod evidence;
pub mod jose;
pub mod log;
pub mod rdf;

pub mod credential;
