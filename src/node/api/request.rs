//! Requests and replies on the control socket. Both enums are frozen: a new operation is a typed method.

use std::path::PathBuf;

use knackmesh_protocol::{
    consent::Present, credential::Format, key::Did, notice::Announced, time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::api::{
    AttestOrder, ClaimsOrder, ClockRow, ConditionReport, ConsentOrder, ConsentReply, ContractOrder,
    ContractReply, CredentialRow, DisclosedCredential, DisclosedRow, Error, FollowReport, ImportOrder,
    ImportedRow, InquiryOrder, InquiryReply, IssueOrder, Issued, IssuedPage, IssuedRow, ListedRow, LogOrder,
    LogReply, NoticeRow, PeerRow, PresentOrder, PreviewReport, ProfileOrder, ProfileReport, PromiseOrder,
    ProofsOrder, PublishedList, QueryOrder, RecordReport, ScoreFile, ShortlistOrder, ShowOrder, ShownRow,
    SignOrder, StatusListRow, StatusOrder, StatusReport, SurveyOrder, SurveyReply, TrustOrder, TrustReport,
    search::candidate::Candidate, search::candidate::SearchReport,
};

/// What a command asks of a node.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(tag = "command", rename_all = "snake_case")]
pub enum Request {
    /// The state of the node.
    Status,
    /// Connected nodes.
    Peers,
    /// How the home and its node are.
    Condition,
    /// Join a network by these from now on, until the node ends; answered by how the node stands then.
    Join {
        /// As [`crate::network::check_entry`] takes them.
        addresses: Vec<String>,
    },
    /// What is counted, as OpenMetrics text.
    Metrics,
    /// Take in a credential or a badge.
    Import(ImportOrder),
    /// The credentials kept.
    Credentials {
        /// By their ids or the beginnings of them; all when there is none.
        #[serde(default)]
        names: Vec<String>,
        /// Of all, how many to pass over.
        #[serde(default)]
        skip: usize,
        /// Of the rest, how many to list at most; without it, as many as there are.
        #[serde(default)]
        most: Option<usize>,
    },
    /// Their texts, and those of the badges kept.
    Texts {
        /// How many to pass over.
        #[serde(default)]
        skip: usize,
        /// Of the rest, how many at most; without it, as many as there are.
        #[serde(default)]
        most: Option<usize>,
    },
    /// Sign an achievement credential.
    Issue(Box<IssueOrder>),
    /// Sign one and seal it until an assessor says that it was earned.
    Promise(Box<PromiseOrder>),
    /// Say, as the assessor, whether something promised was earned.
    Attest(AttestOrder),
    /// Sign many, or with `dry` only see whether they could be.
    IssueMany {
        /// At most [`knackmesh_protocol::limits::ISSUE_AT_ONCE_MAX`].
        orders: Vec<IssueOrder>,
        /// Issue nothing.
        dry: bool,
    },
    /// Sign any document of the data model.
    Sign(SignOrder),
    /// Sign a presentation that somebody else put together.
    Present(PresentOrder),
    /// Show own credentials to a verifier.
    Show(ShowOrder),
    /// Keep credentials no longer.
    Forget {
        /// Their ids, or the beginnings of them.
        names: Vec<String>,
    },
    /// Inquiries that wait for people.
    Inquiries(Box<InquiryOrder>),
    /// What the holder consented to.
    Consent(ConsentOrder),
    /// People whom the owner considers for work.
    Shortlist(ShortlistOrder),
    /// All that a result's score was made from.
    Score {
        /// Its rank in the last query.
        rank: usize,
    },
    /// Contracts of teams.
    Contract(Box<ContractOrder>),
    /// Maps of an organisation.
    Survey(Box<SurveyOrder>),
    /// To whom credentials were shown.
    Disclosures {
        /// At most so many, the newest; never more than [`knackmesh_protocol::limits::DISCLOSED_ROWS_MAX`].
        newest: usize,
    },
    /// What this home has issued, in that order.
    Issued {
        /// From this number on; what [`IssuedPage::next`] said.
        from: u64,
    },
    /// Revoke, suspend or reinstate a credential.
    SetStatus(StatusOrder),
    /// One status list, signed now.
    StatusList {
        /// Its name: the last part of its URL.
        name: String,
        /// In which form it is signed.
        #[serde(default)]
        format: Format,
    },
    /// Every status list, signed now.
    StatusLists {
        /// In which form they are signed.
        #[serde(default)]
        format: Format,
        /// What is published now. Revocations in it that this home does not know of are taken over.
        #[serde(default)]
        published: Vec<PublishedList>,
    },
    /// The log of what this home issues, and those that it cosigns.
    Log(LogOrder),
    /// Write the whole home into one file that is not encrypted yet.
    Archive,
    /// It was encrypted and is where it has to be.
    BackedUp,
    /// What a stranger will see.
    Preview {
        /// The policy to preview; that of the last publication when absent.
        #[serde(default)]
        present: Option<Present>,
        /// Which proofs.
        #[serde(default)]
        proofs: ProofsOrder,
        /// Which claims.
        #[serde(default)]
        claims: ClaimsOrder,
    },
    /// Publish it.
    Publish {
        /// For how long.
        lease_ms: u64,
        /// Who gets a presentation at once; as in the last publication when absent.
        #[serde(default)]
        present: Option<Present>,
        /// Which proofs.
        #[serde(default)]
        proofs: ProofsOrder,
        /// Which claims.
        #[serde(default)]
        claims: ClaimsOrder,
    },
    /// New single-use keys.
    SingleUseKeys {
        /// How many.
        count: u32,
    },
    /// End the publication.
    Withdraw,
    /// Ask the network.
    Query(QueryOrder),
    /// Why a result of the last query stands where it stands.
    Why {
        /// Its rank.
        rank: usize,
    },
    /// The seeker's trust list.
    Trust(TrustOrder),
    /// What the holder says besides credentials.
    Profile(ProfileOrder),
    /// All that the holder can, published or not.
    Holdings,
    /// Announce roles and offers.
    Announce {
        /// Each takes the place of what this home announced under its title.
        contents: Vec<Announced>,
        /// For how long.
        lease_ms: u64,
    },
    /// End what this home announced.
    Unannounce {
        /// Titles, or the beginnings of ids.
        names: Vec<String>,
        /// Whether titles are those of roles, or of offers; null for both.
        #[serde(default)]
        of_roles: Option<bool>,
    },
    /// What is announced, as far as the home knows.
    Notices {
        /// How many to pass over.
        skip: usize,
        /// Of the rest, how many at most.
        most: usize,
    },
    /// A view's newest record in the distributed hash table.
    Lookup {
        /// The view's pseudonym.
        view: Did,
    },
}

/// What a request came to.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Reply {
    /// To `Status`.
    Status(Box<StatusReport>),
    /// To `Peers`.
    Peers(Vec<PeerRow>),
    /// To `Condition` and `Join`.
    Condition(Box<ConditionReport>),
    /// To `Metrics`.
    Metrics(String),
    /// To `Import`: what is kept.
    Imported(Box<ImportedRow>),
    /// To `Credentials`.
    Credentials(Vec<CredentialRow>),
    /// To `Texts`.
    Texts(Vec<String>),
    /// To `Issue` and `Sign`: the credential's text.
    Issued(String),
    /// To `Promise`: the promise, hexadecimal CBOR.
    Promised(String),
    /// To `Attest`: the key, hexadecimal; nothing where it was not earned.
    Attested(Option<String>),
    /// To `Present`: the presentation's text.
    Presented(String),
    /// To `Show`.
    Shown {
        /// The presentations.
        rows: Vec<ShownRow>,
        /// What would have been shown, and is known not to hold, each with why.
        left_out: Vec<String>,
    },
    /// To `Forget`: what is kept no longer.
    Forgotten(Vec<DisclosedCredential>),
    /// To `Inquiries`.
    Inquiries(InquiryReply),
    /// To `Consent`.
    Consent(ConsentReply),
    /// To `Shortlist`: the list as it is then.
    Shortlist(Vec<ListedRow>),
    /// To `Score`.
    Score(ScoreFile),
    /// To `Contract`.
    Contract(ContractReply),
    /// To `Survey`.
    Survey(SurveyReply),
    /// To `Disclosures`, newest first.
    Disclosures(Vec<DisclosedRow>),
    /// To `IssueMany`: for each order what it came to.
    IssuedMany(Vec<Result<Issued, Error>>),
    /// To `Issued`.
    IssuedList(IssuedPage),
    /// To `SetStatus`: what it changed, and the credential as it stands now.
    StatusSet {
        /// Whether anything changed.
        changed: bool,
        /// The credential.
        row: Box<IssuedRow>,
        /// The URL of the list that must be published for others to see it.
        list: String,
    },
    /// To `StatusList`: the list's text.
    StatusList(String),
    /// To `StatusLists`.
    StatusLists(Vec<StatusListRow>),
    /// To `Log`.
    Log(LogReply),
    /// To `Archive`.
    Archived {
        /// The file, which the one who asked removes.
        path: PathBuf,
        /// Credentials in it.
        credentials: usize,
        /// Records of what was issued.
        issued: u64,
    },
    /// To `BackedUp`.
    BackedUp,
    /// To `Preview`.
    Preview(Box<PreviewReport>),
    /// To `Publish`.
    Published {
        /// The pseudonym.
        view: String,
        /// Its end.
        until: Timestamp,
        /// Nodes connected at that moment.
        peers: usize,
        /// Claims published.
        claims: usize,
        /// Who gets a presentation at once.
        #[serde(default)]
        present: Present,
        /// Encoded size, signed.
        bytes: usize,
        /// Whether a node runs; without one it is announced at the next `knack up`.
        announced: bool,
        /// Proofs published.
        #[serde(default)]
        proofs: usize,
        /// Whether they link the pseudonym to the DID, or to an earlier publication.
        #[serde(default)]
        linked: bool,
        /// Proofs that could not be attached, and why.
        #[serde(default)]
        left_out: Vec<String>,
        /// How far this machine's clock is from those of others, where that keeps people from finding it.
        #[serde(default)]
        clock: Option<ClockRow>,
    },
    /// To `SingleUseKeys`: their DIDs.
    SingleUseKeys(Vec<Did>),
    /// To `Withdraw`.
    Withdrawn {
        /// Whether anything was published.
        was_published: bool,
        /// Nodes asked to delete at once.
        asked: usize,
        /// Those that signed that they hold nothing of the view: promises, not proofs.
        acknowledged: usize,
        /// Those that refused, or still hold something newer.
        #[serde(default)]
        refused: usize,
        /// Whether a node runs; without one it is announced at the next `knack up`.
        announced: bool,
    },
    /// To `Query`.
    Found(Box<SearchReport>),
    /// To `Why`.
    Why {
        /// The query.
        query: String,
        /// The result.
        result: Box<Candidate>,
    },
    /// To `Trust`, unless it exports, which issues, or follows a list.
    Trust(TrustReport),
    /// To `Trust` that follows a list.
    TrustFollowed(Box<FollowReport>),
    /// To `Profile`.
    Profile(ProfileReport),
    /// To `Announce`.
    Announced {
        /// What is announced now.
        notices: Vec<NoticeRow>,
        /// Whether a node runs; without one it is announced at the next `knack up`.
        announced: bool,
    },
    /// To `Notices`, and to `Unannounce`: what was ended.
    Notices(Vec<NoticeRow>),
    /// To `Holdings`.
    Holdings {
        /// Every claim.
        holdings: Vec<knackmesh_protocol::growth::Holding>,
        /// Credentials that back none, each with why.
        left_out: Vec<String>,
    },
    /// To `Lookup`.
    Record(Box<RecordReport>),
}

/// A line back.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Answer {
    /// Done.
    Ok(Reply),
    /// Not done.
    Err(Error),
}
