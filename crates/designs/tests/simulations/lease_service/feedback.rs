//! The operate step's feedback says only what the runs show.

use crate::reports::{seconds_behind_rows, with_example};
use designs::lease_service::policy::{Fence, Rule};
use designs::lease_service::{Observation, Policy, Request, at_most, operate, percent, secs};
use judge::example::Mark;

/// Rejects `number <= highest`, and so every request after a holder's first.
struct EachTokenOnce {
    highest: u64,
}

impl Policy for EachTokenOnce {
    fn goes_on(&mut self, seen: &Observation) -> bool {
        seen.silence < secs(10)
    }

    fn accepts(&mut self, request: &Request) -> bool {
        let is_new = request.number > self.highest;
        self.highest = self.highest.max(request.number);
        is_new
    }
}

#[test]
fn rejections_before_the_pause_are_not_blamed_on_it() {
    for scenario in [operate::the_holder_pauses(), operate::clock_skew()] {
        let trial = scenario.run(|| Box::new(EachTokenOnce { highest: 0 }));
        let report = with_example(|| trial.downtime(at_most(secs(22))).assert_passes());
        assert!(report.title().ends_with("fails even without a fault"), "{report}");
        let events = &report.example.as_ref().unwrap().events;
        assert!(events.iter().all(|event| event.mark != Mark::Fault), "{report}");
        assert!(events.iter().any(|event| event.text.contains("→ false")), "{report}");
    }
}

#[test]
fn downtime_that_needs_the_fault_is_blamed_on_it() {
    let trial = operate::an_election().run(|| Rule::new(secs(3), Fence::ReadsAndWrites).boxed());
    let report = trial.downtime(at_most(secs(1))).report();
    assert!(report.title().ends_with("fails during a leader election"), "{report}");
}

#[test]
fn the_stores_clock_is_shown_on_the_rows_clock() {
    let trial = operate::the_holder_pauses().run(|| Rule::new(secs(10), Fence::Writes).boxed());
    let report = with_example(|| trial.corrupted(at_most(percent(0.1))).assert_passes());
    assert!(
        seconds_behind_rows(&report, "now").iter().all(|lag| *lag == 0.0),
        "{report}"
    );
}

#[test]
fn runs_in_which_writes_never_resume_are_counted() {
    let report = |answer| {
        operate::the_holder_pauses()
            .run(answer)
            .downtime(at_most(secs(1)))
            .report()
    };
    let stuck = report(|| Box::new(EachTokenOnce { highest: 0 }));
    let count = format!(
        "; all {} runs had an incident that ended with nobody writing",
        stuck.runs
    );
    assert!(
        stuck.observed.contains("of downtime per incident") && stuck.observed.ends_with(&count),
        "{stuck}"
    );
    assert_eq!(
        report(|| Rule::new(secs(10), Fence::ReadsAndWrites).boxed()).objectives[0].unfinished,
        None
    );
}
