//! Issuing a badge again to a DID: another issuer's that is bound to an e-mail address, or this home's own to a holder's new DID.

use knackmesh_node::node::random_id;
use knackmesh_protocol::{
    credential::{
        Check, Credential, Format, Known, Verifier,
        identity::{self, Recipience},
        import::{Form, Opened},
    },
    key::{Algorithm, Did},
};
use serde_json::{Value, json};

use super::{Issuer, SkipReason, awards::register::Register};
use crate::{
    api::{Error, Exit, IssuedRow, Registered, SignOrder, Standing, issuer::SignDocument},
    clock::{LocalTime, now, zone},
    home::Home,
    node::{id_of, signer},
    trust::own,
    verify::{Asker, Award},
};

/// To whom a badge is issued again, and how.
pub struct Reissue {
    /// The holder's DID.
    pub to: Did,
    /// The holder's address, to be compared with the one that the badge was awarded to.
    pub email: Option<String>,
    /// Add a status list entry, so that it can be revoked.
    pub status: bool,
    /// Issue it although the badge that was issued for it before is revoked.
    pub award_revoked: bool,
}

/// A badge that was checked, and is ready to be signed.
pub struct ReissuePlan {
    order: SignOrder,
    /// The achievement's name.
    pub name: String,
    /// Who awarded the original.
    pub original_issuer: String,
    /// The id of this home's own badge that it replaces.
    pub replaced: Option<String>,
    /// Whether that badge has a status, and will be revoked.
    pub revokes: bool,
    /// What could not be checked.
    pub warnings: Vec<&'static str>,
}

#[knackmesh_macros::boxed]
impl Issuer<'_> {
    /// Verifies the original and drafts the new badge. Signs nothing.
    pub async fn check_reissue(
        &self,
        opened: &Opened,
        reissue: &Reissue,
        asker: &Asker<'_>,
    ) -> Result<ReissuePlan, Error> {
        let home = self.client.home()?;
        let (trust, now) = (self.client.trust().verifier_list().await?, now());
        let known = match &opened.form {
            Form::Credential(credential) => self.client.trust().own_knowledge(credential).await?,
            _ => Known::new(),
        };
        // Servers may take long to answer.
        self.client.release().await;
        let award = Award::verify(opened, &Verifier::new(now, &trust).knowing(&known), asker).await?;
        if let (Form::Credential(credential), Some(_)) = (&opened.form, &award.subject)
            && own::has_signed(home, credential)?
        {
            return self.check_renewal(credential, &award, reissue).await;
        }
        let warnings: Vec<&'static str> = reissue.check(&award)?.into_iter().collect();
        let register = Register::read(*self).await?;
        let own = match &opened.form {
            Form::Credential(credential) if own::has_signed(home, credential)? => {
                register.get(&id_of(credential))
            }
            _ => None,
        };
        let by_address = || Registered { email: reissue.email.clone(), ..Registered::default() };
        let registered = own.map_or_else(by_address, |row| row.registered.clone());
        if let Some(earlier) = register.latest(Some(&reissue.to), &registered, award.original.name()) {
            self.check_standing(earlier, reissue).await?;
        }
        let mut document = award.original.document(&reissue.to, &random_id()?, now);
        document.insert("validFrom".into(), json!(zone().local(now).to_rfc3339_seconds()));
        document.insert("issuer".into(), issuer(home)?);
        let order = SignOrder {
            document,
            format: Format::Jcs,
            algorithm: None,
            status: reissue.status || own.is_some_and(|row| row.standing != Standing::NoStatus),
            status_url: None,
            registered,
        };
        Ok(ReissuePlan { warnings, ..ReissuePlan::new(order, &award) })
    }

    /// Signs the new badge. The old one is revoked only after `deliver` has taken the text.
    pub async fn reissue(
        &self,
        plan: &ReissuePlan,
        deliver: impl FnOnce(&str) -> Result<(), Error>,
    ) -> Result<(), Error> {
        deliver(&self.client.call(SignDocument(plan.order.clone())).await?)?;
        if let (Some(id), true) = (&plan.replaced, plan.revokes) {
            self.revoke(id, Some("issued anew to another DID of its holder")).await?;
        }
        Ok(())
    }

    /// Drafts a badge of this home for another DID of its holder.
    async fn check_renewal(
        &self,
        credential: &Credential,
        award: &Award,
        reissue: &Reissue,
    ) -> Result<ReissuePlan, Error> {
        let refuse = |message: &str, hint: &str| Err(Error::new(Exit::Refused, message, hint));
        if award.checks.untampered != Check::Pass {
            return refuse("the badge was modified after you signed it", "name the file that you issued");
        }
        let (id, home) = (id_of(credential), self.client.home()?);
        let register = Register::read(*self).await?;
        let Some(row) = register.get(&id) else {
            return refuse("this home's register lacks the badge", "issue a new one with `knack issue`");
        };
        self.check_standing(row, reissue).await?;
        let mut document = award.original.document(&reissue.to, &random_id()?, now());
        // It is the same award, and not evidence for another.
        document.shift_remove("evidence");
        document
            .extend(credential.statements().get("evidence").map(|own| ("evidence".to_owned(), own.clone())));
        document.insert("issuer".into(), issuer(home)?);
        if let Some(from) = LocalTime::beginning_of(credential) {
            document.insert("validFrom".into(), json!(from.to_rfc3339_seconds()));
        }
        let had_status = row.standing != Standing::NoStatus;
        let order = SignOrder {
            document,
            format: Format::Jcs,
            algorithm: None,
            status: reissue.status || had_status,
            status_url: None,
            registered: row.registered.clone(),
        };
        Ok(ReissuePlan { replaced: Some(id), revokes: had_status, ..ReissuePlan::new(order, award) })
    }

    /// Refuses to undo the revocation or suspension of an earlier badge.
    async fn check_standing(&self, earlier: &IssuedRow, reissue: &Reissue) -> Result<(), Error> {
        match SkipReason::of(earlier, reissue.award_revoked).map(SkipReason::explain) {
            Some((why, advice)) => Err(Error::new(Exit::Refused, format!("{why}: {}", earlier.id), advice)),
            None if earlier.standing == Standing::NoStatus => Ok(()),
            None => self.require_current_status().await,
        }
    }
}

