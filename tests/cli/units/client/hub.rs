//! What a hub and its members decide without a network.

mod schedule {
    use std::time::Duration;

    use knackmesh_client::internals::{ExchangeSchedule as Schedule, Progress};
    use knackmesh_node::api::hub::exchange::Channel;
    use knackmesh_protocol::{
        hub::HubAddress,
        id::{Id, NodeId},
        key::SecretKey,
    };
    use tokio::time::Instant;

    fn channel(is_open: bool) -> Channel {
        let (member, inquiry) = (SecretKey::from_seed([1; 32]).public(), Id::of(b"inquiry"));
        let hub = HubAddress::of(NodeId::of(&member));
        Channel { hub, member, inquiry: Some(inquiry), is_open, parcels: vec![(1, inquiry)] }
    }

    /// How often a channel is fetched and its parcel sent, in two days and a minute.
    fn counts(is_open: bool, is_hub_down: bool) -> (u32, u32) {
        let (mut schedule, start, mut counts) = (Schedule::default(), Instant::now(), (0, 0));
        for minute in 0..=2 * 24 * 60 + 1 {
            let now = start + Duration::from_secs(60 * minute);
            schedule.update(vec![channel(is_open)], now);
            for mut visit in schedule.start_due(now) {
                counts.0 += u32::from(visit.fetches);
                (visit.has_failed, visit.is_hub_down) = (is_hub_down, is_hub_down);
                if !is_hub_down
                    && visit.progress.insert(1, Progress { steps: 1, is_complete: true }).is_none()
                {
                    counts.1 += 1;
                }
                schedule.finish(visit, now);
            }
        }
        counts
    }

    #[test]
    fn an_open_conversation_is_fetched_every_five_minutes_and_a_closed_one_daily() {
        assert_eq!(counts(true, false), (577, 3));
        assert_eq!(counts(false, false), (3, 3));
    }

    #[test]
    fn a_hub_that_is_down_is_tried_every_five_minutes() {
        assert!((570..590).contains(&counts(true, true).0));
    }
}

mod incidents {
    use knackmesh_client::{
        admin::diagnosis::row,
        internals::{Incidents, faults},
    };
    use knackmesh_node::api::{State, hub::health::Health};
    use knackmesh_protocol::time::Timestamp;

    /// The minutes in which an e-mail leaves, if the named checks fail for so many minutes each.
    fn mails(phases: &[(&str, u64)]) -> Vec<u64> {
        let (mut incidents, mut now, mut sent) =
            (Incidents::default(), Timestamp::from_unix_ms(0), Vec::new());
        for (names, minutes) in phases {
            let checks = names.split_whitespace().map(|name| row(name, State::Wrong, "", "")).collect();
            let faults = faults(&Health { checks, ..Health::default() }, now);
            for _ in 0..minutes * 6 {
                incidents.observe(&faults, now);
                if incidents.is_mail_due(now) {
                    incidents.note_mailed(now);
                    sent.push(now.unix_ms() / 60_000);
                }
                now = now.plus_ms(10_000);
            }
        }
        sent
    }

    #[test]
    fn one_cause_is_one_e_mail_and_hides_no_other() {
        assert_eq!(
            mails(&[("hub-replica", 5), ("hub-replica hub-log", 50), ("hub-backup", 9), ("", 60)]),
            [0]
        );
        assert_eq!(mails(&[("https", 2), ("", 5), ("https", 2), ("", 40), ("https", 2)]), [0, 49]);
        assert_eq!(mails(&[("https", 5), ("https hub-log", 5)]), [0, 5]);
        assert_eq!(mails(&[("hub-disk", 5), ("disk hub-replica workspaces", 5), ("hub-backup", 10)]), [0]);
        assert_eq!(mails(&[("disk", 5), ("disk hub-replica hub-reserve", 5)]), [0, 5]);
        assert_eq!(mails(&[("disk hub-reserve", 5)]), [0]);
        assert_eq!(mails(&[("disk workspaces", 5), ("workspaces", 60)]), [0, 35]);
        assert_eq!(mails(&[("hub-replica", 2), ("", 5), ("hub-replica", 90)]), [0, 37]);
        assert_eq!(mails(&[("hub-replica", 2), ("", 1), ("hub-replica", 90)]), [0], "a restart");
        assert!(mails(&[("mail", 60), ("", 5)]).is_empty());
    }

    #[test]
    fn a_second_copy_and_an_outage_are_two_incidents() {
        let mut health =
            Health { checks: vec![row("hub-replica", State::Wrong, "", "")], ..Health::default() };
        let outage = faults(&health, Timestamp::from_unix_ms(0));
        health.figures.has_second_copy = true;
        assert_ne!(faults(&health, Timestamp::from_unix_ms(0))[0].0, outage[0].0);
    }

