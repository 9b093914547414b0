//! Which columns of a staff export are read, by their headings and their cells.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{titles, vocabulary::Vocabulary};

use super::{departments, headings, naming};
use crate::{
    api::table::{ColumnRole, RowKind, TableReading},
    batch::{
        Table,
        import::{Import, option},
        is_date, number,
        proficiency::{Rating, is_among},
        unquoted,
        wording::Wording,
    },
};

const LEFT: &str = "inactive|terminated|left|leaver|former|resigned|retired|dismissed|separated|withdrawn|exited|deceased|ceased|\
    inaktiv|ausgeschieden|ausgetreten|ehemalig|inactivo|inactif|inattivo|inativo";
const ACTIVE: &str = "active|current|employed|aktiv|beschäftigt|activo|actif|attivo|ativo";
/// With so many columns about the person, unknown columns of numbers are more of the same, and no skills. Without a known
/// skill among them, the smaller number is enough.
const MASTER_FILE_COLUMNS: [usize; 2] = [6, 2];
/// Different cells by which a column is taken for job titles or skills.
const TRIED: usize = 20;

/// The columns that say who somebody is and what they can do.
pub(crate) struct Layout {
    /// Those that tell people apart, best first; of the names, all together.
    id: Option<usize>,
    email: Option<usize>,
    names: Vec<usize>,
    pub department: Option<usize>,
    pub title: Option<usize>,
    /// How many people a row stands for.
    pub count: Option<usize>,
    /// Columns of skill names, each with its column of levels.
    pub lists: Vec<(usize, Option<usize>)>,
    /// Columns that are each one skill.
    pub matrix: Vec<usize>,
}

/// What a status says. The first word that says anything decides: `Voluntarily terminated`, `Active (resigned)`, `Not active`.
pub(crate) fn has_left(status: &str) -> Option<bool> {
    let status = status.to_lowercase();
    let words = || status.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty());
    let is_denied = words().next().is_some_and(|word| is_among("not|no|nicht", word));
    let stated = words()
        .find_map(|word| is_among(LEFT, word).then_some(true).or(is_among(ACTIVE, word).then_some(false)));
    stated.map(|has_left| has_left != is_denied)
}

