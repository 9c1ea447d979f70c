//! Infers how a component makes its calls: their order, counts, parallelism and retries.

use crate::request::{CLOCK_RESOLUTION, Component, Visit};
use crate::span::Interval;
use std::collections::BTreeMap;

/// The most attempts that a description allows.
const MAX_ATTEMPTS: usize = 20;
/// A call is optional if its caller survived at least this many of its failures, and this fraction of them.
const MIN_TOLERATED_FAILURES: usize = 3;
const OPTIONAL_THRESHOLD: f64 = 0.9;

/// The visits that made a call, and the calls that they made, not counting retries.
#[derive(Clone, Copy, Default)]
pub(crate) struct Frequency {
    pub(crate) callers: usize,
    pub(crate) calls: usize,
}

/// The calls from one component to another, on one route.
#[derive(Default)]
pub(crate) struct CallStats {
    pub(crate) is_async: bool,
    /// Whether the callee's calls can lead back to the caller.
    pub(crate) is_in_cycle: bool,
    pub(crate) from_all: Frequency,
    /// A failure can cut a visit short, so the successful ones show best what is normally called.
    pub(crate) from_successful: Frequency,
    /// For visits with several calls: the most that were in flight, and whether that was all of them.
    peaks: Vec<(usize, bool)>,
    pub(crate) retries: usize,
    longest_retry_chain: usize,
    /// The time before each first retry, in nanoseconds.
    backoffs: Vec<u64>,
    failed_attempts: usize,
    /// The length of each attempt that timed out, and of the longest that succeeded, in nanoseconds.
    pub(crate) timeouts: Vec<u64>,
    longest_success: u64,
    /// Visits in which a call failed for good, and how many of those succeeded anyway.
    pub(crate) failures: usize,
    pub(crate) tolerated_failures: usize,
    /// Failed visits in which this was the last call to fail.
    fatal_failures: usize,
    /// The sum of the times from the start of a visit to its first call.
    start_offsets: f64,
}

impl CallStats {
    /// Records one visit's calls, in order of their start, and adds their backoffs to `waits`. Returns whether any
    /// failed for good.
    fn record(&mut self, caller: &Visit, calls: &[&Visit], waits: &mut Vec<Interval>) -> bool {
        let peak = peak_in_flight(calls);
        let (mut count, mut attempt, mut has_failed) = (0, 1, false);
        for (index, call) in calls.iter().enumerate() {
            self.failed_attempts += usize::from(call.has_failed());
            if call.is_timeout {
                self.timeouts.push(call.call.length());
            } else if !call.is_error {
                self.longest_success = self.longest_success.max(call.call.length());
            }
            // Among concurrent calls, a retry looks just like the next call.
            let is_retry = |next: &&&Visit| call.has_failed() && peak == 1 && next.operation == call.operation;
            if let Some(retry) = calls.get(index + 1).filter(is_retry) {
                let backoff = Interval { start: call.call.end, end: retry.call.start };
                if attempt == 1 {
                    self.backoffs.push(backoff.length());
                }
                if !self.is_async {
                    waits.push(backoff);
                }
                attempt += 1;
                self.retries += 1;
                self.longest_retry_chain = self.longest_retry_chain.max(attempt);
            } else {
                (count, attempt) = (count + 1, 1);
                has_failed |= call.has_failed();
            }
        }
        let frequencies = [
            Some(&mut self.from_all),
            (!caller.is_error).then_some(&mut self.from_successful),
        ];
        for frequency in frequencies.into_iter().flatten() {
            frequency.callers += 1;
            frequency.calls += count;
        }
        if count > 1 {
            self.peaks.push((peak, peak == count));
        }
        self.failures += usize::from(has_failed);
        self.tolerated_failures += usize::from(has_failed && !caller.is_error);
        self.start_offsets += calls[0].call.start.saturating_sub(caller.work.start) as f64;
        has_failed
    }

    /// The typical limit on calls in flight. If most visits make all their calls at once, the most that were seen.
    pub(crate) fn parallelism(&self) -> usize {
        let mut limited: Vec<usize> = self
            .peaks
            .iter()
            .filter(|(_, is_all)| !is_all)
            .map(|(peak, _)| *peak)
            .collect();
        limited.sort_unstable();
        if 2 * limited.len() > self.peaks.len() {
            return limited[limited.len() / 2];
        }
        self.peaks.iter().map(|(peak, _)| *peak).max().unwrap_or(1)
    }

    pub(crate) fn is_optional(&self) -> bool {
        let tolerated = self.tolerated_failures;
        tolerated >= MIN_TOLERATED_FAILURES
            && tolerated as f64 >= OPTIONAL_THRESHOLD * (tolerated + self.fatal_failures) as f64
    }

    /// In seconds: when the caller typically gave up, unless it was seen to wait longer.
    pub(crate) fn timeout(&self) -> Option<f64> {
        let mut timeouts = self.timeouts.clone();
        timeouts.sort_unstable();
        Some(self.longest_success.max(*timeouts.get(timeouts.len() / 2)?) as f64 / 1e9)
    }

    pub(crate) fn attempts_seen(&self) -> usize {
        self.longest_retry_chain.clamp(1, MAX_ATTEMPTS)
    }

    /// If no call ran out of attempts, the limit is unknown. This is one at which 99.9% of visits would get through.
    pub(crate) fn sufficient_attempts(&self) -> usize {
        let error_rate = self.failed_attempts as f64 / (self.from_all.calls + self.retries) as f64;
        let mut failures_per_visit = self.from_all.calls as f64 / self.from_all.callers as f64;
        let is_enough = |_: &usize| {
            failures_per_visit *= error_rate;
            failures_per_visit <= 0.001
        };
        (1..MAX_ATTEMPTS)
            .find(is_enough)
            .unwrap_or(MAX_ATTEMPTS)
            .max(self.attempts_seen())
    }

