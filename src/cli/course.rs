//! `knack course`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::{role::Currency, text::shown};

use super::{
    Outcome, Screen, announced, client, columns, lasting_ms, model,
    screen::{WEAK, counted, table},
    writing::{write_new, write_whole},
};
use crate::{
    api::{Error, Exit},
    client::{
        jobs::PostingOptions,
        readers::catalogue::drafts::{Defaults, OfferDrafts, Stated},
    },
    home::Home,
    taxonomies,
};

/// Draft and post courses, with the skills that they teach
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack course new --from courses.csv --out offers.json
  knack job path 'data analyst' --offers offers.json")]
pub struct Args {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, clap::Subcommand)]
enum Action {
    /// Read courses from a table, a school's web page or a course description
    ///
    /// If a course names no skills, they are guessed from its title and description. Learning paths ignore guessed
    /// skills until you confirm them, with --confirm or by removing `guessed` from the file.
    #[command(after_help = "\
Examples:
  knack course new --from courses.csv --out offers.json
  knack course new --from college.html --confirm --out offers.json

A table has a line for each course:
  title,gains,needs,cost,days,provider
  SQL in a week,SQL=3; data quality assessment,,390 EUR,5,City college")]
    New {
        /// A table, a web page with schema.org courses, a document, or this command's output; - reads standard input
        #[arg(long, value_name = "FILE")]
        from: PathBuf,

        /// The currency of amounts that have none, or only a symbol such as $ [default: EUR]
        #[arg(long, value_name = "CODE")]
        currency: Option<Currency>,

        /// The price of courses that state none, such as 0 or '49 USD'
        #[arg(long, value_name = "AMOUNT")]
        price: Option<String>,

        /// The duration of courses that state none, such as '4 weeks'
        #[arg(long, value_name = "TIME")]
        duration: Option<String>,

        #[command(flatten)]
        choices: columns::Corrections,

        /// Confirm the guessed skills
        #[arg(long)]
        confirm: bool,

        /// Write the courses to this file
        #[arg(long, value_name = "FILE")]
        out: Option<PathBuf>,
    },
    /// Post courses to the network, for a limited time
    ///
    /// Postings contain your DID and the registration URLs. A course replaces an earlier one with the same title.
    #[command(
        after_help = "Example:\n  knack course publish offers.json --register https://college.example/courses --for 7d"
    )]
    Publish {
        /// A table, a web page with courses, or a file written by `knack course new`
        #[arg(value_name = "FILE")]
        offers: PathBuf,
        /// The registration URL, for courses that have none
        #[arg(long, value_name = "URL")]
        register: Option<String>,
        /// The currency of amounts that have none, or only a symbol such as $ [default: EUR]
        #[arg(long, value_name = "CODE")]
        currency: Option<Currency>,
        /// For how long, at most 7d
        #[arg(long = "for", value_name = "DURATION", default_value = "7d", value_parser = lasting_ms)]
        lease: u64,
        #[command(flatten)]
        dated: announced::Dated,
    },
    /// List the posted courses
    #[command(after_help = "Example:\n  knack course list")]
    List {
        /// Only your own
        #[arg(long)]
        own: bool,
    },
    /// Withdraw your postings
    #[command(after_help = "Example:\n  knack course withdraw 'SQL in a week'")]
    Withdraw {
        /// Titles, or ids as `knack course list` shows them
        #[arg(value_name = "TITLE|ID", required = true)]
        names: Vec<String>,
    },
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let vocabulary = taxonomies::vocabulary(home);
        let (from, defaults, choices, confirm, out) = match self.action {
            Action::List { own } => return announced::list(home, false, own, screen).await,
            Action::Withdraw { names } => return announced::withdraw(home, names, false, screen).await,
            Action::Publish { offers, register, currency, lease, dated } => {
                let choices = client(home).table_choices(Default::default()).await?;
                let input = announced::input(&offers)?.with_choices(choices);
                let drafts = OfferDrafts::read_complete(&input, currency.as_ref(), &vocabulary)?;
                say_skipped(&offers, &drafts, screen);
                let left_out = |line| screen.say(&format!("left out: {line}"));
                let contents = drafts.file().to_post(register.as_deref(), &vocabulary, left_out)?;
                return dated.post(contents, PostingOptions::default(), lease, home, screen).await;
            }
            Action::New { from, currency, price, duration, choices, confirm, out } => (
                from,
                Defaults { currency, price, duration, model: model(home, screen).map(Into::into) },
                choices,
                confirm,
                out,
            ),
        };
        let client = client(home);
        let input = announced::input(&from)?.with_choices(choices.read(&client).await?);
        let mut file = OfferDrafts::read(&input, &defaults, &vocabulary)?.with_faults(&vocabulary);
        if confirm {
            file.confirm();
        }
        say_skipped(&from, &file, screen);
        if let Some(reading) = &file.reading {
            client.remember_columns(reading).await?;
        }
        // The saved file holds only what is read from it again.
        let skipped =
            (std::mem::take(&mut file.left_out), std::mem::take(&mut file.notes), file.reading.take());
        if let Some(out) = &out {
            let mut text = serde_json::to_string_pretty(&file)
                .map_err(|e| Error::new(Exit::Failed, e.to_string(), "report this"))?;
            text.push('\n');
            let write = if *out == from { write_whole } else { write_new };
            write(out, text.as_bytes())?;
        }
        (file.left_out, file.notes, file.reading) = skipped;
        screen.show(&file, || print(&file));
        if !file.incomplete.is_empty() {
            let courses = counted(file.incomplete.len(), "course");
            let how = match file.incomplete.iter().all(|draft| draft.gains.is_empty()) {
                true => "add a column `skills`, or fill in `gains`",
                false => "add --price AMOUNT or --duration TIME, or fill in `gains`, `cost` and `days`",
            };
            screen.say(&format!("to complete {courses}, {how} under `incomplete` in the file of --out"));
        }
        let guessed = file.offers.iter().filter(|offer| offer.gains.iter().any(|gain| gain.guessed)).count();
        if guessed > 0 {
            let offers = counted(guessed, "course");
            screen
                .say(&format!("the skills of {offers} are guessed, marked ?: change them, or add --confirm"));
        }
        match &out {
            Some(out) => screen.say(&format!("written to {}", out.display())),
            None => screen.say(&format!("{WEAK}keep them with --out FILE{WEAK:#}")),
        }
        Ok(ExitCode::SUCCESS)
    }
}

