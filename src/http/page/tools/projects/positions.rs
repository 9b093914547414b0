//! A project's positions: what each requires and earns, who has it, and who applies.

use knackmesh_protocol::{
    growth::{Need, has_levels},
    key::Did,
    skill::{Level, SkillId},
    team::{Seat, Why},
    vocabulary::licence,
};
use maud::{Markup, html};

use super::{PLACE, is_running, is_seated};
use crate::{
    api::{ContractReport, Error, InquiryState, Position, Seating, team::Staffing},
    client::team::{Completion, ContractDetails},
    page::{
        form::Form,
        inquiry::reply,
        jobs::growing::course_link,
        labels::Labels,
        parts::{self, Names},
        site::Site,
        words::{Language, Translate},
    },
};

/// What an applicant reads above the button: who sees her application, and whether the sponsor knows her name.
pub(super) async fn disclosure(
    site: &Site,
    form: &Form,
    report: &ContractReport,
    staffing: &Staffing,
    sponsor: &str,
) -> Result<Markup, Error> {
    let language = form.language;
    let Some((number, host)) = staffing.request.as_ref().filter(|_| is_running(report.row.state)) else {
        return Ok(html! { p.soft { (language.say("project-ask-why")) } });
    };
    let hosted = reply::hosted(site, form, sponsor, host.as_deref()).await?;
    let requests = site.client().inquiry().list(false).await?;
    let is_private = host.is_some();
    Ok(html! {
        p.soft { (language.say(if is_private { "project-ask-private" } else { "project-ask-why" })) }
        // A reply has told her of the host already.
        @match requests.iter().find(|row| row.number == *number).map(|row| row.state) {
            Some(InquiryState::Accepted) => {}
            Some(InquiryState::Waiting) => {
                p { a href={ "/inbox/" (number) "/reply" } { (language.say("project-give-name")) } }
                (hosted)
            }
            _ => { (hosted) }
        }
    })
}

/// What the positions of one project are shown from.
pub(super) struct Positions<'p> {
    pub language: Language,
    pub labels: Labels<'p>,
    pub names: &'p Names,
    pub report: &'p ContractReport,
    pub completion: &'p Completion,
    pub staffing: &'p Staffing,
}

impl<'p> Positions<'p> {
    pub(super) fn new(
        site: &'p Site,
        language: Language,
        names: &'p Names,
        ContractDetails { report, completion, .. }: &'p ContractDetails,
        staffing: &'p Staffing,
    ) -> Self {
        Positions { language, labels: Labels::new(site, language), names, report, completion, staffing }
    }

    pub(super) fn list(&self, disclosure: &Markup) -> Markup {
        let seats = self.report.places.iter().zip(&self.staffing.seats).enumerate();
        html! { ul.list { @for (at, (seating, seat)) in seats { li.panel { (self.position(at, seating, seat, disclosure)) } } } }
    }

    fn position(&self, at: usize, seating: &Seating, seat: &Seat, disclosure: &Markup) -> Markup {
        let (language, row) = (self.language, &self.report.row);
        let (is_sponsor, is_running) = (row.own == Position::Sponsor, is_running(row.state));
        let holder = seating.member.iter().map(|member| (&member.did, seating.why));
        let mut people = holder.chain(seating.applicants.iter().map(|one| (&one.who.did, one.why)));
        let has_applied = people.any(|(did, why)| why.is_none() && self.names.is_own(did.as_str()));
        let is_taken = seating.why == Some(Why::JoinUnknown);
        let is_candidate = !is_sponsor && is_running && !has_applied;
        let lacking = seat.needs.iter().zip(&seating.needs).filter(|(_, row)| row.yours.is_none());
        let lacking = Vec::from_iter(lacking.map(|(need, _)| self.labels.of(need.skill())));
        html! {
            div.row-head { h2 { (seating.name) } (because(language, seating.why)) }
            p {
                @match &seating.member {
                    Some(member) => { (language.say("project-member")) ": " b { (self.person(&member.did)) } }
                    None => { (language.say(if is_taken { "project-taken-why" } else { "project-nobody" })) }
                }
            }
            h3 { (language.say("project-needs")) }
            ul {
                @for (need, row) in seat.needs.iter().zip(&seating.needs) {
                    li { (self.need(need)) @if !is_sponsor && is_running { " " (self.proof(need, row.yours.as_deref())) } }
                }
            }
            h3 { (language.say(if is_sponsor { "project-gains" } else { "project-gives" })) }
            ul.skills { @for gain in &seat.gains { li { (self.labels.of(&gain.skill)) (self.level(&gain.skill, gain.level)) } } }
            @if !seating.applicants.is_empty() {
                h3 { (language.say("project-asks")) }
                ul.wanted {
                    @for one in &seating.applicants {
                        li {
                            span {
                                (self.person(&one.who.did)) " " (because(language, one.why))
                                @if !one.shows.is_empty() { " " small { (one.shows.join(", ")) } }
                            }
                            @let has_another = is_seated(self.report, &one.who) && seating.member.as_ref() != Some(&one.who);
                            @if is_sponsor && has_another {
                                (parts::tag("none", &language.say("project-has-another")))
                            } @else if is_sponsor && is_running && one.why.is_none() {
                                (self.form("assign", at, &html! {
                                    input type="hidden" name="who" value=(one.who.did.as_str());
                                    button.slim name="what" value="assign" { (language.say("project-give")) }
                                }))
                            }
                        }
                    }
                }
            }
            @if is_sponsor && is_running && seating.why.is_some() {
                form method="post" action="/find" {
                    (self.search(seat))
                    input type="hidden" name="project" value=(row.id);
                    button name="position" value=(seating.name) { (language.say("project-find")) }
                }
            }
            @if is_candidate && !lacking.is_empty() && row.own == Position::Invited {
                p.note { (language.with("project-lacking", [("lacking", lacking.join("; ").into())])) }
            }
            @if is_candidate && lacking.is_empty() {
                (self.form("join", at, &html! {
                    div.flow {
                        (disclosure)
                        button.main-action[row.own == Position::Invited && seating.why == Some(Why::Vacant)] name="what" value="join" { (language.say("project-ask")) }
                    }
                }))
            }
        }
    }

