//! One process and its share of the dependency: a model that is cheap enough to run for days.
//!
//! Compared with the simulator, this model:
//!
//! - Runs one of the ten processes, with a tenth of the capacity to itself, as if the other nine did the same.
//! - Spaces requests evenly, and drains its queue at a constant rate, because the noise of ten processes and 50 workers
//!   mostly cancels out. Each attempt's own service time is still random.
//! - Loses only first attempts, and gives those losses, and all light traffic, to each shard in turn.
//! - Has only an unbounded FIFO queue, with no cancellation, and no layer above that calls again.
//! - Has light traffic for most of its healthy time, so a policy that counts requests sees far fewer.
//! - Can skip the middle of a long fault, by advancing only the policy's clock.
//!
//! The `coarse_model` test compares the two models' load during an error burst, and their recovery from a slowdown.

use crate::model::policy::{Answer, Counts, Failure, Gate, Next, Observation};
use crate::model::system::journal::Step;
use crate::model::system::{MAX_ATTEMPTS, MAX_BACKOFF, RECENT, RecentCounts, Slowdown};
use sim::{Stream, Time, ms, secs};

pub(super) const SHARDS: usize = 10;
pub(super) const TIMEOUT: Time = secs(1);
/// The mean service time, which is exponentially distributed.
pub(super) const SERVICE_TIME: Time = ms(100);
/// A lost attempt is hidden if its request succeeds within the simulated tests' highest latency limit.
pub(super) const HIDDEN_WITHIN: Time = secs(3);
const USER_DEADLINE: Time = secs(10);
/// The time that an attempt adds to the queue. The dependency completes 500 a second, for ten processes like this one.
const QUEUE_TIME: Time = ms(20);
/// The time between requests at full traffic.
const BUSY: Time = ms(25);
/// The time between requests at the task's lowest traffic.
const QUIET: Time = secs(5);

/// What is wrong with the dependency.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Trouble {
    /// This percentage of attempts fails immediately.
    Errors(u64),
    /// This percentage of the capacity is lost.
    Slowdown(u64),
    /// Every attempt for this shard fails immediately.
    DeadShard(usize),
}

/// A fault that has started, on the policy's clock.
#[derive(Clone, Copy)]
pub(super) struct Episode {
    pub(super) trouble: Trouble,
    pub(super) from: Time,
    /// When the test skipped some of it, and how much.
    pub(super) skip: Option<(Time, Time)>,
    pub(super) until: Option<Time>,
    /// The retries since it started, and the latest decision to make one.
    pub(super) retries: u64,
    pub(super) latest_retry: Option<Step>,
}

/// A request that is waiting to send an attempt, or for that attempt's outcome.
#[derive(Clone, Copy)]
struct Request {
    due: Time,
    arrived: Time,
    shard: usize,
    tries: u32,
    loses_first_attempt: bool,
    /// How the attempt in flight ends, if there is one.
    outcome: Option<Failure>,
}

/// What happened in one period.
#[derive(Default)]
pub(super) struct Tally {
    pub(super) length: Time,
    /// Requests for shards that aren't down.
    pub(super) requests: u64,
    /// Those for which no attempt was sent, by shard.
    pub(super) rejections: [u64; SHARDS],
    pub(super) attempts: u64,
    /// Requests that succeeded on a retry, while their user was still waiting.
    pub(super) saved: u64,
    /// Lost attempts that were hidden, by shard.
    pub(super) hidden: [u64; SHARDS],
    /// Lost attempts whose request failed, or succeeded too late.
    pub(super) exposed: u64,
    /// The work that is still queued at the end.
    pub(super) backlog: Time,
    /// The policy's rejections and its responses to failures, for shards that aren't down.
    pub(super) decisions: Vec<Step>,
}

impl Tally {
    pub(super) fn rejected(&self) -> u64 {
        self.rejections.iter().sum()
    }
}

/// A policy, with the requests that it handles and the dependency that it calls.
pub(super) struct Process {
    policy: Answer,
    random: Stream,
    /// One for each shard, and the last for the whole process.
    counts: Vec<RecentCounts>,
    /// The next one that is due is last.
    pending: Vec<Request>,
    /// The time that has been run. The policy's clock also includes what was `skipped`.
    elapsed: Time,
    skipped: Time,
    slowdown: Slowdown,
    queue_empties: Time,
    turns: usize,
    /// The faults so far.
    pub(super) episodes: Vec<Episode>,
}

