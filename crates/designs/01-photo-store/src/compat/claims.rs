//! The three-part claims of releases up to 0.5: the bottleneck, the predicted results and the crossover point.

use crate::knobs::{HIT_RATE_DROP, KNOBS, MACHINES_DOWN};
use crate::lab::settings_for;
use crate::search::{bad_hour, run};
use crate::sizing::{Choice, Layout, World};
use crate::system::Totals;
use design_kit::claim::{
    self, Bottleneck, BoundedCrossover, Crossover, Expectation, Miss, Prediction, Preference, SearchRange, Width,
};
use design_kit::lab::KnobSet;
use design_kit::units::{Bytes, Dollars};
use judge::Percent;
use sim::Time;

pub use crate::search::cheapest;
pub use crate::sizing::{PROMISE, Resource};

impl Bottleneck<(World, Choice)> for Resource {
    const ALL: &'static [Self] = &[Self::Space, Self::Operations, Self::Memory];

    fn relax(self, &(world, choice): &(World, Choice)) -> Vec<(World, Choice)> {
        vec![relieve(world, choice, self)]
    }
}

/// A metric and your predicted interval. `high` may be at most twice `low`, or, for a percentage, ten points above it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Expect {
    /// The price of a pod, including its share of the software.
    Price(Dollars, Dollars),
    /// p99 read latency at the daily peak, with all machines up.
    PeakP99(Time, Time),
    /// p99 read latency in the bad hour.
    BadHourP99(Time, Time),
    /// Disk utilisation in the bad hour.
    BadHourUtilisation(Percent, Percent),
}

impl Prediction for Expect {
    type Scenario = Hour;
    /// Each metric runs the simulation itself, because the price needs none.
    type Results = (Choice, Hour);

    fn expectation(self) -> Expectation<Hour, (Choice, Hour)> {
        let p99 = |name, hour, low: Time, high: Time| Expectation {
            name,
            interval: (low.as_ms(), high.as_ms()),
            max_width: Width::Factor,
            scenario: hour,
            measure: |(choice, hour)| run_hour(choice, *hour).times.quantile(0.99).as_ms(),
            ask: Some(
                "what is the disk utilisation in that hour, and how many operations are queued ahead of the read at \
                 the 99th percentile?",
            ),
        };
        match self {
            Self::Price(low, high) => Expectation {
                name: "price",
                interval: (low.0, high.0),
                max_width: Width::Factor,
                scenario: Hour::Bad,
                measure: |(choice, _)| World::default().price(choice).0,
                ask: None,
            },
            Self::PeakP99(low, high) => p99("p99 read latency at the daily peak", Hour::Peak, low, high),
            Self::BadHourP99(low, high) => p99("p99 read latency in the bad hour", Hour::Bad, low, high),
            Self::BadHourUtilisation(low, high) => Expectation {
                name: "disk utilisation in the bad hour",
                interval: (low.0, high.0),
                max_width: Width::Points,
                scenario: Hour::Bad,
                measure: |(choice, hour)| Percent::of(run_hour(choice, *hour).busy()).0,
                ask: Some(
                    "what is the miss rate before and during the bad hour, and how many disks are left to serve the \
                     misses with one machine down?",
                ),
            },
        }
    }
}

/// A quantity that could change your mind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quantity {
    /// The number of pods that share the cost of the custom software.
    Pods,
    /// Price of a gigabyte of memory, in dollars.
    MemoryPrice,
    /// The request rate at the edge cache, in requests/s.
    Requests,
    /// The size of an image, in KB. The total size of the pod's images stays the same.
    ImageSize,
}

impl Crossover for Quantity {
    type System = World;

    fn knobs() -> &'static KnobSet {
        &KNOBS
    }

    fn lab_settings(self) -> &'static str {
        match self {
            Self::Pods => "pods={}",
            Self::MemoryPrice => "memory_price={}",
            Self::Requests => "requests={}",
            Self::ImageSize => "image_size={}",
        }
    }

    fn apply(self, world: World, value: f64) -> World {
        match self {
            Self::Pods => World { pods: value, ..world },
            Self::MemoryPrice => World { memory_price: Dollars(value), ..world },
            Self::Requests => World { requests: value, ..world },
            Self::ImageSize => {
                let (stored, image) = (world.images * world.image, Bytes(value * 1e3));
                World { image, images: stored / image, ..world }
            }
        }
    }
}

impl BoundedCrossover for Quantity {
    fn range(self) -> SearchRange {
        match self {
            Self::Pods => SearchRange { min: 0.1, max: 10_000.0, unit: "{}" },
            Self::MemoryPrice => SearchRange { min: 0.1, max: 1_000.0, unit: "${} per GB" },
            Self::Requests => SearchRange { min: 500.0, max: 100_000.0, unit: "{} requests/s" },
            Self::ImageSize => SearchRange { min: 2.0, max: 2_000.0, unit: "{}\u{202f}KB" },
        }
    }
}

