#![allow(clippy::unwrap_used)]

use knackmesh_protocol::{
    id::Id,
    key::SecretKey,
    pickup::Handover,
    reissue::{are_versions, name_for},
};
use tempfile::TempDir;

use super::*;
use crate::{
    api::{Standing, issuer::pickup::Certificate},
    home::Home,
};

const DAY_MS: u64 = 24 * 3600 * 1000;

fn key(seed: u8) -> SecretKey {
    SecretKey::from_seed([seed; 32])
}

/// An issuer with one pickup, which expires in so many days.
fn office(days: u64, format: Format) -> (TempDir, OpenHome) {
    let dir = TempDir::new().unwrap();
    let home = Home::find(Some(dir.path().join("home"))).unwrap();
    home.init().unwrap();
    let settings = "[issuer]\nname = 'Sample Guild'\nstatus_url = 'https://guild.example/status'";
    std::fs::write(home.dir().join("config.toml"), settings).unwrap();
    let mut own = OpenHome::open(&home).unwrap();
    let certificate = Certificate {
        skills: vec!["rust".to_owned()],
        valid_until: Some(now().plus_ms(days * DAY_MS).into()),
        status: true,
        format,
        ..Certificate::new("Sample Person", "person@example.org", "Rust basics")
    };
    let mut record = own.draft_pickup(certificate).unwrap();
    own.store.pickups().put(&mut record).unwrap();
    (dir, own)
}

fn collect(own: &mut OpenHome) -> Credential {
    match own.hand_over(&own.pickup_record(1).unwrap().secret, key(1).did()).unwrap() {
        Handover::Issued(text) => Credential::parse(&text).unwrap(),
        other => panic!("{other:?}"),
    }
}

fn revise(own: &mut OpenHome, change: impl FnOnce(&mut PickupRecord)) {
    let mut record = own.pickup_record(1).unwrap();
    change(&mut record);
    own.revise_pickup(&mut record).unwrap();
}

fn ask(own: &mut OpenHome, held: &Credential, holder: u8) -> Option<Update> {
    let held = Held::of(held, Some("Sample Person".to_owned()), Some(key(9).public())).unwrap();
    match own.reissue_for(&Reissue::new(vec![held], Id::of(b"")), &key(holder).did()).unwrap() {
        Reissued::Updates(mut updates) => updates.pop(),
        _ => None,
    }
}

fn standing(own: &OpenHome) -> Option<Standing> {
    own.pickup_row(own.pickup_record(1).unwrap()).unwrap().standing
}

#[test]
fn erasing_a_recipient_deletes_the_reasons_and_the_e_mail_and_keeps_the_status() {
    use crate::store::mails::{MailLanguage, MailRecord, MailStage};

    for is_collected in [false, true] {
        let (_dir, mut own) = office(100, Format::Jcs);
        if is_collected {
            collect(&mut own);
        }
        let (record, reason) = (own.pickup_record(1).unwrap(), Some("a sample complaint".to_owned()));
        own.suspend_pickup(&record, Some(&Mark { at: now(), reason: reason.clone() })).unwrap();
        own.revoke_pickup(1, reason).unwrap();
        let problem = Some("550 person@example.org is unknown".to_owned());
        let mail =
            MailRecord { stage: MailStage::Failed, at: now(), language: MailLanguage::of_tag("en"), problem };
        own.store.mails().put(1, &mail).unwrap();
        let place = own.store.issued.records(0, 1).unwrap().pop().and_then(|(_, issued)| issued.place);
        assert_eq!(place.is_some(), is_collected);

        own.erase_pickup(1).unwrap();
        let file = String::from_utf8_lossy(&crate::store::inspection::decrypted(&own.home.own()).unwrap())
            .into_owned();
        for text in ["a sample complaint", "person@example.org", "Sample Person"] {
            assert!(!file.contains(text), "`{text}` is still stored");
        }
        assert!(
            place.is_none_or(|place| own.store.issued.mark(&Purpose::Revocation, place).unwrap().is_some())
        );
    }
}

#[test]
fn only_its_holder_gets_a_new_version_which_shares_the_status_of_a_true_one() {
    for format in [Format::Jcs, Format::Rdfc, Format::SdJwt] {
        let (_dir, mut own) = office(100, format);
        let old = collect(&mut own);
        assert_eq!(ask(&mut own, &old, 1), Some(Update::default()));
        revise(&mut own, |record| record.valid_until = None);
        assert_eq!(ask(&mut own, &old, 2), None);
        let update = ask(&mut own, &old, 1).unwrap();
        let [new, name] =
            [update.credential, update.name].map(|text| Credential::parse(&text.unwrap()).unwrap());
        assert!(are_versions(&old, &new) && !update.copies.is_empty());
        assert_eq!((new.valid_until(), new.status()), (None, old.status()));
        assert_eq!(name_for(&name, &new), Some("Sample Person"));
        assert_eq!(name_for(&name, &collect(&mut office(100, format).1)), None);
        assert_eq!(own.next_mail_at().unwrap(), old.valid_until().map(|end| end.minus_ms(30 * DAY_MS)));
        ask(&mut own, &new, 1);
        assert_eq!(own.next_mail_at().unwrap(), None, "she has it");
    }
}

