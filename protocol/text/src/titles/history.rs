//! The occupations that a CV states, from the job titles in it.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use knackmesh_occupations::LANGUAGES;

use super::{
    BROAD, CENTRED_ROWS, CLEAR_GIST, CLEAR_OVERLAP, ENGLISH, PRIORS, Period, RELATED_FIELD, SAME_FIELD,
    TOPIC_ROWS, Title, TitleIndex, best,
    employment::{Employment, Job, Kinship},
    entry::title_in,
    heaviest, is_among, is_head_word,
    language::{self, words},
    own,
};
use crate::{
    keywords::is_same,
    limits::{CV_TITLES_MAX, OCCUPATIONS_MAX, OWN_TITLES_MAX},
    linking::{Embedding, occupation_id},
    skill::{Level, SkillId},
    stems::normalised,
    vocabulary::Vocabulary,
};

/// Titles that count: the n-th counts 1/n^1.5, so later ones change nothing.
const TITLES: u32 = 8;
/// Lines at the top of a CV, where people state what they are.
const HEAD_LINES: usize = 3;
/// Words of a line that may be an employer and a town.
const EMPLOYER_WORDS: usize = 8;
/// Lines from which a text is a whole CV.
const FULL_LINES: usize = 10;
/// The first title without a date counts as much as the one in this place with a date.
const UNDATED_PLACE: u32 = 3;
/// Points behind the best at which a second reading of a title weighs nothing, and the same for a preferred title.
const SPAN: i32 = 600;
const EXACT_SPAN: i32 = 300;
/// The cosine from which a profile of one line, such as "Public Relations", states an occupation.
const CLEAR_HEADLINE: i32 = 550;
/// Readings of one title that count.
const READINGS: usize = 3;
/// How far a later reading's cosine with the whole CV may fall below that of the first.
const SUPPORT_MARGIN: i32 = 180;

/// The overlap below which the reading of a title in another language than English is a guess.
const FOREIGN_OVERLAP: u32 = 550;
/// The cosine below which two jobs are different work.
const OTHER_WORK: i32 = 300;
/// The same where an error would change the years of experience.
const UNRELATED_WORK: i32 = 150;
/// The cosine of a job's duties with an occupation from which it is that work.
const SAME_DUTIES: i32 = 220;
/// Earlier work is proposed as the main one if it lasted so many years, and so many times as long as the latest job.
const MAIN_YEARS: u16 = 5;
const MAIN_FACTOR: u16 = 2;
/// A job is mentioned in passing if at most so many words follow it, and another job has at least `DESCRIBED_WORDS`.
const PASSING_WORDS: usize = 15;
const DESCRIBED_WORDS: usize = 30;
/// The cosine from which such a job continues the work before it, as a promotion does.
const SAME_WORK: i32 = 700;
/// Words from which a job is described at length.
const ESTABLISHED_WORDS: usize = 40;

/// Common surnames that are also trades, normalised.
const SURNAMES: &str = "archer baker barber bishop brewer butcher butler carpenter carter carver chandler cook cooper dean draper \
    dyer farmer fisher forester fowler fuller gardener glazier glover goldsmith hunter judge marshal mason merchant miller painter \
    porter potter priest sawyer sergeant shepherd shoemaker singer skinner slater smith steward tailor tanner thatcher turner \
    usher walker weaver backer bauer bergmann fischer fleischer forster gartner gerber jager kaufmann kellner koch maurer metzger \
    muller richter schafer schlosser schmied schneider schreiner schuster tischler weber zimmermann barbero herrero pastor sastre \
    zapatero berger boucher boulanger charpentier couturier marchand meunier fabbro muratore pastore bakker boer brouwer kok \
    kuiper molenaar schipper smid timmerman visser ciesla gornik kowal krawiec rybak ferreiro cioban dulgher morar";