/// The reasoning behind a choice.
///
/// `binding`: the bottleneck, the resource that would help most if you had 10% more of it.
///
/// `reverses_when`: a quantity, and the value at which the other layout becomes the better choice.
pub type Claim = judge::claim::Claim<Resource, Expect, Quantity>;

/// An hour in which a choice is measured.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Hour {
    /// The daily peak, with all machines up.
    Peak,
    /// The bad hour, with the lower hit rate and one machine down.
    Bad,
}

/// Says how the lab differs from a claim's scenario.
pub(crate) const LAB_NOTE: &str =
    "using your machines, replicas and memory for both layouts, measured from 10 s to 30 s";

/// Adds the lab settings that show this hour with the learner's choice.
fn with_lab_settings(miss: Miss, choice: &Choice, hour: Hour) -> Miss {
    let settings = settings_for(choice);
    let settings = match hour {
        Hour::Peak => settings.set(&MACHINES_DOWN, 0.0).set(&HIT_RATE_DROP, 0.0),
        Hour::Bad => settings.set(&MACHINES_DOWN, 1.0),
    };
    claim::with_lab_settings(miss, settings)
}

/// Simulates one hour of the brief's workload.
fn run_hour(choice: &Choice, hour: Hour) -> Totals {
    let world = World::default();
    match hour {
        Hour::Peak => run(&world, choice, world.hits, 0),
        Hour::Bad => bad_hour(&world, choice),
    }
}

/// Checks the claim's two predictions.
pub(crate) fn check_predictions(claim: &Claim, choice: &Choice) -> Result<(), Miss> {
    let ask = "which other metric can you predict?";
    let annotate = |hour: &Hour, miss| with_lab_settings(miss, choice, *hour);
    claim::check_predictions(&claim.expects, ask, |hour| (*choice, *hour), annotate)
}

/// Checks the claimed bottleneck. Relaxing it should lower the p99 read latency in the bad hour.
pub(crate) fn check_bottleneck(claim: &Claim, choice: &Choice) -> Result<(), Miss> {
    let p99 = |(world, choice): &(World, Choice)| bad_hour(world, choice).times.quantile(0.99).as_ms();
    let brief = (World::default(), *choice);
    claim::check_bottleneck(claim.binding, p99(&brief), &brief, p99).map_err(|miss| {
        let how = match claim.binding {
            Resource::Space => "10% more disk space does not make reads any faster",
            Resource::Memory if choice.memory >= brief.0.index(choice) => {
                "10% more memory does not make reads any faster, because the whole index already fits"
            }
            _ => &miss.how,
        };
        let ask = "what do the slowest reads wait for in the bad hour, and what would shorten that wait?";
        // The lab can't relax a limit.
        Miss { how: how.into(), ask: ask.into(), ..miss }.shown_nowhere()
    })
}

/// Returns the world and the choice with 10% more of one resource.
pub fn relieve(world: World, choice: Choice, resource: Resource) -> (World, Choice) {
    match resource {
        Resource::Space => (World { space: world.space * 1.1, ..world }, choice),
        Resource::Operations => {
            let (min, max) = world.operation;
            (World { operation: (min * 10 / 11, max * 10 / 11), ..world }, choice)
        }
        Resource::Memory => (world, Choice { memory: choice.memory * 1.1, ..choice }),
    }
}

/// Checks the claimed crossover point between the layouts.
pub(crate) fn check_crossover(claim: &Claim) -> Result<(), Miss> {
    let decimals = |value: f64| usize::from(value < 10.0 && value.fract() != 0.0);
    let ask = match claim.reverses_when.0 {
        Quantity::MemoryPrice => {
            "if memory were free, what would a machine still cost with each layout, including its share of the \
             software?"
        }
        _ => "which quantity affects the price of one layout much more than the price of the other?",
    };
    claim::check_crossover_in_range(claim.reverses_when, decimals, ask, prefer).map_err(|mut miss| {
        let (quantity, value) = claim.reverses_when;
        if quantity.range().contains(value) {
            miss.how += ". Each layout was given the machines and memory that suit it best, rather than those in the \
                         brief";
            if miss.ask != ask {
                miss.ask = "how much memory does each layout need, and what does a pod of each then cost without the \
                            software?"
                    .into();
            }
        }
        // The lab gives both layouts the same machines, so it can't show this comparison.
        miss.shown_nowhere()
    })
}

/// The brief's world with one quantity changed.
pub fn turn(quantity: Quantity, value: f64) -> World {
    quantity.apply(World::default(), value)
}

/// The cheaper of the layouts that meet the SLO in the bad hour.
pub fn prefer(world: &World) -> Preference {
    match (cheapest(world, Layout::Files), cheapest(world, Layout::Needles)) {
        (Some((files, _)), Some((needles, _))) if files < needles => Preference::new("files", "the cheaper layout"),
        (Some(_), None) => Preference::new("files", "the only layout that meets the SLO"),
        (None, Some(_)) => Preference::new("needles", "the only layout that meets the SLO"),
        _ => Preference::new("needles", "the cheaper layout"),
    }
}
