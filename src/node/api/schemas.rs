//! JSON Schemas of types that cannot derive one: those of the protocol and the store, and those with a hand-written
//! `Serialize`. A field names its mirror with `#[schemars(with = "schemas::…")]`.
//!
//! Only types that the HTTP API reaches derive `JsonSchema`, since each derive adds to the build time.

#![allow(dead_code, reason = "mirrors are described and never constructed")]

use std::borrow::Cow;

use knackmesh_protocol::{
    consent, credential, growth, hub, inquiry, message, ranking, role, skill, team, terms,
};
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};

use super::{DocumentReport, Error, LetterRow, PresentationReport};
use crate::{
    api::inquiry::delivery::{Delivery, TrackedInquiry},
    store,
};

/// Mirrors enums of unit variants. The names come from the source's `Serialize`, and a missing variant does not compile.
macro_rules! enums {
    ($($name:ident = $source:ty { $($variant:ident),* })*) => {$(
        pub struct $name;

        impl JsonSchema for $name {
            fn schema_name() -> Cow<'static, str> {
                stringify!($name).into()
            }

            fn json_schema(_: &mut SchemaGenerator) -> Schema {
                type Source = $source;
                let _exhaustive = |source: Source| match source {
                    $(Source::$variant)|* => (),
                };
                json_schema!({ "type": "string", "enum": [$(Source::$variant),*] })
            }
        }
    )*};
}

enums! {
    Act = store::Act { Published, Answered, Accepted, Presented, Withdrawn }
    Askers = store::Askers { Anyone, Organisations, Nobody }
    Check = credential::Check { Pass, Fail, Stale, NotChecked, NotApplicable }
    ContractState = team::State { Open, Active, Suspended, Complete, Ended, Void }
    Format = credential::Format { Jcs, Rdfc, VcJwt, SdJwt }
    GapState = growth::State { Met, Prove, Raise, Ask, Near, New }
    Hires = hub::directory::Hires { No, Itself, Agency }
    PayPeriod = role::Per { Hour, Day, Month, Year }
    Present = consent::Present { Ask, VerifiedOrg, Anyone }
    PurposeKind = inquiry::Purpose {
        Application, Hiring, Position, Recruitment, AmongMembers, AmongEmployers, AmongOwnEmployers, Workforce
    }
    Readers = consent::Readers { Everybody, Employers, OwnEmployers }
    Recognition = ranking::Recognition { Listed, Unlisted, Distrusted }
    Replica = message::Replica { Full, Cells, None }
    SeatFault = team::Why {
        Suspended, Revoked, Expired, Vacant, JoinUnknown, MemberTwice, JoinOtherSeat, PresentationUnknown,
        NotTheSubject, NeedUnproven, SponsorContradicts, Ended
    }
    Tier = skill::Tier { Claimed, Evidence, Peer, Issuer, Accredited }
    WorkMode = terms::WorkMode { Remote, Hybrid, Onsite }
}

/// How far an application has come.
#[derive(JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Milestone {
    Interview,
    Offer,
    Hired,
    Rejected,
}

/// An entry of a hide list.
#[derive(JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Hidden {
    /// An entry of a directory, and its namesakes.
    Organisation { did: String, name: String },
    /// Every organisation whose name begins with these words.
    Name(String),
    /// Every organisation with this domain, or one below or above it.
    Domain(String),
}

/// What an event refers to.
#[derive(JsonSchema)]
pub struct EventData {
    /// For `/inquiries/{number}`.
    #[serde(skip_serializing_if = "Option::is_none")]
    conversation: Option<u64>,
    /// For `/saved-jobs/{number}`.
    #[serde(skip_serializing_if = "Option::is_none")]
    job: Option<u64>,
    /// Absent if the application was moved back.
    #[serde(skip_serializing_if = "Option::is_none")]
    stage: Option<Milestone>,
    /// For `/enrolments/{id}`.
    #[serde(skip_serializing_if = "Option::is_none")]
    enrolment: Option<String>,
    /// For `/pickups/{number}`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pickup: Option<u64>,
    /// The id of a credential that was issued without a pickup.
    #[serde(skip_serializing_if = "Option::is_none")]
    credential: Option<String>,
    /// For `/contracts/{id}`.
    #[serde(skip_serializing_if = "Option::is_none")]
    project: Option<String>,
}

