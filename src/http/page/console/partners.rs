//! Partner hubs: requests, the hubs that are followed, and the exceptions.

use knackmesh_protocol::{
    hub::moderation::{Objection, Partner, Relation},
    limits::DIRECTORY_TTL_MS,
    version::OtherVersion,
};
use maud::{Markup, html};

use super::{Answer, Form, Outcome, Page, Sent, Shown, Translate};
use crate::{
    api::{Code, Error},
    client::console::partners::StatedTerms,
    clock::now,
    page::{dates::ago, parts::tag},
};

pub(super) const PLACE: &str = "/console/partners";
/// The fields of the terms, and whether each is ticked for a new partner.
const TERMS: [(&str, bool); 3] = [("partners", true), ("jobs", true), ("licences", false)];

pub(super) async fn show(page: Page, form: Form) -> Outcome {
    let all = page.console().known_hubs().await?;
    let with = |relation| Vec::from_iter(all.iter().filter(|one| one.relation == relation));
    let (requests, removed) = (with(Relation::Requested), with(Relation::Excluded));
    let leaving = all.iter().find(|one| one.address.node.to_string() == form.sent.get("leaving"));
    let body = html! {
        @if !form.sent.get("saved").is_empty() { p role="status" { (tag("good", &page.say("console-saved"))) } }
        div.pile {
            @if let Some(one) = leaving { (removal(&page, one, &all)) } @else {
                @for one in requests { (request(&page, one)) }
                @if all.iter().any(Partner::is_followed) { (table(&page, &all)) }
                form.box method="post" action={ (PLACE) "/add" } {
                    h2 { (page.say("console-partner-new")) }
                    div.pad.flow {
                        (form.field("partner", "console-partner").hint("console-partner-hint").required())
                        (terms(&page, Some(&form.sent).filter(|sent| !sent.get("partner").is_empty())))
                        button.main-action { (page.say("console-partner-add")) }
                    }
                }
                @if !removed.is_empty() {
                    (page.list(("console-partners-removed", ""), removed.into_iter().map(|one| exception(&page, one)).collect()))
                }
            }
        }
    };
    page.screen(page.say("console-partners"), PLACE, &form, body).await
}

/// The overview's rows: requests, and partners that have gone silent while their directories still count.
pub(super) async fn rows(page: &Page) -> Result<Vec<Markup>, Error> {
    let row = |one: &Partner| {
        let counts = one.issued.is_some_and(|at| now() < at.plus_ms(DIRECTORY_TTL_MS));
        let detail = match one.relation {
            Relation::Requested => page.say("console-partner-asks"),
            _ if one.is_silent(now()) && counts => page.say("console-partner-silent"),
            _ => return None,
        };
        Some(page.row(&one.label(), html! { (detail) }, one.last_contact, PLACE))
    };
    Ok(page.console().known_hubs().await?.iter().filter_map(row).collect())
}

/// How this hub is related to these, and what it takes from them.
fn shown<'p>(page: &Page, hubs: impl IntoIterator<Item = &'p Partner>) -> Shown {
    hubs.into_iter().fold(Shown::new(), |shown, one| {
        let ticks = TERMS.iter().zip([one.terms.partners, one.terms.jobs, one.terms.licences]);
        let taken = ticks
            .filter(|(_, is_on)| *is_on)
            .map(|((name, _), _)| page.say(&format!("console-terms-{name}-short")));
        let state = match one.relation {
            Relation::Requested => page.say("console-partner-asks"),
            Relation::Excluded => page.say("console-partners-removed"),
            _ => Vec::from_iter([page.say("console-partner-followed")].into_iter().chain(taken)).join(" · "),
        };
        shown.fact(
            &one.address.node,
            &(one.relation, one.terms, &one.address.url),
            format!("{}: {state}", one.label()),
        )
    })
}

fn site(one: &Partner) -> String {
    let host = one.address.url.as_deref().map(|url| url.trim_start_matches("https://"));
    host.map_or_else(|| one.address.node.to_string(), knackmesh_protocol::text::shown)
}

