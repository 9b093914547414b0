//! `knack issue`.

mod batch;
mod copies;
mod folder;

use std::{
    path::{Path, PathBuf},
    process::ExitCode,
};

use clap::builder::{PossibleValuesParser, TypedValueParser};
use knackmesh_protocol::{
    credential::{Credential, Format},
    key::{Algorithm, Did},
    skill::Level,
    time::Timestamp,
};
use serde::Serialize;

use super::{
    Outcome, Screen, ask, level, mismatch, sound_did,
    writing::{self, Reserved},
};
use crate::{
    api::{Error, Exit, IssueOrder, PromiseOrder, Reply, Request, rfc3339},
    batch::valid_for_ms,
    clock::now,
    home::Home,
    node::id_of,
    service::names,
    taxonomies,
};

/// Room that is taken for the file of a credential before it is issued.
pub(super) const ROOM_BYTES: usize = 64 * 1024;

/// Sign a credential for somebody: an Open Badge 3.0
///
/// The credential is a W3C Verifiable Credential, signed with this home's DID. Anybody can verify it without asking you.
/// `knack issue batch` issues to many people at once.
#[derive(Debug, clap::Args)]
#[command(
    args_conflicts_with_subcommands = true,
    subcommand_negates_reqs = true,
    after_help = "\
Examples:
  knack issue --to did:key:z6Mk... --skill rust --level 4 --out rust.json
  knack issue --to did:key:z6Mk... --skill python --skill SQL --level 3 --achievement 'Data course' --expires 2y
  knack issue --to did:key:z6Mk... --achievement 'Senior Project Lead' --out lead.json
  knack issue --to did:key:z6Mk... --skill rust --level 4 --format sd-jwt --alg ES256 --status --out rust.sd-jwt
  knack issue --to did:key:z6Mk... --skill rust --level 4 --format sd-jwt --copies 10 --copy-to keys.txt --out rust.jwt
  knack issue --to did:key:z6Mk... --skill welding --level 3 --if-attested-by did:key:z6Mk... --by 30d --criteria 'Three seams' --out welder.promise
  knack issue batch people.csv --template course.toml --dry-run"
)]
pub struct Args {
    #[command(subcommand)]
    many: Option<Many>,

    #[command(flatten)]
    one: Option<One>,
}

#[derive(Debug, clap::Subcommand)]
enum Many {
    Batch(batch::Args),
}

#[derive(Debug, clap::Args)]
struct One {
    /// The holder's DID, which `knack init` and `knack status` print
    #[arg(long, value_name = "DID", value_parser = sound_did)]
    to: Did,

    /// A skill, licence or occupation, by its URI or name; may be repeated
    #[arg(long, value_name = "URI|NAME", required_unless_present = "achievement")]
    skill: Vec<String>,

    /// How well it is mastered, 1 (novice) to 5 (expert); required for skills
    #[arg(long, value_name = "N", value_parser = level)]
    level: Option<Level>,

    /// The achievement's name, by which queries, roles and seats can require it [default: the skills' names]
    #[arg(long, value_name = "NAME")]
    achievement: Option<String>,

    /// The issuer's name, shown in the credential [default: that of config.toml]
    #[arg(long, value_name = "NAME")]
    issuer_name: Option<String>,

    /// How it is signed: Data Integrity over canonical JSON or over canonical RDF, or a token
    #[arg(long, value_name = "FORMAT", default_value_t = Format::Jcs, value_parser = formats(&Format::ALL))]
    format: Format,

    /// With which key: Ed25519, or the P-256 key, whose did:key is another
    #[arg(long, value_name = "ALG", default_value = "EdDSA", value_parser = algorithms())]
    alg: Algorithm,

    /// Give it a status, so that it can be revoked and suspended
    #[arg(long)]
    status: bool,

    /// How long it is valid, or its last day: 2y, 18months, 2030-12-31 [default: without end]
    #[arg(long, value_name = "DURATION|DAY", value_parser = expires)]
    expires: Option<u64>,

