//! What is kept of a job so that it can be searched.

use crate::{
    place::{Hours, Town},
    skill::SkillId,
    terms::Region,
    vocabulary::{Vocabulary, licence},
    wording::{Key, WordSet},
};

/// What a posting states.
#[derive(Clone, Debug, Default)]
pub struct JobFacts<'a> {
    /// Its title.
    pub title: &'a str,
    /// The name that its employer states, and the one that a directory has.
    pub employer: [Option<&'a str>; 2],
    /// Where the work is.
    pub town: Option<Town>,
    /// The region of its terms.
    pub region: Option<&'a Region>,
    /// Full or part time.
    pub hours: Option<Hours>,
    /// Whether the work is remote.
    pub is_remote: bool,
    /// What it requires, without the alternatives.
    pub skills: Vec<&'a SkillId>,
}

/// A job without its text, ready to be searched.
#[derive(Clone, Debug)]
pub struct JobKeys {
    /// Of its title, employer and town.
    pub(super) heading: KeySet,
    pub(super) skills: KeySet,
    /// Its occupation and licences.
    pub(super) work: Vec<SkillId>,
    pub(super) town: Option<Town>,
    pub(super) region: Option<Region>,
    pub(super) hours: Option<Hours>,
    pub(super) is_remote: bool,
}

impl JobKeys {
    /// Computes them.
    pub fn new(job: &JobFacts<'_>, vocabulary: &Vocabulary) -> JobKeys {
        let towns = job.town.into_iter().flat_map(|town| [town.name(false), town.name(true)]);
        let mut heading: WordSet = towns.collect();
        job.employer.into_iter().flatten().chain([job.title]).for_each(|text| heading.add(text));
        let mut skills = WordSet::default();
        // Whatever has no name is shown as its URI.
        for id in job.skills.iter().filter(|id| !id.is_occupation()) {
            let name = vocabulary.display_name(id);
            if name != id.as_str() {
                skills.add(&name);
            }
        }
        let work = job.skills.iter().copied().filter(|id| id.is_occupation() || licence::is_exact(id));
        let region_of = |town: Town| {
            let state = town.state().and_then(|state| format!("{}-{state}", town.region()).parse().ok());
            state.unwrap_or_else(|| town.region())
        };
        JobKeys {
            heading: KeySet::from(&heading),
            skills: KeySet::from(&skills),
            work: work.cloned().collect(),
            town: job.town,
            region: job.town.map(region_of).or_else(|| job.region.cloned()),
            hours: job.hours,
            is_remote: job.is_remote,
        }
    }
}

/// A [`WordSet`] that no longer changes, in a tenth of its memory.
#[derive(Clone, Debug, Default)]
pub struct KeySet {
    /// The keys of single words in their order, with nothing between them.
    letters: Box<str>,
    /// Where each begins and ends.
    words: Box<[(u32, u32)]>,
    /// Two words in a row by their numbers, sorted. No advert has more words than these can count.
    pairs: Box<[(u16, u16)]>,
    /// Most jobs lack most keys, and a binary search among their words has a dozen cache misses.
    filter: Bloom,
}

impl KeySet {
    /// The keys of a job's text.
    pub fn of_text(text: &str) -> KeySet {
        let mut set = WordSet::default();
        set.add_prose(text);
        KeySet::from(&set)
    }

    /// As [`WordSet::has_key`].
    pub(super) fn has(&self, key: &Key) -> bool {
        if matches!(key, Key::Whole(whole) if !self.filter.may_have(whole)) {
            return false;
        }
        if let Key::Inside(part) = key {
            // One pass over all letters rules out most texts. A key may have lost the part's ending.
            return self.letters.contains(Key::Start(part.clone()).prefix())
                && self.words.iter().any(|word| key.is_met_by(self.word(*word)));
        }
        let Some((first, rest)) = key.prefix().split_once(' ') else {
            return self.beginning_with(key.prefix()).any(|(_, word)| key.is_met_by(word));
        };
        let Some(number) = self.number(first) else { return false };
        self.beginning_with(rest).any(|(second, word)| {
            u16::try_from(second).is_ok_and(|second| self.pairs.binary_search(&(number, second)).is_ok())
                && key.is_met_by(&format!("{first} {word}"))
        })
    }

    fn word(&self, (start, end): (u32, u32)) -> &str {
        &self.letters[start as usize..end as usize]
    }

    fn number(&self, key: &str) -> Option<u16> {
        u16::try_from(self.words.binary_search_by(|word| self.word(*word).cmp(key)).ok()?).ok()
    }

    fn beginning_with<'s>(&'s self, start: &'s str) -> impl Iterator<Item = (usize, &'s str)> {
        let from = self.words.partition_point(|word| self.word(*word) < start);
        let rest = self.words[from..].iter().map(move |word| self.word(*word));
        (from..).zip(rest.take_while(move |word| word.starts_with(start)))
    }
}

impl From<&WordSet> for KeySet {
    fn from(set: &WordSet) -> KeySet {
        let (mut letters, mut words) = (String::new(), Vec::new());
        for key in set.keys().filter(|key| !key.contains(' ')) {
            words.push((letters.len() as u32, (letters.len() + key.len()) as u32));
            letters.push_str(key);
        }
        let single = KeySet { letters: letters.into(), words: words.into(), ..KeySet::default() };
        let pair = |key: &str| {
            let (first, second) = key.split_once(' ')?;
            single.number(first).zip(single.number(second))
        };
        let mut pairs: Vec<(u16, u16)> = set.keys().filter_map(pair).collect();
        pairs.sort_unstable();
        KeySet { pairs: pairs.into(), filter: Bloom::of(set), ..single }
    }
}

/// A blocked Bloom filter: a byte for each key, which sets three bits of one block.
#[derive(Clone, Debug, Default)]
struct Bloom(Box<[u64]>);

impl Bloom {
    fn of(set: &WordSet) -> Bloom {
        let mut filter = Bloom(vec![0_u64; set.keys().count().div_ceil(8)].into());
        for key in set.keys() {
            let (block, bits) = filter.place(key);
            filter.0[block] |= bits;
        }
        filter
    }

    fn may_have(&self, key: &str) -> bool {
        let (block, bits) = self.place(key);
        self.0.get(block).is_some_and(|own| own & bits == bits)
    }

    /// By a multiplicative hash, whose high bits are the well-mixed ones.
    fn place(&self, key: &str) -> (usize, u64) {
        let mixed = |hash: u64, byte: u8| (hash ^ u64::from(byte)).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        let hash = key.bytes().fold(0, mixed);
        let bits = [22, 28, 34].into_iter().fold(0_u64, |bits, shift| bits | (1 << ((hash >> shift) % 64)));
        ((((hash >> 40) * self.0.len() as u64) >> 24) as usize, bits)
    }
}
