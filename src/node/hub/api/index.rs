//! Index hubs, as an operator is shown them.

use serde::{Deserialize, Serialize};

/// How the index of this home's index hub stands.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct IndexStatus {
    /// The summaries that it holds.
    pub summaries: usize,
    /// Those that it has room for.
    pub summaries_max: usize,
    /// Whether it has room and has caught up since its start. Until then searchers prefer others.
    pub complete: bool,
    /// The hubs that it pulls from.
    pub hubs: usize,
    /// The peer ids of those whose members it leaves out because of their quota.
    pub over_quota: Vec<String>,
}

/// An index hub that this home's hub knows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct IndexHubRow {
    /// Its peer id.
    pub node: String,
    /// Its name, or else its peer id.
    pub label: String,
    /// The summaries that it says it holds.
    pub summaries: usize,
    /// Whether it is used, or why not.
    pub state: IndexHubState,
    /// Whether it says that this hub is over its quota there.
    pub over_quota: bool,
}

/// Whether a hub uses an index hub, or why not.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum IndexHubState {
    /// Searches ask it, and the hub names it to others.
    Used,
    /// It has not been searched for the hub's members yet.
    Unchecked,
    /// It is still catching up, or it is full.
    Incomplete,
    /// It does not answer.
    Unreachable,
    /// It left out members of the hub.
    Omitting,
}

impl IndexHubState {
    /// For the operator.
    pub fn text(self) -> &'static str {
        match self {
            IndexHubState::Used => "in use",
            IndexHubState::Unchecked => "being checked",
            IndexHubState::Incomplete => "not complete at the last check",
            IndexHubState::Unreachable => "does not answer",
            IndexHubState::Omitting => "leaves out your members",
        }
    }
}

impl IndexStatus {
    pub(crate) fn notices(&self) -> Vec<String> {
        let is_full = self.summaries >= self.summaries_max - self.summaries_max / 10;
        let full = is_full.then(|| {
            "the index is nearly full, and searchers do not rely on a full one; raise `keeping.summaries`"
                .to_owned()
        });
        let over = self.over_quota.first().map(|hub| {
            format!(
                "members of {} hub(s) are left out because of the daily quota; to admit one: `knack node config set \
                 hub.index.quotas.{hub} 50000`",
                self.over_quota.len()
            )
        });
        full.into_iter().chain(over).collect()
    }
}

impl IndexHubRow {
    /// `own` is the peer id of this home's hub.
    pub(crate) fn notice(&self, own: &str) -> Option<String> {
        let label = &self.label;
        match self.state {
            _ if self.over_quota => Some(format!(
                "the index hub {label} leaves out some of your members; ask its operator to raise the quota of {own}"
            )),
            IndexHubState::Omitting => Some(format!(
                "the index hub {label} leaves out some of your members, so this hub no longer uses or names it"
            )),
            _ => None,
        }
    }
}
