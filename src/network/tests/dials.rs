//! Reaching a peer whose address has changed, with no connection too many.

use super::*;

#[tokio::test]
async fn a_silent_address_is_dialled_once_and_does_not_hold_up_a_new_one() {
    let silent = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let old = format!("/ip4/127.0.0.1/tcp/{}", silent.local_addr().unwrap().port());
    let (mut member, mut hub) = (start(config()).await, start(config()).await);
    for _ in 0..20 {
        member.request(hub.id(), vec![old.clone()], b"hello".to_vec()).await;
    }
    member.request(hub.id(), vec![old, hub.address.clone()], b"hello".to_vec()).await;
    let (_, to, bytes) = hub.asked().await;
    hub.send(Command::Respond { to, bytes }).await;
    assert_eq!(member.response().await, Ok(b"hello".to_vec()));
    silent.set_nonblocking(true).unwrap();
    assert_eq!(silent.incoming().map_while(Result::ok).count(), 1);
}

#[tokio::test]
async fn requests_that_wait_together_open_one_connection() {
    let (mut member, mut hub) = (start(config()).await, start(config()).await);
    for _ in 0..4 {
        member.request(hub.id(), vec![hub.address.clone()], b"hello".to_vec()).await;
    }
    member.connected(&hub.id()).await;
    hub.connected(&member.id()).await;
    assert_eq!(member.network.snapshot().await.unwrap().connections, (0, 1, 0));
}

#[tokio::test]
async fn a_clients_request_is_answered_although_its_hubs_addresses_change_meanwhile() {
    let settings = config();
    let (mut member, mut hub) = (
        start(settings.clone()).await,
        start(NetworkConfig { listen: vec![QUIC.into(), TCP.into()], ..config() }).await,
    );
    let (id, all) = (hub.id(), hub.network.snapshot().await.unwrap().listen);
    let client = |addresses: &[String]| Role::Client {
        used: vec![Contact { node: id.clone(), addresses: addresses.to_vec() }],
        left: Vec::new(),
    };
    member.network.restart(settings.clone(), client(&all[..1])).await.unwrap();
    member.request(hub.id(), all[..1].to_vec(), b"hello".to_vec()).await;
    let (_, to, bytes) = hub.asked().await;
    member.network.restart(settings, client(&all)).await.unwrap();
    hub.send(Command::Respond { to, bytes }).await;
    assert_eq!(member.response().await, Ok(b"hello".to_vec()));
    assert_eq!(member.network.snapshot().await.unwrap().bootstrap.len(), 2);
}

#[tokio::test]
async fn a_strangers_host_name_leads_only_as_near_as_a_peer_was_met() {
    let mut peer = start(NetworkConfig { listen: vec![TCP.into()], ..config() }).await;
    let (id, named) = (peer.id(), peer.address.replace("/ip4/127.0.0.1/", "/dns4/localhost/"));
    assert_ne!(named, peer.address);
    let neighbour = start(config()).await;

    let mut swarm = crate::behaviour::swarm(&config(), &Default::default(), None).unwrap();
    let mut reached = Vec::new();
    for address in [&named, &neighbour.address, &named] {
        swarm.dial(address.parse::<Multiaddr>().unwrap()).unwrap();
        reached.push(loop {
            match timeout(PATIENCE, swarm.select_next_some()).await.unwrap() {
                SwarmEvent::ConnectionEstablished { .. } => break true,
                SwarmEvent::OutgoingConnectionError { .. } => break false,
                _ => {}
            }
        });
    }
    assert_eq!(reached, [false, true, true]);

    // The name of a configured hub is the node's own choice.
    let mut member = start(config()).await;
    member.request(id, vec![named], b"hello".to_vec()).await;
    let (_, to, bytes) = peer.asked().await;
    peer.send(Command::Respond { to, bytes }).await;
    assert_eq!(member.response().await, Ok(b"hello".to_vec()));
}
