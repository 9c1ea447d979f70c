//! Lays out a diagram completely: parts and boundaries, then arrows, then labels.

use crate::definition::{Diagram, Screen};
use crate::geometry::{Point, Rect, Y, segments};
use crate::labels::{self, BADGE, Label, Labeller};
use crate::placement::{Content, place};
use crate::route::Router;

/// Everything that is drawn, in pixels.
pub(crate) struct Scene {
    /// The parts and boundaries, in the order of [`Diagram::ids`].
    pub(crate) rects: Vec<Rect>,
    /// Each arrow's points.
    pub(crate) routes: Vec<Vec<Point>>,
    /// Each part's text, followed by the labels of boundaries and arrows.
    pub(crate) labels: Vec<Label>,
    /// The centre and number of each step.
    pub(crate) badges: Vec<(Point, usize)>,
    /// Encloses all of the above. Its top may be above zero.
    pub(crate) bounds: Rect,
}

impl Scene {
    pub(crate) fn new(diagram: &Diagram, screen: Screen, content: Content<'_>) -> Result<Scene, String> {
        diagram.validate()?;
        let name = match screen {
            Screen::Wide => "wide",
            Screen::Narrow => "narrow",
            Screen::Slide(_) => "slide",
        };
        Scene::arrange(diagram, screen, content).map_err(|problem| format!("in the {name} layout, {problem}"))
    }

    fn arrange(diagram: &Diagram, screen: Screen, content: Content<'_>) -> Result<Scene, String> {
        let placement = place(diagram, screen, content)?;
        let router = Router::new(diagram, &placement, screen);
        let routes = router.route_all()?;
        let drawn = router
            .outer
            .iter()
            .copied()
            .chain(routes.iter().flat_map(|route| segments(route)));
        let bounds = drawn.reduce(Rect::union).ok_or("there are no parts")?;

        let mut labels = Vec::new();
        for (i, (part, lines)) in diagram.parts.iter().zip(&placement.text).enumerate() {
            let mut rect = part.shape.interior(placement.rects[i]);
            if matches!(content, Content::Stage(reserved) if reserved[i][Y] > 0.0) {
                rect.max[Y] = rect.min[Y] + labels::size(lines)[Y];
            }
            labels.push(Label { rect, lines: lines.clone() });
        }
        let page = Rect { min: [0.0, bounds.min[Y]], max: [screen.width(), bounds.max[Y]] };
        let mut labeller = Labeller::new(diagram, &router.outer, &routes, page);
        if !matches!(content, Content::Miniature) {
            for (boundary, frame) in diagram.boundaries.iter().zip(&placement.rects[diagram.parts.len()..]) {
                labels.push(labeller.boundary(&boundary.label, *frame)?);
            }
        }
        let mut badges = Vec::new();
        if matches!(content, Content::Figure) {
            for (i, arrow) in diagram
                .arrows
                .iter()
                .enumerate()
                .filter(|(_, arrow)| arrow.is_annotated())
            {
                let (badge, label) = labeller.arrow(i)?;
                badges.extend(badge.zip(arrow.step));
                labels.extend(label);
            }
        }
        let annotations = labels
            .iter()
            .map(|label| label.rect)
            .chain(badges.iter().map(|b| Rect::around(b.0, [BADGE; 2])));
        let bounds = annotations.fold(bounds, Rect::union).grown(2.0);
        Ok(Scene { rects: placement.rects, routes, labels, badges, bounds })
    }
}
