//! Checks that a policy survives a database outage that is far longer than the simulated ones.

use crate::policy::{Answer, Observation, OnError, OnMiss};
use crate::trial::example::moments::call;
use design_kit::example::{Draft, Event, Story};
use design_kit::format::grouped;
use design_kit::invariants::{Counterexample, Violation};
use sim::{Stream, Time, ms, secs};

const DAY: Time = secs(86_400);
/// The time between misses during the outage. A day of full traffic would take too many calls.
const INTERVAL: Time = secs(5);
/// The misses in the outage's last hour, which are the ones that are measured.
const MEASURED: u64 = 720;
/// The number of keys requested during the outage. Each is requested half as often as the one before.
const KEYS: usize = 15;
const QUERY_TIME: Time = ms(100);
/// The number of failed queries that fit in a request's timeout.
const MAX_QUERIES: usize = 10;
/// How long a policy has to refresh those keys once the database has recovered.
const CATCH_UP: Time = secs(300);
/// The most queries that may be in flight: five times what the database completes within the timeout.
const FLOOD: u32 = 500;
const WEB: &str = "web servers";
const DATABASE: &str = "database";

#[derive(Clone, Copy)]
struct Key {
    /// When its latest query was sent. None of them is answered.
    queried: Option<Time>,
    has_copy: bool,
}

impl Key {
    const STALE: Key = Key { queried: None, has_copy: true };

    /// Each query ends before the next miss, so none is ever in flight.
    fn observation(self, now: Time) -> Observation {
        Observation { queries: 0, asked: self.queried.map_or(Time::MAX, |at| now - at), has_copy: self.has_copy }
    }
}

/// A request's miss and, if it sent any queries, its last error.
#[derive(Clone, Copy)]
struct Request {
    miss: (Time, Observation, OnMiss),
    error: Option<(Time, Observation, OnError)>,
}

impl Request {
    fn tell(self, story: &mut Story, outcome: &str) {
        let (at, seen, action) = self.miss;
        let mut event = Event::decision(at, call("on_miss", &seen).returns(format_args!("{action:?}"))).on(WEB);
        if let Some((at, seen, action)) = self.error {
            story.push(event.message(WEB, DATABASE));
            let call = call("on_error", &seen).returns(format_args!("{action:?}"));
            event = Event::decision(at, call).on(WEB).message(DATABASE, WEB);
        }
        story.push(event.then(outcome));
    }
}

/// Handles a miss while the database is down, and also returns whether the request succeeded.
fn miss_in_outage(policy: &mut Answer, key: &mut Key, mut now: Time) -> (Request, bool) {
    let seen = key.observation(now);
    let action = policy.on_miss(&seen);
    let mut request = Request { miss: (now, seen, action), error: None };
    if action != OnMiss::Fetch {
        return (request, action == OnMiss::ServeStale && key.has_copy);
    }
    for _ in 0..MAX_QUERIES {
        key.queried = Some(now);
        now += QUERY_TIME;
        let seen = key.observation(now);
        let action = policy.on_error(&seen);
        request.error = Some((now, seen, action));
        key.has_copy &= action != OnError::Delete;
        if action != OnError::Retry {
            return (request, action == OnError::ServeStale && key.has_copy);
        }
    }
    (request, false)
}

