//! The details of a posting for which a [`Notice`](crate::notice::Notice) has no field.
//!
//! These travel in the fragment of the signed `apply` or `register` URL.
//!
//! Specification: `spec/notice.md`, "Details".

use std::ops::Range;

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};

use crate::{
    id::{Id, NodeId},
    inquiry::{OrText, Purpose, Undertaking},
    key::{Did, SecretKey, Signature},
    limits::{PAY_WORDING_BYTES_MAX, ROLE_NEEDS_MAX, WORDING_BYTES_MAX},
    percent,
    place::{Hours, Town},
    terms::Availability,
    time::Timestamp,
};

/// The page of a posting whose organisation has no website.
pub const NO_PAGE: &str = "https://knack.invalid/";
/// The only need of an outside job in which no requirement was recognised, since a role must have one.
pub const NO_REQUIREMENT: &str = "urn:knackmesh:posting:see-the-advert";

/// What a hub signs before the DID of an employer whose jobs it lists.
const ENDORSEMENT: &[u8] = b"knackmesh/1 outside employer\0";
const MARK: &str = "knack=1";
/// The digits of a quotation: base64url.
const DIGITS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
const DAY_MS: u64 = 24 * 3600 * 1000;

/// What a posting says besides its role or offer. Each part is only the word of whoever signed it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Details {
    /// The name of the employer or school.
    pub organisation: Option<String>,
    /// Where the work or the course is.
    pub town: Option<Town>,
    /// Full or part time.
    pub hours: Option<Hours>,
    /// When it was first posted, to the second. Renewals and edits keep it.
    pub posted: Option<Timestamp>,
    /// The last day (UTC) on which it is open.
    pub closes: Option<Availability>,
    /// The node that takes applications and serves the text.
    pub node: Option<NodeId>,
    /// Where people reach the organisation, also about their data.
    pub contact: Option<String>,
    /// For how many days an application is kept.
    pub retention_days: Option<u32>,
    /// The [digest](crate::advert::digest) of the advert's text.
    pub text: Option<Id>,
    /// The hub that stands in for `node` while that is offline or takes no connections.
    pub hub_node: Option<NodeId>,
    /// Whether `node` takes [enrolments](crate::enrolment) in this course.
    pub takes_enrolments: bool,
    /// The pay as the advert words it, where the role's range cannot state it: `from £40,000 a year`.
    pub pay_wording: Option<String>,
    /// For the role's needs in order, required ones first: the bytes of the advert's text that name each. Empty where none do.
    pub quotations: Vec<Range<usize>>,
    /// Whether people apply on the posting's page.
    pub applies_outside: bool,
    /// The domain from which a hub has the job.
    pub source: Option<String>,
    /// The signature by which `hub_node` says that it lists this employer's jobs itself. It confirms no name.
    pub endorsement: Option<[u8; 64]>,
}

/// The details by which lists of postings are filtered and ordered. Reading them does not load the gazetteer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Headline {
    /// As in [`Details`].
    pub organisation: Option<String>,
    /// A GeoNames id, which [`Town::by_id`] may not know.
    pub town: Option<u32>,
    /// As in [`Details`].
    pub posted: Option<Timestamp>,
}

impl Headline {
    /// Reads them from a posting's URL.
    pub fn of(url: &str) -> Headline {
        let mut headline = Headline::default();
        let fields = fragment(url).map_or("", |(_, fields)| fields);
        for field in fields.split('&') {
            match field.split_at_checked(2) {
                Some(("o=", value)) => headline.organisation = decode(value),
                Some(("t=", value)) => headline.town = value.parse().ok(),
                Some(("p=", value)) => {
                    let seconds = value.parse::<u32>().ok();
                    headline.posted =
                        seconds.map(|seconds| Timestamp::from_unix_ms(1000 * u64::from(seconds)));
                }
                _ => {}
            }
        }
        headline
    }
}

