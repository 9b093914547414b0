//! `knack inquiry extend`.

use knackmesh_protocol::time::Day;

use super::answered;
use crate::{
    Outcome, Screen,
    api::inquiry::{AgreeToExtension, ListExpiring, ListUnreached, RequestExtension, retention::Retention},
    client,
    home::Home,
};

/// Ask a candidate to let you keep an application longer, or agree to that
///
/// The retention period changes only when the candidate agrees.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack inquiry extend 3
  knack inquiry extend 3 --agree --until 2027-12-31")]
pub struct Args {
    /// The inquiry's number
    #[arg(value_name = "N")]
    number: u64,

    /// The last day (YYYY-MM-DD), at most a year ahead [default: 180 days longer]
    #[arg(long, value_name = "DATE")]
    until: Option<Day>,

    /// Agree to the employer's request for that day
    #[arg(long, requires = "until")]
    agree: bool,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let report = match self.until.filter(|_| self.agree) {
            Some(until) => client(home).call(AgreeToExtension { number: self.number, until }).await?,
            None => client(home).call(RequestExtension { number: self.number, until: self.until }).await?,
        };
        answered(home, screen, &report).await
    }
}

pub(super) fn print(number: u64, is_employer: bool, retention: &Retention) {
    data!("erased by  {}", retention.day());
    match retention.requested {
        Some(day) if is_employer => data!("extension  until {day}: they have not agreed yet"),
        Some(day) => data!("extension  to agree: `knack inquiry extend {number} --agree --until {day}`"),
        None => {}
    }
}

/// Tells an employer what is erased soon, and whom to write to outside Knack.
pub(crate) async fn remind(home: &Home, screen: &Screen) {
    let client = client(home);
    for one in screen.part("what is erased soon", client.call(ListExpiring {}).await).unwrap_or_default() {
        let (number, until) = (one.inquiry, knackmesh_protocol::retention::day(one.until));
        screen.say(&format!(
            "inquiry {number} is erased by {until}; to ask for longer: `knack inquiry extend {number}`"
        ));
    }
    for one in screen.part("who was not reached", client.call(ListUnreached {}).await).unwrap_or_default() {
        screen.say(&format!(
            "the applicant of inquiry {} may not see your message; write to {}",
            one.inquiry, one.contact
        ));
    }
}
