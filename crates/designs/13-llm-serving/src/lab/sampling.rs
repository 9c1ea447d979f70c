//! Samples each replica's memory and queue, and the misses that connect them, for the essay's system figures.

mod placement;

use crate::lab::{self, knobs};
use crate::model::policy::Action;
use crate::model::rules::{Placement, Routing};
use crate::model::setup::{QUESTION_TOKENS, RAMP_UP, Setup, TTFT_LIMIT};
use crate::model::system::journal::Entry;
use crate::model::system::{Contents, FleetRun};
use design_kit::journal;
use design_kit::lab::{KnobValues, SEED};
use design_kit::recording::Samples;
use placement::{FOLLOWED, Placements};
use sim::parts::{ratio, slice_at};
use sim::{Time, secs};
use std::collections::BTreeSet;

const STEP: Time = secs(5);
/// The steps that rates, shares and evictions cover: 20 s.
const RECENT_STEPS: usize = 4;
/// The steps over which a replica's tenants are counted: a minute, in which nearly every tenant sends a request.
const TENANT_STEPS: usize = 12;
/// The fleet has a backlog once each replica has this many requests queued, on average.
const BACKLOG: f64 = 5.0;
/// The caches are thrashing once there is a backlog, and this share of the requests miss.
const THRASHING: f64 = 0.3;
/// A replica is short of memory once it has this many tenants for each prefix that it holds.
const MAX_TENANTS_PER_PREFIX: f64 = 1.2;
/// The effect of a crash, or of the full request rate, is plain this long after the warm-up.
const TIME_TO_SETTLE: Time = secs(40);
/// Replicas that have returned have had time to fill their caches after this long.
const TIME_TO_WARM: Time = secs(100);

/// What happened to requests in some period. A request starts when it joins a batch.
#[derive(Clone, Copy, Default)]
struct Traffic {
    rejected: u64,
    started: u64,
    missed: u64,
    late: u64,
    /// The total time to first token of those that started.
    waited: Time,
}

sim::merge!(Traffic { rejected, started, missed, late, waited });

#[derive(Default)]
struct Step {
    traffic: Traffic,
    /// Each request's replica and tenant.
    routes: Vec<(usize, usize)>,
}

/// Each replica's contents, or `None` while it is down.
type Replicas = Vec<Option<Contents>>;

/// Samples the first `until` seconds of the lab's first policy. Rates, shares and evictions are for the 20 s before
/// their frame. Memory is measured in prefixes.
///
/// # Errors
/// Fails if the run ends before then, or if it has a policy or a workload that the samples don't describe.
pub fn sample(values: &KnobValues, until: f64) -> Result<Samples, String> {
    let (setup, routing) = (lab::setup(values), values.get(&knobs::POLICY).build(values));
    if until > setup.end().as_secs() {
        return Err(format!("the run ends before {until} s"));
    }
    if routing.placement == Placement::TenantHash {
        return Err("the samples can’t name this policy; use least, cache or limit".into());
    }
    if setup.hot_share > 0.0 {
        return Err("the averages would hide a hot tenant’s replica; remove hot".into());
    }
    let mut run = FleetRun::new(&setup, Box::new(routing), SEED);
    let contents_at = |step| {
        run.simulation.sim.run_until(STEP * step);
        let holders: Vec<_> = (0..FOLLOWED.len()).map(|tenant| run.holders(tenant)).collect();
        (run.contents(), holders)
    };
    let last = (until / STEP.as_secs()) as u64;
    let ((frames, holders), mut steps) =
        journal::fold(|| (0..=last).map(contents_at).collect::<(Vec<_>, Vec<_>)>(), note);
    steps.resize_with(frames.len(), Step::default);

    let mut samples = Samples::new("s");
    let mut placements = Placements::new(setup.tenants);
    for (step, replicas) in frames.iter().enumerate().skip(1) {
        for (replica, id) in &steps[step - 1].routes {
            placements.note(*replica, id - run.first_tenant_id);
        }
        if step < RECENT_STEPS {
            continue;
        }
        let now = STEP * step as u64;
        let mut traffic = Traffic::default();
        for earlier in &steps[step - RECENT_STEPS..step] {
            traffic.merge(&earlier.traffic);
        }
        samples.frame(now.as_secs());
        add_settings(&mut samples, &setup, routing);
        add_replicas(&mut samples, &setup, &frames[step - RECENT_STEPS], replicas);
        add_tenants(&mut samples, &steps[step.saturating_sub(TENANT_STEPS)..step], replicas);
        add_restarts(&mut samples, &frames[1..=step]);
        placements.add_to(&mut samples, replicas, &holders[step]);
        // The workload's own rate, because a mean over 20 s would lag behind the step up.
        samples.tenths("requests", setup.rate_at(now));
        add_traffic(&mut samples, &traffic);
        add_events(&mut samples, &setup, now, replicas, &traffic);
    }
    Ok(samples)
}

fn note(steps: &mut Vec<Step>, at: Time, entry: &Entry) {
    match *entry {
        Entry::Routed { tenant, action, .. } => {
            let step = slice_at(steps, STEP, at);
            match action {
                Action::Send(replica) => step.routes.push((replica, tenant)),
                Action::Reject => step.traffic.rejected += 1,
            }
        }
        Entry::Started { ttft, is_hit } => {
            let traffic = &mut slice_at(steps, STEP, at).traffic;
            traffic.started += 1;
            traffic.missed += u64::from(!is_hit);
            traffic.late += u64::from(ttft > TTFT_LIMIT);
            traffic.waited += ttft;
        }
        Entry::Completed { .. } | Entry::Incident(_) => {}
    }
}

