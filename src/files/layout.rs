//! The lines of one page with their size and position, from a picture or a PDF.

const STRAY_CONFIDENCE: f32 = 60.0;

/// A page. All lengths are in one unit.
#[derive(Clone, Debug, Default)]
pub struct Layout {
    /// In reading order.
    pub lines: Vec<Line>,
    pub width: f32,
    pub height: f32,
}

#[derive(Clone, Debug)]
pub struct Line {
    pub text: String,
    /// The mean width of a character. Unlike a height, it does not depend on ascenders and descenders.
    pub size: f32,
    /// The distance from the top.
    pub y: f32,
    /// How sure the recognition is, from 0 to 100.
    pub confidence: f32,
}

impl Layout {
    /// The first page of a PDF of one or two pages.
    pub fn of_pdf(bytes: &[u8]) -> Option<Layout> {
        super::pdf::is_one(bytes).then(|| super::pdf::layout(bytes))?
    }

    /// The text of Tesseract's TSV output, and the layout of its first page.
    pub(crate) fn of_tsv(tsv: &str) -> (String, Layout) {
        let rows: Vec<Row<'_>> = tsv.lines().filter_map(Row::read).collect();
        let words: Vec<&Row<'_>> = rows.iter().filter(|row| !row.text.is_empty()).collect();
        // The boxes are those of the picture as it lies, also where Tesseract turned it upright.
        let long = || words.iter().filter(|word| word.text.len() > 4);
        let along =
            usize::from(2 * long().filter(|word| word.extent[1] > word.extent[0]).count() > long().count());
        let page = rows.first().map_or([0.0; 2], |page| page.extent);
        let (mut text, mut layout) =
            (String::new(), Layout { lines: Vec::new(), width: page[along], height: page[1 - along] });
        for paragraph in words.chunk_by(|a, b| a.place[..3] == b.place[..3]) {
            for words in paragraph.chunk_by(|a, b| a.place == b.place) {
                text.extend([&Line::of(words, along).text, "\n"]);
                // Borders and seals leave short, doubtful words at the ends of lines.
                let is_word =
                    |word: &&Row<'_>| word.confidence >= STRAY_CONFIDENCE || word.text.chars().count() > 3;
                let ends = words.iter().position(is_word).zip(words.iter().rposition(is_word));
                let ends = ends.filter(|_| words[0].place[0] == 1);
                layout.lines.extend(ends.map(|(first, last)| Line::of(&words[first..=last], along)));
            }
            text.push('\n');
        }
        let rises = layout.lines.windows(2).filter(|pair| pair[1].y < pair[0].y).count();
        if 2 * rises > layout.lines.len() {
            layout.lines.iter_mut().for_each(|line| line.y = layout.height - line.y);
        }
        (text, layout)
    }
}

struct Row<'t> {
    /// The numbers of its page, block, paragraph and line.
    place: [u32; 4],
    corner: [f32; 2],
    extent: [f32; 2],
    confidence: f32,
    text: &'t str,
}

impl<'t> Row<'t> {
    fn read(line: &'t str) -> Option<Row<'t>> {
        let cells: Vec<&str> = line.splitn(12, '\t').collect();
        let numbers: Vec<f32> =
            cells.get(1..11)?.iter().map(|cell| cell.parse().ok()).collect::<Option<_>>()?;
        let [page, block, paragraph, line, _, left, top, width, height, confidence] = numbers[..] else {
            return None;
        };
        let (place, text) =
            ([page, block, paragraph, line].map(|n| n as u32), cells.get(11).map_or("", |text| text.trim()));
        Some(Row { place, corner: [left, top], extent: [width, height], confidence, text })
    }
}

impl Line {
    fn of(words: &[&Row<'_>], along: usize) -> Line {
        let letters = |word: &Row<'_>| word.text.chars().count() as f32;
        let all: f32 = words.iter().map(|word| letters(word)).sum();
        let mean = |of: &dyn Fn(&Row<'_>) -> f32| {
            words.iter().map(|word| of(word) * letters(word)).sum::<f32>() / all
        };
        Line {
            text: words.iter().map(|word| word.text).collect::<Vec<_>>().join(" "),
            size: mean(&|word| word.extent[along] / letters(word)),
            y: mean(&|word| word.corner[1 - along] + word.extent[1 - along] / 2.0),
            confidence: mean(&|word| word.confidence),
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    #[test]
    fn a_page_on_its_side_has_the_same_layout() {
        let upright = "1\t1\t0\t0\t0\t0\t0\t0\t800\t600\t-1\t\n5\t1\t1\t1\t1\t1\t100\t90\t140\t20\t96\tWelding\n\
            5\t1\t2\t1\t1\t1\t100\t290\t60\t20\t90\tSample\n5\t1\t2\t1\t2\t1\t100\t390\t60\t20\t90\tSchool";
        let turned = "1\t1\t0\t0\t0\t0\t0\t0\t600\t800\t-1\t\n5\t1\t1\t1\t1\t1\t490\t100\t20\t140\t96\tWelding\n\
            5\t1\t2\t1\t1\t1\t290\t100\t20\t60\t90\tSample\n5\t1\t2\t1\t2\t1\t190\t100\t20\t60\t90\tSchool";
        for tsv in [upright, turned] {
            let (text, layout) = Layout::of_tsv(tsv);
            assert_eq!((text.as_str(), layout.width), ("Welding\n\nSample\nSchool\n\n", 800.0));
            let lines: Vec<(f32, f32)> = layout.lines.iter().map(|line| (line.size, line.y)).collect();
            assert_eq!(lines, [(20.0, 100.0), (10.0, 300.0), (10.0, 400.0)]);
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(56), ..ProptestConfig::with_cases(128) })]

        #[test]
        fn every_line_is_in_the_text(tsv in "(((-?[0-2]|NaN)\t){9,12}[a-c\t ]{0,6}\n){0,6}") {
            let (text, layout) = Layout::of_tsv(&tsv);
            prop_assert!(layout.lines.iter().all(|line| !line.text.is_empty() && text.contains(&line.text)));
        }
    }
}
