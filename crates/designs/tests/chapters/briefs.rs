//! The values that a brief gives are the ones that are simulated.
//!
//! Some designs compare most of their givens in their own folder under `simulations/`.

mod fleet_repair;
mod live_migration;

use crate::givens;
use designs::{
    Design, backlogged_pipeline, capstone, coast_to_coast_failover, data_rollout, fan_out_search, lease_service,
    look_aside_cache, photo_store, quorum_store, region_loss, replicated_log, retry_storm, sharded_check_ins,
    tenant_isolation,
};
use judge::{at_most, percent};
use sim::{Stream, Time};

/// Asserts that each value is the given with that key, apart from floating-point error.
#[track_caller]
fn gives(design: &Design, simulated: &[(&str, f64)]) {
    let given = givens(design);
    for &(key, value) in simulated {
        let stated = given(key);
        assert!(
            (value - stated).abs() <= 1e-9 * stated.abs(),
            "{key}: the brief gives {stated}, but the code uses {value}"
        );
    }
}

/// Like [`gives`], but also fails if the brief has a given that is not listed.
#[track_caller]
fn gives_exactly(design: &Design, simulated: &[(&str, f64)]) {
    gives(design, simulated);
    for given in design.manifest().unwrap().given {
        let is_compared = simulated.iter().any(|(key, _)| *key == given.key);
        assert!(is_compared, "add {} to this test", given.key);
    }
}

fn in_minutes(time: Time) -> f64 {
    time.as_secs() / 60.0
}

fn in_hours(time: Time) -> f64 {
    time.as_secs() / 3_600.0
}

/// The default of one of the lab's knobs.
fn knob(design: &Design, name: &str) -> f64 {
    let found = design.lab.knobs().iter().find(|knob| knob.name == name);
    found.unwrap_or_else(|| panic!("no knob {name}")).default
}

/// A knob's value in a scenario's lab settings, such as `fault=stall writes=1200`.
fn setting(settings: &str, name: &str) -> f64 {
    let pairs = settings.split_whitespace().filter_map(|pair| pair.split_once('='));
    sole_value(name, pairs.filter(|pair| pair.0 == name).map(|pair| pair.1))
}

/// A knob's value in those of the worksheet's runs that set it.
fn worksheet_setting(design: &Design, name: &str) -> f64 {
    let pairs = design.lab.answers().iter().flat_map(|answer| answer.knobs);
    sole_value(name, pairs.filter(|pair| pair.0 == name).map(|pair| pair.1))
}

/// The limit on an objective in the source of an exercise's tests. `bound` is the code that precedes the number.
///
/// The customers' tests come last. They are left out, because their limits are not the brief's.
fn limit(tests: &str, objective: &str, bound: &str) -> f64 {
    let tests = tests.split_once("fn customer_").map_or(tests, |(required, _)| required);
    let call = format!(".{objective}(");
    let numbers = tests.split(call.as_str()).skip(1).map(|rest| {
        let number = rest.strip_prefix(bound).and_then(|rest| rest.split(')').next());
        number.unwrap_or_else(|| panic!("a limit on {objective} doesn't start with `{bound}`"))
    });
    sole_value(objective, numbers)
}

/// Splits the source of an exercise's tests into those that run a scenario and the others.
fn split_by_scenario(tests: &str, scenario: &str) -> (String, String) {
    let call = format!("::{scenario}()");
    tests.split("#[test]").partition(|test| test.contains(call.as_str()))
}

/// Parses numbers that must all be equal. There must be at least one.
fn sole_value<'a>(name: &str, numbers: impl Iterator<Item = &'a str>) -> f64 {
    let parse = |text: &str| text.replace('_', "").parse::<f64>().expect(name);
    let mut values: Vec<f64> = numbers.map(parse).collect();
    values.dedup();
    assert_eq!(values.len(), 1, "{name} should have one value, but has {values:?}");
    values[0]
}

