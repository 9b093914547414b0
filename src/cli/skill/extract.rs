//! `knack skill extract`.

use std::{
    fs::File,
    io::{self, BufRead, BufReader, Read},
    path::{Path, PathBuf},
    process::ExitCode,
};

use knackmesh_protocol::{
    extraction::{Genre, SHOWN},
    limits::DOCUMENT_BYTES_MAX,
    linking::Linker,
    vocabulary::Vocabulary,
};

use crate::{
    Outcome, Screen,
    api::{
        Error, Exit, LinkedReport,
        skills::{ExtractionReport, language_note},
    },
    files::{
        document::{self, Document, DocumentError, Format},
        encoding,
    },
    home::Home,
    screen::{STRONG, WEAK, table},
    taxonomies,
};

/// The longest line with --lines, in bytes.
const TEXT_BYTES_MAX: u64 = 4 * 1024 * 1024;
/// Skills of a document that --json prints where no other number is asked for.
const DOCUMENT_TOP: usize = 50;
/// The same of a line.
const LINE_TOP: usize = 10;

/// Extract occupations, licences and skills from a document
///
/// Proposes the occupations, licences and skills of a CV, a job advert or a course description, each with its sentence.
/// Nothing leaves this machine. Outside English only job titles, licences, languages and technologies are found.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack skill extract cv.txt
  echo 'You will weld steel parts' | knack skill extract -
  knack skill extract --lines --json advertisements.txt > skills.jsonl")]
pub struct Args {
    /// The document; - reads standard input
    #[arg(value_name = "FILE")]
    file: PathBuf,

    /// Maximum number of skills, for the document or for each line
    #[arg(long, value_name = "N")]
    top: Option<usize>,

    /// List the nearest skills of each line, unchecked; with --json one object per line, as soon as it is read
    #[arg(long)]
    lines: bool,

    /// Show all proposals, not only the best 12; with --lines, uncertain skills too
    #[arg(long)]
    all: bool,

    /// The kind of document; by default it is detected
    #[arg(long, value_enum, conflicts_with = "lines")]
    kind: Option<Kind>,
}

#[derive(Clone, Copy, Debug, clap::ValueEnum)]
enum Kind {
    Cv,
    Advert,
    Course,
}

impl Args {
    pub fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let vocabulary = taxonomies::vocabulary(home);
        if self.lines {
            return self.read_lines(open_lines(&self.file)?, &vocabulary, screen);
        }
        let text = document_in(&bytes_of(open(&self.file)?, &self.file)?, &self.file)?.text;
        let genre = match self.kind {
            Some(Kind::Cv) => Genre::Cv,
            Some(Kind::Advert) => Genre::Advert,
            Some(Kind::Course) => Genre::Course,
            None => Genre::of(&text),
        };
        let top = self.top.unwrap_or(match (self.all, screen.json) {
            (true, _) => usize::MAX,
            (false, true) => DOCUMENT_TOP,
            (false, false) => SHOWN,
        });
        let report = ExtractionReport::new(&text, genre, top, &vocabulary);
        screen.show(&report, || print_document(&report, screen));
        Ok(ExitCode::SUCCESS)
    }

    fn read_lines(&self, mut text: impl BufRead, vocabulary: &Vocabulary, screen: &Screen) -> Outcome {
        let mut linker = Linker::new();
        let mut line = Vec::new();
        for number in 1.. {
            line.clear();
            let read = text.by_ref().take(TEXT_BYTES_MAX + 1).read_until(b'\n', &mut line);
            if read.map_err(|e| unreadable(&self.file, &e))? == 0 {
                break;
            }
            if line.len() as u64 > TEXT_BYTES_MAX {
                return Err(too_long(&format!("line {number}")));
            }
            let line = String::from_utf8_lossy(&line);
            if line.contains(char::REPLACEMENT_CHARACTER) {
                screen
                    .say(&format!("line {number} is not valid UTF-8: some of its characters were not read"));
            }
            let line = line.trim_end_matches(['\n', '\r']);
            let report = LinkedReport::of_line(line, self.top.unwrap_or(LINE_TOP), &mut linker, vocabulary);
            if screen.json {
                let mut json = serde_json::json!(report);
                json["text"] = line.into();
                data!("{json}");
            } else {
                let more =
                    if line.len() > knackmesh_protocol::limits::SHOWN_TEXT_BYTES_MAX { " …" } else { "" };
                data!("{STRONG}{}{more}{STRONG:#}", knackmesh_protocol::text::shown(line));
                self.print(&report, screen);
            }
        }
        Ok(ExitCode::SUCCESS)
    }

    fn print(&self, report: &LinkedReport, screen: &Screen) {
        let mut rows = table(["skill", "confidence", "because of"]);
        let is_shown = |confidence: &str| self.all || confidence != "low";
        let shown: Vec<_> = report.skills.iter().filter(|row| is_shown(row.confidence)).collect();
        for row in &report.named {
            rows.add_row([row.label.as_str(), "named", &row.words]);
        }
        for row in &shown {
            rows.add_row([row.label.as_str(), row.confidence, &row.evidence.join(" ")]);
        }
        let is_empty = shown.is_empty() && report.named.is_empty();
        if !is_empty {
            data!("{rows}");
        }
        match report.skills.len() - shown.len() {
            0 if is_empty => screen.say(&format!("{WEAK}no skill found{WEAK:#}")),
            0 => {}
            more => screen.say(&format!("{WEAK}{more} uncertain left out; --all shows them{WEAK:#}")),
        }
    }
}

