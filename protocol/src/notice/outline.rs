//! The fields by which kept notices are searched, read in place.
//!
//! Decoding a notice copies and validates every URI in it. That is too slow for all notices of a node at once, and needless
//! for bytes that were verified before they were kept.

use crate::{
    former,
    id::Id,
    limits::CLOCK_SKEW_MAX_MS,
    money::{Pay, Per},
    place::Hours,
    skill::{Level, Tier},
    terms::{Region, WorkMode},
    time::Timestamp,
    wire::Cursor,
};

/// A part of a kept notice, borrowed from its bytes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outline<'b> {
    /// The organisation's DID.
    pub by: &'b str,
    /// When it was signed.
    pub issued: Timestamp,
    /// When it ends.
    pub expires: Timestamp,
    /// Whether it is a role, and not an offer.
    pub is_role: bool,
    /// What it is called.
    pub title: &'b str,
    /// As in its [details](crate::posting::Details).
    pub organisation: Option<String>,
    /// Likewise.
    pub town_id: Option<u32>,
    /// Likewise.
    pub posted: Option<Timestamp>,
    /// Likewise.
    pub hours: Option<Hours>,
    /// Likewise.
    pub text: Option<Id>,
    /// What a role pays.
    pub pay: Option<Pay>,
    /// The region of its terms.
    pub region: Option<Region>,
    /// Whether its terms allow remote work.
    pub is_remote: bool,
    page: &'b str,
    /// The skills of all that a role must have.
    skills: Vec<&'b str>,
    /// For each need, where its skills end, its level and its tier.
    needs: Vec<(usize, Level, Tier)>,
}

impl<'b> Outline<'b> {
    /// The signed bytes in an encoded [`NoticeItem`](super::NoticeItem), whose hash is its id. `None` for a tombstone and for
    /// damaged bytes.
    pub fn body(item: &[u8]) -> Option<&[u8]> {
        let mut body = None;
        Cursor::new(item).fields(|kind, cursor| {
            (kind == b"notice").then_some(())?;
            cursor.fields(|name, cursor| match name {
                b"body" => cursor.bytes().map(|bytes| body = Some(bytes)),
                _ => cursor.skip(),
            })
        })?;
        body
    }

    /// Reads the signed bytes of a notice that this node has verified. `None` if they are damaged.
    pub fn read(body: &'b [u8]) -> Option<Self> {
        let (mut outline, mut has_details) = (Outline::default(), false);
        Cursor::new(body).fields(|name, cursor| {
            match name {
                b"by" => outline.by = cursor.text()?,
                b"issued" => outline.issued = Timestamp::from_unix_ms(cursor.number()?),
                b"expires" => outline.expires = Timestamp::from_unix_ms(cursor.number()?),
                b"content" => cursor.fields(|kind, cursor| {
                    outline.is_role = kind == b"role";
                    outline.read_content(cursor)
                })?,
                b"details" => {
                    has_details = true;
                    outline.read_details(cursor)?;
                }
                _ => cursor.skip()?,
            }
            Some(())
        })?;
        Some(if has_details { outline } else { outline.lifted() })
    }

