//! Property tests: malformed entries, quantities and inputs give errors, never panics.
//!
//! The cases are seeded. `ROUNDS=1000 cargo test -p ledger malformed` runs 1,000 times as many.

use ledger::{Ledger, Notation, Quantity, Unit};
use proptest::prelude::*;
use proptest::test_runner::TestRunner;
use std::path::Path;

/// Runs `check` on the given number of cases.
fn holds<S: Strategy>(cases: u32, strategy: S, check: impl Fn(S::Value)) {
    let mut runner = TestRunner::new(test_support::cases(cases));
    let tried = runner.run(&strategy, |case| {
        check(case);
        Ok(())
    });
    tried.unwrap_or_else(|e| panic!("{e}"));
}

/// Valid and invalid fragments of quantities, units and entries.
fn piece() -> impl Strategy<Value = String> {
    let known = prop::sample::select(vec![
        "1",
        "0",
        "-3",
        "−0",
        "1,800",
        "1,00",
        "5.",
        ".",
        "1e9",
        "1e-400",
        "1e-2147483648",
        "1e999",
        "NaN",
        "inf",
        "1 in ",
        "in 0",
        " per ",
        " a ",
        "/",
        "per 0 min",
        "per 30 min",
        "%",
        "‰",
        "ppm",
        "×",
        "ms",
        "h",
        "min",
        "month",
        "GB",
        "GiB",
        "Gbit/s",
        "$",
        "€",
        "kWh",
        "° north",
        "\u{a0}",
        "\u{202f}",
        " ",
        "",
        "relative 3 %",
        "absolute",
        "contrast",
        "exact",
        "at least",
        "information",
        "[[entry]]\n",
        "[[entry.run]]\n",
        "[[entry.run.check]]\n",
        "\n",
        "\"",
        "'''",
        " = ",
        "{ ",
        " }",
        "[",
        "]",
        "#",
        "true",
        "1979-05-27",
        "published",
        "tolerance",
        "inputs",
        "slow",
        "parts",
        "model",
        "tails.any_slow",
    ]);
    let number = any::<f64>().prop_map(|x| x.to_string());
    prop_oneof![6 => known.prop_map(String::from), 2 => number, 1 => "\\PC{0,4}"]
}

fn text(pieces: usize) -> impl Strategy<Value = String> {
    prop::collection::vec(piece(), 0..pieces).prop_map(|all| all.concat())
}

#[test]
fn quantities_and_units_never_panic() {
    holds(2_000, (text(6), text(4), any::<f64>()), |(quantity, unit, value)| {
        let unit = Unit::parse(&unit);
        match Quantity::parse(&quantity, Notation::English) {
            Ok(q) => {
                assert!(!q.value.is_nan(), "{quantity}");
                for value in [value, q.value, f64::NAN, f64::INFINITY, 0.0] {
                    let _ = q.from_unit(value, &unit);
                }
            }
            Err(e) => assert!(e.contains("is not a valid quantity"), "{e}"),
        }
    });
}

#[test]
fn entries_never_panic() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../data/ledger");
    let mut files: Vec<_> = std::fs::read_dir(root).unwrap().map(|f| f.unwrap().path()).collect();
    files.sort();
    // Skip the long files of simulated experiments, since this only tests the parser.
    let good: Vec<char> = files
        .iter()
        .take(3)
        .flat_map(|f| std::fs::read_to_string(f).unwrap().chars().collect::<Vec<_>>())
        .collect();
    let edits = prop::collection::vec((any::<prop::sample::Index>(), 0..20_usize, text(3)), 0..4);
    holds(1_000, (any::<prop::sample::Index>(), edits), |(from, edits)| {
        let from = from.index(good.len());
        let mut entry: Vec<char> = good[from..good.len().min(from + 2_500)].to_vec();
        for (at, gone, new) in edits {
            let at = at.index(entry.len());
            let end = entry.len().min(at + gone);
            entry.splice(at..end, new.chars());
            if entry.is_empty() {
                return;
            }
        }
        // Most excerpts start in the middle of an entry, so give them a valid start.
        let rest: String = entry.into_iter().collect();
        let start = rest.find("[[entry]]").unwrap_or(0);
        match Ledger::read(&rest[start..], Path::new("nonsense.toml")) {
            Ok(ledger) => assert!(!ledger.entries.is_empty()),
            Err(wrong) => assert!(wrong.iter().all(|w| w.to_string().starts_with("nonsense.toml"))),
        }
    });
}

#[test]
fn inputs_never_panic() {
    let models: Vec<_> = ledger::models().into_iter().filter(|m| !m.tex.is_empty()).collect();
    // Keep most values in range, so that they reach the formula.
    let value = (0..8_u8, any::<f64>(), 0.0..1.0_f64, text(3));
    let values = prop::collection::vec(value, 12);
    holds(
        1_500,
        (any::<prop::sample::Index>(), values, text(2)),
        |(model, values, more)| {
            let model = models[model.index(models.len())];
            let mut inputs: Vec<String> = Vec::new();
            for (input, (kind, wild, share, words)) in model.inputs.iter().zip(values) {
                let near = input.min + (input.max - input.min) * share.powi(i32::from(kind) * 3);
                let value = match kind {
                    0 => wild.to_string(),
                    1 => words,
                    2 => format!("{} {}", input.min, input.unit),
                    3 => format!("{} {}", input.max, input.unit),
                    _ if input.whole => format!("{} {}", near.round(), input.unit),
                    _ => format!("{near} {}", input.unit),
                };
                inputs.push(format!("{}={value}", input.name));
            }
            if more.len() > 12 {
                inputs.push(more);
            }
            match ledger::eval(model.id, &inputs) {
                Ok(answer) => {
                    let finite = answer.outputs.iter().all(|o| o.value.is_finite());
                    assert!(finite, "{} {inputs:?}: {answer:?}", model.id);
                }
                Err(e) => assert!(e.contains(model.id), "{e}"),
            }
        },
    );
}
