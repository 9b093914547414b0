//! The job titles and descriptions of a structured CV, gathered into one text for the extractor.

use std::cmp::Reverse;

use serde_json::Value;

use crate::{json::items, skill::Level, titles::Period, vocabulary::licence};

/// Paths to titles and descriptions in JSON Resume, Reactive Resume and Europass. A step may hold a list.
const PATHS: [&str; 19] = [
    "basics.label",
    "basics.headline",
    "Headline.Description.Label",
    "work.position",
    "sections.experience.items.position",
    "WorkExperience.Position.Label",
    "basics.summary",
    "summary.content",
    "sections.summary.content",
    "work.summary",
    "work.highlights",
    "sections.experience.items.summary",
    "sections.experience.items.description",
    "WorkExperience.Activities",
    "projects.description",
    "projects.highlights",
    "sections.projects.items.summary",
    "volunteer.summary",
    "volunteer.highlights",
];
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
        let values = |path: &str| {
            path.split('.').fold(vec![document], |values, step| {
                let mut next: Vec<&Value> =
                    values.into_iter().flat_map(|value| items(value.get(step))).collect();
                next.sort_by_cached_key(|job| Reverse(period(job)));
                next
            })
        };
        for path in PATHS {
            values(path).into_iter().filter_map(Value::as_str).for_each(|text| self.add_work(text, path));
        }
        for path in CERTIFICATES {
            for entry in values(path) {
                let field = |key: &str| entry.get(key).and_then(Value::as_str);
                let particulars = PARTICULARS.map(|(key, label)| (label, field(key).unwrap_or_default()));
                for (key, name) in ["name", "title"].into_iter().filter_map(|key| Some((key, field(key)?))) {
                    self.add_credential(name, &particulars, &format!("{path}.{key}"));
                }
            }
        }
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

/// When a job was held. One without an end goes on.
fn period(job: &Value) -> Option<Period> {
    let dates = ["/startDate", "/Period/From/Year", "/date", "/period", "/endDate", "/Period/To/Year"];
    let [start, from, date, period, end, to] = dates.map(|path| match job.pointer(path) {
        Some(Value::String(text)) => text.clone(),
        Some(Value::Number(year)) => year.to_string(),
        _ => String::new(),
    });
    Period::of(&if start.is_empty() && from.is_empty() {
        date + &period
    } else {
        format!("{start}{from} - {end}{to}")
    })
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
