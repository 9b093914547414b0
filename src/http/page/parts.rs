//! Parts of several screens: checks and verdicts in words, skills with their levels, who is behind a DID.

use knackmesh_protocol::{credential::Check, peer::Objection, skill::Level, time::Timestamp};
use maud::{Markup, html};

pub(super) use super::inquiry::names::{Names, candidate};
use super::{
    dates,
    form::Form,
    words::{Language, Translate},
};
pub(super) use crate::api::search::number::{digest_letters, person};
use crate::{
    api::{CheckRow, ChecksRow, State},
    clock::{LocalTime, now},
};

/// Days before its end from which on a credential needs its holder.
const SOON_MS: u64 = 30 * 24 * 60 * 60 * 1000;

/// A picture from the sheet.
pub(super) fn icon(name: &str) -> Markup {
    html! { svg.i aria-hidden="true" { use href={ "#" (name) } {} } }
}

/// One that is drawn in lines.
pub(super) fn line_icon(name: &str) -> Markup {
    html! { svg.line-icon aria-hidden="true" { use href={ "#" (name) } {} } }
}

/// A word about a thing, with its picture.
pub(super) fn tag(kind: &str, text: &str) -> Markup {
    html! { span class={ "tag " (kind) } { (icon(kind)) (text) } }
}

/// The message that names what a check of `knack doctor` has found wanting. With `-why`, it explains that.
pub(super) fn fault_message(row: &CheckRow) -> String {
    match (row.check.as_str(), row.state) {
        ("hub-disk", State::Weak) => "doctor-hub-disk-small".to_owned(),
        (check, _) => format!("doctor-{check}"),
    }
}

/// A text to pass on, with a button that copies it. `button` names a message.
pub(super) fn copyable(language: Language, id: &str, text: &str, button: &str) -> Markup {
    html! {
        p.raw id=(id) { (text) }
        button.slim type="button" data-copy=(id) data-done=(language.say("copied")) hidden { (language.say(button)) }
    }
}

/// A field in which a file must be chosen. `label` names a message; an empty `accept` takes any file.
pub(super) fn file_field(form: &Form, name: &str, label: &str, accept: &str, multiple: bool) -> Markup {
    let fault = form.is_faulty(name).then(|| format!("{name}-fault"));
    html! {
        div.field {
            label for=(name) { (form.language.say(label)) }
            (form.at(name))
            input id=(name) name=(name) type="file" accept=[Some(accept).filter(|accept| !accept.is_empty())] multiple[multiple]
                required aria-invalid=[fault.as_ref().map(|_| "true")] aria-describedby=[fault.as_deref()];
        }
    }
}

/// Says that documents may leave the machine, if the owner has set a model elsewhere.
pub(crate) fn model_warning(site: &super::site::Site, language: Language) -> Markup {
    let model = site.client().model();
    html! {
        @if let Some((name, host)) = model.as_ref().and_then(|model| Some((model.name(), model.remote_host()?))) {
            p.note.care { (language.with("model-remote", [("model", name.to_owned().into()), ("host", host.to_owned().into())])) }
        }
    }
}

/// A level in a word.
pub(super) fn level(language: Language, level: Level) -> String {
    language.say(&format!("level-{}", level.get()))
}

/// The levels to choose from.
pub(super) fn levels(language: Language, chosen: u8) -> Markup {
    html! {
        @for number in 1..=5u8 {
            option value=(number) selected[number == chosen] { (language.say(&format!("level-{number}"))) }
        }
    }
}

/// One check in words: how it stands, and the name of its message, which is empty if there is nothing to say.
type Said = (&'static str, &'static str);

