//! Exports of personal data: the owner's own, and what an employer holds on one candidate.

use std::{collections::BTreeMap, time::Duration};

use knackmesh_protocol::{skill::SkillId, time::Timestamp};
use serde::Serialize;
use serde_json::{Value, json};

use super::{Privacy, document};
use crate::{
    Client,
    api::{
        Code, Error, Exit, ProfileOrder,
        hub::{ListAssociations, ListMemberships, directory::Association, membership::Membership},
        inquiry::{GetCv, GetIssuerNames, GetKeptReply, GetPresented, Track, details::Attachment},
        jobs::{GetWaitingReply, ListEnrolments, ListHoldings, alerts::AlertReport, enrolments::Enrolment},
        method::encode,
        place::{GetPlace, PlaceReport},
        privacy::{FindCandidate, GetPreferences, ListJoinedSurveys},
        publication::{
            GetIntroduction, GetOwnWords, GetPublication, GetWordList, ListDeletions, visibility::SightingRow,
        },
        rfc3339,
        search::number::person,
        share::GetPortfolio,
        wallet::{DeclarePapers, ListDisclosures},
        workforce::ListStaffConsents,
    },
    clock::now,
    files,
    inquiry::Rules,
    store::records,
    taxonomies,
};

/// How long an export waits for a hub.
const ALERT_WAIT: Duration = Duration::from_secs(10);

/// Personal data, in forms that need no Knack. It holds no secret key.
#[derive(Clone, Debug, Serialize)]
pub struct DataExport {
    /// What it is.
    pub title: String,
    /// What it leaves out.
    pub scope: String,
    /// When it was made.
    #[serde(with = "rfc3339")]
    pub created: Timestamp,
    /// The data.
    pub sections: Vec<Section>,
    /// The names of the claims whose ids the data has, and those that issuers and employers have stated for their DIDs.
    pub labels: BTreeMap<String, String>,
    /// Credentials, signed records, portfolios and CVs, by their paths in the archive.
    pub files: Vec<Attachment>,
}

/// One kind of data.
#[derive(Clone, Debug, Serialize)]
pub struct Section {
    /// Its heading.
    pub title: String,
    /// The owner's profile that it belongs to, if there are several.
    pub profile: Option<String>,
    /// Mostly the objects that the commands print with `--json`.
    pub data: Value,
}

impl DataExport {
    fn new(title: &str, scope: &str) -> DataExport {
        let (title, scope) = (title.to_owned(), scope.to_owned());
        DataExport {
            title,
            scope,
            created: now(),
            sections: Vec::new(),
            labels: BTreeMap::new(),
            files: Vec::new(),
        }
    }

    /// A ZIP archive with `index.html`, `data.json` and the files.
    ///
    /// # Errors
    /// When it would be too large for the format.
    pub fn archive(&self) -> Result<Vec<u8>, Error> {
        let listed = self.files.iter().map(|file| &file.name).collect::<Vec<_>>();
        let mut data = encode(&DataExport { files: Vec::new(), ..self.clone() })?;
        data["files"] = json!(listed);
        let (page, data) = (document::html(self), format!("{data:#}\n"));
        let mut entries =
            vec![("index.html".to_owned(), page.as_bytes()), ("data.json".to_owned(), data.as_bytes())];
        entries.extend(self.files.iter().map(|file| (file.name.clone(), file.bytes.as_slice())));
        files::pack_bytes(&entries).map_err(|e| Error::new(Exit::Failed, e.to_string(), "report this"))
    }

    fn add(&mut self, title: &str, data: impl Serialize) -> Result<(), Error> {
        self.sections.push(Section { title: title.to_owned(), profile: None, data: encode(&data)? });
        Ok(())
    }

    /// Adds a signed document, once, and returns its path.
    fn add_document(&mut self, stem: String, text: String) -> String {
        let is_json = text.trim_start().starts_with(['{', '[']);
        let name = format!("{stem}.{}", if is_json { "json" } else { "txt" });
        if self.files.iter().all(|file| file.name != name) {
            self.files.push(Attachment::new(name.clone(), text));
        }
        name
    }

    /// Adds a CV of the owner, once, and returns its path.
    fn add_cv(&mut self, cv: Attachment) -> String {
        if let Some(same) = self.files.iter().find(|file| file.bytes == cv.bytes) {
            return same.name.clone();
        }
        let name = format!("cv/{}-{}", self.files.len() + 1, cv.name.replace(['/', '\\'], "_"));
        self.files.push(Attachment::new(name.clone(), cv.bytes));
        name
    }

