//! The first steps to a published profile: the invitation, a job title or a CV, and "Is this right?".

use knackmesh_protocol::{limits::KEPT_CV_BYTES_MAX, vocabulary::licence};
use maud::{Markup, html};

use super::{
    checklist, editor,
    form::Form,
    labels::{self, Wanted},
    own_words,
    parts::tag,
    places,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    upload,
    words::{Language, Translate},
};
use crate::{
    api::{Error, Exit, inquiry::KeepReply},
    client::{
        inquiry::{Acceptance, Attachment},
        invitation::InvitationKind,
        issuer::CollectionState,
        wallet::{ImportOutcome, draft::ProfileDraft},
    },
    page::{admin::hubs, app, issuer::collecting, shown::Shown},
    system::is_browser,
};

/// A step's number, title and introduction.
pub(super) fn head(language: Language, step: u8, title: &str, what: &str) -> Markup {
    // In the phone app the invitation is no step.
    let [step, all] = [step, 4].map(|number| number - u8::from(is_browser()));
    html! { div.head { span.step { (language.with("start-step", [("n", step.into()), ("all", all.into())])) } h1 { (title) } p { (what) } } }
}

/// The phone app's first steps have no menu.
pub(super) fn place() -> &'static str {
    if is_browser() { Screen::NO_MENU } else { "/profile" }
}

fn go(address: &str) -> Outcome {
    Ok(Answer::Go(address.to_owned()))
}

pub(super) async fn invitation(site: &Site, form: &Form) -> Outcome {
    // A hub that has only been asked is connected too, but she has not joined it.
    let (language, is_connected) = (form.language, !form.has_faults() && site.status().await?.peers > 0);
    let title = language.say("start-invitation-title");
    let body = html! {
        (head(language, 1, &title, &language.say("start-invitation-what")))
        @if is_connected {
            p.actions { (tag("good", &language.say("start-connected"))) a.button.main-action href="/start/cv" { (language.say("start-continue")) } }
        }
        form.flow.narrow method="post" action="/start" {
            (form.summary())
            (form.field("invitation", "start-invitation").secret().hint("start-invitation-hint").lines(4))
            p.soft { (language.say("hubs-invitation")) }
            (hubs::explanation(language))
            p.actions {
                button.main-action[!is_connected] { (language.say("start-connect")) }
                @if !is_connected { a href="/start/cv" { (language.say("start-skip")) } }
            }
        }
    };
    Screen::with_form(title, "/profile", form, body)
}

/// Joins by an invitation. A certificate's collection code joins too.
pub(super) async fn connect(site: &Site, mut form: Form) -> Outcome {
    let text = form.required("invitation");
    if form.has_faults() {
        return invitation(site, &form).await;
    }
    let failure = match InvitationKind::of(&text) {
        InvitationKind::Wallet { .. } => return collecting::collect(site, form.language, &text).await,
        InvitationKind::Collection if !hubs::heed(site, &mut form, "invitation").await => None,
        InvitationKind::Collection => match site.client().wallet().collect(&text).await {
            Ok(collection) if collection.state == CollectionState::NeedsCode => {
                return go(&format!("/collect/{}", collection.id));
            }
            Ok(collection) => collection.error.filter(|_| collection.state == CollectionState::Refused),
            Err(error) => Some(error),
        },
        InvitationKind::HubMember | InvitationKind::HubEmployer | InvitationKind::HubSite => {
            hubs::accept(site, &mut form, "invitation", &text).await;
            None
        }
        _ => match site.client().admin().join(&text).await {
            Err(error) if error.exit == Exit::Network => {
                form.fault("invitation", form.language.say("start-no-answer"));
                None
            }
            joined => joined.err(),
        },
    };
    if let Some(error) = failure {
        form.error("invitation", &error);
    }
    if form.has_faults() { invitation(site, &form).await } else { go("/start/cv") }
}

pub(super) async fn cv(site: &Site, form: &Form) -> Outcome {
    let (language, is_connected) = (form.language, site.status().await?.peers > 0);
    let mut collected = site.client().wallet().collections().await?;
    collected.retain(|collection| collection.state == CollectionState::Collected);
    let title = language.say("start-title-title");
    let body = html! {
        (head(language, 2, &title, &language.say("start-title-what")))
        @if is_connected && !is_browser() { p { (tag("good", &language.say("start-connected"))) } }
        @for name in collected.iter().filter_map(|collection| collection.achievement.as_deref()) {
            p { (tag("good", &language.with("start-collected", [("name", name.into())]))) }
        }
        (collecting::waiting(site, language).await?)
        (form.summary())
        @if !form.sent.get("photo").is_empty() { p.note role="status" { (language.say("start-cv-photo")) } }
        form.flow.narrow method="post" action="/start/title" data-draft {
            (labels::picker(form, "title", "profile-title", Wanted::Occupation).hint("start-title-hint").required())
            (places::town_field(form, "town", "places-town"))
            p.actions { button.main-action { (language.say("start-continue")) } }
            (app::newcomer(site, language))
        }
        form.flow.narrow method="post" action="/start/cv" enctype="multipart/form-data" {
            h2 { (language.say("start-cv-title")) }
            p.soft { (language.say("start-cv-what")) }
            (crate::page::parts::model_warning(site, language))
            (upload::drop_zone(form, "start-cv-title", "start-cv-kinds"))
            p { button data-no-script { (language.say("start-cv-read")) } }
        }
        @if site.profile().newcomer_at.is_some() { p { a href="/restore" { (language.say("restore")) } } }
        @else if is_browser() { p { a href="/home" { (language.say("not-now")) } } }
    };
    Screen::with_form(title, place(), form, body)
}

