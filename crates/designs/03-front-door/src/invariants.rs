//! Checks weights on made-up faults that last a day, which no affordable run could cover.
//!
//! An answer's only clock is its calls, so no second can be skipped. Weighing every server all day would take 1.7
//! million calls, and a sound answer that takes the fleet's median in each would run out of the interpreter's fuel. So
//! for most of the day, only the faulty servers are weighed every second, and nothing is judged.
//!
//! Requests are split in exact proportion to the weights, and counted in bulk.

use crate::policy::{Answer, Counts, View};
use crate::rules::{effective_weight, weight_inputs};
use crate::system::journal::Weighed;
use crate::trial::example::moments::call;
use design_kit::example::{Draft, Event, Story};
use design_kit::format::{counted, fraction};
use design_kit::invariants::{Counterexample, Violation};
use sim::{Time, ms, secs};
use std::ops::Range;

const SERVERS: usize = 20;
/// Requests per second.
const RATE: f64 = 960.0;
/// The seconds that an answer's statistics cover.
const WINDOW: usize = 10;

const MINUTE: u64 = 60;
const HOUR: u64 = 60 * MINUTE;
const FAULTS_START: u64 = MINUTE;
/// Long enough for a timer of exactly a day to expire before the last hour.
const FAULTS_END: u64 = FAULTS_START + 26 * HOUR;
/// The seconds between whole rounds of calls, for most of the day. An answer that collects a round at a time relies on
/// those, and the 180 calls between them keep one that counts to 20 in step.
const ROUND_PERIOD: u64 = 61;
/// When whole rounds are that rare. It ends a few minutes before the last hour, so that an answer has time to adjust.
const SAMPLED: Range<u64> = 5 * ROUND_PERIOD..1_470 * ROUND_PERIOD;
/// This leaves time for a slow start, or for a backoff with any reasonable cap.
const DEADLINE: u64 = FAULTS_END + HOUR;

/// The limits of the simulated tests with a few failing servers, and after restarts.
const MAX_FAILING_SHARE: f64 = 0.03;
const MIN_RECOVERED_SHARE: f64 = 0.02;

// None is the first or last server, because an answer may take those for the ends of a whole round.
const FAILS_FAST: usize = 4;
const HANGS: usize = 11;
const SLOW: usize = 16;
const FAULTS: [(usize, &str); 3] = [
    (FAILS_FAST, "starts to fail every request in 1 ms"),
    (HANGS, "hangs, and its health check turns red"),
    (SLOW, "starts to take 4× as long"),
];
/// The slow server's capacity in requests per second: eight workers, at 400 ms each.
const SLOW_CAPACITY: u32 = 20;

/// A call for a server's weight.
#[derive(Clone, Copy)]
struct Decision {
    second: u64,
    weighed: Weighed,
    /// The requests that the server got in the following second.
    sent: u32,
}

#[derive(Default)]
struct Server {
    /// The fraction of a request that rounding has left over.
    owed: f64,
    /// Requests that wait for a worker.
    queued: u32,
    /// Requests that will time out in the next second.
    timing_out: u32,
    /// The requests that completed in each of the last seconds.
    recent: [Counts; WINDOW],
    /// Requests sent in the current period: an hour during the faults, and a minute after them.
    sent: u32,
    /// The call in that period that gave it the most requests.
    busiest: Option<Decision>,
    /// The last call before the faults ended that changed its weight.
    changed: Option<Decision>,
}

impl Server {
    /// Handles one second's requests, and returns how many are in flight at the end of it.
    fn serve(&mut self, Decision { second, weighed, sent }: Decision) -> u32 {
        let mut counts = Counts { answers: 0, errors: self.timing_out, time: secs(self.timing_out.into()) };
        // A latency of `None` is a timeout.
        let (latency, succeeds) = match weighed.server.number {
            _ if !(FAULTS_START..FAULTS_END).contains(&second) => (Some(ms(100)), true),
            FAILS_FAST => (Some(ms(2)), false),
            HANGS => (None, false),
            SLOW => {
                self.queued = (self.queued + sent).saturating_sub(SLOW_CAPACITY);
                let latency = ms(400) + secs(self.queued.into()) / u64::from(SLOW_CAPACITY);
                ((latency < secs(1)).then_some(latency), true)
            }
            _ => (Some(ms(100)), true),
        };
        self.timing_out = if latency.is_none() { sent } else { 0 };
        let completed = sent - self.timing_out;
        let time = latency.unwrap_or(Time::ZERO) * u64::from(completed);
        let answers = if succeeds { completed } else { 0 };
        counts.merge(&Counts { answers, errors: completed - answers, time });
        self.recent[second as usize % WINDOW] = counts;
        // By Little's law, the seconds of latency per second are the requests in flight.
        self.timing_out + (time.as_secs() + 0.5) as u32
    }

    fn record(&mut self, decision: Decision) {
        self.sent += decision.sent;
        // Sound weights also take a while to notice a fault, so a call from that time would explain nothing.
        let has_had_time = decision.second >= FAULTS_START + MINUTE;
        if has_had_time && self.busiest.is_none_or(|busiest| decision.sent >= busiest.sent) {
            self.busiest = Some(decision);
        }
        let is_new = |last: Decision| last.weighed.weight.to_bits() != decision.weighed.weight.to_bits();
        if decision.second < FAULTS_END && self.changed.is_none_or(is_new) {
            self.changed = Some(decision);
        }
    }

