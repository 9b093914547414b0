//! The job titles and descriptions of a structured CV, gathered into one text for the extractor.

use std::cmp::Reverse;

use serde_json::Value;

use crate::{
    json::items, limits::CV_TITLES_MAX, skill::Level, text::shown, titles::Period, vocabulary::licence,
};

/// Paths to headlines and summaries in JSON Resume, Reactive Resume and Europass. A step may hold a list.
const HEADLINES: [&str; 6] = [
    "basics.label",
    "basics.headline",
    "Headline.Description.Label",
    "basics.summary",
    "summary.content",
    "sections.summary.content",
];
/// Paths to jobs, and in a job to its title, its description and its employer. Several roles at one employer are jobs too.
const JOBS: [&str; 4] =
    ["work", "sections.experience.items", "sections.experience.items.roles", "WorkExperience"];
const TITLES: [&str; 2] = ["position", "Position.Label"];
const DESCRIPTIONS: [&str; 4] = ["summary", "highlights", "description", "Activities"];
const EMPLOYERS: [&str; 3] = ["company", "name", "Employer.Name"];
/// Paths to other work.
const PROJECTS: [&str; 6] = [
    "projects.description",
    "projects.highlights",
    "sections.projects.items.summary",
    "sections.projects.items.description",
    "volunteer.summary",
    "volunteer.highlights",
];
/// Paths to education, and in an entry to its qualification and its school.
const EDUCATION: [&str; 3] = ["education", "sections.education.items", "Education"];
const DEGREES: [&str; 6] = ["studyType", "degree", "Title", "area", "institution", "school"];
/// Paths to certificates, and the fields of one that bear on whether it is held, each with its label in a line.
const CERTIFICATES: [&str; 2] = ["certificates", "sections.certifications.items"];
const PARTICULARS: [(&str, &str); 8] = [
    ("date", ""),
    ("startDate", ""),
    ("endDate", "expires "),
    ("expiryDate", "expires "),
    ("expirationDate", "expires "),
    ("status", ""),
    ("summary", ""),
    ("description", ""),
];

/// A text, and where each of its lines stands in the document.
#[derive(Default)]
pub(super) struct Prose {
    pub text: String,
    pub origins: Vec<Origin>,
    /// The employers with their periods, and the entries of the education. Neither is in the text.
    pub employers: Vec<(String, Option<Period>)>,
    pub degrees: Vec<String>,
    heading: &'static str,
}

#[derive(Clone)]
pub(super) struct Origin {
    pub place: String,
    /// The level that the document states beside the line.
    pub level: Option<Level>,
}

impl Prose {
    /// Adds a title, or a description of work.
    pub fn add_work(&mut self, text: &str, place: &str) {
        self.add("Experience", text, &Origin { place: place.to_owned(), level: None });
    }

    /// Adds the name of a certificate. That of a licence is followed by its particulars, each a label and a value.
    pub fn add_credential(&mut self, name: &str, particulars: &[(&str, &str)], place: &str) {
        let mut line = name.to_owned();
        if !licence::names_in(name).is_empty() {
            for (label, value) in particulars {
                let value = without_tags(value).replace('\n', " ");
                if !value.trim().is_empty() {
                    line.extend([", ", label, value.trim()]);
                }
            }
        }
        self.add("Certifications", &line, &Origin { place: place.to_owned(), level: None });
    }

    /// Adds an entry of a list of skills.
    pub fn add_skills(&mut self, text: &str, place: &str, level: Option<Level>) {
        self.add("Skills", text, &Origin { place: place.to_owned(), level });
    }

