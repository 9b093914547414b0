//! Rows below the headings that belong to no record: second tables, repeated headings, labels and totals.

use super::{Table, table::plain, wording::Wording};
use crate::{
    api::table::{RowKind, TableKind},
    files::table::Fits,
};

const TOTALS: &str = "total totals subtotal sum summe gesamt gesamtsumme somme totale totaal suma razem count anzahl average \
    averages avg mean median durchschnitt mittelwert moyenne promedio gemiddelde srednia 合計";
/// Words beside them: `Grand total`, `Class average`.
const TOTAL_QUALIFIERS: &str = "grand sub class overall course group general running of the all students participants \
    employees staff headcount score grade de la classe";

/// Skips repeated headings, notes, and everything from the headings of a second table on.
pub(super) fn skip_foreign_rows(table: &mut Table, kind: TableKind, fits: Fits<'_>) {
    let headings: Vec<String> = table.columns().iter().map(|heading| plain(heading)).collect();
    let width = headings.iter().filter(|heading| !heading.is_empty()).count();
    let filled =
        |row: usize| table.cells(row).into_iter().filter(|cell| !cell.is_empty()).collect::<Vec<_>>();
    let rows: Vec<usize> = table.rows().collect();
    let (mut repeated, mut labels, mut second) = (Vec::new(), Vec::new(), rows.len());
    let mut follows_title = false;
    for (at, row) in rows.iter().copied().enumerate() {
        let (cells, is_apart) = (filled(row), table.follows_gap(row));
        let is_text = |cell: &&str| cell.contains(char::is_alphabetic) && !cell.contains('@');
        if table.columns().iter().enumerate().all(|(column, heading)| table.cell(row, column) == heading) {
            repeated.push(row);
            labels.extend(follows_title.then(|| rows[at - 1]));
        } else if at > 0
            && (is_apart || follows_title)
            && cells.len() > 1
            && cells.iter().all(is_text)
            && fits(&cells) + usize::from(cells.iter().any(|cell| headings.contains(&plain(cell)))) > 1
        {
            second = at - usize::from(follows_title);
            break;
        } else if let ([cell], true) = (cells.as_slice(), width > 1 && is_text(&cells[0])) {
            let words = cell.split_whitespace().count();
            let is_prose =
                cell.contains(": ") || words > 5 || words > 1 && cell.contains(|c: char| c.is_ascii_digit());
            if cell.ends_with(':')
                || is_prose && (is_apart || matches!(kind, TableKind::ClassList | TableKind::MemberList))
            {
                labels.push(row);
            }
        }
        follows_title = cells.len() == 1 && width > 1 && is_apart;
    }
    table.skip(RowKind::SecondTable, rows[second..].to_vec());
    table.skip(RowKind::Headings, repeated);
    table.skip(RowKind::Label, labels);
}

impl Table {
    /// Whether a row sums up others: it holds nothing but numbers, and perhaps says that it is a total.
    #[doc(hidden)]
    pub fn is_total(&self, row: usize) -> bool {
        let is_number =
            |cell: &str| cell.chars().all(|c| c.is_ascii_digit() || ".,%-+ :/€£$¥\u{a0}".contains(c));
        let is_label = |cell: &str| {
            let wording = Wording::of(cell);
            let is_part = |word: &str| {
                [TOTALS, TOTAL_QUALIFIERS].iter().any(|list| list.split(' ').any(|own| own == word))
            };
            wording.has(TOTALS) && wording.words().all(is_part)
        };
        self.cells(row).iter().all(|cell| is_number(cell) || cell.len() < 40 && is_label(cell))
    }
}
