//! Which licences a CV states. That takes a line with nothing but the licence, its issuer, number, place and dates, in a
//! list of qualifications. Whatever is not understood on, above or below that line makes the licence a guess, so no wording
//! of an objection needs to be known.
//!
//! Specification: `spec/extraction.md`, "Guesses".

use std::ops::Range;

use super::{
    Importance, Proposal, layout, particulars,
    patterns::Cues,
    personal, sections,
    tally::excerpt,
    words::{self, CONJUNCTIONS},
};
use crate::{
    limits::{EXTRACTION_BYTES_MAX, EXTRACTION_SENTENCE_BYTES_MAX},
    skill::SkillId,
    titles::{self, Period},
    vocabulary::{Vocabulary, licence},
};

/// Words that leave the meaning of a heading as it is.
const NEUTRAL: &str = "professional technical key other additional information weitere";

const REMARK_WORDS: usize = 2;

/// What the nearest heading announces.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Heading {
    Licences,
    /// Skills, or licences together with education. A job title or a period there may be that of a course.
    Mixed,
    /// A line within either that may be a subheading: `Planned`.
    Unknown,
    Other,
}

/// A line as its owner wrote it, with all its cells and what was wrapped.
struct Row {
    text: String,
    number: usize,
    /// The indentation of an item of a list.
    bullet: Option<usize>,
    /// Whether its layout is that of a heading.
    is_set_off: bool,
    has_footnote: bool,
    licences: Vec<(&'static SkillId, Range<usize>)>,
}

/// Adds the licences of sections that are not read otherwise, such as memberships and awards. A referee's are left out.
pub(super) fn offer_left_out(
    proposals: &mut Vec<Proposal>,
    outline: &sections::Outline,
    vocabulary: &Vocabulary,
) {
    let mut is_referee = false;
    for (text, line) in outline.screened.lines().zip(1_usize..) {
        let next = outline.aside.partition_point(|lines| lines.end <= line);
        let is_aside = outline.aside.get(next).is_some_and(|lines| lines.contains(&line));
        is_referee = is_aside && (is_referee || crate::stems::normalised(text).contains("refere"));
        if !is_aside || is_referee {
            continue;
        }
        for (found, bytes) in licence::mentioned_in(sections::prefix(text, EXTRACTION_SENTENCE_BYTES_MAX)) {
            if !vocabulary.occupations().is_empty() && proposals.iter().all(|one| one.skill != found.id) {
                let name = &text[bytes];
                proposals.push(Proposal {
                    skill: found.id.clone(),
                    alternatives: Vec::new(),
                    weight: 1,
                    level: None,
                    importance: Importance::Duty,
                    sentence: excerpt(text, name),
                    words: crate::text::shown(name),
                    line,
                    is_guess: true,
                });
            }
        }
    }
}

/// Decides for each proposed licence whether it is a guess, and gives it the line that decided. `year` is the present one.
pub(super) fn settle(proposals: &mut [Proposal], text: &str, year: Option<u16>) {
    if !proposals.iter().any(|one| licence::is_exact(&one.skill)) {
        return;
    }
    let rows = rows(sections::prefix(text, EXTRACTION_BYTES_MAX));
    let (mut stated, mut doubted, mut above) = (Vec::new(), Vec::new(), Heading::Mixed);
    for (at, row) in rows.iter().enumerate() {
        if let Some(heading) = row.heading() {
            above = heading;
            continue;
        }
        let (heading, below) = (row.label().filter(|_| above != Heading::Unknown), &rows[at + 1..]);
        let (heading, start) = heading.unwrap_or((above, 0));
        if !row.licences.is_empty() && row.states(start, heading, below, year) {
            stated.push(row);
            continue;
        }
        doubted.extend(matches!(heading, Heading::Licences | Heading::Unknown).then_some(row));
        if at == 0 {
            above = Heading::Other;
        } else if above != Heading::Other && row.may_head(below.first()) {
            above = Heading::Unknown;
        }
    }
    for proposal in proposals.iter_mut().filter(|one| licence::is_exact(&one.skill)) {
        let [stated, doubted] = [&stated, &doubted].map(|rows| {
            rows.iter().copied().find(|row| row.licences.iter().any(|(id, _)| **id == proposal.skill))
        });
        proposal.is_guess = stated.is_none() || doubted.is_some();
        if let Some(row) = doubted.or(stated).or_else(|| rows.iter().find(|row| row.number == proposal.line))
        {
            (proposal.sentence, proposal.line) = (excerpt(&row.text, &proposal.words), row.number);
        }
    }
}

fn rows(text: &str) -> Vec<Row> {
    let source: Vec<&str> = text.lines().collect();
    let is_blank = |at: usize| source.get(at).is_none_or(|line| line.trim().is_empty());
    let row = |cells: &[layout::Line]| {
        let (first, raw) = (&cells[0], source[cells[0].number - 1]);
        let text = Vec::from_iter(cells.iter().map(|cell| cell.text.as_str())).join(" | ");
        let opens_block = is_blank(first.number.wrapping_sub(2)) && !is_blank(first.number);
        // The layout drops what looks like a placeholder: `[PENDING]`.
        let has_footnote =
            raw.contains('[') || raw.replace("**", "").trim_start_matches([' ', '*']).contains('*');
        Row {
            number: first.number,
            bullet: first.is_bullet.then(|| raw.len() - raw.trim_start().len()),
            is_set_off: first.is_marked || text.ends_with(':') || opens_block,
            has_footnote,
            licences: licence::names_in(sections::prefix(&text, EXTRACTION_SENTENCE_BYTES_MAX)),
            text,
        }
    };
    layout::lines(text).chunk_by(|a, b| a.number == b.number).map(row).collect()
}

impl Heading {
    fn of(text: &str) -> Option<Heading> {
        let words = words::split(sections::prefix(text, EXTRACTION_SENTENCE_BYTES_MAX));
        let cues = Cues::of(&words);
        let is_document = |at: usize| cues.covers("credentials", at) || particulars::is_document(&words[at]);
        let is_skill = |at: usize| cues.covers("skills", at) || cues.covers("required", at);
        let all = || 0..words.len();
        let is_plain = all().all(|at| {
            is_document(at)
                || is_skill(at)
                || ["education", "private"].iter().any(|cue| cues.covers(cue, at))
                || [CONJUNCTIONS, NEUTRAL].iter().any(|list| words[at].is_in(list))
        });
        match () {
            () if is_plain && all().any(is_document) && !cues.has("education") => Some(Heading::Licences),
            () if is_plain && all().any(|at| is_document(at) || is_skill(at)) => Some(Heading::Mixed),
            () => sections::is_heading(text).then_some(Heading::Other),
        }
    }
}

impl Row {
    fn heading(&self) -> Option<Heading> {
        (self.bullet.is_none() && self.licences.is_empty()).then(|| Heading::of(&self.text))?
    }

