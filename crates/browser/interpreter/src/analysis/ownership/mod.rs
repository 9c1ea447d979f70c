//! Checks mutability, initialisation, moves and borrows.
//!
//! Each variable has one set of loans for the whole function, as each reference has one lifetime in rustc. Changing,
//! moving or dropping a place makes the variables that borrow it stale, and using a stale variable is an error.
//! A closure may change what it captures only if it is passed straight to a method that calls it at once. This
//! accepts less than rustc does, so most conflicts between borrows are `Unsupported`.

mod access;
mod bindings;
mod calls;
mod control;
mod exclusive;
mod state;

use crate::definitions::{Definitions, Function};
use crate::error::{Position, Result, unsupported};
use crate::ir::{Body, Expr, ExprKind, LocalId, LoopId};
use crate::types::Head;
use access::{Access, Held};
use state::{Fact, Loan, Loans, Path, Source, State};
use std::collections::BTreeSet;

/// Loops are analysed repeatedly, so the work could grow exponentially with their nesting.
const MAX_STEPS: usize = 3_000_000;

struct Flow<'a> {
    defs: &'a Definitions,
    function: &'a Function,
    body: &'a Body,
    state: State,
    /// What each variable may borrow.
    loans: Vec<Loans>,
    /// Whether an assignment has added to `loans`, which may affect code that has already been analysed.
    loans_grew: bool,
    has_exclusive_loans: bool,
    /// Whether a borrowed call lives for ever, as it does in a constant where it is certain to be evaluated.
    promotes_calls: bool,
    /// The variables that borrow exactly one known place, so that a conflict is certain.
    exact: BTreeSet<LocalId>,
    /// The variables whose destructor uses what they borrow, so that their borrows last until their scope ends.
    dropped_late: BTreeSet<LocalId>,
    /// The variables that were declared without a value.
    deferred: BTreeSet<LocalId>,
    /// The variables in scope, innermost last.
    in_scope: Vec<LocalId>,
    /// The borrows of operands that have been evaluated but not yet used.
    held: Vec<Held>,
    loops: Vec<LoopExits>,
    enclosures: Vec<Enclosure>,
    /// What the innermost closure or function may return.
    returned: Loans,
    steps: usize,
}

/// The states in which control leaves a loop's body early.
struct LoopExits {
    id: LoopId,
    /// The number of variables that were in scope where the loop started.
    scope: usize,
    breaks: State,
    continues: State,
}

/// A closure or match guard.
struct Enclosure {
    first_local: LocalId,
    captured: Loans,
    /// The places outside it that it changes, or `None` if it may only read them.
    changed: Option<Vec<Path>>,
}

pub(super) fn check(defs: &Definitions, function: &Function, body: &Body) -> Result<()> {
    for local in &body.locals {
        exclusive::check_type(&local.ty, local.position)?;
    }
    if function
        .signature
        .lender
        .is_some_and(|lender| function.signature.params[lender].borrows_mutably())
    {
        exclusive::require_single_path(&body.expr)?;
    }
    let params = 0..function.signature.params.len();
    let initial_loans = |local| {
        let borrows = params.contains(&local) && body.locals[local].ty.borrows();
        Loans::from_iter(borrows.then(|| Loan::direct(Source::Parameter(local))))
    };
    let mut flow = Flow {
        defs,
        function,
        body,
        state: State::unreachable(),
        loans: (0..body.locals.len()).map(initial_loans).collect(),
        loans_grew: true,
        has_exclusive_loans: false,
        promotes_calls: function.is_constant() && body.expr.count(&branches) == 0,
        exact: BTreeSet::new(),
        dropped_late: BTreeSet::new(),
        deferred: BTreeSet::new(),
        in_scope: params.collect(),
        held: Vec::new(),
        loops: Vec::new(),
        enclosures: Vec::new(),
        returned: Loans::new(),
        steps: 0,
    };
    while std::mem::take(&mut flow.loans_grew) {
        flow.state = State::start();
        let loans = flow.value(&body.expr)?;
        flow.returned.extend(loans);
    }
    let may_escape = |loan: &Loan| {
        loan.is_reborrow || matches!(loan.source, Source::Parameter(param) if Some(param) == function.signature.lender)
    };
    if !flow.returned.iter().all(may_escape) {
        return outlives_its_value(body.expr.position);
    }
    Ok(())
}

fn branches(kind: &ExprKind) -> bool {
    use ExprKind::{And, If, Let, Loop, Match, Or};
    matches!(
        kind,
        If { .. } | Match(..) | Loop(..) | And(..) | Or(..) | Let { otherwise: Some(_), .. }
    )
}

fn outlives_its_value<T>(position: Position) -> Result<T> {
    unsupported(
        position,
        "a reference or closure that may outlive what it borrows; use a copy of the value",
    )
}

