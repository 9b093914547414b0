//! The rules of `src/node`, where a feature's folder holds three layers: `api`, code on the open home, and `node`.

use super::{
    Siblings, caught, layers, made_up, none, read, root,
    source::{self, Source},
    upward_uses,
};

/// The layers of the crate. The last one has the features and the runtime.
fn node_layers() -> Vec<Vec<String>> {
    layers(&read("src/node/lib.rs"))
}

fn node_sources() -> Vec<Source> {
    let mut sources = source::load(&root().join("src/node"));
    sources.retain(|source| source.file != "no_index.rs");
    sources
}

/// The feature or the runtime that a source belongs to, and the module below that.
fn place<'s>(layers: &[Vec<String>], source: &'s Source) -> Option<(&'s str, &'s str)> {
    let first = source.module.first().filter(|first| layers.last().expect("a layer").contains(first))?;
    Some((first.as_str(), source.module.get(1).map_or("", String::as_str)))
}

/// `NOUN/api` is in the layer of `api`. Only its re-exports and its list of operations may point down.
fn wrong_uses(layers: &[Vec<String>], sources: Vec<Source>) -> Vec<String> {
    let mut broken = Vec::new();
    for mut source in sources {
        if matches!(place(layers, &source), Some((_, "api"))) {
            source.module.swap(0, 1);
        }
        if source.module.first().is_some_and(|first| first == "api") {
            let is_export = |statement: &[String]| statement.windows(2).any(|pair| pair == ["pub", "use"]);
            let kept = source.tokens.split(|token| token == ";").filter(|statement| !is_export(statement));
            source.tokens = kept.collect::<Vec<_>>().join(&";".to_owned());
        }
        let siblings = if place(layers, &source).is_some() { Siblings::Known } else { Siblings::Unknown };
        // The macro that expands to a feature's list.
        if source.file != "api/method.rs" {
            broken.extend(upward_uses(layers, &[source], siblings));
        }
    }
    broken
}

/// Code on the open home names no network, index or running node, and no other code adds methods to `OpenHome`.
fn ways_to_the_network(layers: &[Vec<String>], sources: &[Source]) -> Vec<String> {
    let mut broken = Vec::new();
    for source in sources {
        let has = |pair: [&str; 2]| source.tokens.windows(2).any(|tokens| tokens == pair);
        match place(layers, source) {
            Some(("runtime", "open_home")) => {}
            // It only dispatches.
            Some(("runtime", "operations")) => continue,
            None | Some(("runtime", _) | (_, "api" | "node")) => {
                if has(["impl", "OpenHome"]) {
                    broken.push(format!("{}: has methods of `OpenHome`", source.file));
                }
                continue;
            }
            Some(_) => {}
        }
        let used = source.own_modules();
        let named = ["network", "index", "runtime", "socket", "node"]
            .into_iter()
            .filter(|name| used.contains(*name) || (*name == "node" && has(["node", "::"])));
        broken.extend(named.map(|name| format!("{}: names `{name}`", source.file)));
    }
    broken
}

/// The features that a front end names.
fn features_named(layers: &[Vec<String>], sources: &[Source]) -> Vec<String> {
    let mut broken = Vec::new();
    for source in sources {
        let named = source.names_of("knackmesh_node");
        let features = layers.last().expect("a layer").iter().filter(|feature| named.contains(*feature));
        broken.extend(features.map(|feature| format!("{}: names `{feature}`", source.file)));
    }
    broken
}

#[test]
fn front_ends_reach_features_through_the_client() {
    let check = |sources: Vec<Source>| features_named(&node_layers(), &sources);
    none(check(source::load(&root().join("src/cli"))));
    none(check(source::load(&root().join("src/http"))));
    caught(check(made_up(&[("lib.rs", "use knackmesh_node::{api, hiring};")])), "`hiring`");
}

#[test]
fn in_the_node_crate_dependencies_point_upwards() {
    let layers = node_layers();
    let at = |module: &str| layers.iter().position(|l| l.contains(&module.to_owned())).expect("a module");
    assert!(at("api") < at("verify") && at("verify") < at("hiring"), "{layers:?}");
    assert_eq!([at("hiring"), at("runtime")], [layers.len() - 1; 2]);
    none(wrong_uses(&layers, node_sources()));
}

#[test]
fn code_on_the_open_home_has_no_network() {
    none(ways_to_the_network(&node_layers(), &node_sources()));
}

#[test]
fn a_report_that_uses_a_feature_is_caught() {
    let check = |file: &str, text: &str| wrong_uses(&node_layers(), made_up(&[(file, text)]));
    caught(check("hiring/api.rs", "use crate::jobs::index::Hit;"), "`api` uses `jobs`");
    caught(check("hiring/api/export.rs", "use crate::verify::Question;"), "`api` uses `verify`");
    caught(check("verify.rs", "use crate::runtime::Node;"), "`verify` uses `runtime`");
    none(check("api/mod.rs", "pub use crate::hiring::api as hiring;"));
    none(check("hiring/node.rs", "use crate::{jobs::index::Hit, runtime::Node};"));
}

#[test]
fn a_way_from_the_open_home_to_the_network_is_caught() {
    let check = |file: &str, text: &str| ways_to_the_network(&node_layers(), &made_up(&[(file, text)]));
    caught(check("team/mod.rs", "use crate::network;"), "`network`");
    caught(check("team/contract.rs", "use crate::runtime::Node;"), "`runtime`");
    caught(check("team/contract.rs", "use super::node::Rounds;"), "`node`");
    caught(check("runtime/open_home.rs", "use crate::index::SummaryIndex;"), "`index`");
    caught(check("team/node.rs", "impl OpenHome {}"), "`OpenHome`");
    none(check("team/node.rs", "use crate::{network, runtime::Node}; impl Node {}"));
    none(check("team/contract.rs", "use crate::open_home::OpenHome; impl OpenHome {}"));
}
