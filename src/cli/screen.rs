//! What a person sees: tables, short names, advice. Colour only on a terminal, and not with `NO_COLOR`.

use std::{fmt, io, io::Write, time::Duration};

use anstyle::{AnsiColor, Style};
use comfy_table::{ColumnConstraint, ContentArrangement, Table, presets};
use indicatif::{ProgressBar, ProgressStyle};
pub use knackmesh_protocol::text::counted;
use knackmesh_protocol::{
    credential::{CERTIFIED_ISSUER_PREFIX, Check},
    place::Area,
    skill::Tier,
    text::shown,
    time::Timestamp,
    vocabulary::licence,
};
use serde::Serialize;

use super::terminal::{Terminal, append};
use crate::client::hiring::{ClaimProof, Verification};
use crate::{
    api::{ChecksRow, CoverageRow, Error, FetchedRow, LogFound, PlacementRow, grouped},
    client::search::{Candidate, SearchReport},
};

/// Good.
pub const GOOD: Style = AnsiColor::Green.on_default();
/// Bad.
pub const BAD: Style = AnsiColor::Red.on_default();
/// Weak.
pub const WEAK: Style = Style::new().dimmed();
/// Strong.
pub const STRONG: Style = Style::new().bold();

/// Where output goes, and in which form.
pub struct Screen {
    /// One JSON value on stdout instead of text.
    pub json: bool,
    /// Identifiers, coverage and general caveats too. Otherwise text is the result, and what limits it in this case.
    pub verbose: bool,
}

impl Screen {
    pub const TEXT: Screen = Screen { json: false, verbose: false };
    pub const JSON: Screen = Screen { json: true, verbose: false };
    pub const VERBOSE: Screen = Screen { json: false, verbose: true };

    /// Prints `value` as JSON, or what `text` says.
    pub fn show<T: Serialize>(&self, value: &T, text: impl FnOnce()) {
        if self.json {
            match serde_json::to_string_pretty(value) {
                Ok(json) => data!("{json}"),
                Err(e) => self.say(&format!("the answer cannot be serialised as JSON: {e}")),
            }
        } else {
            text();
        }
    }

    /// Prints why a command failed, and what to try.
    pub fn refuse(&self, refusal: &Error) {
        if self.json {
            #[derive(Serialize)]
            struct Envelope<'a> {
                error: &'a Error,
            }
            self.show(&Envelope { error: refusal }, || {});
        }
        self.advise(refusal);
    }

    /// Why, and what to try, on stderr.
    pub fn advise(&self, refusal: &Error) {
        self.say(&format!("{BAD}error:{BAD:#} {}", refusal.message));
        self.say(&format!("{STRONG}try:{STRONG:#} {}", refusal.hint));
    }

    /// Whether a person reads and can answer a question that a script may leave open.
    pub fn can_ask(&self) -> bool {
        let is_terminal =
            io::IsTerminal::is_terminal(&io::stdin()) && io::IsTerminal::is_terminal(&io::stderr());
        is_terminal && !self.json && Terminal::current().is_none()
    }

    /// A line of talk. Who closed stderr does not want it.
    pub fn say(&self, line: &str) {
        match Terminal::current() {
            Some(terminal) => append(&terminal.stderr, &line),
            None => drop(writeln!(anstream::stderr(), "{line}")),
        }
    }

    /// What a command adds to its result. If that cannot be read, it says so and the command goes on.
    pub fn part<T>(&self, name: &str, part: Result<T, Error>) -> Option<T> {
        part.inspect_err(|error| self.say(&format!("{name} could not be read: {}", error.message))).ok()
    }

    /// As [`Screen::say`], but only with `--verbose`.
    pub fn detail(&self, line: &str) {
        if self.verbose {
            self.say(line);
        }
    }

    /// A sign of life on stderr while something takes long; nothing when stderr is no terminal.
    pub fn progress(&self, message: &str) -> ProgressBar {
        let bar = ProgressBar::new_spinner();
        if let Ok(style) = ProgressStyle::with_template("{spinner} {msg} ({elapsed})") {
            bar.set_style(style.tick_chars("-\\|/ "));
        }
        bar.set_message(message.to_owned());
        bar.enable_steady_tick(Duration::from_millis(200));
        bar
    }

    /// How far something is that has so many parts, on stderr; nothing when stderr is no terminal.
    pub fn counter(&self, message: &str, parts: usize) -> ProgressBar {
        let bar = ProgressBar::new(parts as u64);
        if let Ok(style) = ProgressStyle::with_template("{msg} {pos} of {len} ({elapsed}, {eta} left)") {
            bar.set_style(style);
        }
        bar.set_message(message.to_owned());
        bar
    }
}

