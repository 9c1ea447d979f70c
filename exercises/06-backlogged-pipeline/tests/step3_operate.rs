//! Step 3 · operate: the policy must catch up after an incident, with little wasted work.

use backlogged_pipeline::step3_operate::answer;
use designs::backlogged_pipeline::{at_least, at_most, mins, operate, percent};

/// No fault, at 5 messages/s.
#[test]
fn delivers_on_time_in_steady_state() {
    operate::steady_state()
        .run(answer)
        .invoices_lost(at_most(0.1))
        .notifications_on_time(at_least(percent(99)))
        .invoices_within_slo(at_least(percent(99)))
        .discarded_early(at_most(percent(0.1)))
        .assert_passes();
}

/// The workers are down for 30 minutes. In each incident, delivery is measured for the first 90
/// minutes' messages. Work is wasted if its message has expired when it arrives.
#[test]
fn catches_up_after_half_an_hour() {
    operate::worker_outage()
        .run(answer)
        .invoices_lost(at_most(0.1))
        .notifications_on_time(at_least(percent(55)))
        .invoices_within_slo(at_least(percent(99)))
        .discarded_early(at_most(percent(2)))
        .wasted_work(at_most(percent(5)))
        .assert_passes();
}

/// Traffic rises to 7.5 messages/s for an hour. The median covers only notifications that are sent.
/// One measure has no limit: the percentage of all notifications that aren't sent within 5 s.
#[test]
fn handles_a_traffic_spike() {
    operate::traffic_spike()
        .run(answer)
        .invoices_lost(at_most(0.1))
        .notifications_on_time(at_least(percent(70)))
        .invoices_within_slo(at_least(percent(99)))
        .discarded_early(at_most(percent(2)))
        .wasted_work(at_most(percent(3)))
        .median_latency(at_most(mins(10)))
        .measure_slow_notifications()
        .assert_passes();
}

/// The workers are down for 15 minutes, and every notification that isn't on time is enqueued
/// again.
#[test]
fn recovers_when_customers_retry() {
    operate::customers_retry()
        .run(answer)
        .invoices_lost(at_most(0.1))
        .notifications_on_time(at_least(percent(50)))
        .invoices_within_slo(at_least(percent(99)))
        .discarded_early(at_most(percent(2)))
        .wasted_work(at_most(percent(5)))
        .assert_passes();
}

/// The 30-minute outage, the traffic spike and the retries happen together. Invoices may be late,
/// but none may be discarded.
#[test]
fn keeps_every_invoice_when_faults_coincide() {
    operate::combined_faults()
        .run(answer)
        .invoices_lost(at_most(0.1))
        .assert_passes();
}

/// Made-up queues of up to a million messages: an invoice with more than a minute left is never
/// discarded.
#[test]
fn keeps_unexpired_invoices_in_any_queue() {
    operate::made_up_queues().run(answer).assert_passes();
}

/// Six made-up 30-minute outages, each after the last backlog has drained. Each backlog holds 9,000
/// messages. Before it drains, at most 4,500 expired notifications may be sent, at most 1,000 may
/// be discarded early, and no invoice may be discarded.
#[test]
fn catches_up_after_every_outage() {
    operate::repeated_outages().run(answer).assert_passes();
}

/// Reminders: each one that arrives late, or not at all, is a missed appointment.
#[test]
#[ignore = "optional, and conflicts with the other customer; run both with `-- --ignored customer_`"]
fn customer_reminders() {
    operate::traffic_spike()
        .run(answer)
        .notifications_on_time(at_least(percent(92)))
        .without_tolerance()
        .assert_passes();
}

/// Login: someone is waiting for each code, and gives up if it is slow or never arrives.
#[test]
#[ignore = "optional, and conflicts with the other customer; run both with `-- --ignored customer_`"]
fn customer_login() {
    operate::traffic_spike()
        .run(answer)
        .slow_notifications(at_most(percent(25)))
        .without_tolerance()
        .assert_passes();
}

#[test]
#[ignore = "`cargo learn claim 06/operate` runs this after you commit a prediction"]
fn measures_the_claim() {
    operate::claim(answer).record();
}