/// Words for somebody who learns a trade, normalised.
pub(super) const LEARNERS: &str = "apprentice trainee intern improver azubi auszubildende auszubildender lehre praktikant praktikantin \
    aprendiz becario becaria apprenti apprentie stagiaire apprendista tirocinante leerling stagiair praktykant \
    praktykantka stazysta stazystka estagiario estagiaria ucenic ucenica stagiar stagiara";

/// An occupation that a CV states.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Held {
    /// The occupation.
    pub occupation: SkillId,
    /// Its part of the work history, in thousandths.
    pub weight: u32,
    /// The level at which to claim it: 3 for the main occupation, less for earlier and lesser ones.
    pub level: Level,
    /// The job title that it was read from. Empty if the CV has none, and it was inferred from the whole text.
    pub line: String,
    /// Whether neither the headline nor a job clearly states it.
    pub is_guess: bool,
}

/// What the job titles of a CV say.
#[derive(Default)]
pub(crate) struct History {
    /// The occupations, the main one first.
    pub held: Vec<Held>,
    /// The titles to offer as the owner's own, the main one first.
    pub titles: Vec<String>,
    /// Where the two latest jobs are different work: the occupation of the one that was not taken as the main one.
    pub other_work: Option<SkillId>,
    /// The lines below dates that belong to no job title.
    pub untitled: Vec<usize>,
    /// What the dated jobs say together.
    pub employment: Employment,
}

/// A job title, and where it stands.
struct Entry {
    written: String,
    title: Title,
    line: usize,
    /// Whether it is beside a date or at the top. Others may be a skill, a course or somebody else's job, and count less.
    is_job: bool,
    is_guess: bool,
    /// Of a job; the headline has [`Period::HEADLINE`].
    period: Option<Period>,
    /// Occupations with their weights.
    readings: Vec<(usize, u32)>,
    /// The first words below it, up to the next job.
    description: Vec<String>,
}

impl Entry {
    fn is_dated(&self) -> bool {
        self.period.is_some_and(|period| period != Period::HEADLINE)
    }

    fn offered(&self, language: usize, lines: &[&str]) -> Option<String> {
        let work = self.readings.first().map(|(work, _)| *work);
        own::offered(&self.written, &self.title, work, language, lines)
    }

    /// Whether it is described at length, and either the CV is about it or its duties are in the field of `other` work.
    /// It is then no career break.
    fn is_established(&self, other: usize, topical: &[i32]) -> bool {
        let own = self.readings.first().and_then(|(work, _)| topical.get(*work));
        let duties = || Embedding::of_text(&self.description.join(" ")).cosine(&TOPIC_ROWS[other]);
        self.description.len() >= ESTABLISHED_WORDS
            && own.is_some_and(|own| 3 * own.max(&duties()) >= 2 * topical[other])
    }
}

/// The occupations in the lines of a CV, the main one first. `gist` is that of an English CV.
pub fn held(lines: &[&str], gist: Option<&Embedding>) -> Vec<Held> {
    let language = if gist.is_some() { ENGLISH } else { language::of_document(lines.iter().copied()) };
    History::of(lines, gist, LANGUAGES[language], None, |_| true).held
}

