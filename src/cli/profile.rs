//! `knack profile`.

use std::process::ExitCode;

use knackmesh_protocol::{
    keywords::OwnWords,
    place::{Lookup, Town},
    skill::{Level, Rating},
    summary::{Introduction, Particulars},
    terms::{Region, WorkMode},
    text::shown,
    time::Day,
};
use serde::Serialize;

use super::{Outcome, Screen, client, level, query::km};
use crate::{
    api::{
        Error, Exit, ProfileReport,
        place::{self, GetPlace, Place, PlaceReport},
        publication::{GetIntroduction, GetOwnWords, GetPublication, GetWordList, certified::ChooseLevel},
        wallet::{
            DeclarePapers,
            paper::{PaperCertificate, PaperRow},
            particulars,
        },
    },
    client::wallet::{
        particulars::ParticularsEdit,
        profile::{LEVEL_HINT, ProfileEdit, Reading},
    },
    home::Home,
    language::Language,
};

/// Show or change your profile: working conditions and self-asserted skills
///
/// The profile holds your working conditions (town, region, languages, hours, mode, availability) and the
/// occupations, licences and skills that you claim without proof, and your own job titles and keywords.
/// Changing it publishes nothing; see `knack preview`.
#[derive(Debug, clap::Args)]
#[command(
    args_conflicts_with_subcommands = true,
    after_help = "\
Examples:
  knack profile --town Delmenhorst --travel 30 --hours part-time --language German
  knack profile --region DE-BE --language de --language en --mode remote
  knack profile --claim haskell=3 --claim SQL --drop cobol
  knack profile --experience 7 --education bachelor --pay '38000 GBP a year' --start 1-month
  knack profile --title 'Java Developer' --keyword Spring,Hibernate,Kafka
  knack profile --word 'accounts payable,Zellis' --drop-word cobol
  knack profile --claim electrician --claim 'driving licence'
  knack profile --discreet yes
  knack profile new translator"
)]
pub struct Args {
    /// Your town; only an area of at least 20 km across is published; `none` removes it
    #[arg(long, value_name = "TOWN")]
    town: Option<String>,

    /// Whether to publish that area; with `no`, the town only filters your job list
    #[arg(long, value_name = "yes|no", value_parser = clap::builder::BoolishValueParser::new(), hide_possible_values = true)]
    publish_area: Option<bool>,

    /// How far you would travel, such as 30 or 20mi; `none` removes it
    #[arg(long, value_name = "KM")]
    travel: Option<String>,

    /// Whether to publish that distance, which then decides for which jobs you are near [default: no]
    #[arg(long, value_name = "yes|no", value_parser = clap::builder::BoolishValueParser::new(), hide_possible_values = true)]
    publish_travel: Option<bool>,

    /// Whether you would move for a job; you are then near for all jobs in your country
    #[arg(long, value_name = "yes|no", value_parser = clap::builder::BoolishValueParser::new(), hide_possible_values = true)]
    would_move: Option<bool>,

    /// full-time, part-time or either; `none` removes it
    #[arg(long, value_name = "HOURS")]
    hours: Option<String>,

    /// Country or subdivision, by name or ISO 3166 code: Germany, DE-BE; `none` removes it [default: the town's country]
    #[arg(long, value_name = "REGION")]
    region: Option<String>,

    /// Language of work, by name or BCP 47 code, replacing those set before; may be repeated
    #[arg(long, value_name = "LANGUAGE")]
    language: Vec<String>,

    /// remote, hybrid or onsite, replacing those set before; may be repeated
    #[arg(long, value_name = "MODE")]
    mode: Vec<WorkMode>,

    /// The first day you can start: YYYY-MM-DD
    #[arg(long, value_name = "DAY")]
    available: Option<Day>,

    /// How soon you can start, in place of a day: now, 1-month, 2-months or later; `none` removes it
    #[arg(long, value_name = "WHEN", conflicts_with = "available")]
    start: Option<String>,

    /// Your whole years in this work; only a band such as 6-9 is kept; `none` removes it
    #[arg(long, value_name = "YEARS")]
    experience: Option<String>,

    /// The title of your latest job, without employer or dates; `none` removes it
    #[arg(long, value_name = "TITLE")]
    latest_role: Option<String>,

