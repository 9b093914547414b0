//! The small pictures of a recruiter's lists: what proves a skill, who a row is, and where they stand.

use std::collections::BTreeMap;

use knackmesh_protocol::{skill::SkillId, summary::CareerStage, vocabulary::licence};
use maud::{Markup, html};

use super::{
    card::{self, Backing},
    shown::Shown,
    site::Site,
    words::{Language, Translate},
};
use crate::api::hub::confirmations::origin;
use crate::client::hiring::{
    Candidate, CandidateClaim, CandidateProfile, CandidateState, Milestone, RequirementFit, Stage,
    Verification,
};
use crate::client::search::Thumb;

/// Claims of one issuer that a row names. The others are in the details.
const VERIFIED_MAX: usize = 3;

/// Told by shape and not by colour: the more ink, the more proof.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Proof {
    Verified,
    Unverified,
    OnRequest,
    Declared,
    Similar,
    Missing,
    Invalid,
}

impl Proof {
    pub const ALL: [Proof; 7] = [
        Proof::Verified,
        Proof::Unverified,
        Proof::OnRequest,
        Proof::Declared,
        Proof::Similar,
        Proof::Missing,
        Proof::Invalid,
    ];

    pub fn of(claim: &CandidateClaim) -> Proof {
        match Backing::of(claim) {
            Backing::Verified(_)
            | Backing::Evidence(_)
            | Backing::Checked { .. }
            | Backing::NoLicence { .. }
            | Backing::Award { .. }
            | Backing::Dated(..) => Proof::Verified,
            Backing::Unverified(Verification::Invalid) => Proof::Invalid,
            Backing::SelfDeclared => Proof::Declared,
            Backing::Certificate | Backing::Seen(_) | Backing::Unverified(_) | Backing::Explained(_) => {
                Proof::Unverified
            }
            Backing::OnRequest => Proof::OnRequest,
        }
    }

    /// The mark of a claim, whose title names the issuer.
    pub fn of_claim(language: Language, claim: &CandidateClaim) -> Markup {
        let proof = Proof::of(claim);
        proof.drawn(Some(if claim.proof.is_some() {
            Backing::of(claim).say(language)
        } else if claim.quote.is_some() {
            language.say("applicants-from-cv")
        } else {
            proof.say(language)
        }))
    }

    pub fn of_fit(language: Language, fit: &RequirementFit) -> Markup {
        let unmet = if fit.similar.is_some() { Proof::Similar } else { Proof::Missing };
        fit.met_by
            .as_ref()
            .map_or_else(|| unmet.drawn(Some(unmet.say(language))), |claim| Proof::of_claim(language, claim))
    }

    /// Its class, and the end of its message's name.
    const fn name(self) -> &'static str {
        match self {
            Proof::Verified => "verified",
            Proof::Unverified => "unverified",
            Proof::OnRequest => "request",
            Proof::Declared => "declared",
            Proof::Similar => "similar",
            Proof::Missing => "missing",
            Proof::Invalid => "invalid",
        }
    }

    pub fn say(self, language: Language) -> String {
        language.say(&format!("proof-{}", self.name()))
    }

    /// Without a title it is a decoration beside its own name.
    pub fn drawn(self, title: Option<String>) -> Markup {
        let symbol = match self {
            Proof::Verified => "good",
            Proof::Invalid => "bad",
            _ => self.name(),
        };
        html! {
            svg class={ "mark " (self.name()) } role=[title.as_ref().map(|_| "img")] aria-hidden=[title.is_none().then_some("true")] {
                @if let Some(title) = &title { title { (title) } }
                use href={ "#" (symbol) } {}
            }
        }
    }
}

/// What is verified, licences and requirements first, and then by whom.
pub(crate) fn verifiers(site: &Site, language: Language, profile: &CandidateProfile) -> Option<String> {
    let mut verified = BTreeMap::<Backing, Vec<String>>::new();
    let claims = || profile.claims.iter().filter(|claim| Proof::of(claim) == Proof::Verified);
    let mut shown = Vec::from_iter(claims().filter(|claim| {
        !origin::is_of_any(&claim.skill, claims().map(|one| &one.skill))
            && !claims()
                .any(|one| Backing::of(one) == Backing::of(claim) && is_grade_of(&one.skill, &claim.skill))
    }));
    let asked = || profile.required.iter().chain(&profile.preferred).flat_map(|fit| &fit.met_by);
    shown.sort_by_key(|claim| {
        (licence::get(&claim.skill).is_none(), !asked().any(|one| one.skill == claim.skill))
    });
    for claim in shown {
        verified.entry(Backing::of(claim)).or_default().push(card::name(
            site,
            language,
            &claim.skill,
            claim.label.clone(),
        ));
    }
    let said = verified.into_iter().map(|(backing, mut skills)| {
        let more = skills.split_off(skills.len().min(VERIFIED_MAX)).len();
        skills.extend((more > 0).then(|| language.with("desk-more-verified", [("n", more.into())])));
        format!("{}: {}", skills.join(", "), backing.say(language))
    });
    said.reduce(|all, one| format!("{all} · {one}"))
}

