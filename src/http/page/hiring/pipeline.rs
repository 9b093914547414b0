//! A saved job's screen: its candidates, stage by stage.

use knackmesh_protocol::{place::Within, time::Timestamp};
use maud::{Markup, html};

use super::{
    JOBS,
    cards::{self, Bar, Cards, Compared},
    dates, facts,
    form::Form,
    hosting,
    labels::Labels,
    parts::{Names, tag},
    points, requirements, saved,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    to_job,
    words::Language,
};
use crate::{
    api::{Code, Error},
    client::{
        hiring::{Candidate, CandidatePage, CandidateState, JobDraft, SavedJob, Selection, Stage},
        jobs::OwnPosting,
    },
    clock::now,
};

/// The address has `tab`, `page`, `select` and `since`, the start of the visit: new matches keep their mark during it.
pub(super) async fn show(site: &Site, number: u64, form: Form) -> Outcome {
    let (language, hiring) = (form.language, site.client().hiring());
    let stage: Stage = form.sent.get("tab").parse().unwrap_or_default();
    let since = form.sent.get("since").parse().ok().map(Timestamp::from_unix_ms);
    let skip = cards::skipped(&form.sent);
    let page = match hiring
        .candidates(number, &update!(Selection { skip, since, most: cards::PAGE, ..Selection::of(stage) }))
        .await
    {
        Err(error) if error.code == Code::SAVED_JOB_NOT_FOUND => return Ok(Answer::Nothing),
        page => page?,
    };
    let CandidatePage { job, total, candidates, .. } = &page;
    if stage == Stage::Matches && job.counts.new > 0 && !form.has_faults() {
        if since.is_none() && skip == 0 && form.sent.get("select").is_empty() {
            return Ok(Answer::Go(format!("/hire/{number}?since={}", now().unix_ms())));
        }
        hiring.mark_seen(number).await?;
    }
    let (draft, posting) = (hiring.draft(number).await?, hiring.posting(job).await?);
    let (names, is_connected) = (Names::read(site).await?, site.status().await?.peers > 0);

    let visit = since.map(|since| format!("since={}&", since.unix_ms())).unwrap_or_default();
    let tab = |stage: Stage| format!("/hire/{number}?{visit}tab={}", stage.as_str());
    let can_select = |one: &Candidate| match stage {
        Stage::Matches => one.can_be_contacted,
        Stage::Closed => false,
        _ => one.profile.is_some() && *total > 1,
    };
    let selectable: Vec<&str> =
        candidates.iter().filter(|one| can_select(one)).map(|one| one.view.as_str()).collect();
    let selected = cards::selected(&form.sent, &selectable);
    let here = format!("{}&page={}&", tab(stage), skip / cards::PAGE + 1);
    let (compare, contact) = (format!("/hire/{number}/compare"), format!("/hire/{number}/contact"));
    let bar = Bar {
        select: Some((&here, selectable.len())),
        compare: Some(&compare),
        contact: (stage == Stage::Matches).then_some(contact.as_str()),
        hidden: Some(("tab", stage.as_str().to_owned())),
        selected: selected.len(),
    };
    let unconfirmed = hosting::unconfirmed(site, language).await?;
    let shown = Cards { site, language, town: draft.advert.town };
    let body = html! {
        (head(site, language, job, &draft, posting.as_ref()))
        (unconfirmed)
        (form.summary())
        nav.stages aria-label=(language.say("hire-stages")) {
            @for other in Stage::ALL {
                a href=(tab(other)) aria-current=[(other == stage).then_some("page")] {
                    (stage_name(language, other)) " " (job.counts.of(other))
                    @if other == Stage::Matches && job.counts.new > 0 {
                        " " b { "(" (language.with("hire-tab-new", [("n", job.counts.new.into())])) ")" }
                    }
                }
            }
        }
        section aria-labelledby="stage" {
            h2.quiet #stage { (stage_name(language, stage)) }
            @if *total == 0 { div.empty { (nobody(language, job, stage, is_connected)) } } @else {
                ol.list {
                    @for one in candidates {
                        @let tick = can_select(one).then(|| selected.contains(&one.view.as_str()));
                        li.panel.match { (candidate(shown, number, one, &names.person(language, &one.view), tick, &form)) }
                    }
                }
            }
            (cards::pager(language, &format!("{}&", tab(stage)), skip, *total))
            @if !selectable.is_empty() { (cards::bar(language, &bar)) }
        }
        @if stage == Stage::Matches && job.filled.is_none() { (search_state(language, job)) }
        p { a.button.slim.grave href={ "/hire/" (number) "/delete" } { (language.say("hire-delete")) } }
    };
    Screen::with_form(job.title.clone(), JOBS, &form, body)
}

fn stage_name(language: Language, stage: Stage) -> String {
    language.say(&format!("hire-stage-{}", stage.as_str()))
}

