//! Tests message loss, duplication, delay, reordering and bandwidth limits.

use sim::fault::{Fault, FaultKind, FaultTarget, Schedule, shrink};
use sim::trace::{Event, Message};
use sim::{Cx, Dist, Id, Node, Sim, Time, Trace, ms, secs, us};
use std::collections::BTreeSet;

/// Node 0 sends a number to each of the others every millisecond; they note what they get.
#[derive(Clone, Debug, Default)]
struct Party {
    to_send: u64,
    sent: u64,
    got: Vec<(u64, Time)>,
}

impl Node for Party {
    type Msg = u64;

    fn start(&mut self, cx: &mut Cx<'_, u64>) {
        if cx.me() == 0 {
            cx.set_timer(ms(1), 0);
        }
    }

    fn message(&mut self, _: Id, n: u64, cx: &mut Cx<'_, u64>) {
        self.got.push((n, cx.now()));
    }

    fn timer(&mut self, _: u64, cx: &mut Cx<'_, u64>) {
        self.sent += 1;
        (1..4).for_each(|other| cx.send(other, self.sent));
        if self.sent < self.to_send {
            self.start(cx);
        }
    }
}

fn run(latency: Dist, faults: Vec<Fault>) -> Sim<Party> {
    run_sending(10_000, latency, faults)
}

fn run_sending(to_send: u64, latency: Dist, faults: Vec<Fault>) -> Sim<Party> {
    let mut sim = Sim::new(3, latency);
    (0..4).for_each(|_| _ = sim.add(Party { to_send, ..Party::default() }));
    sim.faults(Schedule(faults));
    sim.trace(true);
    assert!(!sim.run_until(Time::MAX));
    sim
}

fn for_good(what: FaultKind) -> Fault {
    Fault { who: FaultTarget::One(0), what, from: Time::ZERO, lasting: Time::MAX }
}

fn latency() -> Dist {
    Dist::Uniform(us(100), us(900))
}

#[test]
fn loss_matches_its_probability_and_leaves_other_messages_unchanged() {
    let whole = run(latency(), vec![]);
    let lossy = run(
        latency(),
        vec![for_good(FaultKind::Loss { to: FaultTarget::One(2), share: 0.1 })],
    );
    assert_eq!(lossy.node(1).got, whole.node(1).got);
    assert_eq!(lossy.node(3).got, whole.node(3).got);
    let (got, all) = (&lossy.node(2).got, BTreeSet::from_iter(&whole.node(2).got));
    assert!(got.iter().all(|arrival| all.contains(arrival)));
    assert!(got.len().abs_diff(9_000) < 120, "{}", got.len()); // standard error 30
}

#[test]
fn probabilities_zero_and_one_are_exact() {
    let share = |share| {
        run(
            latency(),
            vec![for_good(FaultKind::Loss { to: FaultTarget::All, share })],
        )
    };
    assert_eq!(share(0.0).node(1).got.len(), 10_000);
    assert_eq!(share(1.0).node(1).got.len(), 0);
}

#[test]
fn duplicate_has_its_own_latency() {
    let whole = run(latency(), vec![]);
    let mut double = run(
        latency(),
        vec![for_good(FaultKind::Duplicate {
            to: FaultTarget::Some(vec![1]),
            share: 0.25,
        })],
    );
    assert_eq!(double.node(2).got, whole.node(2).got);
    let got = double.node(1).got.clone();
    assert!(got.len().abs_diff(12_500) < 180, "{}", got.len()); // standard error 43
    let arrivals = BTreeSet::from_iter(&got);
    assert!(
        whole.node(1).got.iter().all(|arrival| arrivals.contains(arrival)),
        "the first copies are as ever"
    );

    // The trace records both deliveries.
    let trace = double.take_trace();
    let copies = trace.iter().filter(|r| r.what == Event::Doubled { to: 1 }).count();
    assert_eq!(copies, got.len() - 10_000);
    let messages = trace.messages();
    assert_eq!(messages.len(), 30_000 + copies);
    assert!(messages.iter().all(|m| m.received_at.is_some() && !m.lost));
    let copy_first = messages
        .windows(2)
        .filter(|m| m[0].to == m[1].to && m[1].received_at < m[0].received_at);
    assert!(
        copy_first.count().abs_diff(copies / 2) < 120,
        "half of the copies come first"
    );
}

