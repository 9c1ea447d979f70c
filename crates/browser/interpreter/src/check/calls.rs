//! Calls and their arguments.

use super::obligations::Condition;
use super::{Checker, unknown_type};
use crate::definitions::{Function, FunctionId};
use crate::error::{Error, Position, Result, doubtful, invalid, unsupported};
use crate::ir::{Expr, ExprKind};
use crate::traits::{Bound, Trait};
use crate::types::{Head, Type};

/// A function, with the type arguments that are known so far.
pub(super) struct Instance {
    pub(super) function: FunctionId,
    pub(super) generics: Vec<Type>,
}

pub(super) enum Argument<'s> {
    Syntax(&'s syn::Expr),
    /// An argument that must have exactly the parameter's type.
    Checked(Expr),
}

impl Checker<'_> {
    /// `receiver` has been adjusted to the type of `self`.
    pub(super) fn call(
        &mut self,
        instance: Instance,
        receiver: Option<Expr>,
        args: Vec<Argument>,
        expected: Option<&Type>,
        position: Position,
    ) -> Result<Expr> {
        let Instance { function: id, mut generics } = instance;
        let function = &self.defs.functions[id];
        let mut instantiate = |ty: &Type| self.inference.instantiate(ty, &mut generics);
        let params: Vec<_> = function
            .signature
            .params
            .iter()
            .skip(usize::from(receiver.is_some()))
            .map(&mut instantiate)
            .collect();
        let mut result = instantiate(&function.signature.result);
        if result.head == Head::Array(0) && function.is_from_library() {
            let Some(array) = &receiver else {
                return unsupported(position, "this path; call it as a method");
            };
            result.head = array.ty.head;
        }
        let instantiate_bound = |bound: &Bound| Bound {
            subject: instantiate(&bound.subject),
            required: bound.required,
            argument: bound.argument.as_ref().map(&mut instantiate),
        };
        let bounds: Vec<_> = function.bounds.iter().map(instantiate_bound).collect();

        // Such a key can be borrowed only as itself, so rustc knows the argument's type in advance.
        for bound in bounds.iter().filter(|bound| bound.required == Trait::Borrow) {
            if let (Head::Int(_) | Head::Data(_) | Head::Tuple, Some(key)) =
                (self.resolve(&bound.subject).head, &bound.argument)
            {
                self.inference.unify(key, &bound.subject);
            }
        }
        if let Some(expected) = expected {
            self.expect_result(
                receiver.as_ref().map(|receiver| &receiver.ty),
                &params,
                &result,
                expected,
            );
        }
        let args = match (&args[..], &params[..]) {
            ([Argument::Syntax(syntax)], [param]) if param.int().is_some() => {
                vec![self.integer_argument(function, syntax, param)?]
            }
            _ => self.arguments(args, &params, position)?,
        };
        let args: Vec<_> = receiver.into_iter().chain(args).collect();
        for bound in bounds {
            // An index can also be a range, so it tells `as _` nothing.
            let is_open_cast = |arg: &Expr| matches!(arg.kind, ExprKind::Cast(_)) && self.resolve(&arg.ty).is_unknown();
            if bound.required == Trait::Index && args.iter().any(is_open_cast) {
                return unknown_type(position);
            }
            self.require_bound(bound, position)?;
        }
        if let Head::Iter { reversible, .. } = result.head {
            let is_one_way = |arg: &Expr| matches!(self.resolve(&arg.ty).head, Head::Iter { reversible: false, .. });
            let reversible = reversible && !args.iter().any(is_one_way);
            result.head = Head::Iter { id: self.inference.identity(), reversible };
        }
        Ok(Expr::new(ExprKind::Call(id, args), result, position))
    }

    /// Lets the expected type reach the arguments. As in rustc, it does not reach the receiver or a closure directly.
    fn expect_result(&mut self, receiver: Option<&Type>, params: &[Type], result: &Type, expected: &Type) {
        // A coercion could still change such a result.
        if expected.borrows() || expected.contains(|part| part.head == Head::Box) {
            return;
        }
        let plain = Type::tuple(params.iter().filter(|param| !param.head.is_lazy()).cloned().collect());
        let receiver = receiver.map(|ty| self.resolve(ty));
        let snapshot = self.inference.snapshot();
        self.inference.unify(result, expected);
        let hinted = self.resolve(&plain);
        let spares_receiver = receiver.is_none_or(|ty| self.resolve(&ty) == ty);
        self.inference.roll_back(snapshot);
        if spares_receiver {
            self.inference.unify(&plain, &hinted);
        }
    }

    pub(super) fn arguments(&mut self, args: Vec<Argument>, params: &[Type], position: Position) -> Result<Vec<Expr>> {
        if args.len() != params.len() {
            let noun = if params.len() == 1 { "argument" } else { "arguments" };
            return invalid(
                position,
                format!("expected {} {noun}, found {}", params.len(), args.len()),
            );
        }
        args.into_iter()
            .zip(params)
            .map(|(arg, param)| self.argument(arg, param))
            .collect()
    }

    fn integer_argument(&mut self, function: &Function, syntax: &syn::Expr, param: &Type) -> Result<Expr> {
        let expr = self.expr(syntax, Some(param))?;
        if self.resolve(&expr.ty).is_float()
            && let Some(advice) = self.fraction_advice(function, &expr)
        {
            return invalid(expr.position, advice);
        }
        self.coerce(expr, param)
    }

    fn argument(&mut self, arg: Argument, param: &Type) -> Result<Expr> {
        match (arg, param.head) {
            (Argument::Checked(expr), _) => self.unify(&expr.ty, param, expr.position).map(|()| expr),
            (Argument::Syntax(syntax), Head::ImplFn) => self.callable_argument(syntax, param),
            (Argument::Syntax(syntax), Head::Iter { .. }) => {
                let iterable = self.iterable(syntax)?;
                let item = self.item_type(&iterable.ty, iterable.position)?;
                // `extend` also accepts references to its items, so the list does not determine their type.
                let item = self.known(&item, iterable.position)?;
                let wanted = self.resolve(param.inner());
                if item.head == Head::Ref && *item.inner() == wanted {
                    return unsupported(
                        iterable.position,
                        "references as the items here; use `.iter().copied()`",
                    );
                }
                if (item.head, wanted.head) == (Head::Tuple, Head::Tuple)
                    && item.args.iter().all(|part| self.refers_to_copy(part))
                    && wanted.args.first().is_some_and(|key| key.head != Head::Ref)
                {
                    return unsupported(
                        iterable.position,
                        "pairs of references here; add `.map(|(k, v)| (*k, *v))`",
                    );
                }
                self.unify(&item, param.inner(), iterable.position)
                    .map_err(Error::uncertain)?;
                Ok(iterable)
            }
            (Argument::Syntax(syntax), _) => self.check(syntax, param),
        }
    }

    fn callable_argument(&mut self, syntax: &syn::Expr, param: &Type) -> Result<Expr> {
        let expr = match syntax {
            syn::Expr::Closure(closure) => self.closure(closure, Some(param))?,
            syn::Expr::Path(_) => self.expr(syntax, Some(param))?,
            _ => self.infer(syntax)?,
        };
        let ty = self.known(&expr.ty, expr.position)?;
        let callable = if ty.head == Head::Ref { ty.inner() } else { &ty };
        if callable.as_callable().is_none() {
            return doubtful(expr.position, format!("expected a closure, found `{}`", self.show(&ty)));
        }
        self.unify(
            &Type { head: Head::ImplFn, args: callable.args.clone() },
            param,
            expr.position,
        )?;
        Ok(expr)
    }

    /// Checks something that will be iterated over, and treats `&mut list` as `list.iter_mut()`.
    pub(super) fn iterable(&mut self, syntax: &syn::Expr) -> Result<Expr> {
        let source = self.infer(syntax)?;
        let ty = self.known(&source.ty, source.position)?;
        if ty.head != Head::RefMut || !(ty.inner().is_list() || ty.inner().is_keyed()) {
            return Ok(source);
        }
        // The block moves the reference, as `into_iter` does.
        self.implicit_call(source.in_block(ty), "iter_mut", Vec::new())
    }

    /// A call to the method that some other syntax stands for.
    pub(super) fn implicit_call(&mut self, receiver: Expr, name: &str, args: Vec<Argument>) -> Result<Expr> {
        let position = receiver.position;
        let (instance, receiver) = self.find_method(receiver, name, position)?;
        self.call(instance, Some(receiver), args, None, position)
    }

    /// The items of anything that implements `IntoIterator`.
    pub(super) fn item_type(&mut self, iterable: &Type, position: Position) -> Result<Type> {
        let ty = self.known(iterable, position)?;
        match ty.head {
            _ if ty.peeled().is_hashed() => hash_order(ty.peeled(), position),
            Head::Iter { .. } | Head::Vec | Head::Deque | Head::Array(_) | Head::Option | Head::Set { .. } => {
                Ok(ty.inner().clone())
            }
            Head::Map { .. } => Ok(Type::tuple(ty.args)),
            Head::Ref if matches!(ty.inner().head, Head::Map { .. }) => Ok(Type::tuple(
                ty.inner().args.iter().map(|part| Head::Ref.of(part.clone())).collect(),
            )),
            Head::Ref if ty.inner().is_list() || matches!(ty.inner().head, Head::Option | Head::Set { .. }) => {
                Ok(Head::Ref.of(ty.inner().inner().clone()))
            }
            Head::Range { .. } => {
                self.require(Condition::Implements(ty.inner().clone(), Trait::Integer), position);
                Ok(ty.inner().clone())
            }
            Head::RefMut => unsupported(position, "iterating over this `&mut`; add `.iter()` or `.iter_mut()`"),
            _ if ty.is_scalar() => invalid(
                position,
                format!("cannot iterate over `{}`; use a range such as `0..n`", self.show(&ty)),
            ),
            _ => unsupported(position, format!("iterating over `{}`", self.show(&ty))),
        }
    }
}

pub(super) fn hash_order<T>(collection: &Type, position: Position) -> Result<T> {
    let kind = if matches!(collection.head, Head::Map { .. }) {
        "Map"
    } else {
        "Set"
    };
    unsupported(
        position,
        format!("iterating over a `Hash{kind}`, whose order changes from run to run; use a `BTree{kind}`"),
    )
}
