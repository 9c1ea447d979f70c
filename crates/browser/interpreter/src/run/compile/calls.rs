//! Calls, closures and the formatting macros.

use super::Compiler;
use crate::Value;
use crate::definitions::{FunctionId, Implementation};
use crate::error::Position;
use crate::host::HostFunction;
use crate::ir::{Closure, Expr, ExprKind, Format};
use crate::library::{Builtin, Call};
use crate::run::code::{Code, CompiledClosure, run_all};
use crate::run::places::Place;
use crate::run::{Exit, Machine, Outcome, print};
use crate::types::{Head, Type, UNIT};

enum Callee {
    Source(FunctionId),
    Host(HostFunction),
    /// A library function, with the types of its first argument and its result.
    Library(Builtin, Type, Type),
}

enum Argument {
    Value(Code),
    /// `&mut place`.
    Lent(Place),
}

/// A `&mut` argument whose indices have been evaluated.
struct Loan<'a> {
    /// Where the argument is on the stack.
    slot: usize,
    place: &'a Place,
    indices: Vec<Value>,
}

impl Callee {
    /// The arguments start at `frame` on the stack, and stay there.
    #[inline]
    fn invoke(&self, machine: &mut Machine, frame: usize) -> Outcome {
        match self {
            Callee::Source(id) => machine.invoke(*id, frame),
            Callee::Host(code) => Ok(code(&machine.stack[frame..])),
            Callee::Library(code, receiver, result) => {
                let args =
                    std::array::from_fn(|index| machine.stack.get_mut(frame + index).map_or(Value::UNIT, Value::take));
                let mut call = Call { machine, args, receiver, result };
                let outcome = code(&mut call);
                for (arg, slot) in call.args.iter_mut().zip(&mut call.machine.stack[frame..]) {
                    std::mem::swap(arg, slot);
                }
                outcome
            }
        }
    }

    /// Moves each `&mut` argument out of its place for the call, and writes it back afterwards.
    fn call(&self, args: &[Argument], machine: &mut Machine, frame: usize) -> Outcome {
        let mut loans = Vec::new();
        for arg in args {
            let value = match arg {
                Argument::Value(code) => code.run(machine)?,
                Argument::Lent(place) => {
                    let indices = place.indices(machine)?;
                    // An index that is out of bounds must panic before anything has been moved.
                    machine.slot(place, &indices)?;
                    loans.push(Loan { slot: machine.stack.len(), place, indices });
                    Value::UNIT
                }
            };
            machine.stack.push(value);
        }
        if loans.is_empty() {
            return self.invoke(machine, frame);
        }
        for loan in &loans {
            machine.stack[loan.slot] = machine.slot(loan.place, &loan.indices)?.take();
        }
        let outcome = self.invoke(machine, frame);
        for loan in &loans {
            *machine.slot(loan.place, &loan.indices)? = machine.stack[loan.slot].take();
        }
        outcome
    }
}

impl Compiler<'_> {
    pub(super) fn call(&mut self, id: FunctionId, args: &[Expr], call: &Expr) -> Code {
        let callee = match self.defs.functions[id].implementation {
            Implementation::Host(code) => Callee::Host(code),
            Implementation::Library(code) => {
                Callee::Library(code, args.first().map_or(UNIT, |arg| arg.ty.clone()), call.ty.clone())
            }
            Implementation::Source(_) | Implementation::Pending => Callee::Source(id),
        };
        let signature = &self.defs.functions[id].signature;
        let args: Vec<_> = args
            .iter()
            .enumerate()
            .map(|(index, arg)| self.argument(arg, signature.moves_in(index)))
            .collect();
        let position = call.position;
        Code::computed(move |machine| {
            let frame = machine.stack.len();
            let outcome = callee.call(&args, machine, frame);
            machine.stack.truncate(frame);
            outcome.map_err(|exit| exit.at(position))
        })
    }

    fn argument(&mut self, arg: &Expr, is_moved_in: bool) -> Argument {
        match &arg.kind {
            _ if !is_moved_in => Argument::Value(self.expr(arg)),
            ExprKind::BorrowMut { place, .. } if place.has_address() => Argument::Lent(self.place(place)),
            ExprKind::BorrowMut { place: temporary, .. } => Argument::Value(self.expr(temporary)),
            _ => Argument::Lent(Place::at(self.target(arg))),
        }
    }

    pub(super) fn closure(&mut self, closure: &Closure, ty: &Type) -> Code {
        let routine = self.routine(&closure.body, closure.locals.clone());
        let is_reentrant = ty.args.iter().any(|arg| arg.contains(|part| part.head == Head::DynFn));
        let index = self.closures.len();
        self.closures
            .push(CompiledClosure { params: closure.params.clone(), routine, is_reentrant });
        Code::computed(move |machine| Ok(machine.make_closure(index)))
    }

    pub(super) fn call_closure(&mut self, closure: &Expr, args: &[Expr]) -> Code {
        let position = closure.position;
        let (closure, args) = (self.expr(closure), self.all(args));
        Code::computed(move |machine| {
            let (closure, args) = (closure.run(machine)?, run_all(&args, machine)?);
            machine.apply(&closure, &args).map_err(|exit| exit.at(position))
        })
    }

    pub(super) fn print(&mut self, format: &Format, position: Position) -> Code {
        let text = self.format(format, |machine| machine.limits.output - machine.output.len());
        Code::computed(move |machine| {
            let text = text(machine).map_err(|exit| exit.at(position))?;
            machine.output += &text;
            Ok(Value::UNIT)
        })
    }

    pub(super) fn panic(&mut self, format: &Format, position: Position) -> Code {
        let message = self.format(format, |_| print::MAX_MESSAGE_BYTES);
        Code::computed(move |machine| Err(message(machine).map_or_else(|exit| exit, Exit::panic).at(position)))
    }

    /// `room` gives the most bytes to produce, once the arguments have been evaluated.
    fn format(
        &mut self,
        format: &Format,
        room: fn(&Machine) -> usize,
    ) -> impl Fn(&mut Machine) -> Outcome<String> + use<> {
        let (pieces, args) = (format.pieces.clone(), self.all(&format.args));
        let types: Vec<_> = format.args.iter().map(|arg| arg.ty.clone()).collect();
        move |machine| {
            let values = run_all(&args, machine)?;
            if room(machine) == 0 {
                return Ok(String::new());
            }
            values.iter().try_for_each(|value| machine.traverse(value))?;
            let text = print::format(&machine.definitions, &pieces, &values, &types, room(machine));
            machine.spend(text.len()).map(|()| text)
        }
    }
}
