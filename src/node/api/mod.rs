//! Requests, reports and errors: plain data with stable names, shared by the client, the node and every front end.
//!
//! `--json` and the HTTP API print these types as they are. A feature declares its own in `NOUN/api`.

pub mod carried;
pub mod error;
pub mod method;
pub mod party;
pub mod rfc3339;
pub mod schemas;
pub mod skills;
pub mod verification;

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
        InquiryReport, InquiryRow, InquiryState, InviteOrder, InvitedProject, LetterRow, MatterRow,
        PresentedReport, Promises, RulesReport, ShowableRow,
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
        profile::{ProfileClaim, ProfileOrder, ProfileReport},
        report::{CredentialRow, SkillRow},
    },
    workforce::{JoinedReport, NotASurveyCode, SurveyCode, SurveyReport},
};
pub use crate::{
    admin::api as admin, events::api as events, hiring::api as hiring, hub::api as hub,
    inquiry::api as inquiry, issuer::api as issuer, issuer::api::openid4vci, jobs::api as jobs,
    key_replacement::api as key_replacement, lifetimes::api as lifetimes, openid4vp::api as openid4vp,
    place::api as place, privacy::api as privacy, profiles::api as profiles, publication::api as publication,
    search::api as search, share::api as share, table::api as table, team::api as team, tlog::api as tlog,
    trust::api as trust, wallet::api as wallet, workforce::api as workforce, workforce::api::staff_map,
    workspace::api as workspace,
};
