//! One slow query: how many of its shards have responded, and what the slowest one's replicas are doing.
//!
//! Times are in whole milliseconds since the query arrived, so that the numbers in a frame add up.

use crate::lab::recording::p90_arrival;
use crate::model::policy::Policy;
use crate::model::system::journal::{Movement, Stage};
use crate::model::system::{Cell, CellRun};
use design_kit::journal;
use design_kit::lab::SEED;
use design_kit::recording::Samples;
use sim::Time;
use std::collections::{BTreeMap, BTreeSet};

/// There is a frame for every millisecond until most shards have responded, and fewer after that.
const DETAILED_UNTIL: u32 = 60;
const LATER_STEP: usize = 10;

/// A request to one replica.
#[derive(Clone, Copy)]
struct Request {
    sent: u32,
    /// A request that was cancelled or rejected has no response.
    responded: Option<u32>,
}

#[derive(Clone, Copy)]
struct Shard {
    original: Request,
    hedge: Option<Request>,
}

impl Shard {
    /// When its first response arrives, if any does.
    fn responded(&self) -> Option<u32> {
        let hedge = self.hedge.and_then(|hedge| hedge.responded);
        self.original.responded.into_iter().chain(hedge).min()
    }

    fn is_hedged_by(&self, now: u32) -> bool {
        self.hedge.is_some_and(|hedge| hedge.sent <= now)
    }
}

/// Follows the query that has the p90 latency without hedging. `delay` is the policy's hedge delay, if it hedges.
pub(super) fn sample(cell: &Cell, policy: Box<dyn Policy>, delay: Option<f64>, until: f64) -> Result<Samples, String> {
    if until > cell.deadline.as_ms() {
        return Err(format!("the query ends before {until} ms; raise deadline"));
    }
    let shards = shards_of(cell, policy, p90_arrival(cell));
    let responses: Option<Vec<u32>> = shards.iter().map(Shard::responded).collect();
    let responses = responses.ok_or("the samples cannot show a shard that never responds; raise queue")?;
    let latency = responses.iter().copied().max().unwrap_or_default();
    let slowest = shards.iter().max_by_key(|shard| shard.original.responded);
    let slowest = slowest.expect("a cell has at least one shard");
    if slowest.hedge.is_some_and(|hedge| hedge.responded.is_none()) {
        return Err("the samples cannot show a hedge that is cancelled or rejected; raise slots".into());
    }

    let until = until as u32;
    let regular = (0..DETAILED_UNTIL).chain((DETAILED_UNTIL..=until).step_by(LATER_STEP));
    let late_responses = [Some(slowest.original), slowest.hedge]
        .into_iter()
        .filter_map(|request| request?.responded);
    let times: BTreeSet<u32> = regular.chain(responses.iter().copied()).chain(late_responses).collect();
    let mut samples = Samples::new("ms");
    for &now in times.range(..=until) {
        let is_waiting = |shard: &&Shard| shard.responded() > Some(now);
        let waiting = shards.iter().filter(is_waiting).count();
        let hedged = shards
            .iter()
            .filter(is_waiting)
            .filter(|shard| shard.is_hedged_by(now))
            .count();
        let hedges = shards.iter().filter(|shard| shard.is_hedged_by(now)).count();
        samples.frame(now.into());
        for (name, count) in [
            ("shards", shards.len()),
            ("responded", shards.len() - waiting),
            ("waiting", waiting),
            ("hedged", hedged),
            ("unhedged", waiting - hedged),
            ("hedges", hedges),
        ] {
            samples.whole(name, count as f64);
        }
        samples.whole("waited", now.min(latency).into());
        samples.flag("hedging", delay.is_some());
        samples.whole("delay", delay.unwrap_or_default());
        samples.whole("timer", delay.unwrap_or_default().min(now.into()));
        samples.flag("shared", cell.correlated_share > 0.0);
        samples.whole("whole_request", 100.0);
        add_request(&mut samples, "original", Some(slowest.original), now);
        add_request(&mut samples, "hedge", slowest.hedge, now);
        samples.event("start", true);
        samples.event("hedged", hedges > 0);
        samples.event("one_left", waiting == 1 && is_waiting(&slowest));
        samples.event("done", waiting == 0);
    }
    Ok(samples)
}

/// The requests of the query that arrives at `followed`.
fn shards_of(cell: &Cell, policy: Box<dyn Policy>, followed: Time) -> Vec<Shard> {
    let note = move |requests: &mut BTreeMap<(u64, u32), (bool, Request)>, at: Time, movement: &Movement| {
        // Rounding up keeps a response that arrives just after a hedge out of the frame that sends the hedge.
        let now = (at - followed).as_ms().ceil() as u32;
        match movement.stage {
            Stage::Sent { began, is_hedge } if began == followed => {
                requests.insert(movement.id(), (is_hedge, Request { sent: now, responded: None }));
            }
            Stage::Responded => {
                if let Some((_, request)) = requests.get_mut(&movement.id()) {
                    request.responded = Some(now);
                }
            }
            _ => {}
        }
    };
    let (_, requests) = journal::fold(|| CellRun::new(cell, policy, SEED).finish(), note);
    let originals = requests.iter().filter(|(_, (is_hedge, _))| !is_hedge);
    let with_hedge = |(&(query, machine), &(_, original)): (&(u64, u32), &(bool, Request))| {
        let other_replica = requests.get(&(query, machine ^ 1));
        Shard { original, hedge: other_replica.map(|(_, hedge)| *hedge) }
    };
    originals.map(with_hedge).collect()
}

/// A request's quantities are all zero until it is sent.
fn add_request(samples: &mut Samples, name: &str, request: Option<Request>, now: u32) {
    let request = request.filter(|request| request.sent <= now);
    let (sent, responded) = request.map_or((0, 0), |request| (request.sent, request.responded.unwrap_or_default()));
    let (takes, elapsed) = (responded.saturating_sub(sent), now.min(responded).saturating_sub(sent));
    samples.flag(&format!("{name}_sent"), request.is_some());
    samples.flag(&format!("{name}_pending"), now < responded);
    samples.whole(&format!("{name}_sent_at"), sent.into());
    samples.whole(&format!("{name}_response_at"), responded.into());
    samples.whole(&format!("{name}_takes"), takes.into());
    samples.whole(&format!("{name}_elapsed"), elapsed.into());
    samples.percent(
        &format!("{name}_progress"),
        f64::from(elapsed) / f64::from(takes.max(1)),
    );
}
