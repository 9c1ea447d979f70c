//! Simulates a cache that renews its lease when a read finds it expired.

use super::{SEED, exactly};
use models::{Model, input, output};
use sim::{Cx, Dist, Id, Node, Sim, Time};

struct Cache {
    /// Mean time from one read to the next.
    gap: Time,
    term: Time,
    valid_until: Time,
    to_read: u64,
    asked: u64,
}

impl Node for Cache {
    type Msg = ();

    fn start(&mut self, cx: &mut Cx<'_, ()>) {
        let gap = cx.rng().exponential(self.gap);
        cx.set_timer(gap, 0);
    }

    fn message(&mut self, _: Id, _: (), _: &mut Cx<'_, ()>) {}

    fn timer(&mut self, _: u64, cx: &mut Cx<'_, ()>) {
        if cx.now() >= self.valid_until {
            self.valid_until = cx.now() + self.term;
            self.asked += 1;
        }
        self.to_read -= 1;
        if self.to_read > 0 {
            self.start(cx);
        }
    }
}

/// Gray & Cheriton, 1989, section 3.
pub(super) const LEASES: Model = Model {
    id: "simulated.leases",
    title: "How many reads still reach the server when a cache uses leases",
    tex: "",
    source: "gray1989",
    inputs: &[
        input("uses", "Reads", "per second", (1e-3, 2.0, 1e6), false),
        input("term", "Lease duration", "s", (0.0, 20.0, 1e6), false),
        input("reads", "Total reads", "", (100.0, 100_000.0, 1_000_000.0), true),
    ],
    outputs: &[output(
        "relative",
        "Server traffic relative to checking on every read",
        "%",
        2,
    )],
    run: |values| {
        let [uses, term, reads] = exactly(values)?;
        let mut sim = Sim::new(SEED, Dist::Constant(Time::ZERO));
        let cache = sim.add(Cache {
            gap: Time::from_ms_f64(1e3 / uses),
            term: Time::from_ms_f64(term * 1e3),
            valid_until: Time::ZERO,
            to_read: reads as u64,
            asked: 0,
        });
        sim.run_until(Time::MAX);
        Ok(vec![100.0 * sim.node(cache).asked as f64 / reads])
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn zero_length_lease_saves_nothing() {
        assert_eq!(LEASES.call(&[3.0, 0.0, 1_000.0]).unwrap(), [100.0]);
    }

    #[test]
    fn savings_match_the_formula() {
        let out = LEASES.call(&[2.0, 4.5, 200_000.0]).unwrap()[0];
        assert!((out / 10.0 - 1.0).abs() < 0.02, "{out}");
    }
}