    fn labelled(mut self, client: &Client) -> Result<DataExport, Error> {
        let vocabulary = taxonomies::vocabulary(client.home()?);
        let mut open: Vec<&Value> = self.sections.iter().map(|section| &section.data).collect();
        while let Some(value) = open.pop() {
            open.extend(value.as_array().into_iter().flatten());
            open.extend(value.as_object().into_iter().flat_map(|members| members.values()));
            if let Some(id) =
                value.get("skill").and_then(Value::as_str).and_then(|id| id.parse::<SkillId>().ok())
            {
                self.labels.insert(id.to_string(), vocabulary.display_name(&id).into_owned());
            }
        }
        Ok(self)
    }
}

#[knackmesh_macros::boxed]
impl Privacy<'_> {
    /// All that the home holds on its owner, in every profile.
    ///
    /// # Errors
    /// When a profile cannot be read.
    pub async fn export(&self) -> Result<DataExport, Error> {
        let scope = "All that Knack holds on you here. It leaves out your secret keys and passwords, so it is no \
                     backup, and what you hold on other people as an employer or issuer.";
        let (mut export, homes) = (DataExport::new("My data", scope), self.client.home()?.profiles()?);
        for (number, home) in (1..).zip(&homes) {
            let first = export.sections.len();
            Box::pin(add_profile(&mut export, &self.client.profiles().switch_to(home).await?, number))
                .await?;
            let profile = (homes.len() > 1).then(|| home.profile_file().name);
            export.sections[first..].iter_mut().for_each(|section| section.profile.clone_from(&profile));
        }
        export.labelled(self.client)
    }

    /// All that the home holds on a candidate, under every pseudonym that showed the same DID. `who` is the number of an
    /// inquiry, a pseudonym or a DID.
    ///
    /// # Errors
    /// [`Code::CANDIDATE_UNKNOWN`].
    pub async fn export_candidate(&self, who: &str) -> Result<DataExport, Error> {
        let client = self.client;
        let record = client.call(FindCandidate { who: who.to_owned() }).await?;
        let scope = "All that this employer's Knack holds on the candidate from recruiting, notes and scores included. It leaves \
                     out certificates that the employer issued, and copies outside Knack.";
        let mut export = DataExport::new("Data on a candidate", scope);
        let numbers: Vec<String> = record.views.iter().map(|view| person(&view.to_string())).collect();
        let organisation = client.inquiry().organisation().await?;
        let held_by = organisation.map(|own| json!({ "name": own.name, "contact": own.contact }));
        export.add(
            "Candidate",
            json!({ "candidate_number": numbers, "pseudonyms": record.views, "dids": record.dids, "held_by": held_by }),
        )?;
        export.add("Profile", &record.summaries)?;
        let introductions =
            record.summaries.iter().map(|one| one.introduction()).filter(|one| !one.is_empty());
        export.add("Introduction", introductions.collect::<Vec<_>>())?;
        let mut conversations = Vec::new();
        for &number in &record.inquiries {
            let mut shown = conversation(client, number).await?;
            export.labels.extend(client.call(GetIssuerNames { number }).await?);
            let texts = client.call(GetPresented { inquiry: number }).await?;
            let named = |(at, text)| export.add_document(format!("credentials/inquiry-{number}-{at}"), text);
            let mut files: Vec<String> = (1..).zip(texts).map(named).collect();
            match client.call(GetCv { number }).await {
                Ok(cv) => {
                    files.push(format!("cv/inquiry-{number}-{}", cv.name));
                    export.files.push(Attachment::new(files[files.len() - 1].clone(), cv.bytes));
                }
                Err(error) if error.code == Code::CV_NOT_FOUND => {}
                // A lost file must not keep her from the rest of her data.
                Err(error) if error.code == Code::CV_DAMAGED => export.scope.push_str(&format!(
                    " It lacks the CV of conversation {number}, whose file is damaged or missing."
                )),
                Err(error) => return Err(error),
            }
            shown["files"] = json!(files);
            conversations.push(shown);
        }
        let job_of =
            |number: u64| conversations.iter().find(|one| one["number"] == number).map(|one| &one["role"]);
        export.add("Conversations", &conversations)?;
        let applied = client
            .jobs()
            .applicants(None)
            .await?
            .into_iter()
            .filter(|one| record.inquiries.contains(&one.inquiry));
        let applied = applied
            .map(|one| json!({ "job": job_of(one.inquiry), "posting": one.posting, "inquiry": one.inquiry, "at": one.at.to_string() }));
        export.add("Applications", applied.collect::<Vec<_>>())?;
        let mut listed = client.search().shortlist().await?;
        listed.retain(|row| record.shortlist.contains(&row.number));
        export.add("Shortlist and notes", listed)?;
        export.add("Matches with saved jobs", record.matches)?;
        export.add("Files exported with this data", record.exports)?;
        export.add("Projects", client.team().data_on(&record.dids).await?)?;
        export.add("Last search", record.results)?;
        export.labelled(client)
    }
}

