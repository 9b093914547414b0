//! Passwords (Argon2id) and authenticator apps (TOTP, RFC 6238).

use std::{collections::BTreeSet, sync::LazyLock};

use argon2::{Argon2, PasswordHasher, PasswordVerifier};
use knackmesh_protocol::limits::PASSWORD_CHARACTERS_MIN;
use maud::{Markup, html};
use totp_rs::{Builder, Secret};

use super::server::Server;
use crate::{
    api::{Error, Exit},
    client::random,
    clock::now,
    page::form::Form,
    system,
    words::Translate,
};

/// Fewer different characters make a pattern, such as `aaaa…` or `12341234…`.
const DISTINCT_MIN: usize = 6;
/// Rows of a keyboard and the like. A password that is a part of one is among the first that anybody tries.
const RUNS: [&str; 5] = [
    "0123456789012345678901234567890",
    "abcdefghijklmnopqrstuvwxyz",
    "qwertyuiopasdfghjklzxcvbnm",
    "qwertzuiopasdfghjklyxcvbnm",
    "passwordpasswordpassword123456789",
];

fn hash(password: &str) -> Result<String, Error> {
    let hash = Argon2::default().hash_password_with_salt(password.as_bytes(), &random::<16>()?);
    hash.map(|hash| hash.to_string()).map_err(|e| Error::new(Exit::Failed, e.to_string(), "try again"))
}

async fn in_turn<T: Send + 'static>(
    server: &Server,
    work: impl FnOnce() -> T + Send + 'static,
) -> Result<T, Error> {
    let core = server.hashes.clone().acquire_owned().await.ok();
    let done = system::spawn_blocking(move || (work(), core).0).await;
    done.map_err(|e| Error::new(Exit::Failed, e.to_string(), "try again"))
}

pub(super) fn password_fields(form: &Form) -> Markup {
    html! {
        (form.field("password", "signin-new-password").hint("signin-new-password-hint").kind("password").complete("new-password").required())
        (form.field("again", "signin-again").kind("password").complete("new-password").required())
    }
}

/// The hash of a form's new password. An unfit one is marked.
pub(super) async fn new_password(
    server: &Server,
    form: &mut Form,
    email: &str,
) -> Result<Option<String>, Error> {
    let password = form.sent.verbatim("password").to_owned();
    let lower = password.to_lowercase();
    if password.chars().count() < PASSWORD_CHARACTERS_MIN {
        form.fault("password", form.language.say("signin-new-password-hint"));
    } else if BTreeSet::from_iter(lower.chars()).len() < DISTINCT_MIN
        || lower == email
        || RUNS.iter().any(|run| run.contains(&lower))
    {
        form.fault("password", form.language.say("signin-guessable"));
    } else if password != form.sent.verbatim("again") {
        form.fault("again", form.language.say("signin-differ"));
    }
    if form.has_faults() { Ok(None) } else { in_turn(server, move || hash(&password)).await?.map(Some) }
}

/// Takes as long without a hash, so that the time does not tell which addresses have an account.
pub(super) async fn is_password(
    server: &Server,
    password: &str,
    stored: Option<String>,
) -> Result<bool, Error> {
    static DECOY: LazyLock<String> = LazyLock::new(|| hash("").unwrap_or_default());
    let password = password.to_owned();
    let verify = move || {
        let hash: &str = stored.as_deref().unwrap_or(&DECOY);
        Argon2::default().verify_password(password.as_bytes(), hash).is_ok() && stored.is_some()
    };
    in_turn(server, verify).await
}

/// A new secret for an authenticator app, in base32.
pub(super) fn new_authenticator() -> Result<String, Error> {
    Ok(Secret::new(random::<20>()?.into()).to_base32())
}

/// The time step for which a typed code is right.
pub(super) fn step_of(secret: &str, typed: &str) -> Option<u64> {
    let totp = Builder::new().with_secret(Secret::try_from_base32(secret).ok()?).build().ok()?;
    // They differ after the clock was set back, and either may be right.
    [now(), crate::clock::shown()]
        .into_iter()
        .find_map(|at| totp.check(&typed.replace(' ', ""), at.unix_ms() / 1000))
}
