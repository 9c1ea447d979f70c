//! Shrinks a failing fault schedule to a minimal one, by delta debugging and bisection.

use super::{FaultKind, FaultTarget, Schedule};
use crate::{Time, ms};

/// The maximum number of times [`shrink`] calls its predicate.
pub const MAX_SHRINK_RUNS: usize = 500;

/// Bisection stops at this resolution.
const RESOLUTION: Time = ms(1);

/// Shrinks a failing schedule. Each pass drops faults, removes targets, shortens durations, reduces clock jumps and
/// delays, and moves faults earlier, keeping every change for which `fails` is still true. Passes repeat until nothing
/// changes. Times are accurate to a sixteenth or 1 ms.
///
/// `fails` should run the simulation with a fixed seed and test for one specific failure. It is called at most
/// [`MAX_SHRINK_RUNS`] times, and the search is deterministic. A schedule that does not fail is returned unchanged.
///
/// ```
/// use sim::fault::{Fault, Schedule, FaultKind, FaultTarget, shrink};
/// use sim::secs;
/// let crash = |node, from, lasting| {
///     Fault { who: FaultTarget::One(node), what: FaultKind::Crash, from: secs(from), lasting: secs(lasting) }
/// };
/// let found = Schedule(vec![crash(4, 3, 60), crash(1, 20, 11), crash(2, 25, 30), crash(1, 50, 9)]);
/// // Suppose the system fails when nodes 1 and 2 are down at the same time.
/// let fails = |s: &Schedule| {
///     let spans = |node| s.0.iter().filter(move |f| f.who == FaultTarget::One(node));
///     spans(1).any(|a| spans(2).any(|b| a.from < b.end() && b.from < a.end()))
/// };
/// let minimal = shrink(&found, fails);
/// assert_eq!(minimal.0.len(), 2);
/// assert!(fails(&minimal) && minimal.end() < secs(1));
/// ```
pub fn shrink(schedule: &Schedule, fails: impl FnMut(&Schedule) -> bool) -> Schedule {
    let mut search = Search { best: schedule.clone(), fails, runs_left: MAX_SHRINK_RUNS };
    search.runs_left -= 1;
    if !(search.fails)(schedule) {
        return search.best;
    }
    loop {
        let before = search.best.clone();
        search.drop_faults();
        for index in 0..search.best.0.len() {
            search.drop_targets(index, |fault| Some(&mut fault.who));
            search.drop_targets(index, |fault| fault.what.receivers());
        }
        for index in 0..search.best.0.len() {
            let lasting = search.best.0[index].lasting;
            search.reduce(lasting, |candidate, t| candidate.0[index].lasting = t);
        }
        search.weaken();
        search.move_earlier();
        if search.best == before || search.runs_left == 0 {
            return search.best;
        }
    }
}

struct Search<F> {
    /// The smallest failing schedule so far.
    best: Schedule,
    fails: F,
    runs_left: usize,
}

impl<F: FnMut(&Schedule) -> bool> Search<F> {
    /// Takes the candidate if it still fails.
    fn accept(&mut self, candidate: Schedule) -> bool {
        if self.runs_left == 0 || candidate == self.best {
            return false;
        }
        self.runs_left -= 1;
        let smaller = (self.fails)(&candidate);
        if smaller {
            self.best = candidate;
        }
        smaller
    }

    /// Tries removing chunks of faults, halving the chunk size down to one.
    fn drop_faults(&mut self) {
        let mut chunk = self.best.0.len();
        while chunk > 0 {
            let mut place = 0;
            while place < self.best.0.len() {
                let mut candidate = self.best.clone();
                candidate.0.drain(place..(place + chunk).min(candidate.0.len()));
                if !self.accept(candidate) {
                    place += chunk;
                }
            }
            chunk /= 2;
        }
    }

