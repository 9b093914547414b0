//! Deciding on applicants, reading their CVs, and starting a job again.

use std::time::Duration;

use knackmesh_protocol::{
    credential::{cv::CvFormat, import::Form},
    limits::{CV_READING_MS, CV_SHOWN_BYTES_MAX},
    vocabulary::Vocabulary,
};
use tokio::time::Instant;

use super::{Hiring, SavedJob, Stage};
use crate::{
    api::{
        Error,
        hiring::{GetCvReading, ListUnreadCvs, PutCvReading, ReopenJob, applicants::CvReading},
        inquiry::GetCv,
    },
    clock::today,
    files::{self, document, picture},
    system, taxonomies,
    wallet::claims,
};

#[knackmesh_macros::boxed]
impl Hiring<'_> {
    /// Opens a filled job again with its applications and notes, and searches for it. It is not posted.
    ///
    /// # Errors
    /// When there is no such job.
    pub async fn reopen(&self, number: u64) -> Result<SavedJob, Error> {
        self.client.call(ReopenJob { number }).await?;

        self.search(number).await
    }

    /// Saves a new job with the advert of another. Its candidates show what they reached in other jobs, with the notes.
    ///
    /// # Errors
    /// When there is no such job, or the home has too many.
    pub async fn copy(&self, number: u64) -> Result<SavedJob, Error> {
        let mut draft = self.draft(number).await?;
        draft.advert.closes.take_if(|day| *day < today());
        self.save(draft).await
    }

    /// The text and the skills of the CV in a conversation. It is read once, and the reading is erased with it.
    #[doc(hidden)]
    pub async fn read_cv(&self, inquiry: u64) -> Result<CvReading, Error> {
        if let Some(reading) = self.client.call(GetCvReading { inquiry }).await? {
            return Ok(reading);
        }
        let (bytes, home) =
            (self.client.call(GetCv { number: inquiry }).await?.bytes, self.client.home()?.clone());
        let mut reading = CvReading { is_picture: picture::is_picture(&bytes), ..CvReading::default() };
        #[cfg(not(target_os = "wasi"))]
        let is_safe =
            self.client.actor.is_none() || crate::workspace::uploads::are_readable(&[&bytes]).await?;
        #[cfg(target_os = "wasi")]
        let is_safe = true;
        if is_safe && !reading.is_picture {
            reading = system::spawn_blocking(move || read(&bytes, &taxonomies::vocabulary(&home)))
                .await
                .unwrap_or_default();
        }
        if let Err(error) = self.client.call(PutCvReading { inquiry, reading: reading.clone() }).await {
            tracing::debug!(%error, "a CV will be read again");
        }
        Ok(reading)
    }

    /// Reads the CVs of the applicants at a stage, as far as the time allows.
    pub(super) async fn read_new_cvs(&self, number: u64, stage: Stage) -> Result<(), Error> {
        let end = Instant::now() + Duration::from_millis(CV_READING_MS);
        for inquiry in self.client.call(ListUnreadCvs { number, stage }).await? {
            if Instant::now() < end
                && let Err(error) = self.read_cv(inquiry).await
            {
                tracing::warn!(%error, inquiry, "a CV was not compared with its job");
            }
        }
        Ok(())
    }
}

/// Takes only what the CV states of its owner, and no guess.
fn read(bytes: &[u8], vocabulary: &Vocabulary) -> CvReading {
    let Ok(document) = document::read(bytes) else { return CvReading::default() };
    // A Europass PDF carries its data as an attachment.
    let parts = files::open(bytes).into_iter().flat_map(|found| found.parts);
    let structured = parts.flat_map(|part| part.opened).find_map(|opened| match opened.form {
        Form::Curriculum(format) => Some((format, opened.text)),
        _ => None,
    });
    let (format, text) = structured.unwrap_or_else(|| (CvFormat::Text, document.text.clone()));
    let stated = claims::read("CV", format, &text, vocabulary).into_iter().flat_map(|cv| cv.skills);
    let skills = stated
        .filter(|one| !one.is_guess)
        .filter_map(|one| Some((one.skill?, one.sentence.unwrap_or(one.name))));
    let shown = (0..=CV_SHOWN_BYTES_MAX.min(document.text.len()))
        .rev()
        .find_map(|end| document.text.get(..end))
        .unwrap_or_default();
    CvReading {
        text: shown.to_owned(),
        is_partial: shown.len() < document.text.len() || !document.unread_pages.is_empty(),
        is_picture: false,
        skills: skills.collect(),
    }
}
