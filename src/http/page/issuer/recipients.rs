//! Recipients: who has collected, in all or in one class.

use maud::{Markup, html};

use super::{
    awarded,
    certificates::counts,
    dates,
    downloads::PEOPLE_AN_ARCHIVE,
    erasures, mailing,
    parts::tag,
    sent::Sent,
    shown::Shown,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Error, Standing},
    client::{
        issuer::{PickupFilter, PickupPage, PickupRow, PickupState, status_lists::Health},
        lifetimes::last_day,
    },
    clock::now,
    network::Audience,
    wallet_settings::{Served, WalletSettings},
};

pub(super) const PLACE: &str = "/recipients";
const ROWS_A_PAGE: u64 = 50;

/// Which pickups an address asks for. `class` is the number of any pickup of that class.
pub(super) async fn filter(site: &Site, asked: &Sent) -> Result<PickupFilter, Error> {
    let (batch, achievement) = match asked.parsed("class")? {
        Some(number) => Some(site.client().issuer().pickup_row(number).await?)
            .map(|row| (row.batch, row.achievement))
            .unzip(),
        None => (None, None),
    };
    let (text, skip) = (asked.parsed("q")?, asked.parsed("from")?.unwrap_or(0));
    Ok(PickupFilter {
        text,
        batch,
        achievement,
        state: None,
        without_email: false,
        skip,
        most: Some(ROWS_A_PAGE),
    })
}

/// This screen's address with the same search, and one more parameter.
pub(super) fn address(asked: &Sent, name: &str, value: u64) -> String {
    let mut query = form_urlencoded::Serializer::new(String::new());
    query.extend_pairs(
        ["class", "q"].map(|kept| (kept, asked.get(kept))).iter().filter(|(_, value)| !value.is_empty()),
    );
    format!("{PLACE}?{}", query.append_pair(name, &value.to_string()).finish())
}

pub(super) async fn show(site: &Site, language: Language, asked: &Sent) -> Outcome {
    draw(site, language, asked, &[]).await
}

/// Asks the issuer's website for its status lists, and says how they are.
pub(super) async fn check_website(site: &Site, language: Language) -> Outcome {
    let health = site.client().issuer().check_published().await?;
    draw(site, language, &Sent::default(), &health).await
}

