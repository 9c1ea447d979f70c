//! Renders the figures declared in a `pictures.toml`: diagrams, timelines and charts of simulated results.

mod animation;
mod charts;
mod diagram;
#[cfg(test)]
mod tests;
mod timeline;

use crate::support::data;
use crate::support::finding::{Finding, Findings};
pub(crate) use charts::named;
use charts::{LabFigure, Sweep};
use cli_support::suggest;
use design_schema::page::Figure;
use diagrams::{Diagram, RequestPath, Screen};
use figures::About;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::path::Path;
use timeline::Timeline;

/// The file beside `design.toml`, and the data file of the building blocks.
pub(crate) const FILE: &str = "pictures.toml";

/// The name of the diagram in a design's brief.
pub(crate) const ARCHITECTURE: &str = "architecture";

/// Pictures by name.
#[derive(Debug, Default, Deserialize)]
#[serde(transparent)]
pub(crate) struct Pictures(BTreeMap<String, Picture>);

/// The lab queries that charts need.
pub(crate) trait Lab {
    /// Draws one of the lab's figures at two widths with the given knob settings.
    ///
    /// # Errors
    /// Returns the simulator's error message.
    fn figure(&self, name: &str, widths: [f64; 2], knobs: &str) -> Result<[Figure; 2], String>;

    /// Runs a parameter sweep and returns one row per run.
    ///
    /// # Errors
    /// Returns the simulator's error message.
    fn sweep(&self, results: &str, knobs: &str) -> Result<Vec<Vec<Option<f64>>>, String>;
}

/// One picture.
#[derive(Debug, Deserialize)]
#[serde(try_from = "toml::Table")]
struct Picture {
    title: String,
    /// The alt text. A lab's figures have a default.
    alt_text: Option<String>,
    content: Content,
}

#[derive(Debug)]
enum Content {
    Diagram(Box<Diagram>),
    LabFigure(LabFigure),
    Sweep(Sweep),
    Timeline(Timeline),
}

impl TryFrom<toml::Table> for Picture {
    type Error = toml::de::Error;

    fn try_from(mut table: toml::Table) -> Result<Self, Self::Error> {
        let mut words = |name| match table.remove(name) {
            Some(toml::Value::String(words)) => Some(words),
            _ => None,
        };
        let missing = serde::de::Error::missing_field;
        let (title, alt_text) = (words("title").ok_or_else(|| missing("title"))?, words("told"));
        // Infer the kind from a key that only that kind has.
        let content = match &table {
            t if t.contains_key("figure") => Content::LabFigure(table.try_into()?),
            _ if alt_text.is_none() => return Err(missing("told")),
            t if t.contains_key("turned") => Content::Sweep(table.try_into()?),
            t if t.contains_key("lanes") => Content::Timeline(table.try_into()?),
            _ => Content::Diagram(table.try_into()?),
        };
        Ok(Picture { title, alt_text, content })
    }
}

impl Picture {
    fn about(&self, id: &str) -> About {
        About::new(id, &*self.title, self.alt_text.as_deref().unwrap_or_default())
    }
}

impl Pictures {
    /// Loads the building blocks' pictures, which are optional.
    pub(crate) fn load_for_blocks(root: &Path) -> Result<Self, Findings> {
        data::load(root, FILE, |text| {
            Self::parse(text).map_err(|e| Finding::in_toml(FILE, text, &e).into())
        })
    }

    /// Parses the file's contents.
    ///
    /// # Errors
    /// Reports the error with its line.
    pub(crate) fn parse(text: &str) -> Result<Self, toml::de::Error> {
        toml::from_str(text)
    }

    /// Draws the wide and narrow versions of a figure, or returns `None` if the name is unknown. Charts are drawn
    /// at `widths`; diagrams have widths of their own.
    ///
    /// # Errors
    /// Fails if the definition is invalid or the simulator fails.
    pub(crate) fn draw(
        &self,
        lab: &dyn Lab,
        number: &str,
        name: &str,
        widths: [f64; 2],
    ) -> Option<Result<[Figure; 2], String>> {
        let picture = self.0.get(name)?;
        let id = format!("design-{number}-{}", name.replace('_', "-"));
        let about = || picture.about(&id);
        let drawn = match &picture.content {
            Content::Diagram(diagram) => diagram::draw(diagram, &about()),
            Content::Timeline(timeline) => timeline.draw(about(), widths),
            Content::Sweep(sweep) => sweep.draw(lab, &about(), widths),
            Content::LabFigure(lab_figure) => {
                lab_figure.draw(lab, (&id, &picture.title, picture.alt_text.as_deref()), widths)
            }
        };
        Some(drawn.map_err(|e| format!("{FILE} of design {number}, “{name}”: {e}")))
    }

