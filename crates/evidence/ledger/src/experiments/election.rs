//! Simulates Raft leader election in a five-server cluster, to measure downtime after the leader crashes.

use super::{SEED, exactly};
use models::{Model, input, output};
use sim::{Cx, Dist, Id, Node, Sim, Stream, Time, TimerId, secs};

/// The surviving servers. Each has a longer log than those before it, so it can win their votes.
const SURVIVORS: u32 = 4;
/// A majority of five, including the candidate's own vote.
const MAJORITY: u32 = 3;
/// Longer elections are abandoned and recorded with this duration.
const TIME_LIMIT: Time = secs(30);
/// The election timer's tag. Other tags are votes being written to disk.
const ELECTION: u64 = 0;

#[derive(Clone, Copy)]
enum Msg {
    /// Requests a vote in this term.
    RequestVote(u64),
    /// Grants a vote in this term.
    Vote(u64),
}

struct Server {
    term: u64,
    votes: u32,
    timer: Option<TimerId>,
    timeout: Dist,
    /// The time to persist a vote.
    write: Time,
    /// When it became the leader.
    leads: Option<Time>,
}

impl Server {
    fn wait_anew(&mut self, cx: &mut Cx<'_, Msg>) {
        if let Some(timer) = self.timer.take() {
            cx.cancel(timer);
        }
        let timeout = self.timeout.sample(cx.rng());
        self.timer = Some(cx.set_timer(timeout, ELECTION));
    }
}

impl Node for Server {
    type Msg = Msg;

    /// Every server starts just after the leader's last heartbeat.
    fn start(&mut self, cx: &mut Cx<'_, Msg>) {
        self.wait_anew(cx);
    }

    fn message(&mut self, from: Id, msg: Msg, cx: &mut Cx<'_, Msg>) {
        match msg {
            Msg::RequestVote(term) if term > self.term => {
                (self.term, self.votes) = (term, 0);
                if from > cx.me() {
                    self.wait_anew(cx);
                    cx.set_timer(self.write, term * u64::from(SURVIVORS) + u64::from(from));
                }
            }
            Msg::Vote(term) if term == self.term && self.votes > 0 => {
                self.votes += 1;
                if self.votes == MAJORITY {
                    self.leads = Some(cx.now());
                    cx.stop();
                }
            }
            Msg::RequestVote(_) | Msg::Vote(_) => {}
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<'_, Msg>) {
        if tag != ELECTION {
            let (term, candidate) = (tag / u64::from(SURVIVORS), (tag % u64::from(SURVIVORS)) as Id);
            cx.send(candidate, Msg::Vote(term));
            return;
        }
        self.term += 1;
        self.votes = 1;
        self.wait_anew(cx);
        let me = cx.me();
        for other in (0..SURVIVORS).filter(|o| *o != me) {
            cx.send(other, Msg::RequestVote(self.term));
        }
    }
}

/// Time without a leader, after a crash at a random moment between two heartbeats.
fn downtime(trial: u64, timeout: &Dist, heartbeat: Time, network: Time, write: Time) -> Time {
    let seed = SEED + trial;
    let crash = Dist::Uniform(Time::ZERO, heartbeat).sample(&mut Stream::new(seed, u64::from(SURVIVORS)));
    let mut sim = Sim::new(seed, Dist::Constant(network));
    for _ in 0..SURVIVORS {
        let timeout = timeout.clone();
        sim.add(Server { term: 1, votes: 0, timer: None, timeout, write, leads: None });
    }
    sim.run_until(TIME_LIMIT);
    let leads = sim.nodes().iter().find_map(|s| s.leads);
    leads.unwrap_or(TIME_LIMIT) - crash
}

/// Ongaro & Ousterhout, 2014, section 9.3.
pub(super) const ELECTION_TIME: Model = Model {
    id: "simulated.election",
    title: "How long five servers take to elect a new leader after a crash",
    tex: "",
    source: "ongaro2014",
    inputs: &[
        input(
            "timeout",
            "Minimum election timeout",
            "ms",
            (10.0, 200.0, 10_000.0),
            false,
        ),
        input(
            "spread",
            "Maximum random addition to the timeout",
            "ms",
            (0.0, 100.0, 10_000.0),
            false,
        ),
        input(
            "broadcast",
            "Time from requesting votes to receiving them",
            "ms",
            (0.0, 10.0, 1_000.0),
            false,
        ),
        input(
            "network",
            "One-way network delay within that time",
            "ms",
            (0.0, 2.0, 500.0),
            false,
        ),
        input("trials", "Leader crashes", "", (1.0, 200.0, 2_000.0), true),
    ],
    outputs: &[
        output("median", "Median time to elect a leader", "ms", 0),
        output("mean", "Mean time to elect a leader", "ms", 0),
        output("worst", "Maximum time to elect a leader", "ms", 0),
        output("best", "Minimum time to elect a leader", "ms", 0),
    ],
    run: |values| {
        let [timeout, spread, broadcast, network, trials] = exactly(values)?;
        if 2.0 * network > broadcast {
            return Err(
                "the network round trip must not exceed the time from requesting votes to receiving them".into(),
            );
        }
        let time = Time::from_ms_f64;
        let shortest = time(timeout);
        let timeout = match time(spread) {
            Time::ZERO => Dist::Constant(shortest),
            spread => Dist::Uniform(shortest, shortest + spread),
        };
        let (one_way, write) = (time(network), time(broadcast - 2.0 * network));
        let mut all: Vec<Time> = (0..trials as u64)
            .map(|trial| downtime(trial, &timeout, shortest / 2, one_way, write))
            .collect();
        all.sort_unstable();
        let mean = all.iter().copied().sum::<Time>() / all.len() as u64;
        Ok([all[all.len() / 2], mean, all[all.len() - 1], all[0]]
            .map(Time::as_ms)
            .into())
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn votes_split_forever_without_jitter() {
        let out = ELECTION_TIME.call(&[100.0, 0.0, 10.0, 2.0, 5.0]).unwrap();
        assert!(out[0] > 29_000.0, "{out:?}");
    }

    #[test]
    fn ample_jitter_elects_the_first_eligible_server() {
        let out = ELECTION_TIME.call(&[100.0, 1_000.0, 0.0, 0.0, 300.0]).unwrap();
        assert!(out[3] >= 50.0 && out[2] < 3_500.0, "{out:?}");
    }
}