impl Layout {
    /// Gives roles to the columns, and skips the totals.
    pub fn of(table: &mut Import, vocabulary: &Vocabulary) -> Result<Layout, String> {
        let fields: Vec<_> = table.columns().iter().map(|heading| headings::field(heading)).collect();
        // The columns whose heading names a role, best first.
        let named = |table: &Import, role: ColumnRole| {
            let is_code = |at: usize| table.is_mostly(at, |cell| cell.contains(|c: char| c.is_ascii_digit()));
            let mut found = table.unread(|at| {
                fields[at]
                    .is_some_and(|(own, rank)| own == role && (rank < headings::DOUBTFUL || !is_code(at)))
            });
            found.sort_by_key(|at| fields[*at]);
            found
        };
        let of_role = |role| [named(table, role), table.all(role)].concat();
        let (names, ids) =
            ([ColumnRole::Name, ColumnRole::Email].map(of_role).concat(), of_role(ColumnRole::Id));
        suggest_count(table, &names, !ids.is_empty());
        for role in [ColumnRole::Name, ColumnRole::Email, ColumnRole::Skill, ColumnRole::Hired] {
            table.suggest(role, named(table, role));
        }
        let is_salutation =
            |cell: &str| is_among("mr|mrs|ms|miss|mx|dr", &cell.trim_end_matches('.').to_lowercase());
        let is_number = |cell: &str| number::score(cell).is_some();
        let mut titles = named(table, ColumnRole::JobTitle);
        titles.retain(|at| !table.sample(*at).any(is_salutation) && !table.is_mostly(*at, is_number));
        table.suggest(ColumnRole::JobTitle, titles);
        let departments = departments::columns(table, named(table, ColumnRole::Department));
        table.suggest(ColumnRole::Department, departments);
        let is_free = |at: usize| fields[at].is_none();
        suggest_by_content(table, &is_free, vocabulary);
        let levels = named(table, ColumnRole::Level);
        suggest_levels(table, &levels, &is_free);
        let mut ids = named(table, ColumnRole::Id);
        ids.retain(|at| !numbers_rows(table, *at));
        table.suggest(ColumnRole::Id, ids);
        // Beside a proficiency, `End date` is that of the skill.
        let mut left = named(table, ColumnRole::Left);
        left.retain(|at| levels.is_empty() || !Wording::of(&table.columns()[*at]).is("enddate"));
        table.suggest(ColumnRole::Left, left);
        suggest_statuses(table, named(table, ColumnRole::Status), named(table, ColumnRole::Active));
        note_unread_dates(table);
        let mut layout = Layout::of_roles(table);
        let is_anybody = layout.is_keyed() || layout.title.is_some() || layout.department.is_some();
        let unknown = table.unread(|at| is_free(at) && !table.columns()[at].is_empty());
        if !is_anybody
            && !layout.lists.is_empty()
            && table.first(ColumnRole::Level).is_none()
            && unknown.len() > 1
        {
            return Err(
                "it has a column for each person; transpose it, so that each person has a row".to_owned()
            );
        }
        table.skip(RowKind::Total, |table, row| {
            let is_numbered =
                layout.id.is_some_and(|at| table.cell(row, at).contains(|c: char| c.is_ascii_digit()));
            (layout.is_keyed() || layout.count.is_some()) && !is_numbered && table.is_total(row)
                || layout.is_subtotal(table, row)
        });
        if let (Some(count), Some(title)) = (layout.count, layout.title) {
            // A heading of a section or a footnote.
            table.skip(RowKind::Label, |table, row| {
                !layout.is_keyed() && [count, title].iter().all(|at| table.cell(row, *at).is_empty())
            });
        }
        if table.first(ColumnRole::Level).is_none() {
            suggest_matrix(table, &unknown, vocabulary);
        }
        layout.matrix = table.all(ColumnRole::Rating);
        if layout.lists.is_empty() && layout.matrix.is_empty() && layout.title.is_none() {
            let (title, skill) = (option("column", "HEADING=job-title"), option("column", "HEADING=skill"));
            return Err(format!(
                "no column holds skills or job titles; {}. Name one with {title} or {skill}",
                table.headings()
            ));
        }
        Ok(layout)
    }

    fn of_roles(table: &Import) -> Layout {
        let (skills, levels) = (table.all(ColumnRole::Skill), table.all(ColumnRole::Level));
        let paired = |(number, at): (usize, &usize)| {
            let end = skills.get(number + 1).copied().unwrap_or(usize::MAX);
            let after = levels.iter().find(|level| (*at..end).contains(level));
            (*at, after.or(levels.first().filter(|_| skills.len() == 1)).copied())
        };
        Layout {
            id: table.first(ColumnRole::Id),
            email: table.first(ColumnRole::Email),
            names: table.all(ColumnRole::Name),
            department: table.first(ColumnRole::Department),
            title: table.first(ColumnRole::JobTitle),
            count: table.first(ColumnRole::Count),
            lists: skills.iter().enumerate().map(paired).collect(),
            matrix: Vec::new(),
        }
    }

    pub fn is_keyed(&self) -> bool {
        self.id.is_some() || self.email.is_some() || !self.names.is_empty()
    }

    /// `Finance, Total, 12` or `Finance total, , 12`, but no `Total Rewards Manager`.
    fn is_subtotal(&self, table: &Table, row: usize) -> bool {
        const TOTALS: &str = "total totals subtotal summe zwischensumme gesamt ergebnis";
        let [department, title] =
            [self.department, self.title].map(|at| Wording::of(at.map_or("", |at| table.cell(row, at))));
        self.count.is_some()
            && (title.ends_in(TOTALS)
                || title.as_str().is_empty() && department.has(TOTALS)
                || department.is(TOTALS))
    }

