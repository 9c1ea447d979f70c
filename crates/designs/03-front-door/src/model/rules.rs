//! The built-in policies, which the lab shows and answers are compared with.

use crate::model::policy::{Answer, Choice, Counts, Fleet, Policy, Server, View, Weights};
use crate::model::system::journal::{Entry, Weighed};
use design_kit::journal;
use sim::{Stream, Time};
use std::cell::Cell;
use std::rc::Rc;

/// The cap on a weight, which keeps the total finite.
pub(crate) const MAX_WEIGHT: f64 = 1e6;

/// Picks each server in order.
#[derive(Clone, Copy, Debug, Default)]
pub struct RoundRobin {
    next: usize,
}

impl Policy for RoundRobin {
    fn choose(&mut self, view: &View, _: &mut Stream) -> Choice {
        let server = self.next % view.in_flight.len();
        self.next = server + 1;
        Choice::Server(server)
    }
}

/// Picks a server at random.
#[derive(Clone, Copy, Debug)]
pub struct AtRandom;

impl Policy for AtRandom {
    fn choose(&mut self, view: &View, random: &mut Stream) -> Choice {
        Choice::Server(random.below(0, view.in_flight.len() as u64) as usize)
    }
}

/// How least connections breaks ties.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ties {
    /// At random.
    Random,
    /// By list order.
    First,
}

/// Picks the server with the fewest requests in flight.
#[derive(Clone, Copy, Debug)]
pub struct LeastConnections {
    /// How ties are broken.
    pub ties: Ties,
    /// Whether recent errors count as requests in flight.
    pub count_errors: bool,
}

impl LeastConnections {
    /// Plain least connections, without error counting.
    pub fn new(ties: Ties) -> LeastConnections {
        LeastConnections { ties, count_errors: false }
    }
}

impl Policy for LeastConnections {
    fn choose(&mut self, view: &View, random: &mut Stream) -> Choice {
        let (mut best, mut fewest, mut tied) = (0, u32::MAX, 0);
        for (i, open) in view.in_flight.iter().enumerate() {
            let errors = if self.count_errors { view.counts[i].errors } else { 0 };
            let open = open + errors;
            if open < fewest {
                (best, fewest, tied) = (i, open, 1);
            } else if open == fewest && self.ties == Ties::Random {
                tied += 1;
                // Reservoir sampling: the n-th tied server wins with probability 1/n.
                if random.below(0, tied) == 0 {
                    best = i;
                }
            }
        }
        Choice::Server(best)
    }

    fn needs_counts(&self) -> bool {
        self.count_errors
    }
}

/// Error counting that rejects a request if the server it picks already has the maximum number in flight.
#[derive(Clone, Copy, Debug)]
pub struct LoadShedding {
    /// The concurrency limit for each server.
    pub max_in_flight: u32,
}

impl Policy for LoadShedding {
    fn choose(&mut self, view: &View, random: &mut Stream) -> Choice {
        let mut error_counting = LeastConnections { ties: Ties::Random, count_errors: true };
        match error_counting.choose(view, random) {
            // Errors don't count towards the limit, or a fault that all servers share would reject everything.
            Choice::Server(server) if view.in_flight[server] >= self.max_in_flight => Choice::Reject,
            choice => choice,
        }
    }

    fn needs_counts(&self) -> bool {
        true
    }
}

/// Least connections with capped ejection. Failing servers beyond the cap get an equal share of the traffic.
#[derive(Clone, Copy, Debug)]
pub struct CappedEjection {
    /// The maximum number of servers that are ejected at a time.
    pub max_ejected: u32,
}

impl Policy for CappedEjection {
    fn choose(&mut self, view: &View, random: &mut Stream) -> Choice {
        let servers = 0..view.in_flight.len();
        let (failing, healthy): (Vec<usize>, Vec<usize>) = servers.partition(|i| fails(&view.counts[*i]));
        let kept = failing.get(self.max_ejected as usize..).unwrap_or_default();
        let at = random.below(0, (healthy.len() + kept.len()).max(1) as u64) as usize;
        if let Some(server) = kept.get(at) {
            return Choice::Server(*server);
        }
        let fewest = healthy.iter().map(|i| view.in_flight[*i]).min();
        let tied: Vec<usize> = healthy
            .into_iter()
            .filter(|i| Some(view.in_flight[*i]) == fewest)
            .collect();
        match tied.len() {
            0 => Choice::Reject,
            n => Choice::Server(tied[random.below(0, n as u64) as usize]),
        }
    }

    fn needs_counts(&self) -> bool {
        true
    }
}

/// Whether at least half of a server's recent requests failed.
fn fails(counts: &Counts) -> bool {
    counts.errors > 0 && counts.errors >= counts.answers
}

/// Power of N choices: picks the server with the fewest requests in flight from a random sample.
#[derive(Clone, Copy, Debug)]
pub struct PowerOfChoices {
    /// The sample size. Servers are sampled without replacement.
    pub choices: u32,
}

