//! The numbers of a description, as something to turn.

use crate::description::{Kind, LONGEST, PERCENTILES, System, Takes};
use crate::{check, words};
use std::ops::RangeInclusive;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Unit {
    Count,
    /// A plain number that may have a fractional part.
    Ratio,
    Seconds,
    PerSecond,
    Share,
    /// A share near to all: what is missing of it is turned.
    Most,
    Money,
    /// A factor on all times of a part together.
    Times,
}

/// Which way a number is better for users.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Better {
    More,
    Less,
    /// It depends, as for a time-out.
    Either,
}

/// What a number has a bearing on.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Bears {
    /// On runs, and through the load on availability.
    Runs,
    /// On that alone.
    Availability,
    Bill,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Number {
    /// As the description names it: `part.web.slots`.
    pub(crate) key: String,
    pub(crate) value: f64,
    pub(crate) better: Better,
    pub(crate) bears: Bears,
    unit: Unit,
    range: RangeInclusive<f64>,
}

impl Number {
    /// So many times as much, to two digits and within what makes sense.
    pub(crate) fn times(&self, factor: f64) -> f64 {
        let value = match self.unit {
            Unit::Most => 1.0 - words::rounded((1.0 - self.value) / factor, 2),
            Unit::Count => words::rounded((self.value * factor).round(), 2),
            _ => words::rounded(self.value * factor, 2),
        };
        value.clamp(*self.range.start(), *self.range.end())
    }

    /// By which factor a value is away from this one, whichever way.
    pub(crate) fn distance(&self, value: f64) -> f64 {
        let ratio = if self.unit == Unit::Most {
            (1.0 - value) / (1.0 - self.value)
        } else {
            value / self.value
        };
        ratio.max(ratio.recip())
    }

    /// "part.web.slots is 5 (currently 16)".
    pub(crate) fn with(&self, value: f64, system: &System) -> String {
        let now = match (self.unit, self.is_assumed(system)) {
            (Unit::Times, _) => String::new(),
            (_, true) => format!(" (default: {})", self.print(self.value, system)),
            (_, false) => format!(" (currently {})", self.print(self.value, system)),
        };
        format!("{} is {}{now}", self.key, self.print(value, system))
    }

    pub(crate) fn is_assumed(&self, system: &System) -> bool {
        let is_below = |rest: &str| rest.is_empty() || rest.starts_with('.');
        system
            .assumed
            .iter()
            .any(|(key, _)| self.key.strip_prefix(key).is_some_and(is_below))
    }

    pub(crate) fn print(&self, value: f64, system: &System) -> String {
        match self.unit {
            Unit::Count => words::whole(value),
            Unit::Seconds => words::given(value),
            Unit::PerSecond => words::rate(value),
            Unit::Share | Unit::Most => words::exact_share(value),
            Unit::Ratio => words::exact(value),
            Unit::Money => words::exact_money(value, &system.currency),
            Unit::Times => format!("{}× its current value", words::about(value)),
        }
    }
}

impl System {
    /// All that can be turned: a limit that is not set cannot, nor what is nothing.
    pub(crate) fn numbers(&self) -> Vec<Number> {
        let mut all = Vec::new();
        self.clone().visit(&mut |number, _| all.push(number));
        all.retain(|number| {
            number.value.is_finite() && number.value != if number.unit == Unit::Most { 1.0 } else { 0.0 }
        });
        all
    }

    /// The same with one number changed.
    pub(crate) fn with(&self, key: &str, value: f64) -> System {
        let mut turned = self.clone();
        turned.visit(&mut |number, place| {
            if number.key == key {
                *place = value;
            }
        });
        turned
    }

    /// The same, if that can be run.
    pub(crate) fn turned(&self, key: &str, value: f64) -> Option<System> {
        Some(self.with(key, value)).filter(|turned| check::ways(turned).is_ok())
    }

