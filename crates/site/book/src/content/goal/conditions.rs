//! Parses the conditions that select a goal's feedback, such as `p99 missed` or `queue >= 500`.

use super::Goal;
use crate::content::knobs;
use cli_support::suggest;
use design_schema::page::Form;
use serde::Serialize;

const COMPARISONS: [&str; 6] = ["<", "<=", "=", "!=", ">=", ">"];

/// A test of one control or target.
#[derive(Serialize)]
pub(super) struct Condition<'a> {
    name: &'a str,
    /// A comparison, `met` or `missed`.
    operator: &'a str,
    /// What a comparison compares with.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<f64>,
}

impl Goal {
    pub(super) fn conditions<'a>(&self, form: &Form, texts: &'a [String]) -> Result<Vec<Condition<'a>>, String> {
        let parse = |text: &'a String| self.condition(form, text).map_err(|e| format!("“{text}”: {e}"));
        texts.iter().map(parse).collect()
    }

    fn condition<'a>(&self, form: &Form, text: &'a str) -> Result<Condition<'a>, String> {
        let mut parts = text.splitn(3, ' ');
        let [name, operator, operand] = std::array::from_fn(|_| parts.next().unwrap_or_default());
        let is_target = self.targets.iter().any(|target| target.id == name);
        let value = match (operator, operand) {
            ("met" | "missed", "") if is_target => None,
            _ if !operator.is_empty() && self.names().all(|known| known != name) => {
                let known = suggest::available(name, self.names());
                return Err(format!("there is no such control or target; {known}"));
            }
            _ if !COMPARISONS.contains(&operator) => {
                return Err(format!(
                    "write TARGET met, TARGET missed or NAME OPERATOR VALUE, with spaces and one of {}",
                    COMPARISONS.join(" ")
                ));
            }
            _ if is_target => {
                let number = operand.parse().ok().filter(|number: &f64| number.is_finite());
                Some(number.ok_or("compare a target with a number, without its unit")?)
            }
            _ => Some(knobs::number(knobs::find(form, name)?, operand)?),
        };
        Ok(Condition { name, operator, value })
    }
}
