//! `knack verify`.

use std::{collections::BTreeSet, path::PathBuf, process::ExitCode};

use clap::builder::NonEmptyStringValueParser;
use knackmesh_protocol::{
    credential::{Check, Known, import::Form},
    did::{Origin, web},
    key::Did,
    limits::STATUS_AGE_DEFAULT_MS,
    log::Policy,
    text::shown,
};
use serde::Serialize;

use super::{
    Outcome, Screen, ask, duration_ms,
    log::beside,
    own,
    screen::{BAD, GOOD, STRONG, WEAK, check_line, print_checks, print_fetched, short},
    source,
    trust::{scope, whose},
};
use crate::{
    api::{
        ChecksRow, Error, Exit, LogOrder, LogReply, OrganisationRow, PresentationRow, Reply, Request,
        SourcesReport, TrustRow, VerificationReport, trust::witnesses::Witnesses,
    },
    clock::now,
    files::Found,
    home::Home,
    verify::{Asker, Examination, Logs, Wanted, listed, trust_list},
};

/// Verify a credential, a badge, a learner record or a presentation
///
/// Six checks, each PASS, FAIL, STALE, NOT_CHECKED or NOT_APPLICABLE. What a verification needs of others (the keys of a
/// did:web, status lists) is fetched from those who publish it, who learn that somebody verifies; each is named before it
/// is asked. Exits 3 when anything is not verified, or its status is stale. Needs no home; with one, its trust list says
/// which issuers you recognise, and what was fetched is kept in it.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack verify badge.json
  knack verify badge.png --offline
  knack verify https://school.example/awards/17 --max-status-age 1h
  knack verify shown.json --challenge 4fd1c0 --domain shop.example")]
pub struct Args {
    /// JSON, a token, an SD-JWT VC, a badge baked into PNG or SVG, a list, backup or zip of them, or the https address of one
    #[arg(value_name = "FILE|URL")]
    file: String,

    /// Ask nobody: use copies that were kept, whatever their age
    #[arg(long)]
    offline: bool,

    /// The oldest status that counts; an older one is STALE
    #[arg(long, value_name = "DURATION", value_parser = duration_ms, default_value = "24h")]
    max_status_age: u64,

    /// Recognise the issuers on this list instead of those on the home's: signed, or as `knack trust list --json` prints it
    #[arg(long, value_name = "LIST")]
    trust: Option<PathBuf>,

    /// A status list that you have, by the credential's issuer; may be repeated
    #[arg(long, value_name = "FILE")]
    status_list: Vec<PathBuf>,

    /// The challenge that a presentation must answer
    #[arg(long, value_name = "TEXT", requires = "domain", value_parser = NonEmptyStringValueParser::new())]
    challenge: Option<String>,

    /// The domain that a presentation must be made for
    #[arg(long, value_name = "TEXT", requires = "challenge", value_parser = NonEmptyStringValueParser::new())]
    domain: Option<String>,

    /// The organisation that must have issued it, by its domain or did:web: its domain has to say that the issuer is its own
    #[arg(long, value_name = "DOMAIN|DID", value_parser = origin)]
    organisation: Option<Origin>,

    /// Whose cosignatures count for when a credential was logged: a policy, as C2SP tlog-policy has it [default: that of
    /// `knack trust witnesses`]
    #[arg(long, value_name = "POLICY")]
    cosigners: Option<PathBuf>,

    /// Proofs that it is in its issuer's log [default: what lies beside it as FILE.tlog-proof]
    #[arg(long, value_name = "FILE")]
    proof: Vec<PathBuf>,

    /// What the owner of a log wrote after a theft, besides those that your node has heard of; may be repeated
    #[arg(long, value_name = "FILE")]
    disavowal: Vec<PathBuf>,

    /// Take credentials of this issuer, or of `all`, only with a proof that enough cosigners signed; may be repeated
    #[arg(long, value_name = "DID|all", requires = "cosigners", value_parser = logged)]
    logged: Vec<Wanted>,
}

pub(super) fn logged(text: &str) -> Result<Wanted, String> {
    match text {
        "all" => Ok(Wanted::All),
        did => super::sound_did(did).map(|did| Wanted::Of(vec![did])),
    }
}

