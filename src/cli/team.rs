//! `knack team`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::{id::Id, key::Did, skill::Level, team::State, text::shown};

use super::{
    Client, Outcome, Screen, announced, client,
    hub::member::send_or_say,
    screen::{BAD, GOOD, STRONG, WEAK, agrees, counted, short, table},
    sound_did, source,
};
use crate::{
    api::{
        ContractReport, Error, Exit, Named, Position, Standing,
        team::{AgreeToResult, HasContracts, ListContractCredentials},
    },
    client::team::{ContractDetails, ResultOrder},
    clock::zone,
    home::Home,
    taxonomies,
};

/// Staff a team by proof, and award its members when it has succeeded
///
/// A contract admits only people who hold the credentials that it requires. The members' nodes replicate all signed
/// statements about it. When a quorum of members agrees that it succeeded, each is awarded the skills of their seat.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack team new project.toml
  knack team join ID@PEER --seat lead
  knack team assign ID
  knack team status
  knack team finish ID")]
pub struct Args {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, clap::Subcommand)]
enum Action {
    /// Propose a contract, and print its invitation
    #[command(after_help = "\
Example of a file:
  title = \"Move the payroll to the cloud\"
  ends = 2027-06-30
  issuers = [\"City college\"]       # names on your trust list, or DIDs; default: the whole list
  quorum = 2                       # members who must agree that it succeeded; default: a majority

  [[seats]]
  name = \"lead\"
  needs = [\"project management=4\", \"Scrum | Agile project management=3\"]
  gains = [\"project management=5\"] # default: the same as needs

JSON with the same keys is also accepted.")]
    New {
        /// A contract in TOML or JSON; - reads standard input
        #[arg(value_name = "FILE")]
        file: PathBuf,
    },
    /// Read a contract, or apply for a seat
    ///
    /// Without --seat nothing is signed: you see the seats, and which of your credentials meet their requirements.
    /// With --seat you apply for one. Members, delegates and all invitees then see your DID and the credentials that
    /// the seat requires.
    #[command(after_help = "\
Examples:
  knack team join ID@PEER
  knack team join ID@PEER --seat lead")]
    Join {
        /// The invitation printed by `knack team new`, or the id of a contract that you have read
        #[arg(value_name = "ID@PEER")]
        contract: String,
        /// The seat, by name or number
        #[arg(long, value_name = "NAME")]
        seat: Option<String>,
        /// Apply although your profile is discreet and your hub hosts the sponsor
        #[arg(long, requires = "seat")]
        yes: bool,
    },
    /// Act as a team's delegate: store and forward its statements for offline members
    ///
    /// Meant for an always-on node, so that members need not be online at the same time. You sign nothing and have
    /// no vote. You see what members see: their DIDs and the credentials that they present. `knack team forget`
    /// stops it.
    #[command(after_help = "Example:\n  knack team carry ID@PEER")]
    Carry {
        /// The invitation printed by `knack team new`
        #[arg(value_name = "ID@PEER")]
        contract: String,
    },
    /// Assign seats to applicants
    ///
    /// If no seat is named, every vacant seat goes to an applicant who meets its requirements.
    #[command(after_help = "\
Examples:
  knack team assign ID
  knack team assign ID lead=did:key:z6Mk...
  knack team assign ID lead=nobody")]
    Assign {
        /// The contract's id or a prefix of it; optional if this home has only one contract
        #[arg(value_name = "ID")]
        contract: Option<String>,
        /// A seat and its assignee; `nobody` vacates it
        #[arg(value_name = "SEAT=DID", value_parser = seat)]
        seats: Vec<(String, Option<Did>)>,
        /// Replace a member after `knack team finish`; this voids the result and the agreements to it
        #[arg(long)]
        reopen: bool,
    },
    /// Show the state of contracts, and why each applicant does or does not qualify
    #[command(after_help = "Examples:\n  knack team status\n  knack team status ID --fetch")]
    Status {
        /// The contract's id or a prefix of it [default: all contracts]
        #[arg(value_name = "ID")]
        contract: Option<String>,
        /// Fetch the status of the presented credentials; their issuers learn that somebody is verifying
        #[arg(long, requires = "contract")]
        fetch: bool,
    },
    /// As the sponsor, declare that the team has succeeded, and how it went
    ///
    /// The awards state the result and the levels once the members have agreed to them. Until then you can state
    /// others, and `--result ''` finishes without one. `knack issuer revoke` revokes an award by the id that
    /// `knack team status ID` shows.
    #[command(after_help = "\
Examples:
  knack team finish ID
  knack team finish ID --result 'Live two weeks early' --level 4 --level lead=5")]
    Finish {
        /// The contract's id or a prefix of it; optional if this home has only one contract
        #[arg(value_name = "ID")]
        contract: Option<String>,
        /// How it went, in a sentence or two
        #[arg(long, value_name = "TEXT")]
        result: Option<String>,
        /// The level, 1 to 5, that all members or one seat's reached [default: the contract's]
        #[arg(long, value_name = "[SEAT=]LEVEL", value_parser = level)]
        level: Vec<(Option<String>, Level)>,
    },
    /// As a member, agree that the team has succeeded
    ///
    /// If the sponsor has stated a result, you first see it, and the exit code is 4 unless you agree.
    #[command(after_help = "Example:\n  knack team agree ID")]
    Agree {
        /// The contract's id or a prefix of it; optional if this home has only one contract
        #[arg(value_name = "ID")]
        contract: Option<String>,
        /// Agree to the sponsor's result without being asked
        #[arg(long)]
        yes: bool,
    },
    /// Delete a contract from this home, with everything that others presented for it
    ///
    /// Credentials that you were awarded are kept.
    #[command(after_help = "Example:\n  knack team forget ID")]
    Forget {
        /// The contract's id or a prefix of it; optional if this home has only one contract
        #[arg(value_name = "ID")]
        contract: Option<String>,
    },
}

fn seat(text: &str) -> Result<(String, Option<Did>), String> {
    let (seat, who) = text.rsplit_once('=').ok_or("write SEAT=DID, or SEAT=nobody")?;
    let who = if who.eq_ignore_ascii_case("nobody") { None } else { Some(sound_did(who)?) };
    Ok((seat.to_owned(), who))
}

fn level(text: &str) -> Result<(Option<String>, Level), String> {
    let (seat, level) = text.rsplit_once('=').map_or((None, text), |(seat, level)| (Some(seat), level));
    let level = level.trim().parse::<u8>().ok().and_then(|level| Level::try_from(level).ok());
    Ok((seat.map(str::to_owned), level.ok_or("write a level from 1 to 5, or SEAT=LEVEL")?))
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let session = client(home);
        let team = session.team();
        let fetches = match &self.action {
            Action::New { .. } | Action::Forget { .. } => false,
            // Following an invitation fetches by itself.
            Action::Carry { contract } | Action::Join { contract, .. } => !contract.contains('@'),
            _ => true,
        };
        // `--yes` is no agreement to a result that replaces the one that she could read.
        let mut earlier = None;
        if let Action::Agree { contract, yes: true } = &self.action
            && let Some(report) = team.get(contract.as_deref().unwrap_or_default()).await?
        {
            earlier = team.details(report).await?.completion.result.map(|result| result.id);
        }
        if fetches && session.call(HasContracts {}).await? {
            // What the home has counts all the same.
            let troubles = session.hub().catch_up_briefly().await.unwrap_or_else(|error| vec![error.message]);
            troubles.iter().for_each(|trouble| screen.say(trouble));
        }
        let report = match self.action {
            Action::New { file } => {
                let (input, vocabulary) = (announced::input(&file)?, taxonomies::vocabulary(home));
                let report = team.propose_from(&input, &vocabulary, |note| screen.say(note)).await?;
                return invite(&session, &report, screen).await;
            }
            Action::Carry { contract } => {
                let report = read_here(&session, &contract, screen).await?;
                screen.say(
                    "your node is a delegate for this contract; people can join through it while the sponsor is offline",
                );
                return invite(&session, &report, screen).await;
            }
            Action::Join { contract, seat, yes } => {
                let found = read_here(&session, &contract, screen).await?;
                let Some(seat) = seat else {
                    let id = brief(&show(&session, found, screen).await?.report.row.id);
                    screen.say(&format!(
                        "nothing was signed; `knack team join {id} --seat NAME` applies for a seat"
                    ));
                    return Ok(ExitCode::SUCCESS);
                };
                screen
                    .say("members, delegates and all invitees see your DID and the credentials that the seat requires");
                team.join_with(&contract, &seat, yes).await?
            }
            Action::Status { contract: None, .. } => return list(&session, screen).await,
            Action::Status { contract: Some(contract), fetch } => {
                if fetch {
                    ask_issuers(&session, &contract, home, screen).await?;
                }
                show(&session, team.status(&contract).await?, screen).await?;
                return Ok(ExitCode::SUCCESS);
            }
            Action::Forget { contract } => {
                team.forget(&contract.unwrap_or_default()).await?;
                screen.show(&serde_json::json!({"forgotten": true}), || data!("forgotten"));
                return Ok(ExitCode::SUCCESS);
            }
            Action::Assign { contract, mut seats, reopen } => {
                // Where the id is left out, the first seat stands in its place.
                let (first, contract) = match contract {
                    Some(text) if text.contains('=') => (Some(text), String::new()),
                    contract => (None, contract.unwrap_or_default()),
                };
                if let Some(first) = first {
                    let first = seat(&first)
                        .map_err(|e| Error::new(Exit::Usage, e, "see `knack team assign --help`"))?;
                    seats.insert(0, first);
                }
                team.assign_with(&contract, seats, reopen).await?
            }
            Action::Finish { contract, result: None, level } if level.is_empty() => {
                team.finish(&contract.unwrap_or_default()).await?
            }
            Action::Finish { contract, result, level } => {
                let mut order = ResultOrder { text: result.unwrap_or_default(), ..ResultOrder::default() };
                for (seat, level) in level {
                    match seat {
                        Some(seat) => order.seats.push((seat, level)),
                        None => order.level = Some(level),
                    }
                }
                team.finish_with(&contract.unwrap_or_default(), order).await?
            }
            Action::Agree { contract, yes } => {
                let contract = contract.unwrap_or_default();
                let found = team.details(team.status(&contract).await?).await?;
                let Some(result) = &found.completion.result else {
                    show(&session, team.agree(&contract).await?, screen).await?;
                    return send_or_say(&session, "others learn of it", screen).await;
                };
                if !yes && is_asked(&session, &found.report).await? {
                    screen.show(&found, || print(&found));
                    if screen.json || !agrees("agree to this result?") {
                        screen.say("nothing was signed: add --yes to agree to this result");
                        return Ok(ExitCode::from(Exit::NoConsent as u8));
                    }
                }
                session
                    .call(AgreeToResult { contract: contract.clone(), result: earlier.unwrap_or(result.id) })
                    .await?
            }
        };
        let ContractDetails { report, completion, .. } = show(&session, report, screen).await?;
        if report.finished && completion.awards.is_empty() && completion.revocable == Some(false) {
            screen.say(
                "you will not be able to revoke the awards: before the members agree, join a hub that has a web site and run `knack team finish` again, or set issuer.status_url",
            );
        }
        send_or_say(&session, "others learn of it", screen).await
    }
}

/// Whether the owner's agreement is still to be given. Otherwise agreeing signs nothing.
async fn is_asked(session: &Client, report: &ContractReport) -> Result<bool, Error> {
    let own = session.admin().status().await?.did;
    let mut members = report.places.iter().filter_map(|seat| seat.member.as_ref());
    Ok(report.row.state == State::Active
        && members.any(|member| member.did.as_str() == own)
        && report.agreed.iter().all(|did| did.as_str() != own))
}

async fn show(session: &Client, report: ContractReport, screen: &Screen) -> Result<ContractDetails, Error> {
    let details = session.team().details(report).await?;
    screen.show(&details, || print(&details));
    Ok(details)
}

/// Prints by what people join through this home's node.
async fn invite(session: &Client, report: &ContractReport, screen: &Screen) -> Outcome {
    screen.show(report, || {
        data!("{STRONG}{}{STRONG:#}", report.row.title);
        data!("knack team join {}", report.invitation);
    });
    screen.say(
        "send that line to the people whom you want on the team; anyone who has it can read the contract",
    );
    send_or_say(session, "others learn of it", screen).await
}

/// The contract, once it has come.
async fn read_here(session: &Client, contract: &str, screen: &Screen) -> Result<ContractReport, Error> {
    let mut progress = None;
    let report =
        session.team().fetch(contract, || progress = Some(screen.progress("fetching the contract"))).await;
    if let Some(progress) = progress {
        progress.finish_and_clear();
    }
    report
}

/// Fetches how the credentials stand that were shown. The node reads what came of it when it is asked next.
async fn ask_issuers(session: &Client, contract: &str, home: &Home, screen: &Screen) -> Result<(), Error> {
    let texts = session.call(ListContractCredentials { contract: contract.to_owned() }).await?;
    source::fetch_all(&texts, &source::fetcher(Some(home), false)?, screen).await;
    Ok(())
}

async fn list(session: &Client, screen: &Screen) -> Outcome {
    let rows = session.team().list().await?;
    screen.show(&rows, || {
        if rows.is_empty() {
            screen.say(
                "this home has no contract: `knack team new FILE` creates one, `knack team join` fetches one",
            );
            return;
        }
        let mut lines = table(["id", "contract", "you are", "state", "seats", "ends"]);
        for row in &rows {
            lines.add_row([
                brief(&row.id),
                row.title.clone(),
                row.own.to_string(),
                row.state.name().to_owned(),
                format!("{} of {}", row.filled, row.seats),
                zone().ending(row.ends).to_rfc3339_seconds(),
            ]);
        }
        data!("{lines}");
    });
    Ok(ExitCode::SUCCESS)
}

fn brief(id: &Id) -> String {
    id.to_string().chars().take(8).collect()
}

fn name(who: &Named) -> String {
    who.name.clone().unwrap_or_else(|| short(who.did.as_str()))
}

fn print(ContractDetails { report, completion, .. }: &ContractDetails) {
    let row = &report.row;
    let style = match row.state {
        State::Active | State::Complete => GOOD,
        State::Open => WEAK,
        State::Suspended | State::Ended | State::Void => BAD,
    };
    data!("{STRONG}{}{STRONG:#}, {style}{}{style:#}: {}", row.title, row.state.name(), report.because);
    data!("contract   {} (you are {})", row.id, row.own);
    data!("ends       {}", zone().ending(row.ends).to_rfc3339_seconds());
    let issuers: Vec<String> = report.issuers.iter().map(name).collect();
    data!("issuers    {}", issuers.join(", "));
    if report.finished {
        data!(
            "done       declared by the sponsor; {} of {} agreed",
            report.agreed.len(),
            counted(report.quorum, "required member")
        );
    }
    if let Some(result) = &completion.result {
        if !result.text.is_empty() {
            data!("result     {}", result.text);
        }
        let levels = report.places.iter().zip(&result.levels);
        let levels: Vec<String> =
            levels.filter_map(|(seat, level)| level.map(|level| format!("{} {level}", seat.name))).collect();
        if !levels.is_empty() {
            data!("levels     {}", levels.join(", "));
        }
    }
    let is_yours = row.own != Position::Sponsor;
    let mut seats = table(["seat", "needs", "gives", "has it", "because"]);
    for seat in &report.places {
        let need = |need: &crate::api::NeedRow| match (&need.yours, is_yours) {
            (Some(credential), true) => format!("{} (yours: {})", need.need, shown(credential)),
            (None, true) => format!("{} (not yours)", need.need),
            _ => need.need.clone(),
        };
        let needs: Vec<String> = seat.needs.iter().map(need).collect();
        seats.add_row([
            seat.name.clone(),
            needs.join("\n"),
            seat.gains.join("\n"),
            seat.member.as_ref().map(name).unwrap_or_default(),
            seat.because.clone(),
        ]);
    }
    data!("{seats}");
    let asks = report.places.iter().flat_map(|seat| seat.applicants.iter().map(move |one| (seat, one)));
    let mut rows = table(["asks for", "who", "shows", "fits"]);
    let mut count = 0;
    for (seat, one) in asks {
        let fits = if one.why.is_none() { "yes".to_owned() } else { format!("no: {}", one.because) };
        rows.add_row([seat.name.clone(), name(&one.who), one.shows.join("\n"), fits]);
        count += 1;
    }
    if count > 0 {
        data!("{rows}");
    }
    for award in &completion.awards {
        let standing = match award.standing {
            Standing::Good => "",
            Standing::Suspended => ", suspended",
            Standing::Revoked => ", revoked",
            Standing::NoStatus => ", not revocable",
        };
        data!("award      {} ({}: {}{standing})", award.id, award.seat, award.gains.join(", "));
    }
    if row.own == Position::Sponsor && row.state == State::Open {
        data!("invite     knack team join {}", report.invitation);
    }
}
