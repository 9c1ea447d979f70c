//! Enumerates and modifies a description's numeric parameters for sensitivity analysis.

use crate::description::{Kind, MAX_DURATION, PERCENTILES, ServiceTime, System};
use crate::{check, format};
use std::ops::RangeInclusive;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Unit {
    Count,
    /// A plain number that may have a fractional part.
    Ratio,
    Seconds,
    PerSecond,
    Share,
    /// A fraction near 1, which is varied by scaling its complement.
    Most,
    Money,
    /// A multiplier on all of a component's service times.
    Times,
}

/// The direction in which a parameter benefits users.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Better {
    More,
    Less,
    /// Not monotonic, like a timeout.
    Either,
}

/// The results that a parameter affects.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Affects {
    /// Simulated results, and possibly availability.
    Runs,
    /// Only availability.
    Availability,
    Bill,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Parameter {
    /// The full key, such as `part.web.slots`.
    pub(crate) key: String,
    pub(crate) value: f64,
    pub(crate) better: Better,
    pub(crate) affects: Affects,
    unit: Unit,
    range: RangeInclusive<f64>,
}

impl Parameter {
    /// Scales the value, rounds it to two significant digits and clamps it to its valid range.
    pub(crate) fn times(&self, factor: f64) -> f64 {
        let value = match self.unit {
            Unit::Most => 1.0 - format::rounded((1.0 - self.value) / factor, 2),
            Unit::Count => format::rounded((self.value * factor).round(), 2),
            _ => format::rounded(self.value * factor, 2),
        };
        value.clamp(*self.range.start(), *self.range.end())
    }

    /// The ratio between `value` and the current value, as a factor of at least 1.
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
        // `takes = "20 ms"` is listed as an assumption because it is read as a mean, but the value is the user's own.
        if self.key.ends_with(".takes.mean") {
            return false;
        }
        let is_below = |rest: &str| rest.is_empty() || rest.starts_with('.');
        system
            .assumed
            .iter()
            .any(|(key, _)| self.key.strip_prefix(key).is_some_and(is_below))
    }

    pub(crate) fn print(&self, value: f64, system: &System) -> String {
        match self.unit {
            Unit::Count => format::whole(value),
            Unit::Seconds => format::given(value),
            Unit::PerSecond => format::rate(value),
            Unit::Share | Unit::Most => format::exact_share(value),
            Unit::Ratio => format::exact(value),
            Unit::Money => format::exact_money(value, &system.currency),
            Unit::Times => format!("{}× its current value", format::about(value)),
        }
    }
}

impl System {
    /// The parameters that can be scaled, which excludes zeros and unset limits.
    pub(crate) fn parameters(&self) -> Vec<Parameter> {
        let mut all = Vec::new();
        self.clone().visit(&mut |parameter, _| all.push(parameter));
        all.retain(|parameter| {
            parameter.value.is_finite() && parameter.value != if parameter.unit == Unit::Most { 1.0 } else { 0.0 }
        });
        all
    }

    /// A copy with one parameter changed.
    pub(crate) fn with(&self, key: &str, value: f64) -> System {
        let mut varied = self.clone();
        varied.visit(&mut |parameter, field| {
            if parameter.key == key {
                *field = value;
            }
        });
        varied
    }

    /// Like [`System::with`], but `None` if the result is invalid.
    pub(crate) fn varied(&self, key: &str, value: f64) -> Option<System> {
        Some(self.with(key, value)).filter(|varied| check::call_graph(varied).is_ok())
    }

    fn visit(&mut self, visit: &mut dyn FnMut(Parameter, &mut f64)) {
        use {Affects::*, Better::*, Unit::*};
        let mut parameter = |key: String, field: &mut f64, unit, better, affects, range| {
            visit(Parameter { key, value: *field, better, affects, unit, range }, field);
        };
        let (some, share, time) = (|| 1.0..=1e12, || 0.0..=1.0, || 1e-6..=MAX_DURATION);
        let calls: Vec<String> = self.calls.iter().map(|call| self.key_of(call)).collect();
        parameter(
            "load.requests".into(),
            &mut self.load.per_s,
            PerSecond,
            Less,
            Runs,
            0.0..=1e9,
        );
        parameter(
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
                Kind::Service | Kind::Queue(_) => {
                    parameter(key("machines"), &mut part.copies, Count, More, Runs, some())
                }
                Kind::Store => {
                    // More machines spread the load, but also widen fan-outs and quorums.
                    parameter(key("shards"), &mut part.shards, Count, Either, Runs, some());
                    parameter(key("copies"), &mut part.copies, Count, Either, Runs, 1.0..=20.0);
                }
                Kind::Cache { hits, hot, fetches } => {
                    parameter(key("machines"), &mut part.shards, Count, More, Runs, some());
                    parameter(key("hits"), hits, Most, More, Runs, share());
                    parameter(key("hot"), hot, Count, Less, Runs, some());
                    parameter(key("fetches"), fetches, Count, Either, Runs, some());
                }
            }
            // A low concurrency limit can protect downstream components.
            parameter(
                key("slots"),
                &mut part.slots,
                Count,
                if part.steps.is_empty() { More } else { Either },
                Runs,
                some(),
            );
            parameter(key("waiting"), &mut part.waiting, Count, Either, Runs, some());
            parameter(
                key("noticed_after"),
                &mut part.detection_time,
                Seconds,
                Less,
                Runs,
                time(),
            );
            parameter(key("errors"), &mut part.errors, Share, Less, Runs, share());
            parameter(key("up"), &mut part.up, Most, More, Availability, share());
            if let Some(price) = &mut part.price {
                parameter(key("price"), price, Money, Either, Bill, 0.0..=1e12);
            }
            match &mut part.takes {
                ServiceTime::Mean(mean) => parameter(key("takes.mean"), mean, Seconds, Less, Runs, time()),
                ServiceTime::Percentiles(named) => {
                    let mut factor = 1.0;
                    parameter(key("takes"), &mut factor, Times, Less, Runs, 0.0..=1e3);
                    named.iter_mut().for_each(|(_, time)| *time *= factor);
                    for i in 1..named.len() {
                        let lower = named[i - 1].1;
                        let range = lower..=named.get(i + 1).map_or(MAX_DURATION, |higher| higher.1);
                        let word = format!("takes.{}", PERCENTILES[named[i].0].0);
                        parameter(key(&word), &mut named[i].1, Seconds, Less, Runs, range);
                    }
                }
            }
        }
        for (call, name) in self.calls.iter_mut().zip(calls) {
            let key = |word: &str| format!("{name}.{word}");
            parameter(key("time_out"), &mut call.time_out, Seconds, Either, Runs, time());
            parameter(key("hedge_after"), &mut call.hedge_after, Seconds, Either, Runs, time());
            parameter(key("budget"), &mut call.budget, Share, Either, Runs, share());
            if call.tries > 1.0 {
                parameter(key("tries"), &mut call.tries, Count, Either, Runs, 1.0..=20.0);
                parameter(key("pause"), &mut call.pause, Seconds, Either, Runs, time());
            }
            if call.share < 1.0 {
                parameter(key("share"), &mut call.share, Share, Less, Runs, share());
            }
            if call.times > 1.0 {
                parameter(key("times"), &mut call.times, Ratio, Less, Runs, some());
            }
            if let Some(at_once) = call.at_once.as_mut().filter(|at_once| **at_once > 1.0) {
                parameter(key("at_once"), at_once, Count, Either, Runs, some());
            }
        }
        for shared in &mut self.shared {
            parameter(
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
