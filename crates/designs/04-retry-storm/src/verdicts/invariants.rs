//! Checks one process against generated faults, which start later, last longer or recur more often than a simulation
//! can afford. Every fault ends, and the policy must then recover.

pub(crate) mod process;
mod story;

use crate::model::policy::Answer;
use design_kit::format::grouped;
use design_kit::invariants::{Counterexample, Draw, Fault, search};
use process::{Process, SHARDS, TIMEOUT, Tally, Trouble};
use sim::{Time, secs};

const HOUR: Time = secs(3_600);
const DAY: Time = secs(86_400);
/// The period over which a rule is measured. It is also the shortest error burst or shard outage.
const WINDOW: Time = secs(20);
/// The longest error burst that a simulated test has.
const BRIEF: Time = secs(30);
/// The least healthy time before a fault. It fills the policy's counters.
const SOON: Time = secs(10);
/// A day of full traffic would take millions of calls, so a longer fault usually skips time after this.
const SKIP_AFTER: Time = secs(260);
/// The longest fault that is run in full, which the task states. It has 72,000 requests.
const LONGEST_IN_FULL: Time = secs(1_800);
/// The errors during which the task wants requests saved.
const SOME_ERRORS: Trouble = Trouble::Errors(20);

/// The task has only one shard down at a time, and doesn't combine faults. A healthy day costs 35,000 calls of the
/// policy and a brief fault about 6,000, which limits the numbers of cases and of repeats.
const FAULTS: [Fault<Case>; 11] = [
    // Late faults come first. The time that a long fault skips would fill a budget that grows without limit, so its
    // story would blame the wrong cause.
    Fault { cases: 3, draw: |draw| Case::once(draw, DAY, burst) },
    Fault { cases: 5, draw: |draw| Case::once(draw, DAY, slowdown) },
    Fault { cases: 3, draw: |draw| Case::once(draw, HOUR, long_burst) },
    Fault { cases: 3, draw: |draw| Case::once(draw, HOUR, long_errors) },
    Fault { cases: 4, draw: |draw| Case::once(draw, HOUR, long_outage) },
    Fault { cases: 3, draw: |draw| Case::repeated(draw, burst) },
    Fault { cases: 3, draw: |draw| Case::repeated(draw, slowdown) },
    Fault { cases: 3, draw: |draw| Case::repeated(draw, outage) },
    Fault { cases: 2, draw: Case::shards_in_turn },
    Fault { cases: 5, draw: Case::errors_after_other_faults },
    Fault { cases: 2, draw: Case::without_skipping },
];

/// The task limits the load at 90% errors, and a worse burst is no reason to send more.
fn burst(draw: &mut Draw) -> (Trouble, Time) {
    (Trouble::Errors(draw.size(90..=100)), draw.time(WINDOW..=BRIEF, secs(1)))
}

/// From the simulated tests' slowdown to a complete stall. No more work is lost than in the brief's 10 s stall, so the
/// same time is enough to drain the queue.
fn slowdown(draw: &mut Draw) -> (Trouble, Time) {
    let lost = draw.count(30..=100);
    let as_a_stall = draw.time(secs(2)..=secs(10), secs(1));
    (Trouble::Slowdown(lost), as_a_stall * (100 / lost))
}

fn outage(draw: &mut Draw) -> (Trouble, Time) {
    (any_shard(draw), draw.time(WINDOW..=BRIEF, secs(1)))
}

fn long_burst(draw: &mut Draw) -> (Trouble, Time) {
    (Trouble::Errors(draw.count(90..=100)), any_length(draw))
}

fn long_errors(draw: &mut Draw) -> (Trouble, Time) {
    (SOME_ERRORS, any_length(draw))
}

fn long_outage(draw: &mut Draw) -> (Trouble, Time) {
    (any_shard(draw), any_length(draw))
}

fn any_shard(draw: &mut Draw) -> Trouble {
    Trouble::DeadShard(draw.count(0..=SHARDS as u64 - 1) as usize)
}

/// The task doesn't say how long errors or an outage last.
fn any_length(draw: &mut Draw) -> Time {
    draw.time(WINDOW..=DAY, WINDOW)
}

/// Draws what goes wrong, and for how long.
type Kind = fn(&mut Draw) -> (Trouble, Time);

#[derive(Clone, Copy)]
struct Incident {
    /// The healthy time since the process started, or since it recovered from the previous incident.
    after: Time,
    trouble: Trouble,
    lasts: Time,
}

/// The incidents that one instance of the policy handles, in order.
struct Case {
    incidents: Vec<Incident>,
    /// How much of each fault is run before the test skips to its last windows.
    skip_after: Time,
    seed: u64,
}

impl Case {
    fn once(draw: &mut Draw, latest: Time, kind: Kind) -> Case {
        let after = draw.time(SOON..=latest, SOON);
        let (trouble, lasts) = kind(draw);
        Case {
            incidents: vec![Incident { after, trouble, lasts }],
            skip_after: SKIP_AFTER,
            seed: draw.seed(),
        }
    }

