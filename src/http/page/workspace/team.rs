//! Team: the colleagues, their roles, inviting one and removing one.

use knackmesh_protocol::limits::WORKSPACE_INVITATIONS_PER_DAY;
use maud::{Markup, html};

use super::{activity, throttle::DAY};
use crate::{
    api::{
        Code, Error, Exit,
        workspace::{GetTeam, ListActivity},
    },
    client::{
        hiring::SavedJob,
        mail_sender::without_links,
        workspace::{self, Account, AccountState, Roles, Subject, invitation_link},
    },
    clock::now,
    mail::Mail,
    page::{
        dates,
        form::Form,
        parts::{copyable, tag},
        question::Question,
        seat::Seat,
        sent::Sent,
        shown::Shown,
        site::{Answer, Outcome, Screen},
    },
    words::{Language, Translate},
};

pub(super) const PLACE: &str = "/team";
const ROLES: [&str; 4] = ["recruiter", "issuer", "reviewer", "owner"];
/// Entries of the activity log beside the team.
const RECENT: usize = 5;

fn names(roles: &Roles) -> impl Iterator<Item = &'static str> {
    let held = [roles.recruiter, roles.issuer, roles.reviewer, roles.owner];
    ROLES.into_iter().zip(held).filter(|(_, is_held)| *is_held).map(|(name, _)| name)
}

pub(super) fn role_names(language: Language, roles: &Roles) -> String {
    let names = Vec::from_iter(names(roles).map(|name| language.say(&format!("colleague-{name}"))));
    if names.is_empty() { language.say("colleague-roleless") } else { names.join(", ") }
}

fn fill(sent: &mut Sent, roles: &Roles) {
    names(roles).for_each(|name| sent.push("role", name));
    roles.jobs.iter().for_each(|job| sent.push("job", job.to_string()));
}

/// A ticked job makes a reviewer, unless that role has just been unticked.
fn read_roles(sent: &Sent, before: &Roles) -> Roles {
    let [recruiter, issuer, reviewer, owner] = ROLES.map(|name| sent.all("role").any(|role| role == name));
    let is_taken = before.reviewer && !reviewer;
    let jobs: Vec<u64> = sent.all("job").flat_map(str::parse).filter(|_| !is_taken).collect();
    Roles { owner, recruiter, issuer, reviewer: reviewer || !jobs.is_empty(), jobs }
}

/// A job's title, with its number and town if another job has the same.
fn job_name(language: Language, jobs: &[SavedJob], job: &SavedJob) -> String {
    if jobs.iter().all(|other| other.number == job.number || other.title != job.title) {
        return job.title.clone();
    }
    let number = language.with("activity-job", [("n", job.number.into())]);
    format!("{} ({})", job.title, Vec::from_iter([number].into_iter().chain(job.town.clone())).join(", "))
}

fn reviewed(language: Language, jobs: &[SavedJob], roles: &Roles) -> Vec<String> {
    let own = jobs.iter().filter(|job| roles.jobs.contains(&job.number));
    own.map(|job| job_name(language, jobs, job)).collect()
}

/// What a colleague's page relies on.
fn shown(language: Language, jobs: &[SavedJob], account: &Account) -> Shown {
    let name = || ("name", account.label().into());
    let state = match account.state {
        AccountState::Invited { .. } => "colleague-now-invited",
        AccountState::Active { .. } => "colleague-now-active",
        AccountState::Removed => "colleague-now-removed",
    };
    let roles =
        [vec![role_names(language, &account.roles)], reviewed(language, jobs, &account.roles)].concat();
    Shown::new().fact("state", &account.state, language.with(state, [name()])).fact(
        "roles",
        &account.roles,
        language.with("colleague-now-roles", [name(), ("roles", roles.join(" · ").into())]),
    )
}

fn role_fields(form: &Form, jobs: &[SavedJob]) -> Markup {
    let language = form.language;
    let tick = |name: &str, value: &str| html! { input type="checkbox" name=(name) value=(value) checked[form.sent.all(name).any(|one| one == value)]; };
    html! {
        fieldset #roles {
            legend { (language.say("colleague-roles")) }
            (form.at("roles"))
            ul.keep.roles {
                @for role in ROLES {
                    li { label { (tick("role", role)) span { b { (language.say(&format!("colleague-{role}"))) } small { (language.say(&format!("colleague-{role}-what"))) } } } }
                }
            }
        }
        @if !jobs.is_empty() {
            fieldset {
                legend { (language.say("colleague-jobs")) }
                @for job in jobs {
                    div.row-head {
                        label.pick { (tick("job", &job.number.to_string())) (job_name(language, jobs, job)) }
                        a.small href={ "/hire/" (job.number) } { (language.with("activity-job", [("n", job.number.into())])) }
                    }
                }
            }
        }
    }
}

/// An invitation to what the owner does herself.
pub(super) fn blank(seat: &Seat, language: Language) -> Form {
    let (mut form, own) = (Form::new(language), &seat.account.roles);
    form.sent.push("role", if own.issuer && !own.recruiter { "issuer" } else { "recruiter" });
    form
}

