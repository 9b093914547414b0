//! "Check what employers will see", and publishing no more than that.

use knackmesh_protocol::{
    consent::Present,
    limits::{LEASE_MAX_MS, SERIES_DEFAULT_MS},
    skill::{SkillId, Tier},
    summary::{Claim, Content},
    vocabulary::licence,
};
use maud::{Markup, html};

use super::{
    card::{self, Card, Titles},
    changes, dates, exposure,
    form::Form,
    levels, notifying,
    parts::{self, Names},
    renewal,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    steps,
    words::{Language, Translate},
};
use crate::{
    api::{
        PreviewReport, ProfileOrder, StatusReport,
        hub::{confirmations::origin, membership::Membership},
        publication::{
            GetPublication, GetRenewal,
            proofs::{Issuers, ProofOffer},
            state::Renewal,
        },
    },
    client::publication::review::{Approval, Approved, digest},
    clock::now,
    page::{admin, labels::Labels, shown::Shown},
};

const DAY_MS: u64 = 24 * 60 * 60 * 1000;

/// For how many days somebody can be found. The first is the default.
fn days_offered(hubs: &[Membership]) -> [u64; 3] {
    match hubs {
        [] => [LEASE_MAX_MS / DAY_MS, 3, 1],
        _ => [SERIES_DEFAULT_MS / DAY_MS, 60, 30],
    }
}

pub(super) async fn show(site: &Site, language: Language, asked: Sent) -> Outcome {
    if site.home().replaced_by()?.is_some() {
        return Ok(Answer::Go("/profiles".to_owned()));
    }
    let mut form = Form::of(language, asked);
    if !form.sent.get("seen").is_empty() && form.sent.all("show").next().is_none() {
        form.fault("", language.say("review-nothing-ticked"));
    }
    draw(site, &form).await
}

