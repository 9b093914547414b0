//! Tells a URL that the owner named of inquiries, answers, erasures and new matches, as [Standard Webhooks](https://www.standardwebhooks.com) has it.
//!
//! A message is sent again until the other side has taken it, a bounded number of times, each time with the same id. What was not
//! looked at is told again when the node starts, and so are erasures and matches until the other side has taken them.
//! The webhook also follows the event log, from a cursor that the home stores.

use std::{collections::BTreeSet, path::PathBuf, time::Duration};

use base64::{Engine, prelude::BASE64_STANDARD};
use hmac::{Hmac, KeyInit, Mac};
use knackmesh_protocol::limits::{WEBHOOK_PENDING_MAX, WEBHOOK_TRIES_MAX};
use sha2::Sha256;
use tokio::{sync::watch, task::JoinSet};

use crate::{
    Client, Connection,
    api::{
        events::NextWebhookEvent,
        hiring::{AcknowledgeMatchEvent, ListMatchEvents, MATCHED_EVENT},
        hub::exchange::Signals,
        inquiry::{AcknowledgeEvent, ListEvents, delivery::Event},
    },
    backoff::Backoff,
    clock::now,
    fetch::{FetchConfig, FetchError, Fetcher},
    home::{Config, Home, HomeError},
    socket::Handle,
};

/// What each secret begins with.
pub const PREFIX: &str = "whsec_";
const RETRY: Backoff = Backoff::new(Duration::from_secs(1), Duration::MAX).with_percent(400);
/// The shortest pause between two reads of an event log that has nothing new.
const LOG_DEBOUNCE: Duration = Duration::from_secs(1);

/// The secret that signs what is told, made when it is first needed.
///
/// # Errors
/// When it cannot be read or written.
pub fn secret(home: &Home) -> Result<String, HomeError> {
    let file: PathBuf = home.dir().join("webhook.key");
    match home.read_secret_text(&file) {
        Ok(text) => Ok(text.trim().to_owned()),
        Err(e) if e.kind() == std::io::ErrorKind::NotFound => {
            let mut key = [0; 32];
            crate::system::random::fill(&mut key).map_err(HomeError::Random)?;
            let text = format!("{PREFIX}{}", BASE64_STANDARD.encode(key));
            home.write_secret(&file, text.as_bytes())?;
            Ok(text)
        }
        Err(e) => Err(HomeError::Io(file, e)),
    }
}

/// The signature of a message: of its id, the second at which it is sent, and its body.
pub fn sign(secret: &str, id: &str, seconds: u64, body: &str) -> String {
    let key = BASE64_STANDARD.decode(secret.trim_start_matches(PREFIX)).unwrap_or_default();
    // A key of any length will do.
    let Ok(mut mac) = Hmac::<Sha256>::new_from_slice(&key) else { return String::new() };
    mac.update(format!("{id}.{seconds}.{body}").as_bytes());
    format!("v1,{}", BASE64_STANDARD.encode(mac.finalize().into_bytes()))
}

/// The program that the owner named.
#[derive(Clone)]
struct Receiver {
    url: String,
    secret: String,
    fetcher: Fetcher,
}

#[derive(PartialEq)]
enum Delivery {
    Accepted,
    /// The receiver wants no more messages.
    Gone,
    Failed,
}

impl Receiver {
    /// Sends a message until it is accepted, or given up.
    async fn send(&self, id: &str, body: &str) -> Delivery {
        for (earlier, left) in (0..).zip((0..WEBHOOK_TRIES_MAX).rev()) {
            let seconds = now().unix_ms() / 1000;
            let headers = vec![
                ("content-type", "application/json".to_owned()),
                ("webhook-id", id.to_owned()),
                ("webhook-timestamp", seconds.to_string()),
                ("webhook-signature", sign(&self.secret, id, seconds, body)),
            ];
            let why = match self.fetcher.post(&self.url, headers, body.as_bytes().to_vec()).await {
                Ok((200..300, _)) => return Delivery::Accepted,
                Ok((410, _)) => {
                    tracing::warn!("the webhook is gone (410): `knack node config unset page.webhook`");
                    return Delivery::Gone;
                }
                Ok((status, _)) => format!("status {status}"),
                Err(error) => error.to_string(),
            };
            if left == 0 {
                tracing::warn!(%why, "the webhook did not take a message");
            } else {
                tracing::debug!(%why, "the webhook is told again later");
                tokio::time::sleep(RETRY.pause(earlier)).await;
            }
        }
        Delivery::Failed
    }

