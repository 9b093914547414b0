//! The skills that an issuer types for a certificate.

use knackmesh_protocol::{
    linking::{Confidence, Linker},
    text::shown,
};

use super::{
    form::Form,
    labels::{Labels, Picked, Wanted},
    site::Site,
    words::Translate,
};

/// Skills that are offered beside an occupation.
const OFFERS: usize = 3;

/// Reads the field. An unknown or doubtful name marks it.
pub(super) fn read(site: &Site, form: &mut Form, field: &str) -> Vec<Picked> {
    let skills = Labels::new(site, form.language).read_all(form, field, Wanted::Either);
    check_occupations(site, form, field);
    skills
}

/// Marks the field if a name is only an occupation's synonym.
pub(super) fn check_occupations(site: &Site, form: &mut Form, field: &str) {
    let (labels, language) = (Labels::new(site, form.language), form.language);
    let question = form.sent.get(field).split(['\n', ';', ',']).map(str::trim).find_map(|name| {
        let picked =
            labels.resolve(name, Wanted::Either).ok().filter(|one| labels.is_only_synonym(name, one))?;
        let label = labels.of(&picked.id);
        let linked = Linker::new().link(name, OFFERS);
        let likely = linked.iter().filter(|one| one.confidence >= Confidence::Medium);
        let names = Vec::from_iter([label].into_iter().chain(likely.map(|one| labels.of(&one.skill))));
        let doubt = language.with("certs-skills-doubtful", [("name", shown(name).into())]);
        Some(format!("{doubt} {}", language.with("pick-close", [("names", names.join("; ").into())])))
    });
    if let Some(question) = question.filter(|_| !form.is_faulty(field)) {
        form.fault(field, question);
    }
}
