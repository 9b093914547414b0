//! Sealed messages.

use knackmesh_protocol::hub::sealed::{Body, SIZE_CLASSES, SealError, Sealed};
use proptest::{prelude::*, test_runner::RngSeed};

use super::rules_fixture::key;

fn seal(request: Vec<u8>) -> Result<Sealed, SealError> {
    Sealed::new(&key(4), key(1).public(), key(5).public(), Vec::new(), Body::Request(request))
}

#[test]
fn only_the_size_class_shows() {
    for class in SIZE_CLASSES {
        assert_eq!(seal(vec![0; class - 1024]).unwrap().as_bytes().len(), class);
        assert_eq!(Sealed::from_bytes(vec![0; class - 1]), Err(SealError::Size));
    }
    assert_eq!(seal(vec![0; SIZE_CLASSES[4]]), Err(SealError::Size));
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 48, rng_seed: RngSeed::Fixed(37), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn only_the_receiver_opens_only_what_was_sealed(
        request in prop::collection::vec(any::<u8>(), 16..5000),
        at in any::<prop::sample::Index>(),
        bit in 0..8_u8,
    ) {
        let sealed = seal(request.clone()).unwrap();
        let (sender, receiver, conversation) = (key(4).public(), key(1).public(), key(5).public());
        for plain in [&request[..16], sender.as_bytes(), receiver.as_bytes(), conversation.as_bytes()] {
            prop_assert!(!sealed.as_bytes().windows(plain.len()).any(|part| part == plain));
        }
        prop_assert!(seal(request.clone()).unwrap() == sealed, "a hub recognises a repeat");
        let opened = sealed.open(&key(1)).unwrap();
        prop_assert_eq!((opened.from, opened.body), (sender, Body::Request(request)));
        for other in [3, 4, 5] {
            prop_assert_eq!(sealed.open(&key(other)), Err(SealError::Unreadable));
        }
        let mut flipped = sealed.as_bytes().to_vec();
        *at.get_mut(&mut flipped) ^= 1 << bit;
        prop_assert_eq!(Sealed::from_bytes(flipped).unwrap().open(&key(1)), Err(SealError::Unreadable));
    }
}
