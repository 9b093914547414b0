//! Web pages: the visible content without navigation, or the `JobPosting` embedded in them.

use encoding_rs::Encoding;
use html5gum::{DefaultEmitter, StartTag, Token, Tokenizer};
use knackmesh_protocol::{limits::DOCUMENT_DEPTH_MAX, titles};

use super::{DocumentError, Format, encoding, lines, posting};

const BLOCKS: &[&str] = &[
    "address",
    "article",
    "aside",
    "blockquote",
    "body",
    "br",
    "caption",
    "center",
    "dd",
    "details",
    "div",
    "dl",
    "dt",
    "fieldset",
    "figcaption",
    "footer",
    "form",
    "h1",
    "h2",
    "h3",
    "h4",
    "h5",
    "h6",
    "header",
    "hr",
    "legend",
    "li",
    "main",
    "ol",
    "p",
    "pre",
    "section",
    "summary",
    "table",
    "td",
    "th",
    "tr",
    "ul",
];
const VOID: &[&str] =
    &["area", "base", "br", "col", "embed", "hr", "img", "input", "link", "meta", "source", "track", "wbr"];
const SKIPPED: &[&str] = &[
    "button", "del", "dialog", "iframe", "nav", "noscript", "s", "script", "select", "style", "svg",
    "template", "textarea", "title", "xml",
];
const SKIPPED_ROLES: &[&str] =
    &["navigation", "contentinfo", "dialog", "alertdialog", "search", "menu", "menubar"];
/// Classes and ids that mark navigation in pages without semantic elements.
const SKIPPED_NAMES: &[&str] = &[
    "nav",
    "navbar",
    "navigation",
    "breadcrumb",
    "breadcrumbs",
    "site-footer",
    "skip-link",
    "sr-only",
    "cookie-banner",
    "cookie-consent",
    "cookie-notice",
    "onetrust-consent-sdk",
    "similar-jobs",
    "related-jobs",
];

/// Headings above a job board's recommendations.
const OTHER_JOBS: &[&str] = &[
    "similar jobs",
    "more jobs",
    "related jobs",
    "recommended jobs",
    "people also viewed",
    "set alert for similar jobs",
    "ähnliche jobs",
    "offres similaires",
    "ofertas similares",
];

fn head(source: &str) -> String {
    source.trim_start().chars().take(2048).collect::<String>().to_ascii_lowercase()
}

/// Whether a text is a whole page.
pub(super) fn is_page(source: &str) -> bool {
    let head = head(source);
    head.starts_with('<')
        && ["<!doctype html", "<html", "<head>", "<body", "ld+json"].iter().any(|tag| head.contains(tag))
}

/// Whether a text is marked up in HTML, rather than mentioning a tag.
pub(super) fn is_fragment(source: &str) -> bool {
    let source = source.trim_start().to_ascii_lowercase();
    let tags = ["<p>", "</p>", "<li>", "</li>", "</div>", "<br", "</h1>", "</h2>", "</h3>", "</td>"];
    let count: usize = tags.iter().map(|tag| source.matches(tag).count()).sum();
    let needed = if source.starts_with('<') { 1 } else { 3.max(source.lines().count() / 4) };
    count >= needed && !source.starts_with("<?xml")
}

/// The encoding that a page declares.
pub(super) fn charset(source: &str) -> Option<&'static Encoding> {
    let head = head(source);
    let value = head.split_once("<meta")?.1.split_once("charset=")?.1.trim_start_matches(['"', '\'']);
    encoding::named(value.split(['"', '\'', ' ', '>', '/', ';']).next()?).map(Encoding::output_encoding)
}

/// The text of a page, with its main heading first.
pub(super) fn page(source: &str) -> Result<(Format, String), DocumentError> {
    let page = Page::parse(source);
    let visible = before_other_jobs(page.text.trim());
    match posting::only(&page.linked_data) {
        // Some sites embed only a teaser, or the description with its line breaks removed.
        Ok(Some(posting))
            if posting.body.trim().lines().count() <= 1
                && visible.len() > posting.body.len() + posting.title.len() =>
        {
            let text = titled(&posting.title, visible);
            return Ok((Format::JobPosting, posting.head() + &text[posting.title.len()..]));
        }
        Ok(Some(posting)) => return Ok((Format::JobPosting, posting.text())),
        Err(error) if error == DocumentError::SeveralPostings || visible.is_empty() => return Err(error),
        _ => {}
    }
    if visible.is_empty() {
        return Err(DocumentError::NoText);
    }
    Ok((Format::Html, titled(page.main_heading(), visible)))
}

