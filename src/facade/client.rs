//! `Client`: every workflow of the product, for the command line, the web UI, the HTTP API and your own program.

pub use knackmesh_client::Client;
pub use knackmesh_node::language::Language;

/// The home and its node: status, backups and joining a network.
pub mod admin {
    pub use knackmesh_client::admin::{
        Admin, AutostartReport, BackupReport, InviteReport, JoinReport, LostCvRow, RestoreReport,
    };
}

/// Saved jobs: their matches, and the pipeline from first contact to a filled position.
pub mod hiring {
    pub use knackmesh_client::hiring::{
        Candidate, CandidateClaim, CandidatePage, CandidateProfile, CandidateState, ClaimProof, Contact,
        Export, ExportFormat, ExportRecord, Exported, Filter, Hiring, JobDraft, Milestone, MilestoneCounts,
        Order, OtherApplication, RequirementFit, SavedJob, SearchFilters, Selection, Stage, StageCounts,
        Step, Support, Verification,
    };
}

/// Hubs: using one as a member, writing to its members, and running one.
pub mod hub {
    pub use knackmesh_client::hub::{
        CertificateSource, HostedPostingRow, HubChange, HubJoined, HubLeft, HubList, HubOutcome, HubReceipt,
        HubRole, HubRow, HubSearch, HubStatus, Hubs, Invitation, InvitationLink, JoinedHub, SetUp,
        SetUpReport, SignedAnew, UseHub,
    };
    pub use knackmesh_node::api::hub::index::{IndexHubRow, IndexHubState, IndexStatus};
    pub use knackmesh_protocol::hub::{directory::Hires, request::Caveat, rules::Safeguard};

    /// Setting a hub up with one call, and handing out its invitations.
    pub mod set_up {
        pub use knackmesh_client::hub::set_up::{CertificateSource, InvitationLink, SetUp, SetUpReport};
    }
}

/// Inquiries between a searcher and a candidate, and their messages.
pub mod inquiry {
    pub use knackmesh_client::inquiry::{
        Accept, Acceptance, ApplicationStatus, Askers, Attachment, CheckedName, Conversation, DeliveryState,
        Inquiries, Interview, InviteOrder, IssuerCaveat, JobDetails, LastMessage, MessageKind,
        OrganisationProfile, Party, PartyStanding, Proposal, Retention, Rules, Standing, Template,
        VerificationFile, WebsiteCheck, WebsiteState,
    };
}

/// Issuing and revoking credentials.
pub mod issuer {
    pub use knackmesh_client::issuer::{
        Badge, BatchOptions, BatchPlan, BatchReport, BatchRow, Certificate, Collection, CollectionState,
        ExportedList, Filter, FolderPlan, IssuedRow, Issuer, MailDelivery, MailState, PaperLanguage, Papers,
        Pickup, PickupFilter, PickupPage, PickupPlan, PickupRow, PickupState, Prepared, Roster, SkipReason,
        Skipped, Standing, StatusChange, StatusExport, TableFault, Template, Verdict, WalletLinks,
    };
    pub use knackmesh_client::issuer::{
        minting::{Minted, MintedFile, Minting, Repeat},
        reissue::{Reissue, ReissuePlan},
    };

    /// What a repository, documents or tables show of skills. [`Minting`] makes credentials of it.
    pub mod evidence {
        pub use knackmesh_client::readers::evidence::{
            EvidenceReport, EvidenceRow, NAMED_IN, read_policy, scan,
        };
    }

    /// The issuer's DIDs, and the documents of a `did:web`.
    pub mod did {
        pub use knackmesh_client::issuer::did::{Identifiers, Place, Web};
    }
}

/// Links that any browser can check: portfolios, and the check links of certificates.
pub mod share {
    pub use knackmesh_client::share::{
        CheckLink, Employment, LinkState, MovedShares, OwnWords, Portfolio, PortfolioDraft, ShareReport,
        SharedCredential, Shares, Validity, WorkEvidence,
    };
}

/// Job and course postings, and how the holder fits them.
pub mod jobs {
    pub use knackmesh_client::jobs::{
        Advert, AdvertAnswer, AdvertQuestion, AdvertSources, Applicant, Application, ApplicationPreview,
        ApplicationRow, ApplicationState, Assumed, Board, BoardState, Catalogue, Chosen, Comparable,
        ConditionDecision, DemandReport, DemandRow, Doubt, Fit, GainLine, GapReport, GapRow, GroupPrice,
        HostingState, Input, Job, JobCondition, JobRow, Jobs, LearningPath, Matches, NeedLine, Noted,
        NoticeRow, OfferFile, OfferLine, OfferRow, Offered, OwnPosting, PassedOver, PathReport, Posted,
        PostedAdvert, PostingAtHub, PostingOptions, RoleEdit, RoleFile, Step, Unfit, Voices, read_pay,
    };
    pub use knackmesh_client::{jobs::PathRequest, readers::posting_files::PostingFiles};
    pub use knackmesh_node::api::jobs::trends::{
        PostingImport, SampleSize, SkillShare, Trend, TrendPeriod, TrendReport, TrendRow, TrendSamples,
        TrendSource,
    };
}

