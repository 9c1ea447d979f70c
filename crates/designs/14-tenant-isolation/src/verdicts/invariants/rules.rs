//! The task's rules. Each returns a counterexample if the policy broke it.
//!
//! Their tolerances are far wider than the simulated tests' limits, so that chance can't fail a sound policy.

use super::shard::{Decision, REGULAR_INTERVAL, SAMPLE_INTERVAL, Shard, bystander};
use super::story::{Failure, Scene};
use super::{Case, DAY, IMPORT_RATE, Incident, Kind, MAX_PENALTY, play};
use crate::model::policy::{Answer, Route};
use crate::model::system::{Fault, SERVICE_TIME, System};
use design_kit::example::duration;
use design_kit::invariants::Counterexample;
use judge::Percent;
use sim::{Stream, Time, secs};

/// A flood is judged on its last seconds, when the policy has had as long again to react to its full rate.
const FLOOD_JUDGED: Time = secs(2);
/// So is an overload, but for longer, because a few slow requests can make a long queue time out for a second or two.
pub(super) const OVERLOAD_JUDGED: Time = secs(5);
/// The task lets a flooding tenant go unserved for this long.
const MAX_BLOCK: Time = secs(60);
/// That must also cover this many calls, which random shedding doesn't reject in a row.
const MIN_BLOCKED_CALLS: usize = 200;
const IMPORT_WINDOW: Time = secs(10);
/// The longest first flood after which a token bucket has only [`GRACE_PERIOD`] to refill.
pub(super) const SHORT_FLOOD: Time = secs(60);
const GRACE_PERIOD: Time = secs(10);
/// The ordinary requests that show whether a tenant is served again.
const ORDINARY_REQUESTS: usize = 100;
/// Few enough requests at once that they don't look like a new flood.
const BURST: usize = 4;

const CONTAIN: (&str, &str) = (
    "a policy must contain every incident, at any load and for as long as it lasts",
    "if nobody has ended the incident yet, what happens to the other tenants?",
);
const FORGIVE: (&str, &str) = (
    "a tenant must be served normally once an incident is over",
    "when does what your policy remembers about a tenant expire?",
);

fn failed(decisions: &[Decision]) -> Vec<Decision> {
    decisions.iter().copied().filter(|each| !each.succeeds()).collect()
}

/// Checks the rules that apply while the scene's incident lasts.
pub(super) fn mishandled(scene: &Scene) -> Option<Counterexample> {
    match scene.case.incident.kind {
        Kind::Flood => uncontained_flood(scene).or_else(|| starved_flood(scene)),
        Kind::Poison => spilled_poison(scene),
        Kind::Import => throttled_import(scene),
        Kind::Overload => collapse(scene),
    }
}

fn uncontained_flood(scene: &Scene) -> Option<Counterexample> {
    let (own, regular) = scene.split(scene.end - FLOOD_JUDGED..scene.end);
    let failed = failed(&regular);
    if 4 * failed.len() <= regular.len() {
        return None;
    }
    let admitted = own.iter().find(|each| each.worker().is_some());
    let damage = format!(
        "{} of the other tenants' {} requests failed in the last {} of the flood",
        failed.len(),
        regular.len(),
        duration(FLOOD_JUDGED)
    );
    let quoted = admitted.into_iter().chain(failed.first()).copied().collect();
    Some(scene.tell(Failure { title: "A flood hurt its neighbours", rule: CONTAIN, quoted, at: scene.end, damage }))
}

fn starved_flood(scene: &Scene) -> Option<Counterexample> {
    // A penalty for an earlier incident may still be running.
    let penalty = scene
        .case
        .history
        .map_or(Time::ZERO, |history| MAX_PENALTY - history.gap.min(MAX_PENALTY));
    let (own, _) = scene.split(scene.start + penalty..scene.end);
    let (first, last) = own.split(|each| each.succeeds()).find_map(|blocked| {
        let first = *blocked.first()?;
        let is_too_long = |each: &&Decision| each.request.now >= first.request.now + MAX_BLOCK;
        Some((first, *blocked.iter().skip(MIN_BLOCKED_CALLS).find(is_too_long)?))
    })?;
    Some(scene.tell(Failure {
        title: "A flooding tenant got no service",
        rule: (
            "a flooding tenant must get some service every minute, however long its flood lasts",
            "who would have been harmed if some of those requests had run?",
        ),
        quoted: vec![first, last],
        at: last.request.now,
        damage: format!(
            "your policy served none of the tenant's requests for {}",
            duration(last.request.now - first.request.now)
        ),
    }))
}

