//! Sessions: `tower-sessions` over the server's store, which holds only digests of their cookies.

use std::sync::Arc;

use async_trait::async_trait;
use axum::{
    http::{HeaderName, header},
    response::IntoResponse,
};
use knackmesh_protocol::{
    limits::{SESSION_IDLE_MS, SESSION_RECENT_MS, SESSION_TTL_MS},
    time::Timestamp,
};
use serde::{Deserialize, Serialize};
use tower_sessions::{
    Expiry, Session, SessionManagerLayer, SessionStore,
    cookie::{
        SameSite,
        time::{Duration, OffsetDateTime},
    },
    session::{Id, Record},
    session_store::{self, Error as StoreError},
};

use super::{
    server::{Place, Server},
    sign_in::Progress,
};
use crate::{
    api::{
        Error, Exit,
        workspace::{GetSession, PutSession},
    },
    client::{
        Client,
        workspace::{SessionRow, digest},
    },
    clock::now,
    page::{
        routes::go,
        seat::Seat,
        site::{Answer, Outcome, Site},
    },
};

const KEY: &str = "signed_in";
/// How often a session and its account record that they are in use.
const TOUCH_EVERY_MS: u64 = 3_600_000;

/// An account as it was when it proved itself.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Who {
    pub workspace: String,
    pub account: u64,
    pub epoch: u32,
}

#[derive(Serialize, Deserialize)]
struct SignedIn {
    who: Who,
    since: Timestamp,
    seen: Timestamp,
    /// Emergency access lasts only while it is recent.
    #[serde(default)]
    is_emergency: bool,
}

#[derive(Clone, Debug)]
pub(super) struct Store(Client);

pub(super) fn layer(server: &Server) -> SessionManagerLayer<Store> {
    SessionManagerLayer::new(Store(server.client.clone()))
        .with_name("__Host-session")
        // Links in e-mails must arrive signed in. Changes need this origin, whatever the cookie.
        .with_same_site(SameSite::Lax)
        .with_expiry(Expiry::OnInactivity(Duration::milliseconds(SESSION_IDLE_MS as i64)))
}

fn backend(error: impl ToString) -> StoreError {
    StoreError::Backend(error.to_string())
}

#[async_trait]
impl SessionStore for Store {
    /// Ids have 128 random bits, so none collides.
    async fn create(&self, record: &mut Record) -> session_store::Result<()> {
        self.put(record).await
    }

    /// It only extends a session, which goes on if the disk refuses that. A request that was under way does not bring back
    /// one that has ended.
    async fn save(&self, record: &Record) -> session_store::Result<()> {
        if self.load(&record.id).await?.is_some_and(|stored| stored.data != record.data)
            && let Err(error) = self.put(record).await
        {
            tracing::debug!(%error, "a session was not extended");
        }
        Ok(())
    }

    async fn load(&self, id: &Id) -> session_store::Result<Option<Record>> {
        let Some(row) = self.0.call(GetSession { digest: digest(&id.to_string()) }).await.map_err(backend)?
        else {
            return Ok(None);
        };
        let expiry_date = OffsetDateTime::UNIX_EPOCH + std::time::Duration::from_millis(row.until.unix_ms());
        Ok(Some(Record { id: *id, data: serde_json::from_str(&row.data).map_err(backend)?, expiry_date }))
    }

    async fn delete(&self, id: &Id) -> session_store::Result<()> {
        self.0.call(PutSession { digest: digest(&id.to_string()), row: None }).await.map_err(backend)
    }
}

impl Store {
    async fn put(&self, record: &Record) -> session_store::Result<()> {
        let row = SessionRow {
            data: serde_json::to_string(&record.data).map_err(backend)?,
            until: now().plus_ms(SESSION_IDLE_MS),
        };
        self.0
            .call(PutSession { digest: digest(&record.id.to_string()), row: Some(row) })
            .await
            .map_err(backend)
    }
}

fn failed(error: impl ToString) -> Error {
    Error::new(Exit::Failed, error.to_string(), "try again")
}

/// Signs a browser in, under a new id.
pub(super) async fn begin(session: &Session, progress: &Progress) -> Result<(), Error> {
    session.flush().await.map_err(failed)?;
    session.cycle_id().await.map_err(failed)?;
    let since = now().minus_ms(if progress.is_stale { SESSION_RECENT_MS } else { 0 });
    let (who, is_emergency) = (progress.who.clone(), progress.is_emergency);
    session
        .insert(KEY, SignedIn { who, since, seen: Timestamp::EPOCH, is_emergency })
        .await
        .map_err(failed)?;
    // The layer would answer a refusal with an empty page.
    let saved = session.save().await;
    if saved.is_err() {
        session.clear().await;
    }
    saved.map_err(failed)
}

/// The screens of the account that a browser is signed in to, and whether its sign-in is recent.
pub(super) async fn resume(server: &Arc<Server>, session: &Session) -> Result<Option<(Site, bool)>, Error> {
    let Some(signed_in) = session.get::<SignedIn>(KEY).await.map_err(failed)? else { return Ok(None) };
    let (who, age_ms) = (&signed_in.who, crate::clock::age_ms(signed_in.since));
    let Some(workspace) = server.workspace(&who.workspace) else { return Ok(None) };
    let team = workspace.team().await?;
    let ttl_ms = if signed_in.is_emergency { SESSION_RECENT_MS } else { SESSION_TTL_MS };
    let Some(account) =
        team.admitted(who.account).filter(|one| one.epoch == who.epoch && age_ms < ttl_ms).cloned()
    else {
        return session.flush().await.map(|()| None).map_err(failed);
    };
    if crate::clock::age_ms(signed_in.seen) > TOUCH_EVERY_MS {
        session.insert(KEY, SignedIn { seen: now(), ..signed_in }).await.map_err(failed)?;
        let touch = workspace.client().workspace();
        if let Err(error) =
            touch.change(|team| team.account_mut(account.number).map(|one| one.seen = Some(now()))).await
        {
            tracing::debug!(%error, "an account's last visit was not saved");
        }
    }
    let place = Place { server: server.clone(), workspace, session: Some(session.clone()) };
    Ok(Some((place.seated(team, account), age_ms < SESSION_RECENT_MS)))
}

pub(super) async fn sign_out(seat: &Seat) -> Outcome {
    if let Some(session) = &seat.place.session {
        session.flush().await.map_err(failed)?;
    }
    let forget = [
        (HeaderName::from_static("clear-site-data"), "\"cache\", \"storage\""),
        // The layer's own removal lacks `Secure`, without which browsers ignore it for this name.
        (header::SET_COOKIE, "__Host-session=; Path=/; Secure; Max-Age=0"),
    ];
    Ok(Answer::Response((forget, go("/sign-in")).into_response()))
}

/// Keeps a browser signed in, under a new id, after its account has ended its other sessions. Its sign-in gets no younger.
pub(super) async fn renew(session: &Session, who: Who) -> Result<(), Error> {
    let Some(signed_in) = session.get::<SignedIn>(KEY).await.map_err(failed)? else { return Ok(()) };
    session.cycle_id().await.map_err(failed)?;
    session.insert(KEY, SignedIn { who, ..signed_in }).await.map_err(failed)
}
