//! The output of a lab run: facts, charts, a table and a text summary.

use super::Table;
use figures::{Drawing, Svg};
use judge::worksheet::Axis;
use serde::Serialize;

/// A named number that a run produces.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Fact {
    /// A stable `snake_case` key. The book quotes it as `{{fact NN.key LOW..HIGH UNIT}}`.
    pub key: String,
    /// The label that readers see.
    pub label: String,
    /// The value, in `unit`.
    pub value: f64,
    /// `ms`, `%`, `×`, or empty for a count.
    pub unit: &'static str,
    /// The number of decimal places to print.
    pub digits: usize,
    /// Its cell in the lab's results table. A fact that only the text quotes has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub place: Option<TablePosition>,
}

/// A cell in the results table, which has a row for each metric and a column for each side.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct TablePosition {
    /// The group that the row belongs to.
    #[serde(serialize_with = "axis_name")]
    pub axis: Axis,
    /// The row's label.
    pub what: String,
    /// A version of the label that fits in a menu on a phone.
    pub short: String,
    /// The column: 0 or 1.
    pub side: usize,
    /// Words to print before the value: "not within".
    pub note: &'static str,
}

fn axis_name<S: serde::Serializer>(axis: &Axis, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(axis.words())
}

/// One side's column in the results table.
#[derive(Clone, Copy, Debug)]
pub struct Column<'a> {
    /// 0 or 1.
    pub index: usize,
    /// Appended to the keys of its facts: `p99` becomes `p99_chosen`.
    pub key: &'a str,
    /// Appended to the labels of its facts: "p99 latency" becomes "p99 latency, no retries".
    pub name: &'a str,
}

impl<'a> Column<'a> {
    /// The column of side 0 or 1 in a lab that compares a `chosen` policy with an `other` one.
    pub fn new(index: usize, name: &'a str) -> Self {
        Column { index, key: ["chosen", "other"][index], name }
    }

    /// Puts a fact in this column. Its label becomes the row's label.
    pub fn fact(&self, axis: Axis, fact: Fact) -> Fact {
        let (key, label) = (
            format!("{}_{}", fact.key, self.key),
            format!("{}, {}", fact.label, self.name),
        );
        let row = fact.label.clone();
        Fact { key, label, ..fact }.in_table(axis, &row, self.index)
    }
}

impl Fact {
    /// Creates a fact that is not in the results table.
    pub fn new(key: &str, label: &str, value: f64, unit: &'static str, digits: usize) -> Self {
        Fact { key: key.into(), label: label.into(), value, unit, digits, place: None }
    }

    /// Puts the fact in the results table without changing its key or label. [`Column::fact`] is usually simpler.
    #[must_use]
    pub fn in_table(mut self, axis: Axis, row: &str, side: usize) -> Self {
        self.place = Some(TablePosition { axis, what: row.into(), short: row.into(), side, note: "" });
        self
    }

    /// Sets the row's short label.
    ///
    /// # Panics
    /// If the fact is not in the table yet. Call [`Column::fact`] first.
    #[must_use]
    pub fn short(mut self, short: &str) -> Self {
        self.position().short = short.into();
        self
    }

    /// Sets the words before the value.
    ///
    /// # Panics
    /// If the fact is not in the table yet. Call [`Column::fact`] first.
    #[must_use]
    pub fn note(mut self, note: &'static str) -> Self {
        self.position().note = note;
        self
    }

    /// Formats the value with its unit: `1,310 ms`, `5.6%`.
    pub fn text(&self) -> String {
        figures::number(self.value, self.digits, self.unit)
    }

    fn position(&mut self) -> &mut TablePosition {
        let position = self.place.as_mut();
        position.expect("call `Column::fact` before setting a fact's note or short label")
    }
}

/// A figure that can be drawn at any width.
pub struct Chart {
    /// A key that is stable and unique within the lab.
    pub key: &'static str,
    /// The caption.
    pub caption: String,
    /// The contents.
    pub drawing: Box<dyn Drawing>,
}

impl Chart {
    /// Creates a chart.
    pub fn new(key: &'static str, caption: impl Into<String>, drawing: impl Drawing + 'static) -> Chart {
        Chart { key, caption: caption.into(), drawing: Box::new(drawing) }
    }
}

/// A [`Chart`] drawn at one width.
#[derive(Clone, Debug, Serialize)]
pub struct Figure {
    /// The chart's key.
    pub key: &'static str,
    /// The caption.
    pub caption: String,
    /// The drawing.
    pub svg: Svg,
}

/// The results of two runs side by side, before they are drawn.
pub struct View {
    /// One or two sentences, for screen readers and the terminal.
    pub summary: String,
    /// The charts, most important first.
    pub charts: Vec<Chart>,
    /// The facts.
    pub facts: Vec<Fact>,
    /// Raw counts, with a column for each side.
    pub table: Table,
}

impl View {
    /// Draws the view for a width in CSS pixels. `done` is the fraction of the run that has been simulated.
    pub fn picture(self, done: f64, width: f64) -> Picture {
        let View { summary, charts, facts, table } = self;
        let draw = |chart: Chart| Figure { key: chart.key, caption: chart.caption, svg: chart.drawing.draw(width) };
        Picture { done, summary, figures: charts.into_iter().map(draw).collect(), facts, table }
    }
}

/// A [`View`] drawn at one width.
#[derive(Clone, Debug, Serialize)]
pub struct Picture {
    /// The fraction of the run that has been simulated. At 1, the numbers equal those in the debrief.
    pub done: f64,
    /// See [`View::summary`].
    pub summary: String,
    /// The figures, most important first.
    pub figures: Vec<Figure>,
    /// The facts.
    pub facts: Vec<Fact>,
    /// See [`View::table`].
    pub table: Table,
}
