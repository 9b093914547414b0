//! The employer's side: the request to people whom a search found, and their answer.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    credential::{Check, Credential},
    inquiry::{OrText, Purpose},
    limits::{HEADER_VALUE_BYTES_MAX, LETTER_TEXT_BYTES_MAX, ORGANISATION_BYTES_MAX, PURPOSE_BYTES_MAX},
    vocabulary::licence,
};
use maud::{Markup, html};

use super::{
    super::{
        hiring::marks::{self, Proof},
        labels::Labels,
        places,
        shown::Shown,
        tools::projects::invitations,
    },
    conversation::{self, Conversation},
    dates, desk,
    form::Form,
    frame, inbox,
    names::Names,
    parts::{self, tag},
    recognising,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    templates,
    words::{Language, Translate},
};
use crate::{
    api::{
        Error, Exit, InquiryRow, InquiryState, InviteOrder, PresentedReport,
        inquiry::GetIssuerNames,
        wallet::{ListCredentialTexts, ListCredentials},
    },
    client::{
        hiring::{CandidateState, Selection},
        inquiry::{self, JobDetails},
        partial::Partial,
    },
    clock::now,
};

const DAY_MS: u64 = 24 * 60 * 60 * 1000;
/// Days within which people answer, and for which their data is kept; the second of each is preselected.
const REPLY_DAYS: [u64; 4] = [3, 7, 14, 30];
const KEEP_DAYS: [u32; 5] = [14, 30, 60, 180, 365];
/// Own credentials among which one may say for whom the owner acts.
const OWN_MAX: usize = 100;

/// The request to the people who were selected. The organisation is asked for first, once.
pub(super) async fn show(site: &Site, language: Language, asked: &Sent) -> Outcome {
    let mut form = Form::new(language);
    asked.all("person").for_each(|view| form.sent.push("person", view));
    form.sent.set("search", asked.get("search"));
    if asked.get("person").is_empty() {
        let title = language.say("ask-nobody");
        let body =
            html! { div.head { h1 { (title) } p { a href=(back(asked)) { (language.say("ask-back")) } } } };
        return Ok(Answer::Refused(Screen { title, place: "/find", body }));
    }
    let Some(organisation) = site.client().inquiry().organisation().await? else {
        let mut here = form_urlencoded::Serializer::new(String::new());
        here.append_pair("search", asked.get("search"))
            .extend_pairs(asked.all("person").map(|view| ("person", view)));
        let here: String =
            form_urlencoded::byte_serialize(format!("/ask?{}", here.finish()).as_bytes()).collect();
        return Ok(Answer::Go(format!("/our-organisation?next={here}")));
    };
    form.sent.set("contact", organisation.contact);
    form.sent.set("purpose", language.say("ask-purpose-usual"));
    form.sent.set("reply", REPLY_DAYS[1].to_string());
    form.sent.set("keep", KEEP_DAYS[1].to_string());
    let search = asked.get("search").parse().unwrap_or(0);
    if let Some((project, position)) = crate::page::hiring::finding::position_of(site, search)
        && let Some(report) = site.client().team().get(&project).await.or_log("a project").flatten()
    {
        // The conversation has the member's name, so it is to last as long as the project.
        let keep =
            KEEP_DAYS[1..].iter().find(|days| report.row.ends <= now().plus_ms(u64::from(**days) * DAY_MS));
        form.sent.set("keep", keep.unwrap_or(&KEEP_DAYS[KEEP_DAYS.len() - 1]).to_string());
        form.sent.set("role", format!("{position} ({})", report.row.title));
        form.sent.set("project", project);
    }
    screen(site, &form).await
}

/// The results from which the people were selected.
fn back(sent: &Sent) -> String {
    sent.get("search").parse::<u64>().map_or_else(|_| "/find".to_owned(), |search| format!("/find/{search}"))
}

