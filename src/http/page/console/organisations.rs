//! Organisations: those that wait, the directory, and the decision about one or about its request.

use knackmesh_protocol::{
    hub::{
        directory::{Hires, Kind},
        moderation::{Entry, Measure, OrganisationRecord, Status, Target},
    },
    key::Did,
};
use maud::{Markup, html};

use super::{
    Answer, Form, Outcome, Page, Shown, Translate, concluded, invitations, licensing, matches, part, search,
    shown_case,
};
use crate::{
    api::{
        Error,
        hub::{GetDesk, GetLog},
        party::resembles,
    },
    client::console::{CaseKind, Desk, KINDS, named_as},
    page::{dates, form::Field, inquiry::names, parts},
};

pub(super) const PLACE: &str = "/console/organisations";
/// The latest entries of the log in which a bar's reason is looked for.
const REASONS_SEARCHED: usize = 1000;

pub(super) fn address(did: &Did) -> String {
    format!(
        "/console/organisation?{}",
        form_urlencoded::Serializer::new(String::new()).append_pair("did", did.as_str()).finish()
    )
}

fn name(page: &Page, one: &OrganisationRecord) -> String {
    match one.name.as_str() {
        "" => page.language.with("names-unnamed", [("code", parts::person(one.did.as_str()).into())]),
        name => name.to_owned(),
    }
}

fn kind(page: &Page, kind: Kind) -> String {
    page.say(match kind {
        Kind::School => "console-kind-school",
        Kind::Association => "console-kind-association",
        _ => "console-kind-employer",
    })
}

fn status(page: &Page, one: &OrganisationRecord) -> String {
    page.say(match one.status {
        _ if one.is_held() => "console-status-held",
        Status::Waiting => "console-status-waiting",
        Status::Invited => "console-status-invited",
        Status::Confirmed => "console-status-confirmed",
        Status::Declined => "console-status-declined",
        Status::Barred => "console-status-barred",
    })
}

/// The confirmed organisation that an unconfirmed one could be taken for.
fn namesake(desk: &Desk, one: &OrganisationRecord) -> Option<String> {
    let confirmed = desk.organisations.iter().filter(|other| other.status == Status::Confirmed);
    let mut alike =
        confirmed.filter(|other| one.status != Status::Confirmed && resembles(&one.name, &other.name));
    alike.next().map(|other| other.name.clone())
}

/// The barred organisation that a name could be taken for.
pub(super) fn barred_namesake(desk: &Desk, name: &str) -> Option<String> {
    let mut barred = desk.organisations.iter().filter(|one| one.bars_name());
    barred.find(|one| resembles(name, &one.name)).map(|one| one.name.clone())
}

fn barred_note(page: &Page, barred: String) -> Markup {
    html! { p.note.care { (page.language.with("console-barred-lookalike", [("other", barred.into())])) } }
}

/// Holds a form back once if the name in `field` resembles a `barred` one.
pub(super) fn caution(page: &Page, form: &mut Form, field: &str, barred: Option<String>) {
    if let Some(barred) = barred.filter(|_| !form.is_heeded(field)) {
        form.caution(field, html! { (barred_note(page, barred)) p { (page.say("console-barred-another")) } });
    }
}

/// The reason in the log for which it is barred, or nothing.
async fn reason_of_bar(page: &Page, known: Option<&OrganisationRecord>) -> Result<String, Error> {
    let Some(one) = known.filter(|one| one.status == Status::Barred) else { return Ok(String::new()) };
    let log = page.hub.call(GetLog { before: None, most: REASONS_SEARCHED }).await?;
    let is_its_bar = |entry: &Entry| {
        entry.at == one.since && entry.action.starts_with("bar") && entry.subject.contains(&one.name)
    };
    Ok(log.into_iter().find(is_its_bar).map(|entry| entry.reason).unwrap_or_default())
}

/// An organisation's name and status. `reason` is that of its bar, which only a refusal shows.
pub(super) fn shown_organisation(page: &Page, known: Option<&OrganisationRecord>, reason: &str) -> Shown {
    let now = match known {
        Some(one) if reason.is_empty() => format!("{}: {}", name(page, one), status(page, one)),
        Some(one) => format!("{}: {} ({reason})", name(page, one), status(page, one)),
        None => page.say("console-status-stranger"),
    };
    Shown::new().fact(
        "organisation",
        &known.map(|one| (&one.name, one.kind, one.status, one.held, one.hires())),
        now,
    )
}

