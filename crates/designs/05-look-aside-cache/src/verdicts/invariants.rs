//! Checks a policy on made-up outages and cold restarts that recur, or last far longer than the simulated ones.
//!
//! A case is a series of incidents. Each one ends, and the policy must refresh the cache before the next one starts.

pub(crate) mod shop;

use crate::model::policy::{Answer, OnMiss};
use design_kit::example::{Draft, Event, Story, duration};
use design_kit::format::{counted, grouped};
use design_kit::invariants::{Counterexample, Draw, Fault, Violation, search};
use shop::{DATABASE, Entry, FULL_INTERVAL, Outcomes, QUERY_TIME, RESERVED_KEYS, Request, Shop, USUAL_INTERVAL, WEB};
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
    // A cold restart after a healthy period. A policy's only clock is its calls, and two hours have 240,000 of them.
    Fault {
        cases: 2,
        draw: |draw| vec![Incident { after: draw.time(secs(10)..=secs(7_200), secs(10)), ..Incident::COLD_RESTART }],
    },
];

const TTL: Time = secs(600);
/// The time between misses in an outage, unless it is brief. A day then has the 240,000 that the task states.
const MAX_INTERVAL: Time = ms(360);
/// Half of this many consecutive misses may fail in an outage: as many requests as the simulated test allows.
const BATCH: u64 = 1_000;
/// A long outage ends with this much full traffic, because whether a waiting request is served depends on how soon its
/// key is requested again.
const AT_FULL_TRAFFIC: Time = secs(10);
/// The share of those requests that may fail. A policy that waits up to 1 s for a query that has failed loses 11%.
pub const MAX_FAILURE_RATE: f64 = 0.25;
/// The number of keys requested during an incident. Each is requested half as often as the one before, and the last
/// only as an outage begins.
const KEYS: usize = 20;
// `catch_up` needs one more for the misses on other keys.
const _: () = assert!(KEYS < RESERVED_KEYS);
/// How long a policy has to refresh those keys once the database is up.
const CATCH_UP: Time = secs(300);
/// The most queries that may be in flight: five times what the database completes within the timeout.
pub const FLOOD: u32 = 500;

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

    fn expires_every_entry(self) -> bool {
        self.outage >= TTL
    }

    /// What the cache holds for a key that misses.
    fn entry(self) -> Entry {
        if self.is_cold { Entry::Missing } else { Entry::Stale }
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
        shop.run_healthy(incident.after);
        shop.expire_all(incident.entry());
        let (event, name) = incident.describe();
        story.push(Event::fault(shop.now, event).on(if incident.is_cold { WEB } else { DATABASE }));
        let name = match earlier {
            0 => name,
            _ => format!("{name} that followed {}", counted(earlier, "earlier incident")),
        };
        let failure = outage(&mut shop, incident, &name)
            .or_else(|| catch_up(&mut shop, incident, &name))
            .or_else(|| flood(&mut shop, incident, &name));
        if let Some(Failure { title, events, violation }) = failure {
            events.into_iter().for_each(|event| story.push(event));
            return Some(Counterexample::new(violation, Draft::story(title, story)));
        }
    }
    None
}

/// Takes the database down. Requests must keep succeeding, unless the cache is cold.
fn outage(shop: &mut Shop, incident: Incident, name: &str) -> Option<Failure> {
    let start = shop.now;
    shop.down_until = start + incident.outage;
    let end = shop.down_until - AT_FULL_TRAFFIC * u64::from(incident.expires_every_entry());
    let interval = (incident.outage / (2 * BATCH)).clamp(USUAL_INTERVAL, MAX_INTERVAL);
    let mut misses = 0_u64;
    while shop.now < end {
        if misses == 0 || shop.outcomes.ended >= BATCH {
            shop.outcomes = Outcomes::default();
        }
        let request = shop.miss((misses.trailing_zeros() as usize).min(KEYS - 1));
        if shop.queries() > FLOOD {
            return Some(retry_storm(shop, request, start, name));
        }
        shop.wait(interval.min(end - shop.now));
        misses += 1;
        if !incident.is_cold && 2 * shop.outcomes.failed > BATCH {
            let traffic = format!("requests miss on up to {KEYS} keys that have stale entries");
            return failed_requests(shop, Event::new(start, traffic), start, name);
        }
    }
    shop.outcomes = Outcomes::default();
    if shop.run_until_database_recovers() <= MAX_FAILURE_RATE {
        return None;
    }
    let traffic = "nearly every entry is stale by now, so 2,000 requests miss each second";
    failed_requests(shop, Event::new(end, traffic), start, name)
}

