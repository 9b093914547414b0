//! An owner's settings: how colleagues sign in, backups, moving out, and closing.

use std::io::Read;

use axum::{
    body::{Body, Bytes},
    http::header,
    response::IntoResponse,
};
use maud::{Markup, html};

use super::{provider, team::PLACE};
use crate::{
    api::{Code, Error, Exit, hub::ChangeHosted, workspace::ConfirmRestore},
    client::workspace::{HostedChange, Provider, Team},
    page::{
        dates,
        form::Form,
        seat::{Seat, not_allowed},
        site::{Answer, Outcome, Screen},
    },
    system,
    words::Translate,
};

pub(super) const HERE: &str = "/workspace";
const CHUNK_BYTES: u64 = 256 * 1024;

fn tick(form: &Form, name: &str, label: &str) -> Markup {
    html! {
        div {
            (form.at(name))
            label.pick { input id=(name) type="checkbox" name=(name) value="yes" checked[!form.sent.get(name).is_empty()]; (form.language.say(label)) }
        }
    }
}

fn sign_in(seat: &Seat, form: &mut Form) -> Markup {
    let (language, provider) = (form.language, seat.team.provider.as_ref());
    if !["issuer", "authenticator", "required"].iter().any(|field| form.is_faulty(field)) {
        let yes = |is_set| if is_set { "yes" } else { "" };
        form.sent.set("issuer", provider.map_or("", |one| &one.issuer));
        form.sent.set("client", provider.map_or("", |one| &one.client_id));
        form.sent.set("required", yes(provider.is_some_and(|one| one.is_required)));
        form.sent.set("authenticator", yes(seat.team.requires_authenticator));
    }
    html! {
        form.panel.flow.job-form method="post" action={ (HERE) "/sign-in" } {
            h2 { (language.say("workspace-sign-in")) }
            (tick(form, "authenticator", "workspace-require-authenticator"))
            details open[provider.is_some() || form.is_faulty("issuer")] {
                summary { (language.say("workspace-provider")) }
                div.flow {
                    p { (language.say("workspace-provider-how")) " " code { (provider::return_url(&seat.place.server)) } }
                    (form.field("issuer", "workspace-issuer").hint("workspace-issuer-hint"))
                    (form.field("client", "workspace-client"))
                    (form.field("secret", "workspace-secret").hint("workspace-secret-hint").kind("password").complete("off"))
                    (tick(form, "required", "workspace-require-provider"))
                }
            }
            button { (language.say("hire-save")) }
        }
    }
}

pub(super) async fn show(seat: &Seat, mut form: Form) -> Outcome {
    let (language, is_hosted) =
        (form.language, seat.place.server.hub.is_some() && !seat.place.workspace.is_association);
    let is_leaving = *seat.place.workspace.is_leaving.borrow();
    let hosting = seat.place.server.client.hosting();
    let has_moved = is_leaving && hosting.registered(&seat.place.workspace.id).await?.arrived.is_some();
    let title = language.say("workspace-settings");
    let body = html! {
        div.head { h1 { (title) } @if is_hosted { p { (language.say("workspace-totals")) } } }
        (form.summary())
        @if let Some(since) = seat.team.in_doubt_since {
            form.panel.flow.job-form #restored method="post" action={ (HERE) "/restored" } {
                h2 { (language.say("workspace-restored-title")) }
                p { (language.with("workspace-restored-how", [("when", dates::moment(language, since).into())])) }
                button { (language.say("workspace-restored-confirm")) }
            }
        }
        @if is_leaving {
            form.note.care.flow method="post" action={ (HERE) "/stay" } {
                p { (language.say("workspace-leaving")) }
                pre.raw { "knack node restore knack-backup.age\nknack workspace set-up DOMAIN --smtp URL --mail-from ADDRESS\nknack up" }
                p { (language.say("workspace-leaving-then")) }
                button { (language.say("workspace-stay")) }
            }
        } @else {
            (sign_in(seat, &mut form))
        }
        form.panel.flow.job-form method="post" action={ (HERE) "/backup" } {
            h2 { (language.say("backup")) }
            p { (language.say("workspace-backup-why")) }
            (form.field("phrase", "backup-phrase").hint("backup-phrase-hint").kind("password").complete("new-password").required())
            (form.field("again", "backup-again").kind("password").complete("new-password").required())
            button.main-action[is_leaving] { (language.say("backup-save")) }
        }
        @if is_hosted && !is_leaving {
            form.panel.flow.job-form method="post" action={ (HERE) "/move" } {
                h2 { (language.say("workspace-move")) }
                p { (language.say("workspace-move-why")) }
                button { (language.say("workspace-pause")) }
            }
        }
        @if is_hosted {
            form.panel.flow.job-form method="post" action={ (HERE) "/close" } {
                h2 { (language.say("workspace-close")) }
                @if is_leaving && !has_moved { p.note.care { (language.say("workspace-close-unmoved")) } }
                p { (language.say(if has_moved { "workspace-close-moved" } else { "workspace-close-why" })) }
                (form.field("confirm", "workspace-close-confirm").required())
                button.grave { (language.say("workspace-close")) }
            }
        }
    };
    Screen::with_form(title, PLACE, &form, body)
}

