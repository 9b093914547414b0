//! A saved job's screen: its candidates, stage by stage.

use knackmesh_protocol::place::{self, Within};
use maud::{Markup, html};

use super::{
    Access, JOBS,
    cards::{self, Bar, Cards, Compared},
    closing, dates,
    details::{self, Details},
    form::Form,
    hosting, hubs, marks,
    matrix::Matrix,
    parts::{Names, tag},
    places, saved,
    sent::Sent,
    shortlist,
    shown::Shown,
    site::{Answer, Outcome, Screen, Site},
    view::{FILTERS, ROWS, View},
    words::{Language, Translate},
};
use crate::{
    api::{Code, Error, hiring::MarkSeen, jobs::hosting::BoardNeed},
    client::{
        hiring::{Candidate, CandidatePage, JobDraft, SavedJob, Selection, Stage},
        hub::HubSearch,
        jobs::OwnPosting,
        workspace::Topic,
    },
    clock::now,
};

/// The list beside the details of one person. Without room for both, the details are shown if the address names somebody.
pub(super) async fn show(site: &Site, number: u64, mut form: Form) -> Outcome {
    let job = match site.client().hiring().job(number).await {
        Err(error) if error.code == Code::SAVED_JOB_NOT_FOUND => return Ok(Answer::Nothing),
        job => job?,
    };
    let hires = site.client().hiring().hires(&job).await?;
    if form.sent.prefixed("").next().is_none() {
        if job.filled.is_some() {
            form.sent.set("tab", hires.first().map_or(Stage::Closed, |one| one.state.stage()).as_str());
        } else if job.counts.unread_applicants > 0 {
            form.sent.set("tab", Stage::Interested.as_str());
        } else if job.counts.matches == 0
            && let Some(stage) =
                [Stage::Interested, Stage::Shortlist].into_iter().find(|stage| job.counts.of(*stage) > 0)
        {
            form.sent.set("tab", stage.as_str());
        }
    }
    let (language, hiring, sent) = (form.language, site.client().hiring(), &form.sent);
    let view = View { number, sent };
    let (stage, selection) = (view.stage(), view.selection());
    site.client().hub().start_fetching().await;
    let mut page = hiring.candidates(number, &selection).await?;
    let recruits = site.allows(Access::Recruiter);
    for one in page.candidates.iter_mut().chain(&mut page.further).filter(|_| !recruits) {
        (one.can_be_contacted, one.can_be_shortlisted) = (false, false);
        one.other_jobs.retain(|other| site.sees(Some(other.job)));
    }
    crate::page::navigation::assume_recruiter(site).await?;
    let CandidatePage { job, total, .. } = &page;
    let (candidates, rows) =
        (Vec::from_iter(page.candidates.iter().chain(&page.further)), total + page.further_total);
    if stage == Stage::Matches && job.counts.new > 0 && !form.has_faults() && recruits {
        if selection.since.is_none()
            && ["page", "select", "open", "focus"].iter().all(|name| sent.get(name).is_empty())
        {
            return Ok(Answer::Go(view.address(&["since"], &[("since", &now().unix_ms().to_string())])));
        }
        site.client().call(MarkSeen { number }).await?;
    }
    if candidates.is_empty() && rows > 0 && !form.has_faults() {
        return Ok(Answer::Go(view.address(&["page"], &[("page", &rows.div_ceil(ROWS).to_string())])));
    }
    let (draft, posting) = (hiring.draft(number).await?, hiring.posting(job).await?);
    let need = match &posting {
        Some(posting) if posting.hub.is_some() => {
            let own = site.client().jobs().own_listings().await?;
            own.iter().find(|own| own.key == posting.key).and_then(hosting::board_need)
        }
        _ => None,
    };
    let erased_hires = job.counts.milestones.hired.saturating_sub(hires.len());
    let (names, is_connected) = (Names::read(site).await?, site.status().await?.peers > 0);
    let opened = candidates
        .iter()
        .copied()
        .find(|one| one.view == sent.get(if form.has_faults() { "noted" } else { "open" }));
    let (shown, focus) =
        (opened.or(candidates.first().copied()), if form.has_faults() { "" } else { sent.get("focus") });
    let cards = Cards { site, language, town: draft.advert.town };
    let matrix = Matrix {
        cards,
        view: &view,
        page: &page,
        draft: &draft,
        shown: shown.map(|one| one.view.as_str()),
        focus,
    };
    let topics = shown.into_iter().flat_map(|Candidate { view, .. }| {
        [
            Topic::Note { view: view.clone(), job: Some(number) },
            Topic::Verdict { view: view.clone(), job: number },
        ]
    });
    let authors = site.authors(topics.collect()).await?;
    let issuers = details::unknown_issuers(cards, &names, shown, &view.address(&[], &[])).await?;
    let application = super::application::render(site, language, shown, recruits && opened.is_some()).await?;
    let details = shown.map(|one| {
        let row = format!("open:{}", one.view);
        let ticks = sent.all("person").map(|view| ("person", view));
        Details {
            back: view.address(&[], &ticks.chain([("focus", row.as_str())]).collect::<Vec<_>>()),
            label: marks::label(language, one),
            typed: opened.filter(|_| form.has_faults()).map(|_| sent.verbatim("note")),
            is_filled: job.filled.is_some(),
            authors: &authors,
            cards,
            one,
            focus,
            issuers,
            application,
        }
    });
    let body = html! {
        @if recruits {
            (head(language, job, &draft, posting.as_ref(), need))
            (hosting::unconfirmed(site, language).await?)
            (crate::page::inquiry::retention::reminders(site, language, None).await?)
        } @else {
            div.head { h1 { (job.title) } p { (saved::location(language, job)) } }
        }
        (form.summary())
        @for name in ["told", "moved", "unhired"] {
            @if let Ok(count) = sent.get(name).parse::<usize>() { p.done role="status" { (language.with(&format!("applicants-{name}"), [("people", count.into())])) } }
        }
        @for one in &hires {
            p.done {
                (language.with("hire-hired", [("who", marks::label(language, one).into())])) " "
                @if let Some(inquiry) = one.inquiry.filter(|_| recruits && one.state.stage() != Stage::Closed) { a href={ "/inbox/" (inquiry) } { (language.say("hire-hired-write")) } }
            }
        }
        @if erased_hires > 0 { p.done { (language.with("hire-hired-erased", [("people", erased_hires.into())])) } }
        (super::conditions::uncompared(language, &draft.advert, (recruits && job.filled.is_none()).then_some(number)))
        @if let Some(filters) = super::finding::filters_text(language, &draft) {
            p.small #search-filters { b { (language.say("hire-filters")) ": " } (filters) }
        }
        nav.stages aria-label=(language.say("hire-stages")) {
            @for other in Stage::ALL {
                a href=(view.tab(other)) aria-current=[(other == stage).then_some("page")] {
                    (stage_name(language, other)) " " span { (job.counts.of(other)) }
                    @if other == Stage::Interested && job.counts.unread_applicants > 0 {
                        " " b { "(" (language.with("hire-tab-new", [("n", job.counts.unread_applicants.into())])) ")" }
                    }
                    @if other == Stage::Matches && job.counts.new > 0 {
                        " " b { "(" (language.with("hire-tab-new", [("n", job.counts.new.into())])) ")" }
                    }
                }
            }
        }
        div.desk.opened[opened.is_some() && !form.has_faults()].alone[shown.is_none()] {
            section aria-labelledby="stage" {
                h2.quiet #stage { (stage_name(language, stage)) }
                (matrix.filters())
                @if *total == 0 && view.is_filtered() {
                    div.empty { p { (language.say("desk-filtered")) } a href=(view.address(&FILTERS, &[])) { (language.say("desk-unfilter")) } }
                } @else if *total == 0 {
                    div.empty { (nobody(site, language, job, stage, is_connected)) }
                }
                form #people method="post" action={ "/hire/" (number) "/act" } data-about=[shown.map(|one| &one.view)] {
                    // Enter on a tick would press the first button.
                    button hidden disabled {}
                    (view.hidden(&[]))
                    (marks::standings(language, candidates.iter().copied()))
                    (marks::ratings(language, candidates.iter().copied()))
                    @if let Some(one) = opened { input type="hidden" name="opened" value=(one.view); }
                    @for one in candidates { input type="hidden" name="row" value=(one.view); }
                    (undo(language, sent))
                    @if rows > 0 {
                        (matrix.table())
                        (cards::pager(language, &format!("{}&", view.address(&["tab", "page"], &[("tab", stage.as_str())])), (selection.skip, ROWS), rows))
                        (matrix.bar())
                    }
                }
            }
            @if let Some(details) = details { (details.render()) }
        }
        @if recruits {
            @if stage == Stage::Shortlist && *total > 0 {
                p.actions { (shortlist::exports(language, Some(number))) }
                p.hint { (language.say("shortlist-file")) " " a href="/shortlist#exports" { (language.say("exports-title")) } }
            }
            @if stage == Stage::Matches && job.filled.is_none() { (search_state(language, job)) }
            form.actions method="post" action={ "/hire/" (number) "/copy" } {
                @if job.filled.is_none() { button.slim { (language.say("hire-copy")) } }
                a.button.slim.grave href={ "/hire/" (number) "/delete" } { (language.say("hire-delete")) }
            }
        }
    };
    Screen::with_form(job.title.clone(), JOBS, &form, body)
}

