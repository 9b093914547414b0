//! An employer's draft of a job: read from an advert, corrected, posted. The draft travels in its form.

use std::sync::OnceLock;

use knackmesh_protocol::{
    notice::Announced,
    role::excluding,
    skill::{Level, Tier},
    summary::Terms,
    terms::WorkMode,
    text::shown,
};
use maud::{Markup, html};

use super::{
    announcing::{self, PLACE, damaged},
    facts,
    form::Form,
    growing, hosting,
    labels::{self, Labels, Wanted},
    parts, places,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Code, Error},
    client::jobs::{Advert, AdvertAnswer, AdvertQuestion, NeedLine, Noted, PostingOptions, RoleFile},
};

/// The first draft: of a file rather than of a text, and of a text rather than of an occupation.
pub(super) async fn draft(site: &Site, language: Language, sent: Sent) -> Outcome {
    let (form, read) = site
        .work(move |site| {
            let mut form = Form::of(language, sent);
            let read = read(site, &mut form);
            (form, read)
        })
        .await?;
    match read {
        Some((noted, options, questions)) => show(
            site,
            &filled(language, &noted.role, &options),
            &noted.role,
            &html! { (growing::notes(language, &noted.notes)) (doubts(Labels::new(site, language), language, &questions)) },
            hosting::has_hub(site).await?,
        ),
        None => announcing::show(site, &form, &Markup::default()).await,
    }
}

fn read(site: &Site, form: &mut Form) -> Option<(Noted, PostingOptions, Vec<AdvertQuestion>)> {
    let (jobs, vocabulary) = (site.client().jobs(), site.vocabulary());
    if let Some((field, input)) = growing::adverts(&form.sent).pop() {
        let questions = OnceLock::new();
        let typed = Labels::new(site, form.language).resolve(form.sent.get("role"), Wanted::Occupation).ok();
        let review = |advert: &mut Advert| {
            if let Some(picked) = typed.as_ref().filter(|_| advert.occupation.is_none()) {
                advert.answer(AdvertAnswer::Occupation(picked.id.clone()));
            }
            let is_worded = advert.pay_wording.is_some();
            advert.questions.retain(|one| !is_worded || !one.doubt.is_about_pay());
            questions.get_or_init(|| advert.questions.clone());
            Ok(())
        };
        let read = input.and_then(|input| jobs.draft_posting(&input, vocabulary, &review));
        let (noted, options) = growing::checked(form, field, read)?;
        return Some((noted, options, questions.into_inner().unwrap_or_default()));
    }
    if form.sent.get("role").is_empty() {
        form.fault("text", form.language.say("grow-no-job"));
    }
    let picked = Labels::new(site, form.language).read(form, "role", Wanted::Occupation)?;
    Some((
        growing::checked(form, "role", jobs.role_for(&picked.label, vocabulary))?,
        PostingOptions::default(),
        Vec::new(),
    ))
}

/// What the advert leaves in doubt. The fields for it are empty.
fn doubts(labels: Labels<'_>, language: Language, questions: &[AdvertQuestion]) -> Markup {
    html! {
        @for question in questions {
            @let answers: Vec<String> = question.answers.iter().map(|one| facts::answer_text(one, labels, language)).collect();
            p.note.care {
                strong { (language.say(&format!("doubt-{}", question.doubt.as_str()))) }
                @if !answers.is_empty() { (answers.join(" / ")) ". " }
                (language.say("doubt-enter"))
            }
        }
    }
}

fn filled(language: Language, role: &RoleFile, options: &PostingOptions) -> Form {
    let (mut form, terms) = (Form::new(language), &role.terms);
    let region = terms.region.as_ref().filter(|_| options.town.is_none());
    let values = [
        ("title", Some(role.title.clone())),
        ("town", options.town.map(|town| places::town_value(language, town))),
        ("hours", options.hours.map(|hours| hours.to_string())),
        ("pay", facts::stated_pay(role.pay.as_ref(), options.pay_wording.as_deref(), language)),
        ("pay-wording", options.pay_wording.clone()),
        ("wordings", serde_json::to_string(&options.wordings).ok()),
        ("closes", Some(options.closes.unwrap_or_else(PostingOptions::usual_closing_date).to_string())),
        ("period", Some(PostingOptions::KEEP_DAYS.to_string())),
        ("region", region.map(|region| places::region(language, region))),
        ("languages", Some(places::languages(language, &terms.languages))),
        ("available", terms.available.map(|day| day.to_string())),
        ("apply", role.apply.clone()),
        ("text", Some(options.text.clone())),
    ];
    for (field, value) in values {
        form.sent.set(field, value.unwrap_or_default());
    }
    terms.modes.iter().for_each(|mode| form.sent.push("mode", mode.name()));
    form
}

