//! Whole nodes, and the promises that only they can break: as processes on loopback, or in virtual time (`harness::world`).

#[macro_use(virtual_time)]
extern crate knackmesh_macros;

#[path = "../harness/mod.rs"]
mod harness;
#[path = "../../protocol/tests/shelf.rs"]
mod shelf;

mod applicants;
mod applications;
mod badge_site;
mod consent;
mod copies;
mod crash;
mod delivery;
mod erasure;
mod hiring;
mod histories;
mod hub;
mod inquiries;
mod licences;
mod network;
mod notices;
mod obtaining;
mod own_words;
mod pair;
mod particulars;
mod people;
mod places;
mod presentation;
mod privacy;
mod profiles;
mod proofs;
mod replication;
mod replies;
mod retention;
mod saved_jobs;
mod silence;
mod statuses;
mod surveys;
mod tampering;
mod teams;
mod trends;
mod vc_api;
mod verdicts;
mod visibility;
mod webhook;
mod wire;
#[cfg(unix)]
mod wording;
mod year;
