//! A question that somebody has for the owner: who asks, what for, and what the owner shows, says and allows.

use knackmesh_protocol::limits::{CONTACT_BYTES_MAX, LETTER_TEXT_BYTES_MAX};
use maud::{Markup, html};

use super::{
    dates,
    inbox::{self, who, written},
    parts::{Names, tag},
    sent::Sent,
    site::{Answer, Outcome, Site},
    words::Language,
};
use crate::{
    api::{Error, Exit, InquiryReport, InquiryState, RulesReport, ShowableRow, inquiry::delivery::Tracking},
    client::inquiry::{Accept, Askers, Rules},
    clock::now,
};

const DAY_MS: u64 = 24 * 60 * 60 * 1000;

/// How many questions a day can be chosen from; 0 is as many as come.
const A_DAY: [u32; 5] = [0, 1, 3, 10, 30];

/// A question, and the ways to answer it.
pub(crate) async fn asked(
    site: &Site,
    language: Language,
    report: &InquiryReport,
    tracking: &Tracking,
) -> Result<Markup, Error> {
    let (row, names) = (&report.row, Names::read(site).await?);
    let other = who(language, row);
    Ok(html! {
        div.row-head {
            div.head { h1 { (row.role) } p { (language.with("asks-who", [("who", other.clone().into())])) } }
            (inbox::state(language, row))
        }
        @if row.known_as.is_some() { p { (tag("good", &language.say("asks-known"))) } } @else {
            div.note.care { strong { (language.say("asks-unknown")) } p { (language.say("asks-unknown-why")) } }
        }
        section.panel { (facts(language, report)) }
        @if let Some(promises) = row.promises.filter(|promises| promises.kept + promises.broken > 0) {
            @let all = promises.kept + promises.broken;
            section.stays {
                h2 { (language.say("promises")) }
                p { (language.with("promises-kept", [("kept", promises.kept.into()), ("all", all.into())])) }
            }
        }
        @if row.state == InquiryState::Waiting {
            (choose(language, report, &other, &names))
            (refuse(language, report))
        }
        @if row.state == InquiryState::Declined && report.letters.is_empty() {
            div.note { strong { (language.say("said-no")) } p { (language.say("said-no-why")) } }
        }
        @if !report.letters.is_empty() || row.state == InquiryState::Accepted { (inbox::letters(language, report, tracking)) }
    })
}

fn facts(language: Language, report: &InquiryReport) -> Markup {
    let days = language.with("days", [("days", report.retention_days.into())]);
    html! {
        dl.facts.ruled {
            @if !report.text.is_empty() { div { dt { (language.say("asks-text")) } dd { (written(&report.text)) } } }
            div { dt { (language.say("asks-purpose")) } dd { (report.row.purpose) } }
            div { dt { (language.say("asks-skills")) } dd { (report.row.skills.join(", ")) } }
            div { dt { (language.say("asks-keep")) } dd { (language.with("asks-keep-for", [("days", days.into())])) } }
            div { dt { (language.say("asks-contact")) } dd { (report.contact) } }
        }
        details { summary { (language.say("specialists")) } p.raw { (report.row.with) } }
    }
}

/// What leaves this computer with a yes, in a lit frame.
fn choose(language: Language, report: &InquiryReport, other: &str, names: &Names) -> Markup {
    let line = |row: &ShowableRow| {
        let by = language.with("badge-by", [("who", names.of(language, &row.issuer).into())]);
        html! {
            li {
                label {
                    input type="checkbox" name="share" value=(row.skill) checked[row.asked];
                    span {
                        b { (row.label) }
                        small { (row.credential) ". " (by) ". " (language.say(if row.asked { "show-asked" } else { "show-not-asked" })) }
                    }
                }
            }
        }
    };
    let until = dates::day(language, now().plus_ms(u64::from(report.retention_days) * DAY_MS));
    html! {
        form.split method="post" action="/inbox" {
            input type="hidden" name="number" value=(report.row.number);
            div.flow {
                section.shown aria-labelledby="shown" {
                    h2 #shown { (language.with("show-to", [("who", other.into())])) }
                    @if report.showable.is_empty() { p { (language.say("show-no-badge")) } } @else {
                        ul.keep { @for row in &report.showable { (line(row)) } }
                    }
                    div.flow {
                        div.field {
                            label for="contact" { (language.say("show-contact")) }
                            input #contact name="contact" autocomplete="email" maxlength=(CONTACT_BYTES_MAX) aria-describedby="contact-hint";
                            span.hint #contact-hint { (language.say("show-contact-hint")) }
                        }
                        div.field {
                            label for="text" { (language.say("show-text")) }
                            textarea #text name="text" rows="2" maxlength=(LETTER_TEXT_BYTES_MAX) {}
                        }
                    }
                }
                p.actions {
                    button.main-action name="do" value="accept" { (language.say("show-now")) }
                    a href="/inbox" { (language.say("not-now")) }
                }
            }
            div.flow {
                section.stays {
                    h2 { (language.say("show-then")) }
                    ul {
                        li { (language.with("show-until", [("day", until.into())])) }
                        li { (language.say("show-sooner")) }
                        li { (language.say("show-read")) }
                    }
                }
                section.note { strong { (language.say("show-again")) } p { (language.say("show-again-why")) } }
            }
        }
    }
}

