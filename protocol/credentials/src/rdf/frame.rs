//! The statements of a document as one JSON tree, rebuilt from its quads.
//!
//! The tree depends on the dataset alone: names come from IRIs, all statements about a node are merged, sets are sorted,
//! and blank nodes have no label. Documents with the same canonical form therefore have the same tree.
//!
//! Specification: `spec/rdf.md`, "Signed statements".

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use serde_json::{Map, Value, json};

use super::{
    Form, RdfError,
    active::is_blank,
    bundled::{Contexts, Position},
    expand::Expander,
    node::{self, Item, RDF_FIRST, RDF_NIL, RDF_REST, RDF_TYPE},
    term::{Literal, LiteralKind, Quad, Resource, Term},
};
use crate::{
    json,
    limits::{RDF_FRAME_BYTES_MAX, RDF_FRAME_DEPTH_MAX},
    text::shown,
};

const ISSUER: &str = "https://www.w3.org/2018/credentials#issuer";
const PROOF: &str = "https://w3id.org/security#proof";

/// Properties whose values are signed separately, and are verified as they are written.
const EMBEDDED: [&str; 3] = ["endorsement", "proof", "verifiableCredential"];
/// Properties whose values are objects even if only their `id` is known.
const OBJECTS: [&str; 4] = ["achievement", "creator", "credentialSubject", "criteria"];
/// Properties whose objects are in an array even if there is only one, as Open Badges requires.
const ARRAYS: [&str; 4] = ["alignment", "result", "resultDescription", "rubricCriterionLevel"];
/// The memory of a value, without its text.
const VALUE_BYTES: usize = 256;

/// What a proof over canonical RDF signs.
#[derive(Clone, Debug)]
pub(crate) struct Frame {
    /// The document's node, with the nodes that it refers to embedded.
    pub tree: Map<String, Value>,
    /// Types, and properties with their values, that no bundled context names; ready for display.
    pub custom: BTreeSet<String>,
    /// The IRIs of the types of the document's node.
    pub types: Vec<String>,
    /// So that verification need not expand the document again.
    pub(super) quads: Arc<Vec<Quad>>,
}

impl Frame {
    /// Frames a plain document without its proofs. They are taken out meanwhile, which is faster than copying the rest.
    pub(crate) fn of(document: &mut Map<String, Value>) -> Result<Self, RdfError> {
        let at = document.keys().position(|key| key == "proof");
        let proof = document.shift_remove_entry("proof");
        let frame = Frame::of_unsecured(document);
        if let Some((at, (key, proof))) = at.zip(proof) {
            document.shift_insert(at, key, proof);
        }
        frame
    }

    fn of_unsecured(unsecured: &Map<String, Value>) -> Result<Self, RdfError> {
        let items = Expander::new(Contexts::bundled(), Form::Plain).document(unsecured)?;
        let [Item::Node(top)] = items.as_slice() else { return Err(RdfError::NotPlain("@graph".into())) };
        // Blank nodes are numbered from 1, in document order.
        let root = top.id.clone().filter(|id| !is_blank(id)).map_or(Resource::Blank(1), Resource::Iri);
        let quads = node::quads(items)?;
        let mut graph = Graph::default();
        for quad in quads.iter().filter(|quad| quad.graph.is_none()) {
            graph.has_lists |= *quad.predicate == *RDF_FIRST;
            graph
                .nodes
                .entry(&quad.subject)
                .or_default()
                .entry(&quad.predicate)
                .or_default()
                .insert(&quad.object);
        }
        if graph.has_other_root(&root) {
            return Err(RdfError::NotPlain("id".into()));
        }
        let tree = Framer { graph: &graph, path: Vec::new(), bytes: 0 }.node(&root)?;
        let types = graph.objects(&root, RDF_TYPE).into_iter().flatten().filter_map(|term| match term {
            Term::Resource(Resource::Iri(iri)) => Some(iri.to_string()),
            _ => None,
        });
        let (custom, types) = (graph.custom(), types.collect());
        Ok(Frame { tree, custom, types, quads: Arc::new(quads) })
    }
}

/// The default graph, by subject and predicate.
#[derive(Default)]
struct Graph<'q> {
    nodes: BTreeMap<&'q Resource, BTreeMap<&'q str, BTreeSet<&'q Term>>>,
    has_lists: bool,
}