    /// school, vocational, bachelor, master or doctorate; `none` removes it
    #[arg(long, value_name = "EDUCATION")]
    education: Option<String>,

    /// The least full-time pay that you would work for, such as '38000 GBP a year'; `none` removes it
    #[arg(long, value_name = "PAY")]
    pay: Option<String>,

    /// Another job that you would take, replacing those set before; at most 3; `none` removes them
    #[arg(long, value_name = "TITLE")]
    open_to: Vec<String>,

    /// permanent, fixed-term, contract or locum, replacing those set before; may be repeated; `none` removes them
    #[arg(long, value_name = "KIND", value_delimiter = ',')]
    contract: Vec<String>,

    /// Whether you need an employer to sponsor a work permit in your country; `none` removes it
    #[arg(long, value_name = "yes|no")]
    needs_sponsor: Option<String>,

    /// A language with basic, working, fluent or `none`, such as German=fluent; may be repeated
    #[arg(long, value_name = "LANGUAGE=FLUENCY")]
    fluency: Vec<String>,

    /// An occupation, a licence or a skill, with a level only if you state one, claimed without proof; OCCUPATION=earlier
    /// marks earlier work; may be repeated
    #[arg(long, value_name = "NAME[=LEVEL]", value_parser = optional_level)]
    claim: Vec<(String, Rating)>,

    /// A job title in your own words, the latest first; it is published as text, so it can identify you; at most 3
    #[arg(long, value_name = "TITLE")]
    title: Vec<String>,

    /// A product, method or speciality that recruiters search for, published as text; at most 12
    #[arg(long, value_name = "WORD", value_delimiter = ',')]
    keyword: Vec<String>,

    /// A further word or short phrase by which confirmed employers can find you; `none` removes all
    #[arg(long, value_name = "WORD", value_delimiter = ',')]
    word: Vec<String>,

    /// Remove this from those words, with each phrase that has it
    #[arg(long, value_name = "WORD", value_delimiter = ',')]
    drop_word: Vec<String>,

    /// A few sentences about your work, published as text; at most 280 characters; `none` removes it
    #[arg(long, value_name = "TEXT")]
    introduction: Option<String>,

    /// Your career stage: training, entry, experienced or senior; `none` removes it
    #[arg(long, value_name = "STAGE")]
    career: Option<String>,

    /// The title of a certificate on paper, claimed without proof; `knack import PHOTO` drafts it
    #[arg(long, value_name = "TITLE")]
    certificate: Option<String>,

    /// Who issued that certificate, which is not published
    #[arg(long, value_name = "NAME", requires = "certificate")]
    issuer: Option<String>,

    /// Its last valid day, YYYY-MM-DD; later publications leave it out
    #[arg(long, value_name = "DAY", requires = "certificate")]
    expires: Option<Day>,

    /// A job title or keyword to drop, or else a claim; may be repeated
    #[arg(long, value_name = "NAME")]
    drop: Vec<String>,

    /// Publish your level of this skill without proof where its credential states a lower one; may be repeated
    #[arg(long, value_name = "NAME")]
    own_level: Vec<String>,

    /// Publish the credential's level again, which is the default; may be repeated
    #[arg(long, value_name = "NAME")]
    certified_level: Vec<String>,

    /// My employer must not recognise me: leave out issuers, months and titles of credentials, own job titles and
    /// keywords, the introduction, the career stage, the area, the availability date, experience, education and pay
    #[arg(long, value_name = "yes|no", value_parser = clap::builder::BoolishValueParser::new(), hide_possible_values = true)]
    discreet: Option<bool>,

    #[command(subcommand)]
    action: Option<super::profiles::Action>,
}

/// `SKILL=LEVEL`, or an occupation or credential, which needs no level.
pub(super) fn claim(text: &str) -> Result<(String, Level), String> {
    match text.rsplit_once('=') {
        Some((name, number)) => Ok((name.to_owned(), level(number)?)),
        None => {
            let found = crate::client::wallet::profile::claim_without_level(text);
            found.map(|(id, level)| (id.to_string(), level)).ok_or_else(|| LEVEL_HINT.to_owned())
        }
    }
}

/// In place of a level, it marks an occupation as earlier or lesser work.
pub(crate) const EARLIER: &str = "earlier";