impl Details {
    /// Splits a URL into the page and its details. Unknown names and illegal values are ignored.
    pub fn split(url: &str) -> (&str, Details) {
        let Some((page, fields)) = fragment(url) else { return (url, Details::default()) };
        let Headline { organisation, town, posted } = Headline::of(url);
        let mut details =
            Details { organisation, town: town.and_then(Town::by_id), posted, ..Details::default() };
        for (name, value) in fields.split('&').filter_map(|field| field.split_once('=')) {
            match name {
                "h" => details.hours = value.parse().ok(),
                "u" => details.closes = value.parse().ok(),
                "n" => details.node = value.parse().ok(),
                "c" => details.contact = decode(value),
                "r" => details.retention_days = value.parse().ok(),
                "a" => details.text = value.parse().ok(),
                "b" => details.hub_node = value.parse().ok(),
                "e" => details.takes_enrolments = value == "1",
                "x" => details.applies_outside = value == "1",
                "f" => details.source = decode(value),
                "g" => {
                    details.endorsement =
                        URL_SAFE_NO_PAD.decode(value).ok().and_then(|bytes| bytes.try_into().ok())
                }
                "s" => {
                    details.pay_wording = decode(value)
                        .filter(|words| words.len() <= PAY_WORDING_BYTES_MAX)
                        .map(|words| crate::text::shown(&words))
                }
                "q" => {
                    details.quotations = value
                        .as_bytes()
                        .chunks(4)
                        .take(2 * ROLE_NEEDS_MAX)
                        .map(|digits| quotation(digits).unwrap_or_default())
                        .collect()
                }
                _ => {}
            }
        }
        (page, details)
    }

    /// The page of a URL, without its details.
    pub fn page(url: &str) -> &str {
        fragment(url).map_or(url, |(page, _)| page)
    }

    /// `page` with these details, in place of any that it has.
    pub fn join(&self, page: &str) -> String {
        let page = Details::page(page);
        let fields = [
            ("o", self.organisation.as_deref().map(encode)),
            ("t", self.town.map(|town| town.id().to_string())),
            ("h", self.hours.map(|hours| hours.to_string())),
            ("p", self.posted.map(|at| (at.unix_ms() / 1000).to_string())),
            ("u", self.closes.map(|day| day.to_string())),
            ("n", self.node.as_ref().map(ToString::to_string)),
            ("c", self.contact.as_deref().map(encode)),
            ("r", self.retention_days.map(|days| days.to_string())),
            ("a", self.text.map(|digest| digest.to_string())),
            ("b", self.hub_node.as_ref().map(ToString::to_string)),
            ("e", self.takes_enrolments.then(|| "1".to_owned())),
            ("x", self.applies_outside.then(|| "1".to_owned())),
            ("f", self.source.as_deref().map(encode)),
            ("g", self.endorsement.map(|bytes| URL_SAFE_NO_PAD.encode(bytes))),
            ("s", self.pay_wording.as_deref().map(encode)),
            (
                "q",
                (!self.quotations.is_empty())
                    .then(|| self.quotations.iter().flat_map(quotation_digits).collect()),
            ),
        ];
        let mut url = format!("{page}{}{MARK}", if page.contains('#') { ';' } else { '#' });
        for (name, value) in fields {
            if let Some(value) = value {
                url.extend(["&", name, "=", &value]);
            }
        }
        url
    }

    /// The posting's `page`, if Apply leads there.
    pub fn outside_link<'p>(&self, page: Option<&'p str>) -> Option<&'p str> {
        page.filter(|_| self.applies_outside && self.application_terms().is_none())
    }

    /// Names the hub whose node key is `hub`, with its endorsement of the DID that signs the posting.
    pub fn endorse(&mut self, by: &Did, hub: &SecretKey) {
        self.hub_node = Some(NodeId::of(&hub.public()));
        self.endorsement = Some(hub.sign(&[ENDORSEMENT, by.as_str().as_bytes()].concat()).0);
    }

    /// Whether `hub_node` has endorsed the DID that signs the posting.
    pub fn is_endorsed(&self, by: &Did) -> bool {
        let signed = self.hub_node.as_ref().and_then(NodeId::key).zip(self.endorsement.map(Signature));
        signed.is_some_and(|(hub, signature)| {
            hub.verify(&[ENDORSEMENT, by.as_str().as_bytes()].concat(), &signature).is_ok()
        })
    }

    /// The end of the closing day.
    pub fn end(&self) -> Option<Timestamp> {
        self.closes.map(end_of)
    }

    /// The node that takes applications and the terms on which it does, if both are stated and legal.
    pub fn application_terms(&self) -> Option<(NodeId, Undertaking)> {
        let (contact, retention_days) = (self.contact.clone()?, self.retention_days?);
        let (contact, host) = crate::former::inquiry::host_in(&contact);
        let terms =
            Undertaking { purpose: OrText::Value(Purpose::Application), retention_days, contact, host };
        terms.check().ok()?;
        Some((self.node.clone()?, terms))
    }
}

