//! The questions about a list of people: name, address, who counts, and until when.
//!
//! A guess fills in a question, and never answers it. Only the owner does, or a heading whose every word is known. Nothing is
//! signed while a question is open. Reasons: `docs/dev/decisions/reading.md`.

#[cfg(test)]
mod tests;

use knackmesh_protocol::text::shown;

use super::{
    expiry,
    import::{Import, option},
    members,
    people::{self, Columns, Purpose},
    selection,
    template::EMAIL,
};
use crate::{
    api::{
        Error,
        table::{ColumnRole, DateOrder, ListAnswers, ListQuestion, NameOrder, TableChoices, Topic},
    },
    files::date::Order,
};

/// Applies the given and the remembered answers, and records the questions.
pub(super) fn ask(list: &mut Import, purpose: Purpose<'_>, choices: &TableChoices) -> Result<(), Error> {
    let (given, former) = (&choices.answers, list.layout.selections.get(&choices.subject).cloned());
    let kept = if choices.is_form { ListAnswers::default() } else { list.layout.answers.clone() };
    list.answers = ListAnswers {
        no_end: given.no_end || kept.no_end,
        no_end_if: [&given.no_end_if[..], &kept.no_end_if].concat(),
        date_order: given.date_order.or(list.layout.answers.date_order),
        name_order: given.name_order.or(list.layout.answers.name_order),
        ..given.clone()
    };
    list.answers.no_end_if.sort();
    list.answers.no_end_if.dedup();
    list.layout.answers = ListAnswers { everybody: false, ignore_others: false, ..list.answers.clone() };

    let recalled =
        former.as_ref().filter(|_| !choices.is_form && choices.only.is_empty() && !given.everybody);
    let conditioned = match recalled {
        Some(former) if !former.only.is_empty() => {
            list.note(format!(
                "as for the last list with these headings, only `{}` counts",
                former.only.join("`, `")
            ));
            list.filter(
                &TableChoices { only: former.only.clone(), is_form: true, ..choices.clone() },
                |_, _| false,
            )?
        }
        _ => list.filter(choices, |_, _| false)?,
    };
    if purpose.takes_expiry && !list.answers.no_end {
        expiry::suggest(list, &choices.subject);
    }
    let mut questions = Vec::new();
    if purpose.is_by_name {
        questions.extend([Some(name(list)), name_order(list), Some(email(list))].into_iter().flatten());
    }
    let until = expiry::question(list);
    let (who, answer) = selection::question(list, &conditioned, former.as_ref(), recalled.is_some());
    if let Some(answer) = answer {
        list.layout.selections.insert(choices.subject.clone(), answer);
    } else if !who.is_open && choices.is_form {
        list.layout.selections.remove(&choices.subject);
    }
    questions.extend([who, until].into_iter().chain(date_order(list)));
    list.questions = questions;
    // After the questions, so that the guess answers none.
    if list.is_member_list() {
        members::guess_number(list);
    }
    Ok(())
}

fn name(list: &Import) -> ListQuestion {
    let columns = Columns::of(list);
    let example = list.rows().map(|row| shown(&columns.full_name(list, row))).find(|name| !name.is_empty());
    let (names, example) = (columns.names, example.unwrap_or_default());
    let mut question = list.question(Topic::Name, &names);
    let has = |role| list.first(role).is_some();
    if !(has(ColumnRole::Name) || has(ColumnRole::FirstName) && has(ColumnRole::Surname)) {
        let options = format!("{} (or =first-name and =surname)", option("column", "HEADING=name"));
        question.open(format!("which column has the whole name? ({})", list.headings()), options)
    } else if names.iter().all(|at| list.is_chosen(*at) || people::is_name_understood(list, *at)) {
        question
    } else {
        let mut options = confirmation(list, &names);
        if names.len() == 1 && !list.is_mostly(names[0], |cell| cell.contains(' ')) {
            options = format!(
                "--column 'HEADING=first-name' --column 'HEADING=surname', or {options} if one word is the whole name"
            );
        }
        let message = format!("is the name in {}? A certificate would say `{example}`", list.named(&names));
        question.cells.push((list.key(names[0]).to_owned(), example));
        question.open(message, options)
    }
}

