//! Two runs side by side, which is what every lab and every replay shows.

use crate::lab::{Chart, LabRun, Picture, Table, View};
use crate::playback::{self, Length, Playable, Segment};
use crate::replay::{Layout, Replay};
use crate::simulation::BATCH_EVENTS;
use sim::Time;

/// One side of a comparison.
pub struct Side<R> {
    /// The name of the policy or configuration, as readers see it.
    pub name: &'static str,
    /// Its run.
    pub run: R,
}

/// The names of one side, for a design that needs a different wording in each place.
#[derive(Clone, Copy, Debug)]
pub struct SideNames {
    /// Appended to the keys of its facts.
    pub key: &'static str,
    /// Used in chart legends and as its column's heading.
    pub legend: &'static str,
    /// Appended to the labels of its facts.
    pub label: &'static str,
    /// Used as the subject of a sentence.
    pub subject: &'static str,
}

/// The phase of a run that a comparison reports on.
#[derive(Clone, Debug)]
pub struct ReportedPhase {
    /// The phase's index.
    pub phase: usize,
    /// The start of a sentence about it: "During the fault".
    pub when: String,
    /// The caption of the table.
    pub caption: String,
}

/// Two runs of a system, and how to present them.
pub trait Comparison: Sized + 'static {
    /// Both runs.
    fn runs(&mut self) -> [&mut dyn Playable; 2];

    /// The heading of each side's column.
    fn names(&self) -> [&'static str; 2];

    /// The fraction of the work that both runs have done. See [`progress_until`].
    fn progress(&self) -> f64;

    /// The figures and results so far.
    fn view(&self) -> View;

    /// How a replay arranges the view.
    fn replay_layout(&self) -> Layout;

    /// The [`Column::name`](crate::lab::Column::name) of each side's facts, if it isn't the heading.
    fn fact_names(&self) -> [&'static str; 2] {
        self.names()
    }

    /// How many simulated seconds the lab's animation may cover.
    fn animation_limit(&self) -> f64 {
        f64::INFINITY
    }

    /// Processes about `events` events, half on each side. Returns false once both runs have finished.
    fn advance(&mut self, events: u64) -> bool {
        let [first, second] = self.runs().map(|run| run.advance(events.div_ceil(2)));
        first || second
    }

    /// Hands the runs to a lab, which advances them as it draws.
    fn into_lab_run(self) -> Box<dyn LabRun> {
        Box::new(ComparisonRun { comparison: self, running: true })
    }

    /// Finishes both runs and presents them for `cargo learn replay`.
    fn into_replay(mut self) -> Replay {
        playback::record_if_capturing(&mut self.runs());
        while self.advance(BATCH_EVENTS) {}
        self.replay_layout().apply(self.view(), self.names(), self.fact_names())
    }
}

/// The progress of two runs that have reached the times `now` and both stop at `end`.
pub fn progress_until(now: [Time; 2], end: Time) -> f64 {
    now[0].min(now[1]).as_secs() / end.as_secs()
}

/// A table row's label, and how to format its cell from one side's results.
pub type TableRow<'a, T> = (&'a str, &'a dyn Fn(&T) -> String);

/// Builds a table with a column for each side.
pub fn results_table<T>(caption: &str, names: [&str; 2], results: &[T; 2], rows: &[TableRow<'_, T>]) -> Table {
    let row = |(label, cell): &TableRow<'_, T>| vec![(*label).to_owned(), cell(&results[0]), cell(&results[1])];
    Table {
        caption: caption.into(),
        head: ["", names[0], names[1]].map(String::from).into(),
        rows: rows.iter().map(row).collect(),
    }
}

/// Joins the summaries of both sides. If they are identical, it keeps only one.
pub fn join_summaries([first, second]: [String; 2]) -> String {
    if first == second {
        first
    } else {
        format!("{first} {second}")
    }
}

struct ComparisonRun<C> {
    comparison: C,
    running: bool,
}

impl<C: Comparison> LabRun for ComparisonRun<C> {
    fn advance(&mut self, events: u64) -> bool {
        self.running = self.comparison.advance(events);
        self.running
    }

    fn picture(&self, width: f64) -> Picture {
        self.relabelled_picture(width, &[])
    }

    fn relabelled_picture(&self, width: f64, series: &[String]) -> Picture {
        // Requests can still be in flight after the nominal end, and the picture must not look final yet.
        let done = if self.running {
            self.comparison.progress().min(0.999)
        } else {
            1.0
        };
        let mut view = self.comparison.view();
        for chart in &mut view.charts {
            chart.drawing.relabel(series);
        }
        view.picture(done, width)
    }

    fn segments(&mut self, from: f64, until: f64) -> Vec<Segment> {
        let [from, until] = [from, until].map(|seconds| Time::from_ms_f64((1e3 * seconds).clamp(0.0, 1e9)));
        self.comparison.runs().map(|run| run.segment(from, until)).into()
    }

    fn length(&mut self) -> Option<Length> {
        let limit = self.comparison.animation_limit();
        let lengths = self.comparison.runs().map(|run| run.length());
        let limited = lengths.map(|length| Length { end: length.end.min(limit), ..length });
        limited.into_iter().max_by(|a, b| a.end.total_cmp(&b.end))
    }

    fn charts(&self) -> Vec<Chart> {
        self.comparison.view().charts
    }
}
