//! `knack inquiry interview`.

use std::{path::PathBuf, process::ExitCode};

use super::{answered, written};
use crate::{
    Outcome, Screen,
    api::{Code, Error, Exit},
    client,
    client::{
        inquiry::{Interview, Proposal},
        issuer::PaperLanguage,
    },
    home::Home,
    screen::instant,
    writing::write_whole,
};

/// Propose, accept or cancel an interview, or save it for your calendar
///
/// Either party can propose a time, which replaces an earlier one. Without an option, shows the latest proposal.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack inquiry interview 3 --at '2027-01-14 10:00' --where 'Main entrance'
  knack inquiry interview 3 --accept
  knack inquiry interview 3 --calendar interview.ics")]
pub struct Args {
    /// The inquiry's number
    #[arg(value_name = "N")]
    number: u64,

    /// Propose this day and time, in your time zone unless it ends with an offset
    #[arg(long, value_name = "TIME", group = "step")]
    at: Option<String>,

    /// How long it lasts
    #[arg(long, value_name = "N", default_value_t = Proposal::MINUTES, requires = "at")]
    minutes: u32,

    /// An address or a link
    #[arg(long = "where", value_name = "TEXT", requires = "at")]
    place: Option<String>,

    /// Accept the other party's proposal
    #[arg(long, group = "step")]
    accept: bool,

    /// Decline the proposal, or call the interview off
    #[arg(long, group = "step")]
    cancel: bool,

    /// A message to send with that
    #[arg(long, value_name = "TEXT", value_parser = written, requires = "step")]
    message: Option<String>,

    /// Write the interview to an iCalendar file
    #[arg(long, value_name = "FILE", conflicts_with = "step")]
    calendar: Option<PathBuf>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let (number, message) = (self.number, self.message.unwrap_or_default());
        if let Some(time) = &self.at {
            let proposal = Proposal {
                minutes: self.minutes,
                place: self.place.unwrap_or_default(),
                message,
                ..Proposal::at(time)?
            };
            let report = client(home).inquiry().propose_interview(number, proposal).await?;
            return answered(home, screen, &report).await;
        }
        // What is answered is what was last shown, so nothing is fetched first.
        if !self.accept && !self.cancel {
            crate::hub::member::catch_up_briefly(home, screen).await;
        }
        let interview = client(home).inquiry().interview(number).await?.ok_or_else(|| {
            let hint = format!("propose one: `knack inquiry interview {number} --at TIME`");
            Error::new(Exit::Refused, format!("inquiry {number} has no interview"), hint)
                .with_code(Code::INTERVIEW_NOT_OPEN)
        })?;
        if self.accept || self.cancel {
            let report = match self.accept {
                true => client(home).inquiry().accept_interview(number, interview.round, &message).await?,
                false => client(home).inquiry().cancel_interview(number, interview.round, &message).await?,
            };
            client(home).inquiry().interview(number).await?.iter().for_each(|now| screen.say(&line(now)));
            return answered(home, screen, &report).await;
        }
        if let Some(path) = &self.calendar {
            write_whole(path, &client(home).inquiry().calendar(number, PaperLanguage::English).await?.bytes)?;
            screen.say(&format!("saved {}", path.display()));
        }
        screen.show(&interview, || data!("{}", line(&interview)));
        Ok(ExitCode::SUCCESS)
    }
}

pub(super) fn line(interview: &Interview) -> String {
    let Interview { state, is_own, start, minutes, place, .. } = interview;
    let (by, place) = (
        if *is_own { "your" } else { "their" },
        if place.is_empty() { String::new() } else { format!(", {place}") },
    );
    format!("{}: {}, {minutes} minutes{place} ({by} proposal)", state.as_str(), instant(*start))
}
