//! Collection codes as people paste them.

use knackmesh_protocol::{
    id::NodeId,
    key::SecretKey,
    pickup::{AddressCode, AddressProof, CodeError, Collect, CollectionCode, PREFIX, Secret, Voucher},
    request::TypedRequest,
};
use proptest::prelude::*;

fn code(addresses: &[&str], secret: [u8; 16]) -> CollectionCode {
    let addresses: Vec<String> = addresses.iter().map(|address| (*address).to_owned()).collect();
    CollectionCode::new(SecretKey::from_seed([1; 32]).public(), &addresses, Secret::new(secret)).unwrap()
}

const USUAL: [&str; 2] = ["/ip4/192.0.2.7/udp/4001/quic-v1", "/ip4/192.0.2.7/tcp/4001"];

#[test]
fn a_code_is_short_and_keeps_every_kind_of_address() {
    assert!(code(&USUAL, [255; 16]).to_string().len() <= 89);
    let relay = NodeId::of(&SecretKey::from_seed([2; 32]).public());
    let relayed = format!("/ip4/192.0.2.8/tcp/1/p2p/{relay}/p2p-circuit");
    let longest = format!("/dns/{}", "x".repeat(250));
    for addresses in [
        &USUAL[..],
        &["/ip6/2001:db8::1/tcp/80", "/dns4/school.example/tcp/443", &relayed, "/ip4/192.0.2.7/tcp/1/ws"],
        &[longest.as_str(); 8],
        &[],
    ] {
        let code = code(addresses, [0; 16]);
        assert_eq!(CollectionCode::find(&code.to_string()), Ok(code));
    }
}

#[test]
fn what_is_not_one_code_is_refused_by_name() {
    let (one, other) = (code(&USUAL, [1; 16]).to_string(), code(&USUAL, [2; 16]).to_string());
    assert_eq!(CollectionCode::find("Dear Maren"), Err(CodeError::Absent));
    assert_eq!(CollectionCode::find(&one[..60]), Err(CodeError::Damaged));
    assert_eq!(CollectionCode::find(&format!("{one}\n{other}")), Err(CodeError::Several));
    assert!(CollectionCode::find(&format!("It begins with {PREFIX}: {one} and again {one}")).is_ok());
}

#[test]
fn a_claim_names_its_holder_and_the_issuers_node() {
    let (code, holder) = (code(&USUAL, [1; 16]), SecretKey::from_seed([3; 32]));
    let sent = code.claim(&holder).to_request();
    let claim = Collect::from_request(&sent).unwrap().0.body().clone();
    assert_eq!(
        (claim.holder, NodeId::of(&claim.node), claim.secret),
        (holder.public(), code.node(), code.secret())
    );
}

#[test]
fn a_voucher_covers_one_address_for_one_claim() {
    let [hub, holder, other] = [2, 3, 4].map(|seed| SecretKey::from_seed([seed; 32]));
    let subject = |secret, key: &SecretKey| Voucher::subject(&Secret::new([secret; 16]), &key.public());
    let voucher = Voucher::sign(&hub, subject(1, &holder), "Kay@Example.org");
    assert!(voucher.body().covers(subject(1, &holder), "kay@example.org"));
    for (subject, address) in [
        (subject(1, &other), "kay@example.org"),
        (subject(2, &holder), "kay@example.org"),
        (subject(1, &holder), "may@example.org"),
        (subject(1, &holder), "\u{212a}ay@example.org"),
    ] {
        assert!(!voucher.body().covers(subject, address));
    }
    let proof = Some(AddressProof::Voucher(voucher));
    let sent = code(&USUAL, [1; 16]).claim_with(&holder, proof.clone()).to_request();
    assert_eq!(Collect::from_request(&sent).unwrap().0.body().proof, proof);
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn an_address_code_is_read_however_it_is_typed(hash: [u8; 32], gap in "[ -]{0,2}", other in ".{0,20}") {
        let code = AddressCode::of(knackmesh_protocol::id::Id::of(&hash));
        prop_assert!(code.is(&code.to_string().to_uppercase().replace('-', &gap)));
        prop_assert!(!code.is(&other) && !code.is(&code.to_string()[1..]));
    }

    #[test]
    fn a_code_survives_mail_programs(
        secret: [u8; 16],
        width in 7..80_usize,
        wrap in prop::sample::select(vec!["\n", "\r\n> > ", "=\r\n", " ", "-\n", "\u{200b}"]),
    ) {
        let code = code(&USUAL, secret);
        let letters: Vec<char> = code.to_string().chars().collect();
        let lines: Vec<String> = letters.chunks(width).map(|line| line.iter().collect()).collect();
        let mail = format!("Grüße,\n> „{}“\n> Kind regards 2026", lines.join(wrap));
        prop_assert_eq!(CollectionCode::find(&mail), Ok(code));
    }

    #[test]
    fn a_mistyped_code_is_no_other_code(secret: [u8; 16], at in 7..80_usize, typed in ".{0,3}") {
        let code = code(&USUAL, secret);
        let mut text = code.to_string();
        text.replace_range(at..=at, &typed);
        prop_assert!(CollectionCode::find(&text).ok().is_none_or(|found| found == code));
    }
}
