//! Step `calculate`: checks the formulas for the impact of crashed workers on shuffle shards.

use crate::FOLDER;
use crate::model::formulas;
use design_kit::formula::{Case, Formula, Mistake, WithCases};
use judge::Percent;
use models::balancing::shards_hit;

/// A percentage that depends on `(workers, shard size, workers down)`.
pub type ShardFormula = fn(u32, u32, u32) -> Percent;

type WrongResults = Vec<(f64, &'static Mistake)>;

const FLEETS: [[u32; 3]; 5] = [[4, 2, 2], [8, 2, 3], [6, 3, 4], [10, 3, 2], [50, 4, 4]];

static INDEPENDENT_PICKS: Mistake = Mistake {
    key: "independent_picks",
    assumes: "each of a tenant's workers is picked independently of the others",
    instead: "your result also counts shards that contain the same worker twice",
    ask: "once a tenant has one crashed worker, how many are left for its next pick?",
};

static ORDERED_SHARDS: Mistake = Mistake {
    key: "ordered_shards",
    assumes: "the same workers in a different order form a different shard",
    instead: "your result counts every ordering as a possible shard, but only one ordering of each lost shard",
    ask: "if workers 1 and 2 crash, what happens to a tenant whose shard is 2 and 1?",
};

static SAME_AS_FIXED: Mistake = Mistake {
    key: "same_as_fixed",
    assumes: "the share of tenants affected equals the share of workers that are down",
    instead: "your result ignores the shard size, although each of a tenant's workers could be a crashed one",
    ask: "how many shards can be made from the healthy workers alone?",
};

static ALL_TRAFFIC_MOVES: Mistake = Mistake {
    key: "all_traffic_moves",
    assumes: "the surviving workers receive all of the traffic",
    instead: "your result includes the traffic of tenants that have no worker left",
    ask: "where does a request go if every worker in its shard is down?",
};

/// Checks a formula on every fleet. `results` returns the right fraction, and the one that each mistake leads to.
#[track_caller]
fn check(f: ShardFormula, ask: &'static str, results: fn(u32, u32, u32) -> (f64, WrongResults)) -> Formula {
    Formula::new(FOLDER, "%", ask).cases(FLEETS.map(|[workers, size, down]| {
        let (expected, wrong) = results(workers, size, down);
        Case {
            description: format!("{workers} workers, shards of {size}, and {down} workers down"),
            actual: move || f(workers, size, down).0,
            expected: 100.0 * expected,
            tolerance: 1e-6,
            mistakes: wrong
                .into_iter()
                .map(|(share, mistake)| (100.0 * share, mistake))
                .collect(),
        }
    }))
}

/// Checks the share of tenants that lose every worker.
#[track_caller]
pub fn lose_all(f: ShardFormula) -> Formula {
    let ask = "how many shards are there, and how many consist only of crashed workers?";
    check(f, ask, |workers, size, down| {
        let (all, _) = shards_hit(workers.into(), size.into(), down.into());
        let independent = f64::from(down.pow(size)) / f64::from(workers.pow(size));
        let orderings = f64::from((1..=size).product::<u32>());
        (
            all,
            vec![(independent, &INDEPENDENT_PICKS), (all / orderings, &ORDERED_SHARDS)],
        )
    })
}

/// Checks the share of tenants that lose at least one worker.
#[track_caller]
pub fn lose_any(f: ShardFormula) -> Formula {
    let ask = "what share of the shards contain no crashed worker?";
    check(f, ask, |workers, size, down| {
        let (_, any) = shards_hit(workers.into(), size.into(), down.into());
        (any, vec![(f64::from(down) / f64::from(workers), &SAME_AS_FIXED)])
    })
}

/// Checks the highest utilisation at which the surviving workers keep up.
#[track_caller]
pub fn max_utilisation(f: ShardFormula) -> Formula {
    let ask = "what share of the capacity is left, and what share of the traffic still reaches it?";
    check(f, ask, |workers, size, down| {
        let capacity = f64::from(workers - down) / f64::from(workers);
        (
            formulas::max_utilisation(workers, size, down),
            vec![(capacity, &ALL_TRAFFIC_MOVES)],
        )
    })
    .conclude(move || {
        format!(
            "By your formula, the brief's fleet can absorb one poison tenant up to {:.0}% utilisation, which is below \
             its 85% peak. A fleet of 80 workers could run at {:.0}%.",
            f(8, 2, 2).0,
            f(80, 2, 2).0
        )
    })
}