    /// Seal it until this assessor says that it was earned: the holder gets a promise, which `knack redeem` opens with the assessor's key
    #[arg(long, value_name = "DID", value_parser = sound_did, requires_all = ["by", "criteria", "out"], conflicts_with = "copies")]
    if_attested_by: Option<Did>,

    /// Until when the assessor may say so: a day, or a duration from now on
    #[arg(long, value_name = "DURATION|DAY", value_parser = expires, requires = "if_attested_by")]
    by: Option<u64>,

    /// What has to be shown to the assessor
    #[arg(long, value_name = "TEXT", requires = "if_attested_by")]
    criteria: Option<String>,

    /// So many copies besides, each for a key that the holder uses once, in SD-JWT form
    #[arg(long, value_name = "N", requires = "copy_to")]
    copies: Option<usize>,

    /// The file with the holder's keys, a did:key a line, as `knack keys --single-use` prints them
    #[arg(long, value_name = "FILE", requires = "copies")]
    copy_to: Option<PathBuf>,

    /// The file to write, which must not be there yet; stdout when absent
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

/// What an issuer has to do before others can see how a credential stands.
pub(super) const PUBLISH: &str = "publish the status lists, or others cannot verify it: `knack status-list export --out DIR` writes them for a \
     web server";

/// What was issued, and where it was written.
#[derive(Serialize)]
pub(super) struct Written {
    pub(super) file: String,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    copies: Vec<String>,
    id: String,
    issuer: String,
    subject: Option<String>,
    format: &'static str,
    /// Whether it can be revoked and suspended.
    status: bool,
    #[serde(with = "rfc3339::optional")]
    valid_until: Option<Timestamp>,
}

impl Written {
    /// A credential that was issued as `text`.
    pub(super) fn new(path: &Path, text: &str, format: Format, algorithm: Algorithm) -> Result<Self, Error> {
        let credential = Credential::parse(text).map_err(|_| mismatch())?;
        Ok(Written {
            file: path.display().to_string(),
            copies: Vec::new(),
            id: id_of(&credential),
            issuer: credential.issuer().to_owned(),
            subject: credential.subject().map(ToString::to_string),
            format: format.name_with(algorithm),
            status: credential.status().is_some(),
            valid_until: credential.valid_until(),
        })
    }
}

/// A token has no JSON form of its own.
#[derive(Serialize)]
pub(super) struct Token<'a> {
    pub(super) format: Format,
    pub(super) credential: &'a str,
}

fn expires(text: &str) -> Result<u64, String> {
    valid_for_ms(text, now())
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        match (self.many, self.one) {
            (Some(Many::Batch(args)), _) => args.run(home, screen).await,
            (None, Some(one)) => one.run(home, screen).await,
            (None, None) => Err(Error::new(Exit::Usage, "nobody is named", "see `knack issue --help`")),
        }
    }
}

impl One {
    /// The skills and their level. A credential without skills states its own name.
    fn awarded(&self, home: &Home) -> Result<(Vec<String>, Level), Error> {
        let mut skills = self.skill.clone();
        if skills.is_empty() {
            skills.extend(self.achievement.iter().map(|name| format!("credential:{name}")));
        }
        if let Some(level) = self.level {
            return Ok((skills, level));
        }
        let (vocabulary, mut level) = (taxonomies::vocabulary(home), Level::MIN);
        for name in &mut skills {
            let read = names::concept(name, &vocabulary)?;
            let (id, usual) = names::without_level(name, read.clone()).ok_or_else(|| {
                Error::new(
                    Exit::Usage,
                    format!("the skill `{name}` needs --level"),
                    "add --level N, from 1 to 5",
                )
            })?;
            level = level.max(usual);
            if id != read {
                *name = id.to_string();
            }
        }
        Ok((skills, level))
    }

