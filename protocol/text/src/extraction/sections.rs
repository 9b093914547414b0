//! The outline of a document: its title, and the sentences that describe the work, each with its section.

use std::ops::Range;

use super::{
    Genre,
    employer::Employer,
    layout::{self, Line},
    level,
    patterns::Cues,
    personal::Screened,
    words::{self, Word},
};
use crate::{
    limits::{EXTRACTION_BYTES_MAX, EXTRACTION_SENTENCE_BYTES_MAX, LINKING_SENTENCES_MAX},
    skill::Level,
    titles,
};

const HEADING_WORDS: usize = 7;
/// Words of an unknown heading that ends the education.
const HISTORY_WORDS: usize = 4;
const TITLE_WORDS: usize = 14;
/// Lines in which an advert without a title says whom it seeks.
const OPENING_LINES: usize = 12;

/// A line of more words is prose, not a contact detail.
const DETAIL_WORDS: usize = 9;
/// A line of more words is a paragraph, not an item of a list.
const PARAGRAPH_WORDS: usize = 25;

/// What adverts say of an employer: `Acme builds payment software`.
const EMPLOYER_VERBS: &str = "is are has was makes builds sells provides offers operates runs serves develops produces delivers helps imports manufactures specialises";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Section {
    /// Before the first heading.
    Opening,
    Work,
    /// A CV's skills; an advert's requirements.
    Skills,
    Preferred,
    /// Address, pay, hours: left out, and ended by prose.
    Details,
    /// Hobbies, benefits, the employer: left out.
    Unrelated,
}

/// What the heading above a line of a CV says beyond its [`Section`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Part {
    #[default]
    Other,
    WorkHistory,
    Education,
    Credentials,
}

/// What stands around a line of an advert.
#[derive(Clone, Copy)]
struct Neighbours {
    follows_item: bool,
    leads_list: bool,
    /// Whether more items follow on its line of the source.
    is_continued: bool,
}

pub(super) struct Sentence {
    pub text: String,
    pub line: usize,
    pub section: Section,
    pub part: Part,
    /// That of the heading above it.
    pub level: Option<Level>,
}

#[derive(Default)]
pub(super) struct Outline {
    pub title: String,
    pub sentences: Vec<Sentence>,
    pub is_cut: bool,
    pub language: &'static str,
    /// A CV's personal details, which are in no sentence.
    pub ignored: Vec<String>,
    /// What may be the name of a CV's owner.
    pub owner: Vec<String>,
    /// A CV's text with a placeholder for its owner, line for line.
    pub screened: String,
    /// The lines of an advert that are about the employer or the benefits.
    pub aside: Vec<Range<usize>>,
    pub employer: Employer,
    /// As [`Extraction::other_demands`](super::Extraction::other_demands).
    pub other_demands: Vec<(String, usize)>,
    /// Whether the last heading announced demands, as `Physical requirements` does.
    is_demanding: bool,
    /// The present year, if it is known.
    pub year: Option<u16>,
    /// That of the line at hand.
    part: Part,
    /// Likewise.
    level: Option<Level>,
}

impl Part {
    fn of(heading: &str) -> Part {
        let cues = Cues::of(&words::split(heading));
        let parts = [
            ("work history", Part::WorkHistory),
            ("education", Part::Education),
            ("credentials", Part::Credentials),
        ];
        parts.into_iter().find(|(cue, _)| cues.has(cue)).map_or(Part::Other, |(_, part)| part)
    }
}

impl Section {
    fn counts(self) -> bool {
        !matches!(self, Section::Details | Section::Unrelated)
    }
}

