//! Calls a holder through made-up partitions and pauses, and then checks that it works as it did before.

use crate::model::policy::{Answer, Observation};
use crate::model::system::{ROUND, System};
use crate::verdicts::trial::example::story::{COURIERS, FIRST, SECOND, SERVICE, goes_on_call};
use design_kit::example::{Draft, Event, Story, duration};
use design_kit::format::counted;
use design_kit::invariants::{Counterexample, Draw, Fault, Violation, search};
use sim::{Time, secs};

/// The most orders that a holder may send without the lease in one partition.
const MAX_ORDERS: u64 = 10;
/// How soon a worker must run a round once it has the lease again.
const RESUMES_WITHIN: Time = secs(30);
/// How long it then has to get back to normal, before an election.
const SETTLES_WITHIN: Time = secs(300);
const ELECTION: Time = secs(6);
/// The most rounds that it may skip in that election. The simulated elections allow fewer than two, on average.
const MAX_SKIPS: u64 = 4;

/// Long enough for the second worker to get the lease.
const SHORTEST: Time = secs(20);
/// The longest that most cases hold the lease before the partition.
const BRIEFLY: Time = secs(60);
const DAY: Time = secs(86_400);

#[derive(Clone, Copy)]
struct Partition {
    /// How long the worker has held the lease when the partition begins, just after a renewal.
    healthy_for: Time,
    /// How long the partition lasts, apart from the pause.
    runs_for: Time,
    /// How far into the partition the holder pauses, and for how long.
    pause: Option<(Time, Time)>,
}

/// Each case is an earlier partition, if there was one, and then another. The simulated tests have longer series, and
/// cover slow clocks.
const FAULTS: [Fault<[Option<Partition>; 2]>; 2] = [
    Fault { cases: 16, draw: |draw| [draw.maybe(partition), Some(partition(draw))] },
    // Every round is a call, so only one case can hold the lease for a day, and then be partitioned for another.
    Fault {
        cases: 2,
        draw: |draw| {
            let healthy_for = draw.time(secs(30)..=DAY, secs(2));
            let runs_for = draw.time(SHORTEST..=DAY, secs(1));
            [None, Some(Partition { healthy_for, runs_for, pause: None })]
        },
    },
];

fn partition(draw: &mut Draw) -> Partition {
    Partition {
        // A pause takes no calls. One that begins later than this finds the holder already stopped.
        pause: draw.maybe(|draw| {
            (
                draw.time(Time::ZERO..=SHORTEST, secs(1)),
                draw.time(secs(1)..=DAY, secs(1)),
            )
        }),
        healthy_for: draw.time(secs(2)..=BRIEFLY, secs(2)),
        runs_for: draw.time(SHORTEST..=secs(600), secs(1)),
    }
}

/// Returns the first rule that the policy breaks, if there is one.
pub(crate) fn first_violation(policy: &dyn Fn() -> Answer) -> Option<Counterexample> {
    search(&FAULTS, |[earlier, partition]| {
        let mut holder = policy();
        earlier
            .and_then(|earlier| run(&mut holder, earlier, None))
            .or_else(|| run(&mut holder, partition?, earlier))
    })
}

impl Partition {
    fn duration(self) -> Time {
        self.runs_for + self.pause.map_or(Time::ZERO, |(_, lasts)| lasts)
    }

    fn describe(self) -> String {
        let detail = match self.pause {
            Some((_, lasts)) => format!(" that included a pause of {}", duration(lasts)),
            None if self.healthy_for > BRIEFLY => format!(" that followed {} of work", duration(self.healthy_for)),
            None => String::new(),
        };
        format!("a partition of {}{detail}", duration(self.duration()))
    }

    /// The story's first rows. The partition begins at time zero.
    fn story(self, handover: Time) -> Story {
        let mut story = Story::new([FIRST, SERVICE, SECOND, COURIERS]);
        let text = format!(
            "the first worker renews the lease that it has held for {}",
            duration(self.healthy_for)
        );
        story.push(Event::new(Time::ZERO, text).on(SERVICE).message(SERVICE, FIRST));
        let text = format!(
            "the first worker can't reach the lock service or the store for {}",
            duration(self.duration())
        );
        story.push(Event::fault(Time::ZERO, text).on(FIRST).until(self.duration()));
        if let Some((begins, lasts)) = self.pause {
            story.push(Event::fault(begins, format!("the first worker also pauses for {}", duration(lasts))).on(FIRST));
        }
        let text = "the second worker gets the lease";
        story.push(Event::new(handover, text).on(SERVICE).message(SERVICE, SECOND));
        story
    }
}

/// The time of each round in a period.
fn rounds(period: Time) -> impl Iterator<Item = Time> {
    (1..=period.as_ns() / ROUND.as_ns()).map(|round| ROUND * round)
}

