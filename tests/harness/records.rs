//! Checks a home against the table of stored records.

use std::path::Path;

use knackmesh::{home::Home, store::Store};

/// Every table and setting of a stopped home, its profiles and its workspaces is declared, and its preferences can be exported.
pub fn assert_declared(dir: &Path) {
    let main = Home::find(Some(dir.to_owned())).expect("a home");
    for home in [main.profiles().expect("listed"), main.workspaces().expect("listed")].concat() {
        let store = Store::open(&home).expect("a store");
        let undeclared = store.undeclared_records().expect("read");
        assert!(undeclared.is_empty(), "{} has {undeclared:?}", home.dir().display());
        store.preferences().expect("preferences without byte strings");
    }
}
