//! Single operations, for [`Client::call`](crate::Client::call). Workflows are methods of the client.

pub use knackmesh_node::api::{
    admin::{ConfirmClock, GetCondition, GetMetrics, ListPeers},
    hiring::{
        applicants::EndedInquiries,
        methods::{
            ForgetExports, ListExports, MarkSeen, MoveCandidates, RateCandidates, RecordCopy, SetShortlisted,
            TurnDown,
        },
    },
    hub::operation::ProveMail,
    inquiry::{
        BlockSearcher,
        details::{CloseInquiries, GetCv, GetStandings},
        inbox::ListConversations,
        retention::{AgreeToExtension, RequestExtension},
    },
    issuer::{AttestPromise, pickup::SetCollection},
    jobs::{hosting::RemoveHostedPosting, trends::ForgetImported},
    openid4vp::ForgetAsk,
    privacy::ListRecipients,
    publication::{
        certified::GetLevelChoices,
        consent::ListDeletions,
        state::{GetPublication, GetRenewal, PreviewRenewal, RenewAtEveryVisit},
    },
    search::{ExplainRank, GetScoreFile, LookUpRecord, feedback::GiveFeedback, shortlist::ShortlistRanks},
    share::GetPortfolio,
    staff_map::{EndStaffConsent, GiveStaffConsent, ListStaffConsents},
    team::{AgreeToResult, ListContractCredentials},
    trust::{ExportTrusted, UnfollowList, witnesses::Witnesses},
    wallet::{
        CreateSingleUseKeys, ForgetCredentials, ListDisclosures, ListHoldings,
        paper::DeclarePapers,
        words::{GetIntroduction, GetOwnWords},
    },
    workforce::JoinSurvey,
};
