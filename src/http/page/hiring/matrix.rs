//! The list of a job's candidates: its filters, a row of marks for each person, and the bar that acts on the selected ones.

use knackmesh_protocol::summary::CareerStage;
use maud::{Markup, html};

use super::{
    cards::{self, Cards},
    labels::Labels,
    marks::{self, Proof, stroke},
    parts, places, requirements,
    view::{FILTERS, ORDERS, View},
    words::{Language, Translate},
};
use crate::client::{
    hiring::{Candidate, CandidatePage, JobDraft, Milestone, Stage},
    search::Thumb,
};

/// Requirements that get a column. The others are in the details of a person.
const COLUMNS_MAX: usize = 6;
const DISTANCES: [u32; 5] = [10, 20, 30, 50, 100];

pub(super) struct Matrix<'m> {
    pub cards: Cards<'m>,
    pub view: &'m View<'m>,
    pub page: &'m CandidatePage,
    pub draft: &'m JobDraft,
    /// Whose details are shown.
    pub shown: Option<&'m str>,
    /// The button that was pressed last, as `NAME:PSEUDONYM`, which gets the focus back.
    pub focus: &'m str,
}

impl Matrix<'_> {
    pub fn filters(&self) -> Markup {
        let (language, sent, advert) = (self.cards.language, self.view.sent, &self.draft.advert);
        if self.page.job.counts.of(self.view.stage()) + self.page.further_total == 0
            && !self.view.is_filtered()
        {
            return Markup::default();
        }
        let (all, is_whole) = (advert.required.len(), advert.uncompared().is_empty());
        let meets = (1..=all).rev().map(|n| {
            (
                n.to_string(),
                language.with(
                    if n == all && is_whole { "desk-meets-all" } else { "desk-meets" },
                    [("n", n.into())],
                ),
            )
        });
        let proofs = ["certificate", "verified"]
            .map(|name| (name.to_owned(), language.say(&format!("desk-proof-{name}"))));
        let nearer = DISTANCES
            .into_iter()
            .filter(|km| advert.town.is_some() && self.draft.distance_km.is_none_or(|most| *km < most));
        let nearer = nearer.map(|km| {
            (
                km.to_string(),
                language
                    .with("desk-within", [("distance", places::length(language, km, advert.town).into())]),
            )
        });
        let careers = CareerStage::ALL.map(|stage| (stage.to_string(), marks::career(language, stage)));
        let milestones: &[_] = match self.view.stage() {
            Stage::Shortlist => &[Milestone::Interview, Milestone::Offer, Milestone::Hired],
            Stage::Closed => &[Milestone::Rejected, Milestone::Hired],
            _ => &[],
        };
        let reached = milestones.iter().map(|one| (one.to_string(), marks::reached(language, *one)));
        let has_answers = self.view.is_of_applicants() && !advert.screening_questions().is_empty();
        let answers = has_answers.then(|| ("yes".to_owned(), language.say("screening-filter-yes")));
        let choices: [Vec<_>; 6] = [
            meets.collect(),
            proofs.into(),
            nearer.collect(),
            careers.into(),
            reached.collect(),
            Vec::from_iter(answers),
        ];
        let chosen = self.view.selection().order;
        html! {
            div.filters-button {
                (language.with("found", [("people", self.page.total.into())]))
                button type="button" popovertarget="filters" { (language.say("desk-filter")) }
            }
            form.filters #filters popover method="get" action={ "/hire/" (self.view.number) } {
                (self.view.hidden(&["meets", "proof", "km", "career", "reached", "answers", "sort", "page"]))
                @for (name, options) in FILTERS.into_iter().zip(choices).filter(|(_, options)| !options.is_empty()) {
                    select name=(name) aria-label=(language.say(&format!("desk-by-{name}"))) {
                        option value="" { (language.say(&format!("desk-any-{name}"))) }
                        @for (value, text) in options { option value=(value) selected[value == sent.get(name)] { (text) } }
                    }
                }
                select.sort name="sort" aria-label=(language.say("desk-sort")) {
                    @for (name, order) in ORDERS { option value=(name) selected[order == chosen] { (language.say(&format!("desk-sort-{name}"))) } }
                }
                button { (language.say("desk-apply")) }
            }
        }
    }

    fn rows(&self) -> impl Iterator<Item = &Candidate> {
        self.page.candidates.iter().chain(&self.page.further)
    }

    fn has_fractions(&self) -> bool {
        self.rows().flat_map(|one| &one.profile).any(|profile| profile.fraction().is_some())
    }

    fn can_select(&self, one: &Candidate) -> bool {
        match self.view.stage() {
            Stage::Matches => one.can_be_contacted,
            Stage::Closed | Stage::NotAFit => false,
            Stage::Interested | Stage::Shortlist => one.milestone != Some(Milestone::Hired),
            _ => one.profile.is_some() && self.page.total > 1,
        }
    }

    /// Those whom "Select best" takes.
    fn strong(&self) -> Vec<&str> {
        let is_strong = |one: &&Candidate| {
            self.can_select(one)
                && !one.is_hired_elsewhere()
                && one.profile.as_ref().is_some_and(|profile| profile.meets_half())
        };
        self.page
            .candidates
            .iter()
            .filter(is_strong)
            .map(|one| one.view.as_str())
            .take(cards::FIRST)
            .collect()
    }

    fn selected(&self) -> Vec<&str> {
        let (sent, strong) = (self.view.sent, self.strong());
        let is_selected = |one: &&Candidate| match sent.get("select") {
            "" => sent.all("person").any(|person| person == one.view),
            "all" => true,
            "bad" => one.fit == Some(Thumb::Down),
            "good" => one.fit == Some(Thumb::Up),
            count => strong.iter().take(count.parse().unwrap_or(0)).any(|view| *view == one.view),
        };
        self.rows()
            .filter(|one| self.can_select(one))
            .filter(is_selected)
            .map(|one| one.view.as_str())
            .collect()
    }

    pub fn table(&self) -> Markup {
        let (language, advert, selected) = (self.cards.language, &self.draft.advert, self.selected());
        let labels = Labels::new(self.cards.site, language);
        let needs = [&advert.required[..], &advert.preferred[..]].concat();
        let names = requirements::names(language, labels, &needs);
        let mut columns = Vec::from_iter(0..needs.len());
        columns.sort_by_key(|at| !needs[*at].is_licence());
        columns.truncate(COLUMNS_MAX);
        let width =
            4 + usize::from(advert.town.is_some()) + usize::from(self.has_fractions()) + columns.len();
        let row = |one: &Candidate| self.row(one, &columns, selected.contains(&one.view.as_str()));
        html! {
            table.matrix role="table" aria-label=(language.say("desk-table")) {
                thead role="rowgroup" { tr role="row" {
                    th.tick role="columnheader" scope="col" { span.quiet { (language.say("hire-select")) } }
                    th.who role="columnheader" scope="col" { (language.with("found", [("people", self.page.total.into())])) }
                    @if advert.town.is_some() { th.far role="columnheader" scope="col" { (language.say("desk-distance")) } }
                    @if self.has_fractions() { th.has role="columnheader" scope="col" { (language.say("desk-has")) } }
                    @for at in columns.iter().copied() {
                        @let name = advert.wording(&needs[at]).unwrap_or(&names[at]);
                        @let name = if at < advert.required.len() { name.to_owned() } else { language.with("desk-preferred", [("name", name.into())]) };
                        th.need.extra[at >= advert.required.len()] role="columnheader" scope="col" title=(name) { span { (name) } }
                    }
                    @if self.view.is_of_matches() {
                        th.yes role="columnheader" scope="col" { (language.say("desk-good")) }
                        th.no role="columnheader" scope="col" { (language.say("desk-bad")) }
                    } @else {
                        th.at role="columnheader" scope="col" { (language.say("desk-stage")) }
                    }
                } }
                @if !self.page.candidates.is_empty() {
                    tbody role="rowgroup" { @for one in &self.page.candidates { (row(one)) } }
                }
                @if !self.page.further.is_empty() {
                    tbody.further role="rowgroup" {
                        tr.group role="row" { td role="cell" colspan=(width) {
                            h3 { (language.say("hire-further")) } " " (language.say("hire-further-why"))
                        } }
                        @for one in &self.page.further { (row(one)) }
                    }
                }
            }
        }
    }

    fn row(&self, one: &Candidate, columns: &[usize], is_selected: bool) -> Markup {
        let (language, advert) = (self.cards.language, &self.draft.advert);
        let profile = one.profile.as_ref().filter(|profile| !profile.is_blank());
        let label = marks::label(language, one);
        let title = profile.and_then(|profile| self.cards.title(profile));
        let career = profile
            .and_then(|profile| profile.introduction.career())
            .map(|stage| marks::career(language, stage));
        let (first, second) = match (&one.name, title) {
            _ if one.profile.is_some() && profile.is_none() => (
                label.clone(),
                [
                    one.has_cv.then(|| language.say("applicants-cv-not-compared")),
                    Some(language.say("hire-no-profile")),
                ],
            ),
            (_, title) if profile.is_some_and(|profile| profile.claims.is_empty()) => {
                (label.clone(), [Some(language.say("applicants-from-cv")), title])
            }
            (Some(_), title) => (label.clone(), [title, career]),
            (None, Some(title)) => (title, [career, Some(parts::person(&one.view))]),
            (None, None) => (label.clone(), [career, None]),
        };
        let fits: Vec<_> =
            profile.iter().flat_map(|profile| profile.required.iter().chain(&profile.preferred)).collect();
        let verdict = profile.map(|profile| [self.cards.band(profile), self.cards.no_skills(profile)]);
        let has_focus = |name: &str| {
            self.focus.strip_suffix(one.view.as_str()).and_then(|rest| rest.strip_suffix(':')) == Some(name)
        };
        html! {
            tr role="row" data-person=(one.view) aria-current=[(self.shown == Some(&one.view)).then_some("true")] {
                td.tick role="cell" {
                    @if self.can_select(one) {
                        label { input type="checkbox" name="person" value=(one.view) form="people" checked[is_selected] aria-label={ (language.say("hire-select")) " " (label) }; }
                    }
                }
                th.who role="rowheader" scope="row" {
                    button name="open" value=(one.view) autofocus[has_focus("open")] {
                        (marks::face(&one.view, one.name.as_deref()))
                        span {
                            b { (first) } " "
                            small {
                                @if one.is_new { em.new-mark { (language.say("hire-new-mark")) } " " }
                                @if let Some(reached) = one.other_jobs.iter().find_map(|other| other.milestone) {
                                    em { (language.say(&format!("milestone-before-{reached}"))) } " "
                                }
                                @if one.unread { em { (language.say("desk-unread")) } " " }
                                (verdict.into_iter().flatten().chain(second).flatten().collect::<Vec<_>>().join(" · "))
                            }
                            @for said in one.answers.iter().filter(|said| !said.yes) { " " small.caveat { (crate::page::inquiry::screening::sentence(language, said)) } }
                            @for warning in marks::warnings(self.cards.site, language, one) { " " small.caveat { (warning) } }
                            @if let Some(verifiers) = profile.and_then(|profile| marks::verifiers(self.cards.site, language, profile)) { " " small.verifiers { (verifiers) } }
                        }
                    }
                }
                @if advert.town.is_some() {
                    td.far role="cell" { @if let Some(km) = profile.and_then(|profile| profile.distance_km) { "~" (places::length(language, km, advert.town)) } }
                }
                @if self.has_fractions() {
                    td.has role="cell" { @if let Some((met, all)) = profile.and_then(|profile| profile.fraction()) { b.all[met == all] { (met) "/" (all) } } }
                }
                @for at in columns { td.need role="cell" { @if let Some(fit) = fits.get(*at) { (Proof::of_fit(language, fit)) } } }
                @if self.view.is_of_matches() {
                    @for (class, name, thumb, symbol) in [("yes", "good", Thumb::Up, "up"), ("no", "bad", Thumb::Down, "down")] {
                        @let text = language.say(&format!("desk-{name}"));
                        td class=(class) role="cell" {
                            button name=(if one.fit == Some(thumb) { "clear" } else { name }) value=(one.view) title=(text) aria-label={ (text) ": " (label) }
                                aria-pressed=(one.fit == Some(thumb)) autofocus[has_focus(name)] { (stroke(symbol)) }
                        }
                    }
                } @else {
                    td.at role="cell" {
                        (marks::stage(language, one.state, one.milestone))
                        @if let Some(fit) = one.fit { " " small { (language.say(if fit == Thumb::Up { "desk-good" } else { "desk-bad" })) } }
                    }
                }
            }
        }
    }

    /// The key to the marks, and what can be done with the selected people. It stays in view.
    pub fn bar(&self) -> Markup {
        let (language, advert, is_matches) =
            (self.cards.language, &self.draft.advert, self.view.stage() == Stage::Matches);
        let hidden = (advert.required.len() + advert.preferred.len()).saturating_sub(COLUMNS_MAX);
        let (strong, can_select) = (self.strong().len(), self.rows().any(|one| self.can_select(one)));
        let decides = self.view.is_of_applicants() && self.cards.site.allows(super::Access::Recruiter);
        let has = |fit| self.rows().any(|one| one.fit == Some(fit));
        html! {
            div.below {
                (key(language, hidden))
                @if can_select {
                    div.bulk {
                        @if is_matches && strong > 1 {
                            button.as-link name="select" value=(cards::FIRST) title=(language.say("hire-select-best-why")) {
                                (language.with("hire-select-best", [("people", strong.into())]))
                            }
                        }
                        @if decides && self.page.total > 1 { button.as-link name="select" value="all" { (language.say("applicants-select-all")) } }
                        @if decides && has(Thumb::Down) { button.as-link name="select" value="bad" { (language.say("applicants-select-bad")) } }
                        @if (is_matches || decides) && has(Thumb::Up) {
                            button.as-link name="select" value="good" { (language.say("desk-select-good")) }
                        }
                        @if can_select { button.apart.wide-only name="do" value="compare" { (language.say("hire-compare")) } }
                        @if decides {
                            select name="to" aria-label=(language.say("applicants-move-to")) {
                                @for step in ["shortlist", "interview", "offer", "interested"] {
                                    option value=(step) selected[step == "interview" && self.view.stage() == Stage::Shortlist] {
                                        (language.say(&format!("applicants-to-{step}")))
                                    }
                                }
                            }
                            button name="do" value="move" autofocus[self.focus == "bar"] { (language.say("applicants-move")) }
                            button name="do" value="turn-down" { (language.say("applicants-turn-down")) }
                        }
                        @if is_matches {
                            button.wide-only name="do" value="dismiss" { (language.say("desk-bad")) }
                            @if self.cards.site.allows(super::Access::Recruiter) { (cards::contact_button(language, self.selected().len(), self.focus == "bar")) }
                        }
                    }
                }
            }
        }
    }
}

fn key(language: Language, hidden: usize) -> Markup {
    html! {
        ul.key aria-label=(language.say("desk-key")) {
            @for proof in Proof::ALL { li { (proof.drawn(None)) (proof.say(language)) } }
            @if hidden > 0 { li { (language.with("desk-more-needs", [("n", hidden.into())])) } }
            li.wide-only data-keys hidden { (language.say("desk-keys")) }
        }
    }
}
