//! The cell in a storm: the load on the leaves, a few of their queues, and the responses that come of it.

use crate::model::policy::Policy;
use crate::model::system::journal::{Movement, Stage};
use crate::model::system::{Cell, CellRun, Storm};
use design_kit::journal;
use design_kit::lab::SEED;
use design_kit::recording::Samples;
use sim::parts::{place, ratio};
use sim::{Time, ms};
use std::collections::BTreeMap;

const STEP: Time = ms(100);
const FRAMES_PER_SECOND: usize = 10;
/// How many leaves have their queues sampled. They are the first ones.
const SAMPLED_LEAVES: usize = 4;

/// What happened in the step that ends at a frame.
#[derive(Clone, Copy, Default)]
struct Step {
    originals: u64,
    hedges: u64,
    rejected: u64,
    missed: u64,
    /// The change in the number of originals and of hedges in each sampled queue.
    queued: [[i64; 2]; SAMPLED_LEAVES],
}

#[derive(Default)]
struct Log {
    steps: Vec<Step>,
    /// For each request to a sampled leaf.
    is_hedge: BTreeMap<(u64, u32), bool>,
}

impl Log {
    fn read(&mut self, at: Time, movement: &Movement) {
        let step = place(&mut self.steps, at.as_ns().div_ceil(STEP.as_ns()) as usize);
        match movement.stage {
            Stage::Sent { is_hedge: false, .. } => step.originals += 1,
            Stage::Sent { is_hedge: true, .. } => step.hedges += 1,
            Stage::Rejected => step.rejected += 1,
            Stage::MissedDeadline => step.missed += 1,
            Stage::Queued | Stage::Dequeued | Stage::Responded => {}
        }
        let Some(queue) = step.queued.get_mut(movement.machine() as usize) else {
            return;
        };
        match movement.stage {
            Stage::Sent { is_hedge, .. } => {
                self.is_hedge.insert(movement.id(), is_hedge);
            }
            Stage::Queued => queue[usize::from(self.is_hedge[&movement.id()])] += 1,
            Stage::Dequeued => queue[usize::from(self.is_hedge[&movement.id()])] -= 1,
            Stage::Rejected | Stage::Responded | Stage::MissedDeadline => {}
        }
    }
}

/// A rate, and a count of responses, is for the second before its frame.
pub(super) fn sample(cell: &Cell, policy: Box<dyn Policy>, until: f64) -> Result<Samples, String> {
    let storm = cell
        .storm
        .filter(|storm| until < (storm.from + storm.lasting).as_secs());
    let storm = storm.ok_or_else(|| format!("the storm is over by {until} s; end the figure sooner"))?;
    if 2 * (cell.leaves as usize) < SAMPLED_LEAVES {
        return Err(format!("the samples show {SAMPLED_LEAVES} machines; raise leaves"));
    }
    let mut run = CellRun::new(cell, policy, SEED);
    let responses_by = |frame: u64| {
        run.sim.run_until(STEP * frame);
        let phases = run.totals();
        let complete: u64 = phases.iter().map(|phase| phase.complete).sum();
        [
            complete,
            phases.iter().map(|phase| phase.queries).sum::<u64>() - complete,
        ]
    };
    let frames = 0..=(until * FRAMES_PER_SECOND as f64).round() as u64;
    let (responses, Log { mut steps, .. }) = journal::fold(|| frames.map(responses_by).collect::<Vec<_>>(), Log::read);
    steps.resize(responses.len(), Step::default());

    let mut samples = Samples::new("s");
    for frame in FRAMES_PER_SECOND..steps.len() {
        let earlier = frame - FRAMES_PER_SECOND;
        let [complete, partial] = [0, 1].map(|kind| responses[frame][kind] - responses[earlier][kind]);
        samples.frame(frame as f64 / FRAMES_PER_SECOND as f64);
        samples.whole("complete", complete as f64);
        samples.whole("partial", partial as f64);
        samples.percent("partial_share", ratio(partial, complete + partial));
        add_queues(&mut samples, cell, &steps[..=frame]);
        add_load(
            &mut samples,
            cell,
            storm,
            STEP * frame as u64,
            &steps[earlier + 1..=frame],
        );
    }
    Ok(samples)
}

fn add_queues(samples: &mut Samples, cell: &Cell, so_far: &[Step]) {
    let queued = |leaf: usize, kind: usize| so_far.iter().map(|step| step.queued[leaf][kind]).sum::<i64>() as u64;
    let leaves = || 0..SAMPLED_LEAVES;
    samples.counts("queued_originals", leaves().map(|leaf| queued(leaf, 0)));
    samples.counts("queued_hedges", leaves().map(|leaf| queued(leaf, 1)));
    samples.counts("queued", leaves().map(|leaf| queued(leaf, 0) + queued(leaf, 1)));
    samples.whole("sampled_replicas", SAMPLED_LEAVES as f64);
    samples.whole("queue_limit", cell.queue as f64);
}

fn add_load(samples: &mut Samples, cell: &Cell, storm: Storm, now: Time, last_second: &[Step]) {
    let rate = |count: fn(&Step) -> u64| last_second.iter().map(count).sum::<u64>() as f64;
    let (originals, hedges) = (rate(|step| step.originals), rate(|step| step.hedges));
    let (rejected, missed) = (rate(|step| step.rejected), rate(|step| step.missed));
    let is_storm = now >= storm.from;
    let slowdown = if is_storm { storm.factor } else { 1.0 };
    let machines = f64::from(2 * cell.leaves);
    let capacity = machines * cell.workers as f64 / (slowdown * cell.leaf_times().mean().as_secs());
    for (name, value) in [
        ("replicas", machines),
        ("capacity", capacity),
        ("full_load", 100.0),
        ("originals", originals),
        ("hedges", hedges),
        ("rejected", rejected),
        ("missed", missed),
    ] {
        samples.whole(name, value);
    }
    samples.percent("originals_load", originals / capacity);
    samples.percent("hedges_load", hedges / capacity);
    samples.tenths("slowdown", slowdown);
    samples.flag("storm", is_storm);
    samples.flag("overloaded", originals + hedges > capacity);
    samples.event("start", true);
    samples.event("storm", is_storm);
    samples.event("mostly_hedged", hedges > originals / 2.0);
    samples.event("rejecting", rejected > 0.1 * originals);
    // By now, every response in the last second is to a query that arrived in the storm.
    samples.event("settled", now >= storm.from + cell.deadline + ms(1_000));
}
