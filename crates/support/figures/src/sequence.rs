//! Sequence diagrams with one row per event, so that no two labels can overlap however close their times are.

mod code;
mod draw;

use crate::canvas::About;

/// A lifeline for each component on the left, and each event's time and description beside them.
#[derive(Clone, Debug)]
pub struct Sequence {
    /// The diagram's title and description.
    pub about: About,
    /// The components' names, from left to right.
    pub lanes: Vec<String>,
    /// The events, from top to bottom.
    pub rows: Vec<Row>,
}

/// One event. Lanes and rows are referred to by index.
#[derive(Clone, Debug, Default)]
pub struct Row {
    /// When it happened, with a unit.
    pub time: String,
    /// Where it happened, if that is one component.
    pub lane: Option<usize>,
    /// How it is marked.
    pub style: Style,
    /// The messages that it involved, in order.
    pub arrows: Vec<Arrow>,
    /// For a state that lasts, such as a pause: the last row that it covers.
    pub last_row: Option<usize>,
    /// A function call, as the parts between which a line may break.
    pub code: Vec<Code>,
    /// What happened. It goes below any code.
    pub text: String,
}

/// How an event is marked. Each style has its own shape as well as its own colour.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Style {
    /// A dot.
    #[default]
    Plain,
    /// A square.
    Fault,
    /// A diamond, with the code on a card.
    Decision,
    /// A ringed dot, with the text on a card.
    Failure,
    /// A break in the lifelines.
    Gap,
}

/// A message between two lanes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Arrow {
    /// The sender.
    pub from: usize,
    /// The receiver.
    pub to: usize,
    /// Whether it never arrives.
    pub is_lost: bool,
}

/// Part of a function call, such as one argument.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Code {
    /// The text, without a space at either end.
    pub text: String,
    /// Whether it is emphasised.
    pub is_strong: bool,
}