#[test]
fn a_delay_is_added_and_its_jitter_lets_messages_overtake() {
    let whole = run(latency(), vec![]);
    let delay = |by, jitter| {
        let what = FaultKind::Delay { to: FaultTarget::One(1), by, jitter };
        run(
            latency(),
            vec![Fault { who: FaultTarget::All, what, from: ms(100), lasting: secs(1) }],
        )
    };
    let late = delay(ms(20), Time::ZERO);
    let in_order = |sim: &Sim<Party>| sim.node(1).got.is_sorted_by_key(|(n, _)| *n);
    assert!(in_order(&whole));
    let find = |sim: &Sim<Party>, n| sim.node(1).got.iter().find(|got| got.0 == n).map(|got| got.1);
    for (n, more) in [(99, 0), (100, 20), (1_099, 20), (1_100, 0)] {
        assert_eq!(find(&late, n), find(&whole, n).map(|t| t + ms(more)), "message {n}");
    }

    let shaken = delay(Time::ZERO, ms(10));
    assert!(!in_order(&shaken));
    assert_eq!(shaken.node(2).got, whole.node(2).got);
    let later = |n| (find(&shaken, n).unwrap() - find(&whole, n).unwrap()).as_ms();
    let mean = (100..1_100).map(later).sum::<f64>() / 1_000.0;
    assert!((mean - 5.0).abs() < 0.4, "{mean} ms"); // standard error 0.09 ms
}

#[test]
fn shrinking_finds_the_relevant_delay_and_its_size() {
    // Fails if message 50 takes more than 30 ms to reach node 2.
    let fails = |schedule: &Schedule| {
        let sim = run_sending(100, Dist::Constant(ms(1)), schedule.0.clone());
        sim.node(2).got.iter().any(|(n, at)| *n == 50 && *at > ms(80))
    };
    let everyone = FaultTarget::Some(vec![0, 1, 2, 3]);
    let what = FaultKind::Delay { to: everyone.clone(), by: secs(2), jitter: ms(500) };
    let found = Schedule(vec![
        Fault { who: everyone, what, from: ms(10), lasting: secs(3) },
        for_good(FaultKind::Duplicate { to: FaultTarget::All, share: 0.5 }),
    ]);
    let least = shrink(&found, fails);
    let [Fault { who, what: FaultKind::Delay { to, by, .. }, .. }] = &least.0[..] else {
        panic!("{least}")
    };
    assert_eq!((who, to), (&FaultTarget::Some(vec![0]), &FaultTarget::Some(vec![2])));
    assert!(*by < ms(33), "{least}");
}

/// Sends scripted messages: (receiver, delay, bytes).
#[derive(Default)]
struct Copy {
    sends: Vec<(Id, Time, u64)>,
    got: Vec<Time>,
}

impl Node for Copy {
    type Msg = ();
    fn start(&mut self, cx: &mut Cx<'_, ()>) {
        for (n, (_, after, _)) in self.sends.iter().enumerate() {
            cx.set_timer(*after, n as u64);
        }
    }
    fn message(&mut self, _: Id, (): (), cx: &mut Cx<'_, ()>) {
        self.got.push(cx.now());
    }
    fn timer(&mut self, n: u64, cx: &mut Cx<'_, ()>) {
        let (to, _, bytes) = self.sends[n as usize];
        cx.send_bytes(to, (), bytes);
    }
}

fn copies(sends: [&[(Id, Time, u64)]; 4], set: impl FnOnce(&mut Sim<Copy>)) -> ([Vec<Time>; 4], Trace) {
    let mut sim = Sim::new(1, Dist::Constant(ms(1)));
    for sends in sends {
        sim.add(Copy { sends: sends.to_vec(), got: vec![] });
    }
    set(&mut sim);
    sim.trace(true);
    sim.run_until(Time::MAX);
    ([0, 1, 2, 3].map(|id| sim.node(id).got.clone()), sim.take_trace())
}

