#![allow(clippy::unwrap_used)]

use knackmesh_protocol::{
    follow_up,
    id::NodeId,
    inquiry::{Inquiry, Job, Nonce, Undertaking},
    key::SecretKey,
    letter::{Invitation, Letter, Tidings},
    limits::ATTACHMENT_PART_BYTES as PART,
    message::Item,
    signed::Signed,
    time::Timestamp,
};
use tempfile::TempDir;

use super::*;
use crate::{Store, Thread, home::STORAGE_KEY, inspection::decrypted, tests::summary, unpack};

const NOW: Timestamp = Timestamp::from_unix_ms(1_800_000_000_000);
const MARKERS: [&str; 4] = ["qzname", "qzcontact", "qzfile", "qzcurriculum"];

/// Takes in an acceptance with a CV, without a commit. Returns the conversation's number.
pub(crate) fn receive(store: &Store, person: u8, cv: &[u8]) -> u64 {
    let Item::Summary(summary) = summary(person, 1, NOW) else { panic!("no summary") };
    let (view, seeker) = (SecretKey::from_seed([person; 32]), SecretKey::from_seed([0; 32]));
    let terms = Undertaking {
        purpose: "hiring".into(),
        retention_days: 30,
        contact: "jobs@example.org".into(),
        host: None,
    };
    let (skills, nonce) = (vec!["urn:skill:a".parse().unwrap()], Nonce([person; 32]));
    let asked =
        Inquiry::new(seeker.public(), &summary, skills, terms, nonce, NOW, NOW.plus_ms(1000)).unwrap();
    let node = NodeId::of(&seeker.public());
    let invitation = Invitation {
        node,
        role: "Engineer".into(),
        job: Job::default(),
        text: String::new(),
        project: None,
        organisation: None,
    };
    let asked = Signed::sign(asked.inviting(invitation, NOW.plus_ms(86_400_000)).unwrap(), &seeker);
    let thread = Thread { sent: true, ..Thread::received(&asked, Vec::new(), NOW) };
    let number = store.inquiries.send(&thread).unwrap();
    let yes = Tidings::Accepted {
        name: "qzname".into(),
        contact: "qzcontact@example.org".into(),
        text: String::new(),
        answers: Vec::new(),
    };
    let letter = Signed::sign(Letter::write(&asked, view.public(), 1, NOW, yes).unwrap(), &view);
    assert!(store.inquiries.take_letter(&letter, None, NOW).unwrap());
    let file = follow_up::File::after(&letter, "qzfile.txt".into(), cv.len());
    for (index, part) in cv.chunks(PART).enumerate() {
        assert!(store.inquiries.take_part(&file.part(index * PART, part.to_vec()).unwrap()).unwrap());
    }
    number
}

pub(crate) fn erase(store: &Store, number: u64) {
    store.inquiries.erase(number, store.inquiries.get(number).unwrap().unwrap(), NOW).unwrap();
}

pub(crate) fn cv_of(store: &Store, number: u64) -> Result<Vec<u8>, LostCv> {
    store.inquiries.attachment_bytes(number).unwrap()
}

pub(crate) fn serials(home: &Home) -> Vec<u64> {
    Vec::from_iter(BTreeSet::from_iter(serials_in(&home.dir().join(CVS)).unwrap()))
}

fn new_home() -> (TempDir, Home) {
    let dir = tempfile::tempdir().unwrap();
    let home = Home::find(Some(dir.path().to_owned())).unwrap();
    home.init().unwrap();
    (dir, home)
}

/// Of two parts.
fn sample_cv() -> Vec<u8> {
    b"qzcurriculum ".repeat(PART / 10)
}

/// How many markers the store's files have, as they are and decrypted.
fn markers_in(home: &Home) -> [usize; 2] {
    let cvs = serials(home).into_iter().map(|serial| format!("{CVS}/{serial}"));
    let names = cvs.chain(["own.db", "own.db-wal"].map(str::to_owned));
    let files = Vec::from_iter(names.map(|name| home.dir().join(name)).filter(|file| file.exists()));
    let count = |read: fn(&Path) -> io::Result<Vec<u8>>| {
        let bytes = Vec::from_iter(files.iter().map(|file| read(file).unwrap())).concat();
        let text = String::from_utf8_lossy(&bytes);
        MARKERS.iter().filter(|marker| text.contains(**marker)).count()
    };
    [count(|file| fs::read(file)), count(decrypted)]
}

#[test]
fn only_the_key_shows_an_applicant_and_her_erasure_leaves_other_files_alone() {
    let (_dir, home) = new_home();
    let store = Store::open(&home).unwrap();
    let number = receive(&store, 1, &sample_cv());
    store.flush().unwrap();
    assert_eq!((markers_in(&home), cv_of(&store, number)), ([0, 4], Ok(sample_cv())));
    erase(&store, number);
    store.flush_erased().unwrap();
    assert_eq!((markers_in(&home), serials(&home)), ([0, 0], vec![]));

    let [first, second] = [2, 3].map(|person| receive(&store, person, &[person]));
    erase(&store, first);
    store.flush().unwrap();
    assert_eq!((serials(&home), cv_of(&store, second)), (vec![4], Ok(vec![3])));
}

