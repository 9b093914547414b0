//! One conversation: the parts that both sides see, and what they can do in it.

use knackmesh_protocol::{inquiry::Purpose, letter::lines, limits::LETTER_TEXT_BYTES_MAX};
use maud::{Markup, html};

use super::{
    super::{access::Access, jobs::facts, labels::Labels, tools::projects::invitations},
    answering, asking, dates, desk,
    form::Form,
    frame, inbox, interview,
    names::Names,
    parts::tag,
    retention,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    templates,
    words::{Language, Translate},
};
use crate::{
    api::{
        Error, Exit, InquiryReport, InquiryState, LetterRow, MatterRow,
        hiring::RecordCopy,
        inquiry::{
            BlockSearcher, GetConversation, GetCv, GetStandings, Track,
            delivery::{Delivery, Tracking},
        },
    },
    client::workspace::Topic,
    links::linked,
    system::is_browser,
};

/// A longer request would push the buttons and the messages far below a phone's screen.
const UNFOLDED_BYTES: usize = 800;

/// What the screen of a conversation is made from.
pub(super) struct Conversation<'c> {
    pub report: &'c InquiryReport,
    pub tracking: &'c Tracking,
    pub names: &'c Names,
    pub form: &'c Form,
    /// What the other party is called.
    pub other: String,
    /// The projects to which an employer can invite.
    pub projects: Vec<(String, String)>,
    /// In a workspace, who wrote each letter.
    pub authors: Vec<Option<String>>,
    /// False for a reviewer.
    pub may_write: bool,
}

/// A conversation with the message of the template that the address names.
pub(super) async fn open(site: &Site, number: u64, mut form: Form) -> Outcome {
    form.sent.remove("text");
    if !is_browser()
        && let Some(template) = templates::named(site, form.language, form.sent.get("template")).await?
    {
        let inquiries = site.client().inquiry();
        let (role, standing) = (
            inquiries.show(number, true).await?.row.role,
            site.client().call(GetStandings { numbers: vec![number] }).await?.pop(),
        );
        form.sent.set("text", template.filled(standing.and_then(|one| one.name).as_deref(), &role));
    }
    show(site, number, &form).await
}

/// Shows a conversation, and marks it as read.
pub(super) async fn show(site: &Site, number: u64, form: &Form) -> Outcome {
    let (inquiries, language) = (site.client().inquiry(), form.language);
    site.client().hub().start_fetching().await;
    // What a reviewer reads stays new for those who answer it.
    let may_write = site.allows(Access::Recruiter);
    let report = inquiries.show(number, !may_write).await?;
    if site.seat().is_some() && !report.row.sent {
        return Ok(Answer::Nothing);
    }
    let authors = site
        .authors((0..report.letters.len()).map(|index| Topic::Letter { inquiry: number, index }).collect())
        .await?;
    let (tracked, names) = (site.client().call(Track(vec![number])).await?, Names::read(site).await?);
    let tracking = tracked.of(number);
    let other = inbox::who(language, &report.row, &names, tracking.details.name.as_deref());
    let projects = if report.row.sent { invitations::projects(site).await? } else { Vec::new() };
    let conversation =
        Conversation { report: &report, tracking, names: &names, form, other, projects, authors, may_write };
    if report.row.sent && !is_browser() {
        let listed = site.client().call(GetConversation { number }).await?;
        let pane = html! { (form.summary()) (asking::answered(site, &conversation, Some(&listed)).await?) };
        let body = desk::render(site, language, &form.sent, Some((number, pane))).await?;
        return Screen::with_form(
            format!("{} · {}", conversation.other, report.row.role),
            "/inbox",
            form,
            body,
        );
    }
    let body = html! { p { a href="/inbox" { (language.say("inbox-back")) } } (form.summary()) (answering::asked(site, &conversation)) };
    Screen::with_form(report.row.role.clone(), "/inbox", form, body)
}

