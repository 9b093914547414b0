//! Signing in: an e-mailed code or a password, then an authenticator app and the organisation's provider where they apply.

use std::{sync::Arc, time::Duration};

use axum::{
    http::header,
    response::{IntoResponse, Response},
};
use knackmesh_protocol::{
    limits::{
        AUTHENTICATOR_FAILURES_PER_DAY, SIGN_IN_CODES_PER_HOUR, SIGN_IN_FAILURES_MAX, SIGN_IN_GROUPS_MAX,
        SIGN_IN_TRIES_MAX, SIGN_IN_TTL_MS, SIGN_INS_MAX,
    },
    wire,
};
use maud::html;
use tokio::time::Instant;

use super::{
    entrance::{ATTEMPT_COOKIE, Entry, Step},
    founding::{self, Newcomer},
    notifications, provider, secrets,
    server::{Server, Workspace, lock},
    sessions::{self, Who},
    settings,
    throttle::{DAY, HOUR, QUARTER},
};
use crate::{
    api::{Code, Error, Exit},
    client::{
        random,
        workspace::{self, Account, Team},
    },
    mail::Mail,
    page::routes::go,
    words::Translate,
};

const CODE_PATH: &str = "/sign-in/code";

/// A sign-in that is under way.
#[derive(Clone)]
pub(super) struct Attempt {
    pub stage: Stage,
    tries: u8,
    until: Instant,
}

#[derive(Clone)]
pub(super) enum Stage {
    /// The code that was e-mailed; `goal` is `None` for an unknown address, which got none.
    Code {
        email: String,
        digest: blake3::Hash,
        goal: Option<Goal>,
    },
    /// In place of a code, after the provider.
    Password(Progress),
    Authenticator(Progress),
    Provider(Progress, provider::Pending),
}

#[derive(Clone)]
pub(super) enum Goal {
    SignIn(Progress),
    Join(Newcomer),
}

/// What an account has proven so far.
#[derive(Clone)]
pub(super) struct Progress {
    pub who: Who,
    pub has_authenticator: bool,
    pub has_provider: bool,
    /// Whether the only proof is a sign-in at the provider that is not recent.
    pub is_stale: bool,
    /// Whether an owner signs in without the required provider, which is out of service.
    pub is_emergency: bool,
    /// The address to go on to.
    pub next: String,
}

impl Progress {
    pub fn of(workspace: &str, account: &Account, next: &str) -> Progress {
        let who = Who { workspace: workspace.to_owned(), account: account.number, epoch: account.epoch };
        Progress {
            who,
            has_authenticator: false,
            has_provider: false,
            is_stale: false,
            is_emergency: false,
            next: next.to_owned(),
        }
    }

    /// The same without the provider, leading to its settings.
    pub fn in_emergency(self) -> Progress {
        Progress { is_emergency: true, next: settings::HERE.to_owned(), ..self }
    }

    /// The account as it is now, unless it was reset or removed meanwhile.
    pub async fn account(&self, server: &Server) -> Result<(Arc<Workspace>, Team, Account), Error> {
        let ended = || {
            Error::new(
                Exit::Refused,
                "this account cannot sign in at present",
                "ask an owner of the workspace",
            )
            .with_code(Code::ACCOUNT_CLOSED)
        };
        let workspace = server.workspace(&self.who.workspace).ok_or_else(ended)?;
        let team = workspace.team().await?;
        let account = team.admitted(self.who.account).filter(|one| one.epoch == self.who.epoch).cloned();
        Ok((workspace, team, account.ok_or_else(ended)?))
    }
}

/// Remembers a stage for the browser that gets `response`.
pub(super) fn await_stage(server: &Server, stage: Stage, response: Response) -> Step {
    let (secret, now, mut attempts) = (wire::hex(&random::<24>()?), Instant::now(), lock(&server.attempts));
    if attempts.len() % 256 == 255 || attempts.len() >= SIGN_INS_MAX {
        attempts.retain(|_, attempt| now < attempt.until);
    }
    if attempts.len() >= SIGN_INS_MAX {
        return Err(Error::new(Exit::Failed, "too many people are signing in", "try again in a few minutes"));
    }
    let until = now + Duration::from_millis(SIGN_IN_TTL_MS);
    attempts.insert(blake3::hash(secret.as_bytes()), Attempt { stage, tries: 0, until });
    let cookie = format!(
        "{ATTEMPT_COOKIE}={secret}; Path=/; Secure; HttpOnly; SameSite=Lax; Max-Age={}",
        SIGN_IN_TTL_MS / 1000
    );
    Ok(([(header::SET_COOKIE, cookie)], response).into_response())
}

