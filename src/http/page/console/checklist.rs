//! The steps from a new hub to one that is in use. Each ticks itself, or the operator skips it.

use knackmesh_protocol::hub::{
    directory::Kind,
    moderation::{Relation, Status},
};
use maud::{Markup, html};

use super::{Answer, Form, Outcome, Page, Translate, partners};
use crate::{
    api::{CheckRow, Error, State, hub::GetAppearance},
    client::{console::Desk, hub::systemd},
    hub_settings::HubSettings,
    page::{
        parts::{copyable, tag},
        preferences::{Preferences, SetUpStep as Step},
    },
};

/// What the overview has found out already.
pub(super) struct Facts<'a> {
    pub desk: &'a Desk,
    pub checks: &'a [CheckRow],
    pub has_members: bool,
    pub has_had_jobs: bool,
    /// False while the trial waits for a test e-mail.
    pub is_mail_tested: bool,
    pub is_trial: bool,
}

/// Each step with its name, and its screen. One without a screen needs the server's command line.
const STEPS: [(Step, &str, Option<&str>); 10] = [
    (Step::Mail, "mail", None),
    (Step::Replica, "replica", None),
    (Step::Look, "look", Some("/console/site")),
    (Step::Imprint, "imprint", Some("/console/site#imprint")),
    (Step::List, "list", Some("/console/members#upload")),
    (Step::Members, "members", Some("/console/invitations")),
    (Step::Jobs, "jobs", Some("/console/jobs")),
    (Step::Employer, "employer", Some("/console/invitations")),
    (Step::Partners, "partners", Some(partners::PLACE)),
    (Step::Operator, "operator", Some("/team")),
];

/// `None` once every step is done or skipped. `test_mail` is shown with the first step.
pub(super) async fn section(
    page: &Page,
    facts: &Facts<'_>,
    test_mail: &Markup,
) -> Result<Option<Markup>, Error> {
    let (settings, skipped) = (page.console().settings()?, Preferences::read(page.site.home()).skipped_steps);
    let mut steps = Vec::new();
    for (step, name, screen) in STEPS {
        if let Some(is_done) = is_done(page, &settings, facts, step).await? {
            steps.push((step, name, screen, is_done));
        }
    }
    if steps.iter().all(|(step, .., is_done)| *is_done || skipped.contains(step)) {
        return Ok(None);
    }
    let counts = [("done", steps.iter().filter(|step| step.3).count().into()), ("all", steps.len().into())];
    Ok(Some(html! {
        section.box #checklist {
            h2 { (page.say("console-steps")) " " small.soft { (page.language.with("console-steps-done", counts)) } }
            ul.lines {
                @for (step, name, screen, is_done) in steps {
                    @let (message, screen) = match facts.awaits_trial(&settings, step) && !is_done {
                        true => (format!("console-step-{name}-trial"), Some("/console#trial")),
                        false => (format!("console-step-{name}"), screen),
                    };
                    @let title = page.say(&message);
                    li id={ "step-" (name) } {
                        @if is_done {
                            p.grow { (tag("good", &title)) span.quiet { (page.say("console-steps-is-done")) } }
                        } @else if skipped.contains(&step) {
                            p.grow.soft { (title) " " (page.say("console-steps-is-skipped")) }
                        } @else {
                            div.grow {
                                b { @if let Some(screen) = screen { a href=(screen) { (title) } } @else { (title) } }
                                small { (page.say(&format!("{message}-why"))) }
                                @if screen.is_none() { (on_the_server(page, &settings, facts, step, name)?) }
                            }
                            form method="post" action="/console/skip" {
                                button.slim name="step" value=(name) { (page.say("console-steps-skip")) span.quiet { ": " (title) } }
                            }
                        }
                        @if step == Step::Mail { (test_mail) }
                    }
                }
            }
        }
    }))
}

