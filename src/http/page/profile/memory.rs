//! What the Find work screens remember between requests. None of it is written to disk.

use super::{sent::Upload, visibility::Hiding};
use crate::{api::publication::state::Change, client::wallet::draft::ProfileDraft};

#[derive(Debug, Default)]
pub(crate) struct Memory {
    /// The last withdrawal from the web UI.
    pub(super) hiding: Option<Hiding>,
    /// Whether she has just begun to hide, under a candidate number that was public.
    pub(super) offers_new_number: bool,
    /// What a CV or a job title proposes, until it is published.
    pub draft: Option<ProfileDraft>,
    /// In the phone app: whether she has no vault yet.
    pub is_newcomer: bool,
    /// In the phone app.
    pub hub_name: String,
    /// In the phone app.
    pub ways_in: crate::page::ways_in::WaysIn,
    /// In the phone app: whether her profile is published as soon as a way in has worked.
    pub is_publishing: bool,
    /// An upload with a certificate that needs an e-mail address.
    pub(super) upload: Vec<Upload>,
    /// The unpublished changes, with a hash of what they were computed from.
    pub(super) changes: Option<(blake3::Hash, Vec<Change>)>,
}
