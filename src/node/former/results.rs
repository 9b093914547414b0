//! Search results that have only the English lines of their explanation.

use knackmesh_protocol::{
    ranking::{Reason, Recognition, ScoreLine, Term},
    skill::Level,
    time::Timestamp,
};
use serde_json::Value;

use crate::api::{
    place::AreaAndHours,
    search::candidate::{Candidate, Distance, SearchReport},
};

/// The last query as one stored value. Before 0.4.0 its results had no fields for what their explanations say.
pub fn last_query(json: &str) -> Option<SearchReport> {
    let mut stored: Value = serde_json::from_str(json).ok()?;
    let mut has_only_text = false;
    for result in stored.get_mut("results")?.as_array_mut()? {
        result.as_object_mut()?.entry("score_lines").or_insert_with(|| {
            has_only_text = true;
            Value::Array(Vec::new())
        });
    }
    let mut report: SearchReport = serde_json::from_value(stored).ok()?;
    if has_only_text {
        report.results.iter_mut().for_each(read_explanation);
    }
    Some(report)
}

/// Recovers the data from the text. A line that is not known gets [`Reason::Other`].
fn read_explanation(result: &mut Candidate) {
    let explanation = &result.explanation;
    AreaAndHours { area: result.area, hours: result.hours } = area_and_hours(explanation);
    result.distance = fact(explanation, "distance: about ").and_then(|text| {
        let (km, from) = text.split_once(" km from ")?;
        Some(Distance { km: km.parse().ok()?, miles: None, from: from.to_owned() })
    });
    result.confirmed = fact(explanation, "confirmed ")
        .and_then(|text| Timestamp::nearest(text.strip_suffix(')')?.split_once(" (")?.1));
    result.score_lines = score_lines(explanation);
    for line in &mut result.score_lines {
        line.skill =
            result.claims.iter().find(|claim| claim.label == line.label).map(|claim| claim.skill.clone());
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
        "no level stated" => Reason::NoLevel,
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