    fn visit(&mut self, visit: &mut dyn FnMut(Number, &mut f64)) {
        use {Bears::*, Better::*, Unit::*};
        let mut number = |key: String, place: &mut f64, unit, better, bears, range| {
            visit(Number { key, value: *place, better, bears, unit, range }, place);
        };
        let (some, share, time) = (|| 1.0..=1e12, || 0.0..=1.0, || 1e-6..=LONGEST);
        let calls: Vec<String> = self.calls.iter().map(|call| self.key_of(call)).collect();
        number(
            "load.requests".into(),
            &mut self.load.per_s,
            PerSecond,
            Less,
            Runs,
            0.0..=1e9,
        );
        number(
            "load.peak_to_mean".into(),
            &mut self.load.peak_to_mean,
            Ratio,
            Either,
            Bill,
            some(),
        );
        for part in &mut self.parts {
            let key = |word: &str| format!("part.{}.{word}", part.name);
            match &mut part.kind {
                Kind::ThirdParty => {}
                Kind::Service | Kind::Queue(_) => number(key("machines"), &mut part.copies, Count, More, Runs, some()),
                Kind::Store => {
                    // More of them share the load, and are more to wait for.
                    number(key("shards"), &mut part.shards, Count, Either, Runs, some());
                    number(key("copies"), &mut part.copies, Count, Either, Runs, 1.0..=20.0);
                }
                Kind::Cache { hits, hot, fetches } => {
                    number(key("machines"), &mut part.shards, Count, More, Runs, some());
                    number(key("hits"), hits, Most, More, Runs, share());
                    number(key("hot"), hot, Count, Less, Runs, some());
                    number(key("fetches"), fetches, Count, Either, Runs, some());
                }
            }
            // Few slots in front can spare what is behind.
            number(
                key("slots"),
                &mut part.slots,
                Count,
                if part.steps.is_empty() { More } else { Either },
                Runs,
                some(),
            );
            number(key("waiting"), &mut part.waiting, Count, Either, Runs, some());
            number(key("noticed_after"), &mut part.noticed, Seconds, Less, Runs, time());
            number(key("errors"), &mut part.errors, Share, Less, Runs, share());
            number(key("up"), &mut part.up, Most, More, Availability, share());
            if let Some(price) = &mut part.price {
                number(key("price"), price, Money, Either, Bill, 0.0..=1e12);
            }
            match &mut part.takes {
                Takes::Mean(mean) => number(key("takes.mean"), mean, Seconds, Less, Runs, time()),
                Takes::Percentiles(named) => {
                    let mut factor = 1.0;
                    number(key("takes"), &mut factor, Times, Less, Runs, 0.0..=1e3);
                    named.iter_mut().for_each(|(_, time)| *time *= factor);
                    for i in 1..named.len() {
                        let lower = named[i - 1].1;
                        let range = lower..=named.get(i + 1).map_or(LONGEST, |higher| higher.1);
                        let word = format!("takes.{}", PERCENTILES[named[i].0].0);
                        number(key(&word), &mut named[i].1, Seconds, Less, Runs, range);
                    }
                }
            }
        }
        for (call, name) in self.calls.iter_mut().zip(calls) {
            let key = |word: &str| format!("{name}.{word}");
            number(key("time_out"), &mut call.time_out, Seconds, Either, Runs, time());
            number(key("hedge_after"), &mut call.hedge_after, Seconds, Either, Runs, time());
            number(key("budget"), &mut call.budget, Share, Either, Runs, share());
            if call.tries > 1.0 {
                number(key("tries"), &mut call.tries, Count, Either, Runs, 1.0..=20.0);
                number(key("pause"), &mut call.pause, Seconds, Either, Runs, time());
            }
            if call.share < 1.0 {
                number(key("share"), &mut call.share, Share, Less, Runs, share());
            }
            if call.times > 1.0 {
                number(key("times"), &mut call.times, Ratio, Less, Runs, some());
            }
            if let Some(at_once) = call.at_once.as_mut().filter(|at_once| **at_once > 1.0) {
                number(key("at_once"), at_once, Count, Either, Runs, some());
            }
        }
        for shared in &mut self.shared {
            number(
                format!("shared.{}.up", shared.name),
                &mut shared.up,
                Most,
                More,
                Availability,
                share(),
            );
        }
    }
}
