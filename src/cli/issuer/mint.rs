//! `knack issuer mint`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::key::Did;

use crate::{
    Outcome, Screen, client,
    client::{
        issuer::minting::{MintedFile, Minting, Repeat},
        readers::evidence::Rules,
    },
    home::Home,
    screen::{counted, table},
    sound_did,
};

/// Issue evidence credentials for somebody's recorded work
///
/// Repeats the scan of `knack issuer evidence scan`, and signs a credential for each skill that you name. The
/// credential states the counts, the policy and the commit; it contains no paths or text unless you add --quote. It is
/// marked as evidence, whoever signed it: it never counts at the issuer tier, or above level 3.
///
/// With --policy it can run unattended and repeatedly: it signs only new skills and higher levels, and succeeds when
/// there are none.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack issuer mint ~/code/mill --author bea@example.org --to did:key:z6Mk... --skill Rust --out badges
  knack issuer mint . --author bea@example.org --to did:key:z6Mk... --policy policy.toml")]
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

    /// The skills to sign, as `knack issuer evidence scan` names them [default with --policy: all that reach a level]
    #[arg(long, value_name = "SKILL", value_delimiter = ',', required_unless_present = "policy")]
    skill: Vec<String>,

    /// The policy that maps counts to levels; only what is new is signed [default: the output of `knack issuer evidence policy`]
    #[arg(long, value_name = "FILE")]
    policy: Option<PathBuf>,

    /// The folder to write into
    #[arg(long, value_name = "DIR", default_value = "evidence")]
    out: PathBuf,

    /// Put the quoted passages and their file names into the credentials, where every recipient can read them
    #[arg(long)]
    quote: bool,

    #[command(flatten)]
    tables: super::evidence::Tables,
}

impl Args {
    pub async fn run(mut self, home: &Home, screen: &Screen) -> Outcome {
        let rules = Rules::read(self.policy.as_deref())?;
        let mut scan = self.tables.scan((&self.dir, self.author.as_deref()), &rules, home, screen).await?;
        scan.notes.iter().for_each(|note| screen.say(note));
        scan.unrated.iter().for_each(|unrated| screen.say(&unrated.to_string()));
        scan.confirm(&self.skill, &rules);
        if self.skill.is_empty() {
            let reached = scan.report.rows.iter().filter(|row| row.level.is_some());
            self.skill = reached.map(|row| row.skill.to_string()).collect();
        }
        let mut minting = Minting::of_scan(&scan, &self.dir, self.to, &self.skill)?;
        if self.quote {
            minting.quote(&scan);
        }
        let repeat = if self.policy.is_some() { Repeat::OnlyNew } else { Repeat::SignAgain };
        let written = client(home).issuer().mint_into(&minting, &self.out, repeat).await?;
        screen.show(&written, || print(&written));
        let restored = written.iter().filter(|one| one.restored).count();
        if restored > 0 {
            screen.say(&format!("{} signed earlier and written again", counted(restored, "credential")));
        }
        screen.say(&match written.len() - restored {
            0 if self.skill.is_empty() => "nothing to sign: no skill reaches a level".to_owned(),
            0 => "nothing new to sign".to_owned(),
            signed => format!("{} signed; hand them to their holder", counted(signed, "credential")),
        });
        Ok(ExitCode::SUCCESS)
    }
}

fn print(written: &[MintedFile]) {
    if written.is_empty() {
        return;
    }
    let mut lines = table(["skill", "level", "tier", "file"]);
    for one in written {
        lines.add_row([one.skill.clone(), one.level.to_string(), one.tier.to_string(), one.file.clone()]);
    }
    data!("{lines}");
}
