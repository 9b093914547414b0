//! Editing a saved job, and posting it.

use knackmesh_protocol::{growth::Need, terms::WorkMode, time::Day};
use maud::{Markup, html};

use super::{
    JOBS, closing,
    contacting::{self, employer, job_facts},
    facts,
    form::Form,
    hosting,
    labels::{self, Labels, Wanted},
    places, requirements, review, revision,
    shown::Shown,
    site::{Outcome, Screen, Site},
    to_job,
    words::{Language, Translate},
};
use crate::{
    api::{Code, Error, jobs::hosting::BoardNeed},
    client::{
        hiring::{JobDraft, SearchFilters},
        jobs::{Advert, AdvertAnswer, BoardState, PostingOptions},
        workspace::Topic,
    },
    page::inquiry::retention::period_field,
};

/// The fields of a job's form, and of its posting's.
const FIELDS: [&str; 14] = [
    "apply",
    "title",
    "occupation",
    "town",
    "distance",
    "required",
    "preferred",
    "languages",
    "hours",
    "mode",
    "pay",
    "closes",
    "period",
    "text",
];

pub(super) async fn show(site: &Site, language: Language, number: u64) -> Outcome {
    let draft = site.client().hiring().draft(number).await?;
    let mut form = filled(site, language, &draft);
    revision::stamp(&mut form, &FIELDS);
    screen(site, number, &draft, &form)
}

pub(super) fn filled(
    site: &Site,
    language: Language,
    JobDraft { advert, distance_km, .. }: &JobDraft,
) -> Form {
    let (labels, mut form) = (Labels::new(site, language), Form::new(language));
    let lines = |needs: &[Need]| requirements::worded(language, labels, advert, needs).join("\n");
    let values = [
        ("title", Some(advert.title.clone())),
        ("occupation", advert.occupation.as_ref().map(|id| labels.of(id))),
        ("town", advert.town.map(|town| places::town_value(language, town))),
        ("distance", Some(places::distance_value(*distance_km))),
        ("required", Some(lines(&advert.required))),
        ("preferred", Some(lines(&advert.preferred))),
        ("languages", Some(places::languages(language, &advert.languages))),
        ("hours", advert.hours.map(|hours| hours.as_str().to_owned())),
        ("mode", advert.modes.first().map(|mode| mode.name().to_owned())),
        ("pay", facts::stated_pay(advert.pay.as_ref(), advert.pay_wording.as_deref(), language)),
        ("closes", advert.closes.map(|day| day.to_string())),
        ("period", Some(period(advert).to_string())),
        ("apply", advert.apply_url.clone()),
        ("text", Some(advert.text.clone())),
    ];
    for (name, value) in values {
        form.sent.set(name, value.unwrap_or_default());
    }
    form
}

/// The fields of a job without its text, each value with the line that it was read from.
pub(super) fn fields(form: &Form, advert: &Advert) -> Markup {
    let (language, sources) = (form.language, &advert.sources);
    let from = |line: Option<usize>| review::source(language, advert, line);
    let modes =
        WorkMode::ALL.map(|mode| (mode.name().to_owned(), language.say(&format!("mode-{}", mode.name()))));
    let conditions = advert.conditions();
    let others = advert.unread.iter().filter(|line| {
        !conditions.iter().any(|one| line.starts_with(&one.text) || one.text.starts_with(line.as_str()))
    });
    let unread: Vec<String> = advert.uncompared().into_iter().chain(others.cloned()).collect();
    let unspecified = (String::new(), language.say("places-option-unspecified"));
    html! {
        div { (form.field("title", "hire-title").required()) (from(sources.title)) }
        (labels::picker(form, "occupation", "hire-occupation", Wanted::Occupation).hint("hire-occupation-hint"))
        div { (places::town_field(form, "town", "places-town")) (from(sources.town)) }
        (places::distance_field(form, "distance", "places-distance"))
        div { (form.field("pay", "hire-pay").hint("hire-pay-hint")) (from(sources.pay)) }
        div { (places::hours_field(form, "hours", "places-hours")) (from(sources.hours)) }
        div { (form.field("mode", "announce-modes").options([unspecified].into_iter().chain(modes))) (from(sources.mode)) }
        div { (form.field("closes", "hire-closes").kind("date")) (from(sources.closes)) }
        (form.field("required", "hire-required-skills").hint("hire-skills-hint").lines(6))
        (form.field("preferred", "hire-preferred-skills").hint("hire-skills-hint").lines(6))
        @if !unread.is_empty() {
            div.note { strong { (language.say("settle-uncompared")) } ul { @for line in &unread { li { (line) } } } p { (language.say("hire-unread-hint")) } }
        }
        (places::languages_field(form, "languages", "places-languages"))
    }
}

