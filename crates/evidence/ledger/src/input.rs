//! Converts a quantity to a model's input, checking its unit, its range and whether it must be an integer.

use crate::display;
use crate::finding::short;
use cli_support::suggest;
use models::{Input, Model};
use quantity::{Quantity, Unit};

/// Looks up an input by name.
pub(crate) fn find(model: &Model, name: &str) -> Result<&'static Input, String> {
    model.inputs.iter().find(|i| i.name == name).ok_or_else(|| {
        let names = model.inputs.iter().map(|i| i.name);
        format!(
            "{} has no input “{}”; {}",
            model.id,
            short(name),
            suggest::available(name, names)
        )
    })
}

/// Units that can be omitted without ambiguity.
const BARE: [&str; 2] = ["×", "a year"];

/// Checks that a quantity is compatible with `unit`, and supplies the unit where it is implied.
pub(crate) fn fit(model: &Model, name: &str, quantity: Quantity, unit: &str) -> Result<Quantity, String> {
    let (wanted, bare) = (Unit::parse(unit), quantity.is_bare());
    // Zero needs no unit.
    if bare && (quantity.value == 0.0 || BARE.contains(&unit)) {
        return Ok(Quantity { unit: wanted, unit_words: unit.into(), ..quantity });
    }
    if is_annual_percentage(model, name)
        && let Some(value) = quantity.value_in("% a year")
    {
        return Ok(Quantity { value, unit: wanted, unit_words: unit.into(), ..quantity });
    }
    // For an input in millions, a bare "20" could mean 20 or 20 million.
    if quantity.from_unit(0.0, &wanted).is_some() && (!bare || unit.is_empty()) {
        return Ok(quantity);
    }
    let (has, stated) = (has(unit), &quantity.as_stated);
    let write = match unit {
        "" => "write the number without a unit".to_string(),
        "%" if bare && quantity.value.abs() <= 1.0 => {
            format!(
                "write “{}%” or “{stated}%”, whichever you mean",
                display::show(quantity.value * 100.0, 0, "")
            )
        }
        "a year" if is_annual_percentage(model, name) => "include the period, as in “4% a year”".to_string(),
        _ if bare => format!("write “{stated} {unit}”, or add the unit you mean"),
        _ => "use that unit or a compatible one".to_string(),
    };
    Err(format!("{}: {name} {has}, but “{stated}” is not: {write}", model.id))
}

/// Whether a value is a percentage per year, with one half of that in its unit and the other in its label.
fn is_annual_percentage(model: &Model, name: &str) -> bool {
    let inputs = model.inputs.iter().map(|i| (i.name, i.label, i.unit));
    let outputs = model.outputs.iter().map(|o| (o.name, o.label, o.unit));
    inputs
        .chain(outputs)
        .filter(|(known, ..)| *known == name)
        .any(|(_, label, unit)| match unit {
            "%" => label.starts_with("Annual"),
            "a year" => label.contains("per 100 "),
            _ => false,
        })
}

/// Converts a compatible quantity to the input's unit and checks its range.
pub(crate) fn value(model: &Model, input: &Input, quantity: &Quantity) -> Result<f64, String> {
    let Input { name, unit, min, max, whole, .. } = input;
    let unit = Unit::parse(unit);
    let mut number = quantity.unit.convert(quantity.value, &unit).unwrap_or(f64::NAN);
    // Remove the rounding error in a value such as 4.35 thousand.
    if *whole && (number - number.round()).abs() <= number.abs() * 1e-12 {
        number = number.round();
    }
    if (*min..=*max).contains(&number) && !(*whole && number.fract() != 0.0) {
        return Ok(number);
    }
    let whole = if *whole { "a whole number from " } else { "" };
    let ends = [min, max].map(|end| {
        quantity
            .from_unit(*end, &unit)
            .map_or(String::new(), |end| display::like(quantity, end))
    });
    let least = ends[0].split('\u{202f}').next().unwrap_or_default();
    Err(format!(
        "{}: {name} = {} is out of range; expected {whole}{least} to {}",
        model.id,
        quantity.as_stated,
        ends[1].replace('\u{202f}', " ")
    ))
}

/// Describes a unit for an error message.
fn has(unit: &str) -> String {
    match unit {
        "" => "is a plain number".to_string(),
        "a year" => "is a rate per year".to_string(),
        unit if unit.starts_with("per ") => format!("is a rate {unit}"),
        unit => format!("is in {unit}"),
    }
}

/// An input's name, with its unit if it has one.
pub(crate) fn name_and_unit(input: &Input) -> String {
    match input.unit {
        "" => input.name.to_string(),
        unit => format!("{} (in {unit})", input.name),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quantity::Notation;

    fn read(label: &str, text: &str) -> Result<f64, String> {
        let labelled = |model: &'static Model| Some((model, model.inputs.iter().find(|i| i.label == label)?));
        let (model, input) = crate::models().into_iter().find_map(labelled).unwrap();
        value(
            model,
            input,
            &fit(model, input.name, Quantity::parse(text, Notation::English)?, input.unit)?,
        )
    }

    #[test]
    fn annual_percentages_accept_a_period() {
        let per_hundred = "Permanent failures per 100 machines";
        assert_eq!(read("Annual interest rate", "5% a year"), Ok(5.0));
        assert_eq!(read("Annual shard failure rate", "0.41 % a year"), Ok(0.41));
        assert_eq!(read(per_hundred, "0.8 % a month"), Ok(0.8 * 12.0));
        assert_eq!(read(per_hundred, "4 a year"), Ok(4.0));
        assert!(read(per_hundred, "4%").unwrap_err().contains("include the period"));
        assert!(crate::eval("tails.any_slow", &["slow=1% a year", "parts=3"]).is_err());
    }
}
