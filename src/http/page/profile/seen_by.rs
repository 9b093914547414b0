//! Privacy: who has which data until when, deletion requests, and their confirmations.

use maud::{Markup, html};

use super::{
    dates,
    frame::sentence,
    labels::Labels,
    parts::{Names, tag},
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{
        ConsentRow, ConsentState, DeletionsReport, Error, InquiryState,
        inquiry::{ListConversations, ListErasuresAtHub, inbox::Conversation},
        publication::{GetPublication, GetRecordGap, ListDeletions},
    },
    clock::now,
    page::{
        inquiry::{inbox::delivery, interview, names::shared, retention},
        jobs::applying,
        privacy, profiles,
        question::Question,
        shown::Shown,
        staff,
    },
};

/// Entries on one screen.
const AT_ONCE: usize = 50;

pub(crate) async fn show(site: &Site, language: Language, asked: &Sent) -> Outcome {
    draw(site, language, asked.get("from").parse::<u32>().unwrap_or(0) as usize, &[]).await
}

async fn draw(site: &Site, language: Language, skip: usize, not_reached: &[ConsentRow]) -> Outcome {
    let publication = site.client().publication();
    let all = publication.consents(skip.saturating_add(AT_ONCE + 1), true).await?;
    let rows: Vec<&ConsentRow> = all.iter().skip(skip).take(AT_ONCE).collect();
    let published_until = site.status().await?.published_until;
    let (names, deletions) = (Names::read(site).await?, site.client().call(ListDeletions {}).await?);
    let is_held = |row: &&ConsentRow| match row.state {
        ConsentState::Given => true,
        ConsentState::Ended => row.deleted.is_none() && row.until.is_some_and(|until| until > now()),
        ConsentState::Over => false,
    };
    let (given, past): (Vec<_>, Vec<_>) = rows.iter().copied().partition(is_held);
    let applications = applying::pending(site, language, &names).await?;
    let at_hub = site.client().call(ListErasuresAtHub {}).await?;
    let open = open_conversations(site).await?;
    let gap = site.client().call(GetRecordGap).await?;
    let elsewhere = profiles::other_recipients(site, language, &names).await?;
    let staff_maps = staff::consent::section(site, language).await?;
    let schools = privacy::schools(site, language, &names).await?;
    let title = language.say("seen-title");
    let audience = if site
        .client()
        .call(GetPublication)
        .await?
        .readers
        .is_some_and(|readers| readers != knackmesh_protocol::consent::Readers::Everybody)
    {
        "seen-members"
    } else {
        "seen-public"
    };
    let body = html! {
        div.head { h1 { (title) } p { (language.say("seen-all")) } }
        p.narrow {
            @match published_until {
                Some(until) => { (language.with(audience, [("until", dates::moment(language, until).into())])) " " a href="/others-see" { (language.say("profile-preview")) } }
                None => { (language.say("seen-not-public")) }
            }
        }
        @if let Some(since) = gap {
            form.note.care method="post" action="/seen-by" {
                (shown(language, &open, None))
                p { (language.with("seen-restored", [("day", dates::day(language, since).into())])) }
                p.actions { button.slim name="recall" value="" { (language.say("seen-restored-ask")) } }
            }
        }
        @for row in not_reached {
            div.note.care role="status" {
                strong { (language.with("seen-tell", [("who", called(language, row, &names).into())])) }
                p { (language.say("seen-tell-why")) " " (row.contact) }
            }
        }
        (applications)
        (elsewhere)
        (staff_maps)
        (schools)
        @if rows.is_empty() && [&applications, &elsewhere, &staff_maps, &schools].iter().all(|part| part.0.is_empty()) {
            div.empty { h2 { (language.say("seen-none")) } p { (language.say("seen-none-why")) } }
        }
        @for (name, rows) in [("seen-now", given), ("seen-past", past)] {
            @if !rows.is_empty() {
                section { h2 { (language.say(name)) } ul.panel.ruled-list { @for row in rows { li { (line(site, language, row, &names, &deletions, &at_hub, &open)) } } } }
            }
        }
        @if all.len() > skip + rows.len() { p { a.button href={ "/seen-by?from=" (skip + AT_ONCE) } { (language.say("seen-older")) } } }
        (confirmed(language, &deletions, site.client().hub().is_member().await?))
        section { h2 { (language.say("seen-rules")) } p { a href="/settings#rules" { (language.say("seen-rules-change")) } } }
        section { h2 { (language.say("profiles-title")) } p { a href="/profiles" { (language.say("profiles-link")) } } }
        section { h2 { (language.say("counted-title")) } p { a href="/staff-consent" { (language.say("counted-paste")) } } }
        (privacy::section(language))
    };
    Screen::of(title, "/seen-by", body)
}

