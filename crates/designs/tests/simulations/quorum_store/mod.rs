//! Design 07: Shopping-basket store.

mod chapter;
mod examples;
mod feedback;
mod model;
mod steps;
mod trial;

use designs::quorum_store::choose::Scenario;
use designs::quorum_store::system::Work;

/// A choose scenario with a twentieth of the write–read pairs, which is too few to measure a tail latency.
fn scaled_down(mut choice: Scenario) -> Scenario {
    let Work::Pairs(work) = &mut choice.scenario.spec.system.setup.work else {
        unreachable!("the choose step runs pairs")
    };
    work.pairs /= 20;
    choice
}

mod choose {
    use super::scaled_down;
    use design_kit::experiment::Chosen;
    use design_kit::testing::assert_scenarios_replay;
    use designs::quorum_store::choose::*;
    use designs::quorum_store::lab::LAB;
    use designs::quorum_store::{Repair, Settings};
    use judge::{at_most, percent};
    use sim::ms;

    fn quorums(copies: u32, read: u32, write: u32) -> Settings {
        Settings { copies, read, write, repair: Repair::Never }
    }

    /// A configuration in which the price list waits for only two acknowledgements.
    fn prices_with_two_acks() -> Configuration {
        Configuration { basket: quorums(3, 2, 1), prices: quorums(3, 1, 2), history: quorums(2, 1, 1) }
    }

    #[test]
    fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
        // Quorums of one, because a larger quorum leaves nothing to draw when two zones are down.
        let settings = Settings { repair: Repair::Hints, ..quorums(3, 1, 1) };
        assert_scenarios_replay(
            [
                basket(),
                basket_without_a_zone(),
                basket_without_two_zones(),
                prices(),
                prices_without_two_zones(),
                history(),
                history_without_a_zone(),
                history_after_recovery(),
            ]
            .map(|choice| scaled_down(choice).scenario),
            &LAB,
            &|| Chosen { settings, reused: false },
        );
    }

    #[test]
    fn a_trade_off_lists_only_real_gains() {
        let v = prices()
            .run(prices_with_two_acks)
            .reads_p999(at_most(ms(1)))
            .writes_p999(at_most(ms(200)))
            .stale_reads(at_most(percent(0.5)))
            .stored_gb(at_most(80.0))
            .verdict();
        assert!(
            v.assumes == "a worse result on stale reads for a better one on p99.9 write latency",
            "storage and read latency are the same as with a correct answer: {v}"
        );
        assert!(v.instead.contains("changing only `write`"), "{v}");
    }

    #[test]
    fn a_quorum_larger_than_the_replica_count_is_rejected() {
        let answer = || Configuration { prices: quorums(3, 1, 99), ..prices_with_two_acks() };
        let v = scaled_down(prices())
            .run(answer)
            .stale_reads(at_most(percent(0.5)))
            .verdict();
        assert!(!v.passed && v.observed.contains("W = 99"), "{v}");
    }
}

mod lab {
    use design_kit::lab::facts_of;
    use design_kit::testing;
    use designs::quorum_store::internal::lab_setup;
    use designs::quorum_store::lab::LAB;
    use designs::quorum_store::system::Setup;

    #[test]
    fn batching_changes_nothing() {
        testing::assert_batching_changes_nothing(&LAB, &[("pairs", "2000")], 20_000);
    }

    #[test]
    fn extreme_knobs_draw() {
        testing::assert_extreme_knobs_draw(&LAB, &[("pairs", "2000")]);
    }

    #[test]
    fn visibility_time_is_omitted_if_some_reads_never_see_the_write() {
        let knobs = [("copies", "2"), ("lost", "1"), ("back", "1"), ("pairs", "2000")];
        assert!(!facts_of(&LAB, &knobs).contains_key("visible_chosen"));
        assert!(facts_of(&LAB, &knobs[3..]).contains_key("visible_chosen"));
    }

    #[test]
    fn the_defaults_match_the_brief() {
        assert_eq!(lab_setup("read=2 write=2"), Setup::default());
    }
}

mod operate {
    use design_kit::testing::assert_scenarios_replay;
    use designs::quorum_store::lab::LAB;
    use designs::quorum_store::operate::{clock_skew, partition, steady_state, zone_outage};
    use designs::quorum_store::policy::Answer;
    use designs::quorum_store::rules::{Merge, Rule};
    use sim::ms;

