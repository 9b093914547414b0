//! The workflows of maps: a file is read as a signed map, an employer's map or a staff export, and analysed.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    growth::{Need, has_levels},
    role::Currency,
    signed::Signed,
    skill::{Level, SkillId, Tier},
    text::shown,
    vocabulary::Vocabulary,
    workforce::Map,
};
use schemars::JsonSchema;
use serde::Serialize;

use super::{
    Workforce,
    analysis::Analysis,
    census::{Census, FORMAT, Source, own_id},
    departments::StaffReport,
    maps::MapReport,
    questions,
    shortfall::Want,
    unsettled::{TitleProgress, Unsettled},
};
use crate::{
    api::{
        Code, Error, Exit,
        table::TableReading,
        workforce::{ListSettledNames, NameKind, Sense, SettleNames, SettledName, name_key},
    },
    batch::proficiency::Scale,
    files::{encoding, table::is_workbook},
    jobs::{Catalogue, Comparable, Input, Noted, Offered},
    readers::catalogue::drafts::Omissions,
    readers::{
        job_file::{role_in, titled_role},
        staff::{
            export::Export,
            naming::{self, NameRow, NameState},
        },
    },
    taxonomies::job_titles,
};

/// The questions that an analysis lists.
const QUESTIONS: usize = 30;

/// A file of an organisation's staff. None of them holds a person's name.
#[derive(Clone, Debug)]
pub enum StaffFile {
    #[doc(hidden)]
    Consented(Box<Signed<Map>>),
    #[doc(hidden)]
    Built(Census),
    /// An export with the name of its organisation.
    #[doc(hidden)]
    Export(String, Box<Export>),
}

/// A map of either kind, as it is shown.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum MapView {
    Employer(StaffReport),
    Consent {
        source: Source,
        #[serde(flatten)]
        map: MapReport,
    },
}

/// The numbers of a file, and how they are shown.
pub struct Mapped {
    #[doc(hidden)]
    pub census: Census,
    #[doc(hidden)]
    pub view: MapView,
}

impl Mapped {
    /// Counts that this home has stored, with their job titles as they are settled today.
    #[doc(hidden)]
    pub fn of_stored(census: Census, settled: &[SettledName], vocabulary: &Vocabulary) -> Mapped {
        Mapped::of_counts(census, true, settled, vocabulary)
    }

    fn of_counts(
        mut census: Census,
        is_own: bool,
        settled: &[SettledName],
        vocabulary: &Vocabulary,
    ) -> Mapped {
        let names = census.read_titles(is_own, settled, vocabulary);
        let view = MapView::Employer(StaffReport { names, ..StaffReport::new(&census, vocabulary) });
        Mapped { census, view }
    }

    /// The text of a map file, which [`StaffFile::read`] reads.
    pub fn file(&self) -> String {
        self.census.file()
    }

    /// The report that `knack workforce build --json` prints.
    pub fn report(&self) -> impl Serialize {
        &self.view
    }
}

impl StaffFile {
    /// Reads a file of any kind.
    pub fn read(input: &Input, scale: Option<Scale>, vocabulary: &Vocabulary) -> Result<StaffFile, Error> {
        let name = shown(&input.name.display().to_string());
        let text = encoding::decode(&input.bytes, None).ok().map(|decoded| decoded.text);
        // Every signed map has this key in it, and is no text.
        let is_signed = input.bytes.windows(9).any(|bytes| bytes == b"\x68surveyor")
            && std::str::from_utf8(&input.bytes).is_err();
        let is_table = is_workbook(&input.bytes) || (text.is_some() && !is_signed);
        let marker = FORMAT.split('/').next().unwrap_or(FORMAT);
        if let Some(text) = text.filter(|text| text.trim_start().starts_with('{') && text.contains(marker)) {
            return Census::of_file(text.trim_start()).map(StaffFile::Built).map_err(|why| {
                let hint = "build it again: `knack workforce build --from EXPORT --out FILE`";
                Error::new(Exit::NotVerified, format!("{name} is a damaged map: {why}"), hint)
                    .with_code(Code::INVALID_MAP)
            });
        }
        let signed = super::maps::map_in(&input.bytes, &name).map_err(|e| e.with_code(Code::INVALID_MAP));
        match signed {
            Ok(map) => Ok(StaffFile::Consented(Box::new(map))),
            Err(error) if !is_table || input.name.extension().is_some_and(|end| end == "map") => Err(error),
            Err(_) => StaffFile::export(input, None, scale, vocabulary),
        }
    }