/// The ways to say no.
fn refuse(language: Language, report: &InquiryReport) -> Markup {
    html! {
        section aria-labelledby="no" {
            h2 #no { (language.say("no-or")) }
            form.flow method="post" action="/inbox" {
                input type="hidden" name="number" value=(report.row.number);
                p.actions {
                    button name="do" value="decline" { (language.say("no-now")) }
                    button name="do" value="block" { (language.say("no-more")) }
                }
                p.hint { (language.say("no-why")) }
            }
            details {
                summary { (language.say("no-reason")) }
                form.line.two method="post" action="/inbox" {
                    input type="hidden" name="number" value=(report.row.number);
                    div.field { label for="reason" { (language.say("no-reason-text")) } input #reason name="reason" required; }
                    button name="do" value="decline" { (language.say("no-reason-now")) }
                }
            }
        }
    }
}

/// Agrees, and shows what was ticked.
pub(crate) fn acceptance(sent: &Sent) -> Accept {
    let share: Vec<String> = sent.all("share").map(str::to_owned).collect();
    Accept {
        bare: share.is_empty(),
        share,
        contact: sent.get("contact").to_owned(),
        text: sent.get("text").to_owned(),
    }
}

/// Who may ask the owner, and how often.
pub(crate) async fn rules(site: &Site, language: Language) -> Result<Markup, Error> {
    let RulesReport { from, a_day, blocked, hidden_from } =
        site.client().inquiry().rules(Rules::default()).await?;
    let a_day = a_day.unwrap_or(0);
    let mut choices = A_DAY.to_vec();
    // What was chosen elsewhere stays.
    if !choices.contains(&a_day) {
        choices.push(a_day);
    }
    let names = Names::read(site).await?;
    let askers = [
        (Askers::Anyone, "anyone", "rules-anyone"),
        (Askers::Organisations, "organisations", "rules-organisations"),
        (Askers::Nobody, "nobody", "rules-nobody"),
    ];
    Ok(html! {
        section #rules {
            h2 { (language.say("rules")) }
            div.panel {
                form.flow method="post" action="/rules" {
                    fieldset {
                        legend.quiet { (language.say("rules")) }
                        div.choices {
                            @for (who, value, name) in askers {
                                label.choice {
                                    input type="radio" name="from" value=(value) checked[who == from];
                                    span { b { (language.say(name)) } (language.say(&format!("{name}-why"))) }
                                }
                            }
                        }
                    }
                    div.field {
                        label for="a-day" { (language.say("rules-a-day")) }
                        select #a-day name="a-day" {
                            @for most in choices {
                                option value=(most) selected[most == a_day] {
                                    @if most == 0 { (language.say("rules-all")) } @else { (most) }
                                }
                            }
                        }
                    }
                    div.field {
                        label for="hide-from" { (language.say("rules-hide")) }
                        input #hide-from name="hide-from" autocomplete="off" aria-describedby="hide-hint";
                        span.hint #hide-hint { (language.say("rules-hide-hint")) }
                    }
                    button { (language.say("save")) }
                }
                @if !hidden_from.is_empty() {
                    h3 { (language.say("rules-hidden")) }
                    form method="post" action="/rules" {
                        ul.ruled-list {
                            @for domain in &hidden_from {
                                li.row-head {
                                    span { (domain) }
                                    button.as-link.slim name="show-to" value=(domain) { (language.say("rules-unblock")) span.quiet { " " (domain) } }
                                }
                            }
                        }
                    }
                }
                @if !blocked.is_empty() {
                    h3 { (language.say("rules-blocked")) }
                    form method="post" action="/rules" {
                        ul.ruled-list {
                            @for did in &blocked {
                                li.row-head {
                                    span { (names.of(language, did.as_str())) }
                                    button.as-link.slim name="unblock" value=(did) {
                                        (language.say("rules-unblock")) span.quiet { " " (names.of(language, did.as_str())) }
                                    }
                                }
                            }
                        }
                    }
                }
            }
        }
    })
}

pub(crate) async fn change_rules(site: &Site, sent: &Sent) -> Outcome {
    let inquiries = site.client().inquiry();
    match sent.get("unblock") {
        "" => inquiries.rules(rules_of(sent)?).await?,
        who => inquiries.block(who, false).await?,
    };
    Ok(Answer::Go("/settings#rules".to_owned()))
}

fn rules_of(sent: &Sent) -> Result<Rules, Error> {
    if !sent.get("show-to").is_empty() {
        return Ok(Rules { show_to: vec![sent.get("show-to").to_owned()], ..Rules::default() });
    }
    Ok(Rules {
        from: Some(match sent.get("from") {
            "organisations" => Askers::Organisations,
            "nobody" => Askers::Nobody,
            "anyone" => Askers::Anyone,
            _ => {
                return Err(Error::new(Exit::Usage, "the form is incomplete", "choose who may ask you"));
            }
        }),
        a_day: Some(sent.get("a-day")).filter(|most| !most.is_empty()).map(str::parse).transpose().map_err(
            |_| Error::new(Exit::Usage, "the daily limit is not a number", "choose one from the list"),
        )?,
        hide_from: sent
            .get("hide-from")
            .split([' ', ','])
            .filter(|name| !name.is_empty())
            .map(str::to_owned)
            .collect(),
        show_to: Vec::new(),
    })
}
