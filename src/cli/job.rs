//! `knack job`.

pub(super) mod applications;
pub(super) mod apply;
pub(super) mod checklist;
pub(super) mod demand;
pub(super) mod fitting;
pub(super) mod gap;
pub(super) mod hiring;
pub(super) mod invitations;
pub(super) mod matches;
pub(super) mod path;
pub(super) mod review;
pub(super) mod search;
pub(super) mod settle;

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::{
    notice::Announced,
    place::Hours,
    role::excluding,
    skill::Level,
    terms::{Language, Region, WorkMode},
    text::shown,
    vocabulary::Vocabulary,
};

use self::review::Corrections;
use super::{
    Outcome, Screen, announced, client, lasting_ms,
    profile::claim,
    screen::{STRONG, WEAK, table},
    writing::{write_new, write_whole},
};
use crate::{
    api::{Code, Error, Exit},
    batch::import::option,
    client::{
        drafting,
        jobs::{Advert, Doubt, RoleEdit, RoleFile},
    },
    home::Home,
    taxonomies,
};

/// Draft a job's requirements from its advert or from an occupation
///
/// Review the draft, and remove or add skills. Prefer an advert: the skill lists of occupations are long and
/// generic.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack job new --from job.txt --out role.json
  knack job new --occupation 'restaurant manager' --must 'manage budgets=3' --out role.json
  knack query --role role.json region:DE")]
pub struct Args {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, clap::Subcommand)]
enum Action {
    /// Draft a job, or change one
    #[command(after_help = "\
Examples:
  knack job new --from job.txt --out role.json
  knack job new --from role.json --drop 'order supplies' --nice 'surgery=2' --out better.json")]
    New(Box<New>),
    /// Show a job
    #[command(after_help = "Example:\n  knack job show role.json")]
    Show {
        /// A job file or advert, an occupation, or a posted job
        #[arg(value_name = "ROLE")]
        role: String,
        /// Print the advert of a posted job; it is fetched from a hub or the employer's node
        #[arg(long)]
        advert: bool,
    },
    /// Post a job to the network, for a limited time
    ///
    /// The posting contains your DID and the application URL. You do not learn who viewed it. A job replaces an
    /// earlier one with the same title.
    ///
    /// With --until, an advert's text, town, pay and hours are posted too. If your organisation has a name and a
    /// contact, applications arrive as inquiries and no URL is needed.
    #[command(after_help = "\
Examples:
  knack job publish role.json --apply https://hospital.example/jobs/7 --for 7d
  knack job publish advert.txt --until 2027-01-31")]
    Publish {
        /// A job file or advert
        #[arg(value_name = "ROLE")]
        role: String,
        /// The application URL
        #[arg(long, value_name = "URL")]
        apply: Option<String>,
        /// For how long, at most 7d
        #[arg(long = "for", value_name = "DURATION", default_value = "7d", value_parser = lasting_ms)]
        lease: u64,
        #[command(flatten)]
        dated: announced::Dated,
        /// full-time, part-time or either
        #[arg(long, value_name = "HOURS", requires = "until")]
        hours: Option<Hours>,
        /// Post the text of this file in place of the advert's
        #[arg(long, value_name = "FILE", requires = "until")]
        text: Option<PathBuf>,
        /// Post no text
        #[arg(long, requires = "until", conflicts_with = "text")]
        no_text: bool,
        /// Show it on your hub's public job board too
        #[arg(long, requires = "until", conflicts_with = "no_text")]
        board: bool,
        /// Keep applications so many days after the job closes, 30 to 365; a year in all at most [default: 180]
        #[arg(long, value_name = "DAYS", requires = "until")]
        keep: Option<u32>,
        /// The occupation [default: that of the advert's title]
        #[arg(long, value_name = "NAME")]
        occupation: Option<String>,
        #[command(flatten)]
        corrections: Corrections,
    },
    /// List the posted jobs
    #[command(after_help = "Example:\n  knack job list")]
    List {
        /// Only your own
        #[arg(long)]
        own: bool,
    },
    /// Withdraw your postings
    #[command(after_help = "Example:\n  knack job withdraw 'Ward manager'")]
    Withdraw {
        /// Titles, or ids as `knack job list` shows them
        #[arg(value_name = "TITLE|ID", required = true)]
        names: Vec<String>,
    },
}

