use super::*;
use sim::{Time, secs};
use std::cell::RefCell;

const HOUR: Time = secs(3_600);
const DAY: Time = secs(86_400);

#[derive(Clone, Copy, Debug, PartialEq)]
struct Outage {
    earlier: Option<u64>,
    region: char,
    percent: u64,
    lasts: Time,
    seed: u64,
}

const OUTAGES: [Fault<Outage>; 1] = [Fault {
    cases: 24,
    draw: |draw| Outage {
        earlier: draw.maybe(|draw| draw.count(1..=1_000)),
        region: draw.one_of(&['a', 'b', 'c', 'd', 'e']),
        percent: draw.size(15..=100),
        lasts: draw.time(secs(7)..=DAY + HOUR, secs(1)),
        seed: draw.seed(),
    },
}];

/// The result of a search, and every case that it ran.
fn searched(fails: fn(Outage) -> bool) -> (Option<Outage>, Vec<Outage>) {
    let ran = RefCell::new(Vec::new());
    let found = search(&OUTAGES, |outage| {
        ran.borrow_mut().push(outage);
        fails(outage).then_some(outage)
    });
    (found, ran.into_inner())
}

fn on_every_sample(check: impl Fn()) {
    (0..10).for_each(|sample| pool::other(sample, &check));
}

fn shape(outage: Option<Outage>) -> (Option<u64>, char, u64, Time) {
    let Outage { earlier, region, percent, lasts, .. } = outage.expect("a case fails");
    (earlier, region, percent, lasts)
}

#[test]
fn the_cases_cover_every_range_and_its_ends() {
    on_every_sample(|| {
        let (found, ran) = searched(|_| false);
        assert_eq!((found, ran.len()), (None, 24));
        assert_eq!(shape(Some(ran[0])), (None, 'a', 100, secs(7)));
        assert_eq!(shape(Some(ran[1])), (Some(1_000), 'e', 15, DAY + HOUR));
        assert!(('a'..='e').all(|region| ran.iter().any(|outage| outage.region == region)));
        assert!(ran.iter().any(|outage| (16..50).contains(&outage.percent)));
        assert!(ran.iter().any(|outage| (secs(8)..HOUR).contains(&outage.lasts)));
        assert!(ran.iter().any(|outage| (HOUR..DAY).contains(&outage.lasts)));
    });
}

#[test]
fn the_cases_depend_only_on_the_pool() {
    let cases = |sample| pool::other(sample, || searched(|_| false).1);
    assert_eq!(cases(0), cases(0));
    assert_ne!(shape(Some(cases(0)[5])), shape(Some(cases(1)[5])));
    assert_ne!(cases(0)[0].seed, cases(0)[1].seed);
}

#[test]
fn shrinking_keeps_only_what_the_failure_needs() {
    on_every_sample(|| {
        let shrunk = |fails| shape(searched(fails).0);
        assert_eq!(shrunk(|outage| outage.lasts > HOUR * 3), (None, 'a', 100, HOUR * 4));
        assert_eq!(shrunk(|outage| outage.percent < 90), (None, 'a', 50, secs(7)));
        assert_eq!(shrunk(|outage| outage.region == 'c'), (None, 'c', 100, secs(7)));
        assert_eq!(
            shrunk(|outage| outage.earlier > Some(12)),
            (Some(20), 'a', 100, secs(7))
        );
    });
}

#[test]
fn a_failure_between_round_values_is_still_reported() {
    on_every_sample(|| {
        let (found, ran) = searched(|outage| (51..100).contains(&outage.percent));
        let first = ran.iter().find(|outage| (51..100).contains(&outage.percent)).unwrap();
        assert_eq!(shape(found), (None, 'a', first.percent, secs(7)));
        assert_eq!(found.unwrap().seed, first.seed);
    });
}

#[test]
fn shrinking_takes_few_runs() {
    let (_, ran) = searched(|outage| outage.earlier == Some(1_000) && outage.percent == 15 && outage.lasts > DAY);
    assert!(ran.len() <= 20, "{} runs", ran.len());
}

#[test]
fn shrinking_respects_a_range_that_depends_on_another_choice() {
    let nested = Fault {
        cases: 8,
        draw: |draw| {
            let nodes = draw.count(1..=100);
            (nodes, draw.count(0..=nodes))
        },
    };
    let found = search(&[nested], |(nodes, down)| {
        assert!(down <= nodes);
        (down >= 4).then_some((nodes, down))
    });
    assert_eq!(found, Some((5, 5)));
}

#[test]
fn the_first_kind_of_fault_that_fails_is_reported() {
    let kinds: [Fault<u64>; 3] = [
        Fault { cases: 4, draw: |draw| draw.count(1..=9) },
        Fault { cases: 4, draw: |draw| draw.count(10..=99) },
        Fault { cases: 4, draw: |draw| draw.count(100..=999) },
    ];
    assert_eq!(search(&kinds, |n| (n > 40).then_some(n)), Some(50));
}