/// Prints a line of data. A reader that has read enough (`knack query ... | head -1`) ends the program in silence; a full
/// disk ends it with an error.
pub fn write_line(line: fmt::Arguments<'_>) {
    if let Some(terminal) = Terminal::current() {
        return append(&terminal.stdout, &line);
    }
    let mut out = anstream::stdout().lock();
    let written = out.write_fmt(line).and_then(|()| out.write_all(b"\n")).and_then(|()| out.flush());
    match written {
        Ok(()) => {}
        Err(e) if e.kind() == io::ErrorKind::BrokenPipe => std::process::exit(0),
        Err(e) => {
            let _ = writeln!(anstream::stderr(), "{BAD}error:{BAD:#} stdout: {e}");
            std::process::exit(1);
        }
    }
}

/// The narrowest terminal that a table is fitted to. What is narrower does not say how wide it is.
pub const WIDTH_MIN: u16 = 20;

/// A table with the given columns, as wide as the terminal.
pub fn table<const N: usize>(columns: [&str; N]) -> Table {
    let mut table = Table::new();
    table.load_style(presets::ASCII_BORDERS_ONLY_CONDENSED);
    let is_known = table.width().is_none_or(|width| width >= WIDTH_MIN);
    table.set_content_arrangement(match is_known {
        true => ContentArrangement::Dynamic,
        false => ContentArrangement::Disabled,
    });
    table.set_header(columns);
    table
}

/// A DID or peer id short enough for a table, still to be told apart.
pub fn short(name: &str) -> String {
    // What names a place on the web says who it is only as a whole.
    // So does a certificate's subject.
    if ["did:web:", "https:", "http:", CERTIFIED_ISSUER_PREFIX].iter().any(|prefix| name.starts_with(prefix))
    {
        return knackmesh_protocol::text::shown(name);
    }
    let body = name.strip_prefix("did:key:").unwrap_or(name);
    let count = body.chars().count();
    if count <= 16 {
        return body.to_owned();
    }
    let head: String = body.chars().take(8).collect();
    let tail: String = body.chars().skip(count - 6).collect();
    format!("{head}..{tail}")
}

/// An instant without fractions.
pub fn instant(t: Timestamp) -> String {
    t.to_rfc3339_seconds()
}

/// A line from the person at the terminal; `None` in a script.
pub fn typed(prompt: &str) -> Option<String> {
    if Terminal::current().is_some() || !io::IsTerminal::is_terminal(&io::stdin()) {
        return None;
    }
    let mut line = String::new();
    io::stderr()
        .write_all(prompt.trim_start().as_bytes())
        .and_then(|()| io::stdin().read_line(&mut line))
        .ok()?;
    Some(line.trim().to_owned())
}

/// Whether the person at the terminal answers yes; a script does not.
pub fn agrees(question: &str) -> bool {
    typed(&format!("{question} [y/N] ")).is_some_and(|answer| ["y", "yes"].contains(&&*answer.to_lowercase()))
}

/// `yes` or `no`.
pub fn yes(is: bool) -> &'static str {
    if is { "yes" } else { "no" }
}

/// One check, with the reason where there is one.
pub fn check_line(name: &str, style: Style, check: Check, reason: &str) {
    let outcome = check.to_string();
    let gap = if reason.is_empty() { 0 } else { 15usize.saturating_sub(outcome.len()) };
    data!("  {name:<15} {style}{outcome}{style:#}{:gap$}{reason}", "");
}

