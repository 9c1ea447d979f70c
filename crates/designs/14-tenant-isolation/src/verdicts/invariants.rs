//! Checks a policy on generated incidents, which cover more time and more history than the runs can.
//!
//! Every incident ends, and its tenant must then be served normally.

pub(crate) mod rules;
mod shard;
mod story;

use crate::model::policy::{Answer, TENANT_IDS};
use crate::model::system::POISON_RATE;
use design_kit::invariants::{Counterexample, Draw, Fault, search};
use shard::{Shard, Traffic};
use sim::{Time, secs};
use story::Scene;

const FAULTS: [Fault<Case>; 17] = [
    Fault { cases: 4, draw: |draw| Case::new(flood(draw, HOUR), draw).after_good_behaviour(draw) },
    Fault { cases: 2, draw: |draw| Case::new(counted_flood(draw, rules::SHORT_FLOOD), draw) },
    Fault { cases: 4, draw: |draw| Case::new(poison(draw, HOUR), draw).after_good_behaviour(draw) },
    Fault { cases: 2, draw: |draw| Case::new(counted_poison(draw), draw) },
    // Poison may leave its shard only at some loads, so these cases are short and many.
    Fault { cases: 12, draw: |draw| Case::new(poison(draw, SHORTEST), draw) },
    Fault { cases: 20, draw: |draw| Case::new(poison_in_an_overload(draw), draw) },
    Fault { cases: 3, draw: |draw| Case::new(overload(draw, HOUR), draw) },
    Fault { cases: 3, draw: |draw| Case::new(import(draw, 50, LONGEST_IMPORT), draw) },
    // After earlier incidents.
    Fault { cases: 4, draw: |draw| Case::new(flood(draw, HOUR), draw).after(&[OWN_FLOOD], draw) },
    Fault { cases: 3, draw: |draw| Case::new(flood(draw, SHORTEST), draw).after(&[OTHER_FLOOD], draw) },
    Fault {
        cases: 6,
        draw: |draw| Case::new(poison(draw, SHORTEST), draw).after(&[OTHER_POISON, OWN_POISON], draw),
    },
    Fault {
        cases: 3,
        draw: |draw| Case::new(overload(draw, SHORTEST), draw).after(&[OTHER_POISON], draw),
    },
    Fault {
        cases: 10,
        draw: |draw| Case::new(import(draw, IMPORT_RATE, SHORTEST), draw).after(&ANY_CAUSE, draw),
    },
    Fault { cases: 2, draw: long_case },
    // These come last because their samples are far apart, and a policy may count each as another incident.
    Fault { cases: 3, draw: |draw| Case::new(flood(draw, LONGEST), draw) },
    Fault { cases: 3, draw: |draw| Case::new(poison(draw, LONGEST), draw) },
    Fault { cases: 3, draw: |draw| Case::new(overload(draw, LONGEST), draw) },
];

/// The kind of an earlier incident, and whether another tenant caused it.
type Cause = (Kind, bool);
const OWN_FLOOD: Cause = (Kind::Flood, false);
const OWN_POISON: Cause = (Kind::Poison, false);
const OTHER_FLOOD: Cause = (Kind::Flood, true);
const OTHER_POISON: Cause = (Kind::Poison, true);
const ANY_CAUSE: [Cause; 4] = [OWN_FLOOD, OWN_POISON, OTHER_FLOOD, OTHER_POISON];

const SECOND: Time = secs(1);
const HOUR: Time = secs(3_600);
const DAY: Time = secs(86_400);
/// The length of the soak test's incidents, so a policy must be able to react within it.
const SHORTEST: Time = secs(10);
/// The task says "an hour or more", so this outlasts a timer of one day.
const LONGEST: Time = secs(30 * 3_600);
/// The task says "several minutes".
const LONGEST_IMPORT: Time = secs(360);
/// The longest flood in which every request is routed, and the most ordinary requests before it. The task states both.
const LONGEST_FULL_FLOOD: Time = secs(300);
const LONGEST_RECORD: u64 = 40_000;
/// The longest that the task lets a policy hold an incident against a tenant. It is also the time between the soak
/// test's incidents.
const MAX_PENALTY: Time = HOUR;
/// The regular requests/s that one worker gets at night.
const NIGHT_RATE: u64 = 40;
/// The regular requests/s that two workers get at record load.
const RECORD_RATE: u64 = 190;
/// The simulated import's requests/s.
const IMPORT_RATE: u64 = 100;
/// The samples that a case's earlier incidents share. Each also routes as many requests at its start, and at its end.
const HISTORY_SAMPLES: u64 = 3_000;