    #[test]
    fn a_certificate_is_a_fault_before_it_expires() {
        let now = Timestamp::from_unix_ms(0);
        let mut health =
            Health { checks: vec![row("certificate", State::Weak, "", "")], ..Health::default() };
        for (days, count) in [(29, 0), (9, 1)] {
            health.figures.certificate_expires = Some(now.plus_ms(days * 86_400_000));
            assert_eq!(faults(&health, now).len(), count);
        }
    }
}

mod location {
    use knackmesh_client::{
        internals::{Location, Place},
        invitation::InvitationKind,
    };

    #[test]
    fn links_domains_and_addresses_are_read_with_their_codes() {
        for (text, code) in [
            ("https://guild.example/join#a-1", "a-1"),
            ("Join us (https://guild.example/join#a-1). See https://other.example", "a-1"),
            ("knack hub use 'https://guild.example/join#a-1'", "a-1"),
            ("Guild.example#a-1", "a-1"),
            ("https://guild.example/", ""),
        ] {
            let place = Place::Site("https://guild.example".to_owned());
            assert_eq!(Location::parse(text), Some(Location { place, code: code.to_owned() }), "{text}");
            assert_ne!(InvitationKind::of(text), InvitationKind::Network);
        }
        let address = "/ip4/127.0.0.1/tcp/1/p2p/12D3KooWD3eckifWpRn9wQpMG9R9hX3sD158z7EqHWmweQAJU5SA";
        assert_eq!(Location::parse(&format!("{address} {address}#c")).unwrap().code, "c");
        assert_eq!([address, "guild.example"].map(InvitationKind::of), [InvitationKind::Network; 2]);
        for text in ["", "a friend", "/ip4/127.0.0.1/tcp/1", "ftp://guild.example", "https://a@guild.example"]
        {
            assert_eq!(Location::parse(text), None, "{text}");
        }
    }

    #[test]
    fn any_text_gives_a_plain_origin_or_nothing() {
        const PARTS: [&str; 12] =
            ["https://", "http://", "a.b", "/join", "#", " ", "/", "@", "ü", ":1", "?", "."];
        let mut seed = 37_u64;
        for _ in 0..5000 {
            let mut part = || {
                seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
                PARTS[(seed >> 33) as usize % PARTS.len()]
            };
            let text = [part(), part(), part(), part(), part()].concat();
            if let Some(Location { place: Place::Site(origin), .. }) = Location::parse(&text) {
                assert!(!origin.split_once("://").unwrap().1.contains(['/', '@', '?', '#', ' ']), "{text}");
            }
        }
    }
}

mod outbox {
    use std::cell::RefCell;

    use knackmesh_client::internals::{self, Dial, route};

    /// The routes that are tried, and the one that answers. `hub` is `None` without a hub, else whether it is up.
    async fn tried(dial: Dial, hub: Option<bool>, is_online: bool) -> String {
        let log = RefCell::new(Vec::new());
        let ask = async |name: &'static str, is_up: bool| {
            log.borrow_mut().push(name);
            is_up.then_some(name).ok_or_else(|| internals::unreachable(name))
        };
        let through_hub = hub.and(Some(async { ask("hub", hub == Some(true)).await.map(Some) }));
        let answer = route(dial, through_hub, ask("direct", is_online)).await;
        format!("{} -> {}", log.take().join(" "), answer.map_or("error", |name| name.unwrap_or("waiting")))
    }

    #[tokio::test]
    async fn the_address_is_revealed_only_where_the_request_allows_it() {
        for (dial, hub, is_online, expected) in [
            (Dial::Never, None, true, " -> waiting"),
            (Dial::Never, Some(false), true, "hub -> error"),
            (Dial::WithoutHub, None, true, "direct -> direct"),
            (Dial::WithoutHub, Some(false), true, "hub -> error"),
            (Dial::Fallback, Some(true), true, "hub -> hub"),
            (Dial::Fallback, Some(false), true, "hub direct -> direct"),
            (Dial::First, Some(true), true, "direct -> direct"),
            (Dial::First, Some(true), false, "direct hub -> hub"),
            (Dial::First, Some(false), false, "direct hub -> error"),
        ] {
            assert_eq!(tried(dial, hub, is_online).await, expected, "{dial:?} {hub:?}");
        }
    }
}

mod pacing {
    use std::time::Duration;

    use knackmesh_client::internals::retry_after;
    use knackmesh_protocol::{limits::HUB_RETRY_AFTER_MAX_MS, time::Timestamp};
    use proptest::prelude::*;