async fn screen(site: &Site, form: &Form) -> Outcome {
    let (language, acting) = (form.language, acting(site).await?);
    let people: Vec<&str> = form.sent.all("person").collect();
    let (projects, open) = (invitations::projects(site).await?, open_requests(site).await?);
    let title = language.with("ask-title", [("people", people.len().into())]);
    let reply = REPLY_DAYS.map(|days| (days.to_string(), dates::day(language, now().plus_ms(days * DAY_MS))));
    let keep = KEEP_DAYS.map(|days| (days.to_string(), language.with("days", [("days", days.into())])));
    let nobody = (String::new(), language.say("ask-acting-nobody"));
    let body = html! {
        div.head { h1 { (title) } p { (language.say("ask-how")) } }
        (form.summary())
        form.split method="post" action="/ask" {
            input type="hidden" name="search" value=(form.sent.get("search"));
            (contacted(form, &open))
            div.flow {
                section.shown aria-labelledby="read" {
                    h2 #read { (language.say("ask-read")) }
                    div.flow {
                        (form.field("role", "ask-role").required())
                        div.line {
                            (form.field("place", "request-place"))
                            (form.field("hours", "request-hours"))
                            (form.field("pay", "request-pay"))
                        }
                        (form.field("text", "ask-text").lines(4))
                        (invitations::field(form, &projects))
                        details open[form.has_faults()] {
                            summary { (language.say("ask-more")) }
                            div.flow {
                                (form.field("reply", "ask-reply").options(reply))
                                (form.field("purpose", "asks-purpose"))
                                (form.field("keep", "ask-keep").options(keep))
                                (form.field("contact", "ask-contact"))
                                @if !acting.is_empty() {
                                    (form.field("acting", "ask-acting").options([nobody].into_iter().chain(acting)))
                                }
                            }
                        }
                    }
                }
                p.actions {
                    button.main-action { (language.with("ask-send", [("people", people.len().into())])) }
                    a href=(back(&form.sent)) { (language.say("ask-back")) }
                }
            }
            div.flow {
                section.stays {
                    h2 { (language.say("ask-whom")) }
                    ul {
                        @for view in &people {
                            li { input type="hidden" name="person" value=(view); (parts::candidate(language, view, None)) }
                        }
                    }
                }
                p.note { (language.say("ask-silence")) }
            }
        }
    };
    Screen::with_form(title, "/find", form, body)
}

async fn open_requests(site: &Site) -> Result<Vec<InquiryRow>, Error> {
    let mut sent = site.client().inquiry().list(true).await?;
    sent.retain(|row| {
        matches!(row.state, InquiryState::Underway | InquiryState::Waiting | InquiryState::Accepted)
    });
    Ok(sent)
}

/// The open requests to the form's recipients.
fn contacted(form: &Form, open: &[InquiryRow]) -> Shown {
    let theirs = open.iter().filter(|row| form.sent.all("person").any(|view| view == row.with));
    theirs.fold(Shown::new().part(), |shown, row| {
        let who = parts::candidate(form.language, &row.with, None);
        let now =
            form.language.with("ask-contacted", [("who", who.into()), ("job", row.role.as_str().into())]);
        shown.fact(row.number, &row.with, now)
    })
}

/// Credentials by which the owner may act for somebody: their ids and names.
async fn acting(site: &Site) -> Result<Vec<(String, String)>, Error> {
    let rows =
        site.client().call(ListCredentials { names: Vec::new(), skip: 0, most: Some(OWN_MAX) }).await?;
    let verified = rows.into_iter().filter(|row| row.checks.verified);
    Ok(verified.map(|row| (row.checks.id, row.checks.credential)).collect())
}

/// The text of an own credential, to be sent along.
async fn credential(site: &Site, id: &str) -> Result<Option<String>, Error> {
    if id.is_empty() {
        return Ok(None);
    }
    let texts = site.client().call(ListCredentialTexts { skip: 0, most: None }).await?;
    let is_it =
        |text: &String| Credential::parse(text).is_ok_and(|credential| credential.id().to_string() == id);
    let wrong = |message| Error::new(Exit::Usage, message, "send the request without it");
    let text = texts.into_iter().find(is_it).ok_or_else(|| wrong("that certificate is not here any more"))?;
    match text.len() <= ORGANISATION_BYTES_MAX {
        true => Ok(Some(text)),
        false => Err(wrong("that certificate is too large to be sent along")),
    }
}

