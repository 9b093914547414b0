//! Sample people: each states an ESCO occupation or none, some of its skills, and a town.

use std::sync::LazyLock;

use knackmesh_protocol::{
    consent::Present,
    former::Format2,
    id::{Id, NodeId},
    key::SecretKey,
    limits::LEASE_DEFAULT_MS,
    place::{self, Area},
    signed::Signed,
    skill::{SkillId, Tier},
    summary::{Backing, Month, Reach, Summary, Terms},
    vocabulary::Occupation,
};
use rand_chacha::ChaCha20Rng;
use rand_core::{Rng, SeedableRng};

use super::{
    network::{NOW, VOCABULARY},
    recoded,
};
use crate::drafts::{ClaimDraft, ContentDraft, SummaryDraft};

/// Most work in the trade that the tests search, so that its shards are well filled and overlap.
pub static PEOPLE: LazyLock<Vec<Signed<Summary>>> = LazyLock::new(|| {
    let mut rng = ChaCha20Rng::from_seed([1; 32]);
    let all = VOCABULARY.occupations();
    let near: Vec<&Occupation> = all.iter().filter(|one| one.label.ends_with("electrician")).collect();
    let one = |number| {
        let occupation = if number % 4 == 0 {
            &all[below(&mut rng, all.len())]
        } else {
            near[below(&mut rng, near.len())]
        };
        let typical = skills_of(occupation);
        let mut claims: Vec<(SkillId, u8, Tier)> = Vec::new();
        for _ in 0..6 + below(&mut rng, 7) {
            let skill = &typical[below(&mut rng, typical.len())];
            let tier = [Tier::Claimed, Tier::Peer, Tier::Issuer][below(&mut rng, 3)];
            if claims.iter().all(|(claimed, ..)| claimed != skill) {
                claims.push((skill.clone(), 1 + below(&mut rng, 5) as u8, tier));
            }
        }
        claims.extend((number % 3 > 0).then(|| (occupation.id.clone(), 3, Tier::Claimed)));
        let town = place::find(["Bremen", "Hamburg", "Leipzig"][below(&mut rng, 3)]).found().unwrap();
        resident(number, claims, Present::Ask, Some(town.area()))
    };
    (0..400).map(one).collect()
});

pub fn skills_of(occupation: &Occupation) -> Vec<SkillId> {
    VOCABULARY
        .essential(occupation)
        .chain(VOCABULARY.optional(occupation))
        .map(|skill| skill.id.clone())
        .collect()
}

fn below(rng: &mut ChaCha20Rng, bound: usize) -> usize {
    rng.next_u32() as usize % bound
}

/// A summary that states these claims. No credential is behind them.
pub fn person(number: u32, claims: Vec<(SkillId, u8, Tier)>, present: Present) -> Signed<Summary> {
    resident(number, claims, present, None)
}

fn resident(
    number: u32,
    claims: Vec<(SkillId, u8, Tier)>,
    present: Present,
    area: Option<Area>,
) -> Signed<Summary> {
    let view = SecretKey::from_seed(Id::of(&number.to_be_bytes()).0);
    let claim = |(skill, level, tier): (SkillId, u8, Tier)| {
        let backing = (tier > Tier::Claimed).then(|| Backing {
            issuer: SecretKey::from_seed([9; 32]).did(),
            awarded: Month::of(NOW),
            commitment: Id::of(skill.as_str().as_bytes()),
        });
        ClaimDraft { skill, level: level.try_into().unwrap(), tier, backing }
    };
    let claims = claims.into_iter().map(claim).collect();
    let draft = SummaryDraft {
        format: Format2,
        view: view.public(),
        sequence: 1,
        issued: NOW,
        expires: NOW.plus_ms(LEASE_DEFAULT_MS),
        content: ContentDraft {
            claims,
            headline: "A sample person".to_owned(),
            terms: Terms::default(),
            area,
        },
        reach: Reach::Direct(NodeId::of(&view.public())),
        present,
        consent: Id([0; 32]),
    };
    Signed::sign(recoded(&draft), &view)
}
