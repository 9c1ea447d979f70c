//! A fault from moment to moment, for whoever watches it.

use crate::description::{Kind, Part, System};
use crate::flow;
use crate::run::{Level, Run, Scale};
use serde::{Deserialize, Serialize};

/// The number of slices that are shown at full resolution.
const DETAILED: usize = 90;

/// How a part is doing, at the size of the real system.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct State {
    pub(crate) per_s: f32,
    /// The share of its slots that are in use.
    pub(crate) busy: f32,
    pub(crate) waiting: f32,
    /// The share of its answers that a cache lacks.
    pub(crate) cold: f32,
}

impl State {
    /// Of each part at the peak of an ordinary day, by arithmetic.
    pub(crate) fn usual(system: &System) -> Vec<State> {
        let each = flow::visits(system).into_iter().zip(flow::busy(system, true));
        each.map(|(visits, busy)| State {
            per_s: (visits * system.load.per_s) as f32,
            busy: busy as f32,
            waiting: 0.0,
            cold: 0.0,
        })
        .collect()
    }
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Moment {
    /// Since the fault began: the end of a slice.
    pub(crate) seconds: f64,
    /// Of the users who came in the slice; none where nobody did.
    pub(crate) in_time: Option<f32>,
    pub(crate) parts: Vec<State>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Course(pub(crate) Vec<Moment>);

impl Course {
    /// Did what waits grow by a tenth in the last quarter of the run?
    pub(crate) fn piles_up(&self) -> bool {
        let waiting = |moment: &Moment| moment.parts.iter().map(|part| part.waiting).sum::<f32>();
        let [before, last] =
            [self.0.get(self.0.len() * 3 / 4), self.0.last()].map(|moment| moment.map_or(0.0, waiting));
        last > 1.1 * before && before > 0.0
    }

    /// The mean of so many `runs`, from the `first` slice on. The fault `begins` with another.
    pub(crate) fn of(
        run: &Run,
        system: &System,
        scale: &Scale,
        runs: f64,
        slice: f64,
        first: usize,
        begins: usize,
    ) -> Course {
        let state = |(part, level): (&Part, &Level)| {
            let real = |sum: f64| sum * scale.by / runs;
            State {
                per_s: (real(level.requests) / slice) as f32,
                busy: (real(level.held) / slice / (part.machines() * part.slots)) as f32,
                waiting: real(level.waiting) as f32,
                cold: if let Kind::Cache { hot, .. } = part.kind {
                    (real(level.lacks) / hot) as f32
                } else {
                    0.0
                },
            }
        };
        let moment = |at: usize| Moment {
            seconds: (at as f64 + 1.0 - begins as f64) * slice,
            in_time: (run.users[at].asked > 0.0).then(|| run.users[at].share() as f32),
            parts: system.parts.iter().zip(&run.levels[at]).map(state).collect(),
        };
        // A run that was flooded did not reach its last slices.
        let is_reached = |at: &usize| !run.is_flooded || run.levels[*at].iter().any(|level| level.requests > 0.0);
        // Thin out the tail of an extended run, so that it stays quick to draw and to replay.
        let is_shown = |at: &usize| *at < DETAILED || at.is_multiple_of(run.users.len().div_ceil(DETAILED));
        Course(
            (first..run.users.len())
                .take_while(is_reached)
                .filter(is_shown)
                .map(moment)
                .collect(),
        )
    }
}
