//! Workforce maps over HTTP.

use serde_json::json;

use super::script::{Script, Story, upload};
use crate::{
    harness::Knack,
    workforce::{COURSES, FIRM, enrol, export},
};

#[test]
fn a_script_maps_exports_runs_a_survey_and_costs_a_plan() {
    let mut hr = Knack::new("hr");
    hr.json(&["profile", "--claim", "rust"]);
    hr.json(&["workforce", "survey", FIRM]);
    enrol(&hr, 0..5, &["Microsoft Excel"]);
    hr.up(&[]);
    let mut script = Script::of(&hr);

    let table = upload("dairy.csv", export(&[(4, "Finance", "Accountant", "Tabellen")]));
    script.post("maps/names", json!({"settle": [{"kind": "skill", "name": "Tabellen", "means": "Excel"}]}));
    assert_eq!(script.get("maps/names"), hr.json(&["workforce", "names"]));
    let built = script.post("maps/build", json!({"export": table}));
    assert_eq!(built["map"]["departments"][0]["skills"][0]["label"], "Microsoft Excel");
    let own = json!({"text": built["file"]});
    assert_eq!(script.post("maps/show", json!({"file": own}))["source"], "employer");
    let (status, refused) = script.refused("post", "maps/build", &json!({"export": {"text": "a,b\nc,d\n"}}));
    assert_eq!((status, &refused["error"]["code"]), (400, &json!("invalid_staff_export")));

    let unknown =
        |columns: &[&str]| json!({"export": {"text": "Who,What\nAda,Line 4\n", "columns": columns}});
    assert_eq!(
        script.post("maps/build", unknown(&["What=job-title"]))["reading"]["columns"][1]["role"],
        "job-title"
    );
    assert_eq!(script.post("maps/build", unknown(&[]))["reading"]["columns"][1]["source"], "remembered");

    assert_eq!(script.refused("post", "workforce/survey", &json!({"organisation": FIRM, "k": 2})).0, 400);
    let survey = script.post("workforce/survey", json!({"organisation": FIRM}));
    let signed = script.post("workforce/map", json!({}));
    assert_eq!(script.get("workforce/staff")["consents"], 0, "a survey's consents are not the employer's");
    assert_eq!(script.get("workforce/map"), signed);
    let signed = json!({"bytes": signed["bytes"]});
    assert_eq!(script.post("maps/show", json!({"file": signed})), hr.json(&["workforce", "show"]));
    let claim = &script.post("workforce/consent", json!({"invitation": survey["invitation"]}))["claims"][0];
    assert_eq!((&claim["label"], &claim["level"]), (&json!("Rust"), &json!(1)), "no level is made up");
    assert_eq!(script.post("workforce/leave", json!({}))["counted"], false);

    let want = json!([{"name": "Excel", "people": 12}]);
    let plan = script.post(
        "maps/whatif",
        json!({"maps": [own, signed], "want": want, "catalogues": [upload("courses.csv", COURSES)]}),
    );
    assert_eq!(
        (&plan["first"]["source"], &plan["second"]["source"]),
        (&json!("employer"), &json!("consent"))
    );
    assert_eq!(plan["cost"], json!({"amount": 3 * 9000, "currency": "GBP"}));
    Story::Workforce.assert_covered(&[&script]);
}
