//! Posted courses: all that are on offer, and a school's draft of its own, which travels in its form.

use knackmesh_protocol::{
    job_search::{JobFacts, JobKeys, KeySet},
    place::Town,
    role::Cost,
    skill::Level,
    summary::Terms,
    terms::WorkMode,
    text::shown,
    vocabulary::licence,
};
use maud::{Markup, html};

use super::{
    super::{columns, navigation::shared_place},
    announcing::{self, damaged},
    cards::{self, Part},
    enrolling::Student,
    facts,
    form::Form,
    growing,
    labels::{self, Labels, Wanted},
    list,
    parts::{self, Names},
    places, recognising,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{
        Code, Error,
        table::{TableChoices, TableKind, TableReading},
    },
    client::{
        jobs::{Board, NeedLine, OfferFile, OfferLine, PostingOptions},
        readers::catalogue::drafts::{Defaults, OfferDrafts},
    },
};

/// The courses that meet a search, those of recognised schools first.
pub(super) async fn list(site: &Site, language: Language, asked: Sent) -> Outcome {
    let (board, names) = (site.client().jobs().board_of_courses().await?, Names::read(site).await?);
    let (partial, student) = (super::hosting::partial(site, language).await?, Student::read(site).await?);
    site.work(move |site| listed(site, Form::of(language, asked), &board, (&names, &student), &partial))
        .await?
}

fn listed(
    site: &Site,
    mut form: Form,
    board: &Board,
    (names, student): (&Names, &Student),
    partial: &Markup,
) -> Outcome {
    let (language, vocabulary, labels) = (form.language, site.vocabulary(), Labels::new(site, form.language));
    let (search, reading) = list::read_search(&mut form, "q");
    let (form, wanted) = (&form, form.sent.get("q").to_lowercase());
    let certificate = licence::credential_id(&wanted);
    let mut offers: Vec<_> = board.offers().collect();
    offers.retain(|(notice, offer)| {
        let Some(search) = &search else { return false };
        // A project knows a required certificate without its punctuation.
        if search.is_empty() || certificate.is_some() && licence::credential_id(offer.title()) == certificate
        {
            return true;
        }
        let taught = offer.gains().iter().map(|gain| &gain.skill);
        let skills = Vec::from_iter(taught.flat_map(|id| [labels.of(id), vocabulary.label(id).into()]));
        let details = board.details(notice);
        let facts = JobFacts {
            title: offer.title(),
            employer: [details.organisation.as_deref(), None],
            town: details.town(),
            region: offer.terms().region.as_ref(),
            hours: details.hours,
            is_remote: offer.terms().modes.contains(&WorkMode::Remote),
            skills: Vec::new(),
        };
        let text = KeySet::of_text(&skills.join("\n"));
        // A name that was picked from the suggestions may hold an operator.
        skills.iter().any(|name| name.to_lowercase() == wanted)
            || search.met_by(&JobKeys::new(&facts, vocabulary), Some(&text)).is_some()
    });
    offers.sort_by_cached_key(|(notice, offer)| (!board.recognises(notice), offer.title().to_lowercase()));
    let part = Part::of(&offers, &form.sent);
    let title = language.say("courses-title");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("courses-how")) } }
        (partial)
        form.line.two action="/courses" role="search" {
            (labels::picker(form, "q", "courses-search", Wanted::Skill))
            button { (language.say("jobs-show")) }
        }
        (reading)
        @if offers.is_empty() && search.is_some() { div.empty { h2 { (language.say("courses-none")) } p { (language.say("jobs-none-why")) } } }
        ul.list {
            @for (notice, offer) in part.rows {
                @let needs: Vec<_> = offer.needs().iter().map(|need| NeedLine::of(need, None, vocabulary)).collect();
                @let details = board.details(notice);
                li.panel {
                    div.row-head { h2 { (shown(offer.title())) } (price(language, offer.cost(), offer.days())) }
                    p { (cards::author(language, names, notice.by.as_str(), details.organisation.as_deref(), (notice.own, notice.vouched))) }
                    ul.skills { @for gain in offer.gains() { li { (skill(language, &labels.of(&gain.skill), gain.level)) } } }
                    @if let Some(also) = offer.also() { p.soft { (shown(also)) } }
                    (conditions(language, labels, &needs, (details.town(), offer.terms()), notice.page().or(details.contact.as_deref().map(shown).as_deref())))
                    @if let Some(day) = details.closes { p.hint { (language.with("announce-until", [("day", language.calendar_day(day).into())])) } }
                    (student.link(language, board, notice))
                    @if notice.vouched && !board.recognises(notice) {
                        (recognising::Question {
                            asked: "courses-recognise",
                            issuer: notice.by.as_str(),
                            stated: details.organisation.as_deref(),
                            of: &shown(offer.title()),
                            back: "/courses",
                        }.render(language, names))
                    }
                }
            }
        }
        (part.pages(language, "/courses", &form.sent, &["q"]))
    };
    Screen::of(title, shared_place(site, list::PLACE), body)
}

