//! Vocabularies as tables of six columns: read, and written in the one form that the digest is of.

use super::{Kind, Names, Skill, VocabularyError, refuse};
use crate::{
    limits::{
        VOCABULARY_ALTERNATIVES_MAX, VOCABULARY_BROADER_MAX, VOCABULARY_BYTES_MAX, VOCABULARY_IDF_MAX,
        VOCABULARY_LABEL_BYTES_MAX, VOCABULARY_SKILLS_MAX,
    },
    skill::{NotASkillId, SkillId},
};

/// The rows of a table, sorted by id, each with its line.
pub(super) fn read(table: &str) -> Result<Vec<(usize, Skill)>, VocabularyError> {
    if table.len() > VOCABULARY_BYTES_MAX {
        return Err(refuse(0, format!("more than {VOCABULARY_BYTES_MAX} bytes")));
    }
    let mut rows = Vec::new();
    for (i, line) in table.lines().enumerate() {
        if !line.is_empty() && !line.starts_with('#') {
            rows.push((i + 1, read_row(line).map_err(|reason| refuse(i + 1, reason))?));
        }
        if rows.len() > VOCABULARY_SKILLS_MAX {
            return Err(refuse(i + 1, format!("more than {VOCABULARY_SKILLS_MAX} skills")));
        }
    }
    rows.sort_by(|(_, a), (_, b)| a.id.cmp(&b.id));
    if let Some(pair) = rows.windows(2).find(|pair| pair[0].1.id == pair[1].1.id) {
        return Err(refuse(pair[1].0, format!("{} a second time", pair[1].1.id)));
    }
    Ok(rows)
}

/// The table whose hash is the digest: a line with its version, then the rows by ascending id.
pub(super) fn canonical(version: u32, skills: &[Skill]) -> String {
    let mut out = format!("knackmesh vocabulary {version}\n");
    for skill in skills {
        out += &row(skill);
        out.push('\n');
    }
    out
}

/// One skill as a line.
pub(super) fn row(skill: &Skill) -> String {
    let broader: Vec<&str> = skill.broader.iter().map(SkillId::as_str).collect();
    let cells = [
        skill.id.as_str(),
        skill.framework.name(),
        &skill.label,
        skill.alternatives.joined(),
        &broader.join("|"),
        &skill.idf.to_string(),
    ];
    cells.join("\t")
}

fn read_row(line: &str) -> Result<Skill, String> {
    let cells: Vec<&str> = line.splitn(7, '\t').collect();
    let &[id, framework, label, alternatives, broader, idf] = cells.as_slice() else {
        return Err("a row has six columns, separated by tabs".into());
    };
    let mut broader = parts(broader, VOCABULARY_BROADER_MAX)?
        .map(|uri| uri.parse().map_err(|e: NotASkillId| format!("broader: {e}")))
        .collect::<Result<Vec<SkillId>, _>>()?;
    broader.sort();
    broader.dedup();
    parts(alternatives, VOCABULARY_ALTERNATIVES_MAX)?.try_for_each(|name| read_label(name).map(drop))?;
    Ok(Skill {
        id: id.parse().map_err(|e: NotASkillId| e.to_string())?,
        framework: framework.parse().map_err(|e: super::NotAFramework| e.to_string())?,
        kind: Kind::Unstated,
        label: read_label(label)?,
        alternatives: Names::of(alternatives),
        broader,
        idf: idf
            .parse()
            .ok()
            .filter(|idf| *idf <= VOCABULARY_IDF_MAX)
            .ok_or_else(|| format!("the weight is a whole number up to {VOCABULARY_IDF_MAX}"))?,
        everyday: 0,
        is_first: false,
    })
}

/// The parts of a cell that `|` separates, none when it is empty.
fn parts(cell: &str, max: usize) -> Result<impl Iterator<Item = &str>, String> {
    let count = if cell.is_empty() { 0 } else { cell.split('|').count() };
    if count > max { Err(format!("more than {max} in one cell")) } else { Ok(cell.split('|').take(count)) }
}

fn read_label(text: &str) -> Result<String, String> {
    let legal = !text.trim().is_empty() && text.len() <= VOCABULARY_LABEL_BYTES_MAX;
    if legal && !text.chars().any(char::is_control) {
        Ok(text.to_owned())
    } else {
        Err(format!("a label is 1 to {VOCABULARY_LABEL_BYTES_MAX} bytes without control characters"))
    }
}
