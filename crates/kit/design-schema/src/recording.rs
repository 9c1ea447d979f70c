//! Recorded runs, which the essays' live figures replay. A recording says what happened, and the page only draws it.

use serde::Serialize;

/// The start of one run.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(tag = "drawing", rename_all = "lowercase")]
pub enum Recording {
    /// Attempts that pass through one queue.
    Queue(Queue),
    /// Machines, or other things such as writes, that change state.
    Grid(Grid),
}

/// A first-in, first-out queue in front of one worker. Its own times are in seconds.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Queue {
    /// How many attempts the worker can complete each second.
    pub capacity: f64,
    /// How long a caller waits for an attempt.
    pub timeout: f64,
    /// How many attempts can wait, if the queue is bounded.
    pub limit: Option<usize>,
    /// When the worker stops, and when it resumes.
    pub stall: Option<(f64, f64)>,
    /// Every attempt, in the order in which they are sent.
    pub attempts: Vec<Attempt>,
}

/// One attempt. Times are in hundredths of a second, and a delay is `None` if the recording ends before it does.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(into = "AttemptRow")]
pub struct Attempt {
    /// When it is sent.
    pub sent: u32,
    /// For a retry, the delay since the previous attempt failed.
    pub backoff: Option<u32>,
    /// The delay from sending it until the worker starts it.
    pub started: Option<u32>,
    /// The delay from sending it until the worker finishes it.
    pub finished: Option<u32>,
    /// The delay from sending it until it times out, if it does.
    pub timed_out: Option<u32>,
    /// Whether it finds the queue full.
    pub is_rejected: bool,
}

/// A page holds thousands of attempts, so each is an array instead of an object. Its fourth item counts from the
/// third, because small numbers compress better.
type AttemptRow = (u32, Option<u32>, Option<u32>, Option<u32>, Option<u32>, bool);

impl From<Attempt> for AttemptRow {
    fn from(Attempt { sent, backoff, started, finished, timed_out, is_rejected }: Attempt) -> Self {
        let work = started.zip(finished).map(|(started, finished)| finished - started);
        (sent, backoff, started, work, timed_out, is_rejected)
    }
}

/// Machines in a grid, numbered down each column in turn, and sampled in frames.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Grid {
    /// The number of columns.
    pub columns: usize,
    /// The number of machines in a column.
    pub rows: usize,
    /// Headings that divide the grid, each with the first row below it.
    pub headings: Vec<(usize, String)>,
    /// The unit of time: `min`.
    pub unit: &'static str,
    /// The time between frames.
    pub step: f64,
    /// A frame, a machine, and how it looks from that frame on. Every machine starts healthy.
    pub changes: Vec<(usize, usize, Look)>,
    /// A few machines whose story an essay can follow.
    pub followed: Vec<usize>,
    /// At least one total for the whole grid.
    pub gauges: Vec<Gauge>,
}

/// How a machine is drawn. The figure's legend says what each look means in its design.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Look {
    /// Working.
    Healthy,
    /// Working, but marked in some way.
    Flagged,
    /// Working, but missing something.
    Incomplete,
    /// Not working.
    Down,
    /// Being worked on.
    Busy,
    /// Not working, even after an intervention.
    Broken,
    /// Not drawn.
    Absent,
}

/// A value that changes with the frames.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Gauge {
    /// Its name in a figure's declaration: `lost`.
    pub key: &'static str,
    /// Its name for readers: `Shards lost`.
    pub label: &'static str,
    /// How its value is written.
    pub format: Format,
    /// The value that fills its bar.
    pub total: u32,
    /// Which values are acceptable. Without a limit, no value is good or bad, and the gauge stays blue.
    #[serde(flatten)]
    pub limit: Option<Limit>,
    /// The value in each frame.
    pub values: Vec<u32>,
}

impl Gauge {
    /// Shows each frame's share, from 0 to 1, as the nearest whole percentage. The limit is a percentage.
    pub fn percent(
        key: &'static str,
        label: &'static str,
        limit: Option<Limit>,
        shares: impl IntoIterator<Item = f64>,
    ) -> Self {
        let values = shares.into_iter().map(|share| (100.0 * share).round() as u32).collect();
        Self { key, label, format: Format::Percent, total: 100, limit, values }
    }
}

/// How a gauge's value is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Format {
    /// `80 of 200`, where there is room for the total.
    OutOfTotal,
    /// `80`. The total only scales the bar.
    Count,
    /// `80%`.
    Percent,
    /// `yes` for 1, and `no` for 0.
    YesNo,
}

/// Where a gauge turns red.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Limit {
    /// The lowest acceptable value.
    Needed(u32),
    /// The highest acceptable value.
    Allowed(u32),
}

/// Reduces each frame's looks to [`Grid::changes`].
pub fn changes(frames: impl IntoIterator<Item = Vec<Look>>) -> Vec<(usize, usize, Look)> {
    let (mut previous, mut changes) = (Vec::new(), Vec::new());
    for (frame, looks) in frames.into_iter().enumerate() {
        for (machine, look) in looks.iter().enumerate() {
            if look != previous.get(machine).unwrap_or(&Look::Healthy) {
                changes.push((frame, machine, *look));
            }
        }
        previous = looks;
    }
    changes
}
