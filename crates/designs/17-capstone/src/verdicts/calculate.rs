//! Step `calculate`: checks the formulas that derive a system's availability, latency and cost from its components.

use crate::FOLDER;
use crate::model::sizing::{Fault, as_proposed};
use crate::model::system::{HIT_LATENCY, Scenario};
use crate::verdicts::trial::pooled;
use design_kit::formula::{Case, Formula, Mistake, WithCases};
use design_kit::units::{Bytes, Dollars, gb, tb};
use judge::{Percent, percent};
use sim::{Latencies, Time};

/// One month's network traffic.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Month {
    /// Responses to readers. Each goes out to the internet once.
    pub answers: Bytes,
    /// The percentage of responses that cross zones on their way out.
    pub crossing: Percent,
    /// Scans received from depots, counted once. Inbound traffic is free.
    pub scans: Bytes,
    /// Replicas of each scan, one per zone. The first comes from the depot, and the others are sent from the first
    /// zone.
    pub copies: f64,
}

/// Data transfer prices, per GB.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Prices {
    /// Egress to the internet.
    pub out: Dollars,
    /// Cross-zone traffic, charged at both ends.
    pub zone_end: Dollars,
}

/// The availability of a system that needs all of its components: `(parts)`.
pub type AllOf = fn(&[Percent]) -> Percent;
/// The availability of two regions, either of which is enough, with a shared dependency: `(region, shared)`.
pub type EitherRegion = fn(Percent, Percent) -> Percent;
/// The percentile of the misses that corresponds to an overall percentile: `(overall percentile, hit rate)`.
pub type OfMisses = fn(Percent, Percent) -> Percent;
/// The cost of a month's traffic: `(month, prices)`.
pub type Traffic = fn(&Month, &Prices) -> Dollars;

static AS_STRONG_AS_THE_WEAKEST: Mistake = Mistake {
    key: "as_strong_as_the_weakest",
    assumes: "a system is as available as its least available component",
    instead: "the other components fail at other times, and each of those failures also takes the system down",
    ask: "when the least available component is up, are all the others up too?",
};

static NINES_ARE_AVERAGED: Mistake = Mistake {
    key: "nines_are_averaged",
    assumes: "a system's availability is the average of its components' availabilities",
    instead: "a request that needs every component fails if any of them is down, so reliable components can't make up \
              for an unreliable one",
    ask: "if one of two components is always down, what percentage of requests succeed?",
};

static DOWN_TIMES_ADD: Mistake = Mistake {
    key: "down_times_add",
    assumes: "downtimes add up, however large they are",
    instead: "adding works only for small downtimes, because it double-counts the time when two components are down \
              together",
    ask: "while the first component is down, for how much of that time is the second also down?",
};

static TWO_REGIONS_SHARE_NOTHING: Mistake = Mistake {
    key: "two_regions_share_nothing",
    assumes: "a second region is a fully independent system",
    instead: "both regions need the same dependency, so both are down whenever it is",
    ask: "which component in your diagram is in neither region?",
};

static THE_SHARED_PART_IS_THERE_TWICE: Mistake = Mistake {
    key: "the_shared_part_is_there_twice",
    assumes: "the shared dependency fails independently for each region",
    instead: "there is only one instance of it, so when it is down for one region, it is down for both",
    ask: "how many instances of the shared dependency are there, and how many does your formula count?",
};

static TWO_REGIONS_ARE_NEVER_DOWN: Mistake = Mistake {
    key: "two_regions_are_never_down",
    assumes: "two regions are never down at the same time",
    instead: "it is rare, but it happens, and the service is then down even if the shared dependency is up",
    ask: "while one region is down, for how much of that time is the other also down?",
};

static THE_SLOW_PATH_HAS_THE_SAME_P99: Mistake = Mistake {
    key: "the_slow_path_has_the_same_p99",
    assumes: "the overall p99 is the p99 of the slow path",
    instead: "most requests never take the slow path, so 1% of all requests is more than 1% of the misses",
    ask: "out of 1,000 requests, how many miss, and what share of those misses are the 10 slowest requests?",
};

