//! Records a sample of each node's keys, second by second, for a grid figure.

use crate::system::{Caches, SLICE, Slice, SystemRun, ratio};
use crate::{knobs, lab};
use design_kit::lab::{KnobValues, SEED};
use design_kit::recording::{Gauge, Grid, Limit, Recording, changes};
use sim::Time;

/// How many of a node's keys are drawn.
const ROWS: usize = 10;
/// The sample takes one key in this many, starting with the node's hottest.
const STRIDE: usize = 10;

/// Records the first `until` seconds of the lab's first policy. Each column of the grid is a cache node.
///
/// # Errors
/// Fails if the run ends before then, or if the grid would misrepresent the settings.
pub fn record(values: &KnobValues, until: f64) -> Result<Recording, String> {
    let system = lab::system(values);
    let (columns, frames) = (system.nodes as usize, 0..=until as usize);
    if until + 1.0 >= system.end.as_secs() {
        return Err(format!(
            "the run ends too soon to record second {until}; raise run_lasts"
        ));
    }
    if system.patience != SLICE || system.away > Time::ZERO {
        return Err("the grid shows only queries that fail by timing out after 1 s".into());
    }
    if (system.values as usize) < columns * ROWS * STRIDE {
        return Err(format!("the grid needs {} keys on each node", ROWS * STRIDE));
    }
    let mut run = SystemRun::new(&system, values.get(&knobs::POLICY).build(values), SEED);
    let changes = changes(frames.clone().map(|second| {
        let now = SLICE * second as u64;
        run.sim.run_until(now);
        let caches = run.sim.only::<Caches>();
        let keys = (0..columns).flat_map(|node| (0..ROWS).map(move |row| node + row * STRIDE * columns));
        keys.map(|key| caches.look_of(key, now)).collect()
    }));
    let slices = run.finish().totals().slices;
    let percentage = |key, label, share: fn(&Slice, &Slice) -> f64| {
        let pairs = slices.windows(2).take(frames.end() + 1);
        let shares = pairs.map(|pair| share(&pair[0], &pair[1]));
        Gauge::percent(key, label, Some(Limit::Allowed(0)), shares)
    };
    let gauges = vec![
        // A query times out in the second after the one in which it was sent.
        percentage("late", "Late queries", |second, next| {
            ratio(next.timeouts, second.queries)
        }),
        percentage("errors", "Error rate", |second, _| {
            ratio(second.requests - second.served, second.requests)
        }),
    ];
    Ok(Recording::Grid(Grid {
        columns,
        rows: ROWS,
        headings: Vec::new(),
        unit: "s",
        step: 1.0,
        changes,
        followed: Vec::new(),
        gauges,
    }))
}
