//! The profile form's jobs: the title with the occupation that it is filed under, and a line for each further job of a CV.
//!
//! `title` was read as `was-title` and `also`. `read-title` repeats it unless it only stands for the occupation's name.
//! `filed` and `filed-other` overrule the reading. A further job has `job-title:N`, `job-read:N`, `job-as:N` and the tick `job`.
//! Each reading of a title but the first has the tick `reading`.

use knackmesh_protocol::{
    keywords::is_same,
    limits::OCCUPATIONS_MAX,
    skill::{Level, Rating, SkillId},
};
use maud::{Markup, html};

use super::{
    editor::{self, ids},
    form::Form,
    labels::{self, Labels, Wanted},
    words::Translate,
};
use crate::{
    api::{ProfileClaim, wallet::words::Declined},
    client::wallet::{
        draft::{DraftJob, ProfileDraft},
        title::Filing,
    },
};

/// What the owner has chosen before.
pub(super) struct Saved<'a> {
    pub claims: &'a [ProfileClaim],
    pub title: Option<&'a str>,
    pub declined: &'a Declined,
}

/// What the owner says of their jobs.
pub(super) struct Jobs {
    /// The title, if it is in their own words.
    pub title: Option<String>,
    /// The main occupation first.
    pub occupations: Vec<(SkillId, Rating)>,
}

/// A typed title replaces the saved one. A CV does not: its jobs are listed below that.
pub(super) fn fill(form: &mut Form, labels: Labels<'_>, saved: &Saved<'_>, draft: &ProfileDraft) {
    let held: Vec<&ProfileClaim> = saved.claims.iter().filter(|row| row.skill.is_occupation()).collect();
    let is_new = |id: &SkillId| held.iter().all(|row| row.skill != *id);
    let is_retyped = draft.is_typed && !saved.title.is_some_and(|title| is_same(title, &draft.own_title));
    let kept = held
        .iter()
        .rev()
        .max_by_key(|row| row.rating().counted())
        .map(|row| &row.skill)
        .filter(|_| !is_retyped);
    let main = kept.or(draft.title.as_ref());
    let drafted =
        Some(draft.own_title.as_str()).filter(|title| !title.is_empty() && main == draft.title.as_ref());
    let own =
        if is_retyped { drafted } else { saved.title.or(drafted.filter(|title| !saved.declined.has(title))) };
    let sent = &mut form.sent;
    sent.set("read-title", own.unwrap_or_default());
    sent.set("title", own.map(str::to_owned).or(main.map(|id| labels.everyday(id))).unwrap_or_default());
    sent.set("was-title", main.map_or("", SkillId::as_str));
    if kept.is_none() {
        draft.choices.iter().for_each(|id| sent.push("choice", id.as_str()));
        sent.set("asks-filing", if draft.is_uncertain { "yes" } else { "" });
    }
    // "Which nurse?" is no question for somebody who typed the occupation's everyday name.
    if own.zip(main).is_some_and(|(title, id)| is_same(title, &labels.everyday(id))) {
        sent.remove("asks-filing");
    }
    let other = if main == draft.title.as_ref() { &draft.other_work } else { &draft.title };
    let mut room = OCCUPATIONS_MAX.saturating_sub(held.len() + usize::from(main.is_some_and(is_new)));
    for (at, DraftJob { title, occupations, is_stated }) in
        draft.jobs.iter().enumerate().filter(|_| !draft.is_typed)
    {
        let is_main = occupations.iter().any(|(id, _)| Some(id) == main);
        let is_declined = occupations.first().is_some_and(|(id, _)| saved.declined.has(id.as_str()));
        let mut new: Vec<_> = occupations.iter().filter(|(id, _)| Some(id) != main && is_new(id)).collect();
        if new.is_empty() || kept.is_some() && new.len() < occupations.len() {
            continue;
        }
        let is_ticked = *is_stated && !is_declined && room > 0;
        if is_ticked || is_main {
            new.truncate(room);
            room -= new.len();
        }
        let field = if is_main { "also".to_owned() } else { format!("job-as:{at}") };
        new.iter().for_each(|(id, level)| sent.push(&field, format!("{} {id}", level.get())));
        new.iter().for_each(|(id, _)| sent.push("reading", id.as_str()));
        if is_main {
            continue;
        }
        let title = if title.is_empty() { labels.everyday(&new[0].0) } else { title.clone() };
        if let Some(other) =
            other.as_ref().filter(|other| !is_declined && new.iter().any(|(id, _)| id == *other))
        {
            sent.set("other-work", other.as_str());
            sent.set("other-job", at.to_string());
        }
        sent.set(&format!("job-read:{at}"), title.as_str());
        sent.set(&format!("job-title:{at}"), title);
        sent.push(if is_ticked { "job" } else { "optional-job" }, at.to_string());
    }
}

/// Whether the form has a title whose reading raises no question.
pub(super) fn is_settled(form: &Form) -> bool {
    let is_empty = |name: &&str| form.sent.get(name).is_empty();
    !["title", "was-title"].iter().any(is_empty)
        && ["asks-filing", "other-work"].iter().all(is_empty)
        && !["title", "filed-other"].iter().any(|name| form.is_faulty(name))
}

