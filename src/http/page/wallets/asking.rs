//! Check a phone wallet: a QR code for the candidate, and then the result, for the browser that began.

use knackmesh_protocol::skill::Level;
use maud::{Markup, html};

use super::{
    dates,
    form::Form,
    labels::{self, Labels, Wanted},
    parts::{self, Names, tag},
    profile::overview,
    recognising, scannable,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{
        Error,
        openid4vp::{self, Ask, ForgetAsk},
    },
    client::openid4vp::{Question, Wanted as Asked},
    clock::now,
    openid::{asking::request_link, link},
    page::frame,
    wallet_settings::Served,
};

const HERE: &str = "/wallet-check";
const PLACE: &str = "/find";

pub(super) fn show(site: &Site, form: &Form) -> Outcome {
    let (language, title) = (form.language, form.language.say("wallet-check"));
    let levels = (2..=5).filter_map(|number: u8| Level::try_from(number).ok());
    let levels = levels.map(|level| (level.get().to_string(), parts::level(language, level)));
    let is_served = Served::running(site.home())?.is_some();
    let body = html! {
        div.head { h1 { (title) } p { (language.say("wallet-check-how")) } }
        (form.summary())
        @if is_served {
            form.panel.class-form method="post" action=(HERE) {
                (labels::picker(form, "skills", "wallet-check-what", Wanted::Either).required())
                (form.field("level", "find-least-level").options([("1".to_owned(), language.say("find-any-level"))].into_iter().chain(levels)))
                button.main-action { (language.say("wallet-check-begin")) }
            }
        } @else {
            p.note.care { (language.say("error-wallet-server-needed")) " " (language.say("advice-wallet-server-needed")) }
            (frame::technical(language, Some("Run: knack node serve wallets --public-url https://DOMAIN")))
        }
    };
    Screen::with_form(title, PLACE, form, body)
}

pub(super) async fn begin(site: &Site, form: Form, session: String) -> Outcome {
    let read = site.work(move |site| {
        let mut form = form;
        form.required("skills");
        let skills = Labels::new(site, form.language).read_all(&mut form, "skills", Wanted::Either);
        let level = form.sent.get("level").parse::<u8>().ok().and_then(|level| Level::try_from(level).ok());
        let wanted =
            Asked::Skills(skills.into_iter().map(|picked| picked.id).collect(), level.unwrap_or(Level::MIN));
        let question = (!form.has_faults()).then(|| Question::new(wanted, site.vocabulary()));
        (form, question)
    });
    let (mut form, question) = read.await?;
    match (question, Served::running(site.home())?) {
        (Some(Ok(mut question)), Some(server)) => {
            question.session = Some(session);
            let ask = site.client().asks().open(question, &server.url).await?;
            return Ok(Answer::Go(format!("{HERE}/{}", ask.id)));
        }
        (Some(Err(error)), _) => form.error("skills", &error),
        _ => {}
    }
    show(site, &form)
}

/// The request, if this session began it.
async fn own(site: &Site, id: &str, session: &str) -> Result<Option<Ask>, Error> {
    Ok(site.client().asks().get(id).await?.filter(|ask| ask.session.as_deref() == Some(session)))
}

pub(super) async fn result(site: &Site, language: Language, id: &str, session: &str) -> Outcome {
    let Some(ask) = own(site, id, session).await? else { return Ok(Answer::Nothing) };
    let (title, is_open, names) =
        (language.say("wallet-check"), ask.check_open(now()).is_ok(), Names::read(site).await?);
    let body = html! {
        div.head { h1 { (title) } p { (ask.description) } }
        section #result aria-live="polite" data-live=[is_open.then_some("progress")] {
            @if let Some(outcome) = &ask.outcome {
                (answered(site, language, outcome, &names))
            } @else if is_open {
                div.panel {
                    p { (language.with("wallet-check-scan", [("until", dates::moment(language, ask.expires).into())])) }
                    (scannable(language, &request_link(&ask, None), &link::interaction(&ask.url, &ask.id)))
                    @if let Some(why) = &ask.refused {
                        p.note.care { (language.say("wallet-check-refused")) }
                        (frame::technical(language, Some(why)))
                    }
                    p { a href={ (HERE) "/" (id) } { (language.say("collect-reload")) } }
                }
            } @else {
                p.note.care { (language.say("wallet-check-expired")) }
            }
        }
        form.actions method="post" action={ (HERE) "/" (id) } { button { (language.say("wallet-check-forget")) } }
    };
    Screen::of(title, PLACE, body)
}

fn answered(site: &Site, language: Language, outcome: &openid4vp::Outcome, names: &Names) -> Markup {
    let (kind, said) = match outcome {
        openid4vp::Outcome { declined: Some(_), .. } => ("none", "wallet-check-declined"),
        openid4vp::Outcome { recognised: true, .. } => ("good", "wallet-check-met"),
        openid4vp::Outcome { meets: true, .. } => ("care", "wallet-check-met-unknown"),
        _ => ("bad", "wallet-check-unmet"),
    };
    let rows = outcome.presentations.iter().flat_map(|one| one.report.credentials.iter().zip(&one.stated));
    html! {
        h2 { (tag(kind, &language.say(said))) }
        @for (row, stated) in rows {
            @let who = names.stated(language, &row.issuer, stated.issuer_name.as_deref());
            div.panel {
                h3 { (row.credential) }
                p { (language.with("profile-issued-by", [("who", who.into())])) }
                (overview::skills(site, language, &stated.skills))
                (parts::checks(language, row, false, None))
                (recognising::offer(language, row, names, stated.issuer_name.as_deref(), ""))
            }
        }
    }
}

pub(super) async fn forget(site: &Site, id: &str, session: &str) -> Outcome {
    if own(site, id, session).await?.is_some() {
        site.client().call(ForgetAsk { id: id.to_owned() }).await?;
    }
    Ok(Answer::Go(HERE.to_owned()))
}
