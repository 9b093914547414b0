//! Gaps, likeness of work, demand and paths: what needs, claims and offers come to, to the point.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    growth::{self, By, Course, Gain, Holding, Need, Opening},
    skill::{Level, SkillId, Tier},
    vocabulary::{
        IDF_UNKNOWN, Resolution, Vocabulary,
        usual::{Trade, neighbours, usual},
    },
};
use serde::Deserialize;
use serde_json::{Value, json};

use super::{Case, fixtures::skill};

/// An offer as a case states it.
#[derive(Deserialize)]
struct Offer {
    id: String,
    gains: Vec<Gain>,
    needs: Vec<Need>,
    cost: u64,
    days: u32,
}

pub fn outcome(case: &Value) -> Value {
    match case {
        _ if case.get("offers").is_some() => path(case),
        _ if case.get("roles").is_some() => demand(case),
        _ if case.get("must").is_some() => gap(case),
        _ => likeness(case),
    }
}

fn read<T: serde::de::DeserializeOwned>(case: &Value, name: &str) -> T {
    serde_json::from_value(case[name].clone()).unwrap_or_else(|e| panic!("{name}: {e}"))
}

fn gap(case: &Value) -> Value {
    let (must, holdings): (Vec<Need>, Vec<Holding>) = (read(case, "must"), read(case, "holdings"));
    let (weights, usual): (BTreeMap<SkillId, u32>, BTreeMap<SkillId, u32>) =
        (read(case, "weights"), read(case, "usual"));
    let weight = |id: &SkillId| weights.get(id).copied().unwrap_or(IDF_UNKNOWN);
    let gap = growth::gap(&must, &holdings, weight, |id| usual.get(id).copied().unwrap_or_default());
    let line = |line: &growth::Line| json!({"skill": line.need.skill(), "state": line.state, "share": line.share, "points": line.points});
    let lines: Vec<Value> = gap.0.iter().map(line).collect();
    json!({"ready": gap.ready(), "of": gap.of(), "percent": gap.percent(), "lines": lines})
}

fn likeness(case: &Value) -> Value {
    let weights: BTreeMap<SkillId, u32> = read(case, "weights");
    let held: BTreeSet<&str> =
        case["skills"].as_array().unwrap().iter().map(|s| s.as_str().unwrap()).collect();
    let occupations = case["occupations"].as_array().unwrap();
    let trades: Vec<Trade<&str>> = occupations.iter().map(trade).collect();
    let weight = |id: &str| weights.get(&skill(id)).copied().unwrap_or(IDF_UNKNOWN);
    let near = neighbours(&held, &trades, weight);
    let near: Vec<Value> =
        near.into_iter().map(|(at, alike)| json!([occupations[at]["id"], alike])).collect();
    json!({"neighbours": near, "usual": usual(&held, &trades, weight)})
}

fn trade(occupation: &Value) -> Trade<&str> {
    let set = |name: &str| occupation[name].as_array().unwrap().iter().map(|s| s.as_str().unwrap()).collect();
    Trade { essential: set("essential"), optional: set("optional") }
}

fn demand(case: &Value) -> Value {
    let roles: Vec<(String, Vec<Need>)> =
        case["roles"].as_array().unwrap().iter().map(|role| (read(role, "by"), read(role, "must"))).collect();
    let openings: Vec<Opening<'_>> = roles.iter().map(|(by, must)| Opening { by, must }).collect();
    let rows = growth::demand(&openings, &read::<Vec<Holding>>(case, "holdings"));
    let row = |row: &growth::Demand| json!({"skill": row.skill, "organisations": row.organisations, "opens": row.opens});
    rows.iter().map(row).collect()
}

fn path(case: &Value) -> Value {
    let offers: Vec<Offer> = read(case, "offers");
    let course = |Offer { id, gains, needs, cost, days }| Course { id, gains, needs, cost, days };
    let courses: Vec<Course> = offers.into_iter().map(course).collect();
    let by = if case["by"] == "cost" { By::Cost } else { By::Days };
    let (needs, holdings): (Vec<Need>, Vec<Holding>) = (read(case, "needs"), read(case, "holdings"));
    let path = growth::path(&needs, &holdings, &courses, by);
    let chosen = || path.order.iter().map(|at| &courses[*at]);
    json!({
        "order": chosen().map(|course| &course.id).collect::<Vec<_>>(),
        "cost": chosen().map(|course| course.cost).sum::<u64>(),
        "days": chosen().map(|course| course.days).sum::<u32>(),
        "unoffered": path.unoffered.iter().map(Need::skill).collect::<Vec<_>>(),
        "best": path.is_best,
    })
}

