//! The XML of S3's responses, which has text only in its leaves.

use knackmesh_protocol::limits::STORAGE_XML_DEPTH_MAX;
use quick_xml::{Reader, escape::resolve_predefined_entity, events::Event};

#[derive(Debug, Default)]
pub(super) struct Element {
    pub name: String,
    text: String,
    children: Vec<Element>,
}

impl Element {
    /// The root, if it is complete and well-formed.
    pub fn parse(bytes: &[u8]) -> Option<Element> {
        let mut reader = Reader::from_str(str::from_utf8(bytes).ok()?);
        reader.config_mut().expand_empty_elements = true;
        let (mut current, mut parents) = (Element::default(), Vec::new());
        while parents.len() <= STORAGE_XML_DEPTH_MAX {
            match reader.read_event().ok()? {
                Event::Start(start) => {
                    parents.push(std::mem::take(&mut current));
                    current.name.push_str(start.local_name().as_ref());
                }
                Event::End(_) => {
                    let closed = std::mem::replace(&mut current, parents.pop()?);
                    if parents.is_empty() {
                        return Some(closed);
                    }
                    current.children.push(closed);
                }
                Event::Text(text) => current.text.push_str(&text.xml10_content()),
                Event::CData(text) => current.text.push_str(&text),
                Event::GeneralRef(name) => match name.resolve_char_ref().ok()? {
                    Some(letter) => current.text.push(letter),
                    None => current.text.push_str(resolve_predefined_entity(&name)?),
                },
                Event::Eof => break,
                _ => {}
            }
        }
        None
    }

    pub fn all(&self, name: &'static str) -> impl Iterator<Item = &Element> {
        self.children.iter().filter(move |child| child.name == name)
    }

    /// The text of the first such child; empty if there is none.
    pub fn text(&self, name: &'static str) -> &str {
        self.all(name).next().map_or("", |child| child.text.as_str())
    }
}
