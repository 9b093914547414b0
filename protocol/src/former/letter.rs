//! Letters of format 1. A message stated its matter in English sentences, and an acceptance the name in a header line.

use serde::{Deserialize, Serialize};

use crate::{
    decision::Decision,
    former::Format2,
    id::Id,
    interview::{Slot, Step},
    key::PublicKey,
    letter::{Draft, Letter, Tidings, is_text},
    limits::{HEADER_VALUE_BYTES_MAX, LETTER_BYTES_MAX},
    matter::{Matter, ProjectInvitation},
    text::shown,
    time::Timestamp,
    wire,
};

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct FormerLetter {
    inquiry: Id,
    from: PublicKey,
    to: PublicKey,
    number: u32,
    written: Timestamp,
    tidings: FormerTidings,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
enum FormerTidings {
    Accepted { contact: String, text: String },
    Declined { text: String },
    Wrote { text: String },
    Ended,
}

pub(crate) fn lift(bytes: &[u8]) -> Option<Letter> {
    let FormerLetter { inquiry, from, to, number, written, tidings } =
        wire::decode(bytes, LETTER_BYTES_MAX).ok()?;
    let tidings = match tidings {
        FormerTidings::Accepted { text, .. } | FormerTidings::Wrote { text } if !is_text(&text) => {
            return None;
        }
        FormerTidings::Accepted { contact, text } => {
            let (name, text) = name_in(&text).unwrap_or((String::new(), text.as_str()));
            Tidings::Accepted { name, contact, text: text.to_owned(), answers: Vec::new() }
        }
        FormerTidings::Declined { text } => Tidings::Declined { text },
        FormerTidings::Wrote { text } => match matter_in(&text, written) {
            Some((matter, message)) => Tidings::Wrote { text: message.to_owned(), matter: Some(matter) },
            None => Tidings::message(text.as_str()),
        },
        FormerTidings::Ended => Tidings::Ended,
    };
    Draft { format: Format2, inquiry, from, to, number, written, tidings }.try_into().ok()
}

/// The first paragraph of a text, and the message after it.
fn paragraph(text: &str) -> (&str, &str) {
    text.split_once("\n\n").unwrap_or((text, ""))
}

fn name_in(text: &str) -> Option<(String, &str)> {
    let (head, message) = paragraph(text);
    let name = head.strip_prefix("Name: ")?;
    (name.len() <= HEADER_VALUE_BYTES_MAX && !name.contains('\n')).then(|| (shown(name), message))
}

/// Only one spelling of each sentence counted: the one that [`Matter::to_text`] still writes.
fn matter_in(text: &str, written: Timestamp) -> Option<(Matter, &str)> {
    let (head, message) = paragraph(text);
    let decisions = [Decision::Hired, Decision::NotSelected, Decision::Closed, Decision::Reopened];
    // A sentence about retention stood alone, and ended with its day and one mark.
    let day = text.rsplit(' ').next().and_then(|word| word.strip_suffix(['?', '.'])?.parse().ok());
    let extensions = day
        .filter(|_| head == text)
        .into_iter()
        .flat_map(|day| [Matter::ExtensionRequested(day), Matter::ExtensionAgreed(day)]);
    let mut readings =
        interview_in(head).into_iter().chain(decisions.map(Matter::Decision)).chain(extensions);
    match readings.find(|matter| matter.is_legal(written) && matter.to_text("") == head) {
        Some(matter) => Some((matter, message)),
        None => project_in(text).map(|(project, message)| (Matter::Project(project), message)),
    }
}

fn interview_in(head: &str) -> Option<Matter> {
    let (line, place) = head.split_once("\nWhere: ").unwrap_or((head, ""));
    let (name, rest) = line.strip_prefix("Interview ")?.split_once(" (")?;
    let step =
        [Step::Proposed, Step::Accepted, Step::Cancelled].into_iter().find(|one| one.as_str() == name)?;
    let (round, rest) = rest.split_once("): ")?;
    let (time, minutes) = rest.strip_suffix(" minutes")?.split_once(", ")?;
    let (local, offset) = time.split_once(" UTC")?;
    let start = Timestamp::nearest(&format!("{local}:00{offset}"))?;
    let offset_ms =
        i128::from(Timestamp::nearest(&format!("{local}:00Z"))?.unix_ms()) - i128::from(start.unix_ms());
    let offset_minutes = i32::try_from(offset_ms / 60_000).ok()?;
    let slot = Slot::new(round.parse().ok()?, start, offset_minutes, minutes.parse().ok()?, place)?;
    Some(Matter::Interview { step, slot })
}

/// The first invitation to a project in a text, and the message. A code on the last line is not part of the message.
pub(super) fn project_in(text: &str) -> Option<(ProjectInvitation, &str)> {
    let words = text.split(|c: char| !c.is_ascii_alphanumeric() && !"@/".contains(c));
    let project: ProjectInvitation = words
        .flat_map(|word| std::iter::once(word).chain(word.split('/')))
        .find_map(|code| code.parse().ok())?;
    let before = text.rsplit_once('\n').map_or("", |(before, _)| before);
    let message = if project.to_text(before) == text { before } else { text };
    Some((project, message))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::prelude::*;

    use super::*;
    use crate::{key::SecretKey, signed::Signed, time::Day};

    const NOW: Timestamp = Timestamp::from_unix_ms(1_799_884_800_000);
    const DAY_MS: u64 = 24 * 3600 * 1000;
    const PROPOSAL: &str = "Interview proposed (1): 2027-01-14 10:00 UTC+01:00, 45 minutes\nWhere: Ward 3";
    const NODE: &str = "12D3KooWJWoaqZhDaoEFshF7Rh1bpY9ohihFhzcW6d69Lr2NASuq";

    fn lifted(tidings: FormerTidings) -> Option<Letter> {
        let [from, to] = [1, 2].map(|seed| SecretKey::from_seed([seed; 32]).public());
        lift(&wire::encode(&FormerLetter {
            inquiry: Id([3; 32]),
            from,
            to,
            number: 1,
            written: NOW,
            tidings,
        }))
    }

    /// What a message of format 1 stated, and its words. As a text it reads as it was written.
    fn stated(text: &str) -> (Option<Matter>, String) {
        let letter = lifted(FormerTidings::Wrote { text: text.to_owned() }).unwrap();
        assert_eq!(letter.tidings().to_text(), text);
        let Tidings::Wrote { text, matter } = letter.tidings().clone() else { panic!("not a message") };
        (matter, text)
    }

    #[test]
    fn each_sentence_states_its_matter_in_format_1_and_nothing_in_format_2() {
        let slot = Slot::new(1, NOW.plus_ms(9 * 3_600_000), 60, 45, "Ward 3").unwrap();
        let (day, code) = ("2027-12-31".parse().unwrap(), format!("{}@{NODE}/{NODE}", Id([7; 32])));
        let project = Matter::Project(code.parse().unwrap());
        let (last, inside) = (format!("Join us:\n{code}"), format!("See ({code}), please."));
        for (text, matter, message) in [
            (
                format!("{PROPOSAL}\n\nAsk for us.").as_str(),
                Matter::Interview { step: Step::Proposed, slot },
                "Ask for us.",
            ),
            ("Your application: hired", Matter::Decision(Decision::Hired), ""),
            ("Your application: not selected\n\nSorry.", Matter::Decision(Decision::NotSelected), "Sorry."),
            ("Your application: closed", Matter::Decision(Decision::Closed), ""),
            ("Your application: decision taken back", Matter::Decision(Decision::Reopened), ""),
            ("May we keep your application until 2027-12-31?", Matter::ExtensionRequested(day), ""),
            ("I agree that you keep my application until 2027-12-31.", Matter::ExtensionAgreed(day), ""),
            (code.as_str(), project.clone(), ""),
            (last.as_str(), project.clone(), "Join us:"),
            (inside.as_str(), project.clone(), inside.as_str()),
        ] {
            assert_eq!(stated(text), (Some(matter), message.to_owned()));

            let key = SecretKey::from_seed([1; 32]);
            let (from, to) = (key.public(), SecretKey::from_seed([2; 32]).public());
            let tidings = Tidings::message(text);
            let typed =
                Draft { format: Format2, inquiry: Id([3; 32]), from, to, number: 1, written: NOW, tidings };
            let signed = Signed::sign(Letter::try_from(typed).unwrap(), &key);
            assert_eq!(lift(signed.bytes()), None);
            assert_eq!(
                *Signed::<Letter>::decode(&signed.encode()).unwrap().body().tidings(),
                Tidings::message(text)
            );
        }
    }

    #[test]
    fn another_spelling_was_a_message_and_an_illegal_letter_stays_illegal() {
        let changes =
            [("(1)", "(01)"), ("45", "0"), ("01-14", "02-30"), ("Ward 3", "Ward\n3"), ("+01:00", "")];
        let others =
            ["Your application: hired!", "May we keep your application until 2027-12-31?\n\nBy 2027-12-31."];
        for text in
            changes.map(|(from, to)| PROPOSAL.replace(from, to)).into_iter().chain(others.map(String::from))
        {
            assert_eq!(stated(&text), (None, text.clone()));
        }
        let long = format!("Your application: hired\n\n{}", "x".repeat(crate::limits::LETTER_TEXT_BYTES_MAX));
        for text in [String::new(), long] {
            assert_eq!(lifted(FormerTidings::Wrote { text }), None);
        }
    }

    #[test]
    fn an_acceptance_had_its_name_in_the_first_line() {
        for (text, name, message) in [
            ("Name: Bea\n\nHello", "Bea", "Hello"),
            ("Name: Bea", "Bea", ""),
            ("\nName: Eve", "", "\nName: Eve"),
            ("Name: Eve\nHello", "", "Name: Eve\nHello"),
        ] {
            let letter =
                lifted(FormerTidings::Accepted { contact: String::new(), text: text.into() }).unwrap();
            let expected = Tidings::Accepted {
                name: name.into(),
                contact: String::new(),
                text: message.into(),
                answers: Vec::new(),
            };
            assert_eq!((letter.tidings(), expected.to_text().as_str()), (&expected, text));
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            rng_seed: proptest::test_runner::RngSeed::Fixed(1),
            ..ProptestConfig::with_cases(64)
        })]

        #[test]
        fn an_interview_step_is_read_as_it_was_written(
            ms in 1_000_000_000_000..9_000_000_000_000_u64, offset in -1439..1440, minutes in 1..1441_u32,
            place in "[ -~ü\n]{0,60}", message in "[ -~\n]{0,60}", cut in 0..90_usize,
        ) {
            let slot = Slot::new(3, Timestamp::from_unix_ms(ms), offset, minutes, &place).unwrap();
            let matter = Matter::Interview { step: Step::Accepted, slot: slot.clone() };
            let text = matter.to_text(&message);
            prop_assert_eq!(stated(&text), (Some(matter), message));
            let start: String = text.chars().take(cut).collect();
            if let Some((Matter::Interview { slot: read, .. }, _)) = matter_in(&start, NOW) {
                prop_assert_eq!(read.start, slot.start);
            }
        }

        #[test]
        fn an_agreement_was_exact_and_at_most_a_year_ahead(ahead in 0..730_u64, at in 0..55_usize, noise in "[ -~\n]{1,4}") {
            let agreed = Matter::ExtensionAgreed(Day::in_utc(NOW.plus_ms(ahead * DAY_MS)));
            let mut text = agreed.to_text("");
            prop_assert_eq!(stated(&text).0, (ahead <= 365).then_some(agreed));
            text.insert_str(at.min(text.len()), &noise);
            prop_assert_eq!(stated(&text).0, None);
        }

        #[test]
        fn an_invitation_was_found_in_any_text_around_it(before in "\\PC{0,40}[ \n(<„]", after in "[ \n.)>“]\\PC{0,40}") {
            let code = format!("{}@{NODE}", Id([7; 32]));
            prop_assert_eq!(stated(&format!("{before}{code}{after}")).0, code.parse().ok().map(Matter::Project));
            prop_assert_eq!(stated(&(before + &after)).0, None);
        }
    }
}
