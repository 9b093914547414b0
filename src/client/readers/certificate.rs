//! The title, issuer and expiry of a certificate on paper, from its text in English or German.

mod title;

use std::ops::Range;

use jiff::{ToSpan, civil::Date};
use knackmesh_protocol::{
    text::{counted, shown},
    vocabulary::licence,
};

use crate::{
    files::{
        date,
        layout::{Layout, Line},
    },
    wallet::PaperCertificate,
};

/// A longer text is a letter, a transcript or a CV.
pub(crate) const WORDS_MAX: usize = 300;
const HEADING_WORDS_MAX: usize = 12;
const WRAPS_MAX: usize = 2;

const KINDS: &str = "certificate|certification|certified|diploma|licence|license|award|card|permit|degree";
const KIND_STEMS: &str = "certif|certyf|sertif|zertif|diplom|attestat|сертиф|диплом";
const KIND_ENDINGS: &str = "zertifikat|zeugnis|urkunde|bescheinigung|nachweis|diplom|ausweis|schein|brief";
/// Words of headings that say nothing about the subject.
const GENERIC: &str = "of|a|the|and|for|completion|achievement|attendance|participation|training|course|competence|provider|basic|refresher|\
    competency|excellence|qualification|professional|verified|official|specialization|final|exam|all|coursework|live|webinar|zertifikat|zeugnis|urkunde|\
    bescheinigung|teilnahmebescheinigung|teilnahmezertifikat|prüfungszeugnis|nachweis|teilnahmenachweis";
const NUMBERS: &str = "no|nr|number|id|code|verify|valid|expires|this|is|has|date|nummer";
/// What stands before the holder's name.
const TO_HOLDER: &str = "certify that|certifies that|confirm that|confirms that|awarded to|given to|presented to|issued to|\
    conferred upon|conferred on|granted to|completed by|congratulates|acknowledges that|recognizes|recognises|hiermit wird|wir bestätigen|bescheinigen wir";
/// What stands before the subject.
const TO_SUBJECT: &str = "has successfully completed|have successfully completed|has satisfactorily completed|\
    successfully completed|attended|has completed|successfully completing|for completing|for taking|successful completion of|has successfully passed|has passed|\
    has achieved|has attended|has been awarded|has earned|is certified as|is hereby certified as|is qualified as|\
    is licensed as|recognized as|recognised as|the degree of|has met the requirements|completion of|\
    completed|has taken|has finished|successfully finished|has successfully cleared|participated in|participating in|participation in|\
    for attending|successfully attended|successfully passed|has obtained|has demonstrated|requirements of|requirements for|am lehrgang|an dem lehrgang|\
    den lehrgang|am kurs|den kurs|am seminar|an dem seminar|an der schulung|an der fortbildung|an der ausbildung|\
    an der weiterbildung|im ausbildungsberuf|die prüfung|die ausbildung|die weiterbildung";
const FILLERS: &str = "the|a|an|all|accredited|course|courses|training|programme|program|online|in|of|on|for|as|requirements|test|\
    examination|exam|assessment|following|our|skill|skills|its|this|webinar|lesson|module|class|learning|path|track|certification|to|be|recognized|named|entitled|titled|and|passed|study|day|workshop|seminar|qualification|zum|zur|als|für|erfolgreich";
const ENDS: &str = "held|given|offered|issued|provided|delivered|authorized|authorised|presented|awarded|is|was|dated|valid|conducted|organized|organised|hosted|including|representing|during|\
    teilgenommen|bestanden|erfolgreich|absolviert|abgeschlossen|gültig";
/// Words that end a title where they are in lower case.
const PROSE_ENDS: &str = "online|course|test|exam|as|by|at|which|from|through|under";
const HOURS: &str = "hour|hours|hrs|week|weeks|days|month|months|mins|minutes";
const CONNECTIVES: &str = "of|in|and|for|&|at|with|und|für";
const TO_ISSUER: &str = "issued by|awarded by|offered by|authorized by|authorised by|provided by|delivered by|\
    awarding body|training provider|ausgestellt von|ausgestellt durch|veranstalter";
