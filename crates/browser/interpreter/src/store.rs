//! Overwrites a value in place, for a host that passes arguments millions of times.
//!
//! These functions are never inlined, so that they stay optimised when the host's crate isn't.

use crate::Value;
use std::rc::Rc;

impl Value {
    /// Makes this an integer.
    #[inline(never)]
    pub fn set_int(&mut self, n: i128) {
        std::mem::replace(self, Value::Int(n)).discard();
    }

    /// Makes this an `f64`.
    #[inline(never)]
    pub fn set_float(&mut self, x: f64) {
        std::mem::replace(self, Value::Float(x)).discard();
    }

    /// Makes this a `bool`.
    #[inline(never)]
    pub fn set_bool(&mut self, b: bool) {
        std::mem::replace(self, Value::Bool(b)).discard();
    }

    /// Makes this a record with `count` fields, and returns them for the caller to overwrite. It reuses the current
    /// fields if there are that many and nothing else refers to them.
    #[inline(never)]
    pub fn set_record(&mut self, variant: usize, count: usize) -> &mut [Value] {
        let is_reusable = match self {
            Value::Record(_, Some(fields)) => fields.len() == count && Rc::strong_count(fields) == 1,
            Value::Record(_, None) => count == 0,
            _ => false,
        };
        if !is_reusable {
            *self = Value::Record(variant, (count > 0).then(|| (0..count).map(|_| Value::UNIT).collect()));
        }
        let Value::Record(current, fields) = self else {
            unreachable!("this is now a record")
        };
        *current = variant;
        fields.as_mut().map_or(&mut [], Rc::make_mut)
    }

    /// Makes this a list, and calls `store` to overwrite the element at each index. It reuses the current elements if
    /// nothing else refers to the list.
    #[inline(never)]
    pub fn set_list(&mut self, length: usize, store: &dyn Fn(usize, &mut Value)) {
        if !matches!(self, Value::List(items) if Rc::strong_count(items) == 1) {
            *self = Value::list(Vec::new());
        }
        let Value::List(items) = self else {
            unreachable!("this is now a list")
        };
        let items = Rc::make_mut(items);
        items.resize_with(length, || Value::UNIT);
        for (index, item) in items.iter_mut().enumerate() {
            store(index, item);
        }
    }

    /// The integer, as a `u64`.
    ///
    /// # Panics
    ///
    /// If this is another kind of value, or is out of range.
    #[inline(never)]
    pub fn unsigned(&self) -> u64 {
        self.int().try_into().expect("the integer is a `u64`")
    }
}
