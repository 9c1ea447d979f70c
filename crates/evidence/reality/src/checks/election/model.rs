//! Two models of Raft leader election: the textbook's, and a tick-based simulation of etcd.
//!
//! The simulation follows etcd's `raft.go`: `tickElection`, `resetRandomizedElectionTimeout`, and the handling of vote
//! requests during the leader's lease in `Step`.

use sim::{Cx, Dist, Id, Node, Sim, Stream, Time, secs, us};

/// The election configuration.
#[derive(Clone, Copy, Debug)]
pub(super) struct Rules {
    /// The election timeout in ms.
    pub(super) timeout: f64,
    /// The heartbeat interval in ms, which is one tick.
    pub(super) heartbeat: f64,
    /// Whether a server ignores vote requests within an election timeout of hearing from the leader.
    pub(super) lease: bool,
    /// Whether a server must win a pre-vote before starting a new term.
    pub(super) pre_vote: bool,
}

/// The textbook election time in ms. Each survivor draws a timeout of 1 to 2× the setting at the last heartbeat, and
/// the first to expire wins.
pub(super) fn textbook(timeout: f64, heartbeat: f64, seed: u64) -> f64 {
    let mut rng = Stream::new(seed, 0);
    let mut drawn = || timeout * (1.0 + rng.unit());
    let first = drawn().min(drawn());
    first - rng.unit() * heartbeat
}

#[derive(Clone, Copy, Debug)]
enum Msg {
    Heartbeat,
    /// Requests a vote or pre-vote.
    RequestVote {
        term: u64,
        pre_vote: bool,
    },
    /// Grants a vote or pre-vote.
    Vote {
        term: u64,
        pre_vote: bool,
    },
}

/// Tags of timers.
const TICK: u64 = 0;
const DEATH: u64 = 1;

struct Server {
    rules: Rules,
    leads: bool,
    /// Whether it knows of a leader.
    follows: bool,
    term: u64,
    /// The last term in which it voted, including for itself.
    voted: u64,
    /// Ticks since the last heartbeat, vote or election.
    elapsed: u64,
    /// The randomised election timeout, in ticks.
    election_timeout: u64,
    /// When it became the leader after the first one's death.
    elected: Option<Time>,
}

impl Server {
    fn new(rules: Rules, leads: bool) -> Server {
        Server {
            rules,
            leads,
            follows: !leads,
            term: 1,
            voted: 1,
            elapsed: 0,
            election_timeout: 0,
            elected: None,
        }
    }

    /// The configured election timeout, in ticks.
    fn ticks(&self) -> u64 {
        (self.rules.timeout / self.rules.heartbeat) as u64
    }

    fn randomise_timeout(&mut self, cx: &mut Cx<'_, Msg>) {
        let ticks = self.ticks();
        self.election_timeout = cx.rng().below(ticks, 2 * ticks);
    }

    /// Starts a new term and requests votes.
    fn campaign(&mut self, cx: &mut Cx<'_, Msg>) {
        self.term += 1;
        self.voted = self.term;
        self.randomise_timeout(cx);
        self.request_votes(false, cx);
    }

    fn request_votes(&mut self, pre_vote: bool, cx: &mut Cx<'_, Msg>) {
        self.follows = false;
        self.elapsed = 0;
        let term = self.term + u64::from(pre_vote);
        let me = cx.me();
        for other in (0..3).filter(|other| *other != me) {
            cx.send(other, Msg::RequestVote { term, pre_vote });
        }
    }
}

impl Node for Server {
    type Msg = Msg;