    /// Reads an export. Without a name, the organisation is called as the file is.
    pub fn export(
        input: &Input,
        name: Option<&str>,
        scale: Option<Scale>,
        vocabulary: &Vocabulary,
    ) -> Result<StaffFile, Error> {
        let export = Export::read(&input.bytes, &input.choices, scale, vocabulary)
            .map_err(|why| invalid(&input.name.display().to_string(), &why))?;
        let stem = input.name.file_stem().unwrap_or_default().to_string_lossy();
        Ok(StaffFile::Export(name.unwrap_or(&stem).to_owned(), Box::new(export)))
    }

    /// How an export was read. Of personal data it has first letters alone.
    pub fn reading(&self) -> Option<&TableReading> {
        if let StaffFile::Export(_, export) = self { Some(&export.reading) } else { None }
    }

    /// Counts it.
    pub fn mapped(&self, settled: &[SettledName], vocabulary: &Vocabulary) -> Result<Mapped, Error> {
        Ok(match self {
            StaffFile::Consented(map) => {
                Mapped { census: Census::of_map(map.body()), view: MapView::of_map(map.body(), vocabulary) }
            }
            StaffFile::Built(census) => Mapped::of_counts(census.clone(), false, settled, vocabulary),
            StaffFile::Export(name, export) => {
                let (census, names) = Census::of_export(name, export, settled, vocabulary)
                    .map_err(|why| invalid(name, &why))?;
                let report = StaffReport::new(&census, vocabulary);
                let notes = [&export.notes[..], &report.notes[..]].concat();
                let (leavers, posts) = (export.leavers, export.posts());
                Mapped {
                    census,
                    view: MapView::Employer(StaffReport { names, leavers, posts, notes, ..report }),
                }
            }
        })
    }
}

fn invalid(name: &str, why: &str) -> Error {
    let hint =
        "export a table with headings such as Employee ID, Department, Job Title, Skill and Proficiency";
    Error::new(Exit::Usage, format!("{}: {why}", shown(name)), hint).with_code(Code::INVALID_STAFF_EXPORT)
}

impl MapView {
    pub fn of_map(map: &Map, vocabulary: &Vocabulary) -> MapView {
        MapView::Consent { source: Source::Consent, map: MapReport::new(map, vocabulary) }
    }

    pub fn names(&self) -> &[NameRow] {
        match self {
            MapView::Employer(report) => &report.names,
            MapView::Consent { .. } => &[],
        }
    }

    /// The names that were read without the owner's word, as settled. Open ones stay open.
    pub fn readings(&self) -> Vec<SettledName> {
        let read = self.names().iter().filter(|row| row.state == NameState::Read);
        read.map(|row| {
            let NameRow { kind, name, means, department, .. } = row.clone();
            SettledName { kind, name, means, department }
        })
        .collect()
    }

    /// What a reader of an analysis should know about this map.
    pub fn notes(&self) -> Vec<String> {
        let MapView::Employer(report) = self else { return Vec::new() };
        let open = report.names.iter().filter(|row| row.state == NameState::Open).count();
        let counts = [
            (report.leavers, "leavers were not counted"),
            (open, "names without a sure meaning were counted as they are written"),
        ];
        let counts = counts
            .into_iter()
            .filter(|(count, _)| *count > 0)
            .map(|(count, what)| format!("{what} ({count})"));
        counts
            .chain(report.notes.iter().cloned())
            .map(|note| format!("{}: {note}", report.side.organisation))
            .collect()
    }
}

/// What is asked of one or two maps.
#[derive(Clone, Debug, Default)]
pub struct Question {
    /// The default is 3.
    pub level: Option<Level>,
    /// Jobs or skills with their headcounts.
    pub wanted: Vec<(Wanted, u32)>,
    /// Files with courses that could teach what is lacking.
    pub catalogues: Vec<Input>,
    /// Posted courses, which count beside those of the files.
    #[doc(hidden)]
    pub posted: Vec<Offered>,
    /// Only courses in this currency count.
    pub currency: Option<Currency>,
}

