//! Text recognition in photos and scans, by the `tesseract` program where it is installed.

use std::{
    io::{self, Read, Seek, Write},
    path::Path,
    process::{Command, Stdio},
    time::{Duration, Instant},
};

use knackmesh_protocol::limits::OCR_TIME_MAX_MS;

use super::{
    document::{self, DocumentError, pdf},
    layout::Layout,
};

/// How to get the program.
pub const INSTALL: &str = "install Tesseract: `sudo apt install tesseract-ocr` on Debian and Ubuntu, `brew install tesseract` on \
    macOS, `winget install UB-Mannheim.TesseractOCR` on Windows";

/// The languages that are recognised if their data is installed.
const LANGUAGES: [&str; 2] = ["eng", "deu"];
/// A PDF with fewer words is a scan with a scanner's stamp.
const STAMP_WORDS: usize = 12;
/// JPEG, PNG, TIFF, WebP, JPEG 2000 and Netpbm, by offset and magic bytes. Tesseract takes anything else for a list of
/// files and URLs to read.
const SIGNATURES: [(usize, &[u8]); 10] = [
    (0, b"\xff\xd8\xff"),
    (0, b"\x89PNG\r\n\x1a\n"),
    (0, b"II*\0"),
    (0, b"MM\0*"),
    (8, b"WEBPVP8"),
    (0, b"\0\0\0\x0cjP  \r\n\x87\n"),
    (0, b"\xff\x4f\xff\x51"),
    (0, b"P4\n"),
    (0, b"P5\n"),
    (0, b"P6\n"),
];

/// Why no text was recognised.
#[derive(Debug, thiserror::Error)]
pub enum OcrError {
    #[error("it is a photo or a scan, and the text recognition program `tesseract` is not installed")]
    NotInstalled,
    #[error("it is a photo in the HEIC or AVIF format, which is not read")]
    Heif,
    #[error(transparent)]
    Document(#[from] DocumentError),
    #[error("text recognition took longer than {} seconds", OCR_TIME_MAX_MS / 1000)]
    TimedOut,
    #[error("text recognition failed: {0}")]
    Failed(String),
}

impl From<io::Error> for OcrError {
    fn from(error: io::Error) -> Self {
        OcrError::Failed(error.to_string())
    }
}

/// A photo itself, or each picture of a scanned PDF. Empty for any other file.
pub fn pictures(bytes: &[u8]) -> Result<Vec<Vec<u8>>, OcrError> {
    if [b"ftyphei", b"ftypmif", b"ftypavi"].iter().any(|brand| bytes.get(4..11) == Some(&brand[..])) {
        return Err(OcrError::Heif);
    }
    Ok(match is_picture(bytes) {
        true => vec![bytes.to_vec()],
        false if is_scan(bytes) => pdf::pictures::of(bytes)?,
        false => Vec::new(),
    })
}

/// The media type of a picture in a format that vision models take.
pub fn media_type(picture: &[u8]) -> Option<&'static str> {
    let types = [(0, "image/jpeg"), (1, "image/png"), (4, "image/webp")];
    types.into_iter().find(|(row, _)| has_signature(picture, SIGNATURES[*row])).map(|(_, name)| name)
}

/// How Tesseract divides a page into lines.
#[derive(Clone, Copy, Debug)]
pub enum Segmentation {
    /// Into columns and paragraphs, after turning it upright.
    Page,
    /// Any text that it finds, also where ornaments make the page look like one picture.
    Sparse,
}

/// The text of a picture, and its layout. `unlisted` is the program to run if `PATH` has none.
pub fn recognise(
    picture: &[u8],
    segmentation: Segmentation,
    unlisted: Option<&Path>,
) -> Result<(String, Layout), OcrError> {
    let run =
        |arguments: &[&str], input: &[u8]| match (run(Path::new("tesseract"), arguments, input), unlisted) {
            (Err(OcrError::NotInstalled), Some(program)) => run(program, arguments, input),
            (result, _) => result,
        };
    let installed = run(&["--list-langs"], &[])?;
    let languages: Vec<&str> =
        LANGUAGES.into_iter().filter(|code| installed.lines().any(|line| line.trim() == *code)).collect();
    let languages = if languages.is_empty() { LANGUAGES[0].to_owned() } else { languages.join("+") };
    if !is_picture(picture) {
        return Err(pdf::DAMAGED.into());
    }
    let mode = match segmentation {
        Segmentation::Page => "1",
        Segmentation::Sparse => "11",
    };
    let arguments = ["stdin", "stdout", "--psm", mode, "-l", &languages, "-c", "tessedit_create_tsv=1"];
    Ok(Layout::of_tsv(&run(&arguments, picture)?))
}

fn has_signature(bytes: &[u8], (at, magic): (usize, &[u8])) -> bool {
    bytes.get(at..).is_some_and(|rest| rest.starts_with(magic)) && (at == 0 || bytes.starts_with(b"RIFF"))
}

fn is_picture(bytes: &[u8]) -> bool {
    SIGNATURES.into_iter().any(|signature| has_signature(bytes, signature))
}

fn is_scan(bytes: &[u8]) -> bool {
    pdf::is_one(bytes)
        && pdf::pictures::has_any(bytes)
        && match document::read(bytes) {
            Ok(document) => document.text.split_whitespace().count() < STAMP_WORDS,
            Err(error) => error == DocumentError::Scanned,
        }
}

/// Unnamed temporary files stand in for pipes: neither side can block the other, and nothing is left after a kill.
fn run(program: &Path, arguments: &[&str], picture: &[u8]) -> Result<String, OcrError> {
    let (mut input, output, errors) = (tempfile::tempfile()?, tempfile::tempfile()?, tempfile::tempfile()?);
    input.write_all(picture)?;
    input.rewind()?;
    let mut command = Command::new(program);
    // Its threads spin while they wait, which makes it many times slower on a busy machine.
    command.args(arguments).env("OMP_THREAD_LIMIT", "1");
    command.stdin(input).stdout(Stdio::from(output.try_clone()?)).stderr(Stdio::from(errors.try_clone()?));
    let mut child = command.spawn().map_err(|error| match error.kind() {
        io::ErrorKind::NotFound => OcrError::NotInstalled,
        _ => error.into(),
    })?;
    let deadline = Instant::now() + Duration::from_millis(OCR_TIME_MAX_MS);
    let status = loop {
        match child.try_wait()? {
            Some(status) => break status,
            None if Instant::now() < deadline => std::thread::sleep(Duration::from_millis(20)),
            None => {
                child.kill()?;
                child.wait()?;
                return Err(OcrError::TimedOut);
            }
        }
    };
    let read = |mut file: std::fs::File| -> io::Result<String> {
        let mut bytes = Vec::new();
        file.rewind()?;
        file.read_to_end(&mut bytes)?;
        Ok(String::from_utf8_lossy(&bytes).into_owned())
    };
    if status.success() {
        return Ok(read(output)?);
    }
    let cause = read(errors)?.lines().next().map(knackmesh_protocol::text::shown);
    Err(OcrError::Failed(cause.unwrap_or_else(|| status.to_string())))
}
