//! Invitations: a named one for an organisation, a shared one for members, and ending either.

use knackmesh_protocol::hub::moderation::InvitationRecord;
use maud::{Markup, html};

use super::{Form, Outcome, Page, Shown, Translate, concluded, organisations, refuse};
use crate::{
    api::hub::GetDesk,
    client::console::{INVITATION_TIME, named_as},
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

/// Its remaining uses are left out, so that a link that is spreading can be ended.
fn shown(page: &Page, is_valid: bool) -> Shown {
    Shown::new().fact("valid", &is_valid, page.say("console-invitation-gone"))
}

fn row(page: &Page, one: &InvitationRecord) -> Markup {
    let shared = page.say(if one.for_employers { "console-for-employers" } else { "console-for-members" });
    let name = one.named.as_ref().map_or(shared, |named| named.name.clone());
    let values = [("n", one.uses_left.into()), ("day", dates::day(page.language, one.expires).into())];
    html! {
        p.grow { b { bdi { (name) } } small { (page.language.with("console-uses", values)) " · " (one.id) } }
        form method="post" action={ (PLACE) "/end" } { (shown(page, true)) button.slim.grave name="end" value=(one.id) { (page.say("console-end")) span.quiet { ": " (name) " " (one.id) } } }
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
    let body = html! {
        (made)
        div.cols {
            (page.list(("console-valid-invitations", "console-no-invitations"), all.iter().map(|one| row(page, one)).collect()))
            div.pile {
                form.box method="post" action=(PLACE) {
                    h2 { (page.say("console-invite-organisation")) }
                    div.pad.flow {
                        (form.field("name", "console-name").hint("console-invite-organisation-hint").required())
                        (organisations::kind_field(&form).required())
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

pub(super) async fn invite(page: Page, mut form: Form) -> Outcome {
    let console = page.console();
    let made = if form.sent.get("for") == "organisation" {
        let barred = organisations::barred_namesake(&page.hub.call(GetDesk {}).await?, form.sent.get("name"));
        organisations::caution(&page, &mut form, "name", barred);
        form.required("kind");
        if form.has_faults() {
            return list(page, form).await;
        }
        let named = named_as(form.sent.get("name"), form.sent.get("kind"));
        async { console.invite(1, INVITATION_TIME, true, Some(named?)).await }.await
    } else {
        let Some(uses) = form.sent.get("uses").parse::<u32>().ok().filter(|uses| *uses > 0) else {
            form.fault("uses", page.say("console-invite-uses-needed"));
            return list(page, form).await;
        };
        console.invite(uses, INVITATION_TIME, false, None).await
    };
    match made {
        Ok(made) => draw(&page, Form::new(page.language), link(&page, &made.link)).await,
        Err(error) => {
            refuse(&mut form, &error);
            list(page, form).await
        }
    }
}

pub(super) async fn end(page: Page, mut form: Form) -> Outcome {
    let is_valid =
        page.hub.call(GetDesk {}).await?.invitations.iter().any(|one| one.id == form.sent.get("end"));
    form.check(&shown(&page, is_valid));
    if !form.has_faults() {
        let decided = page.console().end_invitation(form.sent.get("end"), "").await;
        if let Some(answer) = concluded(decided, PLACE, &mut form) {
            return Ok(answer);
        }
    }
    list(page, form).await
}
