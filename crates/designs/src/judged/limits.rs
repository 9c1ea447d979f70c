//! How small a difference from a limit a verdict can tell, for authors: `DSR_LIMITS` asks a test for that in place of a verdict.
//!
//! The limit is moved to both sides of what an answer truly gives, and judged there on many pools.

use super::Runs;
use super::trial::{Fresh, Limit, Tried};
use judge::guard::Fault;
use judge::stats;
use judge::verdict::Place;
use sim::Stream;

/// Pools that are judged.
const POOLS: usize = 200;
/// The runs that give the true value, and that the pools are drawn from: so many, and at least [`WORTH`] times those of one pool.
const RUNS: u64 = 2_000;
const WORTH: u64 = 10;

pub(super) fn are_asked_for() -> bool {
    std::env::var_os("DSR_LIMITS").is_some()
}

/// What a pool shows of a value with more and more runs: the value, and what it would be without each of them.
type Seen = Vec<(f64, Vec<f64>)>;

/// Does the answer pass with this limit? Judged as [`super::trial`] does it.
fn passes(seen: &Seen, limit: f64, at_most: bool) -> bool {
    let clear = seen
        .iter()
        .find(|(value, without)| stats::is_clear(*value, limit, without));
    let (value, without) = clear.or(seen.last()).expect("a pool has runs");
    let kept = if at_most { *value <= limit } else { *value >= limit };
    kept || stats::within_tolerance(*value, limit, without)
}

/// Prints a line a limit: `told: TEST | OBJECTIVE | LIMIT | VALUE | DIFFERENCE`. An answer that keeps the limit by this difference passes on every pool, and
/// one that misses it by as much on none.
///
/// # Panics
/// Always: a test that is asked for this gives no verdict.
pub(super) fn tell<M: Runs>(place: &Place, tried: &Result<Tried<M>, Fault>, answer: &Fresh<M>, limits: &[Limit<M>]) {
    let few = tried
        .clone()
        .unwrap_or_else(|fault| panic!("the answer gives no result: {fault:?}"));
    let all = few.run(RUNS.max(WORTH * M::RUNS[1]), &**answer);
    let mut luck = Stream::new(1, 1);
    let mut seen: Vec<Vec<Seen>> = limits.iter().map(|_| Vec::new()).collect();
    for _ in 0..POOLS {
        let mut pool = Tried { runs: Vec::new(), ..all.clone() };
        let mut left: Vec<usize> = (0..all.runs.len()).collect();
        seen.iter_mut().for_each(|of_limit| of_limit.push(Vec::new()));
        let mut runs = M::RUNS[0];
        loop {
            while (pool.runs.len() as u64) < runs {
                let next = luck.below(0, left.len() as u64) as usize;
                pool.runs.push(all.runs[left.swap_remove(next)].clone());
            }
            let pooled = pool.pooled();
            for (limit, of_limit) in limits.iter().zip(&mut seen) {
                let without = pooled.runs.iter().map(|run| (limit.value)(&run.others));
                let stage = ((limit.value)(&pooled.together), without.collect());
                of_limit.last_mut().expect("one a pool").push(stage);
            }
            if runs == M::RUNS[1] {
                break;
            }
            runs = (2 * runs).min(M::RUNS[1]);
        }
    }
    let whole = all.together();
    for (limit, pools) in limits.iter().zip(&seen) {
        let value = (limit.value)(&whole);
        let last = pools.iter().filter_map(|pool| Some(pool.last()?.0 - value));
        let error = (last.map(|off| off * off).sum::<f64>() / POOLS as f64).sqrt();
        let is_told = |least: f64| {
            let side = if limit.at_most { least } else { -least };
            let passes = |at: f64| move |pool: &Seen| passes(pool, at, limit.at_most);
            pools.iter().all(passes(value + side)) && !pools.iter().any(passes(value - side))
        };
        // In steps of a tenth; where nothing is luck there is no difference to tell.
        let told = (0..60).map(|i| error * libm::pow(1.1, f64::from(i)));
        let told = told.take_while(|_| error > 0.0).find(|least| is_told(*least));
        let told = told.unwrap_or(if error > 0.0 { f64::INFINITY } else { 0.0 });
        println!(
            "\ntold: {} | {} | {} | {value} | {told}",
            place.test,
            limit.objective.words(),
            limit.limit
        );
    }
    panic!("DSR_LIMITS is set, so this test reports its limits instead of a verdict");
}
