//! `knack job apply`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::{growth::requirements, key::PublicKey, retention, text::shown};
use serde::Serialize;

use super::applications;
use crate::{
    Outcome, Screen, announced,
    api::{
        Code, Error, Exit,
        inquiry::details::{Acceptance, Attachment, JobDetails, job_of_posting},
    },
    client,
    client::jobs::ApplicationState,
    clock::now,
    having::Having,
    home::Home,
    inquiry::names::Names,
    screen::{STRONG, counted, typed},
    taxonomies,
    writing::write_new,
};

/// Apply for a posted job, after previewing what is disclosed
///
/// Without --send or --out this is a preview. --send gives the employer your profile, as `knack preview` shows it, and
/// your credentials for the job's skills, and opens a conversation. Your profile need not be published.
///
/// With --out, those credentials are written as a presentation for that employer only. Upload or send the file as the
/// posting instructs.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack job apply 'Ward manager'
  knack job apply 'Ward manager' --send --name 'Ada Meyer' --contact ada@example.org --cv cv.pdf
  knack job apply 'Ward manager' --out application.json")]
pub struct Args {
    /// A posted job, by title or id prefix: see `knack job matches`
    #[arg(value_name = "ROLE")]
    role: String,

    /// The file to write
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,

    /// Send the application; your node retries while the employer is offline
    #[arg(long, conflicts_with = "out")]
    send: bool,

    /// Your name
    #[arg(long, value_name = "TEXT", requires = "send")]
    name: Option<String>,

    /// Where the employer reaches you
    #[arg(long, value_name = "TEXT", requires = "send")]
    contact: Option<String>,

    /// A message to the employer
    #[arg(long, value_name = "TEXT", requires = "send")]
    message: Option<String>,

    /// Your CV
    #[arg(long, value_name = "FILE", requires = "send")]
    cv: Option<PathBuf>,

    /// Skills to prove, instead of all that the job asks for
    #[arg(long, value_name = "SKILL", value_delimiter = ',', requires = "send", conflicts_with = "bare")]
    share: Vec<String>,

    /// Send no credential
    #[arg(long, requires = "send")]
    bare: bool,

    /// Show each credential with the name that its issuer has checked [default: yes with --name, unless discreet]
    #[arg(long, value_name = "yes|no", num_args = 0..=1, default_missing_value = "yes", hide_possible_values = true, requires = "send")]
    #[arg(value_parser = clap::builder::BoolishValueParser::new())]
    checked_name: Option<bool>,

    #[command(flatten)]
    answers: crate::inquiry::screening::Answers,

    /// Send although you hide from the employer, or your profile is discreet and your hub hosts it
    #[arg(long, requires = "send")]
    yes: bool,

    /// Cancel an application that is waiting to be sent
    #[arg(long, conflicts_with_all = ["out", "send"])]
    cancel: bool,
}