const ORGANISATIONS: &str = "institute|institut|college|university|universität|hochschule|academy|akademie|school|\
    schule|association|council|board|society|centre|center|department|authority|ambulance|trust|hospital|hospitals|cross|kreuz|guilds|ltd|\
    limited|inc|llc|plc|gmbh|e.v|tüv|dekra|ihk|handelskammer|handwerkskammer|johanniter|malteser";
const TO_EXPIRY: &str = "valid until|valid till|valid through|valid thru|valid to|expires|expire|expiry|expiration|exp|\
    renew by|renewal date|renewal due|refresher due|refresher by|refresher recommended|retest due|retest by|gültig bis|ablaufdatum";
const TO_DURATION: &str = "valid for|gültig für|gültigkeit|gültigkeitsdauer";
const TO_BIRTH: &str = "born|birth|dob|geboren|geb|geburtsdatum";
const CV_HEADINGS: &str = "curriculum vitae|resume|résumé|cv|lebenslauf|experience|work experience|employment|\
    education|skills|profile|berufserfahrung|kenntnisse";
const NUMERALS: &str = "one|two|three|four|five|ein|zwei|drei|vier|fünf";

/// Where a text came from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    Picture,
    /// A PDF in landscape format, which a CV hardly is.
    Landscape,
    /// Most documents are CVs, which also list certificates.
    Document,
}

#[derive(Debug)]
pub struct Reading {
    pub certificate: PaperCertificate,
    /// What it certifies, without the holder's name.
    pub subject: String,
    /// Doubts about the expiry.
    pub notes: Vec<String>,
}

/// `None` if the text is not that of a certificate.
pub fn read(text: &str, source: Source, layout: Option<&Layout>) -> Option<Reading> {
    let text = Text::of(text)?;
    let (heading, subject) = (text.heading(), text.subject());
    let has_kind = text.lines.iter().any(|line| text.is_heading(line));
    let is_headed = text.lines.iter().take(3).any(|line| text.is_heading(line));
    // A CV's prose may say "presented to the board" or "attended".
    let is_awarded = is_headed && (subject.is_some() || text.find(TO_HOLDER).is_some());
    let is_certified = subject.is_some() && text.find("certify that|certifies that").is_some();
    let is_awarded = is_awarded || is_certified;
    let has_cue =
        [TO_HOLDER, TO_SUBJECT, TO_EXPIRY, TO_DURATION].iter().any(|cues| text.find(cues).is_some());
    let is_likely = subject.is_some() || (has_kind && has_cue);
    let sections =
        text.lines.iter().filter(|line| has(CV_HEADINGS, &text.joined((*line).clone()).to_lowercase()));
    // A logo may have the word `Education` on a line of its own.
    let is_cv = sections.count() > usize::from(is_certified);
    let is_wide = layout.is_some_and(|page| page.width > page.height);
    let by_layout = layout.and_then(title::of);
    let is_likely = is_likely
        || is_wide && (has_cue || text.names_kind() || source == Source::Landscape && by_layout.is_some());
    let is_awarded = is_awarded || layout.is_some_and(title::is_headed);
    if is_cv || !(is_awarded || (source != Source::Document && is_likely)) {
        return None;
    }
    let heading = heading.or_else(|| text.above_heading().filter(|_| subject.is_none()));
    let by_words = || text.stated_title(heading.clone(), subject.clone()).map(|words| text.joined(words));
    let title = by_layout.or_else(by_words).unwrap_or_default();
    let mut notes = Vec::new();
    let certificate = PaperCertificate {
        issuer: text.issuer(&title).map(|words| text.joined(words)),
        expires: text.expiry(&mut notes).map(|day| day.to_string()),
        title: title.clone(),
    };
    let more = subject.map(|words| text.joined(words)).filter(|words| !title.contains(words));
    Some(Reading {
        certificate,
        subject: more.map_or(title.clone(), |more| format!("{title}\n{more}")),
        notes,
    })
}

