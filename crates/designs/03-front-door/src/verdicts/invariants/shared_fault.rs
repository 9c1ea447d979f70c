//! Checks weights on a fault that every server shares, at many error rates.
//!
//! Whether weights eject a server near their threshold depends on the noise in its statistics. These cases are short,
//! so they run in the simulator.

use super::story::{BALANCER, SERVERS};
use crate::model::policy::Answer;
use crate::model::system::{System, SystemRun, Totals, ratio};
use crate::verdicts::scenarios;
use crate::verdicts::trial::by_weight;
use crate::verdicts::trial::example::moments::call;
use crate::verdicts::trial::example::seconds::{self, Second};
use design_kit::example::{Draft, Event, Story, duration};
use design_kit::format::{counted, fraction};
use design_kit::invariants::{Counterexample, Fault, Violation, search};
use design_kit::journal;
use sim::{Time, secs};

/// Weights go wrong between two of their own thresholds, which can be as close as 40% and 50%. A few draws from the
/// whole range would often miss that, so the steps are small up to the 50% at which `Fleet::failing` counts a server.
const ERROR_PERCENTAGES: [u64; 14] = [5, 10, 15, 20, 25, 30, 35, 40, 45, 50, 55, 60, 75, 90];

/// Two cases take the ends of the list, and the others take each entry once.
const FAULT: Fault<Case> = Fault {
    cases: 2 + ERROR_PERCENTAGES.len() as u64,
    draw: |draw| Case { error_percentage: draw.one_of(&ERROR_PERCENTAGES), seed: draw.seed() },
};

/// The share of equal weights' successes that a run must keep. The pooled tests require 86% at a shared error rate of
/// 30%, and a single run is noisier.
const MIN_RELATIVE_SUCCESS: f64 = 0.8;

struct Case {
    error_percentage: u64,
    seed: u64,
}

/// Fails weights that do much worse than equal weights.
pub(crate) fn first_violation(answer: &dyn Fn() -> Answer) -> Option<Counterexample> {
    let case = search(&[FAULT], |case| {
        let is_much_worse = case.run(answer).success_rate() < MIN_RELATIVE_SUCCESS * case.equal_success_rate();
        is_much_worse.then_some(case)
    })?;
    Some(case.explain(answer))
}

impl Case {
    /// The health checks stay green, because they are red in every other test with a widespread fault. Measurement
    /// starts once the fault has filled the 10 s of statistics.
    fn system(&self) -> System {
        scenarios::system(&format!("broken=20 fails={} run_lasts=30", self.error_percentage), 15)
    }

    fn run(&self, answer: &dyn Fn() -> Answer) -> Totals {
        SystemRun::new(&self.system(), &mut by_weight(answer), self.seed)
            .finish()
            .totals()
    }

    fn equal_success_rate(&self) -> f64 {
        1.0 - ratio(self.error_percentage, 100)
    }

    fn explain(&self, answer: &dyn Fn() -> Answer) -> Counterexample {
        let (totals, seconds) = journal::fold(|| self.run(answer), seconds::reader(Time::MAX));
        let System { faults, measured_period: (from, end), .. } = self.system();
        let percentage = self.error_percentage;
        let mut story = Story::new([BALANCER, SERVERS]).in_seconds(1);
        let fault = format!("every server starts to fail {percentage}% of its requests, with green health checks");
        story.push(Event::fault(faults[0].from, fault).on(SERVERS));

        // Errors are the same everywhere, so weights can only add rejections and timeouts.
        let during_fault = (0..)
            .map(secs)
            .zip(&seconds)
            .filter(|(at, _)| (faults[0].from..end).contains(at));
        let (moment, lost) = if totals.rejected > totals.timed_out {
            let rejected = fraction(ratio(totals.rejected, totals.requests));
            (
                rejections(during_fault),
                format!("{rejected} were rejected because every weight was zero"),
            )
        } else {
            let timed_out = fraction(ratio(totals.timed_out, totals.requests));
            (
                overload(during_fault),
                format!("{timed_out} timed out at overloaded servers"),
            )
        };
        moment
            .into_iter()
            .flatten()
            .for_each(|event| story.push(event.on(BALANCER)));

        let (succeeded, equal) = (fraction(totals.success_rate()), 100 - percentage);
        let harm = format!(
            "in the last {}, {succeeded} of requests succeeded, and {lost}",
            duration(end - from)
        );
        story.push(Event::failure(end, harm).on(BALANCER));
        let violation = Violation {
            observed: format!(
                "while every server failed {percentage}% of its requests, {succeeded} of requests succeeded, and \
                 {lost}. With equal weights, {equal}% succeed"
            ),
            wanted: "if all servers have the same error rate, you must not do much worse than equal weights",
            ask: "at what error rate do your weights avoid a server, and what stops them from avoiding too many?",
        };
        Counterexample::new(violation, Draft::story("A shared fault was made worse", story))
    }
}

/// The first update that set every weight to 0.
fn rejections<'a>(mut seconds: impl Iterator<Item = (Time, &'a Second)>) -> Option<Vec<Event>> {
    let (at, second) = seconds.find(|(_, second)| second.total().rejections > 0)?;
    let rejected = counted(second.total().rejections, "request");
    Some(vec![
        Event::decision(at, call(&second.weights[0])),
        Event::new(
            at,
            format!("no server has a weight above 0, so in 1 s the load balancer rejects {rejected}"),
        ),
    ])
}

/// The update that sent the most requests to one server, beside the server that got the fewest.
fn overload<'a>(seconds: impl Iterator<Item = (Time, &'a Second)>) -> Option<Vec<Event>> {
    let servers = seconds.flat_map(|(at, second)| (0..second.weights.len()).map(move |server| (at, second, server)));
    let (at, second, busiest) = servers.max_by_key(|(_, second, server)| second.of(*server).requests())?;
    let idlest = (0..second.weights.len()).min_by_key(|server| second.of(*server).requests())?;
    let decision = |server: usize| {
        let requests = counted(second.of(server).requests(), "request");
        Event::decision(at, call(&second.weights[server]))
            .then(&format!("server {server} gets {requests} in the next second"))
    };
    Some(vec![decision(idlest), decision(busiest)])
}
