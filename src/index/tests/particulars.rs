//! Claims without a level, wishes and conditions: the index agrees with `Query::matches` and `ranking::score`.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    place::{self, Town},
    summary::{Particulars, Selection},
};

use super::{exactness::check, *};
use crate::SummaryIndex;

#[test]
fn absent_levels_wishes_and_conditions_are_found_as_they_match() {
    let vocabulary = Arc::new(Vocabulary::standard());
    let read = |text: &str| parse(text, &vocabulary, now()).unwrap().query;
    let skills = ["nurse", "midwife", "SQL"].map(|name| read(name).skills()[0].clone());
    let towns =
        ["Leeds, GB", "Sheffield, GB", "Plymouth, GB", "Bremen"].map(|name| place::find(name).found());
    let (mut index, mut held) = (SummaryIndex::in_memory(vocabulary.clone()).unwrap(), BTreeMap::new());
    for view in 0..120_u8 {
        // Each field cycles with a period of its own.
        let n = usize::from(view);
        let nth = |names: &[&'static str], period: usize| names.get(n % period).copied().unwrap_or_default();
        let particulars = Particulars {
            experience: nth(&["under-1", "3-5", "10-plus"], 4).parse().ok(),
            education: nth(&["school", "vocational", "bachelor", "doctorate"], 5).parse().ok(),
            pay: nth(&["30000 GBP a year", "40000 GBP a year", "25 GBP an hour", "90000 EUR a year"], 7)
                .parse()
                .ok(),
            travel_km: nth(&["0", "10", "45", "200"], 9).parse().ok(),
            would_move: n % 11 == 3,
            contracts: Vec::from_iter(nth(&["permanent", "locum"], 3).parse().ok()),
            start: nth(&["now", "later"], 13).parse().ok(),
            needs_sponsor: nth(&["true", "false"], 8).parse().ok(),
            ..Particulars::default()
        };
        let level = |at: usize| Level::try_from((n / (at + 1) % 6) as u8).ok();
        let claims: Vec<_> = skills.iter().enumerate().map(|(at, id)| (id.clone(), level(at))).collect();
        let (key, town) = (SecretKey::from_seed([view; 32]), towns.get(n / 5 % 5).copied().flatten());
        let mut selection = Selection::new(&[], &claims, &vocabulary, &key);
        selection.set_place(town.map(Town::area), None);
        selection.set_particulars(particulars);
        let terms = Terms { region: town.map(Town::region), ..Terms::default() };
        let (content, _) = selection.content(terms, &vocabulary).unwrap();
        let consent = Consent::give(key.public(), content, Present::Anyone, now(), LEASE_DEFAULT_MS).unwrap();
        let reach = Reach::Direct(NodeId::of(&key.public()));
        let summary = Summary::new(&Signed::sign(consent, &key), 1, reach, now()).unwrap();
        index.put(&summary, 1).unwrap();
        held.insert(summary.view(), summary);
    }
    index.commit().unwrap();
    for text in [
        "nurse",
        "title:\"Community Midwife\"",
        "nurse>=2",
        "SQL",
        "SQL>=3",
        "SQL OR \"midwife\"",
        "SQL<=3",
        "SQL tier:claimed",
        "nurse within:\"Sheffield, GB + 5 km\"",
        "nurse within:\"Leeds, GB + 100 km\"",
        "SQL -within:\"Bremen + 30 km\"",
        "nurse experience:3 education:master",
        "nurse contract:locum sponsor:no",
        "nurse pay:\"40000 GBP a year\"",
        "nurse available:now",
    ] {
        assert!(index.nominate(&read(text), 1, now()).unwrap().matched > 1, "{text}");
        check(&index, &held, &read(text), &vocabulary);
    }
}
