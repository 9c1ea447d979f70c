//! Mirrors rustc's deny-by-default lints for arithmetic and indexing that are certain to panic.
//!
//! This propagates at least the constants that rustc does. Whether the lint fires depends on details of the compiler,
//! so a finding is `Unsupported`.

use crate::definitions::{Definitions, FunctionId, Implementation};
use crate::error::{Position, Result, doubtful};
use crate::ir::{Body, Expr, ExprKind, LocalId, Pattern};
use crate::library::Call;
use crate::operators::BinaryOp;
use crate::run::arithmetic::{self, Overflow};
use crate::types::{Head, Type, UNIT};
use crate::{Machine, Value};
use std::collections::BTreeMap;

/// Stands for a field whose value is not known. No operator applies to it.
const UNKNOWN: Value = Value::Record(usize::MAX, None);

struct Propagation<'a> {
    defs: &'a Definitions,
    machine: &'a mut Machine,
    constants: &'a BTreeMap<FunctionId, Value>,
    /// The value of each variable, where it is known.
    variables: Vec<Option<Value>>,
    /// How many times each variable is given a value or changed. rustc follows a sole assignment out of its branch.
    writes: Vec<usize>,
}

pub(super) fn check(
    defs: &Definitions,
    machine: &mut Machine,
    body: &Body,
    constants: &BTreeMap<FunctionId, Value>,
) -> Result<()> {
    let mut writes = vec![1; body.locals.len()];
    count_writes(&body.expr, &mut writes);
    Propagation { defs, machine, constants, variables: vec![None; body.locals.len()], writes }
        .value(&body.expr)
        .map(drop)
}

