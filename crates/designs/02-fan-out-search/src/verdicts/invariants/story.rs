//! Explains a failure in the series of storms.

use super::{MEASURED, RECOVERY, SLOW, STORM, Series, Storm, afterwards, last_storm, storms};
use crate::model::policy::{Action, Observation, Policy};
use crate::model::system::Totals;
use crate::model::system::journal::{Entry, Step};
use crate::verdicts::trial::example::moments::call;
use design_kit::example::{Draft, Event, Story, duration};
use design_kit::format::{counted, fraction};
use design_kit::invariants::{Counterexample, Violation};
use design_kit::journal;
use sim::Time;
use std::ops::Range;

const ROOT: &str = "root";
const LEAVES: &str = "leaves";

pub(super) fn too_many_hedges(policy: Box<dyn Policy>, storm: &Storm, during: &Totals) -> Counterexample {
    let extra = fraction(during.extra());
    let mut story = storms_up_to(storm);
    if let Some(hedge) = Calls::until_end_of(&storm.period, policy).last_hedge {
        story.push(hedge.event());
    }
    let harm = format!("the storm ends, and the root has sent {extra} extra requests during it");
    story.push(Event::failure(storm.period.end, harm).on(ROOT));
    let violation = Violation {
        observed: format!("your policy sent {extra} extra requests during {}", describe(storm)),
        wanted: "extra requests must stay within 8% in every storm",
        ask: "what limits your hedged requests, and does that change in a longer storm, or after earlier ones?",
    };
    Counterexample::new(violation, Draft::story("Too many requests were hedged", story))
}

pub(super) fn still_slow(policy: Box<dyn Policy>, after: &Totals) -> Counterexample {
    let (storm, period) = (last_storm(), afterwards());
    let mut story = storms_up_to(&storm);
    story.push(Event::new(storm.period.end, "the leaves return to their usual speed").on(LEAVES));
    let calls = Calls::until_end_of(&period, policy);
    if let Some(hedge) = calls.last_hedge.filter(|hedge| hedge.at < period.start) {
        story.push(hedge.event().then("the root hedges nothing after this"));
    }
    if let Some(longest) = calls.longest_wait {
        story.push(longest.event());
    }
    let (slow, limit) = (fraction(after.latencies.share_above(SLOW)), duration(SLOW));
    let harm = format!(
        "{slow} of the queries that arrived in the last {} take over {limit}",
        duration(MEASURED)
    );
    story.push(Event::failure(period.end, harm).on(ROOT));
    let hedged = match after.hedges {
        0 => "no requests".into(),
        _ => format!("{} of requests", fraction(after.extra())),
    };
    let violation = Violation {
        observed: format!(
            "{} after {}, your policy hedged {hedged}, and {slow} of queries took over {limit}",
            duration(RECOVERY),
            describe(&storm)
        ),
        wanted: "p99 latency must return to normal after a storm, however many came before it",
        ask: "what does your policy remember from a storm, and what makes it forget?",
    };
    Counterexample::new(violation, Draft::story("Queries stayed slow after a storm", story))
}

fn describe(storm: &Storm) -> String {
    let this = format!("a storm of {}", duration(STORM));
    match storm.earlier {
        0 => this,
        earlier => format!("{this} that followed {}", counted(earlier as u64, "earlier storm")),
    }
}

fn storms_up_to(last: &Storm) -> Story {
    let mut story = Story::new([ROOT, LEAVES]).in_seconds(1);
    for Storm { factor, period, .. } in storms().take(last.earlier + 1) {
        let fault = format!("for {}, every leaf is {factor}× slower than usual", duration(STORM));
        story.push(Event::fault(period.start, fault).on(LEAVES));
    }
    story
}

#[derive(Clone, Copy)]
struct Decision {
    at: Time,
    observation: Observation,
    action: Action,
}

impl Decision {
    fn event(self) -> Event {
        Event::decision(self.at, call(&self.observation, self.action)).on(ROOT)
    }
}

/// The calls that a story can quote.
#[derive(Default)]
struct Calls {
    last_hedge: Option<Decision>,
    /// Of the calls for the queries that arrived in the phase, the first whose request had waited longest.
    longest_wait: Option<Decision>,
}

impl Calls {
    /// Repeats the series with the journal on.
    fn until_end_of(phase: &Range<Time>, policy: Box<dyn Policy>) -> Calls {
        let Range { start, end } = *phase;
        let read = move |calls: &mut Calls, at, entry: &Entry| {
            let Entry::Request { began, step: Step::Decided { observation, action, .. }, .. } = *entry else {
                return;
            };
            let decision = Some(Decision { at, observation, action });
            if action == Action::Hedge {
                calls.last_hedge = decision;
            }
            let is_shorter = |other: Decision| other.observation.waited < observation.waited;
            if began >= start && calls.longest_wait.is_none_or(is_shorter) {
                calls.longest_wait = decision;
            }
        };
        journal::fold(|| Series::new(policy).run.sim.run_until(end), read).1
    }
}
