//! My profile: the profile's form, and the owner's certificates with their checks in words.

use knackmesh_protocol::credential::Check;
use maud::{Markup, html};

use super::{
    card, changes, editor,
    form::Form,
    labels::{Labels, Wanted},
    levels, paper,
    parts::{self, Names},
    recognising,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    word_list,
    words::{Language, Translate},
};
use crate::{
    api::{
        CredentialRow, Error, ProfileOrder, SkillRow,
        inquiry::{ForgetReply, GetKeptReply},
        publication::{GetPublication, GetWordList},
        wallet::{DeclarePapers, ForgetCredentials, ListCredentials},
    },
    page::{issuer::collecting, question::Question, revision, shown::Shown},
};

/// Certificates on one screen.
const AT_ONCE: usize = 20;
/// Those that a phone names above the form.
const LEADING: usize = 3;

pub(super) async fn show(site: &Site, language: Language, asked: &Sent) -> Outcome {
    let mut form = editor::filled(site, language, None).await?;
    revision::stamp(&mut form, &editor::MERGED);
    draw(site, &form, asked).await
}

pub(super) async fn save(site: &Site, mut form: Form) -> Outcome {
    let saved = editor::filled(site, form.language, None).await?.sent;
    for field in revision::conflicts(&mut form, &saved, &editor::MERGED) {
        form.fault(
            field,
            form.language.with("profile-changed-elsewhere", [("text", saved.get(field).into())]),
        );
    }
    editor::save(site, &mut form, false).await;
    match form.has_faults() {
        true => draw(site, &form, &Sent::default()).await,
        false => Ok(Answer::Go("/profile?saved=yes".to_owned())),
    }
}

async fn draw(site: &Site, form: &Form, asked: &Sent) -> Outcome {
    let (language, status) = (form.language, site.status().await?);
    let state = site.client().call(GetPublication).await?;
    let unpublished = changes::read(site, &status, &state).await?;
    let unpublished = changes::list(site, language, &state, &unpublished).await?;
    // Before the first publication the preview says it, and this screen verifies only one page of certificates.
    let levels = match state.published {
        Some(_) => levels::choices(site, language, "").await?,
        None => Markup::default(),
    };
    let certificates =
        certificates(site, language, asked.get("from").parse().unwrap_or(0), status.credentials).await?;
    let words = word_list::fold(form, &site.client().call(GetWordList {}).await?, "word-list-saved");
    let (title, fields) = (language.say("nav-profile"), editor::fields(site, form, false, None, &words));
    let body = html! {
        div.head { h1 { (title) } p { (language.say("profile-what")) } }
        @if !asked.get("saved").is_empty() { p role="status" { (parts::tag("good", &language.say("profile-saved"))) } }
        (unpublished)
        (levels)
        p.actions {
            a.button href="/others-see" { (language.say("profile-preview")) }
            a.button href="/profile/upload" { (language.say("upload-title")) }
            a href=(super::checklist::PLACE) { (language.say("checklist-screen")) }
            a href="#certificates" { (language.with("profile-certificates-count", [("n", status.credentials.into())])) }
        }
        (confirmed(site, language, status.credentials).await?)
        form.flow.narrow #terms method="post" action="/profile" data-draft {
            (form.summary())
            (fields.wishes)
            details #details open[fields.is_rest_faulty] data-wide { summary { (language.say("profile-details")) } div.flow { (fields.rest) } }
            p.actions.stays-in-view { button.main-action { (language.say("profile-save")) } }
        }
        (certificates)
        (kept(site, language).await?)
    };
    Screen::with_form(title, "/profile", form, body)
}

/// The first certificates that hold, in a line each.
async fn confirmed(site: &Site, language: Language, total: usize) -> Result<Markup, Error> {
    if total == 0 || !crate::system::is_browser() {
        return Ok(Markup::default());
    }
    let (rows, names) = (
        site.client().call(ListCredentials { names: Vec::new(), skip: 0, most: Some(LEADING) }).await?,
        Names::read_with_badges(site).await?,
    );
    let rows: Vec<_> = rows.iter().filter(|row| !verdict(language, row).1).collect();
    Ok(html! {
        @if !rows.is_empty() {
            ul.panel.ruled-list.narrow { @for row in rows { li { (parts::tag("good", &row.checks.credential)) p.hint { (issued_by(language, row, &names)) } } } }
        }
    })
}

