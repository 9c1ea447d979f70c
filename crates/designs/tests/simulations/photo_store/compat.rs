//! The names and claims from earlier releases still work.

use design_kit::claim;
use designs::photo_store::claims::prefer;
use designs::photo_store::internal::{check_bottleneck, check_crossover};
use designs::photo_store::{Choice, Claim, Dollars, Expect, Layout, Quantity, Resource, gb, percent};

#[test]
fn only_the_pod_count_has_a_crossover() {
    let has_crossover = [
        Quantity::Pods,
        Quantity::MemoryPrice,
        Quantity::Requests,
        Quantity::ImageSize,
    ]
    .map(|q| claim::has_crossover(q, prefer));
    assert_eq!(has_crossover, [true, false, false, false]);
}

#[test]
fn a_wrong_crossover_explains_the_comparison_and_offers_no_lab() {
    let missed = |reverses_when| {
        let claim = Claim {
            binding: Resource::Operations,
            expects: [
                Expect::Price(Dollars(1.0), Dollars(2.0)),
                Expect::BadHourUtilisation(percent(1), percent(2)),
            ],
            reverses_when,
        };
        let miss = check_crossover(&claim).unwrap_err();
        assert_eq!(miss.test, Some(""));
        miss
    };
    let miss = missed((Quantity::Pods, 18.0));
    assert!(
        miss.how.contains("that suit it") && !miss.how.contains("none reversed the decision"),
        "{}",
        miss.how
    );
    assert!(miss.ask.contains("without the software"), "{}", miss.ask);
    let miss = missed((Quantity::ImageSize, 400.0));
    assert!(
        miss.how.contains("values of ImageSize")
            && miss.how.contains("none reversed the decision")
            && miss.ask.contains("affects the price"),
        "{}",
        miss.how
    );
    let miss = missed((Quantity::MemoryPrice, 0.0));
    assert!(miss.how.contains("cannot be simulated"), "{}", miss.how);
    let miss = missed((Quantity::Requests, 1e6));
    assert!(
        miss.how.contains("1,000,000 requests/s is out of range"),
        "{}",
        miss.how
    );
}

#[test]
fn a_wrong_bottleneck_explains_why_that_resource_does_not_help() {
    let choice = Choice { layout: Layout::Needles, machines: 6, copies: 3, memory: gb(3) };
    let missed = |resource| {
        let expects = [Expect::Price(Dollars(1.0), Dollars(2.0)); 2];
        check_bottleneck(
            &Claim { binding: resource, expects, reverses_when: (Quantity::Pods, 1.0) },
            &choice,
        )
    };
    assert!(missed(Resource::Operations).is_ok());
    assert!(missed(Resource::Memory).unwrap_err().how.contains("already fits"));
    assert!(missed(Resource::Space).unwrap_err().how.contains("more disk space"));
}
