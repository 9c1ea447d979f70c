//! The components' addresses, and the messages and timers that they use.

use sim::{Cx, Id};

pub(super) const SHOPPERS: Id = 0;
pub(super) const CHECKOUT: Id = 1;
pub(super) const WORKER: Id = 2;
pub(super) const PROVIDER: Id = 3;

pub(super) type Context<'a> = Cx<'a, Message>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Status {
    InCheckout,
    Pending,
    Paid,
    Cancelled,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Operation {
    Charge { key: u32 },
    Search,
    Authorise,
    Capture,
    Void,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reply {
    Succeeded,
    Refused,
    Searched { found: bool },
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Message {
    CheckOut {
        shopper: usize,
    },
    Show {
        shopper: usize,
        status: Status,
    },
    /// Stands in for the worker's polling of the database.
    Enqueued {
        order: usize,
    },
    Request {
        order: usize,
        call: u32,
        operation: Operation,
    },
    Response {
        order: usize,
        call: u32,
        reply: Reply,
    },
}

impl Message {
    pub(super) fn is_error(&self) -> bool {
        matches!(
            self,
            Message::Response { reply: Reply::Refused, .. } | Message::Show { status: Status::Cancelled, .. }
        )
    }
}

/// A timer for one order.
pub(super) enum Timer {
    /// A call to the provider has timed out.
    Call(usize),
    /// A wait has ended, either for the row lock or for the worker's next turn.
    Wait(usize),
}

impl Timer {
    pub(super) fn tag(self) -> u64 {
        match self {
            Timer::Call(order) => 2 * order as u64,
            Timer::Wait(order) => 2 * order as u64 + 1,
        }
    }

    pub(super) fn from_tag(tag: u64) -> Timer {
        let order = (tag / 2) as usize;
        match tag % 2 {
            0 => Timer::Call(order),
            _ => Timer::Wait(order),
        }
    }
}
