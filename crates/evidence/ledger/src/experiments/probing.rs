//! Simulates SWIM-style random probing to measure failure detection time.

use super::{SEED, exactly};
use models::{Model, input, output};
use sim::{Cx, Dist, Id, Node, Sim, Time, secs};

/// Each member probes a random peer every second. Node 0 is down, and the first probe to reach it detects that.
struct Member {
    members: u32,
}

const PERIOD: Time = secs(1);

impl Node for Member {
    type Msg = ();

    fn start(&mut self, cx: &mut Cx<'_, ()>) {
        if cx.me() != 0 {
            cx.set_timer(PERIOD, 0);
        }
    }

    fn message(&mut self, _: Id, _: (), cx: &mut Cx<'_, ()>) {
        if cx.me() == 0 {
            cx.stop();
        }
    }

    fn timer(&mut self, _: u64, cx: &mut Cx<'_, ()>) {
        let other = cx.rng().below(0, u64::from(self.members) - 1) as Id;
        // A member never probes itself.
        cx.send(other + Id::from(other >= cx.me()), ());
        cx.set_timer(PERIOD, 0);
    }
}

/// Das, Gupta & Motivala, 2002, section 3.
pub(super) const PROBING: Model = Model {
    id: "simulated.probing",
    title: "How soon a failure is first detected when members probe each other at random",
    tex: "",
    source: "das2002",
    inputs: &[
        input("members", "Members", "", (2.0, 40.0, 1_000.0), true),
        input(
            "failures",
            "Failures simulated, one at a time",
            "",
            (1.0, 500.0, 5_000.0),
            true,
        ),
    ],
    outputs: &[output("periods", "Mean periods until the first probe", "", 3)],
    run: |values| {
        let [members, failures] = exactly(values)?;
        let mut periods = 0;
        for failure in 0..failures as u64 {
            let mut sim = Sim::new(SEED + failure, Dist::Constant(Time::ZERO));
            for _ in 0..members as u32 {
                sim.add(Member { members: members as u32 });
            }
            sim.run_until(Time::MAX);
            periods += sim.now().as_ns() / PERIOD.as_ns();
        }
        Ok(vec![periods as f64 / failures])
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_members_detect_failure_immediately() {
        assert_eq!(PROBING.call(&[2.0, 20.0]).unwrap(), [1.0]);
    }

    #[test]
    fn detection_time_matches_the_formula() {
        for members in [5.0, 60.0] {
            let formula = 1.0 / models::replication::probe_probability(members);
            let time = PROBING.call(&[members, 3_000.0]).unwrap()[0];
            // Standard error of the mean: 1.8%.
            assert!((time / formula - 1.0).abs() < 0.06, "{time} {formula}");
        }
    }
}
