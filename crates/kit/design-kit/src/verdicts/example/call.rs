//! A call to the learner's code, as an example quotes it.

use super::time::duration;
use figures::sequence::Code;
use judge::example::Table;
use sim::Time;
use std::fmt::Display;

/// A later call leaves out the inputs that haven't changed, if there are at least this many.
const MIN_OMITTED: usize = 3;
const INPUTS_PER_LINE: usize = 6;

/// A function's inputs and result, under the names that the learner's code uses.
#[derive(Clone, Debug, PartialEq)]
pub struct Call {
    pub(super) function: &'static str,
    inputs: Vec<(&'static str, String)>,
    pub(super) table: Option<Table>,
    result: Option<String>,
    /// What a repeat of this call must return.
    pub(super) outcome: String,
}

impl Call {
    /// Starts a call to this function.
    pub fn new(function: &'static str) -> Call {
        Call { function, inputs: Vec::new(), table: None, result: None, outcome: String::new() }
    }

    /// Adds an input. List all of them, since a selection would hint at the solution.
    #[must_use]
    pub fn input(mut self, name: &'static str, value: impl Display) -> Call {
        self.inputs.push((name, value.to_string()));
        self
    }

    /// Adds an input that is a time or a duration.
    #[must_use]
    pub fn time(self, name: &'static str, value: Time) -> Call {
        self.input(name, duration(value))
    }

    /// Adds the inputs that describe several components, as a table below the call. The first cell names its row.
    ///
    /// Keep it within about 36 characters, for a phone. Use it in a chart's moments: a sequence diagram doesn't draw it.
    #[must_use]
    pub fn table<Row: IntoIterator<Item: Display>>(
        self,
        header: impl IntoIterator<Item: Display>,
        rows: impl IntoIterator<Item = Row>,
    ) -> Call {
        let table = Table::new(cells(header), rows.into_iter().map(cells).collect());
        Call { table: Some(table), ..self }
    }

    /// Sets the result.
    #[must_use]
    pub fn returns(self, result: impl Display) -> Call {
        self.returns_variant(&result, &result)
    }

    /// Sets a result whose details vary, such as a jittered delay. Calls fold together if their `variant` is the same.
    #[must_use]
    pub fn returns_variant(self, variant: impl Display, result: impl Display) -> Call {
        Call { result: Some(result.to_string()), outcome: variant.to_string(), ..self }
    }

    /// The call as parts that are joined by spaces. The result is emphasised, as are the inputs that differ from those
    /// of the `previous` call shown.
    pub(super) fn code(&self, previous: Option<&Call>) -> Vec<Code> {
        let part = |text: String, is_strong| Code { text, is_strong };
        let mut parts = Vec::new();
        for input @ (name, value) in &self.inputs {
            let has_changed = previous.is_some_and(|previous| !previous.inputs.contains(input));
            parts.push(part(format!("{name}: {value},"), has_changed));
        }
        let unchanged = parts.iter().filter(|part| !part.is_strong).count();
        let has_same_names = previous.is_some_and(|previous| previous.names().eq(self.names()));
        // "Same inputs" would be wrong above a table that has changed.
        if has_same_names && self.table.is_none() && unchanged >= MIN_OMITTED {
            parts.retain(|part| part.is_strong);
            let rest = if parts.is_empty() {
                "same inputs"
            } else {
                "rest unchanged"
            };
            parts.push(part(rest.into(), false));
        }
        if parts.is_empty() {
            parts.push(part(String::new(), false));
        }
        parts[0].text.insert_str(0, &format!("{}(", self.function));
        if let Some(last) = parts.last_mut() {
            last.text = format!("{})", last.text.strip_suffix(',').unwrap_or(&last.text));
        }
        parts.extend(self.result.iter().map(|result| part(format!("→ {result}"), true)));
        parts
    }

    /// Roughly how many lines it takes to show.
    pub(super) fn lines(&self) -> usize {
        1 + self.inputs.len() / INPUTS_PER_LINE + self.table.as_ref().map_or(0, |table| 1 + table.rows.len())
    }

    fn names(&self) -> impl Iterator<Item = &'static str> {
        self.inputs.iter().map(|(name, _)| *name)
    }
}

fn cells(values: impl IntoIterator<Item: Display>) -> Vec<String> {
    values.into_iter().map(|value| value.to_string()).collect()
}
