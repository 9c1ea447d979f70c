//! Finds and loads drills.

use crate::{Dashboard, Error, Panel, Point, Spec};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::io::ErrorKind;
use std::path::Path;

const FOLDER: &str = "data/drills";

/// The path of one of a drill's files, relative to the workbook's root.
pub fn path_of(number: &str, name: &str) -> String {
    format!("{FOLDER}/{number}/{name}")
}

/// The drills' two-digit numbers, in order.
pub fn numbers(root: &Path) -> Result<Vec<String>, Error> {
    let entries = match root.join(FOLDER).read_dir() {
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(Vec::new()),
        entries => entries.map_err(|error| Error::new(FOLDER, error))?,
    };
    let names = entries
        .flatten()
        .filter_map(|entry| entry.file_name().into_string().ok());
    let mut numbers: Vec<String> = names
        .filter(|name| name.len() == 2 && name.parse::<u8>().is_ok())
        .collect();
    numbers.sort();
    Ok(numbers)
}

/// The text of a drill's files.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Files {
    /// Two digits.
    pub number: String,
    /// `system.toml`.
    pub system: String,
    /// `drill.toml`.
    pub drill: String,
    /// `results.json`, or empty if it has not been recorded.
    pub results: String,
}

impl Files {
    /// Reads a drill's folder.
    pub fn read(root: &Path, number: &str) -> Result<Files, Error> {
        let all = numbers(root)?;
        if all.is_empty() {
            return Err(Error::new(
                FOLDER,
                "no drills found; run this in the workbook's root folder",
            ));
        }
        if !all.iter().any(|known| known == number) {
            return Err(Error::new(
                FOLDER,
                format!("there is no drill “{number}”; choose from {}", all.join(", ")),
            ));
        }
        let read = |name| {
            let path = path_of(number, name);
            judge::text::read(&root.join(&path)).map_err(|error| Error::new(&path, error))
        };
        let is_recorded = root.join(path_of(number, "results.json")).exists();
        Ok(Files {
            number: number.into(),
            system: read("system.toml")?,
            drill: read("drill.toml")?,
            results: if is_recorded {
                read("results.json")?
            } else {
                String::new()
            },
        })
    }

    /// Parses `drill.toml`.
    pub fn spec(&self) -> Result<Spec, Error> {
        Spec::parse(&path_of(&self.number, "drill.toml"), &self.drill)
    }
}

/// The precomputed simulations in `results.json`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Results {
    /// The first scenario, without a repair.
    pub dashboard: Dashboard,
    /// The system's diagram: widths in pixels, and SVG.
    pub diagrams: Vec<(f64, String)>,
    /// The diagram as a table, header first.
    pub diagram_rows: Vec<Vec<String>>,
    /// For each wrong cause, the panel that it predicts.
    pub rivals: BTreeMap<String, Panel>,
    /// The unchanged system's cost in dollars a month.
    pub monthly: f64,
    /// What each change adds to that on its own, with its lowest and its highest number.
    pub prices: BTreeMap<String, [f64; 2]>,
    /// The listed repairs.
    pub repairs: Vec<Point>,
}

/// A loaded drill.
#[derive(Clone, Debug)]
pub struct Drill {
    /// Two digits.
    pub number: String,
    /// The system's description.
    pub system: String,
    /// Its questions, scenarios and changes.
    pub spec: Spec,
    /// Its precomputed simulations.
    pub results: Results,
}

impl Drill {
    /// Reads and parses a drill.
    pub fn load(root: &Path, number: &str) -> Result<Drill, Error> {
        Drill::parse(&Files::read(root, number)?)
    }

    /// Parses a drill.
    pub fn parse(files: &Files) -> Result<Drill, Error> {
        let (spec, number) = (files.spec()?, &files.number);
        let covers_spec = |results: &Results| {
            results.prices.keys().eq(spec.changes.keys()) && results.rivals.keys().eq(spec.rivals.keys())
        };
        let results = serde_json::from_str(&files.results)
            .ok()
            .filter(covers_spec)
            .ok_or_else(|| {
                let message = format!("missing or out of date; run `cargo run -p drills -- record {number}`");
                Error::new(&path_of(number, "results.json"), message)
            })?;
        Ok(Drill { number: number.clone(), system: files.system.clone(), spec, results })
    }
}
