//! Contracts of teams as sponsors write them: TOML or JSON, with skills by their names.

use std::path::Path;

use knackmesh_protocol::{
    growth::{Gain, Need},
    key::Did,
    limits::TEAM_ISSUERS_MAX,
    skill::{Level, SkillId, Tier},
    text::shown,
    time::Timestamp,
    vocabulary::{Vocabulary, licence},
};
use serde::Deserialize;

use crate::api::hub::confirmations::{BadgeIssuer, origin};
use crate::{
    api::{Error, Exit, Proposal, TrustRow},
    jobs::inputs::need,
    readers::job_file::usual_level,
};

/// A seat as a sponsor states it, in a file or in a form.
#[derive(Debug)]
pub struct SeatDraft {
    pub name: String,
    pub needs: Vec<Need>,
    /// Without any, the seat awards the skills that it needs, or else teamwork.
    pub gains: Vec<Need>,
    /// The level at which it awards those; when absent, the level that each is needed at.
    pub level: Option<Level>,
}

impl SeatDraft {
    /// Applicants name a seat in any case.
    pub fn is_called(&self, name: &str) -> bool {
        self.name.to_lowercase() == name.to_lowercase()
    }
}

/// A proposal that succeeds when more than half of the members agree.
pub fn of(
    title: String,
    drafts: Vec<SeatDraft>,
    issuers: Vec<Did>,
    ends: Timestamp,
    vocabulary: &Vocabulary,
) -> Result<Proposal, Error> {
    let mut seats = Vec::new();
    for SeatDraft { name, needs, mut gains, level } in drafts {
        let level = level.filter(|_| gains.is_empty());
        if gains.is_empty() {
            // A sponsor endorses skills; only the issuer awards a licence.
            gains.extend(needs.iter().filter(|need| !licence::is_exact(need.skill())).cloned());
        }
        if gains.is_empty() {
            gains.push(need("work in teams", &[], usual_level(), Tier::Claimed, vocabulary)?);
        }
        let gains = gains
            .iter()
            .map(|gain| Gain { skill: gain.skill().clone(), level: level.unwrap_or(gain.level()) });
        seats.push((name, needs, gains.collect()));
    }
    let quorum = u8::try_from(seats.len() / 2 + 1).unwrap_or(u8::MAX);
    Ok(Proposal { title, seats, issuers, quorum, ends })
}

/// A need without alternatives. A licence or a named credential has no level.
pub fn need_of(skill: SkillId, level: Level) -> Option<Need> {
    let level = if licence::is_exact(&skill) { Level::MIN } else { level };
    Need::new(skill, Vec::new(), level, Tier::Claimed).ok()
}

/// A contract as it is written.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct ContractFile {
    title: String,
    ends: Ends,
    /// How many members must agree; more than half of them when absent.
    #[serde(default)]
    quorum: Option<u8>,
    /// DIDs, or names of the own trust list; all that are recognised there when absent.
    #[serde(default)]
    issuers: Vec<String>,
    seats: Vec<SeatLine>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct SeatLine {
    name: String,
    /// Credentials by name and skills as `name=level`, with others that do as well after `|`.
    needs: Vec<String>,
    /// What it gives; when absent, the skills that it needs, or else teamwork.
    #[serde(default)]
    gains: Vec<String>,
}

/// TOML has dates of its own.
#[derive(Debug, Deserialize)]
#[serde(untagged)]
enum Ends {
    Text(String),
    Date(toml::value::Datetime),
}

/// A file, to say where in it something is wrong.
struct Written<'a> {
    file: &'a Path,
    text: &'a str,
}

impl Written<'_> {
    /// What is wrong with `named`, and in which line that stands.
    fn refuse(&self, named: &str, message: &str, hint: &str) -> Error {
        let line = self.text.lines().position(|line| !named.is_empty() && line.contains(named));
        let place = line.map_or_else(String::new, |at| format!(", line {}", at + 1));
        Error::new(Exit::Usage, format!("{}{place}: {message}", self.file.display()), hint)
    }
}

