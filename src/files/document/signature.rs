//! Formats that are not read, recognised by their first bytes so that the error can name them.

/// Offset, magic bytes and description.
const SIGNATURES: &[(usize, &[u8], &str)] = &[
    (0, b"\xd0\xcf\x11\xe0", "an old Office file (.doc, .xls) or one that needs a password"),
    (0, b"\xffWPC", "a WordPerfect document"),
    (0, b"%!PS", "a PostScript file"),
    (0, b"bplist00", "a Safari web archive or a property list"),
    (0, b"From: <Saved by ", "a web archive (.mhtml)"),
    (0, b"MIME-Version:", "an e-mail or a web archive (.mht)"),
    (0, b"\x89PNG", "a PNG image"),
    (0, b"\xff\xd8\xff", "a JPEG image"),
    (0, b"GIF8", "a GIF image"),
    (0, b"II*\0", "a TIFF image"),
    (0, b"MM\0*", "a TIFF image"),
    (8, b"WEBPVP8", "a WebP image"),
    (4, b"ftyp", "a photo or a video"),
    (0, b"\x1f\x8b", "a compressed file"),
    (0, b"\xfd7zXZ", "a compressed file"),
    (0, b"7z\xbc\xaf", "a compressed file"),
    (0, b"Rar!\x1a", "a compressed file"),
];

/// The description of the unsupported format that `bytes` are in.
pub(super) fn unsupported(bytes: &[u8]) -> Option<&'static str> {
    SIGNATURES.iter().find_map(|&(at, magic, format)| bytes.get(at..)?.starts_with(magic).then_some(format))
}