async fn draw(site: &Site, form: &Form) -> Outcome {
    let (language, sent, publication) = (form.language, &form.sent, site.client().publication());
    let hubs = publication.hubs().await?;
    let has_policy = hubs.is_empty() && !site.client().privacy().is_discreet().await?;
    let present = sent.parsed::<Present>("present")?.filter(|_| has_policy);
    let proving = match sent.get("offered") {
        "" => Issuers::Proposed,
        _ => Issuers::Named(sent.all("proof").map(str::to_owned).collect()),
    };
    let offered = publication.review_with(present, sent.claims("show"), proving).await?;
    let (preview, offers) = offered.map(|offered| (offered.preview, offered.proof_offers)).unzip();
    let (names, status, state) =
        (Names::read(site).await?, site.status().await?, site.client().call(GetPublication).await?);
    let label = language.with("person", [("code", parts::person(&status.view).into())]);
    let drafted = preview.as_ref().map(|preview| preview.all.as_ref().unwrap_or(&preview.content));
    let titles = publication.titles_in(&[drafted, state.published.as_ref()]).await?;
    let card = |content: &Content| {
        Card::of(site, language, label.clone(), content).with_titles(&titles).render(language)
    };
    let unpublished = state.changes(preview.as_ref().map(|preview| &preview.content));
    let changes = changes::list(site, language, &state, &unpublished).await?;
    let levels = levels::choices(site, language, sent.get("step")).await?;
    let is_step = !sent.get("step").is_empty();
    let asked = if is_step { notifying::fields(site, form, false).await? } else { Markup::default() };
    let title = language.say(if asked.0.is_empty() { "review-title" } else { "notify-title" });
    let place = if is_step { steps::place() } else { "/profile" };
    let what = match (hubs.iter().any(|hub| hub.members_only), &state.published) {
        (true, _) => language.with("review-members", [("hub", labels(&hubs).into())]),
        (false, Some(_)) => language.say("review-what"),
        (false, None) => language.say("review-unpublished"),
    };
    let head = html! {
        @if !is_step { div.head { h1 { (title) } p { (what) } } }
        @else { (steps::head(language, 4, &title, &if asked.0.is_empty() { what.clone() } else { language.say("notify-what") })) }
        (form.summary())
        (changes)
        (levels)
    };
    let live = html! {
        @if let Some(content) = state.published.as_ref().filter(|_| !unpublished.is_empty()) {
            section.shown aria-labelledby="published" {
                h2 #published { (language.say("review-published")) }
                div.flow {
                    p { (language.say("review-published-why")) }
                    (card(content))
                    form method="post" action="/hide" { button { (language.say("home-hide")) } }
                }
            }
        }
    };
    let exposed = site.client().privacy().exposure(preview.as_ref().map(|preview| &preview.content)).await?;
    let warnings = exposed.warnings.clone();
    let (is_discreet, exposed) = (exposed.discreet, exposure::section(language, &exposed));
    let Some(preview) = preview else {
        let body = html! {
            (head)
            div.empty {
                h2 { (language.say("review-empty")) }
                p { (language.say("review-empty-why")) }
                a.button.main-action href="/start/cv" { (language.say("home-create")) }
            }
            @if is_discreet { (exposed) (exposure::form(sent)) }
            (live)
        };
        return Screen::with_form(title, "/profile", form, body);
    };
    let all = preview.all.as_ref().unwrap_or(&preview.content);
    let held = site.client().wallet().profile(ProfileOrder::default()).await?.claims;
    let is_title = |id: &SkillId| is_discreet && licence::is_named_credential(id);
    let excess = held.iter().filter(|row| all.claim(&row.skill).is_none() && !is_title(&row.skill));
    let excess: Vec<String> = excess.map(|row| Labels::new(site, language).of(&row.skill)).collect();
    let mut unticked = site.profile().licences.clone();
    unticked.retain(|one| {
        is_step && all.claim(&one.skill).is_none() && held.iter().all(|row| row.skill != one.skill)
    });
    let unticked: Vec<String> =
        unticked.iter().map(|one| Labels::new(site, language).of(&one.skill)).collect();
    // Somebody who came for a certificate has not been asked for her job, and searches by job would miss her.
    let lacks_job =
        !is_step && held.is_empty() && !all.claims().iter().any(|claim| claim.skill().is_occupation());
    let renewing = site.client().call(GetRenewal {}).await?;
    let is_visitor = site.client().hub().is_visitor().await?;
    let fold = |name: &str, is_open: bool, body: Markup| html! { details open[is_open] data-wide { summary { (language.say(name)) } (body) } };
    let body = html! {
        (head)
        @if lacks_job {
            div.note.care { p { (language.say("review-no-job")) } p { a.button.main-action href="/start/cv" { (language.say("review-add-job")) } } }
        }
        form.flow method="post" action="/others-see" data-draft[is_step] {
            input type="hidden" name="seen" value=(digest(all));
            (audience(language, &hubs))
            input type="hidden" name="step" value=(sent.get("step"));
            @if is_visitor { (form.field("invitation", "app-invitation").secret().hint("review-visitor").required()) }
            @if !asked.0.is_empty() { div.flow.narrow { (asked) } p { (what) } }
            div.split {
                div.flow {
                    (super::introduction::warnings(language, all, &preview.content, &warnings))
                    section.shown aria-labelledby="shown" {
                        h2 #shown { (language.say(if unpublished.is_empty() { "review-card" } else { "review-draft" })) }
                        div.flow { (card(&preview.content)) (issuers(site, language, &preview.content, &names, &titles)) }
                    }
                    @if !unticked.is_empty() {
                        p.note.care {
                            (language.with("review-unticked", [("names", unticked.join(", ").into())])) " "
                            a href="/start/check#licences" { (language.say("review-unticked-back")) }
                        }
                    }
                    @if !excess.is_empty() { p.note.care { (language.with("review-excess", [("names", excess.join(", ").into())])) } }
                    p { a href=(if is_step { "/start/check" } else { "/profile" }) { (language.say("review-edit")) } }
                }
                (fold("review-fold-private", false, stays(language, !preview.content.introduction().text().is_empty())))
            }
            (proofs(language, &offers.unwrap_or_default(), &names))
            (fold("review-fold-discreet", is_discreet || !sent.get("count").is_empty(), exposed))
            (fold("review-fold-duration", form.is_faulty("for"), duration(form, &status, days_offered(&hubs), renewing)))
            @if !hubs.is_empty() { (fold("hubs-sees", false, through_hubs(language, &hubs))) }
            p.actions {
                button.main-action[!lacks_job] { (language.say("review-publish")) }
                span.soft { (language.say("review-publish-why")) }
            }
            (renewal::retention(language))
            div {
                (selection(site, language, &preview, &titles))
                @if has_policy { (policy(language, preview.present)) }
                @else { input type="hidden" name="present" value=(Present::Ask.name()); }
                (record(language, &preview))
            }
        }
        (exposure::form(sent))
        (live)
    };
    Screen::with_form(title, place, form, body)
}

/// Who can read what is published. The card itself is compared when it is approved.
fn audience(language: Language, hubs: &[Membership]) -> Shown {
    let is_for_members = hubs.iter().any(|hub| hub.members_only);
    let now = match is_for_members {
        true => language.with("review-members", [("hub", labels(hubs).into())]),
        false => language.say("review-what"),
    };
    Shown::new().fact("audience", &is_for_members, now)
}

fn claim_name(site: &Site, language: Language, content: &Content, claim: &Claim, titles: &Titles) -> String {
    let name = || card::name(site, language, claim.skill(), content.label(claim.skill(), site.vocabulary()));
    titles.get(claim.skill()).cloned().unwrap_or_else(name)
}

