//! Every Fluent message exists once in every language, with the same variables, and Rust names no other.

use std::collections::{BTreeMap, BTreeSet};

use fluent_bundle::FluentResource;
use knackmesh::client::Language;

use super::{fs, read, root, source};

/// The folder of each catalogue, and the file that lists its parts.
const CATALOGUES: [(&str, &str); 3] = [
    ("src/node/words", "src/node/language.rs"),
    ("src/http/public/words", "src/http/words.rs"),
    ("src/http/page/words", "src/http/words.rs"),
];

/// The variables of each message.
fn messages(catalogues: &[(&str, &str)], language: Language) -> BTreeMap<String, BTreeSet<String>> {
    let mut messages = BTreeMap::<String, BTreeSet<String>>::new();
    for (folder, list) in catalogues {
        for file in fs::read_dir(root().join(folder).join(language.tag())).expect("a folder for the language")
        {
            let path = file.expect("a file").path();
            let (text, mut id) = (fs::read_to_string(&path).expect("UTF-8"), "");
            assert!(FluentResource::try_new(text.clone()).is_ok(), "{path:?} has a syntax error");
            assert!(
                read(list).contains(&format!("{:?}", path.file_stem().expect("a name"))),
                "{list} lacks {path:?}"
            );
            for line in text.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
                if line.starts_with(char::is_lowercase) {
                    id = line.split(' ').next().unwrap_or_default();
                    assert!(!messages.contains_key(id), "{path:?} defines `{id}` again");
                }
                let variables = line.split('$').skip(1).filter_map(|rest| rest.split([' ', '}']).next());
                // This value is English prose, which other languages leave out.
                let variables = variables
                    .filter(|name| !name.is_empty() && (id, *name) != ("why-counts-for", "relation"));
                messages.entry(id.to_owned()).or_default().extend(variables.map(str::to_owned));
            }
        }
    }
    messages
}

#[test]
fn each_language_has_the_same_messages_with_the_same_variables() {
    for catalogue in CATALOGUES {
        let english = messages(&[catalogue], Language::English);
        for language in Language::ALL {
            let other = messages(&[catalogue], language);
            let differ: Vec<_> =
                english.keys().chain(other.keys()).filter(|id| english.get(*id) != other.get(*id)).collect();
            assert!(differ.is_empty() && other.len() > 50, "{language:?}: {differ:?}");
        }
    }
    let all = messages(&CATALOGUES, Language::English);
    for id in all.keys().filter_map(|id| id.strip_prefix("phone-").or(id.strip_prefix("server-"))) {
        assert!(
            all.contains_key(id) || all.contains_key(&id.replace("advice-", "error-")),
            "a variant of {id} replaces nothing"
        );
    }
}

#[test]
fn every_message_that_rust_names_exists() {
    // The ids of documents and public pages are also recognised by their first word, where they are not an argument.
    let own = messages(&CATALOGUES[..2], Language::English);
    let prefixes: BTreeSet<&str> = own.keys().filter_map(|id| Some(id.split_once('-')?.0)).collect();
    let (mut used, mut missing, all) = (0, Vec::new(), messages(&CATALOGUES, Language::English));
    for (dir, catalogues) in [("src/node", 1), ("src/client", 1), ("src/http", 3)] {
        let known = messages(&CATALOGUES[..catalogues], Language::English);
        for file in source::load(&root().join(dir)).into_iter().map(|source| format!("{dir}/{}", source.file))
        {
            let text = read(&file);
            let translates = text.contains("Translate");
            for pair in text.split('"').collect::<Vec<_>>().windows(2) {
                // An operation's entry in the activity log.
                if pair[0].ends_with("logs = ") {
                    let id = format!("activity-{}", pair[1]);
                    missing.extend((!all.contains_key(&id)).then(|| format!("{file}: {id}")));
                    continue;
                }
                let is_argument = [".say(", ".with("].iter().any(|call| pair[0].trim_end().ends_with(call));
                let is_like_id = pair[1].bytes().all(|b| b.is_ascii_lowercase() || b == b'-')
                    && pair[1].split_once('-').is_some_and(|(first, _)| prefixes.contains(first));
                if translates
                    && (is_argument
                        || (is_like_id && !file.contains("/page/") && !pair[0].ends_with("&str = ")))
                {
                    used += 1;
                    missing.extend((!known.contains_key(pair[1])).then(|| format!("{file}: {}", pair[1])));
                }
            }
        }
    }
    assert!(missing.is_empty() && used > 1000, "{missing:#?}");
}

#[test]
fn each_language_writes_dates_and_numbers_in_its_own_way() {
    let written = |language: Language| [language.date("2027-03-06T23:59:59Z"), language.number("3,900.50")];
    assert_eq!(written(Language::English), ["6 March 2027", "3,900.50"]);
    assert_eq!(written(Language::German), ["6. März 2027", "3.900,50"]);
}

#[test]
fn a_browser_gets_the_first_language_that_knack_writes() {
    let headers = ["de-AT,de;q=0.9,en;q=0.8", "fr, de;q=0.5", "en-GB", "fr", ""];
    assert_eq!(headers.map(|header| Language::accepted(header).tag()), ["de", "de", "en", "en", "en"]);
}
