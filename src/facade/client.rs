//! `Client`: every workflow of the product, for the command line, the web UI, the HTTP API and your own program.

pub use knackmesh_core::client::Client;

/// The home and its node: status, backups and joining a network.
pub mod admin {
    pub use knackmesh_core::client::admin::{
        Admin, AutostartReport, BackupReport, InviteReport, JoinReport, RestoreReport,
    };
}

/// Saved jobs: their matches, and the pipeline from first contact to a filled position.
pub mod hiring {
    pub use knackmesh_core::client::hiring::{
        Candidate, CandidateClaim, CandidatePage, CandidateProfile, CandidateState, Contact, Export,
        ExportFormat, ExportRecord, Exported, Filter, Hiring, JobDraft, Order, RequirementFit, SavedJob,
        Selection, Stage, StageCounts, Support,
    };
}

/// Hubs: using one as a member, writing to its members, and running one.
pub mod hub {
    pub use knackmesh_core::client::hub::{
        CertificateSource, HostedPostingRow, HubChange, HubJoined, HubLeft, HubList, HubOutcome, HubReceipt,
        HubRole, HubRow, HubSearch, HubStatus, Hubs, Invitation, InvitationLink, JoinedHub, SetUp,
        SetUpReport, SignedAnew, UseHub,
    };

    /// Setting a hub up with one call, and handing out its invitations.
    pub mod set_up {
        pub use knackmesh_core::client::hub::set_up::{
            CertificateSource, InvitationLink, SetUp, SetUpReport,
        };
    }
}

/// Inquiries between a searcher and a candidate, and their messages.
pub mod inquiry {
    pub use knackmesh_core::client::inquiry::{
        Accept, Acceptance, Askers, Attachment, Conversation, DeliveryState, Inquiries, Interview,
        InviteOrder, JobDetails, LastMessage, MessageKind, OrganisationProfile, Proposal, Rules, Standing,
        Template, VerificationFile, WebsiteCheck, WebsiteState,
    };
}

/// Issuing and revoking credentials.
pub mod issuer {
    pub use knackmesh_core::client::issuer::{
        Badge, BatchOptions, BatchPlan, BatchReport, BatchRow, Certificate, Collection, CollectionState,
        ExportedList, Fault, Filter, FolderPlan, IssuedRow, Issuer, MailDelivery, MailState, PaperLanguage,
        Papers, Pickup, PickupFilter, PickupPage, PickupPlan, PickupRow, PickupState, Prepared, Roster,
        SkipReason, Skipped, Standing, StatusChange, StatusExport, TableFault, Template, Verdict,
        WalletLinks,
    };
    pub use knackmesh_core::client::issuer::{
        minting::{Minted, MintedFile, Minting, Repeat},
        reissue::{Reissue, ReissuePlan},
    };

    /// The issuer's DIDs, and the documents of a `did:web`.
    pub mod did {
        pub use knackmesh_core::client::issuer::did::{Identifiers, Place, Web};
    }
}

/// Links that any browser can check: portfolios, and the check links of certificates.
pub mod share {
    pub use knackmesh_core::client::share::{
        CheckLink, Employment, LinkState, OwnWords, Portfolio, PortfolioDraft, ShareReport, SharedCredential,
        Shares, Validity,
    };
}

/// Job and course postings, and how the holder fits them.
pub mod jobs {
    pub use knackmesh_core::client::jobs::{
        Advert, Applicant, Application, ApplicationPreview, ApplicationRow, ApplicationState, Assumed, Board,
        BoardState, Catalogue, Chosen, Comparable, DemandReport, DemandRow, Fit, GainLine, GapReport, GapRow,
        HostingState, Input, Job, JobRow, Jobs, LearningPath, Matches, NeedLine, Noted, NoticeRow, OfferFile,
        OfferLine, OfferRow, Offered, OwnPosting, PassedOver, PathReport, Posted, PostedAdvert, PostingAtHub,
        PostingOptions, RoleEdit, RoleFile, Step, Unfit, Voices, read_pay,
    };
    pub use knackmesh_core::{
        api::jobs::trends::{
            PostingImport, SampleSize, SkillShare, Trend, TrendPeriod, TrendReport, TrendRow, TrendSamples,
            TrendSource,
        },
        client::jobs::{PathRequest, posting_files::PostingFiles},
    };
}