fn optional_level(text: &str) -> Result<(String, Rating), String> {
    match text.rsplit_once('=') {
        Some((name, EARLIER)) => Ok((name.to_owned(), Rating::Earlier)),
        Some((name, number)) => Ok((name.to_owned(), level(number)?.into())),
        None => Ok((text.to_owned(), Rating::Unstated)),
    }
}

#[derive(Serialize)]
struct Report<'a> {
    #[serde(flatten)]
    profile: &'a ProfileReport,
    #[serde(skip_serializing_if = "Option::is_none")]
    place: Option<PlaceReport>,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    paper_certificates: &'a [PaperRow],
    #[serde(skip_serializing_if = "OwnWords::is_empty")]
    own_words: &'a OwnWords,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    words: &'a [&'a str],
    #[serde(skip_serializing_if = "Introduction::is_empty")]
    introduction: &'a Introduction,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    discreet: bool,
}

impl Args {
    /// The place with the changes that the options ask for.
    fn place(&self, before: &Place) -> Result<Place, Error> {
        let invalid = |message: String| Error::new(Exit::Usage, message, "see `knack profile --help`");
        let hours = |text: &str| text.parse().map_err(|e| invalid(format!("{e}")));
        Ok(Place {
            town: change(self.town.as_deref(), place::town)?.unwrap_or(before.town),
            travel_km: change(self.travel.as_deref(), |text| km(text).map_err(invalid))?
                .unwrap_or(before.travel_km),
            hours: change(self.hours.as_deref(), hours)?.unwrap_or(before.hours),
            hide_area: self.publish_area.map_or(before.hide_area, |is_published| !is_published),
        })
    }

    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        if let Some(action) = self.action {
            return action.run(home, screen).await;
        }
        let region = change(self.region.as_deref(), place::region)?;
        let languages = self.language.iter().map(|name| place::language(name)).collect::<Result<_, _>>()?;
        let session = client(home);
        let before = session.call(GetPlace).await?;
        let place = self.place(&before)?;
        if let Some(region) = region.iter().flatten().find(|region| !is_known(region)) {
            screen.say(&format!("{region} is no known ISO 3166 code; searches for your region may miss you"));
        }
        let edit = ProfileEdit {
            region,
            languages,
            modes: self.mode,
            available: self.available,
            particulars: ParticularsEdit {
                experience: self.experience,
                latest_role: self.latest_role,
                education: self.education,
                pay: self.pay,
                wanted_titles: self.open_to,
                publish_travel: self.publish_travel,
                would_move: self.would_move,
                contracts: self.contract,
                start: self.start,
                needs_sponsor: self.needs_sponsor,
                fluency: self.fluency,
            },
            claim: self.claim,
            drop: self.drop,
            titles: self.title,
            keywords: self.keyword,
            clear_words: self.word.iter().any(|word| word == "none"),
            words: self.word.into_iter().filter(|word| word != "none").collect(),
            drop_words: self.drop_word,
            introduction: self.introduction.map(|text| if text == "none" { String::new() } else { text }),
            career: change(self.career.as_deref(), |name| Ok(name.parse()?))?,
        };
        let on_reading = |reading: Reading<'_>| {
            match reading {
            Reading::As { name, kind, label } => {
                screen.say(&format!("`{}` is read as the {kind} {label}", shown(name)));
            }
            Reading::NotLicence(label) => {
                screen.say(&format!("if you hold the credential, too: `knack profile --claim \"{label}\"`"));
            }
            Reading::Keyword(name) => screen.say(&format!(
                "the taxonomy lacks `{}`, so it is kept as a keyword: it has no level, and is published as you typed it",
                shown(name)
            )),
        }
        };
        if let Some(title) = self.certificate {
            let expires = self.expires.map(|day| day.to_string());
            session
                .call(DeclarePapers {
                    certificates: vec![PaperCertificate { title, issuer: self.issuer, expires }],
                })
                .await?;
        }
        // First, since the edit may publish its travel distance.
        let place = if place == before { place } else { session.wallet().set_place(place).await? };
        let profile = session.wallet().edit_profile(edit, &on_reading).await?;
        let (own, introduction) =
            (session.call(GetOwnWords {}).await?, session.call(GetIntroduction {}).await?);
        let papers = session.call(DeclarePapers { certificates: Vec::new() }).await?;
        for (skills, own) in [(self.own_level, true), (self.certified_level, false)] {
            for skill in skills {
                session.call(ChooseLevel::new(skill, own)).await?;
            }
        }
        if let Some(is_on) = self.discreet {
            session.privacy().set_discreet(is_on).await?;
        }
        let exposure = session.privacy().exposure(None).await?;
        let word_list = session.call(GetWordList {}).await?;
        let words = Vec::from_iter(word_list.terms());
        let report = Report {
            discreet: exposure.discreet,
            profile: &profile,
            place: (place != Place::default()).then(|| (&place).into()),
            paper_certificates: &papers,
            own_words: &own,
            words: &words,
            introduction: &introduction,
        };
        screen.show(&report, || {
            let list = |items: Vec<String>| if items.is_empty() { "-".to_owned() } else { items.join(", ") };
            let terms = &profile.terms;
            if let Some(town) = place.town {
                let area = match place.area() {
                    Some(_) if exposure.discreet => "your region".to_owned(),
                    area => area.map_or_else(|| "nothing".to_owned(), place::described),
                };
                data!("town       {town}; others see: {area}");
            }
            place.travel_km.iter().for_each(|km| data!("travel     {}", place::length(*km, place.town)));
            place.hours.iter().for_each(|hours| data!("hours      {hours}"));
            data!("region     {}", list(terms.region.iter().map(ToString::to_string).collect()));
            data!("languages  {}", list(terms.languages.iter().map(ToString::to_string).collect()));
            data!("modes      {}", list(terms.modes.iter().map(ToString::to_string).collect()));
            data!("available  {}", list(terms.available.iter().map(ToString::to_string).collect()));
            stated(&profile.particulars, place.town).iter().for_each(|line| data!("you state  {line}"));
            let claims = profile.claims.iter().map(ToString::to_string).collect();
            data!("claims     {}", list(claims));
            for (kind, texts) in [("job titles", own.titles()), ("keywords", own.keywords())] {
                if !texts.is_empty() {
                    data!("{kind:<10} {}", texts.join(", "));
                }
            }
            if !words.is_empty() {
                data!("words      {}", words.join(", "));
            }
            introduced(&introduction).iter().for_each(|line| data!("about you  {line}"));
            if exposure.discreet {
                data!("discreet   yes: `knack preview` shows what is left out");
            }
            for PaperRow { certificate: PaperCertificate { title, issuer, expires, .. }, expired, .. } in
                &papers
            {
                let by = issuer.as_ref().map(|name| format!(", by {name}")).unwrap_or_default();
                let verb = if *expired { "expired on" } else { "valid until" };
                let until = expires.as_ref().map(|day| format!(", {verb} {day}")).unwrap_or_default();
                data!("on paper   {title}{by}{until} (self-declared)");
            }
        });
        if self.discreet == Some(true) {
            super::exposure::notices(&exposure).iter().for_each(|line| screen.say(line));
        }
        let publication = session.call(GetPublication).await?;
        if let Some(notice) = super::lease::draft_notice(&session, &publication).await {
            screen.say(notice);
        }
        Ok(ExitCode::SUCCESS)
    }
}

