//! Distinguished names, as certificates state them and as people type them: `C=IE, O=University of Zed`.

use std::{collections::BTreeSet, fmt, str::FromStr};

use x509_cert::{
    attr::AttributeTypeAndValue,
    der::{Any, Tag, Tagged, asn1::ObjectIdentifier},
};

use crate::text::{is_visible, shown};

/// The usual labels of attributes, by OID (RFC 4519; ETSI EN 319 412-1).
const LABELS: [(&str, &str); 14] = [
    ("2.5.4.3", "CN"),
    ("2.5.4.4", "SN"),
    ("2.5.4.5", "serialNumber"),
    ("2.5.4.6", "C"),
    ("2.5.4.7", "L"),
    ("2.5.4.8", "ST"),
    ("2.5.4.9", "street"),
    ("2.5.4.10", "O"),
    ("2.5.4.11", "OU"),
    ("2.5.4.12", "title"),
    ("2.5.4.42", "GN"),
    ("2.5.4.97", "organizationIdentifier"),
    ("0.9.2342.19200300.100.1.25", "DC"),
    ("1.2.840.113549.1.9.1", "emailAddress"),
];

/// The label under which DNS names stand in for an empty subject.
const DNS: &str = "DNS";

const PSEUDONYM: &str = "2.5.4.65";

/// What numbers of passports, identity cards and national registers begin with, as in `PNOEE-123`.
const PERSONAL_NUMBERS: [&[u8]; 3] = [b"PAS", b"IDC", b"PNO"];

/// A distinguished name: attributes in the certificate's order, each a label and a value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Name(Vec<(String, String)>);

/// A distinguished name as paths compare it (RFC 5280, section 7.1): a sequence of sets of attributes, without differences of
/// string type, case and spacing. Unicode is not normalised.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Folded(Vec<BTreeSet<(ObjectIdentifier, String)>>);

/// A text that is not a distinguished name.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error(
    "\"{0}\" is not an attribute of a certificate's subject: write, for example, 'O=University of Zed, C=IE', and \\, for a comma \
     in a value"
)]
pub struct NotAName(String);

impl Name {
    pub(super) fn of(name: &x509_cert::name::Name) -> Self {
        let attribute = |attribute: &AttributeTypeAndValue| {
            let oid = attribute.oid.to_string();
            let label = LABELS.iter().find(|(known, _)| *known == oid).map(|(_, label)| (*label).to_owned());
            (label.unwrap_or(oid), text_of(&attribute.value).trim_matches(' ').to_owned())
        };
        Name(name.iter().map(attribute).collect())
    }

    /// A subject may be empty when alternative names identify it (RFC 5280, section 4.1.2.6).
    pub(super) fn or_dns(self, names: &[String]) -> Self {
        if self.0.is_empty() {
            Name(names.iter().map(|name| (DNS.to_owned(), name.clone())).collect())
        } else {
            self
        }
    }

    /// The organisation, or else the common name, or else the whole; fit to be shown.
    pub fn short(&self) -> String {
        self.first(["O", "CN", DNS])
    }

    /// The common name, or else as [`Name::short`]: one organisation runs several certificate authorities.
    pub fn common(&self) -> String {
        self.first(["CN", "O", DNS])
    }

    /// The attributes that identify a signer across renewals of its certificate, or all if it names no organisation.
    #[must_use]
    pub fn identifying(&self) -> Name {
        let labels: &[&str] = match (self.get("O"), self.get("organizationIdentifier")) {
            (Some(_), Some(_)) => &["O", "organizationIdentifier", "C"],
            (Some(_), None) => &["O", "CN", "C"],
            (None, _) => return self.clone(),
        };
        let named = |label: &&str| self.0.iter().find(|(own, _)| own == label).cloned();
        Name(labels.iter().filter_map(named).collect())
    }

    /// Whether it has every attribute of `pattern`, with exactly that value. Of several organisations the first must be
    /// in the pattern: an authority that is constrained to one can append any other.
    pub fn matches(&self, pattern: &Name) -> bool {
        let first = self.0.iter().find(|(label, _)| label == "O");
        !pattern.0.is_empty()
            && pattern.0.iter().all(|attribute| self.0.contains(attribute))
            && (pattern.get("O").is_none() || first.is_some_and(|first| pattern.0.contains(first)))
    }

    /// Whether it has a person's name, job title or identity number (ETSI EN 319 412-2, section 4.2.4; 412-1, section 5.1.3).
    pub(super) fn is_of_person(&self) -> bool {
        let is_identity_number = |number: &str| matches!(number.as_bytes().get(..6), Some([scheme @ .., _, _, b'-']) if PERSONAL_NUMBERS.contains(&scheme));
        self.has_personal_name()
            || self.get("title").is_some()
            || self.get("serialNumber").is_some_and(is_identity_number)
    }

    pub(super) fn has_common_name(&self) -> bool {
        self.get("CN").is_some()
    }

    /// ETSI EN 319 412-3 names a legal person so.
    pub(super) fn has_organisation_identifier(&self) -> bool {
        self.get("organizationIdentifier").is_some()
    }