impl Entry {
    /// This browser's stage. A try is counted before it is judged, so that parallel ones gain nothing.
    pub fn stage(&self, is_try: bool) -> Option<Stage> {
        let mut attempts = lock(&self.server.attempts);
        let is_open =
            |attempt: &&mut Attempt| Instant::now() < attempt.until && attempt.tries < SIGN_IN_TRIES_MAX;
        let attempt = attempts.get_mut(&self.attempt?).filter(is_open)?;
        attempt.tries += u8::from(is_try);
        Some(attempt.stage.clone())
    }

    /// Ends this browser's attempt. False if another request has ended it.
    pub fn use_up(&self) -> bool {
        self.attempt.is_some_and(|attempt| lock(&self.server.attempts).remove(&attempt).is_some())
    }

    /// The rate limits of an address, each with its share. Strangers use up their own subnet's first, and never that of a browser
    /// which is signed in with the address, so they cannot easily lock its owner out.
    fn budgets(&self, kind: &str, email: &str) -> Vec<(String, u32)> {
        match self.known.as_deref() == Some(email) {
            true => vec![(format!("own {kind} {email}"), 1)],
            false => vec![
                (format!("{} {kind} {email}", self.group), 1),
                (format!("{kind} {email}"), SIGN_IN_GROUPS_MAX),
            ],
        }
    }

    fn spend(&self, kind: &str, email: &str, most: u32, window: Duration) -> bool {
        self.budgets(kind, email)
            .iter()
            .all(|(key, share)| self.server.throttle.take(key, most * share, window))
    }

    fn refund(&self, kind: &str, email: &str) {
        self.budgets(kind, email).iter().for_each(|(key, _)| self.server.throttle.refund(key));
    }

    /// E-mails a code, and leads to the form for it. `None`, with a fault, if the address has had too many.
    pub fn send_code(&mut self, email: &str, goal: Option<Goal>) -> Result<Option<Response>, Error> {
        if !self.spend("code", email, SIGN_IN_CODES_PER_HOUR, HOUR) {
            self.fault("", "signin-too-many-codes");
            return Ok(None);
        }
        let code = format!("{:08}", u64::from_le_bytes(random()?) % 100_000_000);
        if goal.is_some() {
            let (server, to, language) = (self.server.clone(), email.to_owned(), self.form.language);
            let text = language.with(
                "signin-mail",
                [("code", code.as_str().into()), ("site", server.origin.as_str().into())],
            );
            let name = server.hub_name().filter(|name| !name.is_empty());
            let name = name.unwrap_or_else(|| server.origin.replace("https://", ""));
            let subject = language.with("signin-mail-subject", [("name", name.into())]);
            // Waiting for the relay would tell which addresses have an account.
            tokio::spawn(async move { server.submit_code(Mail::plain(&to, subject, text)).await });
        }
        let stage = Stage::Code { email: email.to_owned(), digest: blake3::hash(code.as_bytes()), goal };
        await_stage(&self.server, stage, go(CODE_PATH)).map(Some)
    }

    /// Asks for an e-mailed code or the password, where the provider has not proven who is at the browser now.
    pub async fn confirm(mut self, email: &str, progress: Progress) -> Step {
        let progress = Progress { is_stale: false, ..progress };
        if self.server.mail().await?.is_none() {
            return await_stage(&self.server, Stage::Password(progress), go(CODE_PATH));
        }
        if let Some(response) = self.send_code(email, Some(Goal::SignIn(progress)))? {
            return Ok(response);
        }
        show(self).await
    }

    /// Checks the form's password against a stored hash. False, with a fault, if it is wrong or was tried too often.
    async fn check_password(
        &mut self,
        email: &str,
        stored: Option<String>,
        progress: Option<&Progress>,
    ) -> Result<bool, Error> {
        if !self.spend("password", email, SIGN_IN_FAILURES_MAX, QUARTER) {
            self.fault("", "signin-too-many");
            return Ok(false);
        }
        match (
            secrets::is_password(&self.server, self.form.sent.verbatim("password"), stored).await?,
            progress,
        ) {
            (true, Some(_)) => {
                self.refund("password", email);
                return Ok(true);
            }
            (_, Some(progress)) => self.note_failure(progress).await,
            (_, None) => {}
        }
        self.fault("password", "signin-wrong");
        Ok(false)
    }

