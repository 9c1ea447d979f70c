//! What would reverse a verdict: each number is turned alone, on the same luck, and those that turn it soonest are kept.

use crate::crew::Crew;
use crate::numbers::{Better, Number};
use serde::{Deserialize, Serialize};

/// How far a number is turned, and how many are kept.
pub(crate) const FURTHEST: f64 = 4.0;
const KEPT: usize = 5;
/// Halvings of the way: after five a value is known to about a twentieth.
const ROUNDS: usize = 5;

/// What became of a verdict with another value.
#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
pub(crate) enum Turn {
    Stands,
    Reversed,
    /// There is no such verdict any more. It may have been reversed on the way there.
    Beyond,
}

impl From<bool> for Turn {
    fn from(is_reversed: bool) -> Turn {
        if is_reversed { Turn::Reversed } else { Turn::Stands }
    }
}

/// A number, and the nearest value that was seen to reverse the verdict.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Reversal {
    pub(crate) number: Number,
    pub(crate) value: f64,
}

/// The search along one number, one way.
struct Search {
    number: Number,
    /// Factors: one with which the verdict stands, and one with which it does not.
    between: [f64; 2],
    found: Option<f64>,
}

/// The nearest first. `is_good`: is the verdict a good one for users? Then only what is worse for them can reverse it; none: anything can.
pub(crate) async fn nearest<T: Into<Turn>>(
    crew: &Crew,
    numbers: Vec<Number>,
    is_good: Option<bool>,
    with: impl Fn(&str, f64) -> T + Sync,
) -> Vec<Reversal> {
    let mut open = Vec::new();
    for number in numbers {
        for (factor, way) in [(FURTHEST, Better::More), (FURTHEST.recip(), Better::Less)] {
            let may = number.better == Better::Either || is_good != Some(number.better == way);
            if may && number.times(factor) != number.value {
                open.push(Search { number: number.clone(), between: [1.0, factor], found: None });
            }
        }
    }
    let turn = |search: &Search, factor: f64| match search.number.times(factor) {
        value if value == search.number.value || value == search.number.times(search.between[0]) => Turn::Stands,
        value if Some(value) == search.found => Turn::Reversed,
        value => with(&search.number.key, value).into(),
    };
    let narrow = async |open: &mut [Search], factor: fn([f64; 2]) -> f64| {
        let turns = crew.sweep(open, |search| turn(search, factor(search.between))).await;
        for (search, turn) in open.iter_mut().zip(turns) {
            let factor = factor(search.between);
            search.between[usize::from(turn != Turn::Stands)] = factor;
            if turn == Turn::Reversed {
                search.found = Some(search.number.times(factor));
            }
        }
    };
    narrow(&mut open, |[_, far]| far).await;
    open.retain(|search| search.between[0] != search.between[1]);
    let distance = |search: &Search| {
        search
            .found
            .map_or(f64::INFINITY, |value| search.number.distance(value))
    };
    for round in 0..=ROUNDS {
        open.sort_by(|a, b| distance(a).total_cmp(&distance(b)));
        // What stands as far as the last of those that are kept is not followed further.
        let last = open.get(KEPT - 1).map_or(f64::INFINITY, distance);
        let others = open.split_off(open.len().min(KEPT));
        if round < ROUNDS {
            open.extend(
                others
                    .into_iter()
                    .filter(|search| search.between[0].max(search.between[0].recip()) < last),
            );
            narrow(&mut open, |[near, far]| (near * far).sqrt()).await;
        }
    }
    open.into_iter()
        .filter_map(|Search { number, found, .. }| Some(Reversal { number, value: found? }))
        .collect()
}