impl Process {
    pub(super) fn new(policy: Answer, seed: u64) -> Process {
        Process {
            policy,
            random: Stream::new(seed, 0),
            counts: vec![RecentCounts::new(RECENT); SHARDS + 1],
            pending: Vec::new(),
            elapsed: Time::ZERO,
            skipped: Time::ZERO,
            slowdown: Slowdown { from: Time::ZERO, lasting: Time::ZERO, speed: 1.0 },
            queue_empties: Time::ZERO,
            turns: 0,
            episodes: Vec::new(),
        }
    }

    pub(super) fn clock(&self) -> Time {
        self.elapsed + self.skipped
    }

    /// Starts a fault. A slowdown's length must be known now, to tell when each queued attempt completes.
    pub(super) fn start(&mut self, trouble: Trouble, lasting: Time) {
        if let Trouble::Slowdown(lost) = trouble {
            self.slowdown = Slowdown { from: self.elapsed, lasting, speed: 1.0 - lost as f64 / 100.0 };
        }
        let from = self.clock();
        self.episodes
            .push(Episode { trouble, from, skip: None, until: None, retries: 0, latest_retry: None });
    }

    /// Advances the policy's clock during a fault. Its counters carry on, as they would under steady traffic.
    pub(super) fn skip(&mut self, length: Time) {
        self.latest_episode().skip = (length > Time::ZERO).then_some((self.clock(), length));
        self.skipped += length;
    }

    pub(super) fn end(&mut self) {
        self.latest_episode().until = Some(self.clock());
    }

    /// Runs at full traffic.
    pub(super) fn run(&mut self, length: Time) -> Tally {
        self.serve(length, BUSY, 0.0)
    }

    /// Runs at full traffic, and loses 2% of first attempts.
    pub(super) fn run_with_losses(&mut self, length: Time) -> Tally {
        self.serve(length, BUSY, 0.02)
    }

    /// Runs at the lowest traffic.
    pub(super) fn idle(&mut self, length: Time) {
        self.serve(length, QUIET, 0.0);
    }

    /// Runs at the lowest traffic, and loses 5% of first attempts: the rate in the simulated test at that traffic.
    pub(super) fn idle_with_losses(&mut self, length: Time) -> Tally {
        self.serve(length, QUIET, 0.05)
    }

    fn latest_episode(&mut self) -> &mut Episode {
        self.episodes.last_mut().expect("a fault has started")
    }

    fn trouble(&self) -> Option<Trouble> {
        let ongoing = self.episodes.last().filter(|episode| episode.until.is_none());
        ongoing.map(|episode| episode.trouble)
    }

    fn serve(&mut self, length: Time, spacing: Time, loss: f64) -> Tally {
        let mut tally = Tally { length, ..Tally::default() };
        let end = self.elapsed + length;
        while self.elapsed < end {
            let arrived = self.elapsed;
            let loses_first_attempt = self.random.chance(loss);
            // Losses and light traffic go to each shard in turn, so that none is left out for long.
            let shard = if loses_first_attempt || spacing > BUSY {
                self.turns += 1;
                self.turns % SHARDS
            } else {
                self.random.below(0, SHARDS as u64) as usize
            };
            let request = Request { due: arrived, arrived, shard, tries: 0, loses_first_attempt, outcome: None };
            self.advance(request, &mut tally);
            self.elapsed = end.min(arrived + spacing);
            while let Some(request) = self.pending.pop_if(|next| next.due <= self.elapsed) {
                self.advance(request, &mut tally);
            }
        }
        Tally { backlog: self.queue_empties - end, ..tally }
    }

    /// Updates the counters, and returns those of the process and of the request's shard.
    fn count(&mut self, request: &Request, change: impl Fn(&mut Counts)) -> [Counts; 2] {
        let mut count = |index: usize| {
            let counts = &mut self.counts[index];
            counts.count(request.due, &change);
            counts.sum(request.due)
        };
        [count(SHARDS), count(request.shard)]
    }

