//! Notices of format 1. Their details were in the fragment of the page's URL, and placeholders stood for a missing page and for
//! missing requirements.
//!
//! Specification: `spec/stored-forms.md`, "Notices".

use std::ops::Range;

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use serde::{Deserialize, Serialize};

use super::{Format2, inquiry::host_in};
use crate::{
    key::{Did, PublicKey, Signature},
    limits::{PAY_WORDING_BYTES_MAX, ROLE_NEEDS_MAX},
    notice::{Announced, Notice, NoticeDraft, Posting, Vouch},
    percent,
    posting::{Details, is_line, is_quotation},
    signed::Signed,
    text::shown,
    time::Timestamp,
    wire,
};

/// It stood for the page of an organisation without a website.
pub const NO_PAGE: &str = "https://knack.invalid/";
/// It stood for the needs of an outside job in which no requirement was recognised.
pub const NO_REQUIREMENT: &str = "urn:knackmesh:posting:see-the-advert";

const BYTES_MAX: usize = 8192;
const URL_BYTES_MAX: usize = 512;
const MARK: &str = "knack=1";
/// The digits of a quotation: base64url.
const DIGITS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Former {
    view: PublicKey,
    sequence: u64,
    issued: Timestamp,
    expires: Timestamp,
    by: Did,
    vouch: Vouch,
    content: Announced,
}

pub(crate) fn lift(bytes: &[u8]) -> Option<Notice> {
    let Former { view, sequence, issued, expires, by, vouch, content } =
        wire::decode(bytes, BYTES_MAX).ok()?;
    let requires_nothing = matches!(&content, Announced::Role(role) if role.must().is_empty());
    if requires_nothing || content.page()?.len() > URL_BYTES_MAX {
        return None;
    }
    let Posting { content, details } = posting_in(content);
    NoticeDraft { format: Format2, view, sequence, issued, expires, by, vouch, content, details }
        .try_into()
        .ok()
}

/// Whether a notice was signed in format 1.
pub fn is_lifted(notice: &Signed<Notice>) -> bool {
    wire::encode(notice.body()) != notice.bytes()
}

/// The posting that a role or an offer of format 1 stood for.
pub fn posting_in(content: Announced) -> Posting {
    let (page, details) = split(content.page().unwrap_or_default());
    // Without a contact, a notice needs its page.
    let page = (page != NO_PAGE || details.contact.is_none()).then(|| page.to_owned());
    Posting { content: without_stand_in(content.clone().with_page(page).unwrap_or(content)), details }
}

/// The same without the need [`NO_REQUIREMENT`].
pub fn without_stand_in(content: Announced) -> Announced {
    match content {
        Announced::Role(role)
            if is_stand_in(role.must().iter().flat_map(|need| need.any_of()).map(|id| id.as_str())) =>
        {
            Announced::Role(Box::new(role.without_requirements()))
        }
        other => other,
    }
}

/// Whether the skills that a role must have are only the placeholder.
pub(crate) fn is_stand_in<'s>(skills: impl Iterator<Item = &'s str>) -> bool {
    skills.eq([NO_REQUIREMENT])
}

/// Splits a URL into the page and its details. Unknown names and illegal values are ignored.
pub(crate) fn split(url: &str) -> (&str, Details) {
    let mut details = Details::default();
    let Some((page, fields)) = fragment(url) else { return (url, details) };
    for (name, value) in fields.split('&').filter_map(|field| field.split_once('=')) {
        match name {
            "o" => details.organisation = text(value),
            "t" => details.town_id = value.parse().ok(),
            "h" => details.hours = value.parse().ok(),
            "p" => {
                let seconds = value.parse::<u32>().ok();
                details.posted = seconds.map(|seconds| Timestamp::from_unix_ms(1000 * u64::from(seconds)));
            }
            "u" => details.closes = value.parse().ok(),
            "n" => details.node = value.parse().ok(),
            "c" => {
                let (contact, host) = text(value).map(|contact| host_in(&contact)).unzip();
                (details.contact, details.host) = (contact, host.flatten());
            }
            "r" => details.retention_days = value.parse().ok(),
            "a" => details.text = value.parse().ok(),
            "b" => details.hub_node = value.parse().ok(),
            "e" => details.takes_enrolments = value == "1",
            "x" => details.applies_outside = value == "1",
            "f" => details.source = text(value),
            "g" => {
                let bytes = URL_SAFE_NO_PAD.decode(value).ok();
                details.endorsement = bytes.and_then(|bytes| bytes.try_into().ok()).map(Signature);
            }
            "s" => {
                let words = text(value).filter(|words| words.len() <= PAY_WORDING_BYTES_MAX);
                details.pay_wording = words.map(|words| shown(&words)).filter(|words| !words.is_empty());
            }
            "q" => {
                let quotations = value.as_bytes().chunks(4).take(2 * ROLE_NEEDS_MAX);
                details.quotations = quotations.map(|digits| quotation(digits).unwrap_or_default()).collect();
            }
            _ => {}
        }
    }
    (page, details)
}

/// The page and the fields after the mark.
fn fragment(url: &str) -> Option<(&str, &str)> {
    let at = url.rfind('#')?.max(url.rfind(';').unwrap_or(0));
    let fields = url[at + 1..].strip_prefix(MARK)?;
    (fields.is_empty() || fields.starts_with('&')).then_some((&url[..at], fields))
}

