//! A step's tests: those that decide whether it passes, and its customers', which never do.

use super::Session;
use anyhow::Result;
use judge::Report;
use judge::customers::{self, Customer};
use std::path::{Path, PathBuf};
use workbook::runner::{self, Ran};
use workbook::steps::StepId;
use workbook::verdict::{self, Finding};

/// What a step's test file contains.
pub(crate) struct Suite {
    /// The tests that decide whether the step passes, in source order.
    pub(crate) tests: Vec<String>,
    /// Empty unless the manifest declares customers, because another step's own test may be called `customer_…`.
    pub(crate) customers: Vec<Customer>,
    design: String,
    step: String,
    folder: PathBuf,
}

impl Suite {
    pub(crate) fn read(session: &Session, at: StepId) -> Result<Suite> {
        let entry = session.catalogue.entry(at);
        let folder = session.workspace.exercise(&entry.folder);
        let source = workbook::read_text(&folder.join(entry.tests(at.step)))?;
        let declared = session.catalogue.step(at).customers.as_ref();
        let customers = declared.map(|_| customers::in_source(&source)).unwrap_or_default();
        let mut tests = verdict::tests_in_order(&source);
        // A learner may have deleted a customer's `#[ignore]`.
        tests.retain(|test| customers.iter().all(|customer| customer.test != *test));
        Ok(Suite { tests, customers, design: entry.folder.clone(), step: entry.test(at.step), folder })
    }

    /// Runs the step's own tests, only as far as pass or fail. [`verdict::diagnose`] completes a failure.
    pub(crate) fn run(&self, program: &Path, stop: &dyn Fn() -> bool) -> Result<Ran> {
        runner::run_without_diagnosis(program, &self.folder, &self.skip_arguments(), stop)
    }

    /// Runs the step's own tests, and lets each failure search for its cause.
    pub(crate) fn run_with_diagnosis(&self, program: &Path) -> Result<Ran> {
        let (arguments, timeout) = (self.skip_arguments(), runner::DIAGNOSIS_TIMEOUT);
        runner::run(program, &self.folder, &arguments, &[], timeout, &|| false)
    }

    /// Runs the customers' tests, whether or not they are still ignored.
    pub(crate) fn run_customers(&self, program: &Path, stop: &dyn Fn() -> bool) -> Result<Ran> {
        let mut arguments = vec!["--exact", "--include-ignored"];
        arguments.extend(self.customers.iter().map(|customer| customer.test.as_str()));
        runner::run_without_diagnosis(program, &self.folder, &arguments, stop)
    }

    /// The result to report for a run of the step's own tests.
    pub(crate) fn finding(&self, ran: &Ran) -> Finding {
        verdict::find_among(ran, &self.design, &self.step, &self.tests)
    }

    /// The reports of the step's own tests, in source order.
    pub(crate) fn reports(&self, ran: &Ran) -> Vec<Report> {
        let report = |test: &String| ran.verdicts.iter().find(|report| report.test == *test).cloned();
        self.tests.iter().filter_map(report).collect()
    }

    /// Without `--exact`, the harness would also skip any test whose name contains a customer's.
    fn skip_arguments(&self) -> Vec<&str> {
        let skips = self.customers.iter().flat_map(|customer| ["--skip", &customer.test]);
        skips.chain(self.customers.first().map(|_| "--exact")).collect()
    }
}
