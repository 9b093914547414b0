//! A member's and an employer's association: its decisions, following its directory, reports, and confirming a licence.

use knackmesh_protocol::{
    hub::cases::{Decision, Ground},
    skill::SkillId,
    vocabulary::licence,
};
use maud::{Markup, html};

use super::{
    access::Access,
    dates,
    form::Form,
    profile::card,
    question::Question,
    sent::Sent,
    shown::Shown,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Error, hub::ListAssociations, inquiry::BlockSearcher, jobs::ListHoldings, wallet::ListHeldBadges},
    client::{
        association::{Association, CheckState, Choice, Complaint, OwnCheck},
        console::decision_text,
        partial::Partial,
    },
};

const PLACE: &str = "/association";

screens! { v:
    get "/association" Staff => show(&v.site, v.language).await,
    post "/association" Staff [Ending] => change(&v.site, v.language, &v.sent).await,
    get "/report" Staff => begin_report(&v.site, Form::of(v.language, v.sent)).await,
    post "/report" Staff [Ending, Independent] => report(&v.site, Form::of(v.language, v.sent)).await,
    get "/licence" Local => licence(&v.site, Form::of(v.language, v.sent)).await,
    post "/licence" Local => ask_for_check(&v.site, Form::of(v.language, v.sent)).await,
}

fn sentences(language: Language, known: &Association, decision: &Decision) -> Markup {
    html! { @for line in decision_text(language, decision, (&known.name, &known.contact)) { p { (line) } } }
}

fn shown_choice(language: Language, known: &Association) -> Shown {
    let now =
        if known.choice == Choice::Follows { "association-now-followed" } else { "association-now-stopped" };
    Shown::new().fact("choice", &known.choice, language.with(now, [("hub", known.name.as_str().into())]))
}

fn shown_hearing(language: Language, hears_anybody: bool) -> Shown {
    let now =
        language.say(if hears_anybody { "association-hears-anybody" } else { "association-hears-confirmed" });
    Shown::new().fact("hearing", &hears_anybody, format!("{}: {now}", language.say("association-others")))
}

fn button((action, hub): (&str, &str), shown: Shown, back: &str, text: &str, is_main: bool) -> Markup {
    html! {
        form method="post" action=(PLACE) {
            (shown)
            input type="hidden" name="hub" value=(hub);
            input type="hidden" name="back" value=(back);
            button.slim.main-action[is_main] name="do" value=(action) { (text) }
        }
    }
}

/// Why the owner cannot be found, if her first hub has removed her.
pub(super) async fn removal(site: &Site, language: Language) -> Result<Option<Markup>, Error> {
    let hubs = site.client().publication().hubs().await?;
    let Some(first) = hubs.first().filter(|first| first.is_removed()) else { return Ok(None) };
    let known =
        site.client().call(ListAssociations {}).await?.0.into_iter().find(|(hub, _)| *hub == first.hub.node);
    Ok(known.and_then(|(_, known)| Some(sentences(language, &known, known.removal()?))))
}

/// Unread decisions, and the one question to those who joined before there were directories.
pub(super) async fn banner(site: &Site, language: Language, here: &str) -> Markup {
    let all = site
        .client()
        .call(ListAssociations {})
        .await
        .or_log("associations")
        .map(|(all, _)| all)
        .unwrap_or_default();
    let school_request = match !crate::system::is_browser() && here.starts_with("/certificates") {
        true => {
            site.client().workspace().school_request().await.or_log("a school's request").unwrap_or_default()
        }
        false => None,
    };
    html! {
        @if let Some(has_asked) = school_request {
            section.note.care aria-label=(language.say("association-employer-only")) {
                p { (language.say("association-employer-only")) }
                @if has_asked { p { (language.say("association-school-asked")) } }
                @else { (button(("school", ""), Shown::new(), here, &language.say("association-school-ask"), false)) }
            }
        }
        @for (hub, known) in all.iter().filter(|_| site.allows(Access::Staff)) {
            @let unread: Vec<&Decision> = known.unread().collect();
            @if let Some(last) = unread.last() {
                section.note.care[last.outcome.is_adverse()] aria-label=(language.with("association-news", [("hub", known.name.as_str().into())])) {
                    (sentences(language, known, last))
                    @if unread.len() > 1 { p { a href=(PLACE) { (language.with("association-more", [("n", (unread.len() - 1).into())])) } } }
                    (button(("read", &last.at.unix_ms().to_string()), Shown::new(), here, &language.say("association-read"), false))
                }
            } @else if known.choice == Choice::Unasked && known.confirmed > 0 && site.allows(Access::Recruiter) {
                section.note aria-label=(known.name) {
                    p { (language.with("association-ask", [("hub", known.name.as_str().into())])) }
                    div.actions {
                        (button(("follow", &hub.to_string()), shown_choice(language, known), here, &language.say("association-follow"), true))
                        (button(("stop", &hub.to_string()), shown_choice(language, known), here, &language.say("association-not-now"), false))
                    }
                }
            }
        }
    }
}

