//! `knack node backup`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_node::backup;
use serde::Serialize;

use crate::{
    Outcome, Screen, client,
    client::admin::{Admin, LostCvRow},
    home::Home,
    hub_settings::HubSettings,
    screen::counted,
    secret::passphrase,
};

/// Back up the home into one encrypted file
///
/// The file contains the keys, credentials, settings and everything issued, but nothing that others publish. `knack
/// node restore` restores it on any computer. The node may keep running during a backup. Anyone with the file and
/// the passphrase can act as you.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack node backup /media/stick/knack.age
  knack node backup knack.age --passphrase-file ~/.knack-passphrase
  knack node backup --recovery-words")]
pub struct Args {
    /// The file to write; replaces an earlier backup, but no other file
    #[arg(value_name = "FILE", required_unless_present = "recovery_words")]
    file: Option<PathBuf>,

    /// A file whose first line is the passphrase [default: $KNACK_PASSPHRASE, or a prompt]
    #[arg(long, value_name = "FILE")]
    passphrase_file: Option<PathBuf>,

    /// Print a 24-word recovery phrase, which restores your DID but no stored data
    #[arg(long)]
    recovery_words: bool,
}

#[derive(Serialize)]
struct Report {
    file: Option<String>,
    did: String,
    bytes: Option<u64>,
    credentials: Option<usize>,
    issued: Option<u64>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    lost_cvs: Vec<LostCvRow>,
    #[serde(skip_serializing_if = "Option::is_none")]
    earlier_backup: Option<String>,
    recovery_words: Option<String>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let root = home.keys()?.root;
        let did = root.did().to_string();
        let recovery_words = self.recovery_words.then(|| backup::words(&root));
        let mut report = Report {
            file: None,
            did,
            bytes: None,
            credentials: None,
            issued: None,
            lost_cvs: Vec::new(),
            earlier_backup: None,
            recovery_words,
        };
        let (mut is_replacing, mut log) = (false, None);
        if let Some(file) = &self.file {
            is_replacing = Admin::check_backup_target(file)?;
            let phrase = passphrase(self.passphrase_file.as_deref(), true)?;
            let bar = screen.progress("encrypting");
            let written = client(home).admin().backup(file, &phrase).await;
            bar.finish_and_clear();
            let written = written?;
            log = client(home).hub().log_file().await?;
            report.bytes = Some(written.bytes);
            (report.credentials, report.issued) = (Some(written.credentials), Some(written.issued));
            (report.lost_cvs, report.earlier_backup) = (written.lost_cvs, written.earlier_backup);
            report.file = Some(file.display().to_string());
        }
        screen.show(&report, || {
            if let (Some(file), Some(credentials), Some(issued)) = (&report.file, report.credentials, report.issued) {
                data!("{file}: {}, {issued} issued, and the keys of {}", counted(credentials, "credential"), report.did);
                for LostCvRow { inquiry, file, .. } in &report.lost_cvs {
                    data!("left out: the CV of inquiry {inquiry}, since {file} is damaged or missing");
                }
                if let Some(earlier) = &report.earlier_backup {
                    data!("the earlier backup, which may have what is left out, is kept as {earlier}");
                }
                if HubSettings::path(home).exists() {
                    data!("it also holds the hub's settings and mailboxes");
                }
                if let Some(log) = &log {
                    screen.say(&format!("the hub appends what ends from now on to {}, which a restore needs", log.display()));
                }
                if is_replacing {
                    screen.say("replaced the earlier backup");
                }
                screen.say("keep it on another device, and the passphrase elsewhere: `knack node restore FILE` restores it");
            }
            if let Some(words) = &report.recovery_words {
                data!("{words}");
                screen.say("write them down, in this order: anyone who has them can act as you");
            }
        });
        Ok(ExitCode::SUCCESS)
    }
}
