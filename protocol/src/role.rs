//! What an organisation announces: a role to be filled, or an offer to learn something.
//!
//! A role is a query as well: whoever matches [`Role::query`] has all that it must have. There is no field for age, gender,
//! origin or anything of that kind.
//!
//! Specification: `spec/growth.md`, "Roles and offers".

mod drafting;

use serde::{Deserialize, Deserializer, Serialize, de};

pub use self::drafting::{Draft, Drafted, Omissions, excluding};
pub use crate::money::{Cost, Currency, NotACurrency, Pay, Per};
use crate::{
    extraction::certificates,
    growth::{Gain, Need, requirements},
    key::Did,
    limits::{
        AMOUNT_MAX, NOTICE_TEXT_BYTES_MAX, NOTICE_URL_BYTES_MAX, OFFER_DAYS_MAX, OFFER_GAINS_MAX,
        OFFER_NEEDS_MAX, ROLE_ACCEPTS_MAX, ROLE_NEEDS_MAX,
    },
    query::{Expr, IllegalQuery, Query, SkillTerm},
    skill::{Level, SkillId, Tier},
    summary::Terms,
};

/// A job, as far as it asks for skills.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Role {
    title: String,
    must: Vec<Need>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    nice: Vec<Need>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    accepts: Vec<Did>,
    terms: Terms,
    #[serde(skip_serializing_if = "Option::is_none")]
    pay: Option<Pay>,
    #[serde(skip_serializing_if = "Option::is_none")]
    apply: Option<String>,
}

/// The parts of a role, which may be illegal together.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RoleDraft {
    /// What the job is called.
    pub title: String,
    /// What somebody must have.
    pub must: Vec<Need>,
    /// What is welcome besides.
    #[serde(default)]
    pub nice: Vec<Need>,
    /// Issuers whose word the employer takes.
    #[serde(default)]
    pub accepts: Vec<Did>,
    /// Where, in what languages, how and from when.
    #[serde(default)]
    pub terms: Terms,
    /// What is paid.
    #[serde(default)]
    pub pay: Option<Pay>,
    /// The page on which people apply. It is opened by them and never fetched.
    #[serde(default)]
    pub apply: Option<String>,
}

/// A course or an examination.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "OfferDraft")]
pub struct Offer {
    title: String,
    gains: Vec<Gain>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    needs: Vec<Need>,
    cost: Cost,
    days: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    also: Option<String>,
    terms: Terms,
    #[serde(skip_serializing_if = "Option::is_none")]
    register: Option<String>,
}

/// The parts of an offer, which may be illegal together.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OfferDraft {
    /// What it is called.
    pub title: String,
    /// What whoever completes it can, and is certified.
    pub gains: Vec<Gain>,
    /// What must be met to take it.
    #[serde(default)]
    pub needs: Vec<Need>,
    /// What it costs.
    pub cost: Cost,
    /// How many days it takes.
    pub days: u32,
    /// What else must be known.
    #[serde(default)]
    pub also: Option<String>,
    /// Where, in what languages, how and from when.
    #[serde(default)]
    pub terms: Terms,
    /// The page on which people register. It is opened by them and never fetched.
    #[serde(default)]
    pub register: Option<String>,
}

