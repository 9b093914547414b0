//! Portfolios: chosen certificates and the holder's own words, as a link, a file and a page to print.

use maud::{Markup, html};

use super::{
    super::{
        dates,
        form::Form,
        labels::Labels,
        parts::{self, Names},
        sent::Sent,
        site::{Answer, Outcome, Screen, Site},
        words::{Language, Translate},
    },
    overview,
};
use crate::{
    api::{
        Label, ProfileOrder, inquiry::GetKeptReply, publication::GetOwnWords, share::GetPortfolio,
        wallet::DeclarePapers,
    },
    check,
    client::share::{LinkState, Portfolio, PortfolioDraft},
};

const HERE: &str = "/portfolio";
const DAY_MS: u64 = 24 * 3600 * 1000;

pub(super) async fn begin(site: &Site, language: Language) -> Outcome {
    let mut form = Form::new(language);
    form.sent.set("days", "90");
    let client = site.client();
    // A discreet profile starts with nothing that could give its owner away.
    if !client.privacy().is_discreet().await? {
        let claims = client.wallet().profile(ProfileOrder::default()).await?.claims;
        let main = claims
            .iter()
            .rev()
            .filter(|row| row.skill.is_occupation())
            .max_by_key(|row| row.rating().counted());
        let title = client.call(GetOwnWords {}).await?.titles().first().cloned();
        let job = title.or_else(|| main.map(|row| Labels::new(site, language).everyday(&row.skill)));
        if let Some(job) = job {
            form.sent.set("narrative", language.with("portfolio-job", [("job", job.into())]));
        }
        form.sent.set("name", client.call(GetKeptReply { only_names: Some(true) }).await?.name);
        for row in client.wallet().credentials().await? {
            form.sent.push("credential", row.checks.id.as_str());
        }
    }
    draw(site, &form).await
}

async fn draw(site: &Site, form: &Form) -> Outcome {
    let (language, client) = (form.language, site.client());
    let (portfolios, names) = (client.shares().portfolios().await?, Names::read(site).await?);
    let mut rows = client.wallet().credentials().await?;
    rows.retain(|row| {
        row.copy.is_none() && !row.checks.labels.contains(&Label::HolderNotProven) && !row.checks.has_failed()
    });
    let (papers, origin) = (
        client.call(DeclarePapers { certificates: Vec::new() }).await?,
        client.shares().site().await?.map(|site| site.origin),
    );
    let is_published = site.status().await?.published_until.is_some();
    let is_ticked = |field: &str, value: &str| form.sent.all(field).any(|one| one == value);
    let days = [30_u32, 90, 365]
        .map(|days| (days.to_string(), language.with("portfolio-days", [("n", days.into())])));
    let title = language.say("portfolio-title");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("portfolio-what")) } }
        (form.summary())
        @if !portfolios.is_empty() {
            section aria-labelledby="shared" {
                h2 #shared { (language.say("portfolio-yours")) }
                ul.list { @for one in portfolios.iter().rev() { (shared(language, one)) } }
            }
        }
        form.flow.narrow method="post" action=(HERE) {
            h2 { (language.say("portfolio-new")) }
            fieldset {
                legend { (language.say("portfolio-certificates")) }
                @if rows.is_empty() && papers.is_empty() { p { (language.say("portfolio-no-certificates")) } }
                @for row in &rows {
                    label.pick {
                        input type="checkbox" name="credential" value=(row.checks.id) checked[is_ticked("credential", &row.checks.id)];
                        span { (row.checks.credential) br; small { (overview::issued_by(language, row, &names)) } }
                    }
                }
                @for paper in papers.iter().filter(|paper| !paper.expired).map(|paper| &paper.certificate) {
                    @let paper = &paper.issuer.as_ref().map_or(paper.title.clone(), |issuer| format!("{} ({issuer})", paper.title));
                    label.pick {
                        input type="checkbox" name="claim" value=(paper) checked[is_ticked("claim", paper)];
                        span { (paper) br; small { (language.say("portfolio-paper")) } }
                    }
                }
            }
            (form.field("name", "portfolio-name").required())
            (form.field("narrative", "portfolio-narrative").lines(6).hint("portfolio-narrative-hint"))
            @match &origin {
                Some(origin) => {
                    (form.field("days", "portfolio-until").options(days))
                    p.hint { (language.with("portfolio-hub", [("site", origin.as_str().into())])) }
                }
                None => { p.note { (language.say("portfolio-no-hub")) } }
            }
            @if is_published { p.note.care { (language.say("portfolio-matches")) } }
            button.main-action { (language.say("portfolio-create")) }
        }
    };
    Screen::with_form(title, "/profile", form, body)
}

