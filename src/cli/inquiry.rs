//! Inquiries that wait for people: what an employer sends, what a holder answers, and how both are printed.

mod accept;
mod block;
mod check_website;
mod cv;
mod decline;
mod end;
pub(super) mod extend;
mod inbox;
mod interview;
mod message;
pub(super) mod names;
mod organisation;
mod rules;
pub(super) mod screening;
mod send;
mod sent;
mod template;

use std::{collections::BTreeMap, fs::File, io::Read, path::Path, process::ExitCode};

use knackmesh_protocol::{letter::lines, limits::LETTER_TEXT_BYTES_MAX};

pub use self::{
    accept::Args as Accept, block::Args as Block, check_website::Args as CheckWebsite, cv::Args as Cv,
    decline::Args as Decline, end::Args as End, extend::Args as Extend, inbox::Args as Inbox,
    interview::Args as Interview, message::Args as Message, organisation::Args as Organisation,
    rules::Args as Rules, send::Args as Inquire, sent::Args as Sent, template::Args as Template,
};
use super::{
    Outcome, Screen, client,
    screen::{counted, instant, print_checks, short, table, yes},
};
use crate::{
    api::{
        Error, Exit, InquiryReport, InquiryRow, MatterRow, RulesReport,
        inquiry::{
            GetIssuerNames, Track,
            delivery::{Delivery, Tracked, Tracking},
        },
    },
    client::inquiry::{Askers, Attachment, Dispatch, Pending, normalised},
    home::Home,
};

/// Says why an item is still queued, if one is.
fn note_pending(dispatch: &Dispatch, screen: &Screen) {
    if let Some(pending) = dispatch.pending {
        screen.say(match pending {
            Pending::Unconfirmed => "it has not arrived yet: your node keeps trying while it runs",
            Pending::NoNode => "no node runs for this home: it is sent when you start one with `knack up`",
        });
    }
}

fn exit_code(tracked: &Tracked) -> ExitCode {
    let has_failed = tracked.latest().any(|delivery| matches!(delivery, Delivery::Failed { .. }));
    if has_failed { ExitCode::FAILURE } else { ExitCode::SUCCESS }
}

/// Lists inquiries.
async fn list(home: &Home, screen: &Screen, sent: bool) -> Outcome {
    super::hub::member::catch_up_briefly(home, screen).await;
    let rows = client(home).inquiry().list(sent).await?;
    let tracked = client(home).call(Track(rows.iter().map(|row| row.number).collect())).await?;
    let has_received = sent && rows.is_empty() && !client(home).inquiry().list(false).await?.is_empty();
    screen.show(&tracked.annotate(&rows), || {
        if rows.is_empty() {
            screen.say(if has_received {
                "you have sent no inquiries; `knack inquiry inbox` lists those that you received"
            } else if sent {
                "you have sent no inquiries: `knack inquiry send RANK --role JOB --contact EMAIL`"
            } else {
                "you have received no inquiries"
            });
            return;
        }
        let is_apart = |row: &InquiryRow| {
            tracked.of(row.number).details.party.as_ref().is_some_and(|party| party.is_apart)
        };
        let (apart, main): (Vec<InquiryRow>, Vec<InquiryRow>) = rows.iter().cloned().partition(is_apart);
        if !main.is_empty() {
            print_rows(&main, sent, &tracked);
        }
        if !apart.is_empty() {
            data!("not confirmed by your hub:");
            print_rows(&apart, sent, &tracked);
        }
    });
    super::hub::association::remind(home, screen).await;
    if sent {
        super::shortlist::remind(home, screen).await;
        extend::remind(home, screen).await;
    }
    let is_at_hub = sent && tracked.latest().any(|delivery| matches!(delivery, Delivery::AtHub { .. }));
    if is_at_hub && client(home).admin().node_status().await?.is_none() {
        screen.say("no node runs for this home: answers wait at the hub until you start one with `knack up`");
    }
    Ok(ExitCode::SUCCESS)
}

