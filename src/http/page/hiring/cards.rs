//! Candidates on a screen: cards, the bar that acts on the selected ones, paging, and the comparison.

use knackmesh_protocol::{
    growth::has_levels, place::Town, query::TermMet, ranking::Band, vocabulary::licence,
};
use maud::{Markup, html};

use super::{
    card::{self, Backing, Card},
    frame::sentence,
    labels::Labels,
    parts, reading,
    requirements::fit_name,
    sent::Sent,
    site::Site,
    words::{Language, Translate},
};
use crate::{
    api::place::AreaAndHours,
    client::hiring::{CandidateClaim, CandidateProfile, RequirementFit},
};

/// People on one page.
pub(super) const PAGE: usize = 20;
/// The most that "Select best" selects.
pub(super) const FIRST: usize = 10;

/// Shows profiles to the reader of one screen.
#[derive(Clone, Copy)]
pub(super) struct Cards<'a> {
    pub site: &'a Site,
    pub language: Language,
    /// From where distances are given.
    pub town: Option<Town>,
}

/// A row of the comparison.
pub(super) struct Compared<'a> {
    pub view: &'a str,
    pub label: String,
    pub profile: &'a CandidateProfile,
    /// For a strict search.
    pub terms_met: &'a [TermMet],
    pub can_be_contacted: bool,
}