/// Sends the request.
pub(super) async fn send(site: &Site, language: Language, sent: Sent) -> Outcome {
    let mut form = Form::of(language, sent);
    let (role, purpose, contact) =
        (form.required("role"), form.required("purpose"), form.required("contact"));
    let lines = ["place", "hours", "pay", "contact"].map(|field| (field, HEADER_VALUE_BYTES_MAX));
    let texts =
        [("role", PURPOSE_BYTES_MAX), ("purpose", PURPOSE_BYTES_MAX), ("text", LETTER_TEXT_BYTES_MAX)];
    for (field, most) in lines.into_iter().chain(texts) {
        conversation::limit(&mut form, field, most);
    }
    let reply = form.sent.get("reply").parse().ok().filter(|days| REPLY_DAYS.contains(days));
    let people: Vec<String> = form.sent.all("person").map(str::to_owned).collect();
    let (Some(reply), Ok(retention_days), false) = (reply, form.sent.get("keep").parse(), people.is_empty())
    else {
        return Err(Error::new(Exit::Usage, "the form is incomplete", "go back, and choose from the lists"));
    };
    let organisation = credential(site, form.sent.get("acting")).await.unwrap_or_else(|error| {
        form.error("acting", &error);
        None
    });
    let open = open_requests(site).await?;
    form.check(&contacted(&form, &open));
    if site.seat().is_some() && !form.has_faults() {
        for row in open
            .iter()
            .filter(|row| row.role.to_lowercase() == role.to_lowercase() && people.contains(&row.with))
        {
            form.fault(
                "",
                language
                    .with("colleague-asked", [("who", parts::candidate(language, &row.with, None).into())]),
            );
        }
        crate::page::hiring::finding::repeat(site, form.sent.get("search").parse().unwrap_or(0)).await?;
    }
    if !form.has_faults() {
        let [place, hours, pay] = ["place", "hours", "pay"].map(|name| form.sent.get(name).to_owned());
        // While the field is unchanged, it is what it was filled with.
        let is_usual = purpose == language.say("ask-purpose-usual");
        let purpose = if is_usual { OrText::Value(Purpose::Position) } else { OrText::Text(purpose) };
        // The bound is a month, and the way to the node takes a moment.
        let reply_by_ms = reply * DAY_MS - 60_000;
        let order = InviteOrder {
            ranks: Vec::new(),
            people,
            purpose,
            role,
            text: form.sent.get("text").to_owned(),
            project: invitations::chosen(&form).map(str::to_owned),
            retention_days,
            contact,
            reply_by_ms,
            organisation,
        };
        match site
            .client()
            .inquiry()
            .send_job(order, JobDetails { place, hours, pay, ..JobDetails::default() })
            .await
        {
            Ok(_) => {
                return Ok(Answer::Go("/inbox".to_owned()));
            }
            Err(error) => form.error("", &error),
        }
    }
    screen(site, &form).await
}

