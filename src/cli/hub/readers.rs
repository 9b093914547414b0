//! `knack hub readers`.

use std::process::ExitCode;

use clap::builder::{BoolishValueParser, PossibleValuesParser, TypedValueParser};
use knackmesh_protocol::{hub::directory::Hires, time::Timestamp};

use super::moderation::BY;
use crate::{
    Outcome, Screen,
    api::{Error, Exit},
    client,
    client::console::readers::HubReaders,
    home::Home,
    screen::{instant, table, typed},
};

/// The values of `--hires`.
pub(crate) fn hires_parser() -> impl TypedValueParser<Value = Hires> {
    PossibleValuesParser::new(Hires::ALL.map(Hires::as_str)).try_map(|name| name.parse::<Hires>())
}

/// Asks a person at the terminal who has not said for whom an employer hires. A script is not asked.
pub(crate) fn hires_or_asked(given: Option<Hires>, is_employer: bool) -> Result<Option<Hires>, Error> {
    if given.is_some() || !is_employer {
        return Ok(given);
    }
    let question = "Is it an agency, which recruits for clients? Members can hide from those. (yes or no): ";
    match typed(question).map(|answer| answer.to_lowercase()).as_deref() {
        None => Ok(None),
        Some("y" | "yes") => Ok(Some(Hires::Agency)),
        Some("n" | "no") => Ok(Some(Hires::Itself)),
        Some(_) => {
            let hint = "answer yes or no, or give --hires agency or --hires itself";
            Err(Error::new(Exit::Usage, "not answered, so nothing was changed", hint))
        }
    }
}

/// List who reads your members' profiles, say who hires, stop a partner's employers, or raise a limit
///
/// An organisation reads profiles if it hires, and you or a partner have confirmed it. Members who hide from anybody are hidden
/// from agencies too.
#[derive(Debug, clap::Args)]
#[command(group = clap::ArgGroup::new("whom").requires("change"), group = clap::ArgGroup::new("change").multiple(true).requires("whom"), after_help = "\
Examples:
  knack hub readers
  knack hub readers 'Sample Staffing' --hires agency
  knack hub readers 'Sample Lakeside Hospital' --limits 3
  knack hub readers --partner midwives.example --reads no")]
pub struct Args {
    /// An organisation
    #[arg(value_name = "NAME|DID", group = "whom")]
    which: Option<String>,

    /// For whom it hires
    #[arg(long, value_name = "WHOM", group = "change", conflicts_with = "partner", value_parser = hires_parser())]
    hires: Option<Hires>,

    /// A partner hub instead: all employers that it has confirmed
    #[arg(long, value_name = "HUB", group = "whom")]
    partner: Option<String>,

    /// Whether that partner's employers read profiles
    #[arg(long, value_name = "yes|no", group = "change", conflicts_with = "which", value_parser = BoolishValueParser::new(), hide_possible_values = true)]
    reads: Option<bool>,

    /// Multiply the usual limits by this number; 1 restores them
    #[arg(long, value_name = "N", group = "change")]
    limits: Option<u32>,

    /// Answer the question who hires: all stay as listed
    #[arg(long, conflicts_with = "whom")]
    keep: bool,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let knack = client(home);
        let console = knack.console(BY);
        match (&self.which, &self.partner) {
            (Some(which), _) => console.change_reader(which, self.hires, self.limits).await?,
            (_, Some(hub)) => console.change_partner_reading(hub, self.reads, self.limits).await?,
            _ if self.keep => console.keep_hires().await?,
            _ => {}
        }
        let all = console.readers().await?;
        screen.show(&all, || print(&all, screen));
        Ok(ExitCode::SUCCESS)
    }
}

fn print(all: &HubReaders, screen: &Screen) {
    if all.organisations.is_empty() && all.partners.is_empty() {
        return screen.say("nobody reads profiles here; invite an employer: `knack hub invite --name NAME`");
    }
    let reads = |reads: bool| if reads { "yes" } else { "no" }.to_owned();
    let limits = |factor: u32, until: Option<Timestamp>| {
        let size = if factor == 1 { "usual".to_owned() } else { format!("{factor} times") };
        until.map_or(size.clone(), |until| format!("{size}, reached until {}", instant(until)))
    };
    let mut rows = table(["name", "hires", "reads", "profiles in 30 days", "limits"]);
    for one in &all.organisations {
        rows.add_row([
            one.confirmed_by
                .as_ref()
                .map_or(one.name.clone(), |hub| format!("{} (confirmed by {hub})", one.name)),
            one.hires.to_string(),
            reads(one.reads),
            one.received.to_string(),
            limits(one.factor, one.limit_until),
        ]);
    }
    for one in &all.partners {
        rows.add_row([
            format!("all employers of {}", one.name),
            String::new(),
            reads(one.reads),
            one.received.to_string(),
            limits(one.factor, one.limit_until),
        ]);
    }
    data!("{rows}");
    if all.organisations.iter().any(|one| one.is_unanswered) {
        screen.say("name your agencies and the schools that hire with `knack hub readers NAME --hires agency|itself`, then run `knack hub readers --keep`");
    }
}
