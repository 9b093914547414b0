//! Texts in the encodings in which people's programs save them.
//!
//! A mark at the beginning decides, or else the bytes: UTF-8 and UTF-16 cannot be taken for anything else in a text of any length.
//! Between code pages letters decide, as they do in browsers. Who signs what such a text says must be told which it was.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, MACINTOSH, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};

/// A text, and how it was read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decoded {
    /// The text, without a mark.
    pub text: String,
    /// The code page that it seems to be in, where nothing but its letters says so.
    pub guessed: Option<&'static str>,
}

/// Bytes that are no text, or none in the encoding that was named.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("it is no text")]
pub struct NotText;

/// The encoding with this name, as browsers know it: `windows-1250`, `shift_jis`.
pub fn named(name: &str) -> Option<&'static Encoding> {
    Encoding::for_label(name.trim().as_bytes())
}

/// Reads `bytes` in the encoding that is named, or else in the one that they show.
///
/// # Errors
/// [`NotText`] when they cannot be read so, or hold what no text holds.
pub fn decode(bytes: &[u8], named: Option<&'static Encoding>) -> Result<Decoded, NotText> {
    if let Some(text) = utf_32(bytes) {
        return Ok(Decoded { text: text?, guessed: None });
    }
    let marked = Encoding::for_bom(bytes).map(|(encoding, _)| encoding);
    let shown = || match std::str::from_utf8(bytes) {
        Ok(text) if !text.contains('\0') => Some(UTF_8),
        _ => utf_16_without_mark(bytes),
    };
    if let Some(encoding) = marked.or(named).or_else(shown) {
        return Ok(Decoded { text: read(bytes, encoding)?, guessed: None });
    }
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    let encoding =
        if has_only_prices(bytes) { WINDOWS_1252 } else { detector.guess(None, Utf8Detection::Deny) };
    Ok(Decoded { text: read(bytes, encoding)?, guessed: Some(encoding.name()) })
}

/// Whether every byte outside ASCII is `£` or `€` of Windows-1252, apart from any word. The detector takes `£450` for Polish.
fn has_only_prices(bytes: &[u8]) -> bool {
    let is_letter = |at: Option<usize>| at.and_then(|at| bytes.get(at)).is_some_and(u8::is_ascii_alphabetic);
    let is_sign = |at: usize| {
        matches!(bytes[at], 0xa3 | 0x80) && !is_letter(at.checked_sub(1)) && !is_letter(Some(at + 1))
    };
    !bytes.is_ascii() && (0..bytes.len()).all(|at| bytes[at].is_ascii() || is_sign(at))
}

fn read(bytes: &[u8], encoding: &'static Encoding) -> Result<String, NotText> {
    let (text, _, is_damaged) = encoding.decode(bytes);
    let is_odd = |c: char| c.is_control() && !matches!(c, '\n' | '\r' | '\t' | '\u{b}' | '\u{c}' | '\u{1a}');
    if is_damaged || (encoding != UTF_8 && text.contains(is_odd)) {
        Err(NotText)
    } else {
        Ok(text.into_owned())
    }
}

/// UTF-32 has the mark of UTF-16, followed by zeros that no UTF-16 has.
fn utf_32(bytes: &[u8]) -> Option<Result<String, NotText>> {
    let (rest, read): (_, fn([u8; 4]) -> u32) = match bytes {
        [0xff, 0xfe, 0, 0, rest @ ..] => (rest, u32::from_le_bytes),
        [0, 0, 0xfe, 0xff, rest @ ..] => (rest, u32::from_be_bytes),
        _ => return None,
    };
    let (units, tail) = rest.as_chunks::<4>();
    let text: Option<String> = units.iter().map(|unit| char::from_u32(read(*unit))).collect();
    Some(text.filter(|_| tail.is_empty()).ok_or(NotText))
}

/// Half of the bytes of an ordinary text in UTF-16 are zeros, and all of these are first or second.
fn utf_16_without_mark(bytes: &[u8]) -> Option<&'static Encoding> {
    let (units, tail) = bytes.as_chunks::<2>();
    let zeros = |at: usize| units.iter().filter(|unit| unit[at] == 0).count();
    let (first, second) = (zeros(0), zeros(1));
    match tail.is_empty() && !units.is_empty() {
        true if first == 0 && second * 3 > units.len() => Some(UTF_16LE),
        true if second == 0 && first * 3 > units.len() => Some(UTF_16BE),
        _ => None,
    }
}