fn screen(site: &Site, number: u64, draft: &JobDraft, form: &Form) -> Outcome {
    let (language, saved) = (form.language, &draft.advert);
    let title = language.say("hire-edit-title");
    let body = html! {
        div.head { h1 { (title) } }
        (form.summary())
        form.flow.job-form method="post" action={ "/hire/" (number) "/edit" } {
            (revision::hidden(form))
            (review::questions(site, form, saved))
            (fields(form, saved))
            @if let Some(filters) = super::finding::filters_text(language, draft) {
                label.pick {
                    input type="checkbox" name="unfiltered" value="yes" checked[!form.sent.get("unfiltered").is_empty()];
                    (language.say("hire-filters-remove")) ": " (filters)
                }
            }
            (link_field(form))
            (period_field(form))
            (form.field("text", "hire-advert").hint("hire-text-hint").lines(12))
            p.actions {
                button.main-action { (language.say("hire-save")) }
                a href={ "/hire/" (number) } data-cancel { (language.say("hire-cancel")) }
            }
        }
    };
    Screen::with_form(title, JOBS, form, body)
}

/// The job as the form has it. Its editor has seen the questions and the unread lines, so these go.
pub(super) fn edited(site: &Site, form: &mut Form, former: &Advert) -> JobDraft {
    let labels = Labels::new(site, form.language);
    let mut needs =
        |field: &str| requirements::read(form, field, labels, former, requirements::NearNames::Asks);
    let (required, mut preferred) = (needs("required"), needs("preferred"));
    preferred.retain(|need| !required.contains(need));
    let mut advert = Advert {
        title: form.required("title"),
        occupation: labels.read(form, "occupation", Wanted::Occupation).map(|picked| picked.id),
        town: places::read_town(form, "town"),
        languages: places::read_languages(form, "languages"),
        hours: places::read_hours(form, "hours"),
        closes: closing_date(form),
        unread: Vec::new(),
        required,
        preferred,
        ..former.clone()
    };
    let mode = form.sent.all("mode").next().map(|mode| mode.parse::<WorkMode>().ok());
    if let Some(mode) = mode.filter(|mode| mode.as_ref() != former.modes.first()) {
        advert.modes = Vec::from_iter(mode);
    }
    advert.set_conditions(former.conditions().into_iter().map(|one| one.text).collect());
    (advert.pay, advert.pay_wording) = (None, None);
    // A typed town settles the currency, unless the employer has ruled that amount out.
    let is_declined = |number: usize| form.sent.get(&format!("answer-{number}")) == "none";
    let open = former.questions.iter().zip(1..).filter(|(_, number)| !is_declined(*number));
    advert.questions = open.map(|(question, _)| question.clone()).collect();
    let is_pay_declined =
        former.questions.iter().any(|one| one.doubt.is_about_pay() && !advert.questions.contains(one));
    let typed_occupation = advert.occupation.clone();
    let typed_town = advert.town.filter(|_| former.town.is_none()).map(AdvertAnswer::Town);
    review::answers(form, former).into_iter().chain(typed_town).for_each(|answer| advert.answer(answer));
    advert.occupation = typed_occupation.or(advert.occupation);
    if advert.check_searchable().is_err() && !form.has_faults() {
        form.fault("occupation", form.language.say("hire-occupation-needed"));
    }
    // An answer replaces the advert's words, and typed pay replaces both.
    let (typed, wording) = (form.sent.get("pay"), former.pay_wording.as_deref());
    let is_answered = wording == Some(typed) && (advert.pay.is_some() || is_pay_declined);
    if !typed.is_empty() && !is_answered {
        (advert.pay, advert.pay_wording) =
            facts::edited_pay(typed, former.pay.clone(), wording, advert.town, form.language);
        if advert.pay_text().is_none() {
            form.fault("pay", form.language.say("hire-pay-wrong"));
        }
    }
    let is_now_remote = advert.modes != former.modes && advert.modes == [WorkMode::Remote];
    (advert.questions, advert.sources) = Default::default();
    JobDraft {
        distance_km: places::read_distance(form, "distance").filter(|_| !is_now_remote),
        ..JobDraft::new(advert)
    }
}

