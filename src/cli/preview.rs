//! `knack preview`.

use std::process::ExitCode;

use knackmesh_protocol::{
    consent::{Present, Readers},
    text::{counted, shown},
    vocabulary::{Vocabulary, licence},
};
use serde::Serialize;

use super::{
    Outcome, Screen, audience, client, exposure, lease,
    publish::Chosen,
    screen::{STRONG, WEAK, short},
};
use crate::{
    api::{PreviewReport, ProofsOrder, hub::membership::Membership, place, publication::GetPublication},
    client::{
        privacy::Exposure,
        publication::{OfferedPreview, ProofOffer, Publish},
    },
    home::Home,
    taxonomies,
};

/// Show exactly what readers would see if you published now, and who they are
///
/// Nothing is published. The preview ends with the facts by which your employer could
/// recognise you. With --verbose it spells out every identifier too: the published record contains nothing else.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack preview\n  knack preview --leave-out 2")]
pub struct Args {
    /// Who would get a presentation automatically: ask, verified_org or anyone [default: the previous choice, initially ask]
    #[arg(long, value_name = "POLICY")]
    present: Option<Present>,

    #[command(flatten)]
    claims: Chosen,

    #[command(flatten)]
    audience: audience::Choice,

    /// Include the proofs that `knack publish --proofs` would attach
    #[arg(long)]
    proofs: bool,

    /// Also include proofs that link your pseudonym to your DID, or to an earlier publication
    #[arg(long, requires = "proofs")]
    linkable: bool,
}

#[derive(Serialize)]
struct Report<'a> {
    #[serde(flatten)]
    preview: &'a PreviewReport,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    hubs: Vec<String>,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    proof_offers: &'a [ProofOffer],
    exposure: &'a Exposure,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let proofs = ProofsOrder { attach: self.proofs, linkable: self.linkable };
        let draft = Publish {
            present: self.present,
            proofs,
            proofs_from: self.claims.proofs_from.clone(),
            claims: self.claims.into(),
            visibility: self.audience.applied(&client(home)).await?,
            ..Publish::default()
        };
        let visibility = match draft.visibility.clone() {
            Some(tried) => tried,
            None => client(home).publication().visibility().await?,
        };
        let OfferedPreview { preview, proof_offers, .. } =
            client(home).publication().preview_with_offers(draft).await?;
        let hubs = client(home).publication().hubs().await?;
        let exposure = client(home).privacy().exposure(Some(&preview.content)).await?;
        let report = Report {
            preview: &preview,
            hubs: hubs.iter().map(Membership::label).collect(),
            proof_offers: &proof_offers,
            exposure: &exposure,
        };
        screen.show(&report, || {
            let vocabulary = taxonomies::vocabulary(home);
            print(&preview, &hubs, &vocabulary, screen);
            exposure::print(&exposure, &preview, screen);
            super::publish::tell_offers(&proof_offers, screen);
            exposure::notices(&exposure).iter().for_each(|line| screen.say(line));
        });
        lease::warn_of_hubs(&hubs, preview.readers, screen);
        audience::tell_matches(&client(home), &visibility, screen).await?;
        audience::tell_discretion(&client(home), screen).await?;
        if client(home).call(GetPublication).await?.differs_from(&preview.content) {
            screen.say("this is a draft: until `knack publish`, others see what `knack status` lists");
        }
        Ok(ExitCode::SUCCESS)
    }
}