/// Whether a certificate is the same membership as another, with a grade.
fn is_grade_of(graded: &SkillId, membership: &SkillId) -> bool {
    let extends = |long: &SkillId, short: &SkillId| long.as_str().starts_with(&format!("{short}-"));
    let opening = |language: Language| licence::slug_id(&language.with("roll-title", [("hub", "".into())]));
    extends(graded, membership)
        && Language::ALL.into_iter().filter_map(opening).any(|opening| extends(membership, &opening))
}

/// The name given for this job, which is the one that [`warnings`] speaks of.
pub(super) fn label(language: Language, one: &Candidate) -> String {
    super::parts::candidate(language, &one.view, one.name.as_deref())
}

/// What a recruiter must not overlook: another name on a certificate, and certificates that have ended.
pub(super) fn warnings(site: &Site, language: Language, one: &Candidate) -> Vec<String> {
    let claims = one.profile.iter().flat_map(|profile| &profile.claims);
    let ended = claims
        .filter(|claim| Proof::of(claim) == Proof::Invalid)
        .map(|claim| card::name(site, language, &claim.skill, claim.label.clone()))
        .reduce(|all, name| format!("{all}, {name}"))
        .map(|names| format!("{}: {names}", language.say("card-invalid")));
    one.name_differs.then(|| language.say("desk-name-differs")).into_iter().chain(ended).collect()
}

/// A line drawing from the sheet.
pub(crate) fn stroke(name: &str) -> Markup {
    html! { svg.i.stroke aria-hidden="true" { use href={ "#" (name) } {} } }
}

/// Initials once a name is given; until then nine panes that are drawn from the pseudonym.
pub(crate) fn face(view: &str, name: Option<&str>) -> Markup {
    if let Some(name) = name {
        let mut letters =
            name.split_whitespace().filter_map(|word| word.chars().find(|c| c.is_alphanumeric()));
        let initials: String =
            letters.next().into_iter().chain(letters.next_back()).flat_map(char::to_uppercase).collect();
        return html! { span.face.named aria-hidden="true" { (initials) } };
    }
    let digest = blake3::hash(view.as_bytes());
    let lit = (0..9).filter(|pane| digest.as_bytes()[*pane] & 1 == 1);
    let path: String =
        lit.map(|pane| format!("M{}.5 {}.5h5v5h-5z", 6 + pane % 3 * 6, 6 + pane / 3 * 6)).collect();
    html! { svg.face viewBox="0 0 30 30" aria-hidden="true" { path d=(path) {} } }
}

/// Where a candidate stands, as every screen words it.
pub(crate) fn stage(language: Language, state: CandidateState, milestone: Option<Milestone>) -> Markup {
    html! { span class={ "pill " (state.stage().as_str()) } { (stage_text(language, state, milestone)) } }
}

fn stage_text(language: Language, state: CandidateState, milestone: Option<Milestone>) -> String {
    // An interview or an offer ends with its conversation.
    let holds = |one: &Milestone| {
        state.stage() != Stage::Closed || matches!(one, Milestone::Hired | Milestone::Rejected)
    };
    milestone
        .filter(holds)
        .map_or_else(|| language.say(&format!("hire-state-{state}")), |one| reached(language, one))
}

/// "Ada Sample: Hired".
pub(super) fn standing(language: Language, one: &Candidate) -> String {
    format!("{}: {}", label(language, one), stage_text(language, one.state, one.milestone))
}

/// Where each person stands, for a form that decides on them.
pub(super) fn standings<'c>(language: Language, people: impl IntoIterator<Item = &'c Candidate>) -> Shown {
    people.into_iter().fold(Shown::new(), |shown, one| {
        shown.fact(&one.view, &(one.state.stage(), one.milestone), standing(language, one))
    })
}

/// How each person is rated, for a form that rates them.
pub(super) fn ratings<'c>(language: Language, people: impl IntoIterator<Item = &'c Candidate>) -> Shown {
    people.into_iter().fold(Shown::new(), |shown, one| {
        let rating = language.say(match one.fit {
            Some(Thumb::Up) => "desk-good",
            Some(Thumb::Down) => "desk-bad",
            None => "desk-unrated",
        });
        shown.fact(format!("rating {}", one.view), &one.fit, format!("{}: {rating}", label(language, one)))
    })
}

pub(crate) fn reached(language: Language, milestone: Milestone) -> String {
    language.say(&format!("milestone-{milestone}"))
}

pub(crate) fn career(language: Language, stage: CareerStage) -> String {
    language.say(&format!("career-{stage}"))
}
