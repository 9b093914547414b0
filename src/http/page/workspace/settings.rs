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
    api::{
        Code, Error, Exit,
        hub::ChangeHosted,
        workspace::{ConfirmRestore, GetTeam},
    },
    client::workspace::{HostedChange, Provider, Team},
    page::{
        dates,
        form::Form,
        seat::{Seat, not_allowed},
        shown::Shown,
        site::{Answer, Outcome, Screen},
    },
    system,
    words::{Language, Translate},
};

pub(super) const HERE: &str = "/workspace";
const SIGN_IN: &str = "/workspace/sign-in";
const CHUNK_BYTES: u64 = 256 * 1024;

fn tick(form: &Form, name: &str, label: &str) -> Markup {
    html! {
        div {
            (form.at(name))
            label.pick { input id=(name) type="checkbox" name=(name) value="yes" checked[!form.sent.get(name).is_empty()]; (form.language.say(label)) }
        }
    }
}

fn shown_rules(language: Language, team: &Team) -> Shown {
    let provider = team.provider.as_ref().map(|one| (&one.issuer, &one.client_id, one.is_required));
    let now = match provider {
        Some((issuer, _, true)) => {
            language.with("workspace-now-provider-required", [("issuer", issuer.as_str().into())])
        }
        Some((issuer, _, false)) => {
            language.with("workspace-now-provider", [("issuer", issuer.as_str().into())])
        }
        None => language.say("workspace-now-no-provider"),
    };
    let is_required = team.requires_authenticator;
    let rule = if is_required { "workspace-now-authenticator" } else { "workspace-now-no-authenticator" };
    Shown::new().fact("provider", &provider, now).fact("authenticator", &is_required, language.say(rule))
}

/// Whether the workspace is paused, and whether its own server has taken over.
async fn state_of_move(seat: &Seat) -> Result<(bool, bool), Error> {
    let (is_leaving, hosting) =
        (*seat.place.workspace.is_leaving.borrow(), seat.place.server.client.hosting());
    Ok((is_leaving, is_leaving && hosting.registered(&seat.place.workspace.id).await?.arrived.is_some()))
}

fn shown_move(language: Language, state: (bool, bool)) -> Shown {
    let now = match state {
        (false, _) => "workspace-now-running",
        (true, false) => "workspace-now-paused",
        (true, true) => "workspace-now-moved",
    };
    Shown::new().fact("move", &state, language.say(now))
}

fn shown_restore(language: Language, team: &Team) -> Shown {
    let now = match team.in_doubt_since {
        Some(since) => language.with("workspace-restored", [("when", dates::moment(language, since).into())]),
        None => language.say("workspace-now-confirmed"),
    };
    Shown::new().fact("restore", &team.in_doubt_since, now)
}

fn sign_in(seat: &Seat, team: &Team, form: &mut Form) -> Markup {
    let (language, provider) = (form.language, team.provider.as_ref());
    if !form.sent.address.starts_with(SIGN_IN) {
        let yes = |is_set| if is_set { "yes" } else { "" };
        form.sent.set("issuer", provider.map_or("", |one| &one.issuer));
        form.sent.set("client", provider.map_or("", |one| &one.client_id));
        form.sent.set("required", yes(provider.is_some_and(|one| one.is_required)));
        form.sent.set("authenticator", yes(team.requires_authenticator));
    }
    html! {
        form.panel.flow.job-form method="post" action=(SIGN_IN) {
            (shown_rules(language, team))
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
    let (team, (is_leaving, has_moved)) = (seat.place.workspace.team().await?, state_of_move(seat).await?);
    let shown = shown_move(language, (is_leaving, has_moved));
    let title = language.say("workspace-settings");
    let body = html! {
        div.head { h1 { (title) } @if is_hosted { p { (language.say("workspace-totals")) } } }
        (form.summary())
        @if let Some(since) = team.in_doubt_since {
            form.panel.flow.job-form #restored method="post" action={ (HERE) "/restored" } {
                (shown_restore(language, &team))
                h2 { (language.say("workspace-restored-title")) }
                p { (language.with("workspace-restored-how", [("when", dates::moment(language, since).into())])) }
                button { (language.say("workspace-restored-confirm")) }
            }
        }
        @if is_leaving {
            form.note.care.flow method="post" action={ (HERE) "/stay" } {
                (shown)
                p { (language.say("workspace-leaving")) }
                pre.raw { "knack node restore knack-backup.age\nknack workspace set-up DOMAIN --smtp URL --mail-from ADDRESS\nknack up" }
                p { (language.say("workspace-leaving-then")) }
                button { (language.say("workspace-stay")) }
            }
        } @else {
            (sign_in(seat, &team, &mut form))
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
                (shown)
                h2 { (language.say("workspace-move")) }
                p { (language.say("workspace-move-why")) }
                button { (language.say("workspace-pause")) }
            }
        }
        @if is_hosted {
            form.panel.flow.job-form method="post" action={ (HERE) "/close" } {
                (shown)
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
    let team = seat.place.workspace.team().await?;
    let (language, earlier) = (form.language, team.provider.as_ref());
    form.check(&shown_rules(language, &team));
    if form.has_faults() {
        return show(seat, form).await;
    }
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
pub(super) async fn set_leaving(seat: &Seat, is_leaving: bool, mut form: Form) -> Outcome {
    let (server, workspace) = (&seat.place.server, &seat.place.workspace);
    server.hosting().ok_or_else(not_allowed)?;
    form.check(&shown_move(form.language, state_of_move(seat).await?));
    if form.has_faults() {
        return show(seat, form).await;
    }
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
        (std::fs::File::open(&path).map_err(no_room)?, folder, seat.client.clone()),
        async |(mut file, folder, client)| {
            // The download ends with the role.
            let team = client.call(GetTeam {}).await.map_err(std::io::Error::other)?;
            if !team.owners().any(|owner| Some(owner.number) == client.actor()) {
                return Err(std::io::Error::other(not_allowed()));
            }
            let read = move || {
                let mut chunk = Vec::new();
                (&mut file).take(CHUNK_BYTES).read_to_end(&mut chunk)?;
                Ok((!chunk.is_empty()).then(|| (Bytes::from(chunk), (file, folder, client))))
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
    form.check(&shown_move(language, state_of_move(seat).await?));
    if form.sent.get("confirm").to_lowercase() != name.to_lowercase() {
        form.fault("confirm", language.with("workspace-close-name", [("name", name.into())]));
    }
    if form.has_faults() {
        return show(seat, form).await;
    }
    let is_deleted = server.client.hosting().close(&workspace.id).await?;
    let title = language.say(if is_deleted { "workspace-closed" } else { "workspace-closing" });
    let body =
        html! { div.done role="status" { h1 { (title) } p { (language.say("workspace-closed-why")) } } };
    Ok(Answer::Document(Screen { title, place: Screen::NO_MENU, body }))
}

pub(super) async fn confirm_restore(seat: &Seat, mut form: Form) -> Outcome {
    let team = seat.place.workspace.team().await?;
    form.check(&shown_restore(form.language, &team));
    if form.has_faults() {
        return show(seat, form).await;
    }
    if team.in_doubt_since.is_some() {
        seat.client.call(ConfirmRestore {}).await?;
    }
    Ok(Answer::Go("/".to_owned()))
}