fn has(list: &str, word: &str) -> bool {
    list.split('|').any(|one| one == word)
}

struct Word<'t> {
    text: &'t str,
    /// In lower case, without punctuation at its ends.
    key: String,
    line: usize,
    follows_dash: bool,
}

/// A date in the text.
struct Mention {
    at: usize,
    /// The earlier first, if the day and the month can be swapped.
    days: Vec<Date>,
}

struct Text<'t> {
    words: Vec<Word<'t>>,
    lines: Vec<Range<usize>>,
    /// For each line its size and position, if they are known.
    placed: Vec<&'t Line>,
}

impl<'t> Text<'t> {
    fn of(text: &'t str) -> Option<Self> {
        Text::of_lines(text.lines().map(|line| (line, None)))
    }

    fn of_lines(all: impl Iterator<Item = (&'t str, Option<&'t Line>)>) -> Option<Self> {
        let (mut words, mut lines, mut placed) = (Vec::new(), Vec::new(), Vec::new());
        for (line, place) in all {
            let start = words.len();
            for (text, before) in line.split_whitespace().zip([""].into_iter().chain(line.split_whitespace()))
            {
                let key = text.trim_matches(|c: char| !c.is_alphanumeric() && c != '&').to_lowercase();
                // Borders and seals are recognised as stray signs.
                if !key.is_empty() {
                    words.push(Word {
                        text,
                        key,
                        line: lines.len(),
                        follows_dash: matches!(before, "-" | "–" | "—"),
                    });
                }
                if words.len() > WORDS_MAX {
                    return None;
                }
            }
            lines.extend((words.len() > start).then_some(start..words.len()));
            placed.extend(place.filter(|_| words.len() > start));
        }
        Some(Text { words, lines, placed })
    }

    fn key(&self, at: usize) -> &str {
        self.words.get(at).map_or("", |word| &word.key)
    }

    fn joined(&self, words: Range<usize>) -> String {
        let words = self.words[words]
            .iter()
            .flat_map(|word| [if word.follows_dash { " - " } else { " " }, word.text]);
        shown(words.skip(1).collect::<String>().trim_matches(|c| ".,:;\"“”„‘’'|«»".contains(c)))
    }

    /// Every occurrence of one of the phrases, which may wrap.
    fn all<'s>(&'s self, phrases: &'s str) -> impl Iterator<Item = Range<usize>> + 's {
        (0..self.words.len()).filter_map(move |at| {
            let is_here = |phrase: &&str| phrase.split(' ').zip(at..).all(|(word, at)| self.key(at) == word);
            phrases
                .split('|')
                .filter(is_here)
                .map(|phrase| phrase.split(' ').count())
                .max()
                .map(|n| at..at + n)
        })
    }

    fn find(&self, phrases: &str) -> Option<Range<usize>> {
        self.all(phrases).next()
    }

    fn any(&self, line: &Range<usize>, list: &str) -> bool {
        line.clone().any(|at| has(list, self.key(at)))
    }

    fn is_prose(&self, line: &Range<usize>) -> bool {
        let mut cues =
            [TO_HOLDER, TO_SUBJECT, TO_ISSUER, TO_EXPIRY].into_iter().flat_map(|list| self.all(list));
        line.len() > HEADING_WORDS_MAX || cues.any(|cue| cue.start < line.end && line.start < cue.end)
    }

    /// Whether a line names the kind of document.
    fn is_heading(&self, line: &Range<usize>) -> bool {
        let is_german = |at| KIND_ENDINGS.split('|').any(|ending| self.key(at).ends_with(ending));
        (self.any(line, KINDS) || line.clone().any(is_german))
            && !self.any(line, NUMBERS)
            && !self.is_prose(line)
    }