impl Cards<'_> {
    pub fn card(&self, label: &str, profile: &CandidateProfile) -> Card {
        let claim = |one: &CandidateClaim| {
            (one.skill.clone(), one.label.clone(), one.level.or(one.weight), Backing::of(one))
        };
        Card::new(
            self.site,
            self.language,
            label.to_owned(),
            profile.terms.clone(),
            profile.claims.iter().map(claim),
        )
        .at(AreaAndHours { area: profile.area, hours: profile.hours })
        .in_words(profile.own_words.clone(), profile.introduction.clone())
        .stating(profile.particulars.clone())
        .seen_from(self.town)
        .confirmed_at(profile.confirmed)
    }

    /// What they call their work, or else their occupation.
    pub fn title(&self, profile: &CandidateProfile) -> Option<String> {
        let main = CandidateClaim::main_occupation(profile.claims.iter().chain(&profile.read_from_cv));
        let main =
            || main.map(|claim| card::name(self.site, self.language, &claim.skill, claim.label.clone()));
        profile.own_words.titles().first().cloned().or_else(main).map(|title| sentence(&title))
    }

    /// The card, and which requirements it meets.
    pub fn profile(&self, label: &str, profile: &CandidateProfile) -> Markup {
        let (language, labels) = (self.language, Labels::new(self.site, self.language));
        let name = |fit: &RequirementFit| {
            let backed =
                fit.met_by.as_ref().map(Backing::of).filter(|backing| *backing != Backing::SelfDeclared);
            match backed.map(|backing| backing.say(language)).or_else(|| self.similar(fit)) {
                Some(remark) => format!("{} ({remark})", fit_name(language, labels, fit)),
                None => fit_name(language, labels, fit),
            }
        };
        if profile.claims.is_empty() {
            return html! { p.soft { (self.summary(profile)) } };
        }
        let [met, missing] =
            [true, false].map(|is_met| Vec::from_iter(profile.required_named(is_met).map(name)).join(", "));
        let preferred =
            Vec::from_iter(profile.preferred.iter().filter(|fit| fit.is_met()).map(name)).join(", ");
        html! {
            (self.card(label, profile).render(language))
            @let summary = self.summary(profile);
            @if [&summary, &met, &missing, &preferred].iter().any(|text| !text.is_empty()) {
                div.fit {
                    @if profile.fraction().is_some() {
                        p { b { (summary) @if !met.is_empty() { ":" } } " " (met) }
                    } @else {
                        @if !summary.is_empty() { p { b { (summary) } } }
                        @if !met.is_empty() { p { (language.say("hire-listed")) ": " (met) } }
                    }
                    @if !missing.is_empty() { p.soft { (language.say("hire-not-listed")) ": " (missing) } }
                    @if !preferred.is_empty() { p { (language.say("hire-also-preferred")) ": " (preferred) } }
                }
            }
        }
    }

    pub fn similar(&self, fit: &RequirementFit) -> Option<String> {
        if fit.in_words.is_some() && fit.met_by.is_none() && fit.similar.is_none() {
            return Some(self.language.say("hire-licence-not-stated"));
        }
        let claim = fit.similar.as_ref()?;
        if claim.skill == fit.skill || fit.alternatives.contains(&claim.skill) {
            return Some(match claim.level {
                Some(level) => {
                    self.language.with("hire-below", [("level", parts::level(self.language, level).into())])
                }
                None => self.language.say("hire-no-level"),
            });
        }
        let name = Labels::new(self.site, self.language).named(&claim.label);
        Some(self.language.with("hire-similar", [("skill", name.into())]))
    }

    /// "Close match", or "Partial match · CPA not listed".
    pub fn band(&self, profile: &CandidateProfile) -> Option<String> {
        let (band, language) = (profile.band?, self.language);
        let lacking = profile
            .required
            .iter()
            .find(|fit| band == Band::Partial && fit.met_by.is_none() && licence::is_exact(&fit.skill));
        let reason = lacking.map(|fit| {
            let name = fit_name(language, Labels::new(self.site, language), fit);
            format!(" · {}", language.with("hire-lacks", [("licence", name.into())]))
        });
        Some(language.say(&format!("band-{band}")) + &reason.unwrap_or_default())
    }

    /// "Close match · 3 of 5 required".
    pub fn summary(&self, profile: &CandidateProfile) -> String {
        let fraction = |(met, all): (usize, usize)| {
            self.language.with("hire-met", [("met", met.into()), ("all", all.into())])
        };
        let met = profile.fraction().map(fraction).or_else(|| self.no_skills(profile));
        let bare = profile.claims.is_empty().then(|| self.language.say("hire-no-profile"));
        bare.or_else(|| self.band(profile)).into_iter().chain(met).collect::<Vec<_>>().join(" · ")
    }

    pub fn no_skills(&self, profile: &CandidateProfile) -> Option<String> {
        (!profile.claims.is_empty() && profile.lists_no_skills()).then(|| self.language.say("hire-no-skills"))
    }

    /// People by requirements. The ticks belong to the form of [`bar`].
    pub fn comparison(&self, people: &[Compared<'_>]) -> Markup {
        let (language, labels) = (self.language, Labels::new(self.site, self.language));
        let first = people.first().map(|person| person.profile);
        let terms = people.first().map(|person| person.terms_met).unwrap_or_default();
        let has_preferred = first.is_some_and(|profile| !profile.preferred.is_empty());
        let columns: Vec<String> = first
            .iter()
            .flat_map(|profile| &profile.required)
            .map(|fit| fit_name(language, labels, fit))
            .collect();
        html! {
            div.panel role="region" tabindex="0" aria-label=(language.say("hire-comparison")) {
                table.table.comparison {
                    thead {
                        tr {
                            th scope="col" { (language.say("hire-candidate")) }
                            @for term in terms { th scope="col" { (term.term) } }
                            @for name in &columns { th scope="col" { (name) } }
                            @if has_preferred { th scope="col" { (language.say("hire-preferred")) } }
                        }
                    }
                    tbody {
                        @for Compared { view, label, profile, terms_met, can_be_contacted } in people {
                            tr {
                                th scope="row" {
                                    (label)
                                    small { (self.card(label, profile).headline(language)) }
                                    small { (self.summary(profile)) }
                                    @if *can_be_contacted { (checkbox(language, view, label, true)) }
                                }
                                @for term in terms {
                                    @let by = terms_met.iter().filter(|one| one.term == term.term).find_map(|one| one.by.as_ref());
                                    td data-name=(term.term) { (reading::met_by(labels, by, profile)) }
                                }
                                @for (fit, name) in profile.required.iter().zip(&columns) {
                                    td data-name=(name) {
                                        @match &fit.met_by {
                                            Some(claim) => {
                                                b { @if let Some(level) = claim.level.filter(|_| has_levels(&claim.skill)) { (parts::level(language, level)) } @else { (language.say("hire-listed")) } }
                                                small { @if claim.quote.is_some() { (language.say("applicants-from-cv")) } @else { (Backing::of(claim).say(language)) } }
                                            }
                                            None => {
                                                span.soft { (language.say("hire-not-listed")) }
                                                @if let Some(similar) = self.similar(fit) { small { (similar) } }
                                            }
                                        }
                                    }
                                }
                                @if has_preferred {
                                    @let met = profile.preferred.iter().filter(|fit| fit.is_met());
                                    @let names: Vec<String> = met.map(|fit| fit_name(language, labels, fit)).collect();
                                    td data-name=(language.say("hire-preferred")) {
                                        @if names.is_empty() { span.soft { (language.say("hire-not-listed")) } } @else { (names.join(", ")) }
                                    }
                                }
                            }
                        }
                    }
                }
            }
        }
    }
}

