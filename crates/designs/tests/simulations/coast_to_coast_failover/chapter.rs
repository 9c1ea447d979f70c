//! Checks that design 08 behaves as its chapter describes.

use designs::coast_to_coast_failover::policy::Policy;
use designs::coast_to_coast_failover::repair::{Givens, catch_up_hours, restore_hours};
use designs::coast_to_coast_failover::rules::{NeverPromote, Timed};
use designs::coast_to_coast_failover::system::{
    FAULT_START, FailoverRun, Outcome, PAGE_CALLS, PAGE_WORK, PROMOTED, Setup, SiteFault, SiteFaultKind, WRITES_RESUME,
    Way,
};
use designs::coast_to_coast_failover::{
    Action, Answer, Attack, DESIGN, Observation, Site, at_most, attack, calculate, operate,
};
use sim::{Time, ms, secs};

fn run(setup: &Setup, policy: impl Policy + Copy + 'static, seed: u64) -> Outcome {
    FailoverRun::new(setup, || Box::new(policy), seed).finish().outcome()
}

fn timed(promote_s: u64, freeze_s: u64) -> Timed {
    Timed { promote_after: secs(promote_s), freeze_after: secs(freeze_s), max_lag: secs(5) }
}

fn unfrozen(promote_s: u64) -> Timed {
    Timed { freeze_after: Time::MAX, ..timed(promote_s, 0) }
}

fn cut(way: Way, lasting_s: u64) -> Setup {
    Setup::with(SiteFault { kind: SiteFaultKind::Partition(way), from: FAULT_START, lasting: secs(lasting_s) })
}

fn lost() -> Setup {
    Setup::with(SiteFault { kind: SiteFaultKind::Outage, from: FAULT_START, lasting: Time::MAX })
}

#[test]
fn the_same_seed_gives_the_same_run() {
    let setup = cut(Way::Both, 20);
    let text = |seed| format!("{:?}", run(&setup, timed(10, 8), seed));
    assert_eq!(text(3), text(3));
    assert_ne!(text(3), text(4));
}

#[test]
fn policies_run_on_the_same_arrivals() {
    let setup = cut(Way::Both, 43);
    let offered = |o: Outcome| o.offered;
    let waiting = offered(run(&setup, NeverPromote, 3));
    assert_eq!(waiting, offered(run(&setup, timed(10, 8), 3)));
    assert_eq!(waiting, offered(run(&setup, unfrozen(10), 3)));
}

#[test]
fn without_faults_every_write_is_accepted_and_nothing_is_promoted() {
    let o = run(&Setup::default(), timed(2, 2), 5);
    assert_eq!(o.offered, o.accepted);
    assert!(o.offered > 19_000);
    assert_eq!((o.promotions, o.stranded, o.longest_overlap), (0, 0, Time::ZERO));
}

#[test]
fn an_unfrozen_primary_strands_writes_throughout_the_partition() {
    for (lasting, estimate) in [(43, 17_350.0), (90, 36_150.0)] {
        let o = run(&cut(Way::Both, lasting), unfrozen(10), 1);
        assert!(
            (o.stranded as f64 / estimate - 1.0).abs() < 0.03,
            "{} {estimate}",
            o.stranded
        );
    }
}

#[test]
fn a_freeze_bounds_stranded_writes_however_long_the_partition() {
    let short = run(&cut(Way::Both, 43), timed(10, 8), 1);
    let long = run(&cut(Way::Both, 120), timed(10, 8), 1);
    assert_eq!(short.stranded, long.stranded);
    // 0.3 s of all writes and 8 to 9 s of the East's.
    assert!((3_200..3_850).contains(&short.stranded), "{}", short.stranded);
    assert_eq!(short.longest_overlap, Time::ZERO);
    assert!(long.downtime() > secs(85));
}

#[test]
fn long_timeouts_strand_nothing_in_a_partition_but_cost_downtime_after_a_loss() {
    let o = run(&cut(Way::Both, 90), timed(120, 110), 1);
    assert_eq!((o.stranded, o.promotions), (0, 0));
    let o = run(&lost(), timed(120, 110), 1);
    assert_eq!(o.promotions, 1);
    assert!((119.0..122.0).contains(&o.downtime().as_secs()), "{:?}", o.downtime());
}

#[test]
fn a_loss_causes_exactly_one_promotion() {
    // With seeds 244 and 425, the West's database sees the new epoch before it learns that it is the primary. With some
    // others, two orchestrators start elections within one round trip.
    let setup = Setup { end: FAULT_START + secs(40), ..lost() };
    for seed in (1..=60).chain([244, 425]) {
        let o = run(&setup, timed(12, 8), seed);
        assert_eq!(o.promotions, 1, "seed {seed}");
        assert!(o.downtime() < secs(14), "seed {seed}: {}", o.downtime());
    }
}

