//! Discreet publication, exports of personal data, and erasing everything.

mod custodians;
mod document;
mod erasure;
mod export;

use std::collections::BTreeSet;

use knackmesh_protocol::{summary::Content, vocabulary::licence};

pub use self::export::{DataExport, Section};
use super::Client;
pub use crate::api::privacy::{
    Caution, Erase, ErasePlan, EraseReport, Exposure, Fact, Recipient, Step, Unconfirmed, Warning,
};
use crate::api::{
    Code, Error, Exit,
    privacy::ListRecipients,
    publication::{GetExposure, GetPublication, ListHiddenIssuers, SetDiscreet},
};

/// From this many common claims on, two profiles are called alike if those are half of the smaller one.
const COMMON_CLAIMS: usize = 3;

/// Discreet publication, exports of personal data, and erasing everything.
///
/// ```no_run
/// # mod knackmesh { pub use knackmesh_client::{self as client, Client}; pub use knackmesh_node::*; }
/// use knackmesh::client::{privacy::Erase, publication::Publish};
///
/// # async fn example(client: knackmesh::Client) -> Result<(), knackmesh::Error> {
/// client.privacy().set_discreet(true).await?;
/// client.publication().publish(Publish::default()).await?;
/// let report = client.privacy().erase(Erase::default()).await?;
/// println!("erased: {}; unconfirmed: {:?}", report.erased, report.unconfirmed);
/// # Ok(()) }
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Privacy<'a> {
    pub(super) client: &'a Client,
}