impl Outline {
    pub fn of(text: &str, genre: Genre) -> Outline {
        let start = prefix(text, EXTRACTION_BYTES_MAX);
        let mut outline = Outline { is_cut: start.len() < text.len(), ..Outline::default() };
        let lines = if genre == Genre::Cv {
            let Screened { lines, text, ignored, owner } = Screened::of(start);
            (outline.screened, outline.ignored, outline.owner) = (text, ignored, owner);
            outline.language =
                titles::language(&lines.iter().flat_map(|line| [&line.text, "\n"]).collect::<String>());
            lines
        } else {
            outline.language = titles::language(start);
            match genre {
                Genre::Advert => {
                    let is_heading = |text: &str| heading(text, genre).is_some();
                    let lines =
                        layout::lines(&layout::unflattened(&layout::unjoined(start, is_heading), is_heading));
                    outline.employer = Employer::of(&lines);
                    lines
                }
                _ => layout::lines(start),
            }
        };
        outline.title = title(&lines, genre);
        let mut section = Section::Opening;
        for (at, line) in lines.iter().enumerate() {
            if genre == Genre::Cv && outline.note_level(line, &lines[..at], section) {
                continue;
            }
            let (next, is_advert) = (lines.get(at + 1), genre == Genre::Advert && at > 0);
            let follows_item = is_advert && lines[at - 1].is_bullet;
            let leads = |next: &Line| next.is_bullet || follows_item && is_paragraph(next);
            let neighbours = Neighbours {
                follows_item,
                leads_list: is_advert && next.is_some_and(leads),
                is_continued: is_advert && next.is_some_and(|next| next.number == line.number),
            };
            if is_advert && section == Section::Skills && outline.ends_requirements(line) {
                section = Section::Work;
            }
            section = outline.add(line, neighbours, section, genre);
            if section == Section::Unrelated {
                outline.aside.push(line.number..next.map_or(usize::MAX, |next| next.number));
            }
        }
        if genre == Genre::Advert {
            outline.drop_introduction();
        }
        outline.is_cut |= outline.sentences.len() > LINKING_SENTENCES_MAX;
        outline.sentences.truncate(LINKING_SENTENCES_MAX);
        outline
    }

    /// Notes the level that holds in a line of a CV, and says whether the line is its heading. A level ends with its block.
    fn note_level(&mut self, line: &Line, before: &[Line], section: Section) -> bool {
        let is_listed = section == Section::Skills;
        let stated = level::of_heading(&line.text).filter(|_| is_listed && !line.is_bullet);
        let is_apart = |last: &Line| last.number + 1 < line.number && level::of_heading(&last.text).is_none();
        let is_ended = || {
            !line.is_bullet
                && (line.is_marked
                    || line.text.ends_with(':')
                    || is_heading(&line.text)
                    || before.last().is_some_and(is_apart))
        };
        self.level = stated.or(self.level.filter(|_| is_listed && !is_ended()));
        stated.is_some()
    }

