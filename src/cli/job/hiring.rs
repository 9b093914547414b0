//! `knack job save`, `saved`, `candidates`, `rate`, `contact`, `move`, `turn-down` and `fill`.

use std::{path::PathBuf, process::ExitCode};

use clap::Subcommand;
use knackmesh_protocol::{place::Town, summary::CareerStage, text::shown};

use super::review::{self, Corrections};
use crate::{
    Outcome, Screen,
    announced::input,
    api::{
        Error,
        hiring::{MarkSeen, MoveCandidates, RateCandidates, applicants::FilledPosition},
        place,
    },
    client,
    client::{
        Client,
        hiring::{
            self, Candidate, CandidatePage, Filter, JobDraft, Milestone, Order, SavedJob, Selection, Stage,
            Step, Support,
        },
        jobs::Doubt,
        search::Thumb,
    },
    duration_ms,
    home::Home,
    screen::{counted, instant, short, table},
};

pub(crate) const FURTHER: &str = "further people, who do not count as matches:";

/// Save a job from its advert, and keep searching for matches
///
/// Prints what was read, with the line of each value. What is in doubt becomes a question, and is left out unless you
/// answer it. While the node runs, the job is searched again as profiles arrive. These searches ask nobody for a credential.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack job save advert.pdf
  knack job save advert.txt --town Bremen --distance 50 --replace 1")]
pub struct Save {
    /// The advert (text, PDF, Word or HTML); - reads standard input
    #[arg(value_name = "FILE")]
    advert: PathBuf,

    /// The job title [default: that of the advert]
    #[arg(long, value_name = "TEXT")]
    title: Option<String>,

    /// The occupation [default: that of the advert's title]
    #[arg(long, value_name = "NAME")]
    occupation: Option<String>,

    /// Where the work is [default: the town in the advert]
    #[arg(long, value_name = "NAME")]
    town: Option<String>,

    /// How far from there people may live [default: 30]
    #[arg(long, value_name = "KM", value_parser = distance)]
    distance: Option<u32>,

    /// Match people wherever they live
    #[arg(long, conflicts_with = "distance")]
    anywhere: bool,

    /// Keep applications so many days after the job closes, 30 to 365; a year in all at most [default: 180]
    #[arg(long, value_name = "DAYS")]
    keep: Option<u32>,

    /// Have Apply lead to this page of yours; the posted job then takes no applications here
    #[arg(long, value_name = "URL")]
    apply: Option<String>,

    /// Replace this saved job and its posting, and keep its candidates
    #[arg(long, value_name = "N")]
    replace: Option<u64>,

    #[command(flatten)]
    corrections: Corrections,
}

/// List your saved jobs, or post, reopen, copy or delete one
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack job saved
  knack job saved post 1")]
pub struct Saved {
    #[command(subcommand)]
    action: Option<Action>,
}

#[derive(Debug, Subcommand)]
enum Action {
    /// Post a saved job until its closing date
    Post {
        #[command(flatten)]
        number: Number,
        /// Show it on your hub's public job board too
        #[arg(long)]
        board: bool,
    },
    /// List the requirements that were not compared, or settle one
    Settle(super::settle::Args),
    /// Withdraw the posting of a saved job
    Withdraw(Number),
    /// Open a filled job again, with its applications and notes
    Reopen(Number),
    /// Save a new job with the same advert
    Copy(Number),
    /// Delete a saved job, withdraw its posting, and tell applicants that it has closed
    Delete(Number),
}

#[derive(Debug, clap::Args)]
struct Number {
    /// The number of the saved job
    #[arg(value_name = "N")]
    job: u64,
}

/// List the candidates of a saved job
///
/// Listing the matches counts as a visit, which clears their "new" marks. Shortlist somebody who said yes with
/// `knack job move`.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack job candidates 1 --search
  knack job candidates 1 --meets 3 --proof certificate --sort nearest
  knack job candidates 1 --stage interested")]
pub struct Candidates {
    #[command(flatten)]
    number: Number,

    /// matches, contacted, interested, shortlist, closed or not-a-fit
    #[arg(long, value_name = "STAGE", default_value = "matches")]
    stage: Stage,

