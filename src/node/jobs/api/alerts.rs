//! Job alerts: a hub's weekly e-mail about new jobs.

use knackmesh_protocol::{
    hub::alerts::Alert,
    key::PublicKey,
    place::{Town, Within},
    time::Timestamp,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Where an alert's unsubscribe link leads on the hub's site. Its token follows.
pub const STOP_ALERT_PATH: &str = "/alerts/stop";

/// A job alert, as the command line and the HTTP API show it.
#[derive(Debug, Default, Serialize, JsonSchema)]
#[schemars(rename = "JobAlert")]
pub struct AlertReport {
    /// Whether the hub sends the weekly e-mail.
    pub active: bool,
    /// The search for jobs; empty if the published profile is matched.
    pub words: String,
    /// Where distances are measured from; for a profile by default its published area.
    pub town: Option<String>,
    /// The greatest distance; null for any.
    pub within_km: Option<u32>,
}

impl From<Option<Alert>> for AlertReport {
    fn from(alert: Option<Alert>) -> Self {
        alert.map_or_else(AlertReport::default, |alert| AlertReport {
            active: true,
            town: alert.town.and_then(Town::by_id).map(|town| town.to_string()),
            within_km: alert.km,
            words: alert.words,
        })
    }
}

/// The radius around an alert's own town.
pub fn radius(alert: &Alert) -> Option<Within> {
    Some(Within::new(Town::by_id(alert.town?)?, alert.km?))
}

#[derive(Default, Serialize, Deserialize)]
pub struct DueAlerts {
    /// Some members whose alerts are due, each with her language.
    pub members: Vec<(PublicKey, String)>,
    /// When the earliest alert is due.
    pub next: Option<Timestamp>,
}