/// Takes what was changed, and posts the job if that was asked for.
pub(super) async fn change(site: &Site, language: Language, sent: Sent) -> Outcome {
    let mut role: RoleFile = serde_json::from_str(sent.get("draft")).map_err(|_| damaged())?;
    // Nothing is posted before its employer has read the warning, and which skill a typed name means.
    let is_warned = excluding(sent.get("title")).is_none() || role.title == sent.get("title");
    let is_final = sent.get("what") == "announce" && is_warned && sent.get("skill").is_empty();
    let mut form = Form::of(language, sent);
    let (text, board) = (form.sent.get("text").to_owned(), Some(hosting::wants_board(&form)));
    let keep_days = form.sent.parsed("period")?;
    let wordings = serde_json::from_str(form.sent.get("wordings")).unwrap_or_default();
    let mut options = PostingOptions { text, board, keep_days, wordings, ..announcing::options(&mut form) };
    edit_needs(site, &mut role, &mut form);
    edit_facts(&mut role, &mut form, &mut options);
    if is_final && !form.has_faults() {
        match post(site, &role, options).await {
            Ok(()) => return Ok(Answer::Go(PLACE.to_owned())),
            Err(error) => {
                if !hosting::mark_incomplete(site, &mut form, &error).await? {
                    announcing::refused(&mut form, "apply", &error);
                }
            }
        }
    }
    show(site, &form, &role, &Markup::default(), hosting::has_hub(site).await?)
}

async fn post(site: &Site, role: &RoleFile, options: PostingOptions) -> Result<(), Error> {
    let role = role.role(site.vocabulary()).map_err(|refusal| refusal.with_code(Code::INVALID_ROLE))?;
    site.client().jobs().post_with(vec![Announced::Role(Box::new(role))], options).await.map(drop)
}

fn edit_needs(site: &Site, role: &mut RoleFile, form: &mut Form) {
    let lines: Vec<NeedLine> = role.must.drain(..).chain(role.nice.drain(..)).collect();
    for (at, mut line) in lines.into_iter().enumerate() {
        let sent = |name: &str| form.sent.get(&format!("{name}-{at}"));
        let level = sent("level").parse::<u8>().ok().and_then(|level| Level::try_from(level).ok());
        line.level = level.unwrap_or(line.level);
        line.tier = match (sent("proof"), line.tier) {
            ("", _) => Tier::Claimed,
            (_, Tier::Claimed) => Tier::Issuer,
            (_, tier) => tier,
        };
        match sent("need") {
            "must" => role.must.push(line),
            "nice" => role.nice.push(line),
            _ => {}
        }
    }
    if let Some(picked) = Labels::new(site, form.language).read(form, "skill", Wanted::Either) {
        let mut line = NeedLine::of(&Advert::need(picked.id), None, site.vocabulary());
        let level = form.sent.get("level").parse::<u8>().ok().and_then(|level| Level::try_from(level).ok());
        line.level = level.filter(|_| line.has_level()).unwrap_or(line.level);
        for list in [&mut role.must, &mut role.nice] {
            list.retain(|known| known.skill != line.skill);
        }
        role.must.push(line);
        form.sent.set("skill", "");
    }
    if role.must.is_empty() {
        form.fault("skill", form.language.say("announce-nothing-required"));
    }
}

fn edit_facts(role: &mut RoleFile, form: &mut Form, options: &mut PostingOptions) {
    role.title = form.required("title");
    role.apply = announcing::page(form, "apply");
    let pay = form.sent.all("pay").next().map(str::to_owned);
    if let Some(text) = pay {
        let wording = Some(form.sent.get("pay-wording")).filter(|words| !words.is_empty());
        (role.pay, options.pay_wording) =
            facts::edited_pay(&text, role.pay.take(), wording, options.town, form.language);
        if role.pay.is_none() && options.pay_wording.is_none() && !text.is_empty() {
            form.fault("pay", form.language.say("announce-pay-wrong"));
        }
    }
    role.terms = Terms {
        region: places::read_country(form, "region").or(options.town.map(|town| town.region())),
        languages: places::read_languages(form, "languages"),
        modes: WorkMode::ALL
            .into_iter()
            .filter(|mode| form.sent.all("mode").any(|one| one == mode.name()))
            .collect(),
        available: announcing::day(form, "available"),
    };
}