fn origin(text: &str) -> Result<Origin, String> {
    let origin = match text.parse::<Did>() {
        Ok(did) => web::origin_of(&did).ok(),
        Err(_) if text.starts_with("https://") => text.parse().ok(),
        Err(_) => format!("https://{text}").parse().ok(),
    };
    origin.ok_or_else(|| "name a domain such as school.example, or a did:web".to_owned())
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        debug_assert_eq!(
            STATUS_AGE_DEFAULT_MS,
            24 * 3600 * 1000,
            "the default that is shown is that of the protocol"
        );
        let home = source::settled(home);
        let tell = |question: &crate::verify::Question<'_>| source::announce(question, screen);
        let asker = Asker::new(&source::fetcher(home, self.offline)?, &tell);
        let now = now();
        let Found { parts, passed_over } = source::open_all(&self.file, &asker)
            .await
            .map_err(|refusal| super::consent::verification::redirect(&self.file, refusal))?;
        let rows = match &self.trust {
            Some(path) => trust_list(&source::read(path)?, now, &asker).await?,
            None => source::trust_of(home).await?,
        };
        let trust = listed(rows.clone())?;
        let named = |path: &PathBuf| Ok((path.display().to_string(), source::read(path)?));
        let status_lists = self.status_list.iter().map(named).collect::<Result<Vec<_>, Error>>()?;
        let nothing = Known::new();
        let mut logs = self.logs()?;
        if let Some(home) = home.filter(|_| self.cosigners.is_none())
            && let Some(stored) = super::client(home).call_if_known(&Witnesses::Get).await?
        {
            logs = Logs { proofs: logs.proofs, disavowals: logs.disavowals, ..stored.logs()? };
        }
        if let Some(home) = home.filter(|_| !logs.proofs.is_empty())
            && let Reply::Log(LogReply::Disavowals(known)) =
                ask(home, Request::Log(LogOrder::Disavowals(logs.states()))).await?
        {
            logs.learn(&known);
        }
        let examination = Examination {
            now,
            trust: &trust,
            known: &nothing,
            status_age_max_ms: self.max_status_age,
            status_lists: &status_lists,
            expected: self.challenge.as_deref().zip(self.domain.as_deref()),
            organisation: self.organisation.as_ref(),
            logs: Some(&logs),
        };
        let is_one = parts.iter().all(|part| part.place.is_none());
        let mut documents = Vec::new();
        for part in parts {
            let file = part.name(&self.file);
            let examined = match part.opened {
                Ok(opened) => {
                    let known = match &opened.form {
                        Form::Credential(credential) => own::known(home, credential).await?,
                        _ => Known::new(),
                    };
                    Examination { known: &known, ..examination }
                        .examine(&opened, &asker)
                        .await
                        .map_err(Error::from)
                }
                Err(e) => Err(source::refusal(&file, &e)),
            };
            documents.push(match examined {
                Ok(mut report) => {
                    let issuers: BTreeSet<String> = report.rows().map(|row| row.issuer.clone()).collect();
                    let on_them = rows.iter().filter(|row| issuers.contains(row.issuer.as_str()));
                    report.sources_mut().trust = on_them.cloned().collect();
                    Examined::Report { file, report }
                }
                Err(error) if is_one => return Err(error),
                Err(error) => Examined::Refused { file, error },
            });
        }
        if let Some(home) = home {
            remember(home, &logs, &mut documents).await;
        }
        let passed = documents.iter().all(Examined::passed);
        match documents.as_slice() {
            [Examined::Report { report, .. }] if is_one => screen.show(report, || print(report)),
            _ => {
                let bundle =
                    Bundle { kind: "bundle", passed, documents: &documents, passed_over: &passed_over };
                screen.show(&bundle, || documents.iter().for_each(|document| document.print(screen)));
                let good = documents.iter().filter(|document| document.passed()).count();
                screen.say(&format!("{good} of {} verified", documents.len()));
            }
        }
        if !passed_over.is_empty() {
            screen.say(&format!("passed over: {}", passed_over.join(", ")));
        }
        Ok(if passed { ExitCode::SUCCESS } else { ExitCode::from(Exit::NotVerified as u8) })
    }
}

impl Args {
    /// What the verifier wants of logs, with the proofs that were named or lie beside the file.
    fn logs(&self) -> Result<Logs, Error> {
        let policy = match &self.cosigners {
            Some(path) => source::policy(path)?,
            None => Policy::default(),
        };
        let beside = PathBuf::from(beside(&self.file));
        let files = if self.proof.is_empty() && beside.is_file() { vec![beside] } else { self.proof.clone() };
        let proofs = files.iter().map(|path| source::proofs(path)).collect::<Result<Vec<_>, _>>()?.concat();
        let wanted = self.logged.iter().fold(Wanted::Of(Vec::new()), |all, one| match (all, one) {
            (Wanted::Of(all), Wanted::Of(one)) => Wanted::Of([all, one.clone()].concat()),
            _ => Wanted::All,
        });
        let disavowals =
            self.disavowal.iter().map(|path| source::disavowal(path)).collect::<Result<_, _>>()?;
        Ok(Logs { policy, proofs, disavowals, wanted })
    }
}

