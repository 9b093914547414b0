//! The taxonomy and the gazetteer, and the extraction of skills, job titles and places from text.
//!
//! Use it through `knackmesh_protocol`, which re-exports what is stable. It is pure, and layered, in the same way.

use knackmesh_base::{career, id, limits, memo, percent, skill, terms, text};

#[macro_use]
pub mod asset;
mod lists;
pub mod stems;

pub mod vocabulary;
pub mod wording;

pub mod extraction;
pub mod keywords;
pub mod linking;
pub mod place;
pub mod suggestion;
pub mod titles;
