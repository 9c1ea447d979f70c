//! Checks a policy on made-up versions, which cover longer outages and larger baskets than the runs can.

mod outages;

use crate::model::policy::{Answer, Keep, Version};
use crate::verdicts::trial::merging::Probes;
use design_kit::example::{Call, Draft, Event, Story, duration};
use design_kit::format::counted;
use design_kit::invariants::{Counterexample, Violation};
use sim::{Time, ms, secs};
use std::ops::Range;

const HOUR: Time = secs(3_600);
const DAY: Time = secs(86_400);
/// Longer than a store is likely to keep hints or tombstones.
const MONTHS: Time = secs(100 * 86_400);
/// The clock's first reading. It exceeds every gap and age, so no timestamp is negative.
const EPOCH: Time = secs(200 * 86_400);

/// The differences between the timestamps of two versions.
const GAPS: [Time; 8] = [Time::ZERO, ms(10), secs(1), secs(10), secs(120), HOUR, DAY, MONTHS];
/// The most items that the task allows in a basket, which is as many as a [`Version`] can hold.
const MAX_ITEMS: u32 = u128::BITS;
/// The number of items in two versions' common ancestor, and the number that each has added since. With none, it is
/// that ancestor.
const SIZES: [(u32, u32, u32); 9] = [
    (1, 1, 1),
    (1, 1, 3),
    (1, 3, 1),
    (1, 0, 1),
    (1, 1, 0),
    (1, 40, 30),
    (1, MAX_ITEMS - 2, 1),
    (MAX_ITEMS - 2, 1, 1),
    (MAX_ITEMS - 1, 0, 1),
];
/// How many merges the task says that a coordinator may make. That exhausts a budget that is never refilled.
const MERGES: usize = 30_000;

const COORDINATOR: &str = "coordinator";
const REPLICAS: &str = "replicas";

/// Returns the first rule that the policy breaks, if there is one.
pub fn first_violation(answer: &dyn Fn() -> Answer) -> Option<Counterexample> {
    order_dependence(answer)
        .or_else(|| lost_item(answer()))
        .or_else(|| undone_removal(answer()))
        .or_else(|| outages::first_violation(answer))
}

fn order_dependence(answer: &dyn Fn() -> Answer) -> Option<Counterexample> {
    let violation = Violation {
        observed: Probes::of(answer).order_dependence()?,
        wanted: "either version can be passed first, so a policy must keep the same items in both orders",
        ask: "what does your policy check about the first version, and does it check the same about the second?",
    };
    Some(violation.into())
}

/// A version with `shared` items from the common ancestor, and more with the `added` IDs.
fn version(shared: u32, added: Range<u32>, clock: Time) -> Version {
    let items = first_ids(shared) | (first_ids(added.end) - first_ids(added.start));
    Version::of(items, items, clock)
}

/// The bit mask of the lowest `count` IDs, of which there is at least one.
fn first_ids(count: u32) -> u128 {
    u128::MAX >> (MAX_ITEMS - count)
}

/// One call to `merge`.
struct Merge {
    first: Version,
    second: Version,
    keep: Keep,
}

impl Merge {
    /// Merges two versions in both orders, and returns the first call whose resulting items are wrong.
    fn find(policy: &mut Answer, one: Version, two: Version, is_wrong: &dyn Fn(u128) -> bool) -> Option<Merge> {
        [(one, two), (two, one)]
            .into_iter()
            .map(|(first, second)| Merge { first, second, keep: policy.merge(&first, &second) })
            .find(|merge| is_wrong(merge.result().items))
    }

    fn result(&self) -> Version {
        self.first.merged(&self.second, self.keep)
    }

    /// The versions in the order in which they were written.
    fn in_order(&self) -> (Version, Version) {
        let Merge { first, second, .. } = *self;
        if first.has_seen(&second) || !second.has_seen(&first) && second.clock < first.clock {
            (second, first)
        } else {
            (first, second)
        }
    }

    fn describe(&self) -> String {
        let (older, newer) = self.in_order();
        let relation = if newer.has_seen(&older) {
            "a version and its descendant"
        } else {
            "two concurrent versions"
        };
        let timestamps = match older.clock.max(newer.clock) - older.clock.min(newer.clock) {
            Time::ZERO => "equal timestamps".into(),
            gap => format!("timestamps {} apart", span(gap)),
        };
        format!(
            "{relation} with item counts of {} and {} and {timestamps}",
            older.items(),
            newer.items()
        )
    }

