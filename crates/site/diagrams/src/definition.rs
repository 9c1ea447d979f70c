//! A diagram as its author defines it, and the checks that need no layout.

use crate::geometry::{X, Y};
use crate::shape::Shape;
use crate::stage::Animation;
use serde::Deserialize;
use std::collections::BTreeMap;

/// The components of a system, their connections and their layouts.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Diagram {
    pub(crate) parts: Vec<Part>,
    /// Inner boundaries come before those that contain them.
    #[serde(default)]
    pub(crate) boundaries: Vec<Boundary>,
    #[serde(default)]
    pub(crate) arrows: Vec<Arrow>,
    /// The numbered path of one request.
    pub path: Option<RequestPath>,
    /// Where the lab's animation draws the simulated machines.
    pub(crate) animation: Option<Animation>,
    /// A sentence for each policy that the animation can show, by the lab's name for it.
    #[serde(default)]
    pub policies: BTreeMap<String, String>,
    wide: Layout,
    narrow: Layout,
    /// Replaces the wide layout on a slide, if that has too many columns to be enlarged.
    slide: Option<Layout>,
}

/// The text of the numbered steps on a diagram's arrows.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RequestPath {
    /// What follows the path, such as "One read".
    pub title: String,
    /// A sentence for each step.
    pub steps: Vec<String>,
}

/// Selects one of a diagram's layouts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Screen {
    /// A desktop or a printed page.
    Wide,
    /// A phone.
    Narrow,
    /// A slide, with the width in CSS pixels before it is enlarged.
    Slide(u16),
}

impl Screen {
    /// The width of a plot or timeline, in CSS pixels.
    pub(crate) fn panel_width(self) -> f64 {
        match self {
            Self::Wide => 620.0,
            Self::Slide(width) => f64::from(width),
            Self::Narrow => 320.0,
        }
    }

    /// The axis along which the layout reads.
    pub(crate) fn flow(self) -> usize {
        if self == Screen::Narrow { Y } else { X }
    }

    /// The width in CSS pixels. The narrow layout fits a 320 px screen without scrolling.
    pub(crate) fn width(self) -> f64 {
        match self {
            Screen::Wide => 720.0,
            Screen::Narrow => 304.0,
            Screen::Slide(width) => f64::from(width),
        }
    }
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Part {
    pub(crate) id: String,
    pub(crate) shape: Shape,
    pub(crate) label: String,
    #[serde(default)]
    pub(crate) detail: String,
    /// Stands for several instances, such as replicas or shards.
    #[serde(default)]
    pub(crate) stack: bool,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Boundary {
    pub(crate) id: String,
    #[serde(default)]
    pub(crate) kind: BoundaryKind,
    pub(crate) label: String,
    /// The ids of parts and inner boundaries.
    pub(crate) contains: Vec<String>,
}

#[derive(Clone, Copy, Debug, Default, Deserialize, PartialEq, Eq)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum BoundaryKind {
    Region,
    Zone,
    /// Any other unit, such as a cell, a cluster or another team's service.
    #[default]
    Group,
}

impl BoundaryKind {
    pub(crate) fn name(self) -> &'static str {
        match self {
            BoundaryKind::Region => "region",
            BoundaryKind::Zone => "zone",
            BoundaryKind::Group => "group",
        }
    }
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Arrow {
    pub(crate) from: String,
    pub(crate) to: String,
    #[serde(default)]
    pub(crate) label: String,
    /// Its number on the request path.
    pub(crate) step: Option<usize>,
    /// The request doesn't wait for it.
    #[serde(default, rename = "async")]
    pub(crate) asynchronous: bool,
    /// Either end can initiate it. Responses are implied, and need no second arrowhead.
    #[serde(default)]
    pub(crate) both: bool,
}

impl Arrow {
    pub(crate) fn is_annotated(&self) -> bool {
        self.step.is_some() || !self.label.is_empty()
    }

