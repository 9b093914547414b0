//! A candidate as employers see them. The owner's preview and the employer's screens both render this.

use std::{cmp::Reverse, collections::BTreeMap};

use knackmesh_protocol::{
    keywords::{OwnWords, is_same},
    place::Town,
    skill::{Level, SkillId},
    summary::{Content, Introduction, Particulars, Terms},
    time::Timestamp,
    vocabulary::licence,
};
use maud::{Markup, html};

use super::{
    frame::sentence,
    labels::Labels,
    parts, places,
    site::Site,
    words::{Language, Translate},
};
use crate::api::{
    hub::confirmations::{origin, unchecked},
    place::AreaAndHours,
    search::confirmation,
    wallet::particulars,
};
use crate::client::hiring::{CandidateClaim, Support, Verification};

#[derive(Clone, Debug, Default)]
pub(crate) struct Card {
    /// "Candidate 4CG-JJ", or the name once it is given.
    pub label: String,
    /// The highest level first.
    pub occupations: Vec<CardSkill>,
    pub skills: Vec<CardSkill>,
    pub words: OwnWords,
    pub introduction: Introduction,
    pub terms: Terms,
    pub particulars: Particulars,
    pub area_and_hours: AreaAndHours,
    /// The town from which the distance is given.
    pub from: Option<Town>,
    /// When a hub's member last confirmed the profile.
    pub confirmed: Option<Timestamp>,
}

#[derive(Clone, Debug)]
pub(crate) struct CardSkill {
    pub skill: SkillId,
    pub name: String,
    pub level: Option<Level>,
    pub backing: Backing,
}

/// What stands behind a skill.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Backing {
    /// By this issuer, whom the reader recognises.
    Verified(String),
    /// The same, from recorded work.
    Evidence(String),
    /// A badge that somebody whom the reader recognises has checked.
    Checked {
        issuer: String,
        by: String,
    },
    /// Verified, but its title mentions licences that its issuer cannot give.
    NoLicence {
        issuer: String,
        licences: String,
    },
    /// One of those, by a status list of this date.
    Dated(Box<Backing>, Timestamp),
    /// A project's award from a sponsor whom this hub has confirmed.
    Award {
        sponsor: String,
        by: Option<String>,
    },
    /// This issuer has seen a licence, and has not checked its holder.
    Seen(String),
    Certificate,
    /// A certificate that was seen, and why it does not count.
    Unverified(Verification),
    /// The same, where the hubs' directories explain it.
    Explained(crate::client::inquiry::IssuerCaveat),
    OnRequest,
    SelfDeclared,
}

impl Backing {
    pub(crate) fn of(claim: &CandidateClaim) -> Backing {
        let sponsor = claim.proof.as_ref().and_then(|proof| proof.sponsor.as_deref());
        if let Some(party) = sponsor {
            return Backing::Award { sponsor: party.name.clone().unwrap_or_default(), by: party.by.clone() };
        }
        let backing = match (&claim.proof, claim.support) {
            (Some(proof), _) if proof.is_only_seen() => return Backing::Seen(proof.issuer_label()),
            (Some(proof), _) if !proof.mentioned_licences.is_empty() => Backing::NoLicence {
                issuer: proof.issuer_label(),
                licences: proof.mentioned_licences.join("; "),
            },
            (Some(proof), _) if proof.state == Verification::Verified => match proof.awarded_by.clone() {
                Some(issuer) => Backing::Checked { issuer, by: proof.issuer_label() },
                None if proof.is_evidence => Backing::Evidence(proof.issuer_label()),
                None => Backing::Verified(proof.issuer_label()),
            },
            (Some(proof), _) => {
                proof.caveat.clone().map_or(Backing::Unverified(proof.state), Backing::Explained)
            }
            (None, Support::Certificate) => Backing::Certificate,
            (None, Support::OnRequest) => Backing::OnRequest,
            (None, _) => Backing::SelfDeclared,
        };
        match claim.proof.as_ref().and_then(|proof| proof.unrevoked_as_of) {
            Some(at) => Backing::Dated(Box::new(backing), at),
            None => backing,
        }
    }

    fn is_verified(&self) -> bool {
        match self {
            Backing::Dated(backing, _) => backing.is_verified(),
            _ => matches!(self, Backing::Verified(_) | Backing::Evidence(_) | Backing::Checked { .. }),
        }
    }

