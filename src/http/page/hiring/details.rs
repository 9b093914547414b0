//! The pane beside the list: one candidate, what can be done with them, and the notes.

use std::collections::BTreeMap;

use knackmesh_protocol::growth::has_levels;
use maud::{Markup, html};

use super::{
    cards::Cards,
    labels::Labels,
    marks::{self, Proof, stroke},
    parts::{self, Names},
    points,
    recognising::Question,
    requirements::fit_name,
    words::{Language, Translate},
};
use crate::{
    api::Error,
    client::{
        hiring::{
            Candidate, CandidateClaim, CandidateProfile, CandidateState, RequirementFit, Stage, Verification,
        },
        search::Thumb,
    },
};

/// Its controls belong to the list's form, so that any button saves the notes and keeps the selection.
pub(super) struct Details<'d> {
    pub cards: Cards<'d>,
    pub one: &'d Candidate,
    pub label: String,
    pub is_filled: bool,
    /// In a workspace, who wrote the note and who gave the verdict.
    pub authors: &'d [Option<String>],
    /// Notes that were refused.
    pub typed: Option<&'d str>,
    /// The address of the list, for screens that show only one of the two.
    pub back: String,
    pub focus: &'d str,
    /// From [`unknown_issuers`].
    pub issuers: Markup,
    /// Their message and CV.
    pub application: Markup,
}

/// Asks whether the issuers of a candidate's certificates are trusted, where nothing is said on them yet.
pub(super) async fn unknown_issuers(
    cards: Cards<'_>,
    names: &Names,
    one: Option<&Candidate>,
    back: &str,
) -> Result<Markup, Error> {
    let claims = one.and_then(|one| one.profile.as_ref()).into_iter().flat_map(|profile| &profile.claims);
    let issuers: BTreeMap<&str, &str> = claims
        .filter_map(|claim| Some((claim.proof.as_ref()?, claim.label.as_str())))
        .filter(|(proof, _)| proof.state == Verification::UnknownIssuer && proof.sponsor.is_none())
        .filter(|(proof, _)| !proof.caveat.as_ref().is_some_and(|caveat| caveat.is_warning()))
        .map(|(proof, label)| (proof.issuer.as_str(), label))
        .collect();
    if issuers.is_empty() || !cards.site.allows(super::Access::Recruiter) {
        return Ok(Markup::default());
    }
    // A proof names no issuer, but a school's posted courses do.
    let board = cards.site.client().jobs().board_of_courses().await?;
    Ok(html! {
        section { @for (issuer, of) in issuers {
            @let course = board.offers().find(|(notice, _)| notice.vouched && notice.by.as_str() == issuer);
            @let stated = course.and_then(|(notice, _)| board.details(notice).organisation);
            (Question { asked: "trust-offer", issuer, stated: stated.as_deref(), of, back }.render(cards.language, names))
        } }
    })
}