fn row(page: &Page, desk: &Desk, one: &OrganisationRecord) -> Markup {
    let detail = html! {
        @if one.hires() == Hires::Agency && one.kind == Kind::Employer { (page.say("console-kind-agency")) } @else { (kind(page, one.kind)) }
        " · " (status(page, one)) @if let Some(domain) = &one.domain { " · " (domain) }
        @if let Some(other) = namesake(desk, one) { br; (parts::tag("care", &page.language.with("console-lookalike", [("other", other.into())]))) }
    };
    page.row(&name(page, one), detail, Some(one.since), &address(&one.did))
}

fn waits(one: &OrganisationRecord) -> bool {
    matches!(one.status, Status::Waiting | Status::Invited) && !one.name.is_empty()
}

/// Requests from the site, and organisations that have come by themselves; oldest first.
pub(super) fn waiting(page: &Page, desk: &Desk) -> Vec<Markup> {
    let asking = desk.cases.iter().filter(|case| case.kind == CaseKind::Request).map(|case| {
        let detail = html! { (page.say("console-asks")) " · " bdi { (case.email) } };
        (case.at, page.row(&case.title, detail, Some(case.at), &format!("/console/requests/{}", case.number)))
    });
    let mut rows: Vec<_> = desk
        .organisations
        .iter()
        .filter(|one| waits(one))
        .map(|one| (one.since, row(page, desk, one)))
        .chain(asking)
        .collect();
    rows.sort_by_key(|(at, _)| *at);
    rows.into_iter().map(|(_, row)| row).collect()
}

pub(super) async fn school_requests(page: &Page) -> Result<Vec<Markup>, Error> {
    let row = |one: &OrganisationRecord| {
        html! {
            form.grow.flow method="post" action="/console/organisation" {
                p { b { bdi { (one.name) } } br; (page.say("console-school-request")) }
                input type="hidden" name="did" value=(one.did);
                input type="hidden" name="name" value=(one.name);
                input type="hidden" name="kind" value=(choice(Kind::School, one.hires()));
                (shown_organisation(page, Some(one), ""))
                p.actions {
                    button.slim name="do" value="confirm" { (page.say("console-school-confirm")) }
                    button.slim name="do" value="keep" { (page.say("console-school-dismiss")) }
                }
            }
        }
    };
    let requests = page.hub.hosting().school_requests().await?;
    Ok(requests.iter().map(|(_, one)| row(one)).collect())
}

pub(super) async fn list(page: Page, form: Form) -> Outcome {
    let desk = page.hub.call(GetDesk {}).await?;
    let mut others: Vec<&OrganisationRecord> =
        desk.organisations.iter().filter(|one| !waits(one) && matches(&form.sent, &one.name)).collect();
    others.sort_by_cached_key(|one| (one.status != Status::Confirmed, one.name.to_lowercase()));
    let (others, more) = part(&page, others, &form.sent, PLACE);
    let schools = school_requests(&page).await?;
    let waiting = schools.into_iter().chain(waiting(&page, &desk)).take(super::AT_ONCE).collect();
    let body = html! {
        (page.list(("console-to-confirm", "console-none-to-confirm"), waiting))
        (super::readers::question(&page, &desk))
        (licensing::question(&page, &desk))
        p { a href=(super::readers::PLACE) { (page.say("console-readers")) } }
        (search(&page, &form, PLACE))
        (page.list(("console-directory", "console-no-organisations"), others.into_iter().map(|one| row(&page, &desk, one)).collect()))
        (more)
        details {
            summary { (page.say("console-by-id")) }
            form.line.two action="/console/organisation" { (form.field("did", "console-by-id-field").required()) button { (page.say("console-review")) } }
        }
    };
    page.screen(page.say("console-organisations"), PLACE, &form, body).await
}