pub(super) async fn read_cv(site: &Site, language: Language, sent: Sent) -> Outcome {
    let mut form = Form::new(language);
    let files = sent.files.iter().map(|file| Attachment::new(file.name.as_str(), file.bytes.to_vec()));
    let mut files: Vec<Attachment> = files.filter(|file| file.bytes.len() <= KEPT_CV_BYTES_MAX).collect();
    let keep = async |cv| site.client().call(KeepReply(Acceptance { cv, ..Acceptance::default() })).await;
    let Some(received) = upload::receive(site, &mut form, sent).await? else { return cv(site, &form).await };
    let is_refused = |row: &ImportOutcome| matches!(row, ImportOutcome::Refused { .. });
    if received.needs_answer() || !received.report.rows.iter().all(is_refused) {
        keep(files.into_iter().find(|file| received.is_cv_document(&file.name))).await?;
        return upload::answer(site, &form, &received).await;
    }
    if files.first().is_some_and(|file| file.image_type().is_some()) {
        keep(Some(files.swap_remove(0))).await?;
        form.sent.set("photo", "yes");
        return cv(site, &form).await;
    }
    for error in received.report.errors() {
        form.error("files", error);
    }
    if !form.has_faults() {
        form.fault("files", language.say("upload-nothing-read"));
    }
    cv(site, &form).await
}

pub(super) async fn read_title(site: &Site, mut form: Form) -> Outcome {
    let (title, language) = (form.required("title"), form.language.tag());
    let town = places::read_town(&mut form, "town");
    if form.has_faults() {
        return cv(site, &form).await;
    }
    let draft =
        site.work(move |site| ProfileDraft::of_typed_in(Some(language), &title, site.vocabulary())).await?;
    site.profile().draft = Some(ProfileDraft { town, ..draft });
    go("/start/check")
}

pub(super) async fn check(site: &Site, language: Language) -> Outcome {
    let skills = site.profile().licences.clone();
    let draft =
        site.profile().draft.clone().unwrap_or_else(|| ProfileDraft { skills, ..ProfileDraft::default() });
    draw_check(site, &editor::filled(site, language, Some(&draft)).await?).await
}

async fn draw_check(site: &Site, form: &Form) -> Outcome {
    let (language, draft) = (form.language, site.profile().draft.clone().unwrap_or_default());
    let title = language.say("start-check-title");
    let occupation = editor::ids(form, "was-title").pop();
    let asked = checklist::section(site, form, occupation.as_ref(), &editor::ids(form, "offer")).await?;
    let found = match draft.stated() {
        0 => String::new(),
        count => language.with("upload-found", [("n", count.into())]) + " ",
    };
    let shown = saved_profile(site, language).await?;
    let body = html! {
        (head(language, 3, &title, &(found + &language.say("start-check-what"))))
        form.flow.narrow method="post" action="/start/check" data-draft {
            input type="hidden" name="asks-town" value="yes";
            (shown)
            (editor::fields(site, form))
            @if !draft.unread.is_empty() { p.hint { (language.with("upload-unread", [("names", draft.unread.join("; ").into())])) } }
            @if !draft.ignored.is_empty() { p.hint { (language.with("upload-ignored", [("details", draft.ignored.join("; ").into())])) } }
            @if draft.is_cut { p.hint { (language.say("upload-cut")) } }
            (asked)
            (own_words::choice(form))
        }
    };
    Screen::with_form(title, place(), form, body)
}

/// The profile that the step replaces.
async fn saved_profile(site: &Site, language: Language) -> Result<Shown, Error> {
    let saved = editor::filled(site, language, None).await?.sent;
    let values = editor::MERGED.map(|field| saved.all(field).collect::<Vec<_>>());
    Ok(Shown::new().fact("profile", &values, language.say("start-saved-elsewhere")))
}

pub(super) async fn save(site: &Site, mut form: Form) -> Outcome {
    form.check(&saved_profile(site, form.language).await?);
    let needs_claim = site.status().await?.credentials == 0;
    if !form.sent.get("asks-town").is_empty()
        && ["town", "no-town"].iter().all(|name| form.sent.get(name).is_empty())
    {
        form.fault("town", form.language.say("start-town-needed"));
    }
    editor::save(site, &mut form, needs_claim).await;
    if !form.has_faults() {
        checklist::save(site, &mut form).await;
    }
    if form.has_faults() {
        return draw_check(site, &form).await;
    }
    let mut mentioned = site.profile().draft.take().unwrap_or_default().skills;
    mentioned.retain(|one| licence::is_exact(&one.skill));
    site.profile().licences = mentioned;
    go("/others-see?step=4")
}
