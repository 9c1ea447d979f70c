//! `Duration`, which is stored as a number of nanoseconds.

use super::{Call, Library, Members};
use crate::Value::{self, Bool, Float, Int};
use crate::definitions::HostOperator;
use crate::host::HostFunction;
use crate::operators::{BinaryOp, Operator};
use crate::run::{Exit, Outcome};
use crate::traits::Trait;
use crate::types::{Head, IntType, Type};
use std::time::{Duration, TryFromFloatSecsError};

/// The subset has no `u128`, so these are declared with `u64` and allowed only directly inside a cast.
pub(crate) const RETURN_U128: [&str; 3] = ["as_millis", "as_micros", "as_nanos"];

const MICROSECOND: i128 = 1_000;
const MILLISECOND: i128 = 1_000_000;
const SECOND: i128 = 1_000_000_000;
const MAX: i128 = Duration::MAX.as_nanos() as i128;

pub(super) fn declare(library: &mut Library) {
    let data = library.data(
        "std::time",
        "Duration",
        "#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)] struct Duration(u64);",
    );
    data.traits.push(Trait::Sum);
    data.debug = Some(|value, f| std::fmt::Debug::fmt(&native(value), f));
    declare_float_error(library);
    let mut duration = library.members_of("Duration");
    duration.constant("ZERO", None, |_| Ok(Int(0)));
    duration.constant("MAX", None, |_| Ok(Int(MAX)));
    declare_conversions(&mut duration);
    declare_arithmetic(&mut duration);
    declare_operators(duration.library, &duration.owner);
}

/// The error is stored as the number that was rejected, from which `std` can make it again to print it.
fn declare_float_error(library: &mut Library) {
    fn native(value: &Value) -> TryFromFloatSecsError {
        Duration::try_from_secs_f64(value.float()).expect_err("this number was rejected")
    }
    let error = library.data(
        "std::time",
        "TryFromFloatSecsError",
        "#[derive(Clone, Debug, PartialEq)] struct TryFromFloatSecsError(f64);",
    );
    error.traits.extend([Trait::Display, Trait::Eq]);
    error.debug = Some(|value, f| std::fmt::Debug::fmt(&native(value), f));
    error.display = Some(|value, f| std::fmt::Display::fmt(&native(value), f));
}

fn declare_conversions(duration: &mut Members) {
    duration.method("const fn new(seconds: u64, nanoseconds: u32) -> Self", |call| {
        let total = checked(call.int(0) * SECOND + call.int(1));
        total
            .as_option()
            .cloned()
            .ok_or_else(|| Exit::panic("overflow in Duration::new"))
    });
    duration.method("const fn from_secs(n: u64) -> Self", |call| {
        Ok(Int(call.int(0) * SECOND))
    });
    duration.method("const fn from_millis(n: u64) -> Self", |call| {
        Ok(Int(call.int(0) * MILLISECOND))
    });
    duration.method("const fn from_micros(n: u64) -> Self", |call| {
        Ok(Int(call.int(0) * MICROSECOND))
    });
    duration.method("const fn from_nanos(n: u64) -> Self", |call| Ok(call.take(0)));
    duration.method("fn from_secs_f64(seconds: f64) -> Self", |call| {
        from_seconds(call.float(0))
    });
    duration.method(
        "fn try_from_secs_f64(seconds: f64) -> Result<Self, TryFromFloatSecsError>",
        |call| {
            let seconds = call.float(0);
            // Errors of one kind are equal, so one number stands for each kind.
            let rejected = Float(if seconds < 0.0 { -1.0 } else { f64::INFINITY });
            Ok(Value::result(from_seconds(seconds).or(Err(rejected))))
        },
    );
    duration.method("const fn as_secs(&self) -> u64", |call| Ok(Int(call.int(0) / SECOND)));
    duration.method("const fn as_millis(&self) -> u64", |call| {
        Ok(Int(call.int(0) / MILLISECOND))
    });
    duration.method("const fn as_micros(&self) -> u64", |call| {
        Ok(Int(call.int(0) / MICROSECOND))
    });
    duration.method("const fn as_nanos(&self) -> u64", |call| Ok(call.take(0)));
    duration.method("const fn as_secs_f64(&self) -> f64", |call| Ok(Float(seconds(call))));
    duration.method("const fn is_zero(&self) -> bool", |call| Ok(Bool(call.int(0) == 0)));
}

