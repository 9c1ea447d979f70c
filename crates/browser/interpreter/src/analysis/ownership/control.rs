//! Branches and loops.

use super::access::{Access, Held, Place};
use super::state::{Loans, Path, State};
use super::{Enclosure, Flow, LoopExits};
use crate::error::{Error, Position, Result, unsupported};
use crate::ir::{Arm, Expr, ExprKind, ForLoop, LoopId, Pattern};
use crate::operators::UnaryOp;
use crate::traits::Trait;
use crate::types::BOOL;

impl Flow<'_> {
    /// Leaves the state in which a condition is true, and returns the state in which it is false.
    pub(super) fn condition(&mut self, condition: &Expr) -> Result<State> {
        match &condition.kind {
            ExprKind::Test(pattern, value) => {
                let place = self.place(value, Access::Read)?;
                let when_false = self.state.clone();
                let whole = self.read(&place, value.position);
                self.bind(pattern, &place, &value.ty, value.position)?;
                whole.map(|()| when_false).map_err(Error::uncertain)
            }
            ExprKind::And(left, right) => {
                let mut when_false = self.condition(left)?;
                when_false.merge(self.condition(right)?);
                Ok(when_false)
            }
            ExprKind::Or(left, right) => {
                let left_false = self.condition(left)?;
                let left_true = std::mem::replace(&mut self.state, left_false);
                let when_false = self.condition(right)?;
                self.state.merge(left_true);
                Ok(when_false)
            }
            ExprKind::Unary(UnaryOp::Not, operand) if operand.ty == BOOL => {
                let when_true = self.condition(operand)?;
                Ok(std::mem::replace(&mut self.state, when_true))
            }
            _ => self.value(condition).map(|_| self.state.clone()),
        }
    }

    pub(super) fn if_expr(&mut self, condition: &Expr, then: &Expr, otherwise: &Expr) -> Result<Loans> {
        let mut when_false = State::unreachable();
        let mut bound = Vec::new();
        let mut loans = self.scoped(then.position, |flow| {
            let outer = flow.in_scope.len();
            when_false = flow.condition(condition)?;
            bound = flow.in_scope[outer..].to_vec();
            flow.value(then)
        })?;
        let after_then = std::mem::replace(&mut self.state, when_false);
        self.drop_variables(&bound, otherwise.position)?;
        loans.extend(self.scoped(otherwise.position, |flow| flow.value(otherwise))?);
        self.state.merge(after_then);
        Ok(loans)
    }

    pub(super) fn match_expr(&mut self, value: &Expr, arms: &[Arm]) -> Result<Loans> {
        let place = self.place(value, Access::Read)?;
        // rustc may not need the whole value, so the patterns' own errors come first.
        let whole = self.read(&place, value.position);
        let mut start = self.state.clone();
        let (mut loans, mut after) = (Loans::new(), State::unreachable());
        for arm in arms {
            self.state = start.clone();
            loans.extend(self.scoped(arm.body.position, |flow| {
                let outer = flow.in_scope.len();
                flow.bind(&arm.pattern, &place, &value.ty, value.position)?;
                if let Some(guard) = &arm.guard {
                    // rustc runs a guard once for each alternative that matches.
                    let runs_once = !arm.pattern.contains(|part| matches!(part, Pattern::Or(_)));
                    let may_write = runs_once && flow.defs.implements(&value.ty, Trait::Copy);
                    let held = flow.held.len();
                    flow.hold_matched(value, &place, outer);
                    // A guard runs before the variables are moved out, so what it finds is less certain.
                    flow.guard(guard, if may_write { Access::Write } else { Access::Read }, &mut start)
                        .map_err(Error::uncertain)?;
                    flow.held.truncate(held);
                }
                flow.value(&arm.body)
            })?);
            after.merge(self.state.take());
        }
        self.state = after;
        whole.map(|()| loans).map_err(Error::uncertain)
    }

    /// A guard may change neither the matched value nor the pattern's variables, which start at `first` in `in_scope`.
    fn hold_matched(&mut self, value: &Expr, place: &Place, first: usize) {
        self.hold(&place.contents);
        let matched = place.path.clone().or(value.root().map(Path::of));
        let paths = self.in_scope[first..].iter().copied().map(Path::of).chain(matched);
        self.held.extend(paths.map(|path| Held { path, is_exclusive: false }));
    }

    /// What a guard does also affects the state in which the later arms start.
    fn guard(&mut self, guard: &Expr, access: Access, later_arms: &mut State) -> Result<()> {
        let (_, enclosure) = self.enclosed(access, |flow| flow.value(guard))?;
        std::mem::swap(&mut self.state, later_arms);
        self.capture(&enclosure, guard.position)?;
        std::mem::swap(&mut self.state, later_arms);
        Ok(())
    }

    /// Analyses a closure or guard, and also returns what it captures.
    pub(super) fn enclosed(
        &mut self,
        access: Access,
        analyse: impl FnOnce(&mut Self) -> Result<Loans>,
    ) -> Result<(Loans, Enclosure)> {
        let first_local = self.in_scope.iter().max().map_or(0, |last| last + 1);
        let changed = (access == Access::Write).then(Vec::new);
        self.enclosures
            .push(Enclosure { first_local, captured: Loans::new(), changed });
        let loans = analyse(self)?;
        Ok((loans, self.enclosures.pop().expect("the enclosure was pushed")))
    }

    /// Applies the reads and writes in a closure or guard to the state outside it, as if all happened at once.
    pub(super) fn capture(&mut self, enclosure: &Enclosure, position: Position) -> Result<()> {
        self.read_captured(&enclosure.captured, position)?;
        let changed = enclosure.changed.as_deref().unwrap_or_default();
        for path in changed {
            self.read(&Place { path: Some(path.clone()), ..Place::default() }, position)?;
            self.invalidate(path, position)?;
        }
        if changed.is_empty() {
            return Ok(());
        }
        let mut used = enclosure.captured.iter().filter_map(|loan| loan.path()).chain(changed);
        used.try_for_each(|path| self.require_fresh(path.local))
    }

    pub(super) fn for_loop(&mut self, for_loop: &ForLoop) -> Result<Loans> {
        let ForLoop { id, source, iterator, item, pattern, body } = for_loop;
        let loans = self.value(source)?;
        self.scoped(body.position, |flow| {
            flow.declare(*iterator, loans);
            if flow.iterates_over_owned_borrows(source) {
                flow.dropped_late.insert(*iterator);
            }
            flow.note_if_exact(*iterator, flow.iterated_reference(source));
            flow.repeat(*id, |flow| {
                let iterator = flow.variable(*iterator);
                flow.read(&iterator, source.position)?;
                let finished = flow.state.clone();
                flow.exits(*id).breaks.merge(finished);
                let next = Place::temporary(iterator.contents);
                flow.scoped(body.position, |flow| {
                    flow.bind(pattern, &next, item, source.position)
                        .and_then(|()| flow.value(body))
                })
                .map(drop)
            })
        })
    }

    /// Treats `list.iter()` as `&list`.
    fn iterated_reference<'e>(&self, source: &'e Expr) -> &'e Expr {
        match &source.kind {
            ExprKind::Call(id, args)
                if source.ty.head.is_lazy() && self.defs.functions[*id].signature.name == "iter" =>
            {
                &args[0]
            }
            _ => source,
        }
    }

    /// Analyses a loop's body until it reveals nothing new.
    pub(super) fn repeat(&mut self, id: LoopId, mut body: impl FnMut(&mut Self) -> Result<()>) -> Result<Loans> {
        loop {
            let start = self.state.clone();
            self.loops.push(LoopExits {
                id,
                scope: self.in_scope.len(),
                breaks: State::unreachable(),
                continues: State::unreachable(),
            });
            body(self)?;
            let exits = self.loops.pop().expect("the loop was pushed");
            self.state.merge(exits.continues);
            self.state.merge(start.clone());
            if self.state == start {
                self.state = exits.breaks;
                return Ok(Loans::new());
            }
        }
    }

    pub(super) fn break_expr(&mut self, id: LoopId, value: &Expr) -> Result<Loans> {
        if !self.value(value)?.is_empty() {
            return unsupported(value.position, "a `break` with a reference");
        }
        let state = self.leave_scopes(id, value.position)?;
        self.exits(id).breaks.merge(state);
        Ok(Loans::new())
    }

    pub(super) fn continue_expr(&mut self, id: LoopId, position: Position) -> Result<Loans> {
        let state = self.leave_scopes(id, position)?;
        self.exits(id).continues.merge(state);
        Ok(Loans::new())
    }

    /// Drops the variables that were declared inside a loop, and takes the resulting state.
    fn leave_scopes(&mut self, id: LoopId, position: Position) -> Result<State> {
        let scope = self.exits(id).scope;
        let ended = self.in_scope[scope..].to_vec();
        self.drop_variables(&ended, position)?;
        Ok(self.state.take())
    }

    fn exits(&mut self, id: LoopId) -> &mut LoopExits {
        self.loops
            .iter_mut()
            .rfind(|exits| exits.id == id)
            .expect("the checker found the loop")
    }
}