// A timestamp that `rfc3339` serializes.
#[derive(JsonSchema)]
#[schemars(inline, extend("format" = "date-time"))]
pub struct DateTime(String);

#[derive(JsonSchema)]
#[schemars(inline, extend("minimum" = 1, "maximum" = 5))]
pub struct Level(u8);

/// The public fields of a summary.
#[derive(JsonSchema)]
pub struct Content {
    /// The skills, followed by `career`, `introduction`, `area` and `hours` as URIs.
    claims: Vec<PublishedClaim>,
    /// The labels of the skills, followed by `titles` and `keywords` in brackets.
    headline: String,
    terms: Terms,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    proofs: Vec<String>,
    /// A cell of the grid, as `ROW-COLUMN`.
    #[serde(skip_serializing_if = "Option::is_none")]
    area: Option<String>,
    /// `full-time`, `part-time` or `either`.
    #[serde(skip_serializing_if = "Option::is_none")]
    hours: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    career: Option<CareerStage>,
    #[serde(skip_serializing_if = "Option::is_none")]
    introduction: Option<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    titles: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    keywords: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    particulars: Option<Particulars>,
    /// The words of the holder's CV that a strict search finds, in lower case and alphabetical order.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    words: Vec<String>,
}

/// Experience, education and wishes. Each is optional, and none earns points.
#[derive(JsonSchema)]
pub struct Particulars {
    /// Years in this work: `under-1`, `1-2`, `3-5`, `6-9` or `10-plus`.
    #[serde(skip_serializing_if = "Option::is_none")]
    experience: Option<String>,
    /// The title of the latest job.
    #[serde(skip_serializing_if = "Option::is_none")]
    latest_role: Option<String>,
    /// `school`, `vocational`, `bachelor`, `master` or `doctorate`.
    #[serde(skip_serializing_if = "Option::is_none")]
    education: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pay: Option<PayWish>,
    /// Other jobs that the holder would take.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    wanted_titles: Vec<String>,
    /// How far from the holder's area a job may be.
    #[serde(skip_serializing_if = "Option::is_none")]
    travel_km: Option<u32>,
    /// Whether the holder would move for a job.
    #[serde(skip_serializing_if = "Option::is_none")]
    would_move: Option<bool>,
    /// Of `permanent`, `fixed-term`, `contract` and `locum`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    contracts: Vec<String>,
    /// `now`, `1-month`, `2-months` or `later`.
    #[serde(skip_serializing_if = "Option::is_none")]
    start: Option<String>,
    /// Whether the holder needs an employer to sponsor a work permit in the profile's country.
    #[serde(skip_serializing_if = "Option::is_none")]
    needs_sponsor: Option<bool>,
    /// Pairs of a language of the terms and `basic`, `working` or `fluent`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    fluency: Vec<Vec<String>>,
}

/// The least pay that the holder would work for.
#[derive(JsonSchema)]
struct PayWish {
    /// As in ISO 4217.
    currency: String,
    /// In the currency's smallest units.
    minimum: u64,
    /// `hour`, `day`, `month` or `year`.
    per: String,
}

/// One skill that a holder states.
#[derive(JsonSchema)]
struct PublishedClaim {
    /// The skill's URI.
    skill: String,
    /// Absent unless the holder or an issuer stated one.
    #[serde(skip_serializing_if = "Option::is_none")]
    level: Option<Level>,
    /// 1 or 2 for an occupation that is earlier or lesser work.
    #[serde(skip_serializing_if = "Option::is_none")]
    weight: Option<Level>,
    tier: Tier,
    #[serde(skip_serializing_if = "Option::is_none")]
    backing: Option<Backing>,
    #[serde(skip_serializing_if = "Option::is_none")]
    proof: Option<u8>,
}