static DIVIDED_BY_THE_HITS: Mistake = Mistake {
    key: "divided_by_the_hits",
    assumes: "the percentile of the misses is the overall percentile divided by the hit rate",
    instead: "your formula looks for the slow requests among the hits, but the hits are the fast requests",
    ask: "out of 1,000 requests, which 10 are the slowest, and how many of those are hits?",
};

static WHAT_THE_HITS_LEAVE: Mistake = Mistake {
    key: "what_the_hits_leave",
    assumes: "the percentile of the misses is the overall percentile minus the hit rate",
    instead: "that difference is still a percentage of all requests, but you need a percentage of the misses",
    ask: "your result is a share of all requests, so what share of the misses is it?",
};

static FEWER_MISSES_FEWER_SLOW_ONES: Mistake = Mistake {
    key: "fewer_misses_fewer_slow_ones",
    assumes: "the share of misses that are slow equals the overall share multiplied by the miss rate",
    instead: "every slow request is a miss, and there are fewer misses than requests, so slow requests make up a \
              larger share of the misses, not a smaller one",
    ask: "out of 1,000 requests, 10 are slower than the p99, but how many misses are there in total?",
};

static MOVING_IS_FREE: Mistake = Mistake {
    key: "moving_is_free",
    assumes: "the bill consists only of machines and disks",
    instead: "every response goes out to the internet, and your result includes none of that egress",
    ask: "which item in the price list is charged when a reader gets a response?",
};

static ONE_END_IS_CHARGED: Mistake = Mistake {
    key: "a_border_has_one_end",
    assumes: "cross-zone traffic is charged only once",
    instead: "the sender and the receiver are both charged, and both are in your account",
    ask: "who pays at the sending end, and who pays at the receiving end?",
};

static EVERY_COPY_TRAVELS: Mistake = Mistake {
    key: "every_copy_travels",
    assumes: "every replica of a scan has to cross zones",
    instead: "the first replica arrives with the depot's request, so only the other replicas cross zones",
    ask: "how many cross-zone transfers does it take to get a scan from its first zone to all its replicas?",
};

static ONE_END_AND_EVERY_COPY: Mistake = Mistake {
    key: "one_end_and_every_copy",
    assumes: "every replica crosses zones, and each transfer is charged only once",
    instead: "the first replica arrives with the depot's request and crosses no zones, and each of the other transfers \
              is charged at both ends",
    ask: "how many of the replicas cross zones, and how many times is each transfer charged?",
};

static THE_HIT_RATE_IS_FIXED: Mistake = Mistake {
    key: "the_hit_rate_is_fixed",
    assumes: "the hit rate is always the brief's 90%",
    instead: "your results are right for a 90% hit rate, whatever the value of `hit_rate`",
    ask: "where does your formula use `hit_rate`?",
};

static ALWAYS_THREE_REPLICAS: Mistake = Mistake {
    key: "always_three_replicas",
    assumes: "a scan always has three replicas",
    instead: "your results are right for three replicas, whatever the value of `month.copies`",
    ask: "where does your formula use `month.copies`?",
};

static THE_PRICE_IS_FIXED: Mistake = Mistake {
    key: "the_price_is_fixed",
    assumes: "cross-zone traffic always costs what the price list says",
    instead: "your results are right for $0.01 per GB at each end, whatever the value of `prices.zone_end`",
    ask: "where does your formula use `prices.zone_end`?",
};

