//! `knack job checklist`.

use std::{collections::BTreeMap, process::ExitCode};

use knackmesh_protocol::{
    growth::{Coverage, has_levels},
    text::shown,
    vocabulary::Vocabulary,
};
use serde::Serialize;

use crate::{
    Outcome, Screen, announced,
    api::{Error, Exit, jobs::ListHoldings},
    client,
    client::jobs::checklist::{Question, SaveAnswers},
    home::Home,
    screen::table,
    taxonomies,
};

/// Say which of the skills that jobs require you have
///
/// Lists your answers and the open questions. These come from the posted jobs in your occupation, or else from its core
/// skills. A yes adds the skill to your profile. A no is never published.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack job checklist
  knack job checklist job.txt --can 'repair wiring' --cannot 'first aid' --publish")]
pub struct Args {
    /// Ask about this job: a title, an advert or job file, or a posted job
    #[arg(value_name = "ROLE")]
    role: Option<String>,

    /// A skill or licence of the list that you have; may be repeated
    #[arg(long, value_name = "SKILL")]
    can: Vec<String>,

    /// One that you do not have; may be repeated
    #[arg(long, value_name = "SKILL")]
    cannot: Vec<String>,

    /// Update your published profile with these answers, unless it has other unpublished changes
    #[arg(long)]
    publish: bool,
}

#[derive(Serialize)]
struct Row {
    #[serde(flatten)]
    question: Question,
    label: String,
    /// `None` if it is unanswered.
    can: Option<bool>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let (vocabulary, knack) = (taxonomies::vocabulary(home), client(home));
        let mut rows = self.rows(home, &vocabulary).await?;
        let (yes, no) = (answer(&mut rows, &self.can, true)?, answer(&mut rows, &self.cannot, false)?);
        if let Some(both) = yes.iter().find(|one| no.contains(one)) {
            let message = format!("`{}` has two answers", vocabulary.display_name(&both.skill));
            return Err(Error::new(Exit::Usage, message, "name it after --can or after --cannot"));
        }
        let answers = SaveAnswers { yes, no, drops_claims: true };
        if !answers.yes.is_empty() || !answers.no.is_empty() {
            knack.call(answers.clone()).await?;
        }
        if self.publish && !knack.publication().add_answers(&answers).await? {
            let message = "your answers are saved, but your profile needs a review before it is published";
            return Err(Error::new(Exit::NoConsent, message, "`knack preview`, then `knack publish`"));
        }
        screen.show(&rows, || print(&rows));
        if rows.iter().any(|row| row.can.is_none()) {
            screen.say("which of these can you do? answer with --can SKILL and --cannot SKILL");
        }
        Ok(ExitCode::SUCCESS)
    }

    async fn rows(&self, home: &Home, vocabulary: &Vocabulary) -> Result<Vec<Row>, Error> {
        let named = match &self.role {
            Some(name) => Some((name, announced::noted_role(home, name, vocabulary, &mut Vec::new()).await?)),
            None => None,
        };
        let knack = client(home);
        let jobs = knack.jobs();
        let ((mut holdings, _), answered) = (knack.call(ListHoldings {}).await?, jobs.answered().await?);
        let open = match named {
            Some((name, role)) => {
                let board = jobs.board_of_name(name).await?;
                let wording = match board.jobs(None).into_iter().find(|job| *job.role == role) {
                    Some(job) => jobs.advert_and_wording(&board, job).await?.1,
                    None => BTreeMap::new(),
                };
                jobs.add_words(&mut holdings, &[&role]).await?;
                answered.questions(role.must(), &Coverage::new(&holdings, vocabulary), &wording)
            }
            None => jobs.checklist(None, &[], vocabulary).await?,
        };
        let mut earlier = answered.answers(&holdings);
        earlier.retain(|(old, _)| open.iter().all(|new| new.skill != old.skill));
        let row = |question: Question, can| Row {
            label: vocabulary.display_name(&question.skill).into_owned(),
            question,
            can,
        };
        let earlier = earlier.into_iter().map(|(question, can)| row(question, Some(can)));
        Ok(open.into_iter().map(|question| row(question, None)).chain(earlier).collect())
    }
}

/// Marks the rows with these names or URIs, and returns their questions.
fn answer(rows: &mut [Row], names: &[String], can: bool) -> Result<Vec<Question>, Error> {
    let is_named =
        |row: &Row, name: &str| row.label.eq_ignore_ascii_case(name) || row.question.skill.as_str() == name;
    if let Some(name) = names.iter().find(|name| !rows.iter().any(|row| is_named(row, name))) {
        let hint = "use a name from its first column, or claim any skill: `knack profile --claim NAME=LEVEL`";
        return Err(Error::new(Exit::Usage, format!("`{}` is not on the checklist", shown(name)), hint));
    }
    let mut questions = Vec::new();
    for row in rows.iter_mut().filter(|row| names.iter().any(|name| is_named(row, name))) {
        row.can = Some(can);
        questions.push(row.question.clone());
    }
    Ok(questions)
}

fn print(rows: &[Row]) {
    if rows.is_empty() {
        data!("nothing to ask; name a job, or state your occupation: `knack profile --claim electrician`");
        return;
    }
    let mut lines = table(["skill", "level", "in the advert", "your answer"]);
    for Row { question, label, can } in rows {
        lines.add_row([
            label.clone(),
            if has_levels(&question.skill) { question.level.to_string() } else { String::new() },
            question.wording.as_deref().map(shown).unwrap_or_default(),
            can.map_or("", |can| if can { "yes" } else { "no" }).to_owned(),
        ]);
    }
    data!("{lines}");
}
