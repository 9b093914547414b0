//! The languages that Knack writes, and their Fluent messages.
//!
//! `words/` beside this file has the messages of certificates, exports and e-mails. Pages have their own, in `knackmesh-http`.

use std::sync::OnceLock;

pub use fluent_bundle::FluentValue;
use fluent_bundle::{FluentArgs, FluentResource, concurrent::FluentBundle};
use knackmesh_protocol::time::{Day, Timestamp};

/// The language of pages, certificates, exports and e-mails.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Language {
    /// English.
    #[default]
    English,
    /// German.
    German,
}

/// The [`Catalogue`] of the files `FOLDER/TAG/FILE.ftl`, relative to the calling file.
#[macro_export]
macro_rules! catalogue {
    ($folder:literal: $($file:literal)+) => {
        // In the order of the variants of `Language`.
        $crate::language::Catalogue::new(|language| [
            concat!($(include_str!(concat!($folder, "/en/", $file, ".ftl")), "\n"),+),
            concat!($(include_str!(concat!($folder, "/de/", $file, ".ftl")), "\n"),+),
        ][language as usize])
    };
}

pub static DOCUMENTS: Catalogue =
    catalogue!("words": "common" "certificate" "dossier" "lifetimes" "notification" "association");

#[doc(hidden)]
impl Language {
    pub const ALL: [Language; 2] = [Language::English, Language::German];

    /// Its BCP 47 tag.
    pub const fn tag(self) -> &'static str {
        match self {
            Language::English => "en",
            Language::German => "de",
        }
    }

    /// Its name in itself. As a message, it would make a phone download every language.
    pub const fn name(self) -> &'static str {
        match self {
            Language::English => "English",
            Language::German => "Deutsch",
        }
    }

    /// The language of a tag such as `de-AT`, or of a range such as `de;q=0.9`.
    pub fn of_tag(tag: &str) -> Option<Language> {
        let wanted = tag.trim().split(['-', ';']).next()?;
        Language::ALL.into_iter().find(|language| language.tag().eq_ignore_ascii_case(wanted))
    }

    /// The first known language of an `Accept-Language` header. Browsers name the preferred one first.
    pub fn accepted(header: &str) -> Language {
        header.split(',').find_map(Language::of_tag).unwrap_or_default()
    }

    /// Names of places and skills are data that exist in German and English. Other languages get the English ones.
    pub fn is_german(self) -> bool {
        self == Language::German
    }

    /// The day of an instant in the home's time zone: `6 January 2027`.
    pub fn day(self, at: Timestamp) -> String {
        self.calendar_day(crate::clock::zone().day_at(at))
    }

    /// `6 January 2027`.
    pub fn calendar_day(self, day: Day) -> String {
        self.date(&day.to_string())
    }

    /// The same for a text that starts like `2027-01-06`.
    pub fn date(self, iso: &str) -> String {
        let mut parts = iso.split(['-', 'T']).map(|part| part.trim_start_matches('0'));
        let [year, month, day] = [(); 3].map(|()| parts.next().unwrap_or_default());
        let month = self.say(&format!("month-{month}"));
        self.with("date", [("day", day.into()), ("month", month.into()), ("year", year.into())])
    }

    /// `6 January 2027 to 5 May 2027`, or `since 6 January 2027`.
    pub fn period(self, from: Day, until: Option<Day>) -> String {
        let from = ("from", self.calendar_day(from).into());
        match until {
            Some(until) => self.with("period", [from, ("until", self.calendar_day(until).into())]),
            None => self.with("period-open", [from]),
        }
    }

    /// A number that is written like `3,900.50`, with the marks of this language.
    pub fn number(self, english: &str) -> String {
        let mark = |c| match c {
            '.' => self.say("decimal-mark"),
            ',' => self.say("thousands-mark"),
            _ => String::from(c),
        };
        english.chars().map(mark).collect()
    }
}

/// The messages of [`DOCUMENTS`]. An unknown id yields itself.
#[doc(hidden)]
pub trait Translate: Copy {
    fn with<const N: usize>(self, id: &str, values: [(&str, FluentValue<'_>); N]) -> String;

    fn say(self, id: &str) -> String {
        self.with(id, [])
    }
}

#[doc(hidden)]
impl Translate for Language {
    fn with<const N: usize>(self, id: &str, values: [(&str, FluentValue<'_>); N]) -> String {
        DOCUMENTS.message(self, id, &values).unwrap_or_else(|| id.to_owned())
    }
}

/// Messages in every language. A language's are parsed at their first use.
pub struct Catalogue {
    source: fn(Language) -> &'static str,
    bundles: [OnceLock<FluentBundle<FluentResource>>; Language::ALL.len()],
}

impl Catalogue {
    pub const fn new(source: fn(Language) -> &'static str) -> Catalogue {
        Catalogue { source, bundles: [const { OnceLock::new() }; Language::ALL.len()] }
    }

    pub fn message(
        &self,
        language: Language,
        id: &str,
        values: &[(&str, FluentValue<'_>)],
    ) -> Option<String> {
        let bundle =
            self.bundles[language as usize].get_or_init(|| bundle(language, (self.source)(language)));
        let pattern = bundle.get_message(id)?.value()?;
        let arguments: FluentArgs = values.iter().cloned().collect();
        Some(bundle.format_pattern(pattern, Some(&arguments), &mut Vec::new()).into_owned())
    }
}

fn bundle(language: Language, source: &str) -> FluentBundle<FluentResource> {
    let mut bundle = FluentBundle::new_concurrent(vec![language.tag().parse().unwrap_or_default()]);
    // Unicode isolation marks around values would break links, codes and the browser's text search.
    bundle.set_use_isolating(false);
    // A test parses every file, so no entry is dropped here.
    let resource = FluentResource::try_new(source.to_owned()).unwrap_or_else(|(kept, _)| kept);
    bundle.add_resource_overriding(resource);
    bundle
}