    /// Tries removing each node from a target list, keeping at least one.
    fn drop_targets(&mut self, index: usize, list: fn(&mut super::Fault) -> Option<&mut FaultTarget>) {
        let mut place = 0;
        loop {
            let mut candidate = self.best.clone();
            let Some(FaultTarget::Some(nodes)) = list(&mut candidate.0[index]) else {
                return;
            };
            if nodes.len() < 2 || place >= nodes.len() {
                return;
            }
            nodes.remove(place);
            if !self.accept(candidate) {
                place += 1;
            }
        }
    }

    /// Reduces clock jumps and delays.
    fn weaken(&mut self) {
        for index in 0..self.best.0.len() {
            for which in 0.. {
                let Some(span) = spans(&mut self.best.0[index].what).nth(which).map(|span| *span) else {
                    break;
                };
                self.reduce(span, |candidate, t| {
                    let weaker = spans(&mut candidate.0[index].what).nth(which);
                    *weaker.expect("the candidate is the same kind of fault") = t;
                });
            }
        }
    }

    /// Moves each fault earlier, first together with all later faults to preserve their spacing, then alone.
    fn move_earlier(&mut self) {
        for index in 0..self.best.0.len() {
            let before = self.best.clone();
            let at = before.0[index].from;
            self.reduce(at, |candidate, t| {
                for (fault, was) in candidate.0.iter_mut().zip(&before.0).filter(|(_, was)| was.from >= at) {
                    fault.from = t + (was.from - at);
                }
            });
        }
        for index in 0..self.best.0.len() {
            let from = self.best.0[index].from;
            self.reduce(from, |candidate, t| candidate.0[index].from = t);
        }
    }

    /// Minimises a time by bisection, to within a sixteenth or [`RESOLUTION`].
    fn reduce(&mut self, mut enough: Time, set: impl Fn(&mut Schedule, Time)) {
        let mut accept = |t| {
            let mut candidate = self.best.clone();
            set(&mut candidate, t);
            self.accept(candidate)
        };
        if accept(Time::ZERO) {
            return;
        }
        let mut too_little = Time::ZERO;
        while enough - too_little > (enough / 16).max(RESOLUTION) {
            let between = middle(too_little, enough);
            if accept(between) {
                enough = between;
            } else {
                too_little = between;
            }
        }
    }
}

/// The durations that determine a fault's severity.
fn spans(what: &mut FaultKind) -> impl Iterator<Item = &mut Time> {
    let (one, other) = match what {
        FaultKind::ClockAhead { by } | FaultKind::ClockBehind { by } => (Some(by), None),
        FaultKind::Delay { by, jitter, .. } => (Some(by), Some(jitter)),
        _ => (None, None),
    };
    one.into_iter().chain(other)
}

