//! What the columns of a staff export hold, by their English or German headings.

use crate::batch::proficiency::is_among;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Field {
    Id,
    Email,
    Name,
    Department,
    Title,
    Skill,
    Level,
    Status,
    Active,
    Left,
}

/// The headings of each field in letters alone, best first.
const HEADINGS: [(Field, &str); 9] = [
    (
        Field::Id,
        "employeeid|employeeno|employeenumber|empid|empno|staffid|staffno|staffnumber|personid|personnumber|personnelnumber|\
         workerid|associateid|payrollnumber|payrollno|personalnummer|personalnr|persnr|pernr|mitarbeiternummer|mitarbeiternr|\
         mitarbeiterid|userid|id",
    ),
    (
        Field::Name,
        "name|fullname|employee|employeename|worker|staffname|staffmember|person|firstname|lastname|surname|forename|givenname|\
         familyname|preferredname|vorname|nachname|mitarbeiter|mitarbeiterin|mitarbeitername",
    ),
    (
        Field::Department,
        "department|departmentname|dept|abteilung|orgunit|organisationalunit|organizationalunit|organisationseinheit|\
         businessunit|division|bereich|team|unit|function|costcentre|costcenter|kostenstelle",
    ),
    (
        Field::Title,
        "jobtitle|positiontitle|businesstitle|position|jobprofile|jobrole|job|role|occupation|designation|stellenbezeichnung|\
         jobtitel|berufsbezeichnung|stelle|beruf|tätigkeit|funktion|title",
    ),
    (
        Field::Skill,
        "skill|skills|skillname|skillsheld|coreskills|skillset|keyskills|technicalskills|competency|competencies|competence|competences|competencyname|\
         qualification|qualifications|certification|certifications|certificate|certificates|licences|licenses|languages|\
         kompetenz|kompetenzen|fähigkeit|fähigkeiten|kenntnis|kenntnisse|fertigkeit|fertigkeiten|qualifikation|qualifikationen|\
         zertifikate|sprachen|sprachkenntnisse",
    ),
    (
        Field::Level,
        "proficiency|proficiencylevel|skilllevel|skillrating|competencylevel|currentlevel|kompetenzniveau|kompetenzstufe|\
         kenntnisstand|ausprägung|niveau|rating|score|bewertung|level|stufe",
    ),
    (
        Field::Status,
        "employmentstatus|employeestatus|workerstatus|beschäftigungsstatus|mitarbeiterstatus|status",
    ),
    (Field::Active, "active|isactive|aktiv"),
    (
        Field::Left,
        "leavingdate|leavedate|terminationdate|dateoftermination|termdate|exitdate|dateleft|dateofleaving|lastday|lastworkingday|employmentenddate|\
         austrittsdatum|austritt|leaver|terminated|ausgeschieden|enddate",
    ),
];

/// Words of headings that describe a person or a contract. Their numbers and ticks must not pass for skills.
const PERSONAL: &str = "age|salary|pay|bonus|fte|grade|band|year|years|tenure|hours|days|time|gender|sex|date|birth|dob|phone|\
    manager|supervisor|performance|potential|risk|disability|disabled|union|religion|ethnicity|married|children|pension|location|\
    id|race|racial|ethnic|hispanic|latino|marital|nationality|citizen|citizenship|veteran|diversity|pregnant|sick|sickness|\
    absence|absences|satisfaction|engagement|attrition|overtime|income|zip|\
    site|floor|shift|remote|permanent|temporary|total|sum|average|count|no|nr|number|notes|comment|comments|alter|gehalt|\
    entgeltgruppe|jahre|stunden|wochenstunden|geschlecht|datum|eintritt|eintrittsdatum|geburtsdatum|telefon|vorgesetzter|\
    schwerbehindert|schwerbehinderung|gdb|kinder|steuerklasse|standort|schicht|teilzeit|vollzeit|befristet|summe|gesamt";

/// The field of a heading and its rank. `Skill 2` and `Rating (1-4)` are read without their numbers.
pub(super) fn field(heading: &str) -> Option<(Field, usize)> {
    let name = heading.split(['(', '[']).next().unwrap_or_default();
    let plain: String = name.chars().filter(|c| c.is_alphabetic()).flat_map(char::to_lowercase).collect();
    let known = HEADINGS
        .iter()
        .find_map(|(field, names)| Some((*field, names.split('|').position(|name| name == plain)?)));
    let is_address = ["mail", "mailaddress", "mailadresse"].iter().any(|end| plain.ends_with(end));
    // `Skills & Qualifications`.
    let joined = || {
        let name = name.to_lowercase().replace(" and ", "&").replace(" und ", "&");
        let parts: Vec<&str> = name.split(['&', '/', ',', '+']).collect();
        let is_skill = |part: &&str| field(part).is_some_and(|(field, _)| field == Field::Skill);
        (parts.len() > 1 && parts.iter().any(is_skill) && !is_personal(&name)).then_some((Field::Skill, 0))
    };
    known.or_else(joined).or_else(|| (is_address && !is_personal(heading)).then_some((Field::Email, 0)))
}

/// How many fields a row names.
pub(super) fn fits(row: &[&str]) -> usize {
    let mut fields: Vec<u8> =
        row.iter().filter_map(|cell| field(cell)).map(|(field, _)| field as u8).collect();
    fields.sort_unstable();
    fields.dedup();
    fields.len()
}

pub(super) fn is_personal(heading: &str) -> bool {
    // `GenderID` is two words.
    let mut spaced = String::new();
    for c in heading.chars() {
        if c.is_uppercase() && spaced.ends_with(char::is_lowercase) {
            spaced.push(' ');
        }
        spaced.push(c);
    }
    spaced.to_lowercase().split(|c: char| !c.is_alphabetic()).any(|word| is_among(PERSONAL, word))
}