pub fn cases() -> Vec<Case> {
    let weights = json!({"urn:a": 1000, "urn:b": 2000, "urn:c": 3000});
    let mut cases = vec![
        (
            "gap-every-state",
            json!({
                "description": "met, to be proven, to be raised, asked about, near, new; the last is in no table of weights",
                "weights": weights,
                "holdings": holdings("a3 b3 c3:issuer"),
                "must": needs("a3 b3:issuer c4 d2 e3 f3"),
                "usual": {"urn:d": 400, "urn:e": 399},
            }),
        ),
        (
            "gap-alternatives",
            json!({
                "description": "the best of several claims counts; the share is that of the rarest alternative",
                "weights": weights,
                "holdings": holdings("a4 b2:issuer"),
                "must": needs("a|b4:peer c3"),
                "usual": {},
            }),
        ),
        (
            "usual",
            json!({
                "description": "what people in the occupations most like one's own have; what is of use counts half",
                "weights": weights,
                "occupations": [
                    {"id": "urn:o1", "essential": ["urn:a", "urn:b", "urn:c"], "optional": ["urn:d"]},
                    {"id": "urn:o2", "essential": ["urn:a", "urn:e"], "optional": []},
                    {"id": "urn:o3", "essential": ["urn:f"], "optional": ["urn:a"]},
                ],
                "skills": ["urn:a", "urn:b"],
            }),
        ),
        (
            "demand-one-voice",
            json!({
                "description": "three roles of one organisation count once; what would open a role by itself",
                "roles": [
                    {"by": "did:a", "must": needs("a3 b3")},
                    {"by": "did:a", "must": needs("a3 c3")},
                    {"by": "did:a", "must": needs("a3")},
                    {"by": "did:b", "must": needs("b3 c3")},
                    {"by": "did:c", "must": needs("b3")},
                ],
                "holdings": holdings("b3"),
            }),
        ),
        path_case(
            "path-bundle",
            "one dear offer is cheaper than two cheap ones",
            "",
            "a3 b3",
            &[("1", "a3", "", 60, 1), ("2", "b3", "", 60, 1), ("3", "a3 b3", "", 100, 1)],
        ),
        path_case(
            "path-prerequisite",
            "a cheap offer asks for what costs more than it saves",
            "",
            "a3",
            &[("1", "a3", "b3", 50, 1), ("2", "b3", "", 60, 1), ("3", "a3", "", 100, 1)],
        ),
        path_case(
            "path-shared-prerequisite",
            "what two offers ask for is paid once",
            "",
            "a3 c3",
            &[
                ("1", "a3", "b3", 50, 1),
                ("2", "b3", "", 60, 1),
                ("3", "a3", "", 100, 1),
                ("4", "c3", "b3", 50, 1),
                ("5", "c3", "", 100, 1),
            ],
        ),
        path_case(
            "path-examination",
            "able and unproven: the examination is enough",
            "a3",
            "a3:issuer",
            &[("1", "a3", "a3", 20, 1), ("2", "a3", "", 100, 1)],
        ),
        path_case(
            "path-circle",
            "two offers that ask for each other lead nowhere",
            "",
            "a3",
            &[("1", "a3", "b3", 100, 1), ("2", "b3", "a2", 100, 1)],
        ),
        path_case(
            "path-fewest-then-least-id",
            "equal in price: fewer offers, then the least ids",
            "",
            "a3 b3",
            &[
                ("1", "a3", "", 50, 1),
                ("2", "b3", "", 50, 1),
                ("4", "a3 b3", "", 100, 2),
                ("3", "a3 b3", "", 100, 2),
            ],
        ),
        path_case(
            "path-accredited",
            "no offer leads to the tier accredited",
            "",
            "a3:accredited",
            &[("1", "a3", "", 100, 1)],
        ),
        path_case(
            "path-unoffered",
            "what nobody teaches is listed, the rest is closed",
            "",
            "a3 b5",
            &[("1", "a3 b3", "", 100, 1)],
        ),
    ];
    cases.extend(changes());
    cases
}

fn path_case(
    name: &'static str,
    description: &str,
    held: &str,
    wanted: &str,
    offers: &[(&str, &str, &str, u64, u32)],
) -> Case {
    let offer = |(id, gains, asks, cost, days): &(&str, &str, &str, u64, u32)| {
        let gains: Vec<Value> =
            holdings(gains).into_iter().map(|h| json!({"skill": h.skill, "level": h.level})).collect();
        json!({"id": id, "gains": gains, "needs": needs(asks), "cost": cost, "days": days})
    };
    let offers: Vec<Value> = offers.iter().map(offer).collect();
    let case = json!({
        "description": description,
        "holdings": holdings(held),
        "needs": needs(wanted),
        "offers": offers,
        "by": "cost",
    });
    (name, case)
}