/// How members see an organisation, and what the hub knows of it anyway.
pub(super) async fn about(page: &Page, did: &Did, stated: Option<&str>) -> Result<Markup, Error> {
    let (language, desk) = (page.language, page.hub.call(GetDesk {}).await?);
    let known = desk.organisations.iter().find(|one| one.did == *did);
    let stated = stated.or(known.map(|one| one.name.as_str()));
    let party = page.hub.inquiry().directory().await?.party(did.as_str(), stated);
    let reports =
        desk.cases.iter().filter(|case| case.target == Some(Target::Organisation(did.clone()))).count();
    let jobs = page.console().postings().await?.iter().filter(|one| one.listing.row.by == *did).count();
    let reason = reason_of_bar(page, known).await?;
    let fact = |id: &str, value: &str| html! { @if !value.is_empty() { dt { (page.say(id)) } dd { bdi { (value) } } } };
    Ok(html! {
        p { a href=(address(did)) { (names::badge(language, &party, did.as_str())) } }
        dl.known {
            (fact("console-status", &known.map_or_else(|| page.say("console-status-stranger"), |one| status(page, one))))
            @if let Some(one) = known {
                (fact("console-bar-reason", &reason))
                (fact("console-hires", &super::readers::hires_words(page, one.hires())))
                (fact("console-since", &dates::day(language, one.since)))
                (fact("console-contact", &one.contact))
                (fact(if one.domain.is_some() { "console-website-proven" } else { "console-website-stated" }, &one.website))
            }
            (fact("console-check-code", &names::check_code(did.as_str()).unwrap_or_default()))
            (fact("console-open-reports", &reports.to_string()))
            (fact("console-postings", &jobs.to_string()))
        }
    })
}

pub(super) fn kind_field(form: &Form) -> Field<'_> {
    let open =
        form.sent.get("kind").is_empty().then(|| (String::new(), form.language.say("console-kind-choose")));
    let kinds = KINDS.map(|(kind, ..)| (kind.to_owned(), form.language.say(&format!("console-kind-{kind}"))));
    form.field("kind", "console-kind").options(open.into_iter().chain(kinds))
}

fn name_fields(form: &Form) -> Markup {
    html! { (form.field("name", "console-name").hint("console-name-hint")) (kind_field(form)) }
}

/// The choice that stands for an organisation. One that fits none is offered as its kind.
fn choice(kind: Kind, hires: Hires) -> &'static str {
    let fitting = KINDS.into_iter().find(|one| (one.1, one.2) == (kind, hires));
    fitting.map_or(if kind == Kind::School { "hiring-school" } else { "employer" }, |one| one.0)
}

fn fill(form: &mut Form, name: &str, kind: &str) {
    if form.sent.get("do").is_empty() {
        form.sent.set("name", name);
        form.sent.set("kind", kind);
    }
}

pub(super) async fn show(page: Page, mut form: Form) -> Outcome {
    let did = page.console().did_of(form.sent.get("did")).await?;
    let known = page.console().organisation(did.as_str()).await?;
    let desk = page.hub.call(GetDesk {}).await?;
    // A confirmed name is given to a second party only by typing it.
    if let Some(one) = &known {
        // Until it is confirmed, an agency is listed as an employer.
        let kind = choice(one.kind, one.hires());
        let is_assumed = kind == "employer" && one.status != Status::Confirmed;
        fill(
            &mut form,
            if namesake(&desk, one).is_some() { "" } else { &one.name },
            if is_assumed { "" } else { kind },
        );
    }
    let actions: &[&str] = match known.as_ref().map(|one| (one.status, one.keys.is_empty())) {
        None => &["confirm", "bar"],
        Some((Status::Barred, _)) => &["lift"],
        Some((Status::Declined, _)) => &["confirm", "bar"],
        Some((_, true)) => &["confirm", "decline", "bar"],
        Some(_) => &["confirm", "warn", "decline", "bar"],
    };
    let fields = html! {
        input type="hidden" name="did" value=(did);
        (shown_organisation(&page, known.as_ref(), ""))
        @if actions.contains(&"confirm") { (name_fields(&form)) }
    };
    let body = html! {
        div.cols {
            section.box { h2 { (page.say("console-known")) } div.pad.flow { (about(&page, &did, None).await?) } }
            @if known.as_ref().is_none_or(|one| one.kind != Kind::Association) { (page.decision(&form, "/console/organisation", actions, fields)) }
        }
        @if let Some(one) = &known { (licensing::panel(&page, &form, one))
        p { a href=(super::keys::address(&did)) { (page.say("key-replace")) } } }
    };
    let title = known.map_or_else(|| page.say("console-status-stranger"), |one| name(&page, &one));
    page.screen(title, PLACE, &form, body).await
}

