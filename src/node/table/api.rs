//! How an imported table was read, and how its owner corrects that.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt,
    sync::Arc,
};

use knackmesh_protocol::{text::shown, time::Timestamp};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{Code, Error, Exit};

crate::api::method::operations! {
    table,
}

impl Code {
    /// A choice names a column, a role or a value that the table does not have.
    pub const TABLE_CHOICE_INVALID: Code = Code::new("table_choice_invalid");
    /// A question about a list of people is open: name, address, who counts, or until when.
    pub const TABLE_OUTCOME_OPEN: Code = Code::new("table_outcome_open");

    /// Tables of results list several people, or not the one who was named.
    pub const EVIDENCE_PERSON: Code = Code::new("evidence_person");
}

/// What a table lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum TableKind {
    /// People who may get a certificate.
    ClassList,
    /// An HR system's export.
    Staff,
    /// Courses.
    Catalogue,
    /// Measured results of work.
    Results,
    /// Dated job postings.
    Postings,
    /// An association's members.
    MemberList,
}

macro_rules! roles {
    ($($(#[$doc:meta])* $role:ident $name:literal,)*) => {
        /// What a column holds.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
        pub enum ColumnRole { $($(#[$doc])* #[serde(rename = $name)] $role,)* }

        impl ColumnRole {
            const ALL: &[ColumnRole] = &[$(ColumnRole::$role,)*];

            /// Its name in `--column` and in JSON.
            pub const fn name(self) -> &'static str {
                match self { $(ColumnRole::$role => $name,)* }
            }
        }
    };
}

roles! {
    /// Nothing was recognised.
    Unread "unread",
    /// The owner said that it does not matter.
    Ignore "ignore",
    /// A person's whole name.
    Name "name",
    /// A first name.
    FirstName "first-name",
    /// A surname, or a part of one.
    Surname "surname",
    /// An e-mail address.
    Email "email",
    /// A holder's DID.
    Did "did",
    /// A personnel or member number.
    Id "id",
    /// The date of an award, a result or a posting.
    Date "date",
    /// Whether somebody passed, or a test was passed.
    Outcome "outcome",
    /// It fills a place in the template.
    Template "template",
    /// A department.
    Department "department",
    /// A job title.
    JobTitle "job-title",
    /// The name of a skill, or a list of them.
    Skill "skill",
    /// The level of the skills beside it.
    Level "level",
    /// Its heading is a skill, and its cells are levels or ticks.
    Rating "rating",
    /// Words such as `Active` or `Terminated`.
    Status "status",
    /// Yes for current staff.
    Active "active",
    /// The date of hiring.
    Hired "hired",
    /// The date of leaving, or yes for leavers.
    Left "left",
    /// A course's title.
    Title "title",
    /// What a course or a job is about.
    Description "description",
    /// Skills that a course requires.
    Prerequisites "prerequisites",
    /// A price.
    Price "price",
    /// What the price is for: a person or a group.
    PriceUnit "price-unit",
    /// The most people in a group that has one price.
    GroupSize "group-size",
    /// The currency of the price.
    Currency "currency",
    /// A duration. Bare numbers are days, unless the heading has a unit.
    Duration "duration",
    /// A duration whose bare numbers are hours.
    Hours "hours",
    /// The unit of the duration.
    TimeUnit "time-unit",
    /// Who gives a course.
    Provider "provider",
    /// Where to register.
    Url "url",
    /// The name of what was measured.
    Measure "measure",
    /// A measured number. Without a column of measures, its heading names the measure.
    Value "value",
    /// Who posted a job.
    Employer "employer",
    /// A town, or a whole address.
    Location "location",
    /// A state or a province.
    Region "region",
    /// A country.
    Country "country",
    /// How many people or full-time posts a row stands for.
    Count "count",
    /// The last day of a licence or a certificate.
    Expires "expires",
    /// The last day of a membership period.
    PaidUntil "paid-until",
    /// A grade of membership.
    Grade "grade",
}

impl fmt::Display for ColumnRole {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl TableKind {
    /// The roles that can be chosen for its columns.
    pub const fn roles(self) -> &'static [ColumnRole] {
        use ColumnRole::*;
        match self {
            TableKind::ClassList => {
                &[Name, FirstName, Surname, Email, Did, Date, Expires, Hours, Outcome, Ignore]
            }
            TableKind::MemberList => {
                &[Name, FirstName, Surname, Email, Id, Grade, Outcome, Expires, PaidUntil, Left, Ignore]
            }
            TableKind::Staff => &[
                Id, Name, Email, Department, JobTitle, Skill, Level, Rating, Status, Active, Hired, Left,
                Count, Ignore,
            ],
            TableKind::Catalogue => &[
                Title,
                Description,
                Skill,
                Level,
                Prerequisites,
                Price,
                PriceUnit,
                GroupSize,
                Currency,
                Duration,
                Hours,
                TimeUnit,
                Provider,
                Url,
                Ignore,
            ],
            TableKind::Results => {
                &[Name, FirstName, Surname, Email, Date, Skill, Measure, Value, Outcome, Ignore]
            }
            TableKind::Postings => {
                &[JobTitle, Date, Description, Skill, Employer, Location, Region, Country, Ignore]
            }
        }
    }
}

/// Where a column's role comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum RoleSource {
    /// Its heading and its cells.
    Detected,
    /// A choice for this import.
    Chosen,
    /// A choice for an earlier table with the same headings.
    Remembered,
}

/// Why a row is no data.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum RowKind {
    /// It stands above the headings.
    Preamble,
    /// It repeats the headings.
    Headings,
    /// A title, a footnote, or a row such as `Points Possible`.
    Label,
    /// A total or an average.
    Total,
    /// It belongs to another table below the first.
    SecondTable,
    /// An earlier row has the same person.
    Repeated,
    /// An earlier row has the same course.
    Duplicate,
    /// An attendance log names nobody in it.
    Nameless,
    /// It has none of the chosen values.
    NotChosen,
}

impl RowKind {
    /// What follows "skipped".
    #[doc(hidden)]
    pub const fn phrase(self) -> &'static str {
        match self {
            RowKind::Preamble => "above the headings",
            RowKind::Headings => "as repeated headings",
            RowKind::Label => "as a label or a note",
            RowKind::Total => "as totals",
            RowKind::SecondTable => "as a second table",
            RowKind::Repeated => "as a repeated person",
            RowKind::Duplicate => "as a repeated course",
            RowKind::Nameless => "as anonymous",
            RowKind::NotChosen => "as not chosen",
        }
    }
}

/// How a table was read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct TableReading {
    /// What it was read as.
    pub kind: TableKind,
    /// The sheets of a workbook that has several; first the one that was read.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub sheets: Vec<String>,
    /// The row of the headings, as a spreadsheet counts.
    pub headings_row: u64,
    /// How many rows are data.
    pub rows: usize,
    /// Every column that has a heading or a cell.
    pub columns: Vec<ColumnReading>,
    /// The first hundred skipped rows of each kind.
    pub skipped: Vec<SkippedRow>,
    /// How many more were skipped.
    pub more_skipped: usize,
    /// The questions about a list of people.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub questions: Vec<ListQuestion>,
    /// The given and remembered answers, and the guesses for open questions.
    #[serde(default, skip_serializing_if = "ListAnswers::is_empty")]
    pub answers: ListAnswers,
    /// The given or remembered conditions on the rows, with one value each, in lower case.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub only: Vec<String>,
    /// The chosen roles and the answers, if they differ from the remembered ones.
    #[serde(skip)]
    #[doc(hidden)]
    pub layout: Option<Layout>,
}

