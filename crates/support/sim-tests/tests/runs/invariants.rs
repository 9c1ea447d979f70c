//! Property tests of engine invariants over random networks and fault schedules.
//!
//! Cases are seeded. Set `ROUNDS=1000` to run 1,000 times as many.

use proptest::prelude::*;
use sim::fault::{Fault, FaultKind, FaultTarget, Schedule};
use sim::{Arrival, Cx, Discipline, Dist, Id, Node, Sim, Station, Time, TimerId, secs, us};
use std::ops::RangeInclusive;
use test_support::cases;

/// Identifies a message by its sender and send index.
type Name = (Id, usize);

#[derive(Clone, Debug, PartialEq)]
struct Timer {
    id: TimerId,
    due: Time,
    fired: Option<Time>,
    /// Cancelled, or forgotten in a crash, before it fired.
    gone: bool,
}

/// Acts at random and logs everything. The log belongs to the test, so it survives crashes.
#[derive(Clone, Debug, Default, PartialEq)]
struct Talker {
    nodes: Id,
    sent: Vec<(Id, Time)>,
    heard: Vec<(Name, Time)>,
    timers: Vec<Timer>,
    latest: Time,
}

impl Talker {
    fn act(&mut self, cx: &mut Cx<'_, Name>) {
        assert!(
            self.latest <= cx.now(),
            "time ran back from {} to {}",
            self.latest,
            cx.now()
        );
        self.latest = cx.now();
        // Cap the number of messages so that the run terminates.
        for _ in 0..cx.rng().below(0, 3) {
            if self.sent.len() < 12 {
                let to = cx.rng().below(0, self.nodes.into()) as Id;
                let name = (cx.me(), self.sent.len());
                self.sent.push((to, cx.now()));
                match cx.rng().below(0, 3) {
                    0 => cx.send_bytes(to, name, 500),
                    _ => cx.send(to, name),
                }
            }
        }
        for _ in 0..cx.rng().below(1, 3) {
            if self.timers.len() < 12 {
                // A coarse grid produces many simultaneous events.
                let after = us(500) * cx.rng().below(0, 30);
                let (due, tag) = (cx.now() + after, self.timers.len() as u64);
                let id = match cx.rng().below(0, 2) {
                    0 => cx.set_timer(after, tag),
                    _ => cx.set_timer_by_clock(after, tag),
                };
                self.timers.push(Timer { id, due, fired: None, gone: false });
            }
        }
        if cx.rng().chance(0.2) {
            let any = cx.rng().below(0, self.timers.len() as u64) as usize;
            cx.cancel(self.timers[any].id); // means nothing for one that has fired
            self.timers[any].gone |= self.timers[any].fired.is_none();
        }
    }
}

impl Node for Talker {
    type Msg = Name;
    fn start(&mut self, cx: &mut Cx<'_, Name>) {
        self.act(cx);
    }
    fn message(&mut self, from: Id, name: Name, cx: &mut Cx<'_, Name>) {
        assert_eq!(from, name.0);
        self.heard.push((name, cx.now()));
        self.act(cx);
    }
    fn timer(&mut self, tag: u64, cx: &mut Cx<'_, Name>) {
        let timer = &mut self.timers[tag as usize];
        assert!(
            !timer.gone && timer.fired.is_none(),
            "it cannot fire any more: {timer:?}"
        );
        timer.fired = Some(cx.now());
        self.act(cx);
    }
    fn crash(&mut self) {
        self.timers.iter_mut().for_each(|t| t.gone |= t.fired.is_none());
    }
}

#[derive(Clone, Debug)]
struct Case {
    seed: u64,
    nodes: Id,
    latency: Dist,
    link: Option<(Id, Id, Dist)>,
    bandwidth: Option<u64>,
    faults: Vec<Fault>,
}

impl Case {
    fn start(&self) -> Sim<Talker> {
        let mut sim = Sim::new(self.seed, self.latency.clone());
        (0..self.nodes).for_each(|_| _ = sim.add(Talker { nodes: self.nodes, ..Talker::default() }));
        if let Some((from, to, latency)) = &self.link {
            sim.link(from % self.nodes, to % self.nodes, latency.clone());
        }
        if let Some(bytes) = self.bandwidth {
            sim.bandwidth(FaultTarget::One(0), FaultTarget::All, bytes);
        }
        sim.faults(Schedule(self.faults.clone()));
        sim.trace(true);
        sim
    }

