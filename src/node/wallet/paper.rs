//! Certificates on paper. Each is a claim of the profile, with an issuer and an expiry that stay in the home.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    limits::{CLAIMS_MAX, SHOWN_TEXT_BYTES_MAX},
    skill::{Level, Rating, SkillId},
    text::shown,
    time::Day,
    vocabulary::licence,
};

use crate::{
    api::{
        Code, Error, Exit, ProfileOrder,
        wallet::paper::{PaperCertificate, PaperRow},
    },
    open_home::OpenHome,
    store::{
        StoreError,
        records::{self, Key},
    },
};

const SETTING: Key<BTreeMap<SkillId, PaperCertificate>> = records::PAPER_CERTIFICATES.of();

#[knackmesh_macros::operations]
impl OpenHome {
    fn kept_papers(&self) -> Result<BTreeMap<SkillId, PaperCertificate>, StoreError> {
        Ok(self.store.get(SETTING)?.unwrap_or_default())
    }

    pub(crate) fn papers(&self) -> Result<Vec<PaperRow>, StoreError> {
        let today = crate::clock::today();
        let row = |(claim, certificate): (SkillId, PaperCertificate)| {
            let last_day = certificate.expires.as_ref().and_then(|day| day.parse::<Day>().ok());
            PaperRow { expired: last_day.is_some_and(|day| day < today), certificate, claim }
        };
        Ok(self.kept_papers()?.into_iter().map(row).collect())
    }

    /// Adds certificates to the profile, each in place of one of its title, and lists all.
    #[operation]
    pub(crate) fn declare_papers(&self, certificates: Vec<PaperCertificate>) -> Result<Vec<PaperRow>, Error> {
        let declared = certificates.into_iter().map(checked).collect::<Result<BTreeMap<_, _>, _>>()?;
        if !declared.is_empty() {
            let claim = declared.keys().map(|id| (id.to_string(), Level::MIN.into())).collect();
            let mut papers = self.kept_papers()?;
            papers.extend(declared);
            if papers.len() > CLAIMS_MAX {
                let message = format!("a profile holds at most {CLAIMS_MAX} certificates on paper");
                let error = Error::new(Exit::Usage, message, "remove one: `knack profile --drop TITLE`");
                return Err(error.with_code(Code::PROFILE_FULL));
            }
            self.store.put(SETTING, &papers)?;
            self.profile(&ProfileOrder { claim, ..ProfileOrder::default() })?;
        }
        Ok(self.papers()?)
    }

    /// Deletes the certificate behind a claim, if there is one.
    pub(crate) fn forget_paper(&self, claim: &SkillId) -> Result<(), StoreError> {
        let mut papers = self.kept_papers()?;
        papers.remove(claim).map_or(Ok(()), |_| self.store.put(SETTING, &papers))
    }

    /// Takes the claims of expired certificates out of `claims`, and says so of each.
    pub(crate) fn remove_expired(
        &self,
        claims: &mut BTreeMap<SkillId, Rating>,
    ) -> Result<Vec<String>, StoreError> {
        let expired =
            self.papers()?.into_iter().filter(|row| row.expired && claims.remove(&row.claim).is_some());
        let line = |PaperRow { certificate: PaperCertificate { title, expires, .. }, .. }| {
            format!("{title}: the certificate expired on {}; import the new one", expires.unwrap_or_default())
        };
        Ok(expired.map(line).collect())
    }
}

fn checked(certificate: PaperCertificate) -> Result<(SkillId, PaperCertificate), Error> {
    let invalid = |message: String| {
        let hint = "type it: `knack profile --certificate TITLE --issuer NAME --expires YYYY-MM-DD`";
        Error::new(Exit::Usage, message, hint)
    };
    let PaperCertificate { title, issuer, expires } = certificate;
    if issuer.iter().chain([&title]).any(|text| text.len() > SHOWN_TEXT_BYTES_MAX) {
        return Err(invalid(format!("a title or an issuer has at most {SHOWN_TEXT_BYTES_MAX} bytes")));
    }
    if let Some(day) = expires.as_ref().filter(|day| day.parse::<Day>().is_err()) {
        return Err(invalid(format!("the expiry `{}` is not a day of the form YYYY-MM-DD", shown(day))));
    }
    let (title, issuer) = (shown(&title), issuer.as_deref().map(shown).filter(|name| !name.is_empty()));
    let claim =
        licence::credential_id(&title).ok_or_else(|| invalid("the certificate has no title".to_owned()))?;
    Ok((claim, PaperCertificate { title, issuer, expires }))
}