/// `None` for a step that needs a workspace, in the web UI of the hub's own home.
async fn is_done(
    page: &Page,
    settings: &HubSettings,
    facts: &Facts<'_>,
    step: Step,
) -> Result<Option<bool>, Error> {
    let state = |name: &str| facts.state(name);
    Ok(Some(match (step, page.site.seat()) {
        (Step::Mail, _) if !facts.is_mail_tested => false,
        // A command that sends e-mail is judged only by its failures.
        (Step::Mail, _) => settings.mail.as_ref().is_some_and(|mail| match state("mail") {
            Some(State::Good | State::Weak) => true,
            Some(State::Wrong) => false,
            _ => mail.smtp.is_none(),
        }),
        (Step::Replica, _) => {
            state("hub-backup") == Some(State::Good) && state("hub-replica") != Some(State::Wrong)
        }
        (Step::Look, _) => {
            let look = page.hub.call(GetAppearance {}).await?;
            !look.logo.is_empty() || !look.colour.is_empty()
        }
        (Step::Imprint, _) => {
            let look = page.hub.call(GetAppearance {}).await?;
            !look.imprint.is_empty() && !look.rules.is_empty()
        }
        (Step::List, Some(_)) => !page.site.client().roll().await?.summary().await?.totals.is_empty(),
        (Step::Members, _) => facts.has_members,
        (Step::Jobs, _) => facts.has_had_jobs,
        (Step::Employer, _) => {
            let mut all = facts.desk.organisations.iter();
            all.any(|one| one.status == Status::Confirmed && one.kind != Kind::Association)
        }
        (Step::Partners, _) => facts.desk.partners.iter().any(|one| one.relation == Relation::Direct),
        (Step::Operator, Some(seat)) => seat.team.owners().count() > 1,
        (Step::List | Step::Operator, None) => return Ok(None),
    }))
}

impl Facts<'_> {
    fn check(&self, name: &str) -> Option<&CheckRow> {
        self.checks.iter().find(|row| row.check == name)
    }

    fn state(&self, name: &str) -> Option<State> {
        self.check(name).map(|row| row.state)
    }

    /// Whether the way to this step leads through the trial's section.
    fn awaits_trial(&self, settings: &HubSettings, step: Step) -> bool {
        match step {
            Step::Mail => {
                !self.is_mail_tested && settings.mail.is_some() && self.state("mail") != Some(State::Wrong)
            }
            Step::List => self.is_trial,
            _ => false,
        }
    }
}

/// Why the present setting does not count, and the commands that change it.
fn on_the_server(
    page: &Page,
    settings: &HubSettings,
    facts: &Facts<'_>,
    step: Step,
    name: &str,
) -> Result<Markup, Error> {
    let sender = if settings.contact.contains('@') { settings.contact.as_str() } else { "ADDRESS" };
    let (is_set, checks, ways) = match step {
        Step::Mail => (
            settings.mail.is_some(),
            &["mail"][..],
            vec![("smtp", "", vec!["--smtp", "smtps://USER@HOST", "--mail-from", sender])],
        ),
        _ => (
            settings.backup.is_some(),
            &["hub-backup", "hub-replica"][..],
            vec![
                ("folder", "", vec!["--backup-to", "/mnt/backup"]),
                (
                    "bucket",
                    "AWS_ACCESS_KEY_ID=KEY AWS_SECRET_ACCESS_KEY=SECRET AWS_ENDPOINT_URL=https://HOST ",
                    vec!["--backup-to", "s3://BUCKET/hub"],
                ),
            ],
        ),
    };
    let is_fault = |row: &&CheckRow| is_set && matches!(row.state, State::Weak | State::Wrong);
    let fault = checks.iter().filter_map(|check| facts.check(check)).find(is_fault);
    let service = systemd::is_service().then_some("--service");
    Ok(html! {
        @if let Some(fault) = fault { p.note.care { (page.say("console-steps-fault")) " " span lang="en" { (fault.found) } } }
        details {
            summary { (page.say("console-steps-command")) span.quiet { ": " (page.say(&format!("console-step-{name}"))) } }
            div.flow {
                @for (way, variables, options) in ways {
                    @let command = page.hub.hub().set_up_command(&Vec::from_iter(options.into_iter().chain(service)))?;
                    p { (page.say(&format!("console-command-{way}"))) }
                    (copyable(page.language, &format!("command-{way}"), &format!("{variables}{command}"), "console-command-copy"))
                }
                p.soft { (page.say(if service.is_some() { "console-command-restarts" } else { "console-command-restart" })) }
            }
        }
    })
}

pub(super) async fn skip(page: Page, form: Form) -> Outcome {
    let Some((step, ..)) = STEPS.into_iter().find(|(_, name, _)| *name == form.sent.get("step")) else {
        return Ok(Answer::Nothing);
    };
    Preferences::change(page.site.home(), |preferences| {
        preferences.skipped_steps.insert(step);
    })?;
    Ok(Answer::Go("/console#checklist".to_owned()))
}
