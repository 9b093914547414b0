//! `knack issuer reference`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::{skill::Level, time::Day};

use super::pickup;
use crate::{
    Outcome, Screen,
    api::{Error, Exit},
    client,
    client::{
        issuer::{Certificate, PaperLanguage},
        share::Employment,
    },
    clock::today,
    files::date,
    home::Home,
};

/// Issue an employment reference: a role, its dates and skills
///
/// It is a pickup, like a certificate of `knack issue --pickup`. Once collected, it can go into a portfolio.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Example:
  knack issuer reference --name 'Ada Voigt' --role 'Ward nurse' --from 2021-03-01 --until 2026-06-30")]
pub struct Args {
    /// The person's name
    #[arg(long)]
    name: String,
    /// The person's e-mail address
    #[arg(long, value_name = "ADDRESS")]
    email: Option<String>,
    /// The job title
    #[arg(long)]
    role: String,
    /// The first day
    #[arg(long, value_name = "DAY", value_parser = day)]
    from: Day,
    /// The last day; leave it out while the person is employed
    #[arg(long, value_name = "DAY", value_parser = day)]
    until: Option<Day>,
    /// A skill that the person has shown, by URI or name; may be repeated
    #[arg(long, value_name = "URI|NAME")]
    skill: Vec<String>,
    /// The level of those skills, from 1 to 5
    #[arg(long, value_name = "N", requires = "skill", value_parser = crate::level)]
    level: Option<Level>,
    /// The folder for the printable reference and its e-mail
    #[arg(long, value_name = "DIR", default_value = pickup::FOLDER)]
    out: PathBuf,
    /// Their language
    #[arg(long, value_name = "LANGUAGE", default_value = "en", value_parser = pickup::languages())]
    language: PaperLanguage,
}

fn day(text: &str) -> Result<Day, String> {
    date::read(text).day(None).ok_or_else(|| "give a day, such as 2026-06-30".to_owned())
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let (client, period) = (client(home), Employment::new(self.from, self.until));
        if self.until.unwrap_or(self.from) > today() {
            return Err(Error::new(Exit::Usage, "that day is in the future", "give today or an earlier day"));
        }
        let reference = Certificate::reference(self.name, self.email.unwrap_or_default(), self.role, period);
        let reference = Certificate { skills: self.skill, level: self.level, ..reference };
        let created = client.issuer().create_pickup(reference).await?;
        pickup::deliver(&client, created, &self.out, self.language, screen).await?;
        Ok(ExitCode::SUCCESS)
    }
}