    /// Only people who list at least so many required skills
    #[arg(long, value_name = "COUNT", default_value_t = 0, hide_default_value = true)]
    meets: usize,

    /// Only people with a certificate for something that the job asks for: on-request, or certificate for a verified one
    #[arg(long, value_name = "PROOF")]
    proof: Option<Support>,

    /// Only people who live within this distance, such as 50 or 30mi
    #[arg(long, value_name = "KM", value_parser = distance)]
    within: Option<u32>,

    /// Only people at this career stage: training, entry, experienced or senior
    #[arg(long, value_name = "STAGE")]
    career: Option<CareerStage>,

    /// Only people whose application has come so far: interview, offer, hired or rejected
    #[arg(long, value_name = "MILESTONE")]
    milestone: Option<Milestone>,

    /// Leave out people who answered no to a screening question
    #[arg(long)]
    without_no: bool,

    /// The order: new, best, nearest, updated or good-fits
    #[arg(long, value_name = "ORDER", default_value = "new")]
    sort: Order,

    /// Search the network first
    #[arg(long)]
    search: bool,

    /// Skip so many candidates
    #[arg(long, value_name = "N", default_value_t = 0)]
    skip: usize,

    /// Maximum number of candidates
    #[arg(long, value_name = "N", default_value_t = 20)]
    top: usize,
}

/// Mark candidates as a good fit or not a fit, or note something on them
///
/// Nobody is told. Not a fit hides a match. Either verdict reorders the other matches by how much they resemble these.
#[derive(Debug, clap::Args)]
#[command(group = clap::ArgGroup::new("change").required(true).multiple(true), after_help = "\
Examples:
  knack job rate 1 z6MkhaXg..ta2doK --not-a-fit
  knack job rate 1 z6MkhaXg..ta2doK --good-fit --note 'Ask about night shifts'")]
pub struct Rate {
    #[command(flatten)]
    number: Number,

    /// Pseudonyms, as `knack job candidates` prints them
    #[arg(value_name = "PERSON", required = true)]
    people: Vec<String>,

    /// List them, and people like them, earlier
    #[arg(long, group = "change", conflicts_with_all = ["not_a_fit", "clear"])]
    good_fit: bool,

    /// Hide them, and list people like them later
    #[arg(long, group = "change", conflicts_with = "clear")]
    not_a_fit: bool,

    /// Take the verdict back
    #[arg(long, group = "change")]
    clear: bool,

    /// Replace the note on them
    #[arg(long, value_name = "TEXT", group = "change")]
    note: Option<String>,
}

/// Contact matches of a saved job, in the name of your organisation
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack job contact 1 --first 10
  knack job contact 1 z6MkhaXg..ta2doK --message 'Would you like to talk?'")]
pub struct Contact {
    #[command(flatten)]
    number: Number,

    /// Pseudonyms, as `knack job candidates` prints them
    #[arg(value_name = "PERSON", required_unless_present = "first")]
    people: Vec<String>,

    /// The first so many matches who were not contacted yet
    #[arg(long, value_name = "COUNT", conflicts_with = "people")]
    first: Option<usize>,

    /// The message [default: a greeting and the advert]
    #[arg(long, value_name = "TEXT")]
    message: Option<String>,

    /// How long to wait for answers
    #[arg(long, value_name = "DURATION", default_value = "7d", value_parser = duration_ms)]
    reply_by: u64,

    /// The retention period for answers, in days [default: as for the job's applications]
    #[arg(long, value_name = "DAYS")]
    retention: Option<u32>,
}

/// Move people who applied or said yes to another stage; they are not told
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack job move 1 z6MkhaXg..ta2doK --to interview")]
pub struct Move {
    #[command(flatten)]
    number: Number,

    /// Pseudonyms, as `knack job candidates` prints them
    #[arg(value_name = "PERSON", required = true)]
    people: Vec<String>,

    /// shortlist, interview, offer, or back to interested
    #[arg(long, value_name = "STAGE")]
    to: Step,
}

/// Tell applicants that they were not selected, and end their conversations
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Example:\n  knack job turn-down 1 z6MkhaXg..ta2doK --message 'Thank you, {name}. We chose somebody else.'"
)]
pub struct TurnDown {
    #[command(flatten)]
    number: Number,

