//! Archives (zip): badges that were downloaded together, the export of a network, and documents of word processors, which are
//! archives, too.

use std::io::{self, Cursor, Read, Write};

use knackmesh_protocol::{
    credential::{
        cv::CvFormat,
        import::{Form, ImportError, Opened},
    },
    limits::BAKED_BYTES_MAX,
    text::shown,
};
use zip::{
    CompressionMethod::{Deflated, Stored},
    ZipArchive,
    result::ZipError,
};

use super::{Part, Quota, as_cv, document, encoding, linkedin, open_member, unchecked, within};

/// Whether the bytes are those of an archive.
pub(super) fn is_one(bytes: &[u8]) -> bool {
    bytes.starts_with(b"PK\x03\x04")
}

/// Whether the bytes are a zip, gzip, bzip2, xz, Zstandard, 7z, RAR or tar file.
pub(super) fn is_any_kind(bytes: &[u8]) -> bool {
    const STARTS: [&[u8]; 6] =
        [b"\x1f\x8b", b"BZh", b"\xfd7zXZ", b"\x28\xb5\x2f\xfd", b"7z\xbc\xaf", b"Rar!\x1a"];
    is_one(bytes)
        || STARTS.iter().any(|start| bytes.starts_with(start))
        || bytes.get(257..262) == Some(b"ustar")
}

/// Whether the bytes are an Office Open XML or OpenDocument package.
pub(super) fn is_office_document(bytes: &[u8]) -> bool {
    is_one(bytes)
        && ZipArchive::new(Cursor::new(bytes)).is_ok_and(|zip| {
            ["[Content_Types].xml", "content.xml"].iter().any(|name| zip.index_for_name(name).is_some())
        })
}

/// What is in an archive, or in the document that it is.
///
/// # Errors
/// [`ImportError`] when nothing in it is of use.
pub(super) fn open(bytes: &[u8], quota: &mut Quota) -> Result<Vec<Part>, ImportError> {
    const DAMAGED: ImportError =
        ImportError::OtherFile("an archive or an office document that is damaged or incomplete");
    let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(|_| DAMAGED)?;
    match document::read(bytes) {
        Err(document::ARCHIVE) => {}
        read => return as_cv(read, quota),
    }
    // The library shows only the last member of each name.
    if archive.has_duplicate_names() {
        return Err(unchecked::DUPLICATES);
    }
    let names = archive.file_names().zip(1..);
    let names: Vec<String> =
        names.map(|(name, n)| name.map_or_else(|_| format!("member {n}"), String::from)).collect();
    let mut used = Vec::new();
    let mut table = |wanted: &str| -> Result<Option<String>, ImportError> {
        let Some(at) = names.iter().position(|name| name.rsplit('/').next() == Some(wanted)) else {
            return Ok(None);
        };
        used.push(at);
        let bytes = unpack(&mut archive, at, quota)?;
        Ok(Some(encoding::decode(&bytes, None).map_err(|_| ImportError::NotText)?.text))
    };
    if let Some(first) = linkedin::sign_among(&names) {
        let opened = Ok(curriculum(CvFormat::LinkedIn, linkedin::text(&mut table)?));
        let others = names.iter().enumerate().filter(|(at, name)| !used.contains(at) && !name.ends_with('/'));
        let others = others.map(|(_, name)| Part::passed_over(shown(name)));
        return Ok([Part { place: Some(first.to_owned()), opened }].into_iter().chain(others).collect());
    }
    let mut parts = Vec::new();
    for (at, name) in names.iter().enumerate() {
        match unpack(&mut archive, at, quota) {
            Ok(bytes) if bytes.is_empty() && name.ends_with(['/', '\\']) => {}
            bytes => parts.extend(within(name, bytes.and_then(|bytes| open_member(name, &bytes, quota)))),
        }
        if quota.is_exceeded() {
            break;
        }
    }
    if parts.is_empty() { Err(ImportError::OtherFile("an archive that holds nothing")) } else { Ok(parts) }
}

/// The content of a member, with its checksum verified.
fn unpack(
    archive: &mut ZipArchive<Cursor<&[u8]>>,
    at: usize,
    quota: &mut Quota,
) -> Result<Vec<u8>, ImportError> {
    let mut bytes = Vec::new();
    let read = archive
        .by_index(at)
        .and_then(|file| Ok(file.take(BAKED_BYTES_MAX as u64 + 1).read_to_end(&mut bytes)?));
    quota.member(bytes.len())?;
    match read {
        Ok(length) if length > BAKED_BYTES_MAX => Err(unchecked::TOO_LARGE),
        Ok(_) => Ok(bytes),
        Err(ZipError::UnsupportedArchive(ZipError::PASSWORD_REQUIRED)) => Err(unchecked::ENCRYPTED),
        Err(_)
            if archive
                .by_index_raw(at)
                .is_ok_and(|file| !matches!(file.compression(), Stored | Deflated)) =>
        {
            Err(unchecked::COMPRESSION)
        }
        Err(_) => Err(unchecked::DAMAGED),
    }
}

