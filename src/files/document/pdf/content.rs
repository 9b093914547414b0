//! The content stream interpreter: where each glyph of a page lands (ISO 32000-1, 8.4, 8.10 and 9.4).

use std::{collections::BTreeMap, ptr, rc::Rc};

use knackmesh_protocol::limits::{DOCUMENT_DEPTH_MAX, DOCUMENT_FORM_DEPTH_MAX, DOCUMENT_PAGE_GLYPHS_MAX};
use lopdf::{
    Dictionary, Object, ObjectId, Stream,
    content::{Content, Operation},
};

use super::{super::lines::ICON, DAMAGED, DocumentError, Pdf, font::Font, loader};

/// An operator that is appended to a stream, because the parser stops at a syntax error without reporting it.
const SENTINEL: &str = "EndOfContent";

/// What a byte of text costs of the document's budget, which thereby also bounds the text.
const GLYPH_BYTES: usize = 16;

/// A glyph, in coordinates in which its line runs to the right and `y` grows downwards.
#[derive(Clone)]
pub(super) struct Glyph {
    pub text: Rc<str>,
    pub left: f32,
    pub right: f32,
    pub y: f32,
    pub size: f32,
    pub font: usize,
    /// The angle of its line on the page, in degrees.
    pub direction: i16,
    /// Whether the font says which character it is.
    pub is_mapped: bool,
}

#[derive(Default)]
pub(super) struct Page {
    /// In drawing order.
    pub glyphs: Vec<Glyph>,
    /// The centres of small filled shapes, which is how browsers draw bullets.
    pub dots: Vec<(f32, f32)>,
    bounds: Bounds,
    picture_area: f32,
}

impl Page {
    /// Whether it is a picture with no more text than a heading or a scanner's stamp, or most of its glyphs are unmapped.
    pub fn is_unread(&self) -> bool {
        const STAMP_GLYPHS: usize = 120;
        let Bounds { min, max } = self.bounds;
        let least_area = if self.glyphs.is_empty() { 0.0 } else { (max.0 - min.0) * (max.1 - min.1) / 4.0 };
        (self.picture_area > least_area && self.glyphs.len() <= STAMP_GLYPHS)
            || self.glyphs.iter().filter(|glyph| !glyph.is_mapped).count() * 2 > self.glyphs.len()
    }

    /// The top, the width and the height of the paper for lines of this direction.
    pub fn extent(&self, direction: i16) -> (f32, f32, f32) {
        let (a, b) = (rotated(self.bounds.min, direction), rotated(self.bounds.max, direction));
        (a.1.min(b.1), (a.0 - b.0).abs(), (a.1 - b.1).abs())
    }

    /// Where the paper ends for lines of this direction.
    pub fn right_edge(&self, direction: i16) -> f32 {
        rotated(self.bounds.min, direction).0.max(rotated(self.bounds.max, direction).0)
    }
}

fn rotated((x, y): (f32, f32), direction: i16) -> (f32, f32) {
    let (sin, cos) = f32::from(direction).to_radians().sin_cos();
    (x * cos + y * sin, x * sin - y * cos)
}

#[derive(Clone, Copy, Default)]
struct Bounds {
    min: (f32, f32),
    max: (f32, f32),
}

impl Bounds {
    fn of(rectangle: &[f32]) -> Option<Self> {
        let &[a, b, c, d] = rectangle else { return None };
        Some(Bounds { min: (a, b), max: (a, b) }.with((c, d)))
    }

    fn with(self, (x, y): (f32, f32)) -> Self {
        Bounds { min: (self.min.0.min(x), self.min.1.min(y)), max: (self.max.0.max(x), self.max.1.max(y)) }
    }

    fn contains(self, (x, y): (f32, f32), margin: f32) -> bool {
        (self.min.0 - margin..=self.max.0 + margin).contains(&x)
            && (self.min.1 - margin..=self.max.1 + margin).contains(&y)
    }
}

#[derive(Clone, Copy)]
struct Matrix([f32; 6]);

