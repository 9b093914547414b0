//! A new hub's trial: how its operator ends it, and what people read before they join.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    hub::{request::Caveat, rules::Safeguard},
    limits::HUB_TRIAL_ACCOUNTS_MAX,
};

use super::Hubs;
use crate::{
    admin::diagnosis::row,
    api::{
        CheckRow, Code, Error, Exit, State,
        hub::{ListMemberships, ReloadHub, operation::HubStatus},
    },
    hub_settings::HubSettings,
    invitation::{InvitationKind, beside_code},
};

/// One thing to do, with the commands that do it.
#[derive(Clone, Debug)]
pub struct TrialStep {
    pub task: &'static str,
    pub commands: Vec<String>,
}

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    /// Runs the hub without these safeguards. Its trial does not wait for them, and people read that before they join.
    ///
    /// # Errors
    /// When the home is no hub, or one of them is set up.
    pub async fn decline(&self, safeguards: &BTreeSet<Safeguard>) -> Result<(), Error> {
        let home = self.client.home()?;
        let hint = "set one up with `knack hub set-up DOMAIN`";
        let mut settings =
            HubSettings::load(home)?.ok_or_else(|| Error::new(Exit::Usage, "this home runs no hub", hint))?;
        add_declined(&mut settings, safeguards)?;
        let names: toml_edit::Array = settings.without.iter().map(|one| one.name()).collect();
        HubSettings::file(home).set("without", &names.to_string())?;
        self.client.call(ReloadHub {}).await
    }

    /// What is to be read before an invitation, or a certificate's link with one, makes this home a member of a hub that is new to it.
    #[doc(hidden)]
    pub async fn caveats(&self, text: &str) -> Result<BTreeSet<Caveat>, Error> {
        let used = self.client.call(ListMemberships {}).await?;
        let invitation = match InvitationKind::of(text) {
            InvitationKind::HubEmployer => None,
            InvitationKind::Collection if self.is_member().await? => None,
            InvitationKind::Collection => beside_code(text),
            _ => Some(text.to_owned()).filter(|text| !used.iter().any(|one| one.is_named(text.trim()))),
        };
        let Some(invitation) = invitation else { return Ok(BTreeSet::new()) };
        let (hub, _) = self.resolve(&invitation).await?;
        if used.iter().any(|one| one.is_used() && one.hub.node == hub.node) {
            return Ok(BTreeSet::new());
        }
        Ok(self.with_node(self.info(&hub)).await?.caveats)
    }

    /// Refuses a member list while this hub is a trial.
    #[doc(hidden)]
    pub async fn check_takes_member_list(&self) -> Result<(), Error> {
        let Some(notice) = self.status().await?.trial_notice() else { return Ok(()) };
        let error =
            Error::new(Exit::Refused, notice, "`knack hub trial` on the server says how to end the trial");
        Err(error.with_code(Code::HUB_TRIAL_LIST))
    }

    /// What ends the trial. Empty for a hub that is none.
    #[doc(hidden)]
    pub fn trial_steps(&self, lacks: &BTreeSet<Safeguard>) -> Result<Vec<TrialStep>, Error> {
        let settings = HubSettings::load(self.client.home()?)?.unwrap_or_default();
        let address = if super::is_mail_address(&settings.contact) { &*settings.contact } else { "ADDRESS" };
        // A set-up would give a hub without a domain a web site.
        let set_up =
            |options: &[&str]| settings.url.as_ref().map(|_| self.set_up_command(options)).transpose();
        let mut steps = Vec::new();
        let mut add = |task, commands| steps.push(TrialStep { task, commands });
        if lacks.contains(&Safeguard::Backup) {
            match (&settings.backup, set_up(&["--backup-to", "/mnt/backup"])?) {
                (Some(_), _) => add("let the hub run: it writes a backup and reads it back", Vec::new()),
                (None, Some(command)) => add("name a folder on another disk, or a bucket", vec![command]),
                (None, None) => add("add [backup] to hub.toml, and restart the hub", Vec::new()),
            }
        }
        if lacks.contains(&Safeguard::Mail) {
            match (&settings.mail, set_up(&["--smtp", "smtps://USER@HOST", "--mail-from", address])?) {
                (Some(_), _) => {}
                (None, Some(command)) => add("name a mail relay", vec![command]),
                (None, None) => add("add [mail] to hub.toml, and restart the hub", Vec::new()),
            }
            add(
                "while the hub runs, send a test e-mail, and enter its code",
                vec![self.command(&["test-mail", address])?, self.command(&["trial", "--code", "CODE"])?],
            );
        }
        let unset = Vec::from_iter(lacks.iter().filter(|one| !settings.has(**one)).map(|one| one.name()));
        if !unset.is_empty() {
            add(
                "or decline, which people read before they join",
                vec![self.command(&["trial", "--without", &unset.join(",")])?],
            );
        }
        Ok(steps)
    }
}

/// Members could not be told that a hub lacks something that it has.
pub(super) fn add_declined(
    settings: &mut HubSettings,
    safeguards: &BTreeSet<Safeguard>,
) -> Result<(), Error> {
    if let Some(name) = safeguards.iter().find(|one| settings.has(**one)).map(|one| one.name()) {
        let hint = format!("remove it first: `knack node config unset hub.{name}`");
        return Err(Error::new(Exit::Usage, format!("{name} is set up, so it cannot be declined"), hint));
    }
    settings.without = settings.declined().union(safeguards).copied().collect();
    Ok(())
}

/// The check `hub-trial`. It fails once the trial turns people away.
pub(super) fn check(status: &HubStatus) -> Option<CheckRow> {
    let state = if status.mailboxes < HUB_TRIAL_ACCOUNTS_MAX { State::Weak } else { State::Wrong };
    Some(row("hub-trial", state, status.trial_notice()?, "`knack hub trial` prints the commands that end it"))
}
