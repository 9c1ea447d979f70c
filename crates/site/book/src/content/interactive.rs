//! The definitions of the primers' interactive figures, and of their gallery.

pub(crate) mod curve;
pub(crate) mod phrase;
#[cfg(test)]
mod tests;

use crate::support::data;
use crate::support::finding::{Finding, Findings};
use cli_support::suggest;
use curve::Curve;
use diagrams::timeline::Timeline;
use models::Model;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;
use std::path::Path;

/// Values for some of a model's inputs, by name.
pub(crate) type Inputs = BTreeMap<String, f64>;

/// All of a model's inputs in order, with defaults for those that are not given.
pub(crate) fn input_values(model: &Model, given: &Inputs) -> Result<Vec<f64>, String> {
    let mut values: Vec<f64> = model.inputs.iter().map(|input| input.default).collect();
    for (name, &value) in given {
        let names = model.inputs.iter().map(|input| input.name);
        let index = names.clone().position(|known| known == name);
        let index = index.ok_or_else(|| {
            format!(
                "{} has no input “{name}”; {}",
                model.id,
                suggest::available(name, names)
            )
        })?;
        let models::Input { min, max, whole, .. } = model.inputs[index];
        if !(min..=max).contains(&value) || (whole && value.fract() != 0.0) {
            let kind = if whole { "a whole number" } else { "a number" };
            return Err(format!("{name} is {value}; it must be {kind} from {min} to {max}"));
        }
        values[index] = value;
    }
    Ok(values)
}

/// The named entries of one optional data file.
pub(crate) struct Definitions<T> {
    file: &'static str,
    entries: BTreeMap<String, T>,
}

impl<T: DeserializeOwned> Definitions<T> {
    fn load(root: &Path, file: &'static str, all: &mut Findings) -> Self {
        let entries = data::load(root, file, |text| {
            toml::from_str(text).map_err(|e| Finding::in_toml(file, text, &e).into())
        });
        Self { file, entries: entries.map_err(|e| all.extend(e.iter().cloned())).unwrap_or_default() }
    }

    /// Uses an entry, and adds its file and name to any error.
    pub(crate) fn with<R>(&self, name: &str, action: impl FnOnce(&T) -> Result<R, String>) -> Result<R, String> {
        let result = match self.entries.get(name) {
            Some(entry) => action(entry),
            None => Err(format!(
                "there is no such entry; {}",
                suggest::available(name, self.entries.keys().map(String::as_str))
            )),
        };
        result.map_err(|e| format!("{}/{}, “{name}”: {e}", data::FOLDER, self.file))
    }
}

/// A primer's card in the gallery.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Card {
    pub(crate) question: String,
    pub(crate) picture: CardPicture,
}

#[derive(Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum CardPicture {
    Curve(String),
    Timeline(String),
    Toy(String),
    Diagram(String),
}

pub(crate) struct Interactive {
    pub(crate) curves: Definitions<Curve>,
    pub(crate) timelines: Definitions<Timeline>,
    pub(crate) gallery: Definitions<Card>,
}

impl Interactive {
    pub(crate) fn load(root: &Path, all: &mut Findings) -> Self {
        Self {
            curves: Definitions::load(root, "curves.toml", all),
            timelines: Definitions::load(root, "timelines.toml", all),
            gallery: Definitions::load(root, "gallery.toml", all),
        }
    }
}
