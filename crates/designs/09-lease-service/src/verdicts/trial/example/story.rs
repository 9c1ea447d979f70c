//! Tells the story of one incident. Times count from its start.

use super::{Case, Moment};
use crate::model::policy::{Kind, Observation, Request};
use crate::model::system::journal::{Step, Who};
use crate::model::system::{CLOCK_START, IncidentKind, ROUND, System};
use design_kit::example::{Call, Event, Story, duration};
use design_kit::format::counted;
use figures::number;
use sim::Time;

pub(crate) const FIRST: &str = "first worker";
pub(crate) const SERVICE: &str = "lock service";
pub(crate) const SECOND: &str = "second worker";
pub(crate) const STORE: &str = "store";
pub(crate) const COURIERS: &str = "couriers";

/// From the former holder's last renewal to the late write that the store accepted.
pub(super) fn corruption(case: &Case<'_>, system: &System) -> Option<Story> {
    let late = case.incident.late?;
    let mut story = opening(case, system, late.arrived);
    let round = format!(
        "the first worker starts a round, whose write is due in {}",
        duration(system.check_to_write)
    );
    story.push(decision(case, late_round(case)?).then(&round));

    let before = || case.steps.iter().filter(|moment| moment.at <= late.arrived);
    let accepted = |who, kind| before().filter(move |moment| moment.who == who && moment.accepted() == Some(kind));
    story.push(decision(case, accepted(Who::Second, Kind::Read).next()?).then("the second worker reads the list"));
    if let Some(write) = accepted(Who::Second, Kind::Write).next() {
        story.push(decision(case, write).then("the second worker starts writing the list"));
    }

    let delay = late.arrived - late.sent;
    let write = decision(case, accepted(Who::First, Kind::Write).next_back()?);
    if delay > ROUND {
        story.push(Event::new(late.sent, "the first worker sends that round's write").on(FIRST));
        story.push(write.then(&format!(
            "this is the first worker's write, {} after it was sent",
            duration(delay)
        )));
    } else {
        story.push(write.then("this is the write from the first worker's round"));
    }
    let text = "the first worker overwrites the list after the second worker has read it";
    story.push(Event::failure(late.arrived, text).on(STORE));
    Some(story)
}

/// The check that began the round whose write corrupted the list.
pub(super) fn late_round<'a>(case: &Case<'a>) -> Option<&'a Moment> {
    let sent = case.incident.late?.sent;
    let is_write = |moment: &Moment| moment.at == sent && matches!(moment.step, Step::Sent { .. });
    round_of(
        case,
        case.steps
            .iter()
            .position(|moment| moment.who == Who::First && is_write(moment))?,
    )
}

/// The check that began the round that the first worker sent in this step.
fn round_of<'a>(case: &Case<'a>, sent: usize) -> Option<&'a Moment> {
    let mut before = case.steps[..sent].iter();
    before.rfind(|moment| moment.who == Who::First && moment.goes_on() == Some(true))
}

/// From the former holder's last renewal to its last order without the lease.
pub(super) fn orders(case: &Case<'_>, system: &System) -> Option<Story> {
    let granted = case.incident.granted?;
    let is_order = |moment: &Moment| moment.at >= granted && moment.step == Step::Sent { is_holder: false };
    let first = case.steps.iter().position(is_order)?;
    let last = case.steps.iter().rposition(is_order)?;
    let end = case.steps[last].at;
    let mut story = opening(case, system, end);

    let is_skip = |moment: &&Moment| moment.who == Who::First && moment.goes_on() == Some(false);
    let skips: Vec<&Moment> = case.steps[..last].iter().filter(is_skip).collect();
    if let Some(skip) = skips.first() {
        let rounds = counted(skips.len() as u64, "round");
        story.push(decision(case, skip).then(&format!("the first worker skips {rounds}, starting with this one")));
    }
    story.push(decision(case, round_of(case, first)?).then("the first worker starts a round"));
    let order = Event::new(case.steps[first].at, "the first worker sends the couriers an order");
    let order = order.on(FIRST).message(FIRST, COURIERS);
    story.push(match system.fault {
        IncidentKind::Partition => order.lost_message(FIRST, STORE).then("its write to the store is lost"),
        _ => order,
    });
    if last > first {
        story.push(decision(case, round_of(case, last)?).then("this is the last round that it runs"));
    }
    let text = format!(
        "the first worker has now sent {} without the lease",
        counted(case.incident.orders, "order")
    );
    story.push(Event::failure(end, text).on(FIRST).message(FIRST, COURIERS));
    Some(story)
}

/// The whole incident, with the decisions that kept each lease holder from writing.
pub(super) fn downtime(case: &Case<'_>, system: &System) -> Story {
    let incident = case.incident;
    let mut story = opening(case, system, incident.ends);
    for who in [Who::First, Who::Second] {
        add_skips(&mut story, case, who);
        add_rejections(&mut story, case, who);
    }
    if let Some(at) = incident.wrote {
        story.push(
            Event::new(at, "the second worker writes the list for the first time")
                .on(SECOND)
                .message(SECOND, STORE),
        );
    }
    let text = format!(
        "the incident ends; neither worker wrote the list for {} in total",
        duration(incident.downtime)
    );
    story.push(Event::failure(incident.ends, text).on(STORE));
    story
}

