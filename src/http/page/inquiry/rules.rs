//! Who may send requests to the owner: a part of Settings.

use maud::{Markup, html};

use super::{
    super::shown::Shown,
    names::Names,
    sent::Sent,
    site::{Answer, Outcome, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Error, Exit, RulesReport, inquiry::BlockSearcher},
    client::inquiry::{Askers, Rules},
    page::profile::seen,
};

/// The daily limits that are offered; 0 is no limit.
const A_DAY: [u32; 5] = [0, 1, 3, 10, 30];

const ASKERS: [(Askers, &str, &str); 3] = [
    (Askers::Anyone, "anyone", "rules-anyone"),
    (Askers::Organisations, "organisations", "rules-organisations"),
    (Askers::Nobody, "nobody", "rules-nobody"),
];

fn shown(language: Language, rules: &RulesReport) -> Shown {
    let who = ASKERS.into_iter().find(|(who, ..)| *who == rules.from).map(|(.., name)| language.say(name));
    let most = rules.a_day.map_or_else(|| language.say("rules-all"), |most| most.to_string());
    Shown::new()
        .fact("from", &rules.from, format!("{}: {}", language.say("rules"), who.unwrap_or_default()))
        .fact("a-day", &rules.a_day, format!("{}: {most}", language.say("rules-a-day")))
}

/// Who may ask the owner, and how often.
pub(crate) async fn rules(site: &Site, language: Language) -> Result<Markup, Error> {
    let report = site.client().inquiry().rules(Rules::default()).await?;
    let shown = shown(language, &report);
    let RulesReport { from, a_day, blocked, hidden_from, .. } = report;
    let a_day = a_day.unwrap_or(0);
    let mut choices = A_DAY.to_vec();
    // What was chosen elsewhere stays.
    if !choices.contains(&a_day) {
        choices.push(a_day);
    }
    let names = Names::read(site).await?;
    Ok(html! {
        section #rules {
            h2 { (language.say("rules")) }
            (seen::new_number(site, language))
            div.panel {
                form.flow method="post" action="/rules" {
                    (shown)
                    fieldset {
                        legend.quiet { (language.say("rules")) }
                        div.choices {
                            @for (who, value, name) in ASKERS {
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
                        (shown)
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
                        (shown)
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

pub(super) async fn change(site: &Site, language: Language, sent: &Sent) -> Outcome {
    let inquiries = site.client().inquiry();
    shown(language, &inquiries.rules(Rules::default()).await?).check(sent, language)?;
    let report = match sent.get("unblock") {
        "" => inquiries.rules(rules_of(sent)?).await?,
        who => site.client().call(BlockSearcher { who: who.to_owned(), blocked: false }).await?,
    };
    let next = "/settings#rules";
    Ok(report
        .hiding
        .map_or_else(|| Answer::Go(next.to_owned()), |hiding| seen::after_hiding(site, &hiding, next)))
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
            .split(',')
            .map(str::trim)
            .filter(|name| !name.is_empty())
            .map(str::to_owned)
            .collect(),
        show_to: Vec::new(),
    })
}
