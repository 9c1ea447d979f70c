//! Design 05: request coalescing with a random concurrency limit.

use crate::answers::{Drawn, for_random};
use crate::remeasure::{Expected, assert_report_is_true};
use designs::look_aside_cache::rules::Coalescing;
use designs::look_aside_cache::system::Slice;
use designs::look_aside_cache::trial::{Evidence, Measured};
use designs::look_aside_cache::{Answer, at_least, at_most, ms, operate, percent};
use judge::Bound;

/// A count in the measurement period, as a percentage of the requests.
fn per_100_requests(e: &Evidence, count: fn(&Slice) -> u64) -> f64 {
    let (from, to) = e.scenario.system.measured_period;
    let counts = e.totals.span(from, to);
    count(&counts) as f64 / counts.requests as f64 * 100.0
}

const OBJECTIVES: [Expected<Measured>; 2] = [
    Expected {
        key: "success_rate",
        unit: "%",
        bound: Bound::AtLeast(99.0),
        measure: |e| per_100_requests(e, |counts| counts.succeeded),
    },
    Expected {
        key: "queries",
        unit: "",
        bound: Bound::AtMost(6.0),
        measure: |e| per_100_requests(e, |counts| counts.queries),
    },
];

#[test]
#[ignore = "slow: tries many random inputs"]
fn policies() {
    static POLICY: Drawn<Coalescing> = Drawn::new();
    let answer = || -> Answer { Box::new(POLICY.get()) };
    for_random(4, (100..10_000_u64, 1..120_u32), |(wait, limit)| {
        POLICY.set(Coalescing { requery_after: ms(wait), max_in_flight: limit });
        let report = operate::four_cold_nodes()
            .run(answer)
            .success_rate(at_least(percent(99)))
            .queries(at_most(6.0))
            .report();
        assert_report_is_true(&report, operate::four_cold_nodes(), answer, &OBJECTIVES);
        report
    });
}
