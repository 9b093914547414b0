//! Publishing and searching.

use serde_json::Value;

use crate::harness::{Knack, text, until, visitor::Visitor};

/// Posts to the HTTP API as the signed-in owner.
fn api(visitor: &Visitor, path: &str, body: &str) -> Value {
    let response = visitor.post(&format!("/api/v1/{path}"), body);
    assert!(response.starts_with("HTTP/1.1 200"), "{response}");
    serde_json::from_str(response.split_once("\r\n\r\n").expect("a body").1).expect("JSON")
}

/// The form data that a browser sends when no field was changed: the hidden and the checked inputs.
fn untouched_form(page: &str) -> String {
    let field = |input: &str| {
        let input = input.split('>').next()?;
        let attribute = |name: &str| input.split(&format!(" {name}=\"")).nth(1)?.split('"').next();
        let (name, value) = (attribute("name")?, attribute("value")?.replace('#', "%23"));
        (input.contains("type=\"hidden\"") || input.contains(" checked")).then(|| format!("{name}={value}"))
    };
    page.split("<input").skip(1).filter_map(field).collect::<Vec<_>>().join("&")
}

#[test]
fn publishing_again_keeps_the_presentation_policy() {
    let mut home = Knack::new("home");
    home.up(&[]);
    home.json(&["profile", "--claim", "rust=3"]);
    home.json(&["publish", "--present", "anyone"]);
    let visitor = Visitor::of(&home);

    let mut by_command = home.json(&["publish"]);
    assert_eq!(by_command["present"], "anyone");

    let response = visitor.post("/others-see", &untouched_form(&visitor.get("/others-see")));
    assert!(response.starts_with("HTTP/1.1 303"), "{response}");
    assert_eq!(home.json(&["preview"])["present"], "anyone");

    let mut by_api = api(&visitor, "publish", "{}");
    for report in [&mut by_command, &mut by_api] {
        assert!(report["published_until"].take().is_string() && report["bytes"].take().is_u64());
    }
    assert_eq!(by_api, by_command);

    assert_eq!(api(&visitor, "publish", r#"{"present": "ask"}"#)["present"], "ask");
}

#[test]
fn a_query_has_the_same_default_terms_everywhere() {
    let [school, mut holder, mut command, mut web, mut script] =
        Knack::cast(["school", "holder", "command", "web", "script"]);
    school.award(&holder, "rust", 3);
    holder.up(&[]);
    for searcher in [&mut command, &mut web, &mut script] {
        searcher.up(holder.listen());
    }
    holder.json(&["publish", "--present", "anyone"]);

    // Searches until the holder has presented, and returns the terms in the holder's record of consent.
    let terms = |searcher: &Knack, search: &dyn Fn()| {
        searcher.knows(1);
        let did = searcher.did();
        let row = until("the holder presents", || {
            search();
            holder.json(&["consent", "recipients"]).as_array()?.iter().find(|row| row["to"] == did).cloned()
        });
        let [from, to] =
            ["at", "until"].map(|name| humantime::parse_rfc3339(&text(&row[name])).expect("a time"));
        // The erasure comes up to 14 hours before the period is over, so that its day has ended in no zone.
        let days = (to.duration_since(from).expect("a later time").as_secs() + 15 * 3600) / (24 * 3600);
        (text(&row["purpose"]), text(&row["contact"]), days)
    };
    let by_command = terms(&command, &|| drop(command.run(&["query", "rust"])));
    assert_eq!(by_command, ("recruitment".to_owned(), String::new(), 30));

    let visitor = Visitor::of(&web);
    let search = || {
        let response = visitor.post("/find", "skill=rust&level=0");
        visitor.get(response.lines().find_map(|line| line.strip_prefix("location: ")).expect("a redirect"));
    };
    assert_eq!(terms(&web, &search), by_command);

    let visitor = Visitor::of(&script);
    assert_eq!(terms(&script, &|| drop(api(&visitor, "query", r#"{"query": "rust"}"#))), by_command);
}