    /// Makes the request's next call of the policy, and schedules whatever follows.
    fn advance(&mut self, mut request: Request, tally: &mut Tally) {
        let Request { due: at, shard, tries, outcome, .. } = request;
        let [process, this_shard] = self.count(&request, |c| match outcome {
            None => {}
            Some(Failure::None) => c.successes += 1,
            Some(_) => c.failures += 1,
        });
        let seen = Observation {
            tries,
            failure: outcome.unwrap_or_default(),
            waited: at - request.arrived,
            now: at + self.skipped,
            shard: shard as u32,
            random: if outcome == Some(Failure::None) {
                0.0
            } else {
                self.random.unit()
            },
            process,
            this_shard,
        };
        let is_healthy = self.trouble() != Some(Trouble::DeadShard(shard));
        let is_new = u64::from(tries == 0 && is_healthy);
        tally.requests += is_new;
        let (delay, decision) = match request.outcome.take() {
            None if self.policy.may_send(&seen) == Gate::Reject => {
                tally.rejections[shard] += is_new;
                (None, Some(Step::Rejected(seen)))
            }
            None => {
                if tries == 0 {
                    self.count(&request, |c| c.first_tries += 1);
                }
                let (outcome, latency) = self.send(&request);
                tally.attempts += 1;
                (request.tries, request.outcome) = (tries + 1, Some(outcome));
                (Some(latency), None)
            }
            Some(Failure::None) => {
                self.policy.on_success(&seen);
                tally.saved += u64::from(tries > 1 && seen.waited <= USER_DEADLINE);
                (None, None)
            }
            Some(_) => match self.policy.on_failure(&seen) {
                next @ Next::Retry(delay) if tries < MAX_ATTEMPTS => {
                    self.count(&request, |c| c.retries += 1);
                    if let Some(episode) = self.episodes.last_mut() {
                        episode.retries += 1;
                        episode.latest_retry = Some(Step::Failed(seen, next));
                    }
                    (Some(delay.min(MAX_BACKOFF)), Some(Step::Failed(seen, next)))
                }
                next => (None, Some(Step::Failed(seen, next))),
            },
        };
        tally.decisions.extend(decision.filter(|_| is_healthy));
        if let Some(delay) = delay {
            request.due = at + delay;
            let position = self.pending.partition_point(|other| other.due > request.due);
            self.pending.insert(position, request);
        } else if request.loses_first_attempt && tries > 0 {
            if outcome == Some(Failure::None) && seen.waited <= HIDDEN_WITHIN {
                tally.hidden[shard] += 1;
            } else {
                tally.exposed += 1;
            }
        }
    }

    /// How an attempt ends, and how long that takes.
    fn send(&mut self, request: &Request) -> (Failure, Time) {
        if request.loses_first_attempt && request.tries == 0 {
            return (Failure::TimedOut, TIMEOUT);
        }
        let fails = match self.trouble() {
            Some(Trouble::Errors(percent)) => self.random.chance(percent as f64 / 100.0),
            trouble => trouble == Some(Trouble::DeadShard(request.shard)),
        };
        if fails {
            return (Failure::Failed, ms(1));
        }
        let starts = self.queue_empties.max(request.due);
        self.queue_empties = self.slowdown.completion_time(starts, QUEUE_TIME);
        // Slow attempts time out well before the wait alone reaches the timeout, and their retries can start a storm.
        let work = self.random.exponential(SERVICE_TIME);
        match self.slowdown.completion_time(starts, work) - request.due {
            latency if latency > TIMEOUT => (Failure::TimedOut, TIMEOUT),
            latency => (Failure::None, latency),
        }
    }
}

/// The attempts per request while `percent` of attempts fail, for comparison with the simulator.
pub fn amplification_in_burst(policy: Answer, percent: u64, from: Time, lasting: Time, seed: u64) -> f64 {
    let mut process = Process::new(policy, seed);
    process.run(from);
    process.start(Trouble::Errors(percent), lasting);
    let Tally { attempts, requests, .. } = process.run(lasting);
    attempts as f64 / requests as f64
}

/// Whether attempts still time out in the queue, `later` after a slowdown has ended, for comparison with the simulator.
pub fn is_overloaded_after_slowdown(
    policy: Answer,
    lost: u64,
    from: Time,
    lasting: Time,
    later: Time,
    seed: u64,
) -> bool {
    let mut process = Process::new(policy, seed);
    process.run(from);
    process.start(Trouble::Slowdown(lost), lasting);
    process.run(lasting + later).backlog > TIMEOUT
}
