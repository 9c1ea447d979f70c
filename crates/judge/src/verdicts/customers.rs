//! Two optional goals that conflict: reads them from a step's test file, and says how an answer serves each.

use crate::report::{Direction, ObjectiveResult, Report};
use crate::score::{Score, Standing};
use crate::test_file;
use serde::{Deserialize, Serialize};

#[cfg(test)]
mod tests;

/// Starts the name of a customer's test.
pub const PREFIX: &str = "customer_";
/// Introduces the pair.
pub const CONFLICT: &str = "Two customers want opposite things, and we know of no answer that satisfies both.";
/// Ends the argument. Our view follows it.
pub const QUESTION: &str = "Which customer would you serve, and what would change your mind?";

/// A customer, from a test whose doc comment is `Name: reason.`
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct Customer {
    /// The test, which has one objective.
    pub test: String,
    /// A team or product, such as `Checkout`.
    pub name: String,
    /// Why its limit matters. It starts in lower case.
    pub reason: String,
}

/// The customers in the test file of a step that [declares them](crate::after_pass::Customers). The first takes a new idea.
///
/// A learner may have removed `#[ignore]`, so only the name counts.
pub fn in_source(source: &str) -> Vec<Customer> {
    let customer = |test: test_file::Test| {
        let fallback = test.name.strip_prefix(PREFIX)?;
        let (name, reason) = test.about.split_once(": ").unwrap_or((fallback, ""));
        Some(Customer { test: test.name.into(), name: name.into(), reason: reason.into() })
    };
    test_file::tests(source).into_iter().filter_map(customer).collect()
}

/// How an answer serves one customer.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Row {
    /// The customer's name.
    pub name: String,
    /// Why its limit matters.
    pub reason: String,
    /// Its limit, as a sentence.
    pub wants: String,
    /// The answer's result.
    pub gets: String,
    /// The result, to keep and pass to [`summarise`] as an earlier one.
    pub score: Score,
    /// What is measured.
    #[serde(skip)]
    measure: String,
}

impl Row {
    /// Returns `None` if `reports` have no result for the customer, for example because the answer panicked.
    pub fn of(customer: &Customer, reports: &[Report]) -> Option<Row> {
        let report = reports.iter().find(|report| report.test == customer.test)?;
        let result = &as_the_step_prints_it(report, reports)?;
        let score = Score::of(&report.test, result);
        let scenario = report.description().map_or_else(String::new, |text| format!(" {text}"));
        Some(Row {
            name: customer.name.clone(),
            reason: customer.reason.clone(),
            wants: format!("Wants {}{scenario}.", goal(result)),
            gets: score.unbroken_text(),
            score,
            measure: result.name.clone(),
        })
    }

    /// The whole row, without its mark.
    pub fn text(&self) -> String {
        format!("{}: {} {} Yours: {}.", self.name, self.reason, self.wants, self.gets)
    }

    fn change_from(&self, before: &Score) -> String {
        let measure = &self.measure;
        let [then, now] = [before, &self.score].map(|score| without_repeated_unit(&score.unbroken_text(), measure));
        if then == now {
            format!("{measure} stayed at {now}")
        } else {
            format!("{measure} went from {then} to {now}")
        }
    }
}

/// The step's own test may have pooled more or fewer runs, and the price quotes that. Showing its figure keeps one
/// screen from having two values for a measure, unless they are on different sides of the customer's limit.
fn as_the_step_prints_it(report: &Report, reports: &[Report]) -> Option<ObjectiveResult> {
    // A panic, a timeout or an invalid answer replaces the customer's objective with a broken rule.
    let own = report.objectives.first().filter(|own| !own.is_rule())?;
    let steps = reports
        .iter()
        .filter(|other| !other.test.starts_with(PREFIX) && other.description() == report.description());
    let is_beyond = |value: f64| match own.direction {
        Direction::AtMost => value > own.limit,
        Direction::AtLeast => value < own.limit,
    };
    let agrees = |result: &&ObjectiveResult| result.key == own.key && is_beyond(result.value) == is_beyond(own.value);
    let shown = steps.flat_map(|other| &other.objectives).find(agrees).unwrap_or(own);
    let ObjectiveResult { value, value_text, uncertainty, .. } = shown.clone();
    Some(ObjectiveResult { value, value_text, uncertainty, ..own.clone() })
}

fn goal(result: &ObjectiveResult) -> String {
    let name = &result.name;
    if (result.direction, result.limit) == (Direction::AtMost, 0.0) {
        return format!("no {name}");
    }
    format!("{name} to be {}", without_repeated_unit(&result.requirement(), name))
}

/// Drops a unit that the measure has just named, as in "failed writes went from 1 write to 120 writes".
fn without_repeated_unit(value: &str, measure: &str) -> String {
    let is_named = |unit: &str| {
        let mut words = measure.split(' ');
        words.any(|word| word.len() > 2 && (word == unit || word.strip_suffix('s') == Some(unit)))
    };
    let split = value
        .rsplit_once(char::is_whitespace)
        .filter(|(_, unit)| is_named(unit));
    split.map_or(value, |(number, _)| number).into()
}

/// How an answer that passes its step serves the two customers, and what comes next.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Summary {
    /// The two customers, in the order of their tests.
    pub rows: [Row; 2],
    /// The name of the customer to try for. Once there is none, [`QUESTION`] follows the outcome.
    pub asked: Option<String>,
    /// Which customer the answer satisfies and, after a change of sides, what the other lost.
    pub outcome: String,
}

/// `first` has the [scores](Row::score) of the answer that the learner started from, or is empty if this is that answer.
///
/// `reports` are the customers' and, if they ran too, the step's. Returns `None` unless both customers have a result.
pub fn summarise(customers: &[Customer], reports: &[Report], first: &[Score]) -> Option<Summary> {
    let [a, b] = customers else { return None };
    let rows = [Row::of(a, reports)?, Row::of(b, reports)?];
    if rows.iter().all(|row| row.score.met) {
        let outcome = "Your answer satisfies both customers, which none of ours does.".into();
        return Some(Summary { rows, asked: None, outcome });
    }
    let before = rows.each_ref().map(|row| {
        let earlier = first.iter().find(|score| score.has_same_objective(&row.score));
        earlier.unwrap_or(&row.score)
    });
    // If the first answer satisfied both, ask for whichever has been lost since.
    let missed_now = usize::from(rows[0].score.met);
    let asked = before.iter().position(|score| !score.met).unwrap_or(missed_now);
    let (wanted, other) = (&rows[asked], &rows[1 - asked]);
    if !wanted.score.met {
        let outcome = if other.score.met {
            format!("Your answer satisfies {}, but not {}.", other.name, wanted.name)
        } else {
            "Your answer satisfies neither.".into()
        };
        return Some(Summary { asked: Some(wanted.name.clone()), rows, outcome });
    }
    let fate = match other.score.standing(before[1 - asked]) {
        Standing::Worse => "pays for it",
        Standing::Better | Standing::Indistinguishable => "is still not satisfied",
    };
    let outcome = format!(
        "You now satisfy {}: {}. {} {fate}: {}.",
        wanted.name,
        wanted.change_from(before[asked]),
        other.name,
        other.change_from(before[1 - asked])
    );
    Some(Summary { rows, asked: None, outcome })
}
