//! A student's verdicts, with a suite per design and a test case per step, as in `cargo learn check --format junit`.

use crate::grade::{Grade, Row, State, Task};
use cli_support::text::visible;
use workbook::junit::{self, Case, Status};

/// Feedback can quote a student's panic message, which may be of any length.
const MAX_CHARACTERS: usize = 2_000;

pub(crate) fn document(grade: &Grade) -> String {
    let steps = grade.rows.iter().filter(|row| !matches!(row.item.task, Task::Claim(_)));
    junit::document(&steps.map(case).collect::<Vec<_>>())
}

fn case(Row { item, result, .. }: &Row) -> Case {
    let shorten = |text: &str| visible(text, MAX_CHARACTERS);
    let (kind, properties) = match &result.failure {
        Some((kind, properties)) => (junit::kind(*kind), properties.as_slice()),
        None => (result.state.key().into(), &[][..]),
    };
    Case {
        suite: item.folder.clone(),
        name: item.name.clone(),
        duration: None,
        status: match result.state {
            State::Solved | State::Committed => Status::Passed,
            State::NotStarted => Status::Skipped,
            State::Fails => Status::Failure,
            State::DoesNotCompile | State::Unreadable | State::NotGraded => Status::Error,
        },
        kind,
        message: shorten(result.feedback.lines().next().unwrap_or(result.state.text())),
        details: shorten(&result.feedback),
        properties: properties
            .iter()
            .map(|(name, value)| (name.clone(), shorten(value)))
            .collect(),
    }
}