/// Three digits for the start, and one for the length.
fn quotation(digits: &[u8]) -> Option<Range<usize>> {
    let value = |digit: &u8| DIGITS.iter().position(|known| known == digit);
    let number = digits.iter().try_fold(0, |number, digit| Some(number * 64 + value(digit)?))?;
    let (start, length) = (number / 64, number % 64);
    Some(start..start + length).filter(|at| digits.len() == 4 && is_quotation(at))
}

fn text(encoded: &str) -> Option<String> {
    percent::decode(&encoded.replace('+', " ")).filter(|text| is_line(text))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::prelude::*;
    use serde_json::json;

    use super::*;
    use crate::{
        id::{Id, NodeId},
        key::SecretKey,
        notice::Outline,
        place::Hours,
    };

    fn job(skill: &str, page: &str) -> Announced {
        let must = json!([{ "any_of": [skill], "level": 1, "tier": "claimed" }]);
        serde_json::from_value(json!({ "role": { "title": "Cook", "must": must, "apply": page } })).unwrap()
    }

    fn signed(content: Announced) -> Signed<Notice> {
        let key = SecretKey::from_seed([1; 32]);
        Notice::sign(content, &key, &key, 1, 1000, Timestamp::EPOCH).unwrap()
    }

    fn former_body(content: Announced) -> Vec<u8> {
        let mut fields = serde_json::to_value(signed(content).body()).unwrap();
        fields.as_object_mut().unwrap().retain(|name, _| name != "format" && name != "details");
        wire::encode(&serde_json::from_value::<Former>(fields).unwrap())
    }

    #[test]
    fn every_detail_and_both_placeholders_are_lifted() {
        let (node, digest) = (NodeId::of(&SecretKey::from_seed([2; 32]).public()), Id::of(b"advert"));
        let contact = "a@b.example+(hosted+by+c.example,+which+can+read+replies)";
        let url = format!(
            "{NO_PAGE}#knack=1&o=Inn+%26+Co&t=7&h=part-time&p=5&u=2027-01-31&n={node}&c={contact}&r=30&a={digest}\
             &b={node}&e=1&x=1&f=b.example&g={}&s=from+%C2%A340,000&q=AAAAAARP",
            "A".repeat(86)
        );
        let bytes = former_body(job(NO_REQUIREMENT, &url));
        let notice = lift(&bytes).unwrap();
        let details = Details {
            organisation: Some("Inn & Co".to_owned()),
            town_id: Some(7),
            hours: Some(Hours::PartTime),
            posted: Some(Timestamp::from_unix_ms(5000)),
            closes: "2027-01-31".parse().ok(),
            closes_offset: crate::time::Offset::UTC,
            node: Some(node.clone()),
            contact: Some("a@b.example".to_owned()),
            host: Some("c.example".to_owned()),
            retention_days: Some(30),
            keep_days: None,
            text: Some(digest),
            hub_node: Some(node),
            takes_enrolments: true,
            pay_wording: Some("from £40,000".to_owned()),
            quotations: vec![0..0, 17..32],
            questions: Vec::new(),
            applies_outside: true,
            source: Some("b.example".to_owned()),
            endorsement: Some(Signature([0; 64])),
        };
        assert_eq!(notice.details(), &details);
        assert!(
            matches!(notice.content(), Announced::Role(role) if role.must().is_empty() && role.apply().is_none())
        );
        let outline = Outline::read(&bytes).unwrap();
        assert_eq!(outline.must().count(), 0);
        assert_eq!(
            (outline.organisation, outline.town_id, outline.posted),
            (details.organisation, Some(7), details.posted)
        );
        assert_eq!(wire::decode::<Notice>(&wire::encode(&notice), usize::MAX).unwrap(), notice);
    }

    #[test]
    fn a_fragment_means_nothing_in_format_2() {
        let url = "https://a.example/#knack=1&o=Another+Inn&t=7&x=1";
        let notice = Signed::<Notice>::decode(&signed(job("urn:a", url)).encode()).unwrap();
        assert_eq!(
            (notice.body().content().page(), notice.body().details()),
            (Some(url), &Details::default())
        );
        assert_eq!(Outline::read(notice.bytes()).unwrap().organisation, None);
        assert!(!is_lifted(&notice) && lift(notice.bytes()).is_none());
    }

    #[test]
    fn format_1_keeps_its_bounds() {
        assert!(lift(&former_body(job("urn:a", &format!("https://{}", "a".repeat(504))))).is_some());
        assert!(lift(&former_body(job("urn:a", &format!("https://{}", "a".repeat(505))))).is_none());
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn any_fragment_gives_legal_details(
            page in "https://a\\.example/[a-z#;&=]{0,8}",
            fields in "(&[othpuncrabxfgsq]=[0-9A-F%+é_-]{0,12}){0,8}",
        ) {
            let url = format!("{page}{}{MARK}{fields}", if page.contains('#') { ';' } else { '#' });
            let (read, details) = split(&url);
            prop_assert_eq!((read, details.check()), (page.as_str(), Ok(())));
        }
    }
}