    pub fn name(&self, table: &Table, row: usize) -> String {
        self.names.iter().map(|at| table.cell(row, *at)).collect::<Vec<_>>().join(" ").trim().to_lowercase()
    }

    /// Everybody's full name.
    pub fn names(&self, table: &Table) -> BTreeSet<String> {
        table.rows().map(|row| self.name(table, row)).filter(|name| name.contains(' ')).collect()
    }

    /// What tells the person of a row from the others.
    pub fn key(&self, table: &Table, row: usize) -> Option<String> {
        let cell = |at: Option<usize>| at.map_or("", |at| table.cell(row, at));
        let known = [cell(self.id), cell(self.email)].into_iter().find(|key| !key.is_empty());
        // Namesakes differ by their jobs.
        let named = || Some(self.name(table, row)).filter(|name| !name.is_empty());
        known
            .map(str::to_lowercase)
            .or_else(|| Some([&named()?, cell(self.department), cell(self.title)].join("\n")))
    }

    /// The rows that share a name and a job with a different row, each with all its cells as its key.
    ///
    /// There are none if a person may have several rows: one for each skill, or, as most people do, one for each year or payment.
    pub fn namesakes(&self, table: &Table) -> BTreeMap<usize, String> {
        if self.id.is_some() || self.email.is_some() || !self.lists.is_empty() {
            return BTreeMap::new();
        }
        let mut named = BTreeMap::<String, Vec<usize>>::new();
        for (key, row) in table.rows().filter_map(|row| Some((self.key(table, row)?, row))) {
            named.entry(key).or_default().push(row);
        }
        let whole = |row| Vec::from_iter((0..table.columns().len()).map(|at| table.cell(row, at))).join("\n");
        let differ = |rows: &&Vec<usize>| rows.windows(2).any(|pair| whole(pair[0]) != whole(pair[1]));
        let shared = Vec::from_iter(named.values().filter(differ));
        if 2 * shared.len() > named.len() {
            return BTreeMap::new();
        }
        shared.into_iter().flatten().map(|row| (*row, whole(*row))).collect()
    }

    /// Reports and merged cells name a person in the first of their rows only.
    pub fn continues(&self, table: &Table, row: usize) -> bool {
        self.is_keyed()
            && !self.lists.is_empty()
            && self.title.is_none_or(|at| table.cell(row, at).is_empty())
            && self.key(table, row).is_none()
    }

    /// The reading without personal data. An unread column may hold anything, so it is shown only if its values repeat.
    pub fn reading(&self, table: &Import) -> TableReading {
        let names = self.names(table);
        table.reading_without(|at| match table.role(at) {
            ColumnRole::Id | ColumnRole::Name | ColumnRole::Email | ColumnRole::Hired | ColumnRole::Left => {
                true
            }
            ColumnRole::Unread | ColumnRole::Ignore => {
                headings::is_personal(&table.columns()[at])
                    || 2 * table.variety(at) > table.sample(at).count()
            }
            ColumnRole::Department if headings::names_managers(&table.columns()[at]) => true,
            // A shifted row may hold a name or an address in any column.
            _ => table.sample(at).any(|cell| cell.contains('@') || names.contains(&cell.to_lowercase())),
        })
    }
}

/// A column of headcounts or FTE. Beside somebody's name or number, an FTE is the working time of one person.
fn suggest_count(table: &mut Import, names: &[usize], has_ids: bool) {
    let rank = |at: usize| headings::count_rank(&table.columns()[at]);
    let mut found = table.unread(|at| {
        let is_percentage = table
            .is_mostly(at, |cell| cell.ends_with('%') || number::score(cell) == Some(100.0))
            && (table.sample(at).any(|cell| cell.ends_with('%'))
                || Wording::of(&table.columns()[at]).has("fte"));
        rank(at).is_some() && !is_percentage && table.is_mostly(at, |cell| number::score(cell).is_some())
    });
    found.sort_by_key(|at| rank(*at));
    let Some(at) = found.first().copied().filter(|_| table.first(ColumnRole::Count).is_none()) else {
        return;
    };
    let has_groups =
        table.rows().any(|row| number::score(table.cell(row, at)).is_some_and(|count| count >= 2.0));
    if names.iter().all(|name| *name == at) && (has_groups || !has_ids) {
        table.suggest(ColumnRole::Count, [at]);
    } else if has_groups {
        let (key, choice) = (table.key(at), option("column", &format!("{}=count", table.key(at))));
        table.note(format!("each name was counted as one person; if `{key}` counts people, add {choice}"));
    }
}