/// The title, and where it is filed. An uncertain reading is an open question.
pub(super) fn title(form: &Form, labels: Labels<'_>) -> Markup {
    let (language, sent) = (form.language, &form.sent);
    let main = ids(form, "was-title");
    let also: Vec<SkillId> = readings(form, "also").into_iter().map(|(id, _)| id).collect();
    let read = [main.clone(), also.clone()].concat();
    let mut choices = ids(form, "choice");
    choices.retain(|id| !main.contains(id));
    let is_open = form.is_faulty("filed-other")
        || ["asks-filing", "filed", "filed-other"].iter().any(|name| !sent.get(name).is_empty());
    let radio = |value: &str, name: String| {
        html! { label.pick { input type="radio" name="filed" value=(value) checked[sent.get("filed") == value]; (name) } }
    };
    html! {
        @for name in ["was-title", "read-title", "weight", "also", "choice", "asks-filing"] { (editor::hidden(form, name)) }
        (work(form, labels))
        (labels::picker(form, "title", "profile-title", Wanted::Occupation))
        @if is_open || !sent.get("title").is_empty() {
            details #filing open[is_open] {
                summary {
                    @if read.is_empty() { (language.say("profile-not-filed")) }
                    @else { (filed_under(form, labels, &read)) " " (language.say("profile-filed-change")) }
                }
                div.flow {
                    @if !choices.is_empty() {
                        fieldset {
                            legend.label { (language.say("profile-filed-which")) }
                            @if !read.is_empty() { (radio("", names(labels, &main))) }
                            @for id in &choices { (radio(id.as_str(), labels.everyday(id))) }
                        }
                    }
                    (further_readings(form, labels, &also))
                    (labels::picker(form, "filed-other", "profile-filed-other", Wanted::Occupation).hint("profile-filed-hint"))
                }
            }
        }
    }
}

/// Where two jobs are different work, the choice between them.
fn work(form: &Form, labels: Labels<'_>) -> Markup {
    let both = [ids(form, "was-title"), ids(form, "other-work")].concat();
    html! {
        @if let [main, _] = &both[..] {
            @let chosen = switched_work(form).unwrap_or_else(|| main.clone());
            fieldset {
                legend.label { (form.language.say("profile-work")) }
                (editor::hidden(form, "other-work")) (editor::hidden(form, "other-job"))
                @for id in &both {
                    label.pick { input type="radio" name="work" value=(id) checked[*id == chosen]; (labels.everyday(id)) }
                }
            }
        }
    }
}

fn switched_work(form: &Form) -> Option<SkillId> {
    ids(form, "other-work").pop().filter(|other| form.sent.get("work") == other.as_str())
}

/// The further jobs.
pub(super) fn lines(form: &Form, labels: Labels<'_>) -> Markup {
    let (language, sent) = (form.language, &form.sent);
    let line = |at: &str, title: &str| {
        let (field, read) = (format!("job-title:{at}"), format!("job-as:{at}"));
        let filed: Vec<SkillId> = readings(form, &read).into_iter().map(|(id, _)| id).collect();
        html! {
            li { div {
                (editor::hidden(form, &format!("job-read:{at}"))) (editor::hidden(form, &read))
                label.pick { input type="checkbox" name="job" value=(at) checked[sent.all("job").any(|one| one == at)]; b { (title) } }
                details open[sent.get(&field) != title] {
                    summary { (filed_under(form, labels, &filed)) " " (language.say("profile-filed-change")) }
                    (further_readings(form, labels, filed.get(1..).unwrap_or_default()))
                    (labels::picker(form, &field, "profile-job-correct", Wanted::Occupation))
                }
            } }
        }
    };
    html! {
        @if sent.prefixed("job-read:").next().is_some() {
            fieldset #jobs {
                legend.label { (language.say("profile-jobs")) }
                p.hint { (language.say("profile-jobs-hint")) }
                (editor::hidden(form, "optional-job"))
                ul.ticks { @for (at, title) in sent.prefixed("job-read:") { (line(at, title)) } }
            }
        }
    }
}

fn further_readings(form: &Form, labels: Labels<'_>, occupations: &[SkillId]) -> Markup {
    html! {
        @for id in occupations {
            label.pick {
                input type="checkbox" name="reading" value=(id) checked[is_ticked(form, id)];
                (form.language.say("profile-filed-also")) " " (labels.everyday(id))
            }
        }
    }
}

fn is_ticked(form: &Form, reading: &SkillId) -> bool {
    form.sent.all("reading").any(|one| one == reading.as_str())
}

fn names(labels: Labels<'_>, occupations: &[SkillId]) -> String {
    occupations.iter().map(|id| labels.everyday(id)).collect::<Vec<_>>().join(", ")
}

fn filed_under(form: &Form, labels: Labels<'_>, occupations: &[SkillId]) -> String {
    form.language.with("profile-filed", [("names", names(labels, occupations).into())])
}

