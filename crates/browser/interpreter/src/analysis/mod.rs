//! The checks that follow type inference.

mod constants;
mod exhaustiveness;
mod ownership;
mod panics;

use crate::definitions::{Definitions, FunctionId};
use crate::error::Result;
use crate::ir::Body;
use crate::{Limits, Machine, Program};

/// The checks that need only one body.
pub(crate) fn check_body(defs: &Definitions, id: FunctionId, body: &Body) -> Result<()> {
    let function = &defs.functions[id];
    if function.is_const() {
        constants::check_body(defs, body)?;
    }
    exhaustiveness::check(defs, &body.expr)?;
    ownership::check(defs, function, body)
}

/// The checks that need the values of constants.
pub(crate) fn check_program(program: &Program) -> Result<()> {
    let mut machine = Machine::without_constants(program, Limits { fuel: constants::FUEL, ..Limits::default() });
    let values = constants::evaluate(&program.definitions, &mut machine)?;
    let mut bodies = program
        .definitions
        .functions
        .iter()
        .filter_map(|function| function.body());
    bodies.try_for_each(|body| panics::check(&program.definitions, &mut machine, body, &values))
}
