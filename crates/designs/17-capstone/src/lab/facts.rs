//! The numbers that the design's pages quote by key.

use crate::lab::LAB;
use crate::model::prices;
use crate::model::sizing::{Choice, Fault, Proposal, World, as_proposed};
use crate::model::system::{PartitionRun, Scenario};
use design_kit::lab::{Fact, worksheet_answers};
use models::composition::at_least;
use sim::secs;

/// The facts that answer the worksheet's questions.
pub fn answers() -> Vec<Fact> {
    let (world, [a, _]) = (World::default(), as_proposed());
    let month = world.monthly_bill(&a).0;
    let out = prices::egress(world.monthly_response_gb()).0;
    let mut all = worksheet_answers(&LAB);
    all.extend([
        Fact::new("bill_a", "Monthly bill for A ($)", month, "", 0),
        Fact::new(
            "out_share",
            "Egress as a share of A's bill",
            100.0 * out / month,
            "%",
            0,
        ),
        Fact::new("stranded_b", "Average number of stranded scans", stranded(), "", 0),
    ]);
    all
}

/// The mean number of acknowledged scans that only the failed region has.
///
/// A single outage's count depends on when the log was last shipped, so each run samples [`MOMENTS`] times. They fall
/// in different seconds and cover the poll interval evenly. A partition gets about 21 scans in half a second, so one
/// sample is off by about 5, and the mean by about 1%.
pub(crate) fn stranded() -> f64 {
    let steady = Scenario::new(as_proposed()[1], Fault::Nothing, 60);
    let interval = steady.world.poll_interval + steady.world.poll_interval.scale(1.0 / MOMENTS as f64);
    let mut sum = 0.0;
    for seed in judge::pool::seeds(STRANDED_RUNS) {
        let mut run = PartitionRun::new(&steady, seed);
        sum += (0..MOMENTS)
            .map(|i| run.would_strand(secs(5) + interval * i))
            .sum::<f64>();
    }
    sum / (MOMENTS * STRANDED_RUNS) as f64
}

/// Samples per run.
const MOMENTS: u64 = 50;
/// The number of runs to sample.
const STRANDED_RUNS: u64 = 8;

/// The brief's availabilities, in percent: a zone, a region's own services, and the shared identity service and DNS.
const AVAILABILITIES: (f64, f64, f64, f64) = (99.9, 99.95, 99.9, 99.99);