    /// Adds the sentences of a line that count, and returns the section of the next line.
    fn add(&mut self, line: &Line, neighbours: Neighbours, mut lasting: Section, genre: Genre) -> Section {
        let (mut section, mut part) = (lasting, self.part);
        let is_lead_in = neighbours.leads_list
            && line.text.starts_with(char::is_uppercase)
            && !line.text.contains([':', '.', '!'])
            && line.text.split(' ').count() <= DETAIL_WORDS;
        // The dates of a job may have a line of their own.
        if genre == Genre::Cv
            && !line.text.contains(char::is_alphabetic)
            && titles::Period::of(&line.text).is_some()
        {
            let is_counted = section.counts() && (section != Section::Skills || is_period(&line.text));
            self.sentences.extend(is_counted.then(|| Sentence {
                text: line.text.clone(),
                line: line.number,
                section: Section::Work,
                part,
                level: None,
            }));
            return if is_counted && section == Section::Skills { Section::Work } else { lasting };
        }
        for mut text in layout::sentences(&line.text, EXTRACTION_SENTENCE_BYTES_MAX) {
            let is_announced = text.ends_with(':') || line.is_marked || is_lead_in;
            let (label, rest) = text.split_once(':').unwrap_or((text, ""));
            let is_alone = rest.trim().is_empty();
            let opened = heading(label, genre).filter(|_| !line.is_bullet || text.contains(':'));
            let is_item = genre == Genre::Advert && lasting == Section::Skills && is_alone && !is_announced;
            let opened = opened.filter(|_| !is_item || !is_bare_skill(label));
            if genre == Genre::Advert && !line.is_bullet && (opened.is_some() || is_announced) {
                self.is_demanding =
                    words::split(label).iter().any(|word| word.is_in("requirements required demands"));
            }
            match opened {
                Some(named) if is_alone => {
                    (section, lasting, part) = (named, named, Part::of(label));
                    self.part = part;
                    continue;
                }
                // `Label: content` holds for its line, and for the following ones only if it ends what is left out.
                Some(named) => {
                    part = Some(Part::of(label)).filter(|own| *own != Part::Other).unwrap_or(part);
                    (section, text) = (
                        if lasting == Section::Preferred && line.is_bullet { lasting } else { named },
                        rest.trim(),
                    );
                    if named.counts() && (!lasting.counts() || neighbours.is_continued) && !line.is_bullet {
                        lasting = named;
                    }
                }
                None if genre == Genre::Advert && !line.is_bullet && is_alone && is_titled(label) => {
                    lasting = announced(label, Section::Work, genre);
                    section = lasting;
                    continue;
                }
                None if is_announced && !line.is_bullet => {
                    // What is not understood and leads a further list does not continue the requirements.
                    let is_ended = neighbours.follows_item && lasting == Section::Skills;
                    lasting = announced(text, if is_ended { Section::Work } else { lasting }, genre);
                    section = lasting;
                }
                None if section == Section::Details
                    && (line.is_bullet || genre == Genre::Cv || text.split(' ').count() > DETAIL_WORDS) =>
                {
                    lasting = if lasting == Section::Details { Section::Work } else { lasting };
                    section = lasting;
                }
                // Dates mean that the work history has resumed, as it does beside a column of skills.
                None if genre == Genre::Cv && section == Section::Skills && is_period(text) => {
                    (section, lasting) = (Section::Work, Section::Work);
                }
                None => {}
            }
            // `Teaching experience`
            let is_short = !line.is_bullet && line.text.split(' ').count() <= HISTORY_WORDS;
            if matches!(part, Part::Education | Part::Credentials)
                && is_short
                && Part::of(&line.text) == Part::WorkHistory
            {
                (part, self.part) = (Part::WorkHistory, Part::WorkHistory);
            }
            let is_read = is_about_work(text, section, genre);
            let is_listed = section == Section::Skills || section == Section::Unrelated && self.is_demanding;
            if genre == Genre::Advert && (!is_read || !section.counts()) && is_demand(text, is_listed) {
                self.other_demands.push((text.to_owned(), line.number));
            }
            if is_read {
                let text = if is_lead_in && !line.is_bullet { format!("{text}:") } else { text.to_owned() };
                let level = self.level.filter(|_| section == Section::Skills);
                self.sentences.push(Sentence { text, line: line.number, section, part, level });
            }
        }
        lasting
    }

    /// Whether a line is a paragraph on the employer or the law below a list of requirements. Few adverts give it a heading.
    fn ends_requirements(&self, line: &Line) -> bool {
        let follows_list = self.sentences.iter().rev().take(2).all(|one| one.section == Section::Skills);
        follows_list && is_paragraph(line) && !line.text.ends_with(':') && {
            let words = words::split(prefix(&line.text, EXTRACTION_SENTENCE_BYTES_MAX));
            let cues = Cues::of(&words);
            // `At Acme, we`
            let is_own = words.iter().take(HEADING_WORDS).any(|word| word.is_in("we"));
            let sentences = layout::sentences(&line.text, EXTRACTION_SENTENCE_BYTES_MAX);
            let is_narrative = sentences.len() > 2 && {
                let first = words::split(sentences[0]);
                let asks = first.iter().any(|word| word.is_in("experience years degree"));
                let cues = Cues::of(&first);
                !asks && !starts_with_verb(&first) && !cues.has("candidate") && !cues.has("qualification")
            };
            (is_own || is_narrative || cues.has("boilerplate") || cues.has("blurb"))
                && !cues.has("seeks")
                && !cues.has("demand")
        }
    }

