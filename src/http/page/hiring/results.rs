//! What a search has found: who, why, what proves it, and how complete that is.

use knackmesh_protocol::skill::Tier;
use maud::{Markup, html};

use super::{
    cards::{self, Bar, Cards, Compared},
    finding::{self, Search},
    hubs,
    labels::Labels,
    parts::{self, Names, person, tag},
    points, reading, recognising,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::search::{number::ends_in_person, proof::Verification},
    api::{CoverageRow, search::candidate::Candidate},
    client::{
        hiring::{
            CandidateProfile,
            finding::{Filter, Findings},
        },
        search::SearchReport,
    },
};

pub(super) async fn show(site: &Site, language: Language, number: u64, sent: &Sent) -> Outcome {
    let Some(search) = site.searches().get(number) else { return Ok(Answer::Go("/find".to_owned())) };
    let mut form = search.form(language);
    let outcome = search.outcome.borrow().clone();
    let findings = match outcome {
        Some(Ok(findings)) => site.client().hiring().still_found(&findings).await?,
        Some(Err(error)) => {
            form.error("skill", &error);
            return finding::show(site, &form, None);
        }
        None => {
            let waiting = html! {
                div.panel #results role="status" data-live="progress" {
                    p { (language.say("find-asking")) }
                    a.button href={ "/find/" (number) } { (language.say("find-look-again")) }
                }
            };
            return finding::show(site, &form, Some((waiting, false)));
        }
    };
    let Findings { listing, has_more, gone, unchecked, .. } = &findings;
    let (report, skip, total) = (&listing.report, cards::skipped(sent), listing.entries.len());
    let matches = listing.matches();
    let entries = listing.entries.iter().skip(skip).take(cards::PAGE).cloned().collect();
    let rows =
        site.client().hiring().explain_found(&search.asked, listing, entries, site.vocabulary()).await?;
    let issuers = rows.iter().flat_map(|(row, _)| &row.checks).map(|checks| checks.issuer.as_str()).collect();
    let names = Names::read_for(site, issuers).await?;
    let unproven = report.withheld.iter().filter(|row| row.rank.is_some() && skip + cards::PAGE >= total);
    let unproven: Vec<&str> = unproven.map(|row| row.view.as_str()).collect();
    let selectable: Vec<&str> =
        rows.iter().map(|(row, _)| row.view.as_str()).chain(unproven.iter().copied()).collect();
    let (matching, further) = rows.split_at(matches.saturating_sub(skip).min(rows.len()));
    let strong = matching.iter().filter(|(_, profile)| profile.meets_half());
    let strong: Vec<&str> = strong.map(|(row, _)| row.view.as_str()).collect();
    let selected = cards::selected(sent, &selectable, &strong);
    if sent.get("compare") == "nobody" {
        form.fault("", language.say("hire-select-somebody"));
    }
    let (here, compare) =
        (format!("/find/{number}?page={}&", skip / cards::PAGE + 1), format!("/find/{number}/compare"));
    let bar = Bar {
        select: Some((&here, strong.len())),
        compare: (total > 1).then_some(compare.as_str()),
        contact: Some("/ask"),
        hidden: Some(("search", number.to_string())),
        selected: selected.len(),
    };
    let (shown, job) = (Cards { site, language, town: search.asked.find.town }, search.asked.job());
    let body = html! {
        section #results aria-labelledby="found" {
            (reading::row(Labels::new(site, language), &search))
            div.row-head {
                h2 #found {
                    @if matches == 0 && *unchecked > 0 { (language.say("found-unknown")) }
                    @else { (language.with("found", [("people", matches.into())])) }
                }
                form method="post" action={ "/find/" (number) "/save" } { button { (language.say("find-save")) } }
            }
            @if let Some(advert) = &search.asked.find.advert { (super::conditions::uncompared(language, advert, None)) }
            (hubs::notes(language, report))
            @if skip == 0 && matches > 0 && job.is_some() && matching.iter().all(|(row, _)| row.weak_match) { p.note { (language.say("found-weak")) } }
            @if *has_more { p.note { (language.with("find-has-more", [("most", listing.ranked.into())])) } }
            @if *gone > 0 { p.note { (language.with("found-gone", [("people", (*gone).into())])) } }
            @if *unchecked > 0 {
                p.note.care {
                    (language.with("found-unchecked", [("people", (*unchecked).into())]))
                    " " a href={ "/find/" (number) } { (language.say("find-look-again")) }
                }
            }
            @if matches == 0 && *gone + *unchecked == 0 { div.empty { (nobody(site, language, &search, &findings)) } }
            @for (is_further, rows) in [(false, matching), (true, further)].into_iter().filter(|(_, rows)| !rows.is_empty()) {
                @if is_further {
                    h2 { (language.say("hire-further")) }
                    p.soft { (language.say(if job.is_some() { "hire-further-why" } else { "find-further-why" })) }
                }
                ol.list.further[is_further] {
                    @for (row, profile) in rows {
                        li.panel.match { (result(shown, row, profile, &names, is_further, selected.contains(&row.view.as_str()))) }
                    }
                }
            }
            @if !unproven.is_empty() {
                h3 { (language.say("found-unproven")) }
                p.soft { (language.say("found-unproven-why")) }
                ul.panel.ruled-list {
                    @for view in &unproven {
                        @let label = parts::candidate(language, view, None);
                        li.row-head { b { (label) } (cards::checkbox(language, view, &label, selected.contains(view))) }
                    }
                }
            }
            (cards::pager(language, &format!("/find/{number}?"), (skip, cards::PAGE), total))
            @if report.more_profiles && skip + cards::PAGE >= total {
                (search.again("more", &(search.asked.find.more + 1).to_string(), &language.say("find-show-more"), false))
            }
            @if !selectable.is_empty() { (cards::bar(language, &bar)) }
        }
        (hubs::cards(site, language, &report.cards))
        (coverage(language, report))
    };
    finding::show(site, &form, Some((body, !selectable.is_empty())))
}

