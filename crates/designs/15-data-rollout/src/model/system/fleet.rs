//! The fleet: all machines, the rollout's stages, the kill switch and the on-call engineer.

mod recovery;
mod settled;

use super::journal::Entry;
use super::measure::{Minute, Outcome};
use super::sampling::{errors, poisson};
use super::{Load, System, minutes};
use crate::model::policy::{Group, Next, Observation, Policy};
use design_kit::journal;
use design_kit::recording::Look;
use judge::Percent;
use sim::{Cx, Health, Id, Node, NodeView, Stream, Time, secs};

/// The state of a machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    /// Serving requests.
    Up,
    /// Down for an unrelated reason, and about to be repaired.
    Broken,
    /// In a crash loop caused by its data.
    Looping,
    /// Waiting for its next restart.
    Waiting,
    /// Waiting for its data from the store.
    Loading,
}

/// One machine.
#[derive(Clone, Copy, Debug)]
struct Machine {
    state: State,
    /// Whether it has the change.
    updated: bool,
    /// Whether it is down because of the change.
    crashed_by_change: bool,
    ignores_kill_switch: bool,
    /// The number of restarts so far.
    start: u32,
    /// When it went down because of the change.
    crashed_at: Time,
    /// How long after the fault's onset it crashes.
    delay: Time,
}

/// Time between the first and the last machine that a change crashes.
const CRASH_SPREAD: Time = secs(10);
/// How long a machine stays down for an unrelated reason.
const UNRELATED_DOWNTIME: Time = minutes(10);
const SPIKE_DURATION: Time = minutes(10);
/// The error rate that a spike adds on every machine.
const SPIKE_ERRORS: f64 = 0.02;
/// Above this error rate, the fleet counts as unhealthy.
const UNHEALTHY: f64 = 0.01;

/// The IDs of our random streams, which are separate from the engine's.
const MACHINE_STREAM: u64 = 1 << 33;
const CHECK_STREAMS: u64 = 1 << 34;
const BACKGROUND_STREAM: u64 = 1 << 35;

/// Timer kinds. The lower bits of a tag hold the machine and its restart count.
const MINUTE: u64 = 0;
const CHECK: u64 = 1;
const CRASH: u64 = 2;
const START: u64 = 3;
const LOAD_TIMEOUT: u64 = 4;
const ROLLBACK_DONE: u64 = 5;
const ON_CALL: u64 = 6;
const UNRELATED_RESTART: u64 = 7;
const REPAIR_DONE: u64 = 8;

const fn tag(kind: u64, machine: usize, start: u32) -> u64 {
    kind << 56 | (start as u64 & 0xffff_ffff) << 24 | machine as u64
}

/// Generates events until `end` as a Poisson process, with a mean interval of `every`.
fn poisson_events<T>(random: &mut Stream, every: Time, end: Time, what: impl Fn(Time, &mut Stream) -> T) -> Vec<T> {
    let (mut at, mut all) = (random.exponential(every), Vec::new());
    while at < end {
        all.push(what(at, random));
        at += random.exponential(every);
    }
    all
}

/// All of the machines and the rollout controller, as one node.
pub struct Fleet {
    system: System,
    policy: Box<dyn Policy>,
    machines: Vec<Machine>,
    seed: u64,
    jitter_rng: Stream,
    /// The start of each fleet-wide error spike.
    spikes: Vec<Time>,
    /// The time and machine of each unrelated restart, with the next one last.
    unrelated_restarts: Vec<(Time, usize)>,
    /// The index of the current stage. It equals the number of stages once the rollout is complete.
    stage: usize,
    stage_began: Time,
    /// Whether the policy is still being called.
    policy_active: bool,
    /// When each stage's machines got the change.
    deployed_at: Vec<Time>,
    /// Running machines with the change, by stage and region.
    running_updated: Vec<[u32; 5]>,
    exposed: u32,
    down_by_change: u32,
    reads: f64,
    /// Machines that are waiting for manual repair.
    repair_queue: Vec<usize>,
    repairing: bool,
    /// The time up to which harm has been accumulated.
    harm_counted_until: Time,
    pub(super) outcome: Outcome,
}

