//! What a node knows from others about credentials.
//!
//! What is known of the home's own credentials stays. What was obtained for searches is of credentials that strangers chose, so
//! it lasts no longer than the searches do, and takes no room from the rest; a later search finds it among what was fetched.

use std::{
    collections::BTreeMap,
    sync::{Mutex, PoisonError},
};

use knackmesh_protocol::{
    credential::Known,
    id::Id,
    key::{Did, PublicKey},
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::{
    api::{LogRow, search::candidate::SearchReport},
    verify::DOCUMENT_AGE_MAX_MS,
};

/// Documents and status lists, those of strangers apart.
#[derive(Debug, Default)]
pub(crate) struct Knowledge {
    own: Known,
    /// All of it, while a search runs.
    searching: Option<Known>,
    /// What issuers' logs say of the credentials shown in running searches, by pseudonym and credential.
    findings: Mutex<BTreeMap<(String, String), LogRow>>,
    /// The view of each sent inquiry that has a presentation, by its number, so that a search reads only those of its leads.
    pub presenters: Mutex<BTreeMap<u64, PublicKey>>,
    /// The date of the status by which a view's presented credentials of an issuer last verified, if that was not fresh.
    pub dated: Mutex<BTreeMap<(PublicKey, Did), Timestamp>>,
    /// What each view has sent with its presentation to a running search.
    pub staples: BTreeMap<PublicKey, Staples>,
    /// The holder behind each view that has presented to a listed search; `None` once she has asked for erasure.
    listed: BTreeMap<PublicKey, Option<Did>>,
}

/// What a holder sends beside her credentials, so that their issuers need not be asked.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Staples {
    pub status_lists: Vec<String>,
    pub log_proofs: Vec<String>,
}

impl Knowledge {
    /// What is known of the home's own credentials.
    pub fn own(&self) -> &Known {
        &self.own
    }

    /// What the peer is lent.
    pub fn lent(&self) -> &Known {
        self.searching.as_ref().unwrap_or(&self.own)
    }

    /// Adds what is about the home's own credentials.
    pub fn learn(&mut self, known: Known) {
        if let Some(searching) = &mut self.searching {
            searching.learn(known.clone());
        }
        self.own.learn(known);
    }

    /// A search begins. Documents that are so old that a key may have been replaced have to be obtained again for it.
    pub fn begin_search(&mut self, now: Timestamp) {
        if self.searching.is_none() {
            let documents = self.own.documents.since(now.minus_ms(DOCUMENT_AGE_MAX_MS));
            self.searching = Some(Known { documents, status_lists: self.own.status_lists.clone() });
        }
    }

    /// Adds what is about the credentials of others, if a search runs.
    pub fn learn_for_searches(&mut self, known: Known) {
        if let Some(searching) = &mut self.searching {
            searching.learn(known);
        }
    }

    /// Forgets what is about the credentials of others.
    pub fn end_searches(&mut self) {
        self.searching = None;
        self.findings = Mutex::default();
        self.staples.clear();
    }

    /// Keeps a view's staples, if a search runs.
    pub fn note_staples(&mut self, view: PublicKey, staples: Staples) {
        if self.searching.is_some() {
            self.staples.insert(view, staples);
        }
    }

    /// Notes that a list of results, which a front end keeps, has somebody's presentation.
    pub fn note_listed(&mut self, view: PublicKey, holder: Did) {
        self.listed.insert(view, Some(holder));
    }

    /// Notes an erasure request, which is signed by a holder or by her view.
    pub fn note_erasure(&mut self, signer: PublicKey) {
        let did = signer.did();
        for (view, holder) in &mut self.listed {
            holder.take_if(|holder| *view == signer || *holder == did);
        }
    }

    /// Whether somebody in a list of results has asked for erasure since.
    pub fn is_erased(&self, view: &PublicKey) -> bool {
        self.listed.get(view).is_some_and(Option::is_none)
    }

    /// Keeps a finding for the report of a search.
    pub fn note_finding(&self, view: &PublicKey, credential: Id, row: LogRow) {
        let mut findings = self.findings.lock().unwrap_or_else(PoisonError::into_inner);
        findings.entry((view.to_string(), credential.to_string())).or_insert(row);
    }

    /// Adds the findings to that report.
    pub fn with_findings(&self, mut report: SearchReport) -> SearchReport {
        let findings = self.findings.lock().unwrap_or_else(PoisonError::into_inner);
        for result in &mut report.results {
            for row in &mut result.checks {
                row.log = findings.get(&(result.view.clone(), row.id.clone())).cloned();
            }
        }
        report
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use knackmesh_protocol::{
        did::{Document, Documents, web},
        key::{Did, SecretKey},
    };

    use super::*;

    fn knowing(did: &Did, fetched: Timestamp) -> Known {
        let key = SecretKey::from_seed([1; 32]).public().into();
        let document = serde_json::Value::Object(web::document(did, &[key], &[]).unwrap()).to_string();
        let mut documents = Documents::new();
        documents.insert(Document::read(&document, did).unwrap(), fetched).unwrap();
        Known { documents, ..Known::new() }
    }

    #[test]
    fn what_strangers_made_known_is_forgotten_and_what_is_old_is_obtained_again() {
        let now = Timestamp::from_unix_ms(1_800_000_000_000);
        let [old, new, others]: [Did; 3] =
            ["old", "new", "others"].map(|name| format!("did:web:{name}.example").parse().unwrap());
        let mut knowledge = Knowledge::default();
        knowledge.learn(knowing(&old, now.minus_ms(DOCUMENT_AGE_MAX_MS + 1)));
        knowledge.learn(knowing(&new, now.minus_ms(DOCUMENT_AGE_MAX_MS)));
        let knows = |knowledge: &Knowledge| {
            [&old, &new, &others].map(|did| knowledge.lent().documents.get(did).is_some())
        };
        knowledge.learn_for_searches(knowing(&others, now));
        assert_eq!(knows(&knowledge), [true, true, false], "no search runs");
        knowledge.begin_search(now);
        assert_eq!(knows(&knowledge), [false, true, false]);
        knowledge.learn_for_searches(knowing(&others, now));
        knowledge.begin_search(now);
        assert_eq!(knows(&knowledge), [false, true, true], "another search takes nothing away");
        knowledge.learn(knowing(&old, now));
        assert_eq!(knows(&knowledge), [true, true, true]);
        knowledge.end_searches();
        assert_eq!(knows(&knowledge), [true, true, false]);
    }
}
