//! Home: am I visible, who is waiting for me, and which jobs are new.

use knackmesh_protocol::{consent::Readers, limits::LEASE_MAX_MS, time::Timestamp};
use maud::{Markup, html};

use super::{
    activity::{jobs, waiting},
    dates, hiding,
    parts::line_icon,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{
        Code, DeletionRow, Error, ProfileOrder, StatusReport,
        publication::{
            GetPublication, GetRenewal, ListDeletions,
            state::{Obstacle, PublicationState},
        },
    },
    client::{partial::Partial, publication::WithdrawReport},
    clock::now,
    page::{admin::hubs, issuer::collecting, preferences::Preferences, profiles, tools::projects},
    system::is_browser,
};

/// For how long the page looks again by itself who has confirmed.
const FRESH_MS: u64 = 60_000;

/// What became of a withdrawal.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Hiding {
    at: Timestamp,
    asked: usize,
    acknowledged: usize,
    /// Until when those show the entry that did not confirm, at the latest.
    until: Option<Timestamp>,
}

/// Whether she can be found, as a title and as the panel with its switch. On Home it has the screen's heading.
pub(super) async fn standing(
    site: &Site,
    language: Language,
    is_heading: bool,
) -> Result<(String, Markup), Error> {
    let (status, publication) = (site.status().await?, site.client().call(GetPublication).await?);
    let has_hub = !site.client().publication().hubs().await?.is_empty();
    let removal = crate::page::association::removal(site, language).await?;
    let is_removed = removal.is_some();
    let state = match status.published_until {
        _ if is_removed => State {
            title: language.say("home-hidden"),
            text: removal.unwrap_or_default(),
            ..State::default()
        },
        Some(until) if publication.obstacle.is_some() => obstructed(language, until, publication.obstacle),
        Some(until) if has_hub && publication.shared => visible(language, until, &publication),
        Some(until) if has_hub => unconnected(language, until, ("home-undeposited", "home-undeposited-why")),
        Some(until) if status.peers > 0 => visible(language, until, &publication),
        Some(until) if publication.shared => {
            unconnected(language, until, ("home-offline", "home-offline-why"))
        }
        Some(until) => unconnected(language, until, ("home-unconnected", "home-unconnected-why")),
        None => {
            let is_only = site.client().profiles().published_others().await?.is_empty()
                && status.published_elsewhere_until.is_none();
            hidden(language, hidden_since(site).await?, has_profile(site, &status).await?, has_hub, is_only)
        }
    };
    let heading = html! { (state.title) @if let Some(until) = &state.until { " " small { (until) } } };
    let panel = html! {
        section.standing.on[state.until.is_some()] #window aria-labelledby="state" data-live=[state.is_fresh.then_some("progress")] {
            (line_icon(if state.until.is_some() { "tab-seen" } else { "unseen" }))
            div {
                @if is_heading { h1 #state { (heading) } } @else { strong #state { (heading) } }
                (state.text)
            }
            (state.actions)
        }
        @if !publication.hiding_pending_at.is_empty() {
            p.note.care role="status" { (language.with("hide-unconfirmed", [("hub", publication.hiding_pending_at.join(", ").into())])) }
        }
        @if is_heading && !is_removed { (expiry(site, language, &publication).await?) }
    };
    Ok((state.title, panel))
}

#[derive(Default)]
struct State {
    title: String,
    /// Only while she can be found.
    until: Option<String>,
    text: Markup,
    actions: Markup,
    /// Whether confirmations may arrive at any moment.
    is_fresh: bool,
}

async fn has_profile(site: &Site, status: &StatusReport) -> Result<bool, Error> {
    Ok(status.credentials > 0
        || !site.client().wallet().profile(ProfileOrder::default()).await?.claims.is_empty())
}

