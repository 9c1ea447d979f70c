//! `&mut` references as values. The ownership check ensures that a pointer's target stays where it is.

use super::machine::allocation_cost;
use super::{Machine, Outcome};
use crate::Value;
use std::rc::Rc;

/// A slot of the stack, and the fields and elements that lead from there to the target.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Pointer {
    slot: usize,
    pub(super) path: Vec<usize>,
}

impl Pointer {
    pub(super) fn to_slot(slot: usize) -> Pointer {
        Pointer { slot, path: Vec::new() }
    }

    pub(crate) fn of(value: &Value) -> &Pointer {
        value.downcast().expect("the value is a `&mut` reference")
    }

    /// A pointer to a part of this one's target.
    pub(crate) fn join(&self, path: &[usize]) -> Value {
        Value::foreign(Pointer { slot: self.slot, path: [&self.path, path].concat() })
    }

    pub(super) fn follow<'v>(&self, stack: &'v mut [Value], fuel: &mut usize) -> &'v mut Value {
        self.path
            .iter()
            .fold(&mut stack[self.slot], |value, &index| part_mut(value, index, fuel))
    }
}

/// A field or element for writing. The value is copied first if it is shared.
#[inline]
pub(super) fn part_mut<'v>(value: &'v mut Value, index: usize, fuel: &mut usize) -> &'v mut Value {
    // Running out here would lose a value that is being written back, so the next `spend` reports it.
    let mut pay_for_copy = |owners, length| {
        if owners > 1 {
            *fuel = fuel.saturating_sub(allocation_cost(length));
        }
    };
    match value {
        Value::List(items) => {
            pay_for_copy(Rc::strong_count(items), items.len());
            &mut Rc::make_mut(items)[index]
        }
        Value::Record(_, Some(fields)) => {
            pay_for_copy(Rc::strong_count(fields), fields.len());
            &mut Rc::make_mut(fields)[index]
        }
        _ => unreachable!("only lists and records have parts"),
    }
}

impl Machine {
    pub(crate) fn load(&self, pointer: &Pointer) -> &Value {
        pointer
            .path
            .iter()
            .fold(&self.stack[pointer.slot], |value, &index| &value.parts()[index])
    }

    pub(crate) fn target(&mut self, pointer: &Pointer) -> &mut Value {
        pointer.follow(&mut self.stack, &mut self.fuel)
    }

    /// Puts a value on the stack while `work` runs, so that it can be pointed to.
    pub(crate) fn with_pointer(
        &mut self,
        value: &mut Value,
        work: impl FnOnce(&mut Machine, &Pointer) -> Outcome,
    ) -> Outcome {
        let slot = self.stack.len();
        self.stack.push(value.take());
        let outcome = work(self, &Pointer::to_slot(slot));
        *value = self.stack[slot].take();
        self.stack.truncate(slot);
        outcome
    }
}
