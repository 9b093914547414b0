//! `knack trust`.

mod anchors;
mod badges;
mod witnesses;

use std::{path::PathBuf, process::ExitCode};

use clap::Subcommand;
use knackmesh_node::verify::Question;
use knackmesh_protocol::{
    credential::{Format, TrustEntry},
    key::Did,
    skill::SkillId,
    vocabulary::{Vocabulary, licence},
};

use self::badges::Named;
use super::{
    Outcome, Screen, client,
    issue::{Token, formats, is_token, printed},
    lasting_ms,
    screen::{GOOD, STRONG, WEAK, counted, instant, short, table},
    sound_did, source,
    writing::{Written, write_whole},
};
use crate::{
    api::{
        Change, Error, Exit, FollowReport, TrustReport, TrustRow,
        hub::{ListBadgeIssuers, ListOverrides},
        trust::{ExportTrusted, UnfollowList},
    },
    client::{
        trust::{Entry, Follow},
        wallet::source::Source,
    },
    home::Home,
};

/// How lists are signed: their entries are plain JSON, of which RDF would say less.
const LISTS: [Format; 2] = [Format::Jcs, Format::VcJwt];

/// How many skills a line names; the others it counts.
const SKILLS_SHOWN: usize = 4;

/// Manage the list of issuers that you trust
///
/// A verified credential of a listed issuer is recognised. One of an unlisted issuer is still verified, but ranks
/// lower. You can follow lists that others signed. Your own entries override those lists, and distrust outweighs
/// recognition.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack trust add did:key:z6Mk... --name 'Technical University'
  knack trust add did:key:z6Mk... --skill welding --skill 'metal working'
  knack trust add did:key:z6Mk... --distrust
  knack trust export --name 'Chamber of Crafts' --out list.json
  knack trust import list.json --from did:key:z6Mk...
  knack trust list")]
