//! `knack verify`.

mod shares;

use std::{path::PathBuf, process::ExitCode};

use clap::builder::NonEmptyStringValueParser;
use knackmesh_node::verify::{Question, Wanted};
use knackmesh_protocol::{
    credential::Check,
    did::{Origin, web},
    key::Did,
    limits::STATUS_AGE_DEFAULT_MS,
    text::shown,
};

use super::{
    Outcome, Screen, client,
    consent::verification::redirect,
    duration_ms,
    screen::{BAD, GOOD, STRONG, WEAK, check_line, print_checks, print_fetched, short},
    source,
    trust::{scope, whose},
};
use crate::{
    api::{
        ChecksRow, Code, Error, Exit, OrganisationRow, PresentationRow, SourcesReport, TrustRow,
        VerificationReport,
    },
    client::{
        trust::{Examined, Verify},
        wallet::File,
    },
    home::Home,
};

/// Verify a credential, a badge, a learner record or a presentation
///
/// Six checks, each PASS, FAIL, STALE, NOT_CHECKED or NOT_APPLICABLE. Missing did:web documents and status lists are
/// fetched from their hosts, which learn that somebody is verifying; each host is named before it is contacted.
/// Exits with 3 if anything is not verified, or its status is stale. Needs no home; with one, its trust list says
/// which issuers you recognise, and fetched documents are cached in it.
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

    /// Fetch nothing: use cached documents of any age
    #[arg(long)]
    offline: bool,

    /// Fetch what is missing, ledger transactions and did:ebsi documents included; this is the default
    #[arg(long, conflicts_with = "offline")]
    fetch: bool,

    /// The maximum age of a status; an older one is STALE
    #[arg(long, value_name = "DURATION", value_parser = duration_ms, default_value = "24h")]
    max_status_age: u64,

    /// Use this trust list instead of the home's list and anchors: signed, or as printed by `knack trust list --json`
    #[arg(long, value_name = "LIST")]
    trust: Option<PathBuf>,

    /// A local copy of a status list of the credential's issuer; may be repeated
    #[arg(long, value_name = "FILE")]
    status_list: Vec<PathBuf>,

    /// The challenge that a presentation must answer
    #[arg(long, value_name = "TEXT", requires = "domain", value_parser = NonEmptyStringValueParser::new())]
    challenge: Option<String>,

    /// The domain that a presentation must be made for
    #[arg(long, value_name = "TEXT", requires = "challenge", value_parser = NonEmptyStringValueParser::new())]
    domain: Option<String>,

    /// The expected issuing organisation, by domain or did:web; its domain must be linked to the issuer's DID
    #[arg(long, value_name = "DOMAIN|DID", value_parser = origin)]
    organisation: Option<Origin>,

    /// The witness policy for inclusion proofs, in the C2SP tlog-policy format [default: that of `knack trust witnesses`]
    #[arg(long, value_name = "POLICY")]
    cosigners: Option<PathBuf>,

    /// Inclusion proofs from the issuer's transparency log [default: FILE.tlog-proof beside the credential]
    #[arg(long, value_name = "FILE")]
    proof: Vec<PathBuf>,

    /// A log's key-compromise notice, in addition to those that your node has received; may be repeated
    #[arg(long, value_name = "FILE")]
    disavowal: Vec<PathBuf>,

    /// Reject credentials of this issuer, or of `all`, that lack an inclusion proof cosigned by a quorum; may be repeated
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
        let read = |paths: &[PathBuf]| paths.iter().map(File::read).collect::<Result<Vec<_>, Error>>();
        let options = Verify {
            offline: self.offline && !self.fetch,
            status_age_max_ms: self.max_status_age,
            trust_list: self.trust.map(File::read).transpose()?,
            status_lists: read(&self.status_list)?,
            binding: self.challenge.zip(self.domain),
            organisation: self.organisation,
            witness_policy: self.cosigners.map(File::read).transpose()?,
            proofs: read(&self.proof)?,
            disavowals: read(&self.disavowal)?,
            logged: self.logged,
        };
        let on_ask = |question: &Question<'_>| source::announce(question, screen);
        let bundle =
            client(home).trust().verify_location(&self.file, options, &on_ask).await.map_err(|error| {
                if error.code == Code::UNREADABLE_FILE { redirect(&self.file, error) } else { error }
            })?;
        let documents = bundle.documents.as_slice();
        match documents {
            [Examined::Report { report, .. }] if bundle.share.is_some() => {
                bundle.share.iter().for_each(|share| shares::show(share, report, screen));
            }
            [Examined::Report { report, .. }] if bundle.is_single => {
                screen.show(report, || print(report, screen))
            }
            _ => {
                screen.show(&bundle, || documents.iter().for_each(|document| print_part(document, screen)));
                let good = documents.iter().filter(|document| document.is_verified()).count();
                screen.say(&format!("{good} of {} verified", documents.len()));
                let is_unconfirmed =
                    |row: &ChecksRow| row.reasons.iter().any(|why| why.code == "certificate-unconfirmed");
                if documents.iter().any(
                    |one| matches!(one, Examined::Report { report, .. } if report.rows().any(is_unconfirmed)),
                ) {
                    screen.say("no trust anchor confirms some issuers' names: they could be anyone");
                }
            }
        }
        if !bundle.passed_over.is_empty() {
            screen.say(&format!("skipped: {}", bundle.passed_over.join(", ")));
        }
        Ok(if bundle.is_verified() { ExitCode::SUCCESS } else { ExitCode::from(Exit::NotVerified as u8) })
    }
}

fn print_part(document: &Examined, screen: &Screen) {
    match document {
        Examined::Report { file, report } => {
            data!("{WEAK}{}{WEAK:#}", shown(file));
            print(report, screen);
        }
        Examined::Refused { file, error } => {
            data!("{BAD}not verified{BAD:#} {}", shown(file));
            screen.advise(error);
        }
    }
}

fn print(report: &VerificationReport, screen: &Screen) {
    match report {
        VerificationReport::Presentation(report) => {
            print_presentation(&report.presentation);
            report.credentials.iter().for_each(|row| print_credential(row, screen));
        }
        VerificationReport::Document(report) => {
            let row = &report.checks;
            print_credential(row, screen);
            if !screen.verbose && row.verified && row.trusted_holder == Check::NotApplicable {
                data!("  {WEAK}a bare file does not show who holds it{WEAK:#}");
            }
            report.credentials.iter().for_each(|row| print_credential(row, screen));
            for unread in &report.unread {
                data!("{BAD}not read{BAD:#} {}", shown(unread));
            }
        }
    }
    print_sources(report.sources(), screen);
}

fn print_credential(row: &ChecksRow, screen: &Screen) {
    data!("{STRONG}{}{STRONG:#} (issuer {}, {})", row.credential, short(&row.issuer), row.format);
    print_checks(row, screen);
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

fn print_sources(sources: &SourcesReport, screen: &Screen) {
    print_trust(&sources.trust);
    for row in sources.trust.iter().filter(|row| row.own && !row.distrusted) {
        if row.from.iter().any(|list| list.distrusted) {
            let issuer = short(row.issuer.as_str());
            screen
                .say(&format!("warning: a list that you follow distrusts {issuer}; see `knack trust list`"));
        }
    }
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
    print_fetched(&sources.fetched, screen);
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
