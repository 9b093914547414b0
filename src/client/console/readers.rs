//! Who reads members' profiles: which organisations hire, whose employers read, and their limits.

use knackmesh_protocol::{
    hub::{
        directory::Hires,
        moderation::{Limit, LimitReached, Measure, Objection, PartnerReading},
    },
    key::Did,
    limits::READING_FACTOR_MAX,
};

use super::Console;
pub use crate::api::hub::readers::{HubReaders, ReadingOrganisation, ReadingPartner};
use crate::{
    api::{
        Code, Error, Exit,
        hub::{ListHubReaders, ListLimitsReached, NoteLimitTold, SetPartnerReading, SetReadingFactor},
    },
    hub_settings::HubSettings,
    language::Language,
};

fn invalid(message: String, hint: &str) -> Error {
    Error::new(Exit::Usage, message, hint).with_code(Code::MODERATION_INVALID)
}

fn check_factor(factor: Option<u32>) -> Result<(), Error> {
    match factor {
        Some(factor) if !(1..=READING_FACTOR_MAX).contains(&factor) => Err(invalid(
            format!("limits cannot be multiplied by {factor}"),
            &format!("give 1 to {READING_FACTOR_MAX}"),
        )),
        _ => Ok(()),
    }
}

#[knackmesh_macros::boxed]
impl Console<'_> {
    pub async fn readers(&self) -> Result<HubReaders, Error> {
        self.client.call(ListHubReaders {}).await
    }

    /// Says for whom organisations hire. An answer that stands already changes nothing.
    pub async fn set_hires(&self, answers: Vec<(Did, Hires)>) -> Result<(), Error> {
        match self.decide(Measure::Hires(answers), "", "", None).await {
            Err(error) if error.code != Code::MODERATION_SETTLED => Err(error),
            _ => Ok(()),
        }
    }

    /// Leaves all that the operator was asked about as they are.
    pub async fn keep_hires(&self) -> Result<(), Error> {
        let open = self.readers().await?.organisations.into_iter().filter(|one| one.is_unanswered);
        self.set_hires(open.map(|one| (one.did, one.hires)).collect()).await
    }

    /// Changes whether an organisation hires, or by how much its limits are multiplied. It is named by its name or DID.
    pub async fn change_reader(
        &self,
        which: &str,
        hires: Option<Hires>,
        factor: Option<u32>,
    ) -> Result<(), Error> {
        check_factor(factor)?;
        let mut named = self.readers().await?.organisations;
        named.retain(|one| one.did.as_str() == which || one.name.eq_ignore_ascii_case(which));
        let known = named.pop().filter(|_| named.is_empty());
        let did = match &known {
            Some(one) => one.did.clone(),
            None => self.did_of(which).await?,
        };
        if let Some(hires) = hires {
            self.set_hires(vec![(did.clone(), hires)]).await?;
        }
        let Some(factor) = factor.filter(|factor| known.as_ref().is_none_or(|one| one.factor != *factor))
        else {
            return Ok(());
        };
        let name = known.map_or_else(|| did.to_string(), |one| one.name);
        match self.client.call(SetReadingFactor { did, factor }).await {
            Err(error) if error.code == Code::MODERATION_UNKNOWN => {
                Err(invalid(format!("{name} reads no profiles here"), "confirm it, and say that it hires"))
            }
            Err(error) => Err(error),
            Ok(()) => self.record("set_limits", &format!("{name} ×{factor}")).await,
        }
    }

    /// Changes whether the employers that a partner has confirmed read, or by how much their common limit is multiplied.
    pub async fn change_partner_reading(
        &self,
        which: &str,
        reads: Option<bool>,
        factor: Option<u32>,
    ) -> Result<(), Error> {
        check_factor(factor)?;
        let hub = self.known_hub(which).await?.ok_or(Objection::Unknown)?;
        let (partner, id) = (hub.key().ok_or(Objection::Unknown)?, hub.address.node.to_string());
        let before = self
            .readers()
            .await?
            .partners
            .into_iter()
            .find(|one| one.peer_id == id)
            .ok_or(Objection::Unknown)?;
        let reading =
            PartnerReading { reads: reads.unwrap_or(before.reads), factor: factor.unwrap_or(before.factor) };
        self.client.call(SetPartnerReading { partner, reading }).await?;
        if reading.reads != before.reads {
            self.record(if reading.reads { "allow_reading" } else { "stop_reading" }, &before.name).await?;
        }
        if reading.factor != before.factor {
            self.record("set_limits", &format!("{} ×{}", before.name, reading.factor)).await?;
        }
        Ok(())
    }

    /// Tells the operator of employers that have reached a limit.
    pub(crate) async fn limits_pass(self) -> Result<(), Error> {
        if !HubSettings::path(self.client.home()?).exists() {
            return Ok(());
        }
        for told in self.client.call(ListLimitsReached {}).await?.into_iter().filter(|one| !one.is_told) {
            let (subject, mut text) = limit_mail(&told);
            text += &match self.settings()?.workspaces_url() {
                Some(origin) => {
                    format!("\nYou can raise the limit in the console:\n{origin}/console/readers\n")
                }
                None => "\n`knack hub readers` on the server shows and raises the limits.\n".to_owned(),
            };
            self.client.hub().mail_operator(subject, text).await?;
            self.client.call(NoteLimitTold { told }).await?;
        }
        Ok(())
    }
}

fn limit_mail(LimitReached { name, confirmed_by, limit, until, .. }: &LimitReached) -> (String, String) {
    let what = match limit {
        Limit::ProfilesOfDay => "new profiles in a day",
        Limit::Profiles | Limit::Partner => "new profiles in 30 days",
        Limit::Searches => "searches in a day",
        Limit::Messages => "first messages in a day",
    };
    let subject = match limit {
        Limit::Partner => format!("The employers of {confirmed_by} have reached a limit"),
        _ => format!("{name} has reached a limit"),
    };
    let text = format!(
        "{subject} at your hub: {what}. It ends on {}. Profiles that were received already stay available.\n\n\
         The limits keep anybody from copying all of your members' profiles. Raise one only if you know why it was reached.\n",
        Language::English.day(*until)
    );
    (subject, text)
}
