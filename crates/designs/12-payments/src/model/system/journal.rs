//! What the shop records about each order, for the example of a failure.

use super::messages::Status;
use super::records::Causes;
use crate::model::policy::{Action, Payment};
use sim::Time;

/// One step in the life of an order.
#[derive(Clone, Copy, Debug)]
pub struct Entry {
    pub(crate) order: usize,
    pub(crate) step: Step,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Step {
    /// The shopper placed it, and the checkout called the provider.
    Placed,
    Decided(Payment, Action),
    /// A call reached the provider, or would have.
    Called(Outcome),
    /// The provider's response to that call was lost.
    ResponseLost,
    /// The caller accepted the provider's response.
    Answered,
    /// The checkout gave the shopper this status.
    CheckedOut(Status),
    /// The run ended.
    Ended(Ending),
}

/// What became of a call.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Outcome {
    Refused,
    RequestLost,
    Charged { key: u32 },
    Duplicate { key: u32 },
    Searched { found: bool, was_charged: bool },
}

/// An order's final state.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Ending {
    pub(crate) shopper: usize,
    /// Whether the objectives count it.
    pub(crate) is_measured: bool,
    pub(crate) status: Status,
    pub(crate) charges: u32,
    pub(crate) causes: Causes,
}

#[inline]
pub(super) fn record(at: Time, order: usize, step: Step) {
    design_kit::journal::record(at, || Entry { order, step });
}
