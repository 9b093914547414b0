//! A page's forms as data, for a test that sends them more than once or changes them first.

use axum::http::{Response, header};
use url::Url;

use super::{Browser, FIELDS, parse};

/// What one button of a POST form sends.
#[derive(Clone)]
pub struct Submission {
    pub url: Url,
    pub words: String,
    /// The button is the last, if it has a name.
    pub fields: Vec<Field>,
    is_multipart: bool,
}

#[derive(Clone, Default)]
pub struct Field {
    pub name: String,
    pub value: String,
    /// The type of an input, or else the tag.
    pub kind: String,
    pub is_required: bool,
    /// A box or a radio button that is not ticked.
    pub is_off: bool,
    pub options: Vec<String>,
    pub file_name: String,
}

/// What a browser is told, apart from the frame around a screen.
#[derive(Debug, PartialEq, Eq)]
pub struct Reply {
    pub status: u16,
    pub location: Option<Url>,
    pub text: String,
    pub is_question: bool,
}

impl Reply {
    pub fn in_short(&self) -> String {
        let location = self.location.as_ref().map_or("", Url::path);
        format!("{} {location}{:.300}", self.status, self.text.escape_debug().to_string())
    }
}

impl Submission {
    /// A request without a page, as from a script.
    pub fn to(url: Url, fields: &[(&str, &str)]) -> Submission {
        let field = |(name, value): &(&str, &str)| Field {
            name: (*name).to_owned(),
            value: (*value).to_owned(),
            ..Field::default()
        };
        Submission {
            url,
            words: String::new(),
            fields: fields.iter().map(field).collect(),
            is_multipart: false,
        }
    }

    pub fn field(&mut self, name: &str) -> Option<&mut Field> {
        self.fields.iter_mut().find(|field| field.name == name)
    }

    /// Its content type and its body.
    pub fn body(&self) -> (&'static str, String) {
        let sent = self.fields.iter().filter(|field| !field.is_off);
        if !self.is_multipart {
            let pairs = sent.map(|field| (&field.name, &field.value));
            let body = form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish();
            return ("application/x-www-form-urlencoded", body);
        }
        let part = |Field { name, value, kind, file_name, .. }: &Field| {
            let file = if kind == "file" { format!("; filename=\"{file_name}\"") } else { String::new() };
            format!("--part\r\nContent-Disposition: form-data; name=\"{name}\"{file}\r\n\r\n{value}\r\n")
        };
        ("multipart/form-data; boundary=part", String::from_iter(sent.map(part)) + "--part--\r\n")
    }
}

impl Browser {
    pub fn links(&self) -> Vec<Url> {
        let links = self.page.iter().filter(|one| one.tag == "a");
        links.filter_map(|link| self.url.join(link.get("href")?).ok()).collect()
    }

    /// One for each button of the page that sends a POST.
    pub fn submissions(&self) -> Vec<Submission> {
        let controls = |tags: &'static [&str]| {
            let all = (0..self.page.len()).filter(move |at| tags.contains(&&*self.page[*at].tag));
            Vec::from_iter(
                all.filter(|at| self.page[*at].get("disabled").is_none())
                    .filter_map(|at| Some((at, self.form_of(at)?))),
            )
        };
        let fields = Vec::from_iter(
            controls(&FIELDS).into_iter().filter_map(|(at, form)| Some((form, self.as_field(at)?))),
        );
        let submission = |(button, form): (usize, usize)| {
            let stated =
                |name: &str| self.page[button].get(&format!("form{name}")).or(self.page[form].get(name));
            if stated("method") != Some("post") || self.page[button].get("type") == Some("button") {
                return None;
            }
            let own = fields.iter().filter(|(of, _)| *of == form).map(|(_, field)| field.clone());
            Some(Submission {
                url: self.url.join(stated("action").unwrap_or_default()).ok()?,
                words: self.page[button].words(),
                fields: own.chain(self.as_field(button)).collect(),
                is_multipart: stated("enctype").is_some(),
            })
        };
        controls(&["button"]).into_iter().filter_map(submission).collect()
    }

    /// What the button with these words would send.
    #[track_caller]
    pub fn submission(&self, words: &str) -> Submission {
        let found = self.submissions().into_iter().find(|one| one.words.contains(words));
        found.unwrap_or_else(|| panic!("no `{words}` at {}: {}", self.url, self.text()))
    }

    pub fn post(&mut self, submission: &Submission) -> Reply {
        self.exchange(&submission.url, Some(submission.body()))
    }

    pub fn get(&mut self, url: &Url) -> Reply {
        self.exchange(url, None)
    }

    /// One request, whatever its status, without following a redirect. A body has its content type, and makes it a POST.
    pub fn respond(&mut self, url: &Url, body: Option<(&str, String)>) -> Response<Vec<u8>> {
        let response = self.send(url, body);
        let kind = response.headers().get(header::CONTENT_TYPE);
        let is_page = kind.is_some_and(|kind| kind.as_bytes().starts_with(b"text/html"));
        (self.url, self.page) = (url.clone(), parse(if is_page { &response.body()[..] } else { &[] }));
        response
    }

    fn exchange(&mut self, url: &Url, body: Option<(&str, String)>) -> Reply {
        let response = self.respond(url, body);
        let said = |name| response.headers().get(name).and_then(|value| value.to_str().ok());
        let main = self.page.iter().find(|one| one.tag == "main");
        let is_question = |class: &str| class.split(' ').any(|name| name == "question");
        Reply {
            status: response.status().as_u16(),
            location: said(header::LOCATION).and_then(|to| url.join(to).ok()),
            text: main
                .map_or_else(|| String::from_utf8_lossy(response.body()).into_owned(), |main| main.words()),
            is_question: self
                .page
                .iter()
                .any(|one| one.tag == "form" && one.get("class").is_some_and(is_question)),
        }
    }

    fn as_field(&self, at: usize) -> Option<Field> {
        let one = &self.page[at];
        let kind = if one.tag == "input" { one.get("type").unwrap_or("text") } else { &one.tag };
        let is_off = matches!(kind, "checkbox" | "radio") && one.get("checked").is_none();
        let value = match kind {
            "select" | "textarea" => self.value(at),
            "checkbox" | "radio" => one.get("value").or(Some("on")),
            _ => one.get("value"),
        };
        let options = (kind == "select").then(|| self.options(at).filter_map(|option| option.get("value")));
        Some(Field {
            name: one.get("name")?.to_owned(),
            value: value.unwrap_or_default().to_owned(),
            kind: kind.to_owned(),
            is_required: one.get("required").is_some(),
            is_off,
            options: options.into_iter().flatten().map(str::to_owned).collect(),
            file_name: one.get("filename").unwrap_or_default().to_owned(),
        })
    }
}