    async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let keys = match (self.copies, &self.copy_to) {
            (Some(copies), Some(path)) => copies::keys(copies, path, self.format, &self.to)?,
            _ => Vec::new(),
        };
        let (skills, level) = self.awarded(home)?;
        let order = IssueOrder {
            achievement: self.achievement,
            issuer_name: self.issuer_name,
            valid_for_ms: self.expires,
            format: self.format,
            algorithm: Some(self.alg),
            status: self.status,
            file: self.out.as_deref().map(absolute),
            ..IssueOrder::new(self.to, skills, level)
        };
        if let (Some(assessor), Some(by), Some(criteria), Some(out)) =
            (self.if_attested_by, self.by, self.criteria, &self.out)
        {
            let order = PromiseOrder { issue: order, criteria, assessor, attest_by: now().plus_ms(by) };
            return promise(home, screen, order, out).await;
        }
        if !keys.is_empty() {
            return copies::issue(home, screen, order, &keys, self.out.as_deref()).await;
        }
        let file = self.out.as_deref().map(|path| Reserved::new(path, ROOM_BYTES)).transpose()?;
        let reply = ask(home, Request::Issue(Box::new(order))).await?;
        let Reply::Issued(text) = reply else { return Err(mismatch()) };
        let printed = printed(&text)?;
        if self.status {
            screen.say(PUBLISH);
        }
        match self.out.zip(file) {
            None if screen.json && is_token(&text) => {
                screen.show(&Token { format: self.format, credential: &text }, || {});
            }
            None => data!("{printed}"),
            Some((path, file)) => {
                file.write((printed + "\n").as_bytes())?;
                let written = Written::new(&path, &text, self.format, self.alg)?;
                screen.show(&written, || screen.say(&format!("wrote {}", written.file)));
            }
        }
        Ok(ExitCode::SUCCESS)
    }
}

/// A promise as a file: what people read, and what programs do.
#[derive(Serialize, serde::Deserialize)]
pub(super) struct PromiseFile {
    pub assessor: String,
    pub criteria: String,
    pub promise: String,
}

async fn promise(home: &Home, screen: &Screen, order: PromiseOrder, out: &Path) -> Outcome {
    let file = Reserved::new(out, 4 * ROOM_BYTES)?;
    let (assessor, criteria) = (order.assessor.to_string(), order.criteria.clone());
    let Reply::Promised(promise) = ask(home, Request::Promise(Box::new(order))).await? else {
        return Err(mismatch());
    };
    let promise = PromiseFile { assessor, criteria, promise };
    file.write((serde_json::to_string_pretty(&promise).map_err(|_| mismatch())? + "\n").as_bytes())?;
    let written = writing::Written { file: out.display().to_string() };
    screen.show(&written, || {
        screen.say(&format!("wrote {}: hand it to its holder, who shows it to the assessor", written.file))
    });
    Ok(ExitCode::SUCCESS)
}

/// The path of a file that is written now, as another command finds it.
pub(super) fn absolute(path: &Path) -> String {
    std::path::absolute(path).unwrap_or_else(|_| path.to_owned()).display().to_string()
}

/// A credential as it is written into a file: JSON in lines, a token as it is.
pub(super) fn printed(text: &str) -> Result<String, Error> {
    if is_token(text) {
        return Ok(text.to_owned());
    }
    let value: serde_json::Value = serde_json::from_str(text).map_err(|_| mismatch())?;
    serde_json::to_string_pretty(&value).map_err(|_| mismatch())
}

pub(super) fn is_token(text: &str) -> bool {
    !text.starts_with('{')
}

/// The names of formats.
pub(super) fn formats(formats: &[Format]) -> impl TypedValueParser<Value = Format> + use<> {
    let names: Vec<&'static str> = formats.iter().map(|format| format.name()).collect();
    PossibleValuesParser::new(names).try_map(|name| name.parse::<Format>())
}

/// The names of algorithms by which credentials are signed here.
fn algorithms() -> impl TypedValueParser<Value = Algorithm> {
    let names = [Algorithm::EdDsa, Algorithm::Es256].map(Algorithm::name);
    let parser = PossibleValuesParser::new(names);
    parser.try_map(|name| Algorithm::from_name(&name).ok_or("it is EdDSA or ES256"))
}
