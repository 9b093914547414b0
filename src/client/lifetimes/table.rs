//! The table of all that ends. `docs/reference/lifetimes.md` is generated from it.

use knackmesh_protocol::limits::{
    CHECK_LINK_WARNING_MS, CONFIRMATION_WARNING_MS, DATED_STATUS_WARNING_MS, DIRECTORY_TTL_MS,
    HOSTED_STATUS_LIST_VALID_MS, INVITATION_AGE_MAX_MS, LATE_REPLY_MS, LICENCE_CHECK_REMINDER_MS,
    LICENCE_CHECK_TTL_MS, LINKAGE_TTL_MS, LINKAGE_WARNING_MS, MAILBOX_ERASURE_TTL_MS, MAILBOX_IDLE_MS,
    MAILBOX_KEPT_MAX_MS, MAILBOX_MESSAGE_TTL_MS, MEMBER_INVITATION_TTL_MS, PICKUP_CODE_TTL_MAX_MS,
    PICKUP_CODE_TTL_MS, PORTFOLIO_TTL_MS, PORTFOLIO_WARNING_MS, POSTING_OPEN_MS, POSTING_WARNING_MS,
    RETENTION_DAYS_MAX, RETENTION_WARNING_MS, ROLL_WARNING_MS, SERIES_MAX_MS, SESSION_IDLE_MS,
    SESSION_TTL_MS, SHARE_TTL_MAX_MS, STAFF_CONSENT_MS, STAFF_CONSENT_WARNING_MS, STATUS_LIST_VALID_MS,
    TEAM_WARNING_MS, VAULT_IDLE_MS, WORKSPACE_INVITATION_TTL_MS, WORKSPACE_LEAVING_MS,
    WORKSPACE_LEAVING_WARNING_MS,
};

use self::Audience::{Issuers, Member, Owners, Recruiters};
use super::Kind;
use crate::{console::INVITATION_TIME, workspace::Roles};

/// The screen that lists what ends soon.
pub const PAGE: &str = "/ending";

const RETENTION_MAX_MS: u64 = RETENTION_DAYS_MAX as u64 * 86_400_000;
const HUB_INVITATION_MS: u64 = INVITATION_TIME.as_secs() * 1000;

/// One kind of thing that ends.
#[derive(Clone, Copy, Debug)]
pub struct Lifetime {
    pub what: &'static str,
    /// A text, and the milliseconds that its `{}` stand for.
    pub lasts: (&'static str, &'static [u64]),
    pub at_end: &'static str,
    pub renewal: &'static str,
    /// What the daily duty sends.
    pub warnings: &'static [Warning],
}

/// Who is warned when.
#[derive(Clone, Copy, Debug)]
pub struct Warning {
    pub kind: Kind,
    pub audience: Audience,
    pub before_ms: u64,
    /// The id of its sentence. Those of its e-mail add `-subject`, `-advice` and `-renew`.
    pub message: &'static str,
    /// The screen that renews.
    pub path: &'static str,
}

/// A hub's member, or roles in a workspace. Owners have every role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Audience {
    Member,
    Recruiters,
    Issuers,
    Owners,
}

impl Audience {
    pub fn includes(self, roles: &Roles) -> bool {
        match self {
            Member => false,
            Recruiters => roles.recruits(),
            Issuers => roles.issues(),
            Owners => roles.owner,
        }
    }
}

impl Warning {
    pub fn of(kind: Kind) -> &'static Warning {
        let found = LIFETIMES.iter().flat_map(|row| row.warnings).find(|one| one.kind == kind);
        found.unwrap_or_else(|| unreachable!("the table lacks {kind:?}"))
    }
}

const fn warn(
    kind: Kind,
    audience: Audience,
    before_ms: u64,
    message: &'static str,
    path: &'static str,
) -> Warning {
    Warning { kind, audience, before_ms, message, path }
}

