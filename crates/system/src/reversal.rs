//! What would reverse a verdict: each number is turned alone, on the same luck, and those that turn it soonest are kept.

use crate::numbers::{Better, Number};

/// How far a number is turned, and how many are kept.
pub(crate) const FURTHEST: f64 = 4.0;
const KEPT: usize = 5;
/// Halvings of the way: after five a value is known to about a twentieth.
const ROUNDS: usize = 5;

/// A number, and the nearest value that was seen to reverse the verdict.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Reversal {
    pub(crate) number: Number,
    pub(crate) value: f64,
    /// Factors: one that does not reverse it, and the one of `value`.
    between: [f64; 2],
}

/// The nearest first. `is_good`: is the verdict a good one for users? Then only what is worse for them can reverse it; none: anything can.
pub(crate) fn nearest(
    numbers: Vec<Number>,
    is_good: Option<bool>,
    reverses: impl Fn(&str, f64) -> bool + Sync,
) -> Vec<Reversal> {
    let mut open = Vec::new();
    for number in numbers {
        for (factor, way) in [(FURTHEST, Better::More), (FURTHEST.recip(), Better::Less)] {
            let may = number.better == Better::Either || is_good != Some(number.better == way);
            let value = number.times(factor);
            if may && value != number.value {
                open.push(Reversal { number: number.clone(), value, between: [1.0, factor] });
            }
        }
    }
    let mut found: Vec<Reversal> = sim::sweep(&open, |one| reverses(&one.number.key, one.value).then(|| one.clone()))
        .into_iter()
        .flatten()
        .collect();
    for round in 0..=ROUNDS {
        found.sort_by(|a, b| a.distance().total_cmp(&b.distance()));
        // What does not reverse it before the last of those that are kept is not followed further.
        let last = found.get(KEPT - 1).map_or(f64::INFINITY, Reversal::distance);
        let others = found.split_off(found.len().min(KEPT));
        found.extend(
            others
                .into_iter()
                .filter(|one| round < ROUNDS && one.between[0].max(one.between[0].recip()) < last),
        );
        if round < ROUNDS {
            found = sim::sweep(&found, |one| one.halved(&reverses));
        }
    }
    found
}

impl Reversal {
    fn distance(&self) -> f64 {
        self.number.distance(self.value)
    }

    fn halved(&self, reverses: &impl Fn(&str, f64) -> bool) -> Reversal {
        let [near, far] = self.between;
        let middle = (near * far).sqrt();
        let value = self.number.times(middle);
        let is_new = value != self.number.value && value != self.number.times(near);
        if value == self.value || (is_new && reverses(&self.number.key, value)) {
            Reversal { number: self.number.clone(), value, between: [near, middle] }
        } else {
            Reversal { between: [middle, far], ..self.clone() }
        }
    }
}
