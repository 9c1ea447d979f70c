//! Lists what happened to one request, and who was using the workers that it needed.

use super::story::{beginning, call, clock, damage};
use super::tally::{Arrival, Fate, shortest_queue};
use super::{Case, Run, name_workers};
use crate::model::policy::{Route, Worker};
use crate::model::system::journal::Routing;
use crate::model::system::{Fault, SERVICE_TIME, TENANTS, TIMEOUT};
use crate::verdicts::incident::Incident;
use design_kit::example::{Event, Story, duration};
use design_kit::format::{counted, fraction, grouped, list};
use sim::Time;

/// A passing policy also admits a flood's request while it has fewer than this many at the worker.
const FAIR_SHARE: u32 = 5;

pub(super) fn of(run: &Run, case: &Case<'_>, earlier: &[Incident]) -> Story {
    let routing = &case.arrival.routing;
    let arrived = routing.request.now;
    let mut story = Story::default().in_seconds(2);
    story.push(clock(run));
    if !earlier.is_empty() {
        story.push(history(run, routing.request.tenant, earlier));
    }
    story.push(beginning(run));
    let crashes = &run.tally.crashes[..run.tally.crashes.partition_point(|(at, _)| *at <= arrived)];
    if let Some((at, _)) = crashes.last() {
        let workers = Vec::from_iter(crashes.iter().map(|(_, worker)| *worker));
        let verb = if workers.len() == 1 { "has" } else { "have" };
        story.push(Event::fault(*at, format!("{} {verb} crashed", name_workers(&workers))));
    }

    let flood = flood_ahead(run, case);
    if let Some(flood) = &flood {
        story.push(decision(flood).then(&consequence(flood)));
    }
    // Once a flood has filled both queues, no choice can help this request.
    let had_no_choice = flood.is_some() && (case.fate == Fate::Rejected || has_similar_queues(routing));
    story.push(if had_no_choice {
        Event::new(arrived, consequence(routing))
    } else {
        decision(routing).then(&consequence(routing))
    });
    let outcome = match case.fate {
        Fate::Rejected => "the request fails".into(),
        Fate::Misrouted => "the request fails at a crashed worker".into(),
        Fate::TimedOut => format!("the request times out after {}", duration(TIMEOUT)),
        _ => format!("the response arrives after {}", duration(case.ended - arrived)),
    };
    let outcome = match run.counts(case.subjects).of(case.fate) {
        1 => outcome,
        count => format!("{outcome}, one of {} such requests", grouped(count)),
    };
    story.push(Event::new(case.ended, outcome));
    let end = case.ended.max(run.tally.start.period.end);
    if case.fate != Fate::Misrouted {
        add_load(&mut story, end, run, &case.workers());
    }
    story.push(Event::failure(end, damage(run, case.subjects)));
    story
}

/// The latest request from a flood, if admitting it is what harmed the victim.
fn flood_ahead(run: &Run, case: &Case<'_>) -> Option<Routing> {
    let Arrival { routing, new_ahead } = case.arrival;
    let flood = new_ahead.filter(|_| run.system.fault == Fault::Flood && routing.tenant < TENANTS)?;
    let found = chosen(&flood)?;
    let new: u32 = routing.new_in_flight.iter().sum();
    let is_flooded = 3 * new > routing.request.first.in_flight + routing.request.second.in_flight;
    let is_in_the_way = match case.fate {
        Fate::Misrouted => false,
        Fate::Rejected => shortest_queue(&routing)? > found.in_flight,
        _ => true,
    };
    (is_flooded && is_in_the_way && found.tenant_in_flight >= FAIR_SHARE).then_some(flood)
}

/// The worker in the shard that the policy picked, as it saw it.
fn chosen(Routing { request, route, .. }: &Routing) -> Option<Worker> {
    match route {
        Route::First => Some(request.first),
        Route::Second => Some(request.second),
        Route::Elsewhere | Route::Reject => None,
    }
}

