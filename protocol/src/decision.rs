//! An employer's decision on an application, as a readable first line of a letter.
//!
//! Specification: `spec/letter.md`, "Decisions".

use serde::{Deserialize, Serialize};

/// How an application ends, or that it has not ended after all.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Decision {
    /// The candidate gets the job.
    Hired,
    /// The employer turns the candidate down.
    NotSelected,
    /// It ends without a decision about the candidate.
    Closed,
    /// The employer takes its last decision back.
    Reopened,
}

impl Decision {
    const ALL: [Decision; 4] = [Decision::Hired, Decision::NotSelected, Decision::Closed, Decision::Reopened];

    const fn line(self) -> &'static str {
        match self {
            Decision::Hired => "Your application: hired",
            Decision::NotSelected => "Your application: not selected",
            Decision::Closed => "Your application: closed",
            Decision::Reopened => "Your application: decision taken back",
        }
    }

    /// The text of a letter with this decision, followed by a message.
    pub fn write(self, message: &str) -> String {
        if message.is_empty() { self.line().to_owned() } else { format!("{}\n\n{message}", self.line()) }
    }

    /// The decision that a letter's text states, and the message after it.
    pub fn read(text: &str) -> Option<(Decision, &str)> {
        let (line, message) = text.split_once("\n\n").unwrap_or((text, ""));
        Some((Decision::ALL.into_iter().find(|one| one.line() == line)?, message))
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn only_a_whole_first_line_decides(at in 0..Decision::ALL.len(), message in "[ -~\n]{0,40}", noise in "[ -~]{1,4}") {
            let decision = Decision::ALL[at];
            let text = decision.write(&message);
            prop_assert_eq!(Decision::read(&text), Some((decision, message.as_str())));
            for other in [format!("{noise}{text}"), format!("{}{noise}", decision.line())] {
                prop_assert_eq!(Decision::read(&other), None);
            }
        }
    }
}