/// What the form of her next reply begins with.
async fn kept_details(site: &Site, language: Language) -> Result<(String, Shown), Error> {
    let kept = site.client().call(GetKeptReply { only_names: Some(true) }).await?;
    let mut all = vec![kept.name, kept.contact, kept.cv.map(|cv| cv.name).unwrap_or_default()];
    all.retain(|one| !one.is_empty());
    let details = all.join(" · ");
    let now = format!("{}: {details}", language.say("profile-kept"));
    Ok((details, Shown::new().fact("details", &all, now)))
}

async fn kept(site: &Site, language: Language) -> Result<Markup, Error> {
    let (details, shown) = kept_details(site, language).await?;
    Ok(html! {
        @if !details.is_empty() {
            form.flow #kept method="post" action="/profile/kept" {
                h2 { (language.say("profile-kept")) }
                p { (details) }
                (shown)
                button.slim { (language.say("profile-kept-delete")) }
            }
        }
    })
}

pub(super) async fn forget_reply(site: &Site, language: Language, sent: &Sent) -> Outcome {
    let (details, shown) = kept_details(site, language).await?;
    shown.check(sent, language)?;
    let result = language.with("profile-kept-result", [("details", details.into())]);
    let question = Question::new(language.say("profile-kept"), result, language.say("profile-kept-delete"));
    if let Some(asked) = question.back("/profile#kept").ask(language, sent, "/profile") {
        return asked;
    }
    site.client().call(ForgetReply {}).await?;
    Ok(Answer::Go("/profile".to_owned()))
}

async fn certificates(site: &Site, language: Language, skip: usize, total: usize) -> Result<Markup, Error> {
    let rows = site.client().call(ListCredentials { names: Vec::new(), skip, most: Some(AT_ONCE) }).await?;
    let (names, papers) = (
        Names::read_with_badges(site).await?,
        site.client().call(DeclarePapers { certificates: Vec::new() }).await?,
    );
    let mut judged: Vec<_> = rows.iter().map(|row| (row, verdict(language, row))).collect();
    // Those that need their owner go first.
    judged.sort_by_key(|(_, (_, is_due))| !*is_due);
    let (waiting, end) = (collecting::waiting(site, language).await?, skip.saturating_add(rows.len()));
    Ok(html! {
        section #certificates {
            h2 { (language.say("profile-certificates")) }
            (waiting)
            @if total == 0 && papers.is_empty() { p.narrow { (language.say("profile-certificates-none")) } }
            p.actions {
                a href="/collect" { (language.say("collect-title")) }
                (crate::page::association::licence_link(site, language).await?)
                a href="/portfolio" { (language.say("portfolio-share")) }
                a href="/profile/paper" { (language.say("paper-new")) }
                @if !crate::system::is_browser() { a href="/evidence" { (language.say("profile-evidence")) } }
            }
            (paper::list(language, &papers))
            @if !rows.is_empty() {
                ul.list { @for (row, (verdict, _)) in &judged { (certificate(site, language, row, &names, verdict)) } }
                @if rows.iter().any(|row| row.checks.unrevoked != Check::NotApplicable) { (collecting::refresh_offer(language)) }
            }
            @if skip > 0 || end < total {
                p.actions {
                    @if skip > 0 { a.button href={ "/profile?from=" (skip.min(total).saturating_sub(AT_ONCE)) "#certificates" } { (language.say("profile-previous")) } }
                    @if !rows.is_empty() { span { (language.with("profile-range", [("from", (skip + 1).into()), ("to", end.into()), ("all", total.into())])) } }
                    @if end < total { a.button href={ "/profile?from=" (end) "#certificates" } { (language.say("profile-next")) } }
                }
            }
        }
    })
}

/// A certificate's verdict, and whether it needs its owner. A valid signature does not say who the issuer is.
pub(super) fn verdict(language: Language, row: &CredentialRow) -> (Markup, bool) {
    match parts::verdict(language, &row.checks, row.valid_until) {
        (_, false) if !matches!(row.checks.trusted_issuer, Check::Pass) => {
            (parts::tag("good", &language.say("verdict-not-all")), false)
        }
        verdict => verdict,
    }
}