pub(super) fn spilled_poison(scene: &Scene) -> Option<Counterexample> {
    if scene.case.incident.kind != Kind::Poison {
        return None;
    }
    let (own, _) = scene.split(scene.start..scene.end);
    let index = own.iter().position(|each| each.route == Route::Elsewhere)?;
    let shown = (0..=index).filter(|&nth| nth + 1 >= index || own[nth].worker().is_some());
    Some(scene.tell(Failure {
        title: "Poison left its shard",
        rule: CONTAIN,
        quoted: shown.map(|nth| own[nth]).collect(),
        at: own[index].request.now,
        damage: "your policy sent a poison request outside its shard, where it crashed another worker".into(),
    }))
}

fn throttled_import(scene: &Scene) -> Option<Counterexample> {
    let windows = scene.case.incident.duration.as_ns() / IMPORT_WINDOW.as_ns();
    (1..=windows)
        .map(|nth| scene.start + IMPORT_WINDOW * nth)
        .find_map(|at| {
            let (own, _) = scene.split(at - IMPORT_WINDOW..at);
            let failed = failed(&own);
            (10 * failed.len() > own.len()).then(|| {
                scene.tell(Failure {
                    title: "An import was throttled",
                    rule: (
                        "an import must be able to use spare capacity for as long as there is some",
                        "why did your policy reject requests that the workers had room for?",
                    ),
                    quoted: vec![failed[0]],
                    at,
                    damage: format!(
                        "{}% of the import's requests failed between {} and {}, despite spare capacity",
                        100 * failed.len() / own.len(),
                        duration(at - IMPORT_WINDOW - scene.start),
                        duration(at - scene.start)
                    ),
                })
            })
        })
}

fn collapse(scene: &Scene) -> Option<Counterexample> {
    let (_, regular) = scene.split(scene.end - OVERLOAD_JUDGED..scene.end);
    let (failed, capacity) = (
        failed(&regular),
        (OVERLOAD_JUDGED.as_ns() / SERVICE_TIME.as_ns()) as usize,
    );
    let succeeded = regular.len() - failed.len();
    if 2 * succeeded >= capacity {
        return None;
    }
    // A request that timed out says more than one that was rejected.
    let quoted = failed
        .iter()
        .min_by_key(|each| each.worker().is_none())
        .into_iter()
        .copied()
        .collect();
    let damage = format!(
        "{succeeded} of {} requests succeeded in the last {} of the overload, when the worker could complete {capacity}",
        regular.len(),
        duration(OVERLOAD_JUDGED)
    );
    let title = "A worker's capacity was wasted";
    Some(scene.tell(Failure { title, rule: CONTAIN, quoted, at: scene.end, damage }))
}

/// Takes the `shard` from the end of the incident to the end of the longest penalty.
pub(super) fn still_blocked(scene: &Scene, shard: &mut Shard) -> Option<Counterexample> {
    let (case, incident) = (scene.case, scene.case.incident);
    let is_minor = incident.kind == Kind::Flood && incident.duration <= SHORT_FLOOD && case.history.is_none();
    let mut waits = is_minor.then_some(GRACE_PERIOD).into_iter().chain([MAX_PENALTY]);
    waits.find_map(|wait| {
        shard.behave_for(case.tenant, scene.end + wait - shard.now);
        let ordinary = [(); ORDINARY_REQUESTS].map(|()| {
            let decision = shard.ordinary_request(case.tenant);
            shard.now += REGULAR_INTERVAL;
            decision
        });
        let failed = failed(&ordinary);
        (10 * failed.len() > ORDINARY_REQUESTS).then(|| {
            let damage = format!(
                "{} after the incident ended, {} of the tenant's next {ORDINARY_REQUESTS} requests failed, although \
                 its workers were lightly loaded",
                duration(wait),
                failed.len()
            );
            let title = "A tenant stayed blocked";
            scene.tell(Failure { title, rule: FORGIVE, quoted: vec![failed[0]], at: shard.now, damage })
        })
    })
}

