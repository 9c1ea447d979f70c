//! A step's tests: those that decide whether it passes, and its customers', which never do.

use super::Session;
use anyhow::Result;
use judge::Report;
use judge::customers::{self, Customer};
use judge::report::SKIP_DIAGNOSIS;
use std::path::Path;
use workbook::runner::{self, Ran};
use workbook::step_run::StepTests;
use workbook::steps::StepId;
use workbook::verdict;

/// What a step's test file contains.
pub(crate) struct Suite {
    /// The tests that decide whether the step passes.
    pub(crate) tests: StepTests,
    /// Empty unless the manifest declares customers, because another step's own test may be called `customer_…`.
    pub(crate) customers: Vec<Customer>,
}

impl Suite {
    pub(crate) fn read(session: &Session, at: StepId) -> Result<Suite> {
        let entry = session.catalogue.entry(at);
        let folder = session.workspace.exercise(&entry.folder);
        let source = workbook::read_text(&folder.join(entry.tests(at.step)))?;
        let declared = session.catalogue.step(at).customers.as_ref();
        let customers = declared.map(|_| customers::in_source(&source)).unwrap_or_default();
        // A learner may have deleted a customer's `#[ignore]`.
        let skipped = Vec::from_iter(customers.iter().map(|customer| customer.test.clone()));
        let mut names = verdict::tests_in_order(&source);
        names.retain(|name| !skipped.contains(name));
        let tests = StepTests { design: entry.folder.clone(), step: entry.test(at.step), folder, names, skipped };
        Ok(Suite { tests, customers })
    }

    /// Whether the step's own tests pass. False if stopped.
    pub(crate) fn passes(&self, program: &Path, stop: &dyn Fn() -> bool) -> Result<bool> {
        let mut run = self.tests.run(program);
        Ok(run.early_failure(stop)?.is_none() && run.finish(stop)?.is_some_and(|finished| finished.passed()))
    }

    /// Runs the customers' tests, whether or not they are still ignored.
    pub(crate) fn run_customers(&self, program: &Path, stop: &dyn Fn() -> bool) -> Result<Ran> {
        let mut arguments = vec!["--exact", "--include-ignored"];
        arguments.extend(self.customers.iter().map(|customer| customer.test.as_str()));
        let settings = [(SKIP_DIAGNOSIS, "1".into())];
        runner::run(
            program,
            &self.tests.folder,
            &arguments,
            &settings,
            runner::TIMEOUT,
            stop,
        )
    }

    /// The reports of the step's own tests, in source order.
    pub(crate) fn reports(&self, verdicts: &[Report]) -> Vec<Report> {
        let report = |test: &String| verdicts.iter().find(|report| report.test == *test).cloned();
        self.tests.names.iter().filter_map(report).collect()
    }
}
