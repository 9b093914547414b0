//! `knack credential present`.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
    process::ExitCode,
};

use clap::{ValueEnum, builder::NonEmptyStringValueParser};
use knackmesh_protocol::{
    credential::{Credential, Format},
    id::Id,
};

use crate::{
    Outcome, Screen,
    api::{Error, ShowOrder, ShownRow},
    client,
    client::wallet::source::proof_beside,
    home::Home,
    source::read,
    wallet_link::{self, Choice},
    writing::{folder, write_copy},
};

/// Show your credentials to a verifier
///
/// With a verifier's link (OpenID4VP), this prints what would be shared, and sends it once you agree.
///
/// Without a link, the presentation is bound to one verifier and its challenge, and signed with your DID. An SD-JWT discloses only
/// the claims requested by a DCQL query or by --skill. Nothing is sent: give the output to the verifier, with the
/// status lists that --staple writes, so that it need not contact the issuer. `knack credential disclosures` lists
/// past presentations.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack credential present 'https://employer.example/interactions/ID?iuv=1'
  knack credential present --challenge n-0S6_WzA2Mj --domain https://verifier.example --skill rust
  knack credential present --challenge n-0S6_WzA2Mj --domain https://verifier.example --dcql query.json --json
  knack credential present --challenge n-0S6_WzA2Mj --domain https://verifier.example --staple status
  knack credential present --challenge n-0S6_WzA2Mj --domain did:web:verifier.example --format vp-jwt")]
pub struct Args {
    /// The verifier's link, in single quotes: openid4vp://... or an interaction URL
    #[arg(value_name = "LINK", conflicts_with_all = ["challenge", "domain", "dcql", "skill", "staple", "out", "format"])]
    link: Option<String>,

    /// Send the answer to the link without asking
    #[arg(long, requires = "link")]
    yes: bool,

    /// Tell the link's verifier that you show nothing
    #[arg(long, requires = "link", conflicts_with_all = ["yes", "credential"])]
    decline: bool,

    /// Answer the link only with this credential, by the beginning of its id; may be repeated
    #[arg(long, value_name = "ID", requires = "link")]
    credential: Vec<String>,

    /// The verifier's challenge, or nonce
    #[arg(long, value_name = "TEXT", value_parser = NonEmptyStringValueParser::new(), required_unless_present = "link")]
    challenge: Option<String>,

    /// The audience that the verifier expects: a URL or a DID
    #[arg(long, value_name = "NAME", value_parser = NonEmptyStringValueParser::new(), required_unless_present = "link")]
    domain: Option<String>,

    /// The verifier's request: a file with a DCQL query (OpenID4VP 1.0)
    #[arg(long, value_name = "FILE", conflicts_with_all = ["skill", "format"])]
    dcql: Option<PathBuf>,

    /// Only credentials that state this skill, by URI or name; may be repeated
    #[arg(long, value_name = "URI|NAME")]
    skill: Vec<String>,

    /// Write the cached status lists of the presented credentials into this folder, for `knack verify --status-list`
    #[arg(long, value_name = "DIR")]
    staple: Option<PathBuf>,

    /// Write each presentation to a file of its own in this folder, instead of printing it
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,

