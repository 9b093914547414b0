//! The commands' workflows, as a program calls them that depends on `knackmesh` alone.

use knackmesh::{
    Client,
    api::ShowOrder,
    client::{
        issuer::{Badge, Reissue},
        jobs::Input,
        trust::Verify,
        wallet::{File, Import, ProfileEdit},
        workforce::{Question, StaffFile, Wanted},
    },
    fetch::{FetchConfig, Fetcher},
    protocol::{
        credential::{Format, import},
        key::Did,
        vocabulary::Vocabulary,
    },
    verify::Asker,
};
use tempfile::TempDir;

async fn home(folder: &TempDir, name: &str) -> (Client, Did) {
    let client = Client::init(folder.path().join(name)).expect("a valid input");
    let did = client.admin().status().await.expect("a valid input").did.parse().expect("a valid input");
    (client, did)
}

async fn badge(school: &Client, to: Did) -> String {
    school
        .issuer()
        .issue(Badge::new(to, "welding", 4.try_into().expect("a valid input")))
        .await
        .expect("a valid input")
}

#[tokio::test(flavor = "multi_thread")]
async fn a_presentation_verifies_for_its_challenge_alone() {
    let folder = TempDir::new().unwrap();
    let ((school, _), (holder, did)) = (home(&folder, "school").await, home(&folder, "holder").await);
    let file = File::new("badge.json", badge(&school, did).await);
    holder.wallet().import(vec![file], Import::default()).await.unwrap();

    let (challenge, domain) = ("4f1c9a27d3b85e60".to_owned(), "works.example".to_owned());
    let order =
        ShowOrder { dcql: None, skills: vec![], challenge, domain, format: Format::Jcs, preview: false };
    let (shown, _) = holder.wallet().show(order.clone()).await.unwrap();
    for (challenge, is_verified) in [(order.challenge.as_str(), true), ("another challenge", false)] {
        let options =
            Verify { binding: Some((challenge.to_owned(), order.domain.clone())), ..Verify::default() };
        let file = File::new("presentation.json", shown[0].presentation.clone());
        assert_eq!(school.trust().verify(vec![file], options).await.unwrap().is_verified(), is_verified);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_badge_is_reissued_to_a_new_did() {
    let folder = TempDir::new().unwrap();
    let (school, _) = home(&folder, "school").await;
    let ((_, old), (holder, new)) = (home(&folder, "old").await, home(&folder, "new").await);
    let original = import::open(badge(&school, old).await.as_bytes()).unwrap();

    let fetcher = Fetcher::new(&FetchConfig { offline: true, ..FetchConfig::default() }, None).unwrap();
    let (asker, mut text) = (Asker::new(&fetcher, &|_| {}), String::new());
    let plan = school.issuer().check_reissue(&original, &Reissue::new(new), &asker).await.unwrap();
    let keep = |badge: &str| {
        text.push_str(badge);
        Ok(())
    };
    school.issuer().reissue(&plan, keep).await.unwrap();

    holder.wallet().import(vec![File::new("badge.json", text)], Import::default()).await.unwrap();
    assert!(plan.replaced.is_some());
    assert_eq!(holder.admin().status().await.unwrap().credentials, 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_profile_is_edited_and_trends_are_read() {
    let folder = TempDir::new().unwrap();
    let (holder, _) = home(&folder, "holder").await;
    let mut edit = ProfileEdit::default();
    edit.claim.push(("welding".to_owned(), knackmesh::protocol::skill::Level::try_from(3).unwrap().into()));
    assert_eq!(holder.wallet().edit_profile(edit, &|_| {}).await.unwrap().claims.len(), 1);

    let trends = holder.jobs().trends("26w", None, None, 10).await.unwrap();
    assert!(!trends.has_enough_data && trends.skills.is_empty());
}

#[test]
fn an_hr_export_is_mapped_and_analysed() {
    let table = "Employee,Department,Job title,Skills\nA,Works,Welder,welding\nB,Works,Welder,welding\n";
    let (input, vocabulary) = (Input::new("staff.csv", table.as_bytes()).unwrap(), Vocabulary::standard());
    let map = StaffFile::read(&input, None, &vocabulary).unwrap().mapped(&[], &vocabulary).unwrap();
    assert_eq!(serde_json::to_value(map.report()).unwrap()["people"], 2);
    assert!(map.file().contains("Works"));

    let mut question = Question::default();
    question.wanted.push((Wanted::Named("welder".to_owned()), 3));
    assert!(question.answer(&[map], &[], &vocabulary, |_| {}).unwrap().is_planned);
}
