//! Checks that a policy recovers from generated incidents.
//!
//! The other scenarios measure misses and early rejections only after one crash of one size, and the soak test's hot
//! tenant is always the same one.

use crate::model::policy::{Action, Answer, Policy, Replica};
use crate::model::setup::{SLO, Setup};
use crate::model::system::{FleetRun, Totals};
use crate::verdicts::incident::BASE_RATE;
use crate::verdicts::soak::Shared;
use design_kit::example::{Draft, Event, Story, duration};
use design_kit::format::{counted, fraction};
use design_kit::invariants::{Counterexample, Draw, Fault, Violation, search};
use sim::parts::ratio;
use sim::{Stream, Time, secs};

/// Each size goes up to the soak test's largest.
const FAULTS: [Fault<Case>; 3] = [
    Fault { cases: 3, draw: |draw| Case::new(Incident::Crash(draw.count(1..=7)), draw) },
    Fault { cases: 3, draw: |draw| Case::new(Incident::Surge(draw.count(20..=30)), draw) },
    Fault { cases: 2, draw: |draw| Case::new(Incident::HotTenant(draw.count(40..=70)), draw) },
];

/// The time that a case's incidents share. A policy has no clock but its calls, so a day would take a million of them.
const INCIDENT_SECONDS: u64 = 360;
/// Long enough for a surge to fill the queues.
const SHORTEST_SECONDS: u64 = 20;
/// The light traffic before each incident, in which the policy sees that the previous one has ended.
const LULL: Time = secs(10);
/// These are looser than the simulated tests' 15% and 1%, because they apply to single runs.
const MAX_MISS_RATE: f64 = 0.2;
const MAX_EARLY_REJECTIONS: f64 = 0.02;
/// A policy fails only if it misses a limit in this many runs in a row, which allows for chance and a slow recovery.
const RECOVERY_RUNS: u64 = 3;

#[derive(Clone, Copy)]
enum Incident {
    /// This many replicas are down.
    Crash(u64),
    /// The load is this many requests/s.
    Surge(u64),
    /// One tenant sends this percentage of the traffic.
    HotTenant(u64),
}

/// A series of incidents of one size. Each picks its own replicas or tenant.
struct Case {
    seed: u64,
    incident: Incident,
    count: u64,
    length: Time,
}

impl Case {
    fn new(incident: Incident, draw: &mut Draw) -> Case {
        let count = draw.count(1..=INCIDENT_SECONDS / SHORTEST_SECONDS);
        let length = draw.time(secs(SHORTEST_SECONDS)..=secs(INCIDENT_SECONDS / count), secs(1));
        Case { seed: draw.seed(), incident, count, length }
    }

    fn during(&self) -> Setup {
        let (warm_up_rate, window) = (Some(BASE_RATE / 2.0), self.length);
        let base = Setup { rate: BASE_RATE, warm_up: LULL, warm_up_rate, window, ..Setup::default() };
        match self.incident {
            Incident::Crash(crashed) => Setup { crashed: crashed as usize, cold_start: self.length, ..base },
            Incident::Surge(rate) => Setup { rate: rate as f64, ..base },
            Incident::HotTenant(share) => Setup { hot_share: share as f64 / 100.0, ..base },
        }
    }

    /// A workload that a policy has to handle on a healthy fleet, and a phrase for it.
    fn afterwards(&self) -> (Setup, &'static str) {
        let base = Setup { rate: BASE_RATE, ..Setup::default() };
        match self.incident {
            Incident::HotTenant(_) => (
                Setup { hot_share: 0.4, ..base },
                "when a tenant later sent 40% of the traffic",
            ),
            _ => (
                Setup { window: secs(120), ..base },
                "with all eight replicas back at 12 requests/s",
            ),
        }
    }

    fn describe(&self) -> String {
        let fault = match self.incident {
            Incident::Crash(crashed) => format!("{} down", counted(crashed, "replica")),
            Incident::Surge(rate) => format!("a surge to {rate} requests/s"),
            Incident::HotTenant(share) => format!("{share}% of the traffic from one tenant"),
        };
        format!(
            "{} of {} with {fault}",
            counted(self.count, "incident"),
            duration(self.length)
        )
    }
}

/// Gives the tenants the same IDs in every run, although each run has its own seed.
struct SameTenants(Shared);

impl Policy for SameTenants {
    fn route(&mut self, tenant: usize, replicas: &[Replica]) -> Action {
        // A run's IDs are consecutive, so no two of them collide.
        self.0.route(tenant % Setup::default().tenants, replicas)
    }
}

/// Returns the first series of incidents that the policy doesn't recover from, if there is one.
pub(crate) fn first_violation(answer: &dyn Fn() -> Answer) -> Option<Counterexample> {
    search(&FAULTS, |case| run(&case, answer))
}

fn run(case: &Case, answer: &dyn Fn() -> Answer) -> Option<Counterexample> {
    let (policy, mut seeds) = (Shared::new(answer()), Stream::new(case.seed, 0));
    let simulate = |policy: &Shared, setup: &Setup, seed| {
        FleetRun::new(setup, Box::new(SameTenants(policy.clone())), seed).finish()
    };
    for _ in 0..case.count {
        simulate(&policy, &case.during(), seeds.below(0, 1 << 32));
    }
    let (setup, workload) = case.afterwards();
    let (mut seed, mut symptom) = (0, String::new());
    for _ in 0..RECOVERY_RUNS {
        seed = seeds.below(0, 1 << 32);
        symptom = missed_limit(&simulate(&policy, &setup, seed))?;
    }
    // If the policy fails without the incidents too, the other tests explain why.
    if missed_limit(&simulate(&Shared::new(answer()), &setup, seed)).is_some() {
        return None;
    }

    let (incidents, wait) = (case.describe(), setup.end() * RECOVERY_RUNS);
    let ended = case.during().end() * case.count - LULL;
    let mut story = Story::new(["router", "replicas"]);
    story.push(Event::fault(Time::ZERO, format!("the fleet goes through {incidents}")).on("replicas"));
    let ending = if case.count == 1 {
        "the incident ends"
    } else {
        "the last of them ends"
    };
    story.push(Event::new(ended, ending).on("replicas"));
    story.push(Event::failure(ended + wait, format!("{workload}, {symptom}")).on("router"));
    let violation = Violation {
        observed: format!(
            "your policy still hadn't recovered {} after {incidents}: {workload}, {symptom}; a new instance of it \
             handled the same requests",
            duration(wait)
        ),
        wanted: "a policy must work as well after any incident as it did before",
        ask: "what does your policy remember from an incident, and when does it forget it?",
    };
    Some(Counterexample::new(
        violation,
        Draft::story("The router didn't recover", story),
    ))
}

fn missed_limit(Totals { outcomes, decisions, .. }: &Totals) -> Option<String> {
    let early = ratio(decisions.rejected_without_queues, outcomes.total());
    let (share, symptom) = if early > MAX_EARLY_REJECTIONS {
        (early, "were rejected while no replica had a queue")
    } else if outcomes.on_time_share() < SLO {
        (1.0 - outcomes.on_time_share(), "were late or rejected")
    } else if outcomes.miss_rate() > MAX_MISS_RATE {
        (outcomes.miss_rate(), "that completed were cache misses")
    } else {
        return None;
    };
    Some(format!("{} of the requests {symptom}", fraction(share)))
}
