//! The words of a member's CV reach those whom she chose, and name nothing that she hides.

use knackmesh::Client;
use knackmesh_node::api::publication::SetWordList;
use serde_json::json;

use super::*;

const WORDS: [&str; 6] =
    ["advanced excel", "kanban", "node-js", "python scripts", "software", "zorvex portal"];

fn keep_words(home: &Knack) {
    let (client, list) = (Client::open(home.home()).expect("a home"), WordList::new(WORDS).expect("a list"));
    world::block_on(client.call(SetWordList { list })).expect("kept");
}

/// Which of [`WORDS`] a content lacks.
fn lacking(content: &Value) -> Vec<&'static str> {
    assert!(content["claims"].is_array(), "{content}");
    let has = |term: &str| content["words"].as_array().is_some_and(|all| all.contains(&json!(term)));
    WORDS.into_iter().filter(|term| !has(term)).collect()
}

#[test]
#[virtual_time]
fn words_are_published_by_her_press_for_employers_and_by_her_tick_for_everybody() {
    let hub = hubs::plain(0, "Sample Guild");
    let ada = member(&text(&hub.json(&["hub", "invite"])["link"]), &["--claim", "midwife"]);
    let clinic = employer(&hub, "Sample Clinic");
    let published = || lacking(&ada.status()["published"]);
    let renew = || {
        let client = Client::open(ada.home()).expect("a home");
        assert!(world::block_on(client.publication().renew()).expect("renewed"));
    };
    keep_words(&ada);
    renew();
    assert_eq!(published(), WORDS);

    let preview = ada.json(&["preview"]);
    assert!(lacking(&preview["content"]).is_empty());
    assert_eq!(lacking(&preview["card"]), WORDS);
    ada.json(&["publish"]);
    world::advance(4);
    assert_eq!(clinic.finds("\"kanban\""), [ada.view()]);
    assert!(clinic.finds("\"midwife\" NOT kanban").is_empty());
    renew();
    assert!(published().is_empty());

    // A new entry of the hide list needs no publication.
    ada.json(&["inquiry", "rules", "--hide-from", "zorvex.example"]);
    assert_eq!(published(), ["zorvex portal"]);
    assert!(clinic.finds("\"zorvex\"").is_empty());

    ada.json(&["publish", "--audience", "everybody", "--show-to", "zorvex.example"]);
    assert_eq!(published(), WORDS);
    assert_eq!(ada.json(&["preview"])["unticked"], json!(["words"]));
    assert!(clinic.finds("\"kanban\"").is_empty());
    ada.json(&["publish", "--public-fields", "words"]);
    assert!(published().is_empty());

    ada.json(&["profile", "new", "second"]);
    let second =
        Client::open(ada.home()).and_then(|client| client.profiles().open("second")).expect("a profile");
    assert!(world::block_on(second.publication().visibility()).expect("a choice").public_fields.is_empty());

    drop(second);

    ada.json(&["profile", "--discreet", "yes"]);
    assert_eq!(lacking(&ada.json(&["preview"])["content"]), WORDS);

    // They would link a new candidate number to the old.
    let link = text(&hub.json(&["hub", "invite"])["link"]);
    ada.json(&["profile", "renew", "third", "--discreet", "no", "--hub", &link]);
    let preview = ada.json(&["--profile", "third", "preview", "--audience", "employers"]);
    assert_eq!(lacking(&preview["content"]), WORDS);
    let third =
        Client::open(ada.home()).and_then(|client| client.profiles().open("third")).expect("a profile");
    assert!(world::block_on(third.publication().visibility()).expect("a choice").public_fields.is_empty());
}

#[test]
#[virtual_time]
fn words_give_away_no_claim_that_she_leaves_out_or_drops() {
    let home = Knack::local("home");
    let claims = ["midwife", "Python", "Microsoft Excel", "Node.js"].map(|claim| ["--claim", claim]);
    home.json(&[&["profile"], claims.as_flattened()].concat());
    keep_words(&home);
    let without = |more: &[&str]| {
        lacking(&home.json(&[&["preview", "--public-fields", "words"], more].concat())["content"])
    };
    assert_eq!(lacking(&home.json(&["preview"])["content"]), WORDS, "without a hub, everybody reads");
    assert!(without(&[]).is_empty());
    assert_eq!(without(&["--leave-out", "Python"]), ["python scripts"]);
    assert_eq!(without(&["--show", "midwife,Python"]), ["advanced excel", "node-js"]);
    assert_eq!(without(&["--hide-from", "Zorvex Software Ltd"]), ["zorvex portal"]);
    home.json(&["profile", "--drop", "Microsoft Excel", "--drop", "Node.js"]);
    assert_eq!(without(&[]), ["advanced excel", "node-js"]);
    home.json(&["profile", "--claim", "Node.js"]);
    assert_eq!(without(&[]), ["advanced excel"]);
}