impl Fleet {
    pub(crate) fn new(system: &System, policy: Box<dyn Policy>, seed: u64) -> Fleet {
        let mut random = Stream::new(seed, MACHINE_STREAM);
        let machine = |_| Machine {
            state: State::Up,
            updated: false,
            crashed_by_change: false,
            ignores_kill_switch: !random.chance(system.kill_switch_coverage),
            start: 0,
            crashed_at: Time::ZERO,
            delay: CRASH_SPREAD.scale(random.unit()),
        };
        let machines: Vec<Machine> = (0..system.machines).map(machine).collect();
        let mut background = Stream::new(seed, BACKGROUND_STREAM);
        let every = system.unrelated_restart_interval / u64::from(system.machines);
        let mut unrelated_restarts = poisson_events(&mut background, every, system.end, |at, random| {
            (at, random.below(0, machines.len() as u64) as usize)
        });
        unrelated_restarts.reverse();
        let spikes = match system.spike_interval {
            Time::ZERO => Vec::new(),
            every => poisson_events(&mut background, every, system.end, |at, _| at),
        };
        let stages = system.stages.len() + 1;
        Fleet {
            system: system.clone(),
            policy,
            machines,
            seed,
            jitter_rng: random,
            spikes,
            unrelated_restarts,
            stage: 0,
            stage_began: Time::ZERO,
            policy_active: true,
            deployed_at: vec![Time::MAX; stages],
            running_updated: vec![[0; 5]; stages],
            exposed: 0,
            down_by_change: 0,
            reads: 0.0,
            repair_queue: Vec::new(),
            repairing: false,
            harm_counted_until: Time::ZERO,
            outcome: Outcome::default(),
        }
    }

    /// The stage that a machine belongs to.
    pub(crate) fn stage_of(&self, machine: usize) -> usize {
        let stages = self.system.stages.len();
        (0..stages).find(|s| machine < self.system.reach(*s)).unwrap_or(stages)
    }

    /// What the change is doing to a machine, for a recording. Unrelated restarts are not shown.
    pub(crate) fn look_of(&self, machine: usize, now: Time) -> Look {
        let stage = self.stage_of(machine);
        match self.machines[machine] {
            Machine { crashed_by_change: true, .. } => Look::Down,
            Machine { updated: false, .. } => Look::Healthy,
            _ if now < self.read(stage) => Look::Incomplete,
            _ if self.fails(stage, System::region(machine), now) > 0.0 => Look::Down,
            _ => Look::Busy,
        }
    }

    /// How long a stage's machines have had the change, or `None` if no running one has it.
    pub(crate) fn time_with_change(&self, stage: usize, now: Time) -> Option<Time> {
        let has_change = self.running_updated[stage].iter().any(|machines| *machines > 0);
        has_change.then(|| now - self.deployed_at[stage])
    }

    /// The count of running, updated machines in the same stage and region as a machine.
    fn running_peers(&mut self, machine: usize) -> &mut u32 {
        let stage = self.stage_of(machine);
        &mut self.running_updated[stage][System::region(machine)]
    }

    /// Share of the fleet that has the change.
    fn share(&self) -> f64 {
        f64::from(self.exposed) / self.machines.len() as f64
    }

    /// The error rate that the change causes on a running machine in a given stage and region.
    pub(crate) fn fails(&self, stage: usize, region: usize, now: Time) -> f64 {
        let fault = self.system.fault.as_ref();
        fault.map_or(0.0, |fault| fault.failing(self.read(stage), region, now))
    }

    /// The fraction of the fleet's requests that fail because of the change.
    fn failing(&self, now: Time) -> f64 {
        if self.system.fault.is_none() {
            return 0.0;
        }
        let mut failing = f64::from(self.down_by_change);
        for (stage, up) in self.running_updated.iter().enumerate() {
            for (region, machines) in up.iter().enumerate() {
                failing += f64::from(*machines) * self.fails(stage, region, now);
            }
        }
        failing / self.machines.len() as f64
    }

    /// Accumulates harm and exposure up to `now`.
    fn accumulate_to(&mut self, now: Time) {
        let span = now - self.harm_counted_until;
        if span == Time::ZERO {
            return;
        }
        let failing = self.failing(self.harm_counted_until + span / 2);
        self.harm_counted_until = now;
        self.outcome.harm += failing * span.as_secs() / 60.0;
        self.outcome.exposure += self.share() * span.as_secs() / 3_600.0;
        if failing > 0.0 {
            self.outcome.first_failure.get_or_insert(now);
        }
        if failing > UNHEALTHY {
            self.outcome.last_unhealthy = Some(now);
        }
    }

