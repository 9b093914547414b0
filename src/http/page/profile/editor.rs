//! The profile's form, for her wishes in the first steps and for My profile.
//!
//! The form carries its own list of skills: `offer` for each line, with `from:ID`, `level:ID` or the hidden `weight:ID`, and
//! the tick `skill`. So an error returns it as it was sent, and a stale tab removes only what it listed.

use knackmesh_protocol::{
    limits::{CLAIMS_MAX, LANGUAGES_MAX, OCCUPATIONS_MAX, PAGE_FIELDS_MAX},
    place::Within,
    role::Pay,
    skill::{Level, Rating, SkillId},
    summary::Terms,
    terms::WorkMode,
    vocabulary::{licence, namesakes::has_words},
};
use maud::{Markup, html};

use super::{
    form::Form,
    introduction,
    jobs::{self, Saved},
    labels::{self, Labels, Wanted},
    own_words, parts, places,
    sent::Sent,
    site::Site,
    wishes, word_list,
    words::{Language, Translate},
};
use crate::{
    api::{
        Code, Error, ProfileClaim, ProfileOrder,
        place::{GetPlace, Place},
        publication::{GetDeclined, GetIntroduction, GetOwnWords},
        wallet::ListCredentials,
    },
    client::wallet::{
        draft::{ConfirmedProfile, DraftJob, ProfileDraft},
        profile::is_keyword,
        word_list::ALL_WORDS,
    },
    page::revision,
};

/// Lines of one form. Each has up to four fields.
const LINES_MAX: usize = PAGE_FIELDS_MAX / 5;
/// The distances that the form offers.
const DISTANCES: [u32; 6] = [10, 20, 30, 50, 100, 200];

/// Certificates that are searched for a licence before it is offered.
const CERTIFICATES_READ: usize = 20;
/// The fields behind the form's fold that can have a fault, besides those of the career.
const FOLDED: [&str; 10] = [
    "word",
    "add",
    "can",
    "level",
    "languages",
    "region",
    "available",
    "own-words",
    "introduction",
    "career",
];
/// The fields that are merged when another device has saved meanwhile.
pub(super) const MERGED: [&str; 25] = [
    "experience",
    "latest-role",
    "education",
    "wanted",
    "pay",
    "per",
    "start",
    "sponsor",
    "would-move",
    "contract",
    "title",
    "was-title",
    "read-title",
    "weight",
    "level",
    "town",
    "travel",
    "hide-area",
    "hours",
    "languages",
    "region",
    "available",
    "mode",
    "introduction",
    "career",
];

/// The form with the saved profile, and what a draft adds to it.
pub(super) async fn filled(
    site: &Site,
    language: Language,
    draft: Option<&ProfileDraft>,
) -> Result<Form, Error> {
    let wallet = site.client().wallet();
    let (profile, place) =
        (wallet.profile(ProfileOrder::default()).await?, site.client().call(GetPlace).await?);
    let (mut form, empty) = (Form::new(language), ProfileDraft::default());
    let draft = draft.unwrap_or(&empty);
    let (words, declined) =
        (site.client().call(GetOwnWords {}).await?, site.client().call(GetDeclined {}).await?);
    let saved = Saved {
        claims: &profile.claims,
        title: words.titles().first().map(String::as_str),
        declined: &declined,
    };
    let labels = Labels::new(site, language);
    jobs::fill(&mut form, labels, &saved, draft);
    fill_skills(&mut form, labels, &saved, draft);
    offer_licences(site, &mut form, draft).await?;
    if site.client().privacy().is_discreet().await? {
        form.sent.set("discreet", "yes");
    }
    own_words::fill(&mut form, labels, &words, &declined, draft);
    word_list::fill(&mut form, &declined, draft);
    wishes::fill(&mut form, labels, &profile.particulars, &declined, draft);
    introduction::fill(&mut form, &site.client().call(GetIntroduction {}).await?);

    let (terms, sent) = (&profile.terms, &mut form.sent);
    if let Some(town) = draft.town.or(place.town) {
        sent.set("town", places::town_value(language, town));
    }
    let wished = draft.travel_km.and_then(|km| DISTANCES.into_iter().find(|offered| *offered >= km));
    let usual = place.town.is_none().then_some(Within::KM_DEFAULT);
    sent.set("travel", places::distance_value(wished.or(usual).or(place.travel_km)));
    if let Some(hours) = place.hours {
        sent.set("hours", hours.as_str());
    }
    if place.hide_area {
        sent.set("hide-area", "yes");
    }
    let new = draft.languages.iter().filter(|one| !terms.languages.contains(one));
    let spoken: Vec<_> = terms.languages.iter().chain(new).cloned().collect();
    sent.set("languages", places::languages(language, &spoken));
    sent.set(
        "region",
        terms.region.as_ref().map(|region| places::region(language, region)).unwrap_or_default(),
    );
    sent.set("available", terms.available.map(|day| day.to_string()).unwrap_or_default());
    terms.modes.iter().for_each(|mode| sent.push("mode", mode.name()));
    Ok(form)
}

