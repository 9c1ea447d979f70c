//! How the shards grow, and what a migration does to them.

use designs::sharded_check_ins::growth::{Choice, Key, Projection, Service, Shard, Watch};
use designs::sharded_check_ins::internal;
use judge::percent;

fn projection(service: &Service, key: Key, watch: Watch, at: u32) -> Projection {
    Projection::of(service, &Choice { key, watch, at: percent(at) })
}

/// The published sizes after two months: about 67 and 50 GB.
#[test]
fn two_months_give_the_published_sizes() {
    let alone = projection(&Service::default(), Key::Range, Watch::Mean, 200);
    let [first, second, third] = *alone.at(60.0);
    assert!(
        (first.used - 67.0).abs() < 1.0 && (second.used - 50.0).abs() < 1.0,
        "{first:?} {second:?}"
    );
    assert_eq!(
        (third.used, alone.migration_start, alone.third_shard_days()),
        (0.0, None, 0.0)
    );
}

#[test]
fn migrating_records_leaves_holes_and_frees_no_pages() {
    let moved = projection(&Service::default(), Key::Range, Watch::Fullest, 90);
    let (begun, done) = (moved.migration_start.unwrap(), moved.migration_end.unwrap());
    assert!(moved.at(done)[0].used > moved.at(begun)[0].used);
    assert_eq!(moved.at(done + 3.0)[0].used, moved.at(done)[0].used);
    // With one record per page, a third of the pages are freed immediately.
    let sparse = Service { records_per_page: 1.0, ..Service::default() };
    let freed = projection(&sparse, Key::Range, Watch::Fullest, 90);
    assert!(freed.at(done)[0].used < 0.7 * moved.at(done)[0].used);
}

#[test]
fn a_migration_conserves_records_and_traffic() {
    let service = Service { largest_customer: percent(40), ..Service::default() };
    let projection = projection(&service, Key::Hash, Watch::Fullest, 90);
    for day in [0.0, 45.0, 60.0, 79.0] {
        let sum = |of: fn(&Shard) -> f64| projection.at(day).iter().map(of).sum::<f64>();
        assert!((sum(Shard::traffic_share) - 1.0).abs() < 1e-9);
        let records = sum(internal::records);
        assert!(
            (records - 66.0 - day * service.growth()).abs() < 1e-6,
            "day {day}: {records}"
        );
    }
}
