//! A small, decorative version of a diagram, without text.

use crate::definition::{Diagram, Screen};
use crate::draw;
use crate::geometry::{X, Y};
use crate::placement::Content;
use crate::scene::Scene;
use crate::shape::{behind, path};
use figures::{Svg, px};

impl Diagram {
    /// Draws the wide layout's shapes, boundaries and arrows. The SVG has no size of its own, so it scales to its
    /// container, and it is hidden from screen readers.
    ///
    /// # Errors
    /// Fails if the definition is inconsistent or an arrow can't be routed.
    pub fn miniature(&self) -> Result<Svg, String> {
        let scene = Scene::new(self, Screen::Wide, Content::Miniature)?;
        // Shapes with the same layer and class share one element, which keeps the markup small.
        let mut layers: Vec<(u8, String, String)> = Vec::new();
        let mut add =
            |layer: u8, class: &str, data: String| match layers.iter_mut().find(|l| l.0 == layer && l.1 == class) {
                Some(existing) => existing.2.push_str(&data),
                None => layers.push((layer, class.into(), data)),
            };
        for (boundary, rect) in self.boundaries.iter().zip(&scene.rects[self.parts.len()..]) {
            let frame = path(&[
                ('M', &rect.min),
                ('H', &[rect.max[X]]),
                ('V', &[rect.max[Y]]),
                ('H', &[rect.min[X]]),
                ('z', &[]),
            ]);
            add(0, &format!("d-{}", boundary.kind.name()), frame);
        }
        for (part, &rect) in self.parts.iter().zip(&scene.rects) {
            if part.stack {
                add(1, part.shape.class(), part.shape.outline(behind(rect, 2), 1.0));
            }
            add(2, part.shape.class(), part.shape.outline(rect, 1.0));
            add(3, "d-ornament", part.shape.ornament(rect, 1.0));
        }
        for (arrow, route) in self.arrows.iter().zip(&scene.routes) {
            add(
                3,
                if arrow.asynchronous { "d-async" } else { "d-sync" },
                draw::line(route),
            );
            add(3, "d-head", draw::heads(route, arrow.both));
        }
        layers.sort_by_key(|layer| layer.0);
        let paths: String = layers
            .iter()
            .map(|(_, class, data)| format!(r#"<path class="{class}" d="{data}"/>"#))
            .collect();
        let bounds = scene.bounds;
        let view = [bounds.min[X], bounds.min[Y], bounds.size(X), bounds.size(Y)]
            .map(px)
            .join(" ");
        Ok(Svg(format!(
            r#"<svg class="miniature" xmlns="http://www.w3.org/2000/svg" viewBox="{view}" aria-hidden="true">{paths}</svg>"#
        )))
    }
}
