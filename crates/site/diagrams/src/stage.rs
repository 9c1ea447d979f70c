//! The backdrop of a lab's animation: a diagram's layouts, with room in its parts to show their state.

use crate::definition::{Diagram, Screen};
use crate::draw::paint;
use crate::geometry::{Point, Rect, X, Y};
use crate::placement::Content;
use crate::scene::Scene;
use figures::{About, Canvas};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The size of the animated area in a part that shows one machine, and in a part that shows a grid of them.
const SINGLE: Point = [92.0, 32.0];
const GRID: Point = [150.0, 64.0];

/// Maps the simulator's kinds of machine to a diagram's parts.
#[derive(Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Animation {
    /// For each kind, the part of its first machine, its second and so on. The rest take turns in the listed grids.
    places: BTreeMap<String, Vec<String>>,
    /// The same for queues that are parts of their own. Any other queue is drawn inside its machine.
    #[serde(default)]
    queues: BTreeMap<String, Vec<String>>,
    /// The parts that have room for many machines.
    #[serde(default)]
    grids: Vec<String>,
}

/// Everything that `theme/js/lab/diagram-stage.js` needs to animate a run on a diagram.
#[derive(Debug, Serialize)]
pub struct Stage<'a> {
    #[serde(flatten)]
    animation: &'a Animation,
    wide: Backdrop,
    narrow: Backdrop,
}

/// One layout.
#[derive(Debug, Serialize)]
struct Backdrop {
    /// The shapes, boundaries, arrows and names.
    svg: String,
    /// The width and height.
    size: Point,
    /// The left, top, width and height of each animated part's empty area.
    slots: BTreeMap<String, [f64; 4]>,
    routes: Vec<Route>,
}

/// An arrow for messages to follow.
#[derive(Debug, Serialize)]
struct Route {
    /// The parts at its start. For a boundary, these are all the parts inside it.
    from: Vec<String>,
    to: Vec<String>,
    /// Its corners, from start to end.
    points: Vec<Point>,
}

impl Animation {
    fn parts(&self) -> impl Iterator<Item = &String> {
        self.places.values().chain(self.queues.values()).flatten()
    }

    fn slot_size(&self, id: &String) -> Point {
        if self.grids.contains(id) {
            GRID
        } else if self.parts().any(|part| part == id) {
            SINGLE
        } else {
            [0.0; 2]
        }
    }
}

impl Diagram {
    /// Lays out the diagram with an empty area in each animated part, or returns `None` if it has no `animation`.
    ///
    /// # Errors
    /// Fails if the animation names a part that doesn't exist, or for the same reasons as [`Diagram::draw`].
    pub fn stage(&self, about: &About) -> Result<Option<Stage<'_>>, String> {
        let Some(animation) = &self.animation else {
            return Ok(None);
        };
        if let Some(id) = animation.parts().chain(&animation.grids).find(|id| !self.has_part(id)) {
            return Err(format!("“{id}” is in `animation` but not in `parts`"));
        }
        let reserved: Vec<Point> = self.parts.iter().map(|part| animation.slot_size(&part.id)).collect();
        let backdrop = |screen| self.backdrop(about, screen, &reserved);
        Ok(Some(Stage {
            animation,
            wide: backdrop(Screen::Wide)?,
            narrow: backdrop(Screen::Narrow)?,
        }))
    }

    fn backdrop(&self, about: &About, screen: Screen, reserved: &[Point]) -> Result<Backdrop, String> {
        let scene = Scene::new(self, screen, Content::Stage(reserved))?;
        let size = [screen.width(), scene.bounds.size(Y).ceil()];
        let mut canvas = Canvas::new(about, size[X], size[Y]);
        paint(&mut canvas, self, &scene);

        let on_canvas = |[x, y]: Point| [x.round(), (y - scene.bounds.min[Y]).round()];
        let mut slots = BTreeMap::new();
        for (i, part) in self.parts.iter().enumerate().filter(|(i, _)| reserved[*i][Y] > 0.0) {
            let interior = part.shape.interior(scene.rects[i]);
            let area = Rect::between(
                on_canvas([interior.min[X], scene.labels[i].rect.max[Y]]),
                on_canvas(interior.max),
            );
            slots.insert(part.id.clone(), [area.min[X], area.min[Y], area.size(X), area.size(Y)]);
        }
        let routes = self.arrows.iter().zip(&scene.routes).map(|(arrow, points)| Route {
            from: self.parts_at(&arrow.from),
            to: self.parts_at(&arrow.to),
            points: points.iter().copied().map(on_canvas).collect(),
        });
        Ok(Backdrop { svg: canvas.finish().0, size, slots, routes: routes.collect() })
    }

    /// The part with this id, or the parts inside the boundary with this id.
    fn parts_at(&self, id: &str) -> Vec<String> {
        let boundary = self.boundaries.iter().find(|boundary| boundary.id == id);
        let parts = self.parts.iter().map(|part| part.id.clone());
        parts
            .filter(|part| part == id || boundary.is_some_and(|b| self.encloses(b, part)))
            .collect()
    }
}