/// A tick for the form of [`bar`]. Cards hold forms of their own, so they cannot be inside it.
pub(super) fn checkbox(language: Language, view: &str, label: &str, is_checked: bool) -> Markup {
    let select = language.say("hire-select");
    html! {
        label.pick {
            input type="checkbox" name="person" value=(view) form="people" checked[is_checked] aria-label={ (select) " " (label) };
            (select)
        }
    }
}

/// Those of a page's selectable people whom the address selects: by name, or as the first of the `strong` ones.
pub(super) fn selected<'v>(sent: &Sent, selectable: &[&'v str], strong: &[&str]) -> Vec<&'v str> {
    let best = &strong[..strong.len().min(sent.get("select").parse().unwrap_or(0))];
    let is_selected = |view: &&str| best.contains(view) || sent.all("person").any(|person| person == *view);
    selectable.iter().copied().filter(is_selected).collect()
}

/// What can be done with the selected people. It stays in view.
#[derive(Default)]
pub(super) struct Bar<'a> {
    /// The address of the page, ready for one more parameter, and how many people on it meet half of what is required.
    pub select: Option<(&'a str, usize)>,
    pub compare: Option<&'a str>,
    pub contact: Option<&'a str>,
    /// A field that both actions get.
    pub hidden: Option<(&'a str, String)>,
    pub selected: usize,
}

pub(super) fn bar(language: Language, bar: &Bar<'_>) -> Markup {
    html! {
        form.selection #people method="get" action=[bar.contact.or(bar.compare)] {
            @if let Some((name, value)) = &bar.hidden { input type="hidden" name=(name) value=(value); }
            @if let Some((here, people)) = bar.select.filter(|(_, people)| *people > 1) {
                a.button href={ (here) "select=" (FIRST) } title=(language.say("hire-select-best-why")) {
                    (language.with("hire-select-best", [("people", people.min(FIRST).into())]))
                }
            }
            @if let Some(compare) = bar.compare { button formaction=(compare) { (language.say("hire-compare")) } }
            @if bar.contact.is_some() { (contact_button(language, bar.selected, false)) }
        }
    }
}

/// The script keeps its count.
pub(super) fn contact_button(language: Language, selected: usize, has_focus: bool) -> Markup {
    let contact = |people: usize| language.with("hire-contact", [("people", people.into())]);
    html! {
        button.main-action name="do" value="contact" autofocus[has_focus] data-none=(contact(0)) data-one=(contact(1)) data-many=(contact(2)) {
            (contact(selected))
        }
    }
}

/// How many rows come before the page that the address asks for.
pub(super) fn skipped(sent: &Sent) -> usize {
    usize::from(sent.get("page").parse::<u16>().unwrap_or(1).saturating_sub(1)) * PAGE
}

/// Says how many there are, and leads to the pages beside this one. `here` is ready for one more parameter.
pub(super) fn pager(language: Language, here: &str, (skip, rows): (usize, usize), total: usize) -> Markup {
    let (page, last) = (skip / rows + 1, (skip + rows).min(total));
    html! {
        @if total > rows || skip > 0 {
            nav.actions aria-label=(language.say("hire-pages")) {
                @if skip > 0 {
                    a href={ (here) "page=" ((page - 1).min(total.div_ceil(rows))) } rel="prev" { (language.say("hire-previous")) }
                }
                @if skip < total {
                    span { (language.with("hire-range", [("first", (skip + 1).into()), ("last", last.into()), ("all", total.into())])) }
                }
                @if last < total { a href={ (here) "page=" (page + 1) } rel="next" { (language.say("hire-next")) } }
            }
        }
    }
}

/// The cause and the fix when a search reaches nobody.
pub(super) fn not_connected(site: &Site, language: Language) -> Markup {
    html! {
        p { (language.say("hire-not-connected")) }
        @if site.seat().is_none() { p { a.button href="/settings#join" { (language.say("hire-connect")) } } }
    }
}
