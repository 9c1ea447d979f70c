//! Checks that patterns cover every value, by splitting on one column of the pattern matrix at a time.

use crate::definitions::{Definitions, Shape};
use crate::error::{Position, Result, invalid, unsupported};
use crate::ir::{Expr, ExprKind, Pattern};
use crate::types::{Head, IntType, Type};

/// The problem is exponential in general, so each function gets a budget of patterns to examine.
const BUDGET: usize = 1_000_000;
const MAX_DEPTH: usize = 64;

/// The patterns that remain of one arm, one for each column.
type Row<'p> = Vec<&'p Pattern>;

/// A set of values that the patterns in a column cannot tell apart.
struct Case {
    /// A representative integer, or the index of a variant. It is `None` if the column has only wildcards.
    tag: Option<i128>,
    fields: Vec<Type>,
}

struct Search<'a> {
    defs: &'a Definitions,
    budget: usize,
}

/// The search ran out of budget.
struct TooComplex;

pub(super) fn check(defs: &Definitions, expr: &Expr) -> Result<()> {
    Search { defs, budget: BUDGET }.visit(expr)
}

impl Search<'_> {
    fn visit(&mut self, expr: &Expr) -> Result<()> {
        let position = expr.position;
        match &expr.kind {
            ExprKind::Match(value, arms) => {
                let unguarded = arms.iter().filter(|arm| arm.guard.is_none()).map(|arm| &arm.pattern);
                self.require_cover(unguarded, &value.ty, "`match`", position)?;
            }
            ExprKind::Let { pattern, value, otherwise: None } => {
                self.require_cover([pattern], &value.ty, "pattern", position)?
            }
            ExprKind::For(for_loop) => self.require_cover([&for_loop.pattern], &for_loop.item, "pattern", position)?,
            ExprKind::Closure(closure) => {
                for (pattern, ty) in closure.params.iter().zip(&expr.ty.args) {
                    self.require_cover([pattern], ty, "pattern", position)?;
                }
            }
            _ => {}
        }
        expr.children().into_iter().try_for_each(|child| self.visit(child))
    }

    fn require_cover<'p>(
        &mut self,
        patterns: impl IntoIterator<Item = &'p Pattern>,
        ty: &Type,
        what: &str,
        position: Position,
    ) -> Result<()> {
        let rows: Vec<_> = patterns.into_iter().map(|pattern| vec![pattern]).collect();
        let has_constants = rows
            .iter()
            .any(|row| row[0].contains(|part| matches!(part, Pattern::Constant(_))));
        match self.uncovered(rows, std::slice::from_ref(ty), 0) {
            Ok(None) => Ok(()),
            Ok(Some(_)) if has_constants => {
                unsupported(position, "relying on constants to cover every case; add a `_` arm")
            }
            Ok(Some(example)) if !ty.contains(|part| part.head == Head::Never) => {
                invalid(position, format!("this {what} does not cover `{}`", example[0]))
            }
            _ => unsupported(position, "patterns this complicated"),
        }
    }

    /// A value for each column such that no row matches them all, if there are any.
    fn uncovered(&mut self, rows: Vec<Row>, types: &[Type], depth: usize) -> Result<Option<Vec<String>>, TooComplex> {
        self.budget = self
            .budget
            .checked_sub((1 + rows.len()) * types.len())
            .ok_or(TooComplex)?;
        if rows.iter().any(|row| row.iter().all(|pattern| is_wildcard(pattern))) {
            return Ok(None);
        }
        if rows.is_empty() {
            return Ok(Some(vec!["_".into(); types.len()]));
        }
        if depth > MAX_DEPTH {
            return Err(TooComplex);
        }
        let rows = expand_first_column(rows);
        for case in self.cases(&types[0], &rows) {
            self.budget = self.budget.checked_sub(rows.len()).ok_or(TooComplex)?;
            let narrowed = rows.iter().filter_map(|row| narrow(row, &case)).collect();
            if let Some(mut example) = self.uncovered(narrowed, &[&case.fields, &types[1..]].concat(), depth + 1)? {
                let fields: Vec<_> = example.drain(..case.fields.len()).collect();
                example.insert(0, self.describe(&types[0], &case, &fields.join(", ")));
                return Ok(Some(example));
            }
        }
        Ok(None)
    }

    fn cases(&self, ty: &Type, rows: &[Row]) -> Vec<Case> {
        let leaf = |tag| Case { tag: Some(tag), fields: Vec::new() };
        match ty.head {
            _ if rows.iter().all(|row| is_wildcard(row[0])) => vec![Case { tag: None, fields: Vec::new() }],
            Head::Bool => vec![leaf(0), leaf(1)],
            Head::Int(int) => boundaries(int, rows).into_iter().map(leaf).collect(),
            Head::Ref | Head::RefMut => vec![Case { tag: Some(0), fields: ty.args.clone() }],
            _ => {
                let variant =
                    |index| Case { tag: Some(index as i128), fields: self.defs.variant(ty, index).field_types() };
                (0..self.defs.variant_count(ty)).map(variant).collect()
            }
        }
    }

    fn describe(&self, ty: &Type, case: &Case, fields: &str) -> String {
        match (ty.head, case.tag) {
            (Head::Bool, Some(tag)) => (tag == 1).to_string(),
            (Head::Int(int), Some(n)) if int.contains(n) => n.to_string(),
            (Head::Int(_), _) | (_, None) => "_".into(),
            (Head::Ref | Head::RefMut, _) => fields.into(),
            (Head::Array(_), _) => format!("[{fields}]"),
            (_, Some(index)) => {
                let variant = self.defs.variant(ty, index as usize);
                let owner = self
                    .defs
                    .data_of(ty)
                    .filter(|data| data.is_enum)
                    .map_or_else(String::new, |data| format!("{}::", data.name));
                match variant.shape {
                    Shape::Unit => format!("{owner}{}", variant.name),
                    Shape::Tuple => format!("{owner}{}({fields})", variant.name),
                    Shape::Named => format!("{owner}{} {{ .. }}", variant.name),
                }
            }
        }
    }
}

