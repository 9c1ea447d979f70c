//! The methods of iterators.

use super::{Call, Library};
use crate::Value::{self, Bool, Float, Int};
use crate::operators::{BinaryOp, Operator};
use crate::run::{Adaptor, Cursor, Exit, Outcome, adapt, arithmetic};
use std::cmp::Ordering;

pub(super) fn declare(library: &mut Library) {
    declare_adaptors(library);
    declare_consumers(library);
    library.function("std::iter", "fn once(item: T) -> ReversibleIter<T>", |call| {
        Ok(Value::list(vec![call.take(0)]))
    });
}

fn declare_adaptors(library: &mut Library) {
    let mut iter = library.members_of("Iter<T>");
    iter.method("fn map(self, f: impl Fn(T) -> U) -> ReversibleIter<U>", |call| {
        stage(call, Adaptor::Map)
    });
    iter.method("fn filter(self, f: impl Fn(&T) -> bool) -> ReversibleIter<T>", |call| {
        stage(call, Adaptor::Filter)
    });
    iter.method(
        "fn filter_map(self, f: impl Fn(T) -> Option<U>) -> ReversibleIter<U>",
        |call| stage(call, Adaptor::FilterMap),
    );
    iter.method("fn chain(self, other: Iter<T>) -> ReversibleIter<T>", |call| {
        stage(call, Adaptor::Chain)
    });
    iter.method("fn flatten<T: IntoIterator<U>>(self) -> Iter<U>", |call| {
        stage(call, Adaptor::Flatten)
    });
    iter.method(
        "fn flat_map<V: IntoIterator<U>>(self, f: impl Fn(T) -> V) -> Iter<U>",
        |call| adapt(Adaptor::Flatten, stage(call, Adaptor::Map)?, Value::UNIT),
    );
    iter.method("fn zip(self, other: Iter<U>) -> Iter<(T, U)>", |call| {
        stage(call, Adaptor::Zip)
    });
    iter.method("fn enumerate(self) -> Iter<(usize, T)>", |call| {
        stage(call, Adaptor::Enumerate)
    });
    iter.method("fn skip(self, n: usize) -> Iter<T>", |call| stage(call, Adaptor::Skip));
    iter.method("fn take(self, n: usize) -> Iter<T>", |call| stage(call, Adaptor::Take));
    iter.method("fn skip_while(self, f: impl Fn(&T) -> bool) -> Iter<T>", |call| {
        stage(call, Adaptor::SkipWhile)
    });
    iter.method("fn take_while(self, f: impl Fn(&T) -> bool) -> Iter<T>", |call| {
        stage(call, Adaptor::TakeWhile)
    });
    iter.method("fn step_by(self, step: usize) -> Iter<T>", |call| match call.int(1) {
        0 => Err(Exit::panic("assertion failed: step != 0")),
        _ => stage(call, Adaptor::StepBy),
    });

    library
        .members_of("ReversibleIter<T>")
        .method("fn rev(self) -> ReversibleIter<T>", |call| stage(call, Adaptor::Rev));

    let mut borrowed = library.members_of("Iter<&T>");
    borrowed.method("fn copied<T: Copy>(self) -> ReversibleIter<T>", |call| Ok(call.take(0)));
    borrowed.method(
        "fn cloned<T: Clone>(self) -> ReversibleIter<T>",
        |call| Ok(call.take(0)),
    );
}

