//! The files of a form that was refused or asked about. A browser cannot fill a file field in again, so they stay here, in memory.

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use futures::future::BoxFuture;
use knackmesh_protocol::{
    limits::{FORM_FILES_BYTES_MAX, FORM_FILES_KEPT_MS, PAGE_BATCHES_MAX},
    wire,
};
use maud::{Markup, PreEscaped, html};
use tokio::sync::{Semaphore, SemaphorePermit};

use super::{
    Timer,
    tags::{self, Tag},
};
use crate::{
    api::{Code, Error, Exit},
    page::{
        routes::Visit,
        sent::{Sent, Upload},
        site::{Answer, Outcome},
        words::{Language, Translate},
    },
};

/// Its values are `NAME FIELD`: the name under which the files of a field are kept, and that field.
const FIELD: &str = "kept";
/// Fields that one account has files kept for.
const FIELDS_MAX: usize = 2 * PAGE_BATCHES_MAX;

static ROOM: Semaphore = Semaphore::const_new(FORM_FILES_BYTES_MAX);

/// Those of one account, oldest first.
#[derive(Debug, Default)]
pub(crate) struct KeptFiles(Arc<Mutex<VecDeque<Kept>>>);

#[derive(Debug)]
struct Kept {
    value: String,
    files: Vec<Upload>,
    _room: SemaphorePermit<'static>,
    _expiry: Timer,
}

/// The files of one field of a request, and the value that names them if they are kept.
struct Chosen {
    field: String,
    files: Vec<Upload>,
    value: Option<String>,
}

/// Gives an action the kept files that its form names, and keeps its files if it shows the form again.
pub(super) async fn around(
    mut visit: Visit,
    action: impl FnOnce(Visit) -> BoxFuture<'static, Outcome>,
) -> Outcome {
    let (site, language, address) = (visit.site.clone(), visit.language, visit.sent.address.clone());
    let store = site.kept_files();
    let chosen = store.attach(&mut visit.sent)?;
    let mut answer = action(visit).await?;
    for one in chosen {
        match &mut answer {
            Answer::Refused(screen) => store.offer(&mut screen.body.0, &address, language, one),
            Answer::Asked(screen) => {
                let (value, end) = (store.keep(one).ok_or_else(gone)?, screen.body.0.rfind("</form>"));
                let field = html! { input type="hidden" name=(FIELD) value=(value); };
                screen.body.0.insert_str(end.unwrap_or_default(), &field.0);
            }
            // Its form stays on the page.
            Answer::File(..) => {}
            _ => store.all().retain(|kept| Some(&kept.value) != one.value.as_ref()),
        }
    }
    Ok(answer)
}

impl KeptFiles {
    fn all(&self) -> MutexGuard<'_, VecDeque<Kept>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// A file that was chosen now replaces those kept for its field. Without the files that it names, a form is refused.
    fn attach(&self, sent: &mut Sent) -> Result<Vec<Chosen>, Error> {
        let mut chosen: Vec<Chosen> = Vec::new();
        for file in &sent.files {
            match chosen.iter_mut().find(|one| one.field == file.field) {
                Some(one) => one.files.push(file.clone()),
                None => {
                    chosen.push(Chosen { field: file.field.clone(), files: vec![file.clone()], value: None })
                }
            }
        }
        for value in Vec::from_iter(sent.all(FIELD).map(str::to_owned)) {
            let field = value.split_once(' ').unwrap_or_default().1.to_owned();
            if chosen.iter().all(|one| one.field != field) {
                let files =
                    self.all().iter().find(|kept| kept.value == value).ok_or_else(gone)?.files.clone();
                sent.files.extend(files.iter().cloned());
                chosen.push(Chosen { field, files, value: Some(value) });
            }
        }
        sent.remove(FIELD);
        Ok(chosen)
    }

    /// Returns the value that names the files, unless there is no room for them.
    fn keep(&self, Chosen { field, files, value }: Chosen) -> Option<String> {
        if value.is_some() {
            return value;
        }
        let bytes = u32::try_from(files.iter().map(|file| file.bytes.len()).sum::<usize>()).ok()?;
        let value = format!("{} {field}", wire::hex(&crate::client::random::<16>().ok()?));
        let mut all = self.all();
        let _room = loop {
            match ROOM.try_acquire_many(bytes) {
                Ok(room) if all.len() < FIELDS_MAX => break room,
                _ => drop(all.pop_front()?),
            }
        };
        let (own, expired) = (Arc::downgrade(&self.0), value.clone());
        let _expiry = Timer::after(FORM_FILES_KEPT_MS, move || {
            if let Some(own) = own.upgrade() {
                KeptFiles(own).all().retain(|kept| kept.value != expired);
            }
        });
        all.push_back(Kept { value: value.clone(), files, _room, _expiry });
        Some(value)
    }

    /// Says below their field in a page that the files are kept, or that they must be chosen again. Files with a fault are not kept.
    fn offer(&self, page: &mut String, address: &str, language: Language, chosen: Chosen) {
        let is_field =
            |tag: &Tag<'_>| tag.get("type") == Some("file") && tag.get("name") == Some(&*chosen.field);
        let mut own_form = tags::of(page).skip_while(|tag| tag.get("action") != Some(address));
        let Some(field) = own_form.find(is_field).or_else(|| tags::of(page).find(is_field)) else { return };
        drop(own_form);
        let fault = format!("{}-fault", chosen.field);
        if tags::of(page).any(|tag| tag.get("id") == Some(&*fault)) {
            return;
        }
        let names = Vec::from_iter(chosen.files.iter().map(|file| file.name.as_str())).join(", ");
        let (said, form) = (|id| language.with(id, [("name", names.as_str().into())]), field.get("form"));
        let offer: Markup = match self.keep(chosen) {
            Some(value) => html! {
                (PreEscaped(field.without("required")))
                label.pick.kept { input type="checkbox" name=(FIELD) value=(value) form=[form.map(PreEscaped)] checked; (said("form-file-kept")) }
            },
            None => {
                html! { (PreEscaped(&page[field.at..field.end()])) span.wrong { (said("form-file-again")) } }
            }
        };
        let place = field.at..field.end();
        page.replace_range(place, &offer.0);
    }
}

fn gone() -> Error {
    Error::new(Exit::Usage, "the form's file is no longer kept, so nothing was done", "choose it again")
        .with_code(Code::FORM_FILE_GONE)
}