fn fill_skills(form: &mut Form, labels: Labels<'_>, saved: &Saved<'_>, draft: &ProfileDraft) {
    let (main, held, declined) = (ids(form, "was-title").pop(), saved.claims, saved.declined);
    let (title, sent) = (main.as_ref(), &mut form.sent);
    let claims = draft.claims_beside(held.iter().map(|row| (row.skill.clone(), row.rating())));
    let claimed = |id: &SkillId| claims.iter().find(|(known, _)| known == id).map(|(_, rating)| *rating);
    let general = held.iter().find(|row| Some(&row.skill) == title).map(ProfileClaim::rating);
    let general = general.or_else(|| claimed(title?)).unwrap_or_default();
    draft.skills.iter().filter(|one| one.is_guess).for_each(|one| sent.push("guess", one.skill.as_str()));
    fill_rating(sent, "", general);
    let mut saved: Vec<&ProfileClaim> = held.iter().filter(|row| Some(&row.skill) != title).collect();
    saved.sort_by_cached_key(|row| labels.of(&row.skill).to_lowercase());
    // A new main occupation must outrank the saved ones.
    let is_new = title.is_some_and(|id| held.iter().all(|row| row.skill != *id));
    let line =
        |id: &SkillId| draft.skills.iter().find(|one| one.skill == *id).map_or("", |one| one.words.as_str());
    let saved = saved.into_iter().map(|row| match is_new && row.skill.is_occupation() {
        true => (&row.skill, row.rating().behind(general), "", true),
        false => (&row.skill, row.rating(), line(&row.skill), true),
    });
    let proposed = draft.skills.iter().filter(|new| held.iter().all(|row| row.skill != new.skill));
    let proposed = proposed.map(|new| {
        let is_ticked = claimed(&new.skill).is_some() && !declined.has(new.skill.as_str());
        (&new.skill, Rating::from(new.level), new.words.as_str(), is_ticked)
    });
    for (at, (skill, rating, words, is_ticked)) in saved.chain(proposed).enumerate() {
        if at == LINES_MAX {
            sent.set("cut", "yes");
            break;
        }
        sent.push("offer", skill.as_str());
        sent.push(if is_ticked { "skill" } else { "optional" }, skill.as_str());
        fill_rating(sent, &format!(":{skill}"), rating);
        sent.push(&format!("from:{skill}"), words);
    }
}

/// A level is a choice. A weight is hidden, and holds until she chooses a level.
fn fill_rating(sent: &mut Sent, suffix: &str, rating: Rating) {
    for (name, number) in [("level", rating.level()), ("weight", rating.weight())] {
        if let Some(number) = number {
            sent.set(&format!("{name}{suffix}"), number.to_string());
        }
    }
}

/// Where the form has no licence, offers those of the occupation, unless a certificate states them.
async fn offer_licences(site: &Site, form: &mut Form, draft: &ProfileDraft) -> Result<(), Error> {
    let usual = draft.usual_licences();
    if usual.is_empty() || ids(form, "offer").iter().any(licence::is_exact) {
        return Ok(());
    }
    let certificates = site
        .client()
        .call(ListCredentials { names: Vec::new(), skip: 0, most: Some(CERTIFICATES_READ) })
        .await?;
    for id in usual {
        if !certificates.iter().flat_map(|row| &row.skills).any(|row| row.skill == *id) {
            form.sent.push("offer", id.as_str());
            form.sent.push("optional", id.as_str());
        }
    }
    Ok(())
}