/// What was read from a school's files, before it is posted.
pub(super) async fn draft(site: &Site, language: Language, mut sent: Sent) -> Outcome {
    site.tables().keep_files(&mut sent);
    let choices = TableChoices { is_shared: true, ..columns::choices(site.client(), &sent).await? };
    let (mut form, chosen) = (Form::of(language, sent.clone()), choices.clone());
    let (read, readings) = site.work(move |site| uploaded(site, &sent, &chosen)).await?;
    for (_, reading) in &readings {
        site.client().remember_columns(reading).await?;
    }
    let drafts = growing::checked(&mut form, "courses", read);
    let incomplete = drafts.as_ref().map_or(0, |drafts| drafts.incomplete.len());
    let is_completed =
        incomplete > 0 || ["price", "duration"].iter().any(|name| !form.sent.get(name).is_empty());
    let said = html! {
        @if incomplete > 0 { p.note.care { (language.with("courses-incomplete", [("n", incomplete.into())])) } }
        @if !readings.is_empty() || is_completed {
            form.flow method="post" action="/announce/courses/draft" {
                @for name in ["upload", "currency"] { input type="hidden" name=(name) value=(form.sent.get(name)); }
                @if is_completed {
                    div.line {
                        (form.field("price", "courses-price"))
                        (form.field("duration", "courses-duration").hint("courses-duration-hint"))
                    }
                    @if readings.is_empty() { button.slim { (language.say("columns-apply")) } }
                }
                @for (file, reading) in &readings { (columns::panel(language, if readings.len() > 1 { file } else { "" }, reading, &choices)) }
            }
        }
        @if let Some(drafts) = &drafts {
            (growing::left_out(language, &drafts.left_out))
            (parts::notes(&language.say("courses-notes"), &drafts.notes))
        }
    };
    match drafts.filter(|drafts| !drafts.offers.is_empty()) {
        Some(drafts) => {
            form.sent.set("closes", PostingOptions::usual_closing_date().to_string());
            review(site, &form, &drafts.file(), &said)
        }
        None => announcing::show(site, &form, &said).await,
    }
}

fn review(site: &Site, form: &Form, file: &OfferFile, said: &Markup) -> Outcome {
    let (language, labels) = (form.language, Labels::new(site, form.language));
    let title = language.say("courses-review");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("courses-replaces")) } }
        (form.summary())
        (said)
        // Sent in parts, a form with too many ticks is refused and not cut short.
        form.shown method="post" action="/announce/courses" enctype="multipart/form-data" {
            h2 { (language.say("announce-shown")) }
            div.flow {
                ul.ruled-list { @for (at, offer) in file.offers.iter().enumerate() { (drafted(form, labels, at, offer)) } }
                div.line {
                    (places::town_field(form, "town", "places-town"))
                    (form.field("closes", "job-closes").kind("date").required())
                }
                @if file.offers.iter().any(|offer| offer.register.is_none()) {
                    (form.field("register", "courses-register").kind("url").hint("courses-register-hint"))
                }
                label.pick {
                    input type="checkbox" name="enrolments" value="yes" checked[!form.sent.get("enrolments").is_empty()];
                    (language.say("courses-enrolments"))
                }
                input type="hidden" name="draft" value=(serde_json::to_string(file).map_err(|_| damaged())?);
                button.main-action { (language.say("courses-announce")) }
            }
        }
    };
    Screen::with_form(title, announcing::PLACE, form, body)
}

/// The courses in the files of a form, and how its tables were read. A table that is refused is shown too, to be corrected.
fn uploaded(
    site: &Site,
    sent: &Sent,
    choices: &TableChoices,
) -> (Result<OfferDrafts, Error>, Vec<(String, TableReading)>) {
    let (vocabulary, mut readings) = (site.vocabulary(), Vec::new());
    let mut read = || {
        let defaults = Defaults {
            currency: sent.parsed("currency")?,
            price: sent.parsed("price")?,
            duration: sent.parsed("duration")?,
            model: site.client().model().map(Into::into),
        };
        let mut all = OfferDrafts::default();
        for file in sent.files.iter().filter(|file| file.field == "courses") {
            let input = growing::input(file)?.with_choices(choices.clone());
            let read = OfferDrafts::read(&input, &defaults, vocabulary);
            let reading = read
                .as_ref()
                .map_or_else(|_| input.unread_table(TableKind::Catalogue), |read| read.reading.clone());
            readings.extend(reading.map(|reading| (shown(&file.name), reading)));
            let read = read?;
            all.offers.extend(read.offers);
            all.incomplete.extend(read.incomplete);
            all.left_out.extend(read.left_out);
            all.notes.extend(read.notes);
        }
        Ok(all.with_faults(vocabulary))
    };
    (read(), readings)
}

