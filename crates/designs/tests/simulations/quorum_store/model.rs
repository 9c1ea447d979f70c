//! Versions and baskets in the simulated store, and the numbers that the chapter takes from it.

use designs::quorum_store::choose;
use designs::quorum_store::internal::{
    FAULT_DURATION, IDS_PER_COORDINATOR, bill, change, given, nth_item, run_healthy, update_ids,
};
use designs::quorum_store::policy::{Keep, Version};
use designs::quorum_store::rules::Merge;
use designs::quorum_store::system::{Baskets, HINT_INTERVAL, Pairs, Setup, TIMEOUT, When, Work, ZONES};
use sim::Time;

#[test]
fn a_version_has_seen_its_ancestors() {
    let first = Version::of(0b1, 0b1, Time::ZERO);
    let second = Version::of(0b11, 0b10, Time::ZERO);
    let concurrent = Version::of(0b101, 0b101, Time::ZERO);
    assert!(second.has_seen(&first) && !first.has_seen(&second) && first.has_seen(&first));
    assert!(!second.has_seen(&concurrent) && !concurrent.has_seen(&second));
    let both = second.merged(&concurrent, Keep::Both);
    assert!(both.has_seen(&second) && both.has_seen(&concurrent));
    assert_eq!((both.items(), second.merged(&concurrent, Keep::First).items()), (3, 1));
}

#[test]
fn any_item_can_be_selected_and_an_empty_basket_has_none() {
    let items = 0b1010_0001_u128;
    for (share, item) in [(0.1, 0b1_u128), (0.5, 0b10_0000), (0.9, 0b1000_0000)] {
        let random = (share * (1_u64 << 32) as f64) as u64;
        assert_eq!(nth_item(items, random), Some(item));
    }
    assert_eq!(nth_item(0, 5), None);
}

#[test]
fn update_ids_are_unique_across_coordinators() {
    let mut changes = 0_u128;
    for coordinator in 0..ZONES {
        let mut made = 0;
        let mut next = || change(&mut made, coordinator, Version::default(), None);
        for _ in 0..IDS_PER_COORDINATOR {
            let (version, _) = next().unwrap();
            assert_eq!(changes & update_ids(&version), 0);
            changes |= update_ids(&version);
        }
        assert!(next().is_none());
    }
    assert_eq!(changes.count_ones(), IDS_PER_COORDINATOR * ZONES);
}

#[test]
fn the_simulation_matches_the_brief() {
    let baskets = Baskets::default();
    let Work::Pairs(Pairs { read: When::After(page_delay), .. }) = choose::basket().scenario.spec.system.setup.work
    else {
        panic!("the baskets are not read at a fixed time after their writes");
    };
    for (key, run) in [
        ("copies", f64::from(Setup::default().settings.copies)),
        ("zones", f64::from(ZONES)),
        ("writes", 1.0 / Pairs::default().interval.as_secs()),
        ("time_out", TIMEOUT.as_ms()),
        ("page", page_delay.as_ms()),
        ("patience", baskets.read_timeout.as_ms()),
        ("hints_every", HINT_INTERVAL.as_secs()),
        ("cut_lasts", FAULT_DURATION.as_secs()),
    ] {
        let given = given(key);
        assert!((given - run).abs() < 1e-9, "{key}: {given} is given, {run} is run");
    }
}

#[test]
fn overlapping_quorums_lose_updates_unless_versions_are_merged() {
    let last_write_wins = run_healthy(2, Merge::LastWriteWins);
    assert!(last_write_wins.lost() > 0.002, "{last_write_wins:?}");
    assert_eq!(run_healthy(2, Merge::ByHistory).lost, 0);
}

#[test]
fn the_bill_can_be_checked_by_hand() {
    let bill = bill();
    let of = |key: &str| bill.iter().find(|f| f.key == key).expect("a line of the bill").text();
    // 4,000 baskets/s of 5 kB to or from two replicas, for 730 h.
    assert_eq!(of("bill_sent"), "$2,102");
    assert_eq!(of("bill_stored"), "$15");
}