/// Experience, education and wishes, one a line.
pub(super) fn stated(own: &Particulars, near: Option<Town>) -> Vec<String> {
    let mut lines = particulars::lines(own, near, Language::English);
    let spoken = Vec::from_iter(own.fluency.iter().map(|(language, _)| language.clone()));
    if !spoken.is_empty() {
        lines.push(particulars::languages(&spoken, own, Language::English).join(", "));
    }
    lines
}

/// The career stage and the text in one line.
pub(super) fn introduced(introduction: &Introduction) -> Option<String> {
    let text = Some(introduction.text()).filter(|text| !text.is_empty()).map(|text| format!("\"{text}\""));
    introduction
        .career()
        .map(|stage| format!("career stage: {stage}"))
        .into_iter()
        .chain(text)
        .reduce(|a, b| format!("{a}; {b}"))
}

/// The change that an option asks for: a new value, or its removal for `none`.
fn change<T>(
    text: Option<&str>,
    read: impl Fn(&str) -> Result<T, Error>,
) -> Result<Option<Option<T>>, Error> {
    text.map(|text| (text != "none").then(|| read(text)).transpose()).transpose()
}

fn is_known(region: &Region) -> bool {
    matches!(knackmesh_protocol::place::country(region.as_str()), Lookup::Found(_))
}
