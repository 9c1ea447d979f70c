//! Records the lab's hedging side for the essay's grid figures. A budget of 0 stands for no hedging.

use crate::lab::{self, knobs};
use crate::model::policy::{Action, Policy};
use crate::model::rules::NeverHedge;
use crate::model::system::journal::{Entry, Response, Step};
use crate::model::system::{Cell, CellRun, Leaf};
use design_kit::journal;
use design_kit::lab::{KnobValues, SEED};
use design_kit::recording::{Format, Gauge, Grid, Limit, Look, Recording, changes};
use sim::parts::ratio;
use sim::{Time, ms};

const COLUMNS: usize = 20;
const STORM_FRAMES_PER_SECOND: usize = 5;

/// With a storm, records every machine's queue for `until` seconds. Otherwise, records one slow query's requests for
/// `until` milliseconds.
///
/// # Errors
/// Fails if the recording would outlast the run or the query's deadline, or if it has no look for what happens.
pub fn record(values: &KnobValues, until: f64) -> Result<Recording, String> {
    let policy = lab::hedging(values);
    let grid = if values.get(&knobs::STORM_FACTOR) > 1.0 {
        queues(&lab::cell(values, &lab::STORM_PHASES), policy, until)
    } else {
        one_query(&lab::cell(values, &lab::STEADY_PHASES), policy, until)
    };
    grid.map(Recording::Grid)
}

/// Follows the query that has the p90 latency without hedging, so that every policy is shown on the same query.
fn one_query(cell: &Cell, policy: Box<dyn Policy>, until: f64) -> Result<Grid, String> {
    if until > cell.deadline.as_ms() {
        return Err(format!("the query ends before {until} ms; raise deadline"));
    }
    let followed = p90_arrival(cell);
    let (_, steps) = journal::fold(
        || CellRun::new(cell, policy, SEED).sim.run_until(followed + cell.deadline),
        move |steps: &mut Vec<_>, at, entry: &Entry| match *entry {
            Entry::Request { began, shard, step } if began == followed => steps.push((at - began, shard, step)),
            _ => {}
        },
    );
    let mut steps = steps.into_iter().peekable();
    let mut looks = vec![Look::Down; cell.leaves as usize];
    let mut frames = Vec::new();
    for now in (0..=until as u64).map(ms) {
        while let Some((_, shard, step)) = steps.next_if(|(at, ..)| *at <= now) {
            looks[usize::from(shard)] = match step {
                Step::Decided { action: Action::Hedge, .. } => Look::Broken,
                Step::Decided { .. } => continue,
                Step::Responded { .. } if looks[usize::from(shard)] == Look::Broken => Look::Flagged,
                Step::Responded { .. } => Look::Healthy,
                Step::Rejected { .. } => return Err("the grid cannot show a rejected request; raise queue".into()),
            };
        }
        frames.push(looks.clone());
    }
    let waiting = Gauge {
        key: "waiting",
        label: "Shards left",
        format: Format::OutOfTotal,
        total: cell.leaves,
        limit: Some(Limit::Allowed(0)),
        values: count(&frames, &[Look::Down, Look::Broken]),
    };
    // One shard in 100 is too thin to see in a strip, but it blocks the user as much as all of them.
    let values = waiting.values.iter().map(|&shards| shards.min(1)).collect();
    let user = Gauge {
        key: "user",
        label: "User waiting",
        format: Format::YesNo,
        total: 1,
        limit: Some(Limit::Allowed(0)),
        values,
    };
    Ok(grid(&frames, "ms", 1.0, vec![waiting, user]))
}

/// When the query with the p90 latency arrives, among those that the lab reports on without hedging.
pub(crate) fn p90_arrival(cell: &Cell) -> Time {
    let warm_up = cell.phases[0];
    let (_, mut responses) = journal::fold(
        || CellRun::new(cell, Box::new(NeverHedge), SEED).finish(),
        move |responses: &mut Vec<Response>, _, entry: &Entry| match entry {
            Entry::Finished(response) if response.began >= warm_up => responses.push(*response),
            _ => {}
        },
    );
    responses.sort_by_key(|response| response.latency);
    responses[(responses.len() * 9).div_ceil(10) - 1].began
}

/// Samples the length of every machine's queue.
fn queues(cell: &Cell, policy: Box<dyn Policy>, until: f64) -> Result<Grid, String> {
    if cell.phases.iter().all(|end| end.as_secs() < until) {
        return Err(format!("the run ends before {until} s; end the figure sooner"));
    }
    if cell.machine_down || cell.queue == 0 {
        return Err("a machine that is down or cannot queue would look healthy; change machine_off or queue".into());
    }
    let look = |leaf: &Leaf| match leaf.queued {
        0 => Look::Healthy,
        queued if 2 * queued < cell.queue => Look::Flagged,
        _ => Look::Down,
    };
    let mut run = CellRun::new(cell, policy, SEED);
    let (mut frames, mut sent, mut hedged) = (Vec::new(), Vec::new(), Vec::new());
    for frame in 0..=(until * STORM_FRAMES_PER_SECOND as f64) as usize {
        run.sim.run_until(ms((1_000 * frame / STORM_FRAMES_PER_SECOND) as u64));
        frames.push(run.sim.each::<Leaf>().map(look).collect());
        let phases = run.totals();
        let hedges: u64 = phases.iter().map(|phase| phase.hedges).sum();
        let requests: u64 = phases.iter().map(|phase| phase.requests).sum();
        sent.push((hedges, requests));
        // Count over the last second, as the budget does. A hedged request can fall in a later second than its original.
        let (earlier_hedges, earlier_requests) = sent[frame.saturating_sub(STORM_FRAMES_PER_SECOND)];
        hedged.push(ratio(hedges - earlier_hedges, requests - earlier_requests).min(1.0));
    }
    let gauges = vec![
        Gauge::percent("hedged", "Hedged", None, hedged),
        Gauge {
            key: "long",
            label: "Long queues",
            format: Format::OutOfTotal,
            total: 2 * cell.leaves,
            limit: Some(Limit::Allowed(0)),
            values: count(&frames, &[Look::Down]),
        },
    ];
    Ok(grid(&frames, "s", 1.0 / STORM_FRAMES_PER_SECOND as f64, gauges))
}

/// How many cells of each frame have one of these looks.
fn count(frames: &[Vec<Look>], wanted: &[Look]) -> Vec<u32> {
    let in_frame = |looks: &Vec<Look>| looks.iter().filter(|look| wanted.contains(look)).count() as u32;
    frames.iter().map(in_frame).collect()
}

/// Lays each frame out row by row. A smaller cell gets as many rows as the brief's, so that a figure keeps its height.
fn grid(frames: &[Vec<Look>], unit: &'static str, step: f64, gauges: Vec<Gauge>) -> Grid {
    let rows = frames[0].len().max(Cell::default().leaves as usize).div_ceil(COLUMNS);
    let changes = changes(frames.iter().map(|looks| {
        (0..COLUMNS * rows)
            .map(|place| {
                *looks
                    .get(place % rows * COLUMNS + place / rows)
                    .unwrap_or(&Look::Absent)
            })
            .collect()
    }));
    Grid {
        columns: COLUMNS,
        rows,
        headings: Vec::new(),
        unit,
        step,
        changes,
        followed: Vec::new(),
        gauges,
    }
}
