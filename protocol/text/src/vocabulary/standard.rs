//! The taxonomy that comes with the program: all of ESCO in English, O*NET's technologies, occupations.
//!
//! `assets/README.md` says what the two files hold. The skills of ESCO stand in the order of `names.tsv`, which the
//! reader of texts numbers them by; further concepts follow in the order of `taxonomy.tsv`.

use std::sync::{Arc, LazyLock};

use super::{Framework, Kind, Names, Occupation, Skill, precomputed, table::Table};
use crate::{asset, id::Id, skill::SkillId};

pub(crate) fn names_file() -> &'static [u8] {
    asset!("assets/names.tsv.gz", knackmesh_assets::NAMES)
}

fn taxonomy_file() -> &'static [u8] {
    asset!("assets/taxonomy.tsv.gz", knackmesh_assets::TAXONOMY)
}

/// The hash of both files. It is stated, since a browser gets them in another compression.
pub(super) fn digest() -> Id {
    "78ebffe2a4cd25e9a2120551e9eeda90961cc061c12b533e5b3af2e2a4304f10".parse().unwrap_or(Id([0; 32]))
}

/// For each skill of the table, its line in `names.tsv` if it has one.
pub(super) type Lines = Vec<Option<usize>>;

/// Read once, and shared by all that ask.
static STANDARD: LazyLock<(Arc<Table>, Lines)> = LazyLock::new(|| {
    let (table, lines) = precomputed::read().unwrap_or_else(parse);
    (Arc::new(table), lines)
});

pub(super) fn table() -> Arc<Table> {
    STANDARD.0.clone()
}

/// The line of an ESCO skill in `names.tsv`.
pub(crate) fn esco_row(id: &SkillId) -> Option<usize> {
    STANDARD.1[STANDARD.0.position(id)?]
}

/// The skill in a line of `names.tsv`.
pub(crate) fn esco_skill(row: usize) -> &'static Skill {
    static POSITIONS: LazyLock<Vec<usize>> = LazyLock::new(|| {
        let mut positions = vec![0; STANDARD.1.len()];
        for (position, line) in STANDARD.1.iter().enumerate() {
            if let Some(line) = line {
                positions[*line] = position;
            }
        }
        positions
    });
    &STANDARD.0.skills[POSITIONS[row]]
}

pub(super) fn parse() -> (Table, Lines) {
    let (names, taxonomy) = (asset::text(names_file()), asset::text(taxonomy_file()));
    let esco_skills = names.lines().count();
    let mut names = names.lines();
    let mut rows: Vec<(Skill, Vec<u32>)> = Vec::with_capacity(24 * 1024);
    let mut occupations: Vec<Occupation> = Vec::new();
    let mut cells: Vec<&str> = Vec::new();
    for line in taxonomy.lines() {
        cells.clear();
        cells.extend(line.split('\t'));
        match *cells.as_slice() {
            ["s", kind, idf, broader, own, withheld] => {
                let mut named = names.next().unwrap_or_default().split('\t');
                let mut next = || named.next().unwrap_or_default();
                let (id, label, listed) = (SkillId::known(next().to_owned()), next(), next());
                let (alternatives, everyday) = merged(own, listed, withheld);
                rows.push((skill(id, kind, idf, label, alternatives, everyday), numbers(broader)));
            }
            ["c", kind, idf, broader, own, id, label, listed] => {
                let (alternatives, everyday) = merged(own, listed, "");
                rows.push((skill(expanded(id), kind, idf, label, alternatives, everyday), numbers(broader)));
            }
            ["o", id, label, own, listed, essential, optional, tools] => {
                let (alternatives, everyday) = merged(own, listed, "");
                occupations.push(Occupation {
                    id: expanded(id),
                    label: label.to_owned(),
                    alternatives,
                    everyday,
                    essential: numbers(essential),
                    optional: numbers(optional),
                    tools: numbers(tools),
                });
            }
            _ => {}
        }
    }
    // From places in the files to places by id.
    let mut order: Vec<u32> = (0..rows.len() as u32).collect();
    order.sort_by(|a, b| rows[*a as usize].0.id.cmp(&rows[*b as usize].0.id));
    let mut places = vec![0; rows.len()];
    for (place, number) in order.iter().enumerate() {
        places[*number as usize] = place as u32;
    }
    let ids: Vec<SkillId> = rows.iter().map(|(skill, _)| skill.id.clone()).collect();
    for (skill, broader) in &mut rows {
        skill.broader = broader.iter().filter_map(|number| ids.get(*number as usize).cloned()).collect();
        skill.broader.sort();
    }
    for occupation in &mut occupations {
        occupation.move_skills(&places);
        for list in [&mut occupation.essential, &mut occupation.optional, &mut occupation.tools] {
            list.sort_unstable();
        }
    }
    occupations.sort_by(|a, b| a.id.cmp(&b.id));
    let mut skills: Vec<Skill> = rows.into_iter().map(|(skill, _)| skill).collect();
    skills.sort_by(|a, b| a.id.cmp(&b.id));
    let lines = order.into_iter().map(|number| Some(number as usize).filter(|line| *line < esco_skills));
    (Table::standard(skills, occupations), lines.collect())
}

