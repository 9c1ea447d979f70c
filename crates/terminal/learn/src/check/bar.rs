//! A progress bar that redraws in place on a terminal and prints occasional lines elsewhere.

use cli_support::term::{Term, Tone, say};
use std::cell::Cell;
use std::time::{Duration, Instant};

/// Width of the bar in columns.
const WIDTH: usize = 24;
/// How often to print progress when not on a terminal.
const LOG_INTERVAL: Duration = Duration::from_secs(5);

/// A progress bar that clears itself when dropped.
pub(super) struct Bar<'a> {
    term: &'a Term,
    what: &'static str,
    total: usize,
    begun: Instant,
    printed: Cell<Instant>,
    drawn: Cell<Option<(usize, u64)>>,
}

impl<'a> Bar<'a> {
    /// Shows a bar labelled `what`, such as "compiling".
    pub(super) fn new(term: &'a Term, what: &'static str, total: usize) -> Bar<'a> {
        let bar = Bar::hidden(term, what, total);
        if bar.redraws() {
            bar.update(0);
        } else {
            let many = if total == 1 { "" } else { "s" };
            say(&format!("· {what} {total} test program{many} …\n"));
        }
        bar
    }

    /// Creates a bar without drawing it.
    pub(super) fn hidden(term: &'a Term, what: &'static str, total: usize) -> Bar<'a> {
        let now = Instant::now();
        Bar { term, what, total, begun: now, printed: Cell::new(now), drawn: Cell::new(None) }
    }

    /// Updates the number of completed items. Cheap to call repeatedly.
    pub(super) fn update(&self, done: usize) {
        let seconds = self.begun.elapsed().as_secs();
        if self.redraws() {
            if self.drawn.replace(Some((done, seconds))) != Some((done, seconds)) {
                say(&format!(
                    "\r{}\x1b[K",
                    self.term.tone(Tone::Faint, &self.line(done, seconds))
                ));
            }
        } else if self.printed.get().elapsed() >= LOG_INTERVAL {
            self.printed.set(Instant::now());
            say(&format!("· {} {done} of {}, {seconds} s\n", self.what, self.total));
        }
    }

    /// Clears the line to make way for other output.
    pub(super) fn clear(&self) {
        if self.redraws() && self.drawn.take().is_some() {
            say("\r\x1b[K");
        }
    }

    /// Captured output keeps its links, but cannot be overwritten.
    fn redraws(&self) -> bool {
        self.term.terminal && self.term.escapes
    }

    fn line(&self, done: usize, seconds: u64) -> String {
        let full = WIDTH * done.min(self.total) / self.total.max(1);
        let time = if seconds > 1 {
            format!(", {seconds} s")
        } else {
            String::new()
        };
        format!(
            "· {:<9} [{}{}] {done} of {}{time}",
            self.what,
            "=".repeat(full),
            " ".repeat(WIDTH - full),
            self.total
        )
    }
}

impl Drop for Bar<'_> {
    fn drop(&mut self) {
        self.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_bar_fills_from_nothing_to_full() {
        let bar = Bar::hidden(&Term::PLAIN, "judging", 8);
        assert_eq!(bar.line(0, 0), format!("· judging   [{}] 0 of 8", " ".repeat(WIDTH)));
        assert_eq!(
            bar.line(4, 3),
            format!(
                "· judging   [{}{}] 4 of 8, 3 s",
                "=".repeat(WIDTH / 2),
                " ".repeat(WIDTH / 2)
            )
        );
        assert!(bar.line(8, 0).contains(&format!("[{}] 8 of 8", "=".repeat(WIDTH))));
        assert!(
            bar.line(9, 0).contains(&format!("[{}]", "=".repeat(WIDTH))),
            "more than full is full"
        );
    }
}
