//! Step `calculate`: four formulas, checked against small cases, edge cases and the simulator.

use super::FOLDER;
use super::chosen::pooled;
use super::system::{Delays, Paired, Pairs, Settings, Setup, Work};
use crate::formulas::{Case, cases, mistakes};
use judge::formula::Formula;
use judge::{Percent, percent};
use models::quorum;
use sim::{Dist, Stream, Time, ms};

/// The probability that a read misses the latest versions: `(copies, read, write, versions)`.
pub type OlderThan = fn(u32, u32, u32, u32) -> Percent;
/// The probability that enough replicas reply in time: `(copies, needed, probability for one replica)`.
pub type Answered = fn(u32, u32, Percent) -> Percent;
/// The mean time until the k-th reply: `(copies, needed, mean for one replica)`.
pub type MeanOfKth = fn(u32, u32, Time) -> Time;
/// The number of zones that can be lost: `(copies, needed, zones)`.
pub type ZonesToLose = fn(u32, u32, u32) -> u32;

mistakes! {
    EACH_ANSWER_ALONE each_answer_alone;
    assumes "each reply to a read is drawn independently from all the replicas";
    instead "a read never hears from the same replica twice, so the second reply comes from one of the remaining replicas";
    ask "if the first reply came from a stale replica, how many replicas are left, and how many of them are stale?";

    OLD_IS_OLD old_is_old;
    assumes "a read that misses the latest version has missed the earlier ones too";
    instead "a read is older than the last k versions only if it has missed every one of them";
    ask "how many writes must a read miss to return something older than the last three versions?";

    THESE_ANSWERS these_answers;
    assumes "an operation waits for specific replicas";
    instead "any replicas that reply in time count towards the quorum";
    ask "in how many ways can two of three replicas reply in time, and what if all three do?";

    EXACTLY_SO_MANY exactly_so_many;
    assumes "an operation completes in time only if it gets exactly as many replies as it needs";
    instead "an operation that gets more replies than it needs also completes in time";
    ask "what happens to an operation that needs one reply if two arrive in time?";

    MEAN_IS_MEAN mean_is_mean;
    assumes "waiting for any of several replies takes as long as one average reply";
    instead "the first of several replies arrives sooner than the average, and the last one later";
    ask "at what rate do replies arrive while three are outstanding, and while two are?";

    IN_PROPORTION in_proportion;
    assumes "each additional reply takes as long to arrive as the previous one";
    instead "with fewer replies outstanding, the wait for the next one is longer";
    ask "how many replies are outstanding while you wait for the first, and while you wait for the last?";

    FROM_THE_WRONG_END from_the_wrong_end;
    assumes "the wait for the first reply is the longest, and each later wait is shorter";
    instead "the first wait is the shortest, because any replica can end it, and the last is the longest, because only one can";
    ask "which reply does your largest term represent, and how many replies are outstanding at that point?";

    A_ZONE_IS_A_COPY a_zone_is_a_copy;
    assumes "each zone holds one replica";
    instead "some zones hold more than one replica here, and losing a zone loses all of its replicas";
    ask "how many replicas are in the fullest zone?";
}

/// Checks `older_than` against fixed cases and random quorums.
#[track_caller]
pub fn older_than(f: OlderThan) -> Formula {
    let case = |n: u32, r: u32, w: u32, k: u32| {
        let alone = libm::pow(f64::from(n - w) / f64::from(n), f64::from(r * k));
        let wrong = [
            (100.0 * quorum::misses(n, r, w), &OLD_IS_OLD),
            (100.0 * alone, &EACH_ANSWER_ALONE),
        ];
        let should = 100.0 * quorum::k_stale(n, r, w, k);
        Case { gives: move || f(n, r, w, k).0, should, within: 0.01, wrong }
    };
    let measured = 100.0 * drawn(5, 2, 2, 2);
    cases! {
        case, "%", "how many sets of R replicas are there in total, and how many of them contain no replica with the write?";
        each "N = {}, R = {}, W = {}, versions = {}":
            (3, 1, 1, 1), (3, 2, 1, 1), (3, 1, 1, 3), (3, 2, 2, 1), (5, 2, 2, 2);
        also "N = 5, R = 2, W = 2, versions = 2, compared with 100,000 random quorums":
            f(5, 2, 2, 2).0, measured, 0.06 * measured;
    }
}

/// Share of 100,000 reads that meet none of the last `versions` writes, when quorums are drawn by lot.
pub(super) fn drawn(copies: u32, read: u32, write: u32, versions: u32) -> f64 {
    let mut luck = Stream::new(7, 1 << 32);
    let mut some = |of: u32| {
        let (mut mask, mut left) = (0_u32, of);
        while left > 0 {
            let bit = 1 << luck.below(0, u64::from(copies));
            if mask & bit == 0 {
                mask |= bit;
                left -= 1;
            }
        }
        mask
    };
    let tries = 100_000;
    let mut missed = 0;
    for _ in 0..tries {
        let reads = some(read);
        // Every write is drawn, whatever the others did.
        let met = (0..versions).filter(|_| some(write) & reads != 0).count();
        missed += u32::from(met == 0);
    }
    f64::from(missed) / f64::from(tries)
}

