//! The hubs of a search: which were searched, the cards of the others, and joining a further one.

use knackmesh_protocol::time::Timestamp;
use maud::{Markup, html};

use super::{
    Access, dates,
    form::Form,
    labels::Labels,
    places,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::client::{
    hub::{HubOutcome, HubSearch},
    invitation::InvitationKind,
    search::{HubCards, SearchReport},
};

const HERE: &str = "/employer-hubs";

/// What one hub has done with a search.
pub(super) fn outcome(language: Language, hub: &HubSearch) -> String {
    let named = ("hub", hub.label.as_str().into());
    let until = |at: Timestamp| ("when", dates::moment(language, at).into());
    match (hub.limit_until, hub.lacks_profiles(), hub.outcome) {
        (Some(at), ..) => language.with("complete-hub-limited", [named, until(at)]),
        (None, true, HubOutcome::Refused) => language.with("complete-hub-no-profiles", [named]),
        (None, true, HubOutcome::Partial | HubOutcome::Truncated | HubOutcome::Limited) => {
            language.with("complete-hub-some-profiles", [named])
        }
        (None, _, outcome) => language.with(&format!("complete-hub-{}", outcome.as_str()), [named]),
    }
}

/// "Searched 11 of 12 hubs. Sample Guild did not answer." `None` if no hub's profiles are missing.
pub(super) fn missing(language: Language, hubs: &[HubSearch]) -> Option<String> {
    let (searched, all) = HubSearch::searched(hubs);
    let count = language.with("found-hubs", [("searched", searched.into()), ("hubs", all.into())]);
    let each = hubs.iter().filter(|hub| hub.lacks_profiles()).map(|hub| outcome(language, hub));
    (searched < all).then(|| Vec::from_iter([count].into_iter().chain(each)).join(" "))
}

/// Why there are no profiles, and how to be confirmed.
pub(super) fn unconfirmed(language: Language) -> Markup {
    html! {
        p.note.care #unconfirmed {
            (language.say("found-unconfirmed")) " " a href=(HERE) { (language.say("employer-hubs-title")) }
        }
    }
}

/// What stands above the results.
pub(super) fn notes(language: Language, report: &SearchReport) -> Markup {
    html! {
        @if report.first_reading { p.note { (language.say("found-hubs-see")) } }
        @if report.unconfirmed {
            (unconfirmed(language))
        } @else if report.partial {
            p.note {
                (missing(language, &report.hubs).unwrap_or_else(|| language.say("found-partial")))
                " " a href="#complete" { (language.say("complete")) }
            }
        }
    }
}

/// The cards of the hubs whose profiles were not read.
pub(super) fn cards(site: &Site, language: Language, hubs: &[HubCards]) -> Markup {
    let labels = Labels::new(site, language);
    html! {
        @if !hubs.is_empty() {
            section #cards {
                h2 { (language.say("found-cards")) }
                p.soft { (language.say("found-cards-why")) }
                @for hub in hubs {
                    h3 { (language.with("found-cards-at", [("hub", hub.label.as_str().into()), ("cards", hub.cards.len().into())])) }
                    (super::inviting::confirmation_link(language, &hub.node))
                    ul.panel.ruled-list {
                        @for card in &hub.cards {
                            li.row-head {
                                span {
                                    (Vec::from_iter(card.skills.iter().map(|skill| labels.of(skill))).join(", "))
                                    @if let Some(region) = &card.region { " · " (places::region(language, region)) }
                                }
                                (super::inviting::link(language, &hub.node, &card.card))
                            }
                        }
                    }
                }
            }
        }
    }
}

pub(super) async fn show(site: &Site, form: &Form) -> Outcome {
    let (language, client) = (form.language, site.client());
    let (joined, partners) = (client.hub().joined().await?, client.hub().partner_names().await?);
    let (title, is_owner) = (language.say("employer-hubs-title"), site.allows(Access::Owner));
    let body = html! {
        div.head { h1 { (title) } p { (language.say("found-hubs-see")) } }
        (form.summary())
        @if !joined.is_empty() {
            ul.panel.ruled-list {
                @for hub in &joined {
                    li.row-head {
                        b { (hub.label) }
                        @if is_owner && client.hub().may_leave(hub) {
                            form method="post" action={ (HERE) "/leave" } {
                                button.slim name="hub" value=(hub.node) { (language.say("employer-hubs-leave")) }
                            }
                        }
                    }
                }
            }
        }
        @if !partners.is_empty() { p { (language.with("employer-hubs-partners", [("hubs", partners.join(", ").into())])) } }
        @if is_owner {
            form.panel.flow method="post" action=(HERE) {
                (form.field("invitation", "employer-hubs-link").secret().hint("employer-hubs-hint").required())
                button.main-action { (language.say("employer-hubs-join")) }
            }
        }
    };
    Screen::with_form(title, "/find", form, body)
}

pub(super) async fn join(site: &Site, mut form: Form) -> Outcome {
    let invitation = form.required("invitation");
    if !form.has_faults() && InvitationKind::of(&invitation) != InvitationKind::HubEmployer {
        form.fault("invitation", form.language.say("employer-hubs-not-one"));
    }
    if !form.has_faults() {
        match site.client().hub().join(&invitation).await {
            Ok(_) => return Ok(Answer::Go(HERE.to_owned())),
            Err(error) => form.error("invitation", &error),
        }
    }
    show(site, &form).await
}

pub(super) async fn leave(site: &Site, mut form: Form) -> Outcome {
    match site.client().hub().leave_joined(form.sent.get("hub")).await {
        Ok(_) => Ok(Answer::Go(HERE.to_owned())),
        Err(error) => {
            form.error("", &error);
            show(site, &form).await
        }
    }
}