fn print_document(report: &ExtractionReport, screen: &Screen) {
    let occupations: Vec<&str> = report.occupations.iter().map(|row| row.label.as_str()).collect();
    match occupations.as_slice() {
        [] => {}
        [main] => data!("{STRONG}occupation{STRONG:#} {main}"),
        [main, rest @ ..] => {
            data!("{STRONG}occupation{STRONG:#} {main} {WEAK}(less so: {}){WEAK:#}", rest.join("; "))
        }
    }
    let mut rows = table(["skill", if report.is_advert { "need" } else { "level" }, "because of"]);
    for row in &report.proposals {
        let labels = std::iter::once(row.label.as_str())
            .chain(row.alternatives.iter().map(|other| other.label.as_str()));
        let need = match (report.is_advert, row.level) {
            (true, Some(level)) => format!("{}, level {level}", row.importance),
            (true, None) => row.importance.to_owned(),
            (false, level) => level.map_or("-".to_owned(), |level| level.to_string()),
        };
        rows.add_row([&labels.collect::<Vec<_>>().join(" or "), &need, &row.sentence]);
    }
    if !report.proposals.is_empty() {
        data!("{rows}");
    }
    for line in &report.unread {
        data!("{WEAK}not understood:{WEAK:#} {line}");
    }
    let notes = [
        (report.proposals.len() + report.more == 0)
            .then(|| "no skill found; --lines lists the nearest ones".to_owned()),
        (report.more > 0).then(|| format!("{} more found; --all shows them", report.more)),
        report.cut.then(|| "the text is too long: its end was not read".to_owned()),
        language_note(report.language),
    ];
    notes.iter().flatten().for_each(|note| screen.say(&format!("{WEAK}{note}{WEAK:#}")));
}

fn bytes_of(input: impl Read, file: &Path) -> Result<Vec<u8>, Error> {
    let mut bytes = Vec::new();
    input.take(DOCUMENT_BYTES_MAX as u64 + 1).read_to_end(&mut bytes).map_err(|e| unreadable(file, &e))?;
    if bytes.len() > DOCUMENT_BYTES_MAX { Err(refused(file, DocumentError::TooLarge)) } else { Ok(bytes) }
}

fn document_in(bytes: &[u8], file: &Path) -> Result<Document, Error> {
    let document = document::read(bytes).map_err(|e| refused(file, e))?;
    if let Some(pages) = document.omission() {
        anstream::eprintln!("{}: skipped: {pages}", file.display());
    }
    Ok(document)
}

fn refused(file: &Path, e: DocumentError) -> Error {
    Error::new(Exit::Usage, format!("{}: {e}", file.display()), e.advice())
}

/// The lines of a file in UTF-8. Text keeps its own line breaks, and is streamed if it needs no decoding.
fn open_lines(file: &Path) -> Result<Box<dyn BufRead>, Error> {
    let mut input = open(file)?;
    if document::starts_as_text(input.fill_buf().map_err(|e| unreadable(file, &e))?) {
        return Ok(input);
    }
    let bytes = bytes_of(input, file)?;
    let document = document_in(&bytes, file)?;
    let source = encoding::decode(&bytes, None).ok().filter(|_| document.format == Format::Text);
    Ok(Box::new(io::Cursor::new(source.map_or(document.text, |source| source.text))))
}

fn open(file: &Path) -> Result<Box<dyn BufRead>, Error> {
    if file == Path::new("-") {
        return Ok(Box::new(BufReader::new(io::stdin())));
    }
    let opened = File::open(file).map_err(|e| unreadable(file, &e))?;
    Ok(Box::new(BufReader::new(opened)))
}

fn unreadable(file: &Path, e: &io::Error) -> Error {
    let message = format!("{} could not be read: {e}", file.display());
    Error::new(Exit::Usage, message, "name a text file, or - for standard input")
}

fn too_long(what: &str) -> Error {
    let message = format!("{what} has more than {} MiB", TEXT_BYTES_MAX / 1024 / 1024);
    Error::new(Exit::Usage, message, "split it into several texts")
}
