//! Announced courses: all that are on offer, and a school's draft of its own, which travels in its form.

use knackmesh_protocol::{
    role::{Cost, Offer},
    skill::Level,
    summary::Terms,
    text::shown,
    vocabulary::Vocabulary,
};
use maud::{Markup, html};

use super::{
    announcing::{self, Part, damaged},
    growing,
    parts::{self, Names},
    recognising,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::Language,
};
use crate::{
    api::{Code, Error},
    client::jobs::{Board, NeedLine, OfferFile, OfferLine, offer_drafts::OfferDrafts},
};

const PLACE: &str = "/courses";

/// The courses whose title or skills have the words asked for, those of recognised schools first.
pub(crate) async fn list(site: &Site, language: Language, asked: Sent) -> Outcome {
    let (board, names) = (site.client().jobs().board().await?, Names::read(site).await?);
    site.work(move |site| listed(language, &board, &names, &asked, site.vocabulary())).await?
}

fn listed(
    language: Language,
    board: &Board,
    names: &Names,
    asked: &Sent,
    vocabulary: &Vocabulary,
) -> Outcome {
    let wanted = asked.get("q").to_lowercase();
    let is_wanted = |offer: &Offer| {
        let skills = offer.gains().iter().map(|gain| vocabulary.label(&gain.skill));
        std::iter::once(offer.title()).chain(skills).any(|text| text.to_lowercase().contains(&wanted))
    };
    let mut offers: Vec<_> = board.offers().filter(|(_, offer)| is_wanted(offer)).collect();
    offers.sort_by_cached_key(|(notice, offer)| (!board.recognises(notice), offer.title().to_lowercase()));
    let part = Part::of(&offers, asked);
    let title = language.say("courses");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("courses-how")) } }
        form.panel action=(PLACE) {
            div.line.two {
                div.field {
                    label for="q" { (language.say("courses-search")) }
                    input #q name="q" value=(asked.get("q")) data-suggest="/suggest" autocomplete="off";
                }
                button { (language.say("jobs-show")) }
            }
        }
        @if offers.is_empty() { div.empty { h2 { (language.say("courses-none")) } p { (language.say("jobs-none-why")) } } }
        ul.list {
            @for (notice, offer) in part.rows {
                @let needs: Vec<_> = offer.needs().iter().map(|need| NeedLine::of(need, None, vocabulary)).collect();
                li.panel {
                    div.row-head { h2 { (shown(offer.title())) } (price(language, offer.cost(), offer.days())) }
                    (announcing::whose(language, notice, board, names))
                    ul.skills { @for gain in offer.gains() { li { (skill(language, vocabulary.label(&gain.skill), gain.level)) } } }
                    @if let Some(also) = offer.also() { p.soft { (shown(also)) } }
                    (conditions(language, &needs, offer.terms(), offer.register(), vocabulary))
                    @if notice.vouched && !board.recognises(notice) {
                        (recognising::question(language, &language.say("courses-recognise"), notice.by.as_str(), &shown(offer.title())))
                    }
                }
            }
        }
        (part.more(language, PLACE, ("q", asked.get("q"))))
    };
    Screen::of(title, PLACE, body)
}

/// What was read from a school's files, before it is announced.
pub(crate) async fn draft(site: &Site, language: Language, sent: Sent) -> Outcome {
    let drafts = site.work(move |site| uploaded(&sent, site.vocabulary())).await??;
    let (file, left_out) = (drafts.file(), drafts.left_out);
    let title = language.say("announce-new-courses");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("announce-draft")) } }
        (growing::left_out(language, &left_out))
        (parts::notes(&language.say("courses-notes"), &drafts.notes))
        // Sent in parts, a form with too many ticks is refused and not cut short.
        form.shown method="post" action="/announce/courses" enctype="multipart/form-data" {
            h2 { (language.say("announce-shown")) }
            div.flow {
                ul.ruled-list { @for (at, offer) in file.offers.iter().enumerate() { (drafted(language, at, offer, site.vocabulary())) } }
                div.line.two {
                    @if file.offers.iter().any(|offer| offer.register.is_none()) {
                        div.field {
                            label for="register" { (language.say("courses-register")) }
                            input #register name="register" type="url" required pattern="https://.+" placeholder="https://";
                        }
                    }
                    (announcing::lease(language, &Sent::default()))
                }
                input type="hidden" name="draft" value=(serde_json::to_string(&file).map_err(|_| damaged())?);
                button.main-action { (language.say("courses-announce")) }
            }
        }
    };
    Screen::of(title, announcing::PLACE, body)
}