fn head(
    site: &Site,
    language: Language,
    job: &SavedJob,
    draft: &JobDraft,
    posting: Option<&OwnPosting>,
) -> Markup {
    let labels = Labels::new(site, language);
    let required = requirements::names(language, labels, &draft.advert.required);
    html! {
        div.job-head {
            div.row-head {
                h1 { (job.title) " " span.soft { "· " (saved::location(language, job)) } }
                @if job.filled.is_none() {
                    div.actions {
                        a.button href={ "/hire/" (job.number) "/edit" } { (language.say("hire-edit")) }
                        @if posting.is_none() { a.button href={ "/hire/" (job.number) "/post" } { (language.say("hire-post")) } }
                        a.button href={ "/hire/" (job.number) "/fill" } { (language.say("hire-filled")) }
                    }
                }
            }
            @if job.town.is_none() && job.filled.is_none() {
                p.note {
                    (language.say("hire-no-town")) " "
                    a href={ "/hire/" (job.number) "/edit" } { (language.say("hire-add-town")) }
                }
            }
            @if !required.is_empty() { p.soft { (language.say("hire-required")) ": " (required.join(", ")) } }
            @if !job.unread.is_empty() && job.filled.is_none() {
                p.soft.small { (language.say("hire-unread")) ": " (job.unread.join("; ")) }
            }
            @if let Some(at) = job.filled {
                p { (tag("good", &language.with("hire-filled-on", [("day", dates::day(language, at).into())]))) }
            }
            @if let Some(posting) = posting {
                @let day = posting.closes.map_or_else(|| dates::day(language, posting.expires), |day| facts::day_text(day, language));
                form.actions method="post" action={ "/hire/" (job.number) "/withdraw" } {
                    (hosting::posted_tag(language, day, posting.hub.as_ref()))
                    button.as-link.slim { (language.say("hire-withdraw")) }
                }
                @if let Some(hub) = &posting.hub { (hosting::standing(language, hub, Some(posting.key), &format!("/hire/{}", job.number))) }
            }
        }
    }
}

/// `tick` is `None` for somebody who cannot be selected.
fn candidate(
    cards: Cards<'_>,
    job: u64,
    one: &Candidate,
    label: &str,
    tick: Option<bool>,
    form: &Form,
) -> Markup {
    let (language, stage) = (cards.language, one.state.stage());
    let kind = match one.state {
        CandidateState::Undeliverable => "care",
        _ if matches!(stage, Stage::Interested | Stage::Shortlist) => "good",
        _ => "none",
    };
    let whom = html! { span.quiet { ": " (label) } };
    html! {
        div.side {
            @if let Some(is_checked) = tick { (cards::checkbox(language, &one.view, label, is_checked)) }
            @if one.is_new { b.new-mark { (language.say("hire-new-mark")) } }
            @if stage != Stage::Matches { (tag(kind, &language.say(&format!("hire-state-{}", one.state)))) }
            @if let Some(inquiry) = one.inquiry {
                a href={ "/inbox/" (inquiry) } {
                    (language.say(if one.unread { "hire-read-reply" } else { "hire-conversation" })) (whom)
                }
            }
        }
        div.about {
            @match &one.profile {
                Some(profile) => {
                    (cards.profile(label, profile))
                    @if !profile.score_lines.is_empty() {
                        details { summary { (language.say("specialists")) } (points::table(language, &profile.score_lines)) }
                    }
                }
                None => {
                    p { b { (label) } }
                    @if one.state != CandidateState::Erased { p.soft { (language.say("hire-profile-gone")) } }
                }
            }
            @if let (Stage::Interested | Stage::Shortlist, Some(inquiry)) = (stage, one.inquiry) {
                @let refused = (form.has_faults() && form.sent.get("candidate") == one.view).then(|| form.sent.verbatim("note"));
                form.flow method="post" action={ "/hire/" (job) "/shortlist" } {
                    input type="hidden" name="candidate" value=(one.view);
                    @if stage == Stage::Shortlist {
                        div.field {
                            label for={ "note-" (inquiry) } { (language.say("hire-notes")) (whom) }
                            textarea id={ "note-" (inquiry) } name="note" rows="2" { (refused.or(one.note.as_deref()).unwrap_or_default()) }
                        }
                        div.actions {
                            button.slim { (language.say("hire-save-notes")) (whom) }
                            button.slim.as-link name="remove" value="1" { (language.say("shortlist-remove")) (whom) }
                        }
                    } @else {
                        button.slim { (language.say("hire-add-to-shortlist")) (whom) }
                    }
                }
            }
        }
    }
}