fn skill(id: SkillId, kind: &str, idf: &str, label: &str, alternatives: Names, everyday: usize) -> Skill {
    Skill {
        framework: framework(&id),
        id,
        kind: match kind.trim_end_matches('*') {
            "k" => Kind::Knowledge,
            "l" => Kind::Language,
            "t" => Kind::Technology,
            "g" => Kind::Group,
            _ => Kind::Skill,
        },
        label: label.to_owned(),
        alternatives,
        broader: Vec::new(),
        idf: idf.parse().unwrap_or(super::IDF_UNKNOWN),
        everyday,
        is_first: kind.ends_with('*'),
    }
}

pub(super) fn framework(id: &SkillId) -> Framework {
    match id.as_str() {
        uri if uri.starts_with(ESCO) => Framework::Esco,
        uri if uri.starts_with("urn:knackmesh:onet:") => Framework::Onet,
        _ => Framework::Knack,
    }
}

const ESCO: &str = "http://data.europa.eu/esco/";

fn expanded(id: &str) -> SkillId {
    SkillId::known(match id.split_once(':') {
        Some(("e", rest)) => format!("{ESCO}{rest}"),
        Some((_, rest)) => format!("urn:knackmesh:{rest}"),
        None => id.to_owned(),
    })
}

/// Names that people say, then those that the classification lists; and how many the first are.
fn merged(own: &str, listed: &str, withheld: &str) -> (Names, usize) {
    let everyday = own.split('|').filter(|name| !name.is_empty()).count();
    if own.is_empty() && withheld.is_empty() {
        return (Names::of(listed), 0);
    }
    let said: Vec<&str> = own.split('|').filter(|name| !name.is_empty()).collect();
    let is_kept = |name: &&str| {
        let lower = name.to_lowercase();
        !withheld.split('|').any(|other| other == lower) && !said.iter().any(|s| s.to_lowercase() == lower)
    };
    let listed = listed.split('|').filter(|name| !name.is_empty()).filter(is_kept);
    (Names::of(&said.iter().copied().chain(listed).collect::<Vec<_>>().join("|")), everyday)
}

/// Ascending numbers, written as differences.
pub(super) fn numbers(cell: &str) -> Vec<u32> {
    let mut last = 0;
    let next = |difference: &str| {
        last += difference.parse::<u32>().unwrap_or_default();
        last
    };
    cell.split(' ').filter(|part| !part.is_empty()).map(next).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_digest_is_that_of_the_files() {
        assert_eq!(digest(), Id::of(&[names_file(), taxonomy_file()].concat()));
    }
}
