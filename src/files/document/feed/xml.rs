//! Feeds in XML. Their formats differ mostly in the names of the elements, so one reader takes them all.

use knackmesh_protocol::{place, text::shown};
use roxmltree::Node;

use super::{DAMAGED, DocumentError, FeedEntry, NO_FEED, lines, mode};
use crate::document::{
    office,
    posting::{joined, without_markup},
};

/// The root element of each format, and that of its jobs.
const FORMATS: [(&str, &str); 6] = [
    ("source", "job"),
    ("jobs", "job"),
    ("rss", "item"),
    ("rdf", "item"),
    ("feed", "entry"),
    ("workzag-jobs", "position"),
];

/// The elements that state a job's closing date.
const CLOSING_DATES: [&str; 8] = [
    "expirationdate",
    "expiration_date",
    "expirydate",
    "expiry_date",
    "expires_at",
    "closingdate",
    "closing_date",
    "validthrough",
];

pub(super) fn entries(source: &str) -> Result<Vec<FeedEntry>, DocumentError> {
    let source = well_formed(source);
    let document = office::parse(&source)
        .map_err(|error| if error == DocumentError::TooLarge { error } else { DAMAGED })?;
    let root = document.root_element();
    let (_, job) = FORMATS.into_iter().find(|(name, _)| is_named(root, name)).ok_or(NO_FEED)?;
    // Jobs may be wrapped once, as in the `channel` of RSS.
    let wrapped = root.children().filter(|node| !is_named(*node, job)).flat_map(|node| node.children());
    let jobs = root.children().chain(wrapped).filter(|node| is_named(*node, job));
    let open = jobs.filter(|job| !field(*job, &["status"]).eq_ignore_ascii_case("closed"));
    let publisher =
        plain(&field(named(root, "channel").next().unwrap_or(root), &["company", "publisher", "title"]));
    let publisher = shown(&publisher);
    Ok(open.map(|job| FeedEntry { publisher: publisher.clone(), ..entry(job) }).collect())
}

fn entry(job: Node<'_, '_>) -> FeedEntry {
    let text = |names: &[&str]| plain(&field(job, names));
    let mut entry = FeedEntry {
        id: field(job, &["referencenumber", "guid", "id"]),
        title: text(&["title", "name"]),
        employer: text(&["company", "company_name", "companyname", "subcompany", "employer"]),
        link: link(job),
        places: vec![address(job)],
        mode: mode(&text(&["remotetype", "remotestatus", "remote"])),
        pay: text(&["salary"]),
        hours: text(&["jobtype", "job_type", "type", "schedule"])
            .replace("ltime", "l time")
            .replace("ttime", "t time"),
        closes: text(&CLOSING_DATES),
        ..FeedEntry::default()
    };
    let lists =
        named(job, "locations").chain(named(job, "additionalOffices")).flat_map(|list| list.children());
    let others = named(job, "location").chain(named(job, "office")).chain(lists);
    for place in others.filter(|node| node.is_element()) {
        entry.places.push(if place.first_element_child().is_some() {
            address(place)
        } else {
            plain(&content(place))
        });
    }
    if entry.places.iter().all(String::is_empty) {
        entry.places.push(text(&["region"]));
    }
    let mut sections = vec![(String::new(), field(job, &["encoded", "content", "description", "summary"]))];
    for section in named(job, "jobDescriptions").flat_map(|list| list.children()) {
        sections.push((plain(&field(section, &["name"])), field(section, &["value"])));
    }
    for (heading, markup) in sections.into_iter().filter(|(_, markup)| !markup.is_empty()) {
        entry.description += &format!("{heading}\n{}\n", without_markup(&markup).trim());
        entry.headings.insert(heading);
        entry.note_headings(&markup);
    }
    entry
}

