//! What stands at the place where a query cannot be read. Its English is for terminals; a page says it by its code.

use super::{IllegalQuery, NotWords, QueryErrorKind};
use crate::{
    limits::{JOB_SEARCH_BYTES_MAX, QUERY_BYTES_MAX, QUERY_DEPTH_MAX, QUERY_EXPANSION_MAX, QUERY_NODES_MAX},
    place::Within,
};

/// What a [`QueryError`](super::QueryError) found. A text in it is the beginning of what was typed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
#[allow(missing_docs, reason = "the message of each variant says what it is")]
pub enum Mistake {
    #[error("the query is empty")]
    Empty,
    #[error("the query ends here")]
    EndsEarly,
    #[error("an operator with nothing before it")]
    OperatorFirst,
    #[error("a dash alone")]
    DashAlone,
    #[error("a parenthesis that is never closed")]
    UnclosedParenthesis,
    #[error("a closing parenthesis that nothing opened")]
    UnopenedParenthesis,
    #[error("a closing parenthesis")]
    EarlyParenthesis,
    #[error("a quotation mark that is never closed")]
    UnclosedQuotation,
    #[error("an angle bracket that is never closed")]
    UnclosedAddress,
    #[error("a comparison without a skill before it")]
    ComparisonFirst,
    #[error("a comparison that follows no skill")]
    StrayComparison,
    #[error("~ without a skill right after it")]
    TildeAlone,
    #[error("several skills after ~")]
    TildeOfSeveral,
    #[error("{0}")]
    NoWords(NotWords),
    #[error("an unknown way to match")]
    UnknownMatch,
    #[error("this cannot be negated or expanded")]
    NegatedSetting,
    #[error("`{0}` is not part of a job title or advert here")]
    NothingStruck(String),
    #[error("all of this job is struck out")]
    AllStruck,
    #[error("this binds the skills in its own parentheses, and there are none")]
    BindsNothing,
    #[error("experience, education, contract, sponsor and pay cannot be negated, by design")]
    NegatedCondition,
    #[error("a comparison without a level")]
    MissingLevel,
    #[error("`{0}` leaves no level")]
    NoLevel(String),
    #[error("nothing after `{0}:`")]
    MissingValue(String),
    #[error("`{0}`")]
    WrongValue(String),
    #[error("{0}")]
    WrongAddress(String),
    #[error("this is no term as --explain writes one")]
    WrongTerm,
    #[error("this is no job as --explain writes one")]
    WrongJob,
    #[error("a credential without a name")]
    NamelessCredential,
    #[error("a distance of more than {} km", Within::KM_MAX)]
    TooFar,
    #[error("`{0}` is the name of {1} towns")]
    AmbiguousTown(String, usize),
    #[error("`{0}` looks like a postcode, and postcodes are not known")]
    Postcode(String),
    #[error("`{0}` is no known town")]
    UnknownTown(String),
    #[error("`{0}` is no known skill")]
    UnknownSkill(String),
    #[error("`{0}` is like no known job title")]
    UnknownTitle(String),
    #[error("`{0}` is the name of {1} skills")]
    AmbiguousSkill(String, usize),
    #[error("no filter is called `{0}`")]
    UnknownFilter(String),
    #[error("`{0}` cannot be expressed here, by design")]
    Protected(String),
    #[error("this only excludes: it would ask for everyone else")]
    OnlyExcludes,
    #[error("a query of more than {QUERY_BYTES_MAX} bytes")]
    LongQuery,
    #[error("a search of more than {JOB_SEARCH_BYTES_MAX} bytes")]
    LongJobSearch,
    #[error("more than {QUERY_NODES_MAX} terms")]
    ManyTerms,
    #[error("more than {QUERY_EXPANSION_MAX} skills in one term")]
    ManySkills,
    #[error("more than {QUERY_DEPTH_MAX} parentheses inside each other")]
    ManyParentheses,
    #[error("{0}")]
    Illegal(IllegalQuery),
}

