//! Maps of organisations as files and tables, and two of them side by side.

use knackmesh_protocol::{
    growth::{By, Need, has_levels, path, requirements},
    key::Did,
    limits::MAP_BYTES_MAX,
    role::Cost,
    signed::Signed,
    skill::{Level, SkillId},
    text::shown,
    time::Timestamp,
    vocabulary::{Kind, Vocabulary, licence},
    wire,
    workforce::{Common, Map, Row, overlap, shortages},
};
use serde::Serialize;

use crate::{
    api::{Exit, Refusal, rfc3339},
    client::jobs::offers::{Offered, courses_of},
};

/// What a map says, with names.
#[derive(Clone, Debug, Serialize)]
pub struct MapReport {
    /// Whose staff was counted.
    pub organisation: Did,
    /// By whom.
    pub surveyor: Did,
    /// Every number is a multiple of this.
    pub k: u32,
    /// How many people were counted, at least.
    pub people: u32,
    /// When.
    #[serde(with = "rfc3339")]
    pub issued: Timestamp,
    /// What they can do, what most can first.
    pub rows: Vec<MapRow>,
}

/// How many can do something, at least.
#[derive(Clone, Debug, Serialize)]
pub struct MapRow {
    /// The skill.
    pub skill: SkillId,
    /// What it is called.
    pub label: String,
    /// Whether it stands for many.
    pub group: bool,
    /// At this level, or above.
    pub level: Level,
    /// How many.
    pub people: u32,
}

/// The map that a text in hexadecimal digits encodes, as nodes hand it out.
///
/// # Errors
/// [`Refusal`] when it is none.
pub fn map_of(digits: &str) -> Result<Signed<Map>, Refusal> {
    let bytes = wire::unhex(digits).unwrap_or_default();
    Signed::decode(&bytes).map_err(|e| Refusal::new(Exit::Failed, e.to_string(), "report this"))
}

/// The map in the bytes of a file that is called so.
///
/// # Errors
/// [`Refusal`] when the file is no map, or was changed.
pub fn map_in(bytes: &[u8], name: &str) -> Result<Signed<Map>, Refusal> {
    let found = if bytes.len() <= MAP_BYTES_MAX + 128 { Signed::decode(bytes).ok() } else { None };
    found.ok_or_else(|| {
        let message = format!("{} is not a signed map, or was changed", shown(name));
        Refusal::new(Exit::NotVerified, message, "ask the surveyor for what `knack workforce export` wrote")
    })
}

fn is_group(skill: &SkillId, vocabulary: &Vocabulary) -> bool {
    vocabulary.get(skill).is_some_and(|known| known.kind == Kind::Group)
}

impl MapReport {
    /// A map with the names of skills.
    pub fn new(map: &Map, vocabulary: &Vocabulary) -> Self {
        let row = |row: &Row| MapRow {
            label: vocabulary.label(&row.skill).to_owned(),
            group: is_group(&row.skill, vocabulary),
            skill: row.skill.clone(),
            level: row.level,
            people: row.people,
        };
        let mut rows: Vec<MapRow> = map.rows().iter().map(row).collect();
        rows.sort_by(|a, b| {
            (a.group, std::cmp::Reverse(a.people), &a.label, a.level).cmp(&(
                b.group,
                std::cmp::Reverse(b.people),
                &b.label,
                b.level,
            ))
        });
        MapReport {
            organisation: map.organisation().clone(),
            surveyor: map.surveyor().did(),
            k: map.k(),
            people: map.people(),
            issued: map.issued(),
            rows,
        }
    }

    /// As a table for spreadsheets.
    pub fn csv(&self) -> String {
        let row = |row: &MapRow| {
            vec![row.label.clone(), row.skill.to_string(), row.level.to_string(), row.people.to_string()]
        };
        csv(&["skill", "uri", "level", "people_at_least"], self.rows.iter().map(row))
    }
}