/// The issuer and the month of each certificate, which are published too.
fn issuers(site: &Site, language: Language, content: &Content, names: &Names, titles: &Titles) -> Markup {
    // A badge has one line, under the title that names its issuer.
    let is_said = |badge: &Claim| {
        content.claims().iter().any(|one| origin::issuer(one.skill(), badge.skill()).is_some())
    };
    html! {
        @for (claim, backing) in content.claims().iter().filter(|claim| !is_said(claim)).filter_map(|claim| Some((claim, claim.backing()?))) {
            p.hint {
                (language.with("review-issuer", [
                    ("name", claim_name(site, language, content, claim, titles).into()),
                    ("who", names.of(language, backing.issuer.as_str()).into()),
                    ("month", backing.awarded.to_string().into()),
                ]))
                @if claim.tier() == Tier::Evidence { " (" (language.say("profile-evidence")) ")" }
            }
        }
    }
}

/// A tick for each issuer that has sent copies, or that was ticked before.
fn proofs(language: Language, offers: &[ProofOffer], names: &Names) -> Markup {
    let offers: Vec<_> = offers.iter().filter(|one| one.has_copies || (one.decided && one.chosen)).collect();
    let unfit: Vec<&str> = offers.iter().flat_map(|one| &one.on_request).map(String::as_str).collect();
    html! {
        @if !offers.is_empty() {
            fieldset #proofs {
                legend.label { (language.say("review-proofs")) }
                input type="hidden" name="offered" value="yes";
                div.choices {
                    @for offer in offers {
                        @let who = offer.name.clone().unwrap_or_else(|| names.of(language, offer.issuer.as_str()));
                        @let sentence = if offer.proposed { "review-proof-school" } else { "review-proof-employer" };
                        label.choice {
                            input type="checkbox" name="proof" value=(offer.issuer) checked[offer.chosen];
                            span { (language.with(sentence, [("who", who.into())])) }
                        }
                    }
                }
                @if !unfit.is_empty() { p.hint { (language.with("review-proof-full", [("titles", unfit.join(", ").into())])) } }
            }
        }
    }
}

fn choice(name: &str, value: &str, is_chosen: bool, title: &str, why: &str) -> Markup {
    html! {
        label.choice {
            input type="radio" name=(name) value=(value) checked[is_chosen];
            span { b { (title) } (why) }
        }
    }
}

fn duration(form: &Form, status: &StatusReport, offered: [u64; 3], renewing: Renewal) -> Markup {
    let last = renewing.period_ms.map(|ms| ms / DAY_MS).filter(|days| offered.contains(days));
    let (language, default) = (form.language, last.unwrap_or(offered[0]).to_string());
    let chosen = Some(form.sent.get("for")).filter(|days| !days.is_empty()).unwrap_or(&default);
    html! {
        fieldset id="for" {
            legend.label { (language.say("review-duration")) }
            (form.at("for"))
            div.durations {
                @for days in offered {
                    @let until = dates::moment(language, now().plus_ms(days * DAY_MS));
                    (choice("for", &days.to_string(), chosen == days.to_string(), &language.with("days", [("days", days.into())]), &until))
                }
                @if let Some(until) = status.published_until {
                    (choice("for", "same", chosen == "same", &language.say("review-same"), &dates::moment(language, until)))
                }
            }
        }
        (renewal::every_visit(form, renewing))
    }
}

/// Everything that could be published, with ticks at what is on the card.
fn selection(site: &Site, language: Language, preview: &PreviewReport, titles: &Titles) -> Markup {
    let all = preview.all.as_ref().unwrap_or(&preview.content);
    let follows = |claim: &Claim, content: &Content| {
        origin::is_of_any(claim.skill(), content.claims().iter().map(Claim::skill))
    };
    // A badge's issuer goes with its badge, unless it alone was left out.
    let (origins, listed): (Vec<&Claim>, Vec<&Claim>) = all.claims().iter().partition(|claim| {
        follows(claim, all)
            && follows(claim, &preview.content) == preview.content.claim(claim.skill()).is_some()
    });
    html! {
        details open[preview.all.is_some()] {
            @for claim in origins { input type="hidden" name="origin" value=(claim.skill()); }
            summary { (language.say("review-leave-out")) }
            ul.keep.narrow {
                @for claim in listed {
                    @let is_shown = preview.content.claim(claim.skill()).is_some();
                    li {
                        @if !is_shown { input type="hidden" name="unseen" value=(claim.skill()); }
                        label {
                            input type="checkbox" name="show" value=(claim.skill()) checked[is_shown];
                            span { b { (claim_name(site, language, all, claim, titles)) } }
                        }
                    }
                }
            }
            p { button formmethod="get" formaction="/others-see" { (language.say("review-update")) } }
        }
    }
}