/// A request that the owner sent: its stage, the candidate's answer, and the messages.
pub(super) async fn answered(
    site: &Site,
    conversation: &Conversation<'_>,
    listed: Option<&inquiry::Conversation>,
) -> Result<Markup, Error> {
    let Conversation { report, tracking, names, form, other, .. } = conversation;
    let (row, language, labels) = (&report.row, form.language, Labels::new(site, form.language));
    let (issuers, own) = (
        site.client().call(GetIssuerNames { number: row.number }).await?,
        site.client().inquiry().templates().await?,
    );
    let (stage, job) = (listed.and_then(|one| one.stage), listed.and_then(|one| one.saved_job));
    let is_waiting = matches!(row.state, InquiryState::Underway | InquiryState::Waiting);
    let holds = |shown: &PresentedReport| shown.checks.iter().any(|row| !row.has_failed());
    let is_retained = row.state == InquiryState::Accepted
        && report.presented.as_ref().map_or(tracking.erased.is_none(), holds);
    let (can_shortlist, autosaves) = (is_retained && conversation.may_write, site.seat().is_none());
    let candidate = match job {
        Some(job) => site
            .client()
            .hiring()
            .candidates(job, &Selection::people(vec![row.with.clone()]))
            .await?
            .candidates
            .pop(),
        None => None,
    };
    let note =
        listed.and_then(|one| one.note.clone()).or(candidate.as_ref().and_then(|one| one.note.clone()));
    let profile = candidate.as_ref().and_then(|one| one.profile.as_ref());
    let filtered = format!("/inbox/{}{}", row.number, desk::query(&form.sent, &[]));
    // Saving a note leads back to the message that is being written.
    let here = match form.sent.get("template") {
        "" => filtered.trim_end_matches(['?', '&']).to_owned(),
        name => format!(
            "{filtered}template={}",
            form_urlencoded::byte_serialize(name.as_bytes()).collect::<String>()
        ),
    };
    Ok(html! {
        header.flow #answer data-live="news" {
            div.identity {
                (marks::face(&row.with, tracking.details.name.as_deref()))
                div {
                    h2 { (other) }
                    p {
                        @match job.zip(candidate.as_ref()) {
                            Some((job, one)) => { a href={ "/hire/" (job) "?tab=" (one.state.stage().as_str()) "&open=" (row.with) } { (row.role) } }
                            None => { (row.role) }
                        }
                        @if let Some(km) = profile.and_then(|profile| profile.distance_km) { " · " (places::about(language, km, profile.and_then(|profile| profile.area?.town()))) }
                    }
                }
                @if let Some(stage) = stage { (marks::stage(language, stage, listed.and_then(|one| one.milestone))) }
            }
            @if let Some(profile) = profile.filter(|profile| !profile.required.is_empty() && !profile.is_blank()) {
                ul.chips aria-label=(language.say("hire-required")) {
                    @for fit in &profile.required { li { (Proof::of_fit(language, fit)) (fit.wording.clone().unwrap_or_else(|| labels.of(&fit.skill))) } }
                }
            }
            (checked_names(language, &tracking.details.checked_names, names, &issuers))
            @if tracking.details.awaits_applicant {
                p.note { (language.say("answer-awaits-applicant")) }
                (inbox::delivery_in(language, tracking, tracking.latest.as_ref()))
            } @else if is_waiting {
                (inbox::delivery_in(language, tracking, tracking.latest.as_ref()))
                div.note {
                    strong { (language.with("asked-until", [("until", dates::moment(language, row.reply_by).into())])) }
                    p { (language.say("ask-silence")) }
                }
            }
            @if row.state == InquiryState::Undeliverable { (frame::technical(language, report.undeliverable.as_deref())) }
            @if report.recalled.is_some() { p.note { (language.say("answer-recalled")) } }
            @else if tracking.erased.is_some() { p.note { (language.say("answer-expired")) } }
        }
        div #shortlisting data-live=[(!can_shortlist).then_some("news")] {
            @if can_shortlist {
                form.jot method="post" action="/shortlist" {
                    input type="hidden" name="back" value=(here);
                    (crate::page::hiring::shortlist::membership(language, stage))
                    input type="hidden" name="conversation" value=(row.number);
                    input type="hidden" name="note-before" value=(note.clone().unwrap_or_default());
                    div.field { label for="note" { (language.say("answer-notes")) } textarea #note name="note" rows="1" { (note.unwrap_or_default()) } }
                    @if stage == Some(CandidateState::Shortlisted) {
                        button name="inquiry" value=(row.number) data-saves[autosaves] { (language.say("hire-save-notes")) }
                    } @else {
                        @if let Some(job) = job {
                            input type="hidden" name="candidate" value=(row.with);
                            button name="noted" value=(job) data-saves[autosaves] { (language.say("hire-save-notes")) }
                        }
                        button name="inquiry" value=(row.number) { (language.say("answer-shortlist")) }
                    }
                }
            }
        }
        (conversation.messages(&templates::menu(language, &own, true, &filtered)))
        div.flow #proof data-live="news" {
            @if !form.sent.get("unreached").is_empty() { p.note.care role="status" { (language.say("recheck-unreached")) } }
            @if let Some(presented) = &report.presented { (shown(language, labels, Some(row.number).filter(|_| conversation.may_write), presented, names, &issuers)) }
            @else if is_retained && profile.is_none_or(|profile| !profile.claims.is_empty()) { p.note { (language.say("answer-bare")) } }
            @if let Some(presented) = report.presented.as_ref().filter(|_| tracking.details.retention.is_none()) {
                p.hint { (language.with("answer-until", [("day", super::retention::date(language, presented.kept_until).into())])) }
            }
        }
        details open[report.letters.is_empty() && tracking.erased.is_none()] {
            summary { (language.say("asked-text")) }
            div.panel { (conversation.job()) (conversation.terms(labels)) }
        }
        (conversation.ending())
        @if conversation.may_write {
            p { a href={ "/candidate-data.zip?who=" (row.number) } { (language.say("data-candidate")) } " " span.soft { (language.say("data-candidate-why")) } }
        }
    })
}

