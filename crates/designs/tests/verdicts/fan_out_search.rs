//! Design 02: hedging with a random delay and budget.

use crate::answers::{Drawn, for_random};
use crate::remeasure::{Expected, assert_report_is_true};
use designs::fan_out_search::rules::HedgeAfter;
use designs::fan_out_search::trial::Measured;
use designs::fan_out_search::{Answer, at_most, ms, operate, percent};
use judge::Bound;

const OBJECTIVES: [Expected<Measured>; 2] = [
    Expected {
        key: "extra_requests",
        unit: "%",
        bound: Bound::AtMost(8.0),
        measure: |e| e.phases.last().unwrap().extra() * 100.0,
    },
    Expected {
        key: "p99_latency",
        unit: "ms",
        bound: Bound::AtMost(90.0),
        measure: |e| e.phases.last().unwrap().latencies.quantile(0.99).as_ms(),
    },
];

#[test]
#[ignore = "slow: tries many random inputs"]
fn policies() {
    static POLICY: Drawn<HedgeAfter> = Drawn::new();
    let answer = || -> Answer { Box::new(POLICY.get()) };
    for_random(4, (10..120_u64, 2..20_u32), |(delay, budget)| {
        POLICY.set(HedgeAfter { after: ms(delay), budget: percent(budget) });
        let report = operate::steady_state()
            .run(answer)
            .extra_requests(at_most(percent(8)))
            .p99_latency(at_most(ms(90)))
            .report();
        assert_report_is_true(&report, operate::steady_state(), answer, &OBJECTIVES);
        report
    });
}
