//! Checks an inequality between two lab results across many seeds, to verify comparisons made in the book.

use crate::{finish, read};
use design_schema::page::Compared;
use designs::lab::{Lab, Picture};

/// Number of seeds per comparison.
const RUNS: u64 = 20;

/// Evaluates `p50_hedge < p50_wait storm_factor=2`. Settings after `with` apply only to the second result,
/// which may also be a number.
pub(super) fn compare(lab: &'static (dyn Lab + Sync), words: &[&str]) -> Result<Compared, String> {
    let [one, sign @ ("<" | ">"), other, knobs @ ..] = words else {
        return Err("write RESULT < RESULT [NAME=VALUE …] [with NAME=VALUE …]".into());
    };
    let (both, second) = match knobs.iter().position(|word| *word == "with") {
        Some(at) => (&knobs[..at], &knobs[at + 1..]),
        None => (knobs, &[][..]),
    };
    let number = other.parse::<f64>().ok();
    if number.is_some() && !second.is_empty() {
        return Err(format!(
            "`with` changes the second result, but {other} is a number; remove one of them"
        ));
    }
    let values_with = |second: &[&str]| {
        // Settings for the second result override the shared ones.
        let named = |word: &&&str| !second.iter().any(|own| own.split('=').next() == word.split('=').next());
        read(
            lab,
            &both.iter().filter(named).chain(second).copied().collect::<Vec<_>>(),
        )
    };
    let (first, own) = (values_with(&[])?, values_with(second)?);
    let seeds: Vec<u64> = (1..=RUNS).collect();
    let held = sim::sweep(&seeds, |seed| {
        let run = finish(&mut *lab.start(&first, *seed));
        let a = value(&run, one)?;
        let b = match number {
            Some(number) => number,
            None if second.is_empty() => value(&run, other)?,
            None => value(&finish(&mut *lab.start(&own, *seed)), other)?,
        };
        Ok(if *sign == "<" { a < b } else { a > b })
    });
    let held: Vec<bool> = held.into_iter().collect::<Result<_, String>>()?;
    Ok(Compared { runs: held.len(), held: held.iter().filter(|held| **held).count() })
}

pub(super) fn value(run: &Picture, key: &str) -> Result<f64, String> {
    let fact = run.facts.iter().find(|f| f.key == key);
    fact.map(|f| f.value).ok_or_else(|| {
        let known: Vec<&str> = run.facts.iter().map(|f| f.key.as_str()).collect();
        format!("the lab has no result “{key}”; it has {}", known.join(", "))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn compared(words: &str) -> Result<Compared, String> {
        let lab = crate::design("02").unwrap().0.lab;
        compare(lab, &words.split(' ').collect::<Vec<_>>())
    }

    #[test]
    fn comparison_runs_on_many_seeds() {
        let few = "leaves=20 queries_per_second=20";
        let all = |words: &str| compared(&format!("{words} {few}")).unwrap();
        assert_eq!(all("p99_hedge < p99_wait"), Compared { runs: 20, held: 20 });
        assert_eq!(all("p99_hedge > p99_wait").held, 0);
        assert_eq!((all("p99_hedge > 1").held, all("p99_hedge < 1").held), (20, 0));
        // Compare the same result with and without hedging.
        let own = compared(&format!("extra > extra {few} with hedge_budget=0")).unwrap();
        assert_eq!(own.held, 20);
    }

    #[test]
    fn invalid_comparisons_give_descriptive_errors() {
        for (words, says) in [
            ("p99_hedge", "write RESULT < RESULT"),
            ("p99_hedge = p99_wait", "write RESULT < RESULT"),
            (
                "p99 < p99_wait leaves=3 queries_per_second=20",
                "no result “p99”; it has p50_wait",
            ),
            ("p99_hedge < 40 with leaves=3", "40 is a number"),
            ("p99_hedge < p99_wait leafs=3", "leafs"),
        ] {
            let e = compared(words).unwrap_err();
            assert!(e.contains(says), "{words}: {e}");
        }
    }
}
