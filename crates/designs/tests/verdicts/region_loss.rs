//! Design 16: built-in evacuation policies with random parameters.

use crate::answers::{Drawn, for_random};
use crate::remeasure::{Expected, assert_report_is_true};
use designs::region_loss::policy::Rule;
use designs::region_loss::trial::Measured;
use designs::region_loss::{Answer, at_most, operate, percent};
use judge::Bound;
use proptest::prelude::*;
use proptest::sample::select;

const OBJECTIVES: [Expected<Measured>; 3] = [
    Expected {
        key: "healthy_region_downtime",
        unit: "min",
        bound: Bound::AtMost(0.5),
        measure: |e| e.totals.healthy_region_downtime(),
    },
    Expected { key: "minutes_lost", unit: "", bound: Bound::AtMost(18.0), measure: |e| e.totals.lost() },
    Expected {
        key: "new_machines",
        unit: "%",
        bound: Bound::AtMost(45.0),
        measure: |e| e.totals.paid_machines().0,
    },
];

#[test]
fn policies() {
    static RULE: Drawn<Rule> = Drawn::new();
    let answer = || -> Answer { Box::new(RULE.get()) };
    let scenarios = select(
        &[
            operate::without_machines,
            operate::with_low_headroom,
            operate::with_high_headroom,
        ][..],
    );
    let machines = || (0..60_u32).prop_map(percent);
    let rules = prop_oneof![
        1 => machines().prop_map(Rule::AtOnce),
        1 => machines().prop_map(Rule::MachinesFirst),
        3 => (machines(), 0.05..1.0).prop_map(|(machines, step)| Rule::ByHeadroom(machines, step)),
    ];
    for_random(12, (scenarios, rules), |(scenario, rule)| {
        RULE.set(rule);
        let report = scenario()
            .run(answer)
            .healthy_region_downtime(at_most(0.5))
            .minutes_lost(at_most(18.0))
            .new_machines(at_most(percent(45)))
            .report();
        assert_report_is_true(&report, scenario(), answer, &OBJECTIVES);
        report
    });
}