/// The first instant after a day (UTC).
pub fn end_of(day: Availability) -> Timestamp {
    Timestamp::from_unix_ms((u64::from(day.days()) + 1) * DAY_MS)
}

/// The page and the fields after the mark.
fn fragment(url: &str) -> Option<(&str, &str)> {
    let at = url.rfind('#')?.max(url.rfind(';').unwrap_or(0));
    let fields = url[at + 1..].strip_prefix(MARK)?;
    (fields.is_empty() || fields.starts_with('&')).then_some((&url[..at], fields))
}

/// Three digits for the start, and one for the length.
fn quotation_digits(at: &Range<usize>) -> [char; 4] {
    [at.start >> 12, at.start >> 6, at.start, at.len()].map(|digit| char::from(DIGITS[digit % 64]))
}

fn quotation(digits: &[u8]) -> Option<Range<usize>> {
    let value = |digit: &u8| DIGITS.iter().position(|known| known == digit);
    let number = digits.iter().try_fold(0, |number, digit| Some(number * 64 + value(digit)?))?;
    let (start, length) = (number / 64, number % 64);
    (digits.len() == 4 && length <= WORDING_BYTES_MAX).then_some(start..start + length)
}

fn encode(text: &str) -> String {
    percent::encode(text, |byte| byte.is_ascii_alphanumeric() || b" -._~@:/,()".contains(&byte))
        .replace(' ', "+")
}

/// `None` unless it is UTF-8 that is not blank and has no control characters.
fn decode(encoded: &str) -> Option<String> {
    let text = percent::decode(&encoded.replace('+', " "));
    text.filter(|text| !text.trim().is_empty() && !text.contains(char::is_control))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn an_endorsement_holds_for_one_employer_and_one_hub() {
        let [hub, employer, other] = [1, 2, 3].map(|seed| SecretKey::from_seed([seed; 32]));
        let mut details = Details::default();
        details.endorse(&employer.did(), &hub);
        assert!(details.is_endorsed(&employer.did()) && !details.is_endorsed(&other.did()));
        details.hub_node = Some(NodeId::of(&other.public()));
        assert!(!details.is_endorsed(&employer.did()));
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn details_come_back_and_leave_the_page_as_it_was(
            name in "[a-zü][a-zü &=#;%+<\"]{0,20}",
            page in "https://a\\.example/[a-z#;&=]{0,8}",
            days in 0..400_u32,
        ) {
            let details = Details {
                pay_wording: Some("from £40,000 + 5%; #1 & more".to_owned()),
                quotations: vec![0..0, 17..32, 32_700..32_760],
                applies_outside: true,
                source: Some(name.clone()),
                endorsement: Some([251; 64]),
                takes_enrolments: true,
                organisation: Some(name.clone()),
                hours: Some(Hours::PartTime),
                posted: Some(Timestamp::from_unix_ms(u64::from(days) * 1000)),
                closes: Availability::try_from(days).ok(),
                node: Some(NodeId::of(&SecretKey::from_seed([1; 32]).public())),
                contact: Some(name),
                retention_days: Some(days),
                text: Some(Id::of(page.as_bytes())),
                hub_node: Some(NodeId::of(&SecretKey::from_seed([2; 32]).public())),
                ..Details::default()
            };
            let url = details.join(&Details::default().join(&page));
            prop_assert!(url.bytes().all(|byte| byte.is_ascii_graphic()));
            prop_assert_eq!(details.application_terms().is_some(), days <= crate::limits::RETENTION_DAYS_MAX);
            prop_assert_eq!(Details::split(&url), (page.as_str(), details));
        }

        #[test]
        fn any_fragment_is_read(fields in "(&[othpuncrabxfg]=[0-9A-F%+é-]{0,12}){0,8}") {
            let url = format!("{NO_PAGE}#{MARK}{fields}");
            let (page, details) = Details::split(&url);
            prop_assert_eq!(page, NO_PAGE);
            prop_assert!(!details.organisation.unwrap_or_default().contains(char::is_control));
        }
    }
}
