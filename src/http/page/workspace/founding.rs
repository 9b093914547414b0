//! Newcomers: a colleague with an invitation, and an employer or a school that opens a workspace with the hub's invitation.
//!
//! Opening a link or submitting its form uses nothing up. Only the e-mailed code or a new password does.

use std::time::Duration;

use axum::{Json, response::IntoResponse};
use knackmesh_protocol::{
    hub::{directory::Kind, moderation::Named},
    limits::HEADER_VALUE_BYTES_MAX,
};
use maud::{Markup, html};
use serde_json::json;

use super::{
    entrance::{Entry, Step},
    secrets,
    server::Workspace,
    sign_in::{Goal, Progress},
};
use crate::{
    api::{Code, Error, Exit, hub::GetInvitedName, workspace::IsEmployerCode},
    client::{
        partial::Partial,
        workspace::{self, AccountState, Founding},
    },
    page::inquiry::conversation::limit,
    words::Translate,
};

/// How long a workspace may take to start.
pub(super) const START_PATIENCE: Duration = Duration::from_secs(30);

#[derive(Clone)]
pub(super) struct Newcomer {
    email: String,
    name: String,
    /// A hash.
    password: Option<String>,
    way: Way,
}

#[derive(Clone)]
enum Way {
    Invitation { workspace: String, secret: String },
    Founding(Founding),
}

fn ended() -> Error {
    Error::new(Exit::Refused, "this invitation was used, or has ended", "ask for a new one")
        .with_code(Code::INVITATION_ENDED)
}

fn not_started() -> Error {
    Error::new(
        Exit::Failed,
        "the workspace has not started",
        "try again in a minute, then tell the people who run this server",
    )
}

/// The workspace, the secret and the address of the invitation in the path.
async fn invitation(entry: &Entry) -> Result<(std::sync::Arc<Workspace>, String, String), Error> {
    let [id, secret] = [2, 3].map(|at| entry.path.split('/').nth(at).unwrap_or_default());
    let workspace = entry
        .server
        .workspace(id)
        .ok_or_else(|| if entry.server.starting.is_closed() { ended() } else { not_started() })?;
    let email = workspace::invited(&workspace.team().await?, secret)?.email.clone();
    Ok((workspace, secret.to_owned(), email))
}

/// Who can replace the expired invitation in the path. Only its secret reveals that.
async fn inviter(entry: &Entry) -> Option<String> {
    let [id, secret] = [2, 3].map(|at| entry.path.split('/').nth(at).unwrap_or_default());
    let team = entry.server.workspace(id)?.team().await.or_log("the team")?;
    let by = team.accounts.iter().find_map(|one| match &one.state {
        AccountState::Invited { digest, by, .. } if *digest == workspace::digest(secret) => Some(*by),
        _ => None,
    })?;
    let owner = team.owners().max_by_key(|one| Some(one.number) == by).map(|one| one.email.clone());
    owner.or_else(|| Some(entry.server.hub.as_ref()?.contact.clone()))
}

/// Says that an invitation has ended, and whom to ask.
fn refuse(entry: &mut Entry, field: &str, contact: &str) {
    if contact.is_empty() {
        return entry.form.error(field, &ended());
    }
    let advice = entry.form.language.with("invitation-ask", [("contact", contact.into())]);
    let sentence = format!("{} {advice}", entry.say("error-invitation-ended"));
    entry.form.fault(field, sentence);
}

async fn personal_fields(entry: &Entry) -> Result<Markup, Error> {
    let has_mail = entry.server.mail().await?.is_some();
    Ok(html! {
        (entry.form.field("name", "signin-name").complete("name").required())
        @if !has_mail { (secrets::password_fields(&entry.form)) }
    })
}

pub(super) async fn show_invitation(mut entry: Entry) -> Step {
    let (workspace, _, email) = match invitation(&entry).await {
        Err(error) if error.code == Code::INVITATION_ENDED => {
            let contact = inviter(&entry).await.ok_or(error)?;
            refuse(&mut entry, "", &contact);
            return entry.page(entry.say("colleague-expired"), "", Markup::default());
        }
        found => found?,
    };
    let language = entry.form.language;
    let body = html! {
        form.flow.job-form method="post" action=(entry.path) {
            (personal_fields(&entry).await?)
            button.main-action { (entry.say("signin-continue")) }
        }
    };
    let title = language.with("signin-join", [("organisation", workspace.name().await?.into())]);
    entry.page(title, &language.with("signin-join-how", [("email", email.into())]), body)
}

pub(super) async fn accept(mut entry: Entry) -> Step {
    let (workspace, secret, email) = invitation(&entry).await?;
    match prove(&mut entry, email, Way::Invitation { workspace: workspace.id.clone(), secret }).await? {
        Some(response) => Ok(response),
        None => show_invitation(entry).await,
    }
}

