//! Whom a member hides from, who has received her profile, and how many could.
//!
//! Specification: `spec/hub-audience.md`.

mod similar;

use std::{collections::BTreeSet, fmt};

use serde::{Deserialize, Serialize};

use self::similar::{are_close, distinctive};
use super::directory::Hires;
#[doc(hidden)]
pub use crate::titles::LEGAL_FORMS;
use crate::{
    key::{Did, PublicKey},
    limits::{DIRECTORY_DOMAIN_BYTES_MAX, HEADER_VALUE_BYTES_MAX, HIDDEN_MAX, HIDE_LIST_BYTES_MAX},
    money::Pay,
    signed::Statement,
    stems::normalised,
    text::shown,
    time::{Day, Timestamp},
    wording::{self, WordList},
};

/// Domains whose addresses belong to many unrelated people.
const MAIL_PROVIDERS: &str = "126.com 163.com aol.com arcor.de bluewin.ch btinternet.com comcast.net fastmail.com free.fr \
    freenet.de gmail.com googlemail.com hey.com icloud.com laposte.net libero.it mac.com mail.com mail.de mail.ru \
    mailbox.org me.com msn.com naver.com nhs.net orange.fr pm.me posteo.de posteo.net proton.me protonmail.com qq.com \
    seznam.cz sky.com t-online.de talktalk.net tuta.com tutanota.com virginmedia.com wanadoo.fr web.de wp.pl ymail.com \
    zoho.com";

/// The same for providers with a domain in many countries.
const MAIL_BRANDS: &str = "gmx hotmail live outlook yahoo yandex";

/// An entry of a hide list.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Hidden {
    /// An entry of a directory, and its namesakes.
    Organisation {
        /// Its DID.
        did: Did,
        /// Its name when she picked it; may be empty.
        name: String,
    },
    /// Every organisation whose name begins with these words, or is close to them.
    Name(String),
    /// Every organisation with this domain, or one below or above it.
    Domain(String),
}

/// Why a text is no entry of a hide list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum HiddenError {
    /// It has no letter or digit.
    #[error("it names no organisation")]
    Empty,
    /// It is over the bound of a name.
    #[error("it is too long for the name of an organisation")]
    TooLong,
    /// It would hide her from every customer of that provider.
    #[error("it is the domain of a mail provider, which many employers share")]
    MailProvider,
}

impl Hidden {
    /// Reads a name, a domain, a web or e-mail address, or a DID.
    ///
    /// # Errors
    /// When it names nobody, or all users of a mail provider.
    pub fn parse(typed: &str) -> Result<Hidden, HiddenError> {
        let typed = typed.trim();
        if let Some(domain) = domain_of(typed) {
            return if is_mail_provider(&domain) {
                Err(HiddenError::MailProvider)
            } else {
                Ok(Hidden::Domain(domain))
            };
        }
        if typed.len() > HEADER_VALUE_BYTES_MAX {
            return Err(HiddenError::TooLong);
        }
        let name = shown(typed);
        if name != typed {
            return Hidden::parse(&name);
        }
        match name.parse() {
            Ok(did) => Ok(Hidden::Organisation { did, name: String::new() }),
            Err(_) if words(&name).is_empty() => Err(HiddenError::Empty),
            Err(_) => Ok(Hidden::Name(name)),
        }
    }

    /// Whether it covers an organisation. Case, accents, punctuation and the legal form of a name do not count.
    pub fn covers(&self, did: Option<&Did>, name: &str, domains: &[String]) -> bool {
        match self {
            Hidden::Organisation { did: own, name: picked } => {
                did == Some(own) || (!stem(picked).is_empty() && stem(picked) == stem(name))
            }
            Hidden::Name(typed) => begins_with(name, typed),
            // Some names read like a domain, such as "J.P.Sample".
            Hidden::Domain(own) => domains.iter().any(|one| are_related(one, own)) || begins_with(name, own),
        }
    }

