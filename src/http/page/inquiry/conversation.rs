//! One conversation: the parts that both sides see, and what they can do in it.

use knackmesh_protocol::{inquiry::Purpose, letter::lines, time::Day};
use maud::{Markup, html};

use super::{
    super::{access::Access, jobs::facts, labels::Labels, tools::projects::invitations},
    acting::Action,
    answering, asking, dates, desk,
    form::Form,
    frame, inbox, interview,
    names::Names,
    parts::tag,
    retention,
    site::{Answer, Outcome, Screen, Site},
    templates,
    words::Translate,
};
use crate::{
    api::{
        Error, InquiryReport, InquiryState, LetterRow, MatterRow,
        hiring::RecordCopy,
        inquiry::{
            GetConversation, GetCv, Track,
            delivery::{Delivery, Tracking},
        },
    },
    client::workspace::Topic,
    links::linked,
    system::is_browser,
};

/// More of a request's message would push the buttons below a phone's screen.
const UNFOLDED_BYTES: usize = 400;

/// What the screen of a conversation is made from.
pub(super) struct Conversation<'c> {
    pub report: &'c InquiryReport,
    pub tracking: &'c Tracking,
    pub names: &'c Names,
    pub form: &'c Form,
    /// What the other party is called.
    pub other: String,
    /// The projects to which an employer can invite.
    pub projects: &'c [(String, String)],
    /// In a workspace, who wrote each letter.
    pub authors: &'c [Option<String>],
    /// The message that names the writer of an own letter without an author.
    own_side: &'static str,
    /// False for a reviewer.
    pub may_write: bool,
}

/// What the home has of a conversation.
pub(super) struct Records {
    pub report: InquiryReport,
    tracking: Tracking,
    names: Names,
    projects: Vec<(String, String)>,
    authors: Vec<Option<String>>,
}

impl Records {
    /// `None` for a received request in a workspace. Unless read `quietly`, the conversation is no longer news.
    pub(super) async fn read(site: &Site, number: u64, quietly: bool) -> Result<Option<Records>, Error> {
        let report = site.client().inquiry().show(number, quietly).await?;
        if site.seat().is_some() && !report.row.sent {
            return Ok(None);
        }
        let letters = (0..report.letters.len()).map(|index| Topic::Letter { inquiry: number, index });
        let authors = site.authors(letters.collect()).await?;
        let tracking = site.client().call(Track(vec![number])).await?.of(number).clone();
        let projects = if report.row.sent { invitations::projects(site).await? } else { Vec::new() };
        Ok(Some(Records { report, tracking, names: Names::read(site).await?, projects, authors }))
    }

    pub(super) fn conversation<'c>(&'c self, site: &Site, form: &'c Form) -> Conversation<'c> {
        let Records { report, tracking, names, projects, authors } = self;
        let other = inbox::who(form.language, &report.row, names, tracking.details.name.as_deref());
        let (own_side, may_write) = (inbox::own_side(site), site.allows(Access::Recruiter));
        Conversation { report, tracking, names, form, other, projects, authors, own_side, may_write }
    }
}

/// A conversation with the message of the template that the address names.
pub(super) async fn open(site: &Site, number: u64, mut form: Form) -> Outcome {
    for field in ["text", "reason", "where", "do"] {
        form.sent.remove(field);
    }
    if !is_browser()
        && site.allows(Access::Recruiter)
        && let Some(template) = templates::named(site, form.language, form.sent.get("template")).await?
        && let Some(Records { report, tracking, .. }) = Records::read(site, number, true).await?
    {
        form.sent.set("text", template.filled(tracking.details.name.as_deref(), &report.row.role));
    }
    show(site, number, &form).await
}

