//! The fields of a reply to a request, and of an application.

use std::collections::BTreeSet;

use knackmesh_protocol::{limits::ATTACHMENT_BYTES_MAX, vocabulary::licence};
use maud::{Markup, html};

use super::{
    form::Form,
    names::Names,
    words::{Language, Translate},
};
use crate::{
    api::{
        Error, ShowableRow,
        hub::confirmations::origin,
        inquiry::{GetKeptReply, KeepReply, details::CvFault},
        wallet::{ListOwnNames, versions::OwnName},
    },
    client::{
        inquiry::{Acceptance, Attachment},
        privacy::Caution,
    },
    page::{profile::notifying, profiles::called, site::Site},
};

/// A reply with the details of her last one and the certificates that were asked for, unless these could give the owner away.
pub(crate) async fn prefilled(
    site: &Site,
    language: Language,
    showable: &[ShowableRow],
    caution: &Caution,
) -> Result<Form, Error> {
    let (mut form, kept) =
        (Form::new(language), site.client().call(GetKeptReply { only_names: Some(true) }).await?);
    let cv = kept.cv.filter(|cv| cv.cv_fault().is_none());
    form.sent.set("kept-cv", cv.map(|cv| cv.name).unwrap_or_default());
    if !caution.applies() {
        let name = match kept.name {
            name if name.is_empty() => known_name(site).await?,
            name => name,
        };
        let contact = match kept.contact {
            contact if contact.is_empty() => notifying::confirmed_address(site).await?,
            contact => contact,
        };
        form.sent.set("name", name);
        form.sent.set("contact", contact);
        form.sent.set("attach", "yes");
        form.sent.set("checked-name", "yes");
    }
    showable
        .iter()
        .filter(|row| row.asked && !caution.applies())
        .for_each(|row| form.sent.push("share", row.skill.to_string()));
    Ok(form)
}

/// The name under which her certificates were issued, if they agree. Empty otherwise.
pub(crate) async fn known_name(site: &Site) -> Result<String, Error> {
    let mut names =
        BTreeSet::from_iter(site.client().call(ListOwnNames {}).await?.into_iter().map(|own| own.name));
    Ok(names.pop_first().filter(|_| names.is_empty()).unwrap_or_default())
}

fn is_same_certificate(a: &ShowableRow, b: &ShowableRow) -> bool {
    a.skill != b.skill && a.credential == b.credential && a.issuer == b.issuer
}

/// Whether a row only names the issuer of a badge, and goes with that badge's box.
fn is_origin(row: &ShowableRow, showable: &[ShowableRow]) -> bool {
    let others =
        showable.iter().filter(|other| is_same_certificate(row, other) && (other.asked || !row.asked));
    origin::is_of_any(&row.skill, others.map(|other| &other.skill))
}

/// The rows to choose from. A certificate's title goes with any of its skills, so it rarely needs a row.
fn offered(showable: &[ShowableRow]) -> Vec<&ShowableRow> {
    let is_implied = |row: &ShowableRow| {
        licence::is_named_credential(&row.skill)
            && showable.iter().any(|other| {
                is_same_certificate(row, other)
                    && !licence::is_named_credential(&other.skill)
                    && (other.asked || !row.asked)
            })
    };
    showable.iter().filter(|row| !is_implied(row) && !is_origin(row, showable)).collect()
}

/// The fields, for a multipart form.
pub(crate) fn fields(
    form: &Form,
    showable: &[ShowableRow],
    checked: &[OwnName],
    names: &Names,
    caution: &Caution,
) -> Markup {
    let language = form.language;
    let rows = offered(showable);
    let has_several = rows.iter().any(|a| rows.iter().any(|b| is_same_certificate(a, b)));
    let is_ticked = |row: &&ShowableRow| form.sent.all("share").any(|one| one == row.skill.as_str());
    let attached = BTreeSet::from_iter(showable.iter().filter(is_ticked).map(|row| row.credential.as_str()));
    let attached = Vec::from_iter(attached);
    html! {
        div.flow {
            @if caution.discreet { p.note.care { (language.say("caution-discreet")) } }
            @for name in &caution.known_from { p.note.care { (language.with("caution-known", [("name", called(language, name).into())])) } }
            (form.field("name", "reply-name").complete("name"))
            (form.field("contact", "reply-contact"))
            (form.field("text", "reply-text").lines(3))
            @let kept = form.sent.get("kept-cv");
            @if !kept.is_empty() {
                input type="hidden" name="kept-cv" value=(kept);
                label.pick {
                    input type="checkbox" name="attach" value="yes" checked[!form.sent.get("attach").is_empty()];
                    (language.with("reply-kept-cv", [("name", kept.into())]))
                }
            }
            @if kept.is_empty() { (form.field("cv", "reply-cv").kind("file").hint("reply-cv-hint")) } @else {
                details open[form.is_faulty("cv")] {
                    summary { (language.say("reply-cv-other")) }
                    (form.field("cv", "reply-cv").kind("file").hint("reply-other-cv"))
                }
            }
            @if !showable.is_empty() { details open[caution.applies() || form.is_faulty("share")] data-wide {
                summary { (language.with("reply-certificates-sent", [("titles", attached.join(", ").into()), ("n", attached.len().into())])) }
                fieldset.certificates #share {
                    legend { (language.say("reply-certificates")) }
                    p.hint { (language.say("reply-certificates-hint")) }
                    @if has_several { p.hint { (language.say("reply-certificates-whole")) } }
                    (form.at("share"))
                    @for row in showable.iter().filter(|row| is_origin(row, showable)) { input type="hidden" name="origin" value=(row.skill); }
                    ul.keep {
                        @for row in &rows {
                            @let skill = row.skill.to_string();
                            li {
                                label {
                                    input type="checkbox" name="share" value=(skill) checked[form.sent.all("share").any(|one| one == skill)];
                                    span { b { (row.label) } small { (row.credential) " · " (names.of(language, &row.issuer)) } }
                                }
                            }
                        }
                    }
                }
                (checked_name(form, showable, checked))
            } }
        }
    }
}