fn is_wildcard(pattern: &Pattern) -> bool {
    matches!(pattern, Pattern::Wildcard | Pattern::Bind { .. } | Pattern::BindMut(_))
}

/// Replaces `a | b` with a row for each alternative, and `name @ test` with its test.
fn expand_first_column(mut pending: Vec<Row>) -> Vec<Row> {
    let mut rows = Vec::new();
    while let Some(row) = pending.pop() {
        match row[0] {
            Pattern::Or(alternatives) => {
                pending.extend(alternatives.iter().map(|first| [&[first], &row[1..]].concat()))
            }
            Pattern::At { test, .. } => pending.push([&[&**test], &row[1..]].concat()),
            _ => rows.push(row),
        }
    }
    rows
}

/// The row with its first pattern replaced by that pattern's fields, if it can match the case.
fn narrow<'p>(row: &Row<'p>, case: &Case) -> Option<Row<'p>> {
    let fields = match (row[0], case.tag) {
        (pattern, _) if is_wildcard(pattern) => vec![&Pattern::Wildcard; case.fields.len()],
        (Pattern::Deref(inner, _), _) => vec![&**inner],
        (Pattern::Variant(index, fields), Some(tag)) if *index as i128 == tag => fields.iter().collect(),
        (Pattern::Bool(value), Some(tag)) if i128::from(*value) == tag => Vec::new(),
        (Pattern::Range(low, high), Some(tag)) if (*low..=*high).contains(&tag) => Vec::new(),
        _ => return None,
    };
    Some([&fields, &row[1..]].concat())
}

/// The first integer of each interval that the ranges in the first column divide a type into.
fn boundaries(int: IntType, rows: &[Row]) -> Vec<i128> {
    // rustc assumes no fixed limits for `usize` and `isize`.
    let slack = i128::from(int.is_pointer_sized());
    let (min, max) = (int.min() + slack * int.min().signum(), int.max() + slack);
    let mut points = vec![min];
    for row in rows {
        if let Pattern::Range(low, high) = row[0] {
            points.extend([*low, high.saturating_add(1)]);
        }
    }
    points.retain(|point| (min..=max).contains(point));
    points.sort_unstable();
    points.dedup();
    points
}
