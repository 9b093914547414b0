//! A hub's rules for requests that it can read.

use knackmesh_protocol::{
    extension::{self, Extension},
    hub::{
        request::{Action, Denial},
        rules::Next,
    },
};
use serde::{Deserialize, Serialize};

use super::rules_fixture::*;

#[derive(Serialize, Deserialize)]
struct Named<const IS_ADVERT: bool>(u8);

impl<const IS_ADVERT: bool> Extension for Named<IS_ADVERT> {
    const NAME: &'static str = if IS_ADVERT { "advert" } else { "apply" };
    type Response = u8;
}

#[test]
fn only_members_have_only_adverts_forwarded() {
    let (member, to) = (key(1), node(&key(4)));
    let mut bench = Bench::with_member(&member);
    let (advert, other) = (extension::request(&Named::<true>(0)), extension::request(&Named::<false>(0)));
    let forward = |request: &[u8]| Action::Forward { to: to.clone(), request: request.to_vec() };
    assert_eq!(
        bench.next(&member, forward(&advert)),
        Next::Forward { to: to.clone(), request: advert.clone() }
    );
    assert_eq!(bench.order(&member, forward(&other)), denied(Denial::Illegal));
    assert_eq!(bench.order(&key(9), forward(&advert)), denied(Denial::NotMember));
    assert_eq!(bench.next(&member, Action::Locate(to.clone())), Next::Locate(to.clone()));
    assert_eq!(bench.order(&key(9), Action::Locate(to)), denied(Denial::NotMember));
}
