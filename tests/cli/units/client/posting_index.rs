//! The posting index must select and order as scoring every decoded posting does.

use knackmesh_client::{
    Client,
    internals::select_postings,
    jobs::{Board, JobRow, Jobs, job_list::Market},
    trust::Entry,
};
use knackmesh_node::{
    api::{
        Code,
        jobs::{
            PostingOptions,
            selection::{JobFilter, SelectPostings, Selection},
        },
        place::Place,
    },
    clock::now,
    store::{Items, Published},
};
use knackmesh_protocol::{
    growth::{Gain, Holding, Need},
    key::{PublicKey, SecretKey},
    notice::{Announced, Notice, NoticeItem, Posting},
    place::{self, Town},
    posting::Details,
    role::{Role, RoleDraft},
    signed::Signed,
    skill::{Level, SkillId, Tier},
    summary::{Terms, Tombstone},
    terms::{Region, WorkMode},
    vocabulary::{Vocabulary, licence},
};
use proptest::{
    prelude::RngExt,
    test_runner::{RngAlgorithm, TestRng},
};
use serde_json::{json, to_value};

const JOBS: u32 = 120;
const PEOPLE: usize = 12;
const HOUR_MS: u64 = 3_600_000;

/// Few enough skills that people and jobs share them: occupations, their skills and licences, and what is related to those.
struct Sample {
    random: TestRng,
    fields: Vec<Vec<SkillId>>,
    towns: Vec<Town>,
}

impl Sample {
    fn new(vocabulary: &Vocabulary) -> Self {
        let licensed = licence::all().iter().filter(|one| !one.occupations.is_empty()).step_by(7).take(4);
        let field = |one: &licence::Licence| {
            let occupation = vocabulary.occupation(&one.occupations[0]).unwrap();
            let mut ids = vec![occupation.id.clone(), one.id.clone(), "urn:example:unknown".parse().unwrap()];
            ids.extend(vocabulary.essential(occupation).take(4).map(|skill| skill.id.clone()));
            let related: Vec<_> =
                ids.iter().flat_map(|id| vocabulary.counting_for(id).into_iter().take(1)).collect();
            ids.extend(related.into_iter().map(|(id, _)| id));
            ids
        };
        let towns = ["Bremen", "Achim", "Munich"].map(|name| place::find(name).found().unwrap()).to_vec();
        Sample {
            random: TestRng::from_seed(RngAlgorithm::ChaCha, &[38; 32]),
            fields: licensed.map(field).collect(),
            towns,
        }
    }

    fn below(&mut self, end: usize) -> usize {
        self.random.random_range(0..end)
    }

    fn of<T: Clone>(&mut self, all: &[T]) -> T {
        all[self.below(all.len())].clone()
    }

    fn field(&mut self) -> Vec<SkillId> {
        self.of(&self.fields.clone())
    }

    fn holding(&mut self, field: &[SkillId]) -> Holding {
        let level = Level::try_from(self.of(&[1, 1, 3, 3, 5])).unwrap();
        Holding::new(
            self.of(field),
            level,
            self.of(&[Tier::Claimed, Tier::Claimed, Tier::Claimed, Tier::Issuer]),
        )
    }

    fn region(&mut self) -> Option<Region> {
        self.of(&["", "", "DE", "DE-HB", "FR"]).parse().ok()
    }

    fn town(&mut self) -> Option<Town> {
        let at = self.below(4);
        self.towns.get(at).copied()
    }

    fn job(&mut self) -> Posting {
        let (field, mut must) = (self.field(), Vec::new());
        for at in 0..self.below(5) {
            let Holding { skill, level, tier, .. } = self.holding(if at == 0 { &field[..3] } else { &field });
            let others = (0..self.below(5) / 3).map(|_| self.of(&field)).collect();
            must.push(Need::new(skill, others, level, tier).unwrap());
        }
        must.sort();
        must.dedup();
        let mut details = Details {
            organisation: self.of(&[None, Some("Klinikum Süd".to_owned())]),
            ..Details::default()
        };
        (details.town_id, details.posted) =
            (self.town().map(Town::id), self.of(&[None, Some(now().minus_ms(100 * HOUR_MS))]));
        let modes = self.of(&[vec![], vec![WorkMode::Onsite], vec![WorkMode::Remote, WorkMode::Hybrid]]);
        let draft = RoleDraft {
            title: format!("Job {}", self.below(40)),
            must,
            terms: Terms { region: self.region(), modes, ..Terms::default() },
            apply: Some("https://a.example/".to_owned()),
            ..RoleDraft::default()
        };
        Posting { content: Announced::Role(Box::new(Role::advertised(draft).unwrap())), details }
    }

