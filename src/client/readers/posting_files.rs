//! Files of dated job postings, read for the weekly counts. Whatever is left out is named.

use std::{
    collections::{BTreeSet, HashMap},
    fs,
    path::{Path, PathBuf},
};

use knackmesh_protocol::{
    growth::Need,
    hub::audience::LEGAL_FORMS,
    limits::TREND_FILES_MAX,
    linking::Linker,
    place,
    terms::Region,
    text::shown,
    time::{Day, Timestamp},
    vocabulary::Vocabulary,
};
use unicode_normalization::UnicodeNormalization;

use super::{advert::Reading, money::has, posting_table};
use crate::{
    api::{Error, Exit, jobs::trends::DatedJob, table::TableReading},
    batch::import::option,
    clock::today,
    files::{
        date,
        document::{
            DocumentError,
            listing::{Address, ListedPosting, Listing},
        },
    },
    jobs::inputs::{Input, known_as},
};

/// The postings of some files.
#[derive(Default)]
pub struct PostingFiles {
    /// Each with the name by which a report refers to it.
    #[doc(hidden)]
    pub jobs: Vec<(String, DatedJob)>,
    #[doc(hidden)]
    pub skipped: Vec<String>,
    /// How each table was read, by its file.
    #[doc(hidden)]
    pub tables: Vec<(String, TableReading)>,
    /// Made at the first posting. Making one takes longer than reading an advert.
    linker: Option<Linker>,
    /// The addresses that were looked up.
    regions: HashMap<Address, Option<Region>>,
}

impl PostingFiles {
    /// The files at these paths and in their folders, in order. Hidden files and links to folders are not followed.
    pub fn find(&mut self, paths: &[PathBuf]) -> Result<Vec<PathBuf>, Error> {
        let (mut pending, mut files, mut visited) =
            (Vec::from_iter(paths.iter().rev().cloned()), Vec::new(), 0);
        while let Some(path) = pending.pop() {
            visited += 1;
            if visited > TREND_FILES_MAX {
                let message = format!("there are more than {TREND_FILES_MAX} files and folders");
                return Err(Error::new(Exit::Usage, message, "import them a folder at a time"));
            }
            let is_named = || paths.contains(&path);
            if path.is_dir() && (!path.is_symlink() || is_named()) {
                match entries(&path) {
                    Ok(entries) => pending.extend(entries.into_iter().rev()),
                    Err(error) => self.skip(&name_of(&path), &error.to_string()),
                }
            } else if path.is_file() || is_named() {
                files.push(path);
            } else {
                self.skip(&name_of(&path), "it is not a regular file");
            }
        }
        Ok(files)
    }

    /// Reads a file, or notes why it could not be opened.
    pub fn add(&mut self, input: Result<Input, Error>, vocabulary: &Vocabulary) {
        let input = match input {
            Ok(input) => input,
            Err(error) => return self.skipped.push(shown(&error.message)),
        };
        let file = name_of(&input.name);
        let listing = Listing::read(&input.bytes);
        let is_listing =
            listing.as_ref().is_ok_and(|found| !found.postings.is_empty() || !found.faults.is_empty());
        let is_marked_up = input.bytes.trim_ascii_start().first().is_some_and(|byte| b"<{[".contains(byte));
        let table = (!is_listing && !is_marked_up).then(|| posting_table::read(&input.bytes, &input.choices));
        let (place, postings) = match (listing, table.flatten()) {
            (Err(error @ DocumentError::TextBeforeJson), None | Some(Err(_))) => {
                return self.skip(&file, &format!("{error}; {}", error.advice()));
            }
            (_, Some(Ok((postings, reading)))) => {
                self.tables.push((file.clone(), reading));
                ("row", postings)
            }
            (_, Some(Err(why))) => return self.skip(&file, &why),
            (Ok(Listing { postings, faults }), None) if is_listing => {
                faults.iter().for_each(|fault| self.skip(&file, fault));
                ("posting", (1..).zip(postings).collect())
            }
            (Ok(_), None) => {
                return self.skip(&file, "it has no schema.org JobPosting in JSON-LD, and is no table");
            }
            (Err(DocumentError::TooLarge), None) => {
                return self.skip(&file, "it is too large; split it into several files");
            }
            (Err(error), None) => {
                return self.skip(&file, &format!("{error}, not JSON-LD, a web page or a table"));
            }
        };
        for (number, posting) in postings {
            let name = format!("{file}: {place} {number} \"{}\"", shown(&posting.title));
            if place == "row" && posting.date.is_empty() {
                self.skip(
                    &name,
                    &format!(
                        "its date is empty; another column is chosen with {}",
                        option("column", "HEADING=date")
                    ),
                );
                continue;
            }
            match self.dated(posting, vocabulary) {
                Ok(job) => self.jobs.push((name, job)),
                Err(why) => self.skip(&name, &why),
            }
        }
    }