    /// What a role must have: of each need the URIs, the level and the tier.
    pub fn must(&self) -> impl Iterator<Item = (&[&'b str], Level, Tier)> {
        let mut start = 0;
        self.needs.iter().map(move |&(end, level, tier)| {
            (&self.skills[std::mem::replace(&mut start, end)..end], level, tier)
        })
    }

    /// As [`NoticeItem::is_current`](super::NoticeItem::is_current).
    pub fn is_current(&self, now: Timestamp) -> bool {
        self.issued <= now.plus_ms(CLOCK_SKEW_MAX_MS) && now < self.expires
    }

    /// The outline of a notice of format 1, which has no field for its details.
    fn lifted(mut self) -> Self {
        if former::notice::is_stand_in(self.skills.iter().copied()) {
            self.needs.clear();
        }
        let details = former::notice::split(self.page).1;
        Outline {
            organisation: details.organisation,
            town_id: details.town_id,
            posted: details.posted,
            hours: details.hours,
            text: details.text,
            ..self
        }
    }

    fn read_details(&mut self, cursor: &mut Cursor<'b>) -> Option<()> {
        cursor.fields(|name, cursor| {
            match name {
                b"organisation" => self.organisation = Some(cursor.text()?.to_owned()),
                b"town" => self.town_id = u32::try_from(cursor.number()?).ok(),
                b"hours" => self.hours = cursor.text()?.parse().ok(),
                b"text" => self.text = cursor.bytes()?.try_into().ok().map(Id),
                b"posted" => self.posted = Some(Timestamp::from_unix_ms(cursor.number()?)),
                _ => cursor.skip()?,
            }
            Some(())
        })
    }

    fn read_content(&mut self, cursor: &mut Cursor<'b>) -> Option<()> {
        cursor.fields(|name, cursor| {
            match name {
                b"title" => self.title = cursor.text()?,
                b"apply" | b"register" => self.page = cursor.text()?,
                b"must" => cursor.elements(|cursor| self.read_need(cursor))?,
                b"terms" => self.read_terms(cursor)?,
                b"pay" => self.read_pay(cursor)?,
                _ => cursor.skip()?,
            }
            Some(())
        })
    }

    fn read_need(&mut self, cursor: &mut Cursor<'b>) -> Option<()> {
        let (mut level, mut tier) = (None, None);
        cursor.fields(|name, cursor| {
            match name {
                b"any_of" => cursor.elements(|cursor| cursor.text().map(|uri| self.skills.push(uri)))?,
                b"level" => level = Level::try_from(u8::try_from(cursor.number()?).ok()?).ok(),
                b"tier" => tier = cursor.text()?.parse().ok(),
                _ => cursor.skip()?,
            }
            Some(())
        })?;
        self.needs.push((self.skills.len(), level?, tier?));
        Some(())
    }

    fn read_pay(&mut self, cursor: &mut Cursor<'b>) -> Option<()> {
        let (mut currency, mut from, mut to, mut per) = (None, 0, 0, None);
        cursor.fields(|name, cursor| {
            match name {
                b"currency" => currency = cursor.text()?.parse().ok(),
                b"from" => from = cursor.number()?,
                b"to" => to = cursor.number()?,
                b"per" => per = Per::named(cursor.text()?),
                _ => cursor.skip()?,
            }
            Some(())
        })?;
        self.pay = Some(Pay { currency: currency?, from, to, per: per? });
        Some(())
    }

    fn read_terms(&mut self, cursor: &mut Cursor<'b>) -> Option<()> {
        cursor.fields(|name, cursor| match name {
            b"region" => Region::literal(cursor.text()?).ok().map(|region| self.region = Some(region)),
            b"modes" => cursor.elements(|cursor| {
                cursor.text().map(|mode| self.is_remote |= mode == WorkMode::Remote.name())
            }),
            _ => cursor.skip(),
        })
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use serde_json::json;

    use super::*;
    use crate::{
        key::SecretKey,
        notice::{Announced, Notice, NoticeItem, Posting},
        posting::Details,
        signed::Signed,
        summary::Tombstone,
    };

    const NOW: Timestamp = Timestamp::from_unix_ms(1_800_000_000_000);

    proptest! {
        #![proptest_config(ProptestConfig { cases: 64, rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn an_outline_says_what_the_decoded_notice_says_and_survives_damage(
            title in "[a-zü ]{1,90}",
            needs in prop::collection::vec((1..4_usize, 1..=5_u8, prop::sample::select(Tier::ALL.to_vec())), 1..6),
            region in prop::option::of("[A-Z]{2}(-[A-Z]{2})?"),
            modes in prop::sample::subsequence(WorkMode::ALL.to_vec(), 0..=3),
            is_role: bool,
            (organisation, town_id) in (prop::option::of("[a-zü]{1,20}"), any::<Option<u32>>()),
            damage in prop::collection::vec(any::<(prop::sample::Index, u8)>(), 32),
        ) {
            let need = |(at, (skills, level, tier)): (usize, &(usize, u8, Tier))| {
                let any_of: Vec<String> = (0..*skills).map(|n| format!("urn:skill:{at}:{n}")).collect();
                json!({ "any_of": any_of, "level": level, "tier": tier })
            };
            let needs: Vec<_> = needs.iter().enumerate().map(need).collect();
            let (terms, page) = (json!({ "region": region, "modes": modes, "languages": ["de"] }), "https://a.example/1");
            let content = if is_role {
                let pay = json!({ "currency": "EUR", "from": 1, "to": 5_000_000_000_u64, "per": "year" });
                json!({ "role": { "title": title, "must": needs, "nice": needs[..1], "terms": terms, "pay": pay, "apply": page } })
            } else {
                let (gains, cost) = (json!([{ "skill": "urn:a", "level": 3 }]), json!({ "amount": 0, "currency": "EUR" }));
                json!({ "offer": { "title": title, "gains": gains, "needs": needs[..1], "cost": cost, "days": 5, "terms": terms, "register": page } })
            };
            let key = SecretKey::from_seed([1; 32]);
            let details = Details { organisation, town_id, hours: Some(Hours::PartTime), posted: Some(NOW), text: Some(Id::of(b"advert")), quotations: vec![0..0, 3..9], ..Details::default() };
            let posting = Posting { content: serde_json::from_value(content).unwrap(), details: details.clone() };
            let signed = Notice::sign(posting, &key, &key, 1, 1000, NOW).unwrap();
            let (notice, item) = (signed.body(), NoticeItem::Notice(signed.clone()).encode());

            let body = Outline::body(&item).unwrap();
            let outline = Outline::read(body).unwrap();
            prop_assert_eq!(Id::of(body), signed.id());
            prop_assert_eq!((outline.by, outline.issued, outline.expires), (notice.by().as_str(), NOW, notice.expires()));
            prop_assert_eq!((outline.is_role, outline.title), (is_role, title.as_str()));
            let (terms, must) = match notice.content() {
                Announced::Role(role) => (role.terms(), role.must()),
                Announced::Offer(offer) => (offer.terms(), &[][..]),
            };
            prop_assert_eq!((&outline.organisation, outline.town_id, outline.posted), (&details.organisation, town_id, Some(NOW)));
            prop_assert_eq!((&outline.region, outline.is_remote), (&terms.region, modes.contains(&WorkMode::Remote)));
            let pay = if let Announced::Role(role) = notice.content() { role.pay() } else { None };
            prop_assert_eq!((outline.hours, outline.text, outline.pay.as_ref()), (details.hours, details.text, pay));
            let read: Vec<_> = outline.must().map(|(skills, level, tier)| (skills.to_vec(), level, tier)).collect();
            let decoded = must.iter().map(|need| {
                (need.any_of().iter().map(|skill| skill.as_str()).collect::<Vec<_>>(), need.level(), need.tier())
            });
            prop_assert_eq!(read, decoded.collect::<Vec<_>>());

            for (at, byte) in damage {
                let (at, mut damaged) = (at.index(body.len()), body.to_vec());
                prop_assert_eq!(Outline::read(&body[..at]), None);
                damaged[at] = byte;
                prop_assert!(Outline::read(&damaged).is_none_or(|outline| outline.must().count() < body.len()));
            }
        }
    }

    #[test]
    fn a_tombstone_has_no_outline() {
        let key = SecretKey::from_seed([1; 32]);
        let tombstone = Signed::sign(Tombstone::up_to(key.public(), 1, NOW.plus_ms(1000), NOW), &key);
        assert_eq!(Outline::body(&NoticeItem::Tombstone(tombstone).encode()), None);
    }
}
