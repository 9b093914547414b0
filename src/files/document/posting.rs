//! Job adverts as JSON: schema.org `JobPosting`, the Greenhouse Job Board API, the Lever Postings API and Workday.
//!
//! What the data states of place, pay, hours and closing date becomes labelled lines below the title.

use knackmesh_protocol::limits::DOCUMENT_JSON_VALUES_MAX;
use serde_json::Value;

use super::{DocumentError, html, lines, markdown};

/// Members under which postings are nested.
const CONTAINERS: [&str; 7] = ["@graph", "mainEntity", "itemListElement", "item", "jobs", "job", "data"];

/// Headings for the properties of a `JobPosting` that supplement its description.
const SECTIONS: [(&str, &[&str]); 2] = [
    ("Responsibilities", &["responsibilities"]),
    ("Requirements", &["qualifications", "skills", "experienceRequirements", "educationRequirements"]),
];

#[derive(PartialEq, Eq)]
pub(super) struct Posting {
    pub title: String,
    /// Labels and values.
    pub facts: Vec<(&'static str, String)>,
    pub body: String,
}

impl Posting {
    /// The title and the facts.
    pub fn head(&self) -> String {
        self.facts.iter().fold(self.title.clone(), |head, (label, value)| format!("{head}\n{label}: {value}"))
    }

    pub fn text(&self) -> String {
        format!("{}\n{}", self.head(), self.body)
    }

