//! Word processor documents: Office Open XML (ECMA-376) and OpenDocument, with tracked changes accepted.

use std::{
    collections::BTreeSet,
    io::{Cursor, Read},
};

use base64::{Engine, prelude::BASE64_STANDARD};
use knackmesh_protocol::limits::{DOCUMENT_BYTES_MAX, DOCUMENT_DEPTH_MAX, DOCUMENT_NODES_MAX};
use roxmltree::{Node, ParsingOptions};
use zip::{ZipArchive, result::ZipError};

use super::{ARCHIVE, DocumentError, encoding, html, lines};

const DAMAGED: DocumentError =
    DocumentError::Damaged("an archive or an office document that is damaged or incomplete");
const SPREADSHEET: DocumentError = DocumentError::Unsupported("a spreadsheet");

/// The text of the document that a ZIP archive is.
pub(super) fn text(bytes: &[u8]) -> Result<String, DocumentError> {
    let archive = ZipArchive::new(Cursor::new(bytes)).map_err(|_| DAMAGED)?;
    let mut package = Package { archive, bytes_left: DOCUMENT_BYTES_MAX };
    let main = package.relationships("")?.into_iter().find(|(kind, _)| kind == "officeDocument");
    match main {
        _ if package.has("xl/workbook.xml") => Err(SPREADSHEET),
        _ if package.has("ppt/presentation.xml") => Err(DocumentError::Unsupported("a slide presentation")),
        Some((_, main)) => package.word(&main),
        None if package.has("word/document.xml") => package.word("word/document.xml"),
        None if package.has("content.xml") => package.open_document(),
        None if ["Index/Document.iwa", "Index.zip", "buildVersionHistory.plist"]
            .iter()
            .any(|name| package.has(name)) =>
        {
            Err(DocumentError::Unsupported("an Apple Pages, Numbers or Keynote document"))
        }
        None => Err(ARCHIVE),
    }
}

/// When a document was last saved, or else created: one made from last month's keeps that one's creation date.
pub(super) fn saved(bytes: &[u8]) -> Option<String> {
    let archive = ZipArchive::new(Cursor::new(bytes)).ok()?;
    let mut package = Package { archive, bytes_left: DOCUMENT_BYTES_MAX };
    let xml = ["docProps/core.xml", "meta.xml"].iter().find_map(|part| package.part(part).ok()?)?;
    let tree = parse(&xml).ok()?;
    let stated = |wanted: &str| tree.descendants().find(|node| name(*node) == wanted)?.text();
    ["modified", "date", "created", "creation-date"].into_iter().find_map(stated).map(str::to_owned)
}

/// The text of a document that was saved as a single XML file.
pub(super) fn flat_text(xml: &str) -> Option<String> {
    let tree = parse(xml).ok()?;
    let namespace = tree.root_element().tag_name().namespace()?;
    if namespace.contains(":opendocument:") {
        render(tree.root(), &open_document_role).ok()
    } else if namespace.starts_with("http://schemas.microsoft.com/office/") {
        render(tree.root(), &|node| word_role(node, &BTreeSet::new())).ok()
    } else {
        None
    }
}

struct Package<'a> {
    archive: ZipArchive<Cursor<&'a [u8]>>,
    bytes_left: usize,
}