fn say_skipped(file: &std::path::Path, drafts: &OfferDrafts, screen: &Screen) {
    const LINES: usize = 30;
    if let Some(reading) = &drafts.reading {
        columns::print(&file.display().to_string(), reading, screen);
    }
    for (lead, lines) in [("", &drafts.notes), ("left out: ", &drafts.left_out)] {
        lines.iter().take(LINES).for_each(|line| screen.say(&format!("{lead}{line}")));
        if let Some(more @ 1..) = lines.len().checked_sub(LINES) {
            screen.say(&format!("{lead}{more} more, which `knack course new --json` lists"));
        }
    }
}

fn print(file: &OfferDrafts) {
    let mut rows = table(["offer", "leads to", "asks for", "cost", "days"]);
    let stated = |value: &Option<Stated>| value.as_ref().map_or("?".to_owned(), |value| shown(&value.text()));
    let offers = file
        .offers
        .iter()
        .map(|o| (shown(&o.title), &o.gains, &o.needs, o.cost.to_string(), o.days.to_string()));
    let drafts = file.incomplete.iter().map(|d| {
        (format!("{} (incomplete)", shown(&d.title)), &d.gains, &d.needs, stated(&d.cost), stated(&d.days))
    });
    for (title, gains, needs, cost, days) in offers.chain(drafts) {
        let gains = gains.iter().map(|gain| {
            let name = gain.label.as_deref().unwrap_or(&gain.skill);
            format!("{} {}{}", shown(name), gain.level, if gain.guessed { "?" } else { "" })
        });
        let needs = needs.iter().map(|need| {
            let name = need.label.as_deref().unwrap_or(&need.skill);
            format!("{} {}", shown(name), need.level)
        });
        rows.add_row([
            title,
            gains.collect::<Vec<_>>().join(", "),
            needs.collect::<Vec<_>>().join(", "),
            cost,
            days,
        ]);
    }
    data!("{rows}");
}
