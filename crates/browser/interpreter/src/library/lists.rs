//! The methods of slices, arrays, `Vec` and `VecDeque`.

use super::sorting::{sort, sort_by_key};
use super::{Builtin, Call, Library, Members};
use crate::Value::{self, Bool};
use crate::run::{Adaptor, Cursor, Exit, Outcome, Pointer, RangeKind, adapt};
use crate::types::Head;
use std::rc::Rc;

pub(super) fn declare(library: &mut Library) {
    declare_slice(library);
    declare_vec(library);
    declare_deque(library);
}

/// The methods that slices and `VecDeque` share.
fn declare_access(list: &mut Members) {
    list.method("fn len(&self) -> usize", |call| {
        Ok(Value::from_index(items(call).len()))
    });
    list.method("fn is_empty(&self) -> bool", |call| Ok(Bool(items(call).is_empty())));
    list.method("fn get<U: Index>(&self, index: U) -> Option<&T>", |call| {
        Ok(Value::option(items(call).get(call.args[1].index()).cloned()))
    });
    list.method("fn contains<T: PartialEq>(&self, item: &T) -> bool", |call| {
        call.machine.traverse(&call.args[0])?;
        Ok(Bool(items(call).contains(&call.args[1])))
    });
    list.method("fn iter(&self) -> ReversibleIter<&T>", |call| Ok(call.take(0)));
    list.method("fn iter_mut(&mut self) -> ReversibleIter<&mut T>", |call| {
        let bounds = [0, call.pointed_parts().len()].map(Value::from_index);
        adapt(
            Adaptor::Elements,
            Value::record(RangeKind::Exclusive as usize, bounds),
            call.take(0),
        )
    });
    list.method("fn get_mut<U: Index>(&mut self, index: U) -> Option<&mut T>", |call| {
        part_mut(call, call.args[1].index())
    });
    list.method(
        "fn partition_point(&self, f: impl Fn(&T) -> bool) -> usize",
        partition_point,
    );
}

/// The methods that `Vec` and `VecDeque` share.
fn declare_resizing(list: &mut Members) {
    list.method("const fn new() -> Self", |_| Ok(Value::list(Vec::new())));
    list.method("fn with_capacity(capacity: usize) -> Self", |call| {
        call.machine.grow(usize::MAX, call.args[0].index())?;
        Ok(Value::list(Vec::new()))
    });
    list.method("fn into_iter(self) -> ReversibleIter<T>", |call| Ok(call.take(0)));
    list.method("fn clear(&mut self)", |call| change(call, 0, Vec::clear));
    list.method("fn truncate(&mut self, length: usize)", |call| {
        let length = call.args[1].index();
        change(call, 0, |items| items.truncate(length))
    });
    list.method("fn resize<T: Clone>(&mut self, length: usize, value: T)", |call| {
        let (length, value) = (call.args[1].index(), call.take(2));
        call.machine.grow(items(call).len(), length)?;
        change(call, 0, |items| items.resize(length, value))
    });
    list.method("fn resize_with(&mut self, length: usize, f: impl Fn() -> T)", |call| {
        let length = call.args[1].index();
        while items(call).len() < length {
            let item = call.apply(2, &[])?;
            push(call, item)?;
        }
        change(call, 0, |items| items.truncate(length))
    });
    list.method("fn append(&mut self, other: &mut Self)", |call| {
        extend(call)?;
        call.args[1] = Value::list(Vec::new());
        Ok(Value::UNIT)
    });
    list.method("fn retain_mut(&mut self, f: impl Fn(&mut T) -> bool)", |call| {
        retain_mut(call, |_, item| vec![item.join(&[])])
    });
    list.method("fn extend<T: Element<V>>(&mut self, items: Iter<V>)", extend);
    list.method("fn retain(&mut self, f: impl Fn(&T) -> bool)", retain);
}

