//! Runs a program, within limits.
//!
//! The typed tree is compiled to nested Rust closures. A shared reference is a copy of the value, and a `&mut` argument
//! is moved in and written back. The ownership check makes both unobservable. Any other `&mut` is a [`Pointer`].

pub(crate) mod arithmetic;
mod code;
mod compile;
mod iterators;
mod machine;
mod places;
mod pointers;
mod print;

pub(crate) use iterators::{Adaptor, Cursor, RangeKind, adapt};
pub use machine::{Limits, Machine};
pub(crate) use pointers::Pointer;

use crate::Value;
use crate::error::{Error, ErrorKind, Position};
use crate::ir::LoopId;

/// Why an expression has no value. `Break` and `Return` leave theirs in the machine, which keeps this type small.
pub(crate) enum Exit {
    Break(LoopId),
    Continue(LoopId),
    Return,
    Fault(Box<Error>),
}

pub(crate) type Outcome<T = Value> = Result<T, Exit>;

impl Exit {
    #[cold]
    pub(crate) fn panic(message: impl Into<String>) -> Exit {
        Exit::fault(ErrorKind::Panic, message.into())
    }

    #[cold]
    fn limit(message: &str) -> Exit {
        Exit::fault(ErrorKind::Limit, message.into())
    }

    fn fault(kind: ErrorKind, message: String) -> Exit {
        Exit::Fault(Box::new(Error { kind, position: Position::default(), message }))
    }

    /// Gives a fault its position, unless an inner expression already has.
    fn at(mut self, position: Position) -> Exit {
        if let Exit::Fault(error) = &mut self
            && error.position == Position::default()
        {
            error.position = position;
        }
        self
    }
}