    /// Of all kinds: jobs, courses, and postings that ended or were withdrawn.
    fn posting(&mut self, number: u32) -> NoticeItem {
        let employer = SecretKey::from_seed([self.of(&[1, 2, 3, 4]); 32]);
        let (key, mut issued) = (employer.of_notice(number), now());
        let content = match self.below(12) {
            0 => {
                return NoticeItem::Tombstone(Signed::sign(
                    Tombstone::up_to(key.public(), 1, issued.plus_ms(HOUR_MS), issued),
                    &key,
                ));
            }
            1 => {
                let gains = [Gain { skill: self.field()[3].clone(), level: Level::MAX }];
                let cost = json!({ "amount": 0, "currency": "EUR" });
                let offer = json!({ "title": "Job 1", "gains": gains, "cost": cost, "days": 5, "register": "https://a.example/" });
                serde_json::from_value::<Announced>(json!({ "offer": offer })).unwrap().into()
            }
            2 => {
                issued = issued.minus_ms(2 * HOUR_MS);
                self.job()
            }
            _ => self.job(),
        };
        NoticeItem::Notice(Notice::sign(content, &employer, &key, 1, HOUR_MS, issued).unwrap())
    }
}

#[tokio::test]
async fn the_index_agrees_with_scoring_every_posting() {
    let (dir, vocabulary) = (tempfile::tempdir().unwrap(), Vocabulary::standard());
    let (client, mut sample) = (Client::init(dir.path().join("home")).unwrap(), Sample::new(&vocabulary));
    let (items, _) = Items::open(client.home().unwrap(), &Published::default()).unwrap();
    (0..JOBS).for_each(|number| items.keep_notice(&sample.posting(number)).unwrap());
    items.flush().unwrap();
    drop(items);
    client.trust().add(SecretKey::from_seed([1; 32]).did(), Entry::default()).await.unwrap();

    // First the index of a node, after its postings changed; then the one that is built from the store.
    let jobs = client.jobs();
    let own = jobs.post((0..6).map(|_| sample.job().content).collect(), HOUR_MS).await.unwrap().notices;
    jobs.board_of_courses().await.unwrap();
    jobs.withdraw(vec![own[5].id.to_string()], None).await.unwrap();
    let mut all = Market {
        names: Default::default(),
        answered: Default::default(),
        board: jobs.board().await.unwrap(),
        holdings: Vec::new(),
        place: Place::default(),
        particulars: Default::default(),
        applications: Vec::new(),
    };
    for _ in 0..2 {
        compare_lookups(jobs, &all.board).await;
        let mut fitting = 0;
        for _ in 0..PEOPLE {
            let field = [sample.field(), sample.field()].concat();
            all.holdings = (0..sample.below(30)).map(|_| sample.holding(&field)).collect();
            (all.place.town, all.place.travel_km) = (sample.town(), sample.of(&[None, Some(30), Some(30)]));
            fitting += compare_rankings(jobs, &all, &mut sample, &vocabulary).await;
        }
        assert!(fitting > PEOPLE, "too few jobs fit to tell orders apart");
        client.release().await;
    }
}

#[tokio::test]
async fn a_course_with_a_long_link_takes_enrolments() {
    let dir = tempfile::tempdir().unwrap();
    let client = Client::init(dir.path().join("home")).unwrap();
    let school = json!({ "name": "Sample School", "contact": "office@school.example" });
    client.inquiry().set_organisation(serde_json::from_value(school).unwrap()).await.unwrap();
    let link = format!("{:a<2000}", "https://school.example/#knack=1&o=");
    let (gains, cost) =
        (json!([{ "skill": "urn:a", "level": 3 }]), json!({ "amount": 0, "currency": "EUR" }));
    let offer = json!({ "title": "Bread", "gains": gains, "cost": cost, "days": 5, "register": link });
    let courses: Vec<Announced> = vec![serde_json::from_value(json!({ "offer": offer })).unwrap()];
    let options = PostingOptions { takes_enrolments: true, ..PostingOptions::default() };
    client.jobs().post_with(courses.clone(), options).await.unwrap();
    let too_long = PostingOptions { apply_url: Some(link.repeat(2)), ..PostingOptions::default() };
    let refusal = client.jobs().post_with(courses, too_long).await.unwrap_err();
    assert_eq!(refusal.code, Code::POSTING_URL_INVALID);

    let board = client.jobs().board_of_courses().await.unwrap();
    let (course, details) = (&board.notices[0], board.details(&board.notices[0]));
    assert_eq!(
        (course.page(), details.organisation.as_deref()),
        (Some(link.as_str()), Some("Sample School"))
    );
    assert!(details.takes_enrolments && details.node.is_some());
}

