//! Loops, `break` and `continue`.

use super::Checker;
use crate::error::{Position, Result, at, invalid, unsupported};
use crate::ir::{Expr, ExprKind, ForLoop, LoopId};
use crate::types::{NEVER, Type, UNIT};

/// A loop that encloses the current expression.
pub(super) struct Loop {
    id: LoopId,
    label: Option<String>,
    /// The type of the value that `break` carries, if this is a `loop`.
    result: Option<Type>,
    has_break: bool,
    /// Whether the current expression is in the condition of this `while`.
    in_condition: bool,
}

impl Checker<'_> {
    pub(super) fn loop_expr(&mut self, syntax: &syn::ExprLoop, expected: Option<&Type>) -> Result<Expr> {
        let result = expected.cloned().unwrap_or_else(|| self.inference.fresh());
        let id = self.enter_loop(&syntax.label, Some(result.clone()))?;
        let body = self.loop_body(&syntax.body)?;
        let ty = if self.leave_loop().has_break { result } else { NEVER };
        Ok(Expr::new(ExprKind::Loop(id, body.into()), ty, at(&syntax.loop_token)))
    }

    /// Treats `while condition { … }` as `loop { if condition { … } else { break } }`.
    pub(super) fn while_loop(&mut self, syntax: &syn::ExprWhile) -> Result<Expr> {
        let position = at(&syntax.while_token);
        let id = self.enter_loop(&syntax.label, None)?;
        let (condition, body) = self.scoped(|checker| {
            checker.innermost_loop().in_condition = true;
            let condition = checker.conditionally(|checker| checker.condition(&syntax.cond))?;
            checker.innermost_loop().in_condition = false;
            Ok((condition, checker.loop_body(&syntax.body)?))
        })?;
        self.leave_loop();
        let exit = Expr::unit(position).wrap(|value| ExprKind::Break(id, value), NEVER);
        Ok(Expr::branch(condition, body, exit, UNIT, position).wrap(|body| ExprKind::Loop(id, body), UNIT))
    }

    pub(super) fn for_loop(&mut self, syntax: &syn::ExprForLoop) -> Result<Expr> {
        let position = at(&syntax.for_token);
        let source = self.iterable(&syntax.expr)?;
        let item = self.item_type(&source.ty, source.position)?;
        let iterator = self.declare_hidden(&source.ty, position);
        let id = self.enter_loop(&syntax.label, None)?;
        let (pattern, body) = self.scoped(|checker| {
            let pattern = checker.pattern(&syntax.pat, &item, checker.visible.len())?;
            Ok((pattern, checker.loop_body(&syntax.body)?))
        })?;
        self.leave_loop();
        Ok(Expr::new(
            ExprKind::For(Box::new(ForLoop { id, source, iterator, item, pattern, body })),
            UNIT,
            position,
        ))
    }

    pub(super) fn break_expr(&mut self, syntax: &syn::ExprBreak) -> Result<Expr> {
        let position = at(&syntax.break_token);
        let target = self.jump_target(&syntax.label, position)?;
        target.has_break = true;
        let (id, result) = (target.id, target.result.clone());
        let value = match (&syntax.expr, result) {
            (Some(value), Some(result)) => self.check(value, &result)?,
            (Some(_), None) => return invalid(position, "only a `loop` can `break` with a value"),
            (None, result) => self.coerce(Expr::unit(position), &result.unwrap_or(UNIT))?,
        };
        Ok(Expr::new(ExprKind::Break(id, value.into()), NEVER, position))
    }

    pub(super) fn continue_expr(&mut self, syntax: &syn::ExprContinue) -> Result<Expr> {
        let position = at(&syntax.continue_token);
        let id = self.jump_target(&syntax.label, position)?.id;
        Ok(Expr::new(ExprKind::Continue(id), NEVER, position))
    }

    fn jump_target(&mut self, label: &Option<syn::Lifetime>, position: Position) -> Result<&mut Loop> {
        let label = label.as_ref().map(ToString::to_string);
        match self
            .context
            .loops
            .iter_mut()
            .rfind(|candidate| label.is_none() || candidate.label == label)
        {
            Some(target) if target.in_condition => unsupported(position, "`break` or `continue` in a loop's condition"),
            Some(target) => Ok(target),
            None => match label {
                Some(label) => invalid(position, format!("no enclosing loop has the label `{label}`")),
                None => invalid(position, "`break` and `continue` must be inside a loop"),
            },
        }
    }

    pub(super) fn enter_loop(&mut self, label: &Option<syn::Label>, result: Option<Type>) -> Result<LoopId> {
        if let Some(label) = label
            && syn::parse_str::<syn::Ident>(&label.name.ident.to_string()).is_err()
        {
            return invalid(at(label), "a keyword cannot be a label");
        }
        let (id, label) = (
            self.inference.identity(),
            label.as_ref().map(|label| label.name.to_string()),
        );
        self.context
            .loops
            .push(Loop { id, label, result, has_break: false, in_condition: false });
        Ok(id)
    }

    fn innermost_loop(&mut self) -> &mut Loop {
        self.context.loops.last_mut().expect("a loop has been entered")
    }

    pub(super) fn leave_loop(&mut self) -> Loop {
        self.context.loops.pop().expect("a loop has been entered")
    }

    pub(super) fn loop_body(&mut self, body: &syn::Block) -> Result<Expr> {
        let body = self.conditionally(|checker| checker.block(body, Some(&UNIT)))?;
        self.coerce(body, &UNIT)
    }
}
