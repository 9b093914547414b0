//! The typed methods of saved jobs.

use std::collections::BTreeMap;

use knackmesh_protocol::{id::Id, key::PublicKey};
use serde::{Deserialize, Serialize};

use super::{
    CandidatePage, JobDraft, SavedJob, Selection,
    export::{Background, ExportRecord},
};
use crate::api::{
    InviteOrder,
    inquiry::{delivery::Event, details::JobDetails},
    jobs::Advert,
    method::methods,
    search::feedback::Thumb,
};

methods! {
    /// Saves a new job, or replaces one.
    SaveJob "hiring_save" { number: Option<u64>, draft: JobDraft } -> SavedJob;
    ListJobs "hiring_list" {} -> Vec<SavedJob>;
    GetJob "hiring_get" { number: u64 } -> (SavedJob, JobDraft);
    DeleteJob "hiring_delete" { number: u64 } -> ();
    /// Records under which key a job is posted.
    LinkPosting "hiring_link_posting" { number: u64, key: PublicKey } -> ();
    MarkSeen "hiring_mark_seen" { number: u64 } -> ();
    /// Returns the numbers of the inquiries.
    ContactMatches "hiring_contact" { number: u64, invite: InviteOrder, details: JobDetails } -> Vec<u64>;
    /// Shortlists a person with a note, or removes them without one.
    SetShortlisted "hiring_shortlist" { number: u64, view: String, note: Option<String> } -> ();
    RateCandidates "hiring_rate" { number: u64, people: Vec<String>, fit: Option<Thumb> } -> ();
    SetNote "hiring_note" { number: u64, view: String, note: String } -> ();
    /// By their numbers on the shortlist: of all on it, or of those of one job.
    GetBackgrounds "hiring_backgrounds" { job: Option<u64> } -> BTreeMap<u64, Background>;
    /// Records a file with these entries of the shortlist. Without a name it gets one with this extension.
    RecordExport "hiring_record_export" { entries: Vec<u64>, file: Option<String>, extension: String } -> ExportRecord;
    /// Records a file with data on one candidate, if that has a retention period.
    RecordCopy "hiring_record_copy" { who: String, file: String } -> ();
    ListExports "hiring_exports" {} -> Vec<ExportRecord>;
    ForgetExport "hiring_forget_export" { number: u64 } -> ();
    /// Returns the numbers of the inquiries that were ended.
    FillPosition "hiring_fill" { number: u64, message: String, hired: Vec<String> } -> Vec<u64>;
    JobOfInquiry "hiring_job_of" { inquiry: u64 } -> Option<u64>;
    /// The pseudonym of each entry of the shortlist, by its number.
    ShortlistViews "hiring_shortlist_views" {} -> BTreeMap<u64, String>;
    ListMatchEvents "hiring_events" {} -> Vec<Event>;
    AcknowledgeMatchEvent "hiring_acknowledge_event" { id: Id } -> ();

    ListCandidates "hiring_candidates" { number: u64, selection: Selection } -> CandidatePage;
    /// Updates the matches from the local index and, unless `is_local`, from the network.
    SearchJob "hiring_search" { number: u64, is_local: bool, hubs: Option<crate::api::hub::search::HubAnswers> } -> SavedJob;
    /// Counts the people in the local index who match a query and, if given, fit a job.
    CountLeads "hiring_count" { query: String, advert: Option<Advert> } -> usize;
    /// Deletes expired matches, and reports what the upkeep decides by.
    TendJobs "hiring_tend" {} -> Activity;
}

#[derive(Serialize, Deserialize)]
pub(crate) struct Activity {
    pub open_jobs: Vec<u64>,
    /// How many summaries the node has admitted since it started.
    pub admitted: u64,
    pub is_connected: bool,
}