/// The verdict on a credential, after the checks that explain it; with `--verbose`, after all six.
pub fn print_checks(row: &ChecksRow, screen: &Screen) {
    let because = |code: &str| row.reasons.iter().any(|reason| reason.code == code);
    let reason = |name: &str| row.reasons.iter().find(|r| r.check == name).map_or("", |r| r.reason.as_str());
    for (name, check) in [
        ("untampered", row.untampered),
        ("trusted_issuer", row.trusted_issuer),
        ("trusted_holder", row.trusted_holder),
        ("unrevoked", row.unrevoked),
        ("unexpired", row.unexpired),
        ("fresh", row.fresh),
    ] {
        let style = match check {
            Check::Pass => GOOD,
            Check::Fail | Check::Stale => BAD,
            Check::NotChecked | Check::NotApplicable => WEAK,
        };
        let is_in_verdict = name == "trusted_issuer" && because("issuer-unlisted");
        if screen.verbose || !(is_in_verdict || matches!(check, Check::Pass | Check::NotApplicable)) {
            check_line(name, style, check, reason(name));
        }
    }
    let style = if row.verified { GOOD } else { BAD };
    let stale = row.unrevoked_as_of().and_then(|_| row.caveat());
    let verdict = match (row.verified, row.recognised) {
        (true, _) if row.log_objection().is_some() => "verified; not recognised, because of its issuer's log",
        (true, true) => "verified and recognised",
        (true, false) if because("issuer-out-of-scope") => {
            "verified; its issuer is on your trust list, but not for all that it states"
        }
        (true, false) if because("issuer-distrusted") => "verified; its issuer is distrusted",
        (true, false) if because("certificate-unconfirmed") => {
            "verified as unchanged; its issuer is not recognised, and could be anyone: see `knack trust anchor --help`"
        }
        (true, false) if because("certificate-personal") => {
            "verified as unchanged; not recognised: a person signed it, not an organisation"
        }
        (true, false) if because("certificate-other-purpose") => {
            "verified as unchanged; not recognised: its certificate is not for sealing documents"
        }
        (true, false) => "verified; its issuer is not on your trust list",
        (false, _) if because("anchor-unchecked") && !row.has_failed() => {
            "not verified: a server under [ledgers] has to confirm its transaction (`knack import` asks with --fetch)"
        }
        (false, _) => "not verified",
    };
    data!(
        "  {style}{verdict}{style:#}{}{}",
        status_date(row.verified_as_of()),
        stale.map(|caveat| format!(": {caveat}")).unwrap_or_default()
    );
    if let Some(log) = &row.log {
        let style = if log.state == LogFound::Logged && !log.late { GOOD } else { BAD };
        data!("  {style}{log}{style:#}");
        if log.stolen && log.state != LogFound::Disavowed {
            data!(
                "  {WEAK}note: the key of the log {} was stolen; no key-compromise notice that you accept covers this entry{WEAK:#}",
                log.log
            );
        }
        if log.forked {
            data!(
                "  {BAD}the log {} has presented a split view: it signed conflicting checkpoints{BAD:#}",
                log.log
            );
        }
    }
    for label in &row.labels {
        data!("  {WEAK}note: {}{WEAK:#}", label.meaning());
    }
}

/// A query's table and withheld candidates; with `--verbose`, its coverage too.
pub fn print_query(report: &SearchReport, screen: &Screen) {
    print_compared(report, &[], screen);
}

