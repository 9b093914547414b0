//! The buttons of a job's screen. Each saves the open notes, does its one thing, and leads back to where it was pressed.

use super::{
    Access, JOBS,
    form::Form,
    marks, notes, pipeline,
    question::Question,
    sent::Sent,
    site::{Answer, Outcome, Site},
    view::View,
};
use crate::{
    api::{
        Error,
        hiring::{MoveCandidates, RateCandidates, SetShortlisted},
    },
    client::{
        hiring::{Stage, Step},
        inquiry::normalised,
        search::Thumb,
    },
    words::Translate,
};

pub(super) async fn act(site: &Site, number: u64, mut form: Form) -> Outcome {
    // A reviewer opens, rates and notes.
    if ["contact", "shortlist", "unlist", "unhire"].iter().any(|name| !form.sent.get(name).is_empty())
        || ["contact", "move", "turn-down"].contains(&form.sent.get("do"))
    {
        site.require(Access::Recruiter)?;
    }
    if let Some(both) =
        notes::conflict(site, form.language, (&format!("/hire/{number}/act"), Some(number)), &mut form.sent)
            .await?
    {
        return Ok(both);
    }
    let (language, sent) = (form.language, form.sent.clone());
    let (view, (name, value)) = (View { number, sent: &sent }, pressed(&sent));
    let moves = matches!((name, value), ("shortlist" | "unlist" | "unhire", _) | ("do", "move"));
    let rates = matches!((name, value), ("good" | "bad" | "clear", _) | ("do", "dismiss"));
    let meant = match name {
        _ if !moves && !rates => Vec::new(),
        "do" => sent.all("person").collect(),
        _ => vec![value],
    };
    let (people, _) = pipeline::candidates(site, number, meant).await?;
    let shown = if moves { marks::standings(language, &people) } else { marks::ratings(language, &people) };
    form.check(&shown.part());
    // Moving somebody who is hired takes the hire back.
    let hires = people.iter().filter(|one| one.is_hired() && (name == "unhire" || value == "move"));
    let hires = Vec::from_iter(hires.map(|one| marks::label(language, one)));
    if !form.has_faults() && !hires.is_empty() {
        let who = || [("who", hires.join(", ").into())];
        let (title, result) =
            (language.with("applicants-unhire-ask", who()), language.with("applicants-unhire-result", who()));
        let question = Question::new(title, result, language.say("applicants-unhire"));
        let back = view.address(&[], &[("open", sent.get("noted"))]);
        if let Some(asked) = question.back(back).ask(language, &sent, JOBS) {
            return asked;
        }
    }
    if !form.has_faults() {
        match carry_out(site, &view, !hires.is_empty()).await {
            Ok(Some(address)) => return Ok(Answer::Go(address)),
            Ok(None) => form.fault("", language.say("hire-select-somebody")),
            Err(error) => form.error("", &error),
        }
    }
    pipeline::show(site, number, form).await
}

/// The name and the value of the button.
fn pressed(sent: &Sent) -> (&'static str, &str) {
    let buttons =
        ["open", "good", "bad", "clear", "contact", "shortlist", "unlist", "unhire", "select", "do"];
    buttons
        .into_iter()
        .map(|name| (name, sent.get(name)))
        .find(|(_, value)| !value.is_empty())
        .unwrap_or_default()
}