pub(super) async fn save(site: &Site, number: u64, mut form: Form) -> Outcome {
    let saved = site.client().hiring().draft(number).await?;
    let current = filled(site, form.language, &saved).sent;
    revision::merge(site, &mut form, &current, &FIELDS, Topic::Job(number)).await?;
    let mut draft = edited(site, &mut form, &saved.advert);
    draft.filters = (!form.sent.get("unfiltered").is_empty()).then(SearchFilters::default);
    draft.advert.text = form.sent.get("text").replace("\r\n", "\n");
    draft.advert.keep_days = form.sent.parsed("period")?;
    read_link(&mut form, &mut draft.advert);
    if !form.has_faults() {
        match site.client().hiring().edit(number, draft).await {
            Ok(_) => return to_job(number),
            Err(error) => mark(&mut form, &error),
        }
    }
    screen(site, number, &saved, &form)
}

fn link_field(form: &Form) -> Markup {
    html! { (form.field("apply", "announce-apply").kind("url").hint("outside-link-hint")) }
}

/// A form without the field keeps the link.
fn read_link(form: &mut Form, advert: &mut Advert) {
    let typed = form.sent.all("apply").next().map(PostingOptions::read_apply_url);
    match typed {
        Some(Ok(url)) => advert.apply_url = url,
        Some(Err(error)) => form.error("apply", &error),
        None => form.sent.set("apply", advert.apply_url.clone().unwrap_or_default()),
    }
}

fn period(advert: &Advert) -> u32 {
    advert.keep_days.unwrap_or(PostingOptions::KEEP_DAYS)
}

fn closing_date(form: &mut Form) -> Option<Day> {
    form.sent.parsed("closes").unwrap_or_else(|_| {
        form.fault("closes", form.language.say("hire-closes-wrong"));
        None
    })
}

fn mark(form: &mut Form, error: &Error) {
    let other = if error.code == Code::ADVERT_TOO_LONG { "text" } else { "" };
    form.error(if error.code == Code::CLOSING_DATE_PASSED { "closes" } else { other }, error);
}

/// What the board would lack. The form is shown only to a home that has an organisation.
fn board_need(advert: &Advert) -> Option<BoardNeed> {
    let has_place = advert.town.is_some() || advert.modes.contains(&WorkMode::Remote);
    (advert.text.is_empty() || !has_place).then(|| BoardNeed::first(!advert.text.is_empty(), true))
}

pub(super) async fn show_posting(site: &Site, language: Language, number: u64) -> Outcome {
    let (advert, mut form) = (site.client().hiring().draft(number).await?.advert, Form::new(language));
    form.sent.set("closes", advert.closes.map(|day| day.to_string()).unwrap_or_default());
    form.sent.set("text", advert.text.as_str());
    form.sent.set("apply", advert.apply_url.clone().unwrap_or_default());
    form.sent.set("period", period(&advert).to_string());
    let hiring = site.client().hiring();
    let is_on_board = match hiring.posting(&hiring.job(number).await?).await? {
        Some(open) => open.hub.is_some_and(|hub| hub.board != BoardState::Off),
        None => hosting::is_hosted_with_board(site)? && board_need(&advert).is_none(),
    };
    form.sent.set("board", if is_on_board { "on" } else { "" });
    revision::stamp(&mut form, &["apply", "closes", "period", "text"]);
    posting_screen(site, number, &advert, &form).await
}

