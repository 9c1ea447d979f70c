//! Compares an answer's results with their limits, with other answers and with the learner's earlier passes.

use design_schema::comparisons::{Best, Compared};
use design_schema::scorecard::{Role, Scorecard};
use judge::Report;
use judge::report::{Direction, ObjectiveResult};
use judge::score::{Score, Standing};
use std::collections::BTreeMap;

/// The learner's result on one objective of one test.
pub struct Row<'a> {
    /// The test's report.
    pub report: &'a Report,
    /// The objective's result.
    pub result: &'a ObjectiveResult,
}

/// Every objective of `reports`, in order.
pub fn rows(reports: &[Report]) -> Vec<Row<'_>> {
    reports
        .iter()
        .flat_map(|report| report.objectives.iter().map(move |result| Row { report, result }))
        .collect()
}

impl Row<'_> {
    /// The result in the form that is compared.
    pub fn score(&self) -> Score {
        Score::of(&self.report.test, self.result)
    }

    /// Another answer's score on the same objective.
    pub fn score_of<'r>(&self, rival: &'r Compared) -> Option<&'r Score> {
        let own = self.score();
        rival.scores.iter().find(|score| score.has_same_objective(&own))
    }

    /// The objective and its scenario: "p99 latency in steady state".
    pub fn measure(&self) -> String {
        self.report.measure(self.result)
    }

    /// The limit with its direction: `≤ 8%`. It says why if a value beyond the limit passed.
    pub fn limit(&self) -> String {
        let sign = match self.result.direction {
            Direction::AtMost => '≤',
            Direction::AtLeast => '≥',
        };
        let note = if self.result.is_within_noise() {
            " (too close to call)"
        } else {
            ""
        };
        if !self.result.has_limit() {
            return self.result.requirement();
        }
        if self.result.is_rule() {
            return self.result.limit_text.clone();
        }
        format!("{sign} {}{note}", self.result.limit_text)
    }

    /// The key of its best result in the progress file.
    fn best_key(&self) -> String {
        let bound = match self.result.direction {
            Direction::AtMost => "lowest",
            Direction::AtLeast => "highest",
        };
        format!("{}/{}/{bound}", self.report.test, self.result.key)
    }

    /// The best earlier result, and how this one compares with it.
    fn against_best<'b>(&self, best: &'b BTreeMap<String, Best>) -> Option<(&'b Best, Standing)> {
        let (best, own) = (best.get(&self.best_key())?, self.score());
        let earlier = Score { value: best.value, error: best.error, text: best.text.clone(), ..own.clone() };
        Some((best, own.standing(&earlier)))
    }
}

/// Updates `best` with the results of a passing answer. A gain within the sampling noise is not a new best.
pub fn keep_best(best: &mut BTreeMap<String, Best>, reports: &[Report]) {
    for row in rows(reports) {
        if row
            .against_best(best)
            .is_none_or(|(_, standing)| standing == Standing::Better)
        {
            let Score { value, error, text, .. } = row.score();
            best.insert(row.best_key(), Best { value, error, text });
        }
    }
}

/// What a rival does, and whether it passes.
pub fn describe(declared: &Scorecard, rows: &[Row], rival: &Compared) -> String {
    let role = if rival.role == Role::Naive { " (naive)" } else { "" };
    let about = declared
        .about(&rival.name)
        .map_or_else(String::new, |about| format!("{about} "));
    let missed = rows
        .iter()
        .find(|row| row.score_of(rival).is_some_and(|score| !score.met));
    let verdict = match missed {
        Some(row) => format!("It fails, first on {}.", row.measure()),
        None if rival.passes() => "It passes.".into(),
        None => "It fails.".into(),
    };
    format!("{}{role}. {about}{verdict}", rival.name)
}

/// Where this answer differs from the learner's best earlier results.
pub fn personal_bests(rows: &[Row], best: &BTreeMap<String, Best>) -> Vec<String> {
    let line = |row: &Row| {
        let now = &row.result.value_text;
        let change = match row.against_best(best)? {
            (best, Standing::Better) => format!("{now} is a new best (was {})", best.text),
            (best, Standing::Worse) => format!("your best is {} (now {now})", best.text),
            (_, Standing::Indistinguishable) => return None,
        };
        Some(format!("{}: {change}", row.measure()))
    };
    rows.iter().filter_map(line).collect()
}