    /// Whether it may mean an employer of this name. A picked organisation may differ only by words such as "Group".
    pub fn resembles(&self, name: &str) -> bool {
        match self {
            Hidden::Organisation { name: picked, .. } => {
                let picked = distinctive(picked).concat();
                !picked.is_empty() && picked == distinctive(name).concat()
            }
            Hidden::Name(typed) => are_close(&distinctive(typed), &distinctive(name)),
            Hidden::Domain(_) => false,
        }
    }

    /// Removes the terms that name it: by all the words that tell it from others, or by one that is not ordinary.
    pub fn remove_from(&self, list: &mut WordList, is_ordinary: &dyn Fn(&str) -> bool) {
        let name = match self {
            Hidden::Organisation { name, .. } | Hidden::Name(name) => name.as_str(),
            Hidden::Domain(domain) => owner_of(domain),
        };
        let own = distinctive(name);
        let wholes = [wording::key(&own.concat()), wording::key(&stem(name))];
        let own = Vec::from_iter(own.iter().map(|word| wording::key(word)));
        list.retain(|term| {
            let all = Vec::from_iter(wording::words(term).map(|word| (word.text, words(word.text).concat())));
            let spells = |row: &[(&str, String)]| {
                let joined = wording::key(&String::from_iter(row.iter().map(|(_, word)| word.as_str())));
                wholes.contains(&joined)
                    || matches!(row, [(text, _)] if own.contains(&joined) && !is_ordinary(text))
            };
            !(1..=all.len()).any(|length| all.windows(length).any(spells))
        });
    }

    /// Whether it is within its bounds.
    pub fn is_legal(&self) -> bool {
        match self {
            Hidden::Organisation { name, .. } | Hidden::Name(name) => name.len() <= HEADER_VALUE_BYTES_MAX,
            Hidden::Domain(domain) => domain.len() <= DIRECTORY_DOMAIN_BYTES_MAX,
        }
    }
}

impl fmt::Display for Hidden {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Hidden::Organisation { did, name } if name.is_empty() => f.write_str(did.as_str()),
            Hidden::Organisation { name: text, .. } | Hidden::Name(text) | Hidden::Domain(text) => {
                f.write_str(text)
            }
        }
    }
}

/// All by which a hide list can name an organisation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Identity {
    /// Its present DID.
    pub did: Did,
    /// The DIDs that it had before.
    pub earlier: BTreeSet<Did>,
    /// Its present and former names.
    pub names: BTreeSet<String>,
    /// Its domains.
    pub domains: Vec<String>,
    /// For whom it hires; for itself if no directory lists it.
    pub hires: Hires,
}

/// Whom a member hides from. Her view signs it, and only her hubs get it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HideList {
    /// Her view.
    pub view: PublicKey,
    /// When it was signed. A later one replaces an earlier one.
    pub issued: Timestamp,
    /// At most [`HIDDEN_MAX`]. An empty list ends her hiding.
    pub entries: Vec<Hidden>,
    /// The employers that she does not mean, although an entry [resembles](Hidden::resembles) them. At most [`HIDDEN_MAX`].
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub not_meant: Vec<Did>,
    /// Whether agencies read her profile although there are entries.
    pub allows_agencies: bool,
}

impl Statement for HideList {
    const DOMAIN: &'static str = "hub hide list";
    const BYTES_MAX: usize = HIDE_LIST_BYTES_MAX;

    fn signer(&self) -> PublicKey {
        self.view
    }
}

impl HideList {
    /// Whether it is within its bounds.
    pub fn is_legal(&self) -> bool {
        self.entries.len().max(self.not_meant.len()) <= HIDDEN_MAX
            && self.entries.iter().all(Hidden::is_legal)
    }

    /// Whether it hides her from agencies, which may work for those on it.
    pub fn covers_agencies(&self) -> bool {
        !self.entries.is_empty() && !self.allows_agencies
    }

