//! Confirming members' licences: the association's workspace issues an ordinary certificate that says what was checked.

use knackmesh_protocol::{
    hub::{
        cases::{LicenceCheck, Outcome},
        moderation::{Measure, Objection},
        sealed::Body,
    },
    id::Id,
    limits::{MESSAGE_BYTES_MAX, REASON_BYTES_MAX},
    skill::SkillId,
    text::shown,
    time::Timestamp,
    vocabulary::licence,
    wire,
};

use super::{
    BadgeCheck, CaseKind, Console, Decided, Obstacle,
    badges::{is_void, recipient_name, unverified},
};
use crate::{
    Client,
    api::{
        Code, Error, Exit,
        carried::Cbor,
        hub::{
            ListBadgeIssuers, ListConfirmations, SetConfirmation,
            confirmations::{Confirmation, Requester, origin, unchecked},
        },
        issuer::pickup::{PickupFilter, PickupRow, PickupState},
    },
    clock::{now, zone},
    files::picture,
    inconsistent,
    issuer::Certificate,
    language::{Language, Translate},
    partial::Partial,
    trust::{Verify, VerifyReport},
    wallet::File,
};

/// The words of a name that are looked up among earlier confirmations.
const NAME_WORDS_MAX: usize = 4;

/// The words of a name, whatever their order and case, without initials.
fn words(name: &str) -> std::collections::BTreeSet<String> {
    words_and_initials(name).into_iter().filter(|word| word.len() > 1).collect()
}

fn words_and_initials(name: &str) -> std::collections::BTreeSet<String> {
    shown(name)
        .split(|c: char| !c.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .map(str::to_lowercase)
        .collect()
}

/// What the association has looked at.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Method {
    Members,
    Register,
    Photo,
    Badge,
    /// A badge that verifies, and names the sender's confirmed e-mail address. The hub finds this out itself.
    Address,
    Person,
}

impl Method {
    pub const ALL: [(Method, &str); 5] = [
        (Method::Register, "register"),
        (Method::Photo, "photo"),
        (Method::Badge, "badge"),
        (Method::Person, "person"),
        (Method::Members, "members"),
    ];

    pub fn named(name: &str) -> Option<Method> {
        Self::ALL.iter().find(|(_, known)| *known == name).map(|(method, _)| *method)
    }

    /// Whether it shows that the sender is the person whom the licence names. If not, the confirmation is [`unchecked`].
    pub const fn checks_holder(self) -> bool {
        match self {
            Method::Members | Method::Register | Method::Address | Method::Person => true,
            Method::Photo | Method::Badge => false,
        }
    }

    pub fn sentence(self, language: Language) -> String {
        if self == Method::Address {
            return language.say("badge-by-address");
        }
        let name = Self::ALL.iter().find(|(method, _)| *method == self).map_or("", |(_, name)| name);
        language.say(&format!("licence-method-{name}"))
    }

    /// A confirmation of `licence`, without what this method does not establish.
    fn limit(self, mut certificate: Certificate, licence: &SkillId) -> Certificate {
        if !self.checks_holder() {
            certificate.achievement = unchecked::title(licence);
            certificate.skills = vec![format!("credential:{}", certificate.achievement)];
        }
        certificate
    }
}

/// An opened licence check.
#[derive(Debug)]
pub struct LicenceFile {
    pub check: LicenceCheck,
    /// The licence's name.
    pub label: String,
    /// The DID that asked.
    pub holder: String,
    /// `None` once she has left the hub.
    pub requester: Option<Requester>,
}

impl LicenceFile {
    pub fn has_photo(&self) -> bool {
        picture::is_picture(&self.check.document)
    }

    pub fn has_badge(&self) -> bool {
        !self.check.document.is_empty() && !self.has_photo()
    }

    /// The name of the person in its badge.
    pub fn recipient(&self) -> Option<String> {
        recipient_name(std::str::from_utf8(&self.check.document).ok()?)
    }

    /// Whether its badge has another name than the sender typed.
    pub fn name_differs(&self) -> bool {
        self.recipient().is_some_and(|name| words(&name) != words(&self.check.name))
    }