/// Names stay as they are written. The question is open only if most look like `Voigt, Ada`, unlike `Ben Okoro, BSN`.
pub(super) fn name_order(list: &mut Import) -> Option<ListQuestion> {
    let at = list.first(ColumnRole::Name)?;
    let example = shown(list.sample(at).find(|cell| cell.contains(','))?);
    let mut question = list.question(Topic::NameOrder, &[at]);
    let is_inverted = |cell: &str| {
        cell.split_once(',').is_some_and(|(before, after)| {
            !before.contains(' ') || after.matches(char::is_lowercase).count() > 1
        })
    };
    if list.answers.name_order.is_none() && list.is_mostly(at, is_inverted) {
        list.answers.name_order = Some(NameOrder::SurnameFirst);
        let options = "--names surname-first, or --names as-written".to_owned();
        question =
            question.open(format!("does `{example}` in `{}` have the surname first?", list.key(at)), options);
    }
    question.cells.push((list.key(at).to_owned(), example));
    Some(question)
}

fn email(list: &Import) -> ListQuestion {
    let column = list.first(ColumnRole::Email);
    let question = list.question(Topic::Email, column.as_slice());
    match column {
        Some(at) if !list.is_chosen(at) && list.column(EMAIL) != Ok(at) => question
            .open(format!("is each person's own address in `{}`?", list.key(at)), confirmation(list, &[at])),
        None if list.is_member_list() => question.open(
            format!("which column has the e-mail address? ({})", list.headings()),
            option("column", "HEADING=email"),
        ),
        _ => question,
    }
}

/// Asked where a column does not show whether the day comes first. The other columns give the guess.
fn date_order(list: &mut Import) -> Option<ListQuestion> {
    let columns = expiry::ROLES.into_iter().chain([ColumnRole::Date]).flat_map(|role| list.all(role));
    let (at, example, [a, b]) = columns.filter(|at| list.order(*at).is_none()).find_map(|at| {
        list.rows().find_map(|row| Some((at, list.date(row, at), people::readings(list.date(row, at))?)))
    })?;
    let (mut question, example) = (list.question(Topic::DateOrder, &[at]), shown(example));
    if list.answers.date_order.is_none() {
        let options = "--dates day-first, or --dates month-first".to_owned();
        question = question.open(format!("is `{example}` in `{}` {a} or {b}?", list.key(at)), options);
        let dated = (0..list.columns().len()).filter(|at| list.is_mostly(*at, super::is_date));
        let guess = dated.into_iter().find_map(|at| list.order(at));
        list.answers.date_order = guess
            .map(|order| if order == Order::DayFirst { DateOrder::DayFirst } else { DateOrder::MonthFirst });
    }
    question.cells.push((list.key(at).to_owned(), example));
    Some(question)
}

/// The flags that accept the guessed roles of columns.
pub(super) fn confirmation(list: &Import, columns: &[usize]) -> String {
    let flag = |at: &usize| option("column", &format!("{}={}", list.key(*at), list.role(*at)));
    columns.iter().map(flag).collect::<Vec<_>>().join(" ")
}

impl ListQuestion {
    /// Adds a reason why it is open, and the flags that settle it.
    pub(super) fn open(mut self, message: String, options: String) -> Self {
        let joint = if self.is_open { "; " } else { "" };
        self.message = format!("{}{joint}{message}", self.message);
        self.options = format!("{}{joint}{options}", self.options);
        self.is_open = true;
        self
    }
}

impl Import {
    /// A question about these columns that is not open.
    pub(super) fn question(&self, topic: Topic, columns: &[usize]) -> ListQuestion {
        let unique = columns.iter().enumerate().filter(|(n, at)| !columns[..*n].contains(at));
        ListQuestion {
            topic,
            is_open: false,
            columns: unique.map(|(_, at)| self.key(*at).to_owned()).collect(),
            cells: Vec::new(),
            message: String::new(),
            options: String::new(),
        }
    }

    pub(super) fn open_questions(&self) -> Vec<&ListQuestion> {
        self.questions.iter().filter(|question| question.is_open).collect()
    }

    /// The headings of columns, for a message.
    pub(super) fn named(&self, columns: &[usize]) -> String {
        columns.iter().map(|at| format!("`{}`", self.key(*at))).collect::<Vec<_>>().join(", ")
    }

    pub(super) fn stated_order(&self) -> Option<Order> {
        self.answers
            .date_order
            .map(|order| if order == DateOrder::DayFirst { Order::DayFirst } else { Order::MonthFirst })
    }

    /// The order of day and month that a column shows, or else the owner's answer.
    pub(super) fn date_order(&self, at: usize) -> Option<Order> {
        self.order(at).or(self.stated_order())
    }
}
