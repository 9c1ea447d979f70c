//! Reports progress with a bar on a terminal, and with occasional lines elsewhere.

use cli_support::term::{Term, Tone, say};
use indicatif::{ProgressBar, ProgressStyle};
use std::cell::Cell;
use std::time::{Duration, Instant};

const TEMPLATE: &str = "· {prefix:9} [{bar:24}] {pos} of {len}, {elapsed_precise}";
/// How often to print progress when not on a terminal.
const LOG_INTERVAL: Duration = Duration::from_secs(5);

/// A progress bar that clears itself when dropped.
pub(super) struct Bar {
    bar: ProgressBar,
    what: &'static str,
    total: usize,
    logged: Cell<Instant>,
}

impl Bar {
    /// Shows a bar labelled `what`, such as "compiling".
    pub(super) fn new(term: &Term, what: &'static str, total: usize) -> Bar {
        // Captured output keeps its links, but cannot be overwritten.
        let bar = if term.terminal && term.escapes {
            let style = ProgressStyle::with_template(&term.tone(Tone::Faint, TEMPLATE)).expect("the template is valid");
            ProgressBar::new(total as u64)
                .with_style(style.progress_chars("= "))
                .with_prefix(what)
        } else {
            ProgressBar::hidden()
        };
        if bar.is_hidden() {
            let plural = if total == 1 { "" } else { "s" };
            say(&format!("· {what} {total} test program{plural} …\n"));
        }
        bar.tick();
        Bar { bar, what, total, logged: Cell::new(Instant::now()) }
    }

    /// Updates the number of completed items. Cheap to call repeatedly.
    pub(super) fn update(&self, done: usize) {
        self.bar.set_position(done as u64);
        if self.bar.is_hidden() && self.logged.get().elapsed() >= LOG_INTERVAL {
            self.logged.set(Instant::now());
            let seconds = self.bar.elapsed().as_secs();
            say(&format!("· {} {done} of {}, {seconds} s\n", self.what, self.total));
        }
    }

    /// Prints another program's diagnostics above the bar.
    pub(super) fn relay(&self, text: &str) {
        self.bar.suspend(|| cli_support::term::relay(text));
    }
}