    /// Where headings follow, opening prose that does not address the candidate describes the employer.
    fn drop_introduction(&mut self) {
        let has_sections = self.sentences.iter().any(|sentence| sentence.section != Section::Opening);
        self.sentences.retain(|sentence| {
            if sentence.section != Section::Opening || !sentence.text.ends_with(['.', '!']) {
                return true;
            }
            let words = words::split(&sentence.text);
            !has_sections || starts_with_verb(&words) || Cues::of(&words).has("candidate")
        });
    }
}

/// At most so many bytes from the start of a text.
#[doc(hidden)]
pub fn prefix(text: &str, bytes: usize) -> &str {
    (0..=text.len().min(bytes)).rev().find_map(|end| text.get(..end)).unwrap_or_default()
}

pub(super) fn genre(text: &str) -> Genre {
    let (mut advert, mut cv) = (0, 0);
    for line in layout::lines(prefix(text, EXTRACTION_BYTES_MAX)) {
        let words = words::split(&line.text);
        let (cues, is_short) = (Cues::of(&words), words.len() <= 4);
        let is_heading =
            is_short && ["required", "preferred", "employer", "pitch"].iter().any(|cue| cues.has(cue));
        advert += usize::from(is_heading || words.iter().any(|word| word.is_in("you your we must required")));
        cv += usize::from(
            (is_short && cues.has("private"))
                || words.iter().any(|word| word.is_year() || word.is_in("i my")),
        );
    }
    if advert > cv { Genre::Advert } else { Genre::Cv }
}

/// Whether a line is a heading with words of its own: `Desired Skills For Engineers`, `Nursing Qualifications`.
fn is_titled(text: &str) -> bool {
    let words = words::split(text);
    let ([first, .., last], true) = (&words[..], words.len() <= DETAIL_WORDS) else { return false };
    let nouns = "requirements qualifications responsibilities duties abilities competencies";
    let is_named = (first.is_in(nouns)
        || last.is_in(nouns)
        || first.is_in("desired preferred required") && words.len() > 2)
        && words.iter().any(|word| word.is_in(nouns) || word.is_in("skills experience"));
    // `What You Bring To Our Team`
    let is_phrased =
        || !first.is_in("must we") && Cues::of(&words).spans("required").any(|cue| cue.len() > 1);
    words.iter().all(|word| word.is_capitalised() || word.is_in("and or of for to in ll re"))
        && !text.ends_with('.')
        && (is_named || is_phrased())
}

/// Whether the words of a heading are a requirement in a list without bullets: `Basic computer skills`.
fn is_bare_skill(text: &str) -> bool {
    let words = words::split(text);
    words.iter().any(|word| word.is_in("computer previous"))
        && words.last().is_some_and(|last| !last.is_capitalised())
}

fn is_paragraph(line: &Line) -> bool {
    !line.is_bullet && line.text.split(' ').nth(PARAGRAPH_WORDS).is_some()
}

fn is_period(text: &str) -> bool {
    words::split(text).iter().filter(|word| word.is_year() || word.is_in("present current today")).count()
        == 2
        && text.contains(['-', '–', '—'])
}