#[test]
fn a_holder_who_never_asks_is_mailed_a_code_that_works_for_her_alone() {
    let (_dir, mut own) = office(20, Format::Jcs);
    collect(&mut own);
    revise(&mut own, |record| record.valid_until = None);
    assert_eq!(own.next_mail().unwrap().map(|(number, _)| number), Some(1));
    let secret = own.pickup_record(1).unwrap().update_secret.unwrap();
    assert_eq!(own.hand_over(&secret, key(2).did()).unwrap(), Handover::Taken);
    assert_eq!(collect(&mut own).valid_until(), None);
    assert_eq!(own.next_mail_at().unwrap(), None);
}

#[test]
fn a_suspension_outlasts_collection_and_revision_and_an_untrue_version_stays_revoked() {
    let (_dir, mut own) = office(100, Format::Jcs);
    own.suspend_pickup(&own.pickup_record(1).unwrap(), Some(&Mark { at: now(), reason: None })).unwrap();
    assert_eq!(standing(&own), Some(Standing::Suspended));
    let old = collect(&mut own);
    let place = own.store.issued.records(0, 1).unwrap()[0].1.place.unwrap();
    revise(&mut own, |record| record.achievement = "Rust for beginners".to_owned());
    assert_eq!(standing(&own), Some(Standing::Suspended));
    own.suspend_pickup(&own.pickup_record(1).unwrap(), None).unwrap();
    assert_eq!(standing(&own), Some(Standing::Good));
    assert!(own.store.issued.mark(&Purpose::Revocation, place).unwrap().is_some());
    let copies = GetCopies::new(key(9).public(), Original::Credential(old.text().to_owned()));
    assert_eq!(own.copies_for(&copies, &key(1).did()).unwrap(), Copies::Unprovable);
}

#[test]
fn a_corrected_name_changes_only_the_name_credential_and_an_address_is_no_name() {
    let (_dir, mut own) = office(100, Format::Jcs);
    let held = collect(&mut own);
    own.correct_name(1, "Sample Other").unwrap();
    let update = ask(&mut own, &held, 1).unwrap();
    let name = Credential::parse(&update.name.unwrap()).unwrap();
    assert_eq!((update.credential, name_for(&name, &held)), (None, Some("Sample Other")));
    own.correct_name(1, "person@example.org").unwrap();
    assert_eq!(ask(&mut own, &held, 1), Some(Update::default()));
    assert_eq!(own.correct_name(1, " ").unwrap_err().code, Code::PICKUP_NAME);
}

fn release(own: &mut OpenHome, credential: &Credential, from: u8, to: u8) -> bool {
    let mut held = Held::of(credential, None, None).unwrap();
    held.successor = Some(key(to).public());
    let answer = own.reissue_for(&Reissue::new(vec![held], Id::of(b"")), &key(from).did()).unwrap();
    matches!(answer, Reissued::Updates(updates) if updates[0].is_released)
}

#[test]
fn a_certificate_moves_once_to_the_account_that_its_holder_named_and_keeps_name_and_suspension() {
    let (_dir, mut own) = office(100, Format::Jcs);
    let (old, first) = (collect(&mut own), own.pickup_record(1).unwrap().secret);
    let place = own.store.issued.records(0, 1).unwrap()[0].1.place.unwrap();
    assert!(!release(&mut own, &old, 2, 3));
    assert_eq!(own.hand_over(&first, key(2).did()).unwrap(), Handover::Taken);

    assert!(release(&mut own, &old, 1, 2));
    ask(&mut own, &old, 1);
    assert!(own.next_mail().unwrap().is_some(), "a visit of the first account does not cancel the e-mail");
    let mailed = own.pickup_record(1).unwrap().update_secret.unwrap();
    assert_eq!(own.hand_over(&mailed, key(3).did()).unwrap(), Handover::Taken);
    assert!(own.store.issued.mark(&Purpose::Revocation, place).unwrap().is_none());

    own.suspend_pickup(&own.pickup_record(1).unwrap(), Some(&Mark { at: now(), reason: None })).unwrap();
    let Handover::Issued(text) = own.hand_over(&first, key(2).did()).unwrap() else { panic!("not issued") };
    let new = Credential::parse(&text).unwrap();
    assert_eq!((new.subject(), standing(&own)), (Some(&key(2).did()), Some(Standing::Suspended)));
    assert!(own.store.issued.mark(&Purpose::Revocation, place).unwrap().is_some());
    assert_eq!(ask(&mut own, &new, 2), Some(Update::default()), "the name is the same");
    assert_eq!(own.hand_over(&mailed, key(1).did()).unwrap(), Handover::Taken);
    assert!(!release(&mut own, &new, 2, 3) && !release(&mut own, &old, 1, 3));
}

#[test]
fn a_certificate_without_a_status_or_an_address_does_not_move() {
    let changes: [fn(&mut OpenHome); 2] = [
        |own| {
            std::fs::write(own.home.dir().join("config.toml"), "[issuer]\nname = 'Sample Guild'").unwrap();
            revise(own, |record| record.status = false);
        },
        |own| revise(own, |record| record.email.clear()),
    ];
    for change in changes {
        let (_dir, mut own) = office(100, Format::Jcs);
        change(&mut own);
        let held = collect(&mut own);
        assert!(!release(&mut own, &held, 1, 2));
    }
}
