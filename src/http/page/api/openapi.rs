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
    json!({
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
    })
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
    (operation.describe)(&mut Signature { entry: &mut entry, schemas });
    entry["responses"]["default"] = json!({
        "description": "Not done, and what to try",
        "content": content(schemas.responses.subschema_for::<Failure>().into()),
    });
    entry
}

/// Collects the types of one handler into its entry in the document.
pub(super) struct Signature<'a> {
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
