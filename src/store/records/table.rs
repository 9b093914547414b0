//! Every setting and table of `own.db`, with its rules for erasure, export and restore, in this order.
//!
//! Names and encodings are those of the releases, and never change. A `Key` or `Prefix` without a type holds one of the
//! node's, or bytes that are no CBOR.

use std::{
    collections::{BTreeMap, BTreeSet},
    path::PathBuf,
};

use knackmesh_host::mail::MailSettings;
use knackmesh_protocol::{
    consent::Present,
    credential::{TrustList, followed::FollowedList},
    hub::{
        HubAddress,
        directory::{Blocklist, Directory},
        rules::ClockRecord,
        series::{Leases, Tombstones},
    },
    id::{Id, NodeId},
    key::{Did, PublicKey},
    keywords::OwnWords,
    message::Envelope,
    peer::Publication,
    skill::SkillId,
    summary::Introduction,
    time::Timestamp,
    wording::WordList,
};

use super::{
    Erase::{By, Retained, With, WithHome},
    Export::{Both, Internal, OnRequest, Owner, Preference, Secret},
    Key, Kind,
    Parent::{Conversation, Pickup},
    Prefix, Record,
    Restore::{Delete, Keep, Reconcile, Run, Skip},
    Section, restore,
};
use crate::{
    Erasure, Joined, Mark, OwnLog, OwnSurvey, ProfileNumbers, Published, Restored, Rules,
    events::{EventLog, skip_lost_events},
    hiring_totals::HiringTotals,
    journal::Journal,
    lost_tail::LostTail,
};

