//! Calls and closures.

use super::access::{Access, Held, Place};
use super::state::{Loan, Loans, Source, State};
use super::{Flow, exclusive, outlives_its_value};
use crate::definitions::Function;
use crate::error::{Result, unsupported};
use crate::ir::{Closure, Expr, ExprKind};
use crate::traits::Trait;
use crate::types::Head;

/// A `&mut` argument.
struct Lent<'e> {
    expr: &'e Expr,
    place: Place,
    /// Where its reservation is in `held`, if the borrow takes effect only at the call.
    reservation: Option<usize>,
    /// Whether the call's result borrows from it.
    is_lender: bool,
}

/// Whether a method calls its closure before it returns, exactly as often and in the same order as when compiled.
fn calls_at_once(function: &Function) -> bool {
    let Some(owner) = function.owner.as_ref().filter(|_| function.is_from_library()) else {
        return false;
    };
    let visits_in_order = [
        "for_each",
        "retain",
        "retain_mut",
        "any",
        "all",
        "find",
        "find_map",
        "position",
        "fold",
    ];
    matches!(
        owner.head,
        Head::Bool | Head::Option | Head::Result | Head::Entry { .. }
    ) || (visits_in_order.contains(&function.signature.name.as_str()) && !owner.is_hashed())
}

/// Whether nothing goes on borrowing an argument after the call. In the library, that is a key that is looked up.
fn is_released(function: &Function, index: usize, arg: &Expr) -> bool {
    if !function.is_from_library() {
        return function.signature.lender != Some(index);
    }
    index == 1 && function.bounds.iter().any(|bound| bound.required == Trait::Borrow) && !arg.ty.inner().borrows()
}

impl Flow<'_> {
    /// A library function's result may borrow anything that the arguments do, and a `&mut` argument may keep those
    /// borrows too.
    pub(super) fn call(&mut self, function: &Function, args: &[Expr]) -> Result<Loans> {
        let signature = &function.signature;
        let mut loans = Loans::new();
        let mut lent = Vec::new();
        for (index, arg) in args.iter().enumerate() {
            match &arg.kind {
                ExprKind::BorrowMut { place, two_phase } if signature.params[index].head == Head::RefMut => {
                    if !signature.moves_in(index) {
                        exclusive::require_address(place)?;
                    }
                    let is_lender =
                        signature.lender == Some(index) || matches!(signature.result.head, Head::Entry { .. });
                    lent.push(self.lend(place, *two_phase, is_lender)?);
                }
                ExprKind::Closure(closure)
                    if calls_at_once(function) && !closure.is_move && !closure.body.ty.borrows() =>
                {
                    exclusive::check_type(&arg.ty, arg.position)?;
                    let captured = self.closure(closure, arg, Access::Write)?;
                    self.hold(&captured);
                }
                _ if is_released(function, index, arg) => drop(self.operands([arg])?),
                _ => loans.extend(self.operands([arg])?),
            }
        }
        // `swap` and `append` move borrows from one argument to the other.
        if lent.len() > 1 && function.is_from_library() {
            loans.extend(lent.iter().flat_map(|lent| lent.place.contents.clone()));
        }
        for Lent { expr, place, reservation, .. } in lent.iter().rev() {
            if let Some(index) = *reservation {
                self.held.remove(index);
                self.write(place, expr.position)?;
                self.held
                    .extend(place.path.clone().map(|path| Held { path, is_exclusive: true }));
            }
            if expr.ty.borrows() && expr.is_place() {
                self.store(expr, super::state::retained_by(loans.clone(), &expr.ty))?;
            }
        }
        for Lent { place, is_lender, .. } in lent {
            if is_lender {
                loans.extend(self.exclusive_loans(&place));
            } else if function.is_from_library() {
                loans.extend(place.contents);
            }
        }
        Ok(loans)
    }

    fn lend<'e>(&mut self, expr: &'e Expr, two_phase: bool, is_lender: bool) -> Result<Lent<'e>> {
        if expr.ty.borrows_mutably() && expr.is_place() {
            return unsupported(
                expr.position,
                "a `&mut` reference to another one; pass the reference itself",
            );
        }

        let place = self.place(expr, Access::Write)?;
        let is_reserved = two_phase && !place.is_element && place.path.is_some();
        if is_reserved {
            self.read(&place, expr.position)?;
        } else {
            self.write(&place, expr.position)?;
        }
        self.hold(&place.contents);
        let reservation = is_reserved.then_some(self.held.len());
        self.held
            .extend(place.path.clone().map(|path| Held { path, is_exclusive: !is_reserved }));
        Ok(Lent { expr, place, reservation, is_lender })
    }

    pub(super) fn call_closure(&mut self, closure: &Expr, args: &[Expr]) -> Result<Loans> {
        let ExprKind::Borrow(callee) = &closure.kind else {
            unreachable!("a call borrows its closure")
        };
        let place = self.place(callee, Access::Read)?;
        let borrowed = self.borrow(&place, callee.position)?;
        self.hold(&borrowed);
        let mut loans = self.operands(args)?;
        loans.extend(place.contents);
        Ok(loans)
    }

    /// A closure borrows what it captures, and whatever its results borrow.
    pub(super) fn closure(&mut self, closure: &Closure, expr: &Expr, access: Access) -> Result<Loans> {
        if expr.ty.borrows_mutably() && closure.body.ty.borrows() {
            exclusive::require_single_path(&closure.body)?;
        }
        let Head::Closure(identity) = expr.ty.head else {
            unreachable!("a closure has a closure type")
        };
        let argument = Loan::direct(Source::Argument(identity));
        let outer_state = self.state.clone();
        let outer_returned = std::mem::take(&mut self.returned);
        // rustc checks the body even if the closure is never created.
        self.state.merge(State::start());
        let (mut results, enclosure) = self.enclosed(access, |flow| {
            flow.scoped(closure.body.position, |flow| {
                let place = Place::temporary(Loans::from([argument.clone()]));
                for (pattern, ty) in closure.params.iter().zip(&expr.ty.args) {
                    flow.bind(pattern, &place, ty, expr.position)?;
                }
                flow.value(&closure.body)
            })
        })?;
        self.state = outer_state;
        self.capture(&enclosure, expr.position)?;
        let mut captured = enclosure.captured;
        for path in enclosure.changed.into_iter().flatten() {
            captured.insert(Loan { is_exclusive: true, ..Loan::direct(Source::Place(path)).captured() });
        }
        results.extend(std::mem::replace(&mut self.returned, outer_returned));

        let returns_arguments = results.iter().any(|loan| loan.source == argument.source);
        let is_inner =
            |loan: &Loan| loan.is_temporary() || loan.path().is_some_and(|path| closure.locals.contains(&path.local));
        if (returns_arguments && !closure.may_return_arguments) || results.iter().any(is_inner) {
            return outlives_its_value(closure.body.position);
        }
        if closure.is_move {
            self.check_move_closure(&captured, expr)?;
        }
        results.retain(|loan| loan.source != argument.source);
        results.extend(captured);
        Ok(results)
    }

    /// A `move` closure behaves like one that borrows, provided that it copies everything and lends nothing.
    fn check_move_closure(&self, captured: &Loans, closure: &Expr) -> Result<()> {
        let is_copied = |loan: &Loan| {
            loan.path()
                .is_none_or(|path| self.defs.implements(&self.body.locals[path.local].ty, Trait::Copy))
        };
        let (_, result) = closure.ty.as_callable().expect("a closure is callable");
        if result.borrows() || !captured.iter().all(is_copied) {
            return unsupported(closure.position, "this `move` closure; try it without `move`");
        }
        Ok(())
    }
}