impl History {
    /// Reads the lines of a CV. `gist` is that of an English CV, and `year` the present one. `is_history` says
    /// whether a line is under the heading of the work history.
    pub fn of(
        lines: &[&str],
        gist: Option<&Embedding>,
        language: &str,
        year: Option<u16>,
        is_history: impl Fn(usize) -> bool,
    ) -> History {
        let language = numbered(language);
        let periods: Vec<Option<Period>> = lines.iter().map(|line| Period::of(line)).collect();
        let (names, mut entries): (Vec<Entry>, Vec<Entry>) =
            entries(lines, &periods, language).partition(|entry| {
                let is_dated = periods[entry.line].is_some() || entry.is_job && entry.line >= HEAD_LINES;
                let is_named = |word: &str| is_among(SURNAMES, word) && entry.title.language != ENGLISH;
                // `Bruno Richter, Dortmund, 2018` is an employer.
                (!is_dated
                    || entry.title.text.contains(' ')
                        && words(&entry.title.text).last().is_some_and(is_named))
                    && may_be_name(&entry.title)
            });
        sort_by_date(&mut entries, lines, &periods);
        add_descriptions(&mut entries, lines);
        let topical: Vec<i32> =
            gist.iter().flat_map(|gist| TOPIC_ROWS.iter().map(|row| gist.cosine(row))).collect();
        let passing = take_passing_job(&mut entries, &topical);
        let has_jobs = entries.iter().any(|entry| entry.is_job);
        let mut counts = [0, UNDATED_PLACE - 1];
        let has_clear_job = entries.iter().any(|entry| entry.is_job && !is_unclear(&entry.title));
        for entry in &mut entries {
            entry.is_guess = is_unclear(&entry.title) || has_jobs && !entry.is_job;
            let count = &mut counts[usize::from(!entry.is_job)];
            *count += 1;
            if *count <= TITLES && !(has_clear_job && is_unclear(&entry.title)) {
                let placed = entry
                    .title
                    .at_workplace(&lines[entry.line.saturating_sub(1)..lines.len().min(entry.line + 2)]);
                entry.readings =
                    readings(placed.as_ref().unwrap_or(&entry.title), &topical, lines.len() >= FULL_LINES);
            }
        }
        let other = put_main_work_first(&mut entries, &topical, year);
        set_aside_later_jobs(&mut entries, &topical);
        entries.sort_by_key(|entry| entry.is_guess);
        let mut titles: Vec<String> = Vec::new();
        for entry in entries.iter().filter(|entry| entry.is_job || !has_jobs && entry.title.overlaps.is_known)
        {
            // The first title is taken for the main one.
            let works = entry.readings.first().zip(entries[0].readings.first());
            if titles.is_empty() && works.is_some_and(|(own, main)| cosine(own.0, main.0) < OTHER_WORK) {
                continue;
            }
            let title = entry.offered(language, lines);
            titles.extend(title.filter(|title| !titles.iter().any(|known| is_same(known, title))));
        }
        titles.truncate(OWN_TITLES_MAX);
        let held = occupations(lines, &entries, &names, &topical, other);
        let other_work = passing
            .or(other)
            .map(occupation_id)
            .filter(|id| held.first().is_some_and(|main| main.occupation != *id));
        let mut untitled = untitled(&entries, &periods);
        untitled.retain(|at| is_history(*at));
        let main = MainWork::of(&entries, lines, &periods, language);
        let dated = untitled.iter().copied().filter(|at| periods[*at].is_some()).take(CV_TITLES_MAX);
        let dates = Vec::from_iter(
            dated.map(|at| (at, main.as_ref().map_or(Kinship::Unclear, |main| main.by_duties(at)))),
        );
        let history = Vec::from_iter((0..lines.len()).filter(|at| is_history(*at)));
        let employment =
            Employment::of(&jobs(&entries, main.as_ref(), language, lines), lines, &history, &dates, &titles);
        History { held, titles, other_work, untitled, employment }
    }
}

/// The work whose years are counted.
struct MainWork<'c> {
    title: &'c str,
    occupation: usize,
    lines: &'c [&'c str],
    periods: &'c [Option<Period>],
    is_english: bool,
}