/// The start of an incident in which the policy held up the first worker before the fault began.
pub(super) fn before_fault(case: &Case<'_>, system: &System) -> Story {
    let incident = case.incident;
    let steps = &case.steps[..case.steps.partition_point(|moment| moment.at < incident.fault_start)];
    let case = Case { steps, ..*case };
    let mut story = empty_story(&case);
    if let Some(text) = clock_error(system, incident.begins) {
        story.push(Event::new(incident.begins, text).on(FIRST));
    }
    add_leases(&mut story, &case, system, incident.fault_start, false);
    add_skips(&mut story, &case, Who::First);
    add_rejections(&mut story, &case, Who::First);
    let writes = steps.iter().filter(|moment| moment.accepted() == Some(Kind::Write));
    let text = format!(
        "nothing has failed yet, but the list has had {}; one is due every {}",
        counted(writes.count() as u64, "write"),
        duration(ROUND)
    );
    story.push(Event::failure(incident.fault_start, text).on(STORE));
    story
}

/// Adds the first and last rounds that a worker skipped while it held the lease, and the check before them.
fn add_skips(story: &mut Story, case: &Case<'_>, who: Who) {
    let is_check = |moment: &&Moment| moment.who == who && moment.goes_on().is_some();
    let skips: Vec<&Moment> = case
        .steps
        .iter()
        .filter(is_check)
        .filter(|check| check.holds_up_holder())
        .collect();
    let Some(first) = skips.first() else { return };

    let checks = case.earlier.iter().chain(case.steps).filter(is_check);
    let before: Vec<&Moment> = checks.take_while(|check| check.at < first.at).collect();
    if let Some(ran) = before.iter().rposition(|check| check.goes_on() == Some(true)) {
        match before.get(ran + 1) {
            // A policy with state may have stopped for good in an earlier incident.
            Some(stop) if stop.at < case.incident.begins => {
                let text = format!(
                    "this is in an earlier incident; the {} hasn't run a round since",
                    lane(who)
                );
                story.push(decision(case, stop).then(&text));
            }
            _ if before[ran].at >= case.incident.begins => story.push(decision(case, before[ran])),
            _ => {}
        }
    }
    story.push(decision(case, first).then(&format!("the {} skips this round", lane(who))));
    if let [_, .., last] = skips[..] {
        let rounds = counted(skips.len() as u64, "round");
        story.push(decision(case, last).then(&format!(
            "the {} has now skipped {rounds} while holding the lease",
            lane(who)
        )));
    }
}

/// Adds the first and last requests that the store rejected from a lease holder, and the request before them.
fn add_rejections(story: &mut Story, case: &Case<'_>, who: Who) {
    let is_rejection = |moment: &&Moment| moment.who == who && moment.goes_on().is_none() && moment.holds_up_holder();
    let rejections: Vec<&Moment> = case.steps.iter().filter(is_rejection).collect();
    let Some(first) = rejections.first() else { return };

    let mut before = case
        .earlier
        .iter()
        .chain(case.steps)
        .filter(|moment| moment.at < first.at);
    // Both workers' rejections can follow the same request, which needs only one row.
    let is_shown = |accepted: &Moment| {
        let mut since = case
            .steps
            .iter()
            .filter(|moment| (accepted.at..first.at).contains(&moment.at));
        since.any(|moment| moment.goes_on().is_none() && moment.holds_up_holder())
    };
    match before
        .rfind(|moment| moment.accepted().is_some())
        .filter(|accepted| !is_shown(accepted))
    {
        Some(accepted) if accepted.at < case.incident.begins => {
            story.push(
                decision(case, accepted).then("this is in an earlier incident; the store has accepted nothing since"),
            );
        }
        Some(accepted) => story.push(decision(case, accepted)),
        None => {}
    }
    story.push(decision(case, first).then(&format!(
        "the {} stops until its next renewal, and then reads again",
        lane(who)
    )));
    if let [_, .., last] = rejections[..] {
        let requests = counted(rejections.len() as u64, "request");
        story.push(decision(case, last).then(&format!("the store has now rejected {requests} from this lease holder")));
    }
}

fn empty_story(case: &Case<'_>) -> Story {
    Story::new([FIRST, SERVICE, SECOND, STORE, COURIERS])
        .starting_at(case.incident.begins)
        .in_seconds(2)
}

