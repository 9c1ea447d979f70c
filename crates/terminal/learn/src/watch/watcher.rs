//! Decides when a step needs checking. File notifications are debounced, and confirmed by content hashes.

use super::hashes::{Snapshot, answer, answers, snapshot};
use super::inbox::{Event, Inbox};
use super::keys::Key;
use crate::check::{Checked, Session};
use anyhow::Result;
use std::cell::Cell;
use std::thread;
use std::time::{Duration, Instant};
use workbook::steps::StepId;

/// Quiet period after a change. Many editors truncate or rename a file while saving it.
const DEBOUNCE: Duration = Duration::from_millis(100);
/// Upper limit on debouncing, which adds to the save-to-verdict latency.
const MAX_DEBOUNCE: Duration = Duration::from_millis(300);
/// How often to poll the files during a check.
const BUSY_POLL_INTERVAL: Duration = Duration::from_millis(150);
/// How often to poll when idle. Network folders and some containers send no notifications.
const IDLE_POLL_INTERVAL: Duration = Duration::from_secs(1);

/// What ended a wait.
pub(super) enum Wake {
    /// The exercise's files changed.
    Saved,
    /// Another step's answer was saved, and that step is now the one watched.
    Switched,
    Key(Key),
    /// Nothing happened.
    Idle,
}

/// Watches one step's files, and notices when the learner turns to another step.
pub(super) struct Watcher<'a> {
    session: &'a Session,
    inbox: &'a Inbox,
    at: StepId,
    /// The exercise's files as they were last checked.
    seen: Snapshot,
    /// The last seen hash of each step's answer.
    answers: Vec<(StepId, u64)>,
}

impl<'a> Watcher<'a> {
    pub(super) fn new(session: &'a Session, inbox: &'a Inbox, at: StepId) -> Self {
        Watcher { session, inbox, at, seen: snapshot(session, at), answers: answers(session) }
    }

    /// The step that is watched.
    pub(super) fn at(&self) -> StepId {
        self.at
    }

    /// Watches another step. Call this before showing its task, so that an immediate save is noticed.
    pub(super) fn move_to(&mut self, at: StepId) {
        (self.at, self.seen) = (at, snapshot(self.session, at));
    }

    /// Like [`Watcher::move_to`], and makes the next `cargo learn` resume there unless the step is solved.
    pub(super) fn skip_to(&mut self, at: StepId) -> Result<()> {
        self.move_to(at);
        if self.session.is_solved(at)? {
            return Ok(());
        }
        let key = self.session.catalogue.key(at);
        self.session.store.update(|p| p.set_current(&key))
    }

    /// Accepts our own changes to other steps' answers, such as a restored first commit.
    pub(super) fn accept_answers(&mut self) {
        self.answers = answers(self.session);
    }

    /// Waits briefly for a key, or for the files to settle on new contents.
    pub(super) fn wait(&mut self) -> Wake {
        if let Some(Event::Key(key)) = self.inbox.next(IDLE_POLL_INTERVAL) {
            return Wake::Key(key);
        }
        if self.inbox.should_quit() {
            return Wake::Key(Key::Interrupt);
        }
        // The save may turn out to change nothing.
        let is_saved = snapshot(self.session, self.at) != self.seen && self.settled() != self.seen;
        // Look at the other steps last, because that save may have been one of theirs.
        if let Some(other) = self.saved_elsewhere() {
            self.at = other;
            return Wake::Switched;
        }
        if is_saved { Wake::Saved } else { Wake::Idle }
    }

    /// Calls `check`, and repeats it if a save stopped it, or if it passed an answer that has since changed.
    ///
    /// `check` may change the worksheet only before it first calls `stop`.
    pub(super) fn check(&mut self, mut check: impl FnMut(&dyn Fn() -> bool) -> Checked) -> Checked {
        let (session, at) = (self.session, self.at);
        self.accept_answers();
        loop {
            let before = snapshot(session, at);
            let next_poll = Cell::new(Instant::now() + BUSY_POLL_INTERVAL);
            // The worksheet's hash after any commit.
            let sheet = Cell::new(None);
            let was_saved = Cell::new(false);
            // Only source changes cancel a check.
            let stop = || {
                if sheet.get().is_none() {
                    sheet.set(Some(snapshot(session, at).sheet));
                }
                if !was_saved.get() && Instant::now() >= next_poll.get() {
                    was_saved.set(self.has_source_changed(&before));
                    next_poll.set(Instant::now() + BUSY_POLL_INTERVAL);
                }
                was_saved.get() || self.inbox.should_quit()
            };
            let checked = check(&stop);
            // Line mode leaves a step that passes, so a save since the last poll would never be checked.
            let is_outdated_pass = checked == Checked::Passes && self.has_source_changed(&before);
            if (checked == Checked::Stopped || is_outdated_pass) && !self.inbox.should_quit() {
                continue;
            }
            self.seen = Snapshot { sheet: sheet.get().unwrap_or(before.sheet), source: before.source };
            // Committing a worksheet modifies it.
            let now = answer(session, at);
            self.answers.iter_mut().filter(|a| a.0 == at).for_each(|a| a.1 = now);
            return checked;
        }
    }

    /// Whether the answer has changed. This is debounced, because an editor may briefly truncate or rename the file.
    fn has_source_changed(&self, before: &Snapshot) -> bool {
        snapshot(self.session, self.at).source != before.source && self.settled().source != before.source
    }

    /// Takes a snapshot once the files stop changing, or the debounce limit is reached.
    fn settled(&self) -> Snapshot {
        let started = Instant::now();
        let mut seen = snapshot(self.session, self.at);
        let mut since = started;
        while since.elapsed() < DEBOUNCE && started.elapsed() < MAX_DEBOUNCE && !self.inbox.should_quit() {
            thread::sleep(DEBOUNCE / 10);
            let now = snapshot(self.session, self.at);
            if now != seen {
                (seen, since) = (now, Instant::now());
            }
        }
        seen
    }

    /// The step to switch to, if its answer changed and the current one did not.
    fn saved_elsewhere(&mut self) -> Option<StepId> {
        let changed = |session| -> Vec<StepId> {
            let now = answers(session);
            let pairs = now.iter().zip(&self.answers);
            pairs
                .filter(|(now, before)| now.1 != before.1)
                .map(|(now, _)| now.0)
                .collect()
        };
        let first = changed(self.session);
        if first.is_empty() || first.contains(&self.at) {
            return None;
        }
        thread::sleep(DEBOUNCE);
        // An editor may have moved the file away for a moment.
        let other = changed(self.session).into_iter().find(|at| first.contains(at));
        self.accept_answers();
        other
    }
}
