//! Requests, reports and errors: plain data with stable names, shared by the client, the node and every front end.

pub use knackmesh_node::api::{
    Answer, Applicant, AttestOrder, BootstrapRow, CellsRow, Change, ChangeRow, CheckRow, ChecksRow, ClaimRow,
    ClaimsOrder, ClockRow, Code, ConceptReport, ConceptRow, ConditionReport, ConnectionsRow, ConsentOrder,
    ConsentReply, ConsentRow, ConsentState, ContractOrder, ContractReply, ContractReport, ContractRow,
    CoverageRow, CredentialRow, DeletionRow, DeletionsReport, DisclosedCredential, DisclosedRow,
    DoctorReport, DocumentKind, DocumentReport, Error, Exit, FetchedRow, FollowOrder, FollowReport,
    FollowedRow, FoundRow, ImportOrder, ImportedRow, IndexReport, IndexRow, InquiryOrder, InquiryReply,
    InquiryReport, InquiryRow, InquiryState, Invitation, InviteOrder, IssueOrder, Issued, IssuedPage,
    IssuedRow, JoinedReport, Label, LetterRow, LinkedReport, LinkedRow, ListedRow, LogFound, LogOrder,
    LogReply, LogRow, LogState, Named, NamedRow, NeedRow, NetworkReport, NotAStanding, NotASurveyCode,
    NotAnInvitation, NoticeRow, Occasion, OpeningRow, OrganisationRow, PeerRow, PlacementRow, Position,
    PresentOrder, PresentationReport, PresentationRow, PresentedReport, PreviewReport, ProfileOrder,
    ProfileReport, PromiseOrder, Promises, ProofsOrder, Proposal, ProtocolsRow, PublishedList, QueryOrder,
    ReachabilityRow, ReasonRow, RecordReport, Registered, Reply, Request, RulesReport, ScoreFile, Seating,
    ShortlistOrder, ShowOrder, ShowableRow, ShownRow, SignOrder, SkillRow, SourcesReport, Standing, State,
    StatusListRow, StatusOrder, StatusReport, StatusRow, SuggestionRow, SurveyCode, SurveyOrder, SurveyReply,
    SurveyReport, TrustOrder, TrustReport, TrustRow, VerificationReport, VoucherRow, WithheldRow, format_of,
    format_of_presentation, grouped,
};
