//! Closures, and functions that are passed in their place.

use super::calls::Argument;
use super::obligations::Condition;
use super::{Checker, Context};
use crate::error::{Error, Position, Result, at, invalid, unsupported};
use crate::ir::{Closure, Expr, ExprKind, Pattern};
use crate::types::{Head, Type};

impl Checker<'_> {
    /// `expected` is unresolved if it comes from a library signature, so that `T` can be told from `&T`.
    pub(super) fn closure(&mut self, syntax: &syn::ExprClosure, expected: Option<&Type>) -> Result<Expr> {
        let position = at(&syntax.inputs_begin);
        if syntax.asyncness.is_some() || syntax.constness.is_some() || syntax.lifetimes.is_some() {
            return unsupported(position, "this kind of closure");
        }
        let expected = expected.filter(|ty| matches!(ty.head, Head::ImplFn | Head::DynFn));
        let signature = expected.and_then(Type::as_callable);
        if let Some((params, _)) = signature
            && params.len() != syntax.inputs.len()
        {
            return invalid(
                position,
                format!(
                    "this closure must take ({})",
                    self.defs.show_all(&self.resolve(&Type::tuple(params.to_vec())).args)
                ),
            );
        }
        // A parameter that the caller declares as `&T` is borrowed only for the duration of the call.
        let may_return_arguments = expected.is_some_and(|ty| ty.head == Head::ImplFn)
            && signature.is_some_and(|(params, _)| !params.iter().any(Type::is_reference))
            && !syntax.inputs.iter().any(|input| matches!(input, syn::Pat::Type(_)));

        self.scoped(|checker| {
            let (first_local, first_visible) = (checker.locals.len(), checker.visible.len());
            let (mut params, mut types) = (Vec::new(), Vec::new());
            for (index, input) in syntax.inputs.iter().enumerate() {
                let (pattern, ty) = checker.closure_parameter(input, signature.map(|(params, _)| &params[index]))?;
                params.push(checker.pattern(pattern, &ty, first_visible)?);
                types.push(ty);
            }
            let result = checker.closure_result(&syntax.output, signature.map(|(_, result)| result))?;
            let context = Context { result: Some(result.clone()), loops: Vec::new(), is_closure: true };
            let outer = std::mem::replace(&mut checker.context, context);
            let body = checker.conditionally(|checker| checker.check(&syntax.body, &result))?;
            checker.context = outer;
            types.push(result);
            let (locals, is_move) = (first_local..checker.locals.len(), syntax.capture.is_some());
            Ok(checker.closure_expr(
                Closure { params, body, locals, is_move, may_return_arguments },
                types,
                position,
            ))
        })
    }

    fn closure_parameter<'p>(&mut self, input: &'p syn::Pat, expected: Option<&Type>) -> Result<(&'p syn::Pat, Type)> {
        let (pattern, annotated) = self.split_annotation(input)?;
        let ty = match (annotated, expected) {
            (Some(ty), Some(expected)) => self.unify(&ty, expected, at(input)).map(|()| ty)?,
            (None, Some(expected)) => expected.clone(),
            (annotated, None) => {
                let ty = annotated.unwrap_or_else(|| self.inference.fresh());
                // rustc gives a reference that it has to infer one lifetime for all calls.
                if ty.contains(Type::is_unknown) {
                    self.require(Condition::Owned(ty.clone()), at(input));
                }
                ty
            }
        };
        Ok((pattern, ty))
    }

    fn closure_result(&mut self, output: &syn::ReturnType, expected: Option<&Type>) -> Result<Type> {
        let result = expected.cloned().unwrap_or_else(|| self.inference.fresh());
        if let syn::ReturnType::Type(_, syntax) = output {
            let annotated = self.annotation(syntax)?;
            self.unify(&annotated, &result, at(syntax))?;
        }
        Ok(result)
    }

    /// Treats a path such as `f64::max` as the closure `|a, b| f64::max(a, b)`.
    pub(super) fn function_as_closure(&mut self, path: &syn::Path, expected: &Type) -> Result<Expr> {
        let position = at(path);
        let (types, _) = expected.as_callable().expect("the expected type is callable");
        let first_local = self.locals.len();
        let locals: Vec<_> = types.iter().map(|ty| self.declare_hidden(ty, position)).collect();
        let params = locals
            .iter()
            .map(|&local| Pattern::Bind { local, by_ref: false })
            .collect();
        let args = locals
            .iter()
            .map(|&local| Argument::Checked(self.variable(local, position)))
            .collect();
        let body = self.call_path(path, args, None).map_err(Error::uncertain)?;
        let types = types.iter().chain([&body.ty]).cloned().collect();
        let closure = Closure {
            params,
            body,
            locals: first_local..self.locals.len(),
            is_move: false,
            may_return_arguments: false,
        };
        Ok(self.closure_expr(closure, types, position))
    }

    fn closure_expr(&mut self, closure: Closure, types: Vec<Type>, position: Position) -> Expr {
        let ty = Type { head: Head::Closure(self.inference.identity()), args: types };
        Expr::new(ExprKind::Closure(closure.into()), ty, position)
    }
}
