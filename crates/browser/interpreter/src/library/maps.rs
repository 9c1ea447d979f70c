//! Maps and sets. The hashed ones have no method that would reveal their order.

use super::lists::{self, change, items, items_mut, shifting_cost};
use super::{Builtin, Call, Library, Members, generic};
use crate::Value::{self, Bool, Int};
use crate::run::{Adaptor, Cursor, Exit, Machine, Outcome, Pointer, adapt};
use crate::types::{Head, Type};
use std::cmp::Ordering;

/// Where a key is, or where it belongs.
type Found = Result<usize, usize>;
/// Gives the key of an element.
type KeyOf = fn(&Value) -> &Value;

pub(super) fn declare(library: &mut Library) {
    for (ordered, map, set, key) in [
        (false, "HashMap", "HashSet", "T: Eq + Hash"),
        (true, "BTreeMap", "BTreeSet", "T: Ord"),
    ] {
        library.generic_type("std::collections", map, Head::Map { ordered });
        library.generic_type("std::collections", set, Head::Set { ordered });
        library.scope.inherit("Entry", generic(Head::Entry { ordered }));
        declare_map(&mut library.members_of(&format!("{map}<T, U>")), key);
        declare_set(&mut library.members_of(&format!("{set}<T>")), key);
        declare_entry(&mut library.members_of("Entry<T, U>"));
    }
    declare_ordered(library);
}

/// `key` is the bound on the type of the keys.
fn declare_shared(members: &mut Members, key: &str, item: &str) {
    members.method("fn new() -> Self", |_| Ok(Value::list(Vec::new())));
    if members.owner.is_hashed() {
        members.method("fn with_capacity(capacity: usize) -> Self", |call| {
            call.machine.grow(usize::MAX, call.args[0].index())?;
            Ok(Value::list(Vec::new()))
        });
    }
    members.method("fn len(&self) -> usize", |call| {
        Ok(Value::from_index(items(call).len()))
    });
    members.method("fn is_empty(&self) -> bool", |call| Ok(Bool(items(call).is_empty())));
    members.method("fn clear(&mut self)", |call| change(call, 0, Vec::clear));
    members.method(&format!("fn extend<{key}>(&mut self, items: Iter<{item}>)"), |call| {
        let mut cursor = Cursor::open(&call.args[1]);
        while let Some(item) = cursor.next(call.machine)? {
            insert(call, item, call.receiver)?;
        }
        Ok(Value::UNIT)
    });
}

fn declare_map(map: &mut Members, key: &str) {
    declare_shared(map, key, "(T, U)");
    let mut lookup = |name, receiver, result, code| {
        map.method(
            &format!("fn {name}<{key} + Borrow<V>>({receiver}, key: &V) -> {result}"),
            code,
        )
    };
    lookup("contains_key", "&self", "bool", contains as Builtin);
    lookup("get", "&self", "Option<&U>", |call| get(call).map(Value::option));
    // This is `map[key]`. Programs cannot use a raw name.
    lookup("r#index", "&self", "&U", |call| {
        get(call)?.ok_or_else(|| Exit::panic("no entry found for key"))
    });
    lookup("remove", "&mut self", "Option<U>", |call| {
        Ok(Value::option(remove(call)?.as_ref().map(value_of)))
    });
    lookup("get_mut", "&mut self", "Option<&mut U>", |call| {
        let found = find_behind(call.machine, Pointer::of(&call.args[0]), &call.args[1])?;
        Ok(Value::option(found.ok().map(|index| call.pointer().join(&[index, 1]))))
    });
    map.method(
        &format!("fn insert<{key}>(&mut self, key: T, value: U) -> Option<U>"),
        |call| {
            let pair = Value::record(0, [call.take(1), call.take(2)]);
            Ok(Value::option(insert(call, pair, call.receiver)?.as_ref().map(value_of)))
        },
    );
    map.method(&format!("fn entry<{key}>(&mut self, key: T) -> Entry<T, U>"), |call| {
        Ok(Value::record(0, [call.take(0), call.take(1)]))
    });
    let key = if map.owner.is_hashed() { "T" } else { key };
    map.method(
        &format!("fn retain<{key}>(&mut self, f: impl Fn(&T, &mut U) -> bool)"),
        |call| lists::retain_mut(call, |pair, pointer| vec![first_of(pair).clone(), pointer.join(&[1])]),
    );
}