    /// Whether it hides her from an organisation.
    pub fn covers(&self, whom: &Identity) -> bool {
        (whom.hires == Hires::Agency && self.covers_agencies()) || self.names(whom)
    }

    /// Whether one of its entries means an organisation. No other organisation affects that, so none that joins can undo it.
    pub fn names(&self, whom: &Identity) -> bool {
        let is_it = |did: &Did| whom.did == *did || whom.earlier.contains(did);
        let may_resemble = whom.hires != Hires::No && !self.not_meant.iter().any(is_it);
        self.entries.iter().any(|entry| {
            let is_named = |name: &str| {
                entry.covers(None, name, &whom.domains) || (may_resemble && entry.resembles(name))
            };
            matches!(entry, Hidden::Organisation { did, .. } if is_it(did))
                || whom.names.iter().map(String::as_str).chain([""]).any(is_named)
        })
    }
}

/// An organisation that has received a member's profile. It need not have opened it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Sighting {
    /// The organisation.
    pub did: Did,
    /// Its confirmed name.
    pub name: String,
    /// The name of the hub that has confirmed it.
    pub confirmed_by: String,
    /// The last day on which it did, in UTC.
    pub day: Day,
}

/// The domain of a web address, an e-mail address or a bare domain, in lower case and without `www.`.
pub fn domain_of(text: &str) -> Option<String> {
    let text = text.trim().to_lowercase();
    let address = text.split_once("://").map_or(text.as_str(), |(_, rest)| rest);
    let authority = address.split(['/', '?', '#']).next()?.rsplit('@').next()?;
    let host = match authority.split_once(':') {
        Some((host, port)) => port.parse::<u16>().ok().map(|_| host)?,
        None => authority,
    };
    let host = host.trim_start_matches("*.").trim_end_matches('.').trim_start_matches("www.");
    let is_label = |label: &str| !label.is_empty() && label.chars().all(|c| c.is_alphanumeric() || c == '-');
    let (_, last) = host.rsplit_once('.')?;
    let is_domain = !text.contains(char::is_whitespace)
        && host.len() <= DIRECTORY_DOMAIN_BYTES_MAX
        && host.split('.').all(is_label)
        && last.len() > 1
        && last.starts_with(char::is_alphabetic);
    is_domain.then(|| host.to_owned())
}

/// The first domain in a website or a contact, such as `Ann Sample <hr@sample.example>`, that is no mail provider's.
pub fn own_domain_in(text: &str) -> Option<String> {
    let parts = || text.split(|c: char| c.is_whitespace() || "<>(),;".contains(c));
    // An address is surer than a word with a dot.
    let addresses = parts().filter(|part| part.contains('@') || part.contains("://"));
    addresses.chain(parts()).filter_map(domain_of).find(|domain| !is_mail_provider(domain))
}

