//! Reads and writes variables, fields and elements, and binds patterns.

use super::code::Code;
use super::pointers::{Pointer, part_mut};
use super::{Exit, Machine, Outcome};
use crate::Value;
use crate::ir::{LocalId, Pattern};
use crate::types::Head;
use crate::value::REVERSED;

pub(super) enum Root {
    Variable(LocalId),
    Pointer(Code),
}

/// A variable or the target of a pointer, and the steps from there to one of its parts.
pub(super) struct Place {
    pub(super) root: Root,
    pub(super) steps: Vec<Step>,
}

pub(super) enum Step {
    Field(usize),
    Index(Code),
}

impl Place {
    pub(super) fn at(root: Root) -> Place {
        Place { root, steps: Vec::new() }
    }

    /// Evaluates `&mut place`.
    pub(super) fn address(&self, machine: &mut Machine) -> Outcome {
        let mut pointer = match &self.root {
            Root::Variable(local) => Pointer::to_slot(machine.frame + local),
            Root::Pointer(code) => Pointer::of(&code.run(machine)?).clone(),
        };
        for step in &self.steps {
            pointer.path.push(match step {
                Step::Field(field) => *field,
                Step::Index(code) => {
                    let index = code.run(machine)?;
                    element(machine.load(&pointer), &index).map(|_| index.index())?
                }
            });
        }
        Ok(Value::foreign(pointer))
    }

    /// Evaluates the place's pointer, if it has one, and then its indices.
    pub(super) fn indices(&self, machine: &mut Machine) -> Outcome<Vec<Value>> {
        let mut indices = Vec::new();
        if let Root::Pointer(pointer) = &self.root {
            indices.push(pointer.run(machine)?);
        }
        for step in &self.steps {
            if let Step::Index(index) = step {
                indices.push(index.run(machine)?);
            }
        }
        Ok(indices)
    }
}

pub(super) fn element<'v>(list: &'v Value, index: &Value) -> Outcome<&'v Value> {
    list.parts()
        .get(index.index())
        .ok_or_else(|| Exit::out_of_bounds(list.parts().len(), index))
}

/// The elements from `start` up to `bound`.
pub(super) fn slice(items: &[Value], start: i128, bound: i128, inclusive: bool) -> Outcome<&[Value]> {
    let end = bound + i128::from(inclusive);
    let length = items.len() as i128;
    if start > length {
        Err(Exit::panic(format!(
            "range start index {start} out of range for slice of length {length}"
        )))
    } else if end > length {
        Err(Exit::panic(format!(
            "range end index {bound} out of range for slice of length {length}"
        )))
    } else if start > end {
        Err(Exit::panic(format!("slice index starts at {start} but ends at {end}")))
    } else {
        Ok(&items[start as usize..end as usize])
    }
}

impl Exit {
    pub(crate) fn out_of_bounds(length: usize, index: &Value) -> Exit {
        Exit::panic(format!(
            "index out of bounds: the len is {length} but the index is {}",
            index.int()
        ))
    }
}

impl Machine {
    /// Finds a place for writing, and copies whatever it shares with other values.
    pub(super) fn slot(&mut self, place: &Place, indices: &[Value]) -> Outcome<&mut Value> {
        let (mut value, indices) = match place.root {
            Root::Variable(local) => (&mut self.stack[self.frame + local], indices),
            Root::Pointer(_) => (
                Pointer::of(&indices[0]).follow(&mut self.stack, &mut self.fuel),
                &indices[1..],
            ),
        };
        let mut indices = indices.iter();
        for step in &place.steps {
            let position = match step {
                Step::Field(field) => *field,
                Step::Index(_) => {
                    let index = indices.next().expect("every index has been evaluated");
                    element(value, index).map(|_| index.index())?
                }
            };
            value = part_mut(value, position, &mut self.fuel);
        }
        Ok(value)
    }

    /// Tests a value against a pattern, and sets the pattern's variables.
    pub(super) fn bind(&mut self, pattern: &Pattern, value: &Value) -> bool {
        self.bind_in(self.frame, pattern, value, None)
    }

    /// `address` points to the value, if it was reached through a `&mut` reference.
    pub(super) fn bind_in(&mut self, frame: usize, pattern: &Pattern, value: &Value, address: Option<&Value>) -> bool {
        match pattern {
            Pattern::Wildcard => true,
            Pattern::BindMut(local) => {
                self.stack[frame + local] = address.expect("the pattern is behind a `&mut`").clone();
                true
            }
            Pattern::Text(wanted) => matches!(value, Value::Str(text) if **text == **wanted),
            Pattern::Constant(id) => self.constants.get(id) == Some(value),
            Pattern::Bind { local, .. } => {
                self.stack[frame + local] = value.clone();
                true
            }
            Pattern::At { binding, test } => {
                self.bind_in(frame, test, value, address) && self.bind_in(frame, binding, value, address)
            }
            Pattern::Range(low, high) => (*low..=*high).contains(&value.int()),
            Pattern::Bool(wanted) => value.is_true() == *wanted,
            Pattern::Deref(inner, Head::RefMut) => {
                let target = self.load(Pointer::of(value)).clone();
                self.bind_in(frame, inner, &target, Some(value))
            }
            Pattern::Deref(inner, _) => self.bind_in(frame, inner, value, None),
            Pattern::Or(alternatives) => {
                self.fuel = self.fuel.saturating_sub(alternatives.len());
                alternatives
                    .iter()
                    .any(|alternative| self.bind_in(frame, alternative, value, address))
            }
            Pattern::Variant(wanted, fields) => {
                let is_other = matches!(value, Value::Record(variant, _) if variant != wanted && *variant != REVERSED);
                !is_other
                    && fields
                        .iter()
                        .zip(value.parts())
                        .enumerate()
                        .all(|(index, (field, part))| {
                            let address = address.map(|whole| Pointer::of(whole).join(&[index]));
                            self.bind_in(frame, field, part, address.as_ref())
                        })
            }
        }
    }
}
