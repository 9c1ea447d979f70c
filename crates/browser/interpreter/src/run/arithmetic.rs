//! Arithmetic with overflow checks, as under `cargo test`.
//!
//! `int` is the type of the result if that is an integer.

use crate::Value;
use crate::operators::{BinaryOp, UnaryOp};
use crate::types::IntType;

/// The message of an arithmetic panic.
pub(crate) type Overflow = &'static str;

#[inline]
pub(crate) fn binary(op: BinaryOp, left: &Value, right: &Value, int: Option<IntType>) -> Result<Value, Overflow> {
    match (left, right, int) {
        (&Value::Int(a), &Value::Int(b), Some(int)) => integer(op, a, b, int).map(Value::Int),
        (&Value::Float(a), &Value::Float(b), _) => Ok(Value::Float(float(op, a, b))),
        (&Value::Bool(a), &Value::Bool(b), _) => Ok(Value::Bool(match op {
            BinaryOp::BitAnd => a & b,
            BinaryOp::BitOr => a | b,
            _ => a ^ b,
        })),
        _ => unreachable!("the operands are scalars of one kind"),
    }
}

#[inline]
pub(crate) fn integer(op: BinaryOp, a: i128, b: i128, int: IntType) -> Result<i128, Overflow> {
    let fit = |n: i128, overflow: Overflow| if int.contains(n) { Ok(n) } else { Err(overflow) };
    let is_valid_shift = || (0..i128::from(int.bits())).contains(&b);
    match op {
        BinaryOp::Add => fit(a + b, "attempt to add with overflow"),
        BinaryOp::Sub => fit(a - b, "attempt to subtract with overflow"),
        // Only a product of two `u64`s can wrap, and it then becomes negative.
        BinaryOp::Mul => fit(a.wrapping_mul(b), "attempt to multiply with overflow"),
        BinaryOp::Div if b == 0 => Err("attempt to divide by zero"),
        BinaryOp::Div => fit(a / b, "attempt to divide with overflow"),
        BinaryOp::Rem if b == 0 => Err("attempt to calculate the remainder with a divisor of zero"),
        BinaryOp::Rem if b == -1 && a == int.min() => Err("attempt to calculate the remainder with overflow"),
        BinaryOp::Rem => Ok(a % b),
        BinaryOp::BitAnd => Ok(a & b),
        BinaryOp::BitOr => Ok(a | b),
        BinaryOp::BitXor => Ok(a ^ b),
        BinaryOp::Shl if is_valid_shift() => Ok(int.wrap(a << b)),
        BinaryOp::Shl => Err("attempt to shift left with overflow"),
        BinaryOp::Shr if is_valid_shift() => Ok(a >> b),
        BinaryOp::Shr => Err("attempt to shift right with overflow"),
    }
}

#[inline]
pub(super) fn float(op: BinaryOp, a: f64, b: f64) -> f64 {
    match op {
        BinaryOp::Add => a + b,
        BinaryOp::Sub => a - b,
        BinaryOp::Mul => a * b,
        BinaryOp::Div => a / b,
        _ => libm::fmod(a, b),
    }
}

pub(crate) fn unary(op: UnaryOp, operand: &Value, int: Option<IntType>) -> Result<Value, Overflow> {
    match (operand, int) {
        (Value::Bool(b), _) => Ok(Value::Bool(!b)),
        (Value::Float(x), _) => Ok(Value::Float(-x)),
        (Value::Int(n), Some(int)) if op == UnaryOp::Not => Ok(Value::Int(int.wrap(!n))),
        (Value::Int(n), Some(int)) if int.contains(-n) => Ok(Value::Int(-n)),
        _ => Err("attempt to negate with overflow"),
    }
}

/// Converts to an integer type, or to `f64` if there is none.
pub(crate) fn cast(value: &Value, int: Option<IntType>) -> Value {
    let n = match (value, int) {
        (Value::Float(x), Some(int)) => return Value::Int(int.saturate(*x as i128)),
        (Value::Float(x), None) => return Value::Float(*x),
        (Value::Bool(b), _) => i128::from(*b),
        (Value::Record(variant, _), _) => *variant as i128,
        _ => value.int(),
    };
    match int {
        Some(int) => Value::Int(int.wrap(n)),
        // Converting from 64 bits is much faster than from 128.
        None => Value::Float(i64::try_from(n).map_or_else(|_| n as f64, |n| n as f64)),
    }
}
