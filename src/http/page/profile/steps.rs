//! The first steps to a published profile: the invitation, a CV or a job title, and her wishes. `hiding` and `review` follow.

use knackmesh_protocol::{limits::KEPT_CV_BYTES_MAX, wording::WordList};
use maud::{Markup, html};

use super::{
    checklist, editor,
    form::Form,
    hiding,
    labels::{self, Wanted},
    notifying, own_words,
    parts::{line_icon, tag},
    places,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    upload,
    words::{Language, Translate},
};
use crate::{
    api::{Error, Exit, inquiry::KeepReply, place::GetPlace},
    client::{
        inquiry::{Acceptance, Attachment},
        invitation::InvitationKind,
        issuer::CollectionState,
        wallet::{ImportOutcome, draft::ProfileDraft},
    },
    page::{admin::hubs, inquiry::reply, issuer::collecting, shown::Shown},
    system::is_browser,
};

/// How far she has come: wishes, whom a member hides from, and the preview.
pub(super) fn progress(language: Language, step: u8, is_member: bool) -> Markup {
    let all = 2 + u8::from(is_member);
    let label = language.with("start-step", [("n", step.min(all).into()), ("all", all.into())]);
    html! { div.progress role="img" aria-label=(label) { @for number in 1..=all { i.on[number <= step] {} } } }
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
        div.head { h1 { (title) } p { (language.say("start-invitation-what")) } }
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

/// Who she is to her hub, once a code has shown that it is she.
async fn member_card(site: &Site) -> Result<Markup, Error> {
    let mut collected = site.client().wallet().collections().await?;
    collected.retain(|collection| collection.state == CollectionState::Collected);
    let (name, address) = (reply::known_name(site).await?, notifying::confirmed_address(site).await?);
    Ok(html! {
        @if !collected.is_empty() {
            div.badge-card {
                @if !name.is_empty() { b { (name) } }
                @if !address.is_empty() { small { (address) } }
                @for title in collected.iter().filter_map(|collection| collection.achievement.as_deref()) { (tag("good", title)) }
            }
        }
    })
}

pub(super) async fn cv(site: &Site, form: &Form) -> Outcome {
    let (language, is_connected) = (form.language, site.status().await?.peers > 0);
    let (is_newcomer, hub) = {
        let memory = site.profile();
        (memory.is_newcomer, memory.hub_name.clone())
    };
    let title = language.say("start-title");
    let body = html! {
        div.welcome #welcome data-live="news" {
            h1 { (title) }
            @if !hub.is_empty() { p { (language.with("start-hub", [("hub", hub.into())])) } }
            (member_card(site).await?)
        }
        @if is_connected && !is_browser() { p { (tag("good", &language.say("start-connected"))) } }
        (collecting::waiting(site, language).await?)
        (form.summary())
        (crate::page::parts::model_warning(site, language))
        form.steps method="post" action="/start/cv" enctype="multipart/form-data" {
            ul.promises {
                @for (icon, name) in [("sheet", "cv"), ("clock", "wishes"), ("tab-messages", "answers")] {
                    li { span { (line_icon(icon)) } div { b { (language.say(&format!("start-{name}"))) } " " small { (language.say(&format!("start-{name}-how"))) } } }
                }
            }
            (form.at("files"))
            div.onward {
                label.button.main-action.file-button {
                    (language.say("start-cv-choose"))
                    input #files type="file" name="files" multiple required data-submit;
                }
                button data-no-script { (language.say("start-cv-read")) }
                a.button href="/start/title" { (language.say("start-without-cv")) }
                @if is_newcomer {
                    small { a href="/sign-in" { (language.say("app-have-key")) } " · " a href="/restore" { (language.say("restore")) } }
                } @else if is_browser() { small { a href="/home" { (language.say("not-now")) } } }
            }
        }
    };
    Screen::with_form(title, place(), form, body)
}

