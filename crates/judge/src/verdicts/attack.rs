//! Judges the `attack` step, in which the learner writes a fault scenario.
//!
//! Each design runs the attack on its two candidates and interprets the result. This module handles the common
//! failures: a panic, a parameter out of bounds or an unmet precondition.

use crate::guard::{self, Fault};
use crate::pool;
use crate::replay::{self, Lab, ReplayRequest};
use crate::report::{Findings, Observation, Report, Scenario};
use crate::verdict::{self, Kind, TestId, Verdict};
use serde::Serialize;

/// An attack being checked. `S` is its result.
#[derive(Debug)]
pub struct Attempt<S> {
    folder: &'static str,
    /// The number of pooled runs.
    pool: u64,
    place: TestId,
    result: Result<Result<S, String>, Fault>,
}

impl<S: Send + 'static> Attempt<S> {
    /// Runs the attack under the [`guard`], for a verdict based on `pool` runs. `work` returns an error if a parameter
    /// is out of bounds.
    pub fn by(
        folder: &'static str,
        pool: u64,
        place: TestId,
        work: impl FnOnce() -> Result<S, String> + Send + 'static,
    ) -> Attempt<S> {
        Attempt { folder, pool, place, result: guard::run(work) }
    }
}

impl<S: Clone + Send + 'static> Attempt<S> {
    /// Writes a replay if one was requested. `lab` returns the matching lab settings, and `draw` renders one run from
    /// the attack's result and a seed.
    pub fn replay<T: Serialize + Send + 'static>(
        &self,
        lab: impl FnOnce(&S) -> Lab,
        draw: impl FnOnce(&S, u64) -> T + Send + 'static,
    ) {
        let Some(wanted) = ReplayRequest::find(pool::seeds(self.pool).collect(), None) else {
            return;
        };
        let replay = match self.shown() {
            Ok(shown) => {
                let (lab, shown) = (lab(shown), shown.clone());
                wanted.draw(self.folder, &self.place, lab, move |seed| draw(&shown, seed))
            }
            Err(verdict) => wanted.nothing(*verdict),
        };
        wanted.write(&self.place, &replay);
    }
}

impl<S> Attempt<S> {
    /// Returns the attack's result.
    ///
    /// # Errors
    /// The verdict, if the attack produced no result or was out of bounds.
    pub fn shown(&self) -> Result<&S, Box<Verdict>> {
        match &self.result {
            Err(fault) => Err(Box::new(verdict::fault(self.folder, &self.place, fault))),
            Ok(Err(out)) => {
                let observed = format!("the attack is out of bounds: {out}");
                let mut verdict = self.no_result(observed, "can you get the same effect within the allowed ranges?");
                // It was never run.
                verdict.replay.clear();
                Err(Box::new(verdict))
            }
            Ok(Ok(shown)) => Ok(shown),
        }
    }

    /// Returns the verdict and the data behind it. If the attack produced a result, `judge` gives the verdict on it,
    /// `lab` the matching lab settings and `observe` its measurements.
    pub fn report(
        &self,
        judge: impl FnOnce(&S) -> Verdict,
        lab: impl FnOnce(&S) -> Lab,
        observe: impl FnOnce(&S) -> Vec<Observation>,
    ) -> Report {
        if let Err(fault) = &self.result {
            return Report::of_fault(self.folder, &self.place, fault);
        }
        let shown = match self.shown() {
            Ok(shown) => shown,
            Err(out_of_bounds) => return Report::from(*out_of_bounds),
        };
        let seeds = pool::seeds(self.pool).collect();
        Report {
            scenario: Some(Scenario { lab: lab(shown), ..Scenario::default() }),
            runs: self.pool,
            evidence: Findings { seeds, observations: observe(shown), ..Findings::default() },
            ..judge(shown).into()
        }
    }

    /// The verdict for an attack that proves nothing because its precondition is not met.
    pub fn no_result(&self, observed: impl Into<String>, ask: &str) -> Verdict {
        let mut v = self.fails();
        v.observed = observed.into();
        v.ask = ask.into();
        v
    }

    /// A failing verdict for the caller to complete.
    pub fn fails(&self) -> Verdict {
        let mut verdict = Verdict::fail(self.folder, &self.place, Kind::Trade);
        let command = replay::command(self.folder, &self.place, self.pool, None);
        verdict.replay = format!("{command}   ({})", replay::first_of(self.pool));
        verdict
    }

    /// A passing verdict.
    pub fn holds(&self) -> Verdict {
        Verdict::pass(self.folder, &self.place)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn attempt(work: impl FnOnce() -> Result<u32, String> + Send + 'static) -> Attempt<u32> {
        let place = TestId { step: "step5_attack".into(), test: "t".into() };
        Attempt::by("99-x", 3, place, work)
    }

    #[test]
    fn returns_the_attack_result() {
        let a = attempt(|| Ok(7));
        assert_eq!(a.shown().ok(), Some(&7));
        assert!(a.holds().passed && !a.fails().passed);
        assert_eq!(
            a.fails().replay,
            "cargo learn replay 99/attack --test t --seed 1   (first of 3 pooled runs)"
        );
    }

    #[test]
    fn only_an_attack_that_ran_has_evidence() {
        let report = |a: Attempt<u32>| {
            let observe = |lost: &u32| vec![Observation::new("lost", "writes lost", f64::from(*lost), "")];
            a.report(|_| a.holds(), |_| Lab::default(), observe)
        };
        let ran = report(attempt(|| Ok(7)));
        assert_eq!(
            (ran.passed, ran.runs, &ran.evidence.seeds[..]),
            (true, 3, &[1, 2, 3][..])
        );
        assert_eq!(ran.evidence.observations[0].value, 7.0);
        let refused = report(attempt(|| Err("too long".into())));
        assert_eq!((refused.passed, refused.runs, refused.scenario), (false, 0, None));
        assert_eq!(report(attempt(|| panic!("no"))).panic_message.as_deref(), Some("no"));
    }

    #[test]
    fn an_attack_out_of_bounds_and_a_panic_are_verdicts() {
        let v = attempt(|| Err("load: 9; it is 1 to 8".into())).shown().unwrap_err();
        assert_eq!(v.observed, "the attack is out of bounds: load: 9; it is 1 to 8");
        assert_eq!((v.kind, v.assumes.as_str()), (Kind::Trade, ""));
        assert_eq!(v.replay, "", "what was not run cannot be shown");
        assert_eq!(attempt(|| panic!("no")).shown().unwrap_err().kind, Kind::Crash);
    }
}