impl Conversation<'_> {
    /// Employer, job, place, hours and pay, then the request's message.
    pub(super) fn job(&self) -> Markup {
        let (language, row) = (self.form.language, &self.report.row);
        let job = self.tracking.details.stated_job.clone().unwrap_or_default();
        let ([place, hours, pay], message) = (facts::request(&job, language), self.report.message.as_str());
        let employer = if row.sent { job.employer } else { self.other.clone() };
        let facts = [
            ("request-employer", employer),
            ("request-place", place),
            ("request-hours", hours),
            ("request-pay", pay),
        ];
        html! {
            dl.facts {
                // An application for a remote job has no place.
                @for (name, value) in facts.iter().filter(|(name, value)| *name != "request-place" || !value.is_empty()) {
                    div {
                        dt { (language.say(name)) }
                        @if value.is_empty() { dd.soft { (language.say("request-not-stated")) } } @else { dd { (value) } }
                    }
                }
            }
            @if !row.sent && message.len() > UNFOLDED_BYTES {
                details { summary { (language.say("request-advert")) } (written(message)) }
            } @else if !message.is_empty() { hr; (written(message)) }
            @if let Some(project) = &self.report.project { (invitations::card(language, project, row.sent)) }
        }
    }

    /// What the employer asks for and undertakes.
    pub(super) fn terms(&self, labels: Labels<'_>) -> Markup {
        let (language, report) = (self.form.language, self.report);
        let skills: Vec<String> = report.row.skills.iter().map(|skill| labels.named(skill)).collect();
        let facts = [
            ("asks-purpose", facts::purpose(report.row.purpose_kind, &report.row.purpose, language)),
            ("asks-skills", skills.join(", ")),
            ("ask-keep", language.with("days", [("days", report.retention_days.into())])),
            ("ask-contact", report.contact_address.clone()),
            ("asks-ranking", language.say("asks-ranking-used")),
        ];
        let facts = facts.into_iter().filter(|(_, value)| !value.is_empty());
        html! { dl.facts.stacked { @for (name, value) in facts { div { dt { (language.say(name)) } dd { (value) } } } } }
    }

    fn is_open(&self) -> bool {
        self.may_write
            && self.report.row.state == InquiryState::Accepted
            && self.tracking.erased.is_none()
            && !self.tracking.details.erasure_requested
            && self.tracking.details.retention.is_none_or(|one| crate::clock::now() < one.until)
    }

    /// What both wrote, the interview, and the box for the next message with its `tools`. All appear without a reload.
    pub(super) fn messages(&self, tools: &Markup) -> Markup {
        let (number, proposed) = (self.report.row.number, self.tracking.details.interview.as_ref());
        let (language, letters) = (self.form.language, &self.report.letters);
        let acceptance = letters.iter().rposition(|letter| letter.kind == "accepted");
        html! {
            div.flow #letters data-live="news" data-closed[self.may_write && !self.is_open()] role="log" {
                @if !letters.is_empty() {
                    h2 { (language.say("letters")) }
                    ul.messages {
                        @for (index, letter) in letters.iter().enumerate() {
                            li.own[letter.own] { (self.letter(index, letter, acceptance == Some(index))) }
                        }
                    }
                }
            }
            @if !self.report.row.sent { (retention::card(self, self.is_open())) }
            (interview::card(language, number, proposed, self.is_open()))
            // A draft must survive an incoming message, so the box is live only while it is absent.
            div #write data-live=[(!self.is_open()).then_some("news")] {
                @if self.is_open() || self.form.is_faulty("text") {
                    form.flow method="post" action="/inbox" data-draft[!self.report.row.sent] {
                        input type="hidden" name="number" value=(self.report.row.number);
                        input type="hidden" name="written" value=(letters.iter().filter(|letter| letter.own).count());
                        (self.form.field("text", "letter-text").lines(3).required())
                        (invitations::field(self.form, &self.projects))
                        div.actions {
                            @let is_last = self.form.sent.get("template") == language.say("template-decline");
                            @if is_last { button.main-action name="do" value="write-last" { (language.say("letter-send-last")) } }
                            button.main-action[!is_last && !proposed.is_some_and(|one| one.can_be_accepted)] name="do" value="write" { (language.say("letter-send")) }
                            (tools)
                        }
                    }
                    (interview::proposing(self.form, number, proposed))
                }
            }
            @if self.report.row.sent { (retention::card(self, self.is_open())) }
        }
    }

    fn letter(&self, index: usize, letter: &LetterRow, has_cv: bool) -> Markup {
        // A member sends no read receipts, but "they get it when they are next online" is outdated once she has written.
        let is_followed = self.report.row.sent && self.report.letters[index..].iter().any(|later| !later.own);
        let delivery = self
            .tracking
            .letter(index)
            .filter(|state| !(is_followed && matches!(state, Delivery::AtHub { .. })));
        let language = self.form.language;
        let (cv, matter) = (self.cv().filter(|_| has_cv), letter.matter.as_ref());
        let sentence = matter.and_then(|matter| retention::sentence(language, matter));
        let is_application =
            letter.kind == "accepted" && self.report.row.purpose_kind == Some(Purpose::Application);
        let kind = if is_application { "applied" } else { &letter.kind };
        html! {
            div.row-head {
                h3 { @if letter.own { (self.authors[index].clone().unwrap_or_else(|| language.say("letter-you"))) } @else { (self.other) } }
                span.small.soft { (dates::moment(language, letter.at)) }
            }
            @if letter.kind != "wrote" { p.soft { (language.say(&format!("letter-{kind}"))) } }
            @if let Some(sentence) = sentence { p { b { (sentence) } } }
            @if let Some(MatterRow::Interview { step, start, offset_minutes, minutes, place }) = matter {
                (interview::step(language, *step, &interview::when(language, *start, *minutes, *offset_minutes), place))
            }
            (written(&letter.message))
            @if let Some(MatterRow::Project { project }) = matter { (invitations::card(language, project, letter.own)) }
            @if letter.name.is_some() || letter.contact.is_some() || cv.is_some() {
                dl.facts {
                    @if let Some(name) = &letter.name { div { dt { (language.say("letter-name")) } dd { (name) } } }
                    @if let Some(contact) = &letter.contact { div { dt { (language.say("reply-contact")) } dd { (contact) } } }
                    @if let Some(cv) = cv { div { dt { (language.say("reply-cv")) } dd { (cv) } } }
                }
            }
            (inbox::delivery_in(language, self.tracking, delivery))
        }
    }

    fn cv(&self) -> Option<Markup> {
        let (language, row, cv) = (self.form.language, &self.report.row, self.tracking.details.cv.as_ref()?);
        Some(html! {
            p { (cv.name) @if !cv.delivery.is_lost() { " " span.soft.nowrap { "(" (cv.size.div_ceil(1024)) " KB)" } } }
            @match (&cv.delivery, row.sent) {
                (Delivery::Delivered { .. }, true) => {
                    a.button.slim href={ "/inbox/" (row.number) "/cv" } { (language.say("letter-cv-download")) }
                }
                (Delivery::Delivered { .. }, false) => {}
                (Delivery::Queued | Delivery::AtHub { .. }, true) => { p.hint data-queued { (language.say("letter-cv-arriving")) } }
                // The answer's own state is shown below it.
                (Delivery::AtHub { .. }, false) if matches!(self.tracking.letter(0), Some(Delivery::AtHub { .. })) => {}
                (Delivery::Queued | Delivery::AtHub { .. }, false) => { (inbox::delivery(language, Some(&cv.delivery))) }
                (failed, _) if failed.is_unconfirmed() => {}
                (Delivery::Failed { reason }, is_employer) => {
                    p { (tag("bad", &language.say("letter-cv-failed"))) }
                    @match (cv.delivery.is_lost(), is_employer) {
                        (true, true) => { p { (language.say("letter-cv-lost-employer")) } }
                        (true, false) => { p { (language.say("letter-cv-lost")) } }
                        (false, true) => {}
                        (false, false) => { p { (language.say("letter-cv-failed-why")) } }
                    }
                    (frame::technical(language, Some(reason)))
                }
            }
        })
    }

    /// The button that ends an open conversation, or withdraws an unanswered request.
    pub(super) fn ending(&self) -> Markup {
        let (language, row) = (self.form.language, &self.report.row);
        let is_waiting =
            self.may_write && row.sent && matches!(row.state, InquiryState::Underway | InquiryState::Waiting);
        html! {
            div #ending data-live="news" { @if self.is_open() || is_waiting {
                form method="post" action="/inbox" {
                    input type="hidden" name="number" value=(row.number);
                    p.actions {
                        button.slim name="do" value="end" { (language.say("letter-end")) }
                        span.hint { (language.say("letter-end-why")) }
                    }
                }
            } }
        }
    }
}

