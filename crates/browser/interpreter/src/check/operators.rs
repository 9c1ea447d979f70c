//! Operators, assignment and casts.

use super::Checker;
use super::advice::POWERS;
use super::expressions::without_parentheses;
use super::obligations::{Condition, Goal};
use crate::definitions::{Origin, Shape};
use crate::error::{Error, Position, Result, at, doubtful, invalid, unsupported};
use crate::ir::{Expr, ExprKind};
use crate::operators::{BinaryOp, Comparison, Operator, UnaryOp};
use crate::traits::Trait;
use crate::types::{BOOL, Head, Type, UNIT};

const OTHER_CAST: &str = "this kind of cast";

/// The types in one use of a binary operator other than `&&` and `||`.
pub(super) struct Operation {
    operator: Operator,
    left: Type,
    right: Type,
    result: Type,
}

impl Checker<'_> {
    pub(super) fn unary(&mut self, unary: &syn::ExprUnary, expected: Option<&Type>) -> Result<Expr> {
        let position = at(&unary.op);
        let mut operand = match (&unary.op, without_parentheses(&unary.expr)) {
            (syn::UnOp::Neg(_), syn::Expr::Lit(syn::ExprLit { lit: literal @ syn::Lit::Int(n), .. }))
                if n.suffix() != "f64" =>
            {
                return self.literal(literal, expected, true);
            }
            (syn::UnOp::Neg(_) | syn::UnOp::Not(_), operand) if is_literal(operand) => self.expr(operand, expected)?,
            (_, operand) => self.infer(operand)?,
        };
        operand.ty = self.known(&operand.ty, operand.position)?;
        let ty = strip_scalar_reference(&operand.ty).clone();
        let kind = match unary.op {
            syn::UnOp::Deref(_) if operand.ty.is_reference() => return Ok(Expr { position, ..operand.dereferenced() }),
            syn::UnOp::Deref(_) if ty.is_scalar() || matches!(ty.head, Head::Data(_) | Head::Tuple | Head::Option) => {
                return invalid(
                    position,
                    format!("`{}` is not a reference; remove the `*`", self.show(&ty)),
                );
            }
            syn::UnOp::Deref(_) if matches!(ty.head, Head::Box | Head::Vec) => {
                return unsupported(
                    position,
                    format!("`*` on `{}`; use a plain value, or `[..]` for a slice", self.show(&ty)),
                );
            }
            syn::UnOp::Neg(_) if ty.is_number() => {
                self.require(Condition::CanBeNegative(ty.clone()), position);
                ExprKind::Unary(UnaryOp::Negate, operand.into())
            }
            syn::UnOp::Not(_) if ty.is_integer() || ty == BOOL => ExprKind::Unary(UnaryOp::Not, operand.into()),
            _ => return doubtful(position, format!("cannot apply this operator to `{}`", self.show(&ty))),
        };
        // rustc infers nothing from `-&x` until it knows which type of number `x` is.
        if matches!(&kind, ExprKind::Unary(_, operand) if operand.ty.is_reference() && ty.is_variable()) {
            return unsupported(position, "this operator on a reference; dereference it with `*`");
        }
        Ok(Expr::new(kind, ty, position))
    }

    pub(super) fn binary(&mut self, binary: &syn::ExprBinary) -> Result<Expr> {
        let position = at(&binary.op);
        let Some(operator) = Operator::from_syntax(&binary.op) else {
            return unsupported(position, "this operator");
        };
        let (left, right) = if matches!(operator, Operator::And | Operator::Or) {
            (
                self.check(&binary.left, &BOOL)?,
                self.conditionally(|checker| checker.check(&binary.right, &BOOL))?,
            )
        } else {
            (
                self.infer(&binary.left)?,
                self.infer(&binary.right)
                    .map_err(|error| explain_power(binary, error))?,
            )
        };
        self.operation(operator, left, right, position)
    }

    pub(super) fn operation(
        &mut self,
        operator: Operator,
        left: Expr,
        right: Expr,
        position: Position,
    ) -> Result<Expr> {
        let result = match operator {
            Operator::Binary(_) => self.inference.fresh(),
            Operator::Assign(_) => UNIT,
            Operator::Compare(_) | Operator::And | Operator::Or => BOOL,
        };
        let operation = Operation { operator, left: left.ty.clone(), right: right.ty.clone(), result: result.clone() };
        self.solve_pending()?;
        if self.has_known_operands(&operation) {
            self.solve_operation(&operation, position)?;
        } else {
            self.defer(Goal::Operation(operation), position)?;
        }
        let (left, right) = (Box::new(left), Box::new(right));
        let kind = match operator {
            Operator::Binary(op) => ExprKind::Binary(op, left, right),
            Operator::Assign(op) => ExprKind::Assign { operator: Some(op), place: left, value: right },
            Operator::Compare(comparison) => ExprKind::Compare(comparison, left, right),
            Operator::And => ExprKind::And(left, right),
            Operator::Or => ExprKind::Or(left, right),
        };
        Ok(Expr::new(kind, result, position))
    }

    fn has_known_operands(&self, operation: &Operation) -> bool {
        // Lists of different item types can be comparable, so one side does not determine the other.
        let is_open_list = |ty: &Type| ty.is_list() && ty.contains(Type::is_unknown);
        [&operation.left, &operation.right]
            .into_iter()
            .map(|ty| self.resolve(ty))
            .all(|ty| !ty.peeled().is_unknown() && !ty.contains(is_open_list))
    }

    /// Whether a deferred operation can be solved. By then, rustc no longer assumes that two literals have one type.
    pub(super) fn is_ready_late(&self, operation: &Operation) -> bool {
        let is_literal = |ty| self.resolve(ty).peeled().is_variable();
        let is_shift = matches!(operation.operator, Operator::Binary(op) | Operator::Assign(op) if op.is_shift());
        let is_ambiguous = match (is_literal(&operation.left), is_literal(&operation.right)) {
            (false, false) => false,
            (true, true) => true,
            _ => is_shift,
        };
        self.has_known_operands(operation) && !is_ambiguous
    }

    pub(super) fn solve_operation(&mut self, operation: &Operation, position: Position) -> Result<()> {
        let (left, right) = (self.resolve(&operation.left), self.resolve(&operation.right));
        match operation.operator {
            Operator::Binary(op) => {
                let builtin = self.builtin_result(op, strip_scalar_reference(&left), strip_scalar_reference(&right));
                let result = builtin.map_or_else(|| self.host_result(operation, op, position), Ok)?;
                self.unify(&result, &operation.result, position)
            }
            Operator::Assign(op) => match self.builtin_result(op, &left, strip_scalar_reference(&right)) {
                Some(_) => Ok(()),
                None => self.host_result(operation, op, position).map(drop),
            },
            Operator::Compare(comparison) => self.comparison(comparison, &left, &right, position),
            Operator::And | Operator::Or => Ok(()),
        }
    }

    fn builtin_result(&mut self, op: BinaryOp, left: &Type, right: &Type) -> Option<Type> {
        let applies = if op.is_shift() {
            left.is_integer() && right.is_integer()
        } else if op.is_bitwise() {
            (left.is_integer() || *left == BOOL) && self.inference.unify(right, left)
        } else {
            left.is_number() && self.inference.unify(right, left)
        };
        self.has_divided_integers |= op == BinaryOp::Div && applies && left.is_integer();
        applies.then(|| left.clone())
    }

    fn host_result(&mut self, operation: &Operation, op: BinaryOp, position: Position) -> Result<Type> {
        let operands = Type::tuple(vec![operation.left.clone(), operation.right.clone()]);
        let mut candidates = Vec::new();
        for known in self
            .defs
            .operators
            .iter()
            .filter(|known| known.operator == operation.operator)
        {
            let (snapshot, accepted) = (
                self.inference.snapshot(),
                Type::tuple(vec![known.left.clone(), known.right.clone()]),
            );
            if self.inference.unify(&operands, &accepted) {
                candidates.push((accepted, &known.result));
            }
            self.inference.roll_back(snapshot);
        }
        match &candidates[..] {
            [] => self.missing_operator(operation, op, position),
            [(accepted, result)] => self.unify(&operands, accepted, position).map(|()| (*result).clone()),
            _ => super::unknown_type(position),
        }
    }

    fn missing_operator<T>(&self, operation: &Operation, op: BinaryOp, position: Position) -> Result<T> {
        let (left, right) = (self.resolve(&operation.left), self.resolve(&operation.right));
        let assigns = matches!(operation.operator, Operator::Assign(_));
        if [&left, &right]
            .iter()
            .all(|ty| matches!(ty.peeled().head, Head::Set { .. }))
        {
            return unsupported(
                position,
                format!("`{op}` on sets; use `retain`, `contains` or `extend`"),
            );
        }
        let advice = self.operand_advice(operation.operator, &left, &right);
        let symbol = if assigns { format!("{op}=") } else { op.to_string() };
        let message = format!(
            "cannot compute `{} {symbol} {}`{advice}",
            self.show(&left),
            self.show(&right)
        );
        // A host cannot declare operators on references.
        let is_inexact =
            |ty: &Type| ty.head == Head::Never || (ty.is_reference() && self.defs.is_from(ty.peeled(), Origin::Host));
        if is_inexact(&left) || is_inexact(&right) {
            doubtful(position, message)
        } else {
            invalid(position, message)
        }
    }

    fn comparison(&mut self, comparison: Comparison, left: &Type, right: &Type, position: Position) -> Result<()> {
        let are_comparable_lists = comparison.is_equality()
            && matches!(
                (left.head, right.head),
                (Head::Vec | Head::Slice | Head::Deque, Head::Array(_))
                    | (Head::Slice | Head::Deque, Head::Vec)
                    | (Head::Vec | Head::Array(_), Head::Slice)
            );
        if self.inference.unify(right, left)
            || (are_comparable_lists && self.inference.unify(right.inner(), left.inner()))
        {
            let required = if comparison.is_equality() {
                Trait::PartialEq
            } else {
                Trait::PartialOrd
            };
            self.require(Condition::Implements(left.clone(), required), position);
            return Ok(());
        }
        if left.peeled().is_list() && right.peeled().is_list() {
            return unsupported(
                position,
                format!(
                    "comparing `{}` with `{}`; give both sides the same type",
                    self.show(left),
                    self.show(right)
                ),
            );
        }
        let advice = self.operand_advice(Operator::Compare(comparison), left, right);
        let message = format!(
            "cannot compare `{}` with `{}`{advice}",
            self.show(left),
            self.show(right)
        );
        // Different kinds of list or reference can be comparable.
        let is_inexact = |ty: &Type| ty.borrows() || ty.contains(|part| part.is_list() || part.head == Head::Never);
        if is_inexact(left) && is_inexact(right) {
            doubtful(position, message)
        } else {
            invalid(position, message)
        }
    }

    pub(super) fn assign(&mut self, assign: &syn::ExprAssign) -> Result<Expr> {
        if matches!(
            without_parentheses(&assign.left),
            syn::Expr::Tuple(_) | syn::Expr::Array(_) | syn::Expr::Struct(_) | syn::Expr::Call(_)
        ) {
            return unsupported(
                at(&assign.eq_token),
                "assigning to several places at once; assign each separately",
            );
        }
        let place = self.infer(&assign.left).map_err(|mut error| {
            if matches!(&*assign.left, syn::Expr::Path(_)) && !error.message.contains(';') {
                error.message += "; declare a new variable with `let`";
            }
            error
        })?;
        let value = self.check(&assign.right, &place.ty)?.into();
        Ok(place.wrap(|place| ExprKind::Assign { operator: None, place, value }, UNIT))
    }

    pub(super) fn cast(&mut self, cast: &syn::ExprCast) -> Result<Expr> {
        let position = at(&cast.as_token);
        let target = self.annotation(&cast.ty)?;
        if !(target.is_number() || target.is_unknown()) || is_block(&cast.expr) {
            return unsupported(position, OTHER_CAST);
        }
        // A literal takes the target type if it can, but learns nothing from `as _`.
        let operand = if is_literal(&cast.expr) && target.is_number() {
            self.expr(&cast.expr, Some(&target))?
        } else if let syn::Expr::MethodCall(call) = &*cast.expr {
            self.method_call_in_cast(call, None)?
        } else {
            self.infer(&cast.expr)?
        };
        self.require(
            Condition::Casts { source: operand.ty.clone(), target: target.clone() },
            position,
        );
        Ok(operand.wrap(ExprKind::Cast, target))
    }

    pub(super) fn verify_cast(&self, source: &Type, target: &Type, position: Position) -> Result<()> {
        if !target.is_number() {
            return unsupported(position, OTHER_CAST);
        }
        let data = self.defs.data_of(source);
        let is_plain_enum = data.is_some_and(|data| {
            data.is_enum
                && data.origin == Origin::Program
                && data.variants.iter().all(|variant| variant.shape == Shape::Unit)
        });
        if source.is_number() || (target.is_integer() && (*source == BOOL || is_plain_enum)) {
            return Ok(());
        }
        let advice = if source.is_reference() {
            "; dereference it with `*`".into()
        } else if *source == BOOL {
            "; write `f64::from(…)`".into()
        } else {
            self.reading(source)
        };
        let message = format!("cannot cast `{}` to `{}`{advice}", self.show(source), self.show(target));
        if source.head == Head::Never || data.is_some_and(|data| data.is_enum) {
            doubtful(position, message)
        } else {
            invalid(position, message)
        }
    }
}

