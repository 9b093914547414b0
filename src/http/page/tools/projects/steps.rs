//! What each step in a project relies on, and which steps ask first.

use knackmesh_protocol::team::Why;

use super::positions::{self, Positions};
use crate::{
    api::{ContractReport, Error, Seating, Standing, team::GetStaffing},
    client::team::AwardRow,
    page::{
        form::Form,
        parts::Names,
        question::Question,
        shown::Shown,
        site::Site,
        words::{Language, Translate},
    },
};

/// Marks the form with what has changed since it was shown. Returns the question that its step needs.
pub(super) async fn check(site: &Site, form: &mut Form) -> Result<Option<Question>, Error> {
    let (language, sent, team) = (form.language, &form.sent, site.client().team());
    let Some(report) = team.get(sent.get("contract")).await? else { return Ok(None) };
    let staffing = site.client().call(GetStaffing { contract: report.row.id }).await?;
    let (details, names) = (team.details(report).await?, Names::read(site).await?);
    let positions = Positions::new(site, language, &names, &details, &staffing);
    let (step, at) =
        (sent.get("what"), sent.get("seat").parse::<usize>().ok().and_then(|n| n.checked_sub(1)));
    let award = details.completion.awards.iter().find(|award| award.id == sent.get("award"));
    let shown = match step {
        "revoke" => award.map(|award| standing(&positions, award)).unwrap_or_default(),
        "publish" => earned(language, &details.report),
        _ => positions.shown(step, at),
    };
    let question = if step == "assign" { positions.replacement(at, sent.get("who")) } else { None };
    form.check(&shown);
    Ok(question)
}

pub(super) fn standing(positions: &Positions<'_>, award: &AwardRow) -> Shown {
    let now =
        format!("{}: {}", positions.person(&award.to.did), positions.language.say("project-award-revoked"));
    Shown::new().fact(&award.id, &(award.standing == Standing::Revoked), now)
}

pub(super) fn earned(language: Language, report: &ContractReport) -> Shown {
    Shown::new().fact("awards", &report.awarded, language.say("project-now-earned"))
}

impl Positions<'_> {
    /// For a step about one position, or about all.
    pub(super) fn shown(&self, step: &str, at: Option<usize>) -> Shown {
        let (language, report) = (self.language, self.report);
        let seats = || report.places.iter().enumerate().filter(|(place, _)| at.is_none_or(|at| at == *place));
        let mut shown = Shown::new();
        if step == "join" {
            return shown.fact(
                "running",
                &super::is_running(report.row.state),
                language.say("project-now-over"),
            );
        }
        let result = (report.finished, self.completion.result.as_ref().map(|result| result.id));
        let now = if report.finished { "project-now-finished" } else { "project-now-unfinished" };
        shown = shown.fact("result", &result, language.say(now));
        if step == "agree" {
            return shown;
        }
        for (place, seat) in seats() {
            let member = seat.member.as_ref().map(|member| &member.did);
            shown = shown.fact(place, &(member, seat.why), self.occupancy(seat));
            // Nobody gets a position whose application the sponsor has not seen.
            let is_chosen_for_her = step == "assign" && at.is_none() && seat.why.is_some();
            for one in seat.applicants.iter().filter(|one| is_chosen_for_her && one.why.is_none()) {
                let values =
                    [("who", self.person(&one.who.did).into()), ("position", seat.name.as_str().into())];
                shown = shown.fact(
                    format!("{place} {}", one.who.did),
                    &(),
                    language.with("project-now-applied", values),
                );
            }
        }
        shown
    }

    /// "Lead: Ada Sample, Requirements met".
    fn occupancy(&self, seat: &Seating) -> String {
        let state = self.language.say(positions::words(seat.why).1);
        match &seat.member {
            Some(member) => format!("{}: {}, {state}", seat.name, self.person(&member.did)),
            None => format!("{}: {state}", seat.name),
        }
    }

    /// The question before an assignment that removes a member who may still fit, or voids the result.
    fn replacement(&self, at: Option<usize>, who: &str) -> Option<Question> {
        let (language, report, mut lines) = (self.language, self.report, Vec::new());
        if let Some(seat) = at.and_then(|at| report.places.get(at))
            && let Some(member) = seat.member.as_ref().filter(|member| member.did.as_str() != who)
            && let Some(new) = seat.applicants.iter().find(|one| one.who.did.as_str() == who)
            && (report.finished || !matches!(seat.why, Some(Why::Revoked | Why::Expired)))
        {
            let [old, new] = [&member.did, &new.who.did].map(|did| self.person(did));
            let values = [("old", old.into()), ("new", new.into()), ("position", seat.name.as_str().into())];
            lines.push(language.with("project-replace-member", values));
        }
        if report.finished {
            lines.push(language.with("project-replace-result", [("agreed", report.agreed.len().into())]));
        }
        let (title, button) = (language.say("project-replace-ask"), language.say("project-replace"));
        (!lines.is_empty()).then(|| Question::new(title, lines.join("\n"), button))
    }
}
