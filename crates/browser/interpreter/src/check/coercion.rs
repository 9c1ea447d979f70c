//! Makes an expression fit the type that its context expects, or explains why it does not.

use super::Checker;
use super::inference::is_too_large;
use crate::error::{Position, Result, doubtful, invalid};
use crate::ir::{Expr, ExprKind};
use crate::types::{Head, Type};

impl Checker<'_> {
    pub(super) fn resolve(&self, ty: &Type) -> Type {
        self.inference.resolve(ty)
    }

    pub(super) fn show(&self, ty: &Type) -> String {
        self.defs.show(&self.resolve(ty))
    }

    /// Resolves a type whose outermost constructor is needed now.
    pub(super) fn known(&mut self, ty: &Type, position: Position) -> Result<Type> {
        self.solve_pending()?;
        let ty = self.resolve(ty);
        if ty.is_unknown() {
            self.undetermined(position)
        } else {
            Ok(ty)
        }
    }

    /// A type that is written inside the function.
    pub(super) fn annotation(&mut self, syntax: &syn::Type) -> Result<Type> {
        let ty = self.resolver.annotation(syntax)?;
        Ok(self.inference.instantiate(&ty, &mut Vec::new()))
    }

    /// Follows references to the value behind them. The result's type is resolved.
    pub(super) fn peel(&mut self, mut expr: Expr) -> Result<Expr> {
        loop {
            expr.ty = self.known(&expr.ty, expr.position)?;
            if !expr.ty.is_reference() {
                return Ok(expr);
            }
            expr = expr.dereferenced();
        }
    }

    /// Requires two types to be equal.
    pub(super) fn unify(&mut self, found: &Type, expected: &Type, position: Position) -> Result<()> {
        if self.inference.unify(found, expected) {
            Ok(())
        } else {
            self.mismatch(found, expected, position)
        }
    }

    pub(super) fn mismatch<T>(&self, found: &Type, expected: &Type, position: Position) -> Result<T> {
        let (found, expected) = (self.resolve(found), self.resolve(expected));
        let message = format!(
            "expected `{}`, found `{}`{}",
            self.show(&expected),
            self.show(&found),
            self.advice(&found, &expected)
        );
        // rustc has more coercions between references and boxes, and more iterators with equal types.
        let is_inexact = |ty: &Type| is_too_large(ty) || ty.contains(|part| part.head == Head::Never);
        let both_point =
            (found.borrows() && expected.borrows()) || (found.head, expected.head) == (Head::Box, Head::Box);
        if both_point || is_inexact(&found) || is_inexact(&expected) {
            doubtful(position, message)
        } else {
            invalid(position, message)
        }
    }

    pub(super) fn coerce(&mut self, mut expr: Expr, target: &Type) -> Result<Expr> {
        let target = self.resolve(target);
        expr.ty = self.resolve(&expr.ty);
        match (expr.ty.head, target.head) {
            (Head::Never, _) => {
                let any = self.inference.fresh_diverging();
                self.unify(&target, &any, expr.position)?;
                Ok(expr.in_block(target))
            }
            (Head::Box, Head::Box) => self.coerce_box(expr, target),
            (Head::Ref | Head::RefMut, Head::Ref) | (Head::RefMut, Head::RefMut) => self.coerce_reference(expr, target),
            _ => self.unify(&expr.ty, &target, expr.position).map(|()| expr),
        }
    }

    fn coerce_box(&mut self, expr: Expr, target: Type) -> Result<Expr> {
        let (Head::Data(data), Head::Dyn(implemented)) = (expr.ty.inner().head, target.inner().head) else {
            return self.unify(&expr.ty, &target, expr.position).map(|()| expr);
        };
        if !self.defs.data[data].host_traits.contains(&implemented) {
            let message = format!(
                "`{}` does not implement `{}`",
                self.defs.data[data].name, self.defs.traits[implemented].name
            );
            let is_ours = self.defs.is_from(expr.ty.inner(), crate::definitions::Origin::Program);
            return if is_ours {
                invalid(expr.position, message)
            } else {
                doubtful(expr.position, message)
            };
        }
        Ok(expr.wrap(|value| ExprKind::ToDyn(data, value), target))
    }

    /// Dereferences until the types agree, and borrows the result again.
    fn coerce_reference(&mut self, expr: Expr, target: Type) -> Result<Expr> {
        let (found, position) = (expr.ty.clone(), expr.position);
        // A reborrow of `&mut x` is not two-phase, but one of a variable that holds a `&mut` is.
        let (mut place, two_phase) = match expr.kind {
            ExprKind::Borrow(place) | ExprKind::BorrowMut { place, .. } if found.head == target.head => (*place, false),
            _ => (expr.dereferenced(), true),
        };
        let mut is_outermost = true;
        loop {
            place.ty = self.resolve(&place.ty);
            if self.points_to(&place.ty, target.inner(), is_outermost) {
                let two_phase = two_phase && place.ty.head == target.inner().head;
                let kind = match target.head {
                    Head::RefMut => ExprKind::BorrowMut { place: place.into(), two_phase },
                    _ => ExprKind::Borrow(place.into()),
                };
                return Ok(Expr::new(kind, target, position));
            }
            if !place.ty.is_reference() || target.head == Head::RefMut {
                return self.mismatch(&found, &target, position);
            }
            place = place.dereferenced();
            is_outermost = false;
        }
    }

    /// Whether a reference to `found` can serve as a reference to `wanted`. Only the outermost one can lose its size.
    fn points_to(&mut self, found: &Type, wanted: &Type, is_outermost: bool) -> bool {
        let head = match (found.head, wanted.head) {
            (Head::Vec, Head::Slice) => Head::Slice,
            (Head::Array(_), Head::Slice) | (Head::Closure(_), Head::DynFn) if is_outermost => wanted.head,
            (head, _) => head,
        };
        self.inference.unify(&Type { head, args: found.args.clone() }, wanted)
    }
}