/// What a text meant before a program read it in the wrong encoding and saved it so: `JÃ¶rg` was `Jörg`. `None` for a text
/// that was not garbled, as far as can be told; an empty one where what it meant is lost.
pub fn ungarbled(text: &str) -> Option<String> {
    if text.is_ascii() {
        return has_lost_letter(text).then(String::new);
    }
    // Drawn lines and the mark of what could not be read are in no name.
    let lost = |c: char| matches!(c, '\u{fffd}' | '\u{2500}'..='\u{257f}');
    for encoding in [WINDOWS_1252, MACINTOSH] {
        let (bytes, _, is_damaged) = encoding.encode(text);
        if let Some(meant) = std::str::from_utf8(&bytes).ok().filter(|_| !is_damaged) {
            return Some(meant.to_owned());
        }
    }
    (text.contains(lost) || has_lost_letter(text)).then(String::new)
}

/// Whether a question mark stands within a word, as programs write a letter that an encoding lacks.
fn has_lost_letter(text: &str) -> bool {
    let letters: Vec<char> = text.chars().collect();
    let is_address = text.contains("://") || text.contains('=') || text.contains("www.");
    !is_address && letters.windows(3).any(|w| w[1] == '?' && w[0].is_alphabetic() && w[2].is_lowercase())
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::prelude::*;

    use super::*;

    fn utf_16(text: &str, unit: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(unit).collect()
    }

    #[test]
    fn a_text_is_read_however_it_was_saved() {
        let text = "did;name\nx;Jörg Müller\n";
        let windows = WINDOWS_1252.encode(text).0.into_owned();
        for (bytes, guessed) in [
            (text.as_bytes().to_vec(), None),
            ([b"\xef\xbb\xbf", text.as_bytes()].concat(), None),
            (utf_16(&format!("\u{feff}{text}"), u16::to_le_bytes), None),
            (utf_16(&format!("\u{feff}{text}"), u16::to_be_bytes), None),
            (utf_16(text, u16::to_le_bytes), None),
            (utf_16(text, u16::to_be_bytes), None),
            (format!("\u{feff}{text}").chars().flat_map(|c| u32::from(c).to_le_bytes()).collect(), None),
            (windows, Some("windows-1252")),
        ] {
            assert_eq!(decode(&bytes, None), Ok(Decoded { text: text.into(), guessed }), "{bytes:?}");
        }
    }

    #[test]
    fn letters_decide_between_code_pages() {
        for (text, label) in [
            ("Łukasz Żółć, Małgorzata Wiśniewska, Święty Krzyż", "windows-1250"),
            ("Иван Петров, Мария Соколова", "windows-1251"),
            ("山田太郎は看護師です。佐藤花子も看護師です。", "shift_jis"),
            ("Zoë Lefèvre, François Dupré, Søren Åkesson", "windows-1252"),
        ] {
            let bytes = named(label).unwrap().encode(text).0.into_owned();
            let decoded = decode(&bytes, None).unwrap();
            assert_eq!(decoded.text, text);
            assert_eq!(decoded.guessed.map(str::to_lowercase).as_deref(), Some(label));
            assert_eq!(decode(&bytes, named(label)).unwrap().text, text);
        }
        assert_eq!(decode(b"\x00\x01\xff\x02", None), Err(NotText));
    }

    #[test]
    fn garbled_text_is_known() {
        for (text, meant) in [
            ("JÃ¶rg MÃ¼ller", Some("Jörg Müller")),
            ("M√ºller", Some("Müller")),
            ("M├╝ller", Some("")),
            ("M\u{fffd}ller", Some("")),
            ("M?ller", Some("")),
            ("Jörg Müller", None),
            ("São Paulo, Ærø, 20 °C, Ł", None),
            ("Really? Yes", None),
            ("https://a.example/?a=b", None),
        ] {
            assert_eq!(ungarbled(text).as_deref(), meant, "{text}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::with_cases(128) })]

        #[test]
        fn any_bytes_are_a_text_or_none(bytes in prop::collection::vec(any::<u8>(), 0..64), text in "\\PC{0,20}") {
            let _ = decode(&bytes, None);
            prop_assert_eq!(decode(text.as_bytes(), None).unwrap().text, text.trim_start_matches('\u{feff}'));
            let _ = ungarbled(&text);
        }
    }
}
