//! The conditions by which an owner chooses the rows of a table: `Result=Pass,Merit`, `Score>=50`.

use std::collections::BTreeSet;

use knackmesh_protocol::{limits::TABLE_VALUES_MAX, text::shown};

use super::{
    import::{Import, folded},
    number,
};
use crate::api::{
    Error,
    table::{RowKind, TableChoices, invalid_choice},
};

impl Import {
    /// Skips the rows that fail a condition, and returns the columns that the conditions name. A row that `continues` the one
    /// above shares its fate.
    #[doc(hidden)]
    pub fn filter(
        &mut self,
        choices: &TableChoices,
        continues: impl Fn(&Import, usize) -> bool,
    ) -> Result<Vec<usize>, Error> {
        let mut conditions: Vec<Condition> = Vec::new();
        for text in &choices.only {
            let new = match Condition::read(text, self, choices.is_form) {
                Err(_) if choices.is_shared => continue,
                read => read?,
            };
            match conditions
                .iter_mut()
                .find(|old| (old.column, old.operator, new.operator) == (new.column, "=", "="))
            {
                Some(old) => old.values.extend(new.values),
                None => conditions.push(new),
            }
        }
        let all: Vec<usize> = self.rows().collect();
        for condition in
            conditions.iter().filter(|condition| condition.operator.len() == 1 || condition.operator == "!=")
        {
            let cells: Vec<String> =
                self.values(condition.column, &all).iter().map(|(cell, _)| comparable(cell)).collect();
            let absent: Vec<&str> = condition
                .values
                .iter()
                .filter(|value| *value != "*" && !cells.contains(value))
                .map(String::as_str)
                .collect();
            let message = format!(
                "no row has `{}` in the column `{}`",
                shown(&absent.join("`, `")),
                self.key(condition.column)
            );
            if absent.len() == condition.values.len() && !choices.is_form {
                return Err(invalid_choice(
                    message,
                    format!("it has {}", self.listed(condition.column, &all)),
                ));
            } else if !absent.is_empty() {
                self.note(message);
            }
        }
        let mut only = BTreeSet::new();
        for Condition { column, operator, values } in &conditions {
            only.extend(values.iter().map(|value| format!("{}{operator}{value}", self.key(*column))));
        }
        self.only = Vec::from_iter(only);
        let mut is_out = false;
        self.skip(RowKind::NotChosen, |import, row| {
            if !continues(import, row) {
                is_out = !conditions.iter().all(|one| one.holds(import.cell(row, one.column)));
            }
            is_out
        });
        Ok(conditions.iter().map(|condition| condition.column).collect())
    }

    /// The values of a column with their counts, for a message.
    #[doc(hidden)]
    pub fn listed(&self, at: usize, rows: &[usize]) -> String {
        let values = self.values(at, rows);
        let value = |(cell, count): &(&str, usize)| match *cell {
            "" => format!("no value ({count})"),
            _ => format!("`{}` ({count})", shown(cell)),
        };
        let more = if values.len() > TABLE_VALUES_MAX { ", and more" } else { "" };
        values.iter().take(TABLE_VALUES_MAX).map(value).collect::<Vec<_>>().join(", ") + more
    }
}

/// A condition on the cells of a column.
struct Condition {
    column: usize,
    operator: &'static str,
    /// In lower case.
    values: Vec<String>,
}

impl Condition {
    fn read(text: &str, import: &Import, is_one_value: bool) -> Result<Condition, Error> {
        let splits = ["!=", ">=", "<=", "="]
            .into_iter()
            .flat_map(|operator| text.match_indices(operator).map(move |(at, _)| (at, operator)));
        let found = splits.into_iter().find_map(|(at, operator)| {
            let heading = text[..at].trim();
            let is_cut = operator == "=" && heading.ends_with(['!', '>', '<']);
            Some((import.find(heading).filter(|_| !is_cut)?, operator, text[at + operator.len()..].trim()))
        });
        let Some((column, operator, value)) = found else {
            let hint = format!("write HEADING=VALUE or HEADING>=NUMBER; {}", import.headings());
            return Err(invalid_choice(format!("`{}` names no column", shown(text)), hint));
        };
        if operator.starts_with(['<', '>']) && number::score(value).is_none() {
            return Err(invalid_choice(
                format!("`{}` is not a number", shown(value)),
                "write HEADING>=50".to_owned(),
            ));
        }
        let whole = folded(value);
        let is_list = operator.len() == 1 || operator == "!=";
        let is_whole = !is_list
            || is_one_value
            || !whole.contains([',', '"'])
            || import.rows().any(|row| comparable(import.cell(row, column)) == whole);
        let values = if is_whole { vec![whole] } else { split(&whole) };
        Ok(Condition { column, operator, values })
    }

    fn holds(&self, cell: &str) -> bool {
        let is_among = || {
            self.values.contains(&comparable(cell))
                || !cell.is_empty() && self.values.iter().any(|value| value == "*")
        };
        let scores = || number::score(cell).zip(number::score(&self.values[0]));
        match self.operator {
            ">=" => scores().is_some_and(|(score, bound)| score >= bound),
            "<=" => scores().is_some_and(|(score, bound)| score <= bound),
            "!=" => !is_among(),
            _ => is_among(),
        }
    }
}

/// The values of a list. One in double quotation marks may have commas.
fn split(mut list: &str) -> Vec<String> {
    let mut values = Vec::new();
    loop {
        let quoted = list.trim_start().strip_prefix('"').and_then(|rest| rest.split_once('"'));
        let (start, rest) = quoted.unwrap_or(("", list));
        let end = rest.split(',').next().unwrap_or_default();
        values.push(format!("{start}{end}").trim().to_owned());
        let Some((_, more)) = rest.split_once(',') else { return values };
        list = more;
    }
}

/// A cell as it is shown for choosing.
fn comparable(cell: &str) -> String {
    folded(&shown(cell))
}
