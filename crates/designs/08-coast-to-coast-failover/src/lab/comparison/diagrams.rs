//! Draws a run: which coast accepted writes, and the messages around the failover decision.

use crate::lab::format::{seconds, writes};
use crate::model::policy::{Action, Site};
use crate::model::system::{
    CLOUD_ORCHESTRATOR, EAST_ORCHESTRATOR, EAST_STORE, FAULT_START, FailoverRun, SiteFaultKind, WEST_ORCHESTRATOR,
    WEST_STORE, Way,
};
use figures::{About, Lanes, SpaceTime, Tone};
use sim::trace::Event;
use sim::{Id, Time, Trace, ms, secs};

/// Draws when each coast accepted writes, and when the link was down.
pub(crate) fn histories(run: &FailoverRun, id: &str, side_name: &str) -> Lanes {
    let (east, west, setup) = (run.store(Site::East), run.store(Site::West), &run.setup);
    let outcome = run.outcome();
    let about = About::new(
        id,
        format!("When each coast accepted writes, {side_name}"),
        format!(
            "Write downtime was {}, with {} stranded. Both coasts accepted writes at the same time for {}.",
            seconds(outcome.downtime()),
            writes(outcome.stranded_per_run()),
            seconds(outcome.longest_overlap)
        ),
    );
    let mut figure = Lanes::new(about)
        .range(0.0, setup.end.as_secs())
        .lane("East")
        .lane("West")
        .lane("link");
    for (lane, store, tone) in [(0, east, Tone::A), (1, west, Tone::B)] {
        for span in &store.accepting_periods {
            figure = figure.bar(lane, span.from.as_secs(), span.until.as_secs(), tone, "accepts writes");
        }
    }
    let frozen = run
        .orchestrators()
        .next()
        .map(|o| o.actions.as_slice())
        .unwrap_or_default();
    for (i, (at, action)) in frozen.iter().enumerate() {
        if *action == Action::Freeze {
            let until = frozen.get(i + 1).map_or(setup.end, |(at, _)| *at);
            let until = east.stepped_down.first().map_or(until, |at| until.min(*at));
            figure = figure.bar(0, at.as_secs(), until.as_secs(), Tone::Cost, "frozen");
        }
    }
    for fault in &setup.faults {
        let (from, until) = (fault.from, fault.end().min(setup.end));
        let (lane, label) = match fault.kind {
            SiteFaultKind::Partition(Way::Both) => (2, "partition"),
            SiteFaultKind::Partition(Way::FromEast) => (2, "outbound dropped"),
            SiteFaultKind::Partition(Way::ToEast) => (2, "inbound dropped"),
            SiteFaultKind::Outage => (0, "down"),
            SiteFaultKind::Crash => (0, "crashed"),
        };
        figure = figure.bar(lane, from.as_secs(), until.as_secs(), Tone::Fail, label);
    }
    if let Some((coast, only, led)) = run.divergence() {
        // The histories diverge only once the other coast is promoted. Until then, the writes are just unreplicated.
        let (from, until) = (only.from, only.until);
        let lane = usize::from(coast == Site::West);
        figure = figure.shade_lane(
            lane,
            from.as_secs(),
            until.min(led).as_secs(),
            format!("only in the {coast}"),
        );
        figure = figure.shade_lane(lane, from.max(led).as_secs(), until.as_secs(), "histories diverge");
    }
    for (store, name) in [(west, "West promoted"), (east, "East promoted")] {
        for at in &store.promoted {
            figure = figure.event(at.as_secs(), name);
        }
    }
    figure
}

/// The lanes of [`decision`], with their nodes.
const LANES: [(Id, &str); 5] = [
    (EAST_STORE, "East database"),
    (EAST_ORCHESTRATOR, "East orch."),
    (CLOUD_ORCHESTRATOR, "Cloud orch."),
    (WEST_ORCHESTRATOR, "West orch."),
    (WEST_STORE, "West database"),
];

/// Draws the messages between databases and orchestrators around the first promotion. If there is none, it uses the
/// first freeze, or else the start of the fault.
pub(super) fn decision(run: &FailoverRun, trace: &Trace, id: &str) -> SpaceTime {
    let (from, until) = window(run);
    let description = format!(
        "From {} to {}: vote requests and votes, orders to promote and to freeze, and what each database did.",
        seconds(from),
        seconds(until)
    );
    let about = About::new(id, "Messages around the failover decision", description);
    let names = LANES.map(|(_, name)| name);
    let mut figure = SpaceTime::new(about, &names).window(from.as_secs(), until.as_secs());
    let lane = |id: Id| LANES.iter().position(|(node, _)| *node == id);
    let inside = |at: Time| from <= at && at <= until;
    for (m, label) in trace.messages().into_iter().zip(message_labels(trace)) {
        if let (Some(a), Some(b), Some(label), true) = (lane(m.from), lane(m.to), label, inside(m.sent_at)) {
            figure = figure.message(a, m.sent_at.as_secs(), b, m.received_at.map(Time::as_secs), label);
        }
    }
    for record in trace.iter().filter(|r| inside(r.at)) {
        if let (Some(lane), Event::Text(text @ ("promoted" | "steps down"))) = (lane(record.node), record.what) {
            figure = figure.mark(lane, record.at.as_secs(), text);
        }
    }
    for (i, store) in [(0, run.store(Site::East)), (4, run.store(Site::West))] {
        for span in &store.accepting_periods {
            let (a, b) = (span.from.max(from), span.until.min(until));
            figure = figure.span(i, a.as_secs(), b.as_secs(), figures::Span::Leads, "accepts writes");
        }
    }
    figure
}

fn window(run: &FailoverRun) -> (Time, Time) {
    let won = run.orchestrators().flat_map(|o| &o.won).min().copied();
    let actions = run.orchestrators().flat_map(|o| &o.actions);
    let froze = actions
        .filter(|(_, action)| *action == Action::Freeze)
        .map(|(at, _)| *at)
        .min();
    match (won, froze) {
        // Include the preceding freeze if it is close enough.
        (Some(won), Some(froze)) if froze < won && won - froze <= secs(6) => (froze - ms(500), won + ms(700)),
        (Some(won), _) => (won - ms(800), won + ms(700)),
        (None, Some(froze)) => (froze - ms(800), froze + ms(1_200)),
        (None, None) => {
            let begin = run.setup.faults.iter().map(|t| t.from).min().unwrap_or(FAULT_START);
            (begin - ms(500), begin + ms(1_500))
        }
    }
}

/// The label of each message, in sending order, if its sender noted one just before sending.
fn message_labels(trace: &Trace) -> Vec<Option<&str>> {
    let (mut labels, mut noted) = (Vec::new(), None);
    for record in trace.iter() {
        match record.what {
            Event::Text(text) => noted = Some(text),
            Event::Sent { .. } => labels.push(noted.take().filter(|text| !["promoted", "steps down"].contains(text))),
            _ => {}
        }
    }
    labels
}
