//! The profile form's particulars: what she wishes for, which is only asked, and her career, which a CV can suggest.
//!
//! `from:FIELD` has the CV's line. `suggested` lists the suggestions, so that one which she has turned down does not return.

use knackmesh_protocol::{
    career::{Education, Experience, Fluency},
    keywords::is_same,
    place::{self, Hours},
    role::{Cost, Pay, Per},
    summary::{Contract, Particulars, ParticularsError, PayWish, Start},
    terms,
};
use maud::{Markup, html};

use super::{
    editor::hidden,
    form::Form,
    labels::{self, Labels, Wanted},
    places,
    words::{Language, Translate},
};
use crate::{
    api::{place::Place, wallet::words::Declined},
    client::wallet::{draft::ProfileDraft, title::publishable, wish::read_pay_wish},
    page::jobs::facts::{cost_text, pay_text},
};

/// Occupations of her other jobs that are offered as wishes.
const OFFERED: usize = 2;
const PERIODS: [(Per, &str); 4] =
    [(Per::Year, "year"), (Per::Month, "month"), (Per::Day, "day"), (Per::Hour, "hour")];
/// The fields of the career that can have a fault.
pub(super) const CAREER: [&str; 3] = ["experience", "latest-role", "education"];

/// What is saved, and for the rest what the CV suggests.
pub(super) fn fill(
    form: &mut Form,
    labels: Labels<'_>,
    saved: &Particulars,
    declined: &Declined,
    draft: &ProfileDraft,
) {
    let (language, sent) = (form.language, &mut form.sent);
    let mut suggest = |field: &str, held: Option<String>, suggestion: Option<(String, &str)>| {
        let mut value = held;
        if let Some((suggested, line)) = suggestion {
            let key = format!("{field} {suggested}");
            value = value.or(Some(suggested).filter(|_| !declined.has(&key)));
            sent.push("suggested", key);
            sent.set(&format!("from:{field}"), line);
        }
        sent.set(field, value.unwrap_or_default());
    };
    suggest(
        "experience",
        saved.experience.map(|one| one.to_string()),
        draft.experience.as_ref().map(|one| (one.value.to_string(), one.line.as_str())),
    );
    suggest(
        "latest-role",
        saved.latest_role.clone(),
        draft.latest_role.as_ref().and_then(|one| Some((publishable(&one.value)?, one.line.as_str()))),
    );
    suggest(
        "education",
        saved.education.map(|one| one.to_string()),
        draft.education.as_ref().map(|one| (one.value.to_string(), one.line.as_str())),
    );
    for (spoken, _) in saved.fluency.iter().chain(&draft.fluency) {
        let suggested = draft.fluency.iter().find(|(known, _)| known == spoken);
        let held = saved.fluency_in(spoken).map(|one| one.to_string());
        suggest(&format!("fluency:{spoken}"), held, suggested.map(|(_, one)| (one.to_string(), "")));
    }
    for title in &saved.wanted_titles {
        sent.push("offer-wanted", title.as_str());
        sent.push("wanted", title.as_str());
    }
    // By the occupation's name, since the title of an earlier job may name its employer.
    let others = draft.jobs.iter().filter_map(|job| job.occupations.first()).map(|(id, _)| id);
    for id in others.filter(|id| Some(*id) != draft.title.as_ref()).take(OFFERED) {
        let name = publishable(&labels.everyday(id));
        if let Some(name) = name.filter(|name| !saved.wanted_titles.iter().any(|held| is_same(held, name))) {
            sent.push("offer-wanted", name);
        }
    }
    let amount =
        |pay: &PayWish| cost_text(&Cost { amount: pay.minimum, currency: pay.currency.clone() }, language);
    sent.set("pay", saved.pay.as_ref().map(amount).unwrap_or_default());
    let per = saved.pay.as_ref().map_or(Per::Year, |pay| pay.per);
    sent.set("per", PERIODS.into_iter().find(|(one, _)| *one == per).map_or("", |(_, name)| name));
    sent.set("start", saved.start.map(Start::as_str).unwrap_or_default());
    sent.set("sponsor", saved.needs_sponsor.map_or("", |needs| if needs { "yes" } else { "no" }));
    sent.set("would-move", if saved.would_move { "yes" } else { "" });
    saved.contracts.iter().for_each(|one| sent.push("contract", one.as_str()));
}