#[knackmesh_macros::boxed]
impl Privacy<'_> {
    /// Has later publications and applications leave out what a staff file holds: issuers, months and titles of credentials,
    /// proofs, own job titles and keywords, the introduction, the career stage, the area and the availability date. What is published stays until it is replaced.
    ///
    /// # Errors
    /// When the home cannot be written.
    pub async fn set_discreet(&self, is_on: bool) -> Result<(), Error> {
        self.client.call(SetDiscreet { is_on }).await
    }

    /// Whether that switch is on.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn is_discreet(&self) -> Result<bool, Error> {
        Ok(self.exposure(None).await?.discreet)
    }

    /// What could tell an employer who is behind the profile, with the facts of a previewed content. Nobody is asked.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn exposure(&self, content: Option<&Content>) -> Result<Exposure, Error> {
        let exposure = self.client.call(GetExposure {}).await?;
        let Some(content) = content else { return Ok(exposure) };
        let backings = |content: &Content| -> BTreeSet<_> {
            let all = content.claims().iter().filter_map(|claim| claim.backing());
            all.map(|backing| (backing.issuer.to_string(), backing.awarded.to_string())).collect()
        };
        let own = backings(content);
        let present = [
            (Fact::Issuers, !own.is_empty()),
            (
                Fact::CredentialTitles,
                content.claims().iter().any(|one| licence::is_named_credential(one.skill())),
            ),
            (Fact::Proofs, !content.proofs().is_empty()),
            (
                Fact::OwnWords,
                !content.own_words().is_empty()
                    || !content.word_list().is_empty()
                    || content.particulars().latest_role.is_some(),
            ),
            (Fact::Introduction, !content.introduction().text().is_empty()),
            (Fact::CareerStage, content.introduction().career().is_some()),
            (Fact::Area, content.area().is_some()),
            (Fact::Available, content.terms().available.is_some()),
        ];
        let mut facts: Vec<Fact> = present.into_iter().filter_map(|(fact, is)| is.then_some(fact)).collect();
        if !own.is_empty() {
            let issuers = content.claims().iter().filter_map(|claim| Some(claim.backing()?.issuer.clone()));
            let entries = self.client.call(ListHiddenIssuers { issuers: issuers.collect() }).await?;
            facts.extend(entries.into_iter().map(|domain| Fact::HiddenIssuer { domain }));
        }
        for (profile, state) in
            self.client.profiles().ask_others(async |other| other.call(GetPublication).await).await?
        {
            let Some(other) = state.published else { continue };
            let common = content.claims().iter().filter(|claim| other.claim(claim.skill()).is_some()).count();
            if common >= COMMON_CLAIMS && 2 * common >= content.claims().len().min(other.claims().len()) {
                facts.push(Fact::SharedClaims { profile: profile.clone() });
            }
            if !backings(&other).is_disjoint(&own) {
                facts.push(Fact::SharedCredential { profile });
            }
        }
        facts.sort();
        Ok(Exposure { facts, warnings: Warning::of(content), ..exposure })
    }

    /// What speaks against showing a credential to the employer with this DID.
    ///
    /// # Errors
    /// When a profile cannot be read.
    pub async fn caution(&self, employer: &str) -> Result<Caution, Error> {
        self.caution_as(self.is_discreet().await?, employer).await
    }

    /// The same, where it is known whether the profile is discreet.
    pub(super) async fn caution_as(&self, discreet: bool, employer: &str) -> Result<Caution, Error> {
        let known = self.recipients_of_others().await?.into_iter().filter(|one| one.to == employer);
        let known_from: BTreeSet<String> = known.map(|one| one.profile).collect();
        Ok(Caution { discreet, known_from: known_from.into_iter().collect() })
    }

    /// Who may still hold data that the other profiles gave them.
    #[doc(hidden)]
    pub async fn recipients_of_others(&self) -> Result<Vec<Recipient>, Error> {
        let all =
            self.client.profiles().ask_others(async |other| other.call(ListRecipients {}).await).await?;
        Ok(all.into_iter().flat_map(|(_, recipients)| recipients).collect())
    }

    /// Refuses to show an employer the credentials that were asked for without being told to.
    pub(super) async fn require_choice(&self, employer: &str) -> Result<(), Error> {
        require_no_caution(self.caution(employer).await?)
    }

    /// Whether the owner has to agree before she writes to a recipient at `host`: her profile is discreet, and that is her own hub.
    #[doc(hidden)]
    pub async fn is_exposed_to(&self, host: &str) -> Result<bool, Error> {
        Ok(self.is_discreet().await? && self.client.hub().uses_domain(host).await?)
    }

    /// Refuses where she would have to agree.
    pub(super) async fn require_unexposed(&self, host: Option<&str>) -> Result<(), Error> {
        let Some(host) = host else { return Ok(()) };
        if !self.is_exposed_to(host).await? {
            return Ok(());
        }
        let message = format!(
            "your profile is discreet, and your hub {host} hosts the recipient: its operators could tell who you are"
        );
        let hint = "nothing was sent: to send it anyway, add --yes, or `host_may_know` in a program";
        Err(Error::new(Exit::Usage, message, hint).with_code(Code::HOST_WOULD_KNOW))
    }

    /// What other profiles would lose by [`request_erasure`](super::publication::Publication::request_erasure) with this `from`.
    /// A recipient who knows the owner's DID from both deletes the conversations of both.
    ///
    /// # Errors
    /// When a profile cannot be read.
    pub async fn affected_by_erasure(&self, from: Option<&str>) -> Result<Vec<Recipient>, Error> {
        let mut along = self.recipients_of_others().await?;
        let mut own = if along.is_empty() { Vec::new() } else { self.client.call(ListRecipients {}).await? };
        let is_meant = |one: &Recipient| match from {
            Some(from) => one.to == from || one.entries.iter().any(|number| number.to_string() == from),
            None => !one.asked,
        };
        own.retain(|one| one.reachable && one.knows_did && is_meant(one));
        along.retain(|one| {
            one.reachable && one.knows_did && !one.asked && own.iter().any(|own| own.to == one.to)
        });
        Ok(along)
    }
}

/// Fails if the holder must choose herself which credentials to show.
pub(super) fn require_no_caution(caution: Caution) -> Result<(), Error> {
    let message = match caution {
        Caution { discreet: true, .. } => {
            "your profile is discreet, and a credential shows your DID and its issuer".to_owned()
        }
        Caution { known_from, .. } if known_from.is_empty() => return Ok(()),
        Caution { known_from, .. } => {
            format!(
                "this employer knows your profile {}, and a credential can link the two",
                known_from.join(", ")
            )
        }
    };
    let hint = "nothing was sent: name the skills to prove with --share, or show no credential with --bare";
    Err(Error::new(Exit::Usage, message, hint).with_code(Code::CHOOSE_CREDENTIALS))
}
