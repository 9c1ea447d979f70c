//! Converts between Rust values and the interpreter's. The build script adds the designs' types.
//!
//! An answer has been type-checked before it runs, so a value of the wrong shape is a bug, and panics.
//!
//! Native builds barely optimise this crate, so each conversion leaves its work to the interpreter's.

use interpreter::Value;
use std::any::Any;

pub(super) trait ToValue {
    /// Overwrites `slot` and reuses its allocations, because a policy receives millions of observations.
    fn store(&self, slot: &mut Value);

    fn to_value(&self) -> Value {
        let mut value = Value::UNIT;
        self.store(&mut value);
        value
    }
}

pub(super) trait FromValue {
    fn from_value(value: &Value) -> Self;
}

/// The index of an enum's variant.
pub(super) fn variant(value: &Value) -> usize {
    match value {
        Value::Record(variant, _) => *variant,
        _ => panic!("{value:?} is not an enum"),
    }
}

/// An argument for a parameter of type `impl Into<f64>`.
pub(super) fn number(value: &Value) -> f64 {
    match value {
        Value::Int(integer) => *integer as f64,
        _ => value.float(),
    }
}

/// The copy of a struct with private fields that its value carries.
pub(super) fn whole<T: Any + Clone>(value: &Value) -> T {
    let foreign = value.parts().last().unwrap_or(value);
    foreign.downcast().cloned().expect("answers cannot construct this type")
}

macro_rules! integers {
    ($($integer:ty),*) => {$(
        impl ToValue for $integer {
            fn store(&self, slot: &mut Value) {
                slot.set_int(*self as i128);
            }
        }

        impl FromValue for $integer {
            fn from_value(value: &Value) -> Self {
                value.int().try_into().expect("the interpreter keeps integers in range")
            }
        }
    )*};
}

integers!(u8, u16, u32, u64, i8, i16, i32, i64);

// An answer's `usize` always has 64 bits, but WebAssembly's has 32. The maximum means "unbounded" in both.
impl ToValue for usize {
    fn store(&self, slot: &mut Value) {
        slot.set_int(if *self == usize::MAX {
            u64::MAX as i128
        } else {
            *self as i128
        });
    }
}

impl FromValue for usize {
    fn from_value(value: &Value) -> Self {
        value.int().try_into().unwrap_or(usize::MAX)
    }
}

impl ToValue for f64 {
    fn store(&self, slot: &mut Value) {
        slot.set_float(*self);
    }
}

impl FromValue for f64 {
    fn from_value(value: &Value) -> Self {
        value.float()
    }
}

impl ToValue for bool {
    fn store(&self, slot: &mut Value) {
        slot.set_bool(*self);
    }
}

impl FromValue for bool {
    fn from_value(value: &Value) -> Self {
        matches!(value, Value::Bool(true))
    }
}

impl ToValue for () {
    fn store(&self, slot: &mut Value) {
        slot.set_record(0, 0);
    }
}

impl FromValue for () {
    fn from_value(_: &Value) {}
}

impl ToValue for sim::Time {
    fn store(&self, slot: &mut Value) {
        slot.set_int(self.as_ns() as i128);
    }
}

impl FromValue for sim::Time {
    fn from_value(value: &Value) -> Self {
        sim::ns(value.unsigned())
    }
}

impl<T: ToValue> ToValue for Option<T> {
    fn store(&self, slot: &mut Value) {
        match self {
            Some(value) => value.store(&mut slot.set_record(1, 1)[0]),
            None => ().store(slot),
        }
    }
}

impl<T: FromValue> FromValue for Option<T> {
    fn from_value(value: &Value) -> Self {
        value.parts().first().map(T::from_value)
    }
}

impl<T: ToValue> ToValue for [T] {
    fn store(&self, slot: &mut Value) {
        slot.set_list(self.len(), &|index, item| self[index].store(item));
    }
}

impl<T: ToValue, const N: usize> ToValue for [T; N] {
    fn store(&self, slot: &mut Value) {
        <[T]>::store(self, slot);
    }
}

impl<T: FromValue, const N: usize> FromValue for [T; N] {
    fn from_value(value: &Value) -> Self {
        std::array::from_fn(|index| T::from_value(&value.parts()[index]))
    }
}

impl<T: FromValue> FromValue for Vec<T> {
    fn from_value(value: &Value) -> Self {
        value.parts().iter().map(T::from_value).collect()
    }
}

/// Leaks the list. Only an attack has such a field, and a test builds it just a few times.
impl<T: FromValue> FromValue for &'static [T] {
    fn from_value(value: &Value) -> Self {
        Vec::from_value(value).leak()
    }
}
