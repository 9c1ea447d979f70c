//! Checks that verdicts separate what happened in the runs from what a probe found.

use designs::backlogged_pipeline::{Answer, Next, Observation, Policy, at_most, mins, operate, percent, secs};

/// FIFO that discards the oldest message when a condition holds.
struct DiscardWhen(fn(&Observation) -> bool);

impl Policy for DiscardWhen {
    fn next(&mut self, seen: &Observation) -> Next {
        if self.0(seen) {
            Next::DiscardOldest
        } else {
            Next::Oldest
        }
    }
}

#[test]
fn a_length_cap_is_reported_as_loss_and_its_probe_as_a_hypothetical() {
    let answer = || -> Answer {
        Box::new(DiscardWhen(|seen| {
            seen.oldest.age + secs(5) > seen.oldest.useful_until || seen.waiting > 8_000
        }))
    };
    let verdict = operate::worker_outage()
        .run(answer)
        .invoices_lost(at_most(0.1))
        .verdict();
    assert!(verdict.observed.contains("number of invoices discarded"), "{verdict}");
    assert!(verdict.instead.contains("had a length of 8,0"), "{verdict}");
    assert!(verdict.instead.contains("if asked"), "{verdict}");
}

#[test]
fn a_late_expiry_check_is_not_blamed_on_the_sending_time() {
    let answer = || -> Answer { Box::new(DiscardWhen(|seen| seen.oldest.age > seen.oldest.useful_until + mins(5))) };
    let verdict = operate::worker_outage()
        .run(answer)
        .wasted_work(at_most(percent(5)))
        .verdict();
    assert_eq!(verdict.misconception, None, "{verdict}");
    assert!(
        verdict.instead.contains("expired before a worker took them"),
        "{verdict}"
    );
}
