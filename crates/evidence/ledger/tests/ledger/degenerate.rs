//! Checks the simulator against exact formulas in degenerate cases: one server, one choice, overlapping quorums, no
//! clock drift and constant service times.

use models::{availability, balancing, queueing, quorum, replication, tails, time};
use sim::{Clock, Cx, Dist, Id, Node, Sim, Stream, Time, secs};

/// An experiment's outputs by name.
fn run(id: &str, inputs: &str) -> impl Fn(&str) -> f64 + use<> {
    let inputs: Vec<&str> = inputs.split(", ").collect();
    let answer = ledger::eval(id, &inputs).unwrap();
    move |name| answer.outputs.iter().find(|o| o.name == name).unwrap().value
}

fn near(simulated: f64, formula: f64, relative: f64) {
    assert!(
        (simulated - formula).abs() <= relative * formula.abs(),
        "{simulated} is not {formula}"
    );
}

const COUNTER: &str = "places=1000000, rate=70 per second, service=10 ms, hangs=0%, timeout=0 s, customers=1000000";

#[test]
fn single_server_wait_matches_the_formula() {
    let counter = run("simulated.counter", &format!("slots=1, random=100%, {COUNTER}"));
    near(counter("wait"), 1e3 * queueing::mm1_wait(70.0, 0.01).unwrap(), 0.03);
    near(counter("wait"), 1e3 * queueing::mmc_wait(1, 70.0, 0.01).unwrap(), 0.03);
    near(counter("waits"), 70.0, 0.01);
}

#[test]
fn services_without_variance_halve_the_wait() {
    let counter = run("simulated.counter", &format!("slots=1, random=0%, {COUNTER}"));
    near(
        counter("wait"),
        1e3 * queueing::mg1_wait(70.0, 0.01, 0.0).unwrap(),
        0.03,
    );
}

#[test]
fn rejections_without_a_queue_match_erlang_b() {
    let inputs =
        "slots=5, places=0, rate=40 per second, service=100 ms, random=100%, hangs=0%, timeout=0 s, customers=500000";
    near(
        run("simulated.counter", inputs)("admitted"),
        100.0 * (1.0 - queueing::erlang_b(5, 4.0)),
        0.01,
    );
}

#[test]
fn one_choice_equals_random_assignment() {
    let times = run("front_door.choices", "servers=100, load=60%, choices=1");
    near(times("one"), balancing::d_choices_time(0.6, 1), 0.03);
    assert_eq!(times("one"), times("several"));
}

#[test]
fn fan_out_of_one_matches_a_single_server() {
    let mut stream = Stream::new(1, 0);
    let slow = (0..100_000).filter(|_| stream.chance(0.03)).count();
    near(slow as f64 / 1e5, tails::any_slow(0.03, 1), 0.06);
    assert_eq!(availability::parallel_down(0.03, 1), 0.03);
}

#[test]
fn quorums_that_overlap_are_never_stale() {
    for (read, write) in [(2, 2), (1, 3), (3, 1)] {
        let inputs = format!("copies=3, read={read}, write={write}, after=0 ms, pairs=20000");
        let fresh = run("quorum_store.disk", &inputs)("fresh");
        assert_eq!(fresh, 100.0 * (1.0 - quorum::misses(3, read, write)), "{read} {write}");
    }
}

#[test]
fn two_members_detect_failure_immediately() {
    assert_eq!(
        run("simulated.probing", "members=2, failures=50")("periods"),
        1.0 / replication::probe_probability(2.0)
    );
}

/// Acts once, after a delay measured on its own clock.
struct Party {
    after: Time,
    acted: Time,
}

impl Node for Party {
    type Msg = ();

    fn start(&mut self, cx: &mut Cx<'_, ()>) {
        cx.set_timer_by_clock(self.after, 0);
    }

    fn message(&mut self, _: Id, _: (), _: &mut Cx<'_, ()>) {}

    fn timer(&mut self, _: u64, cx: &mut Cx<'_, ()>) {
        self.acted = cx.now();
    }
}

#[test]
fn clocks_without_drift_leave_the_whole_margin() {
    for (slow, fast) in [(0.0, 0.0), (200.0, 0.0), (500.0, 300.0)] {
        let mut sim = Sim::new(1, Dist::Constant(Time::ZERO));
        let holder = sim.add(Party { after: secs(50), acted: Time::ZERO });
        let successor = sim.add(Party { after: secs(60), acted: Time::ZERO });
        sim.set_clock(holder, Clock { ahead: Time::ZERO, drift_ppm: -slow });
        sim.set_clock(successor, Clock { ahead: secs(3), drift_ppm: fast });
        sim.run_until(Time::MAX);
        let margin = (sim.node(successor).acted - sim.node(holder).acted).as_secs();
        let formula = time::lease_margin(50.0, 60.0, slow / 1e6, fast / 1e6, 0.0);
        assert!((margin - formula).abs() < 1e-6, "{margin} {formula}");
        assert!(slow + fast > 0.0 || margin == 10.0);
    }
}