fn starts_with_verb(words: &[Word<'_>]) -> bool {
    words.first().is_some_and(|word| super::support::is_verb(word))
}

fn is_about_work(text: &str, section: Section, genre: Genre) -> bool {
    if genre != Genre::Advert {
        return section.counts();
    }
    let words = words::split(text);
    let cues = Cues::of(&words);
    let has_subject = matches!(section, Section::Opening | Section::Work)
        && !starts_with_verb(&words)
        && !(section == Section::Work && text.starts_with("The "))
        && words.iter().skip(1).take(6).any(|word| word.is_in(EMPLOYER_VERBS));
    let is_addressed =
        ["candidate", "mandatory", "optional", "qualification"].iter().any(|cue| cues.has(cue))
            || words.iter().any(|word| word.is_in("somebody someone"));
    let is_blurb = (has_subject || cues.has("blurb") || text.starts_with("Our ")) && !is_addressed;
    let is_offer =
        || words.iter().any(|word| word.is_in("get receive enjoy free eligible access benefit offered"));
    !cues.has("boilerplate") && !is_blurb && (section.counts() || (cues.has("demand") && !is_offer()))
}

/// Whether a sentence that is not about the work still demands something: `Must pass a background check`.
fn is_demand(text: &str, is_listed: bool) -> bool {
    let words = words::split(text);
    let cues = Cues::of(&words);
    let is_own = words.first().is_none_or(|first| first.is_in("we")) || text.starts_with("Our ");
    let insists = cues.has("screening") && cues.has("qualification")
        || words.iter().any(|word| word.is_in("must"))
        || words.last().is_some_and(|last| last.is_in("required"));
    let is_item = is_listed
        && !is_own
        && words.len() <= PARAGRAPH_WORDS
        && (cues.has("screening") || cues.has("qualification") || !cues.has("boilerplate"));
    let is_instruction = words.iter().any(|word| word.is_form_of("application resume cv"));
    (insists && !cues.has("negation") || is_item)
        && !is_instruction
        && !cues.has("optional")
        && !text.ends_with(':')
}

/// Whether a line of a CV is a known heading.
pub(super) fn is_heading(text: &str) -> bool {
    heading(text, Genre::Cv).is_some()
}

/// Whether a line of a CV is the heading of its skills.
pub(crate) fn opens_skills(text: &str) -> bool {
    heading(text, Genre::Cv) == Some(Section::Skills)
}

/// The section that a known heading opens: all its words are heading words.
fn heading(text: &str, genre: Genre) -> Option<Section> {
    let words = words::split(text);
    if words.len() > HEADING_WORDS {
        return None;
    }
    let cues = Cues::of(&words);
    let kinds = kinds(genre);
    let is_known = |at| cues.covers("filler", at) || kinds.iter().any(|(cue, _)| cues.covers(cue, at));
    let named = kinds.iter().find(|(cue, _)| cues.has(cue)).filter(|_| (0..words.len()).all(is_known));
    let is_pitch = genre == Genre::Advert
        && cues.has("pitch")
        && !cues.has("qualification")
        && (!cues.has("demand") || words[0].is_in("why") && !cues.has("required"))
        && !text.contains(char::is_numeric);
    // Small capitals come out of PDFs as `E DUCATION` or `S K I L L S`.
    let spaced = || text.get(1..2).filter(|c| *c == " ").and_then(|_| heading(&text.replace(' ', ""), genre));
    let named = named.map(|(_, section)| unless_mixed(*section, &words, &cues, genre));
    named.or(is_pitch.then_some(Section::Unrelated)).or_else(spaced)
}

/// Below `Duties and requirements`, only a sentence's own words make it a requirement.
fn unless_mixed(section: Section, words: &[Word<'_>], cues: &Cues, genre: Genre) -> Section {
    let is_mixed = genre == Genre::Advert
        && cues.has("requirements")
        && words.iter().any(|word| word.is_in("and"))
        && words.iter().any(|word| word.is_in("duties responsibilities description summary"));
    if section == Section::Skills && is_mixed { Section::Work } else { section }
}

/// The heading cues of a genre; the first that a heading has decides.
fn kinds(genre: Genre) -> &'static [(&'static str, Section)] {
    use Section::{Details, Preferred, Skills, Unrelated, Work};
    match genre {
        Genre::Cv => &[
            ("skills", Skills),
            ("background", Work),
            ("required", Skills),
            ("duties", Work),
            ("private", Unrelated),
            ("details", Details),
        ],
        Genre::Advert => &[
            ("preferred", Preferred),
            ("employer", Unrelated),
            ("details", Details),
            ("requirements", Skills),
            ("skills", Skills),
            ("duties", Work),
            ("summary", Work),
            ("required", Skills),
            ("background", Skills),
        ],
        Genre::Plain => &[],
        Genre::Course => &[
            ("prerequisites", Unrelated),
            ("requirements", Unrelated),
            ("skills", Skills),
            ("duties", Work),
            ("summary", Work),
            ("details", Details),
        ],
    }
}