/// Needs such as `a3`, or `a|b4:peer`.
fn needs(text: &str) -> Vec<Need> {
    let one = |word: &str| {
        let (word, tier) = word.split_once(':').unwrap_or((word, "claimed"));
        let (skills, level) = word.split_at(word.len() - 1);
        let mut skills = skills.split('|').map(|name| skill(&format!("urn:{name}")));
        Need::new(skills.next().unwrap(), skills.collect(), number(level), tier.parse().unwrap()).unwrap()
    };
    text.split_whitespace().map(one).collect()
}

fn holdings(text: &str) -> Vec<Holding> {
    let one = |need: Need| Holding::new(need.skill().clone(), need.level(), need.tier());
    needs(text).into_iter().map(one).collect()
}

fn number(level: &str) -> Level {
    level.parse::<u8>().unwrap().try_into().unwrap()
}

/// A change of work, as `changes.tsv` has it.
#[derive(Default)]
struct Change {
    title: &'static str,
    have: Vec<Holding>,
    must: Vec<Need>,
    offers: Vec<Value>,
}

/// Of each change of work in `changes.tsv` the gap, the cheapest path and the quickest.
fn changes() -> Vec<Case> {
    let vocabulary = Vocabulary::standard();
    let id = |name: &str| match vocabulary.exact(name) {
        Some(Resolution::Unique(id)) => id,
        other => panic!("{name}: {other:?}"),
    };
    let need = |names: &str, level: &str, tier: &str| {
        let mut skills = names.split('|').map(id);
        let tier: Tier = tier.parse().unwrap();
        Need::new(skills.next().unwrap(), skills.collect(), number(level), tier).unwrap()
    };
    let mut changes: Vec<Change> = Vec::new();
    for line in include_str!("changes.tsv").lines().filter(|line| !line.is_empty() && !line.starts_with('#'))
    {
        let cells: Vec<&'static str> = line.split('\t').collect();
        if let ["change", title] = cells[..] {
            changes.push(Change { title, ..Change::default() });
            continue;
        }
        let change = changes.last_mut().unwrap();
        match cells[..] {
            ["have", name, level, tier] => {
                change.have.push(Holding::new(id(name), number(level), tier.parse().unwrap()));
            }
            ["must", names, level, tier] => change.must.push(need(names, level, tier)),
            ["offer", title, cost, days, gains, ref asks @ ..] => {
                let gain = |text: &str| {
                    let (name, level) = text.rsplit_once('=').unwrap();
                    json!({"skill": id(name), "level": number(level)})
                };
                let asked = |text: &str| {
                    let parts: Vec<&str> = text.rsplitn(3, '=').collect();
                    need(parts[2], parts[1], parts[0])
                };
                change.offers.push(json!({
                    "id": format!("{:02}", change.offers.len()),
                    "title": title,
                    "gains": gains.split(';').map(gain).collect::<Vec<_>>(),
                    "needs": asks.iter().flat_map(|asks| asks.split(';')).map(asked).collect::<Vec<_>>(),
                    "cost": cost.parse::<u64>().unwrap(),
                    "days": days.parse::<u32>().unwrap(),
                }));
            }
            _ => panic!("{line}"),
        }
    }
    changes.into_iter().flat_map(|change| change.cases(&vocabulary)).collect()
}

impl Change {
    fn cases(self, vocabulary: &Vocabulary) -> Vec<Case> {
        let Change { title, have, must, offers } = self;
        let held: Vec<SkillId> = have.iter().map(|holding| holding.skill.clone()).collect();
        let usual = vocabulary.usual(&held);
        let skills = || must.iter().flat_map(Need::any_of);
        let weights: BTreeMap<&SkillId, u32> = skills().map(|id| (id, vocabulary.idf(id))).collect();
        let usual: BTreeMap<&SkillId, u32> = skills().filter_map(|id| Some((id, *usual.get(id)?))).collect();
        let said = title.replace('-', " ");
        let name = |what: &str| -> &'static str { format!("{what}-{title}").leak() };
        let path = |by: &str| {
            json!({
                "description": format!("{said}, by {by}; prices in cents are made up"),
                "holdings": have,
                "needs": must,
                "offers": offers,
                "by": by,
            })
        };
        let gap = json!({
            "description": format!("{said}; weights and what is usual are those of the standard table"),
            "weights": weights,
            "holdings": have,
            "must": must,
            "usual": usual,
        });
        vec![(name("gap"), gap), (name("cheapest"), path("cost")), (name("quickest"), path("days"))]
    }
}
