//! A segment's posting lists by the numbers of skills, in memory and with each claim's level and strength.
//!
//! A job has 250 terms. Finding them in the term dictionary of each segment, and unpacking their lists, takes longer than
//! reading these.

use knackmesh_protocol::skill::Level;

/// Steps in which the strength of a backed claim is rounded up.
const STEPS: u32 = 31;
/// All grades are below this.
pub(super) const GRADES: usize = 256;

/// The claims of one segment, by skill.
pub(super) struct Postings {
    /// By the number of a skill, with one more to end the last.
    starts: Vec<u32>,
    postings: Vec<Posting>,
    /// By grade: that of its strongest claim, as a factor.
    strengths: [f32; GRADES],
    strongest: f32,
}

/// A document, then its grade: three bits of level, and five of strength that are zero for a bare claim.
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
    pub fn grade(self) -> usize {
        self.0 as usize % GRADES
    }

    /// As in `Facts`.
    #[inline]
    pub fn level(self) -> u8 {
        (self.0 >> 5 & 7) as u8
    }

    /// A claim without a level is found where the lowest is asked for.
    #[inline]
    pub fn reaches(self, least: Level) -> bool {
        (least == Level::MIN) | (least.get()..=Level::MAX.get()).contains(&self.level())
    }

    /// Whether it is the holder's word alone.
    pub fn is_bare(self) -> bool {
        self.0 & STEPS == 0
    }
}

/// One claim, for [`Postings::new`].
pub(super) struct Entry {
    pub document: u32,
    pub concept: u32,
    pub level: u8,
    pub is_bare: bool,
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
        let mut strengths = [0.0_f32; GRADES];
        for claim in claims {
            let steps = ((claim.strength / strongest * STEPS as f32) as u32 + 1).min(STEPS);
            let steps = if claim.is_bare { 0 } else { steps };
            let posting = Posting(claim.document << 8 | u32::from(claim.level) << 5 | steps);
            strengths[posting.grade()] = strengths[posting.grade()].max(claim.strength);
            let at = &mut next[claim.concept as usize];
            postings[*at as usize] = posting;
            *at += 1;
        }
        Postings { starts, postings, strengths, strongest }
    }

    /// The claims of a skill, by ascending document.
    #[inline]
    pub fn of(&self, concept: u32) -> &[Posting] {
        match self.starts.get(concept as usize..concept as usize + 2) {
            Some([start, end]) => &self.postings[*start as usize..*end as usize],
            _ => &[],
        }
    }

    /// At least the strength of each of its claims, as a factor.
    pub fn strongest(&self) -> f32 {
        self.strongest
    }

    /// At least the strength of one of its claims, as a factor.
    #[inline]
    pub fn strength(&self, posting: Posting) -> f32 {
        self.strengths[posting.grade()]
    }
}