impl TableReading {
    /// In a staff table where no column is read as departments, the unread columns that may hold them.
    #[doc(hidden)]
    pub fn possible_departments(&self) -> Vec<&ColumnReading> {
        let is_missing = self.kind == TableKind::Staff
            && self.columns.iter().all(|column| column.role != ColumnRole::Department);
        let is_possible = |column: &&ColumnReading| column.role == ColumnRole::Unread && !column.is_numeric;
        self.columns.iter().filter(|column| is_missing && is_possible(column)).collect()
    }

    /// Whether nothing is issued until a question is answered.
    pub fn is_open(&self) -> bool {
        self.questions.iter().any(|question| question.is_open)
    }
}

/// What a question about a list of people asks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
#[schemars(rename = "ListTopic")]
pub enum Topic {
    /// Which columns have the name.
    Name,
    /// Whether a name with a comma has the surname first.
    NameOrder,
    /// Which column has the e-mail address.
    Email,
    /// Which rows count.
    WhoCounts,
    /// Until when they count.
    Until,
    /// Whether a date has the day or the month first.
    DateOrder,
}

/// A question about a list of people.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ListQuestion {
    /// What it asks.
    pub topic: Topic,
    /// Whether it still needs an answer.
    pub is_open: bool,
    /// The headings of the columns that it is about.
    pub columns: Vec<String>,
    /// The cells that it is about, each as its heading and its text.
    pub cells: Vec<(String, String)>,
    /// The question in words, if it is open.
    pub message: String,
    /// The command's options that would answer it.
    pub options: String,
}

/// Answers about a list of people, besides the roles of its columns and the conditions on its rows.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
pub struct ListAnswers {
    /// Everybody counts. It replaces remembered conditions.
    pub everybody: bool,
    /// Only the columns with a condition decide who counts.
    pub ignore_others: bool,
    /// No column says until when somebody counts, unless its role was chosen.
    pub no_end: bool,
    /// Cells that mean "no end", as `HEADING=VALUE`.
    pub no_end_if: Vec<String>,
    /// How a date such as `03/12/2026` is read where its column does not show it.
    pub date_order: Option<DateOrder>,
    /// How a name with a comma is read.
    pub name_order: Option<NameOrder>,
}

impl ListAnswers {
    fn is_empty(&self) -> bool {
        *self == ListAnswers::default()
    }
}

/// The order of day and month.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum DateOrder {
    /// `03/12/2026` is in December.
    DayFirst,
    /// `03/12/2026` is in March.
    MonthFirst,
}