/// Reads a contract. Issuers that are named are looked for on the own trust list.
pub fn parse(
    text: &str,
    file: &Path,
    trusted: &[TrustRow],
    now: Timestamp,
    vocabulary: &Vocabulary,
) -> Result<Proposal, Error> {
    parse_with(text, file, trusted, &BadgeIssuers::default(), now, vocabulary)
}

/// The badge issuers that a sponsor accepts, and the associations whose confirmations prove their badges.
#[derive(Default)]
pub(crate) struct BadgeIssuers {
    pub accepted: Vec<BadgeIssuer>,
    pub checkers: Vec<Did>,
}

impl BadgeIssuers {
    /// The DIDs that `named` means. If it names only badge issuers, the seats then need their badges and no others.
    fn resolve(
        &self,
        named: &[String],
        trusted: &[TrustRow],
        seats: &mut [SeatDraft],
        written: &Written<'_>,
    ) -> Result<Vec<Did>, Error> {
        let find = |name: &String| {
            self.accepted.iter().find(|one| one.covers(name) || one.name.eq_ignore_ascii_case(name))
        };
        let foreign: Vec<&BadgeIssuer> = named.iter().filter_map(find).collect();
        let others: Vec<String> = named.iter().filter(|name| find(name).is_none()).cloned().collect();
        let refuse = |message, hint| written.refuse("issuers", message, hint);
        if foreign.is_empty() {
            return issuers(named, trusted, written);
        }
        if self.checkers.is_empty() {
            return Err(refuse(
                "a badge counts once an association has confirmed its holder, and you follow none",
                "join your members' hub: `knack join INVITATION`",
            ));
        }
        if !others.is_empty() {
            let dids = issuers(&others, trusted, written)?;
            return dids.iter().any(|did| self.checkers.contains(did)).then_some(dids).ok_or_else(|| {
                refuse(
                    "beside other issuers, a badge issuer counts only through your association",
                    "name the association too; all that it has confirmed then counts",
                )
            });
        }
        for need in seats.iter_mut().flat_map(|seat| &mut seat.needs) {
            let pairs = need.any_of().iter().flat_map(|title| foreign.iter().map(move |one| (title, one)));
            let mut claims = pairs.filter_map(|(title, one)| origin::claim(title, &one.name));
            let narrowed = claims
                .next()
                .and_then(|first| Need::new(first, claims.collect(), need.level(), need.tier()).ok());
            *need = narrowed.ok_or_else(|| {
                refuse(
                    "these badge issuers cannot prove all that the seats need",
                    "name badges by their titles, or add your association to `issuers`",
                )
            })?;
        }
        Ok(self.checkers.clone())
    }
}

/// The same, where `issuers` may also name badge issuers.
pub(crate) fn parse_with(
    text: &str,
    file: &Path,
    trusted: &[TrustRow],
    badges: &BadgeIssuers,
    now: Timestamp,
    vocabulary: &Vocabulary,
) -> Result<Proposal, Error> {
    const HINT: &str = "`knack team new --help` shows a contract";
    let written = Written { file, text };
    let parsed: Result<ContractFile, String> = match text.trim_start().starts_with('{') {
        true => serde_json::from_str(text).map_err(|e| e.to_string()),
        false => toml::from_str(text).map_err(|e| e.to_string().trim_end().to_owned()),
    };
    let contract = parsed.map_err(|e| written.refuse("", &e, HINT))?;
    let mut seats: Vec<SeatDraft> = Vec::new();
    for seat in &contract.seats {
        if let Some(first) = seats.iter().find(|other| other.is_called(&seat.name)) {
            let message = format!("two seats are called `{}`", shown(&first.name));
            return Err(written.refuse(&first.name, &message, "give each a name of its own"));
        }
        let skills = |list: &[String]| -> Result<Vec<Need>, Error> {
            list.iter().map(|text| skill(text, &written, vocabulary)).collect()
        };
        let (needs, gains) = (skills(&seat.needs)?, skills(&seat.gains)?);
        if needs.is_empty() {
            let message = format!("the seat `{}` needs nothing", shown(&seat.name));
            return Err(written.refuse(&seat.name, &message, "name a skill: needs = [\"first aid=3\"]"));
        }
        seats.push(SeatDraft { name: seat.name.clone(), needs, gains, level: None });
    }
    let issuers = badges.resolve(&contract.issuers, trusted, &mut seats, &written)?;
    let ends = match &contract.ends {
        Ends::Text(text) => end_of(text.trim(), now),
        Ends::Date(date) => end_of(&date.to_string(), now),
    };
    let ends = ends.ok_or_else(|| {
        let hint = "write a date, such as 2027-06-30, or how long: 90days";
        written.refuse("ends", "that is not a date or a duration", hint)
    })?;
    let proposal = of(contract.title, seats, issuers, ends, vocabulary)?;
    Ok(Proposal { quorum: contract.quorum.unwrap_or(proposal.quorum), ..proposal })
}

