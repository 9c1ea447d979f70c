//! Tests process pauses, clock jumps and disk loss.

use sim::fault::{Fault, FaultKind, FaultTarget, Schedule};
use sim::trace::Event;
use sim::{Clock, Cx, Disk, Dist, Id, Node, Sim, Time, ms, secs};

/// Node 1 sends every millisecond; node 0 notes each message, each tick of its own, and what its clock reads then.
#[derive(Clone, Debug, Default)]
struct Party {
    seen: Vec<(Time, &'static str, Time)>,
    disk: Disk<u64>,
    lives: u32,
}

impl Node for Party {
    type Msg = u64;

    fn start(&mut self, cx: &mut Cx<'_, u64>) {
        self.lives += 1;
        cx.set_timer(ms(1), 0);
    }

    fn message(&mut self, _: Id, n: u64, cx: &mut Cx<'_, u64>) {
        self.seen.push((cx.now(), "message", cx.clock()));
        self.disk.write(n);
        let sync = self.disk.sync_begin();
        self.disk.sync_done(sync);
    }

    fn timer(&mut self, _: u64, cx: &mut Cx<'_, u64>) {
        if cx.me() == 1 {
            cx.send(0, cx.now().as_us());
        } else {
            self.seen.push((cx.now(), "tick", cx.clock()));
        }
        cx.set_timer(ms(1), 0);
    }

    fn crash(&mut self) {
        self.disk.crash();
    }

