//! Other systems' badges in licence checks: verifying them, and confirming those that need no person.

use std::{collections::BTreeMap, time::Duration};

use futures::{StreamExt, stream};
use knackmesh_protocol::{
    credential::{
        Check, Verifier,
        identity::{self, Recipience},
        import::{self, Form, Opened},
        open_badge_2::RecipientKind,
    },
    hub::moderation::Objection,
    limits::FETCHES_AT_ONCE_MAX,
    skill::SkillId,
    text::shown,
    vocabulary::licence,
};
use serde_json::Value;
use tokio::time::Instant;
use tracing::debug;

use super::{Console, LicenceFile, Method};
use crate::{
    api::{
        ChecksRow, Code, Error, Exit,
        hub::{
            ListBadgeIssuers, ListLicenceCases,
            confirmations::{BadgeIssuer, origin},
        },
    },
    clock::{LocalTime, now},
    duties::Pass,
    fetch::{FetchConfig, Fetcher},
    hub_settings::HubSettings,
    language::{Language, Translate},
    verify::{Asker, Award, Badge},
    wallet::source::not_fetched,
};

/// The pauses before a waiting badge is examined again: after an outage, and otherwise.
const RETRY: Duration = Duration::from_secs(3600);
const REVIEW: Duration = Duration::from_secs(24 * 3600);

/// What the hub has found out about the badge in a licence check.
#[derive(Debug)]
pub struct BadgeCheck {
    pub checks: ChecksRow,
    /// With the name that it states for itself.
    pub issuer: BadgeIssuer,
    pub until: Option<LocalTime>,
    /// The e-mail addresses that it states unhashed.
    pub addresses: Vec<String>,
    /// Empty if it needs no person.
    pub obstacles: Vec<Obstacle>,
    /// What to verify again later, if its issuer can revoke it.
    pub(super) source: Option<String>,
}

/// Why a person has to decide.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Obstacle {
    Unverified,
    /// The operator has not accepted its issuer.
    Issuer,
    /// No trust anchor lists the organisation in its seal.
    Seal,
    /// It does not name the requester's confirmed e-mail address.
    Address,
    /// Its title is not what she asked to have confirmed.
    Title,
    Statutory,
}

impl Obstacle {
    pub fn sentence(self, language: Language) -> String {
        language.say(match self {
            Obstacle::Unverified => "badge-unverified",
            Obstacle::Issuer => "badge-issuer",
            Obstacle::Seal => "badge-seal",
            Obstacle::Address => "badge-address",
            Obstacle::Title => "badge-title",
            Obstacle::Statutory => "badge-statutory",
        })
    }
}

impl BadgeCheck {
    pub fn can_accept_issuer(&self) -> bool {
        self.checks.verified && self.obstacles.contains(&Obstacle::Issuer)
    }
}

/// What the queue's duty remembers, so that issuers are asked only when something has changed.
#[derive(Default)]
pub(crate) struct Examined {
    issuers: Vec<BadgeIssuer>,
    /// By case: the address that was compared, and when to look again.
    cases: BTreeMap<u64, (String, Instant)>,
}

/// Whether a title is, includes or mentions a statutory licence.
pub fn names_statutory(title: &str, claim: &SkillId) -> bool {
    let statutory: Vec<SkillId> =
        licence::all().iter().filter(|one| one.is_statutory).map(|one| one.id.clone()).collect();
    let mentioned = licence::find_in(title).into_iter().map(|(one, _)| &one.id);
    mentioned.chain([claim]).any(|id| licence::satisfies(id, &statutory))
}

/// The name of the person that a badge was issued to, if it states one.
pub(super) fn recipient_name(badge: &str) -> Option<String> {
    let Form::Credential(credential) = import::form(badge).ok()? else { return None };
    let subject = credential.statements().get("credentialSubject")?;
    name_in(subject.get(0).unwrap_or(subject))
}

/// By the terms of the European Learning Model or of Open Badges 3.
pub fn name_in(subject: &Value) -> Option<String> {
    fn text(value: &Value) -> Option<&str> {
        match value {
            Value::Array(all) => text(all.first()?),
            Value::Object(all) => text(all.get("en").or(all.get("@value")).or(all.values().next())?),
            _ => value.as_str(),
        }
    }
    let identities = subject["identifier"].as_array().into_iter().flatten().chain([&subject["identifier"]]);
    let named = identities.filter(|one| one["identityType"] == "name" && one["hashed"] != true);
    let mut whole =
        [&subject["fullName"], &subject["name"]].into_iter().chain(named.map(|one| &one["identityHash"]));
    let parts = Vec::from_iter([&subject["givenName"], &subject["familyName"]].into_iter().filter_map(text))
        .join(" ");
    let name = shown(whole.find_map(text).unwrap_or(&parts));
    (!name.is_empty()).then_some(name)
}

