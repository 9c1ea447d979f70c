//! Records the machines of each stage, for the essay's grid figure.

use crate::lab::{self, knobs};
use crate::model::system::{Fleet, System, in_hours, minutes};
use design_kit::lab::{KnobValues, SEED};
use design_kit::recording::{Format, Gauge, Grid, Limit, Look, Recording, changes};
use sim::secs;

const COLUMNS: usize = 20;
/// A cell shows the first of this many machines. The gauges count all of them.
const MACHINES_PER_CELL: usize = 10;
const MINUTES_PER_FRAME: u64 = 15;

/// Records the first `until` hours of the lab's first plan.
///
/// # Errors
/// Fails if the run ends before then, or if a cell's machines would not all share the same fate.
pub fn record(values: &KnobValues, until: f64) -> Result<Recording, String> {
    let plan = values.get(&knobs::PLAN);
    let system = lab::system(plan, values);
    if until >= in_hours(system.end) {
        return Err(format!("the run ends by hour {until}; raise run_lasts"));
    }
    if system.fault.is_some_and(|fault| fault.region.is_some()) || system.kill_switch_coverage < 1.0 {
        return Err("the grid can't show a regional fault or a partly working kill switch; use a chart".into());
    }
    let layout = Layout::of(&system)?;
    let mut run = lab::start_plan(plan, values, SEED);
    let mut looks = vec![Look::Healthy; system.machines as usize];
    let (mut frames, mut reached, mut failed) = (Vec::new(), Vec::new(), Vec::new());
    // A canary can crash and recover between two frames, so look every minute.
    for minute in 0..=(until * 60.0) as u64 {
        let now = minutes(minute) + secs(1);
        run.sim.run_until(now);
        let fleet = run.sim.only::<Fleet>();
        for (machine, look) in looks.iter_mut().enumerate() {
            *look = with_history(*look, fleet.look_of(machine, now));
        }
        if minute.is_multiple_of(MINUTES_PER_FRAME) {
            let count = |test: fn(&&Look) -> bool| looks.iter().filter(test).count() as u32;
            reached.push(count(|look| **look != Look::Healthy));
            failed.push(count(|look| matches!(look, Look::Down | Look::Broken)));
            frames.push(layout.cells(&looks));
        }
    }
    let total = system.machines;
    Ok(Recording::Grid(Grid {
        columns: COLUMNS,
        rows: layout.machines.len() / COLUMNS,
        headings: layout.headings,
        unit: "h",
        step: in_hours(minutes(MINUTES_PER_FRAME)),
        changes: changes(frames),
        followed: Vec::new(),
        gauges: vec![
            Gauge {
                key: "reached",
                label: "Got the change",
                format: Format::OutOfTotal,
                total,
                limit: None,
                values: reached,
            },
            Gauge {
                key: "failed",
                label: "Failed so far",
                format: Format::OutOfTotal,
                total,
                limit: Some(Limit::Allowed(0)),
                values: failed,
            },
        ],
    }))
}

/// Keeps a mark on a reverted machine, so that the last frame shows how far the change got: `Broken` if the machine
/// had failed, and otherwise `Flagged`.
fn with_history(before: Look, now: Look) -> Look {
    match (before, now) {
        (Look::Down | Look::Broken, Look::Healthy) => Look::Broken,
        (Look::Incomplete | Look::Busy | Look::Flagged, Look::Healthy) => Look::Flagged,
        _ => now,
    }
}

/// The grid's rows. Each stage starts a new one, under its own heading.
struct Layout {
    /// The machine that each cell shows, row by row.
    machines: Vec<Option<usize>>,
    headings: Vec<(usize, String)>,
}

impl Layout {
    fn of(system: &System) -> Result<Layout, String> {
        let (mut machines, mut headings, mut first) = (Vec::new(), Vec::new(), 0);
        for stage in 0..=system.stages.len() {
            let end = system.reach(stage);
            if end == first || !end.is_multiple_of(MACHINES_PER_CELL) {
                return Err(format!(
                    "each stage must add a positive multiple of {MACHINES_PER_CELL} machines"
                ));
            }
            let heading = match (stage, stage == system.stages.len()) {
                (0, true) => "Every machine".into(),
                (0, false) => "Stage 1: canary".into(),
                (_, true) => "The rest".into(),
                (_, false) => format!("Stage {}", stage + 1),
            };
            headings.push((machines.len() / COLUMNS, heading));
            machines.extend((first..end).step_by(MACHINES_PER_CELL).map(Some));
            machines.resize(machines.len().next_multiple_of(COLUMNS), None);
            first = end;
        }
        Ok(Layout { machines, headings })
    }

    /// Each cell's look, down each column in turn.
    fn cells(&self, looks: &[Look]) -> Vec<Look> {
        (0..COLUMNS)
            .flat_map(|column| self.machines.iter().skip(column).step_by(COLUMNS))
            .map(|machine| machine.map_or(Look::Absent, |machine| looks[machine]))
            .collect()
    }
}