fn declare_arithmetic(duration: &mut Members) {
    duration.method("fn mul_f64(self, factor: f64) -> Self", |call| {
        from_seconds(seconds(call) * call.float(1))
    });
    duration.method("fn div_f64(self, divisor: f64) -> Self", |call| {
        from_seconds(seconds(call) / call.float(1))
    });
    duration.method("fn div_duration_f64(self, other: Self) -> f64", |call| {
        Ok(Float(native(&call.args[0]).div_duration_f64(native(&call.args[1]))))
    });
    duration.method("fn abs_diff(self, other: Self) -> Self", |call| {
        Ok(Int((call.int(0) - call.int(1)).abs()))
    });
    duration.method("fn checked_add(self, other: Self) -> Option<Self>", |call| {
        Ok(add(&call.args))
    });
    duration.method("fn checked_sub(self, other: Self) -> Option<Self>", |call| {
        Ok(subtract(&call.args))
    });
    duration.method("fn checked_mul(self, factor: u32) -> Option<Self>", |call| {
        Ok(multiply(&call.args))
    });
    duration.method("fn saturating_add(self, other: Self) -> Self", |call| {
        Ok(Int(MAX.min(call.int(0) + call.int(1))))
    });
    duration.method("fn saturating_sub(self, other: Self) -> Self", |call| {
        Ok(Int(0.max(call.int(0) - call.int(1))))
    });
    duration.method("fn saturating_mul(self, factor: u32) -> Self", |call| {
        Ok(Int(MAX.min(call.int(0) * call.int(1))))
    });
}

fn declare_operators(library: &mut Library, duration: &Type) {
    let scalar = &Head::Int(IntType::U32).plain();
    let too_long = "overflow when multiplying duration by scalar";
    let operators: [(_, _, _, HostFunction, _); 5] = [
        (BinaryOp::Add, duration, duration, add, "overflow when adding durations"),
        (
            BinaryOp::Sub,
            duration,
            duration,
            subtract,
            "overflow when subtracting durations",
        ),
        (BinaryOp::Mul, duration, scalar, multiply, too_long),
        (BinaryOp::Mul, scalar, duration, multiply, too_long),
        (
            BinaryOp::Div,
            duration,
            scalar,
            divide,
            "divide by zero error when dividing duration by scalar",
        ),
    ];
    for (op, left, right, code, message) in operators {
        let assignment = (left == duration).then_some(Operator::Assign(op));
        for operator in [Operator::Binary(op)].into_iter().chain(assignment) {
            let (left, right, result) = (left.clone(), right.clone(), duration.clone());
            library
                .defs
                .operators
                .push(HostOperator { operator, left, right, result, code, overflow: Some(message) });
        }
    }
}

fn native(value: &Value) -> Duration {
    Duration::new((value.int() / SECOND) as u64, (value.int() % SECOND) as u32)
}

fn seconds(call: &Call) -> f64 {
    native(&call.args[0]).as_secs_f64()
}

fn from_seconds(seconds: f64) -> Outcome {
    let duration = Duration::try_from_secs_f64(seconds).map_err(|error| Exit::panic(error.to_string()))?;
    Ok(Int(duration.as_nanos() as i128))
}

fn checked(nanoseconds: i128) -> Value {
    Value::option((0..=MAX).contains(&nanoseconds).then_some(Int(nanoseconds)))
}

fn add(args: &[Value]) -> Value {
    checked(args[0].int() + args[1].int())
}

fn subtract(args: &[Value]) -> Value {
    checked(args[0].int() - args[1].int())
}

fn multiply(args: &[Value]) -> Value {
    checked(args[0].int() * args[1].int())
}

fn divide(args: &[Value]) -> Value {
    Value::option(args[0].int().checked_div(args[1].int()).map(Int))
}
