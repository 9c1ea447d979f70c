//! The fleet: all machines, the stages of the change, the switch, and the people who are called.

mod recovery;

use super::look::{errors, poisson};
use super::measure::{Minute, Outcome};
use super::{Load, System, minutes};
use crate::data_rollout::policy::{Group, Next, Policy, Seen};
use judge::Percent;
use sim::{Cx, Health, Id, Node, NodeView, Stream, Time, secs};

/// What a machine does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    /// It serves requests.
    Up,
    /// It went down by itself, as machines do, and is seen to soon.
    Broken,
    /// It goes down at every start, as soon as it reads the data that it has.
    Looping,
    /// It waits for its next start.
    Waiting,
    /// It has started and waits for its data from the store.
    Loading,
}

/// One machine.
#[derive(Clone, Copy, Debug)]
struct Machine {
    state: State,
    /// Has it the change?
    new: bool,
    /// Is it down because of the change?
    hit: bool,
    /// Does the switch do nothing on it?
    stuck: bool,
    /// Starts so far.
    start: u32,
    /// When it went down because of the change.
    crashed: Time,
    /// Seconds between the instant at which the change could crash it and the one at which it does.
    delay: Time,
}

/// Time between the first and the last machine that a change crashes.
const SPREAD: Time = secs(10);
/// A machine that went down by itself is back after this.
const REPAIR: Time = minutes(10);
/// A spike of errors lasts for this long …
const SPIKE: Time = minutes(10);
/// … and adds this share of failed requests in every machine.
const SPIKE_ERRORS: f64 = 0.02;
/// From this share of failed requests on, the fleet counts as ill.
const ILL: f64 = 0.01;

/// Streams of random numbers, apart from those of the engine.
const LUCK: u64 = 1 << 33;
const LOOKS: u64 = 1 << 34;
const OUTSIDE: u64 = 1 << 35;

/// What a timer is for; the machine and its start stand below.
const MINUTE: u64 = 0;
const LOOK: u64 = 1;
const CRASH: u64 = 2;
const START: u64 = 3;
const GIVE_UP: u64 = 4;
const ROLLED: u64 = 5;
const PERSON: u64 = 6;
const BREAK: u64 = 7;
const HAND: u64 = 8;

const fn tag(kind: u64, machine: usize, start: u32) -> u64 {
    kind << 56 | (start as u64 & 0xffff_ffff) << 24 | machine as u64
}

/// What happens at random moments until the end, with so much time between two of them on average.
fn moments<T>(luck: &mut Stream, every: Time, end: Time, what: impl Fn(Time, &mut Stream) -> T) -> Vec<T> {
    let (mut at, mut all) = (luck.exponential(every), Vec::new());
    while at < end {
        all.push(what(at, luck));
        at += luck.exponential(every);
    }
    all
}

/// All machines, and what decides about the change.
pub struct Fleet {
    system: System,
    policy: Box<dyn Policy>,
    machines: Vec<Machine>,
    seed: u64,
    /// For random times between two starts.
    luck: Stream,
    /// When errors spike everywhere, and what breaks by itself: the next time and machine last.
    spikes: Vec<Time>,
    breaks: Vec<(Time, usize)>,
    /// The stage, counted from 0; as many as there are stages: everywhere.
    stage: usize,
    stage_began: Time,
    /// Is the policy still asked?
    asked: bool,
    /// When each stage's own machines got the change.
    got: Vec<Time>,
    /// Running machines with the change, by stage and region.
    up_new: Vec<[u32; 5]>,
    exposed: u32,
    down_hit: u32,
    reads: f64,
    /// Machines that wait for people.
    queue: Vec<usize>,
    at_work: bool,
    /// Up to when harm has been added up.
    counted: Time,
    pub(super) outcome: Outcome,
}

