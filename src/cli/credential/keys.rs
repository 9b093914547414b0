//! `knack credential keys`.

use std::process::ExitCode;

use crate::{Outcome, Screen, api::publication::CreateSingleUseKeys, client, home::Home};

/// Generate single-use keys, to which an issuer binds copies of a credential
///
/// Each line is a did:key that cannot be linked to the others or to this home. Give them to an issuer, who makes one
/// copy for each (`knack issue --copies N --copy-to FILE`); `knack publish --proofs` publishes each copy once. The
/// keys derive from the root key, so that a backup of that key covers them.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack credential keys --single-use 10 > keys.txt")]
pub struct Args {
    /// Number of new keys
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    single_use: u32,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let dids = client(home).call(CreateSingleUseKeys { count: self.single_use }).await?;
        screen.show(&dids, || dids.iter().for_each(|did| data!("{did}")));
        Ok(ExitCode::SUCCESS)
    }
}
