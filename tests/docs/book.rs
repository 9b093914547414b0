//! The book: its contents list every page, each page keeps its length, and one page names the releases.

use std::path::{Path, PathBuf};

use crate::{nothing, page::Page, pages, root};

const PAGE_WORDS_MAX: usize = 2_000;

/// Pages that are made from the program, or checked against it key by key. Their words are not counted.
const GENERATED: [&str; 5] =
    ["docs/commands", "docs/commands.md", "docs/configuration.md", "docs/errors.md", "docs/operations.md"];

/// Guides for readers who have only a browser.
const BROWSER_GUIDES: [&str; 12] = [
    "professional",
    "phone",
    "lost-phone",
    "hubs",
    "certificates",
    "discretion",
    "growth",
    "employer",
    "applicants",
    "adverts",
    "verify",
    "issuer",
];

const SUMMARY: &str = "docs/SUMMARY.md";

/// Everything below `docs/` but the contents, and what is written for contributors.
fn book() -> impl Iterator<Item = Page> {
    let is_outside =
        |file: &Path| [SUMMARY, "docs/dev", "docs/packaging"].iter().any(|p| file.starts_with(p));
    pages().into_iter().filter(move |page| page.file.starts_with("docs") && !is_outside(&page.file))
}

#[test]
fn the_summary_lists_every_page_once() {
    let links = Page::read(root(), SUMMARY.into()).links();
    let mut listed: Vec<PathBuf> = links.iter().map(|(_, link)| Path::new("docs").join(link)).collect();
    listed.sort();
    assert_eq!(listed, book().map(|page| page.file).collect::<Vec<_>>());
}

#[test]
fn each_page_keeps_its_length() {
    let written: Vec<Page> =
        book().filter(|page| !GENERATED.iter().any(|place| page.file.starts_with(place))).collect();
    let long = written.iter().filter(|page| page.length() > PAGE_WORDS_MAX);
    nothing(
        &long.map(|page| format!("{}: {} words", page.file.display(), page.length())).collect::<Vec<_>>(),
    );
    assert!(written.len() > 20, "the pages were found");
}

#[test]
fn the_architecture_is_no_longer_than_a_page() {
    let words = Page::read(root(), "ARCHITECTURE.md".into()).length();
    assert!(words <= PAGE_WORDS_MAX, "ARCHITECTURE.md has {words} words: move a flow to its decision");
}

#[test]
fn guides_for_the_browser_need_no_command() {
    let mut broken = Vec::new();
    for name in BROWSER_GUIDES {
        for (line, command) in Page::read(root(), format!("docs/{name}.md").into()).commands() {
            broken.push(format!("docs/{name}.md:{line}: `{}` belongs in docs/cli/", command.text));
        }
    }
    nothing(&broken);
}

#[test]
fn no_page_names_a_release() {
    let changelog = Page::read(root(), "CHANGELOG.md".into());
    let sections = changelog.prose().filter_map(|(_, line)| line.strip_prefix("## "));
    let releases: Vec<&str> = sections.filter(|name| *name != "Unreleased").collect();
    let names_one = |page: &Page| {
        let numbers = page.text.split(|c: char| !c.is_ascii_digit() && c != '.');
        numbers.map(|number| number.trim_matches('.')).any(|number| releases.contains(&number))
    };
    let naming: Vec<PathBuf> = book().filter(names_one).map(|page| page.file).collect();
    assert!(naming.is_empty(), "{naming:?}");
}
