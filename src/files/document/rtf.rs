//! Rich Text Format: the text of the body, headers, tables and shapes, with tracked changes accepted.

use std::collections::BTreeMap;

use encoding_rs::{Encoding, WINDOWS_1252};
use knackmesh_protocol::limits::DOCUMENT_DEPTH_MAX;

use super::{DocumentError, encoding, lines};

const DAMAGED: DocumentError = DocumentError::Damaged("an RTF document that is damaged or incomplete");

/// Destinations without document text that are not marked with `\*`.
const SKIPPED: &[&str] = &[
    "fonttbl",
    "colortbl",
    "stylesheet",
    "info",
    "pict",
    "fldinst",
    "sp",
    "shprslt",
    "nonesttables",
    "listtable",
    "xe",
    "tc",
];

const CHARACTERS: &[(&str, char)] = &[
    ("par", '\n'),
    ("line", '\n'),
    ("sect", '\n'),
    ("page", '\n'),
    ("column", '\n'),
    ("shptxt", '\n'),
    ("nestcell", '\n'),
    ("tab", '\t'),
    ("footnote", '\t'),
    ("bullet", '•'),
    ("endash", '–'),
    ("emdash", '—'),
    ("lquote", '‘'),
    ("rquote", '’'),
    ("ldblquote", '“'),
    ("rdblquote", '”'),
    ("enspace", ' '),
    ("emspace", ' '),
];

/// A font's `\fcharset`, the `\ansicpg` that it stands for, and the label of that encoding.
const CODE_PAGES: &[(i32, i32, &str)] = &[
    (0, 1252, "cp1252"),
    (77, 10000, "mac"),
    (128, 932, "sjis"),
    (129, 949, "euc-kr"),
    (134, 936, "gbk"),
    (136, 950, "big5"),
    (161, 1253, "cp1253"),
    (162, 1254, "cp1254"),
    (163, 1258, "cp1258"),
    (177, 1255, "cp1255"),
    (178, 1256, "cp1256"),
    (186, 1257, "cp1257"),
    (204, 1251, "cp1251"),
    (222, 874, "dos-874"),
    (238, 1250, "cp1250"),
];

pub(super) fn is_one(bytes: &[u8]) -> bool {
    // Converters also write bare paragraphs.
    [&b"{\\rtf"[..], b"{\\pard"].iter().any(|start| bytes.trim_ascii_start().starts_with(start))
}

pub(super) fn text(bytes: &[u8]) -> Result<String, DocumentError> {
    let mut reader = Reader { rest: bytes.trim_ascii_start(), ..Reader::default() };
    reader.group.fallback_length = 1;
    reader.is_utf_8 = !bytes.is_ascii() && str::from_utf8(bytes).is_ok();
    let mut outer = Vec::new();
    loop {
        match reader.take(1)?[0] {
            b'{' if outer.len() == DOCUMENT_DEPTH_MAX => return Err(DocumentError::TooLarge),
            b'{' => outer.push(reader.group),
            b'}' => {
                reader.flush();
                reader.fallback_left = 0;
                reader.group = outer.pop().ok_or(DAMAGED)?;
                if outer.is_empty() && !is_one(reader.rest) {
                    return Ok(reader.text);
                }
            }
            b'\\' => reader.control()?,
            b'\r' | b'\n' => {}
            byte => reader.byte(byte),
        }
    }
}

/// The state that a closing brace restores.
#[derive(Clone, Copy, Default)]
struct Group {
    is_skipped: bool,
    is_deleted: bool,
    is_hidden: bool,
    font: i32,
    /// How many characters follow `\u` for readers without Unicode.
    fallback_length: i32,
}

#[derive(Default)]
struct Reader<'a> {
    rest: &'a [u8],
    group: Group,
    code_page: Option<&'static Encoding>,
    fonts: BTreeMap<i32, &'static Encoding>,
    /// Whether the file has unescaped UTF-8, as templates filled in by a script do.
    is_utf_8: bool,
    fallback_left: i32,
    high_surrogate: Option<u16>,
    /// Text in the current code page that is not decoded yet.
    pending: Vec<u8>,
    text: String,
    /// Where the cells of the open table row start.
    cells: Vec<usize>,
}

