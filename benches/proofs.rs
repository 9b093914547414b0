//! What published proofs cost a search: the same people in two homes, with and without three revocable proofs each.
//!
//! `cargo bench --bench proofs [-- PEOPLE [WITH_PROOFS]]`. Everybody matches, and those with credentials come first.

mod population;

use std::{
    cell::Cell,
    env, fs,
    time::{Duration, Instant},
};

use axum::{Router, routing::get};
use knackmesh::{
    Client,
    client::{search::Query, trust::Entry},
    node::now,
};
use knackmesh_protocol::{
    credential::{
        Credential, Format, Known, Signer, TrustList, Verifier,
        bitstring::Bitstring,
        copy::{self, CopyLists, Template},
        issuing,
        open_badge::{AlignedSkill, Issuance},
        status::{Publication, Purpose, StatusEntry, StatusList},
        token_status::Reference,
    },
    key::SecretKey,
    limits::{STATUS_ENTRIES_MIN, STATUS_LIST_VALID_MS},
    published::{self, Attachable},
    skill::{Level, SkillId},
    summary::{Content, Selection, Terms},
    vocabulary::Vocabulary,
};
use population::{Person, Result};

const TOP: usize = 50;
const ROUNDS: usize = 41;

struct School {
    key: SecretKey,
    base: String,
    skills: Vec<SkillId>,
    known: Known,
}

impl School {
    fn new(base: String, skills: Vec<SkillId>) -> Result<School> {
        let (key, url, mut known) =
            (SecretKey::from_seed([1; 32]), format!("{base}/revocation"), Known::new());
        let list = Publication {
            url: &url,
            issuer: &key.did(),
            purpose: &Purpose::Revocation,
            bits: &Bitstring::new(STATUS_ENTRIES_MIN, 1)?,
            valid_from: now(),
            valid_until: None,
            ttl_ms: None,
        };
        let list = issuing::sign(list.document(), Format::Jcs, &(&key).into(), now())?;
        known.status_lists.insert(StatusList::verify(list.text(), None, &known.documents)?)?;
        Ok(School { key, base, skills, known })
    }

    /// Twenty claims. The first `certificates` have one each.
    fn content(
        &self,
        person: &Person<'_>,
        certificates: usize,
        has_proofs: bool,
        vocabulary: &Vocabulary,
    ) -> Result<Content> {
        let (signer, nobody, view): (Signer, _, _) = ((&self.key).into(), TrustList::default(), &person.view);
        let (mut verified, mut copies) = (Vec::new(), Vec::new());
        for (index, skill) in (0..).zip(&self.skills).take(certificates) {
            let entry = StatusEntry {
                list: format!("{}/revocation", self.base),
                index,
                size: 1,
                purpose: Purpose::Revocation,
            };
            let issuance = Issuance {
                nonce: [0; 16],
                issuer: self.key.did(),
                issuer_name: None,
                subject: view.did(),
                name: "Sample".to_owned(),
                description: "Sample".to_owned(),
                criteria: None,
                skills: vec![AlignedSkill {
                    skill: skill.clone(),
                    label: "Sample".to_owned(),
                    framework: None,
                }],
                level: Level::MAX,
                valid_from: now(),
                valid_until: None,
                offsets: Default::default(),
                status: vec![entry],
            };
            let original = issuance.sign(&signer, Format::Jcs, now())?;
            let (key, status) =
                (copy::key(view, original.id()), Reference::new(format!("{}/copy", self.base), index));
            let texts =
                Template::of(&original, now()).and_then(|one| one.sign(key.public(), Some(&status), &signer));
            let copy = Credential::parse(&texts.ok_or("no copy")?[0])?;
            copies.extend(has_proofs.then(|| Attachable::new(copy, key.into(), None)));
            verified.push(
                original
                    .verified(&Verifier::new(now(), &nobody).knowing(&self.known))
                    .map_err(|_| "not verified")?,
            );
        }
        let claims =
            self.skills.iter().chain([&person.occupation.id]).map(|id| (id.clone(), Level::UNSTATED));
        let mut selection = Selection::new(&verified, &claims.collect::<Vec<_>>(), vocabulary, view);
        selection.set_place(Some(person.area), None);
        Ok(published::attach(
            selection.content(Terms::default(), vocabulary)?.0,
            &copies,
            &view.public(),
            now(),
        )
        .0)
    }
}

