//! Recipients: who has collected, and one person's files, new code and revocation.

use maud::{Markup, html};

use super::{
    awarded,
    certificates::counts,
    dates,
    downloads::PEOPLE_AN_ARCHIVE,
    erasures,
    form::Form,
    mailing,
    parts::{copyable, tag},
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Code, Error, Standing, issuer::KeepRegisterEntry},
    client::{
        issuer::{PickupFilter, PickupPage, PickupRow, PickupState, status_lists::Health},
        share::LinkState,
    },
    clock::now,
    network::Audience,
    page::wallets::scannable,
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
    let ([waiting, expired, restored, collected, revoked], issued) = (totals, totals.iter().sum::<u64>());
    let print_only = PickupFilter {
        text: None,
        state: Some(PickupState::Waiting),
        without_email: true,
        skip: 0,
        ..filter.clone()
    };
    let print_only = site.client().issuer().pickups(&print_only).await?;
    let has_emails = waiting > print_only.total;
    let mailed = PickupFilter { text: None, state: Some(PickupState::Waiting), ..filter.clone() };
    let mut mailed = site.client().issuer().all_pickups(&mailed).await?;
    mailed.retain(|row| !row.email.is_empty());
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
        @if print_only.total > 0 {
            div.note.care {
                p { (language.with("certs-no-email-rows", [("n", print_only.total.into())])) }
                ul {
                    @for row in print_only.rows.iter().rev() {
                        li { a href={ "/recipients/" (row.number) "/print" } { (language.with("certs-print-for", [("name", row.name.as_str().into())])) } }
                    }
                    @if print_only.total > ROWS_A_PAGE { li { (language.say("certs-no-email-more")) } }
                }
            }
        }
        @if expired + restored > 0 {
            form.note.care method="post" action="/recipients/renew" {
                @if restored > 0 { p { (language.say("certs-restored-why")) } }
                button name="class" value=(number) { (language.with("certs-renew", [("n", (expired + restored).into())])) }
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
async fn undelivered(site: &Site, language: Language) -> Result<Markup, Error> {
    let is_behind = site.client().shares().is_behind().await?;
    Ok(html! { @if is_behind { p.note.care { (language.say("check-link-undelivered")) } } })
}

/// Warns if there are links for wallets, and nothing answers them.
fn wallet_server(site: &Site, language: Language) -> Result<Markup, Error> {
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
    let end = from.saturating_add(page.rows.len() as u64);
    let heads = ["certs-name", "award-name", "award-state", "certs-files"];
    html! {
        div.panel {
            table.table role="table" {
                caption { (language.with("certs-range", [("from", from.saturating_add(1).into()), ("to", end.into()), ("all", page.total.into())])) ". " (language.say("certs-select-name")) }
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
                            td role="cell" data-name=(language.say("award-state")) { (state(language, row)) " " (mailing::state(language, row)) }
                            td role="cell" data-name=(language.say("certs-files")) {
                                @let whose = html! { span.quiet { ": " (row.name) } };
                                span.jump {
                                    @if row.state == PickupState::Waiting && !row.email.is_empty() {
                                        a href={ "/recipients/" (row.number) "/message.eml" } download { (language.say("certs-email")) (whose) }
                                    }
                                    @if row.state != PickupState::Revoked {
                                        a href={ "/recipients/" (row.number) "/print" } { (language.say("certs-print")) (whose) }
                                    }
                                }
                            }
                        }
                    }
                }
            }
        }
        @if from > 0 || end < page.total {
            p.actions {
                @if from > 0 { a href=(address(asked, "from", from.saturating_sub(ROWS_A_PAGE))) { (language.say("certs-previous")) } }
                @if end < page.total { a href=(address(asked, "from", end)) { (language.say("certs-next")) } }
            }
        }
    }
}

fn email(language: Language, row: &PickupRow) -> String {
    if row.email.is_empty() { language.say("certs-no-email") } else { row.email.clone() }
}

fn state(language: Language, row: &PickupRow) -> Markup {
    let dated = |name: &str, at| language.with(name, [("day", dates::day(language, at).into())]);
    match (row.state, row.collected, row.valid_until.filter(|end| end.instant < now())) {
        (PickupState::Revoked, ..) => tag("bad", &language.say("standing-cancelled")),
        (.., Some(end)) => tag(
            "care",
            &language.with("certs-expired-on", [("day", language.calendar_day(end.day()).into())]),
        ),
        _ if row.standing == Some(Standing::Suspended) => tag("care", &language.say("check-on-hold")),
        (_, Some(at), _) => tag("good", &dated("certs-collected-on", at)),
        (PickupState::Expired, ..) => tag("care", &language.say("certs-state-expired")),
        (PickupState::Restored, ..) => tag("care", &language.say("certs-state-restored")),
        _ => tag("none", &language.say("certs-state-waiting")),
    }
}