fn lasting(draw: &mut Draw, longest: Time) -> Time {
    draw.time(SHORTEST..=longest, SHORTEST)
}

/// From a rate that overloads the shard by itself, to the soak test's highest.
fn flood(draw: &mut Draw, longest: Time) -> Incident {
    let flood = Incident::new(Kind::Flood, draw.size(300..=1_000), lasting(draw, longest));
    let is_worker_down = draw.one_of(&[false, true]);
    // The soak test's four floods each have 60 requests/s of spare capacity, and this one has no less.
    let highest = if is_worker_down { NIGHT_RATE } else { 140 };
    flood.on(draw.size(NIGHT_RATE..=highest), is_worker_down)
}

/// A policy may count a flood's requests, so this routes all of the brief's flood.
fn counted_flood(draw: &mut Draw, longest: Time) -> Incident {
    Incident::new(Kind::Flood, 400, lasting(draw, longest)).in_full()
}

/// From a trickle, which gives the survivor's queue time to fill, to five times the simulated rate.
fn poison(draw: &mut Draw, longest: Time) -> Incident {
    let poison = Incident::new(Kind::Poison, draw.count(2..=50), lasting(draw, longest));
    Incident { full_time: SECOND, ..poison }.on(draw.size(NIGHT_RATE..=RECORD_RATE), draw.one_of(&[false, true]))
}

/// A policy may count a stranded tenant's requests. This routes up to 12,000 of them, four times as many as a sample.
fn counted_poison(draw: &mut Draw) -> Incident {
    let poison = Incident::new(Kind::Poison, POISON_RATE, lasting(draw, secs(1_200)));
    poison.on(0, false).in_full()
}

fn poison_in_an_overload(draw: &mut Draw) -> Incident {
    Incident { kind: Kind::Poison, rate: POISON_RATE, full_time: SECOND, ..overload(draw, SHORTEST) }
}

/// From about what each survivor gets after a poison tenant at record load, to two workers' share of that load.
fn overload(draw: &mut Draw, longest: Time) -> Incident {
    Incident::new(Kind::Overload, 0, lasting(draw, longest)).on(draw.size(130..=RECORD_RATE), true)
}

/// Up to the simulated rate, which a sample would hide.
fn import(draw: &mut Draw, slowest: u64, longest: Time) -> Incident {
    Incident::new(Kind::Import, draw.count(slowest..=IMPORT_RATE), lasting(draw, longest)).in_full()
}

/// A tenant with a long record sends poison, and later floods for minutes. This reaches the counters that the other
/// cases don't, but it routes so many requests that we can afford only one.
fn long_case(draw: &mut Draw) -> Case {
    let case = Case::new(counted_flood(draw, LONGEST_FULL_FLOOD), draw);
    let poison = Incident::new(Kind::Poison, POISON_RATE, SHORTEST)
        .on(0, false)
        .in_full();
    let history = draw.maybe(|_| History { count: 1, incident: poison, is_by_others: false, gap: MAX_PENALTY });
    Case { history, ordinary_requests: draw.count(0..=LONGEST_RECORD), ..case }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Flood,
    Poison,
    Import,
    /// The regular tenants send more than the shard's surviving worker can complete.
    Overload,
}

#[derive(Clone, Copy)]
struct Incident {
    kind: Kind,
    /// Requests/s from the tenant that causes it.
    rate: u64,
    duration: Time,
    /// Requests/s from the regular tenants that share its shard.
    regular_rate: u64,
    /// Whether one worker's hardware has failed.
    is_worker_down: bool,
    /// Every request is routed for this long at each end of the incident.
    full_time: Time,
    /// About how many requests are routed in between, at most.
    samples: u64,
}

impl Incident {
    /// An incident on a quiet, healthy shard. Its samples are 1.2 s apart if it lasts an hour, and at most 36 s.
    fn new(kind: Kind, rate: u64, duration: Time) -> Incident {
        let full_time = if kind == Kind::Overload {
            rules::OVERLOAD_JUDGED * 2
        } else {
            secs(4)
        };
        let samples = 3_000;
        Incident { kind, rate, duration, regular_rate: NIGHT_RATE, is_worker_down: false, full_time, samples }
    }

    fn on(self, regular_rate: u64, is_worker_down: bool) -> Incident {
        Incident { regular_rate, is_worker_down, ..self }
    }

    fn in_full(self) -> Incident {
        Incident { full_time: self.duration, ..self }
    }
}

