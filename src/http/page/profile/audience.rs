//! The preview's choices of who reads what: the audience, the public card, withheld certificates, and what everybody may read.
//!
//! A tick counts only if the form showed it: `asks-card`, and `withheld` and `stated` for each line.

use knackmesh_protocol::{
    consent::Readers,
    summary::{Content, Particulars},
};
use maud::{Markup, html};

use super::{
    form::Form,
    labels::Labels,
    places, review,
    sent::Sent,
    site::Site,
    words::{Language, Translate},
};
use crate::{
    api::{
        Error, PreviewReport,
        hub::membership::Membership,
        publication::{Field, Outlook, Visibility},
    },
    page::{jobs::facts::pay_text, shown::Shown},
};

const READERS: [(Readers, &str); 3] =
    [(Readers::Employers, "employers"), (Readers::OwnEmployers, "own"), (Readers::Everybody, "everybody")];

pub(super) struct Audience {
    held: Visibility,
    /// With what the form says.
    wanted: Visibility,
    hubs: Vec<Membership>,
    outlook: Option<Outlook>,
}

impl Audience {
    pub async fn read(site: &Site, sent: &Sent) -> Result<Audience, Error> {
        let publication = site.client().publication();
        let (held, hubs) = (publication.visibility().await?, publication.hubs().await?);
        let mut wanted = held.clone();
        if let Some((readers, _)) = READERS.into_iter().find(|(_, name)| *name == sent.get("readers")) {
            wanted.readers = readers;
        }
        if !sent.get("asks-card").is_empty() {
            wanted.card = !sent.get("card").is_empty();
        }
        wanted.shown_anyway.retain(|id| sent.all("withheld").all(|listed| listed != id.to_string()));
        wanted
            .shown_anyway
            .extend(sent.all("reveal").filter_map(|id| id.parse::<knackmesh_protocol::id::Id>().ok()));
        wanted.public_fields = Vec::from_iter(Field::ALL.into_iter().filter(|field| {
            let has = |name: &str| sent.all(name).any(|one| one == field.name());
            if has("stated") { has("public") } else { held.public_fields.contains(field) }
        }));
        Ok(Audience { outlook: publication.outlook(None).await?, held, wanted, hubs })
    }

    pub fn into_visibility(self) -> Visibility {
        self.wanted
    }

    pub fn is_public(&self) -> bool {
        self.wanted.readers == Readers::Everybody
    }

    /// What another device may have changed meanwhile. The profile itself is compared when it is approved.
    pub fn shown(&self, language: Language) -> Shown {
        let facts = (self.held.readers, &self.held.hidden, self.hubs.is_empty());
        Shown::new().fact("audience", &facts, language.say("audience-changed"))
    }

    pub fn heading(&self, language: Language) -> String {
        let count = self.outlook.as_ref().and_then(|outlook| outlook.of(self.wanted.readers));
        match count {
            _ if self.is_public() => language.say("audience-heading-everybody"),
            Some(count) => language.with("audience-heading", [("n", count.into())]),
            None => language.say("audience-heading-uncounted"),
        }
    }

    fn hub(&self) -> String {
        let name = |one: &Membership| if one.name.is_empty() { one.label() } else { one.name.clone() };
        self.hubs.first().map(name).unwrap_or_default()
    }

    /// Who confirms employers, and what the public sees.
    pub fn footnote(&self, language: Language, has_card: bool) -> String {
        let confirmed = |name: &str| language.with(name, [("hub", self.hub().into())]);
        let said = match self.wanted.readers {
            Readers::Everybody => return language.say("audience-public"),
            Readers::Employers => confirmed("audience-confirmed"),
            Readers::OwnEmployers => confirmed("audience-confirmed-own"),
        };
        if has_card { said } else { format!("{} {said}", language.say("audience-no-card")) }
    }