/// Checks `all_of` against cases that can be worked out by hand and a published one.
#[track_caller]
pub fn all_of(f: AllOf) -> Formula {
    let case = |description: &str, parts: &'static [f64], tolerance: f64| {
        let parts: Vec<Percent> = parts.iter().map(|p| percent(*p)).collect();
        let expected = 100.0 * parts.iter().map(|p| p.fraction()).product::<f64>();
        let lowest = parts.iter().map(|p| p.0).fold(100.0, f64::min);
        let mean = parts.iter().map(|p| p.0).sum::<f64>() / (parts.len().max(1) as f64);
        let added = 100.0 - parts.iter().map(|p| 100.0 - p.0).sum::<f64>();
        let mistakes = vec![
            (lowest, &AS_STRONG_AS_THE_WEAKEST),
            (mean, &NINES_ARE_AVERAGED),
            (added, &DOWN_TIMES_ADD),
        ];
        Case {
            description: description.into(),
            actual: move || f(&parts).0,
            expected,
            tolerance,
            mistakes,
        }
    };
    let ask = "out of 1,000 requests, how many get through the first component, and how many of those get through the \
               second?";
    Formula::new(FOLDER, "%", ask).cases([
        case("two components with 90% and 50% availability", &[90.0, 50.0], 1e-9),
        case(
            "three components with 99.95%, 99.9% and 99.99% availability",
            &[99.95, 99.9, 99.99],
            1e-6,
        ),
        // Netflix published this example with Hystrix in 2012. The result is 99.7%.
        case(
            "30 components with 99.99% availability each (a published example)",
            &[99.99; 30],
            1e-6,
        ),
        case("one component with 98% availability", &[98.0], 1e-9),
    ])
}

/// Checks `either_region` against cases that can be worked out by hand.
#[track_caller]
pub fn either_region(f: EitherRegion) -> Formula {
    let case = |description: &str, region: f64, shared: f64| {
        let (r, s) = (region / 100.0, shared / 100.0);
        let either = |up: f64| 100.0 * (1.0 - (1.0 - up) * (1.0 - up));
        let mistakes = vec![
            (either(r), &TWO_REGIONS_SHARE_NOTHING),
            (either(r * s), &THE_SHARED_PART_IS_THERE_TWICE),
            (shared, &TWO_REGIONS_ARE_NEVER_DOWN),
        ];
        let expected = either(r) * s;
        let actual = move || f(percent(region), percent(shared)).0;
        Case { description: description.into(), actual, expected, tolerance: 1e-7, mistakes }
    };
    let ask = "is the service down when one region fails, when both fail, or when the shared dependency fails?";
    Formula::new(FOLDER, "%", ask)
        .cases([
            case("regions with 90% availability, shared dependency with 80%", 90.0, 80.0),
            case(
                "regions with 99.95% availability, shared dependency with 99.9%",
                99.95,
                99.9,
            ),
            case("regions that are never up", 0.0, 99.0),
        ])
        .conclude(move || {
            format!(
                "By your formula, two of the brief's regions are {:.3}% available for reads that need the identity \
             service, which is itself 99.9% available. Almost all of the remaining downtime is that service's, so a \
             third region would gain you next to nothing.",
                f(percent(99.95), percent(99.9)).0
            )
        })
}

