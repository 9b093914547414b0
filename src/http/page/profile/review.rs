//! The one preview, and publishing no more than that.

use knackmesh_protocol::{
    consent::Present,
    limits::{LEASE_MAX_MS, SERIES_DEFAULT_MS},
    skill::{SkillId, Tier},
    summary::{Claim, Content},
    vocabulary::licence,
    wording::WordList,
};
use maud::{Markup, html};

use super::{
    audience::Audience,
    card::{self, Card, Titles},
    changes, dates, exposure,
    form::Form,
    hiding, levels, notifying,
    parts::{self, Names},
    renewal, seen,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    steps, word_list,
    words::{Language, Translate},
};
use crate::{
    api::{
        Error, PreviewReport, ProfileOrder, StatusReport,
        hub::{confirmations::origin, membership::Membership},
        publication::{
            Field, GetPublication, GetRenewal, GetWordList,
            proofs::{Issuers, ProofOffer},
            state::Renewal,
        },
    },
    client::publication::review::{Approval, Approved, digest},
    clock::now,
    page::{admin, labels::Labels},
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
    if lacks_job(site).await? {
        return Ok(Answer::Go("/start/cv".to_owned()));
    }
    if hiding::is_due(site).await? {
        return Ok(Answer::Go(hiding::PLACE.to_owned()));
    }
    let mut form = Form::of(language, asked);
    if !form.sent.get("seen").is_empty() && form.sent.all("show").next().is_none() {
        form.fault("", language.say("review-nothing-ticked"));
    }
    draw(site, &form).await
}

/// Whether she has neither published nor said anything of her work. Searches by job would miss her certificates.
async fn lacks_job(site: &Site) -> Result<bool, Error> {
    if site.status().await?.published_until.is_some()
        || !site.client().wallet().profile(ProfileOrder::default()).await?.claims.is_empty()
    {
        return Ok(false);
    }
    let draft = site.client().publication().review(None, Vec::new()).await?;
    Ok(draft.is_none_or(|draft| !draft.content.claims().iter().any(|claim| claim.skill().is_occupation())))
}