fn stage_name(language: Language, stage: Stage) -> String {
    language.say(&format!("hire-stage-{}", stage.as_str().replace('_', "-")))
}

/// Says who was just dismissed, and takes it back.
fn undo(language: Language, sent: &Sent) -> Markup {
    let (count, first) =
        (sent.all("undo").count(), super::parts::candidate(language, sent.get("undo"), None));
    html! {
        @if count > 0 {
            p.dismissed role="status" {
                @for view in sent.all("undo") { input type="hidden" name="dismissed" value=(view); }
                (language.with("desk-dismissed", [("n", count.into()), ("who", first.into())])) " "
                button.as-link name="do" value="undo" { (language.say("desk-undo")) }
            }
        }
    }
}

fn head(
    language: Language,
    job: &SavedJob,
    draft: &JobDraft,
    posting: Option<&OwnPosting>,
    need: Option<BoardNeed>,
) -> Markup {
    let (advert, here) = (&draft.advert, format!("/hire/{}", job.number));
    let hours = advert.hours.map(|hours| places::hours(language, hours));
    let about: Vec<String> = std::iter::once(saved::location(language, job)).chain(hours).collect();
    let lacking = need.map(|need| hosting::lacking(language, need, &format!("{here}/edit")));
    html! {
        div.job-head {
            div.title {
                h1 { (job.title) }
                p.soft { (about.join(" · ")) }
                @if let Some(at) = job.filled {
                    (tag("good", &language.with("hire-filled-on", [("day", dates::day(language, at).into())])))
                    form.actions method="post" action={ (here) "/reopen" } {
                        (closing::filled_state(language, job))
                        button { (language.say("hire-reopen")) }
                        button formaction={ (here) "/copy" } { (language.say("hire-copy")) }
                    }
                } @else {
                    div.actions {
                        a.button href={ (here) "/edit" } { (language.say("hire-edit")) }
                        @if posting.is_none() { a.button href={ (here) "/post" } { (language.say("hire-post")) } }
                        a.button href={ (here) "/fill" } { (language.say("hire-filled")) }
                    }
                }
            }
            div.remarks {
                @if let Some(posting) = posting {
                    @let day = posting.closes.map_or_else(|| dates::day(language, posting.expires), |day| language.calendar_day(day));
                    form.actions method="post" action={ (here) "/withdraw" } {
                        (closing::posting_state(language, Some(posting)))
                        (hosting::posted_tag(language, day, posting.hub.as_ref()))
                        button.as-link { (language.say("hire-withdraw")) }
                    }
                    @if let Some(hub) = &posting.hub { (hosting::standing(language, hub, Some(posting.key), lacking, &here)) }
                } @else if let Some(end) = job.posting_ends.filter(|_| job.filled.is_none()) {
                    (saved::posting_ended(language, end))
                }
                @if job.town.is_none() && !job.is_remote && job.filled.is_none() {
                    p { (language.say("hire-no-town")) " " a href={ (here) "/edit" } { (language.say("hire-add-town")) } }
                }
            }
        }
    }
}

