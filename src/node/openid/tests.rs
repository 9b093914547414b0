#![allow(clippy::unwrap_used)]

use knackmesh_protocol::{
    credential::Format,
    did::Documents,
    jose::{Header, Jws},
    key::{SecretKey, SigningKey},
    limits::WALLET_TICKET_TTL_MS,
    query::{self, Query},
    time::Timestamp,
    vocabulary::Vocabulary,
};
use proptest::{prelude::*, test_runner::RngSeed};
use serde_json::{Value, json};

use super::{
    PROOF_TYPE, REQUEST_TYPE, asking,
    issuing::{self, CredentialRequest, TokenRequest},
    link::{self, Link, Parameters},
    offer::{self, Issuer, Offer},
    request::{Request, Unverified},
    tickets::{Kind, Tickets},
    vcalm,
};
use crate::api::{
    Code, Error,
    openid4vp::{Ask, VerifierName},
};

const NOW: Timestamp = Timestamp::from_unix_ms(1_800_000_000_000);
const URL: &str = "https://school.example";

fn key(seed: u8) -> SigningKey {
    SigningKey::p256_beside(&SecretKey::from_seed([seed; 32]))
}

fn signed(typ: &str, claims: &Value, named: &SigningKey, key: &SigningKey) -> String {
    let kid = format!("{0}#{1}", named.did(), named.public().multikey().unwrap());
    let header = Header { typ: Some(typ.to_owned()), kid: Some(kid), ..Header::default() };
    Jws::sign(&header, claims.to_string().as_bytes(), key)
}

fn ask(encryption: Option<[u8; 32]>) -> Ask {
    Ask {
        id: link::token([1; 16]),
        url: URL.to_owned(),
        verifier: VerifierName {
            client_id: format!("decentralized_identifier:{}", key(1).did()),
            name: None,
        },
        description: String::new(),
        skills: None,
        dcql: json!({"credentials": [{"id": "a", "format": "dc+sd-jwt", "meta": {"vct_values": ["urn:a"]}}]}),
        nonce: "n".to_owned(),
        encryption,
        expires: NOW.plus_ms(1000),
        session: None,
        refused: None,
        outcome: None,
        viewer: None,
    }
}

fn read_request(claims: &Value, signer: &SigningKey) -> Result<Request, Error> {
    let form = link::form(&[("client_id", &ask(None).verifier.client_id)]);
    let object = signed(REQUEST_TYPE, claims, &key(1), signer);
    Unverified::read(&Parameters::parse(form.as_bytes()).unwrap(), Some(&object))?
        .verify(&Documents::new(), NOW)
}

fn provable(text: &str) -> Result<Query, Error> {
    asking::provable(
        &query::parse(&format!("{text} match:claims"), &Vocabulary::standard(), NOW).unwrap().query,
    )
}

#[test]
fn a_link_is_found_as_people_paste_it() {
    let url = "https://a.example/interactions/x?iuv=1";
    let encoded = "interaction:https%3A%2F%2Fa.example%2Finteractions%2Fx%3Fiuv%3D1";
    for text in [url, &format!("Open <{url}>.\r\n> {url}"), &format!("interaction:{url}"), encoded] {
        assert_eq!(Link::find(text).unwrap(), Link::Interaction(url.to_owned()), "{text}");
    }
    for text in [
        "haip-vci://?credential_offer_uri=https%3A%2F%2Fa",
        "openid-credential-offer://?credential_offer={\"a\": 1}",
    ] {
        assert!(matches!(Link::find(text), Ok(Link::Offer(_))), "{text}");
    }
    assert!(matches!(Link::find("eudi-openid4vp://?client_id=a&request_uri=b"), Ok(Link::Request(_))));
    // What an unquoted `&` leaves, a repeated parameter, and two links.
    for text in ["openid4vp://?client_id=a", "openid4vp://?request=a&request=b", &format!("{url} {url}1")] {
        assert_eq!(Link::find(text).unwrap_err().code, Code::WALLET_LINK_INVALID, "{text}");
    }
    assert!(!Link::is_in("https://a.example/badge.json?client_id=1"));
    assert_eq!(link::host("https://bank.example@evil.example/"), None);
}

