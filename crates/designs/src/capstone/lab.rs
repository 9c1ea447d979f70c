//! The lab: both proposals on the same load, while one fault lasts.

use super::front::{ANSWERS, FRONT};
use super::pair::{A, B, Pair, Reported};
use super::sizing::{Choice, Fault, Proposal, World};
use super::system::{DURING, Scenario};
use super::units::Dollars;
use crate::lab::{ASSUMPTION, MapOf, Run, SETTING, Typed, knobs, lab, watched};
use crate::replay::sentence;
use judge::percent;
use sim::{Time, secs};

/// The faults' display names, by parameter value.
const FAULT_NAMES: [&str; 6] = [
    "none",
    "zone outage",
    "region outage",
    "network partition",
    "cold caches",
    "login outage",
];

knobs! {
    pub(super) struct Knobs;
    fault: ("Fault", "", 0.0..=5.0 by 1.0, 1.0, SETTING, &[(0.0, "none"), (1.0, "zone away"), (2.0, "region away"), (3.0, "regions cut"), (4.0, "caches empty"), (5.0, "no identity")], "The fault that starts 60 s into the run. In B, a zone outage hits the first region. In A, a region outage hits its only region. “Cold caches” restarts the caches in one region.", "the fault is: {}", &[(0.0, "there is no fault"), (1.0, "a zone is down"), (2.0, "a region is down"), (3.0, "a network partition separates the regions"), (4.0, "one region's caches restart cold"), (5.0, "the identity service is down")]).called(&FAULT_NAMES);
    seconds: ("Fault duration", "s", 30.0..=400.0 by 10.0, 300.0, SETTING, &[], "How long the fault lasts.", "the fault lasts {}", &[]);
    load: ("Load", "%", 5.0..=150.0 by 5.0, 100.0, SETTING, &[], "Scan and read rates, as a percentage of peak.", "the load is {} of peak", &[]);
    partitions: ("Partitions", "", 20.0..=400.0 by 1.0, 70.0, SETTING, &[], "How many partitions the store and the views have. Each partition needs three machines in A and four in B.", "there are {} partitions", &[]);
    cache_copies: ("Cache replicas", "", 1.0..=2.0 by 1.0, 1.0, SETTING, &[], "How many caches hold each entry. With 2, an entry is cached in two zones (A) or in both regions (B).", "each entry has {} cache replicas", &[(1.0, "each entry has one cache replica")]);
    switch: ("Failover time", "s", 5.0..=300.0 by 5.0, 30.0, SETTING, &[], "Time from the start of a region outage until its readers and depots use the other region.", "failover takes {}", &[]);
    poll: ("Log poll interval", "ms", 100.0..=10_000.0 by 100.0, 1_000.0, SETTING, &[], "How often each of B's logs is read into the local view and shipped to the other region.", "the logs are polled every {}", &[]);
    hit_rate: ("Warm cache hit rate", "%", 50.0..=99.0 by 1.0, 90.0, ASSUMPTION, &[], "The percentage of reads that the caches serve when they are warm.", "the warm hit rate is {}", &[]);
    hot: ("Hot parcels", "million", 1.0..=200.0 by 1.0, 40.0, ASSUMPTION, &[], "How many parcels have an entry in the warm caches.", "there are {n} million hot parcels", &[(1.0, "there are one million hot parcels")]);
    reads: ("Peak read rate", "per s", 20_000.0..=1_000_000.0 by 10_000.0, 300_000.0, ASSUMPTION, &[], "Reads per second at peak. The frontends, caches and traffic on the bill scale with this rate, but the number of partitions does not.", "the peak load is {n} reads/s", &[]);
    operation: ("Mean operation time", "ms", 1.0..=20.0 by 1.0, 8.0, ASSUMPTION, &[], "How long a store or view operation takes on average. Each machine runs four concurrently.", "an operation takes {}", &[]);
    apply: ("View apply rate", "per s", 6_500.0..=30_000.0 by 500.0, 8_000.0, ASSUMPTION, &[], "How many scans per second a region's view can apply, across all partitions.", "a view can apply {n} scans/s", &[]);
    login: ("Reads that need a login", "%", 0.0..=100.0 by 5.0, 20.0, ASSUMPTION, &[], "The percentage of reads that depend on the identity service.", "{} of reads need a login", &[(0.0, "no reads need a login")]);
    away: ("Region downtime", "h a year", 0.0..=50.0 by 0.5, 4.0, ASSUMPTION, &[(0.0, "never")], "How many hours per year a region is down. Used for the annual cost.", "a region is down for {}", &[(0.0, "regions never go down")]);
    hour: ("Downtime cost per hour", "$", 0.0..=500_000.0 by 5_000.0, 100_000.0, ASSUMPTION, &[], "The cost of an hour in which no depot can scan. Used for the annual cost.", "an hour of downtime costs ${n}", &[(0.0, "downtime costs nothing")]);
}

