//! The delivery state of outgoing items, and the events of the webhook.

use std::{collections::BTreeMap, fmt};

use knackmesh_protocol::{hub::request::Denial, id::Id, inquiry::Job, time::Timestamp};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize, Serializer};
use serde_json::{Value, json};

use super::{
    details::{JobDetails, WebsiteCheck},
    interview::Interview,
    retention::{ApplicationStatus, Retention},
};
use crate::api::{DeletionRow, InquiryRow, rfc3339, schemas};

/// The delivery state of an outgoing item.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(tag = "state", rename_all = "snake_case")]
pub enum Delivery {
    /// It is on this machine alone.
    Queued,
    /// A hub keeps it until the other party fetches it.
    AtHub {
        #[serde(with = "rfc3339")]
        #[schemars(with = "schemas::DateTime")]
        at: Timestamp,
    },
    /// The other node acknowledged it, or fetched it from a hub. Earlier releases did not record when.
    Delivered {
        #[serde(with = "rfc3339::optional")]
        #[schemars(with = "Option<schemas::DateTime>")]
        at: Option<Timestamp>,
    },
    /// A hub took it, and nothing shows what became of it. It may have arrived.
    Unconfirmed,
    Failed {
        reason: String,
    },
}

impl Delivery {
    /// The reason of a CV that had arrived.
    pub(crate) const LOST: &str = "it was lost in a fault at the employer, and no copy was found";

    #[doc(hidden)]
    pub fn is_lost(&self) -> bool {
        matches!(self, Delivery::Failed { reason } if reason == Delivery::LOST)
    }
}

impl fmt::Display for Delivery {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Delivery::Queued => f.write_str("queued, not delivered yet"),
            Delivery::AtHub { .. } => f.write_str("at the hub"),
            Delivery::Delivered { .. } => f.write_str("delivered"),
            Delivery::Unconfirmed => f.write_str("sent, not confirmed"),
            Delivery::Failed { reason } => write!(f, "failed: {reason}"),
        }
    }
}

/// Why a hub has not taken a queued message. It is tried again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum HubRefusal {
    /// The sender has reached a limit for messages. Daily ones end at midnight, UTC.
    Limit,
    /// The mailbox or the hub is full.
    Full,
    /// The hub takes no first message from this sender.
    Sender,
}

impl From<Denial> for HubRefusal {
    fn from(denial: Denial) -> Self {
        match denial {
            Denial::Full => HubRefusal::Full,
            Denial::NotMember => HubRefusal::Sender,
            _ => HubRefusal::Limit,
        }
    }
}

impl fmt::Display for HubRefusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            HubRefusal::Limit => "a hub's limit for messages is reached; daily limits end at midnight UTC",
            HubRefusal::Full => "their mailbox or their hub is full",
            HubRefusal::Sender => "their hub does not take first messages from your organisation",
        })
    }
}

/// When a hub last took an erasure request, by the node that is asked.
#[derive(Default, Serialize, Deserialize)]
pub struct ErasuresAtHub(pub BTreeMap<String, Timestamp>);

impl DeletionRow {
    /// The `node` of the request to those whom a restored home does not know.
    pub const UNKNOWN_NODE: &str = "unknown";

    #[doc(hidden)]
    pub fn delivery(&self, at_hub: &ErasuresAtHub) -> Delivery {
        let at_hub = at_hub.0.get(&self.node).filter(|at| self.what == "presented" && **at >= self.since);
        match (self.confirmed, &self.trouble) {
            (at @ Some(_), _) => Delivery::Delivered { at },
            (None, Some(reason)) => Delivery::Failed { reason: reason.clone() },
            (None, None) => at_hub.map_or(Delivery::Queued, |at| Delivery::AtHub { at: *at }),
        }
    }
}

/// The outgoing items of one inquiry.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Tracking {
    /// The last item sent. Items leave in order, so none is queued unless this one is.
    pub latest: Option<Delivery>,
    /// One entry for each letter; `None` for those of the other party.
    pub letters: Vec<Option<Delivery>>,
    /// When the candidate's data was erased.
    pub erased: Option<Timestamp>,
    #[serde(default)]
    pub details: Details,
}

