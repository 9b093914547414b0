//! The sample association: its hub, who has joined it, and what waits for its operator.

use std::time::{Duration, Instant};

use knackmesh_protocol::{
    hub::{cases::Ground, rules::Safeguard},
    key::PublicKey,
};

use crate::{
    api::{Code, Error},
    client::{
        association::Complaint,
        console::{Appearance, INVITATION_TIME, named},
        hub::UseHub,
    },
    demo::{Actor, PATIENCE, offline::retrying},
    hub_settings::HubSettings,
};

pub(super) const NAME: &str = "Sample Guild";
/// Who the console's log names.
const OPERATOR: &str = "Sample operator";
const PAUSE: Duration = Duration::from_millis(100);

pub(super) async fn set_up(hub: &Actor) -> Result<(), Error> {
    let (name, contact) = (NAME.to_owned(), "office@guild.example".to_owned());
    let without = Safeguard::ALL.into();
    hub.client.hub().serve(&HubSettings { name, contact, without, ..HubSettings::default() }).await?;
    let appearance = Appearance {
        headline: "Work in care, in and around Bremen".to_owned(),
        imprint: "Sample Guild is an invented association.".to_owned(),
        rules: "Employers never ask our members for money.".to_owned(),
        ..Appearance::default()
    };
    hub.client
        .console(OPERATOR)
        .save_site(appearance, None, |_| {})
        .await
        .map(drop)
        .map_err(|fault| fault.error)
}

/// Invites an organisation. The invitation confirms it, if `confirmed` says whether it is a school.
pub(in crate::demo) async fn admit(
    hub: &Actor,
    organisation: &Actor,
    confirmed: Option<bool>,
) -> Result<(), Error> {
    let name = confirmed.map(|is_school| named(&organisation.name, is_school)).transpose()?;
    let invitation = hub.client.console(OPERATOR).invite(1, INVITATION_TIME, true, name).await?;
    retrying(|| async { organisation.named(organisation.client.hub().join(&invitation.link).await) }).await?;
    Ok(())
}

pub(super) async fn add_member(hub: &Actor, member: &Actor) -> Result<(), Error> {
    let request = UseHub::new(hub.node.listen.join(" "));
    retrying(|| async { member.named(member.client.hub().use_hub(&request).await) }).await?;
    Ok(())
}

/// Reports a job as soon as it has reached the member.
pub(super) async fn report(member: &Actor, job: PublicKey) -> Result<(), Error> {
    let (until, note) = (Instant::now() + PATIENCE, "They want a deposit before I can start.");
    loop {
        match member.client.associations().report(Complaint::Posting(job), Ground::Scam, note).await {
            Err(error) if error.code == Code::REPORT_INVALID && Instant::now() < until => {}
            result => return result.map(drop),
        }
        tokio::time::sleep(PAUSE).await;
    }
}
