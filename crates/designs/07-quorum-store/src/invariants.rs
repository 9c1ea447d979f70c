//! Checks a policy on made-up versions, which cover longer outages than the runs can.

use crate::policy::{Answer, Observation, Version};
use crate::trial::merging::Probes;
use design_kit::invariants::Violation;
use sim::{Time, ms, secs};

const HOUR: Time = secs(3_600);
const DAY: Time = secs(86_400);
/// The clock's first reading. It exceeds every gap and age, so no timestamp is negative.
const EPOCH: Time = secs(200_000);

/// The differences between the timestamps of two versions.
const GAPS: [Time; 7] = [Time::ZERO, ms(10), secs(1), secs(10), secs(120), HOUR, DAY];
/// The number of items that each version has added since their common ancestor. With none, it is that ancestor.
const ADDED: [(u32, u32); 5] = [(1, 1), (1, 3), (3, 1), (0, 1), (1, 0)];

/// The ages of writes that can't still be in flight.
const OLD_AGES: [Time; 4] = [secs(20), secs(120), HOUR, DAY];
/// The number of successive chances to repair a write of one age. A policy may sample or rate-limit its repairs, so it
/// only has to take one of them.
const CHANCES: u32 = 300;

/// Returns the first rule that the policy breaks, if there is one.
pub fn first_violation(answer: &dyn Fn() -> Answer) -> Option<Violation> {
    order_dependence(answer)
        .or_else(|| lost_item(answer()))
        .or_else(|| abandoned_repair(answer()))
}

fn order_dependence(answer: &dyn Fn() -> Answer) -> Option<Violation> {
    Some(Violation {
        observed: Probes::of(answer).order_dependence()?,
        wanted: "either version can be passed first, so a policy must keep the same items in both orders",
        ask: "what does your policy check about the first version, and does it check the same about the second?",
    })
}

/// A version with one item from the common ancestor, and `added` more with IDs from `first_id`.
fn version(first_id: u32, added: u32, clock: Time) -> Version {
    let items = 1 | (((1 << added) - 1) << first_id);
    Version::of(items, items, clock)
}

fn lost_item(mut policy: Answer) -> Option<Violation> {
    let mut now = EPOCH;
    for (gap, (left, right)) in GAPS.into_iter().flat_map(|gap| ADDED.map(|added| (gap, added))) {
        now += secs(1);
        let (one, two) = (version(1, left, now - gap), version(1 + left, right, now));
        for (a, b) in [(&one, &two), (&two, &one)] {
            if a.merged(b, policy.merge(a, b)).items != a.items | b.items {
                let pair = describe_pair(a, b, gap);
                return Some(Violation {
                    observed: format!("given {pair}, this policy dropped an item that nobody removed"),
                    wanted: "an added item must survive every merge, whatever the timestamps",
                    ask: "before a version is discarded, what shows that the other one has seen all its updates?",
                });
            }
        }
    }
    None
}

fn describe_pair(a: &Version, b: &Version, gap: Time) -> String {
    let relation = if a.has_seen(b) || b.has_seen(a) {
        "a version and its descendant"
    } else {
        "two concurrent versions"
    };
    let timestamps = if gap == Time::ZERO {
        "equal timestamps".into()
    } else {
        format!("timestamps {gap} apart")
    };
    format!(
        "{relation} with item counts of {} and {} and {timestamps}",
        a.items(),
        b.items()
    )
}

fn abandoned_repair(mut policy: Answer) -> Option<Violation> {
    let mut now = EPOCH;
    let age = OLD_AGES
        .into_iter()
        .find(|age| !repairs_any(&mut policy, &mut now, *age))?;
    Some(Violation {
        observed: format!("given {CHANCES} chances to repair a write that was {age} old, this policy took none"),
        wanted: "a policy may skip some repairs, but it must not give up on old writes",
        ask: "once your policy stops repairing a replica, what else would bring it up to date?",
    })
}

/// Offers one batch of chances to repair a write. Merges and recent writes are interleaved as they are in a run,
/// because a policy may use them to tell the time or to refill a budget.
fn repairs_any(policy: &mut Answer, now: &mut Time, age: Time) -> bool {
    let mut repaired = false;
    for chance in 0..CHANCES {
        *now += secs(1);
        policy.merge(&version(1, 0, *now - age), &version(1, 1, *now));
        policy.repair(&Observation { lacking: 1, copies: 3, age: ms(5) });
        repaired |= policy.repair(&Observation { lacking: 1 + chance % 3, copies: 3, age });
    }
    repaired
}
