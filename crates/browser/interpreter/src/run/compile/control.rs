//! Blocks, branches, loops and jumps.

use super::Compiler;
use crate::Value;
use crate::error::Position;
use crate::ir::{Arm, Expr, ForLoop, LoopId, Pattern};
use crate::run::code::Code;
use crate::run::{Cursor, Exit, Machine, Outcome};

struct LoopBody {
    id: LoopId,
    code: Code,
    cost: usize,
}

impl LoopBody {
    /// Runs one iteration, and returns the loop's value if that ends the loop.
    #[inline]
    fn iterate(&self, machine: &mut Machine) -> Outcome<Option<Value>> {
        machine.spend(self.cost)?;
        match self.code.run(machine) {
            Ok(_) => Ok(None),
            Err(Exit::Continue(target)) if target == self.id => Ok(None),
            Err(Exit::Break(target)) if target == self.id => Ok(Some(machine.carried.take())),
            Err(exit) => Err(exit),
        }
    }
}

impl Compiler<'_> {
    pub(super) fn block(&mut self, statements: &[Expr], result: &Expr) -> Code {
        let (statements, result) = (self.all(statements), self.expr(result));
        if statements.is_empty() {
            return result;
        }
        Code::computed(move |machine| {
            for statement in &statements {
                statement.run(machine)?;
            }
            result.run(machine)
        })
    }

    pub(super) fn let_statement(&mut self, pattern: &Pattern, value: &Expr, otherwise: Option<&Expr>) -> Code {
        let test = self.test(pattern, value);
        match otherwise.map(|otherwise| self.expr(otherwise)) {
            Some(otherwise) => Code::computed(move |machine| {
                if test.test(machine)? {
                    Ok(Value::UNIT)
                } else {
                    otherwise.run(machine)
                }
            }),
            None => test,
        }
    }

    pub(super) fn test(&mut self, pattern: &Pattern, value: &Expr) -> Code {
        let (pattern, value) = (pattern.clone(), self.expr(value));
        Code::computed(move |machine| {
            let value = value.run(machine)?;
            Ok(Value::Bool(machine.bind(&pattern, &value)))
        })
    }

    pub(super) fn if_expr(&mut self, condition: &Expr, then: &Expr, otherwise: &Expr) -> Code {
        let (condition, then, otherwise) = (self.expr(condition), self.expr(then), self.expr(otherwise));
        Code::computed(move |machine| {
            if condition.test(machine)? {
                then.run(machine)
            } else {
                otherwise.run(machine)
            }
        })
    }

    pub(super) fn match_expr(&mut self, value: &Expr, arms: &[Arm]) -> Code {
        let value = self.expr(value);
        let compile_arm = |arm: &Arm| {
            (
                arm.pattern.clone(),
                arm.guard.as_ref().map(|guard| self.expr(guard)),
                self.expr(&arm.body),
            )
        };
        let arms: Vec<_> = arms.iter().map(compile_arm).collect();
        Code::computed(move |machine| {
            let value = value.run(machine)?;
            for (pattern, guard, body) in &arms {
                if machine.bind(pattern, &value) && guard.as_ref().map_or(Ok(true), |guard| guard.test(machine))? {
                    return body.run(machine);
                }
            }
            unreachable!("the match is exhaustive")
        })
    }

    fn loop_body(&mut self, id: LoopId, body: &Expr) -> LoopBody {
        LoopBody { id, code: self.expr(body), cost: body.size() }
    }

    pub(super) fn loop_expr(&mut self, id: LoopId, body: &Expr, position: Position) -> Code {
        let body = self.loop_body(id, body);
        Code::computed(move |machine| {
            loop {
                if let Some(value) = body.iterate(machine).map_err(|exit| exit.at(position))? {
                    return Ok(value);
                }
            }
        })
    }

    pub(super) fn for_loop(&mut self, for_loop: &ForLoop, position: Position) -> Code {
        let (source, pattern) = (self.expr(&for_loop.source), for_loop.pattern.clone());
        let body = self.loop_body(for_loop.id, &for_loop.body);
        Code::computed(move |machine| {
            let mut cursor = Cursor::open(&source.run(machine)?);
            while let Some(item) = cursor.next(machine).map_err(|exit| exit.at(position))? {
                machine.bind(&pattern, &item);
                if body.iterate(machine).map_err(|exit| exit.at(position))?.is_some() {
                    break;
                }
            }
            Ok(Value::UNIT)
        })
    }

    pub(super) fn break_expr(&mut self, id: LoopId, value: &Expr) -> Code {
        let value = self.expr(value);
        Code::computed(move |machine| {
            machine.carried = value.run(machine)?;
            Err(Exit::Break(id))
        })
    }

    pub(super) fn return_expr(&mut self, value: &Expr) -> Code {
        let value = self.expr(value);
        Code::computed(move |machine| {
            machine.carried = value.run(machine)?;
            Err(Exit::Return)
        })
    }
}

pub(super) fn continue_expr(id: LoopId) -> Code {
    Code::computed(move |_| Err(Exit::Continue(id)))
}
