#![allow(clippy::unwrap_used)]

use knackmesh_protocol::{
    credential::{Check, Known, TrustList, Verifier, status::StatusList},
    did::Documents,
    skill::Level,
};
use serde_json::json;
use tempfile::TempDir;

use super::*;
use crate::{
    api::{Registered, StatusOrder},
    home::Home,
};

const URL: &str = "https://school.example/status";

struct Office {
    _dir: TempDir,
    home: Home,
    own: OpenHome,
}

impl Office {
    fn new(settings: &str) -> Self {
        let dir = TempDir::new().unwrap();
        let home = Home::find(Some(dir.path().join("home"))).unwrap();
        home.init().unwrap();
        let own = OpenHome::open(&home).unwrap();
        let office = Office { _dir: dir, home, own };
        office.set(settings);
        office
    }

    fn set(&self, settings: &str) {
        std::fs::write(self.home.dir().join("config.toml"), settings).unwrap();
    }

    fn commit<T>(&mut self, operation: impl FnOnce(&mut OpenHome) -> Result<T, Error>) -> Result<T, Error> {
        let result = operation(&mut self.own);
        self.own.commit(result)
    }

    fn issue(&mut self, order: IssueOrder) -> Result<Credential, Error> {
        Ok(Credential::parse(&self.commit(|home| home.issue(&order))?).unwrap())
    }

    fn sign(&mut self, document: Value, status: bool) -> Result<Credential, Error> {
        let Value::Object(document) = document else { panic!("an object") };
        let order = SignOrder {
            document,
            format: Format::Jcs,
            algorithm: None,
            status,
            status_url: None,
            registered: Registered::default(),
        };
        Ok(Credential::parse(&self.commit(|home| home.sign(order))?).unwrap())
    }

    fn set_status(&mut self, id: &str, purpose: Purpose, set: bool) -> Result<bool, Error> {
        let order = StatusOrder { id: id.into(), purpose, set, reason: Some("asked to".into()) };
        Ok(self.commit(|home| home.set_status(order))?.changed)
    }

    /// What a verifier who has every list finds.
    fn unrevoked(&mut self, credential: &Credential) -> Check {
        let rows = self.commit(|home| home.all_status_lists(Format::Jcs, &[])).unwrap();
        let mut known = Known::default();
        for row in rows {
            let list = StatusList::verify(&row.text, None, &Documents::new()).unwrap();
            assert_eq!(list.url(), row.url);
            known.status_lists.insert(list).unwrap();
        }
        let trust = TrustList::default();
        credential.verify(&Verifier::new(now(), &trust).knowing(&known)).unrevoked
    }
}

fn order(once: Option<&str>) -> IssueOrder {
    let subject = SecretKey::from_seed([2; 32]).did();
    IssueOrder {
        status: true,
        once: once.map(str::to_owned),
        ..IssueOrder::new(subject, vec!["rust".into()], Level::MAX)
    }
}

fn with_status() -> Office {
    Office::new(&format!("[issuer]\nname = \"School\"\nstatus_url = \"{URL}\"\n"))
}

fn document() -> Value {
    json!({
        "@context": ["https://www.w3.org/ns/credentials/v2"],
        "id": "urn:uuid:a",
        "type": ["VerifiableCredential"],
        "credentialSubject": {"id": "did:example:ada", "https://schema.org/name": "Ada"},
    })
}