    fn minute(&mut self, cx: &mut Cx<Load>) {
        let now = cx.now();
        let failing = self.failing(now);
        self.outcome.minutes.push(Minute { exposed: self.share(), failing });
        if failing >= self.system.paging_threshold
            && self.outcome.paged_at.is_none()
            && self.outcome.frozen_at.is_none()
        {
            self.outcome.paged_at = Some(now);
            cx.set_timer(self.system.on_call_response_time, tag(ON_CALL, 0, 0));
        }
        if now >= self.system.end {
            self.record_end();
            cx.stop();
        } else {
            cx.set_timer(minutes(1), tag(MINUTE, 0, 0));
        }
    }

    fn record_end(&self) {
        journal::record(self.system.end, || Entry::Ended {
            minutes: self.outcome.minutes.clone(),
            spikes: self.spikes.iter().map(|from| *from..*from + SPIKE_DURATION).collect(),
        });
    }

    /// Deploys the change to the current stage's machines.
    fn deploy(&mut self, cx: &mut Cx<Load>) {
        let now = cx.now();
        self.stage_began = now;
        self.deployed_at[self.stage] = now;
        // The machines of earlier stages already have it.
        for machine in self.exposed as usize..self.system.reach(self.stage) {
            self.machines[machine].updated = true;
            self.exposed += 1;
            if self.machines[machine].state == State::Up {
                *self.running_peers(machine) += 1;
            }
            let onset = self.crash_at(machine);
            if onset < Time::MAX {
                let at = onset + self.machines[machine].delay;
                cx.set_timer(at - now, tag(CRASH, machine, 0));
            }
        }
        self.outcome.reach = self.outcome.reach.max(self.share());
        if self.stage >= self.system.stages.len() {
            self.outcome.completed_at = Some(now);
            self.policy_active = false;
        }
    }

    /// When the machines of a stage first read the rows of the change.
    fn read(&self, stage: usize) -> Time {
        self.deployed_at[stage].max(self.system.read_from)
    }

    /// When the change would crash a machine, if it is running then.
    fn crash_at(&self, machine: usize) -> Time {
        match &self.system.fault {
            Some(fault) if fault.crashes => fault.onset(self.read(self.stage_of(machine)), System::region(machine)),
            _ => Time::MAX,
        }
    }

    fn crash(&mut self, machine: usize, now: Time) {
        let m = self.machines[machine];
        if m.updated && m.state == State::Up {
            *self.running_peers(machine) -= 1;
            self.goes_down(machine, now);
        }
    }

    /// Records that the change has crashed a machine.
    fn goes_down(&mut self, machine: usize, now: Time) {
        let m = &mut self.machines[machine];
        (m.state, m.crashed_by_change, m.crashed_at) = (State::Looping, true, now);
        self.down_by_change += 1;
        self.outcome.peak_down = self.outcome.peak_down.max(self.down_by_change);
        self.outcome.first_failure.get_or_insert(now);
    }

    /// Removes the change from a machine.
    fn drop_change(&mut self, machine: usize) {
        if !self.machines[machine].updated {
            return;
        }
        self.machines[machine].updated = false;
        self.exposed -= 1;
        if self.machines[machine].state == State::Up {
            *self.running_peers(machine) -= 1;
        }
    }

    fn check(&mut self, cx: &mut Cx<Load>) {
        if !self.policy_active {
            return;
        }
        cx.set_timer(self.system.check_interval, tag(CHECK, 0, 0));
        let observation = self.observe(cx.now());
        let next = self.policy.next(&observation);
        journal::record(cx.now(), || Entry::Checked(observation, next));
        match next {
            Next::Hold => {}
            Next::Advance => {
                self.stage += 1;
                self.deploy(cx);
            }
            Next::Rollback => {
                self.stop(cx.now(), true);
                cx.set_timer(self.system.rollback_time, tag(ROLLBACK_DONE, 0, 0));
            }
            Next::UseLastGood => {
                self.stop(cx.now(), true);
                self.activate_kill_switch(cx);
            }
        }
    }

    fn stop(&mut self, now: Time, by_policy: bool) {
        self.policy_active = false;
        if self.outcome.stopped.is_none() {
            self.outcome.stopped = Some(now);
            self.outcome.stopped_by_policy = by_policy;
        }
    }