/// The credential behind a claim, without its content.
#[derive(JsonSchema)]
struct Backing {
    /// The issuer's DID.
    issuer: String,
    /// The month of award, as `YYYY-MM`.
    awarded: String,
    /// A salted commitment to the credential, which a presentation opens.
    commitment: String,
}

/// The terms on which a person can be engaged.
#[derive(JsonSchema)]
pub struct Terms {
    /// Working languages, as primary subtags of BCP 47.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    languages: Vec<String>,
    /// A country or a subdivision, as in ISO 3166.
    #[serde(skip_serializing_if = "Option::is_none")]
    region: Option<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    modes: Vec<WorkMode>,
    /// The earliest start, in days since 1970-01-01.
    #[serde(skip_serializing_if = "Option::is_none")]
    available: Option<u32>,
}

/// How many of a job's requirements somebody meets.
#[derive(JsonSchema)]
pub struct RequirementCount {
    met: usize,
    /// The required skills and licences. The job's occupation is not counted.
    required: usize,
}

/// An amount of money.
#[derive(JsonSchema)]
pub struct Cost {
    /// In the currency's smallest unit.
    amount: u64,
    /// As in ISO 4217.
    currency: String,
}

/// What a job pays, in the currency's smallest unit.
#[derive(JsonSchema)]
pub struct PayRange {
    currency: String,
    from: u64,
    to: u64,
    per: PayPeriod,
}

/// What a request states about its job. An empty text is not stated.
#[derive(JsonSchema)]
pub struct StatedJob {
    employer: String,
    website: String,
    place: String,
    remote: bool,
    /// What the candidate is asked, to answer by yes or no.
    #[schemars(default, skip_serializing_if = "Vec::is_empty")]
    questions: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    hours: Option<StatedHours>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pay: Option<StatedPay>,
}

/// `full-time`, `part-time` or `either`, or the employer's own text.
#[derive(JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum StatedHours {
    Value(String),
    Text(String),
}

/// A range, or the employer's own text.
#[derive(JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum StatedPay {
    Value(PayRange),
    Text(String),
}

/// Something that the owner showed. `title` is that of a skill or a credential, and `cv` a file name.
#[derive(JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum SharedItem {
    Title(String),
    Name(String),
    Cv(String),
    NoCredential,
    NameAndWords,
    Card,
    Words,
}

/// A candidate's own answer to a screening question.
#[derive(JsonSchema)]
pub struct ScreeningAnswer {
    /// The question as the candidate was shown it.
    question: String,
    yes: bool,
}

/// A skill that somebody has.
#[derive(JsonSchema)]
pub struct Holding {
    /// The skill's URI.
    skill: String,
    /// Null where nobody stated one.
    level: Option<Level>,
    tier: Tier,
}

/// A posted job or course.
#[derive(JsonSchema)]
#[serde(rename_all = "lowercase")]
pub enum Announced {
    Role(PostedJob),
    Offer(PostedCourse),
}

#[derive(JsonSchema)]
pub struct PostedJob {
    title: String,
    must: Vec<PostedNeed>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    nice: Vec<PostedNeed>,
    /// The DIDs of issuers that the employer accepts.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    accepts: Vec<String>,
    terms: Terms,
    #[serde(skip_serializing_if = "Option::is_none")]
    pay: Option<PayRange>,
    /// The application URL.
    #[serde(skip_serializing_if = "Option::is_none")]
    apply: Option<String>,
}

#[derive(JsonSchema)]
pub struct PostedCourse {
    title: String,
    gains: Vec<PostedGain>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    needs: Vec<PostedNeed>,
    cost: Cost,
    days: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    also: Option<String>,
    terms: Terms,
    /// The registration URL.
    #[serde(skip_serializing_if = "Option::is_none")]
    register: Option<String>,
}

