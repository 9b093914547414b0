//! `knack consent verify`.
//!
//! It is apart from `knack verify`, whose success means that a credential holds: anybody can sign a consent record.

use std::{fs::File, io::Read, path::Path, process::ExitCode};

use knackmesh_protocol::{
    credential::data_integrity::{self, Binding},
    did::Documents,
    json,
    limits::CREDENTIAL_BYTES_MAX,
    text::shown,
};
use serde::Serialize;
use serde_json::{Value, value::RawValue};

use crate::{
    api::{Error, Exit},
    cli::{Outcome, Screen, source},
};

const TYPE: &str = "dpv:ConsentRecord";

#[derive(Serialize)]
struct Checked {
    verified: bool,
    /// Present only when it is verified.
    record: Option<Value>,
    reason: Option<String>,
}

pub(super) fn run(file: &Path, screen: &Screen) -> Outcome {
    let text = source::read(file)?;
    let records = match serde_json::from_str::<Vec<&RawValue>>(&text) {
        Ok(list) if !list.is_empty() => list.into_iter().map(RawValue::get).collect(),
        _ => vec![text.as_str()],
    };
    let check = |text| match verify(text) {
        Ok(record) => Checked { verified: true, record: Some(record), reason: None },
        Err(reason) => Checked { verified: false, record: None, reason: Some(reason) },
    };
    let checked: Vec<Checked> = records.into_iter().map(check).collect();
    screen.show(&checked, || {
        for (one, number) in checked.iter().zip(1..) {
            match &one.record {
                Some(record) => data!("record {number}: verified: {}", describe(record)),
                None => data!("record {number}: not verified: {}", one.reason.as_deref().unwrap_or_default()),
            }
        }
        screen.say("a record does not show whether its consent was withdrawn later");
    });
    let passed = checked.iter().all(|one| one.verified);
    Ok(if passed { ExitCode::SUCCESS } else { ExitCode::from(Exit::NotVerified as u8) })
}

fn verify(text: &str) -> Result<Value, String> {
    let record = json::parse(text, CREDENTIAL_BYTES_MAX).map_err(|e| e.to_string())?;
    let is_record = record["@type"].as_array().is_some_and(|types| types.iter().any(|one| one == TYPE));
    let document = record.as_object().filter(|_| is_record).ok_or("it is not a consent record")?;
    let subject = record["dpv:hasDataSubject"]["@id"].as_str().ok_or("it names no data subject")?;
    let proofs = data_integrity::verify(document, &Binding::ASSERTION, &Documents::new())
        .map_err(|e| e.to_string())?;
    if !proofs.verified.iter().filter_map(|proof| proof.controller.did()).any(|did| did.as_str() == subject) {
        return Err("its data subject did not sign it".to_owned());
    }
    Ok(record)
}

fn describe(record: &Value) -> String {
    let [status, subject, recipient, created] =
        ["dpv:hasConsentStatus", "dpv:hasDataSubject", "dpv:hasRecipient", "dct:created"].map(|name| {
            shown(record[name].as_str().or(record[name]["@id"].as_str()).unwrap_or("(not stated)"))
        });
    format!("{status} on {created}, by {subject}, for {recipient}")
}

/// Points to this command when another one refused a consent export.
pub(in crate::cli) fn redirect(file: &str, refusal: Error) -> Error {
    let mut head = Vec::new();
    let is_read = Path::new(file).is_file()
        && File::open(file).and_then(|file| file.take(1024).read_to_end(&mut head)).is_ok();
    if !is_read || !String::from_utf8_lossy(&head).contains(TYPE) {
        return refusal;
    }
    Error::new(
        refusal.exit,
        format!("{file} holds consent records, not credentials"),
        "check it with `knack consent verify FILE`",
    )
}
