//! Simulates coordinated omission: closed-loop and open-loop load tests of a system that stalls.

use super::{SEED, exactly};
use models::{Model, input, output};
use sim::{Cx, Dist, Id, Latencies, Node, Sim, Time, ms, secs};

enum Part {
    /// Responds in 1 ms. Requests that arrive after `freezes` wait until `thaws`.
    System { freezes: Time, thaws: Time },
    /// Sends a request every 10 ms. If `waits` is set, it has at most one in flight.
    Tester { waits: bool, until: Time, seen: Latencies },
}

/// A request or response, identified by the time the request was sent.
type SentAt = Time;

const EVERY: Time = ms(10);

impl Node for Part {
    type Msg = SentAt;

    fn start(&mut self, cx: &mut Cx<'_, SentAt>) {
        if let Part::Tester { .. } = self {
            cx.set_timer(Time::ZERO, 0);
        }
    }

    fn message(&mut self, from: Id, asked: SentAt, cx: &mut Cx<'_, SentAt>) {
        match self {
            Part::System { freezes, thaws } => {
                let stands = if cx.now() >= *freezes && cx.now() < *thaws {
                    *thaws - cx.now()
                } else {
                    Time::ZERO
                };
                // The tag encodes the caller and the request.
                cx.set_timer(stands + ms(1), u64::from(from) + 2 * asked.as_ns());
            }
            Part::Tester { waits, seen, .. } => {
                let took = cx.now() - asked;
                seen.record(took);
                if *waits {
                    cx.set_timer(EVERY.max(took) - took, 0);
                }
            }
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<'_, SentAt>) {
        match self {
            Part::System { .. } => cx.send((tag % 2) as Id, sim::ns(tag / 2)),
            Part::Tester { waits, until, .. } => {
                if cx.now() >= *until {
                    return;
                }
                cx.send(1, cx.now());
                if !*waits {
                    cx.set_timer(EVERY, 0);
                }
            }
        }
    }
}

/// The latencies measured for a system that runs for `good` seconds and then stalls for `frozen` seconds.
fn seen(waits: bool, good: f64, frozen: f64) -> Latencies {
    let freezes = secs(1).scale(good);
    let thaws = freezes + secs(1).scale(frozen);
    let mut sim = Sim::new(SEED, Dist::Constant(Time::ZERO));
    let tester = sim.add(Part::Tester { waits, until: thaws, seen: Latencies::new() });
    sim.add(Part::System { freezes, thaws });
    sim.run_until(Time::MAX);
    match sim.node(tester) {
        Part::Tester { seen, .. } => seen.clone(),
        Part::System { .. } => Latencies::new(),
    }
}

/// Gil Tene's example of coordinated omission.
pub(super) const BENCHMARK: Model = Model {
    id: "simulated.benchmark",
    title: "A load test at 100 requests/s against a system that responds in 1 ms and then stalls",
    tex: "",
    source: "tene2013",
    inputs: &[
        input("good", "Duration of normal operation", "s", (1.0, 60.0, 1_000.0), false),
        input("frozen", "Duration of the stall", "s", (0.0, 30.0, 1_000.0), false),
    ],
    outputs: &[
        output(
            "waiting_mean",
            "Mean latency, closed loop (the test waits for each response)",
            "ms",
            1,
        ),
        output("waiting_p9999", "p99.99 latency, closed loop", "ms", 1),
        output("mean", "Mean latency, open loop (the test sends on schedule)", "ms", 0),
        output("median", "Median latency, open loop", "ms", 1),
        output("p75", "p75 latency, open loop", "ms", 0),
        output("p9999", "p99.99 latency, open loop", "ms", 0),
    ],
    run: |values| {
        let [good, frozen] = exactly(values)?;
        let (one, all) = (seen(true, good, frozen), seen(false, good, frozen));
        Ok(vec![
            one.mean().as_ms(),
            one.quantile(0.9999).as_ms(),
            all.mean().as_ms(),
            all.quantile(0.5).as_ms(),
            all.quantile(0.75).as_ms(),
            all.quantile(0.9999).as_ms(),
        ])
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_testers_agree_without_a_stall() {
        let out = BENCHMARK.call(&[20.0, 0.0]).unwrap();
        assert!(out.iter().all(|v| (v - 1.0).abs() < 0.01), "{out:?}");
    }
}
