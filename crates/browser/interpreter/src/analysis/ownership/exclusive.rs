//! `&mut` references. Whatever holds one, or borrows through it, goes stale if its place is even read.

use super::access::{Access, Place};
use super::state::{Loan, Loans, Path};
use super::{Flow, branches};
use crate::error::{Position, Result, doubtful, unsupported};
use crate::ir::{Expr, ExprKind};
use crate::types::{Head, Type};

/// Rejects the types through which a borrow could be stored without the analysis seeing it.
pub(super) fn check_type(ty: &Type, position: Position) -> Result<()> {
    if ty.contains(|part| part.head == Head::RefMut && part.inner().borrows()) {
        return unsupported(
            position,
            "keeping a `&mut` to a value that contains references; change the value directly",
        );
    }
    if ty.contains(|part| (part.is_on_heap() || part.head == Head::DynFn) && part.borrows_mutably()) {
        return unsupported(position, "`&mut` references in a collection or `dyn Fn`; use indices");
    }
    Ok(())
}

pub(super) fn require_address(target: &Expr) -> Result<()> {
    if target.has_address() {
        return Ok(());
    }
    unsupported(
        target.position,
        "changing a temporary value or a range of a list; use a variable, field or element",
    )
}

/// rustc keeps a returned borrow alive even on the paths that do not return it. Nothing here models that, so a body
/// that returns a borrow of a `&mut` parameter may not branch once it could have made that borrow.
pub(super) fn require_single_path(body: &Expr) -> Result<()> {
    let keeps_borrow = |statement: &Expr| match &statement.kind {
        ExprKind::Let { value, .. } => value.ty.borrows(),
        kind => matches!(kind, ExprKind::Declare(_)),
    };
    let has_branches = |expr: &Expr| expr.count(&|kind| branches(kind) || matches!(kind, ExprKind::For(_))) > 0;
    let may_branch = match &body.kind {
        // A returned reference is borrowed again.
        ExprKind::Borrow(inner) | ExprKind::BorrowMut { place: inner, .. } | ExprKind::Deref(inner) => {
            return require_single_path(inner);
        }
        ExprKind::Block { statements, result } => {
            has_branches(result)
                || statements
                    .iter()
                    .skip_while(|statement| !keeps_borrow(statement))
                    .any(has_branches)
        }
        _ => has_branches(body),
    };
    if may_branch || body.count(&|kind| matches!(kind, ExprKind::Return(_))) > 0 {
        return unsupported(
            body.position,
            "branching while returning a borrow of a `&mut` parameter; return an index or a copy",
        );
    }
    Ok(())
}

impl Flow<'_> {
    pub(super) fn borrow_expr_mutably(&mut self, target: &Expr) -> Result<Loans> {
        require_address(target)?;
        let place = self.place(target, Access::Write)?;
        self.write(&place, target.position)?;
        Ok(self.exclusive_loans(&place))
    }

    pub(super) fn exclusive_loans(&mut self, place: &Place) -> Loans {
        self.has_exclusive_loans = true;
        place.loans(Access::Write)
    }

    pub(super) fn end_exclusive_borrows(&mut self, read: &Path, position: Position) -> Result<()> {
        if !self.has_exclusive_loans {
            return Ok(());
        }
        self.make_borrowers_stale(|loan| loan.excludes(read), position)?;
        self.require_fresh_destructors()
    }

    /// Applies the reads in a closure or guard to the state outside it.
    pub(super) fn read_captured(&mut self, captured: &Loans, position: Position) -> Result<()> {
        for read in captured.iter().filter(|loan| !loan.is_exclusive).filter_map(Loan::path) {
            if captured.iter().any(|loan| loan.excludes(read)) {
                let name = &self.body.locals[read.local].name;
                return doubtful(
                    position,
                    format!("this uses both `{name}` and a `&mut` reference into it"),
                );
            }
            self.end_exclusive_borrows(read, position)?;
        }
        Ok(())
    }
}
