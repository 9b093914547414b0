//! A request in a workspace: whose it is, and what that colleague sees of the screens.

use std::sync::Arc;

use maud::{Markup, html};

use super::{
    access::Access,
    hiring::finding::Searches,
    issuer::awarding,
    navigation::PLANNING,
    site::Site,
    words::{Language, Translate},
};
pub(crate) use crate::api::workspace::not_allowed;
use crate::{
    api::{Error, workspace::GetAuthors},
    client::{
        Client,
        workspace::{Account, Team, Topic},
    },
    system::is_browser,
};

/// What one person has begun, and no colleague sees.
#[derive(Debug, Default)]
pub(crate) struct Drafts {
    pub searches: Searches,
    pub tables: awarding::Tables,
    pub files: super::submission::kept::KeptFiles,
    #[cfg(not(target_os = "wasi"))]
    pub(super) slow_screens: super::waiting::SlowScreens,
}

pub(crate) struct Seat {
    pub account: Account,
    pub team: Team,
    /// Logs its changes as the account's.
    pub client: Client,
    pub drafts: Arc<Drafts>,
    #[cfg(not(target_os = "wasi"))]
    pub place: super::workspace::Place,
}

impl std::fmt::Debug for Seat {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Seat").field("account", &self.account.number).finish_non_exhaustive()
    }
}

impl Seat {
    /// Addresses, and the names of their messages. The first is the account's first screen.
    pub fn menu(&self) -> Vec<(&'static str, &'static str)> {
        let roles = &self.account.roles;
        #[cfg(not(target_os = "wasi"))]
        if self.place.hub_of_association().is_some() && roles.issues() {
            let more = [("/recipients", "nav-recipients"), ("/tools", "nav-tools"), ("/team", "colleagues")];
            let entries = super::navigation::CONSOLE.iter().copied().chain(more);
            return entries.filter(|(address, _)| self.may_open(address)).collect();
        }
        let has_all = roles.owner && !roles.recruiter && !roles.issuer;
        let (recruits, issues) = (roles.recruiter || has_all, roles.issuer || has_all);
        let reviews = recruits || roles.reviewer;
        let entries = [
            (reviews, "/hire", "nav-jobs"),
            (recruits, "/find", "nav-search"),
            (reviews, "/inbox", "nav-messages"),
            (issues, "/certificates", "nav-certificates"),
            (issues, "/recipients", "nav-recipients"),
            (issues, "/announce", "nav-courses"),
        ];
        let chosen =
            entries.into_iter().filter(|(is_shown, ..)| *is_shown).map(|(_, address, name)| (address, name));
        let last = [("/our-organisation", "nav-organisation"), ("/team", "colleagues")];
        chosen.chain(PLANNING).chain(last).filter(|(address, _)| self.may_open(address)).collect()
    }

    /// Whether the route of a screen admits the account.
    pub fn may_open(&self, path: &str) -> bool {
        #[cfg(not(target_os = "wasi"))]
        let access = super::workspace::gate::access_to(path);
        #[cfg(target_os = "wasi")]
        let (access, _) = (Access::Local, path);
        access.admits(&self.account.roles)
    }

    /// The entry of the menu that a screen belongs to.
    pub fn entry_of(&self, place: &'static str) -> &'static str {
        let has_it = |menu: &[(&str, &str)]| menu.iter().any(|(address, _)| *address == place);
        if has_it(&PLANNING) && !has_it(&self.menu()) { "/tools" } else { place }
    }

    /// What stands in the bar in place of roles, tools and settings.
    pub fn bar(&self, language: Language) -> Markup {
        html! {
            a href="/account" { span.quiet { (language.say("account")) ": " } (self.account.label()) }
            @if self.account.roles.recruits() { a href="/settings" { (language.say("trust")) } }
            form method="post" action="/sign-out" { button.as-link { (language.say("signin-out")) } }
        }
    }
}

impl Site {
    /// `None` in the web UI of a single computer, whose owner may do everything.
    pub(crate) fn seat(&self) -> Option<&Seat> {
        self.1.as_deref().filter(|_| !is_browser())
    }

    pub(crate) fn allows(&self, access: Access) -> bool {
        self.seat().is_none_or(|seat| access.admits(&seat.account.roles))
    }

    pub(crate) fn require(&self, access: Access) -> Result<(), Error> {
        self.allows(access).then_some(()).ok_or_else(not_allowed)
    }

    /// Whether the reader sees the candidates of a job, or those that have none.
    pub(crate) fn sees(&self, job: Option<u64>) -> bool {
        self.seat().is_none_or(|seat| seat.account.roles.sees(job))
    }

    /// The saved jobs to which a reviewer is limited.
    pub(crate) fn visible_jobs(&self) -> Option<Vec<u64>> {
        let roles = &self.seat().filter(|_| !self.sees(None))?.account.roles;
        Some(if roles.reviewer { roles.jobs.clone() } else { Vec::new() })
    }

    /// The colleagues who wrote each last.
    pub(crate) async fn authors(&self, topics: Vec<Topic>) -> Result<Vec<Option<String>>, Error> {
        let Some(seat) = self.seat() else { return Ok(vec![None; topics.len()]) };
        let name = |number: Option<u64>| Some(seat.team.account(number?)?.label().to_owned());
        Ok(seat.client.call(GetAuthors { topics }).await?.into_iter().map(name).collect())
    }

    /// The colleague who wrote something last, or "A colleague".
    pub(crate) async fn author(&self, language: Language, topic: Topic) -> Result<String, Error> {
        Ok(self
            .authors(vec![topic])
            .await?
            .pop()
            .flatten()
            .unwrap_or_else(|| language.say("colleague-unknown")))
    }
}