/// Sends a field's values back as they are.
pub(super) fn hidden(form: &Form, name: &str) -> Markup {
    html! { @for value in form.sent.all(name) { input type="hidden" name=(name) value=(value); } }
}

/// The form's fields, without its element and its button.
pub(super) struct Fields {
    /// Her job, and what she wishes for.
    pub wishes: Markup,
    /// Career, skills and words, which a CV fills in.
    pub rest: Markup,
    /// Whether one of the latter has a fault.
    pub is_rest_faulty: bool,
}

/// With `is_step`, a job title that raises no question counts among the rest. `list` shows her saved words.
pub(super) fn fields(site: &Site, form: &Form, is_step: bool, median: Option<&Pay>, list: &Markup) -> Fields {
    let (language, sent, labels) = (form.language, &form.sent, Labels::new(site, form.language));
    let (offered, optional) = (ids(form, "offer"), ids(form, "optional"));
    let (licences, others): (Vec<&SkillId>, Vec<&SkillId>) =
        offered.iter().partition(|id| licence::is_exact(id));
    let (more, own): (Vec<&SkillId>, Vec<&SkillId>) =
        others.into_iter().partition(|id| optional.contains(id));
    let is_settled = is_step && jobs::is_settled(form);
    let wishes = html! {
        (revision::hidden(form))
        @if !is_settled { div.flow { (jobs::title(form, labels)) } }
        (wishes::jobs(form, is_settled.then(|| sent.get("title"))))
        @if !licences.is_empty() {
            fieldset #licences {
                legend.label { (language.say("profile-licences")) }
                @for id in &licences {
                    input type="hidden" name="offer" value=(id);
                    @if optional.contains(id) { input type="hidden" name="optional" value=(id); }
                }
                div.pills { @for id in &licences { (wishes::pill(form, "skill", id.as_str(), &labels.of(id))) } }
                @for name in licences.iter().map(|id| format!("from:{id}")).filter(|name| !sent.get(name).is_empty()) {
                    (hidden(form, &name))
                    p.hint { (language.say("wish-from-cv")) " " q { (sent.get(&name)) } }
                }
            }
        }
        (wishes::fields(form, median))
    };
    let levels = (1..=5u8).map(|number| (number.to_string(), language.say(&format!("level-{number}"))));
    let levels = std::iter::once((String::new(), language.say("career-none"))).chain(levels);
    let rest = html! {
        @if is_settled { (jobs::title(form, labels)) }
        (wishes::career(form))
        (jobs::lines(form, labels))
        div.flow #word {
            (form.at("word"))
            (skills(form, labels, "profile-skills", &own))
            (skills(form, labels, "profile-optional", &more))
            @if !sent.get("cut").is_empty() { p.hint { (language.with("profile-cut", [("n", LINES_MAX.into())])) } }
            (labels.pack_hint(&offered))
            (labels::picker(form, "add", "profile-add", Wanted::Either).hint("profile-add-hint"))
        }
        (wishes::further(form))
        (form.field("level", "profile-level").options(levels))
        (details(form))
        (own_words::fields(form, list))
        (introduction::fields(form))
    };
    let is_rest_faulty = FOLDED.iter().chain(&wishes::CAREER).any(|name| form.is_faulty(name))
        || sent.prefixed("job-read:").any(|(at, _)| form.is_faulty(&format!("job-title:{at}")));
    Fields { wishes, rest, is_rest_faulty }
}

fn skills(form: &Form, labels: Labels<'_>, name: &str, skills: &[&SkillId]) -> Markup {
    let language = form.language;
    html! {
        @if !skills.is_empty() {
            fieldset {
                legend.label { (language.say(name)) }
                p.hint { (language.say(&format!("{name}-hint"))) }
                ul.ticks { @for skill in skills { (line(form, labels, skill, name == "profile-optional")) } }
            }
        }
    }
}

fn details(form: &Form) -> Markup {
    let (language, sent) = (form.language, &form.sent);
    let is_open = ["region", "available", "mode"].iter().any(|name| !sent.get(name).is_empty());
    html! {
        div {
            label.pick {
                input type="checkbox" name="hide-area" value="yes" checked[!sent.get("hide-area").is_empty()] aria-describedby="area-hint";
                (language.say("profile-hide-area"))
            }
            p.hint #area-hint { (language.say("profile-area-hint")) }
        }
        details open[is_open] {
            summary { (language.say("profile-more")) }
            div.flow {
                div.pair { (places::country_field(form, "region", "places-country")) (form.field("available", "card-available").kind("date")) }
                fieldset {
                    legend.label { (language.say("card-modes")) }
                    div.pills { @for mode in WorkMode::ALL { (wishes::pill(form, "mode", mode.name(), &language.say(&format!("mode-{}", mode.name())))) } }
                }
            }
        }
    }
}

