//! Resolves references to an earlier run's output, such as `rate = "caches.misses.after"`.
//!
//! A run can only refer to earlier runs in the same entry, which rules out cycles.

use crate::display;
use crate::entry::Run;
use cli_support::suggest;
use models::{Input, Model};
use quantity::{Quantity, Unit};

/// Resolves a reference, in the output's own unit. Returns `None` if the text does not name a model.
pub(crate) fn resolve(
    text: &str,
    earlier: &[Run],
    models: &[&'static Model],
    input: &Input,
) -> Option<Result<Quantity, String>> {
    let (id, name) = text.trim().rsplit_once('.')?;
    let model = models.iter().find(|m| m.id == id)?;
    Some(output_of(model, name, earlier, input))
}

fn output_of(model: &Model, name: &str, earlier: &[Run], input: &Input) -> Result<Quantity, String> {
    let id = model.id;
    let index = model.outputs.iter().position(|o| o.name == name).ok_or_else(|| {
        let names = model.outputs.iter().map(|o| o.name);
        format!("{id} has no output “{name}”; {}", suggest::available(name, names))
    })?;
    let output = &model.outputs[index];
    if Unit::parse(output.unit)
        .convert(0.0, &Unit::parse(input.unit))
        .is_none()
    {
        let unit = |unit: &str| {
            if unit.is_empty() {
                "a plain number".into()
            } else {
                format!("in {unit}")
            }
        };
        let (is, wanted) = (unit(output.unit), unit(input.unit));
        return Err(format!(
            "{id}.{name} is {is}, but {} is {wanted}: the units are incompatible",
            input.name
        ));
    }
    if model.tex.is_empty() {
        return Err(format!(
            "{id} is a simulation, so its result is not available as an input; enter the result as a number"
        ));
    }
    let run = earlier.iter().rev().find(|run| run.model.id == id);
    let run = run.ok_or_else(|| {
        format!("no run of {id} comes before this one; a run can only use the results of earlier runs")
    })?;
    let value = model
        .call(&run.values)
        .map_err(|e| format!("{id} returned no result: {e}"))?[index];
    let shown = display::show(value, output.digits, output.unit).replace('\u{202f}', " ");
    Ok(Quantity {
        value,
        unit: Unit::parse(output.unit),
        unit_words: output.unit.into(),
        digits: output.digits,
        as_stated: format!("{shown} ({id}.{name})"),
    })
}
