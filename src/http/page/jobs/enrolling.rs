//! Enrolling in a posted course, and how an enrolment stands.

use knackmesh_protocol::{key::PublicKey, role::Offer, text::shown};
use maud::{Markup, html};

use super::{
    courses,
    form::Form,
    list::PLACE,
    parts::{Names, tag},
    profile::notifying,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{
        Code, Error,
        inquiry::GetKeptReply,
        jobs::{
            ListEnrolments,
            enrolments::{Enrolment, EnrolmentState},
        },
    },
    client::jobs::{Board, NoticeRow, Step},
    page::{question::Question, shown::Shown},
};

/// The owner as a student: what the form begins with, and the enrolments so far.
pub(super) struct Student {
    name: String,
    email: String,
    /// `None` if nothing is published that a certificate could be added to.
    publishes: Option<bool>,
    enrolments: Vec<Enrolment>,
}

impl Student {
    pub async fn read(site: &Site) -> Result<Student, Error> {
        let (kept, enrolments) = (
            site.client().call(GetKeptReply { only_names: Some(true) }).await?,
            site.client().jobs().current_enrolments().await?,
        );
        let last = enrolments.iter().rfind(|one| !one.request.cancels).map(|one| one.request.clone());
        let at_hub = site
            .client()
            .hub()
            .list()
            .await?
            .used()
            .find(|hub| hub.mail_confirmed)
            .map(|hub| hub.mail.clone());
        let typed = Some(kept.contact).filter(|contact| contact.contains('@') && !contact.contains(' '));
        let (name, email) =
            last.map_or((kept.name, typed.or(at_hub).unwrap_or_default()), |last| (last.name, last.email));
        let is_discreet = site.client().privacy().is_discreet().await?;
        let publishes = site.status().await?.published_until.map(|_| true).filter(|_| !is_discreet);
        // A discreet profile's address would tell the school whose profile it is.
        Ok(Student { name, email: if is_discreet { String::new() } else { email }, publishes, enrolments })
    }

    fn enrolment(&self, course: PublicKey) -> Option<&Enrolment> {
        self.enrolments
            .iter()
            .find(|one| one.request.course == course && one.state != EnrolmentState::Cancelling)
    }

    /// For a course in a list: the state of the enrolment, or the link to the form.
    pub fn link(&self, language: Language, board: &Board, notice: &NoticeRow) -> Markup {
        let Some(course) = board.enrolment_key(notice) else { return Markup::default() };
        match self.enrolment(course) {
            Some(one) => state_link(language, one),
            None => html! {
                p { a.button.slim href=(address(course)) { (language.say("enrol")) span.quiet { ": " (shown(notice.content.title())) } } }
            },
        }
    }

    /// For a step of a learning path: the state of the enrolment, or the form. Nothing if the step is not one posted course.
    pub fn at_step(&self, language: Language, (board, names): (&Board, &Names), step: &Step) -> Markup {
        let is_it = |(notice, offer): &(&NoticeRow, &Offer)| {
            (offer.title(), offer.cost(), offer.days()) == (step.title.as_str(), &step.cost, step.days)
                && step.provider == Some(school(language, board, names, notice))
        };
        let courses: Vec<_> = board.offers().filter(is_it).map(|(notice, _)| notice).collect();
        let [notice] = courses[..] else { return Markup::default() };
        match board.enrolment_key(notice).and_then(|course| self.enrolment(course)) {
            Some(one) if has_ended(one) => {
                html! { (state_link(language, one)) (self.form(language, (board, names), notice, None)) }
            }
            Some(one) => state_link(language, one),
            None => self.form(language, (board, names), notice, None),
        }
    }