    /// Like [`Self::draw`], for a building block, which has no lab.
    pub(crate) fn draw_for_block(&self, name: &str, widths: [f64; 2]) -> Result<[Figure; 2], String> {
        let picture = self.0.get(name).ok_or_else(|| {
            let known = self.0.keys().map(String::as_str);
            format!(
                "{}/{FILE} has no figure “{name}”; {}",
                data::FOLDER,
                suggest::available(name, known)
            )
        })?;
        let about = picture.about(&format!("block-{}", name.replace('_', "-")));
        let drawn = match &picture.content {
            Content::Diagram(diagram) => diagram::draw(diagram, &about),
            Content::Timeline(timeline) => timeline.draw(about, widths),
            Content::LabFigure(_) | Content::Sweep(_) => Err("a chart needs a lab; move it to a design".into()),
        };
        drawn.map_err(|e| format!("{}/{FILE}, “{name}”: {e}", data::FOLDER))
    }

    fn diagram(&self, name: &str) -> Option<&Diagram> {
        match &self.0.get(name)?.content {
            Content::Diagram(diagram) => Some(diagram),
            Content::LabFigure(_) | Content::Sweep(_) | Content::Timeline(_) => None,
        }
    }

    /// Draws a diagram in its narrow layout, or returns `None` if the name is unknown.
    ///
    /// # Errors
    /// Fails if the definition is invalid.
    pub(crate) fn narrow_diagram(&self, name: &str) -> Result<Option<String>, String> {
        let Some(Picture { title, alt_text, content: Content::Diagram(diagram) }) = self.0.get(name) else {
            return Ok(None);
        };
        let about = About::new("question-diagram", title, alt_text.as_deref().unwrap_or_default());
        let svg = diagram
            .draw(&about, Screen::Narrow)
            .map_err(|e| format!("{FILE}, “{name}”: {e}"))?;
        Ok(Some(svg.0))
    }

    /// Draws a diagram to be enlarged within `space`, or returns `None` if no diagram has this name.
    pub(crate) fn slide_diagram(&self, name: &str, id: &str, space: [f64; 2]) -> Option<Result<String, String>> {
        let (picture, diagram) = self.0.get(name).zip(self.diagram(name))?;
        let drawn = diagram.draw_for_slide(&picture.about(id), space);
        Some(drawn.map(|svg| svg.0).map_err(|e| format!("{FILE}, “{name}”: {e}")))
    }

    /// Draws both layouts of a diagram that belongs to no design.
    pub(crate) fn draw_diagram(&self, name: &str, id: &str) -> Result<[Figure; 2], String> {
        let found = self.0.get(name).zip(self.diagram(name));
        let (picture, diagram) = found.ok_or_else(|| format!("{FILE} needs a diagram named “{name}”"))?;
        diagram::draw(diagram, &picture.about(id)).map_err(|e| format!("{FILE}, “{name}”: {e}"))
    }

    pub(crate) fn title(&self, name: &str) -> Option<&str> {
        Some(&self.0.get(name)?.title)
    }

    pub(crate) fn alt_text(&self, name: &str) -> Option<&str> {
        self.0.get(name)?.alt_text.as_deref()
    }

    /// The numbered steps that go with a diagram, if it has any.
    pub(crate) fn path(&self, name: &str) -> Option<&RequestPath> {
        self.diagram(name)?.path.as_ref()
    }

    /// The design's architecture diagram as a small decorative `<svg>` without text, if it has one.
    ///
    /// # Errors
    /// Fails if the definition is invalid.
    pub(crate) fn miniature(&self) -> Result<Option<String>, String> {
        let drawn = self.diagram(ARCHITECTURE).map(Diagram::miniature).transpose();
        let drawn = drawn.map_err(|e| format!("{FILE}, “{ARCHITECTURE}”: {e}"))?;
        Ok(drawn.map(|svg| svg.0))
    }

    /// The non-default knob settings of the lab run that a figure shows, if any.
    pub(crate) fn run(&self, name: &str) -> Option<String> {
        match &self.0.get(name)?.content {
            Content::Diagram(_) | Content::Timeline(_) => None,
            Content::LabFigure(lab_figure) => Some(lab_figure.run.clone()),
            Content::Sweep(sweep) => Some(sweep.run()),
        }
    }
}
