//! Places, and the ways to use them: reading, borrowing, moving and writing.

use super::Flow;
use super::state::{Fact, Loan, Loans, Path, Source};
use crate::analysis::constants::owns_heap;
use crate::error::{Position, Result, doubtful, invalid, unsupported};
use crate::ir::{Expr, ExprKind, LocalId};
use crate::traits::Trait;
use crate::types::{Head, Type};

/// Why a place is being evaluated.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Access {
    Read,
    Write,
}

/// A borrow that an operand holds.
pub(super) struct Held {
    pub(super) path: Path,
    pub(super) is_exclusive: bool,
}

#[derive(Clone, Default)]
pub(super) struct Place {
    /// `None` for a temporary value, or behind a shared reference.
    pub(super) path: Option<Path>,
    /// What the value that is stored here borrows.
    pub(super) contents: Loans,
    /// What the shared reference through which the place is reached borrows, if there is one.
    pub(super) reference: Option<Loans>,
    /// The same for a `&mut` reference.
    pub(super) pointer: Option<Loans>,
    /// Whether the place is an element, which `path` does not distinguish from the rest of its list.
    pub(super) is_element: bool,
    /// Whether the place is reached by indexing a `Vec`, which is a method call.
    pub(super) is_in_vec: bool,
}

impl Place {
    pub(super) fn temporary(contents: Loans) -> Place {
        Place { contents, ..Place::default() }
    }

    /// What a reference to this place borrows.
    pub(super) fn loans(&self, access: Access) -> Loans {
        let mut loans = self.contents.clone();
        loans.extend(self.reference.iter().chain(&self.pointer).flatten().cloned());
        let source = match &self.path {
            Some(path) => Source::Place(path.clone()),
            None if self.reference.is_some() || self.pointer.is_some() => return loans,
            None => Source::Temporary,
        };
        loans.insert(Loan {
            is_exclusive: access == Access::Write,
            is_reborrow: self.pointer.is_some(),
            ..Loan::direct(source)
        });
        loans
    }

    /// A field of this place, which has the type `owner`.
    pub(super) fn field(&self, index: usize, owner: &Type) -> Place {
        let mut field = self.clone();
        if let Some(path) = field.path.as_mut().filter(|_| !self.is_element) {
            path.fields.push(index);
        }
        if matches!(owner.head, Head::Data(_)) {
            field.contents.retain(|loan| loan.is_exclusive);
        }
        field
    }
}

