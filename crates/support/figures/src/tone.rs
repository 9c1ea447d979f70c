//! Semantic colours.

/// The semantic colour of a box, arrow or bar. Its label must convey the same meaning.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub enum Tone {
    /// Neutral.
    #[default]
    Plain,
    /// Belongs to series A.
    A,
    /// Belongs to series B.
    B,
    /// Cost.
    Cost,
    /// Performance.
    Perf,
    /// Failed or failing.
    Fail,
    /// Healthy.
    Good,
}

impl Tone {
    /// The style sheet's class for this colour, which is empty for [`Tone::Plain`].
    pub fn class(self) -> &'static str {
        match self {
            Tone::Plain => "",
            Tone::A => "f-a",
            Tone::B => "f-b",
            Tone::Cost => "f-cost",
            Tone::Perf => "f-perf",
            Tone::Fail => "f-fail",
            Tone::Good => "f-good",
        }
    }
}