/// Returns a round number near the midpoint, for readable results.
fn middle(low: Time, high: Time) -> Time {
    let width = (high - low).as_ns();
    let unit = 10_u64.pow((width / 4).max(1).ilog10());
    crate::ns((low.as_ns() + width / 2) / unit * unit)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fault::{Fault, FaultTemplate, Generator};
    use crate::{Dist, ns, secs};

    fn storm(seed: u64) -> Schedule {
        let kinds = vec![
            FaultTemplate::Down,
            FaultTemplate::Crash,
            FaultTemplate::Slow { most: 3.0 },
            FaultTemplate::Cut,
        ];
        let lasting = Dist::Uniform(secs(5), secs(50));
        Schedule::generate(
            seed,
            &Generator { nodes: (0..6).collect(), kinds, incidents: 40, from: secs(1), until: secs(300), lasting },
        )
    }

    #[test]
    fn finds_the_one_relevant_fault_and_its_duration() {
        // Fails if node 3 is down for 7 s continuously.
        let fails = |s: &Schedule| {
            s.0.iter().any(|f| {
                f.who == FaultTarget::One(3)
                    && matches!(f.what, FaultKind::Down | FaultKind::Crash)
                    && f.lasting >= secs(7)
            })
        };
        let mut shrunk = 0;
        for found in (0..20).map(storm).filter(|s| fails(s)) {
            let minimal = shrink(&found, fails);
            assert_eq!(minimal.0.len(), 1, "{minimal:?}");
            assert!(fails(&minimal));
            assert_eq!(minimal.0[0].from, Time::ZERO);
            assert!(minimal.0[0].lasting <= secs(7) + secs(7) / 15, "{minimal:?}");
            shrunk += 1;
        }
        assert!(shrunk > 10, "{shrunk}");
    }

    #[test]
    fn overlapping_faults_move_together() {
        let fails = |s: &Schedule| {
            let [a, b] = &s.0[..] else { return false };
            b.from > a.from + secs(2) && b.from < a.end()
        };
        let fault = |from, lasting| Fault {
            who: FaultTarget::All,
            what: FaultKind::Down,
            from: secs(from),
            lasting: secs(lasting),
        };
        let minimal = shrink(&Schedule(vec![fault(100, 60), fault(140, 10)]), fails);
        let [a, b] = &minimal.0[..] else { panic!("{minimal:?}") };
        assert_eq!((a.from, b.lasting), (Time::ZERO, Time::ZERO));
        assert!(
            b.from < secs(2) + ms(130) && a.lasting < secs(2) + ms(300),
            "{minimal:?}"
        );
    }

    #[test]
    fn dependent_faults_move_as_a_group() {
        // The second and third faults must be close to each other and far from the first.
        let fails = |s: &Schedule| {
            let [a, b, c] = &s.0[..] else { return false };
            b.from >= a.from + secs(50) && c.from > b.from && c.from < b.from + secs(6)
        };
        let fault = |from| Fault { who: FaultTarget::All, what: FaultKind::Down, from: secs(from), lasting: secs(1) };
        let minimal = shrink(&Schedule(vec![fault(10), fault(200), fault(205)]), fails);
        assert_eq!(minimal.0[0].from, Time::ZERO);
        assert!(fails(&minimal) && minimal.0[1].from < secs(54), "{minimal}");
    }

    #[test]
    fn minimises_target_groups() {
        let who = FaultTarget::Some(vec![0, 1, 2, 3]);
        let cut = Fault {
            who,
            what: FaultKind::Cut { to: FaultTarget::Some(vec![4, 5, 6]) },
            from: secs(5),
            lasting: Time::MAX,
        };
        // Fails if nodes 1 and 3 cannot reach node 6 at 100 s.
        let fails = |s: &Schedule| {
            let Some(Fault { who, what: FaultKind::Cut { to }, from, .. }) = s.0.first() else {
                return false;
            };
            let active = *from <= secs(100) && s.0[0].end() > secs(100);
            active && who.includes(1) && who.includes(3) && to.includes(6)
        };
        let minimal = shrink(&Schedule(vec![cut]), fails).0.remove(0);
        assert_eq!(
            (&minimal.who, &minimal.what),
            (
                &FaultTarget::Some(vec![1, 3]),
                &FaultKind::Cut { to: FaultTarget::Some(vec![6]) }
            )
        );
        // It is shortened until it ends just after 100 s, and then it cannot move.
        assert!(minimal.end() > secs(100) && minimal.end() < secs(108), "{minimal:?}");
    }

    #[test]
    fn minimises_clock_jumps_and_delays() {
        let fault = |what| Fault { who: FaultTarget::Some(vec![1, 2]), what, from: Time::ZERO, lasting: secs(9) };
        let delay = |by, jitter| FaultKind::Delay { to: FaultTarget::Some(vec![3, 4]), by, jitter };
        let found = Schedule(vec![
            fault(FaultKind::ClockAhead { by: secs(70) }),
            fault(delay(secs(30), secs(5))),
        ]);
        // Fails if the clock is at least 10 s ahead and messages to node 4 are delayed by at least 2 s.
        let fails = |s: &Schedule| {
            let clock =
                s.0.iter()
                    .any(|f| matches!(f.what, FaultKind::ClockAhead { by } if by >= secs(10)));
            let late =
                |f: &Fault| matches!(&f.what, FaultKind::Delay { to, by, .. } if to.includes(4) && *by >= secs(2));
            clock && s.0.iter().any(late)
        };
        let minimal = shrink(&found, fails);
        let [clock, late] = &minimal.0[..] else {
            panic!("{minimal}")
        };
        let (FaultKind::ClockAhead { by: ahead }, FaultKind::Delay { to, by, jitter }) = (&clock.what, &late.what)
        else {
            panic!("{minimal}")
        };
        assert!(*ahead >= secs(10) && *ahead < secs(11), "{minimal}");
        assert!(*by >= secs(2) && *by < ms(2_200), "{minimal}");
        assert_eq!((to, *jitter), (&FaultTarget::Some(vec![4]), Time::ZERO));
    }

    #[test]
    fn search_is_bounded_and_deterministic() {
        let run = || {
            let mut calls = Vec::new();
            // A chaotic predicate that depends on every fault.
            let minimal = shrink(&storm(5), |s| {
                calls.push(s.clone());
                let sum =
                    s.0.iter()
                        .map(|f| f.from.as_ns() ^ f.lasting.as_ns())
                        .fold(7, |h: u64, x| (h ^ x).wrapping_mul(0x0000_0100_0000_01b3));
                calls.len() == 1 || (sum >> 40) % 3 == 0 && s.0.len() > 5
            });
            (minimal, calls)
        };
        let (minimal, calls) = run();
        assert!(calls.len() <= MAX_SHRINK_RUNS, "{}", calls.len());
        assert!(calls.len() > 40, "{}", calls.len());
        assert!(minimal.0.len() < 40);
        assert_eq!(run(), (minimal, calls));
    }

    #[test]
    fn returns_the_best_schedule_when_the_budget_runs_out() {
        let one = |n| Fault { who: FaultTarget::One(n), what: FaultKind::Down, from: secs(9), lasting: secs(9) };
        // All but the first 300 faults are needed, so testing each one would exceed the budget.
        let found = Schedule((0..1_000).map(one).collect());
        let fails = |s: &Schedule| (300..1_000).all(|n| s.0.iter().any(|f| f.who == FaultTarget::One(n)));
        let mut calls = 0;
        let minimal = shrink(&found, |s| {
            calls += 1;
            fails(s)
        });
        assert_eq!(calls, MAX_SHRINK_RUNS);
        assert!(fails(&minimal) && minimal.0.len() < 800, "{}", minimal.0.len());
    }

    #[test]
    fn never_retests_the_current_schedule() {
        let only = Fault { who: FaultTarget::One(1), what: FaultKind::Crash, from: Time::ZERO, lasting: Time::ZERO };
        let mut calls = Vec::new();
        let found = Schedule(vec![only]);
        shrink(&found, |s| {
            calls.push(s.0.len());
            s.0.len() == 1
        });
        // The only possible change is to drop the fault, in at most two passes.
        assert!(calls == [1, 0] || calls == [1, 0, 0], "{calls:?}");
    }

    #[test]
    fn passing_schedule_is_unchanged() {
        let mut calls = 0;
        let same = shrink(&storm(1), |_| {
            calls += 1;
            false
        });
        assert_eq!((same, calls), (storm(1), 1));
    }

    #[test]
    fn unconditional_failure_shrinks_to_an_empty_schedule() {
        assert_eq!(shrink(&storm(1), |_| true), Schedule(vec![]));
    }

    #[test]
    fn the_middle_is_round_and_inside() {
        assert_eq!(middle(Time::ZERO, secs(43)), secs(20));
        assert_eq!(middle(secs(20), secs(43)), secs(31));
        for (low, high) in [(0, 2), (0, 3), (1, 3), (5, 9), (0, u64::MAX), (999, 1_001)] {
            let m = middle(ns(low), ns(high)).as_ns();
            assert!(low < m && m < high, "{low} < {m} < {high}");
        }
    }
}