impl<'c> MainWork<'c> {
    fn of(
        entries: &'c [Entry],
        lines: &'c [&'c str],
        periods: &'c [Option<Period>],
        language: usize,
    ) -> Option<Self> {
        let first = entries.first()?;
        let (title, occupation) = (first.title.text.as_str(), first.readings.first()?.0);
        Some(MainWork { title, occupation, lines, periods, is_english: language == ENGLISH })
    }

    fn kinship(&self, entry: &Entry) -> Kinship {
        match entry.readings.first().map(|(own, _)| cosine(self.occupation, *own)) {
            Some(OTHER_WORK..) => Kinship::Same,
            _ if self.shares_subject(&entry.title.text) => Kinship::Same,
            Some(..UNRELATED_WORK) => Kinship::Other,
            _ => self.by_duties(entry.line),
        }
    }

    /// `Sales Director` and `Sales Representative`, but not every `Manager`.
    fn shares_subject(&self, title: &str) -> bool {
        let is_subject =
            |word: &&str| word.len() > 3 && !is_head_word(ENGLISH, word) && !is_among(BROAD, word);
        let is_apprenticeship = words(title).filter(|word| !is_among(LEARNERS, word)).eq(words(self.title));
        is_apprenticeship || words(title).filter(is_subject).any(|word| is_among(self.title, word))
    }

    /// By the lines of a job, up to the next dates. The vectors are English.
    fn by_duties(&self, at: usize) -> Kinship {
        let is_own = |below: &usize| *below <= at + 2 || self.periods[*below].is_none();
        let own = (at..self.lines.len()).take_while(is_own).flat_map(|at| words(self.lines[at]));
        let duties = Vec::from_iter(
            own.filter(|word| word.chars().all(char::is_alphabetic)).take(2 * ESTABLISHED_WORDS),
        );
        if !self.is_english || duties.len() < PASSING_WORDS {
            return Kinship::Unclear;
        }
        let cosine = Embedding::of_text(&duties.join(" ")).cosine(&TOPIC_ROWS[self.occupation]);
        if cosine >= SAME_DUTIES { Kinship::Same } else { Kinship::Unclear }
    }
}

/// The entries with dates, the latest first.
fn jobs<'c>(
    entries: &'c [Entry],
    main: Option<&MainWork<'_>>,
    language: usize,
    lines: &[&str],
) -> Vec<Job<'c>> {
    let mut jobs = Vec::new();
    for entry in entries.iter().filter(|entry| entry.is_dated()) {
        let kinship = main.map_or(Kinship::Unclear, |main| main.kinship(entry));
        let own = entry.offered(language, lines).filter(|_| entry.is_job);
        let (written, line) = (entry.written.as_str(), entry.line);
        jobs.extend(entry.period.map(|period| Job { written, own, line, period, kinship }));
    }
    jobs.sort_by_key(|job| (Reverse(job.period), job.line));
    jobs
}

/// Whether a title in another language is like no known one, or only a part of titles in several fields: `Teamleiter`.
fn is_unclear(title: &Title) -> bool {
    let overlaps = &title.overlaps;
    let is_scattered = || {
        let all = Vec::from_iter((0..PRIORS.len()).filter(|number| overlaps.containing[*number] > 0));
        all.iter()
            .max_by_key(|number| overlaps.by_occupation[**number])
            .is_some_and(|first| all.iter().any(|other| cosine(*first, *other) < RELATED_FIELD))
    };
    title.language != ENGLISH && (overlaps.best < FOREIGN_OVERLAP || !overlaps.is_known && is_scattered())
}

/// Whether a title is unknown, a bare noun such as `Engineer`, or the name of several occupations.
fn is_uncertain(title: &Title) -> bool {
    match title.overlaps.exact[..] {
        [] => !title.overlaps.is_known || !title.text.contains(' '),
        [_] => is_among(BROAD, &title.text),
        _ => true,
    }
}

fn readings(title: &Title, topical: &[i32], is_whole_cv: bool) -> Vec<(usize, u32)> {
    let meant = title.meant();
    let title = meant.as_ref().unwrap_or(title);
    let (mut points, percent) = (title.points(), title.gist_percent());
    points.iter_mut().zip(topical).for_each(|(points, cosine)| *points += cosine * percent / 100);
    let span = if title.is_exact() { EXACT_SPAN } else { SPAN };
    let mut readings = plausible(best(&points, READINGS, span), topical);
    // Further readings of a title that is like no known one are guesses about a person.
    if title.overlaps.best < CLEAR_OVERLAP && is_whole_cv && !topical.is_empty() {
        readings.truncate(1);
    }
    // A further reading must not promote an assistant to a manager.
    if words(&title.text).last().is_some_and(|last| is_among("assistant worker", last)) {
        let (first, vocabulary) = (readings.first().map(|(number, _)| *number), Vocabulary::standard());
        readings.retain(|(number, _)| {
            let id = occupation_id(*number);
            let rank = vocabulary.label(&id).rsplit(' ').next().unwrap_or_default();
            first == Some(*number) || !is_among("manager supervisor", rank)
        });
    }
    readings
}

