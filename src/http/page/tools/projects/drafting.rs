//! The form for a new project: its positions, what each requires and earns, and whose certificates count.

use std::cmp::Reverse;

use knackmesh_protocol::{
    extraction::certificates,
    growth::Need,
    key::Did,
    limits::{NOTICE_TEXT_BYTES_MAX, TEAM_GAINS_MAX, TEAM_ISSUERS_MAX, TEAM_NEEDS_MAX, TEAM_SEATS_MAX},
    skill::Level,
    vocabulary::licence,
};
use maud::{Markup, html};

use super::PLACE;
use crate::{
    api::Proposal,
    client::{
        readers::{contract as proposal, contract::SeatDraft, job_file::usual_level},
        team::issuers::KnownIssuer,
    },
    clock::now,
    page::{
        form::Form,
        inquiry::names::check_code,
        labels::{self, Labels, Wanted},
        navigation::shared_place,
        parts::{self, Names},
        site::{Answer, Outcome, Screen, Site},
        words::{Language, Translate},
    },
};

/// The duration that the end date is preset to.
const USUAL_MS: u64 = 90 * 24 * 60 * 60 * 1000;
/// Schools that are offered without being trusted.
const UNTRUSTED_MAX: usize = 20;
/// Courses that are named under a school.
const COURSES_MAX: usize = 5;

/// The names of a position's fields.
struct Fields {
    name: String,
    certificates: String,
    skills: String,
    level: String,
    gains: String,
    gain_level: String,
}

impl Fields {
    fn of(at: usize) -> Fields {
        let [name, certificates, skills, level, gains, gain_level] =
            ["name", "certificates", "skills", "level", "gains", "gain-level"]
                .map(|field| format!("{field}-{at}"));
        Fields { name, certificates, skills, level, gains, gain_level }
    }

    fn is_blank(&self, form: &Form) -> bool {
        [&self.name, &self.certificates, &self.skills, &self.gains]
            .iter()
            .all(|field| form.sent.get(field).is_empty())
    }
}

fn positions(form: &Form) -> usize {
    form.sent.get("positions").parse::<usize>().unwrap_or(0).min(TEAM_SEATS_MAX)
}

fn add_position(form: &mut Form) {
    let at = positions(form);
    if at < TEAM_SEATS_MAX {
        let Fields { level, gain_level, .. } = Fields::of(at);
        for field in [level, gain_level] {
            form.sent.set(&field, usual_level().get().to_string());
        }
        form.sent.set("positions", (at + 1).to_string());
    }
}

pub(crate) async fn begin(site: &Site, language: Language) -> Outcome {
    let mut form = Form::new(language);
    form.sent.set("ends", crate::clock::zone().day_at(now().plus_ms(USUAL_MS)).to_string());
    add_position(&mut form);
    draw(site, &form).await
}

async fn draw(site: &Site, form: &Form) -> Outcome {
    let (language, names) = (form.language, Names::read(site).await?);
    let known = site.client().team().issuers().await?;
    let title = language.say("project-new");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("project-new-how")) } }
        (form.summary())
        form.flow.narrow method="post" action={ (PLACE) "/new" } {
            // Enter presses the first button of a form.
            button hidden { (language.say("project-create")) }
            input type="hidden" name="positions" value=(positions(form));
            div.panel {
                (form.field("title", "project-title").hint("project-title-hint").required())
                (form.field("ends", "project-end-date").kind("date").required())
            }
            @for at in 0..positions(form) { (position(form, at)) }
            @if positions(form) < TEAM_SEATS_MAX {
                p.actions {
                    button name="add" value="position" formnovalidate { (language.say("project-add-position")) }
                    @if positions(form) > 1 { span.hint { (language.say("project-blank-position")) } }
                }
            }
            (issuers(site, form, known, &names))
            p.actions {
                button.main-action { (language.say("project-create")) }
                span.hint { (language.say("project-create-why")) }
            }
        }
    };
    Screen::with_form(title, shared_place(site, PLACE), form, body)
}