/// Why a stage is empty, and what to do about it.
fn nobody(site: &Site, language: Language, job: &SavedJob, stage: Stage, is_connected: bool) -> Markup {
    let recruits = site.allows(Access::Recruiter);
    if stage == Stage::Shortlist && !recruits {
        return html! { p { (language.say("hire-empty-shortlist-to-review")) } };
    } else if stage != Stage::Matches {
        return html! { p { (language.say(&format!("hire-empty-{}", stage.as_str().replace('_', "-")))) } };
    }
    if job.filled.is_some() {
        return html! { p { (language.say("hire-empty-filled")) } };
    }
    let counts = job.counts;
    let has_had_any =
        counts.contacted + counts.interested + counts.shortlist + counts.closed + counts.not_a_fit > 0;
    html! {
        h3 { (language.say(if has_had_any { "hire-empty-rest" } else { "hire-empty-matches" })) }
        @if !is_connected { (cards::not_connected(site, language)) }
        @if job.unconfirmed { (hubs::unconfirmed(language)) }
        // Hubs send distant matches only on request.
        @if (job.farther_away > 0 || (job.distance_km.is_some() && HubSearch::searched(&job.hubs).0 > 0)) && recruits {
            @if job.farther_away > 0 { p { (language.with("hire-farther", [("people", job.farther_away.into())])) } }
            form.actions method="post" action={ "/hire/" (job.number) "/widen" } {
                (search_area(language, job))
                @if let Some(km) = [50, 100, Within::KM_MAX].into_iter().find(|km| Some(*km) > job.distance_km) {
                    @let distance = places::length(language, km, job.town.as_deref().and_then(|label| place::find(label).found()));
                    button name="distance" value=(km) { (language.with("hire-widen", [("distance", distance.into())])) }
                }
                button name="distance" value="any" { (language.say("hire-widen-any")) }
            }
        } @else if is_connected && job.searched.is_some() && !job.partial && !has_had_any {
            p { (language.say("hire-empty-nobody")) @if recruits { " " (language.say("hire-empty-nobody-next")) } }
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
                @if job.partial { " " (hubs::missing(language, &job.hubs).unwrap_or_else(|| language.say("found-partial"))) }
                @if job.has_more { " " (language.with("hire-has-more", [("people", job.counts.matches.into())])) }
                @if job.distance_km.is_some() { " " (language.say("desk-no-area")) }
                @if !job.hubs.is_empty() { " " a href="/employer-hubs" { (language.say("hire-hubs-see")) } }
                @if job.counts.matches > 0 && job.farther_away > 0 {
                    " " (language.with("hire-farther", [("people", job.farther_away.into())]))
                }
            }
            button.slim { (language.say("hire-search-again")) }
        }
    }
}

