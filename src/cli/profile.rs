//! `knack profile`.

use std::process::ExitCode;

use knackmesh_protocol::{
    skill::Level,
    terms::{Availability, Language, Region, WorkMode},
    text::shown,
    vocabulary::Vocabulary,
};

use super::{Outcome, Screen, client, level};
use crate::{
    api::{Error, Exit},
    client::wallet::profile::{LEVEL_HINT, ProfileEdit, Reading},
    home::Home,
    service::names,
};

/// Show or change your profile: working conditions and self-asserted skills
///
/// The profile holds your working conditions (region, languages, mode, availability) and the occupations, licences
/// and skills that you claim without proof. Changing it publishes nothing; see `knack preview`.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack profile --region DE-BE --language de --language en --mode remote
  knack profile --claim haskell=3 --drop cobol
  knack profile --claim electrician --claim 'driving licence'")]
pub struct Args {
    /// Country, or subdivision (ISO 3166): DE, DE-BE; `none` removes it
    #[arg(long, value_name = "REGION")]
    region: Option<String>,

    /// Language of work (BCP 47), replacing those set before; may be repeated
    #[arg(long, value_name = "TAG")]
    language: Vec<Language>,

    /// remote, hybrid or onsite, replacing those set before; may be repeated
    #[arg(long, value_name = "MODE")]
    mode: Vec<WorkMode>,

    /// The first day you can start: YYYY-MM-DD
    #[arg(long, value_name = "DAY")]
    available: Option<Availability>,

    /// An occupation, a licence, or a skill with its level, claimed without proof; may be repeated
    #[arg(long, value_name = "NAME[=LEVEL]", value_parser = optional_level)]
    claim: Vec<(String, Option<Level>)>,

    /// A claim to drop; may be repeated
    #[arg(long, value_name = "NAME")]
    drop: Vec<String>,
}

/// `SKILL=LEVEL`, or an occupation or credential, which needs no level.
pub(super) fn claim(text: &str) -> Result<(String, Level), String> {
    match optional_level(text)? {
        (name, Some(level)) => Ok((name, level)),
        (name, None) => {
            let ids = names::requirement(&name, &Vocabulary::standard()).unwrap_or_default();
            let found = ids.into_iter().next().and_then(|id| names::without_level(&name, id));
            found.map(|(id, level)| (id.to_string(), level)).ok_or_else(|| LEVEL_HINT.to_owned())
        }
    }
}

fn optional_level(text: &str) -> Result<(String, Option<Level>), String> {
    match text.rsplit_once('=') {
        Some((name, number)) => Ok((name.to_owned(), Some(level(number)?))),
        None => Ok((text.to_owned(), None)),
    }
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let edit = ProfileEdit {
            region: self.region.as_deref().map(region).transpose()?,
            languages: self.language,
            modes: self.mode,
            available: self.available,
            claim: self.claim,
            drop: self.drop,
        };
        let on_reading = |reading: Reading<'_>| match reading {
            Reading::As { name, kind, label } => {
                screen.say(&format!("`{}` is read as the {kind} {label}", shown(name)));
            }
            Reading::NotLicence(label) => {
                screen.say(&format!("if you hold the credential, too: `knack profile --claim \"{label}\"`"));
            }
        };
        let profile = client(home).wallet().edit_profile(edit, &on_reading).await?;
        screen.show(&profile, || {
            let list = |items: Vec<String>| if items.is_empty() { "-".to_owned() } else { items.join(", ") };
            let terms = &profile.terms;
            data!("region     {}", list(terms.region.iter().map(ToString::to_string).collect()));
            data!("languages  {}", list(terms.languages.iter().map(ToString::to_string).collect()));
            data!("modes      {}", list(terms.modes.iter().map(ToString::to_string).collect()));
            data!("available  {}", list(terms.available.iter().map(ToString::to_string).collect()));
            let claims = profile.claims.iter().map(ToString::to_string).collect();
            data!("claims     {}", list(claims));
        });
        let session = client(home);
        let publication = session.publication().state().await?;
        if let Some(notice) = super::lease::draft_notice(&session, &publication).await {
            screen.say(notice);
        }
        Ok(ExitCode::SUCCESS)
    }
}

/// A region, or `none`.
fn region(text: &str) -> Result<Option<Region>, Error> {
    (text != "none").then(|| text.parse::<Region>()).transpose().map_err(|e| {
        let hint = "write a country code such as DE, or a subdivision such as DE-BE";
        Error::new(Exit::Usage, e.to_string(), hint)
    })
}