#[derive(Debug, clap::Args)]
struct New {
    /// A job advert as text, PDF or a document, or a job file to change; - reads standard input
    #[arg(long, value_name = "FILE", required_unless_present = "occupation", conflicts_with = "occupation")]
    from: Option<PathBuf>,

    /// An occupation or a job title
    #[arg(long, value_name = "NAME")]
    occupation: Option<String>,

    /// The job title
    #[arg(long, value_name = "TEXT")]
    title: Option<String>,

    /// A required skill; may be repeated
    #[arg(long, value_name = "SKILL=LEVEL", value_parser = claim)]
    must: Vec<(String, Level)>,

    /// An optional skill; may be repeated
    #[arg(long, value_name = "SKILL=LEVEL", value_parser = claim)]
    nice: Vec<(String, Level)>,

    /// A skill to remove; may be repeated
    #[arg(long, value_name = "SKILL")]
    drop: Vec<String>,

    /// Where the work is: DE, DE-BE
    #[arg(long, value_name = "REGION")]
    region: Option<Region>,

    /// A language of work; may be repeated
    #[arg(long, value_name = "TAG")]
    language: Vec<Language>,

    /// remote, hybrid or onsite; may be repeated
    #[arg(long, value_name = "MODE")]
    mode: Vec<WorkMode>,

    /// The application URL
    #[arg(long, value_name = "URL")]
    apply: Option<String>,

    /// Write the job to this file
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,

    #[command(flatten)]
    corrections: Corrections,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let vocabulary = taxonomies::vocabulary(home);
        let (role, out, is_changed) = match self.action {
            Action::List { own } => return announced::list(home, true, own, screen).await,
            Action::Withdraw { names } => return announced::withdraw(home, names, true, screen).await,
            Action::Publish {
                role,
                apply,
                lease,
                dated,
                hours,
                text,
                no_text,
                board,
                keep,
                occupation,
                corrections,
            } => {
                let occupation = occupation
                    .map(|name| client(home).jobs().occupation_answer(&name, &vocabulary))
                    .transpose()?;
                let review = |advert: &mut Advert| {
                    // Without a closing date a posting has no details.
                    advert.closes = dated.until;
                    advert.hours = hours.or(advert.hours).filter(|_| dated.until.is_some());
                    advert.sources.closes = None;
                    advert.sources.hours.take_if(|_| hours.is_some());
                    advert.questions.retain(|one| one.doubt != Doubt::Closes);
                    occupation.iter().for_each(|answer| advert.answer(answer.clone()));
                    corrections.review(advert, dated.town.as_deref(), screen)
                };
                let (mut role, mut options) =
                    announced::read_role(home, &role, &vocabulary, &review, screen)?;
                if dated.until.is_none() && options.town.is_some() {
                    screen.say("only the country is posted; with --until, the town, hours and text are too");
                }
                if dated.until.is_none() && options.pay_wording.is_some() {
                    screen.say("pay that is no exact amount or range is posted only with --until");
                }
                (options.hours, options.board) = (hours.or(options.hours), board.then_some(true));
                options.keep_days = keep;
                if let Some(file) = text {
                    let (text, notes) = announced::input(&file)?.text()?;
                    notes.iter().for_each(|note| screen.say(note));
                    options.text = text;
                } else if no_text {
                    options.text.clear();
                }
                role.apply = apply.or(role.apply);
                let role = role.role(&vocabulary)?;
                warn(role.title(), screen);
                return dated.post(vec![Announced::Role(Box::new(role))], options, lease, home, screen).await;
            }
            Action::Show { role, advert: true } => return show_advert(&role, home, screen).await,
            Action::Show { role, .. } => {
                let review = |advert: &mut Advert| Corrections::default().review(advert, None, screen);
                let (_, role) = announced::reviewed_role(home, &role, &vocabulary, &review, screen).await?;
                warn(&role.title, screen);
                screen.show(&role, || print(&role, &vocabulary));
                return Ok(ExitCode::SUCCESS);
            }
            Action::New(new) => (new.role(home, &vocabulary, screen)?, new.out.clone(), new.out == new.from),
        };
        role.role(&vocabulary)?;
        warn(&role.title, screen);
        if let Some(out) = &out {
            let mut text = serde_json::to_string_pretty(&role)
                .map_err(|e| Error::new(Exit::Failed, e.to_string(), "report this"))?;
            text.push('\n');
            // A role that is changed takes the place of the one that it was; no other file does.
            let write = if is_changed { write_whole } else { write_new };
            write(out, text.as_bytes())?;
        }
        screen.show(&role, || print(&role, &vocabulary));
        match &out {
            Some(out) => screen.say(&format!("written to {}", out.display())),
            None => screen.say(&format!("{WEAK}keep it with --out FILE{WEAK:#}")),
        }
        Ok(ExitCode::SUCCESS)
    }
}