pub(super) async fn compare(site: &Site, language: Language, number: u64, sent: &Sent) -> Outcome {
    let search = site.searches().get(number);
    let Some((findings, search)) = search.and_then(|search| Some((search.findings()?, search))) else {
        return Ok(Answer::Go(format!("/find/{number}")));
    };
    let listing = &site.client().hiring().still_found(&findings).await?.listing;
    let entries = listing
        .entries
        .iter()
        .filter(|entry| sent.all("person").any(|view| view == entry.view))
        .cloned()
        .collect();
    let rows =
        site.client().hiring().explain_found(&search.asked, listing, entries, site.vocabulary()).await?;
    let people: Vec<Compared<'_>> = rows
        .iter()
        .map(|(row, profile)| Compared {
            view: &row.view,
            label: parts::candidate(language, &row.view, None),
            profile,
            terms_met: &row.terms_met,
            can_be_contacted: true,
        })
        .collect();
    if people.is_empty() {
        return Ok(Answer::Go(format!("/find/{number}?compare=nobody")));
    }
    let hidden = Some(("search", number.to_string()));
    let title = language.with("hire-compare-title", [("people", people.len().into())]);
    let body = html! {
        div.head { h1 { (title) } p { a href={ "/find/" (number) } { (language.say("find-back")) } } }
        section {
            (Cards { site, language, town: search.asked.find.town }.comparison(&people))
            (cards::bar(language, &Bar { contact: Some("/ask"), hidden, selected: people.len(), ..Bar::default() }))
        }
    };
    Screen::of(title, "/find", body)
}

/// Why nobody was found, and a button for each filter that stands in the way.
fn nobody(site: &Site, language: Language, search: &Search, findings: &Findings) -> Markup {
    let is_alone = findings.listing.report.coverage.asked == 0;
    let unknown = search.asked.typed.reading.as_ref().map(reading::unknown_words).unwrap_or_default();
    html! {
        h3 { (language.say("found-none")) }
        @if is_alone { (cards::not_connected(site, language)) }
        @if ends_in_person(&search.asked.find.text) {
            p { (language.say("find-number")) }
        } @else if !unknown.is_empty() && findings.without.is_empty() {
            p { (language.with("find-unknown", [("words", unknown.join(", ").into())])) }
        } @else if findings.without.is_empty() && !is_alone && !findings.listing.report.partial && !findings.listing.report.unconfirmed {
            p { (language.say("found-none-why")) }
        }
        @for (filter, people) in &findings.without {
            @let (field, value, message) = match filter {
                Filter::Distance => ("distance", "any", "find-without-distance"),
                Filter::Country => ("region", "", "find-without-country"),
                Filter::Languages => ("language", "", "find-without-languages"),
                Filter::Level => ("level", "0", "find-without-level"),
            };
            @let found = people.map(|people| format!(" ({})", language.with("found", [("people", people.into())])));
            (search.again(field, value, &format!("{}{}", language.say(message), found.unwrap_or_default()), false))
        }
    }
}

