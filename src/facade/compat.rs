//! Items under the names that earlier releases gave them.

/// The control socket and its messages, which are now in [`crate::api`].
pub mod control {
    pub use knackmesh_node::{
        api::{
            Answer, Applicant, AttestOrder, Change, ChangeRow, ClaimsOrder, ConsentOrder, ConsentReply,
            ConsentRow, ConsentState, ContractOrder, ContractReply, ContractReport, ContractRow, DeletionRow,
            DeletionsReport, DisclosedCredential, DisclosedRow, Exit, FollowOrder, FollowReport, FoundRow,
            ImportOrder, ImportedRow, InquiryOrder, InquiryReply, InquiryReport, InquiryRow, InquiryState,
            Invitation, InviteOrder, IssueOrder, Issued, IssuedPage, JoinedReport, LetterRow, ListedRow,
            LogOrder, LogReply, LogState, Named, NeedRow, NotASurveyCode, NotAnInvitation, NoticeRow,
            Occasion, OpeningRow, Position, PresentOrder, PresentedReport, ProfileOrder, ProfileReport,
            PromiseOrder, Promises, ProofsOrder, Proposal, PublishedList, QueryOrder, RecordReport,
            Registered, Reply, Request, RulesReport, ScoreFile, Seating, ShortlistOrder, ShowOrder,
            ShowableRow, ShownRow, SignOrder, StatusListRow, StatusOrder, SuggestionRow, SurveyCode,
            SurveyOrder, SurveyReply, SurveyReport, TrustOrder,
        },
        socket::{Handle, ask, listen, serve},
    };
}

/// Health checks of a home and its node.
pub mod diagnosis {
    pub use knackmesh_client::admin::diagnosis::{of_home, of_node};
}

/// Jobs, courses, evidence, team contracts and workforce maps, as files and reports.
pub mod growth {
    pub use knackmesh_client::released::{people_for, people_meeting, read_contract, read_map, read_role};
    pub use knackmesh_client::{
        issuer::minting::{Minted, Minting},
        jobs::{
            inputs::{Answering, holding, holdings_of},
            learning_path::{OfferRow, PathReport, Step},
            postings::{Application, Board, Fit, Job},
            report::{DemandReport, DemandRow, GapReport, GapRow, Voices, readiness},
        },
        readers::{
            catalogue::file::{OfferFile, OfferLine, Offered},
            evidence::{EvidenceReport, EvidenceRow, NAMED_IN, names_did, policy_in, read_policy, scan},
            job_file::{NeedLine, RoleFile, usual_role},
        },
        workforce::maps::{MapReport, Planned, WhatIfReport, map_in, map_of},
    };
}

/// The shortlist as files.
pub mod shortlist {
    pub use knackmesh_client::search::export::{consent, csv, html, skills};
}

/// Reports, which are now in [`crate::api`].
pub mod report {
    pub use knackmesh_node::api::{
        BootstrapRow, CellsRow, CheckRow, ChecksRow, ClaimRow, ClockRow, ConceptReport, ConceptRow,
        ConditionReport, ConnectionsRow, CoverageRow, CredentialRow, DoctorReport, DocumentKind,
        DocumentReport, FetchedRow, FollowedRow, IndexReport, IndexRow, IssuedRow, Label, LinkedReport,
        LinkedRow, LogFound, LogRow, NamedRow, NetworkReport, NotAStanding, OrganisationRow, PeerRow,
        PlacementRow, PresentationReport, PresentationRow, PreviewReport, ProtocolsRow, QueryReport,
        ReachabilityRow, ReasonRow, ResultRow, SkillRow, SourcesReport, Standing, State, StatusReport,
        StatusRow, TrustReport, TrustRow, VerificationReport, VoucherRow, WithheldRow, format_of,
        format_of_presentation, grouped,
    };
}

/// The VC-API server.
#[deprecated(note = "use `http::vc_api` and `http::Keeper`")]
pub mod vc_api {
    pub use knackmesh_http::{
        Keeper,
        vc_api::{Config, ServeError, Server, start},
    };
}
