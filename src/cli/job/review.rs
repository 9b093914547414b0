//! The reading of an advert as it is printed, and the options that correct it.

use knackmesh_protocol::text::shown;

use crate::{
    api::{Error, Exit, place},
    client::jobs::{Advert, AdvertAnswer, Doubt, read_typed_pay},
    screen::{STRONG, Screen, WEAK},
};

/// Characters of a source line that are printed.
const QUOTE_CHARS: usize = 60;

/// Corrections to how an advert is read.
#[derive(Debug, Default, clap::Args)]
pub struct Corrections {
    /// Answer a question about the advert by the numbers that are printed, such as 1=2; may be repeated
    #[arg(long, value_name = "QUESTION=ANSWER", value_parser = numbers)]
    answer: Vec<(usize, usize)>,

    /// The pay, such as 'GBP 38,000 to 44,000 a year' or 'from £40,000', or none [default: that of the advert]
    #[arg(long, value_name = "TEXT")]
    pay: Option<String>,
}

fn numbers(text: &str) -> Result<(usize, usize), String> {
    let number = |text: &str| text.trim().parse().ok().filter(|number| *number > 0);
    let both = text.split_once('=').and_then(|(question, answer)| number(question).zip(number(answer)));
    both.ok_or_else(|| "give the number of the question and that of the answer, such as 1=2".to_owned())
}

impl Corrections {
    /// Corrects an advert and prints it. Its questions keep the numbers that they have without corrections.
    pub fn review(&self, advert: &mut Advert, town: Option<&str>, screen: &Screen) -> Result<(), Error> {
        let asked = advert.questions.clone();
        for (question, answer) in &self.answer {
            let chosen =
                asked.get(question - 1).and_then(|one| one.answers.get(answer - 1)).ok_or_else(|| {
                    let message = format!("the advert has no question {question} with an answer {answer}");
                    Error::new(Exit::Usage, message, "see its questions: `knack job show FILE`")
                })?;
            advert.answer(chosen.clone());
        }
        if let Some(town) = town {
            advert.answer(AdvertAnswer::Town(place::town(town)?));
        }
        match self.pay.as_deref() {
            Some("none") => {
                (advert.pay, advert.pay_wording) = (None, None);
                advert.questions.retain(|one| !one.doubt.is_about_pay());
            }
            Some(text) => {
                let hint =
                    "give a currency and an hour, day, month or year, such as 'EUR 3,900 to 4,600 a month'";
                let wrong = || Error::new(Exit::Usage, format!("`{}` is no pay", shown(text)), hint);
                advert.answer(read_typed_pay(text, advert.town).ok_or_else(wrong)?);
            }
            None => {}
        }
        print_facts(advert, screen);
        for (question, number) in asked.iter().zip(1..).filter(|(one, _)| advert.questions.contains(one)) {
            screen.say(&format!(
                "{STRONG}question {number}{STRONG:#}  {}{}",
                question.doubt,
                source(advert, question.line)
            ));
            for (answer, choice) in question.answers.iter().zip(1..) {
                screen.say(&format!("  --answer {number}={choice}  {answer}"));
            }
            if question.doubt == Doubt::Town {
                screen.say("  --town NAME   any town, with `job save` and `job publish`");
            }
            screen.say(match question.doubt {
                Doubt::Town => "  without a town, people match wherever they live",
                Doubt::Occupation => "  --occupation NAME  any other, with `job save` and `job publish`",
                doubt if doubt.is_about_pay() && advert.pay_wording.is_some() => {
                    "  without an answer it is shown as written"
                }
                _ => "  without an answer it is left out",
            });
        }
        Ok(())
    }
}

/// Prints the values that were read, each with its line.
pub fn print_facts(advert: &Advert, screen: &Screen) {
    let (sources, modes) = (&advert.sources, Vec::from_iter(advert.modes.iter().map(|mode| mode.name())));
    let facts = [
        ("place", advert.town.map(|town| town.to_string()), sources.town),
        ("pay", advert.pay_text(), sources.pay),
        ("hours", advert.hours.map(|hours| hours.to_string()), sources.hours),
        ("mode", (!modes.is_empty()).then(|| modes.join(", ")), sources.mode),
        ("closes", advert.closes.map(|day| day.to_string()), sources.closes),
    ];
    for (name, value, line) in facts {
        if let Some(value) = value {
            screen.say(&format!("{name:<6}  {value}{}", source(advert, line)));
        }
    }
}

fn source(advert: &Advert, line: Option<usize>) -> String {
    let Some((number, text)) = line.and_then(|number| Some((number, advert.line(number)?))) else {
        return String::new();
    };
    let (text, more) =
        text.char_indices().nth(QUOTE_CHARS).map_or((text, ""), |(end, _)| (&text[..end], "…"));
    format!("  {WEAK}(line {number}: {}{more}){WEAK:#}", shown(text))
}