    /// With `sent`, it is the only form of its screen.
    fn form(
        &self,
        language: Language,
        (board, names): (&Board, &Names),
        notice: &NoticeRow,
        sent: Option<&Form>,
    ) -> Markup {
        let Some(course) = board.enrolment_key(notice) else { return Markup::default() };
        let (school, host) = (school(language, board, names, notice), board.details(notice).host);
        let with_school = |name: &str| language.with(name, [("school", school.as_str().into())]);
        let field = |name: &str, kind: &str, value: &str| {
            let (id, is_faulty) = (
                sent.map_or_else(|| format!("{name}-{course}"), |_| name.to_owned()),
                sent.is_some_and(|form| form.is_faulty(name)),
            );
            html! {
                div.field {
                    label for=(id) { (language.say(&format!("enrol-{name}"))) }
                    @if let Some(form) = sent { (form.at(name)) }
                    input id=(id) name=(name) type=(kind) autocomplete=(name) value=(value) required[name == "name"]
                        aria-invalid=[is_faulty.then_some("true")];
                }
            }
        };
        html! {
            form.flow method="post" action="/enrol" {
                (terms(language, board, course))
                div.line { (field("name", "text", &self.name)) (field("email", "email", &self.email)) }
                @if let Some(is_checked) = self.publishes {
                    label.pick { input type="checkbox" name="publish" value="yes" checked[is_checked]; span { (with_school("enrol-publish")) } }
                }
                p.hint {
                    (with_school("enrol-how"))
                    @if let Some(host) = host.as_deref() {
                        " " (language.with("hosted-notice", [("who", school.as_str().into()), ("host", host.into())]))
                    }
                }
                p {
                    button.main-action[sent.is_some()] name="key" value=(course) {
                        (language.say("enrol")) span.quiet { ": " (shown(notice.content.title())) }
                    }
                }
            }
        }
    }
}

/// What a student agrees to.
fn terms(language: Language, board: &Board, course: PublicKey) -> Shown {
    let found = board.offers().find(|(notice, _)| board.enrolment_key(notice) == Some(course));
    found.map_or_else(Shown::new, |(notice, offer)| {
        let terms = (offer.title(), offer.cost(), offer.days(), board.details(notice).host);
        Shown::new().fact("course", &terms, language.say("enrol-now-changed"))
    })
}

/// Whether ending an enrolment cancels it, or only hides its result.
fn progress(language: Language, one: &Enrolment) -> Shown {
    Shown::new().fact("open", &one.state.is_open(), language.say(&format!("enrol-{}", words(one.state).1)))
}

fn school(language: Language, board: &Board, names: &Names, notice: &NoticeRow) -> String {
    names.stated(language, notice.by.as_str(), board.details(notice).organisation.as_deref())
}

/// Whether it has ended without a certificate, so that the student may enrol again.
fn has_ended(one: &Enrolment) -> bool {
    matches!(one.state, EnrolmentState::Failed | EnrolmentState::Closed)
}

fn address(course: PublicKey) -> String {
    format!("/enrol?key={course}")
}

/// The kind of a state's tag, and the end of its messages' names.
const fn words(state: EnrolmentState) -> (&'static str, &'static str) {
    match state {
        EnrolmentState::Sent => ("care", "sent"),
        EnrolmentState::Enrolled => ("good", "enrolled"),
        EnrolmentState::Passed => ("good", "passed"),
        EnrolmentState::Certified => ("good", "certified"),
        EnrolmentState::Published => ("good", "published"),
        EnrolmentState::Failed => ("bad", "failed"),
        EnrolmentState::Cancelling | EnrolmentState::Closed => ("bad", "closed"),
    }
}

fn state_link(language: Language, one: &Enrolment) -> Markup {
    let (kind, name) = words(one.state);
    html! { p { (tag(kind, &language.say(&format!("enrol-{name}")))) " " a href=(address(one.request.course)) { (shown(&one.title)) } } }
}

/// For Home.
pub(crate) async fn overview(site: &Site, language: Language) -> Result<Markup, Error> {
    let mut all = site.client().jobs().current_enrolments().await?;
    all.retain(|one| one.state != EnrolmentState::Cancelling);
    Ok(html! {
        @if !all.is_empty() {
            section.panel #courses {
                h2 { (language.say("enrol-own")) }
                @for one in all.iter().rev() {
                    (state_link(language, one))
                    @if !one.state.is_open() { p.soft { (language.say(&format!("enrol-{}-why", words(one.state).1))) } }
                }
            }
        }
    })
}