/// The same for a search by advert, with the profile of each result.
pub fn print_compared(
    report: &SearchReport,
    profiles: &[crate::client::hiring::CandidateProfile],
    screen: &Screen,
) {
    if report.results.is_empty() {
        let can_ask = report.withheld.iter().any(|row| row.rank.is_some());
        data!("nobody found{}", if can_ask { " with proof yet; ask these people for it" } else { "" });
    } else {
        if report.has_only_weak_matches() {
            data!(
                "{STRONG}nobody is a good match{STRONG:#}: these people do other work, and share only some skills with the job"
            );
        }
        let mut rows = table(["#", "holder", "match", "verified", "recognised", "skills", "where"]);
        // Whoever is found by a list of skills has all of them.
        if let Some(column) =
            rows.column_mut(2).filter(|_| report.results.iter().all(|r| r.closeness.is_none()))
        {
            column.set_constraint(ColumnConstraint::Hidden);
        }
        if let Some(holder) = rows.column_mut(1).filter(|_| !screen.verbose) {
            holder.set_constraint(ColumnConstraint::Hidden);
        }
        let mut further = rows.clone();
        for (at, r) in report.results.iter().enumerate() {
            let rows = if r.is_further { &mut further } else { &mut rows };
            let compared = profiles.get(at).map(|profile| {
                let parts = profile
                    .band
                    .map(|band| band.to_string())
                    .into_iter()
                    .chain([super::job::hiring::stated(profile)]);
                Vec::from_iter(parts.filter(|part| !part.is_empty())).join(", ")
            });
            let is_partly_proven = r.claims.iter().any(|claim| claim.proven);
            let extent = |all: bool, some: bool| if some && !all { "partly" } else { yes(all) };
            rows.add_row([
                r.rank.to_string(),
                short(&r.holder),
                compared.unwrap_or_else(|| closeness(r)),
                if r.can_be_asked && !is_partly_proven {
                    "can be asked"
                } else {
                    extent(r.verified, is_partly_proven)
                }
                .to_owned(),
                extent(r.recognised, is_partly_proven && r.checks.iter().any(|row| row.recognised))
                    .to_owned(),
                skills(r),
                place(r),
            ]);
        }
        if !rows.is_empty() {
            data!("{rows}");
        }
        if !further.is_empty() {
            data!("{}\n{further}", super::job::hiring::FURTHER);
        }
        let weak: Vec<String> =
            report.results.iter().filter(|r| r.weak_match).map(|r| format!("#{}", r.rank)).collect();
        if !weak.is_empty() && !report.has_only_weak_matches() {
            data!("{WEAK}weak matches, who do other work: {}{WEAK:#}", weak.join(", "));
        }
        for result in &report.results {
            if let Some(at) = result.confirmed {
                let age = crate::api::search::confirmation::age(at);
                detail!(screen, "{WEAK}#{} {age}, through a hub{WEAK:#}", result.rank);
            }
            let terms = Vec::from_iter(result.terms_met.iter().filter_map(super::query::met_by));
            if !terms.is_empty() {
                data!("#{} {}", result.rank, terms.join("; "));
            }
            if !result.particulars.is_empty() {
                let near = result.area.and_then(Area::town);
                data!("#{} {}", result.rank, crate::profile::stated(&result.particulars, near).join("; "));
            }
            let label = |proof: &ClaimProof| {
                result
                    .claims
                    .iter()
                    .find(|claim| claim.skill == proof.skill)
                    .map(|claim| claim.label.as_str())
            };
            for line in proof_lines(result.proofs.iter().filter_map(|proof| Some((proof, label(proof)?)))) {
                data!("#{} {line}", result.rank);
            }
            for row in &result.checks {
                row.caveat()
                    .iter()
                    .for_each(|caveat| data!("{BAD}#{}{BAD:#} {}: {caveat}", result.rank, row.credential));
            }
        }
        let askable = report.results.iter().find(|row| row.can_be_asked);
        let how = askable.map(|row| {
            format!("; `knack inquiry send {} --role JOB --contact EMAIL` asks for proof", row.rank)
        });
        if how.is_some() || report.results.iter().any(|row| skills(row).contains('?')) {
            data!("{WEAK}skills marked ? are self-asserted{}{WEAK:#}", how.unwrap_or_default());
        }
    }
    if !report.withheld.is_empty() {
        data!("{STRONG}withheld{STRONG:#} (matched as stated, not as proven)");
        for w in &report.withheld {
            let how = w
                .rank
                .map(|rank| format!("  can be asked: `knack inquiry send {rank} --role JOB --contact EMAIL`"))
                .unwrap_or_default();
            let who = if screen.verbose { format!("{}  ", short(&w.view)) } else { String::new() };
            data!("  {who}{}{how}", w.reason);
        }
    }
    print_fetched(&report.fetched, screen);
    if let Some(at) = report.status_as_of {
        screen.say(&format!("revocations as of {}; --fetch asks the issuers now", at.to_rfc3339_seconds()));
    }
    if screen.verbose {
        print_coverage(&report.coverage, report.elapsed_ms);
        for hub in &report.hubs {
            data!("  hub {}, which sees your queries, {}", shown(&hub.label), super::query::hub_outcome(hub));
        }
    }
}

/// For a job: `close, 3 of 5 requirements`.
pub fn closeness(result: &Candidate) -> String {
    match result.closeness {
        Some(one) if one.requirements > 0 => {
            format!("{}, {} of {}", one.band, one.met, counted(one.requirements, "requirement"))
        }
        Some(one) => one.band.to_string(),
        None => String::new(),
    }
}