fn result(
    cards: Cards<'_>,
    row: &Candidate,
    profile: &CandidateProfile,
    names: &Names,
    is_further: bool,
    is_checked: bool,
) -> Markup {
    let (language, labels) = (cards.language, Labels::new(cards.site, cards.language));
    let label = parts::candidate(language, &row.view, None);
    let evidence: Vec<_> =
        row.claims.iter().filter(|claim| claim.proven && claim.tier == Tier::Evidence).collect();
    let is_own = !row.checks.is_empty() && row.checks.iter().all(|checks| names.is_own(&checks.issuer));
    let proofs = || profile.claims.iter().filter_map(|claim| claim.proof.as_ref());
    let is_awarded = proofs().any(|proof| proof.sponsor.is_some())
        && proofs().all(|proof| proof.sponsor.is_some() || proof.state == Verification::Verified);
    let verdict = match (row.recognised, is_own) {
        (_, true) => "verdict-own",
        (true, false) => "verdict-recognised",
        (false, false) if is_awarded => "verdict-award",
        (false, false) => "verdict-not-all",
    };
    html! {
        div.side {
            (cards::checkbox(language, &row.view, &label, is_checked))
            @if row.verified { (tag("good", &language.say(verdict))) }
        }
        div.about {
            (cards.profile(&label, profile))
            (reading::terms_met(labels, &row.terms_met, is_further, profile))
            @if !evidence.is_empty() {
                dl.skills { div { dt { (language.say("find-evidence")) } @for claim in evidence { dd { (labels.named(&claim.label)) } } } }
            }
            (parts::caveats(language, &row.checks))
            details {
                summary { (language.say("find-why")) }
                div.flow {
                    @for checks in &row.checks {
                        h3 { (checks.credential) ", " (names.of(language, &checks.issuer)) }
                        (parts::checks(language, checks, false, None))
                        (recognising::offer(language, checks, names, None, ""))
                    }
                    @if row.checks.is_empty() { p { (language.say("why-no-badge")) } }
                    (points::table(language, &profile.score_lines))
                }
            }
        }
    }
}

fn coverage(language: Language, report: &SearchReport) -> Markup {
    let CoverageRow { asked, answered, index_summaries, cells, .. } = &report.coverage;
    let missing = cells.as_ref().and_then(|cells| cells.missing_estimate);
    html! {
        section.panel #complete {
            h2 { (language.say("complete")) }
            p {
                @match asked {
                    0 => { (language.with("complete-alone", [("entries", (*index_summaries).into())])) }
                    asked if cells.is_some() => { (language.with("complete-requests", [("asked", (*asked).into()), ("answered", (*answered).into())])) }
                    asked => { (language.with("complete-asked", [("asked", (*asked).into()), ("answered", (*answered).into())])) }
                }
                @if let Some(missing) = missing { " " (language.with("complete-missing", [("people", missing.into())])) }
            }
            @for hub in &report.hubs {
                p { (hubs::outcome(language, hub)) }
            }
            @if !report.hubs.is_empty() {
                p.soft { (language.say("complete-hub-sees")) " " a href="/employer-hubs" { (language.say("employer-hubs-title")) } }
            }
            @if !report.withheld.is_empty() { p { (language.with("complete-withheld", [("people", report.withheld.len().into())])) } }
            p.soft { (language.say("complete-fair")) }
            details {
                summary { (language.say("specialists")) }
                p.raw lang="en" {
                    @for note in &report.understood { (note) "\n" }
                    @for row in &report.withheld { (person(&row.view)) ": " (row.reason) "\n" }
                    (report.query) "\n" (report.elapsed_ms) " ms"
                }
            }
        }
    }
}
