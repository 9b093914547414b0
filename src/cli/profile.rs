//! `knack profile`.

use std::process::ExitCode;

use knackmesh_protocol::{
    skill::Level,
    summary::Terms,
    terms::{Availability, Language, Region, WorkMode},
    text::shown,
    vocabulary::{Vocabulary, licence},
};

use super::{Outcome, Screen, ask, level, mismatch};
use crate::{
    api::{Error, Exit, ProfileOrder, Reply, Request},
    home::Home,
    service::names,
    taxonomies,
};

/// Show or change what you say besides credentials
///
/// Terms (where, how, from when) and the occupations, licences and skills that you claim without proof. Nothing is published by
/// changing it; see `knack preview`.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack profile --region DE-BE --language de --language en --mode remote
  knack profile --claim haskell=3 --drop cobol
  knack profile --claim electrician --claim 'driving licence'")]
pub struct Args {
    /// Country, or a part of it (ISO 3166): DE, DE-BE; `none` removes it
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

const LEVEL_HINT: &str = "write SKILL=LEVEL, such as haskell=3";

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

/// Resolves a claim, and reports any reading other than a skill's exact name.
fn read(
    name: &str,
    level: Option<Level>,
    vocabulary: &Vocabulary,
    screen: &Screen,
) -> Result<(String, Level), Error> {
    let id = names::claim(name, vocabulary)?;
    let (id, level) = match level {
        Some(level) => (id, level),
        None => names::without_level(name, id).ok_or_else(|| {
            Error::new(Exit::Usage, format!("the skill `{}` needs a level", shown(name)), LEVEL_HINT)
        })?,
    };
    let kind = if id.is_occupation() {
        Some("occupation")
    } else if licence::is_exact(&id) {
        Some("credential")
    } else {
        (names::resolve(name, vocabulary).ok().as_ref() != Some(&id)).then_some("skill")
    };
    if let Some(kind) = kind {
        screen.say(&format!("`{}` is read as the {kind} {}", shown(name), vocabulary.display_name(&id)));
    }
    if let Some(licence) = licence::named(name).filter(|licence| licence.id != id) {
        screen
            .say(&format!("if you hold the credential, too: `knack profile --claim \"{}\"`", licence.label));
    }
    Ok((id.to_string(), level))
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let Reply::Profile(now) = ask(home, Request::Profile(ProfileOrder::default())).await? else {
            return Err(mismatch());
        };
        let terms = self.terms(now.terms.clone())?;
        let vocabulary = taxonomies::vocabulary(home);
        let claims = self.claim.iter().map(|(name, level)| read(name, *level, &vocabulary, screen));
        let claim = claims.collect::<Result<_, _>>()?;
        let order = ProfileOrder { terms: (terms != now.terms).then_some(terms), claim, drop: self.drop };
        let Reply::Profile(profile) = ask(home, Request::Profile(order)).await? else {
            return Err(mismatch());
        };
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
        let session = super::client(home);
        let publication = session.call_if_known(&crate::api::publication::state::GetPublication).await?;
        if let Some(notice) = super::lease::draft_notice(&session, &publication).await {
            screen.say(notice);
        }
        Ok(ExitCode::SUCCESS)
    }

    fn terms(&self, mut terms: Terms) -> Result<Terms, Error> {
        match self.region.as_deref() {
            None => {}
            Some("none") => terms.region = None,
            Some(region) => {
                terms.region = Some(region.parse::<Region>().map_err(|e| {
                    let hint = "write a country code such as DE, or a part of a country such as DE-BE";
                    Error::new(Exit::Usage, e.to_string(), hint)
                })?);
            }
        }
        if !self.language.is_empty() {
            terms.languages.clone_from(&self.language);
        }
        if !self.mode.is_empty() {
            terms.modes.clone_from(&self.mode);
        }
        terms.available = self.available.or(terms.available);
        Ok(terms)
    }
}