impl Default for Matrix {
    fn default() -> Self {
        Matrix::translation(0.0, 0.0)
    }
}

impl Matrix {
    fn translation(x: f32, y: f32) -> Self {
        Matrix([1.0, 0.0, 0.0, 1.0, x, y])
    }

    fn of(numbers: &[f32]) -> Self {
        numbers.try_into().map(Matrix).unwrap_or_default()
    }

    fn apply(self, x: f32, y: f32) -> (f32, f32) {
        let [a, b, c, d, e, f] = self.0;
        (a * x + c * y + e, b * x + d * y + f)
    }

    /// The area of the transformed unit square, which an image fills.
    fn area(self) -> f32 {
        let [a, b, c, d, ..] = self.0;
        (a * d - b * c).abs()
    }

    fn then(self, outer: Matrix) -> Self {
        let ([a, b, c, d, e, f], [g, h, i, j, ..]) = (self.0, outer.0);
        let (x, y) = outer.apply(e, f);
        Matrix([a * g + b * i, a * h + b * j, c * g + d * i, c * h + d * j, x, y])
    }
}

/// The graphics state, as far as it moves text.
#[derive(Clone, Copy, Default)]
struct State {
    transform: Matrix,
    text: Matrix,
    line: Matrix,
    font: Option<usize>,
    size: f32,
    character_spacing: f32,
    word_spacing: f32,
    scaling: f32,
    leading: f32,
}

impl State {
    fn new(transform: Matrix) -> Self {
        State { transform, scaling: 1.0, ..State::default() }
    }

    fn move_line(&mut self, x: f32, y: f32) {
        self.line = Matrix::translation(x, y).then(self.line);
        self.text = self.line;
    }

    fn advance(&mut self, distance: f32) {
        self.text = Matrix::translation(distance * self.scaling, 0.0).then(self.text);
    }

    fn apply(&mut self, operator: &str, numbers: &[f32]) {
        match (operator, numbers) {
            ("cm", _) => self.transform = Matrix::of(numbers).then(self.transform),
            ("BT" | "Tm", _) => (self.text, self.line) = (Matrix::of(numbers), Matrix::of(numbers)),
            ("Tf", &[size]) => self.size = size,
            ("Tc", &[spacing]) => self.character_spacing = spacing,
            ("Tw", &[spacing]) => self.word_spacing = spacing,
            ("Tz", &[percent]) => self.scaling = percent / 100.0,
            ("TL", &[leading]) => self.leading = leading,
            ("Td", &[x, y]) => self.move_line(x, y),
            ("TD", &[x, y]) => {
                self.leading = -y;
                self.move_line(x, y);
            }
            ("T*" | "'", _) => self.move_line(0.0, -self.leading),
            ("\"", &[word, character]) => {
                (self.word_spacing, self.character_spacing) = (word, character);
                self.move_line(0.0, -self.leading);
            }
            _ => {}
        }
    }
}

/// The execution of one page's or form's stream.
#[derive(Default)]
struct Frame<'a> {
    resources: Option<&'a Dictionary>,
    state: State,
    saved: Vec<State>,
    /// For each open marked-content sequence: its first glyph, and the text that replaces its glyphs.
    marks: Vec<(usize, Option<String>)>,
    path: Option<Bounds>,
    depth: usize,
}

pub(super) struct Interpreter<'a> {
    pdf: &'a Pdf,
    fonts: Vec<Font>,
    /// Indices into `fonts`, by the address of the font's dictionary, since not every font has an object number.
    loaded: BTreeMap<*const Dictionary, usize>,
    page: Page,
    glyph_count: usize,
    unmapped_count: usize,
}

impl<'a> Interpreter<'a> {
    pub fn new(pdf: &'a Pdf) -> Self {
        Interpreter {
            pdf,
            fonts: Vec::new(),
            loaded: BTreeMap::new(),
            page: Page::default(),
            glyph_count: 0,
            unmapped_count: 0,
        }
    }

    /// Whether more glyphs lack a character than icons and ornaments account for.
    pub fn is_illegible(&self) -> bool {
        self.unmapped_count * 4 > self.glyph_count
    }

