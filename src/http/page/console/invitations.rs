//! Invitations: a named one for an organisation, a shared one for members, and ending either.

use knackmesh_protocol::hub::moderation::InvitationRecord;
use maud::{Markup, html};

use super::{Form, Outcome, Page, Translate, concluded};
use crate::{
    api::hub::GetDesk,
    client::console::{INVITATION_TIME, named},
    page::dates,
    qr,
};

const PLACE: &str = "/console/invitations";

/// The hub keeps only its hash, so it is shown once.
pub(super) fn link(page: &Page, link: &str) -> Markup {
    html! {
        section.box #new-link {
            h2 { (page.say("console-link")) }
            div.pad.flow { p { code { (link) } } p.soft { (page.say("console-link-once")) } (qr::svg(link).unwrap_or_default()) }
        }
    }
}

fn row(page: &Page, one: &InvitationRecord) -> Markup {
    let shared = page.say(if one.for_employers { "console-for-employers" } else { "console-for-members" });
    let name = one.named.as_ref().map_or(shared, |named| named.name.clone());
    let values = [("n", one.uses_left.into()), ("day", dates::day(page.language, one.expires).into())];
    html! {
        p.grow { b { bdi { (name) } } small { (page.language.with("console-uses", values)) " · " (one.id) } }
        form method="post" action=(PLACE) { button.slim.grave name="end" value=(one.id) { (page.say("console-end")) span.quiet { ": " (name) " " (one.id) } } }
    }
}

pub(super) async fn list(page: Page, form: Form) -> Outcome {
    draw(&page, form, Markup::default()).await
}

async fn draw(page: &Page, mut form: Form, made: Markup) -> Outcome {
    let mut all = page.hub.call(GetDesk {}).await?.invitations;
    all.sort_by_key(|one| std::cmp::Reverse(one.expires));
    if form.sent.get("uses").is_empty() {
        form.sent.set("uses", "500");
    }
    let kinds =
        ["employer", "school"].map(|kind| (kind.to_owned(), page.say(&format!("console-kind-{kind}"))));
    let body = html! {
        (made)
        div.cols {
            (page.list(("console-valid-invitations", "console-no-invitations"), all.iter().map(|one| row(page, one)).collect()))
            div.pile {
                form.box method="post" action=(PLACE) {
                    h2 { (page.say("console-invite-organisation")) }
                    div.pad.flow {
                        (form.field("name", "console-name").hint("console-invite-organisation-hint").required())
                        (form.field("kind", "console-kind").options(kinds))
                        button.main-action name="for" value="organisation" { (page.say("console-invite-organisation-now")) }
                    }
                }
                form.box method="post" action=(PLACE) {
                    h2 { (page.say("console-invite-members")) }
                    div.pad.flow {
                        (form.field("uses", "console-invite-uses").kind("number").required())
                        button name="for" value="members" { (page.say("console-invite-members-now")) }
                    }
                }
            }
        }
    };
    page.screen(page.say("console-invitations"), PLACE, &form, body).await
}

pub(super) async fn change(page: Page, mut form: Form) -> Outcome {
    let (console, sent) = (page.console(), &form.sent);
    let made = match sent.get("for") {
        "organisation" => {
            async {
                console
                    .invite(
                        1,
                        INVITATION_TIME,
                        true,
                        Some(named(sent.get("name"), sent.get("kind") == "school")?),
                    )
                    .await
            }
            .await
        }
        "members" => {
            console.invite(sent.get("uses").parse().unwrap_or(0), INVITATION_TIME, false, None).await
        }
        _ => {
            let decided = console.end_invitation(sent.get("end"), "").await;
            return match concluded(decided, PLACE, &mut form) {
                Some(answer) => Ok(answer),
                None => list(page, form).await,
            };
        }
    };
    match made {
        Ok(made) => draw(&page, Form::new(page.language), link(&page, &made.link)).await,
        Err(error) => {
            form.error("", &error);
            list(page, form).await
        }
    }
}
