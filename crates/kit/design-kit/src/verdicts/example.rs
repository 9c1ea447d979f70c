//! Builds the example that a failed operate step shows: one victim's story, or a chart of an overload.
//!
//! 1. The model notes what happens in the [journal].
//! 2. After a failure, the trial passes a [`FailedRun`] to [`Experiment::example`].
//! 3. The design reruns it to read the journal, chooses a case and returns a [`Draft`] with its [`Story`].
//! 4. The trial folds the story's repeats, and turns it into text and drawings.

mod call;
mod render;
mod repeats;
mod story;
#[cfg(test)]
mod tests;
mod time;

use crate::experiment::{Evidence, Experiment, merged};
use crate::journal;
use crate::trial::Requirement;
use figures::{About, TimeSeries};
use judge::trial::Objective;
use sim::Time;
use std::sync::Arc;

pub use call::Call;
pub use story::{Event, Story};
pub use time::duration;

/// The most rows that an example may have once its repeats are folded. A longer one is left out, because nobody would
/// read it, and shortening it could drop a cause.
pub const MAX_EVENTS: usize = 30;

/// One of the runs on which an answer failed.
pub struct FailedRun<'a, M: Experiment> {
    /// The scenario, and this run's measurements.
    pub evidence: &'a Evidence<M>,
    /// All the runs' measurements, which the verdict describes. If it names an incident, the example must show that one.
    pub pooled: &'a Evidence<M>,
    /// This run's seed.
    pub seed: u64,
    /// The objective that the verdict explains. The example must illustrate this one.
    pub unmet: &'static Objective,
    /// The objective's limit, in the [unit](crate::trial::Metric::unit) of its metric.
    pub limit: f64,
    /// The key of the misconception that the verdict names.
    pub misconception: Option<&'a str>,
    pub(crate) answer: &'a dyn Fn() -> M::Answer,
    pub(crate) requirements: &'a [Arc<dyn Requirement<M>>],
    /// The results of [`Experiment::probe`], which a run is merged into.
    pub(crate) probed: &'a M,
}

impl<M: Experiment> FailedRun<'_, M> {
    /// Repeats the run, and folds its journal into a state that starts at its default.
    ///
    /// Returns `None` if any objective measures differently this time, as it may if the answer keeps state in a static.
    pub fn fold<E: 'static, S: Default + 'static>(&self, read: impl FnMut(&mut S, Time, &E) + 'static) -> Option<S> {
        let scenario = self.evidence.scenario.clone();
        let (run, state) = journal::fold(|| M::run(&scenario.system, self.answer, self.seed), read);
        let again = Evidence { scenario, measured: merged(self.probed, &run) };
        let is_same = |requirement: &Arc<dyn Requirement<M>>| {
            requirement.value(&again).to_bits() == requirement.value(self.evidence).to_bits()
        };
        self.requirements.iter().all(is_same).then_some(state)
    }

    /// Repeats the run, and returns the journal's entries that `keep` accepts. See [`FailedRun::fold`].
    pub fn entries<E: Clone + 'static>(&self, keep: impl Fn(Time, &E) -> bool + 'static) -> Option<Vec<(Time, E)>> {
        self.fold(move |entries: &mut Vec<_>, at, entry: &E| {
            if keep(at, entry) {
                entries.push((at, entry.clone()));
            }
        })
    }
}

/// An example that has yet to be drawn.
pub struct Draft {
    title: String,
    /// How many such cases the run has, and the plural that names them.
    among: Option<(usize, &'static str)>,
    story: Story,
    chart: Option<TimeSeries>,
    cause: Option<TimeSeries>,
    is_spoiler: bool,
}

impl Draft {
    /// One victim's story, which is drawn as a sequence diagram. It must end in an [`Event::failure`].
    pub fn story(title: impl Into<String>, story: Story) -> Draft {
        Draft { title: title.into(), among: None, story, chart: None, cause: None, is_spoiler: false }
    }

    /// A chart of the run. A terminal shows only the `moments`, so they must make sense without it, and end in an
    /// [`Event::failure`]. `build` receives the chart's title and description.
    pub fn chart(title: impl Into<String>, moments: Story, build: impl FnOnce(About) -> TimeSeries) -> Draft {
        let draft = Draft::story(title, moments);
        Draft {
            chart: Some(build(
                draft.about("A chart of the failing run. Its main moments follow as text."),
            )),
            ..draft
        }
    }

    /// Adds a plot of the cause, such as a queue's length, above a [chart](Draft::chart) of the effect. It takes that
    /// chart's shaded intervals and marks, and needs none of its own. State the cause in the moments too.
    #[must_use]
    pub fn cause(self, build: impl FnOnce(About) -> TimeSeries) -> Draft {
        Draft { cause: Some(build(self.about("A chart of the failure's cause."))), ..self }
    }

    /// States how many such cases the run has: `among(145, "orders")`.
    #[must_use]
    pub fn among(self, count: usize, plural: &'static str) -> Draft {
        Draft { among: Some((count, plural)), ..self }
    }

    /// Marks the drawing as the answer to a worksheet question, so that the page asks before it shows it.
    #[must_use]
    pub fn spoiler(self) -> Draft {
        Draft { is_spoiler: true, ..self }
    }

    fn about(&self, description: &str) -> About {
        About::new("example", &self.title, description)
    }
}