/// Whom each presented certificate was issued to.
fn checked_names(
    language: Language,
    checked: &[inquiry::CheckedName],
    names: &Names,
    issuers: &BTreeMap<String, String>,
) -> Markup {
    html! {
        @if checked.iter().any(|one| one.differs) { p.note.care { (language.say("answer-name-differs")) } }
        @for one in checked {
            p.small {
                @match &one.name {
                    Some(name) => b { (language.with("answer-name-checked", [("name", name.as_str().into())])) },
                    None => (tag("care", &language.say(if one.by_address { "answer-name-unchecked" } else { "answer-name-hidden" }))),
                }
                " · " (one.credential) " · " (names.stated(language, &one.issuer, issuers.get(&one.issuer).map(String::as_str)))
                @if !one.mentioned_licences.is_empty() {
                    " " (tag("care", &language.with("link-no-licence-why", [("licences", one.mentioned_licences.join("; ").into())])))
                }
            }
        }
    }
}

/// Asks the issuers of what was presented for its status today.
pub(super) async fn check_again(site: &Site, sent: &Sent) -> Outcome {
    let Ok(inquiry) = sent.get("inquiry").parse() else { return Ok(Answer::Nothing) };
    match site.client().inquiry().recheck(inquiry, &|_| {}).await?.as_slice() {
        [] => Ok(Answer::Go(format!("/inbox/{inquiry}"))),
        _ => Ok(Answer::Go(format!("/inbox/{inquiry}?unreached=yes#proof"))),
    }
}

/// What they proved, as it verifies now. Without `inquiry` it has no buttons.
fn shown(
    language: Language,
    labels: Labels<'_>,
    inquiry: Option<u64>,
    presented: &PresentedReport,
    names: &Names,
    issuers: &BTreeMap<String, String>,
) -> Markup {
    let is_replaced = |issuer: &str| names.party(issuer, None).is_replaced;
    let verdict = match (presented.verified, presented.recognised) {
        (true, _) if presented.checks.iter().any(|row| is_replaced(&row.issuer)) => {
            tag("care", &language.say("answer-key-replaced"))
        }
        (true, true) => tag("good", &language.say("verdict-recognised")),
        (true, false) => tag("good", &language.say("verdict-not-all")),
        (false, _) => match presented.unrevoked_as_of() {
            Some(at) => tag("care", &parts::as_of(language, at)),
            None => tag("bad", &language.say("verdict-unverified")),
        },
    };
    html! {
        section.panel aria-labelledby="proven" {
            div.row-head { h2 #proven { (language.say("answer-shown")) } (verdict) }
            ul.skills {
                @for skill in presented.skills.iter().filter(|row| !licence::is_named_credential(&row.skill)) {
                    li { (labels.named(&skill.label)) @if let Some(level) = skill.shown_level() { " " small { (parts::level(language, level)) } } }
                }
            }
            (parts::caveats(language, &presented.checks))
            @for checks in &presented.checks {
                h3 { (checks.credential) ", " (names.stated(language, &checks.issuer, issuers.get(&checks.issuer).map(String::as_str))) }
                @if is_replaced(&checks.issuer) { p.note.care { (language.say("answer-key-replaced-why")) } }
                details open[checks.has_failed()] {
                    summary { (language.say("answer-checks")) }
                    (parts::checks(language, checks, false, None))
                }
                @if let Some(inquiry) = inquiry {
                    (recognising::offer(language, checks, names, issuers.get(&checks.issuer).map(String::as_str), &format!("/inbox/{inquiry}")))
                }
            }
            @if presented.checks.is_empty() { p { (language.say("answer-invalid")) } }
            @let can_change = presented.checks.iter().any(|row| row.unrevoked != Check::NotApplicable || row.untampered == Check::NotChecked);
            @if let Some(inquiry) = inquiry.filter(|_| can_change) {
                form.actions method="post" action="/recheck" {
                    button name="inquiry" value=(inquiry) { (language.say("recheck")) }
                    span.soft { (language.say("recheck-why")) }
                }
            }
            details { summary { (language.say("specialists")) } p.raw { (presented.holder) } @for failure in &presented.failures { p lang="en" { (failure) } } }
        }
    }
}
