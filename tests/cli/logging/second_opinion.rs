//! Cloudflare's `signed_note` and `tlog_tiles` read what `knack issuer log publish` wrote.

use std::fs;

use knackmesh_protocol::{
    credential::Credential,
    log::{Proof, entry},
};
use signed_note::{Note, StandardVerifier, VerifierList};
use tlog_tiles::{
    Checkpoint, Error, Hash, Tile, TileHashReader, TileReader, check_record, check_tree, prove_record,
    prove_tree, record_hash,
};

use super::{Cosigner, publish, school, start};

struct Folder(String);

impl TileReader for Folder {
    fn height(&self) -> u8 {
        8
    }

    fn read_tiles(&self, tiles: &[Tile]) -> Result<Vec<Vec<u8>>, Error> {
        // The library names the height, as Go's checksum database does; C2SP leaves it out.
        let file = |tile: &Tile| format!("{}/{}", self.0, tile.path().replacen("tile/8/", "tile/", 1));
        Ok(tiles.iter().map(|tile| fs::read(file(tile)).expect("a published tile")).collect())
    }

    fn save_tiles(&self, _: &[Tile], _: &[Vec<u8>]) {}
}

#[test]
fn another_library_verifies_states_tiles_and_proofs() {
    let [north, south] = ["north", "south"].map(Cosigner::new);
    let school = school("school");
    let log = start(&school, "school.example/log/1", &[&north, &south], &[]);
    let known = VerifierList::new(vec![Box::new(StandardVerifier::new(&log).expect("a key"))]);
    let (folder, mut earlier) = (Folder(school.file("www")), Vec::new());
    for level in 1..=3 {
        let diploma = school.issue(&north.home, "rust", level);
        publish(&school);
        let note =
            Note::from_bytes(&fs::read(school.file("www/checkpoint")).expect("there")).expect("a note");
        let (verified, others) = note.verify(&known).expect("the log signed it");
        assert_eq!((verified.len(), others.len()), (1, 2));
        let state = Checkpoint::from_bytes(note.text()).expect("a checkpoint");
        let (size, root) = (state.size(), *state.hash());
        let tiles = TileHashReader::new(size, root, &folder);
        for (old, old_root) in &earlier {
            let path = prove_tree(size, *old, &tiles).expect("the tiles lead to the root");
            check_tree(&path, size, root, *old, *old_root).expect("it only grew");
        }
        earlier.push((size, root));

        let read = |file: &str| fs::read_to_string(file).expect("there");
        let proof = Proof::parse(&read(&format!("{diploma}.tlog-proof"))).expect("a proof");
        let leaf =
            record_hash(&entry(&proof.salt, Credential::parse(&read(&diploma)).expect("a credential").id()));
        let path: Vec<Hash> = proof.path.into_iter().map(Hash).collect();
        assert_eq!(prove_record(size, proof.index, &tiles).expect("a path"), path);
        check_record(&path, size, root, proof.index, leaf).expect("it is in the log");
        assert!(check_record(&path, size, root, proof.index ^ 1, leaf).is_err());
    }
}