/// The text up to a job board's recommendations, if they follow an advert.
fn before_other_jobs(text: &str) -> &str {
    const ADVERT_BYTES_MIN: usize = 500;
    let mut end = 0;
    for line in text.split_inclusive('\n') {
        if end > ADVERT_BYTES_MIN && OTHER_JOBS.contains(&line.trim().to_lowercase().as_str()) {
            break;
        }
        end += line.len();
    }
    &text[..end]
}

fn titled(title: &str, text: &str) -> String {
    let mut lines: Vec<&str> = text.lines().collect();
    if let Some(at) = lines.iter().position(|line| line.trim() == title) {
        lines.remove(at);
    }
    format!("{title}\n{}", lines.join("\n"))
}

/// The JSON-LD scripts of a page.
pub(super) fn linked_data(source: &str) -> Vec<String> {
    Page::parse(source).linked_data
}

/// The text of a piece of markup.
pub(super) fn fragment(source: &str) -> String {
    Page::parse(source).text
}

/// The texts of its headings, and those in bold type.
pub(super) fn emphasised(source: &str) -> Vec<String> {
    Page::parse(source).emphasised
}

#[derive(Default)]
struct Page {
    text: String,
    title: String,
    /// The texts of the `h1` elements.
    headings: Vec<String>,
    emphasised: Vec<String>,
    /// The sources of the JSON-LD scripts.
    linked_data: Vec<String>,
    open: Vec<Element>,
    /// The class of the element that has just ended.
    sibling_class: String,
}

struct Element {
    name: String,
    class: String,
    content: Content,
    /// Where its text starts.
    start: usize,
    /// Where the cells of a table row start.
    cells: Vec<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Content {
    Flowing,
    Preformatted,
    Title,
    LinkedData,
    Skipped,
}

impl Content {
    fn is_visible(self) -> bool {
        matches!(self, Content::Flowing | Content::Preformatted)
    }
}

impl Page {
    fn parse(source: &str) -> Self {
        let mut emitter = DefaultEmitter::default();
        emitter.naively_switch_states(true);
        let mut page = Page::default();
        for Ok(token) in Tokenizer::new_with_emitter(source, emitter) {
            match token {
                Token::StartTag(tag) => page.start(&tag),
                Token::EndTag(tag) => page.end(&String::from_utf8_lossy(&tag.name)),
                Token::String(text) => page.characters(&String::from_utf8_lossy(&text)),
                _ => {}
            }
        }
        page.close_from(0);
        page
    }

    /// An `h1` may be the title, the site's name or a section, and the window title holds the first two in either order.
    fn main_heading(&self) -> &str {
        let parts = self.title.split(['|', '–']).flat_map(|part| part.split(" - ")).map(str::trim);
        let mut parts = parts.filter(|part| !part.is_empty()).take(8);
        let headings = self.headings.iter().map(String::as_str).take(8);
        let headings = headings.filter(|heading| self.headings.len() == 1 || self.title.contains(heading));
        let shown = parts.clone().filter(|part| self.text.lines().any(|line| line.trim() == *part));
        let mut candidates = headings.chain(shown);
        let job = candidates.clone().find(|candidate| titles::is_title(candidate));
        job.or(candidates.next()).or(parts.next()).unwrap_or_default()
    }

    fn content(&self) -> Content {
        self.open.last().map_or(Content::Flowing, |element| element.content)
    }

    fn start(&mut self, tag: &StartTag<()>) {
        let name = String::from_utf8_lossy(&tag.name).into_owned();
        self.close_implied_by(&name);
        let (content, class) = (self.content_of(&name, tag), attribute(tag, "class"));
        let sibling_class = std::mem::take(&mut self.sibling_class);
        if content == Content::LinkedData {
            self.linked_data.push(String::new());
        } else if content.is_visible() && BLOCKS.contains(&name.as_str()) {
            lines::end(&mut self.text);
            self.text.extend((name == "li").then_some(lines::BULLET));
        } else if content.is_visible() && class == sibling_class && is_chip(&class) {
            self.text.push('\t');
        }
        let start = self.text.len();
        if let ("td" | "th", Some(row)) = (name.as_str(), self.open.last_mut()) {
            row.cells.push(start);
        }
        if !VOID.contains(&name.as_str()) && !tag.self_closing {
            // Like a browser, make siblings of elements that are nested too deeply.
            self.close_from(DOCUMENT_DEPTH_MAX);
            self.open.push(Element { name, class, content, start, cells: Vec::new() });
        }
    }

