//! The employee's screens: who asks and what is counted, and her consents under Privacy.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    growth::has_levels,
    limits::STAFF_CONSENTS_MIN,
    skill::{Level, SkillId},
    staff_map::{Invitation, Receipt},
    vocabulary::licence,
    workforce::Claim,
};
use maud::{Markup, html};

use crate::{
    api::{
        Error,
        staff_map::{CONSENT_PATH, Countable, Participation, Selection},
        workforce::{EndStaffConsent, GiveStaffConsent, HasStaffConsents, ListStaffConsents},
    },
    client::lifetimes::last_day,
    page::{
        form::Form,
        inquiry::names::badge,
        labels::{Labels, Wanted, picker},
        parts::{self, Names},
        sent::Sent,
        shown::Shown,
        site::{Answer, Outcome, Screen, Site},
    },
    words::{Language, Translate},
};

const PLACE: &str = "/seen-by";

/// The form of a link. Without one, her consents and a field for a link.
pub(super) async fn show(site: &Site, mut form: Form) -> Outcome {
    let (language, all) = (form.language, site.client().call(ListStaffConsents {}).await?);
    if let Some((invitation, _)) = Invitation::read(form.sent.get("link")) {
        let earlier = all.into_iter().find(|one| one.employer == invitation.key);
        let is_first = !earlier.as_ref().is_some_and(Participation::is_active);
        return ask(site, form, &invitation, &earlier.map(|one| one.selection).unwrap_or_default(), is_first)
            .await;
    } else if !form.sent.get("link").is_empty() {
        form.fault("link", language.say("counted-link-broken"));
    }
    let title = language.say("counted-title");
    let body = html! {
        div.head { h1 { (title) } }
        (form.summary())
        (list(site, language, &all))
        details open[all.is_empty() || form.has_faults()] {
            summary { (language.say("counted-paste")) }
            form.flow action=(CONSENT_PATH) {
                (form.field("link", "counted-link").secret().required())
                button { (language.say("counted-open")) }
            }
        }
    };
    Screen::with_form(title, PLACE, &form, body)
}

/// Adds what she has typed. She consents only to a list that she has seen, so that shows the form again.
pub(super) async fn give(site: &Site, mut form: Form) -> Outcome {
    let Some((invitation, code)) = Invitation::read(form.sent.get("link")) else {
        return show(site, form).await;
    };
    let level = |text: &str| text.parse::<u8>().ok().and_then(|number| Level::try_from(number).ok());
    let ticked = form.sent.all("skill").filter_map(|value| value.split_once(' '));
    let mut stated: BTreeMap<SkillId, Level> =
        ticked.filter_map(|(number, id)| id.parse().ok().zip(level(number))).collect();
    let is_adding = ["add", "paper", "adding"].iter().any(|name| !form.sent.get(name).is_empty());
    if let Some(picked) = Labels::new(site, form.language).read(&mut form, "add", Wanted::Either) {
        let chosen = level(form.sent.get("level")).filter(|_| has_levels(&picked.id));
        stated.insert(picked.id, chosen.unwrap_or(Level::MIN));
        form.sent.remove("add");
    }
    stated.extend(licence::credential_id(form.sent.get("paper")).map(|id| (id, Level::MIN)));
    form.sent.remove("paper");
    let answer = |key: &str| (key.to_owned(), form.sent.all("certificate").any(|one| one == key));
    let selection = Selection {
        stated: stated.into_iter().map(|(skill, level)| Claim { skill, level }).collect(),
        certificates: form.sent.all("listed").map(answer).collect(),
        left_out: BTreeSet::new(),
    };
    form.check(&shown(site, form.language, &invitation).await?);
    if is_adding || form.is_faulty("") {
        form.sent.set("adding", "yes");
    } else {
        match site.client().call(GiveStaffConsent { code: code.clone(), selection: selection.clone() }).await
        {
            Ok(_) => return Ok(Answer::Go(CONSENT_PATH.to_owned())),
            Err(error) => form.error("", &error),
        }
    }
    ask(site, form, &invitation, &selection, false).await
}

/// Her present consent, which a new list replaces.
async fn shown(site: &Site, language: Language, invitation: &Invitation) -> Result<Shown, Error> {
    let all = site.client().call(ListStaffConsents {}).await?;
    Ok(all.iter().filter(|one| one.employer == invitation.key).fold(Shown::new(), |shown, one| {
        let now = language.say(if one.is_ended { "counted-now-ended" } else { "counted-now-changed" });
        shown.fact("consent", &(&one.selection, one.is_ended), now)
    }))
}

pub(super) async fn end(site: &Site, sent: &Sent) -> Outcome {
    let Some(employer) = sent.parsed("employer")? else { return Ok(Answer::Nothing) };
    site.client().call(EndStaffConsent { employer: Some(employer) }).await?;
    Ok(Answer::Go(CONSENT_PATH.to_owned()))
}

/// For Privacy. It is empty if she has no consent.
pub(in crate::page) async fn section(site: &Site, language: Language) -> Result<Markup, Error> {
    if !site.client().call(HasStaffConsents {}).await? {
        return Ok(Markup::default());
    }
    Ok(list(site, language, &site.client().call(ListStaffConsents {}).await?))
}

/// For Home: the questions about later certificates.
pub(in crate::page) async fn questions(site: &Site, language: Language) -> Result<Markup, Error> {
    if !site.client().call(HasStaffConsents {}).await? {
        return Ok(Markup::default());
    }
    let all = site.client().call(ListStaffConsents {}).await?;
    Ok(html! { @for one in &all { (question(language, one)) } })
}