#[test]
fn promoting_a_lagging_replica_strands_its_lag() {
    let stale = |max_lag| {
        let cut = SiteFault { kind: SiteFaultKind::Partition(Way::Both), from: secs(60), lasting: secs(43) };
        let setup = Setup { lag: secs(40), ..Setup::with(cut) };
        run(&setup, Timed { max_lag, ..timed(10, 8) }, 1)
    };
    assert_eq!(stale(secs(5)).stranded, 0);
    let lost = stale(secs(100)).stranded;
    assert!((22_500..25_000).contains(&lost), "{lost}");
}

#[test]
fn a_one_way_partition_is_detected_on_one_side_only() {
    // The East's outbound traffic is dropped. It still hears the others, so it learns of the promotion at once.
    let out = run(&cut(Way::FromEast, 43), timed(10, 8), 1);
    assert_eq!(out.promotions, 1);
    assert!(out.longest_overlap < ms(400), "{:?}", out.longest_overlap);
    // The East's inbound traffic is dropped. It freezes in time, and its writes are still replicated.
    let back = run(&cut(Way::ToEast, 43), timed(10, 8), 1);
    assert_eq!((back.promotions, back.stranded), (1, 0));
}

/// Tries to promote the West whenever it has no majority.
#[derive(Clone, Copy)]
struct Minority;

impl Policy for Minority {
    fn tick(&mut self, observation: &Observation) -> Action {
        if observation.with_majority {
            Action::Wait
        } else {
            Action::Promote(Site::West)
        }
    }
}

#[test]
fn a_promotion_without_a_majority_does_nothing_and_is_counted() {
    let o = run(&cut(Way::Both, 20), Minority, 1);
    assert_eq!(o.promotions, 0);
    assert!(o.promotions_without_majority > 10);
}

#[test]
fn a_deposed_primary_steps_down_when_the_link_is_back() {
    let run = FailoverRun::new(&cut(Way::Both, 30), || Box::new(unfrozen(10)), 2).finish();
    let (east, west) = (run.store(Site::East), run.store(Site::West));
    assert!(west.leads() && !east.leads());
    assert_eq!(east.epoch(), west.epoch());
    let healed = FAULT_START + secs(30);
    let [down] = east.stepped_down[..] else {
        panic!("steps down once")
    };
    assert!(down >= healed && down < healed + secs(1), "{down}");
    assert!(east.accepting_periods.last().unwrap().until < healed + secs(1));
}

#[test]
fn a_crash_loses_what_was_acknowledged_and_not_synced() {
    let crash = |group_commit| {
        let setup = Setup {
            group_commit,
            ..Setup::with(SiteFault { kind: SiteFaultKind::Crash, from: FAULT_START, lasting: secs(5) })
        };
        run(&setup, NeverPromote, 1)
    };
    let (often, seldom) = (crash(ms(5)), crash(secs(2)));
    assert!(often.lost < 30, "{}", often.lost);
    assert!(
        seldom.lost > 3 * often.lost.max(1) && seldom.lost <= 1_100,
        "{}",
        seldom.lost
    );
    // The East is the primary again, and the replica follows it.
    assert_eq!(seldom.promotions, 0);
    assert!(
        (4.5..6.5).contains(&seldom.downtime().as_secs()),
        "{:?}",
        seldom.downtime()
    );
}

#[test]
fn a_clock_that_runs_slow_freezes_late() {
    let freeze_at = |drift_ppm| {
        let setup = Setup { drift_ppm, ..cut(Way::Both, 60) };
        let run = FailoverRun::new(&setup, || Box::new(timed(50, 30)), 1).finish();
        run.store(Site::East).accepting_periods[0].until - FAULT_START
    };
    let (right, slow) = (freeze_at(0.0), freeze_at(-100_000.0));
    assert!(right > secs(29) && right < secs(32), "{right}");
    // 30 s on a clock that is 10% slow takes 33.3 s, and the next tick comes up to 1 s later.
    assert!(slow > secs(32) && slow < secs(36), "{slow}");
}

#[test]
fn properties_are_checked_in_every_run() {
    let held = |o: &Outcome, name: &str| o.properties.results().iter().find(|p| p.name == name).unwrap().holds();
    let recovered = run(&lost(), timed(10, 8), 1);
    assert!(held(&recovered, WRITES_RESUME) && held(&recovered, PROMOTED));
    let waiting = run(&lost(), NeverPromote, 1);
    assert!(!held(&waiting, WRITES_RESUME) && !held(&waiting, PROMOTED));
    let split = run(&cut(Way::Both, 43), unfrozen(10), 1);
    assert!(!split.properties.hold());
}

