//! Chooses the scenario that the page and `cargo learn replay` show after a pass.

use design_schema::comparisons::Compared;
use design_schema::manifest::Step;
use design_schema::scorecard::Role;

/// The objective of a check that stops at its first violation, and so has no run to replay.
const RULE: &str = "violations";

/// A test that the naive answer fails, so that its replay shows what a passing answer fixes.
///
/// A step's first test usually has no fault, so it is the last resort. The price's tests come before the others.
pub fn featured_test<'a>(step: &Step, compared: &'a [Compared]) -> Option<&'a str> {
    let scores = &compared.iter().find(|answer| answer.role == Role::Naive)?.scores;
    let priced = judge::price::measures(&step.price()?.yours);
    let has_run = |test: &&str| {
        !scores
            .iter()
            .any(|score| score.test == *test && score.objective == RULE)
    };
    let failed = scores
        .iter()
        .filter(|score| !score.met)
        .map(|score| score.test.as_str());
    failed.filter(has_run).min_by_key(|test| {
        let is_priced = priced.iter().any(|measure| measure.test == *test);
        (*test == scores[0].test, !is_priced)
    })
}
