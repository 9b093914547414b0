//! Europass: the JSON and XML of the years 2013 to 2020, and the XML since.

use roxmltree::Node;
use serde_json::{Map, Value};

use super::{CvFormat, Reading, Review, europass_learner};
use crate::{
    extraction::level::Stated,
    keywords::is_same,
    limits::{CV_SKILLS_MAX, KEYWORD_OFFERS_MAX},
    skill::SkillId,
    vocabulary::Vocabulary,
};

/// The sections of skills before 2020.
const OLD_SECTIONS: [&str; 5] = ["Communication", "Organisational", "JobRelated", "Computer", "Other"];

impl Reading<'_> {
    pub(super) fn europass(&mut self, document: &Value) {
        let Some(learner) = europass_learner(document) else { return };
        let skills = learner.get("Skills").and_then(Value::as_object);
        for (name, section) in skills.into_iter().flatten() {
            let description = section.get("Description");
            let text = description.and_then(|text| text.as_str().or_else(|| text.get("Label")?.as_str()));
            match (name.as_str(), text) {
                ("Communication" | "Organisational" | "JobRelated" | "Computer" | "Other", Some(text)) => {
                    self.running_text(text, &format!("Skills.{name}.Description"));
                    self.drop(&format!("Skills.{name} (except names of skills)"));
                }
                _ => self.drop(&format!("Skills.{name}")),
            }
        }
        for name in learner.keys().filter(|name| *name != "Skills") {
            self.drop(name);
        }
        let passport = document.get("SkillsPassport").and_then(Value::as_object);
        for name in passport.into_iter().flat_map(Map::keys).filter(|name| *name != "LearnerInfo") {
            self.drop(name);
        }
    }

    /// Competencies but for languages, digital skills, descriptions of skills, and jobs. Every other section is named as dropped.
    pub(super) fn europass_xml(&mut self, document: &roxmltree::Document<'_>) {
        for node in document.descendants().filter(Node::is_element) {
            let (own, parent) = (name(node), node.parent().map(name).unwrap_or_default());
            let child = |wanted: &str| {
                node.children()
                    .find(|child| name(*child) == wanted)
                    .map(text)
                    .filter(|text| !text.trim().is_empty())
            };
            match own {
                "PersonCompetency"
                    if child("TaxonomyID").is_some_and(|taxonomy| taxonomy.trim() == "language") =>
                {
                    self.drop("languages")
                }
                "PersonCompetency" => match child("CompetencyName").or_else(|| child("CompetencyID")) {
                    Some(skill) => self.named(&skill, own.to_owned(), &Stated::Nothing),
                    None => self.not_understood(own, &text(node)),
                },
                "DigitalSkill" => self.named(&text(node), own.to_owned(), &Stated::Nothing),
                "OrganizationName" if parent == "EmployerHistory" => self.prose.add_employer(&text(node), ""),
                "Name" if parent == "Employer" => self.prose.add_employer(&text(node), ""),
                "DegreeName" => self.prose.degrees.push(text(node)),
                "Title" if parent == "Education" => self.prose.degrees.push(text(node)),
                _ if is_about_work(node) => self.prose.add_work(&text(node), own),
                "Description" if OLD_SECTIONS.contains(&parent) => {
                    self.running_text(&text(node), &format!("Skills.{parent}.Description"))
                }
                "Title" | "Description" if parent.ends_with("Skill") => {
                    self.running_text(&text(node), parent)
                }
                "CandidatePerson" | "EmploymentHistory" | "EducationHistory" | "Identification"
                | "WorkExperience" => self.drop(own),
                "PersonQualifications" | "ID" => {}
                _ if parent == "CandidateProfile" && !text(node).trim().is_empty() => {
                    let is_read = |inner: Node<'_, '_>| {
                        name(inner) == "PersonCompetency" || name(inner).ends_with("Skill")
                    };
                    if !node.descendants().any(is_read) {
                        self.drop(own);
                    }
                }
                _ => {}
            }
        }
    }
}

impl Review {
    /// Adds what only the printed page says.
    pub(super) fn with_page(mut self, page: &str, vocabulary: &Vocabulary) -> Review {
        let mut reading = Reading::new(CvFormat::Text, vocabulary);
        page.clone_into(&mut reading.prose.text);
        let mut printed = reading.finish();
        let skills = &mut self.curriculum.skills;
        let is_occupation = |skill: &Option<SkillId>| skill.as_ref().is_some_and(SkillId::is_occupation);
        let has_jobs = skills.iter().any(|claim| is_occupation(&claim.skill));
        for mut claim in printed.curriculum.skills {
            if !(skills.iter().any(|known| known.skill == claim.skill)
                || has_jobs && is_occupation(&claim.skill))
            {
                self.sentences
                    .extend(claim.skill.as_ref().and_then(|skill| printed.sentences.remove_entry(skill)));
                self.guesses.extend(claim.skill.as_ref().and_then(|skill| printed.guesses.take(skill)));
                claim.place.insert_str(0, "the page, ");
                skills.push(claim);
            }
        }
        skills.sort_by_key(|claim| !is_occupation(&claim.skill));
        self.curriculum.is_cut |= printed.curriculum.is_cut || skills.len() > CV_SKILLS_MAX;
        skills.truncate(CV_SKILLS_MAX);
        if self.offers.titles.is_empty() {
            self.offers.titles = printed.offers.titles;
        }
        printed.offers.keywords.retain(|new| !self.offers.keywords.iter().any(|known| is_same(known, new)));
        self.offers.keywords.append(&mut printed.offers.keywords);
        self.offers.keywords.truncate(KEYWORD_OFFERS_MAX);
        self.offers.words.fill(printed.offers.words.terms());
        self.unread.append(&mut printed.unread);
        // Only the page has the dates beside the titles.
        if !self.employment.employers.latest.is_empty() {
            printed.employment.employers = self.employment.employers;
        }
        (self.employment, self.education) = (printed.employment, printed.education.or(self.education));
        self
    }
}

fn name<'d>(node: Node<'d, '_>) -> &'d str {
    node.tag_name().name()
}

fn text(node: Node<'_, '_>) -> String {
    node.descendants().filter_map(|node| node.text().filter(|_| node.is_text())).collect()
}

/// Whether an element of Europass XML holds a job title or the description of a job.
fn is_about_work(node: roxmltree::Node<'_, '_>) -> bool {
    let parent = node.parent().map(|parent| parent.tag_name().name()).unwrap_or_default();
    matches!(
        (parent, node.tag_name().name()),
        ("PositionHistory", "PositionTitle" | "Description")
            | ("Position", "Label")
            | ("WorkExperience", "Activities")
    )
}
