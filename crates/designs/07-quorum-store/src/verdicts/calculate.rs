//! Step `calculate`: four formulas, checked against small cases, edge cases and the simulator.

use crate::FOLDER;
use crate::model::random_quorums::random_quorum_miss_rate;
use crate::model::system::{Delays, Paired, Pairs, Settings, Setup, Work};
use crate::verdicts::trial::quorums::pooled;
use design_kit::formula::{Case, Formula, Mistake, WithCases};
use judge::{Percent, percent};
use models::quorum;
use sim::{Dist, Time, ms};

/// The probability that a read misses the latest versions: `(copies, read, write, versions)`.
pub type OlderThan = fn(u32, u32, u32, u32) -> Percent;
/// The probability that enough replicas reply in time: `(copies, needed, probability for one replica)`.
pub type Answered = fn(u32, u32, Percent) -> Percent;
/// The mean time until the k-th reply: `(copies, needed, mean for one replica)`.
pub type MeanOfKth = fn(u32, u32, Time) -> Time;
/// The number of zones that can be lost: `(copies, needed, zones)`.
pub type ZonesToLose = fn(u32, u32, u32) -> u32;

static EACH_ANSWER_ALONE: Mistake = Mistake {
    key: "each_answer_alone",
    assumes: "each reply to a read is drawn independently from all the replicas",
    instead: "a read never hears from the same replica twice, so the second reply comes from one of the remaining \
              replicas",
    ask: "if the first reply came from a stale replica, how many replicas are left, and how many of them are stale?",
};

static OLD_IS_OLD: Mistake = Mistake {
    key: "old_is_old",
    assumes: "a read that misses the latest version has missed the earlier ones too",
    instead: "a read is older than the last k versions only if it has missed every one of them",
    ask: "how many writes must a read miss to return something older than the last three versions?",
};

static THESE_ANSWERS: Mistake = Mistake {
    key: "these_answers",
    assumes: "an operation waits for specific replicas",
    instead: "any replicas that reply in time count towards the quorum",
    ask: "in how many ways can two of three replicas reply in time, and what if all three do?",
};

static EXACTLY_SO_MANY: Mistake = Mistake {
    key: "exactly_so_many",
    assumes: "an operation completes in time only if it gets exactly as many replies as it needs",
    instead: "an operation that gets more replies than it needs also completes in time",
    ask: "what happens to an operation that needs one reply if two arrive in time?",
};

static MEAN_IS_MEAN: Mistake = Mistake {
    key: "mean_is_mean",
    assumes: "waiting for any of several replies takes as long as one average reply",
    instead: "the first of several replies arrives sooner than the average, and the last one later",
    ask: "at what rate do replies arrive while three are outstanding, and while two are?",
};

static IN_PROPORTION: Mistake = Mistake {
    key: "in_proportion",
    assumes: "each additional reply takes as long to arrive as the previous one",
    instead: "with fewer replies outstanding, the wait for the next one is longer",
    ask: "how many replies are outstanding while you wait for the first, and while you wait for the last?",
};

static FROM_THE_WRONG_END: Mistake = Mistake {
    key: "from_the_wrong_end",
    assumes: "the wait for the first reply is the longest, and each later wait is shorter",
    instead: "the first wait is the shortest, because any replica can end it, and the last is the longest, because \
              only one can",
    ask: "which reply does your largest term represent, and how many replies are outstanding at that point?",
};

static A_ZONE_IS_A_COPY: Mistake = Mistake {
    key: "a_zone_is_a_copy",
    assumes: "each zone holds one replica",
    instead: "some zones hold more than one replica here, and losing a zone loses all of its replicas",
    ask: "how many replicas are in the fullest zone?",
};

/// Checks `older_than` against fixed cases and random quorums.
#[track_caller]
pub fn older_than(f: OlderThan) -> Formula {
    let case = |n: u32, r: u32, w: u32, k: u32| {
        let independent = libm::pow(f64::from(n - w) / f64::from(n), f64::from(r * k));
        let mistakes = vec![
            (100.0 * quorum::misses(n, r, w), &OLD_IS_OLD),
            (100.0 * independent, &EACH_ANSWER_ALONE),
        ];
        let expected = 100.0 * quorum::k_stale(n, r, w, k);
        Case {
            description: format!("N = {n}, R = {r}, W = {w}, versions = {k}"),
            actual: move || f(n, r, w, k).0,
            expected,
            tolerance: 0.01,
            mistakes,
        }
    };
    let measured = 100.0 * random_quorum_miss_rate(5, 2, 2, 2);
    let cases = [
        case(3, 1, 1, 1),
        case(3, 2, 1, 1),
        case(3, 1, 1, 3),
        case(3, 2, 2, 1),
        case(5, 2, 2, 2),
    ];
    let cross_check = Case {
        description: "N = 5, R = 2, W = 2, versions = 2, compared with 100,000 random quorums".into(),
        actual: move || f(5, 2, 2, 2).0,
        expected: measured,
        tolerance: 0.06 * measured,
        mistakes: Vec::new(),
    };
    let ask = "how many sets of R replicas are there in total, and how many of them contain no replica with the write?";
    Formula::new(FOLDER, "%", ask).cases(cases).case(cross_check)
}

