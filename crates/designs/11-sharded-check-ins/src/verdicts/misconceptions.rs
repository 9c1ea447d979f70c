//! The misconceptions that a failed choose step can demonstrate. Each has a stored wrong answer of the same name.

use crate::lab::comparison::on_day;
use crate::model::growth::{Choice, Key, Projection, Service, Watch};
use crate::verdicts::trial::{
    Evidence, SHARDS_QUERIED, SUCCESS_RATE, THIRD_SHARD_DAYS, projection, shards_per_request, sizes_at_alert,
};
use design_kit::format::percentage;
use design_kit::trial::Misconception;

fn choice(e: &Evidence) -> Choice {
    e.scenario.system.choice
}

fn service(e: &Evidence) -> &Service {
    &e.scenario.system.service
}

/// Whether the old shards were about the same size when the alert fired.
fn is_balanced(e: &Evidence) -> bool {
    let [a, b] = sizes_at_alert(e);
    (a - b).abs() < 0.1 * a.max(b)
}

/// Whether a shard filled up before the alert fired.
fn alert_was_late(e: &Evidence) -> bool {
    let Projection { full_at, migration_start, .. } = projection(e);
    full_at.is_some_and(|full_at| migration_start.is_none_or(|migration_start| full_at <= migration_start))
}

/// Whether an alert on the mean fired late because the shards were unbalanced.
fn mean_hid_imbalance(e: &Evidence) -> bool {
    choice(e).watch == Watch::Mean && alert_was_late(e) && projection(e).migration_start.is_some() && !is_balanced(e)
}

/// How many days later the alert would have fired with hash sharding.
fn days_gained_by_hashing(e: &Evidence) -> f64 {
    let hashed = Choice { key: Key::Hash, ..choice(e) };
    let end = service(e).days;
    let alert_day = |choice| Projection::of(service(e), &choice).migration_start.unwrap_or(end);
    alert_day(hashed) - alert_day(choice(e))
}

pub(crate) static CHOOSE: &[Misconception<Evidence>] = &[
    Misconception {
        key: "the_mean_speaks_for_all",
        signature: |e, unmet| *unmet == SUCCESS_RATE && mean_hid_imbalance(e) && choice(e).key == Key::Range,
        assumes: "the mean will show when a shard is full",
        instead: |e| {
            format!(
                "one shard filled up {}, but the mean only reached the threshold {}",
                on_day(projection(e).full_at),
                on_day(projection(e).migration_start)
            )
        },
        ask: "how full is the fullest shard on the day the alert fires?",
    },
    Misconception {
        key: "a_hash_makes_all_alike",
        signature: |e, unmet| *unmet == SUCCESS_RATE && mean_hid_imbalance(e) && choice(e).key == Key::Hash,
        assumes: "hash sharding always keeps the shards balanced",
        instead: |e| {
            format!(
                "{} of requests were for a single ID, so they all went to one shard; when the alert fired, that shard \
                 held {:.0} GB and the other held {:.0} GB",
                percentage(service(e).largest_customer),
                sizes_at_alert(e)[0],
                sizes_at_alert(e)[1]
            )
        },
        ask: "what does hashing do with a single ID that has as much data as thousands of others?",
    },
    Misconception {
        key: "a_new_shard_helps_at_once",
        signature: |e, unmet| {
            *unmet == SUCCESS_RATE
                && alert_was_late(e)
                && !mean_hid_imbalance(e)
                && projection(e).migration_start.is_some()
        },
        assumes: "a new shard takes load off the old shards as soon as it is added",
        instead: |e| {
            format!(
                "the migration started when a shard was already full, and for {:.1} days it used {} of the disk time \
                 while requests also needed the disk",
                projection(e).migration_days,
                percentage(service(e).migration_disk_share)
            )
        },
        ask: "which disks does the migration read from, and what else needs them at that point?",
    },
    Misconception {
        key: "a_move_takes_no_time",
        signature: |e, unmet| {
            *unmet == SUCCESS_RATE && !alert_was_late(e) && (choice(e).watch == Watch::Fullest || is_balanced(e)) && {
                let projection = projection(e);
                projection
                    .full_at
                    .is_some_and(|full_at| projection.migration_end.is_none_or(|done| full_at <= done))
            }
        },
        assumes: "an alert is early enough as long as it fires before a shard is full",
        instead: |e| {
            format!(
                "the migration needed {:.1} days, and the shards kept growing in the meantime, so a shard filled up {}",
                projection(e).migration_days,
                on_day(projection(e).full_at)
            )
        },
        ask: "how much does this service grow before the migration finishes?",
    },
    Misconception {
        key: "sooner_is_safer",
        signature: |e, unmet| {
            *unmet == THIRD_SHARD_DAYS && sizes_at_alert(e).iter().all(|used| *used < 0.75 * service(e).memory)
        },
        assumes: "it is never too early to add a shard",
        instead: |e| {
            format!(
                "when the third shard was added, even the fuller of the two old shards had {:.0} GB of free memory",
                service(e).memory - sizes_at_alert(e).into_iter().fold(0.0, f64::max)
            )
        },
        ask: "how many days does the migration take, and how many did you allow for it?",
    },
    Misconception {
        key: "a_full_shard_is_a_full_site",
        signature: |e, unmet| *unmet == THIRD_SHARD_DAYS && days_gained_by_hashing(e) > 5.0,
        assumes: "the only fix for a full shard is to add another",
        instead: |e| {
            format!(
                "when the third shard was added, one of the two old shards still had {:.0} GB of free memory",
                service(e).memory - sizes_at_alert(e).into_iter().fold(f64::MAX, f64::min)
            )
        },
        ask: "what determines which of the two shards a new record goes to?",
    },
    Misconception {
        key: "a_hash_is_always_better",
        signature: |e, unmet| *unmet == SHARDS_QUERIED && choice(e).key == Key::Hash,
        assumes: "hash sharding is always better, whatever the access pattern",
        instead: |e| {
            format!(
                "the records of adjacent IDs were spread over all the shards, so a request had to query {:.1} shards \
                 on average",
                shards_per_request(e)
            )
        },
        ask: "which records does one request read, and where does hashing put them?",
    },
];
