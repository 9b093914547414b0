//! Uploads and applicants' CVs are first read in a child process with bounded time and memory, since a thread can be neither stopped nor bounded.

use std::{
    io::Read,
    process::{ExitCode, Stdio},
    time::Duration,
};

use knackmesh_protocol::limits::{CSV_ROWS_MAX, WORKSPACE_READING_BYTES_MAX, WORKSPACE_READING_MS};
use tokio::{io::AsyncWriteExt, process::Command};

use crate::{
    api::{Error, Exit},
    files::{self, document, table::Grid},
    system,
};

/// The first argument with which `knack` is that child.
pub const TRY_UPLOAD: &str = "--try-upload";

/// Runs every reader on a file. Only whether the process survives matters.
pub fn try_upload(mut input: impl Read) -> ExitCode {
    system::limit_memory(WORKSPACE_READING_BYTES_MAX);
    let mut bytes = Vec::new();
    if input.read_to_end(&mut bytes).is_err() {
        return ExitCode::FAILURE;
    }
    let _ = std::hint::black_box((
        document::read(&bytes),
        Grid::read(&bytes, None, &|_| 0, CSV_ROWS_MAX),
        files::open(&bytes),
    ));
    ExitCode::SUCCESS
}

async fn survives(bytes: &[u8]) -> std::io::Result<bool> {
    let mut command = Command::new(system::running_program()?);
    let command = command.arg(TRY_UPLOAD).stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null());
    let mut child = command.kill_on_drop(true).spawn()?;
    if let Some(mut input) = child.stdin.take() {
        // A child that has died says so by its status.
        let _ = input.write_all(bytes).await;
    }
    Ok(child.wait().await?.success())
}

/// Whether the files can be read within the bounds.
pub async fn are_readable(files: &[&[u8]]) -> Result<bool, Error> {
    // A simulation's program is a test, which cannot be that child.
    if knackmesh_node::simulation::current().is_some() {
        return Ok(true);
    }
    let all = async {
        for bytes in files {
            if !survives(bytes).await? {
                return Ok(false);
            }
        }
        Ok::<_, std::io::Error>(true)
    };
    let outcome = tokio::time::timeout(Duration::from_millis(WORKSPACE_READING_MS), all).await;
    outcome
        .unwrap_or(Ok(false))
        .map_err(|error| Error::new(Exit::Failed, format!("the file was not read: {error}"), "try again"))
}
