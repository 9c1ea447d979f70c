//! The outline of each kind of component.

use crate::geometry::{Point, Rect, X, Y};
use figures::px;
use serde::Deserialize;

/// How far each copy in a stack is moved up and to the right.
const STACK_OFFSET: f64 = 3.0;
/// How far a stack extends beyond its front copy.
pub(crate) const STACK_DEPTH: f64 = 2.0 * STACK_OFFSET;
/// The width of a load balancer's pointed ends, and the greatest height of their slopes.
const POINT: Point = [11.0, 26.0];

/// A kind of component, which is drawn the same way in every figure.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Eq)]
#[serde(rename_all = "kebab-case")]
pub enum Shape {
    /// A window.
    Client,
    /// A hexagon.
    Balancer,
    /// A rounded box.
    Service,
    /// A card with a lightning bolt.
    Cache,
    /// A box with slots.
    Queue,
    /// A cylinder.
    Store,
    /// A cloud.
    ThirdParty,
}

impl Shape {
    pub(crate) const ALL: [Shape; 7] = [
        Shape::Client,
        Shape::Balancer,
        Shape::Service,
        Shape::Cache,
        Shape::Queue,
        Shape::Store,
        Shape::ThirdParty,
    ];

    /// The SVG of one component, with its top left corner at the origin.
    pub fn svg(self, width: f64, height: f64) -> String {
        let rect = Rect { min: [0.0, 0.0], max: [width, height] };
        let outline = format!("<path class=\"{}\" d=\"{}\"/>", self.class(), self.outline(rect, 1.0));
        match self.ornament(rect, 1.0) {
            lines if lines.is_empty() => outline,
            lines => format!("{outline}<path class=\"d-ornament\" d=\"{lines}\"/>"),
        }
    }