fn declare_consumers(library: &mut Library) {
    let mut iter = library.members_of("Iter<T>");
    iter.method("fn next(&mut self) -> Option<T>", |call| {
        Cursor::open(&call.args[0]).next(call.machine).map(Value::option)
    });
    iter.method("fn nth(&mut self, n: usize) -> Option<T>", |call| {
        Cursor::open(&call.args[0])
            .nth(call.int(1), call.machine)
            .map(Value::option)
    });
    iter.method("fn any(&mut self, f: impl Fn(T) -> bool) -> bool", |call| {
        Ok(Bool(search(call, true)?.is_some()))
    });
    iter.method("fn all(&mut self, f: impl Fn(T) -> bool) -> bool", |call| {
        Ok(Bool(search(call, false)?.is_none()))
    });
    iter.method("fn find(&mut self, f: impl Fn(&T) -> bool) -> Option<T>", |call| {
        Ok(Value::option(search(call, true)?.map(|(_, item)| item)))
    });
    iter.method(
        "fn position(&mut self, f: impl Fn(T) -> bool) -> Option<usize>",
        |call| {
            Ok(Value::option(
                search(call, true)?.map(|(index, _)| Value::from_index(index)),
            ))
        },
    );
    iter.method(
        "fn find_map(&mut self, f: impl Fn(T) -> Option<U>) -> Option<U>",
        |call| {
            Cursor::open(&stage(call, Adaptor::FilterMap)?)
                .next(call.machine)
                .map(Value::option)
        },
    );

    iter.method("fn for_each(self, f: impl Fn(T))", |call| {
        fold(call, Value::UNIT, |call, _, item| call.apply(1, &[item]))
    });

    iter.method("fn count(self) -> usize", |call| {
        fold(call, 0, |_, count, _| Ok(count + 1)).map(Int)
    });
    iter.method("fn last(self) -> Option<T>", |call| reduce(call, |_, _, item| Ok(item)));
    iter.method("fn sum<U: Sum<T>>(self) -> U", sum);
    iter.method("fn product<U: Product<T>>(self) -> U", |call| {
        total(
            call,
            BinaryOp::Mul,
            if call.result.is_float() { Float(1.0) } else { Int(1) },
        )
    });
    iter.method("fn collect<U: FromIterator<T>>(self) -> U", collect);
    iter.method(
        "fn partition<U: Extend<T>>(self, f: impl Fn(&T) -> bool) -> (U, U)",
        partition,
    );
    iter.method("fn fold(self, initial: U, f: impl Fn(U, T) -> U) -> U", |call| {
        let initial = call.take(1);
        fold(call, initial, |call, state, item| call.apply(2, &[state, item]))
    });
    iter.method("fn reduce(self, f: impl Fn(T, T) -> T) -> Option<T>", |call| {
        reduce(call, |call, state, item| call.apply(1, &[state, item]))
    });

    iter.method("fn min<T: Ord>(self) -> Option<T>", |call| {
        extreme(call, Extreme::Min, Call::compare)
    });
    iter.method("fn max<T: Ord>(self) -> Option<T>", |call| {
        extreme(call, Extreme::Max, Call::compare)
    });
    iter.method("fn min_by(self, f: impl Fn(&T, &T) -> Ordering) -> Option<T>", |call| {
        extreme(call, Extreme::Min, |call, a, b| call.compare_with(1, a, b))
    });
    iter.method("fn max_by(self, f: impl Fn(&T, &T) -> Ordering) -> Option<T>", |call| {
        extreme(call, Extreme::Max, |call, a, b| call.compare_with(1, a, b))
    });
    iter.method(
        "fn min_by_key<U: Ord>(self, f: impl Fn(&T) -> U) -> Option<T>",
        |call| extreme_by_key(call, Extreme::Min),
    );
    iter.method(
        "fn max_by_key<U: Ord>(self, f: impl Fn(&T) -> U) -> Option<T>",
        |call| extreme_by_key(call, Extreme::Max),
    );
}

fn stage(call: &mut Call, adaptor: Adaptor) -> Outcome {
    adapt(adaptor, call.take(0), call.take(1))
}

fn fold<'a, S>(call: &mut Call<'a>, mut state: S, step: impl Fn(&mut Call<'a>, S, Value) -> Outcome<S>) -> Outcome<S> {
    let mut cursor = Cursor::open(&call.args[0]);
    while let Some(item) = cursor.next(call.machine)? {
        state = step(call, state, item)?;
    }
    Ok(state)
}