fn decision(routing @ Routing { request, .. }: &Routing) -> Event {
    let row = |name: &str, field: fn(Worker) -> String| [name.into(), field(request.first), field(request.second)];
    let rows = [
        row("up", |worker| worker.up.to_string()),
        row("in_flight", |worker| worker.in_flight.to_string()),
        row("tenant_in_flight", |worker| worker.tenant_in_flight.to_string()),
    ];
    Event::decision(request.now, call(routing).table(["worker", "first", "second"], rows))
}

/// Where a request went, and what it found there.
fn consequence(routing @ Routing { request, shard, .. }: &Routing) -> String {
    let kind = if routing.tenant < TENANTS { "regular" } else { "new" };
    let ending = match (routing.target, chosen(routing)) {
        (Some(worker), Some(Worker { in_flight, .. })) => format!(
            "joins worker {worker}'s queue behind {}, or about {} of work",
            counted(in_flight.into(), "other"),
            duration(SERVICE_TIME * u64::from(in_flight))
        ),
        (Some(worker), None) => format!("joins worker {worker}'s queue, outside its shard"),
        (None, _) if routing.route == Route::Reject => {
            let healthy = std::iter::zip(shard, [request.first, request.second]).filter(|(_, seen)| seen.up);
            let loads = healthy.map(|(worker, seen)| format!("{} in flight at worker {worker}", seen.in_flight));
            format!("is rejected, with {}", list(loads))
        }
        (None, _) => format!(
            "passes over worker {}, which is up",
            shard[usize::from(request.second.up)]
        ),
    };
    format!("{kind} tenant {}'s request {ending}", request.tenant)
}

/// States what the chart of the cause shows.
fn add_load(story: &mut Story, at: Time, run: &Run, workers: &[usize]) {
    let seconds = run.seconds();
    let [before, during, last] = [0..seconds.start, seconds.clone(), seconds.end - 1..seconds.end]
        .map(|seconds| run.tally.loads.of(workers, seconds));
    let text = format!(
        "since {}, {} {} been sent {:.0} requests/s, and can serve about {:.0}; the mean in flight has gone from {:.1} to {}",
        duration(run.tally.start.period.start),
        name_workers(workers),
        if workers.len() == 1 { "has" } else { "have each" },
        during.admitted as f64 / (workers.len() * seconds.len()) as f64,
        1.0 / SERVICE_TIME.as_secs(),
        before.mean_in_flight(),
        figures::number(last.mean_in_flight(), 1, "")
    );
    story.push(Event::new(at, text));
    if during.mean_new_in_flight() > 0.0 {
        let text = format!(
            "new tenants account for {} of the arrivals there, and {} of the requests in flight",
            fraction(during.new_share_of_arrivals()),
            fraction(during.new_share_in_flight())
        );
        story.push(Event::new(at, text));
    }
}

/// Whether the shard's shorter queue is at least 80% of its longer one.
fn has_similar_queues(Routing { request, .. }: &Routing) -> bool {
    let [first, second] = [request.first, request.second].map(|worker| worker.in_flight);
    5 * first.min(second) >= 4 * first.max(second)
}

/// What the policy has been through in the soak test, and the part that the tenant with this ID had in it.
fn history(run: &Run, id: usize, earlier: &[Incident]) -> Event {
    let event = match earlier.len() {
        1 => Event::new(Time::ZERO, "the router has already handled one incident"),
        count => Event::new(Time::ZERO, format!("the router has already handled {count} incidents")),
    };
    let role = earlier
        .iter()
        .zip(&run.tally.earlier)
        .enumerate()
        .rev()
        .find_map(|(index, (incident, start))| {
            let system = incident.system();
            let sent = match system.fault {
                Fault::Flood => "a flood",
                Fault::Poison => "poison",
                Fault::None | Fault::Hardware => return None,
            };
            let was_new = start.ids[TENANTS..][..system.count].contains(&id);
            was_new.then(|| format!("tenant {id} sent {sent} in incident {}", index + 1))
        });
    match role {
        Some(role) => event.then(&role),
        None => event,
    }
}