impl Flow<'_> {
    pub(super) fn place(&mut self, expr: &Expr, access: Access) -> Result<Place> {
        match &expr.kind {
            ExprKind::Local(local) => Ok(self.variable(*local)),
            ExprKind::Field(base, index) => Ok(self.place(base, access)?.field(*index, &base.ty)),
            ExprKind::Slice { .. } if access == Access::Write => {
                unsupported(expr.position, "changing a list through a range; loop over the indices")
            }
            ExprKind::Index { .. } | ExprKind::Slice { .. } => self.element(&expr.children(), access),
            ExprKind::Deref(pointer) => {
                let place = self.place(
                    pointer,
                    if pointer.ty.head == Head::Ref {
                        Access::Read
                    } else {
                        access
                    },
                )?;
                self.pointee(place, &pointer.ty, expr.position)
            }
            _ => Ok(Place::temporary(self.value(expr)?)),
        }
    }

    pub(super) fn variable(&self, local: LocalId) -> Place {
        Place { path: Some(Path::of(local)), ..Place::temporary(self.loans[local].clone()) }
    }

    /// `operands` are the list and then its index or bounds.
    fn element(&mut self, operands: &[&Expr], access: Access) -> Result<Place> {
        let list = operands[0];
        let mut place = self.place(list, access)?;
        place.is_in_vec |= matches!(list.ty.head, Head::Vec | Head::Deque);
        let held = self.held.len();
        let loans = self.borrow(&place, list.position)?;
        self.hold(&loans);
        // `IndexMut` borrows the list before the index is evaluated, so rustc rejects `v[v.len() - 1] = 0`.
        if access == Access::Write
            && place.is_in_vec
            && let Some(path) = &place.path
        {
            self.make_borrowers_stale(|borrowed| borrowed.overlaps(path), list.position)?;
            self.held.push(Held { path: path.clone(), is_exclusive: true });
        }
        self.operands(operands[1..].iter().copied())?;
        self.held.truncate(held);
        Ok(Place { is_element: true, ..place })
    }

    /// The place that the reference in `place` points to.
    pub(super) fn pointee(&mut self, place: Place, reference: &Type, position: Position) -> Result<Place> {
        if reference.head == Head::RefMut {
            return Ok(Place { pointer: Some(place.contents.clone()), ..place });
        }
        self.read(&place, position)?;
        Ok(Place { reference: Some(place.contents.clone()), ..Place::temporary(place.contents) })
    }

    pub(super) fn hold(&mut self, loans: &Loans) {
        self.held.extend(
            loans
                .iter()
                .filter_map(|loan| Some(Held { path: loan.path()?.clone(), is_exclusive: loan.is_exclusive })),
        );
    }

    pub(super) fn read(&mut self, place: &Place, position: Position) -> Result<()> {
        let Some(path) = &place.path else { return Ok(()) };
        if !self.state.is_reachable() {
            return self.unreachable_use(path, position);
        }
        self.spend(self.held.len() + place.contents.len(), position)?;
        let name = &self.body.locals[path.local].name;
        for fact in self.state.facts().filter(|fact| fact.subject() == path.local) {
            match fact {
                // rustc may have known the type early enough to borrow it again instead.
                Fact::Moved(moved) if moved.overlaps(path) && self.body.locals[path.local].ty.borrows_mutably() => {
                    return doubtful(
                        position,
                        format!("`{name}` may have been moved; borrow it again instead, with `&mut *`"),
                    );
                }
                Fact::Moved(moved) if moved.overlaps(path) => {
                    return invalid(
                        position,
                        format!("`{name}` is used after it was moved; borrow or clone it instead"),
                    );
                }
                Fact::Unassigned(_) => return invalid(position, format!("`{name}` may not have a value here")),
                Fact::Stale { owner, position, .. } => return self.conflict(path.local, *owner, *position),
                _ => {}
            }
        }
        if self
            .held
            .iter()
            .any(|held| held.is_exclusive && held.path.overlaps(path))
        {
            return doubtful(
                position,
                format!("`{name}` is already borrowed mutably here; compute this first, with `let`"),
            );
        }
        for enclosure in self
            .enclosures
            .iter_mut()
            .filter(|enclosure| path.local < enclosure.first_local)
        {
            enclosure
                .captured
                .insert(Loan::direct(Source::Place(path.clone())).captured());
            enclosure
                .captured
                .extend(place.contents.iter().cloned().map(Loan::captured));
        }
        self.end_exclusive_borrows(path, position)
    }

    /// rustc does not check unreachable code, but that code still decides what a closure captures, and how.
    fn unreachable_use(&self, path: &Path, position: Position) -> Result<()> {
        if self.is_captured(path) {
            return unsupported(position, "unreachable code inside a closure or guard");
        }
        Ok(())
    }

    fn is_captured(&self, path: &Path) -> bool {
        self.enclosures
            .iter()
            .any(|enclosure| path.local < enclosure.first_local)
    }

    /// Fails if what a variable borrows has been changed.
    pub(super) fn require_fresh(&self, local: LocalId) -> Result<()> {
        self.state.facts().try_for_each(|fact| match *fact {
            Fact::Stale { borrower, owner, position } if borrower == local => self.conflict(local, owner, position),
            _ => Ok(()),
        })
    }

    fn conflict(&self, borrower: LocalId, owner: LocalId, position: Position) -> Result<()> {
        let describe = |local: LocalId, unnamed: &str| match self.body.locals[local].name.as_str() {
            "" => unnamed.to_owned(),
            name => format!("`{name}`"),
        };
        let is_exclusive = move |loan: &Loan| loan.is_exclusive && loan.overlaps(&Path::of(owner));
        let (owner, user) = (describe(owner, "a temporary value"), describe(borrower, "the loop"));
        if self.exact.contains(&borrower) {
            invalid(
                position,
                format!("{owner} cannot be changed or moved here, because {user} still borrows it"),
            )
        } else if self.loans[borrower].iter().any(is_exclusive) {
            doubtful(
                position,
                format!("{owner} is used here, while {user} still borrows it mutably"),
            )
        } else {
            doubtful(
                position,
                format!("{owner} is changed, moved or dropped here, while {user} may still borrow it"),
            )
        }
    }

    pub(super) fn borrow_expr(&mut self, operand: &Expr) -> Result<Loans> {
        if self.is_promoted(operand) {
            return Ok(Loans::new());
        }
        let place = self.place(operand, Access::Read)?;
        self.borrow(&place, operand.position)
    }

    /// Whether rustc keeps a borrowed temporary for as long as the program runs.
    fn is_promoted(&self, expr: &Expr) -> bool {
        let is_constant = match &expr.kind {
            ExprKind::Literal(_) | ExprKind::List(_) | ExprKind::Record { base: None, .. } | ExprKind::Unary(..) => {
                true
            }
            ExprKind::Borrow(_) => true,
            ExprKind::Binary(op, ..) => self.promotes_calls && !op.is_division(),
            ExprKind::Deref(text) => matches!(text.kind, ExprKind::Literal(_)),
            ExprKind::Call(id, _) => self.defs.functions[*id].is_constant() || self.promotes_calls,
            _ => false,
        };
        let needs_no_drop = self.defs.implements(&expr.ty, Trait::Copy) || !owns_heap(self.defs, &expr.ty);
        let is_builtin = !matches!(&expr.kind, ExprKind::Unary(_, operand) if operand.ty.is_reference());
        is_constant && needs_no_drop && is_builtin && expr.children().into_iter().all(|child| self.is_promoted(child))
    }

    pub(super) fn borrow(&mut self, place: &Place, position: Position) -> Result<Loans> {
        self.read(place, position)?;
        Ok(place.loans(Access::Read))
    }

    /// Copies or moves the value out of a place.
    pub(super) fn consume(&mut self, place: &Place, ty: &Type, position: Position) -> Result<()> {
        if matches!(ty.head, Head::Slice | Head::Str | Head::DynFn) {
            return invalid(position, "this value has no fixed size; borrow it with `&`");
        }
        self.read(place, position)?;
        if self.defs.implements(ty, Trait::Copy) || !self.state.is_reachable() {
            return Ok(());
        }

        if place.reference.is_some() || place.pointer.is_some() || place.is_element {
            let message = format!(
                "cannot move this `{}` out of a reference or list; borrow or clone it",
                self.defs.show(ty)
            );
            return if ty.head == Head::RefMut {
                doubtful(position, message)
            } else {
                invalid(position, message)
            };
        }
        if let Some(path) = &place.path {
            if self.is_captured(path) {
                return unsupported(position, "moving a variable into a closure or guard; clone it");
            }
            self.invalidate(path, position)?;
            self.state.insert(Fact::Moved(path.clone()));
        }
        Ok(())
    }

    /// Changes a place that has a value, or borrows it mutably.
    pub(super) fn write(&mut self, place: &Place, position: Position) -> Result<()> {
        self.read(place, position)?;
        if !self.state.is_reachable() {
            return Ok(());
        }
        if place.reference.is_some() {
            return invalid(
                position,
                "cannot change a value through a `&` reference; use `&mut`, or change a copy",
            );
        }
        let Some(path) = &place.path else { return Ok(()) };
        if !self.body.locals[path.local].is_mutable && place.pointer.is_none() {
            return self.immutable(path.local, position);
        }
        self.invalidate(path, position)
    }

    pub(super) fn immutable(&self, local: LocalId, position: Position) -> Result<()> {
        invalid(
            position,
            format!(
                "cannot change `{}`; declare it with `mut`",
                self.body.locals[local].name
            ),
        )
    }

    /// Ends all borrows of a place.
    pub(super) fn invalidate(&mut self, path: &Path, position: Position) -> Result<()> {
        if !self.state.is_reachable() {
            return self.unreachable_use(path, position);
        }
        let name = &self.body.locals[path.local].name;
        for enclosure in self
            .enclosures
            .iter_mut()
            .filter(|enclosure| path.local < enclosure.first_local)
        {
            let Some(changed) = &mut enclosure.changed else {
                return unsupported(
                    position,
                    format!("changing `{name}` inside this closure or guard; use `for` or `if`"),
                );
            };
            changed.push(path.clone());
        }
        if self.held.iter().any(|held| held.path.overlaps(path)) {
            return doubtful(
                position,
                format!("`{name}` is still borrowed here; compute this first, with `let`"),
            );
        }
        self.make_borrowers_stale(|borrowed| borrowed.overlaps(path), position)?;
        self.require_fresh_destructors()
    }

    pub(super) fn make_borrowers_stale(
        &mut self,
        is_affected: impl Fn(&Loan) -> bool,
        position: Position,
    ) -> Result<()> {
        let mut examined = self.in_scope.len();
        for &borrower in &self.in_scope {
            examined += self.loans[borrower].len();
            if let Some(path) = self.loans[borrower]
                .iter()
                .filter(|loan| is_affected(loan))
                .find_map(Loan::path)
            {
                self.state.insert(Fact::Stale { borrower, owner: path.local, position });
            }
        }
        self.spend(examined / 8, position)
    }
}
