//! Rules out most of a large system's parameters before the sensitivity analysis, by testing them in groups.
//!
//! If a verdict holds with a dozen parameters all at their extreme, each of them alone is taken not to reverse it. A
//! group that does not pass is halved and tested again. One change can hide another's effect, as when fewer workers
//! protect a database, so small systems are not screened.

use crate::check;
use crate::description::System;
use crate::executor::Executor;
use crate::parameters::{Better, Parameter, Tunable};
use crate::sensitivity::extremes;

/// A search with fewer trials than this is fast enough without screening.
const MIN_TRIALS: usize = 80;
const GROUP_SIZE: usize = 12;

/// A parameter, by index, and the value to try.
type Change = (usize, f64);

/// Returns the parameters that may reverse the verdict. `holds` says whether a system clearly has the current verdict.
pub async fn screen(
    executor: &Executor,
    system: &System,
    mut parameters: Vec<Parameter>,
    is_good: bool,
    holds: impl Fn(&System) -> bool + Sync,
) -> Vec<Parameter> {
    // Monotonic changes all push the same way. The others are kept apart from them, and by direction.
    let mut kinds: [Vec<Change>; 3] = Default::default();
    for (i, parameter) in parameters.iter().enumerate() {
        for factor in extremes(parameter, Some(is_good)) {
            let kind = match parameter.better {
                Better::More | Better::Less => 0,
                Better::Either => 1 + usize::from(factor > 1.0),
            };
            kinds[kind].push((i, parameter.times(factor)));
        }
    }
    if kinds.iter().map(Vec::len).sum::<usize>() < MIN_TRIALS {
        return parameters;
    }
    let passes = |group: &Vec<Change>| {
        let apply = |varied: System, (i, value): &Change| varied.with(&parameters[*i].key, *value);
        let varied = group.iter().fold(system.clone(), apply);
        check::call_graph(&varied).is_ok() && holds(&varied)
    };
    let mut groups: Vec<Vec<Change>> = kinds.iter().flat_map(|changes| deal(changes, GROUP_SIZE)).collect();
    let mut is_suspect = vec![false; parameters.len()];
    while !groups.is_empty() {
        // The search itself starts by trying each remaining parameter alone.
        let (small, large): (Vec<_>, Vec<_>) = groups.into_iter().partition(|group| group.len() <= 2);
        small.iter().flatten().for_each(|(i, _)| is_suspect[*i] = true);
        let passed = executor.sweep(&large, passes).await;
        let failed = large.iter().zip(passed).filter(|(_, passed)| !passed);
        groups = failed
            .flat_map(|(group, _)| deal(group, group.len().div_ceil(2)))
            .collect();
    }
    let mut is_suspect = is_suspect.into_iter();
    parameters.retain(|_| is_suspect.next() == Some(true));
    parameters
}

/// Deals changes out like cards, which separates those of one component: their effects would multiply.
fn deal(changes: &[Change], size: usize) -> Vec<Vec<Change>> {
    let hands = changes.len().div_ceil(size);
    let hand = |first: usize| changes.iter().skip(first).step_by(hands).copied().collect();
    (0..hands).map(hand).collect()
}