fn print_coverage(c: &CoverageRow, elapsed_ms: u64) {
    let age = c
        .index_age_seconds
        .map_or("never reconciled with a peer".to_owned(), |s| format!("reconciled {s} s ago"));
    data!(
        "{STRONG}coverage{STRONG:#} {}: {} answered, {} unreachable, {} refused; own index {}, {age}; \
         {} matched as stated, {} asked for proof, {} presented; {elapsed_ms} ms",
        // A node is asked once for each of its shards.
        if c.cells.is_none() {
            format!("asked {}", counted(c.asked, "node"))
        } else {
            format!("sent {}", counted(c.asked, "request"))
        },
        c.answered,
        c.unreachable,
        c.refused,
        counted(c.index_summaries, "summary"),
        c.matched,
        c.inquired,
        c.presented
    );
    let Some(cells) = &c.cells else { return };
    let missing = match cells.missing_estimate {
        Some(0) => "nobody seems to be missing".to_owned(),
        Some(n) => format!("about {n} may be missing"),
        None => "the number missing is unknown".to_owned(),
    };
    data!(
        "  shards: asked {}, {} answered, {} cross-checked, {} of them differed; {}; {missing}",
        cells.asked,
        cells.answered,
        cells.compared,
        cells.differing,
        counted(cells.requests, "request")
    );
    if cells.crowded > 0 {
        let crowded = cells.crowded;
        data!(
            "  {WEAK}suspected Sybil cluster at {crowded} of them, which may be censoring results; nodes \
             outside the cluster were also asked{WEAK:#}"
        );
    }
    for cell in &cells.unreached {
        data!("  {WEAK}not reached: {cell}{WEAK:#}");
    }
    if cells.cut > 0 {
        data!("  {WEAK}{} not asked; narrow the query{WEAK:#}", counted(cells.cut, "more shard"));
    }
}

/// How well a summary is placed, in a line.
pub fn placed(placement: &PlacementRow) -> String {
    let short = placement.under_replicated.len();
    let crowded = match placement.crowded.as_slice() {
        [] => String::new(),
        skills => format!(
            "; suspected Sybil cluster at {}, so it is also stored outside the cluster",
            skills.join(", ")
        ),
    };
    let placed = match (placement.in_progress, placement.replicated + short) {
        (true, 0) => "looking for replicas".to_owned(),
        (false, 0) => "nowhere yet: it is placed once other nodes are connected".to_owned(),
        (_, 1) if short == 0 => "in the shard of 1 skill".to_owned(),
        (_, all) if short == 0 => format!("in the shards of {all} skills"),
        (_, all) => format!(
            "in the shards of {} of {}; under-replicated, to be retried: {}",
            placement.replicated,
            counted(all, "skill"),
            placement.under_replicated.join(", ")
        ),
    };
    placed + &crowded
}

/// What was needed of others, and how it was had.
pub fn print_fetched(rows: &[FetchedRow], screen: &Screen) {
    for FetchedRow { kind, url, fetched, age_seconds, from_cache, problem } in rows {
        let age = match (fetched, age_seconds) {
            (Some(at), Some(age)) if *from_cache => format!("cached at {at}, {age} s old"),
            (Some(_), _) => "just now".to_owned(),
            (None, _) => "not available".to_owned(),
        };
        match (fetched, problem) {
            // The reason names the URL.
            (None, Some(problem)) => data!("{WEAK}{kind}: {}{WEAK:#}", problem.reason),
            (_, Some(problem)) => data!("{WEAK}{kind} {}: {age}; {}{WEAK:#}", shown(url), problem.reason),
            (_, None) => detail!(screen, "{WEAK}{kind} {}: {age}{WEAK:#}", shown(url)),
        }
    }
}

fn status_date(as_of: Option<Timestamp>) -> String {
    as_of.map(|at| format!(", not revoked as of {}", instant(at))).unwrap_or_default()
}

/// A line for each issuer of a candidate's credentials, with the labels of the claims.
pub fn proof_lines<'a>(proofs: impl Iterator<Item = (&'a ClaimProof, &'a str)>) -> Vec<String> {
    // `knack trust add` needs the whole DID.
    let who = |proof: &ClaimProof| match proof.state {
        Verification::UnknownIssuer => match &proof.caveat {
            Some(caveat) => format!("{} ({})", proof.issuer, caveat.text(crate::language::Language::English)),
            None => shown(proof.issuer.as_str()),
        },
        _ => match &proof.awarded_by {
            Some(issuer) => format!("{} (issued by {issuer})", proof.issuer_label()),
            None => proof.issuer_label(),
        },
    };
    let mut groups = std::collections::BTreeMap::<_, Vec<&str>>::new();
    let proofs = Vec::from_iter(proofs);
    let badges = || proofs.iter().filter(|(one, _)| one.awarded_by.is_some()).map(|(one, _)| &one.skill);
    for (proof, label) in &proofs {
        if !crate::api::hub::confirmations::origin::is_of_any(&proof.skill, badges()) {
            let sponsor = proof.sponsor.as_ref().map(ToString::to_string);
            let is_award = sponsor.is_some();
            groups
                .entry((
                    proof.state,
                    sponsor.unwrap_or_else(|| who(proof)),
                    proof.unrevoked_as_of,
                    is_award,
                    proof.is_only_seen(),
                ))
                .or_default()
                .push(label);
        }
    }
    let line = |((state, who, as_of, is_award, is_seen), labels): ((_, String, _, bool, bool), Vec<&str>)| {
        let verdict = match state {
            _ if is_award => format!("project award from {who}{}", status_date(as_of)),
            _ if is_seen => format!("seen by {who}, holder not checked{}", status_date(as_of)),
            Verification::Verified => format!("{GOOD}verified by {who}{GOOD:#}{}", status_date(as_of)),
            Verification::StatusUnknown => {
                format!("not verified, the status list of {who} is missing or out of date")
            }
            Verification::Invalid => format!("{BAD}no longer valid{BAD:#}"),
            _ => format!("signed by {who}, who is not on your trust list"),
        };
        format!("{verdict}: {}", labels.join(", "))
    };
    groups.into_iter().map(line).collect()
}