    /// Pseudonyms, as `knack job candidates` prints them
    #[arg(value_name = "PERSON", required = true)]
    people: Vec<String>,

    /// The message, with {name} and {job} filled in [default: thanks, and that others were chosen]
    #[arg(long, value_name = "TEXT")]
    message: Option<String>,
}

/// Mark a position as filled: tell everybody who is waiting, and withdraw its posting
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack job fill 1 --hired z6MkhaXg..ta2doK")]
pub struct Fill {
    #[command(flatten)]
    number: Number,

    /// Who got the job; they are told, and their conversation stays open. May be repeated
    #[arg(long, value_name = "PERSON")]
    hired: Vec<String>,

    /// The last message [default: that the position has been filled]
    #[arg(long, value_name = "TEXT")]
    message: Option<String>,
}

impl Save {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let client = client(home);
        let (file, vocabulary) = (input(&self.advert)?, crate::taxonomies::vocabulary(home));
        let mut draft =
            JobDraft::new(client.jobs().read_advert_as(&file, self.occupation.as_deref(), &vocabulary)?);
        draft.advert.title = self.title.unwrap_or(draft.advert.title);
        draft.advert.keep_days = self.keep;
        draft.advert.apply_url =
            crate::client::jobs::PostingOptions::read_apply_url(&self.apply.unwrap_or_default())?;
        draft.advert.questions.retain(|one| !self.anywhere || one.doubt != Doubt::Town);
        self.corrections.review(&mut draft.advert, self.town.as_deref(), screen)?;
        draft.advert.check_searchable()?;
        let (career, mut draft) = (draft.advert.career, JobDraft::new(draft.advert));
        draft.distance_km = self.distance.or(draft.distance_km).filter(|_| !self.anywhere);
        let job = match self.replace {
            Some(number) => client.hiring().edit(number, draft).await?,
            None => client.hiring().save(draft).await?,
        };
        if let Some(hub) = client.hiring().posting(&job).await?.and_then(|posting| posting.hub) {
            crate::announced::report_hosting(&hub, screen)?;
        }
        screen.show(&job, || print_jobs(std::slice::from_ref(&job)));
        super::settle::print_requirements(&job, screen);
        let others =
            job.unread.iter().filter(|line| !job.conditions.iter().any(|one| line.starts_with(&one.text)));
        others.for_each(|line| screen.say(&format!("not understood, so not searched for: {line}")));
        super::settle::print_uncompared(&job, screen);
        if !job.questions.is_empty() {
            screen.say(&format!("to answer, run this command again with --replace {}", job.number));
        }
        let filter =
            career.map(|stage| format!("; the advert is for beginners, whom --career {stage} lists alone"));
        screen.say(&format!("next: `knack job candidates {}`{}", job.number, filter.unwrap_or_default()));
        Ok(ExitCode::SUCCESS)
    }
}

impl Saved {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let client = client(home);
        match self.action {
            Some(Action::Post { number: Number { job }, board }) => {
                let advert = client.hiring().draft(job).await?.advert;
                review::print_facts(&advert, screen);
                advert.questions.iter().for_each(|one| screen.say(&format!("not answered: {}", one.doubt)));
                let posting = client.hiring().post_with(job, board.then_some(true)).await?;
                if let Some(hub) = &posting.hub {
                    crate::announced::report_hosting(hub, screen)?;
                    hub.board_url.iter().for_each(|url| screen.say(&format!("on the job board: {url}")));
                }
                let until = posting.closes.map_or_else(|| instant(posting.expires), |day| day.to_string());
                screen.say(&format!("posted until {until}"));
            }
            Some(Action::Settle(args)) => return args.run(&client, screen).await,
            Some(Action::Withdraw(Number { job })) => {
                client.hiring().withdraw_posting(job).await?;
                crate::announced::confirm_withdrawals(&client).await?;
                screen.say(&format!("job {job} is not posted now; it stays saved"));
            }
            Some(Action::Reopen(Number { job })) => {
                client.hiring().reopen(job).await?;
                screen.say(&format!("job {job} is open; to post it: `knack job saved post {job}`"));
            }
            Some(Action::Copy(Number { job })) => {
                screen.say(&format!("saved as job {}", client.hiring().copy(job).await?.number));
            }
            Some(Action::Delete(Number { job })) => {
                client.hiring().delete(job).await?;
                crate::announced::confirm_withdrawals(&client).await?;
            }
            None => {}
        }
        let jobs = client.hiring().list().await?;
        screen.show(&jobs, || match jobs.is_empty() {
            true => screen.say("there is no saved job: `knack job save FILE`"),
            false => print_jobs(&jobs),
        });
        drop(client);
        crate::inquiry::extend::remind(home, screen).await;
        Ok(ExitCode::SUCCESS)
    }
}