    pub(crate) fn say(&self, language: Language) -> String {
        match self {
            Backing::Verified(issuer) => language.with("card-verified", [("who", issuer.as_str().into())]),
            Backing::Seen(issuer) => language.with("card-seen", [("who", issuer.as_str().into())]),
            Backing::Evidence(issuer) => language.with("card-evidence", [("who", issuer.as_str().into())]),
            Backing::Checked { issuer, by } => language
                .with("card-checked", [("issuer", issuer.as_str().into()), ("who", by.as_str().into())]),
            Backing::NoLicence { issuer, licences } => language.with(
                "card-no-licence",
                [("who", issuer.as_str().into()), ("licences", licences.as_str().into())],
            ),
            Backing::Dated(backing, at) => parts::dated(language, backing.say(language), Some(*at)),
            Backing::Unverified(Verification::StatusUnknown) => language.say("card-status-unknown"),
            Backing::Unverified(Verification::Invalid) => language.say("card-invalid"),
            Backing::Unverified(_) => language.say("card-unknown-issuer"),
            Backing::Award { sponsor, by } => {
                let by = by.clone().unwrap_or_else(|| language.say("party-hub"));
                language.with("card-award", [("who", sponsor.as_str().into()), ("by", by.into())])
            }
            Backing::Explained(caveat) => caveat.text(language),
            Backing::Certificate => language.say("card-certificate"),
            Backing::OnRequest => language.say("card-on-request"),
            Backing::SelfDeclared => language.say("card-self-declared"),
        }
    }
}

/// The titles of the owner's certificates, by the claims that name them.
pub(crate) type Titles = BTreeMap<SkillId, String>;

/// A claim's name in the reader's language, or `fallback` where that says more than the id.
pub(crate) fn name(site: &Site, language: Language, skill: &SkillId, fallback: String) -> String {
    if let Some(licence) = unchecked::label(skill) {
        return language.with("card-unchecked", [("licence", licence.into())]);
    }
    let vocabulary = site.vocabulary();
    let is_known = vocabulary.get(skill).is_some()
        || vocabulary.occupation(skill).is_some()
        || licence::credential_name(skill).is_some_and(|name| name == fallback);
    if is_known { Labels::new(site, language).everyday(skill) } else { fallback }
}

impl Card {
    pub(crate) fn new(
        site: &Site,
        language: Language,
        label: String,
        terms: Terms,
        claims: impl IntoIterator<Item = (SkillId, String, Option<Level>, Backing)>,
    ) -> Card {
        let claims = Vec::from_iter(claims);
        let badges = Vec::from_iter(claims.iter().map(|(skill, ..)| skill.clone()));
        let claims = claims.into_iter().filter(|(skill, ..)| !origin::is_of_any(skill, badges.iter()));
        let named = claims.map(|(skill, fallback, level, backing)| CardSkill {
            name: name(site, language, &skill, fallback),
            level: level.filter(|_| !licence::is_exact(&skill)),
            skill,
            backing,
        });
        let (mut occupations, skills): (Vec<_>, Vec<_>) = named.partition(|one| one.skill.is_occupation());
        occupations.sort_by_key(|one| Reverse(Level::counted(one.level)));
        Card { label, occupations, skills, terms, ..Card::default() }
    }

    /// The card of a summary, before any certificate is presented.
    pub(crate) fn of(site: &Site, language: Language, label: String, content: &Content) -> Card {
        let claims = content.claims().iter().map(|claim| {
            let backing = match (claim.proof(), claim.backing()) {
                (Some(_), _) => Backing::Certificate,
                (None, Some(_)) => Backing::OnRequest,
                (None, None) => Backing::SelfDeclared,
            };
            (
                claim.skill().clone(),
                content.label(claim.skill(), site.vocabulary()),
                claim.level().or(claim.weight()),
                backing,
            )
        });
        Card::new(site, language, label, content.terms().clone(), claims)
            .at(AreaAndHours::of(content))
            .in_words(content.own_words().clone(), content.introduction().clone())
            .stating(content.particulars().clone())
    }

    /// With certificates under the titles that their issuers wrote.
    pub(crate) fn with_titles(mut self, titles: &Titles) -> Card {
        for one in &mut self.skills {
            if let Some(title) = titles.get(&one.skill) {
                one.name.clone_from(title);
            }
        }
        self
    }

    pub(crate) fn at(self, area_and_hours: AreaAndHours) -> Card {
        Card { area_and_hours, ..self }
    }

    pub(crate) fn in_words(self, words: OwnWords, introduction: Introduction) -> Card {
        Card { words, introduction, ..self }
    }

    pub(crate) fn stating(self, particulars: Particulars) -> Card {
        Card { particulars, ..self }
    }

    pub(crate) fn confirmed_at(self, confirmed: Option<Timestamp>) -> Card {
        Card { confirmed, ..self }
    }

    pub(crate) fn seen_from(self, from: Option<Town>) -> Card {
        Card { from, ..self }
    }

    /// "Ward Sister (nurse) · near Bremen · part time", without the parts that are not stated.
    pub(crate) fn headline(&self, language: Language) -> String {
        let title = match (self.words.titles().first(), self.occupations.first().map(|one| &one.name)) {
            (Some(own), Some(name)) if !is_same(own, name) => Some(format!("{own} ({name})")),
            (own, name) => own.or(name).cloned(),
        };
        sentence(&title.into_iter().chain(self.whereabouts(language)).collect::<Vec<_>>().join(" · "))
    }