pub(super) async fn set_sign_in(seat: &Seat, mut form: Form) -> Outcome {
    let (language, earlier) = (form.language, seat.team.provider.as_ref());
    let [mut issuer, client_id, secret] =
        ["issuer", "client", "secret"].map(|field| form.sent.get(field).to_owned());
    let [requires_authenticator, is_required] =
        ["authenticator", "required"].map(|field| !form.sent.get(field).is_empty());
    // A provider that is out of service can still be made optional.
    let is_known = earlier.is_some_and(|earlier| earlier.issuer == issuer && earlier.client_id == client_id);
    let mut failure = None;
    if !issuer.is_empty() && (is_required || !is_known) {
        let found = provider::issuer(&seat.place.server, &issuer).await;
        match found {
            Ok(spelling) => issuer = spelling,
            Err(error) => failure = Some(error),
        }
    }
    // The saved secret goes to no other provider, and identities do not carry over to one.
    let same = earlier.filter(|earlier| earlier.issuer == issuer && earlier.client_id == client_id);
    let secret = same.filter(|_| secret.is_empty()).map_or(secret, |same| same.secret.clone());
    let provider = (!issuer.is_empty()).then_some(Provider { issuer, client_id, secret, is_required });
    if requires_authenticator && seat.account.authenticator.is_none() {
        form.fault("authenticator", language.say("workspace-own-authenticator"));
    }
    if let Some(provider) = &provider {
        if provider.client_id.is_empty() || provider.secret.is_empty() {
            form.fault("issuer", language.say("workspace-provider-incomplete"));
        } else if let Some(error) = &failure {
            form.error("issuer", error);
        } else if is_required && (same.is_none() || seat.account.identity.is_none()) {
            form.fault("required", language.say("workspace-own-link"));
        }
    }
    if form.has_faults() {
        return show(seat, form).await;
    }
    let is_newly_required = is_required && !earlier.is_some_and(|earlier| earlier.is_required);
    let save = |team: &mut Team| {
        (team.provider, team.requires_authenticator) = (provider.clone(), requires_authenticator);
        for account in &mut team.accounts {
            account.identity.take_if(|_| same.is_none());
            // Sessions that began without the provider end.
            account.epoch +=
                u32::from(is_newly_required && account.is_active() && account.number != seat.account.number);
        }
        Ok(())
    };
    seat.client.workspace().change(save).await?;
    seat.place.workspace.team().await?;
    Ok(Answer::Go(HERE.to_owned()))
}