/// The mean over the replicas that are up.
fn mean(replicas: &Replicas, amount: impl Fn(&Contents) -> u64) -> f64 {
    let live = replicas.iter().flatten();
    ratio(live.clone().map(amount).sum(), live.count() as u64)
}

fn add_settings(samples: &mut Samples, setup: &Setup, routing: Routing) {
    let imbalance = match routing.placement {
        Placement::CacheAware(imbalance) => Some(imbalance),
        Placement::LeastConnections | Placement::TenantHash => None,
    };
    let prefill_ms = |tokens: u64| 1e3 * tokens as f64 / setup.prefill_rate;
    samples.flag("cache_aware", imbalance.is_some());
    samples.whole("imbalance", imbalance.unwrap_or_default().into());
    samples.whole("queue_limit", routing.queue_limit.unwrap_or_default().into());
    samples.whole("tenants", setup.tenants as f64);
    samples.whole("memory", (setup.kv_tokens / setup.prefix_tokens) as f64);
    samples.whole("hit_ms", prefill_ms(QUESTION_TOKENS));
    samples.whole("miss_ms", prefill_ms(setup.prefix_tokens + QUESTION_TOKENS));
    samples.whole("slo", TTFT_LIMIT.as_secs());
}

fn add_replicas(samples: &mut Samples, setup: &Setup, earlier: &Replicas, replicas: &Replicas) {
    let each = || replicas.iter().map(|replica| replica.unwrap_or_default());
    let evicted = earlier.iter().zip(each()).map(|(before, now)| {
        // A crash resets the count.
        now.evictions.saturating_sub(before.unwrap_or_default().evictions)
    });
    samples.counts("evicted", evicted);
    samples.counts("prefixes", each().map(|replica| replica.prefixes));
    samples.counts(
        "running",
        each().map(|replica| replica.private_tokens / setup.prefix_tokens),
    );
    samples.counts("queued", each().map(|replica| replica.queued));
    samples.counts("down", replicas.iter().map(|replica| replica.is_none().into()));
    samples.counts("up", replicas.iter().map(|replica| replica.is_some().into()));
    let live = replicas.iter().flatten().count();
    samples.whole("live", live as f64);
    samples.whole("crashed", (replicas.len() - live) as f64);
}

/// The replicas that are up in the last frame, and were down in an earlier one.
fn add_restarts(samples: &mut Samples, frames: &[Replicas]) {
    let latest = frames[frames.len() - 1].iter().enumerate();
    let was_down = |id: usize| frames.iter().any(|replicas| replicas[id].is_none());
    let restarted = latest.map(|(id, replica)| u64::from(replica.is_some() && was_down(id)));
    samples.counts("restarted", restarted);
}

/// How many tenants each live replica was sent, and how many prefixes it has.
fn add_tenants(samples: &mut Samples, steps: &[Step], replicas: &Replicas) {
    let routes = steps.iter().flat_map(|step| &step.routes);
    let distinct: BTreeSet<_> = routes.filter(|(replica, _)| replicas[*replica].is_some()).collect();
    let needed = ratio(distinct.len() as u64, replicas.iter().flatten().count() as u64).round();
    let cached = mean(replicas, |replica| replica.prefixes).round();
    samples.whole("needed", needed);
    samples.whole("cached", cached);
    samples.flag("too_many", needed > MAX_TENANTS_PER_PREFIX * cached);
}

fn add_traffic(samples: &mut Samples, traffic: &Traffic) {
    let seconds = (STEP * RECENT_STEPS as u64).as_secs();
    for (name, count) in [("rejected", traffic.rejected), ("started", traffic.started)] {
        samples.tenths(name, count as f64 / seconds);
    }
    let wait = ratio(traffic.waited.as_ns(), traffic.started) / 1e9;
    let missing = ratio(traffic.missed, traffic.started);
    samples.tenths("wait", wait);
    samples.flag("wait_too_long", wait > TTFT_LIMIT.as_secs());
    samples.percent("missing", missing);
    samples.flag("many_misses", missing > THRASHING);
    samples.percent(
        "on_time",
        ratio(traffic.started - traffic.late, traffic.started + traffic.rejected),
    );
}

fn add_events(samples: &mut Samples, setup: &Setup, now: Time, replicas: &Replicas, traffic: &Traffic) {
    let has_backlog = mean(replicas, |replica| replica.queued) > BACKLOG;
    let has_crashed = setup.crashed > 0 && now >= setup.warm_up;
    let is_thrashing = has_backlog && ratio(traffic.missed, traffic.started) > THRASHING;
    let back = setup.warm_up + setup.cold_start;
    samples.flag("backlog", has_backlog);
    samples.event("start", true);
    samples.event("full_rate", now >= RAMP_UP);
    samples.event("crashed", has_crashed);
    samples.event("thrashing", is_thrashing);
    samples.event("settled", now >= setup.warm_up + TIME_TO_SETTLE);
    samples.event("returned", has_crashed && now >= back);
    samples.event("warmed", has_crashed && now >= back + TIME_TO_WARM);
}