/// A text of several lines that somebody else wrote.
fn written(text: &str) -> Markup {
    html! { @if !text.is_empty() { div.written { @for line in lines(text) { p { (linked(&line)) } } } } }
}

/// Marks a field that is longer than `most` bytes.
pub(crate) fn limit(form: &mut Form, field: &str, most: usize) {
    if form.sent.get(field).len() > most {
        form.fault(field, form.language.with("reply-too-long", [("most", most.into())]));
    }
}

/// The CV, as a download that no browser displays or runs.
pub(super) async fn cv(site: &Site, number: u64) -> Outcome {
    let mut cv = site.client().call(GetCv { number }).await?;
    if !is_browser() {
        // The record outlasts an erasure, and a CV is usually named after its person. So the number identifies the file.
        let named = |name: &str| format!("CV {number} - {name}");
        let ending = cv.name.rsplit('.').next().unwrap_or_default();
        site.client()
            .call(RecordCopy { who: number.to_string(), file: named(&format!("*.{ending}")) })
            .await?;
        cv.name = named(&cv.name);
    }
    Ok(Answer::File("application/octet-stream", cv.name, cv.bytes))
}

/// Answers a request, or goes on with a conversation.
pub(super) async fn act(site: &Site, language: Language, sent: Sent) -> Outcome {
    let incomplete = || Error::new(Exit::Usage, "the form is incomplete", "go back, and choose what to do");
    let number: u64 = sent.get("number").parse().map_err(|_| incomplete())?;
    let (inquiries, action) = (site.client().inquiry(), sent.get("do").to_owned());
    if site.seat().is_some() && !inquiries.show(number, true).await?.row.sent {
        return Ok(Answer::Nothing);
    }
    let (mut form, mut to) = (Form::of(language, sent), format!("/inbox/{number}"));
    let (field, result) = match action.as_str() {
        "accept" => return answering::send_reply(site, number, form).await,
        "decline" => {
            let reason = Some(form.sent.get("reason")).filter(|reason| !reason.is_empty());
            (reason.map_or("", |_| "reason"), inquiries.decline(number, reason).await.map(drop))
        }
        "block" => {
            // Their requests are deleted.
            to = "/inbox".to_owned();
            ("", site.client().call(BlockSearcher { who: number.to_string(), blocked: true }).await.map(drop))
        }
        "write" | "write-last" => {
            form.required("text");
            limit(&mut form, "text", LETTER_TEXT_BYTES_MAX);
            hold_back(site, number, &mut form).await?;
            if form.has_faults() {
                return show(site, number, &form).await;
            }
            to.push_str("#letters");
            let (text, project) = (form.sent.get("text"), invitations::chosen(&form));
            let sent = match (action == "write", project) {
                (true, _) => inquiries.write_inviting(number, text, project).await,
                (false, None) => inquiries.end_with(number, Some(text)).await,
                (false, Some(_)) => match inquiries.write_inviting(number, text, project).await {
                    Ok(_) => inquiries.end(number).await,
                    failed => failed,
                },
            };
            ("text", sent.map(drop))
        }
        "propose" | "accept-time" | "cancel-time" => {
            if !interview::fits(&mut form) {
                return show(site, number, &form).await;
            }
            to.push_str("#interview");
            (if action == "propose" { "day" } else { "" }, interview::act(site, number, &action, &form).await)
        }
        "extend" | "agree" => {
            to.push_str("#retention");
            let agrees = action == "agree";
            (if agrees { "" } else { "until" }, retention::act(site, number, agrees, &form).await)
        }
        "end" => ("", inquiries.end(number).await.map(drop)),
        _ => return Err(incomplete()),
    };
    let Err(error) = result else {
        return Ok(Answer::Go(to));
    };
    form.error(field, &error);
    show(site, number, &form).await
}

/// Marks a message whose form was shown before a colleague wrote. The form then shows hers, and sends the next time.
async fn hold_back(site: &Site, inquiry: u64, form: &mut Form) -> Result<(), Error> {
    let Some(written) = form.sent.parsed::<usize>("written")?.filter(|_| site.seat().is_some()) else {
        return Ok(());
    };
    let letters = site.client().inquiry().show(inquiry, true).await?.letters;
    if let Some((index, _)) = letters.iter().enumerate().filter(|(_, letter)| letter.own).nth(written) {
        let who = site.author(form.language, Topic::Letter { inquiry, index }).await?;
        form.fault("text", form.language.with("colleague-wrote", [("who", who.into())]));
    }
    Ok(())
}