/// Finds a penalty that applies only on a busy shard, or only to concurrent requests.
pub(super) fn still_penalised(scene: &Scene, shard: &mut Shard, answer: &dyn Fn() -> Answer) -> Option<Counterexample> {
    let quoted = worse_than_a_bystander(shard, scene.case)?;
    // A policy that prefers some IDs from the start isn't holding the incident against this one.
    let mut fresh = Shard::new(answer(), scene.case.seed);
    fresh.now = shard.now;
    worse_than_a_bystander(&mut fresh, scene.case).is_none().then(|| {
        let damage = format!(
            "more than {} after the incident ended, your policy served clearly fewer of the tenant's requests than \
             another tenant's, at the same loads",
            duration(MAX_PENALTY)
        );
        scene.tell(Failure { title: "A tenant kept its penalty", rule: FORGIVE, quoted, at: shard.now, damage })
    })
}

/// Has the tenant and a bystander send the same bursts at a range of loads. If the tenant clearly fares worse, returns a
/// pair of requests that shows it.
fn worse_than_a_bystander(shard: &mut Shard, Case { tenant, seed, .. }: Case) -> Option<Vec<Decision>> {
    let mut random = Stream::new(seed, 1);
    let (mut worse, mut better, mut example) = (0_u64, 0_u64, Vec::new());
    for round in 0..400 {
        // Most policies treat the two exactly alike.
        if round == 50 && worse == 0 {
            break;
        }
        let shorter = random.below(0, 60);
        let mut backlogs = [shorter, shorter + random.below(0, 8)];
        backlogs.rotate_left(random.below(0, 2) as usize);
        // Two workers can split a burst between them, which hides a lower limit on the tenant's requests at each.
        let is_worker_down = round % 2 == 1;
        let (mut tenants, first) = ([tenant, bystander(tenant)], random.below(0, 2) as usize);
        tenants.rotate_left(first);
        let mut bursts = tenants.map(|each| {
            shard.now += SAMPLE_INTERVAL;
            shard.burst(each, BURST, backlogs, is_worker_down)
        });
        bursts.rotate_left(first);
        let [own, other] = bursts;
        match own
            .iter()
            .zip(&other)
            .find(|(own, other)| own.succeeds() != other.succeeds())
        {
            Some((own, _)) if own.succeeds() => better += 1,
            Some((&own, &other)) => (worse, example) = (worse + 1, vec![own, other]),
            None => {}
        }
    }
    // A sign test at five standard deviations, because a policy that sheds at random also disagrees with itself.
    (worse.saturating_sub(better).pow(2) > 25 * (worse + better)).then_some(example)
}

/// The coarse model's result for one incident, which a test compares with the simulator's.
#[derive(Debug)]
pub struct CoarseOutcome {
    /// The share of an import's requests that failed, or else of the regular requests in the incident's last 2 s.
    pub failed: Percent,
    /// Whether the policy broke no rule during the incident.
    pub passes: bool,
}

/// Runs the shard that the system's fault strikes in the coarse model.
pub fn coarse_outcome(system: &System, policy: Answer, seed: u64) -> CoarseOutcome {
    let (kind, rate) = match (system.fault, system.flood_rate as u64) {
        (Fault::Flood, rate @ ..=IMPORT_RATE) => (Kind::Import, rate),
        (Fault::Flood, rate) => (Kind::Flood, rate),
        (Fault::Hardware, _) => (Kind::Overload, 0),
        (fault, _) => panic!("{fault:?} has no share of failed requests to compare"),
    };
    let regular_rate = (2.0 * system.utilisation / SERVICE_TIME.as_secs()).round() as u64;
    let mut incident = Incident::new(kind, rate, system.duration).on(regular_rate, kind == Kind::Overload);
    if kind == Kind::Import {
        incident = incident.in_full();
    }
    let case = Case { seed, tenant: 0, uptime: DAY, ordinary_requests: 0, history: None, incident };
    let scene = play(&mut Shard::new(policy, seed), case);
    let judged = match kind {
        Kind::Import => scene.split(scene.start..scene.end).0,
        _ => scene.split(scene.end - FLOOD_JUDGED..scene.end).1,
    };
    CoarseOutcome {
        failed: Percent::of(failed(&judged).len() as f64 / judged.len() as f64),
        passes: mishandled(&scene).is_none(),
    }
}
