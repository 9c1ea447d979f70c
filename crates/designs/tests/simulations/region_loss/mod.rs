//! Design 16: Losing a region.

mod feedback;
mod model;
mod operate;
mod sampling;
mod shortcuts;
mod solution;

mod attack {
    use designs::region_loss::attack::{self, Attack};
    use designs::region_loss::mins;
    use designs::region_loss::plane::Service;

    #[test]
    fn a_short_outage_of_the_right_service_is_told_that_it_was_too_short() {
        const CYCLE: &[Service] = &[Service::Table, Service::Secrets, Service::Console, Service::SignIn];
        let report = attack::run(|| Attack { stops: Service::Names, lasting: mins(19), circle: CYCLE }).report();
        assert!(
            report.misconception.is_none() && report.instead.contains("ended too soon"),
            "{report}"
        );
        let met: Vec<bool> = report.objectives.iter().map(|condition| condition.met).collect();
        assert_eq!(met, [false, true]);
        assert!(report.scenario.unwrap().lab.knobs.unwrap().contains("stops=names"));
    }
}

mod lab {
    use design_kit::testing;
    use designs::region_loss::lab::LAB;

    #[test]
    fn batching_changes_nothing() {
        testing::assert_batching_changes_nothing(&LAB, &[("stops_for", "30")], 2_000);
    }

    #[test]
    fn extreme_knobs_draw() {
        testing::assert_extreme_knobs_draw(&LAB, &[]);
    }
}

mod system {
    use designs::region_loss::policy::Rule;
    use designs::region_loss::system::{System, SystemRun};
    use judge::Percent;

    #[test]
    fn moving_everyone_is_safe_up_to_the_calculated_utilisation() {
        for (regions, cold) in [(3.0, 1.0), (3.0, 2.0), (2.0, 2.0), (6.0, 3.0)] {
            let downtime = |times: f64| {
                let usual = times * (regions - 1.0) / (regions - 1.0 + cold);
                let system = System { regions, cold_cache_load: cold, utilisation: usual, ..System::default() };
                SystemRun::new(&system, Box::new(Rule::AtOnce(Percent(0.0))), 1)
                    .finish()
                    .totals()
                    .healthy_region_downtime()
            };
            assert!(downtime(0.98) == 0.0 && downtime(1.03) > 100.0, "{regions} {cold}");
        }
    }
}
