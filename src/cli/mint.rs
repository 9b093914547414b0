//! `knack issuer mint`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::{key::Did, skill::Tier};
use serde::Serialize;

use super::{
    Outcome, Screen, client,
    screen::{counted, table},
    sound_did,
    writing::{folder, write_new},
};
use crate::{
    client::issuer::{
        evidence::{Scan, read_policy},
        minting::Minting,
    },
    home::Home,
    taxonomies,
};

/// Issue evidence credentials for somebody's recorded work
///
/// Repeats the scan of `knack issuer evidence scan`, and signs a credential for each skill that you name. The
/// credential states the policy and the commit, and contains no paths or text. It is marked as evidence, whoever
/// signed it: it never counts at the issuer tier, or above level 3.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Example:
  knack issuer mint ~/code/mill --author bea@example.org --to did:key:z6Mk... --skill Rust --out badges")]
pub struct Args {
    /// A repository, or a folder with documents
    #[arg(value_name = "DIR")]
    dir: PathBuf,

    /// The author's DID
    #[arg(long, value_name = "DID", value_parser = sound_did)]
    to: Did,

    /// The author's e-mail address in the commits. They must have committed a file `.knack-did` that contains their DID
    #[arg(long, value_name = "ADDRESS")]
    author: Option<String>,

    /// The skills to sign, as `knack issuer evidence scan` names them
    #[arg(long, value_name = "SKILL", value_delimiter = ',', required = true)]
    skill: Vec<String>,

    /// The policy that maps counts to levels [default: the output of `knack issuer evidence policy`]
    #[arg(long, value_name = "FILE")]
    policy: Option<PathBuf>,

    /// The folder to write into
    #[arg(long, value_name = "DIR", default_value = "evidence")]
    out: PathBuf,
}

#[derive(Serialize)]
struct Minted {
    skill: String,
    level: knackmesh_protocol::skill::Level,
    tier: Tier,
    file: String,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let (policy, vocabulary) = (read_policy(self.policy.as_deref())?, taxonomies::vocabulary(home));
        let scan = Scan::of(&self.dir, self.author.as_deref(), &policy, &vocabulary)?;
        scan.notes.iter().for_each(|note| screen.say(note));
        let minting = Minting::new(scan.report, &self.dir, self.to, &self.skill)?;
        folder(&self.out)?;
        let mut minted = Vec::new();
        for one in client(home).issuer().mint(&minting).await? {
            let path = self.out.join(&one.file);
            write_new(&path, format!("{}\n", one.text).as_bytes())?;
            minted.push(Minted {
                skill: one.label,
                level: one.level,
                tier: one.tier,
                file: path.display().to_string(),
            });
        }
        screen.show(&minted, || {
            let mut lines = table(["skill", "level", "tier", "file"]);
            for one in &minted {
                lines.add_row([
                    one.skill.clone(),
                    one.level.to_string(),
                    one.tier.to_string(),
                    one.file.clone(),
                ]);
            }
            data!("{lines}");
        });
        screen.say(&format!("{} signed; hand them to their holder", counted(minted.len(), "credential")));
        Ok(ExitCode::SUCCESS)
    }
}