#[test]
fn a_ticket_is_good_once_for_its_kind_its_server_and_its_time() {
    let mut tickets = Tickets::new([1; 32]);
    let text = tickets.mint(Kind::Code, "pickup", NOW);
    let why = |tickets: &Tickets, kind, now| tickets.read(kind, &text, now).unwrap_err().description;
    assert_eq!(why(&tickets, Kind::AccessToken, NOW), "the access token is unknown");
    assert_eq!(why(&Tickets::new([2; 32]), Kind::Code, NOW), "the pre-authorized code is unknown");
    assert_eq!(
        why(&tickets, Kind::Code, NOW.plus_ms(WALLET_TICKET_TTL_MS)),
        "the pre-authorized code has expired"
    );
    let ticket = tickets.read(Kind::Code, &text, NOW).unwrap();
    assert_eq!((ticket.subject.as_str(), tickets.spend(&[&ticket], NOW)), ("pickup", Ok(())));
    assert!(tickets.spend(&[&ticket], NOW).is_err(), "two requests read it at once");
    assert_eq!(why(&tickets, Kind::Code, NOW), "the pre-authorized code was already used");
    tickets.refund(&ticket);
    assert!(tickets.read(Kind::Code, &text, NOW).is_ok());
}

#[test]
fn a_nonce_is_repeated_only_with_its_access_token_and_in_its_time() {
    let mut tickets = Tickets::new([1; 32]);
    let [own, other] = [(); 2].map(|()| {
        let text = tickets.mint(Kind::AccessToken, "pickup", NOW);
        tickets.read(Kind::AccessToken, &text, NOW).unwrap()
    });
    let nonce = tickets.mint(Kind::Nonce, "", NOW);
    let uses = [(&own, 0), (&own, 1), (&other, 1), (&own, WALLET_TICKET_TTL_MS)];
    let accepted = uses.map(|(token, ms)| tickets.spend_nonce(&nonce, token, NOW.plus_ms(ms)).is_ok());
    assert_eq!(accepted, [true, true, false, false]);
}

#[test]
fn a_key_proof_is_by_its_key_for_this_issuer_and_recent() {
    let request = |change: Value, typ: &str, signer: u8| {
        let mut claims = json!({"aud": URL, "iat": NOW.unix_ms() / 1000, "nonce": "n"});
        claims.as_object_mut().unwrap().extend(change.as_object().unwrap().clone());
        let proof = signed(typ, &claims, &key(1), &key(signer));
        let body = json!({"credential_configuration_id": issuing::LDP, "proofs": {"jwt": [proof]}});
        CredentialRequest::verify(body.to_string().as_bytes(), URL, NOW)
    };
    let good = request(json!({}), PROOF_TYPE, 1).unwrap();
    assert_eq!((good.holder, good.format, good.nonce.as_str()), (key(1).did(), Format::Rdfc, "n"));
    for (change, typ, signer, why) in [
        (json!({}), PROOF_TYPE, 2, "signature"),
        (json!({}), "JWT", 1, "typ"),
        (json!({"aud": "https://other.example"}), PROOF_TYPE, 1, "aud"),
        (json!({"iat": 1}), PROOF_TYPE, 1, "iat"),
        (json!({"nonce": null}), PROOF_TYPE, 1, "nonce"),
    ] {
        let denial = request(change, typ, signer).unwrap_err();
        assert!(denial.error == "invalid_proof" && denial.description.contains(why), "{denial:?}");
    }
}

