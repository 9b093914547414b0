//! The table of stored records against the released homes and the source.

use std::{fs, path::Path};

use knackmesh_node::store::records::RECORDS;

use super::RELEASES;
use crate::{harness::records::assert_declared, homes::unpacked};

#[test]
fn all_that_a_release_stored_is_declared() {
    for archive in ["home.tar.gz", "format-7.tar.gz", "log.tar.gz"] {
        let (_dir, home) = unpacked(archive);
        assert_declared(&home);
    }
    for release in &RELEASES {
        for name in release.homes {
            assert_declared(release.home(name).home());
        }
    }
}

fn source(path: &Path) -> String {
    match fs::read_dir(path) {
        Ok(entries) => entries.map(|entry| source(&entry.expect("listed").path())).collect(),
        Err(_) if path.extension().is_some_and(|extension| extension == "rs") => {
            fs::read_to_string(path).expect("read")
        }
        Err(_) => String::new(),
    }
}

#[test]
fn every_custom_rule_names_a_function() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let code = ["src/store", "src/node", "src/client", "protocol/src/hub"]
        .map(|dir| source(&root.join(dir)))
        .concat();
    for record in RECORDS {
        for rule in record.custom_rules() {
            assert!(
                code.contains(&format!("fn {rule}(")),
                "`{}` names `{rule}`, which is no function",
                record.name
            );
        }
    }
}
