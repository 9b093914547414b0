//! The standard taxonomy in a form that is neither unpacked, split nor sorted at a start: its texts in a row, and numbers.
//!
//! The numbers are the counts of skills and occupations, each skill, each skill's broader ones, and each occupation.

use super::{
    Kind, Names, Occupation, Skill,
    standard::{Lines, framework},
    table::Table,
};
use crate::{asset, skill::SkillId};

const KINDS: [Kind; 5] = [Kind::Skill, Kind::Knowledge, Kind::Language, Kind::Technology, Kind::Group];

struct Reader {
    numbers: std::slice::Iter<'static, [u8; 8]>,
    texts: &'static str,
}

impl Reader {
    fn number(&mut self) -> Option<usize> {
        self.numbers.next().map(|number| u64::from_le_bytes(*number) as usize)
    }

    fn text(&mut self) -> Option<&'static str> {
        let length = self.number()?;
        let (text, rest) = self.texts.split_at_checked(length)?;
        self.texts = rest;
        Some(text)
    }

    /// The id, the label, the further names, and how many of these people say.
    fn names(&mut self) -> Option<(SkillId, String, Names, usize)> {
        Some((
            SkillId::known(self.text()?.to_owned()),
            self.text()?.to_owned(),
            Names::embedded(self.text()?),
            self.number()?,
        ))
    }

    fn list<T>(&mut self, mut item: impl FnMut(&mut Reader) -> Option<T>, count: usize) -> Option<Vec<T>> {
        let mut items = Vec::with_capacity(count);
        for _ in 0..count {
            items.push(item(self)?);
        }
        Some(items)
    }

    fn places<T>(&mut self, item: impl Fn(usize) -> Option<T>) -> Option<Vec<T>> {
        let count = self.number()?;
        self.list(|reader| item(reader.number()?), count)
    }
}

/// `None` in a browser.
pub(super) fn read() -> Option<(Table, Lines)> {
    if cfg!(target_os = "wasi") {
        return None;
    }
    let numbers = asset::precomputed_bytes("taxonomy")?.as_chunks().0.iter();
    let mut reader = Reader { numbers, texts: knackmesh_occupations::TAXONOMY_TEXTS };
    let (skill_count, occupation_count, mut lines) = (reader.number()?, reader.number()?, Lines::new());
    let skill = |reader: &mut Reader| {
        let (id, label, alternatives, everyday) = reader.names()?;
        let (kind, is_first, idf) =
            (*KINDS.get(reader.number()?)?, reader.number()? == 1, reader.number()? as u32);
        lines.push(reader.number()?.checked_sub(1));
        let (framework, broader) = (framework(&id), Vec::new());
        Some(Skill { id, framework, kind, label, alternatives, broader, idf, everyday, is_first })
    };
    let mut skills = reader.list(skill, skill_count)?;
    for at in 0..skills.len() {
        skills[at].broader = reader.places(|place| Some(skills.get(place)?.id.clone()))?;
    }
    let occupation = |reader: &mut Reader| {
        let (id, label, alternatives, everyday) = reader.names()?;
        let mut places = || reader.places(|place| Some(place as u32));
        let (essential, optional, tools) = (places()?, places()?, places()?);
        Some(Occupation { id, label, alternatives, everyday, essential, optional, tools })
    };
    Some((Table::standard(skills, reader.list(occupation, occupation_count)?), lines))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;
    use crate::vocabulary::standard;

    #[test]
    fn the_precomputed_taxonomy_is_that_of_the_files() {
        let (table, lines) = standard::parse();
        let (mut texts, mut numbers) = (String::new(), vec![table.skills.len(), table.occupations.len()]);
        let mut names = |id: &SkillId, label: &str, more: &Names| {
            texts.extend([id.as_str(), label, more.joined()]);
            [id.as_str().len(), label.len(), more.joined().len()]
        };
        for (skill, line) in table.skills.iter().zip(&lines) {
            let kind = KINDS.iter().position(|kind| *kind == skill.kind).unwrap();
            numbers.extend(names(&skill.id, &skill.label, &skill.alternatives));
            let line = line.map_or(0, |line| line + 1);
            numbers.extend([skill.everyday, kind, skill.is_first.into(), skill.idf as usize, line]);
        }
        for skill in &table.skills {
            numbers.push(skill.broader.len());
            numbers.extend(skill.broader.iter().map(|id| table.position(id).unwrap()));
        }
        for one in &table.occupations {
            numbers.extend(names(&one.id, &one.label, &one.alternatives));
            numbers.push(one.everyday);
            for places in [&one.essential, &one.optional, &one.tools] {
                numbers.push(places.len());
                numbers.extend(places.iter().map(|place| *place as usize));
            }
        }
        asset::assert_precomputed(
            "taxonomy",
            &numbers.into_iter().map(|number| number as u64).collect::<Vec<_>>(),
        );
        if !asset::bless("taxonomy.txt", texts.as_bytes()) {
            let (loaded, loaded_lines) = read().unwrap();
            assert!(
                loaded.skills == table.skills
                    && loaded.occupations == table.occupations
                    && loaded_lines == lines
            );
        }
    }
}
