//! Compares an answer's results with their limits, with other answers and with the learner's earlier passes.

use design_schema::comparisons::{Best, Compared, Score, Standing};
use design_schema::scorecard::{ObjectiveId, Role, Scorecard};
use judge::Report;
use judge::report::{Direction, ObjectiveResult};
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

    /// Whether this is the objective that `id` names.
    pub fn is(&self, id: &ObjectiveId) -> bool {
        self.report.test == id.test && self.result.key == id.objective
    }

    /// The scenario, as a phrase such as "in steady state".
    pub fn scenario(&self) -> String {
        let fallback = || self.report.test.replace('_', " ");
        self.report.description().map_or_else(fallback, str::to_owned)
    }

    /// The objective and its scenario: "p99 latency in steady state".
    pub fn measure(&self) -> String {
        format!("{} {}", self.result.name, self.scenario())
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

/// What a rival does, whether it passes, and how the learner's answer compares overall.
pub fn describe(declared: &Scorecard, rows: &[Row], rival: &Compared) -> String {
    let role = if rival.role == Role::Naive { " (naive)" } else { "" };
    let about = declared
        .about(&rival.name)
        .map_or_else(String::new, |about| format!("{about} "));
    let missed = rows
        .iter()
        .filter(|row| row.score_of(rival).is_some_and(|score| !score.met));
    let verdict = match name_measures(missed) {
        Some(measures) => format!("It fails on {measures}."),
        None if rival.passes() => "It passes.".into(),
        None => "It fails.".into(),
    };
    let standing_on = |row: &Row| Some(row.score().standing(row.score_of(rival)?));
    let measures = |standing| name_measures(rows.iter().filter(|row| standing_on(row) == Some(standing)));
    let overall = match (measures(Standing::Better), measures(Standing::Worse)) {
        (None, None) => "indistinguishable from it".into(),
        (Some(better), None) => format!("better on {better}. Yours is worse on none"),
        (None, Some(worse)) => format!("worse on {worse}. Yours is better on none"),
        (Some(better), Some(worse)) => format!("better on {better}. Yours is worse on {worse}"),
    };
    format!("{}{role}. {about}{verdict} Yours is {overall}.", rival.name)
}

/// Names the first measure and counts them all, because the table has the full list.
fn name_measures<'a>(mut rows: impl Iterator<Item = &'a Row<'a>>) -> Option<String> {
    let first = rows.next()?.measure();
    Some(match rows.count() {
        0 => format!("one measure: {first}"),
        others => format!("{} measures, including {first}", others + 1),
    })
}

/// Every answer's value on each of the two measures that conflict.
pub fn trade_off(declared: &Scorecard, rows: &[Row], rivals: &[Compared]) -> Vec<String> {
    let line = |id| {
        let row = rows.iter().find(|row| row.is(id))?;
        let others = ('A'..).zip(rivals);
        let values: String = others
            .filter_map(|(letter, rival)| Some(format!("; {letter}\u{a0}{}", row.score_of(rival)?.text)))
            .collect();
        Some(format!("{}: yours {}{values}", row.measure(), row.result.value_text))
    };
    declared.frontier.iter().filter_map(line).collect()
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
