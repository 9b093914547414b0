//! Invitations to projects in requests and messages.

use knackmesh_protocol::team::State;
use maud::{Markup, html};

use super::PLACE;
use crate::{
    api::{Error, InvitedProject, Position},
    client::team::{invitation, invitation_as_written},
    page::{
        form::Form,
        site::Site,
        words::{Language, Translate},
    },
};

/// The ids and titles of the owner's projects that have a position to fill.
pub(crate) async fn projects(site: &Site) -> Result<Vec<(String, String)>, Error> {
    let mut rows = site.client().team().list().await?;
    rows.retain(|row| row.own == Position::Sponsor && matches!(row.state, State::Open | State::Suspended));
    Ok(rows.into_iter().map(|row| (row.id.to_string(), row.title)).collect())
}

/// The choice among them, at first of none. Nothing if there are none.
pub(crate) fn field(form: &Form, projects: &[(String, String)]) -> Markup {
    let none = (String::new(), form.language.say("project-invite-none"));
    let options = std::iter::once(none).chain(projects.iter().cloned());
    html! {
        @if !projects.is_empty() {
            (form.field("project", "project-invite-to").hint("project-invite-why").options(options))
        }
    }
}

/// The id of the project that was chosen.
pub(crate) fn chosen(form: &Form) -> Option<&str> {
    Some(form.sent.get("project")).filter(|project| !project.is_empty())
}

/// An invitation in words, without its code.
pub(crate) fn sentence(language: Language, project: &InvitedProject) -> String {
    match project.title.as_str() {
        "" => language.say("project-invite-untitled"),
        title => language.with("project-invite-text", [("title", title.into())]),
    }
}

/// An invitation, with the button that opens its project.
pub(crate) fn card(language: Language, project: &InvitedProject, is_own: bool, may_open: bool) -> Markup {
    html! {
        p { (sentence(language, project)) }
        @if may_open && is_own {
            p { a href={ (PLACE) "/" (project.contract) } { (language.say("project-read-now")) } }
        } @else if may_open {
            form.actions method="post" action={ (PLACE) "/open" } {
                input type="hidden" name="line" value=(project.invitation);
                button { (language.say("project-read-now")) }
                span.hint { (language.say("project-read-why")) }
            }
        }
    }
}

/// Follows the invitation in a text that was pasted, if it has one, and returns the address of its project.
pub(crate) async fn open(site: &Site, text: &str) -> Result<Option<String>, Error> {
    let Some(written) = invitation_as_written(text) else { return Ok(None) };
    let invitation = invitation(written)?;
    let to = format!("{PLACE}/{}", invitation.contract);
    site.client().hub().note_invitation(written).await?;
    site.client().team().follow(invitation).await?;
    Ok(Some(to))
}