/// The other party's name; an employer's with what backs it.
fn name(row: &InquiryRow, tracking: &Tracking) -> Option<String> {
    let known = row.known_as.clone();
    match &tracking.details.party {
        Some(party) if party.by.is_some() => names::text(party),
        Some(party) => known.or_else(|| names::text(party)),
        None => known.or_else(|| tracking.details.name.clone()),
    }
}

/// A file of at most `most` bytes.
fn attachment(path: &Path, most: usize) -> Result<Attachment, Error> {
    let refuse =
        |why: String| Error::new(Exit::Usage, format!("{}: {why}", path.display()), "name another file");
    let mut bytes = Vec::new();
    let read = File::open(path).and_then(|file| file.take(most as u64 + 1).read_to_end(&mut bytes));
    if read.map_err(|e| refuse(e.to_string()))? > most {
        return Err(refuse(format!("it is larger than {} MiB", most >> 20)));
    }
    Ok(Attachment::new(path.file_name().unwrap_or_default().to_string_lossy(), bytes))
}

/// Skills that a row names; the inquiry itself shows all.
const SKILLS_LISTED: usize = 4;

fn print_rows(rows: &[InquiryRow], sent: bool, tracked: &Tracked) {
    let mut lines = table(["#", if sent { "to" } else { "from" }, "role", "skills", "answer by", "state"]);
    for row in rows {
        let news = match tracked.of(row.number).erased {
            Some(_) => " (data deleted)",
            None if row.news => " (new)",
            None => "",
        };
        let refusal =
            tracked.of(row.number).details.hub_refusal.map(|why| format!(": {why}")).unwrap_or_default();
        let delivery =
            tracked.of(row.number).latest.as_ref().map(|delivery| format!("; {delivery}{refusal}"));
        let unsealed = if tracked.of(row.number).details.unsealed { "; the hub could read this" } else { "" };
        let applied = if tracked.of(row.number).details.awaits_applicant {
            " for an applicant's name and CV"
        } else {
            ""
        };
        let state = tracked
            .of(row.number)
            .details
            .status
            .map_or(row.state.to_string(), |one| format!("{} ({one})", row.state));
        lines.add_row([
            row.number.to_string(),
            name(row, tracked.of(row.number)).unwrap_or_else(|| short(&row.with)),
            row.role.clone(),
            match row.skills.split_at_checked(SKILLS_LISTED) {
                Some((first, more)) if more.len() > 1 => {
                    format!("{} and {} more", first.join(", "), more.len())
                }
                _ => row.skills.join(", "),
            },
            instant(row.reply_by),
            format!("{state}{applied}{news}{}{unsealed}", delivery.unwrap_or_default()),
        ]);
    }
    data!("{lines}");
}

/// Shows one inquiry.
async fn one(home: &Home, screen: &Screen, number: u64) -> Outcome {
    super::hub::member::catch_up_briefly(home, screen).await;
    let report = client(home).inquiry().show(number, false).await?;
    let tracked = client(home).call(Track(vec![number])).await?;
    let tracking = tracked.of(number);
    let issuers = client(home).call(GetIssuerNames { number }).await?;
    screen.show(&tracking.annotate(&report), || print_one(&report, tracking, &issuers, screen));
    Ok(ExitCode::SUCCESS)
}

