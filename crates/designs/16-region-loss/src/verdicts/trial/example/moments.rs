//! Chooses the few orders and events that explain a chart.

use super::{Run, Symptom};
use crate::model::plane::Service;
use crate::model::system::journal::Decision;
use crate::model::system::{END, System};
use crate::verdicts::trial::PEAK_MINUTES;
use design_kit::example::{Call, Event, Story};
use design_kit::format::{fraction, percentage};
use design_kit::units::mins;
use figures::number;
use judge::Percent;
use sim::{Time, secs};

/// Cold caches play no part in an overload if fewer of the lost region's users than this have them.
const MIN_COLD_SHARE: f64 = 0.01;

pub(super) fn of(run: &Run<'_>) -> Option<Story> {
    let (end, failure) = failure(run)?;
    let decisions = &run.decisions[..run.decisions.partition_point(|decision| decision.seen.since < end)];
    let mut story = Story::default();
    story.push(loss(&run.system));

    let launched = decisions.iter().position(|decision| decision.seen.machines.0 > 0.0);
    let overload = run.totals.mean_overload();
    let overloaded_at = overload.map(|overload| secs((60.0 * overload.minute).round() as u64));
    let last_before = |at: Time| decisions.iter().rposition(|decision| decision.seen.since <= at);
    let last = decisions.len().checked_sub(1)?;
    let mut shown = vec![0];
    match (run.symptom, overloaded_at.and_then(last_before)) {
        (Symptom::Downtime, Some(cause)) => shown.extend([cause, last.min(cause + 1)]),
        (Symptom::Latency, _) => shown.extend(last_before(end - mins(PEAK_MINUTES as u64) / 2)),
        _ => shown.extend(launched.into_iter().chain([last])),
    }
    shown.dedup();

    for (position, &index) in shown.iter().enumerate() {
        let Decision { seen, .. } = decisions[index];
        let event = Event::decision(seen.since, evacuate(&decisions[index]));
        let skipped = &decisions[index + 1..shown.get(position + 1).copied().unwrap_or(decisions.len())];
        story.push(event);
        if let Some(first) = skipped.first() {
            story.push(Event::new(first.seen.since, summarise(skipped)));
        }
    }
    if let Some((overload, at)) = overload.zip(overloaded_at).filter(|(_, at)| *at < end) {
        let mut event = Event::new(at, format!("the load is {} of capacity", fraction(overload.load)));
        if overload.cold_share >= MIN_COLD_SHARE {
            event = event.then(&format!(
                "a newly moved user causes {}× the usual load",
                run.system.cold_cache_load
            ));
        }
        story.push(event.then(&format!(
            "requests time out, so every user makes {} attempts",
            run.system.attempts
        )));
    }
    story.push(Event::failure(end, failure));
    Some(story)
}

fn loss(system: &System) -> Event {
    let mut event = Event::fault(
        Time::ZERO,
        format!("a region is lost at {} utilisation", fraction(system.utilisation)),
    );
    if system.surge > 0.0 {
        event = event.then(&format!("traffic jumps by {}", fraction(system.surge)));
    }
    if system.growth > 0.0 {
        event = event.then(&format!("traffic grows by {} over 2 h", fraction(system.growth)));
    }
    match system.plane.recovers_at(Service::Launcher) {
        Some(_) => event,
        None => event.then("no machines can be launched"),
    }
}

/// When the unmet objective's damage is complete, and what it is.
fn failure(run: &Run<'_>) -> Option<(Time, String)> {
    let totals = run.totals;
    let limit = run.limit;
    let (at, text, unit) = match run.symptom {
        Symptom::Downtime => {
            let text = format!(
                "the healthy regions' users have had {:.1} min of downtime",
                totals.healthy_region_downtime()
            );
            (mins(run.downtime()?.1 as u64 + 1), text, " min")
        }
        Symptom::Latency => {
            let (from, latency) = run.slowest_window();
            let text = format!(
                "latency has averaged {} for {PEAK_MINUTES} min",
                number(latency, 0, "ms")
            );
            (mins((from + PEAK_MINUTES) as u64), text, " ms")
        }
        Symptom::MinutesLost => (END, format!("{:.1} service-minutes have been lost", totals.lost()), ""),
        Symptom::NotRestored => {
            let served = fraction(totals.recent_mean(|minute| minute.restored));
            (
                END,
                format!("over the last ten minutes, {served} of the lost region's users are served"),
                "%",
            )
        }
        Symptom::Cost => (
            END,
            format!(
                "the new machines have added {} to the fleet on average",
                percentage(totals.paid_machines())
            ),
            "%",
        ),
    };
    let bound = if run.symptom == Symptom::NotRestored {
        "minimum"
    } else {
        "limit"
    };
    Some((at, format!("{text}; the {bound} is {limit}{unit}")))
}

fn evacuate(Decision { seen, order }: &Decision) -> Call {
    Call::new("evacuate")
        .input("since", number(seen.since.as_secs() / 60.0, 0, "min"))
        .input("moved", percentage(seen.moved))
        .input("busy", percentage(seen.busy))
        .input("usual", percentage(seen.usual))
        .input("machines", percentage(seen.machines))
        .returns(format_args!(
            "Order {{ moved: {}, machines: {} }}",
            percentage(order.moved),
            percentage(order.machines)
        ))
}

/// Describes the calls that are not shown. Their results vary too much for a story to fold them as repeats.
pub fn summarise(skipped: &[Decision]) -> String {
    let range = |field: fn(&Decision) -> Percent| {
        let values = || skipped.iter().map(|decision| field(decision).0);
        let ends = [values().fold(f64::NAN, f64::min), values().fold(f64::NAN, f64::max)];
        let [least, most] = ends.map(|value| percentage(Percent(value)));
        if least == most {
            least
        } else {
            format!("{least} to {most}")
        }
    };
    let calls = match skipped.len() {
        1 => "the next call returns".into(),
        count => format!("the next {count} calls return"),
    };
    format!(
        "{calls} moved: {}, machines: {}",
        range(|each| each.order.moved),
        range(|each| each.order.machines)
    )
}
