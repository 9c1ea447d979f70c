//! The slow things that the screen starts. Each shows its progress, and keeps handling keys.

use super::{NO_SCORECARD, Screen};
use crate::check::{self, Checked, Compiled, Draft, OutputSearch, Predictions, Program, Remaining, Run};
use crate::watch::command::{Command, Mode};
use crate::watch::view::{Activity, Pane, Verdict};
use crate::watch::watcher::Watcher;
use crate::{claim, customers, reveal};
use anyhow::Result;
use design_schema::manifest::StepKind;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};
use workbook::steps::{StepId, Target};
use workbook::verdict::{self, Failure};

/// How often to look for keys while another thread works.
const POLL_INTERVAL: Duration = Duration::from_millis(10);

impl Screen<'_> {
    /// Checks the watched step. A worksheet is committed only if it still has the `confirmed` predictions.
    pub(super) fn check(&self, watcher: &mut Watcher, confirmed: Option<Predictions>) {
        let at = watcher.at();
        // Editors save on their own, so that must not interrupt reading, or typing a claim.
        if self.mode() != Mode::Reading && self.typed_claim().is_none() {
            self.open(Pane::Verdict);
        }
        watcher.check(|stop| {
            let stop = || {
                self.tick();
                stop()
            };
            // Errors such as a malformed worksheet are routine, so show them and keep watching.
            self.check_once(at, confirmed.as_ref(), &stop).unwrap_or_else(|error| {
                self.show(Verdict::Error(format!("error: {error:#}")));
                Checked::NotYet
            })
        });
        self.view.borrow_mut().activity = None;
    }

    fn check_once(&self, at: StepId, confirmed: Option<&Predictions>, stop: &dyn Fn() -> bool) -> Result<Checked> {
        let session = &self.session;
        self.view.borrow_mut().notes.clear();
        self.view.borrow_mut().is_newly_committed = false;
        let uncommitted = match Draft::read(session, at)? {
            Some(draft) if draft.may_commit(confirmed) => {
                draft.commit_as_shown(session)?;
                let mut view = self.view.borrow_mut();
                view.is_newly_committed = confirmed.is_some();
                // Stop offering the commit while the check runs.
                if matches!(view.verdict, Verdict::Draft(_)) {
                    view.verdict = Verdict::Unchecked;
                }
                None
            }
            draft => draft,
        };
        self.view.borrow_mut().notes = self.capture.take();
        if let Some(draft) = uncommitted {
            if confirmed.is_some() {
                self.notify("Nothing was committed, because the worksheet has changed.");
            }
            self.show(Verdict::Draft(Box::new(draft)));
            return Ok(Checked::NotYet);
        }

        self.begin(Activity::Compiling);
        let program = match check::build_one(session, at, &|| {}, stop)? {
            Compiled::Built(program) => program,
            Compiled::Failed(places) => {
                self.show(Verdict::DoesNotCompile(places));
                return Ok(Checked::NotYet);
            }
            Compiled::Stopped => return Ok(self.abandon()),
        };
        self.begin(Activity::Checking);
        let Some((run, remaining)) = Run::until_verdict(session, at, &program, stop)? else {
            return Ok(self.abandon());
        };
        self.show(Verdict::Judged(Box::new(run)));
        let checked = if self.view.borrow().passes() {
            self.add_customers(program.path(), stop);
            self.add_output(program.path(), stop);
            if session.catalogue.kind(at) == StepKind::Predict && self.view.borrow().revealed.is_empty() {
                self.reveal(at, stop);
            }
            Checked::Passes
        } else {
            self.complete_failure(remaining, &program, stop)?;
            Checked::NotYet
        };
        Ok(if stop() { Checked::Stopped } else { checked })
    }

    /// Discards the compiler's output for a version of the answer that no longer exists.
    fn abandon(&self) -> Checked {
        self.capture.take();
        Checked::Stopped
    }

    fn show(&self, verdict: Verdict) {
        let mut view = self.view.borrow_mut();
        view.set_verdict(&self.session, verdict, self.capture.take());
        view.activity = None;
        if view.notice == NO_SCORECARD {
            view.notice.clear();
        }
        drop(view);
        self.inbox.set_mode(self.key_mode());
        if self.typed_claim().is_some() && !self.view.borrow().offers_claim(&self.session) {
            self.set_claim_aside();
        }
    }

    fn begin(&self, activity: Activity) {
        self.view.borrow_mut().activity = Some((activity, Instant::now()));
        self.draw();
    }

    /// Adds everything that takes longer than the verdict, unless the learner checks again or moves on first.
    fn complete_failure(&self, remaining: Option<Remaining>, program: &Program, stop: &dyn Fn() -> bool) -> Result<()> {
        let is_leaving = self.leaving_signal();
        let stop = &|| stop() || is_leaving() || self.inbox.commands().contains(&Command::Check);
        if let Some(remaining) = remaining {
            self.begin(Activity::RunningOtherTests);
            let at = self.view.borrow().at;
            let Some(all) = remaining.wait(at, program, stop)? else {
                return Ok(());
            };
            self.view.borrow_mut().complete_run(&self.session, all);
        }
        let failure = self.view.borrow().failure().cloned();
        if let Some(mut failure) = failure {
            self.diagnose(&mut failure, program.path(), stop)?;
            self.add_output(program.path(), stop);
            self.add_example(&mut failure, program.path(), stop);
        }
        Ok(())
    }

    /// Adds the cause of a failure to the verdict, which takes another run.
    fn diagnose(&self, failure: &mut Failure, program: &Path, stop: &dyn Fn() -> bool) -> Result<()> {
        if failure.verdict.diagnosis_pending {
            self.begin(Activity::Diagnosing);
            verdict::diagnose(failure, program, &self.exercise_folder(), stop)?;
            self.update(failure);
        }
        Ok(())
    }

    fn add_example(&self, failure: &mut Failure, program: &Path, stop: &dyn Fn() -> bool) {
        if failure.verdict.example_pending && !stop() {
            self.begin(Activity::FindingExample);
            verdict::add_example(failure, program, &self.exercise_folder(), stop);
            self.update(failure);
        }
    }

    fn update(&self, failure: &Failure) {
        if let Verdict::Judged(run) = &mut self.view.borrow_mut().verdict {
            run.result.failure = Some(Box::new(failure.clone()));
        }
    }

    fn exercise_folder(&self) -> PathBuf {
        let entry = self.session.catalogue.entry(self.view.borrow().at);
        self.session.workspace.exercise(&entry.folder)
    }

    /// Adds the customers to a pass, unless the learner moves on first.
    fn add_customers(&self, program: &Path, stop: &dyn Fn() -> bool) {
        let at = self.view.borrow().at;
        if self.session.catalogue.step(at).customers.is_none() {
            return;
        }
        self.begin(Activity::MeasuringCustomers);
        let reports = self.view.borrow().run().map(|run| run.result.reports.clone());
        let is_leaving = self.leaving_signal();
        let stop = || stop() || is_leaving();
        let measured = customers::measure(&self.session, at, &reports.unwrap_or_default(), program, &stop);
        let mut view = self.view.borrow_mut();
        view.output += &self.capture.take();
        match measured {
            Ok(summary) => view.customers = summary,
            Err(error) => view.output += &check::note(&self.session, &error),
        }
    }

    /// Adds what the answer printed to the verdict, unless the learner moves on first.
    fn add_output(&self, program: &Path, stop: &dyn Fn() -> bool) {
        let search = self
            .view
            .borrow()
            .run()
            .and_then(|run| OutputSearch::plan(&self.session, &run.result));
        let Some(search) = search else { return };
        self.begin(Activity::FindingOutput);
        let is_leaving = self.leaving_signal();
        match search.run(&self.session, program, &|| stop() || is_leaving()) {
            Ok(excerpt) => self.view.borrow_mut().excerpt = excerpt,
            Err(error) => self.view.borrow_mut().output += &check::note(&self.session, &error),
        }
    }

    /// A function that says whether a key that leads to another step is waiting.
    fn leaving_signal(&self) -> impl Fn() -> bool {
        let view = self.view.borrow();
        let has_next = matches!(view.next(&self.session), Ok(Some(_)));
        let has_previous = self.session.previous(view.at).is_some();
        move || {
            let waiting = self.inbox.commands();
            (has_next && waiting.contains(&Command::Next)) || (has_previous && waiting.contains(&Command::Previous))
        }
    }

    /// Adds the simulated values to a worksheet that passes, unless the learner moves on first.
    fn reveal(&self, at: StepId, stop: &dyn Fn() -> bool) {
        let (session, is_leaving) = (&self.session, self.leaving_signal());
        let stop = || stop() || is_leaving();
        let rows = self.in_background(Activity::Simulating, &stop, |stop| {
            reveal::simulate(session, session.catalogue.entry(at), stop)
        });
        let output = self.capture.take();
        match rows {
            Ok(rows) => self.view.borrow_mut().revealed = rows,
            Err(_) if stop() => {}
            Err(error) => self.view.borrow_mut().output += &(output + &check::note(session, &error)),
        }
    }

    pub(super) fn check_design(&self, watcher: &mut Watcher) -> Result<()> {
        let (session, design) = (&self.session, Target::Design(watcher.at().design));
        let judged = self.in_background(Activity::CheckingDesign, &|| self.tick_until_quit(), |stop| {
            check::judge_until(session, Some(design), false, stop)
        });
        watcher.accept_answers();
        judged.map(|_| self.open_output())
    }

    pub(super) fn commit_claim(&self, low: &str, high: &str) -> Result<()> {
        let (session, at) = (&self.session, self.view.borrow().at);
        self.open(Pane::Verdict);
        let result = self.in_background(Activity::MeasuringClaim, &|| self.tick_until_quit(), |stop| {
            claim::commit(session, at, low, high, Command::Commit.key(), stop)
        })?;
        let messages = self.capture.take();
        self.open_at_top(Pane::Output(result.unwrap_or(messages)));
        Ok(())
    }

    pub(super) fn rerun_claim(&self) -> Result<()> {
        let (session, at) = (&self.session, self.view.borrow().at);
        let rerun = self.in_background(Activity::MeasuringClaim, &|| self.tick_until_quit(), |stop| {
            claim::rerun(session, at, stop)
        })?;
        let messages = self.capture.take();
        self.open_at_top(Pane::Output(rerun.map_or(messages, |rerun| rerun.text)));
        Ok(())
    }

    fn tick_until_quit(&self) -> bool {
        self.tick();
        self.inbox.should_quit()
    }

    /// Runs work that may block on another thread, while this one calls `stop` and passes on its result.
    fn in_background<T: Send>(
        &self,
        activity: Activity,
        stop: &dyn Fn() -> bool,
        work: impl FnOnce(&dyn Fn() -> bool) -> T + Send,
    ) -> T {
        self.begin(activity);
        let is_stopped = AtomicBool::new(false);
        let result = thread::scope(|scope| {
            let worker = scope.spawn(|| work(&|| is_stopped.load(Ordering::SeqCst)));
            while !worker.is_finished() {
                is_stopped.fetch_or(stop(), Ordering::SeqCst);
                thread::sleep(POLL_INTERVAL);
            }
            worker.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
        });
        self.view.borrow_mut().activity = None;
        result
    }
}
