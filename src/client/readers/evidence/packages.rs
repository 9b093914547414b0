//! From imported modules and declared dependencies to skills, by the table `packages.tsv`.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::LazyLock,
};

use knackmesh_protocol::text::shown;

use super::{imports::Language, manifests::Manifest};

/// The skills of each ecosystem's package names.
static TABLE: LazyLock<BTreeMap<&str, BTreeMap<&str, Vec<&str>>>> = LazyLock::new(|| {
    let mut table = BTreeMap::<_, BTreeMap<_, Vec<_>>>::new();
    for line in include_str!("packages.tsv").lines().filter(|line| !line.starts_with('#')) {
        let mut cells = line.split('\t');
        let [ecosystem, names, skills] = std::array::from_fn(|_| cells.next().unwrap_or_default());
        for name in names.split(' ') {
            table.entry(ecosystem).or_default().entry(name).or_default().extend(skills.split('|'));
        }
    }
    table
});

/// How a file names the packages that it uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Syntax {
    Source(Language),
    Manifest(Manifest),
}

impl Syntax {
    pub fn of(path: &str) -> Option<Self> {
        Manifest::of(path).map(Syntax::Manifest).or_else(|| Language::of(path).map(Syntax::Source))
    }
}

/// An import or a dependency that the table knows.
pub struct Use {
    pub name: String,
    pub line: String,
    pub skills: Vec<&'static str>,
}

/// The name of every skill in the table.
pub fn skills() -> BTreeSet<&'static str> {
    TABLE.values().flat_map(BTreeMap::values).flatten().copied().collect()
}

/// What a file uses, each name once.
pub fn uses(text: &str, syntax: Syntax) -> Vec<Use> {
    let text = text.trim_start_matches('\u{feff}');
    let (language, named) = match syntax {
        Syntax::Source(language) => (language, language.imports(text)),
        Syntax::Manifest(manifest) => (manifest.language(), manifest.dependencies(text)),
    };
    let Some(table) = TABLE.get(language.ecosystem()) else { return Vec::new() };
    let mut known = BTreeSet::new();
    let uses = named.into_iter().filter_map(|(name, line)| {
        let name = match language {
            Language::Python | Language::Rust => name.to_lowercase().replace('-', "_"),
            _ => name.to_lowercase(),
        };
        let skills = skills_of(table, &name);
        let quoted = || {
            // A manifest that was parsed as a whole has no lines.
            let holds = |line: &&str| line.to_lowercase().replace('-', "_").contains(&name.replace('-', "_"));
            shown(line.or_else(|| text.lines().find(holds)).unwrap_or(&name))
        };
        (!skills.is_empty() && known.insert(name.clone())).then(|| Use {
            line: quoted(),
            name: name.clone(),
            skills,
        })
    });
    uses.collect()
}

/// The skills of a name and of the modules above it. A name in the table that ends in `-` or `_` is a prefix.
fn skills_of(table: &BTreeMap<&str, Vec<&'static str>>, name: &str) -> Vec<&'static str> {
    let ends = name.char_indices().filter_map(|(at, c)| match c {
        '.' | '/' | '\\' | ':' => Some(at),
        '-' | '_' => Some(at + 1),
        _ => None,
    });
    ends.chain([name.len()]).filter_map(|end| table.get(&name[..end])).flatten().copied().collect()
}