/// Two organisations side by side.
#[derive(Clone, Debug, Serialize)]
pub struct WhatIfReport {
    /// The first.
    pub first: Staff,
    /// The second.
    pub second: Staff,
    /// From which level on skills are compared.
    pub level: Level,
    /// How much they have in common, in hundredths of what either has.
    pub overlap_percent: u64,
    /// Each skill that one of them has.
    pub skills: Vec<SkillRow>,
    /// Places for which there are too few people in both together.
    pub lacking: Vec<LackingRow>,
    /// What would teach it; nothing where no offers were named.
    pub courses: Vec<CourseRow>,
    /// What that costs, for all places.
    pub cost: Option<Cost>,
    /// Needs that no offer leads to.
    pub unoffered: Vec<String>,
}

/// An organisation.
#[derive(Clone, Debug, Serialize)]
pub struct Staff {
    /// Which.
    pub organisation: Did,
    /// How many people were counted, at least.
    pub people: u32,
    /// Every number of it is a multiple of this.
    pub k: u32,
    /// When.
    #[serde(with = "rfc3339")]
    pub issued: Timestamp,
}

/// A skill in both.
#[derive(Clone, Debug, Serialize)]
pub struct SkillRow {
    /// The skill.
    pub skill: SkillId,
    /// What it is called.
    pub label: String,
    /// How many have it in the first, at least.
    pub first: u32,
    /// How many in the second.
    pub second: u32,
}

/// Places that cannot be filled.
#[derive(Clone, Debug, Serialize)]
pub struct LackingRow {
    /// For which work.
    pub role: String,
    /// What it needs.
    pub need: String,
    /// How many people it takes.
    pub wanted: u32,
    /// How many have it, at least.
    pub had: u32,
    /// How many are lacking, at most.
    pub lacking: u32,
}

/// A course, and how many people have to take it.
#[derive(Clone, Debug, Serialize)]
pub struct CourseRow {
    /// What it is called.
    pub title: String,
    /// Who offers it.
    pub provider: Option<String>,
    /// How many places.
    pub places: u32,
    /// What all of them cost.
    pub cost: Cost,
    /// How many days it takes.
    pub days: u32,
}

/// Work that is planned: what it is called, what it needs, and how many people it takes.
pub type Planned = (String, Vec<Need>, u32);

impl WhatIfReport {
    /// Compares two maps, and both together with what is planned. Offers are all in the currency of `nothing`.
    pub fn new(
        maps: [&Map; 2],
        level: Level,
        planned: &[Planned],
        offers: &[Offered],
        nothing: Cost,
        vocabulary: &Vocabulary,
    ) -> Self {
        let weight = |skill: &SkillId| vocabulary.idf(skill);
        let common = overlap(maps, level, weight, |skill| !is_group(skill, vocabulary));
        let staff = |map: &Map| Staff {
            organisation: map.organisation().clone(),
            people: map.people(),
            k: map.k(),
            issued: map.issued(),
        };
        let row = |row: Common| SkillRow {
            label: vocabulary.label(&row.skill).to_owned(),
            skill: row.skill,
            first: row.first,
            second: row.second,
        };
        let mut skills: Vec<SkillRow> = common.rows.into_iter().map(row).collect();
        skills.sort_by(|a, b| {
            (b.first + b.second).cmp(&(a.first + a.second)).then_with(|| a.label.cmp(&b.label))
        });
        let (mut lacking, mut needs) = (Vec::new(), Vec::<(Need, u32)>::new());
        for (role, must, people) in planned {
            let wanted: Vec<(Need, u32)> =
                requirements(must).into_iter().map(|need| (need, *people)).collect();
            for mut short in shortages(&maps, &wanted) {
                let mut need = in_words(&short.need, vocabulary);
                let substitute = commonest_substitute(maps, &short.need, vocabulary);
                if let Some((had, skill, reason)) = substitute.filter(|(had, ..)| *had > short.had) {
                    need = format!("{need} (through {}: {reason})", vocabulary.label(&skill));
                    (short.had, short.lacking) = (had, people.saturating_sub(had));
                }
                lacking.push(LackingRow {
                    role: role.clone(),
                    need,
                    wanted: *people,
                    had: short.had,
                    lacking: short.lacking,
                });
                match needs.iter_mut().find(|(need, _)| *need == short.need) {
                    Some((_, count)) => *count = short.lacking.max(*count),
                    None if short.lacking == 0 => {}
                    None => needs.push((short.need, short.lacking)),
                }
            }
        }
        let mut report = WhatIfReport {
            first: staff(maps[0]),
            second: staff(maps[1]),
            level,
            overlap_percent: common.share / 10,
            skills,
            lacking,
            courses: Vec::new(),
            cost: None,
            unoffered: Vec::new(),
        };
        if !offers.is_empty() {
            report.invest(&needs, offers, nothing, vocabulary);
        }
        report
    }