/// Why something is no role or no offer.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NoticeError {
    /// A text is empty or too long.
    #[error("{0} has 1 to {NOTICE_TEXT_BYTES_MAX} bytes")]
    Text(&'static str),
    /// A list is too long, or empty where it must not be.
    #[error("{0} has {1} to {2} entries")]
    Count(&'static str, usize, usize),
    /// Something stands twice in a list.
    #[error("{0} names something twice")]
    Repeated(&'static str),
    /// An address is none.
    #[error("{0} is an address that begins with https:// and has at most {NOTICE_URL_BYTES_MAX} bytes")]
    Url(&'static str),
    /// An amount is too large, or the greater one comes first.
    #[error("an amount is at most {AMOUNT_MAX}, and the lesser one stands first")]
    Amount,
    /// It takes no time, or too long.
    #[error("an offer takes 1 to {OFFER_DAYS_MAX} days")]
    Days,
    /// What is asked for is no query.
    #[error("the role is no query: {0}")]
    Query(#[from] IllegalQuery),
}

impl Role {
    /// What the job is called.
    pub fn title(&self) -> &str {
        &self.title
    }

    /// What somebody must have. It is empty for a job whose requirements only its advert states.
    pub fn must(&self) -> &[Need] {
        &self.must
    }

    /// What is welcome besides.
    pub fn nice(&self) -> &[Need] {
        &self.nice
    }

    /// Where, in what languages, how and from when.
    pub fn terms(&self) -> &Terms {
        &self.terms
    }

    /// Issuers whose word the employer takes.
    pub fn accepts(&self) -> &[Did] {
        &self.accepts
    }

    /// What is paid.
    pub fn pay(&self) -> Option<&Pay> {
        self.pay.as_ref()
    }

    /// The page on which people apply.
    pub fn apply(&self) -> Option<&str> {
        self.apply.as_deref()
    }

    /// The same with another page, or none.
    pub(crate) fn with_apply(self, apply: Option<String>) -> Result<Role, NoticeError> {
        check_url("`apply`", apply.as_ref())?;
        Ok(Role { apply, ..self })
    }

    /// The same, requiring nothing.
    pub(crate) fn without_requirements(self) -> Role {
        Role { must: Vec::new(), ..self }
    }

    /// Whom the role is for: whoever has all that it must have, and fits its terms.
    ///
    /// # Errors
    /// [`IllegalQuery`] where that is more than a query may ask; never for a role that requires something.
    pub fn query(&self) -> Result<Query, IllegalQuery> {
        let Terms { region, languages, modes, available: _ } = &self.terms;
        let one_of = |parts: Vec<Expr>| (!parts.is_empty()).then_some(Expr::Or(parts));
        let required = requirements(&self.must);
        let skills = required.iter().map(need_term);
        let region = region.clone().map(Expr::Region);
        let languages = one_of(languages.iter().cloned().map(Expr::Language).collect());
        let modes = one_of(modes.iter().copied().map(Expr::Mode).collect());
        Query::new(Expr::And(skills.chain(region).chain(languages).chain(modes).collect()))
    }
}

fn need_term(need: &Need) -> Expr {
    let any_of = need.any_of().iter().flat_map(crate::vocabulary::licence::accepted_for).collect();
    let term = SkillTerm { any_of, min: need.level(), max: Level::MAX };
    let words =
        Vec::from_iter(need.any_of().iter().filter_map(crate::vocabulary::worded::words).map(Expr::Text));
    match need.tier() {
        Tier::Claimed if words.is_empty() => Expr::Skill(term),
        Tier::Claimed => Expr::Or([Expr::Skill(term)].into_iter().chain(words).collect()),
        tier => Expr::And(vec![Expr::Skill(term), Expr::Tier(tier)]),
    }
}

impl TryFrom<RoleDraft> for Role {
    type Error = NoticeError;

    fn try_from(draft: RoleDraft) -> Result<Role, NoticeError> {
        Role::checked(draft, 1)
    }
}

impl<'de> Deserialize<'de> for Role {
    fn deserialize<D: Deserializer<'de>>(d: D) -> Result<Role, D::Error> {
        Role::advertised(RoleDraft::deserialize(d)?).map_err(de::Error::custom)
    }
}

impl Role {
    /// The role of an advert in which perhaps no requirement was recognised, so that `must` may be empty.
    ///
    /// # Errors
    /// As for [`Role::try_from`].
    pub fn advertised(draft: RoleDraft) -> Result<Role, NoticeError> {
        Role::checked(draft, 0)
    }

    fn checked(draft: RoleDraft, needs_min: usize) -> Result<Role, NoticeError> {
        check_text("the title", Some(&draft.title))?;
        check_list("`must`", &draft.must, needs_min, ROLE_NEEDS_MAX)?;
        check_list("`nice`", &draft.nice, 0, ROLE_NEEDS_MAX)?;
        check_list("`accepts`", &draft.accepts, 0, ROLE_ACCEPTS_MAX)?;
        check_url("`apply`", draft.apply.as_ref())?;
        if draft.pay.as_ref().is_some_and(|pay| !pay.is_legal()) {
            return Err(NoticeError::Amount);
        }
        let RoleDraft { title, must, nice, accepts, terms, pay, apply } = draft;
        let role = Role { title, must, nice, accepts, terms, pay, apply };
        if !role.must.is_empty() {
            role.query()?;
        }
        Ok(role)
    }
}

impl Offer {
    /// The certificate that passing it gives by its title, besides its gains. That is never a statutory licence.
    pub fn certificate(&self) -> Option<Gain> {
        Gain::of_title(&self.title)
    }

    /// What it is called.
    pub fn title(&self) -> &str {
        &self.title
    }

    /// What whoever completes it can.
    pub fn gains(&self) -> &[Gain] {
        &self.gains
    }

    /// What must be met to take it.
    pub fn needs(&self) -> &[Need] {
        &self.needs
    }

    /// What it costs.
    pub fn cost(&self) -> &Cost {
        &self.cost
    }

    /// How many days it takes.
    pub fn days(&self) -> u32 {
        self.days
    }

    /// What else must be known.
    pub fn also(&self) -> Option<&str> {
        self.also.as_deref()
    }

    /// Where, in what languages, how and from when.
    pub fn terms(&self) -> &Terms {
        &self.terms
    }

    /// The page on which people register.
    pub fn register(&self) -> Option<&str> {
        self.register.as_deref()
    }

    /// The same with another page, or none.
    pub(crate) fn with_register(self, register: Option<String>) -> Result<Offer, NoticeError> {
        check_url("`register`", register.as_ref())?;
        Ok(Offer { register, ..self })
    }
}

impl Gain {
    /// The certificate of a course with this title.
    #[doc(hidden)]
    pub fn of_title(title: &str) -> Option<Gain> {
        Some(Gain { skill: certificates::of_course(title)?, level: crate::skill::Level::MIN })
    }
}

impl TryFrom<OfferDraft> for Offer {
    type Error = NoticeError;

    fn try_from(draft: OfferDraft) -> Result<Offer, NoticeError> {
        check_text("the title", Some(&draft.title))?;
        check_text("`also`", draft.also.as_ref())?;
        let skills: Vec<&SkillId> = draft.gains.iter().map(|gain| &gain.skill).collect();
        check_list("`gains`", &skills, 1, OFFER_GAINS_MAX)?;
        check_list("`needs`", &draft.needs, 0, OFFER_NEEDS_MAX)?;
        check_url("`register`", draft.register.as_ref())?;
        if draft.cost.amount > AMOUNT_MAX {
            return Err(NoticeError::Amount);
        }
        if !(1..=OFFER_DAYS_MAX).contains(&draft.days) {
            return Err(NoticeError::Days);
        }
        let OfferDraft { title, gains, needs, cost, days, also, terms, register } = draft;
        Ok(Offer { title, gains, needs, cost, days, also, terms, register })
    }
}

fn check_text(name: &'static str, text: Option<&String>) -> Result<(), NoticeError> {
    let is_legal = text.is_none_or(|text| (1..=NOTICE_TEXT_BYTES_MAX).contains(&text.len()));
    if is_legal { Ok(()) } else { Err(NoticeError::Text(name)) }
}

fn check_url(name: &'static str, url: Option<&String>) -> Result<(), NoticeError> {
    let is_legal = |url: &String| {
        let rest = url.strip_prefix("https://").unwrap_or_default();
        !rest.is_empty() && url.len() <= NOTICE_URL_BYTES_MAX && url.bytes().all(|b| b.is_ascii_graphic())
    };
    if url.is_none_or(is_legal) { Ok(()) } else { Err(NoticeError::Url(name)) }
}

fn check_list<T: PartialEq>(
    name: &'static str,
    list: &[T],
    min: usize,
    max: usize,
) -> Result<(), NoticeError> {
    if !(min..=max).contains(&list.len()) {
        return Err(NoticeError::Count(name, min, max));
    }
    let is_repeated = (1..list.len()).any(|at| list[..at].contains(&list[at]));
    if is_repeated { Err(NoticeError::Repeated(name)) } else { Ok(()) }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    fn need(skill: &str, tier: Tier) -> Need {
        Need::new(skill.parse().unwrap(), Vec::new(), Level::try_from(3).unwrap(), tier).unwrap()
    }

    fn draft() -> RoleDraft {
        RoleDraft {
            title: "Ward manager".to_owned(),
            must: vec![need("urn:a", Tier::Claimed), need("urn:b", Tier::Issuer)],
            terms: Terms { region: Some("DE".parse().unwrap()), ..Terms::default() },
            ..RoleDraft::default()
        }
    }

    #[test]
    fn a_role_is_a_query() {
        let role = Role::try_from(draft()).unwrap();
        let text = role.query().unwrap().to_string();
        assert_eq!(text, "<urn:a>>=3 AND (<urn:b>>=3 AND tier:issuer) AND region:DE");
        let json = serde_json::to_string(&role).unwrap();
        assert_eq!(serde_json::from_str::<Role>(&json).unwrap(), role);
    }

    #[test]
    fn what_breaks_a_rule_is_no_role() {
        let broken = |edit: &dyn Fn(&mut RoleDraft)| {
            let mut draft = draft();
            edit(&mut draft);
            Role::try_from(draft).unwrap_err()
        };
        assert_eq!(broken(&|r| r.title.clear()), NoticeError::Text("the title"));
        assert_eq!(broken(&|r| r.must.clear()), NoticeError::Count("`must`", 1, ROLE_NEEDS_MAX));
        assert_eq!(broken(&|r| r.must.push(r.must[0].clone())), NoticeError::Repeated("`must`"));
        assert_eq!(broken(&|r| r.apply = Some("http://a.example".into())), NoticeError::Url("`apply`"));
        let pay = |from, to| Pay { currency: "EUR".parse().unwrap(), from, to, per: Per::Hour };
        assert_eq!(broken(&|r| r.pay = Some(pay(2, 1))), NoticeError::Amount);
    }

    #[test]
    fn money_is_written_as_people_write_it() {
        let cost = |amount, currency: &str| Cost { amount, currency: currency.parse().unwrap() }.to_string();
        assert_eq!(cost(129_000, "EUR"), "1,290 EUR");
        assert_eq!(cost(5, "EUR"), "0.05 EUR");
        assert_eq!(cost(1_234_567, "JPY"), "1,234,567 JPY");
        assert_eq!(cost(0, "EUR"), "nothing");
        assert!("eur".parse::<Currency>().is_err() && "EURO".parse::<Currency>().is_err());
    }
}
