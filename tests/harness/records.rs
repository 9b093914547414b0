//! Checks a home against the table of stored records, and reads what it has encrypted.

use std::{io, path::Path};

use knackmesh::{home::Home, store::Store};

/// A file of a home, with all that its storage key decrypts. Every search for what a home holds reads through this.
pub fn decrypted(file: impl AsRef<Path>) -> io::Result<Vec<u8>> {
    knackmesh_node::store::inspection::decrypted(file.as_ref()).inspect_err(|e| {
        assert_ne!(e.kind(), io::ErrorKind::Other, "a search would miss what is encrypted: {e}")
    })
}

/// The database of a stopped home, with the SQL function `unseal`. What is written to it may be plain.
pub fn database(dir: &Path) -> rusqlite::Connection {
    let home = Home::find(Some(dir.to_owned())).expect("a home");
    let key = home.storage_key().expect("readable").expect("a sealed store");
    let connection = rusqlite::Connection::open(home.own()).expect("a store");
    let flags = rusqlite::functions::FunctionFlags::SQLITE_UTF8;
    let made = connection.create_scalar_function("unseal", 1, flags, move |context| {
        let value: Vec<u8> = context.get(0)?;
        Ok(key.open(&value).unwrap_or(value))
    });
    made.expect("a function");
    connection
}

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