fn line(form: &Form, labels: Labels<'_>, skill: &SkillId, is_optional: bool) -> Markup {
    let (language, name) = (form.language, labels.of(skill));
    let (words, level) = (form.sent.get(&format!("from:{skill}")), format!("level:{skill}"));
    html! {
        li {
            input type="hidden" name="offer" value=(skill);
            @if is_optional { input type="hidden" name="optional" value=(skill); }
            (hidden(form, &format!("weight:{skill}")))
            div {
                label.pick {
                    input type="checkbox" name="skill" value=(skill) checked[form.sent.all("skill").any(|one| one == skill.as_str())];
                    b { (name) }
                }
                @if form.sent.all("guess").any(|one| one == skill.as_str()) {
                    input type="hidden" name="guess" value=(skill);
                    p.hint { (language.say("profile-guess")) }
                }
                @if !words.is_empty() {
                    input type="hidden" name={ "from:" (skill) } value=(words);
                    p.hint { q { (words) } }
                }
            }
            select name=(level) aria-label=(language.with("profile-level-of", [("skill", name.as_str().into())])) {
                option value="" { (language.say("profile-level-none")) }
                (parts::levels(language, form.sent.get(&level).parse().unwrap_or(0)))
            }
        }
    }
}

pub(super) fn ids(form: &Form, name: &str) -> Vec<SkillId> {
    form.sent.all(name).filter_map(|id| id.parse().ok()).collect()
}

pub(super) fn level(text: &str) -> Option<Level> {
    Level::try_from(text.parse::<u8>().ok()?).ok()
}

/// Saves the form, or marks its faults. With `needs_job` a profile without an occupation is a fault.
pub(super) async fn save(site: &Site, form: &mut Form, needs_job: bool) {
    let language = form.language;
    let mut keywords = Vec::new();
    let jobs = jobs::read(form, Labels::new(site, language));
    let claims = claims(site, form, jobs.occupations, &mut keywords);
    let lacks_job = needs_job && !claims.iter().any(|(id, _)| id.is_occupation());
    if !form.has_faults() && (lacks_job || claims.is_empty() && jobs.title.is_some()) {
        let (field, message) = if jobs.title.is_some() {
            ("filed-other", "profile-filed-needed")
        } else {
            ("title", "profile-empty")
        };
        form.fault(field, language.say(message));
    }
    let (held, declined) =
        match (site.client().call(GetOwnWords {}).await, site.client().call(GetDeclined {}).await) {
            (Ok(held), Ok(declined)) => (held, declined),
            (Err(error), _) | (_, Err(error)) => return form.error("", &error),
        };
    let (mut words, mut list) = own_words::read(form, &held, jobs.title.as_deref(), keywords);
    let mut shown = ids(form, "offer");
    shown.extend(ids(form, "was-title"));
    let (labels, optional) = (Labels::new(site, language), ids(form, "optional"));
    let mut removed = [shown.clone(), jobs::proposed(form)].concat();
    removed.retain(|id| !optional.contains(id) && claims.iter().all(|(kept, _)| kept != id));
    // A keyword goes with the skill or job that it names.
    words.keywords.retain(|keyword| {
        let is_named = |id: &SkillId| has_words(&labels.of(id), keyword);
        let is_typed = form.sent.all("keyword").all(|ticked| ticked != keyword);
        is_typed || !removed.iter().any(is_named) || claims.iter().any(|(id, _)| is_named(id))
    });
    let mut decided = own_words::decided(form, &words);
    let is_taken = word_list::is_taken(form);
    decided.extend(is_taken.map(|is_taken| (ALL_WORDS.to_owned(), !is_taken)));
    let draft = site.profile().draft.clone().unwrap_or_default();
    if is_taken == Some(true) {
        list.proposed = draft.word_list_without(&declined);
    }
    // The words of a skill or a job go with it.
    list.unsay
        .extend(draft.skills.iter().filter(|one| removed.contains(&one.skill)).map(|one| one.name.clone()));
    let is_removed =
        |job: &&DraftJob| job.is_stated && job.occupations.iter().all(|(id, _)| removed.contains(id));
    list.unsay.extend(draft.jobs.iter().skip(1).filter(is_removed).map(|job| job.title.clone()));
    decided.extend(removed.iter().map(|id| (id.to_string(), true)));
    decided.extend(claims.iter().map(|(id, _)| (id.to_string(), false)));
    let place = Place {
        town: places::read_town(form, "town"),
        travel_km: places::read_distance(form, "travel"),
        hours: places::read_hours(form, "hours"),
        hide_area: !form.sent.get("hide-area").is_empty(),
    };
    let (mut terms, introduction) = (terms(form), introduction::read(form));
    let particulars = wishes::read(form, &place, &terms.languages);
    decided.extend(wishes::decided(form));
    if form.has_faults() {
        return;
    }
    let count = claims.len();
    match site.client().wallet().profile(ProfileOrder::default()).await {
        // A date goes before a start in months, so one that was typed earlier gives way to a new choice.
        Ok(saved) if particulars.start.is_some_and(|start| Some(start) != saved.particulars.start) => {
            terms.available.take_if(|day| Some(*day) == saved.terms.available);
        }
        Ok(_) => {}
        Err(error) => return form.error("", &error),
    }
    match site
        .client()
        .wallet()
        .save_profile(ConfirmedProfile {
            claims,
            shown,
            decided,
            terms,
            particulars,
            place,
            words,
            list,
            introduction,
        })
        .await
    {
        Err(error) if error.code == Code::PROFILE_FULL => {
            let values =
                [("n", count.into()), ("most", CLAIMS_MAX.into()), ("titles", OCCUPATIONS_MAX.into())];
            form.fault("word", language.with("profile-too-many", values));
        }
        Err(error) if [Code::OWN_WORD_INVALID, Code::OWN_WORDS_FULL].contains(&error.code) => {
            form.error("own-words", &error)
        }
        Err(error) => form.error("", &error),
        Ok(()) => {}
    }
}