#[tokio::main]
async fn main() -> Result<()> {
    let numbers: Vec<usize> = env::args().filter_map(|argument| argument.parse().ok()).collect();
    let (people, certified) =
        (numbers.first().copied().unwrap_or(2000), numbers.get(1).copied().unwrap_or(TOP));
    let (vocabulary, folder) = (Vocabulary::standard(), tempfile::tempdir()?);
    let nurse = vocabulary.occupations().iter().find(|one| one.label == "nurse responsible for general care");
    let skills =
        vocabulary.essential(nurse.ok_or("no nurse")?).take(18).map(|skill| skill.id.clone()).collect();
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await?;
    let school = School::new(format!("http://{}", listener.local_addr()?), skills)?;
    let (url, period) = (format!("{}/copy", school.base), [now(), now().plus_ms(STATUS_LIST_VALID_MS)]);
    let list =
        CopyLists::of(&school.key).sign(&url, [&[], &[]], &(&school.key).into(), period).ok_or("no list")?;
    tokio::spawn(async move {
        axum::serve(listener, Router::new().route("/copy", get(async move || list))).await
    });

    let mut homes = Vec::new();
    for has_proofs in [false, true] {
        let path = folder.path().join(has_proofs.to_string());
        Client::init(&path)?.trust().add(school.key.did(), Entry::default()).await?;
        let settings =
            "listen = [\"/ip4/127.0.0.1/tcp/0\"]\n[network]\nupnp = false\n[fetch]\nallow_loopback = true\n";
        fs::write(path.join("config.toml"), settings)?;
        let (client, count) = (Client::open(&path)?, Cell::new(0));
        population::fill(client.home()?, &vocabulary, people, |person| {
            let certificates = if count.replace(count.get() + 1) < certified { 3 } else { 0 };
            school.content(person, certificates, has_proofs, &vocabulary)
        })?;
        let node = Box::pin(client.run(&client.home()?.config()?)).await?;
        homes.push((Client::open(&path)?, node));
    }

    println!(
        "{people} people, {certified} with three certificates; the first {TOP}; median of {ROUNDS} searches in turns\n"
    );
    println!("| query | without proofs | with proofs | ratio |\n|---|---|---|---|");
    let three = school.skills[..3].iter().map(|id| format!("<{id}>")).collect::<Vec<_>>().join(" ");
    for (name, text) in [("three skills", three.as_str()), ("a job title", "nurse")] {
        let mut times: [Vec<Duration>; 2] = Default::default();
        for _ in 0..ROUNDS {
            for (proofs, ((client, _), times)) in [0, 3].into_iter().zip(homes.iter().zip(&mut times)) {
                let (mut query, began) = (Query::new(text), Instant::now());
                query.top = TOP;
                let results = client.search().search(query).await?.results;
                times.push(began.elapsed());
                let proven = results.iter().flat_map(|one| &one.claims).filter(|claim| claim.proven).count();
                if proven != proofs * TOP {
                    return Err(format!("{name}: {proven} claims are proven, not {}", proofs * TOP).into());
                }
            }
        }
        let [without, with] =
            times.map(|mut times| times.select_nth_unstable(ROUNDS / 2).1.as_secs_f64() * 1000.0);
        println!("| {name} | {without:.1} ms | {with:.1} ms | {:.2} |", with / without);
    }
    for (_, node) in homes {
        node.stop().await?;
    }
    Ok(())
}
