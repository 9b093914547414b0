//! What a holder can, for the holder alone: every claim, published or not, as well backed as it is.

use knackmesh_protocol::{
    growth::Holding,
    skill::{Level, Tier},
};

use crate::{
    api::Reply,
    service::{Answer, OpenHome},
};

impl OpenHome {
    /// Every claim of the home. A skill may stand there twice: at the level that an issuer proved, and at a higher one that is
    /// the holder's word.
    pub(crate) async fn holdings(&mut self) -> Answer {
        let own = self.claimed()?;
        let credentials: Vec<_> = self.own()?.into_iter().map(|(_, credential)| credential).collect();
        self.recall(&credentials).await?;
        let (mut found, mut left_out) = (Vec::new(), self.unproven()?);
        for credential in credentials {
            let name = credential.title();
            let verified = match credential.verified(&self.verifier()) {
                Ok(verified) => verified,
                Err(checks) => {
                    let reasons = checks.reasons.values().map(|r| r.text.as_str()).collect::<Vec<_>>();
                    left_out.push(format!("{name}: not verified: {}", reasons.join("; ")));
                    continue;
                }
            };
            for achieved in verified.credential().skills() {
                let skill = achieved.known_by(&self.vocabulary);
                // Where the issuer states no level, the holder may.
                let level = achieved.level.or(own.get(&skill).copied()).unwrap_or(Level::MIN);
                found.push(Holding { skill, level, tier: verified.tier() });
            }
            let name = verified.credential().name_claim();
            found.extend(name.map(|skill| Holding { skill, level: Level::MIN, tier: verified.tier() }));
        }
        found.extend(own.into_iter().map(|(skill, level)| Holding { skill, level, tier: Tier::Claimed }));
        found.sort();
        found.dedup();
        Ok(Reply::Holdings { holdings: found, left_out })
    }
}
