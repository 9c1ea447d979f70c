//! Design 09: Coordination service and leases.

mod examples;
mod feedback;
mod made_up;

mod attack {
    use designs::lease_service::attack::{self, Attack};
    use sim::{ms, secs};

    fn explanation(attack: fn() -> Attack) -> String {
        let verdict = attack::run(attack).verdict();
        assert!(!verdict.passed && verdict.misconception.is_none(), "{verdict}");
        verdict.instead
    }

    #[test]
    fn near_misses_are_told_how_close_they_came() {
        let text = explanation(|| Attack { pauses_at: ms(4_550), pauses_for: secs(12), delay: secs(2) });
        assert!(text.contains("0.46 s too short"), "{text}");
        let text = explanation(|| Attack { pauses_at: ms(4_550), pauses_for: secs(12), delay: secs(3) });
        assert!(text.contains("acquired the lease again"), "{text}");
        let text = explanation(|| Attack { pauses_at: ms(4_550), pauses_for: secs(12), delay: ms(4_800) });
        assert!(text.contains("0.24 s too late"), "{text}");
    }
}

mod lab {
    use design_kit::testing;
    use designs::lease_service::internal::default_system;
    use designs::lease_service::lab::LAB;
    use designs::lease_service::system::System;

    #[test]
    fn batching_changes_nothing() {
        testing::assert_batching_changes_nothing(&LAB, &[("incidents", "40")], 2_000);
    }

    #[test]
    fn extreme_knobs_draw() {
        testing::assert_extreme_knobs_draw(&LAB, &[("incidents", "20")]);
    }

    #[test]
    fn the_defaults_match_the_brief() {
        assert_eq!(default_system(), System::default());
    }
}

mod operate {
    use design_kit::experiment::Experiment;
    use design_kit::testing::{REPLAY_SEED, assert_scenarios_replay};
    use designs::lease_service::internal::first_violation;
    use designs::lease_service::lab::LAB;
    use designs::lease_service::operate::*;
    use designs::lease_service::policy::{Answer, Fence, Observation, Policy, Request, Rule};
    use designs::lease_service::trial::Measured;
    use judge::at_most;
    use sim::{Time, secs};

    /// Stops in time, but starts again later without a renewal.
    struct Resumes(Rule);

    impl Policy for Resumes {
        fn goes_on(&mut self, observation: &Observation) -> bool {
            self.0.goes_on(observation) || observation.silence >= secs(35)
        }

        fn accepts(&mut self, request: &Request) -> bool {
            self.0.accepts(request)
        }
    }

    #[test]
    fn a_slow_clock_is_not_blamed_if_the_holder_stopped_in_time() {
        let trial = holder_partitioned().run(|| Box::new(Resumes(Rule::new(secs(10), Fence::ReadsAndWrites))));
        let verdict = trial.orders_without_the_lease(at_most(1.0)).verdict();
        assert_eq!(verdict.misconception, None, "{verdict}");
        assert!(verdict.instead.contains("the holder would skip"), "{verdict}");
        assert!(verdict.instead.contains("but run one again at 35.0 s"), "{verdict}");
    }

    /// Skips every other round, whatever the state of its lease.
    struct Alternates(Rule, bool);

    impl Policy for Alternates {
        fn goes_on(&mut self, observation: &Observation) -> bool {
            self.1 = !self.1;
            self.1 && self.0.goes_on(observation)
        }

        fn accepts(&mut self, request: &Request) -> bool {
            self.0.accepts(request)
        }
    }

    #[test]
    fn a_deadline_is_blamed_only_for_the_skips_that_it_explains() {
        let feedback = |answer: fn() -> Answer| an_election().run(answer).downtime(at_most(secs(1))).verdict().instead;
        let erratic = feedback(|| Box::new(Alternates(Rule::new(secs(10), Fence::ReadsAndWrites), false)));
        assert!(
            erratic.contains("skip 5000 of them, starting with round 2"),
            "{erratic}"
        );
        let hasty = feedback(|| Rule::new(secs(1), Fence::ReadsAndWrites).boxed());
        assert!(hasty.contains("when its clock shows 1.0 s"), "{hasty}");
    }

    #[test]
    fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
        let scenarios = [
            the_holder_pauses(),
            delayed_messages(),
            clock_skew(),
            holder_partitioned(),
            an_election(),
            a_long_election(),
            holder_crashes(),
            wrong_clock(),
        ];
        let answer = || Rule::new(Time::MAX, Fence::None).boxed();
        for (scenario, replay) in assert_scenarios_replay(scenarios, &LAB, &answer) {
            let row = replay.table.rows.iter().find(|row| row[0] == "with a corrupted list");
            let measured = Measured::run(&scenario.system, &answer, REPLAY_SEED);
            assert_eq!(row.unwrap()[1], measured.totals.corrupted.to_string());
        }
    }

    #[test]
    fn only_a_store_that_ignores_reads_accepts_a_write_before_the_successors_first() {
        let violation = |fence| first_violation(&|| Rule::new(secs(10), fence).boxed());
        assert!(violation(Fence::ReadsAndWrites).is_none());
        let observed = violation(Fence::Writes).unwrap().violation.observed;
        assert!(
            observed.contains("token 2 had read the list, and before its first write"),
            "{observed}"
        );
    }
}

mod system {
    use designs::lease_service::policy::{Fence, Rule};
    use designs::lease_service::system::{IncidentKind, System, SystemRun};
    use sim::{Time, secs};

    fn corrupted(system: System, deadline: Time, fence: Fence) -> f64 {
        let run = SystemRun::new(&system, &|| Rule::new(deadline, fence).boxed(), 1);
        run.finish().totals().corrupted_percent()
    }

    /// Mirrors reality check R5 on etcd, in which the successor writes before the old holder resumes.
    #[test]
    fn a_clock_check_misses_pauses_between_the_check_and_the_write() {
        let long = System { fault_duration: secs(40), is_heavy_tailed: false, incidents: 400, ..System::default() };
        assert_eq!(corrupted(long, Time::MAX, Fence::None), 100.0);
        assert!((15.0..25.0).contains(&corrupted(long, secs(10), Fence::None)));
        assert_eq!(
            corrupted(System { clock_stops: true, ..long }, secs(10), Fence::None),
            100.0
        );
        assert_eq!(corrupted(long, Time::MAX, Fence::Writes), 0.0);
    }

    #[test]
    fn fencing_on_the_first_read_prevents_all_corruption() {
        for fault in [IncidentKind::Pause, IncidentKind::Delay, IncidentKind::Partition] {
            let system = System { fault, preparation_time: secs(20), incidents: 100, ..System::default() };
            assert!(corrupted(system, Time::MAX, Fence::Writes) > 0.0, "{fault:?}");
            assert_eq!(corrupted(system, Time::MAX, Fence::ReadsAndWrites), 0.0, "{fault:?}");
        }
    }
}
