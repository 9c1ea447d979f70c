//! Implements `ledger eval`, which runs one model on inputs from the command line.

use crate::display;
use crate::finding::short;
use crate::{input, models};
use cli_support::suggest;
use quantity::{Notation, Quantity};
use serde::Serialize;

/// The result of evaluating a model.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Evaluated {
    /// The model or experiment.
    pub model: &'static str,
    /// The model's title.
    pub title: &'static str,
    /// The inputs as parsed: `rate = 1.2 per second`.
    pub heard: Vec<String>,
    /// Its outputs.
    pub outputs: Vec<Value>,
}

/// One output.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Value {
    /// The model's name for it.
    pub name: &'static str,
    /// The display label.
    pub label: &'static str,
    /// The number, in `unit`.
    pub value: f64,
    /// Its unit; empty for a plain number.
    pub unit: &'static str,
    /// The number as printed, with its unit.
    pub shown: String,
}

/// The maximum length of a `name=value` argument, in bytes.
const MAX_ARGUMENT_BYTES: usize = 200;

/// Runs a model on `name=value` inputs. Values use the same syntax as entries: `10GB`, `30 min`, `1 in 20`.
///
/// ```
/// let answer = ledger::eval("tails.any_slow", &["slow=1%", "parts=100"]).unwrap();
/// assert_eq!(answer.outputs[0].value.round(), 63.0);
/// let wrong = ledger::eval("tails.any_slow", &["slow=120%", "parts=100"]).unwrap_err();
/// assert_eq!(wrong, "tails.any_slow: slow = 120% is out of range; expected 0% to 100%");
/// ```
///
/// # Errors
/// A one-line description of the first problem, naming the model and the input.
pub fn eval(id: &str, inputs: &[impl AsRef<str>]) -> Result<Evaluated, String> {
    let all = models();
    let model = all.iter().copied().find(|m| m.id == id).ok_or_else(|| {
        let names = all.iter().map(|m| m.id);
        format!(
            "unknown model or experiment “{}”; {}",
            short(id),
            suggest::available(id, names)
        )
    })?;
    let mut values: Vec<Option<f64>> = vec![None; model.inputs.len()];
    for given in inputs.iter().map(AsRef::as_ref) {
        if given.len() > MAX_ARGUMENT_BYTES {
            return Err(format!(
                "{id}: “{}” exceeds the limit of {MAX_ARGUMENT_BYTES} bytes",
                short(given)
            ));
        }
        let (name, text) = given
            .split_once('=')
            .ok_or_else(|| format!("{id}: “{given}” is not of the form name=value"))?;
        let wanted = input::find(model, name.trim())?;
        let quantity = Quantity::parse(text, Notation::English).map_err(|e| format!("{id}: {}: {e}", wanted.name))?;
        let value = input::value(model, wanted, &input::fit(model, wanted.name, quantity, wanted.unit)?)?;
        let place = model.inputs.iter().position(|i| i.name == wanted.name);
        if let Some(slot) = place.map(|i| &mut values[i])
            && slot.replace(value).is_some()
        {
            return Err(format!("{id}: {} is given twice", wanted.name));
        }
    }
    let missing = model.inputs.iter().zip(&values).filter(|(_, v)| v.is_none());
    let missing: Vec<String> = missing.map(|(i, _)| input::name_and_unit(i)).collect();
    if !missing.is_empty() {
        return Err(format!("{id} also needs {}", missing.join(", ")));
    }
    let values: Vec<f64> = values.into_iter().flatten().collect();
    let results = model.call(&values).map_err(|e| format!("{id}: {e}"))?;
    let outputs = model.outputs.iter().zip(results).map(|(o, value)| Value {
        name: o.name,
        label: o.label,
        value,
        unit: o.unit,
        shown: display::show(value, o.digits, o.unit),
    });
    let heard = model.inputs.iter().zip(&values);
    let heard: Vec<String> = heard
        .map(|(i, value)| format!("{} = {}", i.name, display::show(*value, 0, i.unit)))
        .collect();
    Ok(Evaluated { model: model.id, title: model.title, heard, outputs: outputs.collect() })
}

