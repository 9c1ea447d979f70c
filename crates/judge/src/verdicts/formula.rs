//! Judges the `calculate` step by testing a formula against known results, and diagnoses mistakes by elimination.

use crate::guard;
use crate::report::{Observation, Report};
use crate::verdict::{Kind, TestId, Verdict};
use std::io::{self, Write};
use std::panic::Location;

/// Set this environment variable to a case's description, to have [`CASE_MARK`] printed before and after that case.
/// That lets a tool pick out what the formula printed in it.
pub const MARK_CASE: &str = "DSR_MARK_CASE";
/// ASCII's record separator.
pub const CASE_MARK: u8 = 0x1e;

/// A known mistake that can be recognised from a formula's results.
#[derive(Clone, Copy, Debug)]
pub struct Mistake {
    /// Key; also the file name of the wrong answer that shows it.
    pub key: &'static str,
    /// Completes "your code acts as if …".
    pub assumes: &'static str,
    /// "what happened instead …".
    pub instead: &'static str,
    /// "ask yourself …".
    pub ask: &'static str,
}

/// The test cases for one formula. The verdict reports the first failure, and names a known mistake only if the other
/// cases rule out all the rest.
#[derive(Debug)]
pub struct Formula {
    folder: &'static str,
    place: TestId,
    /// Unit of the result, with any space before it.
    unit: &'static str,
    /// What to try when no known mistake fits.
    try_this: &'static str,
    /// The first wrong case, without a diagnosis.
    miss: Option<Report>,
    /// Known mistakes that would produce the observed result.
    suspects: Vec<Mistake>,
    /// Keys of mistakes that have been ruled out.
    ruled_out: Vec<&'static str>,
    /// Keys of mistakes that are ruled out only by edge cases, which the formula may handle separately.
    guarded: Vec<&'static str>,
    /// What a correct formula implies for the design.
    conclusion: String,
}

impl Formula {
    /// Creates an empty set of cases. `unit` is appended to results (`"%"`, `" slots"`), and `try_this` is the guiding
    /// question when no known mistake matches.
    #[track_caller]
    pub fn new(folder: &'static str, unit: &'static str, try_this: &'static str) -> Formula {
        Formula {
            folder,
            place: TestId::of(Location::caller()),
            try_this,
            unit,
            miss: None,
            suspects: Vec::new(),
            ruled_out: Vec::new(),
            guarded: Vec::new(),
            conclusion: String::new(),
        }
    }

    /// Adds a case with an absolute `tolerance`. An infinite result passes if it is expected. `wrong` lists the results
    /// of known mistakes.
    #[must_use]
    pub fn expect(
        mut self,
        case: &str,
        gives: impl FnOnce() -> f64 + Send + 'static,
        should: f64,
        tolerance: f64,
        wrong: &[(f64, &Mistake)],
    ) -> Formula {
        if self.miss.is_some() && self.suspects.is_empty() {
            return self;
        }
        mark_if_requested(case);
        let result = guard::run(gives);
        mark_if_requested(case);
        if let (Err(guard::Fault::Timeout(seconds)), Some(miss)) = (&result, &mut self.miss) {
            // Give up on the diagnosis, or every remaining case could wait as long.
            self.suspects.clear();
            miss.verdict.instead = format!(
                "the cause is unknown, because your code did not return within {seconds} s in another case ({case})"
            );
        }
        if let Ok(got) = result {
            // Any case can rule out a mistake. But answers often special-case zero and infinity, so those results say
            // little about the formula itself.
            let is_edge_case = (should == 0.0 || should.is_infinite()) && is_close(got, should, tolerance);
            let no_such = if is_edge_case {
                &mut self.guarded
            } else {
                &mut self.ruled_out
            };
            for (_, m) in wrong {
                if !wrong
                    .iter()
                    .any(|(value, w)| w.key == m.key && is_close(got, *value, tolerance))
                {
                    no_such.push(m.key);
                }
            }
        }
        if self.miss.is_none() {
            let miss = match result {
                Ok(got) => self.compare(case, got, should, tolerance, wrong),
                Err(fault) => Some(Report::of_fault(self.folder, &self.place, &fault)),
            };
            self.miss = miss.map(|report| Report { failed_part: Some(case.into()), ..report });
        }
        self.suspects.retain(|m| !self.ruled_out.contains(&m.key));
        self
    }

    /// Applies a formula that has passed every case so far to a real decision. The sentence that `apply` returns is
    /// shown with the pass.
    #[must_use]
    pub fn conclude(mut self, apply: impl FnOnce() -> String + Send + 'static) -> Formula {
        if self.miss.is_none() {
            match guard::run(apply) {
                Ok(conclusion) => self.conclusion = conclusion,
                Err(fault) => self.miss = Some(Report::of_fault(self.folder, &self.place, &fault)),
            }
        }
        self
    }