/// A job or a skill for which a headcount is planned.
#[derive(Clone, Debug)]
pub enum Wanted {
    /// An occupation or a skill.
    Named(String),
    /// A job file or an advert.
    Described(Input),
}

impl Question {
    /// `on_note` is told what was left out or assumed.
    pub fn answer(
        &self,
        maps: &[Mapped],
        settled: &[SettledName],
        vocabulary: &Vocabulary,
        on_note: impl FnMut(&str),
    ) -> Result<Analysis, Error> {
        let analysis = self.analyse(maps, settled, vocabulary, on_note)?;
        let questions =
            questions::open(maps, "", &Default::default(), vocabulary).into_iter().take(QUESTIONS).collect();
        Ok(Analysis { questions, ..analysis })
    }

    /// Whether a job or a skill of this name can be planned.
    #[doc(hidden)]
    pub fn knows(name: &str, maps: &[Mapped], settled: &[SettledName], vocabulary: &Vocabulary) -> bool {
        named(name, Level::UNSTATED, maps, settled, vocabulary).is_ok()
    }

    /// The answer without its questions, for a screen that asks them itself.
    #[doc(hidden)]
    pub fn analyse(
        &self,
        maps: &[Mapped],
        settled: &[SettledName],
        vocabulary: &Vocabulary,
        mut on_note: impl FnMut(&str),
    ) -> Result<Analysis, Error> {
        let ([first] | [first, _]) = maps else {
            return Err(Error::new(
                Exit::Usage,
                "an analysis takes one or two maps",
                "name one or two files",
            ));
        };
        maps.iter().flat_map(|map| map.view.notes()).for_each(|note| on_note(&note));
        for Mapped { census, .. } in maps.iter().filter(|map| map.census.skills(vocabulary).0.is_empty()) {
            let name = &census.side.organisation;
            on_note(&format!(
                "{name}: it records no skills, so those that are usual for its occupations are assumed"
            ));
        }
        for Mapped { census, .. } in maps.iter().filter(|map| map.census.side.source == Source::Employer) {
            let untitled: u32 =
                census.groups.iter().filter(|group| group.job.is_none()).map(|group| group.people).sum();
            if untitled > 0 && !self.wanted.is_empty() {
                let name = &census.side.organisation;
                on_note(&format!(
                    "{name}: people without a job title ({untitled}) count only by their stated skills"
                ));
            }
        }
        let level = self.level.unwrap_or(Level::UNSTATED);
        let mut wants = Vec::<Want>::new();
        for (wanted, people) in &self.wanted {
            if *people == 0 {
                return Err(Error::new(Exit::Usage, "the headcount is zero", "name 1 or more people"));
            }
            let (typed, named) = match wanted {
                Wanted::Described(input) => ("", Named::Job(Box::new(role_in(input, vocabulary)?))),
                Wanted::Named(name) => (name.as_str(), named(name, level, maps, settled, vocabulary)?),
            };
            let (title, must) = match named {
                Named::Skill(need) => (shown(typed), vec![need]),
                Named::Job(noted) => {
                    noted.notes.iter().for_each(|note| on_note(note));
                    let role = noted.role.role(vocabulary)?;
                    (role.title().to_owned(), role.must().to_vec())
                }
            };
            // The later headcount of the same work counts, by whichever name. Job files differ by their titles too.
            let is_named = |typed: &str| !typed.is_empty();
            wants.retain(|old| {
                old.must != must || !(old.title == title || is_named(typed) && is_named(&old.typed))
            });
            wants.push(Want { title, typed: typed.to_owned(), must, people: *people });
        }
        let mut omissions = Omissions::default();
        let courses = self.courses(&mut omissions, vocabulary, on_note)?;
        let both = (&first.census, maps.get(1).map(|map| &map.census));
        let unsettled: Vec<_> = maps.iter().map(Unsettled::of).collect();
        let analysis = Analysis::new(
            both,
            &unsettled,
            level,
            &wants,
            (&courses.offers, &omissions),
            courses.free(),
            vocabulary,
        );
        Ok(Analysis { titles: maps.iter().filter_map(TitleProgress::of).collect(), ..analysis })
    }

