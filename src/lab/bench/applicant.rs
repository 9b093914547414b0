//! The profile of somebody who changes nothing in the web UI, and the list of a search, without a home or a network.

use knackmesh_client::{
    hiring::finding::ReadFind,
    wallet::{claims, draft::ProfileDraft},
};
use knackmesh_node::search::typed::{Part, Placer};
use knackmesh_protocol::{
    consent::{Consent, Present},
    credential::cv::CvFormat,
    id::NodeId,
    key::SecretKey,
    keywords::OwnWords,
    limits::LEASE_DEFAULT_MS,
    ranking::{self, Ranker},
    signed::Signed,
    summary::{Content, Particulars, Reach, Selection, Summary, Terms},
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

/// The summary of a draft, with these own words and its list if she confirms any; `None` without any claim.
pub(super) fn summary(
    draft: &ProfileDraft,
    words: Option<OwnWords>,
    vocabulary: &Vocabulary,
) -> Option<Summary> {
    let key = SecretKey::from_seed([1; 32]);
    let mut selection = Selection::new(&[], &draft.claims(), vocabulary, &key);
    if let Some(words) = words {
        selection.set_word_list(draft.word_list());
        selection.set_words(words);
    }
    selection.set_particulars(Particulars {
        experience: draft.experience.as_ref().map(|one| one.value),
        education: draft.education.as_ref().map(|one| one.value),
        ..Particulars::default()
    });
    summary_of(selection.content(Terms::default(), vocabulary).ok()?.0)
}

/// The summary that publishes a content.
pub fn summary_of(content: Content) -> Option<Summary> {
    let (key, now) = (SecretKey::from_seed([1; 32]), now());
    let consent = Consent::give(key.public(), content, Present::Ask, now, LEASE_DEFAULT_MS).ok()?;
    let node = NodeId::from_bytes(vec![0; 34])?;
    Summary::new(&Signed::sign(consent, &key), 1, Reach::Direct(node), now).ok()
}

/// Somebody in a search's list.
pub struct Listed {
    /// The place among the people who were searched.
    pub at: usize,
    pub points: i64,
    pub part: Part,
}

/// The people whom Search lists, in their order.
pub fn list(asked: &ReadFind, people: &[Option<Summary>], vocabulary: &Vocabulary) -> Vec<Listed> {
    let query = &asked.typed.query;
    let (ranker, placer) =
        (Ranker::new(query, vocabulary, now()), Placer::new(query, asked.job(), vocabulary, now()));
    let listed = |(at, summary): (usize, &Option<Summary>)| {
        let summary = summary.as_ref()?;
        let standing = ranking::stated_for_anyone(summary);
        ranking::matches(query, summary, &standing, vocabulary).then(|| Listed {
            at,
            points: ranker.points(summary, &standing),
            part: placer.part(summary, &standing, &[]),
        })
    };
    let mut all = Vec::from_iter(people.iter().enumerate().filter_map(listed));
    all.sort_by_key(|one| (one.part, std::cmp::Reverse(one.points)));
    all
}