#[test]
fn senders_queue_on_a_shared_channel() {
    // 1 MB takes 10 ms. Nodes 0 and 1 share the channel to 2 and 3.
    let (got, trace) = copies(
        [
            &[(2, ms(0), 1_000_000), (2, ms(100), 1_000_000), (1, ms(0), 9_000_000)],
            &[(3, ms(4), 500_000)],
            &[(0, ms(0), 9_000_000)],
            &[],
        ],
        |sim| {
            sim.bandwidth(
                FaultTarget::Some(vec![0, 1]),
                FaultTarget::Some(vec![2, 3]),
                100_000_000,
            )
        },
    );
    assert_eq!(got[2], [ms(11), ms(111)]);
    assert_eq!(got[3], [ms(16)]); // behind the first, which leaves at 10 ms
    assert_eq!((&got[0][..], &got[1][..]), (&[ms(1)][..], &[ms(1)][..])); // other channels
    let sent: Vec<Message> = trace.messages().into_iter().filter(|m| m.to == 3).collect();
    assert_eq!(sent[0].sent_at, ms(4));
}

#[test]
fn most_recently_set_channel_applies() {
    let mega = 1_000_000;
    let both = [(1, ms(0), mega), (2, ms(0), mega), (1, ms(50), mega), (0, ms(0), mega)];
    let (got, _) = copies([&both, &[], &[], &[]], |sim| {
        sim.bandwidth(FaultTarget::One(0), FaultTarget::All, 100 * mega);
        sim.bandwidth(FaultTarget::One(0), FaultTarget::One(2), 1_000 * mega);
        sim.run_until(ms(2)); // two messages are in flight
        sim.bandwidth(FaultTarget::One(0), FaultTarget::All, 10 * mega);
    });
    // Before the change: 10 ms to node 1 and 1 ms to node 2. Afterwards the updated channel, idle since 10 ms, covers
    // both.
    assert_eq!((&got[1][..], &got[2][..]), (&[ms(11), ms(151)][..], &[ms(2)][..]));
    assert_eq!(got[0], [ms(1)], "a node reaches itself at once");
}

#[test]
fn updated_channel_keeps_its_backlog() {
    let (got, _) = copies(
        [&[(1, ms(0), 1_000_000), (1, ms(5), 1_000_000)], &[], &[], &[]],
        |sim| {
            sim.bandwidth(FaultTarget::One(0), FaultTarget::All, 100_000_000);
            sim.run_until(ms(2));
            sim.bandwidth(FaultTarget::One(0), FaultTarget::All, 10_000_000);
        },
    );
    // The first takes 10 ms. The second waits for it, and takes 100 ms.
    assert_eq!(got[1], [ms(11), ms(111)]);
}

#[test]
fn delay_also_applies_to_duplicates() {
    let (got, _) = copies([&[(1, ms(0), 0)], &[], &[], &[]], |sim| {
        sim.faults(Schedule(vec![
            for_good(FaultKind::Duplicate { to: FaultTarget::All, share: 1.0 }),
            for_good(FaultKind::Delay { to: FaultTarget::All, by: ms(10), jitter: Time::ZERO }),
        ]));
    });
    assert_eq!(got[1], [ms(11), ms(11)]);
}

#[test]
fn lost_messages_still_use_bandwidth() {
    let (got, _) = copies(
        [&[(1, ms(0), 1_000_000), (2, ms(1), 1_000_000)], &[], &[], &[]],
        |sim| {
            sim.bandwidth(FaultTarget::All, FaultTarget::All, 100_000_000);
            sim.faults(Schedule(vec![for_good(FaultKind::Cut { to: FaultTarget::One(1) })]));
        },
    );
    assert_eq!((got[1].len(), &got[2][..]), (0, &[ms(21)][..]));
}

#[test]
#[should_panic(expected = "probability 1.5 must be between 0 and 1")]
fn probability_above_one_panics() {
    run(
        latency(),
        vec![for_good(FaultKind::Loss { to: FaultTarget::All, share: 1.5 })],
    );
}

#[test]
#[should_panic(expected = "bandwidth must be positive")]
fn zero_bandwidth_panics() {
    copies([&[], &[], &[], &[]], |sim| {
        sim.bandwidth(FaultTarget::All, FaultTarget::All, 0)
    });
}
