//! What the page says, in the language of its reader: a folder of `words/` for each language, with a file for each feature.

use std::sync::LazyLock;

use fluent_bundle::{FluentArgs, FluentResource, FluentValue, concurrent::FluentBundle};

use crate::{api::Code, system::IS_BROWSER};

macro_rules! words {
    ($tag:literal) => {
        words!($tag: "frame" "common" "errors" "columns" "places" "profile" "privacy" "inquiry" "jobs" "trends" "hiring" "issuer" "wallets" "tools" "admin" "sample" "app")
    };
    ($tag:literal: $($file:literal)+) => {
        concat!($(include_str!(concat!("words/", $tag, "/", $file, ".ftl")), "\n"),+)
    };
}

/// A language that the page speaks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Language {
    English,
    German,
}

impl Language {
    pub(super) const ALL: [Language; 2] = [Language::English, Language::German];

    /// Its tag, as browsers write it.
    pub(super) const fn tag(self) -> &'static str {
        match self {
            Language::English => "en",
            Language::German => "de",
        }
    }

    /// What it calls itself.
    pub(super) const fn name(self) -> &'static str {
        match self {
            Language::English => "English",
            Language::German => "Deutsch",
        }
    }

    pub(super) fn of_tag(tag: &str) -> Option<Language> {
        let wanted = tag.trim().split(['-', ';']).next()?;
        Language::ALL.into_iter().find(|language| language.tag().eq_ignore_ascii_case(wanted))
    }

    /// The first that a browser asks for and the page speaks. Browsers name the preferred one first.
    pub(super) fn accepted(header: &str) -> Language {
        header.split(',').find_map(Language::of_tag).unwrap_or(Language::English)
    }

    const fn source(self) -> &'static str {
        match self {
            Language::English => words!("en"),
            Language::German => words!("de"),
        }
    }

    fn bundle(self) -> &'static FluentBundle<FluentResource> {
        static ENGLISH: LazyLock<FluentBundle<FluentResource>> = LazyLock::new(|| bundle(Language::English));
        static GERMAN: LazyLock<FluentBundle<FluentResource>> = LazyLock::new(|| bundle(Language::German));
        match self {
            Language::English => &ENGLISH,
            Language::German => &GERMAN,
        }
    }

    /// What stands under a name.
    pub(super) fn say(self, name: &str) -> String {
        self.with(name, [])
    }

    /// The message of a kind, `error` or `advice`, for an error's code.
    pub(super) fn of_code(self, kind: &str, code: &Code) -> Option<String> {
        let name = format!("{kind}-{}", code.as_str().replace('_', "-"));
        let has = |name: &str| self.bundle().has_message(name);
        (has(&name) || (IS_BROWSER && has(&format!("phone-{name}")))).then(|| self.say(&name))
    }

    /// What stands under a name, with values in it.
    pub(super) fn with<'v, const N: usize>(self, name: &str, values: [(&str, FluentValue<'v>); N]) -> String {
        let bundle = self.bundle();
        // The phone app says some things in its own way.
        let own = IS_BROWSER.then(|| bundle.get_message(&format!("phone-{name}"))).flatten();
        let Some(pattern) = own.or_else(|| bundle.get_message(name)).and_then(|message| message.value())
        else {
            return name.to_owned();
        };
        let mut arguments = FluentArgs::new();
        for (name, value) in values {
            arguments.set(name.to_owned(), value);
        }
        bundle.format_pattern(pattern, Some(&arguments), &mut Vec::new()).into_owned()
    }
}

fn bundle(language: Language) -> FluentBundle<FluentResource> {
    let locale = language.tag().parse().unwrap_or_default();
    let mut bundle = FluentBundle::new_concurrent(vec![locale]);
    // Marks around values keep texts that are written from right to left apart, and are found by nobody who searches the page.
    bundle.set_use_isolating(false);
    // A test reads both files; what a faulty one has is kept all the same.
    let resource = FluentResource::try_new(language.source().to_owned()).unwrap_or_else(|(kept, _)| kept);
    bundle.add_resource_overriding(resource);
    bundle
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use std::collections::BTreeSet;

    use super::*;

    fn names(language: Language) -> BTreeSet<&'static str> {
        let lines =
            language.source().lines().filter(|line| line.starts_with(|c: char| c.is_ascii_lowercase()));
        lines.filter_map(|line| Some(line.split_once(" =")?.0)).collect()
    }

    #[test]
    fn each_language_says_the_same_things() {
        for language in Language::ALL {
            assert!(FluentResource::try_new(language.source().to_owned()).is_ok(), "{language:?}");
            let defined =
                language.source().lines().filter(|line| line.starts_with(|c: char| c.is_ascii_lowercase()));
            assert_eq!(defined.count(), names(language).len(), "{language:?} defines a name twice");
        }
        assert_eq!(names(Language::English), names(Language::German));
        assert!(names(Language::English).len() > 100);
        let all = names(Language::English);
        let replaced = all.iter().filter_map(|name| name.strip_prefix("phone-"));
        let unknown: Vec<_> = replaced
            .filter(|name| !all.contains(name) && !all.contains(&*name.replace("advice-", "error-")))
            .collect();
        assert!(unknown.is_empty(), "{unknown:?}");
    }

    #[test]
    fn every_name_that_the_screens_use_is_there() {
        let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("page");
        let known = names(Language::English);
        let mut used = BTreeSet::new();
        let mut paths = vec![folder];
        while let Some(path) = paths.pop() {
            paths.extend(std::fs::read_dir(&path).into_iter().flatten().map(|entry| entry.unwrap().path()));
            if path.extension().is_none_or(|ending| ending != "rs") || path.ends_with("words.rs") {
                continue;
            }
            let text = std::fs::read_to_string(path).unwrap();
            for call in [".say(\"", ".with(\""] {
                for rest in text.split(call).skip(1) {
                    used.insert(rest.split('"').next().unwrap().to_owned());
                }
            }
        }
        let missing: Vec<_> = used.iter().filter(|name| !known.contains(name.as_str())).collect();
        assert!(missing.is_empty() && used.len() > 50, "{missing:?}");
    }

    #[test]
    fn a_browser_gets_the_first_language_that_the_page_speaks() {
        for (header, language) in [
            ("de-AT,de;q=0.9,en;q=0.8", Language::German),
            ("fr, de;q=0.5", Language::German),
            ("en-GB", Language::English),
            ("fr", Language::English),
            ("", Language::English),
        ] {
            assert_eq!(Language::accepted(header), language, "{header}");
        }
    }
}