#[derive(Serialize)]
struct Report {
    title: String,
    by: String,
    /// Where people apply.
    page: String,
    /// Skills that would be proven, or were.
    proves: Vec<String>,
    /// What the job must have and no credential of yours proves.
    lacks: Vec<String>,
    /// The credentials that would be shown, or were.
    shows: Vec<String>,
    /// What the file holds; null where none was written.
    credentials: Option<Vec<String>>,
    file: Option<String>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        if self.cancel {
            return self.cancel(home, screen).await;
        }
        let vocabulary = taxonomies::vocabulary(home);
        let board = client(home).jobs().board_of_name(&self.role).await?;
        let Some(job) = board.job(&self.role)? else {
            let message = format!("no posted job is called `{}`", shown(&self.role));
            return Err(Error::new(Exit::Usage, message, "list the posted jobs: `knack job matches`"));
        };
        if let Some((_, terms)) = board.details(job.notice).application_terms_at(now()) {
            let (days, contact) = (terms.retention_days, shown(&terms.contact));
            screen.say(&format!(
                "the employer keeps an application made with --send for at most {}, and deletes it by {}; contact: {contact}",
                counted(days, "day"),
                retention::day(retention::end(now(), days))
            ));
            if let Some(host) = &terms.host {
                screen.say(&crate::inquiry::hosted(host));
            }
        }
        let questions = board.details(job.notice).questions;
        crate::inquiry::screening::print_questions(&questions, screen);
        let name = board.details(job.notice).organisation.clone();
        if client(home).publication().hides_from(&job.notice.by, name.as_deref()).await? {
            screen.say(
                "you hide from this employer; an application shows it your profile, and that you are looking",
            );
            if self.send {
                crate::node::erase::confirm(self.yes, "apply")?;
            }
        }
        if self.send {
            let gone = || Error::new(Exit::Failed, "the posting has ended", "see `knack job matches`");
            let key = board.key(job.notice).ok_or_else(gone)?;
            return self.send(key, &questions, home, screen).await;
        }
        let holdings = Having::default().holdings(home, &vocabulary, screen).await?;
        let application = client(home).jobs().application(job, &holdings, &vocabulary);
        let (shows, proves, lacks) = match (application, &self.out) {
            (Ok(application), Some(out)) => {
                let row = client(home).jobs().apply(&application).await?;
                write_new(out, format!("{}\n", row.presentation).as_bytes())?;
                (row.credentials, application.proves, application.lacks)
            }
            (Ok(application), None) => {
                let shows = client(home).jobs().preview(&application).await?;
                (shows, application.proves, application.lacks)
            }
            // Only a file needs a credential.
            (Err(error), None) if error.code == Code::JOB_UNPROVEN => {
                screen.say(&error.hint);
                let required = requirements(job.role.must());
                let lacks: Vec<String> =
                    required.iter().map(|need| vocabulary.display_name(need.skill()).into_owned()).collect();
                (Vec::new(), Vec::new(), lacks)
            }
            (Err(error), _) => return Err(error),
        };
        let report = Report {
            title: shown(job.role.title()),
            by: job.notice.by.to_string(),
            page: job.role.apply().map(shown).unwrap_or_default(),
            proves,
            lacks,
            credentials: self.out.is_some().then(|| shows.clone()),
            shows,
            file: self.out.map(|out| out.display().to_string()),
        };
        let by = Names::read(&client(home)).await?.poster(job.notice, &board, screen);
        let offered = JobDetails::from(&job_of_posting(job.role, &board.details(job.notice)));
        screen.show(&report, || print(&report, &by, &offered));
        Ok(ExitCode::SUCCESS)
    }

    async fn send(self, posting: PublicKey, questions: &[String], home: &Home, screen: &Screen) -> Outcome {
        let cv = self.cv.as_deref().map(announced::input).transpose()?.map(|input| {
            Attachment::new(
                input.name.file_name().unwrap_or_default().to_string_lossy().into_owned(),
                input.bytes,
            )
        });
        let reply = Acceptance {
            name: self.name.unwrap_or_default(),
            contact: self.contact.unwrap_or_default(),
            text: self.message.unwrap_or_default(),
            cv,
            share: self.share,
            bare: self.bare,
            checked_name: self.checked_name,
            answers: self.answers.to(questions)?,
            host_may_know: self.yes,
        };
        confirm_address(home, posting, !reply.contact.trim().is_empty(), screen).await?;
        let row = client(home).jobs().send_application(posting, reply, None).await?;
        let line = format!("{}: {}", shown(&row.title), applications::state(&row));
        let code = match row.state {
            ApplicationState::Waiting | ApplicationState::Sent => {
                screen.show(&row, || data!("{line}"));
                return Ok(ExitCode::SUCCESS);
            }
            ApplicationState::Closed => Code::POSTING_CLOSED,
            ApplicationState::Changed => Code::APPLICATION_CHANGED,
            _ => Code::POSTING_EXTERNAL,
        };
        Err(Error::new(Exit::Refused, line, "list the posted jobs: `knack job matches`").with_code(code))
    }

    /// By the title of the application, since its posting may be gone; else by the posting.
    async fn cancel(&self, home: &Home, screen: &Screen) -> Outcome {
        let client = client(home);
        let mut rows = client.jobs().applications().await?;
        rows.retain(|row| row.state != ApplicationState::Sent && row.title.eq_ignore_ascii_case(&self.role));
        let posting = match &rows[..] {
            [row] => Some(row.posting),
            _ => {
                let board = client.jobs().board_of_name(&self.role).await?;
                board
                    .job(&self.role)?
                    .and_then(|job| board.key(job.notice))
                    .or(rows.first().map(|row| row.posting))
            }
        };
        let posting = posting.ok_or_else(|| {
            let message = format!("no application to `{}` is waiting", shown(&self.role));
            Error::new(Exit::Usage, message, "see `knack job applications`")
                .with_code(Code::APPLICATION_NOT_WAITING)
        })?;
        let row = client.jobs().cancel_application(posting).await?;
        screen.show(&row, || data!("cancelled the application to {}", shown(&row.title)));
        if row.at_hub && row.complete {
            screen.say("the hub was not reached: the employer may still get it");
        } else if row.at_hub {
            screen.say(
                "the hub was not reached: the employer may still get your profile, but not your name or CV",
            );
        }
        Ok(ExitCode::SUCCESS)
    }
}

fn print(report: &Report, by: &str, offered: &JobDetails) {
    data!("{STRONG}{}{STRONG:#}, posted by {by}", report.title);
    for (name, text) in [("place", &offered.place), ("hours", &offered.hours), ("pay", &offered.pay)] {
        if !text.is_empty() {
            data!("{name:<6} {}", shown(text));
        }
    }
    if report.shows.is_empty() {
        data!("an application would show your profile and no credential; nothing was sent");
        return;
    }
    let shows = if report.file.is_some() { "the application shows" } else { "an application would show" };
    data!("{shows} your DID and {}:", counted(report.shows.len(), "credential"));
    report.shows.iter().for_each(|line| data!("  {line}"));
    data!("that proves: {}", report.proves.join(", "));
    if !report.lacks.is_empty() {
        data!("no credential of yours proves: {}", report.lacks.join(", "));
    }
    match &report.file {
        _ if report.page.is_empty() => {
            report.file.iter().for_each(|file| data!("wrote {file}"));
            data!("nothing was sent: the posting names no page, so apply with --send");
        }
        Some(file) => data!("wrote {file}; submit it at {}", report.page),
        None => {
            data!("nothing was written: `--out FILE` writes the application, to submit at {}", report.page)
        }
    }
}

/// Has a person at the terminal confirm an address if she needs one. A script is not asked.
async fn confirm_address(
    home: &Home,
    posting: PublicKey,
    has_contact: bool,
    screen: &Screen,
) -> Result<(), Error> {
    let client = client(home);
    let refusal = match client.jobs().require_address(posting, has_contact).await {
        Err(error) if error.code == Code::APPLICATION_NEEDS_ADDRESS => error,
        other => return other,
    };
    let Some(address) = typed("Your e-mail address, at which your hub tells you of the answer: ") else {
        return Ok(());
    };
    if address.is_empty() {
        return Err(refusal);
    }
    let first = client.hub().list().await?.used().next().map(|hub| hub.node.clone());
    client.hub().set_mail(first.as_deref(), &address, "en").await?;
    let code = typed("The code from the e-mail: ").ok_or(refusal)?;
    let hub = client.hub().confirm_mail(&code).await?;
    screen.say(&format!("{} notifies {}", hub.name, hub.mail));
    Ok(())
}
