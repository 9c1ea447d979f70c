//! Checks that a policy repairs what an outage left out of date, and then stops repairing.

use super::{COORDINATOR, EPOCH, HOUR, MONTHS, REPLICAS, span, version};
use crate::model::policy::{Answer, Observation};
use design_kit::example::{Call, Draft, Event, Story};
use design_kit::format::{counted, grouped};
use design_kit::invariants::{Counterexample, Fault, Violation, search};
use sim::{Stream, Time, ms, secs};

const FAULTS: [Fault<Outage>; 2] = [
    Fault {
        cases: 8,
        draw: |draw| Outage {
            earlier: draw.count(0..=70),
            baskets: draw.count(1..=BASKETS),
            // The runs cover shorter outages, and no write this old can still be in flight.
            lasting: draw.time(secs(20)..=MONTHS, secs(1)),
            seed: draw.seed(),
        },
    },
    // These outages need the 30,000 repairs that the task allows, which exhausts a budget that is never refilled.
    Fault {
        cases: 1,
        draw: |draw| Outage { earlier: 30_000 / BASKETS - 1, baskets: BASKETS, lasting: HOUR, seed: draw.seed() },
    },
];

/// The number of baskets in the task.
const BASKETS: u64 = 60;
/// The number of successive chances to repair one basket. A policy may sample or rate-limit its repairs, so it only has
/// to take one of them. There are enough that a policy that samples 1% at random is unlikely to miss any basket.
const CHANCES: u64 = 1_000;
/// Once a policy has skipped this many chances in all, no more baskets are out of date. This bounds the cost of checking
/// a policy that repairs slowly.
const SKIPS_PER_CASE: u64 = 5_000;
/// A write that is on its way to the last replica, and needs no repair.
const IN_FLIGHT: Observation = Observation { lacking: 1, copies: 3, age: ms(5) };
/// After an outage, traffic comes in bursts of this many writes, each of which is read while it is in flight.
const BURST: usize = 100;
/// A policy may repair eagerly for a while after an outage, so it has a day of bursts in which to stop.
const BURSTS: u64 = 96;
const BETWEEN_BURSTS: Time = secs(15 * 60);

/// An outage that ends. Each basket that it leaves out of date was last updated as it began.
#[derive(Clone, Copy)]
struct Outage {
    /// How many identical outages came before it.
    earlier: u64,
    baskets: u64,
    lasting: Time,
    seed: u64,
}

pub(super) fn first_violation(answer: &dyn Fn() -> Answer) -> Option<Counterexample> {
    search(&FAULTS, |outage| run(outage, answer()))
}

fn run(outage: Outage, policy: Answer) -> Option<Counterexample> {
    let mut coordinator = Coordinator { policy, now: EPOCH, skipped: 0, traffic: Stream::new(outage.seed, 0) };
    let mut repaired = 0;
    'outages: for _ in 0..=outage.earlier {
        let written = coordinator.now;
        coordinator.repairs_a_new_write(outage.lasting);
        for lacking in (1..=3).cycle().take(outage.baskets as usize) {
            let first = Observation { lacking, copies: 3, age: coordinator.now - written };
            if !coordinator.repairs_eventually(first) {
                return Some(abandoned_repair(first, repaired));
            }
            repaired += 1;
            if coordinator.skipped >= SKIPS_PER_CASE {
                break 'outages;
            }
        }
    }
    let recovered = coordinator.now;
    let mut needless = 0;
    for _ in 0..BURSTS {
        coordinator.now += BETWEEN_BURSTS;
        needless = (0..BURST).filter(|_| coordinator.repairs_a_new_write(ms(100))).count();
        // The runs enforce the exact limit. This looks only for a policy that is nowhere near it.
        if needless <= BURST / 2 {
            return None;
        }
    }
    Some(endless_repairs(repaired, needless, coordinator.now - recovered))
}

struct Coordinator {
    policy: Answer,
    now: Time,
    /// How many times it has read an out-of-date basket without repairing it.
    skipped: u64,
    traffic: Stream,
}

