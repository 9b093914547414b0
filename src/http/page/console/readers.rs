//! Who reads members' profiles: the question who hires, and the limits of organisations and partners.

use knackmesh_protocol::{
    hub::{
        directory::Hires,
        moderation::{OrganisationRecord, Status},
    },
    limits::{PARTNER_PROFILES_PER_PERIOD, PROFILES_PER_DAY, PROFILES_PER_PERIOD},
    time::Timestamp,
};
use maud::{Markup, html};

use super::{AT_ONCE, Answer, Form, Outcome, Page, Shown, Translate, matches, organisations, part, search};
use crate::{
    api::{Error, hub::GetDesk},
    client::console::{
        Desk,
        readers::{HubReaders, ReadingOrganisation, ReadingPartner},
    },
    page::{dates, parts::tag},
};

pub(super) const PLACE: &str = "/console/readers";
/// The multiples of the limits that a form offers.
const FACTORS: [u32; 5] = [1, 2, 5, 10, 25];

pub(super) fn hires_words(page: &Page, hires: Hires) -> String {
    page.say(&format!("console-hires-{hires}"))
}

fn hires_select(page: &Page, field: &str, of: &str, chosen: Hires) -> Markup {
    html! {
        select name=(field) aria-label=(format!("{}: {of}", page.say("console-hires"))) {
            @for one in Hires::ALL { option value=(one.as_str()) selected[one == chosen] { (hires_words(page, one)) } }
        }
    }
}

fn factor_words(page: &Page, factor: u32) -> String {
    page.language.with("console-limits-factor", [("n", factor.into())])
}

fn factor_select(page: &Page, of: &str, chosen: u32) -> Markup {
    let offered = std::collections::BTreeSet::from_iter(FACTORS.into_iter().chain([chosen]));
    html! {
        select name="factor" aria-label=(format!("{}: {of}", page.say("console-limits"))) {
            @for factor in offered { option value=(factor) selected[factor == chosen] { (factor_words(page, factor)) } }
        }
    }
}

fn shown_answers<'o>(page: &Page, all: impl IntoIterator<Item = &'o OrganisationRecord>) -> Shown {
    all.into_iter().fold(Shown::new(), |shown, one| {
        let now = hires_words(page, one.hires());
        shown.fact(&one.did, &one.hires, format!("{}: {now}", one.name))
    })
}

/// Asks once about the organisations that were listed without saying whether they hire.
pub(super) fn question(page: &Page, desk: &Desk) -> Markup {
    let open = Vec::from_iter(desk.organisations.iter().filter(|one| one.awaits_hires()).take(AT_ONCE));
    html! {
        @if !open.is_empty() {
            form.box #hires method="post" action="/console/hires" {
                h2 { (page.say("console-hires-question")) }
                p.pad { (page.say("console-hires-why")) }
                (shown_answers(page, open.iter().copied()))
                ul.lines {
                    @for one in &open {
                        li {
                            p.grow {
                                a href=(organisations::address(&one.did)) { bdi { (one.name) } }
                                @if one.status != Status::Confirmed { small { (page.say("console-hires-unconfirmed")) } }
                            }
                            (hires_select(page, one.did.as_str(), &one.name, one.hires()))
                        }
                    }
                }
                p.pad { button { (page.say("console-hires-save")) } }
            }
        }
    }
}

pub(super) async fn answer(page: Page, mut form: Form) -> Outcome {
    let mut asked = page.hub.call(GetDesk {}).await?.organisations;
    asked.retain(|one| !form.sent.get(one.did.as_str()).is_empty());
    form.check(&shown_answers(&page, &asked));
    if form.has_faults() {
        return organisations::list(page, form).await;
    }
    let answer = |one: &OrganisationRecord| {
        Some((one.did.clone(), form.sent.get(one.did.as_str()).parse::<Hires>().ok()?))
    };
    let answers = asked.iter().filter_map(answer).collect();
    page.console().set_hires(answers).await?;
    Ok(Answer::Go(organisations::PLACE.to_owned()))
}

fn usage(page: &Page, received: u64, until: Option<Timestamp>) -> Markup {
    html! {
        (page.language.with("console-readers-received", [("n", received.into())]))
        @if let Some(until) = until {
            " " (tag("care", &page.language.with("console-limit-until", [("day", dates::day(page.language, until).into())])))
        }
    }
}

fn shown_organisation(page: &Page, one: &ReadingOrganisation) -> Shown {
    let hires = hires_words(page, one.hires);
    let now = format!("{}: {hires} · {}", one.name, factor_words(page, one.factor));
    Shown::new().fact(&one.did, &(one.hires, one.factor, one.reads), now)
}

