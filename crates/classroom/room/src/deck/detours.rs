//! Plain slides for the questions and labs that a design's deck leaves out. They belong to no show, so only the API's
//! commands reach them. `theme/js/deck/detour.js` draws them.

use super::{Design, Kind, Slide};
use slide_manifest::{Link, Phone};

const QUESTION_MINUTES: u32 = 2;
const LAB_MINUTES: u32 = 10;

/// Every plain slide of a design, by ID. An author's ID can't contain a colon, so none of them collides with one.
pub(super) fn generate(folder: &str, design: &Design) -> Vec<(String, Slide)> {
    let Some(number) = &design.number else {
        return Vec::new();
    };
    let slide = |kind, title, minutes| Slide {
        kind,
        title,
        minutes,
        optional: true,
        design: Some(folder.into()),
        ..Slide::default()
    };
    let link = Link { href: format!("designs/{folder}/evaluate.html#lab-{number}"), text: "Open the lab".into() };
    let phone = Phone { html: None, link: Some(link) };
    let lab = Slide { phone, ..slide(Kind::Lab, "Explore the lab".into(), LAB_MINUTES) };
    let mut slides = vec![(format!("{number}:lab"), lab)];
    for question in &design.questions {
        let result = format!("The result is {}.", question.with_unit(&question.result.text));
        for (name, kind, title) in [
            ("predict", Kind::Predict, question.text.clone()),
            ("intervals", Kind::Intervals, question.text.clone()),
            ("result", Kind::Result, result),
        ] {
            let slide = Slide { question: Some(question.id.clone()), ..slide(kind, title, QUESTION_MINUTES) };
            slides.push((format!("{number}:{name}-{}", question.id), slide));
        }
    }
    slides
}
