//! `knack consent verify`.
//!
//! It is apart from `knack verify`, whose success means that a credential holds: anybody can sign a consent record.

use std::{fs::File, io::Read, path::Path, process::ExitCode};

use knackmesh_protocol::text::shown;
use serde_json::Value;

use crate::{
    Outcome, Screen,
    api::{Error, Exit},
    client::publication::{RECORD_TYPE, verify_records},
    source,
};

pub(super) fn run(file: &Path, screen: &Screen) -> Outcome {
    let checked = verify_records(&source::read(file)?);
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

fn describe(record: &Value) -> String {
    let [status, subject, recipient, created] =
        ["dpv:hasConsentStatus", "dpv:hasDataSubject", "dpv:hasRecipient", "dct:created"].map(|name| {
            shown(record[name].as_str().or(record[name]["@id"].as_str()).unwrap_or("(not stated)"))
        });
    format!("{status} on {created}, by {subject}, for {recipient}")
}

/// Points to this command when another one refused a consent export.
pub(crate) fn redirect(file: &str, refusal: Error) -> Error {
    let mut head = Vec::new();
    let is_read = Path::new(file).is_file()
        && File::open(file).and_then(|file| file.take(1024).read_to_end(&mut head)).is_ok();
    if !is_read || !String::from_utf8_lossy(&head).contains(RECORD_TYPE) {
        return refusal;
    }
    Error::new(
        refusal.exit,
        format!("{file} holds consent records, not credentials"),
        "check it with `knack consent verify FILE`",
    )
}