/// Whether the law requires a licence for an occupation.
fn is_regulated(number: usize) -> bool {
    let id = occupation_id(number);
    crate::vocabulary::licence::all().iter().any(|one| one.is_statutory && one.occupations.contains(&id))
}

fn cosine(a: usize, b: usize) -> i32 {
    CENTRED_ROWS[a].cosine(&CENTRED_ROWS[b])
}

fn add_descriptions(entries: &mut [Entry], lines: &[&str]) {
    let jobs = Vec::from_iter(entries.iter().filter(|one| one.is_dated()).map(|one| (one.line, one.period)));
    for entry in entries {
        let next = jobs.iter().filter(|(line, period)| *line > entry.line && *period != entry.period).min();
        let below = &lines[entry.line + 1..next.map_or(lines.len(), |(line, _)| *line)];
        entry.description = below
            .iter()
            .flat_map(|line| words(line))
            .take(2 * ESTABLISHED_WORDS)
            .map(str::to_owned)
            .collect();
    }
}

/// Removes the latest job if the CV mentions it in passing and is about other work: it may be a career break in any
/// wording. Returns its occupation, about which the owner is asked.
fn take_passing_job(entries: &mut Vec<Entry>, topical: &[i32]) -> Option<usize> {
    let mut jobs = entries.iter().enumerate().filter(|(_, entry)| entry.is_dated());
    let (at, latest) = jobs.next()?;
    let most = jobs.next().map_or(PASSING_WORDS, |(_, next)| PASSING_WORDS.min(next.description.len() / 2));
    if latest.description.len() > most
        || entries.iter().all(|entry| entry.description.len() < DESCRIBED_WORDS)
    {
        return None;
    }
    let main = entries.get(usize::from(at == 0))?;
    let work = |entry: &Entry| Some(readings(&entry.title, topical, true).first()?.0);
    let (latest, main) = (work(latest)?, work(main)?);
    let is_other_work = match topical {
        [] => cosine(latest, main) < OTHER_WORK,
        _ => cosine(latest, main) < SAME_WORK && topical[latest] < topical[main],
    };
    is_other_work.then(|| entries.remove(at)).map(|_| latest)
}

/// Where no headline decides and the two latest jobs are different work, puts the earlier one first if it lasted much
/// longer. Returns the occupation of the one that is second.
fn put_main_work_first(entries: &mut [Entry], topical: &[i32], year: Option<u16>) -> Option<usize> {
    let jobs = entries.iter().enumerate().filter(|(_, entry)| !entry.is_guess);
    let jobs: Vec<(usize, Period, usize)> =
        jobs.filter_map(|(at, entry)| Some((at, entry.period?, entry.readings.first()?.0))).collect();
    let [(latest_at, latest, latest_work), (earlier_at, earlier, earlier_work), ..] = jobs[..] else {
        return None;
    };
    if latest == Period::HEADLINE || cosine(latest_work, earlier_work) >= OTHER_WORK {
        return None;
    }
    let run = jobs[1..].iter().take_while(|(.., work)| cosine(*work, earlier_work) >= SAME_FIELD);
    let years = run.filter_map(|(_, first, _)| earlier.years_since(*first, year)).max();
    let lengths = years.zip(latest.years_since(latest, year));
    if entries[latest_at].is_established(earlier_work, topical)
        || !lengths.is_some_and(|(long, short)| long >= MAIN_YEARS && long >= MAIN_FACTOR * short)
    {
        return Some(earlier_work);
    }
    entries.swap(latest_at, earlier_at);
    Some(latest_work)
}

