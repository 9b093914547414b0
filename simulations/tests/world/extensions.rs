//! Attacks, latency models and metrics that another crate registers.

use std::sync::Once;

use knackmesh_protocol::{
    peer::{Input, Output},
    skill::Level,
};
use knackmesh_simulations::{
    attacks::{Attack, Behaviour, Stage},
    extension::Extension,
    latency::{Model, Transmission},
    plan::{Assignment, File, Full, Plan, PlanError, Shipped},
    population::Person,
    run::Run,
    streams::below,
};

const SMALL: &str = r#"
title = "Small"
duration = "20 s"
population = { employers = 2, professionals = 6, skills = 4 }
publications = [{ at = "3 s" }]
queries = [{ at = "10 s", ask = "{skill 1}" }]
"#;

struct Mute;

impl Behaviour for Mute {
    fn intercept(&mut self, _: &mut Stage<'_>, _: &Input) -> Option<Vec<Output>> {
        Some(Vec::new())
    }
}

struct Later(u64);

impl Model for Later {
    fn latency_ms(&mut self, transmission: Transmission<'_>) -> u64 {
        below(transmission.rng, 10);
        transmission.base_ms + self.0
    }
}

fn read(more: &str, settings: &[&str]) -> Result<Plan, PlanError> {
    static REGISTER: Once = Once::new();
    REGISTER.call_once(|| {
        Extension::attack("mute", |_| Box::new(Mute)).register();
        Extension::attack("surround", |_| Box::new(Mute)).placed_like(Attack::Eclipse).register();
        Extension::latency("later", |values| Box::new(Later(values.get("by_ms").unsigned_abs())))
            .parameter("by_ms", 100)
            .register();
        Extension::metric("first_ms", "first search (ms)", |run| {
            Some(run.searches.first()?.elapsed_ms as f64)
        })
        .register();
        Extension::metric("undefined", "not a number", |_| Some(f64::NAN)).register();
    });
    let settings: Vec<Assignment> = settings.iter().map(|setting| setting.parse().unwrap()).collect();
    Plan::read(&format!("{SMALL}{more}"), &settings)
}

fn full(plan: Plan) -> Full {
    let File::Full(file) = plan.file else { panic!("an overlay") };
    file
}

fn run(plan: Plan) -> Run {
    let mut run = Run::new(&full(plan), 1);
    run.advance(u64::MAX).unwrap();
    run
}

#[test]
fn an_added_attack_drives_its_own_nodes_beside_a_built_in_one() {
    let run = run(read("adversaries = { mute = 2, garbage = 1 }", &[]).unwrap());
    let hostile: Vec<_> = (8..11).map(|number| run.world().node(number)).collect();
    assert_eq!(
        hostile.iter().map(|node| node.extension()).collect::<Vec<_>>(),
        [None, Some("mute"), Some("mute")]
    );
    let holds = |at: usize| hostile[at].store.items().count();
    assert!(holds(0) > 0);
    assert_eq!((holds(1), holds(2)), (0, 0));
}

#[test]
fn an_added_attack_can_take_the_places_of_an_eclipse() {
    let run = run(read("adversaries = { surround = 12 }", &[]).unwrap());
    let found = |node| run.observed().queries.iter().find(|query| query.node == node).unwrap().found;
    assert_eq!(found(0), 0);
    assert!(found(1) > 0);
}