/// Errors take 1 ms and misses are far apart, so only retries can keep this many queries in flight.
fn retry_storm(shop: &Shop, request: Request, start: Time, name: &str) -> Failure {
    let mut events = request.events("the query joins those that are still being retried");
    events.push(Event::failure(shop.now, format!("more than {FLOOD} queries are in flight")).on(DATABASE));
    let when = duration(shop.now - start);
    let violation = Violation {
        observed: format!("{when} into {name}, your policy had more than {FLOOD} queries in flight"),
        wanted: "the database must not be flooded while it returns errors",
        ask: "what has changed at the database in the millisecond since it returned an error?",
    };
    Failure { title: "The database was flooded", events, violation }
}

/// Describes the latest requests that missed, in an outage that began at `start`.
fn failed_requests(shop: &Shop, traffic: Event, start: Time, name: &str) -> Option<Failure> {
    let Outcomes { ended, failed, example } = shop.outcomes;
    let (request, has_timed_out) = example?;
    let harm = format!(
        "{} of the last {} requests that missed",
        grouped(failed),
        grouped(ended)
    );
    let (outcome, ask) = if has_timed_out {
        (
            "the request times out",
            "what ends a request's wait while every query fails, and how soon?",
        )
    } else {
        (
            "the request fails",
            "what did the cache hold for those keys when the outage began?",
        )
    };
    let mut events = vec![traffic.on(WEB)];
    events.extend(request.events(outcome));
    events.push(Event::failure(shop.now, format!("{harm} have failed")).on(WEB));
    let when = if shop.now < shop.down_until {
        format!("{} into", duration(shop.now - start))
    } else {
        "at the end of".into()
    };
    let violation = Violation {
        observed: format!("{when} {name}, your policy had failed {harm}"),
        wanted: "requests must keep succeeding for as long as the database is down",
        ask,
    };
    Some(Failure { title: "Requests failed during an outage", events, violation })
}

/// Keeps requesting the incident's keys, which the policy must query. Each query ends before the next miss.
fn catch_up(shop: &mut Shop, incident: Incident, name: &str) -> Option<Failure> {
    // Once every entry has expired, every request misses, so a cool-down that counts misses ends sooner.
    let interval = if incident.expires_every_entry() {
        FULL_INTERVAL
    } else {
        ms(5)
    };
    let mut keys = Vec::from_iter(0..KEYS);
    let mut random = Stream::new(1, 0);
    let (start, mut skipped, mut last_skipped) = (shop.now, 0, None);
    while shop.now < start + CATCH_UP && !keys.is_empty() {
        // Half of the misses are on other keys, which nobody has queried yet.
        let index = random.below(0, 2 * keys.len() as u64) as usize;
        let request = match keys.get(index) {
            // A query that was retried as the outage ended may have refreshed it.
            Some(&key) if shop.entry(key) == Entry::Fresh => {
                keys.remove(index);
                continue;
            }
            Some(&key) => shop.miss(key),
            None => shop.first_miss(KEYS),
        };
        let is_fetched = request.action == OnMiss::Fetch;
        if index < keys.len() && is_fetched {
            keys.remove(index);
        } else if index < keys.len() {
            (skipped, last_skipped) = (skipped + 1, Some(request));
        }
        shop.wait(QUERY_TIME * u64::from(is_fetched) + interval);
    }
    let request = last_skipped.filter(|_| !keys.is_empty())?;
    let harm = format!(
        "not refreshed {} of the {KEYS} keys that requests kept missing on",
        keys.len()
    );
    let rate = grouped(secs(1).as_ns() / interval.as_ns());
    let traffic = format!("the database is up, and up to {rate} requests miss each second");
    let mut events = vec![Event::new(start, traffic).on(DATABASE)];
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
    if !incident.is_cold && !incident.expires_every_entry() {
        return None;
    }
    shop.expire_all(incident.entry());
    let start = shop.now;
    let request = (0..secs(1).as_ns() / FULL_INTERVAL.as_ns())
        .find_map(|_| shop.request_at_full_traffic().filter(|_| shop.queries() > FLOOD))?;
    let traffic = "at full traffic, requests miss on about 1,000 different keys a second";
    let mut events = vec![Event::new(start, traffic).on(WEB)];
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
