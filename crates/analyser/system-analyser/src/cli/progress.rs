//! Progress bars. They go to stderr, and only if that is a terminal.

use indicatif::{ProgressBar, ProgressFinish, ProgressStyle};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use system_analyser::Progress;

/// A bar with an `indicatif` template, which erases itself when it is dropped.
pub(crate) fn bar(template: &str) -> ProgressBar {
    let style = ProgressStyle::with_template(template).expect("the template is valid");
    ProgressBar::new(0)
        .with_style(style)
        .with_finish(ProgressFinish::AndClear)
}

/// Shows the batches of simulations in each stage of an analysis.
#[derive(Clone)]
pub(crate) struct Batches {
    bar: ProgressBar,
    /// The number of batches that the current stage has started.
    round: Arc<AtomicUsize>,
}

impl Batches {
    pub(crate) fn new(stage: &'static str) -> Batches {
        let bar = bar("{prefix}, round {msg} {wide_bar} {pos}/{len} runs");
        Batches { bar: bar.with_prefix(stage).with_message("1"), round: Arc::default() }
    }

    /// Erases the bar while `print` runs, and starts another stage.
    pub(crate) fn next_stage(&self, stage: &'static str, print: impl FnOnce()) {
        self.bar.finish_and_clear();
        print();
        self.bar.set_prefix(stage);
        self.round.store(0, Ordering::Relaxed);
    }

    pub(crate) fn observer(&self) -> impl Fn(Progress) + Sync + 'static {
        let Batches { bar, round } = self.clone();
        move |Progress { done, total }| {
            if done > 0 {
                return bar.inc(1);
            }
            bar.set_position(0);
            bar.set_length(total as u64);
            bar.set_message((round.fetch_add(1, Ordering::Relaxed) + 1).to_string());
            bar.reset();
        }
    }
}