    /// The heading in `Licences: RN`, and where it ends.
    fn label(&self) -> Option<(Heading, usize)> {
        let end = self.text.find([':', '|'])?;
        Some((Heading::of(&self.text[..end])?, end))
    }

    /// Whether it states its licences, from byte `start` on and together with the rows that may belong to it.
    fn states(&self, start: usize, heading: Heading, below: &[Row], year: Option<u16>) -> bool {
        if self.has_footnote || matches!(heading, Heading::Unknown | Heading::Other) {
            return false;
        }
        let mut rest = self.text.clone();
        for bytes in self.licences.iter().map(|(_, bytes)| bytes.clone()).chain(std::iter::once(0..start)) {
            rest.replace_range(bytes.clone(), &",".repeat(bytes.len()));
        }
        below
            .iter()
            .take_while(|next| next.may_continue(self))
            .for_each(|next| rest.extend([", ", &next.text]));
        let is_job_title = || {
            !words::split(&rest).iter().any(particulars::is_document)
                && self.licences.iter().any(|(_, bytes)| titles::is_preferred(&self.text[bytes.clone()]))
        };
        particulars::are_all(&rest)
            && particulars::are_in_force(&rest, year, heading == Heading::Licences)
            && (heading == Heading::Licences || !is_job_title())
    }

    /// Whether it may be a remark on an entry above it.
    fn may_continue(&self, entry: &Row) -> bool {
        // A dated item of a few words is more likely a remark than a further certificate: `Expected May 2028`.
        let is_remark = Period::of(&self.text).is_some()
            && words::split(&self.text).iter().filter(|word| !personal::is_counting(word)).count()
                <= REMARK_WORDS;
        let is_sibling = entry.bullet.is_some() && self.bullet == entry.bullet && !is_remark;
        let is_section = self.heading().is_some()
            || self.is_set_off && Period::of(&self.text).is_none()
            || self.label().is_some_and(|(heading, _)| heading != Heading::Licences);
        self.licences.is_empty() && !is_sibling && !is_section && !self.is_other_qualification()
    }

    /// Whether it may be a heading of the rows below it.
    fn may_head(&self, next: Option<&Row>) -> bool {
        if self.text.ends_with(':') {
            return true;
        }
        if let Some((_, first)) = self.licences.first() {
            return self.label().is_none() && self.text[..first.start].contains([':', '|']);
        }
        (self.bullet.is_none() || next.is_some_and(|next| next.bullet > self.bullet))
            && self.label().is_none()
            && !self.is_other_qualification()
            && !particulars::are_all(&self.text)
    }

    /// Whether it names a degree, or a certificate that the table lacks: `Certified Widget Inspector`.
    fn is_other_qualification(&self) -> bool {
        let name = self.text.split([',', '(', '|']).next().unwrap_or_default();
        let words = words::split(name);
        Cues::of(&words).covers("degree", 0)
            || words.len() > 2 && particulars::is_document(&words[0]) && titles::ends_in_person(name)
    }
}
