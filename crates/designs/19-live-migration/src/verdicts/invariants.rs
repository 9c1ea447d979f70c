//! Tries the timings that a scenario's single run can miss: when a fault ends, and when connections are replaced.

use crate::lab::system_with;
use crate::model::policy::{Runbook, Step};
use crate::model::system::{self, CONNECTION_LIFETIME, Command, Event, Fault, Part, System};
use crate::verdicts::limits;
use crate::verdicts::trial::{FAILED, Run, describe, example};
use design_kit::example::duration;
use design_kit::invariants::{Counterexample, Violation};
use sim::{Time, ns, secs};

const MAX_FAILED: f64 = 500.0;
/// One of the servers replaces its connection every 30 s.
const RECONNECTION_PERIOD: u64 = 30;
/// A longer wait outlasts the clients' retries, whatever the timeout.
const LONGEST_WAIT: Time = secs(25);

/// The first timing with which too many writes fail.
pub(crate) fn first_violation(answer: &dyn Fn() -> Runbook) -> Option<Counterexample> {
    let runbook = answer();
    if let Some(violation) = limits::violation(&runbook) {
        return Some(violation.into());
    }
    let round_trip = failing_run(&runbook, true)?;
    // A failure in the cutover alone has a simpler story.
    Some(explain(&failing_run(&runbook, false).unwrap_or(round_trip)))
}

fn failing_run(runbook: &Runbook, rolls_back: bool) -> Option<Run> {
    let usual = system_with("");
    let timeout = runbook.timeout.min(LONGEST_WAIT);
    let asleep = sleep_between_pauses(runbook);
    let check = |fault, fault_duration, phase: Time| {
        // Connections that the cutover closed together expire together, and this puts that moment in the rollback.
        let age = ns((asleep + phase).as_ns() % CONNECTION_LIFETIME.as_ns());
        let rollback_after = rolls_back.then(|| CONNECTION_LIFETIME - age);
        let system = System { fault: Some(fault), fault_duration, rollback_after, ..usual.clone() };
        let outcome = system::run_with_older_connections(&system, runbook.clone().into(), phase);
        (outcome.latest().failed.round() > MAX_FAILED).then_some(Run { system, outcome })
    };
    [Fault::Stall, Fault::LongTransaction].into_iter().find_map(|fault| {
        // A wait outlasts its fault by a time that depends on the runbook, so every shorter fault is tried too.
        let mut margins = (0..).map(secs).take_while(|margin| *margin < timeout);
        let mut phases = (0..RECONNECTION_PERIOD).step_by(2).map(secs);
        margins
            .find_map(|margin| check(fault, timeout - margin, Time::ZERO))
            .or_else(|| phases.find_map(|phase| check(fault, usual.fault_duration, phase)))
    })
}

/// How long the runbook sleeps between closing connections in the cutover and starting to move writes back.
fn sleep_between_pauses(runbook: &Runbook) -> Time {
    let cutover = runbook.cutover.iter().rev();
    let rollback = runbook.rollback.iter();
    cutover
        .take_while(|step| !matches!(step, Step::Disconnect(_)))
        .chain(rollback.take_while(|step| !matches!(step, Step::Block(_) | Step::PointDns(_))))
        .fold(Time::ZERO, |total, step| match step {
            Step::Sleep(time) => total + *time,
            _ => total,
        })
}

fn explain(run: &Run) -> Counterexample {
    let fault = match run.system.fault {
        Some(Fault::Stall) => "a replication stall",
        _ => "a transaction",
    };
    let mut observed = format!(
        "{} failed in a run with {fault} that lasted {}",
        describe::writes(run.latest().failed),
        duration(run.system.fault_duration)
    );
    if let Some(cause) = describe::failed(run) {
        observed = observed + "; " + &cause;
    }
    let ask = match run.retries_ran_out().and_then(|sample| run.event_at(sample.at)) {
        Some(Event::Finished(Part::OnTimeout)) => "where can these servers write until the next attempt?",
        Some(Event::Began(Part::Cutover | Part::Rollback, Command::Step(step)))
            if !matches!(step, Step::Drain | Step::WaitForBacklog(_)) =>
        {
            "if a wait ends just before the timeout, for how much longer are writes rejected?"
        }
        _ => FAILED.objective.ask,
    };
    let wanted = "at most 500 writes may fail, whenever a fault ends or a server reconnects";
    Counterexample::new(
        Violation { observed, wanted, ask },
        example::of(run, &FAILED.objective).spoiler(),
    )
}
