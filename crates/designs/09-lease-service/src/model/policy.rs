//! The policy that decides whether a holder keeps working and which requests the store accepts.

use sim::Time;

/// The information available to a holder before each round.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Observation {
    /// Time since the holder sent its last successful renewal request, measured on its own clock.
    pub silence: Time,
    /// The lease duration.
    pub term: Time,
}

/// The type of a request to the store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A new holder reads the list, once, before it does anything else.
    Read,
    /// A holder writes the list.
    Write,
}

/// A request, as the store sees it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Request {
    /// Read or write.
    pub kind: Kind,
    /// The sender's fencing token. Each new holder gets a higher token, and a renewal doesn't change it.
    pub number: u64,
    /// When the sender's lease expires, according to the sender's clock.
    pub valid_until: Time,
    /// The current time on the store's clock.
    pub now: Time,
}

/// A learner's policy, as passed to the checker.
pub type Answer = Box<dyn Policy>;

/// The policy for the holder and the store. Each worker has its own instance, and so does the store.
pub trait Policy {
    /// Returns whether the holder runs this round.
    fn goes_on(&mut self, observation: &Observation) -> bool;
    /// Returns whether the store accepts this request.
    fn accepts(&mut self, request: &Request) -> bool;
}

/// The requests from which a store learns the latest fencing token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fence {
    /// The store doesn't check tokens.
    None,
    /// Writes only.
    Writes,
    /// Writes, and also a new holder's read.
    ReadsAndWrites,
}

/// A built-in policy.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Rule {
    /// The self-fencing deadline: the holder stops after this long without a successful renewal.
    pub deadline: Time,
    /// How the store checks tokens.
    pub fence: Fence,
    highest: u64,
}

impl Rule {
    /// Creates a policy for a holder and a store.
    pub const fn new(deadline: Time, fence: Fence) -> Rule {
        Rule { deadline, fence, highest: 0 }
    }

    /// Converts the policy to an `Answer`.
    pub fn boxed(self) -> Answer {
        Box::new(self)
    }
}

impl Policy for Rule {
    fn goes_on(&mut self, observation: &Observation) -> bool {
        observation.silence < self.deadline
    }

    fn accepts(&mut self, request: &Request) -> bool {
        if self.fence == Fence::ReadsAndWrites || (self.fence, request.kind) == (Fence::Writes, Kind::Write) {
            self.highest = self.highest.max(request.number);
        }
        request.number >= self.highest
    }
}