async fn draw(site: &Site, language: Language, asked: &Sent, health: &[Health]) -> Outcome {
    let filter = filter(site, asked).await?;
    let (class, direct, lists) = match asked.parsed::<u64>("class")? {
        Some(number) => (Some(class(site, language, number, &filter, asked).await?), None, None),
        None => {
            let direct = awarded::issued(site, language, asked).await?;
            (None, direct, Some(awarded::publication(site, language, health).await?))
        }
    };
    // After the head: while e-mails are being sent, it must not count one that its row shows as unsent.
    let page = site.client().issuer().pickups(&filter).await?;
    let is_empty = page.total == 0 && direct.is_none();
    let title = filter.achievement.clone().unwrap_or_else(|| language.say("nav-recipients"));
    let undelivered = undelivered(site, language).await?;
    let body = html! {
        @if let Some(class) = class { (class) } @else { div.head { h1 { (title) } } }
        (erasures::waiting(site, language).await?)
        (undelivered)
        @if is_empty && filter.text.is_none() {
            div.empty {
                h2 { (language.say("awarded-none")) }
                p { (language.say("awarded-none-why")) }
                a.button.main-action href="/certificates/new" { (language.say("certs-new")) }
            }
        } @else {
            section {
                form.line.two method="get" action=(PLACE) role="search" {
                    @if filter.achievement.is_some() { input type="hidden" name="class" value=(asked.get("class")); }
                    div.field { label for="q" { (language.say("awarded-find")) } input #q name="q" type="search" value=(asked.get("q")); }
                    button { (language.say("certs-search")) }
                }
                @if is_empty { p role="status" { (language.say("certs-no-match")) } }
                @if page.total > 0 { (table(language, &page, &filter, asked)) }
            }
        }
        @if let Some(direct) = direct { (direct) }
        @if let Some(lists) = lists { (lists) }
    };
    Screen::of(title, PLACE, body)
}

/// The head of a class: how far it has come, and its files.
async fn class(
    site: &Site,
    language: Language,
    number: u64,
    filter: &PickupFilter,
    asked: &Sent,
) -> Result<Markup, Error> {
    let mut totals = [0; 5];
    for (total, state) in totals.iter_mut().zip(PickupState::ALL) {
        let all = PickupFilter { text: None, state: Some(state), most: Some(0), ..filter.clone() };
        *total = site.client().issuer().pickups(&all).await?.total;
    }
    let ([waiting, _, restored, collected, revoked], issued) = (totals, totals.iter().sum::<u64>());
    let print_only = PickupFilter {
        text: None,
        state: Some(PickupState::Waiting),
        without_email: true,
        skip: 0,
        ..filter.clone()
    };
    let mut print_only = site.client().issuer().all_pickups(&print_only).await?;
    print_only.retain(PickupRow::has_code);
    let (mailed, void) = (mailing::addressed(site, filter).await?, void_codes(site, filter).await?);
    let has_emails = !mailed.is_empty();
    let sending = mailing::panel(site, language, number, &mailed).await?;
    let reach = if waiting > 0 { Some(reach(site, language).await) } else { None };
    let part = |from: u64| [("from", (from + 1).into()), ("to", issued.min(from + PEOPLE_AN_ARCHIVE).into())];
    Ok(html! {
        div.head {
            h1 { (filter.achievement.as_deref().unwrap_or_default()) }
            p {
                @if let Some(batch) = filter.batch.as_ref().filter(|batch| !batch.is_empty()) { (language.say("certs-class")) " " (batch) " · " }
                (counts(language, issued, collected, revoked))
            }
        }
        section.panel.done[!asked.get("issued").is_empty()] aria-labelledby="send" {
            h2 #send { (language.say(if has_emails { "certs-send" } else { "certs-files" })) }
            @if has_emails { (sending) p { (language.say("certs-send-how")) } }
            p.actions {
                @for from in (0..issued).step_by(PEOPLE_AN_ARCHIVE as usize) {
                    a.button.main-action[from == 0 && !has_emails] href={ "/recipients/certificates.zip?class=" (number) "&from=" (from) } download {
                        @if issued > PEOPLE_AN_ARCHIVE { (language.with("certs-zip-part", part(from))) } @else { (language.say("certs-zip")) }
                    }
                }
                @if has_emails { a href={ "/recipients/mail-merge.csv?class=" (number) } download { (language.say("certs-csv")) } }
                a href={ "/certificates/new?class=" (number) } { (language.say("certs-add-people")) }
            }
            @if let Some(reach) = reach { (reach) (wallet_server(site, language)?) }
        }
        @if !print_only.is_empty() {
            div.note.care {
                p { (language.with("certs-no-email-rows", [("n", print_only.len().into())])) }
                ul {
                    @for row in print_only.iter().take(ROWS_A_PAGE as usize) {
                        li { a href={ "/recipients/" (row.number) "/print" } { (language.with("certs-print-for", [("name", row.name.as_str().into())])) } }
                    }
                    @if print_only.len() as u64 > ROWS_A_PAGE { li { (language.say("certs-no-email-more")) } }
                }
            }
        }
        @if !void.is_empty() {
            form.note.care method="post" action="/recipients/renew" {
                (shown_void(language, &void))
                @if restored > 0 { p { (language.say("certs-restored-why")) } }
                button name="class" value=(number) { (language.with("certs-renew", [("n", void.len().into())])) }
            }
        }
    })
}

/// For a first screen. Nobody else tells a hosted school that its hub was restored.
pub(crate) async fn stopped_codes(site: &Site, language: Language) -> Result<Markup, Error> {
    let filter =
        PickupFilter { state: Some(PickupState::Restored), most: Some(1), ..PickupFilter::default() };
    let stopped = site.client().issuer().pickups(&filter).await?;
    Ok(html! {
        @if let Some(row) = stopped.rows.first() {
            p.note.care {
                (language.with("certs-stopped", [("n", stopped.total.into())])) " "
                a href={ (PLACE) "?class=" (row.number) } { (language.say("certs-stopped-review")) }
            }
        }
    })
}

/// Warns if a hub lacks a link or a revocation.
pub(super) async fn undelivered(site: &Site, language: Language) -> Result<Markup, Error> {
    let is_behind = site.client().shares().is_behind().await?;
    Ok(html! { @if is_behind { p.note.care { (language.say("check-link-undelivered")) } } })
}

/// Warns if there are links for wallets, and nothing answers them.
pub(super) fn wallet_server(site: &Site, language: Language) -> Result<Markup, Error> {
    let is_stopped = WalletSettings::load(site.home())?.is_some() && Served::running(site.home())?.is_none();
    Ok(html! { @if is_stopped { p.note.care { (language.say("wallet-issue-stopped")) } } })
}

/// For whom codes work.
async fn reach(site: &Site, language: Language) -> Markup {
    let said = match site.client().issuer().pickup_reach().await.map(|reach| reach.audience) {
        Ok(Audience::Internet | Audience::Relayed) => {
            return html! { @if site.seat().is_none() { p.hint { (language.say("certs-reach")) } } };
        }
        Ok(Audience::LocalNetwork) => "certs-reach-local",
        Ok(Audience::Machine) => "certs-reach-machine",
        Err(_) => "error-pickup-no-address",
    };
    html! { p.note.care { (language.say(said)) @if site.seat().is_none() { " " (language.say("certs-reach")) } } }
}

fn table(language: Language, page: &PickupPage, filter: &PickupFilter, asked: &Sent) -> Markup {
    let (from, is_class) = (filter.skip, filter.achievement.is_some());
    let to = from.saturating_add(page.rows.len() as u64);
    let heads = ["certs-name", "award-name", "award-state", "certs-files"];
    html! {
        div.panel {
            table.table role="table" {
                caption { (language.with("certs-range", [("from", from.saturating_add(1).into()), ("to", to.into()), ("all", page.total.into())])) ". " (language.say("certs-select-name")) }
                thead role="rowgroup" {
                    tr role="row" {
                        @for name in heads.iter().filter(|name| !is_class || **name != "award-name") {
                            th scope="col" role="columnheader" { (language.say(name)) }
                        }
                    }
                }
                tbody role="rowgroup" {
                    @for row in &page.rows {
                        tr role="row" {
                            th scope="row" role="rowheader" {
                                a href={ "/recipients/" (row.number) } { (row.name) }
                                small.recipient-email { (email(language, row)) }
                            }
                            @if !is_class { td role="cell" data-name=(language.say("award-name")) { (row.achievement) } }
                            td role="cell" data-name=(language.say("award-state")) { (state(language, row)) " " (mailing::state(language, row))
                                @if let Some(end) = end(language, row).filter(|_| row.confirmed_until.is_some() && row.state != PickupState::Revoked && !row.has_left_roll()) {
                                    small.recipient-email { (language.say("award-until")) " " (end) }
                                }
                            }
                            td role="cell" data-name=(language.say("certs-files")) {
                                @let whose = html! { span.quiet { ": " (row.name) } };
                                span.jump {
                                    @if row.state == PickupState::Waiting && row.has_code() && !row.email.is_empty() {
                                        a href={ "/recipients/" (row.number) "/message.eml" } download { (language.say("certs-email")) (whose) }
                                    }
                                    @if row.state != PickupState::Revoked && !row.has_left_roll() {
                                        a href={ "/recipients/" (row.number) "/print" } { (language.say("certs-print")) (whose) }
                                    }
                                }
                            }
                        }
                    }
                }
            }
        }
        @if from > 0 || to < page.total {
            p.actions {
                @if from > 0 { a href=(address(asked, "from", from.saturating_sub(ROWS_A_PAGE))) { (language.say("certs-previous")) } }
                @if to < page.total { a href=(address(asked, "from", to)) { (language.say("certs-next")) } }
            }
        }
    }
}

pub(super) fn email(language: Language, row: &PickupRow) -> String {
    if row.email.is_empty() { language.say("certs-no-email") } else { row.email.clone() }
}

pub(super) fn state(language: Language, row: &PickupRow) -> Markup {
    let (tone, words) = state_in_words(language, row);
    tag(tone, &words)
}

/// Its last day, by the member roll or by the certificate.
pub(super) fn end(language: Language, row: &PickupRow) -> Option<String> {
    let listed = row.confirmed_until.map(|end| last_day(language, end));
    listed.or_else(|| row.valid_until.map(|end| language.calendar_day(end.day())))
}

/// With its tone.
pub(super) fn state_in_words(language: Language, row: &PickupRow) -> (&'static str, String) {
    let dated = |name: &str, at| language.with(name, [("day", dates::day(language, at).into())]);
    match (row.state, row.collected, row.valid_until.filter(|end| end.instant < now())) {
        (PickupState::Revoked, ..) => ("bad", language.say("standing-cancelled")),
        (.., Some(end)) => {
            ("care", language.with("certs-expired-on", [("day", language.calendar_day(end.day()).into())]))
        }
        _ if row.has_left_roll() => (
            "care",
            language.with("certs-ended-on", [("day", end(language, row).unwrap_or_default().into())]),
        ),
        _ if row.standing == Some(Standing::Suspended) => ("care", language.say("check-on-hold")),
        (_, Some(at), _) => ("good", dated("certs-collected-on", at)),
        (PickupState::Expired, ..) => ("care", language.say("certs-state-expired")),
        (PickupState::Restored, ..) => ("care", language.say("certs-state-restored")),
        _ => ("none", language.say("certs-state-waiting")),
    }
}

/// Those of a class whose code no longer works, and who can get another.
async fn void_codes(site: &Site, class: &PickupFilter) -> Result<Vec<u64>, Error> {
    let mut numbers = Vec::new();
    for state in [PickupState::Expired, PickupState::Restored] {
        let filter = PickupFilter { text: None, state: Some(state), ..class.clone() };
        let rows = site.client().issuer().all_pickups(&filter).await?;
        numbers.extend(rows.iter().filter(|row| row.resend_refusal().is_none()).map(|row| row.number));
    }
    Ok(numbers)
}

fn shown_void(language: Language, numbers: &[u64]) -> Shown {
    Shown::new().fact("void", numbers, language.with("certs-now-void", [("n", numbers.len().into())]))
}

/// Makes new codes for them.
pub(super) async fn renew(site: &Site, language: Language, sent: &Sent) -> Outcome {
    let Some(class) = sent.parsed::<u64>("class")? else { return Ok(Answer::Nothing) };
    let void = void_codes(site, &filter(site, sent).await?).await?;
    shown_void(language, &void).check(sent, language)?;
    for number in void {
        site.client().issuer().resend_pickup(number, None, None).await?;
    }
    Ok(Answer::Go(format!("{PLACE}?class={class}&issued=1")))
}
