//! One-at-a-time sensitivity analysis: bisects each parameter on a log scale to find where a verdict reverses.

use crate::executor::Executor;
use crate::parameters::{Better, Parameter};
use serde::{Deserialize, Serialize};

/// The largest factor tried, and the number of crossovers reported.
pub(crate) const MAX_FACTOR: f64 = 4.0;
const MAX_REPORTED: usize = 5;
/// Five bisection steps give a resolution of about 5%.
const ROUNDS: usize = 5;

/// The verdict at a trial value.
#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
pub enum Trial {
    Stands,
    Reversed,
    /// The verdict does not apply at this value, but may reverse at a nearer one.
    Beyond,
}

impl From<bool> for Trial {
    fn from(is_reversed: bool) -> Trial {
        if is_reversed { Trial::Reversed } else { Trial::Stands }
    }
}

/// A parameter and the nearest value found to reverse the verdict.
#[derive(Clone, Debug, PartialEq)]
pub struct Crossover {
    pub parameter: Parameter,
    pub value: f64,
}

/// The bisection of one parameter in one direction.
struct Search {
    parameter: Parameter,
    /// The bracket: a factor at which the verdict stands, and one at which it does not.
    between: [f64; 2],
    found: Option<f64>,
    /// The bracket between a factor at which the verdict does not apply and the one that gave `found`.
    skipped: Option<[f64; 2]>,
}

impl Search {
    /// Narrows the bracket. Where the verdict does not apply, the search continues nearer unless `is_outward`.
    fn record(&mut self, factor: f64, trial: Trial, is_outward: bool) {
        match trial {
            Trial::Stands => self.between[0] = factor,
            Trial::Beyond if is_outward => self.between[0] = factor,
            Trial::Beyond => {
                self.skipped = self.skipped.or(self.found.map(|_| [factor, self.between[1]]));
                self.between[1] = factor;
            }
            Trial::Reversed => {
                (self.found, self.skipped) = (Some(self.parameter.times(factor)), None);
                self.between[1] = factor;
            }
        }
    }
}

fn midpoint([near, far]: [f64; 2]) -> f64 {
    (near * far).sqrt()
}

/// The furthest factors to try. If `is_good` is given, a direction that can only reinforce the verdict is skipped.
pub(crate) fn extremes(parameter: &Parameter, is_good: Option<bool>) -> impl Iterator<Item = f64> {
    let ways = [(MAX_FACTOR, Better::More), (MAX_FACTOR.recip(), Better::Less)];
    ways.into_iter().filter_map(move |(factor, way)| {
        let may = parameter.better == Better::Either || is_good != Some(parameter.better == way);
        (may && parameter.times(factor) != parameter.value).then_some(factor)
    })
}

/// Finds crossovers, nearest first. `is_good` says whether the verdict is favourable, if it is one of two.
pub async fn nearest<T: Into<Trial>>(
    executor: &Executor,
    parameters: Vec<Parameter>,
    is_good: Option<bool>,
    with: impl Fn(&str, f64) -> T + Sync,
) -> Vec<Crossover> {
    let mut open = Vec::new();
    for parameter in parameters {
        for factor in extremes(&parameter, is_good) {
            open.push(Search { parameter: parameter.clone(), between: [1.0, factor], found: None, skipped: None });
        }
    }
    let trial = |search: &Search, factor: f64| match search.parameter.times(factor) {
        value if value == search.parameter.value || value == search.parameter.times(search.between[0]) => Trial::Stands,
        value if Some(value) == search.found => Trial::Reversed,
        value => with(&search.parameter.key, value).into(),
    };
    let narrow = async |open: &mut [Search], factor: fn([f64; 2]) -> f64, is_outward: bool| {
        let trials = executor
            .sweep(open, |search| trial(search, factor(search.between)))
            .await;
        for (search, trial) in open.iter_mut().zip(trials) {
            search.record(factor(search.between), trial, is_outward);
        }
    };
    narrow(&mut open, |[_, far]| far, false).await;
    open.retain(|search| search.between[0] != search.between[1]);
    let distance = |search: &Search| {
        search
            .found
            .map_or(f64::INFINITY, |value| search.parameter.distance(value))
    };
    for round in 0..=ROUNDS {
        open.sort_by(|a, b| distance(a).total_cmp(&distance(b)));
        // Prune searches that can no longer be among the nearest.
        let last = open.get(MAX_REPORTED - 1).map_or(f64::INFINITY, distance);
        let others = open.split_off(open.len().min(MAX_REPORTED));
        if round < ROUNDS {
            open.extend(
                others
                    .into_iter()
                    .filter(|search| search.between[0].max(search.between[0].recip()) < last),
            );
            narrow(&mut open, midpoint, false).await;
        }
    }
    // If nothing nearer reversed the verdict, the crossover is in the range that the search skipped.
    let (mut coarse, mut open): (Vec<_>, Vec<_>) = open.into_iter().partition(|search| search.skipped.is_some());
    if !coarse.is_empty() {
        for search in &mut coarse {
            search.between = search.skipped.unwrap_or(search.between);
        }
        for _ in 1..ROUNDS {
            narrow(&mut coarse, midpoint, true).await;
        }
        open.append(&mut coarse);
        open.sort_by(|a, b| distance(a).total_cmp(&distance(b)));
    }
    open.into_iter()
        .filter_map(|Search { parameter, found, .. }| Some(Crossover { parameter, value: found? }))
        .collect()
}