/// Has the home remember the states of logs that came along, and says which logs have shown others.
async fn remember(home: &Home, logs: &Logs, documents: &mut [Examined]) {
    for document in documents {
        let Examined::Report { report, .. } = document else { continue };
        for row in report.rows_mut().filter_map(|row| row.log.as_mut()) {
            let Some(state) = logs.state_of(&row.key) else { continue };
            let order = LogOrder::Seen { log: row.key.clone(), state };
            // A home that cannot be written to remembers nothing, and the verification stands.
            if let Ok(Reply::Log(LogReply::Seen { forked })) = ask(home, Request::Log(order)).await {
                row.forked = forked;
            }
        }
    }
}

/// A file that holds several things, each of which stands for itself.
#[derive(Serialize)]
struct Bundle<'a> {
    kind: &'static str,
    /// Whether all of them passed.
    passed: bool,
    documents: &'a [Examined],
    passed_over: &'a [String],
}

/// What the verification of one of them came to.
#[derive(Serialize)]
#[serde(untagged)]
enum Examined {
    Report {
        file: String,
        #[serde(flatten)]
        report: VerificationReport,
    },
    Refused {
        file: String,
        error: Error,
    },
}

impl Examined {
    fn passed(&self) -> bool {
        matches!(self, Examined::Report { report, .. } if report.passed())
    }

    fn print(&self, screen: &Screen) {
        match self {
            Examined::Report { file, report } => {
                data!("{WEAK}{}{WEAK:#}", shown(file));
                print(report);
            }
            Examined::Refused { file, error } => {
                data!("{BAD}not verified{BAD:#} {}", shown(file));
                screen.advise(error);
            }
        }
    }
}

fn print(report: &VerificationReport) {
    match report {
        VerificationReport::Presentation(report) => {
            print_presentation(&report.presentation);
            report.credentials.iter().for_each(print_credential);
        }
        VerificationReport::Document(report) => {
            print_credential(&report.checks);
            report.credentials.iter().for_each(print_credential);
            for unread in &report.unread {
                data!("{BAD}not read{BAD:#} {}", shown(unread));
            }
        }
    }
    print_sources(report.sources());
}

fn print_credential(row: &ChecksRow) {
    data!("{STRONG}{}{STRONG:#} (issuer {}, {})", row.credential, short(&row.issuer), row.format);
    print_checks(row);
}

fn print_presentation(row: &PresentationRow) {
    let holder = row.holder.as_deref().map_or("nobody known".to_owned(), short);
    data!("{STRONG}presentation{STRONG:#} ({}) by {holder}", row.format);
    for (name, check) in [("signature", row.signature), ("binding", row.binding)] {
        let reason = row.reason.as_ref().filter(|reason| reason.check == name);
        let style = if check == Check::Pass { GOOD } else { BAD };
        let reason = reason.map_or("", |reason| reason.reason.as_str());
        check_line(name, style, check, reason);
    }
}

fn print_sources(sources: &SourcesReport) {
    print_trust(&sources.trust);
    for OrganisationRow { did, domain, linked, reason } in &sources.organisations {
        match (linked, reason) {
            (true, _) => data!("organisation: {domain} (domain linkage verified) is {}", short(did)),
            (false, reason) => {
                let reason = reason.as_ref().map_or("", |reason| reason.reason.as_str());
                data!("{WEAK}organisation: {domain} is not known to be {}: {reason}{WEAK:#}", short(did));
            }
        }
    }
    for unused in &sources.unused {
        data!("{BAD}not used{BAD:#} {}", unused.reason);
    }
    print_fetched(&sources.fetched);
}

/// What the trust list says of the issuers, and by whose word.
fn print_trust(rows: &[TrustRow]) {
    for row in rows {
        let standing = if row.distrusted {
            "distrusted".to_owned()
        } else {
            format!("recognised for {}", scope(&row.skills))
        };
        let name = row.name.as_ref().map_or(String::new(), |name| format!(" ({name})"));
        data!("trust: {}{name} is {standing}, {}", short(row.issuer.as_str()), whose(row));
    }
}
