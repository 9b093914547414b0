#![allow(clippy::unwrap_used)]

use knackmesh_protocol::{
    copies::{Copies, GetCopies, Original},
    hub::audience::Hidden,
    pickup::Handover,
};
use tempfile::TempDir;

use super::*;
use crate::{
    api::{
        ImportOrder,
        issuer::pickup::{Certificate, CreatePickups},
    },
    home::Home,
    issuer::collections::find_code,
};

fn open(dir: &TempDir, name: &str) -> OpenHome {
    let home = Home::find(Some(dir.path().join(name))).unwrap();
    home.init().unwrap();
    OpenHome::open(&home).unwrap()
}

#[tokio::test]
async fn an_answer_to_a_request_from_before_the_source_was_noted_loses_no_copies() {
    for order in ["early, own", "own, early", "own, refusal"] {
        let dir = TempDir::new().unwrap();
        let (mut school, mut holder) = (open(&dir, "school"), open(&dir, "holder"));
        let mut certificate = Certificate::new("Sample Person", "person@example.org", "Rust basics");
        (certificate.skills, certificate.issuer_name) = (vec!["rust".into()], Some("Sample School".into()));
        let addresses = vec!["/ip4/127.0.0.1/tcp/4001".to_owned()];
        let class = CreatePickups { certificates: vec![certificate], award_revoked: false, addresses };
        let code = school.create_pickups(class).unwrap().pop().unwrap().pickup.code.unwrap();
        let secret = find_code(&code).unwrap().secret();
        let did = holder.identity.root.did();
        let Handover::Issued(text) = school.hand_over(&secret, did.clone()).unwrap() else { panic!() };
        holder.import(&ImportOrder { name: "it".to_owned(), text, email: None }).await.unwrap();

        // An issuer that she hides from must get the same requests as any other.
        let mut visibility = holder.visibility().unwrap();
        visibility.hide(Hidden::Name("Sample School".into()), false);
        holder.set_visibility(Some(visibility), false).unwrap();
        let early = holder.uncopied().unwrap().pop().unwrap();
        let source =
            Source { node: school.identity.node_id.clone(), addresses: Vec::new(), hubs: Vec::new() };
        holder.note_source(early.id, secret.id(), source).unwrap();
        assert!(holder.version_checks(0).unwrap().due[0].request.held[0].key.is_some());
        let mut answer = |topic| {
            let key = copy::key(&holder.identity.view, topic).public();
            match school.copies_for(&GetCopies::new(key, Original::Credential(early.text.clone())), &did) {
                Ok(Copies::Issued(texts)) => texts,
                other => panic!("{other:?}"),
            }
        };
        let (stale, own) = (answer(early.topic), answer(secret.id()));

        let mut has_own = false;
        for name in order.split(", ") {
            let texts = match name {
                "early" => stale.clone(),
                "own" => own.clone(),
                _ => Vec::new(),
            };
            holder.keep_copies(early.id, texts).await.unwrap();
            has_own |= name == "own";
            let kept = holder.fetched_copies().unwrap().remove(&early.id).unwrap().texts;
            assert_eq!(kept, has_own.then(|| own.clone()), "{order}: after {name}");
            assert_eq!(holder.uncopied().unwrap().is_empty(), has_own, "{order}: after {name}");
        }
    }
}