/// Checks `answered` against fixed cases and the simulator.
#[track_caller]
pub fn answered(f: Answered) -> Formula {
    let case = |k: u32, n: u32, each: f64| {
        let p = each / 100.0;
        let expected = 100.0 * quorum::quorum_probability(n, k, p);
        let these = 100.0 * libm::pow(p, f64::from(k));
        let more = if k < n {
            quorum::quorum_probability(n, k + 1, p)
        } else {
            0.0
        };
        let exactly = expected - 100.0 * more;
        let mistakes = vec![(these, &THESE_ANSWERS), (exactly, &EXACTLY_SO_MANY)];
        Case {
            description: format!("{k} of {n} replies needed, each in time with probability {each}%"),
            actual: move || f(n, k, percent(each)).0,
            expected,
            tolerance: 0.005,
            mistakes,
        }
    };
    // Measure the fraction of writes acknowledged within 10 ms: by a single replica, and by two of three.
    let within = |copies, write| {
        1.0 - measure_exponential_writes(copies, write)
            .write_times
            .share_above(ms(10))
    };
    let (one, two_of_three) = (within(1, 1), 100.0 * within(3, 2));
    let cases = [
        case(1, 3, 50.0),
        case(2, 3, 90.0),
        case(3, 3, 90.0),
        case(3, 5, 0.0),
        case(2, 5, 80.0),
    ];
    let cross_check = Case {
        description: "2 of 3 replies within 10 ms, compared with the simulator".into(),
        actual: move || f(3, 2, Percent::of(one)).0,
        expected: two_of_three,
        tolerance: 1.5,
        mistakes: Vec::new(),
    };
    let ask = "if you list every combination of three replicas replying in time or not, in which of them does the \
               operation complete?";
    Formula::new(FOLDER, "%", ask).cases(cases).case(cross_check)
}

/// Measures writes with an exponential delay of mean 6 ms to each replica, and instant acknowledgements.
fn measure_exponential_writes(copies: u32, write: u32) -> Paired {
    let delay = Dist::Exponential { mean: ms(6) };
    let delays = Delays { write: delay, ..Delays::identical(Dist::Constant(Time::ZERO)) };
    let work = Work::Pairs(Pairs { pairs: 12_000, ..Pairs::default() });
    let settings = Settings::of(copies, 1, write);
    pooled(&Setup { settings, delays, work, ..Setup::default() }, 2)
}

/// Checks `mean_of_kth` against fixed cases and the simulator.
#[track_caller]
pub fn mean_of_kth(f: MeanOfKth) -> Formula {
    let case = |k: u32, n: u32, mean: u64| {
        let times = |means: f64| mean as f64 * means;
        let mistakes = vec![
            (times(1.0), &MEAN_IS_MEAN),
            (times(f64::from(k) / f64::from(n)), &IN_PROPORTION),
            (times((1..=k).map(|i| 1.0 / f64::from(i)).sum()), &FROM_THE_WRONG_END),
        ];
        let expected = times(quorum::mean_of_kth(n, k));
        Case {
            description: format!("reply {k} of {n}, with a mean of {mean} ms per replica"),
            actual: move || f(n, k, ms(mean)).as_ms(),
            expected,
            tolerance: 1e-3,
            mistakes,
        }
    };
    let measured = measure_exponential_writes(3, 2).write_times.mean().as_ms();
    let cases = [
        // Two of five comes first, because every known mistake gives a different value there.
        case(2, 5, 60),
        case(1, 1, 6),
        case(1, 3, 6),
        case(3, 3, 6),
        case(3, 5, 60),
    ];
    let cross_check = Case {
        description: "reply 2 of 3, with a mean of 6 ms per replica, compared with the simulator".into(),
        actual: move || f(3, 2, ms(6)).as_ms(),
        expected: measured,
        tolerance: 0.04 * measured,
        mistakes: Vec::new(),
    };
    let ask = "at each step, how long is the wait for the first of the replies that are still outstanding?";
    Formula::new(FOLDER, " ms", ask).cases(cases).case(cross_check)
}

/// Checks `zones_to_lose` against fixed cases.
#[track_caller]
pub fn zones_to_lose(f: ZonesToLose) -> Formula {
    let case = |n: u32, zones: u32, k: u32| {
        let expected = f64::from(quorum::zones_to_lose(n, k, zones));
        let mistakes = vec![(f64::from((n - k).min(zones)), &A_ZONE_IS_A_COPY)];
        Case {
            description: format!("{n} replicas in {zones} zones, {k} needed"),
            actual: move || f64::from(f(n, k, zones)),
            expected,
            tolerance: 1e-9,
            mistakes,
        }
    };
    let cases = [
        case(3, 3, 2),
        case(3, 3, 3),
        case(3, 3, 1),
        case(5, 3, 2),
        case(6, 2, 4),
        case(7, 3, 3),
        // More zones than replicas, and unevenly filled zones.
        case(2, 4, 1),
        case(6, 4, 3),
        case(4, 3, 1),
        case(3, 6, 2),
        // After two zones are lost, the fullest remaining zone is smaller than the first one was.
        case(7, 4, 2),
        case(7, 5, 4),
    ];
    let ask = "if you keep removing the fullest zone, how many can you remove and still have enough replicas?";
    Formula::new(FOLDER, "", ask).cases(cases)
}