#[test]
fn a_latency_model_takes_its_parameter_and_a_metric_sees_the_effect() {
    let more = r#"extensions = { metrics = ["first_ms", "undefined"] }"#;
    let with = |settings: &[&str]| run(read(more, settings).unwrap());
    let first_ms = |run: &Run| run.added_metrics()[0].1.unwrap();
    let (plain, late) = (with(&[]), with(&["extensions.latency=later"]));
    let later = with(&["extensions.latency=later", "extensions.parameters.by_ms=300"]);
    assert!(first_ms(&plain) < first_ms(&late) && first_ms(&late) < first_ms(&later));
    assert_eq!(plain.added_metrics()[1], ("undefined", None));
    let hash = run(read("", &[]).unwrap()).world().trace_hash();
    assert_eq!(plain.world().trace_hash(), hash, "a metric only looks");
    assert_eq!(with(&["extensions.latency=none"]).world().trace_hash(), hash);
    let drawing = with(&["extensions.latency=later", "extensions.parameters.by_ms=0"]);
    assert_eq!(drawing.world().trace_hash(), hash, "a model's draws change no others");
    assert_eq!(with(&[r#"extensions.metrics=["undefined"]"#]).added_metrics(), [("undefined", None)]);
}

#[test]
fn a_plan_with_extensions_reads_back_and_counts_their_nodes() {
    let more = r#"
adversaries = { mute = "20 %", censor = 1 }
extensions = { latency = "later", metrics = ["first_ms"], parameters = { by_ms = 5 } }
sweep = { "extensions.latency" = ["none", "later"] }
"#;
    let plan = read(more, &["population.nodes=20"]).unwrap();
    assert_eq!(Plan::read(&plan.to_toml(), &[]).unwrap(), plan);
    let json = serde_json::to_string(&plan.file).unwrap();
    assert_eq!(serde_json::from_str::<File>(&json).unwrap(), plan.file);
    let file = full(plan);
    assert_eq!((file.scenario(1).nodes(), file.population.employers), (20, 9));
    assert_eq!(file.extension_names(), ["mute", "later", "first_ms"]);
}

#[test]
fn a_name_or_parameter_that_nobody_registered_is_refused() {
    for (more, setting, said) in [
        (
            "adversaries = { mutee = 1 }",
            None,
            "line 7, column 17: there is no `mutee` here; did you mean `mute`?",
        ),
        ("adversaries = { censer = 1 }", None, "did you mean `censor`?"),
        ("extensions = { metrics = [\"first\"] }", None, "there is no `first` here"),
        ("extensions = { metrics = [\"first_ms\", \"first_ms\"] }", None, "named twice"),
        ("extensions = { latency = \"later\", parameters = { by_s = 1 } }", None, "did you mean `by_ms`?"),
        ("extensions = { parameters = { by_ms = 1 } }", None, "no extension of this scenario has parameters"),
        ("sweep = { \"adversaries.mutee\" = [1] }", None, "did you mean `mute`?"),
        (
            "",
            Some("extensions.latency=unheard_of"),
            "--set extensions.latency: there is no `unheard_of` here; write one of none, later, or run the program that adds it",
        ),
    ] {
        let message = read(more, setting.as_slice()).unwrap_err().to_string();
        assert!(message.contains(said), "{more}: {message}");
    }
    let hubs = Shipped::named("hubs").unwrap();
    for setting in ["adversaries.mute=1", "extensions.latency=later"] {
        assert!(
            hubs.plan(&[setting.parse().unwrap()])
                .unwrap_err()
                .to_string()
                .contains("fidelity hubs models only")
        );
    }
}

#[test]
#[should_panic(expected = "the name `censor` is taken")]
fn a_built_in_attack_cannot_be_replaced() {
    Extension::attack("censor", |_| Box::new(Mute)).register();
}

#[test]
fn liars_claim_more_than_they_would_and_the_top_results_are_shared_out() {
    let market = |more: &str| {
        let settings = [
            "population.nodes=45",
            "adversaries.inflate=25 %",
            "duration=52 s",
            "queries.0.until=46 s",
            more,
        ];
        let settings: Vec<Assignment> = settings.iter().map(|setting| setting.parse().unwrap()).collect();
        run(Shipped::named("labour-market").unwrap().plan(&settings).unwrap())
    };
    let shares =
        |run: &Run| run.added_metrics().iter().map(|(_, share)| share.unwrap()).collect::<Vec<f64>>();
    let stated = market("queries.0.ask={advert}");
    let world = stated.world();
    for number in world.scenario.hostile(0)..world.scenario.nodes() {
        let claims = |person: &Person| person.content.as_ref().unwrap().0.claims().to_vec();
        let liar = claims(&world.node(number).person);
        let honest = claims(&world.population().person(&world.scenario, number, world.scenario.start));
        assert!(liar.len() >= honest.len());
        // The last claim is the area.
        let mut bare = liar[..liar.len() - 1].iter().filter(|claim| claim.backing().is_none());
        assert!(bare.all(|claim| claim.level() == Some(Level::MAX)), "{liar:?}");
        assert!(honest.iter().filter(|claim| claim.backing().is_some()).all(|claim| liar.contains(claim)));
    }
    let of_stated = shares(&stated);
    assert!(of_stated.iter().all(|share| *share > 0.0), "{of_stated:?}");
    assert!((of_stated.iter().sum::<f64>() - 1.0).abs() < 1e-9, "{of_stated:?}");
    assert_eq!(shares(&market("queries.0.ask={advert} tier:issuer"))[2], 0.0);
}