fn question(language: Language, one: &Participation) -> Markup {
    let titles = Vec::from_iter(one.unanswered.iter().map(String::as_str)).join(", ");
    html! {
        @if one.is_active() && !titles.is_empty() {
            div.note {
                p { (language.with("counted-later", [("who", one.name.as_str().into()), ("titles", titles.as_str().into())])) }
                p { a href={ (CONSENT_PATH) "?link=" (one.code) } { (language.say("counted-later-choose")) } }
            }
        }
    }
}

/// Only in a first consent are certificates ticked that she has not been asked about.
async fn ask(
    site: &Site,
    form: Form,
    invitation: &Invitation,
    selection: &Selection,
    is_first: bool,
) -> Outcome {
    let (language, did) = (form.language, invitation.key.did());
    let countable = site.client().workforce().countable(form.sent.get("link")).await?;
    site.client().associations().look_up(vec![did.clone()]).await;
    let party = Names::read(site).await?.party(did.as_str(), Some(&invitation.name));
    let title = language.with("counted-ask", [("who", party.name.clone().unwrap_or_default().into())]);
    let levels = (1..=5_u8).map(|number| (number.to_string(), language.say(&format!("level-{number}"))));
    let shown = shown(site, language, invitation).await?;
    let body = html! {
        div.head { h1 { (title) } p { (badge(language, &party, did.as_str())) } p { (language.say("counted-why")) } }
        @if form.sent.all("adding").next().is_some() { p.note.care role="status" { (language.say("counted-unsent")) } }
        (form.summary())
        form.flow method="post" action=(CONSENT_PATH) {
            input type="hidden" name="link" value=(form.sent.get("link"));
            (shown)
            section.panel.flow {
                h2 { (language.say("counted-what")) }
                (choices(site, language, &countable, selection, is_first))
                (picker(&form, "add", "counted-add-skill", Wanted::Either))
                (form.field("level", "counted-level").options(levels))
                (form.field("paper", "counted-add-paper"))
                button name="adding" value="yes" { (language.say("counted-add")) }
            }
            section.panel.flow {
                h2 { (language.say("counted-sees")) }
                p { (language.with("counted-sees-counts", [("n", STAFF_CONSENTS_MIN.into())])) }
                p { (language.say("counted-sees-guess")) }
                p { (language.say("counted-sees-later")) }
                @if let Some(host) = &invitation.host { p.hint { (language.with("counted-host", [("host", host.as_str().into())])) } }
            }
            p.actions { button.main-action { (language.say("counted-agree")) } a href=(PLACE) { (language.say("not-now")) } }
        }
    };
    Screen::with_form(title, PLACE, &form, body)
}

fn choices(
    site: &Site,
    language: Language,
    countable: &Countable,
    selection: &Selection,
    is_first: bool,
) -> Markup {
    let labels = Labels::new(site, language);
    let is_new = |one: &&Claim| selection.stated.iter().all(|chosen| chosen.skill != one.skill);
    let suggested = Vec::from_iter(countable.suggested.iter().filter(is_new));
    let skill = |one: &Claim, is_ticked: bool| {
        html! {
            label.choice {
                input type="checkbox" name="skill" value={ (one.level.get()) " " (one.skill.as_str()) } checked[is_ticked];
                span { (labels.of(&one.skill)) @if has_levels(&one.skill) { " " span.soft { (parts::level(language, one.level)) } } }
            }
        }
    };
    html! {
        @if countable.certificates.is_empty() && selection.stated.is_empty() { p { (language.say("counted-nothing")) } }
        @for one in &countable.certificates {
            @let skills = one.claims.iter().filter(|claim| !licence::is_named_credential(&claim.skill));
            @let skills = BTreeSet::from_iter(skills.map(|claim| labels.of(&claim.skill)));
            input type="hidden" name="listed" value=(one.key());
            label.choice {
                input type="checkbox" name="certificate" value=(one.key()) checked[selection.answer(one).unwrap_or(is_first)];
                span { b { (one.title) } " " span.soft { (Vec::from_iter(skills).join(", ")) } }
            }
        }
        @for one in &selection.stated { (skill(one, true)) }
        @if !suggested.is_empty() {
            details {
                summary { (language.say("counted-profile")) }
                p.hint { (language.say("counted-profile-why")) }
                @for one in suggested { (skill(one, false)) }
            }
        }
    }
}

#[inline(never)]
fn list(site: &Site, language: Language, all: &[Participation]) -> Markup {
    let labels = Labels::new(site, language);
    let state = |one: &Participation| match (one.is_ended, one.receipt) {
        (false, Some(Receipt::Recorded)) => "counted-recorded",
        (false, Some(Receipt::Refused)) => "counted-refused",
        (false, _) => "counted-waiting",
        (true, Some(Receipt::Recorded)) => "counted-ended",
        (true, _) => "counted-ending",
    };
    html! {
        @for one in all {
            section.panel.flow {
                h2 { (language.with("counted-at", [("who", one.name.as_str().into())])) }
                p role="status" { (language.with(state(one), [("day", last_day(language, one.until).into())])) }
                @if one.is_active() && !one.counted.is_empty() { ul.skills { @for name in &one.counted { li { (labels.named(name)) } } } }
                (question(language, one))
                @if !one.is_ended {
                    form.actions method="post" action="/staff-consent/end" {
                        @if one.is_active() { a.button href={ (CONSENT_PATH) "?link=" (one.code) } { (language.say("counted-change")) } }
                        button name="employer" value=(one.employer.to_string()) { (language.say("counted-end")) }
                    }
                }
            }
        }
    }
}
