//! The integration tests of the protocol, as one program. The vectors are a program of their own.

#![allow(clippy::unwrap_used)]

mod certificate_titles;
mod copies;
mod drafts;
mod extraction;
mod fairness;
mod forget;
mod guesses;
mod hub;
mod jobs;
mod licences;
mod messages;
mod own_words;
mod particulars;
mod pickup;
mod place;
mod professions;
mod proof_copies;
mod readiness;
mod replies;
mod retrieval;
mod searches;
mod shelf;
mod statements;