#[test]
fn a_wallet_takes_one_of_two_formats_and_names_what_it_cannot_do() {
    let offer =
        Offer::read(&issuing::offer(URL, &[issuing::LDP, issuing::SD_JWT, "mdl"], "c", false)).unwrap();
    let mut metadata = issuing::issuer_metadata(URL, None);
    metadata["credential_configurations_supported"]["mdl"] = json!({"format": "mso_mdoc"});
    let issuer = Issuer::read(&metadata, &offer).unwrap();
    let requests: Vec<Value> = issuer.credentials.iter().flat_map(|one| one.requests(&json!({}))).collect();
    assert_eq!(requests, [json!({"credential_configuration_id": issuing::LDP})]);
    assert_eq!(issuer.skipped, ["mdl: its format mso_mdoc is not supported"]);
    assert!(Issuer::read(&issuing::issuer_metadata("https://other.example", None), &offer).is_err());
    let login = json!({"credential_issuer": URL, "credential_configuration_ids": ["a"], "grants": {"authorization_code": {}}});
    assert!(Offer::read(&login).unwrap_err().message.contains("authorization code flow"));
    assert!(offer::credentials(&json!({"transaction_id": "t"})).unwrap_err().message.contains("deferred"));
    let places = ["https://a.example/.well-known/x/tenant", "https://a.example/tenant/.well-known/x"];
    assert_eq!(offer::well_known("https://a.example/tenant/", &["x"]), places);
}

#[test]
fn a_request_is_answered_only_if_its_verifier_signed_it_and_it_is_understood() {
    let claims = asking::request_object(&ask(None), None, NOW);
    assert_eq!(read_request(&claims, &key(1)).unwrap().host, "school.example");
    assert_eq!(read_request(&claims, &key(2)).unwrap_err().code, Code::REQUEST_NOT_AUTHENTIC);
    for (name, value, code) in [
        ("client_id", json!("decentralized_identifier:did:web:other.example"), Code::REQUEST_NOT_AUTHENTIC),
        ("transaction_data", json!(["e30"]), Code::WALLET_UNSUPPORTED),
        ("response_mode", json!("dc_api"), Code::WALLET_UNSUPPORTED),
        ("response_mode", json!("direct_post.jwt"), Code::WALLET_UNSUPPORTED),
        ("nonce", json!(""), Code::WALLET_PEER_REFUSED),
        ("exp", json!(1), Code::ASK_CLOSED),
    ] {
        let mut changed = claims.clone();
        changed[name] = value;
        assert_eq!(read_request(&changed, &key(1)).unwrap_err().code, code, "{name}");
    }
    let diverted = link::request(&[
        ("client_id", "redirect_uri:https://bank.example/"),
        ("response_uri", "https://other.example/"),
        ("response_type", "vp_token"),
        ("response_mode", "direct_post"),
        ("dcql_query", &claims["dcql_query"].to_string()),
    ]);
    let Link::Request(parameters) = Link::find(&diverted).unwrap() else { panic!("{diverted}") };
    let refused = Unverified::read(&parameters, None).unwrap().verify(&Documents::new(), NOW).unwrap_err();
    assert_eq!(refused.code, Code::REQUEST_NOT_AUTHENTIC);
}

#[test]
fn a_response_is_for_its_request_and_encrypted_if_that_says_so() {
    let browser = link::digest("cookie");
    let form = |ask: &Ask, part: &str| {
        let request = read_request(&asking::request_object(ask, Some(&browser), NOW), &key(1)).unwrap();
        request.response(&[(part, "ey.a~")], [9; 32]).unwrap()
    };
    let (plain, encrypted) = (ask(None), ask(Some([5; 32])));
    for ask in [&plain, &encrypted] {
        let response = asking::Response::parse(ask, form(ask, "a").as_bytes()).unwrap();
        assert_eq!(response.presentations, [("a".to_owned(), "ey.a~".to_owned())]);
        assert_eq!(response.browser.as_ref(), Some(&browser));
    }
    let why =
        |ask: &Ask, form: String| asking::Response::parse(ask, form.as_bytes()).unwrap_err().description;
    assert_eq!(why(&encrypted, form(&plain, "a")), "the response must be encrypted");
    assert_eq!(why(&plain, form(&plain, "b")), "b was not asked for");
    assert_eq!(
        why(&Ask { id: link::token([2; 16]), ..ask(None) }, form(&plain, "a")),
        "state is not that of the request"
    );
}