#[test]
fn a_status_is_seen_by_whoever_reads_the_lists() {
    let mut office = with_status();
    for (format, algorithm) in [
        (Format::Jcs, Algorithm::EdDsa),
        (Format::Jcs, Algorithm::Es256),
        (Format::VcJwt, Algorithm::EdDsa),
        (Format::SdJwt, Algorithm::Es256),
    ] {
        let order = IssueOrder { format, algorithm: Some(algorithm), ..order(None) };
        let credential = office.issue(order).unwrap();
        let id = id_of(&credential);
        assert_eq!(office.unrevoked(&credential), Check::Pass, "{format} {algorithm:?}");
        assert!(office.set_status(&id, Purpose::Suspension, true).unwrap());
        assert!(!office.set_status(&id, Purpose::Suspension, true).unwrap(), "nothing changed");
        assert_eq!(office.unrevoked(&credential), Check::Fail);
        assert!(office.set_status(&id, Purpose::Suspension, false).unwrap());
        assert_eq!(office.unrevoked(&credential), Check::Pass);
        assert!(office.set_status(&id, Purpose::Revocation, true).unwrap());
        assert_eq!(office.unrevoked(&credential), Check::Fail);
        for (purpose, set) in
            [(Purpose::Revocation, false), (Purpose::Suspension, false), (Purpose::Suspension, true)]
        {
            let refusal = office.set_status(&id, purpose, set).unwrap_err();
            assert_eq!(refusal.exit, Exit::Refused, "{refusal}");
        }
        assert!(!office.set_status(&id, Purpose::Revocation, true).unwrap());
    }
    let page = office.own.issued(0).unwrap();
    assert_eq!((page.rows.len(), page.next), (4, None));
    assert!(page.rows.iter().all(|row| row.status[0].reason.as_deref() == Some("asked to")));
    // The lists of the two keys are of two issuers.
    let name = |row: usize| page.rows[row].status[0].list.strip_prefix(URL).unwrap().to_owned();
    assert!(name(0).starts_with("/revocation-") && name(0).ends_with("-1"), "{}", name(0));
    assert_eq!(name(1).strip_suffix("-2"), name(0).strip_suffix("-1"));
}

#[test]
fn a_list_holds_for_a_time_and_is_found_by_its_name() {
    let mut office = with_status();
    let issued = office.issue(order(None)).unwrap();
    let url = issued.document()["credentialStatus"][1]["statusListCredential"].as_str().unwrap();
    let mut list = |name: &str| office.commit(|home| home.status_list(name, Format::Jcs));
    let name = url.strip_prefix(URL).unwrap().trim_start_matches('/');
    let text = list(name).unwrap();
    let credential = Credential::parse(&text).unwrap();
    assert_eq!(credential.document()["id"], url);
    assert!(credential.document()["credentialSubject"]["ttl"].is_u64());
    assert!(credential.valid_until() > credential.valid_from());
    for name in ["suspension-2", "message-1", "revocation-01", ""] {
        assert_eq!(list(name).unwrap_err().exit, Exit::Failed, "{name}");
    }
}

#[test]
fn under_one_name_nothing_is_issued_twice() {
    let mut office = with_status();
    let orders = || vec![order(Some("a")), order(Some("b"))];
    let issued = |office: &mut Office, dry| {
        let all = office.commit(|home| home.issue_each(&orders(), dry)).unwrap();
        all.into_iter().map(Result::unwrap).collect::<Vec<_>>()
    };
    let dry = issued(&mut office, true);
    assert!(dry.iter().all(|one| one.text.is_empty() && !one.before));
    let first = issued(&mut office, false);
    assert_eq!(first[0].id, dry[0].id);
    let Office { home, own, _dir } = office;
    drop(own);
    let mut office = Office { own: OpenHome::open(&home).unwrap(), home, _dir };
    let second = issued(&mut office, false);
    for (first, second) in first.iter().zip(&second) {
        assert!(!first.before && second.before);
        assert_eq!(first.text, second.text);
    }
}

#[test]
fn any_document_is_signed_and_its_id_is_its_own() {
    let mut office = with_status();
    let credential = office.sign(document(), true).unwrap();
    assert_eq!(credential.issuer_did(), Some(&office.own.identity.root.did()));
    assert_eq!(credential.document()["credentialStatus"].as_array().map(Vec::len), Some(2));
    assert_eq!(office.unrevoked(&credential), Check::Pass);
    assert_eq!(office.sign(document(), true).unwrap_err().exit, Exit::Refused);

    let key = SigningKey::p256_beside(&office.own.identity.root).did();
    let mut other = document();
    other["id"] = json!("urn:uuid:b");
    other["issuer"] = json!({"id": key});
    let credential = office.sign(other.clone(), false).unwrap();
    assert_eq!(credential.document()["proof"]["cryptosuite"], "ecdsa-jcs-2019");
    assert!(office.sign(other.clone(), false).is_ok(), "without a status it may be signed anew");
    other["issuer"] = json!("did:web:another.example");
    assert_eq!(office.sign(other, false).unwrap_err().exit, Exit::Usage);
}

