//! The lab: no hedging compared with hedging, on the same arrivals.

use super::front::{ANSWERS, FRONT};
use super::pair::{ALLOWED, Names, Pair, Reported, WAIT};
use super::policy::Policy;
use super::rules::{HedgeAfter, NeverHedge};
use super::system::{Cell, LEAF_QUANTILES, Storm};
use crate::judged::typed;
use crate::lab::{ASSUMPTION, MapOf, Run, SETTING, knobs, lab, watched};
use crate::replay::sentence;
use judge::percent;
use sim::{Time, ms};

knobs! {
    pub(super) struct Knobs;
    leaves: ("Leaves", "", 1.0..=200.0 by 1.0, 100.0, SETTING, &[], "How many leaves each query calls: one per shard. Each shard has two replicas.", "each query calls {} leaves", &[(1.0, "each query calls one leaf")]).by_factors();
    hedge_after: ("Hedge delay", "ms", 0.0..=1000.0 by 1.0, 18.0, SETTING, &[], "How long the root waits for a leaf before it sends a hedged request to the other replica.", "the hedge delay is {}", &[(0.0, "requests are hedged immediately")]);
    hedge_budget: ("Hedge budget", "%", 0.0..=100.0 by 1.0, 100.0, SETTING, &[(100.0, "no limit")], "The maximum number of hedged requests in any one second, as a percentage of original requests. 100% means no limit.", "the hedge budget is {}", &[(0.0, "no hedging is allowed"), (100.0, "hedging is unlimited")]);
    deadline: ("Deadline", "ms", 20.0..=4000.0 by 10.0, 1000.0, SETTING, &[], "How long the root waits before it returns a partial response.", "the deadline is {}", &[]);
    queries_per_second: ("Query rate", "per s", 20.0..=1000.0 by 10.0, 200.0, SETTING, &[], "How many queries the cell receives per second.", "the load is {n} queries/s", &[]);
    storm_factor: ("Every leaf slower by", "×", 1.0..=10.0 by 0.5, 1.0, SETTING, &[(1.0, "off")], "A storm: every leaf runs this many times slower from 5.5 s to 10.5 s into the run. This is our own model, as we know of no published measurements.", "every leaf is {n} times slower for 5 s", &[(1.0, "there is no storm")]);
    slow_machine: ("One machine slower by", "×", 1.0..=20.0 by 1.0, 1.0, SETTING, &[(1.0, "off")], "One leaf machine runs this many times slower for the whole run.", "one machine is {n} times slower", &[(1.0, "no machine is slow")]);
    machine_off: ("One machine down", "", 0.0..=1.0 by 1.0, 0.0, SETTING, &[(0.0, "no"), (1.0, "yes")], "One leaf machine silently drops every request.", "one machine is down", &[(0.0, "every machine is up")]);
    shared_cause: ("Correlated latency", "%", 0.0..=100.0 by 0.1, 0.0, ASSUMPTION, &[], "The percentage of requests that take the same time on either replica, because both replicas depend on the same resource.", "{} of requests take the same time on either replica", &[(0.0, "the replicas are slow independently")]);
    tail: ("Leaf tail latency", "×", 0.1..=3.0 by 0.1, 1.0, ASSUMPTION, &[], "Scales the slowest 2% of leaf requests: the time by which each one exceeds the leaf’s p98 is multiplied by this factor.", "leaf latency above p98 is scaled by a factor of {n}", &[(1.0, "leaf tail latency is as in the brief")]);
    slots: ("Workers per machine", "", 1.0..=32.0 by 1.0, 8.0, ASSUMPTION, &[], "How many requests a leaf machine processes concurrently.", "each machine has {} workers", &[(1.0, "each machine has one worker")]);
    queue: ("Queue limit per machine", "", 0.0..=1000.0 by 1.0, 64.0, ASSUMPTION, &[], "How many requests can queue at a machine. Further requests are rejected.", "each machine queues up to {} requests", &[(0.0, "machines have no queue"), (1.0, "each machine queues at most one request")]);
    withdraw: ("Cancel queued requests", "", 0.0..=1.0 by 1.0, 1.0, ASSUMPTION, &[(0.0, "no"), (1.0, "yes")], "Whether a request that is no longer needed is removed from its queue.", "unneeded requests are cancelled while queued", &[(0.0, "unneeded requests stay in the queue")]);
    network: ("Network latency", "ms", 0.0..=10.0 by 0.05, 0.25, ASSUMPTION, &[], "The one-way latency between root and leaf.", "the one-way network latency is {}", &[(0.0, "there is no network latency")]);
}