/// Why a stage is empty, and what to do about it.
fn nobody(language: Language, job: &SavedJob, stage: Stage, is_connected: bool) -> Markup {
    if stage != Stage::Matches {
        return html! { p { (language.say(&format!("hire-empty-{}", stage.as_str()))) } };
    }
    if job.filled.is_some() {
        return html! { p { (language.say("hire-empty-filled")) } };
    }
    html! {
        h3 { (language.say("hire-empty-matches")) }
        @if !is_connected { (cards::not_connected(language)) }
        @if job.farther_away > 0 {
            p { (language.with("hire-farther", [("people", job.farther_away.into())])) }
            form.actions method="post" action={ "/hire/" (job.number) "/search" } {
                @if let Some(km) = [50, 100, Within::KM_MAX].into_iter().find(|km| Some(*km) > job.distance_km) {
                    button name="distance" value=(km) { (language.with("hire-widen", [("km", km.into())])) }
                }
                button name="distance" value="any" { (language.say("hire-widen-any")) }
            }
        } @else if is_connected && job.searched.is_some() && !job.partial {
            p { (language.say("hire-empty-nobody")) }
        }
    }
}

fn search_state(language: Language, job: &SavedJob) -> Markup {
    html! {
        form.actions method="post" action={ "/hire/" (job.number) "/search" } {
            p.soft.small {
                @match job.searched {
                    Some(at) => { (language.with("hire-searched", [("when", dates::moment(language, at).into())])) }
                    None => { (language.say("hire-not-searched")) }
                }
                @if job.partial { " " (language.say("found-partial")) }
                @if job.has_more { " " (language.with("hire-has-more", [("people", job.counts.matches.into())])) }
                @if job.counts.matches > 0 && job.farther_away > 0 {
                    " " (language.with("hire-farther", [("people", job.farther_away.into())]))
                }
            }
            button.slim { (language.say("hire-search-again")) }
        }
    }
}

/// Searches now, with another distance if the form has one.
pub(super) async fn search(site: &Site, number: u64, sent: &Sent) -> Outcome {
    let hiring = site.client().hiring();
    let distance_km = match sent.get("distance") {
        "" => return hiring.search(number).await.and_then(|_| to_job(number)),
        "any" => None,
        _ => sent.parsed("distance")?,
    };
    hiring.edit(number, update!(JobDraft { distance_km, ..hiring.draft(number).await? })).await?;
    to_job(number)
}

/// The selected people who are still candidates, and how many are not.
pub(super) async fn chosen(site: &Site, number: u64, sent: &Sent) -> Result<(Vec<Candidate>, usize), Error> {
    let (mut candidates, mut gone) = (Vec::new(), 0);
    for view in sent.all("person") {
        match site.client().hiring().candidates(number, &Selection::people(vec![view.to_owned()])).await {
            Ok(page) => candidates.extend(page.candidates),
            Err(error) if error.code == Code::NOT_A_CANDIDATE => gone += 1,
            Err(error) => return Err(error),
        }
    }
    Ok((candidates, gone))
}

pub(super) async fn compare(site: &Site, number: u64, mut form: Form) -> Outcome {
    let (language, names) = (form.language, Names::read(site).await?);
    let (candidates, _) = chosen(site, number, &form.sent).await?;
    let people: Vec<Compared<'_>> = candidates
        .iter()
        .filter_map(|one| {
            let (label, profile) = (names.person(language, &one.view), one.profile.as_ref()?);
            Some(Compared { view: &one.view, label, profile, can_be_contacted: one.can_be_contacted })
        })
        .collect();
    if people.is_empty() {
        form.fault("", language.say("hire-select-somebody"));
        return show(site, number, form).await;
    }
    let advert = site.client().hiring().draft(number).await?.advert;
    let (contact, selected) =
        (format!("/hire/{number}/contact"), people.iter().filter(|person| person.can_be_contacted).count());
    let title = language.with("hire-compare-title", [("people", people.len().into())]);
    let body = html! {
        div.head { h1 { (title) } p { a href={ "/hire/" (number) } { (advert.title) } } }
        section {
            (Cards { site, language, town: advert.town }.comparison(&people))
            @if selected > 0 { (cards::bar(language, &Bar { contact: Some(&contact), selected, ..Bar::default() })) }
        }
    };
    Screen::of(title, JOBS, body)
}

pub(super) async fn shortlist(site: &Site, number: u64, mut form: Form) -> Outcome {
    let (hiring, view) = (site.client().hiring(), form.sent.get("candidate"));
    let changed = match form.sent.get("remove") {
        "" => hiring.shortlist(number, view, form.sent.get("note")).await,
        _ => hiring.remove_from_shortlist(number, view).await,
    };
    let Err(error) = changed else { return Ok(Answer::Go(format!("/hire/{number}?tab=shortlist"))) };
    form.error("", &error);
    form.sent.set("tab", Stage::Shortlist.as_str());
    show(site, number, form).await
}