    /// Whether any word names the kind of document, in one of several languages.
    fn names_kind(&self) -> bool {
        self.words.iter().any(|word| KIND_STEMS.split('|').any(|stem| word.key.starts_with(stem)))
    }

    fn is_licence(&self, words: &Range<usize>) -> bool {
        words.len() > 1 && licence::named(&self.joined(words.clone())).is_some()
    }

    /// A known licence; else a subject that is written as a title; else the heading; else any subject.
    fn stated_title(
        &self,
        heading: Option<Range<usize>>,
        subject: Option<Range<usize>>,
    ) -> Option<Range<usize>> {
        let licence = heading.clone().filter(|words| self.is_licence(words));
        licence.or(subject.clone().filter(|words| self.is_capitalised(words.start))).or(heading).or(subject)
    }

    fn is_capitalised(&self, at: usize) -> bool {
        self.words.get(at).is_some_and(|word| word.text.contains(char::is_uppercase))
    }

    /// The first line that is a known licence, or a heading with a subject.
    fn heading(&self) -> Option<Range<usize>> {
        let is_specific =
            |at| !has(GENERIC, self.key(at)) && !has(KINDS, self.key(at)) && self.key(at).len() > 2;
        let is_title = |line: &&Range<usize>| {
            let line = (*line).clone();
            self.is_licence(&line)
                || (self.is_heading(&line)
                    && !self.any(&line, ORGANISATIONS)
                    && line.clone().any(is_specific))
        };
        self.lines.iter().find(is_title).map(|line| self.continued(line.clone()))
    }

    /// The line between the letterhead and a heading without a subject.
    fn above_heading(&self) -> Option<Range<usize>> {
        let at = self.lines.iter().position(|line| self.is_heading(line)).filter(|at| *at == 2)?;
        Some(self.lines[at - 1].clone()).filter(|line| !self.is_prose(line) && !self.any(line, ORGANISATIONS))
    }

    /// The words with the lines onto which they wrap: after a connective, or where the layout shows it.
    fn continued(&self, mut words: Range<usize>) -> Range<usize> {
        for _ in 0..WRAPS_MAX {
            let Some(next) =
                self.words.get(words.end).filter(|next| self.lines[next.line].start == words.end)
            else {
                break;
            };
            if !has(CONNECTIVES, self.key(words.end - 1))
                && !self.ends_with_article(&words)
                && !self.wraps_onto(next.line)
            {
                break;
            }
            words.end = self.lines[next.line].end;
        }
        words
    }

    /// `Algebra From The`, in a title.
    fn ends_with_article(&self, words: &Range<usize>) -> bool {
        words.len() > 2 && self.words[words.end - 1].text == "The"
    }

    /// The words from `start` to the end of their line, a verb or a date.
    fn phrase(&self, start: usize) -> Option<Range<usize>> {
        let line = self.continued(start..self.lines[self.words.get(start)?.line].end);
        let is_end = |at: &usize| {
            // `English as a Foreign Language`
            let is_inner = self.key(*at) == "as" && self.key(at + 1) == "a" && self.is_capitalised(at + 2);
            let is_prose = !self.is_capitalised(*at) && has(PROSE_ENDS, self.key(*at)) && !is_inner;
            has(ENDS, self.key(*at))
                || self.begins_date(*at)
                || *at > start && (is_prose || self.closes(*at - 1, start))
        };
        let mut end = line.clone().find(is_end).unwrap_or(line.end);
        while end > start
            && (has(CONNECTIVES, self.key(end - 1))
                || has("course|on|mit|a|an|the", self.words[end - 1].text))
        {
            end -= 1;
        }
        (end > start).then_some(start..end)
    }

    /// Whether a word ends its sentence, or the quotation that opens at `start`.
    fn closes(&self, at: usize, start: usize) -> bool {
        let (word, marks) = (&self.words[at], ['"', '“', '”', '‘', '’', '\'', '„']);
        let is_quoted = self.words[start].text.starts_with(marks)
            && word.text.trim_end_matches([',', '.']).ends_with(marks);
        is_quoted || word.text.ends_with('.') && word.key.len() > 4
    }

