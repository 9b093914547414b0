//! `knack trust witnesses`.

use std::{path::PathBuf, process::ExitCode};

use crate::{
    Outcome, Screen, api::trust::witnesses::Witnesses, client, client::wallet::File, home::Home,
    verify::logged,
};
use knackmesh_node::verify::Wanted;

/// Store or show the witness policy for issuers' transparency logs
///
/// It applies in `query`, `inquiry` and the shortlist, and is the default of `verify --cosigners`. A credential that
/// names a log is recognised only if these witnesses saw it around the date that it states.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack trust witnesses policy.txt
  knack trust witnesses policy.txt --logged all
  knack trust witnesses --clear")]
pub(super) struct Args {
    /// The policy to store, in the C2SP tlog-policy format; without it, the stored one is shown
    #[arg(value_name = "POLICY")]
    file: Option<PathBuf>,

    /// Reject credentials of this issuer, or of `all`, that lack a cosigned inclusion proof; may be repeated
    #[arg(long, value_name = "DID|all", requires = "file", value_parser = logged)]
    logged: Vec<Wanted>,

    /// Delete the stored policy
    #[arg(long, conflicts_with = "file")]
    clear: bool,
}

impl Args {
    pub(super) async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let stored = match &self.file {
            Some(file) => client(home).trust().set_witness_policy(&File::read(file)?, &self.logged).await?,
            None if self.clear => client(home).call(Witnesses::Set(None)).await?,
            None => client(home).trust().witness_policy().await?,
        };
        screen.show(&stored, || {
            let Some(stored) = &stored else { return screen.say("no witness policy is stored") };
            stored.policy.lines().for_each(|line| data!("{line}"));
            let issuers = stored.logged.iter().map(|did| did.as_str());
            for issuer in issuers.chain(stored.logged_all.then_some("every issuer")) {
                data!("# an inclusion proof is required of {issuer}");
            }
        });
        Ok(ExitCode::SUCCESS)
    }
}