    /// The allowed number of deliveries, given the faults active at send time and later faults of the receiver.
    fn arrivals(&self, from: Id, to: Id, at: Time) -> RangeInclusive<usize> {
        let (mut least, mut most) = (1, 1);
        let (mut lost, mut perhaps) = (false, false);
        for fault in &self.faults {
            let now = fault.from <= at && at < fault.end();
            let affects = |whom: &FaultTarget| now && from != to && fault.who.includes(from) && whom.includes(to);
            match &fault.what {
                FaultKind::Cut { to } if affects(to) => lost = true,
                FaultKind::Loss { to, share } if affects(to) => {
                    lost |= *share == 1.0;
                    perhaps |= *share > 0.0;
                }
                FaultKind::Duplicate { to, share } if affects(to) => {
                    least = least.max(if *share == 1.0 { 2 } else { 1 });
                    most = most.max(if *share > 0.0 { 2 } else { 1 });
                }
                FaultKind::Down | FaultKind::Crash | FaultKind::DiskLoss => {
                    perhaps |= fault.who.includes(to) && at <= fault.end()
                }
                _ => {}
            }
        }
        match (lost, perhaps) {
            (true, _) => 0..=0,
            (false, true) => 0..=most,
            (false, false) => least..=most,
        }
    }

    /// Whether a fault can delay this node's timers.
    fn can_halt(&self, node: Id) -> bool {
        let halts = |what: &FaultKind| {
            matches!(
                what,
                FaultKind::Down | FaultKind::Crash | FaultKind::DiskLoss | FaultKind::Pause
            )
        };
        self.faults.iter().any(|f| f.who.includes(node) && halts(&f.what))
    }
}

fn dist() -> impl Strategy<Value = Dist> {
    let span = || (0..12_u64).prop_map(|n| us(500) * n);
    prop_oneof![
        span().prop_map(Dist::Constant),
        (span(), span()).prop_map(|(a, b)| Dist::Uniform(a.min(b), a.max(b) + us(1))),
        span().prop_map(|mean| Dist::Exponential { mean: mean + us(1) }),
    ]
}

fn who() -> impl Strategy<Value = FaultTarget> {
    prop_oneof![
        Just(FaultTarget::All),
        (0..4_u32).prop_map(FaultTarget::One),
        prop::collection::vec(0..4_u32, 0..3).prop_map(FaultTarget::Some),
    ]
}

fn fault() -> impl Strategy<Value = Fault> {
    let share = || prop::sample::select(vec![0.0, 0.3, 1.0]);
    let span = |most: u64| (0..most).prop_map(|n| us(500) * n);
    let what = prop_oneof![
        1 => Just(FaultKind::Down),
        1 => Just(FaultKind::Crash),
        1 => Just(FaultKind::DiskLoss),
        3 => Just(FaultKind::Pause),
        1 => (1.0..5.0).prop_map(|factor| FaultKind::Slow { factor }),
        1 => span(20).prop_map(|by| FaultKind::ClockAhead { by }),
        1 => span(20).prop_map(|by| FaultKind::ClockBehind { by }),
        1 => who().prop_map(|to| FaultKind::Cut { to }),
        1 => (who(), share()).prop_map(|(to, share)| FaultKind::Loss { to, share }),
        2 => (who(), share()).prop_map(|(to, share)| FaultKind::Duplicate { to, share }),
        2 => (who(), span(10), span(10)).prop_map(|(to, by, jitter)| FaultKind::Delay { to, by, jitter }),
    ];
    (who(), what, span(60), span(40)).prop_map(|(who, what, from, lasting)| Fault { who, what, from, lasting })
}

fn case() -> impl Strategy<Value = Case> {
    let link = prop::option::of((0..4_u32, 0..4_u32, dist()));
    let bandwidth = prop::option::of(50_000..5_000_000_u64);
    let faults = prop::collection::vec(fault(), 0..5);
    (any::<u64>(), 1..5_u32, dist(), link, bandwidth, faults).prop_map(
        |(seed, nodes, latency, link, bandwidth, faults)| Case { seed, nodes, latency, link, bandwidth, faults },
    )
}