fn shown_partner(page: &Page, one: &ReadingPartner) -> Shown {
    let reads = page.say(if one.reads { "console-reads-yes" } else { "console-reads-no" });
    let now = format!("{}: {reads} · {}", one.name, factor_words(page, one.factor));
    Shown::new().fact(&one.peer_id, &(one.reads, one.factor), now)
}

fn save_button(page: &Page, of: &str) -> Markup {
    html! { button.slim { (page.say("console-save")) span.quiet { ": " (of) } } }
}

fn organisation_row(page: &Page, one: &ReadingOrganisation) -> Markup {
    html! {
        p.grow {
            b { bdi { (one.name) } }
            small {
                @if let Some(hub) = &one.confirmed_by { (page.language.with("console-readers-through", [("hub", hub.as_str().into())])) " · " }
                @if one.reads { (usage(page, one.received, one.limit_until)) } @else { (page.say("console-readers-none")) }
            }
        }
        form.actions method="post" action=(PLACE) {
            input type="hidden" name="did" value=(one.did);
            (shown_organisation(page, one))
            @if one.confirmed_by.is_none() { (hires_select(page, "hires", &one.name, one.hires)) }
            @if one.reads { (factor_select(page, &one.name, one.factor)) }
            (save_button(page, &one.name))
        }
    }
}

fn partner_row(page: &Page, one: &ReadingPartner) -> Markup {
    html! {
        p.grow { b { bdi { (one.name) } } small { (usage(page, one.received, one.limit_until)) } }
        form.actions method="post" action=(PLACE) {
            input type="hidden" name="partner" value=(one.peer_id);
            (shown_partner(page, one))
            select name="reads" aria-label=(format!("{}: {}", page.say("console-readers-partners"), one.name)) {
                option value="yes" selected[one.reads] { (page.say("console-reads-yes")) }
                option value="no" selected[!one.reads] { (page.say("console-reads-no")) }
            }
            (factor_select(page, &one.name, one.factor))
            (save_button(page, &one.name))
        }
    }
}

/// The overview's rows: those that a limit holds back.
pub(super) async fn rows(page: &Page) -> Result<Vec<Markup>, Error> {
    let row = |name: &str, until: Timestamp| {
        let detail =
            page.language.with("console-limit-until", [("day", dates::day(page.language, until).into())]);
        page.row(name, html! { (detail) }, None, PLACE)
    };
    let mut reached = page.hub.call(crate::api::hub::ListLimitsReached {}).await?;
    reached.retain(|one| crate::clock::now() < one.until);
    Ok(reached
        .iter()
        .map(|one| row(if one.partner.is_some() { &one.confirmed_by } else { &one.name }, one.until))
        .collect())
}

pub(super) async fn show(page: Page, form: Form) -> Outcome {
    let HubReaders { mut organisations, partners } = page.console().readers().await?;
    organisations.retain(|one| matches(&form.sent, &one.name));
    let (listed, more) = part(&page, organisations, &form.sent, PLACE);
    let limits = [
        ("day", PROFILES_PER_DAY.into()),
        ("month", PROFILES_PER_PERIOD.into()),
        ("partner", PARTNER_PROFILES_PER_PERIOD.into()),
    ];
    let body = html! {
        @if !form.sent.get("saved").is_empty() { p role="status" { (tag("good", &page.say("console-saved"))) } }
        p.soft { (page.language.with("console-readers-how", limits)) }
        (search(&page, &form, PLACE))
        (page.list(("console-organisations", "console-no-organisations"), listed.iter().map(|one| organisation_row(&page, one)).collect()))
        (more)
        @if !partners.is_empty() {
            (page.list(("console-readers-partners", ""), partners.iter().map(|one| partner_row(&page, one)).collect()))
        }
    };
    page.screen(page.say("console-readers"), organisations::PLACE, &form, body).await
}

pub(super) async fn save(page: Page, mut form: Form) -> Outcome {
    let (console, factor) = (page.console(), form.sent.parsed::<u32>("factor")?);
    let (did, partner) = (form.sent.get("did").to_owned(), form.sent.get("partner").to_owned());
    let all = console.readers().await?;
    let of_partner =
        all.partners.iter().find(|one| one.peer_id == partner).map(|one| shown_partner(&page, one));
    let of_organisation = all
        .organisations
        .iter()
        .find(|one| one.did.as_str() == did)
        .map(|one| shown_organisation(&page, one));
    form.check(&of_partner.or(of_organisation).unwrap_or_else(Shown::new));
    if !form.has_faults() {
        let saved = match partner.is_empty() {
            true => console.change_reader(&did, form.sent.get("hires").parse().ok(), factor).await,
            false => {
                console.change_partner_reading(&partner, Some(form.sent.get("reads") == "yes"), factor).await
            }
        };
        match saved {
            Ok(()) => return Ok(Answer::Go(format!("{PLACE}?saved=yes"))),
            Err(error) => form.error("", &error),
        }
    }
    show(page, form).await
}
