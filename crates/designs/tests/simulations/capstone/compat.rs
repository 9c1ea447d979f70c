//! Names and three-part claims from earlier releases.

use designs::capstone::internal::{check_bottleneck, check_crossover, check_predictions};
use designs::capstone::sizing::designs_in_brief;
use designs::capstone::system::Scenario;
use designs::capstone::{Choice, Claim, Dollars, Expect, Percent, Proposal, Quantity, Resource};

#[test]
fn the_former_name_of_a_network_partition_can_be_glob_imported() {
    use designs::capstone::Fault::*;
    assert_eq!(Scenario::new(designs_in_brief()[1], Cut, 120).fault, NetworkPartition);
}

#[test]
fn a_wrong_claim_is_explained_with_the_learners_own_choice() {
    let choice = Choice { proposal: Proposal::Regions, partitions: 72, cache_copies: 2 };
    let claim = |reverses_when| Claim {
        binding: Resource::Bits,
        expects: [
            Expect::Bill(Dollars(1.0), Dollars(1.2)),
            Expect::RegionOutageScans(Percent(1.0), Percent(2.0)),
        ],
        reverses_when,
    };
    let missed = |reverses_when| {
        let miss = check_crossover(&claim(reverses_when)).unwrap_err();
        assert_eq!(miss.test, Some(""), "no lab makes this comparison");
        miss
    };
    let miss = missed((Quantity::DowntimeCostPerHour, 3_800.0));
    assert!(miss.ask.contains("in a whole year") && !miss.how.contains("none reversed the decision"));
    assert!(
        missed((Quantity::MaxVisibilityLag, 60.0))
            .ask
            .contains("become visible")
    );
    let miss = missed((Quantity::HistoryDays, 90.0));
    assert!(miss.how.contains("values of HistoryDays") && miss.how.contains("none reversed the decision"));
    assert!(miss.ask.contains("affects one proposal"));
    assert!(missed((Quantity::Reads, 1e9)).how.contains("is out of range"));
    let claim = claim((Quantity::Reads, 1.0));
    assert_eq!(
        check_predictions(&claim, &choice).unwrap_err().knobs,
        "fault=none partitions=72 cache_copies=2"
    );
    assert!(
        check_bottleneck(&claim, &choice)
            .unwrap_err()
            .how
            .contains("network bandwidth")
    );
}
