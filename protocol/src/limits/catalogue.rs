//! The limits of all topics in one list.

use super::{backups, delivery, logs, readers, tables, teams, titles};

const TOPICS: &[&[(&str, u64)]] = &[
    super::DECLARED,
    super::BASE_TABLE,
    super::inquiries::DECLARED,
    super::applications::DECLARED,
    super::ecosystems::DECLARED,
    backups::DECLARED,
    logs::DECLARED,
    tables::DECLARED,
    teams::DECLARED,
    readers::DECLARED,
    titles::DECLARED,
    delivery::DECLARED,
    super::directories::DECLARED,
    super::hiding::DECLARED,
    super::hiring::DECLARED,
    super::replies::DECLARED,
    super::pickups::DECLARED,
    super::openid::DECLARED,
    super::hubs::DECLARED,
    super::retrieval::DECLARED,
    super::trends::DECLARED,
    super::shares::DECLARED,
    super::profiles::DECLARED,
    super::vaults::DECLARED,
    super::workspaces::DECLARED,
    super::copies::DECLARED,
    super::indexing::DECLARED,
];

/// Name and value of every bound.
pub fn table() -> impl Iterator<Item = (&'static str, u64)> {
    TOPICS.iter().copied().flatten().copied()
}