impl Evaluated {
    /// The outputs as a table for a terminal.
    pub fn table(&self) -> String {
        let width = |cell: fn(&Value) -> &str| self.outputs.iter().map(|o| cell(o).chars().count()).max().unwrap_or(0);
        let (names, shown) = (width(|o| o.name), width(|o| &o.shown));
        let mut out = format!("{} · {}\n  with {}\n", self.model, self.title, self.heard.join(", "));
        for o in &self.outputs {
            out += &format!("  {:names$}  {:>shown$}  {}\n", o.name, o.shown, o.label);
        }
        out
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn wrong(id: &str, inputs: &[&str]) -> String {
        let e = eval(id, inputs).unwrap_err();
        assert!(!e.contains('\n'), "one line: {e}");
        e
    }

    #[test]
    fn converts_decimal_and_binary_units() {
        let time = |amount: &str| {
            let inputs = [format!("amount={amount}"), "streams=1".into(), "speed=100 MB/s".into()];
            eval("storage.copying", &inputs).unwrap().outputs[0].value
        };
        assert!((time("6GB") - 1.0).abs() < 1e-12);
        assert!((time("6 GiB") - 1.073_741_824).abs() < 1e-9);
        let table = eval("queueing.littles_law", &["rate=100 per 30min", "time=3 min"])
            .unwrap()
            .table();
        assert!(
            table.contains("\n  with rate = "),
            "what was understood is repeated: {table}"
        );
        assert!(table.contains("inside  10  Mean requests in the system"), "{table}");
    }

    #[test]
    fn each_mistake_is_one_line_with_model_and_input() {
        let id = "tails.any_slow";
        for (inputs, says) in [
            (
                ["slow=1%", "part=3"],
                "tails.any_slow has no input “part”; available: parts, slow",
            ),
            (["slow=1%", "slow=2%"], "tails.any_slow: slow is given twice"),
            (
                ["slow=1%", "parts"],
                "tails.any_slow: “parts” is not of the form name=value",
            ),
            (
                ["slow=1 ms", "parts=3"],
                "tails.any_slow: slow is in %, but “1 ms” is not",
            ),
            (
                ["slow=1.2", "parts=3"],
                "tails.any_slow: slow is in %, but “1.2” is not",
            ),
            (
                ["slow=120 %", "parts=3"],
                "tails.any_slow: slow = 120 % is out of range; expected 0% to 100%",
            ),
            (
                ["slow=1%", "parts=-3"],
                "tails.any_slow: parts = -3 is out of range; expected a whole number from 1 to",
            ),
            (
                ["slow=NaN", "parts=3"],
                "tails.any_slow: slow: “NaN” is not a valid quantity",
            ),
        ] {
            let e = wrong(id, &inputs);
            assert!(e.starts_with(says), "{e}");
        }
        assert_eq!(wrong(id, &["parts=3"]), "tails.any_slow also needs slow (in %)");
        assert!(wrong("tails.any", &[]).starts_with("unknown model or experiment “tails.any”; available: tails."));
        assert!(
            wrong("queueing.mm1", &["rate=200 per second", "service=10 ms"])
                .starts_with("queueing.mm1: utilisation would be 200.0%")
        );
        assert!(wrong(&"m".repeat(100_000), &[]).len() < 1_000);
        let long = format!("slow={}%", "1".repeat(100_000));
        assert!(wrong(id, &[&long]).ends_with("exceeds the limit of 200 bytes"));
        // Input ranges bound the size of an experiment.
        let pairs = ["copies=3", "read=1", "write=1", "after=0 ms", "pairs=1000000000"];
        assert!(wrong("quorum_store.disk", &pairs).contains("pairs = 1000000000 is out of range"));
    }
}