    #[test]
    fn every_scenario_can_be_replayed() {
        let rule = || -> Answer { Box::new(Rule { merge: Merge::ByHistory, repair_after: ms(200) }) };
        let scenarios = [steady_state(), partition(), zone_outage(), clock_skew()];
        assert_scenarios_replay(scenarios, &LAB, &rule);
    }
}

mod tail {
    use designs::quorum_store::Repair;
    use designs::quorum_store::internal::given;
    use designs::quorum_store::rules::{Merge, Rule};
    use designs::quorum_store::system::{Delays, Pairs, Settings, Setup, StoreRun, Work};
    use designs::quorum_store::tail::{alone, visible_after};
    use sim::Time;

    #[test]
    fn the_p999_does_not_depend_on_the_seed() {
        let tail = |seed| visible_after(&Delays::disk(), 3, 1, 0.999, seed);
        let (one, others) = (tail(7), (8..12).map(tail));
        for other in others {
            assert!((other / one - 1.0).abs() < 0.005, "{other} {one}");
        }
    }

    /// The sorted times until each write is visible, in a full simulation.
    fn simulated_waits(write: u32) -> Vec<f64> {
        let work = Work::Pairs(Pairs { pairs: 60_000, ..Pairs::default() });
        let settings = Settings { copies: 3, read: 1, write, repair: Repair::Never };
        let setup = Setup { settings, work, ..Setup::default() };
        let always_repair = Rule { merge: Merge::ByHistory, repair_after: Time::ZERO };
        StoreRun::new(&setup, &|| Box::new(always_repair), 7)
            .finish()
            .visible_after()
    }

    #[test]
    fn the_tail_agrees_with_a_full_simulation() {
        for write in [1, 2] {
            let waits = simulated_waits(write);
            // Use quantiles with enough samples beyond them: 600 and 3,000 of 60,000 reads.
            for share in [0.99, 0.95] {
                let computed = visible_after(&Delays::disk(), 3, write, share, 7);
                let measured = waits[(waits.len() as f64 * share) as usize];
                assert!(
                    (computed / measured - 1.0).abs() < 0.06,
                    "W = {write}, {share}: {computed} {measured}"
                );
            }
        }
    }

    #[test]
    fn single_replica_latency_matches_the_brief() {
        let disk = Delays::disk();
        for (share, key) in [(0.5, "alone_p50"), (0.9, "alone_p90"), (0.99, "alone_p99")] {
            let computed = alone(&disk, share, 7);
            assert!((computed / given(key) - 1.0).abs() < 0.04, "{key}: {computed}");
        }
    }
}

mod timeline {
    use designs::quorum_store::system::TIMEOUT;
    use designs::quorum_store::timeline::{Attack, DEFAULT_DELAY, History, LOST, REPLICAS, ReadRepair, after, run};
    use sim::{Time, ms};

    const HARMLESS: Attack = Attack {
        write: [after(DEFAULT_DELAY); REPLICAS],
        first: [after(DEFAULT_DELAY); REPLICAS],
        pause: ms(1),
        second: [after(DEFAULT_DELAY); REPLICAS],
        clock_behind: Time::ZERO,
    };

    fn returned(history: &History) -> [&str; 2] {
        history.reads.map(|read| read.answer.expect("every read is answered").1)
    }

    #[test]
    fn every_store_is_linearizable_without_faults_and_none_with_clock_skew() {
        for repair in [ReadRepair::Never, ReadRepair::Background, ReadRepair::Blocking] {
            let history = run(&HARMLESS, repair);
            assert!(history.is_linearizable && returned(&history) == ["new", "new"]);
            assert_eq!(history.written, Some(ms(2)));
            assert_eq!(
                history.reads.map(|r| r.repaired),
                [[None; REPLICAS]; 2],
                "nothing differs"
            );
            assert!(!run(&Attack { clock_behind: ms(5), ..HARMLESS }, repair).is_linearizable);
        }
    }