pub(super) async fn show_new(entry: Entry) -> Step {
    let Some(hub) = entry.server.hub_name() else { return Err(ended()) };
    let (form, language) = (&entry.form, entry.form.language);
    let body = html! {
        form.flow.job-form method="post" action="/new" {
            // The script fills it in from the link's fragment, and hides it.
            div data-from-fragment { (form.field("invitation", "founding-invitation").secret().required()) }
            (form.field("organisation", "hire-organisation-name").complete("organization").required())
            (form.field("email", "signin-email").kind("email").complete("username").required())
            (personal_fields(&entry).await?)
            p.actions {
                button.main-action name="for" value="hiring" { (entry.say("role-hire")) }
                button name="for" value="issuing" { (entry.say("role-issue")) }
            }
            p.hint { (language.with("founding-trust", [("hub", hub.as_str().into())])) " " (language.say("workspace-totals")) }
            p.hint { (entry.say("founding-own")) }
        }
    };
    entry.page(entry.say("founding"), &language.with("founding-how", [("hub", hub.as_str().into())]), body)
}

/// The code in the form's invitation, and the organisation that the operator named for it.
async fn invited(entry: &Entry) -> Result<(String, Option<Named>), Error> {
    entry.server.hosting().ok_or_else(ended)?;
    let code = entry.form.sent.get("invitation").rsplit('#').next().unwrap_or_default().to_owned();
    let named = entry.server.client.call(GetInvitedName { code: code.clone() }).await?;
    Ok((code, named))
}

/// The form is drawn without the link's fragment, so its script asks for this.
pub(super) async fn tell_invited(entry: Entry) -> Step {
    let (code, named) = invited(&entry).await?;
    let is_valid = entry.server.client.call(IsEmployerCode { code: code.clone() }).await?;
    let told = |named: Named| json!({ "name": named.name, "is_school": named.kind == Kind::School });
    Ok(Json(named.filter(|_| is_valid).map(told)).into_response())
}

pub(super) async fn found(mut entry: Entry) -> Step {
    let (code, named) = invited(&entry).await?;
    if !entry.server.client.call(IsEmployerCode { code: code.clone() }).await? {
        let contact = entry.server.hub.as_ref().map(|hub| hub.contact.clone()).unwrap_or_default();
        refuse(&mut entry, "invitation", &contact);
    } else if let Some(named) = named {
        entry.form.sent.set("organisation", named.name);
    }
    let organisation = entry.form.required("organisation");
    limit(&mut entry.form, "organisation", HEADER_VALUE_BYTES_MAX);
    let email = workspace::address(entry.form.sent.get("email")).unwrap_or_default();
    if email.is_empty() {
        entry.fault("email", "signin-no-address");
    } else if let Err(error) = entry.server.client.console("").check_invited(&code, &email).await {
        entry.form.error("email", &error);
    }
    let founding = Founding {
        organisation,
        owner: email.clone(),
        is_school: entry.form.sent.get("for") == "issuing",
        code: Some(code),
    };
    match prove(&mut entry, email, Way::Founding(founding)).await? {
        Some(response) => Ok(response),
        None => show_new(entry).await,
    }
}

/// Goes on with an e-mailed code, or at once with a new password. `None` if the form has faults.
async fn prove(
    entry: &mut Entry,
    email: String,
    way: Way,
) -> Result<Option<axum::response::Response>, Error> {
    let (name, has_mail) = (entry.form.required("name"), entry.server.mail().await?.is_some());
    let password =
        if has_mail { None } else { secrets::new_password(&entry.server, &mut entry.form, &email).await? };
    let newcomer = Newcomer { email: email.clone(), name, password, way };
    match has_mail {
        _ if entry.form.has_faults() => Ok(None),
        true => entry.send_code(&email, Some(Goal::Join(newcomer))),
        false => admit(entry, newcomer).await.map(Some),
    }
}

/// Activates the account of somebody who has proven her address or chosen a password.
pub(super) async fn admit(entry: &Entry, Newcomer { email, name, password, way }: Newcomer) -> Step {
    let server = &entry.server;
    let admitting = server.admitting.lock().await;
    if server.find(&email).await?.is_some() {
        let message = "this address has an account in another workspace here, and can be in only one";
        return Err(Error::new(Exit::Refused, message, "use another address").with_code(Code::ADDRESS_TAKEN));
    }
    let (id, secret) = match way {
        Way::Invitation { workspace, secret } => (workspace, secret),
        Way::Founding(founding) => server.client.hosting().create(&founding).await?,
    };
    let started = async {
        loop {
            let opened = server.opened.notified();
            match server.workspace(&id) {
                Some(workspace) => return workspace,
                None => opened.await,
            }
        }
    };
    let workspace = tokio::time::timeout(START_PATIENCE, started).await.map_err(|_| not_started())?;
    let account = workspace.client().workspace().accept(&secret, &name, password.as_deref()).await?;
    server.bind(&email, &id);
    drop(admitting);
    workspace.client().acting_as(account.number).workspace().record("joined", None, Vec::new()).await;
    entry.advance(Progress::of(&id, &account, "/")).await
}
