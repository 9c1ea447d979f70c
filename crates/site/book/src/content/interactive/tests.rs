//! Compares the book's figures with the models, and checks the errors that an author sees.

use super::*;
use diagrams::Screen;
use diagrams::timeline::Switch;
use figures::{About, number};

fn figures() -> Interactive {
    let mut findings = Findings::default();
    let figures = Interactive::load(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../../.."), &mut findings);
    findings.into_result().unwrap();
    figures
}

/// The value of each of a curve's lines at one position of its slider.
fn plotted(name: &str, x: f64) -> Vec<f64> {
    let curve = &figures().curves.entries[name];
    let sampled = curve.sample(models::find(&curve.model).unwrap()).unwrap();
    let index = sampled.index_of(x).unwrap();
    sampled
        .plot()
        .unwrap()
        .lines
        .iter()
        .map(|line| line.values[index])
        .collect()
}

#[test]
fn curves_pass_the_slider_to_their_models_in_the_right_units() {
    use models::queueing::{mm1_wait, mmc_wait};
    let wait_ms = mm1_wait(95.0, 0.01).unwrap() * 1e3;
    for (name, x, expected) in [
        ("utilisation", 95.0, [wait_ms + 10.0, 10.0]),
        ("worker-pool", 95.0, [mmc_wait(4, 380.0, 0.01).unwrap() * 1e3, wait_ms]),
        (
            "fan-out",
            139.0,
            [0.005, 0.05].map(|p| 100.0 * models::tails::any_slow(p, 139)),
        ),
        ("hedge-delay", 1.0, [0.5 + 100.25_f64.sqrt(), 100.0]),
        ("hedge-delay", 15.0, [20.0, 100.0 / 15.0]),
        ("lease-drift", 0.0, [51.0, 60.0]),
        ("lease-drift", 20.0, [63.5, 60.0]),
        ("hit-rate", 98.0, [400.0, 200.0]),
        ("backlog", 1000.0, [f64::INFINITY, 60.0]),
        ("retry-budget", 9.0, [1.0981, 1.0981]),
        ("retry-budget", 10.0, [1.1, 1.11]),
        ("bottleneck", 250.0, [10.0, 10.0]),
        ("batch-size", 10.0, [10.0 / 0.011, 10_000.0]),
        ("batch-size", 100.0, [5000.0, 10_000.0]),
    ] {
        for (actual, expected) in plotted(name, x).into_iter().zip(expected) {
            assert!(
                actual == expected || (actual / expected - 1.0).abs() < 1e-6,
                "{name} at {x}: {actual}, not {expected}"
            );
        }
    }
}

#[test]
fn timeline_outcomes_match_the_calculators_beside_them() {
    let timelines = figures().timelines.entries;
    for (name, switch, model, (input, value), output, digits) in [
        (
            "split-brain",
            Switch::Off,
            "replication.stranded",
            ("fence", 999.0),
            0,
            0,
        ),
        ("split-brain", Switch::On, "replication.stranded", ("fence", 40.0), 0, 0),
        ("split-brain", Switch::Off, "replication.outage", ("fence", 999.0), 2, 0),
        ("split-brain", Switch::On, "replication.outage", ("fence", 40.0), 2, 0),
        ("canary", Switch::Off, "change.harm", ("exposed", 100.0), 0, 0),
        ("canary", Switch::On, "change.harm", ("exposed", 5.0), 0, 1),
    ] {
        let model = models::find(model).unwrap();
        let inputs = input_values(model, &Inputs::from([(input.into(), value)])).unwrap();
        let expected = number(model.call(&inputs).unwrap()[output], digits, "");
        let result = &timelines[name].outcome(switch).result;
        assert!(
            result.contains(&format!("[{expected} ")),
            "“{result}” should say {expected}"
        );
    }
}

#[test]
fn the_documented_timeline_draws_and_its_mistakes_are_explained() {
    let manual =
        std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../../docs/primer-figures.md")).unwrap();
    let example = manual.split("```toml").nth(1).unwrap().split("```").next().unwrap();
    let draw = |text: &str, switch| {
        let timelines: BTreeMap<String, Timeline> = toml::from_str(text).unwrap();
        timelines["retry"].draw(&About::new("retry", "T", "D"), switch, Screen::Narrow)
    };
    assert!(draw(example, Switch::Off).unwrap().0.contains(">fails<"));
    assert!(!draw(example, Switch::On).unwrap().0.contains(">fails<"));
    for (right, wrong, message) in [
        ("to = \"Server\"", "to = \"Sever\"", "there is no lane “Sever”"),
        ("to = \"Server\"", "to = \"Client\"", "its own lane"),
        ("received = 7", "received = 2", "times must increase"),
        ("until = 10", "until = 3", "a later `until`"),
        ("fails", &"x".repeat(80), "there is no room for the label"),
    ] {
        let error = draw(&example.replace(right, wrong), Switch::Off).unwrap_err();
        assert!(error.contains(message), "{error}");
    }
}

#[test]
fn a_sample_without_a_result_fails_unless_the_curve_expects_it() {
    let mut curve = figures().curves.entries.remove("utilisation").unwrap();
    curve.slider.to = 100.0;
    let error = curve.sample(&models::queueing::MM1).err().unwrap();
    assert!(error.starts_with("at 100: "), "{error}");
}

#[test]
fn starting_values_must_suit_the_model() {
    let with = |name: &str, value| input_values(&models::tails::ANY_SLOW, &Inputs::from([(name.into(), value)]));
    assert_eq!(with("parts", 5.0), Ok(vec![0.5, 5.0]));
    assert!(with("part", 5.0).unwrap_err().contains("has no input “part”"));
    assert!(with("parts", 1.5).unwrap_err().contains("a whole number"));
    assert!(with("slow", 101.0).unwrap_err().contains("from 0 to 100"));
}

#[test]
fn phrases_are_coloured_and_escaped() {
    assert_eq!(phrase::html("[A](a) < B").unwrap(), "<b class=\"tone-a\">A</b> &lt; B");
    assert_eq!(phrase::plain("[A](a) wrote [x,a]"), "A wrote [x,a]");
    assert!(phrase::html("[A](blue)").unwrap_err().contains("no tone “blue”"));
}
