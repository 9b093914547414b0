//! E-mails that tell colleagues what waits in their workspace. They name nobody, and hold no text of a stranger.

use std::{collections::BTreeSet, time::Duration};

use knackmesh_protocol::limits::EMPLOYER_MAIL_EVERY_MS;
use tracing::debug;

use super::server::{Server, Workspace};
use crate::{
    api::{
        Error, hub::GetDesk, inquiry::ListUnread, issuer::ListErasureRequests, team::ListWaitingInContracts,
    },
    client::{
        console::CaseKind,
        workspace::{Account, Notified, Team, Waiting},
    },
    clock::now,
    mail::Mail,
    words::{Language, Translate},
};

const INTERVAL: Duration = Duration::from_secs(20);
/// How soon an idle workspace notices that e-mail was set up.
const SETTINGS_INTERVAL: Duration = Duration::from_secs(600);

/// Looks for what waits, for as long as it is polled.
pub(super) async fn run(server: &Server, workspace: &Workspace) {
    let (mut own, mut hubs, mut unsaved) = Default::default();
    loop {
        tokio::time::sleep(INTERVAL).await;
        match Box::pin(notify(server, workspace, &mut unsaved)).await {
            Ok(true) => tokio::select! {
                () = workspace.client().await_change(&mut own) => {}
                () = server.client.await_change(&mut hubs), if workspace.is_association => {}
                () = crate::clock::poll(SETTINGS_INTERVAL) => {}
            },
            Ok(false) => {}
            Err(error) => debug!(%error, "colleagues were not notified"),
        }
    }
}

/// Tells the other owners that one has signed in without the required provider, even if they get no other e-mails.
pub(super) async fn report_emergency(
    server: &Server,
    workspace: &Workspace,
    by: &Account,
) -> Result<(), Error> {
    let Some(sender) = workspace.client().mail_sender().await? else { return Ok(()) };
    let team = workspace.team().await?;
    for owner in team.owners().filter(|owner| owner.number != by.number) {
        let language = Language::of_tag(&owner.language).unwrap_or_default();
        let Some(mailer) = sender.mailer(language) else { break };
        let subject = language.with("signin-emergency-subject", [("name", sender.name.as_str().into())]);
        let link = format!("{}/activity", server.origin);
        let text = language
            .with("signin-emergency-mail", [("email", by.email.as_str().into()), ("link", link.into())]);
        mailer.submit(Mail::plain(&owner.email, subject, text));
    }
    Ok(())
}

async fn waiting(server: &Server, workspace: &Workspace) -> Result<BTreeSet<Waiting>, Error> {
    let mut items = BTreeSet::from_iter(workspace.client().call(ListUnread {}).await?);
    items.extend(workspace.client().call(ListWaitingInContracts {}).await?);
    items.extend(workspace.client().call(ListErasureRequests {}).await?.into_iter().map(Waiting::Erasure));
    if workspace.is_association {
        let schools = server.client.hosting().school_requests().await?;
        items.extend(schools.iter().map(|(hosted, _)| Waiting::School(hosted.created.unix_ms())));
        let requests = server.client.hosting().key_requests().await?;
        items.extend(requests.iter().map(|(_, request)| Waiting::Key(request.at.unix_ms())));
        let open =
            server.client.call(GetDesk {}).await?.cases.into_iter().filter(|case| case.closed.is_none());
        items.extend(open.map(|case| match case.kind {
            CaseKind::Licence => Waiting::Licence(case.number),
            _ => Waiting::Case(case.number),
        }));
    }
    Ok(items)
}

/// Each item causes one e-mail, until it is read or decided. Says whether none is left to send.
///
/// `unsaved` is the record of that while the disk refuses it.
async fn notify(
    server: &Server,
    workspace: &Workspace,
    unsaved: &mut Option<Notified>,
) -> Result<bool, Error> {
    if server.mail().await?.is_none() {
        return Ok(true);
    }
    let (team, items) = (workspace.team().await?, waiting(server, workspace).await?);
    let before = unsaved.as_ref().unwrap_or(&team.notified);
    let (old, new): (BTreeSet<Waiting>, _) = items.iter().partition(|item| before.items.contains(item));
    let mut notified = Notified { at: before.at, items: old };
    let is_urgent = new.iter().any(|item| matches!(item, Waiting::Key(_)));
    if is_urgent
        || (!new.is_empty()
            && notified.at.is_none_or(|at| crate::clock::age_ms(at) >= EMPLOYER_MAIL_EVERY_MS))
    {
        let Some(sender) = workspace.client().mail_sender().await? else { return Ok(true) };
        let mut outcomes = Vec::new();
        for account in team.accounts.iter().filter(|one| team.admitted(one.number).is_some() && !one.is_quiet)
        {
            let language = Language::of_tag(&account.language).unwrap_or_default();
            let Some(mailer) = sender.mailer(language) else { return Ok(true) };
            if let Some((subject, text)) = mail(&server.origin, &sender.name, account, &new) {
                outcomes.push(mailer.send(&Mail::plain(&account.email, subject, text)).await.is_ok());
            }
        }
        notified.at = Some(now());
        // If the relay took none, they are tried again.
        if outcomes.is_empty() || outcomes.contains(&true) {
            notified.items = items;
        }
    }
    let is_done = new.is_subset(&notified.items);
    if notified != team.notified {
        *unsaved = Some(notified.clone());
        let save = |team: &mut Team| {
            team.notified.clone_from(&notified);
            Ok(())
        };
        workspace.client().workspace().change(save).await?;
    }
    *unsaved = None;
    Ok(is_done)
}

/// The subject and the text, if anything concerns the account.
fn mail(origin: &str, name: &str, account: &Account, items: &BTreeSet<Waiting>) -> Option<(String, String)> {
    let language = Language::of_tag(&account.language).unwrap_or_default();
    let line = |(id, path): (&str, &str)| language.with(id, [("link", format!("{origin}{path}").into())]);
    let places: BTreeSet<_> = items
        .iter()
        .filter(|item| item.concerns(&account.roles))
        .map(|item| match item {
            Waiting::Conversation(_) => ("waiting-mail-conversations", "/inbox"),
            Waiting::Recall(_) => ("waiting-mail-recalls", "/inbox"),
            Waiting::Enrolment(_) => ("waiting-mail-enrolments", "/results"),
            Waiting::Case(_) | Waiting::School(_) => ("waiting-mail-cases", "/console"),
            Waiting::Project(_) => ("waiting-mail-projects", "/projects"),
            Waiting::Erasure(_) => ("waiting-mail-erasures", "/recipients"),
            Waiting::Key(_) => ("waiting-mail-key", "/console"),
            Waiting::Licence(_) => ("waiting-mail-cases", "/console/licences"),
        })
        .collect();
    (!places.is_empty()).then(|| {
        let lines: Vec<String> =
            places.into_iter().chain([("waiting-mail-stop", "/account")]).map(line).collect();
        (language.with("waiting-mail-subject", [("name", name.into())]), lines.join("\n\n"))
    })
}
