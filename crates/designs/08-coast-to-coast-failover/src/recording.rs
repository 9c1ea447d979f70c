//! Records what becomes of each coast's writes, for a grid figure.
//!
//! Time runs down each column, and then from left to right. A coast has a row for each tenth of the writes that it
//! sends, so every cell stands for about the same number of writes. It shows the batch in the middle of its period.

use crate::parameters::{Parameters, from_seconds};
use crate::policy::Site;
use crate::system::FailoverRun;
use crate::system::journal::{BatchEntry, BatchStep};
use design_kit::journal;
use design_kit::lab::{KnobValues, SEED};
use design_kit::recording::{Format, Gauge, Grid, Limit, Look, Recording, changes};
use sim::Time;
use std::collections::BTreeMap;

const COLUMNS: usize = 20;
const ROWS: usize = 10;
/// Seconds between frames.
const STEP: f64 = 0.5;

/// The state of the databases at one moment.
struct Frame {
    at: Time,
    replicated_entries: usize,
    is_promoted: bool,
    stranded: u32,
}

impl Frame {
    fn of(run: &FailoverRun, at: Time) -> Frame {
        let outcome = run.outcome();
        Frame {
            at,
            replicated_entries: run.replicated_entries(),
            is_promoted: outcome.promotions > 0,
            stranded: outcome.stranded as u32,
        }
    }
}

#[derive(Default)]
struct Batch {
    writes: u32,
    /// The database that accepted it, and its position in that log.
    accepted: Option<(Site, usize)>,
    is_acknowledged: bool,
}

impl Batch {
    fn look(&self, frame: &Frame) -> Look {
        match self.accepted.filter(|_| self.is_acknowledged) {
            None => Look::Incomplete,
            Some((Site::West, _)) => Look::Busy,
            Some((_, position)) if position < frame.replicated_entries => Look::Healthy,
            Some(_) if frame.is_promoted => Look::Down,
            Some(_) => Look::Flagged,
        }
    }
}

/// The East's batches and the West's, by the time when they were sent.
type Batches = [BTreeMap<Time, Batch>; 2];

/// Records the first `until` seconds with the lab's timeouts.
///
/// # Errors
/// Fails if the run ends before then, or if the grid would misrepresent it.
pub fn record(values: &KnobValues, until: f64) -> Result<Recording, String> {
    let parameters = Parameters::from_knobs(values);
    let setup = parameters.setup(SEED);
    let east_rows = parameters.east_share as usize / 10;
    if until > setup.end.as_secs() {
        return Err(format!(
            "the run ends after {} s; record less of it",
            setup.end.as_secs()
        ));
    }
    if parameters.east_share % 10.0 != 0.0 || !(1..ROWS).contains(&east_rows) {
        return Err("each row is a tenth of the writes; set east_share to a multiple of 10, from 10 to 90".into());
    }
    if parameters.crash > 0.0 {
        return Err("the grid can't show writes that a crash erases; remove crash".into());
    }
    let mut run = FailoverRun::new(&setup, || Box::new(parameters.policy()), SEED);
    let times = (0..=(until / STEP) as u32).map(|frame| from_seconds(f64::from(frame) * STEP));
    let (frames, batches) = journal::fold(|| run.frames(times, Frame::of), note);
    let cells = cells(&batches, [east_rows, ROWS - east_rows], until);
    let changes = changes(frames.iter().map(|frame| {
        let look = |cell: &Option<(&Time, &Batch)>| match cell {
            Some((sent, batch)) if **sent <= frame.at => batch.look(frame),
            _ => Look::Absent,
        };
        cells.iter().map(look).collect()
    }));
    Ok(Recording::Grid(Grid {
        columns: COLUMNS,
        rows: ROWS,
        headings: vec![
            (0, "East users’ writes".into()),
            (east_rows, "West users’ writes".into()),
        ],
        unit: "s",
        step: STEP,
        changes,
        followed: Vec::new(),
        gauges: gauges(&batches, &frames, until),
    }))
}

fn note(batches: &mut Batches, _: Time, entry: &BatchEntry) {
    let batch = batches[usize::from(entry.coast == Site::West)]
        .entry(entry.sent)
        .or_default();
    match entry.step {
        BatchStep::Sent { writes, .. } => batch.writes = writes,
        BatchStep::Accepted { by, position } => batch.accepted = Some((by, position)),
        BatchStep::Acknowledged => batch.is_acknowledged = true,
    }
}

/// The batch that each cell shows, given each coast's number of rows.
fn cells(batches: &Batches, rows: [usize; 2], until: f64) -> Vec<Option<(&Time, &Batch)>> {
    let mut cells = Vec::new();
    for column in 0..COLUMNS {
        for (coast, rows) in batches.iter().zip(rows) {
            for row in 0..rows {
                let middle = column as f64 + (row as f64 + 0.5) / rows as f64;
                cells.push(
                    coast
                        .range(..=from_seconds(until * middle / COLUMNS as f64))
                        .next_back(),
                );
            }
        }
    }
    cells
}

/// Counts every write, including those in batches that no cell shows.
fn gauges(batches: &Batches, frames: &[Frame], until: f64) -> Vec<Gauge> {
    let sent_by = |at: Time| {
        batches
            .iter()
            .flat_map(move |coast| coast.range(..=at))
            .map(|(_, batch)| batch)
    };
    let failed_by = |at| {
        sent_by(at)
            .filter(|batch| !batch.is_acknowledged)
            .map(|batch| batch.writes)
            .sum()
    };
    let total = sent_by(from_seconds(until)).map(|batch| batch.writes).sum();
    let gauge = |key, label, value: &dyn Fn(&Frame) -> u32| Gauge {
        key,
        label,
        format: Format::OutOfTotal,
        total,
        limit: Some(Limit::Allowed(0)),
        values: frames.iter().map(value).collect(),
    };
    vec![
        gauge("stranded", "Stranded", &|frame| frame.stranded),
        gauge("failed", "Failed", &|frame| failed_by(frame.at)),
    ]
}
