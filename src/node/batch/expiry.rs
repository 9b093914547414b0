//! Until when somebody counts: the columns that end a licence, a membership or a certificate, and their dates.

use knackmesh_protocol::{limits::CSV_FAULTS_MAX, text::shown, time::Day};

use super::{
    import::{Import, folded, option},
    outcome, people, questions,
    wording::Wording,
};
use crate::{
    api::table::{ColumnRole, ListQuestion, Topic},
    clock::{LocalTime, now, zone},
    files::date::{self, Date, Order},
};

/// Words of headings of a last day. Model-labelled.
pub(super) const EXPIRIES: &str = "exp expiry expires expire expiration expired valid validity until thru through revalidation \
    ablauf ablaufdatum gultig bis vencimiento caducidad echeance validite scadenza validade geldig verloopt wazne";
const MEMBERSHIPS: &str = "member membership dues paid";
const LICENCES: &str = "licence license";

pub(super) const ROLES: [ColumnRole; 3] = [ColumnRole::Expires, ColumnRole::PaidUntil, ColumnRole::Left];
/// Databases write this year for "no end".
const ENDLESS_YEAR: i16 = 9999;

/// The last day that a cell names: a date, a spreadsheet's serial number, a month or a year.
pub(super) fn last_day(text: &str, order: Option<Order>) -> Option<Date> {
    let whole = text.split(['.', ',']).next().unwrap_or_default();
    match whole.parse::<i32>() {
        Ok(1900..2200) if whole == text => return Date::new(text.parse().ok()?, 12, 31).ok(),
        Ok(serial @ (20_000..80_000 | 2_958_465)) => {
            return Date::constant(1899, 12, 30).checked_add(jiff::Span::new().days(serial)).ok();
        }
        _ => {}
    }
    if let [day] = date::read(text).days(order)[..] {
        // `17.02.98` is not in 2098.
        return (day.year() < 2060 || text.contains(&day.year().to_string())).then_some(day);
    }
    let is_year = |part: &str| part.len() == 4 && part.parse::<u16>().is_ok();
    let (month, year) = match text.split_once(['/', '.', '-', ' '])? {
        (month, year) if is_year(year.trim()) => (month, year.trim()),
        (year, month) if is_year(year) => (month, year),
        _ => return None,
    };
    date::read(&format!("1.{month}.{year}")).days(None).pop().map(Date::last_of_month)
}

/// The same where the order does not matter.
pub(super) fn any_day(text: &str) -> Option<Date> {
    last_day(text, Some(Order::DayFirst)).or_else(|| last_day(text, Some(Order::MonthFirst)))
}

/// The last second of a day, unless it stands for "no end".
pub(super) fn last_second(day: Date) -> Option<LocalTime> {
    (day.year() < ENDLESS_YEAR).then(|| zone().through(Day::nearest(day)))
}

pub(super) fn is_ahead(day: Date) -> bool {
    last_second(day).is_none_or(|end| end.instant > now())
}

/// Reads each row's earliest date in the columns of a role.
pub(super) fn days(list: &Import, role: ColumnRole) -> Vec<Option<Date>> {
    let columns: Vec<_> = list.all(role).into_iter().map(|at| (at, list.date_order(at))).collect();
    let rows = list.rows_before_choice();
    let mut days = vec![None; rows.iter().max().map_or(0, |last| last + 1)];
    for row in rows {
        days[row] = columns.iter().filter_map(|(at, order)| last_day(list.date(row, *at), *order)).min();
    }
    days
}

/// Whether a heading names an expiry, and has no other word.
pub(super) fn is_understood(list: &Import, at: usize) -> bool {
    let heading = Wording::of(&list.columns()[at]);
    let owners = if list.is_member_list() { [MEMBERSHIPS, LICENCES] } else { ["certificate", ""] };
    heading.has(EXPIRIES) && heading.is_made_of(&[EXPIRIES, people::DATES, owners[0], owners[1]])
}

/// The day of a cell that is no bare number, which may be a postcode.
fn day(cell: &str) -> Option<Date> {
    any_day(cell).filter(|_| !cell.bytes().all(|b| b.is_ascii_digit()))
}

fn is_rare(list: &Import, at: usize) -> bool {
    let rows = list.rows_before_choice();
    2 * rows.iter().filter(|row| !list.cell(**row, at).is_empty()).count() <= rows.len()
}

