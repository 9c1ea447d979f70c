//! Design 17: Two complete proposals for one brief.

mod cards;
mod chapter;
mod measurements;
mod sizing;

use designs::capstone::choose::Scenario;

/// A choose scenario whose measured period is a third as long. A region outage still outlasts the 30 s failover.
fn shortened(mut choice: Scenario) -> Scenario {
    let system = &mut choice.scenario.spec.system;
    let skipped = (system.until - system.from) * 2 / 3;
    (system.until, system.end) = (system.until - skipped, system.end - skipped);
    choice
}

mod choose {
    use super::shortened;
    use design_kit::replay::sentence;
    use design_kit::testing::{assert_lab_accepts, assert_scenarios_replay};
    use designs::capstone::choose::{
        customs_at_peak, customs_zone_outage, depots_at_peak, depots_region_outage, depots_zone_outage,
    };
    use designs::capstone::lab::LAB;
    use designs::capstone::sizing::as_proposed;
    use designs::capstone::trial;

    #[test]
    fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
        let scenarios = [
            depots_at_peak(),
            depots_region_outage(),
            depots_zone_outage(),
            customs_at_peak(),
            customs_zone_outage(),
        ];
        for choice in &scenarios {
            assert_lab_accepts(&LAB, &trial::lab(&choice.scenario.spec.system));
        }
        let [_, b] = as_proposed();
        for (scenario, replay) in
            assert_scenarios_replay(scenarios.map(|choice| shortened(choice).scenario), &LAB, &|| b)
        {
            let summary = replay.summary;
            assert!(summary.starts_with(&sentence(scenario.description)), "{summary}");
        }
    }
}

mod lab {
    use design_kit::lab::{Lab, read_knobs};
    use design_kit::testing;
    use designs::capstone::internal::{FAULT, lab_scenario, settings_for};
    use designs::capstone::lab::LAB;
    use designs::capstone::sizing::{Fault, Proposal, World, as_proposed};

    #[test]
    fn batching_changes_nothing() {
        testing::assert_batching_changes_nothing(&LAB, &[("load", "30"), ("seconds", "60")], 20_000);
    }

    #[test]
    fn there_is_no_latency_if_no_read_succeeds() {
        let values = read_knobs(&LAB, [("fault", "2"), ("load", "20")]).unwrap();
        let mut run = Lab::start(&LAB, &values, 7);
        while run.advance(1 << 20) {}
        let picture = run.picture(720.0);
        let row = |what: &str| picture.table.rows.iter().find(|r| r[0] == what).unwrap()[1].clone();
        assert_eq!(row("read success rate"), "0.0%");
        assert_eq!(row("p99 latency of successful reads"), "none succeeded");
        let has = |key| picture.facts.iter().any(|f| f.key == key);
        assert!(!has("bad_p99_a") && !has("bad_age_a") && has("bad_p99_b"));
    }

    #[test]
    fn extreme_knobs_draw() {
        testing::assert_extreme_knobs_draw(&LAB, &[("load", "20")]);
    }

    #[test]
    fn the_defaults_match_the_brief() {
        let values = LAB.knobs.defaults();
        for (proposal, as_proposed) in Proposal::BOTH.into_iter().zip(as_proposed()) {
            let s = lab_scenario(&values, proposal);
            assert_eq!((s.world, s.choice), (World::default(), as_proposed));
        }
    }

    #[test]
    fn a_fault_is_printed_by_name_and_its_former_spellings_still_work() {
        for (fault, name, former, index) in [
            (Fault::Nothing, "none", "none", "0"),
            (Fault::Zone, "zone", "zone away", "1"),
            (Fault::Region, "region", "region away", "2"),
            (Fault::NetworkPartition, "partition", "regions cut", "3"),
            (Fault::ColdCaches, "cold-caches", "caches empty", "4"),
            (Fault::Login, "login", "no identity", "5"),
        ] {
            let arguments = settings_for(fault, &as_proposed()[0]).arguments;
            assert!(arguments.starts_with(&format!("fault={name} ")), "{arguments}");
            assert_eq!(LAB.knobs.parse(&arguments).get(&FAULT), fault);
            let read = |word| read_knobs(&LAB, [("fault", word)]).unwrap();
            assert_eq!([read(former), read(index)], [read(name), read(name)]);
        }
    }
}
