//! The skills that a curriculum vitae claims: printed for the holder to confirm, or as they were confirmed.

use knackmesh_protocol::{
    extraction::SHOWN,
    keywords::Offers,
    limits::{CLAIMS_MAX, OCCUPATIONS_MAX},
    place,
    skill::{Rating, SkillId},
    text::shown,
    vocabulary::{Vocabulary, licence},
};

use crate::{
    Screen,
    api::skills::language_note,
    batch::import::option,
    client::wallet::{Claim, ClaimOutcome, Claims, PaperCertificate},
    profile::EARLIER,
    screen::{GOOD, STRONG, WEAK, counted},
};

/// What was asked of an import.
#[derive(Clone, Copy)]
pub(super) struct Detail {
    pub all: bool,
    /// Whether a CV's words were kept.
    pub has_words: bool,
}

pub(super) fn print(claims: &Claims, Detail { all, has_words }: Detail, screen: &Screen) {
    let (drafted, found): (Vec<&Claim>, Vec<&Claim>) =
        claims.skills.iter().partition(|claim| claim.is_drafted);
    let (guesses, found): (Vec<&Claim>, Vec<&Claim>) = found.into_iter().partition(|claim| claim.is_guess);
    let (known, unknown): (Vec<&Claim>, Vec<&Claim>) =
        found.into_iter().partition(|claim| claim.skill.is_some());
    match (&claims.certificate, claims.claimed) {
        (Some(certificate), _) => print_certificate(claims, certificate, &known),
        (None, true) => print_claimed(claims, &known),
        (None, false) => print_proposed(claims, &known, all),
    }
    print_other_work(claims, &known);
    if !guesses.is_empty() {
        data!(
            "  guesses: the CV does not say that these are yours, so --claim-all leaves them out. Claim those that are:"
        );
        guesses.into_iter().for_each(print_command);
    }
    if !drafted.is_empty() {
        data!(
            "  a language model also proposes these; --claim-all leaves them out, so claim those that you have:"
        );
        drafted.into_iter().for_each(print_command);
    }
    print_offers(&claims.offers, has_words, all, screen);
    print_words(&claims.offers, has_words, all);
    claims.notes.iter().chain(&claims.model_notes).for_each(|note| data!("  {WEAK}{note}{WEAK:#}"));
    print_circumstances(claims);
    if claims.format == "text" && claims.language == "de" {
        data!(
            "  {WEAK}the text is not in English (de): only job titles, licences, languages, technologies and common skills were looked for{WEAK:#}"
        );
    } else if let Some(note) = language_note(claims.language) {
        data!("  {WEAK}{note}{WEAK:#}");
    }
    if !claims.unread.is_empty() {
        data!("  {WEAK}not understood: {}{WEAK:#}", claims.unread.join("; "));
    }
    if !claims.ignored.is_empty() {
        detail!(screen, "  {WEAK}personal details, not read: {}{WEAK:#}", claims.ignored.join("; "));
    }
    if !unknown.is_empty() {
        let names: Vec<&str> = unknown.iter().map(|claim| claim.name.as_str()).collect();
        data!("  {WEAK}not in the vocabulary: {}{WEAK:#}", names.join(", "));
    }
    if claims.cut {
        data!("  {WEAK}it may contain more skills: it is too long to be read in full{WEAK:#}");
    }
    if !claims.dropped.is_empty() {
        data!(
            "  {WEAK}apart from the skills that you claim, nothing is stored from: {}{WEAK:#}",
            claims.dropped.join(", ")
        );
    }
}

fn print_other_work(claims: &Claims, known: &[&Claim]) {
    let main = known.first().filter(|claim| is_occupation(claim));
    let Some((main, other)) = main.zip(claims.other_work.as_ref()) else { return };
    let vocabulary = Vocabulary::standard();
    let (own, other) = (title_of(main), vocabulary.label(other));
    data!(
        "  your latest jobs are different work, and {own} is taken as the one that you look for. If it is {other}, run:"
    );
    data!("    knack profile {} {}", option("claim", other), option("claim", &format!("{own}={EARLIER}")));
}

