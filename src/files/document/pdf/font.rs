//! Fonts: the characters and the width of each code in a string (ISO 32000-1, 9.6 to 9.10).
//!
//! Characters come from the `ToUnicode` map, or else from the encoding, or else from the embedded font program.

use std::{collections::BTreeMap, rc::Rc};

use encoding_rs::{BIG5, EUC_KR, Encoding, GBK, SHIFT_JIS, UTF_16BE};
use lopdf::{Dictionary, Object, content::Content};

use super::{
    super::lines::{BULLET, ICON},
    DocumentError, Pdf, glyph_names, metrics,
};

/// Parts of the names of pictogram fonts, whose glyphs often claim to be letters.
const ICON_FONTS: [(&str, char); 7] = [
    ("dingbat", BULLET),
    ("wingding", BULLET),
    ("webding", BULLET),
    ("awesome", ICON),
    ("marvosym", ICON),
    ("icons", ICON),
    ("icomoon", ICON),
];

/// The memory charged for each entry of a font's tables.
const ENTRY_BYTES: usize = 32;

/// What a code draws.
#[derive(Clone)]
pub(super) struct Character {
    /// `None` where the font does not say.
    pub text: Option<Rc<str>>,
    /// The advance at font size 1.
    pub width: f32,
}

#[derive(Default)]
pub(super) struct Font {
    /// The em at font size 1, which is 1 except in Type 3 fonts.
    pub em: f32,
    name: String,
    is_composite: bool,
    /// The name of the base encoding, or of a composite font's CMap.
    encoding: String,
    /// The character set of a predefined CMap.
    charset: Option<&'static Encoding>,
    glyph_names: BTreeMap<u32, String>,
    /// Ranges by their first code: the last code, and the UTF-16 of the first.
    unicode: BTreeMap<u32, (u32, Vec<u16>)>,
    /// Ranges by their first code: the last code, and the width.
    widths: BTreeMap<u32, (u32, f32)>,
    default_width: Option<f32>,
    known: BTreeMap<u32, Character>,
}

impl Font {
    pub fn load(pdf: &Pdf, dictionary: &Dictionary) -> Result<Self, DocumentError> {
        let descendant = pdf
            .array(dictionary, "DescendantFonts")
            .first()
            .and_then(|font| pdf.resolve(font).as_dict().ok());
        let base = pdf
            .name(dictionary, "Encoding")
            .or_else(|| pdf.name(pdf.dictionary(dictionary, "Encoding")?, "BaseEncoding"));
        let mut font = Font {
            em: 1.0,
            name: pdf.name(dictionary, "BaseFont").unwrap_or_default().to_lowercase(),
            is_composite: pdf.name(dictionary, "Subtype") == Some("Type0"),
            encoding: base.unwrap_or_default().to_owned(),
            unicode: pdf
                .stream(dictionary, "ToUnicode")
                .map(|cmap| unicode_ranges(&cmap))
                .unwrap_or_default(),
            ..Font::default()
        };
        match descendant {
            Some(descendant) => font.load_composite(pdf, descendant)?,
            None => {
                font.load_widths(pdf, dictionary);
                font.load_encoding(pdf, dictionary);
            }
        }
        pdf.spend((font.unicode.len() + font.widths.len() + font.glyph_names.len()) * ENTRY_BYTES)?;
        Ok(font)
    }

    fn load_widths(&mut self, pdf: &Pdf, font: &Dictionary) {
        let type_3_scale = pdf.numbers(pdf.array(font, "FontMatrix")).first().copied();
        let first = pdf.number(font, "FirstChar").unwrap_or_default() as u32;
        let widths = (first..256).zip(pdf.numbers(pdf.array(font, "Widths")));
        self.widths =
            widths.map(|(code, width)| (code, (code, width * type_3_scale.unwrap_or(0.001)))).collect();
        let widest = self.widths.values().map(|(_, width)| *width).fold(0.0, f32::max);
        if type_3_scale.is_some() && widest > 0.0 && !(0.15..4.0).contains(&widest) {
            self.em = widest * 1.2;
        }
    }

