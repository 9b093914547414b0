//! The default log of a server: our own warnings, without repeats and without identifiers of people.

use std::{
    collections::HashMap,
    fmt,
    net::{IpAddr, SocketAddr},
    sync::{Mutex, PoisonError},
};

use knackmesh_protocol::time::Timestamp;
use tracing::{Event, Level, Subscriber, callsite::Identifier, field::Field};
use tracing_subscriber::{
    Layer,
    filter::Targets,
    layer::{Context, SubscriberExt},
    util::SubscriberInitExt,
};

use crate::{clock::now, screen::Screen, terminal::Terminal};

/// It logs only changes, recoveries included, and names only the hub's own addresses.
const HEALTH: &str = "knackmesh_client::hub::health";
/// The fields that say why. Others say who or what, and are left out.
const CAUSES: [&str; 6] = ["error", "reason", "why", "code", "repair", "note"];
const REPEAT_AFTER_MS: u64 = 3_600_000;
/// Keys, peer ids and tokens have at least so many letters and digits in a row.
const IDENTIFIER_BYTES_MIN: usize = 26;

/// Logs warnings on stderr from now on.
pub(crate) fn enable() {
    if Terminal::current().is_none() {
        // It fails if `RUST_LOG` has chosen a log.
        let _ = warning_log(|line| Screen::TEXT.say(line)).try_init();
    }
}

pub fn warning_log(write: impl Fn(&str) + Send + Sync + 'static) -> impl Subscriber + Send + Sync + 'static {
    let own = Targets::new().with_target("knackmesh", Level::WARN).with_target(HEALTH, Level::INFO);
    tracing_subscriber::registry().with(Warnings { write, recent: Mutex::default() }).with(own)
}

struct Warnings<W> {
    write: W,
    /// When each place in the code was last logged, and with which cause.
    recent: Mutex<HashMap<Identifier, (Timestamp, String)>>,
}

impl<W> Warnings<W> {
    /// A full disk fails in many places, all with the same cause.
    fn is_new(&self, place: Identifier, cause: &str) -> bool {
        let (mut recent, now) = (self.recent.lock().unwrap_or_else(PoisonError::into_inner), now());
        recent.retain(|_, (at, _)| at.unix_ms().abs_diff(now.unix_ms()) < REPEAT_AFTER_MS);
        let is_known = !cause.is_empty() && recent.values().any(|(_, logged)| logged == cause);
        let is_new = !is_known && !recent.contains_key(&place);
        if is_new {
            recent.insert(place, (now, cause.to_owned()));
        }
        is_new
    }
}

impl<S: Subscriber, W: Fn(&str) + 'static> Layer<S> for Warnings<W> {
    fn on_event(&self, event: &Event<'_>, _: Context<'_, S>) {
        let (mut message, mut cause) = (String::new(), String::new());
        event.record(&mut |field: &Field, value: &dyn fmt::Debug| match field.name() {
            "message" => message = format!("{value:?}"),
            name if CAUSES.contains(&name) => cause = format!("{value:?}"),
            _ => {}
        });
        let about = event.metadata();
        if !about.target().starts_with(HEALTH) {
            if !self.is_new(about.callsite(), &cause) {
                return;
            }
            let separator = if message.is_empty() || cause.is_empty() { "" } else { ": " };
            message = redacted(&format!("{message}{separator}{cause}"));
        }
        let message = message.replace(char::is_control, " ");
        (self.write)(&format!("{} {} {message}", now().to_rfc3339_seconds(), about.level()));
    }
}

/// An error's text can quote an address, a link or a key.
fn redacted(text: &str) -> String {
    let identifies = |word: &str| {
        let bare = word.trim_matches(['(', ')', '"', '`', ',', ';', '.']).trim_end_matches(':');
        ["@", "://", "did:", "/ip4/", "/ip6/"].iter().any(|mark| word.contains(mark))
            || bare.parse::<IpAddr>().is_ok()
            || bare.parse::<SocketAddr>().is_ok()
            || word.split(|c: char| !c.is_ascii_alphanumeric()).any(|run| run.len() >= IDENTIFIER_BYTES_MIN)
    };
    Vec::from_iter(text.split_whitespace().map(|word| if identifies(word) { "[redacted]" } else { word }))
        .join(" ")
}
