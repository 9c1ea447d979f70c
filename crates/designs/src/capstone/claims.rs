//! Claims about a decision: what it costs, what binds, and when the other proposal is the better one.
//!
//! A claim is judged by runs like those that judge the choice. The rules are in [`judge::claim`]; a bill must be named more closely
//! than they ask, to a quarter up and down.

use super::lab::typed;
use super::sizing::{Choice, Fault, Proposal, World};
use super::system::{Scenario, Totals};
use super::trial::{pooled, tried};
use super::units::Dollars;
use crate::claimed::{self, Quantities, expects, limits, quantities};
use judge::Percent;
use judge::claim::{self, Miss, Preference};
use sim::Time;

expects! {
    /// An objective with the interval in which you expect it: at most a factor of two from low to high, ten points for a share; a bill
    /// within a quarter of its middle.
    Expect in Fault, of (Choice, Fault);
    /// The bill of a month.
    Bill(Dollars): "bill", Factor, Fault::Nothing, |(choice, _)| World::default().month(choice);
    /// Reads' p99 in the busiest hour, with everything there.
    OrdinaryP99(Time): "reads' p99 in the busiest hour", Factor, Fault::Nothing, |of| during(of).reads_within(0.99),
        ask "of a hundred reads, how many does no cache answer, and how long does the slowest of those take?";
    /// Share of reads that are answered in the two minutes in which a region is away.
    ReadsWithoutARegion(Percent): "reads while a region is away", Points, Fault::Region,
        |of| Percent::of(during(of).answered()),
        ask "which share of the readers has lost its region, whom do they ask then, and from which second on?";
    /// Share of scans that are acknowledged in the same two minutes.
    ScansWithoutARegion(Percent): "scans while a region is away", Points, Fault::Region,
        |of| Percent::of(during(of).acknowledged()),
        ask "which share of the depots has lost its region, whom do they ask then, and from which second on?";
}

limits! {
    /// The three currencies that the machines of the store or of the views are counted in.
    Currency of [f64; 3];
    /// Operations a second.
    Operations: |needs| needs[0] /= 1.1;
    /// Bytes on disk.
    Bytes: |needs| needs[1] /= 1.1;
    /// Bits a second on the network.
    Bits: |needs| needs[2] /= 1.1;
}

quantities! {
    /// A quantity that could change your mind.
    Quantity of World;
    /// What an hour costs in which no depot can scan, in dollars.
    HourWithoutScans: "hour={}", |world, value| world.hour = Dollars(value),
        100.0 to 100e6 are tried, "{} dollars";
    /// Hours a year in which a region is away.
    HoursAway: "away={}", |world, value| world.away = value,
        0.01 to 8_760.0 are tried, "{}\u{202f}h a year";
    /// Reads a second in the busiest hour.
    Reads: "reads={}", |world, value| world.reads = value.min(1e8),
        1_000.0 to 10e6 are tried, "{} a second";
    /// Seconds within which a reader must see a scan.
    SeenWithin: "", |world, value| world.seen_within = Time::from_ms_f64(value * 1e3),
        0.01 to 86_400.0 are tried, "{}\u{202f}s";
    /// Days of history that must be kept.
    HistoryDays: "", |world, value| world.days = value.min(1e6),
        1.0 to 3_650.0 are tried, "{}\u{202f}d";
}

/// The reasons behind a decision.
///
/// `binding`: the currency whose relief by a tenth would save most of the machines of the views.
///
/// `reverses_when`: the quantity, and the value of it at which the other proposal becomes the better one.
pub type Claim = claim::Claim<Currency, Expect, Quantity>;

/// Runs pooled for a claim.
pub(super) const CLAIM_RUNS: u64 = 2;
/// What the lab shows of a claim's situation.
pub(super) const LAB_SHOWS: &str = "with your partitions and your caches for both proposals";
/// Widest interval for a bill, high ÷ low: a quarter up and down.
const BILL_FACTOR: f64 = 1.25 / 0.75;

/// A miss with the command that shows it in the lab: the learner's own choice, and a fault.
fn seen(miss: Miss, choice: &Choice, fault: Fault) -> Miss {
    let lasting = (fault != Fault::Nothing).then_some(("seconds", 120.0));
    claimed::seen(miss, typed(fault, lasting.as_slice(), choice))
}

/// What was measured in the brief's world while a fault lasted.
fn during((choice, fault): &(Choice, Fault)) -> Totals {
    run(&World::default(), choice, *fault)
}

/// Judges what is expected of two objectives.
pub(super) fn expectations(claim: &Claim, choice: &Choice) -> Result<(), Miss> {
    claim::two_objectives(&claim.expects, "what do you expect on another axis?")?;
    let seen = |fault: &Fault, miss| seen(miss, choice, *fault);
    for expect in claim.expects {
        if let Expect::Bill(low, high) = expect
            && high.0 > low.0 * BILL_FACTOR * (1.0 + 1e-9)
        {
            let how = "the interval is too wide to be wrong (of a bill, high may be at most 1.67 times low)";
            return Err(seen(
                &Fault::Nothing,
                claimed::miss("expects bill", how, "which two lines make most of it?"),
            ));
        }
        claimed::expectation(expect, |fault| (*choice, *fault), seen)?;
    }
    Ok(())
}