    /// Replica 1 gets the write early. The first read hears from replicas 1 and 2, and the second from 2 and 3.
    const SLOW: Attack = Attack {
        write: [after(ms(1)), after(ms(400)), LOST],
        first: [after(ms(1)), after(ms(1)), after(ms(50))],
        second: [after(ms(50)), after(ms(1)), after(ms(1))],
        ..HARMLESS
    };

    #[test]
    fn a_slow_write_reads_new_then_old_unless_repair_blocks() {
        let [background, blocking] = [ReadRepair::Background, ReadRepair::Blocking].map(|repair| run(&SLOW, repair));
        assert!(returned(&background) == ["new", "old"] && !background.is_linearizable);
        assert!(returned(&blocking) == ["new", "new"] && blocking.is_linearizable);
        // Blocking read repair costs one more round trip.
        let answered = |history: &History| history.reads[0].answer.unwrap().0;
        assert_eq!(answered(&blocking), answered(&background) + ms(2));
    }

    #[test]
    fn background_repair_helps_only_later_reads() {
        // The first read returns at 12 ms. Its third reply arrives at 10 + 1 + 50 ms, and the repairs 1 ms later.
        let history = run(&SLOW, ReadRepair::Background);
        assert_eq!(history.reads[0].repaired, [None, Some(ms(62)), Some(ms(62))]);
        // The second read reaches the replicas 1 ms after it starts.
        let holds = |pause, repair| run(&Attack { pause, ..SLOW }, repair).is_linearizable;
        assert!(holds(ms(49), ReadRepair::Background) && !holds(ms(48), ReadRepair::Background));
        assert!(
            !holds(ms(49), ReadRepair::Never),
            "without repair, the history is not linearizable"
        );
        // A lost reply prevents the repair.
        let reply_lost = Attack { first: [after(ms(1)), after(ms(1)), LOST], pause: ms(300), ..SLOW };
        let history = run(&reply_lost, ReadRepair::Background);
        assert!(!history.is_linearizable && history.repaired_at().is_none());
    }

    #[test]
    fn a_write_acknowledged_after_the_timeout_fails() {
        let arrives = |delay| Attack { write: [after(ms(1)), after(delay), LOST], ..HARMLESS };
        let history = |delay| run(&arrives(delay), ReadRepair::Never).written;
        assert_eq!(history(TIMEOUT - DEFAULT_DELAY), Some(TIMEOUT));
        assert_eq!(history(TIMEOUT), None);
    }

    /// Checks every `step`th schedule in a grid of all combinations of four deliveries for nine messages.
    fn assert_blocking_repair_is_linearizable(step: usize) {
        let deliveries = [after(ms(1)), after(ms(30)), after(ms(300)), LOST];
        let (mut broken, mut repaired) = (0, 0);
        for code in (0..4_usize.pow(9)).step_by(step) {
            let delivery = |place: u32| deliveries[code / 4_usize.pow(place) % 4];
            let three = |from: u32| [delivery(from), delivery(from + 1), delivery(from + 2)];
            // The pause is longer than the middle delay, so the first read's repairs can arrive in time.
            let attack = Attack { write: three(0), first: three(3), second: three(6), pause: ms(40), ..HARMLESS };
            assert!(run(&attack, ReadRepair::Blocking).is_linearizable, "{attack:?}");
            let [without_repair, afterwards] =
                [ReadRepair::Never, ReadRepair::Background].map(|m| run(&attack, m).is_linearizable);
            assert!(
                without_repair <= afterwards,
                "repair never breaks linearizability: {attack:?}"
            );
            broken += usize::from(!afterwards);
            repaired += usize::from(afterwards && !without_repair);
        }
        assert!(
            broken > 1_000 / step,
            "{broken} schedules break the store with background read repair"
        );
        assert!(
            repaired > 100 / step,
            "{repaired} schedules are linearizable only because of background read repair"
        );
    }

    #[test]
    fn blocking_repair_is_linearizable_in_a_sample_of_schedules() {
        // With an even step, the first message would miss some of its deliveries.
        assert_blocking_repair_is_linearizable(23);
    }

    #[test]
    #[ignore = "slow: tries 262,144 schedules"]
    fn blocking_repair_is_linearizable_across_a_grid_of_schedules() {
        assert_blocking_repair_is_linearizable(1);
    }
}
