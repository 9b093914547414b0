//! Fills a home with the summaries of people who have ESCO's occupations.

use std::error::Error;

use knackmesh::{
    home::Home,
    node::now,
    store::{Items, Published},
};
use knackmesh_protocol::{
    consent::{Consent, Present},
    id::{Id, NodeId},
    key::SecretKey,
    limits::LEASE_MAX_MS,
    message::Item,
    peer::Change,
    place::{self, Area},
    signed::Signed,
    summary::{Content, Reach, Summary},
    vocabulary::{Occupation, Vocabulary},
};

pub type Result<T> = std::result::Result<T, Box<dyn Error>>;

const TOWNS: [&str; 4] = ["Bremen", "Achim", "Hamburg", "Munich"];

pub struct Person<'a> {
    pub view: SecretKey,
    pub occupation: &'a Occupation,
    pub area: Area,
}

/// Stores a summary for each of `people`, who take the occupations in turn. Returns the bytes of all summaries.
pub fn fill(
    home: &Home,
    vocabulary: &Vocabulary,
    people: usize,
    content: impl Fn(&Person<'_>) -> Result<Content>,
) -> Result<usize> {
    let (mut items, _) = Items::open(home, &Published::default())?;
    let areas: Vec<_> =
        TOWNS.iter().filter_map(|name| place::find(name).found()).map(place::Town::area).collect();
    let people = vocabulary.occupations().iter().cycle().zip(areas.iter().cycle()).take(people);
    let mut bytes = 0;
    for (n, (occupation, area)) in people.enumerate() {
        let person =
            Person { view: SecretKey::from_seed(Id::of(&n.to_le_bytes()).0), occupation, area: *area };
        let view = &person.view;
        let consent = Consent::give(view.public(), content(&person)?, Present::Ask, now(), LEASE_MAX_MS)?;
        let summary =
            Summary::new(&Signed::sign(consent, view), 1, Reach::Direct(NodeId::of(&view.public())), now())?;
        let summary = Signed::sign(summary, view);
        bytes += summary.bytes().len();
        items.apply(&Change::Keep(Item::Summary(summary)))?;
    }
    items.flush()?;
    Ok(bytes)
}