impl Package<'_> {
    fn has(&self, name: &str) -> bool {
        self.archive.index_for_name(name).is_some()
    }

    fn part(&mut self, name: &str) -> Result<Option<String>, DocumentError> {
        let file = match self.archive.by_name(name) {
            Err(ZipError::FileNotFound) => return Ok(None),
            Err(ZipError::UnsupportedArchive(ZipError::PASSWORD_REQUIRED)) => {
                return Err(DocumentError::Encrypted);
            }
            file => file.map_err(|_| DAMAGED)?,
        };
        let mut bytes = Vec::new();
        file.take(self.bytes_left as u64 + 1).read_to_end(&mut bytes).map_err(|_| DAMAGED)?;
        self.bytes_left = self.bytes_left.checked_sub(bytes.len()).ok_or(DocumentError::TooLarge)?;
        Ok(Some(encoding::decode(&bytes, None).map_err(|_| DAMAGED)?.text))
    }

    /// The type and the part name of each relationship of a part, or of the package for `""`.
    fn relationships(&mut self, part: &str) -> Result<BTreeSet<(String, String)>, DocumentError> {
        let (folder, file) = part.split_at(part.rfind('/').map_or(0, |at| at + 1));
        let Some(xml) = self.part(&format!("{folder}_rels/{file}.rels"))? else { return Ok(BTreeSet::new()) };
        let relationship = |node: Node<'_, '_>| {
            let kind = node.attribute("Type")?.rsplit('/').next()?;
            let target = node.attribute("Target")?.trim_start_matches("./");
            let absolute = target.strip_prefix('/').or(target.strip_prefix("../"));
            Some((kind.to_owned(), absolute.map_or_else(|| format!("{folder}{target}"), str::to_owned)))
        };
        Ok(parse(&xml)?.descendants().filter_map(relationship).collect())
    }

    fn word(&mut self, main: &str) -> Result<String, DocumentError> {
        let related = self.relationships(main)?;
        let mut parts = |wanted: &str| -> Result<Vec<String>, DocumentError> {
            let names = related.iter().filter(|(kind, _)| kind == wanted);
            names.filter_map(|(_, name)| self.part(name).transpose()).collect()
        };
        let list_styles =
            parts("styles")?.first().map(|xml| list_styles(xml)).transpose()?.unwrap_or_default();
        let read = |xml: &String| render(parse(xml)?.root(), &|node| word_role(node, &list_styles));
        // Converters from HTML embed the page instead of converting it.
        let pages = parts("aFChunk")?
            .iter()
            .map(|part| Some(html::fragment(&embedded_page(part)?)))
            .collect::<Option<String>>();
        let pages = pages.ok_or(DocumentError::Unsupported(
            "a Word document with an embedded part that Word has yet to convert; open it in Word and save it again",
        ))?;
        let margins = [parts("footnotes")?, parts("endnotes")?, parts("footer")?].concat();
        let headers = parts("header")?.iter().map(read).collect::<Result<_, _>>()?;
        let body = read(&self.part(main)?.ok_or(DAMAGED)?)? + &pages;
        Ok(assemble(headers, body, margins.iter().map(read).collect::<Result<_, _>>()?))
    }

    fn open_document(&mut self) -> Result<String, DocumentError> {
        if self.part("META-INF/manifest.xml")?.is_some_and(|manifest| manifest.contains("encryption-data")) {
            return Err(DocumentError::Encrypted);
        }
        let body = render(parse(&self.part("content.xml")?.ok_or(DAMAGED)?)?.root(), &open_document_role)?;
        let Some(styles) = self.part("styles.xml")? else { return Ok(body) };
        let styles = parse(&styles)?;
        let margins = |kind: &str| -> Result<Vec<String>, DocumentError> {
            let pages =
                child(styles.root_element(), "master-styles").into_iter().flat_map(|node| node.children());
            let nodes = pages.flat_map(|page| page.children()).filter(|node| name(*node).starts_with(kind));
            nodes.map(|node| render(node, &open_document_role)).collect()
        };
        Ok(assemble(margins("header")?, body, margins("footer")?))
    }
}