    fn load_encoding(&mut self, pdf: &Pdf, font: &Dictionary) {
        if self.encoding.is_empty() {
            let descriptor = pdf.dictionary(font, "FontDescriptor").filter(|_| self.unicode.is_empty());
            self.glyph_names =
                descriptor.and_then(|descriptor| built_in_names(pdf, descriptor)).unwrap_or_default();
            let is_true_type = pdf.name(font, "Subtype") == Some("TrueType");
            self.encoding = if is_true_type { "WinAnsiEncoding" } else { "StandardEncoding" }.to_owned();
        }
        let mut code = 0;
        for entry in pdf
            .dictionary(font, "Encoding")
            .into_iter()
            .flat_map(|encoding| pdf.array(encoding, "Differences"))
        {
            match entry {
                Object::Integer(first) => code = *first as u32,
                Object::Name(name) if code < 256 => {
                    self.glyph_names.insert(code, String::from_utf8_lossy(name).chars().take(127).collect());
                    code += 1;
                }
                _ => {}
            }
        }
    }

    fn load_composite(&mut self, pdf: &Pdf, font: &Dictionary) -> Result<(), DocumentError> {
        let charsets = [
            ("UCS2", UTF_16BE),
            ("UTF16", UTF_16BE),
            ("RKSJ", SHIFT_JIS),
            ("GB", GBK),
            ("B5", BIG5),
            ("KSC", EUC_KR),
        ];
        self.charset =
            charsets.iter().find(|(part, _)| self.encoding.contains(part)).map(|(_, charset)| *charset);
        self.default_width = Some(pdf.number(font, "DW").unwrap_or(1000.0) / 1000.0);
        let mut entries = pdf.array(font, "W").iter().map(|entry| pdf.resolve(entry));
        while let (Some(Ok(first)), Some(second)) = (entries.next().map(Object::as_float), entries.next()) {
            if let Object::Array(widths) = second {
                pdf.spend(widths.len())?;
                let widths = (first as u32..=0xffff).zip(pdf.numbers(widths));
                self.widths.extend(widths.map(|(code, width)| (code, (code, width / 1000.0))));
            } else if let (Ok(last), Some(Ok(width))) =
                (second.as_float(), entries.next().map(Object::as_float))
            {
                self.widths.insert(first as u32, (last as u32, width / 1000.0));
            }
        }
        if self.unicode.is_empty() && self.charset.is_none() {
            pdf.spend(1 << 18)?;
            self.unicode = true_type_ranges(pdf, font).unwrap_or_default();
        }
        Ok(())
    }

    /// The length in bytes of a code that starts with `first`.
    pub fn code_length(&self, first: u8) -> usize {
        let is_ascii = first < 0x80 && self.charset.is_some_and(|charset| charset != UTF_16BE);
        if self.is_composite && !is_ascii { 2 } else { 1 }
    }

    pub fn character(&mut self, bytes: &[u8]) -> Character {
        let code = code_of(bytes);
        if let Some(known) = self.known.get(&code) {
            return known.clone();
        }
        let text = self
            .mapped(code)
            .or_else(|| self.encoded(bytes))
            .map(|text| text.chars().map(unstyled).collect::<String>());
        let width = match self.widths.range(..=code).next_back() {
            // Widths are listed by CID, which only the predefined CMap could give.
            _ if self.charset.is_some() => {
                if code < 0x100 {
                    0.5
                } else {
                    1.0
                }
            }
            Some((_, (last, width))) if code <= *last => *width,
            _ => self
                .default_width
                .unwrap_or_else(|| metrics::width(&self.name, text.as_deref().unwrap_or("x"))),
        };
        let is_kept = matches!(text.as_deref(), Some(" " | "★" | "☆"));
        let icon = ICON_FONTS.iter().find(|(part, _)| self.name.contains(part) && !is_kept);
        let character =
            Character { text: icon.map(|(_, icon)| icon.to_string()).or(text).map(Rc::from), width };
        self.known.insert(code, character.clone());
        character
    }

    fn mapped(&self, code: u32) -> Option<String> {
        let (first, (_, units)) =
            self.unicode.range(..=code).next_back().filter(|(_, (last, _))| code <= *last)?;
        // Of several glyphs that draw one cluster, all but one map to nothing.
        let Some((last, others)) = units.split_last() else { return Some(String::new()) };
        let text =
            String::from_utf16(&[others, &[last.wrapping_add((code - first) as u16)]].concat()).ok()?;
        let is_void =
            |c: char| matches!(c, '\u{fffd}'..='\u{ffff}') || (c.is_control() && !c.is_whitespace());
        // A font with one glyph for all hyphens may list any or all of them.
        let is_hyphen = text.chars().all(|c| matches!(c, '-' | '\u{ad}' | '‐' | '‑'));
        if is_hyphen { Some("-".into()) } else { Some(text).filter(|text| !text.contains(is_void)) }
    }