proptest! {
    #![proptest_config(cases(300))]

    #[test]
    fn only_faults_lose_or_duplicate_messages(case in case()) {
        let mut sim = case.start();
        prop_assert!(!sim.run_until(Time::MAX), "something is left to do");
        let trace = sim.take_trace();
        prop_assert!(trace.iter().map(|r| r.at).is_sorted(), "{trace}");

        let mut ways = Vec::new();
        for (from, node) in sim.nodes().iter().enumerate() {
            for (n, (to, at)) in node.sent.iter().enumerate() {
                let name = (from as Id, n);
                let heard: Vec<Time> =
                    sim.node(*to).heard.iter().filter(|h| h.0 == name).map(|h| h.1).collect();
                let asked = case.arrivals(name.0, *to, *at);
                prop_assert!(asked.contains(&heard.len()), "{name:?} to {to}: {heard:?}, not {asked:?} times\n{trace}");
                prop_assert!(heard.iter().all(|h| h >= at));
                ways.extend(heard.iter().map(|h| (name.0, *to, *at, *h)));
            }
            for timer in &node.timers {
                let on_time = match timer.fired {
                    None => timer.gone,
                    Some(at) if case.can_halt(from as Id) => at >= timer.due,
                    Some(at) => at == timer.due,
                };
                prop_assert!(on_time, "node {from}: {timer:?}\n{trace}");
            }
        }
        // Every received message was sent, and the trace agrees with the nodes' logs.
        prop_assert_eq!(ways.len(), sim.nodes().iter().map(|n| n.heard.len()).sum::<usize>());
        let mut traced: Vec<_> =
            trace.messages().iter().filter_map(|m| Some((m.from, m.to, m.sent_at, m.received_at?))).collect();
        traced.sort_unstable();
        ways.sort_unstable();
        prop_assert_eq!(traced, ways);
    }

    #[test]
    fn a_run_that_is_halted_and_continued_is_the_same(
        case in case(),
        halts in prop::collection::vec((any::<bool>(), 0..60_u64), 1..6),
    ) {
        let mut whole = case.start();
        whole.run_until(secs(1));
        let mut halted = case.start();
        for (by_time, n) in halts {
            let _ = if by_time { halted.run_until(us(500) * n) } else { halted.run_events(n) };
            // A clone must be independent of the original.
            let checkpoint = halted.clone();
            halted.run_events(n);
            halted = checkpoint;
        }
        halted.run_until(secs(1));
        prop_assert_eq!(halted.nodes(), whole.nodes());
        prop_assert_eq!((halted.now(), halted.events()), (whole.now(), whole.events()));
        let (a, b) = (halted.take_trace(), whole.take_trace());
        prop_assert_eq!(a.hash(), b.hash(), "{}\n---\n{}", a, b);
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
struct Job {
    number: usize,
    priority: u8,
    deadline: u64,
}

#[derive(Clone, Copy, Debug)]
enum Step {
    Arrive { priority: u8, timeout: u64 },
    Leave,
    LeaveInTime,
    Withdraw(usize),
}

fn step() -> impl Strategy<Value = Step> {
    let priority = prop_oneof![3 => Just(0), 2 => 1..4_u8, 1 => Just(255)];
    prop_oneof![
        5 => (priority, 0..30_u64).prop_map(|(priority, timeout)| Step::Arrive { priority, timeout }),
        2 => Just(Step::Leave),
        2 => Just(Step::LeaveInTime),
        1 => (0..60_usize).prop_map(Step::Withdraw),
    ]
}

proptest! {
    #![proptest_config(cases(300))]

    /// Compares against a reference model that searches a plain list.
    #[test]
    fn every_request_at_a_station_is_accounted_for(
        slots in 1..4_usize,
        bound in prop_oneof![0..6_usize, Just(usize::MAX)],
        lifo in any::<bool>(),
        steps in prop::collection::vec(step(), 0..60),
    ) {
        let mut station = Station::new(slots, bound, if lifo { Discipline::Lifo } else { Discipline::Fifo });
        let mut list: Vec<Job> = Vec::new();
        let (mut arrived, mut busy, mut done, mut refused, mut dropped, mut withdrawn) = (0, 0, 0, 0, 0, 0);
        for (now, step) in steps.into_iter().enumerate() {
            let now = now as u64;
            match step {
                Step::Arrive { priority, timeout } => {
                    let job = Job { number: arrived, priority, deadline: now + timeout };
                    arrived += 1;
                    let due = if busy < slots {
                        busy += 1;
                        Arrival::Start(job)
                    } else if list.len() < bound {
                        list.push(job);
                        Arrival::Queued
                    } else {
                        refused += 1;
                        Arrival::Rejected(job)
                    };
                    prop_assert_eq!(station.arrive_with(priority, job), due);
                }
                Step::Leave | Step::LeaveInTime if busy == 0 => {}
                Step::Leave | Step::LeaveInTime => {
                    done += 1;
                    let ignores_deadline = matches!(step, Step::Leave);
                    let next = loop {
                        let turn = |j: &&Job| (j.priority, if lifo { j.number } else { usize::MAX - j.number });
                        let Some(next) = list.iter().max_by_key(turn).copied() else { break None };
                        list.retain(|j| *j != next);
                        if ignores_deadline || next.deadline > now {
                            break Some(next);
                        }
                        dropped += 1;
                    };
                    busy -= usize::from(next.is_none());
                    let took = if ignores_deadline { station.leave() } else { station.leave_in_time(|j| j.deadline > now) };
                    prop_assert_eq!(took, next);
                }
                Step::Withdraw(number) => {
                    let place = list.iter().position(|j| j.number == number);
                    withdrawn += usize::from(place.is_some());
                    prop_assert_eq!(station.withdraw(|j| j.number == number), place.map(|p| list.remove(p)));
                }
            }
            prop_assert_eq!((station.busy(), station.waiting()), (busy, list.len()));
            prop_assert_eq!(arrived, done + station.busy() + station.waiting() + refused + dropped + withdrawn);
        }
    }
}