pub(super) async fn show(site: &Site, form: Form) -> Outcome {
    let Ok(course) = form.sent.get("key").parse::<PublicKey>() else { return Ok(Answer::Nothing) };
    let (language, mut student, names) =
        (form.language, Student::read(site).await?, Names::read(site).await?);
    if let Some(one) = student.enrolment(course).filter(|_| !form.has_faults()) {
        return standing(language, &names, one);
    }
    if form.has_faults() {
        (student.name, student.email) = (form.sent.get("name").to_owned(), form.sent.get("email").to_owned());
        student.publishes = student.publishes.map(|_| !form.sent.get("publish").is_empty());
    }
    let board = site.client().jobs().board_of_key(course).await?;
    let Some((notice, offer)) =
        board.offers().find(|(notice, _)| board.enrolment_key(notice) == Some(course))
    else {
        let title = language.say("enrol-gone");
        let body = html! { div.head { h1 { (title) } } p { a.button href="/courses" { (language.say("grow-all-courses")) } } };
        return Screen::of(title, PLACE, body);
    };
    let title = shown(offer.title());
    let body = html! {
        div.head { h1 { (title) } p { (school(language, &board, &names, notice)) " · " (courses::price(language, offer.cost(), offer.days())) } }
        (form.summary())
        div.panel { (student.form(language, (&board, &names), notice, Some(&form))) }
    };
    Screen::with_form(title, PLACE, &form, body)
}

fn standing(language: Language, names: &Names, one: &Enrolment) -> Outcome {
    let (title, (kind, name)) = (shown(&one.title), words(one.state));
    let (next, text) = match one.state {
        EnrolmentState::Certified => ("/profile", "collect-to-profile"),
        _ => (PLACE, "job-all"),
    };
    let body = html! { div.flow #enrolment data-live="news" {
        div.head { h1 { (title) } p { (names.stated(language, one.school.as_str(), one.school_name.as_deref())) } }
        div.panel {
            p role="status" { (tag(kind, &language.say(&format!("enrol-{name}")))) }
            p { (language.say(&format!("enrol-{name}-why"))) }
        }
        form.actions method="post" action="/enrol/end" {
            (progress(language, one))
            a.button.main-action href=(next) { (language.say(text)) }
            button.as-link name="key" value=(one.request.course) {
                (language.say(if one.state.is_open() { "enrol-cancel" } else { "collect-dismiss" }))
            }
        }
    } };
    Screen::of(title, PLACE, body)
}

pub(super) async fn send(site: &Site, mut form: Form) -> Outcome {
    let Ok(course) = form.sent.get("key").parse::<PublicKey>() else { return Ok(Answer::Nothing) };
    let (name, email, publishes) =
        (form.required("name"), form.sent.get("email").to_owned(), !form.sent.get("publish").is_empty());
    let shown = terms(form.language, &site.client().jobs().board_of_key(course).await?, course);
    form.check(&shown);
    if !form.has_faults() {
        match site.client().jobs().enrol(course, name, email, publishes).await {
            Ok(()) => return notifying::after(site, "", &address(course)),
            Err(error) if error.code == Code::PICKUP_NAME => form.error("name", &error),
            Err(error) if error.code == Code::PICKUP_EMAIL => form.error("email", &error),
            Err(error) => form.error("", &error),
        }
    }
    show(site, form).await
}

pub(super) async fn end(site: &Site, form: Form) -> Outcome {
    let Ok(course) = form.sent.get("key").parse::<PublicKey>() else { return Ok(Answer::Nothing) };
    let (language, all) = (form.language, site.client().call(ListEnrolments {}).await?);
    let own = all.iter().find(|one| one.request.course == course && one.state != EnrolmentState::Cancelling);
    own.map(|one| progress(language, one)).unwrap_or_default().check(&form.sent, language)?;
    let open = own.filter(|one| one.state.is_open());
    if let Some(one) = open {
        let title = language.with("enrol-cancel-ask", [("title", shown(&one.title).into())]);
        let question =
            Question::new(title, language.say("enrol-cancel-result"), language.say("enrol-cancel"));
        if let Some(asked) = question.back(address(course)).ask(language, &form.sent, PLACE) {
            return asked;
        }
    }
    site.client().jobs().end_enrolment(course).await?;
    if open.is_none() {
        return Ok(Answer::Go("/home".to_owned()));
    }
    let title = form.language.say("enrol-cancelled");
    let body =
        html! { div.head { h1 { (title) } } p { a.button href=(PLACE) { (form.language.say("job-all")) } } };
    Screen::of(title, PLACE, body)
}