#[test]
fn page_latency_is_undefined_without_a_primary() {
    let o = run(&lost(), NeverPromote, 1);
    assert_eq!((o.page(true), o.page_east(true), o.page_west(true)), (None, None, None));
    assert!(o.page(false).is_some());
    let o = run(&lost(), timed(12, 8), 1);
    assert!(o.page(true) > Some(ms(500)));
    // A coast without users does not affect the mean.
    let all_in_the_east = Setup { east_share: 1.0, ..cut(Way::Both, 5) };
    let o = run(&all_in_the_east, NeverPromote, 1);
    assert_eq!((o.page_west(true), o.page(true)), (None, o.page_east(true)));
}

#[test]
fn an_attack_that_ends_before_the_promotion_says_so() {
    let v = attack::run(|| Attack { first: Way::FromEast, other_later: secs(5), lasting: secs(29), drift_ppm: 0.0 })
        .verdict();
    assert!(
        !v.passed && v.instead.contains("the West was never promoted"),
        "{}",
        v.instead
    );
}

#[test]
fn an_attack_that_defeats_both_policies_says_why() {
    let verdict_for = |answer: fn() -> Attack| attack::run(answer).verdict();
    // The East keeps hearing from the others, so it accepts writes until it learns of the promotion.
    let v = verdict_for(|| Attack { first: Way::FromEast, other_later: secs(30), lasting: secs(31), drift_ppm: 0.0 });
    assert!(v.misconception.is_none() && v.instead.contains("did not freeze"), "{v}");
    let v = verdict_for(|| Attack { first: Way::FromEast, other_later: secs(12), lasting: secs(60), drift_ppm: 0.0 });
    assert!(
        v.misconception.is_none() && v.instead.contains("any margin can be exceeded"),
        "{v}"
    );
    let v = verdict_for(|| Attack { first: Way::FromEast, other_later: secs(25), lasting: secs(60), drift_ppm: 0.0 });
    assert_eq!(v.misconception.as_deref(), Some("harder_is_better"), "{v}");
}

#[test]
fn common_formula_mistakes_are_diagnosed() {
    let v = calculate::longest_freeze(|promote, late, ppm| (promote - late).as_secs() * (1.0 + ppm / 1e6)).verdict();
    assert_eq!(v.misconception.as_deref(), Some("drift_gives_room"), "{v}");
    let one_coast: calculate::Stranded =
        |rate, east, lag, cut, freeze| rate * east.fraction() * (lag.as_secs() + cut.min(freeze).as_secs());
    let v = calculate::stranded(one_coast).verdict();
    assert_eq!(v.misconception.as_deref(), Some("lag_of_one_coast"), "{v}");
}

/// Freezes when it loses its majority, and never unfreezes.
#[derive(Default)]
struct Latched(bool);

impl Policy for Latched {
    fn tick(&mut self, observation: &Observation) -> Action {
        self.0 |= !observation.with_majority;
        if self.0 {
            Action::Freeze
        } else {
            timed(12, 8).tick(observation)
        }
    }
}

/// Acts only if its majority has lasted for a month.
struct Steady;

impl Policy for Steady {
    fn tick(&mut self, observation: &Observation) -> Action {
        let steady = !observation.with_majority || observation.majority_for >= secs(30 * 24 * 3_600);
        if steady {
            timed(12, 8).tick(observation)
        } else {
            Action::Wait
        }
    }
}

#[test]
fn a_run_starts_after_months_of_healthy_operation() {
    let o = FailoverRun::new(&lost(), || Box::new(Steady), 1).finish().outcome();
    assert_eq!(o.promotions, 1);
    assert!(o.downtime() < secs(14), "{}", o.downtime());
}

/// Would promote, but its freshness check can never pass while the primary is down.
struct ImpossibleCondition;

impl Policy for ImpossibleCondition {
    fn tick(&mut self, observation: &Observation) -> Action {
        let gone = observation.primary_silent >= secs(12) && observation.stream_silent < secs(5);
        if observation.with_majority && gone {
            Action::Promote(Site::West)
        } else {
            Action::Wait
        }
    }
}

#[test]
fn only_a_policy_that_never_promotes_assumes_the_site_comes_back() {
    let verdict_for = |answer| {
        operate::databases_lost()
            .run(answer)
            .write_downtime(at_most(secs(65)))
            .verdict()
    };
    let v = verdict_for(|| Box::new(ImpossibleCondition));
    assert_eq!(v.misconception.as_deref(), Some("a_silent_stream_means_lag"), "{v}");
    let v = verdict_for(|| Box::new(NeverPromote));
    assert_eq!(v.misconception.as_deref(), Some("the_site_comes_back"), "{v}");
}

