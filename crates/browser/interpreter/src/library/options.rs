//! The methods of `Option`.

use super::{Call, Library, Members};
use crate::Value::{self, Bool};
use crate::run::{Exit, Outcome, Pointer};

pub(super) fn declare(library: &mut Library) {
    let mut option = library.members_of("Option<T>");
    option.method("fn is_some(&self) -> bool", |call| Ok(Bool(contents(call).is_some())));
    option.method("fn is_none(&self) -> bool", |call| Ok(Bool(contents(call).is_none())));
    option.method("fn is_some_and(self, f: impl Fn(T) -> bool) -> bool", |call| {
        Ok(map(call, 1)?.unwrap_or(Bool(false)))
    });
    option.method("fn is_none_or(self, f: impl Fn(T) -> bool) -> bool", |call| {
        Ok(map(call, 1)?.unwrap_or(Bool(true)))
    });
    option.method("fn as_ref(&self) -> Option<&T>", |call| Ok(call.take(0)));

    option.method("fn unwrap(self) -> T", |call| {
        contents(call).ok_or_else(|| Exit::panic("called `Option::unwrap()` on a `None` value"))
    });
    option.method("fn expect(self, message: &str) -> T", |call| {
        let Value::Str(message) = &call.args[1] else {
            unreachable!("the message is a string")
        };
        contents(call).ok_or_else(|| Exit::panic(&**message))
    });
    option.method("fn unwrap_or(self, default: T) -> T", |call| {
        Ok(contents(call).unwrap_or_else(|| call.take(1)))
    });
    option.method("fn unwrap_or_else(self, f: impl Fn() -> T) -> T", |call| {
        contents(call).map_or_else(|| call.apply(1, &[]), Ok)
    });
    option.method("fn unwrap_or_default<T: Default>(self) -> T", |call| {
        contents(call).map_or_else(|| call.machine.default_value(call.result), Ok)
    });

    option.method("fn map(self, f: impl Fn(T) -> U) -> Option<U>", |call| {
        map(call, 1).map(Value::option)
    });
    option.method("fn map_or(self, default: U, f: impl Fn(T) -> U) -> U", |call| {
        Ok(map(call, 2)?.unwrap_or_else(|| call.take(1)))
    });
    option.method(
        "fn map_or_else(self, default: impl Fn() -> U, f: impl Fn(T) -> U) -> U",
        |call| map(call, 2)?.map_or_else(|| call.apply(1, &[]), Ok),
    );
    option.method("fn and_then(self, f: impl Fn(T) -> Option<U>) -> Option<U>", |call| {
        Ok(map(call, 1)?.unwrap_or(Value::option(None)))
    });
    option.method("fn filter(self, f: impl Fn(&T) -> bool) -> Self", |call| {
        Ok(if map(call, 1)?.is_some_and(|keep| keep.is_true()) {
            call.take(0)
        } else {
            Value::option(None)
        })
    });
    option.method("fn or(self, other: Self) -> Self", |call| {
        Ok(if contents(call).is_some() {
            call.take(0)
        } else {
            call.take(1)
        })
    });
    option.method("fn or_else(self, f: impl Fn() -> Self) -> Self", |call| {
        if contents(call).is_some() {
            Ok(call.take(0))
        } else {
            call.apply(1, &[])
        }
    });

    option.method("fn take(&mut self) -> Self", |call| {
        Ok(std::mem::replace(&mut call.args[0], Value::option(None)))
    });
    option.method("fn replace(&mut self, value: T) -> Self", |call| {
        let new = Value::option(Some(call.take(1)));
        Ok(std::mem::replace(&mut call.args[0], new))
    });

    declare_conversions(&mut option);
    declare_pointers(&mut option);
    library
        .members_of("Option<Option<T>>")
        .method("fn flatten(self) -> Option<T>", |call| {
            Ok(contents(call).unwrap_or(Value::option(None)))
        });

    let mut borrowed = library.members_of("Option<&T>");
    borrowed.method("fn copied<T: Copy>(self) -> Option<T>", |call| Ok(call.take(0)));
    borrowed.method("fn cloned<T: Clone>(self) -> Option<T>", |call| Ok(call.take(0)));
}

fn declare_conversions(option: &mut Members) {
    option.method("fn iter(&self) -> ReversibleIter<&T>", |call| Ok(call.take(0)));
    option.method("fn into_iter(self) -> ReversibleIter<T>", |call| Ok(call.take(0)));
    option.method("fn and(self, other: Option<U>) -> Option<U>", |call| {
        Ok(call.take(usize::from(contents(call).is_some())))
    });
    option.method("fn zip(self, other: Option<U>) -> Option<(T, U)>", |call| {
        let both = contents(call).zip(call.args[1].as_option().cloned());
        Ok(Value::option(
            both.map(|(first, second)| Value::record(0, [first, second])),
        ))
    });
    option.method("fn ok_or(self, error: U) -> Result<T, U>", |call| {
        Ok(Value::result(contents(call).ok_or(call.take(1))))
    });
    option.method("fn ok_or_else(self, f: impl Fn() -> U) -> Result<T, U>", |call| {
        Ok(Value::result(match contents(call) {
            Some(value) => Ok(value),
            None => Err(call.apply(1, &[])?),
        }))
    });
}

fn declare_pointers(option: &mut Members) {
    option.method("fn as_mut(&mut self) -> Option<&mut T>", |call| {
        super::lists::part_mut(call, 0)
    });
    option.method("fn take_if(&mut self, f: impl Fn(&mut T) -> bool) -> Self", |call| {
        let [option, test, _] = &mut call.args;
        let is_taken = option.as_option().is_some()
            && call
                .machine
                .with_pointer(option, |machine, pointer| machine.apply(test, &[pointer.join(&[0])]))?
                .is_true();
        Ok(if is_taken { call.take(0) } else { Value::option(None) })
    });
    option.method("fn insert(&mut self, value: T) -> &mut T", |call| {
        let value = call.take(1);
        insert(call, value)
    });
    option.method("fn get_or_insert(&mut self, value: T) -> &mut T", |call| {
        get_or_insert(call, |call| Ok(call.take(1)))
    });
    option.method(
        "fn get_or_insert_with(&mut self, f: impl Fn() -> T) -> &mut T",
        |call| get_or_insert(call, |call| call.apply(1, &[])),
    );
    option.method("fn get_or_insert_default<T: Default>(&mut self) -> &mut T", |call| {
        get_or_insert(call, |call| call.machine.default_value(call.result.inner()))
    });
}

fn insert(call: &mut Call, value: Value) -> Outcome {
    *call.machine.target(Pointer::of(&call.args[0])) = Value::option(Some(value));
    Ok(call.pointer().join(&[0]))
}

fn get_or_insert(call: &mut Call, make: super::Builtin) -> Outcome {
    if call.pointed_parts().is_empty() {
        make(call).and_then(|value| insert(call, value))
    } else {
        Ok(call.pointer().join(&[0]))
    }
}

fn contents(call: &Call) -> Option<Value> {
    call.args[0].as_option().cloned()
}

/// Applies the closure that is argument `index` to the contents, if there are any.
fn map(call: &mut Call, index: usize) -> Outcome<Option<Value>> {
    contents(call).map(|value| call.apply(index, &[value])).transpose()
}