    /// Tells how the two versions came about, on a timeline that starts at the earlier timestamp.
    fn story(&self, title: &str, harm: String) -> Draft {
        let Merge { first, second, keep } = self;
        let (older, newer) = self.in_order();
        let (start, end) = (older.clock.min(newer.clock), older.clock.max(newer.clock));
        let mut story = Story::new([COORDINATOR, REPLICAS]).starting_at(start);
        if newer.clock < older.clock {
            let text = format!("the second writer's clock is {} behind", span(end - start));
            story.push(Event::fault(start, text));
        }
        let text = format!("a writer stores a basket with {} on replica 0", items(older.items()));
        let mut first_write = Event::new(older.clock, text).on(REPLICAS);
        let update = if !newer.has_seen(&older) {
            first_write = first_write.then("replica 1 misses this write");
            "that hasn't seen that version"
        } else if newer.items() == 0 {
            "reads that version, empties it and"
        } else if newer.items() < older.items() {
            "reads that version, removes an item and"
        } else {
            "reads that version, adds to it and"
        };
        story.push(first_write);
        let text = format!("a second writer {update} stores {} on replica 1", items(newer.items()));
        story.push(Event::new(end, text).on(REPLICAS).then("replica 0 misses this write"));
        story.push(Event::new(end, "a read returns both versions").message(REPLICAS, COORDINATOR));
        let call = Call::new("merge")
            .input("first.clock", span(first.clock - start))
            .input("second.clock", span(second.clock - start))
            .input("first.items()", first.items())
            .input("second.items()", second.items())
            .input("first.has_seen(second)", first.has_seen(second))
            .input("second.has_seen(first)", second.has_seen(first))
            .returns(format_args!("{keep:?}"));
        story.push(Event::decision(end, call).on(COORDINATOR));
        story.push(Event::failure(end, harm));
        Draft::story(title, story)
    }
}

fn items(count: u32) -> String {
    format!("{count} item{}", if count == 1 { "" } else { "s" })
}

fn span(time: Time) -> String {
    if time >= MONTHS {
        format!("{} days", time.as_ns() / DAY.as_ns())
    } else {
        duration(time)
    }
}

fn lost_item(mut policy: Answer) -> Option<Counterexample> {
    let mut now = EPOCH;
    let pairs = GAPS.into_iter().flat_map(|gap| SIZES.map(|sizes| (gap, sizes)));
    // Each pair is merged in both orders.
    let mut repeated = pairs.cycle().take(MERGES / 2).enumerate();
    let (earlier_pairs, merge) = repeated.find_map(|(index, (gap, (shared, left, right)))| {
        now += secs(1);
        let middle = shared + left;
        let one = version(shared, shared..middle, now - gap);
        let two = version(shared, middle..middle + right, now);
        Merge::find(&mut policy, one, two, &|items| items != one.items | two.items).map(|merge| (index, merge))
    })?;
    let mut observed = format!(
        "given {}, this policy dropped an item that nobody removed",
        merge.describe()
    );
    if earlier_pairs >= GAPS.len() * SIZES.len() {
        let earlier = counted(earlier_pairs as u64, "pair");
        observed += &format!(". It had already merged {earlier} correctly in both orders, including this kind");
    }
    let violation = Violation {
        observed,
        wanted: "an added item must survive every merge, whatever the timestamps",
        ask: "before a version is discarded, what shows that the other one has seen all its updates?",
    };
    let lost = (merge.first.items | merge.second.items).count_ones() - merge.result().items();
    let harm = format!("the merged basket is missing {} that nobody removed", items(lost));
    Some(Counterexample::new(
        violation,
        merge.story("A merge lost an added item", harm),
    ))
}

/// Finds a removal that a replica undoes after a long outage, although nothing conflicts with it.
fn undone_removal(mut policy: Answer) -> Option<Counterexample> {
    let gaps = [secs(120), HOUR, DAY, MONTHS];
    // The items before and after. Removing is an update too, so it needs the last ID.
    let mut removals = [(3, 0b011), (41, 0), (MAX_ITEMS - 1, first_ids(MAX_ITEMS - 2))]
        .into_iter()
        .flat_map(|basket| gaps.map(|gap| (basket, gap)));
    let merge = removals.find_map(|((size, left), gap)| {
        let before = version(1, 1..size, EPOCH);
        let after = Version::of(first_ids(size + 1), left, EPOCH + gap);
        Merge::find(&mut policy, before, after, &|items| items != after.items)
    })?;
    let violation = Violation {
        observed: format!("given {}, this policy brought back a removed item", merge.describe()),
        wanted: "a removal that conflicts with no other update must survive the merge, however long a replica was down",
        ask: "what could the older version contain that the newer one's writer hadn't seen?",
    };
    let harm = "the removal is undone, although no other update conflicted with it".into();
    Some(Counterexample::new(
        violation,
        merge.story("A merge undid a removal", harm),
    ))
}