/// Shows a conversation, and marks it as read.
pub(super) async fn show(site: &Site, number: u64, form: &Form) -> Outcome {
    site.client().hub().start_fetching().await;
    // What a reviewer reads stays new for those who answer it.
    let Some(records) = Records::read(site, number, !site.allows(Access::Recruiter)).await? else {
        return Ok(Answer::Nothing);
    };
    let (language, report, conversation) = (form.language, &records.report, records.conversation(site, form));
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
            @let (opening, rest) = if row.sent { (message, "") } else { opening_of(message) };
            @if !message.is_empty() { hr; (written(opening)) }
            @if !rest.is_empty() { details { summary { (language.say("request-advert")) } (written(rest)) } }
            @if let Some(project) = &self.report.project { (invitations::card(language, project, row.sent, self.may_write)) }
        }
    }

    /// What the employer asks for and undertakes.
    pub(super) fn terms(&self, labels: Labels<'_>) -> Markup {
        let (language, report) = (self.form.language, self.report);
        let skills: Vec<String> = report.row.skills.iter().map(|skill| labels.named(skill)).collect();
        let kept = match self.tracking.details.retention {
            Some(retention) => ("retention-date", language.calendar_day(retention.day())),
            None => ("ask-keep", language.with("days", [("days", report.retention_days.into())])),
        };
        let facts = [
            ("asks-purpose", facts::purpose(report.row.purpose_kind, &report.row.purpose, language)),
            ("asks-skills", skills.join(", ")),
            kept,
            ("ask-contact", report.contact_address.clone()),
            ("asks-ranking", language.say("asks-ranking-used")),
        ];
        let facts = facts.into_iter().filter(|(_, value)| !value.is_empty());
        html! { dl.facts.stacked { @for (name, value) in facts { div { dt { (language.say(name)) } dd { (value) } } } } }
    }

    /// The deletion date of a reply that is sent now.
    pub(super) fn deletion_day(&self) -> Day {
        retention::day_from_now(self.report.retention_days)
    }

    /// The sentence that names it.
    pub(super) fn promise(&self) -> String {
        retention::with_day(self.form.language, "reply-until", self.deletion_day())
    }

    /// The hidden fields of a form that acts on the conversation.
    pub(super) fn hidden(&self, action: Action) -> Markup {
        html! { input type="hidden" name="number" value=(self.report.row.number); (self.shown(action)) }
    }

    pub(super) fn is_open(&self) -> bool {
        self.may_write && self.takes_messages()
    }

    pub(super) fn takes_messages(&self) -> bool {
        self.report.row.state == InquiryState::Accepted
            && self.tracking.erased.is_none()
            && !self.tracking.details.erasure_requested
            && self.tracking.details.retention.is_none_or(|one| crate::clock::now() < one.until)
    }

    /// What both wrote, the interview, and the box for the next message with its `tools`. All appear without a reload.
    pub(super) fn messages(&self, tools: &Markup) -> Markup {
        let proposed = self.tracking.details.interview.as_ref();
        let (language, letters) = (self.form.language, &self.report.letters);
        let acceptance = letters.iter().rposition(|letter| letter.kind == "accepted");
        html! {
            // What waits for a candidate's answer comes first.
            @if !self.report.row.sent { (interview::card(self)) (retention::card(self)) }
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
            @if self.report.row.sent { (interview::card(self)) }
            @if self.form.has_faults() && !self.is_open() && self.report.row.state != InquiryState::Waiting { (unsent(self.form, &["text", "reason", "where"])) }
            // A draft must survive an incoming message, so the box is live only while it is absent.
            div #write data-live=[(!self.is_open()).then_some("news")] {
                @if self.is_open() {
                    form.flow method="post" action="/inbox" data-draft[!self.report.row.sent] {
                        (self.hidden(Action::WriteLast))
                        (self.form.field("text", "letter-text").lines(3).required())
                        (invitations::field(self.form, self.projects))
                        div.actions {
                            @if templates::turns_down(self.form) {
                                button.main-action name="do" value="write-last" { (language.say("letter-send-last")) }
                                a href={ "/inbox/" (self.report.row.number) } { (language.say("letter-other")) }
                            } @else {
                                button.main-action[!proposed.is_some_and(|one| one.can_be_accepted)] name="do" value="write" { (language.say("letter-send")) }
                            }
                            (tools)
                        }
                    }
                    (interview::proposing(self))
                }
            }
            @if self.report.row.sent { (retention::card(self)) }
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
                h3 { @if letter.own { (self.authors[index].clone().unwrap_or_else(|| language.say(self.own_side))) } @else { (self.other) } }
                span.small.soft { (dates::moment(language, letter.at)) }
            }
            @if letter.kind != "wrote" { p.soft { (language.say(&format!("letter-{kind}"))) } }
            @if let Some(sentence) = sentence { p { b { (sentence) } } }
            @if let Some(MatterRow::Interview { step, start, offset_minutes, minutes, place }) = matter {
                (interview::step(language, *step, &interview::when(language, *start, *minutes, *offset_minutes), place))
            }
            (written(&letter.message))
            (super::screening::answers(language, &letter.answers))
            @if let Some(MatterRow::Project { project }) = matter { (invitations::card(language, project, letter.own, self.may_write)) }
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
                (Delivery::Delivered { .. }, false) | (Delivery::Unconfirmed, _) => {}
                (Delivery::Queued | Delivery::AtHub { .. }, true) => { p.hint data-queued { (language.say("letter-cv-arriving")) } }
                // The answer's own state is shown below it.
                (Delivery::AtHub { .. }, false) if matches!(self.tracking.letter(0), Some(Delivery::AtHub { .. })) => {}
                (Delivery::Queued | Delivery::AtHub { .. }, false) => { (inbox::delivery(language, Some(&cv.delivery))) }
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
                    (self.hidden(Action::End))
                    p.actions {
                        button.slim name="do" value="end" { (language.say("letter-end")) }
                        span.hint { (self.consequence()) }
                    }
                }
            } }
        }
    }
}

/// What was typed into these fields of a refused form, for a screen that no longer has them.
pub(crate) fn unsent(form: &Form, fields: &[&str]) -> Markup {
    let typed =
        Vec::from_iter(fields.iter().map(|field| form.sent.get(field)).filter(|text| !text.is_empty()));
    html! {
        @if !typed.is_empty() {
            section.panel #unsent {
                h2 { (form.language.say("letter-unsent")) }
                @for text in typed { div.written { @for line in text.lines() { p { (line) } } } }
            }
        }
    }
}

/// The beginning of a long message, up to the end of a line or a word, and its rest.
fn opening_of(message: &str) -> (&str, &str) {
    let last = |is_end: fn(char) -> bool| {
        let ends = message.char_indices().take_while(|(at, _)| *at <= UNFOLDED_BYTES);
        ends.filter(|(_, letter)| is_end(*letter)).map(|(at, _)| at).last()
    };
    let line = last(|letter| letter == '\n').filter(|at| *at > UNFOLDED_BYTES / 4);
    match line.or_else(|| last(char::is_whitespace)).filter(|_| message.len() > 2 * UNFOLDED_BYTES) {
        Some(at) => (message[..at].trim_end(), message[at..].trim_start()),
        None => (message, ""),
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
