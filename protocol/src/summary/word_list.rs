//! The words of her CV in a content. A signed body has only their hash, and its envelope has the list.
//!
//! Specification: `spec/summary.md`, "Words".

use super::Content;
use crate::{id::Id, wording::WordList};

/// A list and its hash. The list is missing only between the decoding of a body and that of its envelope's words.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct HashedWords {
    pub(super) hash: Option<Id>,
    pub(super) list: WordList,
}

impl From<WordList> for HashedWords {
    fn from(list: WordList) -> Self {
        let hash = || Id::of(&[b"knackmesh/2 words\0".as_slice(), list.as_str().as_bytes()].concat());
        HashedWords { hash: (!list.is_empty()).then(hash), list }
    }
}

impl Content {
    /// The words of her CV by which the holder can be found. They earn no points.
    pub fn word_list(&self) -> &WordList {
        &self.details.word_list.list
    }

    /// The same with this list of words.
    #[must_use]
    pub fn with_word_list(mut self, list: WordList) -> Content {
        self.details.word_list = list.into();
        self
    }

    /// Takes the list that came beside a signed body, and says whether that body names it.
    pub(crate) fn attach(&mut self, list: WordList) -> bool {
        let named = std::mem::replace(&mut self.details.word_list, list.into());
        named.hash == self.details.word_list.hash
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;
    use crate::{
        consent::{Consent, Present},
        hub::{series::Leases, signing::Plan},
        id::NodeId,
        key::SecretKey,
        limits::*,
        message::Item,
        signed::{Kept, Signed},
        skill::{Level, SkillId},
        summary::{Reach, Selection, Summary, Terms},
        time::Timestamp,
        vocabulary::Vocabulary,
        wire,
    };

    const NOW: Timestamp = Timestamp::from_unix_ms(1_800_000_000_000);

    /// As many long claims as a summary has room for, and the longest list.
    fn fullest(view: &SecretKey) -> Content {
        let long = |n: usize| format!("urn:{}{n:02}", "x".repeat(248)).parse::<SkillId>().unwrap();
        let bare = Vec::from_iter((0..CLAIMS_MAX).map(|n| (long(n), Level::MIN)));
        let vocabulary = Vocabulary::sample();
        let mut selection = Selection::new(&[], &bare, &vocabulary, view);
        let terms = (0..WORD_LIST_BYTES_MAX / 16).map(|n| format!("sampleword{n:05}"));
        selection.set_word_list(WordList::new(terms).unwrap());
        assert!(!selection.truncate().is_empty());
        let content = selection.content(Terms::default(), &vocabulary).unwrap().0;
        assert_eq!(content.word_list().as_str().len(), WORD_LIST_BYTES_MAX);
        content
    }

    fn count(bytes: &[u8], part: &[u8]) -> usize {
        bytes.windows(part.len()).filter(|window| *window == part).count()
    }

    #[test]
    fn a_full_summary_carries_all_its_words_and_is_illegal_with_any_others() {
        let view = SecretKey::from_seed([1; 32]);
        let content = fullest(&view);
        let consent = Consent::give(view.public(), content.clone(), Present::Ask, NOW, LEASE_MAX_MS).unwrap();
        let consent = Signed::sign(consent, &view);
        let reach = Reach::Direct(NodeId::of(&view.public()));
        let summary = Signed::sign(Summary::new(&consent, 1, reach, NOW).unwrap(), &view);
        assert_eq!([consent.bytes(), summary.bytes()].map(|body| count(body, b"sampleword")), [0, 0]);
        assert_eq!(Signed::<Consent>::decode(&consent.encode()).unwrap().body().content(), &content);
        assert_eq!(Signed::<Summary>::decode(&summary.encode()).unwrap().body().content(), &content);
        let item = Item::Summary(summary.clone());
        assert_eq!(Item::decode(&item.encode()).unwrap(), item);
        assert_eq!(wire::decode_kept::<Content>(&wire::encode(&content)).unwrap(), content);
        let json = serde_json::to_string(&content).unwrap();
        assert_eq!(serde_json::from_str::<Content>(&json).unwrap(), content);

        // The signature cache knows the body by now.
        let mut changed = summary.encode();
        let at = changed.windows(10).rposition(|window| window == b"sampleword").unwrap();
        changed[at] = b't';
        for envelope in [summary.encode_without_words(), changed] {
            assert!(Signed::<Summary>::decode(&envelope).is_err());
            assert!(wire::decode_kept::<Signed<Summary>>(&envelope).is_err());
            assert!(wire::decode_kept::<Kept<Summary>>(&envelope).is_err());
        }
    }

    #[test]
    fn the_largest_envelope_fits_every_way_that_it_travels() {
        let item = SUMMARY_ENVELOPE_BYTES_MAX + 16;
        for (what, bytes, most) in [
            ("gossip", item, GOSSIP_BYTES_MAX),
            ("a record", item, RECORD_BYTES_MAX),
            ("a shard's items", STORE_ITEMS_MAX * item, LEADS_BYTES_MAX),
            ("summaries by id", SUMMARY_IDS_MAX * item, SEALED_BYTES_MAX),
            ("summaries by view", HUB_SUMMARIES_MAX * item, LEADS_BYTES_MAX),
            ("a deposit and its card", 2 * SERIES_LENGTH_MAX * item, HUB_ORDER_BYTES_MAX),
            ("an application", item + LETTER_BYTES_MAX, STRANGER_MESSAGE_BYTES_MAX),
            ("a search on the control socket", 2 * LEADS_MAX * item, CONTROL_BYTES_MAX),
        ] {
            assert!(bytes <= most, "{what}");
        }
    }

    #[test]
    fn a_series_encodes_its_words_once_and_each_lease_has_them() {
        let view = SecretKey::from_seed([1; 32]);
        let plan =
            Plan::new(fullest(&view), vec![NodeId::of(&view.public())], NOW.plus_ms(3 * SERIES_STEP_MS));
        let leases = plan.sign(&view, NOW).unwrap().leases.remove(0);
        let bytes = wire::encode(&leases);
        assert_eq!((leases.all().len(), count(&bytes, b"sampleword00000")), (3, 1));
        let read: Leases = wire::decode(&bytes, MESSAGE_BYTES_MAX).unwrap();
        assert!(read == leases && read.last().content() == &plan.content);
        assert!(wire::decode::<Leases>(&wire::encode(&leases.all().to_vec()), MESSAGE_BYTES_MAX).is_err());
    }
}