/// The order of the parts of a name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum NameOrder {
    /// `Ben Okoro, BSN` stays as it is.
    AsWritten,
    /// `Voigt, Ada` is Ada Voigt.
    SurnameFirst,
}

/// A person in a member list.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Listed {
    /// Her row's number in a spreadsheet.
    pub row: u64,
    /// Her member number, or nothing.
    pub number: String,
    pub name: String,
    pub email: String,
    pub grade: String,
    /// Whether her row meets the conditions. Its dates may be past.
    pub counts: bool,
    /// The last second of her membership period.
    pub paid_until: Option<Timestamp>,
    /// The last second of the day on which her licence expires, she leaves or she died, whichever is first.
    pub ends: Option<Timestamp>,
}

/// How a column was read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ColumnReading {
    /// Its heading, by which a choice names it. `#3` is the third column, if its heading is empty or repeated.
    pub heading: String,
    /// What it holds.
    pub role: ColumnRole,
    /// Who says so.
    pub source: RoleSource,
    /// Its values, the most frequent first; samples if there are many. Of personal data about staff, first letters alone.
    pub values: Vec<ColumnValue>,
    /// How many other values it has.
    pub more_values: usize,
    /// Whether most of its cells are numbers.
    pub is_numeric: bool,
    /// Whether nothing is issued until its values are chosen.
    pub needs_choice: bool,
}

/// A value of a column.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ColumnValue {
    /// The cell's text, which may be empty.
    pub value: String,
    /// How many rows have it.
    pub rows: usize,
}

/// A row that is no data.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct SkippedRow {
    /// Its number in a spreadsheet.
    pub row: u64,
    /// Why it was skipped.
    pub reason: RowKind,
    /// Its first cells.
    pub text: String,
}

/// What was chosen for tables with the same headings.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Layout {
    /// Of the table's kind and headings.
    pub digest: String,
    /// By the column's position.
    pub roles: Vec<(usize, ColumnRole)>,
    #[serde(default)]
    pub answers: ListAnswers,
    /// Who counts, by [`TableChoices::subject`].
    #[serde(default)]
    pub selections: BTreeMap<String, Selection>,
}

/// An answer to who counts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Selection {
    pub only: Vec<String>,
    /// Whether the owner said that the other columns decide nothing.
    pub is_waived: bool,
    /// Digests of the values that the answer covers, with the column's position.
    pub seen: Vec<(usize, BTreeSet<u32>)>,
}

/// Corrections to how a table is read. `Client::table_choices` adds the remembered ones.
#[derive(Clone, Debug, Default)]
pub struct TableChoices {
    /// Roles, as `HEADING=ROLE`. The role `auto` forgets an earlier choice.
    pub columns: Vec<String>,
    /// The rows that count, as `HEADING=VALUE`, or with `!=`, `>=` or `<=`. `*` is any value.
    pub only: Vec<String>,
    /// The row of the headings, as a spreadsheet counts.
    pub headings_row: Option<u64>,
    /// The name of a workbook's sheet.
    pub sheet: Option<String>,
    /// Whether several tables share these choices, so that each need not have every column.
    #[doc(hidden)]
    pub is_shared: bool,
    /// Answers about a list of people.
    pub answers: ListAnswers,
    /// What a member list confirms: a licence's id, or `membership`. Who counts is remembered for each.
    #[doc(hidden)]
    pub subject: String,
    /// Whether these come from a form that showed the remembered answers, and so replace them. Each condition then has one
    /// value, which no row need have.
    #[doc(hidden)]
    pub is_form: bool,
    #[doc(hidden)]
    pub remembered: Arc<Vec<Layout>>,
}

impl TableChoices {
    /// Chosen roles, and conditions on the rows.
    pub fn new(columns: Vec<String>, only: Vec<String>) -> Self {
        TableChoices { columns, only, ..TableChoices::default() }
    }

    /// The heading and role of each choice; `auto` gives [`ColumnRole::Unread`].
    #[doc(hidden)]
    pub fn roles(&self, kind: TableKind) -> Result<Vec<(&str, ColumnRole)>, Error> {
        let read = |name: &str| {
            let name = name.trim().to_lowercase().replace(['_', ' '], "-");
            let is_it = |role: &ColumnRole| [role.name(), &format!("{role}s")].contains(&name.as_str());
            let role = ColumnRole::ALL.iter().copied().find(is_it).filter(|role| kind.roles().contains(role));
            role.or((name == "auto").then_some(ColumnRole::Unread))
        };
        let mut roles = Vec::new();
        for text in &self.columns {
            let choice =
                text.rsplit_once('=').and_then(|(heading, role)| Some((heading.trim(), read(role)?)));
            roles.push(choice.ok_or_else(|| {
                let names: Vec<&str> = kind.roles().iter().map(|role| role.name()).collect();
                let hint = format!("write HEADING=ROLE; the roles are {}, and auto", names.join(", "));
                invalid_choice(format!("`{}` names no role", shown(text)), hint)
            })?);
        }
        Ok(roles)
    }
}

pub(crate) fn invalid_choice(message: String, hint: String) -> Error {
    Error::new(Exit::Usage, message, hint).with_code(Code::TABLE_CHOICE_INVALID)
}
