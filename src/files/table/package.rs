//! The zip container of a workbook, and its XML parts as bounded streams.

use std::io::{BufRead, BufReader, Cursor, Read};

use knackmesh_protocol::limits::{
    TABLE_RECORD_BYTES_MAX, WORKBOOK_DEPTH_MAX, WORKBOOK_TOKENS_MAX, WORKBOOK_UNPACKED_BYTES_MAX,
};
use quick_xml::{
    Reader, XmlVersion,
    escape::resolve_predefined_entity,
    events::{BytesStart, Event},
};
use zip::ZipArchive;

use super::{
    TableError::{self, Damaged, TooLarge},
    workbook::check_entry,
};

pub(super) struct Package<'b> {
    archive: ZipArchive<Cursor<&'b [u8]>>,
    bytes_left: u64,
    tokens: Tokens,
}

/// How many more XML tokens or binary records may be read.
pub(super) struct Tokens(usize);

impl Tokens {
    pub fn spend(&mut self) -> Result<(), TableError> {
        self.0 = self.0.checked_sub(1).ok_or(TooLarge)?;
        Ok(())
    }
}

/// A link from one part to another (ECMA-376 part 2, 9.3).
pub(super) struct Relationship {
    pub id: String,
    /// The last segment of its type, such as `worksheet`.
    pub kind: String,
    pub path: String,
}