/// Other work since the last job in the main work may be years of caring, so it is a guess, and offers no title.
fn set_aside_later_jobs(entries: &mut [Entry], topical: &[i32]) {
    let work = |entry: &Entry| entry.readings.first().filter(|_| !entry.is_guess).map(|(work, _)| *work);
    let Some(main) = entries.iter().find_map(work) else { return };
    let job = |entry: &Entry| {
        let period = entry.period.filter(|period| *period != Period::HEADLINE)?;
        Some((cosine(work(entry)?, main) >= OTHER_WORK, period))
    };
    let Some((true, last)) = entries.iter().filter_map(job).max() else { return };
    for entry in entries.iter_mut().filter(|entry| job(entry).is_some_and(|(_, period)| period > last)) {
        if !entry.is_established(main, topical) {
            (entry.is_guess, entry.is_job) = (true, false);
        }
    }
}

/// The lines that follow a date without a job title on or beside it, up to the next date.
fn untitled(entries: &[Entry], periods: &[Option<Period>]) -> Vec<usize> {
    let is_titled = |at: usize| {
        entries.iter().any(|one| one.line == at || one.line.abs_diff(at) <= 2 && periods[one.line].is_none())
    };
    let mut is_below = false;
    let keep = |at: &usize| {
        is_below = periods[*at].map_or(is_below, |_| !is_titled(*at));
        is_below
    };
    (0..periods.len()).filter(keep).collect()
}

fn entries<'l>(
    lines: &'l [&str],
    periods: &'l [Option<Period>],
    language: usize,
) -> impl Iterator<Item = Entry> + 'l {
    let mut counts = [0, UNDATED_PLACE as usize - 1];
    let mut last = None;
    lines.iter().enumerate().filter_map(move |(at, line)| {
        let is_job = at < HEAD_LINES
            || is_labelled(line)
            || above_employer(lines, periods, at).is_some() && last.is_none_or(|last: usize| last + 3 < at)
            || periods[at - 1].or(periods[at]).or(following(lines, periods, at)).is_some();
        let count = &mut counts[usize::from(!is_job)];
        let most = if is_job { CV_TITLES_MAX } else { TITLES as usize };
        let (written, title) = (*count < most).then(|| title_in(line, language, is_job))??;
        *count += 1;
        last = Some(at).filter(|at| *at >= HEAD_LINES || periods[*at].is_some());
        // Unpaid work beside a job must not become the main occupation.
        let is_job = is_job && (at == 0 || !normalised(&written).starts_with("volunteer"));
        Some(Entry {
            written,
            title,
            line: at,
            is_job,
            is_guess: false,
            period: None,
            readings: Vec::new(),
            description: Vec::new(),
        })
    })
}

fn numbered(language: &str) -> usize {
    LANGUAGES.iter().position(|tag| *tag == language).unwrap_or(ENGLISH)
}

/// Whether a line says that it states a job: `Designation: Sales Manager`.
fn is_labelled(line: &str) -> bool {
    line.split_once(':').is_some_and(|(label, _)| {
        words(&normalised(label))
            .last()
            .is_some_and(|last| is_among("designation position role title post", last))
    })
}

/// The period in the next line, or in the one after a short line such as the employer's.
fn following(lines: &[&str], periods: &[Option<Period>], at: usize) -> Option<Period> {
    let is_short = |at: usize| is_short(lines[at]);
    let beyond = || periods.get(at + 2).copied().flatten().filter(|_| is_short(at) && is_short(at + 1));
    periods.get(at + 1).copied().flatten().or_else(beyond)
}

/// The period two lines up, where dates, employer and title have a line each.
fn above_employer(lines: &[&str], periods: &[Option<Period>], at: usize) -> Option<Period> {
    periods[at.checked_sub(2)?].filter(|_| is_short(lines[at]) && is_short(lines[at - 1]))
}

