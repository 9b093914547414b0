//! `knack issuer reissue`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_node::verify::{Asker, Question};
use knackmesh_protocol::{
    credential::Format,
    key::{Algorithm, Did},
};
use serde::Serialize;

use crate::{
    Outcome, Screen, client,
    client::issuer::reissue::Reissue,
    home::Home,
    issue::{ROOM_BYTES, Written, advise_publishing, printed},
    screen::short,
    sound_did, source,
    writing::{Reserved, vacant},
};

/// Reissue a badge to a DID
///
/// For issuers: a badge that is bound to an e-mail address, or to nobody, is verified and issued by you to the
/// holder's DID, with the same achievement and skills, and with the original as its evidence. From then on you vouch
/// for it: make sure that the DID belongs to the person who earned the badge.
///
/// A badge that you issued can be reissued to another DID of its holder, for example after a lost phone: the dates
/// are kept, and the old badge is revoked.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack issuer reissue badge.png --to did:key:z6Mk... --email ada@example.org --out badge.json
  knack issuer reissue badge.json --to did:key:z6Mk... --offline
  knack issuer reissue badges/ada.json --to did:key:z6Mk... --out ada-new.json")]
pub struct Args {
    /// The badge: Open Badges 3.0 or 2.0, as JSON, a token, or baked into PNG or SVG; or its https address
    #[arg(value_name = "BADGE")]
    badge: String,

    /// The holder's DID
    #[arg(long, value_name = "DID", value_parser = sound_did)]
    to: Did,

    /// The holder's e-mail address, to compare with the badge's recipient
    #[arg(long, value_name = "ADDRESS")]
    email: Option<String>,

    /// Fetch nothing: use cached documents
    #[arg(long)]
    offline: bool,

    /// Add a status list entry, so that it can be revoked and suspended
    #[arg(long)]
    status: bool,

    /// Issue it even if you revoked an earlier reissue of this badge
    #[arg(long)]
    award_revoked: bool,

    /// The file to write, which must not exist [default: standard output]
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

/// What was issued again, and what must be known of that.
#[derive(Serialize)]
struct Reissued {
    #[serde(flatten)]
    written: Written,
    /// Who awarded the original.
    original_issuer: String,
    /// The id of the badge that it takes the place of, when that was your own.
    #[serde(skip_serializing_if = "Option::is_none")]
    replaced: Option<String>,
    warnings: Vec<&'static str>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        if let Some(path) = &self.out {
            vacant(path)?;
        }
        let tell = |question: &Question<'_>| source::announce(question, screen);
        let asker = Asker::new(&source::fetcher(Some(home), self.offline)?, &tell);
        let opened = source::open(&self.badge, &asker).await?;
        let Args { to, email, status, award_revoked, out, .. } = self;
        let (client, reissue) = (client(home), Reissue { email, status, award_revoked, ..Reissue::new(to) });
        let plan = client.issuer().check_reissue(&opened, &reissue, &asker).await?;
        plan.warnings.iter().for_each(|warning| screen.say(warning));
        let file = out.as_deref().map(|path| Reserved::new(path, ROOM_BYTES)).transpose()?;
        let deliver = |text: &str| {
            let printed = printed(text)?;
            let Some((path, file)) = out.as_deref().zip(file) else {
                data!("{printed}");
                return Ok(());
            };
            file.write((printed + "\n").as_bytes())?;
            let reissued = Reissued {
                written: Written::new(path, text, Format::Jcs, Algorithm::EdDsa)?,
                original_issuer: plan.original_issuer.clone(),
                replaced: plan.replaced.clone(),
                warnings: plan.warnings.clone(),
            };
            screen.show(&reissued, || screen.say(&format!("wrote {}", reissued.written.file)));
            Ok(())
        };
        client.issuer().reissue(&plan, deliver).await?;
        if plan.revokes {
            screen.say("the old badge is revoked");
            advise_publishing(&client, screen).await?;
        } else if plan.replaced.is_some() {
            screen.say("the old badge has no status and stays valid: ask its holder to delete it");
        } else {
            screen.say(&format!(
                "you vouch for {} of {} from now on, and no longer {}",
                plan.name,
                short(reissue.to.as_str()),
                plan.original_issuer
            ));
        }
        Ok(ExitCode::SUCCESS)
    }
}