/// Checks `percentile_of_misses` against cases that can be worked out by hand and the simulator.
#[track_caller]
pub fn of_misses(f: OfMisses) -> Formula {
    let case = |description: &str, overall: f64, hits: f64, expected: f64, tolerance: f64| {
        // With no hits, every request is a miss and these mistakes don't apply.
        let mut mistakes = if hits > 0.0 {
            vec![
                (overall, &THE_SLOW_PATH_HAS_THE_SAME_P99),
                (100.0 * overall / hits, &DIVIDED_BY_THE_HITS),
                (overall - hits, &WHAT_THE_HITS_LEAVE),
                (
                    100.0 - (100.0 - overall) * (100.0 - hits) / 100.0,
                    &FEWER_MISSES_FEWER_SLOW_ONES,
                ),
            ]
        } else {
            Vec::new()
        };
        mistakes.push((10.0 * (overall - 90.0), &THE_HIT_RATE_IS_FIXED));
        Case {
            description: description.into(),
            actual: move || f(percent(overall), percent(hits)).0,
            expected,
            tolerance,
            mistakes,
        }
    };
    let by_hand = |overall: f64, hits: f64| 100.0 * (1.0 - (100.0 - overall) / (100.0 - hits));
    // Put all of proposal A's simulated reads in one histogram, and find its p99 among the misses.
    let t = pooled(&Scenario::new(as_proposed()[0], Fault::Nothing, 20), 1);
    let mut all = Latencies::new();
    all.merge(&t.misses);
    for _ in 0..t.hits as u64 {
        all.record(HIT_LATENCY);
    }
    let p99: Time = all.quantile(0.99);
    let simulated = 100.0 * (1.0 - t.misses.share_above(p99));
    let ask = "out of 1,000 requests, how many are slower than that percentile, and how many are misses?";
    Formula::new(FOLDER, "%", ask).cases([
        case("overall p99, 90% hit rate", 99.0, 90.0, by_hand(99.0, 90.0), 1e-6),
        case("overall p95, 80% hit rate", 95.0, 80.0, by_hand(95.0, 80.0), 1e-6),
        case("overall p99, no hits", 99.0, 0.0, 99.0, 1e-6),
        case(
            "proposal A's p99 at peak load, compared with the simulator",
            99.0,
            t.hit_rate() * 100.0,
            simulated,
            1.5,
        ),
    ])
}

/// Checks `traffic` against cases that can be worked out by hand.
#[track_caller]
pub fn traffic(f: Traffic) -> Formula {
    let case = |description: &str, month: Month, prices: Prices| {
        let crossed = |copies: f64| month.answers.as_gb() * month.crossing.fraction() + month.scans.as_gb() * copies;
        let out = month.answers.as_gb() * prices.out.0;
        let end = prices.zone_end.0;
        let expected = out + crossed(month.copies - 1.0) * end * 2.0;
        let mistakes = vec![
            (expected - out, &MOVING_IS_FREE),
            (out + crossed(month.copies - 1.0) * end, &ONE_END_IS_CHARGED),
            (out + crossed(month.copies) * end * 2.0, &EVERY_COPY_TRAVELS),
            (out + crossed(month.copies) * end, &ONE_END_AND_EVERY_COPY),
            (out + crossed(2.0) * end * 2.0, &ALWAYS_THREE_REPLICAS),
            (out + crossed(month.copies - 1.0) * 0.01 * 2.0, &THE_PRICE_IS_FIXED),
        ];
        Case {
            description: description.into(),
            actual: move || f(&month, &prices).0,
            expected,
            tolerance: 1e-6 * expected.max(1.0),
            mistakes,
        }
    };
    let prices = Prices { out: Dollars(0.05), zone_end: Dollars(0.01) };
    let month = Month { answers: tb(600), crossing: percent(50), scans: tb(3), copies: 3.0 };
    let ask = "which traffic leaves a zone or goes out to the internet, and how many times is it charged?";
    Formula::new(FOLDER, " dollars", ask).cases([
        case(
            "600 TB of responses, half of them crossing zones, and 3 TB of scans replicated in three zones",
            month,
            prices,
        ),
        case(
            "no responses, and 1,000 GB of scans replicated in two zones",
            Month { answers: gb(0), scans: gb(1_000), copies: 2.0, ..month },
            prices,
        ),
        case(
            "600 TB of responses that never cross zones, with egress at $0.09 per GB",
            Month { crossing: percent(0), scans: gb(0), ..month },
            Prices { out: Dollars(0.09), ..prices },
        ),
        case(
            "600 TB of responses, a quarter of them crossing zones at $0.03 per GB at each end, and no scans",
            Month { crossing: percent(25), scans: gb(0), ..month },
            Prices { zone_end: Dollars(0.03), ..prices },
        ),
    ])
}
