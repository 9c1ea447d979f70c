//! How verdicts and examples describe a policy's orders.

use designs::region_loss::internal::{Decision, describe, summarise};
use designs::region_loss::{Observation, Order, mins};
use judge::{Percent, percent};

fn entry(minute: u64, from: u32, to: u32, machines: u32) -> (Observation, Order) {
    let [moved, busy, usual] = [from, 80, 66].map(|share| Percent(f64::from(share)));
    let seen = Observation { since: mins(minute), moved, busy, usual, machines: percent(0) };
    (
        seen,
        Order { moved: Percent(f64::from(to)), machines: Percent(f64::from(machines)) },
    )
}

#[test]
fn only_unusual_orders_are_described() {
    let after = |second| describe(&[entry(5, 0, 20, 30), second], false).concat();
    assert_eq!(after(entry(6, 20, 30, 30)), "");
    assert!(after(entry(6, 20, 30, 0)).contains("minute 6 your policy lowered `machines`"));
    assert!(after(entry(6, 20, 0, 30)).contains("from 20.0% to 0.0%"));
    assert!(after(entry(6, 20, 90, 30)).contains("from 20.0% to 90.0%"));
}

#[test]
fn skipped_calls_are_summarised_by_the_range_of_their_results() {
    let zero = percent(0);
    let seen = Observation { since: mins(5), moved: zero, busy: zero, usual: zero, machines: zero };
    let calls = [40, 60, 20].map(|moved| Decision { seen, order: Order { moved: percent(moved), machines: zero } });
    assert_eq!(
        summarise(&calls),
        "the next 3 calls return moved: 20.0% to 60.0%, machines: 0.0%"
    );
    assert_eq!(
        summarise(&calls[..1]),
        "the next call returns moved: 40.0%, machines: 0.0%"
    );
}