    fn encoded(&self, bytes: &[u8]) -> Option<String> {
        if self.is_composite {
            return self
                .charset?
                .decode_without_bom_handling_and_without_replacement(bytes)
                .map(String::from);
        }
        let code = *bytes.first()?;
        let Some(name) = self.glyph_names.get(&code.into()) else {
            return glyph_names::encoded(self.encoding.as_str(), code);
        };
        let is_numbered =
            name.trim_start_matches(char::is_alphabetic).parse() == Ok(code) && !name.starts_with(['g', 'u']);
        if is_numbered { glyph_names::of_tex(code) } else { glyph_names::named(name) }
    }
}

/// Adobe puts small capitals and old-style figures in the private use area, at an offset from Latin-1.
fn unstyled(c: char) -> char {
    if matches!(c, '\u{f721}'..='\u{f7ff}') { char::from(c as u8) } else { c }
}

fn code_of(bytes: &[u8]) -> u32 {
    bytes.iter().fold(0, |code, byte| (code << 8) | u32::from(*byte))
}

/// The mappings of a `ToUnicode` CMap. Its sections have the syntax of a content stream; the PostScript around them is ignored.
fn unicode_ranges(cmap: &[u8]) -> BTreeMap<u32, (u32, Vec<u16>)> {
    let code = |object: &Object| object.as_str().map(code_of).unwrap_or_default();
    let units = |object: &Object| {
        object.as_str().unwrap_or_default().chunks(2).take(32).map(|unit| code_of(unit) as u16).collect()
    };
    let mut ranges = BTreeMap::new();
    for section in String::from_utf8_lossy(cmap).split("beginbf").skip(1) {
        // The glyphs of a section that is skipped stay unmapped, which is reported.
        if !super::loader::has_bounded_operands(section.as_bytes()) {
            continue;
        }
        let Some(Ok(entries)) = Content::decode_iter(section.as_bytes()).nth(1) else { continue };
        for entry in entries.operands.chunks(if section.starts_with("char") { 2 } else { 3 }) {
            match entry {
                [first, last, Object::Array(texts)] => {
                    ranges.extend(
                        (code(first)..=code(last)).zip(texts).map(|(code, text)| (code, (code, units(text)))),
                    );
                }
                [first, last, text] | [first @ last, text] => {
                    ranges.insert(code(first), (code(last), units(text)));
                }
                _ => {}
            }
        }
    }
    ranges
}

/// The encoding inside a Type 1 or CFF font program, which TeX's fonts rely on.
fn built_in_names(pdf: &Pdf, descriptor: &Dictionary) -> Option<BTreeMap<u32, String>> {
    if let Some(program) = pdf.stream(descriptor, "FontFile") {
        let entry = |entry: &str| {
            let (code, name) = entry.split_once('/')?;
            Some((code.trim().parse().ok()?, name.split_whitespace().next()?.to_owned()))
        };
        return Some(
            String::from_utf8_lossy(&program)
                .split("eexec")
                .next()?
                .split("dup ")
                .filter_map(entry)
                .collect(),
        );
    }
    let program = pdf.stream(descriptor, "FontFile3")?;
    let table = ttf_parser::cff::Table::parse(&program)?;
    Some(
        (0..=255)
            .filter_map(|code| {
                Some((u32::from(code), table.glyph_name(table.glyph_index(code)?)?.to_owned()))
            })
            .collect(),
    )
}

/// The character map of an embedded TrueType font, reversed.
fn true_type_ranges(pdf: &Pdf, font: &Dictionary) -> Option<BTreeMap<u32, (u32, Vec<u16>)>> {
    let program = pdf.stream(pdf.dictionary(font, "FontDescriptor")?, "FontFile2")?;
    let face = ttf_parser::Face::parse(&program, 0).ok()?;
    let map = face.tables().cmap?.subtables.into_iter().find(|table| table.is_unicode())?;
    let mut units = BTreeMap::new();
    for unit in 0x20..=0xfb06_u16 {
        if let Some(glyph) = map.glyph_index(unit.into()).filter(|glyph| glyph.0 != 0) {
            units.entry(u32::from(glyph.0)).or_insert(unit);
        }
    }
    let glyphs: Vec<u32> = match pdf.stream(font, "CIDToGIDMap") {
        Some(map) => map.chunks(2).map(code_of).collect(),
        None => (0..face.number_of_glyphs().into()).collect(),
    };
    Some(
        (0..=0xffff)
            .zip(glyphs)
            .filter_map(|(code, glyph)| Some((code, (code, vec![*units.get(&glyph)?]))))
            .collect(),
    )
}
