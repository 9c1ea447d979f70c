//! What a protocol must provide to be searched and played.

use crate::view::{Program, View};
use std::fmt::Debug;

/// A protocol as a state machine. The moves on offer are the buttons in its view that `apply` accepts.
pub(crate) trait Model {
    type State: Clone + Ord;
    type Move: Copy + Debug + 'static;

    /// Every move of the ladder.
    const MOVES: &[Self::Move];

    fn start(&self) -> Self::State;
    fn apply(&self, state: &Self::State, chosen: Self::Move) -> Outcome<Self::State>;
    fn ending(&self, state: &Self::State) -> Option<Ending>;
    /// The code on screen. It must state every rule that `apply` follows.
    fn programs(&self) -> Vec<Program>;
    fn view(&self, state: &Self::State) -> View;
}

/// The next state and what happened, or a short phrase that says why the move isn't on offer.
pub(crate) type Outcome<State> = Result<(State, Effect), &'static str>;

/// What a state means for the reader.
#[derive(Debug, Clone, PartialEq)]
pub enum Ending {
    /// They have met the goal. The text describes the damaged data.
    Won(String),
    /// Data is damaged, but not in the way that the goal asks for.
    OtherDamage(String),
    /// The protocol has done its job, though a fault may still undo that.
    Finished,
}

/// What a move did.
#[derive(Debug, Clone, PartialEq)]
pub struct Effect {
    /// One or two sentences.
    pub says: String,
    /// Names the statement that ran. It is the same throughout a ladder, so that a win can be replayed after a patch.
    pub statement: Option<&'static str>,
    /// If the move was a fault, the words that announce it in the race's `powers`.
    pub fault: Option<&'static str>,
    /// What to add to the sequence diagram.
    pub marks: Vec<Mark>,
}

impl Effect {
    pub(crate) fn new(says: impl Into<String>, marks: impl Into<Vec<Mark>>) -> Self {
        Self { says: says.into(), statement: None, fault: None, marks: marks.into() }
    }

    pub(crate) fn of_statement(self, statement: &'static str) -> Self {
        Self { statement: Some(statement), ..self }
    }

    pub(crate) fn caused_by(self, fault: &'static str) -> Self {
        Self { fault: Some(fault), ..self }
    }
}

/// Part of a sequence diagram. Numbers are lanes: the sender's, and then the receiver's.
#[derive(Debug, Clone, PartialEq)]
pub enum Mark {
    /// A call or response that arrives immediately.
    Call(usize, usize, String),
    /// A call that the receiver rejects.
    Reject(usize, usize, String),
    /// Something that happens in one lane.
    Note(usize, String),
    /// Something that affects every lane.
    Band(String),
    /// A message that stays in flight until a later mark ends it.
    Send(usize, usize, String),
    /// A message in flight arrives.
    Arrive(usize, usize, Which, String),
    /// A message in flight is lost.
    Lose(usize, usize, Which),
    /// Every message in flight is lost.
    LoseAll,
}

/// Picks one of the messages in flight between two lanes.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Which {
    /// The first that was sent.
    Oldest,
    /// The last that was sent.
    Newest,
}
