//! A shortlisted person as colleagues read them: a row of a spreadsheet, a page to print, and a JSON Resume.

use base64::{Engine, engine::general_purpose::STANDARD};
use knackmesh_protocol::{
    growth::has_levels,
    place::language_name,
    skill::{Level, SkillId},
    summary::Content,
    text::shown,
    time::Timestamp,
};
use maud::{PreEscaped, html};
use serde_json::{Value, json};

use super::Support;
use super::Verification;
use crate::{
    api::hub::confirmations::{origin, unchecked},
    api::{
        ChecksRow, ListedRow, hiring::export::Background, inquiry::details::Attachment,
        search::number::person, wallet::particulars,
    },
    files::document,
    language::{Language, Translate},
    markup,
};

const STYLE: &str = "body{font:11pt/1.45 system-ui,sans-serif;margin:1.5rem auto;padding:0 1rem;max-width:48rem;overflow-wrap:anywhere}\
    .notice{border:2px solid;padding:.5rem .75rem}article{margin-top:2rem;border-top:1px solid #777}h2{margin-bottom:.5rem}\
    dl>div{display:flex;flex-wrap:wrap;gap:0 1rem;margin:.3rem 0;break-inside:avoid}dt{flex:0 0 11rem;color:#444}\
    dd{flex:1 1 18rem;margin:0}dd,.cv{white-space:pre-wrap}.cv{font-size:10pt;border-left:3px solid #999;padding-left:.75rem}\
    @media print{article+article{break-before:page;border:0}a{display:none}}";

/// The message of each heading, and the width in a spreadsheet.
const COLUMNS: [(&str, u8); 16] = [
    ("dossier-column-name", 24),
    ("dossier-column-job-title", 24),
    ("dossier-column-contact", 28),
    ("dossier-column-job", 24),
    ("dossier-column-notes", 40),
    ("dossier-column-career", 16),
    ("dossier-column-introduction", 40),
    ("dossier-column-verified", 36),
    ("dossier-column-on-request", 36),
    ("dossier-column-self-declared", 36),
    ("dossier-column-certificates", 44),
    ("dossier-column-area", 16),
    ("dossier-column-languages", 16),
    ("dossier-column-particulars", 36),
    ("dossier-column-cv", 20),
    ("dossier-column-delete-by", 14),
];
const SUPPORTS: [Support; 3] = [Support::Certificate, Support::OnRequest, Support::SelfDeclared];
/// The column of the first of these.
const SUPPORT_COLUMN: usize = 7;

pub(super) fn columns(language: Language) -> [(String, u8); COLUMNS.len()] {
    COLUMNS.map(|(id, width)| (language.say(id), width))
}

pub(super) fn notice(language: Language, delete_by: Option<Timestamp>) -> String {
    match delete_by {
        Some(at) => language.with("dossier-notice", [("day", day(at).into())]),
        None => language.say("dossier-empty"),
    }
}

fn level_name(language: Language, level: Level) -> String {
    language.say(&format!("level-{}", level.get()))
}

