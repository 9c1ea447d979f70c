//! Claims about this design: its bottleneck, the expected results, and when the other layout becomes the better choice.
//!
//! A claim is judged by runs like those that judge the choice. The rules are in [`judge::claim`].

use super::lab::typed;
use super::sizing::{Choice, Layout, World};
use super::system::{Pod, Totals, steady};
use super::trial::pooled;
use super::units::{Bytes, Dollars};
use crate::claimed::{self, Limits, Quantities, expects, limits, quantities};
use judge::Percent;
use judge::claim::{self, Miss, Preference};
use sim::{Time, ms, secs};

limits! {
    /// A resource that can be the bottleneck.
    Resource of (World, Choice);
    /// Disk space.
    Space: |(world, _)| world.space = world.space * 1.1;
    /// Disk operations per second (IOPS).
    Operations: |(world, _)| {
        let (least, most) = world.operation;
        world.operation = (least * 10 / 11, most * 10 / 11);
    };
    /// Memory for the index.
    Memory: |(_, choice)| choice.memory = choice.memory * 1.1;
}

expects! {
    /// A metric and your predicted interval. `high` may be at most twice `low`, or, for a percentage, ten points above it.
    Expect in Hour, of (Choice, Hour);
    /// The price of a pod, including its share of the software.
    Price(Dollars): "price", Factor, Hour::Bad, |(choice, _)| World::default().price(choice);
    /// p99 read latency at the daily peak, with all machines up.
    PeakP99(Time): "p99 read latency at the daily peak", Factor, Hour::Peak, p99,
        ask "what is the disk utilisation in that hour, and how many operations are queued ahead of the read at the 99th percentile?";
    /// p99 read latency in the bad hour.
    BadHourP99(Time): "p99 read latency in the bad hour", Factor, Hour::Bad, p99,
        ask "what is the disk utilisation in that hour, and how many operations are queued ahead of the read at the 99th percentile?";
    /// Disk utilisation in the bad hour.
    BadHourUtilisation(Percent): "disk utilisation in the bad hour", Points, Hour::Bad, |of| Percent::of(hour(of).busy()),
        ask "what is the miss rate before and during the bad hour, and how many disks are left to serve the misses with one machine down?";
}

quantities! {
    /// A quantity that could change your mind.
    Quantity of World;
    /// The number of pods that share the cost of the custom software.
    Pods: "pods={}", |world, value| world.pods = value,
        0.1 to 10_000.0 are tried, "{}";
    /// Price of a gigabyte of memory, in dollars.
    MemoryPrice: "memory_price={}", |world, value| world.memory_price = Dollars(value),
        0.1 to 1_000.0 are tried, "${} per GB";
    /// The request rate at the edge cache, in requests/s.
    Requests: "requests={}", |world, value| world.requests = value,
        500.0 to 100_000.0 are tried, "{} requests/s";
    /// The size of an image, in KB. The total size of the pod's images stays the same.
    ImageSize: "image_size={}", |world, value| {
        let stored = world.images * world.image;
        world.image = Bytes(value * 1e3);
        world.images = stored / world.image;
    }, 2.0 to 2_000.0 are tried, "{}\u{202f}KB";
}

/// The reasoning behind a choice.
///
/// `binding`: the bottleneck, the resource that would help most if you had 10% more of it.
///
/// `reverses_when`: a quantity, and the value at which the other layout becomes the better choice.
pub type Claim = claim::Claim<Resource, Expect, Quantity>;

/// An hour in which a choice is measured.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Hour {
    /// The daily peak, with every machine there.
    Peak,
    /// The hour with the fallen hit rate, and one machine gone.
    Bad,
}

/// Runs pooled for a claim: fewer than for the answer itself, as each part of a claim needs several.
pub(super) const CLAIM_RUNS: u64 = 2;
/// What the lab shows of a claim's situation.
pub(super) const LAB_SHOWS: &str =
    "using your machines, replicas and memory for both layouts, measured from 10 s to 30 s";

/// A miss with the command that shows its hour in the lab with the learner's own choice.
fn seen(miss: Miss, choice: &Choice, hour: Hour) -> Miss {
    let typed = typed(choice);
    let typed = match hour {
        Hour::Peak => typed.and("machines_lost", 0.0).and("fall", 0.0),
        Hour::Bad => typed.and("machines_lost", 1.0),
    };
    claimed::seen(miss, typed)
}

