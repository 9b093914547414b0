//! The names under which people, employers and schools appear, and the check of a website that backs one.

use std::collections::BTreeMap;

use knackmesh_protocol::text::shown;
use maud::{Markup, html};

use super::{
    dates, frame,
    parts::{self, tag},
    sent::Sent,
    site::{Answer, Outcome, Site},
    words::{Language, Translate},
};
use crate::api::{
    Error, TrustReport,
    inquiry::details::{Directory, WebsiteCheck, WebsiteState, domain_of, origin_of},
    party::{Party, PartyStanding},
    publication::Shared,
    wallet::ListHeldBadges,
};

/// The names on the owner's trust list, and those that organisations state.
#[derive(Debug, Default)]
pub struct Names {
    pub listed: BTreeMap<String, String>,
    pub directory: Directory,
    /// The owner's DID.
    own: Option<String>,
}

impl Names {
    pub(crate) async fn read(site: &Site) -> Result<Self, Error> {
        let mut directory = site.client().inquiry().directory().await?;
        let mut report = site.client().trust().list().await?;
        // The trust list does not back the name of somebody whom it distrusts.
        let distrusted = report.entries.extract_if(.., |row| row.distrusted);
        directory.names.extend(distrusted.filter_map(|row| Some((row.issuer.to_string(), row.name?))));
        let own = site.home().keys()?.root.did().to_string();
        let mut listed = Names::of_report(&report).listed;
        if let Some(name) = site.client().inquiry().organisation_name().await? {
            listed.entry(own.clone()).or_insert(name);
        }
        Ok(Names { listed, directory, own: Some(own) })
    }

    /// The same, and for those of `dids` that have no name the one that they state in their postings.
    pub(crate) async fn read_for(site: &Site, mut dids: Vec<&str>) -> Result<Self, Error> {
        site.client().associations().look_up(dids.iter().filter_map(|did| did.parse().ok()).collect()).await;
        let mut names = Names::read(site).await?;
        dids.retain(|did| !names.has_name(did));
        names.directory.names.extend(site.client().team().posted_names(&dids).await?);
        Ok(names)
    }

    /// The same, with the names that the issuers of the owner's badges state.
    pub(crate) async fn read_with_badges(site: &Site) -> Result<Self, Error> {
        let mut names = Names::read(site).await?;
        for issuer in site.client().call(ListHeldBadges {}).await?.into_iter().filter_map(|one| one.issuer) {
            names.directory.names.entry(issuer.id).or_insert(issuer.name);
        }
        Ok(names)
    }

    pub(crate) fn is_own(&self, did: &str) -> bool {
        self.own.as_deref() == Some(did)
    }

    pub(crate) fn has_name(&self, did: &str) -> bool {
        self.listed.contains_key(did)
            || self.directory.vouching.names(did)
            || self.directory.names.contains_key(did)
    }

    /// The name that a DID states for itself, here or elsewhere.
    pub(crate) fn claimed(&self, did: &str, stated: Option<&str>) -> Option<String> {
        let known = self.directory.names.get(did).map(String::as_str);
        stated.into_iter().chain(known).map(shown).find(|name| !name.is_empty())
    }

    /// Whether the trust list has another issuer of this name.
    pub fn is_taken(&self, did: &str, name: &str) -> bool {
        self.listed.iter().any(|(other, listed)| other != did && listed.to_lowercase() == name.to_lowercase())
    }

    /// The trust list's names alone.
    pub(crate) fn of_report(report: &TrustReport) -> Self {
        let named = report.entries.iter().filter_map(|row| Some((row.issuer.to_string(), row.name.clone()?)));
        Names { listed: named.collect(), ..Names::default() }
    }

    /// What an employer or a school is called.
    pub fn of(&self, language: Language, did: &str) -> String {
        self.stated(language, did, None)
    }

    /// The same, with the name that a posting, a request or a credential states. A domain proves no name, so it is shown too.
    pub fn stated(&self, language: Language, did: &str, stated: Option<&str>) -> String {
        text(language, &self.party(did, stated), did)
    }

    pub(crate) fn party(&self, did: &str, stated: Option<&str>) -> Party {
        let claimed = self.claimed(did, stated);
        let listed = self.listed.get(did).map(String::as_str);
        self.directory.vouching.party(did, claimed.as_deref(), listed, self.directory.domain(did))
    }

