//! The legend, which lists only the symbols that a diagram uses.

use crate::definition::Diagram;
use crate::geometry::Rect;
use crate::shape::Shape;
use crate::{draw, labels};
use figures::{Anchor, Canvas};

const SYMBOL_WIDTH: f64 = 20.0;
const ROW_HEIGHT: f64 = 18.0;
/// The space after a symbol, and between entries.
const SPACE: f64 = 4.0;
const GAP: f64 = 12.0;

#[derive(Clone, Copy)]
enum Symbol {
    Shape(Shape),
    Stack,
    Arrow { asynchronous: bool },
}

impl Symbol {
    fn name(self) -> &'static str {
        match self {
            Symbol::Shape(shape) => shape.name(),
            Symbol::Stack => "several",
            Symbol::Arrow { asynchronous: false } => "synchronous",
            Symbol::Arrow { asynchronous: true } => "asynchronous",
        }
    }

    fn width(self) -> f64 {
        SYMBOL_WIDTH + SPACE + labels::width(self.name(), false)
    }

    fn is_in(self, diagram: &Diagram) -> bool {
        match self {
            Symbol::Shape(shape) => diagram.parts.iter().any(|part| part.shape == shape),
            Symbol::Stack => diagram.parts.iter().any(|part| part.stack),
            Symbol::Arrow { asynchronous } => diagram.arrows.iter().any(|arrow| arrow.asynchronous == asynchronous),
        }
    }

    fn draw(self, canvas: &mut Canvas, x: f64, y: f64) {
        let rect = Rect::around([x + SYMBOL_WIDTH / 2.0, y], [SYMBOL_WIDTH, 12.0]);
        match self {
            Symbol::Shape(shape) => draw::component(canvas, shape, rect, false, 0.45),
            Symbol::Stack => {
                let front = Rect::between([x, y - 1.0], [x + 14.0, y + 7.0]);
                draw::component(canvas, Shape::Service, front, true, 0.3);
            }
            Symbol::Arrow { asynchronous } => {
                draw::arrow(canvas, &[[x, y], [x + SYMBOL_WIDTH, y]], asynchronous, false)
            }
        }
        canvas.text(
            "f-in f-minor",
            Anchor::Start,
            (x + SYMBOL_WIDTH + SPACE, y + 4.0),
            self.name(),
        );
    }
}

/// Draws the legend in centred rows from `top` down, and returns its bottom.
pub(crate) fn draw(canvas: &mut Canvas, diagram: &Diagram, top: f64) -> f64 {
    let others = [
        Symbol::Stack,
        Symbol::Arrow { asynchronous: false },
        Symbol::Arrow { asynchronous: true },
    ];
    let symbols = Shape::ALL.map(Symbol::Shape).into_iter().chain(others);
    let width = |row: &[Symbol]| row.iter().map(|symbol| symbol.width() + GAP).sum::<f64>() - GAP;
    let mut rows: Vec<Vec<Symbol>> = Vec::new();
    for symbol in symbols.filter(|symbol| symbol.is_in(diagram)) {
        match rows.last_mut() {
            Some(row) if width(row) + GAP + symbol.width() <= canvas.width() - 2.0 => row.push(symbol),
            _ => rows.push(vec![symbol]),
        }
    }
    let mut bottom = top;
    for row in rows {
        let mut x = ((canvas.width() - width(&row)) / 2.0).round();
        for symbol in row {
            symbol.draw(canvas, x, bottom + ROW_HEIGHT / 2.0);
            x += (symbol.width() + GAP).floor();
        }
        bottom += ROW_HEIGHT;
    }
    bottom
}