impl Fleet {
    pub(super) fn new(system: &System, policy: Box<dyn Policy>, seed: u64) -> Fleet {
        let mut luck = Stream::new(seed, LUCK);
        let machine = |_| Machine {
            state: State::Up,
            new: false,
            hit: false,
            stuck: !luck.chance(system.switch_works),
            start: 0,
            crashed: Time::ZERO,
            delay: SPREAD.scale(luck.unit()),
        };
        let machines: Vec<Machine> = (0..system.machines).map(machine).collect();
        let mut outside = Stream::new(seed, OUTSIDE);
        let every = system.breaks / u64::from(system.machines);
        let mut breaks = moments(&mut outside, every, system.end, |at, luck| {
            (at, luck.below(0, machines.len() as u64) as usize)
        });
        breaks.reverse();
        let spikes = match system.spikes {
            Time::ZERO => Vec::new(),
            every => moments(&mut outside, every, system.end, |at, _| at),
        };
        let stages = system.stages.len() + 1;
        Fleet {
            system: system.clone(),
            policy,
            machines,
            seed,
            luck,
            spikes,
            breaks,
            stage: 0,
            stage_began: Time::ZERO,
            asked: true,
            got: vec![Time::MAX; stages],
            up_new: vec![[0; 5]; stages],
            exposed: 0,
            down_hit: 0,
            reads: 0.0,
            queue: Vec::new(),
            at_work: false,
            counted: Time::ZERO,
            outcome: Outcome::default(),
        }
    }

    /// The stage that a machine belongs to.
    fn stage_of(&self, machine: usize) -> usize {
        let stages = self.system.stages.len();
        (0..stages).find(|s| machine < self.system.reach(*s)).unwrap_or(stages)
    }

    /// The count of running machines with the change, of a machine's stage and region.
    fn running_like(&mut self, machine: usize) -> &mut u32 {
        let stage = self.stage_of(machine);
        &mut self.up_new[stage][System::region(machine)]
    }

    /// Share of the fleet that has the change.
    fn share(&self) -> f64 {
        f64::from(self.exposed) / self.machines.len() as f64
    }

    /// Share of its requests that a running machine of a stage and region fails now because of the change.
    fn fails(&self, stage: usize, region: usize, now: Time) -> f64 {
        let fault = self.system.fault.as_ref();
        fault.map_or(0.0, |fault| fault.failing(self.read(stage), region, now))
    }

    /// Share of the fleet's requests that fail now because of the change.
    fn failing(&self, now: Time) -> f64 {
        let mut failing = f64::from(self.down_hit);
        for (stage, up) in self.up_new.iter().enumerate() {
            for (region, machines) in up.iter().enumerate() {
                failing += f64::from(*machines) * self.fails(stage, region, now);
            }
        }
        failing / self.machines.len() as f64
    }

    /// Adds up harm and exposure up to an instant.
    fn count_to(&mut self, now: Time) {
        let span = now - self.counted;
        if span == Time::ZERO {
            return;
        }
        let failing = self.failing(self.counted + span / 2);
        self.counted = now;
        self.outcome.harm += failing * span.as_secs() / 60.0;
        self.outcome.exposure += self.share() * span.as_secs() / 3_600.0;
        if failing > 0.0 {
            self.outcome.hit.get_or_insert(now);
        }
        if failing > ILL {
            self.outcome.ill = Some(now);
        }
    }

    fn minute(&mut self, cx: &mut Cx<Load>) {
        let now = cx.now();
        let failing = self.failing(now);
        self.outcome.minutes.push(Minute { exposed: self.share(), failing });
        if failing >= self.system.notices && self.outcome.called.is_none() && self.outcome.frozen.is_none() {
            self.outcome.called = Some(now);
            cx.set_timer(self.system.person, tag(PERSON, 0, 0));
        }
        if now >= self.system.end {
            cx.stop();
        } else {
            cx.set_timer(minutes(1), tag(MINUTE, 0, 0));
        }
    }

    /// Gives the change to the machines of the stage.
    fn give(&mut self, cx: &mut Cx<Load>) {
        let now = cx.now();
        self.stage_began = now;
        self.got[self.stage] = now;
        // Those that are exposed already have it from the stages before.
        for machine in self.exposed as usize..self.system.reach(self.stage) {
            self.machines[machine].new = true;
            self.exposed += 1;
            if self.machines[machine].state == State::Up {
                *self.running_like(machine) += 1;
            }
            let onset = self.crash_at(machine);
            if onset < Time::MAX {
                let at = onset + self.machines[machine].delay;
                cx.set_timer(at - now, tag(CRASH, machine, 0));
            }
        }
        self.outcome.reach = self.outcome.reach.max(self.share());
        if self.stage >= self.system.stages.len() {
            self.outcome.done = Some(now);
            self.asked = false;
        }
    }