    pub fn add_json(&mut self, document: &Value) {
        // So that the extractor knows the name where a summary repeats it.
        if let Some(name) = document.pointer("/basics/name").and_then(Value::as_str) {
            self.add_work(&format!("Name: {name}"), "basics.name");
        }
        self.add_texts(document, &HEADLINES, "");
        let mut jobs = Vec::from_iter(
            JOBS.iter().flat_map(|path| values(document, path).into_iter().map(move |job| (job, path))),
        );
        jobs.sort_by_cached_key(|(job, _)| Reverse(Period::of(&dates(job))));
        for (job, path) in jobs {
            for (title, key) in texts(job, &TITLES) {
                self.add_work(&format!("{title} | {}", dates(job)), &format!("{path}.{key}"));
            }
            self.add_texts(job, &DESCRIPTIONS, &format!("{path}."));
            texts(job, &EMPLOYERS).take(1).for_each(|(name, _)| self.add_employer(name, &dates(job)));
        }
        self.add_texts(document, &PROJECTS, "");
        for entry in EDUCATION.iter().flat_map(|path| values(document, path)) {
            let parts = Vec::from_iter(texts(entry, &DEGREES).map(|(text, _)| text));
            self.degrees.push(format!("{}, {}", parts.join(", "), dates(entry)));
        }
        for path in CERTIFICATES {
            for entry in values(document, path) {
                let field = |key: &str| entry.get(key).and_then(Value::as_str);
                let particulars = PARTICULARS.map(|(key, label)| (label, field(key).unwrap_or_default()));
                for (key, name) in ["name", "title"].into_iter().filter_map(|key| Some((key, field(key)?))) {
                    self.add_credential(name, &particulars, &format!("{path}.{key}"));
                }
            }
        }
    }

    pub fn add_employer(&mut self, name: &str, dates: &str) {
        let name = shown(name.trim());
        if !name.is_empty() && self.employers.len() < CV_TITLES_MAX {
            self.employers.push((name, Period::of(dates)));
        }
    }

    fn add_texts(&mut self, within: &Value, paths: &[&str], at: &str) {
        texts(within, paths).for_each(|(text, path)| self.add_work(text, &format!("{at}{path}")));
    }

    fn add(&mut self, heading: &'static str, text: &str, origin: &Origin) {
        if std::mem::replace(&mut self.heading, heading) != heading {
            self.text.extend(["# ", heading, "\n"]);
            self.origins.push(origin.clone());
        }
        for line in without_tags(text).lines().filter(|line| !line.trim().is_empty()) {
            self.text.extend(["- ", line, "\n"]);
            self.origins.push(origin.clone());
        }
    }
}

fn values<'v>(within: &'v Value, path: &str) -> Vec<&'v Value> {
    path.split('.').fold(vec![within], |values, step| {
        values.into_iter().flat_map(|value| items(value.get(step))).collect()
    })
}

/// The texts at some paths that are not blank, each with its path.
fn texts<'v>(within: &'v Value, paths: &'v [&'v str]) -> impl Iterator<Item = (&'v str, &'v str)> {
    let at = move |path: &'v &'v str| {
        values(within, path).into_iter().filter_map(move |value| Some((value.as_str()?, *path)))
    };
    paths.iter().flat_map(at).filter(|(text, _)| !text.trim().is_empty())
}

/// When a job was held. One without an end goes on.
fn dates(job: &Value) -> String {
    let dates = ["/startDate", "/Period/From/Year", "/date", "/period", "/endDate", "/Period/To/Year"];
    let [start, from, date, period, end, to] = dates.map(|path| match job.pointer(path) {
        Some(Value::String(text)) => text.replace('\n', " "),
        Some(Value::Number(year)) => year.to_string(),
        _ => String::new(),
    });
    match (start + &from, end + &to) {
        (start, end) if start.is_empty() => date + &period + &end,
        (start, end) if end.is_empty() => format!("{start} - present"),
        (start, end) => format!("{start} - {end}"),
    }
}

/// Rich text as plain text: a block tag ends a line.
fn without_tags(text: &str) -> String {
    let mut parts = text.split('<');
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match part
            .trim_start_matches('/')
            .split_once('>')
            .filter(|(tag, _)| tag.starts_with(char::is_alphabetic))
        {
            Some((tag, rest)) => {
                let is_block = matches!(tag.split([' ', '/']).next(), Some("p" | "li" | "br" | "div"));
                plain.extend([if is_block { "\n" } else { "" }, rest]);
            }
            None => plain.extend(["<", part]),
        }
    }
    plain.replace("&nbsp;", " ").replace("&amp;", "&")
}
