//! What singles the owner out, in the words of `knack preview` and `knack publish`.

use knackmesh_protocol::{consent::Readers, summary::Identifier};

use super::screen::{STRONG, Screen};
use crate::api::PreviewReport;
use crate::client::privacy::{Exposure, Fact, Warning};

pub(super) fn fact(fact: &Fact) -> String {
    match fact {
        Fact::HiddenIssuer { domain } => {
            format!("a credential from {domain}, which you hide from: they know whom they gave it")
        }
        Fact::SharedCredential { profile } => {
            format!("a credential that your profile {profile} shows too: it links the two")
        }
        Fact::SharedClaims { profile } => {
            format!("mostly the claims that your profile {profile} shows: that links the two")
        }
        Fact::Issuers => "the issuers and months of your credentials".to_owned(),
        Fact::CredentialTitles => "the titles of your credentials".to_owned(),
        Fact::Proofs => "the attached proofs".to_owned(),
        Fact::OwnWords => "your own job titles and keywords".to_owned(),
        Fact::Introduction => "your introduction; read it once more for names and contact details".to_owned(),
        Fact::CareerStage => "your career stage".to_owned(),
        Fact::Area => "your area".to_owned(),
        Fact::Available => "the day from which you are available".to_owned(),
    }
}

pub(super) fn warning(warning: &Warning) -> String {
    let kind = match warning.kind {
        Identifier::Contact => "contact details",
        Identifier::Name => "a name",
        _ => "a hint at your age",
    };
    format!("\"{}\" in your introduction looks like {kind}", warning.text)
}

pub(super) fn print(exposure: &Exposure, preview: &PreviewReport, screen: &Screen) {
    let is_public = preview.readers == Readers::Everybody;
    let who = if is_public { "Anybody" } else { "An employer" };
    if !exposure.warnings.is_empty() {
        data!("{STRONG}{who} will be able to read this{STRONG:#}");
        exposure.warnings.iter().for_each(|one| data!("  ! {}", warning(one)));
    }
    let (links, facts): (Vec<_>, Vec<_>) = exposure.facts.iter().partition(|one| one.links_profiles());
    if !links.is_empty() {
        data!("{STRONG}{who} could link your profiles by{STRONG:#}");
        links.iter().for_each(|one| data!("  ! {}", fact(one)));
    }
    if !facts.is_empty() && (is_public || preview.hidden.is_empty()) {
        data!("{STRONG}Your employer could recognise you by{STRONG:#}");
        facts.iter().for_each(|one| data!("  ! {}", fact(one)));
        match is_public {
            true => data!("  `knack profile --discreet yes` leaves these out"),
            false => data!("  `knack publish --hide-from NAME` keeps your profile from it"),
        }
    }
    if !(exposure.discreet || (screen.verbose && is_public)) {
        return;
    }
    data!("{STRONG}Even a discreet profile can be recognised by{STRONG:#}");
    data!("  rare skills and languages, your hub, and the times when you publish and hide");
    data!("  a credential that you show, which names your DID: your employer can ask under another name");
}

/// What the switch cannot do for this profile, and the offer of a fresh pseudonym.
pub(super) fn notices(exposure: &Exposure) -> Vec<&'static str> {
    let Exposure { discreet, published_openly, returns, direct, .. } = *exposure;
    let all = [
        (
            discreet,
            "searches by town or for verified skills can miss a discreet profile; you can still show credentials when you accept",
        ),
        (discreet && direct, "without a hub, others see your node's IP address: `knack join LINK` hides it"),
        (
            discreet && published_openly,
            "this pseudonym was published with more details, which others may have kept: `knack profile renew` gives you a fresh one",
        ),
        (
            returns && !(discreet && published_openly),
            "whoever saw this pseudonym before recognises it: `knack profile renew` gives you a fresh one",
        ),
    ];
    all.into_iter().filter_map(|(is_true, notice)| is_true.then_some(notice)).collect()
}