    /// When the machines of a stage first read the rows of the change.
    fn read(&self, stage: usize) -> Time {
        self.got[stage].max(self.system.read_from)
    }

    /// When a machine goes down because of the change, if it runs then.
    fn crash_at(&self, machine: usize) -> Time {
        match &self.system.fault {
            Some(fault) if fault.crashes => fault.onset(self.read(self.stage_of(machine)), System::region(machine)),
            _ => Time::MAX,
        }
    }

    fn crash(&mut self, machine: usize, now: Time) {
        let m = self.machines[machine];
        if m.new && m.state == State::Up {
            *self.running_like(machine) -= 1;
            self.goes_down(machine, now);
        }
    }

    /// A machine goes down because of the change.
    fn goes_down(&mut self, machine: usize, now: Time) {
        let m = &mut self.machines[machine];
        (m.state, m.hit, m.crashed) = (State::Looping, true, now);
        self.down_hit += 1;
        self.outcome.most_down = self.outcome.most_down.max(self.down_hit);
        self.outcome.hit.get_or_insert(now);
    }

    /// A machine has the change no more.
    fn drop_change(&mut self, machine: usize) {
        if !self.machines[machine].new {
            return;
        }
        self.machines[machine].new = false;
        self.exposed -= 1;
        if self.machines[machine].state == State::Up {
            *self.running_like(machine) -= 1;
        }
    }

    fn look(&mut self, cx: &mut Cx<Load>) {
        if !self.asked {
            return;
        }
        cx.set_timer(self.system.look, tag(LOOK, 0, 0));
        let seen = self.seen(cx.now());
        match self.policy.next(&seen) {
            Next::Hold => {}
            Next::Advance => {
                self.stage += 1;
                self.give(cx);
            }
            Next::Rollback => {
                self.stop(cx.now(), true);
                cx.set_timer(self.system.rollback, tag(ROLLED, 0, 0));
            }
            Next::UseLastGood => {
                self.stop(cx.now(), true);
                self.throw_the_switch(cx);
            }
        }
    }

    fn stop(&mut self, now: Time, by_policy: bool) {
        self.asked = false;
        if self.outcome.stopped.is_none() {
            self.outcome.stopped = Some(now);
            self.outcome.by_policy = by_policy;
        }
    }