/// The courses in the files of a form.
fn uploaded(sent: &Sent, vocabulary: &Vocabulary) -> Result<OfferDrafts, Error> {
    let mut all = OfferDrafts::default();
    for file in sent.files.iter().filter(|file| file.field == "courses") {
        let read = OfferDrafts::read_complete(&growing::input(file)?, None, vocabulary)?;
        all.offers.extend(read.offers);
        all.left_out.extend(read.left_out);
        all.notes.extend(read.notes);
    }
    Ok(all.with_faults(vocabulary))
}

fn drafted(language: Language, at: usize, offer: &OfferLine, vocabulary: &Vocabulary) -> Markup {
    let (guessed, named): (Vec<_>, Vec<_>) = offer.gains.iter().partition(|gain| gain.guessed);
    let label = |name: &str| name.parse().map_or_else(|_| shown(name), |id| vocabulary.label(&id).to_owned());
    html! {
        li {
            div.row-head { h3 { (shown(&offer.title)) } (price(language, &offer.cost, offer.days)) }
            ul.skills { @for gain in named { li { (skill(language, &label(&gain.skill), gain.level)) } } }
            @if !guessed.is_empty() { p.hint { (language.say("courses-guessed")) } }
            @for gain in guessed {
                label.pick {
                    input type="checkbox" name={ "gain-" (at) } value=(gain.skill);
                    span { (skill(language, &label(&gain.skill), gain.level)) }
                }
            }
            (conditions(language, &offer.needs, &offer.terms, offer.register.as_deref(), vocabulary))
        }
    }
}

/// Announces a draft. Of the skills that were guessed, those count that were ticked.
pub(crate) async fn announce(site: &Site, language: Language, sent: Sent) -> Outcome {
    let mut file: OfferFile = serde_json::from_str(sent.get("draft")).map_err(|_| damaged())?;
    for (at, offer) in file.offers.iter_mut().enumerate() {
        let field = format!("gain-{at}");
        offer.gains.retain(|gain| !gain.guessed || sent.all(&field).any(|ticked| ticked == gain.skill));
    }
    file.confirm();
    let (jobs, lease_ms, mut left_out) = (site.client().jobs(), announcing::lease_ms(&sent)?, Vec::new());
    let register = Some(sent.get("register"));
    let posted =
        jobs.post_courses(file, register, lease_ms, site.vocabulary(), |line| left_out.push(line)).await;
    posted.map_err(|error| match left_out.first() {
        Some(why) if error.code == Code::NO_COURSE_TO_POST => Error { message: why.clone(), ..error },
        _ => error,
    })?;
    match left_out.is_empty() {
        true => Ok(Answer::Go(announcing::PLACE.to_owned())),
        false => announcing::show(site, language, &growing::left_out(language, &left_out)).await,
    }
}

fn price(language: Language, cost: &Cost, days: u32) -> Markup {
    html! { b { (growing::cost(language, cost)) ", " (language.with("days", [("days", days.into())])) } }
}

fn skill(language: Language, label: &str, level: Level) -> Markup {
    html! { (label) " " small { "(" (parts::level(language, level)) ")" } }
}

fn conditions(
    language: Language,
    needs: &[NeedLine],
    terms: &Terms,
    register: Option<&str>,
    vocabulary: &Vocabulary,
) -> Markup {
    let need =
        |need: &NeedLine| format!("{} ({})", need.called(vocabulary), parts::level(language, need.level));
    let needs: Vec<String> = needs.iter().map(need).collect();
    let place = parts::place(language, terms);
    html! {
        @if !needs.is_empty() { p.soft { (language.with("courses-needs", [("skills", needs.join(", ").into())])) } }
        @if !place.is_empty() { p.soft { (place) } }
        // Schools write it, so it is a text and no link.
        @if let Some(page) = register { p.hint { (language.say("grow-register")) " " code { (page) } } }
    }
}
