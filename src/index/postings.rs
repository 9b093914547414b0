//! A segment's posting lists by the numbers of skills, in memory and with each claim's level and strength.
//!
//! A job has 250 terms. Finding them in the term dictionary of each segment, and unpacking their lists, takes longer than
//! reading these.

use knackmesh_protocol::skill::Level;

/// Steps in which a strength is rounded up.
pub(super) const STEPS: u32 = 31;

/// The claims of one segment, by skill.
pub(super) struct Postings {
    /// By the number of a skill, with one more to end the last.
    starts: Vec<u32>,
    postings: Vec<Posting>,
    /// The strength of [`STEPS`] steps, as a factor.
    pub strongest: f32,
}

/// A document, then three bits of level and five of strength.
#[derive(Clone, Copy, Default)]
pub(super) struct Posting(u32);

impl Posting {
    /// Segments are not merged beyond ten million documents.
    pub const DOCUMENTS_MAX: u32 = 1 << 24;

    #[inline]
    pub fn doc_id(self) -> u32 {
        self.0 >> 8
    }

    #[inline]
    pub fn reaches(self, least: Level) -> bool {
        self.0 >> 5 & 7 >= u32::from(least.get())
    }

    #[inline]
    pub fn steps(self) -> u32 {
        self.0 & STEPS
    }
}

/// One claim, for [`Postings::new`].
pub(super) struct Entry {
    pub document: u32,
    pub concept: u32,
    pub level: u8,
    pub strength: f32,
}

impl Postings {
    /// Inverts the claims of `concepts` skills. They come by ascending document.
    pub fn new(concepts: usize, claims: impl Iterator<Item = Entry> + Clone) -> Postings {
        let (mut starts, mut strongest) = (vec![0; concepts + 1], f32::MIN_POSITIVE);
        for claim in claims.clone() {
            starts[claim.concept as usize + 1] += 1;
            strongest = strongest.max(claim.strength);
        }
        (1..=concepts).for_each(|at| starts[at] += starts[at - 1]);
        let (mut next, mut postings) = (starts.clone(), vec![Posting::default(); starts[concepts] as usize]);
        for claim in claims {
            let steps = ((claim.strength / strongest * STEPS as f32) as u32 + 1).min(STEPS);
            let at = &mut next[claim.concept as usize];
            postings[*at as usize] = Posting(claim.document << 8 | u32::from(claim.level) << 5 | steps);
            *at += 1;
        }
        Postings { starts, postings, strongest }
    }

    /// The claims of a skill, by ascending document.
    #[inline]
    pub fn of(&self, concept: u32) -> &[Posting] {
        match self.starts.get(concept as usize..concept as usize + 2) {
            Some([start, end]) => &self.postings[*start as usize..*end as usize],
            _ => &[],
        }
    }
}