#[test]
fn the_photo_store_matches_its_brief() {
    use photo_store::sizing::{DISKS, Layout, MAX_UTILISATION, P99_SLO, SOFTWARE_COST, World, designs_in_brief};
    let (design, w) = (&photo_store::DESIGN, World::default());
    let tests = include_str!("../../../../exercises/01-photo-store/tests/step3_choose.rs");
    let p99 = |scenario| limit(&split_by_scenario(tests, scenario).0, "reads_p99", "at_most(ms(");
    // The lab has its own default for each of these.
    for (key, name, value) in [
        ("requests", "requests", w.requests),
        ("hits", "hit_rate", w.hit_rate.0),
        ("fall", "fall", w.hit_rate_drop.0),
        ("images", "images", w.images / 1e6),
        ("image", "image_size", w.image.0 / 1e3),
        ("space", "space", w.space.as_tb()),
        ("operation", "operation", 1e3 / w.disk_iops()),
        ("lookups", "file_lookups", f64::from(w.file_lookups)),
        ("memory_price", "memory_price", w.memory_price.0),
        ("pods", "pods", w.pods),
    ] {
        gives(design, &[(key, value), (key, knob(design, name))]);
    }
    for choice in designs_in_brief() {
        for (key, value) in [
            ("copies", f64::from(choice.copies)),
            ("machines", f64::from(choice.machines)),
            ("memory", choice.memory.as_gb()),
        ] {
            gives(design, &[(key, value), (key, knob(design, key))]);
        }
    }
    let others = [
        ("stored", (w.image * w.images).as_tb()),
        ("disks", f64::from(DISKS)),
        ("busy", 100.0 * MAX_UTILISATION),
        ("inode", Layout::Files.index_of_a_photo().0),
        ("entry", Layout::Needles.index_of_a_photo().0),
        ("appliance", Layout::Files.machine().0),
        ("machine", Layout::Needles.machine().0),
        ("software", SOFTWARE_COST.0),
        ("peak", p99("photos_at_the_daily_peak")),
        ("promise", p99("photos_in_the_bad_hour")),
        ("promise", P99_SLO.as_ms()),
    ];
    gives(design, &others);
}

#[test]
fn the_leaves_and_hedging_match_their_brief() {
    let design = &fan_out_search::DESIGN;
    for (quantile, latency) in fan_out_search::system::LEAF_QUANTILES {
        // The key of p99.5 is `leaf_p995`.
        let key = format!("leaf_p{}", (quantile * 1e4).round() / 100.0).replace('.', "");
        gives(design, &[(key.as_str(), latency)]);
    }
    let tests = include_str!("../../../../exercises/02-fan-out-search/tests/step4_operate.rs");
    let storm = fan_out_search::operate::every_leaf_slow().spec.system.cell.storm;
    let others = [
        ("hedge_after", knob(design, "hedge_after")),
        ("extra_limit", limit(tests, "extra_requests", "at_most(percent(")),
        ("storm_factor", storm.unwrap().factor),
        ("storm_factor", worksheet_setting(design, "storm_factor")),
    ];
    gives(design, &others);
}

#[test]
fn the_retry_policies_and_faults_match_their_brief() {
    let design = &retry_storm::DESIGN;
    let simulated = [
        ("tries", knob(design, "tries")),
        ("stall", knob(design, "stall_lasts")),
        ("failing", worksheet_setting(design, "failing")),
        ("breaker", knob(design, "failures")),
    ];
    gives(design, &simulated);
}

#[test]
fn the_cache_matches_its_brief() {
    use look_aside_cache::{DESIGN, internal::lab_system, system::System};
    for s in [System::default(), lab_system("")] {
        let simulated = [
            ("rate", s.rate),
            ("values", f64::from(s.keys)),
            ("nodes", f64::from(s.nodes)),
            ("lifetime", s.ttl.as_secs()),
            ("slots", s.concurrency as f64),
            ("work", s.service_time.as_ms()),
            ("patience", s.timeout.as_secs()),
        ];
        gives(&DESIGN, &simulated);
    }
}

