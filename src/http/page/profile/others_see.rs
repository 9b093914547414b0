//! Exactly what others read of the holder, and how it gets out: only as it stood on this screen.

use knackmesh_protocol::{
    consent::Present,
    limits::LEASE_MAX_MS,
    skill::Tier,
    summary::{Claim, Content},
    vocabulary::licence,
};
use maud::{Markup, html};

use super::{
    dates,
    parts::{self, Names, person},
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::Language,
};
use crate::{
    api::{ClaimsOrder, Error, Exit, PreviewReport},
    client::publication::Publish,
    clock::now,
};

pub(crate) const DAY_MS: u64 = 24 * 60 * 60 * 1000;
/// For how many days somebody can be found; the last is the longest that the network allows.
pub(crate) const DAYS: [u64; 3] = [1, 3, LEASE_MAX_MS / DAY_MS];

/// Every claim, whatever was chosen before.
fn everything() -> ClaimsOrder {
    ClaimsOrder { show: vec!["all".to_owned()], leave_out: Vec::new() }
}

/// All but what was unticked on the form, whose lines are those of `all`: what comes later is shown unless it is unticked, too.
fn ticked(sent: &Sent, all: &Content) -> ClaimsOrder {
    let ticked: Vec<&str> = sent.all("show").collect();
    let skills = all.claims().iter().map(|claim| claim.skill().to_string());
    let leave_out: Vec<String> = skills.filter(|skill| !ticked.contains(&skill.as_str())).collect();
    if leave_out.is_empty() { everything() } else { ClaimsOrder { show: Vec::new(), leave_out } }
}

pub(crate) async fn show(site: &Site, language: Language, asked: &Sent) -> Outcome {
    draw(site, language, asked, false).await
}

async fn preview(site: &Site, present: Option<Present>, claims: ClaimsOrder) -> Result<PreviewReport, Error> {
    site.client().publication().preview(Publish { present, claims, ..Publish::default() }).await
}

/// What tells one content from another, so that nothing else is published than what was on the screen.
fn digest(content: &Content) -> String {
    blake3::hash(serde_json::to_string(content).unwrap_or_default().as_bytes()).to_hex().to_string()
}

async fn draw(site: &Site, language: Language, asked: &Sent, is_changed: bool) -> Outcome {
    let title = language.say("menu-others-see");
    let present = asked.parsed("present")?;
    // What was ticked, or what the last publication showed; everything where nothing of that is left.
    let claims = ClaimsOrder { show: asked.all("show").map(str::to_owned).collect(), leave_out: Vec::new() };
    let found = match preview(site, present, claims).await {
        Err(refusal) if refusal.exit == Exit::NoConsent => preview(site, present, everything()).await,
        found => found,
    };
    let (names, status) = (Names::read(site).await?, site.status().await?);
    let publication = site.client().publication().state().await?;
    let live = html! { @if let Some(content) = &publication.published { (published(site, language, content, &names)) } };
    let preview = match found {
        Ok(preview) => preview,
        Err(refusal) if refusal.exit == Exit::NoConsent => {
            let body = html! {
                div.head { h1 { (title) } }
                (live)
                div.empty {
                    h2 { (language.say(if publication.published.is_some() { "see-draft-empty" } else { "see-nothing" })) }
                    p { (language.say("see-nothing-why")) }
                    a.button.main-action href="/badges/add" { (language.say("badges-add")) }
                    a href="/badges#word" { (language.say("see-word")) }
                }
            };
            return Screen::of(title, "/others-see", body);
        }
        Err(refusal) => return Err(refusal),
    };
    let all = preview.all.as_ref().unwrap_or(&preview.content);
    let is_renewal = status.published_until.is_none() || publication.lease_ending.is_some();
    let is_outdated = publication.differs_from(&preview.content);
    let body = html! {
        div.head { h1 { (title) } p { (language.say(if publication.published.is_some() { "see-all" } else { "see-unpublished" })) } }
        @if is_outdated { (live) }
        @if is_changed {
            div.note.care role="alert" { strong { (language.say("see-changed")) } p { (language.say("see-changed-why")) } }
        }
        form.flow method="post" action="/others-see" {
            input type="hidden" name="seen" value=(digest(all));
            div.split {
                (shown(site, language, &preview, &names, if is_outdated { "see-draft" } else { "see-shown" }))
                (stays(language, &preview))
            }
            div.split.even {
                fieldset {
                    legend { (language.say("see-long")) }
                    div.choices {
                        @if let Some(until) = status.published_until {
                            (choice("for", "same", !is_renewal, &language.say("see-same"), &dates::moment(language, until)))
                        }
                        @for days in DAYS {
                            @let until = dates::moment(language, now().plus_ms(days * DAY_MS));
                            (choice("for", &days.to_string(), days == 1 && is_renewal, &language.with("days", [("days", days.into())]), &until))
                        }
                    }
                }
                fieldset {
                    legend { (language.say("see-present")) }
                    div.choices {
                        @for policy in Present::ALL {
                            @let name = format!("present-{}", policy.name().replace('_', "-"));
                            (choice("present", policy.name(), policy == preview.present, &language.say(&name), &language.say(&format!("{name}-why"))))
                        }
                    }
                }
            }
            p.actions {
                button.main-action { (language.say("see-publish")) }
                span.soft { (language.say("see-publish-why")) }
            }
        }
    };
    Screen::of(title, "/others-see", body)
}

