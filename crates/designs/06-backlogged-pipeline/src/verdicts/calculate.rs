//! Step `calculate`: three formulas, checked against cases that can be worked out by hand.

use crate::FOLDER;
use crate::model::system::System;
use design_kit::formula::{Case, Formula, Mistake, WithCases};
use design_kit::units::mins;
use figures::number;
use sim::{Time, secs};

/// The time to drain a backlog: `(backlog size, arrival rate in messages/s, capacity in messages/s)`.
pub type DrainTime = fn(f64, f64, f64) -> Time;
/// The capacity needed, in messages/s: `(arrival rate in messages/s, outage duration, target drain time)`.
pub type RateFor = fn(f64, Time, Time) -> f64;
/// The largest recoverable burst: `(capacity in messages/s, TTL after which an unsent message is enqueued again)`.
pub type LargestBurst = fn(f64, Time) -> f64;

/// The outage in the brief.
const OUTAGE: Time = mins(30);

static THE_WORLD_STOPS: Mistake = Mistake {
    key: "the_world_stops",
    assumes: "no new messages arrive while the backlog drains",
    instead: "messages keep arriving, and your formula leaves them out",
    ask: "after one minute, has the queue shrunk by as many messages as the workers sent?",
};

static ONLY_THE_BACKLOG: Mistake = Mistake {
    key: "only_the_backlog",
    assumes: "the workers only need enough capacity for the backlog itself",
    instead: "the workers also have to send the messages that arrive while they catch up",
    ask: "how much capacity do the workers need when there is no backlog?",
};

static TWICE_IS_ENOUGH: Mistake = Mistake {
    key: "twice_is_enough",
    assumes: "twice the arrival rate is enough to catch up after any outage",
    instead: "at twice the arrival rate, catching up takes exactly as long as the outage did",
    ask: "how long was the outage, and how much time do you have to catch up?",
};

static ALL_IN_ONE_GO: Mistake = Mistake {
    key: "all_in_one_go",
    assumes: "a customer whose first message expires is never served",
    instead: "expired messages are enqueued again, so those customers get another chance, and there are fewer of them \
              than in the original burst",
    ask: "how many duplicates are sent on time in the second round, and does that number grow in later rounds?",
};

/// Checks `drain_time` against cases that can be worked out by hand.
#[track_caller]
pub fn drain_time(f: DrainTime) -> Formula {
    let case = |description: &str, backlog: f64, arrival_rate: f64, capacity: f64| Case {
        description: description.into(),
        actual: move || f(backlog, arrival_rate, capacity).as_secs(),
        expected: backlog / (capacity - arrival_rate),
        tolerance: 1e-3,
        mistakes: vec![(backlog / capacity, &THE_WORLD_STOPS)],
    };
    let ask = "if 10 messages are waiting, 1 arrives per second and 2 are sent per second, how many are waiting after \
               one second?";
    Formula::new(FOLDER, " s", ask)
        .cases([
            case("backlog of 9,000, arrival rate 5/s, capacity 6/s", 9_000.0, 5.0, 6.0),
            case(
                "backlog of 1,800,000, arrival rate 1,000/s, capacity 1,200/s",
                1_800_000.0,
                1_000.0,
                1_200.0,
            ),
        ])
        .case(Case {
            description: "no backlog".into(),
            actual: move || f(0.0, 5.0, 6.0).as_secs(),
            expected: 0.0,
            tolerance: 1e-3,
            mistakes: Vec::new(),
        })
        .conclude(move || {
            let shop = System::default();
            let backlog = shop.rate * OUTAGE.as_secs();
            let drain_seconds = |capacity| f(backlog, shop.rate, capacity).as_secs();
            let one_more = System { workers: shop.workers + 1, ..shop };
            format!(
                "By your formula, a seventh worker adds only {} to the shop's capacity, but cuts its drain time by {}. \
                 Size the workers by the headroom that recovery needs, not by the normal load.",
                number(100.0 * (one_more.capacity() / shop.capacity() - 1.0), 0, "%"),
                number(
                    100.0 * (1.0 - drain_seconds(one_more.capacity()) / drain_seconds(shop.capacity())),
                    0,
                    "%"
                )
            )
        })
}

/// Checks `rate_for` against cases that can be worked out by hand.
#[track_caller]
pub fn rate_for(f: RateFor) -> Formula {
    let case = |description: &str, arrival_rate: f64, outage: u64, time: u64| Case {
        description: description.into(),
        actual: move || f(arrival_rate, mins(outage), mins(time)),
        expected: arrival_rate * (1.0 + outage as f64 / time as f64),
        tolerance: 1e-6 * arrival_rate,
        mistakes: vec![
            (arrival_rate * outage as f64 / time as f64, &ONLY_THE_BACKLOG),
            (2.0 * arrival_rate, &TWICE_IS_ENOUGH),
        ],
    };
    let ask = "if you put your result into the first formula, what drain time do you get?";
    Formula::new(FOLDER, " messages/s", ask)
        .cases([
            case("arrival rate 5/s, 30 min outage, drained within 60 min", 5.0, 30, 60),
            case(
                "arrival rate 1,000/s, 10 min outage, drained within 40 min",
                1_000.0,
                10,
                40,
            ),
        ])
        .case(Case {
            description: "arrival rate 10/s, 60 min outage, drained within 60 min".into(),
            actual: move || f(10.0, mins(60), mins(60)),
            expected: 20.0,
            tolerance: 1e-6,
            mistakes: Vec::new(),
        })
        .conclude(move || {
            let shop = System::default();
            let workers = f(shop.rate, OUTAGE, mins(10)) * shop.processing_time.as_secs();
            format!(
                "By your formula, clearing a 30-minute outage within 10 minutes takes {} workers instead of {}. On a \
                 normal day, {} of that capacity would be idle.",
                number(workers, 0, ""),
                shop.workers,
                number(
                    100.0 * (1.0 - shop.rate * shop.processing_time.as_secs() / workers),
                    0,
                    "%"
                )
            )
        })
}

/// Checks `most_at_once` against cases that can be worked out by hand.
#[track_caller]
pub fn most_at_once(f: LargestBurst) -> Formula {
    let case = |description: &str, capacity: f64, ttl: u64| Case {
        description: description.into(),
        actual: move || f(capacity, secs(ttl)),
        expected: 2.0 * capacity * ttl as f64,
        tolerance: 1e-3,
        mistakes: vec![(capacity * ttl as f64, &ALL_IN_ONE_GO)],
    };
    let ask = "if 15 messages arrive at once and only 10 can be sent within the TTL, what is in the queue just after \
               the expired messages are enqueued again?";
    Formula::new(FOLDER, " messages", ask)
        .cases([
            case("capacity 6/s, TTL 600 s", 6.0, 600),
            case("capacity 100/s, TTL 60 s", 100.0, 60),
        ])
        .conclude(move || {
            let shop = System::default();
            let burst = f(shop.capacity(), shop.ttl);
            format!(
                "By your formula, the shop's pipeline never recovers from a burst of more than {} if customers retry. \
             That is only {} of normal traffic, so one bulk mailing could be enough.",
                number(burst, 0, "notifications"),
                number(burst / shop.rate / 60.0, 0, "minutes")
            )
        })
}
