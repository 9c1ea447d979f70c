//! Blocks, `let`, branches and early returns.

use super::Checker;
use crate::error::{Error, Position, Result, at, invalid, unsupported};
use crate::ir::{Arm, Expr, ExprKind, Pattern};
use crate::types::{BOOL, Head, NEVER, Type, UNIT};

/// The common type of the branches of an `if` or `match`.
struct Branches {
    /// `None` until a branch or the context gives it a type.
    ty: Option<Type>,
    all_diverge: bool,
}

impl Branches {
    fn new(expected: Option<&Type>) -> Branches {
        Branches { ty: expected.cloned(), all_diverge: true }
    }
}

impl Checker<'_> {
    pub(super) fn block(&mut self, block: &syn::Block, expected: Option<&Type>) -> Result<Expr> {
        // An item is visible throughout its block, so it must be reported before any use of it.
        if let Some(item) = block
            .stmts
            .iter()
            .find(|statement| matches!(statement, syn::Stmt::Item(_)))
        {
            return unsupported(
                at(item),
                "an item in a nested block; move it to the top of the function",
            );
        }
        self.statements(&block.stmts.iter().collect::<Vec<_>>(), block, expected)
    }

    /// Checks some or all of the statements of `block`.
    pub(super) fn statements(
        &mut self,
        syntax: &[&syn::Stmt],
        block: &syn::Block,
        expected: Option<&Type>,
    ) -> Result<Expr> {
        let diverged = std::mem::take(&mut self.diverges);
        let (statements, result) = self.scoped(|checker| {
            let tail = block.stmts.last().and_then(|last| match last {
                syn::Stmt::Expr(tail, None) => Some(tail),
                _ => None,
            });
            let body = &syntax[..syntax.len() - usize::from(tail.is_some())];
            let statements: Vec<_> = body
                .iter()
                .map(|statement| checker.statement(statement))
                .collect::<Result<_>>()?;
            let result = match (tail, expected) {
                (Some(tail), Some(expected)) => Some(checker.check(tail, expected)?),
                (Some(tail), None) => Some(checker.expr(tail, None)?),
                (None, _) => None,
            };
            Ok((statements, result))
        })?;
        let ty = match &result {
            Some(result) => result.ty.clone(),
            None if self.diverges => NEVER,
            None => UNIT,
        };
        self.diverges |= diverged;
        if let (Some(syn::Stmt::Expr(_, Some(semicolon))), Some(last)) = (block.stmts.last(), statements.last())
            && let Some(expected) = expected.filter(|expected| ty == UNIT && self.resolve(expected) != UNIT)
            && !self.resolve(expected).is_unknown()
            && self.inference.unify(&last.ty, expected)
        {
            let message = format!(
                "expected `{}`, but this `;` discards the value; remove it",
                self.show(expected)
            );
            return invalid(at(semicolon), message);
        }
        let result = result.unwrap_or_else(|| Expr::unit(at(&block.brace_token.span.close())));
        Ok(result.wrap(|result| ExprKind::Block { statements, result }, ty))
    }

    fn statement(&mut self, statement: &syn::Stmt) -> Result<Expr> {
        match statement {
            syn::Stmt::Local(local) => self.let_statement(local),
            // This is how syn represents a stray `;`.
            syn::Stmt::Expr(syn::Expr::Verbatim(tokens), Some(semicolon)) if tokens.is_empty() => {
                Ok(Expr::unit(at(semicolon)))
            }
            syn::Stmt::Expr(expr, Some(_)) => self.expr(expr, None),
            syn::Stmt::Expr(expr, None) => self.check(expr, &UNIT),
            syn::Stmt::Macro(call) if call.semi_token.is_some() => {
                let expr = self.macro_call(&call.mac)?;
                self.diverges |= expr.ty == NEVER;
                Ok(expr)
            }
            _ => unsupported(at(statement), "this kind of statement"),
        }
    }

    fn let_statement(&mut self, local: &syn::Local) -> Result<Expr> {
        let position = at(&local.let_token);
        let (pattern, annotated) = self.split_annotation(&local.pat)?;
        let Some(init) = &local.init else {
            let ty = annotated.unwrap_or_else(|| self.inference.fresh());
            return match self.pattern(pattern, &ty, self.visible.len())? {
                Pattern::Bind { local, .. } => Ok(Expr::new(ExprKind::Declare(local), UNIT, position)),
                _ => unsupported(position, "a pattern in a `let` without a value"),
            };
        };
        if init.diverge.is_some()
            && let syn::Expr::Binary(syn::ExprBinary { op: op @ (syn::BinOp::And(_) | syn::BinOp::Or(_)), .. }) =
                &*init.expr
        {
            return invalid(at(op), "put this expression in parentheses, because `else` follows it");
        }
        let value = match &annotated {
            Some(ty) => self.check(&init.expr, ty)?,
            None => self.infer(&init.expr)?,
        };
        let otherwise = init
            .diverge
            .as_ref()
            .map(|(_, block)| self.diverging_else(block))
            .transpose()?;
        let pattern = self.pattern(pattern, &value.ty, self.visible.len())?;
        Ok(Expr::new(
            ExprKind::Let { pattern, value: value.into(), otherwise },
            UNIT,
            position,
        ))
    }

    fn diverging_else(&mut self, block: &syn::Expr) -> Result<Box<Expr>> {
        let block = self.conditionally(|checker| checker.expr(block, None))?;
        if block.ty != NEVER {
            return invalid(
                block.position,
                "the `else` of a `let` must not finish; end it with `return`, `break` or `continue`",
            );
        }
        Ok(block.into())
    }

    pub(super) fn split_annotation<'p>(&mut self, pattern: &'p syn::Pat) -> Result<(&'p syn::Pat, Option<Type>)> {
        match pattern {
            syn::Pat::Type(typed) => Ok((&typed.pat, Some(self.annotation(&typed.ty)?))),
            _ => Ok((pattern, None)),
        }
    }

    /// A condition, which may bind variables with `let`.
    pub(super) fn condition(&mut self, syntax: &syn::Expr) -> Result<Expr> {
        match syntax {
            syn::Expr::Let(test) => {
                let value = self.infer(&test.expr)?;
                let pattern = self.pattern(&test.pat, &value.ty, self.visible.len())?;
                Ok(value.wrap(|value| ExprKind::Test(pattern, value), BOOL))
            }
            syn::Expr::Binary(syn::ExprBinary { left, op: syn::BinOp::And(_), right, .. }) => {
                let left = self.condition(left)?;
                let right = self.conditionally(|checker| checker.condition(right))?;
                Ok(left.wrap(|left| ExprKind::And(left, right.into()), BOOL))
            }
            syn::Expr::Assign(assign) => invalid(at(&assign.eq_token), "`=` assigns; compare with `==`"),
            _ => self.check(syntax, &BOOL),
        }
    }

    pub(super) fn if_expr(&mut self, syntax: &syn::ExprIf, expected: Option<&Type>) -> Result<Expr> {
        let position = at(&syntax.if_token);
        let mut branches = Branches::new(expected);
        let (condition, then) = self.scoped(|checker| {
            let condition = checker.condition(&syntax.cond)?;
            Ok((
                condition,
                checker.branch(&mut branches, |checker| checker.block(&syntax.then_branch, expected))?,
            ))
        })?;
        let otherwise = match &syntax.else_branch {
            Some((_, otherwise)) => self.branch(&mut branches, |checker| checker.expr(otherwise, expected))?,
            None => self
                .branch(&mut branches, |_| Ok(Expr::unit(position)))
                .map_err(|error| Error {
                    message: "this `if` needs an `else`, because it is used as a value".into(),
                    ..error
                })?,
        };
        Ok(Expr::branch(condition, then, otherwise, self.join(branches), position))
    }

    pub(super) fn match_expr(&mut self, syntax: &syn::ExprMatch, expected: Option<&Type>) -> Result<Expr> {
        let position = at(&syntax.match_token);
        if syntax.arms.is_empty() {
            return unsupported(position, "a `match` with no arms");
        }
        let value = self.infer(&syntax.expr)?;
        let mut branches = Branches::new(expected);
        let mut arms = Vec::new();
        for arm in &syntax.arms {
            let (pattern, guard) = match &arm.pat {
                syn::Pat::Guard(guarded) => (&*guarded.pat, Some(&*guarded.guard)),
                pattern => (pattern, None),
            };
            arms.push(self.scoped(|checker| {
                let pattern = checker.pattern(pattern, &value.ty, checker.visible.len())?;
                let guard = checker.guard(guard)?;
                let body = checker.branch(&mut branches, |checker| checker.expr(&arm.body, expected))?;
                Ok(Arm { pattern, guard, body })
            })?);
        }
        Ok(Expr::new(
            ExprKind::Match(value.into(), arms),
            self.join(branches),
            position,
        ))
    }

    pub(super) fn guard(&mut self, guard: Option<&syn::Expr>) -> Result<Option<Expr>> {
        guard
            .map(|guard| self.conditionally(|checker| checker.check(guard, &BOOL)))
            .transpose()
    }

    /// Checks one branch, and coerces it to the type of the others.
    fn branch(&mut self, branches: &mut Branches, check: impl FnOnce(&mut Self) -> Result<Expr>) -> Result<Expr> {
        let diverged = std::mem::take(&mut self.diverges);
        let expr = check(self)?;
        branches.all_diverge &= std::mem::replace(&mut self.diverges, diverged);
        match &branches.ty {
            _ if expr.ty == NEVER => Ok(expr),
            Some(ty) => self.coerce(expr, ty),
            None => {
                branches.ty = Some(expr.ty.clone());
                Ok(expr)
            }
        }
    }

    fn join(&mut self, branches: Branches) -> Type {
        self.diverges |= branches.all_diverge;
        branches.ty.unwrap_or(NEVER)
    }

    pub(super) fn return_expr(&mut self, syntax: &syn::ExprReturn) -> Result<Expr> {
        let position = at(&syntax.return_token);
        let ty = self.result_type(position)?;
        let value = match &syntax.expr {
            Some(value) => self.check(value, &ty)?,
            None => self.coerce(Expr::unit(position), &ty)?,
        };
        Ok(value.wrap(ExprKind::Return, NEVER))
    }

    /// Treats `value?` as a `match` that returns the `None` or `Err`.
    pub(super) fn try_expr(&mut self, syntax: &syn::ExprTry) -> Result<Expr> {
        let position = at(&syntax.question_token);
        let value = self.infer(&syntax.expr)?;
        let (ty, result) = (self.known(&value.ty, position)?, self.result_type(position)?);
        let same_kind = Type { head: ty.head, args: ty.args.iter().map(|_| self.inference.fresh()).collect() };
        if !matches!(ty.head, Head::Option | Head::Result) || !self.inference.unify(&result, &same_kind) {
            return invalid(
                position,
                "`?` needs an `Option` or a `Result`, in a function that returns the same kind",
            );
        }
        // `?` converts the error, so neither type can be inferred from the other.
        if ty.args[1..] != self.resolve(&same_kind).args[1..] {
            return unsupported(
                position,
                "`?` unless both error types are known to be the same; use `map_err` or `match`",
            );
        }
        let (success, failure) = if ty.head == Head::Option { (1, 0) } else { (0, 1) };
        let locals: Vec<_> = ty.args.iter().map(|part| self.declare_hidden(part, position)).collect();
        let (item, error) = (self.variable(locals[0], position), &locals[1..]);
        let bind = |&local| Pattern::Bind { local, by_ref: false };
        let fields = error.iter().map(|&local| self.variable(local, position)).collect();
        let exit = Expr::record(failure, fields, result, position).wrap(ExprKind::Return, NEVER);
        let arms = vec![
            Arm { pattern: Pattern::Variant(success, vec![bind(&locals[0])]), guard: None, body: item },
            Arm {
                pattern: Pattern::Variant(failure, error.iter().map(bind).collect()),
                guard: None,
                body: exit,
            },
        ];
        // The block moves the whole value, as `?` does.
        Ok(value
            .in_block(ty.clone())
            .wrap(|value| ExprKind::Match(value, arms), ty.inner().clone()))
    }

    fn result_type(&self, position: Position) -> Result<Type> {
        self.context
            .result
            .clone()
            .map_or_else(|| invalid(position, "a constant cannot return early"), Ok)
    }
}