    /// A sound breaker may back off further each time that a fault returns quickly, so only the last one can.
    fn repeated(draw: &mut Draw, kind: Kind) -> Case {
        // Ten are enough for a cool-down that doubles and never resets to outgrow the time allowed for recovery.
        let times = draw.count(2..=10) as usize;
        let faults = vec![kind(draw); times];
        let mut case = Case::hourly(draw, faults);
        case.incidents[times - 1].after = draw.time(SOON..=HOUR, SOON);
        case
    }

    fn shards_in_turn(draw: &mut Draw) -> Case {
        let shards = 0..draw.count(2..=SHARDS as u64) as usize;
        Case::hourly(draw, shards.map(|shard| (Trouble::DeadShard(shard), WINDOW)).collect())
    }

    fn errors_after_other_faults(draw: &mut Draw) -> Case {
        let earlier = [burst, slowdown, outage].map(|kind| draw.maybe(kind));
        let faults = earlier.into_iter().flatten().chain([(SOME_ERRORS, WINDOW)]);
        Case::hourly(draw, faults.collect())
    }

    /// Skipping time tests a policy's timers, but hides most failures from its counters. The fault with the fewest
    /// successes comes first, so that a policy's lifetime totals have few to set against its failures.
    fn without_skipping(draw: &mut Draw) -> Case {
        let troubles = [Trouble::Errors(90), any_shard(draw), SOME_ERRORS];
        let faults = troubles.map(|trouble| draw.maybe(|draw| (trouble, draw.time(WINDOW..=LONGEST_IN_FULL, WINDOW))));
        let case = Case::hourly(draw, faults.into_iter().flatten().collect());
        Case { skip_after: LONGEST_IN_FULL, ..case }
    }

    /// Leaves a healthy hour between faults, after which a sound policy no longer holds one against the next.
    fn hourly(draw: &Draw, faults: Vec<(Trouble, Time)>) -> Case {
        let incident = |(trouble, lasts)| Incident { after: HOUR, trouble, lasts };
        let mut incidents = Vec::from_iter(faults.into_iter().map(incident));
        if let Some(first) = incidents.first_mut() {
            first.after = SOON;
        }
        Case { incidents, skip_after: SKIP_AFTER, seed: draw.seed() }
    }
}

/// A way to break the task.
#[derive(Clone, Copy)]
enum Harm {
    /// Over 2.5 attempts per request at 90% errors, the simulated tests' limit, or proportionally more above 90%.
    MultipliesLoad,
    /// While 20% of attempts fail, no request is saved, or over 20% are rejected, which no retries can make up for.
    SavesNothing,
    /// Over 20% of the requests for healthy shards are rejected. The simulated test has more data, and allows 5%.
    RejectsHealthyShards,
    /// The queue outlasts a stall or slowdown.
    StaysOverloaded,
    /// Over 1% of requests are still rejected after the fault, which misses the SLO.
    KeepsRejecting,
    /// After the fault, most lost attempts are no longer hidden, or none of this shard's are.
    StopsHidingLosses(Option<usize>),
    /// At low traffic, over 3% of requests fail or are slow. The simulated test lets 2% fail, and the rest is for noise.
    FailsWhenQuiet,
}

/// The harm, and the measurements that show it.
type Finding = (Harm, Tally);

fn harm_during(trouble: Trouble, tally: &Tally) -> Option<Harm> {
    let rejects_many = 5 * tally.rejected() > tally.requests;
    match trouble {
        Trouble::Errors(percent @ 90..) if 2 * 90 * tally.attempts > 5 * percent * tally.requests => {
            Some(Harm::MultipliesLoad)
        }
        SOME_ERRORS if tally.saved == 0 || rejects_many => Some(Harm::SavesNothing),
        Trouble::DeadShard(_) if rejects_many => Some(Harm::RejectsHealthyShards),
        _ => None,
    }
}

/// Runs a fault, and judges its first and last windows.
fn endure(process: &mut Process, Incident { trouble, lasts, .. }: Incident, skip_after: Time) -> Option<Finding> {
    process.start(trouble, lasts);
    let mut tally = process.run(lasts.min(WINDOW));
    // Saved-up retries are spent at once, so a longer measurement would hide them.
    if let Some(harm @ Harm::MultipliesLoad) = harm_during(trouble, &tally) {
        return Some((harm, tally));
    }
    // Two windows follow any skip, so that the last one sees nothing that was decided before it.
    let ending = (lasts - WINDOW).min(WINDOW * 2);
    process.run((lasts - ending).min(skip_after) - WINDOW);
    process.skip(lasts - ending - skip_after);
    process.run(ending - WINDOW);
    if ending > Time::ZERO {
        tally = process.run(ending.min(WINDOW));
    }
    // One bad window may be noise, or a policy that is still adapting, so the fault continues to confirm it. Random
    // errors take longest, because they can open a few sound breakers at once, for a minute each.
    if harm_during(trouble, &tally).is_some() {
        tally = process.run(secs(if trouble == SOME_ERRORS { 600 } else { 120 }));
    }
    harm_during(trouble, &tally).map(|harm| (harm, tally))
}