    fn form(&self, step: &str, at: usize, controls: &Markup) -> Markup {
        html! {
            form method="post" action=(PLACE) {
                input type="hidden" name="contract" value=(self.report.row.id);
                input type="hidden" name="seat" value=(at + 1);
                (self.shown(step, Some(at)))
                (controls)
            }
        }
    }

    /// The name that a person gave in a conversation about this project; else a code.
    pub(super) fn person(&self, did: &Did) -> String {
        let (language, did) = (self.language, did.as_str());
        match self.staffing.views.get(did) {
            _ if self.names.is_own(did) => language.say("letter-you"),
            _ if self.names.has_name(did) => self.names.of(language, did),
            Some(view) => parts::candidate(language, view, self.staffing.names.get(did).map(String::as_str)),
            None => language.with("project-person", [("code", parts::person(did).into())]),
        }
    }

    fn need(&self, need: &Need) -> Markup {
        let others: Vec<String> =
            need.any_of().iter().filter(|id| *id != need.skill()).map(|id| self.labels.of(id)).collect();
        html! {
            (self.labels.of(need.skill())) (self.level(need.skill(), need.level()))
            @if !others.is_empty() { " " (self.language.with("grow-or", [("others", others.join(", ").into())])) }
        }
    }

    pub(super) fn level(&self, skill: &SkillId, level: Level) -> Markup {
        html! { @if has_levels(skill) { " " small { "(" (parts::level(self.language, level)) ")" } } }
    }

    /// The owner's certificate for a requirement, or the way to the courses for it.
    fn proof(&self, need: &Need, certificate: Option<&str>) -> Markup {
        let language = self.language;
        html! {
            @match certificate {
                Some(title) => { (parts::tag("good", &language.with("project-yours", [("badge", title.into())]))) }
                None => {
                    (parts::tag("none", &language.say("project-not-yours"))) " "
                    (course_link(language, &self.labels.of(need.skill())))
                }
            }
        }
    }

    /// The fields of Search for people who meet a position's requirements.
    fn search(&self, seat: &Seat) -> Markup {
        let term = |need: &Need| {
            let name = self.labels.of(need.skill()).replace('"', " ");
            match need.level() {
                _ if licence::is_named_credential(need.skill()) => format!("credential:\"{name}\""),
                level if level > Level::MIN && has_levels(need.skill()) => {
                    format!("\"{name}\">={}", level.get())
                }
                _ if need.is_occupation() && seat.needs.len() == 1 => name,
                _ => format!("\"{name}\""),
            }
        };
        html! { input type="hidden" name="skill" value=(Vec::from_iter(seat.needs.iter().map(term)).join(" AND ")); }
    }
}

fn because(language: Language, why: Option<Why>) -> Markup {
    let (kind, name) = words(why);
    parts::tag(kind, &language.say(name))
}

/// The kind of the tag, and the name of its message.
pub(super) fn words(why: Option<Why>) -> (&'static str, &'static str) {
    match why {
        None => ("good", "project-fits"),
        Some(Why::Vacant) => ("none", "project-vacant"),
        Some(Why::Revoked) => ("bad", "project-revoked"),
        Some(Why::Expired) => ("care", "project-expired"),
        Some(Why::Suspended) => ("care", "project-on-hold"),
        Some(Why::NeedUnproven) => ("care", "project-unproven"),
        Some(Why::JoinUnknown) => ("none", "project-taken"),
        Some(Why::PresentationUnknown) => ("none", "project-unheard"),
        Some(Why::JoinOtherSeat | Why::MemberTwice | Why::NotTheSubject) => ("bad", "project-misplaced"),
        Some(Why::SponsorContradicts) => ("bad", "project-void"),
        Some(Why::Ended) => ("none", "project-ended"),
    }
}
