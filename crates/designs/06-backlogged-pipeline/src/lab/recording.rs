//! Records a sample of the messages, minute by minute, for the essay's grid figures.

use crate::lab::{knobs, parameters};
use crate::model::system::journal::{Entry, Step};
use crate::model::system::{DRAINED_LENGTH, INVOICE_SLO, Message, SLICE, System, SystemRun};
use design_kit::journal;
use design_kit::lab::{KnobValues, SEED};
use design_kit::recording::{Format, Gauge, Grid, Limit, Look, Recording, changes};
use sim::Time;
use std::collections::BTreeMap;

/// A column has the first notification of each of this many minutes.
const NOTIFICATION_ROWS: usize = 8;
/// Below them are this many invoices, spread over the same minutes.
const INVOICE_ROWS: usize = 2;
const ROWS: usize = NOTIFICATION_ROWS + INVOICE_ROWS;

/// A message that is drawn, and what became of it.
struct Sample {
    message: Message,
    delivered: Option<Time>,
    discarded: Option<Time>,
}

impl Sample {
    fn look(&self, system: &System, now: Time) -> Look {
        let due = self.message.enqueued_at
            + if self.message.is_invoice {
                INVOICE_SLO
            } else {
                system.ttl
            };
        match self.delivered.filter(|at| *at <= now) {
            Some(at) if at <= due => Look::Healthy,
            Some(_) => Look::Broken,
            None if now < self.message.enqueued_at => Look::Absent,
            None if self.discarded.is_some_and(|at| at <= now) => Look::Incomplete,
            None if now <= due => Look::Busy,
            None => Look::Down,
        }
    }
}

fn cell_of(message: Message) -> usize {
    let minute = (message.enqueued_at.as_ns() / SLICE.as_ns()) as usize;
    let (column, offset) = (minute / NOTIFICATION_ROWS, minute % NOTIFICATION_ROWS);
    let row = if message.is_invoice {
        NOTIFICATION_ROWS + offset * INVOICE_ROWS / NOTIFICATION_ROWS
    } else {
        offset
    };
    column * ROWS + row
}

/// Follows the first message that falls in each cell.
fn follow(samples: &mut BTreeMap<usize, Sample>, at: Time, &Entry { message, step }: &Entry) {
    let sample = samples
        .entry(cell_of(message))
        .or_insert(Sample { message, delivered: None, discarded: None });
    if sample.message.key != message.key {
        return;
    }
    if step.is_discard() {
        sample.discarded = Some(at);
    } else if matches!(step, Step::Delivered) {
        sample.delivered = Some(at);
    }
}

/// Records the first `until` minutes of the lab's first policy. The columns are in order of arrival.
///
/// # Errors
/// Fails if the run ends before then, or if the grid would misrepresent the settings.
pub fn record(values: &KnobValues, until: f64) -> Result<Recording, String> {
    let (system, minutes) = (parameters::system(values), until as usize);
    if SLICE * minutes as u64 > system.end {
        return Err(format!("the run ends before minute {until}; raise run_lasts"));
    }
    if system.customers_retry || system.burst > 0 || system.spike > 1.0 || system.rate <= 0.0 {
        return Err("the grid samples every minute equally, so it needs steady arrivals".into());
    }
    let run = SystemRun::new(&system, values.get(&knobs::POLICY).build(values), SEED);
    let (totals, samples) = journal::fold(|| run.finish().totals(), follow);
    let columns = minutes.div_ceil(NOTIFICATION_ROWS);
    let changes = changes((0..=minutes as u64).map(|minute| {
        let look = |sample: &Sample| sample.look(&system, SLICE * minute);
        (0..columns * ROWS)
            .map(|cell| samples.get(&cell).map_or(Look::Absent, look))
            .collect()
    }));
    // A frame shows the totals at the start of its minute.
    let (mut backlog, mut expired) = (vec![0], vec![0]);
    for (minute, slice) in totals.slices.iter().take(minutes).enumerate() {
        let is_drained = slice.queue_length <= DRAINED_LENGTH;
        backlog.push(if is_drained { 0 } else { slice.queue_length as u32 });
        expired.push(expired[minute] + slice.wasted as u32);
    }
    let peak = backlog.iter().copied().fold(1, u32::max);
    let notifications = totals.span(Time::ZERO, SLICE * minutes as u64).notifications.max(1) as u32;
    Ok(Recording::Grid(Grid {
        columns,
        rows: ROWS,
        headings: vec![(0, "Notifications".into()), (NOTIFICATION_ROWS, "Invoices".into())],
        unit: "min",
        step: 1.0,
        changes,
        followed: Vec::new(),
        gauges: vec![
            Gauge {
                key: "backlog",
                label: "Backlog",
                format: Format::Count,
                total: peak,
                limit: Some(Limit::Allowed(0)),
                values: backlog,
            },
            Gauge {
                key: "expired",
                label: "Sent late",
                format: Format::OutOfTotal,
                total: notifications,
                limit: Some(Limit::Allowed(0)),
                values: expired,
            },
        ],
    }))
}