#[test]
fn the_pipeline_matches_its_brief() {
    use backlogged_pipeline::system::{INVOICE_SLO, System};
    use backlogged_pipeline::{DESIGN, internal::lab_system};
    for s in [System::default(), lab_system("")] {
        let simulated = [
            ("rate", s.rate),
            ("invoices", 100.0 * s.invoices),
            ("workers", s.workers as f64),
            ("work", s.processing_time.as_secs()),
            ("useful", in_minutes(s.ttl)),
        ];
        gives(&DESIGN, &simulated);
    }
    let others = [
        ("soon", in_hours(INVOICE_SLO)),
        ("outage", in_minutes(lab_system("").outage)),
    ];
    gives(&DESIGN, &others);
}

#[test]
fn the_quorum_stores_delays_match_its_brief() {
    use quorum_store::system::{Baskets, Delays};
    let (disk, mut rng) = (Delays::disk(), Stream::new(7, 0));
    let mut reads: Vec<Time> = (0..1_000)
        .map(|_| disk.read.sample(&mut rng) + disk.reply.sample(&mut rng))
        .collect();
    reads.sort_unstable();
    let median = reads[reads.len() / 2].as_ms();
    let simulated = [
        ("alone_read", (10.0 * median).round() / 10.0),
        ("pause", Baskets::default().pause.as_ms()),
    ];
    gives(&quorum_store::DESIGN, &simulated);
}

#[test]
fn the_quorum_stores_data_sizes_match_its_brief() {
    use quorum_store::{Configuration, Repair, Settings, choose};
    const SETTINGS: Settings = Settings { copies: 3, read: 1, write: 1, repair: Repair::Never };
    fn answer() -> Configuration {
        Configuration { basket: SETTINGS, prices: SETTINGS, history: SETTINGS }
    }
    // The outage scenarios are the shortest.
    for (key, scenario) in [
        ("basket_gb", choose::basket_without_a_zone()),
        ("prices_gb", choose::prices_without_two_zones()),
        ("history_gb", choose::history_without_a_zone()),
    ] {
        let report = scenario.run(answer).stored_gb(at_most(1e6)).report();
        let per_replica = report.objectives[0].value / f64::from(SETTINGS.copies);
        gives(&quorum_store::DESIGN, &[(key, per_replica)]);
    }
}

#[test]
fn the_failovers_partitions_and_timeouts_match_its_brief() {
    use coast_to_coast_failover::{DESIGN, choose, system::Outcome};
    let partition = |choice: choose::Scenario| setting(choice.scenario.spec.knobs, "cut");
    let one_stranded = Outcome { runs: 1, stranded: 1, ..Outcome::default() };
    let simulated = [
        ("blip", partition(choose::chat_in_a_short_partition())),
        ("cut", knob(&DESIGN, "cut")),
        ("long_cut", partition(choose::chat_in_a_long_partition())),
        ("long_cut", partition(choose::ledger_in_a_long_partition())),
        ("promote_after", knob(&DESIGN, "promote_after")),
        ("freeze_after", worksheet_setting(&DESIGN, "freeze_after")),
        ("stranded_price", one_stranded.damage()),
    ];
    gives(&DESIGN, &simulated);
}

#[test]
fn the_lease_service_matches_its_brief() {
    let s = lease_service::system::System::default();
    let round = lease_service::system::ROUND;
    let seconds = [
        ("term", s.lease_duration),
        ("asks", s.renewal_interval),
        ("pause", s.fault_duration),
    ]
    .map(|(key, time)| (key, time.as_secs()));
    let ms = [("round", round), ("between", s.check_to_write), ("network", s.network)]
        .map(|(key, time)| (key, time.as_ms()));
    gives(&lease_service::DESIGN, &[seconds, ms].concat());
    let gives_up = knob(&lease_service::DESIGN, "gives_up");
    gives(&lease_service::DESIGN, &[("gives_up", gives_up)]);
}

#[test]
fn the_replicated_log_matches_its_brief() {
    let s = replicated_log::system::System::default();
    let flush = replicated_log::system::FLUSH_EVERY;
    let times = [
        ("patience", s.delivery_timeout),
        ("notices", s.crash_detection),
        ("drops", s.max_replica_lag),
        ("catches_up", s.catch_up_time),
        ("flush", flush),
    ];
    gives(&replicated_log::DESIGN, &times.map(|(key, time)| (key, time.as_secs())));
    let others = [
        ("rate", s.rate),
        ("copies", s.replication_latency.as_ms()),
        ("replicas", s.settings.replicas.into()),
    ];
    gives(&replicated_log::DESIGN, &others);
}