pub(super) async fn decide(page: Page, mut form: Form) -> Outcome {
    let console = page.console();
    let did = console.did_of(form.sent.get("did")).await?;
    let known = console.organisation(did.as_str()).await?;
    let reason = reason_of_bar(&page, known.as_ref()).await?;
    form.check(&shown_organisation(&page, known.as_ref(), &reason));
    if form.sent.get("do") == "confirm" {
        form.required("kind");
    }
    if form.has_faults() {
        return show(page, form).await;
    }
    let sent = &form.sent;
    let measure = match sent.get("do") {
        "confirm" => {
            // The choices do not cover every answer, so an unchanged one keeps it.
            let kept = known.as_ref().filter(|one| choice(one.kind, one.hires()) == sent.get("kind"));
            let named = named_as(sent.get("name"), sent.get("kind"));
            named.map(|named| Measure::Confirm(did, named.hiring(kept.map(OrganisationRecord::hires))))
        }
        "keep" => {
            page.hub.hosting().dismiss_school_request(&did).await?;
            return Ok(Answer::Go(PLACE.to_owned()));
        }
        "warn" => Ok(Measure::Warn(Target::Organisation(did))),
        "decline" => Ok(Measure::Decline(did)),
        "bar" => Ok(Measure::Bar(did)),
        "lift" => Ok(Measure::Lift(did)),
        _ => return Ok(Answer::Nothing),
    };
    let decided = async { console.decide(measure?, sent.get("reason"), sent.get("name"), None).await }.await;
    match concluded(decided, PLACE, &mut form) {
        Some(answer) => Ok(answer),
        None => show(page, form).await,
    }
}

pub(super) async fn show_request(page: Page, number: u64, mut form: Form) -> Outcome {
    let case = page.console().case(number).await?.row;
    let Some(asked) = case.named.as_ref().filter(|_| case.closed.is_none()) else {
        return Ok(Answer::Go(PLACE.to_owned()));
    };
    fill(&mut form, &case.title, choice(asked.kind, asked.hires.unwrap_or(asked.kind.hires())));
    let barred = barred_namesake(&page.hub.call(GetDesk {}).await?, &case.title);
    let fields = html! { (shown_case(&page, &case)) (name_fields(&form)) };
    let lookalike = page.hub.inquiry().directory().await?.vouching.resembled(&case.title);
    let body = html! {
        div.cols {
            section.box {
                h2 { (page.say("console-asks")) }
                div.pad.flow {
                    dl.known {
                        dt { (page.say("console-website-stated")) } dd { bdi { (case.text) } }
                        dt { (page.say("console-contact")) } dd { bdi { (case.email) } }
                    }
                    @if let Some(other) = lookalike { p.note.care { (page.language.with("console-lookalike", [("other", other.into())])) } }
                    @if let Some(barred) = barred { (barred_note(&page, barred)) }
                    p.soft { (page.say("console-request-how")) }
                }
            }
            (page.decision(&form, &format!("/console/requests/{number}"), &["confirm", "decline"], fields))
        }
    };
    page.screen(case.title.clone(), PLACE, &form, body).await
}

pub(super) async fn decide_request(page: Page, number: u64, mut form: Form) -> Outcome {
    let (console, sent) = (page.console(), &form.sent);
    shown_case(&page, &console.case(number).await?.row).check(sent, page.language)?;
    let decided = match sent.get("do") {
        "confirm" => {
            async {
                console
                    .grant_request(
                        number,
                        Some(named_as(sent.get("name"), sent.get("kind"))?),
                        sent.get("reason"),
                    )
                    .await
            }
            .await
        }
        "decline" => console.decline_request(number, sent.get("reason")).await,
        _ => return Ok(Answer::Nothing),
    };
    // Without an e-mail, the operator passes the link on.
    if let Some(link) =
        decided.as_ref().ok().filter(|decided| decided.unsent > 0).and_then(|decided| decided.link.as_deref())
    {
        let body = html! { p.note.care { (page.say("console-unsent")) } (invitations::link(&page, link)) };
        return page.screen(page.say("console-invitations"), PLACE, &form, body).await;
    }
    match concluded(decided, PLACE, &mut form) {
        Some(answer) => Ok(answer),
        None => show_request(page, number, form).await,
    }
}