/// Asking phone wallets for credentials, and verifying what they answer.
pub mod openid4vp {
    pub use knackmesh_client::openid4vp::{Asks, Question, Wanted};
    pub use knackmesh_node::api::openid4vp::{Ask, Outcome, Received, Stated};
}

/// Discreet publication, exports of personal data, and erasing everything.
pub mod privacy {
    pub use knackmesh_client::privacy::{
        Caution, DataExport, Erase, ErasePlan, EraseReport, Exposure, Fact, Privacy, Recipient, Section,
        Step, Unconfirmed, Warning,
    };
}

/// Further profiles, each with its own pseudonym.
pub mod profiles {
    pub use knackmesh_client::profiles::{CreatedProfile, NewProfile, ProfileRow, Profiles};
}

/// Publishing and withdrawing the holder's summary, and the records of consent.
pub mod publication {
    pub use knackmesh_client::publication::{
        ClaimsOrder, ErasureReport, Field, HiddenMatch, HideOffer, HideReason, OfferedPreview, Outlook,
        ProofOffer, ProofsOrder, Publication, Publish, PublishReport, RecordCheck, Visibility,
        VisibilityReport, WithdrawReport, Withheld, verify_records,
    };
    pub use knackmesh_node::api::publication::{
        certified::{ChooseLevel, LevelChoice},
        state::{Obstacle, PublicationState},
    };
    pub use knackmesh_protocol::{
        consent::Readers,
        hub::audience::{Hidden, Sighting},
    };
}

/// Searching for people, and the shortlist.
pub mod search {
    pub use knackmesh_client::search::{
        AreaAndHours, Candidate, CardRow, Distance, Explanation, Feedback, FeedbackReport, HubCards, Place,
        Query, Reason, Resorted, ScoreLine, ScoreReport, Search, SearchReport, Thumb, WhyReport,
    };
}

/// Team contracts.
pub mod team {
    pub use knackmesh_client::team::{
        AwardRow, Completion, ContractDetails, ContractReport, ContractRow, Invitation, Proposal,
        ResultOrder, StatedResult, Team,
    };
}

/// The issuer's transparency log, and witnessing the logs of others.
pub mod tlog {
    pub use knackmesh_client::tlog::{
        CheckReport, CosignReport, DisavowReport, Draft, ExportReport, Progress, PublishReport,
        RecoverReport, Start, StartReport, Tlog,
    };
}

/// The trust list, and verifying credentials against it.
pub mod trust {
    pub use knackmesh_client::trust::{Entry, Examined, Follow, Trust, Verify, VerifyReport, verify};
    pub use knackmesh_node::api::trust::{anchors::AnchorRow, witnesses::WitnessPolicy};
}

/// The holder's credentials and profile.
pub mod wallet {
    pub use knackmesh_client::wallet::{
        Career, Claim, ClaimOutcome, Claims, File, Import, ImportOutcome, ImportReport, Imported,
        PaperCertificate, PassedOver, Suggested, Wallet,
    };
    pub use knackmesh_client::wallet::{
        particulars::ParticularsEdit,
        profile::{ProfileEdit, Reading},
        source::Fetching,
    };
    pub use knackmesh_node::api::wallet::paper::PaperRow;

    /// The links of other issuers and verifiers: collecting by OpenID4VCI, and presenting by OpenID4VP.
    pub mod openid {
        pub use knackmesh_client::wallet::openid::{Offering, Opened};
        pub use knackmesh_node::{
            api::openid4vp::{Shared, SharedRow},
            openid::{offer::Offer, request::Request},
        };
    }
}

/// Workforce surveys and maps.
pub mod workforce {
    pub use knackmesh_client::workforce::{
        Comparison, CourseRow, JoinedReport, LackingRow, MapReport, MapRow, SkillRow, Staff, SurveyCode,
        SurveyReport, WhatIfReport, Workforce,
    };
    pub use knackmesh_client::workforce::{
        analysis::Analysis,
        sources::{Mapped, Question, StaffFile, Wanted},
    };
    pub use knackmesh_node::{
        api::workforce::{NameKind, Sense, SettledName},
        batch::proficiency::Scale,
    };
}
