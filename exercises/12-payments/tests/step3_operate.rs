//! Step 3 · operate: tests the worker's policy against each kind of fault.

use designs::payments::{at_most, operate, percent};
use payments::step3_operate::answer;

/// The provider is 10× slower for 5 to 15 minutes, at 2 shoppers/s, and search lags by an hour. An
/// order has the wrong status if it is cancelled but charged, or paid but not charged.
#[test]
fn survives_a_brownout() {
    operate::brownout()
        .run(answer)
        .repeated_charges(at_most(percent(0.1)))
        .wrong_status(at_most(percent(0.1)))
        .lost_sales(at_most(percent(0.1)))
        .unresolved(at_most(percent(0.1)))
        .assert_passes();
}

/// Every call loses its request or its response for 5 to 15 minutes, at 1 shopper/s, and search
/// lags by an hour. A shopper's mean wait from arrival to confirmation, and the calls per order
/// (including searches), are measured but have no limits.
#[test]
fn survives_lost_messages() {
    operate::lost_messages()
        .run(answer)
        .repeated_charges(at_most(percent(0.1)))
        .wrong_status(at_most(percent(0.1)))
        .lost_sales(at_most(percent(0.1)))
        .unresolved(at_most(percent(0.1)))
        .measure_waits_and_calls()
        .assert_passes();
}

/// The provider refuses connections for 5 to 15 minutes, at 1 shopper/s. A sale is lost if all of a
/// shopper's orders are cancelled.
#[test]
fn recovers_from_an_outage() {
    operate::outage()
        .run(answer)
        .repeated_charges(at_most(percent(0.1)))
        .wrong_status(at_most(percent(0.1)))
        .lost_sales(at_most(percent(0.1)))
        .unresolved(at_most(percent(0.1)))
        .double_charged_shoppers(at_most(percent(0.5)))
        .assert_passes();
}

/// Messages are lost, at 1 shopper/s. During the fault, the worker stops for 24 hours.
#[test]
fn resumes_after_a_day() {
    operate::worker_down_for_a_day()
        .run(answer)
        .repeated_charges(at_most(percent(0.1)))
        .wrong_status(at_most(percent(0.1)))
        .lost_sales(at_most(percent(0.1)))
        .unresolved(at_most(percent(0.1)))
        .assert_passes();
}

/// The provider refuses connections, at 1 shopper/s. During the fault, the worker stops for three
/// days.
#[test]
fn resumes_after_a_weekend() {
    operate::worker_down_for_a_weekend()
        .run(answer)
        .repeated_charges(at_most(percent(0.1)))
        .wrong_status(at_most(percent(0.1)))
        .lost_sales(at_most(percent(0.1)))
        .unresolved(at_most(percent(0.1)))
        .double_charged_shoppers(at_most(percent(0.5)))
        .assert_passes();
}

/// 100,000 made-up payments, from 2 minutes to 100 days old, with a mix of refusals and timeouts.
/// The latest attempt may be recent, and a retry may take a minute to reach the provider.
#[test]
fn handles_any_payment_history() {
    operate::made_up_payments().run(answer).assert_passes();
}

#[test]
#[ignore = "`cargo learn claim 12/operate` runs this after you commit a prediction"]
fn measures_the_claim() {
    operate::claim(answer).record();
}
