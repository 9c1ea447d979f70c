//! Explains a failure in a made-up case.

use super::cluster::{Decision, ROUND_PERIOD, Server, Symptom};
use super::{Incident, MINUTE, RECOVERY};
use crate::verdicts::trial::example::moments::call;
use design_kit::example::{Draft, Event, Story, duration};
use design_kit::format::{counted, fraction};
use design_kit::invariants::{Counterexample, Violation};
use sim::Time;
use std::ops::Range;

pub(super) const BALANCER: &str = "load balancer";
pub(super) const SERVERS: &str = "servers";

/// The incidents of a case so far.
pub(super) struct History {
    story: Story,
    incidents: u64,
    /// When the latest incident starts and ends.
    latest: Range<Time>,
}

impl History {
    pub(super) fn new() -> History {
        History { story: Story::new([BALANCER, SERVERS]), incidents: 0, latest: Range::default() }
    }

    pub(super) fn begin(&mut self, incident: &Incident, now: Time) {
        for (servers, symptom) in &incident.faults {
            let (first, last) = (servers.start, servers.end - 1);
            let servers = match last - first {
                0 => format!("server {first}"),
                1 => format!("servers {first} and {last}"),
                _ => format!("servers {first} to {last}"),
            };
            let (effect, check_ok) = match *symptom {
                Symptom::FailsFast { check_ok } => ("fails in 1 ms", check_ok),
                Symptom::Hangs { check_ok } => ("hangs", check_ok),
                Symptom::Slow => ("takes 4× as long", true),
            };
            let (lasts, colour) = (duration(incident.lasts), if check_ok { "green" } else { "red" });
            let fault = format!("for {lasts}, every request to {servers} {effect}, with {colour} health checks");
            self.story.push(Event::fault(now, fault).on(SERVERS));
        }
        self.incidents += 1;
        self.latest = now..now + incident.lasts;
    }

    pub(super) fn note_sampling(&mut self, sampled: Range<Time>) {
        if !sampled.is_empty() {
            let period = duration(sampled.end - sampled.start);
            let note =
                format!("to save time, the test weighs the other servers only every {ROUND_PERIOD} s for {period}");
            self.story.push(Event::new(sampled.start, note).on(BALANCER));
        }
    }

    pub(super) fn not_avoided(mut self, server: &Server, number: usize, judged: Time) -> Counterexample {
        let (share, fault) = (fraction(server.share(judged)), self.latest_fault());
        self.quote(server.busiest);
        let harm = format!(
            "in the last {}, server {number} got {share} of requests",
            duration(judged)
        );
        self.story
            .push(Event::failure(self.latest.end, harm + ", and failed them all").on(SERVERS));
        let period = if judged < self.latest.end - self.latest.start {
            format!("in the last {} of", duration(judged))
        } else {
            "during".into()
        };
        let violation = Violation {
            observed: format!(
                "{period} {fault}, your weights sent {share} of requests to server {number}, which was failing every \
                 request"
            ),
            wanted: "errors must stay low whenever a few servers fail, however long that lasts",
            ask: "what do your weights do about a failing server, and does that change with time or with earlier faults?",
        };
        Counterexample::new(
            violation,
            Draft::story("A failing server kept getting traffic", self.story),
        )
    }

    pub(super) fn not_taken_back(mut self, server: &Server, number: usize) -> Counterexample {
        let (share, fault, waited) = (fraction(server.share(MINUTE)), self.latest_fault(), duration(RECOVERY));
        self.quote(server.changed);
        self.quote(server.busiest);
        self.story
            .push(Event::new(self.latest.end, "every server is healthy again").on(SERVERS));
        let harm =
            format!("server {number} has been healthy for {waited}, but got {share} of the last minute's requests");
        self.story
            .push(Event::failure(self.latest.end + RECOVERY, harm).on(SERVERS));
        let violation = Violation {
            observed: format!(
                "{waited} after server {number} recovered from {fault}, your weights gave it {share} of requests. An \
                 equal share is 5%"
            ),
            wanted: "a server that recovers must get traffic again, however long or often it has failed",
            ask: "how would your weights find out that the server has recovered, and how soon?",
        };
        Counterexample::new(violation, Draft::story("A recovered server was left out", self.story))
    }

    fn latest_fault(&self) -> String {
        let fault = format!("a fault of {}", duration(self.latest.end - self.latest.start));
        match self.incidents - 1 {
            0 => fault,
            earlier => format!("{fault} that followed {}", counted(earlier, "earlier incident")),
        }
    }

    fn quote(&mut self, decision: Option<Decision>) {
        if let Some(Decision { at, weighed, sent }) = decision {
            let requests = counted(sent.into(), "request");
            let effect = format!("server {} gets {requests} in the next second", weighed.server.number);
            self.story
                .push(Event::decision(at, call(&weighed)).then(&effect).on(BALANCER));
        }
    }
}