fn declare_set(set: &mut Members, key: &str) {
    declare_shared(set, &format!("{key} + Element<V>"), "V");
    set.method(
        &format!("fn contains<{key} + Borrow<V>>(&self, key: &V) -> bool"),
        contains,
    );
    set.method(
        &format!("fn remove<{key} + Borrow<V>>(&mut self, key: &V) -> bool"),
        |call| Ok(Bool(remove(call)?.is_some())),
    );
    set.method(&format!("fn insert<{key}>(&mut self, key: T) -> bool"), |call| {
        let key = call.take(1);
        Ok(Bool(insert(call, key, call.receiver)?.is_none()))
    });
    let key = if set.owner.is_hashed() { "T" } else { key };
    set.method(
        &format!("fn retain<{key}>(&mut self, f: impl Fn(&T) -> bool)"),
        lists::retain,
    );
}

fn declare_entry(entry: &mut Members) {
    entry.method("fn or_insert(self, value: U) -> &mut U", |call| {
        or_insert(call, |call| Ok(call.take(1)))
    });
    entry.method("fn or_insert_with(self, f: impl Fn() -> U) -> &mut U", |call| {
        or_insert(call, |call| call.apply(1, &[]))
    });
    entry.method("fn or_default<U: Default>(self) -> &mut U", |call| {
        or_insert(call, |call| call.machine.default_value(call.result.inner()))
    });
    entry.method("fn and_modify(self, f: impl Fn(&mut U)) -> Self", |call| {
        let entry = call.take(0);
        let (map, key) = (Pointer::of(first_of(&entry)), &entry.parts()[1]);
        if let Ok(index) = find_behind(call.machine, map, key)? {
            call.apply(1, &[map.join(&[index, 1])])?;
        }
        Ok(entry)
    });
}

fn declare_ordered(library: &mut Library) {
    let keys: Builtin = |call| adapt(Adaptor::Field, call.take(0), Int(0));
    let values: Builtin = |call| adapt(Adaptor::Field, call.take(0), Int(1));
    let mut map = library.members_of("BTreeMap<T, U>");
    map.method("fn iter(&self) -> ReversibleIter<(&T, &U)>", |call| Ok(call.take(0)));
    map.method("fn into_iter(self) -> ReversibleIter<(T, U)>", |call| Ok(call.take(0)));
    map.method("fn iter_mut(&mut self) -> ReversibleIter<(&T, &mut U)>", iter_mut);
    map.method("fn keys(&self) -> ReversibleIter<&T>", keys);
    map.method("fn into_keys(self) -> ReversibleIter<T>", keys);
    map.method("fn values(&self) -> ReversibleIter<&U>", values);
    map.method("fn into_values(self) -> ReversibleIter<U>", values);
    map.method("fn values_mut(&mut self) -> ReversibleIter<&mut U>", |call| {
        adapt(Adaptor::Field, iter_mut(call)?, Int(1))
    });
    map.method("fn first_key_value<T: Ord>(&self) -> Option<(&T, &U)>", lists::first);
    map.method("fn last_key_value<T: Ord>(&self) -> Option<(&T, &U)>", lists::last);
    map.method("fn pop_first<T: Ord>(&mut self) -> Option<(T, U)>", lists::pop_front);
    map.method("fn pop_last<T: Ord>(&mut self) -> Option<(T, U)>", lists::pop_back);

    let mut set = library.members_of("BTreeSet<T>");
    set.method("fn iter(&self) -> ReversibleIter<&T>", |call| Ok(call.take(0)));
    set.method("fn into_iter(self) -> ReversibleIter<T>", |call| Ok(call.take(0)));
    set.method("fn first<T: Ord>(&self) -> Option<&T>", lists::first);
    set.method("fn last<T: Ord>(&self) -> Option<&T>", lists::last);
    set.method("fn pop_first<T: Ord>(&mut self) -> Option<T>", lists::pop_front);
    set.method("fn pop_last<T: Ord>(&mut self) -> Option<T>", lists::pop_back);
}

