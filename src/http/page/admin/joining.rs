//! Joining a network by an invitation, and inviting others.

use maud::{Markup, html};

use super::{
    form::Form,
    hubs,
    parts::copyable,
    settings,
    site::{Answer, Outcome, Site},
};
use crate::{
    api::ConditionReport,
    client::{admin::InviteReport, invitation::InvitationKind},
    network::Audience,
    words::Translate,
};

pub(super) fn section(form: &Form, condition: &ConditionReport) -> Markup {
    let language = form.language;
    let is_alone = condition.network.as_ref().is_none_or(|network| network.peers.is_empty());
    html! {
        section #join {
            h2 { (language.say("join-title")) }
            form.panel.flow method="post" action="/join" {
                (form.field("invitation", "join-by").secret().hint("join-hint").required())
                button.main-action[is_alone] { (language.say("join-now")) }
            }
        }
        section #inviting {
            h2 { (language.say("invite-title")) }
            div.panel {
                @match condition.network.as_ref().and_then(InviteReport::of) {
                    Some(invitation) => {
                        p { b { (language.say(audience(invitation.audience))) } }
                        p { (language.say("invite")) }
                        (copyable(language, "invite", &invitation.addresses.join(" "), "invite-copy"))
                    }
                    None => { p { (language.say("invite-none")) } }
                }
            }
        }
    }
}

/// The message that says for whom an invitation works.
const fn audience(audience: Audience) -> &'static str {
    match audience {
        Audience::Machine => "invite-machine",
        Audience::LocalNetwork => "invite-local",
        Audience::Relayed => "invite-relayed",
        Audience::Internet => "invite-internet",
    }
}

/// Joins by what somebody sent: addresses or a domain, with or without the command before them.
pub(super) async fn join(site: &Site, mut form: Form) -> Outcome {
    let invitation = form.required("invitation");
    // Without a code, a hub's link only joins its network.
    if matches!(InvitationKind::of(&invitation), InvitationKind::HubMember | InvitationKind::HubEmployer) {
        hubs::accept(site, &mut form, "invitation", &invitation).await;
        if !form.has_faults() {
            return Ok(Answer::Go("/settings#hubs".to_owned()));
        }
    } else if !form.has_faults() {
        match site.client().admin().join(&invitation).await {
            Ok(_) => return Ok(Answer::Go("/settings#network".to_owned())),
            Err(error) => form.error("invitation", &error),
        }
    }
    settings::show(site, form).await
}
