//! Infers and checks the types in one function or constant, and builds its typed tree.
//!
//! Inference must never know more than rustc's does at the same point, or it would accept programs that rustc rejects
//! as ambiguous. Where it knows less, the error is `Unsupported`.

mod advice;
mod aggregates;
mod blocks;
mod calls;
mod closures;
mod coercion;
mod constant_patterns;
mod expressions;
mod format;
mod inference;
mod loops;
mod macros;
mod methods;
mod missing_members;
mod obligations;
mod operators;
mod paths;
mod patterns;
mod units;

use crate::declare::{BodySyntax, PendingBody, Resolver, Scope};
use crate::definitions::{Definitions, FunctionId, Signature};
use crate::error::{Position, Result, at, unsupported};
use crate::ir::{Body, Expr, ExprKind, Local, LocalId, Pattern};
use crate::types::Type;
use inference::Inference;
use obligations::Obligations;

struct Checker<'a> {
    defs: &'a Definitions,
    scope: &'a Scope,
    resolver: Resolver<'a>,
    inference: Inference,
    obligations: Obligations,
    locals: Vec<Local>,
    matched_constants: Vec<FunctionId>,
    /// The variables in scope, innermost last.
    visible: Vec<LocalId>,
    context: Context,
    /// Whether the code so far in the current block never finishes.
    diverges: bool,
    /// Whether a cast to `f64` might come too late to keep a fraction.
    has_divided_integers: bool,
}

/// The targets of `return`, `break` and `continue`. Each closure has its own.
#[derive(Default)]
struct Context {
    /// The type to return, or `None` in a constant.
    result: Option<Type>,
    loops: Vec<loops::Loop>,
    is_closure: bool,
}

pub(crate) fn body(defs: &Definitions, scope: &Scope, pending: &PendingBody) -> Result<Body> {
    let function = &defs.functions[pending.id];
    let mut checker = Checker {
        defs,
        scope,
        resolver: Resolver::new(defs, scope, function.owner.as_ref()),
        inference: Inference::default(),
        obligations: Obligations::default(),
        locals: Vec::new(),
        matched_constants: Vec::new(),
        visible: Vec::new(),
        context: Context::default(),
        diverges: false,
        has_divided_integers: false,
    };
    let expr = match pending.syntax {
        BodySyntax::Constant(value) => checker.check(value, &function.signature.result)?,
        BodySyntax::Function(syntax, block) => checker.function(&function.signature, syntax, block)?,
    };
    checker.finish(expr)
}

impl Checker<'_> {
    fn function(&mut self, signature: &Signature, syntax: &syn::Signature, block: &syn::Block) -> Result<Expr> {
        let statements = self.parameters(signature, syntax)?;
        self.context.result = Some(signature.result.clone());
        // The outermost block's items are already in `scope`.
        let code = block
            .stmts
            .iter()
            .filter(|statement| !matches!(statement, syn::Stmt::Item(_)));
        let body = self.statements(&code.collect::<Vec<_>>(), block, Some(&signature.result))?;
        let body = self.coerce(body, &signature.result)?;
        if statements.is_empty() {
            return Ok(body);
        }
        Ok(body.wrap(
            |result| ExprKind::Block { statements, result },
            signature.result.clone(),
        ))
    }

    /// Declares a variable for each parameter, and returns the statements that take apart those with patterns.
    fn parameters(&mut self, signature: &Signature, syntax: &syn::Signature) -> Result<Vec<Expr>> {
        let mut destructured = Vec::new();
        for (input, ty) in syntax.inputs.iter().zip(&signature.params) {
            match input {
                syn::FnArg::Receiver(receiver) => {
                    self.declare("self", ty, receiver.mutability.is_some(), at(receiver));
                }
                syn::FnArg::Typed(typed) if matches!(&*typed.pat, syn::Pat::Ident(name) if name.subpat.is_none()) => {
                    if !matches!(self.pattern(&typed.pat, ty, 0)?, Pattern::Bind { .. }) {
                        return unsupported(at(&typed.pat), "a parameter with the name of a constant or variant");
                    }
                }
                syn::FnArg::Typed(typed) => destructured.push((&typed.pat, self.declare_hidden(ty, at(&typed.pat)))),
            }
        }
        let mut statements = Vec::new();
        for (pattern, local) in destructured
            .into_iter()
            .filter(|(pattern, _)| !matches!(***pattern, syn::Pat::Wild(_)))
        {
            let value = self.variable(local, at(pattern));
            let pattern = self.pattern(pattern, &value.ty, 0)?;
            statements.push(value.bound_to(pattern));
        }
        Ok(statements)
    }

    fn declare(&mut self, name: &str, ty: &Type, is_mutable: bool, position: Position) -> LocalId {
        let local = self.locals.len();
        self.locals
            .push(Local { name: name.into(), ty: ty.clone(), is_mutable, position });
        self.visible.push(local);
        local
    }

    /// Declares a variable that the program cannot name.
    fn declare_hidden(&mut self, ty: &Type, position: Position) -> LocalId {
        self.locals
            .push(Local { name: String::new(), ty: ty.clone(), is_mutable: false, position });
        self.locals.len() - 1
    }

    fn find_variable(&self, name: &str) -> Option<LocalId> {
        self.visible
            .iter()
            .copied()
            .rfind(|&local| self.locals[local].name == name)
    }

    fn variable(&self, local: LocalId, position: Position) -> Expr {
        Expr::new(ExprKind::Local(local), self.locals[local].ty.clone(), position)
    }

    /// Runs `check` in a new scope for variables.
    fn scoped<T>(&mut self, check: impl FnOnce(&mut Self) -> Result<T>) -> Result<T> {
        let outer = self.visible.len();
        let result = check(self);
        self.visible.truncate(outer);
        result
    }

    /// Runs `check` on code that may be skipped, so that its diverging does not affect what follows.
    fn conditionally<T>(&mut self, check: impl FnOnce(&mut Self) -> Result<T>) -> Result<T> {
        let diverges = self.diverges;
        let result = check(self);
        self.diverges = diverges;
        result
    }

    /// Completes inference, and writes the inferred types into the tree.
    fn finish(mut self, mut expr: Expr) -> Result<Body> {
        self.solve_pending()?;
        self.inference.apply_defaults();
        self.solve_remaining()?;
        let mut locals = std::mem::take(&mut self.locals);
        for local in &mut locals {
            local.ty = self.final_type(&local.ty, local.position)?;
        }
        self.write_types(&mut expr)?;
        self.verify_obligations()?;
        Ok(Body { locals, matched_constants: self.matched_constants, expr })
    }

    fn write_types(&self, expr: &mut Expr) -> Result<()> {
        expr.children_mut()
            .into_iter()
            .try_for_each(|child| self.write_types(child))?;
        expr.ty = self.final_type(&expr.ty, expr.position)?;
        if let ExprKind::For(for_loop) = &mut expr.kind {
            for_loop.item = self.final_type(&for_loop.item, expr.position)?;
        }
        Ok(())
    }

    fn final_type(&self, ty: &Type, position: Position) -> Result<Type> {
        let ty = self.resolve(ty);
        if inference::is_too_large(&ty) || self.defs.weight(&ty).is_none() {
            return unsupported(position, "a very large type");
        }
        if ty.contains(Type::is_variable) {
            return unknown_type(position);
        }
        Ok(ty)
    }
}

fn unknown_type<T>(position: Position) -> Result<T> {
    unsupported(position, "inferring the type here; add a type annotation")
}