    pub(super) fn has_address(&self) -> bool {
        self.0.iter().any(|(_, value)| value.contains('@'))
    }

    fn has_personal_name(&self) -> bool {
        ["GN", "SN", PSEUDONYM].into_iter().any(|label| self.get(label).is_some())
    }

    /// Whether a matching `pattern` names this person, and not only where the person works.
    pub(super) fn is_singled_out_by(&self, pattern: &Name) -> bool {
        pattern.has_personal_name() || (pattern.get("CN").is_some() && self.get("O").is_none())
    }

    /// A person's name without the organisation, if that leaves a name.
    pub(super) fn personal(&self) -> Name {
        let mut name = self.clone();
        if self.has_personal_name() || self.get("CN").is_some() {
            name.0.retain(|(label, _)| !["O", "OU", "organizationIdentifier"].contains(&label.as_str()));
        }
        name
    }

    fn get(&self, label: &str) -> Option<&str> {
        self.0.iter().find(|(own, _)| own == label).map(|(_, value)| value.as_str())
    }

    fn first(&self, labels: [&str; 3]) -> String {
        labels.into_iter().find_map(|label| self.get(label)).map_or_else(|| shown(&self.to_string()), shown)
    }
}

impl Folded {
    pub(super) fn of(name: &x509_cert::name::Name) -> Self {
        let fold = |attribute: &AttributeTypeAndValue| {
            let text = text_of(&attribute.value).to_lowercase();
            (attribute.oid, text.split_whitespace().collect::<Vec<_>>().join(" "))
        };
        Folded(name.iter_rdn().map(|set| set.iter().map(fold).collect()).collect())
    }

    pub(super) fn starts_with(&self, base: &Folded) -> bool {
        self.0.starts_with(&base.0)
    }
}

/// Escapes as in RFC 4514, so that no value can pose as several attributes or hide characters.
impl fmt::Display for Name {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (n, (label, value)) in self.0.iter().enumerate() {
            write!(f, "{}{label}=", if n == 0 { "" } else { ", " })?;
            let mut previous = ' ';
            for c in value.chars() {
                let is_plain = is_visible(c) && (!c.is_whitespace() || (c == ' ' && previous != ' '));
                match c {
                    ',' | '\\' => write!(f, "\\{c}")?,
                    // The name is printed inside quotes, in commands to copy.
                    _ if is_plain && c != '\'' => write!(f, "{c}")?,
                    _ => c.to_string().bytes().try_for_each(|byte| write!(f, "\\{byte:02X}"))?,
                }
                previous = c;
            }
        }
        Ok(())
    }
}

impl FromStr for Name {
    type Err = NotAName;

    fn from_str(text: &str) -> Result<Self, NotAName> {
        let mut is_escaped = false;
        let is_separator = |c: char| {
            let separates = c == ',' && !is_escaped;
            is_escaped = c == '\\' && !is_escaped;
            separates
        };
        let read = |part: &str| attribute(part).ok_or_else(|| NotAName(shown(part)));
        text.split(is_separator).map(read).collect::<Result<_, _>>().map(Name)
    }
}

fn attribute(text: &str) -> Option<(String, String)> {
    let (label, value) = text.split_once('=')?;
    let label = label.trim();
    let is_oid = label.contains('.') && label.bytes().all(|b| b.is_ascii_digit() || b == b'.');
    let known = LABELS
        .iter()
        .chain(&[(DNS, DNS)])
        .find(|(oid, own)| *oid == label || own.eq_ignore_ascii_case(label));
    let label = known.map(|(_, own)| *own).or(is_oid.then_some(label))?;
    let (mut bytes, mut rest) = (Vec::new(), value.trim_matches(' ').as_bytes());
    loop {
        let (byte, after) = match rest {
            [] => break,
            [b'\\', high, low, after @ ..] if high.is_ascii_hexdigit() && low.is_ascii_hexdigit() => {
                (u8::from_str_radix(str::from_utf8(&[*high, *low]).ok()?, 16).ok()?, after)
            }
            [b'\\'] => return None,
            [b'\\', byte, after @ ..] | [byte, after @ ..] => (*byte, after),
        };
        bytes.push(byte);
        rest = after;
    }
    Some((label.to_owned(), String::from_utf8(bytes).ok().filter(|value| !value.is_empty())?))
}

/// The text of a DirectoryString, or its bytes in hexadecimal.
pub(super) fn text_of(value: &Any) -> String {
    let bytes = value.value();
    let text = match (value.tag(), bytes.as_chunks::<2>()) {
        (Tag::Utf8String | Tag::PrintableString | Tag::Ia5String, _) => {
            String::from_utf8(bytes.to_vec()).ok()
        }
        // In practice Latin-1.
        (Tag::TeletexString, _) => Some(bytes.iter().map(|byte| char::from(*byte)).collect()),
        (Tag::BmpString, (units, [])) => {
            char::decode_utf16(units.iter().map(|unit| u16::from_be_bytes(*unit))).map(Result::ok).collect()
        }
        _ => None,
    };
    text.unwrap_or_else(|| bytes.iter().fold("#".to_owned(), |text, byte| format!("{text}{byte:02x}")))
}