#[derive(JsonSchema)]
struct PostedNeed {
    /// The URIs of skills, of which one is enough.
    any_of: Vec<String>,
    level: Level,
    tier: Tier,
}

#[derive(JsonSchema)]
struct PostedGain {
    /// The skill's URI.
    skill: String,
    level: Level,
}

// The source flattens an enum. Its variants would be references to closed objects, which do not allow `file`.
#[derive(JsonSchema)]
#[serde(untagged)]
pub enum Examined {
    Presentation(Box<InFile<PresentationReport>>),
    Document(Box<InFile<DocumentReport>>),
    Refused { file: String, error: Error },
}

#[derive(JsonSchema)]
#[schemars(inline)]
pub struct InFile<T> {
    /// The file's name, with the place in it.
    file: String,
    #[serde(flatten)]
    report: T,
}

/// How a profile fits a job by what it states.
#[derive(JsonSchema)]
pub struct Closeness {
    /// `close`, `partial` or `distant`.
    band: String,
    /// How many of the job's requirements it states.
    met: usize,
    /// How many the job has, the preferred ones included.
    requirements: usize,
}

/// One term of a score.
#[derive(JsonSchema)]
pub struct Points {
    /// What the points are for.
    term: String,
    /// Points added or, when negative, subtracted.
    points: i64,
}

/// What somebody says about themselves. It is neither searched nor scored.
#[derive(serde::Serialize, JsonSchema)]
pub struct Introduction {
    /// At most 280 characters; may be empty.
    pub text: String,
    #[schemars(with = "Option<CareerStage>")]
    pub career: Option<knackmesh_protocol::summary::CareerStage>,
}

/// How far somebody is in their career, by their own choice.
#[derive(JsonSchema)]
#[schemars(rename_all = "snake_case")]
pub enum CareerStage {
    Training,
    Entry,
    Experienced,
    Senior,
}

/// Job titles and keywords in a person's own words.
#[derive(serde::Serialize, JsonSchema)]
pub struct OwnWords {
    /// The latest first.
    pub titles: Vec<String>,
    /// The most important first.
    pub keywords: Vec<String>,
    /// Further words that a strict search finds, in lower case and alphabetical order.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub words: Vec<String>,
}

/// The job titles and keywords that a CV offers.
#[derive(JsonSchema)]
pub struct Offers {
    /// The latest first, in a gender-neutral form.
    titles: Vec<String>,
    /// The most telling first.
    keywords: Vec<String>,
    /// Further words, of which fewer are of use.
    further: Vec<String>,
    /// All words by which its owner may be found, in lower case and alphabetical order.
    words: Vec<String>,
    /// Unknown names that may be tools, the likeliest first.
    waiting: Vec<String>,
}

/// The terms of a search under its operators.
#[derive(JsonSchema)]
#[serde(rename_all = "lowercase")]
pub enum Reading {
    All(Vec<Reading>),
    Any(Vec<Reading>),
    Not(Box<Reading>),
    Term(Box<ReadTerm>),
}

/// How one term of a search was read.
#[derive(JsonSchema)]
pub struct ReadTerm {
    /// As it was typed; a phrase without its quotation marks.
    typed: String,
    /// Where it begins, in bytes of the typed text.
    at: usize,
    /// How many bytes it spans.
    length: usize,
    /// `job` for work like this; in a strict search `title`, `skill`, `licence`, `words`, `start` or `inside`; or `filter`.
    kind: String,
    /// The URIs of the occupations, skills or licences that it names, the likeliest first.
    ids: Vec<String>,
    /// Their names.
    names: Vec<String>,
    /// Whether a person's own words can meet it besides these.
    counts_words: bool,
    /// For a job title: the skills and other words beside it, as they were typed. Who has them comes first.
    preferred: Vec<String>,
    /// The likely spelling, to put in its place. It was not searched for.
    correction: Option<String>,
    /// For a job title: what to put in its place to search for its exact words.
    exact: Option<String>,
    /// For a job title: the name at its end that may be a county, which narrows nothing.
    unsearched_place: Option<String>,
    /// The same in English sentences.
    notes: Vec<String>,
}