impl Flow<'_> {
    /// Evaluates an expression, and returns what its value borrows.
    fn value(&mut self, expr: &Expr) -> Result<Loans> {
        self.spend(1 + self.state.len(), expr.position)?;
        exclusive::check_type(&expr.ty, expr.position)?;
        let held = self.held.len();
        let loans = self.evaluate(expr)?;
        self.held.truncate(held);
        if expr.ty.head == Head::Never {
            self.state = State::unreachable();
        }
        Ok(state::retained_by(loans, &expr.ty))
    }

    fn evaluate(&mut self, expr: &Expr) -> Result<Loans> {
        match &expr.kind {
            ExprKind::Local(_)
            | ExprKind::Field(..)
            | ExprKind::Index { .. }
            | ExprKind::Slice { .. }
            | ExprKind::Deref(_) => {
                let place = self.place(expr, Access::Read)?;
                self.consume(&place, &expr.ty, expr.position)?;
                Ok(place.contents)
            }
            ExprKind::Borrow(operand) => self.borrow_expr(operand),
            ExprKind::BorrowMut { place, .. } => self.borrow_expr_mutably(place),
            ExprKind::Compare(_, left, right) => self.comparison([left, right]),
            ExprKind::Record { fields, base, .. } => self.record(expr, fields, base.as_deref()),
            ExprKind::Assign { operator, place, value } => {
                self.assign(place, value, operator.is_some()).map(|()| Loans::new())
            }
            ExprKind::Call(id, args) => self.call(&self.defs.functions[*id], args),
            ExprKind::Closure(closure) => self.closure(closure, expr, Access::Read),
            ExprKind::CallClosure(closure, args) => self.call_closure(closure, args),
            ExprKind::Block { statements, result } => self.scoped(result.position, |flow| {
                statements
                    .iter()
                    .try_for_each(|statement| flow.value(statement).map(drop))?;
                flow.value(result)
            }),
            ExprKind::Let { pattern, value, otherwise } => self
                .let_statement(pattern, value, otherwise.as_deref())
                .map(|()| Loans::new()),
            ExprKind::Declare(local) => {
                self.declare(*local, Loans::new());
                self.deferred.insert(*local);
                self.state.insert(Fact::Unassigned(*local));
                Ok(Loans::new())
            }
            ExprKind::And(..) | ExprKind::Or(..) | ExprKind::Test(..) => {
                let when_false = self.condition(expr)?;
                self.state.merge(when_false);
                Ok(Loans::new())
            }
            ExprKind::If { condition, then, otherwise } => self.if_expr(condition, then, otherwise),
            ExprKind::Match(value, arms) => self.match_expr(value, arms),
            ExprKind::Loop(id, body) => self.repeat(*id, |flow| flow.value(body).map(drop)),
            ExprKind::For(for_loop) => self.for_loop(for_loop),
            ExprKind::Break(id, value) => self.break_expr(*id, value),
            ExprKind::Continue(id) => self.continue_expr(*id, expr.position),
            ExprKind::Return(value) => {
                let loans = self.value(value)?;
                self.returned.extend(loans);
                Ok(Loans::new())
            }
            _ => self.operands(expr.children()),
        }
    }

    /// Evaluates expressions in order, each while the earlier ones' borrows are held.
    fn operands<'e>(&mut self, operands: impl IntoIterator<Item = &'e Expr>) -> Result<Loans> {
        let mut all = Loans::new();
        for operand in operands {
            let loans = self.value(operand)?;
            self.hold(&loans);
            all.extend(loans);
        }
        Ok(all)
    }

    /// Scalars are compared by value, and everything else by reference.
    fn comparison(&mut self, operands: [&Expr; 2]) -> Result<Loans> {
        for operand in operands {
            let loans = if operand.ty.is_scalar() {
                self.value(operand)?
            } else {
                self.borrow_expr(operand)?
            };
            self.hold(&loans);
        }
        Ok(Loans::new())
    }

    fn record(&mut self, record: &Expr, fields: &[(usize, Expr)], base: Option<&Expr>) -> Result<Loans> {
        let loans = self.operands(fields.iter().map(|(_, field)| field))?;
        if matches!(record.ty.head, Head::Data(_)) && !loans.is_empty() {
            return unsupported(
                record.position,
                "a reference in a field, unless it refers to a constant",
            );
        }
        if let Some(base) = base {
            let place = self.place(base, Access::Read)?;
            for (index, field) in self.defs.variant(&base.ty, 0).fields.iter().enumerate() {
                if fields.iter().all(|(set, _)| *set != index) {
                    self.consume(&place.field(index, &base.ty), &field.ty, base.position)?;
                }
            }
        }
        Ok(loans)
    }

    fn spend(&mut self, steps: usize, position: Position) -> Result<()> {
        self.steps += steps;
        if self.steps > MAX_STEPS {
            unsupported(position, "a function this complicated")
        } else {
            Ok(())
        }
    }
}
