//! A shortlisted person as colleagues read them: a row of a spreadsheet, a page to print, and a JSON Resume.

use base64::{Engine, engine::general_purpose::STANDARD};
use knackmesh_protocol::{
    growth::has_levels,
    place::language_name,
    skill::{Level, SkillId},
    summary::{CareerStage, Content},
    text::shown,
    time::Timestamp,
};
use serde_json::{Value, json};

use super::Support;
use crate::{
    api::{
        ChecksRow, ListedRow, hiring::export::Background, inquiry::details::Attachment,
        search::number::person,
    },
    client::{issuer::papers::PaperLanguage, search::export::escaped},
    files::document,
};

const STYLE: &str = "body{font:11pt/1.45 system-ui,sans-serif;margin:1.5rem auto;padding:0 1rem;max-width:48rem;overflow-wrap:anywhere}\
    .notice{border:2px solid;padding:.5rem .75rem}article{margin-top:2rem;border-top:1px solid #777}h2{margin-bottom:.5rem}\
    dl>div{display:flex;flex-wrap:wrap;gap:0 1rem;margin:.3rem 0;break-inside:avoid}dt{flex:0 0 11rem;color:#444}\
    dd{flex:1 1 18rem;margin:0}dd,.cv{white-space:pre-wrap}.cv{font-size:10pt;border-left:3px solid #999;padding-left:.75rem}\
    @media print{article+article{break-before:page;border:0}a{display:none}}";

/// English, German, and the width in a spreadsheet.
const COLUMNS: [(&str, &str, u8); 15] = [
    ("Name", "Name", 24),
    ("Job title", "Berufsbezeichnung", 24),
    ("Contact", "Kontakt", 28),
    ("For the job", "Für die Stelle", 24),
    ("Notes", "Notizen", 40),
    ("Career stage", "Karrierestufe", 16),
    ("Introduction", "Vorstellung", 40),
    ("Verified by certificate", "Durch Nachweis bestätigt", 36),
    ("Certificate on request", "Nachweis auf Anfrage", 36),
    ("Self-declared", "Eigene Angabe", 36),
    ("Certificates shown", "Gezeigte Nachweise", 44),
    ("Area", "Gegend", 16),
    ("Languages", "Sprachen", 16),
    ("CV", "Lebenslauf", 20),
    ("Delete by", "Zu löschen bis", 14),
];
const SUPPORTS: [Support; 3] = [Support::Certificate, Support::OnRequest, Support::SelfDeclared];
/// The column of the first of these.
const SUPPORT_COLUMN: usize = 7;

/// The language of an export.
#[derive(Clone, Copy)]
pub(super) struct Words(pub PaperLanguage);

impl Words {
    fn pick<T>(self, english: T, german: T) -> T {
        if self.0 == PaperLanguage::German { german } else { english }
    }

    pub fn columns(self) -> [(&'static str, u8); COLUMNS.len()] {
        COLUMNS.map(|(english, german, width)| (self.pick(english, german), width))
    }

    pub fn notice(self, delete_by: Option<Timestamp>) -> String {
        let Some(day) = delete_by.map(day) else {
            return self.pick("The shortlist is empty.", "Die Auswahl ist leer.").to_owned();
        };
        self.pick(
            format!("Personal data of candidates. Delete this file and every copy by {day}, or earlier if one of them asks."),
            format!("Personenbezogene Daten. Löschen Sie diese Datei und alle Kopien bis {day}, auf Wunsch einer Person früher."),
        )
    }

    fn level(self, level: Level) -> &'static str {
        let names = self.pick(
            ["beginner", "basic", "intermediate", "advanced", "expert"],
            ["Einstieg", "Grundkenntnisse", "gute Kenntnisse", "fortgeschritten", "Expertenkenntnisse"],
        );
        names[usize::from(level.get() - 1)]
    }

    fn career(self, stage: CareerStage) -> &'static str {
        match stage {
            CareerStage::Training => self.pick("In training", "In Ausbildung"),
            CareerStage::Entry => self.pick("Entry level", "Berufseinstieg"),
            CareerStage::Experienced => self.pick("Experienced", "Berufserfahren"),
            _ => "Senior",
        }
    }
}

fn day(at: Timestamp) -> String {
    at.to_rfc3339_seconds().chars().take("2000-01-01".len()).collect()
}

pub(super) struct Dossier {
    pub name: String,
    pub cv: Option<Attachment>,
    title: String,
    listed: ListedRow,
    content: Option<Content>,
    skills: Vec<(String, Option<Level>, Support)>,
    /// Title, issuer and verdict.
    certificates: Vec<[String; 3]>,
}