/// Job titles and lists of skills under unknown headings.
fn suggest_by_content(table: &mut Import, is_free: &dyn Fn(usize) -> bool, vocabulary: &Vocabulary) {
    let are_most = |table: &Import, at: usize, is_such: &dyn Fn(&str) -> bool| {
        let cells: BTreeSet<&str> = table.sample(at).take(TRIED).collect();
        let is_worded = |cell: &str| {
            cell.contains(char::is_alphabetic) && matches!(Rating::read(cell), Rating::Unknown(_))
        };
        is_free(at)
            && !headings::is_personal(&table.columns()[at])
            && 3 * cells.iter().filter(|cell| is_worded(cell) && is_such(cell)).count() > 2 * cells.len()
    };
    if table.first(ColumnRole::Skill).is_none() {
        let is_list = |cell: &str| {
            let items = cell.split([',', ';', '|']).take(TRIED);
            items.filter(|item| naming::sure_skill(unquoted(item), vocabulary).is_some()).count() > 1
        };
        table.suggest(ColumnRole::Skill, table.unread(|at| are_most(table, at, &is_list)));
    }
    if table.first(ColumnRole::JobTitle).is_none() {
        table.suggest(ColumnRole::JobTitle, table.unread(|at| are_most(table, at, &titles::is_title)));
    }
}

/// The level of each column of skills: the best of `named` after it, or else a column of level words.
fn suggest_levels(table: &mut Import, named: &[usize], is_free: &dyn Fn(usize) -> bool) {
    let skills = table.all(ColumnRole::Skill);
    for (number, at) in skills.iter().enumerate() {
        let span = *at..skills.get(number + 1).copied().unwrap_or(usize::MAX);
        if table.all(ColumnRole::Level).iter().any(|level| span.contains(level) || skills.len() == 1) {
            continue;
        }
        let after = named.iter().copied().find(|level| span.contains(level));
        // Before the skills, a bare `Level` is a pay grade, unless no job is named and it stands next to a single skill.
        let is_single = table.first(ColumnRole::JobTitle).is_none()
            && !table.sample(*at).any(|cell| cell.contains([',', ';']));
        let is_grade = |level: &usize| {
            Wording::of(&table.columns()[*level]).is("level stufe rating") && !(is_single && level + 1 == *at)
        };
        let before = named.iter().copied().find(|level| skills.len() == 1 && !is_grade(level));
        let is_level = |cell: &str| matches!(Rating::read(cell), Rating::Level(_));
        let worded = Some(at + 1).filter(|next| {
            *next < table.columns().len() && is_free(*next) && table.is_mostly(*next, is_level)
        });
        table.suggest(ColumnRole::Level, after.or(before).or(worded));
    }
}

/// Whether a bare `ID` counts the rows of a table that has one for each skill of a person.
fn numbers_rows(table: &Import, at: usize) -> bool {
    let names = table.all(ColumnRole::Name);
    let people: BTreeSet<Vec<&str>> =
        table.rows().map(|row| names.iter().map(|at| table.cell(row, *at)).collect()).collect();
    let ids: BTreeSet<&str> = table.rows().map(|row| table.cell(row, at)).collect();
    Wording::of(&table.columns()[at]).is("id")
        && !names.is_empty()
        && table.first(ColumnRole::Skill).is_some()
        && ids.len() == table.rows().len()
        && 3 * people.len() <= 2 * ids.len()
}

