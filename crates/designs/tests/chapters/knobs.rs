//! Every lab's knobs have valid defaults, readable words and an even heat-map grid.

use designs::{DESIGNS, find};

#[test]
fn every_default_is_a_valid_value() {
    for knob in DESIGNS.iter().flat_map(|d| d.lab.knobs()) {
        assert!((knob.snap(knob.default) - knob.default).abs() < 1e-9, "{}", knob.name);
    }
}

#[test]
fn no_word_repeats_the_from_or_to_of_a_range() {
    for design in DESIGNS {
        for (knob, word) in design
            .lab
            .knobs()
            .iter()
            .flat_map(|k| k.words.iter().map(|(_, w)| (k.name, w)))
        {
            let doubled = ["to ", "from ", "until "].iter().any(|begin| word.starts_with(begin));
            assert!(!doubled, "the page says “From … to {word}” of the knob {knob}");
        }
    }
}

fn grid(design: &str, name: &str, most: usize) -> Vec<f64> {
    let (design, _) = find(design).expect("the design");
    let knob = design.lab.knobs().iter().find(|k| k.name == name).expect("the knob");
    knob.grid(most).into_iter().map(|v| (v * 1e6).round() / 1e6).collect()
}

#[test]
fn every_grid_is_evenly_spaced_and_contains_the_default() {
    for knob in DESIGNS.iter().flat_map(|d| d.lab.knobs()) {
        for most in [7, 6] {
            let grid = knob.grid(most);
            let context = format!("{}: {grid:?}", knob.name);
            assert!(grid.len() >= 2 && grid.len() <= most, "{context}");
            assert!(grid.iter().all(|v| (knob.snap(*v) - v).abs() < 1e-9), "{context}");
            assert!(grid.windows(2).all(|w| w[1] > w[0]), "{context}");
            assert!(
                grid.iter().any(|v| (v - knob.default).abs() < knob.step / 2.0),
                "no default: {context}"
            );
            // Between the ends, which may be words.
            let from = usize::from(knob.min == 0.0 || knob.word(knob.min).is_some());
            let to = grid.len() - usize::from(knob.word(knob.max).is_some());
            let inner = &grid[from.min(to)..to];
            let spread = |of: fn(&[f64]) -> f64| {
                let all: Vec<f64> = inner.windows(2).map(of).collect();
                let (low, high) = (
                    all.iter().copied().fold(f64::INFINITY, f64::min),
                    all.iter().copied().fold(0.0, f64::max),
                );
                high / low
            };
            let (distances, factors) = (spread(|w| w[1] - w[0]), spread(|w| w[1] / w[0]));
            assert!(
                inner.len() < 3 || distances < 1.01 || factors < 2.0,
                "{context}: {distances} {factors}"
            );
        }
    }
}

#[test]
fn grids_have_round_values() {
    assert_eq!(grid("02", "leaves", 6), [1.0, 3.0, 10.0, 30.0, 100.0]);
    assert_eq!(grid("02", "slots", 7), [1.0, 2.0, 4.0, 8.0, 16.0, 32.0]);
    assert_eq!(grid("02", "shared_cause", 7), [0.0, 20.0, 40.0, 60.0, 80.0, 100.0]);
    assert_eq!(grid("04", "policy", 7), [0.0, 1.0, 2.0, 3.0, 4.0, 5.0, 6.0]);
    assert_eq!(grid("04", "budget", 7), [1.0, 3.0, 10.0, 30.0, 100.0]);
    assert_eq!(grid("08", "promote_after", 7), [0.0, 1.0, 3.0, 10.0, 30.0, 100.0]);
    assert_eq!(grid("15", "bake", 7), [0.0, 0.25, 1.0, 4.0, 16.0]);
    assert_eq!(grid("08", "drift", 7), [-10.0, -5.0, 0.0, 5.0, 10.0]);
}

/// The book links each worksheet answer to its run with a space-separated list of settings.
#[test]
fn the_settings_of_worksheet_answers_contain_no_spaces() {
    for answer in DESIGNS.iter().flat_map(|design| design.lab.answers()) {
        for (name, value) in answer.knobs {
            assert!(!value.contains(' '), "{}: give {name} as a number", answer.key);
        }
    }
}