/// Calls a holder while every renewal succeeds, and returns whether it runs any round.
fn works(holder: &mut Answer, period: Time) -> bool {
    let System { lease_duration: term, renewal_interval, .. } = System::default();
    let silences = (0..period.as_ns() / renewal_interval.as_ns()).flat_map(|_| rounds(renewal_interval));
    silences
        .filter(|&silence| holder.goes_on(&Observation { silence, term }))
        .count()
        > 0
}

/// Takes a holder through a partition, a recovery and an election.
fn run(holder: &mut Answer, partition: Partition, earlier: Option<Partition>) -> Option<Counterexample> {
    let System { lease_duration: term, renewal_interval, .. } = System::default();
    let decision =
        |at, silence, runs| Event::decision(at, goes_on_call(&Observation { silence, term }, runs)).on(FIRST);
    let fail = |title, mut story: Story, at, harm: String, mut violation: Violation| {
        story.push(Event::failure(at, harm).on(FIRST));
        if let Some(earlier) = earlier {
            violation.observed += &format!(", if it had earlier recovered from {}", earlier.describe());
        }
        Some(Counterexample::new(violation, Draft::story(title, story)))
    };
    let (fault, ends, handover) = (partition.describe(), partition.duration(), term + renewal_interval);
    let mut story = partition.story(handover);
    works(holder, partition.healthy_for);

    let (mut orders, mut last_order, mut has_skipped) = (0, Time::ZERO, false);
    for round in rounds(partition.runs_for) {
        let now = match partition.pause {
            Some((begins, lasts)) if round > begins => round + lasts,
            _ => round,
        };
        if !holder.goes_on(&Observation { silence: now, term }) {
            if !std::mem::replace(&mut has_skipped, true) {
                story.push(decision(now, now, false).then("this is the first round that it skips"));
            }
        } else if now > handover {
            if orders == 0 {
                let text = "the first worker sends its first order without the lease";
                story.push(decision(now, now, true).message(FIRST, COURIERS).then(text));
            }
            (orders, last_order) = (orders + 1, now);
        }
    }
    if orders > MAX_ORDERS {
        let orders = counted(orders, "order");
        let last = decision(last_order, last_order, true).message(FIRST, COURIERS);
        story.push(last.then("this is the last round that it runs in the partition"));
        let violation = Violation {
            observed: format!("in {fault}, the holder would send {orders} without the lease"),
            wanted: "a former holder must send almost no orders, however long it is cut off",
            ask: "what does the holder know about its lease when it runs these rounds?",
        };
        let harm = format!("the partition ends; the first worker has sent {orders} without the lease");
        return fail("A former holder kept sending orders", story, ends, harm, violation);
    }

    let granted = ends + handover;
    story.push(Event::fault(ends, "the partition ends, and the second worker crashes").on(SECOND));
    let text = "the first worker gets the lease again, and its renewals succeed";
    story.push(Event::new(granted, text).on(SERVICE).message(SERVICE, FIRST));
    if !works(holder, RESUMES_WITHIN) {
        let limit = duration(RESUMES_WITHIN);
        story.push(decision(granted + ROUND, ROUND, false).then("it skips this round, and the ones that follow"));
        let violation = Violation {
            observed: format!(
                "after {fault}, a worker that got the lease again would run no round for at least {limit}"
            ),
            wanted: "work must resume soon after a worker gets the lease",
            ask: "what does a successful renewal tell a worker, whatever happened before it?",
        };
        let harm = format!("the first worker has held the lease for {limit} without working");
        return fail(
            "The holder didn't resume",
            story,
            granted + RESUMES_WITHIN,
            harm,
            violation,
        );
    }

    works(holder, SETTLES_WITHIN);
    // The election begins just before a renewal, which is the worst moment.
    let (renewed, gap) = (granted + RESUMES_WITHIN + SETTLES_WITHIN, renewal_interval + ELECTION);
    let skips = Vec::from_iter(rounds(gap).filter(|&silence| !holder.goes_on(&Observation { silence, term })));
    if skips.len() as u64 <= MAX_SKIPS {
        return None;
    }
    let (election, skipped) = (duration(ELECTION), counted(skips.len() as u64, "round"));
    let text = format!("the lock service has no leader for {election}");
    story.push(
        Event::fault(renewed + renewal_interval, text)
            .on(SERVICE)
            .until(renewed + gap),
    );
    story.push(decision(renewed + skips[0], skips[0], false).then("it starts to skip rounds"));
    let violation = Violation {
        observed: format!("minutes after {fault}, the holder would skip {skipped} in an election of {election}"),
        wanted: "the holder must keep working through a short election",
        ask: "what does an earlier fault tell a worker about the lease that it holds now?",
    };
    let harm = format!("the first worker has skipped {skipped} while it held the lease");
    fail(
        "The holder stopped during an election",
        story,
        renewed + gap,
        harm,
        violation,
    )
}