    fn with_facts<const N: usize>(self, facts: [(&'static str, String); N]) -> Posting {
        let stated = facts.into_iter().filter(|(_, value)| !value.is_empty());
        Posting { facts: stated.map(|(label, value)| (label, value.replace('\n', " "))).collect(), ..self }
    }
}

/// The one posting in these JSON texts, if there is any.
pub(super) fn only(sources: &[String]) -> Result<Option<Posting>, DocumentError> {
    let mut postings = Vec::new();
    for source in sources {
        if source.matches([',', '[', '{']).nth(DOCUMENT_JSON_VALUES_MAX).is_some() {
            return Err(DocumentError::TooLarge);
        }
        // Pages often have raw line breaks inside strings.
        let value = serde_json::from_str(source)
            .or_else(|_| serde_json::from_str(&source.replace(['\n', '\r', '\t'], " ")));
        collect(&value.unwrap_or_default(), &mut postings);
    }
    let count = postings.len();
    postings.retain(|posting| !posting.body.is_empty());
    postings.dedup();
    match (postings.len(), count) {
        (_, 0) | (1, _) => Ok(postings.pop()),
        (0, 1) => Err(DocumentError::NoDescription),
        _ => Err(DocumentError::SeveralPostings),
    }
}

/// The JSON parser bounds the depth.
fn collect(value: &Value, postings: &mut Vec<Posting>) {
    for value in each(value).iter().filter(|value| value.is_object()) {
        match schema_org(value)
            .or_else(|| greenhouse(value))
            .or_else(|| lever(value))
            .or_else(|| workday(value))
        {
            Some(posting) => postings.push(posting),
            None => CONTAINERS.iter().for_each(|member| collect(&value[member], postings)),
        }
    }
}

pub(super) fn schema_org(job: &Value) -> Option<Posting> {
    let address = |place: &Value| {
        let address = place.get("address").unwrap_or(place);
        let parts = ["addressLocality", "addressRegion", "addressCountry"].map(|part| prose(&address[part]));
        Some(joined(parts, ", ")).filter(|parts| !parts.is_empty()).unwrap_or_else(|| prose(address))
    };
    let is_remote = job["jobLocationType"] == "TELECOMMUTE";
    let places = each(&job["jobLocation"]).iter().map(address).chain(is_remote.then(|| "Remote".to_owned()));
    let hours = each(&job["employmentType"]).iter().map(|kind| prose(kind).to_lowercase().replace('_', " "));
    is_job_posting(&job["@type"]).then(|| {
        described(&|name| &job[name]).with_facts([
            ("Location", joined(places, "; ")),
            ("Salary", salary(&job["baseSalary"]).unwrap_or_default()),
            ("Job type", joined(hours.filter(|kind| kind.ends_with("time")), " or ")),
            ("Closing date", prose(&job["validThrough"]).chars().take("2027-01-31".len()).collect()),
        ])
    })
}

/// A `MonetaryAmount`: `GBP 38000 - 44000 per year`.
pub(super) fn salary(salary: &Value) -> Option<String> {
    let amount = Some(&salary["value"]).filter(|value| value.is_object()).unwrap_or(salary);
    let number = |name: &str| match &amount[name] {
        Value::Number(number) => number
            .as_f64()
            .filter(|number| *number > 0.0)
            .map(|number| format!("{number:.2}").replace(".00", "")),
        Value::String(text) if text.contains(|c| matches!(c, '1'..='9')) => Some(text.clone()),
        _ => None,
    };
    let (bound, range) = match (number("minValue"), number("maxValue")) {
        (Some(least), Some(most)) => ("", format!("{least} - {most}")),
        (None, Some(most)) => ("up to ", most),
        (least, None) => number("value").map(|exact| ("", exact)).or(least.map(|least| ("from ", least)))?,
    };
    let unit = [amount, salary]
        .map(|of| prose(&of["unitText"]).to_lowercase())
        .into_iter()
        .find(|unit| !unit.is_empty());
    let period = unit.map(|unit| format!(" per {unit}")).unwrap_or_default();
    Some(format!("{bound}{} {range}{period}", prose(&salary["currency"])))
}

pub(super) fn joined(parts: impl IntoIterator<Item = String>, separator: &str) -> String {
    parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(separator)
}

/// The main place of work, and the others.
fn places(main: &Value, others: &Value) -> String {
    let main = prose(main);
    let others = each(others).iter().map(prose).filter(|other| *other != main);
    joined([main.clone()].into_iter().chain(others), "; ")
}

fn workday(page: &Value) -> Option<Posting> {
    let job = page.get("jobPostingInfo")?;
    let facts = [
        ("Location", places(&job["location"], &job["additionalLocations"])),
        ("Job type", prose(&job["timeType"])),
    ];
    Some(posting(&prose(&job["title"]), vec![prose(&job["jobDescription"])]).with_facts(facts))
}

pub(super) fn is_job_posting(types: &Value) -> bool {
    let mut types = each(types).iter().filter_map(Value::as_str);
    types.any(|name| name.trim().to_lowercase().rsplit(['/', ':']).next() == Some("jobposting"))
}

/// The `JobPosting` whose properties `get` looks up.
pub(super) fn described<'v>(get: &dyn Fn(&str) -> &'v Value) -> Posting {
    let mut parts = vec![prose(get("description"))];
    for (heading, properties) in SECTIONS {
        let texts = properties.iter().map(|property| prose(get(property)));
        let texts: Vec<String> = texts.filter(|text| !parts[0].contains(text.as_str())).collect();
        if !texts.is_empty() {
            parts.push(format!("{heading}\n{}", texts.join("\n")));
        }
    }
    let title = ["title", "name"].into_iter().map(|name| prose(get(name))).find(|text| !text.is_empty());
    posting(&title.unwrap_or_default(), parts)
}

pub(super) fn greenhouse(job: &Value) -> Option<Posting> {
    let is_one = job["title"].is_string() && (job["content"].is_string() || job["absolute_url"].is_string());
    (is_one && job.get("must").is_none()).then(|| {
        posting(&prose(&job["title"]), vec![prose(&job["content"])])
            .with_facts([("Location", prose(&job["location"]))])
    })
}

pub(super) fn lever(job: &Value) -> Option<Posting> {
    job["text"].as_str()?;
    ["lists", "descriptionPlain", "hostedUrl"].iter().find_map(|member| job.get(member))?;
    let mut parts = vec![first(job, &["description", "descriptionPlain", "descriptionBody"])];
    parts.extend(each(&job["lists"]).iter().flat_map(|list| [prose(&list["text"]), prose(&list["content"])]));
    let closing = first(job, &["additional", "additionalPlain"]);
    if !closing.is_empty() {
        // Without a heading it would continue the last list, which is usually the requirements.
        parts.push(format!("Additional information\n{closing}"));
    }
    Some(posting(&prose(&job["text"]), parts).with_facts([(
        "Location",
        places(&job["categories"]["location"], &job["categories"]["allLocations"]),
    )]))
}

fn posting(title: &str, mut parts: Vec<String>) -> Posting {
    parts.retain(|part| !part.is_empty());
    Posting { title: title.replace('\n', " "), facts: Vec::new(), body: parts.join("\n") }
}

pub(super) fn each(value: &Value) -> &[Value] {
    value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice)
}

fn first(object: &Value, members: &[&str]) -> String {
    members.iter().map(|member| prose(&object[member])).find(|text| !text.is_empty()).unwrap_or_default()
}

/// The text of a property: a string, a term with a name, or a list of these.
pub(super) fn prose(value: &Value) -> String {
    match value {
        Value::String(text) => without_markup(text).trim().to_owned(),
        Value::Array(items) => {
            let items = items.iter().map(prose).filter(|item| !item.is_empty());
            items.map(|item| format!("{}{item}", lines::BULLET)).collect::<Vec<_>>().join("\n")
        }
        Value::Object(_) => first(value, &["@value", "name", "description", "credentialCategory"]),
        _ => String::new(),
    }
}

fn keeping_lines(text: &str) -> String {
    html::fragment(&format!("<pre>{text}"))
}

pub(super) fn unescaped(text: &str) -> String {
    let mut text = text.to_owned();
    // Greenhouse escapes its HTML once, and some sites do so twice.
    for escaped in ["&amp;lt;", "&lt;"] {
        if text.contains(escaped) && !text.contains('<') {
            text = keeping_lines(&text);
        }
    }
    text
}

pub(super) fn without_markup(text: &str) -> String {
    let text = unescaped(text);
    if html::is_fragment(&text) {
        html::fragment(&text)
    } else if markdown::is_one(&text) {
        markdown::text(&text)
    } else {
        keeping_lines(&text)
    }
}