impl Candidates {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let (client, number) = (client(home), self.number.job);
        if self.search {
            client.hiring().search(number).await?;
        }
        let filter = Filter {
            meets: self.meets,
            proof: self.proof,
            within_km: self.within,
            career: self.career,
            milestone: self.milestone,
            without_no: self.without_no,
        };
        let selection = Selection {
            skip: self.skip,
            most: self.top,
            filter,
            order: self.sort,
            ..Selection::of(self.stage)
        };
        let page = client.hiring().candidates(number, &selection).await?;
        if self.stage == Stage::Matches && page.job.counts.new > 0 {
            client.call(MarkSeen { number }).await?;
        }
        screen.show(&page, || print_page(&page));
        if screen.verbose || page.total == 0 || page.candidates.len() < page.total {
            screen.say(&format!("{} of {}", page.candidates.len(), counted(page.total, "candidate")));
        }
        if page.further.len() < page.further_total {
            screen.say(&format!(
                "further people, after the matches: {} of {}",
                page.further.len(),
                page.further_total
            ));
        }
        say_uncompared(&client.hiring().draft(number).await?.advert, screen);
        if page.job.unconfirmed {
            screen.say(crate::query::UNCONFIRMED);
        }
        if let Some(missing) = crate::query::missing_hubs(&page.job.hubs) {
            screen.say(&missing);
        } else if page.job.partial {
            screen.say("people may be missing: the last search did not reach all of the network");
        }
        if page.job.has_more {
            screen.say("more people match than a job keeps: these are the best");
        }
        if self.stage == Stage::Matches && page.job.farther_away > 0 {
            screen.say(&format!("{} more live farther away", page.job.farther_away));
        }
        Ok(ExitCode::SUCCESS)
    }
}

impl Rate {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let (client, number) = (client(home), self.number.job);
        let people = pseudonyms(&client, number, &Stage::ALL, self.people).await?;
        let fit = [(self.good_fit, Thumb::Up), (self.not_a_fit, Thumb::Down)]
            .into_iter()
            .find_map(|(is, thumb)| is.then_some(thumb));
        if fit.is_some() || self.clear {
            client.call(RateCandidates { number, people: people.clone(), fit }).await?;
        }
        for (note, person) in self.note.iter().cycle().zip(&people) {
            client.hiring().set_note(number, person, note).await?;
        }
        let page = client.hiring().candidates(number, &Selection::people(people)).await?;
        screen.show(&page, || print_page(&page));
        Ok(ExitCode::SUCCESS)
    }
}

impl Contact {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let (client, number) = (client(home), self.number.job);
        let people = match self.first {
            Some(most) => {
                let page = client
                    .hiring()
                    .candidates(number, &Selection { most, ..Selection::of(Stage::Matches) })
                    .await?;
                page.candidates
                    .into_iter()
                    .filter(|one| one.can_be_contacted && !one.is_hired_elsewhere())
                    .map(|one| one.view)
                    .collect()
            }
            None => pseudonyms(&client, number, &Stage::ALL, self.people).await?,
        };
        let contact = hiring::Contact {
            message: self.message,
            reply_by_ms: self.reply_by,
            retention_days: self.retention.unwrap_or(hiring::Contact::RETENTION_OF_JOB),
            ..hiring::Contact::new(people)
        };
        let mut rows = client.hiring().contact(number, contact).await?;
        let dispatch = client.inquiry().await_sent(&mut rows).await?;
        screen.show(&dispatch.tracked.annotate(&rows), || {
            let mut lines = table(["inquiry", "candidate", "state"]);
            for row in &rows {
                lines.add_row([row.number.to_string(), short(&row.with), row.state.to_string()]);
            }
            data!("{lines}");
        });
        if dispatch.pending.is_some() {
            screen.say("requests that are on their way are delivered while your node runs: `knack up`");
        }
        Ok(ExitCode::SUCCESS)
    }
}