/// Asking phone wallets for credentials, and verifying what they answer.
pub mod openid4vp {
    pub use knackmesh_core::{
        api::openid4vp::{Ask, Outcome, Received, Stated},
        client::openid4vp::{Asks, Question, Wanted},
    };
}

/// Discreet publication, exports of personal data, and erasing everything.
pub mod privacy {
    pub use knackmesh_core::client::privacy::{
        Caution, Crowd, DataExport, Erase, ErasePlan, EraseReport, Exposure, Fact, Privacy, Recipient,
        Section, Step, Unconfirmed, Warning,
    };
}

/// Further profiles, each with its own pseudonym.
pub mod profiles {
    pub use knackmesh_core::client::profiles::{CreatedProfile, NewProfile, ProfileRow, Profiles};
}

/// Publishing and withdrawing the holder's summary, and the records of consent.
pub mod publication {
    pub use knackmesh_core::api::publication::{
        certified::{ChooseLevel, LevelChoice},
        state::{Obstacle, PublicationState},
    };
    pub use knackmesh_core::client::publication::{
        ClaimsOrder, ErasureReport, ProofsOrder, Publication, Publish, PublishReport, RecordCheck,
        WithdrawReport, verify_records,
    };
}

/// Searching for people, and the shortlist.
pub mod search {
    pub use knackmesh_core::client::search::{
        AreaAndHours, Candidate, Distance, Explanation, Feedback, FeedbackReport, Place, Query, Reason,
        Resorted, ScoreLine, ScoreReport, Search, SearchReport, Thumb, WhyReport,
    };
}

/// Team contracts.
pub mod team {
    pub use knackmesh_core::client::team::{ContractReport, ContractRow, Invitation, Proposal, Team};
}

/// The issuer's transparency log, and witnessing the logs of others.
pub mod tlog {
    pub use knackmesh_core::client::tlog::{
        CheckReport, CosignReport, DisavowReport, Draft, ExportReport, Progress, PublishReport,
        RecoverReport, Start, StartReport, Tlog,
    };
}

/// The trust list, and verifying credentials against it.
pub mod trust {
    pub use knackmesh_core::api::trust::{anchors::AnchorRow, witnesses::WitnessPolicy};
    pub use knackmesh_core::client::trust::{Entry, Examined, Follow, Trust, Verify, VerifyReport, verify};
}

/// The holder's credentials and profile.
pub mod wallet {
    pub use knackmesh_core::client::wallet::{
        Claim, ClaimOutcome, Claims, File, Import, ImportOutcome, ImportReport, Imported, PaperCertificate,
        PassedOver, Wallet,
    };
    pub use knackmesh_core::{
        api::wallet::paper::PaperRow,
        client::wallet::{
            profile::{ProfileEdit, Reading},
            source::Fetching,
        },
    };

    /// The links of other issuers and verifiers: collecting by OpenID4VCI, and presenting by OpenID4VP.
    pub mod openid {
        pub use knackmesh_core::{
            api::openid4vp::{Shared, SharedRow},
            client::wallet::openid::{Offering, Opened},
            openid::{offer::Offer, request::Request},
        };
    }
}

/// Workforce surveys and maps.
pub mod workforce {
    pub use knackmesh_core::client::workforce::{
        Comparison, CourseRow, JoinedReport, LackingRow, MapReport, MapRow, SkillRow, Staff, SurveyCode,
        SurveyReport, WhatIfReport, Workforce,
    };
    pub use knackmesh_core::{
        api::workforce::{NameKind, Sense, SettledName},
        batch::proficiency::Scale,
        client::workforce::{
            analysis::Analysis,
            sources::{Mapped, Question, StaffFile, Wanted},
        },
    };
}