fn said(row: &ChecksRow, is_own: bool, until: Option<LocalTime>) -> [Said; 6] {
    let because = |name: &str, code: &str| row.reasons.iter().any(|r| r.check == name && r.code == code);
    // Import compares no address of a sealed or anchored credential.
    let is_anybodys = row.labels.contains(&crate::api::Label::HolderNotProven)
        && (row.format == "jades" || row.format.to_lowercase().contains("merkle"));
    let is_hosted = row.format == "open-badges-2-hosted";
    [
        match row.untampered {
            Check::Pass if is_hosted => ("good", "check-hosted"),
            Check::Pass => ("good", "check-unchanged"),
            Check::Fail => ("bad", "check-changed"),
            _ => ("none", "check-unsigned"),
        },
        match row.trusted_issuer {
            Check::Pass => ("good", "check-recognised"),
            Check::Fail => ("bad", "check-distrusted"),
            _ if because("trusted_issuer", Objection::DOUBT) => ("care", "check-log-doubt"),
            _ if because("trusted_issuer", "certificate-personal") => ("care", "check-personal"),
            _ if because("trusted_issuer", "certificate-other-purpose") => ("care", "check-other-purpose"),
            _ if because("trusted_issuer", "issuer-out-of-scope") => ("none", "check-out-of-scope"),
            _ => ("none", "check-unrecognised"),
        },
        match row.trusted_holder {
            Check::Fail => ("bad", "check-of-another"),
            _ if is_own && !is_anybodys => ("good", "check-yours"),
            Check::Pass => ("good", "check-theirs"),
            _ => ("none", "check-bare"),
        },
        match row.unrevoked {
            Check::Pass if row.verified_as_of().is_some() => ("good", "check-dated"),
            Check::Pass => ("good", "check-not-cancelled"),
            Check::Fail if because("unrevoked", "suspended") => ("care", "check-on-hold"),
            Check::Fail => ("bad", "check-cancelled"),
            Check::Stale => ("care", "check-not-cancelled-then"),
            Check::NotChecked => ("none", "check-not-asked"),
            Check::NotApplicable => ("none", "check-no-list"),
        },
        match row.unexpired {
            Check::Pass if row.unrevoked == Check::Fail => ("none", ""),
            Check::Pass if until.is_some_and(|until| until.instant.since_ms(now()) < SOON_MS) => {
                ("care", "check-ends-soon")
            }
            Check::Pass => ("good", "check-valid"),
            _ if because("unexpired", "not-yet-valid") => ("care", "check-not-begun"),
            Check::Fail => ("bad", "check-ended"),
            _ => ("none", "check-no-period"),
        },
        match row.fresh {
            Check::Pass if is_hosted => ("none", ""),
            Check::Pass => ("good", "check-fresh"),
            Check::Fail if because("fresh", Objection::REJECTION) => ("bad", "check-log-rejection"),
            Check::Stale | Check::Fail => ("care", "check-old-news"),
            Check::NotChecked if row.verified_as_of().is_some() => ("none", ""),
            Check::NotChecked => ("none", "check-no-news"),
            Check::NotApplicable => ("none", ""),
        },
    ]
}

/// The checks that apply. In one's own list a credential is one's own: others are not taken in.
pub(super) fn checks(language: Language, row: &ChecksRow, is_own: bool, until: Option<LocalTime>) -> Markup {
    html! {
        ul.checks.wide {
            @for (kind, name) in said(row, is_own, until).into_iter().filter(|(_, name)| !name.is_empty()) {
                li class=(kind) { (icon(kind)) b { (language.say(name)) } span { (language.say(&format!("{name}-why"))) } }
            }
        }
    }
}

pub(super) fn as_of(language: Language, at: Timestamp) -> String {
    language.with("verdict-as-of", [("day", dates::day(language, at).into())])
}

/// A verdict, with the date of a status that is not fresh.
pub(super) fn dated(language: Language, verdict: String, as_of: Option<Timestamp>) -> String {
    let Some(at) = as_of else { return verdict };
    language.with("verdict-dated", [("verdict", verdict.into()), ("day", dates::day(language, at).into())])
}

/// A warning for each credential that has a caveat.
pub(super) fn caveats(language: Language, rows: &[ChecksRow]) -> Markup {
    html! {
        @for (row, caveat) in rows.iter().filter_map(|row| Some((row, row.caveat()?))) {
            p.note.care {
                b { (row.credential) ": " }
                @match row.unrevoked_as_of().filter(|_| row.log_objection().is_none()) {
                    Some(at) => { (as_of(language, at)) }
                    None if row.unrevoked == Check::Fail && row.untampered == Check::Pass && row.log_objection().is_none() => {
                        @let [_, _, _, (_, status), ..] = said(row, false, None);
                        (language.say(status)) ". " (language.say(&format!("{status}-why")))
                    }
                    None if row.verified && row.log_objection().is_none() => {
                        (dated(language, language.say("verdict-verified"), row.verified_as_of()))
                    }
                    None => { span lang="en" { (caveat) } }
                }
            }
        }
    }
}

/// What follows from them for its holder: the verdict, and whether the holder should look after it.
pub(super) fn verdict(language: Language, row: &ChecksRow, until: Option<LocalTime>) -> (Markup, bool) {
    let said = said(row, true, until);
    let worst =
        said.iter().find(|(kind, _)| *kind == "bad").or(said.iter().find(|(kind, _)| *kind == "care"));
    match (row.verified, worst) {
        (true, Some(("care", "check-ends-soon"))) => {
            let day = until.map(|until| language.calendar_day(until.day())).unwrap_or_default();
            (tag("care", &language.with("verdict-ends", [("day", day.into())])), true)
        }
        (true, _) => {
            (tag("good", &dated(language, language.say("verdict-verified"), row.verified_as_of())), false)
        }
        (false, Some((kind, name))) => (tag(kind, &language.say(name)), true),
        (false, None) => (tag("none", &language.say("verdict-unverified")), true),
    }
}

/// What a reader left out or assumed; nothing when there are no notes.
pub(super) fn notes(heading: &str, notes: &[String]) -> Markup {
    html! {
        @if !notes.is_empty() {
            div.note { strong { (heading) } ul lang="en" { @for note in notes { li { (note) } } } }
        }
    }
}