impl Move {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let (client, number) = (client(home), self.number.job);
        let people = pseudonyms(&client, number, &Stage::ALL[1..], self.people).await?;
        client.call(MoveCandidates { number, people: people.clone(), to: self.to }).await?;
        let page = client.hiring().candidates(number, &Selection::people(people)).await?;
        screen.show(&page, || print_page(&page));
        Ok(ExitCode::SUCCESS)
    }
}

impl TurnDown {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let (client, number) = (client(home), self.number.job);
        let people = pseudonyms(&client, number, &Stage::ALL[1..], self.people).await?;
        let order = crate::api::hiring::TurnDown { number, people, message: self.message };
        let report = client.call(order).await?;
        screen.show(&report, || print_ended(&report.ended));
        screen.say(DELIVERY);
        Ok(ExitCode::SUCCESS)
    }
}

impl Fill {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let (client, number) = (client(home), self.number.job);
        let hired =
            pseudonyms(&client, number, &[Stage::Interested, Stage::Shortlist, Stage::Closed], self.hired)
                .await?;
        let ended = client.hiring().fill(number, self.message.as_deref(), hired).await?;
        let hires = client.hiring().hires(&client.hiring().job(number).await?).await?;
        let report = FilledPosition { ended, hired: hires.iter().map(|one| one.view.clone()).collect() };
        screen.show(&report, || {
            let label = |one: &Candidate| one.name.as_deref().map_or_else(|| short(&one.view), shown);
            let names = hires.iter().map(label).reduce(|all, name| format!("{all}, {name}"));
            data!("hired {}", names.as_deref().unwrap_or("nobody"));
            print_ended(&report.ended);
        });
        screen.say(DELIVERY);
        if let Err(unconfirmed) = crate::announced::confirm_withdrawals(&client).await {
            screen.say(&unconfirmed.message);
        }
        drop(client);
        crate::inquiry::extend::remind(home, screen).await;
        Ok(ExitCode::SUCCESS)
    }
}

/// Expands the short pseudonyms that tables print. Anything else is passed on.
async fn pseudonyms(
    client: &Client,
    job: u64,
    stages: &[Stage],
    mut people: Vec<String>,
) -> Result<Vec<String>, Error> {
    for stage in stages {
        if people.iter().all(|person| person.starts_with("did:")) {
            break;
        }
        let all = Selection { most: usize::from(u16::MAX), ..Selection::of(*stage) };
        let page = client.hiring().candidates(job, &all).await?;
        for candidate in page.candidates.iter().chain(&page.further) {
            let printed = short(&candidate.view);
            people
                .iter_mut()
                .filter(|person| **person == printed)
                .for_each(|person| person.clone_from(&candidate.view));
        }
    }
    Ok(people)
}

const DELIVERY: &str = "the last messages are delivered while your node runs";

fn print_ended(ended: &[u64]) {
    data!("ended {}", counted(ended.len(), "conversation"));
}

fn print_jobs(jobs: &[SavedJob]) {
    let mut lines =
        table(["#", "job", "place", "matches", "new", "contacted", "interested", "shortlist", "closed"]);
    for job in jobs {
        let title = if job.filled.is_some() { format!("{} (filled)", job.title) } else { job.title.clone() };
        let place = match (&job.town, job.distance_km) {
            (Some(town), Some(km)) => format!("{town} + {}", place::length(km, town_of(job))),
            _ => "anywhere".to_owned(),
        };
        let c = job.counts;
        let counts = [c.matches, c.new, c.contacted, c.interested, c.shortlist, c.closed]
            .map(|count| count.to_string());
        lines.add_row([job.number.to_string(), title, place].into_iter().chain(counts).collect::<Vec<_>>());
    }
    data!("{lines}");
}

fn distance(text: &str) -> Result<u32, &'static str> {
    knackmesh_protocol::place::distance_km(text).ok_or("a distance is a number such as 30, 30km or 20mi")
}