fn is_ticked(form: &Form, name: &str, value: &str) -> bool {
    form.sent.all(name).any(|one| one == value)
}

/// A tick in the shape of a pill.
pub(super) fn pill(form: &Form, name: &str, value: &str, text: &str) -> Markup {
    html! { label { input type="checkbox" name=(name) value=(value) checked[is_ticked(form, name, value)]; (text) } }
}

/// One of a few values. Once it has one, it can be emptied again.
fn segments(form: &Form, name: &str, label: &str, options: &[(&str, String)]) -> Markup {
    let (language, chosen) = (form.language, form.sent.get(name));
    html! {
        fieldset id=(name) {
            legend.label { (language.say(label)) }
            (form.at(name))
            div.segments {
                @for (value, text) in options { label { input type="radio" name=(name) value=(value) checked[chosen == *value]; (text) } }
                @if !chosen.is_empty() { label { input type="radio" name=(name) value=""; (language.say("career-none")) } }
            }
        }
    }
}

/// The jobs that she would take. `main` is her own, where no field above shows it.
pub(super) fn jobs(form: &Form, main: Option<&str>) -> Markup {
    let language = form.language;
    html! {
        fieldset #wanted {
            legend.label { (language.say(if main.is_some() { "wish-work" } else { "wish-other-work" })) }
            (form.at("wanted"))
            (hidden(form, "offer-wanted"))
            div.pills {
                @if let Some(main) = main { b { (main) } }
                @for title in form.sent.all("offer-wanted") { (pill(form, "wanted", title, title)) }
                details open[!form.sent.get("wanted-more").is_empty()] {
                    summary { (language.say("wish-another")) }
                    (labels::picker(form, "wanted-more", "wish-another-title", Wanted::Occupation))
                }
            }
        }
    }
}

/// Place, hours, pay, start and sponsor. `median` is what her hub's jobs in her occupation pay.
pub(super) fn fields(form: &Form, median: Option<&Pay>) -> Markup {
    let (language, sent) = (form.language, &form.sent);
    let hours = Hours::ALL.map(|one| (one.as_str(), language.say(&format!("wish-hours-{one}"))));
    let starts = Start::ALL.map(|one| (one.as_str(), language.say(&format!("wish-start-{one}"))));
    let answers = ["no", "yes"].map(|one| (one, language.say(&format!("wish-{one}"))));
    html! {
        div.duo {
            div { (places::town_field(form, "town", "places-town")) }
            (places::distance_field(form, "travel", "wish-travel"))
            @if !sent.get("asks-town").is_empty() && sent.get("town").is_empty() {
                label.pick { input type="checkbox" name="no-town" value="yes" checked[is_ticked(form, "no-town", "yes")]; (language.say("start-no-town")) }
            }
        }
        (segments(form, "hours", "places-hours", &hours))
        div.duo {
            (pay_fields(form, "wish-pay"))
            @if let Some(pay) = median { p.hint { (language.with("wish-median", [("pay", pay_text(pay, language).into())])) } }
        }
        (segments(form, "start", "wish-start", &starts))
        (segments(form, "sponsor", "wish-sponsor", &answers))
    }
}

/// The rarer wishes.
pub(super) fn further(form: &Form) -> Markup {
    let language = form.language;
    html! {
        fieldset {
            legend.label { (language.say("wish-contracts")) }
            div.pills { @for one in Contract::ALL { (pill(form, "contract", one.as_str(), &language.say(&format!("engagement-{one}")))) } }
        }
        label.pick {
            input type="checkbox" name="would-move" value="yes" checked[is_ticked(form, "would-move", "yes")];
            (language.say("wish-move"))
        }
    }
}

fn options<T: std::fmt::Display>(language: Language, kind: &str, all: &[T]) -> Vec<(String, String)> {
    let named = all.iter().map(|one| (one.to_string(), language.say(&format!("{kind}-{one}"))));
    std::iter::once((String::new(), language.say("career-none"))).chain(named).collect()
}