fn declare_slice(library: &mut Library) {
    let mut slice = library.members_of("[T]");
    declare_access(&mut slice);
    slice.method("fn first(&self) -> Option<&T>", first);
    slice.method("fn last(&self) -> Option<&T>", last);
    slice.method("fn first_mut(&mut self) -> Option<&mut T>", |call| part_mut(call, 0));
    slice.method("fn last_mut(&mut self) -> Option<&mut T>", last_mut);
    slice.method(
        "fn binary_search<T: Ord>(&self, item: &T) -> Result<usize, usize>",
        |call| {
            let found = super::maps::search(call.machine, &call.args[0], &call.args[1], |item| item)?;
            Ok(Value::result(found.map(Value::from_index).map_err(Value::from_index)))
        },
    );
    slice.method("fn chunks(&self, size: usize) -> Iter<&[T]>", |call| {
        match call.int(1) {
            0 => Err(Exit::panic("chunk size must be non-zero")),
            _ => adapt(Adaptor::Chunks, call.take(0), call.take(1)),
        }
    });
    slice.method("fn to_vec<T: Clone>(&self) -> Vec<T>", |call| Ok(call.take(0)));
    slice.method("fn windows(&self, size: usize) -> Iter<&[T]>", |call| {
        match call.int(1) {
            0 => Err(Exit::panic("window size must be non-zero")),
            _ => adapt(Adaptor::Windows, call.take(0), call.take(1)),
        }
    });

    slice.method("fn swap(&mut self, a: usize, b: usize)", |call| {
        let (a, b) = (existing_index(call, 1)?, existing_index(call, 2)?);
        change(call, 0, |items| items.swap(a, b))
    });
    slice.method("fn reverse(&mut self)", |call| {
        change(call, items(call).len(), |items| items.reverse())
    });
    slice.method("fn rotate_left(&mut self, mid: usize)", |call| {
        rotate(call, "mid", <[Value]>::rotate_left)
    });
    slice.method("fn rotate_right(&mut self, k: usize)", |call| {
        rotate(call, "k", <[Value]>::rotate_right)
    });
    slice.method("fn fill<T: Clone>(&mut self, value: T)", |call| {
        let value = call.take(1);
        change(call, items(call).len(), |items| items.fill(value))
    });
    slice.method("fn sort<T: Ord>(&mut self)", |call| sort(call, Call::compare));
    // Values that derive `Ord` and compare equal are identical, so stability makes no difference.
    slice.method("fn sort_unstable<T: Ord>(&mut self)", |call| sort(call, Call::compare));
    // Rust leaves the order of ties in an unstable sort unspecified, so a stable sort serves for both.
    for name in ["sort_by", "sort_unstable_by"] {
        slice.method(
            &format!("fn {name}(&mut self, f: impl Fn(&T, &T) -> Ordering)"),
            |call| sort(call, |call, a, b| call.compare_with(1, a, b)),
        );
    }
    for name in ["sort_by_key", "sort_unstable_by_key"] {
        slice.method(
            &format!("fn {name}<U: Ord>(&mut self, f: impl Fn(&T) -> U)"),
            // Rust starts by comparing the second item with the first.
            |call| sort_by_key(call, [1, 0]),
        );
    }
    slice.method(
        "fn sort_by_cached_key<U: Ord>(&mut self, f: impl Fn(&T) -> U)",
        |call| sort_by_key(call, [0, 1]),
    );
}

fn declare_vec(library: &mut Library) {
    let mut array = library.members_of("[T; 0]");
    array.method("fn map(self, f: impl Fn(T) -> U) -> [U; 0]", |call| {
        let array = call.take(0);
        call.machine.allocate(array.parts().len())?;
        let mapped = array
            .parts()
            .iter()
            .map(|item| call.apply(1, std::slice::from_ref(item)));
        mapped.collect::<Outcome<_>>().map(Value::list)
    });
    array.method("fn into_iter(self) -> ReversibleIter<T>", |call| Ok(call.take(0)));
    library
        .members_of("&Vec<T>")
        .method("fn into_iter(self) -> ReversibleIter<&T>", |call| Ok(call.take(0)));

    let mut vec = library.members_of("Vec<T>");
    declare_resizing(&mut vec);
    vec.method("fn push(&mut self, item: T)", push_back);
    vec.method("fn pop(&mut self) -> Option<T>", pop_back);
    vec.method(
        "fn pop_if(&mut self, f: impl Fn(&mut T) -> bool) -> Option<T>",
        pop_back_if,
    );
    vec.method("fn as_slice(&self) -> &[T]", |call| Ok(call.take(0)));
    vec.method("fn insert(&mut self, index: usize, item: T)", insert);
    vec.method("fn remove(&mut self, index: usize) -> T", remove);
    vec.method("fn swap_remove(&mut self, index: usize) -> T", |call| {
        let (index, length) = (call.args[1].index(), items(call).len());
        if index >= length {
            return Err(Exit::panic(format!(
                "swap_remove index (is {}) should be < len (is {length})",
                call.int(1)
            )));
        }
        Ok(items_mut(call)?.swap_remove(index))
    });
    vec.method("fn extend_from_slice<T: Clone>(&mut self, items: &[T])", extend);
    vec.method("fn dedup<T: PartialEq>(&mut self)", |call| {
        call.machine.traverse(&call.args[0])?;
        change(call, 0, Vec::dedup)
    });
}

