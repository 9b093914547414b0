//! Requests for copies, and what their issuer answers.

use knackmesh_protocol::{
    copies::{Copies, GetCopies, Original},
    credential::{
        Credential,
        copy::{self, CopyLists, Template},
    },
    key::SecretKey,
    limits::COPY_KEYS_MAX,
    request::TypedRequest,
    wire,
};
use serde_json::{Value, json};

use super::{Case, fixtures::*, hex, unhex};

pub fn request(original: &Credential) -> GetCopies {
    GetCopies::new(
        copy::key(&Who::View.key(), original.id()).public(),
        Original::Credential(original.text().to_owned()),
    )
}

pub fn cases() -> Vec<Case> {
    let issuer = hex(Who::Issuer.key().seed());
    let case = |description: &str, original: &Credential| json!({"description": description, "issuer_seed": issuer, "now": NOW, "request": hex(request(original).to_request())});
    let mut unknown = case("The body has a field that the request lacks.", &credential());
    let body = json!({"key": null, "original": {"credential": ""}, "slot": 1});
    unknown["request"] = json!(hex(wire::encode(&json!({"copies": body}))));
    unknown["expect"] = json!({"error": "malformed"});
    vec![
        (
            "issued",
            case("The copies of a badge without a status, for the key that a view derives.", &credential()),
        ),
        (
            "own-word",
            case(
                "Its subject issued it, so a copy proves nothing.",
                &credential_of(RUST, 4, Who::Issuer, Who::Issuer),
            ),
        ),
        ("malformed", unknown),
        (
            "entries",
            json!({"description": "The entries of the copies of one original, by slot.", "issuer_seed": issuer, "index": 77_777}),
        ),
    ]
}

pub fn outcome(case: &Value) -> Value {
    let issuer = SecretKey::from_seed(unhex(&case["issuer_seed"]).try_into().unwrap());
    if let Some(index) = case["index"].as_u64() {
        return (0..COPY_KEYS_MAX).map(|slot| CopyLists::of(&issuer).index(index, slot)).collect();
    }
    let request = GetCopies::from_request(&unhex(&case["request"]));
    let Some(GetCopies { key, original: Original::Credential(text), .. }) = request else {
        return json!({"error": "malformed"});
    };
    let template =
        Template::of(&Credential::parse(&text).unwrap(), case["now"].as_str().unwrap().parse().unwrap());
    let answer = template
        .and_then(|one| one.sign(key, None, &(&issuer).into()))
        .map_or(Copies::Unprovable, Copies::Issued);
    json!({"answer": answer, "response": hex(GetCopies::response(Ok(answer.clone())))})
}