#[test]
fn settings_decide_who_signs_and_where_lists_are() {
    let mut office = Office::new("");
    let refusal = office.issue(order(None)).unwrap_err();
    assert!(refusal.hint.contains("status_url"), "{refusal:?}");
    for url in ["http://school.example", "https:", "ftp://a", "https://a/?q", "https://a/ b"] {
        office.set(&format!("[issuer]\nstatus_url = \"{url}\"\n"));
        assert!(office.issue(order(None)).is_err(), "{url}");
    }
    office.set(&format!(
        "[issuer]\nstatus_url = \"{URL}/\"\ndid = \"did:web:school.example\"\nkey = \"key-1\"\n"
    ));
    let credential = office.issue(order(None)).unwrap();
    assert_eq!(credential.issuer(), "did:web:school.example");
    assert_eq!(credential.document()["proof"]["verificationMethod"], "did:web:school.example#key-1");
    let list = credential.document()["credentialStatus"][0]["statusListCredential"].as_str().unwrap();
    assert!(list.starts_with(&format!("{URL}/revocation-")), "{list}");
    office.set("[issuer]\ndid = \"did:example:other\"\n");
    assert!(office.issue(IssueOrder { status: false, ..order(None) }).is_err());
}

#[test]
fn only_the_subject_of_a_genuine_credential_gets_copies_and_only_so_many() {
    use knackmesh_protocol::{
        copies::{Copies, GetCopies, Original},
        limits::COPY_KEYS_MAX,
    };
    let mut office =
        Office::new(&format!("[issuer]\ndid = \"did:web:school.example\"\nstatus_url = \"{URL}\""));
    let key = |n: usize| SecretKey::from_seed([n as u8; 32]);
    let holder = key(99).did();
    let order =
        IssueOrder { status: true, ..IssueOrder::new(holder.clone(), vec!["rust".into()], Level::MIN) };
    let original = office.issue(order).unwrap();
    let ask = |office: &mut Office, text: &str, n, holder: &Did| {
        office
            .own
            .copies_for(&GetCopies::new(key(n).public(), Original::Credential(text.to_owned())), holder)
            .unwrap()
    };
    assert_eq!(ask(&mut office, original.text(), 0, &key(98).did()), Copies::Unknown);
    assert_eq!(ask(&mut office, &original.text().replace("Rust", "Rost"), 0, &holder), Copies::Unknown);
    let answers: Vec<_> =
        (0..=COPY_KEYS_MAX).map(|n| ask(&mut office, original.text(), n, &holder)).collect();
    let entry = |answer: &Copies| match answer {
        Copies::Issued(texts) => Some(Credential::parse(&texts[0]).unwrap().status().unwrap().to_string()),
        _ => None,
    };
    assert_eq!(
        answers.iter().filter_map(entry).collect::<std::collections::BTreeSet<_>>().len(),
        COPY_KEYS_MAX
    );
    assert_eq!(answers[COPY_KEYS_MAX], Copies::Exhausted);
    assert_eq!(ask(&mut office, original.text(), 1, &holder), answers[1]);
    assert_eq!(office.own.store.issued.count().unwrap(), 1);
    office
        .own
        .set_status(StatusOrder {
            id: id_of(&original),
            purpose: Purpose::Revocation,
            set: true,
            reason: None,
        })
        .unwrap();
    assert_eq!(ask(&mut office, original.text(), 1, &holder), Copies::Unprovable);
}