    fn start(&mut self, cx: &mut Cx<'_, Msg>) {
        let tick = Time::from_ms_f64(self.rules.heartbeat);
        self.randomise_timeout(cx);
        // Give each server a random tick phase.
        let first = tick.scale(cx.rng().unit());
        cx.set_timer(first, TICK);
        if self.leads {
            let after = secs(1) + tick.scale(cx.rng().unit());
            cx.set_timer(after, DEATH);
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<'_, Msg>) {
        if tag == DEATH {
            self.leads = false;
            // A zero heartbeat marks the server as dead, so it ignores timers and messages.
            self.rules.heartbeat = 0.0;
            return;
        }
        if self.rules.heartbeat == 0.0 {
            return;
        }
        cx.set_timer(Time::from_ms_f64(self.rules.heartbeat), TICK);
        if self.leads {
            cx.send(1, Msg::Heartbeat);
            cx.send(2, Msg::Heartbeat);
            return;
        }
        self.elapsed += 1;
        if self.elapsed >= self.election_timeout {
            if self.rules.pre_vote {
                self.request_votes(true, cx)
            } else {
                self.campaign(cx)
            }
        }
    }

    fn message(&mut self, from: Id, msg: Msg, cx: &mut Cx<'_, Msg>) {
        if self.rules.heartbeat == 0.0 {
            return;
        }
        match msg {
            Msg::Heartbeat => (self.follows, self.elapsed) = (true, 0),
            Msg::RequestVote { term, pre_vote } => {
                let hears_a_leader = self.rules.lease && self.follows && self.elapsed < self.ticks();
                if hears_a_leader || term <= self.term {
                    return;
                }
                if !pre_vote {
                    (self.term, self.voted, self.elapsed, self.follows) = (term, term, 0, false);
                    self.randomise_timeout(cx);
                }
                cx.send(from, Msg::Vote { term, pre_vote });
            }
            // Two of three are enough: its own vote and this one.
            Msg::Vote { term, pre_vote: true } if term == self.term + 1 => self.campaign(cx),
            Msg::Vote { term, pre_vote: false } if term == self.term && self.voted == term => {
                self.elected = Some(cx.now());
                cx.stop();
            }
            Msg::Vote { .. } => {}
        }
    }
}

/// Simulates a leader failure in a three-node cluster and returns the election time in ms.
pub(super) fn election(rules: Rules, seed: u64) -> f64 {
    let mut sim = Sim::new(seed, Dist::Constant(us(100)));
    for number in 0..3 {
        sim.add(Server::new(rules, number == 0));
    }
    sim.run_until(secs(1));
    let death = loop {
        // The leader dies within a tick of the first second; then its heartbeat is zero.
        if sim.node(0).rules.heartbeat == 0.0 || !sim.run_events(1) {
            break sim.now();
        }
    };
    sim.run_until(secs(1_000));
    let elected = sim
        .nodes()
        .iter()
        .find_map(|server| server.elected)
        .unwrap_or(Time::MAX);
    (elected - death).as_ms()
}

#[cfg(test)]
mod tests {
    use super::*;

    const RULES: Rules = Rules { timeout: 300.0, heartbeat: 30.0, lease: true, pre_vote: false };

    fn many(rules: Rules) -> Vec<f64> {
        (0..4_000).map(|seed| election(rules, seed)).collect()
    }

    fn mean(all: &[f64]) -> f64 {
        all.iter().sum::<f64>() / all.len() as f64
    }

    fn beyond(all: &[f64], ms: f64) -> f64 {
        all.iter().filter(|t| **t > ms).count() as f64 / all.len() as f64
    }

    /// The expected values come from an independent Monte Carlo script that was validated against etcd.
    #[test]
    fn leader_lease_causes_the_tail() {
        let etcd = many(RULES);
        assert!((mean(&etcd) - 407.0).abs() < 12.0, "{}", mean(&etcd));
        assert!((beyond(&etcd, 600.0) - 0.09).abs() < 0.02, "{}", beyond(&etcd, 600.0));
        let without = many(Rules { lease: false, ..RULES });
        assert!((mean(&without) - 365.0).abs() < 12.0, "{}", mean(&without));
        assert!(beyond(&without, 600.0) < 0.002, "{}", beyond(&without, 600.0));
    }

    #[test]
    fn pre_vote_removes_the_tail() {
        let all = many(Rules { pre_vote: true, ..RULES });
        assert!((mean(&all) - 379.0).abs() < 12.0, "{}", mean(&all));
        // The remainder are split votes between candidates that start within 0.1 ms of each other.
        assert!(beyond(&all, 600.0) < 0.002, "{}", beyond(&all, 600.0));
    }

    #[test]
    fn textbook_election_never_exceeds_twice_the_timeout() {
        let all: Vec<f64> = (0..4_000).map(|seed| textbook(300.0, 30.0, seed)).collect();
        assert!((mean(&all) - 385.0).abs() < 12.0, "{}", mean(&all));
        assert_eq!(beyond(&all, 600.0), 0.0);
    }
}
