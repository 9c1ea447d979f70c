//! Checks a policy on made-up outages and cold restarts that recur, or last far longer than the simulated ones.
//!
//! A case is a series of incidents. Each one ends, and the policy must refresh the cache before the next one starts.

pub(crate) mod shop;

use crate::model::policy::{Answer, OnMiss};
use design_kit::example::{Draft, Event, Story, duration};
use design_kit::format::{counted, grouped};
use design_kit::invariants::{Counterexample, Draw, Fault, Violation, search};
use shop::{DATABASE, Key, QUERY_TIME, Shop, TIMEOUT, WEB};
use sim::{Stream, Time, ms, secs};

const FAULTS: [Fault<Vec<Incident>>; 3] = [
    // A brief incident, after up to ten others.
    Fault {
        cases: 6,
        draw: |draw| {
            let repeats = draw.count(0..=10) as usize;
            [vec![Incident::brief(draw); repeats], vec![Incident::brief(draw)]].concat()
        },
    },
    // An outage in which every entry expires, and later a cold restart.
    Fault {
        cases: 3,
        draw: |draw| {
            let earlier = draw.maybe(Incident::brief);
            let long = Incident { after: secs(10), is_cold: false, outage: draw.time(TTL..=secs(86_400), secs(60)) };
            earlier.into_iter().chain([long, Incident::COLD_RESTART]).collect()
        },
    },
    // A cold restart after a healthy period. A policy's only clock is its calls, and a day of them would take too long.
    Fault {
        cases: 2,
        draw: |draw| vec![Incident { after: draw.time(secs(10)..=secs(1_200), secs(10)), ..Incident::COLD_RESTART }],
    },
];

const TTL: Time = secs(600);
/// The time between misses in steady state.
const USUAL_INTERVAL: Time = ms(30);
/// The time between misses in an outage, unless it is brief. A day of full traffic would take too many calls.
const MAX_INTERVAL: Time = secs(5);
/// Half of this many consecutive misses may fail in an outage: as many requests as the simulated test allows.
const BATCH: u64 = 1_000;
/// The number of keys requested during an incident. Each is requested half as often as the one before.
const KEYS: usize = 15;
/// How long a policy has to refresh those keys once the database is up.
const CATCH_UP: Time = secs(300);
/// The most queries that may be in flight: five times what the database completes within the timeout.
pub const FLOOD: u32 = 500;
/// At full traffic, a second has this many misses on different keys, with this interval between them.
const FULL_TRAFFIC_MISSES: u32 = 1_000;
const FULL_TRAFFIC_INTERVAL: Time = ms(1);

#[derive(Clone, Copy)]
struct Incident {
    /// How long the shop is healthy first.
    after: Time,
    /// Whether every cache node restarts cold.
    is_cold: bool,
    /// How long the database returns errors, which may be no time at all.
    outage: Time,
}

impl Incident {
    const COLD_RESTART: Incident = Incident { after: secs(10), is_cold: true, outage: Time::ZERO };

    /// A cold restart, an outage or both. The task combines them only if the outage is brief.
    fn brief(draw: &mut Draw) -> Incident {
        let (is_cold, has_outage) = draw.one_of(&[(false, true), (true, false), (true, true)]);
        let outage = draw.time(secs(1)..=secs(60), secs(1)) * u64::from(has_outage);
        Incident { after: secs(10), is_cold, outage }
    }

    /// A key's state when the incident begins.
    fn key(self) -> Key {
        Key { queried: None, has_copy: !self.is_cold }
    }

    /// The incident as an event in a story, and as a noun phrase.
    fn describe(self) -> (String, String) {
        let lasts = duration(self.outage);
        let (errors, outage) = (
            format!("the database returns errors for {lasts}"),
            format!("a database outage of {lasts}"),
        );
        let (restarts, restart) = ("every cache node restarts cold", "a cold restart");
        match (self.is_cold, self.outage > Time::ZERO) {
            (false, _) => (errors, outage),
            (true, false) => (restarts.into(), restart.into()),
            (true, true) => (format!("{restarts}, and {errors}"), format!("{restart} with {outage}")),
        }
    }
}

/// A broken rule: the title of its story, the last rows, and what the verdict says.
struct Failure {
    title: &'static str,
    events: Vec<Event>,
    violation: Violation,
}

/// Fails a policy that stops serving requests in an outage, doesn't refresh the cache afterwards, or floods the database.
pub(crate) fn first_violation(answer: &dyn Fn() -> Answer) -> Option<Counterexample> {
    search(&FAULTS, |incidents| run(&incidents, answer()))
}

fn run(incidents: &[Incident], policy: Answer) -> Option<Counterexample> {
    let mut shop = Shop::new(policy);
    let mut story = Story::new([WEB, DATABASE]);
    story.push(
        Event::new(
            Time::ZERO,
            "the shop is healthy, and about 30 requests miss each second",
        )
        .on(WEB),
    );
    for (earlier, &incident) in (0..).zip(incidents) {
        shop.run_healthy(incident.after, USUAL_INTERVAL);
        let (event, name) = incident.describe();
        story.push(Event::fault(shop.now, event).on(if incident.is_cold { WEB } else { DATABASE }));
        let name = match earlier {
            0 => name,
            _ => format!("{name} that followed {}", counted(earlier, "earlier incident")),
        };
        let mut keys = vec![incident.key(); KEYS];
        let failure = outage(&mut shop, incident, &mut keys, &name)
            .or_else(|| catch_up(&mut shop, incident, keys, &name))
            .or_else(|| flood(&mut shop, incident, &name));
        if let Some(Failure { title, events, violation }) = failure {
            events.into_iter().for_each(|event| story.push(event));
            return Some(Counterexample::new(violation, Draft::story(title, story)));
        }
    }
    None
}

