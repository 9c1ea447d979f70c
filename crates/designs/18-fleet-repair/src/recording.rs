//! Records every node, minute by minute, for the essay's grid figures.

use crate::system::{Minute, NEEDED, NODES, RACK_SIZE, SystemRun, in_minutes, minutes};
use crate::{knobs, lab};
use design_kit::lab::{KnobValues, SEED};
use design_kit::recording::{Gauge, Grid, Look, Recording};
use sim::secs;

/// Records the first `until` minutes of the lab's first controller. Each column of the grid is a rack.
///
/// # Errors
/// Fails if the run ends before then.
pub fn record(values: &KnobValues, until: f64) -> Result<Recording, String> {
    let system = lab::system(values);
    if until >= in_minutes(system.end()) {
        return Err(format!("the run ends before minute {until}; raise run_lasts"));
    }
    let mut run = SystemRun::new(&system, lab::policy(values.get(&knobs::POLICY), values), SEED);
    let followed = run.simulation.sim.node(0).most_exposed_replicas();
    let (mut looks, mut changes) = ([Look::Healthy; NODES], Vec::new());
    for frame in 0..=until as usize {
        run.simulation.sim.run_until(minutes(frame as u64) + secs(1));
        for (node, look) in looks.iter_mut().enumerate() {
            let now = run.simulation.sim.node(0).look_of(node);
            if std::mem::replace(look, now) != now {
                changes.push((frame, node, now));
            }
        }
    }
    let series = |value: fn(&Minute) -> u32| run.outcome().minutes.iter().map(value).collect();
    let gauges = vec![
        Gauge {
            key: "serving",
            label: "Nodes serving",
            total: NODES as u32,
            needed: Some(NEEDED),
            values: series(|minute| minute.serving),
        },
        Gauge {
            key: "lost",
            label: "Shards lost",
            total: system.shards as u32,
            needed: None,
            values: series(|minute| minute.lost),
        },
    ];
    let (columns, rows) = (NODES / RACK_SIZE, RACK_SIZE);
    Ok(Recording::Grid(Grid {
        columns,
        rows,
        unit: "min",
        step: 1.0,
        changes,
        followed,
        gauges,
    }))
}
