//! Loading a PDF within a memory budget.
//!
//! `lopdf` takes over 100 bytes for each value and has no limit on their number, so values are counted before it parses them.

use std::cell::Cell;

use knackmesh_protocol::limits::{PDF_MEMORY_BYTES_MAX, PDF_OBJECT_STREAM_BYTES_MAX, PDF_OPERANDS_MAX};
use lopdf::{DecompressError, Document, Error, LoadOptions, Object, ObjectId, Stream};

use super::{DAMAGED, DocumentError};

const VALUE_BYTES: usize = 128;
const CONTAINER_BYTES: usize = 4 * VALUE_BYTES;

thread_local! {
    /// What is left of the budget. The library's filter is a function pointer, which cannot carry it.
    static BYTES_LEFT: Cell<usize> = const { Cell::new(0) };
}

/// Parses a file, and decrypts it if the empty password opens it.
pub(super) fn load(bytes: &[u8]) -> Result<Document, DocumentError> {
    BYTES_LEFT.set(PDF_MEMORY_BYTES_MAX);
    let starts_object = |at: &usize| {
        matches!(bytes[..*at], [.., b'o', b'b', b'j'] | [.., b't', b'r', b'a', b'i', b'l', b'e', b'r'])
    };
    if !(0..bytes.len()).filter(starts_object).all(|at| admit_object(&bytes[at..])) {
        return Err(DocumentError::TooLarge);
    }
    let options = LoadOptions {
        filter: Some(filter),
        ..LoadOptions::with_max_decompressed_size(PDF_OBJECT_STREAM_BYTES_MAX)
    };
    match Document::load_mem_with_options(bytes, options) {
        _ if BYTES_LEFT.get() == 0 => Err(DocumentError::TooLarge),
        Ok(file) if !file.is_encrypted() => Ok(file),
        Ok(_) | Err(Error::InvalidPassword | Error::Decryption(_)) => Err(DocumentError::Encrypted),
        Err(Error::Decompress(DecompressError::MemoryLimitExceeded { .. })) => Err(DocumentError::TooLarge),
        // A cipher or a security handler that the library lacks.
        Err(_)
            if bytes.windows(9).any(|key| key == b"/Encrypt ")
                && bytes.trim_ascii_end().ends_with(b"%%EOF") =>
        {
            Err(DocumentError::Encrypted)
        }
        Err(_) => Err(DAMAGED),
    }
}

/// Whether no operator of a content stream or a CMap has more than [`PDF_OPERANDS_MAX`] operands.
pub(super) fn has_bounded_operands(content: &[u8]) -> bool {
    let mut operands = 0;
    content.len() <= PDF_OPERANDS_MAX
        || tokens(content).all(|token| {
            operands = match token {
                b"true" | b"false" | b"null" | b"R" => operands + 1,
                [first, ..] if first.is_ascii_alphabetic() => 0,
                _ => operands + usize::from(!is_blank(token)),
            };
            operands <= PDF_OPERANDS_MAX
        })
}

/// Sees each object stream before the library unpacks it.
fn filter(id: ObjectId, object: &mut Object) -> Option<(ObjectId, Object)> {
    if let Object::Stream(stream) = object {
        let is_packed = stream.dict.has_type(b"ObjStm");
        if !spend(stream.content.len()) || (is_packed && admit_packed(stream) == Some(false)) {
            return None;
        }
    }
    Some((id, object.clone()))
}

/// `None` for a malformed stream, which the library reports.
fn admit_packed(stream: &Stream) -> Option<bool> {
    let content = stream.get_plain_content_with_limit(PDF_OBJECT_STREAM_BYTES_MAX).ok()?;
    let first = usize::try_from(stream.dict.get(b"First").and_then(Object::as_i64).ok()?).ok()?;
    let (index, objects) = content.split_at_checked(first)?;
    let offsets = tokens(index).filter(|token| !is_blank(token)).skip(1).step_by(2);
    let mut starts =
        offsets.filter_map(|offset| objects.get(str::from_utf8(offset).ok()?.parse::<usize>().ok()?..));
    Some(spend(content.len()) && starts.all(admit_object))
}

/// Pays for the object at the start of `bytes`.
fn admit_object(bytes: &[u8]) -> bool {
    let mut depth = 0;
    for token in tokens(bytes) {
        let (nesting, cost) = match token {
            b"[" | b"<<" => (1, CONTAINER_BYTES),
            b"]" | b">>" => (-1, 0),
            _ if is_blank(token) => (0, 0),
            _ => (0, VALUE_BYTES),
        };
        depth += nesting;
        if !spend(cost + token.len()) {
            return false;
        }
        if (depth <= 0 && !is_blank(token)) || token == b"endobj" {
            break;
        }
    }
    true
}

fn spend(bytes: usize) -> bool {
    BYTES_LEFT.set(BYTES_LEFT.get().saturating_sub(bytes));
    BYTES_LEFT.get() > 0
}

/// Whether a token is white space or a comment.
fn is_blank(token: &[u8]) -> bool {
    matches!(token, [b'%' | b' ' | b'\t' | b'\n' | b'\r' | 0x0c | 0, ..])
}

/// Splits `bytes` into tokens (ISO 32000-1, 7.2), white space included.
fn tokens(mut bytes: &[u8]) -> impl Iterator<Item = &[u8]> {
    std::iter::from_fn(move || {
        let run =
            |continues: fn(&u8) -> bool| 1 + bytes[1..].iter().take_while(|byte| continues(byte)).count();
        let length = match bytes {
            [] => return None,
            [b'<', b'<', ..] | [b'>', b'>', ..] => 2,
            [b'<', ..] => run(|byte| *byte != b'>') + 1,
            [b'(', ..] => string_length(bytes),
            [b'%', ..] => run(|byte| !matches!(byte, b'\r' | b'\n')),
            [b'/', ..] => run(|byte| !b"()<>[]{}/% \t\r\n\x0c\0".contains(byte)),
            [b'0'..=b'9' | b'+' | b'-' | b'.', ..] => run(u8::is_ascii_digit),
            [b'n', b'u', b'l', b'l', ..] | [b't', b'r', b'u', b'e', ..] => 4,
            [b'f', b'a', b'l', b's', b'e', ..] => 5,
            [b'[' | b']' | b'R', ..] => 1,
            _ if is_blank(bytes) => 1,
            _ => run(|byte| byte.is_ascii_alphabetic() || !byte.is_ascii()),
        };
        bytes.split_off(..length.min(bytes.len()))
    })
}

fn string_length(bytes: &[u8]) -> usize {
    let (mut at, mut depth) = (1, 1);
    while let Some(byte) = bytes.get(at).filter(|_| depth > 0) {
        depth += i32::from(*byte == b'(') - i32::from(*byte == b')');
        at += if *byte == b'\\' { 2 } else { 1 };
    }
    at
}