pub(crate) async fn show(site: &Site, language: Language) -> Outcome {
    let status = site.status().await?;
    let publication = site.client().call(GetPublication).await?;
    let is_upgraded = publication.is_audience_unconfirmed && status.published_until.is_some();
    if is_upgraded && !Preferences::read(site.home()).was_led_to_hiding {
        Preferences::change(site.home(), |preferences| preferences.was_led_to_hiding = true)?;
        return Ok(Answer::Go(hiding::PLACE.to_owned()));
    }
    let has_profile = has_profile(site, &status).await?;
    let (waiting, jobs) = (waiting(site, language).await?, jobs(site, language, has_profile).await?);
    let (codes, hubs) = (collecting::waiting(site, language).await?, site.client().hub().list().await?);
    let has_hub = !site.client().publication().hubs().await?.is_empty();
    let others = match status.published_until {
        None => site.client().profiles().published_others().await?,
        Some(_) => Vec::new(),
    };
    let is_removed = crate::page::association::removal(site, language).await?.is_some();
    let (title, standing) = standing(site, language, true).await?;
    let body = html! {
        (standing)
        (super::seen::new_number(site, language))
        @if status.published_until.is_some() && !is_upgraded && !is_removed { p { a href="/others-see" { (language.say("profile-preview")) } } }
        @if is_upgraded { p.note.care { (language.say("home-upgraded")) " " a href="/others-see" { (language.say("changes-review")) } } }
        (collecting::arrived(site, language).await?)
        (waiting)
        (projects::overview(site, language, false).await?)
        (crate::page::jobs::enrolling::overview(site, language).await?)
        (crate::page::staff::consent::questions(site, language).await?)
        (crate::page::lifetimes::notes(site, language).await?)
        (super::notifying::reminder(site, language).await?)
        (profiles::pointers(language, others.iter().map(|name| (name.clone(), language.with("profiles-visible", [("name", profiles::called(language, name).into())])))))
        @if let Some(name) = &publication.ends_with {
            p.note { (language.with("home-ends-with", [("name", name.as_str().into())])) }
        }
        @for (name, credentials) in [("home-expiring", &publication.expiring), ("home-removed", &publication.removed)] {
            @if !credentials.is_empty() { p.note { (language.with(name, [("name", credentials.join(", ").into())])) } }
        }
        @if publication.paused {
            form.note method="post" action="/hide" {
                p { (language.say("home-paused")) }
                button { (language.say("home-paused-end")) }
            }
        }
        @if let (None, Some(until)) = (status.published_until, status.published_elsewhere_until) {
            div.note.care {
                strong { (language.with("home-elsewhere", [("until", dates::moment(language, until).into())])) }
                p { (language.say("home-elsewhere-why")) }
                form method="post" action="/hide" { button { (language.say("home-elsewhere-hide")) } }
            }
        }
        @if status.peers == 0 && status.published_until.is_none() && !has_hub {
            p.note.care { (language.say("home-alone")) " " a href="/settings#join" { (language.say("home-join")) } }
        }
        (jobs)
        @if !is_removed { (hubs::overview(language, &hubs)) }
        (codes)
        @if let Some(until) = status.published_until.filter(|_| !is_browser()) { (next(language, until, has_hub)) }
        @if status.blank { p { a href="/restore" { (language.say("welcome-restore")) } } }
        @if status.credentials > 0 && status.backed_up.is_none() && !is_browser() {
            p.note { (language.say("home-backup-why")) " " a href="/settings#backup" { (language.say("home-backup")) } }
        }
    };
    Screen::of(title, "/home", body)
}

/// The status without a publication that no search would find.
pub(crate) async fn for_header(site: &Site, status: Option<StatusReport>) -> Option<StatusReport> {
    let mut status = status?;
    if status.published_until.is_some() {
        let obstacle = site
            .client()
            .call(GetPublication)
            .await
            .or_log("the publication")
            .and_then(|state| state.obstacle);
        status.published_until.take_if(|_| obstacle.is_some_and(|one| one != Obstacle::NoContact));
    }
    Some(status)
}

/// Offers to renew a publication that expires soon, or has expired.
async fn expiry(site: &Site, language: Language, publication: &PublicationState) -> Result<Markup, Error> {
    let Some(end) = publication.lease_ending.or(publication.lease_ended) else {
        return Ok(Markup::default());
    };
    let name = if publication.lease_ended.is_some() { "home-lease-ended" } else { "home-lease-ending" };
    let renewal = site.client().call(GetRenewal {}).await?;
    Ok(html! {
        div.note.care {
            strong { (language.with(name, [("at", dates::moment(language, end).into())])) }
            (super::renewal::offer(language, renewal))
        }
    })
}

/// What became of the last withdrawal: what this page did, and who has confirmed since.
async fn hidden_since(site: &Site) -> Result<Option<Hiding>, Error> {
    let own = site.profile().hiding;
    let deletions = site.client().call(ListDeletions {}).await?;
    let of = |rows: &[DeletionRow]| {
        rows.iter().filter(|row| row.what == "published").map(|row| row.since).collect::<Vec<_>>()
    };
    let (done, waiting) = (of(&deletions.confirmed), of(&deletions.waiting));
    let Some(at) = done.iter().chain(&waiting).min().copied() else { return Ok(own) };
    let (asked, acknowledged) = (done.len() + waiting.len(), done.len());
    Ok(Some(Hiding { at, asked, acknowledged, until: own.and_then(|own| own.until) }))
}

fn pause(language: Language, more: Option<(&str, &str)>) -> Markup {
    html! {
        form.actions method="post" action="/hide" {
            button { (language.say("home-hide")) }
            @if let Some((address, name)) = more { a href=(address) { (language.say(name)) } }
        }
    }
}

fn visible(language: Language, until: Timestamp, publication: &PublicationState) -> State {
    let is_public = publication.readers.is_none_or(|readers| readers == Readers::Everybody);
    let end = if until.since_ms(now()) > LEASE_MAX_MS {
        dates::day(language, until)
    } else {
        dates::moment(language, until)
    };
    State {
        title: language.say("home-visible"),
        until: Some(language.with("home-visible-until", [("until", end.into())])),
        text: html! { @if is_public { p { (language.say("home-visible-public")) } } },
        actions: pause(language, None),
        is_fresh: false,
    }
}

