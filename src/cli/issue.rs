//! `knack issue`.

mod batch;
mod copies;

use std::{
    path::{Path, PathBuf},
    process::ExitCode,
};

use clap::builder::{PossibleValuesParser, TypedValueParser};
use knackmesh_node::node::id_of;
use knackmesh_protocol::{
    credential::{Credential, Format},
    key::{Algorithm, Did},
    skill::Level,
};
use serde::Serialize;

use super::{
    Outcome, Screen, client,
    issuer::pickup,
    level, sound_did,
    writing::{self, Reserved},
};
pub(super) use crate::client::issuer::{is_token, printed};
use crate::{
    api::{Error, Exit},
    batch::{Expiry, valid_for_ms},
    client::issuer::{Badge, Certificate, PaperLanguage, Verdict},
    clock::{LocalTime, now},
    home::Home,
};

/// Room that is taken for the file of a credential before it is issued.
pub(super) const ROOM_BYTES: usize = 64 * 1024;

/// Issue an Open Badge 3.0 to one person, or to a table of people
///
/// The credential is a W3C Verifiable Credential, signed with this home's DID. Anybody can verify it without
/// contacting you. `knack issue batch` issues to many people at once.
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
  knack issue --pickup --name 'Ada Voigt' --email ada@example.org --skill 'wound care' --level 3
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
    #[arg(long, value_name = "DID", value_parser = sound_did, required_unless_present = "pickup")]
    to: Option<Did>,

    /// Issue to a name and an e-mail address: writes a certificate and an e-mail with a single-use collection code
    #[arg(long, group = "deferred", requires = "name", conflicts_with_all = ["to", "copies"])]
    pickup: bool,

    /// The recipient's name, for the printed certificate; it is not in the credential
    #[arg(long, value_name = "NAME", conflicts_with = "to")]
    name: Option<String>,

    /// The recipient's e-mail address, if any; it is not in the credential
    #[arg(long, value_name = "ADDRESS", conflicts_with = "to")]
    email: Option<String>,

    /// The class of a pickup; a person gets an achievement once in each
    #[arg(long, value_name = "NAME", conflicts_with = "to")]
    batch: Option<String>,

    /// Create the pickup although the person's earlier one was revoked
    #[arg(long, conflicts_with = "to")]
    award_revoked: bool,

    /// Require a PIN besides the link for wallets, which you hand over separately; needs `knack node serve wallets`
    #[arg(long, conflicts_with = "to")]
    pin: bool,

    /// The hours of training, which the certificate and its check page show
    #[arg(long, value_name = "N", conflicts_with = "to")]
    hours: Option<f64>,

    /// The language of the certificate and the e-mail [default: en]
    #[arg(long, value_name = "LANGUAGE", conflicts_with = "to", value_parser = pickup::languages())]
    language: Option<PaperLanguage>,

    /// A skill, licence or occupation, by its URI or name; may be repeated
    #[arg(long, value_name = "URI|NAME", required_unless_present = "achievement")]
    skill: Vec<String>,

    /// The proficiency level, 1 (novice) to 5 (expert); required for skills
    #[arg(long, value_name = "N", value_parser = level)]
    level: Option<Level>,

    /// The achievement's name, by which queries, jobs and seats can require it [default: the skills' names]
    #[arg(long, value_name = "NAME")]
    achievement: Option<String>,

    /// The issuer's name, shown in the credential [default: that of config.toml]
    #[arg(long, value_name = "NAME")]
    issuer_name: Option<String>,

    /// The proof format: Data Integrity over canonical JSON or canonical RDF, or a JWT
    #[arg(long, value_name = "FORMAT", default_value_t = Format::Jcs, value_parser = formats(&Format::ALL))]
    format: Format,

    /// The signing key: Ed25519, or P-256, which has a different did:key
    #[arg(long, value_name = "ALG", default_value = "EdDSA", value_parser = algorithms())]
    alg: Algorithm,

    /// Fail unless it is revocable, and prefer `issuer.status_url` to the lists of your hub or site
    #[arg(long)]
    status: bool,

    /// How long it is valid, or its last day: 2y, 18months, 2030-12-31 [default: no expiry]
    #[arg(long, value_name = "DURATION|DAY", value_parser = str::parse::<Expiry>)]
    expires: Option<Expiry>,

    /// Escrow it until this assessor attests that it was earned; the holder opens it with the assessor's key (`knack credential redeem`)
    #[arg(long, value_name = "DID", value_parser = sound_did, group = "deferred", requires_all = ["by", "criteria", "out"], conflicts_with = "copies")]
    if_attested_by: Option<Did>,

    /// The deadline for the attestation, or for collecting a pickup [default for a pickup: 30d]
    #[arg(long, value_name = "DURATION|DAY", value_parser = Deadline::read, requires = "deferred")]
    by: Option<Deadline>,

    /// The criteria that the assessor checks
    #[arg(long, value_name = "TEXT", requires = "if_attested_by")]
    criteria: Option<String>,

    /// Also issue this many SD-JWT copies, each bound to a single-use key of the holder
    #[arg(long, value_name = "N", requires = "copy_to")]
    copies: Option<usize>,

    /// A file with the holder's keys, one did:key per line, as printed by `knack credential keys --single-use`
    #[arg(long, value_name = "FILE", requires = "copies")]
    copy_to: Option<PathBuf>,

    /// The file to write, which must not exist [default: standard output]; for a pickup, a folder [default: certificates]
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