async fn show(site: &Site, language: Language) -> Outcome {
    site.client().associations().refresh().await;
    let ((all, hears_anybody), title) =
        (site.client().call(ListAssociations {}).await?, language.say("association"));
    let (is_member, may_choose) = (site.client().hub().is_member().await?, site.allows(Access::Recruiter));
    let body = html! {
        div.head { h1 { (title) } @if all.is_empty() { p { (language.say("error-association-none")) } } }
        @for (hub, known) in &all {
            @let (name, hub) = (|| [("hub", known.name.as_str().into())], hub.to_string());
            section.panel.narrow {
                h2 { (known.name) }
                @if known.choice == Choice::Follows {
                    p { (language.with("association-follows", name())) }
                    @if may_choose { (button(("stop", &hub), shown_choice(language, known), PLACE, &language.say("association-stop"), false)) }
                } @else if !may_choose {
                    p { (language.with("association-now-stopped", name())) }
                } @else {
                    p { (language.with("association-ask", name())) }
                    (button(("follow", &hub), shown_choice(language, known), PLACE, &language.say("association-follow"), true))
                }
                @for decision in known.decisions.iter().rev() {
                    div.note { p.small.soft { (dates::day(language, decision.at)) } (sentences(language, known, decision)) }
                }
            }
        }
        @if is_member && all.iter().any(|(_, known)| known.choice == Choice::Follows) {
            section.panel.narrow {
                h2 { (language.say("association-others")) }
                @let (action, now) = if hears_anybody { ("confirmed", "anybody") } else { ("anybody", "confirmed") };
                p { (language.say(&format!("association-hears-{now}"))) }
                (button((action, ""), shown_hearing(language, hears_anybody), PLACE, &language.say(&format!("association-hear-{action}")), false))
            }
        }
    };
    Screen::of(title, "/settings", body)
}

async fn change(site: &Site, language: Language, sent: &Sent) -> Outcome {
    let (associations, (all, hears_anybody)) =
        (site.client().associations(), site.client().call(ListAssociations {}).await?);
    match sent.get("do") {
        "read" => {
            Shown::new().check(sent, language)?;
            let until =
                knackmesh_protocol::time::Timestamp::from_unix_ms(sent.get("hub").parse().unwrap_or(0));
            associations.mark_read(until).await?
        }
        "school" => {
            Shown::new().check(sent, language)?;
            site.require(Access::Issuer)?;
            site.client().workspace().request_school_listing().await?
        }
        action @ ("anybody" | "confirmed") => {
            shown_hearing(language, hears_anybody).check(sent, language)?;
            associations.hear_anybody(action == "anybody").await?
        }
        action @ ("follow" | "stop") => {
            let hub = sent.parsed("hub")?;
            let Some((hub, known)) = all.iter().find(|(one, _)| Some(one) == hub.as_ref()) else {
                return Ok(Answer::Nothing);
            };
            shown_choice(language, known).check(sent, language)?;
            if action == "stop" && known.choice == Choice::Follows {
                let said = |name: &str| language.with(name, [("hub", known.name.as_str().into())]);
                let (title, result) = (said("association-stop-sure"), said("association-stop-result"));
                let question = Question::new(title, result, language.say("association-stop"));
                if let Some(asked) = question.back(PLACE).ask(language, sent, "/settings") {
                    return asked;
                }
            }
            associations.follow(hub, action == "follow").await?;
        }
        _ => return Ok(Answer::Nothing),
    }
    Ok(Answer::Go(sent.local_path("back").unwrap_or(PLACE).to_owned()))
}

/// The link that reports a `job`, a `request` or a `profile`.
pub(super) fn report_link(language: Language, kind: &str, which: impl std::fmt::Display) -> Markup {
    html! { p.small { a href={ "/report?" (kind) "=" (which) } { (language.say(&format!("report-{kind}"))) } } }
}

/// What is reported, and the list that it is in.
fn complaint(sent: &Sent) -> Option<(Complaint, &'static str, &'static str)> {
    let job = sent.get("job").parse().ok().map(|key| (Complaint::Posting(key), "job", "/jobs"));
    let request =
        sent.get("request").parse().ok().map(|number| (Complaint::Inquiry(number), "request", "/inbox"));
    job.or(request).or(sent
        .get("profile")
        .parse()
        .ok()
        .map(|view| (Complaint::Profile(view), "profile", "/hire")))
}