fn choice(name: &str, value: &str, is_chosen: bool, title: &str, why: &str) -> Markup {
    html! {
        label.choice {
            input type="radio" name=(name) value=(value) checked[is_chosen];
            span { b { (title) } (why) }
        }
    }
}

/// What others read now, where that is not the draft.
fn published(site: &Site, language: Language, content: &Content, names: &Names) -> Markup {
    html! {
        section.shown aria-labelledby="published" {
            h2 #published { (language.say("see-published")) }
            div.flow {
                p { (language.say("see-published-why")) }
                ul.keep { @for claim in content.claims() { li { (line(site, language, content, claim, names)) } } }
                (terms(language, content))
                form method="post" action="/hide" { button { (language.say("hide")) } }
            }
        }
    }
}

fn terms(language: Language, content: &Content) -> Markup {
    let terms = content.terms();
    let listed = |items: Vec<String>| items.join(", ");
    let facts = [
        ("term-region", listed(terms.region.iter().map(ToString::to_string).collect())),
        ("term-languages", listed(terms.languages.iter().map(ToString::to_string).collect())),
        (
            "term-modes",
            listed(terms.modes.iter().map(|mode| language.say(&format!("mode-{}", mode.name()))).collect()),
        ),
        ("term-available", listed(terms.available.iter().map(ToString::to_string).collect())),
    ];
    html! {
        dl.facts {
            @for (name, value) in facts.iter().filter(|(_, value)| !value.is_empty()) {
                div { dt { (language.say(name)) } dd { (value) } }
            }
        }
    }
}

/// All that could be shown, with ticks at what will be.
fn shown(site: &Site, language: Language, preview: &PreviewReport, names: &Names, heading: &str) -> Markup {
    let content = preview.all.as_ref().unwrap_or(&preview.content);
    html! {
        section.shown aria-labelledby="shown" {
            h2 #shown { (language.say(heading)) }
            div.flow {
                div {
                    h3 { (language.with("person", [("code", person(&preview.view).into())])) }
                    p.hint { (language.say("see-person-why")) }
                }
                p { (language.say("see-untick")) }
                ul.keep {
                    @for claim in content.claims() {
                        li {
                            label {
                                input type="checkbox" name="show" value=(claim.skill()) checked[preview.content.claim(claim.skill()).is_some()];
                                span { (line(site, language, content, claim, names)) }
                            }
                        }
                    }
                }
                (terms(language, content))
                p.hint { a href="/badges#terms" { (language.say("see-terms")) } }
            }
        }
    }
}

/// A skill with what stands behind it.
fn line(site: &Site, language: Language, content: &Content, claim: &Claim, names: &Names) -> Markup {
    html! {
        b { (content.label(claim.skill(), site.vocabulary())) }
        @if !licence::is_exact(claim.skill()) { ", " (parts::level(language, claim.level())) }
        small {
            @match claim.backing() {
                Some(backing) => {
                    (language.with("see-badge", [
                        ("who", names.of(language, backing.issuer.as_str()).into()),
                        ("month", backing.awarded.to_string().into()),
                    ]))
                    @if claim.tier() == Tier::Evidence { ". " (language.say("by-work")) }
                }
                None => { (language.say("own-word")) }
            }
        }
    }
}

fn stays(language: Language, preview: &PreviewReport) -> Markup {
    html! {
        div.flow {
            section.stays {
                h2 { (language.say("stays")) }
                ul { @for name in ["stays-name", "stays-badges", "stays-rest"] { li { (language.say(name)) } } }
                p.hint { (language.say("stays-never")) }
            }
            section.note.care { strong { (language.say("guess")) } p { (language.say("guess-why")) } }
            details {
                summary { (language.say("see-exact")) }
                button.slim formmethod="get" formaction="/others-see" { (language.say("see-again")) }
                p.raw {
                    (preview.bytes) " bytes and a signature\npseudonym  " (preview.view) "\nnode       " (preview.node)
                    "\nheadline   " (preview.content.headline())
                    @for claim in preview.content.claims() {
                        "\nclaim      " (claim.skill().as_str()) "\n  level " (claim.level()) ", tier " (claim.tier())
                        @if let Some(backing) = claim.backing() {
                            "\n  issuer " (backing.issuer) ", awarded " (backing.awarded) "\n  commitment " (backing.commitment)
                        }
                    }
                    @for line in &preview.left_out { "\nleft out   " (line) }
                }
            }
        }
    }
}

/// Publishes what the screen showed. What changed since is shown first.
pub(crate) async fn publish(site: &Site, language: Language, sent: &Sent) -> Outcome {
    let unclear =
        || Error::new(Exit::Usage, "the form is incomplete", "choose for how long, and who gets your badges");
    let present: Present = sent.get("present").parse().map_err(|_| unclear())?;
    let all = preview(site, Some(present), everything()).await?;
    if digest(&all.content) != sent.get("seen") {
        return draw(site, language, sent, true).await;
    }
    let claims = ticked(sent, &all.content);
    if claims.leave_out.len() == all.content.claims().len() {
        return Err(Error::new(
            Exit::NoConsent,
            "no skill is ticked",
            "go back, and tick what others may see",
        ));
    }
    let lease_ms = match sent.get("for") {
        "same" => site.status().await?.published_until.map_or(DAY_MS, |until| until.since_ms(now())),
        days => days.parse::<u64>().ok().filter(|days| DAYS.contains(days)).ok_or_else(unclear)? * DAY_MS,
    };
    let publish = Publish { lease_ms, present: Some(present), claims, ..Publish::default() };
    site.client().publication().announce(publish).await?;
    Ok(Answer::Go("/".to_owned()))
}
