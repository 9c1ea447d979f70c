//! Making aggregates and reaching their parts.

use super::Compiler;
use crate::Value;
use crate::definitions::DataId;
use crate::error::Position;
use crate::ir::{Expr, ExprKind, LocalId};
use crate::run::Pointer;
use crate::run::code::{Code, run_all};
use crate::run::places::{self, Place, Root, Step};
use crate::types::Head;

impl Compiler<'_> {
    pub(super) fn field(&mut self, base: &Expr, index: usize) -> Code {
        match self.expr(base) {
            Code::Variable(local, mut fields) => {
                fields.push(index);
                Code::Variable(local, fields)
            }
            base => Code::computed(move |machine| Ok(base.run(machine)?.parts()[index].clone())),
        }
    }

    pub(super) fn index(&mut self, list: &Expr, index: &Expr, position: Position) -> Code {
        let (list, index) = (self.expr(list), self.expr(index));
        Code::computed(move |machine| {
            places::element(&list.run(machine)?, &index.run(machine)?)
                .cloned()
                .map_err(|exit| exit.at(position))
        })
    }

    pub(super) fn slice(&mut self, list: &Expr, start: &Expr, end: Option<&Expr>, inclusive: bool) -> Code {
        let position = list.position;
        let (list, start, end) = (self.expr(list), self.expr(start), end.map(|end| self.expr(end)));
        Code::computed(move |machine| {
            let (list, start) = (list.run(machine)?, start.run(machine)?.int());
            let end = match &end {
                Some(end) => end.run(machine)?.int(),
                None => list.parts().len() as i128,
            };
            let items = places::slice(list.parts(), start, end, inclusive).map_err(|exit| exit.at(position))?;
            machine.allocate(items.len()).map_err(|exit| exit.at(position))?;
            Ok(Value::list(items.to_vec()))
        })
    }

    /// Whether a variable is a `&mut` parameter that holds its target instead of a pointer.
    pub(super) fn is_moved_in(&self, local: LocalId) -> bool {
        local < self.signature.params.len() && self.signature.moves_in(local)
    }

    /// The target of a `&mut` reference.
    pub(super) fn target(&mut self, pointer: &Expr) -> Root {
        match pointer.kind {
            ExprKind::Local(local) if self.is_moved_in(local) => Root::Variable(local),
            _ => Root::Pointer(self.expr(pointer)),
        }
    }

    pub(super) fn load(&mut self, pointer: &Expr) -> Code {
        match self.target(pointer) {
            Root::Variable(local) => Code::Variable(local, Vec::new()),
            Root::Pointer(code) => Code::computed(move |machine| {
                let pointer = code.run(machine)?;
                Ok(machine.load(Pointer::of(&pointer)).clone())
            }),
        }
    }

    /// Compiles a place for writing.
    pub(super) fn place(&mut self, expr: &Expr) -> Place {
        let (mut place, step) = match &expr.kind {
            ExprKind::Local(local) => return Place::at(Root::Variable(*local)),
            ExprKind::Deref(pointer) if pointer.ty.head == Head::RefMut => return Place::at(self.target(pointer)),
            ExprKind::Deref(reference) => return self.place(reference),
            ExprKind::Field(base, index) => (self.place(base), Step::Field(*index)),
            ExprKind::Index { list, index } => (self.place(list), Step::Index(self.expr(index))),
            _ => unreachable!("the ownership check requires an address"),
        };
        place.steps.push(step);
        place
    }

    pub(super) fn record(
        &mut self,
        variant: usize,
        fields: &[(usize, Expr)],
        base: Option<&Expr>,
        position: Position,
    ) -> Code {
        if fields.is_empty() && base.is_none() {
            return Code::Constant(Value::Record(variant, None));
        }
        let slots: Vec<usize> = fields.iter().map(|(slot, _)| *slot).collect();
        let is_in_order = base.is_none() && slots.is_sorted();
        let (fields, base) = (
            self.all(fields.iter().map(|(_, field)| field)),
            base.map(|base| self.expr(base)),
        );
        Code::computed(move |machine| {
            let mut values = run_all(&fields, machine)?;
            if !is_in_order {
                let mut ordered = match &base {
                    Some(base) => base.run(machine)?.parts().to_vec(),
                    None => vec![Value::UNIT; slots.len()],
                };
                for (&slot, value) in slots.iter().zip(values) {
                    ordered[slot] = value;
                }
                values = ordered;
            }
            machine.allocate(values.len()).map_err(|exit| exit.at(position))?;
            Ok(Value::record(variant, values))
        })
    }

    pub(super) fn list(&mut self, items: &[Expr], position: Position) -> Code {
        let items = self.all(items);
        Code::computed(move |machine| {
            machine.grow(0, items.len()).map_err(|exit| exit.at(position))?;
            run_all(&items, machine).map(Value::list)
        })
    }

    pub(super) fn repeat(&mut self, item: &Expr, length: &Expr) -> Code {
        let position = length.position;
        let (item, length) = (self.expr(item), self.expr(length));
        Code::computed(move |machine| {
            let (item, length) = (item.run(machine)?, length.run(machine)?.index());
            machine.grow(0, length).map_err(|exit| exit.at(position))?;
            Ok(Value::list(vec![item; length]))
        })
    }

    /// A trait object is a record whose variant says which type it holds.
    pub(super) fn trait_object(&mut self, data: DataId, value: &Expr) -> Code {
        let value = self.expr(value);
        Code::computed(move |machine| Ok(Value::record(data, [value.run(machine)?])))
    }
}

pub(super) fn address(place: Place, position: Position) -> Code {
    Code::computed(move |machine| place.address(machine).map_err(|exit| exit.at(position)))
}
