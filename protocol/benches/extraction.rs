//! What reading a two-page CV costs: once in a new process, with every table and model loaded, and then again. One thread.

#![allow(clippy::unwrap_used)]

use std::time::Instant;

use knackmesh_protocol::{
    credential::cv::{self, CvFormat},
    vocabulary::Vocabulary,
};

const CV: &str = include_str!("sample-cv.txt");

fn main() {
    for run in ["first, with loading", "second"] {
        let start = Instant::now();
        let proposals =
            cv::review(CvFormat::Text, CV, &Vocabulary::standard()).unwrap().curriculum.skills.len();
        println!(
            "{run}: {} ms for {} words, {proposals} proposals",
            start.elapsed().as_millis(),
            CV.split_whitespace().count()
        );
    }
}