    /// The photo, encoded anew: the sender's program is not trusted to have done that.
    pub fn photo(&self) -> Result<Vec<u8>, Error> {
        picture::photo(&self.check.document).map_err(crate::association::unreadable_picture)
    }
}

pub(super) fn label_of(licence: &SkillId) -> String {
    let known = licence::get(licence).map(|known| known.label.clone());
    shown(&known.or_else(|| licence::credential_name(licence)).unwrap_or_else(|| licence.to_string()))
}

#[knackmesh_macros::boxed]
impl Console<'_> {
    /// The association's workspace.
    pub(super) async fn office(&self) -> Result<Client, Error> {
        let hosting = self.client.hosting();
        let id = hosting.association().await?.ok_or_else(|| {
            Error::new(Exit::Usage, "this hub has no workspace of its own", "create it: `knack hub console`")
                .with_code(Code::ASSOCIATION_NONE)
        })?;
        Client::open(hosting.home_of(&id)?.dir())
    }

    /// Opens the sealed check of a case.
    pub async fn licence(&self, number: u64) -> Result<LicenceFile, Error> {
        let case = self.case(number).await?;
        let Cbor(sealed) = case.sealed.ok_or(Objection::Unknown)?;
        let (current, former) = self.office().await?.home()?.key_generations()?;
        let message = former.iter().chain([&current]).find_map(|keys| sealed.open(&keys.node).ok());
        let opened = message.and_then(|message| match message.body {
            Body::Request(bytes) => {
                Some((wire::decode::<LicenceCheck>(&bytes, MESSAGE_BYTES_MAX).ok()?, message.from))
            }
            _ => None,
        });
        let (check, holder) = opened
            .filter(|(check, _)| check.is_legal() && licence::is_exact(&check.licence))
            .ok_or_else(|| {
                Error::new(
                    Exit::Refused,
                    "this request cannot be read",
                    "decline it, so that the member sends it again",
                )
                .with_code(Code::LICENCE_CHECK_INVALID)
            })?;
        Ok(LicenceFile {
            label: label_of(&check.licence),
            holder: holder.did().to_string(),
            check,
            requester: case.requester,
        })
    }

    /// The verdict on another issuer's badge, by the hub's trust list.
    pub async fn verify_badge(&self, file: &LicenceFile) -> Result<VerifyReport, Error> {
        self.client
            .trust()
            .verify(vec![File::new("badge", file.check.document.clone())], Verify::default())
            .await
    }

    /// What the association has issued under a request's name or licence number. The flag says that the number is the same.
    pub async fn confirmed_before(&self, file: &LicenceFile) -> Result<Vec<(PickupRow, bool)>, Error> {
        let (office, mut found) = (self.office().await?, Vec::new());
        if let number @ Some(_) = self.number_digest(&file.check.number)? {
            for one in self.client.call(ListConfirmations { number }).await? {
                let row = office.issuer().pickup_row(one.pickup).await.or_log("an earlier confirmation");
                found.extend(row.filter(|row| row.batch == one.batch).map(|row| (row, true)));
            }
        }
        let name = words(&file.check.name);
        for word in name.iter().take(NAME_WORDS_MAX) {
            let filter = PickupFilter { text: Some(word.clone()), ..PickupFilter::default() };
            for row in office.issuer().all_pickups(&filter).await? {
                let other = words(&row.name);
                let shared = name.intersection(&other).count();
                let is_same = other == name || shared >= name.len().min(other.len()).max(2);
                if is_same && found.iter().all(|(known, _)| known.number != row.number) {
                    found.push((row, false));
                }
            }
        }
        office.release().await;
        Ok(found)
    }

    /// Whether the association has the sender's confirmed address under the name that she gave. Only then does an entry in a
    /// public register say anything about her.
    pub async fn knows_sender(&self, file: &LicenceFile) -> Result<bool, Error> {
        let address = file.requester.as_ref().and_then(|her| her.address.as_deref()).unwrap_or_default();
        let name = words_and_initials(&file.check.name);
        // A name that is an address came from a badge, and nobody has checked it.
        let is_hers = |row: &PickupRow| {
            row.state != PickupState::Revoked
                && !row.name.contains('@')
                && words_and_initials(&row.name) == name
        };
        Ok(!name.is_empty() && self.confirmations_of(address).await?.iter().any(is_hers))
    }

    /// Of its digits without leading zeros, since people write a number with and without its prefix.
    fn number_digest(&self, number: &str) -> Result<Option<Id>, Error> {
        let has_digits = number.contains(|c: char| c.is_ascii_digit());
        let plain = number
            .to_lowercase()
            .replace(|c: char| if has_digits { !c.is_ascii_digit() } else { !c.is_alphanumeric() }, "");
        let key = blake3::derive_key("knackmesh/1 licence number", &self.client.home()?.keys()?.root.seed());
        Ok((!plain.is_empty())
            .then(|| Id(blake3::keyed_hash(&key, plain.trim_start_matches('0').as_bytes()).into())))
    }

    /// What a confirmation says, without its recipient.
    pub fn confirmation(
        &self,
        licence: &SkillId,
        method: Method,
        until: Timestamp,
        language: Language,
    ) -> Result<Certificate, Error> {
        let (hub, label, at) = (self.settings()?.name, label_of(licence), now());
        (licence::is_exact(licence) && at < until).then_some(()).ok_or(Objection::Illegal)?;
        let values = [
            ("hub", hub.as_str().into()),
            ("day", language.day(at).into()),
            ("method", method.sentence(language).into()),
        ];
        let certificate = Certificate {
            achievement: language
                .with("licence-title", [("licence", label.into()), ("hub", hub.as_str().into())]),
            description: Some(language.with("licence-statement", values)),
            criteria: Some(method.sentence(language)),
            skills: vec![licence.to_string()],
            awarded: Some(zone().local(at)),
            valid_until: Some(zone().ending(until)),
            status: true,
            ..Certificate::default()
        };
        Ok(method.limit(certificate, licence))
    }

    /// Issues the confirmation, and deletes the document. The member's node collects it by itself.
    pub async fn confirm_licence(
        &self,
        number: u64,
        method: Method,
        until: Timestamp,
        language: Language,
    ) -> Result<Decided, Error> {
        let file = self.licence(number).await?;
        if method == Method::Register && !self.knows_sender(&file).await? {
            let message = "anybody can copy a name and a number from a register, and no member list has the sender under that name";
            let error =
                Error::new(Exit::Refused, message, "compare the licence with the sender's identity document");
            return Err(error.with_code(Code::LICENCE_SENDER_UNKNOWN));
        }
        let badge = match method {
            // One that cannot be examined may be revoked.
            Method::Badge => self.examine_if_badge(&file).await?,
            Method::Person => self.examine_if_badge(&file).await.or_log("a badge").flatten(),
            _ => None,
        };
        if method == Method::Badge && badge.as_ref().is_some_and(|badge| is_void(&badge.checks)) {
            return Err(unverified("the badge is revoked, expired or forged"));
        }
        let badge = badge.as_ref().filter(|badge| badge.checks.verified);
        self.issue_confirmation(number, &file, (method, badge), Some(until), language).await
    }

    /// It ends at `until` or with the verified badge, whichever is first.
    pub(super) async fn issue_confirmation(
        &self,
        number: u64,
        file: &LicenceFile,
        (method, badge): (Method, Option<&BadgeCheck>),
        until: Option<Timestamp>,
        language: Language,
    ) -> Result<Decided, Error> {
        let LicenceFile { check, label, requester, .. } = file;
        let is_hers = badge.is_some_and(|badge| !badge.obstacles.contains(&Obstacle::Address));
        let method = if method == Method::Badge && is_hers { Method::Address } else { method };
        let recipient = file.recipient();
        let name = recipient.clone().unwrap_or_else(|| shown(&check.name));
        let (mut certificate, mut label) = (Certificate::new(name, "", ""), label.clone());
        if let Some(badge) = badge {
            if licence::is_named_credential(&check.licence) && !badge.obstacles.contains(&Obstacle::Title) {
                label.clone_from(&badge.checks.credential);
            }
            let address = requester.as_ref().and_then(|one| one.address.as_deref());
            // A badge does not back the name that she typed.
            if let Some(address) =
                address.filter(|_| method != Method::Person && (is_hers || recipient.is_none()))
            {
                (certificate.name, certificate.email) = (address.to_lowercase(), address.to_lowercase());
            }
            let criteria = method.sentence(language);
            let accepted = badge.issuer.as_accepted(&self.client.call(ListBadgeIssuers {}).await?);
            let issuer = accepted.as_ref().unwrap_or(&badge.issuer);
            let values = [
                ("issuer", format!("{} ({})", issuer.name, issuer.id).into()),
                ("hub", self.settings()?.name.into()),
                ("day", language.day(now()).into()),
                ("method", criteria.as_str().into()),
            ];
            certificate.description = Some(language.with("badge-statement", values));
            certificate.achievement = origin::title(&label, &issuer.name).unwrap_or_else(|| label.clone());
            let ends = until.map(|until| zone().ending(until)).into_iter().chain(badge.until);
            certificate.valid_until = ends.min_by_key(|end| end.instant);
            (certificate.criteria, certificate.skills, certificate.status) =
                (Some(criteria), vec![check.licence.to_string()], true);
            certificate = method.limit(certificate, &check.licence);
        } else {
            let class =
                self.confirmation(&check.licence, method, until.ok_or_else(inconsistent)?, language)?;
            certificate = Certificate { name: certificate.name, ..class };
        }
        let mut kept_label = file.label.clone();
        if !method.checks_holder() {
            (label, kept_label) = (certificate.achievement.clone(), certificate.achievement.clone());
        }
        // A class of its own, so that a namesake never gets this one's code.
        certificate.batch = Some(format!("#{number} {}", check.at.unix_ms()));
        certificate.code_valid_for_ms = Some(knackmesh_protocol::limits::PICKUP_CODE_TTL_MAX_MS);
        let office = self.office().await?;
        let pickup = office.issuer().create_pickup(certificate).await?;
        office.release().await;
        let issuer = badge.map(|badge| badge.issuer.id.clone());
        let (digest, badge) =
            (self.number_digest(&check.number)?, badge.and_then(|badge| badge.source.clone()));
        let kept = requester.as_ref().map(|her| Confirmation {
            number: digest,
            badge,
            issuer,
            ..Confirmation::new(&pickup.row, her.view, kept_label)
        });
        self.client.call(SetConfirmation { pickup: pickup.row.number, kept }).await?;
        let code = pickup.code.ok_or_else(inconsistent)?;
        self.decide(Measure::Close(Outcome::LicenceConfirmed, Some(code)), "", &label, Some(number)).await
    }

    /// What the association has issued to an e-mail address.
    pub async fn confirmations_of(&self, address: &str) -> Result<Vec<PickupRow>, Error> {
        if !address.contains('@') || self.client.hosting().association().await?.is_none() {
            return Ok(Vec::new());
        }
        let (office, address) = (self.office().await?, address.trim().to_lowercase());
        let filter = PickupFilter { text: Some(address.clone()), ..PickupFilter::default() };
        let rows = office.issuer().all_pickups(&filter).await?;
        office.release().await;
        Ok(rows.into_iter().filter(|row| row.email == address).collect())
    }

    pub async fn decline_licence(&self, number: u64, reason: &str) -> Result<Decided, Error> {
        let is_licence =
            self.case(number).await?.row.kind == CaseKind::Licence && reason.len() <= REASON_BYTES_MAX;
        is_licence.then_some(()).ok_or(Objection::Unknown)?;
        let label =
            self.licence(number).await.or_log("a licence check").map(|file| file.label).unwrap_or_default();
        self.decide(Measure::Close(Outcome::LicenceDeclined, None), reason, &label, Some(number)).await
    }
}
