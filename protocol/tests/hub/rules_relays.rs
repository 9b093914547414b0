//! A hub's rules for requests that it can read.

use knackmesh_protocol::{
    hub::{
        request::{Action, Denial},
        rules::Next,
    },
    request::{Kind, TypedRequest},
};
use serde::{Deserialize, Serialize};

use super::rules_fixture::*;

#[derive(Serialize, Deserialize)]
struct Named<const IS_ADVERT: bool>(u8);

impl<const IS_ADVERT: bool> TypedRequest for Named<IS_ADVERT> {
    const KIND: Kind = if IS_ADVERT { Kind::Advert } else { Kind::Apply };
    type Response = u8;
}

#[test]
fn only_members_have_only_adverts_forwarded() {
    let (member, to) = (key(1), node(&key(4)));
    let mut bench = Bench::with_member(&member);
    let (advert, other) = (Named::<true>(0).to_request(), Named::<false>(0).to_request());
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