    fn content_of(&self, name: &str, tag: &StartTag<()>) -> Content {
        let is_within = |names: &[&str]| self.open.iter().any(|open| names.contains(&open.name.as_str()));
        match name {
            "script" if attribute(tag, "type").contains("ld+json") => Content::LinkedData,
            _ if !self.content().is_visible() => Content::Skipped,
            // Pages hide these until their scripts have run.
            "html" | "body" | "main" => Content::Flowing,
            "title" => Content::Title,
            "footer" if !is_within(&["article", "section"]) => Content::Skipped,
            // The heading of an accordion.
            "button" if is_within(&["h2", "h3", "h4"]) => Content::Flowing,
            _ if SKIPPED.contains(&name) || is_hidden(tag) => Content::Skipped,
            "pre" => Content::Preformatted,
            _ if attribute(tag, "style").replace(' ', "").contains("white-space:pre") => {
                Content::Preformatted
            }
            _ => self.content(),
        }
    }

    /// Closes the element whose end tag may be omitted before a start tag of this name.
    fn close_implied_by(&mut self, name: &str) {
        let (closed, scope): (&[&str], &[&str]) = match name {
            "li" => (&["li"], &["ul", "ol"]),
            "td" | "th" => (&["td", "th"], &["table"]),
            "tr" => (&["tr"], &["table"]),
            _ if name != "br" && BLOCKS.contains(&name) => (&["p"], BLOCKS),
            _ => return,
        };
        let nearest =
            self.open.iter().rposition(|open| closed.iter().chain(scope).any(|name| *name == open.name));
        if let Some(at) = nearest.filter(|&at| closed.contains(&self.open[at].name.as_str())) {
            self.close_from(at);
        }
    }

    fn end(&mut self, name: &str) {
        match self.open.iter().rposition(|open| open.name == name) {
            Some(at) => self.close_from(at),
            None if matches!(name, "br" | "p") => lines::end(&mut self.text),
            None => {}
        }
    }

    fn close_from(&mut self, depth: usize) {
        while self.open.len() > depth
            && let Some(element) = self.open.pop()
        {
            self.sibling_class = element.class;
            if matches!(element.name.as_str(), "h1" | "h2" | "h3" | "h4" | "h5" | "h6" | "b" | "strong") {
                self.emphasised.extend(
                    self.text.get(element.start..).filter(|text| text.len() < 200).map(str::to_owned),
                );
            }
            if !element.content.is_visible() || !BLOCKS.contains(&element.name.as_str()) {
                continue;
            }
            match element.name.as_str() {
                "tr" => lines::close_row(&mut self.text, &element.cells),
                "li" if self.text.ends_with(lines::BULLET) => self.text.push('\n'),
                "h1" => {
                    let heading = self.text.get(element.start..).filter(|text| text.len() < 1000);
                    self.headings.extend(
                        heading
                            .and_then(|text| text.trim().lines().next())
                            .map(|line| line.trim().to_owned()),
                    );
                }
                _ => {}
            }
            lines::end(&mut self.text);
        }
    }

    fn characters(&mut self, text: &str) {
        if !text.trim().is_empty() {
            self.sibling_class.clear();
        }
        match (self.content(), self.linked_data.last_mut()) {
            (Content::Flowing, _) => push_collapsed(&mut self.text, text),
            (Content::Preformatted, _) => self.text.push_str(text),
            (Content::Title, _) => push_collapsed(&mut self.title, text),
            (Content::LinkedData, Some(script)) => script.push_str(text),
            _ => {}
        }
    }
}

fn push_collapsed(text: &mut String, more: &str) {
    for c in more.chars() {
        if !c.is_whitespace() {
            text.push(c);
        } else if !text.is_empty() && !text.ends_with([' ', '\n', lines::BULLET]) {
            text.push(' ');
        }
    }
}

/// The value in lower case; empty where it is absent.
fn attribute(tag: &StartTag<()>, name: &str) -> String {
    tag.attributes
        .get(name.as_bytes())
        .map(|value| String::from_utf8_lossy(value).to_lowercase())
        .unwrap_or_default()
}

fn is_hidden(tag: &StartTag<()>) -> bool {
    let has_name = |key| attribute(tag, key).split_whitespace().any(|name| SKIPPED_NAMES.contains(&name));
    let (role, style) = (attribute(tag, "role"), attribute(tag, "style").replace(' ', ""));
    let is_invisible = tag.attributes.contains_key(b"hidden".as_slice()) || style.contains("display:none");
    (is_invisible && role != "tabpanel")
        || SKIPPED_ROLES.contains(&role.as_str())
        || has_name("class")
        || has_name("id")
}

/// Whether a class names an inline element that a style sheet sets apart, as in a row of skill tags.
fn is_chip(class: &str) -> bool {
    ["tag", "badge", "chip", "pill", "label", "skill", "keyword", "item", "rounded"]
        .iter()
        .any(|name| class.contains(name))
}