impl<'a> Reader<'a> {
    fn take(&mut self, count: usize) -> Result<&'a [u8], DocumentError> {
        self.rest.split_off(..count).ok_or(DAMAGED)
    }

    fn take_while(&mut self, is_wanted: fn(usize, u8) -> bool) -> Result<&'a str, DocumentError> {
        let count = self.rest.iter().enumerate().take_while(|(at, byte)| is_wanted(*at, **byte)).count();
        str::from_utf8(self.take(count)?).map_err(|_| DAMAGED)
    }

    fn control(&mut self) -> Result<(), DocumentError> {
        let word = self.take_while(|_, byte| byte.is_ascii_alphabetic())?;
        if word.is_empty() {
            return self.symbol();
        }
        let value = self
            .take_while(|at, byte| byte.is_ascii_digit() || (at == 0 && byte == b'-'))?
            .parse()
            .unwrap_or(1);
        self.rest = self.rest.strip_prefix(b" ").unwrap_or(self.rest);
        self.flush();
        if word == "bin" {
            self.take(usize::try_from(value).map_err(|_| DAMAGED)?)?;
        }
        self.word(word, value);
        Ok(())
    }

    fn symbol(&mut self) -> Result<(), DocumentError> {
        match self.take(1)?[0] {
            b'\'' => {
                let byte = u8::from_str_radix(&String::from_utf8_lossy(self.take(2)?), 16);
                self.byte(byte.map_err(|_| DAMAGED)?);
            }
            // A shape holds the text of a text box.
            b'*' => self.group.is_skipped |= !self.rest.trim_ascii_start().starts_with(b"\\shpinst"),
            b'~' => self.byte(b' '),
            b'_' => self.byte(b'-'),
            b'\r' | b'\n' => self.byte(b'\n'),
            byte @ (b'\\' | b'{' | b'}') => self.byte(byte),
            _ => {}
        }
        Ok(())
    }

    fn word(&mut self, word: &str, value: i32) {
        let named = |page: &(i32, i32, &str)| encoding::named(page.2);
        match word {
            "ansicpg" => self.code_page = CODE_PAGES.iter().find(|page| page.1 == value).and_then(named),
            "fcharset" => {
                let encoding = CODE_PAGES.iter().find(|page| page.0 == value).and_then(named);
                self.fonts.extend(encoding.map(|encoding| (self.group.font, encoding)));
            }
            "f" => self.group.font = value,
            "uc" => self.group.fallback_length = value,
            // Units above 32767 are written as negative numbers.
            "u" => self.unit(value as u16),
            "deleted" => self.group.is_deleted = value != 0,
            "v" => self.group.is_hidden = value != 0,
            "plain" => (self.group.is_deleted, self.group.is_hidden) = (false, false),
            "listtext" | "pntext" => {
                self.push(lines::BULLET);
                self.group.is_skipped = true;
            }
            _ if self.group.is_skipped => {}
            "intbl" if self.cells.is_empty() => self.cells.push(self.text.len()),
            "cell" => {
                self.text.push('\n');
                self.cells.push(self.text.len());
            }
            "row" => lines::close_row(&mut self.text, &std::mem::take(&mut self.cells)),
            _ => match CHARACTERS.iter().find(|(name, _)| *name == word) {
                Some((_, c)) => self.push(*c),
                None => self.group.is_skipped = SKIPPED.contains(&word),
            },
        }
    }

    fn unit(&mut self, unit: u16) {
        match char::decode_utf16(self.high_surrogate.take().into_iter().chain([unit])).last() {
            Some(Ok(c)) => self.push(c),
            _ => self.high_surrogate = Some(unit),
        }
        self.fallback_left = self.group.fallback_length;
    }

    fn is_visible(&self) -> bool {
        !(self.group.is_skipped || self.group.is_deleted || self.group.is_hidden)
    }

    fn push(&mut self, c: char) {
        self.text.extend(self.is_visible().then_some(c));
    }

    fn byte(&mut self, byte: u8) {
        if self.fallback_left > 0 {
            self.fallback_left -= 1;
        } else if self.is_visible() {
            self.pending.push(byte);
        }
    }

    fn flush(&mut self) {
        let encoding = self.fonts.get(&self.group.font).copied().or(self.code_page).unwrap_or(WINDOWS_1252);
        match str::from_utf8(&self.pending) {
            Ok(text) if self.is_utf_8 => self.text.push_str(text),
            _ => self.text.push_str(&encoding.decode_without_bom_handling(&self.pending).0),
        }
        self.pending.clear();
    }
}
