//! Step `calculate`: three formulas, checked against cases that can be worked out by hand, and against the simulator.

use crate::FOLDER;
use crate::lab;
use crate::model::system::{NEEDED, NODES, Outcome, minutes};
use design_kit::formula::{Case, Formula, Mistake, WithCases};
use judge::pool;

/// The nodes that are down for replacement, given `(replacements per minute, minutes for each, nodes with an alarm)`.
pub type NodesDown = fn(f64, f64, f64) -> f64;
/// The expected number of lost shards, given `(shards, nodes, nodes erased)`.
pub type ShardsLost = fn(f64, f64, f64) -> f64;
/// The smallest concurrency limit that meets a deadline, given `(broken nodes, duration of a repair, grace period,
/// deadline)`, with times in minutes.
pub type SmallestBatch = fn(f64, f64, f64, f64) -> f64;

/// The number of runs behind a simulated case.
const RUNS: u64 = 3;

static RATE_IS_CONCURRENCY: Mistake = Mistake {
    key: "rate_is_concurrency",
    assumes: "only the nodes whose replacements started in this minute are down",
    instead: "your formula leaves out the replacements that started earlier and are still in progress",
    ask: "how many more replacements start before the first one ends?",
};

static ENDLESS_ALARMS: Mistake = Mistake {
    key: "endless_alarms",
    assumes: "the controller never runs out of nodes to replace",
    instead: "your formula takes down more nodes than are failing their checks",
    ask: "what does the controller do once every flagged node is being replaced?",
};

static LOSS_IS_PROPORTIONAL: Mistake = Mistake {
    key: "loss_is_proportional",
    assumes: "erasing a share of the nodes loses the same share of the shards",
    instead: "your formula gives the loss for shards that have only one replica",
    ask: "what must be true of a shard's replicas for it to be lost?",
};

static REPLICAS_SHARE_NODES: Mistake = Mistake {
    key: "replicas_share_nodes",
    assumes: "two replicas of a shard can be on the same node",
    instead: "your formula cubes the share of nodes erased, which is too high when the number erased is small, even if \
              they are most of the fleet",
    ask: "if a shard's first replica is on an erased node, how many nodes could hold its second, and how many of those \
          are erased?",
};

static REPAIRS_START_AT_ONCE: Mistake = Mistake {
    key: "repairs_start_at_once",
    assumes: "repairs start as soon as the nodes break",
    instead: "your formula counts the grace period as time for repairs",
    ask: "how long before the deadline does the first repair start?",
};

static PARTIAL_REPAIRS_COUNT: Mistake = Mistake {
    key: "partial_repairs_count",
    assumes: "a repair that is still in progress at the deadline helps to meet it",
    instead: "your formula counts a last batch that doesn't have time to finish",
    ask: "how many batches can finish, one after another, before the deadline?",
};

static BATCHES_DIVIDE_EVENLY: Mistake = Mistake {
    key: "batches_divide_evenly",
    assumes: "the broken nodes always divide evenly into batches",
    instead: "a batch holds a whole number of nodes, so your limit leaves at least one unrepaired at the deadline",
    ask: "with your limit, how many nodes have been repaired when the last batch ends?",
};

/// Checks `nodes_down` against worked examples and the simulator.
#[track_caller]
pub fn nodes_down(f: NodesDown) -> Formula {
    let case = |rate: f64, duration: f64, flagged: f64, expected| Case {
        description: format!(
            "a rate limit of {rate} a minute, {duration} min per replacement, {flagged} flagged nodes"
        ),
        actual: move || f(rate, duration, flagged),
        expected,
        tolerance: 1e-6,
        mistakes: vec![
            (rate, &RATE_IS_CONCURRENCY),
            (rate.min(flagged), &RATE_IS_CONCURRENCY),
            (rate * duration, &ENDLESS_ALARMS),
        ],
    };
    let settings = "fault=false-alarm nodes=120 rate=2 grace=0 transients=0 shards=0 run_lasts=2";
    let simulated = mean(|seed| mean_down_in_last_hour(&lab::run(settings, seed)));
    let ask = "at any moment, which of the replacements that have started are still in progress?";
    Formula::new(FOLDER, " nodes", ask)
        .cases([
            case(3.0, 10.0, 100.0, 30.0),
            case(0.5, 40.0, 100.0, 20.0),
            case(4.0, 20.0, 15.0, 15.0),
            case(4.0, 20.0, 0.0, 0.0),
        ])
        .case(against_simulator(case(2.0, 30.0, 120.0, simulated), 0.1))
        .conclude(move || {
            format!(
                "By your formula, 120 false alarms keep {:.0} nodes down at two replacements a minute. The fleet can \
                 spare {}, so that rate limit is too high. One a minute keeps {:.0} down, provided that every \
                 replacement works.",
                f(2.0, 30.0, 120.0),
                NODES as u32 - NEEDED,
                f(1.0, 30.0, 120.0)
            )
        })
}

