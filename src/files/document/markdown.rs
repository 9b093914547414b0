//! Markdown, read through the HTML that it renders to.

use pulldown_cmark::{Event, Options, Parser};

use super::{html, plain};

/// Whether a text has a heading, bold type, a link or a table in Markdown.
pub(super) fn is_one(source: &str) -> bool {
    source.lines().any(|line| {
        let is_heading = line.starts_with('#') && line.trim_start_matches('#').starts_with(' ');
        let is_rule = line.contains('|') && line.contains("---") && line.chars().all(|c| "|-: ".contains(c));
        let mut parts = line.split("**").skip(1);
        let is_bold =
            parts.next().is_some_and(|bold| bold.starts_with(char::is_alphabetic)) && parts.next().is_some();
        is_heading || is_rule || is_bold || line.contains("](http")
    })
}

/// The text without markup. The title in the front matter comes first, and its other fields last.
pub(super) fn text(source: &str) -> String {
    let front = source.trim_start().strip_prefix("---\n").and_then(|rest| rest.split_once("\n---\n"));
    let (fields, body) = front.filter(|(fields, _)| !is_one(fields)).unwrap_or(("", source));
    let (titles, others): (Vec<&str>, Vec<&str>) =
        fields.lines().partition(|line| line.starts_with("title:"));
    let title = titles.first().map_or("", |line| line["title:".len()..].trim().trim_matches(['"', '\'']));

    // People also write lists as bare lines, so a line break stays unless it looks like wrapping.
    let options = Options::ENABLE_TABLES | Options::ENABLE_STRIKETHROUGH | Options::ENABLE_TASKLISTS;
    let events = Parser::new_ext(body, options).map(|event| match event {
        Event::SoftBreak => Event::HardBreak,
        other => other,
    });
    let mut markup = String::new();
    pulldown_cmark::html::push_html(&mut markup, events);
    [title, plain::unwrapped(&html::fragment(&markup)).trim(), &others.join("\n")].join("\n")
}