    /// Builds the report for a wrong result, without a diagnosis.
    fn compare(
        &mut self,
        case: &str,
        got: f64,
        should: f64,
        tolerance: f64,
        wrong: &[(f64, &Mistake)],
    ) -> Option<Report> {
        if is_close(got, should, tolerance) {
            return None;
        }
        for (_, mistake) in wrong.iter().filter(|(value, _)| is_close(got, *value, tolerance)) {
            if self.suspects.iter().all(|m| m.key != mistake.key) {
                self.suspects.push(**mistake);
            }
        }
        let mut v = Verdict::fail(self.folder, &self.place, Kind::Trade);
        v.observed = if got.is_nan() {
            format!("{case}: your result is NaN (not a number)")
        } else {
            let side = if got > should { "large" } else { "small" };
            format!("{case}: your result, {}{}, is too {side}", figure(got), self.unit)
        };
        if got.is_nan() {
            v.instead = "your formula probably divides 0 by 0 or takes the root of a negative number".into();
            v.ask = "what does your formula divide by in this case, and what should it return?".into();
        } else {
            v.instead = unknown(got / should);
            // Mixing the two scales makes a share negative, or wrong by a factor near 100.
            if self.unit.trim() == "%" && got != 0.0 && should != 0.0 && !(0.02..50.0).contains(&(got / should)) {
                v.instead += "; check the scale: a `Percent`'s `.0` is 100 times its `.fraction()`";
            } else if self.unit.trim() == "%" && got == 0.0 {
                v.instead += "; if you divide integers, convert them to `f64` first, because `3 / 4` is 0";
            }
            v.ask = self.try_this.into();
        }
        let mut report = Report::from(v);
        report.evidence.observations = vec![Observation::new("result", "your result", got, self.unit.trim())];
        Some(report)
    }

    /// Asserts that the formula gives the expected result in every case.
    ///
    /// # Panics
    /// Fails the test with a verdict on the first case that is wrong.
    #[track_caller]
    pub fn assert_passes(self) {
        self.report().assert_passes();
    }

    /// Returns the verdict without failing the test.
    pub fn verdict(&self) -> Verdict {
        self.report().verdict
    }

    /// Returns the verdict with the first wrong case and the formula's result for it, but not the expected result.
    pub fn report(&self) -> Report {
        let Some(mut report) = self.miss.clone() else {
            return Verdict { observed: self.conclusion.clone(), ..Verdict::pass(self.folder, &self.place) }.into();
        };
        let v = &mut report.verdict;
        let always: Vec<Mistake> = self
            .suspects
            .iter()
            .filter(|m| !self.guarded.contains(&m.key))
            .copied()
            .collect();
        match if always.is_empty() { &self.suspects[..] } else { &always } {
            [] => {}
            [m] => {
                v.kind = Kind::Misconception;
                v.misconception = Some(m.key.into());
                v.assumes = m.assumes.into();
                v.instead = m.instead.into();
                v.ask = m.ask.into();
            }
            _ => {
                v.instead =
                    "several common mistakes give this same value, so the checker cannot tell which one you made".into()
            }
        }
        report
    }
}

fn mark_if_requested(case: &str) {
    if std::env::var_os(MARK_CASE).is_some_and(|requested| requested == case) {
        let mut out = io::stdout().lock();
        // The tool may have stopped reading.
        let _ = out.write_all(&[CASE_MARK]).and_then(|()| out.flush());
    }
}

/// Whether a result is within tolerance.
fn is_close(got: f64, value: f64, tolerance: f64) -> bool {
    got == value || (got - value).abs() <= tolerance
}

/// Describes an undiagnosed error by its ratio, which often points to a missing or repeated factor.
fn unknown(off: f64) -> String {
    let digits = match off {
        0.01..0.995 => 3,
        0.995..1.005 => return "your result is close to the correct value, but not close enough".into(),
        1.005..100.0 => 2,
        _ => return "your result does not match any common mistake".into(),
    };
    let off = format!("{off:.digits$}");
    let off = off.trim_end_matches('0').trim_end_matches('.');
    format!("your result is {off}× the correct value, which does not match any common mistake")
}

