//! The OpenAPI 3.1 document, generated from the declared operations and the types of their handlers.

use schemars::{JsonSchema, SchemaGenerator, generate::SchemaSettings};
use serde_json::{Map, Value, json};

use super::{Failure, ROOT, operation::Operation};
use crate::page::tokens::Permission;

const SCHEMAS: &str = "/components/schemas";

pub(super) fn document(operations: &[Operation]) -> Value {
    let mut schemas = Schemas::new();
    let mut paths = json!({});
    for operation in operations {
        paths[operation.path][operation.method.as_str().to_lowercase()] = describe(operation, &mut schemas);
    }
    let mut document = json!({
        "openapi": "3.1.0",
        "info": {
            "title": "Knackmesh",
            "version": "1",
            "summary": "The objects that `knack` prints with --json, from a node on this machine",
            "license": { "name": "Apache-2.0", "identifier": "Apache-2.0" },
        },
        "servers": [{ "url": ROOT.trim_end_matches('/') }],
        "security": [{ "token": [] }],
        "paths": paths,
        "components": {
            "securitySchemes": {
                "token": { "type": "http", "scheme": "bearer", "description": permissions() },
            },
            "schemas": schemas.finish(),
        },
    });
    merge_constants(&mut document);
    document
}

fn permissions() -> String {
    let lines = Permission::ALL.iter().map(|may| format!("\n- `{}`: {}", may.name(), may.allows()));
    format!("`knack node token new` makes one. Its permissions:\n{}", lines.collect::<String>())
}

fn describe(operation: &Operation, schemas: &mut Schemas) -> Value {
    let path = operation.path.replace('{', "by_").replace('}', "").replace(['/', '-', '.'], "_");
    let summary = match operation.needs {
        Permission::Read => operation.summary.to_owned(),
        needs => format!("{}; needs the permission `{}`", operation.summary, needs.name()),
    };
    let mut entry = json!({
        "operationId": format!("{}{path}", operation.method.as_str().to_lowercase()),
        "summary": summary,
        "security": [{ "token": [operation.needs] }],
    });
    (operation.describe)(&mut Signature { path: operation.path, entry: &mut entry, schemas });
    entry["responses"]["default"] = json!({
        "description": "Not done, and what to try",
        "content": content(schemas.responses.subschema_for::<Failure>().into()),
    });
    entry
}

/// Collects the types of one handler into its entry in the document.
pub(super) struct Signature<'a> {
    path: &'static str,
    entry: &'a mut Value,
    schemas: &'a mut Schemas,
}

impl Signature<'_> {
    /// Adds each field of `T` as a parameter in `location`: `path` or `query`.
    pub fn parameters<T: JsonSchema>(&mut self, location: &str) {
        let object = self.schemas.requests.subschema_for::<T>();
        self.add_parameters(object.into(), location);
    }

    pub fn body<T: JsonSchema>(&mut self) {
        let schema = self.schemas.requests.subschema_for::<T>();
        self.add_body(&T::schema_name(), schema.into());
    }

    /// Adds the fields of `T` that the path names as its parameters, and the others as the body.
    pub fn fields<T: JsonSchema>(&mut self) {
        let mut body: Value = self.schemas.requests.subschema_for::<T>().into();
        let mut named = json!({ "properties": {} });
        for name in self.path.split('/').filter_map(|part| part.strip_prefix('{')?.strip_suffix('}')) {
            let field = body["properties"].as_object_mut().and_then(|all| all.shift_remove(name));
            named["properties"][name] = field.expect("a field for each parameter of the path");
            if let Some(required) = body.get_mut("required").and_then(Value::as_array_mut) {
                required.retain(|one| one != name);
            }
        }
        if let Some(body) = body.as_object_mut().filter(|body| body.get("required") == Some(&json!([]))) {
            body.shift_remove("required");
        }
        self.add_parameters(named, "path");
        self.add_body(&T::schema_name(), body);
    }

    pub fn response<T: JsonSchema>(&mut self) {
        let schema = self.schemas.responses.subschema_for::<T>();
        self.add_response(schema.into());
    }

    pub fn response_header(&mut self, name: &str, description: &str) {
        self.entry["responses"]["200"]["headers"][name] =
            json!({ "description": description, "schema": { "type": "string" } });
    }

    fn add_parameters(&mut self, mut object: Value, location: &str) {
        let mut parameters = self.entry["parameters"].as_array().cloned().unwrap_or_default();
        for (name, schema) in object["properties"].as_object_mut().into_iter().flatten() {
            let mut parameter = json!({ "name": name, "in": location, "required": location == "path" });
            if let Some(description) = schema.as_object_mut().and_then(|schema| schema.remove("description"))
            {
                parameter["description"] = description;
            }
            forbid_null(schema);
            parameter["schema"] = schema.take();
            parameters.push(parameter);
        }
        self.entry["parameters"] = parameters.into();
    }

    fn add_body(&mut self, name: &str, schema: Value) {
        let reference = json!({ "$ref": format!("#{SCHEMAS}/{name}") });
        self.entry["requestBody"] =
            json!({ "required": schema.get("required").is_some(), "content": content(reference) });
        self.schemas.bodies.push((name.to_owned(), schema));
    }

    fn add_response(&mut self, schema: Value) {
        self.entry["responses"]["200"]["description"] = "Done".into();
        self.entry["responses"]["200"]["content"] = content(schema);
    }
}