/// An embedded web page: as it is, or the first of a MIME archive (RFC 2557).
fn embedded_page(part: &str) -> Option<String> {
    if part.trim_start().starts_with('<') {
        return Some(part.to_owned());
    }
    let part = part.replace("\r\n", "\n");
    let mut sections = part.split("\n--").filter_map(|section| section.split_once("\n\n"));
    let (headers, body) =
        sections.find(|(headers, _)| headers.to_ascii_lowercase().contains("content-type: text/html"))?;
    let bytes = match headers.to_ascii_lowercase() {
        headers if headers.contains("base64") => {
            BASE64_STANDARD.decode(body.split_whitespace().collect::<String>()).ok()?
        }
        // Converters announce quoted-printable, and leave other letters as they are.
        headers if headers.contains("quoted-printable") => {
            let mut pieces = body.split('=');
            let first = pieces.next()?.as_bytes().to_vec();
            pieces.fold(first, |mut bytes, piece| {
                match (
                    piece.get(..2).and_then(|hex| u8::from_str_radix(hex, 16).ok()),
                    piece.strip_prefix('\n'),
                ) {
                    (Some(byte), _) => bytes.extend([&[byte], &piece.as_bytes()[2..]].concat()),
                    (_, Some(rest)) => bytes.extend(rest.bytes()),
                    _ => bytes.extend(format!("={piece}").bytes()),
                }
                bytes
            })
        }
        _ => body.as_bytes().to_vec(),
    };
    crate::encoding::decode(&bytes, None).ok().map(|decoded| decoded.text)
}

/// Headers of first, odd and even pages are often equal; each is kept once.
fn assemble(mut headers: Vec<String>, body: String, mut footers: Vec<String>) -> String {
    let mut seen = BTreeSet::new();
    headers.retain(|text| seen.insert(text.clone()));
    footers.retain(|text| seen.insert(text.clone()));
    [headers.concat(), body, footers.concat()].concat()
}

pub(super) fn parse(xml: &str) -> Result<roxmltree::Document<'_>, DocumentError> {
    if !knackmesh_protocol::credential::xml::is_within_limits(xml) {
        return Err(DocumentError::TooLarge);
    }
    let options =
        ParsingOptions { allow_dtd: false, nodes_limit: DOCUMENT_NODES_MAX, ..ParsingOptions::default() };
    roxmltree::Document::parse_with_options(xml.trim_start(), options).map_err(|error| match error {
        roxmltree::Error::NodesLimitReached => DocumentError::TooLarge,
        _ => DAMAGED,
    })
}

// Names are compared without their namespaces, which differ between transitional and strict documents.
fn name<'a>(node: Node<'a, '_>) -> &'a str {
    node.tag_name().name()
}

fn child<'a, 'x>(node: Node<'a, 'x>, wanted: &str) -> Option<Node<'a, 'x>> {
    node.children().find(|child| name(*child) == wanted)
}

fn attribute<'a>(node: Node<'a, '_>, wanted: &str) -> Option<&'a str> {
    node.attributes().find(|attribute| attribute.name() == wanted).map(|attribute| attribute.value())
}

/// Whether a paragraph or a style turns list markers on or off.
fn numbering(node: Node<'_, '_>) -> Option<bool> {
    Some(attribute(child(child(child(node, "pPr")?, "numPr")?, "numId")?, "val")? != "0")
}

fn list_styles(xml: &str) -> Result<BTreeSet<String>, DocumentError> {
    let tree = parse(xml)?;
    let is_heading =
        |style| child(style, "pPr").and_then(|properties| child(properties, "outlineLvl")).is_some();
    let lists =
        tree.root_element().children().filter(|style| numbering(*style) == Some(true) && !is_heading(*style));
    Ok(lists.filter_map(|style| attribute(style, "styleId")).map(str::to_owned).collect())
}

/// What a node contributes to the text.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    Text,
    Character(char),
    Paragraph,
    Item,
    Row,
    Cell,
    /// A text box or a note, which follows the paragraph that it is anchored in.
    Floating,
    Container,
    Skipped,
}