/// A conversation with its stated name and CV. It is not marked as read.
async fn conversation(client: &Client, number: u64) -> Result<Value, Error> {
    let mut shown = encode(&client.inquiry().show(number, true).await?)?;
    let tracked = client.call(Track(vec![number])).await?;
    let details = &tracked.of(number).details;
    shown["name"] = json!(details.name);
    let is_employer = shown["sent"] == true;
    for letter in shown["letters"].as_array_mut().into_iter().flatten() {
        letter["from"] = json!(if letter["own"] == is_employer { "the employer" } else { "the candidate" });
    }
    shown["cv"] = json!(details.cv.as_ref().map(|cv| &cv.name));
    Ok(shown)
}

async fn add_profile(export: &mut DataExport, client: &Client, number: usize) -> Result<(), Error> {
    export.labels.extend(client.inquiry().directory().await?.names);
    let status = client.admin().status().await?;
    export.add(
        "Identifiers",
        json!({ "candidate_number": person(&status.view), "did": status.did, "pseudonym": status.view, "peer_id": status.peer_id }),
    )?;
    for section in records::sections() {
        add_section(export, client, section, number).await?;
    }
    add_job_alert(export, client).await
}

/// Only her hub keeps it, so no stored record declares it.
async fn add_job_alert(export: &mut DataExport, client: &Client) -> Result<(), Error> {
    match tokio::time::timeout(ALERT_WAIT, client.hub().job_alert()).await {
        Ok(Ok(None)) => Ok(()),
        Ok(Ok(alert)) => export.add("Job alert", AlertReport::from(alert)),
        Ok(Err(error)) if error.code == Code::HUB_UNSUPPORTED => Ok(()),
        _ => export
            .add("Job alert", "Your hub keeps it if you have one, and did not answer. Download again later."),
    }
}

/// Adds a section that the stored records declare. `number` is the profile's.
async fn add_section(
    export: &mut DataExport,
    client: &Client,
    section: records::Section,
    number: usize,
) -> Result<(), Error> {
    use records::Section as S;
    let (wallet, publication) = (client.wallet(), client.publication());
    match section {
        S::Profile => export.add("Profile", profile(client).await?),
        S::Checklist => {
            let answers = client.jobs().answered().await?.answers(&client.call(ListHoldings {}).await?.0);
            let answers = answers.into_iter().map(|(asked, can)| {
                json!({ "skill": asked.skill, "level": asked.level, "text": asked.wording, "answer": can })
            });
            export.add("Skills checklist", Vec::from_iter(answers))
        }
        S::Publication => {
            let until = client.admin().status().await?.published_until.map(|until| until.to_string());
            let published = client.call(GetPublication).await?.published;
            export.add(
                "Published now",
                published.map(|content| json!({ "until": until, "summary": content })),
            )?;
            export.add("Who may read my profile", publication.visibility().await?)?;
            match tokio::time::timeout(ALERT_WAIT, publication.seen_by()).await {
                Ok(Ok(sightings)) => {
                    export.add("Seen by", Vec::from_iter(sightings.into_iter().map(SightingRow::from)))
                }
                _ => export
                    .add("Seen by", "Your hub keeps this list, and did not answer. Download again later."),
            }
        }
        S::Credentials => add_credentials(export, client).await,
        S::Collections => export.add("Certificates collected from schools", wallet.collections().await?),
        S::Enrolments => export
            .add("Enrolments", Vec::from_iter(client.call(ListEnrolments {}).await?.iter().map(enrolment))),
        S::Conversations => {
            let mut conversations = Vec::new();
            for row in client.inquiry().list(false).await? {
                conversations.push(conversation(client, row.number).await?);
            }
            export.add("Conversations", conversations)
        }
        S::Applications => add_applications(export, client).await,
        S::SavedReply => {
            let kept = client.call(GetKeptReply { only_names: Some(true) }).await?;
            let cv = client.inquiry().kept_cv().await?.map(|cv| export.add_cv(cv));
            export.add(
                "Saved for my next reply",
                json!({ "name": kept.name, "contact": kept.contact, "cv": cv }),
            )
        }
        S::Consents => {
            let signed = publication.consent_records().await?;
            if !signed.is_empty() {
                export.add_document(format!("consent-records-{number}"), format!("{:#}", json!(signed)));
            }
            export.add("Consents", publication.consents(usize::MAX, false).await?)
        }
        S::Disclosures => {
            export.add("Credentials shown", client.call(ListDisclosures { newest: usize::MAX }).await?)
        }
        S::ErasureRequests => export.add("Erasure requests", client.call(ListDeletions {}).await?),
        S::Portfolios => add_portfolios(export, client).await,
        S::Projects => {
            let mut contracts = Vec::new();
            for row in client.team().list().await? {
                contracts.push(client.team().status(&row.id.to_string()).await?);
            }
            export.add("Projects", contracts)
        }
        S::Surveys => export.add("Workforce surveys", client.call(ListJoinedSurveys {}).await?),
        S::StaffMaps => export.add("Staff maps", client.call(ListStaffConsents {}).await?),
        S::Hubs => {
            export.add("Hubs", Vec::from_iter(client.call(ListMemberships {}).await?.iter().map(membership)))
        }
        S::JoinedHubs => export.add("Hubs joined as an employer", client.hub().joined().await?),
        S::Associations => {
            let (all, _) = client.call(ListAssociations {}).await?;
            export.add("Associations", Vec::from_iter(all.iter().map(|(_, one)| association(one))))
        }
        S::ContactRules => export.add("Who may contact me", client.inquiry().rules(Rules::default()).await?),
        S::Trust => export.add("Recognised issuers", client.trust().list().await?),
        S::Organisation => export.add("My organisation", client.inquiry().organisation().await?),
        S::Postings => export.add("My postings", client.jobs().own_postings().await?),
        S::Preferences => export.add("Preferences", Value::Object(client.call(GetPreferences {}).await?)),
    }
}