/// The photos' promise in the bad hour, which decides between the layouts.
pub const PROMISE: Time = ms(130);

/// The brief's world in an hour.
fn hour((choice, hour): &(Choice, Hour)) -> Totals {
    let world = World::default();
    match hour {
        Hour::Peak => run(&world, choice, world.hits, 0),
        Hour::Bad => bad_hour(&world, choice),
    }
}

fn p99(of: &(Choice, Hour)) -> Time {
    hour(of).times.quantile(0.99)
}

/// A little less than any choice that keeps the photos' promises costs, and what it may cost at most.
const PRICES: (Dollars, Dollars) = (Dollars(49_000.0), Dollars(65_000.0));

/// Does an interval hold every price that a right choice can have?
fn cannot_be_wrong(expect: &Expect) -> bool {
    let (least, most) = PRICES;
    // An interval that is too wide is told so.
    matches!(expect, Expect::Price(low, high) if *low <= least && *high >= most && high.0 <= 2.0 * low.0)
}

/// Judges what is expected of two objectives.
pub(super) fn expectations(claim: &Claim, choice: &Choice) -> Result<(), Miss> {
    let ask = "which other metric can you predict?";
    if claim.expects.iter().any(cannot_be_wrong) {
        let how =
            "your interval includes the price of every configuration that passes this step, so it cannot be wrong";
        let miss = claimed::miss(
            "expects price",
            how,
            "what does your own configuration cost, item by item?",
        );
        return Err(seen(miss, choice, Hour::Bad));
    }
    let seen = |hour: &Hour, miss| seen(miss, choice, *hour);
    claimed::expectations(&claim.expects, ask, |hour| (*choice, *hour), seen)
}

/// Judges which resource binds: relief should shorten the reads' p99 in the bad hour.
pub(super) fn binding(claim: &Claim, choice: &Choice) -> Result<(), Miss> {
    let p99 = |(world, choice): &(World, Choice)| bad_hour(world, choice).times.quantile(0.99).as_ms();
    let brief = (World::default(), *choice);
    claimed::binding(claim.binding, p99(&brief), &brief, p99).map_err(|miss| {
        let how = match claim.binding {
            Resource::Space => "10% more disk space does not make reads any faster",
            Resource::Memory if choice.memory >= brief.0.index(choice) => {
                "10% more memory does not make reads any faster, because the whole index already fits"
            }
            _ => &miss.how,
        };
        let ask = "what do the slowest reads wait for in the bad hour, and what would shorten that wait?";
        // No lab relieves a limit.
        Miss { how: how.into(), ask: ask.into(), ..miss }.shown_nowhere()
    })
}

/// A world and a choice with a tenth more of one resource.
pub fn relieve(world: World, choice: Choice, resource: Resource) -> (World, Choice) {
    resource.relieved(&(world, choice))[0]
}

/// Judges where the other layout becomes the better one: the cheaper of the two that keeps the promise in the bad hour.
pub(super) fn reversal(claim: &Claim) -> Result<(), Miss> {
    let digits = |value: f64| usize::from(value < 10.0 && value.fract() != 0.0);
    let ask = match claim.reverses_when.0 {
        Quantity::MemoryPrice => {
            "if memory were free, what would a machine still cost with each layout, including its share of the software?"
        }
        _ => "which quantity affects the price of one layout much more than the price of the other?",
    };
    claimed::sought(claim.reverses_when, digits, ask, prefer).map_err(|mut miss| {
        let (quantity, value) = claim.reverses_when;
        if quantity.tried().has(value) {
            miss.how += ". Each layout was given the machines and memory that suit it best, rather than those in the brief";
            if miss.ask != ask {
                miss.ask = "how much memory does each layout need, and what does a pod of each then cost without the software?"
                    .into();
            }
        }
        // The lab gives both the same machines.
        miss.shown_nowhere()
    })
}

/// The brief's world with one quantity changed.
pub fn turn(quantity: Quantity, value: f64) -> World {
    quantity.turn(World::default(), value)
}

