//! Reads the consent entries of releases up to 0.6.0, which stated purpose, host and data in English.

use knackmesh_protocol::{
    former::inquiry::{StoredPurpose, host_in, purpose_in},
    inquiry::{OrText, Purpose},
    time::Timestamp,
};
use serde::Deserialize;

use super::{Act, Consent, NETWORK, Recipient, Shared};

/// An entry of any release.
#[derive(Deserialize)]
pub(super) struct Stored {
    id: String,
    act: Act,
    audience: String,
    purpose: StoredPurpose,
    contact: String,
    host: Option<String>,
    /// Only in an entry of today.
    #[serde(default)]
    items: Vec<Shared>,
    /// Only in an earlier one.
    #[serde(default)]
    shown: Vec<String>,
    at: Timestamp,
    until: Option<Timestamp>,
    replaces: Option<String>,
    recipient: Option<Recipient>,
    record: String,
}

impl From<Stored> for Consent {
    fn from(stored: Stored) -> Consent {
        let Stored { id, act, audience, at, until, replaces, recipient, record, .. } = stored;
        let (purpose, (contact, host), items) = match stored.purpose {
            StoredPurpose::Typed(purpose) => (purpose, (stored.contact, stored.host), stored.items),
            StoredPurpose::Words(words) => {
                let purpose = match words.as_str() {
                    "recruitment among the members of a hub" if audience == NETWORK => {
                        OrText::Value(Purpose::AmongMembers)
                    }
                    "workforce" if recipient.is_none() => OrText::Value(Purpose::Workforce),
                    _ => purpose_in(words),
                };
                (purpose, host_in(&stored.contact), stored.shown.into_iter().map(item).collect())
            }
        };
        Consent { id, act, audience, purpose, contact, host, items, at, until, replaces, recipient, record }
    }
}

fn item(entry: String) -> Shared {
    if let Some(name) = entry.strip_prefix("name: ") {
        return Shared::Name(name.to_owned());
    }
    if let Some(file) = entry.strip_prefix("CV: ") {
        return Shared::Cv(file.to_owned());
    }
    match entry.as_str() {
        "answer and contact, no credential" => Shared::NoCredential,
        "name and own words" => Shared::NameAndWords,
        _ => Shared::Title(entry),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use knackmesh_protocol::wire;
    use serde::Serialize;

    use super::*;

    #[test]
    fn sentences_are_data_only_in_an_earlier_entry() {
        #[derive(Serialize)]
        struct Earlier {
            id: &'static str,
            act: Act,
            audience: &'static str,
            purpose: &'static str,
            contact: &'static str,
            shown: Vec<&'static str>,
            at: Timestamp,
            record: &'static str,
        }

        let contact = "jobs@example.org (hosted by guild.example, which can read replies)";
        let shown = vec!["answer and contact, no credential", "name: Ines", "CV: cv.txt", "Diploma"];
        let earlier = Earlier {
            id: "1",
            act: Act::Accepted,
            audience: "did:web:mill.example",
            purpose: "job application",
            contact,
            shown: shown.clone(),
            at: Timestamp::EPOCH,
            record: "",
        };
        let lifted: Consent = wire::decode_kept(&wire::encode(&earlier)).unwrap();
        assert_eq!(lifted.purpose, OrText::Value(Purpose::Application));
        assert_eq!(lifted.host.as_deref(), Some("guild.example"));
        let [name, file] = ["Ines", "cv.txt"].map(str::to_owned);
        assert_eq!(lifted.items[..3], [Shared::NoCredential, Shared::Name(name), Shared::Cv(file)]);
        assert_eq!(Vec::from_iter(lifted.items.iter().map(Shared::to_string)), shown);

        let typed = Consent {
            purpose: "workforce".into(),
            contact: contact.into(),
            host: None,
            items: shown.into_iter().map(|title| Shared::Title(title.into())).collect(),
            ..lifted.clone()
        };
        for consent in [lifted, typed] {
            assert_eq!(wire::decode_kept::<Consent>(&wire::encode(&consent)).unwrap(), consent);
        }
    }
}