    /// The largest subject that is written as a title; without a layout, the first.
    fn subject(&self) -> Option<Range<usize>> {
        let subjects =
            self.all(TO_SUBJECT).filter(|cue| !has("to|by", self.key(cue.end))).filter_map(|cue| {
                let is_shouted = |word: &Word<'_>| {
                    word.line == self.words[cue.start].line
                        && !self.words[cue.end - 1].text.contains(char::is_lowercase)
                };
                let is_filler = |at: usize| {
                    let word = &self.words[at];
                    let is_plain = word.text.starts_with(char::is_lowercase) || is_shouted(word);
                    // `12.5 total hours of`
                    let is_hours = |at: usize| has(HOURS, self.key(at));
                    let is_amount = is_hours(at)
                        || !self.is_capitalised(at) && (is_hours(at + 1) || self.key(at + 1) == "total");
                    has(FILLERS, &word.key) && is_plain
                        || self.is_address(at)
                        || is_amount && word.line <= self.words[cue.start].line + 1
                };
                let start = (cue.end..self.words.len()).find(|at| !is_filler(*at))?;
                // Prose may lead up to a title on the next line.
                let next = self.lines[self.words[start].line].end;
                let starts_with = |at: usize, is: fn(char) -> bool| {
                    self.words.get(at).is_some_and(|word| word.text.starts_with(is))
                };
                let is_lead_in = has("on|in|of|for", self.key(next - 1))
                    && starts_with(start, char::is_lowercase)
                    && starts_with(next, char::is_uppercase);
                is_lead_in.then(|| self.phrase(next)).flatten().or_else(|| self.phrase(start))
            });
        let named = subjects.filter(|words| words.clone().any(|at| !has(GENERIC, self.key(at))));
        let size = |words: &Range<usize>| {
            self.placed.get(self.words[words.start].line).map_or(0, |line| (10.0 * line.size) as i64)
        };
        named.min_by_key(|words| (!self.is_capitalised(words.start), -size(words)))
    }

    fn issuer(&self, title: &str) -> Option<Range<usize>> {
        let is_free = |line: &&Range<usize>| {
            let text = self.joined((*line).clone());
            !self.is_prose(line)
                && !self.any(line, "no|number|id|verify")
                && !self.is_address(line.end - 1)
                && (title.is_empty() || !title.contains(&text) && !text.contains(title))
        };
        let stated = self
            .find(TO_ISSUER)
            .and_then(|cue| self.phrase(cue.end + usize::from(self.key(cue.end) == "the")));
        let named = || self.lines.iter().filter(is_free).find(|line| self.any(line, ORGANISATIONS));
        // A letterhead stands above the heading.
        let first = || {
            let is_above = self.lines.iter().skip(1).take(2).any(|line| self.is_heading(line));
            self.lines.first().filter(|line| is_above && is_free(line) && !self.is_heading(line))
        };
        stated.or_else(|| named().or_else(first).and_then(|line| self.undated(self.continued(line.clone()))))
    }

    /// The words before a date and its preposition.
    fn undated(&self, words: Range<usize>) -> Option<Range<usize>> {
        let end = words.clone().find(|at| self.begins_date(*at)).unwrap_or(words.end);
        (end > words.start).then_some(words.start..end)
    }

    fn begins_date(&self, at: usize) -> bool {
        self.date(at).is_some() || (has("on|am|vom|from", self.key(at)) && self.date(at + 1).is_some())
    }

    /// The full date that starts at a word, and its number of words.
    fn date(&self, at: usize) -> Option<(Vec<Date>, usize)> {
        let days = |count: usize| {
            let words = Vec::from_iter((at..at + count).map(|at| self.key(at)));
            // A bare number is rather the certificate's, and a short year needs its separators.
            let is_full = match words[..] {
                [word] => word.matches(['.', '/', '-', '年', '月']).count() == 2,
                _ => words[count - 1].len() == 4 && !has("on|date|dated|datum|am|of", words[0]),
            };
            Some(date::read(&words.join(" ")).days(None)).filter(|days| is_full && !days.is_empty())
        };
        // The longest is `14th day of March, 2025`.
        [1, 3, 4, 5].into_iter().find_map(|count| Some((days(count)?, count)))
    }

    /// The last day of a month that is written as `03/2027` or `March 2027`.
    fn month(&self, at: usize) -> Option<Date> {
        let text = match self.key(at).split_once(['/', '.']) {
            Some((month, year)) if year.len() == 4 => format!("1.{month}.{year}"),
            _ if self.key(at + 1).len() == 4 => format!("1 {} {}", self.key(at), self.key(at + 1)),
            _ => return None,
        };
        date::read(&text).days(None).first().copied().map(Date::last_of_month)
    }

    /// Every date but that of the holder's birth.
    fn dates(&self, with_months: bool) -> Vec<Mention> {
        let (mut found, mut at) = (Vec::new(), 0);
        while at < self.words.len() {
            let month = || self.month(at).filter(|_| with_months).map(|day| (vec![day], 1));
            let (days, count) = self.date(at).or_else(month).unwrap_or((Vec::new(), 1));
            if !days.is_empty() && !self.any(&(at.saturating_sub(2)..at), TO_BIRTH) {
                found.push(Mention { at, days });
            }
            at += count;
        }
        found
    }

    fn expiry(&self, notes: &mut Vec<String>) -> Option<Date> {
        let dates = self.dates(true);
        let stated = self.all(TO_EXPIRY).find_map(|cue| {
            let line = self.words[cue.end - 1].line;
            // A label may stand above or below its date, beside that of the issue.
            let latest = |line: usize| {
                dates.iter().filter(|date| self.words[date.at].line == line).max_by_key(|date| date.days[0])
            };
            let behind = dates.iter().find(|date| date.at >= cue.end && self.words[date.at].line == line);
            behind.or_else(|| {
                latest(line + 1)
                    .into_iter()
                    .chain(line.checked_sub(1).and_then(latest))
                    .max_by_key(|date| date.days[0])
            })
        });
        let days = match stated {
            Some(date) => date.days.clone(),
            None => self.counted_expiry(notes)?,
        };
        if let [early, late] = days[..] {
            notes.push(format!(
                "the expiry is {early} or {late}, depending on the country; the earlier was taken"
            ));
        }
        days.first().copied()
    }

    /// The end of "valid for three years", from the latest date on the paper.
    fn counted_expiry(&self, notes: &mut Vec<String>) -> Option<Vec<Date>> {
        let months = self.all(TO_DURATION).find_map(|cue| {
            (cue.end..cue.end + 4).find_map(|at| {
                let numeral =
                    NUMERALS.split('|').position(|word| word == self.key(at)).map(|n| n as u8 % 5 + 1);
                let count = i32::from(self.key(at).parse::<u8>().ok().or(numeral)?);
                let unit = |names| self.any(&(at + 1..at + 3), names);
                unit("year|years|jahr|jahre").then_some(count * 12).or(unit("months|monate").then_some(count))
            })
        });
        let issued = self.dates(false).into_iter().max_by_key(|date| date.days[0]);
        let Some((months, issued)) = months.zip(issued) else {
            if months.is_some() || self.find(TO_EXPIRY).is_some() {
                notes.push("it mentions an expiry, whose date was not recognised".to_owned());
            }
            return None;
        };
        notes.push(format!(
            "the expiry was calculated: {} from {}",
            counted(months, "month"),
            issued.days[0]
        ));
        issued.days.iter().map(|day| day.checked_add(months.months()).ok()?.yesterday().ok()).collect()
    }
}
