use cbor4ii::core::{Value as Cbor, enc::Encode, utils::BufWriter};
use proptest::prelude::*;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::*;
use crate::{base58, key::VerifyingKey, time::Timestamp, x509::tests::seeded};

fn encoded(value: &Cbor) -> Vec<u8> {
    let mut writer = BufWriter::new(Vec::new());
    value.encode(&mut writer).unwrap();
    writer.into_inner()
}

/// The CBOR of a proof on Bitcoin, whose hashes are written as text or as bytes.
fn proof(target: [u8; 32], path: &[(bool, [u8; 32])], as_text: bool) -> Vec<u8> {
    let digest =
        |hash: &[u8; 32]| Cbor::Bytes(if as_text { encoded(&Cbor::Text(hex(hash))) } else { hash.to_vec() });
    let pair = |key: i128, value| Cbor::Array(vec![Cbor::Integer(key), value]);
    let mut root = target;
    for (is_left, sibling) in path {
        let (left, right) = if *is_left { (*sibling, root) } else { (root, *sibling) };
        root = Sha256::new().chain_update(left).chain_update(right).finalize().into();
    }
    let steps = path.iter().map(|(is_left, sibling)| pair(i128::from(!is_left), digest(sibling))).collect();
    let anchor = vec![pair(0, Cbor::Integer(0)), pair(1, Cbor::Integer(1)), pair(2, digest(&[7; 32]))];
    encoded(&Cbor::Array(vec![
        pair(3, Cbor::Array(steps)),
        pair(0, digest(&root)),
        pair(1, digest(&target)),
        pair(2, Cbor::Array(vec![Cbor::Array(anchor)])),
    ]))
}

fn decoded(cbor: &[u8]) -> Option<MerkleProof> {
    MerkleProof::decode(&format!("z{}", base58::encode(cbor)))
}

fn anchor(network: Network) -> Anchor {
    Anchor { network, transaction: [7; 32] }
}

fn esplora() -> Value {
    json!({
        "txid": hex(&[7; 32]),
        "vin": [{"prevout": {"scriptpubkey_address": "1abc"}}, {"prevout": null}],
        "vout": [{"scriptpubkey": "76a914"}, {"scriptpubkey": format!("6a20{}", hex(&[9; 32]))}],
        "status": {"confirmed": true, "block_time": 1_700_000_000},
    })
}

/// The secret key 1, whose addresses are widely published; the third is the example of BIP 173.
#[test]
fn the_generator_has_its_known_addresses() {
    let key = k256::ecdsa::VerifyingKey::from_affine(k256::AffinePoint::GENERATOR).unwrap();
    let key = VerifyingKey::Secp256k1(Box::new(key));
    assert_eq!(
        addresses_of(&key, Network::Bitcoin),
        [
            "1BgGZ9tcN4rm9KBzDn7KprQz87SZ26SAMH",
            "1EHNa6Q4Jz2uvNExL497mE43ikXhwF6kZm",
            "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4"
        ]
    );
    assert!(is_same_address(
        &addresses_of(&key, Network::Ethereum)[0],
        "0x7E5F4552091A69125d5DfCb7b8C2659029395Bdf"
    ));
    assert!(!is_same_address("1BgGZ9tcN4rm9KBzDn7KprQz87SZ26SAMH", "1bggz9tcn4rm9kbzdn7kprqz87sz26samh"));
}

#[test]
fn an_anchor_reads_back_as_it_is_written() {
    for anchor in Network::ALL.map(anchor) {
        assert_eq!(anchor.to_string().parse(), Ok(anchor));
    }
    assert!("blink:btc:mainnet:../../etc".parse::<Anchor>().is_err());
}

#[test]
fn an_answer_about_another_chain_or_block_is_refused() {
    let answer = |result: Value| json!({"jsonrpc": "2.0", "id": 1, "result": result}).to_string();
    let [id, block, other] = [7, 8, 9].map(|byte| format!("0x{}", hex(&[byte; 32])));
    let sent =
        answer(json!({"hash": id, "blockHash": block, "from": "0xab", "input": other, "chainId": "0x1"}));
    let read = |network, hash: &str| {
        Transaction::of_json_rpc(anchor(network), &sent, &answer(json!({"hash": hash, "timestamp": "0x10"})))
    };
    let transaction = read(Network::Ethereum, &block).unwrap();
    assert_eq!((transaction.data, transaction.time), (vec![[9; 32]], Timestamp::from_unix_ms(16_000)));
    assert_eq!(read(Network::Sepolia, &block), Err(TransactionError::Other));
    assert_eq!(read(Network::Ethereum, &other), Err(TransactionError::Other));
    assert_eq!(Transaction::block_request(&answer(Value::Null)), Err(TransactionError::Unknown));
    assert_eq!(
        Transaction::block_request(&answer(json!({"blockHash": null}))),
        Err(TransactionError::Unconfirmed)
    );
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn a_proof_decodes_and_no_changed_bit_gives_another_target_its_root(
        target: [u8; 32],
        path in prop::collection::vec(any::<(bool, [u8; 32])>(), 0..6),
        as_text: bool,
        place: prop::sample::Index,
        bit in 0..8u8,
    ) {
        let mut cbor = proof(target, &path, as_text);
        let good = decoded(&cbor).unwrap();
        prop_assert!(good.is_consistent() && good.target == target);
        prop_assert_eq!(&good.anchors, &[Ok(anchor(Network::Bitcoin))]);
        *place.get_mut(&mut cbor) ^= 1 << bit;
        if let Some(changed) = decoded(&cbor).filter(MerkleProof::is_consistent) {
            prop_assert_eq!((changed.target, changed.root), (good.target, good.root));
        }
    }

    #[test]
    fn a_damaged_answer_is_refused_or_keeps_its_transaction(place: prop::sample::Index, byte in 0x20..0x7fu8) {
        let mut text = esplora().to_string().into_bytes();
        let good = Transaction::of_esplora(anchor(Network::Bitcoin), str::from_utf8(&text).unwrap()).unwrap();
        prop_assert_eq!((good.senders, good.data), (vec!["1abc".to_owned(), String::new()], vec![[9; 32]]));
        *place.get_mut(&mut text) = byte;
        let text = String::from_utf8(text).unwrap();
        if Transaction::of_esplora(anchor(Network::Bitcoin), &text).is_ok() {
            prop_assert!(text.contains(&hex(&[7; 32])) && text.contains("\"confirmed\":true"));
        }
    }
}