impl Details<'_> {
    pub fn render(&self) -> Markup {
        let (language, one) = (self.cards.language, self.one);
        let title = one.profile.as_ref().and_then(|profile| self.cards.title(profile));
        let card = one.profile.as_ref().map(|profile| self.cards.card("", profile));
        let (heading, other) = match title {
            Some(title) if one.name.is_none() => (title, Some(self.label.clone())),
            title => (self.label.clone(), title),
        };
        let facts = other.into_iter().chain(card.iter().flat_map(|card| card.whereabouts(language)));
        html! {
            section.detail.dossier #detail aria-labelledby="person" {
                a.back href=(self.back) autofocus[self.focus.starts_with("open:")] { (language.say("desk-back")) }
                header {
                    div.identity {
                        (marks::face(&one.view, one.name.as_deref()))
                        div { h2 #person { (heading) } p { (facts.collect::<Vec<_>>().join(" · ")) } }
                    }
                    @if let Some(profile) = one.profile.as_ref().filter(|profile| profile.band.is_some()) { p { b { (self.cards.summary(profile)) } } }
                    @for warning in marks::warnings(self.cards.site, language, one) { p { (parts::tag("bad", &warning)) } }
                    @if one.inquiry.is_some() { p { (marks::stage(language, one.state, one.milestone)) } }
                    div.actions { (self.actions()) }
                    @if let Some(Some(who)) = self.authors.get(1).filter(|_| one.fit.is_some()) {
                        p.soft { (language.with("colleague-rated", [("who", who.into())])) }
                    }
                }
                @if !one.other_jobs.is_empty() {
                    section {
                        h3 { (language.say("applicants-other-jobs")) }
                        @for other in &one.other_jobs {
                            p {
                                a href={ "/hire/" (other.job) } { (other.title) }
                                @if let Some(reached) = other.milestone { " · " (marks::reached(language, reached)) }
                                @if !other.note.is_empty() { " · " q { (other.note) } }
                            }
                        }
                    }
                }
                @match (&one.profile, &card) {
                    (Some(profile), _) if profile.claims.is_empty() => {
                        section { p.soft { (self.cards.summary(profile)) } }
                        @if !profile.is_blank() { (self.skills(profile)) }
                    }
                    (Some(profile), Some(card)) => {
                        @if !profile.introduction.text().is_empty() {
                            section { h3 { (language.say("desk-own-words")) } p { q { (profile.introduction.text()) } } }
                        }
                        @let rows = card.rows(language);
                        @if !rows.0.is_empty() { section { (rows) } }
                        (self.skills(profile))
                        (self.issuers)
                        @let facts = card.facts(language);
                        @if !facts.is_empty() { section { p.soft { (facts.join(" · ")) } } }
                    }
                    _ => { @if one.state != CandidateState::Erased { section { p.soft { (language.say("hire-profile-gone")) } } } }
                }
                (self.notes())
                (self.application)
                @if let Some(profile) = one.profile.as_ref().filter(|profile| !profile.score_lines.is_empty()) {
                    section {
                        details {
                            summary { (language.say("desk-why")) }
                            p.soft { (language.say("desk-why-how")) }
                            (points::table(language, &profile.score_lines))
                        }
                    }
                }
                @if one.profile.is_some() && self.cards.site.allows(super::Access::Recruiter) {
                    section { (crate::page::association::report_link(language, "profile", &one.view)) }
                }
            }
        }
    }

    fn actions(&self) -> Markup {
        let (language, one) = (self.cards.language, self.one);
        let is_hired = one.is_hired();
        let button = |name: &str, text: &str| html! { button form="people" name=(name) value=(one.view) { (language.say(text)) } };
        html! {
            @if one.can_be_contacted { (button("contact", "desk-contact")) }
            @if let Some(inquiry) = one.inquiry {
                a.button href={ "/inbox/" (inquiry) } { (language.say(if one.unread { "hire-read-reply" } else { "hire-conversation" })) }
            }
            @if !self.is_filled && !matches!(one.state.stage(), Stage::Contacted | Stage::Closed) {
                @for (name, thumb, symbol) in [("good", Thumb::Up, "up"), ("bad", Thumb::Down, "down")] {
                    button form="people" name=(if one.fit == Some(thumb) { "clear" } else { name }) value=(one.view) aria-pressed=(one.fit == Some(thumb)) {
                        (stroke(symbol)) (language.say(&format!("desk-{name}")))
                    }
                }
            }
            @if one.can_be_shortlisted && !is_hired { (button("shortlist", "hire-add-to-shortlist")) }
            @if self.cards.site.allows(super::Access::Recruiter) {
                @if is_hired { (button("unhire", "applicants-unhire")) }
                @else if one.state.stage() == Stage::Shortlist { (button("unlist", "shortlist-remove")) }
            }
        }
    }

    /// Each skill once: beside the requirement that it meets, or among the others.
    fn skills(&self, profile: &CandidateProfile) -> Markup {
        let (language, site) = (self.cards.language, self.cards.site);
        let fits = || profile.required.iter().chain(&profile.preferred);
        let proofs = || profile.claims.iter().flat_map(|claim| &claim.proof);
        let badges = || proofs().filter(|proof| proof.awarded_by.is_some()).map(|proof| &proof.skill);
        let is_said = |claim: &&CandidateClaim| {
            fits().any(|fit| fit.met_by.as_ref().is_some_and(|one| one.skill == claim.skill))
                || crate::api::hub::confirmations::origin::is_of_any(&claim.skill, badges())
        };
        let mut others: Vec<_> = profile.claims.iter().filter(|claim| !is_said(claim)).collect();
        others.sort_by_key(|claim| Proof::ALL.iter().position(|proof| *proof == Proof::of(claim)));
        let words: Vec<&str> = profile
            .own_words
            .titles()
            .iter()
            .skip(1)
            .chain(profile.own_words.keywords())
            .map(String::as_str)
            .collect();
        html! {
            @for (name, fits) in [("hire-required", &profile.required), ("hire-preferred", &profile.preferred)] {
                @if !fits.is_empty() {
                    section { h3 { (language.say(name)) } ul.needs { @for fit in fits { li { (self.requirement(fit)) } } } }
                }
            }
            @if !profile.read_from_cv.is_empty() { section { p.soft { (language.say("applicants-from-cv-how")) } } }
            @if !others.is_empty() || !words.is_empty() {
                section {
                    h3 { (language.say(if fits().next().is_some() { "desk-other-skills" } else { "desk-skills" })) }
                    ul.chips {
                        @for claim in others {
                            li { (Proof::of_claim(language, claim)) span { (super::card::name(site, language, &claim.skill, claim.label.clone())) (level(language, claim)) (prover(language, claim)) } }
                        }
                        @for word in words { li { (word) } }
                    }
                }
            }
        }
    }

    fn requirement(&self, fit: &RequirementFit) -> Markup {
        let language = self.cards.language;
        let labels = Labels::new(self.cards.site, language);
        html! {
            (Proof::of_fit(language, fit))
            span {
                (fit_name(language, labels, fit))
                @if let Some(claim) = &fit.met_by {
                    @if claim.skill != fit.skill && !fit.alternatives.contains(&claim.skill) { small { " · " (labels.named(&claim.label)) } }
                    (level(language, claim))
                    (prover(language, claim))
                }
                @if let Some(similar) = self.cards.similar(fit) { small { " · " (similar) } }
            }
        }
    }

    fn notes(&self) -> Markup {
        let (language, one) = (self.cards.language, self.one);
        let saved = one.note.as_deref().unwrap_or_default();
        html! {
            @if one.state != CandidateState::Erased {
                section {
                    h3 { label for="note" { (language.say("hire-notes")) } " " span { "· " (language.say("desk-notes-who")) } }
                    input type="hidden" form="people" name="noted" value=(one.view);
                    input type="hidden" form="people" name="note-before" value=(saved);
                    div.jot {
                        textarea #note form="people" name="note" rows="2" { (self.typed.unwrap_or(saved)) }
                        button form="people" name="do" value="note" autofocus[self.focus == "note"] aria-label=(language.say("hire-save-notes")) { (language.say("hire-save")) }
                    }
                    @if let Some(Some(who)) = self.authors.first().filter(|_| !saved.is_empty()) {
                        p.soft { (language.with("colleague-by", [("who", who.into())])) }
                    }
                    @if self.focus == "note" { p.soft role="status" { (language.say("our-saved")) } }
                }
            }
        }
    }
}

/// The level of a claim, or the words of the CV that state it.
fn level(language: Language, claim: &CandidateClaim) -> Markup {
    html! {
        @if let Some(quote) = &claim.quote { small { " · " q { (quote) } } }
        @else if let Some(level) = claim.level.filter(|_| has_levels(&claim.skill)) { small { " · " (parts::level(language, level)) } }
    }
}

/// Who verifies a claim, or why its certificate does not.
fn prover(language: Language, claim: &CandidateClaim) -> Markup {
    html! { @if claim.proof.is_some() { small { " · " (super::card::Backing::of(claim).say(language)) } } }
}