    /// The format of the presentation
    #[arg(long, value_enum, default_value_t = Form::EddsaJcs2022)]
    format: Form,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Form {
    /// A W3C Verifiable Presentation, proof over canonical JSON
    #[value(name = "eddsa-jcs-2022")]
    EddsaJcs2022,
    /// A W3C Verifiable Presentation, proof over canonical RDF
    #[value(name = "eddsa-rdfc-2022")]
    EddsaRdfc2022,
    /// A W3C Verifiable Presentation as a token (vp+jwt)
    #[value(name = "vp-jwt")]
    VpJwt,
    /// Each SD-JWT VC separately, with key binding; credentials in other formats are skipped
    #[value(name = "sd-jwt")]
    SdJwt,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        if let Some(link) = &self.link {
            let choice = Choice { yes: self.yes, decline: self.decline, only: self.credential };
            return wallet_link::present(link, choice, home, screen).await;
        }
        let format = match self.format {
            Form::EddsaJcs2022 => Format::Jcs,
            Form::EddsaRdfc2022 => Format::Rdfc,
            Form::VpJwt => Format::VcJwt,
            Form::SdJwt => Format::SdJwt,
        };
        let dcql = self.dcql.as_deref().map(read).transpose()?;
        let order = ShowOrder {
            dcql,
            skills: self.skill,
            challenge: self.challenge.unwrap_or_default(),
            domain: self.domain.unwrap_or_default(),
            format,
            preview: false,
        };
        let (rows, left_out) = client(home).wallet().show(order).await?;
        for why in left_out {
            screen.say(&format!("left out {why}"));
        }
        if let Some(dir) = &self.staple {
            staple(&rows, dir, screen)?;
        }
        if let Some(dir) = &self.out {
            write_each(&rows, dir, screen)?;
        }
        screen.show(&rows, || {
            if self.out.is_some() {
                return;
            }
            if rows.len() > 1 {
                let count = rows.len();
                screen.say(&format!(
                    "{count} presentations, one per line; --out DIR writes each to a file of its own"
                ));
            }
            for row in &rows {
                let what = row.credentials.join(", ");
                let part = row.query.as_ref().map_or_else(String::new, |query| format!("for `{query}`: "));
                let disclosed = match row.disclosed.as_slice() {
                    [] => String::new(),
                    paths => format!("; disclosed: {}", paths.join(", ")),
                };
                screen.say(&format!("{part}{what}{disclosed}"));
                data!("{}", row.presentation);
            }
        });
        Ok(ExitCode::SUCCESS)
    }
}

/// Writes each presentation into a file of its own.
fn write_each(rows: &[ShownRow], dir: &Path, screen: &Screen) -> Result<(), Error> {
    folder(dir)?;
    for (row, number) in rows.iter().zip(1..) {
        let path = dir.join(format!("presentation-{number}"));
        write_copy(&path, row.presentation.as_bytes())?;
        if !row.log_proofs.is_empty() {
            write_copy(&proof_beside(&path), row.log_proofs.concat().as_bytes())?;
        }
        screen.say(&format!("wrote {}: {}", path.display(), row.credentials.join(", ")));
    }
    Ok(())
}

/// The name of a list's file: the last part of its URL, and what tells it from others of that name. So what is written again
/// takes the place of what was written before.
fn name_of(list: &str) -> String {
    let url =
        Credential::parse(list).ok().and_then(|list| Some(list.statements().get("id")?.as_str()?.to_owned()));
    let url = url.unwrap_or_default();
    let part = url.trim_end_matches('/').rsplit('/').next().unwrap_or_default();
    let part: String =
        part.chars().filter(|c| c.is_ascii_alphanumeric() || "-_".contains(*c)).take(64).collect();
    let digest: String = Id::of(url.as_bytes()).to_string().chars().take(8).collect();
    format!("{}-{digest}", if part.is_empty() { "status-list" } else { &part })
}

/// Writes the status lists of `rows` into the folder `dir`, each once.
fn staple(rows: &[ShownRow], dir: &Path, screen: &Screen) -> Result<(), Error> {
    let lists: BTreeSet<&String> = rows.iter().flat_map(|row| &row.status_lists).collect();
    let proofs: BTreeSet<&str> = rows.iter().flat_map(|row| &row.log_proofs).map(String::as_str).collect();
    if !proofs.is_empty() {
        folder(dir)?;
        let path = dir.join("logged.tlog-proof");
        write_copy(&path, proofs.into_iter().collect::<String>().as_bytes())?;
        screen.say(&format!("stapled {}", path.display()));
    }
    if lists.is_empty() {
        screen
            .say("no status list is cached for the presented credentials: `knack credential list --fetch` fetches them");
        return Ok(());
    }
    folder(dir)?;
    for text in lists {
        let path = dir.join(name_of(text));
        write_copy(&path, text.as_bytes())?;
        screen.say(&format!("stapled {}", path.display()));
    }
    Ok(())
}