/// What the posting's form shows beside its fields.
async fn posting_facts(
    site: &Site,
    language: Language,
    number: u64,
    advert: &Advert,
) -> Result<Shown, Error> {
    let hiring = site.client().hiring();
    let posting = hiring.posting(&hiring.job(number).await?).await?;
    let own = site.client().inquiry().organisation().await?.unwrap_or_default();
    let details = (&own.contact, &advert.required, &advert.preferred);
    Ok(closing::posting_state(language, posting.as_ref())
        .and(contacting::stated(language, &own.name, advert))
        .fact("details", &details, language.say("hire-now-edited")))
}

async fn posting_screen(site: &Site, number: u64, advert: &Advert, form: &Form) -> Outcome {
    let (language, here) = (form.language, format!("/hire/{number}/post"));
    let employer = match employer(site, &here).await? {
        Ok(name) => name,
        Err(detour) => return Ok(detour),
    };
    let (labels, has_hub) = (Labels::new(site, language), hosting::has_hub(site).await?);
    let contact = site.client().inquiry().organisation().await?.unwrap_or_default().contact;
    let (title, shown) = (language.say("hire-post"), posting_facts(site, language, number, advert).await?);
    let body = html! {
        div.head { h1 { (title) } p { (language.say("hire-post-how")) } }
        (form.summary())
        form.flow.job-form method="post" action=(here) {
            (shown)
            (revision::hidden(form))
            section.shown aria-labelledby="public" {
                h2 #public { (language.say("hire-public")) }
                (job_facts(language, &employer, advert))
                dl.facts { div {
                    dt { (language.say("our-contact")) }
                    dd {
                        (contact)
                        @if site.allows(super::Access::Owner) { " " a href={ "/our-organisation?next=" (here) } { (language.say("our-contact-change")) } }
                    }
                } }
                @for (name, needs) in [("hire-required", &advert.required), ("hire-preferred", &advert.preferred)] {
                    @let names = requirements::worded(language, labels, advert, needs);
                    @if !names.is_empty() { dl.facts { div { dt { (language.say(name)) } dd { (names.join(", ")) } } } }
                }
                (form.field("text", "hire-advert").hint("announce-text-hint").lines(12))
            }
            (form.field("closes", "hire-closes").hint("hire-closes-hint").kind("date"))
            (link_field(form))
            (period_field(form))
            @if has_hub {
                (hosting::board_checkbox(form))
                @if let Some(need) = board_need(advert) { p.hint { (hosting::lacking(language, need, &format!("/hire/{number}/edit"))) } }
            }
            p.actions {
                button.main-action { (title) }
                a href={ "/hire/" (number) "/edit" } { (language.say("hire-edit")) }
            }
        }
    };
    Screen::with_form(title, JOBS, form, body)
}

pub(super) async fn post(site: &Site, number: u64, mut form: Form) -> Outcome {
    let hiring = site.client().hiring();
    let mut draft = hiring.draft(number).await?;
    let current = filled(site, form.language, &draft).sent;
    revision::merge(site, &mut form, &current, &FIELDS, Topic::Job(number)).await?;
    let shown = posting_facts(site, form.language, number, &draft.advert).await?;
    form.check(&shown);
    let closes = closing_date(&mut form);
    let saved = draft.clone();
    draft.advert.closes = closes;
    read_link(&mut form, &mut draft.advert);
    if let Some(days) = form.sent.parsed("period")?.filter(|days| *days != period(&saved.advert)) {
        draft.advert.keep_days = Some(days);
    }
    // A form that did not show the text must not publish it.
    if form.sent.all("text").next().is_none() {
        form.sent.set("text", draft.advert.text.as_str());
        form.sent.set("period", period(&draft.advert).to_string());
        return posting_screen(site, number, &draft.advert, &form).await;
    }
    let text = form.sent.get("text").replace("\r\n", "\n");
    if text != saved.advert.text.trim() {
        (draft.advert.text, draft.advert.sources) = (text, Default::default());
    }
    if !form.has_faults() {
        let board = Some(hosting::wants_board(&form));
        let posted = match draft == saved {
            true => hiring.post_with(number, board).await.map(drop),
            false => hiring.edit_and_post(number, draft.clone(), board).await,
        };
        let Err(error) = posted else { return to_job(number) };
        if !hosting::mark_incomplete(site, &mut form, &error).await? {
            mark(&mut form, &error);
        }
    }
    posting_screen(site, number, &draft.advert, &form).await
}