    pub fn page(&mut self, id: ObjectId) -> Result<Page, DocumentError> {
        let pdf = self.pdf;
        let page = pdf.file.get_dictionary(id).map_err(|_| DAMAGED)?;
        let ancestors = || {
            std::iter::successors(Some(page), |node| pdf.dictionary(node, "Parent")).take(DOCUMENT_DEPTH_MAX)
        };
        let bounds = ancestors().find_map(|node| Bounds::of(&pdf.numbers(pdf.array(node, "MediaBox"))));
        self.page.bounds = bounds.unwrap_or(Bounds { min: (0.0, 0.0), max: (842.0, 842.0) });
        let mut content = Vec::new();
        for stream in pdf.file.get_page_contents(id) {
            content.extend(
                pdf.unpack(pdf.file.get_object(stream).and_then(Object::as_stream).map_err(|_| DAMAGED)?)?,
            );
            content.push(b'\n');
        }
        let resources = ancestors().find_map(|node| pdf.dictionary(node, "Resources"));
        let frame = |transform| Frame { resources, state: State::new(transform), ..Frame::default() };
        self.run(&content, frame(Matrix::default()))?;
        for field in pdf.array(page, "Annots").iter().filter_map(|annotation| field(pdf, annotation)) {
            let before = self.page.glyphs.len();
            if let Some((form, transform)) = appearance(pdf, field) {
                self.form(form, &frame(transform))?;
            }
            if self.page.glyphs.len() == before
                && let Some(value) = value(pdf, field)
            {
                pdf.spend(GLYPH_BYTES * value.text.len())?;
                self.page.glyphs.push(value);
            }
        }
        self.glyph_count += self.page.glyphs.len();
        self.unmapped_count += self.page.glyphs.iter().filter(|glyph| !glyph.is_mapped).count();
        Ok(std::mem::take(&mut self.page))
    }

    fn form(&mut self, form: &'a Stream, outer: &Frame<'a>) -> Result<(), DocumentError> {
        if outer.depth == DOCUMENT_FORM_DEPTH_MAX {
            return Err(DAMAGED);
        }
        let mut state = outer.state;
        state.apply("cm", &self.pdf.numbers(self.pdf.array(&form.dict, "Matrix")));
        let resources = self.pdf.dictionary(&form.dict, "Resources").or(outer.resources);
        self.run(
            &self.pdf.unpack(form)?,
            Frame { resources, state, depth: outer.depth + 1, ..Frame::default() },
        )
    }

    fn run(&mut self, content: &[u8], mut frame: Frame<'a>) -> Result<(), DocumentError> {
        if !loader::has_bounded_operands(content) {
            return Err(DAMAGED);
        }
        let (glyphs, state) = (self.page.glyphs.len(), frame.state);
        if self.run_to_end(content, &mut frame)? {
            return Ok(());
        }
        // Start again line by line: a syntax error matters only where it hides text.
        self.page.glyphs.truncate(glyphs);
        frame = Frame { resources: frame.resources, state, depth: frame.depth, ..Frame::default() };
        for line in content.chunk_by(|a, b| !(a.is_ascii_alphabetic() && matches!(b, b'\n' | b'\r'))) {
            if !self.run_to_end(line, &mut frame)?
                && line.windows(2).any(|pair| matches!(pair, b"Tj" | b"TJ"))
            {
                return Err(DAMAGED);
            }
        }
        Ok(())
    }

    /// Returns whether all of `content` could be parsed.
    fn run_to_end(&mut self, content: &[u8], frame: &mut Frame<'a>) -> Result<bool, DocumentError> {
        // A line that cannot be parsed costs as much as an operator.
        self.pdf.spend_operator()?;
        for operation in Content::decode_iter(&[content, b"\n", SENTINEL.as_bytes()].concat()).flatten() {
            if operation.operator == SENTINEL {
                return Ok(true);
            }
            self.pdf.spend_operator()?;
            self.execute(&operation, frame)?;
            if frame.saved.len().max(frame.marks.len()).max(self.page.dots.len()) > DOCUMENT_PAGE_GLYPHS_MAX {
                return Err(DocumentError::TooLarge);
            }
        }
        Ok(false)
    }