/// The better layout of a world.
pub fn prefer(world: &World) -> Preference {
    match (cheapest(world, Layout::Files), cheapest(world, Layout::Needles)) {
        (Some((files, _)), Some((needles, _))) if files < needles => Preference::new("files", "the cheaper layout"),
        (Some(_), None) => Preference::new("files", "the only layout that meets the SLO"),
        (None, Some(_)) => Preference::new("needles", "the only layout that meets the SLO"),
        _ => Preference::new("needles", "the cheaper layout"),
    }
}

/// The cheapest choice of a layout that keeps the promise in the bad hour, with three copies. What arithmetic allows is tried in
/// the order of price, until a run agrees.
pub fn cheapest(world: &World, layout: Layout) -> Option<(Dollars, Choice)> {
    world
        .offers(layout, 3, 1)
        .into_iter()
        .find(|(_, choice)| choice.machines > 100 || bad_hour(world, choice).times.quantile(0.99) <= PROMISE)
}

/// The bad hour of a world: the fallen hit rate, and one machine gone.
fn bad_hour(world: &World, choice: &Choice) -> Totals {
    run(world, choice, world.bad_hits(), 1)
}

/// Reads that a run of a claim is worth.
const CLAIM_READS: f64 = 12_000.0;

/// Pools the judged phase of a few runs.
fn run(world: &World, choice: &Choice, hits: Percent, lost: u32) -> Totals {
    // As many reads at any rate.
    let seconds = libm::ceil(CLAIM_READS / world.reads(hits).max(1.0)).clamp(1.0, 60.0) as u64;
    let pod = Pod { world: *world, choice: *choice, lost, phases: steady(hits, ms(500), secs(seconds)) };
    pooled(&pod, CLAIM_RUNS)
}

#[cfg(test)]
mod tests {
    use super::super::units::gb;
    use super::*;
    use judge::percent;

    #[test]
    fn only_one_of_the_quantities_turns_the_choice() {
        let turns = [
            Quantity::Pods,
            Quantity::MemoryPrice,
            Quantity::Requests,
            Quantity::ImageSize,
        ]
        .map(|q| claimed::turns(q, prefer));
        assert_eq!(turns, [true, false, false, false]);
    }

    #[test]
    fn a_miss_says_what_was_compared_and_no_lab_contradicts_it() {
        let missed = |reverses_when| {
            let claim = Claim {
                binding: Resource::Operations,
                expects: [
                    Expect::Price(Dollars(1.0), Dollars(2.0)),
                    Expect::BadHourUtilisation(percent(1), percent(2)),
                ],
                reverses_when,
            };
            let miss = reversal(&claim).unwrap_err();
            assert_eq!(miss.test, Some(""));
            miss
        };
        let miss = missed((Quantity::Pods, 18.0));
        assert!(
            miss.how.contains("that suit it") && !miss.how.contains("none reversed the decision"),
            "{}",
            miss.how
        );
        assert!(miss.ask.contains("without the software"), "{}", miss.ask);
        let miss = missed((Quantity::ImageSize, 400.0));
        assert!(
            miss.how.contains("values of ImageSize")
                && miss.how.contains("none reversed the decision")
                && miss.ask.contains("affects the price"),
            "{}",
            miss.how
        );
        let miss = missed((Quantity::MemoryPrice, 0.0));
        assert!(miss.how.contains("cannot be simulated"), "{}", miss.how);
        let miss = missed((Quantity::Requests, 1e6));
        assert!(
            miss.how.contains("1,000,000 requests/s is out of range"),
            "{}",
            miss.how
        );
    }

    #[test]
    fn what_binds_is_told_by_what_the_named_resource_does() {
        let choice = Choice { layout: Layout::Needles, machines: 6, copies: 3, memory: gb(3) };
        let missed = |resource| {
            let expects = [Expect::Price(Dollars(1.0), Dollars(2.0)); 2];
            binding(
                &Claim { binding: resource, expects, reverses_when: (Quantity::Pods, 1.0) },
                &choice,
            )
        };
        assert!(missed(Resource::Operations).is_ok());
        assert!(missed(Resource::Memory).unwrap_err().how.contains("already fits"));
        assert!(missed(Resource::Space).unwrap_err().how.contains("more disk space"));
    }
}