    fn seen(&mut self, now: Time) -> Seen {
        let system = &self.system;
        // Each look has a stream of its own.
        let mut stream = Stream::new(self.seed, LOOKS + now.as_ns() / system.look.as_ns());
        let spike = self.spikes.iter().any(|from| (*from..*from + SPIKE).contains(&now));
        let usual = system.errors + if spike { SPIKE_ERRORS } else { 0.0 };
        let (mut regions, mut changed, mut unchanged) = ([Group::default(); 5], Group::default(), Group::default());
        for (i, m) in self.machines.iter().enumerate() {
            let group = match m.new {
                true => &mut regions[System::region(i)],
                false => &mut unchanged,
            };
            group.machines += 1;
            group.down += u32::from(m.state != State::Up);
        }
        let mut failed = 0.0;
        for (i, region) in regions.iter_mut().enumerate() {
            let mut failing = 0.0;
            for (stage, up) in self.up_new.iter().enumerate() {
                failing += f64::from(up[i]) * (usual + self.fails(stage, i, now)).min(1.0);
            }
            let up = region.machines - region.down;
            region.errors = errors(&mut stream, system.sample, up, failing / f64::from(up.max(1)));
            failed += region.errors.fraction() * f64::from(up);
            changed.machines += region.machines;
            changed.down += region.down;
        }
        changed.errors = Percent::of(failed / f64::from((changed.machines - changed.down).max(1)));
        unchanged.errors = errors(&mut stream, system.sample, unchanged.machines - unchanged.down, usual);
        let read_for = now - system.read_from.max(now - system.look).min(now);
        let reading = f64::from(changed.machines - changed.down);
        self.reads += poisson(&mut stream, system.reads * reading * read_for.as_secs() / 3_600.0);
        Seen {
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

    fn next_break(&mut self, cx: &mut Cx<Load>) {
        if let Some((at, _)) = self.breaks.last() {
            cx.set_timer(*at - cx.now(), tag(BREAK, 0, 0));
        }
    }

    /// A machine goes down by itself.
    fn breaks_down(&mut self, cx: &mut Cx<Load>) {
        if let Some((_, machine)) = self.breaks.pop()
            && self.machines[machine].state == State::Up
        {
            if self.machines[machine].new {
                *self.running_like(machine) -= 1;
            }
            self.machines[machine].state = State::Broken;
            cx.set_timer(REPAIR, tag(START, machine, 0));
        }
        self.next_break(cx);
    }
}

impl Node for Fleet {
    type Msg = Load;

    fn start(&mut self, cx: &mut Cx<Load>) {
        self.give(cx);
        self.minute(cx);
        cx.set_timer(self.system.look, tag(LOOK, 0, 0));
        self.next_break(cx);
    }

    fn message(&mut self, _: Id, load: Load, cx: &mut Cx<Load>) {
        self.count_to(cx.now());
        self.loaded(load.machine as usize, load.start, cx.now());
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<Load>) {
        self.count_to(cx.now());
        let (kind, machine, start) = (tag >> 56, (tag & 0xff_ffff) as usize, (tag >> 24) as u32);
        match kind {
            MINUTE => self.minute(cx),
            LOOK => self.look(cx),
            CRASH => self.crash(machine, cx.now()),
            START => self.begin(machine, cx),
            GIVE_UP => self.give_up(machine, start, cx),
            ROLLED => self.rolled(cx),
            PERSON => self.person(cx),
            BREAK => self.breaks_down(cx),
            HAND => self.hand(cx),
            _ => unreachable!("a timer of an unknown kind"),
        }
    }

    /// Its machines: whether each has the change, and whether that does harm.
    fn look(&self, now: Time) -> NodeView {
        let member = |(i, m): (usize, &Machine)| {
            let health = match m.state {
                State::Up if m.new && self.fails(self.stage_of(i), System::region(i), now) > ILL => Health::Failing,
                State::Up => Health::Well,
                _ => Health::Silent,
            };
            (usize::from(m.new), health)
        };
        let members = self.machines.iter().enumerate().map(member).collect();
        NodeView { kind: "machine", doing: "with the change", members, ..NodeView::of::<Fleet>() }
    }
}

#[cfg(test)]
mod tests {
    use super::super::{Fault, REGIONS, SystemRun, hours};
    use super::*;
    use crate::data_rollout::rules::AlwaysOn;

    #[test]
    fn every_stage_has_its_share_of_every_region() {
        let system = System::default();
        for (stage, share) in [(0, 1), (1, 10), (2, 50), (3, 100)] {
            let mut machines = [0; 5];
            for m in 0..system.reach(stage) {
                machines[System::region(m)] += 1;
            }
            let should = REGIONS.map(|r| r * share);
            assert_eq!(machines, should, "stage {stage}");
        }
    }

    #[test]
    fn a_machine_belongs_to_the_first_stage_that_reaches_it() {
        let fleet = Fleet::new(&System::default(), Box::new(AlwaysOn), 1);
        let stages = [0, 19, 20, 199, 200, 999, 1_000, 1_999].map(|m| fleet.stage_of(m));
        assert_eq!(stages, [0, 0, 1, 1, 2, 2, 3, 3]);
    }

    /// Two in a hundred requests fail, a little less whenever one of the machines is down for another reason.
    #[test]
    fn a_person_who_was_called_throws_the_switch() {
        let fault = Fault { after: hours(9), ramp: Time::ZERO, fails: 0.02, crashes: false, region: None };
        for seed in 1..=8 {
            let system = System { stages: Vec::new(), fault: Some(fault), end: hours(14), ..System::default() };
            let run = SystemRun::new(&system, Box::new(AlwaysOn), seed).finish();
            let called = run.outcome().called.expect("somebody is called");
            assert_eq!(run.outcome().frozen, Some(called + system.person), "seed {seed}");
        }
    }
}
