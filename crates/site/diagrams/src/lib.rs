//! Draws the book's architecture diagrams, [plots](plot) and [timelines](timeline) as accessible SVG.
//!
//! A [`Diagram`] lists components, boundaries and arrows, and places the components on a wide and a narrow grid. Sizes,
//! arrow routes and label positions are computed, and a layout that has no room for something is an error. The same
//! definition gives the figure, its table, a miniature and the backdrop of the lab's animation.
//!
//! The SVG has classes but no colours; `theme/css/diagrams.css` styles it. `docs/authoring.md` describes the format.
//!
//! ```
//! use diagrams::{Diagram, Screen};
//! let diagram: Diagram = toml::from_str(r#"
//!     parts = [
//!       { id = "web", shape = "service", label = "Web servers", stack = true },
//!       { id = "db", shape = "store", label = "Database" },
//!     ]
//!     arrows = [{ from = "web", to = "db", label = "query" }]
//!     wide.grid = "web db"
//!     narrow.grid = "web \n db"
//! "#).unwrap();
//! let about = figures::About::new("shop", "A shop", "Web servers query a database.");
//! assert!(diagram.draw(&about, Screen::Wide).unwrap().0.contains(">query</text>"));
//! ```

mod annotations;
mod definition;
mod draw;
mod geometry;
mod grid;
mod labels;
mod legend;
mod miniature;
mod placement;
pub mod plot;
mod route;
mod scene;
mod shape;
mod stage;
mod table;
pub mod timeline;

pub use definition::{Diagram, RequestPath, Screen};
pub use shape::Shape;
pub use stage::Stage;