fn policy(language: Language, chosen: Present) -> Markup {
    html! {
        details open[chosen != Present::default()] {
            summary { (language.say("review-policy")) }
            fieldset.narrow {
                legend.quiet { (language.say("review-policy")) }
                div.choices {
                    @for policy in Present::ALL {
                        @let name = format!("review-policy-{}", policy.name().replace('_', "-"));
                        (choice("present", policy.name(), policy == chosen, &language.say(&name), &language.say(&format!("{name}-why"))))
                    }
                }
            }
        }
    }
}

fn labels(hubs: &[Membership]) -> String {
    hubs.iter().map(Membership::label).collect::<Vec<_>>().join(", ")
}

/// What publishing through a hub means.
fn through_hubs(language: Language, hubs: &[Membership]) -> Markup {
    let is_public = hubs.iter().all(|hub| !hub.members_only);
    html! {
        section.note.care aria-labelledby="through-hub" {
            h2 #through-hub { (language.with("review-hub", [("hub", labels(hubs).into())])) }
            ul {
                li { (language.say("review-hub-offline")) }
                li { (language.say(if is_public { "review-hub-membership" } else { "review-hub-members-only" })) }
                @for name in ["review-hub-cannot", "review-hub-can", "review-hub-hiding"] { li { (language.say(name)) } }
            }
        }
    }
}

fn stays(language: Language, has_introduction: bool) -> Markup {
    html! {
        div.flow {
            section.stays {
                h2 { (language.say("review-private")) }
                ul { @for name in [if has_introduction { "review-private-name-unless" } else { "review-private-name" }, "review-private-cv", "review-private-rest"] { li { (language.say(name)) } } }
            }
            p { a href="/profiles" { (language.say("profiles-link")) } }
        }
    }
}

fn record(language: Language, preview: &PreviewReport) -> Markup {
    html! {
        details {
            summary { (language.say("specialists")) }
            p.raw lang="en" {
                (preview.bytes) " bytes and a signature\npseudonym  " (preview.view) "\nnode       " (preview.node)
                "\nheadline   " (preview.content.headline_with_words())
                @for claim in preview.content.claims() {
                    "\nclaim      " (claim.skill().as_str()) "\n  " @if let Some(level) = claim.level() { "level " (level) ", " } "tier " (claim.tier())
                    @if let Some(backing) = claim.backing() {
                        "\n  issuer " (backing.issuer) ", awarded " (backing.awarded) "\n  commitment " (backing.commitment)
                    }
                }
                @for line in &preview.left_out { "\nleft out   " (line) }
            }
        }
    }
}

/// Publishes what the card showed. Anything else is shown first.
pub(super) async fn publish(site: &Site, language: Language, sent: Sent) -> Outcome {
    let mut form = Form::of(language, sent);
    let hubs = site.client().publication().hubs().await?;
    let offered = days_offered(&hubs);
    form.check(&audience(language, &hubs));
    let lease_ms = match form.sent.get("for") {
        "same" => site.status().await?.published_until.map(|until| until.since_ms(now())),
        days => days.parse::<u64>().ok().filter(|days| offered.contains(days)).map(|days| days * DAY_MS),
    };
    let (Some(lease_ms), Some(present)) = (lease_ms, form.sent.parsed::<Present>("present")?) else {
        form.fault("for", language.say("review-incomplete"));
        return draw(site, &form).await;
    };
    let ids = |name: &str| form.sent.all(name).filter_map(|id| id.parse().ok()).collect::<Vec<SkillId>>();
    let seen = form.sent.get("seen").to_owned();
    let proofs_from = form.sent.all("proof").map(str::to_owned).collect();
    let claims = form.sent.claims("show").iter().filter_map(|id| id.parse().ok()).collect();
    let approval =
        Approval { seen, unseen: ids("unseen"), claims, proofs_from, lease_ms, present, visibility: None };
    if !form.has_faults() && !form.sent.get("invitation").is_empty() {
        admin::hubs::accept_as_visitor(site, &mut form).await?;
    }
    if !form.has_faults() {
        notifying::save(site, &mut form).await?;
    }
    if form.has_faults() {
        return draw(site, &form).await;
    }
    renewal::save_every_visit(site, &form.sent).await?;
    match site.client().publication().publish_approved(approval).await {
        Ok(Approved::Published) if form.sent.get("step").is_empty() => {
            return Ok(Answer::Go("/home".to_owned()));
        }
        Ok(Approved::Published) => return notifying::onward(site, &form.sent, "/home").await,
        Ok(Approved::Unseen) => form.fault("", language.say("review-changed")),
        Ok(Approved::NothingChosen) => form.fault("", language.say("review-nothing-ticked")),
        Err(error) => form.error("", &error),
    }
    draw(site, &form).await
}
