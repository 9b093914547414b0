//! What an applicant sent, beside the list: her message, her contact details and her CV.

use knackmesh_protocol::letter::lines;
use maud::{Markup, html};

use super::{
    site::{Answer, Outcome, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Error, inquiry::GetCv},
    client::{
        hiring::{Candidate, Milestone},
        partial::Partial,
    },
    files::picture,
    links::linked,
};

pub(super) async fn render(
    site: &Site,
    language: Language,
    one: Option<&Candidate>,
    marks_read: bool,
) -> Result<Markup, Error> {
    let Some((one, inquiry)) = one.and_then(|one| Some((one, one.inquiry?))) else {
        return Ok(Markup::default());
    };
    let letters = site.client().inquiry().show(inquiry, true).await?.letters;
    let Some(letter) = letters.iter().rfind(|letter| letter.kind == "accepted") else {
        return Ok(Markup::default());
    };
    // A later message is not shown here, so it stays unread.
    if marks_read && one.unread && letters.len() == 1 {
        site.client().inquiry().show(inquiry, false).await?;
    }
    let message = letter.message.as_str();
    let cv = if one.has_cv {
        Some(site.client().hiring().read_cv(inquiry).await.or_log("a CV").unwrap_or_default())
    } else {
        None
    };
    Ok(html! {
        @if letter.contact.is_some() || !message.is_empty() {
            section {
                h3 { (language.say("applicants-message")) }
                @for line in lines(message) { p { (linked(&line)) } }
                @if let Some(contact) = &letter.contact { p.soft { (contact) } }
                @if one.milestone == Some(Milestone::Rejected) && !one.can_be_contacted && letter.contact.is_some() {
                    p.soft { (language.say("applicants-write-there")) }
                }
            }
        }
        @if !letter.answers.is_empty() { section { (crate::page::inquiry::screening::answers(language, &letter.answers)) } }
        @if let Some(cv) = cv {
            section.cv {
                h3 { (language.say("reply-cv")) " " span { "· " a href={ "/inbox/" (inquiry) "/cv" } { (language.say("letter-cv-download")) } } }
                @if cv.is_picture {
                    img src={ "/inbox/" (inquiry) "/cv-picture" } alt=(language.say("applicants-cv-picture"));
                } @else if cv.text.is_empty() {
                    p.soft { (language.say("applicants-cv-unread")) }
                } @else {
                    @if cv.is_partial { p.soft { (language.say("applicants-cv-partial")) } }
                    div { (cv.text) }
                }
            }
        }
    })
}

/// A CV that is a photo. Its type is taken from its bytes, and never from its name.
pub(super) async fn cv_picture(site: &Site, inquiry: u64) -> Outcome {
    let bytes = site.client().call(GetCv { number: inquiry }).await?.bytes;
    let (kind, name) =
        if bytes.starts_with(b"\x89PNG") { ("image/png", "cv.png") } else { ("image/jpeg", "cv.jpg") };
    Ok(if picture::is_picture(&bytes) { Answer::File(kind, name.to_owned(), bytes) } else { Answer::Nothing })
}
