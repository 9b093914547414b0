//! A colleague's API tokens. Each acts as its maker, and never beyond her present roles.

use knackmesh_protocol::limits::{HEADER_VALUE_BYTES_MAX, WORKSPACE_TOKENS_MAX};
use maud::html;

use crate::{
    api::Error,
    client::workspace::AccountState,
    page::{
        access::Access,
        dates,
        form::Form,
        inquiry::conversation::limit,
        parts::copyable,
        question::Question,
        sent::Sent,
        shown::Shown,
        site::{Answer, Outcome, Screen, Site},
        tokens::{self, Permission, Token},
    },
    words::{Language, Translate},
};

const HERE: &str = "/account/tokens";
/// The permissions of the operations that a workspace serves, as far as the reader's roles have any.
fn offered(site: &Site) -> Vec<Permission> {
    use Access::{Issuer, Recruiter, Staff};
    use Permission::{Export, Inquire, Issue, Publish, Query, Read, Revoke, Team, Trust, Verify, Workforce};
    let all = [
        (Read, Staff),
        (Query, Recruiter),
        (Inquire, Recruiter),
        (Publish, Staff),
        (Export, Recruiter),
        (Issue, Issuer),
        (Revoke, Issuer),
        (Verify, Staff),
        (Trust, Recruiter),
        (Team, Recruiter),
        (Workforce, Recruiter),
    ];
    all.into_iter().filter(|(_, access)| site.allows(*access)).map(|(may, _)| may).collect()
}

fn shown<'t>(language: Language, tokens: impl IntoIterator<Item = &'t Token>) -> Shown {
    tokens.into_iter().fold(Shown::new(), |shown, token| {
        shown.fact(
            &token.name,
            &token.since,
            language.with("tokens-now", [("name", token.name.as_str().into())]),
        )
    })
}

fn own(site: &Site) -> Result<Vec<Token>, Error> {
    let account = &super::seat(site)?.account;
    let is_current =
        |token: &Token| matches!(account.state, AccountState::Active { since } if since <= token.since);
    Ok(tokens::all(site.home())?
        .into_iter()
        .filter(|token| token.maker() == Some(account.number) && is_current(token))
        .collect())
}

/// `made` is the text of a new token.
pub(super) fn show(site: &Site, form: &Form, made: Option<&str>) -> Outcome {
    let (language, own, origin) = (form.language, own(site)?, &super::seat(site)?.place.server.origin);
    let title = language.say("tokens");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("tokens-how")) " " code { (origin) "/api/v1/openapi.json" } } }
        (form.summary())
        @if let Some(text) = made { div.done role="status" { p { (language.say("tokens-made")) } (copyable(language, "token", text, "tokens-copy")) } }
        @if !own.is_empty() {
            ul.panel.ruled-list {
                @for token in &own {
                    li {
                        form.row-head method="post" action=(HERE) {
                            (shown(language, &own))
                            h2 { (token.name) }
                            button.slim.grave name="remove" value=(token.name) { (language.say("remove")) span.quiet { ": " (token.name) } }
                        }
                        p.soft { (token.may.iter().map(|may| may.name()).collect::<Vec<_>>().join(", ")) " · " (dates::day(language, token.since)) }
                        @if let Some(at) = tokens::last_use(site.home(), token) {
                            p.soft { (language.with("tokens-used", [("day", language.day(at).into())])) }
                        } @else { p.soft { (language.say("tokens-unused")) } }
                    }
                }
            }
        }
        form.panel.flow.job-form method="post" action=(HERE) {
            (shown(language, &own))
            (form.field("name", "tokens-name").required())
            fieldset #may {
                legend { (language.say("tokens-may")) }
                (form.at("may"))
                @for may in offered(site) {
                    @let is_ticked = if form.has_faults() { form.sent.all("may").any(|name| name == may.name()) } else { may == Permission::Read };
                    label.pick { input type="checkbox" name="may" value=(may.name()) checked[is_ticked]; (language.say(&format!("tokens-may-{}", may.name()))) }
                }
            }
            button.main-action { (language.say("tokens-make")) }
        }
    };
    Screen::with_form(title, "/account", form, body)
}

pub(super) fn change(site: &Site, mut form: Form) -> Outcome {
    let seat = super::seat(site)?;
    let (maker, own, language) = (Some(seat.account.number), own(site)?, form.language);
    form.check(&shown(language, &own));
    // Removing a token ends it, and so does a new one of the same name.
    let question = |sent: &Sent, field: &str, button: &str| {
        let token = own.iter().find(|token| token.name == sent.get(field))?;
        let title = language.with("tokens-end-ask", [("name", token.name.as_str().into())]);
        let question = Question::new(title, language.say("tokens-end-why"), language.say(button));
        question.back(HERE).ask(language, sent, "/account")
    };
    if !form.sent.get("remove").is_empty() {
        if form.has_faults() {
            return show(site, &form, None);
        }
        if let Some(asked) = question(&form.sent, "remove", "remove") {
            return asked;
        }
        tokens::remove_of(site.home(), maker, form.sent.get("remove"))?;
        return Ok(Answer::Go(HERE.to_owned()));
    }
    let name = form.required("name");
    limit(&mut form, "name", HEADER_VALUE_BYTES_MAX);
    let may: Vec<Permission> =
        offered(site).into_iter().filter(|may| form.sent.all("may").any(|name| name == may.name())).collect();
    if may.is_empty() {
        form.fault("may", form.language.say("tokens-no-permission"));
    } else if own.len() >= WORKSPACE_TOKENS_MAX {
        form.fault("name", form.language.say("tokens-too-many"));
    }
    if form.has_faults() {
        return show(site, &form, None);
    }
    if let Some(asked) = question(&form.sent, "name", "tokens-replace") {
        return asked;
    }
    let text = tokens::make_as(site.home(), maker.zip(Some(seat.place.workspace.id.as_str())), &name, &may)?;
    show(site, &Form::new(form.language), Some(&text))
}
