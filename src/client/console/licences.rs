//! Confirming members' licences: the association's workspace issues an ordinary certificate that says what was checked.

use knackmesh_protocol::{
    hub::{
        cases::{LicenceCheck, Outcome},
        moderation::{Measure, Objection},
        sealed::{Body, Sealed},
    },
    limits::{MESSAGE_BYTES_MAX, REASON_BYTES_MAX},
    skill::SkillId,
    text::shown,
    time::Timestamp,
    vocabulary::licence,
    wire,
};

use super::{CaseKind, Console, Decided};
use crate::{
    Client,
    api::issuer::pickup::{PickupFilter, PickupRow},
    api::{Code, Error, Exit},
    clock::now,
    files::picture,
    issuer::Certificate,
    language::{Language, Translate},
    mismatch,
    trust::{Verify, VerifyReport},
    wallet::File,
};

/// What the association has looked at.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Method {
    Members,
    Register,
    Photo,
    Badge,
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

    pub fn sentence(self, language: Language) -> String {
        let name = Self::ALL.iter().find(|(method, _)| *method == self).map_or("", |(_, name)| name);
        language.say(&format!("licence-method-{name}"))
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
}

impl LicenceFile {
    pub fn has_photo(&self) -> bool {
        picture::is_picture(&self.check.document)
    }

    pub fn has_badge(&self) -> bool {
        !self.check.document.is_empty() && !self.has_photo()
    }

    /// The photo, encoded anew: the sender's program is not trusted to have done that.
    pub fn photo(&self) -> Result<Vec<u8>, Error> {
        picture::photo(&self.check.document).map_err(crate::association::unreadable_picture)
    }
}

fn label_of(licence: &SkillId) -> String {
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
        let sealed: Sealed = self.case(number).await?.sealed.ok_or(Objection::Unknown)?.decode()?;
        let message = sealed.open(&self.office().await?.home()?.keys()?.node).ok();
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
        Ok(LicenceFile { label: label_of(&check.licence), holder: holder.did().to_string(), check })
    }

    /// The verdict on another issuer's badge, by the hub's trust list.
    pub async fn verify_badge(&self, file: &LicenceFile) -> Result<VerifyReport, Error> {
        self.client
            .trust()
            .verify(vec![File::new("badge", file.check.document.clone())], Verify::default())
            .await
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
        Ok(update!(Certificate {
            achievement: language
                .with("licence-title", [("licence", label.into()), ("hub", hub.as_str().into())]),
            description: Some(language.with("licence-statement", values)),
            criteria: Some(method.sentence(language)),
            skills: vec![licence.to_string()],
            awarded: Some(at),
            valid_until: Some(until),
            status: true,
            ..Certificate::default()
        }))
    }

    /// Issues the confirmation, and deletes the document. The member's node collects it by itself.
    pub async fn confirm_licence(
        &self,
        number: u64,
        method: Method,
        until: Timestamp,
        language: Language,
    ) -> Result<Decided, Error> {
        let LicenceFile { check, label, .. } = self.licence(number).await?;
        // A class of its own, so that a namesake never gets this one's code.
        let certificate = update!(Certificate {
            name: shown(&check.name),
            batch: Some(format!("#{number} {}", check.at.unix_ms())),
            code_valid_for_ms: Some(knackmesh_protocol::limits::PICKUP_CODE_TTL_MAX_MS),
            ..self.confirmation(&check.licence, method, until, language)?
        });
        let office = self.office().await?;
        let code = office.issuer().create_pickup(certificate).await?.code.ok_or_else(mismatch)?;
        office.release().await;
        self.decide(Measure::Close(Outcome::LicenceConfirmed, Some(code)), "", &label, Some(number)).await
    }

    /// What the association has issued to an e-mail address.
    pub async fn confirmations_of(&self, address: &str) -> Result<Vec<PickupRow>, Error> {
        if !address.contains('@') || self.client.hosting().association().await?.is_none() {
            return Ok(Vec::new());
        }
        let (office, address) = (self.office().await?, address.trim().to_lowercase());
        let filter = update!(PickupFilter { text: Some(address.clone()), ..PickupFilter::default() });
        let rows = office.issuer().all_pickups(&filter).await?;
        office.release().await;
        Ok(rows.into_iter().filter(|row| row.email == address).collect())
    }

    pub async fn decline_licence(&self, number: u64, reason: &str) -> Result<Decided, Error> {
        let is_licence =
            self.case(number).await?.row.kind == CaseKind::Licence && reason.len() <= REASON_BYTES_MAX;
        is_licence.then_some(()).ok_or(Objection::Unknown)?;
        let label = self.licence(number).await.map(|file| file.label).unwrap_or_default();
        self.decide(Measure::Close(Outcome::LicenceDeclined, None), reason, &label, Some(number)).await
    }
}
