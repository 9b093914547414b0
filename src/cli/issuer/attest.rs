//! `knack issuer attest`.

use std::{fs, path::PathBuf, process::ExitCode};

use knackmesh_protocol::{
    limits::PROMISE_BYTES_MAX, promise::Promise, signed::Signed, text::shown, vocabulary::Vocabulary, wire,
};
use serde::Serialize;

use crate::{
    Outcome, Screen,
    api::{AttestOrder, Error, Exit, issuer::AttestPromise},
    client,
    home::Home,
    issue::PromiseFile,
    screen::instant,
    taxonomies,
};

/// Attest, as the assessor, that an escrowed credential was earned
///
/// The issuer signed and encrypted the credential in advance. Your attestation releases it: give the printed key to the
/// holder, who runs `knack credential redeem`. An attestation is final. You must recognise the issuer: `knack trust add DID`.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack issuer attest welder.promise --show
  knack issuer attest welder.promise
  knack issuer attest welder.promise --failed")]
pub struct Args {
    /// The escrowed credential that its holder gave you
    #[arg(value_name = "FILE")]
    file: PathBuf,

    /// Only show the credential's skills and the assessment criteria
    #[arg(long, conflicts_with = "failed")]
    show: bool,

    /// Record that it was not earned; this is also final
    #[arg(long)]
    failed: bool,
}

#[derive(Serialize)]
struct Shown {
    issuer: String,
    subject: String,
    assessor: String,
    skills: Vec<String>,
    criteria: String,
    #[serde(with = "crate::api::rfc3339")]
    attest_by: knackmesh_protocol::time::Timestamp,
}

#[derive(Serialize)]
struct Attested {
    /// The key for `knack credential redeem`; null where it was not earned.
    key: Option<String>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let (text, promise) = read(&self.file)?;
        if self.show {
            let shown = describe(promise.body(), &taxonomies::vocabulary(home));
            screen.show(&shown, || {
                data!("issuer     {}", shown.issuer);
                data!("for        {}", shown.subject);
                data!("skills     {}", shown.skills.join(", "));
                data!("to show    {}", shown.criteria);
                data!("assessor   {}", shown.assessor);
                data!("by         {}", instant(shown.attest_by));
            });
            return Ok(ExitCode::SUCCESS);
        }
        let attested = Attested {
            key: client(home)
                .call(AttestPromise(AttestOrder { promise: text, passed: !self.failed }))
                .await?,
        };
        screen.show(&attested, || match &attested.key {
            Some(key) => data!("{key}"),
            None => data!("noted: not earned"),
        });
        if attested.key.is_some() {
            screen.say("give this key to the holder, who runs `knack credential redeem FILE KEY`");
        }
        Ok(ExitCode::SUCCESS)
    }
}

fn describe(promise: &Promise, vocabulary: &Vocabulary) -> Shown {
    let skill =
        |gain: &knackmesh_protocol::growth::Gain| format!("{} {}", vocabulary.label(&gain.skill), gain.level);
    Shown {
        issuer: promise.issuer().did().to_string(),
        subject: promise.subject().to_string(),
        assessor: promise.assessor().to_string(),
        skills: promise.gains().iter().map(skill).collect(),
        criteria: shown(promise.criteria()),
        attest_by: promise.attest_by(),
    }
}

/// The promise in a file, as it travels and as it reads.
pub(crate) fn read(file: &std::path::Path) -> Result<(String, Signed<Promise>), Error> {
    let refuse = |why: String| {
        let message = format!("{}: {why}", file.display());
        Error::new(Exit::Usage, message, "name a file that `knack issue --if-attested-by` wrote")
    };
    let size = fs::metadata(file).map_err(|e| refuse(e.to_string()))?.len();
    if size > 3 * PROMISE_BYTES_MAX as u64 {
        return Err(refuse("too large for an escrowed credential".to_owned()));
    }
    let text = fs::read_to_string(file).map_err(|e| refuse(e.to_string()))?;
    let file: PromiseFile = serde_json::from_str(&text).map_err(|e| refuse(e.to_string()))?;
    let bytes = wire::unhex(&file.promise).ok_or_else(|| refuse("it is damaged".to_owned()))?;
    let promise = Signed::decode(&bytes).map_err(|e| refuse(format!("{e} (signature)")))?;
    Ok((file.promise, promise))
}
