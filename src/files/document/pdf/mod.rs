//! PDF (ISO 32000-1), read by the position of each glyph.
//!
//! `lopdf` parses and decrypts the file. `content` places the glyphs of a page, which `font` maps to characters; `spans` groups
//! them into pieces of lines; `columns` finds the reading order; `paragraphs` joins wrapped lines.

mod columns;
mod content;
mod font;
mod glyph_names;
mod loader;
mod metrics;
mod paragraphs;
pub(crate) mod pictures;
mod spans;
#[cfg(test)]
mod tests;

use std::{cell::Cell, collections::BTreeMap};

use knackmesh_protocol::{
    limits::{
        ARCHIVE_BYTES_MAX, DOCUMENT_BYTES_MAX, DOCUMENT_PAGES_MAX, PDF_OPERATORS_MAX, PDF_OPERATORS_MIN,
        PDF_OPERATORS_PER_BYTE_MAX,
    },
    text::shown,
};
use lopdf::{DecompressError, Dictionary, Object, ObjectId, Stream};

use super::DocumentError;
use crate::layout::{Layout, Line};

pub(crate) const DAMAGED: DocumentError =
    DocumentError::Damaged("a PDF document that is damaged or incomplete");

/// Whether the bytes are those of a PDF document.
pub(crate) fn is_one(bytes: &[u8]) -> bool {
    let has = |bytes: &[u8], mark: &[u8]| bytes.windows(mark.len()).any(|window| window == mark);
    // Some programs write a line of their own before the header.
    let is_prefixed = || has(&bytes[..bytes.len().min(1024)], b"%PDF-") && has(bytes, b"endobj");
    bytes.starts_with(b"%PDF-") || (!bytes.starts_with(b"PK\x03\x04") && is_prefixed())
}

/// The date in a document's information dictionary (ISO 32000-1, 14.3.3).
pub(super) fn saved(bytes: &[u8]) -> Option<String> {
    let pdf = Pdf::load(bytes).ok()?;
    let info = pdf.dictionary(&pdf.file.trailer, "Info")?;
    ["CreationDate", "ModDate"].iter().find_map(|key| lopdf::decode_text_string(pdf.get(info, key)?).ok())
}

/// A file attached to a document.
pub(crate) struct Attachment {
    pub name: String,
    pub content: Result<Vec<u8>, DocumentError>,
}

/// Every file attached to a document.
pub(crate) fn attachments(bytes: &[u8]) -> Result<Vec<Attachment>, DocumentError> {
    let pdf = Pdf::load(bytes)?;
    let mut names = BTreeMap::new();
    for (id, object) in &pdf.file.objects {
        if object.as_stream().is_ok_and(|stream| stream.dict.has_type(b"EmbeddedFile")) {
            names.entry(*id).or_default();
        }
        file_specifications(&pdf, object, &mut names);
    }
    let attachment = |((id, name), number): ((ObjectId, Option<String>), usize)| Attachment {
        name: name.unwrap_or_else(|| format!("attachment {number}")),
        content: pdf
            .file
            .get_object(id)
            .and_then(Object::as_stream)
            .map_or(Err(DAMAGED), |stream| pdf.unpack(stream)),
    };
    Ok(names.into_iter().zip(1..).map(attachment).collect())
}

/// Collects the streams that `object` names as files, since they need not state their type. The parser bounds the depth.
fn file_specifications(pdf: &Pdf, object: &Object, names: &mut BTreeMap<ObjectId, Option<String>>) {
    match object {
        Object::Array(items) => items.iter().for_each(|item| file_specifications(pdf, item, names)),
        Object::Dictionary(entries) => {
            if let Some(files) = pdf.dictionary(entries, "EF") {
                let name =
                    ["UF", "F"].iter().find_map(|key| lopdf::decode_text_string(pdf.get(entries, key)?).ok());
                let name = name.as_deref().map(shown);
                names.extend(
                    files.iter().filter_map(|(_, file)| Some((file.as_reference().ok()?, name.clone()))),
                );
            }
            entries.iter().for_each(|(_, entry)| file_specifications(pdf, entry, names));
        }
        _ => {}
    }
}

/// The text of all pages, in reading order. The numbers of pages whose text is missing are added to `unread`.
pub(super) fn text(bytes: &[u8], unread: &mut Vec<usize>) -> Result<String, DocumentError> {
    let pdf = Pdf::load(bytes)?;
    let pages: Vec<ObjectId> = pdf.file.page_iter().take(DOCUMENT_PAGES_MAX + 1).collect();
    if pages.len() > DOCUMENT_PAGES_MAX {
        return Err(DocumentError::TooLarge);
    }
    let declared =
        pdf.file.catalog().ok().and_then(|catalog| pdf.number(pdf.dictionary(catalog, "Pages")?, "Count"));
    if (pages.len() as f32) < declared.unwrap_or(1.0) {
        return Err(DAMAGED);
    }
    let mut interpreter = content::Interpreter::new(&pdf);
    let mut text = String::new();
    for (page, number) in pages.into_iter().zip(1..) {
        let page = interpreter.page(page)?;
        unread.extend(page.is_unread().then_some(number));
        for (direction, spans) in spans::by_direction(&page) {
            for column in columns::split(spans, page.right_edge(direction)) {
                paragraphs::write(&column, &mut text);
            }
        }
    }
    if interpreter.is_illegible() { Err(DocumentError::UnmappedFonts) } else { Ok(text) }
}