fn position(form: &Form, at: usize) -> Markup {
    let (language, fields) = (form.language, Fields::of(at));
    let levels = || {
        let all = (1..=5_u8).filter_map(|number| Level::try_from(number).ok());
        all.map(move |level| (level.get().to_string(), parts::level(language, level)))
    };
    html! {
        fieldset {
            legend { (language.with("project-position-number", [("n", (at + 1).into())])) }
            div.panel {
                (form.field(&fields.name, "project-position"))
                (form.field(&fields.certificates, "project-certificates").hint("project-certificates-hint"))
                div.line.two {
                    (labels::picker(form, &fields.skills, "project-skills", Wanted::Skill).hint("project-skills-hint"))
                    (form.field(&fields.level, "project-level").options(levels()))
                }
                div.line.two {
                    (labels::picker(form, &fields.gains, "project-gains", Wanted::Skill).hint("project-gains-hint"))
                    (form.field(&fields.gain_level, "project-gain-level").options(levels()))
                }
            }
        }
    }
}

/// All trusted issuers, then the first of the schools that only post courses.
fn issuers(site: &Site, form: &Form, mut known: Vec<KnownIssuer>, names: &Names) -> Markup {
    let language = form.language;
    let name = |one: &KnownIssuer| names.stated(language, one.did.as_str(), one.stated.as_deref());
    let is_ticked = |one: &KnownIssuer| form.sent.all("issuer").any(|did| did == one.did.as_str());
    known.sort_by_cached_key(|one| (Reverse((one.is_trusted, is_ticked(one))), name(one).to_lowercase()));
    let trusted = known.iter().filter(|one| one.is_trusted).count();
    let omitted = known.len().saturating_sub(trusted + UNTRUSTED_MAX);
    known.truncate(trusted + UNTRUSTED_MAX);
    html! {
        fieldset.flow #issuer {
            legend { (language.say("project-issuers")) }
            p.hint { (language.say("project-issuers-hint")) }
            (form.at("issuer"))
            div.choices {
                @for one in &known {
                    label.choice {
                        input type="checkbox" name="issuer" value=(one.did) checked[is_ticked(one)];
                        span { b { (name(one)) } (about(language, one)) }
                    }
                }
            }
            p.hint {
                @if omitted > 0 { (language.with("project-issuers-more", [("n", omitted.into())])) " " }
                (language.say("project-issuers-missing")) " "
                @if site.seat().is_none() {
                    a href="/courses" { (language.say("tools-courses")) } " · "
                    a href="/settings#recognised" { (language.say("trust")) }
                }
            }
        }
    }
}

/// What tells two schools of one name apart.
fn about(language: Language, issuer: &KnownIssuer) -> String {
    let mut courses: Vec<&str> = issuer.courses.iter().take(COURSES_MAX).map(String::as_str).collect();
    courses.extend((issuer.courses.len() > COURSES_MAX).then_some("…"));
    let parts = [
        (!courses.is_empty())
            .then(|| language.with("project-issuer-courses", [("courses", courses.join("; ").into())])),
        check_code(issuer.did.as_str())
            .filter(|_| !issuer.is_trusted)
            .map(|code| format!("{}: {code}", language.say("trust-code"))),
    ];
    parts.into_iter().flatten().collect::<Vec<_>>().join(" · ")
}

/// Adds a position to the form, or signs the project.
pub(crate) async fn create(site: &Site, mut form: Form) -> Outcome {
    if !form.sent.get("add").is_empty() {
        add_position(&mut form);
        return draw(site, &form).await;
    }
    let (mut form, proposal) = site
        .work(move |site| {
            let proposal = read(site, &mut form);
            (form, proposal)
        })
        .await?;
    if let Some(proposal) = proposal {
        match site.client().team().propose(proposal).await {
            Ok(report) => return Ok(Answer::Go(format!("{PLACE}/{}", report.row.id))),
            Err(error) => form.error("", &error),
        }
    }
    draw(site, &form).await
}