/// Takes the database down. Requests must keep succeeding, unless the cache is cold.
fn outage(shop: &mut Shop, incident: Incident, keys: &mut [Key], name: &str) -> Option<Failure> {
    let (start, end) = (shop.now, shop.now + incident.outage);
    let interval = (incident.outage / (2 * BATCH)).clamp(USUAL_INTERVAL, MAX_INTERVAL);
    let (mut misses, mut failed) = (0_u64, 0);
    while shop.now < end {
        let next = shop.now + interval;
        let (request, succeeded) = shop.miss_in_outage(&mut keys[(misses + 1).trailing_zeros() as usize], end);
        if misses.is_multiple_of(BATCH) {
            failed = 0;
        }
        misses += 1;
        // In busy traffic, a later request's query may serve one that waits.
        let may_be_served = request.action == OnMiss::Wait && interval < TIMEOUT;
        failed += u64::from(!succeeded && !may_be_served && !incident.is_cold);
        if 2 * failed > BATCH {
            let traffic = format!("requests miss on {KEYS} keys that have stale entries");
            let harm = format!(
                "{failed} of the last {} requests that missed",
                grouped((misses - 1) % BATCH + 1)
            );
            let mut events = vec![Event::new(start, traffic).on(WEB)];
            events.extend(request.events("the request fails"));
            events.push(Event::failure(shop.now, format!("{harm} have failed")).on(WEB));
            let violation = Violation {
                observed: format!(
                    "{} into {name}, your policy had failed {harm}",
                    duration(shop.now - start)
                ),
                wanted: "requests must keep succeeding for as long as the database is down",
                ask: "what did the cache hold for those keys when the outage began?",
            };
            return Some(Failure { title: "Requests failed during an outage", events, violation });
        }
        shop.now = next.min(end).max(shop.now);
    }
    None
}

/// Keeps requesting the incident's keys, which the policy must query. Each query ends before the next miss.
fn catch_up(shop: &mut Shop, incident: Incident, mut keys: Vec<Key>, name: &str) -> Option<Failure> {
    let mut random = Stream::new(1, 0);
    let (start, mut skipped, mut last_skipped) = (shop.now, 0, None);
    while shop.now < start + CATCH_UP && !keys.is_empty() {
        // Half of the misses are on other keys, which nobody has queried yet.
        let index = random.below(0, 2 * keys.len() as u64) as usize;
        let request = shop.miss(keys.get(index).copied().unwrap_or(incident.key()));
        let is_fetched = request.action == OnMiss::Fetch;
        if index < keys.len() && is_fetched {
            keys.remove(index);
        } else if index < keys.len() {
            (skipped, last_skipped) = (skipped + 1, Some(request));
        }
        shop.wait(QUERY_TIME * u64::from(is_fetched) + ms(5));
    }
    let request = last_skipped.filter(|_| !keys.is_empty())?;
    let harm = format!(
        "not refreshed {} of the {KEYS} keys that requests kept missing on",
        keys.len()
    );
    let mut events =
        vec![Event::new(start, "the database is up, and up to 200 requests miss each second").on(DATABASE)];
    events.extend(request.events(&format!(
        "{} misses on the same {KEYS} keys have sent no query",
        grouped(skipped)
    )));
    events.push(Event::failure(shop.now, format!("your policy has {harm}")).on(WEB));
    let violation = Violation {
        observed: format!("5 minutes after {name}, your policy had {harm}"),
        wanted: "entries must be refreshed once the database is up, whatever happened before",
        ask: "what makes your policy query those keys again?",
    };
    Some(Failure { title: "Entries were not refreshed", events, violation })
}

/// Restores the usual traffic for a second, if the incident has left most entries stale or missing.
fn flood(shop: &mut Shop, incident: Incident, name: &str) -> Option<Failure> {
    if !incident.is_cold && incident.outage < TTL {
        return None;
    }
    let start = shop.now;
    let request = (0..FULL_TRAFFIC_MISSES).find_map(|_| {
        shop.wait(FULL_TRAFFIC_INTERVAL);
        let request = shop.miss(incident.key());
        (shop.queries() > FLOOD).then_some(request)
    })?;
    let mut events = vec![Event::new(start, "at full traffic, requests miss on 1,000 different keys a second").on(WEB)];
    events.extend(request.events("the query joins the queue"));
    let harm = "the database has 5 s of work queued, so new queries will time out and refresh nothing";
    events.push(Event::failure(shop.now, harm).on(DATABASE));
    let violation = Violation {
        observed: format!("your policy had more than {FLOOD} queries in flight after {name}"),
        wanted: "the database must not be flooded when most entries are stale or missing",
        ask: "how many requests miss then, and how many queries can finish before they time out?",
    };
    Some(Failure { title: "The database was flooded", events, violation })
}
