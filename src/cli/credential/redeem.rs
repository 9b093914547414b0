//! `knack credential redeem`.

use std::{path::PathBuf, process::ExitCode};

use crate::{Outcome, Screen, client, home::Home, issuer::attest::read};

/// Open an escrowed credential with your assessor's key, and store it
///
/// The result is an ordinary credential. Nobody is contacted, and nobody learns of it.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack credential redeem welder.promise 5f2c...")]
pub struct Args {
    /// The escrowed credential that your issuer gave you
    #[arg(value_name = "FILE")]
    file: PathBuf,

    /// The key that your assessor gave you
    #[arg(value_name = "KEY")]
    key: String,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let (_, promise) = read(&self.file)?;
        let name = self.file.display().to_string();
        let row = client(home).wallet().redeem(name, promise.body(), &self.key).await?;
        screen.show(&row.credential, || data!("kept {}", row.credential.checks.credential));
        Ok(ExitCode::SUCCESS)
    }
}
