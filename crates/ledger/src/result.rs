//! The result of a run as an input of a later run of the same entry: `rate = "caches.misses.after"`.
//!
//! A run can name only those that stand above it, so none can come to need itself.

use crate::display;
use crate::entry::Run;
use crate::finding::suggest;
use models::{Input, Model};
use quantity::{Quantity, Unit};

/// The result that a text names, in its own unit; `None` if it names no model.
pub(crate) fn named(
    text: &str,
    above: &[Run],
    models: &[&'static Model],
    input: &Input,
) -> Option<Result<Quantity, String>> {
    let (id, name) = text.trim().rsplit_once('.')?;
    let model = models.iter().find(|m| m.id == id)?;
    Some(of(model, name, above, input))
}

fn of(model: &Model, name: &str, above: &[Run], input: &Input) -> Result<Quantity, String> {
    let id = model.id;
    let place = model.outputs.iter().position(|o| o.name == name).ok_or_else(|| {
        let names = model.outputs.iter().map(|o| o.name);
        format!("{id} has no output “{name}”; {}", suggest(name, names))
    })?;
    let output = &model.outputs[place];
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
    let run = above.iter().rev().find(|run| run.model.id == id);
    let run = run.ok_or_else(|| {
        format!("no run of {id} comes before this one; a run can only use the results of earlier runs")
    })?;
    let value = model
        .call(&run.values)
        .map_err(|e| format!("{id} returned no result: {e}"))?[place];
    let shown = display::show(value, output.digits, output.unit).replace('\u{202f}', " ");
    Ok(Quantity {
        value,
        unit: Unit::parse(output.unit),
        unit_words: output.unit.into(),
        digits: output.digits,
        as_stated: format!("{shown} ({id}.{name})"),
    })
}