/// A series of earlier incidents, each of which ended.
#[derive(Clone, Copy)]
struct History {
    count: u64,
    incident: Incident,
    /// Whether other tenants took turns to cause them.
    is_by_others: bool,
    /// The time from the end of each to the start of the next.
    gap: Time,
}

#[derive(Clone, Copy)]
struct Case {
    seed: u64,
    tenant: usize,
    /// How long the router runs before anything goes wrong.
    uptime: Time,
    /// How many ordinary requests the tenant sends in that time.
    ordinary_requests: u64,
    history: Option<History>,
    incident: Incident,
}

impl Case {
    fn new(incident: Incident, draw: &mut Draw) -> Case {
        Case {
            seed: draw.seed(),
            tenant: draw.count(0..=TENANT_IDS as u64 - 1) as usize,
            // No simulated router is younger than a day.
            uptime: draw.time(DAY..=DAY * 30, DAY),
            ordinary_requests: 0,
            history: None,
            incident,
        }
    }

    /// Up to far more requests than a regular tenant sends in a run.
    fn after_good_behaviour(self, draw: &mut Draw) -> Case {
        Case { ordinary_requests: draw.count(0..=5_000), ..self }
    }

    /// The task sets no bound on how often tenants misbehave.
    fn after(self, causes: &[Cause], draw: &mut Draw) -> Case {
        let count = draw.count(1..=1_000);
        let (kind, is_by_others) = draw.one_of(causes);
        // Each needs enough requests to reach a tenant limit, or to crash both workers.
        let (rate, fewest) = if kind == Kind::Flood {
            (1_000, 10)
        } else {
            (POISON_RATE, 3)
        };
        let samples = (HISTORY_SAMPLES / count).max(fewest);
        let incident = Incident::new(kind, rate, lasting(draw, HOUR)).on(0, false);
        let incident = Incident { full_time: secs(samples) / rate, samples, ..incident };
        // An import shows whether they left a limit behind, so it waits until any penalty must have ended.
        let shortest_gap = if self.incident.kind == Kind::Import {
            MAX_PENALTY
        } else {
            SHORTEST
        };
        let gap = draw.time(shortest_gap..=DAY, SECOND);
        Case { history: Some(History { count, incident, is_by_others, gap }), ..self }
    }
}

/// Returns the first rule that the policy breaks, if there is one.
pub(crate) fn first_violation(answer: &dyn Fn() -> Answer) -> Option<Counterexample> {
    search(&FAULTS, |case| run(case, answer))
}

fn run(case: Case, answer: &dyn Fn() -> Answer) -> Option<Counterexample> {
    let mut shard = Shard::new(answer(), case.seed);
    for nth in 0..case.ordinary_requests {
        shard.now = case.uptime / case.ordinary_requests * nth;
        shard.ordinary_request(case.tenant);
    }
    shard.now = case.uptime;

    if let Some(history) = case.history {
        for nth in 0..history.count {
            let before = (nth > 0).then_some(History { count: nth, ..history });
            let mut earlier = Case { history: before, incident: history.incident, ..case };
            if history.is_by_others {
                (earlier.tenant, earlier.ordinary_requests) = (shard::other_offender(case.tenant, nth), 0);
            }
            let scene = play(&mut shard, earlier);
            if let Some(found) = rules::spilled_poison(&scene) {
                return Some(found);
            }
            let next = shard.now + history.gap;
            if nth + 1 == history.count {
                shard.behave_for(case.tenant, history.gap.min(MAX_PENALTY));
            }
            shard.now = shard.now.max(next);
        }
    }

    let scene = play(&mut shard, case);
    rules::mishandled(&scene)
        .or_else(|| rules::still_blocked(&scene, &mut shard))
        .or_else(|| rules::still_penalised(&scene, &mut shard, answer))
}

/// Routes the case's incident from start to end.
fn play(shard: &mut Shard, case: Case) -> Scene {
    let Incident { kind, rate, duration, regular_rate, is_worker_down, full_time, samples } = case.incident;
    let traffic = Traffic { tenant: case.tenant, rate, is_poison: kind == Kind::Poison, regular_rate };
    shard.restart(is_worker_down);
    if regular_rate > 0 {
        // The queues need time to fill before the incident.
        shard.route_until(shard.now + SECOND * 2, Traffic { rate: 0, ..traffic });
    }
    let (start, end) = (shard.now, shard.now + duration);
    let mut decisions = shard.route_until(end.min(start + full_time), traffic);
    if full_time * 2 < duration {
        decisions.extend(shard.sample_until(end - full_time, duration / samples, traffic));
    }
    decisions.extend(shard.route_until(end, traffic));
    Scene { case, start, end, decisions }
}
