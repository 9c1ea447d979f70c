//! Draws a heat map of one result over two knobs. The page requests the grid ([`Knob::grid`]), runs its cells, and
//! sends back the values to get a figure, a summary and a table.

use designs::lab::{Knob, Lab, MAX_GRID_SIZE};
use figures::{About, Cell, Heatmap, Svg, number};
use serde::{Deserialize, Serialize};

/// Two knobs of a lab, by name.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct KnobPair {
    /// The lab's number.
    pub(crate) lab: String,
    /// The knob on the horizontal axis.
    across: String,
    down: String,
}

/// The axis values of a heat map.
#[derive(Serialize)]
pub struct Grid {
    across: Values,
    down: Values,
}

/// One knob's values.
#[derive(Serialize)]
struct Values {
    values: Vec<f64>,
    /// The values as phrases: "the East freezes after 4 s".
    said: Vec<String>,
}

/// A request to draw a heat map.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Map {
    /// The lab's number, and the knobs of the grid.
    pub(crate) lab: String,
    across: String,
    down: String,
    /// The name of the plotted result.
    quantity: String,
    unit: String,
    digits: usize,
    /// Row by row; `null` where there is nothing to show.
    values: Vec<Option<f64>>,
    /// The current values of the two knobs, if the other settings are unchanged.
    here: Option<(f64, f64)>,
    /// In CSS pixels.
    width: f64,
}

/// A rendered heat map.
#[derive(Serialize)]
pub struct Rendered {
    svg: Svg,
    /// A description of the minimum and maximum.
    summary: String,
    head: Vec<String>,
    rows: Vec<Vec<String>>,
}

/// A knob with its values.
struct KnobAxis<'a> {
    knob: &'a Knob,
    values: Vec<f64>,
}

impl<'a> KnobAxis<'a> {
    fn of(lab: &'a dyn Lab, name: &str, max_values: usize) -> Result<KnobAxis<'a>, String> {
        let knob = lab
            .knobs()
            .iter()
            .find(|k| k.name == name)
            .ok_or_else(|| format!("this lab has no parameter “{name}”"))?;
        Ok(KnobAxis { knob, values: knob.grid(max_values) })
    }

    fn both(lab: &'a dyn Lab, across: &str, down: &str) -> Result<[KnobAxis<'a>; 2], String> {
        Ok([
            KnobAxis::of(lab, across, MAX_GRID_SIZE.0)?,
            KnobAxis::of(lab, down, MAX_GRID_SIZE.1)?,
        ])
    }

    /// The axis label, with the unit if all values share it.
    fn label(&self) -> String {
        if self.knob.unit.is_empty() {
            self.knob.label.to_owned()
        } else {
            format!("{} ({})", self.knob.label, self.knob.unit)
        }
    }

    fn ticks(&self) -> Vec<String> {
        self.values.iter().map(|v| self.knob.tick(*v)).collect()
    }

    fn values(&self) -> Values {
        let said = self.values.iter().map(|v| self.knob.said(*v)).collect();
        Values { values: self.values.clone(), said }
    }
}

impl KnobPair {
    /// The grid over these two knobs.
    ///
    /// # Errors
    /// Fails if a knob is unknown.
    pub(crate) fn grid(&self, lab: &dyn Lab) -> Result<Grid, String> {
        let [across, down] = KnobAxis::both(lab, &self.across, &self.down)?;
        Ok(Grid { across: across.values(), down: down.values() })
    }
}

impl Map {
    /// Draws the heat map, clamping its width to the given range.
    ///
    /// # Errors
    /// Fails if the request does not match the grid.
    pub(crate) fn draw(self, lab: &dyn Lab, widths: (f64, f64)) -> Result<Rendered, String> {
        let [across, down] = KnobAxis::both(lab, &self.across, &self.down)?;
        let (columns, rows) = (across.values.len(), down.values.len());
        if self.values.len() != columns * rows {
            return Err(format!(
                "a map with {columns} columns and {rows} rows cannot have {} cells",
                self.values.len()
            ));
        }
        let Map { lab: number, quantity, unit, digits, values, here, width, .. } = self;
        if quantity.trim().is_empty() {
            return Err("a map needs the name of the quantity it shows".into());
        }
        let title = format!("{quantity}, by “{}” and “{}”", across.knob.label, down.knob.label);
        let grid = |description: &str| {
            let about = About::new(format!("lab-{number}-map"), title.as_str(), description);
            let map = Heatmap::new(
                about,
                (&quantity, &unit),
                (&across.label(), across.ticks()),
                (&down.label(), down.ticks()),
            );
            map.values(values.iter().copied())
        };
        let summary = words(
            grid("A grid.").ends(),
            &values,
            (digits.min(6), &unit),
            [&across, &down],
        );
        let mut map = grid(&summary);
        if let Some((x, y)) = here {
            map = map.here(across.knob.place(&across.values, x), down.knob.place(&down.values, y));
        }
        Ok(Rendered {
            svg: map.draw(width.clamp(widths.0, widths.1)),
            summary,
            head: map.head(),
            rows: map.rows(),
        })
    }
}

/// Describes where the minimum and maximum are.
fn words(
    ends: Option<(Cell, Cell)>,
    values: &[Option<f64>],
    (digits, unit): (usize, &str),
    [across, down]: [&KnobAxis<'_>; 2],
) -> String {
    let Some((low, high)) = ends else {
        return "No cell has a value yet.".into();
    };
    let print = |v: f64| number(v, digits, unit);
    if print(low.2) == print(high.2) {
        return format!("The value is {} in every cell.", print(low.2));
    }
    let place = |(column, row, value): Cell| {
        let alike = values.iter().flatten().filter(|v| print(**v) == print(value)).count();
        let among = if alike > 1 { ", for example" } else { "" };
        format!(
            "{}{among} when {} and {}",
            print(value),
            across.knob.said(across.values[column]),
            down.knob.said(down.values[row])
        )
    };
    format!("Lowest: {}. Highest: {}.", place(low), place(high))
}