    fn skip(&mut self, name: &str, why: &str) {
        self.skipped.push(format!("{name}: {why}"));
    }

    fn dated(&mut self, posting: ListedPosting, vocabulary: &Vocabulary) -> Result<DatedJob, String> {
        let ListedPosting { title, text, date, employer, addresses } = posting;
        if date.is_empty() {
            return Err("it has no datePosted".to_owned());
        }
        let stated = shown(&date);
        let day = day(&date)
            .ok_or_else(|| format!("datePosted \"{stated}\" is not a clear date; write YYYY-MM-DD"))?;
        // It is already tomorrow in some time zones.
        if day.days() > today().days() + 1 {
            return Err(format!("datePosted \"{stated}\" is in the future"));
        }
        let towns: BTreeSet<String> =
            addresses.iter().map(|address| words(&address.locality).concat()).collect();
        let regions: BTreeSet<Region> = addresses
            .into_iter()
            .filter_map(|address| self.regions.entry(address).or_insert_with_key(region).clone())
            .collect();
        let (employer, advert) = (
            employer_key(&employer),
            Reading::of_text(text, self.linker.get_or_insert_with(Linker::new), vocabulary).advert,
        );
        let needs = advert.required.iter().chain(&advert.preferred).flat_map(Need::any_of);
        let (towns, title) =
            (Vec::from_iter(towns).join(","), title.nfkc().collect::<String>().to_lowercase());
        Ok(DatedJob {
            identity: format!(
                "{employer}\n{day}\n{towns}\n{}",
                Vec::from_iter(title.split_whitespace()).join(" ")
            ),
            employer,
            day,
            regions: regions.into_iter().collect(),
            skills: advert
                .occupation
                .iter()
                .chain(needs)
                .map(|id| known_as(id.clone(), vocabulary))
                .collect(),
        })
    }
}

fn name_of(path: &Path) -> String {
    shown(&path.display().to_string())
}

fn entries(folder: &Path) -> std::io::Result<Vec<PathBuf>> {
    let mut paths =
        fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect::<std::io::Result<Vec<_>>>()?;
    paths.retain(|path| path.file_name().is_none_or(|name| !name.as_encoded_bytes().starts_with(b".")));
    paths.sort();
    Ok(paths)
}

fn words(text: &str) -> Vec<String> {
    let text = text.nfkc().collect::<String>().to_lowercase().replace('.', "");
    text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).map(str::to_owned).collect()
}

/// `Acme`, `ACME Inc.` and `Acme GmbH & Co. KG` are one employer.
fn employer_key(name: &str) -> String {
    let mut words = words(name);
    while words.len() > 1 && words.last().is_some_and(|word| has(LEGAL_FORMS, word)) {
        words.pop();
    }
    words.concat()
}

/// The day as the posting writes it, in its own time zone. `03/04/2026` and dates without a full year are refused.
pub fn day(text: &str) -> Option<Day> {
    // Data frames write whole numbers so.
    let text = text.trim().strip_suffix(".0").unwrap_or(text.trim());
    let since_1970 = |ms: u64| Some(Day::in_utc(Timestamp::from_unix_ms(ms)));
    match (text.parse::<u64>(), text.len()) {
        (Ok(seconds), 10) => since_1970(seconds * 1000),
        (Ok(ms), 13) => since_1970(ms),
        // A word such as `Posted` may come first.
        _ => [text, text.split_once(' ').unwrap_or_default().1]
            .into_iter()
            .find_map(|text| date::leading(text, None).day(None))
            .filter(|day| text.contains(&day.to_string()[..4])),
    }
}

/// The state where the address names a known one, else the country.
pub fn region(Address { country, region, locality }: &Address) -> Option<Region> {
    let town = || {
        let with_state = (!region.is_empty()).then(|| place::find(&format!("{locality}, {region}")).found());
        with_state.flatten().or_else(|| place::find(locality).found()).map(|town| town.region())
    };
    // In `Springfield, IL` the two letters are no country.
    let last_part = |text: &str| {
        place::country(text.rsplit(',').next().map(str::trim).filter(|name| name.len() > 2)?).found()
    };
    let country = match country.is_empty() {
        true => town().or_else(|| last_part(locality))?,
        false => place::country(country).found().or_else(town).or_else(|| last_part(country))?,
    };
    let names = [
        format!("{country}-{region}"),
        format!("{region}, {}", place::region_name(&country, false)),
        region.clone(),
    ];
    let mut states =
        names.iter().filter(|_| !region.is_empty()).filter_map(|name| place::country(name).found());
    Some(states.find(|state| country.contains(state)).unwrap_or(country.clone()))
}
