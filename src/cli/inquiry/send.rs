//! `knack inquiry send`.

use std::{fs, path::PathBuf};

use knackmesh_protocol::limits::ORGANISATION_BYTES_MAX;

use super::{exit_code, note_pending, print_rows, written};
use crate::{
    Outcome, Screen,
    api::{Error, Exit, InviteOrder},
    client,
    client::{inquiry::JobDetails, jobs::inputs::Input},
    home::Home,
    lasting_ms,
};

// The help states the client's default as text.
const _: () = assert!(InviteOrder::REPLY_BY_MS == 7 * 24 * 3600 * 1000);

/// Send an inquiry to candidates from the last query
///
/// Each candidate sees who you are, the job, and how long you keep their data. You are notified when they accept.
/// Declining without a reason looks the same as not answering. `knack inquiry list` shows the answers.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack inquiry send 1 3 --role 'Night nurse, Bremen' --contact jobs@example.org
  knack inquiry send 2 --role job.txt --contact jobs@example.org --reply-by 5d --message 'We would like to meet you.'")]
pub struct Args {
    /// Their ranks in the last query
    #[arg(required = true, value_name = "RANK")]
    ranks: Vec<usize>,

    /// The job: a few words, or a text file whose first line is the title
    #[arg(long, value_name = "TEXT|FILE")]
    role: String,

    /// Your contact for questions about personal data [default: that of `knack inquiry organisation`]
    #[arg(long, value_name = "TEXT")]
    contact: Option<String>,

    /// Where the job is
    #[arg(long, value_name = "TEXT")]
    place: Option<String>,

    /// Its working hours
    #[arg(long, value_name = "TEXT")]
    hours: Option<String>,

    /// Its pay
    #[arg(long, value_name = "TEXT")]
    pay: Option<String>,

    /// A message to include
    #[arg(long, value_name = "TEXT", value_parser = written)]
    message: Option<String>,

    /// Invite them to this project of `knack team status`
    #[arg(long, value_name = "CONTRACT")]
    project: Option<String>,

    /// The purpose of the inquiry [default: hiring]
    #[arg(long, value_name = "TEXT")]
    purpose: Option<String>,

    /// The deadline for an answer, at most 30 days
    #[arg(long, value_name = "DURATION", default_value = "7d", value_parser = lasting_ms)]
    reply_by: u64,

    /// The retention period for presented data, in days
    #[arg(long, value_name = "DAYS", default_value_t = InviteOrder::RETENTION_DAYS)]
    retention: u32,

    /// A credential in which an organisation states that your DID acts for it
    #[arg(long = "as", value_name = "FILE")]
    organisation: Option<PathBuf>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let (role, more) = role(&self.role, screen)?;
        let text = [more, self.message].into_iter().flatten().collect::<Vec<_>>().join("\n\n");
        let organisation = self.organisation.map(|path| credential(&path)).transpose()?;
        let invite = InviteOrder {
            ranks: self.ranks,
            people: Vec::new(),
            purpose: self.purpose.map_or(InviteOrder::PURPOSE, Into::into),
            role,
            text,
            project: self.project,
            retention_days: self.retention,
            contact: self.contact.unwrap_or_default(),
            reply_by_ms: self.reply_by,
            organisation,
        };
        let [place, hours, pay] = [self.place, self.hours, self.pay].map(Option::unwrap_or_default);
        let job = JobDetails { place, hours, pay, ..JobDetails::default() };
        let mut rows = client(home).inquiry().send_job(invite, job).await?;
        let dispatch = client(home).inquiry().await_sent(&mut rows).await?;
        note_pending(&dispatch, screen);
        let tracked = dispatch.tracked;
        screen.show(&tracked.annotate(&rows), || print_rows(&rows, true, &tracked));
        Ok(exit_code(&tracked))
    }
}

/// The name of the work and, from a file, its description.
fn role(given: &str, screen: &Screen) -> Result<(String, Option<String>), Error> {
    let path = PathBuf::from(given);
    if !path.is_file() {
        return Ok((given.trim().to_owned(), None));
    }
    let refuse = |why: String| {
        Error::new(
            Exit::Usage,
            format!("{}: {why}", path.display()),
            "shorten the advert, or give its title with --role and a link to it with --message",
        )
    };
    let (text, notes) = Input::open(&path)?.text()?;
    notes.iter().for_each(|note| screen.say(&format!("{}: {note}", path.display())));
    let text = written(&text).map_err(refuse)?;
    let (name, rest) = text.split_once('\n').unwrap_or((&text, ""));
    Ok((name.trim().to_owned(), Some(rest.trim().to_owned()).filter(|rest| !rest.is_empty())))
}

fn credential(path: &std::path::Path) -> Result<String, Error> {
    let refuse = |why: &str| {
        let message = format!("{}: {why}", path.display());
        Error::new(Exit::Usage, message, "name a credential about your DID: `knack whoami` shows it")
    };
    let text = fs::read_to_string(path).map_err(|e| refuse(&e.to_string()))?;
    if text.len() > ORGANISATION_BYTES_MAX {
        return Err(refuse("it is too large to attach"));
    }
    Ok(text.trim().to_owned())
}