pub const LIFETIMES: &[Lifetime] = &[
    Lifetime {
        what: "Published profile",
        lasts: ("{}", &[SERIES_MAX_MS]),
        at_end: "Nobody finds her.",
        renewal: "The hub e-mails her before, at and after the end. **Stay findable** renews it.",
        warnings: &[],
    },
    Lifetime {
        what: "Mailbox and e-mail address",
        lasts: (
            "{} without a visit; {} if she never published or applied",
            &[MAILBOX_KEPT_MAX_MS, MAILBOX_IDLE_MS],
        ),
        at_end: "They are deleted.",
        renewal: "Each visit renews them. The hub e-mails her first.",
        warnings: &[],
    },
    Lifetime {
        what: "Vault of the phone app",
        lasts: ("{} without a visit", &[VAULT_IDLE_MS]),
        at_end: "It is deleted.",
        renewal: "Each visit renews it. The hub e-mails her first.",
        warnings: &[],
    },
    Lifetime {
        what: "Waiting message",
        lasts: (
            "as long as its conversation: at most {} to a member, and {} from her",
            &[MAILBOX_KEPT_MAX_MS, MAILBOX_ERASURE_TTL_MS],
        ),
        at_end: "It is deleted.",
        renewal: "Its sender reads **Not delivered**, or that no receipt came, and can write again.",
        warnings: &[],
    },
    Lifetime {
        what: "Request to a candidate",
        lasts: ("at most {}, and {} for a late reply", &[INVITATION_AGE_MAX_MS, LATE_REPLY_MS]),
        at_end: "Nobody can accept it.",
        renewal: "The employer sends another.",
        warnings: &[],
    },
    Lifetime {
        what: "Application and its conversation",
        lasts: ("[as the posting says](retention.md), at most {}", &[RETENTION_MAX_MS]),
        at_end: "Both are erased.",
        renewal: "The applicant can agree to a later date.",
        warnings: &[warn(Kind::Retention, Recruiters, RETENTION_WARNING_MS, "ending-retention", "/inbox")],
    },
    Lifetime {
        what: "Employer's address at a hub",
        lasts: ("{} without a visit", &[MAILBOX_IDLE_MS]),
        at_end: "E-mails stop.",
        renewal: "Its running node renews it.",
        warnings: &[],
    },
    Lifetime {
        what: "Watched conversation",
        lasts: ("{} after the employer's last message", &[MAILBOX_KEPT_MAX_MS]),
        at_end: "Replies cause no e-mail.",
        renewal: "Each message renews it.",
        warnings: &[],
    },
    Lifetime {
        what: "Job or course",
        lasts: ("{}, or until its closing date", &[POSTING_OPEN_MS]),
        at_end: "It closes.",
        renewal: "**Keep it open** moves the closing date.",
        warnings: &[
            warn(Kind::Job, Recruiters, POSTING_WARNING_MS, "ending-job", PAGE),
            warn(Kind::Course, Issuers, POSTING_WARNING_MS, "ending-course", PAGE),
        ],
    },
    Lifetime {
        what: "Project",
        lasts: ("until its end date", &[]),
        at_end: "Unless it is completed, nothing is awarded.",
        renewal: "The sponsor completes it in time, or creates another.",
        warnings: &[warn(Kind::Project, Recruiters, TEAM_WARNING_MS, "ending-project", "/projects")],
    },
    Lifetime {
        what: "Job that the operator posts",
        lasts: ("{}, or until its closing date", &[POSTING_OPEN_MS]),
        at_end: "It closes.",
        renewal: "The same. A job of a feed lasts while the feed lists it.",
        warnings: &[warn(Kind::OperatorJob, Owners, POSTING_WARNING_MS, "ending-job", PAGE)],
    },
    Lifetime {
        what: "Confirmation on request",
        lasts: ("as the operator chooses", &[]),
        at_end: "She is not verified.",
        renewal: "She asks again, or a member list continues it.",
        warnings: &[
            warn(Kind::Confirmation, Member, CONFIRMATION_WARNING_MS, "ending-confirmation", PAGE),
            warn(
                Kind::IssuedConfirmation,
                Owners,
                CONFIRMATION_WARNING_MS,
                "ending-issued",
                "/console/members",
            ),
        ],
    },
    Lifetime {
        what: "Confirmation by the member roll",
        lasts: ("as the list says, or a year, and a grace period", &[]),
        at_end: "It is suspended.",
        renewal: "The next [member list](../member-list.md) renews it.",
        warnings: &[warn(Kind::Roll, Owners, ROLL_WARNING_MS, "ending-roll", "/console/members")],
    },
    Lifetime {
        what: "Certificate with an expiry",
        lasts: ("as its issuer chooses", &[]),
        at_end: "It leaves her profile.",
        renewal: "Its issuer renews it. If Knack e-mailed it and she collected it, she is e-mailed before the end.",
        warnings: &[],
    },
    Lifetime {
        what: "Status list at a hub",
        lasts: ("{}; {} with a member roll", &[HOSTED_STATUS_LIST_VALID_MS, STATUS_LIST_VALID_MS]),
        at_end: "Its certificates do not verify.",
        renewal: "The issuer's node uploads it daily.",
        // Only lists whose uploads fail are listed, so the warning comes at once.
        warnings: &[warn(
            Kind::StatusList,
            Issuers,
            HOSTED_STATUS_LIST_VALID_MS,
            "ending-status",
            "/recipients",
        )],
    },
    Lifetime {
        what: "Certificate from a hub that has ended",
        lasts: ("until its last status list expires", &[]),
        at_end: "It does not verify.",
        renewal: "Its issuer [moves to another hub](../verify.md#when-a-hub-has-ended).",
        warnings: &[warn(Kind::DatedStatus, Member, DATED_STATUS_WARNING_MS, "ending-dated", "/profile")],
    },
    Lifetime {
        what: "Hub's directory",
        lasts: ("{}", &[DIRECTORY_TTL_MS]),
        at_end: "Its organisations are not recognised.",
        renewal: "The hub signs it weekly.",
        warnings: &[],
    },
    Lifetime {
        what: "Licence request",
        lasts: ("{}", &[LICENCE_CHECK_TTL_MS]),
        at_end: "It is deleted.",
        renewal: "The operator decides, or she asks again.",
        warnings: &[warn(
            Kind::LicenceRequest,
            Issuers,
            LICENCE_CHECK_REMINDER_MS,
            "ending-request",
            "/console/licences",
        )],
    },
    Lifetime {
        what: "Collection code",
        lasts: ("{}, at most {}", &[PICKUP_CODE_TTL_MS, PICKUP_CODE_TTL_MAX_MS]),
        at_end: "It is refused.",
        renewal: "If Knack e-mailed it, using it sends a new one to the same address.",
        warnings: &[],
    },
    Lifetime {
        what: "Portfolio link",
        lasts: ("{}, or as she chooses", &[PORTFOLIO_TTL_MS]),
        at_end: "It answers 404.",
        renewal: "**Keep the link** extends the same link.",
        warnings: &[warn(Kind::Portfolio, Member, PORTFOLIO_WARNING_MS, "ending-portfolio", PAGE)],
    },
    Lifetime {
        what: "Consent to a staff map",
        lasts: ("{}", &[STAFF_CONSENT_MS]),
        at_end: "The employer's copy is deleted.",
        renewal: "**Stay counted** renews it.",
        warnings: &[warn(Kind::StaffConsent, Member, STAFF_CONSENT_WARNING_MS, "ending-staff", PAGE)],
    },
    Lifetime {
        what: "Check link",
        lasts: ("{}", &[SHARE_TTL_MAX_MS]),
        at_end: "It answers 404.",
        renewal: "**Keep the links** extends all that end within a year.",
        warnings: &[warn(Kind::CheckLink, Issuers, CHECK_LINK_WARNING_MS, "ending-links", PAGE)],
    },
    Lifetime {
        what: "Website's verification file",
        lasts: ("{}", &[LINKAGE_TTL_MS]),
        at_end: "The domain is unproven.",
        renewal: "An owner downloads and publishes a new file.",
        warnings: &[warn(Kind::Linkage, Owners, LINKAGE_WARNING_MS, "ending-linkage", "/our-organisation")],
    },
    Lifetime {
        what: "Invitation",
        lasts: (
            "{} to a hub; {} to a team; {} from a member",
            &[HUB_INVITATION_MS, WORKSPACE_INVITATION_TTL_MS, MEMBER_INVITATION_TTL_MS],
        ),
        at_end: "It is refused.",
        renewal: "Its page says whom to ask.",
        warnings: &[],
    },
    Lifetime {
        what: "Employer's admission to a hub",
        lasts: ("unlimited; {} as a guest", &[MAILBOX_MESSAGE_TTL_MS]),
        at_end: "A guest is refused.",
        renewal: "Its running node renews it daily.",
        warnings: &[],
    },
    Lifetime {
        what: "Workspace session",
        lasts: ("{} without a request, {} in all", &[SESSION_IDLE_MS, SESSION_TTL_MS]),
        at_end: "The colleague is signed out.",
        renewal: "She signs in.",
        warnings: &[],
    },
    Lifetime {
        what: "API token",
        lasts: ("unlimited", &[]),
        at_end: "It ends with its maker's account.",
        renewal: "The list of tokens shows each one's last use.",
        warnings: &[],
    },
    Lifetime {
        what: "Workspace that has moved out",
        lasts: ("{}", &[WORKSPACE_LEAVING_MS]),
        at_end: "The hub deletes it.",
        renewal: "An owner resumes it. An unfinished move has no end.",
        warnings: &[warn(Kind::Move, Owners, WORKSPACE_LEAVING_WARNING_MS, "ending-move", "/workspace")],
    },
];
