//! The methods of the integer types.

use super::{Builtin, Call, Library, Members};
use crate::Value::{self, Bool, Int};
use crate::operators::{BinaryOp, UnaryOp};
use crate::run::{Exit, Outcome, arithmetic};
use crate::traits::Trait;
use crate::types::{Head, IntType};

pub(super) fn declare(library: &mut Library) {
    declare_widths(library);
    let mut int = library.members_of("T");
    declare_bits(&mut int);
    int.constant("MIN", Some(Trait::Integer), |call| Ok(Int(result_type(call).min())));
    int.constant("MAX", Some(Trait::Integer), |call| Ok(Int(result_type(call).max())));

    int.method("fn abs<T: Signed>(self) -> T", abs);
    int.method("fn signum<T: Signed>(self) -> T", |call| Ok(Int(call.int(0).signum())));
    int.method("fn abs_diff<T: Unsigned>(self, other: T) -> T", |call| {
        Ok(Int((call.int(0) - call.int(1)).abs()))
    });
    int.method("fn isqrt<T: Unsigned>(self) -> T", |call| Ok(Int(call.int(0).isqrt())));
    int.method("fn is_multiple_of<T: Unsigned>(self, other: T) -> bool", |call| {
        Ok(Bool(call.int(0).checked_rem(call.int(1)).unwrap_or(call.int(0)) == 0))
    });
    int.method("fn div_ceil<T: Unsigned>(self, other: T) -> T", |call| {
        let quotient = operate(call, BinaryOp::Div).map_err(Exit::panic)?;
        Ok(Int(quotient + i128::from(call.int(0) % call.int(1) != 0)))
    });
    int.method("fn rem_euclid<T: Integer>(self, other: T) -> T", |call| {
        operate(call, BinaryOp::Rem).map_err(Exit::panic)?;
        Ok(Int(call.int(0).rem_euclid(call.int(1))))
    });
    int.method("fn div_euclid<T: Integer>(self, other: T) -> T", |call| {
        operate(call, BinaryOp::Div).map_err(Exit::panic)?;
        Ok(Int(call.int(0).div_euclid(call.int(1))))
    });
    int.method("fn midpoint<T: Integer>(self, other: T) -> T", |call| {
        Ok(Int((call.int(0) + call.int(1)) / 2))
    });
    int.method("const fn pow<T: Integer>(self, exponent: u32) -> T", |call| {
        checked_pow(call).ok_or_else(|| Exit::panic("attempt to exponentiate with overflow"))
    });

    int.method("fn checked_add<T: Integer>(self, other: T) -> Option<T>", |call| {
        checked(call, BinaryOp::Add)
    });
    int.method("fn checked_sub<T: Integer>(self, other: T) -> Option<T>", |call| {
        checked(call, BinaryOp::Sub)
    });
    int.method("fn checked_mul<T: Integer>(self, other: T) -> Option<T>", |call| {
        checked(call, BinaryOp::Mul)
    });
    int.method("fn checked_div<T: Integer>(self, other: T) -> Option<T>", |call| {
        checked(call, BinaryOp::Div)
    });
    int.method("fn checked_pow<T: Integer>(self, exponent: u32) -> Option<T>", |call| {
        Ok(Value::option(checked_pow(call)))
    });

    int.method("fn saturating_add<T: Integer>(self, other: T) -> T", |call| {
        saturated(call, i128::saturating_add)
    });
    int.method("fn saturating_sub<T: Integer>(self, other: T) -> T", |call| {
        saturated(call, i128::saturating_sub)
    });
    int.method("fn saturating_mul<T: Integer>(self, other: T) -> T", |call| {
        saturated(call, i128::saturating_mul)
    });
    int.method("fn saturating_pow<T: Integer>(self, exponent: u32) -> T", |call| {
        saturated(call, |base, exponent| base.saturating_pow(exponent as u32))
    });

    int.method("fn wrapping_add<T: Integer>(self, other: T) -> T", |call| {
        wrapped(call, i128::wrapping_add)
    });
    int.method("fn wrapping_sub<T: Integer>(self, other: T) -> T", |call| {
        wrapped(call, i128::wrapping_sub)
    });
    int.method("fn wrapping_mul<T: Integer>(self, other: T) -> T", |call| {
        wrapped(call, i128::wrapping_mul)
    });
}