fn figure(x: f64) -> String {
    let text = format!("{x:.3}");
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    static DOUBLED: Mistake = Mistake { key: "doubled", assumes: "a", instead: "b", ask: "c" };

    fn judged(got: f64, should: f64) -> Verdict {
        Formula::new("99-x", " s", "try zero")
            .expect("one case", move || got, should, 0.01, &[(2.0 * should, &DOUBLED)])
            .verdict()
    }

    #[test]
    fn a_result_within_its_tolerance_passes() {
        assert!(judged(3.005, 3.0).passed);
        assert!(judged(f64::INFINITY, f64::INFINITY).passed);
        assert!(!judged(3.02, 3.0).passed);
        assert!(!judged(f64::NAN, 3.0).passed);
        assert!(!judged(3.0, f64::INFINITY).passed);
    }

    #[test]
    fn a_known_mistake_is_named_and_another_is_not() {
        let v = judged(6.0, 3.0);
        assert_eq!(
            (v.kind, v.misconception.as_deref()),
            (Kind::Misconception, Some("doubled"))
        );
        assert_eq!(v.observed, "one case: your result, 6 s, is too large");
        let v = judged(2.5, 3.0);
        assert_eq!((v.kind, v.ask.as_str()), (Kind::Trade, "try zero"));
        assert_eq!(v.observed, "one case: your result, 2.5 s, is too small");
        assert_eq!(
            v.instead,
            "your result is 0.833× the correct value, which does not match any common mistake"
        );
        assert_eq!(
            judged(0.003, 3.0).instead,
            "your result does not match any common mistake"
        );
        assert_eq!(
            judged(3.012, 3.0).instead,
            "your result is close to the correct value, but not close enough"
        );
    }

    #[test]
    fn ambiguous_mistakes_need_a_distinguishing_case() {
        static SQUARED: Mistake = Mistake { key: "squared", assumes: "a", instead: "b", ask: "c" };
        let judged = |f: fn(f64) -> f64, cases: &[f64]| {
            let first = Formula::new("99-x", " s", "try zero");
            let all = cases.iter().fold(first, |all, x| {
                let (x, wrong) = (*x, [(2.0 * x, &DOUBLED), (x * x, &SQUARED)]);
                all.expect("one case", move || f(x), x, 0.01, &wrong)
            });
            all.verdict()
        };
        // Doubling and squaring 2 both give 4.
        let v = judged(|x| 2.0 * x, &[2.0]);
        assert_eq!((v.kind, v.misconception.as_deref()), (Kind::Trade, None));
        assert_eq!(
            v.instead,
            "several common mistakes give this same value, so the checker cannot tell which one you made"
        );
        assert_eq!(
            judged(|x| 2.0 * x, &[2.0, 3.0]).misconception.as_deref(),
            Some("doubled")
        );
        assert_eq!(judged(|x| x * x, &[2.0, 3.0]).misconception.as_deref(), Some("squared"));
        let v = judged(|x| x + 2.0, &[2.0, 3.0]);
        assert_eq!((v.misconception.as_deref(), v.ask.as_str()), (None, "try zero"));
        assert_eq!(
            v.instead,
            "your result is 2× the correct value, which does not match any common mistake"
        );
    }

    #[test]
    fn special_cases_do_not_hide_a_mistake() {
        let judged = |f: fn(f64) -> f64| {
            let endless = Formula::new("99-x", " s", "try zero").expect(
                "endless",
                move || f(0.0),
                f64::INFINITY,
                0.01,
                &[(1.0, &DOUBLED)],
            );
            let all = endless.expect("one", move || f(3.0), 3.0, 0.01, &[(6.0, &DOUBLED)]);
            all.verdict().misconception
        };
        assert_eq!(
            judged(|x| if x == 0.0 { f64::INFINITY } else { 2.0 * x }).as_deref(),
            Some("doubled")
        );
        assert_eq!(judged(|x| if x == 0.0 { 5.0 } else { 2.0 * x }), None);
    }

    #[test]
    fn nan_prompts_a_question_about_division() {
        let v = judged(f64::NAN, 3.0);
        assert_eq!(
            (v.kind, v.observed.as_str()),
            (Kind::Trade, "one case: your result is NaN (not a number)")
        );
        assert!(v.instead.contains("divides 0 by 0"), "{}", v.instead);
    }

    #[test]
    fn reports_the_first_failing_case() {
        let v = Formula::new("99-x", "", "")
            .expect("first", || 1.0, 1.0, 0.0, &[])
            .expect("second", || 1.0, 2.0, 0.0, &[])
            .expect("third", || panic!("never asked"), 0.0, 0.0, &[])
            .verdict();
        assert!(v.observed.starts_with("second"));
    }

    #[test]
    fn only_a_correct_formula_gets_its_conclusion() {
        let verdict = |result: f64| {
            Formula::new("99-x", "", "why?")
                .expect("one case", move || result, 2.0, 0.0, &[])
                .conclude(move || format!("so you need {result} replicas"))
                .verdict()
        };
        assert_eq!(verdict(2.0).observed, "so you need 2 replicas");
        assert!(!verdict(3.0).to_string().contains("replicas"));
    }
}
