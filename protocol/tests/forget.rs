//! The request of somebody who erases her account.

use knackmesh_protocol::{
    forget::{Forget, Forgotten},
    id::Id,
    key::SecretKey,
    request::TypedRequest,
};
use proptest::prelude::*;

fn requests() -> impl Strategy<Value = Forget> {
    let course = any::<[u8; 32]>().prop_map(|seed| SecretKey::from_seed(seed).public());
    (prop::collection::vec(course, 0..5), any::<[u8; 32]>())
        .prop_map(|(courses, nonce)| Forget::new(courses, Id(nonce)))
}

fn read(bytes: &[u8]) -> Option<Forget> {
    Forget::from_request(bytes)
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn a_request_is_read_whole_or_not_at_all(request in requests(), at: prop::sample::Index) {
        let bytes = request.to_request();
        prop_assert_eq!(read(&bytes), Some(request));
        prop_assert_eq!(read(&bytes[..at.index(bytes.len())]), None);
        prop_assert!(Forget::read_response(&bytes) != Ok(Forgotten::Done));
    }

    #[test]
    fn a_request_has_one_encoding(request in requests(), at: prop::sample::Index, flip in 1..=u8::MAX) {
        let mut bytes = request.to_request();
        let at = at.index(bytes.len());
        bytes[at] ^= flip;
        if let Some(other) = read(&bytes) {
            prop_assert_ne!(&other, &request);
            prop_assert_eq!(other.to_request(), bytes);
        }
    }
}