/// The lines of the first page, in its main direction. `None` for more than two pages.
pub(crate) fn layout(bytes: &[u8]) -> Option<Layout> {
    let pdf = Pdf::load(bytes).ok()?;
    let pages: Vec<ObjectId> = pdf.file.page_iter().take(3).collect();
    let page = content::Interpreter::new(&pdf).page(*pages.first().filter(|_| pages.len() < 3)?).ok()?;
    let (direction, spans) = spans::by_direction(&page)
        .into_iter()
        .max_by_key(|(_, spans)| spans.iter().map(|span| span.text.len()).sum::<usize>())?;
    let (top, width, height) = page.extent(direction);
    let line = |span: spans::Span| Line {
        size: (span.right - span.left) / span.text.chars().count().max(1) as f32,
        y: span.y - top,
        text: super::lines::normalise(&span.text),
        confidence: 100.0,
    };
    Some(Layout { lines: spans::rows(spans).into_iter().flatten().map(line).collect(), width, height })
}

/// An open file, with accessors that follow references.
struct Pdf {
    file: lopdf::Document,
    /// What may still be unpacked or generated. Each use of a stream counts, so forms that draw each other come to an end.
    bytes_left: Cell<usize>,
    operators_left: Cell<usize>,
}

impl Pdf {
    fn load(bytes: &[u8]) -> Result<Self, DocumentError> {
        let operators = bytes.len().saturating_mul(PDF_OPERATORS_PER_BYTE_MAX);
        Ok(Pdf {
            file: loader::load(bytes)?,
            bytes_left: Cell::new(ARCHIVE_BYTES_MAX),
            operators_left: Cell::new(operators.clamp(PDF_OPERATORS_MIN, PDF_OPERATORS_MAX)),
        })
    }

    fn spend_operator(&self) -> Result<(), DocumentError> {
        self.operators_left.set(self.operators_left.get().checked_sub(1).ok_or(DocumentError::TooLarge)?);
        Ok(())
    }

    fn spend(&self, bytes: usize) -> Result<(), DocumentError> {
        let left = self.bytes_left.get().saturating_sub(bytes);
        self.bytes_left.set(left);
        if left == 0 { Err(DocumentError::TooLarge) } else { Ok(()) }
    }

    fn unpack(&self, stream: &Stream) -> Result<Vec<u8>, DocumentError> {
        self.spend(stream.content.len().max(256))?;
        match stream.get_plain_content_with_limit(DOCUMENT_BYTES_MAX) {
            Ok(bytes) => self.spend(bytes.len()).map(|()| bytes),
            Err(lopdf::Error::Decompress(DecompressError::MemoryLimitExceeded { .. })) => {
                self.spend(DOCUMENT_BYTES_MAX).and(Err(DocumentError::TooLarge))
            }
            Err(_) => Err(DAMAGED),
        }
    }

    fn resolve<'a>(&'a self, object: &'a Object) -> &'a Object {
        self.file.dereference(object).map_or(object, |(_, object)| object)
    }

    fn get<'a>(&'a self, within: &'a Dictionary, key: impl AsRef<[u8]>) -> Option<&'a Object> {
        within.as_hashmap().get(key.as_ref()).map(|object| self.resolve(object))
    }

    fn dictionary<'a>(&'a self, within: &'a Dictionary, key: &str) -> Option<&'a Dictionary> {
        self.get(within, key)?.as_dict().ok()
    }

    fn array<'a>(&'a self, within: &'a Dictionary, key: &str) -> &'a [Object] {
        self.get(within, key).and_then(|object| object.as_array().ok()).map_or(&[], Vec::as_slice)
    }

    fn name<'a>(&'a self, within: &'a Dictionary, key: &str) -> Option<&'a str> {
        str::from_utf8(self.get(within, key)?.as_name().ok()?).ok()
    }

    fn number(&self, within: &Dictionary, key: &str) -> Option<f32> {
        self.get(within, key)?.as_float().ok()
    }

    fn numbers(&self, objects: &[Object]) -> Vec<f32> {
        objects.iter().filter_map(|object| self.resolve(object).as_float().ok()).collect()
    }

    fn stream(&self, within: &Dictionary, key: &str) -> Option<Vec<u8>> {
        self.unpack(self.get(within, key)?.as_stream().ok()?).ok()
    }
}