fn terms(page: &Page, sent: Option<&Sent>) -> Markup {
    html! {
        @for (name, is_usual) in TERMS {
            label.option {
                input type="checkbox" name=(name) value="yes" checked[sent.map_or(is_usual, |sent| sent.get(name) == "yes")];
                span { b { (page.say(&format!("console-terms-{name}"))) } small { (page.say(&format!("console-terms-{name}-what"))) } }
            }
        }
    }
}

fn request(page: &Page, one: &Partner) -> Markup {
    html! {
        form.box method="post" action=(PLACE) {
            h2 { bdi { (one.label()) } }
            div.pad.flow {
                p { (page.language.with("console-partner-request", [("site", site(one).into())])) }
                (shown(page, [one]))
                (terms(page, None))
                div.actions {
                    button name="admit" value=(one.address.node) { (page.say("console-partner-agree")) }
                    button name="remove" value=(one.address.node) { (page.say("console-partner-decline")) }
                }
            }
        }
    }
}

fn table(page: &Page, all: &[Partner]) -> Markup {
    let (contact, columns) = (
        page.say("console-partner-contact"),
        TERMS.map(|(name, _)| page.say(&format!("console-terms-{name}-short"))),
    );
    html! {
        form.panel.flow method="post" action=(PLACE) {
            (shown(page, all.iter().filter(|one| one.is_followed())))
            table.table.long-labels {
                caption { (page.say("console-partners-followed")) }
                thead { tr {
                    th scope="col" { (page.say("console-partner-hub")) }
                    th scope="col" { (contact) }
                    @for column in &columns { th scope="col" { (column) } }
                    th scope="col" { span.quiet { (page.say("remove")) } }
                } }
                tbody {
                    @for one in all.iter().filter(|one| one.is_followed()) {
                        @let ticks = [(one.relation == Relation::Direct).then_some(one.terms.partners), Some(one.terms.jobs), Some(one.terms.licences)];
                        tr {
                            th scope="row" {
                                input type="hidden" name="listed" value=(one.address.node);
                                bdi { (one.label()) } br;
                                small.soft {
                                    (site(one))
                                    @if let Some(first) = one.introducer(all) {
                                        " · " (page.language.with("console-partner-through", [("name", first.label().into())]))
                                    }
                                }
                            }
                            td data-name=(contact) { (state(page, one)) }
                            @for (((name, _), column), tick) in TERMS.iter().zip(&columns).zip(ticks) {
                                td data-name=[tick.map(|_| column)] {
                                    @if let Some(is_on) = tick {
                                        label.pick {
                                            input type="checkbox" name=(name) value=(one.address.node) checked[is_on];
                                            span.quiet { (column) ": " (one.label()) }
                                        }
                                    }
                                }
                            }
                            td { a href={ (PLACE) "?leaving=" (one.address.node) } { (page.say("remove")) span.quiet { " " (one.label()) } } }
                        }
                    }
                }
            }
            button { (page.say("console-save")) }
        }
    }
}

fn state(page: &Page, one: &Partner) -> Markup {
    html! {
        (one.last_contact.map_or_else(|| page.say("console-partner-never"), |at| ago(page.language, at)))
        @if one.is_silent(now()) || one.other_version.is_some() {
            " " (tag("care", &page.say(match one.other_version {
                Some(OtherVersion::Older) => "console-partner-older",
                Some(OtherVersion::Newer) => "console-partner-newer",
                None => "console-partner-silent",
            })))
            @if let Some(end) = one.issued.map(|at| at.plus_ms(DIRECTORY_TTL_MS)) {
                @let sentence = if now() < end { "console-partner-until" } else { "console-partner-ended" };
                br; small.soft { (page.language.with(sentence, [("day", page.language.day(end).into())])) }
            }
        } @else if one.awaits_agreement() {
            br; small.soft { (page.say("console-partner-waiting")) }
        }
    }
}