fn drafted(form: &Form, labels: Labels<'_>, at: usize, offer: &OfferLine) -> Markup {
    let (language, field) = (form.language, format!("gain-{at}"));
    let (guessed, named): (Vec<_>, Vec<_>) = offer.gains.iter().partition(|gain| gain.guessed);
    html! {
        li {
            div.row-head { h3 { (shown(&offer.title)) } (price(language, &offer.cost, offer.days)) }
            ul.skills { @for gain in named { li { (skill(language, &labels.named(&gain.skill), gain.level)) } } }
            @if !guessed.is_empty() { p.hint { (language.say("courses-guessed")) } }
            @for gain in guessed {
                label.pick {
                    input type="checkbox" name=(field) value=(gain.skill) checked[form.sent.all(&field).any(|one| one == gain.skill)];
                    span { (skill(language, &labels.named(&gain.skill), gain.level)) }
                }
            }
            (conditions(language, labels, &offer.needs, (None, &offer.terms), offer.register.as_deref()))
        }
    }
}

/// Posts a draft. Of the skills that were guessed, those count that were ticked.
pub(super) async fn announce(site: &Site, language: Language, sent: Sent) -> Outcome {
    let draft: OfferFile = serde_json::from_str(sent.get("draft")).map_err(|_| damaged())?;
    let mut file = draft.clone();
    for (at, offer) in file.offers.iter_mut().enumerate() {
        let field = format!("gain-{at}");
        offer.gains.retain(|gain| !gain.guessed || sent.all(&field).any(|ticked| ticked == gain.skill));
    }
    file.confirm();
    let (mut form, mut left_out) = (Form::of(language, sent), Vec::new());
    let (options, register) = (announcing::options(&mut form), announcing::page(&mut form, "register"));
    let options = PostingOptions { takes_enrolments: !form.sent.get("enrolments").is_empty(), ..options };
    if !form.has_faults() {
        let posted = match file.to_post(register.as_deref(), site.vocabulary(), |line| left_out.push(line)) {
            Ok(contents) => site.client().jobs().post_with(contents, options).await.map(drop),
            Err(error) => Err(error),
        };
        match posted {
            Ok(()) if left_out.is_empty() => return Ok(Answer::Go(announcing::PLACE.to_owned())),
            Ok(()) => {
                return announcing::show(site, &Form::new(language), &growing::left_out(language, &left_out))
                    .await;
            }
            Err(error) if error.code == Code::NO_COURSE_TO_POST => form.error("", &error),
            Err(error) => announcing::refused(&mut form, "register", &error),
        }
    }
    review(site, &form, &draft, &growing::left_out(language, &left_out))
}

pub(super) fn price(language: Language, cost: &Cost, days: u32) -> Markup {
    html! { b { (facts::cost_text(cost, language)) ", " (language.with("courses-days", [("days", days.into())])) } }
}

fn skill(language: Language, label: &str, level: Level) -> Markup {
    html! { (shown(label)) " " small { "(" (parts::level(language, level)) ")" } }
}

fn conditions(
    language: Language,
    labels: Labels<'_>,
    needs: &[NeedLine],
    (town, terms): (Option<Town>, &Terms),
    register: Option<&str>,
) -> Markup {
    let need = |need: &NeedLine| {
        format!("{} ({})", announcing::need_name(language, labels, need), parts::level(language, need.level))
    };
    let needs: Vec<String> = needs.iter().map(need).collect();
    let mut place = facts::location(language, town, terms);
    place.extend((!terms.languages.is_empty()).then(|| places::languages(language, &terms.languages)));
    html! {
        @if !needs.is_empty() { p.soft { (language.with("courses-needs", [("skills", needs.join(", ").into())])) } }
        @if !place.is_empty() { p.soft { (place.join(" · ")) } }
        // Schools write it, so it is a text and no link.
        @if let Some(page) = register { p.hint { (language.say("grow-register")) " " (page) } }
    }
}