    /// Its name in the legend and the table.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Shape::Client => "client",
            Shape::Balancer => "load balancer",
            Shape::Service => "service",
            Shape::Cache => "cache",
            Shape::Queue => "queue",
            Shape::Store => "store",
            Shape::ThirdParty => "third party",
        }
    }

    /// The fill distinguishes components that compute, that hold data, and that are outside the system.
    pub(crate) fn class(self) -> &'static str {
        match self {
            Shape::Client | Shape::ThirdParty => "d-outside",
            Shape::Balancer | Shape::Service => "d-compute",
            Shape::Cache | Shape::Queue | Shape::Store => "d-data",
        }
    }

    /// The space that text must leave free: `[left, top]` and `[right, bottom]`.
    fn padding(self) -> [Point; 2] {
        match self {
            Shape::Client => [[5.0, 11.0], [5.0, 3.0]],
            Shape::Balancer => [[10.0, 5.0], [10.0, 5.0]],
            Shape::Service => [[5.0, 5.0], [5.0, 5.0]],
            Shape::Cache => [[16.0, 5.0], [5.0, 5.0]],
            Shape::Queue => [[5.0, 5.0], [22.0, 5.0]],
            Shape::Store => [[5.0, 11.0], [5.0, 4.0]],
            Shape::ThirdParty => [[12.0, 14.0], [12.0, 3.0]],
        }
    }

    /// The total padding on an axis.
    pub(crate) fn margin(self, axis: usize) -> f64 {
        self.padding().iter().map(|side| side[axis]).sum()
    }

    /// The area for text.
    pub(crate) fn interior(self, rect: Rect) -> Rect {
        let [before, after] = self.padding();
        Rect { min: [X, Y].map(|a| rect.min[a] + before[a]), max: [X, Y].map(|a| rect.max[a] - after[a]) }
    }

    /// How far the outline is inside `rect` where an arrow that runs along `axis` meets it at `at`.
    pub(crate) fn recess(self, rect: Rect, axis: usize, at: Point) -> f64 {
        let from_corner = (at[Y] - rect.min[Y]).min(rect.max[Y] - at[Y]);
        match self {
            Shape::Balancer if axis == X => POINT[X] * (1.0 - from_corner / POINT[Y].min(rect.size(Y) / 2.0)).max(0.0),
            Shape::ThirdParty if axis == X && at[Y] <= rect.centre()[Y] => 0.03 * rect.size(X),
            _ => 0.0,
        }
    }

    /// Path data for the closed outline. `scale` shrinks corners and ornaments, for the legend.
    pub(crate) fn outline(self, rect: Rect, scale: f64) -> String {
        let ([x, y], w, h) = (rect.min, rect.size(X), rect.size(Y));
        match self {
            Shape::Client | Shape::Queue => path(&[('M', &[x, y]), ('h', &[w]), ('v', &[h]), ('h', &[-w]), ('z', &[])]),
            Shape::Service => rounded(rect, 7.0 * scale),
            Shape::Cache => {
                let cut = 9.0 * scale;
                path(&[
                    ('M', &[x, y]),
                    ('h', &[w - cut]),
                    ('l', &[cut, cut]),
                    ('v', &[h - cut]),
                    ('h', &[-w]),
                    ('z', &[]),
                ])
            }
            Shape::Balancer => {
                let (dx, dy) = (POINT[X] * scale, POINT[Y].min(h / 2.0));
                let (top, side) = (w - 2.0 * dx, h - 2.0 * dy);
                path(&[
                    ('M', &[x + dx, y]),
                    (
                        'l',
                        &[top, 0.0, dx, dy, 0.0, side, -dx, dy, -top, 0.0, -dx, -dy, 0.0, -side],
                    ),
                    ('z', &[]),
                ])
            }
            Shape::Store => {
                let r = 5.0 * scale;
                let arc = |dx| [w / 2.0, r, 0.0, 0.0, 1.0, dx, 0.0];
                path(&[
                    ('M', &[x, y + r]),
                    ('a', &arc(w)),
                    ('v', &[h - 2.0 * r]),
                    ('a', &arc(-w)),
                    ('z', &[]),
                ])
            }
            Shape::ThirdParty => {
                // Bézier curves, in fractions of the width and height.
                const CURVES: [[Point; 3]; 5] = [
                    [[-0.03, 1.0], [-0.05, 0.42], [0.11, 0.38]],
                    [[0.09, 0.1], [0.24, 0.02], [0.33, 0.15]],
                    [[0.42, -0.07], [0.66, -0.05], [0.71, 0.17]],
                    [[0.82, 0.07], [0.92, 0.2], [0.9, 0.4]],
                    [[1.05, 0.46], [1.03, 1.0], [0.87, 1.0]],
                ];
                let points = CURVES.iter().flatten();
                let curves: Vec<f64> = points
                    .flat_map(|p| [(x + p[X] * w).round(), (y + p[Y] * h).round()])
                    .collect();
                path(&[('M', &[(x + 0.13 * w).round(), y + h]), ('C', &curves), ('z', &[])])
            }
        }
    }

    /// Path data for the lines inside the outline, which may be empty.
    pub(crate) fn ornament(self, rect: Rect, scale: f64) -> String {
        let ([x, y], w, h) = (rect.min, rect.size(X), rect.size(Y));
        match self {
            Shape::Client => path(&[
                ('M', &[x, y + 8.0 * scale]),
                ('h', &[w]),
                ('M', &[x + 4.0 * scale, y + 4.0 * scale]),
                ('h', &[scale]),
                ('m', &[3.0 * scale, 0.0]),
                ('h', &[scale]),
            ]),
            Shape::Queue => {
                let slot = |i: f64| path(&[('M', &[x + w - 6.0 * i * scale, y]), ('v', &[h])]);
                [1.0, 2.0, 3.0].map(slot).concat()
            }
            Shape::Cache => {
                let bolt = [-6.0, 8.0, 7.0, 0.0, -6.0, 8.0].map(|v| v * scale);
                path(&[('M', &[x + 11.0 * scale, y + h / 2.0 - 8.0 * scale]), ('l', &bolt)])
            }
            Shape::Store => path(&[
                ('M', &[x, y + 5.0 * scale]),
                ('a', &[w / 2.0, 5.0 * scale, 0.0, 0.0, 0.0, w, 0.0]),
            ]),
            Shape::Balancer | Shape::Service | Shape::ThirdParty => String::new(),
        }
    }
}

/// The rectangle of the copy that is `depth` places behind the front of a stack.
pub(crate) fn behind(rect: Rect, depth: u8) -> Rect {
    let offset = f64::from(depth) * STACK_OFFSET;
    rect.moved([offset, -offset])
}

/// Path data for a rectangle with rounded corners.
pub(crate) fn rounded(rect: Rect, r: f64) -> String {
    let (w, h) = (rect.size(X) - 2.0 * r, rect.size(Y) - 2.0 * r);
    path(&[
        ('M', &[rect.min[X] + r, rect.min[Y]]),
        ('h', &[w]),
        ('q', &[r, 0.0, r, r]),
        ('v', &[h]),
        ('q', &[0.0, r, -r, r]),
        ('h', &[-w]),
        ('q', &[-r, 0.0, -r, -r]),
        ('v', &[-h]),
        ('q', &[0.0, -r, r, -r]),
        ('z', &[]),
    ])
}

/// Formats SVG path commands compactly.
pub(crate) fn path(commands: &[(char, &[f64])]) -> String {
    let command = |(name, values): &(char, &[f64])| {
        let values: Vec<String> = values.iter().map(|value| px(*value)).collect();
        format!("{name}{}", values.join(" ").replace(" -", "-"))
    };
    commands.iter().map(command).collect()
}
