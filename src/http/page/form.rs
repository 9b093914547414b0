//! Forms that keep what was entered, and say at each field what is wrong with it.

use knackmesh_protocol::query::QueryError;
use maud::{Markup, Render, html};

use super::{
    frame,
    sent::Sent,
    shown::Shown,
    words::{Language, Translate},
};
use crate::{api::Error, job_reading};

/// A form's values and faults. A field's name is also its id.
pub struct Form {
    pub language: Language,
    pub sent: Sent,
    faults: Vec<Fault>,
    /// A field whose value is taken only when it is sent again, and why.
    caution: Option<(String, Markup)>,
    /// A colleague's version of a field, by its name.
    pub(super) beside: Vec<(String, String)>,
}

struct Fault {
    field: String,
    sentence: String,
    /// The program's own message, in English.
    detail: Option<String>,
    /// The field's text with its mistake marked. Such a fault stands at its field alone.
    marked: Option<Markup>,
}

impl Form {
    /// An empty form; [`Sent::set`] fills in values.
    pub fn new(language: Language) -> Form {
        Form::of(language, Sent::default())
    }

    /// The form as it was sent.
    pub fn of(language: Language, sent: Sent) -> Form {
        Form { language, sent, faults: Vec::new(), caution: None, beside: Vec::new() }
    }

    /// Marks a field with a sentence in the reader's language. An empty `field` stands for the whole form.
    pub(crate) fn fault(&mut self, field: &str, sentence: String) {
        self.faults.push(Fault { field: field.to_owned(), sentence, detail: None, marked: None });
    }

    /// Marks a field with an error of the client.
    pub fn error(&mut self, field: &str, error: &Error) {
        let (sentence, detail) = frame::explained(self.language, error);
        self.faults.push(Fault { field: field.to_owned(), sentence, detail, marked: None });
    }

    /// Marks a field with the mistake in its search.
    pub(crate) fn mistake(&mut self, field: &str, text: &str, error: &QueryError) {
        let sentence = job_reading::fault(self.language, text, error);
        let marked = Some(job_reading::marked(self.language, text, error));
        self.faults.push(Fault { field: field.to_owned(), sentence, detail: None, marked });
    }

    /// Marks the form with each fact that has changed since it was shown.
    pub(crate) fn check(&mut self, shown: &Shown) {
        let changes = shown.changes(&self.sent, self.language);
        if !changes.is_empty() {
            self.fault("", format!("{} {}", self.language.say("error-form-stale"), changes.join(" ")));
        }
    }

    /// Holds the form back with a note at a field. It is heeded once the same value is sent again.
    pub(crate) fn caution(&mut self, field: &str, note: Markup) {
        self.caution = Some((field.to_owned(), note));
    }

    pub(crate) fn is_heeded(&self, field: &str) -> bool {
        self.sent.get("heeded") == self.sent.get(field)
    }

    /// The value of a field that must be filled in. An empty one is marked.
    pub(crate) fn required(&mut self, field: &str) -> String {
        let value = self.sent.get(field).to_owned();
        if value.is_empty() {
            self.fault(field, self.language.say("form-required"));
        }
        value
    }

    /// Whether the form is held back, by a fault or a caution.
    pub fn has_faults(&self) -> bool {
        !self.faults.is_empty() || self.caution.is_some()
    }

    /// The faults, linked to their fields, for the top of the form.
    pub(crate) fn summary(&self) -> Markup {
        let faults = Vec::from_iter(self.faults.iter().filter(|fault| fault.marked.is_none()));
        html! {
            @if !faults.is_empty() {
                div.trouble role="alert" tabindex="-1" autofocus {
                    h2 { (self.language.with("form-faults", [("n", faults.len().into())])) }
                    @for fault in faults {
                        p {
                            @if fault.field.is_empty() { (fault.sentence) }
                            @else { a href={ "#" (fault.field) } { (fault.sentence) } }
                        }
                        (frame::technical(self.language, fault.detail.as_deref()))
                    }
                }
            }
        }
    }