/// "Issued by NAME", with the day if it is known.
pub(super) fn issued_by(language: Language, row: &CredentialRow, names: &Names) -> String {
    let name = row.checks.confirmed_name().unwrap_or_else(|| names.of(language, &row.checks.issuer));
    let who = ("who", name.into());
    match row.valid_from {
        Some(from) => {
            language.with("profile-issued-on", [who, ("day", language.calendar_day(from.day()).into())])
        }
        None => language.with("profile-issued-by", [who]),
    }
}

fn certificate(
    site: &Site,
    language: Language,
    row: &CredentialRow,
    names: &Names,
    verdict: &Markup,
) -> Markup {
    let title = &row.checks.credential;
    html! {
        li.panel {
            div.row-head { h3 { (title) } (verdict) }
            p { (issued_by(language, row, names)) }
            (skills(site, language, &row.skills))
            details {
                summary { (language.say("profile-checks")) span.quiet { ": " (title) } }
                (parts::checks(language, &row.checks, true, row.valid_until))
                (recognising::offer(language, &row.checks, names, None, "/profile#certificates"))
                details {
                    summary { (language.say("specialists")) }
                    p.raw {
                        (row.checks.format) "\nid      " (row.checks.id) "\nissuer  " (row.checks.issuer)
                        @for skill in &row.skills { "\nskill   " (skill.skill.as_str()) }
                        @for reason in &row.checks.reasons { "\n" (reason.check) ": " (reason.reason) }
                    }
                }
            }
            details {
                summary { (language.say("profile-remove")) span.quiet { ": " (title) } }
                form.flow method="post" action="/badges/remove" {
                    p { (language.say("profile-remove-why")) }
                    button.slim.grave name="id" value=(row.checks.id) { (language.say("profile-remove-now")) }
                }
            }
        }
    }
}

/// A certificate's skills with their levels.
pub(crate) fn skills(site: &Site, language: Language, rows: &[SkillRow]) -> Markup {
    html! {
        @if !rows.is_empty() {
            ul.skills {
                @for row in rows {
                    li {
                        (card::name(site, language, &row.skill, row.label.clone()))
                        @if let Some(level) = row.shown_level() { " " small { "(" (parts::level(language, level)) ")" } }
                        @if row.evidence { " " small { "(" (language.say("profile-evidence")) ")" } }
                    }
                }
            }
        }
    }
}

/// Adds or drops single skills, for other screens.
pub(super) async fn claim(site: &Site, language: Language, sent: &Sent) -> Outcome {
    let mut claim = Vec::new();
    for skill in sent.all("skill").filter(|skill| !skill.is_empty()) {
        let level =
            editor::level(sent.get(&format!("level:{skill}"))).or_else(|| editor::level(sent.get("level")));
        let name =
            Labels::new(site, language).resolve(skill, Wanted::Either).map(|picked| picked.id.to_string());
        claim.push((name.unwrap_or_else(|_| skill.to_owned()), level.into()));
    }
    let drop: Vec<String> = sent.all("drop").map(str::to_owned).collect();
    if !drop.is_empty() {
        let result = language.with("paper-remove-result", [("title", sent.get("title").into())]);
        let question =
            Question::new(language.say("profile-remove"), result, language.say("profile-remove-now"));
        if let Some(asked) = question.back("/profile#certificates").ask(language, sent, "/profile") {
            return asked;
        }
    }
    let Err(error) =
        site.client().wallet().profile(ProfileOrder { claim, drop, ..ProfileOrder::default() }).await
    else {
        return Ok(Answer::Go("/profile#word".to_owned()));
    };
    let mut form = editor::filled(site, language, None).await?;
    form.sent.set("add", sent.get("skill"));
    form.error("add", &error);
    draw(site, &form, &Sent::default()).await
}

pub(super) async fn remove(site: &Site, sent: &Sent) -> Outcome {
    site.client().call(ForgetCredentials { names: vec![sent.get("id").to_owned()] }).await?;
    site.profile().changes = None;
    Ok(Answer::Go("/profile#certificates".to_owned()))
}