impl ReissuePlan {
    fn new(order: SignOrder, award: &Award) -> Self {
        ReissuePlan {
            order,
            name: award.original.name().to_owned(),
            original_issuer: award.original.issuer().to_owned(),
            replaced: None,
            revokes: false,
            warnings: Vec::new(),
        }
    }
}

impl Reissue {
    /// To this DID, without an address to compare or a new status.
    pub fn new(to: Did) -> Self {
        Reissue { to, email: None, status: false, award_revoked: false }
    }

    /// Whether the badge is one to vouch for; what remains unknown.
    fn check(&self, award: &Award) -> Result<Option<&'static str>, Error> {
        let refuse = |exit, message: &str, hint: &str| Err(Error::new(exit, message, hint));
        if let Some(subject) = &award.subject {
            let message = format!("the badge is already bound to {subject}, who can prove holding it");
            return refuse(Exit::Refused, &message, "its holder can use it as it is");
        }
        if !award.checks.verified {
            let mut reasons: Vec<&str> = Vec::new();
            for row in &award.checks.reasons {
                let counts = !["trusted_issuer", "trusted_holder"].contains(&row.check.as_str());
                // Two checks can fail for one reason.
                if counts && !reasons.contains(&row.reason.as_str()) {
                    reasons.push(&row.reason);
                }
            }
            let message = format!("the badge is not verified, so it is not reissued: {}", reasons.join("; "));
            return refuse(
                Exit::NotVerified,
                &message,
                "ask its issuer; `knack verify BADGE` shows every check",
            );
        }
        let Some(email) = &self.email else {
            return Ok(Some("the badge's recipient was not checked: you vouch for that too"));
        };
        match identity::compare(&award.recipients, email) {
            Ok(Recipience::Matches) => Ok(None),
            Ok(Recipience::Unstated) => {
                Ok(Some("the badge does not say to whom it was awarded: you vouch for that too"))
            }
            Ok(Recipience::Differs) => refuse(
                Exit::Refused,
                "the badge was awarded to another address",
                "ask its holder for the address",
            ),
            Err(e) => refuse(
                Exit::Refused,
                &e.to_string(),
                "omit --email if you have confirmed the badge's owner in another way",
            ),
        }
    }
}

/// This home as the issuer, with the name that it has in its settings.
fn issuer(home: &Home) -> Result<Value, Error> {
    let (root, settings) = (home.keys()?.root, home.config()?.issuer);
    let signer = signer(&root, &settings, None, Algorithm::EdDsa)?;
    let mut issuer = json!({"id": signer.controller(), "type": ["Profile"]});
    if let Some(name) = settings.name {
        issuer["name"] = json!(name);
    }
    Ok(issuer)
}