    /// Identifies the arrow in an error message.
    pub(crate) fn name(&self) -> String {
        format!("the arrow from “{}” to “{}”", self.from, self.to)
    }
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Layout {
    /// One row of ids per line. A repeated id is centred on its cells, and `.` is an empty cell.
    pub(crate) grid: String,
    /// Parts that fill their cells instead of being centred on them.
    #[serde(default)]
    pub(crate) stretch: Vec<String>,
    /// The side of a part or boundary at which all its arrows leave, where the router's choice is poor.
    #[serde(default)]
    pub(crate) exits: BTreeMap<String, Side>,
    /// The side at which all its arrows arrive.
    #[serde(default)]
    pub(crate) entries: BTreeMap<String, Side>,
    /// The least free space between neighbouring columns, in pixels, where the computed gap is too small.
    #[serde(default)]
    pub(crate) column_gaps: Vec<f64>,
    /// The same for rows.
    #[serde(default)]
    pub(crate) row_gaps: Vec<f64>,
}

#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Eq)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Side {
    Left,
    Right,
    Top,
    Bottom,
}

impl Side {
    /// The axis on which an arrow leaves this side, and its direction on that axis.
    pub(crate) fn outwards(self) -> (usize, f64) {
        match self {
            Side::Left => (X, -1.0),
            Side::Right => (X, 1.0),
            Side::Top => (Y, -1.0),
            Side::Bottom => (Y, 1.0),
        }
    }
}

impl Diagram {
    pub(crate) fn layout(&self, screen: Screen) -> &Layout {
        match screen {
            Screen::Wide => &self.wide,
            Screen::Slide(_) => self.slide.as_ref().unwrap_or(&self.wide),
            Screen::Narrow => &self.narrow,
        }
    }

    /// Whether there is a part with this id.
    pub(crate) fn has_part(&self, id: &str) -> bool {
        self.parts.iter().any(|part| part.id == id)
    }

    /// The ids of the parts, then those of the boundaries. Layouts index both in this order.
    pub(crate) fn ids(&self) -> impl Iterator<Item = &str> {
        let parts = self.parts.iter().map(|part| part.id.as_str());
        parts.chain(self.boundaries.iter().map(|boundary| boundary.id.as_str()))
    }

    /// The position of a validated id in [`Diagram::ids`].
    pub(crate) fn index(&self, id: &str) -> usize {
        self.ids()
            .position(|other| other == id)
            .expect("ids are validated first")
    }

    /// Whether `id` is the boundary itself or is inside it, at any depth.
    pub(crate) fn encloses(&self, boundary: &Boundary, id: &str) -> bool {
        let mut inner = self.boundaries.iter().filter(|b| boundary.contains.contains(&b.id));
        boundary.id == id || boundary.contains.iter().any(|member| member == id) || inner.any(|b| self.encloses(b, id))
    }

    /// Checks that ids are unique and defined, and that the steps match the arrows.
    pub(crate) fn validate(&self) -> Result<(), String> {
        let ids: Vec<&str> = self.ids().collect();
        if let Some((_, id)) = ids.iter().enumerate().find(|(i, id)| ids[..*i].contains(id)) {
            return Err(format!("the id “{id}” is used twice"));
        }
        for (i, boundary) in self.boundaries.iter().enumerate() {
            let (id, earlier) = (&boundary.id, &ids[..self.parts.len() + i]);
            if boundary.contains.is_empty() {
                return Err(format!("the boundary “{id}” contains nothing"));
            }
            if let Some(member) = boundary.contains.iter().find(|m| !earlier.contains(&m.as_str())) {
                return Err(format!(
                    "the boundary “{id}” contains “{member}”, which is not a part or an earlier boundary"
                ));
            }
        }
        let steps = self.path.as_ref().map_or(0, |path| path.steps.len());
        for arrow in &self.arrows {
            if let Some(end) = [&arrow.from, &arrow.to]
                .into_iter()
                .find(|end| !ids.contains(&end.as_str()))
            {
                return Err(format!("{}: “{end}” is not a part or a boundary", arrow.name()));
            }
            if arrow.from == arrow.to {
                return Err(format!("{} must connect two different things", arrow.name()));
            }
            if let Some(step) = arrow.step.filter(|step| !(1..=steps).contains(step)) {
                return Err(format!("{} is step {step}, which is not in `path.steps`", arrow.name()));
            }
        }
        match (1..=steps).find(|step| self.arrows.iter().all(|arrow| arrow.step != Some(*step))) {
            Some(step) => Err(format!(
                "step {step} of the path is on no arrow; add `step = {step}` to one"
            )),
            None => Ok(()),
        }
    }
}
