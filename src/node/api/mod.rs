//! Requests, reports and errors: plain data with stable names, shared by the client, the node and every front end.
//!
//! `--json` and the HTTP API print these types as they are. Each feature has a module of its noun.

pub mod admin;
pub mod carried;
pub mod error;
#[doc(hidden)]
pub mod events;
pub mod exports;
pub mod hiring;
pub mod hub;
pub mod inquiry;
pub mod issuer;
pub mod jobs;
pub mod key_replacement;
pub mod lifetimes;
pub mod method;
pub mod openid4vci;
pub mod openid4vp;
pub mod party;
pub mod place;
pub mod privacy;
pub mod profiles;
pub mod publication;

pub mod rfc3339;
pub mod schemas;
pub mod search;
pub mod share;
pub mod skills;
#[doc(hidden)]
pub mod staff_map;
pub mod table;
pub mod team;
pub mod tlog;
pub mod trust;
pub mod verification;
pub mod wallet;
pub mod workforce;
#[doc(hidden)]
pub mod workspace;

pub use self::{
    admin::{
        IndexRow, PlacementRow, ProtocolsRow, StatusReport,
        network::{
            BootstrapRow, CheckRow, ClockRow, ConditionReport, ConnectionsRow, DoctorReport, IndexReport,
            NetworkReport, PeerRow, ReachabilityRow, State,
        },
    },
    error::{Code, Error, Exit},
    inquiry::{
        InquiryReport, InquiryRow, InquiryState, InviteOrder, LetterRow, PresentedReport, Promises,
        RulesReport, ShowableRow,
    },
    issuer::{
        IssueOrder, Issued, IssuedPage, PresentOrder, PublishedList, Registered, SignOrder, StatusListRow,
        StatusOrder,
        escrow::{AttestOrder, PromiseOrder},
        report::{IssuedRow, NotAStanding, Standing, StatusRow},
    },
    jobs::NoticeRow,
    publication::{
        ClaimsOrder, ProofsOrder,
        consent::{ConsentRow, ConsentState, DeletionRow, DeletionsReport},
        preview::PreviewReport,
    },
    search::{
        QueryOrder, RecordReport,
        report::{CellsRow, ClaimRow, CoverageRow, WithheldRow, grouped},
        shortlist::{FoundRow, ListedRow, ScoreFile},
    },
    skills::{ConceptReport, ConceptRow, LinkedReport, LinkedRow, NamedRow},
    team::{
        Applicant, ContractReport, ContractRow, Invitation, Named, NeedRow, NotAnInvitation, Position,
        Proposal, Seating,
    },
    tlog::{
        LogState, OpeningRow,
        report::{LogFound, LogRow},
    },
    trust::{
        Change, ChangeRow, FollowOrder, FollowReport,
        report::{FollowedRow, TrustReport, TrustRow, VoucherRow},
    },
    verification::{
        DocumentKind, DocumentReport, FetchedRow, Label, OrganisationRow, PresentationReport,
        PresentationRow, SourcesReport, VerificationReport,
        checks::{ChecksRow, ReasonRow},
        format_of, format_of_presentation,
    },
    wallet::{
        ImportOrder, ImportedRow, SuggestionRow,
        presentation::{DisclosedCredential, DisclosedRow, Occasion, ShowOrder, ShownRow},
        profile::{ProfileOrder, ProfileReport},
        report::{CredentialRow, SkillRow},
    },
    workforce::{JoinedReport, NotASurveyCode, SurveyCode, SurveyReport},
};