/// What an issuer has to do before others can see how a credential stands.
pub(super) const PUBLISH: &str = "publish the status lists, or others cannot verify it: `knack issuer status-list export --out DIR` writes them for a \
     web server";

/// Whether credentials name status lists that their issuer has to publish, although no status was asked for.
pub(super) async fn publishes_lists(client: &crate::client::Client) -> Result<bool, Error> {
    Ok(client.home()?.config()?.issuer.status_url.is_some() && client.shares().site().await?.is_none())
}

/// Says what is left to do for status lists.
pub(super) async fn advise_publishing(client: &crate::client::Client, screen: &Screen) -> Result<(), Error> {
    if client.home()?.config()?.issuer.status_url.is_some() || client.shares().site().await?.is_none() {
        screen.say(PUBLISH);
    }
    deliver_lists(client, screen).await;
    Ok(())
}

/// Hands changed status lists to the hubs that serve them, and says whether all have them.
pub(super) async fn deliver_lists(client: &crate::client::Client, screen: &Screen) -> bool {
    let problems = client.shares().deliver().await;
    for error in &problems {
        screen.say(&format!("not published yet: {}; `knack up` tries again", error.message));
    }
    problems.is_empty()
}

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
    valid_until: Option<LocalTime>,
}

impl Written {
    /// A credential that was issued as `text`.
    pub(super) fn new(path: &Path, text: &str, format: Format, algorithm: Algorithm) -> Result<Self, Error> {
        let credential = Credential::parse(text).map_err(unexpected)?;
        Ok(Written {
            file: path.display().to_string(),
            copies: Vec::new(),
            id: id_of(&credential),
            issuer: credential.issuer().to_owned(),
            subject: credential.subject().map(ToString::to_string),
            format: format.name_with(algorithm),
            status: credential.status().is_some(),
            valid_until: LocalTime::end_of(&credential),
        })
    }
}

/// A token has no JSON form of its own.
#[derive(Serialize)]
pub(super) struct Token<'a> {
    pub(super) format: Format,
    pub(super) credential: &'a str,
}

/// The value of `--by`. When a day ends depends on the home, which is not known while the arguments are read.
#[derive(Clone, Debug)]
pub(super) struct Deadline(String);

impl Deadline {
    pub(super) fn read(text: &str) -> Result<Deadline, String> {
        text.parse::<Expiry>().map(|_| Deadline(text.to_owned()))
    }

