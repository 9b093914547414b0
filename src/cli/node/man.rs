//! `knack node man`.

use std::{
    path::{Path, PathBuf},
    process::ExitCode,
};

use clap::{Command, CommandFactory};
use serde::Serialize;

use crate::{
    Cli, Outcome, Screen,
    api::{Error, Exit},
};

/// Write manual pages, one for each command
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack node man --out ~/.local/share/man/man1 && man knack-query")]
pub struct Args {
    /// The folder that they are written to
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
}

#[derive(Serialize)]
struct Report {
    written: Vec<PathBuf>,
}

impl Args {
    pub fn run(self, screen: &Screen) -> Outcome {
        let mut written = Vec::new();
        let mut command = Cli::command();
        command.build();
        write(&command, &self.out, &mut written).map_err(|e| {
            Error::new(
                Exit::Failed,
                format!("{}: {e}", self.out.display()),
                "name a folder that you can write to",
            )
        })?;
        let report = Report { written };
        screen.show(&report, || {
            screen.say(&format!("wrote {} pages into {}", report.written.len(), self.out.display()));
        });
        Ok(ExitCode::SUCCESS)
    }
}

/// A page for the command, and for each below it.
fn write(command: &Command, out: &Path, written: &mut Vec<PathBuf>) -> std::io::Result<()> {
    std::fs::create_dir_all(out)?;
    let page = clap_mangen::Man::new(command.clone());
    let file = out.join(page.get_filename());
    let mut text = Vec::new();
    page.render(&mut text)?;
    std::fs::write(&file, text)?;
    written.push(file);
    command
        .get_subcommands()
        .filter(|known| !known.is_hide_set())
        .try_for_each(|below| write(below, out, written))
}