    #[test]
    fn seconds_and_dates_are_read() {
        let now: Timestamp = "2026-11-23T17:00:00Z".parse().unwrap();
        let seconds = |value| retry_after(value, now).map(|time| time.as_secs());
        assert_eq!(["30", " 0", "99999999999999999999999"].map(seconds), [Some(30), Some(1), Some(600)]);
        assert_eq!(seconds("Mon, 23 Nov 2026 17:02:00 GMT"), Some(120));
        assert_eq!(seconds("Sun, 22 Nov 2026 17:02:00 GMT"), Some(1));
        assert_eq!(["", "-1", "soon"].map(seconds), [None; 3]);
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn no_value_pauses_beyond_the_bound(value in "[0-9]{0,30}|Mon, 23 Nov [0-9]{4} [0-9:]{8} GMT|.{0,20}") {
            let time = retry_after(&value, Timestamp::EPOCH).unwrap_or_default();
            prop_assert!(time <= Duration::from_millis(HUB_RETRY_AFTER_MAX_MS));
        }
    }
}

mod relocation {
    use knackmesh_client::internals::{domain_in, merged};
    use knackmesh_protocol::limits::ADDRESSES_MAX;

    #[test]
    fn a_new_port_is_learnt_and_another_private_host_is_not() {
        let at = |host: &str, port: usize| format!("/ip4/{host}/tcp/{port}");
        let known = [at("10.0.0.7", 4001)];
        let stated = [at("10.0.0.7", 4002), at("10.0.0.8", 4002), at("93.184.216.34", 4002)];
        assert_eq!(merged(&known, &stated), [known[0].clone(), stated[0].clone(), stated[2].clone()]);
        let moved = (1..100).fold(known.to_vec(), |all, port| merged(&all, &[at("10.0.0.7", port)]));
        assert_eq!(
            (moved.len(), &moved[0], moved.last()),
            (ADDRESSES_MAX, &known[0], Some(&at("10.0.0.7", 99)))
        );
        assert_eq!(
            ["/dns4/guild.example/tcp/1", "/ip4/10.0.0.7/tcp/1", ""].map(domain_in),
            [Some("guild.example"), None, None]
        );
    }
}

mod set_up {
    use knackmesh_client::hub::set_up::Origin;
    use proptest::{prelude::*, test_runner::RngSeed};

    #[test]
    fn a_domain_is_read_as_people_paste_it() {
        assert_eq!(Origin::parse(" https://Guild.Example./ ").unwrap().url(), "https://guild.example");
        assert_eq!(Origin::parse("guild.example:8443").unwrap().url(), "https://guild.example:8443");
        for text in [
            "",
            "192.0.2.1",
            "[::1]",
            "http://guild.example",
            "guild.example/hub",
            "a..b",
            "a:0",
            "zünft.example",
        ] {
            assert!(Origin::parse(text).is_err(), "{text}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { cases: 256, rng_seed: RngSeed::Fixed(37), ..ProptestConfig::default() })]

        #[test]
        fn an_accepted_domain_is_read_back_from_its_url(text in "(https://)?[a-cA1./:@ é-]{0,8}") {
            if let Ok(origin) = Origin::parse(&text) {
                prop_assert!(!origin.domain.contains(['/', ':', '@', ' ']));
                prop_assert_eq!(Origin::parse(&origin.url()).unwrap(), origin);
            }
        }
    }
}

mod stopped {
    use knackmesh_client::internals::all_refuse;

    #[tokio::test]
    async fn a_hub_is_stopped_only_if_all_its_tcp_ports_refuse() {
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        // Bound, so that no other test takes the port.
        let socket = tokio::net::TcpSocket::new_v4().unwrap();
        socket.bind("127.0.0.1:0".parse().unwrap()).unwrap();
        let [open, closed] = [listener.local_addr(), socket.local_addr()]
            .map(|at| format!("/ip4/127.0.0.1/tcp/{}", at.unwrap().port()));
        let quic = format!("{}/quic-v1", closed.replace("tcp", "udp"));
        assert!(all_refuse(&[quic.clone(), closed.clone()]).await);
        assert!(!all_refuse(&[closed, open]).await);
        assert!(!all_refuse(&[quic]).await);
    }
}

mod unit {
    use std::path::Path;

    use knackmesh_client::internals::{TEMPLATE, service};

    #[test]
    fn paths_stay_one_argument_in_the_service_file() {
        let unit = service(TEMPLATE, 1000, Path::new("/opt/my knack"), Path::new("/srv/100%/$a\"\nb"));
        assert!(unit.contains("\nUser=1000\n"), "{unit}");
        assert!(unit.contains(r#"ExecStart="/opt/my knack" --home "/srv/100%%/$$a\"\nb" up"#), "{unit}");
    }
}