/// The phases of a run in which every leaf becomes slower, by the milliseconds at which they end: it does so in the third.
pub(super) const STORMY: [u64; 4] = [500, 5_500, 10_500, 15_500];

lab!(
    "Wait or hedge",
    "A search cell either waits for all of its leaves, or sends a hedged request to the other replica when a leaf is slow. When a query reaches its deadline, the root returns whatever results it has. Queries arrive for 15.5 s. Both policies handle the same queries, with the same processing time for each leaf request.",
    MapOf { across: "hedge_after", down: "leaves", result: "p99_hedge" }
);

fn start(value: Knobs, seed: u64) -> Box<dyn Run> {
    // What is reported on: the storm where there is one, everything after the first half-second otherwise.
    let stormy = value.storm_factor > 1.0;
    let (phases, reported) = if stormy {
        let when = "while every leaf was slow";
        let caption = format!("Queries that arrived {when}");
        (&STORMY[..], Reported { phase: 2, when: sentence(when), caption })
    } else {
        let caption = "Queries that arrived after the first half-second".into();
        (
            &[500, 15_500][..],
            Reported { phase: 1, when: "Over the whole run".into(), caption },
        )
    };
    let hedge = HedgeAfter { after: Time::from_ms_f64(value.hedge_after), budget: percent(value.hedge_budget) };
    let sides: [(Names, Box<dyn Policy>); 2] = [(WAIT, Box::new(NeverHedge)), (ASK_AGAIN, Box::new(hedge))];
    let mut pair = Pair::new(sides, cell(&value, phases), reported, seed);
    pair.over_time = stormy || value.queries_per_second > 400.0;
    pair.allowed = Some(ALLOWED);
    watched(pair, Pair::advance, Pair::share_done, Pair::view, Pair::watched)
}

/// The lab's second policy.
const ASK_AGAIN: Names = Names {
    key: "hedge",
    legend: "hedging",
    column: "hedging",
    label: "with hedging",
    subject: "Hedging",
};

/// The cell that the lab's knobs show as they are typed, in phases that end at these milliseconds.
pub(super) fn shown(knobs: &str, phases: &[u64]) -> Cell {
    cell(&Knobs::of(&typed(&LAB, knobs)), phases)
}

/// The cell that knob values stand for. Where every leaf becomes slower, it does so in the third phase.
fn cell(value: &Knobs, phases: &[u64]) -> Cell {
    let (p98, tail, factor) = (25.0, value.tail, value.storm_factor);
    let phases: Vec<Time> = phases.iter().copied().map(ms).collect();
    let storm = || Storm { factor, share: 1.0, from: phases[1], lasting: phases[2] - phases[1] };
    Cell {
        leaves: value.leaves as u32,
        slots: value.slots as usize,
        queue: value.queue as usize,
        rate: value.queries_per_second,
        work: LEAF_QUANTILES
            .iter()
            .map(|&(p, t)| (p, if t > p98 { p98 + (t - p98) * tail } else { t }))
            .collect(),
        network: Time::from_ms_f64(value.network),
        deadline: Time::from_ms_f64(value.deadline),
        shared: value.shared_cause / 100.0,
        withdraw: value.withdraw > 0.0,
        storm: (factor > 1.0).then(storm),
        slow_machine: (value.slow_machine > 1.0).then_some(value.slow_machine),
        machine_off: value.machine_off > 0.0,
        phases,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::checks;

    #[test]
    fn a_run_in_slices_equals_a_run_at_once() {
        checks::slices_equal_the_whole(&LAB, &[("storm_factor", "5"), ("leaves", "20")], 10_000);
    }

    #[test]
    fn extreme_knobs_still_draw() {
        checks::extreme_knobs_draw(&LAB, &[("leaves", "3"), ("queries_per_second", "20")]);
    }
}
