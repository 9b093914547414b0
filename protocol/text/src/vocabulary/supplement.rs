//! Everyday skills that ESCO and O*NET lack. Like licences they are outside the table, so its digest stays the same.

use std::sync::LazyLock;

use super::{Framework, IDF_UNKNOWN, Kind, Names, Skill, standard};
use crate::skill::SkillId;

const PREFIX: &str = "urn:knackmesh:everyday:";

static SKILLS: LazyLock<Vec<Skill>> = LazyLock::new(|| {
    let table = standard::table();
    let read = |line: &str| {
        let mut cells = line.split('\t');
        let [id, label, broader] = std::array::from_fn(|_| cells.next().unwrap_or_default());
        let broader = table.skills.iter().find(|skill| skill.kind != Kind::Group && skill.label == broader);
        Skill {
            id: SkillId::known(format!("{PREFIX}{id}")),
            framework: Framework::Knack,
            kind: if label.starts_with(char::is_uppercase) { Kind::Technology } else { Kind::Skill },
            label: label.to_owned(),
            alternatives: Names::default(),
            broader: Vec::from_iter(broader.map(|skill| skill.id.clone())),
            idf: IDF_UNKNOWN,
            everyday: 0,
            is_first: false,
        }
    };
    knackmesh_assets::SUPPLEMENT.lines().filter(|line| !line.starts_with('#')).map(read).collect()
});

pub(super) fn all() -> &'static [Skill] {
    &SKILLS
}

pub(super) fn get(id: &SkillId) -> Option<&'static Skill> {
    id.as_str().strip_prefix(PREFIX)?;
    SKILLS.iter().find(|skill| skill.id == *id)
}