    /// Asks for what the account still has to prove, or signs it in.
    pub async fn advance(&self, mut progress: Progress) -> Step {
        let (workspace, team, account) = progress.account(&self.server).await?;
        if account.authenticator.is_some() && !progress.has_authenticator {
            return await_stage(&self.server, Stage::Authenticator(progress), go(CODE_PATH));
        }
        progress.is_emergency &= account.roles.owner;
        let lacks_provider = !progress.has_provider && !progress.is_emergency;
        if let Some(required) = team.provider.filter(|provider| provider.is_required && lacks_provider) {
            if let Some(page) = provider::leave_if_working(self, &account, &required, &progress, true).await?
            {
                return Ok(page);
            }
            progress = progress.in_emergency();
        }
        let language = self.form.language;
        if crate::words::Language::of_tag(&account.language).unwrap_or_default() != language {
            let note = |own: &mut Account| language.tag().clone_into(&mut own.language);
            workspace.client().workspace().change(|team| team.account_mut(account.number).map(note)).await?;
        }
        if progress.is_emergency {
            notifications::report_emergency(&self.server, &workspace, &account).await?;
        }
        sessions::begin(&self.session, &progress).await?;
        let action = if progress.is_emergency { "signed-in-emergency" } else { "signed-in" };
        workspace.client().acting_as(account.number).workspace().record(action, None, Vec::new()).await;
        Ok(go(&progress.next))
    }

    /// Logs a wrong code or password for the owners. The rate limits bound how often.
    async fn note_failure(&self, progress: &Progress) {
        if let Some(workspace) = self.server.workspace(&progress.who.workspace) {
            let client = workspace.client().acting_as(progress.who.account);
            // Waiting for the disk would tell which addresses have an account.
            tokio::spawn(async move { client.workspace().record("sign-in-failed", None, Vec::new()).await });
        }
    }
}

pub(super) async fn show(mut entry: Entry) -> Step {
    let known = entry.known.clone();
    if let Some(email) = known.as_ref().filter(|_| !entry.form.has_faults()) {
        entry.form.sent.set("email", email.as_str());
    }
    let (form, has_mail) = (&entry.form, entry.server.mail().await?.is_some());
    let body = html! {
        form.flow.job-form method="post" action="/sign-in" {
            input type="hidden" name="next" value=(form.sent.local_path("next").unwrap_or("/"));
            (form.field("email", "signin-email").kind("email").complete("username").required())
            @if !has_mail { (form.field("password", "signin-password").kind("password").complete("current-password")) }
            p.actions {
                button.main-action { (entry.say(if has_mail { "signin-send" } else { "signin" })) }
                @if entry.server.has_provider() { button name="by" value="provider" { (entry.say("signin-provider")) } }
            }
            @if !has_mail { p.hint { (entry.say("signin-forgotten")) } }
        }
    };
    entry.page(
        entry.say("signin"),
        &entry.say(if known.is_some() { "signin-recent" } else { "signin-how" }),
        body,
    )
}

pub(super) async fn begin(mut entry: Entry) -> Step {
    let Ok(email) = workspace::address(entry.form.sent.get("email")) else {
        entry.fault("email", "signin-no-address");
        return show(entry).await;
    };
    let (server, found) = (entry.server.clone(), entry.server.find(&email).await?);
    let next = entry.form.sent.local_path("next").unwrap_or("/");
    let progress = found.as_ref().map(|(workspace, _, account)| Progress::of(&workspace.id, account, next));
    let wants_provider = entry.form.sent.get("by") == "provider";
    if let (Some((_, team, account)), Some(progress)) = (&found, &progress)
        && let Some(provider) = account.identity.as_ref().and(team.provider.as_ref())
        && (provider.is_required || wants_provider)
    {
        if let Some(page) = provider::leave_if_working(&entry, account, provider, progress, false).await? {
            return Ok(page);
        }
        return entry.confirm(&email, progress.clone().in_emergency()).await;
    }
    if wants_provider {
        entry.fault("email", "signin-not-linked");
    } else if server.mail().await?.is_some() {
        if let Some(response) = entry.send_code(&email, progress.map(Goal::SignIn))? {
            return Ok(response);
        }
    } else {
        let stored = found.and_then(|(_, _, account)| account.password);
        if entry.check_password(&email, stored, progress.as_ref()).await?
            && let Some(progress) = progress
        {
            return entry.advance(progress).await;
        }
    }
    show(entry).await
}