/// A type can be read and written differently, so each direction has its generator.
struct Schemas {
    /// Inlines every type, so that only whole bodies share the namespace of responses.
    requests: SchemaGenerator,
    responses: SchemaGenerator,
    bodies: Vec<(String, Value)>,
}

impl Schemas {
    fn new() -> Self {
        let settings = SchemaSettings::draft2020_12().with(|s| s.definitions_path = SCHEMAS.into());
        Schemas {
            requests: settings
                .clone()
                .for_deserialize()
                .with(|s| s.inline_subschemas = true)
                .into_generator(),
            responses: settings.for_serialize().into_generator(),
            bodies: Vec::new(),
        }
    }

    fn finish(mut self) -> Map<String, Value> {
        let mut schemas = self.responses.take_definitions(true);
        schemas.values_mut().for_each(tighten);
        for (name, schema) in self.bodies {
            let known = schemas.entry(&name).or_insert_with(|| schema.clone());
            assert!(*known == schema, "two schemas are named {name}");
        }
        let mut variants = Map::new();
        schemas.iter_mut().for_each(|(name, schema)| name_variants(name, schema, &mut variants));
        for (name, variant) in variants {
            assert!(schemas.insert(name.clone(), variant).is_none(), "two schemas are named {name}");
        }
        schemas.sort_keys();
        schemas
    }
}

/// States what holds for every response object: it has no other fields, and a field that can be omitted is never null.
fn tighten(schema: &mut Value) {
    let required = schema["required"].as_array().cloned().unwrap_or_default();
    let Some(properties) = schema.get_mut("properties").and_then(Value::as_object_mut) else { return };
    for (name, property) in properties {
        if let Some(property) = property.as_object_mut() {
            property.shift_remove("default");
        }
        if !required.iter().any(|required| required == name) {
            forbid_null(property);
        }
    }
    // A flattened enum or map adds fields that `properties` does not list.
    if ["oneOf", "anyOf", "allOf", "additionalProperties"].iter().all(|key| schema.get(key).is_none()) {
        schema["additionalProperties"] = false.into();
    }
}

/// Turns each union of strings into an `enum`, with their descriptions as a list. Generated clients know only the first constant.
fn merge_constants(value: &mut Value) {
    match value {
        Value::Array(items) => return items.iter_mut().for_each(merge_constants),
        Value::Object(members) => members.values_mut().for_each(merge_constants),
        _ => return,
    }
    let is_of_strings =
        |all: &&Vec<Value>| all.iter().all(|one| one["const"].is_string() || one["enum"][0].is_string());
    let Some(all) = value["oneOf"].as_array().filter(is_of_strings) else { return };
    let names = all
        .iter()
        .flat_map(|one| one["enum"].as_array().cloned().unwrap_or_else(|| vec![one["const"].clone()]));
    let line =
        |one: &Value| Some(format!("\n- `{}`: {}", one["const"].as_str()?, one["description"].as_str()?));
    let lines: String = all.iter().filter_map(line).collect();
    let description = format!("{}\n{lines}", value["description"].as_str().unwrap_or_default());
    *value =
        json!({ "type": "string", "enum": names.collect::<Vec<_>>(), "description": description.trim() });
}