    /// The cheapest courses after which nothing is lacking, each for as many people as lack what it leads to.
    fn invest(&mut self, needs: &[(Need, u32)], offers: &[Offered], nothing: Cost, vocabulary: &Vocabulary) {
        let courses = courses_of(offers, vocabulary);
        let open: Vec<Need> = needs.iter().map(|(need, _)| need.clone()).collect();
        let found = path(&open, &[], &courses, By::Cost);
        // A course is for those who lack what it gives, or what a later one gives that asks for it.
        let mut places = vec![0; courses.len()];
        for (step, at) in found.order.iter().enumerate().rev() {
            let gives = |need: &Need| {
                courses[*at]
                    .gains
                    .iter()
                    .any(|gain| need.any_of().contains(&gain.skill) && gain.level >= need.level())
            };
            let own = needs.iter().filter(|(need, _)| gives(need)).map(|(_, count)| *count);
            let later =
                found.order[step + 1..].iter().filter(|later| courses[**later].needs.iter().any(gives));
            places[*at] = own.chain(later.map(|later| places[*later])).max().unwrap_or_default();
        }
        let row = |at: &usize| {
            let Offered { provider, offer } = &offers[*at];
            let amount = offer.cost().amount.saturating_mul(u64::from(places[*at]));
            CourseRow {
                title: offer.title().to_owned(),
                provider: provider.clone(),
                places: places[*at],
                cost: Cost { amount, ..offer.cost().clone() },
                days: offer.days(),
            }
        };
        self.courses = found.order.iter().map(row).collect();
        self.cost = Some(Cost { amount: self.courses.iter().map(|row| row.cost.amount).sum(), ..nothing });
        self.unoffered = found.unoffered.iter().map(|need| in_words(need, vocabulary)).collect();
    }

    /// The skills as a table for spreadsheets.
    pub fn csv(&self) -> String {
        let row = |row: &SkillRow| {
            vec![row.label.clone(), row.skill.to_string(), row.first.to_string(), row.second.to_string()]
        };
        csv(&["skill", "uri", "first_at_least", "second_at_least"], self.skills.iter().map(row))
    }