    fn execute(&mut self, operation: &Operation, frame: &mut Frame<'a>) -> Result<(), DocumentError> {
        let (pdf, resources, operator) = (self.pdf, frame.resources, operation.operator.as_str());
        let resource = |kind, name: &[u8]| pdf.get(pdf.dictionary(resources?, kind)?, name);
        let numbers = pdf.numbers(&operation.operands);
        frame.state.apply(operator, &numbers);
        match (operator, operation.operands.as_slice()) {
            ("q", _) => frame.saved.push(frame.state),
            ("Q", _) => frame.state = frame.saved.pop().unwrap_or(frame.state),
            ("Tf", [Object::Name(name), _]) => {
                let font = resource("Font", name).and_then(|font| font.as_dict().ok());
                frame.state.font = font.map(|font| self.font(font)).transpose()?;
            }
            ("Tj" | "'" | "\"", [.., Object::String(bytes, _)]) => self.show(bytes, &mut frame.state)?,
            ("TJ", [Object::Array(items)]) => {
                for item in items {
                    match item {
                        Object::String(bytes, _) => self.show(bytes, &mut frame.state)?,
                        _ => frame
                            .state
                            .advance(item.as_float().unwrap_or_default() * frame.state.size / -1000.0),
                    }
                }
            }
            ("Do", [Object::Name(name)]) => match resource("XObject", name) {
                Some(Object::Stream(form)) if pdf.name(&form.dict, "Subtype") == Some("Form") => {
                    self.form(form, frame)?
                }
                _ => self.page.picture_area += frame.state.transform.area(),
            },
            ("BI", _) => self.page.picture_area += frame.state.transform.area(),
            ("BMC" | "BDC", [.., properties]) => {
                let text = properties.as_dict().ok().and_then(|properties| pdf.get(properties, "ActualText"));
                frame.marks.push((
                    self.page.glyphs.len(),
                    text.and_then(|text| lopdf::decode_text_string(text).ok()),
                ));
            }
            ("EMC", _) => {
                if let Some((first, Some(text))) = frame.marks.pop() {
                    self.replace(first, &text);
                }
            }
            _ => self.path(operator, &numbers, frame),
        }
        Ok(())
    }

    fn path(&mut self, operator: &str, numbers: &[f32], frame: &mut Frame<'a>) {
        let mut add = |x, y| {
            let point = frame.state.transform.apply(x, y);
            frame.path = Some(frame.path.unwrap_or(Bounds { min: point, max: point }).with(point));
        };
        match (operator, numbers) {
            ("m" | "l" | "c" | "v" | "y", &[.., x, y]) => add(x, y),
            ("re", &[x, y, width, height]) => {
                add(x, y);
                add(x + width, y + height);
            }
            ("n", _) => frame.path = None,
            ("f" | "f*" | "B" | "B*" | "b" | "b*" | "S" | "s", _) => {
                let Some(Bounds { min, max }) = frame.path.take() else { return };
                let (width, height) = (max.0 - min.0, max.1 - min.1);
                if (1.8..6.0).contains(&width) && (width - height).abs() < 0.8 {
                    self.page.dots.push(rotated((min.0 + width / 2.0, min.1 + height / 2.0), 0));
                }
            }
            _ => {}
        }
    }

    fn font(&mut self, dictionary: &'a Dictionary) -> Result<usize, DocumentError> {
        let index = *self.loaded.entry(ptr::from_ref(dictionary)).or_insert(self.fonts.len());
        if index == self.fonts.len() {
            self.fonts.push(Font::load(self.pdf, dictionary)?);
        }
        Ok(index)
    }

