//! The three-part claims of releases up to 0.5: the bottleneck, the predicted results and the crossover point.
//!
//! The rules in [`judge::claim`] apply, except that a bill must be predicted more precisely, to within ±25%.

use crate::knobs::{FAULT_DURATION, KNOBS};
use crate::lab::settings_for;
use crate::sizing::{Choice, Fault, Proposal, World};
use crate::system::{Scenario, Totals};
use crate::trial::{pooled, tried};
use design_kit::claim::{
    self, Bottleneck, BoundedCrossover, Crossover, Expectation, Miss, Prediction, Preference, SearchRange, Width,
};
use design_kit::lab::KnobSet;
use design_kit::units::Dollars;
use judge::Percent;
use sim::Time;

#[doc(hidden)]
pub use Resource as Currency;

/// A metric and the interval you predict for it. `high` may be at most twice `low`, or 10 percentage points above it
/// for a percentage. For the bill, `high` may be at most 1.67 times `low`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Expect {
    /// The monthly bill.
    Bill(Dollars, Dollars),
    /// p99 read latency at peak load, with no failures.
    ReadLatencyP99(Time, Time),
    /// The percentage of reads that succeed during a two-minute region outage.
    RegionOutageReads(Percent, Percent),
    /// The percentage of scans that are acknowledged during a two-minute region outage.
    RegionOutageScans(Percent, Percent),
}

impl Prediction for Expect {
    type Scenario = Fault;
    /// Each metric runs the simulation itself, because the bill needs none.
    type Results = (Choice, Fault);

    fn expectation(self) -> Expectation<Fault, (Choice, Fault)> {
        match self {
            Self::Bill(low, high) => Expectation {
                name: "bill",
                interval: (low.0, high.0),
                max_width: Width::Factor,
                scenario: Fault::Nothing,
                measure: |(choice, _)| World::default().month(choice).0,
                ask: None,
            },
            Self::ReadLatencyP99(low, high) => Expectation {
                name: "p99 read latency at peak load",
                interval: (low.as_ms(), high.as_ms()),
                max_width: Width::Factor,
                scenario: Fault::Nothing,
                measure: |case| during(case).reads_within(0.99).as_ms(),
                ask: Some("what percentage of reads miss the cache, and how long do the slower misses take?"),
            },
            Self::RegionOutageReads(low, high) => Expectation {
                name: "read success rate during a region outage",
                interval: (low.0, high.0),
                max_width: Width::Points,
                scenario: Fault::Region,
                measure: |case| Percent::of(during(case).answered()).0,
                ask: Some(
                    "what percentage of readers lose their region, where do their requests go, and after how long?",
                ),
            },
            Self::RegionOutageScans(low, high) => Expectation {
                name: "scans acknowledged during a region outage",
                interval: (low.0, high.0),
                max_width: Width::Points,
                scenario: Fault::Region,
                measure: |case| Percent::of(during(case).acknowledged()).0,
                ask: Some("what percentage of depots lose their region, where do their scans go, and after how long?"),
            },
        }
    }
}

/// The three resources that the store or view machines are sized for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Resource {
    /// Throughput, in operations/s.
    Operations,
    /// Storage, in bytes on disk.
    Bytes,
    /// Network bandwidth, in bits/s.
    Bits,
}

/// The machines that each resource requires, as [`World::currencies`] returns them.
type Needs = [f64; 3];

impl Bottleneck<Needs> for Resource {
    const ALL: &'static [Self] = &[Self::Operations, Self::Bytes, Self::Bits];

    fn relax(self, &[operations, bytes, bits]: &Needs) -> Vec<Needs> {
        vec![match self {
            Self::Operations => [operations / 1.1, bytes, bits],
            Self::Bytes => [operations, bytes / 1.1, bits],
            Self::Bits => [operations, bytes, bits / 1.1],
        }]
    }
}

/// A quantity that could reverse your decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quantity {
    /// The cost of an hour in which no depot can scan, in dollars.
    DowntimeCostPerHour,
    /// A region's downtime, in hours per year.
    RegionDowntime,
    /// The read rate at peak, in reads/s.
    Reads,
    /// How soon a scan must be visible to readers, in seconds.
    MaxVisibilityLag,
    /// Days of history that must be kept.
    HistoryDays,
}

impl Crossover for Quantity {
    type System = World;

    fn knobs() -> &'static KnobSet {
        &KNOBS
    }

    fn lab_settings(self) -> &'static str {
        match self {
            Self::DowntimeCostPerHour => "hour={}",
            Self::RegionDowntime => "away={}",
            Self::Reads => "reads={}",
            Self::MaxVisibilityLag | Self::HistoryDays => "",
        }
    }

    fn apply(self, world: World, value: f64) -> World {
        match self {
            Self::DowntimeCostPerHour => World { hour: Dollars(value), ..world },
            Self::RegionDowntime => World { away: value, ..world },
            Self::Reads => World { reads: value.min(1e8), ..world },
            Self::MaxVisibilityLag => World { seen_within: Time::from_ms_f64(value * 1e3), ..world },
            Self::HistoryDays => World { days: value.min(1e6), ..world },
        }
    }
}

impl BoundedCrossover for Quantity {
    fn range(self) -> SearchRange {
        match self {
            Self::DowntimeCostPerHour => SearchRange { min: 100.0, max: 100e6, unit: "${}" },
            Self::RegionDowntime => SearchRange { min: 0.01, max: 8_760.0, unit: "{}\u{202f}h a year" },
            Self::Reads => SearchRange { min: 1_000.0, max: 10e6, unit: "{} reads/s" },
            Self::MaxVisibilityLag => SearchRange { min: 0.01, max: 86_400.0, unit: "{}\u{202f}s" },
            Self::HistoryDays => SearchRange { min: 1.0, max: 3_650.0, unit: "{}" },
        }
    }
}