pub(super) async fn search(site: &Site, number: u64) -> Outcome {
    site.client().hiring().search(number).await?;
    Ok(Answer::Go(format!("/hire/{number}?tab=matches")))
}

fn search_area(language: Language, job: &SavedJob) -> Shown {
    let now = language.with("hire-now-area", [("area", saved::location(language, job).into())]);
    Shown::new().fact("area", &(&job.town, job.distance_km), now)
}

/// Searches with another distance.
pub(super) async fn widen(site: &Site, language: Language, number: u64, sent: &Sent) -> Outcome {
    let hiring = site.client().hiring();
    search_area(language, &hiring.job(number).await?).check(sent, language)?;
    let distance_km = if sent.get("distance") == "any" { None } else { sent.parsed("distance")? };
    hiring.edit(number, JobDraft { distance_km, ..hiring.draft(number).await? }).await?;
    Ok(Answer::Go(format!("/hire/{number}?tab=matches")))
}

/// The selected people who are still candidates, and how many are not.
pub(super) async fn chosen(site: &Site, number: u64, sent: &Sent) -> Result<(Vec<Candidate>, usize), Error> {
    candidates(site, number, sent.all("person").collect()).await
}

/// The same for any pseudonyms.
pub(super) async fn candidates(
    site: &Site,
    number: u64,
    views: Vec<&str>,
) -> Result<(Vec<Candidate>, usize), Error> {
    let (mut candidates, mut gone) = (Vec::new(), 0);
    for view in views {
        match site.client().hiring().candidates(number, &Selection::people(vec![view.to_owned()])).await {
            Ok(page) => candidates.extend(page.candidates),
            Err(error) if error.code == Code::NOT_A_CANDIDATE => gone += 1,
            Err(error) => return Err(error),
        }
    }
    Ok((candidates, gone))
}

pub(super) async fn compare(site: &Site, number: u64, mut form: Form) -> Outcome {
    let language = form.language;
    let (mut candidates, _) = chosen(site, number, &form.sent).await?;
    candidates.iter_mut().for_each(|one| one.can_be_contacted &= site.allows(Access::Recruiter));
    let people: Vec<Compared<'_>> = candidates
        .iter()
        .filter_map(|one| {
            let (label, profile) = (marks::label(language, one), one.profile.as_ref()?);
            Some(Compared {
                view: &one.view,
                label,
                profile,
                terms_met: &[],
                can_be_contacted: one.can_be_contacted,
            })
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
