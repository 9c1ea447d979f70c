//! Rollouts: blast radius, canary sensitivity, and recovery from a thundering herd of restarts.
//!
//! A *fleet-minute* is the whole fleet failing for one minute; a *fleet-hour* of exposure is the whole fleet having a
//! change for an hour.

use crate::{Model, count, exactly, out, real};

/// The overall error rate when a fraction `part` of requests has error rate `changed` and the rest have `usual`.
///
/// Source: Beyer et al. (eds), *The Site Reliability Workbook*, 2018, chapter 16 (1% for 20% in a part of 5%).
pub fn mixture(usual: f64, changed: f64, part: f64) -> f64 {
    usual * (1.0 - part) + changed * part
}

/// Harm in fleet-minutes when a fraction `exposed` of the fleet has error rate `failing` until detection and rollback,
/// both in minutes.
///
/// Source: arithmetic; *The Site Reliability Workbook*, chapter 16, states that harm is proportional to exposure.
pub fn harm(exposed: f64, failing: f64, detection: f64, rollback: f64) -> f64 {
    exposed * failing * (detection + rollback)
}

/// Probability of at least one event in a Poisson process with `mean` expected events.
///
/// Source: arithmetic, the Poisson distribution.
pub fn at_least_once(mean: f64) -> f64 {
    -libm::expm1(-mean)
}

/// Rounds needed to start `machines` that all call at the same instant, given `rate` startups per second and a
/// `timeout` in seconds. Each round's backlog must drain before the next.
///
/// Source: arithmetic.
///
/// # Errors
/// If no machine is served within the timeout.
pub fn rounds(machines: f64, rate: f64, timeout: f64) -> Result<f64, String> {
    let served = rate * timeout;
    if served < 1.0 {
        return Err("no machine is served before its timeout, however many rounds there are".into());
    }
    // The epsilon absorbs floating-point error at exact integers.
    Ok(libm::ceil(machines / served - 1e-9).max(1.0))
}

/// `change.mixture`
pub static MIXTURE: Model = Model {
    id: "change.mixture",
    title: "How visible is a canary’s error rate in the overall metrics?",
    tex: r"e = e_0\,(1-s) + e_1\,s",
    source: "beyer2018 ch. 16",
    inputs: &[
        real("usual", "e_0", "Error rate without the change", "%", (0.0, 0.2, 100.0)),
        real("changed", "e_1", "Error rate with the change", "%", (0.0, 8.0, 100.0)),
        real(
            "part",
            "s",
            "Share of requests exposed to the change",
            "%",
            (0.0, 2.0, 100.0),
        ),
    ],
    outputs: &[
        out("overall", "Overall error rate", "%", 4),
        out("more", "Part of that rate caused by the change", "%", 4),
    ],
    run: |values| {
        let [usual, changed, part] = exactly(values)?;
        let overall = 100.0 * mixture(usual / 100.0, changed / 100.0, part / 100.0);
        Ok(vec![overall, overall - usual])
    },
};

/// `change.harm`
pub static HARM: Model = Model {
    id: "change.harm",
    title: "How much damage does a bad change do before it is rolled back?",
    tex: r"H = s\,f\,(t_{\text{notice}} + t_{\text{back}})",
    source: "arithmetic",
    inputs: &[
        real(
            "exposed",
            "s",
            "Share of the fleet with the change",
            "%",
            (0.0, 5.0, 100.0),
        ),
        real("failing", "f", "Error rate on those machines", "%", (0.0, 40.0, 100.0)),
        real(
            "notice",
            r"t_{\text{notice}}",
            "Time from first failure to detection",
            "min",
            (0.0, 15.0, 1e6),
        ),
        real(
            "take_back",
            r"t_{\text{back}}",
            "Time from detection to completed rollback",
            "min",
            (0.0, 45.0, 1e6),
        ),
    ],
    outputs: &[
        out("harm", "Harm", "fleet-minutes", 3),
        out(
            "everywhere",
            "Harm if the whole fleet had the change",
            "fleet-minutes",
            2,
        ),
    ],
    run: |values| {
        let [exposed, failing, detection, rollback] = exactly(values)?;
        let of = |share: f64| harm(share, failing / 100.0, detection, rollback);
        Ok(vec![of(exposed / 100.0), of(1.0)])
    },
};

