//! The numbers that the design's pages quote by key, and the published result that the ledger recomputes.

use crate::lab::LAB;
use crate::model::growth::{Choice, Key, Projection, Service, Watch};
use design_kit::lab::{Fact, SEED, worksheet_answers};
use judge::percent;
use models::{Model, exactly, input, output};
use sim::{Dist, Stream, secs};

/// The facts that answer the worksheet's questions.
pub fn answers() -> Vec<Fact> {
    worksheet_answers(&LAB)
}

/// The worst imbalance, in percent, over ten samples of hashing users to two shards. The most active 20% of users make
/// about 80% of the requests.
fn hash_imbalance(users: u64) -> f64 {
    let activity = Dist::LogNormal { median: secs(1), sigma: 1.7 };
    let draw = |draw| {
        let (mut rng, mut shards) = (Stream::new(SEED, draw), [0.0; 2]);
        (0..users).for_each(|_| shards[usize::from(rng.chance(0.5))] += activity.sample(&mut rng).as_secs());
        100.0 * (shards[0].max(shards[1]) / shards[0].min(shards[1]) - 1.0)
    };
    (0..10).map(draw).fold(0.0, f64::max)
}

/// All of the design's facts.
pub fn all() -> Vec<Fact> {
    let day = |key, watch| {
        let choice = Choice { key, watch, at: percent(90) };
        Projection::of(&Service::default(), &choice)
            .migration_start
            .unwrap_or(f64::NAN)
    };
    let in_time = Choice { key: Key::Range, watch: Watch::Fullest, at: percent(90) };
    let long = Projection::of(&Service { days: 200.0, ..Service::default() }, &in_time);
    let done = long.migration_end.unwrap_or(f64::NAN);
    let has_not_grown = |day: &f64| long.at(*day)[0].used <= long.at(done)[0].used;
    let holes = (0..100)
        .map(|days| done + f64::from(days))
        .take_while(has_not_grown)
        .count();
    let mut all = answers();
    all.extend([
        Fact::new(
            "holes",
            "Days for which the fuller shard does not grow after an early migration",
            holes as f64,
            "",
            0,
        ),
        Fact::new(
            "uneven_users",
            "Imbalance between two hashed shards, with 100,000 users of varying activity",
            hash_imbalance(100_000),
            "%",
            1,
        ),
        Fact::new(
            "later",
            "Days by which hash sharding delays the alert on the fullest shard",
            day(Key::Hash, Watch::Fullest) - day(Key::Range, Watch::Fullest),
            "",
            0,
        ),
    ]);
    all
}

/// The memory freed by migrating 5% of the records (Horowitz, 2010).
pub const FREED: Model = Model {
    id: "sharded_check_ins.freed",
    title: "Memory freed by migrating records",
    tex: "",
    source: "horowitz2010",
    inputs: &[
        input(
            "moved",
            "Records migrated, chosen at random",
            "%",
            (0.0, 5.0, 100.0),
            false,
        ),
        input("per_page", "Records per page", "", (1.0, 13.0, 100.0), true),
    ],
    outputs: &[output("freed", "Pages freed", "%", 2)],
    run: |values| {
        let [moved, per_page] = exactly(values)?;
        // Simulate each record on 100,000 pages.
        let mut rng = Stream::new(SEED, 0);
        let free = (0..100_000)
            .filter(|_| (0..per_page as u32).all(|_| rng.chance(moved / 100.0)))
            .count();
        Ok(vec![free as f64 / 1e3])
    },
};