fn word_role(node: Node<'_, '_>, list_styles: &BTreeSet<String>) -> Role {
    let property = |group, wanted| child(child(node, group)?, wanted);
    let has_list_style = || {
        property("pPr", "pStyle")
            .and_then(|style| attribute(style, "val"))
            .is_some_and(|id| list_styles.contains(id))
    };
    let is_on = |flag| !matches!(attribute(flag, "val"), Some("0" | "false" | "off"));
    match name(node) {
        "" if node.is_text() && node.parent().is_some_and(|parent| name(parent) == "t") => Role::Text,
        "p" if numbering(node).unwrap_or_else(has_list_style) => Role::Item,
        "p" => Role::Paragraph,
        "tab" | "ptab" => Role::Character('\t'),
        "br" | "cr" => Role::Character('\n'),
        "noBreakHyphen" => Role::Character('-'),
        "sym" => Role::Character(lines::BULLET),
        "r" if property("rPr", "vanish").is_some_and(is_on) => Role::Skipped,
        "tr" if property("trPr", "del").is_some() => Role::Skipped,
        "tr" => Role::Row,
        "tc" => Role::Cell,
        "txbxContent" => Role::Floating,
        // Word writes each text box twice, for new and for old readers.
        "Choice" | "Fallback" if node.prev_sibling_element().is_some() => Role::Skipped,
        "del" | "moveFrom" | "pPr" | "rPr" | "rt" | "comments" | "glossaryDocument" => Role::Skipped,
        _ => Role::Container,
    }
}

fn open_document_role(node: Node<'_, '_>) -> Role {
    match name(node) {
        "" if node.is_text() && node.ancestors().any(|above| matches!(name(above), "p" | "h")) => Role::Text,
        "p" if node.prev_sibling_element().is_none()
            && node.parent().is_some_and(|parent| name(parent) == "list-item") =>
        {
            Role::Item
        }
        "p" | "h" => Role::Paragraph,
        "s" => Role::Character(' '),
        "tab" => Role::Character('\t'),
        "line-break" => Role::Character('\n'),
        "table-row" => Role::Row,
        "table-cell" => Role::Cell,
        "frame" | "custom-shape" | "note" => Role::Floating,
        "title" | "desc" if node.tag_name().namespace().is_some_and(|uri| uri.contains("svg")) => {
            Role::Skipped
        }
        "section" if attribute(node, "display") == Some("none") => Role::Skipped,
        "tracked-changes" | "annotation" | "note-citation" | "binary-data" => Role::Skipped,
        _ => Role::Container,
    }
}

fn render(root: Node<'_, '_>, role: &dyn Fn(Node<'_, '_>) -> Role) -> Result<String, DocumentError> {
    let mut writer = Writer::default();
    writer.write(root, role, 0)?;
    Ok(writer.text + &writer.floating)
}

#[derive(Default)]
struct Writer {
    text: String,
    floating: String,
    /// Where the cells of the open table rows start.
    cells: Vec<usize>,
}

impl Writer {
    fn write(
        &mut self,
        node: Node<'_, '_>,
        role_of: &dyn Fn(Node<'_, '_>) -> Role,
        depth: usize,
    ) -> Result<(), DocumentError> {
        if depth > DOCUMENT_DEPTH_MAX {
            return Err(DocumentError::TooLarge);
        }
        let children =
            |writer: &mut Self| node.children().try_for_each(|child| writer.write(child, role_of, depth + 1));
        match role_of(node) {
            Role::Text => self.text.push_str(&node.text().unwrap_or_default().replace('\n', " ")),
            Role::Character(c) => self.text.push(c),
            role @ (Role::Paragraph | Role::Item) => {
                lines::end(&mut self.text);
                self.text.extend((role == Role::Item).then_some(lines::BULLET));
                children(self)?;
                self.text.extend(["\n", &std::mem::take(&mut self.floating)]);
            }
            Role::Row => {
                let outer = self.cells.len();
                children(self)?;
                lines::close_row(&mut self.text, &self.cells.split_off(outer));
            }
            Role::Cell => {
                self.cells.push(self.text.len());
                children(self)?;
            }
            Role::Floating => {
                let mut inner = Writer::default();
                children(&mut inner)?;
                self.floating.extend([inner.text, inner.floating]);
            }
            Role::Container => children(self)?,
            Role::Skipped => {}
        }
        Ok(())
    }
}