fn curriculum(format: CvFormat, text: String) -> Opened {
    Opened { form: Form::Curriculum(format), text, baked: None }
}

/// Packs texts into an archive, each as a file.
///
/// # Errors
/// When it would be larger than archives get.
pub fn pack(files: &[(String, String)]) -> io::Result<Vec<u8>> {
    pack_bytes(files)
}

/// The same for files of any content.
pub fn pack_bytes(files: &[(String, impl AsRef<[u8]>)]) -> io::Result<Vec<u8>> {
    let mut writer = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, text) in files {
        writer.start_file(name.as_str(), zip::write::SimpleFileOptions::default())?;
        writer.write_all(text.as_ref())?;
    }
    Ok(writer.finish()?.into_inner())
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use std::io::Write;

    use proptest::prelude::*;
    use zip::{ZipWriter, write::SimpleFileOptions};

    use super::*;

    fn open(bytes: &[u8]) -> Result<Vec<Part>, ImportError> {
        super::open(bytes, &mut Quota::default())
    }

    fn archive(files: &[(&str, &str)]) -> Vec<u8> {
        let mut writer = ZipWriter::new(Cursor::new(Vec::new()));
        for (name, text) in files {
            writer.start_file(*name, SimpleFileOptions::default()).unwrap();
            writer.write_all(text.as_bytes()).unwrap();
        }
        writer.finish().unwrap().into_inner()
    }

    #[test]
    fn each_file_stands_for_itself() {
        let badge = r#"{"@context": ["https://www.w3.org/ns/credentials/v2"], "type": ["VerifiableCredential"],
            "issuer": "did:web:a.example", "credentialSubject": {"name": "Ada"}}"#;
        let parts = open(&archive(&[
            ("badges/a.json", badge),
            ("two.json", &format!("[{badge},{badge}]")),
            ("empty.txt", ""),
            ("page.html", "<html></html>"),
        ]))
        .unwrap();
        let found: Vec<_> =
            parts.iter().map(|part| (part.place.as_deref().unwrap(), part.opened.is_ok())).collect();
        assert_eq!(
            found,
            [
                ("badges/a.json", true),
                ("two.json#1", true),
                ("two.json#2", true),
                ("empty.txt", false),
                ("page.html", false)
            ]
        );
    }

    #[test]
    fn documents_and_exports_are_curricula() {
        let word = r#"<w:document xmlns:w="w"><w:body><w:p><w:r><w:t>Rust, </w:t></w:r><w:r><w:t>SQL</w:t></w:r></w:p><w:p/></w:body></w:document>"#;
        let writer = r#"<o:document xmlns:o="o" xmlns:text="t"><text:p>Rust,<text:s/><text:span>SQL</text:span></text:p></o:document>"#;
        for (name, xml, format, text) in [
            ("word/document.xml", word, CvFormat::Text, "Rust, SQL"),
            ("content.xml", writer, CvFormat::Text, "Rust, SQL"),
            ("Basic_LinkedInDataExport/Skills.csv", "Name\nSQL\n", CvFormat::LinkedIn, "Name\nSQL\n"),
        ] {
            let parts = open(&archive(&[("other.xml", "x"), (name, xml)])).unwrap();
            let opened = parts[0].opened.as_ref().unwrap();
            assert!(matches!(opened.form, Form::Curriculum(own) if own == format), "{name}");
            assert_eq!(opened.text, text, "{name}");
        }
        assert!(open(b"PK\x03\x04\x14").is_err());
    }

    #[test]
    fn a_linkedin_export_includes_its_positions() {
        let positions = "Company Name,Title,Description\nSample Ltd,Welder,\"Welded pipes, tanks\"\n";
        let parts = open(&archive(&[("Positions.csv", positions), ("Skills.csv", "Name\nSQL\n")])).unwrap();
        assert_eq!(
            parts[0].opened.as_ref().unwrap().text,
            "Name\nSQL\n\u{c}Welder\nWelded pipes, tanks\n\u{c}\u{c}\u{c}\u{c}\u{c}Sample Ltd\n"
        );
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::with_cases(64) })]

        #[test]
        fn a_damaged_archive_is_refused_or_read(at in 0..200_usize, byte in any::<u8>(), end in 0..300_usize) {
            let mut bytes = archive(&[("a.json", "{}"), ("b/c.txt", "Rust and SQL")]);
            if let Some(old) = bytes.get_mut(at) {
                *old = byte;
            }
            bytes.truncate(end.max(4));
            let _ = open(&bytes);
        }
    }
}
