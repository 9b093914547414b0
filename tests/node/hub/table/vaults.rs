//! The rows of the delivery table for a move from the phone app. The home is put into its vault as the app does it; the app's own
//! rows need a browser, and are in `tests/page/phone`.

use knackmesh_node::{
    api::inquiry::GetCv,
    fetch::Reply,
    vault::{Vault, VaultError},
};
use knackmesh_protocol::vault::SignInKey;

use super::*;

const ROWS: [&str; 4] = ["vault", "message to a moved profile", "message after a move", "mark of a move"];
const KEY: SignInKey = SignInKey::new([7; 16]);

/// What a browser does with its vault, off the runtime since that blocks.
async fn with_vault<T: Send + 'static>(hub: &Party, work: impl FnOnce(Vault) -> T + Send + 'static) -> T {
    let hub = hub.client();
    let post = move |body: &[u8]| {
        let body = knackmesh_node::system::block_on(hub.hub().answer(body, Ipv4Addr::LOCALHOST.into()))
            .expect("an answer");
        Ok(Reply { status: 200, retry_after: None, body })
    };
    knackmesh_node::system::spawn_blocking(move || work(Vault::new(KEY, None, post))).await.expect("no panic")
}

pub(super) async fn a_move_arrives(column: Column) -> Result<(), Error> {
    let mut story = Box::pin(Story::with_sites(column, true)).await;
    let own = story.hubs.len() - 1;

    let person = story.begin(PERSON).await;
    let claim = vec![("rust".to_owned(), knackmesh_protocol::skill::Level::try_from(3).ok())];
    person.wallet().profile(ProfileOrder::claiming(claim)).await?;
    person.publication().publish(Publish::default()).await?;
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    until!("the profile", organisation.search().search(Query::new("rust")).await?.results.pop());
    let order = InviteOrder { ranks: vec![1], ..InviteOrder::new("Engineer", "jobs@example.org") };
    organisation.inquiry().send(order).await?;
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    let received = until!("the inquiry", about(&person, false, "Engineer").await?);
    person.inquiry().reply(received, reply(b"Sample CV.")).await?;
    story.end(PERSON, person).await;

    let phone = story.parties[PERSON].client().home()?.clone();
    let (files, view) = (phone.snapshot()?, phone.keys()?.view);
    with_vault(&story.hubs[own], move |mut vault| vault.save(&view, vault.seal(&files)?)).await?;
    if column == Column::Restored {
        let backup = story.hubs[0].dir.path().join("hub.age");
        fs::remove_file(&backup).expect("removed");
        story.hubs[0].client().admin().backup(backup, PHRASE).await?;
    }

    let organisation = story.begin(ORGANISATION).await;
    let sent = until!("a sent inquiry", about(&organisation, true, "Engineer").await?);
    until!("the reply", Some(organisation.call(GetCv { number: sent }).await?));
    organisation.inquiry().write(sent, "Tuesday?").await?;
    story.end(ORGANISATION, organisation).await;

    story.parties[PERSON] = Party::new();
    let link = KEY.link(&story.hubs[own].url_alone().await);
    Box::pin(story.parties[PERSON].client().admin().move_from_phone(&link)).await?;
    let loaded = with_vault(&story.hubs[own], |mut vault| vault.load(false)).await;
    arrives!(story, "mark of a move", loaded == Err(VaultError::Moved));

    let person = story.begin(PERSON).await;
    arrives!(story, "vault", about(&person, false, "Engineer").await? == Some(received));
    // After a restore the vault may be older than a withdrawal, so she is asked again.
    assert_eq!(person.admin().status().await?.published_until.is_some(), column != Column::Restored);
    arrives!(story, "message to a moved profile", has_letter(&person, received, "Tuesday?").await?);
    person.inquiry().write(received, "Tuesday suits me.").await?;
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    arrives!(story, "message after a move", has_letter(&organisation, sent, "Tuesday suits me.").await?);
    drop(organisation);
    story.parties[ORGANISATION].stop().await;
    assert_eq!(story.seen, BTreeSet::from(ROWS));
    for hub in &mut story.hubs {
        hub.stop().await;
    }
    Ok(())
}
