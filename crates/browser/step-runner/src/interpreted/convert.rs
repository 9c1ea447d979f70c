//! Converts between Rust values and the interpreter's. The build script adds the designs' types.
//!
//! An answer has been type-checked before it runs, so a value of the wrong shape is a bug, and panics.

use interpreter::Value;
use std::any::Any;
use std::rc::Rc;

pub(super) trait ToValue {
    fn to_value(&self) -> Value;

    /// Overwrites `slot`. Structs and lists reuse its allocation, because a policy receives millions of observations.
    fn store(&self, slot: &mut Value) {
        *slot = self.to_value();
    }
}

pub(super) trait FromValue {
    fn from_value(value: &Value) -> Self;
}

pub(super) fn record<const N: usize>(variant: usize, fields: [Value; N]) -> Value {
    Value::Record(variant, Some(Rc::new(fields)))
}

/// The fields of a struct's value, if it has `N` and nothing else refers to them.
pub(super) fn reusable<const N: usize>(slot: &mut Value) -> Option<&mut [Value; N]> {
    match slot {
        Value::Record(0, Some(fields)) => Rc::get_mut(fields)?.try_into().ok(),
        _ => None,
    }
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
            fn to_value(&self) -> Value {
                Value::Int((*self).into())
            }

            fn store(&self, slot: &mut Value) {
                match slot {
                    Value::Int(integer) => *integer = (*self).into(),
                    _ => *slot = self.to_value(),
                }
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
    fn to_value(&self) -> Value {
        match *self {
            usize::MAX => u64::MAX.to_value(),
            count => (count as u64).to_value(),
        }
    }
}

impl FromValue for usize {
    fn from_value(value: &Value) -> Self {
        value.int().try_into().unwrap_or(usize::MAX)
    }
}

impl ToValue for f64 {
    fn to_value(&self) -> Value {
        Value::Float(*self)
    }
}

impl FromValue for f64 {
    fn from_value(value: &Value) -> Self {
        value.float()
    }
}

impl ToValue for bool {
    fn to_value(&self) -> Value {
        Value::Bool(*self)
    }
}

impl FromValue for bool {
    fn from_value(value: &Value) -> Self {
        matches!(value, Value::Bool(true))
    }
}

impl ToValue for () {
    fn to_value(&self) -> Value {
        Value::UNIT
    }
}

impl FromValue for () {
    fn from_value(_: &Value) {}
}

impl ToValue for sim::Time {
    fn to_value(&self) -> Value {
        self.as_ns().to_value()
    }

    fn store(&self, slot: &mut Value) {
        self.as_ns().store(slot);
    }
}

impl FromValue for sim::Time {
    fn from_value(value: &Value) -> Self {
        sim::ns(u64::from_value(value))
    }
}

impl<T: ToValue> ToValue for Option<T> {
    fn to_value(&self) -> Value {
        Value::option(self.as_ref().map(T::to_value))
    }
}

impl<T: FromValue> FromValue for Option<T> {
    fn from_value(value: &Value) -> Self {
        value.parts().first().map(T::from_value)
    }
}

impl<T: ToValue> ToValue for [T] {
    fn to_value(&self) -> Value {
        Value::List(Rc::new(self.iter().map(T::to_value).collect()))
    }

    fn store(&self, slot: &mut Value) {
        if let Value::List(items) = slot
            && let Some(items) = Rc::get_mut(items)
        {
            items.resize(self.len(), Value::UNIT);
            self.iter().zip(items).for_each(|(item, slot)| item.store(slot));
        } else {
            *slot = self.to_value();
        }
    }
}

impl<T: ToValue, const N: usize> ToValue for [T; N] {
    fn to_value(&self) -> Value {
        self[..].to_value()
    }

    fn store(&self, slot: &mut Value) {
        self[..].store(slot);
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