fn called(language: Language, row: &ConsentRow, names: &Names) -> String {
    if row.to.starts_with("did:") { names.of(language, &row.to) } else { row.to.clone() }
}

fn line(
    site: &Site,
    language: Language,
    row: &ConsentRow,
    names: &Names,
    deletions: &DeletionsReport,
    at_hub: &crate::api::inquiry::delivery::ErasuresAtHub,
    open: &[Conversation],
) -> Markup {
    let is_pending = row.state == ConsentState::Ended && row.deleted.is_none();
    let request =
        deletions.waiting.iter().rfind(|request| is_pending && request.to.as_ref() == Some(&row.to));
    let who = called(language, row, names);
    let day = |at| dates::day(language, at);
    html! {
        div.row-head {
            h3 { (sentence(&who)) }
            @match (row.state, row.deleted, row.until) {
                (_, Some(at), _) => { (tag("good", &language.with("seen-deleted", [("day", day(at).into())]))) }
                (ConsentState::Ended, None, _) => { (tag("care", &language.say("seen-asked"))) }
                (ConsentState::Over, None, _) => { (tag("none", &language.say("seen-over"))) }
                (ConsentState::Given, None, Some(until)) => { span.small.soft { (language.with("seen-until", [("day", retention::date(language, until).into())])) } }
                (ConsentState::Given, None, None) => {}
            }
        }
        p {
            (language.with("seen-got", [("day", dates::moment(language, row.at).into())]))
            @if !row.purpose.is_empty() { " " (language.with("seen-purpose", [("purpose", crate::page::jobs::facts::purpose(row.purpose_kind, &row.purpose, language).into())])) }
        }
        @if let Some(request) = request { (delivery(language, Some(&request.delivery(at_hub)))) }
        @if !row.shown.is_empty() { ul.skills { @for name in &row.items { li { (Labels::new(site, language).named(&shared(language, name))) } } } }
        @let contact = &row.contact_address;
        @if !contact.is_empty() { p.hint { (language.say("seen-contact")) ": " (contact) } }
        @if let Some(host) = row.hosted_by.as_deref() { p.hint { (language.with("hosted-processor", [("host", host.into())])) } }
        form.actions method="post" action="/seen-by" {
            @if row.state == ConsentState::Given || request.is_some_and(|request| request.trouble.is_some()) {
                (shown(language, open, Some(&row.to)))
                button.slim name="recall" value=(row.number) { (language.with("seen-back", [("who", who.clone().into())])) }
            }
            a href={ "/seen-by/" (row.number) "/receipt.json" } download="receipt.json" {
                (language.say("seen-receipt")) span.quiet { ": " (who) }
            }
        }
    }
}

