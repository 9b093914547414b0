//! The second demonstration: a team is staffed by proof, does its work, and its members are found by what they earned.
//!
//! Six real nodes on loopback. At its end it compares what came out with what had to, and fails when they differ.

use std::{collections::BTreeMap, time::Duration};

use futures::future::try_join_all;
use knackmesh_protocol::{
    consent::Present,
    growth::{Gain, Need},
    skill::{Level, SkillId, Tier},
    team::State,
    vocabulary::Vocabulary,
};
use serde::Serialize;
use tempfile::TempDir;
use tokio::time::Instant;

use super::{Actor, PATIENCE, Progress, Steps, broken, start_all};
use crate::{
    api::{
        ContractReport, Error, Exit, ImportOrder, Invitation, IssueOrder, Proposal, QueryOrder,
        search::candidate::SearchReport, wallet::ImportCredential,
    },
    clock::now,
    node::skill_named,
};

/// What another employer asks afterwards.
pub const QUERY: &str = "(\"migrate existing data\">=4 OR \"lead a team\">=4) tier:peer";

const TITLE: &str = "Move the payroll to the cloud";

/// A seat, and who asks for it.
struct Place {
    name: &'static str,
    /// A skill and its level, which that one proves.
    needs: (&'static str, u8),
    gains: (&'static str, u8),
    who: &'static str,
}

const SEATS: [Place; 2] = [
    Place { name: "migration", needs: ("kubernetes", 3), gains: ("migrate existing data", 4), who: "Ada" },
    Place { name: "lead", needs: ("project management", 4), gains: ("lead a team", 4), who: "Ben" },
];

/// Who says of herself that she can do it, and has nobody's word for it.
const UNPROVEN: &str = "Chloe";

/// What the demonstration prints with `--json`.
#[derive(Clone, Debug, Serialize)]
pub struct TeamReport {
    /// The contract at its end, as the sponsor sees it.
    pub contract: ContractReport,
    /// Who was refused, and why.
    pub refused: BTreeMap<&'static str, String>,
    /// What another employer's query found.
    pub query: SearchReport,
    /// The cast by view or DID, which only the demonstration knows.
    pub names: BTreeMap<String, String>,
    /// How long each step took, in milliseconds, in order.
    pub timings_ms: serde_json::Map<String, serde_json::Value>,
}

/// Runs it; `say` is told of each step as it begins, goes on and is done.
///
/// # Errors
/// When a node fails, or the outcome is not what it must be.
pub async fn run(say: impl Fn(Progress<'_>)) -> Result<TeamReport, Error> {
    let dir = TempDir::with_prefix("knack-demo-")
        .map_err(|e| Error::new(Exit::Failed, format!("no temporary folder: {e}"), "free some disk space"))?;
    let mut steps = Steps::new(&say);
    let names = ["City College", "Mill", "Forge", "Ada", "Ben", UNPROVEN];
    steps.begin("nodes start", names.len());
    let cast = start_all(dir.path(), &names, &[], &steps).await?;
    let [college, mill, forge, members @ ..] = cast.as_slice() else {
        return Err(broken("the cast", "is not complete"));
    };
    steps.done("start", &format!("{} nodes run, each with its own keys, home and sockets", cast.len()));

    steps.begin("the college awards badges", 1);
    let level = |number: u8| Level::try_from(number).map_err(|e| broken(TITLE, &e.to_string()));
    for Place { needs: (skill, at), who, .. } in SEATS {
        let holder = find(members, who)?;
        let order = IssueOrder::new(holder.did.clone(), vec![skill.to_owned()], level(at)?);
        let text = college.named(college.client.issuer().sign_badge(order).await)?;
        let name = format!("{skill}.json");
        holder.named(holder.client.call(ImportCredential(ImportOrder { name, text, email: None })).await)?;
    }
    steps.done("issue", "Ada and Ben have a badge each by City College; Chloe has only her own word");

    steps.begin("Mill proposes a contract", 1);
    let vocabulary = Vocabulary::standard();
    let skill = |name: &str| -> Result<SkillId, Error> { skill_named(name, &vocabulary) };
    let mut seats = Vec::new();
    for Place { name, needs: (needs, at), gains: (gains, to), .. } in SEATS {
        let need = Need::new(skill(needs)?, Vec::new(), level(at)?, Tier::Claimed);
        let need = need.map_err(|e| broken(TITLE, &e.to_string()))?;
        seats.push((name.to_owned(), vec![need], vec![Gain { skill: skill(gains)?, level: level(to)? }]));
    }
    let proposal = Proposal {
        title: TITLE.to_owned(),
        seats,
        issuers: vec![college.did.clone()],
        quorum: 2,
        ends: now().plus_ms(86_400_000),
    };
    let contract = mill.named(mill.client.team().propose(proposal).await)?;
    let invitation: Invitation = contract
        .invitation
        .parse()
        .map_err(|e: crate::api::NotAnInvitation| broken("Mill", &e.to_string()))?;
    let id = contract.row.id.to_string();
    steps.done("propose", &format!("Mill needs people for: {TITLE}; what City College says counts"));

    steps.begin("people ask for seats", members.len());
    let mut refused = BTreeMap::new();
    for member in members {
        member.named(member.client.team().follow(invitation.clone()).await)?;
        seen(member, &id, |_| true).await?;
        let seat = SEATS.iter().find(|seat| seat.who == member.name).map_or(SEATS[0].name, |seat| seat.name);
        match (member.client.team().join(&id, seat).await, member.name == UNPROVEN) {
            (Ok(_), false) => {}
            (Err(refusal), true) => {
                refused.insert(UNPROVEN, refusal.message);
            }
            (Ok(_), true) => return Err(broken(UNPROVEN, "could ask for a seat without any proof")),
            (Err(refusal), false) => return member.named(Err(refusal)),
        }
        steps.advance();
    }
    let has_all = |report: &ContractReport| report.places.iter().all(|seat| !seat.applicants.is_empty());
    seen(mill, &id, has_all).await?;
    steps.done(
        "join",
        "Ada and Ben show their badges to the team, and to nobody else; Chloe has none to show",
    );

    steps.begin("Mill gives the seats", 1);
    mill.named(mill.client.team().assign(&id, Vec::new()).await)?;
    for actor in members {
        seen(actor, &id, |report| report.row.state == State::Active).await?;
    }
    steps.done("assign", "every seat is filled, and all nodes agree on that without anybody in the middle");

    steps.begin("the work is done", 1);
    mill.named(mill.client.team().finish(&id).await)?;
    for Place { who, .. } in SEATS {
        let member = find(members, who)?;
        seen(member, &id, |report| report.finished).await?;
        member.named(member.client.team().agree(&id).await)?;
    }
    for Place { who, .. } in SEATS {
        seen(find(members, who)?, &id, |report| !report.awarded.is_empty()).await?;
    }
    let contract = seen(mill, &id, |report| report.row.state == State::Complete).await?;
    steps
        .done("finish", "Mill and both members agree that it succeeded; each is awarded what the seat gives");

    steps.begin("they are found by what they earned", 1);
    for Place { who, .. } in SEATS {
        find(members, who)?.publish(3_600_000, Some(Present::Anyone)).await?;
    }
    forge.knows(SEATS.len()).await?;
    forge.trust(mill, &mill.name).await?;
    let order = QueryOrder {
        query: QUERY.to_owned(),
        top: 10,
        beside: Default::default(),
        deadline_ms: 20_000,
        purpose: "demonstration of a recruitment query".into(),
        retention_days: 1,
        contact: "demo@example.org".to_owned(),
        fetch: false,
    };
    let query = forge.query(order).await?;
    for Place { who, .. } in SEATS {
        let view = &find(members, who)?.view;
        if !query.results.iter().any(|row| row.view == *view && row.verified && row.recognised) {
            return Err(broken(who, "was not found by what the project gave"));
        }
    }
    steps.done("query", &format!("Forge, which knows Mill, asked: {QUERY}"));

    let names = cast
        .iter()
        .flat_map(|actor| [actor.view.clone(), actor.did.to_string()].map(|key| (key, actor.name.clone())));
    let report = TeamReport { contract, refused, query, names: names.collect(), timings_ms: steps.timings };
    try_join_all(cast.into_iter().map(|actor| actor.node.stop())).await?;
    Ok(report)
}

fn find<'a>(members: &'a [Actor], name: &str) -> Result<&'a Actor, Error> {
    members.iter().find(|actor| actor.name == name).ok_or_else(|| broken(name, "is not in the cast"))
}

/// The contract once it stands so for somebody.
async fn seen(
    actor: &Actor,
    contract: &str,
    is_so: impl Fn(&ContractReport) -> bool,
) -> Result<ContractReport, Error> {
    let until = Instant::now() + PATIENCE;
    while Instant::now() < until {
        if let Some(report) = actor.named(actor.client.team().get(contract).await)?
            && is_so(&report)
        {
            return Ok(report);
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    Err(broken(&actor.name, "does not see how the contract stands"))
}