/// The fault begins here …
const FROM: Time = secs(60);
/// … and the run ends here.
const END: Time = secs(600);

lab!(
    "Two proposals, one fault",
    "Proposal A runs in one region and proposal B in two. Both get the same load for ten minutes, and a fault starts after 60 s. The lab simulates one partition of each proposal and scales the counts up to all partitions. It does not average over different start times for the fault. The bill covers the whole system.",
    MapOf { across: "partitions", down: "load", result: "answered_a" }
);

fn start(value: Knobs, seed: u64) -> Box<dyn Run> {
    let when = match value.fault > 0.0 {
        true => "during the fault",
        false => "after the first 60 s",
    };
    let caption = format!("Reads and scans that arrived {when}");
    let reported = Reported { phase: DURING, when: sentence(when), caption };
    let sides = [(A, Proposal::Zones), (B, Proposal::Regions)].map(|(names, of)| (names, scenario(&value, of)));
    let pair = Pair::new(sides, reported, seed);
    watched(pair, Pair::advance, Pair::share_done, Pair::view, Pair::watched)
}

/// The scenario that knob values stand for.
fn scenario(value: &Knobs, proposal: Proposal) -> Scenario {
    let fault = match value.fault as u32 {
        1 => Fault::Zone,
        2 => Fault::Region,
        3 => Fault::NetworkPartition,
        4 => Fault::ColdCaches,
        5 => Fault::Login,
        _ => Fault::Nothing,
    };
    let world = World {
        reads: value.reads,
        hits: percent(value.hit_rate),
        hot: value.hot * 1e6,
        operation: Time::from_ms_f64(value.operation),
        apply: value.apply,
        poll: Time::from_ms_f64(value.poll),
        switch: Time::from_ms_f64(value.switch * 1e3),
        login: percent(value.login),
        away: value.away,
        hour: Dollars(value.hour),
        ..World::default()
    };
    let choice = Choice { proposal, partitions: value.partitions as u32, cache_copies: value.cache_copies as u32 };
    let until = FROM + Time::from_ms_f64(value.seconds * 1e3);
    Scenario { world, choice, load: value.load / 100.0, fault, from: FROM, until, end: END }
}

/// A fault and a choice as knobs of the lab, as typed, with others between the two.
pub(super) fn typed(fault: Fault, others: &[(&str, f64)], c: &Choice) -> Typed {
    let choice = [("partitions", c.partitions), ("cache_copies", c.cache_copies)];
    let choice = choice.map(|(name, value)| (name, f64::from(value)));
    let fault = Typed::of(&LAB).and("fault", f64::from(fault as u32));
    let knobs = others.iter().chain(&choice);
    knobs.fold(fault, |typed, (name, value)| typed.and(name, *value))
}

#[cfg(test)]
mod tests {
    use super::super::sizing::on_the_table;
    use super::*;
    use crate::lab::checks;

    #[test]
    fn as_it_opens_it_is_the_briefs_load_on_both_proposals() {
        let value = Knobs::of(&[]);
        for (proposal, on_the_table) in Proposal::BOTH.into_iter().zip(on_the_table()) {
            let s = scenario(&value, proposal);
            assert_eq!((s.world, s.choice), (World::default(), on_the_table));
        }
    }

    #[test]
    fn a_run_in_slices_equals_a_run_at_once() {
        checks::slices_equal_the_whole(&LAB, &[("load", "30")], 20_000);
    }

    #[test]
    fn where_no_read_is_answered_none_has_a_time() {
        let values = crate::lab::read_knobs(&LAB, [("fault", "2"), ("load", "20")]).unwrap();
        let mut run = crate::lab::Lab::start(&LAB, &values, 7);
        while run.advance(1 << 20) {}
        let picture = run.picture(720.0);
        let row = |what: &str| picture.table.rows.iter().find(|r| r[0] == what).unwrap()[1].clone();
        assert_eq!(row("read success rate"), "0.0%");
        assert_eq!(row("p99 latency of successful reads"), "none succeeded");
        let has = |key| picture.facts.iter().any(|f| f.key == key);
        assert!(!has("bad_p99_a") && !has("bad_age_a") && has("bad_p99_b"));
    }

    #[test]
    fn extreme_knobs_still_draw() {
        checks::extreme_knobs_draw(&LAB, &[("load", "20")]);
    }
}
