//! The typed methods of saved jobs.

use std::collections::BTreeMap;

use knackmesh_protocol::{id::Id, inquiry::Job, key::PublicKey};
use serde::{Deserialize, Serialize};

use super::{
    CandidatePage, JobDraft, SavedJob, Selection, Stage,
    applicants::{CvReading, Step},
    export::{Background, ExportRecord},
};
use crate::api::{
    InviteOrder, inquiry::delivery::Event, jobs::Advert, method::methods, search::feedback::Thumb,
};

methods! {
    /// Saves a new job, or replaces one.
    SaveJob "hiring_save" { number: Option<u64>, draft: JobDraft } -> SavedJob where Computer => |home, p| home.save_job(p);
    ListJobs "hiring_list" {} -> Vec<SavedJob> => |home, p| home.saved_jobs(p);
    GetJob "hiring_get" { number: u64 } -> (SavedJob, JobDraft) where Computer => |home, p| home.saved_job(p.number);
    DeleteJob "hiring_delete" { number: u64 } -> () where Computer => |home, p| home.delete_job(p.number);
    /// Records under which key a job is posted.
    LinkPosting "hiring_link_posting" { number: u64, key: PublicKey } -> () where Computer
        => |home, p| home.link_posting(p.number, p.key);
    MarkSeen "hiring_mark_seen" { number: u64 } -> () where Computer => |home, p| home.mark_job_seen(p.number);
    /// Returns the numbers of the inquiries.
    ContactMatches "hiring_contact" { number: u64, invite: InviteOrder, details: Job } -> Vec<u64> where Computer
        => |home, p| home.contact_matches(p);
    /// Shortlists a person with a note, or removes them without one.
    SetShortlisted "hiring_shortlist" { number: u64, view: String, note: Option<String> } -> () where Computer
        => |home, p| home.set_shortlisted(p);
    MoveCandidates "hiring_move" { number: u64, people: Vec<String>, to: Step } -> () where Computer
        => |home, p| home.move_candidates(p);
    /// Returns the numbers of the inquiries that were ended.
    TurnDown "hiring_turn_down" { number: u64, people: Vec<String>, message: String } -> Vec<u64> where Computer
        => |home, p| home.turn_down(p);
    ReopenJob "hiring_reopen" { number: u64 } -> () where Computer => |home, p| home.reopen_job(p.number);
    /// The conversations at a stage whose CV is not read yet, the latest first.
    ListUnreadCvs "hiring_unread_cvs" { number: u64, stage: Stage } -> Vec<u64> where Computer
        => |home, p| home.unread_cvs(p.number, p.stage);
    GetCvReading "hiring_cv_reading" { inquiry: u64 } -> Option<CvReading> where Computer
        => |home, p| home.store.inquiries.reading(p.inquiry);
    PutCvReading "hiring_put_cv_reading" { inquiry: u64, reading: CvReading } -> () where Computer
        => |home, p| home.store.inquiries.put_reading(p.inquiry, &p.reading);
    RateCandidates "hiring_rate" { number: u64, people: Vec<String>, fit: Option<Thumb> } -> () where Computer
        => |home, p| home.rate_candidates(p);
    SetNote "hiring_note" { number: u64, view: String, note: String } -> () where Computer => |home, p| home.set_note(p);
    /// By their numbers on the shortlist: of all on it, or of those of one job.
    GetBackgrounds "hiring_backgrounds" { job: Option<u64> } -> BTreeMap<u64, Background> where Computer
        => |home, p| home.backgrounds(p.job);
    /// Records a file with these entries of the shortlist. Without a name it gets one with this extension.
    RecordExport "hiring_record_export" { entries: Vec<u64>, file: Option<String>, extension: String }
        -> ExportRecord where Computer => |home, p| home.record_export(p);
    /// Records a file with data on one candidate, if that has a retention period.
    RecordCopy "hiring_record_copy" { who: String, file: String } -> () where Computer => |home, p| home.record_copy(p);
    ListExports "hiring_exports" {} -> Vec<ExportRecord> where Computer => |home, _| home.exports();
    ForgetExport "hiring_forget_export" { number: u64 } -> () where Computer => |home, p| home.forget_export(p.number);
    /// Returns the numbers of the inquiries that were ended.
    FillPosition "hiring_fill" { number: u64, message: String, hired: Vec<String> } -> Vec<u64> where Computer
        => |home, p| home.fill_position(p);
    JobOfInquiry "hiring_job_of" { inquiry: u64 } -> Option<u64> => |home, p| home.store.saved_jobs().job_of(p.inquiry);
    /// The pseudonym of each entry of the shortlist, by its number.
    ShortlistViews "hiring_shortlist_views" {} -> BTreeMap<u64, String> where Computer => |home, p| home.shortlist_views(p);
    ListMatchEvents "hiring_events" {} -> Vec<Event> where Computer => |home, p| home.match_events(p);
    AcknowledgeMatchEvent "hiring_acknowledge_event" { id: Id } -> () where Computer => |home, p| home.acknowledge_match_event(p.id);
    ListCandidates "hiring_candidates" { number: u64, selection: Selection } -> CandidatePage where Computer
        => |node, p| node.own.candidates(p, |view| node.peer.has_withdrawn(view));
    /// Updates the matches from the local index and, unless `is_local`, from the network.
    SearchJob "hiring_search" { number: u64, is_local: bool, hubs: Option<crate::api::hub::search::HubAnswers>, only_news: Option<bool> }
        -> SavedJob where Computer => |node, p, sender| node.search_job(p, sender).await;
    /// Counts the people in the local index who match a query and, if given, fit a job.
    CountLeads "hiring_count" { query: String, advert: Option<Advert> } -> usize where Computer => |node, p| node.count_leads(p);
    /// Deletes expired matches, and reports what the upkeep decides by.
    TendJobs "hiring_tend" {} -> Activity where Computer, Internal => |node, p| node.tend_jobs(p);
}

#[derive(Serialize, Deserialize)]
pub struct Activity {
    pub open_jobs: Vec<u64>,
    /// How many summaries the node has admitted since it started.
    pub admitted: u64,
    pub is_connected: bool,
    /// When the next match is to be deleted.
    pub next_expiry: Option<knackmesh_protocol::time::Timestamp>,
}