/// Published, but a search would not find it.
fn obstructed(language: Language, until: Timestamp, obstacle: Option<Obstacle>) -> State {
    let (at, names) = match obstacle {
        Some(Obstacle::MailboxLost) => (until, ("home-not-visible", "hubs-lost-why")),
        Some(Obstacle::HubRestored) => (until, ("home-not-visible", "home-hub-restored-why")),
        Some(Obstacle::Clock) => (until, ("home-not-visible", "home-clock-why")),
        Some(Obstacle::NotBegun { begins }) => (begins, ("home-not-visible", "home-not-begun-why")),
        Some(Obstacle::NoContact) => (until, ("home-no-contact", "hubs-silent-why")),
        _ => (until, ("home-undeposited", "home-undeposited-why")),
    };
    let actions = pause(language, Some(("/others-see", "home-publish-again")));
    State { actions, ..unconnected(language, at, names) }
}

/// Published, with no other node to pass it on.
fn unconnected(language: Language, until: Timestamp, (title, why): (&str, &str)) -> State {
    State {
        title: language.say(title),
        text: html! { p { (language.with(why, [("until", dates::moment(language, until).into())])) } },
        actions: pause(language, Some(("/settings#join", "home-join"))),
        ..State::default()
    }
}

fn hidden(
    language: Language,
    hiding: Option<Hiding>,
    has_profile: bool,
    has_hub: bool,
    is_only: bool,
) -> State {
    let is_unconfirmed = has_hub && hiding.is_some_and(|hiding| hiding.asked > 0 && hiding.acknowledged == 0);
    let title = language.say(match (is_unconfirmed, is_only) {
        (true, _) => "home-hiding",
        (false, true) => "home-hidden",
        (false, false) => "home-unpublished-here",
    });
    // Confirmations come within seconds, or when a computer is switched on again.
    let is_fresh = hiding
        .is_some_and(|hiding| hiding.acknowledged < hiding.asked && now().since_ms(hiding.at) < FRESH_MS);
    let text = html! {
        @match hiding {
            None => { p { (language.say("home-hidden-why")) } }
            Some(_) if is_unconfirmed => { p role="status" { (language.say("error-withdrawal-unconfirmed")) } }
            // The Privacy screen lists no hub among the recipients.
            Some(hiding) if has_hub => { p role="status" { (confirmed(language, hiding)) } }
            Some(hiding) => { p role="status" { (confirmed(language, hiding)) " " a href="/seen-by#deleted" { (language.say("home-hidden-who")) } } }
        }
    };
    let actions = html! {
        @if has_profile {
            form.actions method="get" action="/stay" {
                button { (language.say("home-switch")) }
                a href="/others-see" { (language.say("changes-review")) }
            }
        } @else {
            p.actions { a.button.main-action href="/start" { (language.say("home-create")) } }
        }
    };
    State { title, until: None, text, actions, is_fresh }
}

/// How many confirmed a withdrawal, and what happens where nobody did.
fn confirmed(language: Language, hiding: Hiding) -> String {
    let at = dates::moment(language, hiding.at);
    let said = match hiding.asked {
        0 => language.with("home-hidden-alone", [("at", at.into())]),
        asked => language.with(
            "home-hidden-confirmed",
            [("at", at.into()), ("asked", asked.into()), ("confirmed", hiding.acknowledged.into())],
        ),
    };
    match hiding.until.filter(|until| hiding.acknowledged < hiding.asked && *until > now()) {
        Some(until) => {
            said + " "
                + &language.with("home-hidden-rest", [("until", dates::moment(language, until).into())])
        }
        None => said,
    }
}

/// What a published profile needs from its owner.
fn next(language: Language, until: Timestamp, has_hub: bool) -> Markup {
    html! {
        section.narrow {
            h2 { (language.say("home-next")) }
            ul {
                li { (language.say(if has_hub { "home-next-hub" } else { "home-next-running" })) }
                li { (language.say("home-next-request")) }
                li { (language.with("home-next-expires", [("until", dates::moment(language, until).into())])) }
            }
        }
    }
}

/// Ends the publication. The node goes on with it when the browser does not wait.
pub(crate) async fn hide(site: &Site) -> Outcome {
    let until = site.status().await?.published_until;
    let (asked, acknowledged) = match site.client().publication().withdraw().await {
        Ok(WithdrawReport { asked, acknowledged, .. }) => (asked, acknowledged),
        // Home says so until a hub confirms.
        Err(error) if error.code == Code::WITHDRAWAL_UNCONFIRMED => (1, 0),
        Err(error) => return Err(error),
    };
    let hiding = Hiding { at: now(), asked, acknowledged, until };
    site.profile().hiding = Some(hiding);
    Ok(Answer::Go("/home".to_owned()))
}