fn print_certificate(claims: &Claims, certificate: &PaperCertificate, skills: &[&Claim]) {
    let PaperCertificate { title, issuer, expires, .. } = certificate;
    let state =
        if claims.claimed { "it is in your profile" } else { "nothing was added to your profile yet" };
    data!("{STRONG}certificate{STRONG:#} {}: self-declared, not verified; {state}", shown(&claims.file));
    data!("  title    {}", if title.is_empty() { "not recognised" } else { title });
    data!("  issuer   {}", issuer.as_deref().unwrap_or("not recognised"));
    let today = crate::clock::today().to_string();
    let expired =
        if expires.as_ref().is_some_and(|day| *day < today) { " (expired: it is not published)" } else { "" };
    data!("  expires  {}{expired}", expires.as_deref().unwrap_or("no date was found"));
    if claims.claimed {
        if !skills.is_empty() {
            print_claimed(claims, skills);
        }
        return;
    }
    let all = if claims.is_drafted { "" } else { "add it with --claim-all, or " };
    data!("  compare it with the paper; {all}correct it and run:");
    let quoted = |text: &str| format!("'{}'", text.replace('\'', r"'\''").trim_start_matches('-'));
    let title = quoted(if title.is_empty() { "TITLE" } else { title });
    let issuer = issuer.as_ref().map(|name| format!(" --issuer {}", quoted(name))).unwrap_or_default();
    let expires = expires.as_ref().map(|day| format!(" --expires {day}")).unwrap_or_default();
    data!("    knack profile --certificate {title}{issuer}{expires}");
    for (claim, skill) in skills.iter().filter_map(|claim| Some((claim, claim.skill.as_ref()?))) {
        let name = if claim.is_label_unique { title_of(claim) } else { skill.as_str() };
        data!("    {}  {WEAK}({}){WEAK:#}", command(name, skill, claim.rating()), source(claim));
    }
}

/// The command that confirms the proposed words, and the further ones.
fn print_offers(offers: &Offers, is_kept: bool, all: bool, screen: &Screen) {
    let proposed = offers.proposed(1);
    if offers.is_empty() {
        return;
    }
    // No shell expands anything between double quotation marks that own words may have.
    let title = proposed.titles().iter().map(|title| format!(" --title \"{title}\"")).collect::<String>();
    let keywords = Some(proposed.keywords().join(",")).filter(|list| !list.is_empty());
    let keywords = keywords.map(|list| format!(" --keyword \"{list}\"")).unwrap_or_default();
    if !proposed.is_empty() && is_kept {
        data!(
            "  your profile has your job title and keywords. Its readers see them: `knack profile` lists them, and its --drop removes one"
        );
    } else if !proposed.is_empty() {
        data!(
            "  your own words help recruiters to find you. Your profile's readers see them, so remove what would identify you, and run:"
        );
        data!("    knack profile{title}{keywords}");
    }
    if !all && !screen.verbose {
        return;
    }
    if let [_, earlier @ ..] = &offers.titles[..]
        && !earlier.is_empty()
    {
        data!(
            "  {WEAK}earlier titles: {}; three titles single out nearly anybody{WEAK:#}",
            earlier.join("; ")
        );
    }
    let more: Vec<&str> = offers
        .keywords
        .iter()
        .chain(&offers.further)
        .filter(|one| !proposed.keywords().contains(one))
        .map(String::as_str)
        .collect();
    let (listed, rest) = more.split_at(if all { more.len() } else { more.len().min(SHOWN) });
    if !listed.is_empty() {
        let rest = if rest.is_empty() { String::new() } else { format!("; --all shows {} more", rest.len()) };
        data!("  {WEAK}further words for --keyword: {}{rest}{WEAK:#}", listed.join(", "));
    }
}

fn print_words(offers: &Offers, is_kept: bool, all: bool) {
    let terms = Vec::from_iter(offers.words.terms());
    if terms.is_empty() {
        return;
    }
    let count = counted(terms.len(), "more word");
    if is_kept {
        data!("  confirmed employers can find you by {count} from your CV; `knack profile` lists them");
    } else {
        data!(
            "  {WEAK}with --claim-all --words, confirmed employers can find you by {count} from your CV{WEAK:#}"
        );
    }
    if all {
        data!("    {WEAK}{}{WEAK:#}", terms.join(", "));
    }
    if is_kept && !offers.waiting.is_empty() {
        data!("  are these tools or skills? Remove those that are not, and run:");
        data!("    knack profile --word \"{}\"", offers.waiting.join(","));
    }
}

fn print_circumstances(claims: &Claims) {
    let languages: Vec<String> =
        claims.languages.iter().map(|one| place::language_name(one, false)).collect();
    let found = [
        claims.town.map(|town| format!("town {town}")),
        claims.travel_km.map(|km| format!("travel {}", crate::api::place::length(km, claims.town))),
        claims.hours.map(|hours| format!("hours {hours}")),
        (!languages.is_empty()).then(|| format!("languages {}", languages.join(", "))),
    ];
    let career = &claims.career;
    let suggested = knackmesh_protocol::summary::Particulars {
        experience: career.experience.as_ref().map(|one| one.value),
        latest_role: career.latest_role.as_ref().map(|one| shown(&one.value)),
        education: career.education.as_ref().map(|one| one.value),
        fluency: career.fluency.clone(),
        ..Default::default()
    };
    let found: Vec<String> =
        found.into_iter().flatten().chain(crate::profile::stated(&suggested, None)).collect();
    if !found.is_empty() {
        data!("  also found: {}  {WEAK}(not stored; `knack profile` sets them){WEAK:#}", found.join("; "));
    }
}

