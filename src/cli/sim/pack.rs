//! `knack sim pack`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_lab::sim::{Folder, packing::pack};

use super::{Outcome, Screen};
use crate::writing::{Written, vacant, write_new};

/// Pack a run or a sweep into one file that anybody can replay
///
/// The ZIP file holds the scenario, its input files, the seeds, the version of the program and all results.
/// `knack sim replay FILE` runs it again, and compares trace hashes and metrics.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack sim pack results\n  knack sim pack losses figure-3.zip")]
pub struct Args {
    /// A folder of results
    #[arg(value_name = "DIR")]
    dir: PathBuf,

    /// The file to write [default: DIR.zip]
    #[arg(value_name = "FILE")]
    file: Option<PathBuf>,
}

impl Args {
    pub fn run(self, screen: &Screen) -> Outcome {
        let file = self.file.unwrap_or_else(|| {
            let dir = self.dir.canonicalize().unwrap_or_else(|_| self.dir.clone());
            self.dir.with_file_name(format!("{}.zip", dir.file_name().unwrap_or_default().display()))
        });
        vacant(&file)?;
        write_new(&file, &pack(&Folder::at(&self.dir))?)?;
        let written = Written { file: file.display().to_string() };
        screen.show(&written, || {
            // Only the program that registers an extension replays its results.
            let program = crate::system::installed_program().unwrap_or_default();
            let program = program.file_stem().unwrap_or("knack".as_ref()).display();
            screen.say(&format!("wrote {0}; to check it:\n{program} sim replay '{0}'", written.file));
        });
        Ok(ExitCode::SUCCESS)
    }
}
