//! Compares the verdicts on mutated samples with rustc's, in both directions.

use crate::support::{MISTAKES, Random, assert_same_as_compiled, check, mutate, rustc, samples, tokens};
use interpreter::ErrorKind;
use std::collections::BTreeSet;

#[test]
#[ignore = "slow: tries many random inputs"]
fn mutations_get_the_same_verdict_as_from_rustc() {
    compare_with_rustc(1, 70);
}

#[test]
#[ignore = "compiles 7,000 programs"]
fn nightly_mutations_get_the_same_verdict_as_from_rustc() {
    compare_with_rustc(2, 300);
}

fn compare_with_rustc(seed: u64, per_sample: usize) {
    let (mut accepted, mut invalid, mut unsupported) = (Vec::new(), Vec::new(), 0);
    for source in mutants(seed, per_sample) {
        match check(&source) {
            Ok(program) => accepted.push((source, program)),
            Err(error) if error.kind == ErrorKind::Invalid => invalid.push((source, error)),
            Err(_) => unsupported += 1,
        }
    }
    let errors = rustc::errors(&invalid.iter().map(|(source, _)| source.as_str()).collect::<Vec<_>>());
    let misjudged = invalid
        .iter()
        .enumerate()
        .filter(|(index, _)| !errors.contains_key(index));
    let misjudged: Vec<_> = misjudged
        .map(|(_, (source, error))| format!("{error}\n{source}"))
        .collect();
    assert!(
        misjudged.is_empty() || !*rustc::IS_REFERENCE,
        "rustc accepts:\n{}",
        misjudged.join("\n\n")
    );

    // Everything that was accepted compiles, so everything that does not compile was rejected.
    let compared = assert_same_as_compiled(&accepted);

    println!(
        "seed {seed}: {} invalid, {unsupported} unsupported, {} accepted, {compared} run",
        invalid.len(),
        accepted.len()
    );
    assert!(invalid.len() >= 500 && compared >= 100);
    for (mistake, codes) in MISTAKES {
        assert!(
            errors.values().any(|code| codes.contains(&code.as_str())),
            "no mutation has a {mistake}"
        );
    }
}

/// Distinct mutations of every sample. A syntax error would stop rustc at once, so they have none.
fn mutants(seed: u64, per_sample: usize) -> BTreeSet<String> {
    let mut random = Random::new(seed);
    let mut mutants = BTreeSet::new();
    for sample in samples() {
        let tokens = tokens(&sample);
        mutants.extend((0..per_sample).map(|_| mutate(&tokens, &mut random)));
    }
    mutants.retain(|source| syn::parse_str::<syn::File>(source).is_ok());
    mutants
}