/// `change.sees`
pub static SEES: Model = Model {
    id: "change.sees",
    title: "Does the first rollout stage exercise the change at all?",
    tex: r"P = 1 - e^{-m\,\lambda\,t}",
    source: "arithmetic",
    inputs: &[
        count("machines", "m", "Machines with the change", (1.0, 8.0, 1e6)),
        real(
            "rate",
            r"\lambda",
            "Executions of the changed code path per machine",
            "per hour",
            (0.0, 0.02, 1e9),
        ),
        real("hours", "t", "Stage duration", "h", (0.0, 6.0, 1e6)),
    ],
    outputs: &[
        out("expected", "Expected executions", "", 3),
        out("chance", "Probability of at least one execution", "%", 2),
        out("for_95", "Time until that probability reaches 95%", "h", 1),
    ],
    run: |values| {
        let [machines, rate, hours] = exactly(values)?;
        if rate == 0.0 {
            return Err("a code path that never runs is never tested, however long the stage lasts".into());
        }
        let mean = machines * rate * hours;
        let enough = -libm::log(0.05) / (machines * rate);
        Ok(vec![mean, 100.0 * at_least_once(mean), enough])
    },
};

/// `change.in_step`
pub static IN_STEP: Model = Model {
    id: "change.in_step",
    title: "How long does a fleet take to recover when every machine restarts at once?",
    tex: r"T = \left\lceil \frac{N}{\mu\,p} \right\rceil P",
    source: "arithmetic",
    inputs: &[
        count("machines", "N", "Machines restarting", (1.0, 500.0, 1e7)),
        real(
            "rate",
            r"\mu",
            "Capacity for startup requests",
            "per second",
            (0.001, 6.0, 1e7),
        ),
        real("patience", "p", "Startup timeout", "s", (0.001, 10.0, 1e5)),
        real("period", "P", "Interval between restarts", "s", (0.001, 300.0, 1e6)),
    ],
    outputs: &[
        out("rounds", "Rounds", "", 0),
        out("minutes", "Time until the last round completes", "min", 1),
        out("evenly", "Recovery time if startups are spread evenly", "min", 2),
        out("drain", "Time to process one round from the whole fleet", "s", 0),
    ],
    run: |values| {
        let [machines, rate, timeout, period] = exactly(values)?;
        let drain = machines / rate;
        if drain > period {
            return Err(format!(
                "one round of startup requests takes {drain:.0} s, but the next begins after {period:.0} s; this model requires each round to drain before the next"
            ));
        }
        let rounds = rounds(machines, rate, timeout)?;
        Ok(vec![rounds, rounds * period / 60.0, drain / 60.0, drain])
    },
};

/// `change.reach`
pub static REACH: Model = Model {
    id: "change.reach",
    title: "How much time is there to stop a change from propagating?",
    tex: r"T = t_1 + t_2 + t_3, \qquad v = \frac{N}{t_3}",
    source: "tang2015 section 6.3",
    inputs: &[
        real("check", "t_1", "Time to accept the change", "s", (0.0, 20.0, 1e6)),
        real(
            "publish",
            "t_2",
            "Time to publish it to the distribution service",
            "s",
            (0.0, 10.0, 1e6),
        ),
        real("copy", "t_3", "Time to push it to every machine", "s", (0.0, 30.0, 1e6)),
        count("machines", "N", "Machines", (1.0, 1_000.0, 1e8)),
    ],
    outputs: &[
        out("seconds", "Total time to reach the last machine", "s", 1),
        out("a_second", "Machines updated during the push", "per second", 0),
    ],
    run: |values| {
        let [check, publish, copy, machines] = exactly(values)?;
        Ok(vec![check + publish + copy, machines / copy.max(0.001)])
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_published_canary_is_one_in_a_hundred() {
        assert!((mixture(0.0, 0.2, 0.05) - 0.01).abs() < 1e-12);
        assert_eq!(mixture(0.3, 0.3, 0.7), 0.3);
    }

    #[test]
    fn probability_of_at_least_one_event() {
        assert!((at_least_once(2.0) - 0.864_664_7).abs() < 1e-6);
        assert_eq!(at_least_once(0.0), 0.0);
        assert!((at_least_once(1e-9) / 1e-9 - 1.0).abs() < 1e-6);
    }

    #[test]
    fn each_round_serves_rate_times_timeout() {
        assert_eq!(rounds(600.0, 10.0, 20.0), Ok(3.0));
        assert_eq!(rounds(601.0, 10.0, 20.0), Ok(4.0));
        assert_eq!(rounds(1.0, 10.0, 20.0), Ok(1.0));
        assert!(rounds(600.0, 0.01, 20.0).is_err());
    }

    #[test]
    fn overlapping_rounds_are_rejected() {
        assert!(
            IN_STEP
                .call(&[3_000.0, 10.0, 20.0, 240.0])
                .unwrap_err()
                .contains("300 s")
        );
    }

    #[test]
    fn harm_is_share_times_time() {
        assert!((harm(0.28, 1.0, 4.0, 21.0) - 7.0).abs() < 1e-12);
    }
}