pub(super) fn unverified(message: impl Into<String>) -> Error {
    Error::new(Exit::NotVerified, message.into(), "decline the request, or check it in another way")
        .with_code(Code::BADGE_UNVERIFIED)
}

/// Whether a badge is revoked, suspended, expired or forged.
pub(super) fn is_void(checks: &ChecksRow) -> bool {
    [checks.untampered, checks.unrevoked, checks.unexpired].contains(&Check::Fail)
}

#[knackmesh_macros::boxed]
impl Console<'_> {
    /// A badge's checks as of now, and what it awards if that could be read. Nothing is cached.
    pub(super) async fn verify_award(&self, text: &str) -> Result<(ChecksRow, Option<Award>), Error> {
        let form = import::form(text).map_err(|e| unverified(e.to_string()))?;
        let (home, trust) = (self.client.home()?, self.client.trust().verifier_list().await?);
        let fetcher =
            Fetcher::new(&FetchConfig::from(&home.config()?.fetch), None).map_err(|e| not_fetched(&e))?;
        let fetcher = fetcher.with_ledgers(home.ledgers()?);
        let (asker, verifier) = (Asker::new(&fetcher, &|_| {}), Verifier::new(now(), &trust));
        let opened = Opened { form, text: text.to_owned(), baked: None };
        match (Award::verify(&opened, &verifier, &asker).await, &opened.form) {
            (Ok(mut award), form) => {
                if let Form::Credential(credential) = form {
                    award.recipients.extend(identity::contact_points(credential));
                    // The credential's own name may contain its holder's.
                    let title = credential
                        .statements()
                        .get("credentialSubject")
                        .and_then(|one| one["achievement"]["name"].as_str());
                    award.checks.credential = title.map_or_else(|| credential.title(), shown);
                }
                award.recipients.retain(|one| one.kind == RecipientKind::Email);
                Ok((award.checks.clone(), Some(award)))
            }
            // A revoked badge is no longer served with its definition.
            (Err(_), form @ (Form::Assertion(_) | Form::SignedAssertion(_) | Form::HostedAt(_))) => {
                let mut badge = Badge::open(form, text, &asker).await?;
                badge.gather(0, &asker).await;
                Ok((badge.row(text, &badge.verify(&verifier)), None))
            }
            (Err(_), _) => Err(unverified("the file is not a single badge")),
        }
    }

    /// `None` for a licence check without a single badge.
    pub async fn examine_if_badge(&self, file: &LicenceFile) -> Result<Option<BadgeCheck>, Error> {
        if !file.has_badge() {
            return Ok(None);
        }
        match self.examine_badge(file).await {
            // A bundle, or a credential without an achievement.
            Err(error) if error.code == Code::BADGE_UNVERIFIED => Ok(None),
            examined => examined.map(Some),
        }
    }

    /// Verifies the badge of a licence check, and compares it with the request.
    pub async fn examine_badge(&self, file: &LicenceFile) -> Result<BadgeCheck, Error> {
        let mut text = String::from_utf8_lossy(&file.check.document).into_owned();
        // Only the assertion itself lets a later check tell a revocation from an outage.
        if let Ok(Form::HostedAt(url)) = import::form(&text) {
            text = self.client.wallet().download(&url.replacen("http://", "https://", 1)).await?.text()?;
        }
        let (mut checks, award) = self.verify_award(&text).await?;
        checks.verified &= award.is_some() && checks.trusted_issuer != Check::Fail;
        let address = file.requester.as_ref().and_then(|one| one.address.as_deref());
        let is_hers = award.as_ref().zip(address).is_some_and(|(award, address)| {
            award.subject.as_ref().is_none_or(|did| did.as_str() == file.holder)
                && identity::compare(&award.recipients, address) == Ok(Recipience::Matches)
        });
        // Anybody can make a certificate with any subject, so only a trust anchor identifies a seal.
        let is_sealed = checks.issuer.starts_with(knackmesh_protocol::credential::CERTIFIED_ISSUER_PREFIX);
        let is_accepted =
            self.client.call(ListBadgeIssuers {}).await?.iter().any(|one| one.covers(&checks.issuer));
        let (title, asked) = (&checks.credential, &file.check.licence);
        let obstacles = [
            (Obstacle::Unverified, !checks.verified),
            (Obstacle::Issuer, !is_sealed && !is_accepted),
            (Obstacle::Seal, is_sealed && !checks.recognised),
            (Obstacle::Address, !is_hers),
            (
                Obstacle::Title,
                licence::credential_id(title).as_ref() != Some(asked) || origin::is_origin(asked),
            ),
            (Obstacle::Statutory, names_statutory(title, asked)),
        ];
        let plain = award.iter().flat_map(|award| &award.recipients).filter(|one| !one.hashed);
        let addresses = plain.map(|one| shown(&one.identity)).collect();
        let original = award.map(|award| award.original);
        Ok(BadgeCheck {
            addresses,
            issuer: BadgeIssuer {
                id: checks.issuer.clone(),
                name: original.as_ref().map(|one| shown(one.issuer())).unwrap_or_default(),
            },
            until: original.and_then(|one| Some(LocalTime::new(one.valid_until()?, one.until_offset()))),
            obstacles: obstacles.into_iter().filter(|(_, holds)| *holds).map(|(one, _)| one).collect(),
            source: (checks.unrevoked != Check::NotApplicable).then_some(text),
            checks,
        })
    }

    /// Accepts the issuer of a request's badge, and confirms the request if it waited only for that.
    pub async fn accept_issuer_of(&self, number: u64) -> Result<BadgeIssuer, Error> {
        let file = self.licence(number).await?;
        let badge = self.examine_badge(&file).await?;
        if !badge.checks.verified || badge.obstacles.contains(&Obstacle::Seal) {
            return Err(unverified("this badge does not establish who issued it"));
        }
        badge.can_accept_issuer().then_some(()).ok_or(Objection::Settled)?;
        // First, or the queue's duty could confirm it a second time.
        if badge.obstacles == [Obstacle::Issuer] {
            self.issue_confirmation(number, &file, (Method::Badge, Some(&badge)), None, Language::English)
                .await?;
        }
        self.client.trust().set_badge_issuer(&badge.issuer, true, self.by).await.map(|()| badge.issuer)
    }

    /// Confirms the waiting badges that need no person.
    pub(crate) async fn badges_pass(self, pass: &mut Pass<'_>, examined: &mut Examined) -> Result<(), Error> {
        if !HubSettings::path(self.client.home()?).exists() {
            return Ok(());
        }
        let cases = self.client.call(ListLicenceCases {}).await?.into_iter();
        let mut open: BTreeMap<u64, String> =
            cases.filter_map(|(number, _, by)| Some((number, by?.address?))).collect();
        let issuers = self.client.call(ListBadgeIssuers {}).await?;
        let has_same_issuers = std::mem::replace(&mut examined.issuers, issuers) == examined.issuers;
        examined.cases.retain(|number, (address, due)| {
            has_same_issuers && open.get(number) == Some(&*address) && Instant::now() < *due
        });
        open.retain(|number, _| !examined.cases.contains_key(number));
        let attempt = |(number, address): (u64, String)| async move {
            let pause = self.confirm_if_clear(number).await.unwrap_or_else(|error| {
                debug!(%error, number, "a badge is examined again later");
                RETRY
            });
            (number, (address, Instant::now() + pause))
        };
        let attempts: Vec<_> =
            stream::iter(open).map(attempt).buffer_unordered(FETCHES_AT_ONCE_MAX).collect().await;
        examined.cases.extend(attempts);
        pass.again_by(examined.cases.values().map(|(_, due)| *due).min());
        Ok(())
    }

    /// Whether the sender's confirmation of this badge is revoked or suspended, which only a person may set aside.
    async fn was_withdrawn(&self, file: &LicenceFile) -> Result<bool, Error> {
        let address = file.requester.as_ref().and_then(|her| her.address.as_deref()).unwrap_or_default();
        Ok(self.confirmations_of(address).await?.iter().any(|row| {
            let title = origin::parts(&row.achievement).map_or(row.achievement.as_str(), |(title, _)| title);
            (row.state == crate::issuer::PickupState::Revoked
                || row.standing == Some(crate::api::Standing::Suspended))
                && row.valid_until.is_none_or(|end| now() < end.instant)
                && licence::credential_id(title).as_ref() == Some(&file.check.licence)
        }))
    }

    /// Returns when to look again, should the case still be open.
    async fn confirm_if_clear(&self, number: u64) -> Result<Duration, Error> {
        let file = self.licence(number).await?;
        if !file.has_badge() {
            return Ok(REVIEW);
        }
        let badge = self.examine_badge(&file).await?;
        if badge.obstacles.is_empty() && !self.was_withdrawn(&file).await? {
            // She may have withdrawn it while the issuer was asked.
            let file = self.licence(number).await?;
            self.issue_confirmation(number, &file, (Method::Badge, Some(&badge)), None, Language::English)
                .await?;
        }
        Ok(if badge.checks.verified || is_void(&badge.checks) { REVIEW } else { RETRY })
    }
}