    /// What is left out unless she ticks it, and the public card.
    pub fn ticks(
        &self,
        labels: Labels<'_>,
        preview: &PreviewReport,
        stated: &Particulars,
        has_words: bool,
    ) -> Markup {
        let language = labels.language;
        let values = Field::ALL
            .into_iter()
            .filter_map(|field| Some((field, value(language, field, stated, has_words)?)));
        let values = Vec::from_iter(values.filter(|_| self.is_public()));
        html! {
            @if !values.is_empty() {
                fieldset {
                    legend.label { (language.say("audience-fields")) }
                    @for (field, _) in &values { input type="hidden" name="stated" value=(field.name()); }
                    div.firms {
                        @for (field, value) in &values {
                            label {
                                input type="checkbox" name="public" value=(field.name()) checked[self.wanted.public_fields.contains(field)];
                                span { b { (language.say(name(*field))) } " " small { (value) } }
                            }
                        }
                    }
                }
            }
            @for one in &preview.withheld {
                input type="hidden" name="withheld" value=(one.credential);
                label.ask.doubt {
                    input type="checkbox" name="reveal" value=(one.credential) checked[self.wanted.shown_anyway.contains(&one.credential)];
                    span {
                        b { (language.with("audience-reveal", [("title", one.title.as_str().into())])) } " "
                        small { (language.with("audience-reveal-why", [("issuer", one.issuer.as_str().into())])) }
                    }
                }
            }
            @if let Some(card) = preview.card.as_ref().filter(|_| !self.is_public()) {
                input type="hidden" name="asks-card" value="yes";
                label.ask.doubt #public-card {
                    input type="checkbox" name="card" value="yes" checked[self.wanted.card];
                    span { b { (language.say("audience-card")) } " " small { (card_text(labels, card, self.hub())) } }
                }
            }
        }
    }

    /// Empty without a hub, where everybody reads.
    pub fn choice(&self, form: &Form) -> Markup {
        let language = form.language;
        let offered =
            READERS.into_iter().filter(|(one, _)| *one != Readers::Everybody || self.held.hidden.is_empty());
        html! {
            @if !self.hubs.is_empty() {
                fieldset #readers {
                    legend.label { (language.say("audience-who")) }
                    div.choices {
                        @for (readers, name) in offered {
                            @let say = |part: &str| language.with(&format!("audience-{name}{part}"), [("hub", self.hub().into())]);
                            (review::choice("readers", name, readers == self.wanted.readers, &say(""), &say("-why")))
                        }
                    }
                }
                p { a href=(super::hiding::PLACE) { (language.say("hide-whom")) } }
            }
        }
    }

    /// Whether the form asks for everybody, although it showed the preview for employers.
    pub fn widens_unseen(&self, sent: &Sent) -> bool {
        self.is_public() && sent.get("shown-for") == "employers"
    }

    /// The field that tells it.
    pub fn mark(&self) -> Markup {
        html! { input type="hidden" name="shown-for" value=(if self.is_public() { "everybody" } else { "employers" }); }
    }
}

/// Everything on a public card, in a line.
fn card_text(labels: Labels<'_>, card: &Content, hub: String) -> String {
    let (jobs, skills): (Vec<_>, Vec<_>) =
        card.claims().iter().map(|claim| claim.skill()).partition(|id| id.is_occupation());
    let country = card.terms().region.as_ref().map(|region| places::region(labels.language, region));
    let names = jobs.into_iter().chain(skills).map(|id| labels.everyday(id));
    Vec::from_iter(names.chain(country).chain([hub])).join(" · ")
}

const fn name(field: Field) -> &'static str {
    match field {
        Field::Experience => "wish-experience",
        Field::LatestRole => "wish-latest-role",
        Field::Education => "wish-education",
        Field::Pay => "audience-pay",
        Field::Wishes => "audience-wishes",
        Field::Start => "audience-start",
        Field::Sponsor => "wish-sponsor",
        Field::Fluency => "audience-fluency",
        Field::Words => "audience-words",
    }
}

/// `None` if she has not stated it.
fn value(language: Language, field: Field, stated: &Particulars, has_words: bool) -> Option<String> {
    let listed = |all: Vec<String>| (!all.is_empty()).then(|| all.join(", "));
    match field {
        Field::Experience => stated.experience.map(|one| language.say(&format!("experience-{one}"))),
        Field::Words => has_words.then(|| language.say("audience-words-why")),
        Field::LatestRole => stated.latest_role.clone(),
        Field::Education => stated.education.map(|one| language.say(&format!("education-{one}"))),
        Field::Pay => stated.pay.as_ref().map(|pay| pay_text(&pay.as_pay(), language)),
        Field::Start => stated.start.map(|one| language.say(&format!("wish-start-{one}"))),
        Field::Sponsor => {
            stated.needs_sponsor.map(|needs| language.say(if needs { "wish-yes" } else { "wish-no" }))
        }
        Field::Wishes => {
            let mut all = stated.wanted_titles.clone();
            all.extend(stated.travel_km.map(|_| language.say("audience-travel")));
            all.extend(stated.would_move.then(|| language.say("wish-move")));
            all.extend(stated.contracts.iter().map(|one| language.say(&format!("engagement-{one}"))));
            listed(all)
        }
        Field::Fluency => listed(Vec::from_iter(stated.fluency.iter().map(|(spoken, one)| {
            let called = places::languages(language, std::slice::from_ref(spoken));
            format!("{called} ({})", language.say(&format!("fluency-{one}")))
        }))),
    }
}