#[test]
fn a_file_lasts_exactly_as_long_as_its_row_through_rollbacks_and_kills() {
    let (_dir, home) = new_home();
    let mut store = Store::open(&home).unwrap();
    let kept = receive(&store, 1, b"kept");
    store.flush().unwrap();
    receive(&store, 2, b"undone");
    erase(&store, kept);
    store.undo();
    assert_eq!((serials(&home), cv_of(&store, kept)), (vec![1], Ok(b"kept".to_vec())));

    // A kill between the commit of an erasure and the deletion, and one before the commit of a part.
    let file = home.dir().join("cvs/1");
    let sealed = fs::read(&file).unwrap();
    erase(&store, kept);
    store.flush().unwrap();
    drop(store);
    fs::write(&file, &sealed).and_then(|()| fs::write(home.dir().join("cvs/9"), &sealed[..9])).unwrap();
    drop(Store::open(&home).unwrap());
    assert_eq!(serials(&home), [0_u64; 0]);
}

#[test]
fn a_damaged_missing_or_exchanged_file_is_named_and_the_others_travel() {
    let (_dir, home) = new_home();
    let store = Store::open(&home).unwrap();
    let numbers = [1, 2, 3, 4].map(|person| receive(&store, person, &[person; 100]));
    store.flush().unwrap();
    let file = |serial: u64| home.dir().join(format!("cvs/{serial}"));
    let mut damaged = fs::read(file(1)).unwrap();
    damaged[60] ^= 1;
    fs::write(file(1), damaged).and_then(|()| fs::remove_file(file(2))).unwrap();
    fs::copy(file(4), file(3)).unwrap();
    let expected = [Err(LostCv(file(1))), Err(LostCv(file(2))), Err(LostCv(file(3))), Ok(vec![4; 100])];
    assert_eq!(numbers.map(|number| cv_of(&store, number)), expected);

    let (_other, restored) = new_home();
    let archive = restored.dir().join("archive");
    store.archive(&archive, &home.files().unwrap(), NOW).unwrap();
    assert_eq!(crate::lost_cvs(&archive).unwrap(), [(1, numbers[0]), (2, numbers[1]), (3, numbers[2])]);
    restored.put(&unpack(&archive, NOW, 1).unwrap()).unwrap();
    fs::rename(archive, restored.own()).unwrap();
    let store = Store::open(&restored).unwrap();
    assert_eq!(numbers.map(|number| cv_of(&store, number).ok()), [None, None, None, Some(vec![4; 100])]);
    assert_eq!(fs::read(restored.dir().join("cvs/4")).unwrap(), fs::read(file(4)).unwrap());
}

#[test]
fn a_store_that_a_full_disk_left_read_only_is_opened_anew_with_its_cvs() {
    let (_dir, home) = new_home();
    let store = Store::open(&home).unwrap();
    let first = receive(&store, 1, b"first");
    store.flush().unwrap();
    assert!(!store.can_reopen(&home));
    drop(store);
    let mut store =
        Store::over(Database::unwritable(&home.own(), &crate::FORM).unwrap().unlock(&home).unwrap());
    assert!(store.can_reopen(&home));

    let other = Store::open(&home).unwrap();
    assert!(matches!(store.reopen(&home), Err(StoreError::Locked(_))));
    assert_eq!((store.is_read_only(), cv_of(&store, first)), (true, Ok(b"first".to_vec())));
    drop(other);
    store.reopen(&home).unwrap();
    let second = receive(&store, 2, b"second");
    store.flush().unwrap();
    assert_eq!(
        [first, second].map(|number| cv_of(&store, number)),
        [Ok(b"first".to_vec()), Ok(b"second".to_vec())]
    );
}

#[test]
fn a_store_from_before_the_encryption_is_sealed_even_if_that_is_interrupted() {
    let (_dir, home) = new_home();
    let earlier = Store::over(Database::open(&home.own(), &crate::FORM).unwrap());
    let number = receive(&earlier, 1, &sample_cv());
    earlier.flush().unwrap();
    drop(earlier);
    let bytes_before = fs::metadata(home.own()).unwrap().len();
    assert_eq!(markers_in(&home), [4, 4]);

    // No file can be made yet.
    fs::write(home.dir().join(CVS), "").unwrap();
    assert_eq!(cv_of(&Store::open(&home).unwrap(), number), Ok(sample_cv()));
    fs::remove_file(home.dir().join(CVS)).unwrap();
    let store = Store::open(&home).unwrap();
    assert_eq!((markers_in(&home), cv_of(&store, number)), ([0, 4], Ok(sample_cv())));
    assert!(fs::metadata(home.own()).unwrap().len() < bytes_before - PART as u64);
}

#[test]
fn a_store_opens_with_no_other_key_and_gets_no_new_one() {
    let (_dir, home) = new_home();
    drop(Store::open(&home).unwrap());
    let key = home.dir().join(STORAGE_KEY);
    fs::write(&key, "00".repeat(32)).unwrap();
    assert!(matches!(Store::open(&home), Err(StoreError::Damaged(file)) if file == key));
    fs::remove_file(&key).unwrap();
    let refusal = Store::open(&home).err().unwrap().to_string();
    assert!(refusal.contains("storage is missing") && !key.exists(), "{refusal}");
    assert!(crate::encryption::check_key(&home).is_err());
}
