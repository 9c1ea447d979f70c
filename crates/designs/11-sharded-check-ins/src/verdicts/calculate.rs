//! Step `calculate`: checks the formulas for when to start a migration, and for what it moves and frees.

use crate::FOLDER;
use crate::model::growth::{Projection, Service};
use crate::verdicts::trial::without_migration;
use design_kit::formula::{Case, Formula, Mistake, WithCases};
use judge::{Percent, percent};

/// Days left before a migration has to start: `(GB in use, growth in GB/day, GB of memory, migration time in days)`.
pub type DaysLeft = fn(f64, f64, f64, f64) -> f64;
/// Share of keys that change shard when one is added, if a key's shard is its hash modulo the shard count: `(shards
/// before)`.
pub type Moved = fn(u32) -> Percent;
/// Share of pages freed by migrating a share of the records: `(share migrated, records per page)`.
pub type Freed = fn(Percent, u32) -> Percent;

static MIGRATION_IS_FORGOTTEN: Mistake = Mistake {
    key: "the_move_is_forgotten",
    assumes: "the migration can wait until the day the shard is full",
    instead: "the old shard stores all new data until the migration finishes, and your formula leaves out that time",
    ask: "on which day does the new shard start to help?",
};

static ADDING_ONLY_ADDS: Mistake = Mistake {
    key: "adding_only_adds",
    assumes: "a new shard takes its share of the keys, and all the other keys stay where they are",
    instead: "you calculated only the new shard's share, but adding a shard changes the modulus for every key",
    ask: "which hashes give the same remainder before and after the shard is added?",
};

static ONE_SHARD_TOO_FEW: Mistake = Mistake {
    key: "one_shard_too_few",
    assumes: "`shards` already includes the new shard",
    instead: "your result is the share of keys that moved when the previous shard was added",
    ask: "how many shards are there after one is added?",
};

static WHAT_LEAVES_FREES_MEMORY: Mistake = Mistake {
    key: "what_leaves_frees_memory",
    assumes: "migrating 10% of the records frees 10% of the pages",
    instead: "you returned the share of records migrated, but a page stays in use as long as it holds any record",
    ask: "if half of all records are migrated, how likely is it that both records on a two-record page are migrated?",
};

/// Checks `days_left` against cases that can be worked out by hand, and against the simulator.
#[track_caller]
pub fn days_left(f: DaysLeft) -> Formula {
    let case = |description: &str, used: f64, growth: f64, memory: f64, migration: f64| {
        let full = (memory - used) / growth;
        let actual = move || f(used, growth, memory, migration);
        Case {
            description: description.into(),
            actual,
            expected: full - migration,
            tolerance: 1e-6,
            mistakes: vec![(full, &MIGRATION_IS_FORGOTTEN)],
        }
    };
    let brief = Service::default();
    let full = Projection::of(&brief, &without_migration(brief).choice)
        .full_at
        .unwrap_or(f64::NAN);
    let growth = brief.first_half.fraction() * brief.growth();
    let ask = "on which day is the shard full, and how long before that must the migration start?";
    Formula::new(FOLDER, " days", ask)
        .cases([
            case(
                "40 of 100 GB in use, growing by 2 GB/day, with a 10-day migration",
                40.0,
                2.0,
                100.0,
                10.0,
            ),
            case(
                "50 of 64 GB in use, growing by 0.5 GB/day, with a 12-day migration",
                50.0,
                0.5,
                64.0,
                12.0,
            ),
            case(
                "90 of 100 GB in use, growing by 5 GB/day, with a 10-day migration (already eight days late)",
                90.0,
                5.0,
                100.0,
                10.0,
            ),
        ])
        .case(Case {
            description: "the brief's first shard with a 10-day migration, compared with the simulator".into(),
            actual: move || f(33.0, growth, brief.memory, 10.0),
            expected: full - 10.0,
            tolerance: 0.2,
            mistakes: Vec::new(),
        })
        .conclude(move || {
            let day = f(33.0, growth, brief.memory, 7.0);
            let mean = 100.0 * (33.0 + day * brief.growth() / 2.0) / brief.memory;
            format!(
                "If you allow a week for the migration, your formula says that the brief's busier shard must start it \
                 by day {day:.0}. The mean memory usage is only {mean:.0}% on that day, so a 90% alert on the mean \
                 would still be silent."
            )
        })
}

/// Checks `moved_by_modulo` against cases that can be worked out by hand.
#[track_caller]
pub fn moved(f: Moved) -> Formula {
    let case = |description: &str, shards: u32| {
        let new = 100.0 / f64::from(shards + 1);
        Case {
            description: description.into(),
            actual: move || f(shards).0,
            expected: 100.0 - new,
            tolerance: 1e-6,
            mistakes: vec![
                (new, &ADDING_ONLY_ADDS),
                (100.0 - 100.0 / f64::from(shards), &ONE_SHARD_TOO_FEW),
            ],
        }
    };
    let ask = "if you list the hashes 0 to 11 with their remainders before and after, how many remainders stay the \
               same?";
    Formula::new(FOLDER, "%", ask)
        .cases([case("from 3 shards to 4", 3), case("from 10 shards to 11", 10)])
        .case(Case {
            description: "from 1 shard to 2".into(),
            actual: move || f(1).0,
            expected: 50.0,
            tolerance: 1e-6,
            mistakes: Vec::new(),
        })
        .conclude(move || {
            format!(
                "By your formula, going from two shards to three with modulo hashing moves {:.0}% of the keys, although \
                 the new shard needs only a third of them. Going from ten to eleven moves {:.0}%, so modulo hashing is \
                 a poor choice for a store that keeps growing.",
                f(2).0,
                f(10).0
            )
        })
}

/// Checks `pages_freed` against cases that can be worked out by hand.
#[track_caller]
pub fn freed(f: Freed) -> Formula {
    let case = |description: &str, share: f64, records: u32| {
        let expected = 100.0 * libm::pow(share / 100.0, f64::from(records));
        let actual = move || f(percent(share), records).0;
        Case {
            description: description.into(),
            actual,
            expected,
            tolerance: 1e-6,
            mistakes: vec![(share, &WHAT_LEAVES_FREES_MEMORY)],
        }
    };
    let ask = "what has to happen to every record on a page before the page is free?";
    Formula::new(FOLDER, "%", ask)
        .cases([
            case("50% of records migrated, 2 per page", 50.0, 2),
            case("10% of records migrated, 3 per page", 10.0, 3),
        ])
        .case(Case {
            description: "5% of records migrated, 13 per page, as in the published incident".into(),
            actual: move || f(percent(5), 13).0,
            expected: 0.0,
            tolerance: 1e-3,
            mistakes: Vec::new(),
        })
        .case(Case {
            description: "33% of records migrated, 1 per page".into(),
            actual: move || f(percent(33), 1).0,
            expected: 33.0,
            tolerance: 1e-6,
            mistakes: Vec::new(),
        })
        .case(Case {
            description: "all records migrated, 13 per page".into(),
            actual: move || f(percent(100), 13).0,
            expected: 100.0,
            tolerance: 1e-6,
            mistakes: Vec::new(),
        })
        .conclude(move || {
            let needed = (0..100).find(|moved| f(percent(*moved), 13).0 >= 1.5).unwrap_or(100);
            format!(
                "Foursquare's full shard had about 67 GB of data in 66 GB of memory, so it had to free 1.5% of its \
                 pages. By your formula, that takes migrating {needed}% of its records, and the team migrated 5%."
            )
        })
}