fn readings(form: &Form, field: &str) -> Vec<(SkillId, Level)> {
    let read = |text: &str| {
        let (level, id) = text.split_once(' ')?;
        Some((id.parse().ok()?, editor::level(level)?))
    };
    form.sent.all(field).filter_map(read).collect()
}

/// The occupations that the form's jobs were read as, apart from the main one and those that began unticked.
pub(super) fn proposed(form: &Form) -> Vec<SkillId> {
    let jobs = form.sent.prefixed("job-read:").map(|(at, _)| at);
    let ticked = jobs.filter(|at| form.sent.all("optional-job").all(|one| one != *at));
    let fields = ticked.map(|at| format!("job-as:{at}"));
    fields.chain(["also".to_owned()]).flat_map(|field| readings(form, &field)).map(|(id, _)| id).collect()
}

/// Whether the title says no more than the name of its occupation.
pub(super) fn is_plain(form: &Form, labels: Labels<'_>) -> bool {
    let mut names = ids(form, "was-title").into_iter().flat_map(|id| [labels.of(&id), labels.everyday(&id)]);
    names.any(|name| is_same(&name, form.sent.get("title")))
}

pub(super) fn read(form: &mut Form, labels: Labels<'_>) -> Jobs {
    let (typed, before) = (form.sent.get("title").to_owned(), form.sent.get("read-title").to_owned());
    let is_name = before.is_empty() && is_plain(form, labels);
    let is_edited = !is_name && (typed != before || typed.is_empty());
    let mut title =
        Some(typed.clone()).filter(|text| !is_name && !text.is_empty() && text.parse::<SkillId>().is_err());
    let (was, mut further) = (ids(form, "was-title").pop(), Vec::new());
    let chosen = corrected(form, labels, "filed-other").or_else(|| ids(form, "filed").pop());
    let mut also = readings(form, "also");
    also.retain(|(id, _)| is_ticked(form, id));
    let main = match (chosen, switched_work(form)) {
        (chosen, Some(other)) if !is_edited => {
            let at = form.sent.get("other-job").to_owned();
            let field = format!("job-title:{at}");
            // An employer may follow the comma.
            title = form.sent.get(&field).split(',').next().map(str::to_owned);
            further.extend(chosen.or(was.clone()).map(|id| (id, Level::MIN)));
            let is_as_read = form.sent.get(&field) == form.sent.get(&format!("job-read:{at}"));
            if is_as_read { Some(other) } else { corrected(form, labels, &field) }
        }
        (Some(chosen), _) => {
            further.extend(also);
            Some(chosen)
        }
        _ if typed.is_empty() => None,
        _ => {
            let main = if is_edited { refiled(form, labels, was.as_ref()) } else { was.clone() };
            further.extend(also.into_iter().filter(|_| main == was));
            main
        }
    };
    for at in form.sent.all("job").map(str::to_owned).collect::<Vec<_>>() {
        let (field, read) = (format!("job-title:{at}"), readings(form, &format!("job-as:{at}")));
        if form.sent.get(&field) == form.sent.get(&format!("job-read:{at}")) {
            further.extend(read.first().cloned());
            further.extend(read.into_iter().skip(1).filter(|(id, _)| is_ticked(form, id)));
        } else {
            further.extend(corrected(form, labels, &field).zip(read.first().map(|(_, level)| *level)));
        }
    }
    // An apprentice's weight goes with her title.
    let weight = editor::level(form.sent.get("weight")).filter(|_| !is_edited && main == was);
    let rating = Rating::new(editor::level(form.sent.get("level")), weight);
    let further = further.into_iter().map(|(id, rank)| {
        let own = Rating::of_reading(&id, Some(rank)).behind(rating);
        (id, own)
    });
    Jobs { title, occupations: main.map(|id| (id, rating)).into_iter().chain(further).collect() }
}

/// The occupation of an edited title. It stays unless the new words mean other work.
fn refiled(form: &mut Form, labels: Labels<'_>, was: Option<&SkillId>) -> Option<SkillId> {
    let new = filing(form.sent.get("title"), labels);
    let before = form.sent.get("read-title");
    let is_kept = |was: &&SkillId| {
        new.occupation.is_none()
            || !new.is_certain && new.choices.contains(was)
            || !before.is_empty() && filing(before, labels).occupation == new.occupation
    };
    let kept = was.filter(is_kept).cloned();
    form.sent.remove("choice");
    new.choices.iter().for_each(|id| form.sent.push("choice", id.as_str()));
    kept.or(new.occupation)
}

/// The occupation that a field names, if it is filled in.
fn corrected(form: &mut Form, labels: Labels<'_>, field: &str) -> Option<SkillId> {
    let typed = Some(form.sent.get(field)).filter(|typed| !typed.is_empty())?;
    let found = filing(typed, labels).occupation;
    found.or_else(|| Some(labels.read(form, field, Wanted::Occupation)?.id))
}

fn filing(title: &str, labels: Labels<'_>) -> Filing {
    Filing::of(title, Some(labels.language.tag()), labels.vocabulary)
}