/// Moves the objects of each union in a schema to `named`, since generators of clients need a class for each. A variant is named
/// after its tag, or else after the first field that it alone requires.
fn name_variants(name: &str, schema: &mut Value, named: &mut Map<String, Value>) {
    for (field, property) in schema.get_mut("properties").and_then(Value::as_object_mut).into_iter().flatten()
    {
        name_variants(&joined(name, field), property, named);
    }
    let Some(key) = ["oneOf", "anyOf"].into_iter().find(|key| schema[key].is_array()) else { return };
    let all = schema[key].as_array().cloned().unwrap_or_default();
    let required = |variant: &Value| -> Vec<String> {
        variant["required"]
            .as_array()
            .into_iter()
            .flatten()
            .filter_map(Value::as_str)
            .map(String::from)
            .collect()
    };
    let is_tag = |field: &String| all.iter().all(|variant| variant["properties"][field]["const"].is_string());
    let (tag, mut mapping) = (all.iter().flat_map(required).find(is_tag), Map::new());
    for (at, variant) in all.iter().enumerate().filter(|(_, variant)| variant["properties"].is_object()) {
        let is_own = |field: &String| all.iter().filter(|other| required(other).contains(field)).count() == 1;
        let label = match &tag {
            Some(tag) => variant["properties"][tag]["const"].as_str().map(String::from),
            None => required(variant).into_iter().find(is_own),
        };
        let label = label.unwrap_or_else(|| "value".to_owned());
        let name = joined(name, &label);
        let mut variant = variant.clone();
        for (field, property) in variant["properties"].as_object_mut().into_iter().flatten() {
            if property["properties"].is_object() {
                *property = reference(
                    &joined(&name, if *field == label { "fields" } else { field }),
                    property.take(),
                    named,
                );
            }
        }
        schema[key][at] = reference(&name, variant, named);
        mapping.insert(label, schema[key][at]["$ref"].clone());
    }
    if let Some(tag) = tag {
        schema["discriminator"] = json!({ "propertyName": tag, "mapping": mapping });
    }
}

fn reference(name: &str, schema: Value, named: &mut Map<String, Value>) -> Value {
    assert!(named.insert(name.to_owned(), schema).is_none(), "two schemas are named {name}");
    json!({ "$ref": format!("#{SCHEMAS}/{name}") })
}

/// `Delivery` and `at_hub` make `DeliveryAtHub`.
fn joined(name: &str, part: &str) -> String {
    let words = part.split(['_', '-']).flat_map(|word| word.split_at_checked(1));
    words.fold(name.to_owned(), |name, (first, rest)| name + &first.to_uppercase() + rest)
}

/// Turns the schema of an `Option<T>` into that of `T`.
fn forbid_null(schema: &mut Value) {
    let Some(schema) = schema.as_object_mut() else { return };
    if let Some(Value::Array(values)) = schema.get_mut("enum") {
        values.retain(|value| !value.is_null());
    }
    for (key, null) in [("type", json!("null")), ("anyOf", json!({ "type": "null" }))] {
        let Some(Value::Array(choices)) = schema.get_mut(key) else { continue };
        choices.retain(|choice| *choice != null);
        match choices.clone().as_slice() {
            [Value::Object(only)] => {
                schema.shift_remove(key);
                schema.extend(only.clone());
            }
            [only] => schema[key] = only.clone(),
            _ => {}
        }
    }
}

fn content(schema: Value) -> Value {
    json!({ "application/json": { "schema": schema } })
}