    fn lose_disk(&mut self) {
        self.disk = Disk::new();
    }
}

fn fault(what: FaultKind, from: u64, lasting: u64) -> Fault {
    Fault { who: FaultTarget::One(0), what, from: ms(from), lasting: ms(lasting) }
}

fn run(faults: Vec<Fault>, until: Time) -> Sim<Party> {
    let mut sim = Sim::new(1, Dist::Uniform(ms(0), ms(4)));
    (0..2).for_each(|_| _ = sim.add(Party::default()));
    sim.faults(Schedule(faults));
    sim.trace(true);
    sim.run_until(until);
    sim
}

#[test]
fn paused_process_gets_held_events_on_resume_and_its_clock_keeps_running() {
    let whole = run(vec![], ms(60));
    let mut paused = run(vec![fault(FaultKind::Pause, 20, 15)], ms(60));
    let messages = |sim: &Sim<Party>| -> Vec<Time> {
        let seen = sim.node(0).seen.iter().filter(|s| s.1 == "message");
        seen.map(|s| s.0).collect()
    };
    // Every message arrives in order; those held by the pause arrive at 35 ms.
    let expected = messages(&whole)
        .into_iter()
        .map(|at| if (ms(20)..ms(35)).contains(&at) { ms(35) } else { at });
    assert_eq!(messages(&paused), expected.collect::<Vec<_>>());
    assert_eq!(
        paused.node(0).disk.all()[..30],
        whole.node(0).disk.all()[..30],
        "in the same order"
    );
    // The tick that was due as it froze comes first. It set no other meanwhile.
    let at_once: Vec<_> = paused.node(0).seen.iter().filter(|s| s.0 == ms(35)).collect();
    assert_eq!(at_once[0].1, "tick");
    assert!(at_once[1..].iter().all(|s| s.1 == "message"));
    assert!(at_once.len() > 8 && at_once.iter().all(|s| s.2 == ms(35)));

    // The trace follows each message through its wait.
    let trace = paused.take_trace();
    let states: Vec<_> = trace
        .iter()
        .filter(|r| matches!(r.what, Event::Paused | Event::Resumed))
        .collect();
    assert_eq!(states.iter().map(|r| r.at).collect::<Vec<_>>(), [ms(20), ms(35)]);
    let arrived = trace.messages().into_iter().filter(|m| m.received_at.is_some());
    let mut arrivals: Vec<Time> = arrived
        .inspect(|m| assert!(!m.lost))
        .filter_map(|m| m.received_at)
        .collect();
    arrivals.sort_unstable();
    assert_eq!(arrivals, messages(&paused));
}

#[test]
fn consecutive_pauses_and_incremental_runs_give_the_same_result() {
    let split = vec![
        fault(FaultKind::Pause, 20, 5),
        fault(FaultKind::Pause, 25, 4),
        fault(FaultKind::Pause, 27, 8),
    ];
    let mut whole = run(split.clone(), ms(60));
    let mut pieces = run(split, ms(1));
    for end in [19, 20, 22, 25, 30, 35, 36, 60] {
        pieces.run_until(ms(end));
        pieces = pieces.clone();
    }
    assert_eq!(pieces.take_trace(), whole.take_trace());
    let once = run(vec![fault(FaultKind::Pause, 20, 15)], ms(60));
    assert_eq!(once.node(0).seen, whole.node(0).seen);
}

#[test]
fn outage_during_a_pause_drops_messages_and_crash_drops_held_events() {
    let count = |faults| run(faults, ms(60)).node(0).disk.all().len();
    let whole = count(vec![]);
    assert_eq!(count(vec![fault(FaultKind::Pause, 20, 15)]), whole);
    // The outage drops 10 ms of messages, whether or not the process is also paused.
    let down = count(vec![fault(FaultKind::Down, 25, 10)]);
    assert!((8..=12).contains(&(whole - down)), "{down} of {whole}");
    assert_eq!(
        count(vec![fault(FaultKind::Pause, 20, 15), fault(FaultKind::Down, 25, 10)]),
        down
    );
    // A crash at the end of the pause drops everything held since 20 ms.
    let mut crashed = run(
        vec![fault(FaultKind::Pause, 20, 15), fault(FaultKind::Crash, 34, 1)],
        ms(60),
    );
    assert!(whole - crashed.node(0).disk.all().len() >= 12);
    assert_eq!(crashed.node(0).lives, 2);
    let lost = crashed.take_trace().messages().into_iter().filter(|m| m.lost).count();
    assert_eq!(lost, whole - crashed.node(0).disk.all().len());
}

#[test]
fn initial_pause_delays_the_start() {
    let sim = run(vec![fault(FaultKind::Pause, 0, 10)], ms(12));
    let ticks: Vec<Time> = sim.node(0).seen.iter().filter(|s| s.1 == "tick").map(|s| s.0).collect();
    assert_eq!(ticks, [ms(11), ms(12)]);
}

#[test]
fn clock_jump_reverts_and_does_not_move_timers() {
    let faults = vec![
        fault(FaultKind::ClockAhead { by: secs(3) }, 10, 10),
        fault(FaultKind::ClockBehind { by: ms(12) }, 15, 10),
        fault(FaultKind::ClockBehind { by: secs(9) }, 40, 5),
    ];
    let mut sim = run(faults, ms(60));
    let ticks = sim.node(0).seen.iter().filter(|s| s.1 == "tick");
    let ticks: Vec<(Time, Time)> = ticks.map(|(at, _, clock)| (*at, *clock)).collect();
    let expected = (1..=60).map(|n| {
        let clock = match n {
            10..15 => ms(n + 3_000),
            15..20 => ms(n + 3_000 - 12),
            20..25 => ms(n - 12),
            40..45 => Time::ZERO, // never below
            _ => ms(n),
        };
        (ms(n), clock)
    });
    assert_eq!(ticks, expected.collect::<Vec<_>>());
    let trace = sim.take_trace();
    let steps = trace.iter().filter(|r| matches!(r.what, Event::Clock { .. }));
    assert_eq!(steps.count(), 6);
}

#[test]
fn clock_jump_adds_to_drift_and_survives_set_clock() {
    let mut sim = run(vec![fault(FaultKind::ClockAhead { by: secs(1) }, 10, 20)], ms(5));
    sim.set_clock(0, Clock { ahead: ms(100), drift_ppm: 1e6 });
    sim.run_until(ms(12));
    assert_eq!(sim.node(0).seen.last().map(|s| (s.0, s.2)), Some((ms(12), ms(1_124))));
    sim.set_clock(0, Clock::default());
    sim.run_until(ms(14));
    assert_eq!(sim.node(0).seen.last().map(|s| (s.0, s.2)), Some((ms(14), ms(1_014))));
}

#[test]
fn only_disk_loss_wipes_the_disk() {
    let kept = run(vec![fault(FaultKind::Crash, 30, 5)], ms(37));
    let lost = run(vec![fault(FaultKind::DiskLoss, 30, 5)], ms(37));
    assert!(kept.node(0).disk.all().len() > 25);
    assert!(lost.node(0).disk.all().len() < 6);
    assert_eq!((kept.node(0).lives, lost.node(0).lives), (2, 2));
    // The disk goes even if the node had crashed already.
    let twice = run(
        vec![fault(FaultKind::Crash, 25, 10), fault(FaultKind::DiskLoss, 30, 5)],
        ms(37),
    );
    assert!(twice.node(0).disk.all().len() < 6);
    assert_eq!(twice.node(0).lives, 2);
}
