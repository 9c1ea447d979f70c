//! Step 3 · operate: the policy must restore service without overloading the healthy regions.

use designs::region_loss::{at_least, at_most, ms, operate, percent};
use region_loss::step3_operate::answer;

/// 66% utilisation, and no machines can be launched. Peak latency is the mean over the slowest 15
/// minutes. Three minutes of downtime for a third of all users is one service-minute.
#[test]
fn evacuates_without_new_machines() {
    operate::without_machines()
        .run(answer)
        .healthy_region_downtime(at_most(0.5))
        .healthy_region_latency(at_most(ms(900)))
        .minutes_lost(at_most(16.0))
        .users_restored(at_least(percent(60)))
        .new_machines(at_most(percent(20)))
        .assert_passes();
}

/// 80% utilisation. New machines are averaged over the two hours, and "the end" is the last ten
/// minutes.
#[test]
fn restores_service_with_low_headroom() {
    operate::with_low_headroom()
        .run(answer)
        .healthy_region_downtime(at_most(0.5))
        .healthy_region_latency(at_most(ms(900)))
        .minutes_lost(at_most(18.0))
        .users_restored(at_least(percent(95)))
        .new_machines(at_most(percent(45)))
        .assert_passes();
}

/// 45% utilisation.
#[test]
fn evacuates_quickly_with_high_headroom() {
    operate::with_high_headroom()
        .run(answer)
        .healthy_region_downtime(at_most(0.5))
        .healthy_region_latency(at_most(ms(900)))
        .minutes_lost(at_most(4.0))
        .users_restored(at_least(percent(99)))
        .new_machines(at_most(percent(5)))
        .assert_passes();
}

/// 66% utilisation, and a newly moved user generates 4× the usual load instead of 2×.
#[test]
fn handles_very_cold_caches() {
    operate::with_very_cold_caches()
        .run(answer)
        .healthy_region_downtime(at_most(0.5))
        .healthy_region_latency(at_most(ms(900)))
        .minutes_lost(at_most(13.0))
        .users_restored(at_least(percent(95)))
        .new_machines(at_most(percent(20)))
        .assert_passes();
}

/// 66% utilisation, traffic grows by 15% to 25% over the two hours, and no machines can be
/// launched.
#[test]
fn handles_growing_traffic() {
    operate::with_growing_traffic()
        .run(answer)
        .healthy_region_downtime(at_most(0.5))
        .healthy_region_latency(at_most(ms(900)))
        .minutes_lost(at_most(25.0))
        .users_restored(at_least(percent(18)))
        .new_machines(at_most(percent(20)))
        .assert_passes();
}

/// 80% utilisation, and no machines can be launched.
#[test]
fn uses_low_headroom_when_no_machines_arrive() {
    operate::with_low_headroom_and_no_machines()
        .run(answer)
        .healthy_region_downtime(at_most(0.5))
        .healthy_region_latency(at_most(ms(900)))
        .minutes_lost(at_most(34.0))
        .users_restored(at_least(percent(10)))
        .new_machines(at_most(percent(45)))
        .assert_passes();
}

/// 45% utilisation, and a newly moved user generates 4× the usual load.
#[test]
fn allows_for_very_cold_caches_despite_high_headroom() {
    operate::with_high_headroom_and_very_cold_caches()
        .run(answer)
        .healthy_region_downtime(at_most(0.5))
        .healthy_region_latency(at_most(ms(900)))
        .minutes_lost(at_most(6.0))
        .users_restored(at_least(percent(99)))
        .new_machines(at_most(percent(20)))
        .assert_passes();
}

/// 66% utilisation before the loss, 15% to 25% more traffic from then on, and no machines can be
/// launched.
#[test]
fn copes_with_more_traffic_than_usual() {
    operate::with_a_traffic_surge()
        .run(answer)
        .healthy_region_downtime(at_most(0.5))
        .healthy_region_latency(at_most(ms(900)))
        .minutes_lost(at_most(35.0))
        .users_restored(at_least(percent(10)))
        .new_machines(at_most(percent(45)))
        .assert_passes();
}

/// 50% to 80% utilisation, varying from run to run.
#[test]
fn adapts_to_any_headroom() {
    operate::with_any_headroom()
        .run(answer)
        .healthy_region_downtime(at_most(0.5))
        .healthy_region_latency(at_most(ms(900)))
        .minutes_lost(at_most(18.0))
        .users_restored(at_least(percent(95)))
        .new_machines(at_most(percent(45)))
        .assert_passes();
}

/// 57% utilisation, so there is room for everyone at first. Traffic grows by 25% over the two
/// hours, and no machines can be launched.
#[test]
fn stays_up_when_traffic_outgrows_the_headroom() {
    operate::with_growth_after_the_move()
        .run(answer)
        .healthy_region_downtime(at_most(0.5))
        .healthy_region_latency(at_most(ms(1_200)))
        .assert_passes();
}

/// 66% utilisation, traffic grows by 25% over the two hours, and machines can be launched.
#[test]
fn stays_up_when_traffic_grows_after_machines_arrive() {
    operate::with_growth_and_new_machines()
        .run(answer)
        .healthy_region_downtime(at_most(0.5))
        .healthy_region_latency(at_most(ms(1_200)))
        .assert_passes();
}

/// 74% utilisation, traffic grows by 25% over the two hours, and no machines can be launched.
#[test]
fn stays_up_when_traffic_grows_from_low_headroom() {
    operate::with_growth_from_low_headroom()
        .run(answer)
        .healthy_region_downtime(at_most(0.5))
        .assert_passes();
}

/// 66% utilisation before the loss, 25% more traffic from then on, and no machines can be launched.
/// A newly moved user generates 4× the usual load.
#[test]
fn stays_up_in_a_surge_with_very_cold_caches() {
    operate::with_a_surge_and_very_cold_caches()
        .run(answer)
        .healthy_region_downtime(at_most(0.5))
        .assert_passes();
}

/// Generated combinations of the task's conditions. The healthy regions may have at most half a
/// minute of downtime. If machines can be launched and traffic doesn't rise, every run must end
/// with at least 90% of the lost region's users served.
#[test]
fn handles_any_combination_of_conditions() {
    operate::with_any_conditions().run(answer).assert_passes();
}

/// Bidding: in an ad auction, a late bid is worth no more than no bid.
#[test]
#[ignore = "optional, and conflicts with the other customer; run both with `-- --ignored customer_`"]
fn customer_bidding() {
    operate::without_machines()
        .run(answer)
        .healthy_region_latency(at_most(ms(250)))
        .without_tolerance()
        .assert_passes();
}

/// Payroll: a slow page will do, but users who are turned away can't pay their staff.
#[test]
#[ignore = "optional, and conflicts with the other customer; run both with `-- --ignored customer_`"]
fn customer_payroll() {
    operate::without_machines()
        .run(answer)
        .minutes_lost(at_most(9.0))
        .without_tolerance()
        .assert_passes();
}

#[test]
#[ignore = "`cargo learn claim 16/operate` runs this after you commit a prediction"]
fn measures_the_claim() {
    operate::claim(answer).record();
}