/// Every column whose cells say who has left. One that says only `Full-Time` is read if there is no other.
fn suggest_statuses(table: &mut Import, named: Vec<usize>, actives: Vec<usize>) {
    let is_status = |cell: &str| cell.len() < 40 && has_left(cell).is_some();
    let telling = table.unread(|at| {
        let heading = &table.columns()[at];
        let is_named = named.contains(&at) || actives.contains(&at) || Wording::of(heading).ends_in("status");
        !headings::is_personal(heading)
            && if is_named { table.sample(at).any(is_status) } else { table.is_mostly(at, is_status) }
    });
    table.suggest(ColumnRole::Status, telling);
    table.suggest(ColumnRole::Active, actives);
    if table.first(ColumnRole::Status).or(table.first(ColumnRole::Active)).is_none() {
        table.suggest(ColumnRole::Status, named);
    }
}

/// Where no column says who has left, one with dates in some of its rows may.
fn note_unread_dates(table: &mut Import) {
    if [ColumnRole::Left, ColumnRole::Status, ColumnRole::Active]
        .iter()
        .any(|role| table.first(*role).is_some())
    {
        return;
    }
    let is_partial = |at: usize| table.rows().any(|row| table.cell(row, at).is_empty());
    for at in table.unread(|at| table.is_mostly(at, is_date) && is_partial(at)) {
        let (key, choice) = (table.key(at), option("column", &format!("{}=left", table.key(at))));
        table.note(format!(
            "everybody was counted as current staff; if `{key}` holds leaving dates, add {choice}"
        ));
    }
}

fn suggest_matrix(table: &mut Import, unknown: &[usize], vocabulary: &Vocabulary) {
    let rated = unknown.iter().filter_map(|at| Some((*at, is_skill_column(table, *at, vocabulary)?)));
    let (known, others): (Vec<_>, Vec<_>) = rated.partition(|(_, is_known)| *is_known);
    let personal = unknown.iter().filter(|at| headings::is_personal(&table.columns()[**at])).count();
    let takes_others = personal < MASTER_FILE_COLUMNS[usize::from(known.is_empty())]
        && (!known.is_empty() || table.first(ColumnRole::Skill).is_none() && others.len() > 1);
    let columns = known.into_iter().chain(others.into_iter().filter(|_| takes_others));
    table.suggest(ColumnRole::Rating, columns.map(|(at, _)| at));
    // A column with the same marks as the others is one of them, even if it has mostly an unknown one.
    let marks: BTreeSet<&str> =
        table.all(ColumnRole::Rating).into_iter().flat_map(|at| table.sample(at)).collect();
    let is_alike = |at: &usize| table.variety(*at) > 0 && table.sample(*at).all(|cell| marks.contains(cell));
    let alike =
        unknown.iter().copied().filter(|at| takes_others && !headings::is_personal(&table.columns()[*at]));
    let alike: Vec<usize> = alike.filter(is_alike).collect();
    table.suggest(ColumnRole::Rating, alike);
}

/// For a column of ratings, whether its heading is a known skill. `None` for any other column.
fn is_skill_column(table: &Table, at: usize, vocabulary: &Vocabulary) -> Option<bool> {
    let heading = &table.columns()[at];
    let ratings: Vec<Rating> = table
        .rows()
        .map(|row| Rating::read(table.cell(row, at)))
        .filter(|one| *one != Rating::Blank)
        .collect();
    let is_known = !ratings.is_empty() && naming::sure_skill(heading, vocabulary).is_some();
    let is_rating = |rating: &&Rating| match rating {
        Rating::Number(number) => *number <= if is_known { 100.0 } else { 10.0 },
        Rating::Unknown(text) => is_known && is_date(text),
        _ => true,
    };
    let is_personal = headings::is_personal(heading) && !(is_known && heading.contains(' '));
    (!is_personal && 2 * ratings.iter().filter(is_rating).count() > ratings.len()).then_some(is_known)
}
