//! What a CV says besides skills: the town, how far its owner would travel, and the hours that they want.

use knackmesh_protocol::{
    credential::cv::{self, CvFormat},
    place::{self, Hours, Town, Within},
};
use serde_json::Value;

/// Where JSON Resume, Reactive Resume and Europass have the town, and what their owner is looking for.
const TOWNS: [&str; 4] = [
    "/basics/location/city",
    "/basics/location",
    "/LearnerInfo/Identification/ContactInfo/Address/Contact/Municipality",
    "/Identification/ContactInfo/Address/Contact/Municipality",
];
const SUMMARIES: [&str; 3] = ["/basics/summary", "/summary/content", "/sections/summary/content"];
/// More than a number and the longest unit have.
const DISTANCE_CHARS_MAX: usize = 24;

/// Words by which a sentence states a wish. Without one, "part-time" may describe an earlier job.
const WISHES: [&str; 16] = [
    "looking",
    "seek",
    "want",
    "prefer",
    "availab",
    "willing",
    "open to",
    "objective",
    "hours:",
    "such",
    "wunsch",
    "wünsch",
    "möchte",
    "bereit",
    "verfügbar",
    "arbeitszeit",
];

#[derive(Debug, Default, PartialEq)]
pub struct Circumstances {
    pub town: Option<Town>,
    pub travel_km: Option<u32>,
    pub hours: Option<Hours>,
}

impl Circumstances {
    pub fn read(format: CvFormat, text: &str) -> Circumstances {
        let (town, prose) = match format {
            CvFormat::Text => (place::in_text(text), text.to_owned()),
            CvFormat::EuropassXml => {
                let name = ["Municipality>", "CityName>"].into_iter().find_map(|tag| text.split_once(tag));
                let name = name.and_then(|(_, rest)| rest.split('<').next());
                (name.and_then(|name| place::find(name).found()), String::new())
            }
            CvFormat::LinkedIn => {
                (text.split('\u{c}').nth(5).and_then(|name| place::find(name).found()), String::new())
            }
            CvFormat::JsonResume | CvFormat::ReactiveResume | CvFormat::Europass => {
                let mut document: Value = serde_json::from_str(text).unwrap_or_default();
                cv::remove_hidden(&mut document);
                let document = document.get("SkillsPassport").unwrap_or(&document);
                let first = |paths: &[&str]| paths.iter().find_map(|path| document.pointer(path)?.as_str());
                let town = first(&TOWNS).and_then(|name| place::find(name).found());
                (town, first(&SUMMARIES).unwrap_or_default().to_owned())
            }
        };
        let prose = prose.to_lowercase();
        let sentences = prose.lines().flat_map(|line| line.split(". "));
        let wishes: Vec<&str> = sentences.filter(|sentence| is_wish(sentence)).collect();
        Circumstances {
            town,
            travel_km: wishes.iter().find_map(|wish| kilometres(wish)),
            hours: wishes.iter().find_map(|wish| Hours::in_text(wish)),
        }
    }
}

fn is_wish(sentence: &str) -> bool {
    let begins_word = |at: usize| !sentence[..at].ends_with(char::is_alphabetic);
    // "suche" and "suchen" are German; "such as" is no wish.
    let is_meant = |at: usize| !sentence[at..].starts_with("such ");
    WISHES.iter().any(|word| sentence.match_indices(*word).any(|(at, _)| begins_word(at) && is_meant(at)))
}

/// The distance in `within 30 km` or `20 miles`, if a search can use it.
fn kilometres(sentence: &str) -> Option<u32> {
    let digits = sentence.match_indices(|c: char| c.is_ascii_digit()).map(|(at, _)| at);
    digits.filter(|at| !sentence[..*at].ends_with(|c: char| c.is_ascii_digit() || c == '.')).find_map(|at| {
        let text: String = sentence[at..].chars().take(DISTANCE_CHARS_MAX).collect();
        let unit = text.find(char::is_alphabetic)?;
        let end = text[unit..].find(|c: char| !c.is_alphabetic()).map_or(text.len(), |length| unit + length);
        place::distance_km(&text[..end]).filter(|km| (1..=Within::KM_MAX).contains(km))
    })
}
