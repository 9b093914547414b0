//! Templates for messages: choosing one, and the screen that edits the own ones.

use maud::{Markup, html};

use super::{
    super::{question::Question, shown::Shown},
    form::Form,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{api::Error, client::inquiry::Template};

/// Those that every home has, in the reader's language.
const BUILT_IN: [&str; 3] = ["availability", "more", "decline"];

fn built_in(language: Language) -> [Template; 3] {
    let text = |name| {
        language.with(&format!("template-{name}-text"), [("name", "{name}".into()), ("job", "{job}".into())])
    };
    BUILT_IN.map(|name| Template::new(language.say(&format!("template-{name}")), text(name)))
}

pub(crate) async fn own(site: &Site, name: &str) -> Result<Option<Template>, Error> {
    let all = if name.is_empty() { Vec::new() } else { site.client().inquiry().templates().await? };
    Ok(all.into_iter().find(|one| one.name == name))
}

/// An own template goes before a built-in one of its name.
pub(crate) async fn named(site: &Site, language: Language, name: &str) -> Result<Option<Template>, Error> {
    Ok(own(site, name).await?.or_else(|| built_in(language).into_iter().find(|one| one.name == name)))
}

/// Links that fill in the message. `here` is ready for one more parameter.
pub(crate) fn menu(language: Language, own: &[Template], with_built_in: bool, here: &str) -> Markup {
    let others = built_in(language)
        .into_iter()
        .filter(|one| with_built_in && own.iter().all(|own| own.name != one.name));
    html! {
        p.templates {
            span.soft { (language.say("templates-use")) }
            @for one in own.iter().cloned().chain(others) {
                a href={ (here) "template=" (form_urlencoded::byte_serialize(one.name.as_bytes()).collect::<String>()) } { (one.name) }
            }
            a href="/templates" { (language.say("templates-edit")) }
        }
    }
}

/// Whether the form is that of a rejection, which is sent only with the end of its conversation.
pub(super) fn turns_down(form: &Form) -> bool {
    form.sent.get("do") == "write-last"
        || Language::ALL
            .into_iter()
            .any(|language| language.say("template-decline") == form.sent.get("template"))
}

/// Whether a message holds the whole rejection, as a draft does that has outlasted its form.
pub(super) async fn has_rejection(
    site: &Site,
    form: &Form,
    name: Option<&str>,
    job: &str,
) -> Result<bool, Error> {
    let Some(template) = named(site, form.language, &form.language.say("template-decline")).await? else {
        return Ok(false);
    };
    // A browser changes line ends.
    let letters = |text: &str| text.split_whitespace().collect::<String>();
    Ok(letters(form.sent.get("text")).contains(&letters(&template.filled(name, job))))
}

fn shown<'t>(language: Language, templates: impl IntoIterator<Item = &'t Template>) -> Shown {
    templates.into_iter().fold(Shown::new().part(), |shown, Template { name, text }| {
        let now =
            language.with("templates-now", [("name", name.as_str().into()), ("text", text.as_str().into())]);
        shown.fact(name, text, now)
    })
}

pub(super) async fn show(site: &Site, mut form: Form) -> Outcome {
    let (language, own) = (form.language, site.client().inquiry().templates().await?);
    if let Some(edited) = named(site, language, form.sent.get("edit")).await? {
        form.sent.set("edited", edited.name.as_str());
        form.sent.set("name", edited.name);
        form.sent.set("text", edited.text);
    }
    let others = built_in(language).into_iter().filter(|one| own.iter().all(|own| own.name != one.name));
    let title = language.say("templates-title");
    let body = html! {
        p { a href="/inbox" { (language.say("inbox-back")) } }
        div.head { h1 { (title) } p { (language.say("templates-how")) } }
        (form.summary())
        form.panel.flow.job-form method="post" action="/templates" {
            (shown(language, &own))
            input type="hidden" name="edited" value=(form.sent.get("edited"));
            (form.field("name", "templates-name").hint("templates-name-hint").required())
            (form.field("text", "letter-text").hint("templates-text-hint").lines(5).required())
            button.main-action { (language.say("templates-save")) }
        }
        ul.panel.ruled-list.job-form {
            @for one in own.iter().cloned().chain(others) {
                li {
                    h2 { (one.name) }
                    div.written { @for line in one.text.lines() { p { (line) } } }
                    form.actions method="post" action="/templates" {
                        (shown(language, [&one]))
                        button.slim formmethod="get" name="edit" value=(one.name) { (language.say("hire-edit")) span.quiet { ": " (one.name) } }
                        @if own.contains(&one) { button.slim.as-link name="remove" value=(one.name) { (language.say("templates-remove")) span.quiet { ": " (one.name) } } }
                    }
                }
            }
        }
    };
    Screen::with_form(title, "/inbox", &form, body)
}

pub(super) async fn change(site: &Site, mut form: Form) -> Outcome {
    let (language, removes) = (form.language, !form.sent.get("remove").is_empty());
    let name = knackmesh_protocol::text::shown(form.sent.get(if removes { "remove" } else { "name" }));
    let former = own(site, &name).await?;
    form.check(&shown(language, &former));
    if form.has_faults() {
        return show(site, form).await;
    }
    if let Some(former) = former.filter(|_| removes || form.sent.get("edited") != name) {
        let (title, button) = match removes {
            true => ("templates-remove-title", "templates-remove"),
            false => ("templates-replace-title", "templates-save"),
        };
        let result = format!("{}\n{}", language.say("templates-lost"), former.text);
        let question = Question::new(
            language.with(title, [("name", name.as_str().into())]),
            result,
            language.say(button),
        );
        if let Some(asked) = question.back("/templates").ask(language, &form.sent, "/inbox") {
            return asked;
        }
    }
    let inquiries = site.client().inquiry();
    let changed = match removes {
        true => inquiries.remove_template(&name).await,
        false => inquiries.set_template(Template::new(name, form.sent.get("text"))).await,
    };
    let Err(error) = changed else { return Ok(Answer::Go("/templates".to_owned())) };
    form.error(if removes { "" } else { "text" }, &error);
    show(site, form).await
}