/// Checks `shards_lost` against worked examples and the simulator.
#[track_caller]
pub fn shards_lost(f: ShardsLost) -> Formula {
    let case = |shards: f64, nodes: f64, erased: f64, expected| {
        let share = erased / nodes;
        Case {
            description: format!(
                "{} shards, with {erased} of {nodes} nodes erased",
                figures::number(shards, 0, "")
            ),
            actual: move || f(shards, nodes, erased),
            expected,
            tolerance: 1e-6,
            mistakes: vec![
                (shards * share, &LOSS_IS_PROPORTIONAL),
                (shards * share * share * share, &REPLICAS_SHARE_NODES),
            ],
        }
    };
    let settings = "policy=unguarded fault=hang nodes=120 shards=2000 transients=0 run_lasts=1";
    let simulated = mean(|seed| lab::run(settings, seed).latest().lost.into());
    let ask = "what is the probability that all three of one shard's replicas are on erased nodes?";
    Formula::new(FOLDER, " shards", ask)
        .cases([
            case(100.0, 5.0, 3.0, 10.0),
            case(600.0, 10.0, 5.0, 50.0),
            case(30.0, 10.0, 3.0, 0.25),
            case(600.0, 10.0, 10.0, 600.0),
            case(600.0, 10.0, 2.0, 0.0),
        ])
        .case(against_simulator(case(2_000.0, 200.0, 120.0, simulated), 0.15))
        .conclude(move || {
            let [many, some, few] = [120.0, 25.0, 10.0].map(|erased| f(2_000.0, 200.0, erased));
            format!(
                "By your formula, erasing 120 of the brief's nodes loses {many:.0} shards on average, erasing 25 loses \
                 {some:.1}, and erasing 10 still loses {few:.2}. If no shard may be lost, a limit of ten at once is not \
                 enough."
            )
        })
}

/// Checks `smallest_batch` against worked examples and the simulator.
#[track_caller]
pub fn smallest_batch(f: SmallestBatch) -> Formula {
    let case = |broken: f64, duration: f64, grace: f64, deadline: f64, expected| {
        let batches = (deadline - grace) / duration;
        let per_batch = broken / batches.floor();
        Case {
            description: format!(
                "{broken} broken nodes, {duration} min per repair, a {grace} min grace period, a {deadline} min deadline"
            ),
            actual: move || f(broken, duration, grace, deadline),
            expected,
            tolerance: 1e-6,
            mistakes: vec![
                ((broken / (deadline / duration).floor()).ceil(), &REPAIRS_START_AT_ONCE),
                (broken / batches, &PARTIAL_REPAIRS_COUNT),
                ((broken / batches).ceil(), &PARTIAL_REPAIRS_COUNT),
                ((broken / batches.ceil()).ceil(), &PARTIAL_REPAIRS_COUNT),
                (per_batch, &BATCHES_DIVIDE_EVENLY),
                (per_batch.floor(), &BATCHES_DIVIDE_EVENLY),
                (per_batch.round(), &BATCHES_DIVIDE_EVENLY),
            ],
        }
    };
    let simulated = mean(smallest_limit_that_reboots_in_an_hour);
    let ask = "how many batches fit between the end of the grace period and the deadline, and how large must each be?";
    Formula::new(FOLDER, " nodes", ask)
        .cases([
            case(40.0, 10.0, 0.0, 40.0, 10.0),
            case(60.0, 10.0, 20.0, 60.0, 15.0),
            case(60.0, 20.0, 5.0, 55.0, 30.0),
            case(10.0, 10.0, 5.0, 35.0, 4.0),
            case(7.0, 30.0, 5.0, 35.0, 7.0),
        ])
        // Simulated reboots vary in length, and the slowest decides, so the simulator needs one or two more.
        .case(against_simulator(case(120.0, 5.0, 5.0, 60.0, simulated), 0.2))
        .conclude(move || {
            format!(
                "By your formula, fixing 120 hung nodes within an hour takes {:.0} replacements at once, or {:.0} \
                 reboots at once. A concurrency limit of ten is too low for either.",
                f(120.0, 30.0, 5.0, 60.0),
                f(120.0, 5.0, 5.0, 60.0)
            )
        })
}

/// Labels a case whose expected value was simulated, and allows for its noise.
fn against_simulator<F>(case: Case<F>, relative_tolerance: f64) -> Case<F> {
    Case {
        description: format!("{}, compared with the simulator", case.description),
        tolerance: relative_tolerance * case.expected,
        ..case
    }
}

fn mean(measure: impl Fn(u64) -> f64) -> f64 {
    pool::seeds(RUNS).map(measure).sum::<f64>() / RUNS as f64
}

fn mean_down_in_last_hour(outcome: &Outcome) -> f64 {
    let last_hour = outcome.minutes.iter().rev().take(60);
    last_hour.map(|minute| f64::from(minute.down())).sum::<f64>() / 60.0
}

fn smallest_limit_that_reboots_in_an_hour(seed: u64) -> f64 {
    let settings = "policy=reboot-first rate=off grace=5 fault=hang nodes=120 transients=0 shards=0 run_lasts=2";
    let is_too_slow = |limit: &u32| {
        let recovery = lab::run(&format!("{settings} at_once={limit}"), seed).recovery;
        recovery.is_none_or(|time| time > minutes(60))
    };
    (1 + Vec::from_iter(1..=16).partition_point(is_too_slow)) as f64
}
