//! Whose texts have the words of a strict search. The terms are the keys of `wording`, so the answer is that of `WordSet::has`.
//!
//! A star is expanded to every word that meets it. It reads each of their lists once, and so at most the segment's words.

use std::{cmp::Reverse, collections::HashMap, sync::OnceLock};

use knackmesh_protocol::wording::{Key, Words};
use tantivy::SegmentReader;

use super::{
    bits::Bits,
    schema::{Fields, KeyFields},
    terms::Lists,
};

/// A word is common if one in so many people has it. Its set is then no larger than its list of documents.
const COMMON: u32 = if cfg!(test) { 4 } else { 32 };
/// Common words whose sets are kept, for a bit a person each.
const COMMON_MAX: usize = if cfg!(test) { 3 } else { 1024 };
/// Words that are looked through at once for a part of a word.
const PAGE_WORDS: usize = if cfg!(test) { 2 } else { 32 };

/// Words, and where they are looked for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Sought<'q> {
    pub words: &'q Words,
    /// Whether the labels of a person's claims count beside her own texts.
    pub in_labels: bool,
}

/// The dictionaries of one segment: of own texts, and of labels. Each is read when it is first needed.
#[derive(Default)]
pub(super) struct Dictionaries([OnceLock<Dictionary>; 2]);

impl Dictionaries {
    /// The documents in whose texts the words occur.
    pub fn having(
        &self,
        sought: Sought<'_>,
        segment: &SegmentReader,
        fields: &Fields,
    ) -> tantivy::Result<Bits> {
        let mut all: Option<Bits> = None;
        for key in sought.words.keys() {
            let mut found = Bits::none(segment.max_doc());
            for (kept, fields) in
                self.0.iter().zip([fields.own, fields.labels]).take(1 + usize::from(sought.in_labels))
            {
                let dictionary = match kept.get() {
                    Some(dictionary) => dictionary,
                    None => {
                        let read = Dictionary::read(segment, fields)?;
                        kept.get_or_init(|| read)
                    }
                };
                dictionary.add(&key, segment, &mut found)?;
            }
            all = Some(match all {
                Some(all) => all.and(&found),
                None => found,
            });
        }
        Ok(all.unwrap_or_else(|| Bits::none(segment.max_doc())))
    }
}

/// The single words of some texts in one segment.
struct Dictionary {
    fields: KeyFields,
    /// Each on a line. Looking for a part of a word takes far longer in tantivy's dictionary.
    pages: Vec<Box<str>>,
    common: HashMap<Box<str>, Bits>,
}

impl Dictionary {
    fn read(segment: &SegmentReader, fields: KeyFields) -> tantivy::Result<Dictionary> {
        let mut lists = Lists::open(segment, fields.word)?;
        let inverted = lists.inverted.clone();
        let (mut lines, mut frequent) = (String::new(), Vec::new());
        let mut words = inverted.terms().stream()?;
        while words.advance() {
            let (word, people) = (str::from_utf8(words.key()).unwrap_or_default(), words.value().doc_freq);
            lines.extend([word, "\n"]);
            if people >= segment.max_doc().div_ceil(COMMON) {
                frequent.push((Reverse(people), Box::<str>::from(word)));
            }
        }
        let lines = Vec::from_iter(lines.lines());
        let pages = lines.chunks(PAGE_WORDS).map(|page| page.join("\n").into()).collect();
        frequent.sort_unstable();
        let mut common = HashMap::new();
        for (_, word) in frequent.into_iter().take(COMMON_MAX) {
            let mut found = Bits::none(segment.max_doc());
            lists.add_term(word.as_bytes(), &mut found)?;
            common.insert(word, found);
        }
        Ok(Dictionary { fields, pages, common })
    }

    /// Adds the documents that meet a key. A pair meets a star without a space only if one of its words does, so such a star
    /// reads no pairs.
    fn add(&self, key: &Key, segment: &SegmentReader, found: &mut Bits) -> tantivy::Result<()> {
        let mut lists = Lists::open(segment, self.fields.of(key.prefix()))?;
        match key {
            Key::Whole(whole) if self.add_common(whole, found) => {}
            Key::Whole(whole) => lists.add_term(whole.as_bytes(), found)?,
            Key::Start(_) => {
                // No text has this byte.
                let last = [key.prefix().as_bytes(), &[u8::MAX]].concat();
                let needs_list = |term: &[u8], found: &mut Bits| {
                    str::from_utf8(term).is_ok_and(|own| key.is_met_by(own) && !self.add_common(own, found))
                };
                lists.add_range([key.prefix().as_bytes(), &last], needs_list, found)?;
            }
            Key::Inside(part) => {
                // The part without an ending that a key may have lost.
                let stem = Key::Start(part.clone());
                for word in self.containing(stem.prefix()).filter(|word| key.is_met_by(word)) {
                    if !self.add_common(word, found) {
                        lists.add_term(word.as_bytes(), found)?;
                    }
                }
            }
        }
        Ok(())
    }

    /// Adds the documents of a word and says so, if it is a common one.
    fn add_common(&self, word: &str, found: &mut Bits) -> bool {
        self.common.get(word).map(|documents| found.add(documents)).is_some()
    }

    /// The words that contain a part, among others.
    fn containing<'a>(&'a self, part: &'a str) -> impl Iterator<Item = &'a str> {
        // `contains` uses SIMD, and `find` does not.
        self.pages.iter().filter(move |page| page.contains(part)).flat_map(|page| page.lines())
    }
}