macro_rules! records {
    (
        settings { $($(#[$doc:meta])* $key:ident: $kind:ty = $name:literal, $erase:expr, $export:expr, $restore:expr;)* }
        tables { $($table:literal, $table_erase:expr, $table_export:expr, $table_restore:expr;)* }
    ) => {
        $($(#[$doc])* pub const $key: $kind = <$kind>::new($name);)*

        pub static RECORDS: &[Record] = &[
            $(Record { kind: <$kind>::KIND, name: $name, erase: $erase, export: $export, restore: $restore },)*
            $(Record {
                kind: Kind::Table, name: $table, erase: $table_erase, export: $table_export, restore: $table_restore
            },)*
        ];
    };
}

// The functions that answer data requests.
const CANDIDATE: &str = "export_candidate";
const MEMBER: &str = "export_member";
const RECIPIENT: &str = "pickup_row";

records! {
    settings {
        // Backups and profiles.
        ARCHIVED: Key<Timestamp> = "archived", WithHome, Internal, Keep;
        /// In place of that, in an archive that is a move.
        MOVING: Key<Timestamp> = "moving", WithHome, Internal, Keep;
        RESTORED: Key<Restored> = "restored", WithHome, Internal, Run(restore::date_restore);
        LOST_TAIL: Key<LostTail> = "lost_tail", WithHome, Internal, Keep;
        BACKED_UP: Key<Timestamp> = "backed_up", WithHome, Internal, Run(restore::date_backup);
        PROFILE_NUMBERS: Key<ProfileNumbers> = "profile_numbers", WithHome, Internal, Skip(restore::skip_profiles);
        KEY_REPLACEMENT: Key = "key_replacement", WithHome, Internal, Reconcile("adopt_keys");
        HAS_PROFILES: Key<bool> = "has_profiles", WithHome, Internal, Keep;
        WARNED: Key<BTreeSet<Id>> = "warned", WithHome, Internal, Keep;

        // The profile and the wallet.
        PROFILE: Key = "profile", WithHome, Owner(Section::Profile), Keep;
        PLACE: Key = "place", WithHome, Owner(Section::Profile), Keep;
        OWN_WORDS: Key<OwnWords> = "own_words", WithHome, Owner(Section::Profile), Keep;
        WORD_LIST: Key<WordList> = "word_list", WithHome, Owner(Section::Profile), Keep;
        INTRODUCTION: Key<Introduction> = "introduction", WithHome, Owner(Section::Profile), Keep;
        PAPER_CERTIFICATES: Key = "paper_certificates", WithHome, Owner(Section::Profile), Keep;
        DISCREET: Key<bool> = "discreet", WithHome, Owner(Section::Profile), Keep;
        PROFILE_DECLINED: Key = "profile_declined", WithHome, Internal, Keep;
        OWN_LEVELS: Key<BTreeSet<SkillId>> = "own_levels", WithHome, Preference("skills_at_my_own_level"), Keep;
        CHECKLIST: Key = "checklist", WithHome, Owner(Section::Checklist), Keep;
        /// JSON, oldest first.
        COLLECTIONS: Key<String> = "collections", WithHome, Owner(Section::Collections), Keep;
        ENROLMENTS: Key = "enrolments", WithHome, Owner(Section::Enrolments), Keep;
        /// The issuers of credentials that the owner has removed, whom her erasure asks too.
        FORMER_ISSUERS: Prefix = "former_issuer/", WithHome, Internal, Keep;
        FETCHED_COPIES: Key = "fetched_copies", WithHome, Internal, Keep;
        SINGLE_USE_KEYS: Key<u32> = "single_use_keys", WithHome, Internal, Skip(restore::skip_keys);
        /// The owner's awards that have a status, each with the lists that its team brought. They outlive the contract.
        AWARD_LISTS: Key<BTreeMap<Id, Vec<String>>> = "award_lists", WithHome, Internal, Keep;
        /// By the id of a contract that the owner sponsors.
        SPONSORSHIPS: Prefix = "sponsorship/", By("erase_applicant"), Internal, Keep;
        /// Set once the issuers of the credentials that an earlier release imported are named.
        ISSUERS_NAMED: Key<bool> = "issuers_named", WithHome, Internal, Keep;

        // Publication.
        PUBLICATION: Key<Published> = "publication", WithHome, Owner(Section::Publication), Run(restore::unpublish);
        /// The summary or tombstone that the owner signed last, as it is on the wire.
        ITEM: Key = "item", WithHome, Internal, Run(restore::drop_summary);
        /// The last publication, if it ended without a withdrawal. Inquiries sent during its lease may still arrive.
        LAPSED: Key<Box<Publication>> = "lapsed_publication", WithHome, Internal, Keep;
        APPROVED: Key = "approved_publication", WithHome, Internal, Reconcile("publication_pause");
        PRESENT: Key<Present> = "present", WithHome, Preference("certificates_shown_automatically_to"), Keep;
        CHOSEN_CLAIMS: Key = "chosen_claims", WithHome, Preference("published_skills"), Keep;
        /// The credentials whose claims have left the profile since the owner last published.
        REMOVED_CLAIMS: Key<BTreeSet<String>> = "removed_claims", WithHome, Internal, Keep;
        /// The audience and the hide list. Each contact with a hub compares the list that it holds.
        VISIBILITY: Key = "visibility", WithHome, Owner(Section::Publication), Keep;
        PUBLISHED_OPENLY: Key<bool> = "published_openly", WithHome, Internal, Keep;
        /// Whether the last publication was discreet.
        WAS_DISCREET: Key<bool> = "published_discreetly", WithHome, Internal, Keep;
        /// The end of the last publication which other nodes may have received.
        SHARED_UNTIL: Key<Timestamp> = "shared_until", WithHome, Internal, Reconcile("may_be_listed");
        /// The owner's yes or no, by issuer.
        PROOF_DECISIONS: Key<BTreeMap<Did, bool>> = "proof_decisions", WithHome, Preference("proofs_by_issuer"), Keep;
        /// The issuers whose proofs the present publication may have.
        PROOF_ISSUERS: Key<BTreeSet<Did>> = "proof_issuers", WithHome, Internal, Keep;
        /// Whether copies of one of them have arrived since it was signed.
        PROOFS_ARRIVED: Key<bool> = "proofs_arrived", WithHome, Internal, Keep;
        SERIES: Key = "series", WithHome, Internal, Reconcile("abandoned_ceiling");
        LEASES: Key<Vec<Leases>> = "series_leases", WithHome, Internal, Reconcile("known_until");
        SERIES_PERIOD: Key = "series_period", WithHome, Internal, Reconcile("is_renewable");
        AT_EVERY_VISIT: Key<bool> = "renews_at_every_visit", WithHome, Preference("renew_at_every_visit"), Keep;
        /// When a restored member asked everybody for erasure.
        UNRECORDED_ERASURE: Key<Timestamp> = "unrecorded_erasure", WithHome, Internal, Keep;

        // Trust.
        TRUST: Key<TrustList> = "trust", WithHome, Owner(Section::Trust), Keep;
        TRUST_FOLLOWED: Key<Vec<FollowedList>> = "trust_followed", WithHome, Owner(Section::Trust), Keep;
        TRUST_ANCHORS: Key = "trust_anchors", WithHome, Internal, Keep;
        WITNESS_POLICY: Key = "witness_policy", WithHome, Internal, Keep;
        BADGE_ISSUERS: Key = "badge_issuers", WithHome, Preference("accepted_badge_issuers"), Keep;

        // The hubs that a home uses.
        HUBS: Key = "hubs", WithHome, Owner(Section::Hubs), Keep;
        JOINED_HUBS: Key = "joined_hubs", WithHome, Owner(Section::JoinedHubs), Keep;
        /// The hubs that have failed to answer a search in the last minute.
        SILENT_HUBS: Key<Vec<(NodeId, Timestamp)>> = "silent_hubs", WithHome, Internal, Keep;
        /// Set once the employer was told that hubs see its name and searches.
        READING_TOLD: Key<bool> = "reading_told", WithHome, Internal, Keep;
        /// Oldest first.
        NODE_HUBS: Key<Vec<(NodeId, Vec<HubAddress>)>> = "node_hubs", WithHome, Internal, Keep;
        /// The tokens by which a member tells its own check-ins at a hub from another computer's.
        CHECK_INS: Key<Vec<(Id, Timestamp)>> = "check_ins", WithHome, Secret, Skip(restore::drop_check_ins);
        KEEPS_MAILBOX: Key<bool> = "keeps_mailbox", WithHome, Internal, Keep;
        FOLDER_HUBS: Key = "folder_hubs", WithHome, Internal, Keep;
        MOVED_FOLDERS: Prefix<Vec<String>> = "moved_folders ", WithHome, Internal, Keep;
        UPLOADED_LISTS: Prefix<BTreeMap<String, (Id, Timestamp)>> = "uploaded_lists ", WithHome, Internal, Keep;
        ASSOCIATIONS: Prefix = "directory/state/", WithHome, Owner(Section::Associations), Keep;
        FOLLOWING: Prefix = "directory/following/", WithHome, Internal, Keep;
        FOLLOWED_LISTS: Prefix = "directory/lists/", WithHome, Internal, Keep;
        /// The hash of what the followed trust lists and the blocklist were derived from.
        DIRECTORIES_APPLIED: Key<Option<Id>> = "directory/applied", WithHome, Internal, Keep;
        /// Earlier releases kept all directories of a hub in one row.
        DIRECTORIES: Prefix<Vec<Directory>> = "directory/content/", WithHome, Internal, Keep;
        /// The signers of the trust lists that came from directories, each with the hub that brought it.
        DIRECTORY_KEEPERS: Key<Vec<(NodeId, Did)>> = "directory/keepers", WithHome, Internal, Keep;
        /// Set once those lists exclude statutory licences. Earlier releases stored them without scopes.
        DIRECTORY_SCOPED: Key<bool> = "directory/scoped", WithHome, Internal, Keep;
        HEARS_ANYBODY: Key<bool> = "directory/hears_anybody", WithHome, Preference("hear_from_any_employer"), Keep;
        BLOCKLIST: Key<Blocklist> = "directory/blocklist", WithHome, Internal, Keep;

        // Conversations.
        INQUIRY_RULES: Key<Rules> = "inquiry_rules", WithHome, Owner(Section::ContactRules), Keep;
        KEPT_REPLY: Key = "kept_reply", WithHome, Owner(Section::SavedReply), Keep;
        MESSAGE_TEMPLATES: Key = "message_templates", WithHome, Preference("message_templates"), Keep;
        JOURNALS: Prefix<Journal> = "journal/", Retained("ids and times, which date the erasure"), Internal, Keep;
        /// The time of the last restore after which the candidates were asked.
        RESEND_ASKED: Key<Timestamp> = "resend_asked", WithHome, Internal, Keep;
        /// The conversations that the last sweep found in their warning period.
        EXPIRING: Key<Vec<u64>> = "expiring_conversations", WithHome, Internal, Keep;
        UNREACHED_APPLICANTS: Key = "unreached_applicants", WithHome, Internal, Keep;
        REPLIES_ANNOUNCED: Key<Timestamp> = "replies_announced", WithHome, Internal, Keep;
        RECENT_RECALLS: Key<Vec<(u64, Timestamp)>> = "recent_recalls", WithHome, Internal, Keep;
        CLOCK: Key<ClockRecord> = "clock", WithHome, Internal, Keep;
        RETENTION_DUE: Key<Timestamp> = "retention_due", WithHome, Internal, Keep;
        ERASURES: Prefix<(Id, Erasure)> = "erasure/", By("dequeue_erasure"), Internal, Keep;

        // Searching and hiring.
        ORGANISATION: Key = "organisation", WithHome, Owner(Section::Organisation), Keep;
        ORGANISATION_LOGO: Key = "organisation_logo", WithHome, Owner(Section::Organisation), Keep;
        LINKAGE: Key<(String, Timestamp)> = "linkage_end", WithHome, Internal, Keep;
        NOTICES: Key = "notices", WithHome, Owner(Section::Postings), Keep;
        POSTING_CURSORS: Key = "posting_list_cursors", WithHome, Internal, Keep;
        /// Set while there is a last query.
        HAS_LAST_QUERY: Key<bool> = "last_query/head", WithHome, Internal, Keep;
        LAST_QUERY_AT: Key<Timestamp> = "last_query_at", WithHome, Internal, Keep;
        FEEDBACK: Key = "last_query_feedback", By("forget_feedback"), OnRequest(CANDIDATE), Keep;
        /// Up to 0.4.0: the whole report, and the summaries of all ranks.
        EARLIER_REPORT: Key<String> = "last_query", By("convert_earlier_query"), OnRequest(CANDIDATE), Keep;
        EARLIER_SUMMARIES: Key<Vec<Envelope>> = "last_found", By("convert_earlier_query"), Internal, Keep;
        SHORTLIST_EXPORTS: Key = "shortlist_exports", By("forget_exports"), OnRequest(CANDIDATE), Keep;
        /// JSON.
        PRESENTATION_REQUESTS: Key<String> = "presentation_requests", By("erase_ended_asks"), OnRequest("asks"), Keep;
        HIRING_TOTALS: Key<HiringTotals> = "hiring_totals", WithHome, Internal, Keep;
        NETWORK_TRENDS: Prefix = "trends/network/", WithHome, Internal, Keep;
        HUB_TRENDS: Prefix = "trends/hub/", WithHome, Internal, Keep;
        IMPORTED_TRENDS: Prefix = "trends/files/", WithHome, Internal, Keep;
        TABLE_LAYOUTS: Key = "table_layouts", WithHome, Internal, Keep;

        // Issuing.
        STATUS_SERIES: Key<String> = "status_series", WithHome, Internal, Run(restore::new_status_lists);
        STATUS_OUTDATED: Key<Vec<u32>> = "status_outdated", WithHome, Internal, Reconcile("catch_up");
        STATUS_EXPORTED: Key<BTreeSet<String>> = "status_exported", WithHome, Internal, Keep;
        /// The pages with an SD-JWT VC, whose Token Status Lists are exported.
        TOKEN_PAGES: Key<BTreeSet<u32>> = "status_token_pages", WithHome, Internal, Keep;
        /// The same for the pages with copies.
        COPY_PAGES: Key<BTreeSet<u32>> = "status_copy_pages", WithHome, Internal, Keep;
        COPY_SLOTS: Prefix<Vec<Option<Id>>> = "copy_slots ", By("erase_pickup"), Internal, Keep;
        /// How far the proof of a pickup's address has come.
        ADDRESS_CHECKS: Prefix = "address_check ", With(Pickup), Internal, Keep;
        /// Set once the links and invitations from before format 11 know their addresses.
        ADDRESSES_TIED: Key<bool> = "addresses_tied", WithHome, Internal, Keep;
        /// The suspension of a pickup that has no status index yet.
        SUSPENDED_PICKUPS: Prefix<Mark> = "suspended_pickup ", With(Pickup), OnRequest(RECIPIENT), Keep;
        /// By pickup: its person has asked for erasure. True until the issuer has decided to keep the entry.
        ERASURE_REQUESTS: Prefix<bool> = "erasure_requested ", With(Pickup), OnRequest(RECIPIENT), Keep;
        /// By pickup, in a hosted workspace: the hub's number for the member who holds it.
        HOLDER_PARTIES: Prefix<u64> = "holder_party ", With(Pickup), Internal, Keep;
        /// By pickup: the digests of its name and its address before the first correction.
        FIRST_RECIPIENTS: Prefix<[Id; 2]> = "first_recipient ", With(Pickup), Internal, Keep;
        MAIL_RELAY: Key<Option<MailSettings>> = "mail_relay", WithHome, Secret, Keep;
        /// What the assessor has said: whether each promise was earned.
        ATTESTED: Key<BTreeMap<Id, bool>> = "attested", Retained("a promise is attested once"), Internal, Keep;
        COURSE_CERTIFICATES: Prefix = "enrolled/certificate/", WithHome, Internal, Keep;
        STUDENTS: Prefix = "enrolled/student/", By("record_results"), OnRequest("enrolled_classes"), Keep;
        OPEN_ENROLMENTS: Key<usize> = "enrolled/open", WithHome, Internal, Keep;
        ENROLMENTS_RECEIVED: Key<u64> = "enrolled/received", WithHome, Internal, Keep;
        /// E-mails that have not left. One about a result holds the student's address until then.
        ISSUER_NOTICES: Prefix = "issuer_notice/", By("settle_notice"), Internal, Keep;
        ROLL_TERMS: Key = "roll/terms", WithHome, Internal, Keep;
        ROLL_REVISION: Key<u64> = "roll/revision", WithHome, Internal, Keep;
        /// Set in the workspace of a hub's association.
        ROLL_KEPT: Key<bool> = "roll/kept", WithHome, Internal, Keep;
        /// Who has applied the last list, whose new confirmations are signed and logged later.
        ROLL_AUTHOR: Key<String> = "roll/author", WithHome, Internal, Keep;
        /// Entries that have not reached the console's log.
        ROLL_LOG: Prefix = "roll/log/", By("settle_roll_log"), Internal, Keep;
        OWN_LOG: Key<OwnLog> = "log", WithHome, Internal, Reconcile("check_restored");

        // Workforce surveys.
        SURVEYS: Key<Vec<OwnSurvey>> = "surveys", WithHome, Internal, Keep;
        SURVEYS_JOINED: Key<Vec<Joined>> = "surveys_joined", WithHome, Owner(Section::Surveys), Keep;
        SURVEYS_FOLLOWED: Key = "surveys_followed", WithHome, Internal, Keep;
        SURVEY_CHANGES: Prefix<Vec<PublicKey>> = "survey_changed ", By("build_map"), Internal, Keep;
        SURVEY_COUNTERS: Prefix = "survey_counters ", WithHome, Internal, Keep;
        WORKFORCE_NAMES: Key = "workforce_names", WithHome, Internal, Keep;

        // Live staff maps.
        STAFF_MAP: Key = "staff/settings", WithHome, Internal, Keep;
        /// The map file of the uploaded table.
        STAFF_TABLE: Key<String> = "staff/table", WithHome, Internal, Keep;
        /// The employer cannot tell whose a consent is, so its giver has it in her own export.
        STAFF_CONSENTS: Prefix = "staff/consent/", By("record_staff_consent"), Internal, Keep;
        /// The counts that the employer sees of the consents.
        STAFF_SNAPSHOT: Key = "staff/snapshot", By("forget_staff_lists"), Internal, Keep;
        STAFF_TICKETS: Key = "staff/tickets", By("note_tickets"), Internal, Keep;
        STAFF_MAPS_JOINED: Key = "staff/joined", WithHome, Owner(Section::StaffMaps), Keep;

        // The event log.
        EVENT_LOG: Key<EventLog> = "event_log", WithHome, Internal, Skip(skip_lost_events);
        /// The last event that the webhook has accepted.
        WEBHOOK_CURSOR: Key<u64> = "webhook_cursor", WithHome, Internal, Keep;

        // A workspace.
        TEAM: Key = "workspace/team", Retained("the activity log names former colleagues"), Secret, Reconcile("replay_endings");
        SESSIONS: Prefix = "workspace/session/", By("put_browser_session"), Secret, Delete;
        ACTIVITY: Prefix = "workspace/activity/", By("record_activity"), OnRequest("list_activity"), Keep;
        BACKUP_DOWNLOADS: Prefix = "workspace/download/", Retained("who has had the keys"), OnRequest("downloads"), Keep;
        /// The account that wrote a job, a note or a rating.
        AUTHORS: Prefix<u64> = "workspace/author/", By("forget_authors"), Internal, Keep;
        /// Those of its rows that are about a message.
        LETTER_AUTHORS: Prefix<u64> = "workspace/author/letter/", With(Conversation), Internal, Keep;
        /// The number of the next ending. A hosted home has it until this release first starts it.
        NEXT_ENDING: Key<u64> = "workspace/next_ending", WithHome, Internal, Keep;
        ENDINGS: Prefix<(u64, u64)> = "workspace/ending/", WithHome, Internal, Keep;

        // A hub.
        /// The path of a hub's log of endings.
        ENDINGS_FILE: Key<PathBuf> = "endings_file", WithHome, Internal, Keep;
        /// By id: members' series of tombstones, which must outlive `network/`.
        WITHDRAWALS: Prefix<Tombstones> = "hub/withdrawal/", By("delete_ended_series"), Internal, Keep;
        /// By pseudonym: the members whom the operator has erased, until every workspace has done so too.
        ERASED_MEMBERS: Prefix = "hub/erased/", By("settle_erased_members"), Internal, Keep;
        /// The ports that members were last given.
        HUB_PORTS: Key<BTreeSet<u16>> = "hub_ports", WithHome, Internal, Keep;
        APPEARANCE: Key = "hub/appearance", WithHome, Internal, Keep;
        HUB_STATISTICS: Key = "hub_statistics", WithHome, Internal, Keep;
        /// A workspace's id follows. Its totals stay when it closes.
        WORKSPACE_TOTALS: Prefix<HiringTotals> = "hub_statistics/", WithHome, Internal, Keep;
        HOSTED: Prefix = "workspace/hosted/", By("change_hosted"), Internal, Reconcile("hosted_workspaces");
        WORKSPACE_MAILS: Prefix = "workspace/mails/", By("change_hosted"), Internal, Keep;
        CONFIRMATIONS: Prefix = "confirmations/", By("still_valid"), OnRequest(MEMBER), Keep;
        FEEDS: Prefix = "feeds/", WithHome, Internal, Reconcile("is_source_retired");
        OUTSIDE_JOBS: Prefix = "outside_jobs/", WithHome, Internal, Reconcile("renew_outside_job");
        OUTSIDE_CONTENTS: Prefix = "outside_contents/", WithHome, Internal, Reconcile("renew_outside_job");
    }

    tables {
        // The owner's.
        "credentials", WithHome, Owner(Section::Credentials), Skip(restore::spend_copies);
        "disclosures", WithHome, Owner(Section::Disclosures), Keep;
        "consents", WithHome, Owner(Section::Consents), Reconcile("record_gap");
        "deletions", WithHome, Owner(Section::ErasureRequests), Keep;
        "applications", WithHome, Owner(Section::Applications), Keep;
        "own_files", WithHome, Owner(Section::SavedReply), Keep;
        "own_file_parts", WithHome, Owner(Section::SavedReply), Keep;
        "own_adverts", WithHome, Internal, Keep;
        "fetched_adverts", WithHome, Internal, Keep;
        "organisation_names", WithHome, Internal, Keep;
        "website_checks", WithHome, Internal, Keep;

        // Encryption.
        "sealing", WithHome, Internal, Keep;

        // Conversations.
        "inquiries", By("erase_holder"), Both(Section::Conversations, CANDIDATE), Reconcile("ask_to_resend");
        "inquiry_names", With(Conversation), Both(Section::Conversations, CANDIDATE), Keep;
        "presented", With(Conversation), OnRequest(CANDIDATE), Keep;
        "attachments", With(Conversation), Both(Section::Conversations, CANDIDATE), Keep;
        "attachment_parts", With(Conversation), OnRequest(CANDIDATE), Keep;
        "parcels", By("drop_parcel"), Internal, Keep;
        "routes", By("tidy_routes"), Secret, Keep;

        // Searching and hiring.
        "last_query", By("erase_query_results"), OnRequest(CANDIDATE), Keep;
        "shortlist", By("erase_shortlisted"), OnRequest(CANDIDATE), Keep;
        "applicants", Retained("a digest, which recognises a repeated application"), OnRequest(CANDIDATE), Keep;
        "saved_jobs", WithHome, Internal, Keep;
        "job_matches", By("erase_on_request"), OnRequest(CANDIDATE), Keep;
        "job_members", By("erase_on_request"), Internal, Keep;
        "job_scores", By("clear_scores"), Internal, Keep;
        "job_applications", By("forget_applications"), OnRequest(CANDIDATE), Keep;
        "job_conversations", By("delete_orphaned_applications"), Internal, Keep;
        "job_totals", WithHome, Internal, Keep;

        // Issuing.
        "issued", By("erase_pickup"), OnRequest(RECIPIENT), Keep;
        "pickups", By("erase_pickup"), OnRequest(RECIPIENT), Run(restore::hold_codes);
        "pickup_codes", Retained("digests, which refuse a void code by name"), Secret, Keep;
        "pickup_updates", With(Pickup), Internal, Keep;
        "mails", With(Pickup), OnRequest(RECIPIENT), Run(restore::drop_queued_mails);
        "roll", With(Pickup), OnRequest(MEMBER), Keep;
        "shares", By("end_own_share"), Both(Section::Portfolios, RECIPIENT), Reconcile("compare_folder");
        "status_pages", WithHome, Internal, Keep;
        "status_places", WithHome, Internal, Keep;
        "status_marks", By("erase_reasons"), OnRequest(RECIPIENT), Reconcile("catch_up");

        // The event log.
        "events", By("append_event"), Internal, Keep;

        // Transparency logs.
        "log_pending", Retained("until `knack issuer log erase`"), Internal, Keep;
        "log_entries", Retained("until `knack issuer log erase`"), Internal, Reconcile("check_restored");
        "log_states", WithHome, Internal, Reconcile("check_restored");
        "log_cosigned", WithHome, Internal, Keep;
        "log_proofs", WithHome, Internal, Keep;
        "log_known", WithHome, Internal, Keep;
        "log_copies", WithHome, Internal, Keep;
        "log_pieces", WithHome, Internal, Keep;
        "log_seen", WithHome, Internal, Keep;
        "log_disavowals", WithHome, Internal, Keep;

        // Teams and surveys.
        "teams", Retained("a contract, until `knack team forget`"), Owner(Section::Projects), Keep;
        "team_parts", By("erase_applicant"), Both(Section::Projects, "export_candidate"), Reconcile("assign");
        "surveyed", By("survey"), OnRequest("surveys"), Keep;

        // The rows of the hub's state machine, whose rules are the protocol's.
        "hub_rows", By("delete_mailbox"), OnRequest(MEMBER), Reconcile("unpack_with");
    }
}