    /// The courses in one currency: the chosen one, else that of the files, else that of most posted courses.
    fn courses(
        &self,
        omissions: &mut Omissions,
        vocabulary: &Vocabulary,
        mut on_note: impl FnMut(&str),
    ) -> Result<Comparable, Error> {
        let currency = self.currency.as_ref();
        let mut catalogue = Catalogue::default();
        for input in &self.catalogues {
            let notes = catalogue.add_estimated(input, currency, Some(&mut *omissions), vocabulary)?;
            notes.iter().for_each(|note| on_note(note));
        }
        let mut posted = BTreeMap::<&Currency, Vec<Offered>>::new();
        self.posted
            .iter()
            .for_each(|one| posted.entry(&one.offer.cost().currency).or_default().push(one.clone()));
        let commonest = posted.iter().max_by_key(|(_, all)| all.len()).map(|(currency, _)| *currency);
        let mut courses = match self.catalogues.is_empty() {
            true => Comparable::new(Vec::new(), currency.or(commonest))?,
            false => catalogue.in_currency(currency, &mut on_note)?,
        };
        for (currency, offers) in posted {
            if *currency == courses.currency {
                courses.offers.extend(offers);
            } else {
                let currency = String::from(currency.clone());
                on_note(&format!(
                    "posted courses in {currency} ({}) were left out; choose that currency to use them",
                    offers.len()
                ));
            }
        }
        Ok(courses)
    }
}

enum Named {
    Job(Box<Noted>),
    Skill(Need),
}

/// The usual role for a job title, or else the need for a skill. Names mean what they mean in the exports.
fn named(
    name: &str,
    level: Level,
    maps: &[Mapped],
    settled: &[SettledName],
    vocabulary: &Vocabulary,
) -> Result<Named, Error> {
    let key = name_key(name);
    let groups = || maps.iter().flat_map(|map| &map.census.groups);
    // A title may mean different work in each department.
    let titled = groups().filter(|group| name_key(&group.title) == key);
    let largest =
        titled.max_by_key(|group| (group.job.as_ref().is_some_and(SkillId::is_occupation), group.people));
    if let Some(job) = largest.and_then(|group| group.job.as_ref()) {
        let title = if job.is_occupation() { vocabulary.label(job) } else { name };
        return Ok(Named::Job(Box::new(titled_role(title, vocabulary)?)));
    }
    let settled = settled.iter().filter(|one| one.kind == NameKind::Skill && name_key(&one.name) == key);
    let settled = settled
        .filter_map(|one| if let Sense::Concept(id) = &one.means { Some(id.clone()) } else { None })
        .next_back();
    let own = || own_id(name).filter(|id| groups().any(|group| group.skills.0.contains_key(id)));
    let job =
        job_titles::occupation(name, vocabulary).filter(|_| naming::sure_skill(name, vocabulary).is_none());
    let title = job.as_ref().map_or(name, |job| vocabulary.label(job));
    match (settled.or_else(own), titled_role(title, vocabulary)) {
        (None, Ok(noted)) if !noted.is_guess => Ok(Named::Job(Box::new(noted))),
        (skill, role) => match skill.or_else(|| naming::sure_skill(name, vocabulary)) {
            Some(skill) => {
                let level = if has_levels(&skill) { level } else { Level::MIN };
                Ok(Named::Skill(
                    Need::new(skill.clone(), Vec::new(), level, Tier::Claimed)
                        .unwrap_or_else(|_| Need::of(skill)),
                ))
            }
            None => Ok(Named::Job(Box::new(role?))),
        },
    }
}

#[knackmesh_macros::boxed]
impl Workforce<'_> {
    /// The names whose meaning the owner has settled. Maps can be built before a home is set up.
    pub async fn settled_names(&self) -> Result<Vec<SettledName>, Error> {
        if self.client.home().is_ok_and(|home| !home.dir().exists()) {
            return Ok(Vec::new());
        }
        self.client.call(ListSettledNames {}).await
    }

    /// Forgets some names and remembers others. Returns all.
    pub async fn settle(
        &self,
        names: Vec<SettledName>,
        forget: Vec<String>,
    ) -> Result<Vec<SettledName>, Error> {
        if names.is_empty() && forget.is_empty() {
            return self.settled_names().await;
        }
        self.client.call(SettleNames { names, forget }).await
    }
}