/// A constant's code sees only its own type, which is `u32` here, so each integer type needs its own `BITS`.
fn declare_widths(library: &mut Library) {
    for int in IntType::ALL {
        let code: Builtin = match int.bits() {
            8 => |_| Ok(Int(8)),
            16 => |_| Ok(Int(16)),
            32 => |_| Ok(Int(32)),
            _ => |_| Ok(Int(64)),
        };
        let (owner, ty) = (Head::Int(int).plain(), Head::Int(IntType::U32).plain());
        library.declare_constant(Some(&owner), "BITS", ty, code);
    }
}

fn declare_bits(int: &mut Members) {
    int.method("fn count_ones<T: Unsigned>(self) -> u32", |call| {
        Ok(Int(call.int(0).count_ones().into()))
    });
    int.method("fn count_zeros<T: Unsigned>(self) -> u32", |call| {
        Ok(Int((receiver_bits(call) - call.int(0).count_ones()).into()))
    });
    int.method("fn trailing_ones<T: Unsigned>(self) -> u32", |call| {
        Ok(Int(call.int(0).trailing_ones().into()))
    });
    int.method("fn trailing_zeros<T: Unsigned>(self) -> u32", |call| {
        Ok(Int(call.int(0).trailing_zeros().min(receiver_bits(call)).into()))
    });
    int.method("fn leading_zeros<T: Unsigned>(self) -> u32", |call| {
        let unused = i128::BITS - receiver_bits(call);
        Ok(Int((call.int(0).leading_zeros() - unused).into()))
    });
    int.method("fn ilog2<T: Integer>(self) -> u32", |call| {
        match call.int(0).checked_ilog2() {
            Some(log) => Ok(Int(log.into())),
            None => Err(Exit::panic("argument of integer logarithm must be positive")),
        }
    });
    int.method("fn checked_shl<T: Integer>(self, bits: u32) -> Option<T>", |call| {
        checked(call, BinaryOp::Shl)
    });
    int.method("fn rotate_left<T: Unsigned>(self, bits: u32) -> T", |call| {
        rotate_left(call, call.int(1))
    });
    int.method("fn rotate_right<T: Unsigned>(self, bits: u32) -> T", |call| {
        rotate_left(call, -call.int(1))
    });
}

fn rotate_left(call: &Call, bits: i128) -> Outcome {
    let (n, int) = (call.int(0), result_type(call));
    let bits = bits.rem_euclid(int.bits().into()) as u32;
    Ok(Int(int.wrap(n << bits | n >> (int.bits() - bits))))
}

fn receiver_bits(call: &Call) -> u32 {
    call.receiver.int().expect("the receiver is an integer").bits()
}

/// The integer type that the call returns, alone or in an `Option`.
fn result_type(call: &Call) -> IntType {
    let ty = if call.result.head == Head::Option {
        call.result.inner()
    } else {
        call.result
    };
    ty.int().expect("the result is an integer")
}

fn operate(call: &Call, op: BinaryOp) -> Result<i128, arithmetic::Overflow> {
    arithmetic::integer(op, call.int(0), call.int(1), result_type(call))
}

fn abs(call: &mut Call) -> Outcome {
    if call.int(0) >= 0 {
        return Ok(call.take(0));
    }
    arithmetic::unary(UnaryOp::Negate, &call.args[0], call.result.int()).map_err(Exit::panic)
}

fn checked(call: &Call, op: BinaryOp) -> Outcome {
    Ok(Value::option(operate(call, op).ok().map(Int)))
}

fn checked_pow(call: &Call) -> Option<Value> {
    call.int(0)
        .checked_pow(call.int(1) as u32)
        .filter(|&power| result_type(call).contains(power))
        .map(Int)
}

fn saturated(call: &Call, operation: fn(i128, i128) -> i128) -> Outcome {
    Ok(Int(result_type(call).saturate(operation(call.int(0), call.int(1)))))
}

fn wrapped(call: &Call, operation: fn(i128, i128) -> i128) -> Outcome {
    Ok(Int(result_type(call).wrap(operation(call.int(0), call.int(1)))))
}
