//! The word list that travels beside a body, and how the leases of a series share one.

use serde::{Deserialize, Deserializer, Serializer, de};

use super::{Envelope, EnvelopeOf, Signed, Statement};
use crate::{
    wire::{self, WireError},
    wording::WordList,
};

/// Gives a body its list. Without the very list that it names it is illegal, so nobody can strip words to get past a `NOT`.
pub(super) fn attach<T: Statement>(mut body: T, list: WordList) -> Result<T, WireError> {
    if body.attach(list) { Ok(body) } else { Err(illegal("its words are not those that its body names")) }
}

pub(super) fn parse(words: String) -> Result<WordList, WireError> {
    WordList::try_from(words).map_err(|error| illegal(&error.to_string()))
}

fn illegal(reason: &str) -> WireError {
    WireError::Illegal { kind: "Envelope", reason: reason.to_owned() }
}

impl<T: Statement> Signed<T> {
    /// The envelope without its words, for a store that keeps them once for several.
    pub(crate) fn encode_without_words(&self) -> Vec<u8> {
        wire::encode(&EnvelopeOf { words: "", ..self.envelope() })
    }

    /// Reads such an envelope from the own store, without verifying it again.
    pub(crate) fn decode_kept_with(envelope: &[u8], words: String) -> Result<Self, WireError> {
        Envelope { words, ..wire::decode_kept::<Envelope>(envelope)? }.into_kept()
    }
}

/// Writes statements that have the same words. Only the first envelope gets them.
pub(crate) fn serialize_sharing<T: Statement, S: Serializer>(
    all: &[Signed<T>],
    s: S,
) -> Result<S::Ok, S::Error> {
    let mut envelopes = Vec::from_iter(all.iter().map(Signed::envelope));
    envelopes.iter_mut().skip(1).for_each(|envelope| envelope.words = "");
    s.collect_seq(envelopes)
}

/// Reads and verifies them, at most `most`.
pub(crate) fn deserialize_sharing<'de, T: Statement, D: Deserializer<'de>>(
    d: D,
    most: usize,
) -> Result<Vec<Signed<T>>, D::Error> {
    let envelopes = Vec::<Envelope>::deserialize(d)?;
    // Each gets a copy of the words.
    if envelopes.len() > most {
        return Err(de::Error::invalid_length(envelopes.len(), &"a shorter series"));
    }
    let words = envelopes.first().map(|first| first.words.clone()).unwrap_or_default();
    envelopes.into_iter().map(|one| Envelope { words: words.clone(), ..one }.into_verified()).collect()
}