fn first_of(pair: &Value) -> &Value {
    &pair.parts()[0]
}

fn value_of(pair: &Value) -> Value {
    pair.parts()[1].clone()
}

fn key_of(collection: &Type) -> KeyOf {
    match collection.peeled().head {
        Head::Map { .. } => first_of,
        _ => |key| key,
    }
}

pub(super) fn search(machine: &mut Machine, sorted: &Value, key: &Value, key_of: KeyOf) -> Outcome<Found> {
    machine.traverse(key)?;
    let mut is_ordered = true;
    let found = sorted.parts().binary_search_by(|item| {
        let order = key_of(item).partial_cmp(key);
        is_ordered &= order.is_some();
        order.unwrap_or(Ordering::Equal)
    });
    if is_ordered {
        Ok(found)
    } else {
        Err(Exit::panic("these values cannot be ordered"))
    }
}

fn find(call: &mut Call) -> Outcome<Found> {
    search(call.machine, &call.args[0], &call.args[1], key_of(call.receiver))
}

fn find_behind(machine: &mut Machine, map: &Pointer, key: &Value) -> Outcome<Found> {
    let map = machine.load(map).clone();
    search(machine, &map, key, first_of)
}

fn contains(call: &mut Call) -> Outcome {
    Ok(Bool(find(call)?.is_ok()))
}

fn get(call: &mut Call) -> Outcome<Option<Value>> {
    Ok(find(call)?.ok().map(|index| value_of(&items(call)[index])))
}

fn remove(call: &mut Call) -> Outcome<Option<Value>> {
    let Ok(index) = find(call)? else { return Ok(None) };
    call.machine.spend(shifting_cost(items(call).len() - index))?;
    Ok(Some(items_mut(call)?.remove(index)))
}

/// Returns the element that had the same key.
fn insert(call: &mut Call, item: Value, collection: &Type) -> Outcome<Option<Value>> {
    let key_of = key_of(collection);
    match search(call.machine, &call.args[0], key_of(&item), key_of)? {
        Ok(index) => Ok(Some(std::mem::replace(&mut items_mut(call)?[index], item))),
        Err(index) => insert_at(call, index, item).map(|_| None),
    }
}

fn insert_at(call: &mut Call, index: usize, item: Value) -> Outcome {
    let length = items(call).len();
    call.machine.grow(length, length + 1)?;
    call.machine.allocate(item.parts().len())?;
    change(call, shifting_cost(length - index), |items| items.insert(index, item))
}

fn or_insert(call: &mut Call, make: Builtin) -> Outcome {
    let entry = call.take(0);
    let (map, key) = (Pointer::of(first_of(&entry)), &entry.parts()[1]);
    let index = find_behind(call.machine, map, key)?.or_else(|index| {
        let pair = Value::record(0, [key.clone(), make(call)?]);
        call.args[0] = call.machine.target(map).take();
        let inserted = insert_at(call, index, pair);
        *call.machine.target(map) = call.take(0);
        inserted.map(|_| index)
    })?;
    Ok(map.join(&[index, 1]))
}

fn iter_mut(call: &mut Call) -> Outcome {
    call.machine.allocate(call.pointed_parts().len())?;
    let borrow = |(index, pair)| Value::record(0, [first_of(pair).clone(), call.pointer().join(&[index, 1])]);
    Ok(Value::list(
        call.pointed_parts().iter().enumerate().map(borrow).collect(),
    ))
}

/// Makes the call's result from these items.
pub(super) fn collect(call: &mut Call, items: Vec<Value>) -> Outcome {
    call.args[0] = Value::list(Vec::new());
    for item in items {
        insert(call, item, call.result)?;
    }
    Ok(call.take(0))
}