/// `skill`, `skill=4` or `one | another=4`.
fn skill(text: &str, written: &Written<'_>, vocabulary: &Vocabulary) -> Result<Need, Error> {
    let level = |number: &str| Level::try_from(number.trim().parse::<u8>().ok()?).ok();
    let (names, level) = match text.rsplit_once('=') {
        Some((names, number)) if number.trim().parse::<u32>().is_ok() => {
            let level = level(number).ok_or_else(|| {
                let message = format!("`{}` is not a level", shown(number));
                written.refuse(text, &message, "a level is a whole number from 1 to 5")
            })?;
            (names, level)
        }
        _ => (text, usual_level()),
    };
    let mut names = names.split('|').map(|name| name.trim().to_owned());
    let (first, others) = (names.next().unwrap_or_default(), names.collect::<Vec<_>>());
    need(&first, &others, level, Tier::Claimed, vocabulary)
        .map_err(|refusal| written.refuse(text, &refusal.message, &refusal.hint))
}

fn issuers(named: &[String], trusted: &[TrustRow], written: &Written<'_>) -> Result<Vec<Did>, Error> {
    if named.is_empty() {
        let recognised = trusted.iter().filter(|row| !row.distrusted).map(|row| row.issuer.clone());
        let recognised: Vec<Did> = recognised.take(TEAM_ISSUERS_MAX + 1).collect();
        let hint =
            "name them: issuers = [\"did:key:...\"]; or list them with `knack trust add DID --name NAME`";
        return match recognised.len() {
            0 => Err(written.refuse("", "nobody is named whose credentials count", hint)),
            count if count > TEAM_ISSUERS_MAX => {
                let message = format!("more than {TEAM_ISSUERS_MAX} issuers are on your trust list");
                Err(written.refuse("", &message, "name those that count: issuers = [...]"))
            }
            _ => Ok(recognised),
        };
    }
    let find = |name: &String| {
        let is_called =
            |row: &&TrustRow| row.name.as_ref().is_some_and(|known| known.eq_ignore_ascii_case(name));
        let known = trusted.iter().find(is_called).map(|row| row.issuer.clone());
        name.parse().ok().or(known).ok_or_else(|| {
            let message = format!("no issuer is called `{}` on your trust list", shown(name));
            written.refuse(name, &message, "trust the school under Courses in the web UI (`knack open`), or `knack trust add DID --name NAME`")
        })
    };
    named.iter().map(find).collect()
}

/// The end of a day, an instant, or a while from now.
pub fn end_of(text: &str, now: Timestamp) -> Option<Timestamp> {
    let end_of_day = || Some(crate::clock::zone().through(text.parse().ok()?).instant);
    let later = || {
        let lasts = humantime::parse_duration(text).ok()?;
        Some(now.plus_ms(u64::try_from(lasts.as_millis()).ok()?))
    };
    text.parse().ok().or_else(end_of_day).or_else(later)
}
