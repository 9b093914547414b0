//! The tags of a rendered page. `maud` escapes `<`, `>` and `"` in every text and value, so each one that is left is markup of ours.

pub(super) struct Tag<'h> {
    /// Where it begins in the page.
    pub at: usize,
    /// What stands between its brackets.
    pub text: &'h str,
}

pub(super) fn of(html: &str) -> impl Iterator<Item = Tag<'_>> {
    html.match_indices('<').filter_map(|(at, _)| Some(Tag { at, text: html[at + 1..].split_once('>')?.0 }))
}

impl<'h> Tag<'h> {
    pub(super) fn name(&self) -> &'h str {
        self.text.split(' ').next().unwrap_or_default()
    }

    pub(super) fn end(&self) -> usize {
        self.at + self.text.len() + 2
    }

    /// The value of an attribute, still escaped.
    pub(super) fn get(&self, name: &str) -> Option<&'h str> {
        let mut parts = self.text.split('"');
        std::iter::from_fn(|| parts.next().zip(parts.next()))
            .find(|(before, _)| before.rsplit(' ').next().and_then(|key| key.strip_suffix('=')) == Some(name))
            .map(|(_, value)| value)
    }

    /// The tag without an attribute that has no value.
    pub(super) fn without(&self, flag: &str) -> String {
        let part = |(at, part): (usize, &str)| match at % 2 {
            0 => Vec::from_iter(part.split(' ').filter(|word| *word != flag)).join(" "),
            _ => part.to_owned(),
        };
        format!("<{}>", Vec::from_iter(self.text.split('"').enumerate().map(part)).join("\""))
    }
}