    fn observe(&mut self, now: Time) -> Observation {
        let system = &self.system;
        // Each check has its own random stream.
        let mut stream = Stream::new(self.seed, CHECK_STREAMS + now.as_ns() / system.check_interval.as_ns());
        let spike = self
            .spikes
            .iter()
            .any(|from| (*from..*from + SPIKE_DURATION).contains(&now));
        let usual = system.errors + if spike { SPIKE_ERRORS } else { 0.0 };
        // Until the change is stopped, the updated machines are the first ones.
        let (updated, others) = self.machines.split_at(self.exposed as usize);
        let (mut regions, mut changed) = ([Group::default(); 5], Group::default());
        for (i, m) in updated.iter().enumerate() {
            let region = &mut regions[System::region(i)];
            region.machines += 1;
            region.down += u32::from(m.state != State::Up);
        }
        let down = others.iter().filter(|m| m.state != State::Up).count() as u32;
        let mut unchanged = Group { machines: others.len() as u32, down, ..Group::default() };
        let mut failed = 0.0;
        for (i, region) in regions.iter_mut().enumerate() {
            let mut failing = 0.0;
            for (stage, up) in self.running_updated.iter().enumerate() {
                failing += f64::from(up[i]) * (usual + self.fails(stage, i, now)).min(1.0);
            }
            let up = region.machines - region.down;
            region.errors = errors(&mut stream, system.sample_size, up, failing / f64::from(up.max(1)));
            failed += region.errors.fraction() * f64::from(up);
            changed.machines += region.machines;
            changed.down += region.down;
        }
        changed.errors = Percent::of(failed / f64::from((changed.machines - changed.down).max(1)));
        unchanged.errors = errors(
            &mut stream,
            system.sample_size,
            unchanged.machines - unchanged.down,
            usual,
        );
        let read_for = now - system.read_from.max(now - system.check_interval).min(now);
        let reading = f64::from(changed.machines - changed.down);
        self.reads += poisson(&mut stream, system.reads * reading * read_for.as_secs() / 3_600.0);
        Observation {
            stage: self.stage as u32 + 1,
            share: Percent::of(self.share()),
            in_stage: now - self.stage_began,
            since_start: now,
            changed,
            unchanged,
            regions,
            reads: self.reads as u32,
        }
    }

    fn schedule_unrelated_restart(&mut self, cx: &mut Cx<Load>) {
        if let Some((at, _)) = self.unrelated_restarts.last() {
            cx.set_timer(*at - cx.now(), tag(UNRELATED_RESTART, 0, 0));
        }
    }

    /// Takes a machine down for an unrelated reason.
    fn restart_for_unrelated_reason(&mut self, cx: &mut Cx<Load>) {
        if let Some((_, machine)) = self.unrelated_restarts.pop()
            && self.machines[machine].state == State::Up
        {
            if self.machines[machine].updated {
                *self.running_peers(machine) -= 1;
            }
            self.machines[machine].state = State::Broken;
            cx.set_timer(UNRELATED_DOWNTIME, tag(START, machine, 0));
        }
        self.schedule_unrelated_restart(cx);
    }
}

impl Node for Fleet {
    type Msg = Load;

    fn start(&mut self, cx: &mut Cx<Load>) {
        self.deploy(cx);
        self.minute(cx);
        cx.set_timer(self.system.check_interval, tag(CHECK, 0, 0));
        self.schedule_unrelated_restart(cx);
    }

    fn message(&mut self, _: Id, load: Load, cx: &mut Cx<Load>) {
        self.accumulate_to(cx.now());
        self.loaded(load.machine as usize, load.start, cx.now());
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<Load>) {
        self.accumulate_to(cx.now());
        let (kind, machine, start) = (tag >> 56, (tag & 0xff_ffff) as usize, (tag >> 24) as u32);
        match kind {
            MINUTE => self.minute(cx),
            CHECK => self.check(cx),
            CRASH => self.crash(machine, cx.now()),
            START => self.restart(machine, cx),
            LOAD_TIMEOUT => self.load_timed_out(machine, start, cx),
            ROLLBACK_DONE => self.finish_rollback(cx),
            ON_CALL => self.respond_to_page(cx),
            UNRELATED_RESTART => self.restart_for_unrelated_reason(cx),
            REPAIR_DONE => self.finish_repair(cx),
            _ => unreachable!("a timer of an unknown kind"),
        }
    }

    /// Reports whether each machine has the change, and its health.
    fn look(&self, now: Time) -> NodeView {
        let member = |(i, m): (usize, &Machine)| {
            let health = match m.state {
                State::Up if m.updated && self.fails(self.stage_of(i), System::region(i), now) > UNHEALTHY => {
                    Health::Failing
                }
                State::Up => Health::Well,
                _ => Health::Silent,
            };
            (usize::from(m.updated), health)
        };
        let members = self.machines.iter().enumerate().map(member).collect();
        NodeView { kind: "machine", doing: "with the change", members, ..NodeView::of::<Fleet>() }
    }
}
