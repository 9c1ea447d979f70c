//! Writes a laid-out diagram as SVG.

use crate::definition::{Diagram, Screen};
use crate::geometry::{Point, Rect, X, Y, towards};
use crate::labels::{self, BADGE, Label};
use crate::legend;
use crate::placement::Content;
use crate::scene::Scene;
use crate::shape::{self, Shape, behind, path};
use figures::{About, Anchor, Canvas, Svg, px};

/// The widths to try for a slide. The first is the page's, so a diagram that fits the page also fits a slide.
const SLIDE_WIDTHS: [u16; 8] = [720, 690, 660, 630, 600, 580, 560, 540];

impl Diagram {
    /// Draws the figure with its legend.
    ///
    /// # Errors
    /// Fails if the definition is inconsistent, or if the layout has no room for some text or an arrow.
    pub fn draw(&self, about: &About, screen: Screen) -> Result<Svg, String> {
        let scene = Scene::new(self, screen, Content::Figure)?;
        let mut canvas = Canvas::new(about, screen.width(), 0.0);
        paint(&mut canvas, self, &scene);
        let bottom = legend::draw(&mut canvas, self, scene.bounds.size(Y) + 8.0);
        canvas.set_height(bottom);
        Ok(canvas.finish())
    }

    /// Draws the figure without its legend, at the width that can be enlarged most within `space`.
    ///
    /// # Errors
    /// Fails as [`Self::draw`] does.
    pub fn draw_for_slide(&self, about: &About, space: [f64; 2]) -> Result<Svg, String> {
        let arrange = |width| Scene::new(self, Screen::Slide(width), Content::Figure).map(|scene| (width, scene));
        let scale = |(width, scene): &(u16, Scene)| (space[X] / f64::from(*width)).min(space[Y] / scene.bounds.size(Y));
        let [widest, narrower @ ..] = SLIDE_WIDTHS;
        // A tie goes to the narrower one, which gains more if the slide has height to spare.
        let larger = |best, next| if scale(&next) >= scale(&best) { next } else { best };
        let (width, scene) = narrower.into_iter().flat_map(arrange).fold(arrange(widest)?, larger);
        let mut canvas = Canvas::new(about, f64::from(width), scene.bounds.size(Y));
        paint(&mut canvas, self, &scene);
        Ok(canvas.finish())
    }
}

/// Draws a scene with its top at the top of the canvas.
pub(crate) fn paint(canvas: &mut Canvas, diagram: &Diagram, scene: &Scene) {
    canvas.element(format_args!(
        r#"<g transform="translate(0 {})">"#,
        px(-scene.bounds.min[Y])
    ));
    for (boundary, rect) in diagram.boundaries.iter().zip(&scene.rects[diagram.parts.len()..]).rev() {
        stroke(
            canvas,
            &format!("d-{}", boundary.kind.name()),
            &shape::rounded(*rect, 5.0),
        );
    }
    for (part, rect) in diagram.parts.iter().zip(&scene.rects) {
        component(canvas, part.shape, *rect, part.stack, 1.0);
    }
    for (definition, route) in diagram.arrows.iter().zip(&scene.routes) {
        arrow(canvas, route, definition.asynchronous, definition.both);
    }
    for label in &scene.labels {
        text(canvas, label);
    }
    for &([x, y], step) in &scene.badges {
        canvas.dot("d-step", (x, y), BADGE / 2.0);
        canvas.text("d-number", Anchor::Middle, (x, y + 4.0), &step.to_string());
    }
    canvas.element(format_args!("</g>"));
}

fn stroke(canvas: &mut Canvas, class: &str, data: &str) {
    if !data.is_empty() {
        canvas.element(format_args!(r#"<path class="{class}" d="{data}"/>"#));
    }
}

pub(crate) fn component(canvas: &mut Canvas, shape: Shape, rect: Rect, stack: bool, scale: f64) {
    for depth in (0..=if stack { 2 } else { 0 }).rev() {
        stroke(canvas, shape.class(), &shape.outline(behind(rect, depth), scale));
    }
    stroke(canvas, "d-ornament", &shape.ornament(rect, scale));
}

/// Draws a solid line with a filled head, or a dashed line with an open head, as in UML.
pub(crate) fn arrow(canvas: &mut Canvas, route: &[Point], asynchronous: bool, both: bool) {
    let (line_class, head_class) = if asynchronous {
        ("d-async", "d-open-head")
    } else {
        ("d-sync", "d-head")
    };
    stroke(canvas, line_class, &line(route));
    stroke(canvas, head_class, &heads(route, both));
}

/// Path data for an arrow's line, which stops just short of the tip.
pub(crate) fn line(route: &[Point]) -> String {
    let mut points = route.to_vec();
    let last = points.len() - 1;
    points[last] = towards(points[last], points[last - 1], 2.0);
    let step = |ends: &[Point]| match Rect::between(ends[0], ends[1]).direction() {
        X => path(&[('H', &[ends[1][X]])]),
        _ => path(&[('V', &[ends[1][Y]])]),
    };
    path(&[('M', &points[0])]) + &points.windows(2).map(step).collect::<String>()
}

/// Path data for an arrow's heads.
pub(crate) fn heads(route: &[Point], both: bool) -> String {
    let head = |end: Point, before: Point| {
        let (tip, neck) = (towards(end, before, 1.0), towards(end, before, 7.0));
        let [dx, dy] = [tip[X] - neck[X], tip[Y] - neck[Y]];
        let [wing_x, wing_y] = [dy / 2.0, dx / 2.0];
        path(&[
            ('M', &[neck[X] + wing_x, neck[Y] + wing_y]),
            ('l', &[dx - wing_x, dy - wing_y, -dx - wing_x, -dy - wing_y]),
        ])
    };
    let start = if both { head(route[0], route[1]) } else { String::new() };
    start + &head(route[route.len() - 1], route[route.len() - 2])
}

fn text(canvas: &mut Canvas, label: &Label) {
    let [x, y] = label.rect.centre();
    let mut bottom = y - labels::size(&label.lines)[Y] / 2.0;
    for line in &label.lines {
        bottom += line.height();
        let class = if line.strong { "f-in f-strong" } else { "f-in f-minor" };
        canvas.text(class, Anchor::Middle, (x, bottom - 3.0), &line.text);
    }
}
