//! Uploads are first read in a child process with bounded time and memory, since a thread can be neither stopped nor bounded.

use std::{
    io::Read,
    process::{ExitCode, Stdio},
    time::Duration,
};

use knackmesh_protocol::limits::{CSV_ROWS_MAX, WORKSPACE_READING_BYTES_MAX, WORKSPACE_READING_MS};
use tokio::{io::AsyncWriteExt, process::Command};

use crate::{
    api::{Code, Error, Exit},
    files::{self, document, table::Grid},
    page::seat::Seat,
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
    let mut command = Command::new(std::env::current_exe()?);
    let command = command.arg(TRY_UPLOAD).stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null());
    let mut child = command.kill_on_drop(true).spawn()?;
    if let Some(mut input) = child.stdin.take() {
        // A child that has died says so by its status.
        let _ = input.write_all(bytes).await;
    }
    Ok(child.wait().await?.success())
}

/// Refuses the files of a request if reading them costs too much.
pub(in crate::page) async fn check(seat: &Seat, files: &[&[u8]]) -> Result<(), Error> {
    // A simulation's program is a test, which cannot be that child.
    if files.is_empty() || knackmesh_node::simulation::current().is_some() {
        return Ok(());
    }
    let _turn = seat.place.heavy_turn().await;
    let all = async {
        for bytes in files {
            if !survives(bytes).await? {
                return Ok(false);
            }
        }
        Ok::<_, std::io::Error>(true)
    };
    match tokio::time::timeout(Duration::from_millis(WORKSPACE_READING_MS), all).await {
        Ok(Ok(true)) => Ok(()),
        Ok(Err(error)) => {
            Err(Error::new(Exit::Failed, format!("the file was not read: {error}"), "try again"))
        }
        _ => Err(Error::new(
            Exit::Usage,
            "the file takes too long or too much memory to read",
            "save it as plain text or CSV",
        )
        .with_code(Code::UPLOAD_TOO_HEAVY)),
    }
}
