//! Characters for glyph names and for the predefined encodings.
//!
//! `lopdf` has these tables, but exposes them only through font dictionaries and discards a whole encoding for one unknown name.
//! So it is asked for one code at a time.

use lopdf::{Document, Object, dictionary};

/// The character of a code in an encoding, which is a name such as `WinAnsiEncoding` or a dictionary.
pub(super) fn encoded(encoding: impl Into<Object>, code: u8) -> Option<String> {
    let font = dictionary! { "Type" => "Font", "Encoding" => encoding.into() };
    let text = font.get_font_encoding(&Document::new()).ok()?.bytes_to_string(&[code]).ok()?;
    Some(text).filter(|text| !text.is_empty())
}

/// The characters of a name such as `eacute`, `f_f_i`, `a.sc` or `uni0141`, by the rules of the Adobe Glyph List.
pub(super) fn named(name: &str) -> Option<String> {
    name.split('.').next()?.splitn(8, '_').map(component).collect()
}

fn component(name: &str) -> Option<String> {
    if name.len() == 1 {
        return Some(name.to_owned());
    }
    let scalar = |hex: &[u8]| char::from_u32(u32::from_str_radix(str::from_utf8(hex).ok()?, 16).ok()?);
    let numbered = match name.as_bytes() {
        [b'u', b'n', b'i', hex @ ..] if hex.len() % 4 == 0 => hex.chunks(4).map(scalar).collect(),
        [b'u', hex @ ..] if hex.len() >= 4 => scalar(hex).map(String::from),
        _ => None,
    };
    numbered.or_else(|| encoded(dictionary! { "Differences" => vec![0.into(), name.into()] }, 0))
}

/// The characters of a code in TeX's bitmap fonts, whose glyphs are only numbered. Where the OT1 and T1 encodings differ,
/// the likelier meaning is taken.
pub(super) fn of_tex(code: u8) -> Option<String> {
    const LIGATURES: [&str; 5] = ["ff", "fi", "fl", "ffi", "ffl"];
    Some(match code {
        11..=15 => LIGATURES[usize::from(code - 11)].into(),
        27..=31 => LIGATURES[usize::from(code - 27)].into(),
        16 | 17 => '"'.into(),
        21 | 22 | 123 => '–'.into(),
        136 => '•'.into(),
        247 => 'œ'.into(),
        255 => 'ß'.into(),
        32..=126 | 192.. => char::from(code).into(),
        _ => return None,
    })
}