async fn show_advert(named: &str, home: &Home, screen: &Screen) -> Outcome {
    let knack = client(home);
    let board = knack.jobs().board_of_name(named).await?;
    let key = board.job(named)?.and_then(|job| board.key(job.notice)).ok_or_else(|| {
        Error::new(Exit::Usage, format!("no posted job is called `{}`", shown(named)), "see `knack job list`")
            .with_code(Code::POSTING_NOT_FOUND)
    })?;
    let advert = knack.jobs().posted_advert(key).await?;
    screen.show(&advert, || data!("{}", advert.text));
    Ok(ExitCode::SUCCESS)
}

/// A title says whom a job leaves out, though a role has no field for that.
fn warn(title: &str, screen: &Screen) {
    if let Some(word) = excluding(title) {
        screen.say(&format!(
            "the title says `{word}`: that excludes people for who they are, not for their skills"
        ));
    }
}

impl New {
    fn role(&self, home: &Home, vocabulary: &Vocabulary, screen: &Screen) -> Result<RoleFile, Error> {
        let named = match (&self.from, &self.occupation) {
            (Some(file), _) => {
                let is_there = file.as_os_str() == "-" || file.exists();
                if !is_there {
                    let message = format!("{} does not exist", file.display());
                    return Err(Error::new(
                        Exit::Usage,
                        message,
                        "name a file, or an occupation with --occupation",
                    ));
                }
                file.to_string_lossy().into_owned()
            }
            (None, occupation) => occupation.clone().unwrap_or_default(),
        };
        let edit = RoleEdit {
            title: self.title.clone(),
            must: self.must.clone(),
            nice: self.nice.clone(),
            drop: self.drop.clone(),
            region: self.region.clone(),
            languages: self.language.clone(),
            modes: self.mode.clone(),
            apply: self.apply.clone(),
        };
        let review = |advert: &mut Advert| self.corrections.review(advert, None, screen);
        let role = announced::read_role(home, &named, vocabulary, &review, screen);
        self.suggest(home, vocabulary, screen)?;
        edit.apply_to(role?.0, vocabulary)
    }

    /// Prints the requirements that the owner's model reads in an advert in another language.
    fn suggest(&self, home: &Home, vocabulary: &Vocabulary, screen: &Screen) -> Result<(), Error> {
        let Some(file) = self.from.as_ref().filter(|file| file.is_file()) else { return Ok(()) };
        let Some(model) = super::model(home, screen) else { return Ok(()) };
        let (text, mut notes) = announced::input(file)?.text().map(|(text, _)| (text, Vec::new()))?;
        if !text.trim_start().starts_with('{') {
            for draft in drafting::advert_skills(&model, &text, vocabulary, &mut notes) {
                let option = option("must", &format!("{}=3", vocabulary.label(&draft.skill)));
                screen.say(&format!("{model} suggests {option}, from: {}", shown(&draft.passage)));
            }
        }
        notes.iter().for_each(|note| screen.say(note));
        Ok(())
    }
}

fn print(role: &RoleFile, vocabulary: &Vocabulary) {
    data!("{STRONG}{}{STRONG:#}", shown(&role.title));
    for (title, lines) in [("must have", &role.must), ("welcome", &role.nice)] {
        let mut rows = table([title, "level", "from"]);
        for line in lines {
            let because = line.because.as_deref().map(shown).unwrap_or_default();
            rows.add_row([
                line.called(vocabulary),
                if line.has_level() { line.level.to_string() } else { "any".to_owned() },
                because,
            ]);
        }
        if !lines.is_empty() {
            data!("{rows}");
        }
    }
    let terms = &role.terms;
    let place = terms.region.iter().map(ToString::to_string);
    let place = place.chain(terms.languages.iter().map(ToString::to_string));
    let place: Vec<String> = place.chain(terms.modes.iter().map(|mode| mode.name().to_owned())).collect();
    if !place.is_empty() {
        data!("{}", place.join(", "));
    }
}