/// Added names that the taxonomy lacks go to `keywords`.
fn claims(
    site: &Site,
    form: &mut Form,
    occupations: Vec<(SkillId, Rating)>,
    keywords: &mut Vec<String>,
) -> Vec<(SkillId, Rating)> {
    let labels = Labels::new(site, form.language);
    let as_keyword = |name: &str| {
        let is_one = is_keyword(name, site.vocabulary());
        keywords.extend(is_one.then(|| name.to_owned()));
        is_one
    };
    let added =
        labels.read_all_but(form, "add", Wanted::Either, as_keyword).into_iter().map(|picked| picked.id);
    let mut wanted: Vec<(SkillId, Rating)> = Vec::new();
    for (id, rating) in occupations {
        if wanted.iter().all(|(known, _)| *known != id) {
            wanted.push((id, rating));
        }
    }
    for id in ids(form, "skill").into_iter().chain(added) {
        if wanted.iter().all(|(known, _)| *known != id) {
            let own = if licence::is_exact(&id) {
                Level::MIN.into()
            } else {
                Rating::new(
                    level(form.sent.get(&format!("level:{id}"))),
                    level(form.sent.get(&format!("weight:{id}"))),
                )
            };
            wanted.push((id, own));
        }
    }
    wanted
}

fn terms(form: &mut Form) -> Terms {
    let language = form.language;
    let languages = places::read_languages(form, "languages");
    if languages.len() > LANGUAGES_MAX && !form.is_faulty("languages") {
        form.fault("languages", language.with("profile-languages-most", [("n", LANGUAGES_MAX.into())]));
    }
    let available = form.sent.parsed("available").unwrap_or_else(|_| {
        form.fault("available", language.say("profile-date"));
        None
    });
    let modes: Result<Vec<WorkMode>, _> =
        form.sent.all("mode").filter(|mode| !mode.is_empty()).map(str::parse).collect();
    let modes = modes.unwrap_or_else(|_| {
        form.fault("", language.say("profile-choose"));
        Vec::new()
    });
    Terms { languages, region: places::read_country(form, "region"), modes, available }
}
