//! `knack hub licences --members`: what a member list changes in the roll.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::skill::SkillId;

use crate::{
    Outcome, Screen,
    batch::Expiry,
    client::{
        Client,
        console::roll::{RollChange, RollOptions, RollReport, licence_named},
    },
    columns,
    language::{Language, Translate},
    screen::counted,
};

/// People who are printed for one kind of change.
const PRINTED: usize = 50;

#[derive(Debug, clap::Args)]
pub struct MemberList {
    /// A member list, to compare with the roll. Each new member gets one e-mail, whose link joins the hub
    #[arg(long, value_name = "FILE", conflicts_with = "number", requires = "subject")]
    pub members: Option<PathBuf>,

    /// The licence that the list confirms
    #[arg(long, value_name = "LICENCE", requires = "members", group = "subject", value_parser = parse_licence)]
    licence: Option<SkillId>,

    /// Confirm membership and its grade, and no licence
    #[arg(long, requires = "members", group = "subject")]
    membership: bool,

    /// Apply the changes and send the e-mails; otherwise they are only shown
    #[arg(long, requires = "members")]
    send: bool,

    /// The list has everybody: end the confirmations of those who are not in it
    #[arg(long, requires = "members")]
    complete: bool,

    /// Days for which a confirmation outlasts the membership [default: as last time, at first 60]
    #[arg(long, value_name = "DAYS", requires = "members")]
    grace: Option<u16>,

    /// Rows that are the person on the roll whom they resemble, such as 4,17
    #[arg(long, value_name = "ROWS", value_delimiter = ',', requires = "members")]
    same: Vec<u64>,

    /// Rows that get a new confirmation, although they resemble somebody or theirs was revoked
    #[arg(long, value_name = "ROWS", value_delimiter = ',', requires = "members")]
    as_new: Vec<u64>,

    #[command(flatten)]
    choices: columns::Choices,
}

pub(super) fn parse_licence(name: &str) -> Result<SkillId, String> {
    licence_named(name).map_err(|error| format!("{}; {}", error.message, error.hint))
}

impl MemberList {
    pub async fn run(
        self,
        hub: &Client,
        expiry: Option<Expiry>,
        language: Language,
        screen: &Screen,
    ) -> Outcome {
        let (path, roll) = (self.members.unwrap_or_default(), hub.roll().await?);
        let options = RollOptions {
            licence: self.licence,
            expiry,
            grace_days: self.grace,
            same: self.same.into_iter().collect(),
            as_new: self.as_new.into_iter().collect(),
            choices: self.choices.read(&roll.office).await?,
        };
        let plan = roll.preview(columns::read_table(&path)?.into(), options).await?;
        if plan.question.is_some() || !self.send {
            columns::print(&path.display().to_string(), &plan.reading, screen);
        }
        plan.question.clone().map_or(Ok(()), Err)?;
        plan.notes.iter().for_each(|note| screen.say(note));
        if self.send {
            if plan.mails > 0 {
                roll.office.issuer().require_relay().await?;
            }
            roll.apply(&plan, self.complete, language).await?;
            roll.finish().await?;
        }
        let report = plan.report(self.complete, self.send);
        screen.show(&report, || print(&report, screen));
        Ok(ExitCode::SUCCESS)
    }
}

fn print(report: &RollReport, screen: &Screen) {
    report.members.iter().for_each(|person| data!("{person}"));
    for people in report.changes.chunk_by(|a, b| a.change == b.change) {
        let change = people[0].change;
        let advice = match change {
            RollChange::Unsure => "; these rows are skipped until you add --same ROWS or --as-new ROWS",
            RollChange::Missing => "; they stay confirmed, unless you add --complete",
            RollChange::Revoked => "; --as-new ROWS confirms them again",
            _ => "",
        };
        screen.say(
            &(Language::English.with(&format!("roll-count-{}", change.name()), [("n", people.len().into())])
                + advice),
        );
        for one in people.iter().take(if change == RollChange::Unchanged { 0 } else { PRINTED }) {
            let parts = [
                Some(one.name.clone()),
                Some(one.email.clone()).filter(|email| !email.is_empty()),
                one.row.map(|row| format!("row {row}")),
                one.until.as_ref().and_then(|until| Some(format!("until {}", until.split_once('T')?.0))),
                one.before.as_ref().map(|before| format!("on the roll as {before}")),
            ];
            screen.say(&format!("  {}", Vec::from_iter(parts.into_iter().flatten()).join(", ")));
        }
        if change != RollChange::Unchanged && people.len() > PRINTED {
            screen.say("  --json lists the others");
        }
    }
    match report.applied {
        true => screen.say(&format!("applied; {} queued", counted(report.queued, "e-mail"))),
        false => screen.say("nothing was changed; add --send to apply this, and to e-mail new members"),
    }
}
