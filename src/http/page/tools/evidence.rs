//! What recorded work in a folder shows, and badges for what the owner ticks of it as its attestor.
//!
//! No count and no level is taken from a form: signing counts again.

use std::path::Path;

use knackmesh_protocol::{did, evidence::Policy, key::Did};
use maud::{Markup, html};

use super::{
    frame, parts,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::Language,
};
use crate::{
    api::{Code, Error, Exit},
    client::issuer::{
        evidence::{EvidenceRow, NAMED_IN, Scan, policy_in},
        minting::Minting,
    },
    files::pack,
};

const PLACE: &str = "/evidence";

/// What a form asked for, and what was found.
struct Counted {
    sent: Sent,
    policy: Policy,
    scan: Scan,
}

pub(crate) fn show(language: Language, sent: &Sent, found: &Markup) -> Outcome {
    let title = language.say("evidence");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("evidence-how")) } }
        form.panel method="post" action={ (PLACE) "#found" } {
            div.field {
                label for="folder" { (language.say("evidence-folder")) }
                input #folder name="folder" value=(sent.get("folder")) required aria-describedby="folder-hint";
                span.hint #folder-hint { (language.say("evidence-folder-hint")) }
            }
            div.field {
                label for="author" { (language.say("evidence-author")) }
                input #author name="author" value=(sent.get("author")) aria-describedby="author-hint";
                span.hint #author-hint { (language.say("evidence-author-hint")) }
            }
            details open[!sent.get("policy").is_empty()] {
                summary { (language.say("evidence-policy")) }
                div.field {
                    label for="policy" { (language.say("evidence-policy-text")) }
                    textarea #policy name="policy" rows="8" { (sent.get("policy")) }
                }
            }
            button { (language.say("evidence-count")) }
        }
        div.flow #found { (found) }
    };
    Screen::of(title, PLACE, body)
}

pub(crate) async fn count(site: &Site, language: Language, sent: Sent) -> Outcome {
    site.work(move |site| match read(site, &sent) {
        Ok((policy, scan)) => Counted { sent, policy, scan }.show(language, None),
        Err(refusal) => show(language, &sent, &frame::fault(language, &refusal)),
    })
    .await?
}

/// The badges in one file.
pub(crate) async fn sign(site: &Site, language: Language, sent: Sent) -> Outcome {
    let own = site.status().await?.did;
    let work = site.work(move |site| {
        let (policy, scan) = read(site, &sent)?;
        let counted = Counted { sent, policy, scan };
        Ok::<_, Error>((counted.minting(&own), counted))
    });
    let minted = match work.await?? {
        (Ok(minting), _) => site.client().issuer().mint(&minting).await?,
        (Err(refusal), counted) => return counted.show(language, Some(&refusal)),
    };
    let files: Vec<_> = minted.into_iter().map(|one| (one.file, one.text)).collect();
    let packed = pack(&files).map_err(|e| Error::new(Exit::Failed, e.to_string(), "sign again"))?;
    Ok(Answer::File("application/zip", "evidence.zip".to_owned(), packed))
}

fn read(site: &Site, sent: &Sent) -> Result<(Policy, Scan), Error> {
    let folder = Path::new(sent.get("folder"));
    // Where the node was started means nothing to whoever is at the browser.
    if !folder.is_absolute() {
        return Err(Error::new(Exit::Usage, "this is not the whole path of a folder", "begin it with /"));
    }
    let policy = match sent.get("policy") {
        "" => Policy::default(),
        text => policy_in(text, "the policy").map_err(|e| Error::from(e).with_code(Code::EVIDENCE_POLICY))?,
    };
    let scan = Scan::of(folder, Some(sent.get("author")), &policy, site.vocabulary())?;
    Ok((policy, scan))
}

impl Counted {
    fn minting(&self, own: &str) -> Result<Minting, Error> {
        let refuse = |message, hint| Err(Error::new(Exit::Usage, message, hint));
        let sent = &self.sent;
        let skills: Vec<String> = sent.all("skill").map(str::to_owned).collect();
        let Some(to) = sent.get("to").parse::<Did>().ok().filter(|to| did::check(to).is_ok()) else {
            return refuse("this is no badge address", "ask the person for it: it begins with did:");
        };
        if to.as_str() == own {
            return refuse("what you sign of yourself counts as your own word", "ask somebody who knows you");
        }
        if skills.is_empty() {
            return refuse("no skill is ticked", "tick what you want to sign");
        }
        if sent.get("seen") != self.digest() {
            return refuse("the folder changed since you looked", "read the counts once more");
        }
        Minting::select(self.scan.report.clone(), Path::new(sent.get("folder")), to, &skills)
    }

    fn digest(&self) -> String {
        blake3::hash(&serde_json::to_vec(&self.scan.report).unwrap_or_default()).to_string()
    }

    fn show(&self, language: Language, fault: Option<&Error>) -> Outcome {
        let rows = &self.scan.report.rows;
        let found = html! {
            @if let Some(refusal) = fault { (frame::fault(language, refusal)) }
            (parts::notes(&language.say("evidence-notes"), &self.scan.notes))
            @if rows.is_empty() { div.empty { h2 { (language.say("evidence-none")) } } } @else {
                form.panel method="post" action="/evidence/sign" {
                    h2 { (language.say("evidence-found")) }
                    @for name in ["folder", "author", "policy"] { input type="hidden" name=(name) value=(self.sent.get(name)); }
                    input type="hidden" name="seen" value=(self.digest());
                    div.choices { @for row in rows { (self.row(language, row)) } }
                    ul.hint {
                        @for least in &self.policy.levels {
                            @let level = parts::level(language, least.level);
                            li { (language.with("evidence-threshold", [("level", level.into()), ("days", least.days.into()), ("span", least.span_days.into())])) }
                        }
                    }
                    p.note { (language.say("evidence-tier")) }
                    @if rows.iter().any(|row| row.level.is_some()) { (self.signing(language)) }
                }
            }
        };
        show(language, &self.sent, &found)
    }

    fn row(&self, language: Language, row: &EvidenceRow) -> Markup {
        let is_ticked = self.sent.all("skill").any(|skill| skill == row.skill.as_str());
        let counts = if self.scan.report.commit.is_some() { "evidence-commits" } else { "evidence-records" };
        html! {
            label.choice {
                input type="checkbox" name="skill" value=(row.skill) checked[is_ticked] disabled[row.level.is_none()];
                span {
                    b {
                        (row.label) ", "
                        @match row.level {
                            Some(level) => { (parts::level(language, level)) " " small.soft { "(" (language.say("by-work")) ")" } }
                            None => { (language.say("evidence-not-yet")) }
                        }
                    }
                    span.hint { (language.with(counts, [("records", row.records.into()), ("days", row.days.into()), ("span", row.span_days.into())])) }
                }
            }
        }
    }

    fn signing(&self, language: Language) -> Markup {
        html! {
            div.field {
                label for="to" { (language.say("evidence-to")) }
                input #to name="to" value=(self.sent.get("to")) required autocomplete="off" aria-describedby="to-hint";
                span.hint #to-hint {
                    @if self.scan.report.commit.is_some() { (language.with("evidence-named", [("file", NAMED_IN.into())])) " " }
                    (language.say("evidence-to-hint"))
                }
            }
            button.main-action { (language.say("evidence-sign")) }
            p.hint { (language.say("evidence-holds")) }
        }
    }
}
