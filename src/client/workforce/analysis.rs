//! One organisation, or two side by side: what they have, what the work lacks, and the training plan.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_node::workforce::tally::Tally;
use knackmesh_protocol::{
    role::Cost,
    skill::{Level, SkillId},
    text::shown,
    titles,
    vocabulary::Vocabulary,
};
use schemars::JsonSchema;
use serde::Serialize;

use super::{
    census::{Census, Side, Source, label, own_id},
    chart,
    maps::{SkillRow, csv},
    questions::NameQuestion,
    shortfall::{self, JobRow, Shortfall, UsualHolders, Want, in_words},
    training::{self, Booking, Optimality},
    unsettled::{TitleProgress, Unsettled},
    usual_skills::{Merger, UsualSkills},
};
use crate::{api::schemas, jobs::Offered, readers::catalogue::drafts::Omissions, taxonomies::job_titles};

/// Shares of a staff are counted in millionths.
pub(super) const WHOLE: u64 = 1_000_000;
/// The overlap with a known title from which a job is compared by its reading.
const LIKE_TITLE: u32 = 700;

/// The worth, in thousandths, from which one occupation counts as another.
const RELATED: u32 = 500;

const USUAL: &str = "usual for the occupation";

/// What `knack workforce whatif` reports.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[schemars(rename = "WorkforceAnalysis")]
pub struct Analysis {
    #[doc(hidden)]
    pub first: Side,
    #[doc(hidden)]
    pub second: Option<Side>,
    /// Skills count from this level on.
    #[schemars(with = "schemas::Level")]
    pub level: Level,
    /// How alike two staffs are, by the share of each that has each skill; null where nothing can be compared.
    pub overlap_percent: Option<u64>,
    /// Whether job titles were compared, because a map has no skills.
    pub is_overlap_of_jobs: bool,
    /// Of consented maps, the occupations of `jobs` follow.
    pub skills: Vec<SkillRow>,
    /// The people in each occupation.
    pub jobs: Vec<SkillRow>,
    /// Whether `roles` are the jobs that were asked for. Otherwise they are the present jobs, with the skills that at least half
    /// of their holders have in one of the organisations.
    pub is_planned: bool,
    #[doc(hidden)]
    pub roles: Vec<JobRow>,
    #[doc(hidden)]
    pub lacking: Vec<Shortfall>,
    /// The training plan.
    #[doc(hidden)]
    pub courses: Vec<Booking>,
    /// Its total; null without a catalogue or a posted course.
    #[schemars(with = "Option<schemas::Cost>")]
    pub cost: Option<Cost>,
    /// Whether a cheaper plan can exist.
    #[doc(hidden)]
    pub optimality: Optimality,
    /// What is lacking, and no course teaches.
    pub unoffered: Vec<String>,
    /// The comparison by the skills that are usual for each occupation; null unless one of two maps has only job titles.
    #[doc(hidden)]
    pub usual: Option<UsualSkills>,
    /// For each map with job titles, how many people have an occupation and how many are unsettled.
    #[doc(hidden)]
    pub titles: Vec<TitleProgress>,
    /// The largest questions about unsettled names.
    #[doc(hidden)]
    pub questions: Vec<NameQuestion>,
}

