//! A design's pictures: data beside its manifest. What stands where is drawn without the simulator; what a run shows is asked of it.

mod places;
mod runs;
#[cfg(test)]
mod tests;

use design_schema::page::Figure;
use figures::About;
use places::Places;
use runs::{Over, Own};
use serde::Deserialize;
use std::collections::BTreeMap;

/// The file beside `design.toml`.
pub(crate) const FILE: &str = "pictures.toml";

/// A design's pictures by name.
#[derive(Debug, Default, Deserialize)]
#[serde(transparent)]
pub struct Pictures(BTreeMap<String, Picture>);

/// What a picture asks of a design's lab.
pub trait Lab {
    /// One of its figures, for two widths, with these knobs turned.
    ///
    /// # Errors
    /// What the simulator says.
    fn figure(&self, name: &str, widths: [f64; 2], knobs: &str) -> Result<[Figure; 2], String>;

    /// Results of several runs, a row for each.
    ///
    /// # Errors
    /// What the simulator says.
    fn along(&self, results: &str, knobs: &str) -> Result<Vec<Vec<Option<f64>>>, String>;
}

/// One picture.
#[derive(Debug, Deserialize)]
#[serde(try_from = "toml::Table")]
struct Picture {
    title: String,
    /// The picture in words, for whoever does not see it. The lab has words of its own for what it draws.
    told: Option<String>,
    shows: Shows,
}

#[derive(Debug)]
enum Shows {
    Places(Places),
    Own(Own),
    Over(Over),
}

impl TryFrom<toml::Table> for Picture {
    type Error = toml::de::Error;

    fn try_from(mut table: toml::Table) -> Result<Self, Self::Error> {
        let mut words = |name| match table.remove(name) {
            Some(toml::Value::String(words)) => Some(words),
            _ => None,
        };
        let missing = serde::de::Error::missing_field;
        let (title, told) = (words("title").ok_or_else(|| missing("title"))?, words("told"));
        // What only one kind of picture has says which it is.
        let shows = match &table {
            t if t.contains_key("figure") => Shows::Own(table.try_into()?),
            _ if told.is_none() => return Err(missing("told")),
            t if t.contains_key("turned") => Shows::Over(table.try_into()?),
            _ => Shows::Places(table.try_into()?),
        };
        Ok(Picture { title, told, shows })
    }
}

impl Pictures {
    /// Reads the file's text.
    ///
    /// # Errors
    /// What is wrong, and in which line.
    pub fn parse(text: &str) -> Result<Self, toml::de::Error> {
        toml::from_str(text)
    }

    /// A picture, wide and narrow; `None` if there is none of that name.
    ///
    /// # Errors
    /// What is unknown, does not fit, or is no rectangle; and what the simulator says.
    pub fn draw(
        &self,
        lab: &dyn Lab,
        number: &str,
        name: &str,
        widths: [f64; 2],
    ) -> Option<Result<[Figure; 2], String>> {
        let picture = self.0.get(name)?;
        let id = format!("design-{number}-{}", name.replace('_', "-"));
        let about = || About::new(&*id, &*picture.title, picture.told.as_deref().unwrap_or_default());
        let drawn = match &picture.shows {
            Shows::Places(places) => places.draw(&about(), widths),
            Shows::Over(over) => over.draw(lab, &about(), widths),
            Shows::Own(own) => own.draw(lab, (&id, &picture.title, picture.told.as_deref()), widths),
        };
        Some(drawn.map_err(|e| format!("{FILE} of design {number}, “{name}”: {e}")))
    }

    /// The run of the lab that a picture shows, as knobs that differ from how it opens; `None` if it shows none.
    pub fn run(&self, name: &str) -> Option<String> {
        match &self.0.get(name)?.shows {
            Shows::Places(_) => None,
            Shows::Own(own) => Some(own.run.clone()),
            Shows::Over(over) => Some(over.run()),
        }
    }
}
