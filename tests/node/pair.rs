//! A firm and a candidate, both sample data, whose nodes are connected.

use std::fs;

use serde_json::Value;

use crate::harness::{Knack, until};

pub const CONTACT: &str = "marta@example.org";
pub const INQUIRE: [&str; 7] =
    ["inquiry", "send", "1", "--role", "Engineer", "--contact", "jobs@example.org"];

/// Starts both nodes, and publishes the candidate with these options.
pub fn publish(firm: &mut Knack, candidate: &mut Knack, options: &[&str]) {
    firm.up(&[]);
    join(candidate, firm);
    candidate.json(&[&["publish"], options].concat());
    until("the firm finds the candidate", || firm.finds("rust").pop());
}

pub fn join(node: &mut Knack, other: &Knack) {
    node.up(other.listen());
    until("they are connected", || (node.status()["peers"] == 1).then_some(()));
}

/// Waits until the JSON that a command prints has a value at a pointer.
#[track_caller]
pub fn sees(node: &Knack, command: &[&str], pointer: &str, value: impl Into<Value>) {
    let value = value.into();
    let what = format!("{} sees {value} at {pointer} of {command:?}", node.name);
    until(&what, || (node.json(command).pointer(pointer) == Some(&value)).then_some(()));
}

pub fn back_up(node: &Knack, name: &str) {
    fs::write(node.file("phrase"), "insecure passphrase for tests").expect("written");
    node.run(&["node", "backup", &node.file(name), "--passphrase-file", &node.file("phrase")]).ok();
}

pub fn restore(node: &mut Knack, name: &str, other: &Knack) {
    node.stop();
    fs::remove_dir_all(node.home()).expect("removed");
    node.run(&["node", "restore", &node.file(name), "--passphrase-file", &node.file("phrase")]).ok();
    join(node, other);
}