/// An XML event. Names have no prefix.
#[derive(Clone, Copy)]
pub(super) enum Xml<'e> {
    Open(&'e str, &'e Element<'e>),
    Close(&'e str),
    Text(&'e str),
}

pub(super) struct Element<'e>(&'e BytesStart<'e>);

impl<'b> Package<'b> {
    pub fn open(bytes: &'b [u8]) -> Result<Self, TableError> {
        let archive = ZipArchive::new(Cursor::new(bytes)).map_err(|_| Damaged)?;
        Ok(Package {
            archive,
            bytes_left: WORKBOOK_UNPACKED_BYTES_MAX as u64,
            tokens: Tokens(WORKBOOK_TOKENS_MAX),
        })
    }

    /// Part names ignore case, and some writers use backslashes.
    fn index(&self, path: &str) -> Option<usize> {
        let is_it = |name: &str| name.replace('\\', "/").eq_ignore_ascii_case(path);
        let similar = || self.archive.file_names().position(|name| name.is_ok_and(|name| is_it(&name)));
        self.archive.index_for_name(path).or_else(similar)
    }

    pub fn has(&self, path: &str) -> bool {
        self.index(path).is_some()
    }

    pub fn part(&mut self, path: &str) -> Result<(impl BufRead, &mut Tokens), TableError> {
        let index = self.index(path).ok_or(Damaged)?;
        let file = self.archive.by_index(index).map_err(|_| Damaged)?;
        let size = file.size();
        self.bytes_left = self.bytes_left.checked_sub(size).ok_or(TooLarge)?;
        // The checksum is verified by the read past the end.
        Ok((BufReader::new(file.take(size + 1)), &mut self.tokens))
    }

    /// The path of the workbook part.
    pub fn main_part(&mut self) -> Result<String, TableError> {
        if let Some(usual) = ["xl/workbook.xml", "xl/workbook.bin"].into_iter().find(|path| self.has(path)) {
            return Ok(usual.to_owned());
        }
        let main = self.relationships("")?.into_iter().find(|link| link.kind == "officeDocument");
        main.map(|link| link.path).ok_or(Damaged)
    }

    /// The links of a part. Strings and styles that a writer did not link are found by their usual names.
    pub fn relationships(&mut self, part: &str) -> Result<Vec<Relationship>, TableError> {
        let (folder, name) = part.split_at(part.rfind('/').map_or(0, |at| at + 1));
        let mut links: Vec<Relationship> = Vec::new();
        self.xml(&format!("{folder}_rels/{name}.rels"), &mut |event| {
            if let Xml::Open("Relationship", element) = event {
                let (id, kind, target) =
                    (element.text("Id")?, element.text("Type")?, element.text("Target")?);
                check_entry(links.len(), &[&id, &kind, &target])?;
                let path = match target.strip_prefix('/') {
                    Some(absolute) => absolute.to_owned(),
                    None if target.starts_with(folder) => target,
                    None => format!("{folder}{}", target.trim_start_matches("./")),
                };
                links.push(Relationship {
                    id,
                    kind: kind.rsplit('/').next().unwrap_or_default().to_owned(),
                    path,
                });
            }
            Ok(())
        })?;
        for kind in ["sharedStrings", "styles"] {
            links.retain(|link| link.kind != kind || self.has(&link.path));
            let path = format!("{folder}{kind}.xml");
            if self.has(&path) && links.iter().all(|link| link.kind != kind) {
                links.push(Relationship { id: String::new(), kind: kind.to_owned(), path });
            }
        }
        Ok(links)
    }

    /// Streams the events of an XML part.
    pub fn xml(
        &mut self,
        path: &str,
        each: &mut dyn FnMut(Xml<'_>) -> Result<(), TableError>,
    ) -> Result<(), TableError> {
        let (part, tokens) = self.part(path)?;
        let mut reader = Reader::from_reader(part.take(0));
        reader.config_mut().expand_empty_elements = true;
        let (mut buffer, mut depth) = (Vec::new(), 0_usize);
        loop {
            buffer.clear();
            reader.get_mut().set_limit(TABLE_RECORD_BYTES_MAX as u64);
            let event = reader.read_event_into(&mut buffer);
            if reader.get_ref().limit() == 0 || depth > WORKBOOK_DEPTH_MAX {
                return Err(TooLarge);
            }
            if !matches!(event, Ok(Event::End(_) | Event::Eof)) {
                tokens.spend()?;
            }
            match event.map_err(|_| Damaged)? {
                Event::Start(start) => {
                    depth += 1;
                    each(Xml::Open(start.local_name().as_ref(), &Element(&start)))?;
                }
                Event::End(end) => {
                    depth = depth.checked_sub(1).ok_or(Damaged)?;
                    each(Xml::Close(end.local_name().as_ref()))?;
                }
                Event::Text(text) => each(Xml::Text(&text.xml10_content()))?,
                Event::CData(text) => each(Xml::Text(&text))?,
                Event::GeneralRef(name) => match name.resolve_char_ref().map_err(|_| Damaged)? {
                    Some(letter) => each(Xml::Text(letter.encode_utf8(&mut [0; 4])))?,
                    None => each(Xml::Text(resolve_predefined_entity(&name).ok_or(Damaged)?))?,
                },
                Event::Eof => return if depth == 0 { Ok(()) } else { Err(Damaged) },
                _ => {}
            }
        }
    }
}

impl Element<'_> {
    /// An attribute; empty if it is absent.
    pub fn text(&self, name: &str) -> Result<String, TableError> {
        for attribute in self.0.attributes().with_checks(false) {
            let attribute = attribute.map_err(|_| Damaged)?;
            if attribute.key.local_name().as_ref() == name {
                return Ok(attribute
                    .normalized_value(XmlVersion::Implicit1_0)
                    .map_err(|_| Damaged)?
                    .into_owned());
            }
        }
        Ok(String::new())
    }

    pub fn number(&self, name: &str) -> Result<Option<usize>, TableError> {
        match self.text(name)?.as_str() {
            "" => Ok(None),
            text => text.parse::<u32>().map(|number| Some(number as usize)).map_err(|_| Damaged),
        }
    }

    pub fn flag(&self, name: &str) -> Result<bool, TableError> {
        Ok(matches!(self.text(name)?.as_str(), "1" | "true"))
    }
}

/// Appends to the text of one cell, within the limit.
pub(super) fn append(text: &mut String, more: &str) -> Result<(), TableError> {
    text.push_str(more);
    if text.len() > TABLE_RECORD_BYTES_MAX { Err(TooLarge) } else { Ok(()) }
}

#[cfg(test)]
mod tests {
    use std::io::Write;

    use zip::{ZipWriter, write::SimpleFileOptions};

    use super::*;

    #[test]
    fn the_tokens_of_all_parts_count_together() {
        let mut writer = ZipWriter::new(Cursor::new(Vec::new()));
        writer.start_file("part", SimpleFileOptions::default()).unwrap();
        writer.write_all(b"<a><b/><!-- c -->d</a>").unwrap();
        let bytes = writer.finish().unwrap().into_inner();
        let mut package = Package { tokens: Tokens(7), ..Package::open(&bytes).unwrap() };
        assert!(package.xml("part", &mut |_| Ok(())).is_ok());
        assert!(matches!(package.xml("part", &mut |_| Ok(())), Err(TooLarge)));
    }
}