pub struct Args {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, Subcommand)]
enum Action {
    /// Add an issuer, or change its entry
    ///
    /// An existing entry keeps its name and skills unless you give new ones. To recognise the issuer for every skill
    /// again, or to drop its name, remove it and add it again. Without --distrust, an issuer that you distrusted is
    /// recognised.
    #[command(after_help = "\
Examples:
  knack trust add did:key:z6Mk... --name 'Technical University'
  knack trust add did:key:z6Mk... --skill welding --skill 'metal working'
  knack trust add did:web:diploma-mill.example --distrust
  knack trust remove did:key:z6Mk... && knack trust add did:key:z6Mk...")]
    Add {
        /// The issuer: its DID, the URL of a badge issuer's profile, or https://HOST for all badge issuers there
        #[arg(value_name = "DID|URL", value_parser = |text: &str| Named::read(text, sound_did))]
        issuer: Named,
        /// Your name for the issuer
        #[arg(long, value_name = "NAME")]
        name: Option<String>,
        /// Recognise it only for this skill; may be repeated. Replaces the skills named before
        #[arg(long, value_name = "URI|NAME", conflicts_with = "distrust")]
        skill: Vec<String>,
        /// Distrust it: its credentials fail `trusted_issuer`
        #[arg(long)]
        distrust: bool,
    },
    /// Remove an issuer, or all entries of a followed list
    #[command(after_help = "\
Examples:
  knack trust remove did:key:z6Mk...
  knack trust remove --from did:web:chamber.example")]
    Remove {
        /// The issuer
        #[arg(value_name = "DID|URL", required_unless_present = "from", conflicts_with = "from")]
        #[arg(value_parser = |text: &str| Named::read(text, str::parse::<Did>))]
        issuer: Option<Named>,
        /// Stop following this signer's list, and remove its entries
        #[arg(long, value_name = "DID")]
        from: Option<Did>,
    },
    /// Show the list, with the source of each entry
    #[command(after_help = "Examples:\n  knack trust list\n  knack trust list --json > trust.json")]
    List,
    /// Sign your own entries as a list that others can follow
    ///
    /// Anyone with the list sees the issuers that you recognise and distrust, and your names for them. Entries that
    /// came from others' lists are left out.
    #[command(after_help = "Example:\n  knack trust export --name 'Chamber of Crafts' --out list.json")]
    Export {
        /// The file to write [default: standard output]
        #[arg(long, value_name = "FILE")]
        out: Option<PathBuf>,
        /// The list's name
        #[arg(long, value_name = "NAME")]
        name: Option<String>,
        /// The proof format
        #[arg(long, value_name = "FORMAT", default_value_t = Format::Jcs, value_parser = formats(&LISTS))]
        format: Format,
        /// How long the list is valid
        #[arg(long, value_name = "DURATION", value_parser = lasting_ms, default_value = "365d")]
        expires: u64,
    },
    /// Follow a signed trust list
    ///
    /// Shows the signer and the changes. The list is followed if --from names its signer, or if you already follow
    /// that signer; a newer list replaces the older. Exits with 3 if it is not verified or has a different signer,
    /// and with 5 if no signer was named.
    #[command(after_help = "\
Examples:
  knack trust import list.json
  knack trust import https://chamber.example/list.json --from did:web:chamber.example")]
    Import {
        /// A list signed by `knack trust export`, or its https URL
        #[arg(value_name = "FILE|URL")]
        file: String,
        /// The expected signer
        #[arg(long, value_name = "DID")]
        from: Option<Did>,
        /// Show what it would change, and change nothing
        #[arg(long)]
        dry_run: bool,
        /// Do not fetch the signer's keys: use cached documents
        #[arg(long)]
        offline: bool,
    },
    Anchor(anchors::Args),
    Witnesses(witnesses::Args),
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let added = match &self.action {
            Action::Add { issuer: Named::Did(issuer), distrust: true, .. } => Some(issuer.clone()),
            _ => None,
        };
        let report = match self.action {
            Action::Add { issuer: Named::Url(url), name, skill, distrust } => {
                return badges::add(&url, name, distrust || !skill.is_empty(), home, screen).await;
            }
            Action::Add { issuer: Named::Did(issuer), name, skill, distrust } => {
                client(home).trust().add(issuer, Entry { name, skills: skill, distrusted: distrust }).await?
            }
            Action::Remove { issuer: Some(issuer), .. } => badges::remove(issuer, home).await?,
            Action::Remove { from: Some(keeper), .. } => client(home).call(UnfollowList { keeper }).await?,
            Action::Remove { .. } => {
                return Err(Error::new(
                    Exit::Usage,
                    "no issuer was given",
                    "see `knack trust remove --help`",
                ));
            }
            Action::Anchor(args) => return args.run(home, screen).await,
            Action::Witnesses(args) => return args.run(home, screen).await,
            Action::List => client(home).trust().list().await?,
            Action::Export { out, name, format, expires } => {
                let text = client(home).call(ExportTrusted { name, format, valid_for_ms: expires }).await?;
                return export(screen, &text, format, out);
            }
            Action::Import { file, from, dry_run, offline } => {
                return follow(home, screen, file, Follow { from, dry_run, offline }).await;
            }
        };
        let accepted = client(home).call(ListBadgeIssuers {}).await?;
        screen.show(&report.entries, || {
            if accepted.is_empty() || !report.entries.is_empty() {
                print(&report, screen);
            }
            accepted.iter().for_each(badges::print);
        });
        for one in client(home).call(ListOverrides {}).await? {
            let warning = one.text(crate::language::Language::English);
            screen.say(&format!("warning: {warning} See `knack trust remove {}`", one.issuer));
        }
        for list in &report.followed {
            let keeper = &list.keeper;
            if let Some(until) = list.until.filter(|_| !list.current) {
                let until = instant(until);
                screen.say(&format!(
                    "the list of {keeper} expired at {until} and no longer applies; import the latest version"
                ));
            }
            if added.as_ref() == Some(keeper) {
                screen.say(&format!(
                    "you still follow its list: `knack trust remove --from {keeper}` ends that"
                ));
            }
        }
        Ok(ExitCode::SUCCESS)
    }
}

/// For what an issuer is recognised, in words.
pub(super) fn scope(skills: &[SkillId]) -> String {
    if skills.is_empty() {
        return "every skill".to_owned();
    }
    let (vocabulary, ordinary) = (Vocabulary::standard(), TrustEntry::ordinary());
    if skills.contains(&ordinary) {
        return match Vec::from_iter(skills.iter().filter(|id| licence::is_statutory(id)).map(licence::label))
            .as_slice()
        {
            [] => "everything but statutory licences".to_owned(),
            named => format!("{}, and everything but other statutory licences", named.join(", ")),
        };
    }
    let labels: Vec<&str> = skills.iter().take(SKILLS_SHOWN).map(|skill| vocabulary.label(skill)).collect();
    match skills.len() - labels.len() {
        0 => format!("{} alone", labels.join(", ")),
        more => format!("{} and {more} more alone", labels.join(", ")),
    }
}