/// The time that the simulated tests allow for recovery from a stall.
const DRAIN_TIME: Time = secs(140);
/// The full traffic that a policy gets after its cool-down, to probe a shard and earn its retries back.
const RAMP_UP: Time = secs(600);

/// Ends a fault, and waits for the policy to recover.
fn recover(process: &mut Process, incident: Incident) -> Option<Finding> {
    process.end();
    if let overloaded @ (Harm::StaysOverloaded, _) = watch(process, DRAIN_TIME)? {
        return Some(overloaded);
    }
    // The task doesn't limit a cool-down, so it may last an hour, or have grown to twice the fault's length.
    process.idle(HOUR.max(incident.lasts * 2));
    watch(process, RAMP_UP)
}

/// Loses 2% of attempts until the policy is back to normal, or its time is up.
fn watch(process: &mut Process, limit: Time) -> Option<Finding> {
    let deadline = process.clock() + limit;
    let mut has_hidden = [false; SHARDS];
    loop {
        let tally = process.run_with_losses(WINDOW);
        for (has_hidden, hidden) in has_hidden.iter_mut().zip(tally.hidden) {
            *has_hidden |= hidden > 0;
        }
        let harm = if tally.backlog > TIMEOUT * 2 {
            Harm::StaysOverloaded
        } else if 100 * tally.rejected() > tally.requests {
            Harm::KeepsRejecting
        } else if tally.exposed > tally.hidden.iter().sum() {
            Harm::StopsHidingLosses(None)
        } else {
            let shard = has_hidden.iter().position(|has_hidden| !has_hidden)?;
            Harm::StopsHidingLosses(Some(shard))
        };
        if process.clock() >= deadline {
            return Some((harm, tally));
        }
    }
}

fn run(case: Case, policy: Answer) -> Option<Counterexample> {
    let mut process = Process::new(policy, case.seed);
    case.incidents.into_iter().find_map(|incident| {
        process.idle(incident.after - SOON);
        process.run(SOON);
        let (harm, tally) =
            endure(&mut process, incident, case.skip_after).or_else(|| recover(&mut process, incident))?;
        Some(story::tell(&process, harm, &tally))
    })
}

/// The light, lossless traffic in `recover` would end a cool-down that every rejection or timeout restarts. Full traffic
/// doesn't, but an hour of it costs 300,000 calls, so only these faults have it. A simulated test covers error bursts.
const UNDER_STEADY_TRAFFIC: [(Trouble, Time); 2] =
    [(Trouble::DeadShard(0), secs(120)), (Trouble::Slowdown(100), secs(10))];

fn run_under_steady_traffic((trouble, lasts): (Trouble, Time), policy: Answer) -> Option<Counterexample> {
    let mut process = Process::new(policy, 0);
    process.run(SOON);
    process.start(trouble, lasts);
    process.run(lasts);
    process.end();
    let (harm, tally) = watch(&mut process, HOUR + RAMP_UP)?;
    Some(story::tell(&process, harm, &tally))
}

/// The simulated test at low traffic is too short to use up the retries that a policy starts with.
fn quiet_day(policy: Answer) -> Option<Counterexample> {
    let tally = Process::new(policy, 0).idle_with_losses(DAY);
    let fails_many = 100 * (tally.rejected() + tally.exposed) > 3 * tally.requests;
    fails_many.then(|| story::tell_quiet_day(&tally))
}

pub(crate) fn first_violation(answer: &dyn Fn() -> Answer) -> Option<Counterexample> {
    let steady = |fault| run_under_steady_traffic(fault, answer());
    search(&FAULTS, |case| run(case, answer()))
        .or_else(|| UNDER_STEADY_TRAFFIC.into_iter().find_map(steady))
        .or_else(|| quiet_day(answer()))
}

/// Warns of a lasting load that the task allows, but that is over 10% above the dependency's capacity.
pub(crate) fn load_above_capacity(answer: &dyn Fn() -> Answer) -> Option<String> {
    let mut process = Process::new(answer(), 0);
    process.run(SOON);
    process.start(Trouble::Errors(90), BRIEF * 2);
    // A sound policy may first spend the retries that it has saved up.
    process.run(BRIEF);
    let Tally { attempts, requests, .. } = process.run(BRIEF);
    let load = 400 * attempts / requests;
    (load > 550).then(|| {
        format!(
            "After 30 s of 90% errors, ten processes with this policy still send about {} attempts/s to a dependency \
             that can complete 500. That is within the limit, and these errors cost it no work. If overload had caused \
             them, what would reduce your retries?",
            grouped((load + 5) / 10 * 10)
        )
    })
}
