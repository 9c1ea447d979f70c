//! Finds valid code that probably does not compute what its author meant.

use crate::definitions::Definitions;
use crate::error::Position;
use crate::ir::{Expr, ExprKind, LocalId, Pattern};
use crate::operators::BinaryOp;
use crate::source::floor_division;
use crate::traits::Trait;
use std::collections::BTreeMap;

pub(crate) const INTEGER_DIVISION: &str =
    "dividing integers drops the fraction, so to keep it, convert before you divide, as in `a as f64 / b as f64`";

/// The first warning of each kind.
pub(crate) fn find(defs: &Definitions, source: &str) -> Vec<String> {
    let mut bodies = defs.functions.iter().filter_map(|function| function.body());
    let quotient = bodies.find_map(|body| Quotients { defs, variables: BTreeMap::new() }.converted(&body.expr));
    [
        (floor_division::find(source), floor_division::ADVICE),
        (quotient, INTEGER_DIVISION),
    ]
    .into_iter()
    .filter_map(|(position, advice)| Some(format!("on line {}, {advice}", position?.line)))
    .collect()
}

/// Follows the results of integer divisions through one function.
struct Quotients<'a> {
    defs: &'a Definitions,
    variables: BTreeMap<LocalId, Position>,
}

impl Quotients<'_> {
    /// The first division whose result is converted to a float.
    fn converted(&mut self, expr: &Expr) -> Option<Position> {
        let found = match &expr.kind {
            ExprKind::Let { pattern: Pattern::Bind { local, .. }, value, .. } => {
                self.variables
                    .extend(self.division(value).map(|position| (*local, position)));
                None
            }
            ExprKind::Cast(operand) if expr.ty.is_float() => self.division(operand),
            // `from`, `into` and functions that take an `impl Into<f64>`.
            ExprKind::Call(id, args)
                if !expr.ty.is_integer()
                    && self.defs.functions[*id]
                        .bounds
                        .iter()
                        .any(|bound| bound.required == Trait::From) =>
            {
                args.first().and_then(|argument| self.division(argument))
            }
            _ => None,
        };
        found.or_else(|| expr.children().into_iter().find_map(|child| self.converted(child)))
    }

    /// The division that an integer was computed from.
    fn division(&self, expr: &Expr) -> Option<Position> {
        match &expr.kind {
            _ if !expr.ty.is_integer() => None,
            ExprKind::Binary(BinaryOp::Div, ..) => Some(expr.position),
            ExprKind::Binary(_, left, right) => self.division(left).or_else(|| self.division(right)),
            ExprKind::Local(local) => self.variables.get(local).copied(),
            _ => None,
        }
    }
}