#[test]
fn skills_become_sets_of_credentials_and_filters_are_refused() {
    let dcql = asking::dcql(&provable("rust>=3 AND (sql OR python)").unwrap(), &Vocabulary::standard(), &[])
        .unwrap();
    let either = json!([["sd-2"], ["sd-3"], ["ldp-2"], ["ldp-3"], ["jwt-2"], ["jwt-3"]]);
    assert_eq!(
        dcql["credential_sets"],
        json!([{"options": [["sd-1"], ["ldp-1"], ["jwt-1"]]}, {"options": either}])
    );
    assert_eq!(dcql["credentials"][0]["claims"][1]["values"], json!(["3", "4", "5"]));
    assert!(matches!(provable("welder").unwrap().skills()[..], [occupation] if occupation.is_occupation()));
    for text in ["rust region:DE", "rust AND NOT sql"] {
        assert!(provable(text).unwrap_err().message.starts_with("a wallet cannot be asked for"), "{text}");
    }
}

/// Every way to put `value` in the place of one part of `message`.
fn with_one_replaced(message: &Value, value: &Value) -> Vec<Value> {
    let keys: Vec<String> = match message {
        Value::Object(members) => members.keys().map(|key| key.replace('/', "~1")).collect(),
        Value::Array(all) => (0..all.len()).map(|at| at.to_string()).collect(),
        _ => Vec::new(),
    };
    let changed = keys.into_iter().flat_map(|key| {
        let pointer = format!("/{key}");
        with_one_replaced(message.pointer(&pointer).unwrap(), value).into_iter().map(move |inner| {
            let mut whole = message.clone();
            *whole.pointer_mut(&pointer).unwrap() = inner;
            whole
        })
    });
    changed.chain([value.clone()]).collect()
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 48, rng_seed: RngSeed::Fixed(39), ..ProptestConfig::default() })]

    #[test]
    fn a_link_keeps_any_value(value in "\\PC{1,40}") {
        let Link::Offer(parameters) = Link::find(&link::offer(&[("credential_offer", &value)]).replace('.', "%2E")).unwrap() else {
            panic!("{value}")
        };
        prop_assert_eq!(parameters.get("credential_offer"), Some(value.as_str()));
    }

    #[test]
    fn what_a_stranger_sends_is_refused_in_words_fit_for_a_header(body in "(grant_type=|state=|vp_token=|\\{|\"|&|\\PC){0,30}") {
        let body = body.as_bytes();
        let denials = [
            TokenRequest::parse(body).map(drop),
            CredentialRequest::verify(body, URL, NOW).map(drop),
            asking::Response::parse(&ask(None), body).map(drop),
            vcalm::presented(body).and_then(|shown| vcalm::authenticate(&shown.unwrap_or_default(), URL, NOW)).map(drop),
            Tickets::new([1; 32]).read(Kind::Nonce, &link::token(body), NOW).map(drop),
        ];
        for denial in denials {
            prop_assert!(denial.unwrap_err().description.bytes().all(|byte| (32..127).contains(&byte) && byte != b'"'));
        }
    }

    #[test]
    fn a_changed_message_is_read_or_refused_without_control_characters(text in "[\u{1b}\u{202e}a:/]{0,6}", kind in 0..4_usize, at: prop::sample::Index) {
        let value = [json!(text), json!([text]), json!({"name": text}), Value::Null][kind].clone();
        let one = |message: Value| at.get(&with_one_replaced(&message, &value)).clone();
        let offer = issuing::offer(URL, &[issuing::LDP], "c", true);
        let read = [
            Offer::read(&one(offer.clone())).map(|offer| offer.pin.unwrap_or_default()),
            Issuer::read(&one(issuing::issuer_metadata(URL, Some("A"))), &Offer::read(&offer).unwrap()).map(|issuer| issuer.name.unwrap_or_default()),
            read_request(&one(asking::request_object(&ask(Some([5; 32])), None, NOW)), &key(1)).map(|request| request.host),
        ];
        for shown in read.map(|result| result.unwrap_or_else(|error| error.message)) {
            prop_assert!(!shown.contains(['\u{1b}', '\u{202e}']), "{shown:?}");
        }
    }
}
