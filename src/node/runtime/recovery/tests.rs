#![allow(clippy::unwrap_used)]

use std::fs;

use knackmesh_protocol::{
    message::Item,
    peer::{Change, Input},
};

use super::*;
use crate::{
    api::{
        StatusReport,
        admin::GetStatus,
        hub::GetDuties,
        publication::{GetPublication, WithdrawSummary},
    },
    home::Home,
    runtime::Opened,
    store::Published,
};

#[path = "../../../store/samples.rs"]
mod samples;
use samples::{summary, tombstone};

const HOUR_MS: u64 = 3_600_000;

fn home_with(all: &[Item]) -> (tempfile::TempDir, Home) {
    let dir = tempfile::tempdir().unwrap();
    let home = Home::find(Some(dir.path().to_owned())).unwrap();
    home.init().unwrap();
    let (mut items, _) = Items::open(&home, &Published::default()).unwrap();
    for item in all {
        items.apply(&Change::Keep(item.clone())).unwrap();
    }
    (dir, home)
}

async fn counted(opened: &mut Opened) -> usize {
    opened.call(Call::of(GetStatus {})).await.unwrap().take::<StatusReport>().unwrap().index.summaries
}

#[tokio::test]
async fn status_counts_what_a_node_would_hold_and_opens_no_index() {
    let (expired, early) =
        (summary(3, 1, now().minus_ms(2 * HOUR_MS)), summary(4, 1, now().plus_ms(HOUR_MS)));
    let withdrawn = tombstone(5, 1, now());
    let all = [summary(1, 1, now()), summary(2, 1, now()), expired.clone(), early, withdrawn.clone()];
    let (_dir, home) = home_with(&all);
    let _ = fs::remove_dir_all(home.index());
    let mut opened = Opened::open(&home).unwrap();
    assert_eq!(counted(&mut opened).await, 2);
    opened.call(Call::of(GetPublication)).await.unwrap();
    opened.call(Call::of(GetDuties {})).await.unwrap();
    assert!(!home.index().exists());
    opened.call(Call::of(WithdrawSummary {})).await.unwrap();
    assert!(home.index().exists(), "a request that drives the peer loads everything");
    assert_eq!(counted(&mut opened).await, 2);
    drop(opened);

    let mut node = Node::open(&home).unwrap();
    node.inputs.push_back(Input::Wake);
    node.settle().await.unwrap();
    let mut held: Vec<_> = node.peer.held().map(|(view, ..)| view).collect();
    held.sort_by_key(|view| *view != all[0].view());
    assert_eq!(held, [all[0].view(), all[1].view()]);
    assert_eq!(node.peer.ceiling(&withdrawn.view()), 1);
    assert_eq!(node.shelf.items.item(&expired.view()).unwrap(), None);
}

#[tokio::test]
async fn damage_that_a_count_meets_is_repaired_and_told() {
    let (_dir, home) = home_with(&[summary(1, 1, now())]);
    let file = home.network().join("items.db");
    let mut bytes = fs::read(&file).unwrap();
    // The last page is the index that a count reads.
    let last_page = bytes.len() - 4096;
    bytes[last_page..].fill(0xff);
    fs::write(&file, bytes).unwrap();
    let mut opened = Opened::open(&home).unwrap();
    assert_eq!(counted(&mut opened).await, 0);
    assert!(opened.notice().unwrap().contains("will be fetched again"));
    assert_eq!(opened.notice(), None);
}

#[test]
fn an_index_of_a_store_that_was_deleted_is_rebuilt() {
    let (_dir, home) = home_with(&[summary(1, 1, now()), summary(2, 1, now())]);
    assert_eq!(Node::open(&home).unwrap().shelf.indexed(), 2);
    fs::remove_dir_all(home.network()).unwrap();
    assert_eq!(Node::open(&home).unwrap().shelf.indexed(), 0);
}
