//! Inquiries that wait for people: what an employer sends, what a holder answers, and how both are printed.

mod accept;
mod block;
mod decline;
mod end;
mod inbox;
mod inquire;
mod message;
mod rules;
mod sent;

use std::process::ExitCode;

use knackmesh_protocol::{letter::lines, limits::LETTER_TEXT_BYTES_MAX};

pub use self::{
    accept::Args as Accept, block::Args as Block, decline::Args as Decline, end::Args as End,
    inbox::Args as Inbox, inquire::Args as Inquire, message::Args as Message, rules::Args as Rules,
    sent::Args as Sent,
};
use super::{
    Outcome, Screen, ask, mismatch,
    screen::{instant, print_checks, short, table, yes},
};
use crate::{
    control::{
        InquiryOrder, InquiryReply, InquiryReport, InquiryRow, InquiryState, Refusal, Reply, Request,
        RulesReport,
    },
    home::Home,
};

async fn order(home: &Home, order: InquiryOrder) -> Result<InquiryReply, Refusal> {
    match ask(home, Request::Inquiries(Box::new(order))).await? {
        Reply::Inquiries(reply) => Ok(reply),
        _ => Err(mismatch()),
    }
}

/// Whether what was written can leave now.
async fn say_when(home: &Home, screen: &Screen) -> Result<(), Refusal> {
    let Reply::Status(status) = ask(home, Request::Status).await? else { return Err(mismatch()) };
    if !status.running {
        screen.say("no node runs for this home: it is sent when you start one with `knack up`");
    }
    Ok(())
}

/// Lists inquiries.
async fn list(home: &Home, screen: &Screen, sent: bool) -> Outcome {
    let InquiryReply::Rows(rows) = order(home, InquiryOrder::List { sent }).await? else {
        return Err(mismatch());
    };
    screen.show(&rows, || {
        if rows.is_empty() {
            screen.say(if sent {
                "you have asked nobody: `knack inquire RANK`"
            } else {
                "nobody has asked you"
            });
            return;
        }
        print_rows(&rows, sent);
    });
    Ok(ExitCode::SUCCESS)
}

fn print_rows(rows: &[InquiryRow], sent: bool) {
    let mut lines = table(["#", if sent { "to" } else { "from" }, "role", "skills", "answer by", "state"]);
    for row in rows {
        let news = if row.news { " (new)" } else { "" };
        lines.add_row([
            row.number.to_string(),
            row.known_as.clone().unwrap_or_else(|| short(&row.with)),
            row.role.clone(),
            row.skills.join(", "),
            instant(row.reply_by),
            format!("{}{news}", row.state),
        ]);
    }
    data!("{lines}");
}

/// Shows one inquiry.
async fn one(home: &Home, screen: &Screen, number: u64) -> Outcome {
    let InquiryReply::One(report) = order(home, InquiryOrder::Show { number, quietly: false }).await? else {
        return Err(mismatch());
    };
    screen.show(&report, || print_one(&report));
    Ok(ExitCode::SUCCESS)
}

fn print_one(report: &InquiryReport) {
    let row = &report.row;
    data!("inquiry    {}, {}", row.number, row.state);
    data!(
        "with       {}{}",
        row.with,
        row.known_as.as_ref().map(|name| format!(" ({name})")).unwrap_or_default()
    );
    data!("role       {}", row.role);
    data!("purpose    {}", row.purpose);
    data!("skills     {}", row.skills.join(", "));
    data!("answer by  {}", instant(row.reply_by));
    data!("kept for   {} days; questions about your data: {}", report.retention_days, report.contact);
    if let Some(promises) = row.promises.filter(|promises| promises.kept + promises.broken > 0) {
        let (kept, all) = (promises.kept, promises.kept + promises.broken);
        data!("before     answered you in time {kept} of {all} times");
    }
    if let Some(at) = report.recalled {
        data!("recalled   {}: they ended their consent, and what they showed is deleted", instant(at));
    }
    if let Some(why) = &report.undeliverable {
        data!("trouble    {why}");
    }
    lines(&report.text).iter().for_each(|line| data!("  {line}"));
    for letter in &report.letters {
        let (who, reach) = if letter.own { ("you", "they reach you") } else { ("they", "reach them") };
        data!("{} {who} {}", instant(letter.at), letter.kind);
        letter.contact.iter().for_each(|contact| data!("  {reach} at {contact}"));
        lines(&letter.text).iter().for_each(|line| data!("  {line}"));
    }
    if let Some(presented) = &report.presented {
        let skills = presented.skills.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ");
        data!("presented  by {}", presented.holder);
        match presented.unrevoked_as_of() {
            Some(at) => data!(
                "verified   not revoked as of {}; check again: `knack inquiries {} --fetch`",
                instant(at),
                row.number
            ),
            None => data!("verified   {}, recognised {}", yes(presented.verified), yes(presented.recognised)),
        }
        if !skills.is_empty() || presented.unrevoked_as_of().is_none() {
            data!("proven     {}", if skills.is_empty() { "nothing" } else { &skills });
        }
        for row in &presented.checks {
            data!("{} (issuer {})", row.credential, short(&row.issuer));
            print_checks(row);
        }
        presented.failures.iter().for_each(|failure| data!("  {failure}"));
        data!("deleted    on {}", instant(presented.kept_until));
    }
}

fn print_rules(rules: &RulesReport) {
    let from = match rules.from {
        crate::store::Askers::Anyone => "anyone",
        crate::store::Askers::Organisations => "organisations that you recognise",
        crate::store::Askers::Nobody => "nobody",
    };
    data!("may ask    {from}");
    data!("a day      {}", rules.a_day.map_or_else(|| "as many as come".to_owned(), |most| most.to_string()));
    rules.blocked.iter().for_each(|did| data!("blocked    {did}"));
    rules
        .hidden_from
        .iter()
        .for_each(|domain| data!("blocked    {domain}, which still sees what you publish"));
}

/// A text that others read, within its bound.
fn written(text: &str) -> Result<String, String> {
    let text = text.trim();
    match text.len() {
        0 => Err("there is nothing in it".to_owned()),
        bytes if bytes > LETTER_TEXT_BYTES_MAX => {
            Err(format!("it has {bytes} bytes, {LETTER_TEXT_BYTES_MAX} at most"))
        }
        _ => Ok(text.replace("\r\n", "\n").replace('\t', " ")),
    }
}

/// Prints what an answer came to.
async fn answered(home: &Home, screen: &Screen, reply: InquiryReply) -> Outcome {
    let InquiryReply::One(report) = reply else { return Err(mismatch()) };
    let is_silent = report.row.state == InquiryState::Declined && report.letters.is_empty();
    screen.show(&report, || match is_silent {
        true => data!("declined; nobody is told"),
        false => data!("{}", report.row.state),
    });
    if !is_silent {
        say_when(home, screen).await?;
    }
    Ok(ExitCode::SUCCESS)
}