impl Dossier {
    pub fn new(
        listed: &ListedRow,
        background: Background,
        cv: Option<Attachment>,
        words: Words,
        name: &dyn Fn(&SkillId, &str) -> String,
    ) -> Dossier {
        let Background { view, name: stated, content, claims, issuers, .. } = background;
        let proven =
            listed.found.skills.iter().filter(|row| claims.iter().all(|claim| claim.skill != row.skill));
        let all = claims.iter().map(|claim| (&claim.skill, &claim.label, Some(claim.level), claim.support));
        let all = all.chain(proven.map(|row| (&row.skill, &row.label, row.level, Support::Certificate)));
        let occupation = all
            .clone()
            .find(|(skill, ..)| skill.is_occupation())
            .map(|(skill, label, ..)| name(skill, label));
        let own_title = content.as_ref().and_then(|content| content.own_words().titles().first().cloned());
        let certificate = |row: &ChecksRow| {
            let verdict = match row.recognised {
                true => words.pick("verified, issuer recognised", "bestätigt, Aussteller anerkannt"),
                false => {
                    words.pick("verified, issuer not recognised", "bestätigt, Aussteller nicht anerkannt")
                }
            };
            let unnamed = words.pick("unnamed issuer", "Aussteller ohne Namen");
            let issuer = issuers.get(&row.issuer).map_or(unnamed, String::as_str);
            [shown(&row.credential), shown(issuer), row.caveat().unwrap_or_else(|| verdict.to_owned())]
        };
        Dossier {
            name: stated
                .unwrap_or_else(|| format!("{} {}", words.pick("Candidate", "Person"), person(&view))),
            title: own_title.or(occupation).unwrap_or_default(),
            skills: all
                .map(|(skill, label, level, support)| {
                    (name(skill, label), level.filter(|_| has_levels(skill)), support)
                })
                .collect(),
            certificates: listed.found.checks.iter().map(certificate).collect(),
            listed: listed.clone(),
            content,
            cv,
        }
    }

    /// One for each of [`COLUMNS`].
    pub fn cells(&self, words: Words) -> Vec<String> {
        let [name, title, career, introduction, verified, on_request, declared, cv] =
            self.profile_cells(words);
        let certificates =
            self.certificates.iter().map(|[title, issuer, verdict]| format!("{title}, {issuer} ({verdict})"));
        let ListedRow { contact, sought, note, kept_until, .. } = self.listed.clone();
        let [certificates, languages] =
            [certificates.collect::<Vec<_>>().join("\n"), self.languages(words).join(", ")];
        let area =
            self.town(words).map(|town| format!("{} {town}", words.pick("near", "bei"))).unwrap_or_default();
        let person = [name, title, contact.unwrap_or_default(), sought, note, career, introduction];
        person
            .into_iter()
            .chain([verified, on_request, declared, certificates, area, languages, cv, day(kept_until)])
            .collect()
    }

    /// Name, title, career stage, introduction, the skills by their support, and the CV's name.
    pub fn profile_cells(&self, words: Words) -> [String; 8] {
        let introduction = self.content.as_ref().map(Content::introduction).unwrap_or_default();
        let named = |(name, level, _): &(String, Option<Level>, Support)| {
            level.map_or_else(|| name.clone(), |level| format!("{name} ({})", words.level(level)))
        };
        let [verified, on_request, declared] = SUPPORTS.map(|support| {
            self.skills.iter().filter(|one| one.2 == support).map(named).collect::<Vec<_>>().join("; ")
        });
        let career = introduction.career().map(|stage| words.career(stage).to_owned()).unwrap_or_default();
        let cv = self.cv.as_ref().map(|cv| cv.name.clone()).unwrap_or_default();
        [
            self.name.clone(),
            self.title.clone(),
            career,
            introduction.text().to_owned(),
            verified,
            on_request,
            declared,
            cv,
        ]
    }

    fn town(&self, words: Words) -> Option<String> {
        Some(self.content.as_ref()?.area()?.town()?.name(words.pick(false, true)).to_owned())
    }

    fn languages(&self, words: Words) -> Vec<String> {
        let spoken = self.content.iter().flat_map(|content| &content.terms().languages);
        spoken.map(|language| language_name(language, words.pick(false, true))).collect()
    }

