//! Draws a design's architecture diagram as a figure.

use design_schema::page::Figure;
use diagrams::{Diagram, Screen};
use figures::About;

/// Draws the wide and narrow layouts, which share one table.
pub(super) fn draw(diagram: &Diagram, about: &About) -> Result<[Figure; 2], String> {
    let draw = |screen| {
        let svg = diagram.draw(about, screen)?.0;
        let rows = diagram.rows().into_iter().map(Vec::from).collect();
        Ok::<_, String>(Figure { svg, head: Diagram::HEAD.map(String::from).to_vec(), rows })
    };
    Ok([draw(Screen::Wide)?, draw(Screen::Narrow)?])
}