async fn compare_lookups(jobs: Jobs<'_>, all: &Board) {
    for (are_jobs, only_own) in [(true, false), (true, true), (false, false)] {
        let rows =
            all.notices.iter().filter(|row| row.content.is_role() == are_jobs && (row.own || !only_own));
        let (found, rows) = (jobs.board_of_kind(are_jobs, only_own).await.unwrap(), Vec::from_iter(rows));
        assert!(!rows.is_empty());
        assert_eq!(to_value(found.notices).unwrap(), to_value(rows).unwrap());
    }
    let job = all.jobs(None)[7].notice;
    for name in ["job 1", "JOB 2", "nothing", &job.short_id(), &job.short_id()[..3], &job.id.to_string()] {
        let named = |board: &Board| {
            board.job(name).map(|job| job.map(|job| job.notice.id)).map_err(|e| (e.message, e.hint))
        };
        assert_eq!(named(&jobs.board_of_name(name).await.unwrap()), named(all), "{name}");
    }
    let found = jobs.board_of_key(all.key(job).unwrap()).await.unwrap();
    assert_eq!(Vec::from_iter(found.notices.iter().map(|row| row.id)), [job.id]);
}

/// Returns how many jobs fit.
async fn compare_rankings(
    jobs: Jobs<'_>,
    all: &Market,
    sample: &mut Sample,
    vocabulary: &Vocabulary,
) -> usize {
    let (region, holdings, within) = (sample.region(), &all.holdings, all.place.within());
    let (region, skip, most) = (region.as_ref(), sample.of(&[0, 0, 9]), sample.of(&[1, 12, 30]));
    let selected = async |selection| {
        let page = select_postings(jobs, &SelectPostings { selection, skip, most }).await.unwrap().unwrap();
        (Vec::from_iter(page.listings.iter().map(|listing| listing.key)), page.total)
    };
    let page_of =
        |keys: Vec<PublicKey>| (Vec::from_iter(keys.iter().copied().skip(skip).take(most)), keys.len());
    let keys = |rows: &[JobRow]| Vec::from_iter(rows.iter().map(|row| row.key));
    let seeker = all.board.seeker(region, holdings, vocabulary);

    let ranked = all.board.ranked(region, holdings, vocabulary);
    let readiest = selected(Selection::Readiest { seeker: seeker.clone(), least_percent: 0 }).await;
    assert_eq!(readiest, page_of(ranked.iter().map(|job| all.board.key(job.notice).unwrap()).collect()));

    // With a vocabulary that the home lacks, the client scores every job itself.
    let other = Vocabulary::sample();
    let vocabulary_of_client = if sample.below(PEOPLE) == 0 { &other } else { vocabulary };
    let matches = jobs.matches(region, holdings, 2, vocabulary_of_client).await.unwrap();
    let best = all.board.ranked(region, holdings, vocabulary_of_client).into_iter().take(2);
    let fits = Vec::from_iter(best.map(|job| job.fit(holdings, vocabulary_of_client)));
    assert_eq!(
        (to_value(matches.fits()).unwrap(), matches.compared),
        (to_value(fits).unwrap(), ranked.len())
    );

    let filter =
        JobFilter::new(sample.of(&["", "", "\"job 1\"", "sued", "München", "remote OR Bremen -süd"]));
    let rows = all.searched(region, &filter, vocabulary);
    assert_eq!(selected(Selection::Listed { seeker, within, filter }).await, page_of(keys(&rows)));

    let (newest, seeker) = (all.newest(usize::MAX, vocabulary), all.board.seeker(None, holdings, vocabulary));
    assert_eq!(selected(Selection::Newest { seeker, within }).await, page_of(keys(&newest)));

    let demand = jobs.demand_for(region, holdings, vocabulary).await.unwrap();
    assert_eq!(to_value(demand).unwrap(), to_value(all.board.demand(region, holdings, vocabulary)).unwrap());
    newest.len()
}
