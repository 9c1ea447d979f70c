//! The fewest and mildest faults that still show what went wrong.
//!
//! A generated situation can hold many faults of which one matters. After a failing run the schedule is made as small as it can
//! be while the run still shows the same, and the verdict names what is left.

use super::system::{BEGIN, Setup, Trouble, Way, Wrong};
use super::words::seconds;
use sim::fault::{Fault, FaultKind, FaultTarget, Schedule, shrink};
use sim::secs;
use std::cell::Cell;

/// The set-up with the fewest and mildest cuts under which a run still goes wrong, and how many runs the search took, at most
/// `most`. In the set-up as it is, it goes wrong.
pub(super) fn least(setup: &Setup, most: u32, goes_wrong: impl Fn(&Setup) -> bool) -> (Setup, u32) {
    // One fault a cut, so that it is made smaller in both directions at once, counted from the moment at which trouble may begin.
    let strike = |cut: &Trouble| {
        let (from, lasting) = (cut.from - BEGIN, cut.lasting);
        Fault { who: FaultTarget::One(0), what: FaultKind::Down, from, lasting }
    };
    let with = |strikes: &Schedule| {
        // What is shorter than a tick is nobody's business.
        let long = strikes.0.iter().filter(|f| f.lasting >= secs(1));
        let cuts = long.map(|f| Trouble { what: Wrong::Cut(Way::Both), from: BEGIN + f.from, lasting: f.lasting });
        Setup { troubles: cuts.collect(), ..setup.clone() }
    };
    let runs = Cell::new(0);
    let least = shrink(&Schedule(setup.troubles.iter().map(strike).collect()), |tried| {
        runs.set(runs.get() + 1);
        runs.get() <= most && goes_wrong(&with(tried))
    });
    (with(&least), runs.get().min(most))
}

/// Cuts as a person reads them, one after the other.
pub(super) fn in_words(troubles: &[Trouble]) -> Vec<String> {
    let word = |t: &Trouble| format!("a {} partition starting at {}", seconds(t.lasting), seconds(t.from));
    troubles.iter().map(word).collect()
}