/// `None` if the form has faults.
fn read(site: &Site, form: &mut Form) -> Option<Proposal> {
    let (language, title) = (form.language, short_text(form, "title"));
    let ends = proposal::end_of(form.sent.get("ends"), now()).filter(|ends| *ends > now());
    if ends.is_none() {
        form.fault("ends", language.say("project-fault-ends"));
    }
    let mut filled: Vec<Fields> =
        (0..positions(form)).map(Fields::of).filter(|fields| !fields.is_blank(form)).collect();
    if filled.is_empty() {
        filled.push(Fields::of(0));
    }
    let mut seats: Vec<SeatDraft> = Vec::new();
    for fields in &filled {
        let seat = read_position(site, form, fields);
        if !seat.name.is_empty() && seats.iter().any(|other| other.is_called(&seat.name)) {
            form.fault(&fields.name, language.say("project-fault-name"));
        }
        seats.push(seat);
    }
    let issuers: Vec<Did> = form.sent.all("issuer").filter_map(|did| did.parse().ok()).collect();
    if !(1..=TEAM_ISSUERS_MAX).contains(&issuers.len()) {
        form.fault("issuer", language.with("project-fault-issuers", [("most", TEAM_ISSUERS_MAX.into())]));
    }
    let ends = ends.filter(|_| !form.has_faults())?;
    let proposal = proposal::of(title, seats, issuers, ends, site.vocabulary());
    proposal.map_err(|refusal| form.error("", &refusal)).ok()
}

fn read_position(site: &Site, form: &mut Form, fields: &Fields) -> SeatDraft {
    let (labels, vocabulary) = (Labels::new(site, form.language), site.vocabulary());
    let (language, name) = (form.language, short_text(form, &fields.name));
    let titles = form.sent.get(&fields.certificates).to_owned();
    let mut needs: Vec<Need> = Vec::new();
    for title in titles.split(';').filter(|title| !title.trim().is_empty()) {
        match certificates::read(title, vocabulary)
            .map(|read| read.id)
            .or_else(|| licence::credential_id(title))
        {
            Some(id) => needs.extend(proposal::need_of(id, Level::MIN)),
            None => form.fault(&fields.certificates, language.say("project-fault-certificate")),
        }
    }
    needs.extend(skills(labels, form, &fields.skills, &fields.level));
    let is_unread = form.is_faulty(&fields.certificates) || form.is_faulty(&fields.skills);
    if needs.len() > TEAM_NEEDS_MAX || (needs.is_empty() && !is_unread) {
        let sentence = language.with("project-fault-needs", [("most", TEAM_NEEDS_MAX.into())]);
        form.fault(&fields.certificates, sentence);
    }
    let gains = skills(labels, form, &fields.gains, &fields.gain_level);
    if gains.len() > TEAM_GAINS_MAX || gains.iter().any(|gain| licence::is_exact(gain.skill())) {
        form.fault(&fields.gains, language.with("project-fault-gains", [("most", TEAM_GAINS_MAX.into())]));
    }
    SeatDraft { name, needs, gains, level: Some(level(form, &fields.gain_level)) }
}

/// The skills in one field, at the level in another.
fn skills(labels: Labels<'_>, form: &mut Form, field: &str, level_field: &str) -> Vec<Need> {
    let level = level(form, level_field);
    let picked = labels.read_all(form, field, Wanted::Skill);
    picked.into_iter().filter_map(|one| proposal::need_of(one.id, level)).collect()
}

fn level(form: &Form, field: &str) -> Level {
    let level = form.sent.get(field).parse::<u8>().ok().and_then(|number| Level::try_from(number).ok());
    level.unwrap_or_else(usual_level)
}

fn short_text(form: &mut Form, field: &str) -> String {
    let text = form.required(field);
    if text.len() > NOTICE_TEXT_BYTES_MAX {
        form.fault(field, form.language.with("reply-too-long", [("most", NOTICE_TEXT_BYTES_MAX.into())]));
    }
    text
}