fn show(site: &Site, form: &Form, role: &RoleFile, notes: &Markup, has_hub: bool) -> Outcome {
    let (language, labels) = (form.language, Labels::new(site, form.language));
    let title = language.say("announce-new-job");
    let is_open = ["region", "available", "apply"]
        .iter()
        .any(|field| form.is_faulty(field) || !form.sent.get(field).is_empty());
    let body = html! {
        div.head { h1 { (title) } p { (language.say("announce-replaces")) } }
        (form.summary())
        (notes)
        form.shown method="post" action="/announce/job" {
            h2 { (language.say("announce-shown")) }
            div.flow {
                (form.field("title", "announce-job-title").required())
                @if let Some(word) = excluding(&role.title) {
                    p.note.care role="alert" { (language.with("announce-excluding", [("word", word.into())])) }
                }
                div.line {
                    (places::town_field(form, "town", "places-town"))
                    (places::hours_field(form, "hours", "places-hours"))
                    (form.field("closes", "job-closes").kind("date").required())
                }
                (form.field("pay", "job-pay-label").hint("announce-pay-hint"))
                (places::languages_field(form, "languages", "places-languages"))
                (form.field("text", "hire-advert").hint("announce-text-hint").lines(10))
                h3 { (language.say("job-asks")) }
                ul.wanted {
                    @for (at, line) in role.must.iter().chain(&role.nice).enumerate() {
                        (need(language, labels, at, line, at < role.must.len()))
                    }
                }
                div.line.two {
                    (labels::picker(form, "skill", "announce-add", Wanted::Either))
                    button formnovalidate { (language.say("announce-update")) }
                }
                @for issuer in &role.accepts { p { (language.say("announce-accepts")) " " code { (issuer) } } }
                details open[is_open || !role.terms.modes.is_empty()] { summary { (language.say("announce-more")) } (more(form)) }
                (super::inquiry::retention::period_field(form))
                @if has_hub { (hosting::board_checkbox(form)) }
                @for name in ["pay-wording", "wordings"] { input type="hidden" name=(name) value=(form.sent.get(name)); }
                input type="hidden" name="draft" value=(serde_json::to_string(role).map_err(|_| damaged())?);
                button.main-action name="what" value="announce" { (language.say("announce-post")) }
            }
        }
    };
    Screen::with_form(title, PLACE, form, body)
}

fn more(form: &Form) -> Markup {
    html! {
        div.flow {
            fieldset {
                legend.label { (form.language.say("announce-modes")) }
                div.actions {
                    @for mode in WorkMode::ALL {
                        label.pick {
                            input type="checkbox" name="mode" value=(mode.name()) checked[form.sent.all("mode").any(|one| one == mode.name())];
                            (form.language.say(&format!("mode-{}", mode.name())))
                        }
                    }
                }
            }
            div.line {
                (places::country_field(form, "region", "places-country"))
                (form.field("available", "job-start").kind("date"))
            }
            (form.field("apply", "announce-apply").kind("url").hint("announce-apply-hint"))
        }
    }
}

fn need(language: Language, labels: Labels<'_>, at: usize, line: &NeedLine, is_must: bool) -> Markup {
    let name = announcing::need_name(language, labels, line);
    html! {
        li {
            span { (name) @if let Some(sentence) = &line.because { br; small.soft { (shown(sentence)) } } }
            span {
                select name={ "need-" (at) } aria-label={ (language.say("announce-need")) ": " (name) } {
                    option value="must" { (language.say("announce-required")) }
                    option value="nice" selected[!is_must] { (language.say("grow-nice")) }
                    option value="out" { (language.say("announce-remove")) }
                }
            }
            span {
                @if line.has_level() {
                    select name={ "level-" (at) } aria-label={ (language.say("announce-level")) ": " (name) } {
                        option value="1" { (language.say("announce-any-level")) }
                        @for level in (2..=5_u8).filter_map(|level| Level::try_from(level).ok()) {
                            option value=(level.get()) selected[level == line.level] { (parts::level(language, level)) }
                        }
                    }
                }
            }
            label.pick {
                input type="checkbox" name={ "proof-" (at) } checked[line.tier > Tier::Claimed];
                (language.say("announce-proof")) span.quiet { ": " (name) }
            }
        }
    }
}
