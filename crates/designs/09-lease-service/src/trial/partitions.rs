//! Calls a holder through made-up partitions: one that outlasts any timer, and one in which the holder also pauses.

use super::example::story::{COURIERS, FIRST, SECOND, SERVICE, goes_on_call};
use crate::policy::{Answer, Observation};
use crate::system::{ROUND, System};
use design_kit::example::{Draft, Event, Story, duration};
use design_kit::format::counted;
use design_kit::invariants::{Counterexample, Violation};
use sim::{Time, secs};

/// The most orders that a holder may send without the lease in one partition.
const MAX_ORDERS: u64 = 10;
/// How long the holder has the lease before the partition, and again after it.
const HEALTHY: Time = secs(30);

/// Returns the first rule that the policy breaks, if there is one.
pub(crate) fn first_violation(policy: &dyn Fn() -> Answer) -> Option<Counterexample> {
    check(policy(), secs(86_400), Time::ZERO).or_else(|| check(policy(), secs(300), secs(60)))
}

/// The partition begins just after a renewal, at time zero, and so does the pause.
fn check(mut holder: Answer, fault_duration: Time, pause: Time) -> Option<Counterexample> {
    let System { lease_duration, renewal_interval, .. } = System::default();
    let rounds = |span: Time| span.as_ns() / ROUND.as_ns();
    let mut runs = |silence| holder.goes_on(&Observation { silence, term: lease_duration });
    let healthy_silence = |round: u64| ROUND * (1 + round % rounds(renewal_interval));
    let decision = |at, silence, runs| {
        Event::decision(at, goes_on_call(&Observation { silence, term: lease_duration }, runs)).on(FIRST)
    };
    for round in 0..rounds(HEALTHY) {
        runs(healthy_silence(round));
    }

    let mut story = Story::new([FIRST, SERVICE, SECOND, COURIERS]);
    let span = duration(fault_duration);
    story.push(
        Event::new(Time::ZERO, "the first worker renews its lease")
            .on(SERVICE)
            .message(SERVICE, FIRST),
    );
    let text = format!("the first worker can't reach the lock service or the store for {span}");
    story.push(Event::fault(Time::ZERO, text).on(FIRST).until(fault_duration));
    let mut fault = format!("in a partition of {span}");
    if pause > Time::ZERO {
        story.push(
            Event::fault(
                Time::ZERO,
                format!("the first worker also pauses for {}", duration(pause)),
            )
            .on(FIRST),
        );
        fault += &format!(" that began with a pause of {}", duration(pause));
    }
    let handover = lease_duration + renewal_interval;
    story.push(
        Event::new(handover, "the second worker gets the lease")
            .on(SERVICE)
            .message(SERVICE, SECOND),
    );

    let (mut orders, mut last_order, mut has_skipped) = (0, Time::ZERO, false);
    for round in rounds(pause) + 1..=rounds(fault_duration) {
        let now = ROUND * round;
        if !runs(now) {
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
        story.push(
            Event::failure(
                fault_duration,
                format!("the partition ends; the first worker has sent {orders} without the lease"),
            )
            .on(FIRST),
        );
        let violation = Violation {
            observed: format!("{fault}, the holder would send {orders} without the lease"),
            wanted: "a former holder must send almost no orders, however long it is cut off",
            ask: "what does the holder know about its lease when it runs these rounds?",
        };
        return Some(Counterexample::new(
            violation,
            Draft::story("A former holder kept sending orders", story),
        ));
    }

    if (0..rounds(HEALTHY)).any(|round| runs(healthy_silence(round))) {
        return None;
    }
    let (granted, healthy) = (fault_duration + handover, duration(HEALTHY));
    story.push(Event::fault(fault_duration, "the partition ends, and the second worker crashes").on(SECOND));
    let text = "the first worker gets the lease again, and every renewal succeeds";
    story.push(Event::new(granted, text).on(SERVICE).message(SERVICE, FIRST));
    story.push(decision(granted + ROUND, ROUND, false).then("it skips this round, and the ones that follow"));
    story.push(
        Event::failure(
            granted + HEALTHY,
            format!("the first worker has held the lease for {healthy} without working"),
        )
        .on(FIRST),
    );
    let violation = Violation {
        observed: format!(
            "after being {fault}, a worker that got the lease again would run no round for at least {healthy}"
        ),
        wanted: "work must resume soon after a worker gets the lease",
        ask: "what does a successful renewal tell a worker, whatever happened before it?",
    };
    Some(Counterexample::new(
        violation,
        Draft::story("The holder didn't resume", story),
    ))
}
