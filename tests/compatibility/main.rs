//! Programs that were written against a release keep working: its Rust paths resolve, and its socket requests are read.

#![allow(deprecated)]

mod workflows;

use std::collections::BTreeSet;

use knackmesh::{
    batch::{Table, Template, rows},
    control::Request,
    node::now,
};
use knackmesh_protocol::{key::SecretKey, limits, vocabulary::Vocabulary};
use serde_json::Value;

macro_rules! items {
    ($($module:ident)::+ => $($name:ident)*) => {
        #[allow(unused_imports)]
        use $($module)::+::{$($name as _),*};
    };
}

macro_rules! members {
    ($owner:ty => $($name:ident)*) => {
        const _: fn() = || { $(let _ = <$owner>::$name;)* };
    };
}

/// A path that is gone fails the build.
mod paths {
    include!("paths.in");
}

/// Whether `read` has everything that was `sent`. It may add defaults.
fn contains(read: &Value, sent: &Value) -> bool {
    match (read, sent) {
        (_, Value::Object(members)) => members.iter().all(|(name, value)| contains(&read[name], value)),
        (Value::Array(read), Value::Array(sent)) => {
            read.len() == sent.len() && read.iter().zip(sent).all(|(a, b)| contains(a, b))
        }
        _ => read == sent,
    }
}

/// The nodes of 0.2.0 to 0.5.0 understand each line of the file. `cli` tests the typed methods, which began with 0.3.0.
#[test]
fn every_released_socket_request_is_read_whole() {
    let mut commands = BTreeSet::new();
    for line in include_str!("requests.jsonl").lines() {
        let sent: Value = serde_json::from_str(line).expect("JSON");
        let request: Request = serde_json::from_str(line).unwrap_or_else(|e| panic!("{line}: {e}"));
        let read = serde_json::to_value(request).expect("JSON");
        assert!(contains(&read, &sent), "{line}\n{read}");
        commands.insert(sent["command"].to_string());
    }
    assert_eq!(commands.len(), 43);
}

#[test]
fn deprecated_items_forward() {
    assert_eq!(limits::TABLE, limits::table().collect::<Vec<_>>());
    assert_eq!(Vocabulary::embedded().digest(), Vocabulary::sample().digest());

    let did = SecretKey::from_seed([1; 32]).did();
    let table = |level: u8| {
        Table::read(format!("did,level\n{did},{level}\nnobody,3\n").as_bytes(), &["level"], None)
            .expect("a table")
    };
    assert!(table(4) == table(4) && table(4) != table(5));
    let template =
        Template::read("achievement = 'Course'\nskills = ['rust']\nlevel = '{level}'").expect("a template");
    let (good, faults) = rows(&table(4), &template, now());
    assert_eq!((good[0].line, good[0].order.level.get(), faults[0].line), (2, 4, Some(3)));
    assert_eq!(good[0].fault("`4` is too high").column.as_deref(), Some("level"));
}