/// What the parties state about themselves and the job.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
pub struct Details {
    /// The name that the other party states; nobody has verified it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// In the employer's home: the checked name of each presented credential.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub checked_names: Vec<super::details::CheckedName>,
    /// The request's job, in English.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub job: Option<JobDetails>,
    /// The same as it is signed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::StatedJob>")]
    pub stated_job: Option<Job>,
    /// The last check of the employer's website.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub website_check: Option<WebsiteCheck>,
    /// The CV that follows the acceptance.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cv: Option<Cv>,
    /// The inquiry came from version 0.2.0 or earlier, so the hub could read it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub unsealed: bool,
    /// The candidate has applied. Name, contact details and CV follow when the candidate's node next runs.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub awaits_applicant: bool,
    /// The owner has asked the employer for erasure since she accepted, so the employer keeps no further message.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub erasure_requested: bool,
    /// Why a hub has not taken what is queued.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hub_refusal: Option<HubRefusal>,
    /// The latest proposal for an interview.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub interview: Option<Interview>,
    /// In the candidate's home: what has become of the application or the reply.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub status: Option<ApplicationStatus>,
    /// How long the employer keeps the conversation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub retention: Option<Retention>,
    /// The domain of the hub that hosts the employer, and can read what is sent to it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hosted_by: Option<String>,
    /// The employer of a received request, and who stands behind its name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub party: Option<crate::api::party::Party>,
}

/// A CV that was sent or received.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct Cv {
    pub name: String,
    /// In bytes.
    pub size: usize,
    /// At the receiver it is `queued` until all parts have arrived.
    pub delivery: Delivery,
}

impl Tracking {
    /// Whether anything waits in the outbox. A CV is outgoing where the first letter, the answer, is an own one.
    pub fn is_queued(&self) -> bool {
        let is_cv_queued = self.details.cv.as_ref().is_some_and(|cv| cv.delivery == Delivery::Queued);
        self.latest == Some(Delivery::Queued) || (is_cv_queued && self.letter(0).is_some())
    }

    pub fn letter(&self, index: usize) -> Option<&Delivery> {
        self.letters.get(index)?.as_ref()
    }

    /// The JSON of an inquiry, with the fields that its public type cannot gain.
    pub fn annotate(&self, inquiry: &impl Serialize) -> Value {
        let mut value = json!(inquiry);
        if let Some(delivery) = &self.latest {
            value["delivery"] = json!(delivery);
        }
        if let Some(at) = self.erased {
            value["erased"] = json!(at.to_string());
        }
        if let (Some(fields), Value::Object(details)) = (value.as_object_mut(), json!(self.details)) {
            fields.extend(details);
        }
        let letters = value.get_mut("letters").and_then(Value::as_array_mut).into_iter().flatten();
        for (letter, delivery) in letters.zip(&self.letters).filter(|(_, delivery)| delivery.is_some()) {
            letter["delivery"] = json!(delivery);
        }
        value
    }
}

/// An [`InquiryRow`] or an inquiry's report, which is serialized with its delivery state.
pub struct TrackedInquiry<T> {
    inquiry: T,
    tracking: Tracking,
}

impl<T: Serialize> Serialize for TrackedInquiry<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.tracking.annotate(&self.inquiry).serialize(serializer)
    }
}

#[derive(Default, Serialize, Deserialize)]
pub struct Tracked(pub BTreeMap<u64, Tracking>);

impl Tracked {
    pub fn of(&self, number: u64) -> &Tracking {
        static NOTHING: Tracking = Tracking {
            latest: None,
            letters: Vec::new(),
            erased: None,
            details: Details {
                party: None,
                checked_names: Vec::new(),
                name: None,
                job: None,
                stated_job: None,
                website_check: None,
                cv: None,
                unsealed: false,
                awaits_applicant: false,
                erasure_requested: false,
                hub_refusal: None,
                interview: None,
                status: None,
                retention: None,
                hosted_by: None,
            },
        };
        self.0.get(&number).unwrap_or(&NOTHING)
    }

    pub fn latest(&self) -> impl Iterator<Item = &Delivery> {
        self.0.values().filter_map(|tracking| tracking.latest.as_ref())
    }

    pub fn attach<T>(&self, number: u64, inquiry: T) -> TrackedInquiry<T> {
        TrackedInquiry { inquiry, tracking: self.of(number).clone() }
    }

    /// What `--json` prints.
    pub fn annotate(&self, rows: &[InquiryRow]) -> Value {
        rows.iter().map(|row| self.of(row.number).annotate(row)).collect()
    }
}

/// A webhook event. Its id is the same however often it is sent.
#[derive(Serialize, Deserialize)]
pub struct Event {
    pub id: Id,
    pub body: Value,
}
