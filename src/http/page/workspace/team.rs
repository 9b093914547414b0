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
        seat::Seat,
        sent::Sent,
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
    names(roles).map(|name| language.say(&format!("colleague-{name}"))).collect::<Vec<_>>().join(", ")
}

fn fill(sent: &mut Sent, roles: &Roles) {
    names(roles).for_each(|name| sent.push("role", name));
    roles.jobs.iter().for_each(|job| sent.push("job", job.to_string()));
}

/// A ticked job makes a reviewer. No role at all is marked.
fn read_roles(form: &mut Form) -> Roles {
    let [recruiter, issuer, reviewer, owner] =
        ROLES.map(|name| form.sent.all("role").any(|role| role == name));
    let jobs: Vec<u64> = form.sent.all("job").flat_map(str::parse).collect();
    let roles = Roles { owner, recruiter, issuer, reviewer: reviewer || !jobs.is_empty(), jobs };
    if roles == Roles::default() {
        form.fault("roles", form.language.say("colleague-no-role"));
    }
    roles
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
                @for job in jobs { label.pick { (tick("job", &job.number.to_string())) (job.title) } }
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

/// `notice` is what became of an invitation.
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
                            @let reviewed: Vec<&str> = jobs.iter().filter(|job| account.roles.jobs.contains(&job.number)).map(|job| job.title.as_str()).collect();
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
    let (roles, email) =
        (read_roles(&mut form), workspace::address(form.sent.get("email")).unwrap_or_default());
    if email.is_empty() {
        form.fault("email", form.language.say("signin-no-address"));
    } else if seat.team.accounts.iter().any(|one| one.email == email && one.is_active()) {
        form.fault("email", form.language.say("colleague-already"));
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
    let Some(account) = seat.team.account(number).filter(|one| one.state != AccountState::Removed) else {
        return Ok(Answer::Nothing);
    };
    if !form.has_faults() {
        fill(&mut form.sent, &account.roles);
    }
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
            (role_fields(&form, &seat.client.hiring().list().await?))
            p.actions { button.main-action name="do" value="roles" { (language.say("colleague-save")) } a href=(PLACE) { (language.say("hire-cancel")) } }
        }
        @if number != seat.account.number {
            @for (action, name) in [("reset", again), ("remove", remove)] {
                form.panel.flow.job-form method="post" action=(here) {
                    @if account.is_active() { p { (language.say(&format!("{name}-why"))) } }
                    button.grave[action == "remove"] name="do" value=(action) { (language.say(name)) }
                }
            }
        }
    };
    Screen::with_form(account.label().to_owned(), PLACE, &form, body)
}

pub(super) async fn change(seat: &Seat, number: u64, mut form: Form) -> Outcome {
    let Some(account) = seat.team.account(number).filter(|one| one.state != AccountState::Removed) else {
        return Ok(Answer::Nothing);
    };
    let workspace = seat.client.workspace();
    let (action, changed) = match form.sent.get("do") {
        "reset" if number != seat.account.number => {
            let notice = send_invitation(seat, form.language, &account.email, &account.roles).await?;
            return show(seat, blank(seat, form.language), Some(notice)).await;
        }
        "remove" => {
            let remove = |team: &mut workspace::Team| {
                team.remove(number);
                Ok(())
            };
            ("removed", workspace.change(remove).await)
        }
        _ => {
            let roles = read_roles(&mut form);
            if form.has_faults() {
                return colleague(seat, number, form).await;
            }
            ("roles", workspace.change(|team| team.set_roles(number, &roles)).await)
        }
    };
    if let Err(error) = changed {
        form.error("", &error);
        return colleague(seat, number, form).await;
    }
    workspace.replace_removed_contact().await?;
    workspace.record(action, Some(Subject::Account(number)), Vec::new()).await;
    Ok(Answer::Go(if number == seat.account.number { "/" } else { PLACE }.to_owned()))
}