    /// The sentences at a control that is not a `Field`. Their id is `NAME-fault`.
    pub fn at(&self, field: &str) -> Markup {
        html! {
            @if self.is_faulty(field) {
                span.wrong id={ (field) "-fault" } {
                    @for fault in self.faults.iter().filter(|fault| fault.field == field) { (fault.sentence) " " }
                }
            }
            @for marked in self.faults.iter().filter(|fault| fault.field == field).filter_map(|fault| fault.marked.as_ref()) {
                div role="alert" tabindex="-1" autofocus { (marked) }
            }
            @if let Some((_, note)) = self.caution.as_ref().filter(|(name, _)| name == field) {
                div role="alert" tabindex="-1" autofocus { (note) }
                input type="hidden" name="heeded" value=(self.sent.get(field));
            }
            @for (_, text) in self.beside.iter().filter(|(name, _)| name == field) {
                div.note { strong { (self.language.say("colleague-version")) } p.theirs { (text) } }
            }
        }
    }

    pub fn is_faulty(&self, field: &str) -> bool {
        self.faults.iter().any(|fault| fault.field == field)
    }

    /// A line of text. `label` names a message.
    pub fn field<'f>(&'f self, name: &'f str, label: &'f str) -> Field<'f> {
        Field {
            form: self,
            name,
            label,
            hint: None,
            control: Control::Input("text"),
            suggest: None,
            complete: None,
            is_required: false,
        }
    }
}

/// A labelled control with its value, hint and fault.
pub struct Field<'f> {
    form: &'f Form,
    name: &'f str,
    label: &'f str,
    hint: Option<&'f str>,
    control: Control,
    suggest: Option<&'f str>,
    complete: Option<&'f str>,
    is_required: bool,
}

enum Control {
    Input(&'static str),
    Lines(u8),
    Select(Vec<(String, String)>),
}

impl<'f> Field<'f> {
    /// `hint` names a message.
    pub(crate) fn hint(self, hint: &'f str) -> Self {
        Field { hint: Some(hint), ..self }
    }

    pub(crate) fn required(self) -> Self {
        Field { is_required: true, ..self }
    }

    /// Another type of input, such as `email` or `date`. A `password` or `file` is not filled in again.
    pub fn kind(self, kind: &'static str) -> Self {
        Field { control: Control::Input(kind), ..self }
    }

    pub(crate) fn lines(self, rows: u8) -> Self {
        Field { control: Control::Lines(rows), ..self }
    }

    /// A choice among values with their texts.
    pub(crate) fn options(self, options: impl IntoIterator<Item = (String, String)>) -> Self {
        Field { control: Control::Select(options.into_iter().collect()), ..self }
    }

    /// Tells password managers and browsers what belongs in it.
    pub(crate) fn complete(self, token: &'f str) -> Self {
        Field { complete: Some(token), ..self }
    }

    /// Text such as a code or an invitation, which neither the browser nor a draft keeps.
    pub(crate) fn secret(self) -> Self {
        self.complete("off")
    }

    /// Offers what this address suggests for the text typed.
    pub(crate) fn suggest(self, address: &'f str) -> Self {
        Field { suggest: Some(address), ..self }
    }
}

impl Render for Field<'_> {
    fn render(&self) -> Markup {
        let Field { form, name, is_required, .. } = *self;
        let (value, invalid) = (form.sent.verbatim(name), form.is_faulty(name).then_some("true"));
        let described = [self.hint.map(|_| format!("{name}-hint")), invalid.map(|_| format!("{name}-fault"))];
        let described = described.into_iter().flatten().reduce(|a, b| format!("{a} {b}"));
        html! {
            div.field {
                label for=(name) { (form.language.say(self.label)) }
                @if let Some(hint) = self.hint { span.hint id={ (name) "-hint" } { (form.language.say(hint)) } }
                (form.at(name))
                @match &self.control {
                    Control::Input(kind) => {
                        input id=(name) name=(name) type=(kind) value=[(!["password", "file"].contains(kind)).then_some(value)]
                            required[is_required] aria-invalid=[invalid] aria-describedby=[described]
                            data-suggest=[self.suggest] autocomplete=[self.suggest.map(|_| "off").or(self.complete)];
                    }
                    Control::Lines(rows) => {
                        textarea id=(name) name=(name) rows=(rows) required[is_required] aria-invalid=[invalid]
                            aria-describedby=[described] autocomplete=[self.complete] { (value) }
                    }
                    Control::Select(options) => {
                        select id=(name) name=(name) required[is_required] aria-invalid=[invalid] aria-describedby=[described] {
                            @for (option, text) in options { option value=(option) selected[option == value] { (text) } }
                        }
                    }
                }
            }
        }
    }
}