fn print_one(
    report: &InquiryReport,
    tracking: &Tracking,
    issuers: &BTreeMap<String, String>,
    screen: &Screen,
) {
    let row = &report.row;
    data!("inquiry    {}, {}", row.number, row.state);
    data!("with       {}", name(row, tracking).unwrap_or_else(|| short(&row.with)));
    detail!(screen, "did        {}", row.with);
    tracking.details.website_check.iter().for_each(|check| data!("website    {check}"));
    if tracking.details.unsealed {
        data!("unsealed   the hub could read this");
    }
    if let Some(host) = tracking.details.hosted_by.as_ref().filter(|_| !row.sent) {
        data!("hosted     {}", hosted(host));
    }
    if tracking.details.awaits_applicant {
        data!("applied    name, contact details and CV follow when they next run knack, unless they cancel");
    }
    if tracking.details.erasure_requested {
        data!("erasure    you asked them to delete your data, so they keep no further message");
    }
    tracking.details.status.iter().for_each(|status| data!("status     {status}"));
    data!("role       {}", row.role);
    data!("purpose    {}", row.purpose);
    data!("skills     {}", row.skills.join(", "));
    data!("answer by  {}", instant(row.reply_by));
    data!(
        "kept for   {}; questions about your data: {}",
        counted(report.retention_days, "day"),
        report.contact
    );
    tracking.details.retention.iter().for_each(|one| extend::print(row.number, row.sent, one));
    let ranking = "ranking    the sender's program scored and ranked published profiles automatically";
    match row.sent {
        true => detail!(screen, "{ranking}; the candidate is told so"),
        false => data!("{ranking}; you can ask the contact for your signed score"),
    }
    if let Some(promises) = row.promises.filter(|promises| promises.kept + promises.broken > 0) {
        let (kept, all) = (promises.kept, promises.kept + promises.broken);
        data!("history    this sender replied by the promised date in {kept} of {}", counted(all, "case"));
    }
    if let Some(at) = report.recalled {
        data!(
            "erased     {}: they withdrew consent; their credentials and messages were deleted",
            instant(at)
        );
        data!("           delete any copies that you made, such as a CV");
    } else if let Some(at) = tracking.erased {
        data!("deleted    {}: the retention period ended", instant(at));
    }
    if let Some(delivery) =
        tracking.latest.as_ref().filter(|_| report.letters.is_empty() && tracking.erased.is_none())
    {
        data!("delivery   {delivery}");
    }
    lines(&report.text).iter().for_each(|line| data!("  {line}"));
    for (index, letter) in report.letters.iter().enumerate() {
        let delivery = tracking.letter(index).map(|delivery| format!(" ({delivery})")).unwrap_or_default();
        let (who, reach) = if letter.own { ("you", "they reach you") } else { ("they", "reach them") };
        // Anybody can type the text of a decision, so this line says what the letter does.
        let act = match &letter.matter {
            Some(MatterRow::Interview { step, .. }) => format!("{} an interview", step.as_str()),
            Some(MatterRow::Decision { .. }) => "decided".to_owned(),
            Some(MatterRow::ExtensionRequested { .. }) => "asked for an extension".to_owned(),
            Some(MatterRow::ExtensionAgreed { .. }) => "agreed to an extension".to_owned(),
            Some(MatterRow::Project { .. }) => "sent an invitation to a project".to_owned(),
            None => letter.kind.clone(),
        };
        data!("{} {who} {act}{delivery}", instant(letter.at));
        letter.contact.iter().for_each(|contact| data!("  {reach} at {contact}"));
        lines(&letter.text).iter().for_each(|line| data!("  {line}"));
    }
    print_cv(row, tracking);
    tracking.details.interview.iter().for_each(|one| data!("interview  {}", interview::line(one)));
    if let Some(presented) = &report.presented {
        let ids = || presented.skills.iter().map(|row| &row.skill);
        let rows = presented
            .skills
            .iter()
            .filter(|row| !crate::api::hub::confirmations::origin::is_of_any(&row.skill, ids()));
        let skills = rows.map(ToString::to_string).collect::<Vec<_>>().join(", ");
        detail!(screen, "presented  by {}", presented.holder);
        match presented.unrevoked_as_of() {
            Some(at) => data!(
                "verified   not revoked as of {}; check again: `knack inquiry show {} --fetch`",
                instant(at),
                row.number
            ),
            None => data!("verified   {}, recognised {}", yes(presented.verified), yes(presented.recognised)),
        }
        if !skills.is_empty() || presented.unrevoked_as_of().is_none() {
            data!("proven     {}", if skills.is_empty() { "nothing" } else { &skills });
        }
        for row in &presented.checks {
            let mark = if row.recognised { "" } else { " (not verified)" };
            let issuer = issuers.get(&row.issuer).map(|name| format!("{name}{mark}, ")).unwrap_or_default();
            data!("{} (issuer {issuer}{})", row.credential, short(&row.issuer));
            print_checks(row, screen);
        }
        for one in &tracking.details.checked_names {
            let warning = if one.differs { "; WARNING: the reply gives another name" } else { "" };
            data!(
                "issued to  {} ({}){warning}",
                one.name.as_deref().unwrap_or(if one.by_address {
                    "a confirmed e-mail address; no name was checked"
                } else {
                    "Name not shown"
                }),
                one.credential
            );
        }
        presented.failures.iter().for_each(|failure| data!("  {failure}"));
        data!("kept until {}, then deleted", knackmesh_protocol::retention::day(presented.kept_until));
    }
}