async fn profile(client: &Client) -> Result<Value, Error> {
    let wallet = client.wallet();
    let mut profile = encode(&wallet.profile(ProfileOrder::default()).await?)?;
    profile["place"] = encode(&PlaceReport::from(&client.call(GetPlace).await?))?;
    profile["own_words"] = encode(&client.call(GetOwnWords {}).await?)?;
    profile["words"] = json!(Vec::from_iter(client.call(GetWordList {}).await?.terms()));
    profile["introduction"] = encode(&client.call(GetIntroduction {}).await?)?;
    profile["paper_certificates"] = encode(&client.call(DeclarePapers { certificates: Vec::new() }).await?)?;
    profile["discreet"] = json!(client.privacy().is_discreet().await?);
    Ok(profile)
}

async fn add_credentials(export: &mut DataExport, client: &Client) -> Result<(), Error> {
    let (wallet, mut credentials) = (client.wallet(), Vec::new());
    for row in wallet.credentials().await? {
        let (mut shown, id) = (encode(&row)?, &row.checks.id);
        let stem = format!("credentials/{}", id.get(..16).unwrap_or(id));
        shown["files"] = json!([export.add_document(stem, wallet.export(id).await?)]);
        credentials.push(shown);
    }
    export.add("Credentials", credentials)
}

/// One that waits has its form, which is in no conversation yet.
async fn add_applications(export: &mut DataExport, client: &Client) -> Result<(), Error> {
    let mut applications = Vec::new();
    for row in client.jobs().applications().await? {
        let mut shown = encode(&row)?;
        if let Some(reply) = client.call(GetWaitingReply { posting: row.posting }).await? {
            let cv = reply.cv.map(|cv| export.add_cv(cv));
            shown["form"] =
                json!({ "name": reply.name, "contact": reply.contact, "text": reply.text, "cv": cv });
        }
        applications.push(shown);
    }
    export.add("Applications", applications)
}

async fn add_portfolios(export: &mut DataExport, client: &Client) -> Result<(), Error> {
    let portfolios = client.shares().portfolios().await?;
    for one in &portfolios {
        match client.call(GetPortfolio { id: one.id.clone() }).await {
            Ok(text) => _ = export.add_document(format!("portfolios/{}", one.id), text),
            // It has ended, so its text is deleted.
            Err(error) if error.code == Code::SHARE_NOT_FOUND => {}
            Err(error) => return Err(error),
        }
    }
    export.add("Portfolios", portfolios)
}

fn enrolment(one: &Enrolment) -> Value {
    json!({
        "title": one.title, "school": one.school_name, "to": one.school, "state": one.state,
        "at": one.request.since.to_string(), "name": one.request.name, "mail": one.request.email,
    })
}

fn membership(one: &Membership) -> Value {
    let (joined, left) = (one.joined.to_string(), one.left.map(|at| at.to_string()));
    json!({ "name": one.label(), "contact": one.contact, "mail": one.mail, "joined": joined, "left": left })
}

fn association(one: &Association) -> Value {
    let decisions = Vec::from_iter(one.decisions.iter().map(|decision| {
        json!({
            "at": decision.at.to_string(), "outcome": decision.outcome, "subject": decision.subject,
            "reason": decision.reason,
        })
    }));
    let checks = Vec::from_iter(
        one.checks.iter().map(|check| json!({ "skill": check.licence, "at": check.at.to_string() })),
    );
    json!({ "name": one.name, "decisions": decisions, "licence_checks": checks })
}