/// Takes the database down for a day. The policy must keep serving requests, and then refresh the entries without
/// flooding the database.
pub(crate) fn first_violation(answer: &dyn Fn() -> Answer) -> Option<Counterexample> {
    let mut policy = answer();
    let mut story = Story::new([WEB, DATABASE]);
    story.push(Event::fault(Time::ZERO, "the database starts to return errors").on(DATABASE));
    story.push(
        Event::new(
            Time::ZERO,
            "a request misses every 5 s, on a key that had a stale entry",
        )
        .on(WEB),
    );

    let mut keys = vec![Key::STALE; KEYS];
    let misses = DAY.as_ns() / INTERVAL.as_ns();
    let (mut failed, mut last_failed) = (0, None);
    for index in 0..misses {
        let key = &mut keys[(index + 1).trailing_zeros() as usize];
        let (request, succeeded) = miss_in_outage(&mut policy, key, INTERVAL * index);
        if index == 0 {
            request.tell(
                &mut story,
                if succeeded {
                    "the request succeeds"
                } else {
                    "the request fails"
                },
            );
        }
        if !succeeded && index >= misses - MEASURED {
            (failed, last_failed) = (failed + 1, Some(request));
        }
    }
    if let Some(request) = last_failed.filter(|_| 2 * failed > MEASURED) {
        request.tell(&mut story, "the request fails");
        let harm = format!("{failed} of the {MEASURED} requests that missed in the last hour");
        story.push(Event::failure(DAY, format!("{harm} have failed")).on(WEB));
        let violation = Violation {
            observed: format!("your policy failed {harm} of a day-long database outage"),
            wanted: "requests must keep succeeding for as long as the database is down",
            ask: "what did the cache hold for those keys when the outage began?",
        };
        return Some(Counterexample::new(
            violation,
            Draft::story("Requests failed during a long outage", story),
        ));
    }

    story.push(Event::new(DAY, "the database recovers, and up to 200 requests miss each second").on(DATABASE));
    let mut random = Stream::new(1, 0);
    let (mut now, mut skipped, mut last_skipped) = (DAY, 0, None);
    while now < DAY + CATCH_UP && !keys.is_empty() {
        // Half of the misses are on other keys, which nobody has queried yet.
        let index = random.below(0, 2 * keys.len() as u64) as usize;
        let seen = keys.get(index).unwrap_or(&Key::STALE).observation(now);
        let action = policy.on_miss(&seen);
        if index < keys.len() && action == OnMiss::Fetch {
            keys.remove(index);
        } else if index < keys.len() {
            (skipped, last_skipped) = (skipped + 1, Some(Request { miss: (now, seen, action), error: None }));
        }
        now += if action == OnMiss::Fetch {
            QUERY_TIME + ms(5)
        } else {
            ms(5)
        };
    }
    let Some(request) = last_skipped.filter(|_| !keys.is_empty()) else {
        return flood(&mut policy, story, now);
    };
    request.tell(
        &mut story,
        &format!("{} misses on the outage's keys have sent no query", grouped(skipped)),
    );
    let harm = format!("{} of the {KEYS} keys that were requested during", keys.len());
    story.push(Event::failure(now, format!("your policy has not refreshed {harm} the outage")).on(WEB));
    let violation = Violation {
        observed: format!(
            "5 minutes after the database recovered, your policy had not refreshed {harm} a day-long outage"
        ),
        wanted: "entries must be refreshed once the database is up, however long it was down",
        ask: "after a very long outage, what makes your policy query those keys again?",
    };
    Some(Counterexample::new(
        violation,
        Draft::story("Entries were not refreshed after a long outage", story),
    ))
}

/// Restores the usual traffic while most entries are still stale. It stops before any query could time out.
fn flood(policy: &mut Answer, mut story: Story, start: Time) -> Option<Counterexample> {
    let mut queries = 0_u32;
    let request = (0..1_000).find_map(|index| {
        let now = start + ms(index);
        if ms(index) >= QUERY_TIME && index % 10 == 0 {
            queries = queries.saturating_sub(1);
        }
        let seen = Observation { queries, ..Key::STALE.observation(now) };
        let action = policy.on_miss(&seen);
        queries += u32::from(action == OnMiss::Fetch);
        (queries > FLOOD).then_some(Request { miss: (now, seen, action), error: None })
    })?;
    let traffic = "the usual traffic returns, and requests miss on 1,000 different stale keys a second";
    story.push(Event::new(start, traffic).on(WEB));
    request.tell(&mut story, "the query joins the queue");
    let harm = "the database has 5 s of work queued, so new queries will time out and refresh nothing";
    story.push(Event::failure(request.miss.0, harm).on(DATABASE));
    let violation = Violation {
        observed: format!("your policy had more than {FLOOD} queries in flight after a day-long database outage"),
        wanted: "the database must not be flooded when it recovers, however long it was down",
        ask: "how many entries are stale after a day, and how many queries can finish before they time out?",
    };
    Some(Counterexample::new(
        violation,
        Draft::story("The database was flooded after a long outage", story),
    ))
}
