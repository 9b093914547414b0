//! Job and course postings, and how the holder fits them.

mod advert_text;
mod applications;
pub mod checklist;
mod enrolments;
pub mod inputs;
mod invitations;
pub mod job_list;
pub mod learning_path;
mod matching;
mod own_postings;
mod planning;
pub mod postings;
pub mod report;
mod selection;
pub(crate) mod trends;

use knackmesh_protocol::{linking::Linker, notice::Announced, role::Role, vocabulary::Vocabulary};

#[doc(hidden)]
pub use knackmesh_node::names::is_mere_name;

pub use self::planning::PathRequest;
pub use self::{
    inputs::Input,
    learning_path::{Chosen, LearningPath, OfferRow, PassedOver, PathReport, Step, Unfit},
    matching::{Assumed, Matches, OwnTerms},
    planning::{Catalogue, Comparable},
    postings::{Application, Board, Fit, Job},
    report::{DemandReport, DemandRow, GapReport, GapRow, Voices},
};
use super::Client;
pub use crate::api::jobs::pay_text;
pub use crate::api::jobs::{
    Advert, AdvertAnswer, AdvertQuestion, AdvertSources, Applicant, ApplicationPreview, ApplicationRow,
    ApplicationState, BoardState, ConditionDecision, Doubt, HostingState, JobCondition, JobRow, NoticeRow,
    OwnPosting, Posted, PostedAdvert, PostingAtHub, PostingOptions,
};
pub use crate::readers::{
    advert::pay::{PayBound, read_pay, read_pay_bound, read_pay_in, read_typed_pay},
    catalogue::file::{GainLine, GroupPrice, OfferFile, OfferLine, Offered},
    job_file::{NeedLine, Noted, RoleEdit, RoleFile},
};
use crate::{
    api::{
        Code, Error, Exit,
        jobs::{Announce, ListPostings, Unannounce, selection::PAGE},
    },
    partial::Partial,
    readers::{advert::Reading, job_file},
};

/// Job and course postings, and how the holder fits them.
///
/// ```no_run
/// # mod knackmesh { pub use knackmesh_client::{self as client, Client}; pub use knackmesh_node::*; }
/// # async fn example() -> Result<(), knackmesh::api::Error> {
/// use knackmesh::{Client, client::jobs::Assumed};
/// use knackmesh_protocol::vocabulary::Vocabulary;
///
/// let (knack, vocabulary) = (Client::open("home")?, Vocabulary::standard());
/// let role = knack.jobs().role_for("electrician", &vocabulary)?.role.role(&vocabulary)?;
/// let gap = knack.jobs().gap(&role, &Assumed::default(), &vocabulary, |note| eprintln!("{note}")).await?;
/// println!("you meet {}", gap.requirements());
/// # Ok(())
/// # }
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Jobs<'a> {
    pub(super) client: &'a Client,
}

