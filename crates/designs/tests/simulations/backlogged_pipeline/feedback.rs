//! The operate step's feedback says only what the runs show.

use crate::reports::{assert_opens_with, assert_shows, blames_the_fault, failure};
use designs::backlogged_pipeline::rules::InOrder;
use designs::backlogged_pipeline::{Next, Observation, Policy, at_most, mins, operate, percent, secs};

/// Sends messages in order, but discards new notifications while the queue is longer than this.
struct Capped(u32);

impl Policy for Capped {
    fn next(&mut self, seen: &Observation) -> Next {
        if seen.waiting > self.0 && seen.newest.useful_until <= mins(30) {
            Next::DiscardNewest
        } else {
            Next::Oldest
        }
    }
}

#[test]
fn the_outage_is_blamed_only_for_discards_that_began_with_it() {
    let report = |answer| {
        operate::worker_outage()
            .run(answer)
            .discarded_early(at_most(percent(2)))
            .report()
    };
    assert!(!blames_the_fault(&report(|| Box::new(Capped(1)))));
    assert!(blames_the_fault(&report(|| Box::new(Capped(500)))));
}

#[test]
fn wasted_work_is_not_blamed_on_discarded_notifications() {
    let trial = operate::worker_outage().run(|| Box::new(Capped(500)));
    assert_opens_with(
        &trial.wasted_work(at_most(percent(5))).report(),
        "sent messages that had already expired",
    );
}

#[test]
fn a_safety_margin_may_cost_an_invoice_only_its_last_minute() {
    operate::made_up_queues()
        .run(|| Box::new(InOrder { is_lifo: false, safety_margin: Some(mins(1)) }))
        .assert_passes();
    let (report, example) = failure(|| {
        operate::made_up_queues()
            .run(|| Box::new(InOrder { is_lifo: false, safety_margin: Some(secs(61)) }))
            .assert_passes();
    });
    assert_opens_with(&report, "discarded an invoice");
    assert_shows(&example, &["queue"], "the invoice is discarded 61 s before it expires");
}
