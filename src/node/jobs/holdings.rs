//! What a holder can, for the holder alone: every claim, published or not, as well backed as it is.

use knackmesh_protocol::{
    growth::Holding,
    skill::{Level, Rating, Tier},
};

use crate::{api::Error, open_home::OpenHome};

#[knackmesh_macros::operations]
impl OpenHome {
    /// Every claim, published or not, and the credentials that back none, each with the reason.
    ///
    /// Every claim of the home. A skill may stand there twice: at the level that an issuer proved, and at a higher one that is
    /// the holder's word.
    #[operation(name = ListHoldings, role = Anyone)]
    pub(crate) async fn holdings(&mut self) -> Result<(Vec<Holding>, Vec<String>), Error> {
        let (mut own, badges) = (self.claimed()?, self.held_badges().await?);
        own.extend(badges.iter().map(|badge| (badge.claim.clone(), Level::MIN.into())));
        let (mut found, mut left_out) = (Vec::new(), self.unproven(&badges)?);
        for digest in self.digests().await? {
            let tier = match &digest.tier {
                Ok(tier) => *tier,
                Err(unusable) => {
                    left_out.push(unusable.reasons.clone());
                    continue;
                }
            };
            for (skill, level) in &digest.skills {
                // Where the issuer states no level, the holder may.
                let rating = level.map(Rating::Stated).or(own.get(skill).copied());
                let holding = Holding::new(skill.clone(), rating.unwrap_or_default(), tier);
                found.push(Holding { level: rating.map_or(Level::MIN, Rating::counted), ..holding });
            }
            found.extend(digest.name.clone().map(|skill| Holding::new(skill, Level::MIN, tier)));
        }
        found.extend(own.into_iter().map(|(skill, rating)| Holding::new(skill, rating, Tier::Claimed)));
        found.sort();
        found.dedup();
        Ok((found, left_out))
    }
}