fn reduce<'a>(call: &mut Call<'a>, step: impl Fn(&mut Call<'a>, Value, Value) -> Outcome) -> Outcome {
    let reduced = fold(call, None, |call, state, item| match state {
        Some(state) => step(call, state, item).map(Some),
        None => Ok(Some(item)),
    });
    reduced.map(Value::option)
}

/// The first item for which the closure returns `wanted`, with its position.
fn search(call: &mut Call, wanted: bool) -> Outcome<Option<(usize, Value)>> {
    let mut cursor = Cursor::open(&call.args[0]);
    let mut index = 0;
    while let Some(item) = cursor.next(call.machine)? {
        if call.test(1, &item)? == wanted {
            return Ok(Some((index, item)));
        }
        index += 1;
    }
    Ok(None)
}

fn collect(call: &mut Call) -> Outcome {
    let items = fold(call, Vec::new(), |call, mut items, item| {
        call.machine.grow(items.len(), items.len() + 1)?;
        items.push(item);
        Ok(items)
    });
    if call.result.is_keyed() {
        super::maps::collect(call, items?)
    } else {
        items.map(Value::list)
    }
}

fn partition(call: &mut Call) -> Outcome {
    let lists = fold(call, [Vec::new(), Vec::new()], |call, mut lists, item| {
        let list = &mut lists[usize::from(!call.test(1, &item)?)];
        call.machine.grow(list.len(), list.len() + 1)?;
        list.push(item);
        Ok(lists)
    })?;
    Ok(Value::record(0, lists.map(Value::list)))
}

fn sum(call: &mut Call) -> Outcome {
    if call.result.is_number() {
        return total(
            call,
            BinaryOp::Add,
            if call.result.is_float() { Float(-0.0) } else { Int(0) },
        );
    }
    let add = call
        .machine
        .definitions
        .host_operator(Operator::Binary(BinaryOp::Add), call.result, call.result);
    let add = add.expect("a host's type that implements `Sum` has `+`");
    let (add, can_overflow) = (add.code, add.overflow.is_some());
    let zero = call.machine.default_value(call.result)?;
    fold(call, zero, |_, sum, item| match add(&[sum, item]) {
        sum if can_overflow => sum
            .as_option()
            .cloned()
            .ok_or_else(|| Exit::panic("overflow in iter::sum over durations")),
        sum => Ok(sum),
    })
}

fn total(call: &mut Call, op: BinaryOp, identity: Value) -> Outcome {
    fold(call, identity, |call, total, item| {
        arithmetic::binary(op, &total, &item, call.result.int()).map_err(Exit::panic)
    })
}

#[derive(Clone, Copy)]
enum Extreme {
    Min,
    Max,
}

impl Extreme {
    /// Given how the best item so far compares with a later one, whether it stays. As in Rust, the first minimum and
    /// the last maximum win.
    fn keeps_best(self, order: Ordering) -> bool {
        match self {
            Extreme::Min => order.is_le(),
            Extreme::Max => order.is_gt(),
        }
    }
}

fn extreme<'a>(
    call: &mut Call<'a>,
    wanted: Extreme,
    compare: fn(&mut Call<'a>, &Value, &Value) -> Outcome<Ordering>,
) -> Outcome {
    reduce(call, |call, best, item| {
        Ok(if wanted.keeps_best(compare(call, &best, &item)?) {
            best
        } else {
            item
        })
    })
}

fn extreme_by_key(call: &mut Call, wanted: Extreme) -> Outcome {
    let best = fold(call, None, |call, best: Option<(Value, Value)>, item| {
        let key = call.apply(1, std::slice::from_ref(&item))?;
        Ok(match best {
            Some((best_key, best)) if wanted.keeps_best(call.compare(&best_key, &key)?) => Some((best_key, best)),
            _ => Some((key, item)),
        })
    })?;
    Ok(Value::option(best.map(|(_, item)| item)))
}