#[test]
fn a_flush_adds_the_latency_in_the_brief() {
    use replicated_log::system::{System, SystemRun};
    let [without, with] = [false, true].map(|flush| {
        let mut system = System { rate: 1.0, ..System::default() };
        system.settings.flush = flush;
        SystemRun::new(&system, None, 1).finish().totals().ack_latencies.mean()
    });
    gives(&replicated_log::DESIGN, &[("flush_takes", (with - without).as_ms())]);
}

#[test]
fn the_check_in_service_matches_its_brief() {
    use sharded_check_ins::growth::{Choice, Key, Projection, Service, Watch};
    use sharded_check_ins::system::{Site, SiteRun};
    let (design, s) = (&sharded_check_ins::DESIGN, Service::default());
    // The lab has its own default for each of these.
    for (key, name, value) in [
        ("memory", "memory", s.memory),
        ("requests", "requests", s.requests),
        ("first_half", "first_half", s.first_half.0),
        ("pages", "pages", s.pages_per_request),
        ("disk", "disk", s.disk_iops),
        ("moved", "moved", s.moved.0),
        ("pace", "pace", s.migration_disk_share.0),
        ("days", "run_lasts", s.days),
    ] {
        gives(design, &[(key, value), (key, knob(design, name))]);
    }

    let alert_at = |usage: f64| Choice { key: Key::Range, watch: Watch::Fullest, at: percent(usage) };
    let immediate = Projection::of(&s, &alert_at(0.0));
    let initial = immediate.at(0.0)[0].used;
    let migrated_per_day = s.moved.fraction() * initial / immediate.migration_days;
    // The daily average is a third of the peak.
    let record = 1e9 * s.growth() / (s.requests / 3.0 * 86_400.0);
    // Without a migration the disk is overloaded, so the slowest response takes almost the whole timeout.
    let overloaded = SiteRun::new(&Site { service: s, choice: alert_at(f64::INFINITY) }, 1).finish();
    let slowest = overloaded.totals().all().latencies.quantile(1.0).as_secs();
    let others = [
        ("begin", initial),
        ("speed", migrated_per_day / s.migration_disk_share.fraction()),
        ("record", record),
        ("patience", (10.0 * slowest).round() / 10.0),
        ("alarm", knob(design, "at")),
    ];
    gives(design, &others);
    let per_page = (1e3 * givens(design)("page") / record).floor();
    assert_eq!([s.records_per_page, knob(design, "per_page")], [per_page; 2]);
}

#[test]
fn the_tenants_load_matches_its_brief() {
    use tenant_isolation::operate::{night_import, steady_state};
    let scenarios = [("night", night_import()), ("peak", steady_state())];
    let simulated = scenarios.map(|(key, scenario)| (key, setting(scenario.spec.knobs, "utilisation")));
    gives(&tenant_isolation::DESIGN, &simulated);
}

#[test]
fn the_rollouts_plans_and_faults_match_its_brief() {
    use data_rollout::policy::{Group, Next, Observation, Policy};
    use data_rollout::system::{Outcome, REGIONS, System};
    use data_rollout::{DESIGN, internal::BAKE, operate, rules::Staged};
    let mut plan = Staged { bake: BAKE, margin: percent(0), by_region: false, reads: 0 };
    let tolerated_down = (0..=100_u32).rfind(|&down| {
        let changed = Group { machines: 100, down, ..Group::default() };
        plan.next(&Observation { changed, ..Observation::default() }) != Next::UseLastGood
    });
    let tests = include_str!("../../../../exercises/15-data-rollout/tests/step3_operate.rs");
    let frozen = Outcome { frozen_at: Some(Time::ZERO), ..Outcome::default() };
    let (s, noisy) = (System::default(), operate::good_change_on_a_noisy_day().spec.system);
    let fault = |scenario: operate::Scenario| scenario.spec.system.fault.unwrap();
    let simulated = [
        ("regions", REGIONS.len() as f64),
        ("bake", in_hours(BAKE)),
        ("bake", knob(&DESIGN, "bake")),
        ("deadline", limit(tests, "rollout_time", "at_most(hours(")),
        ("freeze", in_hours(frozen.frozen_for())),
        ("margin", knob(&DESIGN, "margin")),
        ("silent", f64::from(tolerated_down.unwrap())),
        ("loads", s.store_concurrency as f64 / s.mean_load_time.as_secs()),
        ("ramp", in_minutes(fault(operate::slow_leak()).ramp)),
        ("late", in_hours(operate::dormant_rows().spec.system.read_from)),
        ("odd", 100.0 * fault(operate::regional_fault()).fails),
        ("restless", in_hours(noisy.spike_interval)),
        ("restarts", in_hours(noisy.unrelated_restart_interval)),
    ];
    gives(&DESIGN, &simulated);
}

