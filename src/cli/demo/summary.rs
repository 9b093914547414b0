//! The demo's result on one screen. Every name, figure and verdict is taken from the run's report.

use comfy_table::{ContentArrangement, Table, presets};
use knackmesh_lab::demo::WholeReport;
use knackmesh_protocol::{credential::Check, vocabulary::licence::is_exact};

use crate::{
    api::{ChecksRow, search::candidate::Candidate},
    screen::{BAD, GOOD, STRONG, WEAK, WIDTH_MIN, counted},
};

const WIDTH_MAX: u16 = 100;
const CLAIMS_SHOWN: usize = 3;
const INDENT: &str = "  ";

/// From CVs and an advert to ranked people and a verified licence.
pub(super) fn print_hiring(whole: &WholeReport) {
    let search = &whole.by_advert;
    heading(&format!("1. {} publish the skills in their CVs", counted(search.people.len(), "person")));
    columns(search.people.chunk_by(|one, next| one.cv == next.cv).map(|alike| {
        let sections: Vec<String> = sections(alike[0].cv).map(|(_, items)| items).collect();
        [alike.iter().map(|person| person.name).collect::<Vec<_>>().join(", "), sections.join("; ")]
    }));
    let presented = &search.presented;

    let (title, advert) = search.advert.split_once("\n\n").unwrap_or_default();
    heading(&format!("2. An employer searches with a job advert: {title}"));
    columns(sections(advert).map(|(name, items)| [name.to_owned(), items]));

    heading("3. The employer's node finds the matches, and ranks them");
    let mut people: Vec<_> = search
        .people
        .iter()
        .map(|person| (search.found.results.iter().find(|row| row.view == person.view), person.name))
        .collect();
    people.sort_by_key(|(row, _)| row.map_or(usize::MAX, |row| row.rank));
    let header = ["#", "who", "match", "meets", "licence", "matched on"].map(str::to_owned);
    let first = search.found.results.first().map(matched_on);
    let matched = |row: &Candidate| match matched_on(row) {
        skills if row.rank > 1 && Some(&skills) == first.as_ref() => "the same".to_owned(),
        skills => skills,
    };
    columns(std::iter::once(header).chain(people.into_iter().map(|(row, name)| match row {
        Some(row) => [
            row.rank.to_string(),
            name.to_owned(),
            row.closeness.map(|one| one.band.to_string()).unwrap_or_default(),
            row.closeness.map(|one| format!("{} of {}", one.met, one.requirements)).unwrap_or_default(),
            licence(row, presented.issuer),
            matched(row),
        ],
        None => ["-", name, "none", "", "", ""].map(str::to_owned),
    })));
    data!(
        "{INDENT} {WEAK}{}'s computer is off. Other claims are self-declared, and the employer sees only pseudonyms.{WEAK:#}",
        presented.who
    );

    heading(&format!("4. The employer contacts {}, who comes back and presents the original", presented.who));
    data!("{INDENT} {}, issued by {}", presented.checks.credential, presented.issuer);
    print_verdicts(&presented.checks);
}

fn licence(row: &Candidate, issuer: &str) -> String {
    match row.claims.iter().find(|claim| is_exact(&claim.skill)) {
        Some(claim) if claim.proven => format!("verified by {issuer}"),
        Some(_) => "self-declared".to_owned(),
        None => String::new(),
    }
}

fn matched_on(row: &Candidate) -> String {
    let mut claims: Vec<_> = row.claims.iter().filter(|claim| !is_exact(&claim.skill)).collect();
    claims.sort_by_key(|claim| !claim.skill.is_occupation());
    let more = (claims.len() > CLAIMS_SHOWN).then(|| format!("{} more", claims.len() - CLAIMS_SHOWN));
    claims
        .iter()
        .take(CLAIMS_SHOWN)
        .map(|claim| claim.label.clone())
        .chain(more)
        .collect::<Vec<_>>()
        .join("; ")
}

fn print_verdicts(checks: &ChecksRow) {
    for (check, meaning) in [
        (checks.untampered, "the issuer signed it, and nothing was changed since"),
        (checks.trusted_issuer, "the issuer is on the employer's trust list"),
        (checks.trusted_holder, "it was issued to the person who presents it"),
        (checks.unexpired, "it has not expired"),
    ] {
        let style = if check == Check::Pass { GOOD } else { BAD };
        data!("{INDENT} {style}{check}{style:#}  {meaning}");
    }
}

/// A line for each of the other scenarios.
pub(super) fn print_others(WholeReport { report, through_hub, .. }: &WholeReport) {
    heading("Also in this run (details: knack demo --verbose)");
    let verified = counted(report.query.results.iter().filter(|row| row.verified).count(), "engineer");
    let growth = &report.growth;
    let lines = [
        format!(
            "A search by skills verified {verified} and left out {}, one for an altered credential.",
            report.not_shown.len()
        ),
        "A backdated degree was detected through its issuer's transparency log.".to_owned(),
        format!(
            "One course gave {} the last of a job's requirements, and the employer found him.",
            growth.who
        ),
        format!(
            "{}, hidden from her own employer, was found and contacted while offline, and replied later.",
            through_hub.who
        ),
    ];
    columns(lines.map(|line| ["-".to_owned(), line]));
}

pub(super) fn print_end(whole: &WholeReport) {
    data!(
        "\nThat was hiring from CV to verified licence, on {} with no central database.",
        counted(whole.nodes, "real node")
    );
    data!("All people were sample data, and nothing is left on this machine.");
    data!("Try it yourself in the browser: {STRONG}knack demo --open{STRONG:#}");
}

fn heading(text: &str) {
    data!("\n{STRONG}{text}{STRONG:#}");
}

/// The heading of each paragraph, and its other lines as one.
fn sections(text: &str) -> impl Iterator<Item = (&str, String)> {
    text.split("\n\n").filter_map(|paragraph| {
        let mut lines = paragraph.lines().map(|line| line.trim_start_matches("- "));
        Some((lines.next()?, lines.collect::<Vec<_>>().join("; ")))
    })
}

/// Prints indented rows without borders, wrapped to the terminal and to [`WIDTH_MAX`].
fn columns<const N: usize>(rows: impl IntoIterator<Item = [String; N]>) {
    let mut table = Table::new();
    let width =
        table.width().filter(|width| *width >= WIDTH_MIN).map_or(WIDTH_MAX, |width| width.min(WIDTH_MAX));
    table.load_style(presets::NOTHING).set_content_arrangement(ContentArrangement::Dynamic);
    table.set_width(width - INDENT.len() as u16).add_rows(rows);
    table.lines().for_each(|line| data!("{INDENT}{}", line.trim_end()));
}