/// `x ** 2` is parsed as `x * (*2)`, and then fails at the second `*`.
fn explain_power(binary: &syn::ExprBinary, error: Error) -> Error {
    let first = at(&binary.op);
    let is_power = matches!(binary.op, syn::BinOp::Mul(_))
        && error.message.ends_with("remove the `*`")
        && error.position == Position { column: first.column + 1, ..first };
    if is_power {
        Error { message: format!("Rust has no `**`; {POWERS}"), ..error }
    } else {
        error
    }
}

/// The standard operators also accept a shared reference to a number or `bool`.
fn strip_scalar_reference(ty: &Type) -> &Type {
    if ty.head == Head::Ref && ty.inner().is_scalar() {
        ty.inner()
    } else {
        ty
    }
}

/// The operand inside any parentheses, `-` and `!`, through which rustc passes the expected type.
fn core(expr: &syn::Expr) -> &syn::Expr {
    match without_parentheses(expr) {
        syn::Expr::Unary(unary) if !matches!(unary.op, syn::UnOp::Deref(_)) => core(&unary.expr),
        other => other,
    }
}

fn is_literal(expr: &syn::Expr) -> bool {
    matches!(core(expr), syn::Expr::Lit(_))
}

fn is_block(expr: &syn::Expr) -> bool {
    matches!(core(expr), syn::Expr::Block(_))
}