    /// The skills that most people have, as a drawing: a bar for each organisation.
    pub fn svg(&self) -> String {
        /// Skills that are drawn.
        const DRAWN: usize = 24;
        const LINE: u32 = 26;
        const LEFT: u32 = 300;
        const WIDTH: u32 = 420;
        let rows: Vec<&SkillRow> = self.skills.iter().take(DRAWN).collect();
        let most = rows.iter().map(|row| row.first.max(row.second)).max().unwrap_or(1).max(1);
        let height = 70 + LINE * u32::try_from(rows.len()).unwrap_or(0);
        let mut svg = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\" viewBox=\"0 0 800 {height}\" font-family=\"sans-serif\" \
             font-size=\"12\">\n<title>People who can do something at level {} or above, at least</title>\n\
             <rect width=\"800\" height=\"{height}\" fill=\"#ffffff\"/>\n",
            self.level
        );
        let mut text = |x: u32, y: u32, anchor: &str, text: &str| {
            let text = escaped(text);
            svg.push_str(&format!("<text x=\"{x}\" y=\"{y}\" text-anchor=\"{anchor}\">{text}</text>\n"));
        };
        text(LEFT + 16, 22, "start", self.first.organisation.as_str());
        text(LEFT + 16, 40, "start", self.second.organisation.as_str());
        for (at, row) in (0..).zip(&rows) {
            let y = 60 + LINE * at;
            let label: String = row.label.chars().take(46).collect();
            text(LEFT - 8, y + 14, "end", &label);
            for (count, y) in [(row.first, y + 8), (row.second, y + 20)] {
                text(LEFT + 4 + count * WIDTH / most, y + 1, "start", &count.to_string());
            }
        }
        let mut bar = |x: u32, y: u32, width: u32, colour: &str| {
            svg.push_str(&format!(
                "<rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"9\" fill=\"{colour}\"/>\n"
            ));
        };
        const COLOURS: [&str; 2] = ["#1f6f8b", "#e0902f"];
        bar(LEFT, 14, 10, COLOURS[0]);
        bar(LEFT, 32, 10, COLOURS[1]);
        for (at, row) in (0..).zip(&rows) {
            let y = 60 + LINE * at;
            bar(LEFT, y, row.first * WIDTH / most, COLOURS[0]);
            bar(LEFT, y + 12, row.second * WIDTH / most, COLOURS[1]);
        }
        svg.push_str("</svg>\n");
        svg
    }
}

/// The substitute for a need that most people have: how many, which, and why it counts. The counts of several skills cannot be
/// added, since they may be of the same people.
fn commonest_substitute(
    maps: [&Map; 2],
    need: &Need,
    vocabulary: &Vocabulary,
) -> Option<(u32, SkillId, &'static str)> {
    let related = need.any_of().iter().flat_map(|skill| vocabulary.counting_for(skill));
    let related = related
        .filter(|(_, relation)| relation.is_substitute())
        .map(|(skill, relation)| (skill, relation.reason));
    let including = need.any_of().iter().flat_map(licence::accepted_for).map(|id| (id, "includes it"));
    let together =
        |skill: &SkillId| maps.iter().map(|map| map.have(skill, need.level())).fold(0, u32::saturating_add);
    related.chain(including).map(|(skill, reason)| (together(&skill), skill, reason)).max()
}

fn in_words(need: &Need, vocabulary: &Vocabulary) -> String {
    let names: Vec<&str> = need.any_of().iter().map(|skill| vocabulary.label(skill)).collect();
    let names = names.join(" or ");
    if has_levels(need.skill()) { format!("{names} {}", need.level()) } else { names }
}