fn address(of: Node<'_, '_>) -> String {
    let [city, state, country] = ["city", "state", "country"].map(|name| plain(&field(of, &[name])));
    // Without its element, `DE` could be Delaware.
    let name = place::country(&country).found().map(|region| place::region_name(&region, false));
    joined([city, state, name.unwrap_or(country)], ", ")
}

fn link(job: Node<'_, '_>) -> String {
    let alternate =
        named(job, "link").filter(|link| link.attribute("rel").is_none_or(|rel| rel == "alternate"));
    let id = field(job, &["guid", "id"]);
    let own = match is_named(job, "position") {
        true => (!id.is_empty()).then(|| format!("/job/{id}")),
        false => Some(id).filter(|id| id.starts_with("http")),
    };
    let stated = [field(job, &["url", "link", "applyurl", "apply_url"])].into_iter();
    let mut all =
        stated.chain(alternate.filter_map(|link| link.attribute("href")).map(str::to_owned)).chain(own);
    all.find(|link| !link.is_empty()).unwrap_or_default().replace("&amp;", "&")
}

fn is_named(node: Node<'_, '_>, name: &str) -> bool {
    // Media RSS describes pictures with `title` and `content`.
    node.tag_name().name().eq_ignore_ascii_case(name)
        && !node.tag_name().namespace().is_some_and(|uri| uri.contains("/mrss"))
}

fn named<'a, 'x>(parent: Node<'a, 'x>, name: &str) -> impl Iterator<Item = Node<'a, 'x>> {
    parent.children().filter(move |node| is_named(*node, name))
}

/// The content of the first of these elements that has any.
fn field(parent: Node<'_, '_>, names: &[&str]) -> String {
    names
        .iter()
        .flat_map(|name| named(parent, name))
        .map(content)
        .find(|text| !text.is_empty())
        .unwrap_or_default()
}

/// Its text, as HTML if it has elements of XHTML.
fn content(element: Node<'_, '_>) -> String {
    let (has_elements, mut markup) = (element.first_element_child().is_some(), String::new());
    for node in element.descendants().skip(1) {
        match node.text().filter(|_| node.is_text()) {
            Some(text) if has_elements => markup += &text.replace('<', "&lt;"),
            Some(text) => markup += text,
            None if node.is_element() => markup.extend(["<", node.tag_name().name(), ">"]),
            None => {}
        }
        for ended in node.ancestors().take_while(|one| !node.has_children() && *one != element) {
            if ended.is_element() {
                markup.extend(["</", ended.tag_name().name(), ">"]);
            }
            if ended.next_sibling().is_some() {
                break;
            }
        }
    }
    markup.trim().to_owned()
}

fn plain(markup: &str) -> String {
    lines::normalise(&without_markup(markup)).replace('\n', " ")
}

/// Feeds are often made from templates, with control characters, bare ampersands and the entities of HTML.
fn well_formed(source: &str) -> String {
    let source = source.replace(|c: char| c < ' ' && !matches!(c, '\n' | '\r' | '\t'), " ");
    let mut fixed = String::with_capacity(source.len());
    for part in source.split_inclusive("]]>") {
        let (markup, data) = part.split_at(part.find("<![CDATA[").unwrap_or(part.len()));
        let mut pieces = markup.split('&');
        fixed.extend(pieces.next());
        for piece in pieces {
            let name = piece.split_once(';').map_or("", |(name, _)| name);
            let number = name
                .strip_prefix("#x")
                .map(|hex| (hex, 16))
                .or(name.strip_prefix('#').map(|digits| (digits, 10)));
            let character =
                number.and_then(|(digits, radix)| char::from_u32(u32::from_str_radix(digits, radix).ok()?));
            let is_legal = ["amp", "lt", "gt", "quot", "apos"].contains(&name)
                || character.is_some_and(|c| !c.is_control() || matches!(c, '\n' | '\r' | '\t'));
            fixed.extend([if is_legal { "&" } else { "&amp;" }, piece]);
        }
        fixed.push_str(data);
    }
    fixed
}