    /// The place and the hours.
    pub(crate) fn whereabouts(&self, language: Language) -> Vec<String> {
        let area = self.area_and_hours.area.map(|area| match self.from {
            Some(from) => places::distance(language, area, from),
            None => places::area(language, area),
        });
        let parts = [
            area.or_else(|| self.region(language)),
            self.area_and_hours.hours.map(|hours| places::hours(language, hours)),
        ];
        parts.into_iter().flatten().collect()
    }

    fn region(&self, language: Language) -> Option<String> {
        self.terms.region.as_ref().map(|region| places::region(language, region))
    }

    /// The career stage, country, modes of work and dates.
    pub(crate) fn facts(&self, language: Language) -> Vec<String> {
        let modes: Vec<String> =
            self.terms.modes.iter().map(|mode| language.say(&format!("mode-{}", mode.name()))).collect();
        let available = |day| format!("{} {}", language.say("card-available"), language.calendar_day(day));
        let confirmed = |at| language.with("hire-confirmed", [("days", confirmation::days_since(at).into())]);
        let career = |stage| {
            language
                .with("card-career", [("stage", crate::page::hiring::marks::career(language, stage).into())])
        };
        let facts = [
            self.introduction.career().map(career).unwrap_or_default(),
            self.area_and_hours.area.and_then(|_| self.region(language)).unwrap_or_default(),
            modes.join(", "),
            self.terms.available.map(available).unwrap_or_default(),
            self.confirmed.map(confirmed).unwrap_or_default(),
        ];
        facts.into_iter().filter(|fact| !fact.is_empty()).collect()
    }

    /// Experience, education, wishes and languages, one a row; nothing if none is stated.
    pub(crate) fn rows(&self, language: Language) -> Markup {
        let near = self.from.or_else(|| self.area_and_hours.area?.town());
        // The headline has her first own title.
        let is_new = |role: &String| self.words.titles().first().is_none_or(|title| !is_same(title, role));
        let stated = Particulars {
            latest_role: self.particulars.latest_role.clone().filter(is_new),
            start: self.particulars.start.filter(|_| self.terms.available.is_none()),
            ..self.particulars.clone()
        };
        let mut rows = particulars::rows(&stated, near, language);
        if !self.terms.languages.is_empty() {
            let spoken = particulars::languages(&self.terms.languages, &stated, language);
            rows.push((language.say("card-languages"), spoken.join(", ")));
        }
        html! {
            @if !rows.is_empty() {
                dl.facts.particulars { @for (name, value) in &rows { div { dt { (name) } dd { (value) } } } }
            }
        }
    }

    /// Everything on the card. It has no heading and no control, so that it fits into any list.
    pub(crate) fn render(&self, language: Language) -> Markup {
        let facts = self.facts(language);
        // The headline has the first occupation; it is listed again only for its certificate.
        let is_said = self.occupations.first().is_some_and(|one| one.backing == Backing::SelfDeclared);
        let mut groups: BTreeMap<Backing, BTreeMap<Reverse<Option<Level>>, Vec<&str>>> = BTreeMap::new();
        for one in self.occupations.iter().skip(usize::from(is_said)).chain(&self.skills) {
            groups
                .entry(one.backing.clone())
                .or_default()
                // An occupation's number may be its weight.
                .entry(Reverse(one.level.filter(|_| !one.skill.is_occupation())))
                .or_default()
                .push(&one.name);
        }
        let further_titles = self.words.titles().get(1..).unwrap_or_default();
        let headline = self.headline(language);
        html! {
            div.candidate {
                @if !headline.is_empty() { p.headline { (headline) } }
                @if !self.label.is_empty() || !facts.is_empty() {
                    p.soft {
                        @if !self.label.is_empty() { b { (self.label) } @if !facts.is_empty() { " · " } }
                        (facts.join(" · "))
                    }
                }
                (self.rows(language))
                @if !self.introduction.text().is_empty() { p { q { (self.introduction.text()) } } }
                @if !groups.is_empty() || !further_titles.is_empty() || !self.words.keywords().is_empty() {
                    dl.facts {
                        @for (backing, levels) in &groups {
                            div {
                                dt { @if backing.is_verified() { (parts::tag("good", &backing.say(language))) } @else { (backing.say(language)) } }
                                dd {
                                    @for (Reverse(level), names) in levels {
                                        p {
                                            @if let Some(level) = level { b { (sentence(&parts::level(language, *level))) ": " } }
                                            (names.join(" · "))
                                        }
                                    }
                                }
                            }
                        }
                        @for (name, texts) in [("profile-own-titles", further_titles), ("profile-keywords", self.words.keywords())] {
                            @if !texts.is_empty() { div { dt { (language.say(name)) } dd { (texts.join(" · ")) } } }
                        }
                    }
                }
            }
        }
    }
}