fn removal(page: &Page, one: &Partner, all: &[Partner]) -> Markup {
    let behind =
        Vec::from_iter(all.iter().filter(|other| other.introducer(all) == Some(one)).map(Partner::label));
    html! {
        form.box method="post" action=(PLACE) {
            h2 { bdi { (one.label()) } }
            div.pad.flow {
                (shown(page, [one]))
                p { (page.say("console-partner-removal")) }
                p { b { (page.say("console-partner-graduates")) } }
                @if !behind.is_empty() {
                    label.option {
                        input type="checkbox" name="keep" value="yes" checked;
                        span { b { (page.say("console-partner-keep")) } small { (behind.join(", ")) } }
                    }
                }
                div.actions {
                    button.main-action name="remove" value=(one.address.node) { (page.say("remove")) }
                    a href=(PLACE) { (page.say("console-partner-stay")) }
                }
            }
        }
    }
}

fn exception(page: &Page, one: &Partner) -> Markup {
    html! {
        p.grow { b { bdi { (one.label()) } } small { (site(one)) } }
        form method="post" action=(PLACE) {
            (shown(page, [one]))
            button.slim name="undo" value=(one.address.node) { (page.say("console-partner-again")) span.quiet { ": " (one.label()) } }
        }
    }
}

/// The boxes that are ticked with this value.
fn ticked(sent: &Sent, value: &str) -> StatedTerms {
    let is_ticked = |name| Some(sent.all(name).any(|one| one == value));
    StatedTerms { partners: is_ticked("partners"), licences: is_ticked("licences"), jobs: is_ticked("jobs") }
}

async fn apply(page: &Page, sent: &Sent) -> Result<(), Error> {
    let (console, stated) = (page.console(), ticked(sent, "yes"));
    match (sent.get("remove"), sent.get("admit"), sent.get("listed")) {
        _ if !sent.get("undo").is_empty() => console.readmit_partner(sent.get("undo")).await,
        ("", "", _) => {
            // Direct partners come last, since their terms decide which others stay.
            for one in console.partners().await?.iter().rev() {
                let id = one.address.node.to_string();
                if sent.all("listed").any(|listed| listed == id) {
                    console.set_partner_terms(one, ticked(sent, &id)).await?;
                }
            }
            Ok(())
        }
        ("", which, _) => {
            console.admit_partner(console.known_hub(which).await?.ok_or(Objection::Unknown)?, stated).await
        }
        (which, ..) => console.remove_partner(which, sent.get("keep") == "yes").await,
    }
}

pub(super) async fn change(page: Page, mut form: Form) -> Outcome {
    let mut hubs = page.console().known_hubs().await?;
    hubs.retain(|one| {
        let id = one.address.node.to_string();
        ["remove", "admit", "undo", "listed"]
            .into_iter()
            .any(|field| form.sent.all(field).any(|named| named == id))
    });
    form.check(&shown(&page, &hubs));
    if form.has_faults() {
        return show(page, form).await;
    }
    let changed = apply(&page, &form.sent).await;
    conclude(page, form, changed).await
}

pub(super) async fn add(page: Page, form: Form) -> Outcome {
    let (console, domain, stated) = (page.console(), form.sent.get("partner"), ticked(&form.sent, "yes"));
    let added = match page.site.seat() {
        Some(_) => console.add_public_partner(domain, stated).await,
        None => console.add_partner(domain, stated).await,
    };
    conclude(page, form, added).await
}

async fn conclude(page: Page, mut form: Form, changed: Result<(), Error>) -> Outcome {
    match changed {
        Ok(()) => Ok(Answer::Go(format!("{PLACE}?saved=yes"))),
        Err(error) if error.code == Code::HUB_IDENTITY => {
            form.fault("", page.say("console-partner-other"));
            show(page, form).await
        }
        Err(error) if error.code == Code::MODERATION_INVALID => {
            form.fault("partner", page.say("console-partner-own"));
            show(page, form).await
        }
        Err(error) => {
            form.error(if form.sent.get("partner").is_empty() { "" } else { "partner" }, &error);
            show(page, form).await
        }
    }
}
