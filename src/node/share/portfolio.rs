//! Portfolios: a presentation of chosen credentials, with one self-issued credential for the holder's own words.

use knackmesh_protocol::{
    credential::{Credential, Format, Signer, data_integrity::Binding, issuing, presentation},
    key::Algorithm,
    limits::{
        CLAIMS_MAX, NARRATIVE_BYTES_MAX, PORTFOLIO_TTL_MS, PORTFOLIOS_MAX, SHARE_TTL_MAX_MS,
        SHOWN_TEXT_BYTES_MAX,
    },
    share::ControlKey,
    text::shown,
    time::Timestamp,
};
use serde_json::json;

use super::{link_of, not_found};
use crate::{
    api::{
        Code, Error, Exit,
        share::{NARRATIVE_TYPE, OWN_CLAIMS, PORTFOLIO_DOMAIN, Portfolio, PortfolioDraft},
    },
    clock::now,
    home::IssuerSettings,
    issuer::issuance::refusal,
    open_home::{OpenHome, random_id},
    publication::consent::Given,
    store::{Act, Shared, StoreError, shares::ShareRecord},
};

fn invalid(message: impl Into<String>, hint: &str) -> Error {
    Error::new(Exit::Usage, message, hint).with_code(Code::PORTFOLIO_INVALID)
}

/// To whom the consent record says that it is shown.
fn audience(record: &ShareRecord) -> String {
    format!("{} {}", super::READERS, record.id().short())
}

#[knackmesh_macros::operations]
impl OpenHome {
    #[operation]
    pub(crate) async fn create_portfolio(&mut self, draft: PortfolioDraft) -> Result<Portfolio, Error> {
        check(&draft)?;
        self.store.shares().expire(self.trusted_time()?)?;
        if self.store.shares().portfolios(now())?.len() >= PORTFOLIOS_MAX {
            return Err(invalid(format!("this home has {PORTFOLIOS_MAX} portfolios"), "end some of them"));
        }
        let chosen = self.portfolio_credentials(&draft.credentials)?;
        let (held, left_out) = self.presentable(&chosen).await?;
        if !left_out.is_empty() {
            return Err(invalid(
                format!("this cannot be presented: {}", left_out.join(", ")),
                "leave it out",
            ));
        }
        // A reader cannot tell that the home's other DIDs are the holder's, so what they issued goes in as the holder's words.
        let own = self.own_issuers()?;
        let (own, others): (Vec<&Credential>, Vec<&Credential>) =
            held.into_iter().partition(|credential| own.iter().any(|did| did == credential.issuer()));
        let claims: Vec<String> =
            draft.claims.iter().map(|claim| shown(claim)).chain(own.iter().map(|one| one.title())).collect();
        let (holder, at) = (Signer::from(&self.identity.root), now());
        let words = json!({
            "@context": ["https://www.w3.org/ns/credentials/v2"],
            "type": ["VerifiableCredential", NARRATIVE_TYPE],
            "name": "Own words",
            "issuer": holder.controller(),
            "validFrom": at.to_rfc3339_seconds(),
            "credentialSubject": {
                "id": holder.controller(),
                "name": shown(&draft.name),
                "description": draft.narrative.trim(),
                OWN_CLAIMS: claims,
            },
        });
        let words = words.as_object().cloned().unwrap_or_default();
        let words = issuing::sign(words, Format::Jcs, &holder, at).map_err(refusal)?;
        let all: Vec<&Credential> = others.iter().copied().chain([&words]).collect();
        let binding = Binding::presentation(PORTFOLIO_DOMAIN, PORTFOLIO_DOMAIN);
        let text = presentation::sign(&holder, &all, &binding, Format::Jcs, at)
            .map_err(|e| invalid(e.to_string(), "choose fewer credentials"))?;
        let site = self.share_site()?.ok().filter(|_| !draft.is_file_only);
        let until = at.plus_ms(draft.valid_for_ms.unwrap_or(PORTFOLIO_TTL_MS));
        let titles = others.iter().map(|one| one.title()).collect();
        let record = self.add_share((ControlKey::new(random_id()?), text), site, until, Some(titles))?;
        self.note_portfolio(Act::Presented, &record)?;
        self.portfolio(&record)
    }

    #[operation(name = ListPortfolios)]
    pub(crate) fn portfolios(&self) -> Result<Vec<Portfolio>, Error> {
        self.store.shares().portfolios(now())?.iter().map(|record| self.portfolio(record)).collect()
    }

    #[operation(name = GetPortfolio)]
    pub(crate) fn portfolio_text(&self, id: &str) -> Result<String, Error> {
        self.portfolio_record(id)?.text.ok_or_else(|| not_found(id))
    }