impl Mistake {
    /// Its kind, and a code that names it to a table of translations.
    pub const fn kind_and_code(&self) -> (QueryErrorKind, &'static str) {
        use QueryErrorKind as Kind;
        match self {
            Mistake::Empty => (Kind::Syntax, "empty"),
            Mistake::EndsEarly => (Kind::Syntax, "ends_early"),
            Mistake::OperatorFirst => (Kind::Syntax, "operator_first"),
            Mistake::DashAlone => (Kind::Syntax, "dash_alone"),
            Mistake::UnclosedParenthesis => (Kind::Syntax, "unclosed_parenthesis"),
            Mistake::UnopenedParenthesis => (Kind::Syntax, "unopened_parenthesis"),
            Mistake::EarlyParenthesis => (Kind::Syntax, "early_parenthesis"),
            Mistake::UnclosedQuotation => (Kind::Syntax, "unclosed_quotation"),
            Mistake::UnclosedAddress => (Kind::Syntax, "unclosed_address"),
            Mistake::ComparisonFirst => (Kind::Syntax, "comparison_first"),
            Mistake::StrayComparison => (Kind::Syntax, "stray_comparison"),
            Mistake::TildeAlone => (Kind::Syntax, "tilde_alone"),
            Mistake::TildeOfSeveral => (Kind::Syntax, "tilde_of_several"),
            Mistake::NoWords(..) => (Kind::Syntax, "no_words"),
            Mistake::UnknownMatch => (Kind::Syntax, "unknown_match"),
            Mistake::NegatedSetting => (Kind::Syntax, "negated_setting"),
            Mistake::NothingStruck(..) => (Kind::Syntax, "nothing_struck"),
            Mistake::AllStruck => (Kind::Syntax, "all_struck"),
            Mistake::BindsNothing => (Kind::Syntax, "binds_nothing"),
            Mistake::NegatedCondition => (Kind::Syntax, "negated_condition"),
            Mistake::MissingLevel => (Kind::Value, "missing_level"),
            Mistake::NoLevel(..) => (Kind::Value, "no_level"),
            Mistake::MissingValue(..) => (Kind::Value, "missing_value"),
            Mistake::WrongValue(..) => (Kind::Value, "wrong_value"),
            Mistake::WrongAddress(..) => (Kind::Value, "wrong_address"),
            Mistake::WrongTerm => (Kind::Value, "wrong_term"),
            Mistake::WrongJob => (Kind::Value, "wrong_job"),
            Mistake::NamelessCredential => (Kind::Value, "nameless_credential"),
            Mistake::TooFar => (Kind::Value, "too_far"),
            Mistake::AmbiguousTown(..) => (Kind::Value, "ambiguous_town"),
            Mistake::Postcode(..) => (Kind::Value, "postcode"),
            Mistake::UnknownTown(..) => (Kind::Value, "unknown_town"),
            Mistake::UnknownSkill(..) => (Kind::UnknownSkill, "unknown_skill"),
            Mistake::UnknownTitle(..) => (Kind::UnknownSkill, "unknown_title"),
            Mistake::AmbiguousSkill(..) => (Kind::AmbiguousSkill, "ambiguous_skill"),
            Mistake::UnknownFilter(..) => (Kind::UnknownFilter, "unknown_filter"),
            Mistake::Protected(..) => (Kind::Protected, "protected"),
            Mistake::OnlyExcludes => (Kind::NothingPositive, "only_excludes"),
            Mistake::LongQuery => (Kind::TooLarge, "long_query"),
            Mistake::LongJobSearch => (Kind::TooLarge, "long_job_search"),
            Mistake::ManyTerms => (Kind::TooLarge, "many_terms"),
            Mistake::ManySkills => (Kind::TooLarge, "many_skills"),
            Mistake::ManyParentheses => (Kind::TooLarge, "many_parentheses"),
            Mistake::Illegal(..) => (Kind::TooLarge, "illegal"),
        }
    }
}