/// For somebody without a CV that can be read.
pub(super) async fn title(site: &Site, form: &Form) -> Outcome {
    let (language, title) = (form.language, form.language.say("start-title-title"));
    let town = site.client().call(GetPlace).await?.town.filter(|_| !form.has_faults());
    let mut known = Form::new(language);
    known.sent.set("town", town.map(|town| places::town_value(language, town)).unwrap_or_default());
    let body = html! {
        div.head { h1 { (title) } }
        (form.summary())
        @if !form.sent.get("photo").is_empty() { p.note role="status" { (language.say("start-cv-photo")) } }
        form.steps method="post" action="/start/title" data-draft {
            (labels::picker(form, "title", "profile-title", Wanted::Occupation).hint("start-title-hint").required())
            (places::town_field(if town.is_some() { &known } else { form }, "town", "places-town"))
            (form.field("tools", "start-tools").hint("start-tools-hint"))
            div.onward { button.main-action { (language.say("start-continue")) } }
        }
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
        return title(site, &form).await;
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
        return self::title(site, &form).await;
    }
    let draft =
        site.work(move |site| ProfileDraft::of_typed_in(Some(language), &title, site.vocabulary())).await?;
    site.profile().draft = Some(ProfileDraft { town, ..draft }.with_tools(form.sent.get("tools")));
    go("/start/check")
}

/// Her wishes. With `edit`, she has come back from the preview for everything else.
pub(super) async fn check(site: &Site, language: Language, asked: &Sent) -> Outcome {
    let draft = site.profile().draft.clone();
    let mut form = editor::filled(site, language, draft.as_ref()).await?;
    form.sent.set("edit", asked.get("edit"));
    draw_check(site, &form).await
}

async fn draw_check(site: &Site, form: &Form) -> Outcome {
    let (language, draft) = (form.language, site.profile().draft.clone().unwrap_or_default());
    let (publication, occupation) = (site.client().publication(), editor::ids(form, "was-title").pop());
    let is_member = !publication.hubs().await?.is_empty();
    let asked = checklist::section(site, form, occupation.as_ref(), &editor::ids(form, "offer")).await?;
    let median = publication.outlook(occupation).await?.and_then(|outlook| outlook.pay);
    let (fields, shown) = (
        editor::fields(site, form, true, median.as_ref(), &Markup::default()),
        saved_profile(site, language).await?,
    );
    let (title, asks_words) = (language.say("start-check-title"), own_words::is_asked(form, is_member));
    let body = html! {
        (progress(language, 1, is_member))
        div.head { h1 { (title) } }
        (form.summary())
        form.steps method="post" action="/start/check" data-draft {
            input type="hidden" name="asks-town" value="yes";
            (editor::hidden(form, "edit"))
            (shown)
            (fields.wishes)
            details #details open[fields.is_rest_faulty || !form.sent.get("edit").is_empty()] {
                summary { (language.say("profile-details")) }
                div.flow {
                    @if draft.stated() > 0 { p.hint { (language.with("upload-found", [("n", draft.stated().into())])) } }
                    (fields.rest)
                    @if !asks_words { (own_words::proposed(form)) }
                    @if !draft.unread.is_empty() { p.hint { (language.with("upload-unread", [("names", draft.unread.join("; ").into())])) } }
                    @if !draft.ignored.is_empty() { p.hint { (language.with("upload-ignored", [("details", draft.ignored.join("; ").into())])) } }
                    (asked)
                }
            }
            @if draft.is_cut { p.hint { (language.say("upload-cut")) } }
            @if asks_words { (own_words::choice(form)) }
            @else { div.onward { button.main-action { (language.say("start-continue")) } } }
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
    if !form.sent.get("asks-town").is_empty()
        && ["town", "no-town"].iter().all(|name| form.sent.get(name).is_empty())
    {
        form.fault("town", form.language.say("start-town-needed"));
    }
    editor::save(site, &mut form, true).await;
    if !form.has_faults() {
        checklist::save(site, &mut form).await;
    }
    if form.has_faults() {
        return draw_check(site, &form).await;
    }
    // Until she publishes, the draft only lends its lines, its employers and its waiting words: what she has saved is not proposed again.
    if let Some(draft) = &mut site.profile().draft {
        (draft.town, draft.travel_km, draft.is_typed, draft.other_work) = (None, None, false, None);
        draft.jobs.clear();
        draft.languages.clear();
        draft.offers.words = WordList::default();
    }
    let is_asked = form.sent.get("edit").is_empty() && !site.client().publication().hubs().await?.is_empty();
    go(&if is_asked { format!("{}?step=2", hiding::PLACE) } else { "/others-see?step=4".to_owned() })
}