/// Checks `answered` against fixed cases and the simulator.
#[track_caller]
pub fn answered(f: Answered) -> Formula {
    let case = |k: u32, n: u32, each: f64| {
        let p = each / 100.0;
        let should = 100.0 * quorum::quorum_probability(n, k, p);
        let these = 100.0 * libm::pow(p, f64::from(k));
        let exactly = should
            - 100.0
                * if k < n {
                    quorum::quorum_probability(n, k + 1, p)
                } else {
                    0.0
                };
        let wrong = [(these, &THESE_ANSWERS), (exactly, &EXACTLY_SO_MANY)];
        Case { gives: move || f(n, k, percent(each)).0, should, within: 0.005, wrong }
    };
    // Of one copy alone, how many answers are there within 10 ms; and of 3 copies two.
    let within = |copies, write| 1.0 - exponentials(copies, write).write_times.share_above(ms(10));
    let (one, two_of_three) = (within(1, 1), 100.0 * within(3, 2));
    cases! {
        case, "%",
            "if you list every combination of three replicas replying in time or not, in which of them does the operation complete?";
        each "{} of {} replies needed, each in time with probability {}%":
            (1, 3, 50.0), (2, 3, 90.0), (3, 3, 90.0), (3, 5, 0.0), (2, 5, 80.0);
        also "2 of 3 replies within 10 ms, compared with the simulator":
            f(3, 2, Percent::of(one)).0, two_of_three, 1.5;
    }
}

/// Writes whose way to a copy is exponential with a mean of 6 ms, and the way back nothing.
fn exponentials(copies: u32, write: u32) -> Paired {
    let way = Dist::Exponential { mean: ms(6) };
    let delays = Delays { write: way, ..Delays::alike(Dist::Constant(Time::ZERO)) };
    let work = Work::Pairs(Pairs { pairs: 12_000, ..Pairs::default() });
    let settings = Settings::of(copies, 1, write);
    pooled(&Setup { settings, delays, work, ..Setup::default() }, 2)
}

/// Checks `mean_of_kth` against fixed cases and the simulator.
#[track_caller]
pub fn mean_of_kth(f: MeanOfKth) -> Formula {
    let case = |k: u32, n: u32, mean: u64| {
        let times = |means: f64| mean as f64 * means;
        let wrong = [
            (times(1.0), &MEAN_IS_MEAN),
            (times(f64::from(k) / f64::from(n)), &IN_PROPORTION),
            (times((1..=k).map(|i| 1.0 / f64::from(i)).sum()), &FROM_THE_WRONG_END),
        ];
        let should = times(quorum::mean_of_kth(n, k));
        Case { gives: move || f(n, k, ms(mean)).as_ms(), should, within: 1e-3, wrong }
    };
    let measured = exponentials(3, 2).write_times.mean().as_ms();
    cases! {
        case, " ms", "at each step, how long is the wait for the first of the replies that are still outstanding?";
        // Two of five first: there every known mistake gives a value of its own.
        each "reply {} of {}, with a mean of {} ms per replica": (2, 5, 60), (1, 1, 6), (1, 3, 6), (3, 3, 6), (3, 5, 60);
        also "reply 2 of 3, with a mean of 6 ms per replica, compared with the simulator":
            f(3, 2, ms(6)).as_ms(), measured, 0.04 * measured;
    }
}

/// Checks `zones_to_lose` against fixed cases.
#[track_caller]
pub fn zones_to_lose(f: ZonesToLose) -> Formula {
    let case = |n: u32, zones: u32, k: u32| {
        let should = f64::from(quorum::zones_to_lose(n, k, zones));
        let wrong = [(f64::from((n - k).min(zones)), &A_ZONE_IS_A_COPY)];
        Case { gives: move || f64::from(f(n, k, zones)), should, within: 1e-9, wrong }
    };
    cases! {
        case, "", "if you keep removing the fullest zone, how many can you remove and still have enough replicas?";
        each "{} replicas in {} zones, {} needed":
            (3, 3, 2), (3, 3, 3), (3, 3, 1), (5, 3, 2), (6, 2, 4), (7, 3, 3),
            // More zones than copies, and zones of which some hold more than others.
            (2, 4, 1), (6, 4, 3), (4, 3, 1), (3, 6, 2),
            // After two zones the fullest of the rest holds fewer than at first.
            (7, 4, 2), (7, 5, 4);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_belief_about_the_mean_is_not_named_where_another_gives_its_value() {
        // Right but for the last of three, where a proportional mean and the mean of one are the same.
        let last: MeanOfKth = |n, k, mean| {
            let right = mean.scale(quorum::mean_of_kth(n, k));
            if (n, k) == (3, 3) { mean } else { right }
        };
        let v = mean_of_kth(last).verdict();
        assert!(!v.passed && v.belief.is_none(), "{v}");
    }
}