fn declare_deque(library: &mut Library) {
    library.generic_type("std::collections", "VecDeque", Head::Deque);
    let mut deque = library.members_of("VecDeque<T>");
    declare_access(&mut deque);
    declare_resizing(&mut deque);
    deque.method("fn front(&self) -> Option<&T>", first);
    deque.method("fn back(&self) -> Option<&T>", last);
    deque.method("fn front_mut(&mut self) -> Option<&mut T>", |call| part_mut(call, 0));
    deque.method("fn back_mut(&mut self) -> Option<&mut T>", last_mut);
    deque.method("fn push_back(&mut self, item: T)", push_back);
    deque.method("fn pop_back(&mut self) -> Option<T>", pop_back);
    deque.method("fn push_front(&mut self, item: T)", |call| {
        let (item, length) = (call.take(1), items(call).len());
        call.machine.grow(length, length + 1)?;
        change(call, shifting_cost(length), |items| items.insert(0, item))
    });
    deque.method("fn pop_front(&mut self) -> Option<T>", pop_front);
    deque.method(
        "fn pop_front_if(&mut self, f: impl Fn(&mut T) -> bool) -> Option<T>",
        |call| pop_if(call, 0, pop_front),
    );
    deque.method(
        "fn pop_back_if(&mut self, f: impl Fn(&mut T) -> bool) -> Option<T>",
        pop_back_if,
    );
}

fn pop_back_if(call: &mut Call) -> Outcome {
    pop_if(call, items(call).len().saturating_sub(1), pop_back)
}

/// Calls `pop` if the closure accepts the element at `index`, which it may also change.
fn pop_if(call: &mut Call, index: usize, pop: Builtin) -> Outcome {
    let Some(mut item) = items(call).get(index).cloned() else {
        return Ok(Value::option(None));
    };
    let accepted = call.machine.with_pointer(&mut item, |machine, pointer| {
        machine.apply(&call.args[1], &[pointer.join(&[])])
    })?;
    items_mut(call)?[index] = item;
    if accepted.is_true() {
        pop(call)
    } else {
        Ok(Value::option(None))
    }
}

pub(super) fn pop_front(call: &mut Call) -> Outcome {
    let length = items(call).len();
    call.machine.spend(shifting_cost(length))?;
    let items = items_mut(call)?;
    Ok(Value::option((length > 0).then(|| items.remove(0))))
}

/// A pointer to one of the receiver's parts, if it has that many.
pub(super) fn part_mut(call: &Call, index: usize) -> Outcome {
    Ok(Value::option(
        (index < call.pointed_parts().len()).then(|| call.pointer().join(&[index])),
    ))
}

fn last_mut(call: &mut Call) -> Outcome {
    part_mut(call, call.pointed_parts().len().saturating_sub(1))
}

fn partition_point(call: &mut Call) -> Outcome {
    let mut fault = None;
    let index = call.take(0).parts().partition_point(|item| {
        fault.is_none()
            && call.test(1, item).unwrap_or_else(|exit| {
                fault = Some(exit);
                false
            })
    });
    fault.map_or(Ok(Value::from_index(index)), Err)
}

fn rotate(call: &mut Call, parameter: &str, rotate: fn(&mut [Value], usize)) -> Outcome {
    let (distance, length) = (call.args[1].index(), items(call).len());
    if distance > length {
        return Err(Exit::panic(format!("assertion failed: {parameter} <= self.len()")));
    }
    change(call, length, |items| rotate(items, distance))
}

