//! The public API, by name. The private crates promise nothing; `docs/library.md` says what keeps working.

pub mod api;
pub mod client;
mod components;
mod lab;
pub mod operations;
mod servers;

pub use self::{components::*, lab::*, servers::*};

/// The command line.
pub mod cli {
    use std::process::ExitCode;

    pub use knackmesh_cli::Cli;

    /// Runs the command line.
    pub fn main() -> ExitCode {
        // Passed down as a value, so that a new commit rebuilds this crate alone.
        if let Some(commit) = option_env!("KNACK_COMMIT") {
            knackmesh_lab::sim::machine::set_commit(commit);
        }
        knackmesh_cli::main()
    }
}