fn is_short(line: &str) -> bool {
    !line.ends_with('.') && line.split(' ').count() <= EMPLOYER_WORDS
}

/// The headline, then jobs by their ends, the latest first, then the other titles in the order of the text.
fn sort_by_date(entries: &mut [Entry], lines: &[&str], periods: &[Option<Period>]) {
    let around = |entry: &Entry| {
        let before = entry.line.checked_sub(1).and_then(|at| periods[at]);
        (before, following(lines, periods, entry.line))
    };
    // A title between two dates has its own on the side where the other titles do.
    let undated = entries.iter().filter(|entry| periods[entry.line].is_none());
    let lead: i32 = undated
        .map(around)
        .map(|(before, after)| i32::from(before.is_some()) - i32::from(after.is_some()))
        .sum();
    let titled: Vec<usize> = entries.iter().map(|entry| entry.line).collect();
    for entry in entries.iter_mut() {
        let (before, after) = around(entry);
        let after = after.filter(|_| {
            entry.line >= HEAD_LINES
                || !titled.iter().any(|line| (entry.line + 1..=entry.line + 2).contains(line))
        });
        let beside = if lead > 0 { before.or(after) } else { after.or(before) };
        let beside = beside.or_else(|| above_employer(lines, periods, entry.line));
        entry.period = entry.is_job.then(|| periods[entry.line].or(beside).unwrap_or(Period::HEADLINE));
    }
    entries.sort_by_key(|entry| Reverse(entry.period));
}

/// `names` are titles that may be the owner's name. Work like `other` is claimed at the lowest level.
fn occupations(
    lines: &[&str],
    entries: &[Entry],
    names: &[Entry],
    topical: &[i32],
    other: Option<usize>,
) -> Vec<Held> {
    let mut found: BTreeMap<usize, (u32, String)> = BTreeMap::new();
    let (mut places, mut qualified, mut stated) = ([0, UNDATED_PLACE - 1], BTreeSet::new(), BTreeSet::new());
    for Entry { written, title, is_job, is_guess, readings, .. } in entries {
        let place = &mut places[usize::from(!is_job)];
        *place += 1;
        let meant = title.meant();
        let meant = meant.as_ref().unwrap_or(title);
        for (at, &(number, weight)) in readings.iter().enumerate() {
            let is_clear = at == 0 || !is_uncertain(meant) || meant.overlaps.exact.contains(&number);
            stated.extend((!is_guess && is_clear).then_some(number));
            qualified.extend(Some(number).filter(|_| !is_learner(written, title)));
            found.entry(number).or_insert_with(|| (0, written.clone())).0 +=
                100 * weight / (10_000 * place.pow(3)).isqrt();
        }
    }
    let learned: Vec<usize> = found.keys().copied().filter(|number| !qualified.contains(number)).collect();
    // "Baker" alone is a headline only if the CV states no other job.
    let doubtful = names.iter().find(|entry| entry.title.is_exact());
    if let Some(Entry { written, title, .. }) = doubtful.filter(|_| found.is_empty()) {
        found.insert(title.overlaps.exact[0], (1000, written.clone()));
        stated.insert(title.overlaps.exact[0]);
    }
    let least = match lines {
        [only] if !only.contains(',') && names.is_empty() => CLEAR_HEADLINE,
        _ if lines.len() >= FULL_LINES => CLEAR_GIST,
        _ => i32::MAX,
    };
    if found.is_empty() && topical.iter().any(|cosine| *cosine >= least) {
        let points: Vec<i32> =
            topical.iter().zip(PRIORS).map(|(cosine, prior)| 2 * cosine + i32::from(*prior)).collect();
        found.extend(
            best(&points, 1, SPAN).into_iter().map(|(number, weight)| (number, (weight, String::new()))),
        );
    }
    let mut parts =
        heaviest(found.iter().map(|(number, (weight, _))| (*number, *weight)).collect(), OCCUPATIONS_MAX);
    parts.sort_by_key(|(number, _)| !stated.contains(number));
    let is_other = |number: usize| other.is_some_and(|other| cosine(number, other) >= SAME_FIELD);
    let main = parts.first().map_or(1, |(_, weight)| (*weight).max(1));
    // An apprentice is below the trade, and earlier work must not outweigh the apprenticeship.
    let is_learning = parts.first().is_some_and(|(number, _)| learned.contains(number));
    let held = |(place, (number, weight)): (usize, (usize, u32))| {
        let level = match 100 * weight / main {
            _ if place == 0 => 3 - u8::from(is_learning),
            35.. if !is_learning && !learned.contains(&number) && !is_other(number) => 2,
            15.. => 1,
            _ => return None,
        };
        let line = found.remove(&number)?.1;
        // A profile of one line without dates is its own headline.
        let is_guess = !stated.contains(&number) && (lines.len() > 1 || entries.iter().any(Entry::is_dated));
        // A carer must not become a nurse by the third reading of her title.
        let is_first = |entry: &Entry| entry.readings.first().is_some_and(|(first, _)| *first == number);
        let is_guess = is_guess || level == 1 && !entries.iter().any(is_first) && is_regulated(number);
        Some(Held {
            occupation: occupation_id(number),
            weight,
            level: Level::try_from(level).ok()?,
            line,
            is_guess,
        })
    };
    parts.into_iter().enumerate().filter_map(held).collect()
}

