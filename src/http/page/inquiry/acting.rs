//! What both sides can do in a conversation. Each action compares with what its form showed, and a final one asks first.

use knackmesh_protocol::{decision::Decision, interview::Step, limits::LETTER_TEXT_BYTES_MAX};

use super::{
    super::{question::Question, shown::Shown, tools::projects::invitations},
    answering,
    conversation::{self, Conversation, Records, limit},
    form::Form,
    interview, retention,
    site::{Answer, Outcome, Site},
    templates,
    words::Translate,
};
use crate::{
    api::{
        Error, Exit, InquiryState, MatterRow,
        inquiry::{BlockSearcher, EndInquiry},
    },
    clock::now,
};

/// The button that was pressed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Action {
    Accept,
    Decline,
    Block,
    Write,
    WriteLast,
    Propose,
    AcceptTime,
    CancelTime,
    Extend,
    Agree,
    End,
}

impl Action {
    pub(super) fn of(form: &Form) -> Option<Action> {
        Some(match form.sent.get("do") {
            "accept" => Action::Accept,
            "decline" => Action::Decline,
            "block" => Action::Block,
            "write" => Action::Write,
            "write-last" => Action::WriteLast,
            "propose" => Action::Propose,
            "accept-time" => Action::AcceptTime,
            "cancel-time" => Action::CancelTime,
            "extend" => Action::Extend,
            "agree" => Action::Agree,
            "end" => Action::End,
            _ => return None,
        })
    }

    fn ends(self) -> bool {
        matches!(self, Action::WriteLast | Action::End)
    }
}

/// Answers a request, or goes on with a conversation.
pub(super) async fn act(site: &Site, mut form: Form) -> Outcome {
    let incomplete = || Error::new(Exit::Usage, "the form is incomplete", "go back, and choose what to do");
    let number: u64 = form.sent.get("number").parse().map_err(|_| incomplete())?;
    let mut action = Action::of(&form).ok_or_else(incomplete)?;
    let Some(records) = Records::read(site, number, true).await? else { return Ok(Answer::Nothing) };
    let conversation = records.conversation(site, &form);
    let (row, name) = (&conversation.report.row, conversation.tracking.details.name.as_deref());
    if action == Action::Write && row.sent && templates::has_rejection(site, &form, name, &row.role).await? {
        action = Action::WriteLast;
    }
    let (shown, question) = (conversation.shown(action).part(), conversation.question(action));
    form.check(&shown);
    match action {
        Action::Accept => return answering::send_reply(site, number, form).await,
        Action::Write | Action::WriteLast => {
            form.required("text");
            limit(&mut form, "text", LETTER_TEXT_BYTES_MAX);
        }
        Action::Propose => interview::check(&mut form),
        _ => {}
    }
    if form.has_faults() {
        return conversation::show(site, number, &form).await;
    }
    let here = format!("/inbox/{number}");
    if let Some(asked) = question.and_then(|one| one.back(&here).ask(form.language, &form.sent, "/inbox")) {
        return asked;
    }
    let (field, to) = match action {
        Action::Block => ("", "/inbox".to_owned()),
        Action::Decline if !form.sent.get("reason").is_empty() => ("reason", here),
        Action::Write | Action::WriteLast => ("text", here + "#letters"),
        Action::Propose => ("day", here + "#interview"),
        Action::AcceptTime | Action::CancelTime => ("", here + "#interview"),
        Action::Extend => ("until", here + "#retention"),
        Action::Agree => ("", here + "#retention"),
        Action::Accept | Action::Decline | Action::End => ("", here),
    };
    let Err(error) = carry_out(site, number, action, &form).await else { return Ok(Answer::Go(to)) };
    form.error(field, &error);
    conversation::show(site, number, &form).await
}

async fn carry_out(site: &Site, number: u64, action: Action, form: &Form) -> Result<(), Error> {
    let (client, project) = (site.client(), invitations::chosen(form));
    let given = |field| Some(form.sent.get(field)).filter(|text| !text.is_empty());
    match action {
        Action::Decline => client.inquiry().decline(number, given("reason")).await.map(drop),
        Action::Block => {
            client.call(BlockSearcher { who: number.to_string(), blocked: true }).await.map(drop)
        }
        Action::Write => {
            client.inquiry().write_inviting(number, form.sent.get("text"), project).await.map(drop)
        }
        Action::WriteLast | Action::End => {
            let (message, project) = (given("text").map(str::to_owned), project.map(str::to_owned));
            client.call(EndInquiry { number, message, project }).await.map(drop)
        }
        Action::Propose | Action::AcceptTime | Action::CancelTime => {
            interview::act(site, number, action, form).await
        }
        Action::Extend | Action::Agree => retention::act(site, number, action == Action::Agree, form).await,
        // A reply has a screen of its own.
        Action::Accept => Ok(()),
    }
}

