//! Screening questions on the command line, where their numbers name them.

use knackmesh_protocol::screening::Answer;

use crate::{
    Screen,
    api::{Error, Exit},
};

/// The options that answer them.
#[derive(Debug, clap::Args)]
pub struct Answers {
    /// Answer yes to the employer's questions with these numbers
    #[arg(long, value_name = "N", value_delimiter = ',')]
    say_yes: Vec<usize>,

    /// Answer no to those with these numbers; the others are skipped
    #[arg(long, value_name = "N", value_delimiter = ',')]
    say_no: Vec<usize>,
}

impl Answers {
    pub fn is_empty(&self) -> bool {
        self.say_yes.is_empty() && self.say_no.is_empty()
    }

    pub fn to(&self, questions: &[String]) -> Result<Vec<Answer>, Error> {
        let answer = |number: &usize, yes: bool| {
            let question = number.checked_sub(1).and_then(|at| questions.get(at)).ok_or_else(|| {
                Error::new(Exit::Usage, format!("the employer asks no question {number}"), "leave it out")
            })?;
            Ok(Answer { question: question.clone(), yes })
        };
        let yes = self.say_yes.iter().map(|number| answer(number, true));
        yes.chain(self.say_no.iter().map(|number| answer(number, false))).collect()
    }
}

pub fn print_questions(questions: &[String], screen: &Screen) {
    for (question, number) in questions.iter().zip(1_usize..) {
        screen.say(&format!("question {number}: {question}"));
    }
}
