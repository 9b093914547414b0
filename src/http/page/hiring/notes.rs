//! Two colleagues at one note: a stale form neither undoes nor replaces the other's text unasked.

use maud::html;

use super::{
    JOBS,
    form::Form,
    sent::Sent,
    site::{Answer, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Code, Error, inquiry::GetConversation},
    client::{hiring::Selection, inquiry::normalised, workspace::Topic},
};

/// The job and the pseudonym whose note a form holds, and that note as it is saved.
pub(super) async fn saved(site: &Site, job: Option<u64>, sent: &Sent) -> Result<(Topic, String), Error> {
    let (mut job, mut view, mut note) = (job, sent.get("noted").to_owned(), None);
    if let Some(number) = sent.parsed::<u64>("conversation")?.filter(|_| job.is_none()) {
        let one = site.client().call(GetConversation { number }).await?;
        (job, view, note) = (one.saved_job, one.inquiry.with, one.note);
    }
    if let Some(job) = job.filter(|_| note.is_none()) {
        note = match site.client().hiring().candidates(job, &Selection::people(vec![view.clone()])).await {
            Err(error) if [Code::NOT_A_CANDIDATE, Code::SAVED_JOB_NOT_FOUND].contains(&error.code) => None,
            page => page?.candidates.pop().and_then(|one| one.note),
        };
    }
    Ok((Topic::Note { view, job }, note.unwrap_or_default()))
}

/// Brings an untouched note in a form up to date. If both have changed it, returns a form with both texts, which posts to `action`.
pub(super) async fn conflict(
    site: &Site,
    language: Language,
    (action, job): (&str, Option<u64>),
    sent: &mut Sent,
) -> Result<Option<Answer>, Error> {
    if site.seat().is_none() || sent.all("note-before").next().is_none() {
        return Ok(None);
    }
    let (topic, theirs) = saved(site, job, sent).await?;
    let [before, own, theirs] = [sent.get("note-before"), sent.get("note"), theirs.trim()].map(normalised);
    sent.set("note-before", theirs.as_str());
    if own == before {
        sent.set("note", theirs);
        return Ok(None);
    } else if theirs == before || theirs == own {
        return Ok(None);
    }
    let mut form = Form::new(language);
    form.sent.set("note", format!("{theirs}\n\n{}", own.strip_prefix(&before).unwrap_or(&own).trim()).trim());
    let title =
        language.with("colleague-note-changed", [("who", site.author(language, topic).await?.into())]);
    let body = html! {
        div.head { h1 { (title) } p { (language.say("colleague-note-how")) } }
        form.flow.job-form method="post" action=(action) {
            @for (name, value) in sent.prefixed("").filter(|(name, _)| *name != "note") { input type="hidden" name=(name) value=(value); }
            (form.field("note", "hire-notes").lines(8))
            button.main-action { (language.say("hire-save-notes")) }
        }
    };
    Ok(Some(Answer::Refused(Screen { title, place: JOBS, body })))
}
