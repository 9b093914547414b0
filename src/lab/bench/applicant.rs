//! The profile of somebody who changes nothing in the web UI, without a home or a network.

use knackmesh_client::wallet::{claims, draft::ProfileDraft};
use knackmesh_protocol::{
    consent::{Consent, Present},
    credential::cv::CvFormat,
    id::NodeId,
    key::SecretKey,
    keywords::OwnWords,
    limits::LEASE_DEFAULT_MS,
    signed::Signed,
    summary::{Particulars, Reach, Selection, Summary, Terms},
    vocabulary::Vocabulary,
};

use crate::clock::now;

/// What a CV proposes. A text that is refused proposes nothing.
pub(super) fn read(text: &str, vocabulary: &Vocabulary) -> ProfileDraft {
    read_in(claims::this_year(), text, vocabulary)
}

/// The same as of a year.
pub(super) fn read_in(year: Option<u16>, text: &str, vocabulary: &Vocabulary) -> ProfileDraft {
    let read = claims::read_in(year, "", CvFormat::Text, text, vocabulary);
    read.map(|cv| ProfileDraft::of_cv(&cv, vocabulary)).unwrap_or_default()
}

/// The summary of a draft with these own words; `None` without any claim.
pub(super) fn summary(draft: &ProfileDraft, words: OwnWords, vocabulary: &Vocabulary) -> Option<Summary> {
    let (key, now) = (SecretKey::from_seed([1; 32]), now());
    let mut selection = Selection::new(&[], &draft.claims(), vocabulary, &key);
    selection.set_words(words);
    selection.set_particulars(Particulars {
        experience: draft.experience.as_ref().map(|one| one.value),
        education: draft.education.as_ref().map(|one| one.value),
        ..Particulars::default()
    });
    let (content, _) = selection.content(Terms::default(), vocabulary).ok()?;
    let consent = Consent::give(key.public(), content, Present::Ask, now, LEASE_DEFAULT_MS).ok()?;
    let node = NodeId::from_bytes(vec![0; 34])?;
    Summary::new(&Signed::sign(consent, &key), 1, Reach::Direct(node), now).ok()
}