async fn begin_report(site: &Site, form: Form) -> Outcome {
    let Some((_, kind, place)) = complaint(&form.sent) else { return Ok(Answer::Nothing) };
    let (language, known) =
        (form.language, site.client().call(ListAssociations {}).await?.0.into_iter().next());
    let Some((_, known)) = known else {
        return Screen::of(
            language.say("report"),
            place,
            html! { div.head { h1 { (language.say("report")) } p { (language.say("error-association-none")) } } },
        );
    };
    let hub = || [("hub", known.name.as_str().into())];
    let title = language.with("report-to", hub());
    let body = html! {
        div.head { h1 { (title) } }
        (form.summary())
        form.flow.narrow method="post" action="/report" {
            input type="hidden" name=(kind) value=(form.sent.get(kind));
            fieldset #ground {
                legend { (language.say("report-why")) }
                @for (_, name) in Ground::ALL {
                    label.option { input type="radio" name="ground" value=(name) required checked[form.sent.get("ground") == *name]; span { (language.say(&format!("ground-{name}"))) } }
                }
            }
            section.shown { h2 { (language.with("report-sees", hub())) } div.flow { p { (language.say(&format!("report-sees-{kind}"))) } (form.field("note", "report-note").lines(3)) } }
            label.option { input type="checkbox" name="pass_on" value="yes" checked[!form.sent.get("pass_on").is_empty()]; span { b { (language.say("report-pass-on")) } small { (language.say("report-pass-on-hint")) } } }
            @if kind == "request" {
                label.option { input type="checkbox" name="block" value="yes" checked[!form.has_faults() || !form.sent.get("block").is_empty()]; span { b { (language.say("report-block")) } small { (language.say("report-block-hint")) } } }
            }
            button.main-action { (language.say("report-send")) }
        }
    };
    Screen::with_form(title, place, &form, body)
}

async fn report(site: &Site, mut form: Form) -> Outcome {
    let (Some((about, _, place)), Some(ground)) =
        (complaint(&form.sent), Ground::named(form.sent.get("ground")))
    else {
        form.fault("ground", form.language.say("form-required"));
        return begin_report(site, form).await;
    };
    let passes_on = !form.sent.get("pass_on").is_empty();
    let (hub, is_shared) =
        match site.client().associations().report_with(about, ground, form.sent.get("note"), passes_on).await
        {
            Ok(reported) => reported,
            Err(error) => {
                form.error("", &error);
                return begin_report(site, form).await;
            }
        };
    let (language, is_blocked) = (form.language, !form.sent.get("block").is_empty() && place == "/inbox");
    if is_blocked {
        site.client().call(BlockSearcher { who: form.sent.get("request").to_owned(), blocked: true }).await?;
    }
    let title = language.say(if is_blocked { "report-done-blocked" } else { "report-done" });
    let body = html! {
        div.head { h1 { (title) } p { (language.with("report-next", [("hub", hub.into())])) } }
        @if passes_on && !is_shared { p { (language.say("report-not-passed-on")) } }
        p { a.button.main-action href=(place) { (language.say("report-back")) } }
    };
    Screen::of(title, place, body)
}

/// A choice among the owner's `own` titles and the known licences.
fn choice_of_licences(form: &Form, own: Vec<(String, String)>) -> Markup {
    let mut all: Vec<(String, String)> =
        licence::all().iter().map(|one| (one.id.to_string(), one.label.clone())).collect();
    all.sort_by(|a, b| a.1.cmp(&b.1));
    html! { (form.field("licence", "licence-which").options([(String::new(), form.language.say("licence-choose"))].into_iter().chain(own).chain(all))) }
}

pub(super) fn read_licence(form: &mut Form) -> Option<SkillId> {
    form.required("licence").parse().ok()
}

/// The link to confirm a licence, if the owner's association does that.
pub(super) async fn licence_link(site: &Site, language: Language) -> Result<Markup, Error> {
    let office = site.client().associations().office().await?;
    Ok(
        html! { @if let Some(hub) = office { a href="/licence" { (language.with("licence-ask", [("hub", hub.into())])) } } },
    )
}

pub(super) fn licence_name(site: &Site, language: Language, id: &SkillId) -> String {
    card::name(site, language, id, licence::credential_name(id).unwrap_or_else(|| id.to_string()))
}

