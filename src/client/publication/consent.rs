//! The records of consent, and erasure requests.

use knackmesh_protocol::{
    credential::data_integrity::{self, Binding},
    did::Documents,
    json,
    limits::CREDENTIAL_BYTES_MAX,
};
use serde_json::{Value, value::RawValue};

use super::{ErasureReport, Publication, RecordCheck};
use crate::{
    api::{
        ConsentRow, Error,
        publication::{ConsentRecords, GetConsent, ListConsents, RequestErasure, RequestUnrecordedErasure},
    },
    inconsistent,
};

/// The JSON-LD type of a consent record.
pub const RECORD_TYPE: &str = "dpv:ConsentRecord";

#[knackmesh_macros::boxed]
impl Publication<'_> {
    /// At most `most` entries of the record of consent, newest first. With `shown`, only presentations to a named recipient.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn consents(&self, most: usize, shown: bool) -> Result<Vec<ConsentRow>, Error> {
        self.client.call(ListConsents { most, shown }).await
    }

    /// One entry, with its signed record.
    ///
    /// # Errors
    /// When there is no such entry.
    pub async fn consent(&self, number: u64) -> Result<ConsentRow, Error> {
        self.client.call(GetConsent { number }).await
    }

    /// The signed record of one entry, as JSON-LD.
    ///
    /// # Errors
    /// When there is no such entry.
    pub async fn consent_record(&self, number: u64) -> Result<Value, Error> {
        self.consent(number).await?.record.ok_or_else(inconsistent)
    }

    /// The signed records of all entries, newest first.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn consent_records(&self) -> Result<Vec<Value>, Error> {
        let mut records = Vec::new();
        loop {
            let page = self.client.call(ConsentRecords { skip: records.len() }).await?;
            if page.is_empty() {
                return Ok(records);
            }
            for text in page {
                records.push(serde_json::from_str(&text).map_err(|_| inconsistent())?);
            }
        }
    }

    /// Ends the consent to presentations, and asks their recipients to erase them. The summary stays published.
    ///
    /// `from` is the number of an entry or a recipient's DID; `None` means every recipient. Other profiles that showed such a
    /// recipient a credential ask too: see [`Privacy::affected_by_erasure`](crate::privacy::Privacy::affected_by_erasure).
    ///
    /// # Errors
    /// When `from` names nothing that somebody may keep.
    pub async fn request_erasure(&self, from: Option<String>) -> Result<ErasureReport, Error> {
        for along in self.client.privacy().affected_by_erasure(from.as_deref()).await? {
            self.client.release().await;
            self.client
                .profiles()
                .open(&along.profile)?
                .publication()
                .request_own_erasure(Some(along.to))
                .await?;
        }
        self.request_own_erasure(from).await
    }

    /// The same for this profile alone.
    pub(crate) async fn request_own_erasure(&self, from: Option<String>) -> Result<ErasureReport, Error> {
        let report = self.client.call(RequestErasure { from }).await?;
        if report.unrecorded_since.is_some() {
            self.client.call(RequestUnrecordedErasure {}).await?;
        }
        self.client.shares().deliver().await;
        Ok(report)
    }
}

/// Checks that each exported consent record is unchanged and signed by its data subject. `text` is one record or a JSON array.
///
/// A record does not show whether its consent was withdrawn later.
pub fn verify_records(text: &str) -> Vec<RecordCheck> {
    let records = match serde_json::from_str::<Vec<&RawValue>>(text) {
        Ok(list) if !list.is_empty() => list.into_iter().map(RawValue::get).collect(),
        _ => vec![text],
    };
    let check = |text| match verify(text) {
        Ok(record) => RecordCheck { verified: true, record: Some(record), reason: None },
        Err(reason) => RecordCheck { verified: false, record: None, reason: Some(reason) },
    };
    records.into_iter().map(check).collect()
}

fn verify(text: &str) -> Result<Value, String> {
    let record = json::parse(text, CREDENTIAL_BYTES_MAX).map_err(|e| e.to_string())?;
    let is_record =
        record["@type"].as_array().is_some_and(|types| types.iter().any(|one| one == RECORD_TYPE));
    let document = record.as_object().filter(|_| is_record).ok_or("it is not a consent record")?;
    let subject = record["dpv:hasDataSubject"]["@id"].as_str().ok_or("it names no data subject")?;
    let proofs = data_integrity::verify(document, &Binding::ASSERTION, &Documents::new())
        .map_err(|e| e.to_string())?;
    if !proofs.verified.iter().filter_map(|proof| proof.controller.did()).any(|did| did.as_str() == subject) {
        return Err("its data subject did not sign it".to_owned());
    }
    Ok(record)
}
