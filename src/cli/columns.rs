//! The options of every command that imports a table, and how its reading is printed.

use std::{fs::File, io::Read, path::Path};

use knackmesh_protocol::limits::CSV_BYTES_MAX;

use crate::{
    api::{
        Error, Exit,
        table::{ColumnReading, ColumnRole, ListAnswers, RoleSource, TableChoices, TableReading},
    },
    client::Client,
    screen::{Screen, counted, table},
};

/// Skipped rows that are printed for one reason, and characters of a value.
const ROWS: usize = 10;
const VALUE_CHARS: usize = 30;

/// Corrections to how a table is read.
#[derive(Debug, Default, clap::Args)]
pub struct Corrections {
    /// Correct a column's role, such as 'Login=email' or 'Notes=ignore'; remembered for tables with the same headings, until
    /// 'HEADING=auto'; may be repeated
    #[arg(long, value_name = "HEADING=ROLE")]
    column: Vec<String>,

    /// Take only the rows with these values, such as 'Result=Pass,Merit' or 'Score>=50'; may be repeated
    #[arg(long, value_name = "HEADING=VALUES")]
    only: Vec<String>,

    /// The row that has the table's headings, if another one is taken for it
    #[arg(long, value_name = "ROW")]
    headings: Option<u64>,

    /// The sheet of a workbook [default: the one whose headings fit best]
    #[arg(long, value_name = "NAME")]
    sheet: Option<String>,
}

impl Corrections {
    pub fn is_empty(&self) -> bool {
        self.column.is_empty() && self.only.is_empty() && self.headings.is_none() && self.sheet.is_none()
    }

    /// These, and the roles that the home remembers.
    pub async fn read(&self, client: &Client) -> Result<TableChoices, Error> {
        let choices = TableChoices::new(self.column.clone(), self.only.clone());
        client
            .table_choices(TableChoices { headings_row: self.headings, sheet: self.sheet.clone(), ..choices })
            .await
    }
}

/// The corrections, and the answers about a list of people.
#[derive(Debug, Default, clap::Args)]
pub struct Choices {
    #[command(flatten)]
    corrections: Corrections,

    /// Everybody in the list counts, whatever the columns that are not understood say
    #[arg(long)]
    everybody: bool,

    /// Only the columns of --only decide who counts
    #[arg(long)]
    ignore_others: bool,

    /// No column says until when somebody counts
    #[arg(long)]
    no_end: bool,

    /// A cell that means "no end", such as 'Renewal due=Never', or 'Renewal due=' for an empty one; may be repeated
    #[arg(long, value_name = "HEADING=VALUE")]
    no_end_if: Vec<String>,

    /// How a date such as 03/12/2026 is read, where its column does not show it
    #[arg(long, value_name = "ORDER", value_parser = ["day-first", "month-first"])]
    dates: Option<String>,

    /// How a name with a comma is read: surname-first makes Ada Voigt of 'Voigt, Ada'
    #[arg(long, value_name = "ORDER", value_parser = ["as-written", "surname-first"])]
    names: Option<String>,
}

impl Choices {
    /// These, and what the home remembers.
    pub async fn read(&self, client: &Client) -> Result<TableChoices, Error> {
        let mut choices = self.corrections.read(client).await?;
        choices.answers = ListAnswers {
            everybody: self.everybody,
            ignore_others: self.ignore_others,
            no_end: self.no_end,
            no_end_if: self.no_end_if.clone(),
            date_order: serde_json::from_value(self.dates.clone().into()).ok(),
            name_order: serde_json::from_value(self.names.clone().into()).ok(),
        };
        Ok(choices)
    }
}

/// Reads a list of people from disk.
pub fn read_table(path: &Path) -> Result<Vec<u8>, Error> {
    read(path, CSV_BYTES_MAX)
}

/// Reads a file, up to one byte over the bound, which the reader of its content refuses.
pub fn read(path: &Path, bytes_max: usize) -> Result<Vec<u8>, Error> {
    let mut bytes = Vec::new();
    let read = File::open(path).and_then(|file| file.take(bytes_max as u64 + 1).read_to_end(&mut bytes));
    read.map_err(|e| Error::new(Exit::Failed, format!("{}: {e}", path.display()), "name a readable file"))?;
    Ok(bytes)
}

/// Prints each column with its role and values, and the skipped rows.
pub fn print(file: &str, reading: &TableReading, screen: &Screen) {
    let mut lines = table(["column", "read as", "values (rows)"]);
    for column in &reading.columns {
        let role = match column.source {
            _ if column.needs_choice && matches!(column.role, ColumnRole::Unread | ColumnRole::Outcome) => {
                "may say who counts".to_owned()
            }
            _ if column.needs_choice && column.role == ColumnRole::Id => "id; may say who counts".to_owned(),
            RoleSource::Remembered => format!("{} (remembered)", column.role),
            _ if column.role == ColumnRole::Unread => "not read".to_owned(),
            _ => column.role.to_string(),
        };
        lines.add_row([column.heading.clone(), role, values(column)]);
    }
    let sheet = reading.sheets.first().map(|name| format!(" of the sheet `{name}` (--sheet reads another)"));
    screen.say(&format!(
        "{file}: {} below the headings in row {}{}",
        counted(reading.rows, "row"),
        reading.headings_row,
        sheet.unwrap_or_default()
    ));
    lines.lines().for_each(|line| screen.say(&line));
    let (mut printed, mut more) = (Vec::new(), reading.more_skipped);
    for skipped in &reading.skipped {
        if printed.iter().filter(|reason| **reason == skipped.reason).count() < ROWS {
            screen.say(&format!("row {} skipped {}: {}", skipped.row, skipped.reason.phrase(), skipped.text));
            printed.push(skipped.reason);
        } else {
            more += 1;
        }
    }
    if more > 0 {
        screen.say(&format!("{} skipped", counted(more, "more row")));
    }
}

fn values(column: &ColumnReading) -> String {
    let values = column.values.iter().map(|one| {
        let text = match one.value.char_indices().nth(VALUE_CHARS) {
            _ if one.value.is_empty() => "(empty)".to_owned(),
            // What was not understood may decide, so its few values are shown whole.
            Some(_)
                if column.more_values == 0
                    && matches!(column.role, ColumnRole::Unread | ColumnRole::Outcome) =>
            {
                one.value.clone()
            }
            Some((end, _)) => format!("{}…", &one.value[..end]),
            None => one.value.clone(),
        };
        if one.rows > 1 { format!("{text} ({})", one.rows) } else { text }
    });
    let more = (column.more_values > 0).then(|| format!("{} more", column.more_values));
    values.chain(more).collect::<Vec<_>>().join("; ")
}
