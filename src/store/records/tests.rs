use std::collections::BTreeSet;

use super::*;
use crate::{mark_restored, tests::open};

fn suffixes(store: &Store, prefix: Prefix<u64>) -> Result<Vec<String>, StoreError> {
    Ok(store.settings_under(prefix)?.into_iter().rev().map(|(suffix, _)| suffix).collect())
}

#[test]
fn the_schema_and_the_declarations_agree() -> Result<(), StoreError> {
    let (_dir, store) = open();
    assert_eq!(store.undeclared_records()?, Vec::<String>::new());
    let mut names = BTreeSet::new();
    for record in RECORDS {
        assert!(
            names.insert((record.kind == Kind::Table, record.name)),
            "`{}` is declared twice",
            record.name
        );
        assert!(
            record.kind == Kind::Key || !matches!(record.export, Export::Preference(_)),
            "{}",
            record.name
        );
        assert!(record.kind != Kind::Key || !matches!(record.erase, Erase::With(_)), "{}", record.name);
        // These fail if a table or its parent's column is missing.
        store.database.execute(&record.deletion(), [])?;
        if let Erase::With(parent) = record.erase {
            store.erase_children(parent, 1)?;
        }
    }
    store.database.execute("create table stray (number integer)", [])?;
    store.set("trust_stray", &true)?;
    assert_eq!(store.undeclared_records()?, ["stray", "trust_stray"]);
    Ok(())
}

#[test]
fn an_erasure_takes_the_children_of_its_own_parent_only() -> Result<(), StoreError> {
    let (_dir, store) = open();
    for suffix in ["job/7", "letter/17/0", "letter/7/0", "letter/7/12", "letter/70/0"] {
        store.put(&AUTHORS.at(suffix), &1)?;
    }
    store.erase_children(Parent::Pickup, 70)?;
    store.erase_children(Parent::Conversation, 7)?;
    assert_eq!(suffixes(&store, AUTHORS)?, ["job/7", "letter/17/0", "letter/70/0"]);

    store.database.execute("insert into inquiries values (17, x'', 1, x'', 0, 0, 0, 0, x'')", [])?;
    store.database.delete_orphaned_children()?;
    assert_eq!(suffixes(&store, AUTHORS)?, ["job/7", "letter/17/0"]);
    Ok(())
}

#[test]
fn a_restore_keeps_deletes_and_changes_as_declared() -> Result<(), StoreError> {
    let (_dir, store) = open();
    let [made, now] = [1, 2].map(Timestamp::from_unix_ms);
    store.put(ARCHIVED, &made)?;
    store.put(DISCREET, &true)?;
    store.put(CHECK_INS, &Vec::new())?;
    store.put(&SESSIONS.of::<u64>().at("ab"), &1)?;
    store.put(SINGLE_USE_KEYS, &4)?;
    mark_restored(&store, now, 9)?;
    assert_eq!(store.get(DISCREET)?, Some(true));
    assert!(store.get(CHECK_INS)?.is_none() && suffixes(&store, SESSIONS.of())?.is_empty());
    assert_eq!(store.get(SINGLE_USE_KEYS)?, Some(260));
    assert_eq!(store.restored()?, Some(crate::Restored { at: now, made }));
    Ok(())
}