/// By whose word an entry is on the list.
pub(super) fn whose(row: &TrustRow) -> String {
    let lists = row.from.iter().map(|voucher| match &voucher.list {
        Some(name) => format!("{} ({name})", short(voucher.keeper.as_str())),
        None => short(voucher.keeper.as_str()),
    });
    let lists = lists.collect::<Vec<_>>().join(" and ");
    match (row.own, lists.is_empty()) {
        (true, true) => "by your own entry".to_owned(),
        (true, false) => format!("by your own entry, which overrides the list of {lists}"),
        (false, true) => "by the list that you named".to_owned(),
        (false, false) => format!("by the list of {lists}"),
    }
}

fn print(report: &TrustReport, screen: &Screen) {
    if report.entries.is_empty() {
        screen.say("the trust list is empty: `knack trust add DID` recognises an issuer");
        return;
    }
    let mut rows = table(["issuer", "name", "as", "for", "by"]);
    for row in &report.entries {
        let (standing, scope) = match row.distrusted {
            true => ("distrusted", "-".to_owned()),
            false => ("recognised", scope(&row.skills)),
        };
        let name = row.name.as_deref().unwrap_or("-");
        rows.add_row([row.issuer.as_str(), name, standing, &scope, &whose(row)]);
    }
    data!("{rows}");
}

fn export(screen: &Screen, text: &str, format: Format, out: Option<PathBuf>) -> Outcome {
    let printed = printed(text)?;
    match out {
        None if screen.json && is_token(text) => screen.show(&Token { format, credential: text }, || {}),
        None => data!("{printed}"),
        Some(path) => {
            write_whole(&path, (printed + "\n").as_bytes())?;
            let written = Written { file: path.display().to_string() };
            screen.show(&written, || screen.say(&format!("wrote {}", written.file)));
        }
    }
    Ok(ExitCode::SUCCESS)
}

async fn follow(home: &Home, screen: &Screen, file: String, options: Follow) -> Outcome {
    let on_ask = |question: &Question<'_>| source::announce(question, screen);
    let dry = options.dry_run;
    let report = client(home).trust().follow_source(&Source::Location(file), options, &on_ask).await?;
    screen.show(&report, || print_list(&report));
    if report.followed || dry {
        return Ok(ExitCode::SUCCESS);
    }
    screen.advise(&Error::new(
        Exit::Refused,
        "nothing was changed: you do not follow this list's signer",
        format!(
            "if you know whose DID that is and want to follow it, repeat this with `--from {}`",
            report.keeper
        ),
    ));
    Ok(ExitCode::from(Exit::Refused as u8))
}

fn print_list(report: &FollowReport) {
    let name = report.name.as_deref().unwrap_or("a trust list without a name");
    data!("{STRONG}{name}{STRONG:#} ({})", report.format);
    data!("  signed by  {}", report.keeper);
    data!("  valid from {}", report.signed.map_or("(not stated)".to_owned(), instant));
    data!("  until      {}", report.until.map_or("its signer replaces it".to_owned(), instant));
    if report.changes.is_empty() {
        data!("it has no entries");
    } else {
        let mut rows = table(["issuer", "name", "change", "before", "with the list"]);
        for row in &report.changes {
            let change = match row.change {
                Change::Added => "added",
                Change::Changed => "changed",
                Change::Removed => "removed",
                Change::Unchanged => "none",
                Change::OwnStands => "none: your own entry takes precedence",
            };
            let name = row.after.as_ref().or(row.before.as_ref()).and_then(|entry| entry.name.as_deref());
            let [before, after] = [&row.before, &row.after].map(|entry| opinion(entry.as_ref()));
            rows.add_row([row.issuer.as_str(), name.unwrap_or("-"), change, &before, &after]);
        }
        data!("{rows}");
    }
    match report.followed {
        true => data!("{GOOD}followed{GOOD:#}: {}", counted(report.entries, "entry")),
        false => data!("{WEAK}nothing was changed{WEAK:#}"),
    }
}

fn opinion(entry: Option<&TrustEntry>) -> String {
    match entry {
        None => "-".to_owned(),
        Some(entry) if entry.distrusted => "distrusted".to_owned(),
        Some(entry) => format!("recognised for {}", scope(&entry.skills)),
    }
}