impl Propagation<'_> {
    fn value(&mut self, expr: &Expr) -> Result<Option<Value>> {
        Ok(match &expr.kind {
            ExprKind::Literal(literal) => Some(literal.value()),
            ExprKind::Local(local) => self.variables[*local].clone(),
            ExprKind::Call(id, args) if args.is_empty() => self.constant(*id, &expr.ty),
            ExprKind::Field(base, index) => self.value(base)?.and_then(|base| base.parts().get(*index).cloned()),
            ExprKind::Index { list, index } => self.index(list, index)?,
            ExprKind::Record { variant, fields, base } => Some(self.record(*variant, fields, base.as_deref())?),
            ExprKind::List(items) if expr.ty.head != Head::Vec => {
                let items = items.iter().map(|item| Ok(self.value(item)?.unwrap_or(UNKNOWN)));
                Some(Value::list(items.collect::<Result<_>>()?))
            }
            ExprKind::Cast(operand) => self
                .value(operand)?
                .filter(|value| is_scalar(value) || (!operand.ty.is_scalar() && *value != UNKNOWN))
                .map(|value| arithmetic::cast(&value, expr.ty.int())),
            ExprKind::Unary(op, operand) => match self.scalar(operand)? {
                Some(value) => Some(
                    arithmetic::unary(*op, &value, expr.ty.int()).or_else(|why| always_panics(why, expr.position))?,
                ),
                None => None,
            },
            ExprKind::Binary(op, left, right) => self.binary(*op, left, right, expr.position)?,
            ExprKind::Compare(comparison, left, right) => {
                let operands = self.scalar(left)?.zip(self.scalar(right)?);
                operands.map(|(left, right)| Value::Bool(comparison.holds(left.partial_cmp(&right))))
            }
            ExprKind::Assign { operator, place, value } => {
                let value = match operator {
                    Some(op) => self.binary(*op, place, value, expr.position)?,
                    None => self.value(place).and_then(|_| self.value(value))?,
                };
                self.store(place, value);
                None
            }
            ExprKind::BorrowMut { place, .. } => {
                self.value(place)?;
                self.store(place, None);
                None
            }
            ExprKind::Let { pattern, value, otherwise } => {
                let value = self.value(value)?;
                otherwise
                    .iter()
                    .try_for_each(|otherwise| self.branch(otherwise).map(drop))?;
                self.bind(pattern, value.as_ref());
                None
            }
            ExprKind::Test(pattern, value) => {
                let value = self.value(value)?;
                self.bind(pattern, value.as_ref());
                None
            }
            ExprKind::Block { statements, result } => {
                statements
                    .iter()
                    .try_for_each(|statement| self.value(statement).map(drop))?;
                self.value(result)?
            }
            ExprKind::If { condition, then, otherwise } => {
                self.value(condition)?;
                self.branches([&**then, &**otherwise])?
            }
            ExprKind::Match(value, arms) => {
                let value = self.value(value)?;
                for arm in arms {
                    self.bind(&arm.pattern, value.as_ref());
                    arm.guard.iter().try_for_each(|guard| self.branch(guard).map(drop))?;
                }
                self.branches(arms.iter().map(|arm| &arm.body))?
            }
            ExprKind::And(..) | ExprKind::Or(..) | ExprKind::Loop(..) | ExprKind::For(_) | ExprKind::Closure(_) => {
                self.forget_changes(expr);
                expr.children()
                    .into_iter()
                    .try_for_each(|child| self.branch(child).map(drop))?;
                None
            }
            _ => expr
                .children()
                .into_iter()
                .try_for_each(|child| self.value(child).map(drop))
                .map(|()| None)?,
        })
    }

    fn scalar(&mut self, expr: &Expr) -> Result<Option<Value>> {
        Ok(self
            .value(expr)?
            .filter(|value| is_scalar(value) && expr.ty.is_scalar()))
    }

    fn constant(&mut self, id: FunctionId, ty: &Type) -> Option<Value> {
        let function = &self.defs.functions[id];
        match function.implementation {
            Implementation::Library(code) if function.is_constant() => {
                code(&mut Call { machine: self.machine, args: [Value::UNIT; 3], receiver: &UNIT, result: ty }).ok()
            }
            _ => self.constants.get(&id).cloned(),
        }
    }

    fn record(&mut self, variant: usize, fields: &[(usize, Expr)], base: Option<&Expr>) -> Result<Value> {
        let mut values = BTreeMap::new();
        for (index, field) in fields {
            values.insert(*index, self.value(field)?.unwrap_or(UNKNOWN));
        }
        if let Some(base) = base.map(|base| self.value(base)).transpose()?.flatten() {
            for (index, value) in base.parts().iter().enumerate() {
                values.entry(index).or_insert_with(|| value.clone());
            }
        }
        let length = values.last_key_value().map_or(0, |(last, _)| last + 1);
        Ok(Value::record(
            variant,
            (0..length)
                .map(|index| values.remove(&index).unwrap_or(UNKNOWN))
                .collect::<Vec<_>>(),
        ))
    }

    fn index(&mut self, list: &Expr, index: &Expr) -> Result<Option<Value>> {
        let items = self.value(list)?;
        match (list.ty.head, self.scalar(index)?) {
            (Head::Array(length), Some(known)) if known.index() >= length => {
                always_panics("index out of bounds", index.position)
            }
            (_, known) => Ok(items
                .zip(known)
                .and_then(|(items, known)| items.parts().get(known.index()).cloned())),
        }
    }

    fn binary(&mut self, op: BinaryOp, left: &Expr, right: &Expr, position: Position) -> Result<Option<Value>> {
        let int = left.ty.int();
        let outcome = match (self.scalar(left)?, self.scalar(right)?) {
            (Some(left), Some(right)) => arithmetic::binary(op, &left, &right, int).map(Some),
            // A bad divisor or shift panics whatever the left operand is.
            (None, Some(right)) if int.is_some() && (op.is_division() || op.is_shift()) => {
                arithmetic::binary(op, &Value::Int(0), &right, int).map(|_| None)
            }
            _ => Ok(None),
        };
        outcome.or_else(|why| always_panics(why, position))
    }

    /// Checks alternatives. Their value is known if only one of them has any.
    fn branches<'e>(&mut self, branches: impl IntoIterator<Item = &'e Expr>) -> Result<Option<Value>> {
        let mut values = Vec::new();
        for branch in branches {
            let value = self.branch(branch)?;
            if !diverges(branch) {
                values.push(value);
            }
        }
        Ok(if values.len() == 1 { values.remove(0) } else { None })
    }

    /// Checks code that may not run, and then forgets what it changes.
    fn branch(&mut self, expr: &Expr) -> Result<Option<Value>> {
        let value = self.value(expr)?;
        self.forget_changes(expr);
        Ok(value)
    }

    fn store(&mut self, place: &Expr, value: Option<Value>) {
        if let Some(root) = place.root() {
            self.variables[root] = match (&place.kind, self.variables[root].take()) {
                (ExprKind::Local(_), _) => value,
                (ExprKind::Field(base, index), Some(Value::Record(variant, Some(fields))))
                    if matches!(base.kind, ExprKind::Local(_)) =>
                {
                    let field = |(position, old): (usize, &Value)| {
                        if position == *index {
                            value.clone().unwrap_or(UNKNOWN)
                        } else {
                            old.clone()
                        }
                    };
                    Some(Value::record(
                        variant,
                        fields.iter().enumerate().map(field).collect::<Vec<_>>(),
                    ))
                }
                _ => None,
            };
        }
    }

    fn bind(&mut self, pattern: &Pattern, value: Option<&Value>) {
        match (pattern, value) {
            (Pattern::Bind { local, .. }, _) => self.variables[*local] = value.cloned(),
            (Pattern::At { binding, .. }, _) => self.bind(binding, value),
            (Pattern::Variant(wanted, _), Some(Value::Record(variant, _))) if wanted != variant => {}
            (Pattern::Variant(_, fields), Some(record)) => {
                fields
                    .iter()
                    .zip(record.parts())
                    .for_each(|(field, part)| self.bind(field, Some(part)));
            }
            _ => {}
        }
    }

    fn forget_changes(&mut self, expr: &Expr) {
        if let Some(root) = changed_variable(expr).filter(|&root| self.writes[root] > 1) {
            self.variables[root] = None;
        }
        expr.children().into_iter().for_each(|child| self.forget_changes(child));
    }
}

fn changed_variable(expr: &Expr) -> Option<LocalId> {
    match &expr.kind {
        ExprKind::Assign { place, .. } | ExprKind::BorrowMut { place, .. } => place.root(),
        _ => None,
    }
}

fn count_writes(expr: &Expr, writes: &mut [usize]) {
    if let ExprKind::Declare(local) = expr.kind {
        writes[local] = 0;
    } else if let Some(local) = changed_variable(expr) {
        writes[local] += 1;
    }
    expr.children()
        .into_iter()
        .for_each(|child| count_writes(child, writes));
}

fn is_scalar(value: &Value) -> bool {
    matches!(value, Value::Bool(_) | Value::Int(_) | Value::Float(_))
}

fn diverges(expr: &Expr) -> bool {
    expr.ty.head == Head::Never || matches!(&expr.kind, ExprKind::Block { result, .. } if diverges(result))
}

fn always_panics<T>(why: Overflow, position: Position) -> Result<T> {
    doubtful(position, format!("this operation always panics: {why}"))
}