fn shown_checks(site: &Site, language: Language, checks: &[(OwnCheck, CheckState)]) -> Shown {
    checks.iter().fold(Shown::new(), |shown, (check, state)| {
        let now = if *state == CheckState::Waiting { "licence-now-waiting" } else { "licence-now-closed" };
        let name = licence_name(site, language, &check.licence);
        shown.fact(check.id, state, language.with(now, [("licence", name.into())]))
    })
}

async fn licence(site: &Site, mut form: Form) -> Outcome {
    let (language, associations) = (form.language, site.client().associations());
    let Some(name) = associations.office().await? else { return Ok(Answer::Go("/profile".to_owned())) };
    if form.sent.get("licence").is_empty() {
        let (holdings, _) = site.client().call(ListHoldings {}).await?;
        form.sent.set(
            "licence",
            holdings
                .iter()
                .find(|one| licence::get(&one.skill).is_some())
                .map(|one| one.skill.to_string())
                .unwrap_or_default(),
        );
    }
    let badges = site.client().call(ListHeldBadges {}).await?;
    let (checks, hub) = (associations.checks().await?, || [("hub", name.as_str().into())]);
    let (is_waiting, title) =
        (checks.iter().any(|(_, state)| *state == CheckState::Waiting), language.say("licence-confirm"));
    let asked = checks
        .iter()
        .filter_map(|(check, _)| Some((check.licence.clone(), licence::credential_name(&check.licence)?)));
    let held = badges
        .into_iter()
        .map(|one| (one.claim, one.title))
        .filter(|(id, _)| licence::is_named_credential(id));
    let own: std::collections::BTreeMap<_, _> =
        asked.chain(held).map(|(id, title)| (id.to_string(), title)).collect();
    let shown = shown_checks(site, language, &checks);
    let asking = html! {
        form.flow.narrow method="post" action="/licence" enctype="multipart/form-data" {
            (shown)
            (choice_of_licences(&form, own.into_iter().collect()))
            section.shown {
                h2 { (language.with("report-sees", hub())) }
                div.flow {
                    (form.field("name", "licence-name").complete("name").required())
                    (form.field("number", "licence-number"))
                    (form.field("file", "licence-file").kind("file").hint("licence-file-hint"))
                }
            }
            p.small { (language.with("licence-terms", hub())) }
            button.main-action { (language.with("licence-send", hub())) }
        }
    };
    let body = html! {
        div.head { h1 { (title) } p { (language.say("licence-what")) } }
        (form.summary())
        @for (check, state) in &checks {
            section.panel.narrow {
                h2 { (licence_name(site, language, &check.licence)) }
                @match state {
                    CheckState::Waiting => {
                        p { (language.with("licence-waiting", hub())) }
                        form method="post" action="/licence" { (shown) button.slim name="withdraw" value=(check.id) { (language.say("licence-withdraw")) } }
                    }
                    CheckState::Confirmed => { p { (language.with("decision-licence_confirmed", hub())) " " a href="/others-see" { (language.say("licence-publish")) } } }
                    CheckState::Declined(reason) => { p { (language.with("decision-licence_declined", hub())) } p { (language.with("decision-reason", [("reason", reason.into())])) } }
                    CheckState::Lapsed => { p { (language.with("licence-lapsed", hub())) } }
                }
            }
        }
        @if is_waiting && !form.has_faults() { details { summary { (language.say("licence-another")) } (asking) } } @else { (asking) }
    };
    Screen::with_form(title, "/profile", &form, body)
}

async fn ask_for_check(site: &Site, mut form: Form) -> Outcome {
    let (associations, language) = (site.client().associations(), form.language);
    form.check(&shown_checks(site, language, &associations.checks().await?));
    if form.has_faults() {
        return licence(site, form).await;
    }
    let done = match (
        form.sent.parsed("withdraw")?,
        form.sent.get("withdraw").is_empty().then(|| read_licence(&mut form)).flatten(),
    ) {
        (Some(id), _) => {
            let [title, result, button] =
                ["licence-withdraw-ask", "licence-withdraw-why", "licence-withdraw"]
                    .map(|id| language.say(id));
            if let Some(asked) =
                Question::new(title, result, button).back("/licence").ask(language, &form.sent, "/profile")
            {
                return asked;
            }
            associations.withdraw_check(id).await
        }
        (None, Some(which)) => {
            let file = form.sent.files.first().map_or(&[][..], |file| &file.bytes);
            associations
                .ask_for_check(which, (form.sent.get("name"), form.sent.get("number")), file)
                .await
                .map(drop)
        }
        (None, None) => return licence(site, form).await,
    };
    match done {
        Ok(()) => Ok(Answer::Go("/licence".to_owned())),
        Err(error) => {
            form.error("", &error);
            licence(site, form).await
        }
    }
}
