//! Selects steps by name and runs them concurrently, using list scheduling with prerequisites.

use anyhow::{Result, ensure};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::mpsc;
use std::time::Duration;
use std::{fmt, thread};
use xshell::Shell;

type Action = dyn Fn(&Shell) -> Result<()> + Sync;

pub(super) struct Step {
    /// `part/step`, or just `part` if the part has one step.
    pub(super) name: String,
    pub(super) action: Box<Action>,
    /// Steps that must pass first. They come earlier in the list.
    pub(super) prerequisites: &'static [&'static str],
    /// Parts that must not run at the same time as this step.
    conflicts: &'static [&'static str],
    exclusive: bool,
}

impl Step {
    pub(super) fn new(name: impl Into<String>, action: impl Fn(&Shell) -> Result<()> + Sync + 'static) -> Self {
        Self {
            name: name.into(),
            action: Box::new(action),
            prerequisites: &[],
            conflicts: &[],
            exclusive: false,
        }
    }

    pub(super) fn after(self, prerequisites: &'static [&'static str]) -> Self {
        Self { prerequisites, ..self }
    }

    /// Runs the step on its own, because it measures real time.
    pub(super) fn exclusive(self) -> Self {
        Self { exclusive: true, ..self }
    }

    pub(super) fn apart_from(self, conflicts: &'static [&'static str]) -> Self {
        Self { conflicts, ..self }
    }

    fn excludes(&self, other: &Step) -> bool {
        self.exclusive || self.conflicts.iter().any(|part| other.matches(part))
    }

    fn matches(&self, name: &str) -> bool {
        self.name == name || self.name.split('/').next() == Some(name)
    }

    fn requires(&self, other: &Step) -> bool {
        self.prerequisites.contains(&other.name.as_str())
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Status {
    NotRun,
    Passed(Duration),
    /// Nothing failed, but a maintainer has something to do.
    Notice(Duration),
    /// Nothing failed, but some or all of the step's checks could not run.
    Skipped(Duration),
    /// A check failed, and then passed or was skipped on a retry.
    Flaky(Duration),
    Failed(Duration),
}

impl Status {
    pub(super) fn is_ok(self) -> bool {
        !matches!(self, Self::NotRun | Self::Failed(_))
    }
}

impl fmt::Display for Status {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        match self {
            Self::NotRun => write!(f, "not run, because a prerequisite failed"),
            Self::Passed(time) => write!(f, "passed in {} s", time.as_secs()),
            Self::Notice(time) => write!(f, "passed with a NOTICE ({} s)", time.as_secs()),
            Self::Skipped(time) => write!(f, "SKIPPED some or all checks ({} s)", time.as_secs()),
            Self::Flaky(time) => write!(f, "FLAKY: needed a retry ({} s)", time.as_secs()),
            Self::Failed(time) => write!(f, "FAILED in {} s", time.as_secs()),
        }
    }
}

/// The steps that match `names`, or all steps if it is empty.
pub(super) fn select<'a>(steps: &'a [Step], names: &[String], with_prerequisites: bool) -> Result<Vec<&'a Step>> {
    for name in names {
        ensure!(
            steps.iter().any(|step| step.matches(name)),
            "there is no part or step `{name}`; --list shows them all"
        );
    }
    let mut selected: Vec<&Step> = Vec::new();
    for step in steps.iter().rev() {
        let named = names.is_empty() || names.iter().any(|name| step.matches(name));
        if named || (with_prerequisites && selected.iter().any(|later| later.requires(step))) {
            selected.push(step);
        }
    }
    selected.reverse();
    Ok(selected)
}

/// Runs up to `jobs` steps at a time, always starting the first one that is ready.
pub(super) fn run(steps: &[&Step], jobs: usize, execute: impl Fn(&Step) -> Status + Sync) -> Vec<Status> {
    let mut statuses = vec![Status::NotRun; steps.len()];
    let mut running: Vec<usize> = Vec::new();
    let (sender, finished) = mpsc::channel();
    let (sender, execute) = (&sender, &execute);
    thread::scope(|scope| {
        loop {
            for (index, step) in steps.iter().enumerate() {
                let pending = statuses[index] == Status::NotRun && !running.contains(&index);
                let ready = steps
                    .iter()
                    .zip(&statuses)
                    .all(|(other, status)| !step.requires(other) || status.is_ok());
                let conflicts = running
                    .iter()
                    .any(|&other| step.excludes(steps[other]) || steps[other].excludes(step));
                if pending && ready && !conflicts && running.len() < jobs {
                    running.push(index);
                    scope.spawn(move || {
                        // Report even after a panic (a closed stdout, say), or the loop would wait for ever.
                        let status = catch_unwind(AssertUnwindSafe(|| execute(step)));
                        sender.send((index, status.unwrap_or(Status::Failed(Duration::ZERO))))
                    });
                }
            }
            if running.is_empty() {
                break;
            }
            let (index, status) = finished.recv().expect("the sender outlives the loop");
            statuses[index] = status;
            running.retain(|&other| other != index);
        }
    });
    statuses
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::Mutex;

    const PASSED: Status = Status::Passed(Duration::ZERO);
    const FAILED: Status = Status::Failed(Duration::ZERO);

    fn steps() -> [Step; 4] {
        let step = |name| Step::new(name, |_| Ok(()));
        [
            step("a/1"),
            step("a/2").after(&["a/1"]),
            step("b").after(&["a/2"]),
            step("c").exclusive(),
        ]
    }

    #[test]
    fn selection_includes_transitive_prerequisites() {
        let steps = steps();
        let names = |name: &str, prerequisites| -> Vec<&str> {
            select(&steps, &[name.into()], prerequisites)
                .unwrap()
                .iter()
                .map(|step| step.name.as_str())
                .collect()
        };
        assert_eq!(names("b", true), ["a/1", "a/2", "b"]);
        assert_eq!(names("b", false), ["b"]);
        assert_eq!(names("a", false), ["a/1", "a/2"]);
        assert!(select(&steps, &["typo".into()], true).is_err());
    }

    #[test]
    fn a_failure_skips_only_dependent_steps() {
        let statuses = run(
            &steps().each_ref(),
            2,
            |step| if step.name == "a/1" { FAILED } else { PASSED },
        );
        assert_eq!(statuses, [FAILED, Status::NotRun, Status::NotRun, PASSED]);
    }

    #[test]
    fn conflicts_apply_to_whole_parts() {
        let step = Step::new("d", |_| Ok(())).apart_from(&["a"]);
        assert_eq!(steps().map(|other| step.excludes(&other)), [true, true, false, false]);
    }

    #[test]
    fn an_exclusive_step_waits_for_the_others() {
        let order = Mutex::new(Vec::new());
        run(&steps().each_ref(), 4, |step| {
            order.lock().unwrap().push(step.name.clone());
            PASSED
        });
        assert_eq!(*order.lock().unwrap(), ["a/1", "a/2", "b", "c"]);
    }
}