/// Pauses the workspace for a move, so that the next backup has everything, or resumes it.
pub(super) async fn set_leaving(seat: &Seat, is_leaving: bool) -> Outcome {
    let (server, workspace) = (&seat.place.server, &seat.place.workspace);
    server.hosting().ok_or_else(not_allowed)?;
    server
        .client
        .call(ChangeHosted {
            id: workspace.id.clone(),
            change: if is_leaving { HostedChange::Leave } else { HostedChange::Stay },
        })
        .await?;
    workspace.is_leaving.send_replace(is_leaving);
    let mark = |team: &mut Team| {
        team.is_moving = is_leaving;
        Ok(())
    };
    seat.client.workspace().change(mark).await?;
    seat.client.workspace().record(if is_leaving { "moved" } else { "stayed" }, None, Vec::new()).await;
    Ok(Answer::Go(HERE.to_owned()))
}

/// The ordinary backup, as a download.
pub(super) async fn back_up(seat: &Seat, mut form: Form) -> Outcome {
    if form.sent.verbatim("phrase") != form.sent.verbatim("again") {
        form.fault("again", form.language.say("backup-differ"));
        return show(seat, form).await;
    }
    let no_room = |e: std::io::Error| {
        Error::new(Exit::Failed, format!("the backup was not written: {e}"), "try again later")
    };
    let folder = tempfile::Builder::new()
        .prefix("restoring-")
        .tempdir_in(seat.client.home()?.dir())
        .map_err(no_room)?;
    let (path, _turn) = (folder.path().join("backup.age"), seat.place.heavy_turn().await);
    let bytes = match seat.client.admin().backup(&path, form.sent.verbatim("phrase")).await {
        Ok(report) => report.bytes,
        Err(error) => {
            form.error(if error.code == Code::PASSPHRASE_TOO_SHORT { "phrase" } else { "" }, &error);
            return show(seat, form).await;
        }
    };
    seat.client.key_replacement().record_download(seat.account.number).await?;
    let chunks = futures::stream::try_unfold(
        (std::fs::File::open(&path).map_err(no_room)?, folder),
        async |(mut file, folder)| {
            let read = move || {
                let mut chunk = Vec::new();
                (&mut file).take(CHUNK_BYTES).read_to_end(&mut chunk)?;
                Ok((!chunk.is_empty()).then(|| (Bytes::from(chunk), (file, folder))))
            };
            system::spawn_blocking(read).await.map_err(std::io::Error::other)?
        },
    );
    let headers = [
        (header::CONTENT_TYPE, "application/octet-stream".to_owned()),
        (header::CONTENT_DISPOSITION, "attachment; filename=\"knack-backup.age\"".to_owned()),
        (header::CONTENT_LENGTH, bytes.to_string()),
    ];
    Ok(Answer::Response(
        (headers, Body::from_stream::<_>(futures::TryStreamExt::map_err(chunks, |e: std::io::Error| e)))
            .into_response(),
    ))
}

pub(super) async fn close(seat: &Seat, mut form: Form) -> Outcome {
    let (server, workspace, language) = (&seat.place.server, &seat.place.workspace, form.language);
    server.hosting().ok_or_else(not_allowed)?;
    let name = workspace.name().await?;
    if form.sent.get("confirm").to_lowercase() != name.to_lowercase() {
        form.fault("confirm", language.with("workspace-close-name", [("name", name.into())]));
        return show(seat, form).await;
    }
    let is_deleted = server.client.hosting().close(&workspace.id).await?;
    let title = language.say(if is_deleted { "workspace-closed" } else { "workspace-closing" });
    let body =
        html! { div.done role="status" { h1 { (title) } p { (language.say("workspace-closed-why")) } } };
    Ok(Answer::Document(Screen { title, place: Screen::NO_MENU, body }))
}

pub(super) async fn confirm_restore(seat: &Seat) -> Outcome {
    if seat.team.in_doubt_since.is_some() {
        seat.client.call(ConfirmRestore {}).await?;
    }
    Ok(Answer::Go("/".to_owned()))
}
