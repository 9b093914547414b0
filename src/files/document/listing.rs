//! Every schema.org `JobPosting` in a file, with its date, employer and places: JSON-LD, JSON Lines or a saved page.

use std::collections::HashMap;

use knackmesh_protocol::limits::TREND_FILE_VALUES_MAX;
use serde_json::{Map, Value};

use super::{
    DocumentError, decode, html, lines, plain,
    posting::{self, each, prose},
};

/// Other names of properties, as in the open job data of Virginia.
const ALIASES: [(&str, &str); 5] = [
    ("description", "jobDescription"),
    ("name", "organizationName"),
    ("addressCountry", "countryCode"),
    ("addressRegion", "region"),
    ("addressLocality", "locality"),
];

/// A posting as its file states it. What it does not state is empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ListedPosting {
    pub title: String,
    /// As [`super::read`] returns it: the title, then the description.
    pub text: String,
    pub date: String,
    pub employer: String,
    pub addresses: Vec<Address>,
}

impl ListedPosting {
    /// A posting of these texts, which may have HTML in them.
    pub fn described(title: &str, description: &str, skills: &str) -> ListedPosting {
        let skills = Some(skills.replace(['[', ']', '\'', '"'], "")).filter(|list| !list.trim().is_empty());
        let value = serde_json::json!({ "title": title, "description": description, "skills": skills });
        let posting::Posting { title, body, .. } = posting::described(&|name: &str| &value[name]);
        ListedPosting {
            text: lines::normalise(&format!("{title}\n{body}")),
            title,
            ..ListedPosting::default()
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Address {
    pub country: String,
    pub region: String,
    /// A town, or a whole address that is not divided.
    pub locality: String,
}

/// The postings of a file, and its parts that could not be read.
#[derive(Debug, Default)]
pub struct Listing {
    pub postings: Vec<ListedPosting>,
    pub faults: Vec<String>,
}

impl Listing {
    /// A file that is neither JSON nor a page has no postings.
    pub fn read(bytes: &[u8]) -> Result<Listing, DocumentError> {
        let (source, mut listing) = (decode(bytes)?, Listing::default());
        if html::is_page(&source) || html::is_fragment(&source) && source.trim_start().starts_with('<') {
            for script in html::linked_data(&source) {
                listing.add_json(&script)?;
            }
            // Some sites embed only a teaser; the page reader then takes the visible text.
            if let [only] = &mut listing.postings[..]
                && only.text.lines().count() <= 2
                && let Ok((_, text)) = html::page(&source)
            {
                only.text = lines::normalise(&text);
            }
        } else if let Some(json) = plain::json(&source)? {
            listing.add_json(&json)?;
        }
        Ok(listing)
    }

    fn add_json(&mut self, source: &str) -> Result<(), DocumentError> {
        if source.matches([',', '[', '{']).nth(TREND_FILE_VALUES_MAX).is_some() {
            return Err(DocumentError::TooLarge);
        }
        let source = lines::with_line_feeds(source);
        let filled = || (1..).zip(source.lines()).filter(|(_, line)| !line.trim().is_empty());
        let is_record = |line: &str| line.starts_with('{') && line.trim_end().ends_with('}');
        let records = filled().filter(|(_, line)| is_record(line)).count();
        // One value may have a record on each line too, but then more lines end in commas.
        let is_json_lines = records > 0 && filled().count() > 1 && 2 * records >= filled().count();
        match values(&source) {
            Ok(values) if !is_json_lines || values.len() == 1 => {
                values.iter().for_each(|value| self.add_value(value))
            }
            Err(error) if !is_json_lines => self.faults.push(format!("invalid JSON: {error}")),
            _ => filled().for_each(|(number, line)| self.add_line(number, line)),
        }
        Ok(())
    }

    fn add_line(&mut self, number: usize, line: &str) {
        let before = self.postings.len();
        match values(line) {
            Ok(values) => values.iter().for_each(|value| self.add_value(value)),
            Err(error) => {
                return self.faults.push(format!("line {number}: invalid JSON at column {}", error.column()));
            }
        }
        if self.postings.len() == before {
            self.faults.push(format!("line {number}: no JobPosting"));
        }
    }

    fn add_value(&mut self, value: &Value) {
        let mut objects = Vec::new();
        collect_objects(value, &mut objects);
        let nodes = Nodes::of(&objects);
        self.postings.extend(objects.iter().filter_map(|object| listed(object, &nodes)));
    }
}

/// One value, or several in a row.
pub(super) fn values(source: &str) -> Result<Vec<Value>, serde_json::Error> {
    let parse =
        |text: &str| serde_json::Deserializer::from_str(text).into_iter().collect::<Result<Vec<Value>, _>>();
    // Pages often have raw line breaks inside strings, and some wrap the script for old browsers.
    let mended = || source.replace(['\n', '\t'], " ").replace("//<![CDATA[", "").replace("//]]>", "");
    parse(source).or_else(|error| parse(mended().trim_end().trim_end_matches(';')).map_err(|_| error))
}

/// The JSON parser bounds the depth.
pub(super) fn collect_objects<'v>(value: &'v Value, objects: &mut Vec<&'v Map<String, Value>>) {
    match value {
        Value::Array(items) => items.iter().for_each(|item| collect_objects(item, objects)),
        Value::Object(members) => {
            objects.push(members);
            members.values().for_each(|member| collect_objects(member, objects));
        }
        _ => {}
    }
}

/// The objects of a graph by their `@id`.
pub(super) struct Nodes<'v>(HashMap<&'v str, &'v Map<String, Value>>);

impl<'v> Nodes<'v> {
    pub fn of(objects: &[&'v Map<String, Value>]) -> Self {
        let described = objects.iter().copied().filter(|object| object.len() > 1);
        Nodes(described.filter_map(|object| Some((object.get("@id")?.as_str()?, object))).collect())
    }

    /// A property of an object, or of the object that it refers to.
    fn property(&self, of: &'v Value, name: &str) -> &'v Value {
        let referred = || property(self.0.get(of["@id"].as_str()?)?, name);
        of.as_object().and_then(|own| property(own, name)).or_else(referred).unwrap_or(&Value::Null)
    }

    /// A text, or the name of a thing. It is cut, since any number of postings can refer to one long text.
    pub fn name(&self, value: &'v Value) -> String {
        const CHARS_MAX: usize = 300;
        let value = each(value).first().unwrap_or(&Value::Null);
        let names = ["name", "legalName", "@value"].map(|name| self.property(value, name));
        let text = [value].into_iter().chain(names).filter_map(Value::as_str).find(|text| !text.is_empty());
        prose(&text.unwrap_or_default().chars().take(CHARS_MAX).collect::<String>().into())
    }

    fn address(&self, place: &'v Value) -> Address {
        let address =
            each(self.property(place, "address")).first().filter(|one| !one.is_null()).unwrap_or(place);
        let part = |name| self.name(self.property(address, name));
        let locality = Some(part("addressLocality")).filter(|town| !town.is_empty());
        Address {
            country: part("addressCountry"),
            region: part("addressRegion"),
            locality: locality.unwrap_or_else(|| self.name(address)),
        }
    }
}

/// Sites also write `DatePosted` and `schema:datePosted`.
fn property<'v>(object: &'v Map<String, Value>, name: &str) -> Option<&'v Value> {
    let is_named =
        |key: &str| key.rsplit([':', '/']).next().is_some_and(|key| key.eq_ignore_ascii_case(name));
    let spelled = || object.iter().take(64).find(|(key, _)| is_named(key)).map(|(_, value)| value);
    let alias = || object.get(ALIASES.iter().find(|(standard, _)| *standard == name)?.1);
    object.get(name).or_else(spelled).or_else(alias)
}

fn listed<'v>(object: &'v Map<String, Value>, nodes: &Nodes<'v>) -> Option<ListedPosting> {
    let get = |name: &str| property(object, name).unwrap_or(&Value::Null);
    // Exports of postings often drop the type.
    let is_untyped = get("@type").is_null() && !get("datePosted").is_null() && !get("title").is_null();
    if !is_untyped && !posting::is_job_posting(get("@type")) {
        return None;
    }
    let posting::Posting { title, body, .. } = posting::described(&get);
    let places = each(get("jobLocation")).iter().map(|place| nodes.address(place));
    let mut addresses: Vec<Address> = places.filter(|address| *address != Address::default()).collect();
    if addresses.is_empty() {
        let countries = each(get("applicantLocationRequirements")).iter().map(|area| nodes.name(area));
        let named = countries.filter(|country| !country.is_empty());
        addresses.extend(named.map(|country| Address { country, ..Address::default() }));
    }
    Some(ListedPosting {
        text: lines::normalise(&format!("{title}\n{body}")),
        title,
        date: get("datePosted")
            .as_u64()
            .map_or_else(|| nodes.name(get("datePosted")), |number| number.to_string()),
        employer: nodes.name(get("hiringOrganization")),
        addresses,
    })
}
