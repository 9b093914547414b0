//! Several accounts of one address: telling them apart, and collecting their certificates into one.

use std::cmp::Reverse;

use knackmesh_protocol::{key::PublicKey, time::Timestamp, vault::SignInKey};
use maud::{Markup, html};

use super::{App, Form, Language, account::Answer, entrance::Found, go, screens};
use crate::{
    api::{Error, Exit, ProfileOrder},
    client::issuer::CollectionState,
    clock::now,
    page::{dates, labels::Labels, parts, profile::notifying},
    words::Translate,
};

/// The claims that describe an account.
const CLAIMS_SHOWN: usize = 3;

/// What is in an account's main profile. Further profiles are not shown, since they may be discreet.
struct Account {
    key: SignInKey,
    root: PublicKey,
    label: String,
    claims: Vec<String>,
    visible_until: Option<Timestamp>,
    certificates: Vec<String>,
    applications: usize,
    /// Whether a passkey or a link has opened it, and its confirmed address is not the one that she signed in with.
    has_other_address: bool,
}

impl Account {
    fn lacks_certificates_of(&self, other: &Account) -> bool {
        !self.has_other_address
            && !other.has_other_address
            && other.certificates.iter().any(|title| !self.certificates.contains(title))
    }

    fn card(&self, language: Language, all: &[Account]) -> Markup {
        let is_first = all.first().is_some_and(|first| first.key == self.key);
        html! {
            form.panel.flow method="post" action="/sign-in" {
                input type="hidden" name="key" value=(self.key);
                h2 { (self.label) }
                ul {
                    @if !self.claims.is_empty() { li { (self.claims.join(", ")) } }
                    li {
                        @if let Some(until) = self.visible_until { (language.with("app-choose-visible", [("day", dates::day(language, until).into())])) }
                        @else { (language.say("app-choose-hidden")) }
                    }
                    @for title in &self.certificates { li { (language.with("app-choose-certificate", [("title", title.as_str().into())])) } }
                    li { (language.with("app-choose-applications", [("n", self.applications.to_string().into())])) }
                }
                p.actions {
                    button.main-action[is_first] { (language.say("app-choose-open")) }
                    @if all.iter().any(|other| self.lacks_certificates_of(other)) {
                        button formaction="/sign-in/gather" { (language.say("app-gather")) }
                    }
                    @if !is_first { button.as-link name="next" value="/erase" { (language.say("app-choose-erase")) } }
                }
            }
        }
    }
}

impl App {
    pub(super) async fn choose(&mut self, language: Language, found: &Found) -> Answer {
        let (accounts, form, title) =
            (self.accounts(language, found).await?, Form::new(language), language.say("app-choose"));
        let body = html! {
            div.head { h1 { (title) } }
            @for account in &accounts { (account.card(language, &accounts)) }
            @if found.has_locked {
                h2 { (language.say("app-choose-locked")) }
                (screens::other_ways(&form, false))
            }
            p { a href="/sign-in" { (language.say("app-other-address")) } }
        };
        Ok(screens::page(&form, "/sign-in/code", title, body))
    }

    /// Has each other account ask its issuers to let the chosen one collect, and signs in to that.
    pub(super) async fn gather(&mut self, form: Form) -> Answer {
        let (language, Some(found)) = (form.language, self.device.entrance.found()) else {
            return Ok(go("/sign-in"));
        };
        let (accounts, key) = (self.accounts(language, &found).await?, form.sent.get("key").parse().ok());
        let Some(chosen) = accounts.iter().find(|one| Some(one.key) == key) else {
            return Ok(go("/sign-in/code"));
        };
        let mut answers = Vec::new();
        for other in accounts.iter().filter(|other| chosen.lacks_certificates_of(other)) {
            let released = Box::pin(self.release(other.key, chosen.root)).await;
            self.close_account().await?;
            answers.extend(released?);
        }
        self.device.entrance.first_step = None;
        let signed_in = self.sign_in(form).await?;
        if !signed_in.status().is_redirection() {
            return Ok(signed_in);
        }
        let title = language.say("app-gather-title");
        let body = html! {
            div.head { h1 { (title) } }
            @for (certificate, agrees) in &answers {
                @let said = match agrees { Some(true) => "app-gather-agreed", Some(false) => "app-gather-refused", None => "app-gather-waiting" };
                div.panel.flow { h2 { (certificate) } p { (language.say(said)) } }
            }
            p { (language.say(if answers.is_empty() { "app-gather-none" } else { "app-gather-then" })) }
            p.actions { a.button.main-action href="/" { (language.say("start-continue")) } }
        };
        Ok(screens::page(&Form::new(language), "/", title, body))
    }

    async fn release(
        &mut self,
        key: SignInKey,
        successor: PublicKey,
    ) -> Result<Vec<(String, Option<bool>)>, Error> {
        self.open_account(key).await?;
        self.client()?.wallet().release_certificates(successor).await
    }

    /// The one that she most likely wants comes first.
    async fn accounts(&mut self, language: Language, found: &Found) -> Result<Vec<Account>, Error> {
        let mut accounts = Vec::new();
        for key in &found.keys {
            let account = Box::pin(self.read_account(language, *key)).await;
            self.close_account().await?;
            match account {
                // One that is erased or damaged must not lock her out of the others.
                Err(error) if error.exit == Exit::Refused => {}
                account => accounts.push(account?),
            }
        }
        accounts.sort_by_key(|one| Reverse((one.visible_until.is_some(), !one.claims.is_empty())));
        Ok(accounts)
    }

    async fn read_account(&mut self, language: Language, key: SignInKey) -> Result<Account, Error> {
        self.open_account(key).await?;
        let site = self.main_site()?;
        let (client, status) = (site.client(), site.status().await?);
        let claims = client.wallet().profile(ProfileOrder::default()).await?.claims;
        let address = notifying::confirmed_address(&site).await?;
        Ok(Account {
            key,
            root: self.home.keys()?.root.public(),
            label: language.with("person", [("code", parts::person(&status.view).into())]),
            claims: claims
                .iter()
                .take(CLAIMS_SHOWN)
                .map(|row| Labels::new(&site, language).of(&row.skill))
                .collect(),
            visible_until: status.published_until.filter(|until| now() < *until),
            certificates: client
                .wallet()
                .collections()
                .await?
                .into_iter()
                .filter_map(|one| one.achievement)
                .collect(),
            applications: client.jobs().applications().await?.len(),
            has_other_address: !address.eq_ignore_ascii_case(&self.device.entrance.address)
                && self.device.entrance.found().is_some_and(|found| found.unlocked == Some(key)),
        })
    }

    /// Also fetches a certificate that has arrived since she left this account.
    async fn open_account(&mut self, key: SignInKey) -> Result<(), Error> {
        self.close_account().await?;
        self.gate.set_vault(Some(self.gate.vault_of(key, None)));
        self.refresh().await?.map_or(Ok(()), Err)?;
        let collections = self.client()?.wallet().collections().await?;
        if collections.iter().any(|one| one.state == CollectionState::Waiting) {
            self.exchange(false).await?;
        }
        Ok(())
    }

    async fn close_account(&mut self) -> Result<(), Error> {
        self.gate.set_vault(None);
        self.device.key = None;
        self.empty_home().await
    }
}