/// The reasoning behind a decision.
///
/// `binding`: the bottleneck, the resource for which about 10% less demand would save the most store or view machines.
///
/// `reverses_when`: a quantity, and the value at which the other proposal becomes the better choice.
pub type Claim = judge::claim::Claim<Resource, Expect, Quantity>;

/// Runs per measurement.
pub(crate) const CLAIM_RUNS: u64 = 2;
/// The largest ratio of `high` to `low` for a bill, which is ±25%.
const BILL_FACTOR: f64 = 1.25 / 0.75;

/// Adds the lab settings that show this fault with the learner's choice.
fn with_lab_settings(miss: Miss, choice: &Choice, fault: Fault) -> Miss {
    let duration = (fault != Fault::Nothing).then_some((&FAULT_DURATION, 120.0));
    claim::with_lab_settings(miss, settings_for(fault, duration.as_slice(), choice))
}

/// Simulates the brief's workload and returns the measurements during the fault.
fn during((choice, fault): &(Choice, Fault)) -> Totals {
    run(&World::default(), choice, *fault)
}

/// Checks the claim's two predictions.
pub(crate) fn check_predictions(claim: &Claim, choice: &Choice) -> Result<(), Miss> {
    judge::claim::two_objectives(&claim.expects, "what do you predict for a different metric?")?;
    let annotate = |fault: &Fault, miss| with_lab_settings(miss, choice, *fault);
    for expect in claim.expects {
        if let Expect::Bill(low, high) = expect
            && high.0 > low.0 * BILL_FACTOR * (1.0 + 1e-9)
        {
            let how = "your interval is too wide to be a useful prediction (for the bill, high may be at most 1.67 \
                       times low)";
            return Err(annotate(
                &Fault::Nothing,
                claim::miss("expects bill", how, "which two items make up most of the bill?"),
            ));
        }
        claim::check_prediction(expect, |fault| (*choice, *fault), annotate)?;
    }
    Ok(())
}

/// Checks the claimed bottleneck. Relaxing it should save machines.
pub(crate) fn check_bottleneck(claim: &Claim, choice: &Choice) -> Result<(), Miss> {
    let needs = World::default().currencies(choice);
    let machines = |needs: &Needs| needs.iter().copied().fold(0.0, f64::max);
    claim::check_bottleneck(claim.binding, machines(&needs), &needs, machines).map_err(|miss| {
        let named = match claim.binding {
            Resource::Operations => "throughput",
            Resource::Bytes => "storage",
            Resource::Bits => "network bandwidth",
        };
        let how = format!(
            "needing about 10% less {named} saves no machines, because a different resource determines the machine \
             count"
        );
        let ask =
            "how many machines do you need for throughput, how many for storage, and how many for bandwidth?".into();
        // The lab can't relax a limit.
        Miss { how, ask, ..miss }.shown_nowhere()
    })
}

/// The number of decimal places to print for a value.
fn decimals(value: f64) -> usize {
    match value {
        v if v.fract() == 0.0 || v >= 10.0 => 0,
        v if v >= 0.1 => 1,
        _ => 2,
    }
}

/// Checks the claimed crossover point between the proposals.
pub(crate) fn check_crossover(claim: &Claim) -> Result<(), Miss> {
    let ask = "which quantity affects one proposal more than the other?";
    claim::check_crossover_in_range(claim.reverses_when, decimals, ask, prefer).map_err(|mut miss| {
        let (quantity, value) = claim.reverses_when;
        if quantity.range().contains(value) {
            miss.how += ". Each proposal had two cache replicas and the fewest partitions that meet the utilisation \
                         limit";
            if miss.ask != ask {
                miss.ask = match quantity {
                    Quantity::MaxVisibilityLag => {
                        "in each proposal, how long after its ack does a scan become visible to readers?"
                    }
                    Quantity::Reads => {
                        "how does the gap between the two bills grow with the read rate, and when does it equal the \
                         cost of A's downtime?"
                    }
                    _ => "how much extra does B cost in a whole year, and what does A's downtime cost in that year?",
                }
                .into();
            }
        }
        // The lab gives both proposals the same partitions, so it can't show this comparison.
        miss.shown_nowhere()
    })
}

/// The brief's world with one quantity changed.
pub fn turn(quantity: Quantity, value: f64) -> World {
    quantity.apply(World::default(), value)
}

/// Of the proposals that meet the visibility lag limit, the one that costs less per year including downtime. Each has
/// two cache replicas and the fewest partitions that it needs.
pub fn prefer(world: &World) -> Preference {
    let suited = world.suited(Proposal::Regions);
    let ages = run(world, &suited, Fault::Nothing).ages;
    if ages.quantile(0.99) > world.seen_within {
        return Preference::new("A", "B's visibility lag is too long");
    }
    let [zones, regions] = Proposal::BOTH.map(|p| world.year(&world.suited(p)).0);
    let cheaper = if zones < regions { "A" } else { "B" };
    Preference::new(cheaper, "it costs less per year, including downtime")
}

/// Pools the measurements during a fault.
fn run(world: &World, choice: &Choice, fault: Fault) -> Totals {
    let s = Scenario { world: *world, ..tried(*choice, fault) };
    pooled(&s, CLAIM_RUNS)
}