fn print_cv(row: &InquiryRow, tracking: &Tracking) {
    let Some(cv) = &tracking.details.cv else { return };
    let state = match (&cv.delivery, row.sent) {
        (Delivery::Delivered { .. }, true) => format!("save it: `knack inquiry cv {}`", row.number),
        (Delivery::Queued | Delivery::AtHub { .. } | Delivery::Unconfirmed, true) => {
            "still arriving".to_owned()
        }
        (Delivery::Failed { reason }, _) => format!("it did not arrive: {reason}"),
        (delivery, false) => delivery.to_string(),
    };
    data!("CV         {}, {} bytes; {state}", cv.name, cv.size);
}

fn print_rules(rules: &RulesReport) {
    let from = match rules.from {
        Askers::Anyone => "anyone",
        Askers::Organisations => "organisations that you recognise",
        Askers::Nobody => "nobody",
    };
    data!("may ask    {from}");
    data!("a day      {}", rules.a_day.map_or_else(|| "no limit".to_owned(), |most| most.to_string()));
    rules.blocked.iter().for_each(|did| data!("blocked    {did}"));
    rules.hidden_from.iter().for_each(|entry| data!("blocked    {entry}, by your hide list"));
}

/// A text that others read, within its bound.
fn written(text: &str) -> Result<String, String> {
    let text = text.trim();
    match text.len() {
        0 => Err("the text is empty".to_owned()),
        bytes if bytes > LETTER_TEXT_BYTES_MAX => {
            Err(format!("it has {bytes} bytes; the limit is {LETTER_TEXT_BYTES_MAX}"))
        }
        _ => Ok(normalised(text)),
    }
}

/// Prints what an answer came to.
async fn answered(home: &Home, screen: &Screen, report: &InquiryReport) -> Outcome {
    let Some(dispatch) = client(home).inquiry().await_answer(report).await? else {
        screen.show(report, || data!("declined; the sender is not notified"));
        return Ok(ExitCode::SUCCESS);
    };
    note_pending(&dispatch, screen);
    let tracked = dispatch.tracked;
    if let [.., Some(Delivery::Failed { reason }), _] = tracked.of(report.row.number).letters.as_slice() {
        screen.say(&format!("your previous message was not delivered: {reason}"));
    }
    screen.show(&tracked.of(report.row.number).annotate(report), || {
        let delivery = tracked.latest().next().unwrap_or(&Delivery::Queued);
        match report.letters.last().map(|letter| letter.kind.as_str()) {
            Some("wrote") => data!("message {delivery}"),
            Some("accepted") => {
                data!("{}; {delivery}", report.row.state);
                print_cv(&report.row, tracked.of(report.row.number));
            }
            _ => data!("{}; {delivery}", report.row.state),
        }
    });
    Ok(exit_code(&tracked))
}

/// What a candidate is told of an employer's host.
pub(super) fn hosted(host: &str) -> String {
    format!(
        "the people who run {host} can read what you send: your name, contact details, CV, certificates and messages"
    )
}