#[knackmesh_macros::boxed]
impl Jobs<'_> {
    /// One page of the postings that the home knows.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn postings(&self, skip: usize, most: usize) -> Result<Vec<NoticeRow>, Error> {
        let listings = self.client.call(ListPostings { skip, most }).await?;
        Ok(listings.into_iter().map(|listing| listing.row).collect())
    }

    /// All postings that the home knows, with its trust list.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn board(&self) -> Result<Board, Error> {
        if self.client.is_home_missing() {
            return Ok(Board::default());
        }
        self.client.hub().catch_up_postings(None).await;
        let mut listings = Vec::new();
        loop {
            let page = ListPostings { skip: listings.len(), most: PAGE };
            let rows = self.client.call(page).await?;
            let is_last = rows.len() < PAGE;
            listings.extend(rows);
            if is_last {
                let mut board = self.empty_board().await?;
                board.add(listings);
                return Ok(board);
            }
        }
    }

    /// Posts jobs and courses. Each replaces the home's posting of the same title.
    ///
    /// # Errors
    /// When a posting is incomplete, or the lease or the number of postings exceeds its limit.
    pub async fn post(&self, contents: Vec<Announced>, lease_ms: u64) -> Result<Posted, Error> {
        self.delivered(self.client.call(Announce { contents, lease_ms }).await).await
    }

    /// Posts one job.
    ///
    /// # Errors
    /// As for [`Jobs::post`].
    pub async fn post_job(&self, role: Role, lease_ms: u64) -> Result<Posted, Error> {
        self.post(vec![Announced::Role(Box::new(role))], lease_ms).await
    }

    /// Posts courses, with the page `register` for those that name none. `on_left_out` is told of each that cannot be posted.
    ///
    /// # Errors
    /// [`Code::NO_COURSE_TO_POST`] when that leaves none, and as for [`Jobs::post`].
    pub async fn post_courses(
        &self,
        courses: OfferFile,
        register: Option<&str>,
        lease_ms: u64,
        vocabulary: &Vocabulary,
        on_left_out: impl FnMut(String),
    ) -> Result<Posted, Error> {
        self.post(courses.to_post(register, vocabulary, on_left_out)?, lease_ms).await
    }

    /// Withdraws the home's postings by title or id prefix, and returns them. `of_roles` restricts titles to jobs (`true`) or
    /// courses (`false`).
    ///
    /// # Errors
    /// [`Code::POSTING_NOT_FOUND`] when no posting has such a name.
    pub async fn withdraw(
        &self,
        names: Vec<String>,
        of_roles: Option<bool>,
    ) -> Result<Vec<NoticeRow>, Error> {
        let ended = self.client.call(Unannounce { names, of_roles }).await;
        // An unknown name is the only usage error of this request.
        self.delivered(ended)
            .await
            .map_err(|e| if e.code == Exit::Usage.into() { e.with_code(Code::POSTING_NOT_FOUND) } else { e })
    }

    /// Reads a job advert, a job file or a lone job title.
    ///
    /// # Errors
    /// [`Code::ADVERT_WITHOUT_SKILLS`] when it names no occupation and no skill; when the input is no readable document.
    pub fn read_advert(&self, input: &Input, vocabulary: &Vocabulary) -> Result<Advert, Error> {
        Ok(Reading::of_job(input, vocabulary)?.advert)
    }

    /// As [`Jobs::read_advert`], but an advert that names nothing is returned too, with a question about its occupation.
    /// `occupation` answers that question, or corrects the reading.
    ///
    /// # Errors
    /// When the input is no readable document; [`Code::UNKNOWN_OCCUPATION`].
    pub fn read_advert_as(
        &self,
        input: &Input,
        occupation: Option<&str>,
        vocabulary: &Vocabulary,
    ) -> Result<Advert, Error> {
        let mut advert = Reading::of(input, &mut Linker::new(), vocabulary)?.advert;
        if let Some(name) = occupation {
            advert.answer(self.occupation_answer(name, vocabulary)?);
        }
        Ok(advert)
    }

    /// A typed occupation as the answer to [`Doubt::Occupation`].
    #[doc(hidden)]
    pub fn occupation_answer(&self, name: &str, vocabulary: &Vocabulary) -> Result<AdvertAnswer, Error> {
        Ok(AdvertAnswer::Occupation(job_file::occupation(name, vocabulary)?.0.id.clone()))
    }

    /// As [`Jobs::role_in`] after a `review` of the advert, with the details of its posting. A job file has none.
    #[doc(hidden)]
    pub fn draft_posting(
        &self,
        input: &Input,
        vocabulary: &Vocabulary,
        review: job_file::Review<'_>,
    ) -> Result<(Noted, PostingOptions), Error> {
        let (noted, advert) = job_file::reviewed(input, vocabulary, review)?;
        Ok((noted, advert.unwrap_or_default().posting_options(PostingOptions::default())))
    }

    /// Reads a role file, or drafts a role from a job advert.
    ///
    /// # Errors
    /// When the input is neither, or names no skill.
    pub fn role_in(&self, input: &Input, vocabulary: &Vocabulary) -> Result<Noted, Error> {
        job_file::role_in(input, vocabulary)
    }

    /// The same with the required lines of an advert that went into no need.
    #[doc(hidden)]
    pub fn role_and_rest_in(
        &self,
        input: &Input,
        vocabulary: &Vocabulary,
    ) -> Result<(Noted, Vec<String>), Error> {
        let (noted, advert) = job_file::reviewed(input, vocabulary, &|_| Ok(()))?;
        Ok((noted, advert.map(|advert| advert.uncompared()).unwrap_or_default()))
    }

    /// Drafts the usual role for a job title.
    ///
    /// # Errors
    /// [`Code::UNKNOWN_OCCUPATION`] when the title names no occupation.
    pub fn role_for(&self, title: &str, vocabulary: &Vocabulary) -> Result<Noted, Error> {
        job_file::titled_role(title, vocabulary)
    }

    /// The role that was `read` under a name. If that failed or is a guess, a posted job of that title or id takes precedence.
    #[doc(hidden)]
    pub async fn role_or_posted(
        &self,
        name: &str,
        read: Result<Noted, Error>,
        vocabulary: &Vocabulary,
        mut on_note: impl FnMut(&str),
    ) -> Result<(Role, RoleFile), Error> {
        if matches!(read, Err(_) | Ok(Noted { is_guess: true, .. })) {
            // The file's own error says more than that of a home that cannot be asked.
            let board = self.board_of_name(name).await.or_log("postings").unwrap_or_default();
            if let Some(job) = board.job(name)? {
                return Ok((job.role.clone(), RoleFile::announced(job, vocabulary)));
            }
        }
        let Noted { role, notes, .. } = read?;
        notes.iter().for_each(|note| on_note(note));
        Ok((role.role(vocabulary)?, role))
    }
}