impl Conversation<'_> {
    /// What an action relies on. A form with several buttons carries that of the one which relies on the most.
    pub(super) fn shown(&self, action: Action) -> Shown {
        let (language, letters, details) = (self.form.language, &self.report.letters, &self.tracking.details);
        let state = match self.report.row.state {
            InquiryState::Underway | InquiryState::Waiting => "conversation-now-waiting",
            _ if self.takes_messages() => "conversation-now-open",
            _ => "conversation-now-closed",
        };
        let mut shown = Shown::new().fact("state", state, language.say(state));
        for is_own in [true, false] {
            if action.ends() || (is_own && action == Action::Write) {
                let last = letters.iter().rposition(|letter| letter.own == is_own);
                let now = last.and_then(|at| self.news(at)).unwrap_or_else(|| language.say(state));
                shown = shown.fact(format!("letters {is_own}"), &last, now);
            }
        }
        // A message may have followed the decision.
        if action.ends()
            && let Some(decision) = self.decision()
        {
            let now = self.decided(decision);
            shown = shown.fact("decision", &(decision == Decision::Hired), now);
        }
        if action.ends() || matches!(action, Action::Propose | Action::AcceptTime | Action::CancelTime) {
            let one = details.interview.as_ref();
            let now =
                one.map_or_else(|| language.say("interview-none"), |one| interview::line(language, one));
            shown = shown.fact("interview", &one.map(|one| (one.round, one.state.as_str(), one.start)), now);
        }
        match (action, details.retention) {
            (Action::Accept, _) => shown.fact("deletion", &self.deletion_day(), self.promise()),
            (Action::Extend | Action::Agree, Some(one)) => {
                shown.fact("deletion", &(one.day(), one.requested), retention::line(language, &one))
            }
            _ => shown,
        }
    }

    /// What a letter has changed. `None` if that is the state of the conversation.
    fn news(&self, at: usize) -> Option<String> {
        let (language, letter, details) =
            (self.form.language, &self.report.letters[at], &self.tracking.details);
        match letter.matter {
            _ if letter.kind != "wrote" => None,
            Some(MatterRow::Decision { decision }) => Some(self.decided(decision)),
            Some(MatterRow::Interview { .. }) => {
                details.interview.as_ref().map(|one| interview::line(language, one))
            }
            Some(MatterRow::ExtensionRequested { .. } | MatterRow::ExtensionAgreed { .. }) => {
                details.retention.as_ref().map(|one| retention::line(language, one))
            }
            Some(MatterRow::Project { .. }) | None => {
                let who = if letter.own { self.authors[at].as_ref() } else { Some(&self.other) };
                Some(match who {
                    Some(who) => language.with("conversation-wrote", [("who", who.as_str().into())]),
                    None => language.say("conversation-sent"),
                })
            }
        }
    }

    /// The employer's last decision.
    fn decision(&self) -> Option<Decision> {
        self.report.letters.iter().rev().find_map(|letter| match letter.matter {
            Some(MatterRow::Decision { decision }) => Some(decision),
            _ => None,
        })
    }

    /// "Ada Sample: Hired". The candidate reads the job in place of her name.
    fn decided(&self, decision: Decision) -> String {
        let row = &self.report.row;
        let said = retention::sentence(self.form.language, &MatterRow::Decision { decision });
        format!("{}: {}", if row.sent { &self.other } else { &row.role }, said.unwrap_or_default())
    }

    /// What ending the conversation does to the candidate.
    pub(super) fn consequence(&self) -> String {
        let row = &self.report.row;
        let message = match (row.sent, self.decision() == Some(Decision::Hired)) {
            (true, _) if row.state != InquiryState::Accepted => "end-request",
            (true, true) => "end-hired",
            (true, false) => "end-turns-down",
            (false, true) => "end-own-hire",
            (false, false) => "end-withdraws",
        };
        self.form
            .language
            .with(message, [("who", self.other.as_str().into()), ("job", row.role.as_str().into())])
    }

    fn question(&self, action: Action) -> Option<Question> {
        let (language, one) = (self.form.language, self.tracking.details.interview.as_ref());
        let with_other = |message| language.with(message, [("who", self.other.as_str().into())]);
        let called_off = one.and_then(|one| interview::called_off(language, one));
        let (title, result, button) = match action {
            Action::End | Action::WriteLast => {
                let lines = [Some(self.consequence()), called_off, Some(language.say("end-final"))];
                let button = if action == Action::End { "letter-end" } else { "letter-send-last" };
                ("end-title", Vec::from_iter(lines.into_iter().flatten()), button)
            }
            Action::CancelTime => {
                let button = if one?.can_be_accepted { "interview-decline" } else { "interview-cancel" };
                ("interview-cancel-title", vec![called_off?, with_other("conversation-told")], button)
            }
            Action::Propose if one.is_some_and(|one| one.state == Step::Accepted && now() < one.start) => (
                "interview-replace-title",
                vec![called_off?, with_other("interview-replace-result")],
                "interview-send",
            ),
            Action::Block => {
                ("request-block-title", vec![with_other("request-block-result")], "request-block")
            }
            _ => return None,
        };
        Some(Question::new(language.say(title), result.join("\n"), language.say(button)))
    }
}