/// A term of a search, and what a person has for it.
#[derive(JsonSchema)]
pub struct TermMet {
    /// Its words in lower case, or the name of its skill.
    term: String,
    /// Null if they have nothing for it.
    by: Option<MetBy>,
    /// Whether it stands beside a job title, so that a match may lack it.
    is_preferred: bool,
}

/// A claim or own words.
#[derive(JsonSchema)]
pub struct MetBy {
    /// `claim`, `words`, `occupation` if the name of theirs has the words, `unstated_licence` for words that name a licence, or
    /// `related` for a claim that does not meet the term.
    kind: String,
    /// The URI of the claim.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    skill: Option<String>,
    /// Its name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    label: Option<String>,
    /// The title, keyword or term that has the words.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    text: Option<String>,
}

/// One term of a score, as data.
#[derive(JsonSchema)]
pub struct ScoreLine {
    /// The URI of the claim that it is about, if it is about one.
    skill: Option<String>,
    /// That claim's name, or the words that were searched for.
    label: String,
    /// What the points are for.
    reason: ScoreReason,
    /// For a job: the signals that are already part of the points.
    signals: Vec<ScoreReason>,
    /// Points added or, when negative, subtracted.
    points: i64,
}

/// Why a score gains or loses points. Later versions may add kinds.
#[derive(JsonSchema)]
#[serde(tag = "kind", rename_all = "snake_case")]
enum ScoreReason {
    Covered,
    Level { level: Level, asked: Option<Level> },
    NoLevel,
    Claimed,
    IssuerNamed,
    Proven { tier: Tier },
    Age { months: u32 },
    Issuer { recognition: Recognition },
    CountsFor { asked: String, relation: String },
    Related,
    FurtherIssuer,
    Text,
    StatedText,
    Occupation { percent: i32, with_others: bool },
    Skills { percent: i32 },
    ProofOfWork,
    Typical,
    AskedFor,
    Title { percent: i32 },
    SameWords,
    LikeWords { percent: i32 },
    Other,
}

/// What the issuer recorded about a credential besides its content.
#[derive(JsonSchema)]
pub struct Registered {
    /// The batch that it was issued in.
    #[serde(skip_serializing_if = "Option::is_none")]
    batch: Option<String>,
    /// The subject's name.
    #[serde(skip_serializing_if = "Option::is_none")]
    name: Option<String>,
    /// The subject's e-mail address.
    #[serde(skip_serializing_if = "Option::is_none")]
    email: Option<String>,
}

// A letter after `Tracking::annotate`.
#[derive(JsonSchema)]
pub struct Letter {
    #[serde(flatten)]
    letter: LetterRow,
    /// The delivery state of an own letter.
    #[serde(skip_serializing_if = "Option::is_none")]
    delivery: Option<Delivery>,
}

// An inquiry after `Tracking::annotate`.
#[derive(JsonSchema)]
struct Annotated<T> {
    #[serde(flatten)]
    inquiry: T,
    /// The delivery state of the last item sent.
    #[serde(skip_serializing_if = "Option::is_none")]
    delivery: Option<Delivery>,
    /// When the candidate's data was erased.
    #[serde(skip_serializing_if = "Option::is_none")]
    erased: Option<DateTime>,
    #[serde(flatten)]
    details: crate::api::inquiry::delivery::Details,
}

impl<T: JsonSchema> JsonSchema for TrackedInquiry<T> {
    fn schema_name() -> Cow<'static, str> {
        format!("Tracked{}", T::schema_name()).into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        Annotated::<T>::json_schema(generator)
    }
}
