//! `knack redeem`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::{promise::PromiseError, wire};

use super::{Outcome, Screen, ask, attest::read, mismatch};
use crate::{
    api::{Error, Exit, ImportOrder, Reply, Request},
    home::Home,
};

/// Open a promised credential with the key of your assessor, and keep it
///
/// What comes out is an ordinary credential. Nobody is asked, and nobody learns of it.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack redeem welder.promise 5f2c...")]
pub struct Args {
    /// The promise that your issuer gave you
    #[arg(value_name = "FILE")]
    file: PathBuf,

    /// The key that your assessor gave you
    #[arg(value_name = "KEY")]
    key: String,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let (_, promise) = read(&self.file)?;
        let key: Option<[u8; 32]> = wire::unhex(self.key.trim()).and_then(|key| key.try_into().ok());
        let key = key.ok_or_else(|| {
            Error::new(
                Exit::Usage,
                "this is no key: it has 64 digits",
                "copy all that `knack attest` printed",
            )
        })?;
        let credential = promise.body().redeem(&key).map_err(|e| {
            let hint = match e {
                PromiseError::Broken => "show its issuer, and others, that the promise was broken",
                _ => "ask your assessor for the key of this promise",
            };
            Error::new(Exit::NotVerified, e.to_string(), hint)
        })?;
        let name = self.file.display().to_string();
        let order = ImportOrder { name, text: credential.text().to_owned(), email: None };
        let Reply::Imported(row) = ask(home, Request::Import(order)).await? else { return Err(mismatch()) };
        screen.show(&row.credential, || data!("kept {}", row.credential.checks.credential));
        Ok(ExitCode::SUCCESS)
    }
}
