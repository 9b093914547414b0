//! Single operations, for [`Client::call`](crate::Client::call). Workflows are methods of the client.

pub use knackmesh_node::api::{
    admin::{GetCondition, GetMetrics, ListPeers},
    hiring::{
        ForgetExports, ListExports, MarkSeen, MoveCandidates, RateCandidates, RecordCopy, SetShortlisted,
        TurnDown, applicants::EndedInquiries,
    },
    hub::{ConfirmClock, PreviewRenewal, ProveMail, RemoveHostedPosting},
    inquiry::{
        AgreeToExtension, BlockSearcher, CloseInquiries, GetCv, GetStandings, ListConversations,
        RequestExtension,
    },
    issuer::{AttestPromise, pickup::SetCollection},
    jobs::{ForgetImported, ListHoldings},
    openid4vp::ForgetAsk,
    privacy::ListRecipients,
    publication::{
        CreateSingleUseKeys, ExplainRank, GetIntroduction, GetLevelChoices, GetOwnWords, GetPublication,
        GetRenewal, ListDeletions, RenewAtEveryVisit,
    },
    search::{GetScoreFile, GiveFeedback, LookUpRecord, ShortlistRanks},
    share::GetPortfolio,
    team::{AgreeToResult, ListContractCredentials},
    trust::{ExportTrusted, UnfollowList, witnesses::Witnesses},
    wallet::{DeclarePapers, ForgetCredentials, ListDisclosures},
    workforce::{EndStaffConsent, GiveStaffConsent, JoinSurvey, ListStaffConsents},
};
