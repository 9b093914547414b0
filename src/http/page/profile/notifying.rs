//! "How shall we tell you?": the e-mail address for a hub's notifications, and in the phone app the way back in.

use knackmesh_protocol::{recovery::Passkey, wire};
use maud::{Markup, html};

use super::{
    form::Form,
    parts::tag,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Code, Error, hub::membership::HubRow, inquiry::GetKeptReply},
    page::preferences::{Preferences, Recovery},
    system::is_browser,
};

/// The first hub, if it sends e-mails.
async fn mailing_hub(site: &Site) -> Result<Option<HubRow>, Error> {
    Ok(site.client().hub().list().await?.used().next().filter(|hub| hub.offers_mail).cloned())
}

/// Empty without one.
pub(crate) async fn confirmed_address(site: &Site) -> Result<String, Error> {
    Ok(mailing_hub(site).await?.filter(|hub| hub.mail_confirmed).map(|hub| hub.mail).unwrap_or_default())
}

/// All profiles share the vault of the main one, which chooses for them.
fn has_vault(site: &Site) -> bool {
    is_browser() && !site.home().is_profile()
}

/// Whether the hub may keep her key: it could then tell whose a discreet profile is.
async fn may_keep_key(site: &Site) -> Result<bool, Error> {
    Ok(!site.client().profiles().has_discreet().await? && mailing_hub(site).await?.is_some())
}

/// Her choice, as far as it holds now. `None` while recovery by e-mail lacks a confirmed address.
pub(crate) async fn recovery(site: &Site) -> Result<Option<Recovery>, Error> {
    Ok(match Preferences::read(site.home()).recovery {
        Recovery::Mail if !may_keep_key(site).await? => Some(Recovery::Unchosen),
        Recovery::Mail if !mailing_hub(site).await?.is_some_and(|hub| hub.mail_confirmed) => None,
        chosen => Some(chosen),
    })
}

fn lacks_way_back(site: &Site) -> bool {
    has_vault(site) && !site.profile().ways_in.any()
}

/// For Home.
pub(super) async fn reminder(site: &Site, language: Language) -> Result<Markup, Error> {
    let lacks_address = is_browser() && mailing_hub(site).await?.is_some_and(|hub| !hub.mail_confirmed);
    Ok(match (lacks_way_back(site), lacks_address) {
        (true, _) => {
            html! { p.note.care { (language.say("recovery-none")) " " a href="/notify" { (language.say("recovery-choose")) } } }
        }
        (_, true) => {
            html! { p.note { (language.say("app-mail-why")) " " a href="/notify" { (language.say("app-mail")) } } }
        }
        _ => Markup::default(),
    })
}

/// The fields of what is still to be asked; with `is_change`, the way back in even if she has one.
pub(super) async fn fields(site: &Site, form: &Form, is_change: bool) -> Result<Markup, Error> {
    let language = form.language;
    let asks_address = mailing_hub(site).await?.is_some_and(|hub| !hub.mail_confirmed);
    let asks_way = has_vault(site) && (is_change || lacks_way_back(site));
    let offers_mail = asks_way && may_keep_key(site).await?;
    let preferences = Preferences::read(site.home());
    let chosen = match (form.sent.get("recovery"), preferences.recovery) {
        ("", Recovery::Passkey(_)) => "passkey",
        ("", Recovery::Unchosen) if preferences.withholds_key => "link",
        ("", Recovery::Mail | Recovery::Unchosen) if offers_mail => "mail",
        ("", _) => "link",
        (sent, _) => sent,
    };
    Ok(html! {
        @if asks_address { (form.field("address", "hubs-mail").hint("notify-hint").kind("email").complete("email")) }
        @if asks_way {
            fieldset #recovery {
                legend.label { (language.say("recovery")) }
                (form.at("recovery"))
                div.choices {
                    @for way in ["mail", "passkey", "link"].into_iter().filter(|way| offers_mail || *way != "mail") {
                        label.choice data-passkey[way == "passkey"] hidden[way == "passkey" && chosen != way] {
                            input type="radio" name="recovery" value=(way) checked[chosen == way];
                            span { b { (language.say(&format!("recovery-{way}"))) } small { (language.say(&format!("recovery-{way}-what"))) } }
                        }
                    }
                }
            }
        }
    })
}

/// The secret that the page got from a passkey.
pub(crate) fn passkey(sent: &Sent) -> Option<Passkey> {
    Some(Passkey::new(&wire::unhex(sent.get("secret"))?.try_into().ok()?))
}