/// Whether few members have a date under an unknown heading. It may end a ban as well as a membership.
pub(super) fn may_exclude(list: &Import, at: usize) -> bool {
    list.is_member_list()
        && list.role(at) == ColumnRole::Unread
        && !is_understood(list, at)
        && is_rare(list, at)
        && list.sample(at).any(|cell| day(cell).is_some())
}

/// Guesses the columns. A date that is ahead may be an expiry, unless few people have one.
pub(super) fn suggest(list: &mut Import, subject: &str) {
    let dated = list.unread(|at| !is_rare(list, at));
    let latest = dated.iter().filter_map(|at| Some((list.sample(*at).filter_map(day).max()?, *at))).max();
    for at in list.unread(|at| !may_exclude(list, at)) {
        let heading = Wording::of(&list.columns()[at]);
        let is_named = match is_understood(list, at) {
            true => list.sample(at).any(|cell| outcome::verdict(cell).is_none()),
            false => {
                heading.has(EXPIRIES)
                    && !heading.has("from ab")
                    && list.sample(at).any(|cell| any_day(cell).is_some())
            }
        };
        let is_membership = heading.has(MEMBERSHIPS) || subject == "membership";
        if is_named
            || latest.is_some_and(|(day, column)| column == at && is_ahead(day))
            || dated.contains(&at) && list.is_mostly(at, |cell| day(cell).is_some_and(is_ahead))
        {
            let has_grace = list.is_member_list() && is_membership && !heading.has(LICENCES);
            list.suggest(if has_grace { ColumnRole::PaidUntil } else { ColumnRole::Expires }, [at]);
        }
    }
}

/// Open for a guessed column, for a cell that is no date, and for a member list whose dates are all unread.
pub(super) fn question(list: &Import) -> ListQuestion {
    let ends: Vec<usize> = ROLES.into_iter().flat_map(|role| list.all(role)).collect();
    if ends.is_empty() {
        let dated =
            list.unread(|at| list.is_member_list() && list.is_mostly(at, |cell| any_day(cell).is_some()));
        let question = list.question(Topic::Until, &dated);
        return match dated.is_empty() || list.answers.no_end {
            true => question,
            false => question.open(
                format!("until when does each person count? There are dates in {}", list.named(&dated)),
                format!("{} (or =paid-until, =left), or --no-end", option("column", "HEADING=expires")),
            ),
        };
    }
    let mut question = list.question(Topic::Until, &ends);
    let guessed: Vec<usize> =
        ends.iter().copied().filter(|at| !list.is_chosen(*at) && !is_understood(list, *at)).collect();
    if !guessed.is_empty() {
        question = question.open(
            format!("until when does each person count? Perhaps until the date in {}", list.named(&guessed)),
            format!("{} (=ignore for a column that ends nothing)", questions::confirmation(list, &guessed)),
        );
    }
    for at in ends {
        let (key, order) = (list.key(at), list.date_order(at));
        let is_read = |text: &str| {
            text.is_empty() && list.role(at) == ColumnRole::Left
                || if order.is_some() { last_day(text, order) } else { any_day(text) }.is_some()
        };
        let unread: Vec<usize> = list.rows().filter(|row| !is_read(list.date(*row, at))).collect();
        let is_endless = |cell: &str| {
            let answer = folded(&format!("{key}={}", shown(cell)));
            list.answers.no_end_if.iter().any(|given| folded(given) == answer)
        };
        let cells = list.values(at, &unread).into_iter().filter(|(cell, _)| !is_endless(cell));
        let cells: Vec<String> = cells.take(CSV_FAULTS_MAX).map(|(cell, _)| shown(cell)).collect();
        if let Some(first) = cells.first() {
            question = question.open(
                format!("`{key}` has cells that are no date: {}", list.listed(at, &unread)),
                format!(
                    "{} if such a cell means no end, or {} to leave its rows out",
                    option("no-end-if", &format!("{key}={first}")),
                    option("only", &format!("{key}!={first}")),
                ),
            );
        }
        question.cells.extend(cells.into_iter().map(|cell| (key.to_owned(), cell)));
    }
    question.cells.truncate(CSV_FAULTS_MAX);
    question
}
