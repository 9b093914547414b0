//! Requests, reports and errors: plain data with stable names, shared by the client, the node and every front end.

pub use knackmesh_node::api::{
    Applicant, AttestOrder, BootstrapRow, CellsRow, Change, ChangeRow, CheckRow, ChecksRow, ClaimRow,
    ClaimsOrder, ClockRow, Code, ConceptReport, ConceptRow, ConditionReport, ConnectionsRow, ConsentRow,
    ConsentState, ContractReport, ContractRow, CoverageRow, CredentialRow, DeletionRow, DeletionsReport,
    DisclosedCredential, DisclosedRow, DoctorReport, DocumentKind, DocumentReport, Error, Exit, FetchedRow,
    FollowOrder, FollowReport, FollowedRow, FoundRow, ImportOrder, ImportedRow, IndexReport, IndexRow,
    InquiryReport, InquiryRow, InquiryState, Invitation, InviteOrder, InvitedProject, IssueOrder, Issued,
    IssuedPage, IssuedRow, JoinedReport, Label, LetterRow, LinkedReport, LinkedRow, ListedRow, LogFound,
    LogRow, LogState, MatterRow, Named, NamedRow, NeedRow, NetworkReport, NotAStanding, NotASurveyCode,
    NotAnInvitation, NoticeRow, Occasion, OpeningRow, OrganisationRow, PeerRow, PlacementRow, Position,
    PresentOrder, PresentationReport, PresentationRow, PresentedReport, PreviewReport, ProfileClaim,
    ProfileOrder, ProfileReport, PromiseOrder, Promises, ProofsOrder, Proposal, ProtocolsRow, PublishedList,
    QueryOrder, ReachabilityRow, ReasonRow, RecordReport, Registered, RulesReport, ScoreFile, Seating,
    ShowOrder, ShowableRow, ShownRow, SignOrder, SkillRow, SourcesReport, Standing, State, StatusListRow,
    StatusOrder, StatusReport, StatusRow, SuggestionRow, SurveyCode, SurveyReport, TrustReport, TrustRow,
    VerificationReport, VoucherRow, WithheldRow, format_of, format_of_presentation, grouped,
};