    /// In seconds. A description gives the maximum of a uniformly random delay, which is twice its mean.
    pub(crate) fn backoff(&self) -> f64 {
        2e-9 * self.backoffs.iter().map(|time| *time as f64).sum::<f64>() / self.backoffs.len() as f64
    }
}

fn peak_in_flight(calls: &[&Visit]) -> usize {
    // Rounded timestamps make consecutive calls overlap slightly.
    let end = |call: Interval| call.end - (call.length() / 4).min(CLOCK_RESOLUTION);
    let mut ends = Vec::new();
    let in_flight = calls.iter().map(|call| {
        ends.retain(|end| *end > call.call.start);
        ends.push(end(call.call));
        ends.len()
    });
    in_flight.max().unwrap_or(1)
}

/// How the calls to two components relate, in the visits that call both.
#[derive(Clone, Copy, Default)]
struct Pair {
    /// The visits in which the first was called before the second.
    earlier: usize,
    /// The time for which both were in flight, and the most that it could have been.
    overlap: f64,
    possible_overlap: f64,
}

/// The calls that one visit waited for.
pub(crate) struct Awaited {
    /// In nanoseconds. It includes backoffs, because the simulator adds those itself.
    pub(crate) time: u64,
    pub(crate) has_failed: bool,
}

/// All the calls of one component on one route.
#[derive(Default)]
pub(crate) struct Calls {
    pub(crate) by_callee: BTreeMap<Component, CallStats>,
    pairs: BTreeMap<(Component, Component), Pair>,
}

impl Calls {
    /// Records one visit's calls.
    pub(crate) fn record(&mut self, caller: &Visit, calls: &[&Visit], is_async: impl Fn(Component) -> bool) -> Awaited {
        let mut groups: BTreeMap<Component, Vec<&Visit>> = BTreeMap::new();
        calls
            .iter()
            .for_each(|call| groups.entry(call.component).or_default().push(call));
        let busy =
            |calls: &[&[&Visit]]| Interval::union_length(calls.iter().copied().flatten().map(|call| call.call)) as f64;
        let groups: Vec<_> = groups
            .iter()
            .map(|(callee, calls)| (*callee, calls, busy(&[calls])))
            .collect();
        let awaited = calls.iter().filter(|call| !is_async(call.component));
        let mut waits: Vec<Interval> = awaited.clone().map(|call| call.call).collect();
        let last_failure = awaited
            .filter(|call| call.has_failed())
            .max_by_key(|call| call.call.end);
        let culprit = last_failure.filter(|_| caller.is_error).map(|call| call.component);
        let mut has_failed = false;
        for (callee, calls, time) in &groups {
            let stats = self.by_callee.entry(*callee).or_default();
            stats.is_async = is_async(*callee);
            if stats.record(caller, calls, &mut waits) && !stats.is_async {
                has_failed = true;
                stats.fatal_failures += usize::from(culprit == Some(*callee));
            }
            for (other, other_calls, other_time) in groups.iter().filter(|(other, ..)| other != callee) {
                let pair = self.pairs.entry((*callee, *other)).or_default();
                // If they start together, the asynchronous call was first: it would otherwise have had to wait.
                let start = (calls[0].call.start, !is_async(*callee));
                pair.earlier += usize::from(start < (other_calls[0].call.start, !is_async(*other)));
                pair.overlap += time + other_time - busy(&[calls, other_calls]);
                pair.possible_overlap += time.min(*other_time);
            }
        }
        let time = Interval::union_length(waits.iter().map(|wait| wait.clipped_to(caller.work)));
        Awaited { time, has_failed }
    }

    /// The callees in order, grouped into steps that run in parallel.
    pub(crate) fn steps(&self) -> Vec<Vec<Component>> {
        let is_async = |callee: &Component| self.by_callee[callee].is_async;
        let mut steps: Vec<Vec<Component>> = Vec::new();
        for callee in self.in_order() {
            let overlaps = |other: &Component| {
                let pair = self.pair(callee, *other);
                !is_async(other) && !is_async(&callee) && 2.0 * pair.overlap > pair.possible_overlap
            };
            match steps.iter_mut().rev().find(|step| !is_async(&step[0])) {
                Some(step) if step.iter().any(overlaps) => step.push(callee),
                _ => steps.push(vec![callee]),
            }
        }
        steps
    }

    /// Sorts by majority vote between pairs, because mean start times mislead when only some visits make a call.
    fn in_order(&self) -> Vec<Component> {
        let mut remaining: Vec<Component> = self.by_callee.keys().copied().collect();
        remaining.sort_by_key(|callee| {
            let stats = &self.by_callee[callee];
            (
                (stats.start_offsets / stats.from_all.callers as f64) as u64,
                !stats.is_async,
            )
        });
        let precedes = |a: Component, b: Component| self.pair(a, b).earlier > self.pair(b, a).earlier;
        let mut ordered = Vec::new();
        while let Some(next) = (0..remaining.len()).min_by_key(|index| {
            remaining
                .iter()
                .filter(|other| precedes(**other, remaining[*index]))
                .count()
        }) {
            ordered.push(remaining.remove(next));
        }
        ordered
    }

    fn pair(&self, first: Component, second: Component) -> Pair {
        self.pairs.get(&(first, second)).copied().unwrap_or_default()
    }
}
