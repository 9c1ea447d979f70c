//! Scopes, patterns and assignment.

use super::access::{Access, Held, Place};
use super::state::{Fact, Loan, Loans, Path, Source, retained_by};
use super::{Flow, exclusive, outlives_its_value};
use crate::error::{Position, Result, doubtful, unsupported};
use crate::ir::{Expr, ExprKind, LocalId, Pattern};
use crate::types::{Head, Type};

impl Flow<'_> {
    /// Runs `analyse` in a new scope, whose variables and temporaries its value must not borrow.
    pub(super) fn scoped(&mut self, end: Position, analyse: impl FnOnce(&mut Self) -> Result<Loans>) -> Result<Loans> {
        let outer = self.in_scope.len();
        let mut loans = analyse(self)?;
        let ended = self.in_scope.split_off(outer);
        let has_ended = |loan: &Loan| loan.path().is_some_and(|path| ended.contains(&path.local));
        loans.retain(|loan| !(loan.is_reborrow && has_ended(loan)));
        if loans.iter().any(|loan| loan.is_temporary() || has_ended(loan)) {
            return outlives_its_value(end);
        }
        self.drop_variables(&ended, end)?;
        Ok(loans)
    }

    /// Applies the end of these variables to the current state.
    pub(super) fn drop_variables(&mut self, ended: &[LocalId], position: Position) -> Result<()> {
        let Some(&first) = ended.iter().min() else {
            return Ok(());
        };
        self.make_borrowers_stale(|loan| loan.path().is_some_and(|path| path.local >= first), position)?;
        self.state.forget(|fact| fact.subject() >= first);
        Ok(())
    }

    /// Brings a variable into scope. A temporary that it borrows is taken to last exactly as long as it does.
    pub(super) fn declare(&mut self, local: LocalId, loans: Loans) {
        let anchor = |loan: Loan| {
            if loan.is_temporary() {
                Loan { source: Source::Place(Path::of(local)), ..loan }
            } else {
                loan
            }
        };
        self.loans[local].extend(retained_by(loans, &self.body.locals[local].ty).into_iter().map(anchor));
        self.in_scope.push(local);
        self.state.forget(|fact| fact.subject() == local);
    }

    pub(super) fn let_statement(&mut self, pattern: &Pattern, value: &Expr, otherwise: Option<&Expr>) -> Result<()> {
        let place = self.place(value, Access::Read)?;
        // Even `let _ = r` keeps the borrows of `r` alive.
        if let Some(root) = value.root() {
            self.require_fresh(root)?;
        }
        // `let r = &[a, b]` extends the temporary's life, and other temporaries end with the statement.
        let is_extended =
            matches!(&value.kind, ExprKind::Borrow(operand) if !operand.is_place() && !operand.ty.borrows());
        let borrows_temporary = place
            .contents
            .iter()
            .chain(place.reference.iter().flatten())
            .any(Loan::is_temporary);
        if borrows_temporary && value.ty.borrows() && !is_extended {
            return doubtful(
                value.position,
                "this borrows a temporary value; give that value a name first, with `let`",
            );
        }
        if let Some(otherwise) = otherwise {
            let matched = self.state.clone();
            self.value(otherwise)?;
            self.state = matched;
        }
        self.bind(pattern, &place, &value.ty, value.position)?;
        if let Pattern::Bind { local, .. } = pattern {
            self.note_if_exact(*local, value);
            if value.ty.head.is_lazy() && self.iterates_over_owned_borrows(value) {
                self.dropped_late.insert(*local);
            }
        }
        Ok(())
    }

    /// The iterators that consume an array, map or set have a destructor, which could use any references left in them.
    pub(super) fn iterates_over_owned_borrows(&self, source: &Expr) -> bool {
        match source.ty.head {
            Head::Array(_) | Head::Map { .. } | Head::Set { .. } => source.ty.borrows(),
            Head::Iter { .. } => {
                source.root().is_some_and(|local| self.dropped_late.contains(&local))
                    || source
                        .children()
                        .into_iter()
                        .any(|child| self.iterates_over_owned_borrows(child))
            }
            _ => false,
        }
    }

    /// Fails if a destructor that has yet to run would use a stale borrow.
    pub(super) fn require_fresh_destructors(&self) -> Result<()> {
        let is_moved = |local| self.state.facts().any(|fact| *fact == Fact::Moved(Path::of(local)));
        self.dropped_late
            .iter()
            .filter(|&&local| !is_moved(local))
            .try_for_each(|&local| self.require_fresh(local))
    }

    /// Records whether a variable is an immutable `&place`, whose loan is the one that rustc sees.
    pub(super) fn note_if_exact(&mut self, local: LocalId, value: &Expr) {
        fn is_exact_place(place: &Expr) -> bool {
            match &place.kind {
                ExprKind::Local(_) => true,
                ExprKind::Field(base, _) => is_exact_place(base),
                ExprKind::Deref(pointer) => pointer.ty.head == Head::RefMut && is_exact_place(pointer),
                _ => false,
            }
        }
        let is_exact = matches!(&value.kind, ExprKind::Borrow(place) if is_exact_place(place) && !place.ty.borrows());
        if is_exact
            && !self.body.locals[local].is_mutable
            && self.loans[local].iter().filter_map(Loan::path).count() == 1
        {
            self.exact.insert(local);
        }
    }

    pub(super) fn bind(&mut self, pattern: &Pattern, place: &Place, ty: &Type, position: Position) -> Result<()> {
        match pattern {
            Pattern::Wildcard => {}
            Pattern::Range(..) | Pattern::Bool(_) | Pattern::Text(_) | Pattern::Constant(_) => {
                self.read(place, position)?
            }
            Pattern::BindMut(local) => {
                self.write(place, position)?;
                let loans = self.exclusive_loans(place);
                self.declare(*local, loans);
            }
            Pattern::Bind { local, by_ref } => {
                let loans = if *by_ref {
                    self.borrow(place, position)?
                } else {
                    self.consume(place, ty, position)?;
                    place.contents.clone()
                };
                self.declare(*local, loans);
            }
            Pattern::At { binding, test } => {
                self.bind(test, place, ty, position)?;
                self.bind(binding, place, ty, position)?;
            }
            Pattern::Deref(inner, _) => {
                let pointee = self.pointee(place.clone(), ty, position)?;
                self.bind(inner, &pointee, ty.inner(), position)?;
            }
            Pattern::Or(alternatives) => alternatives
                .iter()
                .try_for_each(|alternative| self.bind(alternative, place, ty, position))?,
            Pattern::Variant(variant, patterns) => {
                if self.defs.data_of(ty).is_some_and(|data| data.is_enum) || self.defs.variant_count(ty) > 1 {
                    self.read(place, position)?;
                }
                for (index, (pattern, field)) in patterns.iter().zip(self.defs.variant(ty, *variant).fields).enumerate()
                {
                    self.bind(pattern, &place.field(index, ty), &field.ty, position)?;
                }
            }
        }
        Ok(())
    }

    pub(super) fn assign(&mut self, target: &Expr, value: &Expr, is_compound: bool) -> Result<()> {
        let position = target.position;
        exclusive::require_address(target)?;
        if is_compound && !(target.ty.is_scalar() && value.ty.is_scalar()) {
            return self.overloaded_assign(target, value);
        }
        if target.ty.borrows_mutably() || matches!(target.ty.head, Head::Slice) {
            return unsupported(
                position,
                "assigning to a `&mut` variable or a slice; declare a new variable with `let`",
            );
        }
        let loans = self.value(value)?;
        self.store(target, loans)?;
        let place = self.place(target, Access::Write)?;
        match (&target.kind, &place.path) {
            _ if is_compound => self.write(&place, position),
            (ExprKind::Local(local), _) => self.assign_variable(*local, position),
            (_, Some(path)) if !place.is_element && place.pointer.is_none() => {
                self.state
                    .forget(|fact| matches!(fact, Fact::Moved(moved) if moved.is_within(path)));
                self.write(&place, position)
            }
            _ => self.write(&place, position),
        }
    }

    /// An overloaded operator is a method call, which borrows its target before it evaluates the value.
    fn overloaded_assign(&mut self, target: &Expr, value: &Expr) -> Result<()> {
        let place = self.place(target, Access::Write)?;
        self.read(&place, target.position)?;
        let held = self.held.len();
        self.hold(&place.contents);
        self.held.extend(
            place
                .path
                .clone()
                .map(|path| Held { path, is_exclusive: place.is_element }),
        );
        let loans = self.value(value)?;
        self.held.truncate(held);
        self.hold(&loans);
        self.write(&place, target.position)
    }

    /// Gives a variable a new value, whether or not it had one.
    fn assign_variable(&mut self, local: LocalId, position: Position) -> Result<()> {
        let is_mutable = self.body.locals[local].is_mutable;
        let has_value =
            !self.deferred.contains(&local) || self.state.facts().any(|fact| *fact == Fact::Assigned(local));
        if !is_mutable && has_value && self.state.is_reachable() {
            return self.immutable(local, position);
        }
        self.invalidate(&Path::of(local), position)?;
        self.state.forget(|fact| fact.subject() == local);
        if !is_mutable {
            self.state.insert(Fact::Assigned(local));
        }
        Ok(())
    }

    /// Adds to what a place borrows, which is possible only for a whole variable of the function itself.
    pub(super) fn store(&mut self, target: &Expr, loans: Loans) -> Result<()> {
        if loans.is_empty() {
            return Ok(());
        }
        let is_own = |local| local >= self.function.signature.params.len() && self.enclosures.is_empty();
        // A value that borrows its own variable would be stale as soon as it was stored.
        let is_storable =
            |local, loan: &Loan| !loan.is_temporary() && loan.path().is_none_or(|path| path.local != local);
        match target.kind {
            ExprKind::Local(local) if is_own(local) && loans.iter().all(|loan| is_storable(local, loan)) => {
                self.loans_grew |= !loans.is_subset(&self.loans[local]);
                self.loans[local].extend(loans);
                Ok(())
            }
            _ => unsupported(target.position, "storing this reference here; store a copy or an index"),
        }
    }
}
