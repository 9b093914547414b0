//! `knack inquiry organisation`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::limits::LOGO_BYTES_MAX;

use super::attachment;
use crate::{
    Outcome, Screen, client,
    client::{inquiry::OrganisationProfile, writing::write_new},
    home::Home,
};

/// Show or set your organisation's name, website, contact and logo
///
/// Your inquiries state the name and the website. Candidates see the name as not verified until they have checked the
/// website, which needs the verification file.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack inquiry organisation --name 'Example Hospital' --website example.org --contact jobs@example.org
  knack inquiry organisation --verification-file did-configuration.json")]
pub struct Args {
    /// The organisation's name
    #[arg(long, value_name = "TEXT")]
    name: Option<String>,

    /// Its website; '' removes it
    #[arg(long, value_name = "DOMAIN")]
    website: Option<String>,

    /// An e-mail address or a phone number, also for questions about personal data
    #[arg(long, value_name = "TEXT")]
    contact: Option<String>,

    /// A PNG or JPEG picture of at most 2 MiB
    #[arg(long, value_name = "FILE")]
    logo: Option<PathBuf>,

    /// Remove the logo
    #[arg(long, conflicts_with = "logo")]
    no_logo: bool,

    /// Write a new file to publish on the website; it is valid for a year
    #[arg(long, value_name = "FILE")]
    verification_file: Option<PathBuf>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let Args { name, website, contact, logo, no_logo, verification_file } = self;
        let client = client(home);
        let mut profile = client.inquiry().organisation().await?;
        if name.is_some() || website.is_some() || contact.is_some() || logo.is_some() || no_logo {
            let before = profile.unwrap_or_default();
            let logo = logo.map(|path| attachment(&path, LOGO_BYTES_MAX)).transpose()?;
            let changed = OrganisationProfile {
                name: name.unwrap_or(before.name),
                website: website.unwrap_or(before.website),
                contact: contact.unwrap_or(before.contact),
                logo: logo.or(before.logo).filter(|_| !no_logo),
            };
            profile = Some(client.inquiry().set_organisation(changed).await?);
        }
        if let Some(path) = verification_file {
            let file = client.inquiry().verification_file().await?;
            write_new(&path, file.text.as_bytes())?;
            screen.say(&format!(
                "publish {} at {}, then run `knack inquiry check-website`",
                path.display(),
                file.url
            ));
        }
        screen.show(&profile, || match &profile {
            Some(profile) => {
                data!("name       {}", profile.name);
                data!("website    {}", if profile.website.is_empty() { "none" } else { &profile.website });
                data!("contact    {}", profile.contact);
                profile.logo.iter().for_each(|logo| data!("logo       {} bytes", logo.bytes.len()));
            }
            None => {
                screen.say("no organisation is set: `knack inquiry organisation --name NAME --contact EMAIL`")
            }
        });
        Ok(ExitCode::SUCCESS)
    }
}
