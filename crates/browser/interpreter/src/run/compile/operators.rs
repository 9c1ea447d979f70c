//! Operators, assignment and casts.

use super::Compiler;
use crate::Value;
use crate::definitions::HostOperator;
use crate::error::Position;
use crate::host::HostFunction;
use crate::ir::Expr;
use crate::operators::{BinaryOp, Comparison, Operator, UnaryOp};
use crate::run::code::Code;
use crate::run::{Exit, Outcome, arithmetic};
use crate::types::{Head, IntType, Type};

/// How a binary operator is evaluated for its operands' types.
#[derive(Clone, Copy)]
enum Operation {
    Host(HostFunction),
    /// Returns an `Option`, in which `None` means a panic with this message.
    Checked(HostFunction, &'static str, Position),
    Builtin(BinaryOp, Option<IntType>, Position),
}

impl Operation {
    fn overloaded(operator: &HostOperator, position: Position) -> Operation {
        match operator.overflow {
            Some(message) => Operation::Checked(operator.code, message, position),
            None => Operation::Host(operator.code),
        }
    }

    #[inline]
    fn apply(self, left: Value, right: Value) -> Outcome {
        match self {
            Operation::Host(code) => Ok(code(&[left, right])),
            Operation::Checked(code, message, position) => code(&[left, right])
                .as_option()
                .cloned()
                .ok_or_else(|| Exit::panic(message).at(position)),
            Operation::Builtin(op, int, position) => {
                arithmetic::binary(op, &left, &right, int).map_err(|why| Exit::panic(why).at(position))
            }
        }
    }
}

impl Compiler<'_> {
    pub(super) fn unary(&mut self, op: UnaryOp, operand: &Expr, whole: &Expr) -> Code {
        let (operand, int, position) = (self.expr(operand), whole.ty.int(), whole.position);
        Code::computed(move |machine| {
            arithmetic::unary(op, &operand.run(machine)?, int).map_err(|why| Exit::panic(why).at(position))
        })
    }

    pub(super) fn binary(&mut self, op: BinaryOp, left: &Expr, right: &Expr, position: Position) -> Code {
        let builtin = Operation::Builtin(op, left.ty.peeled().int(), position);
        let operation = self
            .defs
            .host_operator(Operator::Binary(op), &left.ty, &right.ty)
            .map_or(builtin, |operator| Operation::overloaded(operator, position));
        let is_float = left.ty.peeled().head == Head::Float;
        let (left, right) = (self.expr(left), self.expr(right));
        match operation {
            Operation::Builtin(_, Some(int), _) => Code::Int(Box::new(move |machine| {
                arithmetic::integer(op, left.int(machine)?, right.int(machine)?, int)
                    .map_err(|why| Exit::panic(why).at(position))
            })),
            Operation::Builtin(..) if is_float => Code::Float(Box::new(move |machine| {
                Ok(arithmetic::float(op, left.float(machine)?, right.float(machine)?))
            })),
            _ => Code::computed(move |machine| operation.apply(left.run(machine)?, right.run(machine)?)),
        }
    }

    pub(super) fn comparison(&mut self, comparison: Comparison, left: &Expr, right: &Expr, position: Position) -> Code {
        let equality = self
            .defs
            .host_operator(Operator::Compare(Comparison::Eq), left.ty.peeled(), right.ty.peeled())
            .map(|operator| operator.code);
        let head = left.ty.peeled().head;
        let (left, right) = (self.expr(left), self.expr(right));
        if let Some(equals) = equality.filter(|_| comparison.is_equality()) {
            let wanted = comparison == Comparison::Eq;
            return Code::computed(move |machine| {
                Ok(Value::Bool(
                    equals(&[left.run(machine)?, right.run(machine)?]).is_true() == wanted,
                ))
            });
        }
        if let Head::Int(_) = head {
            return Code::condition(move |machine| {
                Ok(comparison.holds(left.int(machine)?.partial_cmp(&right.int(machine)?)))
            });
        }
        if head == Head::Float {
            return Code::condition(move |machine| {
                Ok(comparison.holds(left.float(machine)?.partial_cmp(&right.float(machine)?)))
            });
        }
        Code::condition(move |machine| {
            // A host's type, such as a time, may be stored as an integer.
            if let (Some(Value::Int(left)), Some(Value::Int(right))) = (left.peek(machine), right.peek(machine)) {
                return Ok(comparison.holds(left.partial_cmp(right)));
            }
            let order = match (left.run(machine)?, right.run(machine)?) {
                (Value::Int(left), Value::Int(right)) => Some(left.cmp(&right)),
                (Value::Float(left), Value::Float(right)) => left.partial_cmp(&right),
                (left, right) => {
                    machine.traverse(&left).map_err(|exit| exit.at(position))?;
                    left.partial_cmp(&right)
                }
            };
            Ok(comparison.holds(order))
        })
    }

    /// `&&` or `||`. The right operand is skipped if the left one equals `decisive`.
    pub(super) fn short_circuit(&mut self, left: &Expr, right: &Expr, decisive: bool) -> Code {
        let (left, right) = (self.expr(left), self.expr(right));
        Code::condition(move |machine| {
            if left.test(machine)? == decisive {
                Ok(decisive)
            } else {
                right.test(machine)
            }
        })
    }

    pub(super) fn cast(&mut self, operand: &Expr, target: &Type) -> Code {
        let (operand, int) = (self.expr(operand), target.int());
        Code::computed(move |machine| Ok(arithmetic::cast(&operand.run(machine)?, int)))
    }

    pub(super) fn assign(&mut self, op: Option<BinaryOp>, target: &Expr, value: &Expr, position: Position) -> Code {
        let operation = op.map(|op| {
            let builtin = Operation::Builtin(op, target.ty.int(), position);
            self.defs
                .host_operator(Operator::Assign(op), &target.ty, &value.ty)
                .map_or(builtin, |operator| Operation::overloaded(operator, position))
        });
        // An overloaded operator is a method call, which evaluates its receiver first.
        let place_is_first = op.is_some() && !(target.ty.is_scalar() && value.ty.is_scalar());
        let place = self.place(target);
        let value = self.expr(value);
        Code::computed(move |machine| {
            let early = if place_is_first {
                Some(place.indices(machine)?)
            } else {
                None
            };
            let value = value.run(machine)?;
            let indices = early.map_or_else(|| place.indices(machine), Ok)?;
            let slot = machine.slot(&place, &indices).map_err(|exit| exit.at(position))?;
            *slot = match operation {
                Some(operation) => operation.apply(slot.clone(), value)?,
                None => value,
            };
            // Copying a shared list may have used up the fuel.
            machine.spend(1).map(|()| Value::UNIT).map_err(|exit| exit.at(position))
        })
    }
}