fn day(at: Timestamp) -> String {
    knackmesh_protocol::retention::day(at).to_string()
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
        language: Language,
        name: &dyn Fn(&SkillId, &str) -> String,
    ) -> Dossier {
        let Background { view, name: stated, content, claims, issuers, .. } = background;
        let proven =
            listed.found.skills.iter().filter(|row| claims.iter().all(|claim| claim.skill != row.skill));
        let proven = proven.filter(|row| !origin::is_of_any(&row.skill, claims.iter().map(|one| &one.skill)));
        let all = claims.iter().map(|claim| (&claim.skill, &claim.label, claim.level, claim.support));
        let all = all.chain(proven.map(|row| (&row.skill, &row.label, row.level, Support::Certificate)));
        let main = crate::api::hiring::CandidateClaim::main_occupation(&claims).map(|claim| &claim.skill);
        let occupation = all
            .clone()
            .find(|(skill, ..)| main.map_or(skill.is_occupation(), |main| main == *skill))
            .map(|(skill, label, ..)| name(skill, label));
        let own_title = content.as_ref().and_then(|content| content.own_words().titles().first().cloned());
        let certificate = |row: &ChecksRow| {
            let verdict = || {
                language.say(match row.recognised {
                    true if unchecked::is_title(&row.credential) => "dossier-seen",
                    true => "dossier-recognised",
                    false => "dossier-unrecognised",
                })
            };
            let issuer = issuers
                .get(&row.issuer)
                .map_or_else(|| language.say("dossier-unnamed-issuer"), |name| shown(name));
            [shown(&row.credential), issuer, row.caveat().unwrap_or_else(verdict)]
        };
        Dossier {
            name: stated
                .unwrap_or_else(|| language.with("dossier-candidate", [("code", person(&view).into())])),
            title: own_title.or(occupation).unwrap_or_default(),
            skills: all
                .map(|(skill, label, level, support)| {
                    let proof =
                        claims.iter().find(|claim| claim.skill == *skill).and_then(|one| one.proof.as_ref());
                    let remarked = |id: &str| language.with(id, [("skill", name(skill, label).into())]);
                    let name = match (support, proof.map(|proof| proof.state)) {
                        (Support::Certificate, Some(Verification::UnknownIssuer)) => {
                            remarked("dossier-unknown-issuer")
                        }
                        (Support::SelfDeclared, Some(Verification::Invalid)) => remarked("dossier-invalid"),
                        _ => name(skill, label),
                    };
                    let support = if unchecked::is_claim(skill) { Support::SelfDeclared } else { support };
                    (name, level.filter(|_| has_levels(skill)), support)
                })
                .collect(),
            certificates: listed.found.checks.iter().map(certificate).collect(),
            listed: listed.clone(),
            content,
            cv,
        }
    }

    /// One for each of [`COLUMNS`].
    pub fn cells(&self, language: Language) -> Vec<String> {
        let [name, title, career, introduction, verified, on_request, declared, cv] =
            self.profile_cells(language);
        let certificates =
            self.certificates.iter().map(|[title, issuer, verdict]| format!("{title}, {issuer} ({verdict})"));
        let ListedRow { contact, sought, note, kept_until, .. } = self.listed.clone();
        let spoken = self
            .content
            .as_ref()
            .map(|own| particulars::languages(&own.terms().languages, own.particulars(), language));
        let [certificates, languages] =
            [certificates.collect::<Vec<_>>().join("\n"), spoken.unwrap_or_default().join(", ")];
        let area = self
            .town(language)
            .map(|town| language.with("dossier-near", [("town", town.into())]))
            .unwrap_or_default();
        let person = [name, title, contact.unwrap_or_default(), sought, note, career, introduction];
        person
            .into_iter()
            .chain([
                verified,
                on_request,
                declared,
                certificates,
                area,
                languages,
                self.particulars(language),
                cv,
                day(kept_until),
            ])
            .collect()
    }

    /// Name, title, career stage, introduction, the skills by their support, and the CV's name.
    pub fn profile_cells(&self, language: Language) -> [String; 8] {
        let introduction = self.content.as_ref().map(Content::introduction).cloned().unwrap_or_default();
        let named = |(name, level, _): &(String, Option<Level>, Support)| {
            level.map_or_else(|| name.clone(), |level| format!("{name} ({})", level_name(language, level)))
        };
        let [verified, on_request, declared] = SUPPORTS.map(|support| {
            self.skills.iter().filter(|one| one.2 == support).map(named).collect::<Vec<_>>().join("; ")
        });
        let career = introduction
            .career()
            .map(|stage| language.say(&format!("career-{}", stage.as_str())))
            .unwrap_or_default();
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

    /// Experience, education and wishes, one a line.
    pub fn particulars(&self, language: Language) -> String {
        let lines = |content: &Content| {
            particulars::lines(content.particulars(), content.area().and_then(|area| area.town()), language)
        };
        self.content.as_ref().map(lines).unwrap_or_default().join("\n")
    }

    fn town(&self, language: Language) -> Option<String> {
        Some(self.content.as_ref()?.area()?.town()?.name(language.is_german()).to_owned())
    }

    fn languages(&self, language: Language) -> Vec<String> {
        let spoken = self.content.iter().flat_map(|content| &content.terms().languages);
        spoken.map(|spoken| language_name(spoken, language.is_german())).collect()
    }

    /// In the schema of jsonresume.org. What that has no field for is under `meta.knack`.
    pub fn resume(&self, language: Language) -> Value {
        let [name, label, career, summary, ..] = self.profile_cells(language);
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
        if let Some(town) = self.town(language) {
            basics["location"] = json!({ "region": town });
        }
        let skill = |(name, level, support): &(String, Option<Level>, Support)| {
            let column = SUPPORT_COLUMN + SUPPORTS.iter().position(|one| one == support).unwrap_or_default();
            json!({ "name": name, "level": level.map(|level| level_name(language, level)).unwrap_or_default(), "keywords": [language.say(COLUMNS[column].0)] })
        };
        let certificate = |[name, issuer, verdict]: &[String; 3]| json!({ "name": name, "issuer": issuer, "verification": verdict });
        let ListedRow { sought, note, kept_until, .. } = &self.listed;
        json!({
            "$schema": "https://raw.githubusercontent.com/jsonresume/resume-schema/v1.0.0/schema.json",
            "basics": basics,
            "skills": self.skills.iter().map(skill).collect::<Vec<_>>(),
            "certificates": self.certificates.iter().map(certificate).collect::<Vec<_>>(),
            "languages": self.languages(language).iter().map(|name| json!({ "language": name })).collect::<Vec<_>>(),
            "meta": { "knack": {
                "deleteBy": day(*kept_until), "job": sought, "notes": note, "contact": contact, "careerStage": career,
                "particulars": self.content.as_ref().map(Content::particulars),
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
pub(super) fn html(people: &[Dossier], language: Language, delete_by: Option<Timestamp>) -> String {
    let (title, columns) = (language.say("dossier-title"), columns(language));
    let text_of = |cv: &Attachment| match document::read(&cv.bytes) {
        Ok(read) if read.unread_pages.is_empty() => read.text,
        read => format!(
            "{}\n{}",
            language.say("dossier-cv-unread"),
            read.map(|read| read.text).unwrap_or_default()
        ),
    };
    let main = html! {
        h1 { (title) }
        p.notice { (notice(language, delete_by)) }
        @for person in people {
            article {
                h2 { (person.name) }
                dl {
                    @for ((name, _), text) in columns.iter().zip(person.cells(language)).skip(1) {
                        @if !text.is_empty() { div { dt { (name) } dd { (text) } } }
                    }
                }
                @if let Some(cv) = &person.cv {
                    @let url = format!("data:application/octet-stream;base64,{}", STANDARD.encode(&cv.bytes));
                    h3 { (language.say("dossier-column-cv")) }
                    p { a download=(cv.name) href=(url) { (language.say("dossier-save-cv")) } }
                    div.cv { (text_of(cv).trim()) }
                }
            }
        }
    };
    let head = html! {
        meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'";
        style { (PreEscaped(STYLE)) }
    };
    markup::document(language, &title, head, html! { body { main { (main) } } })
}
