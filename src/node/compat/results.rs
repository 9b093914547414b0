//! Search results that have only the English lines of their explanation.

use knackmesh_protocol::{
    ranking::{Reason, Recognition, ScoreLine, Term},
    skill::Level,
    time::Timestamp,
};

use crate::api::{
    FoundRow, QueryReport, ResultRow,
    place::AreaAndHours,
    search::candidate::{Candidate, Distance, SearchReport},
};

/// The stored last query, of this release or an earlier one.
pub(crate) fn last_query(json: &str) -> Option<SearchReport> {
    let earlier = |_| serde_json::from_str::<QueryReport>(json).map(SearchReport::from);
    serde_json::from_str(json).or_else(earlier).ok()
}

impl From<QueryReport> for SearchReport {
    /// Recovers the data from the explanations' text. A line that is not known gets [`Reason::Other`].
    fn from(mut report: QueryReport) -> SearchReport {
        let results = report.results.drain(..).map(candidate).collect();
        SearchReport::with_results(report, results)
    }
}

fn candidate(row: ResultRow) -> Candidate {
    let AreaAndHours { area, hours } = row.area_and_hours();
    let distance = fact(&row.explanation, "distance: about ").and_then(|text| {
        let (km, from) = text.split_once(" km from ")?;
        Some(Distance { km: km.parse().ok()?, miles: None, from: from.to_owned() })
    });
    let mut score_lines = score_lines(&row.explanation);
    for line in &mut score_lines {
        line.skill =
            row.claims.iter().find(|claim| claim.label == line.label).map(|claim| claim.skill.clone());
    }
    Candidate {
        near: None,
        proofs: Vec::new(),
        own_words: Default::default(),
        introduction: Default::default(),
        weak_match: false,
        is_further: false,
        closeness: None,
        area,
        distance,
        hours,
        confirmed: row.confirmed(),
        score_lines,
        row,
    }
}

impl ResultRow {
    /// The area and the hours that the person published. [`Candidate`] has them as fields.
    pub fn area_and_hours(&self) -> AreaAndHours {
        area_and_hours(&self.explanation)
    }

    /// When the person last confirmed the summary, if a hub announces it for them. [`Candidate`] has it as a field.
    pub fn confirmed(&self) -> Option<Timestamp> {
        let (_, at) = fact(&self.explanation, "confirmed ")?.strip_suffix(')')?.split_once(" (")?;
        Timestamp::nearest(at)
    }
}

impl FoundRow {
    /// The area and the hours that the person had published when a query found them.
    pub fn area_and_hours(&self) -> AreaAndHours {
        area_and_hours(&self.explanation)
    }
}

fn area_and_hours(explanation: &[Term]) -> AreaAndHours {
    let area = fact(explanation, "area: ")
        .and_then(|text| text.trim_end_matches(')').rsplit(' ').next()?.parse().ok());
    AreaAndHours { area, hours: fact(explanation, "hours: ").and_then(|text| text.parse().ok()) }
}

/// What follows `start` in one of the lines without points that end an explanation.
fn fact<'t>(explanation: &'t [Term], start: &str) -> Option<&'t str> {
    let last = explanation.iter().rev().take_while(|line| line.points == 0);
    last.filter_map(|line| line.term.strip_prefix(start)).next()
}

/// The terms that have points, as data.
pub fn score_lines(terms: &[Term]) -> Vec<ScoreLine> {
    let line = |Term { term, points }: &Term| {
        // A label may contain the separator too.
        let mut splits = term.rmatch_indices(": ").map(|(at, _)| (&term[..at], &term[at + 2..]));
        splits
            .find_map(|(label, rest)| score_line(label, rest, *points))
            .unwrap_or_else(|| ScoreLine::new(term.as_str(), Reason::Other, *points))
    };
    terms.iter().filter(|term| term.points != 0).map(line).collect()
}

fn score_line(label: &str, rest: &str, points: i64) -> Option<ScoreLine> {
    let of_job = rest.strip_suffix(')').and_then(|rest| rest.rsplit_once(" ("));
    let (said, signals) = match of_job {
        Some((said, signals)) => (said, signals.split("; ").map(reason).collect::<Option<_>>()?),
        None => (rest, Vec::new()),
    };
    let reason = reason(said)?;
    let label = match reason {
        Reason::Skills { .. } => "",
        Reason::StatedText => label.strip_prefix("text ")?,
        _ => label,
    };
    let mut line = ScoreLine::new(label, reason, points);
    line.signals = signals;
    Some(line)
}

fn reason(text: &str) -> Option<Reason> {
    Some(match text {
        "covered" => Reason::Covered,
        "claimed, not proven" => Reason::Claimed,
        "claimed, an issuer is named, and the proof can be asked for" => Reason::IssuerNamed,
        "issuer recognised" => Reason::Issuer { recognition: Recognition::Listed },
        "issuer not on the trust list" => Reason::Issuer { recognition: Recognition::Unlisted },
        "issuer distrusted" => Reason::Issuer { recognition: Recognition::Distrusted },
        "related to what was asked" => Reason::Related,
        "another issuer proved something like it" => Reason::FurtherIssuer,
        "stated, not proven" => Reason::StatedText,
        "proof of this work" => Reason::ProofOfWork,
        "typical of this work" => Reason::Typical,
        "asked for" => Reason::AskedFor,
        _ => return reason_with_values(text),
    })
}

fn reason_with_values(text: &str) -> Option<Reason> {
    let between = |start: &str, end: &str| text.strip_prefix(start)?.strip_suffix(end);
    let level = |text: &str| Level::try_from(text.parse::<u8>().ok()?).ok();
    Some(if let Some(levels) = between("level ", "") {
        match levels.split_once(", asked ") {
            Some((held, asked)) => Reason::Level { level: level(held)?, asked: Some(level(asked)?) },
            None => Reason::Level { level: level(levels)?, asked: None },
        }
    } else if let Some(tier) = between("proven, tier ", "") {
        Reason::Proven { tier: tier.parse().ok()? }
    } else if let Some(months) = between("awarded ", " months ago") {
        Reason::Age { months: months.parse().ok()? }
    } else if let Some(rest) = between("counts for ", "") {
        let (asked, relation) = rest.rsplit_once(", as ")?;
        Reason::CountsFor { asked: asked.to_owned(), relation: relation.to_owned() }
    } else if let Some(rest) = between("stated occupation, ", " % like the job") {
        let together = rest.strip_prefix("together with their others ");
        Reason::Occupation {
            percent: together.unwrap_or(rest).parse().ok()?,
            with_others: together.is_some(),
        }
    } else {
        Reason::Skills { percent: between("", " % like the job, no occupation stated")?.parse().ok()? }
    })
}