fn standing(language: Language, account: &Account) -> Markup {
    match account.state {
        AccountState::Invited { until, .. } if until <= now() => {
            tag("bad", &language.say("colleague-expired"))
        }
        AccountState::Invited { until, .. } => {
            tag("care", &language.with("colleague-invited", [("day", dates::day(language, until).into())]))
        }
        _ => {
            html! { @if let Some(at) = account.seen { span.soft { (language.with("colleague-seen", [("day", dates::day(language, at).into())])) } } }
        }
    }
}

pub(super) async fn list(seat: &Seat, language: Language, is_saved: bool) -> Outcome {
    let notice = is_saved.then(|| html! { p.done role="status" { (language.say("colleague-saved")) } });
    show(seat, blank(seat, language), notice).await
}

/// `notice` is what became of an invitation or a change.
pub(super) async fn show(seat: &Seat, form: Form, notice: Option<Markup>) -> Outcome {
    let (language, team, jobs) =
        (form.language, seat.client.call(GetTeam {}).await?, seat.client.hiring().list().await?);
    let recent = seat.client.call(ListActivity { before: None, most: RECENT }).await?;
    let recent = activity::list(seat, language, (&team, &jobs), &recent).await?;
    let title = language.say("colleagues");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("colleagues-how")) } }
        (form.summary())
        (notice.unwrap_or_default())
        (super::key::proposal(seat, language).await?)
        div.split {
            div.flow {
                ul.panel.ruled-list #colleagues {
                    @for account in team.accounts.iter().filter(|one| one.state != AccountState::Removed) {
                        li {
                            div.row-head { h2 { a href={ (PLACE) "/" (account.number) } { (account.label()) } } (standing(language, account)) }
                            p { (role_names(language, &account.roles)) @if !account.name.is_empty() { " · " span.soft { (account.email) } } }
                            @let reviewed = reviewed(language, &jobs, &account.roles);
                            @if !reviewed.is_empty() { p.soft { (reviewed.join(" · ")) } }
                        }
                    }
                }
                @if team.owners().count() == 1 { p.hint { (language.say("colleagues-one-owner")) } }
                form.panel.flow method="post" action=(PLACE) {
                    h2 { (language.say("colleague-invite")) }
                    (form.field("email", "signin-email").kind("email").required())
                    (role_fields(&form, &jobs))
                    button.main-action { (language.say("colleague-invite-send")) }
                }
            }
            div.flow {
                section.stays {
                    h2 { (language.say("activity")) }
                    (recent)
                    p { a href="/activity" { (language.say("activity-all")) } }
                }
                p { a href="/workspace" { (language.say("workspace-settings")) } }
                p { a href="/workspace/key" { (language.say("key-title")) } }
            }
        }
    };
    Screen::with_form(title, PLACE, &form, body)
}

pub(super) async fn invite(seat: &Seat, mut form: Form) -> Outcome {
    let roles = read_roles(&form.sent, &Roles::default());
    let email = workspace::address(form.sent.get("email")).unwrap_or_default();
    let known = seat.team.accounts.iter().find(|one| one.email == email).map(|one| &one.state);
    if roles == Roles::default() {
        form.fault("roles", form.language.say("colleague-no-role"));
    }
    if email.is_empty() {
        form.fault("email", form.language.say("signin-no-address"));
    } else if matches!(known, Some(AccountState::Active { .. })) {
        form.fault("email", form.language.say("colleague-already"));
    } else if matches!(known, Some(AccountState::Invited { until, .. }) if now() < *until) {
        form.fault("email", form.language.say("colleague-already-invited"));
    } else if seat.client.mail_sender().await?.is_some_and(|sender| sender.is_barred()) {
        form.fault("email", form.language.say("colleague-barred"));
    }
    if !form.has_faults() {
        match send_invitation(seat, form.language, &email, &roles).await {
            Ok(notice) => return show(seat, blank(seat, form.language), Some(notice)).await,
            Err(error) => form.error("email", &error),
        }
    }
    show(seat, form, None).await
}

/// Invites or resets an address, and returns what to tell the owner.
async fn send_invitation(
    seat: &Seat,
    language: Language,
    email: &str,
    roles: &Roles,
) -> Result<Markup, Error> {
    let (server, workspace) = (&seat.place.server, &seat.place.workspace);
    if !server.throttle.take(&format!("invitations {}", workspace.id), WORKSPACE_INVITATIONS_PER_DAY, DAY) {
        let error =
            Error::new(Exit::Refused, "this workspace has sent many invitations today", "try again tomorrow");
        return Err(error.with_code(Code::WORKSPACE_BUSY));
    }
    let (account, secret) = seat.client.workspace().invite(email, roles).await?;
    seat.client.workspace().record("invited", Some(Subject::Account(account)), Vec::new()).await;
    let link = invitation_link(&server.origin, &workspace.id, &secret);
    let mut is_sent = false;
    if let Some(sender) = seat.client.mail_sender().await?
        && let Some(mailer) = sender.mailer(language)
    {
        let (who, organisation) = (without_links(seat.account.label()), sender.name);
        let text = language
            .with("colleague-mail", [("who", who.into()), ("organisation", organisation.as_str().into())]);
        let subject = language.with("signin-join", [("organisation", organisation.into())]);
        is_sent = mailer.send(&Mail::plain(email, subject, format!("{text}\n\n{link}\n"))).await.is_ok();
    }
    Ok(html! {
        div.done role="status" {
            p { (language.with(if is_sent { "colleague-sent" } else { "colleague-pass-on" }, [("email", email.into())])) }
            @if !is_sent { (copyable(language, "invitation", &link, "colleague-copy")) }
        }
    })
}