/// Starts a story with the first worker's clock, the fault, and the changes to the lease up to `end`.
fn opening(case: &Case<'_>, system: &System, end: Time) -> Story {
    let incident = case.incident;
    let mut story = empty_story(case);
    if let Some(text) = clock_error(system, incident.begins) {
        story.push(Event::fault(incident.begins, text).on(FIRST));
    }

    // The scenario with a wrong clock has an outage that is too short to matter.
    let has_fault = incident.fault_duration >= ROUND;
    let recovers = incident.fault_start + incident.fault_duration;
    if has_fault {
        let (lane, fault, recovery) = match system.fault {
            IncidentKind::Pause => (FIRST, "the first worker pauses for", Some("the first worker resumes")),
            IncidentKind::Delay => (
                FIRST,
                "the network starts to delay the first worker's messages by",
                None,
            ),
            IncidentKind::Partition => (
                FIRST,
                "the first worker can't reach the lock service or the store for",
                Some("the partition ends"),
            ),
            IncidentKind::Crash => (FIRST, "the first worker crashes, and is down for", None),
            IncidentKind::Outage => (SERVICE, "the lock service has no leader, so renewals fail for", None),
        };
        story.push(
            Event::fault(
                incident.fault_start,
                format!("{fault} {}", duration(incident.fault_duration)),
            )
            .on(lane)
            .until(recovers),
        );
        if let Some(text) = recovery.filter(|_| recovers <= end) {
            story.push(Event::new(recovers, text).on(lane));
        }
    }
    add_leases(&mut story, case, system, end, has_fault);
    story
}

/// Adds the changes to the lease up to `end`. Of the renewals, only those on either side of a fault matter.
fn add_leases(story: &mut Story, case: &Case<'_>, system: &System, end: Time, has_fault: bool) {
    let incident = case.incident;
    let leases = case
        .steps
        .iter()
        .filter(|moment| moment.at <= end)
        .filter_map(|moment| match moment.step {
            Step::Leased { token } => Some((moment, token)),
            _ => None,
        });
    let leases: Vec<(&Moment, u64)> = leases.collect();
    let before_fault = leases.partition_point(|(moment, _)| moment.at < incident.fault_start);
    for (index, &(moment, token)) in leases.iter().enumerate() {
        let worker = lane(moment.who);
        let previous = index.checked_sub(1).map(|index| leases[index]);
        let text = match previous {
            None if !has_fault
                || case
                    .steps
                    .iter()
                    .any(|step| step.at < incident.fault_start && step.holds_up_holder()) =>
            {
                format!("the lock service grants the {worker} the lease, with token {token}")
            }
            Some((last, held)) if held != token => {
                let age = duration(moment.at - last.at);
                format!("{age} after the last renewal, the {worker} gets the lease, with token {token}")
            }
            Some(_) if has_fault && (index == before_fault || index + 1 == before_fault) => {
                format!(
                    "the {worker} renews its {} lease, with token {token}",
                    duration(system.lease_duration)
                )
            }
            _ => continue,
        };
        story.push(Event::new(moment.at, text).on(SERVICE).message(SERVICE, worker));
    }
}

/// How the first worker's clock differs from the others at a given time, if it does.
fn clock_error(system: &System, at: Time) -> Option<String> {
    let lost = at.scale(system.clock_drift);
    let offset = match system.clock_skew > lost {
        true => format!("is {} ahead", duration(system.clock_skew - lost)),
        false => format!("is {} behind", duration(lost - system.clock_skew)),
    };
    let rate = format!("runs {:.0}% slow", 100.0 * system.clock_drift);
    let error = match (system.clock_skew != lost, system.clock_drift > 0.0) {
        (true, true) => format!("{offset}, and {rate}"),
        (true, false) => offset,
        (false, true) => rate,
        (false, false) => return None,
    };
    Some(format!(
        "the first worker's clock, which sets its `valid_until`, {error}"
    ))
}

/// The row for a step that called the policy.
fn decision(case: &Case<'_>, moment: &Moment) -> Event {
    let worker = lane(moment.who);
    // Readings count from the start of the incident, as the rows do.
    let origin = CLOCK_START + case.incident.begins;
    match moment.step {
        Step::Checked { observation, goes_on, .. } => {
            Event::decision(moment.at, goes_on_call(&observation, goes_on)).on(worker)
        }
        Step::Requested { request, accepted, .. } => {
            Event::decision(moment.at, accepts_call(&request, accepted, origin, 2))
                .on(STORE)
                .message(worker, STORE)
        }
        Step::Leased { .. } | Step::Sent { .. } => unreachable!("only checks and requests call the policy"),
    }
}

pub(crate) fn goes_on_call(observation: &Observation, goes_on: bool) -> Call {
    Call::new("goes_on")
        .time("silence", observation.silence)
        .time("term", observation.term)
        .returns(goes_on)
}

/// Shows the clock readings as seconds since `origin`.
pub(crate) fn accepts_call(request: &Request, accepted: bool, origin: Time, decimals: usize) -> Call {
    let reading = |time: Time| number(time.as_secs() - origin.as_secs(), decimals, "s");
    Call::new("accepts")
        .input("kind", format_args!("{:?}", request.kind))
        .input("number", request.number)
        .input("valid_until", reading(request.valid_until))
        .input("now", reading(request.now))
        .returns(accepted)
}

fn lane(who: Who) -> &'static str {
    match who {
        Who::First => FIRST,
        Who::Second => SECOND,
    }
}