fn shared(language: Language, one: &Portfolio) -> Markup {
    let (here, state) = (format!("{HERE}/{}", one.id), one.link.as_ref().map(|link| link.state));
    html! {
        li.panel {
            h3 { (language.with("portfolio-of", [("day", dates::moment(language, one.created).into())])) }
            @if !one.credentials.is_empty() { p { (one.credentials.join(" · ")) } }
            @if state == Some(LinkState::Ending) { p.note.care { (language.say("portfolio-ending")) } } @else {
                @if let Some(link) = &one.link {
                    (crate::qr::svg(&link.url).unwrap_or_default())
                    (parts::copyable(language, &format!("link-{}", one.id), &link.url, "check-link-copy"))
                    p.hint { (language.with("portfolio-ends", [("day", dates::day(language, one.until).into())])) }
                    @if link.state == LinkState::Pending { p.note.care { (language.say("check-link-pending")) } }
                }
                form.actions method="post" action={ (here) "/end" } {
                    a href={ (here) "/page.html" } download { (language.say("portfolio-page")) }
                    a href={ (here) "/signed.json" } download { (language.say("portfolio-file")) }
                    button.slim.grave { (language.say(if state.is_some() { "portfolio-end" } else { "portfolio-delete" })) }
                }
            }
        }
    }
}

pub(super) async fn create(site: &Site, language: Language, sent: Sent) -> Outcome {
    let mut form = Form::of(language, sent);
    let draft = PortfolioDraft {
        name: form.required("name"),
        narrative: form.sent.get("narrative").to_owned(),
        credentials: form.sent.all("credential").map(str::to_owned).collect(),
        claims: form.sent.all("claim").map(str::to_owned).collect(),
        valid_for_ms: form.sent.parsed::<u64>("days")?.map(|days| days.saturating_mul(DAY_MS)),
        ..PortfolioDraft::default()
    };
    if !form.has_faults() {
        match site.client().shares().create_portfolio(draft).await {
            Ok(_) => return Ok(Answer::Go(HERE.to_owned())),
            Err(error) => form.error("", &error),
        }
    }
    draw(site, &form).await
}

pub(super) async fn end(site: &Site, language: Language, id: &str, sent: &Sent) -> Outcome {
    let [title, result, button] =
        ["portfolio-end-title", "portfolio-end-result", "portfolio-end-now"].map(|name| language.say(name));
    if let Some(asked) =
        crate::page::question::Question::new(title, result, button).back(HERE).ask(language, sent, "/profile")
    {
        return asked;
    }
    site.client().shares().end_portfolio(id).await?;
    Ok(Answer::Go(HERE.to_owned()))
}

pub(super) async fn file(site: &Site, id: &str) -> Outcome {
    let text = site.client().call(GetPortfolio { id: id.to_owned() }).await?;
    Ok(Answer::File("application/ld+json", "portfolio.json".to_owned(), text.into_bytes()))
}

pub(super) async fn page(site: &Site, language: Language, id: &str) -> Outcome {
    let text = check::portfolio_page(site.client(), id, language).await?;
    Ok(Answer::File("text/html; charset=utf-8", "portfolio.html".to_owned(), text.into_bytes()))
}