pub(super) async fn colleague(seat: &Seat, number: u64, mut form: Form) -> Outcome {
    let (team, jobs) = (seat.client.call(GetTeam {}).await?, seat.client.hiring().list().await?);
    let Some(account) = team.account(number).filter(|one| one.state != AccountState::Removed) else {
        return Ok(Answer::Nothing);
    };
    if form.sent.get("do") != "roles" {
        fill(&mut form.sent, &account.roles);
    }
    let shown = shown(form.language, &jobs, account);
    let (language, here) = (form.language, format!("{PLACE}/{number}"));
    let [again, remove] = if account.is_active() {
        ["colleague-reset", "colleague-remove"]
    } else {
        ["colleague-resend", "colleague-cancel"]
    };
    let body = html! {
        div.head { h1 { (account.label()) } p { (account.email) } }
        (form.summary())
        (super::key::warning(seat, language, account).await?)
        form.panel.flow.job-form method="post" action=(here) {
            (shown)
            (role_fields(&form, &jobs))
            p.actions { button.main-action name="do" value="roles" { (language.say("colleague-save")) } a href=(PLACE) data-cancel { (language.say("hire-cancel")) } }
        }
        @if number != seat.account.number {
            @for (action, name) in [("reset", again), ("remove", remove)] {
                form.panel.flow.job-form method="post" action=(here) {
                    (shown)
                    @if account.is_active() { p { (language.say(&format!("{name}-why"))) } }
                    button.grave[action == "remove"] name="do" value=(action) { (language.say(name)) }
                }
            }
        }
    };
    Screen::with_form(account.label().to_owned(), PLACE, &form, body)
}

/// For a change that signs a colleague out, or that its author cannot undo.
async fn question(seat: &Seat, language: Language, account: &Account, name: &str) -> Result<Question, Error> {
    let title = language.with(&format!("{name}-ask"), [("name", account.label().into())]);
    let mut result = language.say(&format!("{name}-why"));
    if name != "colleague-reset" && super::key::is_held_by(seat, account).await? {
        result = format!("{result}\n{}", language.say("key-held"));
    }
    Ok(Question::new(title, result, language.say(name)).back(format!("{PLACE}/{}", account.number)))
}

pub(super) async fn change(seat: &Seat, number: u64, mut form: Form) -> Outcome {
    let (language, team) = (form.language, seat.client.call(GetTeam {}).await?);
    let Some(account) = team.account(number) else { return Ok(Answer::Nothing) };
    let shown = shown(language, &seat.client.hiring().list().await?, account);
    if account.state == AccountState::Removed {
        return shown.check(&form.sent, language).map(|()| Answer::Nothing);
    }
    form.check(&shown);
    if form.has_faults() {
        return colleague(seat, number, form).await;
    }
    let (roles, is_own) = (read_roles(&form.sent, &account.roles), number == seat.account.number);
    let (action, grave) = match form.sent.get("do") {
        "reset" if !is_own => ("invited", Some("colleague-reset")),
        "remove" => ("removed", Some("colleague-remove")),
        "roles" => ("roles", (is_own && !roles.owner).then_some("colleague-resign")),
        _ => return Ok(Answer::Nothing),
    };
    // The last owner is refused, and need not be asked first.
    let is_last = account.roles.owner && team.owners().count() == 1;
    if let Some(name) = grave.filter(|_| account.is_active() && !is_last)
        && let Some(asked) = question(seat, language, account, name).await?.ask(language, &form.sent, PLACE)
    {
        return asked;
    }
    let workspace = seat.client.workspace();
    let remove = |team: &mut workspace::Team| {
        team.remove(number);
        Ok(())
    };
    let changed = match action {
        "invited" => {
            let notice = send_invitation(seat, language, &account.email, &account.roles).await?;
            return show(seat, blank(seat, language), Some(notice)).await;
        }
        "removed" => workspace.change(remove).await,
        _ => workspace.change(|team| team.set_roles(number, &roles)).await,
    };
    if let Err(error) = changed {
        form.error("", &error);
        return colleague(seat, number, form).await;
    }
    workspace.record(action, Some(Subject::Account(number)), Vec::new()).await;
    workspace.replace_removed_contact().await?;
    Ok(Answer::Go(match action {
        _ if is_own && !(action == "roles" && roles.owner) => "/".to_owned(),
        "roles" => format!("{PLACE}?saved=1"),
        _ => PLACE.to_owned(),
    }))
}