/// All of the design's facts.
pub fn all() -> Vec<Fact> {
    let (world, [a, b]) = (World::default(), as_proposed());
    let mut all = answers();
    for (key, what, paid) in world.bill(&a) {
        all.push(Fact::new(&format!("{key}_a"), what, paid.0, "", 0));
    }

    // B's extra annual cost at a read rate.
    let extra_cost = |reads: f64| {
        let world = World { reads, ..world };
        let [a, b] = Proposal::BOTH.map(|p| world.monthly_bill(&world.smallest_sizing(p)).0);
        12.0 * (b - a)
    };
    let current_extra_cost = extra_cost(world.reads);
    let downtime_cost = world.downtime_cost_per_hour.0 * world.region_downtime_hours;
    let (mut low, mut high) = (world.reads, world.reads * 10.0);
    for _ in 0..60 {
        let middle = (low + high) / 2.0;
        let end = if extra_cost(middle) < downtime_cost {
            &mut low
        } else {
            &mut high
        };
        *end = middle;
    }

    let two = world.smallest_sizing(Proposal::Zones);
    let one = Choice { cache_copies: 1, ..two };
    let sized_for_cold_caches =
        Choice { partitions: libm::ceil(world.min_partitions(Proposal::Zones, 1)) as u32, ..one };
    all.extend([
        Fact::new("price_vm", "General-purpose machine, per hour", prices::VM.0, "", 3),
        Fact::new(
            "price_memory_vm",
            "Memory-optimised machine, per hour",
            prices::MEMORY_VM.0,
            "",
            3,
        ),
        Fact::new("price_ssd", "Network SSD, per GB-month", prices::SSD.0, "", 2),
        Fact::new("price_objects", "Object store, per GB-month", prices::OBJECTS.0, "", 3),
        Fact::new("price_out_10", "Egress, first 10 TB", prices::EGRESS_TO_10_TB.0, "", 2),
        Fact::new("price_out_50", "Egress, next 40 TB", prices::EGRESS_TO_50_TB.0, "", 3),
        Fact::new(
            "price_out_150",
            "Egress, next 100 TB",
            prices::EGRESS_TO_150_TB.0,
            "",
            2,
        ),
        Fact::new(
            "price_out_more",
            "Egress, above 150 TB",
            prices::EGRESS_ABOVE_150_TB.0,
            "",
            2,
        ),
        Fact::new(
            "price_zone_end",
            "Cross-zone traffic, at each end",
            prices::CROSS_ZONE_PER_END.0,
            "",
            2,
        ),
        Fact::new("price_region", "Cross-region traffic", prices::CROSS_REGION.0, "", 2),
        Fact::new("price_address", "Public IP address, per hour", prices::ADDRESS.0, "", 3),
        Fact::new("month_a", "Monthly bill for A ($)", world.monthly_bill(&a).0, "", 0),
        Fact::new("month_b", "Monthly bill for B ($)", world.monthly_bill(&b).0, "", 0),
        Fact::new(
            "bytes_a",
            "Machines that A needs for storage",
            world.machines_by_resource(&a)[1],
            "",
            0,
        ),
        Fact::new(
            "zone_cold_a",
            "A's load relative to capacity after losing a zone and its caches",
            100.0 * world.utilisation(&a, Fault::Zone),
            "%",
            0,
        ),
        Fact::new("more_a_year", "Extra annual cost of B ($)", current_extra_cost, "", 0),
        Fact::new(
            "flip_hour",
            "Downtime cost per hour at which A and B break even",
            current_extra_cost / world.region_downtime_hours,
            "",
            0,
        ),
        Fact::new(
            "flip_away",
            "Annual region downtime at which A and B break even",
            current_extra_cost / world.downtime_cost_per_hour.0,
            "h",
            1,
        ),
        Fact::new("flip_reads", "Read rate at which A and B break even", low, "", 0),
        Fact::new(
            "second_caches",
            "Monthly cost of a second cache replica ($)",
            world.monthly_bill(&two).0 - world.monthly_bill(&one).0,
            "",
            0,
        ),
        Fact::new(
            "month_cold",
            "Monthly bill for A, sized to absorb the loss of a zone's caches ($)",
            world.monthly_bill(&sized_for_cold_caches).0,
            "",
            0,
        ),
        Fact::new(
            "history_tb",
            "One replica of 30 days of history",
            world.history(world.history_days).as_tb(),
            "TB",
            1,
        ),
        Fact::new(
            "answers_tb",
            "Responses per month",
            world.monthly_response_gb() / 1e3,
            "TB",
            0,
        ),
    ]);

    let (zone, region, identity, dns) = AVAILABILITIES;
    let one_region = at_least(2, 3, zone / 100.0) * region / 100.0;
    let shared = identity * dns / 100.0;
    let [a, b] = [one_region, at_least(1, 2, one_region)].map(|regions| regions * shared);
    let down = |up: f64| (100.0 - up) * 432.0;
    all.extend([
        Fact::new("whole_a", "Availability of A", a, "%", 3),
        Fact::new(
            "down_a",
            "Time that A is down or degraded, per 30 days",
            down(a),
            "min",
            0,
        ),
        Fact::new("whole_b", "Availability of B", b, "%", 3),
        Fact::new(
            "down_b",
            "Time that B is down or degraded, per 30 days",
            down(b),
            "min",
            0,
        ),
    ]);
    all
}