/// The explanation of a result.
pub fn print_why(result: &Candidate) {
    data!("{STRONG}#{} {}{STRONG:#}", result.rank, result.holder);
    for term in &result.explanation {
        data!("  {:>10}  {}", grouped(term.points), term.term);
    }
    data!("  {:>10}  {STRONG}score{STRONG:#}, the sum of the above", grouped(result.score));
    data!("presentation: {}", result.presentation);
    for claim in &result.claims {
        if let Some(published) = &claim.published {
            data!("{}: {published}", claim.label);
        }
    }
    for checks in &result.checks {
        data!("{} (issuer {})", checks.credential, short(&checks.issuer));
        print_checks(checks, &Screen::VERBOSE);
    }
}

pub fn skills(result: &Candidate) -> String {
    let one = |c: &crate::api::ClaimRow| match (c.proven, c.own_level, c.level) {
        (proven, ..) if c.skill.is_occupation() || licence::is_exact(&c.skill) => {
            format!("{}{}", c.label, if proven { "" } else { "?" })
        }
        (proven, _, None) => format!("{}{}", c.label, if proven { "" } else { "?" }),
        // The badge states no level, and the person none above the lowest.
        (true, true, Some(level)) if level.get() == 1 => c.label.clone(),
        (true, true, Some(level)) => format!("{} {level}? (the level is self-asserted)", c.label),
        (true, false, Some(level)) => format!("{} {level}", c.label),
        (false, _, Some(level)) => format!("{} {level}?", c.label),
    };
    let tier = |c: &crate::api::ClaimRow| if c.tier == Tier::Evidence { " (evidence)" } else { "" };
    // Of a long profile, show what earned the most.
    let mut claims: Vec<_> = result.claims.iter().collect();
    if claims.len() > 4 {
        let main = claims
            .iter()
            .filter(|c| c.skill.is_occupation())
            .max_by_key(|c| c.counted_level())
            .map(|c| &c.skill);
        claims.sort_by_cached_key(|c| {
            let terms = result.score_lines.iter().filter(|line| line.skill.as_ref() == Some(&c.skill));
            (Some(&c.skill) != main, -terms.map(|term| term.points).sum::<i64>())
        });
    }
    let mut shown: Vec<String> = claims.into_iter().take(4).map(|c| one(c) + tier(c)).collect();
    if result.claims.len() > 4 {
        shown.push(format!("+{}", result.claims.len() - 4));
    }
    let own = &result.own_words;
    let title = own.titles().first().map(|title| format!("\"{title}\": ")).unwrap_or_default();
    format!("{title}{}", shown.join(", "))
}

fn place(result: &Candidate) -> String {
    let region = result.terms.region.iter().map(ToString::to_string);
    let terms = region.chain(result.terms.modes.iter().map(|m| m.to_string())).collect::<Vec<_>>().join(" ");
    let near = |area: Area| {
        // Reading the gazetteer would take half of the command's time. An earlier node does not name the town.
        let town = result.near.clone().or_else(|| area.town().map(|town| town.name(false).to_string()));
        town.map_or(format!("grid cell {area}"), |town| format!("near {town}"))
    };
    let location =
        result.distance.as_ref().map(|distance| distance.in_local_unit()).or_else(|| result.area.map(near));
    let hours = result.hours.map(|hours| hours.as_str());
    let parts = [location.as_deref(), Some(terms.as_str()).filter(|terms| !terms.is_empty()), hours];
    parts.into_iter().flatten().collect::<Vec<_>>().join(", ")
}