/// The readings that are in the field of the first, or that the whole CV supports about as well.
fn plausible(mut readings: Vec<(usize, u32)>, topical: &[i32]) -> Vec<(usize, u32)> {
    if let Some(&(first, _)) = readings.first() {
        readings.retain(|(number, _)| {
            CENTRED_ROWS[*number].cosine(&CENTRED_ROWS[first]) >= SAME_FIELD
                || topical.get(*number).is_some_and(|cosine| 3 * cosine >= 2 * topical[first])
        });
    }
    if let Some(&(first, _)) = readings.first().filter(|_| !topical.is_empty()) {
        readings.retain(|(number, _)| topical[*number] >= topical[first] - SUPPORT_MARGIN);
    }
    heaviest(readings, READINGS)
}

/// Whether a title is that of somebody who learns a trade, or helps in it.
fn is_learner(written: &str, title: &Title) -> bool {
    let written = normalised(written);
    let is_helper = !title.is_exact() && words(&written).skip(1).any(|word| is_among("mate helper", word));
    is_helper || words(&written).any(|word| is_among(LEARNERS, word) || word.ends_with("lehrling"))
}

/// Whether two to four capitalised words at the top of a CV are a job title, and so not its owner's name.
pub(crate) fn is_no_name(text: &str, language: &str) -> bool {
    let title = Title::new(text, Some(numbered(language)));
    let words: Vec<&str> = words(&title.text).collect();
    // Driver and Nurse are surnames, too.
    let is_no_surname = |word: &&str| is_among(BROAD, word) && !is_among("driver nurse", word);
    let is_head = |word: &&str| is_head_word(title.language, word) && !is_surname(word);
    title.overlaps.is_known && words.len() > 1
        || words.iter().any(is_head) && (words.iter().any(is_no_surname) || !may_be_name(&title))
}

pub(super) fn is_surname(word: &str) -> bool {
    is_among(SURNAMES, &normalised(word))
}

/// Whether what looks like a title may be a person's name. As an occupation it would publish their surname.
fn may_be_name(title: &Title) -> bool {
    if title.overlaps.is_known && title.text.contains(' ') {
        return false;
    }
    let index = TitleIndex::of(title.language);
    let is_given_name = |word: &str| word.len() <= 9 && !index.has_word(word);
    words(&title.text).any(|word| is_among(SURNAMES, word))
        || matches!(words(&title.text).collect::<Vec<_>>()[..], [first, _] if is_given_name(first))
}
