//! Holds a verdict against that of another pool of seeds.

use crate::verify::Problem;
use crate::verify::margins::distance;
use judge::Verdict;
use judge::verdict::{Kind, Measured};

/// What other seeds would have changed in verdicts: the outcome, though no value is near its limit, or the belief. That a run does not prove what
/// another did is no fault: each verdict says what its own runs bear out.
pub(super) fn unsettled(a: &Verdict, b: &Verdict) -> Option<Problem> {
    if a.passed != b.passed && a.kind != Kind::Claim && b.kind != Kind::Claim {
        // An attack has no limit to be near to: some strike on some seeds alone.
        let is_far = !a.measured.is_empty() && !a.measured.iter().chain(&b.measured).any(is_near);
        let shown = |v: &Verdict| {
            let values: Vec<_> = v.measured.iter().map(|m| format!("{:.2}", m.value)).collect();
            format!("{values:?} passes {}", v.passed)
        };
        return is_far.then(|| format!("the outcome hangs on the seeds: {}, {}", shown(a), shown(b)));
    }
    let (one, other) = a.belief.as_ref().zip(b.belief.as_ref())?;
    (one != other).then(|| format!("told {one} on one pool and {other} on another"))
}

/// Does a value lie within a tenth of its limit? There no number of runs that anybody waits for settles it.
fn is_near(m: &Measured) -> bool {
    distance(m) <= 0.1
}

#[cfg(test)]
mod tests {
    use super::*;
    use judge::verdict::Place as At;

    fn verdict(value: f64, passed: bool, belief: Option<&str>) -> Verdict {
        let place = At { step: "step4_operate".into(), test: "t".into() };
        let measured = Measured { objective: "cost".into(), value, limit: 10.0, at_most: true, success_share: false };
        Verdict {
            passed,
            belief: belief.map(str::to_owned),
            measured: vec![measured],
            ..Verdict::fail("99-x", &place, Kind::Trade)
        }
    }

    #[test]
    fn an_outcome_may_differ_near_a_limit_alone() {
        let found = |a: f64, b: f64| unsettled(&verdict(a, true, None), &verdict(b, false, None)).is_some();
        assert_eq!((found(9.5, 12.0), found(7.0, 13.0)), (false, true));
    }

    #[test]
    fn no_pool_names_another_belief() {
        let told = |belief| verdict(15.0, false, belief);
        let found = |other| unsettled(&told(Some("a")), &told(other));
        assert_eq!((found(Some("a")), found(None)), (None, None));
        assert!(found(Some("b")).unwrap().contains("a on one pool and b"));
    }
}