pub(crate) fn say_uncompared(advert: &crate::client::jobs::Advert, screen: &Screen) {
    advert.uncompared().iter().for_each(|line| screen.say(&format!("not compared: {}", shown(line))));
}

fn town_of(job: &SavedJob) -> Option<Town> {
    place::town(job.town.as_deref()?).ok()
}

fn print_page(page: &CandidatePage) {
    let town = town_of(&page.job);
    print_candidates(&page.candidates, town);
    if !page.further.is_empty() {
        data!("{FURTHER}");
        print_candidates(&page.further, town);
    }
}

/// The required skills that somebody meets, or the others, in the advert's words.
fn required_names(profile: &hiring::CandidateProfile, is_met: bool) -> Vec<String> {
    let fits = profile.required_named(is_met);
    let name = |fit: &hiring::RequirementFit| {
        let is_unstated = fit.in_words.is_some() && fit.met_by.is_none() && fit.similar.is_none();
        shown(fit.wording.as_ref().unwrap_or(&fit.label))
            + if is_unstated { " (licence not stated)" } else { "" }
    };
    fits.map(name).collect()
}

/// `3 of 5`, or else what they state.
pub(crate) fn stated(profile: &hiring::CandidateProfile) -> String {
    if let Some((met, all)) = profile.fraction() {
        return format!("{met} of {all}");
    }
    let mut names = required_names(profile, true);
    names.extend(profile.lists_no_skills().then(|| "no skills listed".to_owned()));
    names.join(", ")
}

fn print_candidates(candidates: &[Candidate], town: Option<Town>) {
    if candidates.is_empty() {
        return;
    }
    let mut lines =
        table(["candidate", "name", "state", "inquiry", "distance", "match", "required", "not listed"]);
    for one in candidates {
        let profile = one.profile.as_ref().filter(|profile| !profile.is_blank());
        let missing = profile.map(|profile| required_names(profile, false)).unwrap_or_default();
        lines.add_row([
            short(&one.view),
            one.name.clone().unwrap_or_default(),
            match (one.state.stage(), one.fit) {
                (Stage::NotAFit, _) => "not a fit".to_owned(),
                (Stage::Matches, Some(Thumb::Up)) => "good fit".to_owned(),
                (Stage::Matches, _) if one.is_further => "found".to_owned(),
                _ if one.is_new => "new".to_owned(),
                _ => one.milestone.map_or_else(|| one.state.to_string(), |reached| reached.to_string()),
            },
            one.inquiry.map(|number| number.to_string()).unwrap_or_default(),
            profile
                .and_then(|profile| profile.distance_km)
                .map(|km| format!("about {}", place::length(km, town)))
                .unwrap_or_default(),
            profile.and_then(|profile| profile.band).map(|band| band.to_string()).unwrap_or_default(),
            profile.map(stated).unwrap_or_default(),
            missing.join(", "),
        ]);
    }
    data!("{lines}");
    for one in candidates {
        let said = one.profile.as_ref().map(|profile| crate::profile::introduced(&profile.introduction));
        let wishes =
            one.profile.as_ref().map(|profile| crate::profile::stated(&profile.particulars, town).join("; "));
        let note =
            one.note.as_deref().filter(|note| !note.is_empty()).map(|note| format!("note: {}", shown(note)));
        let claims = one.profile.iter().flat_map(|profile| &profile.claims);
        let proofs = crate::screen::proof_lines(
            claims.filter_map(|claim| Some((claim.proof.as_ref()?, claim.label.as_str()))),
        );
        let is_read = one.profile.as_ref().is_some_and(|profile| !profile.read_from_cv.is_empty());
        let read = is_read.then(|| "skills that were read from the CV count too".to_owned());
        let others = one
            .other_jobs
            .iter()
            .filter_map(|other| Some(format!("job {}: {}", other.job, other.milestone?)));
        for line in proofs
            .into_iter()
            .chain(said.flatten())
            .chain(wishes.filter(|line| !line.is_empty()))
            .chain(read)
            .chain(others)
            .chain(note)
        {
            data!("{}  {line}", short(&one.view));
        }
    }
}