/// What confirmations there are, and what one is worth.
fn confirmed(language: Language, deletions: &DeletionsReport, is_member: bool) -> Markup {
    // A member's hubs confirm a withdrawal, and have received nothing to delete.
    let count = |rows: &[crate::api::DeletionRow]| {
        rows.iter().filter(|row| !is_member || row.what != "published").count()
    };
    let (done, all) = (count(&deletions.confirmed), count(&deletions.confirmed) + count(&deletions.waiting));
    html! {
        @if all > 0 {
            section aria-labelledby="deleted" {
                h2 #deleted { (language.say("seen-deletions")) }
                div.panel {
                    p { b { (language.with("seen-deletions-of", [("done", done.into()), ("all", all.into())])) } }
                    progress max=(all) value=(done) aria-labelledby="deleted" {}
                    @if done < all { p { (language.say("seen-deletions-rest")) } }
                    details {
                        summary { (language.say("specialists")) }
                        p.raw lang="en" {
                            @for row in deletions.waiting.iter().chain(&deletions.confirmed) {
                                (row.node) " " (row.what) ", asked " (row.since)
                                @match (&row.confirmed, &row.trouble) {
                                    (Some(at), _) => { ", deleted " (at) }
                                    (None, Some(why)) => { ", " (why) }
                                    (None, None) => {}
                                }
                                "\n"
                            }
                        }
                    }
                }
                div.note { strong { (language.say("seen-deletions-worth")) } p { (language.say("seen-deletions-worth-why")) } }
            }
        }
    }
}

/// The signed record of what was agreed to, to be saved.
pub(crate) async fn receipt(site: &Site, number: u64) -> Outcome {
    let row = site.client().publication().consent(number).await?;
    let Some(record) = row.record else { return Ok(Answer::Nothing) };
    let text = serde_json::to_vec_pretty(&record).unwrap_or_default();
    Ok(Answer::File("application/json", "receipt.json".to_owned(), text))
}

/// The conversations that an erasure request would close.
async fn open_conversations(site: &Site) -> Result<Vec<Conversation>, Error> {
    let mut all = site.client().call(ListConversations { sent: false }).await?;
    all.retain(|one| {
        one.inquiry.state == InquiryState::Accepted && one.status.is_none_or(|status| !status.is_over())
    });
    Ok(all)
}

/// Those with one recipient, or else all.
fn with<'c>(open: &'c [Conversation], to: Option<&'c str>) -> impl Iterator<Item = &'c Conversation> {
    open.iter().filter(move |one| to.is_none_or(|to| one.inquiry.with == to))
}

/// What an erasure request does to a conversation.
fn result(language: Language, one: &Conversation) -> String {
    let closes = language.with("seen-back-closes", [("job", one.inquiry.role.as_str().into())]);
    let called_off = one.interview.as_ref().and_then(|one| interview::called_off(language, one));
    called_off.into_iter().fold(closes, |text, more| format!("{text} {more}"))
}

fn shown(language: Language, open: &[Conversation], to: Option<&str>) -> Shown {
    with(open, to).fold(Shown::new().part(), |shown, one| {
        let interview = one.interview.as_ref().map(|one| (one.round, one.state.as_str()));
        shown.fact(one.inquiry.number, &(one.status, interview), result(language, one))
    })
}

/// Has one recipient delete what was shown.
pub(crate) async fn recall(site: &Site, language: Language, sent: &Sent) -> Outcome {
    let from = Some(sent.get("recall").to_owned()).filter(|number| !number.is_empty());
    let row = match sent.parsed("recall")? {
        Some(number) => Some(site.client().publication().consent(number).await?),
        None => None,
    };
    let (to, open) = (row.as_ref().map(|row| row.to.as_str()), open_conversations(site).await?);
    shown(language, &open, to).check(sent, language)?;
    let (along, names) =
        (site.client().privacy().affected_by_erasure(from.as_deref()).await?, Names::read(site).await?);
    let button = match &row {
        Some(row) => language.with("seen-back", [("who", called(language, row, &names).into())]),
        None => language.say("seen-restored-ask"),
    };
    let lines = [language.say("seen-back-result")]
        .into_iter()
        .chain(with(&open, to).map(|one| result(language, one)))
        .chain(along.iter().map(|one| privacy::ends_too(language, one, &names)));
    let question = Question::new(language.say("seen-back-title"), Vec::from_iter(lines).join("\n"), button);
    if let Some(asked) = question.ask(language, sent, "/seen-by") {
        return asked;
    }
    let not_reached = site.client().publication().request_erasure(from).await?.not_reached;
    match not_reached.is_empty() {
        true => Ok(Answer::Go("/seen-by".to_owned())),
        false => draw(site, language, 0, &not_reached).await,
    }
}
