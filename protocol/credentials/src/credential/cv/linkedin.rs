//! LinkedIn's export as one text. Form feeds separate its parts: the skills below their heading, the positions, the headline
//! and summary, the certificates with their last month, the languages with their proficiency, the town, the employers and the
//! education.

use super::Reading;
use crate::{extraction::level::Stated, skill::Level};

/// How LinkedIn's five proficiencies begin.
const PROFICIENCIES: [&str; 5] = ["Elementary", "Limited", "Professional", "Full", "Native"];

impl Reading<'_> {
    pub(super) fn linkedin(&mut self, text: &str) {
        let mut parts = text.trim_start_matches('\u{feff}').split('\u{c}');
        let [skills, positions, profile, certificates, languages, _, employers, education] =
            std::array::from_fn(|_| parts.next().unwrap_or_default());
        employers.lines().for_each(|name| self.prose.add_employer(name, ""));
        self.prose.degrees.extend(education.lines().map(str::to_owned));
        self.prose.add_work(profile, "Profile.csv");
        self.prose.add_work(positions, "Positions.csv");
        for (name, end) in pairs(certificates) {
            let last_year = end.rsplit(' ').next().and_then(|year| year.parse::<u16>().ok());
            match last_year.zip(self.year) {
                Some((last, year)) if last < year => {
                    self.not_understood("Certifications.csv", &format!("{name} (expired)"))
                }
                _ => self.prose.add_credential(name, &[("expires ", end)], "Certifications.csv"),
            }
        }
        for (line, number) in skills.lines().zip(1..).skip(1) {
            let name = line.trim().trim_matches('"').replace("\"\"", "\"");
            self.named(&name, format!("line {number}"), &Stated::Nothing);
        }
        for (name, proficiency) in pairs(languages) {
            let level = PROFICIENCIES.iter().zip(1u8..).find(|(start, _)| proficiency.starts_with(**start));
            let level = level.and_then(|(_, level)| Level::try_from(level).ok());
            self.named(name, "Languages.csv".to_owned(), &level.map_or(Stated::Nothing, Stated::Level));
        }
    }
}

fn pairs(part: &str) -> impl Iterator<Item = (&str, &str)> {
    part.lines().filter_map(|line| line.split_once('\t'))
}