/// The address to go on to; `None` if the button needs a selection and there is none.
async fn carry_out(site: &Site, view: &View<'_>, unhires: bool) -> Result<Option<String>, Error> {
    let (hiring, number, sent) = (site.client().hiring(), view.number, view.sent);
    if normalised(sent.get("note")) != normalised(sent.get("note-before")) {
        hiring.set_note(number, sent.get("noted"), sent.get("note")).await?;
    }
    let (name, value) = pressed(sent);
    let ticked: Vec<&str> = sent.all("person").collect();
    let elsewhere = |screen: &str, people: &[&str]| {
        let mut query = form_urlencoded::Serializer::new(String::new());
        let query = query.extend_pairs(people.iter().map(|view| ("person", view))).finish();
        (!people.is_empty()).then(|| format!("/hire/{number}/{screen}?{query}"))
    };
    let rate = async |people: &[&str], fit| {
        site.client()
            .call(RateCandidates {
                number,
                people: people.iter().map(|view| (*view).to_owned()).collect(),
                fit,
            })
            .await
    };
    let (mut open, mut gone) = (sent.get("opened"), Vec::new());
    let focus = match (name, value) {
        ("contact", _) => return Ok(elsewhere("contact", &[value])),
        ("do", "contact" | "compare") => return Ok(elsewhere(value, &ticked)),
        ("shortlist", _) => {
            hiring.shortlist(number, value, sent.get("note")).await?;
            return Ok(Some(
                view.address(&["tab", "page"], &[("tab", Stage::Shortlist.as_str()), ("open", value)]),
            ));
        }
        ("select", _) => return Ok(Some(view.address(&[], &[("select", value), ("focus", "bar")]))),
        ("unlist", _) => {
            open = "";
            site.client()
                .call(SetShortlisted { number, view: value.to_owned(), note: None })
                .await
                .map(|()| String::new())?
        }
        ("good", _) => rate(&[value], Some(Thumb::Up)).await.map(|()| format!("good:{value}"))?,
        ("clear", _) => rate(&[value], None).await.map(|()| format!("good:{value}"))?,
        ("do", "undo") => {
            // A colleague's later rating stays.
            let (now, _) = pipeline::candidates(site, number, sent.all("dismissed").collect()).await?;
            let dismissed = now.iter().filter(|one| matches!(one.fit, Some(Thumb::Down)));
            let people: Vec<&str> = dismissed.map(|one| one.view.as_str()).collect();
            if !people.is_empty() {
                rate(&people, None).await?;
            }
            format!("open:{}", sent.get("dismissed"))
        }
        ("do", "dismiss" | "move" | "turn-down") if ticked.is_empty() => return Ok(None),
        ("do", "turn-down") => {
            let people: Vec<_> = ticked.iter().map(|view| ("person", *view)).collect();
            return Ok(Some(view.address_of("/turn-down", &[], &people)));
        }
        ("do", "move") => {
            site.client()
                .call(MoveCandidates {
                    number,
                    people: sent.all("person").map(str::to_owned).collect(),
                    to: sent.get("to").parse()?,
                })
                .await?;
            let done = if unhires { "unhired" } else { "moved" };
            return Ok(Some(view.address(&[], &[(done, &ticked.len().to_string())])));
        }
        ("unhire", _) => {
            site.client()
                .call(MoveCandidates { number, people: vec![value.to_owned()], to: Step::Interested })
                .await?;
            return Ok(Some(view.address(&[], &[("unhired", "1")])));
        }
        // A rating hides no applicant.
        ("bad", _) if !view.is_of_matches() => {
            rate(&[value], Some(Thumb::Down)).await.map(|()| String::new())?
        }
        ("bad", _) | ("do", "dismiss") => {
            gone = if name == "bad" { vec![value] } else { ticked.clone() };
            let next = following(sent, &gone);
            open = if gone.contains(&open) { next } else { open };
            rate(&gone, Some(Thumb::Down)).await.map(|()| format!("bad:{next}"))?
        }
        ("open", _) => {
            open = value;
            format!("open:{value}")
        }
        _ => {
            open = sent.get("noted");
            "note".to_owned()
        }
    };
    let mut with = vec![("open", open), ("focus", &focus)];
    with.extend(gone.iter().map(|view| ("undo", *view)));
    with.extend(ticked.iter().filter(|view| !gone.contains(view)).map(|view| ("person", *view)));
    with.retain(|(_, value)| !value.is_empty());
    Ok(Some(view.address(&[], &with)))
}

/// The row after the first of those that leave, or else the one before it.
fn following<'s>(sent: &'s Sent, gone: &[&str]) -> &'s str {
    let rows: Vec<&str> = sent.all("row").collect();
    let (before, after) = rows.split_at(rows.iter().position(|view| gone.contains(view)).unwrap_or(0));
    after.iter().chain(before.iter().rev()).find(|view| !gone.contains(view)).copied().unwrap_or_default()
}