/// The section after an unknown heading or a lead-in such as `To succeed you will need:`.
fn announced(text: &str, current: Section, genre: Genre) -> Section {
    let words = words::split(text);
    let cues = Cues::of(&words);
    // `Maintenance of the knowledge base:` heads duties.
    let is_incidental = |cue: &str| {
        genre == Genre::Advert
            && cue == "skills"
            && cues.spans(cue).all(|at| {
                words.get(at.end).is_some_and(|next| next.is_in("base management transfer sharing"))
            })
    };
    // So does `Employment services`.
    let is_field = |cue: &str| {
        genre == Genre::Advert
            && cue == "background"
            && cues.spans(cue).all(|at| words[at.start].is_in("employment") && at.end < words.len())
    };
    let named = kinds(genre)
        .iter()
        .find(|(cue, section)| section.counts() && cues.has(cue) && !is_incidental(cue) && !is_field(cue));
    match named {
        _ if genre == Genre::Advert && (cues.has("pitch") || cues.has("boilerplate")) && named.is_none() => {
            Section::Unrelated
        }
        _ if genre == Genre::Advert && (cues.has("optional") || cues.has("wishes")) => Section::Preferred,
        Some((_, section)) if genre == Genre::Advert && current != Section::Preferred => {
            unless_mixed(*section, &words, &cues, genre)
        }
        _ if genre == Genre::Advert && text.trim_end_matches(':').ends_with(" must") => Section::Skills,
        _ if genre == Genre::Advert && current != Section::Preferred && asks_of_candidate(&words, &cues) => {
            Section::Skills
        }
        // Other lead-ins below `Desirable` only divide that section.
        _ if genre == Genre::Advert && current == Section::Preferred && cues.has("insists") => {
            Section::Skills
        }
        _ if current.counts() || cues.has("employer") => current,
        _ => Section::Work,
    }
}