#[test]
fn the_regions_match_their_brief() {
    let s = region_loss::system::System::default();
    let times = [
        ("warms", s.warm_up_time),
        ("decides", s.decision_time),
        ("starts", s.launch_time),
    ];
    gives(
        &region_loss::DESIGN,
        &times.map(|(key, time)| (key, time.as_secs() / 60.0)),
    );
    let others = [
        ("regions", s.regions),
        ("usual", 100.0 * s.utilisation),
        ("cold", s.cold_cache_load),
        ("tries", s.attempts),
    ];
    gives(&region_loss::DESIGN, &others);
}

#[test]
fn the_regions_latencies_and_target_match_their_brief() {
    use region_loss::policy::{Observation, Policy, Rule};
    use region_loss::system::{System, SystemRun};
    // An hour after everyone has been moved, with no new machines.
    let [idle, overloaded] = [0.0, 1.0].map(|usual| {
        let system = System { utilisation: usual, ..System::default() };
        let run = SystemRun::new(&system, Box::new(Rule::AtOnce(percent(0))), 1);
        run.finish().totals().minutes[60]
    });
    let zero = percent(0);
    let empty = Observation { since: Time::ZERO, moved: zero, busy: zero, usual: zero, machines: zero };
    let simulated = [
        ("work", idle.local_latency),
        // Only one region's users have been moved.
        (
            "distance",
            (idle.latency - idle.local_latency) * System::default().regions,
        ),
        ("patience", overloaded.latency / 1e3),
        ("target", Rule::ByHeadroom(zero, 1.0).evacuate(&empty).moved.0),
    ];
    gives(&region_loss::DESIGN, &simulated);
}

#[test]
fn the_capstone_matches_its_brief() {
    use capstone::sizing::{CACHE_CAPACITY, CACHE_MEMORY, FRONTEND_CAPACITY, UTILISATION_LIMIT, WORKERS, World};
    let (design, w) = (&capstone::DESIGN, World::default());
    // The lab has its own default for each of these.
    for (key, name, value) in [
        ("reads", "reads", w.reads),
        ("hits", "hit_rate", w.hit_rate.0),
        ("hot", "hot", w.hot_parcels / 1e6),
        ("operation", "operation", w.operation_time.as_ms()),
        ("apply", "apply", w.apply_rate),
        ("switch", "switch", w.failover_time.as_secs()),
        ("login", "login", w.login_share.0),
        ("away", "away", w.region_downtime_hours),
        ("hour", "hour", w.downtime_cost_per_hour.0),
    ] {
        gives(design, &[(key, value), (key, knob(design, name))]);
    }
    let others = [
        ("days", w.history_days),
        ("peak", w.peak_to_mean),
        ("scans", w.scans),
        ("record", w.record_size.0),
        ("answer", w.response_size.0 / 1e3),
        ("entry", w.entry_size.0 / 1e3),
        ("front", FRONTEND_CAPACITY),
        ("cache", CACHE_CAPACITY),
        ("cache_memory", CACHE_MEMORY.as_gb()),
        ("slots", WORKERS as f64),
        ("busy", 100.0 * UTILISATION_LIMIT),
        ("poll", w.poll_interval.as_secs()),
        ("poll", knob(design, "poll") / 1e3),
        ("link", w.link_latency.as_ms()),
        ("elect", w.election_time.as_secs()),
    ];
    gives(design, &others);
}