pub(super) async fn show_code(mut entry: Entry) -> Step {
    let stage = entry.stage(false);
    let asks_password = matches!(stage, Some(Stage::Password(_)));
    let is_emergency = match &stage {
        Some(Stage::Code { goal: Some(Goal::SignIn(progress)), .. } | Stage::Password(progress)) => {
            progress.is_emergency
        }
        _ => false,
    };
    let sentence = match stage {
        Some(Stage::Code { email, goal, .. }) => {
            let is_invited = matches!(goal, Some(Goal::Join(_)));
            entry.form.language.with(
                if is_invited { "signin-code-sent" } else { "signin-code-how" },
                [("email", email.into())],
            )
        }
        Some(Stage::Password(_)) => entry.say("signin-recent"),
        Some(Stage::Authenticator(_)) => entry.say("signin-authenticator-how"),
        _ => {
            let body = html! { p { a.button.main-action href="/sign-in" { (entry.say("signin-restart")) } } };
            entry.form = crate::page::form::Form::new(entry.form.language);
            return entry.page(entry.say("signin-ended"), &entry.say("signin-ended-how"), body);
        }
    };
    entry.form.sent.remove("code");
    let body = html! {
        form.flow.job-form method="post" action=(CODE_PATH) {
            @if is_emergency { p.note.care { (entry.say("signin-emergency")) } }
            @if asks_password {
                (entry.form.field("password", "signin-password").kind("password").complete("current-password").required())
            } @else {
                (entry.form.field("code", "signin-code").complete("one-time-code").required())
            }
            button.main-action { (entry.say("signin-continue")) }
        }
    };
    entry.page(entry.say(if asks_password { "signin" } else { "signin-code-title" }), &sentence, body)
}

pub(super) async fn check_code(mut entry: Entry) -> Step {
    let typed: String = entry.form.sent.get("code").chars().filter(char::is_ascii_digit).collect();
    match entry.stage(true) {
        // Hashes compare in constant time.
        Some(Stage::Code { email, digest, goal: Some(goal) })
            if digest == blake3::hash(typed.as_bytes()) && entry.use_up() =>
        {
            entry.refund("code", &email);
            return match goal {
                Goal::SignIn(progress) => entry.advance(progress).await,
                Goal::Join(newcomer) => founding::admit(&entry, newcomer).await,
            };
        }
        Some(Stage::Code { goal: Some(Goal::SignIn(progress)), .. }) => entry.note_failure(&progress).await,
        Some(Stage::Password(progress)) => {
            let (_, _, account) = progress.account(&entry.server).await?;
            if entry.check_password(&account.email, account.password, Some(&progress)).await?
                && entry.use_up()
            {
                return entry.advance(progress).await;
            }
            return show_code(entry).await;
        }
        Some(Stage::Authenticator(progress)) => {
            let failures = format!("authenticator {} {}", progress.who.workspace, progress.who.account);
            let (throttle, daily) = (&entry.server.throttle, format!("daily {failures}"));
            if !(throttle.take(&failures, SIGN_IN_FAILURES_MAX, QUARTER)
                && throttle.take(&daily, AUTHENTICATOR_FAILURES_PER_DAY, DAY))
            {
                entry.fault("code", "signin-too-many");
                return show_code(entry).await;
            }
            if use_authenticator(&entry.server, &progress, &typed).await? && entry.use_up() {
                [failures, daily].iter().for_each(|key| entry.server.throttle.refund(key));
                return entry
                    .advance(Progress { has_authenticator: true, is_stale: false, ..progress })
                    .await;
            }
            entry.note_failure(&progress).await;
        }
        _ => {}
    }
    entry.fault("code", "signin-wrong-code");
    show_code(entry).await
}

/// Whether a code is right, and newer than the last that was used.
async fn use_authenticator(server: &Server, progress: &Progress, typed: &str) -> Result<bool, Error> {
    let (workspace, _, account) = progress.account(server).await?;
    let Some(step) = account.authenticator.and_then(|(secret, _)| secrets::step_of(&secret, typed)) else {
        return Ok(false);
    };
    let take = |team: &mut Team| {
        let last = team.account_mut(account.number)?.authenticator.as_mut().map(|(_, last)| last);
        Ok(last.filter(|last| **last < step).map(|last| *last = step).is_some())
    };
    workspace.client().workspace().change(take).await
}