/// Whether a lead-in says what the candidate must bring: `You should be proficient in:`, `Applicants are familiar with:`.
fn asks_of_candidate(words: &[Word<'_>], cues: &Cues) -> bool {
    let is_demand = words.windows(2).any(|pair| pair[0].is_in("should must") && pair[1].is_in("be have"));
    let ends_in_qualification = words.last().is_some_and(|word| word.is_in("in with of"))
        && Cues::of(&words[words.len().saturating_sub(2)..]).has("qualification");
    !cues.has("negation")
        && !words.iter().any(|word| word.is_form_of("application become"))
        && (is_demand || ends_in_qualification)
}

/// What a `Job title:` label names, or else the first line if it is short.
fn title(lines: &[Line], genre: Genre) -> String {
    let labelled = lines.iter().enumerate().take(12).find_map(|(at, line)| {
        let (label, rest) = line.text.split_once(':').unwrap_or((&line.text, ""));
        let is_label = ["job title", "title", "position", "position title"]
            .contains(&label.trim().to_lowercase().as_str());
        let title = if rest.trim().is_empty() { &lines.get(at + 1)?.text } else { rest.trim() };
        is_label.then_some(title)
    });
    let mut opening = lines.iter().take(2).map(|line| line.text.as_str());
    let first = opening.find(|text| heading(text, genre) != Some(Section::Work));
    let first = first.filter(|text| !text.ends_with(':') && heading(text, genre).is_none());
    let first = if genre == Genre::Advert { first.map(without_particulars) } else { first };
    // Many adverts open with the employer's name or a site's menu.
    let below = || {
        let short = lines
            .iter()
            .take(6)
            .filter(|line| !line.is_bullet && line.text.split(' ').count() <= HEADING_WORDS);
        let mut opening = short.map(|line| line.text.as_str()).filter(|text| !text.contains([':', '.']));
        opening.find(|text| names_job(text) && heading(text, genre).is_none())
    };
    let sought = || lines.iter().take(OPENING_LINES).find_map(|line| sought(&line.text));
    let is_untitled = genre == Genre::Advert
        && labelled.is_none()
        && !first.is_some_and(|text| titles::is_title(text) && !is_slogan(text));
    let first = match is_untitled {
        true => first
            .and_then(up_to_gender_mark)
            .or_else(below)
            .or_else(sought)
            .or(first.filter(|text| !is_slogan(text))),
        false => first,
    };
    let sentence = |text| layout::sentences(text, EXTRACTION_SENTENCE_BYTES_MAX).first().copied();
    let mut titles = labelled.into_iter().chain(first).filter_map(sentence);
    let title = titles.find(|title| genre != Genre::Cv && title.split(' ').count() <= TITLE_WORDS);
    title.map(crate::text::shown).unwrap_or_default()
}

/// A line that is too long for a title, up to the place and the terms that boards append to it.
fn without_particulars(text: &str) -> &str {
    let head = [" - ", " – ", " | "].iter().filter_map(|mark| text.find(mark)).min().map(|end| &text[..end]);
    head.filter(|head| text.split(' ').count() > TITLE_WORDS && titles::is_title(head)).unwrap_or(text)
}

/// `Koch (m/w/d)`, whatever follows it.
fn up_to_gender_mark(text: &str) -> Option<&str> {
    let mark = text.split(' ').take(HEADING_WORDS).skip(1).find(|word| titles::is_gender_mark(word))?;
    Some(text[..text.find(mark)? + mark.len()].trim_end_matches(','))
        .filter(|head| titles::is_title(head) && sought(head).is_none())
}

/// Whether a short line below the first is a job title.
fn names_job(text: &str) -> bool {
    let is_time = |word: &str| ["AM", "PM"].contains(&word) && text.contains(char::is_numeric);
    !is_slogan(text)
        && !text.split(' ').any(is_time)
        && (titles::ends_in_person(text)
            || titles::is_preferred(text)
            || titles::is_title(text) && (text.contains("m/") || text.contains("/m") || text.contains("H/F")))
}

/// Whether a line addresses the reader: `We're hiring!`, `Join our team`.
fn is_slogan(text: &str) -> bool {
    let words = words::split(text);
    text.ends_with(['!', '?']) && !titles::ends_in_person(text) && !titles::has_english_head(text)
        || words
            .first()
            .is_some_and(|word| word.is_in("we join are do come wir nous buscamos cerchiamo wij szukamy"))
}

/// The job title in `we are looking for an experienced electrician to join us`.
fn sought(text: &str) -> Option<&str> {
    let words = words::split(text);
    let cues = Cues::of(&words);
    cues.spans("seeks").find_map(|cue| {
        let rest = &words[cue.end..];
        let rest = &rest[rest
            .iter()
            .take_while(|word| word.is_in("a an nach eine einen einem einer n un une una een"))
            .count()..];
        let goes_on = |(at, word): &(usize, &Word<'_>)| {
            (*at == 0 || !word.follows_break)
                && !word.is_in("to who with for in at on fur zur mit pour para per voor")
        };
        let (_, last) = rest.iter().enumerate().take(HEADING_WORDS).take_while(goes_on).last()?;
        Some(&text[rest[0].at.start..last.at.end]).filter(|title| titles::is_title(title))
    })
}