    /// Its share of the requests in a period of this many seconds.
    fn share(&self, seconds: u64) -> f64 {
        f64::from(self.sent) / (RATE * seconds as f64)
    }
}

/// Fails weights that stop avoiding a failing server, or don't take a server back when it recovers.
pub(crate) fn first_violation(answer: &dyn Fn() -> Answer) -> Option<Counterexample> {
    let mut weights = answer();
    let mut servers: [Server; SERVERS] = Default::default();
    let (mut open, mut counts) = ([0; SERVERS], [Counts::default(); SERVERS]);
    let mut given = [0.0; SERVERS];
    let is_faulty = |number| FAULTS.iter().any(|(faulty, _)| *faulty == number);
    for second in 0..DEADLINE {
        let check = &|number| number != HANGS || !(FAULTS_START..FAULTS_END).contains(&second);
        let (inputs, fleet) = weight_inputs(&View { now: secs(second), in_flight: &open, counts: &counts, check });
        let is_whole_round = !SAMPLED.contains(&second) || second.is_multiple_of(ROUND_PERIOD);
        let mut total = 0.0;
        for (weight, input) in given.iter_mut().zip(&inputs) {
            if is_whole_round || is_faulty(input.number) {
                *weight = weights.weight(input, &fleet);
            }
            total += effective_weight(*weight);
        }
        for (number, server) in servers.iter_mut().enumerate() {
            if total > 0.0 {
                server.owed += RATE * effective_weight(given[number]) / total;
            }
            let weighed = Weighed { server: inputs[number], fleet, weight: given[number] };
            let decision = Decision { second, weighed, sent: server.owed as u32 };
            server.owed -= f64::from(decision.sent);
            open[number] = server.serve(decision);
            counts[number] = Counts::default();
            server.recent.iter().for_each(|recent| counts[number].merge(recent));
            if is_faulty(number) {
                server.record(decision);
            }
        }

        let now = second + 1;
        if now > FAULTS_END && now % MINUTE == 0 {
            let is_left_out = |(number, _): &(usize, _)| servers[*number].share(MINUTE) < MIN_RECOVERED_SHARE;
            let (number, _) = FAULTS.into_iter().find(is_left_out)?;
            if now == DEADLINE {
                return Some(not_taken_back(&servers[number], number));
            }
        } else if now % HOUR == FAULTS_START {
            let (fast, hung) = (&servers[FAILS_FAST], &servers[HANGS]);
            let share = fast.share(HOUR) + hung.share(HOUR);
            if now == FAULTS_END && share > MAX_FAILING_SHARE {
                return Some(not_avoided(if hung.sent > fast.sent { hung } else { fast }, share));
            }
        } else {
            continue;
        }
        for server in &mut servers {
            (server.sent, server.busiest) = (0, None);
        }
    }
    None
}

/// Starts a story with the faults, and the calls for one server.
fn story_of(server: &Server) -> Story {
    let mut story = Story::new(["load balancer", "servers"]).starting_at(secs(FAULTS_START));
    for (number, fault) in FAULTS {
        story.push(Event::fault(secs(FAULTS_START), format!("server {number} {fault}")).on("servers"));
    }
    let sampling = "to save time, the test weighs the other servers only about once a minute for the next 25 hours";
    story.push(Event::new(secs(SAMPLED.start), sampling).on("load balancer"));
    let busiest = server.busiest.map(|busiest| busiest.second);
    let changed = server.changed.filter(|changed| Some(changed.second) != busiest);
    for Decision { second, weighed, sent } in changed.into_iter().chain(server.busiest) {
        let requests = counted(sent.into(), "request");
        let effect = format!("server {} gets {requests} in the next second", weighed.server.number);
        story.push(
            Event::decision(secs(second), call(&weighed))
                .then(&effect)
                .on("load balancer"),
        );
    }
    story
}

fn not_avoided(server: &Server, share: f64) -> Counterexample {
    let share = fraction(share);
    let mut story = story_of(server);
    let harm = format!("in the last hour, {share} of requests went to a failing server");
    story.push(Event::failure(secs(FAULTS_END), harm).on("servers"));
    let violation = Violation {
        observed: format!(
            "a day into a fault, your weights sent {share} of requests to a server that was failing every request"
        ),
        wanted: "errors must stay low however long a few servers keep failing",
        ask: "what changes in your weights as a fault goes on, and has the server changed too?",
    };
    Counterexample::new(violation, Draft::story("Failing servers kept getting traffic", story))
}

fn not_taken_back(server: &Server, number: usize) -> Counterexample {
    let share = fraction(server.share(MINUTE));
    let mut story = story_of(server);
    story.push(Event::new(secs(FAULTS_END), "all three servers recover").on("servers"));
    let harm = format!("server {number} has been healthy for an hour, but got {share} of the last minute's requests");
    story.push(Event::failure(secs(DEADLINE), harm).on("servers"));
    let violation = Violation {
        observed: format!(
            "an hour after server {number} recovered from a day-long fault, your weights gave it {share} of requests. \
             An equal share is 5%"
        ),
        wanted: "a server that recovers must get traffic again, however long its fault lasted",
        ask: "after a long fault, how would your weights find out that the server has recovered, and how soon?",
    };
    Counterexample::new(violation, Draft::story("A recovered server was left out", story))
}
