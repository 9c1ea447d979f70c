use super::*;
use crate::report::ObjectiveResult;
use crate::verdict::{TestId, Verdict};
use crate::{at_least, at_most};

fn price() -> Price {
    Price {
        yours: "You deliver {spike.on_time} after {spike.wait}.".into(),
        other: "Another delivers {spike.on_time} after {spike.wait}.".into(),
    }
}

fn reports(on_time: f64, wait: f64) -> Vec<Report> {
    let test = TestId { step: "step3_operate".into(), test: "spike".into() };
    let objectives = vec![
        ObjectiveResult::exact("on_time", "on time", on_time, at_least(0.0), "%", |v| {
            format!("{v:.0}%")
        }),
        ObjectiveResult::exact("wait", "median wait", wait, at_most(1e9), "s", |v| format!("{v:.0} s")),
    ];
    vec![Report { objectives, ..Verdict::pass("06-pipeline", &test).into() }]
}

fn text_against(own: (f64, f64), others: &[(f64, f64)]) -> String {
    let alternative = |&(on_time, wait): &(f64, f64)| Alternative {
        answer: "secret".into(),
        scores: scores(&price(), &reports(on_time, wait)).unwrap(),
    };
    let alternatives = Vec::from_iter(others.iter().map(alternative));
    let text = text(&price(), &reports(own.0, own.1), &alternatives).unwrap();
    text.replace('\u{a0}', " ")
}

#[test]
fn an_answer_that_pays_the_same_is_not_mentioned() {
    assert_eq!(text_against((86.0, 1.0), &[(86.2, 1.1)]), "You deliver 86% after 1 s.");
}

#[test]
fn the_other_answer_is_the_one_that_shows_most() {
    for (own, others, expected) in [
        // A small gain at no cost would hide the real choice.
        ((94.0, 440.0), &[(94.0, 420.0), (86.0, 1.0)][..], "86% after 1 s"),
        ((86.0, 10.0), &[(86.0, 8.0), (94.0, 430.0)], "94% after 430 s"),
        // The wait can be avoided without losing anything.
        ((94.0, 440.0), &[(80.0, 1.0), (94.0, 1.0), (86.0, 1.0)], "94% after 1 s"),
        // Even if an answer that loses something avoids more of it.
        ((94.0, 440.0), &[(80.0, 1.0), (94.0, 200.0)], "94% after 200 s"),
        ((94.0, 440.0), &[(70.0, 1.0), (86.0, 2.0)], "86% after 2 s"),
        // A slight loss doesn't disqualify it.
        ((50.0, 440.0), &[(20.0, 1.0), (49.0, 200.0)], "49% after 200 s"),
        // Any improvement comes before a larger loss.
        ((86.0, 1.0), &[(70.0, 500.0), (94.0, 430.0)], "94% after 430 s"),
        ((94.0, 1.0), &[(90.0, 1.0), (94.0, 430.0)], "94% after 430 s"),
        (
            (94.0, f64::INFINITY),
            &[(95.0, f64::INFINITY), (86.0, 1.0)],
            "86% after 1 s",
        ),
    ] {
        let text = text_against(own, others);
        assert!(text.ends_with(&format!(". Another delivers {expected}.")), "{text}");
    }
}

#[test]
fn a_frontier_lists_its_two_measures_by_name() {
    let price = Price::of_step(None, Some(&["spike.wait", "spike.on_time"].map(id_of))).unwrap();
    assert_eq!(
        text(&price, &reports(86.0, 1.0), &[]).unwrap(),
        "Your results: 1\u{a0}s (median wait in spike), and 86% (on time in spike)."
    );
}

#[test]
fn there_is_no_price_if_a_measure_was_removed_from_the_tests() {
    let mut reports = reports(86.0, 1.0);
    reports[0].objectives.pop();
    assert_eq!(text(&price(), &reports, &[]), None);
}