impl Policy for PowerOfChoices {
    fn choose(&mut self, view: &View, random: &mut Stream) -> Choice {
        let servers = view.in_flight.len() as u64;
        let (mut best, mut fewest) = (0, u32::MAX);
        let mut taken: Vec<u64> = Vec::with_capacity(self.choices as usize);
        for k in 0..u64::from(self.choices).min(servers) {
            // Sample from the remaining servers by skipping those already taken, which are kept sorted.
            let mut at = random.below(0, servers - k);
            for t in &taken {
                at += u64::from(at >= *t);
            }
            let place = taken.partition_point(|t| *t < at);
            taken.insert(place, at);
            // The sample is in random order, so keeping the first of several tied servers is fair.
            if view.in_flight[at as usize] < fewest {
                (best, fewest) = (at as usize, view.in_flight[at as usize]);
            }
        }
        Choice::Server(best)
    }
}

/// An invalid weight: NaN, infinite or negative.
#[derive(Clone, Copy, Debug)]
pub struct InvalidWeight {
    /// The index of the server that it was returned for.
    pub server: usize,
    /// Time since the run began.
    pub at: Time,
    /// The invalid value.
    pub given: f64,
}

/// Records the first invalid weight, if there is one.
pub type FirstInvalidWeight = Rc<Cell<Option<InvalidWeight>>>;

/// Weighted random selection, with weights that are updated periodically.
pub struct WeightedRandom<W> {
    weights: W,
    /// The cumulative weights.
    cumulative: Vec<f64>,
    invalid_weight: FirstInvalidWeight,
}

impl<W: Weights> WeightedRandom<W> {
    /// Creates the policy.
    pub fn new(weights: W) -> Self {
        WeightedRandom::watched(weights, FirstInvalidWeight::default())
    }

    /// Creates a policy that records its first invalid weight in `invalid_weight`.
    pub fn watched(weights: W, invalid_weight: FirstInvalidWeight) -> Self {
        WeightedRandom { weights, cumulative: Vec::new(), invalid_weight }
    }
}

impl Weights for Answer {
    fn weight(&mut self, server: &Server, fleet: &Fleet) -> f64 {
        (**self).weight(server, fleet)
    }
}

impl<W: Weights> Policy for WeightedRandom<W> {
    fn choose(&mut self, _: &View, random: &mut Stream) -> Choice {
        let all = self.cumulative.last().copied().unwrap_or(0.0);
        if all <= 0.0 {
            return Choice::Reject;
        }
        let at = random.unit() * all;
        Choice::Server(
            self.cumulative
                .partition_point(|s| *s <= at)
                .min(self.cumulative.len() - 1),
        )
    }

    fn refresh(&mut self, view: &View) {
        let (servers, fleet) = weight_inputs(view);
        let mut sum = 0.0;
        self.cumulative.clear();
        for server in &servers {
            let weight = self.weights.weight(server, &fleet);
            journal::record(view.now, || Entry::Weighed(Weighed { server: *server, fleet, weight }));
            if !(weight.is_finite() && weight >= 0.0) && self.invalid_weight.get().is_none() {
                let found = InvalidWeight { server: server.number, at: view.now, given: weight };
                self.invalid_weight.set(Some(found));
            }
            sum += effective_weight(weight);
            self.cumulative.push(sum);
        }
    }
}

/// Treats a negative weight or NaN as zero, and caps a weight at one million.
pub(crate) fn effective_weight(weight: f64) -> f64 {
    if weight > 0.0 { weight.min(MAX_WEIGHT) } else { 0.0 }
}

fn mean(counts: &Counts) -> Option<Time> {
    let replies = u64::from(counts.answers + counts.errors);
    (replies > 0).then(|| counts.time / replies)
}

/// Converts a load balancer's view to the inputs of [`Weights::weight`].
pub(crate) fn weight_inputs(view: &View) -> (Vec<Server>, Fleet) {
    let mut all = Counts::default();
    let mut failing = 0.0;
    for counts in view.counts {
        all.merge(counts);
        failing += f64::from(fails(counts));
    }
    let usual = mean(&all).unwrap_or(sim::ms(100));
    let fleet = Fleet {
        servers: view.in_flight.len() as f64,
        failing,
        answers: all.answers.into(),
        errors: all.errors.into(),
        mean_time: usual,
    };
    let server = |(i, counts): (usize, &Counts)| Server {
        number: i,
        check_ok: (view.check)(i),
        open: view.in_flight[i].into(),
        answers: counts.answers.into(),
        errors: counts.errors.into(),
        mean_time: mean(counts).unwrap_or(usual),
    };
    (view.counts.iter().enumerate().map(server).collect(), fleet)
}

/// Gives every server the same weight.
#[derive(Clone, Copy, Debug)]
pub struct EqualWeights;

impl Weights for EqualWeights {
    fn weight(&mut self, _: &Server, _: &Fleet) -> f64 {
        1.0
    }
}

/// Ejects every server that fails at least half of its requests, however many there are.
#[derive(Clone, Copy, Debug)]
pub struct EjectFailing;

impl Weights for EjectFailing {
    fn weight(&mut self, server: &Server, _: &Fleet) -> f64 {
        f64::from(server.errors == 0.0 || server.errors < server.answers)
    }
}