fn print_claimed(claims: &Claims, known: &[&Claim]) {
    let (licences, known): (Vec<&Claim>, Vec<&Claim>) =
        known.iter().partition(|claim| claim.outcome.is_none() && is_licence(claim));
    let (left, taken): (Vec<&Claim>, Vec<&Claim>) =
        known.iter().partition(|claim| claim.outcome == Some(ClaimOutcome::NoRoom));
    data!(
        "{GOOD}claimed{GOOD:#} {}: {} in your profile, self-asserted",
        shown(&claims.file),
        counted(taken.len(), "skill")
    );
    for claim in taken {
        let (level, why) = match (claim.outcome, &claim.unclear_level) {
            (Some(ClaimOutcome::Kept(level)), _) => (level, ", as you claimed before".to_owned()),
            (Some(ClaimOutcome::Claimed(Some(level))), _) => (Some(level), String::new()),
            (_, Some(said)) => (None, format!(", without a level, since `{said}` is not understood as one")),
            _ => (None, String::new()),
        };
        let is_new = matches!(claim.outcome, Some(ClaimOutcome::Claimed(_)));
        let level = match level.filter(|_| !is_licence(claim)) {
            Some(level) => format!(" {level}"),
            None if is_new && claim.weight.is_some() => ", as earlier or lesser work".to_owned(),
            None => String::new(),
        };
        data!("  {}{level}{WEAK}{why}  ({}){WEAK:#}", title_of(claim), source(claim));
    }
    if !left.is_empty() {
        let names: Vec<&str> = left.iter().map(|claim| title_of(claim)).collect();
        data!(
            "  {} more left out, since {CLAIMS_MAX} claims can be published, {OCCUPATIONS_MAX} of them occupations: {}",
            left.len(),
            names.join("; ")
        );
        data!("  {WEAK}`knack profile --drop NAME` makes room{WEAK:#}");
    }
    if !licences.is_empty() {
        data!("  a licence decides whom employers list, so only you add one. Claim those that you hold:");
        licences.into_iter().for_each(print_command);
    }
}

fn print_proposed(claims: &Claims, known: &[&Claim], all: bool) {
    data!("{STRONG}claims{STRONG:#} {}: nothing was added to your profile yet", shown(&claims.file));
    if known.is_empty() {
        data!("  it names no skill in the vocabulary; `knack profile --claim 'NAME=LEVEL'` claims one");
        return;
    }
    data!("  claim those that you have, or all of them with --claim-all:");
    let count =
        if all { known.len() } else { SHOWN + known.iter().filter(|claim| is_occupation(claim)).count() };
    known.iter().copied().take(count).for_each(print_command);
    if known.len() > count {
        data!("  {} more found; --all shows them", known.len() - count);
    }
    if known.iter().any(|claim| claim.level.is_none() && !is_licence(claim)) {
        data!("  {WEAK}to state a level, add =1 to =5 to the name; without one, none is shown{WEAK:#}");
    }
}

fn print_command(claim: &Claim) {
    let Some(skill) = &claim.skill else { return };
    let name = if claim.is_label_unique { title_of(claim) } else { skill.as_str() };
    let command = command(name, skill, claim.rating());
    let label =
        if command.contains(title_of(claim)) { String::new() } else { format!("{}; ", title_of(claim)) };
    data!("    {command}  {WEAK}({label}{}){WEAK:#}", source(claim));
}

fn title_of(claim: &Claim) -> &str {
    claim.label.as_deref().unwrap_or(&claim.name)
}

fn is_occupation(claim: &Claim) -> bool {
    claim.skill.as_ref().is_some_and(SkillId::is_occupation)
}

fn is_licence(claim: &Claim) -> bool {
    claim.skill.as_ref().is_some_and(licence::is_exact)
}

/// Where it stands, and in which words.
fn source(claim: &Claim) -> String {
    let kind = if is_occupation(claim) { "occupation; " } else { "" };
    match claim.sentence.as_deref().unwrap_or(&claim.name) {
        "" => format!("{kind}inferred from the whole text"),
        text if text.eq_ignore_ascii_case(title_of(claim)) => format!("{kind}{}", claim.place),
        text => format!("{kind}{}: {text}", claim.place),
    }
}

/// The command that claims a skill, by its name where a shell takes that as it is, by its URI otherwise.
pub(super) fn command(name: &str, skill: &SkillId, rating: impl Into<Rating>) -> String {
    let is_plain = |c: char| c.is_alphanumeric() || " .+#/_-(),'&".contains(c);
    let name = if name.chars().all(is_plain) { name } else { skill.as_str() };
    let rating: Rating = rating.into();
    let level = match rating {
        _ if licence::is_exact(skill) => String::new(),
        Rating::Earlier | Rating::Minor => format!("={EARLIER}"),
        Rating::Stated(level) => format!("={level}"),
        Rating::Unstated => String::new(),
    };
    let quote = if name.contains('\'') && name.chars().all(is_plain) { '"' } else { '\'' };
    format!("knack profile --claim {quote}{name}{level}{quote}")
}