impl Coordinator {
    /// Reads a basket that was just updated, after `pause`. A policy may use these calls to tell the time or to refill
    /// a budget.
    fn repairs_a_new_write(&mut self, pause: Time) -> bool {
        self.now += pause;
        let written = self.now - IN_FLIGHT.age;
        self.policy
            .merge(&version(1, 1..1, written - ms(40)), &version(1, 1..2, written));
        self.policy.repair(&IN_FLIGHT)
    }

    /// Reads an out-of-date basket once a second, between reads of new writes, until the policy repairs it.
    fn repairs_eventually(&mut self, first: Observation) -> bool {
        for chance in 0..CHANCES {
            let age = first.age + secs(chance);
            if self.policy.repair(&Observation { age, ..first }) {
                return true;
            }
            self.skipped += 1;
            // In a fixed pattern, a policy that samples every tenth call might never sample this basket.
            if self.traffic.chance(0.5) {
                self.repairs_a_new_write(secs(1));
            } else {
                self.now += secs(1);
            }
        }
        false
    }
}

fn decision(at: Time, seen: Observation, repairs: bool) -> Event {
    let call = Call::new("repair")
        .input("lacking", seen.lacking)
        .input("copies", seen.copies)
        .input("age", span(seen.age))
        .returns(repairs);
    Event::decision(at, call).on(COORDINATOR)
}

fn abandoned_repair(first: Observation, repaired: u64) -> Counterexample {
    let Observation { lacking, copies, age } = first;
    let mut story = Story::new([COORDINATOR, REPLICAS]);
    let text = format!("a fault leaves {lacking} of a basket's {copies} replicas out of date");
    story.push(
        Event::fault(Time::ZERO, text)
            .on(REPLICAS)
            .then("nobody updates it again"),
    );
    let mut observed = format!(
        "given {} chances to repair {lacking} of {copies} replicas, starting {} after the last write, this \
         policy took none",
        grouped(CHANCES),
        span(age)
    );
    if repaired > 0 {
        let earlier = format!("already repaired {}", counted(repaired, "old write"));
        story.push(Event::new(age, format!("the coordinator has {earlier}")).on(COORDINATOR));
        observed += &format!(". It had {earlier}");
    }
    story.push(Event::new(age, "a customer starts reading this basket once a second").message(REPLICAS, COORDINATOR));
    for at in (0..CHANCES).map(|chance| age + secs(chance)) {
        story.push(decision(at, Observation { age: at, ..first }, false));
    }
    story.push(Event::failure(
        age + secs(CHANCES - 1),
        "the basket is still out of date, and there is no other kind of repair",
    ));
    let violation = Violation {
        observed,
        wanted: "a policy may skip some repairs, but it must not give up on old writes",
        ask: "once your policy stops repairing a replica, what else would bring it up to date?",
    };
    Counterexample::new(violation, Draft::story("An idle basket was never repaired", story))
}

fn endless_repairs(repaired: u64, needless: usize, healthy_for: Time) -> Counterexample {
    let mut story = Story::new([COORDINATOR, REPLICAS]);
    let text = format!(
        "the last outage is over, and the coordinator has repaired {}",
        counted(repaired, "old write")
    );
    story.push(Event::new(Time::ZERO, text).on(COORDINATOR).then("nothing fails again"));
    let text = "a read finds a new write that is still in flight to one replica";
    story.push(Event::new(healthy_for, text).message(REPLICAS, COORDINATOR));
    story.push(decision(healthy_for, IN_FLIGHT, true));
    let harm = format!("{needless} of the last {BURST} such reads have caused a needless repair");
    story.push(Event::failure(healthy_for, harm));
    let violation = Violation {
        observed: format!(
            "a day after recovering from an outage, this policy still repaired {needless} of {BURST} writes that were \
             only {} old",
            span(IN_FLIGHT.age)
        ),
        wanted: "once the replicas have caught up, a policy must send almost no repairs",
        ask: "what tells your policy that a replica has missed a write, and what tells it that the fault is over?",
    };
    Counterexample::new(violation, Draft::story("Repairs continued after the outage", story))
}