async fn draw(site: &Site, form: &Form) -> Outcome {
    let (language, sent, publication) = (form.language, &form.sent, site.client().publication());
    let hubs = publication.hubs().await?;
    let has_policy = hubs.is_empty() && !site.client().privacy().is_discreet().await?;
    let present = sent.parsed::<Present>("present")?.filter(|_| has_policy);
    let audience = Audience::read(site, sent).await?;
    let proving = match sent.get("offered") {
        // Any issuer can read a public profile, and her employer's own course looks like a school's.
        "" if audience.is_public() => Issuers::Remembered,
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
    let is_step = !sent.get("step").is_empty();
    let (title, place) = (language.say("review-title"), if is_step { steps::place() } else { "/profile" });
    let head = html! {
        @if is_step { (steps::progress(language, 3, !hubs.is_empty())) }
        div.head { h1 { (title) } p { (language.say("review-what")) } }
        (form.summary())
        (seen::new_number(site, language))
        (changes::list(site, language, &state, &unpublished).await?)
        (levels::choices(site, language, sent.get("step")).await?)
    };
    let live = html! {
        @if let Some(content) = state.published.as_ref().filter(|_| !unpublished.is_empty()) {
            details {
                summary { (language.say("review-published")) }
                div.flow {
                    p { (language.say("review-published-why")) }
                    (card(content))
                    button form="pause" { (language.say("home-hide")) }
                }
            }
        }
    };
    let other_forms = html! { (exposure::form(sent)) @if !live.0.is_empty() { form #pause hidden method="post" action="/hide" {} } };
    let exposed = site.client().privacy().exposure(preview.as_ref().map(|preview| &preview.content)).await?;
    let (warnings, is_discreet, returns) = (exposed.warnings.clone(), exposed.discreet, exposed.returns);
    let (links_profiles, exposed) =
        (exposed.facts.iter().any(|fact| fact.links_profiles()), exposure::section(language, &exposed));
    let Some(preview) = preview else {
        let body = html! {
            (head)
            div.empty {
                h2 { (language.say("review-empty")) }
                p { (language.say("review-empty-why")) }
                a.button.main-action href="/start/cv" { (language.say("home-create")) }
            }
            @if is_discreet { (exposed) }
            (live)
            (other_forms)
        };
        return Screen::with_form(title, "/profile", form, body);
    };
    let all = preview.all.as_ref().unwrap_or(&preview.content);
    let profile = site.client().wallet().profile(ProfileOrder::default()).await?;
    let (held, labels) = (&profile.claims, Labels::new(site, language));
    let is_title = |id: &SkillId| is_discreet && licence::is_named_credential(id);
    let excess = held.iter().filter(|row| all.claim(&row.skill).is_none() && !is_title(&row.skill));
    let excess: Vec<String> = excess.map(|row| labels.of(&row.skill)).collect();
    let mut unticked = site.profile().draft.as_ref().map(|draft| draft.skills.clone()).unwrap_or_default();
    unticked.retain(|one| {
        licence::is_exact(&one.skill)
            && all.claim(&one.skill).is_none()
            && held.iter().all(|row| row.skill != one.skill)
    });
    let unticked: Vec<String> = unticked.iter().map(|one| labels.of(&one.skill)).collect();
    let renewing = site.client().call(GetRenewal {}).await?;
    let is_visitor = site.client().hub().is_visitor().await?;
    let asked = if is_step { notifying::fields(site, form, false).await? } else { Markup::default() };
    let (is_public, offers) = (audience.is_public(), offers.unwrap_or_default());
    // Among confirmed employers, a school's proof tells nobody anything new.
    let shows_proofs = is_public || offers.iter().any(|offer| offer.chosen && !offer.proposed);
    let days = chosen_days(form, days_offered(&hubs), renewing);
    let until = days.parse::<u64>().ok().filter(|days| days_offered(&hubs).contains(days));
    let until = until.map(|days| now().plus_ms(days * DAY_MS)).or(status.published_until);
    let saved = if is_discreet { WordList::default() } else { site.client().call(GetWordList {}).await? };
    let waiting = site.profile().draft.as_ref().map(|draft| draft.offers.waiting.clone()).unwrap_or_default();
    let (published, is_unticked) = (preview.content.word_list(), preview.unticked.contains(&Field::Words));
    let words = html! {
        @if is_unticked { (word_list::fold(form, &saved, "word-list-saved")) }
        @else { (word_list::fold(form, published, "word-list-published")) }
        @if !saved.is_empty() { (word_list::question(form, &waiting, &saved)) }
    };
    let is_open =
        form.is_faulty("for") || preview.all.is_some() || preview.present != Present::default() && has_policy;
    let body = html! {
        (head)
        form.steps method="post" action="/others-see" data-draft[is_step] {
            input type="hidden" name="seen" value=(digest(all));
            input type="hidden" name="step" value=(sent.get("step"));
            (audience.shown(language))
            (audience.mark())
            div.onward {
                button.main-action { (language.say("review-publish")) }
                @if let Some(until) = until { small { (language.with("review-publish-why", [("until", dates::day(language, until).into())])) } }
            }
            @if is_visitor { (form.field("invitation", "app-invitation").secret().hint("review-visitor").required()) }
            (super::introduction::warnings(language, all, &preview.content, &warnings))
            section.shown.preview aria-labelledby="shown" {
                h2 #shown { (parts::line_icon("tab-seen")) (audience.heading(language)) }
                div {
                    a.edit href=(if is_step { "/start/check?edit=yes#details" } else { "/profile" }) { (language.say("review-edit")) }
                    (card(&preview.content))
                }
                p { (audience.footnote(language, preview.card.is_some())) }
            }
            @if !unticked.is_empty() {
                p.note.care {
                    (language.with("review-unticked", [("names", unticked.join(", ").into())])) " "
                    a href="/start/check?edit=yes#licences" { (language.say("review-unticked-back")) }
                }
            }
            @if !excess.is_empty() { p.note.care { (language.with("review-excess", [("names", excess.join(", ").into())])) } }
            (audience.ticks(labels, &preview, &profile.particulars, !saved.is_empty()))
            (words)
            @if shows_proofs { (proofs(language, &offers, &names)) }
            @if !asked.0.is_empty() { div.flow { h2.label { (language.say("notify-title")) } (asked) } }
            @if is_public || is_discreet || links_profiles {
                details open[is_discreet || links_profiles] data-wide { summary { (language.say("review-fold-discreet")) } (exposed) }
            } @else if returns {
                p.hint { (language.say("renew-offer")) " " a href="/profiles/renew" { (language.say("renew")) } }
            }
            details #options open[is_open] {
                summary { (language.say(if hubs.is_empty() { "review-fold-duration" } else { "review-fold-audience" })) }
                div.flow {
                    (audience.choice(form))
                    (duration(form, &status, days_offered(&hubs), renewing))
                    @if !shows_proofs { (proofs(language, &offers, &names)) }
                    (issuers(site, language, &preview.content, &names, &titles))
                    (selection(site, language, &preview, &titles))
                    @if has_policy { (policy(language, preview.present)) }
                    @else { input type="hidden" name="present" value=(Present::Ask.name()); }
                    @if !hubs.is_empty() { details { summary { (language.say("hubs-sees")) } (through_hubs(language, &hubs)) } }
                    (renewal::retention(language))
                    p { a href="/profiles" { (language.say("profiles-link")) } }
                    (record(language, &preview))
                }
            }
            (live)
        }
        (other_forms)
    };
    Screen::with_form(title, place, form, body)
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

pub(super) fn choice(name: &str, value: &str, is_chosen: bool, title: &str, why: &str) -> Markup {
    html! {
        label.choice {
            input type="radio" name=(name) value=(value) checked[is_chosen];
            span { b { (title) } (why) }
        }
    }
}

/// The value of the field `for`.
fn chosen_days(form: &Form, offered: [u64; 3], renewing: Renewal) -> String {
    let last = renewing.period_ms.map(|ms| ms / DAY_MS).filter(|days| offered.contains(days));
    match form.sent.get("for") {
        "" => last.unwrap_or(offered[0]).to_string(),
        days => days.to_owned(),
    }
}

fn duration(form: &Form, status: &StatusReport, offered: [u64; 3], renewing: Renewal) -> Markup {
    let (language, chosen) = (form.language, chosen_days(form, offered, renewing));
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
    html! {
        section.note.care aria-labelledby="through-hub" {
            h2 #through-hub { (language.with("review-hub", [("hub", labels(hubs).into())])) }
            ul {
                li { (language.say("review-hub-offline")) }
                li { (language.say("review-hub-membership")) }
                @for name in ["review-hub-cannot", "review-hub-can", "review-hub-hiding"] { li { (language.say(name)) } }
            }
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
    let audience = Audience::read(site, &form.sent).await?;
    form.check(&audience.shown(language));
    if audience.widens_unseen(&form.sent) {
        form.fault("", language.say("audience-check-public"));
        // These were ticked for confirmed employers.
        form.sent.remove("proof");
    }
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
    let visibility = Some(audience.into_visibility());
    let approval = Approval {
        seen,
        unseen: ids("unseen"),
        claims,
        proofs_from,
        lease_ms,
        present,
        visibility,
        words: word_list::read(&form),
    };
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
    let approved = site.client().publication().publish_approved(approval).await;
    if let Ok(Approved::Published { offers_new_number }) = approved {
        site.profile().offers_new_number |= offers_new_number;
        site.profile().draft = None;
    }
    match approved {
        Ok(Approved::Published { .. }) if form.sent.get("step").is_empty() => {
            return Ok(Answer::Go("/home".to_owned()));
        }
        Ok(Approved::Published { .. }) => return notifying::onward(site, &form.sent, "/home").await,
        Ok(Approved::Unseen) => form.fault("", language.say("review-changed")),
        Ok(Approved::NothingChosen) => form.fault("", language.say("review-nothing-ticked")),
        Err(error) => form.error("", &error),
    }
    draw(site, &form).await
}