#[test]
fn ignoring_replication_lag_is_diagnosed() {
    fn patient() -> Answer {
        Box::new(Timed { max_lag: Time::MAX, ..timed(55, 46) })
    }
    let v = operate::stale_replica().run(patient).stranded(at_most(8_000)).verdict();
    assert_eq!(v.misconception.as_deref(), Some("a_majority_keeps_the_data"), "{v}");
}

/// Always tries to promote the West.
struct AlwaysPromotes;

impl Policy for AlwaysPromotes {
    fn tick(&mut self, _: &Observation) -> Action {
        Action::Promote(Site::West)
    }
}

#[test]
fn an_unconditional_promotion_is_not_blamed_on_a_short_timeout() {
    let v = operate::short_partition()
        .run(|| Box::new(AlwaysPromotes))
        .page_latency(at_most(ms(500)))
        .verdict();
    assert_eq!(v.misconception, None, "{v}");
    assert!(
        v.instead
            .contains("even with no fault, this policy would promote another site"),
        "{v}"
    );
}

#[test]
fn a_replay_says_when_the_lab_cannot_show_the_policy() {
    let lab = |answer: fn() -> Answer| operate::partition().run(answer).lab().unwrap();
    let matching = lab(|| Box::new(timed(12, 8)));
    assert_eq!(
        matching.knobs.as_deref(),
        Some("cut=43 promote_after=12 freeze_after=8 max_lag=5")
    );
    assert!(
        !matching.otherwise.contains("behaves differently"),
        "{}",
        matching.otherwise
    );
    let other = lab(|| Box::new(Latched::default()));
    assert!(
        other.otherwise.contains("behaves differently from yours"),
        "{}",
        other.otherwise
    );
}

#[test]
fn a_verdict_names_the_command_that_shows_its_run() {
    let v = operate::partition()
        .run(|| Box::new(timed(12, 8)))
        .write_downtime(at_most(secs(1)))
        .verdict();
    let test = "a_verdict_names_the_command_that_shows_its_run";
    let command = format!("--test {test} --seed 1   (one of 5 pooled runs)");
    assert!(
        v.replay.starts_with("cargo learn replay 08/") && v.replay.ends_with(&command),
        "{}",
        v.replay
    );
}

#[test]
fn the_order_of_the_timeouts_is_not_blamed_when_both_are_too_long() {
    let v = operate::partition()
        .run(|| Box::new(timed(30, 33)))
        .stranded(at_most(8_000))
        .verdict();
    assert_eq!(v.misconception, None, "{v}");
    assert!(v.instead.contains("the East was frozen 33."), "{v}");
}

#[test]
fn an_attack_that_nearly_succeeds_is_told_the_remaining_gap() {
    let v = attack::run(|| Attack { first: Way::FromEast, other_later: secs(1), lasting: secs(60), drift_ppm: 0.0 })
        .verdict();
    assert!(v.instead.contains("the East stopped accepting writes 0."), "{v}");
}

#[test]
fn the_default_setup_matches_the_brief() {
    let givens = DESIGN.manifest().unwrap().given;
    let given = |key: &str| givens.iter().find(|given| given.key == key).expect(key).value;
    let s = Setup::default();
    assert_eq!(s.writes_per_s, given("writes"));
    assert_eq!(100.0 * s.east_share, given("east_share"));
    assert_eq!(s.lag.as_secs(), given("lag"));
    assert_eq!(s.coast_latency.as_ms(), given("across"));
    assert_eq!(s.local_latency.as_ms(), given("near"));
    assert_eq!(s.group_commit.as_ms(), given("group_commit"));
    assert_eq!(s.tick.as_secs(), given("tick"));
    assert_eq!(PAGE_CALLS as f64, given("page_calls"));
    assert_eq!(PAGE_WORK.as_ms(), given("page_work"));
    let g = Givens::default();
    assert_eq!(g.database_gb, given("database"));
    assert_eq!(g.restore_mb_per_s, given("restore"));
    assert_eq!(g.replay_per_s, given("replay"));
    assert_eq!(g.by_hand_per_h, given("by_hand"));
    assert_eq!((restore_hours(&g), catch_up_hours(&g, 500.0)), (2.5, 1.25));
    assert!(catch_up_hours(&g, g.replay_per_s).is_infinite());
    assert_eq!(lost().end.as_secs(), FAULT_START.as_secs() + given("watched"));
}
