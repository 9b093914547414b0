//! What two profiles of one person have in common on the network, compared with what she has in common with a stranger.
//!
//! Only HTTPS leaves these homes, so the hub's site sees every byte: orders, leases, tombstones, messages and shares.

use cbor4ii::core::{Value, dec::Decode, utils::SliceReader};
use knackmesh::client::share::PortfolioDraft;

use super::{
    profiles::{ask, award, named},
    *,
};
use knackmesh_node::api::publication::CreateSingleUseKeys;

/// Every byte string, text and large number in a CBOR value, and in the values that are encoded in its byte strings.
fn collect(value: &Value, found: &mut BTreeSet<Vec<u8>>) {
    match value {
        Value::Array(items) => items.iter().for_each(|item| collect(item, found)),
        Value::Map(members) => {
            members.iter().flat_map(|(key, item)| [key, item]).for_each(|one| collect(one, found))
        }
        Value::Tag(_, inner) => collect(inner, found),
        Value::Text(text) => _ = found.insert(text.as_bytes().to_vec()),
        Value::Integer(number) if *number > u32::MAX.into() => {
            _ = found.insert(number.to_be_bytes().to_vec())
        }
        Value::Bytes(bytes) => {
            found.insert(bytes.clone());
            // Random bytes can begin like a value too.
            let is_value = wire::check_canonical(bytes).is_ok();
            let inner = Value::decode(&mut SliceReader::new(bytes)).ok().filter(|_| is_value);
            inner.iter().for_each(|inner| collect(inner, found));
        }
        _ => {}
    }
}

/// All that a profile sends in its life, from its first lease to its withdrawal.
async fn life(story: &mut Story, client: &Client, role: &str) -> Result<BTreeSet<Vec<u8>>, Error> {
    let heard = story.hubs[0].heard.clone();
    let take = || std::mem::take(&mut *heard.lock().expect("no panic"));
    take();
    let publish = Publish { lease_ms: client.publication().default_lease_ms().await?, ..Publish::default() };
    client.publication().publish(publish).await?;
    let draft = PortfolioDraft { name: "Sample Person".to_owned(), ..PortfolioDraft::default() };
    assert!(client.shares().create_portfolio(draft).await?.link.is_some());
    let mut bodies = take();

    let organisation = story.begin(ORGANISATION).await;
    ask(&organisation, "rust", role).await?;
    until!("the inquiry at the hub", story.is_settled(ORGANISATION, &organisation).await?.then_some(()));
    story.parties[ORGANISATION].stop().await;

    take();
    let number = until!("the inquiry", {
        Box::pin(client.hub().catch_up()).await?;
        about(client, false, role).await?
    });
    let mut reply = reply(b"Sample CV");
    (reply.bare, reply.share) = (false, vec!["rust".to_owned()]);
    client.inquiry().reply(number, reply).await?;
    Box::pin(client.hub().catch_up()).await?;
    client.publication().withdraw().await?;
    bodies.extend(take());
    client.release().await;

    let mut found = BTreeSet::new();
    for body in bodies {
        collect(&Value::decode(&mut SliceReader::new(&body)).expect("CBOR"), &mut found);
    }
    Ok(found)
}

pub(super) async fn nothing_is_shared(column: Column) -> Result<(), Error> {
    let (mut story, school, other) = (Box::pin(Story::new(column)).await, Party::new(), Party::new());
    let (main, stranger) = (story.parties[PERSON].client(), other.client());
    let url = main.publication().hubs().await?.remove(0).hub.url.expect("a URL");
    other.join(&url).await;
    // The hardest case: both publish the same credential.
    let credential = award(&main, &school, "rust").await?;
    award(&stranger, &school, "rust").await?;
    main.profiles().create(named("second", &credential)).await?;
    let second = main.profiles().open("second")?;

    let mut seen = Vec::new();
    for (client, role) in [(&main, "First"), (&second, "Second"), (&stranger, "Third")] {
        // Sequences and leases follow the clock, up to a second ahead of it.
        tokio::time::sleep(Duration::from_millis(1200)).await;
        seen.push(Box::pin(life(&mut story, client, role)).await?);
    }
    let shared: Vec<String> = seen[0]
        .intersection(&seen[1])
        .filter(|one| !seen[2].contains(*one))
        .map(|one| wire::hex(one))
        .collect();
    assert!(shared.is_empty(), "{shared:#?}");

    let (mut single_use, root) = (BTreeSet::new(), main.home()?.keys()?.root.public());
    for (client, seen) in [(&main, &seen[0]), (&second, &seen[1])] {
        // The comparison did see keys, commitments and sequences.
        let (keys, content) =
            (client.home()?.keys()?, client.publication().preview(Publish::default()).await?.content);
        let commitment = content.claims()[0].backing().expect("a credential").commitment;
        assert!(
            seen.contains(keys.view.public().as_bytes().as_slice()) && seen.contains(commitment.0.as_slice())
        );
        assert!(seen.iter().filter(|one| one.len() == size_of::<i128>()).count() > 30);
        for secret in [root.as_bytes().as_slice(), root.did().as_str().as_bytes()] {
            assert!(!seen.iter().any(|one| one.windows(secret.len()).any(|window| window == secret)));
        }
        single_use.extend(client.call(CreateSingleUseKeys { count: 3 }).await?);
    }
    assert_eq!(single_use.len(), 6);
    Ok(())
}