fn escaped(text: &str) -> String {
    let text = shown(text);
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

/// A table. What a spreadsheet would reckon with stays text.
fn csv<const N: usize>(columns: &[&str; N], rows: impl Iterator<Item = Vec<String>>) -> String {
    let safe = |cell: String| match cell.starts_with(['=', '+', '-', '@', '\t', '\r']) {
        true => format!("'{cell}"),
        false => cell,
    };
    let mut writer = csv::Writer::from_writer(Vec::new());
    // Writing to memory does not fail.
    let _ = writer.write_record(columns);
    for row in rows {
        let _ = writer.write_record(row.into_iter().map(safe));
    }
    String::from_utf8(writer.into_inner().unwrap_or_default()).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use knackmesh_protocol::{key::SecretKey, role::Offer, workforce::Counted};

    use super::*;

    fn map(seed: u8, rows: &[(&str, u8, u32)], vocabulary: &Vocabulary) -> Map {
        let row = |(name, level, people): &(&str, u8, u32)| Row {
            skill: crate::node::skill_named(name, vocabulary).unwrap(),
            level: (*level).try_into().unwrap(),
            people: *people,
        };
        let counted = Counted { people: 50, rows: rows.iter().map(row).collect() };
        let key = SecretKey::from_seed([seed; 32]).public();
        Map::new(key, key.did(), 5, counted, Timestamp::from_unix_ms(0)).unwrap()
    }

    #[test]
    fn staff_with_a_related_skill_count_once() {
        let vocabulary = Vocabulary::standard();
        let first = map(1, &[("PostgreSQL", 3, 10), ("MySQL", 3, 5)], &vocabulary);
        let second = map(2, &[("SQL", 3, 5)], &vocabulary);
        let sql = crate::client::jobs::roles::NeedLine::named("SQL", Level::MIN, &vocabulary).unwrap();
        let planned = [("Analyst".to_owned(), vec![sql.need(&vocabulary).unwrap()], 20)];
        let nothing = Cost { amount: 0, currency: "EUR".parse().unwrap() };
        let report = WhatIfReport::new([&first, &second], Level::MIN, &planned, &[], nothing, &vocabulary);
        let row = &report.lacking[0];
        assert_eq!(
            (row.need.as_str(), row.had, row.lacking),
            ("SQL 1 (through PostgreSQL: a tool for it)", 10, 10)
        );
    }

    #[test]
    fn what_is_lacking_is_taught_to_as_many_as_lack_it() {
        let vocabulary = Vocabulary::sample();
        let first = map(1, &[("rust", 3, 5), ("kubernetes", 3, 10)], &vocabulary);
        let second = map(2, &[("rust", 4, 10)], &vocabulary);
        let need = |name: &str| {
            crate::client::jobs::inputs::need(
                name,
                &[],
                3.try_into().unwrap(),
                knackmesh_protocol::skill::Tier::Claimed,
                &vocabulary,
            )
            .unwrap()
        };
        let planned = [("Engineer".to_owned(), vec![need("rust"), need("kubernetes"), need("nomad")], 12)];
        let offer = |title: &str, gains: &str, needs: &str, cost: u64| -> Offered {
            let id = |name: &str| crate::node::skill_named(name, &vocabulary).unwrap();
            let needs: Vec<_> = needs
                .split_whitespace()
                .map(|name| serde_json::json!({"any_of": [id(name)], "level": 3, "tier": "claimed"}))
                .collect();
            let offer = serde_json::json!({
                "title": title, "gains": [{"skill": id(gains), "level": 3}], "needs": needs,
                "cost": {"amount": cost, "currency": "EUR"}, "days": 1, "terms": {},
            });
            Offered { provider: None, offer: serde_json::from_value::<Offer>(offer).unwrap() }
        };
        let offers = [offer("Nomad", "nomad", "java", 100), offer("Java", "java", "", 10)];
        let nothing = Cost { amount: 0, currency: "EUR".parse().unwrap() };
        let report = WhatIfReport::new(
            [&first, &second],
            3.try_into().unwrap(),
            &planned,
            &offers,
            nothing,
            &vocabulary,
        );
        let lacking: Vec<_> = report.lacking.iter().map(|row| (row.had, row.lacking)).collect();
        assert_eq!(lacking, [(10, 2), (0, 12)], "rust is there 15 times: {report:#?}");
        let courses: Vec<_> = report.courses.iter().map(|row| (row.title.as_str(), row.places)).collect();
        assert_eq!(courses, [("Java", 12), ("Nomad", 12)]);
        assert_eq!(report.cost.as_ref().map(|cost| cost.amount), Some(12 * 110));
        assert_eq!(report.unoffered.len(), 1, "nobody teaches Kubernetes");
        assert!(report.svg().ends_with("</svg>\n") && report.csv().contains("Rust,"));
    }

    #[test]
    fn a_cell_that_a_spreadsheet_would_reckon_with_stays_text() {
        let rows = ["=1+1", "a,b", "\"q\""].map(|cell| vec![cell.to_owned()]);
        assert_eq!(csv(&["x"], rows.into_iter()), "x\n'=1+1\n\"a,b\"\n\"\"\"q\"\"\"\n");
        assert_eq!(escaped("<b>&\""), "&lt;b&gt;&amp;&quot;");
    }
}