/// Judges which currency binds: relief should save machines.
pub(super) fn binding(claim: &Claim, choice: &Choice) -> Result<(), Miss> {
    let needs = World::default().currencies(choice);
    let most = |needs: &[f64; 3]| needs.iter().copied().fold(0.0, f64::max);
    claimed::binding(claim.binding, most(&needs), &needs, most).map_err(|miss| {
        let named = match claim.binding {
            Currency::Operations => "operations a second",
            Currency::Bytes => "bytes on disk",
            Currency::Bits => "bits a second",
        };
        let how =
            format!("a tenth fewer {named} save no machine: another currency asks for more machines than this one");
        let ask = "how many machines do the operations, the bytes and the bits each ask for?".into();
        // No lab relieves a limit.
        Miss { how, ask, ..miss }.shown_nowhere()
    })
}

/// Digits after the point of a value.
fn digits(value: f64) -> usize {
    match value {
        v if v.fract() == 0.0 || v >= 10.0 => 0,
        v if v >= 0.1 => 1,
        _ => 2,
    }
}

/// Judges where the other proposal becomes the better one: the one that costs less in a year, stopped depots included, of those that
/// readers see scans in soon enough.
pub(super) fn reversal(claim: &Claim) -> Result<(), Miss> {
    let ask = "which quantity weighs on the one proposal, and not, or not as much, on the other?";
    claimed::sought(claim.reverses_when, digits, ask, prefer).map_err(|mut miss| {
        let (quantity, value) = claim.reverses_when;
        if quantity.tried().has(value) {
            miss.how += ". Each proposal had the partitions that suit it, and each answer in two caches";
            if miss.ask != ask {
                miss.ask = match quantity {
                    Quantity::SeenWithin => "how long after its receipt do readers see a scan, in the one proposal and in the other?",
                    Quantity::Reads => "how does the difference between the two bills grow with the reads, and when is it what A's hours without scans cost?",
                    _ => "what does B cost more than A in a whole year, and what do the hours without scans cost in that year?",
                }
                .into();
            }
        }
        // The lab gives both the same partitions.
        miss.shown_nowhere()
    })
}

/// The brief's world with one quantity changed.
pub fn turn(quantity: Quantity, value: f64) -> World {
    quantity.turn(World::default(), value)
}

/// The better proposal of a world, each with the partitions that suit it and its answers cached twice.
pub fn prefer(world: &World) -> Preference {
    let suited = world.suited(Proposal::Regions);
    let ages = run(world, &suited, Fault::Nothing).ages;
    if ages.quantile(0.99) > world.seen_within {
        return Preference::new("A", "in B readers see scans too late");
    }
    let [zones, regions] = Proposal::BOTH.map(|p| world.year(&world.suited(p)).0);
    let cheaper = if zones < regions { "A" } else { "B" };
    Preference::new(cheaper, "a year of it costs less, stopped depots included")
}

/// Pools what was measured while a fault lasted.
fn run(world: &World, choice: &Choice, fault: Fault) -> Totals {
    let s = Scenario { world: *world, ..tried(*choice, fault) };
    pooled(&s, CLAIM_RUNS)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_miss_is_seen_with_the_learners_own_choice() {
        let choice = Choice { proposal: Proposal::Regions, partitions: 72, cache_copies: 2 };
        let claim = |reverses_when| Claim {
            binding: Currency::Bits,
            expects: [
                Expect::Bill(Dollars(1.0), Dollars(1.2)),
                Expect::ScansWithoutARegion(Percent(1.0), Percent(2.0)),
            ],
            reverses_when,
        };
        let missed = |reverses_when| {
            let miss = reversal(&claim(reverses_when)).unwrap_err();
            assert_eq!(miss.test, Some(""), "no lab makes this comparison");
            miss
        };
        let miss = missed((Quantity::HourWithoutScans, 3_800.0));
        assert!(miss.ask.contains("in a whole year") && !miss.how.contains("was found"));
        assert!(missed((Quantity::SeenWithin, 60.0)).ask.contains("see a scan"));
        let miss = missed((Quantity::HistoryDays, 90.0));
        assert!(miss.how.contains("No HistoryDays was found") && miss.ask.contains("weighs"));
        assert!(missed((Quantity::Reads, 1e9)).how.contains("is not tried"));
        let claim = claim((Quantity::Reads, 1.0));
        assert_eq!(
            expectations(&claim, &choice).unwrap_err().knobs,
            "fault=0 partitions=72 cache_copies=2"
        );
        assert!(binding(&claim, &choice).unwrap_err().how.contains("bits a second"));
    }
}