    /// Extends a portfolio's link, records the consent, and returns the new end.
    #[operation]
    pub(crate) fn renew_portfolio(&self, id: &str) -> Result<Timestamp, Error> {
        let record =
            Some(self.portfolio_record(id)?).filter(|one| one.text.is_some()).ok_or_else(|| not_found(id))?;
        let until = record.until.max(now().plus_ms(PORTFOLIO_TTL_MS));
        let record = ShareRecord { until, is_due: record.hub.is_some(), ..record };
        self.store.shares().put(&record)?;
        self.note_portfolio(Act::Presented, &record)?;
        Ok(until)
    }

    #[operation]
    pub(crate) fn end_portfolio(&self, id: &str) -> Result<(), Error> {
        let record = self.portfolio_record(id)?;
        if record.text.is_some() {
            self.note_portfolio(Act::Withdrawn, &record)?;
        }
        Ok(self.end_own_share(record)?)
    }

    /// Ends the portfolio whose consent record has this audience, if there is one.
    pub(crate) fn end_portfolio_for(&self, readers: &str) -> Result<(), StoreError> {
        let found =
            self.store.shares().portfolios(now())?.into_iter().find(|record| audience(record) == readers);
        found.map_or(Ok(()), |record| self.end_own_share(record))
    }

    fn portfolio_record(&self, id: &str) -> Result<ShareRecord, Error> {
        let mut all = self.store.shares().portfolios(now())?;
        all.retain(|record| record.id().short().starts_with(id));
        all.pop().filter(|_| all.is_empty() && !id.is_empty()).ok_or_else(|| not_found(id))
    }

    fn portfolio(&self, record: &ShareRecord) -> Result<Portfolio, Error> {
        let credentials = record.portfolio.clone().unwrap_or_default();
        Ok(Portfolio {
            id: record.id().short(),
            matches_profile: !credentials.is_empty() && self.store.published()?.publication.is_some(),
            credentials,
            created: record.created,
            until: record.until,
            link: link_of(record),
        })
    }

    fn note_portfolio(&self, act: Act, record: &ShareRecord) -> Result<(), StoreError> {
        let titles = record.portfolio.iter().flatten().cloned().map(Shared::Title);
        self.note(Given {
            act,
            audience: audience(record),
            purpose: "".into(),
            contact: String::new(),
            host: None,
            items: [Shared::NameAndWords].into_iter().chain(titles).collect(),
            until: Some(record.until).filter(|_| act == Act::Presented && record.site.is_some()),
            recipient: None,
        })
    }

    /// The credentials about the holder that have these ids, each once.
    fn portfolio_credentials(&self, ids: &[String]) -> Result<Vec<Credential>, Error> {
        let (own, mut chosen) = (self.own()?, Vec::new());
        for id in ids {
            let mut found = own.iter().filter(|(_, one)| one.id().to_string().starts_with(id.as_str()));
            let (Some((_, one)), None) = (found.next(), found.next()) else {
                let message =
                    format!("`{}` is not the id of exactly one credential that is bound to you", shown(id));
                return Err(invalid(message, "see `knack credential list`"));
            };
            if !chosen.contains(one) {
                chosen.push(one.clone());
            }
        }
        Ok(chosen)
    }

    fn own_issuers(&self) -> Result<Vec<String>, Error> {
        let (settings, plain) = (self.home.config()?.issuer, IssuerSettings::default());
        let ways = [(&settings, Algorithm::EdDsa), (&plain, Algorithm::EdDsa), (&plain, Algorithm::Es256)];
        ways.into_iter()
            .map(|(settings, key)| Ok(self.signer(settings, None, key)?.controller().to_string()))
            .collect()
    }
}

fn check(draft: &PortfolioDraft) -> Result<(), Error> {
    let is_long = |text: &String| text.len() > SHOWN_TEXT_BYTES_MAX;
    let fault = if shown(&draft.name).is_empty() || is_long(&draft.name) {
        format!("a portfolio needs a name of at most {SHOWN_TEXT_BYTES_MAX} bytes")
    } else if draft.narrative.len() > NARRATIVE_BYTES_MAX {
        format!("the narrative is over {NARRATIVE_BYTES_MAX} bytes")
    } else if draft.claims.len() > CLAIMS_MAX || draft.claims.iter().any(is_long) {
        format!("a portfolio has at most {CLAIMS_MAX} own claims, of {SHOWN_TEXT_BYTES_MAX} bytes each")
    } else if draft.valid_for_ms.is_some_and(|ms| !(1..=SHARE_TTL_MAX_MS).contains(&ms)) {
        "a link works for at most ten years".to_owned()
    } else {
        return Ok(());
    };
    Err(invalid(fault, "correct it"))
}