impl Analysis {
    /// The offers are all in the currency of `nothing`.
    pub(super) fn new(
        (first, second): (&Census, Option<&Census>),
        unsettled: &[Unsettled<'_>],
        level: Level,
        wants: &[Want],
        (offers, omissions): (&[Offered], &Omissions),
        nothing: Cost,
        vocabulary: &Vocabulary,
    ) -> Analysis {
        let maps: Vec<&Census> = std::iter::once(first).chain(second).collect();
        let mut skills = side_by_side(&maps, |map| map.skills(vocabulary), level, vocabulary);
        let jobs = side_by_side(&maps, Census::jobs, level, vocabulary);
        let alike =
            if second.is_some() { by_occupation(&jobs, &twins(&maps), vocabulary) } else { Vec::new() };
        let overlap = |rows| overlap(rows, [&first.side, &second?.side], vocabulary);
        let (of_skills, of_jobs) = (overlap(&skills), overlap(&alike));
        if maps.iter().all(|map| map.side.source == Source::Consent) {
            skills.extend_from_slice(&jobs);
        }
        let mut findings = match wants {
            [] => shortfall::usual(&maps, level, vocabulary),
            wants => {
                wants.iter().map(|want| shortfall::planned(want, &maps, unsettled, vocabulary)).collect()
            }
        };
        let merger = second.and_then(|second| Merger::of([first, second], vocabulary));
        if let Some(merger) = merger.as_ref().filter(|_| wants.is_empty()) {
            findings.extend(merger.gaps(offers, unsettled));
        }
        let (courses, optimality) = training::plan(&mut findings, offers, omissions, &maps, vocabulary);
        let amount = courses.iter().map(|booking| booking.cost.amount).fold(0, u64::saturating_add);
        let (mut seen, mut unoffered) = (BTreeSet::new(), Vec::new());
        let open = findings.iter_mut().flat_map(|finding| &mut finding.open);
        for (need, row) in open.filter(|(_, row)| row.uncovered > 0 && !offers.is_empty()) {
            let gains = offers.iter().flat_map(|one| one.offer.gains().iter().map(move |gain| (gain, one)));
            let nearest = gains
                .filter(|(gain, _)| need.any_of().contains(&gain.skill))
                .max_by_key(|(gain, _)| gain.level);
            let lower = nearest.filter(|(gain, _)| gain.level < need.level()).map(
                |(gain, Offered { offer, group, .. })| {
                    format!(
                        " ({} reaches level {}, at {} a {})",
                        shown(offer.title()),
                        gain.level,
                        offer.cost(),
                        if group.is_some() { "group" } else { "place" }
                    )
                },
            );
            let unfit = || row.passed_over.first().map(|course| format!(" ({})", course.words()));
            let name = if row.is_usual { row.need.clone() } else { in_words(need, &maps, vocabulary) };
            row.remark = lower.or_else(unfit).unwrap_or_default();
            if seen.insert(need.clone()) {
                unoffered.push(name + &row.remark);
            }
        }
        Analysis {
            first: first.side.clone(),
            second: second.map(|map| map.side.clone()),
            level,
            overlap_percent: of_skills.or(of_jobs),
            is_overlap_of_jobs: of_skills.is_none() && of_jobs.is_some(),
            is_planned: !wants.is_empty(),
            unoffered,
            roles: findings.iter().map(|finding| finding.job.clone()).collect(),
            lacking: findings.iter().flat_map(|finding| &finding.open).map(|(_, row)| row.clone()).collect(),
            cost: (!offers.is_empty()).then_some(Cost { amount, ..nothing }),
            usual: merger.as_ref().map(Merger::skills),
            titles: Vec::new(),
            questions: Vec::new(),
            courses,
            optimality,
            skills,
            jobs,
        }
    }

    #[doc(hidden)]
    pub fn sides(&self) -> Vec<&Side> {
        std::iter::once(&self.first).chain(&self.second).collect()
    }

    /// Whether some job is measured against the stated skills of its own holders.
    #[doc(hidden)]
    pub fn has_stated_norms(&self) -> bool {
        !self.is_planned && (self.lacking.is_empty() || self.lacking.iter().any(|row| !row.is_usual))
    }

    /// The shortfalls of which some of the staff get no place.
    #[doc(hidden)]
    pub fn uncovered(&self) -> Vec<&Shortfall> {
        self.lacking.iter().filter(|row| row.uncovered > 0).collect()
    }

    /// Of the skills that the staff lacks, how many the plan covers for everybody, and how many there are.
    #[doc(hidden)]
    pub fn coverage(&self) -> (usize, usize) {
        let skills = |people: fn(&Shortfall) -> u32| {
            BTreeSet::from_iter(self.lacking.iter().filter(|row| people(row) > 0).map(|row| &row.need)).len()
        };
        let all = skills(|row| row.trained + row.uncovered);
        (all - skills(|row| row.uncovered), all)
    }

    /// `skills` without the occupations.
    #[doc(hidden)]
    pub fn only_skills(&self) -> &[SkillRow] {
        &self.skills[..self.skills.partition_point(|row| !row.skill.is_occupation())]
    }

    /// The skills that most people have, or the jobs where no skill is recorded.
    pub fn svg(&self) -> String {
        let legend: Vec<String> = self
            .sides()
            .iter()
            .map(|side| format!("{}: {}", side.source.words(), side.organisation))
            .collect();
        chart::bars(if self.skills.is_empty() { &self.jobs } else { &self.skills }, &legend, self.level)
    }

    /// The skills as a table for spreadsheets.
    pub fn csv(&self) -> String {
        let sources = [Some(&self.first), self.second.as_ref()]
            .map(|side| side.map_or("", |side| side.source.words()).to_owned());
        let row = |row: &SkillRow| [row.cells(), sources.to_vec()].concat();
        let columns = ["skill", "uri", "first_at_least", "second_at_least", "first_source", "second_source"];
        let usual = self.usual.iter().flat_map(|usual| &usual.skills);
        let usual = usual.map(|one| [one.row.cells(), vec![USUAL.to_owned(); 2]].concat());
        csv(&columns, self.only_skills().iter().chain(&self.jobs).map(row).chain(usual))
    }

    /// The training plan as a table: the courses, then what none of them teaches, then the hires.
    pub fn plan_csv(&self) -> String {
        let mut sources: Vec<&str> = self.sides().iter().map(|side| side.source.words()).collect();
        sources.dedup();
        let source = sources.join("; ");
        let holders = |row: &Shortfall| row.usual_for.as_ref().map(UsualHolders::words);
        let basis = |is_usual: bool| if is_usual { USUAL } else { "" };
        let amount = |cost: &Cost| match cost.amount {
            0 => format!("0 {}", cost.currency.as_str()),
            _ => cost.to_string(),
        };
        let booked = self.courses.iter().map(|booking| {
            let taught = self.lacking.iter().filter(|row| row.courses.contains(&booking.title));
            let is_usual = taught.clone().any(|row| row.is_usual);
            let usual_for: BTreeSet<String> = taught.clone().filter_map(holders).collect();
            let taught: BTreeSet<&str> = taught.map(|row| row.need.as_str()).collect();
            let field = booking.doubt.as_ref().map(|word| format!("may be for another field ({word})"));
            let level = booking.level_doubt.as_ref().map(|word| format!("may not reach the level ({word})"));
            let number = |count: Option<u32>| count.map(|count| count.to_string()).unwrap_or_default();
            vec![
                booking.title.clone(),
                booking.provider.clone().unwrap_or_default(),
                booking.roles.join("; "),
                Vec::from_iter(taught).join("; "),
                booking.places.to_string(),
                amount(&booking.price),
                amount(&booking.cost),
                source.clone(),
                booking.places_at_least.to_string(),
                basis(is_usual).to_owned(),
                Vec::from_iter(usual_for).join("; "),
                Vec::from_iter(field.into_iter().chain(level)).join("; "),
                number(booking.groups),
                number(booking.group_size),
                self.optimality.words().to_owned(),
            ]
        });
        // The columns up to `usual_for`; the others are those of courses.
        let unbooked =
            |cells: [&str; 11]| Vec::from_iter(cells.into_iter().chain([""; 4]).map(str::to_owned));
        let untaught = self.uncovered().into_iter().map(|row| {
            let (people, usual_for) = (row.uncovered.to_string(), holders(row).unwrap_or_default());
            let least = row.uncovered.saturating_sub(row.lacking - row.lacking_at_least).to_string();
            let basis = basis(row.is_usual);
            unbooked([
                "no course",
                "",
                &row.role,
                &row.need,
                &people,
                "",
                "",
                &source,
                &least,
                basis,
                &usual_for,
            ])
        });
        let hires = self.roles.iter().filter(|job| job.hires > 0).map(|job| {
            let people = job.hires.to_string();
            unbooked(["new hires", "", &job.role, "", &people, "", "", &source, &people, "", ""])
        });
        csv(
            &[
                "course",
                "provider",
                "for",
                "skills",
                "people",
                "price",
                "cost",
                "source",
                "people_at_least",
                "basis",
                "usual_for",
                "doubt",
                "groups",
                "group_size",
                "plan",
            ],
            booked.chain(untaught).chain(hires),
        )
    }
}

fn side_by_side(
    maps: &[&Census],
    tally: impl Fn(&Census) -> Tally,
    level: Level,
    vocabulary: &Vocabulary,
) -> Vec<SkillRow> {
    let tallies: Vec<Tally> = maps.iter().map(|map| tally(map)).collect();
    let ids: BTreeSet<&SkillId> = tallies.iter().flat_map(|tally| tally.0.keys()).collect();
    let row = |id: &SkillId| {
        let [first, second] = [0, 1].map(|at| tallies.get(at).map_or(0, |tally| tally.have(id, level)));
        (first.max(second) > 0).then(|| SkillRow {
            skill: id.clone(),
            label: label(id, maps, vocabulary),
            first,
            second,
        })
    };
    let mut rows: Vec<SkillRow> = ids.into_iter().filter_map(row).collect();
    rows.sort_by_cached_key(|row| {
        (std::cmp::Reverse(row.first.saturating_add(row.second)), row.label.clone())
    });
    rows
}

/// Pairs of occupations of which each is the other reading of a title of the other.
fn twins(maps: &[&Census]) -> BTreeSet<(SkillId, SkillId)> {
    let titled =
        maps.iter().flat_map(|map| &map.groups).filter_map(|group| Some((&group.title, group.occupation()?)));
    let other = |(title, job): (&String, &SkillId)| {
        let readings = titles::read(&job_titles::plain(title), None).occupations;
        Some((job.clone(), readings.into_iter().map(|(id, _)| id).find(|id| id != job)?))
    };
    let pairs: BTreeSet<_> = BTreeSet::from_iter(titled).into_iter().filter_map(other).collect();
    pairs.iter().filter(|(a, b)| pairs.contains(&(b.clone(), a.clone()))).cloned().collect()
}

/// Jobs by their occupations. One that is related to a larger one is the same job. An unsettled title has
/// its likeliest reading, so that a grade makes no other job.
fn by_occupation(
    jobs: &[SkillRow],
    twins: &BTreeSet<(SkillId, SkillId)>,
    vocabulary: &Vocabulary,
) -> Vec<SkillRow> {
    let (mut merged, mut places) = (Vec::<SkillRow>::new(), BTreeMap::<SkillId, usize>::new());
    for job in jobs {
        let likeliest = || {
            let plain = job_titles::plain(&job.label);
            let read = Some(titles::read(&plain, None)).filter(|read| read.overlap >= LIKE_TITLE);
            read.and_then(|read| Some(read.occupations.into_iter().next()?.0)).or_else(|| own_id(&plain))
        };
        let id = (!job.skill.is_occupation()).then(likeliest).flatten().unwrap_or_else(|| job.skill.clone());
        let stands_in = |a: &SkillId, b: &SkillId| {
            twins.contains(&(a.clone(), b.clone()))
                || vocabulary.counts_for(a, b).is_some_and(|relation| relation.factor >= RELATED)
        };
        let related = || {
            let mut larger = merged.iter().take_while(|_| id.is_occupation());
            larger.position(|row| stands_in(&id, &row.skill) || stands_in(&row.skill, &id))
        };
        let at = places.get(&id).copied().or_else(related).unwrap_or(merged.len());
        if at == merged.len() {
            merged.push(SkillRow { skill: id.clone(), first: 0, second: 0, label: job.label.clone() });
        }
        places.insert(id, at);
        let row = &mut merged[at];
        (row.first, row.second) =
            (row.first.saturating_add(job.first), row.second.saturating_add(job.second));
    }
    merged
}

/// The weighted Jaccard similarity of the shares of staff, in percent. Skills so rare that the smaller or coarser map could not
/// have shown them are left out. `None` if a side has nothing.
fn overlap(rows: &[SkillRow], sides: [&Side; 2], vocabulary: &Vocabulary) -> Option<u64> {
    let share = |count: u32, side: &Side| WHOLE * u64::from(count) / u64::from(side.people.max(1));
    let visible = share(sides[0].k, sides[0]).max(share(sides[1].k, sides[1]));
    let (mut common, mut either) = (0_u64, 0_u64);
    for row in rows {
        let (a, b, weight) =
            (share(row.first, sides[0]), share(row.second, sides[1]), u64::from(vocabulary.idf(&row.skill)));
        if a.max(b) >= visible {
            common += weight * a.min(b);
            either += weight * a.max(b);
        }
    }
    let has_both = rows.iter().any(|row| row.first > 0) && rows.iter().any(|row| row.second > 0);
    has_both.then(|| 100 * common / either.max(1))
}