impl<'q> Graph<'q> {
    fn objects(&self, node: &Resource, predicate: &str) -> Option<&BTreeSet<&'q Term>> {
        self.nodes.get(node)?.get(predicate)
    }

    fn only(&self, node: &Resource, predicate: &str) -> Option<&'q Term> {
        self.objects(node, predicate).filter(|objects| objects.len() == 1)?.first().copied()
    }

    /// RDF has no root: in a cycle, another credential of the same issuer could be written at the top and take the proof.
    fn has_other_root(&self, root: &Resource) -> bool {
        let reference = Term::Resource(root.clone());
        let is_rival = |node: &&Resource| {
            *node != root
                && self.objects(node, PROOF).is_none()
                && self.objects(node, ISSUER) == self.objects(root, ISSUER)
        };
        self.nodes.values().flat_map(BTreeMap::values).any(|objects| objects.contains(&reference))
            && self.nodes.keys().any(is_rival)
    }

    fn custom(&self) -> BTreeSet<String> {
        let is_custom = |iri: &str| !Contexts::bundled().is_named(iri);
        let describe = |predicate: &str, object: &Term| match (predicate, object) {
            (RDF_TYPE, Term::Resource(Resource::Iri(iri))) => {
                is_custom(iri).then(|| format!("type <{}>", shown(iri)))
            }
            (RDF_TYPE | RDF_FIRST | RDF_REST, _) => None,
            _ if !is_custom(predicate) => None,
            (_, Term::Literal(Literal { text, .. }) | Term::Resource(Resource::Iri(text))) => {
                Some(format!("<{}> = \"{}\"", shown(predicate), shown(text)))
            }
            (_, Term::Resource(Resource::Blank(_))) => Some(format!("<{}>", shown(predicate))),
        };
        let mut custom = BTreeSet::new();
        for (predicate, objects) in self.nodes.values().flatten() {
            custom.extend(objects.iter().filter_map(|object| describe(predicate, object)));
        }
        custom
    }
}

struct Framer<'q> {
    graph: &'q Graph<'q>,
    /// The nodes that are being written; a cycle ends in a reference.
    path: Vec<&'q Resource>,
    bytes: usize,
}

impl<'q> Framer<'q> {
    fn node(&mut self, node: &'q Resource) -> Result<Map<String, Value>, RdfError> {
        let statements = self.graph.nodes.get(node);
        let mut object = Map::with_capacity(1 + statements.map_or(0, BTreeMap::len));
        if let Resource::Iri(id) = node {
            object.insert("id".into(), json!(**id));
        }
        if self.path.len() > RDF_FRAME_DEPTH_MAX || self.path.contains(&node) {
            return Ok(object);
        }
        self.path.push(node);
        let mut members: BTreeMap<&str, Vec<Value>> = BTreeMap::new();
        for (&predicate, terms) in statements.into_iter().flatten() {
            let key = if predicate == RDF_TYPE {
                "type"
            } else {
                Contexts::bundled().name(predicate, Position::Property)
            };
            if !EMBEDDED.contains(&key) {
                for term in terms {
                    members.entry(key).or_default().push(self.list_or_value(key, term)?);
                }
            }
        }
        self.path.pop();
        object.extend(members.into_iter().map(|(key, values)| (key.to_owned(), set(key, values))));
        Ok(object)
    }

    fn list_or_value(&mut self, key: &str, term: &'q Term) -> Result<Value, RdfError> {
        let (mut list, mut rest) = (Vec::new(), term);
        while let Term::Resource(cell) = rest
            && self.graph.has_lists
            && let Some((first, next)) = self.graph.only(cell, RDF_FIRST).zip(self.graph.only(cell, RDF_REST))
        {
            list.push(self.value(key, first)?);
            rest = next;
        }
        match rest {
            Term::Resource(Resource::Iri(end)) if **end == *RDF_NIL => {
                self.spend(key.len()).map(|()| list.into())
            }
            _ => self.value(key, term),
        }
    }

    fn value(&mut self, key: &str, term: &'q Term) -> Result<Value, RdfError> {
        let node = match term {
            Term::Literal(value) => return self.spend(key.len() + value.len()).map(|()| literal(value)),
            Term::Resource(node) => node,
        };
        self.spend(key.len() + node.len())?;
        let Resource::Iri(iri) = node else { return self.node(node).map(Value::Object) };
        if key == "type" {
            return Ok(json!(Contexts::bundled().name(iri, Position::Type)));
        }
        let object = self.node(node)?;
        Ok(if object.len() > 1 || OBJECTS.contains(&key) { object.into() } else { json!(**iri) })
    }

    fn spend(&mut self, bytes: usize) -> Result<(), RdfError> {
        self.bytes += VALUE_BYTES + bytes;
        if self.bytes > RDF_FRAME_BYTES_MAX { Err(RdfError::TooLong) } else { Ok(()) }
    }
}

/// Readers show the first of several translations, so untagged and English texts come first.
fn set(key: &str, mut values: Vec<Value>) -> Value {
    values.sort_by_cached_key(|value| {
        (value["@language"].as_str().map(|tag| tag.split('-').next() != Some("en")), json::canonical(value))
    });
    values.dedup();
    match values.as_mut_slice() {
        [one] if !(matches!(key, "type" | "tag") || (one.is_object() && ARRAYS.contains(&key))) => one.take(),
        _ => values.into(),
    }
}

fn literal(Literal { text, kind }: &Literal) -> Value {
    let native = match kind {
        LiteralKind::Text => None,
        LiteralKind::Language(tag) => Some(json!({"@value": **text, "@language": **tag})),
        // Published contexts spell the namespace of XML Schema in three ways.
        LiteralKind::Datatype(datatype) => match datatype.rsplit(['#', ':']).next() {
            Some("boolean") => text.parse().ok().map(Value::Bool),
            Some("integer" | "double" | "float") => text.parse().ok().map(Value::Number),
            _ => None,
        },
    };
    native.unwrap_or_else(|| json!(**text))
}
