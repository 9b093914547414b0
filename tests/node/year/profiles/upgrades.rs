//! Hubs of earlier releases are upgraded while their members are away.

use std::process::Command;

use knackmesh_protocol::hub::request::Denial;

use super::*;
use crate::harness::finish;

/// 0.5.0 wrote it, with the rows that 0.6.0 has too. Ada and Bea are midwives, Cleo has withdrawn, and Sample Clinic is
/// invited and confirmed.
const MEMBERS_ONLY: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/cli/former/0.5.0/members-only.tar.gz");
const WRITTEN: Timestamp = Timestamp::from_unix_ms(1_799_525_830_000);
const CLEO: &str = "did:key:z6Mkup4Fe9dnj1LUP1gDMdJiz4K41vhAKQjtAvpP2gA8tWs8";

fn unpacked(name: &str) -> Knack {
    world::sleep(Duration::from_millis(WRITTEN.since_ms(now())));
    let home = Knack::new(name);
    fs::remove_dir_all(home.home()).and_then(|()| fs::create_dir(home.home())).expect("an empty folder");
    let mut tar = Command::new("tar");
    finish(tar.args(["-xzf", MEMBERS_ONLY, "--strip-components=1", "-C"]).arg(home.home()).arg(name)).ok();
    home
}

fn read() -> Action {
    Action::Profiles { search: search(), skip: 0, take: 20 }
}

#[test]
#[virtual_time]
fn a_public_hub_shows_its_members_to_confirmed_employers_and_tells_each_once() {
    let mut guild = released::start(released::unpacked("homes.tar.gz", "association"));
    guild.restart();
    let mut stranger = home("stranger");
    stranger.up(guild.hub.listen());
    let partner = hubs::plain(1, "Sample Union");
    partner.json(&["hub", "partner", &guild.domain()]);
    guild.hub.json(&["hub", "partner", &hubs::domain(1)]);
    let (own, partners) = (employer(&guild.hub, "Sample Clinic"), employer(&partner, "Sample Surgery"));
    settle();
    let has_ada = |home: &Knack| home.finds("wound care").iter().any(|view| view == released::ADA);
    assert_eq!([&own, &partners, &stranger].map(has_ada), [true, true, false]);
    assert_eq!(own.status()["index"]["summaries"], 0, "an employer keeps no copy for the network");

    // Her next lease is due meanwhile.
    stranger.stop();
    drop(partner);
    world::advance(4);
    stranger.up(guild.hub.listen());
    settle();
    assert_eq!([&own, &stranger].map(has_ada), [true, false]);
    assert_eq!(stranger.status()["index"]["summaries"], 0);
    assert_eq!(guild.days_of(released::FAY, "protects your data").len(), 1);
}

#[test]
#[virtual_time]
fn a_members_only_hub_shows_them_only_to_employers_that_it_has_invited_and_confirmed() {
    let [mut hub, mut ada, mut clinic] = ["union", "ada", "clinic"].map(unpacked);
    let file = hub.home().join("hub.toml");
    let site = "url = 'https://localhost:8443'\n[https]\nlisten = '127.0.0.1:8443'\nbehind_proxy = true\n";
    fs::write(&file, fs::read_to_string(&file).expect("settings") + site).expect("written");
    hub.up_with(&[]);
    let mut stranger = home("stranger");
    stranger.up(hub.listen());
    clinic.up_with(&[]);
    ada.up_with(&[]);
    settle();
    let door = Door { hub: &hub, number: 0 };
    let uninvited = key(40);
    hub.json(&["hub", "organisation", uninvited.did().as_str(), "--confirm", "--name", "Sample Surgery"]);
    let unconfirmed = door.enter(42, "Sample Works", &["--employer"]);
    let assert_readers = || {
        assert_eq!(clinic.finds("midwife").len(), 2);
        assert_eq!(views_in(&door.order(&uninvited, read())).len(), 0);
        assert_eq!(door.order(&unconfirmed, read()), Response::Denied(Denial::NotMember));
        assert_eq!(views_in(&door.order(&key(44), Action::Search(search()))).len(), 0);
    };
    assert_readers();
    assert_eq!(ada.finds("midwife").len(), 0, "a member is no employer");

    // A renewal without the preview.
    let series = || match door.order(&keys_of(&ada).view, Action::Status) {
        Response::Mailbox(mailbox) => mailbox.series,
        other => panic!("{other:?}"),
    };
    let before = series();
    let page = text(&ada.json(&["open", "--print"])["url"]);
    let mut browser = Browser::open(&page);
    let stay = browser.url.join("/stay").expect("a path");
    browser.go(stay.as_str()).proceed();
    until("the hub has her new series", || (series() > before).then_some(()));
    assert_readers();

    // Neither the summaries nor the tombstones of its catalogue have become the network's.
    settle();
    stranger.stop();
    for view in [keys_of(&ada).view.public(), CLEO.parse().expect("a key")] {
        assert!(!has_on_disk(stranger.home(), view.as_bytes()), "{view}");
    }
}