fn print(p: &PreviewReport, hubs: &[Membership], vocabulary: &Vocabulary, screen: &Screen) {
    let is_public = p.readers == Readers::Everybody;
    let who = if is_public { "A stranger" } else { "A confirmed employer" };
    let node = if hubs.is_empty() { "your node's peer id" } else { "your hub" };
    data!("{STRONG}{who} will see{STRONG:#} your pseudonym, {node}, and");
    detail!(screen, "  record      {} bytes and a signature", p.bytes);
    detail!(screen, "  pseudonym   {}", p.view);
    detail!(screen, "  node        {}", p.node);
    for (hub, role) in hubs.iter().zip(["hub", "standby hub"]) {
        data!("  {role:<11} {}", shown(&hub.label()));
    }
    if !is_public {
        let count = p.employers.map(|count| format!(": {} today", counted(count, "employer")));
        data!("  readers     {}{}", audience::readers(p.readers), count.unwrap_or_default());
    }
    audience::hiding(p.readers, &p.hidden).iter().for_each(|line| data!("  hide list   {line}"));
    data!("  presents    {}", p.present);
    data!("  headline    {}", p.content.headline());
    let own = p.content.own_words();
    for (kind, texts) in [("job titles", own.titles()), ("keywords", own.keywords())] {
        if !texts.is_empty() {
            data!("  {kind:<11} {}", texts.join(", "));
        }
    }
    let words = Vec::from_iter(p.content.word_list().terms());
    if !words.is_empty() {
        data!("  words       {}", words.join(", "));
    }
    super::profile::introduced(p.content.introduction())
        .iter()
        .for_each(|line| data!("  about you   {line}"));
    let terms = p.content.terms();
    let list = |name: &str, items: Vec<String>| match items.is_empty() {
        true => detail!(screen, "  {name:<11} not stated"),
        false => data!("  {name:<11} {}", items.join(", ")),
    };
    list("region", terms.region.iter().map(ToString::to_string).collect());
    if let Some(area) = p.content.area() {
        data!("  area        {}, at least 20 km across", place::described(area));
    }
    if let Some(hours) = p.content.hours() {
        data!("  hours       {hours}");
    }
    list("languages", terms.languages.iter().map(ToString::to_string).collect());
    list("modes", terms.modes.iter().map(ToString::to_string).collect());
    list("available", terms.available.iter().map(ToString::to_string).collect());
    let near = p.content.area().and_then(|area| area.town());
    super::profile::stated(p.content.particulars(), near)
        .iter()
        .for_each(|line| data!("  you state   {line}"));
    for (claim, number) in p.content.claims().iter().zip(1..) {
        let kind = match claim.skill() {
            id if id.is_occupation() => "occupation, ",
            id if licence::is_exact(id) => "credential, ",
            _ => "",
        };
        let name = vocabulary.display_name(claim.skill());
        let level = match claim.level().filter(|_| !licence::is_exact(claim.skill())) {
            None if claim.weight().is_some() => "earlier or lesser work, ".to_owned(),
            Some(level) => format!("level {level}, "),
            None => String::new(),
        };
        data!("  claim {number:<5} {name}: {kind}{level}tier {}", claim.tier());
        detail!(screen, "    {WEAK}{}{WEAK:#}", claim.skill());
        if let Some(backing) = claim.backing() {
            let issuer = backing.issuer.to_string();
            let issuer = if screen.verbose { issuer } else { short(&issuer) };
            data!("    issuer {issuer}, awarded {}", backing.awarded);
            detail!(screen, "    {WEAK}commitment {}{WEAK:#}", backing.commitment);
        }
        if let Some(proof) = claim.proof() {
            data!("    proven by proof {proof}");
        }
    }
    for (at, proof) in p.content.proofs().iter().enumerate() {
        detail!(screen, "  proof {at}     {proof}");
    }
    if p.linked {
        data!("{STRONG}These proofs link{STRONG:#} your pseudonym to your DID, or to an earlier publication");
    }
    data!("{STRONG}{who} will not see{STRONG:#} your DID, your credentials, your name, anything else");
    if !own.is_empty() {
        data!(
            "  {WEAK}people who know you may recognise your job titles and keywords; --leave-out WORD removes one{WEAK:#}"
        );
    }
    if !words.is_empty() {
        data!(
            "  {WEAK}people who know your work may recognise your words; `knack profile --drop-word WORD` removes one{WEAK:#}"
        );
    }
    for line in &p.left_out {
        data!("  left out    {line}");
    }
    if !p.unticked.is_empty() {
        let fields = p.unticked.iter().map(|field| field.name()).collect::<Vec<_>>().join(",");
        data!("  left out    {fields}: everybody could read this; `--public-fields {fields}` adds it");
    }
    p.withheld.iter().for_each(|one| data!("  credential  {}", audience::withheld(one)));
    match &p.card {
        Some(card) => {
            let labels =
                card.claims().iter().map(|claim| vocabulary.display_name(claim.skill()).into_owned());
            let facts = labels.chain(card.terms().region.iter().map(ToString::to_string)).collect::<Vec<_>>();
            data!(
                "{STRONG}A stranger will see{STRONG:#} a card under another key, which `--no-card` leaves out"
            );
            data!("  card        {}", facts.join(", "));
        }
        None if !is_public => data!("{STRONG}A stranger will see{STRONG:#} nothing"),
        None => {}
    }
}