/// Experience, latest role, education and languages, each with the line of the CV that suggested it.
pub(super) fn career(form: &Form) -> Markup {
    let language = form.language;
    let line = |field: &str| {
        let name = format!("from:{field}");
        html! {
            @if !form.sent.get(&name).is_empty() {
                (hidden(form, &name))
                p.hint { (language.say("wish-from-cv")) " " q { (form.sent.get(&name)) } }
            }
        }
    };
    html! {
        (hidden(form, "suggested"))
        div { (form.field("experience", "wish-experience").options(options(language, "experience", &Experience::ALL))) (line("experience")) }
        div { (form.field("latest-role", "wish-latest-role")) (line("latest-role")) }
        div { (form.field("education", "wish-education").options(options(language, "education", &Education::ALL))) (line("education")) }
        (places::languages_field(form, "languages", "places-languages"))
        @for spoken in spoken(form) {
            @let (name, called) = (format!("fluency:{spoken}"), place::language_name(&spoken, language.is_german()));
            div.field {
                label for=(name) { (language.with("wish-fluency", [("language", called.into())])) }
                select id=(name) name=(name) {
                    @for (value, text) in options(language, "fluency", &Fluency::ALL) {
                        option value=(value) selected[value == form.sent.get(&name)] { (text) }
                    }
                }
            }
        }
    }
}

fn spoken(form: &Form) -> Vec<terms::Language> {
    let mut copy = Form::new(form.language);
    copy.sent.set("languages", form.sent.get("languages"));
    places::read_languages(&mut copy, "languages")
}

fn chosen<T: std::str::FromStr>(form: &mut Form, name: &str) -> Option<T> {
    form.sent.parsed(name).unwrap_or_else(|_| {
        form.fault(name, form.language.say("places-not-offered"));
        None
    })
}

/// An amount and its period, which [`pay`] reads.
pub(crate) fn pay_fields(form: &Form, label: &str) -> Markup {
    let periods = PERIODS.map(|(_, name)| (name.to_owned(), form.language.say(&format!("wish-per-{name}"))));
    html! { (form.field("pay", label)) (form.field("per", "wish-per").options(periods)) }
}

pub(crate) fn pay(form: &mut Form, town: Option<place::Town>) -> Option<PayWish> {
    let typed = Some(form.sent.get("pay")).filter(|typed| !typed.is_empty())?;
    let per =
        PERIODS.into_iter().find(|(_, name)| *name == form.sent.get("per")).map_or(Per::Year, |(per, _)| per);
    let wish = read_pay_wish(typed, per, town);
    if wish.is_none() {
        form.fault("pay", form.language.say("wish-pay-wrong"));
    }
    wish
}

/// What the form says. A value that is not allowed is marked.
pub(super) fn read(form: &mut Form, place: &Place, languages: &[terms::Language]) -> Particulars {
    let sent = &form.sent;
    let typed = sent.get("wanted-more").split([',', ';']).filter_map(publishable);
    let fluency =
        |one: &terms::Language| Some((one.clone(), sent.get(&format!("fluency:{one}")).parse().ok()?));
    let stated = Particulars {
        latest_role: publishable(sent.get("latest-role")).filter(|_| sent.get("words") != "without"),
        wanted_titles: sent.all("wanted").map(str::to_owned).chain(typed).collect(),
        travel_km: place.area().and(place.travel_km),
        would_move: !sent.get("would-move").is_empty(),
        contracts: sent.all("contract").filter_map(|one| one.parse().ok()).collect(),
        needs_sponsor: Some(sent.get("sponsor")).filter(|one| !one.is_empty()).map(|one| one == "yes"),
        fluency: languages.iter().filter_map(fluency).collect(),
        experience: chosen(form, "experience"),
        education: chosen(form, "education"),
        start: chosen(form, "start"),
        pay: pay(form, place.town),
    };
    stated.tidied().unwrap_or_else(|error| {
        let (field, message) = match error {
            ParticularsError::Title(_) => ("wanted", "wish-titles-full"),
            ParticularsError::Pay => ("pay", "wish-pay-wrong"),
            _ => ("", "profile-choose"),
        };
        if !form.has_faults() {
            form.fault(field, form.language.say(message));
        }
        Particulars::default()
    })
}

/// The suggestions that the form showed, each with whether it is left out.
pub(super) fn decided(form: &Form) -> Vec<(String, bool)> {
    let is_kept = |(field, value): (&str, &str)| {
        form.sent.get(field) == value && (field != "latest-role" || form.sent.get("words") != "without")
    };
    form.sent
        .all("suggested")
        .map(|key| (key.to_owned(), !key.split_once(' ').is_some_and(is_kept)))
        .collect()
}
