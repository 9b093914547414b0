//! The bounds of saved jobs, introductions and interviews.

limits! {
    /// Saved jobs of one home.
    SAVED_JOBS_MAX: usize = 200;
    /// Matches that one saved job keeps: the best.
    SAVED_JOB_MATCHES_MAX: usize = 1000;
    /// Profiles for employers that a search fetches from all hubs together, and that Show more adds.
    SEARCH_PROFILES: usize = 50;
    /// The same for a saved job.
    SAVED_JOB_PROFILES: usize = 100;
    /// How often a saved job asks the partners of the employer's hubs by itself.
    SAVED_JOB_PARTNERS_EVERY_MS: u64 = 3_600_000;
    /// How often an employer's running home asks hubs whether the profiles in its lists still stand.
    HELD_PROFILES_EVERY_MS: u64 = 60_000;
    /// Cards of one hub that a search lists.
    SEARCH_CARDS_PER_HUB_MAX: usize = 50;
    /// Hubs that one search asks for profiles at the same time.
    HUBS_ASKED_AT_ONCE: usize = 64;
    /// For how long after it has failed a hub is not waited for.
    HUB_SILENCE_MS: u64 = 60_000;
    /// The time that such a hub has to answer all the same.
    HUB_SILENT_WAIT_MS: u64 = 500;
    /// A saved job with the text of its advert, as JSON.
    SAVED_JOB_BYTES_MAX: usize = 262_144;
    /// A recruiter's note on one candidate.
    CANDIDATE_NOTE_BYTES_MAX: usize = 16_384;
    /// How long a mark or note on somebody who is no match any more is kept.
    CANDIDATE_MARK_TTL_MS: u64 = 15_552_000_000;
    /// The text of an applicant's CV that is shown beside the list: about 20 pages.
    CV_SHOWN_BYTES_MAX: usize = 65_536;
    /// How long one listing of candidates goes on reading CVs. The next listing reads the rest.
    CV_READING_MS: u64 = 3_000;
    /// Message templates of one home.
    TEMPLATES_MAX: usize = 100;
    /// Exports of the shortlist that are recorded and not reported as deleted.
    EXPORTS_MAX: usize = 1000;
    /// The characters of an introduction.
    INTRODUCTION_CHARS_MAX: usize = 280;
    /// The screening questions of a job.
    SCREENING_QUESTIONS_MAX: usize = 5;
    /// The characters of one.
    SCREENING_QUESTION_CHARS_MAX: usize = 160;
    /// The length of an interview, in minutes.
    INTERVIEW_MINUTES_MAX: u32 = 1440;
    /// The place of an interview, which may be the link of a video call.
    INTERVIEW_PLACE_BYTES_MAX: usize = 4096;
    /// The number of a proposal for an interview.
    INTERVIEW_ROUND_MAX: u32 = 9999;
    /// Conversations in one `watch` order.
    WATCHED_MAX: usize = 500;
    /// Conversations that a hub begins to watch for one employer in a day.
    WATCHES_PER_DAY: u32 = 5000;
    /// The least time between two e-mails about replies to one employer.
    EMPLOYER_MAIL_EVERY_MS: u64 = 900_000;
    /// How often a holder sends the letters of one conversation again for a restored employer.
    RESENDS_MAX: u8 = 4;
    /// For how long after a restore an employer asks for lost letters, and its workspace tells of the restore.
    RESTORE_NOTICE_MS: u64 = 604_800_000;
}