/// One recipient.
pub(super) async fn person(site: &Site, mut form: Form, number: u64, asked: &Sent) -> Outcome {
    let (language, here) = (form.language, format!("{PLACE}/{number}"));
    let row = match site.client().issuer().pickup_row(number).await {
        Err(error) if error.code == Code::PICKUP_NOT_FOUND => return Ok(Answer::Nothing),
        row => row?,
    };
    for (field, value) in [("email", &row.email), ("name", &row.name)] {
        if !form.is_faulty(field) {
            form.sent.set(field, value.as_str());
        }
    }
    let (is_waiting, is_revoked) = (row.state == PickupState::Waiting, row.state == PickupState::Revoked);
    let has_email = !row.email.is_empty();
    let wallet = if is_waiting { site.client().issuer().wallet_links(number).await? } else { None };
    let is_served = site.client().issuer().is_status_served(&row).await?;
    let (undelivered, has_relay) =
        (undelivered(site, language).await?, site.client().issuer().relay().await?.is_some());
    let misnamed = if asked.get("corrected").is_empty() {
        Markup::default()
    } else {
        other_names(site, language, &row).await?
    };
    let consequence = match (is_revoked, row.standing) {
        _ if row.in_wallet => "wallet-revoke",
        _ if is_served => "certs-revoke-served",
        (false, None) => "certs-revoke-code",
        (false, Some(Standing::NoStatus)) => "certs-revoke-unseen",
        (false, Some(_)) => "certs-revoke-listed",
        (true, None) => "certs-revoked-code",
        (true, Some(Standing::NoStatus)) if row.check.is_some() => "certs-revoke-unseen",
        (true, Some(Standing::NoStatus)) => "certs-revoked-unseen",
        (true, Some(_)) => "certs-revoked-listed",
    };
    let body = html! {
        div.head { h1 { (row.name) } p { a href={ "/recipients?class=" (number) } { (row.achievement) } } }
        (form.summary())
        (undelivered)
        @if !asked.get("corrected").is_empty() { p.done role="status" { (language.say("certs-corrected")) } }
        @if asked.get("corrected") == "link" { p.note.care { (language.say("certs-corrected-link")) } }
        (erasures::decision(site, language, number).await?)
        (misnamed)
        @if is_waiting && !asked.get("resent").is_empty() { p.done role="status" { (language.say(if has_email { "certs-resent" } else { "certs-resent-print" })) } }
        section.panel {
            dl.facts {
                div { dt { (language.say("award-state")) } dd { (state(language, &row)) " " (mailing::state(language, &row)) } }
                div { dt { (language.say("certs-email")) } dd { (email(language, &row)) } }
                @if is_waiting { div { dt { (language.say("certs-code-until")) } dd { (dates::day(language, row.code_expires)) } } }
            }
            @if row.state == PickupState::Restored { p.note.care { (language.say("certs-restored-why")) } }
            @if is_revoked {
                p.note.care { (language.say(consequence)) }
                @if row.standing == Some(Standing::Revoked) && !row.in_wallet && !is_served {
                    p.actions { a.button.main-action href={ "/revocation?back=" (here) } { (language.say("revocation-publish")) } }
                }
            } @else {
                form.actions method="post" action=(here) {
                    @if is_waiting && has_email && has_relay {
                        button.main-action name="do" value="send" { (language.say(if row.mail.is_some() { "mail-send-again" } else { "mail-send-one" })) }
                    }
                    @if is_waiting && has_email { a.button.main-action[!has_relay] href={ (here) "/message.eml" } download { (language.say("certs-download-email")) } }
                    a.button.main-action[is_waiting && !has_email] href={ (here) "/print" } { (language.say("certs-print")) }
                    a href={ (here) "/certificate.html" } download { (language.say("certs-download")) }
                }
            }
        }
        @if let Some(link) = &row.check {
            section.panel aria-labelledby="check" {
                h2 #check { (language.say("check-link")) }
                @if link.is_open() {
                    p { (language.say(if link.state == LinkState::Pending { "check-link-pending" } else { "check-link-what" })) }
                    (copyable(language, "check-link", &link.url, "check-link-copy"))
                } @else {
                    p { (language.say("check-link-ended")) }
                    @if !is_revoked { form method="post" action=(here) { button name="do" value="link" { (language.say("check-link-renew")) } } }
                }
            }
        }
        @if let Some(wallet) = &wallet {
            section.panel {
                h2 { (language.say("wallet-issue")) }
                p { (language.say("wallet-issue-how")) }
                (scannable(language, &wallet.url, &wallet.url))
                @if let Some(pin) = &wallet.pin { p { b { (language.with("wallet-issue-pin", [("pin", pin.as_str().into())])) } } }
                (wallet_server(site, language)?)
            }
        }
        @if row.state.is_open() {
            form.panel method="post" action=(here) {
                h2 { (language.say("certs-resend")) }
                p { (language.say("certs-resend-why")) }
                (form.field("email", "certs-email").kind("email").hint("certs-email-optional"))
                button.main-action[!is_waiting] name="do" value="resend" { (language.say("certs-resend-now")) }
            }
        }
        @if !is_revoked {
            (correction(&form, &here))
        }
        @if !is_revoked && !row.is_revocable() { p.soft { (language.say("certs-irrevocable")) } }
        @if !is_revoked && row.is_revocable() {
            details open[form.is_faulty("why")] {
                summary { (language.say(if row.standing == Some(Standing::NoStatus) { "certs-revoke-page" } else { "award-revoke" })) }
                form.panel method="post" action=(here) {
                    p { (language.say(consequence)) }
                    (form.field("why", "cancel-why").hint("cancel-hint"))
                    button.grave name="do" value="revoke" { (language.say("cancel-now")) }
                }
            }
        }
        details {
            summary { (language.say("certs-erase")) }
            form.panel method="post" action=(here) {
                p { (language.say("certs-erase-what")) }
                button.grave name="do" value="erase" { (language.say("certs-erase-now")) }
            }
        }
        @if let (Some(id), Some(Standing::Suspended)) = (&row.credential, row.standing) {
            form method="post" action="/awarded" {
                input type="hidden" name="id" value=(id);
                button name="do" value="reinstate" { (language.say("hold-end")) }
            }
        }
    };
    Screen::with_form(row.name.clone(), PLACE, &form, body)
}