/// The choice to show the names that the issuers of these certificates have checked. It is hidden while none is chosen.
fn checked_name(form: &Form, showable: &[ShowableRow], checked: &[OwnName]) -> Markup {
    let is_showable = |own: &&OwnName| {
        showable.iter().any(|row| row.issuer == own.issuer && row.credential == own.credential)
    };
    let names: BTreeSet<&str> = checked.iter().filter(is_showable).map(|own| own.name.as_str()).collect();
    let names = Vec::from_iter(names).join(" / ");
    html! {
        @if !names.is_empty() {
            div.checked-name {
                label.pick {
                    input type="checkbox" name="checked-name" value="yes" checked[!form.sent.get("checked-name").is_empty()];
                    (form.language.with("reply-checked-name", [("name", names.as_str().into())]))
                }
                p.hint { (form.language.say("reply-checked-name-hint")) }
            }
        }
    }
}

/// Names the host of an employer who has one in its `contact`. At her own hub a discreet profile must agree.
pub(crate) async fn hosted(
    site: &Site,
    form: &Form,
    employer: &str,
    host: Option<&str>,
) -> Result<Markup, Error> {
    let (language, Some(host)) = (form.language, host) else {
        return Ok(Markup::default());
    };
    let is_own = site.client().hub().uses_domain(host).await?;
    let must_agree = site.client().privacy().is_exposed_to(host).await?;
    Ok(html! {
        p.note.care #hosted {
            (language.with("hosted-notice", [("who", employer.into()), ("host", host.into())]))
            @if is_own { " " (language.say("hosted-own-hub")) }
        }
        @if must_agree {
            label.pick { input type="checkbox" name="hosted" value="yes" required checked[!form.sent.get("hosted").is_empty()]; (language.say("hosted-agree")) }
        }
    })
}

/// What was entered. A field that is out of bounds is marked.
pub(crate) async fn read(site: &Site, form: &mut Form) -> Result<Acceptance, Error> {
    let [name, contact, text] = ["name", "contact", "text"].map(|field| form.sent.get(field).to_owned());
    let share: Vec<String> = form.sent.claims("share");
    let cv = form.sent.files.drain(..).find(|file| file.field == "cv");
    if cv.is_some() {
        // If this form comes back, the earlier CV must not take the place of a file that is lost or refused.
        form.sent.remove("attach");
    }
    let mut cv = cv.map(|file| Attachment::new(file.name, file.bytes));
    let kept = form.sent.get("kept-cv");
    if cv.is_none() && !kept.is_empty() && !form.sent.get("attach").is_empty() {
        cv = site.client().inquiry().kept_cv().await?.filter(|cv| cv.name.trim() == kept);
        if cv.is_none() {
            form.sent.remove("kept-cv");
            form.fault("cv", form.language.say("reply-kept-gone"));
        }
    }
    let reply = Acceptance {
        name,
        contact,
        text,
        cv,
        bare: share.is_empty(),
        checked_name: Some(!form.sent.get("checked-name").is_empty()),
        share,
        answers: super::screening::read(form),
        host_may_know: !form.sent.get("hosted").is_empty(),
    };
    for (field, most) in reply.faults() {
        let sentence = match field {
            "cv" => form.language.with("reply-cv-size", [("most", (ATTACHMENT_BYTES_MAX >> 20).into())]),
            _ => form.language.with("reply-too-long", [("most", most.into())]),
        };
        form.fault(field, sentence);
    }
    match reply.cv.as_ref().and_then(Attachment::cv_fault) {
        Some(CvFault::Format) => form.fault("cv", form.language.say("reply-cv-format")),
        Some(CvFault::Name(safe)) => {
            form.fault("cv", form.language.with("reply-cv-name", [("name", safe.into())]))
        }
        None => {}
    }
    Ok(reply)
}

/// Keeps the details of a reply for the next form. It is sent even if that fails.
pub(crate) async fn keep(site: &Site, reply: Acceptance) -> Acceptance {
    if let Err(error) = site.client().call(KeepReply(reply.clone())).await {
        tracing::debug!(%error, "the details of a reply are not kept");
    }
    reply
}
