//! Samples the fleet and one shard's three nodes, while the controller repairs a mass hang.

use crate::model::policy::State;
use crate::model::rules::Rules;
use crate::model::system::{INCIDENT_START, NODES, System, SystemRun, minutes};
use design_kit::lab::SEED;
use design_kit::recording::Samples;
use sim::secs;

/// The followed shard's nodes, in the order of their first repairs.
const PLACES: [&str; 3] = ["first", "second", "last"];

/// What the picture says about a node. In a hang, a node passes its check exactly when it is serving.
#[derive(Clone, Copy, PartialEq)]
enum Status {
    Healthy,
    Hung,
    Rebooting,
    Replacing,
    Replaced,
}

const STATUSES: [(Status, &str); 5] = [
    (Status::Healthy, "healthy"),
    (Status::Hung, "hung"),
    (Status::Rebooting, "rebooting"),
    (Status::Replacing, "replacing"),
    (Status::Replaced, "replaced"),
];

/// The state in one minute, after the controller's decisions.
struct Frame {
    statuses: [Status; NODES],
    /// The nodes that have a replica of the followed shard on their disks.
    holders: Vec<usize>,
    lost: u32,
    /// Whether every node that hung in the incident has served again. A few others fail on any day.
    has_recovered: bool,
}

/// Follows a shard whose three nodes all hang.
pub(super) fn sample(system: &System, rules: &Rules, until: u64) -> Result<Samples, String> {
    if rules.per_hour.or(rules.stop_above).or(rules.budget).is_some() || rules.max_concurrent == Some(0) {
        return Err("the picture shows only a concurrency limit".into());
    }
    let mut run = SystemRun::new(system, rules.controller(), SEED);
    let mut followed = run.simulation.sim.node(0).most_exposed_replicas();
    if followed.is_empty() {
        return Err("no shard has all its replicas on hung nodes, so there is none to follow".into());
    }
    let frames = frames_of(&mut run, &followed, until);
    followed.sort_by_key(|&node| {
        let is_repairing = |frame: &Frame| matches!(frame.statuses[node], Status::Rebooting | Status::Replacing);
        frames.iter().position(is_repairing).unwrap_or(frames.len())
    });

    let mut samples = Samples::new("min");
    for (minute, now) in frames.iter().enumerate() {
        samples.frame(minute as f64);
        samples.whole("shards", system.shards as f64);
        add_fleet(&mut samples, rules, now);
        for (place, &node) in PLACES.iter().zip(&followed) {
            add_node(&mut samples, place, node, &frames[..=minute]);
        }
        add_events(&mut samples, &followed, &frames[..=minute]);
    }
    Ok(samples)
}

fn frames_of(run: &mut SystemRun, followed: &[usize], until: u64) -> Vec<Frame> {
    let mut was_replaced = [false; NODES];
    let frame_at = |minute| {
        run.simulation.sim.run_until(minutes(minute) + secs(1));
        let fleet = run.simulation.sim.node(0);
        let statuses = std::array::from_fn(|node| {
            was_replaced[node] |= fleet.view_of(node).state == State::Replacing;
            match fleet.view_of(node).state {
                State::Healthy if was_replaced[node] => Status::Replaced,
                State::Healthy => Status::Healthy,
                State::Failing => Status::Hung,
                State::Rebooting => Status::Rebooting,
                State::Replacing => Status::Replacing,
            }
        });
        Frame {
            statuses,
            holders: fleet.shards().holders(followed),
            lost: run.outcome().latest().lost,
            has_recovered: run.outcome().recovery.is_some(),
        }
    };
    (0..=until).map(frame_at).collect()
}

fn add_fleet(samples: &mut Samples, rules: &Rules, now: &Frame) {
    samples.flag("reboots_first", rules.escalates);
    samples.whole("at_once", rules.max_concurrent.unwrap_or_default() as f64);
    for (status, name) in STATUSES {
        samples.whole(name, now.statuses.iter().filter(|own| **own == status).count() as f64);
    }
    samples.whole("lost", now.lost.into());
    samples.whole("replicas", now.holders.len() as f64);
}

/// Whether a new node has passed its check without the shard, which is only on hung nodes.
fn is_blocked(frame: &Frame, node: usize) -> bool {
    let is_hung = |holder: &usize| frame.statuses[*holder] == Status::Hung;
    frame.statuses[node] == Status::Replaced && !frame.holders.is_empty() && frame.holders.iter().all(is_hung)
}

/// `history` ends with the current frame. The minute of something that hasn't happened is zero.
fn add_node(samples: &mut Samples, place: &str, node: usize, history: &[Frame]) {
    let now = &history[history.len() - 1];
    let name = |quantity: &str| format!("{place}_{quantity}");
    let first_minute = |status| history.iter().position(|frame| frame.statuses[node] == status);
    for (status, quantity) in STATUSES {
        samples.flag(&name(quantity), now.statuses[node] == status);
    }
    for (status, quantity) in [
        (Status::Rebooting, "rebooted_at"),
        (Status::Replacing, "erased_at"),
        (Status::Replaced, "passed_at"),
    ] {
        samples.whole(&name(quantity), first_minute(status).unwrap_or_default() as f64);
    }
    samples.flag(&name("empty"), !now.holders.contains(&node));
    samples.flag(&name("alone"), now.holders == [node]);
    samples.flag(
        &name("was_blocked"),
        history.iter().any(|frame| is_blocked(frame, node)),
    );
}

fn add_events(samples: &mut Samples, followed: &[usize], history: &[Frame]) {
    let minute = history.len() - 1;
    let now = &history[minute];
    let has_begun = minutes(minute as u64) >= INCIDENT_START;
    let any_is = |status| now.statuses.contains(&status);
    samples.event("start", true);
    samples.event("hung", has_begun);
    samples.event("rebooting", has_begun && any_is(Status::Rebooting));
    samples.event("replacing", has_begun && any_is(Status::Replacing));
    samples.event("blocked", followed.iter().any(|&node| is_blocked(now, node)));
    samples.event("lost", now.holders.is_empty());
    samples.event("recovered", has_begun && now.has_recovered);
}