    /// The owner's organisation, for somebody who follows the same directories and has checked nothing.
    pub(crate) fn as_others_see(&self, did: &str, name: &str) -> Party {
        self.directory.vouching.party(did, Some(name), None, None)
    }

    /// The last check of a DID's website, if it was of this domain.
    pub(super) fn website(&self, did: &str, domain: &str) -> Option<&WebsiteCheck> {
        self.directory.websites.get(did).filter(|check| check.domain == domain)
    }

    /// A stated website with its state, and the form that checks it and returns to `back`.
    pub(crate) fn check_website(&self, language: Language, did: &str, website: &str, back: &str) -> Markup {
        let Ok(origin) = origin_of(website) else { return html! { (shown(website)) } };
        let domain = domain_of(&origin);
        html! {
            form.website method="post" action="/check-website" {
                input type="hidden" name="did" value=(did);
                input type="hidden" name="website" value=(origin);
                input type="hidden" name="back" value=(back);
                p { (domain) }
                (website_state(language, self.website(did, domain)))
                p.actions {
                    button.slim { (language.say("website-check")) }
                    span.hint { (language.say("website-check-hint")) }
                }
            }
        }
    }
}

/// The name that a candidate has `given` in the conversation at hand, or else her code.
pub(crate) fn candidate(language: Language, view: &str, given: Option<&str>) -> String {
    given.map_or_else(|| language.with("names-candidate", [("code", parts::person(view).into())]), shown)
}

fn text(language: Language, party: &Party, did: &str) -> String {
    match (&party.name, &party.domain) {
        (Some(_), _) => party.text(language),
        _ if party.standing == PartyStanding::Barred => party.text(language),
        (None, Some(domain)) => domain.clone(),
        (None, None) => language.with("names-unnamed", [("code", parts::person(did).into())]),
    }
}

/// An organisation's name with its mark. The tick means that a hub has confirmed it, and nothing else.
pub(crate) fn badge(language: Language, party: &Party, did: &str) -> Markup {
    html! {
        @match (party.standing, &party.name, &party.by) {
            (PartyStanding::Confirmed, Some(name), Some(by)) => { bdi { (name) } " " (tag("good", &language.with("party-seal", [("by", by.into())]))) }
            (standing, ..) if standing == PartyStanding::Barred || party.resembles.is_some() => { (tag("care", &party.text(language))) }
            _ => { (text(language, party, did)) }
        }
    }
}

/// The fingerprint of a home's DID, to compare by phone: 80 bits, too many to find another key for. Other kinds of DID have
/// none, since their owners could not look it up.
pub(crate) fn check_code(did: &str) -> Option<String> {
    let letters = did.starts_with("did:key:z6Mk").then(|| parts::digest_letters(did, 16))?;
    Some([&letters[..4], &letters[4..8], &letters[8..12], &letters[12..]].join("-"))
}

/// The result of a check in words.
pub(super) fn website_state(language: Language, check: Option<&WebsiteCheck>) -> Markup {
    let Some(check) = check else {
        return html! { p { (tag("none", &language.say("website-not-checked"))) } };
    };
    let (kind, name) = match check.state {
        WebsiteState::Verified => ("good", "website-verified"),
        WebsiteState::NotConfirmed => ("care", "website-not-confirmed"),
        _ => ("none", "website-not-checked"),
    };
    let why = language.with(&format!("{name}-why"), [("day", dates::day(language, check.at).into())]);
    html! { p { (tag(kind, &language.say(name))) } p.hint { (why) } (frame::technical(language, check.reason.as_deref())) }
}

pub(super) async fn check(site: &Site, sent: &Sent) -> Outcome {
    let Ok(did) = sent.get("did").parse() else { return Ok(Answer::Nothing) };
    site.client().inquiry().check_website(&did, sent.get("website")).await?;
    Ok(Answer::Go(sent.local_path("back").unwrap_or("/inbox").to_owned()))
}

/// An entry of a consent record's data, in the reader's language.
pub(crate) fn shared(language: Language, item: &Shared) -> String {
    match item {
        Shared::Name(name) => language.with("names-shared-name", [("name", name.into())]),
        Shared::Cv(file) => language.with("names-shared-cv", [("file", file.into())]),
        Shared::Words => language.say("audience-words"),
        Shared::Card => language.say("shared-card"),
        Shared::NoCredential => language.say("seen-no-certificate"),
        Shared::NameAndWords => language.say("names-shared-words"),
        Shared::Title(title) => title.clone(),
    }
}