/// Has a code sent to the address, and keeps the choice. What fails is marked at its field.
pub(super) async fn save(site: &Site, form: &mut Form) -> Result<(), Error> {
    let chosen = match (form.sent.get("recovery"), passkey(&form.sent)) {
        ("", _) => None,
        ("passkey", Some(passkey)) => Some(Recovery::Passkey(passkey)),
        ("passkey", None) => {
            form.fault("recovery", form.language.say("recovery-passkey-failed"));
            return Ok(());
        }
        ("mail", _) => Some(Recovery::Mail),
        _ => Some(Recovery::Link),
    };
    let address = form.sent.get("address").to_owned();
    if let Some(hub) = mailing_hub(site).await?.filter(|_| !address.is_empty())
        && let Err(error) = site.client().hub().set_mail(Some(&hub.node), &address, form.language.tag()).await
    {
        form.error("address", &error);
        return Ok(());
    }
    match chosen.filter(|_| has_vault(site)) {
        Some(chosen) => Preferences::change(site.home(), |preferences| preferences.recovery = chosen),
        None => Ok(()),
    }
}

fn with_next(path: &str, next: &str) -> String {
    form_urlencoded::Serializer::for_suffix(format!("{path}?"), path.len() + 1)
        .append_pair("next", next)
        .finish()
}

/// Where a saved form leads: to the code, to the link that she still needs, or to `next`.
pub(super) async fn onward(site: &Site, sent: &Sent, next: &str) -> Outcome {
    // The hub gets her key once this form is saved.
    let is_kept = matches!(recovery(site).await?, Some(Recovery::Mail | Recovery::Passkey(_)));
    Ok(Answer::Go(match sent.get("address") {
        "" if lacks_way_back(site) && !is_kept => "/key".to_owned(),
        "" => next.to_owned(),
        _ => with_next("/notify/code", next),
    }))
}

/// Leads to `next`, and a newcomer first to the question. `done` ends the name of the message about what she has just done.
pub(crate) fn after(site: &Site, done: &str, next: &str) -> Outcome {
    Ok(Answer::Go(if lacks_way_back(site) {
        format!("{}&done={done}", with_next("/notify", next))
    } else {
        next.to_owned()
    }))
}

fn next_of(sent: &Sent) -> &str {
    sent.local_path("next").unwrap_or("/home")
}

pub(super) async fn show(site: &Site, mut form: Form) -> Outcome {
    let (language, hub) = (form.language, mailing_hub(site).await?);
    if !form.has_faults() {
        let (pending, contact) = (
            hub.map(|hub| hub.mail),
            site.client().call(GetKeptReply { only_names: Some(true) }).await?.contact,
        );
        let typed = Some(contact).filter(|contact| contact.contains('@') && !contact.contains(' '));
        form.sent.set("address", pending.filter(|address| !address.is_empty()).or(typed).unwrap_or_default());
    }
    let done = ["applied", "collecting"].into_iter().find(|done| form.sent.get("done") == *done);
    let title = language.say("notify-title");
    let body = html! {
        @if let Some(done) = done { p.done role="status" { (tag("good", &language.say(&format!("notify-{done}")))) } }
        div.head { h1 { (title) } }
        (form.summary())
        form.flow.narrow method="post" action="/notify" data-draft {
            input type="hidden" name="next" value=(next_of(&form.sent));
            (fields(site, &form, true).await?)
            p.actions { button.main-action { (language.say("start-continue")) } a href=(next_of(&form.sent)) { (language.say("not-now")) } }
        }
    };
    Screen::with_form(title, "/settings", &form, body)
}

pub(super) async fn change(site: &Site, mut form: Form) -> Outcome {
    save(site, &mut form).await?;
    if form.has_faults() {
        show(site, form).await
    } else {
        onward(site, &form.sent, next_of(&form.sent)).await
    }
}

pub(super) async fn ask_for_code(site: &Site, form: &Form) -> Outcome {
    let (language, next) = (form.language, next_of(&form.sent));
    let hub = mailing_hub(site).await?;
    let Some(address) = hub.as_ref().and_then(HubRow::unconfirmed_mail) else {
        return onward(site, &Sent::default(), next).await;
    };
    let (title, is_publishing) = (language.say("notify-code-title"), site.profile().is_publishing);
    let body = html! {
        div.head { h1 { (title) } p { (language.with("hubs-mail-sent", [("address", address.into())])) } }
        (form.summary())
        form.flow.narrow method="post" action="/notify/code" data-code {
            @if is_publishing { p.note.care { (language.say("way-publish-code")) } }
            input type="hidden" name="next" value=(next);
            (form.field("code", "hubs-mail-code").complete("one-time-code").required())
            p.actions {
                button.main-action { (language.say("hubs-mail-confirm")) }
                a href=(with_next("/notify", next)) { (language.say("notify-again")) }
            }
        }
    };
    Screen::with_form(title, "/settings", form, body)
}

pub(super) async fn confirm(site: &Site, mut form: Form) -> Outcome {
    let code: String = form.sent.get("code").split_whitespace().collect();
    match site.client().hub().confirm_mail(&code).await {
        Ok(_) => {}
        Err(error) if error.code == Code::HUB_CODE => form.fault("code", form.language.say("notify-wrong")),
        Err(error) => form.error("code", &error),
    }
    ask_for_code(site, &form).await
}