fn has(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

/// The label of a domain that its owner chose: `sample` in `jobs.sample.co.uk`.
fn owner_of(domain: &str) -> &str {
    let labels = Vec::from_iter(domain.rsplit('.'));
    match labels[..] {
        [_, kind, owner, ..] if has("ac co com edu gov net nhs org", kind) => owner,
        [_, owner, ..] => owner,
        _ => domain,
    }
}

fn is_mail_provider(domain: &str) -> bool {
    let is_ending = |ending: &str| ending.split('.').all(|label| label.len() <= 3);
    has(MAIL_PROVIDERS, domain)
        || domain.split_once('.').is_some_and(|(brand, ending)| has(MAIL_BRANDS, brand) && is_ending(ending))
}

/// Whether two domains are the same, or one is below the other.
pub(super) fn are_related(one: &str, other: &str) -> bool {
    let [one, other] =
        [one, other].map(|domain| format!(".{}", domain.to_lowercase().trim_start_matches("www.")));
    one.ends_with(&other) || other.ends_with(&one)
}

/// The words of a name, in which "Müller", "Mueller" and "Muller" are the same, and so are "&" and "and".
fn words(name: &str) -> Vec<String> {
    let plain = normalised(name).to_lowercase().replace(['\'', '’'], "");
    let plain = plain.replace("ae", "a").replace("oe", "o").replace("ue", "u");
    let mut all: Vec<String> = Vec::new();
    for part in plain.split(|c: char| !c.is_alphanumeric() && c != '.') {
        // "e.V." is one word, and "St.Mary" two.
        match has(LEGAL_FORMS, &part.replace('.', "")) {
            true => all.push(part.replace('.', "")),
            false => all.extend(part.split('.').filter(|word| !word.is_empty()).map(str::to_owned)),
        }
    }
    if all.iter().any(|word| !has("and the und", word)) {
        all.retain(|word| !has("and the und", word));
    }
    all
}

/// The letters and digits of a name before its legal form.
fn stem(name: &str) -> String {
    let mut words = words(name);
    while words.len() > 1 && words.last().is_some_and(|word| has(LEGAL_FORMS, word)) {
        words.pop();
    }
    words.concat()
}

/// Whether the first words of a name spell what was typed, however either is divided.
fn begins_with(name: &str, typed: &str) -> bool {
    let (words, typed) = (words(name), stem(typed));
    let spells = |words: &[String]| {
        let mut rest = Some(typed.as_str());
        words.iter().any(|word| {
            rest = rest.and_then(|rest| rest.strip_prefix(word.as_str()));
            rest == Some("")
        })
    };
    spells(&words) || words.split_first().is_some_and(|(first, rest)| has(LEGAL_FORMS, first) && spells(rest))
}

/// The median of what jobs pay, in the currency and period that most of them state; `None` for fewer than `least`.
pub(super) fn median_pay(all: &[Pay], least: usize) -> Option<Pay> {
    let mut groups: Vec<Vec<&Pay>> = Vec::new();
    for pay in all {
        match groups.iter_mut().find(|group| group[0].currency == pay.currency && group[0].per == pay.per) {
            Some(group) => group.push(pay),
            None => groups.push(vec![pay]),
        }
    }
    let group = groups.into_iter().max_by_key(Vec::len).filter(|group| group.len() >= least)?;
    let median = |amount: fn(&Pay) -> u64| {
        let mut amounts = Vec::from_iter(group.iter().map(|pay| amount(pay)));
        amounts.sort_unstable();
        amounts[(amounts.len() - 1) / 2].midpoint(amounts[amounts.len() / 2])
    };
    Some(Pay { from: median(|pay| pay.from), to: median(|pay| pay.to), ..group[0].clone() })
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn a_word_list_loses_a_hidden_name_and_keeps_its_ordinary_words() {
        let terms =
            ["lakeside portal", "muller", "software", "software testing", "teaching hospital", "zorvex crm"];
        let is_ordinary = |word: &str| has("crm hospital portal software teaching testing", word);
        for (typed, removed) in [
            ("Zorvex Software Ltd", &["zorvex crm"][..]),
            ("Lake Side Group", &["lakeside portal"]),
            ("Mueller GmbH", &["muller"]),
            ("Zorvex Teaching Hospitals NHS Trust", &["zorvex crm"]),
            ("Software Testing Inc.", &["software testing"]),
            ("jobs.zorvex.co.uk", &["zorvex crm"]),
            ("software.zorvex.example", &["zorvex crm"]),
            ("Sample Works", &[]),
        ] {
            let mut list = WordList::new(terms).unwrap();
            Hidden::parse(typed).unwrap().remove_from(&mut list, &is_ordinary);
            let gone = terms.into_iter().filter(|term| list.terms().all(|kept| kept != *term));
            assert_eq!(Vec::from_iter(gone), removed, "{typed}");
        }
    }
}