    /// In the schema of jsonresume.org. What that has no field for is under `meta.knack`.
    pub fn resume(&self, words: Words) -> Value {
        let [name, label, career, summary, ..] = self.profile_cells(words);
        let (contact, mut basics) =
            (self.listed.contact.clone().unwrap_or_default(), json!({ "name": name }));
        let parts = || contact.split([',', ';']).map(str::trim);
        let email = parts().flat_map(str::split_whitespace).find(|part| is_email(part));
        let phone = parts()
            .find(|part| part.len() > 5 && part.chars().all(|c| c.is_ascii_digit() || "+-/() ".contains(c)));
        for (key, text) in [
            ("label", label.as_str()),
            ("summary", &summary),
            ("email", email.unwrap_or_default()),
            ("phone", phone.unwrap_or_default()),
        ] {
            if !text.is_empty() {
                basics[key] = json!(text);
            }
        }
        if let Some(town) = self.town(words) {
            basics["location"] = json!({ "region": town });
        }
        let skill = |(name, level, support): &(String, Option<Level>, Support)| {
            let column = SUPPORT_COLUMN + SUPPORTS.iter().position(|one| one == support).unwrap_or_default();
            json!({ "name": name, "level": level.map_or("", |level| words.level(level)), "keywords": [words.columns()[column].0] })
        };
        let certificate = |[name, issuer, verdict]: &[String; 3]| json!({ "name": name, "issuer": issuer, "verification": verdict });
        let ListedRow { sought, note, kept_until, .. } = &self.listed;
        json!({
            "$schema": "https://raw.githubusercontent.com/jsonresume/resume-schema/v1.0.0/schema.json",
            "basics": basics,
            "skills": self.skills.iter().map(skill).collect::<Vec<_>>(),
            "certificates": self.certificates.iter().map(certificate).collect::<Vec<_>>(),
            "languages": self.languages(words).iter().map(|name| json!({ "language": name })).collect::<Vec<_>>(),
            "meta": { "knack": {
                "deleteBy": day(*kept_until), "job": sought, "notes": note, "contact": contact, "careerStage": career,
                "cv": self.cv.as_ref().map(|cv| format!("cv/{}", cv.name)),
            } },
        })
    }
}

fn is_email(text: &str) -> bool {
    let is_part = |part: &str| {
        !part.is_empty() && part.chars().all(|c| c.is_ascii_alphanumeric() || "._+-".contains(c))
    };
    text.split_once('@')
        .is_some_and(|(local, domain)| is_part(local) && is_part(domain) && domain.contains('.'))
}

/// One file that runs no script and loads nothing. A CV is in it as text, and as it was sent.
pub(super) fn html(people: &[Dossier], words: Words, delete_by: Option<Timestamp>) -> String {
    let (tag, title, notice) =
        (words.pick("en", "de"), words.pick("Shortlist", "Engere Auswahl"), words.notice(delete_by));
    let mut page = format!(
        "<!doctype html>\n<html lang=\"{tag}\">\n<meta charset=\"utf-8\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'unsafe-inline'\">\n\
         <title>{title}</title>\n<style>{STYLE}</style>\n<main>\n<h1>{title}</h1>\n<p class=\"notice\">{notice}</p>\n"
    );
    for person in people {
        let facts =
            words.columns().into_iter().zip(person.cells(words)).skip(1).filter(|(_, text)| !text.is_empty());
        let facts: String = facts
            .map(|((name, _), text)| format!("<div><dt>{name}</dt><dd>{}</dd></div>\n", escaped(&text)))
            .collect();
        page += &format!("<article>\n<h2>{}</h2>\n<dl>\n{facts}</dl>\n", escaped(&person.name));
        if let Some(cv) = &person.cv {
            let unread = words.pick(
                "Not all of this CV is text that can be printed here. See the original.",
                "Dieser Lebenslauf lässt sich hier nicht vollständig als Text drucken. Siehe das Original.",
            );
            let text = match document::read(&cv.bytes) {
                Ok(read) if read.unread_pages.is_empty() => read.text,
                read => format!("{unread}\n{}", read.map(|read| read.text).unwrap_or_default()),
            };
            let (heading, save) =
                (words.pick("CV", "Lebenslauf"), words.pick("Save the original", "Original speichern"));
            page += &format!(
                "<h3>{heading}</h3>\n<p><a download=\"{}\" href=\"data:application/octet-stream;base64,{}\">{save}</a></p>\n\
                 <div class=\"cv\">{}</div>\n",
                escaped(&cv.name),
                STANDARD.encode(&cv.bytes),
                escaped(text.trim()),
            );
        }
        page += "</article>\n";
    }
    page + "</main>\n</html>\n"
}