pub(super) fn first(call: &mut Call) -> Outcome {
    Ok(Value::option(items(call).first().cloned()))
}

pub(super) fn last(call: &mut Call) -> Outcome {
    Ok(Value::option(items(call).last().cloned()))
}

fn push_back(call: &mut Call) -> Outcome {
    let item = call.take(1);
    push(call, item)
}

pub(super) fn pop_back(call: &mut Call) -> Outcome {
    Ok(Value::option(items_mut(call)?.pop()))
}

pub(super) fn items<'c>(call: &'c Call) -> &'c [Value] {
    call.args[0].parts()
}

/// The receiver's elements, which are copied first if they are shared.
pub(super) fn items_mut<'c>(call: &'c mut Call) -> Outcome<&'c mut Vec<Value>> {
    let Value::List(items) = &mut call.args[0] else {
        unreachable!("the receiver is a list")
    };
    if Rc::strong_count(items) > 1 {
        call.machine.allocate(items.len())?;
    }
    Ok(Rc::make_mut(items))
}

/// Changes the receiver, at a cost in fuel.
pub(super) fn change(call: &mut Call, cost: usize, edit: impl FnOnce(&mut Vec<Value>)) -> Outcome {
    call.machine.spend(cost)?;
    edit(items_mut(call)?);
    Ok(Value::UNIT)
}

fn existing_index(call: &Call, argument: usize) -> Outcome<usize> {
    let (index, length) = (&call.args[argument], items(call).len());
    if index.index() < length {
        Ok(index.index())
    } else {
        Err(Exit::out_of_bounds(length, index.int()))
    }
}

fn push(call: &mut Call, item: Value) -> Outcome {
    let length = items(call).len();
    call.machine.grow(length, length + 1)?;
    change(call, 0, |items| items.push(item))
}

fn insert(call: &mut Call) -> Outcome {
    let (index, item, length) = (call.args[1].index(), call.take(2), items(call).len());
    if index > length {
        return Err(Exit::panic(format!(
            "insertion index (is {}) should be <= len (is {length})",
            call.int(1)
        )));
    }
    call.machine.grow(length, length + 1)?;
    change(call, shifting_cost(length - index), |items| items.insert(index, item))
}

fn remove(call: &mut Call) -> Outcome {
    let (index, length) = (call.args[1].index(), items(call).len());
    if index >= length {
        return Err(Exit::panic(format!(
            "removal index (is {}) should be < len (is {length})",
            call.int(1)
        )));
    }
    call.machine.spend(shifting_cost(length - index))?;
    Ok(items_mut(call)?.remove(index))
}

/// Moving elements along is much faster than interpreting an operation for each.
pub(super) fn shifting_cost(elements: usize) -> usize {
    elements / 8
}

fn extend(call: &mut Call) -> Outcome {
    let mut cursor = Cursor::open(&call.args[1]);
    while let Some(item) = cursor.next(call.machine)? {
        push(call, item)?;
    }
    Ok(Value::UNIT)
}

pub(super) fn retain(call: &mut Call) -> Outcome {
    let mut kept = Vec::new();
    for item in call.args[0].clone().parts() {
        if call.test(1, item)? {
            kept.push(item.clone());
        }
    }
    replace_items(call, kept)
}

/// `arguments` makes the closure's arguments from an element and a pointer to it.
pub(super) fn retain_mut(call: &mut Call, arguments: fn(&Value, &Pointer) -> Vec<Value>) -> Outcome {
    let mut kept = Vec::new();
    for mut item in items(call).to_vec() {
        let keep = call.machine.with_pointer(&mut item, |machine, pointer| {
            machine.apply(&call.args[1], &arguments(machine.load(pointer), pointer))
        })?;
        if keep.is_true() {
            kept.push(item);
        }
    }
    replace_items(call, kept)
}

pub(super) fn replace_items(call: &mut Call, new: Vec<Value>) -> Outcome {
    if matches!(&call.args[0], Value::List(old) if Rc::strong_count(old) > 1) {
        call.machine.allocate(new.len())?;
    }
    call.args[0] = Value::list(new);
    Ok(Value::UNIT)
}