    /// The milliseconds from now.
    pub(super) fn ms(&self, home: &Home) -> Result<u64, Error> {
        home.follow_hub_zone();
        valid_for_ms(&self.0, now()).map_err(|why| Error::new(Exit::Usage, why, "give --by a later day"))
    }
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        match (self.many, self.one) {
            (Some(Many::Batch(args)), _) => args.run(home, screen).await,
            (None, Some(one)) => one.run(home, screen).await,
            (None, None) => Err(Error::new(Exit::Usage, "no holder was given", "see `knack issue --help`")),
        }
    }
}

impl One {
    async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        home.follow_hub_zone();
        let valid_until = self.expires.map(|expiry| expiry.ahead(None, now())).transpose();
        let valid_until =
            valid_until.map_err(|why| Error::new(Exit::Usage, why, "give --expires a later day"))?;
        let Some(to) = self.to.clone() else { return self.create_pickup(valid_until, home, screen).await };
        let keys = match (self.copies, &self.copy_to) {
            (Some(copies), Some(path)) => copies::keys(copies, path, self.format, &to)?,
            _ => Vec::new(),
        };
        let badge = Badge {
            skills: self.skill,
            level: self.level,
            achievement: self.achievement,
            issuer_name: self.issuer_name,
            format: self.format,
            algorithm: self.alg,
            status: self.status,
            valid_until,
            file: self.out.clone(),
            ..Badge::blank(to)
        };
        if let (Some(assessor), Some(by), Some(criteria), Some(out)) =
            (self.if_attested_by, self.by, self.criteria, &self.out)
        {
            let by = by.ms(home)?;
            let file = Reserved::new(out, 4 * ROOM_BYTES)?;
            let promise = client(home).issuer().escrow(badge, assessor.clone(), criteria.clone(), by).await?;
            return PromiseFile { assessor: assessor.to_string(), criteria, promise }
                .write(file, out, screen);
        }
        if !keys.is_empty() {
            return copies::issue(home, screen, badge, &keys).await;
        }
        let file = self.out.as_deref().map(|path| Reserved::new(path, ROOM_BYTES)).transpose()?;
        let text = client(home).issuer().issue(badge).await?;
        let printed = printed(&text)?;
        if self.status || publishes_lists(&client(home)).await? {
            advise_publishing(&client(home), screen).await?;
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

    async fn create_pickup(self, valid_until: Option<LocalTime>, home: &Home, screen: &Screen) -> Outcome {
        let [name, email, achievement] =
            [self.name, self.email, self.achievement].map(Option::unwrap_or_default);
        let certificate = Certificate {
            batch: self.batch,
            skills: self.skill,
            level: self.level,
            issuer_name: self.issuer_name,
            valid_until,
            status: self.status,
            format: self.format,
            algorithm: Some(self.alg),
            code_valid_for_ms: self.by.map(|by| by.ms(home)).transpose()?,
            pin: self.pin,
            hours: self.hours,
            ..Certificate::new(name, email, achievement)
        };
        let (client, out) = (client(home), self.out.unwrap_or_else(|| pickup::FOLDER.into()));
        let plan = client.issuer().check_pickups(vec![certificate], self.award_revoked).await?;
        for prepared in client.issuer().create_pickups(&plan).await? {
            if prepared.verdict == Verdict::Existing {
                screen.say("this person has a pickup for it already, and gets no second one");
            }
            pickup::deliver(&client, prepared.granted()?, &out, self.language.unwrap_or_default(), screen)
                .await?;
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

impl PromiseFile {
    fn write(&self, file: Reserved, out: &Path, screen: &Screen) -> Outcome {
        file.write((serde_json::to_string_pretty(self).map_err(unexpected)? + "\n").as_bytes())?;
        let written = writing::Written { file: out.display().to_string() };
        screen.show(&written, || {
            screen
                .say(&format!("wrote {}: give it to its holder, who shows it to the assessor", written.file))
        });
        Ok(ExitCode::SUCCESS)
    }
}

fn unexpected(cause: impl std::fmt::Display) -> Error {
    Error::new(Exit::Failed, cause.to_string(), "report this")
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
    parser.try_map(|name| Algorithm::from_name(&name).ok_or("the algorithm must be EdDSA or ES256"))
}