    async fn deliver(self, event: Event, client: Client) {
        let (id, body) = (format!("msg_{}", &event.id.to_string()[..32]), event.body.to_string());
        if self.send(&id, &body).await != Delivery::Accepted {
            return;
        }
        let acknowledged = match event.body["type"] == MATCHED_EVENT {
            true => client.call(AcknowledgeMatchEvent { id: event.id }).await,
            false => client.call(AcknowledgeEvent(event.id)).await,
        };
        if let Err(error) = acknowledged {
            tracing::debug!(%error, "the event may be sent again");
        }
    }

    /// Sends the event log in order. An event waits until the one before it is accepted.
    async fn follow_log(self, client: Client) {
        let (mut accepted, mut seen) = (None, Signals::default());
        loop {
            let next = client.call(NextWebhookEvent { accepted: accepted.take() }).await;
            let next = next.inspect_err(|error| tracing::debug!(%error, "the event log is read again later"));
            let Ok(Some(event)) = next else {
                tokio::time::sleep(LOG_DEBOUNCE).await;
                client.await_change(&mut seen).await;
                continue;
            };
            let (id, body) = (format!("msg_{}", event.id), serde_json::json!(event).to_string());
            match self.send(&id, &body).await {
                Delivery::Accepted => accepted = Some(event.id),
                Delivery::Failed => {}
                Delivery::Gone => return,
            }
        }
    }
}

/// Tells the webhook of the settings, if there is one, whenever `news` changes. Ends with the node, or when it is dropped.
///
/// # Errors
/// When the secret, or the file with certificates, cannot be used.
pub fn start(
    home: &Home,
    config: &Config,
    node: Handle,
    mut news: watch::Receiver<usize>,
) -> Result<impl Future<Output = ()> + use<>, WebhookError> {
    let told = match &config.page.webhook {
        None => None,
        Some(url) => {
            // The owner named the URL, so it may be on this machine.
            let settings = FetchConfig { allow_loopback: true, ..FetchConfig::from(&config.fetch) };
            Some(Receiver {
                url: url.clone(),
                secret: secret(home)?,
                fetcher: Fetcher::new(&settings, None)?,
            })
        }
    };
    let client = Client::connected(Some(home), Connection::Node(node));
    Ok(async move {
        let Some(receiver) = told else { return };
        // A set ends its task when it is dropped.
        let mut log = JoinSet::new();
        log.spawn(receiver.clone().follow_log(client.clone()));
        let (mut known, mut on_their_way) = (BTreeSet::new(), JoinSet::new());
        loop {
            news.mark_unchanged();
            let lists = [client.call(ListEvents).await, client.call(ListMatchEvents {}).await];
            let events = lists.into_iter().flat_map(|list| {
                list.inspect_err(|error| tracing::warn!(%error, "the webhook's events cannot be read"))
                    .unwrap_or_default()
            });
            for event in events.filter(|event| known.insert(event.id)) {
                if on_their_way.len() >= WEBHOOK_PENDING_MAX {
                    on_their_way.join_next().await;
                }
                on_their_way.spawn(receiver.clone().deliver(event, client.clone()));
            }
            if news.changed().await.is_err() {
                return;
            }
        }
    })
}

/// Why a webhook cannot be told anything.
#[derive(Debug, thiserror::Error)]
pub enum WebhookError {
    /// The secret.
    #[error(transparent)]
    Home(#[from] HomeError),
    /// The settings.
    #[error(transparent)]
    Fetch(#[from] FetchError),
}
