//! Bounds of a home's profiles.

limits! {
    /// Profiles of one home that may publish, the main one included.
    PROFILES_ACTIVE_MAX: usize = 4;
    /// Profiles of one home, with those that a fresh pseudonym has replaced.
    PROFILES_MAX: usize = 12;
    /// Profiles made since a backup that a restored home finds.
    PROFILES_LOST_MAX: u32 = 16;
    /// Characters in the name of a profile.
    PROFILE_NAME_CHARACTERS_MAX: usize = 32;
    /// Answers to the skills checklist that a profile remembers. The oldest are forgotten first.
    CHECKLIST_ANSWERS_MAX: usize = 200;
    /// Characters of an advert's wording that are kept with such an answer.
    CHECKLIST_WORDING_CHARACTERS_MAX: usize = 120;
    /// The time between two invitations that a hub gives to one member: 30 days.
    MEMBER_INVITATION_EVERY_MS: u64 = 2_592_000_000;
    /// How long such an invitation is valid, from the start of its day.
    MEMBER_INVITATION_TTL_MS: u64 = 172_800_000;
}
