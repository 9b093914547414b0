//! Which organisations may issue statutory licences: the question about new schools, and the form of each organisation.

use knackmesh_protocol::{
    hub::{
        directory::Kind,
        moderation::{OrganisationRecord, Status},
    },
    key::Did,
    vocabulary::licence,
};
use maud::{Markup, html};

use super::{AT_ONCE, Answer, Form, Outcome, Page, Shown, Translate, concluded, organisations};
use crate::{api::hub::GetDesk, client::console::Desk, page::labels::Labels};

/// The licences of these organisations, and whether each is confirmed.
fn shown<'o>(page: &Page, all: impl IntoIterator<Item = &'o OrganisationRecord>) -> Shown {
    let labels = Labels::new(&page.site, page.language);
    all.into_iter().fold(Shown::new(), |shown, one| {
        let named = Vec::from_iter(one.licences.iter().flatten().map(|id| labels.of(id)));
        let id = match one.status {
            Status::Confirmed if named.is_empty() => "console-licensing-now-none",
            Status::Confirmed => "console-licensing-now",
            _ => "console-licensing-now-unconfirmed",
        };
        let now = page
            .language
            .with(id, [("name", one.name.as_str().into()), ("licences", named.join("; ").into())]);
        shown.fact(&one.did, &(one.status, &one.licences), now)
    })
}

/// Lists the confirmed schools that the operator has not answered for. Until then, none of their licences counts.
pub(super) fn question(page: &Page, desk: &Desk) -> Markup {
    let schools = Vec::from_iter(desk.organisations.iter().filter(|one| one.awaits_licences()).take(AT_ONCE));
    html! {
        @if !schools.is_empty() {
            form.box method="post" action="/console/licensing/none" {
                h2 { (page.say("console-licensing-question")) }
                div.pad.flow {
                    p { (page.say("console-licensing-why")) " " (page.say("console-licensing-open")) }
                    (shown(page, schools.iter().copied()))
                    @for one in &schools {
                        input type="hidden" name="did" value=(one.did);
                        p { a href={ (organisations::address(&one.did)) "#licensing" } { bdi { (one.name) } } }
                    }
                    button { (page.say("console-licensing-none")) }
                }
            }
        }
    }
}

pub(super) fn panel(page: &Page, form: &Form, one: &OrganisationRecord) -> Markup {
    if one.status != Status::Confirmed || one.kind == Kind::Association {
        return Markup::default();
    }
    let (labels, named) =
        (Labels::new(&page.site, page.language), one.licences.as_deref().unwrap_or_default());
    let others = licence::all()
        .iter()
        .map(|known| &known.id)
        .filter(|id| licence::is_statutory(id) && !named.contains(id));
    let mut options = Vec::from_iter(others.map(|id| (id.to_string(), labels.of(id))));
    options.sort_by_cached_key(|(_, label)| label.to_lowercase());
    options.insert(0, (String::new(), page.say("console-licensing-nothing")));
    html! {
        form.box #licensing method="post" action="/console/licensing" {
            h2 { (page.say("console-licensing")) }
            div.pad.flow {
                p { (page.say("console-licensing-why")) }
                input type="hidden" name="did" value=(one.did);
                (shown(page, [one]))
                @for id in named {
                    label.pick { input type="checkbox" name="licence" value=(id.as_str()) checked; (labels.of(id)) }
                }
                (form.field("licence", "console-licensing-add").options(options))
                button { (page.say("console-licensing-save")) }
            }
        }
    }
}

pub(super) async fn save(page: Page, mut form: Form) -> Outcome {
    let did = page.console().did_of(form.sent.get("did")).await?;
    let known = page.console().organisation(did.as_str()).await?;
    form.check(&shown(&page, &known));
    if form.has_faults() {
        return organisations::show(page, form).await;
    }
    let licences = form.sent.all("licence").filter_map(|id| id.parse().ok()).collect();
    let decided = page.console().authorise(did, licences, "").await;
    match concluded(decided, organisations::PLACE, &mut form) {
        Some(answer) => Ok(answer),
        None => organisations::show(page, form).await,
    }
}

pub(super) async fn none(page: Page, mut form: Form) -> Outcome {
    let schools: Vec<Did> = form.sent.all("did").filter_map(|did| did.parse().ok()).collect();
    let desk = page.hub.call(GetDesk {}).await?;
    form.check(&shown(&page, desk.organisations.iter().filter(|one| schools.contains(&one.did))));
    if form.has_faults() {
        return organisations::list(page, form).await;
    }
    page.console().authorise_none(&schools).await?;
    Ok(Answer::Go(organisations::PLACE.to_owned()))
}