    fn show(&mut self, mut bytes: &[u8], state: &mut State) -> Result<(), DocumentError> {
        let Some(index) = state.font else {
            self.unmapped_count += bytes.len();
            return Ok(());
        };
        let font = &mut self.fonts[index];
        let [a, b, c, d, ..] = state.text.then(state.transform).0;
        let stretch = state.size * state.scaling;
        let direction = ((b * stretch).atan2(a * stretch).to_degrees() / 5.0).round() as i16 * 5;
        let size = (state.size * font.em * (a * d - b * c) / a.hypot(b)).abs();
        while let Some(code) = bytes.first().and_then(|first| bytes.split_off(..font.code_length(*first))) {
            let character = font.character(code);
            let origin = state.text.then(state.transform).apply(0.0, 0.0);
            let (left, y) = rotated(origin, direction);
            let right = left + (character.width * stretch).abs() * a.hypot(b);
            let is_mapped = character.text.is_some();
            let text = character.text.unwrap_or_else(|| ICON.to_string().into());
            self.pdf.spend(GLYPH_BYTES * text.len())?;
            if self.page.glyphs.len() == DOCUMENT_PAGE_GLYPHS_MAX {
                return Err(DocumentError::TooLarge);
            }
            if size.is_normal() && right.is_finite() && self.page.bounds.contains(origin, size) {
                self.page.glyphs.push(Glyph {
                    text,
                    left,
                    right,
                    y,
                    size,
                    font: index,
                    direction,
                    is_mapped,
                });
            }
            let word_spacing = if code == b" " { state.word_spacing } else { 0.0 };
            state.advance(character.width * state.size + state.character_spacing + word_spacing);
        }
        Ok(())
    }

    /// Applies `ActualText` to the glyphs from `first` on. An icon keeps its place: its description is not on the page.
    fn replace(&mut self, first: usize, text: &str) {
        let Some([glyph, others @ ..]) = self.page.glyphs.get_mut(first..) else { return };
        if others.is_empty() && glyph.is_mapped && glyph.text.starts_with(ICON) {
            return;
        }
        glyph.right = others.iter().map(|other| other.right).fold(glyph.right, f32::max);
        (glyph.text, glyph.is_mapped) = (text.replace(char::is_whitespace, " ").into(), true);
        self.page.glyphs.truncate(first + 1);
    }
}

/// The annotation, if it is a visible form field or text typed onto the page.
fn field<'a>(pdf: &'a Pdf, annotation: &'a Object) -> Option<&'a Dictionary> {
    const HIDDEN: u32 = 2;
    let annotation = pdf.resolve(annotation).as_dict().ok()?;
    let is_shown = pdf.number(annotation, "F").unwrap_or_default() as u32 & HIDDEN == 0;
    (is_shown && matches!(pdf.name(annotation, "Subtype")?, "Widget" | "FreeText")).then_some(annotation)
}

/// The value of a field that leaves it to the viewer to draw it, as a single glyph.
fn value(pdf: &Pdf, field: &Dictionary) -> Option<Glyph> {
    let text = lopdf::decode_text_string(pdf.get(field, "V")?).ok()?.into();
    let (Bounds { min, max }, size) = (Bounds::of(&pdf.numbers(pdf.array(field, "Rect")))?, 10.0);
    Some(Glyph {
        text,
        left: min.0,
        right: max.0,
        y: size - max.1,
        size,
        font: 0,
        direction: 0,
        is_mapped: true,
    })
}

/// The form object that draws a field, and its place on the page.
fn appearance<'a>(pdf: &'a Pdf, annotation: &'a Dictionary) -> Option<(&'a Stream, Matrix)> {
    let form = pdf.get(pdf.dictionary(annotation, "AP")?, "N")?.as_stream().ok()?;
    let (x, y) = Bounds::of(&pdf.numbers(pdf.array(&form.dict, "BBox")))?.min;
    let from = Matrix::of(&pdf.numbers(pdf.array(&form.dict, "Matrix"))).apply(x, y);
    let to = Bounds::of(&pdf.numbers(pdf.array(annotation, "Rect")))?.min;
    Some((form, Matrix::translation(to.0 - from.0, to.1 - from.1)))
}