/// Links to the certificates for the same address under another name. People may share an address, so none is changed.
async fn other_names(site: &Site, language: Language, row: &PickupRow) -> Result<Markup, Error> {
    if row.email.is_empty() {
        return Ok(html! { p.note { (language.say("certs-corrected-only")) } });
    }
    let filter = PickupFilter { text: Some(row.email.clone()), ..PickupFilter::default() };
    let mut others = site.client().issuer().pickups(&filter).await?.rows;
    others.retain(|one| one.email == row.email && one.name != row.name && one.state != PickupState::Revoked);
    Ok(html! {
        @for one in &others {
            p.note.care {
                (language.with("certs-other-name", [("name", one.name.as_str().into())])) " "
                a href={ (PLACE) "/" (one.number) } { (one.achievement) }
            }
        }
    })
}

fn correction(form: &Form, here: &str) -> Markup {
    html! {
        details open[form.is_faulty("name")] {
            summary { (form.language.say("certs-correct")) }
            form.panel method="post" action=(here) {
                p { (form.language.say("certs-correct-what")) }
                (form.field("name", "certs-name").required())
                button name="do" value="correct" { (form.language.say("certs-correct-now")) }
            }
        }
    }
}

/// Makes a new code, corrects the name, or revokes.
pub(super) async fn change(site: &Site, language: Language, number: u64, sent: Sent) -> Outcome {
    let issuer = site.client().issuer();
    let (field, done) = match sent.get("do") {
        "resend" => (
            "email",
            issuer.resend_pickup(number, Some(sent.get("email").to_owned()), None).await.map(|_| "?resent=1"),
        ),
        "revoke" => ("why", issuer.revoke_pickup(number, sent.parsed("why")?).await.map(|_| "")),
        "correct" => {
            let link = |row: PickupRow| row.check.map(|link| link.url);
            let before = link(issuer.pickup_row(number).await?);
            let after = issuer.correct_name(number, sent.get("name")).await.map(link);
            ("name", after.map(|after| if after == before { "?corrected=1" } else { "?corrected=link" }))
        }
        "erase" => ("", issuer.erase_pickup(number).await.map(|_| "")),
        "keep" => ("", site.client().call(KeepRegisterEntry { number }).await.map(|()| "")),
        "link" => ("", issuer.renew_check_link(number).await.map(|_| "")),
        "send" => ("", mailing::send(site, language, &[number], true).await.map(|()| "")),
        _ => return Ok(Answer::Nothing),
    };
    let mut form = Form::of(language, sent);
    match done {
        Ok(query) => return Ok(Answer::Go(format!("{PLACE}/{number}{query}"))),
        Err(error) => form.error(field, &error),
    }
    person(site, form, number, &Sent::default()).await
}

/// Makes new codes for everybody of a class whose code no longer works.
pub(super) async fn renew(site: &Site, sent: &Sent) -> Outcome {
    let Some(class) = sent.parsed::<u64>("class")? else { return Ok(Answer::Nothing) };
    let (issuer, filter) = (site.client().issuer(), filter(site, sent).await?);
    for state in [PickupState::Expired, PickupState::Restored] {
        for row in issuer.all_pickups(&PickupFilter { state: Some(state), ..filter.clone() }).await? {
            issuer.resend_pickup(row.number, None, None).await?;
        }
    }
    Ok(Answer::Go(format!("{PLACE}?class={class}&issued=1")))
}
